//! What the program writes, by command, and what must hold of it after a run that went wrong.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

use tempfile::TempDir;

use crate::program::fixtures;

/// A command that writes. Words that begin with `@` are files of the fixtures.
pub(crate) struct Work {
    /// The command.
    pub command: &'static str,
    /// What must have been run before.
    needs: &'static [&'static str],
    /// What leaves a former result in the same place; empty where the command replaces nothing.
    former: &'static str,
    /// A file that may be missing between the old and the new one.
    between: &'static str,
}

/// Every command that writes files, `protocol` aside, which writes its one file as `calendar` does.
pub(crate) const WORKS: [Work; 9] = [
    Work {
        command: "certify @history/majilis-2004-lists --out out",
        needs: &[],
        former: "certify @history/majilis-2004-lists --law 1998 --out out",
        between: "",
    },
    Work {
        command: "certify @history/majilis-2004-lists --law 1998 --out out",
        needs: &[],
        former: "certify @history/majilis-2004-lists --out out",
        between: "",
    },
    Work {
        command: "vote @votes/override-by-name --out out",
        needs: &[],
        former: "vote @votes/override-by-name --out out --provisional",
        between: "",
    },
    Work {
        command: "prove seven 1 --out proof.json",
        needs: &[
            "certify @oddities/a-commission-of-seven --out seven",
            "certify @history/majilis-2004-lists --out lists",
        ],
        former: "prove lists nation --out proof.json",
        between: "proof.html",
    },
    Work {
        command: "export lists --out exported",
        needs: &[
            "certify @oddities/a-commission-of-seven --out seven",
            "certify @history/majilis-2004-lists --out lists",
        ],
        former: "export seven --out exported",
        between: "",
    },
    Work {
        command: "sign seven --key @oddities/a-commission-of-seven/keys/aigul --dissent @README.md",
        needs: &["certify @oddities/a-commission-of-seven --out seven"],
        former: "sign seven --key @oddities/a-commission-of-seven/keys/aigul --dissent @history/majilis-2004-lists/election.toml",
        between: "",
    },
    Work {
        command: "calendar --given voting-day=2004-09-19 --office majilis --ics deadlines.ics",
        needs: &[],
        former: "calendar --given voting-day=1999-10-10 --office majilis --ics deadlines.ics",
        between: "",
    },
    Work {
        command: "generate @history/majilis-2004-lists --out rehearsal --ballots none --stations 20",
        needs: &[],
        former: "",
        between: "",
    },
    Work {
        command: "init @history/majilis-2004-lists/protocols.csv --out election --date 2004-09-19 --kind majilis-list",
        needs: &[],
        former: "",
        between: "",
    },
];

/// All files below a folder but those of runs that did not end.
pub(crate) type Files = BTreeMap<PathBuf, Vec<u8>>;

/// A folder in which a command is run again and again.
pub(crate) struct Place {
    folder: TempDir,
    work: &'static Work,
    old: Files,
    new: Files,
    /// How long an undisturbed run takes.
    pub lasts: Duration,
}

impl Place {
    /// A folder without a former result, and one with it where the command can replace something.
    pub(crate) fn all_of(work: &'static Work) -> Vec<Self> {
        let formers = if work.former.is_empty() { vec![""] } else { vec!["", work.former] };
        formers.into_iter().map(|former| Self::new(work, former)).collect()
    }

    /// The last of them: the one with a former result, where there can be one.
    pub(crate) fn of(work: &'static Work) -> Self {
        Self::new(work, work.former)
    }

    fn new(work: &'static Work, former: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let before = work.needs.iter().copied().chain([former]).filter(|command| !command.is_empty());
        before.for_each(|command| done(folder.path(), command));
        let old = files(folder.path());
        let begun = Instant::now();
        done(folder.path(), work.command);
        let lasts = begun.elapsed();
        let new = files(folder.path());
        assert_ne!(old, new, "{}", work.command);
        let place = Self { folder, work, old, new, lasts };
        place.restore();
        place
    }

    /// The command, ready to be run.
    pub(crate) fn command(&self) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_saylau"));
        command.args(words(self.work.command));
        self.here(command)
    }

    /// The command run by another program.
    pub(crate) fn run_by<'w>(&self, program: &str, arguments: impl IntoIterator<Item = &'w str>) -> Command {
        let mut command = Command::new(program);
        command.args(arguments).arg(env!("CARGO_BIN_EXE_saylau")).args(words(self.work.command));
        self.here(command)
    }

    fn here(&self, mut command: Command) -> Command {
        command.env(EXPORT_TIME.0, EXPORT_TIME.1);
        command.current_dir(self.folder.path()).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::piped());
        command
    }

    /// Makes sure that everything is as before the run or as after it, whole, and makes it as before. Whether it was as after it.
    pub(crate) fn look(&self, how: &str) -> bool {
        let found = files(self.folder.path());
        let is = |files: &Files| {
            let others = || files.iter().filter(|(path, _)| *path != Path::new(self.work.between));
            found == *files || !self.work.between.is_empty() && found.iter().eq(others())
        };
        let is_new = is(&self.new);
        // A run that is killed may already have copied the result that it was about to replace.
        let without_copy = found.iter().filter(|(path, _)| !path.to_string_lossy().contains("-replaced-"));
        let is_copied = how.to_lowercase().contains("kill") && without_copy.eq(&self.old);
        if !is_new && !is_copied && !is(&self.old) {
            let names =
                |files: &Files| files.iter().map(|(path, bytes)| (path.clone(), bytes.len())).collect::<Vec<_>>();
            panic!("{}, {how}: neither old nor new: {:?}", self.work.command, names(&found));
        }
        if found != self.old {
            self.restore();
        }
        is_new
    }

    /// Makes sure that the exit code says what there is, after a run that ended by itself.
    pub(crate) fn look_after(&self, status: ExitStatus, stderr: &[u8], how: &str) {
        let is_new = self.look(how);
        let stderr = String::from_utf8_lossy(stderr);
        let expected = match status.code() {
            Some(0 | 4) => true,
            // 127 is of a shell or a loader that could not start the program.
            Some(2 | 127) => false,
            code => panic!("{}, {how}: ended with {code:?}: {stderr}", self.work.command),
        };
        assert_eq!(is_new, expected, "{}, {how}: ended with {status}: {stderr}", self.work.command);
    }

    /// Makes sure that nothing is in the way of the next run, and that nothing stays beside its result.
    pub(crate) fn ends_well(&self) {
        done(self.folder.path(), self.work.command);
        assert_eq!(files(self.folder.path()), self.new, "{}", self.work.command);
        let left = fs::read_dir(self.folder.path()).unwrap().map(|entry| entry.unwrap().file_name());
        let left: Vec<OsString> = left.filter(|name| is_aside(name.to_str())).collect();
        assert_eq!(left, [""; 0], "{}", self.work.command);
    }

    /// The lengths of the files that a run writes, each of them once.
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
            if is_aside(entry.file_name().to_str()) {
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

fn is_aside(name: Option<&str>) -> bool {
    name.is_some_and(|name| name.starts_with(".saylau-"))
}

fn words(command: &str) -> impl Iterator<Item = OsString> {
    command.split(' ').map(|word| match word.strip_prefix('@') {
        Some(path) => fixtures().join(path).into_os_string(),
        None => word.into(),
    })
}

/// The environment variable that gives every export the same time, so that exports can be compared.
const EXPORT_TIME: (&str, &str) = ("SOURCE_DATE_EPOCH", "1700000000");

/// Runs a command that nothing hinders.
fn done(folder: &Path, command: &str) {
    let mut program = Command::new(env!("CARGO_BIN_EXE_saylau"));
    let run = program.env(EXPORT_TIME.0, EXPORT_TIME.1).args(words(command)).current_dir(folder).output().unwrap();
    assert!(run.status.success(), "{command}: {}", String::from_utf8_lossy(&run.stderr));
}

/// All files below a folder.
pub(crate) fn files(folder: &Path) -> Files {
    let (mut files, mut folders) = (Files::new(), vec![folder.to_owned()]);
    while let Some(next) = folders.pop() {
        for entry in fs::read_dir(&next).unwrap() {
            let entry = entry.unwrap();
            let path = entry.path();
            if is_aside(entry.file_name().to_str()) {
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
