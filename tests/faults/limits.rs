//! Runs that cannot write, open or print.

use std::fs::{self, File};
use std::io::Read;
use std::path::Path;
use std::process::Stdio;

use saylau_testing::Like;

use crate::program::spawn;
use crate::scenario::{SCENARIOS, Sandbox};

/// A script that runs the program under a `ulimit`. Exceeding the limit makes the system call fail.
const LIMITED: &str = r#"trap "" XFSZ; ulimit "$1" "$2"; shift 2; exec "$@""#;
/// Like [`LIMITED`], but writing past the limit kills the program.
const LIMITED_HARD: &str = r#"ulimit "$1" "$2"; shift 2; exec "$@""#;

#[test]
fn file_size_limit_keeps_old_files() {
    for sandbox in SCENARIOS.iter().map(Sandbox::new) {
        // A limit just below the size of a file is exceeded by that file, or by a larger one written before it.
        for blocks in sandbox.lengths().iter().map(|length| (length - 1) / 512) {
            let blocks = blocks.to_string();
            let context = format!("no file longer than {blocks} blocks");
            let run = sandbox.wrapped_in("sh", ["-c", LIMITED, "sh", "-f", &blocks]).output().unwrap();
            let stderr = String::from_utf8_lossy(&run.stderr);
            assert_eq!(run.status.code(), Some(2), "{context}: {stderr}");
            assert!(stderr.contains("File too large"), "{context}: {stderr}");
            sandbox.check_exit(run.status, &run.stderr, &context);
            sandbox.wrapped_in("sh", ["-c", LIMITED_HARD, "sh", "-f", &blocks]).output().unwrap();
            sandbox.check_state(&context);
        }
        sandbox.assert_recovers();
    }
}

#[test]
fn open_file_limit_keeps_old_files() {
    for sandbox in SCENARIOS.iter().map(Sandbox::new) {
        let mut succeeded = 0;
        for limit in 4..64 {
            let (limit, context) = (limit.to_string(), format!("no more than {limit} open files"));
            let run = sandbox.wrapped_in("sh", ["-c", LIMITED, "sh", "-n", &limit]).output().unwrap();
            sandbox.check_exit(run.status, &run.stderr, &context);
            succeeded += u32::from(run.status.success());
            if succeeded == 2 {
                break;
            }
        }
        assert_eq!(succeeded, 2);
        sandbox.assert_recovers();
    }
}

#[test]
fn files_are_written_if_printing_fails() {
    for sandbox in SCENARIOS.iter().map(Sandbox::new) {
        let full = || Stdio::from(File::options().write(true).open("/dev/full").unwrap());
        let run = sandbox.command().stdout(full()).output().unwrap();
        sandbox.check_exit(run.status, &run.stderr, "standard output is full");
        let stderr = String::from_utf8_lossy(&run.stderr);
        // A command that prints nothing cannot fail to print.
        let silent = run.status.success() && stderr.is_empty();
        assert!(
            silent || run.status.code() == Some(4) && stderr.contains_like("@print-failed-after-write()"),
            "{}: {stderr}",
            run.status
        );
        let run = sandbox.command().stdout(full()).stderr(full()).status().unwrap();
        sandbox.check_exit(run, b"", "both outputs are full");
        // The reader may close the pipe early.
        let mut run = sandbox.command().stdout(Stdio::piped()).spawn().unwrap();
        drop(run.stdout.take());
        let status = run.wait().unwrap();
        let mut stderr = Vec::new();
        run.stderr.unwrap().read_to_end(&mut stderr).unwrap();
        let text = String::from_utf8_lossy(&stderr);
        assert!(
            status.success() && (text.is_empty() || text.starts_like("@result-replaces-outcome()")),
            "{status}: {text}"
        );
        sandbox.check_exit(status, &stderr, "stdout is closed");
    }
}

#[test]
fn rejects_unwritable_output_path() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("file");
    fs::write(&file, "existing content").unwrap();
    let election = crate::program::fixtures().join("history/majilis-2004-lists");
    let unwritable = if Path::new("/proc/self").exists() { "/proc/self/out" } else { "/dev/null/out" };
    for out in [&file, &file.join("out"), Path::new(unwritable)] {
        for command in ["certify", "generate"] {
            let run = spawn([Path::new(command), &election, Path::new("--out"), out]);
            assert_eq!(run.code, Some(2), "{}: {}", out.display(), run.stderr);
            assert!(!run.stderr.is_empty() && run.stdout.is_empty(), "{}", run.stdout);
        }
    }
    assert_eq!(fs::read(&file).unwrap(), b"existing content");
    assert_eq!(fs::read_dir(scratch.path()).unwrap().count(), 1);
}

/// Reading the start of `/proc/self/mem` fails with `EIO`, like a broken disk.
#[cfg(target_os = "linux")]
#[test]
fn read_error_names_the_file() {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("election");
    let broken = Path::new("/proc/self/mem");
    for arguments in [
        &[Path::new("tally"), broken][..],
        &[Path::new("inspect"), broken],
        &[Path::new("init"), broken, Path::new("--out"), &out],
        &[Path::new("verify"), broken, Path::new("--root"), Path::new("00")],
    ] {
        let run = spawn(arguments);
        assert_eq!(run.code, Some(2), "{arguments:?}: {}", run.stderr);
        assert!(run.stderr.contains("/proc/self/mem") && run.stderr.contains("nput/output error"), "{}", run.stderr);
    }
    assert!(!out.exists());
}
