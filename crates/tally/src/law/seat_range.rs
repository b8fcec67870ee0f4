//! Between how many seats a list surely has while ballots are missing. Never too narrow; by a quota at either end up to one seat wider than it
//! need be, and more only where it is open who is admitted.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::ballot::Ballot;
use super::certainty::Standing;
use crate::rules::Method;
use crate::rules::party_list::{Divisors, largest_remainders};
use crate::share::Bar;

/// The fewest and the most seats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SeatRange {
    /// The fewest.
    pub from: u64,
    /// The most.
    pub to: u64,
}

/// How many admissions may be open at once: the sets of lists double with each.
const OPEN: usize = 10;
/// The most seats for which the cheapest claims of others are looked for; beyond them nothing is said to be kept.
const SEATS: u64 = 1000;

const NONE: SeatRange = SeatRange { from: 0, to: 0 };

/// Lists that may be admitted together.
struct Together {
    /// By their votes, the most first.
    lists: Vec<usize>,
    votes: i128,
    /// The seats of those that have some so far, under largest remainders.
    by_quota: Option<BTreeMap<usize, u64>>,
}

impl Together {
    fn new(ballot: &Ballot, mut lists: Vec<usize>, rule: &SeatRule) -> Self {
        let order: Vec<Option<u64>> = (0..ballot.votes().len()).map(|place| u64::try_from(place).ok()).collect();
        let by_quota = largest_remainders(ballot.votes(), &lists, rule.seats, &order).ok().map(|given| {
            given.lists.iter().map(|one| (one.list, one.seats())).filter(|(_, seats)| *seats > 0).collect()
        });
        lists.sort_by_key(|list| Reverse(ballot.votes_of(*list)));
        Self { votes: lists.iter().map(|list| i128::from(ballot.votes_of(*list))).sum(), lists, by_quota }
    }
}

/// How seats are given to lists.
pub(super) struct SeatRule {
    pub(super) seats: u64,
    pub(super) bar: Option<Bar>,
    pub(super) method: Method,
    /// Whether the order of registration decides equal remainders.
    pub(super) by_registration: bool,
    /// Whether the next list has seats where one alone clears the bar.
    pub(super) next_list: bool,
}

impl SeatRule {
    /// The seats of each list with up to `further` ballots more.
    pub(super) fn ranges(
        &self,
        ballot: &Ballot,
        admitted: &BTreeMap<usize, Standing>,
        further: u64,
    ) -> BTreeMap<usize, SeatRange> {
        let all = SeatRange { from: 0, to: self.seats };
        let sure: Vec<usize> =
            admitted.iter().filter(|(_, one)| **one == Standing::Certain).map(|(list, _)| *list).collect();
        let open: Vec<usize> =
            admitted.iter().filter(|(_, one)| **one == Standing::Open).map(|(list, _)| *list).collect();
        // One list alone may clear the bar, and which list is the next is open as well.
        let may_be_next = self.next_list && sure.len() < 2 && sure.len() + open.len() > 0;
        if may_be_next || open.len() > OPEN {
            let range = |standing| if may_be_next || standing != Standing::OutOfReach { all } else { NONE };
            return admitted.iter().map(|(list, standing)| (*list, range(*standing))).collect();
        }
        let unsure = admitted.iter().filter(|(_, one)| **one != Standing::Certain);
        let mut ranges: BTreeMap<usize, SeatRange> = unsure.map(|(list, _)| (*list, NONE)).collect();
        for chosen in 0..(1_usize << open.len()) {
            let of_open = open.iter().enumerate().filter(|(place, _)| chosen >> place & 1 == 1).map(|(_, list)| *list);
            let together = Together::new(ballot, sure.iter().copied().chain(of_open).collect(), self);
            for list in &together.lists {
                let here = self.among(ballot, &together, *list, further).unwrap_or(all);
                let range = ranges.entry(*list).or_insert(here);
                *range = SeatRange { from: range.from.min(here.from), to: range.to.max(here.to) };
            }
        }
        ranges
    }

    /// The seats of `list` where it is known who is admitted; nothing where the numbers are too large.
    fn among(&self, ballot: &Ballot, admitted: &Together, list: usize, further: u64) -> Option<SeatRange> {
        if admitted.votes == 0 {
            return Some(SeatRange { from: 0, to: self.seats });
        }
        match self.method {
            Method::LargestRemainders => self.by_quota(ballot, admitted, list, further),
            Method::DHondt => self.by_averages(ballot, admitted, Divisors::Natural, list, further),
            Method::SainteLague => self.by_averages(ballot, admitted, Divisors::Odd, list, further),
        }
    }

    fn by_quota(&self, ballot: &Ballot, admitted: &Together, list: usize, further: u64) -> Option<SeatRange> {
        let (seated, votes) = (admitted.by_quota.as_ref()?, admitted.votes);
        let given = |list: usize| seated.get(&list).copied().unwrap_or(0);
        let (seats, more) = (i128::from(self.seats), i128::from(further));
        let of = |list: usize| i128::from(ballot.votes_of(list));
        let registered = |list: usize| ballot.constituency.options[list].registered;
        // The claim of a list to a seat surely comes before another's to one of its own.
        let sure = |(from, won): (usize, u64), (to, missed): (usize, u64)| {
            let lead = i128::from(won) - i128::from(missed);
            let earlier = registered(from).zip(registered(to)).is_some_and(|(from, to)| from < to);
            let equal = i128::from(self.by_registration && earlier);
            let slack =
                seats.checked_mul(of(from) - of(to))?.checked_sub(lead.checked_mul(votes)?)?.checked_add(equal)?;
            let low = [0, -lead, seats - lead, -seats - lead].into_iter().min()?;
            Some(slack > 0 && slack.checked_add(more.checked_mul(low)?)? > 0)
        };
        let others = || admitted.lists.iter().copied().filter(|other| *other != list);
        let all = |mut rivals: Vec<Option<bool>>| rivals.drain(..).try_fold(true, |all, one| Some(all && one?));
        let own = given(list);
        let mut keeps = own;
        while keeps > 0 && !all(others().map(|other| sure((list, keeps), (other, given(other) + 1))).collect())? {
            keeps -= 1;
        }
        let winners = || seated.keys().copied().filter(|other| *other != list);
        let mut reaches = own;
        while reaches < self.seats
            && !all(winners().map(|other| sure((other, given(other)), (list, reaches + 1))).collect())?
        {
            reaches += 1;
        }
        let whole = votes + more;
        let least = u64::try_from(seats.checked_mul(of(list))? / whole).ok()?;
        let most = u64::try_from((seats.checked_mul(of(list) + more)? + whole - 1) / whole).ok()?;
        Some(SeatRange { from: keeps.max(least), to: reaches.min(most) })
    }

    fn by_averages(
        &self,
        ballot: &Ballot,
        admitted: &Together,
        divisors: Divisors,
        list: usize,
        further: u64,
    ) -> Option<SeatRange> {
        let divisor = |seat: u64| match divisors {
            Divisors::Natural => u128::from(seat),
            Divisors::Odd => 2 * u128::from(seat) - 1,
        };
        if self.seats > SEATS {
            return None;
        }
        // The claims that compete for the seats are those of as many of the largest lists at the most.
        let others = admitted.lists.iter().filter(|other| **other != list).take(usize::try_from(self.seats).ok()?);
        let others: Vec<u128> = others.map(|other| u128::from(ballot.votes_of(*other))).collect();
        let (own, more) = (u128::from(ballot.votes_of(list)), u128::from(further));
        // With all further ballots: its claim to a seat must be beaten by too few of the others'.
        let is_reached = |seat: u64| {
            let claims = others.iter().map(|votes| {
                (1..=self.seats).take_while(|number| votes * divisor(seat) > (own + more) * divisor(*number)).count()
            });
            u64::try_from(claims.sum::<usize>()).is_ok_and(|claims| claims <= self.seats - seat)
        };
        let to = (1..=self.seats).take_while(|seat| is_reached(*seat)).last().unwrap_or(0);
        // With none: the others must not reach as many claims as take the seat from it. The lower the seat, the more that costs.
        let (mut from, mut above) = (0, to + 1);
        while above - from > 1 {
            let seat = from + (above - from) / 2;
            let is_kept = others.is_empty() || cost(&others, own, seat, self.seats - seat + 1, divisor) > more;
            if is_kept { from = seat } else { above = seat }
        }
        Some(SeatRange { from, to })
    }
}

/// The fewest further ballots for the others with which `enough` of their claims leave a list without its seat of that number.
fn cost(others: &[u128], own: u128, seat: u64, enough: u64, divisor: impl Fn(u64) -> u128) -> u128 {
    let enough = usize::try_from(enough).unwrap_or(usize::MAX);
    let mut cheapest = vec![u128::MAX; enough + 1];
    cheapest[0] = 0;
    for votes in others {
        let step = |number: usize| match u64::try_from(number) {
            Ok(0) | Err(_) => 0,
            Ok(number) => (own * divisor(number)).div_ceil(divisor(seat)).saturating_sub(*votes),
        };
        let steps: Vec<u128> = (0..=enough).map(step).collect();
        for all in (0..=enough).rev() {
            let ways = (0..=all).map(|before| cheapest[before].saturating_add(steps[all - before]));
            cheapest[all] = ways.min().unwrap_or(u128::MAX);
        }
    }
    cheapest[enough]
}
