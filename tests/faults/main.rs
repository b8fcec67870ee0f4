//! Fault injection. Runs are killed, starved of resources, raced against each other or given files that change.
//! Afterwards either the old result or the complete new one must exist.
//!
//! `cargo test` skips this target unless it is named: `cargo test --test faults`.

#![cfg(unix)]
#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

mod changing;
mod concurrent;
mod copies;
mod flushed;
mod history;
mod killed;
mod levels;
mod limits;
#[path = "../program.rs"]
mod program;
mod scenario;

/// Returns `true` if `SAYLAU_FAULTS=all` requests every command, system call and seed.
fn all_faults() -> bool {
    std::env::var("SAYLAU_FAULTS").is_ok_and(|value| value == "all")
}

/// Returns `true` if `strace` is installed and allowed to trace.
fn has_strace() -> bool {
    let output = std::process::Command::new("strace").args(["-o", "/dev/null", "true"]).output();
    let works = output.is_ok_and(|output| output.status.success());
    if !works {
        eprintln!("NOT TESTED: injecting faults into system calls needs strace and permission to trace");
    }
    works
}
