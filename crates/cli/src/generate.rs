//! `saylau generate`: an election to rehearse with, made from the result of another.

use std::fs;
use std::num::NonZeroU64;
use std::path::PathBuf;

use clap::ValueEnum;
use saylau_ingest::{Options, load};
use saylau_inspect::{law_toml, with_list_settings};
use saylau_record::staging::Staging;
use saylau_rehearsal::{BallotSettings, Column, Fault, Faults, GenerateError, Given, Order, Settings, generate};
use saylau_tally::message::say;

use crate::arguments::certify_command;
use crate::exit::{Exit, Failure, told};
use crate::limits::max_bytes;

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau init president/ballots.csv --kind president --date 1999-01-10 \\
      --out election
  saylau generate election --out rehearsal --scale 100
  saylau generate election --out rehearsal-2 --seed 2 --ballots shuffled \\
      --files region --faults duplicates=10,unknown-stations=5

The new folder is ready for `saylau certify`. Its ballots add up to the given result exactly. result.csv has the right sums, and faults.csv every \
planted fault with the finding that it must lead to.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of an election, whose result the rehearsal has
    folder: PathBuf,
    /// The folder to write; it must not exist yet
    #[arg(short, long, value_name = "FOLDER")]
    out: PathBuf,
    /// The random seed; another one gives other figures with the same totals
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// How many stations; by default about one for each 490 ballots, at most 10000
    #[arg(long, value_name = "N")]
    stations: Option<u64>,
    /// Multiply all votes by this number
    #[arg(long, value_name = "N", default_value_t = NonZeroU64::MIN)]
    scale: NonZeroU64,
    /// The order of the ballots, or no ballots but protocols only
    #[arg(long, value_enum, default_value_t = Ballots::Grouped)]
    ballots: Ballots,
    /// The approximate percentage of grouped ballots placed among those of another station
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u64).range(0..=50))]
    strays: u64,
    /// The approximate percentage of ballot rows with quoted cells
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = clap::value_parser!(u64).range(0..=100))]
    quoted: u64,
    /// One file of ballots for each contest, or one for each of its regions
    #[arg(long, value_enum, default_value_t = Files::One)]
    files: Files,
    /// The columns of the ballots, in their order
    #[arg(
        long,
        value_name = "LIST",
        value_enum,
        value_delimiter = ',',
        default_value = "ballot,station,contest,choice"
    )]
    columns: Vec<Columns>,
    /// Faults to plant, and how many of each: duplicates, unknown-stations, unknown-choices, unknown-contests, short-rows,
    /// broken-text, differing-protocols, unbalanced-protocols, repeated-protocols, missing-protocols, missing-stations
    #[arg(long, value_name = "FAULT=N", value_delimiter = ',', value_parser = fault)]
    faults: Vec<(Fault, u64)>,
}

/// The order of the ballots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Ballots {
    /// Station by station
    Grouped,
    /// Without any order
    Shuffled,
    /// No ballots: the protocols are counted
    None,
}

/// How the ballots are divided into files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Files {
    /// One for each contest
    One,
    /// One for each region
    Region,
}

/// A column of the ballots.
#[derive(Clone, Copy, Debug, ValueEnum)]
enum Columns {
    /// The ballot's number; repeated ones can be found only with it
    Ballot,
    /// The station
    Station,
    /// The contest
    Contest,
    /// The choice
    Choice,
}

impl From<Columns> for Column {
    fn from(column: Columns) -> Self {
        match column {
            Columns::Ballot => Self::Ballot,
            Columns::Station => Self::Station,
            Columns::Contest => Self::Contest,
            Columns::Choice => Self::Choice,
        }
    }
}

/// Reads `duplicates=10`.
fn fault(text: &str) -> Result<(Fault, u64), String> {
    let (name, times) =
        text.split_once('=').ok_or_else(|| format!("expected a fault and a number, such as `{text}=5`"))?;
    let times = times.parse().map_err(|_| format!("`{times}` is not a number of faults"))?;
    Ok((name.parse()?, times))
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let settings = settings(arguments)?;
    let loaded = load(&arguments.folder, &Options { max_bytes: max_bytes(), ..Options::default() })
        .map_err(|error| error.in_folder(&arguments.folder))?;
    if loaded.election.contests.iter().any(|contest| contest.ranked || contest.ranked_reading().is_some()) {
        return Err(say!(
            "ranked ballots cannot be made up; rehearse with an election in which a ballot has one choice"
        )
        .into());
    }
    let given = Given { election: &loaded.election, counts: &loaded.counts, decisions: &loaded.decisions };
    if arguments.out.symlink_metadata().is_ok() {
        return Err(GenerateError::Exists(arguments.out.clone()).into());
    }
    // Files of a nation take a while, and a run that is killed meanwhile must leave nothing in the way of the next.
    let staging = Staging::of(&arguments.out)?;
    let generated = generate(given, &settings, &staging.join("folder"))?;
    let law = law_toml(loaded.named_edition(), loaded.quorum());
    let definition = staging.join("folder/election.toml");
    fs::write(&definition, with_list_settings(&(fs::read_to_string(&definition)? + &law), &loaded)?)?;
    staging.put("folder", &arguments.out)?;
    let out = arguments.out.display();
    let mut next = format!("next: {}", certify_command(&arguments.out));
    if !generated.planted.is_empty() {
        let faults = arguments.out.join("faults.csv");
        next = format!("{next} --provisional, and compare with {}", faults.display());
    }
    let (stations, ballots, faults) = (generated.stations, generated.ballots, generated.planted.len());
    let bytes = generated.bytes;
    told(
        &arguments.out,
        &format!("{out}: {stations} stations, {ballots} ballots, {faults} faults, {bytes} bytes\n{next}\n"),
    )
}

fn settings(arguments: &Arguments) -> Result<Settings, Failure> {
    let order = match (arguments.ballots, arguments.strays) {
        (Ballots::Grouped, 0) => Order::Grouped,
        (Ballots::Grouped, percent) => Order::Strays { percent },
        (_, 1..) => return Err(say!("--strays only works with --ballots grouped").into()),
        _ => Order::Shuffled,
    };
    let mut faults = Faults::new();
    for (fault, times) in &arguments.faults {
        if faults.insert(*fault, *times).is_some() {
            return Err(say!("the fault {fault} is named twice").into());
        }
    }
    let ballots = BallotSettings {
        order,
        quoted_percent: arguments.quoted,
        a_file_a_region: arguments.files == Files::Region,
        columns: arguments.columns.iter().copied().map(Column::from).collect(),
    };
    Ok(Settings {
        seed: arguments.seed,
        stations: arguments.stations,
        scale: arguments.scale.get(),
        ballots: (arguments.ballots != Ballots::None).then_some(ballots),
        faults,
    })
}
