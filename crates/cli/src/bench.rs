//! `saylau bench`: how long this machine takes from a file to its result, and where the time goes.

mod import;
mod job;
mod measure;
mod scanner;

use std::fs::File;
use std::io::{self, BufWriter, IsTerminal, Write};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use jiff::civil::date;
use saylau_inspect::DraftKind;
use saylau_record::staging::Staging;
use saylau_rehearsal::sample::Sample;
use saylau_tally::message::say;
use serde_json::json;

use crate::drafting::Drafting;
use crate::exit::{Exit, Failure};
use crate::output::quiet;
use crate::own_output::OwnOutput;
use job::Job;
use saylau_job::paths::cannot;
use scanner::Stages;

const EXAMPLE: &str = "\
Examples:
  saylau bench --ballots 100k
  saylau bench --ballots 100k --shuffled
  saylau bench --ballots 100k --write ballots.csv
  saylau example president
  saylau bench president/ballots.csv --kind president --date 1999-01-10

Runs `certify`, or `tally` if your files come without a kind or a rule, and keeps nothing. Without files it generates one, which is the same for the \
same options; --ballots 12M is the size of a nation. Times are those of the median run. Memory is the peak use, if the system reports it.";

const UNOPTIMISED: &str = "This is an unoptimised build, several times slower than the one that `cargo install` or `cargo run --release` makes.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Your own files of ballots or results, or an election's folder
    #[arg(conflicts_with = "MadeUp")]
    pub(crate) files: Vec<PathBuf>,
    /// The number of runs
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = clap::value_parser!(u64).range(1..))]
    rounds: u64,
    /// Print JSON instead of text: the times of the whole job and of every stage
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    drafting: Drafting,
    #[command(flatten)]
    made_up: MadeUp,
}

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "A made-up file")]
struct MadeUp {
    /// How many ballots, such as 500, 10k or 12M
    #[arg(long, value_name = "N", default_value_t = 3_000_000, value_parser = ballots)]
    ballots: u64,
    /// How many stations
    #[arg(long, value_name = "N", default_value_t = 10_000, value_parser = clap::value_parser!(u64).range(1..=100_000))]
    stations: u64,
    /// Candidates in this many constituencies, instead of party lists
    #[arg(long, value_name = "N", conflicts_with_all = ["narrow", "reference"], value_parser = clap::value_parser!(u64).range(1..=10_000))]
    constituencies: Option<u64>,
    /// Ballots in no order, instead of grouped by station
    #[arg(long)]
    shuffled: bool,
    /// The percentage of rows with quoted cells
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u64).range(0..=100))]
    quoted: u64,
    /// Only station and choice, without number and contest
    #[arg(long)]
    narrow: bool,
    /// Count with the `csv` crate too, on one thread
    #[arg(long)]
    reference: bool,
    /// Only write the generated file; replaces nothing but another generated file
    #[arg(long, value_name = "FILE")]
    write: Option<PathBuf>,
}

/// A number, in thousands with `k` and in millions with `M`.
fn ballots(text: &str) -> Result<u64, &'static str> {
    let with = |letters: [char; 2], unit: u64| Some((text.strip_suffix(letters)?, unit));
    let (digits, unit) = with(['k', 'K'], 1000).or(with(['m', 'M'], 1_000_000)).unwrap_or((text, 1));
    digits
        .parse()
        .ok()
        .and_then(|number| unit.checked_mul(number))
        .ok_or("write a whole number, such as 500, 10k or 12M")
}

impl MadeUp {
    fn sample(&self) -> Sample {
        let Self { ballots, stations, shuffled, quoted, .. } = *self;
        Sample { ballots, stations, shuffled, strays: 2, quoted, wide: !self.narrow }
    }

    fn write(&self, path: &Path) -> io::Result<()> {
        let mut out = BufWriter::new(File::create(path)?);
        match self.constituencies {
            Some(constituencies) => self.sample().write_in_constituencies(constituencies, &mut out)?,
            None => self.sample().write(&mut out)?,
        }
        out.flush()
    }

    /// The file is one of the Majilis of 2004, unless a person names another kind or a rule.
    fn election(&self, mut drafting: Drafting) -> Drafting {
        if !drafting.by.elects() {
            drafting.by.kind =
                if self.constituencies.is_some() { DraftKind::MajilisConstituency } else { DraftKind::MajilisList };
        }
        drafting.date = drafting.date.or(Some(date(2004, 9, 19)));
        drafting
    }
}

pub(crate) fn run(arguments: &Arguments, threads: Option<u16>) -> Result<Exit, Failure> {
    let Arguments { files, made_up, drafting, rounds, .. } = arguments;
    if let Some(path) = &made_up.write {
        OwnOutput::MadeUpBallots.may_replace(path)?;
        made_up.write(path).map_err(|error| cannot(&say!("write"), path, &error))?;
        return Ok(Exit::Done);
    }
    let available = || std::thread::available_parallelism().map_or(1, NonZeroUsize::get);
    let threads = threads.map_or_else(available, usize::from);
    let folder = temporary()?;
    let (file, sample) = (folder.join("ballots.csv"), made_up.sample());
    let (mut job, mut stages) = if files.is_empty() {
        doing("Making up the ballots")?;
        made_up.write(&file)?;
        let stages = made_up.constituencies.is_none().then(|| Stages::new(sample, &file, threads, made_up.reference));
        (Job::new(vec![file], made_up.election(drafting.clone()), threads), stages)
    } else {
        (Job::new(files.clone(), drafting.clone(), threads), None)
    };
    // The first round only brings the files into memory. The scanner comes first, for the memory of the whole job stays with the process.
    if let Some(stages) = &mut stages {
        doing("Timing the scanner")?;
        (0..=*rounds).try_for_each(|round| stages.run(round > 0))?;
    }
    for round in 0..=*rounds {
        doing(&if round == 0 { "Warming up".to_owned() } else { format!("Round {round} of {rounds}") })?;
        match job.run(round > 0) {
            // Too few made-up ballots make no election, and the scanner has its times all the same.
            Err(_) if stages.is_some() && !drafting.election(&[]).is_said() => break,
            done => done?,
        }
    }
    let mut out = io::stdout().lock();
    if arguments.json {
        let made = files.is_empty().then_some(sample);
        let report = json!({
            "version": env!("CARGO_PKG_VERSION"),
            "optimised": !cfg!(debug_assertions),
            "ballots": made.map(|sample| sample.ballots),
            "bytes": if files.is_empty() { folder.join("ballots.csv").metadata()?.len() } else { job.bytes() },
            "stations": made.map(|sample| sample.stations),
            "shuffled": made.map(|sample| sample.shuffled),
            "quoted_percent": made.map(|sample| sample.quoted),
            "threads": threads,
            "job": job.json(),
            "stages": stages.as_ref().map(Stages::json).unwrap_or_default(),
        });
        serde_json::to_writer_pretty(&mut out, &report).map_err(io::Error::from)?;
        writeln!(out)?;
        return Ok(Exit::Done);
    }
    job.print(&mut out)?;
    stages.iter().try_for_each(|stages| stages.print(&mut out))?;
    if cfg!(debug_assertions) {
        writeln!(out, "\n{UNOPTIMISED}")?;
    }
    Ok(Exit::Done)
}

/// A temporary folder that the next run takes away where this one is interrupted.
fn temporary() -> Result<Staging, saylau_record::error::Error> {
    Staging::of(&std::env::temp_dir().join("saylau-bench"))
}

/// Tells a person at a terminal what takes so long.
fn doing(what: &str) -> io::Result<()> {
    if io::stderr().is_terminal() && !quiet() { writeln!(io::stderr(), "{what}…") } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::ballots;

    #[test]
    fn ballots_may_be_given_in_thousands_and_millions() {
        assert_eq!(["500", "10k", "12M"].map(ballots), [Ok(500), Ok(10_000), Ok(12_000_000)]);
        for wrong in ["", "M", "1.5M", "-1k", "1kk", "99999999999999999M"] {
            assert!(ballots(wrong).is_err(), "{wrong}");
        }
    }
}
