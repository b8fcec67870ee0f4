//! Runs that are killed, or whose system calls fail.

use std::fs;
use std::thread::sleep;

use crate::scenario::{SCENARIOS, Sandbox, Scenario};
use crate::{all_faults, has_strace};

/// Kills a command at instants spread over its running time and slightly beyond.
fn kill_repeatedly(scenario: &'static Scenario, times: u32) {
    for sandbox in Sandbox::all(scenario) {
        for time in 0..times {
            let mut run = sandbox.command().spawn().unwrap();
            sleep(sandbox.duration * 5 / 4 * time / times);
            run.kill().unwrap();
            run.wait().unwrap();
            sandbox.check_state(&format!("killed at instant {time} of {times}"));
        }
        sandbox.assert_recovers();
    }
}

#[test]
fn certify_survives_kill_at_any_time() {
    kill_repeatedly(&SCENARIOS[0], 100);
}

#[test]
fn other_commands_survive_kill_at_any_time() {
    SCENARIOS[1..].iter().for_each(|scenario| kill_repeatedly(scenario, 12));
}

/// The system calls that modify the disk.
const CALLS: [&str; 8] = ["mkdir", "write", "fsync", "flock", "rename", "renameat2", "unlink", "unlinkat"];

/// Injects `action` into the first, second, third … call of each kind, until no call is left.
fn inject_at_every_call(scenario: &'static Scenario, action: &str) {
    let sandbox = Sandbox::new(scenario);
    let log = tempfile::NamedTempFile::new().unwrap();
    let path = log.path().to_str().unwrap();
    for call in CALLS {
        for number in 1.. {
            let fault = format!("inject={call}:{action}:when={number}");
            let arguments = ["-f", "--seccomp-bpf", "-o", path, "-e", &format!("trace={call}"), "-e", &fault];
            let run = sandbox.wrapped_in("strace", arguments).output().unwrap();
            let trace = fs::read_to_string(path).unwrap();
            if !trace.contains("(INJECTED)") && !trace.contains("killed by SIGKILL") {
                sandbox.check_exit(run.status, &run.stderr, &fault);
                break;
            }
            if action.starts_with("error") {
                sandbox.check_exit(run.status, &run.stderr, &fault);
            } else {
                sandbox.check_state(&fault);
            }
        }
    }
    sandbox.assert_recovers();
}

/// Returns the scenarios for system call injection. Unless `SAYLAU_FAULTS=all` is set, these are only the two
/// certifications, because the full set takes minutes.
fn traced_scenarios() -> &'static [Scenario] {
    match (has_strace(), all_faults()) {
        (false, _) => &[],
        (true, false) => &SCENARIOS[..2],
        (true, true) => &SCENARIOS,
    }
}

#[test]
fn survives_kill_at_every_disk_call() {
    for scenario in traced_scenarios() {
        inject_at_every_call(scenario, "signal=KILL");
    }
}

#[test]
fn survives_error_at_every_disk_call() {
    for scenario in traced_scenarios() {
        inject_at_every_call(scenario, "error=EIO");
    }
}
