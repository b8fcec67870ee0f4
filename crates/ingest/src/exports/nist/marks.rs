//! Interprets the marks of a NIST record's current snapshot in one contest.
//!
//! A mark counts if the record says that it is allocable. If the record leaves open whether a mark exists or counts,
//! the record is set aside for adjudication. The exception is a file with no decision on any mark, as written by
//! scanners that apply no contest rules: its marks are taken as they are.

use saylau_sources::reason::Reason;
use saylau_tally::finding::Code;

use super::model::{Record, RecordedContest, RecordedSelection, SelectionPosition, Snapshot};
use crate::exports::ballot::{Marks, Verdict, Vote};

/// The facts about the contest and the export that affect how marks are interpreted.
#[derive(Clone, Copy)]
pub(super) struct Rules {
    /// Whether voters rank the choices.
    pub ranked: bool,
    /// Whether the export says of any mark whether it is allocable.
    pub decided: bool,
}

/// Interprets a snapshot's marks in one contest, which may be split over several entries in `contests`. `choice`
/// resolves a selection to its choice index.
pub(super) fn read_marks(
    snapshot: &Snapshot,
    contests: &[&RecordedContest],
    rules: Rules,
    mut choice: impl FnMut(&RecordedSelection) -> Option<usize>,
) -> Result<Marks, Reason> {
    let waits = |status| has_status(status, "needs-adjudication");
    let selections = || contests.iter().flat_map(|contest| &contest.selections);
    if waits(&snapshot.status) || selections().any(|selection| waits(&selection.status)) {
        return Err(Reason::new(Code::NotAdjudicated));
    }
    let mut marks = Marks::default();
    // The lowest rank number of any uncounted mark, and of any uncounted mark for which no reason is given.
    let (mut void, mut unexplained) = (u64::MAX, u64::MAX);
    let mut not_counted = Vec::new();
    for selection in selections() {
        for position in &selection.positions {
            let votes = evaluate_position(selection, position, rules.decided)?;
            if votes == MarkValue::None {
                continue;
            }
            let rank = rank_of(selection, position, rules.ranked)?;
            let MarkValue::Number(number) = votes else {
                marks.voided = true;
                if rules.ranked {
                    not_counted.extend(choice(selection).map(|choice| (rank, choice, votes == MarkValue::Void)));
                }
                void = void.min(rank);
                unexplained = if votes == MarkValue::Void { unexplained } else { unexplained.min(rank) };
                continue;
            };
            let id = selection.contest_selection_id.as_deref().unwrap_or_default();
            let unknown = || Reason::new(Code::ChoiceUnknown).text("choice", id);
            marks.votes.push(Vote { choice: choice(selection).ok_or_else(unknown)?, rank, number });
            marks.undecided |= !rules.decided && position.is_allocable.as_deref() == Some("unknown");
        }
    }
    // A later preference is often not allocable only because its round has not come. A void mark matters if it is part
    // of an overvote or repeats a candidate.
    let all = || {
        marks
            .votes
            .iter()
            .map(|vote| (vote.rank, vote.choice))
            .chain(not_counted.iter().map(|(rank, choice, _)| (*rank, *choice)))
    };
    let conflicts =
        |rank, choice| all().any(|(at, other)| if at == rank { other != choice } else { at < rank && other == choice });
    let seen = not_counted.iter().filter(|(rank, choice, void)| !void || conflicts(*rank, *choice));
    marks.passed_over = seen.map(|(rank, choice, _)| (*rank, Some(*choice))).collect();
    let says = |status: &str| contests.iter().any(|contest| has_status(&contest.status, status));
    let lost = |contest: &&RecordedContest| contest.overvotes.as_ref().is_some_and(|votes| votes.0 != "0");
    // In a ranked contest any rank may be overvoted; an overvote after the first preference is no verdict.
    let first = marks.votes.iter().map(|vote| vote.rank).min().filter(|first| rules.ranked || *first > 1);
    let behind = first.is_some_and(|first| if marks.voided { first < void } else { first == 1 });
    marks.verdict = if (says("overvoted") || contests.iter().any(lost)) && !behind {
        Some(Verdict::Overvoted)
    } else if says("invalidated-rules") && !behind {
        Some(Verdict::Invalid)
    } else {
        None
    };
    // A later round skips an eliminated first preference, which looks exactly like a void one.
    if marks.verdict.is_none() && first.is_some_and(|first| unexplained < first) {
        return Err(Reason::new(Code::NotAdjudicated));
    }
    Ok(marks)
}

/// The snapshot that `CurrentSnapshotId` refers to. Fails unless exactly one matches.
pub(super) fn current_snapshot(record: &Record) -> Result<&Snapshot, Reason> {
    let wanted = record.current_snapshot_id.as_deref();
    let mut found =
        record.snapshots.iter().filter(|snapshot| snapshot.id.is_some() && snapshot.id.as_deref() == wanted);
    match (found.next(), found.next()) {
        (Some(snapshot), None) => Ok(snapshot),
        _ => Err(Reason::new(Code::SnapshotMissing).text("snapshot", wanted.unwrap_or_default())),
    }
}

/// Whether and how a mark position counts.
#[derive(PartialEq)]
enum MarkValue {
    /// There is no mark.
    None,
    /// There is a mark, but it is not allocable or gives zero votes.
    NotCounted,
    /// There is a mark, but a contest rule voids it.
    Void,
    /// There is a mark that counts for this many votes.
    Number(u64),
}

fn has_status(status: &[String], wanted: &str) -> bool {
    status.iter().any(|one| one == wanted)
}

fn unknown_mark(value: &str) -> Reason {
    Reason::new(Code::MarkUnknown).text("cell", value)
}

/// Evaluates one mark position. Fails if it needs adjudication, has an unknown value or gives fractional votes.
fn evaluate_position(
    selection: &RecordedSelection,
    position: &SelectionPosition,
    decided: bool,
) -> Result<MarkValue, Reason> {
    let broken = |status| has_status(status, "invalidated-rules");
    let seen = position.has_indication.as_deref().unwrap_or("unknown");
    let counts = match (position.is_allocable.as_deref(), seen) {
        (Some("yes"), _) | (None, "yes") => true,
        (Some("unknown"), "yes") if !decided => true,
        (Some("no"), _) | (None | Some("unknown"), "no") => false,
        (None | Some("unknown"), "yes" | "unknown") => return Err(Reason::new(Code::NotAdjudicated)),
        (None | Some("unknown"), other) | (Some(other), _) => return Err(unknown_mark(other)),
    };
    if broken(&position.status) || broken(&selection.status) {
        return Ok(if seen == "yes" { MarkValue::Void } else { MarkValue::None });
    }
    let not_counted = if seen == "yes" { MarkValue::NotCounted } else { MarkValue::None };
    if !counts {
        return Ok(not_counted);
    }
    let fraction = position.fractional_votes.as_deref().unwrap_or_default();
    if !fraction.trim_matches(['0', '.']).is_empty() {
        return Err(unknown_mark(fraction));
    }
    let number = position.number_votes.as_deref().unwrap_or("1");
    match number.parse().map_err(|_| unknown_mark(number))? {
        0 => Ok(not_counted),
        number => Ok(MarkValue::Number(number)),
    }
}

/// The rank of a mark. In a ranked contest without an explicit `Rank`, the mark's `Position` is its rank.
fn rank_of(selection: &RecordedSelection, position: &SelectionPosition, ranked: bool) -> Result<u64, Reason> {
    let place = if ranked { position.position.as_ref() } else { None };
    match position.rank.as_ref().or(selection.rank.as_ref()).or(place) {
        Some(rank) => rank.parse().map_err(|_| unknown_mark(rank)),
        None if ranked => Err(Reason::new(Code::NotAdjudicated)),
        None => Ok(1),
    }
}
