//! Assigns roles (place, contest, party) to the columns of a long table other than the choice and its votes.

use super::long::LongReader;
use super::several::repeats_over_rows;
use super::{
    constituencies_are_places, districts_are_places, districts_per_choice, has_total_row, is, widespread_choices_exceed,
};
use crate::column::{Column, Groups, Kind};
use crate::tolerance::{BULK, FIFTH, HALF, NEARLY_ALL, Ratio, TWO_THIRDS, Tolerance, percent, ratio};
use crate::words::{self, Account, Header, Word};

/// The place, contest and party columns of a long table.
#[derive(Default)]
pub(super) struct ContextColumns<'t> {
    pub places: Vec<&'t Column>,
    pub contests: Vec<&'t Column>,
    pub parties: Vec<&'t Column>,
}

/// A column describes candidates if it changes at more than this share of the rate at which their names do.
const CHANGES_WITH_NAME: Ratio = percent(60);

/// The fewest values for which it is telling that a candidate stands in most of them.
const MIN_DISTRICTS: usize = 4;

/// Among several offices, candidates who stand everywhere and hold over this share of the votes make a column a place.
const AT_LARGE_SHARE: Ratio = percent(30);

/// Up to this many rows are too few to tell attributes of candidates from contests.
const FEW_ROWS: usize = 30;

/// Fewer than one party in this many may have several candidates in a contest, as independents do.
const PARTIES_PER_EXCEPTION: usize = 6;

/// An attribute of candidates has fewer distinct values than this.
const ATTRIBUTE_VALUES_LIMIT: usize = 9;

/// A column distinguishes rows if it multiplies the number of groups by more than this.
const SPLITS_ROWS: Ratio = percent(150);

/// Place numbers are fewer than this many times the rows per group; counts vary more.
const PLACE_NUMBER_SLACK: usize = 4;

impl<'t> LongReader<'t, '_> {
    /// The columns that may be keys of a row. A mostly empty column with an unknown header is a remark and is excluded.
    fn keys(&self) -> Vec<&'t Column> {
        let keys = self.table.columns.iter().filter(|column| {
            !among(&self.choice.named, column)
                && !among(&self.figures, column)
                && !matches!(column.kind, Kind::Empty | Kind::Share)
                && column.header != Some(Header::Votes)
                && (column.header.is_some() || ratio(column.filled, self.table.rows()) > HALF)
        });
        keys.collect()
    }

    /// Classifies the remaining columns as places, contests or parties. `called` are the choice columns, and `names`
    /// the rows grouped by choice.
    pub(super) fn context_columns(&self, votes: &Column, called: &[&Column], names: &Groups) -> ContextColumns<'t> {
        let rows = self.table.rows();
        let keys = self.keys();
        // A party stands in every constituency, with a different candidate in each, so it needs a different test.
        let by_party = called.iter().all(|column| is(column, &[Header::Party]));
        let offices = keys.iter().copied().any(names_offices);
        let people = self.people(names);
        let votes = || {
            (0..rows).filter(|&row| people[names.of[row] as usize]).map(|row| (row, names.of[row], votes.number(row)))
        };
        let stands = |column| {
            if by_party {
                districts_are_places(column, &mut votes())
            } else {
                constituencies_are_places(column, offices, &mut votes())
            }
        };
        let mut around = ContextColumns::default();
        for column in &keys {
            match column.header {
                // A numeric `position` is a rank, not an office.
                Some(Header::Contest) if column.kind == Kind::Figure && Word::Rank.heads(&column.name) => {}
                Some(Header::Contest)
                    if self.table.told.is(column, Header::Contest) || !(has_total_row(column) || stands(column)) =>
                {
                    around.contests.push(column);
                }
                Some(Header::Contest | Header::Place) => around.places.push(column),
                Some(Header::Party) => around.parties.push(column),
                None if names_rounds(column) => around.contests.push(column),
                _ if holds_totals(column) => around.places.push(column),
                _ => {}
            }
        }
        let ContextColumns { places, contests, parties } = &mut around;
        let is_part = |column: &&Column| places.iter().any(|place| holds_contests_over(place, column, names, rows));
        contests.retain(|column| !is_part(column));
        self.add_days(contests, places, names);
        let stages = self.table.columns.iter().filter(|column| is_stage(column));
        let stages: Vec<Groups> = stages.map(|column| Groups::by(&[column], rows)).collect();
        for column in keys {
            if among(contests, column)
                || among(places, column)
                || among(parties, column)
                || column.distinct < 2
                || ratio(column.distinct, rows) > HALF
                || column.account.is_some()
                || stages.iter().any(|stage| stage.determines(column, Tolerance::Exactly))
                || is_flag(column)
                || (column.by_sex() && has_own_candidates(names, column, rows))
                || tells_who_won(column)
                || is(column, &[Header::Ballot, Header::List])
            {
                continue;
            }
            let by_contest = Groups::by(contests, rows);
            // A column names contests if it determines a figure such as the district's number of voters.
            let described = |figures: &&Column| {
                let said = figures.account.is_some() || figures.header == Some(Header::Votes);
                said && repeats_over_rows(figures)
                    && !by_contest.determines(figures, Tolerance::Nearly)
                    && by_contest.and(column).determines(figures, Tolerance::ButForSlips)
            };
            if has_own_candidates(names, column, rows) && self.figures.iter().any(described) {
                contests.push(column);
                continue;
            }
            let region = !places.is_empty() && Groups::by(places, rows).determines(column, Tolerance::ButForSlips);
            if by_contest.determines(column, Tolerance::ButForSlips)
                || (!region && by_contest.with(names).determines(column, Tolerance::ButForSlips))
            {
                continue;
            }
            // A party column changes with the candidate, whereas rows are sorted by place.
            let of_names = (1..rows).filter(|&row| names.of[row] != names.of[row - 1]).count();
            let beside_each = |column: &Column| ratio(column.changes(), of_names) > CHANGES_WITH_NAME;
            let sorted = |other: &&Column| other.at != column.at && other.distinct > 1 && !beside_each(other);
            if names.determines(column, Tolerance::Loosely)
                && beside_each(column)
                && self.table.columns.iter().any(|other| sorted(&other))
            {
                continue;
            }
            // An unknown column names contests if each value has its own candidates, unless each town has its own
            // already.
            let within = |place: &&Column| holds_contests_over(place, column, names, rows);
            let of_all = |share| {
                widespread_choices_exceed(&districts_per_choice(column, &mut votes()), column.distinct / 2 + 1, share)
            };
            if ratio(column.distinct, rows) < HALF
                && has_own_candidates(names, column, rows)
                && (column.distinct < MIN_DISTRICTS || !of_all(BULK))
                && !places.iter().any(within)
            {
                // A presidential candidate stands in the districts of all deputies.
                let at_large = offices && column.distinct >= MIN_DISTRICTS && of_all(AT_LARGE_SHARE);
                if at_large { places.push(column) } else { contests.push(column) }
            } else if !region && places.is_empty() {
                places.push(column);
            }
        }
        self.drop_candidate_attributes(contests, parties, names);
        self.name_codes(contests);
        around
    }

    /// Removes from `contests` the columns that are attributes of candidates, such as caste or symbol: they change from
    /// row to row, and without them each party has one candidate per contest.
    fn drop_candidate_attributes(&self, contests: &mut Vec<&'t Column>, parties: &[&Column], names: &Groups) {
        let rows = self.table.rows();
        let Some(party) =
            parties.first().filter(|_| contests.len() > 1 && rows > FEW_ROWS && ratio(names.count(), rows) > HALF)
        else {
            return;
        };
        let stays = |column: &&Column| {
            self.table.told.is(column, Header::Contest)
                || column.time
                || ratio(column.changes(), rows) < FIFTH
                || Groups::by(&[column], rows).are_sorted()
        };
        let one_each = |kept: &Vec<&Column>| {
            let several = Groups::by(kept, rows).and(party).several(|row| names.of[row]);
            // Allow some exceptions: there may be several independents.
            !kept.is_empty()
                && PARTIES_PER_EXCEPTION * several.iter().filter(|several| **several).count() < several.len()
        };
        // In unsorted rows every column changes; then only those with few values are taken for attributes.
        let kept = [usize::MAX, ATTRIBUTE_VALUES_LIMIT]
            .map(|many| contests.iter().copied().filter(|column| stays(column) || column.distinct >= many).collect());
        if let Some(kept) = kept.into_iter().find(one_each) {
            *contests = kept;
        }
    }

    /// Adds date columns to `contests` where different dates are different elections, as when the same choices recur.
    fn add_days(&self, contests: &mut Vec<&'t Column>, places: &[&Column], names: &Groups) {
        let rows = self.table.rows();
        // A timestamp that differs in most rows only says when the row was written.
        let stamps = |column: &Column| column.hours() && ratio(column.distinct, rows) > TWO_THIRDS;
        let times = self.table.columns.iter().filter(|column| column.time && column.distinct > 1 && !stamps(column));
        for column in times {
            if among(&self.choice.named, column) || among(contests, column) {
                continue;
            }
            let again = !Groups::by(places, rows)
                .with(&Groups::by(contests, rows))
                .with(names)
                .determines(column, Tolerance::ButForSlips);
            // Neither the time of a report nor a year of birth, which changes from row to row, marks an election.
            let stays = || ratio(column.changes(), rows) < HALF;
            if again
                || Word::Year.heads(&column.name)
                || (!column.hours() && has_own_candidates(names, column, rows) && stays())
            {
                contests.push(column);
            }
        }
    }

    /// Replaces each numeric contest column with an equivalent column of names, if there is one.
    fn name_codes(&self, contests: &mut Vec<&'t Column>) {
        let rows = self.table.rows();
        for contest in contests.iter_mut().filter(|contest| contest.kind == Kind::Figure) {
            let by_code = Groups::by(&[contest], rows);
            let name = self.table.columns.iter().find(|column| {
                column.kind == Kind::Text
                    && words::header(&column.name).is_none()
                    && column.distinct == contest.distinct
                    && column.distinct > 1
                    && by_code.determines(column, Tolerance::Exactly)
            });
            *contest = name.unwrap_or(contest);
        }
        // Parties have their own candidates too, but are not contests.
        contests.retain(|column| column.header != Some(Header::Party));
        contests.dedup_by_key(|column| column.at);
    }

    /// Adds to the places an unknown column that distinguishes rows which would otherwise be summed. Such rows are
    /// different places, and some may be subtotals of others.
    pub(super) fn more_places(
        &self,
        around: &mut ContextColumns<'t>,
        votes: &Column,
        contests: &Groups,
        names: &Groups,
    ) {
        let rows = self.table.rows();
        let may_name = |column: &&Column| {
            matches!(column.kind, Kind::Text | Kind::Figure)
                && column.at != votes.at
                && column.header.is_none()
                && column.account.is_none()
                && (3..rows / 2 + 1).contains(&column.distinct)
                && !(column.time || column.is_round() || is_stage(column) || self.has_role(around, column))
        };
        let others: Vec<&Column> = self.table.columns.iter().filter(may_name).collect();
        if others.is_empty() {
            return;
        }
        let known = Groups::by(&[&around.places[..], &around.parties].concat(), rows).with(contests).with(names);
        let parts = |column: &Column| known.and(column).count();
        let tells = |column: &&Column| ratio(parts(column), known.count()) > SPLITS_ROWS;
        // Rows with the same figure are duplicates, not different places.
        if !tells(&votes) {
            return;
        }
        let has_rivals = |column: &&Column| {
            let rivals = Groups::by(&[column], rows).several(|row| names.of[row]);
            ratio(rivals.iter().filter(|several| **several).count(), rivals.len()) > HALF
        };
        // Place numbers repeat for most choices; counts do not.
        let names = |column: &&Column| {
            column.kind == Kind::Text
                || column.coded()
                || (column.distinct * known.count() < PLACE_NUMBER_SLACK * rows
                    && ratio(parts(column), rows) > NEARLY_ALL)
        };
        let others = others.into_iter().rev().filter(names).filter(has_rivals);
        around.places.extend(others.max_by_key(|column| parts(column)).filter(tells));
    }

    /// Whether a column already has a role: choice, place, contest or party.
    pub(super) fn has_role(&self, around: &ContextColumns, column: &Column) -> bool {
        let named = self.choice.named.iter().chain(&around.places).chain(&around.contests).chain(&around.parties);
        named.into_iter().any(|other| other.at == column.at)
    }
}

fn among(others: &[&Column], column: &Column) -> bool {
    others.iter().any(|other| other.at == column.at)
}

/// Whether a column names several offices, as opposed to constituencies.
fn names_offices(column: &Column) -> bool {
    is(column, &[Header::Contest]) && column.distinct > 1 && !words::is_constituency(&column.name)
}

/// A column of named rounds has fewer values than this.
const ROUNDS_LIMIT: usize = 4;

/// Whether all values of a column name election rounds, such as `first round`.
fn names_rounds(column: &Column) -> bool {
    let is_round = |text: &str| words::year_of(text).is_none() && words::election_of(text).is_some();
    column.kind == Kind::Text
        && (2..ROUNDS_LIMIT).contains(&column.distinct)
        && column.texts[1..].iter().all(|text| is_round(text))
}

/// Whether a column is boolean, as `writein` is.
fn is_flag(column: &Column) -> bool {
    column.distinct < 3 && column.texts[1..].iter().all(|text| words::is_flag(text) || words::is_nothing(text))
}

/// A column of outcomes such as `elected` has fewer values than this.
const OUTCOMES_LIMIT: usize = 12;

/// Whether a column holds an outcome such as `elected`, and so does not name contests.
pub(super) fn tells_who_won(column: &Column) -> bool {
    column.distinct < OUTCOMES_LIMIT && column.texts.iter().any(|text| words::account(text) == Some(Account::Other))
}

/// The most values in a column of voting methods and their total.
const MAX_METHODS: usize = 12;

/// Fewer than one value in this many may be unrecognised in a column of voting methods.
const VALUES_PER_UNKNOWN_METHOD: usize = 4;

/// Whether a column distinguishes `Total` rows from rows for each voting method or counting stage.
fn holds_totals(column: &Column) -> bool {
    let total = |text: &str| words::account(text) == Some(Account::Total);
    column.kind == Kind::Text
        && (2..=MAX_METHODS).contains(&column.distinct)
        && column.header.is_none()
        && column.texts[1..].iter().any(|text| total(text))
        && VALUES_PER_UNKNOWN_METHOD
            * column.texts[1..]
                .iter()
                .filter(|text| !(total(text) || words::is_way(text) || Word::Stage.heads(text)))
                .count()
            < column.distinct
}

/// A count has fewer stages than this.
const STAGES_LIMIT: usize = 50;

/// Whether a column distinguishes the stages of a count.
pub(super) fn is_stage(column: &Column) -> bool {
    if holds_totals(column) {
        return false;
    }
    let told = || column.texts.iter().any(|text| Word::Stage.heads(text));
    column.distinct > 1 && column.distinct < STAGES_LIMIT && (Word::Stage.heads(&column.name) || told())
}

/// Subdivisions of a contest share over this many times as many candidates as the contests do.
const SHARED_NAMES_FACTOR: usize = 3;

/// One name in this many may recur by chance.
const NAMES_PER_NAMESAKE: usize = 20;

/// Whether contests are held per `place` rather than per its subdivision `part`: each place has its own candidates, and
/// many of them appear in several parts.
fn holds_contests_over(place: &Column, part: &Column, names: &Groups, rows: usize) -> bool {
    let shared = |column: &Column| names.several(|row| column.name_code(row)).iter().filter(|one| **one).count();
    (2..part.distinct).contains(&place.distinct)
        && has_own_candidates(names, place, rows)
        && shared(part) > SHARED_NAMES_FACTOR * shared(place) + names.count() / NAMES_PER_NAMESAKE
        && Groups::by(&[part], rows).determines(place, Tolerance::ButForSlips)
}

/// More than this share of the names must occur with one value only; the rest may be namesakes or write-ins.
const LOCAL_NAMES: Ratio = percent(70);

/// With more names per value than this, most candidates have an opponent.
const NAMES_PER_CONTEST: Ratio = percent(150);

/// Whether each value of a column has its own candidates: most `names` occur with one value only, and there are enough
/// of them to have opponents.
fn has_own_candidates(names: &Groups, column: &Column, rows: usize) -> bool {
    let several = names.several(|row| column.name_code(row));
    let alone = several.iter().filter(|several| !**several).count();
    rows > 2 && ratio(alone, several.len()) > LOCAL_NAMES && ratio(several.len(), column.distinct) > NAMES_PER_CONTEST
}
