//! Long tables with several vote columns: a first and a second vote, two elections, or a contest total.

use saylau_tally::message::say;

use super::Proposal;
use crate::column::Column;
use crate::facts::Fact;
use crate::index;
use crate::invariants::Sums;
use crate::tolerance::{HALF, ratio};

/// Whether a column mostly repeats its number over consecutive rows, as a contest total next to each choice does.
pub(crate) fn repeats_over_rows(column: &Column) -> bool {
    let rows: Vec<usize> = (0..column.cells.len()).filter(|&row| column.number(row) > 0).collect();
    ratio(rows.chunk_by(|one, next| column.number(*one) == column.number(*next)).count(), rows.len()) <= HALF
}

/// Whether two proposals have the same places and contests and neither raises a question, so that they can be merged.
pub(super) fn side_by_side(one: &Proposal, other: &Proposal) -> bool {
    let plain = |proposal: &Proposal| proposal.why.is_none() && proposal.judged.doubts.is_empty();
    plain(one)
        && plain(other)
        && (&one.roles.places, &one.roles.contests) == (&other.roles.places, &other.roles.contests)
        && one.judged.facts.places.rows == other.judged.facts.places.rows
}

/// Merges the proposals for several vote columns into one, prefixing each contest's title with its column's header.
pub(super) fn join<'t>(found: Vec<(&'t Column, Proposal<'t>)>) -> Option<Proposal<'t>> {
    let mut found = found.into_iter().map(|(votes, mut proposal)| {
        for contest in &mut proposal.judged.facts.contests {
            format!("{} {}", votes.name, contest.text).trim().clone_into(&mut contest.text);
        }
        proposal
    });
    let mut all = found.next()?;
    for other in found {
        let facts = &mut all.judged.facts;
        let before = (index(facts.contests.len()), index(facts.choices.len()), index(facts.parts.len()));
        facts.list.extend(other.judged.facts.list.iter().map(|fact| Fact {
            contest: fact.contest + before.0,
            choice: fact.choice + before.1,
            part: fact.part + before.2,
            ..*fact
        }));
        facts.contests.extend(other.judged.facts.contests);
        facts.choices.extend(other.judged.facts.choices);
        facts.parts.extend(other.judged.facts.parts);
        all.judged.contests.extend(other.judged.contests.into_iter().map(|sums| Sums {
            contest: sums.contest + before.0,
            options: sums.options.into_iter().map(|(choice, votes)| (choice + before.1, votes)).collect(),
            accounts: sums.accounts,
        }));
        all.judged.notes.extend(other.judged.notes);
        let known = std::mem::take(&mut all.judged.classes);
        all.judged.classes = other.judged.classes.into_iter().filter(|class| !known.contains(class)).collect();
        all.judged.classes.extend(known);
        all.roles.votes.extend(other.roles.votes);
        all.missing.0 += other.missing.0;
        all.says = say!("{}; and {}", all.says, other.says);
    }
    all.judged.facts.list.sort_by_key(|fact| fact.row);
    Some(all)
}
