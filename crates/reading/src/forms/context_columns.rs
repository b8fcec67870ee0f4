//! Assigns roles (place, contest, party) to the columns of a long table other than the choice and its votes.

use super::long::Reader;
use super::several::counts_all;
use super::{has_whole, have_tenths, is, is_alike, is_alike_for_people, standing};
use crate::column::{Column, Groups, Kind};
use crate::tolerance::{FIFTH, HALF, NEARLY_ALL, TWO_THIRDS, Tolerance, ratio};
use crate::words::{self, Account, Header, Word};

/// The place, contest and party columns of a long table.
#[derive(Default)]
pub(super) struct Around<'t> {
    pub places: Vec<&'t Column>,
    pub contests: Vec<&'t Column>,
    pub parties: Vec<&'t Column>,
}

impl<'t> Reader<'t, '_> {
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
    pub(super) fn around(&self, votes: &Column, called: &[&Column], names: &Groups) -> Around<'t> {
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
            if by_party { is_alike(column, &mut votes()) } else { is_alike_for_people(column, offices, &mut votes()) }
        };
        let mut around = Around::default();
        for column in &keys {
            match column.header {
                // A numeric `position` is a rank, not an office.
                Some(Header::Contest) if column.kind == Kind::Figure && Word::Rank.heads(&column.name) => {}
                Some(Header::Contest)
                    if self.table.told.is(column, Header::Contest) || !(has_whole(column) || stands(column)) =>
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
        let Around { places, contests, parties } = &mut around;
        let is_part = |column: &&Column| places.iter().any(|place| decides_for(place, column, names, rows));
        contests.retain(|column| !is_part(column));
        self.add_days(contests, places, names);
        let stages: Vec<Groups> = self
            .table
            .columns
            .iter()
            .filter(|column| is_stage(column))
            .map(|column| Groups::by(&[column], rows))
            .collect();
        for column in keys {
            if among(contests, column)
                || among(places, column)
                || among(parties, column)
                || column.distinct < 2
                || ratio(column.distinct, rows) > HALF
                || column.account.is_some()
                || stages.iter().any(|stage| stage.determines(column, Tolerance::Exactly))
                || is_flag(column)
                || (column.by_sex() && own_choices(names, column, rows))
                || tells_who_won(column)
                || is(column, &[Header::Ballot, Header::List])
            {
                continue;
            }
            let by_contest = Groups::by(contests, rows);
            // A column names contests if it determines a figure such as the district's number of voters.
            let described = |figures: &&Column| {
                let said = figures.account.is_some() || figures.header == Some(Header::Votes);
                said && counts_all(figures)
                    && !by_contest.determines(figures, Tolerance::Nearly)
                    && by_contest.and(column).determines(figures, Tolerance::ButForSlips)
            };
            if own_choices(names, column, rows) && self.figures.iter().any(described) {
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
            let beside_each = |column: &Column| 5 * column.changes() > 3 * of_names;
            let sorted = |other: &&Column| other.at != column.at && other.distinct > 1 && !beside_each(other);
            if names.determines(column, Tolerance::Loosely)
                && beside_each(column)
                && self.table.columns.iter().any(|other| sorted(&other))
            {
                continue;
            }
            // An unknown column names contests if each value has its own candidates, unless each town has its own
            // already.
            let within = |place: &&Column| decides_for(place, column, names, rows);
            let of_all = |tenths| have_tenths(&standing(column, &mut votes()), column.distinct / 2 + 1, tenths);
            if ratio(column.distinct, rows) < HALF
                && own_choices(names, column, rows)
                && (column.distinct < 4 || !of_all(8))
                && !places.iter().any(within)
            {
                // A presidential candidate stands in the districts of all deputies.
                if offices && column.distinct > 3 && of_all(3) { places.push(column) } else { contests.push(column) }
            } else if !region && places.is_empty() {
                places.push(column);
            }
        }
        self.without_traits(contests, parties, names);
        self.name_codes(contests);
        around
    }

    /// Removes from `contests` the columns that are attributes of candidates, such as caste or symbol: they change from
    /// row to row, and without them each party has one candidate per contest.
    fn without_traits(&self, contests: &mut Vec<&'t Column>, parties: &[&Column], names: &Groups) {
        let rows = self.table.rows();
        let Some(party) =
            parties.first().filter(|_| contests.len() > 1 && rows > 30 && ratio(names.count(), rows) > HALF)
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
            !kept.is_empty() && 6 * several.iter().filter(|several| **several).count() < several.len()
        };
        // In unsorted rows every column changes; then only those with few values are taken for attributes.
        let kept = [usize::MAX, 9]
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
                || (!column.hours() && own_choices(names, column, rows) && stays())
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
    pub(super) fn more_places(&self, around: &mut Around<'t>, votes: &Column, contests: &Groups, names: &Groups) {
        let rows = self.table.rows();
        let may_name = |column: &&Column| {
            matches!(column.kind, Kind::Text | Kind::Figure)
                && column.at != votes.at
                && column.header.is_none()
                && column.account.is_none()
                && (3..rows / 2 + 1).contains(&column.distinct)
                && !(column.time || column.is_round() || is_stage(column) || self.is_read(around, column))
        };
        let others: Vec<&Column> = self.table.columns.iter().filter(may_name).collect();
        if others.is_empty() {
            return;
        }
        let known = Groups::by(&[&around.places[..], &around.parties].concat(), rows).with(contests).with(names);
        let parts = |column: &Column| known.and(column).count();
        let tells = |column: &&Column| 2 * parts(column) > 3 * known.count();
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
                || (column.distinct * known.count() < 4 * rows && ratio(parts(column), rows) > NEARLY_ALL)
        };
        let others = others.into_iter().rev().filter(names).filter(has_rivals);
        around.places.extend(others.max_by_key(|column| parts(column)).filter(tells));
    }

    /// Whether a column already has a role: choice, place, contest or party.
    pub(super) fn is_read(&self, around: &Around, column: &Column) -> bool {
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

/// Whether all values of a column name election rounds, such as `first round`.
fn names_rounds(column: &Column) -> bool {
    let is_round = |text: &str| words::year_of(text).is_none() && words::election_of(text).is_some();
    column.kind == Kind::Text
        && (2..4).contains(&column.distinct)
        && column.texts[1..].iter().all(|text| is_round(text))
}

/// Whether a column is boolean, as `writein` is.
fn is_flag(column: &Column) -> bool {
    column.distinct < 3 && column.texts[1..].iter().all(|text| words::is_flag(text) || words::is_nothing(text))
}

/// Whether a column holds an outcome such as `elected`, and so does not name contests.
pub(super) fn tells_who_won(column: &Column) -> bool {
    column.distinct < 12 && column.texts.iter().any(|text| words::account(text) == Some(Account::Other))
}

/// Whether a column distinguishes `Total` rows from rows for each voting method or counting stage.
fn holds_totals(column: &Column) -> bool {
    let total = |text: &str| words::account(text) == Some(Account::Total);
    column.kind == Kind::Text
        && (2..=12).contains(&column.distinct)
        && column.header.is_none()
        && column.texts[1..].iter().any(|text| total(text))
        && 4 * column.texts[1..]
            .iter()
            .filter(|text| !(total(text) || words::is_way(text) || Word::Stage.heads(text)))
            .count()
            < column.distinct
}

/// Whether a column distinguishes the stages of a count.
pub(super) fn is_stage(column: &Column) -> bool {
    if holds_totals(column) {
        return false;
    }
    let told = || column.texts.iter().any(|text| Word::Stage.heads(text));
    column.distinct > 1 && column.distinct < 50 && (Word::Stage.heads(&column.name) || told())
}

/// Whether contests are held per `place` rather than per its subdivision `part`: each place has its own candidates, and
/// many of them appear in several parts.
fn decides_for(place: &Column, part: &Column, names: &Groups, rows: usize) -> bool {
    let shared = |column: &Column| names.several(|row| column.name_code(row)).iter().filter(|one| **one).count();
    (2..part.distinct).contains(&place.distinct)
        && own_choices(names, place, rows)
        && shared(part) > 3 * shared(place) + names.count() / 20
        && Groups::by(&[part], rows).determines(place, Tolerance::ButForSlips)
}

/// Whether each value of a column has its own candidates: most `names` occur with one value only, and there are enough
/// of them to have opponents.
fn own_choices(names: &Groups, column: &Column, rows: usize) -> bool {
    let several = names.several(|row| column.name_code(row));
    let alone = several.iter().filter(|several| !**several).count();
    rows > 2 && 10 * alone > 7 * several.len() && 2 * several.len() > 3 * column.distinct
}
