//! Finds who cast each ballot, which of a voter's several ballots counts, and the weights, for ballots of every kind.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use saylau_draft::ask::{Answer, Argument, Check, DraftError};
use saylau_draft::words::{are_distinct, has, suggested_role, times};
use saylau_sheets::form::{self, Keep, Position, Weight};
use saylau_statement::compile::visible;
use saylau_statement::{Role, documented};
use saylau_tally::message::{Message, say};

use super::columns::{Column, Kind, Sample, Voter};
use super::form::FormContext;
use super::grids;

/// With fewer rows than this, candidates' names may all differ by chance.
const FEW: usize = 20;

/// Distinct values per ten cells that confirm a header like `User` as the voter, who has one or two rows.
const HEADED_VOTER_TENTHS: usize = 4;

/// Distinct values per ten cells from which a column of names holds voters rather than candidates.
const NAMED_VOTER_TENTHS: usize = 6;

/// How a file set identifies voters, handles their repeat ballots and weights them.
#[derive(Clone, Default)]
pub struct Voters {
    /// The columns that together tell one voter from another.
    pub columns: Vec<Position>,
    pub keep: Option<Keep>,
    pub weight: Option<Weight>,
    pub assumed: Vec<Message>,
}

impl Voters {
    /// Builds the settings from the voter `columns`, the `weight` column and the user's `--keep`.
    pub(super) fn new(
        sample: &Sample,
        mut columns: Vec<Position>,
        weight: Option<usize>,
        asked: &FormContext,
    ) -> Result<Self, DraftError> {
        let mut assumed = Vec::new();
        let weight = weight.map(|at| weight_format(sample, at, asked, &mut assumed)).transpose()?;
        // A voter's number may be unique only within the station's list.
        if let [only] = columns[..]
            && !sample.columns[only.0].is_told
        {
            columns.splice(0..0, sample.restart_column(only.0).map(Position));
        }
        if columns.is_empty() && asked.hints.keep.is_some() {
            columns.extend(
                sample
                    .first(Kind::Is(Role::Ballot))
                    .into_iter()
                    .flat_map(|at| sample.restart_column(at).into_iter().chain([at]))
                    .map(Position),
            );
        }
        let keep = match asked.hints.keep {
            Some(_) if columns.is_empty() => {
                let question = say!("--keep needs a column that names the voter.");
                return Err(asked.ask(
                    Check::VoterColumn,
                    question,
                    [Answer::new([Argument::column("voter", "N").with_placeholder()], say!("this one does"))],
                ));
            }
            Some(keep @ (Keep::First | Keep::Last)) if sample.is_newest_first(&columns, asked)? => {
                assumed.push(say!("the times show that the latest answer stands first in the file"));
                Some(if keep == Keep::First { Keep::Last } else { Keep::First })
            }
            keep => keep,
        };
        assumed
            .extend((keep == Some(Keep::Every)).then(|| say!("every answer counts, also where a voter gave several")));
        Ok(Self { columns, keep, weight, assumed })
    }
}

/// Detects the format of the weights in column `at` and notes the assumption. Asks if a cell is not a valid weight.
fn weight_format(
    sample: &Sample,
    at: usize,
    asked: &FormContext,
    assumed: &mut Vec<Message>,
) -> Result<Weight, DraftError> {
    let column = &sample.columns[at];
    let name = visible(&column.heading.text);
    let weight = grids::weight(sample, at, asked.delimiter).map_err(|cell| {
        asked.ask(Check::WeightFormat, say!("“{}” under “{}” cannot be counted as a weight.", visible(cell), name), [
            Answer::advice(say!("Write every weight as a number with at most six decimals; fractions such as 1/3 become whole if all are multiplied alike.")),
            Answer::new([Argument::column("none", at + 1)], say!("each ballot is one vote")),
        ])
    })?;
    let example = column.values.keys().max_by_key(|cell| cell.len()).copied().unwrap_or_default();
    let units = weight.of(example).unwrap_or(0);
    assumed
        .push(say!("each ballot counts as many times as its weight under “{name}” says: {example} counts as {units}"));
    Ok(weight)
}

impl Sample<'_> {
    /// The columns that identify voters. They are never used as places, and their cells are never shown.
    pub(super) fn personal_columns(&self) -> Vec<usize> {
        let has_choice = self.columns.iter().any(|column| suggested_role(&column.heading.text) == Some(Role::Choice));
        let is_personal = |column: &Column| {
            let differ = |tenths: usize| 10 * column.values.len() >= tenths * column.filled;
            match column.kind {
                Kind::Voter(Voter::Told | Voter::Address) => true,
                // `User` may be whoever typed the ballots in. A voter has one or two rows.
                Kind::Voter(Voter::Headed) => {
                    differ(HEADED_VOTER_TENTHS) || documented(&column.heading.text) == Some(Role::Voter)
                }
                Kind::Voter(Voter::Name | Voter::Member | Voter::Unknown) => {
                    differ(NAMED_VOTER_TENTHS)
                        && (has_choice || self.rows.len() >= FEW)
                        && !matches!(
                            suggested_role(&column.heading.text),
                            Some(Role::Choice | Role::Party | Role::Ballot | Role::Station)
                        )
                }
                _ => false,
            }
        };
        (0..self.columns.len()).filter(|at| is_personal(&self.columns[*at])).collect()
    }

    /// The columns used to detect repeat voters. An e-mail address counts even if few voters give one.
    pub(super) fn voter_key(&self) -> Vec<Position> {
        let personal = self.personal_columns();
        let usual = self
            .voter()
            .filter(|(voter, columns)| *voter >= Voter::Name && columns.iter().all(|at| personal.contains(&at.0)));
        let is_sure = |at: &&usize| matches!(self.columns[**at].kind, Kind::Voter(voter) if voter >= Voter::Headed);
        usual.map_or_else(
            || personal.iter().filter(is_sure).take(1).copied().map(Position).collect(),
            |(_, columns)| columns,
        )
    }

    /// Finds the weight column. A header like "area" or "share" counts only if there is a voter column too.
    pub(super) fn weight(&self) -> Option<usize> {
        let is_weight = |at: &usize| {
            let column = &self.columns[*at];
            column.is_told || !has(&column.heading.text, "portion") || !self.voter_key().is_empty()
        };
        self.all(Kind::Is(Role::Weight)).find(is_weight)
    }

    /// Finds the place column within whose values the numbers in column `at` restart: most places share their lowest
    /// number.
    pub(super) fn restart_column(&self, at: usize) -> Option<usize> {
        let begin_alike = |place: &usize| {
            let mut lowest: BTreeMap<&str, u64> = BTreeMap::new();
            for (row, number) in self.rows.iter().filter_map(|row| Some((row, row[at].parse::<u64>().ok()?))) {
                lowest.entry(&row[*place]).and_modify(|lowest| *lowest = number.min(*lowest)).or_insert(number);
            }
            let is_shared = |number: &&u64| lowest.values().filter(|other| other == number).count() > 1;
            !are_distinct(lowest.values()) && 2 * lowest.values().filter(is_shared).count() > lowest.len()
        };
        [Role::Station, Role::Constituency, Role::Region]
            .into_iter()
            .filter_map(|role| self.first(Kind::Is(role)))
            .find(begin_alike)
    }

    /// Whether the rows are sorted newest first. `--keep` goes by row order, so this asks the user if the order differs
    /// between voters or the times cannot be read.
    fn is_newest_first(&self, voter: &[Position], asked: &FormContext) -> Result<bool, DraftError> {
        let Some(at) = self.first(Kind::Is(Role::Time)) else { return Ok(false) };
        let moments = times::moments(&self.rows.iter().map(|row| row[at].as_str()).collect::<Vec<_>>());
        let order = |one: usize, next: usize| Some(moments[one]?.cmp(&moments[next]?));
        if 2 * moments.iter().flatten().count() < self.columns[at].filled {
            let heading = visible(&self.columns[at].heading.text);
            return Err(asked.ask(
                Check::VoterColumn,
                say!("The times under “{heading}” cannot be put in order. Does the earliest answer stand first?"),
                [Answer::new(
                    [Argument::column("none", at + 1)],
                    say!("yes; otherwise sort the file so, and give this answer then"),
                )],
            ));
        }
        let mut last = BTreeMap::new();
        let voters = self.rows.iter().map(|row| form::voter(voter.iter().map(|at| row[at.0].as_str())));
        let again = voters
            .zip(0..)
            .filter(|(voter, _)| !voter.is_empty())
            .filter_map(|(voter, row)| order(last.insert(voter, row)?, row));
        let again: Vec<Ordering> = again.collect();
        let all = |wanted| (1..moments.len()).filter(|row| order(row - 1, *row) == Some(wanted)).count();
        match (again.contains(&Ordering::Greater), again.contains(&Ordering::Less)) {
            (true, true) => Err(asked.ask(
                Check::VoterColumn,
                say!("The rows are not in the order of their times, and --keep goes by the order of the rows."),
                [Answer::advice(say!(
                    "Sort the file by “{}”, and count it again.",
                    visible(&self.columns[at].heading.text)
                ))],
            )),
            (false, false) => Ok(all(Ordering::Greater) > all(Ordering::Less)),
            (is_newest_first, _) => Ok(is_newest_first),
        }
    }
}
