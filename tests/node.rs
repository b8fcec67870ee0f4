//! Runs the Node.js scripts in `tests/web_verifier/`, which test `verify.html`.
//!
//! They are skipped with a notice if Node.js is not on the `PATH`, unless `WEB_VERIFIER_REQUIRED` is set, as in
//! `.ci/run`.

use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

use crate::program::{EXECUTABLE, Run};

const MIN_VERSION: u32 = 26;

/// The major version of the installed Node.js.
static VERSION: LazyLock<Option<u32>> = LazyLock::new(|| {
    let output = Command::new("node").arg("--version").output().ok()?;
    String::from_utf8(output.stdout).ok()?.strip_prefix('v')?.split('.').next()?.parse().ok()
});

/// Returns a command for a script, or `None` without Node.js.
pub(crate) fn script(name: &str) -> Option<Command> {
    if *VERSION < Some(MIN_VERSION) {
        let message = format!("the tests of verify.html need Node.js {MIN_VERSION} or later on the PATH");
        assert!(std::env::var_os("WEB_VERIFIER_REQUIRED").is_none(), "{message}");
        eprintln!("NOT TESTED: {message}");
        return None;
    }
    let mut command = Command::new("node");
    command.arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/web_verifier").join(name));
    command.env("SAYLAU", EXECUTABLE);
    Some(command)
}

/// Runs one group of the tests in `run.mjs`.
pub(crate) fn run(group: &str) {
    let Some(mut command) = script("run.mjs") else { return };
    let run = Run::from(command.arg(group).output().expect("failed to start Node.js"));
    assert_eq!(run.code, Some(0), "{}{}", run.stdout, run.stderr);
}
