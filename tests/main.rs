//! The program end to end, where a folder of figures alone does not say it.

// In a test an unwrap that fails is a failed test.
#![allow(clippy::unwrap_used)]

mod audit;
mod ballots;
mod bench;
mod calendar;
mod chambers;
mod cli;
mod composition;
mod corrections;
mod deciding;
mod dependencies;
mod describing;
mod electorate;
mod findings_doc;
#[path = "../crates/report/tests/fit.rs"]
mod fit;
mod forms;
mod inspect;
mod law_cases;
mod levels;
mod library;
mod limits;
mod links;
#[cfg(unix)]
mod loose_ends;
mod manual;
mod one_way;
mod program;
mod publishers;
mod ranked;
mod released;
mod second_program;
mod secrecy;
mod signatures;
mod strangers;
mod totals;
mod vote_record;

impl program::Run {
    /// Both streams, with one space where a table has several.
    fn said(&self) -> String {
        let line = |line: &str| line.split(' ').filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        self.stderr.lines().chain(self.stdout.lines()).map(line).collect::<Vec<_>>().join("\n")
    }
}
