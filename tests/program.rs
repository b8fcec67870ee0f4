//! Runs the program `saylau` as its users do, in folders of its own.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// What one run of the program left behind.
pub(crate) struct Run {
    /// The exit code.
    pub code: Option<i32>,
    /// What it printed.
    pub stdout: String,
    /// What it said on the error stream.
    pub stderr: String,
}

/// Runs `saylau` with these arguments.
pub(crate) fn saylau<A: AsRef<OsStr>>(arguments: impl IntoIterator<Item = A>) -> Run {
    // In the language of the tests, whatever that of the machine is.
    let mut program = Command::new(env!("CARGO_BIN_EXE_saylau"));
    let output = program.env("LC_ALL", "C").args(arguments).output().expect("saylau can be started");
    Run::from(output)
}

impl From<Output> for Run {
    fn from(output: Output) -> Self {
        Self {
            code: output.status.code(),
            stdout: String::from_utf8_lossy(&output.stdout).into_owned(),
            stderr: String::from_utf8_lossy(&output.stderr).into_owned(),
        }
    }
}

/// The folder of fixtures.
pub(crate) fn fixtures() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures")
}
