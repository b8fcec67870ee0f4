//! The commands that write files, and the invariants that must hold after one of them fails.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

use tempfile::TempDir;

use crate::program::{EXECUTABLE, command, fixtures};

/// A command that writes files. An argument that starts with `@` is a path in `fixtures/`.
pub(crate) struct Scenario {
    pub command: &'static str,
    /// The commands to run first.
    setup: &'static [&'static str],
    /// A command that writes an earlier result to the same path, or empty if the command never overwrites.
    previous: &'static str,
    /// A file that may be missing while the old result is being replaced.
    may_be_missing: &'static str,
}

/// Every command that writes files, except `protocol`, which writes its file in the same way as `calendar`.
pub(crate) const SCENARIOS: [Scenario; 9] = [
    Scenario {
        command: "certify @history/majilis-2004-lists --out out",
        setup: &[],
        previous: "certify @history/majilis-2004-lists --law 1998 --out out",
        may_be_missing: "",
    },
    Scenario {
        command: "certify @history/majilis-2004-lists --law 1998 --out out",
        setup: &[],
        previous: "certify @history/majilis-2004-lists --out out",
        may_be_missing: "",
    },
    Scenario {
        command: "vote @votes/override-by-name --out out",
        setup: &[],
        previous: "vote @votes/override-by-name --out out --provisional",
        may_be_missing: "",
    },
    Scenario {
        command: "prove seven 1 --out proof.json",
        setup: &[
            "certify @oddities/a-commission-of-seven --out seven",
            "certify @history/majilis-2004-lists --out lists",
        ],
        previous: "prove lists nation --out proof.json",
        may_be_missing: "proof.html",
    },
    Scenario {
        command: "export lists --out exported",
        setup: &[
            "certify @oddities/a-commission-of-seven --out seven",
            "certify @history/majilis-2004-lists --out lists",
        ],
        previous: "export seven --out exported",
        may_be_missing: "",
    },
    Scenario {
        command: "sign seven --key @oddities/a-commission-of-seven/keys/aigul --dissent @README.md",
        setup: &["certify @oddities/a-commission-of-seven --out seven"],
        previous: "sign seven --key @oddities/a-commission-of-seven/keys/aigul --dissent @history/majilis-2004-lists/election.toml",
        may_be_missing: "",
    },
    Scenario {
        command: "calendar --given voting-day=2004-09-19 --office majilis --ics deadlines.ics",
        setup: &[],
        previous: "calendar --given voting-day=1999-10-10 --office majilis --ics deadlines.ics",
        may_be_missing: "",
    },
    Scenario {
        command: "generate @history/majilis-2004-lists --out rehearsal --ballots none --stations 20",
        setup: &[],
        previous: "",
        may_be_missing: "",
    },
    Scenario {
        command: "init @history/majilis-2004-lists/protocols.csv --out election --date 2004-09-19 --kind majilis-list",
        setup: &[],
        previous: "",
        may_be_missing: "",
    },
];

/// The contents of files, by relative path.
pub(crate) type Files = BTreeMap<PathBuf, Vec<u8>>;

/// A temporary folder in which a scenario is run repeatedly.
pub(crate) struct Sandbox {
    folder: TempDir,
    scenario: &'static Scenario,
    old: Files,
    new: Files,
    /// The duration of a run without faults.
    pub duration: Duration,
}

impl Sandbox {
    /// Returns a sandbox without an earlier result and, if the command can overwrite, one with it.
    pub(crate) fn all(scenario: &'static Scenario) -> Vec<Self> {
        let variants = if scenario.previous.is_empty() { vec![""] } else { vec!["", scenario.previous] };
        variants.into_iter().map(|previous| Self::with_previous(scenario, previous)).collect()
    }

    /// Returns a sandbox with an earlier result, if the command can overwrite one.
    pub(crate) fn new(scenario: &'static Scenario) -> Self {
        Self::with_previous(scenario, scenario.previous)
    }

    fn with_previous(scenario: &'static Scenario, previous: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let before = scenario.setup.iter().copied().chain([previous]).filter(|command| !command.is_empty());
        before.for_each(|command| run_ok(folder.path(), command));
        let old = files(folder.path());
        let start = Instant::now();
        run_ok(folder.path(), scenario.command);
        let duration = start.elapsed();
        let new = files(folder.path());
        assert_ne!(old, new, "{}", scenario.command);
        let sandbox = Self { folder, scenario, old, new, duration };
        sandbox.restore();
        sandbox
    }

    /// Returns the scenario's command.
    pub(crate) fn command(&self) -> Command {
        let mut command = command();
        command.args(parse_arguments(self.scenario.command));
        self.configure(command)
    }

    /// Returns the scenario's command, wrapped in another program.
    pub(crate) fn wrapped_in<'a>(&self, program: &str, arguments: impl IntoIterator<Item = &'a str>) -> Command {
        let mut command = Command::new(program);
        command.args(arguments).arg(EXECUTABLE).args(parse_arguments(self.scenario.command));
        self.configure(command)
    }

    fn configure(&self, mut command: Command) -> Command {
        command.env(EXPORT_TIME.0, EXPORT_TIME.1);
        command.current_dir(self.folder.path()).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::piped());
        command
    }

    /// Asserts that the folder is entirely in its old or its new state, and restores the old one. Returns `true` if it
    /// was in the new state.
    pub(crate) fn check_state(&self, context: &str) -> bool {
        let found = files(self.folder.path());
        let is = |files: &Files| {
            let others = || files.iter().filter(|(path, _)| *path != Path::new(self.scenario.may_be_missing));
            found == *files || !self.scenario.may_be_missing.is_empty() && found.iter().eq(others())
        };
        let is_new = is(&self.new);
        // A killed run may already have copied the result that it was about to replace.
        let without_copy = found.iter().filter(|(path, _)| !path.to_string_lossy().contains("-replaced-"));
        let is_copied = context.to_lowercase().contains("kill") && without_copy.eq(&self.old);
        if !is_new && !is_copied && !is(&self.old) {
            let names =
                |files: &Files| files.iter().map(|(path, bytes)| (path.clone(), bytes.len())).collect::<Vec<_>>();
            panic!("{}, {context}: neither old nor new: {:?}", self.scenario.command, names(&found));
        }
        if found != self.old {
            self.restore();
        }
        is_new
    }

    /// Like [`Self::check_state`], and also asserts that the exit code matches the state.
    pub(crate) fn check_exit(&self, status: ExitStatus, stderr: &[u8], context: &str) {
        let is_new = self.check_state(context);
        let stderr = String::from_utf8_lossy(stderr);
        let expected = match status.code() {
            Some(0 | 4) => true,
            // 127 means that the shell or the loader could not start the program.
            Some(2 | 127) => false,
            code => panic!("{}, {context}: ended with {code:?}: {stderr}", self.scenario.command),
        };
        assert_eq!(is_new, expected, "{}, {context}: ended with {status}: {stderr}", self.scenario.command);
    }

    /// Asserts that the next run succeeds and leaves no staging folder behind.
    pub(crate) fn assert_recovers(&self) {
        run_ok(self.folder.path(), self.scenario.command);
        assert_eq!(files(self.folder.path()), self.new, "{}", self.scenario.command);
        let leftovers = fs::read_dir(self.folder.path()).unwrap().map(|entry| entry.unwrap().file_name());
        let leftovers: Vec<OsString> = leftovers.filter(|name| is_staging(name.to_str())).collect();
        assert_eq!(leftovers, [""; 0], "{}", self.scenario.command);
    }

    /// Returns the distinct sizes of the files that a run writes.
    pub(crate) fn lengths(&self) -> Vec<u64> {
        let written = self.new.iter().filter(|(path, bytes)| self.old.get(*path) != Some(*bytes));
        let mut lengths: Vec<u64> = written.map(|(_, bytes)| u64::try_from(bytes.len()).unwrap()).collect();
        lengths.sort_unstable();
        lengths.dedup();
        lengths
    }

    fn restore(&self) {
        for entry in fs::read_dir(self.folder.path()).unwrap() {
            let entry = entry.unwrap();
            if is_staging(entry.file_name().to_str()) {
                continue;
            }
            let path = entry.path();
            if path.is_dir() { fs::remove_dir_all(path).unwrap() } else { fs::remove_file(path).unwrap() }
        }
        for (path, bytes) in &self.old {
            let path = self.folder.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, bytes).unwrap();
        }
    }
}

fn is_staging(name: Option<&str>) -> bool {
    name.is_some_and(|name| name.starts_with(".saylau-"))
}

fn parse_arguments(command: &str) -> impl Iterator<Item = OsString> {
    command.split(' ').map(|word| match word.strip_prefix('@') {
        Some(path) => fixtures().join(path).into_os_string(),
        None => word.into(),
    })
}

/// The environment variable that gives every export the same time, so that exports can be compared.
const EXPORT_TIME: (&str, &str) = ("SOURCE_DATE_EPOCH", "1700000000");

/// Runs a command without faults and asserts that it succeeds.
fn run_ok(folder: &Path, line: &str) {
    let run =
        command().env(EXPORT_TIME.0, EXPORT_TIME.1).args(parse_arguments(line)).current_dir(folder).output().unwrap();
    assert!(run.status.success(), "{line}: {}", String::from_utf8_lossy(&run.stderr));
}

/// Reads a folder recursively, skipping staging folders.
pub(crate) fn files(folder: &Path) -> Files {
    let (mut files, mut folders) = (Files::new(), vec![folder.to_owned()]);
    while let Some(next) = folders.pop() {
        for entry in fs::read_dir(&next).unwrap() {
            let entry = entry.unwrap();
            let path = entry.path();
            if is_staging(entry.file_name().to_str()) {
                continue;
            }
            if path.is_dir() {
                folders.push(path);
            } else {
                files.insert(path.strip_prefix(folder).unwrap().to_owned(), fs::read(&path).unwrap());
            }
        }
    }
    files
}
