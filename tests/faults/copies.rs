//! Large files, which are copied into the election folder while they are counted.

use std::fmt::Write;
use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread::sleep;
use std::time::Instant;

use tempfile::TempDir;

use crate::has_strace;
use crate::program::{EXECUTABLE, Run};
use crate::scenario::files;

const CERTIFY: &str = "certify votes.csv --rule plurality --seats 1 --date 2024-06-09 --out new/town";
const COPY: &str = "new/town-election/votes.csv";
const NAMES: [&str; 3] = ["Ann Hill", "Bo Lake", "Cy Moor"];

/// Returns a folder with a private file of more than 2 MiB. `@` in a row expands to a long station name.
fn folder(header: &str, row: impl Fn(usize) -> String) -> TempDir {
    let (mut text, hall) = (format!("{header}\n"), "Hall by the Northern Harbour ".repeat(6));
    (0..12_000).for_each(|number| writeln!(text, "{}", row(number).replace('@', &hall)).unwrap());
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("votes.csv");
    assert!(text.len() > 2 << 20);
    fs::write(&file, text).unwrap();
    fs::set_permissions(&file, fs::Permissions::from_mode(0o400)).unwrap();
    folder
}

fn ballots() -> TempDir {
    folder("ballot,station,choice", |row| format!("{row},@{},{}", row / 700, NAMES[row % 7 % 3]))
}

/// Returns the `certify` command, wrapped in the command `wrapper`.
fn certify(folder: &Path, wrapper: &[&str]) -> Command {
    let mut command = Command::new("env");
    command.arg("LC_ALL=C").args(wrapper).arg(EXECUTABLE).args(CERTIFY.split(' ')).current_dir(folder);
    command
}

fn assert_copied(folder: &Path, wrapper: &[&str]) {
    let run = Run::from(certify(folder, wrapper).output().unwrap());
    assert_eq!(run.code, Some(0), "{wrapper:?}: {}", run.stderr);
    assert!(fs::read(folder.join(COPY)).unwrap() == fs::read(folder.join("votes.csv")).unwrap(), "{wrapper:?}");
    let copy = folder.join(COPY).metadata().unwrap();
    assert_eq!((copy.mode() & 0o777, copy.nlink()), (0o600, 1));
    assert_eq!([folder, &folder.join("new")].map(|folder| fs::read_dir(folder).unwrap().count()), [2, 2]);
}

#[test]
fn inputs_are_copied_during_count() {
    let weights =
        folder("station,choice,weight", |row| format!("@{},{},{}", row / 700, NAMES[row % 7 % 3], 1 + row % 9));
    let totals = folder("station,candidate,votes", |row| {
        format!("@{},{},{}", row / 3, NAMES[row % 3], 500 + row * row % [499, 503, 509][row % 3])
    });
    let log = tempfile::NamedTempFile::new().unwrap();
    let strace = ["strace", "-f", "--seccomp-bpf", "-o", log.path().to_str().unwrap(), "-e", "trace=linkat,ioctl"];
    for folder in [ballots(), weights, totals] {
        assert_copied(folder.path(), if has_strace() { &strace } else { &[] });
        let calls = fs::read_to_string(log.path()).unwrap();
        let is_early = |call: &str| (call.contains("votes.csv") || call.contains("FICLONE")) && call.ends_with("= 0");
        assert!(!has_strace() || calls.lines().any(is_early), "{calls}");
    }
}

#[test]
fn failed_copy_is_retried() {
    for fault in ["inject=pwrite64:error=EIO:when=2", "inject=linkat:error=EXDEV"].iter().filter(|_| has_strace()) {
        assert_copied(ballots().path(), &["strace", "-f", "-o", "/dev/null", "-e", fault]);
    }
}

#[test]
fn aborted_copy_leaves_no_files() {
    let folder = ballots();
    for (script, code) in
        [(r#"trap "" XFSZ; ulimit -f 2000; exec "$@""#, Some(2)), (r#"ulimit -c 0; ulimit -f 2000; exec "$@""#, None)]
    {
        assert_eq!(certify(folder.path(), &["sh", "-c", script, "sh"]).output().unwrap().status.code(), code);
        assert_eq!(files(folder.path()).len(), 1);
    }
    assert_copied(folder.path(), &[]);
}

#[test]
fn killed_run_leaves_complete_copy_or_none() {
    let (folder, start) = (ballots(), Instant::now());
    assert_copied(folder.path(), &[]);
    let (duration, original) = (start.elapsed(), fs::read(folder.path().join("votes.csv")).unwrap());
    for time in 0..12 {
        let _ = fs::remove_dir_all(folder.path().join("new"));
        let mut run = certify(folder.path(), &[]).stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
        sleep(duration * time / 10);
        run.kill().unwrap();
        run.wait().unwrap();
        let left = files(folder.path());
        assert!(left.len() == 1 || left[Path::new(COPY)] == original, "{time}");
    }
    assert_copied(folder.path(), &[]);
}
