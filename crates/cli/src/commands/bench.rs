//! `saylau bench`: measures the time from input file to result, in total and per stage.

mod import;
mod job;
mod machine;
mod measure;
pub(crate) mod sample;
mod scanner;

use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use jiff::civil::date;
use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_job::paths::io_error;
use saylau_record::disk::staging::Staging;
use saylau_tally::Kind;
use serde_json::json;

use self::job::Job;
use self::machine::Machine;
use self::sample::Sample;
use self::scanner::Stages;
use crate::arguments::parse_with_unit;
use crate::exit::{Exit, Failure};
use crate::options::election::ElectionArgs;
use crate::overwrite::OutputKind;
use crate::terminal::output::{print_json, quiet, stderr, stdout};

const EXAMPLE: &str = "\
Examples:
  saylau bench --ballots 100k
  saylau bench --ballots 100k --shuffled
  saylau bench --ballots 100k --write ballots.csv
  saylau example president
  saylau bench president/ballots.csv --kind president --date 1999-01-10

Runs `certify`, or `tally` if files are given without a kind or rule, and discards the output. Without files, it generates one \
deterministically; --ballots 12M is the size of a national election. Times are medians. Memory is the peak use, if the system reports it.";

const DEBUG_BUILD_NOTE: &str = "This is an unoptimised build, several times slower than the one that `cargo install` or `cargo run --release` makes.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files of ballots or results, or an election folder
    #[arg(conflicts_with = "SampleArgs")]
    pub(crate) files: Vec<PathBuf>,
    /// The number of runs
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = clap::value_parser!(u64).range(1..))]
    rounds: u64,
    /// Print JSON instead of text: the machine, the total time and the time per stage
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    election_args: ElectionArgs,
    #[command(flatten)]
    sample_args: SampleArgs,
}

#[derive(clap::Args)]
#[command(next_help_heading = "Generated file")]
#[expect(clippy::struct_excessive_bools, reason = "each is an option")]
struct SampleArgs {
    /// Number of ballots, such as 500, 10k or 12M
    #[arg(long, value_name = "N", default_value_t = 3_000_000, value_parser = parse_ballot_count)]
    ballots: u64,
    /// Number of stations
    #[arg(long, value_name = "N", default_value_t = 10_000, value_parser = clap::value_parser!(u64).range(1..=100_000))]
    stations: u64,
    /// Use this many constituencies instead of party lists
    #[arg(long, value_name = "N", conflicts_with_all = ["narrow", "stages", "reference"], value_parser = clap::value_parser!(u64).range(1..=10_000))]
    constituencies: Option<u64>,
    /// Shuffle ballots instead of grouping by station
    #[arg(long)]
    shuffled: bool,
    /// The percentage of rows with quoted cells
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u64).range(0..=100))]
    quoted: u64,
    /// Omit the number and contest columns
    #[arg(long)]
    narrow: bool,
    /// Also time the ballot scanner alone, with and without each check
    #[arg(long)]
    stages: bool,
    /// Like --stages, and also count with the `csv` crate, on one thread
    #[arg(long)]
    reference: bool,
    /// Only write the generated file; overwrites only another generated file
    #[arg(long, value_name = "FILE")]
    write: Option<PathBuf>,
}

/// Parses a number with an optional suffix: `k` for thousands or `M` for millions.
fn parse_ballot_count(text: &str) -> Result<u64, &'static str> {
    parse_with_unit(text, &[('k', 1000), ('m', 1_000_000)]).ok_or("write a whole number, such as 500, 10k or 12M")
}

impl SampleArgs {
    fn sample(&self) -> Sample {
        let Self { ballots, stations, shuffled, quoted, .. } = *self;
        Sample { ballots, stations, shuffled, strays: 2, quoted, wide: !self.narrow }
    }

    fn write(&self, path: &Path) -> io::Result<()> {
        let mut out = BufWriter::new(File::create(path)?);
        self.sample().write(self.constituencies, &mut out)?;
        out.flush()
    }

    /// Fills in defaults for the generated file: a Majilis election in 2004, unless a kind, rule or date is given.
    fn with_defaults(&self, mut election_args: ElectionArgs) -> ElectionArgs {
        if !election_args.rule_args.has_kind_or_rule() {
            election_args.rule_args.kind =
                if self.constituencies.is_some() { Kind::MajilisConstituency } else { Kind::MajilisList };
        }
        election_args.date = election_args.date.or(Some(date(2004, 9, 19)));
        // The generated names differ in a letter or a digit.
        election_args.column_args.confirm.push(Check::NamesAlike.code().to_owned());
        election_args
    }
}

pub(crate) fn run(arguments: &Arguments, threads: Option<u16>) -> Result<Exit, Failure> {
    let Arguments { files, sample_args, election_args, rounds, .. } = arguments;
    if let Some(path) = &sample_args.write {
        OutputKind::GeneratedBallots.check_overwrite(path)?;
        sample_args.write(path).map_err(|error| io_error(&msg!("verb-write"), path, &error))?;
        return Ok(Exit::Success);
    }
    let machine = Machine::this();
    let threads = threads.map_or(machine.cores, usize::from);
    let folder = temp_folder()?;
    let (file, sample) = (folder.join("ballots.csv"), sample_args.sample());
    let (mut job, mut stages) = if files.is_empty() {
        print_status("Generating ballots")?;
        sample_args.write(&file)?;
        let stages = (sample_args.stages || sample_args.reference)
            .then(|| Stages::new(sample, &file, threads, sample_args.reference));
        (Job::new(vec![file], sample_args.with_defaults(election_args.clone()), threads), stages)
    } else {
        (Job::new(files.clone(), election_args.clone(), threads), None)
    };
    // Round 0 only warms the page cache. The scanner is timed first, because the process retains the memory that the
    // full job allocates.
    if let Some(stages) = &mut stages {
        print_status("Timing the scanner")?;
        (0..=*rounds).try_for_each(|round| stages.run(round > 0))?;
    }
    for round in 0..=*rounds {
        print_status(&if round == 0 { "Warming up".to_owned() } else { format!("Round {round} of {rounds}") })?;
        match job.run(round > 0) {
            // Too few generated ballots cannot be decided, but the scanner's timings are still valid.
            Err(_)
                if files.is_empty()
                    && sample_args.constituencies.is_none()
                    && !election_args.election(&[]).has_options() =>
            {
                break;
            }
            result => result?,
        }
    }
    let mut out = stdout();
    if arguments.json {
        let generated = files.is_empty().then_some(sample);
        let report = json!({
            "version": env!("CARGO_PKG_VERSION"),
            "optimised": !cfg!(debug_assertions),
            "ballots": generated.map(|sample| sample.ballots),
            "bytes": if files.is_empty() { folder.join("ballots.csv").metadata()?.len() } else { job.bytes() },
            "stations": generated.map(|sample| sample.stations),
            "shuffled": generated.map(|sample| sample.shuffled),
            "quoted_percent": generated.map(|sample| sample.quoted),
            "threads": threads,
            "machine": machine,
            "job": job.json(),
            "stages": stages.as_ref().map_or_default(Stages::json),
        });
        print_json(&report)?;
        return Ok(Exit::Success);
    }
    job.print(&machine, &mut out)?;
    stages.iter().try_for_each(|stages| stages.print(&mut out))?;
    if cfg!(debug_assertions) {
        writeln!(out, "\n{DEBUG_BUILD_NOTE}")?;
    }
    Ok(Exit::Success)
}

/// Creates a temporary folder. If this run is interrupted, the next run removes the folder.
fn temp_folder() -> Result<Staging, saylau_record::error::Error> {
    Staging::new(&std::env::temp_dir().join("saylau-bench"))
}

/// Prints a status message if stderr is a terminal and `--quiet` is not set.
fn print_status(status: &str) -> io::Result<()> {
    if stderr().is_terminal() && !quiet() { writeln!(stderr(), "{status}…") } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::parse_ballot_count;

    #[test]
    fn parses_ballot_count_suffixes() {
        assert_eq!(["500", "10k", "12M"].map(parse_ballot_count), [Ok(500), Ok(10_000), Ok(12_000_000)]);
        for invalid in ["", "M", "1.5M", "-1k", "1kk", "99999999999999999M"] {
            assert!(parse_ballot_count(invalid).is_err(), "{invalid}");
        }
    }
}
