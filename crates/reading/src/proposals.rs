//! Finds the columns that may name the choices, and collects readings from the layouts that fit.

use saylau_tally::message::say;

use crate::column::{Column, Groups, Kind};
use crate::forms::{Choice, Proof, Proposal, ballot_a_row, figure_a_row, place_a_row};
use crate::hints::Is;
use crate::table::Table;
use crate::tolerance::{ALL_BUT_SLIPS, FEW, HALF, Tolerance, ratio};
use crate::words::{self, Account, Header, Word};

/// The most rows of a two-column table that is taken for a plain list of candidates.
const MAX_LIST_ROWS: usize = 100;

/// The text columns with no known role: no recognised header, and no codes, dates or links.
fn unknown(table: &Table) -> impl Iterator<Item = &Column> {
    let named = |column: &&Column| {
        column.header.is_none() && column.account.is_none() && !column.coded() && !column.time && !column.holds_links()
    };
    table.of_kind(Kind::Text).filter(named)
}

/// Finds the columns that name each row's choice: candidates, or else lists, or else parties. Empty if there are none.
fn choice(table: &Table) -> Choice<'_> {
    let rows = table.rows();
    let headed = |header: Header| -> Vec<&Column> {
        let names = |column: &&Column| {
            // List numbers repeat; numbers that never do are counts.
            let numbers = || column.coded() || (words::is_header(&column.name) && ratio(column.distinct, rows) <= HALF);
            column.kind == Kind::Text || (column.kind == Kind::Figure && numbers())
        };
        table.columns.iter().filter(|column| column.header == Some(header)).filter(names).collect()
    };
    let (mut named, parties, lists) = (headed(Header::Choice), headed(Header::Party), headed(Header::List));
    let unknown = || unknown(table);
    if !named.is_empty() && named.iter().all(|column| column.coded()) {
        // Look for a column with the names that the codes stand for.
        let by_code = Groups::by(&named[..1], rows);
        let coded = named[0];
        let tells = |column: &&Column| {
            ratio(column.distinct, coded.distinct) > HALF && by_code.determines(column, Tolerance::ButForSlips)
        };
        // One number may mean different candidates in different districts.
        let beside = |column: &&Column| {
            words::name_one_choice(&column.name, &coded.name)
                && Groups::by(&[column], rows).determines(coded, Tolerance::Mostly)
        };
        let said = unknown().find(tells).or_else(|| unknown().find(beside));
        // Prefer party names to bare codes.
        named = said.or(parties.is_empty().then_some(named[0])).into_iter().collect();
    }
    if let Some(party) = parties.first().filter(|_| named.is_empty()) {
        // A column that subdivides the parties, with one party for each value, names the candidates.
        let by_party = Groups::by(&[party], rows);
        let finer = unknown().filter(|column| {
            column.distinct > party.distinct
                && ratio(column.texts.iter().filter(|text| words::account(text).is_some()).count(), column.distinct)
                    < HALF
                && Groups::by(&[column], rows).determines(party, Tolerance::Roughly)
                && !by_party.determines(column, Tolerance::ButForSlips)
        });
        let finer: Vec<&Column> = finer.collect();
        if let Some(best) = finer.iter().max_by_key(|column| column.distinct) {
            // Surnames and first names are adjacent.
            let beside =
                |column: &&&Column| column.at.abs_diff(best.at) < 2 && ratio(column.distinct, best.distinct) > HALF;
            named = finer.iter().filter(beside).copied().collect();
        }
    }
    if let [surname] = named[..] {
        // A first-name column nearly follows from the surname; a column of place names would not.
        let beside = |column: &&Column| {
            column.at.abs_diff(surname.at) == 1
                && Word::Called.is(&column.name)
                && ratio(column.distinct, surname.distinct) > HALF
                && Groups::by(&[surname], rows).determines(column, Tolerance::Loosely)
        };
        if let Some(name) = unknown().find(beside) {
            // If it holds the full name, drop the surname column.
            named.retain(|_| {
                ratio((0..rows).filter(|row| name.text(*row).contains(surname.text(*row))).count(), rows) < HALF
            });
            named.push(name);
        }
        named.sort_by_key(|column| column.at);
    }
    let told = table.named(Header::Choice);
    if !told.is_empty() {
        Choice { named: told, lists: Vec::new() }
    } else if !named.is_empty() {
        Choice { named, lists }
    } else if !lists.is_empty() {
        Choice { named: lists, lists: Vec::new() }
    } else {
        Choice { named: parties, lists: Vec::new() }
    }
}

/// Collects the proposed readings of a table from all layouts that may apply.
pub(crate) fn proposals(table: &Table) -> Vec<Proposal<'_>> {
    // A table is turned so that its rows are places. The header beside their names is that of the candidates.
    let is_turned = table.turned && table.named(Header::Choice).is_empty() && !table.told.says_votes();
    if is_turned || table.told.columns_with(Is::Option).next().is_some() {
        return place_a_row(table);
    }
    let (rows, choice) = (table.rows(), choice(table));
    let unknown = || unknown(table);
    let mut found = if choice.named.is_empty() { Vec::new() } else { figure_a_row(table, &choice, Proof::Headers) };
    if found.iter().any(|proposal| proposal.proof == Proof::Headers) {
        return found;
    }
    // A question shows only a few readings, so put one of each layout near the front.
    let second = found.len().min(1);
    if table.named(Header::Choice).is_empty() && !table.told.says_votes() {
        found.splice(second..second, place_a_row(table));
    }
    let figures = || table.of_kind(Kind::Figure).filter(|column| !column.coded());
    let counts = |column: &Column| column.header == Some(Header::Votes) || column.account == Some(Account::Valid);
    let votes = figures().any(counts) || (table.head.is_empty() && figures().count() == 1);
    if votes && !found.iter().any(|proposal| proposal.proof == Proof::Sums) {
        // There is a votes column, so some other column must name the choices.
        let again = |column: &&Column| column.distinct > 1 && ratio(column.distinct, rows) < ALL_BUT_SLIPS;
        let called = |column: &&Column| Word::Called.is(&column.name);
        let mut texts: Vec<&Column> = unknown().filter(again).collect();
        if texts.is_empty() || unknown().any(|column| called(&column) && !again(&column)) {
            texts = unknown().filter(called).collect();
        }
        if texts.is_empty() {
            texts = unknown().collect();
        }
        let is_votes = |at: &usize| words::is_header(&table.columns[*at].name);
        found.retain(|proposal| !proposal.roles.choices.iter().any(is_votes));
        if !found.iter().any(|proposal| proposal.proof == Proof::Headers) {
            let named = unlabelled_choice_readings(table, &texts);
            found = if named.is_empty() { found } else { named };
        }
    }
    found.extend(ballot_a_row(table));
    found.retain(|proposal| proposal.judged.contests.iter().any(|contest| !contest.options.is_empty()));
    found
}

/// Proposes long readings in which one of these unrecognised text columns names the choices. Each needs the user's
/// confirmation unless the column is the only clear candidate.
fn unlabelled_choice_readings<'t>(table: &'t Table, texts: &[&'t Column]) -> Vec<Proposal<'t>> {
    let rows = table.rows();
    let groups: Vec<Groups> = texts.iter().map(|column| Groups::by(&[column], rows)).collect();
    let coarser = |at: usize| {
        (0..texts.len()).any(|other| {
            groups[other].determines(texts[at], Tolerance::Nearly)
                && !groups[at].determines(texts[other], Tolerance::Nearly)
        })
    };
    // A column of yes and no answers names the choices.
    let answers = |column: &&Column| {
        let said = || column.texts.iter().filter(|text| !words::is_nothing(text));
        // Each place has a row for each answer, so both are equally frequent, unlike the values of a flag.
        let times = |answer: Word| {
            let is: Vec<bool> = column.texts.iter().map(|text| answer.is(text)).collect();
            column.cells.iter().filter(|cell| is[**cell as usize]).count()
        };
        said().filter(|text| words::is_answer(text)).nth(1).is_some()
            && ratio(times(Word::Yes).abs_diff(times(Word::No)), rows) <= FEW
            && said().all(|text| words::is_answer(text) || words::account(text).is_some())
    };
    let finest: Vec<&Column> = match texts.iter().copied().find(answers) {
        Some(column) => vec![column],
        None => (0..texts.len()).filter(|at| !coarser(*at)).map(|at| texts[at]).collect(),
    };
    let mut found = Vec::new();
    let alone = finest.len() == 1;
    let places = table.columns.iter().any(|column| {
        (column.kind == Kind::Text && matches!(column.header, Some(Header::Place | Header::Contest)))
            || (words::is_constituency(&column.name) && column.distinct < column.filled)
    });
    // A short table with only a name and its votes lists candidates.
    let only =
        table.columns.iter().filter(|column| column.kind != Kind::Share && ratio(column.filled, rows) > HALF).count()
            == 2
            && rows <= MAX_LIST_ROWS;
    for column in finest {
        // A `name` column next to a place column holds candidates or parties.
        let clear = alone
            && (((places || only) && Word::Called.is(&column.name))
                || answers(&column)
                || words::names_choice(&column.name));
        for mut proposal in figure_a_row(table, &Choice { named: vec![column], lists: Vec::new() }, Proof::Shape) {
            if !clear {
                proposal.why.get_or_insert_with(|| say!("No header says who the votes are for."));
            }
            found.push(proposal);
        }
    }
    found
}
