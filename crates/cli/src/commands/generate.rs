//! `saylau generate`: generates a rehearsal election from the result of another election.

use std::num::NonZeroU64;
use std::path::PathBuf;

use clap::ValueEnum;
use saylau_i18n::message::msg;
use saylau_ingest::{Options, load};
use saylau_record::disk::staging::Staging;

use crate::arguments::certify_command;
use crate::exit::{Exit, Failure, report_written};
use crate::generator::{BallotColumn, BallotSettings, BaseResult, Fault, Faults, Generated, Order, Settings, generate};
use crate::options::limits::max_bytes;

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau init president/ballots.csv --kind president --date 1999-01-10 \\
      --out election
  saylau generate election --out rehearsal --scale 100
  saylau generate election --out rehearsal-2 --seed 2 --ballots shuffled \\
      --files region --faults duplicates=10,unknown-stations=5

The new folder is ready for `saylau certify`. Its ballots add up to the given result exactly. result.csv has the expected totals, and faults.csv lists every \
planted fault with its expected finding.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The election folder whose result to reproduce
    folder: PathBuf,
    /// The output folder; must not exist yet
    #[arg(short, long, value_name = "FOLDER")]
    out: PathBuf,
    /// The random seed; each gives different figures with the same totals
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// The number of stations; defaults to about one per 490 ballots, at most 10000
    #[arg(long, value_name = "N")]
    stations: Option<u64>,
    /// Multiply all votes by this number
    #[arg(long, value_name = "N", default_value_t = NonZeroU64::MIN)]
    scale: NonZeroU64,
    /// The order of the ballots, or none for protocols only
    #[arg(long, value_enum, default_value_t = BallotOrder::Grouped)]
    ballots: BallotOrder,
    /// The approximate percentage of grouped ballots placed among those of another station
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u64).range(0..=50))]
    strays: u64,
    /// The approximate percentage of ballot rows with quoted cells
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u64).range(0..=100))]
    quoted: u64,
    /// Write one ballot file per contest, or one per region
    #[arg(long, value_enum, default_value_t = FileSplit::One)]
    files: FileSplit,
    /// The columns of the ballot files, in order
    #[arg(
        long,
        value_name = "LIST",
        value_enum,
        value_delimiter = ',',
        default_value = "ballot,station,contest,choice"
    )]
    columns: Vec<BallotColumn>,
    /// Faults to plant, and how many of each: duplicates, unknown-stations, unknown-choices, unknown-contests,
    /// short-rows, broken-text, differing-protocols, unbalanced-protocols, repeated-protocols, missing-protocols,
    /// missing-stations
    #[arg(long, value_name = "FAULT=N", value_delimiter = ',', value_parser = parse_fault)]
    faults: Vec<(Fault, u64)>,
}

/// The order of the ballots.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum BallotOrder {
    /// Grouped by station
    Grouped,
    /// In random order
    Shuffled,
    /// No ballots: the protocols are counted
    None,
}

/// How the ballots are divided into files.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum FileSplit {
    /// One per contest
    One,
    /// One per region
    Region,
}

/// Parses a fault and its count, such as `duplicates=10`.
fn parse_fault(text: &str) -> Result<(Fault, u64), String> {
    let (name, count) =
        text.split_once('=').ok_or_else(|| format!("expected a fault and a number, such as `{text}=5`"))?;
    let count = count.parse().map_err(|_| format!("`{count}` is not a number of faults"))?;
    Ok((name.parse()?, count))
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let Arguments { folder, out, .. } = arguments;
    let settings = settings(arguments)?;
    let loaded = load(folder, &Options { max_bytes: max_bytes(), ..saylau_job::load_options() })
        .map_err(|error| error.in_folder(folder))?;
    if loaded.election.contests.iter().any(|contest| contest.ranked || contest.ranked_reading().is_some()) {
        return Err(msg!("cannot-generate-ranked").into());
    }
    let base = BaseResult { election: &loaded.election, counts: &loaded.counts, decisions: &loaded.decisions };
    if out.symlink_metadata().is_ok() {
        return Err(msg!("generate-folder-exists", path = out.display()).into());
    }
    // Write to a staging folder: a national election takes a while, and a killed run must not leave files that block
    // the next one.
    let staging = Staging::new(out)?;
    let Generated { stations, ballots, bytes, faults } = generate(base, &settings, &staging.join("folder"))?;
    staging.put("folder", out)?;
    let mut next = format!("next: {}", certify_command(out));
    if faults > 0 {
        let faults = out.join("faults.csv");
        next = format!("{next} --provisional, and compare with {}", faults.display());
    }
    report_written(
        out,
        &format!("{}: {stations} stations, {ballots} ballots, {faults} faults, {bytes} bytes\n{next}\n", out.display()),
    )
}

fn settings(arguments: &Arguments) -> Result<Settings, Failure> {
    let order = match (arguments.ballots, arguments.strays) {
        (BallotOrder::Grouped, 0) => Order::Grouped,
        (BallotOrder::Grouped, percent) => Order::Strays { percent },
        (_, 1..) => return Err(msg!("strays-needs-grouped").into()),
        _ => Order::Shuffled,
    };
    let mut faults = Faults::new();
    for (fault, count) in &arguments.faults {
        if faults.insert(*fault, *count).is_some() {
            return Err(msg!("fault-given-twice", fault).into());
        }
    }
    let ballots = BallotSettings {
        order,
        quoted_percent: arguments.quoted,
        per_region: arguments.files == FileSplit::Region,
        columns: arguments.columns.clone(),
    };
    Ok(Settings {
        seed: arguments.seed,
        stations: arguments.stations,
        scale: arguments.scale.get(),
        ballots: (arguments.ballots != BallotOrder::None).then_some(ballots),
        faults,
    })
}
