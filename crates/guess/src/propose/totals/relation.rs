//! Decides whether the titles and figures of tables show how they belong together.

use std::collections::BTreeSet;
use std::slice::from_ref;

use saylau_draft::ask::common::{add_up, count_only, each_sheet_alone, leave_out};
use saylau_draft::ask::{Answer, Argument};
use saylau_draft::request::{DraftChoices, is_one_contest};
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::names_place;
use saylau_draft::words::{count_distinct, header_role, sum};
use saylau_reading::words::Word;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use crate::count::totals::expected_votes;
use crate::propose::totals::reading::{TableReading, label};
use crate::propose::totals::sheets;
use crate::propose::totals::stations::Copied;
use crate::propose::vote_names::name_different_votes;

/// A summary has half of the votes in all tables, and with a slip still more than this.
const SUMMARY_PERCENT: u128 = 45;

/// Whether the titles and figures of the tables in a sheet bear out that they are added up, or that they are not.
pub fn are_explained(tables: &[TableReading], choices: &DraftChoices) -> bool {
    if tables.iter().filter_map(|taken| taken.open.files[0].cut.as_ref()).any(|table| !table.is_titled) {
        false
    } else if sheets::are_places(tables, choices) || is_one_contest(choices) {
        are_evident_places(
            &tables.iter().filter(|taken| !sheets::is_summary(&label(taken))).collect::<Vec<_>>(),
            choices,
        )
    } else {
        name_different_votes(&tables.iter().map(label).collect::<Vec<_>>(), choices) || are_whole_votes(tables)
    }
}

/// Whether tables are stations, or else are named as places or have their own voters. Of those, none may be a part of
/// another, of another year, or large enough to be the sum of the rest.
fn are_evident_places(tables: &[&TableReading], choices: &DraftChoices) -> bool {
    let labels = || tables.iter().map(|taken| label(taken));
    let votes: Vec<u64> = tables.iter().map(|taken| sum(expected_votes(from_ref(taken), false).concat())).collect();
    let all = u128::from(sum(votes.iter().copied()));
    let may_be_sum = |own: &u64| tables.len() > 2 && 100 * u128::from(*own) > SUMMARY_PERCENT * all;
    let electorates: BTreeSet<u64> = tables.iter().filter_map(|taken| total(taken, Account::OnList)).collect();
    let levels: Vec<_> = labels().map(|label| header_role(&label.to_lowercase())).collect();
    // Of two, one may lie within the other, and the voters of questions may differ by a few.
    let are_named = labels().all(|label| names_place(&label)) && !matches!(levels[..], [one, other] if one != other);
    let have_own_voters = tables.len() > 2 && electorates.len() == tables.len() && !choices.answers();
    sheets::have_own_numbers(tables.iter().copied())
        || ((are_named || have_own_voters)
            && !labels().any(|label| sheets::may_be_occasion(&label) || Word::Remark.begins(&label))
            && !votes.iter().any(may_be_sum))
}

/// Whether each table has its own candidates, and its own numbers of voters and ballots. A further page of one table
/// repeats those or has the rest of them.
fn are_whole_votes(tables: &[TableReading]) -> bool {
    let figures = |taken: &TableReading| {
        let own = [Account::OnList, Account::InBoxes, Account::Invalid].map(|account| total(taken, account));
        (own != [None; 3] && taken.mistaken.is_empty() && !sheets::is_station(taken)).then_some(own)
    };
    let all: BTreeSet<_> = tables.iter().filter_map(figures).collect();
    let kinds: BTreeSet<_> = all.iter().map(|own| own.map(|figure| figure.is_some())).collect();
    [sheets::by_candidates(tables).len(), all.len()] == [tables.len(); 2] && kinds.len() == 1
}

/// The sum of an account over the places of a table, if all have it.
fn total(taken: &TableReading, account: Account) -> Option<u64> {
    let stations = Copied::of_table(taken).into_iter().flat_map(|contest| contest.stations);
    stations.map(|(_, count)| count.account(account)).collect::<Option<Vec<_>>>().map(sum)
}

/// The answers to whether sheets are parts of one vote.
pub fn ways_to_count(results: &[TableReading], choices: &DraftChoices) -> Vec<Answer> {
    let labels = || results.iter().map(label);
    let mut ways = vec![add_up()];
    ways.extend((!is_one_contest(choices)).then(each_sheet_alone));
    let has_runoff = count_distinct(labels().map(|label| round_named(&label) == Some(true))) > 1;
    ways.extend((has_runoff && choices.may_have_runoff()).then(with_runoff));
    ways.extend(labels().take(MAX_OFFERED).map(|sheet| count_only("sheet", &sheet)));
    ways.extend(labels().take(MAX_OFFERED).filter(|_| results.len() > 2).map(|sheet| leave_out("sheet", &sheet)));
    ways
}

pub fn with_runoff() -> Answer {
    Answer::new([Argument::placeholder("second-date", "DAY")], say!("count both rounds; give the day of the runoff"))
}

/// The most contests or sheets that a question offers.
pub const MAX_OFFERED: usize = 8;
