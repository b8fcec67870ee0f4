//! Detects ranked ballots that are not one row each: files with a row per rank, or a column per voter.

use std::collections::BTreeMap;

use saylau_draft::words::{are_distinct, is_all, suggested_role, whole};
use saylau_sheets::form::Position;
use saylau_statement::Role;

use super::columns::{Kind, Sample, Voter};
use super::grids::{Cell, FROM_ZERO_PERCENT, Grid};
use super::header::Numbered;

/// The most distinct values in a column of ranks that are written as words.
const MOST_RANKS: usize = 100;

/// A table with this many numeric columns has its ranks side by side, not in rows.
const RANK_COLUMNS_LIMIT: usize = 3;

/// A column holds ranks if it counts up through the rows of more than one in this many ballots.
const COUNTING_UP_ONE_IN: usize = 3;

/// The share of ballots that must be valid rankings for a layout to be accepted.
const RANKED_PERCENT: usize = 80;

/// With fewer columns than this, a table is not taken for one with a column per voter.
const FEWEST_VOTER_COLUMNS: usize = 3;

/// If this share of rows has exactly one first rank, the rows are the ballots rather than the columns.
const ROW_BALLOTS_PERCENT: usize = 50;

/// Parses a rank such as `2`, `2.0` or `2nd`.
pub(super) fn rank_in(cell: &str) -> Option<u64> {
    let worded = || if let Some(Cell::Rank(rank)) = Cell::parse(cell, "") { Some(rank) } else { None };
    whole(cell).parse().ok().or_else(worded)
}

impl Sample<'_> {
    /// Takes a header such as `Order` for the vote if lists of names stand below it.
    pub(super) fn find_rankings(&mut self) {
        // Beside other choices, it is the order in which they were shown.
        if self.all(Kind::Open).any(|at| self.columns[at].filled > 0 && !self.columns[at].has_figures())
            || self.all(Kind::Open).count() > 1
        {
            return;
        }
        let is_list = |cell: &str| cell.contains(['>', ';', ',']) && cell.contains(char::is_alphabetic);
        for column in
            self.columns.iter_mut().filter(|column| !column.is_told && is_all(&column.heading.text, "ranking"))
        {
            if 2 * column.count_cells(is_list) > column.filled {
                column.kind = Kind::Open;
            }
        }
    }

    /// Finds the column that ranks the name in each row. In a ranked count (`counts_rounds`) any header will do, if the
    /// numbers count up through the rows of each ballot.
    pub(super) fn rank_column(&self, counts_rounds: bool) -> Option<usize> {
        let holds_ranks = |at: &usize| {
            let column = &self.columns[*at];
            column.has_figures() || (column.values.len() <= MOST_RANKS && column.mostly(|cell| rank_in(cell).is_some()))
        };
        // `Position` may mean an office, and `Order` the order of the rows.
        let kinds =
            [Kind::Open, Kind::Word, Kind::Is(Role::Contest)].into_iter().take(if counts_rounds { 3 } else { 1 });
        let all = || kinds.clone().flat_map(|kind| self.all(kind)).filter(holds_ranks);
        let is_told = |at: &usize| self.told.iter().any(|told| told.role == Role::Rank && told.columns == [*at]);
        let is_headed = |at: &usize| is_all(&self.columns[*at].heading.text, "ranking");
        let counts_rows = |at: &usize| {
            let ballots = self.ballot_key(*at).map(|key| self.ranks_by(&key, *at)).unwrap_or_default();
            let counts_up = |ranks: &&Vec<u64>| {
                ranks.len() > 1 && ranks.iter().max().is_some_and(|last| *last <= ranks.len() as u64)
            };
            COUNTING_UP_ONE_IN * ballots.iter().filter(counts_up).count() > ballots.len()
        };
        // A table with more numeric columns has its ranks side by side.
        let untold =
            || all().filter(|at| counts_rounds && !self.columns[*at].is_told && all().count() < RANK_COLUMNS_LIMIT);
        all().find(is_told).or_else(|| all().find(is_headed)).or_else(|| untold().find(counts_rows))
    }

    /// Groups the rows into ballots by the `key` columns and the contest, and returns each ballot's values in column
    /// `rank`.
    fn ranks_by(&self, key: &[Position], rank: usize) -> Vec<Vec<u64>> {
        let columns: Vec<usize> =
            key.iter().map(|at| at.0).chain(self.first(Kind::Is(Role::Contest)).filter(|at| *at != rank)).collect();
        let mut ballots: BTreeMap<Vec<&str>, Vec<u64>> = BTreeMap::new();
        for row in self.rows {
            ballots
                .entry(columns.iter().map(|at| row[*at].as_str()).collect())
                .or_default()
                .extend(rank_in(&row[rank]));
        }
        ballots.into_values().collect()
    }

    /// Finds the columns that identify a ballot: grouped by them, most ballots have a first rank and no rank twice. A
    /// place column is included if ballot numbers restart in each place.
    pub(super) fn ballot_key(&self, rank: usize) -> Option<Vec<Position>> {
        let is_ranking = |ranks: &&Vec<u64>| {
            let given: Vec<&u64> = ranks.iter().filter(|rank| **rank > 0).collect();
            ranks.iter().any(|rank| *rank < 2) && are_distinct(given.iter())
        };
        let fits = |key: &Vec<Position>| {
            let ballots = self.ranks_by(key, rank);
            let is_alone = ballots.len() == self.rows.len() && self.columns[rank].values.len() > 1;
            !is_alone && 100 * ballots.iter().filter(is_ranking).count() >= RANKED_PERCENT * ballots.len()
        };
        let is_headed = |at: &usize| suggested_role(&self.columns[*at].heading.text) == Some(Role::Ballot);
        let may_be = |at: &usize| {
            let column = &self.columns[*at];
            let is_free = matches!(column.kind, Kind::Open | Kind::Word | Kind::Voter(_) | Kind::Is(Role::Time))
                && !column.is_told;
            *at != rank
                && (column.kind == Kind::Is(Role::Ballot)
                    || (is_free && suggested_role(&column.heading.text) != Some(Role::Choice)))
        };
        let (headed, others): (Vec<usize>, Vec<usize>) = (0..self.columns.len()).filter(may_be).partition(is_headed);
        let voter = self.voter().filter(|(voter, _)| *voter >= Voter::Name);
        if let Some((Voter::Told, columns)) = voter {
            return Some(columns);
        }
        let told = self.all(Kind::Is(Role::Ballot)).find(|at| self.columns[*at].is_told);
        let named = voter.map(|(_, columns)| columns);
        let mut keys = told.into_iter().chain(headed).chain(others).map(|at| vec![Position(at)]);
        let places = [Role::Station, Role::Constituency, Role::Region].map(|role| self.first(Kind::Is(role)));
        let fitting = |key: Vec<Position>| {
            let within = places.into_iter().flatten().map(|place| [&[Position(place)], &key[..]].concat());
            [key.clone()].into_iter().chain(within).find(fits)
        };
        // A voter who answers twice has each rank twice, but the voter column is still the key.
        let found = named.clone().and_then(fitting).or_else(|| keys.find_map(fitting));
        found.or(named).or_else(|| told.map(|at| vec![Position(at)]))
    }

    /// Whether ranks start at 0: nearly every ballot has exactly one. If 0 meant unranked, its count would vary.
    pub(super) fn ranks_from_zero(&self, key: &[Position], rank: usize) -> bool {
        let ballots = self.ranks_by(key, rank);
        let has_one = |ranks: &&Vec<u64>| ranks.iter().filter(|rank| **rank == 0).count() == 1;
        100 * ballots.iter().filter(has_one).count() >= FROM_ZERO_PERCENT * ballots.len()
    }

    /// Whether the table is transposed: each column after the first is a ballot, with a row per candidate or rank.
    pub(super) fn has_voters_in_columns(&self) -> bool {
        let [first, others @ ..] = &self.columns[..] else { return false };
        let others: Vec<usize> = (1..=others.len()).filter(|at| self.columns[*at].filled > 0).collect();
        if others.len() < FEWEST_VOTER_COLUMNS || self.rows.len() < 2 || first.values.len() < self.rows.len() {
            return false;
        }
        let most_are = |fits: &dyn Fn(usize) -> bool| {
            100 * others.iter().filter(|at| fits(**at)).count() >= RANKED_PERCENT * others.len()
        };
        let number = |cell: &str| match Cell::parse(cell, "") {
            Some(Cell::Number(number) | Cell::Rank(number)) => Some(number),
            _ => None,
        };
        let is_ranking = |at: usize| {
            let mut ranks: Vec<u64> = self.rows.iter().filter_map(|row| number(&row[at])).collect();
            ranks.sort_unstable();
            !ranks.is_empty() && ranks.iter().zip(1..).all(|(rank, place)| *rank == place)
        };
        let is_rank = |cell: &str| Numbered::parse(cell).is_some_and(|rank| rank.is_rank == Some(true));
        let are_ranks = first.values.keys().all(|cell| is_rank(cell)) || is_all(&first.heading.text, "ranking");
        let has_each_once = |at: usize| self.columns[at].values.len() == self.columns[at].filled;
        let are_candidates = suggested_role(&first.heading.text) == Some(Role::Choice);
        (are_ranks && most_are(&has_each_once))
            || (most_are(&is_ranking)
                && (are_candidates
                    || (others.len() > self.rows.len()
                        && Grid::new(self, &others).one_first_percent() < ROW_BALLOTS_PERCENT)))
    }
}
