//! Runs that are killed.

use std::fs;
use std::thread::sleep;

use crate::work::{Place, WORKS, Work};

/// Kills a command at instants spread over the whole time that it takes, and a little longer.
fn killed(work: &'static Work, times: u32) {
    for place in Place::all_of(work) {
        for time in 0..times {
            let mut run = place.command().spawn().unwrap();
            sleep(place.lasts * 5 / 4 * time / times);
            run.kill().unwrap();
            run.wait().unwrap();
            place.look(&format!("killed at instant {time} of {times}"));
        }
        place.ends_well();
    }
}

#[test]
fn a_certification_may_be_killed_at_any_instant() {
    killed(&WORKS[0], 100);
}

#[test]
fn every_other_command_that_writes_may_be_killed_at_any_instant() {
    WORKS[1..].iter().for_each(|work| killed(work, 12));
}

/// The calls by which a run changes the disk.
const CALLS: [&str; 8] = ["mkdir", "write", "fsync", "flock", "rename", "renameat2", "unlink", "unlinkat"];

/// Lets the first, second, third ... call of each kind fail, or kills the run there, until no call is left.
fn at_every_call(work: &'static Work, what: &str) {
    let place = Place::of(work);
    let log = tempfile::NamedTempFile::new().unwrap();
    let path = log.path().to_str().unwrap();
    for call in CALLS {
        for number in 1.. {
            let fault = format!("inject={call}:{what}:when={number}");
            let arguments = ["-f", "--seccomp-bpf", "-o", path, "-e", &format!("trace={call}"), "-e", &fault];
            let run = place.run_by("strace", arguments).output().unwrap();
            let said = fs::read_to_string(path).unwrap();
            if !said.contains("(INJECTED)") && !said.contains("killed by SIGKILL") {
                place.look_after(run.status, &run.stderr, &fault);
                break;
            }
            if what.starts_with("error") {
                place.look_after(run.status, &run.stderr, &fault);
            } else {
                place.look(&fault);
            }
        }
    }
    place.ends_well();
}

/// Whether the machine has a `strace` that may look at other programs.
pub(crate) fn there_is_strace() -> bool {
    let works = std::process::Command::new("strace").args(["-o", "/dev/null", "true"]).output();
    let works = works.is_ok_and(|run| run.status.success());
    if !works {
        eprintln!("NOT TESTED call by call: there is no strace on this machine, or it may not look at programs");
    }
    works
}

/// The commands to do this to: all of them take minutes, so the two certifications stand for them unless `SAYLAU_FAULTS=all` asks for more.
fn works() -> &'static [Work] {
    let all = std::env::var("SAYLAU_FAULTS").is_ok_and(|which| which == "all");
    match (there_is_strace(), all) {
        (false, _) => &[],
        (true, false) => &WORKS[..2],
        (true, true) => &WORKS,
    }
}

#[test]
fn a_run_may_be_killed_at_every_call_that_changes_the_disk() {
    for work in works() {
        at_every_call(work, "signal=KILL");
    }
}

#[test]
fn every_call_that_changes_the_disk_may_fail() {
    for work in works() {
        at_every_call(work, "error=EIO");
    }
}
