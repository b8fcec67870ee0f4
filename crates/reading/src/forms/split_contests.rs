//! Splits contests that share a title, by region, round or rank.

use rustc_hash::FxHashSet;
use saylau_tally::message::say;

use super::context_columns::{ContextColumns, is_stage, tells_who_won};
use super::long::LongReader;
use super::similar_turnout;
use crate::column::{Column, Groups, Kind};
use crate::invariants::{Change, Doubt};
use crate::tolerance::{
    A_LITTLE_MORE, ALL_BUT_SLIPS, BULK, HALF, NEARLY_ALL, Ratio, THREE_QUARTERS, TWO_THIRDS, Tolerance, percent, ratio,
};
use crate::words::{self, Account, Header, Word};

/// The most separate votes, such as for a candidate and a list, that one column distinguishes.
const MAX_VOTES_PER_VOTER: usize = 5;

/// The fewest repeated rows that suggest a second vote or round rather than a mistake.
const MIN_REPEATS: usize = 4;

/// Contests split by an outcome column must average this many candidates, and half as many if split by ranks.
const CANDIDATES_PER_CONTEST: usize = 3;

/// Up to this many groups may be in order by chance.
const FEW_CONTESTS: usize = 20;

/// The fewest candidates from which constituencies are inferred.
const MIN_CANDIDATES: usize = 20;

/// A numeric column may number constituencies if it has more than this many candidates per value.
const CANDIDATES_PER_NUMBER: usize = 4;

impl<'t> LongReader<'t, '_> {
    /// Splits a contest by region if each region has its own candidates: Ohio's first district is not Iowa's, and each
    /// county has a sheriff. Updates `contests` and `around`, and returns the region columns that split only some
    /// contests, each with a mask of the affected rows.
    pub(super) fn split_by_region(
        &self,
        votes: &Column,
        contests: &mut Groups,
        around: &mut ContextColumns<'t>,
        names: &Groups,
    ) -> Vec<(&'t Column, Vec<bool>)> {
        let rows = self.table.rows();
        let only = around.places.len() == 1;
        let is_region = |place: &&Column| place.distinct > 1;
        let mut regions: Vec<&Column> = around.places.iter().copied().filter(is_region).collect();
        regions.sort_by_key(|place| place.distinct);
        let mut found = Vec::new();
        let people = self.people(names);
        let mut standing = contests.with(names);
        for region in regions {
            let everywhere = standing.several(|row| region.name_code(row));
            let mut held = vec![RegionalSpread::default(); contests.count()];
            if !everywhere.contains(&false) {
                continue;
            }
            for row in (0..rows).filter(|&row| people[names.of[row] as usize]) {
                let contest = &mut held[contests.of[row] as usize];
                contest.votes += u128::from(votes.number(row));
                contest.own_votes +=
                    if everywhere[standing.of[row] as usize] { 0 } else { u128::from(votes.number(row)) };
            }
            for (&row, everywhere) in standing.first.iter().zip(&everywhere) {
                let contest = &mut held[contests.of[row as usize] as usize];
                contest.people += 1;
                contest.own_people += usize::from(!everywhere);
            }
            for &row in &contests.and(region).first {
                held[contests.of[row as usize] as usize].regions += 1;
            }
            let in_several: Vec<bool> = held.iter().map(|contest| contest.regions > 1).collect();
            let poll = !only && Word::Poll.heads(&region.name);
            let splits: Vec<bool> = held.iter().map(|contest| contest.by_region(poll)).collect();
            if !splits.contains(&true) {
                continue;
            }
            if splits == in_several {
                around.places.retain(|place| place.at != region.at);
                around.contests.insert(0, region);
                *contests = contests.and(region);
            } else {
                let of_rows: Vec<bool> = contests.of.iter().map(|contest| splits[*contest as usize]).collect();
                *contests = contests.split(|row| if of_rows[row] { region.name_code(row) } else { 0 });
                found.push((region, of_rows));
            }
            standing = contests.with(names);
        }
        found
    }

    /// For each group of `names`, whether it is a real choice rather than an account line.
    pub(super) fn people(&self, names: &Groups) -> Vec<bool> {
        let called = |row: u32| self.choice.named.first().map_or("", |column| column.name_of(row as usize));
        names.first.iter().map(|row| words::account(called(*row)).is_none()).collect()
    }

    /// Finds a column that separates two votes by the same voters, such as for a candidate and for a list: its values
    /// have a similar turnout in each place, which voting methods do not.
    pub(super) fn second_vote_column(
        &self,
        votes: &Column,
        around: &ContextColumns<'t>,
        names: &Groups,
    ) -> Option<&'t Column> {
        let rows = self.table.rows();
        // Referendum questions all have the same answers, so there may be many of them.
        let answers = self.called().iter().all(|column| {
            let is_answer = |row: &u32| words::is_answer(column.text(*row as usize));
            ratio(names.first.iter().filter(|row| is_answer(row)).count(), names.count()) > HALF
        });
        let few = if answers { rows } else { MAX_VOTES_PER_VOTER };
        let free = |column: &&Column| {
            (column.kind == Kind::Text || column.is_round())
                && (2..=few).contains(&column.distinct)
                && column.header.is_none()
                && column.account.is_none()
                && !self.has_role(around, column)
                && !is_stage(column)
                && !column.texts[1..].iter().all(|text| words::is_way(text))
                && !column.by_sex()
        };
        self.table.columns.iter().find(free)?;
        // A party column that the candidate determines distinguishes no rows.
        let parties = around.parties.iter().filter(|party| !names.determines(party, Tolerance::ButForSlips));
        let used: Vec<&Column> = around.places.iter().chain(&around.contests).chain(parties).copied().collect();
        let groups = Groups::by(&used, rows);
        let choices = groups.with(names);
        if choices.count() + MIN_REPEATS > rows {
            return None;
        }
        let tells = |column: &&Column| {
            let (parts, told) = (groups.and(column), choices.and(column));
            // Ignore duplicate rows.
            let once = told.and(votes);
            let mut sums = vec![0_u64; parts.count()];
            for &row in &once.first {
                let sum = &mut sums[parts.of[row as usize] as usize];
                *sum = sum.saturating_add(votes.number(row as usize));
            }
            let of_places = parts.first.iter().map(|&row| groups.of[row as usize]).zip(sums);
            let again = once.count() - choices.count();
            again >= MIN_REPEATS
                && ratio(told.count() - choices.count(), again) > NEARLY_ALL
                && similar_turnout(groups.count(), of_places)
        };
        self.table.columns.iter().filter(free).find(tells)
    }

    /// If a rank or outcome column shows several winners in one contest, finds the column, or the adjacent pair such as
    /// office and district, that splits it into contests with one winner each.
    pub(super) fn split_by_winners(&self, contests: &Groups, names: &Groups) -> Option<Vec<&'t Column>> {
        let rows = self.table.rows();
        let is_rank = |column: &&Column| column.kind == Kind::Figure && Word::Rank.heads(&column.name);
        let says = |column: &&Column| column.kind == Kind::Text && tells_who_won(column);
        let columns = || self.table.columns.iter();
        let ranks = columns().find(is_rank).or_else(|| columns().find(says))?;
        let won = |text: &str| words::account(text) == Some(Account::Other);
        let is_first = |row: &usize| if is_rank(&ranks) { ranks.number(*row) == 1 } else { won(ranks.text(*row)) };
        // A candidate with several rows has one rank.
        let standing = contests.with(names);
        let one_row = ratio(standing.count(), rows) >= NEARLY_ALL;
        let is_own = |column: &Column| one_row || standing.determines(column, Tolerance::Exactly);
        let all: Vec<usize> =
            if one_row { (0..rows).collect() } else { standing.first.iter().map(|row| *row as usize).collect() };
        let (people, first): (usize, Vec<usize>) = (all.len(), all.into_iter().filter(is_first).collect());
        let alone = |groups: &Groups| {
            let mut firsts = vec![0_usize; groups.count()];
            for &row in &first {
                firsts[groups.of[row] as usize] += 1;
            }
            // If a second round follows, nobody is elected in the first.
            let (none, one) = firsts.iter().fold((0, 0), |(none, one), times| match times {
                0 => (none + 1, one),
                1 => (none, one + 1),
                _ => (none, one),
            });
            ratio(one + if is_rank(&ranks) { 0 } else { none }, firsts.len()) > ALL_BUT_SLIPS && one > none
        };
        if first.len() < 2 || !is_own(ranks) || alone(contests) {
            return None;
        }
        let others: Vec<&Column> =
            columns().filter(|column| column.at != ranks.at && column.distinct > 1 && is_own(column)).collect();
        let several = |groups: &Groups| {
            CANDIDATES_PER_CONTEST * groups.count() <= if is_rank(&ranks) { 2 * people } else { people }
        };
        // A pair of columns must also match the order of the rows, which rules out coincidence.
        let tell = |groups: &Groups, columns: &[&Column]| match columns {
            [_] => several(groups),
            _ => {
                ratio(groups.count(), people) <= THREE_QUARTERS && groups.count() > FEW_CONTESTS && groups.are_sorted()
            }
        };
        [1, 2].into_iter().find_map(|size| {
            let all = others.windows(size).map(|columns| (contests.with(&Groups::by(columns, rows)), columns));
            let telling = all.filter(|(groups, columns)| tell(groups, columns) && alone(groups));
            telling.min_by_key(|(groups, _)| groups.count()).map(|(_, columns)| columns.to_vec())
        })
    }

    /// If parties have several candidates in a contest, finds the constituency column: rows are sorted by it, and each
    /// party has one candidate per value.
    pub(super) fn constituency_column(
        &self,
        contests: &Groups,
        around: &ContextColumns,
        names: &Groups,
    ) -> Option<&'t Column> {
        let party = around.parties.first()?;
        let mut standing: Vec<usize> = contests.with(names).first.iter().map(|row| *row as usize).collect();
        let people = standing.len();
        standing.retain(|row| party.name_code(*row) > 0);
        let parties = |groups: &Groups| {
            standing.iter().map(|&row| (groups.of[row], party.name_code(row))).collect::<FxHashSet<_>>().len()
        };
        if standing.len() < MIN_CANDIDATES || ratio(parties(contests), standing.len()) > TWO_THIRDS {
            return None;
        }
        let may_name = |column: &&Column| {
            let numbers = column.kind == Kind::Figure
                && column.account.is_none()
                && CANDIDATES_PER_NUMBER * column.distinct < people;
            column.distinct > 1
                && (column.kind == Kind::Text
                    || matches!(column.header, Some(Header::Contest | Header::Place))
                    || (numbers && column.header.is_none()))
        };
        let tells = |(groups, _): &(Groups, &Column)| {
            ratio(groups.count(), people) <= HALF
                && ratio(parties(groups), standing.len()) > BULK
                && groups.are_sorted()
                && ratio(groups.with(names).count(), people) < A_LITTLE_MORE
        };
        let telling =
            self.table.columns.iter().filter(may_name).map(|column| (contests.and(column), column)).filter(tells);
        telling
            .max_by_key(|(groups, column)| (parties(groups), column.kind == Kind::Text, !column.coded()))
            .map(|(_, column)| column)
    }

    /// Asks whether rows that differ only in a counting stage or round are separate counts or parts to add up.
    pub(super) fn stages(
        &self,
        groups: impl Fn() -> Groups,
        around: &ContextColumns,
        votes: &[&Column],
    ) -> Option<Doubt> {
        // `Count` may head the votes themselves.
        let is_open = |column: &Column| !self.has_role(around, column) && votes.iter().all(|own| own.at != column.at);
        let may_tell = |column: &&Column| is_open(column) && (is_stage(column) || column.is_round());
        let groups = self.table.columns.iter().find(may_tell).map(|_| groups())?;
        let again = self.table.rows() - groups.count();
        if again == 0 {
            return None;
        }
        let tells = |column: &Column| ratio(groups.and(column).count() - groups.count(), again) > NEARLY_ALL;
        // Voting methods have names, so small numbers suggest rounds.
        let round = |column: &Column| again >= MIN_REPEATS && column.is_round() && column.account.is_none();
        let is_told = |column: &&Column| is_open(column) && (is_stage(column) || round(column)) && tells(column);
        let column = self.table.columns.iter().find(is_told)?;
        Some(Doubt {
            question: say!(
                "The same people appear again, with a different “{}”. Which of these rows count?",
                column.name
            ),
            answers: vec![
                (say!("each “{}” by itself", column.name), Change::by(column)),
                (say!("all of them, added up"), Change::None),
            ],
        })
    }
}

/// For one contest: its votes, candidates and regions, and the votes and candidates confined to one region (`own_`).
#[derive(Clone, Default)]
struct RegionalSpread {
    own_votes: u128,
    votes: u128,
    own_people: usize,
    people: usize,
    regions: usize,
}

/// More than this share of the candidates must be confined to one region; the rest may be namesakes or write-ins.
const LOCAL_CANDIDATES: Ratio = percent(70);

/// With more candidates per region than this, most have an opponent.
const CANDIDATES_PER_REGION: Ratio = percent(150);

impl RegionalSpread {
    /// Whether each region has its own contest. Some names may recur across regions, unless the regions are polling
    /// stations (`poll`).
    fn by_region(&self, poll: bool) -> bool {
        let nearly_all = ratio(self.own_votes, self.votes) > ALL_BUT_SLIPS;
        let most = ratio(self.own_votes, self.votes) > HALF && ratio(self.own_people, self.people) > LOCAL_CANDIDATES;
        let alone = nearly_all && ratio(self.own_people, self.people) > ALL_BUT_SLIPS;
        self.regions > 1
            && (ratio(self.people, self.regions) > CANDIDATES_PER_REGION
                || (alone && ratio(self.people, self.regions) > A_LITTLE_MORE))
            && (alone || (!poll && (nearly_all || most)))
    }
}
