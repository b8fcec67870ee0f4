//! Asks about a name that may be several names in one cell.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_sources::titles::seats_in;
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::rules::CustomRule;

use super::asker::{Confirm, with_option};
use super::question::Answer;
use super::{Asker, Check, listed};
use crate::dictionary::joined::{self, Evidence, Joined, SEPARATORS, SPACE};
use crate::dictionary::names::key;
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::{Shape, Table};

/// The kind of `--confirm` that says that the cells of a column hold several names.
pub(crate) const SEVERAL_NAMES: &str = "several-names";

/// Returns the entry of `confirmed` that says so of `column`.
pub(crate) fn several_names(table: &Table, column: usize) -> String {
    format!("{SEVERAL_NAMES}={}", table.reference(column))
}

/// Returns the seats that the most votes fill in a constituency, if the rule is plurality.
pub(super) fn plurality_seats(contest: &Contest, paper: &Constituency) -> Option<u64> {
    let ContestKind::Custom(CustomRule::Plurality { seats }) = contest.kind else { return None };
    Some(paper.seats.unwrap_or(seats))
}

/// Returns the name on a ballot paper that most likely stands for several.
pub(super) fn find<'p>(paper: &'p Constituency, asker: &Asker) -> Option<Joined<'p>> {
    let names: Vec<&str> = paper.options.iter().map(|option| option.id.as_str()).collect();
    // `Yes, with changes` is one answer.
    let is_one = |name: &&str| words::is_answer(name) || asker.is_confirmed_name(name);
    let known: Vec<&str> = names.iter().copied().filter(is_one).chain(asker.known.iter().map(String::as_str)).collect();
    let names: Vec<&str> = names.into_iter().filter(|name| !words::is_answer(name)).collect();
    joined::find(&names, &known)
}

/// Returns the columns whose cells name candidates, first those that have the title of `contest` as their header.
fn columns_of_names<'t>(contest: &Contest, tables: &'t [Table]) -> Vec<(&'t Table, usize)> {
    let holds_names = |role| matches!(role, Role::Choice | Role::Party | Role::Preference);
    let with_table = |table: &'t Table| table.columns_where(holds_names).into_iter().map(move |column| (table, column));
    let (mut columns, title): (Vec<_>, _) = (tables.iter().flat_map(with_table).collect(), key(contest.id.as_str()));
    columns.sort_by_cached_key(|(table, column)| key(&table.headers[*column]) != title);
    columns
}

/// Returns `true` if the count splits the cells of a column: one has a name and a separator, and is no name itself.
fn is_split(table: &Table, column: usize, paper: &Constituency) -> bool {
    let names: BTreeSet<&str> = paper.options.iter().map(|option| option.id.as_str()).collect();
    let splits = |cell: &str, separator: &str| {
        cell.contains(separator) && cell.split_terminator(separator).all(|part| names.contains(part.trim()))
    };
    let mut cells = table.filled(column).into_iter().filter(|value| !names.contains(value.text.as_ref()));
    cells.any(|value| SEPARATORS.iter().any(|separator| splits(&value.text, separator)))
}

/// How the voters of a contest fill in a column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cells {
    /// Each has whatever one voter ticked.
    Ticked,
    /// Each has the ticked names with a separator that is known.
    Split,
    /// Each is meant to have one name, because the law or a list vote allows no more.
    SingleChoice,
    /// Each has a line of a table of totals, or one rank.
    Labels,
}

/// Returns the evidence from which a name is asked about, or `None` if it never is.
fn needed_evidence(cells: Cells, separator: &str, may_mark_several: bool) -> Option<Evidence> {
    Some(match cells {
        // Nearly every name has a space.
        Cells::Ticked | Cells::Split if separator == SPACE && may_mark_several => Evidence::MovingPart,
        Cells::Ticked | Cells::Split if separator == SPACE => Evidence::AllPairs,
        _ if separator == SPACE => return None,
        Cells::Ticked if may_mark_several || separator == ";" => Evidence::SignOnly,
        Cells::Ticked => Evidence::SharedPart,
        // In `Ash, Rowan; Beech, Lily`, the semicolon shows what the commas are. Parties share words, as
        // `Law and Justice` and `Peace and Justice` do.
        Cells::Split | Cells::SingleChoice => Evidence::MovingPart,
        Cells::Labels if may_mark_several => Evidence::SharedPart,
        Cells::Labels => Evidence::AllPairs,
    })
}

/// Asks if the names that were taken from the files for one ballot paper may be combinations of names.
pub(super) fn check(contest: &Contest, paper: &Constituency, tables: &[Table], asker: &mut Asker) {
    // A header names one candidate.
    if tables.iter().all(|table| table.shape == Some(Shape::Wide)) {
        return;
    }
    let Some(joined) = find(paper, asker) else { return };
    let is_free = matches!(contest.kind, ContestKind::Custom(_)) && !contest.is_of_lists();
    // This spares a search of the cells for each constituency of `Hill, Ann` and `Oak, Bo`.
    if joined.evidence == Evidence::SignOnly && !(is_free && tables.iter().any(Table::contains_ballots)) {
        return;
    }
    let has_it =
        |(table, column): &(&Table, usize)| table.values(*column).iter().any(|own| own.text.contains(joined.cell));
    let Some((table, column)) = columns_of_names(contest, tables).into_iter().find(has_it) else { return };
    let cells = if !table.contains_ballots() || table.roles[column] != Some(Role::Choice) {
        Cells::Labels
    } else if is_split(table, column, paper) {
        Cells::Split
    } else if is_free {
        Cells::Ticked
    } else {
        Cells::SingleChoice
    };
    let may_mark_several = contest.votes_each > 1
        || plurality_seats(contest, paper).is_some_and(|seats| seats > 1)
        || seats_in(&table.headers[column]).is_some_and(|seats| seats > 1);
    if needed_evidence(cells, joined.separator, may_mark_several).is_none_or(|needed| joined.evidence < needed) {
        return;
    }

    let split = several_names(table, column);
    let several = if matches!(cells, Cells::Ticked | Cells::SingleChoice) && !asker.is_confirmed(&split) {
        with_option("confirm", split, msg!("choice-several-names"))
    } else {
        Answer::advice(msg!("hint-separate-names"))
    };
    let confirm = Confirm { subject: &table.reference(column), meaning: msg!("choice-one-name") };
    let (entry, one) = confirm.entry_and_answer(Check::NamesJoined);
    let answers = if is_likely_several(&joined, may_mark_several) { [several, one] } else { [one, several] };
    let place = table.place_of(column, |cell| cell.contains(joined.cell));
    let text = msg!("ask-names-joined", name = joined.cell, names = listed(joined.names()));
    asker.ask_unless(entry, Check::NamesJoined, place, text, answers);
}

fn is_likely_several(joined: &Joined, may_mark_several: bool) -> bool {
    match joined.evidence {
        Evidence::SignOnly => joined.separator != ",",
        Evidence::SharedPart => may_mark_several || joined.separator == ";",
        Evidence::MovingPart => joined.separator != SPACE,
        Evidence::AllPairs => true,
    }
}
