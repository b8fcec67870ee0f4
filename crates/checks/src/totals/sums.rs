//! Checks figures that equal the sum of others, or should. None of this changes the reading.

use rustc_hash::FxHashMap;
use saylau_draft::ask::common::correct_file;
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::Request;
use saylau_draft::words::{has, range, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::accounts::adds_up;
use saylau_guess::propose::totals::reading::{self, label};
use saylau_reading::column::{Column, Columns, Figure, Kind};
use saylau_reading::grid::Class;
use saylau_reading::invariants::Misfit;
use saylau_reading::words::{self, is_way};
use saylau_statement::Meaning;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::papers::{Paper, PlaceResult};

/// Asks about a total that is below the votes of its place: it may stand where a candidate's name should. One
/// above them may include other ballots, and is only doubted.
pub(super) fn check_totals(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let (table, facts) = (taken.table, &taken.reading.facts);
    let Some(statement) = &taken.open.statement else { return };
    let is_total = |name: &str| statement.meaning(name) == Some(Meaning::Total);
    let column = statement.open().map(|at| &table.columns[at]).find(|column| taken.is_wide() && is_total(&column.name));
    let are_totals: Vec<bool> = facts.choices.iter().map(|choice| is_total(&choice.text)).collect();
    if column.is_none() && !are_totals.contains(&true) {
        return;
    }
    let (standing, mut votes) = (reading::standing(&taken.reading), FxHashMap::<_, u64>::default());
    let mut totals = FxHashMap::<_, (usize, u64)>::default();
    for fact in &facts.list {
        // A column has a total for each row, and a place may have several rows.
        let (place, row) = ((fact.contest, if column.is_some() { fact.row } else { fact.place }), fact.row as usize);
        if let Some(Figure::Whole(total)) = column.map(|column| column.figure(row)) {
            totals.insert(place, (row, total));
        }
        let all = match () {
            () if are_totals[fact.choice as usize] && column.is_none() => {
                &mut totals.entry(place).or_insert((row, 0)).1
            }
            () if standing.contains(&(fact.contest, fact.choice)) => votes.entry(place).or_default(),
            () => continue,
        };
        *all = all.saturating_add(fact.figure);
    }
    let all = totals.iter().filter_map(|(place, &(row, total))| Some((row, total, *votes.get(place)?)));
    let agree = all.clone().filter(|(_, total, votes)| total == votes).count();
    let is_used = taken.accounts.values().flatten().any(|at| column.is_some_and(|column| column.at == *at));
    let invalid = taken.accounts.get(&Account::Invalid).map(|columns| table.at(columns)).unwrap_or_default();
    let exceeds = |&(row, total, votes): &(usize, u64, u64)| total > votes && total - votes != invalid.sum_in(row);
    let unused = column.map(|column| taken.open.column_option("none", column.at));
    if let Some(((_, total, votes), unused)) =
        all.clone().filter(exceeds).min().zip(unused.clone()).filter(|_| !is_used && 2 * agree > totals.len())
    {
        let missing = sum(all.clone().filter(exceeds).map(|(_, total, votes)| total - votes));
        ledger.doubt(
            Check::TotalDiffers,
            &taken.open.called(),
            say!("a total says {total}, but the votes of its place make {votes}; in most places the two agree"),
            lacks_deciding(missing, taken, papers, request),
            [correct_file(), Answer::new([unused], say!("the votes"))],
        );
    }
    let Some((row, total, votes)) = all.filter(|(_, total, votes)| total < votes).min() else { return };
    let names = &table.columns[taken.reading.roles.choices[0]];
    let unused = unused.unwrap_or_else(|| taken.open.skip_option(names.at, names.text(row)));
    let (file, line) = table.place(table.lines[row]);
    ledger.ask(
        Check::TotalDiffers,
        &format!("{}:{line}", taken.open.files[file].path.display()),
        say!("The total is {total}, and the votes add up to {votes}. Which is right?"),
        [correct_file(), Answer::new([unused], say!("the votes"))],
    );
}

/// A total that neither the votes nor the ballots reach, with the votes and the invalid ballots. Beside invalid ballots
/// it may be either, so the engine is not given it.
pub fn excessive_total(taken: &TableReading) -> Option<(u64, u64, u64)> {
    taken.contests().find_map(|contest| {
        let of = |wanted| contest.accounts.iter().filter(move |(line, _)| *line == wanted).map(|(_, figure)| *figure);
        let (votes, invalid) =
            (sum(contest.options.iter().map(|(.., votes)| *votes)), sum(of(words::Account::Invalid)));
        let total = of(words::Account::Total).min().filter(|total| invalid > 0 && *total > sum([votes, invalid]))?;
        Some((total, votes, invalid))
    })
}

pub(super) fn check_excess(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    if let Some((total, votes, invalid)) = excessive_total(taken) {
        ledger.doubt(
            Check::TotalDiffers,
            &taken.open.called(),
            say!("a total says {total}, but the votes make {votes} and the invalid ballots {invalid}"),
            lacks_deciding(total - votes - invalid, taken, papers, request),
            [correct_file()],
        );
    }
}

/// Doubts the false total of one of several sheets that are added up. Their copy has no total for the engine to check.
pub(super) fn check_sheet(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let Some(Misfit { choice, said, made }) = &taken.reading.misfit else { return };
    let is_of_all = |paper: &Paper| {
        paper.names.iter().zip(&paper.votes).any(|(name, votes)| name == choice && [said, made].contains(&votes))
    };
    if !Paper::of_table(papers, taken).any(is_of_all) {
        let sheet = label(taken);
        ledger.doubt(
            Check::TotalDiffers,
            &taken.open.called(),
            say!("a total in “{sheet}” says {said} for “{choice}”, and its places make {made}"),
            !taken.is_chosen && lacks_deciding(said.abs_diff(*made), taken, papers, request),
            [correct_file()],
        );
    }
}

/// Whether an outcome may depend on the ballots that are `missing` from a table.
fn lacks_deciding(missing: u64, taken: &TableReading, papers: &[Paper], request: &Request) -> bool {
    request.is_unreconciled() && Paper::of_table(papers, taken).any(|paper| paper.depends_on_missing(missing))
}

/// Warns if the row that is taken for the numbers of the columns would change the outcome as station 1.
pub(super) fn check_column_numbers(paper: &Paper, ledger: &mut Ledger) {
    let taken = paper.places[0].taken;
    let (table, stations) = (taken.table, &taken.table.columns[0]);
    let Some(line) = table.head_line.map(|head| head + 1).filter(|line| table.others.contains(&(*line, Class::Header)))
    else {
        return;
    };
    if !taken.is_wide()
        || taken.station != [0]
        || stations.kind != Kind::Figure
        || stations.texts.iter().any(|text| &**text == "1")
    {
        return;
    }
    let position = |name: &&str| {
        (1..).zip(&table.columns).find(|(_, column)| column.name == *name).map_or(0, |(position, _)| position)
    };
    let votes: Vec<u64> =
        paper.names.iter().zip(&paper.votes).map(|(name, votes)| sum([*votes, position(name)])).collect();
    if paper.changes_outcome(&votes, paper.invalid) {
        ledger.remark(
            Check::HeaderOrData,
            say!(
                "line {line} is taken for the numbers of the columns; if it is station 1, move it below another station"
            ),
        );
    }
}

/// Warns if the blank ballots are taken to be among the invalid ones, and no sum shows it.
pub(super) fn check_blank(paper: &Paper, ledger: &mut Ledger) {
    let lacks_sum = |place: &&PlaceResult| !place.taken.has_boxes();
    let blank = sum(paper.places.iter().filter(|place| place.blank > 0).filter(lacks_sum).map(|place| place.blank));
    let Some(taken) = paper.places.iter().find(|place| place.blank > 0).map(|place| place.taken).filter(|_| blank > 0)
    else {
        return;
    };
    let is_open = paper.law.request.is_unreconciled() && !has_blank_as_part(taken);
    if is_open || paper.depends_on_invalid(blank) {
        ledger.remark(Check::InvalidOverlap, match [Account::Invalid, Account::Blank].map(|account| taken.accounts.get(&account)) {
[Some(invalid), Some(blank)] if is_open && !taken.table.turned => {
let option = Argument::column("invalid", range(&[&invalid[..], blank].concat()));
Remark::new(&say!("the blank ballots are taken to be among the invalid ones; if they are not, add {option}"), [option])
}
_ => say!("the blank ballots are taken to be among the invalid ones; if they are not, add them to the invalid ones").into(),
});
    }
}

/// Whether a label, an option or a sum shows that the blank ballots are a part of the invalid ones.
fn has_blank_as_part(TableReading { open, table, reading, accounts, account_rows, .. }: &TableReading) -> bool {
    let is_part = |at: &usize| !open.is_unassigned(*at) || has(&table.columns[*at].name, "of-which");
    accounts.get(&Account::Blank).into_iter().flatten().any(is_part)
        || account_rows.iter().any(|(label, line)| *line == Account::Blank && has(label, "of-which"))
        || (!accounts.contains_key(&Account::Valid) && adds_up(table, reading, accounts))
}

/// Warns of a row whose votes are not the sum of its ways of voting, where most rows' are.
pub(super) fn check_ways(taken: &TableReading, ledger: &mut Ledger) {
    let (table, &[at]) = (taken.table, &taken.reading.roles.votes[..]) else { return };
    let ways: Vec<&Column> = table
        .columns
        .iter()
        .filter(|column| column.at != at && column.kind == Kind::Figure && is_way(&column.name))
        .collect();
    if ways.len() < 2 {
        return;
    }
    let (same, others): (Vec<usize>, Vec<usize>) = (0..table.rows())
        .filter(|row| ways.sum_in(*row) > 0)
        .partition(|row| ways.sum_in(*row) == table.columns[at].number(*row));
    if let Some(&row) = others.first().filter(|_| same.len() > 2 * others.len()) {
        let (votes, parts) = (table.columns[at].number(row), ways.sum_in(row));
        let place = taken.open.line_called(table.lines[row]);
        ledger.remark(Check::TotalDiffers, say!(
            "the row in {place} is counted as {votes}, and its ways of voting add up to {parts} (rows that differ: {})",
            others.len()
        ));
    }
}
