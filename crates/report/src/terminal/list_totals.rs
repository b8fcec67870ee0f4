//! Renders each list's votes and seats, summed over all constituencies.

use saylau_i18n::{Words, tr};
use saylau_record::record::Record;

use crate::terminal::table::{self, Align};
use crate::view::contest;
use crate::view::list_totals::{ListTotals, Total};

/// The number of lists shown by default. Lists with seats are always shown.
const MAX_LISTED: usize = 10;

/// Renders the table, or returns `None` unless the election is a single contest that has [`ListTotals`].
pub(super) fn lines(record: &Record, all: bool, words: &Words) -> Option<Vec<String>> {
    let ([contest], [result]) = (&record.election.contests[..], &record.results[..]) else { return None };
    let ListTotals { mut totals, base, base_line, is_counting } = ListTotals::new(record, contest, result, words)?;
    let lists = totals.partition_point(|total| total.is_list);
    let shown = totals.partition_point(|total| total.seats > 0).max(MAX_LISTED);
    let more = tr!(words, "text-others", options = lists.saturating_sub(shown));
    if !all && lists > shown + 1 {
        let votes = totals.drain(shown..lists).map(|total| total.votes).fold(0, u64::saturating_add);
        totals.insert(shown, Total { name: &more, votes, ..Total::default() });
    }

    let row = |total: &Total| {
        let share = contest::format_share(total.votes, base, total.threshold, words);
        let seats = if total.seats > 0 { words.whole(total.seats) } else { String::new() };
        vec![format!("  {}", total.name), words.votes(total.votes), share, seats]
    };
    let seats = if is_counting { String::new() } else { tr!(words, "column-seats") };
    let head = vec![String::new(), tr!(words, "column-votes"), tr!(words, "column-share"), seats];
    let rows: Vec<Vec<String>> = [head].into_iter().chain(totals.iter().map(row)).collect();
    let mut lines = table::lines(&rows, &[Align::Left, Align::Right, Align::Right, Align::Right]);
    lines.push(base_line);
    Some(lines)
}
