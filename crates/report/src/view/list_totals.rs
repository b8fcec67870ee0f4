//! The votes and seats of each list, summed over all constituencies.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use saylau_i18n::{Words, key, numbers, tr};
use saylau_record::record::Record;
use saylau_tally::election::{Contest, ContestKind, Role};
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Comparison, ListSeats};
use saylau_tally::rules::CustomRule;

use crate::terminal::summary;
use crate::view::contest::{self, ConstituencyView, OptionRow};
use crate::view::list_results::{ListResults, shortfall_note};
use crate::view::palette::Palette;

/// The totals of a contest.
pub(crate) struct ListTotals<'r> {
    /// The lists with seats, the other lists and then the other options, each by decreasing votes.
    pub(crate) totals: Vec<Total<'r>>,
    /// The base of the shares.
    pub(crate) base: u64,
    /// The sentence that states the base.
    pub(crate) base_line: String,
    /// Whether the count goes on, so that no list has seats yet.
    pub(crate) is_counting: bool,
}

/// The totals of one list or other option.
#[derive(Default)]
pub(crate) struct Total<'r> {
    pub(crate) key: &'r str,
    pub(crate) name: &'r str,
    pub(crate) is_list: bool,
    pub(crate) votes: u64,
    pub(crate) seats: u64,
    /// The list's comparison with its threshold in the last constituency in which it stands.
    pub(crate) threshold: Option<Comparison>,
}

impl<'r> ListTotals<'r> {
    /// Returns `None` unless the contest has lists under a custom rule in several constituencies, and none has
    /// an open question. While the count goes on, the totals have no seats.
    pub(crate) fn new(record: &'r Record, contest: &'r Contest, result: &ContestResult, words: &Words) -> Option<Self> {
        let (ContestKind::Custom(CustomRule::PartyList { .. }), [first, _, ..]) =
            (&contest.kind, &result.determinations[..])
        else {
            return None;
        };
        let is_counting = record.progress(&contest.id).is_some();
        let (mut totals, mut base) = (BTreeMap::<&str, Total>::new(), 0_u64);
        for (paper, determination) in contest.constituencies.iter().zip(&result.determinations) {
            let Some(count) = record.count_of(&contest.id, &paper.id) else { continue };
            if contest::is_open(determination) && !is_counting {
                return None;
            }
            base = base.checked_add(summary::share_base(determination).or(count.votes_cast().ok())?)?;
            let lists = ListResults::new(determination);
            for (option, votes) in paper.options.iter().zip(&count.votes) {
                let total = totals.entry(option.list_key()).or_default();
                total.key = option.list_key();
                total.name =
                    record.election.party_of(option).map_or(&option.name, |party| &party.name).get(words.language());
                total.is_list = option.role == Role::Contender;
                total.votes = total.votes.checked_add(*votes)?;
                if !is_counting {
                    total.seats = total.seats.checked_add(lists.seats(&option.id).map_or(0, ListSeats::taken))?;
                    total.threshold = lists.list_threshold(&option.id);
                }
            }
        }
        let mut totals: Vec<Total> = totals.into_values().collect();
        totals.sort_by_key(|total| Reverse((total.is_list, total.seats > 0, total.votes)));
        Some(Self { totals, base, base_line: contest::base_line(record, contest, first, base, words), is_counting })
    }

    /// Returns the name of the list with the most votes, or `None` if no list is ahead.
    pub(crate) fn leader(&self) -> Option<&'r str> {
        let mut lists = self.totals.iter().filter(|total| total.is_list);
        let first = lists.next()?;
        (first.votes > lists.next().map_or(0, |second| second.votes)).then_some(first.name)
    }

    /// Returns the totals as the table of one ballot paper.
    pub(crate) fn to_view(&self, contest: &Contest, palette: &Palette, words: &Words) -> ConstituencyView {
        let row = |total: &Total| OptionRow {
            name: total.name.to_owned(),
            votes: words.votes(total.votes),
            share: contest::format_share(total.votes, self.base, total.threshold, words),
            fill: numbers::permille(total.votes, self.base),
            colour: palette.party(total.key),
            seats: words.whole(total.seats),
            shortfall: if contest.has_national_threshold() {
                total.threshold.and_then(|comparison| shortfall_note(key!("mark-short"), comparison, words))
            } else {
                None
            },
            won: total.seats > 0,
            ..OptionRow::default()
        };
        ConstituencyView {
            place: tr!(words, "all-constituencies"),
            base: Some(self.base_line.clone()),
            options: self.totals.iter().map(row).collect(),
            seats: !self.is_counting,
            ..ConstituencyView::default()
        }
    }
}
