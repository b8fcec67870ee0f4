//! Describes a margin in one sentence: the lead in votes, and what a few ballots would have changed.

use std::collections::BTreeMap;

use saylau_tally::comparisons::Change;
use saylau_tally::count::Count;
use saylau_tally::election::{Constituency, Role};
use saylau_tally::law::Margin;
use saylau_tally::outcome::{Determination, ListSeats, Outcome, QuestionKind};
use saylau_tally::text::Id;

use crate::view::contest::vote_comparisons;
use crate::view::list_results::ListResults;
use crate::view::lookup;
use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Values, Words, key, tr};

/// The lead of one option over another.
pub(crate) struct Lead<'r> {
    first: &'r Id,
    second: &'r Id,
    pub(crate) votes: u64,
    /// Whether the lead decides the last of several seats.
    last_seat: bool,
}

impl<'r> Lead<'r> {
    /// Returns the lead of the last winner over the first loser in a plurality contest.
    pub(crate) fn new(constituency: &'r Constituency, count: &Count, determination: &Determination) -> Option<Self> {
        let Outcome::Elected { elected } = &determination.outcome else { return None };
        if determination.steps.last()?.key != "most-votes-elected" {
            return None;
        }
        let options = constituency.options.iter().zip(&count.votes);
        let (won, lost): (Vec<_>, Vec<_>) = options
            .filter(|(option, _)| matches!(option.role, Role::Contender | Role::WriteIn | Role::No))
            .partition(|(option, _)| elected.contains(&option.id));
        let (first, least) = won.into_iter().min_by_key(|(_, votes)| **votes)?;
        let (second, most) = lost.into_iter().max_by_key(|(_, votes)| **votes)?;
        let votes = least.checked_sub(*most).filter(|votes| *votes > 0)?;
        Some(Self { first: &first.id, second: &second.id, votes, last_seat: elected.len() > 1 })
    }

    pub(crate) fn describe(&self, names: &Names, words: &Words) -> String {
        let key = if self.last_seat { key!("close-last-seat") } else { key!("close-ahead") };
        let values =
            Values::default().text("first", names.option(self.first)).text("second", names.option(self.second));
        words.say(key, &values.number("votes", self.votes, words))
    }
}

/// A ballot paper with its figures and outcome.
#[derive(Clone, Copy)]
pub(crate) struct DecidedPaper<'a> {
    pub constituency: &'a Constituency,
    pub count: &'a Count,
    pub determination: &'a Determination,
}

/// Describes the closest margin of a constituency. Returns the gap in votes, if it can be expressed in votes, and a
/// sentence.
pub(crate) fn describe_closest(
    DecidedPaper { constituency, count, determination }: DecidedPaper,
    margin: &Margin,
    names: &Names,
    words: &Words,
) -> (Option<u64>, String) {
    let votes = |option| count.votes.get(lookup::option_index(constituency, option)?).copied();
    let lead = match &margin.change {
        Change::Place { from, to } => {
            let several = matches!(&determination.outcome, Outcome::Elected { elected } if elected.len() > 1);
            let ahead = votes(from).zip(votes(to));
            let ahead = ahead.and_then(|(from, to)| from.checked_sub(to));
            ahead.map(|votes| {
                (votes, Lead { first: from, second: to, votes, last_seat: several }.describe(names, words))
            })
        }
        Change::BelowBar { option } | Change::OverBar { option } => {
            votes(option).and_then(|votes| distance_to_threshold(determination, option, votes)).map(|(met, votes)| {
                let values = Values::default().text("option", names.option(option)).number("votes", votes, words);
                (votes, words.say(if met { key!("close-over-bar") } else { key!("close-below-bar") }, &values))
            })
        }
        Change::Seat { .. } | Change::Regions | Change::Quorum | Change::Nobody => None,
    };
    let change = describe_alternative(&determination.outcome, margin, names, words);
    let then = tr!(words, "close-would", ballots = margin.ballots, change);
    match lead {
        Some((votes, lead)) => (Some(votes), tr!(words, "close-line", lead, then)),
        None => (None, tr!(words, "sentence", text = then)),
    }
}

/// Returns whether `votes` reach the threshold, and their distance from the number required.
fn distance_to_threshold(determination: &Determination, option: &Id, votes: u64) -> Option<(bool, u64)> {
    let comparison = ListResults::new(determination)
        .list_threshold(option)
        .into_iter()
        .chain(vote_comparisons(determination))
        .find(|comparison| comparison.part == votes)?;
    Some((comparison.met, votes.abs_diff(comparison.bar.least(comparison.whole)?)))
}

/// Describes the outcome that a margin would produce, as the end of a sentence that starts with the number of ballots.
fn describe_alternative(before: &Outcome, margin: &Margin, names: &Names, words: &Words) -> String {
    let options = |key: &str, ids: &[Id]| words.say(key, &names.option_values(ids));
    match &margin.outcome {
        Outcome::Elected { elected } => {
            let already = if let Outcome::Elected { elected } = before { &elected[..] } else { &[] };
            let new: Vec<Id> = elected.iter().filter(|winner| !already.contains(winner)).cloned().collect();
            options(
                if names.are_answers() { key!("would-answer") } else { key!("would-elect") },
                if new.is_empty() { elected } else { &new },
            )
        }
        Outcome::Runoff { between } => options(key!("would-runoff"), between),
        Outcome::RepeatElection => tr!(words, "would-repeat"),
        Outcome::NotElected => tr!(words, "would-elect-nobody"),
        Outcome::Seats { seats, .. } => {
            let moved = if let Outcome::Seats { seats: were, .. } = before { moved_seat(were, seats) } else { None };
            match moved {
                Some((from, to)) => tr!(words, "would-move-seat", from = names.option(from), to = names.option(to)),
                None => tr!(words, "would-seats", list = wording::seats(seats, names)),
            }
        }
        Outcome::NotDistributed => tr!(words, "would-no-list"),
        Outcome::NotValid => tr!(words, "would-not-valid"),
        Outcome::Adopted => tr!(words, "would-adopt"),
        Outcome::NotAdopted => tr!(words, "would-reject"),
        // A question of interpretation or a missing figure is not a tie.
        Outcome::Unresolved { question } => match question.kind {
            QuestionKind::Reading | QuestionKind::MissingFigure => tr!(words, "would-open"),
            _ => tr!(words, "would-tie"),
        },
        Outcome::Leads { .. } | Outcome::Figures => tr!(words, "would-change"),
    }
}

/// Returns the list that would lose a seat and the list that would gain it, if that is the only change.
fn moved_seat<'s>(before: &'s [ListSeats], after: &'s [ListSeats]) -> Option<(&'s Id, &'s Id)> {
    let mut changed: BTreeMap<&Id, (u64, u64)> = before.iter().map(|list| (&list.option, (list.taken(), 0))).collect();
    for list in after {
        changed.entry(&list.option).or_default().1 = list.taken();
    }
    changed.retain(|_, (was, is)| was != is);
    let lost = changed.iter().find(|(_, (was, is))| *was == is + 1);
    let won = changed.iter().find(|(_, (was, is))| was + 1 == *is);
    if changed.len() == 2 { lost.zip(won).map(|((from, _), (to, _))| (*from, *to)) } else { None }
}
