//! Runs the program, built with the benchmark profile, and generates ballots with it.

use std::path::Path;
use std::process::{Command, Stdio};

/// The approximate number of voters in Kazakhstan.
pub(crate) const NATION: u64 = 12_000_000;

pub(crate) fn saylau(arguments: &[&str]) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_saylau"));
    let status = command.args(arguments).stdout(Stdio::null()).stderr(Stdio::null()).status().unwrap();
    assert!(status.success(), "saylau {arguments:?}");
}

/// Writes the ballots of a nation, in the shape that these options of `saylau bench` give. Returns the path of the file.
pub(crate) fn ballots(folder: &Path, shape: &[&str]) -> String {
    let file = folder.join("ballots.csv").display().to_string();
    saylau(&[&["bench", "--write", &file, "--ballots", &NATION.to_string()], shape].concat());
    file
}
