//! Checks the voters that a quorum rests on.

use saylau_draft::ask::common::{add_parts, may_be_further_voters};
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::Request;
use saylau_draft::words::votes::names_box;
use saylau_draft::words::{has, has_any, quoted_names, range, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::protocol::lines::{
    counts_absent, counts_voters, labelled, may_count_people, of_voters, voters_in_parts,
};
use saylau_reading::column::{Column, Columns};
use saylau_reading::words::norm;
use saylau_statement::compile::visible;
use saylau_statement::{Basis, Role};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::papers::{Paper, PlaceResult};

/// A figure that is this many times the voters is that of a larger area.
const MAX_VOTERS_PER_ARRIVAL: u64 = 5;

/// Doubts voters whose label says that they stayed away, or that lack a further list.
pub(super) fn check_quorum(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let are_parts = check_lines(taken, request, ledger);
    if !request.has_quorum() || request.hints.voters.is_some() {
        return;
    }
    let mut listed = taken.account_rows.iter().filter(|(_, line)| **line == Account::OnList).map(|(label, _)| label);
    if let Some(label) = listed.find(|label| counts_absent(label)) {
        let question = say!("“{}” is not the number of all who may vote. How many are they?", visible(label));
        return ledger.ask(
            Check::EligibleVoters,
            &taken.open.called(),
            question,
            [Answer::new([all_voters()], say!("all who may vote"))],
        );
    }
    let notes = taken.notes();
    if !are_parts {
        check_further_list(taken, &notes, papers, ledger);
    }
    check_larger(taken, &notes, papers, ledger);
}

/// Doubts the voters if another line or a note has more. It is a question if the ballots are no more than half of that, and
/// either all have voted or the line speaks of the list.
fn check_larger(taken: &TableReading, notes: &[Vec<String>], papers: &[Paper], ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let [paper] = Paper::of_table(papers, taken).collect::<Vec<_>>()[..] else { return };
    let Some(used) = paper.places.iter().map(|place| place.on_list).collect::<Option<Vec<_>>>().map(sum) else {
        return;
    };
    let mut lines = match (&table.at(&roles.choices)[..], &table.at(&roles.votes)[..]) {
        ([names], [figures]) => of_voters(names, figures),
        _ => Vec::new(),
    };
    lines.extend(notes.iter().filter_map(|note| labelled(note)).filter(|(label, _)| counts_voters(label)));
    let Some((line, voters)) = lines
        .into_iter()
        .find(|(_, voters)| (used.saturating_add(1)..used.saturating_mul(MAX_VOTERS_PER_ARRIVAL)).contains(voters))
    else {
        return;
    };
    let (option, ballots) = (Argument::new("voters", voters), paper.ballots());
    if papers.len() == 1 && (ballots == used || (has(line, "lists") && ballots > used / 2)) && ballots <= voters / 2 {
        let question =
            say!("The quorum rests on {used} voters, and “{}” has {voters}. How many may vote?", visible(line));
        let ways = [voters, used].map(|all| Answer::new([Argument::new("voters", all)], Message::default()));
        ledger.ask(Check::EligibleVoters, &taken.open.called(), question, ways);
    } else {
        let text =
            say!("the quorum rests on fewer voters than “{}” has; if these may all vote, add {option}", visible(line));
        ledger.suggest(Check::EligibleVoters, &text, option);
    }
}

/// Doubts voters who stand in several lines without their total. Returns whether there are such lines.
fn check_lines(taken: &TableReading, request: &Request, ledger: &mut Ledger) -> bool {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let ([names], [figures]) = (&table.at(&roles.choices)[..], &table.at(&roles.votes)[..]) else { return false };
    let (parts, has_total) = voters_in_parts(names, figures);
    let is_used = taken.account_rows.values().any(|line| *line == Account::OnList);
    let is_open = !has_total && request.hints.voters.is_none();
    match &parts[..] {
        [_, ..] if is_open && request.has_quorum() => {
            let ways = [
                add_parts([Argument::new("voters", sum(parts.iter().map(|(_, own)| *own)))]),
                Answer::new([all_voters()], say!("all who may vote")),
            ];
            let names = quoted_names(parts.iter().map(|(line, _)| *line));
            ledger.ask(Check::EligibleVoters, &taken.open.called(), say!("Are the voters the sum of {names}?"), ways);
        }
        [_, (other, _), ..] if is_open && is_used => {
            ledger.remark(Check::EligibleVoters, may_be_further_voters(&visible(other)));
        }
        _ => {}
    }
    !parts.is_empty()
}

/// Warns of a line or a sentence about a supplementary list, unless its figure is the one that the quorum rests on.
fn check_further_list(taken: &TableReading, notes: &[Vec<String>], papers: &[Paper], ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let places = || Paper::of_table(papers, taken).flat_map(|paper| &paper.places);
    let is_unused = |figure: u64| figure > 0 && places().all(|place| place.on_list != Some(figure));
    let (names, votes) = (table.at(&roles.choices).pop().filter(|_| !taken.is_wide()), table.at(&roles.votes));
    let rows = names.into_iter().flat_map(|names| (0..table.rows()).map(|row| (names.text(row), votes.sum_in(row))));
    let lines = rows
        .chain(notes.iter().filter_map(|note| labelled(note)))
        .filter(|(label, figure)| has(label, "supplementary") && is_unused(*figure));
    let sentences = notes.iter().flatten().map(String::as_str).filter(|text| may_count_people(text));
    let is_further = |text: &&str| {
        has(text, "supplementary") && !has(text, "of-which") && has_any(text, &["voters", "lists", "unit"])
    };
    if let Some(text) = lines.map(|(label, _)| label).chain(sentences).find(is_further) {
        ledger.remark(Check::EligibleVoters, may_be_further_voters(&visible(text)));
    }
}

/// Doubts a supplementary list of voters that is left out. Unless the other is called the main one, it may include them.
pub(super) fn check_further_column(taken: &TableReading, column: &Column, ledger: &mut Ledger) {
    let (name, Some(listed)) = (&column.name, taken.accounts.get(&Account::OnList)) else { return };
    let is_list = has(name, "supplementary") && (has_any(name, &["voters", "lists"])) && !has(name, "of-which");
    if !is_list
        || column.whole() == 0
        || taken.table.at(listed).iter().any(|own| has(&own.name, "in-all") && !has(&own.name, "main"))
    {
        return;
    }
    let option =
        Argument::column(Role::Account(Account::OnList).option(), range(&[&listed[..], &[column.at]].concat()));
    let main = taken.table.at(listed).into_iter().find(|own| has(&own.name, "main"));
    if let Some(main) = main {
        let names = quoted_names([main.name.as_str(), name]);
        let unused = Answer::new([Argument::column("none", column.at + 1)], say!("only “{}” counts", main.name));
        ledger.ask(
            Check::EligibleVoters,
            &taken.open.called(),
            say!("Are the voters the sum of {names}?"),
            [add_parts([option]), unused],
        );
    } else {
        ledger.remark(Check::EligibleVoters, may_be_further_voters(&visible(name)));
    }
}

/// Doubts the sheet of a further box that has the voters of another. Under a quorum it is a question.
pub(super) fn check_boxes(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let sheets = paper.places.iter().filter(|place| place.on_list > Some(0) && place.station().is_empty());
    let sheets = || sheets.clone().filter_map(|place| Some((place.taken.open.files[place.line().0].sheet()?, place)));
    let repeats = |(sheet, own): &(&str, &PlaceResult)| {
        names_box(sheet) && sheets().any(|(other, place)| other != *sheet && place.on_list == own.on_list)
    };
    let Some((sheet, _)) = sheets().rfind(repeats).filter(|_| request.hints.voters.is_none()) else { return };
    let doubt = say!("“{}” has as many voters as another sheet, and they are added up", visible(sheet));
    if request.has_quorum() {
        let all = Answer::new([all_voters()], say!("all who may vote"));
        ledger.ask(Check::EligibleVoters, &paper.file(), say!("{doubt}. How many may vote?"), [all]);
    } else {
        ledger.remark(Check::EligibleVoters, doubt);
    }
}

/// Doubts voters who are just as many as the ballots in every place: they may be those who came. Under the header `voters`
/// it is a question, and under an undocumented one a warning.
pub(super) fn check_full_turnout(papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let mut places = papers.iter().flat_map(|paper| &paper.places).peekable();
    let Some(&&PlaceResult { taken, .. }) = places.peek() else { return };
    if !request.choices.kind.has_quorum()
        || request.hints.voters.is_some()
        || !places.all(|place| place.on_list == Some(place.ballots()))
    {
        return;
    }
    let has_line = |account| taken.accounts.keys().chain(taken.account_rows.values()).any(|line| *line == account);
    let stated = taken.open.statement.iter().flat_map(|statement| {
        statement.columns(Role::Account(Account::OnList)).into_iter().map(|at| (at, statement.basis(at)))
    });
    match stated.filter(|(_, basis)| *basis != Some(Basis::Proposed)).collect::<Vec<_>>()[..] {
        [] if !has_line(Account::Present) => {
            let text =
                say!("there are as many voters as ballots; if they are only those who came, add {}", all_voters());
            ledger.remark(Check::EligibleVoters, Remark::new(&text, [all_voters()]));
        }
        [(at, Some(Basis::Header))]
            if norm(&taken.table.columns[at].name) == "voters" && !has_line(Account::InBoxes) =>
        {
            let (header, as_is) = (&taken.table.columns[at].name, taken.open.column_option("on_list", at));
            let ways = [
                Answer::new(
                    [all_voters()],
                    say!("those who came; give the number of those who may vote, or a table of them"),
                ),
                Answer::new([as_is], say!("those who may vote, and all of them came")),
            ];
            let question =
                say!("“{header}” equals the ballots in every row, and the quorum depends on it. Whom does it count?");
            ledger.ask(Check::EligibleVoters, &taken.open.called(), question, ways);
        }
        _ => {}
    }
}

fn all_voters() -> Argument {
    Argument::placeholder("voters", "NUMBER")
}
