//! Concurrent runs that write to the same folder.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Output, Stdio};
use std::thread;

use saylau_testing::Like;
use tempfile::TempDir;

use crate::program::{command, fixtures, spawn};
use crate::scenario::{Files, files};

fn seven() -> PathBuf {
    fixtures().join("oddities/a-commission-of-seven")
}

/// Runs commands concurrently. Each `certify` writes to `out`.
fn run_concurrently(out: &Path, commands: &[(&[&str], &Path)]) -> Vec<Output> {
    let run = |(words, file): &(&[&str], &Path)| {
        let mut command = command();
        command.args(*words).arg(file).args(if words[0] == "certify" { &["--out"][..] } else { &[] });
        if words[0] == "certify" {
            command.arg(out);
        }
        command.stdout(Stdio::null()).output().unwrap()
    };
    thread::scope(|scope| {
        let runs: Vec<_> = commands.iter().map(|command| scope.spawn(move || run(command))).collect();
        runs.into_iter().map(|run| run.join().unwrap()).collect()
    })
}

fn certified(scratch: &TempDir, name: &str, election: &Path, more: &[&str]) -> Files {
    let out = scratch.path().join(name);
    let arguments = ["certify".as_ref(), election.as_os_str(), "--out".as_ref(), out.as_os_str()];
    let run = spawn(arguments.into_iter().chain(more.iter().map(AsRef::as_ref)));
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    files(&out)
}

#[test]
fn concurrent_certifications_leave_one_complete_result() {
    let scratch = tempfile::tempdir().unwrap();
    let election = fixtures().join("history/majilis-2004-lists");
    let results = [certified(&scratch, "a", &election, &[]), certified(&scratch, "b", &election, &["--law", "1998"])];
    let place = tempfile::tempdir().unwrap();
    let out = place.path().join("out");
    for round in 0..10 {
        // Start every second round without an earlier result.
        if round % 2 == 0 && out.exists() {
            fs::remove_dir_all(&out).unwrap();
        }
        let (one, other): (&[&str], &[&str]) = (&["certify"], &["certify", "--law", "1998"]);
        let runs =
            run_concurrently(&out, &[(one, &election), (other, &election), (one, &election), (other, &election)]);
        for run in &runs {
            let stderr = String::from_utf8_lossy(&run.stderr);
            let lost_race = run.status.code() == Some(2) && stderr.contains_like("@concurrent-write()");
            assert!(run.status.success() || lost_race, "{}: {stderr}", run.status);
        }
        assert!(runs.iter().any(|run| run.status.success()));
        assert!(results.contains(&files(&out)), "round {round}");
        // The result under the law in force is kept as a copy when the other one replaces it.
        let others = fs::read_dir(place.path()).unwrap().map(|entry| entry.unwrap().path()).filter(|path| *path != out);
        others.for_each(|kept| assert!(files(&kept) == results[0], "round {round}: {}", kept.display()));
    }
}

#[test]
fn concurrent_signatures_are_never_lost() {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let election = seven();
    let keys = ["aigul", "bolat", "elena"].map(|member| election.join("keys").join(member));
    for round in 0..6 {
        if out.exists() {
            fs::remove_dir_all(&out).unwrap();
        }
        certified(&scratch, "out", &election, &[]);
        let folder = out.to_str().unwrap();
        let sign = ["sign", folder, "--key"];
        let (again, other): (&[&str], &[&str]) = (&["certify"], &["certify", "--law", "1998", "--provisional"]);
        let commands =
            [(&sign[..], &*keys[0]), (again, &*election), (&sign, &keys[1]), (other, &election), (&sign, &keys[2])];
        let runs = run_concurrently(&out, &commands);
        let signed: Vec<bool> = [0, 2, 4].map(|run: usize| runs[run].status.success()).to_vec();
        for (member, signed) in ["aigul", "bolat", "elena"].iter().zip(&signed) {
            let exists = out.join("signatures").join(format!("{member}.sig")).exists();
            assert_eq!(exists, *signed, "round {round}, {member}: {}", String::from_utf8_lossy(&runs[0].stderr));
        }
        let verified = spawn([Path::new("verify"), &out]);
        assert_eq!(verified.code, Some(0), "round {round}: {}", verified.stdout);
        assert_eq!(fs::read_dir(scratch.path()).unwrap().count(), 1, "round {round}");
    }
}
