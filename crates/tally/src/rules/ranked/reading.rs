//! Converts the marks on a ballot to a ranking. This happens once, independently of the count.

use std::fmt;

use serde::de::{Error, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::End;

/// The rules for handling marking errors on a ranked ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    /// The handling of a rank with several marks.
    pub overvote: Slip,
    /// The number of consecutive empty ranks that are skipped.
    pub skipped_ranks: SkippedRanks,
    /// The handling of a candidate who is ranked more than once.
    pub repeated: Slip,
}

impl Default for Reading {
    fn default() -> Self {
        Self { overvote: Slip::Ends, skipped_ranks: SkippedRanks::AtMost(1), repeated: Slip::Ignored }
    }
}

/// The effect of a marking error on a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Slip {
    /// The ranking ends at the error.
    Ends,
    /// The error is skipped.
    Ignored,
}

/// The number of consecutive empty ranks that are skipped. Serialised as a number or `any`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SkippedRanks {
    /// At most this many. A longer gap ends the ranking.
    AtMost(u64),
    /// Any number.
    Any,
}

/// A mark on a ranked ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AtRank {
    /// The 1-based rank.
    pub rank: u64,
    /// The index on the ballot paper, or `None` if the file only records that the rank has several marks.
    pub option: Option<usize>,
}

/// The candidates that a ballot can count for, in order, and the reason why the ranking ends.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ranking {
    /// The candidates, as indices on the ballot paper.
    pub through: Vec<usize>,
    /// The reason why the ranking ends.
    pub end: End,
}

impl Reading {
    /// Returns the ranking for a ballot's `marks`, which are sorted in place. Candidates for whom `withdrawn` returns
    /// `true` are skipped.
    pub fn ranking(&self, marks: &mut [AtRank], withdrawn: impl Fn(usize) -> bool) -> Ranking {
        marks.sort_unstable();
        let mut through = Vec::with_capacity(marks.len());
        let (mut last_rank, mut seen) = (0, 0);
        for rank_marks in marks.chunk_by(|a, b| a.rank == b.rank) {
            let AtRank { rank, option } = rank_marks[0];
            let empty = rank.saturating_sub(last_rank).saturating_sub(1);
            if matches!(self.skipped_ranks, SkippedRanks::AtMost(limit) if empty > limit) {
                return Ranking { through, end: End::Skipped };
            }
            let is_repeated =
                |mark: &AtRank| mark.option.is_some() && marks[..seen].iter().any(|other| other.option == mark.option);
            if self.repeated == Slip::Ends && rank_marks.iter().any(is_repeated) {
                return Ranking { through, end: End::Repeated };
            }
            let option = if rank_marks.iter().all(|mark| mark.option == option) { option } else { None };
            match option {
                None if self.overvote == Slip::Ends => return Ranking { through, end: End::Overvote },
                Some(option) if !withdrawn(option) && !through.contains(&option) => through.push(option),
                _ => {}
            }
            (last_rank, seen) = (rank, seen + rank_marks.len());
        }
        Ranking { through, end: if marks.is_empty() { End::Blank } else { End::Exhausted } }
    }
}

impl Serialize for SkippedRanks {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::AtMost(limit) => serializer.serialize_u64(*limit),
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

    fn visit_u64<E: Error>(self, limit: u64) -> Result<SkippedRanks, E> {
        Ok(SkippedRanks::AtMost(limit))
    }

    fn visit_i64<E: Error>(self, limit: i64) -> Result<SkippedRanks, E> {
        u64::try_from(limit).map(SkippedRanks::AtMost).map_err(|_| E::invalid_value(Unexpected::Signed(limit), &self))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<SkippedRanks, E> {
        if text == "any" { Ok(SkippedRanks::Any) } else { Err(E::invalid_value(Unexpected::Str(text), &self)) }
    }
}
