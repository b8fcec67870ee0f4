//! Generates a synthetic national election whose protocols and ballots add up exactly to a given result. Commissions
//! use it to test their staff, their machines and this program on files of realistic size. Start with [`generate`],
//! then read `stations.rs`, `protocols.rs` and `ballots.rs`.
//!
//! The expected totals are written to `result.csv`, and the locations of planted faults to `faults.csv`. The output
//! depends only on the result and the [`Settings`]; no floating-point arithmetic is used.

mod apportion;
mod ballots;
mod cell;
mod election_toml;
mod error;
mod faults;
mod files;
#[cfg(test)]
mod fixture_tests;
mod protocols;
pub(crate) mod random;
mod regions;
mod stations;
mod tables;
#[cfg(test)]
mod tests;
mod totals;

use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::Path;

use saylau_i18n::message::{Message, msg};
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::outcome::RecordedDecision;

use self::ballots::{Ballots, Start};
use self::files::ContestFiles;
use self::protocols::Protocol;
use self::stations::Geography;

pub(crate) use self::error::GenerateError;
pub(crate) use self::faults::{Fault, Faults, PlantedFault};

/// The result that the generated election reproduces.
#[derive(Clone, Copy)]
pub(crate) struct BaseResult<'a> {
    pub election: &'a Election,
    pub counts: &'a [ContestCount],
    pub decisions: &'a [RecordedDecision],
}

/// The settings of the generator.
#[derive(Clone)]
pub(crate) struct Settings {
    /// The random seed.
    pub seed: u64,
    /// The number of stations. Defaults to about one per 490 ballots, and at most 10,000.
    pub stations: Option<u64>,
    /// The factor by which all votes are multiplied; at least 1.
    pub scale: u64,
    /// The format of the ballot files, or `None` to generate only protocols.
    pub ballots: Option<BallotSettings>,
    /// The faults to plant.
    pub faults: Faults,
}

/// The format of the ballot files.
#[derive(Clone)]
pub(crate) struct BallotSettings {
    /// The order of the rows.
    pub order: Order,
    /// The percentage of rows with quoted cells.
    pub quoted_percent: u64,
    /// Whether to write one file per region.
    pub per_region: bool,
    /// The columns, in order. Must include the station and the choice.
    pub columns: Vec<BallotColumn>,
}

/// The order of the ballots in a file.
#[derive(Clone, Copy)]
pub(crate) enum Order {
    /// Grouped by station.
    Grouped,
    /// Grouped by station, except for about `percent` per cent of the rows (1 to 50).
    Strays { percent: u64 },
    /// In random order.
    Shuffled,
}

/// A column of a ballot file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum BallotColumn {
    /// The ballot number; required to detect duplicates
    Ballot,
    /// The station
    Station,
    /// The contest
    Contest,
    /// The choice
    Choice,
}

impl BallotColumn {
    fn header(self) -> &'static str {
        match self {
            Self::Ballot => "ballot",
            Self::Station => "station",
            Self::Contest => "contest",
            Self::Choice => "choice",
        }
    }
}

/// Statistics about a generated election.
pub(crate) struct Generated {
    /// The number of stations, excluding those planted as missing.
    pub stations: usize,
    /// The number of ballots in all contests.
    pub ballots: u64,
    /// The total size of the files.
    pub bytes: u64,
    /// The number of planted faults.
    pub faults: usize,
}

/// Creates `folder` and writes an election to it whose count is `base` multiplied by the scale.
///
/// An error may leave the folder incomplete, so callers should write to a staging folder.
pub(crate) fn generate(base: BaseResult, settings: &Settings, folder: &Path) -> Result<Generated, GenerateError> {
    validate_settings(settings)?;
    let geography = Geography::new(base, settings)?;
    let protocols = protocols::generate(settings.seed, &geography);
    if settings.ballots.is_some() {
        validate_ballots(base.election, &geography)?;
    }
    let files = protocols.iter().enumerate();
    let files =
        files.map(|(index, protocols)| ContestFiles::new(base.election, index, &geography, protocols, settings));
    let files = files.collect::<Result<_, _>>()?;
    Generator { base, settings, geography, protocols, files, folder }.write()
}

/// The figures of a generated election, and the folder that they are written to.
struct Generator<'a> {
    base: BaseResult<'a>,
    settings: &'a Settings,
    geography: Geography,
    /// The protocols by contest and station; `None` if the station does not vote in the contest.
    protocols: Vec<Vec<Option<Protocol>>>,
    /// The files of each contest.
    files: Vec<ContestFiles<'a>>,
    folder: &'a Path,
}

impl Generator<'_> {
    fn write(&self) -> Result<Generated, GenerateError> {
        let folder_error = |error| GenerateError::Write { path: self.folder.to_owned(), error };
        fs::create_dir(self.folder).map_err(folder_error)?;
        self.write_file("election.toml", |out| out.write_all(self.election_toml().as_bytes()))?;
        let mut planted = self.write_register()?;
        planted.extend(self.write_protocols()?);
        if let Some(settings) = &self.settings.ballots {
            planted.extend(self.write_ballots(settings)?);
        }
        planted.sort();
        self.write_faults(&planted)?;
        self.write_expected_totals()?;
        let bytes = fs::read_dir(self.folder).and_then(|files| files.map(|file| Ok(file?.metadata()?.len())).sum());
        Ok(Generated {
            stations: self.geography.stations.len(),
            ballots: self.protocols.iter().flatten().flatten().map(Protocol::in_boxes).sum(),
            bytes: bytes.map_err(folder_error)?,
            faults: planted.len(),
        })
    }

    /// Creates the file `name`, fills it with `write`, and flushes it to disk.
    fn write_file(
        &self,
        name: &str,
        write: impl FnOnce(&mut BufWriter<File>) -> io::Result<()>,
    ) -> Result<(), GenerateError> {
        let path = self.folder.join(name);
        let result = File::create_new(&path).and_then(|file| {
            let mut out = BufWriter::with_capacity(1 << 20, file);
            write(&mut out)?;
            out.into_inner()?.sync_all()
        });
        result.map_err(|error| GenerateError::Write { path, error })
    }

    /// Writes the ballot files, and returns the faults planted in them.
    fn write_ballots(&self, settings: &BallotSettings) -> Result<Vec<PlantedFault>, GenerateError> {
        let (mut files, mut rows) = (Vec::new(), Vec::new());
        for (contest, protocols) in self.protocols.iter().enumerate() {
            for file in &self.files[contest].ballots {
                files.push((contest, file));
                let protocols = file.stations.iter().filter_map(|station| protocols[*station].as_ref());
                rows.push(protocols.map(Protocol::in_boxes).sum());
            }
        }
        let extras = faults::extra_rows(self.settings, &rows);
        let last_number = rows.iter().sum::<u64>() + extras.iter().flatten().count() as u64;
        let (mut planted, mut offset) = (Vec::new(), 0);
        for (((contest, file), rows), extras) in files.into_iter().zip(rows).zip(extras) {
            let ballots = Ballots::new(self, settings, contest, &file.stations, Start { offset, last_number });
            offset += rows;
            self.write_file(&file.name, |out| ballots.write(&extras, out))?;
            planted.extend((0..).zip(&extras).map(|(earlier, extra)| PlantedFault {
                file: file.name.clone(),
                // The first ballot is on line 2, and an extra row follows its ballot.
                line: extra.after + earlier + 3,
                fault: extra.fault,
                findings: 1,
                contest: self.files[contest].contest.to_owned(),
                station: ballots.extra_station(extra),
                detail: ballots.describe_extra(extra, &extras),
            }));
        }
        Ok(planted)
    }
}

/// Returns an error if the settings contradict each other.
fn validate_settings(settings: &Settings) -> Result<(), Message> {
    let error = |message: &str| Err(Message::same(message));
    let is_planted = |fault| settings.faults.get(&fault) > Some(&0);
    let Some(BallotSettings { columns, .. }) = &settings.ballots else {
        let needs_ballots =
            |fault: Fault| fault.is_ballot() || matches!(fault, Fault::DifferingProtocols | Fault::MissingProtocols);
        let impossible = settings.faults.keys().find(|fault| needs_ballots(**fault) && is_planted(**fault));
        return impossible
            .map_or(Ok(()), |fault| error(&format!("{fault} can be planted only where there are ballots")));
    };
    // A protocol is checked for internal contradictions only if it is counted.
    if is_planted(Fault::UnbalancedProtocols) {
        return error("unbalanced-protocols can be planted only where protocols are counted, not ballots");
    }
    if columns.iter().enumerate().any(|(index, column)| columns[..index].contains(column)) {
        return error("a column of the ballots is named twice");
    }
    if !columns.contains(&BallotColumn::Station) || !columns.contains(&BallotColumn::Choice) {
        return error("the ballots need the columns `station` and `choice`");
    }
    if is_planted(Fault::Duplicates) && !columns.contains(&BallotColumn::Ballot) {
        return error("duplicates can be planted only where ballots have numbers; add the column `ballot`");
    }
    if is_planted(Fault::UnknownContests) && !columns.contains(&BallotColumn::Contest) {
        return error(
            "unknown-contests can be planted only where ballots name their contest; add the column `contest`",
        );
    }
    Ok(())
}

/// Returns an error if the figures cannot be represented as ballot files.
fn validate_ballots(election: &Election, geography: &Geography) -> Result<(), GenerateError> {
    for (contest, groups) in election.contests.iter().zip(&geography.groups) {
        for group in groups {
            if let Some(ballots @ 1..) = group.totals.not_counted {
                return Err(GenerateError::NotCounted { contest: contest.id.clone(), ballots });
            }
            let (ballots, stations) = (group.totals.in_boxes(), group.stations.len());
            if ballots < stations as u64 {
                let place = &contest.constituencies[group.constituency].id;
                return Err(msg!("too-many-stations", contest = contest.id, ballots, place, stations).into());
            }
        }
    }
    Ok(())
}

/// Converts a number that is bounded by the length of a vector to an index.
fn to_index(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}
