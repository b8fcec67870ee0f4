//! Chooses where to plant faults.
//!
//! No fault changes the correct totals: a planted row must be set aside, a planted protocol is only compared, and a
//! planted station has no ballots. A rehearsal therefore shows both whether every fault was found and whether the
//! result is unaffected.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use clap::ValueEnum;
use saylau_i18n::message::Message;
use saylau_tally::finding::Code;

use super::protocols::Protocol;
use super::random::Random;
use super::{Settings, to_index};

/// The random streams for faults in ballots and in protocols.
const BALLOT_FAULTS_STREAM: u64 = 8;
const PROTOCOL_FAULTS_STREAM: u64 = 9;

/// A kind of fault that can be planted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub(crate) enum Fault {
    /// A row that repeats the number of an earlier ballot, with a vote for the first option on the ballot paper.
    Duplicates,
    /// A ballot of a station that is not in the register.
    UnknownStations,
    /// A ballot for an option that is not on any ballot paper.
    UnknownChoices,
    /// A ballot of a contest that is not held.
    UnknownContests,
    /// A row that lacks its last cell.
    ShortRows,
    /// A row with invalid UTF-8.
    BrokenText,
    /// A protocol that differs from its ballots by votes moved between two options.
    DifferingProtocols,
    /// A protocol whose unused ballots contradict the ballots received.
    UnbalancedProtocols,
    /// A duplicated protocol row.
    RepeatedProtocols,
    /// A station with ballots and without a protocol.
    MissingProtocols,
    /// A registered station that reported nothing.
    MissingStations,
}

impl Fault {
    /// Returns the code of the finding that the fault should cause.
    pub(crate) fn code(self) -> Code {
        match self {
            Self::Duplicates => Code::BallotRepeated,
            Self::UnknownStations => Code::StationUnknown,
            Self::UnknownChoices => Code::ChoiceUnknown,
            Self::UnknownContests => Code::ContestUnknown,
            Self::ShortRows => Code::RowLength,
            Self::BrokenText => Code::RowNotUtf8,
            Self::DifferingProtocols => Code::CheckDiffers,
            Self::UnbalancedProtocols => Code::ReceivedNotAccounted,
            Self::RepeatedProtocols => Code::StationRepeated,
            Self::MissingProtocols => Code::CheckMissing,
            Self::MissingStations => Code::StationMissing,
        }
    }

    /// Returns `true` if the fault is an extra row in a ballot file.
    pub(super) fn is_ballot(self) -> bool {
        self <= Self::BrokenText
    }

    /// Returns `true` if the fault affects a protocol.
    pub(super) fn is_protocol(self) -> bool {
        self >= Self::DifferingProtocols && self != Self::MissingStations
    }
}

saylau_i18n::untranslated!(Fault);

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_possible_value().map_or(Ok(()), |value| f.write_str(value.get_name()))
    }
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        let names: Vec<_> = Self::value_variants().iter().map(Self::to_string).collect();
        ValueEnum::from_str(name, false)
            .map_err(|_| format!("`{name}` is not a fault that can be planted; there are {}", names.join(", ")))
    }
}

/// The number of faults to plant, by kind.
pub(crate) type Faults = BTreeMap<Fault, u64>;

/// A row of `faults.csv`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PlantedFault {
    /// The file, relative to the folder.
    pub file: String,
    /// The 1-based line number. For a missing protocol or station, this is its line in the register.
    pub line: u64,
    /// The kind of fault.
    pub fault: Fault,
    /// The number of findings that it should cause.
    pub findings: u64,
    /// The contest.
    pub contest: String,
    /// The station, as written in the file.
    pub station: String,
    /// A short description.
    pub detail: String,
}

/// A faulty row that is inserted into a ballot file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ExtraRow {
    /// The index of the row that it follows.
    pub after: u64,
    /// The kind of fault.
    pub fault: Fault,
    /// For a duplicate, the earlier row whose ballot number it repeats.
    pub original: u64,
    /// A ballot number that no other row has.
    pub number: u64,
}

/// Distributes the ballot faults over files with the given numbers of `rows`. The extra rows of each file are sorted by
/// position, and are numbered after all regular ballots.
pub(super) fn extra_rows(settings: &Settings, rows: &[u64]) -> Vec<Vec<ExtraRow>> {
    let mut random = Random::new(settings.seed, &[BALLOT_FAULTS_STREAM]);
    let mut extras: Vec<Vec<ExtraRow>> = vec![Vec::new(); rows.len()];
    let total_rows: u64 = rows.iter().sum();
    let mut number = total_rows;
    for (&fault, &count) in settings.faults.iter().filter(|(fault, _)| fault.is_ballot() && total_rows > 0) {
        for _ in 0..count {
            let mut after = random.below(total_rows);
            let mut file = 0;
            while after >= rows[file] {
                after -= rows[file];
                file += 1;
            }
            number += 1;
            extras[file].push(ExtraRow { after, fault, original: random.below(after + 1), number });
        }
    }
    for file in &mut extras {
        file.sort();
    }
    extras
}

/// A fault in a protocol.
pub(super) struct ProtocolFault {
    /// The kind of fault.
    pub fault: Fault,
    /// A random number that determines the size of the error.
    pub variation: u64,
}

/// Chooses the protocols to alter, by contest and station. Each gets at most one fault.
pub(super) fn protocol_faults(
    settings: &Settings,
    protocols: &[Vec<Option<Protocol>>],
) -> Result<BTreeMap<(usize, usize), ProtocolFault>, Message> {
    let mut random = Random::new(settings.seed, &[PROTOCOL_FAULTS_STREAM]);
    let mut pairs = Vec::new();
    for (contest, protocols) in protocols.iter().enumerate() {
        pairs.extend(
            (0..protocols.len()).filter(|station| protocols[*station].is_some()).map(|station| (contest, station)),
        );
    }
    let faults = settings.faults.iter().filter(|(fault, _)| fault.is_protocol());
    let (wanted, available) = (faults.clone().map(|(_, count)| count).sum::<u64>(), pairs.len() as u64);
    if wanted > available {
        return Err(Message::same(format!("{wanted} protocols with a fault are more than the {available} protocols")));
    }
    let mut chosen = BTreeMap::new();
    for (&fault, &count) in faults {
        for _ in 0..count {
            let mut pick = to_index(random.below(available));
            while chosen.contains_key(&pairs[pick]) {
                pick = (pick + 1) % pairs.len();
            }
            chosen.insert(pairs[pick], ProtocolFault { fault, variation: random.next() });
        }
    }
    Ok(chosen)
}
