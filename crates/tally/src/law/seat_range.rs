//! Bounds on the seats of a list while ballots are missing.
//!
//! The bounds are never too narrow. Under a quota they may be up to one seat too wide at either end, and wider only if
//! it is still open which lists are admitted.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::certainty::Standing;
use super::constituency_count::ConstituencyCount;
use crate::rules::Method;
use crate::rules::party_list::{Divisors, largest_remainders};
use crate::share::Threshold;

/// An inclusive range of seats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SeatRange {
    /// The minimum number of seats.
    pub from: u64,
    /// The maximum number of seats.
    pub to: u64,
}

/// The maximum number of lists with uncertain admission. Each one doubles the number of sets to examine.
const MAX_UNCERTAIN_LISTS: usize = 10;
/// The maximum number of seats for which highest-averages bounds are computed. Beyond it, no seat is reported as
/// certain.
const MAX_SEATS: u64 = 1000;

const NO_SEATS: SeatRange = SeatRange { from: 0, to: 0 };

/// A set of lists that may be admitted together.
struct AdmittedSet {
    /// Sorted by votes, in descending order.
    lists: Vec<usize>,
    votes: i128,
    /// The current seats under largest remainders, for the lists that have any.
    quota_seats: Option<BTreeMap<usize, u64>>,
}

impl AdmittedSet {
    fn new(tally: &ConstituencyCount, mut lists: Vec<usize>, rule: &SeatRule) -> Self {
        let order: Vec<Option<u64>> = (0..tally.votes().len()).map(|place| u64::try_from(place).ok()).collect();
        let quota_seats = largest_remainders(tally.votes(), &lists, rule.seats, &order).ok().map(|result| {
            result.lists.iter().map(|entry| (entry.list, entry.seats())).filter(|(_, seats)| *seats > 0).collect()
        });
        lists.sort_by_key(|list| Reverse(tally.votes_for(*list)));
        Self { votes: lists.iter().map(|list| i128::from(tally.votes_for(*list))).sum(), lists, quota_seats }
    }
}

/// The rule for allocating seats to lists.
pub(super) struct SeatRule {
    pub(super) seats: u64,
    pub(super) threshold: Option<Threshold>,
    pub(super) method: Method,
    /// Whether the order of registration breaks ties between equal remainders.
    pub(super) by_registration: bool,
    /// Whether the runner-up list gets seats if only one list meets the threshold.
    pub(super) next_list: bool,
}

impl SeatRule {
    /// Returns the seat range of each list, given up to `outstanding` more ballots.
    pub(super) fn ranges(
        &self,
        tally: &ConstituencyCount,
        admitted: &BTreeMap<usize, Standing>,
        outstanding: u64,
    ) -> BTreeMap<usize, SeatRange> {
        let all = SeatRange { from: 0, to: self.seats };
        let certain: Vec<usize> =
            admitted.iter().filter(|(_, standing)| **standing == Standing::Certain).map(|(list, _)| *list).collect();
        let open: Vec<usize> =
            admitted.iter().filter(|(_, standing)| **standing == Standing::Open).map(|(list, _)| *list).collect();
        // Only one list may end up meeting the threshold, and any other list could be the runner-up.
        let may_be_next = self.next_list && certain.len() < 2 && certain.len() + open.len() > 0;
        if may_be_next || open.len() > MAX_UNCERTAIN_LISTS {
            let range = |standing| if may_be_next || standing != Standing::OutOfReach { all } else { NO_SEATS };
            return admitted.iter().map(|(list, standing)| (*list, range(*standing))).collect();
        }
        let uncertain = admitted.iter().filter(|(_, standing)| **standing != Standing::Certain);
        let mut ranges: BTreeMap<usize, SeatRange> = uncertain.map(|(list, _)| (*list, NO_SEATS)).collect();
        for mask in 0..(1_usize << open.len()) {
            let subset = open.iter().enumerate().filter(|(place, _)| mask >> place & 1 == 1).map(|(_, list)| *list);
            let set = AdmittedSet::new(tally, certain.iter().copied().chain(subset).collect(), self);
            for list in &set.lists {
                let current = self.range_within(tally, &set, *list, outstanding).unwrap_or(all);
                let range = ranges.entry(*list).or_insert(current);
                *range = SeatRange { from: range.from.min(current.from), to: range.to.max(current.to) };
            }
        }
        ranges
    }

    /// Returns the seat range of `list` for a fixed set of admitted lists, or `None` if the numbers are too large.
    fn range_within(
        &self,
        tally: &ConstituencyCount,
        admitted: &AdmittedSet,
        list: usize,
        outstanding: u64,
    ) -> Option<SeatRange> {
        if admitted.votes == 0 {
            return Some(SeatRange { from: 0, to: self.seats });
        }
        match self.method {
            Method::LargestRemainders => self.quota_range(tally, admitted, list, outstanding),
            Method::DHondt => self.averages_range(tally, admitted, Divisors::Natural, list, outstanding),
            Method::SainteLague => self.averages_range(tally, admitted, Divisors::Odd, list, outstanding),
        }
    }

    fn quota_range(
        &self,
        tally: &ConstituencyCount,
        admitted: &AdmittedSet,
        list: usize,
        outstanding: u64,
    ) -> Option<SeatRange> {
        let (seated, votes) = (admitted.quota_seats.as_ref()?, admitted.votes);
        let current_seats = |list: usize| seated.get(&list).copied().unwrap_or(0);
        let (seats, extra) = (i128::from(self.seats), i128::from(outstanding));
        let list_votes = |list: usize| i128::from(tally.votes_for(list));
        let registered = |list: usize| tally.constituency.options[list].registered;
        // Whether one list's claim to a given seat is certain to beat another list's claim.
        let always_beats = |(from, won): (usize, u64), (to, missed): (usize, u64)| {
            let lead = i128::from(won) - i128::from(missed);
            let earlier = registered(from).zip(registered(to)).is_some_and(|(from, to)| from < to);
            let equal = i128::from(self.by_registration && earlier);
            let slack = seats
                .checked_mul(list_votes(from) - list_votes(to))?
                .checked_sub(lead.checked_mul(votes)?)?
                .checked_add(equal)?;
            let min_weight = [0, -lead, seats - lead, -seats - lead].into_iter().min()?;
            Some(slack > 0 && slack.checked_add(extra.checked_mul(min_weight)?)? > 0)
        };
        let others = || admitted.lists.iter().copied().filter(|other| *other != list);
        let all = |mut rivals: Vec<Option<bool>>| rivals.drain(..).try_fold(true, |all, beats| Some(all && beats?));
        let own = current_seats(list);
        let mut min_seats = own;
        while min_seats > 0
            && !all(others().map(|other| always_beats((list, min_seats), (other, current_seats(other) + 1))).collect())?
        {
            min_seats -= 1;
        }
        let winners = || seated.keys().copied().filter(|other| *other != list);
        let mut max_seats = own;
        while max_seats < self.seats
            && !all(winners()
                .map(|other| always_beats((other, current_seats(other)), (list, max_seats + 1)))
                .collect())?
        {
            max_seats += 1;
        }
        let whole = votes + extra;
        let lower_quota = u64::try_from(seats.checked_mul(list_votes(list))? / whole).ok()?;
        let upper_quota = u64::try_from((seats.checked_mul(list_votes(list) + extra)? + whole - 1) / whole).ok()?;
        Some(SeatRange { from: min_seats.max(lower_quota), to: max_seats.min(upper_quota) })
    }

    fn averages_range(
        &self,
        tally: &ConstituencyCount,
        admitted: &AdmittedSet,
        divisors: Divisors,
        list: usize,
        outstanding: u64,
    ) -> Option<SeatRange> {
        let divisor = |seat: u64| match divisors {
            Divisors::Natural => u128::from(seat),
            Divisors::Odd => 2 * u128::from(seat) - 1,
        };
        if self.seats > MAX_SEATS {
            return None;
        }
        // Only the largest lists can compete for the seats, and at most one list for each seat.
        let others = admitted.lists.iter().filter(|other| **other != list).take(usize::try_from(self.seats).ok()?);
        let others: Vec<u128> = others.map(|other| u128::from(tally.votes_for(*other))).collect();
        let (own, extra) = (u128::from(tally.votes_for(list)), u128::from(outstanding));
        // Upper bound: the list gets all outstanding ballots, and reaches a seat if few enough rival claims beat it.
        let is_reached = |seat: u64| {
            let claims = others.iter().map(|votes| {
                (1..=self.seats).take_while(|number| votes * divisor(seat) > (own + extra) * divisor(*number)).count()
            });
            u64::try_from(claims.sum::<usize>()).is_ok_and(|claims| claims <= self.seats - seat)
        };
        let to = (1..=self.seats).take_while(|seat| is_reached(*seat)).last().unwrap_or(0);
        // Lower bound: the list gets no more ballots, and keeps a seat if its rivals cannot gain enough claims to take
        // it. Earlier seats cost more to take, so a binary search works.
        let (mut from, mut above) = (0, to + 1);
        while above - from > 1 {
            let seat = from + (above - from) / 2;
            let is_kept =
                others.is_empty() || ballots_to_unseat(&others, own, seat, self.seats - seat + 1, divisor) > extra;
            if is_kept { from = seat } else { above = seat }
        }
        Some(SeatRange { from, to })
    }
}

/// Returns the fewest additional ballots that the rivals need for `needed` of their claims to deny a list its `seat`-th
/// seat.
fn ballots_to_unseat(others: &[u128], own: u128, seat: u64, needed: u64, divisor: impl Fn(u64) -> u128) -> u128 {
    let needed = usize::try_from(needed).unwrap_or(usize::MAX);
    let mut cheapest = vec![u128::MAX; needed + 1];
    cheapest[0] = 0;
    for votes in others {
        let step = |number: usize| match u64::try_from(number) {
            Ok(0) | Err(_) => 0,
            Ok(number) => (own * divisor(number)).div_ceil(divisor(seat)).saturating_sub(*votes),
        };
        let steps: Vec<u128> = (0..=needed).map(step).collect();
        for all in (0..=needed).rev() {
            let ways = (0..=all).map(|before| cheapest[before].saturating_add(steps[all - before]));
            cheapest[all] = ways.min().unwrap_or(u128::MAX);
        }
    }
    cheapest[needed]
}
