//! From the marks on a ballot to its ranking. That is settled once, and does not depend on how the count goes.

use std::fmt;

use serde::de::{Error, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::End;

/// What becomes of a ballot on which the voter slipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    /// A rank with several marks.
    pub overvote: Slip,
    /// How many empty ranks in a row are passed over.
    pub skipped_ranks: SkippedRanks,
    /// A name that is marked again.
    pub repeated: Slip,
}

impl Default for Reading {
    fn default() -> Self {
        Self { overvote: Slip::Ends, skipped_ranks: SkippedRanks::AtMost(1), repeated: Slip::Ignored }
    }
}

/// What a slip does to the ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Slip {
    /// Nothing after it counts.
    Ends,
    /// It is passed over.
    Ignored,
}

/// How many empty ranks in a row are passed over. Files have the number, or `any`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SkippedRanks {
    /// So many; more end the ballot.
    AtMost(u64),
    /// All of them.
    Any,
}

/// A mark on a ranked ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AtRank {
    /// The rank, 1 for the first.
    pub rank: u64,
    /// The place on the ballot paper; absent where a file says only that the rank has several marks.
    pub option: Option<usize>,
}

/// The candidates for whom a ballot may count, in order, and what ends it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ranking {
    /// Their places on the ballot paper.
    pub through: Vec<usize>,
    /// What comes after the last of them.
    pub end: End,
}

impl Reading {
    /// The ranking of a ballot with these marks, which it puts in order. Those who have `withdrawn` are passed over.
    pub fn ranking(&self, marks: &mut [AtRank], withdrawn: impl Fn(usize) -> bool) -> Ranking {
        marks.sort_unstable();
        let mut through = Vec::with_capacity(marks.len());
        let (mut last_rank, mut seen) = (0, 0);
        for here in marks.chunk_by(|a, b| a.rank == b.rank) {
            let AtRank { rank, option } = here[0];
            let empty = rank.saturating_sub(last_rank).saturating_sub(1);
            if matches!(self.skipped_ranks, SkippedRanks::AtMost(most) if empty > most) {
                return Ranking { through, end: End::Skipped };
            }
            let is_repeated =
                |mark: &AtRank| mark.option.is_some() && marks[..seen].iter().any(|other| other.option == mark.option);
            if self.repeated == Slip::Ends && here.iter().any(is_repeated) {
                return Ranking { through, end: End::Repeated };
            }
            match option.filter(|_| here.iter().all(|mark| mark.option == option)) {
                None if self.overvote == Slip::Ends => return Ranking { through, end: End::Overvote },
                Some(option) if !withdrawn(option) && !through.contains(&option) => through.push(option),
                _ => {}
            }
            (last_rank, seen) = (rank, seen + here.len());
        }
        Ranking { through, end: if marks.is_empty() { End::Blank } else { End::Exhausted } }
    }
}

impl Serialize for SkippedRanks {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::AtMost(most) => serializer.serialize_u64(*most),
            Self::Any => serializer.serialize_str("any"),
        }
    }
}

impl<'de> Deserialize<'de> for SkippedRanks {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(NumberOrAny)
    }
}

struct NumberOrAny;

impl Visitor<'_> for NumberOrAny {
    type Value = SkippedRanks;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("0, 1, 2, … or \"any\"")
    }

    fn visit_u64<E: Error>(self, most: u64) -> Result<SkippedRanks, E> {
        Ok(SkippedRanks::AtMost(most))
    }

    fn visit_i64<E: Error>(self, most: i64) -> Result<SkippedRanks, E> {
        u64::try_from(most).map(SkippedRanks::AtMost).map_err(|_| E::invalid_value(Unexpected::Signed(most), &self))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<SkippedRanks, E> {
        if text == "any" { Ok(SkippedRanks::Any) } else { Err(E::invalid_value(Unexpected::Str(text), &self)) }
    }
}
