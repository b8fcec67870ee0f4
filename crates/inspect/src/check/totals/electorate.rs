//! Checks the voters that a quorum rests on, and the places that seem to have all of them or no ballots.

use std::ops::RangeInclusive;

use saylau_columns::words::is_way;
use saylau_reading::column::Columns;
use saylau_statement::Basis;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::papers::{Paper, PlaceResult, SLIP_ONE_IN};
use super::places::has_ballots;
use crate::Role;
use crate::ask::common::{may_be_further_voters, may_be_total};
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Remark};
use crate::check::copies::Report;
use crate::check::law::sum;
use crate::propose::totals::reading::{TableReading, label};
use crate::request::Request;
use crate::request::choices::DraftKind;
use crate::state::protocol::lines::{counts_absent, labelled, may_count_people, of_voters, voters_in_parts};
use crate::words::wording::quoted_names;
use crate::words::{has, has_digit};

/// Percentages may be rounded up or down.
const ROUNDED_PERCENTAGES: RangeInclusive<u64> = 98..=102;

/// Doubts voters whose label says that they stayed away, that are just as many as the ballots, or that lack a further list.
pub(super) fn check_quorum(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let are_parts = check_lines(taken, request, ledger);
    if are_parts || !request.has_quorum() || request.hints.voters.is_some() {
        return;
    }
    let option = || Argument::new("voters", "NUMBER").with_placeholder();
    let mut listed = taken.account_rows.iter().filter(|(_, line)| **line == Account::OnList).map(|(label, _)| label);
    if let Some(label) = listed.find(|label| counts_absent(label)) {
        let question = say!("“{}” is not the number of all who may vote. How many are they?", visible(label));
        return ledger.ask(&taken.open.called(), question, [Answer::new([option()], say!("all who may vote"))]);
    }
    let is_stated = taken.open.statement.as_ref().is_some_and(|statement| {
        statement.columns(Role::Account(Account::OnList)).iter().any(|at| statement.basis(*at) != Some(Basis::Proposed))
    });
    let mut places = Paper::of_table(papers, taken).flat_map(|paper| &paper.places).peekable();
    let is_full = |place: &PlaceResult| place.on_list == Some(sum([place.votes(), place.invalid]));
    let has_present = taken.accounts.keys().chain(taken.account_rows.values()).any(|line| *line == Account::Present);
    if request.choices.kind != DraftKind::Custom
        && !(is_stated || has_present)
        && places.peek().is_some()
        && places.all(is_full)
    {
        let text = say!("there are as many voters as ballots; if they are only those who came, add {}", option());
        ledger.remark(Remark::new(&text, [option()]));
    }
    check_further_list(taken, papers, ledger);
}

/// Doubts voters who stand in several lines without their total, or beside a line with more. Returns whether they stand in
/// parts.
fn check_lines(taken: &TableReading, request: &Request, ledger: &mut Ledger) -> bool {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let ([names], [figures]) = (&table.at(&roles.choices)[..], &table.at(&roles.votes)[..]) else { return false };
    let ((parts, has_total), all) = (voters_in_parts(names, figures), of_voters(names, figures));
    let used = all.iter().find(|(line, _)| taken.account_rows.get(*line) == Some(&Account::OnList));
    let is_open = !has_total && request.hints.voters.is_none();
    let larger = used.and_then(|(_, used)| all.iter().find(|(_, other)| other > used));
    match (&parts[..], larger) {
        ([_, ..], _) if is_open && request.has_quorum() => {
            let ways = [
                Answer::new(
                    [Argument::new("voters", sum(parts.iter().map(|(_, own)| *own)))],
                    say!("yes, add them up"),
                ),
                Answer::new([Argument::new("voters", "NUMBER").with_placeholder()], say!("all who may vote")),
            ];
            let names = quoted_names(parts.iter().map(|(line, _)| *line));
            ledger.ask(&taken.open.called(), say!("Are the voters the sum of {names}?"), ways);
        }
        ([_, (other, _), ..], _) if is_open && used.is_some() => ledger.remark(may_be_further_voters(&visible(other))),
        ([], Some((line, voters))) if is_open && request.has_quorum() => {
            let option = Argument::new("voters", voters);
            let text = say!(
                "the quorum rests on fewer voters than “{}” has; if these may all vote, add {option}",
                visible(line)
            );
            ledger.remark(Remark::new(&text, [option]));
        }
        _ => {}
    }
    !parts.is_empty()
}

/// Warns of a line or a sentence about a supplementary list, unless its figure is the one that the quorum rests on.
fn check_further_list(taken: &TableReading, papers: &[Paper], ledger: &mut Ledger) {
    let (table, roles, notes) = (taken.table, &taken.reading.roles, taken.notes());
    let places = || Paper::of_table(papers, taken).flat_map(|paper| &paper.places);
    let is_unused = |figure: u64| figure > 0 && places().all(|place| place.on_list != Some(figure));
    let (names, votes) = (table.at(&roles.choices).pop().filter(|_| !taken.is_wide()), table.at(&roles.votes));
    let rows = names.into_iter().flat_map(|names| (0..table.rows()).map(|row| (names.text(row), votes.sum_in(row))));
    let lines = rows
        .chain(notes.iter().filter_map(|note| labelled(note)))
        .filter(|(label, figure)| has(label, "supplementary") && is_unused(*figure));
    let sentences = notes.iter().flatten().map(String::as_str).filter(|text| may_count_people(text));
    let is_further = |text: &&str| {
        has(text, "supplementary")
            && !has(text, "of-which")
            && ["voters", "lists", "unit"].iter().any(|meaning| has(text, meaning))
    };
    if let Some(text) = lines.map(|(label, _)| label).chain(sentences).find(is_further) {
        ledger.remark(may_be_further_voters(&visible(text)));
    }
}

/// Under the law, doubts a place that may be the sum of the others, and one that may not have reported.
pub(super) fn check_places(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    if request.choices.kind == DraftKind::Custom || paper.places[0].taken.reading.facts.ballots {
        return;
    }
    check_largest(paper, request, ledger);
    check_percentages(paper, ledger);
    let silent =
        || paper.places.iter().filter(|place| place.votes() == 0 && place.invalid == 0 && place.on_list > Some(0));
    let voters = sum(silent().filter_map(|place| place.on_list));
    if let Some(place) = silent().next().filter(|_| request.is_unreconciled() && paper.depends_on_missing(voters)) {
        ledger.remark(say!(
            "{} has voters and no ballots; if it has not reported, the outcome may still change",
            place.called()
        ));
    }
}

/// Warns of a place with about 100 votes and under half the turnout of any other.
fn check_percentages(paper: &Paper, ledger: &mut Ledger) {
    let turnout = |place: &PlaceResult| place.votes().saturating_mul(100).checked_div(place.on_list?);
    let mut all: Vec<_> = paper.places.iter().filter_map(|place| Some((turnout(place)?, place))).collect();
    all.sort_by_key(|(turnout, _)| *turnout);
    if let [(lowest, place), (next, _), _, ..] = all[..]
        && lowest < next / 2
        && ROUNDED_PERCENTAGES.contains(&place.votes())
        && !has_ballots(place)
    {
        ledger.remark(say!("the figures of {} may be percentages, and are counted as votes", place.called()));
    }
}

/// It is a question if the largest place has the voters of all others and nearly their votes. Beside numbered stations,
/// one without a number that has nearly as many votes or more gets a warning.
fn check_largest(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let Some(whole) = paper.places.iter().max_by_key(|place| place.votes()).filter(|_| paper.places.len() > 2) else {
        return;
    };
    let others = || paper.places.iter().filter(|place| !std::ptr::eq(*place, whole));
    let name = |place: &PlaceResult| {
        let file = || Some(place.taken.table.file_column()?.text(place.row));
        place.station().pop().or_else(file).map_or_else(|| label(place.taken), str::to_owned)
    };
    let (own, rest) = (name(whole), sum(others().map(PlaceResult::votes)));
    let slips = sum(paper.votes_in(whole).iter().zip(&paper.votes).map(|(own, all)| own.abs_diff(all - own)));
    let is_told = request.hints.explains(&own) || request.choices.told().any(|told| told.names_files());
    // A sum without a slip is known as such.
    if slips == 0
        || whole.votes() < rest - rest / SLIP_ONE_IN
        || is_told
        || has_digit(&own)
        || is_way(&own)
        || has(&own, "way")
    {
        return;
    }
    let report = (paper, whole);
    let skip = report.without_file().or_else(|| Some(Answer::new([report.without_rows()?], say!("leave it out"))));
    let voters = others().map(|place| place.on_list).collect::<Option<Vec<_>>>().map(sum);
    if request.is_unreconciled() && whole.on_list.is_some() && whole.on_list == voters && slips <= rest / SLIP_ONE_IN {
        let stays = report.as_its_own().unwrap_or_else(|| Argument::column("station", "file"));
        let ways = [Answer::advice(say!("Correct the file."))].into_iter().chain(skip);
        let question =
            say!("“{}” has the voters of all other places, and nearly their votes. Is it their total?", visible(&own));
        ledger.ask(&whole.taken.open.called(), question, ways.chain([Answer::new([stays], say!("count all rows"))]));
    } else if slips <= rest / SLIP_ONE_IN || others().all(|place| has_digit(&name(place))) {
        ledger.remark(may_be_total(&own));
    }
}
