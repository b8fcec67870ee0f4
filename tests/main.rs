//! End-to-end tests that a fixture cannot express.

// A failed unwrap is a failed test.
#![allow(clippy::unwrap_used)]

mod bench;
mod certify;
mod dependencies;
#[path = "../crates/report/tests/fit.rs"]
mod fit;
mod import;
mod library;
mod manual;
mod node;
mod parliament;
mod program;
mod three_crates;
mod verify;

impl program::Run {
    /// Returns stderr followed by stdout, with runs of spaces collapsed.
    fn output(&self) -> String {
        let line = |line: &str| line.split(' ').filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        self.stderr.lines().chain(self.stdout.lines()).map(line).collect::<Vec<_>>().join("\n")
    }
}
