//! Times the scanner alone, with the columns known in advance, to show the cost of each check.

use std::collections::HashMap;
use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_i18n::message::Message;
use saylau_sources::ballots::groups::{Grouping, group};
use saylau_sources::ballots::limit::read_and_add;
use saylau_sources::ballots::{Content, Input, Scanner, Settings};
use serde_json::Value;

use super::measure::{Timings, format_quotient, format_seconds};
use super::sample::Sample;
use crate::exit::Failure;

struct Stage {
    name: &'static str,
    /// How to count, or `None` to only read the file.
    plan: Option<(Grouping, Settings)>,
    rounds: Timings,
}

pub(super) struct Stages {
    sample: Sample,
    file: PathBuf,
    threads: usize,
    all: Vec<Stage>,
}

impl Stages {
    /// Creates the stages. If `reference` is `true`, adds a stage that uses the `csv` crate.
    pub(super) fn new(sample: Sample, file: &Path, threads: usize, reference: bool) -> Self {
        let stage = |name, numbered, digest, scanner| {
            let settings = Settings { threads, digest, scanner, ..Settings::default() };
            Some(Stage { name, plan: Some((sample.grouping(numbered), settings)), rounds: Timings::default() })
        };
        let all = [
            Some(Stage { name: "read", plan: None, rounds: Timings::default() }),
            stage("count", false, false, Scanner::Fastest),
            if sample.wide { stage("count, numbers", true, false, Scanner::Fastest) } else { None },
            stage("count, digest", false, true, Scanner::Fastest),
            if sample.wide { stage("count, numbers, digest", true, true, Scanner::Fastest) } else { None },
            stage("count, portable", false, false, Scanner::Portable),
            if reference { stage("count, csv crate", false, false, Scanner::Csv) } else { None },
        ];
        Self { sample, file: file.to_owned(), threads, all: all.into_iter().flatten().collect() }
    }

    /// Runs every stage once. Interleaving the stages spreads temporary system load across all of them.
    pub(super) fn run(&mut self, record: bool) -> Result<(), Failure> {
        for Stage { plan, rounds, .. } in &mut self.all {
            rounds.measure(record, || match plan {
                Some(plan) => count_and_check(&self.sample, plan, &self.file),
                None => Ok(read_and_add(&self.file, self.threads).map(std::hint::black_box).map(drop)?),
            })?;
        }
        Ok(())
    }

    pub(super) fn print(&self, out: &mut impl Write) -> io::Result<()> {
        let bytes = self.file.metadata()?.len();
        writeln!(out, "\nThe scanner alone, with the columns known in advance:")?;
        writeln!(
            out,
            "{:<24}{:>10}{:>18}{:>8}{:>10}{:>8}",
            "stage", "seconds", "million rows/s", "GB/s", "x read", "MiB"
        )?;
        let read_time = self.all.first().map_or(0, |stage| stage.rounds.median());
        for Stage { name, rounds, .. } in &self.all {
            let nanoseconds = rounds.median();
            let rows = format_quotient(u128::from(self.sample.ballots) * 1000, nanoseconds);
            let (rate, ratio) =
                (format_quotient(u128::from(bytes), nanoseconds), format_quotient(nanoseconds, read_time));
            let memory = rounds.memory().map_or_else(|| "-".to_owned(), |bytes| (bytes >> 20).to_string());
            writeln!(out, "{name:<24}{:>10}{rows:>18}{rate:>8}{ratio:>10}{memory:>8}", format_seconds(nanoseconds))?;
        }
        Ok(())
    }

    pub(super) fn json(&self) -> Vec<Value> {
        self.all.iter().map(|stage| stage.rounds.json(stage.name)).collect()
    }
}

/// Counts the file and checks that no ballot was missed.
fn count_and_check(sample: &Sample, (grouping, settings): &(Grouping, Settings), file: &Path) -> Result<(), Failure> {
    let counted = if settings.scanner == Scanner::Csv {
        let (mut reader, mut row) = (csv::Reader::from_reader(File::open(file)?), csv::ByteRecord::new());
        let mut groups = HashMap::<Vec<u8>, u64>::new();
        while reader.read_byte_record(&mut row).map_err(io::Error::from)? {
            let key = &row.as_slice()[if sample.wide { row[0].len() } else { 0 }..];
            match groups.get_mut(key) {
                Some(rows) => *rows += 1,
                None => {
                    groups.insert(key.to_vec(), 1);
                }
            }
        }
        groups.values().sum()
    } else {
        let input =
            Input { name: "ballots.csv".to_owned(), content: Content::File(file.to_owned()), prefix: Vec::new() };
        group(vec![(input, grouping.clone())], settings, &|_| {}, &|_, _, _| {})?.rows()
    };
    if counted == sample.ballots {
        Ok(())
    } else {
        let message = format!("counted {counted} of {} ballots: this is a bug", sample.ballots);
        Err(Message::same(message).into())
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn reads_with_any_thread_count() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("file");
        fs::write(&file, vec![7; 1000]).unwrap();
        for threads in [1, 2, 3] {
            read_and_add(&file, threads).unwrap();
        }
        assert!(read_and_add(&folder.path().join("none"), 1).is_err());
    }
}
