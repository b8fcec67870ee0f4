//! Assigns roles from known headers before a table is read, as `--column` would. Figures that contradict a header are
//! then reported as wrong figures.

use std::collections::BTreeMap;

use saylau_columns::headers::labels_shares;
use saylau_draft::request::{DraftChoices, DraftKind, is_one_contest};
use saylau_draft::words::choices::{
    counts_invalid, counts_voting_method, has_yes, is_personal_name, is_protocol_line, may_count_votes, role,
};
use saylau_draft::words::votes::heads_motions;
use saylau_draft::words::{consists_of, has, has_any, has_digit, header_role, is_all, place_key};
use saylau_reading::Table;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::hints::Is;
use saylau_reading::words::{self, Header, Word};
use saylau_statement::{Role, documented, says_total};
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::columns::hint;
use super::rows::values;

/// Rows without a name count as blank ballots only if they hold at most one in this many of all votes.
const VOTES_PER_BLANK: u128 = 8;

/// The role hints that known headers give to the columns without a `--column`. `filtered` lists the columns that
/// `--only` or `--skip` used.
pub(crate) fn roles_from_headers(table: &Table, filtered: &[usize], choices: &DraftChoices) -> Vec<(usize, Is)> {
    let is_open = |column: &&Column| {
        column.kind == Kind::Figure && column.header.is_none() && column.account.is_none() && !column.coded()
    };
    let rivals = table.columns.iter().filter(is_open).filter(|column| !counts_voting_method(&column.name)).count();
    let is_long = table.of_kind(Kind::Text).any(is_choice_column);
    let has_contests = table.headed(Header::Contest).next().is_some();
    let names = table
        .of_kind(Kind::Text)
        .filter(|column| is_choice_column(column))
        .max_by_key(|column| column.filled)
        .filter(|_| choices.decides() && !choices.answers());
    let has_votes =
        table.columns.iter().any(|column| column.header == Some(Header::Votes) || role(&column.name) == Some("no"));
    let has_votes_for = !is_long && has_votes_for(table, choices);
    let places = names_of_places(table).filter(|_| choices.decides());
    let role = |column: &Column| {
        let (is_figure, says) = (column.kind == Kind::Figure, header_role(&column.name));
        let is_unknown = is_figure && column.header.is_none() && column.account.is_none() && !column.answers;
        let is_line = || is_unknown && choices.decides() && is_protocol_line(&column.name);
        let describes = || matches!(documented(&column.name), Some(Role::Round | Role::Status));
        Some(match (column.account, says) {
            (Some(account @ words::Account::Electors), Some(Role::Account(Account::OnList)))
            | (Some(account @ words::Account::Ballots), Some(Role::Account(Account::InBoxes)))
                if is_figure && (choices.decides() || documented(&column.name).is_some()) =>
            {
                Is::Account(account)
            }
            // The voters who received a ballot are not those on the list.
            (Some(words::Account::Electors), Some(role @ Role::Account(Account::Issued)))
                if is_figure && choices.decides() =>
            {
                hint(role)
            }
            (None, Some(role)) if choices.decides() && rivals > 1 && counts_issued(column, role) => hint(role),
            (Some(account @ words::Account::Invalid), _)
                if is_figure && choices.decides() && counts_invalid(&column.name) =>
            {
                Is::Account(account)
            }
            _ if is_unknown && counts_invalid(&column.name) && !table.grouped => Is::Account(words::Account::Invalid),
            _ if is_unknown && rivals > 1 && !is_long && counts_voting_method(&column.name) => {
                Is::Account(words::Account::Other)
            }
            (_, Some(role @ Role::Account(_))) if is_line() => hint(role),
            (_, Some(Role::Beside)) if is_line() => Is::Account(words::Account::Other),
            (_, Some(Role::Option))
                if is_figure && role(&column.name) == Some("yes") && names.is_some() && !has_votes =>
            {
                Is::Header(Header::Votes)
            }
            _ if has_votes_for && is_figure && matches!(role(&column.name), Some("yes" | "no")) => Is::Option,
            // A number on the ballot paper cannot stand for the lines that have none, such as the invalid ballots.
            _ if is_figure
                && column.header == Some(Header::List)
                && names.is_some_and(|names| names.filled > column.filled && names.distinct > column.distinct) =>
            {
                Is::Nothing
            }
            _ if is_unknown && column.distinct == 1 && (filtered.contains(&column.at) || describes()) => {
                Is::Account(words::Account::Other)
            }
            _ if is_unknown
                && (is_flag(column)
                    || (choices.decides() && holds_percentages(column))
                    || (names.is_some() && holds_standings(column))) =>
            {
                Is::Account(words::Account::Other)
            }
            (_, Some(Role::RowNumber)) if is_open(&column) && is_unknown && numbers_rows_above_total(column) => {
                Is::Account(words::Account::Other)
            }
            (None, Some(Role::Station)) if is_unknown && choices.decides() && numbers_stations(table, column) => {
                Is::Header(Header::Place)
            }
            _ if choices.decides() && names_motions(table, column) => Is::Header(Header::Contest),
            // The electors of each region choose its senator.
            (_, Some(Role::Region)) if choices.kind == DraftKind::Senate && !has_contests => {
                Is::Header(Header::Contest)
            }
            (None, Some(Role::Region)) if column.header.is_none() && column.kind == Kind::Text && choices.answers() => {
                Is::Header(Header::Place)
            }
            _ if places == Some(column.at) => Is::Header(Header::Place),
            _ if holds_remarks(column) || names.is_some_and(|names| holds_occupations(column, names, choices)) => {
                Is::Nothing
            }
            _ if is_long
                && column.kind != Kind::Share
                && column.header == Some(Header::Place)
                && is_one_contest(choices) =>
            {
                Is::Header(Header::Place)
            }
            _ => return None,
        })
    };
    let is_untold = |at: usize| table.told.columns.iter().all(|(told, _)| *told != at);
    let roles = table.columns.iter().filter_map(|column| Some((column.at, role(column)?)));
    roles.chain(grouped_ballot_roles(table, choices).into_iter().flatten()).filter(|(at, _)| is_untold(*at)).collect()
}

/// The column that names the rows of a table with a column for each candidate, where no header speaks of places. Without
/// it, a total would be added like any other row.
fn names_of_places(table: &Table) -> Option<usize> {
    let people = table.of_kind(Kind::Figure).filter(|column| is_personal_name(&column.name));
    let has_people = || people.filter(|column| column.account.is_none() && column.header.is_none()).count() > 1;
    let labels = table.of_kind(Kind::Text).find(|column| column.distinct == table.rows())?;
    let has_places = table.columns.iter().any(|column| matches!(column.header, Some(Header::Place | Header::Contest)));
    let are_people = 2 * labels.texts.iter().filter(|label| is_personal_name(label)).count() > labels.distinct;
    (!has_places && table.rows() > 2 && (table.turned || (labels.at == 0 && !are_people && has_people())))
        .then_some(labels.at)
}

/// Whether a column is headed as the motions, and another has the answers to them.
fn names_motions(table: &Table, column: &Column) -> bool {
    let has_answers = |column: &Column| {
        column.kind == Kind::Text && has_yes(column.texts.iter().take(super::MAX_CATEGORIES).map(AsRef::as_ref))
    };
    column.header.is_none()
        && column.kind == Kind::Text
        && column.distinct > 1
        && heads_motions(&column.name)
        // `Approve the budget` sounds like an answer too, but comes before the real ones.
        && table.columns.iter().any(|other| has_answers(other) && (other.at > column.at || !has_answers(column)))
}

/// Whether a column has remarks, which must not distinguish two rows of one station. One such as `cancelled` or `total` is
/// kept, to be asked about.
pub(super) fn holds_remarks(column: &Column) -> bool {
    column.kind == Kind::Text
        && Word::Notes.is(&column.name)
        && !column.texts.iter().any(|text| has(text, "void") || says_total(text))
}

/// Whether a column of offices follows the `names`, and most of them would have no rivals. Where the law says what is
/// elected, these are what the candidates do for a living.
fn holds_occupations(column: &Column, names: &Column, choices: &DraftChoices) -> bool {
    let is_person = |name: &str| role(name).is_none() && words::account(name).is_none();
    choices.kind != DraftKind::Custom
        && choices.contest.is_none()
        && column.header == Some(Header::Contest)
        && column.at > names.at
        && is_all(&column.name, "role")
        && column.distinct > 1
        && 2 * column.distinct > names.texts[1..].iter().filter(|name| is_person(name)).count()
        && !column.texts.iter().any(|text| Word::Office.is(text) || has_digit(text))
}

/// Whether a question has a column `Votes for`. That is an answer, and not the votes of whoever a row names.
fn has_votes_for(table: &Table, choices: &DraftChoices) -> bool {
    choices.answers()
        && !choices.describe_votes()
        && table.headed(Header::Votes).any(|column| role(&column.name) == Some("yes"))
}

/// Whether a column that passes for votes has the ballots issued. In Kazakh, one word means both cast and issued.
fn counts_issued(column: &Column, says: Role) -> bool {
    says == Role::Account(Account::Issued)
        && column.kind == Kind::Figure
        && column.header == Some(Header::Votes)
        && !may_count_votes(&column.name)
}

/// Whether a column of ones and zeros says which rows count, like `is_test`. One headed `cancelled` counts ballots
/// instead.
pub fn is_flag(column: &Column) -> bool {
    column.kind == Kind::Figure
        && words::header_account(&column.name).is_none()
        && has_any(&column.name, &["state", "void", "admits"])
        && (0..column.cells.len()).all(|row| column.number(row) < 2)
}

/// Whether a column has percentages that are rounded to whole numbers, and so look like votes.
fn holds_percentages(column: &Column) -> bool {
    labels_shares(&column.name) && (0..column.cells.len()).all(|row| column.number(row) <= 100)
}

/// Whether a column says who came first, second and so on.
fn holds_standings(column: &Column) -> bool {
    is_all(&column.name, "ranking") && (0..column.cells.len()).all(|row| column.number(row) <= column.filled as u64)
}

/// Whether a column counts the rows from 1, all but the last. A sum that is dragged across a sheet adds them up too.
fn numbers_rows_above_total(column: &Column) -> bool {
    let above = column.cells.len().saturating_sub(1);
    above > 2 && (0..above).zip(1..).all(|(row, number)| column.number(row) == number)
}

/// Whether a column holds the only numbers of stations. Votes under the surname Booth would not rise from row to row.
fn numbers_stations(table: &Table, column: &Column) -> bool {
    let is_label = |other: &Column| other.kind != Kind::Figure || other.header.is_some() || other.coded();
    // Where each candidate has one row, a station has a column of votes.
    let is_rival = |other: &Column| {
        (is_choice_column(other) && other.distinct == other.filled)
            || (other.kind == Kind::Figure && header_role(&other.name) == Some(Role::Station))
    };
    !table.has_stations()
        && !table.columns.iter().any(|other| other.at != column.at && is_rival(other))
        && column.distinct > 2
        && table.columns[..column.at].iter().all(is_label)
        && (0..table.rows()).map(|row| column.number(row)).filter(|number| *number > 0).is_sorted()
}

fn is_choice_column(column: &Column) -> bool {
    matches!(column.header, Some(Header::Choice | Header::Party | Header::List))
}

/// Role hints for grouped ballots such as `precinct,vote,count`, where one column has the choice and another its number
/// of ballots.
fn grouped_ballot_roles(table: &Table, choices: &DraftChoices) -> Option<Vec<(usize, Is)>> {
    let counts = |column: &&Column| {
        column.kind == Kind::Figure
            && column.account.is_none()
            && !column.name.is_empty()
            && (column.header == Some(Header::Votes)
                || is_all(&column.name, "sizes")
                || (column.header.is_none() && !column.coded()))
    };
    let [votes] = table.columns.iter().filter(counts).collect::<Vec<_>>()[..] else { return None };
    let is_size = is_all(&votes.name, "sizes");
    let is_told = |header| table.told.columns.iter().any(|(_, is)| *is == Is::Header(header) || *is == Is::Option);
    if !(is_size || votes.header == Some(Header::Votes)) || is_told(Header::Votes) {
        return None;
    }
    let votes = (votes.at, Is::Header(Header::Votes));
    if let Some(choice) = table.columns.iter().find(|column| is_choice_column(column)) {
        // With a single name the figures show no pattern, so only the headers can identify a unanimous vote.
        if choice.distinct == 1
            && choices.decides()
            && table.columns.iter().filter(|column| is_choice_column(column)).count() == 1
        {
            return Some(vec![votes, (choice.at, Is::Header(Header::Choice))]);
        }
        // A bare count may be of party members, so it is taken for votes only in an election.
        return (is_size && (choices.decides() || is_all(&choice.name, "chosen"))).then(|| vec![votes]);
    }
    let choice = table.columns.iter().find(|column| {
        column.kind == Kind::Text
            && (is_all(&column.name, "chosen")
                || (choices.answers() && column.distinct == 1 && words::is_answer(column.text(0))))
    })?;
    Some(vec![votes, (choice.at, Is::Header(Header::Choice))])
}

/// Merges constituency or contest names that differ only in trivial spelling, and adds a note for each merge.
pub(crate) fn join_contests(table: &mut Table) {
    for column in table.columns.iter_mut().filter(|column| column.header == Some(Header::Contest)) {
        let mut values = values(column);
        values.sort_by_key(|(_, rows)| std::cmp::Reverse(*rows));
        let mut usual: BTreeMap<String, String> = BTreeMap::new();
        let mut others = Vec::new();
        for (text, _) in values.into_iter().filter(|(text, _)| !contest_key(text).is_empty()) {
            let name = usual.entry(contest_key(text)).or_insert_with(|| text.to_owned());
            others.extend((words::key(name) != words::key(text)).then(|| (text.to_owned(), name.clone())));
        }
        if !others.is_empty() {
            column.rename(|text| usual.get(&contest_key(text)).cloned());
            table.notes.extend(others.iter().map(|(written, name)| say!("“{written}” is counted as “{name}”.")));
        }
    }
}

/// `Constituency 1` is the `1` of another file.
fn contest_key(name: &str) -> String {
    let (before, number) = name.split_at(name.find(char::is_numeric).unwrap_or(0));
    place_key(if consists_of(before, "constituency", &["serial"]) { number } else { name })
        + if before.ends_with('+') { "+" } else { "" }
}

/// The index of the only constituency column, if it spells some constituency in two ways. A count by raw cell values
/// would split that constituency.
pub(crate) fn spelt_twice(table: &Table, choices: &DraftChoices) -> Option<usize> {
    let is_contest = |column: &&Column| column.header == Some(Header::Contest) && choices.in_constituencies();
    let [column] = table.columns.iter().filter(is_contest).collect::<Vec<_>>()[..] else { return None };
    is_spelt_twice(column).then_some(column.at)
}

/// Whether two different cells of `column` are read as one name.
pub(crate) fn is_spelt_twice(column: &Column) -> bool {
    values(column).iter().filter(|(text, _)| !words::is_nothing(text)).count() > column.distinct
}

/// Counts the rows without a candidate name as blank ballots, which is how programs that group ballots write them.
/// Subtotals also lack a name, but have far more votes.
pub(crate) fn blank_ballots(table: &mut Table, choices: &DraftChoices) {
    let headed = |fits: &dyn Fn(&Column) -> bool| {
        table.columns.iter().filter(|column| fits(column)).map(|column| column.at).collect::<Vec<_>>()
    };
    let names = headed(&|column| column.kind == Kind::Text && is_choice_column(column));
    let ([name], [votes]) = (&names[..], &headed(&|column| column.header == Some(Header::Votes))[..]) else { return };
    let (name, votes) = (&table.columns[*name], &table.columns[*votes]);
    let rows = (0..table.rows()).filter(|row| name.text(*row).is_empty() && name.name_code(*row) == 0);
    let blank: u128 = rows.map(|row| u128::from(votes.number(row))).sum();
    if choices.kind != DraftKind::Custom
        && (1..=votes.whole() / VOTES_PER_BLANK).contains(&blank)
        && !may_have_lost_name(table, name)
    {
        let at = name.at;
        table.columns[at].spoil_nameless();
        table.notes.push(say!("Rows without a name count as {blank} blank {blank|ballot|ballots}."));
    }
}

/// Whether the only row without a name may be a candidate's: its place lacks a name, or no other place shows which
/// names belong there.
fn may_have_lost_name(table: &Table, names: &Column) -> bool {
    let headed = |wanted: &[Header]| {
        let columns =
            table.columns.iter().filter(|column| column.header.is_some_and(|header| wanted.contains(&header)));
        Groups::by(&columns.collect::<Vec<_>>(), table.rows())
    };
    let (contests, places) = (headed(&[Header::Contest]), headed(&[Header::Contest, Header::Place]));
    let names_in = |groups: &Groups| {
        let mut all = vec![0; groups.count()];
        groups.and(names).first.iter().for_each(|row| all[groups.of[*row as usize] as usize] += 1);
        all
    };
    let (in_contest, in_place) = (names_in(&contests), names_in(&places));
    let has_others = contests.several(|row| places.of[row]);
    let nameless: Vec<usize> = (0..table.rows()).filter(|row| names.text(*row).is_empty()).collect();
    let [row] = nameless[..] else { return false };
    let contest = contests.of[row] as usize;
    in_place[places.of[row] as usize] < in_contest[contest] || (!has_others[contest] && contests.count() > 1)
}

/// The column of candidates that has one name throughout, and that name.
pub fn sole_candidate(table: &Table) -> Option<(usize, String)> {
    let names_people = |column: &&Column| column.header == Some(Header::Choice) || has(&column.name, "candidates");
    let column =
        table.columns.iter().filter(names_people).find(|column| column.distinct == 1 && column.kind == Kind::Text)?;
    Some((column.at, (0..table.rows()).map(|row| column.name_of(row)).find(|name| !name.is_empty())?.to_owned()))
}
