//! The deputies elected from party lists. The record stores each list's candidates in one note and its deputies in
//! another.

use std::collections::BTreeSet;

use saylau_i18n::message::say;
use saylau_tally::election::Election;
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::law::ContestResult;
use saylau_tally::law::deputies::Seating;
use saylau_tally::outcome::{ListSeats, Outcome, Value};
use saylau_tally::text::Id;

use crate::difference::{Difference, difference};
use crate::reading::PROGRAM;
use crate::record::{Edition, Record};

/// The separator between names or positions. Names cannot contain a semicolon.
const SEPARATOR: &str = "; ";

/// Identifies a party list by contest, constituency and option.
type ListKey<'a> = (&'a Id, &'a Id, &'a Id);

fn list_note(code: LaterCode, severity: Severity, (contest, constituency, list): ListKey) -> Finding {
    code.finding(severity)
        .about(contest)
        .with("paper", Value::Text(constituency.to_string()))
        .with("list", list.clone())
}

fn join_items(items: impl IntoIterator<Item = impl ToString>) -> Value {
    Value::Text(items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(SEPARATOR))
}

fn split_items<'f>(note: &'f Finding, key: &str) -> impl Iterator<Item = &'f str> + use<'f> {
    note.text(key).unwrap_or_default().split_terminator(SEPARATOR)
}

/// Creates the note that lists all candidates of a list and the positions of those chosen by the party.
pub fn candidates(key: ListKey, names: &[String], chosen: &BTreeSet<usize>) -> Finding {
    list_note(LaterCode::ListCandidates, Severity::Note, key)
        .with("names", join_items(names))
        .with("chosen", join_items(chosen))
}

/// Creates a note for each list that won seats. Returns no notes if `findings` contains no candidate lists.
pub fn notes<'f>(
    election: &Election,
    edition: &Edition,
    results: &[ContestResult],
    findings: impl Iterator<Item = &'f Finding>,
) -> Vec<Finding> {
    let lists: Vec<&Finding> = findings.filter(|finding| finding.code == LaterCode::ListCandidates.name()).collect();
    let mut notes = Vec::new();
    for (contest, result) in election.contests.iter().zip(results).filter(|_| !lists.is_empty()) {
        let seating = Seating::of(&contest.kind, edition.in_force_from);
        for determination in &result.determinations {
            let Outcome::Seats { seats, .. } = &determination.outcome else { continue };
            for won in seats.iter().filter(|won| won.seats > 0) {
                let key = (&contest.id, &determination.constituency, &won.option);
                notes.push(deputies_note(key, lists.iter().copied().find(|list| is_about(list, key)), won, seating));
            }
        }
    }
    notes
}

fn is_about(note: &Finding, (contest, constituency, list): ListKey) -> bool {
    note.contest.as_ref() == Some(contest)
        && note.text("paper") == Some(constituency.as_str())
        && note.text("list") == Some(list.as_str())
}

fn deputies_note(key: ListKey, list: Option<&Finding>, won: &ListSeats, seating: Seating) -> Finding {
    let candidates = || (1_u64..).zip(list.into_iter().flat_map(|list| split_items(list, "names")));
    let chosen: BTreeSet<u64> =
        list.into_iter().flat_map(|list| split_items(list, "chosen")).flat_map(str::parse).collect();
    let (basis, severity, deputies): (_, _, Vec<_>) = match seating {
        Seating::NotEstablished => ("not-established", Severity::Note, Vec::new()),
        _ if list.is_none() => ("not-given", Severity::Warning, Vec::new()),
        Seating::ListOrder => {
            ("list-order", Severity::Note, candidates().filter(|(position, _)| *position <= won.taken()).collect())
        }
        // Only the party can decide which candidates to drop.
        Seating::PartyChoice if chosen.len() as u64 > won.taken() => ("too-many", Severity::Warning, Vec::new()),
        Seating::PartyChoice if chosen.is_empty() => ("not-chosen", Severity::Note, Vec::new()),
        Seating::PartyChoice => {
            ("party-choice", Severity::Note, candidates().filter(|(position, _)| chosen.contains(position)).collect())
        }
    };
    list_note(LaterCode::ListDeputies, severity, key)
        .with("basis", Value::Text(basis.to_owned()))
        .with("positions", join_items(deputies.iter().map(|(position, _)| position)))
        .with("names", join_items(deputies.iter().map(|(_, name)| name)))
        .with("seats", won.seats)
        .with("open", won.taken() - deputies.len() as u64)
        .with("vacant", won.vacant)
}

/// Returns the note that names the deputies elected from a list.
pub fn of_list<'r>(record: &'r Record, key: ListKey) -> Option<&'r Finding> {
    record.listed(LaterCode::ListDeputies.name()).find(|note| is_about(note, key))
}

/// Returns the list position and name of each deputy in a note from [`of_list`].
pub fn named(note: &Finding) -> impl Iterator<Item = (&str, &str)> {
    split_items(note, "positions").zip(split_items(note, "names"))
}

/// Checks that the recorded deputies follow from the candidate lists and the seats won.
pub(crate) fn validate(record: &Record) -> Option<Difference> {
    let lists = record.listed(LaterCode::ListCandidates.name()).filter(|_| !record.provisional);
    let expected = notes(&record.election, &record.edition, &record.results, lists);
    let found: Vec<&Finding> = record.listed(LaterCode::ListDeputies.name()).collect();
    // Another release may not have supported this seating rule, and so named no deputies.
    let is_valid =
        |note: &&Finding| expected.contains(note) || (record.program != PROGRAM && named(note).next().is_none());
    (expected.len() != found.len() || !found.iter().all(is_valid)).then(|| {
        difference(
            "record.json",
            LaterCode::ListDeputies.name(),
            say!("the names that follow from the lists"),
            say!("others"),
        )
    })
}
