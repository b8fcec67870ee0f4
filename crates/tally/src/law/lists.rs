//! Seat allocation for party lists: the threshold, followed by largest remainders or highest averages. Each phase
//! records one step for each list.

use super::base::decide_with_edition_base;
use super::constituency_count::{ConstituencyCount, Trace};
use super::edition::{Provision, SingleList};
use super::national::NationalTotals;
use super::replay::{Answer, Replay};
use super::{Citation, Edition, Error};
use crate::outcome::{Determination, ListSeats, Outcome, QuestionKind, StepKey, Value};
use crate::rules::party_list::{
    Divisors, LargestRemainders, SeatTie, apply_threshold, highest_averages, largest_remainders,
};
use crate::rules::plurality::plurality;
use crate::rules::{Method, WhatIf};
use crate::share::{Ratio, Threshold};

/// The rule for distributing seats among party lists.
#[derive(Clone)]
pub(super) struct ListRule {
    /// The seats to distribute.
    pub(super) seats: Provision<u64>,
    /// The threshold for admission, or `None` to admit every list.
    pub(super) threshold: Option<Provision<Threshold>>,
    /// The allocation method.
    pub(super) method: Method,
    /// The rule that applies if only one list meets the threshold.
    pub(super) single: Provision<SingleList>,
    /// Whether the runner-up's votes are part of the quota, as the law says. Releases up to 0.7 left them out.
    pub(super) has_runner_up_in_quota: bool,
    /// Whether the order of registration breaks ties between equal remainders.
    pub(super) by_registration: bool,
    /// The provision that defines the distribution.
    pub(super) citation: Citation,
}

/// The number of seats of each option, in ballot order.
type Seats = Vec<u64>;

/// A tie for seats, with the step and the value that describe it.
struct EqualClaims<'a> {
    tie: &'a SeatTie,
    key: StepKey,
    name: &'a str,
    claim: Value,
}

impl ListRule {
    /// Returns the provision that defines which lists are admitted.
    fn admission_citation(&self) -> Citation {
        self.threshold.as_ref().map_or_else(|| self.citation.clone(), |threshold| threshold.at.clone())
    }

    /// Distributes the seats with the edition's base of the percentages.
    pub(super) fn decide(
        &self,
        tally: &ConstituencyCount,
        edition: &Edition,
        replay: &mut Replay,
    ) -> Result<Determination, Error> {
        decide_with_edition_base(tally, edition, &self.admission_citation(), replay, |base, trace, replay| {
            self.distribute(tally, base, None, trace, replay)
        })
    }

    /// Distributes the seats. The threshold is a share of `base`, and applies to the lists' national votes if `nation`
    /// is given.
    pub(super) fn distribute(
        &self,
        tally: &ConstituencyCount,
        base: u64,
        nation: Option<&NationalTotals>,
        trace: &mut Trace,
        replay: &mut Replay,
    ) -> Answer<Outcome> {
        match tally.contest.lists.what_if() {
            Some(what_if) => self.with(what_if).admit_and_allocate(tally, base, nation, trace, replay),
            None => self.admit_and_allocate(tally, base, nation, trace, replay),
        }
    }

    /// Returns the rule with the values of `what_if`, for which no provision is cited.
    fn with(&self, WhatIf { bar, method, seats }: WhatIf) -> Self {
        let own = self.clone();
        Self {
            seats: seats.map_or(own.seats, |seats| Provision::custom(seats.get())),
            threshold: bar.map(Provision::custom).or(own.threshold),
            method: method.unwrap_or(own.method),
            citation: if method.is_some() { Citation::custom() } else { own.citation },
            ..own
        }
    }

    fn admit_and_allocate(
        &self,
        tally: &ConstituencyCount,
        base: u64,
        nation: Option<&NationalTotals>,
        trace: &mut Trace,
        replay: &mut Replay,
    ) -> Answer<Outcome> {
        if base == 0 {
            // With a base of zero, there are no shares to compare with the threshold.
            trace.add_step(self.admission_citation().step(StepKey::NobodyTookPart));
            return Ok(Outcome::NotDistributed);
        }
        let admitted = self.admit(tally, base, nation, trace);
        let votes: u128 = admitted.iter().map(|&list| u128::from(tally.votes_for(list))).sum();
        if votes == 0 {
            trace.add_step(self.admission_citation().step(StepKey::NoListAdmitted));
            return Ok(Outcome::NotDistributed);
        }
        let seats = match (&admitted[..], self.single.value) {
            (&[only], SingleList::NextList { factor, least }) => {
                self.allocate_with_runner_up(tally, only, (factor, least), trace, replay)?
            }
            _ => self.allocate(tally, &admitted, trace, replay)?,
        };
        Ok(self.build_outcome(tally, &seats, trace)?)
    }

    /// Returns the lists that meet their threshold, in ballot order. Steps for lists with an individual threshold are
    /// recorded last.
    fn admit(
        &self,
        tally: &ConstituencyCount,
        base: u64,
        nation: Option<&NationalTotals>,
        trace: &mut Trace,
    ) -> Vec<usize> {
        let common = self.threshold.as_ref().map(|threshold| threshold.value);
        let national = nation.map(|nation| nation.votes_for_options(tally));
        let votes = national.as_deref().unwrap_or(tally.votes());
        let step = |key, list, votes: u64| {
            self.admission_citation().step(key).with("list", tally.id(list)).with("votes", votes)
        };
        let mut lists = tally.contenders();
        lists.sort_by_key(|list| tally.threshold_override(*list).is_some());

        let mut admitted = Vec::new();
        for group in lists.chunk_by(|a, b| tally.threshold_override(*a) == tally.threshold_override(*b)) {
            let Some(threshold) = tally.effective_threshold(group[0], common) else {
                for &list in group {
                    trace.add_step(step(StepKey::ListAdmittedWithoutBar, list, tally.votes_for(list)));
                }
                admitted.extend(group);
                continue;
            };
            let [met, missed] = match (nation, tally.threshold_override(group[0])) {
                (Some(_), _) => [StepKey::NationBarMet, StepKey::NationBarMissed],
                (None, Some(_)) => [StepKey::OwnBarMet, StepKey::OwnBarMissed],
                (None, None) => [StepKey::ListAdmitted, StepKey::ListBelowBar],
            };
            for (list, comparison) in apply_threshold(votes, group, base, threshold) {
                let key = if comparison.met { met.clone() } else { missed.clone() };
                trace.add_step(step(key, list, comparison.part).comparing(comparison.part, base, threshold));
                admitted.extend(comparison.met.then_some(list));
            }
        }
        admitted.sort_unstable();
        admitted
    }

    /// Allocates the seats among the admitted lists.
    fn allocate(
        &self,
        tally: &ConstituencyCount,
        admitted: &[usize],
        trace: &mut Trace,
        replay: &mut Replay,
    ) -> Answer<Seats> {
        match self.method {
            Method::LargestRemainders => self.allocate_by_quota(tally, admitted, trace, replay),
            Method::DHondt => self.allocate_by_averages(tally, admitted, Divisors::Natural, trace, replay),
            Method::SainteLague => self.allocate_by_averages(tally, admitted, Divisors::Odd, trace, replay),
        }
    }

    fn allocate_by_quota(
        &self,
        tally: &ConstituencyCount,
        admitted: &[usize],
        trace: &mut Trace,
        replay: &mut Replay,
    ) -> Answer<Seats> {
        let registered: Vec<Option<u64>> = if self.by_registration {
            tally.constituency.options.iter().map(|option| option.registered).collect()
        } else {
            Vec::new()
        };
        let result = largest_remainders(tally.votes(), admitted, self.seats.value, &registered)
            .map_err(|_| tally.overflow_error())?;
        self.record_quota_steps(tally, &result, trace);
        if let &[only] = admitted {
            let step = self.citation.step(StepKey::OneListTakesAll).with("list", tally.id(only));
            trace.add_step(step.with("seats", self.seats.value));
        }
        let mut seats = vec![0; tally.votes().len()];
        for list in &result.lists {
            seats[list.list] = list.seats();
        }
        let Some(tie) = &result.tie else { return Ok(seats) };
        let remainder =
            result.lists.iter().find(|list| tie.among.contains(&list.list)).map_or(0, |list| list.remainder);
        let remainder = Value::Fraction(remainder, result.votes);
        if !tie.earlier.is_empty() {
            trace.add_step(
                self.citation
                    .step(StepKey::RemaindersEqualRegistration)
                    .with("options", tally.ids(&tie.among))
                    .with("chosen", tally.ids(&tie.earlier))
                    .with("remainder", remainder.clone()),
            );
        }
        let Some(unresolved) = &tie.open else { return Ok(seats) };
        self.break_tie(
            tally,
            EqualClaims { tie: unresolved, key: StepKey::RemaindersEqual, name: "remainder", claim: remainder },
            seats,
            trace,
            replay,
        )
    }

    /// Records the quota, each list's integer part and remainder, and the remainders that win a seat, largest first.
    fn record_quota_steps(&self, tally: &ConstituencyCount, result: &LargestRemainders, trace: &mut Trace) {
        self.record_quota(result.votes, trace);
        for list in &result.lists {
            trace.add_step(
                self.citation
                    .step(StepKey::IntegerSeats)
                    .with("list", tally.id(list.list))
                    .with("votes", list.votes)
                    .with("seats", list.integer)
                    .with("remainder", Value::Fraction(list.remainder, result.votes)),
            );
        }
        let earlier = result.tie.as_ref().map_or(&[][..], |tie| &tie.earlier);
        let mut extra: Vec<_> =
            result.lists.iter().filter(|list| list.extra && !earlier.contains(&list.list)).collect();
        extra.sort_by_key(|list| (std::cmp::Reverse(list.remainder), list.list));
        for list in extra {
            trace.add_step(
                self.citation
                    .step(StepKey::RemainderSeat)
                    .with("list", tally.id(list.list))
                    .with("remainder", Value::Fraction(list.remainder, result.votes)),
            );
        }
    }

    fn record_quota(&self, votes: u64, trace: &mut Trace) {
        trace.add_step(
            self.citation
                .step(StepKey::Quota)
                .with("votes", votes)
                .with("seats", self.seats.value)
                .with("quota", Value::Fraction(votes, self.seats.value)),
        );
    }

    fn allocate_by_averages(
        &self,
        tally: &ConstituencyCount,
        admitted: &[usize],
        divisors: Divisors,
        trace: &mut Trace,
        replay: &mut Replay,
    ) -> Answer<Seats> {
        let result = highest_averages(tally.votes(), admitted, self.seats.value, divisors)
            .map_err(|_| tally.overflow_error())?;
        let mut seats = vec![0; tally.votes().len()];
        for list in &result.lists {
            seats[list.list] = list.seats;
            let last = list.last.map_or(Value::Fraction(0, 1), |divisor| Value::Fraction(list.votes, divisor));
            trace.add_step(
                self.citation
                    .step(StepKey::AverageSeats)
                    .with("list", tally.id(list.list))
                    .with("votes", list.votes)
                    .with("seats", list.seats)
                    .with("last", last)
                    .with("next", Value::Fraction(list.votes, list.next)),
            );
        }
        let Some(tie) = &result.tie else { return Ok(seats) };
        let first = result.lists.iter().find(|list| tie.among.contains(&list.list));
        let average = first.map_or(Value::Fraction(0, 1), |list| Value::Fraction(list.votes, list.next));
        self.break_tie(
            tally,
            EqualClaims { tie, key: StepKey::AveragesEqual, name: "average", claim: average },
            seats,
            trace,
            replay,
        )
    }

    /// Resolves a tie for the last seats with a recorded decision.
    fn break_tie(
        &self,
        tally: &ConstituencyCount,
        EqualClaims { tie, key, name, claim }: EqualClaims,
        mut seats: Seats,
        trace: &mut Trace,
        replay: &mut Replay,
    ) -> Answer<Seats> {
        trace.add_step(
            self.citation
                .step(key)
                .with("options", tally.ids(&tie.among))
                .with("choose", tie.choose as u64)
                .with(name, claim),
        );
        for list in replay.choose(tally, trace, &self.citation, QuestionKind::Seat, (&tie.among, tie.choose))? {
            seats[list] += 1;
        }
        Ok(seats)
    }

    /// Allocates the seats if only the list `only` meets the threshold. The runner-up is also admitted, with a reduced
    /// share.
    fn allocate_with_runner_up(
        &self,
        tally: &ConstituencyCount,
        only: usize,
        (factor, least): (Ratio, u64),
        trace: &mut Trace,
        replay: &mut Replay,
    ) -> Answer<Seats> {
        let others: Vec<usize> = tally.contenders().into_iter().filter(|&list| list != only).collect();
        let result = plurality(tally.votes(), &others, 1);
        let next = match (result.elected.first(), result.tie) {
            (Some(&next), _) => Some(next),
            (None, Some(tie)) => {
                trace.add_step(
                    self.citation
                        .step(StepKey::NextListTied)
                        .with("options", tally.ids(&tie.among))
                        .with("votes", tie.votes),
                );
                replay
                    .choose(tally, trace, &self.citation, QuestionKind::Admission, (&tie.among, tie.choose))?
                    .first()
                    .copied()
            }
            (None, None) => {
                trace.add_step(self.citation.step(StepKey::NoNextList));
                None
            }
        };
        let Some(next) = next else { return self.allocate(tally, &[only], trace, replay) };
        Ok(self.allocate_reduced_share(tally, [only, next], factor, least, trace)?)
    }

    /// Gives the runner-up its votes divided by the quota and multiplied by `factor`, but at least `least` seats, and
    /// gives the rest to the only list that met the threshold. The quota is the votes of both divided by the seats
    /// (Law on Elections, Art. 97-1(2) to (4) and 111-1(2) to (4)).
    fn allocate_reduced_share(
        &self,
        tally: &ConstituencyCount,
        [only, next]: [usize; 2],
        factor: Ratio,
        least: u64,
        trace: &mut Trace,
    ) -> Result<Seats, Error> {
        let (votes, total) = (tally.votes_for(next), self.seats.value);
        let list_step = |key| self.single.at.step(key).with("list", tally.id(next));
        trace.add_step(list_step(StepKey::NextListAdmitted).with("votes", votes));
        let mut in_quota = tally.votes_for(only);
        if self.has_runner_up_in_quota {
            trace.add_step(list_step(StepKey::NextListInQuota));
            in_quota = in_quota.checked_add(votes).ok_or_else(|| tally.overflow_error())?;
        }
        self.record_quota(in_quota, trace);
        let product = u128::from(votes)
            .checked_mul(u128::from(total))
            .and_then(|product| product.checked_mul(u128::from(factor.numerator())))
            .ok_or_else(|| tally.overflow_error())?;
        let divisor = u128::from(in_quota) * u128::from(factor.denominator());
        let (numerator, denominator) = lowest_terms(product, divisor).ok_or_else(|| tally.overflow_error())?;
        let seats = (numerator / denominator).max(least).min(total);
        let key = if numerator / denominator < least { StepKey::ReducedSeatsLeast } else { StepKey::ReducedSeats };
        trace.add_step(
            list_step(key)
                .with("votes", votes)
                .with("factor", Value::Fraction(factor.numerator(), factor.denominator()))
                .with("product", Value::Fraction(numerator, denominator))
                .with("seats", seats),
        );
        let rest = total - seats;
        let step = self.citation.step(StepKey::RestOfSeats).with("list", tally.id(only));
        trace.add_step(step.with("seats", rest));
        let mut allocation = vec![0; tally.votes().len()];
        allocation[only] = rest;
        allocation[next] = seats;
        Ok(allocation)
    }

    /// Builds the outcome. If a list has fewer candidates than seats, the excess seats stay vacant.
    fn build_outcome(&self, tally: &ConstituencyCount, seats: &[u64], trace: &mut Trace) -> Result<Outcome, Error> {
        let mut lists = Vec::new();
        let mut total_vacant = 0_u64;
        for list in tally.contenders() {
            let (option, seats) = (tally.id(list), seats[list]);
            let candidates = tally.constituency.options[list].candidates;
            let vacant = candidates.map_or(0, |candidates| seats.saturating_sub(candidates));
            if let (Some(candidates), 1..) = (candidates, vacant) {
                trace.add_step(
                    self.citation
                        .step(StepKey::ListTooShort)
                        .with("list", option.clone())
                        .with("seats", seats)
                        .with("candidates", candidates)
                        .with("vacant", vacant),
                );
            }
            total_vacant = total_vacant.checked_add(vacant).ok_or_else(|| tally.overflow_error())?;
            lists.push(ListSeats { option, seats, vacant });
        }
        let step = self.seats.at.step(StepKey::SeatsDistributed);
        trace.add_step(step.with("seats", self.seats.value).with("vacant", total_vacant));
        Ok(Outcome::Seats { seats: lists, vacant: total_vacant })
    }
}

/// Reduces a fraction to lowest terms. Returns `None` if the result does not fit in `u64`.
fn lowest_terms(numerator: u128, denominator: u128) -> Option<(u64, u64)> {
    let (mut a, mut b) = (numerator, denominator);
    while b != 0 {
        (a, b) = (b, a % b);
    }
    Some((u64::try_from(numerator.checked_div(a)?).ok()?, u64::try_from(denominator.checked_div(a)?).ok()?))
}
