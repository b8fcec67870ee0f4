//! The deputies of the party lists, by name. The record holds each list as a note, and who takes its seats as another.

use std::collections::BTreeSet;

use saylau_tally::election::Election;
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::law::ContestResult;
use saylau_tally::law::deputies::Seating;
use saylau_tally::message::say;
use saylau_tally::outcome::{ListSeats, Outcome, Value};
use saylau_tally::text::Id;

use crate::difference::{Difference, difference};
use crate::reading::PROGRAM;
use crate::record::{Edition, Record};

/// What stands between two names or positions. No name has a semicolon.
const BETWEEN: &str = "; ";

/// A list on a ballot paper: the contest, the constituency and the option.
type ListAt<'a> = (&'a Id, &'a Id, &'a Id);

fn note(code: LaterCode, severity: Severity, (contest, constituency, list): ListAt) -> Finding {
    code.finding(severity)
        .about(contest)
        .with("paper", Value::Text(constituency.to_string()))
        .with("list", list.clone())
}

fn joined(items: impl IntoIterator<Item = impl ToString>) -> Value {
    Value::Text(items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(BETWEEN))
}

fn items<'f>(note: &'f Finding, key: &str) -> impl Iterator<Item = &'f str> + use<'f> {
    note.text(key).unwrap_or_default().split_terminator(BETWEEN)
}

/// The note with all candidates of a list, and the positions of those whom the party chose.
pub fn candidates(at: ListAt, names: &[String], chosen: &BTreeSet<usize>) -> Finding {
    note(LaterCode::ListCandidates, Severity::Note, at).with("names", joined(names)).with("chosen", joined(chosen))
}

/// A note for each list with seats, if the `findings` have the candidates of any list.
pub fn notes<'f>(
    election: &Election,
    edition: &Edition,
    results: &[ContestResult],
    findings: impl Iterator<Item = &'f Finding>,
) -> Vec<Finding> {
    let lists: Vec<&Finding> = findings.filter(|one| one.code == LaterCode::ListCandidates.name()).collect();
    let mut notes = Vec::new();
    for (contest, result) in election.contests.iter().zip(results).filter(|_| !lists.is_empty()) {
        let seating = Seating::of(&contest.kind, edition.in_force_from);
        for decided in &result.determinations {
            let Outcome::Seats { seats, .. } = &decided.outcome else { continue };
            for won in seats.iter().filter(|won| won.seats > 0) {
                let at = (&contest.id, &decided.constituency, &won.option);
                notes.push(seated(at, lists.iter().copied().find(|list| is_about(list, at)), won, seating));
            }
        }
    }
    notes
}

fn is_about(note: &Finding, (contest, constituency, list): ListAt) -> bool {
    note.contest.as_ref() == Some(contest)
        && note.text("paper") == Some(constituency.as_str())
        && note.text("list") == Some(list.as_str())
}

fn seated(at: ListAt, list: Option<&Finding>, won: &ListSeats, seating: Seating) -> Finding {
    let all = || (1_u64..).zip(list.into_iter().flat_map(|list| items(list, "names")));
    let chosen: BTreeSet<u64> = list.into_iter().flat_map(|list| items(list, "chosen")).flat_map(str::parse).collect();
    let (basis, severity, named): (_, _, Vec<_>) = match seating {
        Seating::NotEstablished => ("not-established", Severity::Note, Vec::new()),
        _ if list.is_none() => ("not-given", Severity::Warning, Vec::new()),
        Seating::ListOrder => ("list-order", Severity::Note, all().filter(|(at, _)| *at <= won.taken()).collect()),
        // Only the party can say which of them gives way.
        Seating::PartyChoice if chosen.len() as u64 > won.taken() => ("too-many", Severity::Warning, Vec::new()),
        Seating::PartyChoice if chosen.is_empty() => ("not-chosen", Severity::Note, Vec::new()),
        Seating::PartyChoice => ("party-choice", Severity::Note, all().filter(|(at, _)| chosen.contains(at)).collect()),
    };
    note(LaterCode::ListDeputies, severity, at)
        .with("basis", Value::Text(basis.to_owned()))
        .with("positions", joined(named.iter().map(|(position, _)| position)))
        .with("names", joined(named.iter().map(|(_, name)| name)))
        .with("seats", won.seats)
        .with("open", won.taken() - named.len() as u64)
        .with("vacant", won.vacant)
}

/// The note that says who takes the seats of a list.
pub fn of_list<'r>(record: &'r Record, at: ListAt) -> Option<&'r Finding> {
    record.listed(LaterCode::ListDeputies.name()).find(|note| is_about(note, at))
}

/// The deputies that such a note names, each after the position in the list.
pub fn named(note: &Finding) -> impl Iterator<Item = (&str, &str)> {
    items(note, "positions").zip(items(note, "names"))
}

/// The names must follow from the lists and the seats.
pub(crate) fn misfit(record: &Record) -> Option<Difference> {
    let lists = record.listed(LaterCode::ListCandidates.name()).filter(|_| !record.provisional);
    let due = notes(&record.election, &record.edition, &record.results, lists);
    let found: Vec<&Finding> = record.listed(LaterCode::ListDeputies.name()).collect();
    // Another release may have known less of the law.
    let fits = |note: &&Finding| due.contains(note) || (record.program != PROGRAM && named(note).next().is_none());
    (due.len() != found.len() || !found.iter().all(fits)).then(|| {
        difference(
            "record.json",
            LaterCode::ListDeputies.name(),
            say!("the names that follow from the lists"),
            say!("others"),
        )
    })
}
