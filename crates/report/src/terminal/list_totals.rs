//! Renders each list's votes and seats, summed over all constituencies.

use std::collections::BTreeMap;

use saylau_i18n::{Values, Words, numbers};
use saylau_record::record::Record;
use saylau_tally::election::{ContestKind, Role};
use saylau_tally::outcome::ListSeats;
use saylau_tally::rules::CustomRule;
use saylau_tally::share::Threshold;

use crate::terminal::summary;
use crate::terminal::table::{self, Align};
use crate::view::contest;
use crate::view::list_results::ListResults;

/// The number of lists shown by default. Lists with seats are always shown.
const MAX_LISTED: usize = 10;

#[derive(Default)]
struct Total<'r> {
    name: &'r str,
    is_list: bool,
    votes: u64,
    seats: u64,
    threshold: Option<Threshold>,
}

/// Renders the table, or returns `None` unless the election is a single list contest under a custom rule with all seats
/// allocated.
pub(super) fn lines(record: &Record, all: bool, words: &Words) -> Option<Vec<String>> {
    let ([contest], [result]) = (&record.election.contests[..], &record.results[..]) else { return None };
    let ContestKind::Custom(CustomRule::PartyList { .. }) = contest.kind else { return None };
    let (mut totals, mut whole) = (BTreeMap::<&str, Total>::new(), 0_u64);
    for (paper, determination) in contest.constituencies.iter().zip(&result.determinations) {
        let count = record.count_of(&contest.id, &paper.id)?;
        if contest::is_open(determination) || record.progress_in(&contest.id, &paper.id).is_some() {
            return None;
        }
        whole = whole.checked_add(summary::share_base(determination)?)?;
        let lists = ListResults::new(determination);
        for (option, votes) in paper.options.iter().zip(&count.votes) {
            let total = totals.entry(option.list_key()).or_default();
            total.name =
                record.election.party_of(option).map_or(&option.name, |party| &party.name).get(words.language());
            total.is_list = option.role == Role::Contender;
            total.votes = total.votes.checked_add(*votes)?;
            let seats = lists.seats(&option.id).map_or(0, ListSeats::taken);
            total.seats = total.seats.checked_add(seats)?;
            total.threshold = lists.list_threshold(&option.id).map(|comparison| comparison.bar);
        }
    }
    let mut totals: Vec<Total> = totals.into_values().collect();
    totals.sort_by_key(|total| std::cmp::Reverse((total.is_list, total.seats > 0, total.votes)));
    let lists = totals.partition_point(|total| total.is_list);
    let shown = totals.partition_point(|total| total.seats > 0).max(MAX_LISTED);
    let more =
        words.say("text-others", &Values::default().number("options", lists.saturating_sub(shown) as u64, words));
    if !all && lists > shown + 1 {
        let votes = totals.drain(shown..lists).map(|total| total.votes).fold(0, u64::saturating_add);
        totals.insert(shown, Total { name: &more, votes, ..Total::default() });
    }

    let language = words.language();
    let row = |total: &Total| {
        let share = match total.threshold {
            Some(threshold) => numbers::percent_near_threshold(total.votes, whole, threshold, language),
            None => numbers::percent(total.votes, whole, language),
        };
        let seats = if total.seats > 0 { numbers::whole(total.seats, language) } else { String::new() };
        vec![format!("  {}", total.name), numbers::whole(total.votes, language), share, seats]
    };
    let head =
        [String::new()].into_iter().chain(["column-votes", "column-share", "column-seats"].map(|key| words.plain(key)));
    let rows: Vec<Vec<String>> = [head.collect()].into_iter().chain(totals.iter().map(row)).collect();
    let mut lines = table::lines(&rows, &[Align::Left, Align::Right, Align::Right, Align::Right]);
    lines.push(contest::base_line(result.determinations.first()?, whole, words));
    Some(lines)
}
