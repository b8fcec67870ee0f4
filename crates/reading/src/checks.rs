//! The registry of checks that can turn a reading into a question. Each question carries the name of its check, so one
//! can measure how often a check prevents a wrong answer and how often it asks in vain. A new check should come with
//! files from three publishers; a quirk of one publisher belongs in a profile.

use saylau_tally::message::Message;

use self::CheckFn::{Any, Long, Open, Wide};
use crate::forms::Proposal;
use crate::invariants::Doubt;
use crate::objections::{any, long, registered, wide};
use crate::table::Table;
use crate::{files, rivals};

/// A named check of a proposed reading.
struct Check {
    name: &'static str,
    run: CheckFn,
}

/// The function behind a check, tagged with the readings it applies to.
enum CheckFn {
    /// An objection that applies to every reading.
    Any(fn(&Table, &Proposal) -> Option<Message>),
    /// An objection to a long table (a row per choice); `Wide` is for a row per place. Both are skipped if the user
    /// named the vote columns.
    Long(fn(&Table, &Proposal) -> Option<Message>),
    Wide(fn(&Table, &Proposal) -> Option<Message>),
    /// A doubt: a question with answers that may give different results.
    Open(fn(&Table, &Proposal) -> Option<Doubt>),
}

/// The check name reported when a table has no reading at all.
pub(crate) const NO_READING: &str = "no-reading";
/// The check name reported when a table has several equally good readings.
pub const SEVERAL_READINGS: &str = "several-readings";
/// The check name reported for doubts that arise while figures are gathered and tested against the invariants.
pub(crate) const INVARIANTS: &str = "invariants";

/// The check name reported when some places may be totals of others.
pub const SUMS_OF_PLACES: &str = "sums-of-places";

const FORM: &str = "form";
const NO_WHOLE_NUMBERS: &str = "no-whole-numbers";

/// All checks in order of priority: only the first objection found is reported.
const CHECKS: &[Check] = &[
    Check { name: FORM, run: Any(|_, proposal| proposal.why.clone()) },
    Check { name: "lost-letters", run: Any(any::garbled_names) },
    Check { name: "no-header", run: Any(any::no_header) },
    Check { name: "mostly-empty", run: Any(any::mostly_empty) },
    Check { name: "fractions", run: Any(any::fractions) },
    Check { name: "many-set-aside", run: Any(any::many_set_aside) },
    Check { name: SUMS_OF_PLACES, run: Any(|_, proposal| proposal.judged.open.clone()) },
    Check { name: "too-large", run: Any(any::too_large) },
    Check { name: "crowd", run: Any(any::too_many_candidates) },
    Check { name: "same-for-all", run: Long(long::same_for_all) },
    Check { name: "repeated", run: Long(long::repeated) },
    Check { name: "flags", run: Long(long::flags) },
    Check { name: "other-votes", run: Long(long::other_votes) },
    Check { name: "other-ways", run: Long(long::other_voting_methods) },
    Check { name: "lacks-rivals", run: Long(long::winner_may_be_missing) },
    Check { name: "unopposed", run: Long(long::unopposed) },
    Check { name: "two-tables", run: Long(long::two_tables) },
    Check { name: "interleaved", run: Long(long::interleaved) },
    Check { name: "other-totals", run: Long(long::shares_of_different_totals) },
    Check { name: "registered-in-rows", run: Long(registered) },
    Check { name: "ranks", run: Wide(wide::ranks) },
    Check { name: "ages", run: Wide(wide::ages) },
    Check { name: "counts-voters", run: Wide(wide::counts_voters) },
    Check { name: "above-voters", run: Wide(wide::above_voters) },
    Check { name: "called-votes", run: Wide(wide::ignores_vote_columns) },
    Check { name: "nobody-away", run: Wide(wide::full_turnout) },
    Check { name: "no-total", run: Wide(wide::total_may_be_choice) },
    Check { name: "rows-of-people", run: Wide(wide::rows_of_people) },
    Check { name: "by-rank", run: Wide(wide::looks_like_winner_and_runner_up) },
    Check { name: "numbered", run: Wide(wide::numbered_headers) },
    Check { name: NO_WHOLE_NUMBERS, run: Wide(wide::rounded_neighbour) },
    Check { name: "percentages", run: Wide(wide::percentages) },
    Check { name: "registered-in-columns", run: Wide(registered) },
    Check {
        name: "places-in-several-files",
        run: Open(|table, proposal| files::places_in_several_files(table, &proposal.judged.facts)),
    },
    Check { name: "no-rival", run: Open(rivals::leader_may_be_total) },
    Check { name: "unread", run: Open(rivals::unused_contest_column) },
    Check { name: "same-voters", run: Open(rivals::same_voters) },
    Check { name: "alliances", run: Open(rivals::alliances) },
    Check { name: "all-alone", run: Open(rivals::all_unopposed) },
    Check { name: "namesakes", run: Open(rivals::namesakes) },
    Check { name: "lines-apart", run: Open(rivals::contest_per_line) },
    Check { name: "one-title", run: Open(rivals::repeated_title) },
    Check { name: "winners-alone", run: Open(rivals::only_winners_listed) },
    Check { name: "held-twice", run: Open(rivals::held_twice) },
];

/// Whether the objection of this check is worded as a question. The others give a reason, and are put into one.
pub(crate) fn asks(check: &str, table: &Table, proposal: &Proposal) -> bool {
    match check {
        FORM => table.at(&proposal.roles.contests).iter().any(|column| column.hours()),
        _ => [SUMS_OF_PLACES, NO_WHOLE_NUMBERS].contains(&check),
    }
}

/// The objections to a reading, each with the name of the check that raised it.
pub(crate) fn objections(table: &Table, proposal: &Proposal) -> impl Iterator<Item = (&'static str, Message)> {
    let is_guessed = !table.told.says_votes() && !proposal.judged.facts.ballots;
    let is_wide = proposal.roles.votes.is_empty();
    CHECKS.iter().filter_map(move |check| match check.run {
        Any(run) => Some((check.name, run(table, proposal)?)),
        Long(run) if is_guessed && !is_wide => Some((check.name, run(table, proposal)?)),
        Wide(run) if is_guessed && is_wide => Some((check.name, run(table, proposal)?)),
        _ => None,
    })
}

/// Runs the `Open` checks on a reading and returns their doubts, each with the name of its check.
pub(crate) fn doubts(table: &Table, proposal: &Proposal) -> Vec<(&'static str, Doubt)> {
    let doubt =
        |check: &Check| if let Open(run) = check.run { Some((check.name, run(table, proposal)?)) } else { None };
    CHECKS.iter().filter_map(doubt).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_checks_have_one_name() {
        let names: std::collections::BTreeSet<&str> = CHECKS.iter().map(|check| check.name).collect();
        assert_eq!(names.len(), CHECKS.len());
    }
}
