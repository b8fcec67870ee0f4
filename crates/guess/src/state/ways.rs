//! Adds up the columns that each candidate has for the ways of voting, whichever header has the name.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::repeat_n;

use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::choices::{are_people, is_personal_name, role};
use saylau_draft::words::near::in_brackets;
use saylau_draft::words::votes::{heads_way, may_name_vote};
use saylau_draft::words::{is_all, quoted_names, repeated};
use saylau_reading::Table;
use saylau_reading::column::{Column, Figure, Kind};
use saylau_reading::hints::Is;
use saylau_reading::words::{self, Account, Header};
use saylau_statement::says_total;
use saylau_tally::message::say;

use super::cells::column;
use super::columns::{AssignedRole, role_of};
use super::rows::cells;

/// Leaves one column for each name, and empties its others. Returns whether it did.
pub(super) fn add_up(table: &mut Table, given: &[AssignedRole], choices: &DraftChoices) -> bool {
    let is_open = choices.decides() && choices.reading.is_none() && !choices.describe_votes();
    let has_names = table
        .columns
        .iter()
        .any(|column| matches!(column.header, Some(Header::Choice | Header::Party)) && column.kind == Kind::Text);
    // The guesser counts such totals where they are.
    let has_totals = table.grouped && table.columns.iter().any(|column| says_total(&column.above));
    if !is_open || has_totals || has_names || table.head.len() > 2 {
        return false;
    }
    let mut owners: BTreeMap<&str, Vec<(&str, &Column)>> = BTreeMap::new();
    for own in table.columns.iter().filter(|own| role_of(given, own.at).is_none()) {
        if let Some((name, part)) = split_header(own) {
            owners.entry(name).or_default().push((part, own));
        }
    }
    owners.retain(|_, parts| !ways(parts).is_empty());
    let candidates = || owners.iter().filter(|(name, _)| words::header_account(name).is_none());
    let is_candidate = |name: &str| {
        words::is_answer(name)
            || role(name).is_some()
            || (!may_name_vote(name) && (choices.kind != DraftKind::Custom || is_personal_name(name)))
    };
    let Some(usual) = candidates().nth(1).map(|(_, parts)| ways(parts)) else { return false };
    // A further column under two headers may be a way of voting under an unknown word.
    let is_further = |own: &Column| {
        split_header(own).is_none()
            && own.kind != Kind::Share
            && own.name != "%"
            && own.above != "%"
            && role_of(given, own.at).is_none()
            && (!own.above.is_empty() || owners.keys().any(|name| own.name.contains(name)))
    };
    if usual.len() < 2
        || !candidates().all(|(name, _)| is_candidate(name))
        || owners.values().any(|parts| ways(parts) != usual)
        || table.columns.iter().any(is_further)
    {
        return false;
    }
    let Some(added) = owners.iter().map(|(name, parts)| added(name, parts)).collect::<Option<Vec<_>>>() else {
        return false;
    };
    table.notes.push(say!("the votes of each candidate are added up over {}", quoted_names(usual)));
    table.grouped = false;
    for own in added.into_iter().flatten() {
        let at = own.at;
        table.columns[at] = own;
    }
    true
}

/// Tells the guesser that the figures after a column of names are their votes, if each is headed as a way of voting. It
/// would take `Hall` for a place or a candidate.
pub(super) fn hints(table: &Table, choices: &DraftChoices) -> Vec<(usize, Is)> {
    let [names, rest @ ..] = &table.columns[..] else { return Vec::new() };
    let (ways, others): (Vec<&Column>, Vec<&Column>) = rest.iter().partition(|own| heads_way(&own.name));
    let is_open = choices.decides() && choices.reading.is_none() && !choices.describe_votes();
    let is_sum = |own: &&Column| {
        (0..table.rows())
            .all(|row| u128::from(own.number(row)) == ways.iter().map(|way| u128::from(way.number(row))).sum())
    };
    if !is_open
        || choices.told().any(|told| !told.names_files())
        || names.name.is_empty()
        || ways.len() < 2
        || ways.iter().any(|own| own.kind != Kind::Figure)
        || !ways.iter().any(|own| is_all(&own.name, "room"))
        || !others.iter().all(is_sum)
        || !(names.header == Some(Header::Choice) || (names.header.is_none() && are_people(&cells(names))))
    {
        return Vec::new();
    }
    let votes = ways.iter().map(|own| (own.at, Is::Header(Header::Votes)));
    votes
        .chain(others.iter().map(|own| (own.at, Is::Nothing)))
        .chain([(names.at, Is::Header(Header::Choice))])
        .collect()
}

fn names_way(header: &str) -> bool {
    is_all(header, "manner") && !header.contains('%')
}

fn ways<'t>(parts: &[(&'t str, &Column)]) -> BTreeSet<&'t str> {
    parts.iter().map(|(part, _)| *part).filter(|part| names_way(part)).collect()
}

/// The name in a column's headers, and its way of voting or the word for their total.
fn split_header(Column { name, above, .. }: &Column) -> Option<(&str, &str)> {
    let in_one_row = || {
        in_brackets(name).or_else(|| [", ", ": ", " - ", " – ", " / "].iter().find_map(|sign| name.rsplit_once(sign)))
    };
    let (one, other) = if above.is_empty() { in_one_row()? } else { (name.as_str(), above.as_str()) };
    let find = |fits: fn(&str) -> bool| [(one, other), (other, one)].into_iter().find(|(_, part)| fits(part));
    find(names_way).or_else(|| find(says_total))
}

/// The columns that replace the `parts` of a name. `None` if a figure is damaged, or a total does not add up.
fn added(name: &str, parts: &[(&str, &Column)]) -> Option<Vec<Column>> {
    // The same voters may be entitled to vote in each way.
    if words::header_account(name) == Some(Account::Electors)
        || !repeated(parts.iter().map(|(part, _)| *part)).is_empty()
    {
        return None;
    }
    let (ways, totals): (Vec<_>, Vec<_>) = parts.iter().copied().partition(|(part, _)| names_way(part));
    let sum = |row: usize| {
        if parts.iter().all(|(_, own)| own.text(row).is_empty()) {
            return Some(String::new());
        }
        let sum = ways.iter().try_fold(0_u64, |sum, (_, own)| match own.figure(row) {
            Figure::Whole(votes) => sum.checked_add(votes),
            // A total shows that nothing is missing.
            Figure::Nothing if !totals.is_empty() => Some(sum),
            _ => None,
        })?;
        totals.iter().all(|(_, total)| total.number(row) == sum).then(|| sum.to_string())
    };
    let ((_, first), others) = parts.split_first()?;
    let sums: Vec<String> = (0..first.cells.len()).map(sum).collect::<Option<_>>()?;
    let emptied = others.iter().map(|(_, own)| column(own.at, "", repeat_n("", sums.len())));
    let mut votes = column(first.at, name, sums.iter().map(String::as_str));
    votes.answers = words::is_answer(name);
    Some(emptied.chain([votes]).collect())
}
