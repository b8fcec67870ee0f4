//! Recognises a table with a row for each motion by its headers. Its figures look just like those of one motion in
//! several places.

pub(super) mod minutes;
pub(super) mod side_by_side;

use std::collections::BTreeSet;

use saylau_draft::request::DraftChoices;
use saylau_draft::words::choices::{abstains, is_mostly_known, is_personal_name, role};
use saylau_draft::words::figures::{is_figure, is_nil};
use saylau_draft::words::tallies::is_spoken_of;
use saylau_draft::words::votes::{heads_motions, is_remote_voting, is_way_of_voting};
use saylau_draft::words::{answer, has, has_any, has_digit, header_role, is_all, repeated, whole_number};
use saylau_reading::column::{Column, Columns, Groups, Kind};
use saylau_reading::hints::Is;
use saylau_reading::words::Header;
use saylau_reading::{Grid, Table};
use saylau_statement::{Role, Statement, documented, says_total};
use saylau_tally::count::Account;

use super::cells::with_zeros;
use super::columns::{AssignedRole, hint, role_of};
use super::{MAX_CATEGORIES, MAX_TYPED_ROWS};

/// The role of each column of such a table.
pub(super) struct Motions {
    pub roles: Vec<(usize, Role)>,
    /// Whether a dash or a word stood for 0, so that the file cannot be counted where it is.
    pub has_nils: bool,
}

impl Motions {
    /// `None` unless every column with figures is explained, in a way that agrees with what is `stated`.
    pub(super) fn find(table: &mut Table, stated: &Statement) -> Option<Self> {
        let is_plain = !table.turned && !table.grouped && table.title_column().is_none();
        if !is_plain {
            return None;
        }
        let (yes, no) = answers(table)?;
        let first = yes.at.min(no.at);
        let motions = motions(&table.columns[..first], stated)?;
        let places = places(table, motions, first)?;
        let ends_in_sum =
            |votes: &Column| table.rows() > 2 && 2 * u128::from(votes.number(table.rows() - 1)) == votes.whole();
        if ends_in_sum(yes) && ends_in_sum(no) && places.is_empty() {
            return None;
        }
        let role = |column: &Column| match stated.role(column.at) {
            None if column.at == motions.at => Some(Role::Contest),
            own if [yes.at, no.at].contains(&column.at) => {
                own.is_none_or(|own| own == Role::Option).then_some(Role::Option)
            }
            Some(Role::Choice | Role::Votes | Role::Ballot | Role::Voter | Role::Weight) => None,
            Some(own) => Some(own),
            None if places.contains(&column.at) => Some(Role::Place),
            None if !has_counts(column) && may_have_votes(column) => None,
            None if !has_counts(column) || (column.at < motions.at && column.distinct == motions.distinct) => {
                Some(Role::Beside)
            }
            None if abstains(&column.name) && column.account.is_none() => Some(Role::Option),
            None if is_all(&column.name, "absent") => Some(Role::Beside),
            None if column.name.split_once(' ').is_some_and(|(all, who)| says_total(all) && is_all(who, "members")) => {
                Some(Role::Account(Account::OnList))
            }
            None if says_total(&column.name) && column.at > first => total(table, column, [yes, no]),
            None => header_role(&column.name).filter(|role| role.account().is_some()),
        };
        let roles: Vec<_> =
            table.columns.iter().map(|column| Some((column.at, role(column)?))).collect::<Option<_>>()?;
        let was_voted: Vec<bool> =
            (0..table.rows()).map(|row| [yes, no].iter().any(|votes| is_figure(votes.text(row)))).collect();
        let mut has_nils = false;
        for (at, role) in &roles {
            if matches!(role, Role::Option | Role::Account(Account::Blank | Account::Invalid)) {
                has_nils |= with_zeros(&mut table.columns[*at], &was_voted);
            }
        }
        Some(Self { roles, has_nils })
    }

    /// The roles that the guesser has to be told.
    pub(super) fn hints(&self) -> impl Iterator<Item = (usize, Is)> {
        let own = self.roles.iter().filter(|(_, role)| matches!(role, Role::Contest | Role::Place | Role::Option));
        own.map(|(at, role)| (*at, hint(*role)))
    }
}

/// The last line with votes, if it has no title and adds up those of different motions. Such a sum decides nothing, and
/// would pass for more votes on the last motion.
pub(super) fn total_line(grid: &Grid) -> Option<u64> {
    let mut rows = grid.lines();
    let (titles, answers) = rows.by_ref().take(MAX_TYPED_ROWS).find_map(|(_, cells)| {
        let [yes, no] = [true, false].map(|side| cells.iter().rposition(|cell| answer(cell) == Some(side)));
        let is_headed = |cell: &&str| heads_motions(cell) || documented(cell) == Some(Role::Contest);
        Some((cells[..yes.min(no)?].iter().rposition(is_headed)?, [yes?, no?]))
    })?;
    let figure = |cells: &[&str], at: usize| cells.get(at).and_then(|cell| whole_number(cell)).map_or(0, u128::from);
    let rows: Vec<_> = rows.filter(|(_, cells)| answers.iter().any(|at| figure(cells, *at) > 0)).collect();
    let ((line, last), others) = rows.split_last()?;
    let adds_up = |at| figure(last, at) == others.iter().map(|(_, cells)| figure(cells, at)).sum();
    let motions: BTreeSet<&str> = others.iter().map(|(_, cells)| cells[titles]).filter(|own| !own.is_empty()).collect();
    (last[..answers[0].min(answers[1])].iter().all(|cell| cell.is_empty())
        && answers.into_iter().all(adds_up)
        && motions.len() > 1
        && !motions.into_iter().any(is_way_of_voting))
    .then_some(*line)
}

fn has_counts(column: &Column) -> bool {
    let cells = &column.texts[1..];
    let are_nils = || !cells.is_empty() && cells.iter().all(|cell| is_nil(cell) || whole_number(cell).is_some());
    !column.name.contains('%') && !column.time && (column.kind == Kind::Figure || are_nils())
}

/// Whether a column of texts is headed as one of votes, or has a remark on further ones.
fn may_have_votes(Column { name, kind, texts, .. }: &Column) -> bool {
    let names_ballots = |text: &str| has_any(text, &["spoilt", "proxy", "way"]);
    let has_more = |text: &str| has_digit(text) && (names_ballots(text) || is_spoken_of(text));
    // `Opposed` may say who spoke against a motion.
    *kind == Kind::Text
        && !texts[1..].iter().all(|text| is_personal_name(text))
        && (abstains(name) || role(name).is_some() || names_ballots(name) || texts.iter().any(|text| has_more(text)))
}

/// The only columns of votes for and against. A first `No.` numbers the rows.
fn answers(table: &Table) -> Option<(&Column, &Column)> {
    let labels = table.columns.iter().position(|column| column.kind == Kind::Text)?;
    let only = |side| {
        let mut all =
            table.columns[labels..].iter().filter(|column| answer(&column.name) == Some(side) && has_counts(column));
        all.next().filter(|_| all.next().is_none())
    };
    only(true).zip(only(false))
}

/// The column that names the motions. Where the one that is headed so only numbers them, the next may describe them.
fn motions<'t>(columns: &'t [Column], stated: &Statement) -> Option<&'t Column> {
    if let Some(column) = columns.iter().find(|column| stated.role(column.at) == Some(Role::Contest)) {
        return Some(column).filter(|column| column.filled == column.cells.len());
    }
    let is_headed = |column: &Column| heads_motions(&column.name);
    let describes =
        |column: &Column| is_all(&column.name, "of-agenda") && columns[..column.at].last().is_some_and(is_headed);
    let has_words = |column: &Column| column.texts.iter().any(|text| text.matches(char::is_alphabetic).count() > 2);
    let first = columns.iter().find(|column| has_words(column) && (is_headed(column) || describes(column)));
    first.filter(|column| matches!(stated.role(column.at), None | Some(Role::Place)))
}

/// Whether a title may be that of a total, of some of the votes on another motion, or of their recount.
fn may_have_parts(motions: &Column) -> bool {
    let all: BTreeSet<&str> = (0..motions.cells.len()).map(|row| motions.name_of(row)).collect();
    let titles = || all.iter().copied();
    let is_total = |title: &str| {
        (says_total(title) || is_all(title, "summary")) && (!title.contains(' ') || is_mostly_known(title))
    };
    let goes_on =
        |title: &str| title.starts_with(char::is_lowercase) && !motions.text(0).starts_with(char::is_lowercase);
    let subjects = titles().filter_map(|title| title.split(" - ").next()?.split(['(', ':', '–', '—']).next());
    titles().any(|title| is_total(title) || is_remote_voting(title) || goes_on(title))
        || repeated(subjects.map(str::trim)).iter().any(|subject| has_digit(subject) || !has(subject, "agenda"))
}

/// The columns before the `first` votes that tell the rows of one motion apart; `None` unless they are headed as places.
fn places(table: &Table, motions: &Column, first: usize) -> Option<Vec<usize>> {
    let rows = table.rows();
    if motions.filled < rows || may_have_parts(motions) {
        return None;
    }
    let is_place = |column: &&Column| {
        motions.distinct < rows
            && column.at != motions.at
            && (column.header == Some(Header::Place)
                || has(&column.name, "of-voter")
                || is_all(&column.name, "premises"))
    };
    let mut places: Vec<&Column> = table.columns[..first].iter().filter(is_place).collect();
    // Under a header that the guesser knows, it also finds the places that are sums of others.
    let is_known = motions.header == Some(Header::Contest) && (!places.is_empty() || table.has_stations());
    // Each motion may have such a sum in a row without a place.
    if is_known || places.iter().any(|place| place.filled + motions.distinct <= rows) {
        return None;
    }
    places.extend(table.file_column().filter(|_| places.is_empty() && motions.distinct < rows));
    (Groups::by(&places, rows).and(motions).count() == rows).then(|| places.iter().map(|column| column.at).collect())
}

/// What a column of totals adds up in most rows: all ballots, or only the `answers`.
fn total(table: &Table, column: &Column, answers: [&Column; 2]) -> Option<Role> {
    let is_no_vote = |other: &&Column| has_counts(other) && (abstains(&other.name) || has(&other.name, "spoilt"));
    let ballots: Vec<&Column> = table.columns.iter().filter(is_no_vote).chain(answers).collect();
    let fits = |parts: &[&Column]| (0..table.rows()).filter(|row| parts.sum_in(*row) == column.number(*row)).count();
    let account = if fits(&answers) > fits(&ballots) { Account::Valid } else { Account::InBoxes };
    (2 * fits(&answers).max(fits(&ballots)) >= table.rows()).then_some(Role::Account(account))
}

/// The column of the motions, in a table that has a row for each of their answers.
pub(super) fn beside_answers(table: &Table, given: &[AssignedRole], choices: &DraftChoices) -> Option<usize> {
    if !choices.answers() || choices.reading.is_some() || given.iter().any(|given| given.role == Role::Contest) {
        return None;
    }
    let has_side = |column: &Column, side| column.texts.iter().any(|cell| answer(cell) == Some(side));
    let is_few = |column: &&Column| column.kind == Kind::Text && column.distinct <= MAX_CATEGORIES;
    let answers = table.columns.iter().filter(is_few).find(|own| has_side(own, true) && has_side(own, false))?;
    let has_titles = |column: &&Column| {
        heads_motions(&column.name)
            && role_of(given, column.at).is_none()
            && (2..=table.rows() / 2).contains(&column.distinct)
    };
    table.columns[..answers.at].iter().find(has_titles).map(|column| column.at)
}
