//! The program end to end, where a folder of figures alone does not say it.

// In a test an unwrap that fails is a failed test.
#![allow(clippy::unwrap_used)]

mod bench;
mod certify;
mod dependencies;
#[path = "../crates/report/tests/fit.rs"]
mod fit;
mod import;
mod library;
mod manual;
mod parliament;
mod program;
mod three_crates;
mod verify;

impl program::Run {
    /// Both streams, with one space where a table has several.
    fn said(&self) -> String {
        let line = |line: &str| line.split(' ').filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        self.stderr.lines().chain(self.stdout.lines()).map(line).collect::<Vec<_>>().join("\n")
    }
}
