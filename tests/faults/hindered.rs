//! Runs that may not write, open or print what they need to.

use std::fs::{self, File};
use std::io::Read;
use std::path::Path;
use std::process::Stdio;

use crate::program::saylau;
use crate::work::{Place, WORKS};

/// Runs the program under a limit; where one is broken, the system call fails.
const LIMITED: &str = r#"trap "" XFSZ; ulimit "$1" "$2"; shift 2; exec "$@""#;
/// The same, but the run is killed where it writes beyond the limit.
const LIMITED_HARD: &str = r#"ulimit "$1" "$2"; shift 2; exec "$@""#;

#[test]
fn a_disk_that_takes_only_so_much_is_an_error_and_the_old_files_stay() {
    for place in WORKS.iter().map(Place::of) {
        // A limit just below the length of a file is broken by that file, or by a longer one that is written before it.
        for blocks in place.lengths().iter().map(|length| (length - 1) / 512) {
            let blocks = blocks.to_string();
            let how = format!("no file longer than {blocks} blocks");
            let run = place.run_by("sh", ["-c", LIMITED, "sh", "-f", &blocks]).output().unwrap();
            let stderr = String::from_utf8_lossy(&run.stderr);
            assert_eq!(run.status.code(), Some(2), "{how}: {stderr}");
            assert!(stderr.contains("File too large"), "{how}: {stderr}");
            place.look_after(run.status, &run.stderr, &how);
            place.run_by("sh", ["-c", LIMITED_HARD, "sh", "-f", &blocks]).output().unwrap();
            place.look(&how);
        }
        place.ends_well();
    }
}

#[test]
fn a_system_that_opens_only_so_many_files_is_an_error_and_the_old_files_stay() {
    for place in WORKS.iter().map(Place::of) {
        let mut succeeded = 0;
        for most in 4..64 {
            let (most, how) = (most.to_string(), format!("no more than {most} open files"));
            let run = place.run_by("sh", ["-c", LIMITED, "sh", "-n", &most]).output().unwrap();
            place.look_after(run.status, &run.stderr, &how);
            succeeded += u32::from(run.status.success());
            if succeeded == 2 {
                break;
            }
        }
        assert_eq!(succeeded, 2);
        place.ends_well();
    }
}

#[test]
fn files_are_written_although_nobody_can_be_told() {
    for place in WORKS.iter().map(Place::of) {
        let full = || Stdio::from(File::options().write(true).open("/dev/full").unwrap());
        let run = place.command().stdout(full()).output().unwrap();
        place.look_after(run.status, &run.stderr, "standard output is full");
        let stderr = String::from_utf8_lossy(&run.stderr);
        // A command that prints nothing has nothing to complain of.
        let silent = run.status.success() && stderr.is_empty();
        assert!(
            silent || run.status.code() == Some(4) && stderr.contains("was written, but"),
            "{}: {stderr}",
            run.status
        );
        let run = place.command().stdout(full()).stderr(full()).status().unwrap();
        place.look_after(run, b"", "both outputs are full");
        // Whoever reads may have seen enough.
        let mut run = place.command().stdout(Stdio::piped()).spawn().unwrap();
        drop(run.stdout.take());
        let status = run.wait().unwrap();
        let mut stderr = Vec::new();
        run.stderr.unwrap().read_to_end(&mut stderr).unwrap();
        let said = String::from_utf8_lossy(&stderr);
        assert!(status.success() && (said.is_empty() || said.starts_with("This result replaces")), "{status}: {said}");
        place.look_after(status, &stderr, "nobody reads standard output");
    }
}

#[test]
fn a_result_has_no_place_where_no_folder_can_be() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("file");
    fs::write(&file, "dear commission").unwrap();
    let election = crate::program::fixtures().join("history/majilis-2004-lists");
    let nowhere = if Path::new("/proc/self").exists() { "/proc/self/out" } else { "/dev/null/out" };
    for out in [&file, &file.join("out"), Path::new(nowhere)] {
        for command in ["certify", "generate"] {
            let run = saylau([Path::new(command), &election, Path::new("--out"), out]);
            assert_eq!(run.code, Some(2), "{}: {}", out.display(), run.stderr);
            assert!(!run.stderr.is_empty() && run.stdout.is_empty(), "{}", run.stdout);
        }
    }
    assert_eq!(fs::read(&file).unwrap(), b"dear commission");
    assert_eq!(fs::read_dir(scratch.path()).unwrap().count(), 1);
}

/// Reading the beginning of its own memory is an error of the device, as a broken disk gives it.
#[cfg(target_os = "linux")]
#[test]
fn a_file_that_cannot_be_read_is_named() {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("election");
    let broken = Path::new("/proc/self/mem");
    for arguments in [
        &[Path::new("tally"), broken][..],
        &[Path::new("inspect"), broken],
        &[Path::new("init"), broken, Path::new("--out"), &out],
        &[Path::new("verify"), broken, Path::new("--root"), Path::new("00")],
    ] {
        let run = saylau(arguments);
        assert_eq!(run.code, Some(2), "{arguments:?}: {}", run.stderr);
        assert!(run.stderr.contains("/proc/self/mem") && run.stderr.contains("nput/output error"), "{}", run.stderr);
    }
    assert!(!out.exists());
}
