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
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::Table;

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

/// Returns the first table and column of choices that have `name` in a cell, whole or between other names.
fn find_column<'t>(name: &str, tables: &'t [Table]) -> Option<(&'t Table, usize)> {
    let holds_names = |role| matches!(role, Role::Choice | Role::Party | Role::Preference);
    let mut columns =
        tables.iter().flat_map(|table| table.columns_where(holds_names).into_iter().map(move |column| (table, column)));
    columns.find(|(table, column)| table.values(*column).iter().any(|value| value.text.contains(name)))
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

/// Asks if the names that were taken from the files for one ballot paper may be combinations of names.
pub(super) fn check(contest: &Contest, paper: &Constituency, tables: &[Table], asker: &mut Asker) {
    let Some(joined) = find(paper, asker) else { return };
    // A header names one candidate.
    let Some((table, column)) = find_column(joined.cell, tables) else { return };
    let is_choice = table.contains_ballots() && table.roles[column] == Some(Role::Choice);
    let may_mark_several = contest.votes_each > 1
        || plurality_seats(contest, paper).is_some_and(|seats| seats > 1)
        || seats_in(&table.headers[column]).is_some_and(|seats| seats > 1);
    // Parties share words, as `Law and Justice` and `Peace and Justice` do. Under the law, a voter marks one name.
    let is_free_choice = is_choice && !contest.is_of_lists() && matches!(contest.kind, ContestKind::Custom(_));
    let is_split = is_choice && is_split(table, column, paper);
    let needed = match is_free_choice {
        false if joined.separator == SPACE => return,
        // In `Ash, Rowan; Beech, Lily`, the semicolon shows what the commas are.
        true if is_split && joined.separator != SPACE => Evidence::MovingPart,
        true if joined.separator == SPACE && may_mark_several => Evidence::MovingPart,
        true if joined.separator == SPACE => Evidence::AllPairs,
        true if may_mark_several || joined.separator == ";" => Evidence::SignOnly,
        true => Evidence::SharedPart,
        false if is_choice => Evidence::MovingPart,
        false if may_mark_several => Evidence::SharedPart,
        false => Evidence::AllPairs,
    };
    if joined.evidence < needed {
        return;
    }

    let (subject, entry) = (table.reference(column), several_names(table, column));
    let can_split = is_choice && !is_split && !asker.is_confirmed(&entry);
    let several = if can_split {
        with_option("confirm", entry, msg!("choice-several-names"))
    } else {
        Answer::advice(msg!("hint-separate-names"))
    };
    let place = table.place_of(column, |cell| cell.contains(joined.cell));
    let text = msg!("ask-names-joined", name = joined.cell, names = listed(joined.names()));
    let confirm = Confirm { subject: &subject, meaning: msg!("choice-one-name") };
    let (entry, one) = confirm.entry_and_answer(Check::NamesJoined);
    let answers = if is_likely_several(&joined, may_mark_several) { [several, one] } else { [one, several] };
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
