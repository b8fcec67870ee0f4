//! Corrections to the figures in a station's protocol, with the author, date, reason, and old and new values.
//!
//! The list of corrections is append-only. Each correction records the old value, so an omitted, duplicated or
//! reordered correction is detected, and the original sums can be recovered from the corrected ones.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::count::{Account, ContestSums, Count, Figure};
use crate::election::Election;
use crate::text::Id;

/// A correction to one figure of one station.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Correction {
    /// The 1-based line number in the corrections file.
    pub line: u64,
    /// The date of the correction.
    pub date: Date,
    /// The author of the correction.
    pub author: String,
    /// The reason for the correction and the evidence for it.
    pub reason: String,
    /// The contest.
    pub contest: Id,
    /// The constituency of the station.
    pub constituency: Id,
    /// The region of the station, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Id>,
    /// The station.
    pub station: Id,
    /// The figure that is corrected.
    pub figure: Corrected,
    /// The old value, or `None` if the station had not reported the figure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub old: Option<u64>,
    /// The text of the corrected cell, if it was not a whole number. `old` counts such a cell as zero.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unreadable: Option<String>,
    /// The new value, or `None` if the figure now counts as not reported.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub new: Option<u64>,
}

/// A correction of a merged station, without the station and the figures, which would reveal a vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WithheldCorrection {
    /// The 1-based line number in the corrections file.
    pub line: u64,
    /// The date of the correction.
    pub date: Date,
    /// The author of the correction.
    pub author: String,
    /// The reason for the correction.
    pub reason: String,
    /// The contest.
    pub contest: Id,
    /// The constituency of the station.
    pub constituency: Id,
    /// The merged row that contains the station.
    pub row: Id,
}

impl WithheldCorrection {
    /// Removes the station and the figures from a correction whose station is merged into `row`.
    pub fn new(correction: &Correction, row: &Id) -> Self {
        let Correction { line, date, author, reason, contest, constituency, .. } = correction.clone();
        Self { line, date, author, reason, contest, constituency, row: row.clone() }
    }
}

/// The figure that a correction applies to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Corrected {
    /// The votes for an option.
    Option(Id),
    /// A protocol line that accounts for ballots or voters.
    Account(Account),
}

/// The error returned when a correction is inconsistent with the figures it is applied to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the correction on line {line} does not match the figures")]
pub struct Misfit {
    /// The line number of the correction.
    pub line: u64,
}

impl Correction {
    /// Returns `true` if both corrections belong to the same batch: they have the same author, date and reason, and
    /// apply to the same station and contest.
    pub fn is_same_batch(&self, other: &Self) -> bool {
        (self.date, &self.author, &self.reason) == (other.date, &other.author, &other.reason)
            && (&self.contest, &self.constituency, &self.station)
                == (&other.contest, &other.constituency, &other.station)
    }

    /// Returns the correction that undoes this one.
    #[must_use]
    pub fn inverse(&self) -> Self {
        Self { old: self.new, new: self.old, ..self.clone() }
    }

    /// Applies the correction to the sums of its contest.
    ///
    /// # Errors
    ///
    /// Returns an error if the contest, constituency, region or option is unknown, or if the old and new values are
    /// inconsistent with the sums. `sums` may then be partly modified and must be discarded.
    pub fn apply(&self, election: &Election, sums: &mut [ContestSums]) -> Result<(), Misfit> {
        self.try_apply(election, sums).ok_or(Misfit { line: self.line })
    }

    fn try_apply(&self, election: &Election, sums: &mut [ContestSums]) -> Option<()> {
        let constituency = election.contest(&self.contest)?.constituency(&self.constituency)?;
        let index = match &self.figure {
            Corrected::Account(_) => None,
            Corrected::Option(id) => Some(constituency.options.iter().position(|option| option.id == *id)?),
        };
        let sums = sums.iter_mut().find(|sums| sums.contest == self.contest)?;
        self.apply_to_count(sums.constituencies.get_mut(&self.constituency)?, index)?;
        match &self.region {
            Some(region) => self.apply_to_count(sums.regions.get_mut(&self.constituency)?.get_mut(region)?, index),
            None => Some(()),
        }
    }

    /// Applies the correction to one count. `index` is the index of the option, if an option is corrected.
    fn apply_to_count(&self, count: &mut Count, index: Option<usize>) -> Option<()> {
        match (&self.figure, index) {
            (Corrected::Option(_), Some(index)) => {
                let votes = count.votes.get_mut(index)?;
                *votes = votes.checked_sub(self.old?)?.checked_add(self.new?)?;
            }
            (Corrected::Account(account), None) => {
                let mut figure = count.accounts.remove(account).unwrap_or_default();
                figure = remove_value(figure, self.old)?;
                figure = add_value(figure, self.new)?;
                if figure.stations > count.stations {
                    return None;
                }
                if figure.stations > 0 {
                    count.accounts.insert(*account, figure);
                } else if figure.sum > 0 {
                    return None;
                }
            }
            _ => return None,
        }
        Some(())
    }
}

fn remove_value(figure: Figure, old: Option<u64>) -> Option<Figure> {
    let Some(old) = old else { return Some(figure) };
    Some(Figure { sum: figure.sum.checked_sub(old)?, stations: figure.stations.checked_sub(1)? })
}

fn add_value(figure: Figure, new: Option<u64>) -> Option<Figure> {
    let Some(new) = new else { return Some(figure) };
    Some(Figure { sum: figure.sum.checked_add(new)?, stations: figure.stations.checked_add(1)? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::count::{ContestCount, StationCount};
    use crate::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
    use crate::text::Text;

    fn id(text: &str) -> Id {
        Id::new(text).unwrap()
    }

    fn election() -> Election {
        let option = |name| BallotOption {
            id: id(name),
            name: Text::same(name),
            role: Role::Contender,
            registered: None,
            candidates: None,
            party: None,
        };
        let nation = Constituency {
            id: Id::nation(),
            name: Text::same("nation"),
            region: None,
            seats: None,
            entitled: None,
            options: vec![option("a"), option("b")].into(),
        };
        let contest = Contest {
            id: id("lists"),
            title: Text::same("lists"),
            kind: ContestKind::MajilisList,
            round: Round::First,
            votes_each: 1,
            quorum: None,
            lists: crate::ListSettings::new(),
            ranked: false,
            annulments: Vec::new(),
            constituencies: vec![nation].into(),
        };
        Election {
            id: id("e"),
            title: Text::same("e"),
            date: "2004-09-19".parse().unwrap(),
            edition: None,
            part: None,
            regions: vec![],
            parties: vec![],
            contests: vec![contest].into(),
        }
    }

    /// Returns the sums of two stations. The first has `first` votes for option `a` and may not report invalid ballots.
    fn sums(first: u64, invalid: Option<u64>) -> Vec<ContestSums> {
        let station = |name, region, votes, invalid: Option<u64>| StationCount {
            station: id(name),
            region: Some(id(region)),
            constituency: Id::nation(),
            count: Count::of_station(votes, invalid.map(|sum| (Account::Invalid, sum))),
        };
        let stations = vec![station("1", "x", vec![first, 5], invalid), station("2", "y", vec![7, 8], Some(2))];
        vec![ContestCount { contest: id("lists"), stations }.sums().unwrap()]
    }

    fn correction(figure: Corrected, old: Option<u64>, new: Option<u64>) -> Correction {
        Correction {
            line: 2,
            date: "2004-09-21".parse().unwrap(),
            author: "commission".to_owned(),
            reason: "recount".to_owned(),
            contest: id("lists"),
            constituency: Id::nation(),
            region: Some(id("x")),
            station: id("1"),
            figure,
            old,
            unreadable: None,
            new,
        }
    }

    #[test]
    fn inverse_undoes_correction() {
        let votes = correction(Corrected::Option(id("a")), Some(10), Some(4));
        let invalid = Corrected::Account(Account::Invalid);
        let cases = [
            (sums(10, None), votes, sums(4, None)),
            (sums(1, None), correction(invalid.clone(), None, Some(3)), sums(1, Some(3))),
            (sums(1, Some(3)), correction(invalid.clone(), Some(3), Some(0)), sums(1, Some(0))),
            (sums(1, Some(3)), correction(invalid, Some(3), None), sums(1, None)),
        ];
        for (before, correction, after) in cases {
            let mut found = before.clone();
            correction.apply(&election(), &mut found).unwrap();
            assert_eq!(found, after);
            correction.inverse().apply(&election(), &mut found).unwrap();
            assert_eq!(found, before);
        }
    }

    #[test]
    fn rejects_inconsistent_correction() {
        let option = |name| Corrected::Option(id(name));
        let modified = |change: fn(&mut Correction)| {
            let mut correction = correction(Corrected::Option(id("a")), Some(10), Some(4));
            change(&mut correction);
            correction
        };
        let invalid = [
            correction(option("a"), Some(18), Some(4)),
            correction(option("a"), Some(10), Some(u64::MAX)),
            correction(option("a"), None, Some(4)),
            correction(option("a"), Some(10), None),
            correction(option("z"), Some(10), Some(4)),
            correction(Corrected::Account(Account::Lost), Some(1), Some(2)),
            modified(|correction| correction.contest = id("other")),
            modified(|correction| correction.constituency = id("other")),
            modified(|correction| correction.region = Some(id("z"))),
        ];
        for find_violation in invalid {
            assert_eq!(
                find_violation.apply(&election(), &mut sums(10, None)),
                Err(Misfit { line: 2 }),
                "{find_violation:?}"
            );
        }
        let duplicate = correction(Corrected::Account(Account::Invalid), None, Some(3));
        assert!(
            duplicate.apply(&election(), &mut sums(10, Some(1))).is_err(),
            "a station cannot report a figure twice"
        );
    }
}
