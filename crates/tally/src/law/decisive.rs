//! Derives the comparisons that determine an outcome from its steps, so that margins and audits use the same
//! comparisons that the report shows.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::constituency_count::ConstituencyCount;
use super::margins::MAX_MARGINS;
use super::weights::{LineCounts, SparseComparison};
use crate::citation::{Act, Citation};
use crate::comparisons::{Change, Decisive};
use crate::count::Account;
use crate::election::ContestKind;
use crate::outcome::{Comparison, Determination, Outcome, Step, StepKey, Value};
use crate::share::Threshold;
use crate::text::Id;

/// The comparisons that determine an outcome, with the ballot counts they apply to.
pub(super) struct OutcomeComparisons<'a> {
    pub(super) lines: LineCounts,
    /// The necessary and sufficient conditions for the outcome. Those that many closer ones imply are left out.
    pub(super) comparisons: Vec<SparseComparison<'a>>,
}

/// Returns the comparisons that determine an outcome.
///
/// Returns `None` if the outcome is not a conjunction of comparisons: it was decided by a lot, a ruling or an
/// interpretation, it is unresolved, or nobody took part. Also returns `None` if a figure overflows 128 bits.
///
/// `min_seats` is the minimum number of seats for the runner-up list if only one list meets the threshold.
pub(super) fn outcome_comparisons<'a>(
    tally: &'a ConstituencyCount<'a>,
    determination: &'a Determination,
    min_seats: u64,
) -> Option<OutcomeComparisons<'a>> {
    // One more than the margins, because a list is not compared with itself.
    let builder = ComparisonBuilder { max_rivals: MAX_MARGINS + 1, ..ComparisonBuilder::new(tally, determination)? };
    let comparisons = builder.comparisons(min_seats)?;
    // If any comparison fails, for example because nobody took part, the comparisons do not explain the outcome.
    let holds = |(collapsed, counts): (Decisive, Vec<u64>)| collapsed.slack(&counts).is_ok_and(|slack| slack > 0);
    let all_hold = comparisons.iter().all(|comparison| builder.lines.collapse(comparison).is_some_and(holds));
    all_hold.then_some(OutcomeComparisons { lines: builder.lines, comparisons })
}

/// Returns the comparisons over the paper ballots only. The caller must check against the station rows that they hold.
pub(super) fn paper_comparisons(
    tally: &ConstituencyCount,
    determination: &Determination,
    min_seats: u64,
) -> Option<Vec<Decisive>> {
    let builder = ComparisonBuilder::on_paper(tally, determination)?;
    builder.comparisons(min_seats)?.iter().map(|comparison| builder.lines.expand(comparison)).collect()
}

/// Builds comparisons from the steps of a determination.
pub(super) struct ComparisonBuilder<'a> {
    tally: &'a ConstituencyCount<'a>,
    determination: &'a Determination,
    pub(super) lines: LineCounts,
    /// The index of each option on the ballot paper.
    indices: BTreeMap<&'a Id, usize>,
    /// The lists that are admitted to the seat allocation.
    admitted: Vec<usize>,
    /// Whether the base is all ballots rather than the ballots with a valid vote.
    base_is_all_ballots: bool,
    /// The ballots reported in the boxes that are neither votes nor invalid. Negative if the boxes are reported to
    /// contain fewer.
    unaccounted: i128,
    /// The most options with the same number of seats that are compared with others.
    max_rivals: usize,
}

impl<'a> ComparisonBuilder<'a> {
    pub(super) fn new(tally: &'a ConstituencyCount<'a>, determination: &'a Determination) -> Option<Self> {
        let base = determination.steps.iter().find(|step| step.key.is_base());
        let (votes, invalid) = (tally.votes_cast().ok()?, ballots_without_vote(tally)?);
        let (base_is_all_ballots, invalid, unaccounted) =
            match base.filter(|step| step.key != StepKey::BaseValid).and_then(|step| step.values.get("base")) {
                Some(Value::Number(base)) => {
                    let invalid = invalid.unwrap_or_else(|| base.saturating_sub(votes));
                    (true, invalid, i128::from(*base) - i128::from(votes) - i128::from(invalid))
                }
                _ => (false, invalid.unwrap_or(0), 0),
            };
        let indices: BTreeMap<_, _> = tally.constituency.options.iter().map(|option| &option.id).zip(0..).collect();
        let is_admission = |step: &&Step| {
            step.key == StepKey::ListAdmittedWithoutBar
                || step_threshold_comparison(step).is_some_and(|threshold| threshold.met)
        };
        let admitted = determination.steps.iter().filter(is_admission).filter_map(step_list);
        let admitted: Vec<usize> = admitted.map(|list| indices.get(list).copied()).collect::<Option<_>>()?;
        let lines = LineCounts::new(tally.votes(), invalid, &admitted)?;
        Some(Self {
            tally,
            determination,
            lines,
            indices,
            admitted,
            base_is_all_ballots,
            unaccounted,
            max_rivals: usize::MAX,
        })
    }

    /// Like [`Self::new`], but ignores ballots that are reported in the boxes and otherwise unaccounted for.
    pub(super) fn on_paper(tally: &'a ConstituencyCount<'a>, determination: &'a Determination) -> Option<Self> {
        Some(Self { unaccounted: 0, ..Self::new(tally, determination)? })
    }

    fn comparisons(&self, min_seats: u64) -> Option<Vec<SparseComparison<'a>>> {
        const UNSUPPORTED_STEPS: [StepKey; 8] = [
            StepKey::DecidedByLot,
            StepKey::DecidedByRuling,
            StepKey::ReadingChosen,
            StepKey::SecondRoundTied,
            StepKey::RunoffShareReached,
            StepKey::RunoffShareMissed,
            StepKey::NobodyTookPart,
            StepKey::EqualVotesForSeats,
        ];
        if self.determination.steps.iter().any(|step| UNSUPPORTED_STEPS.contains(&step.key)) {
            return None;
        }
        let mut all = vec![self.weighted(Change::Nobody, &self.first_step()?.citation, &[], 1, false)?];
        all.extend(self.quorum_comparisons()?);
        // "No" holds the seat that it keeps empty, as a winner would.
        let refusals = self.determination.refusals();
        match &self.determination.outcome {
            Outcome::Unresolved { .. } | Outcome::Leads { .. } | Outcome::Figures => return None,
            // The outcome depends only on turnout, not on how the ballots are marked.
            Outcome::NotValid => all.retain(|comparison| comparison.change == Change::Quorum),
            Outcome::Elected { elected } | Outcome::Runoff { between: elected } => {
                all.extend(self.candidate_comparisons(&[&elected[..], refusals].concat())?);
            }
            Outcome::RepeatElection | Outcome::NotElected => all.extend(self.candidate_comparisons(refusals)?),
            Outcome::Seats { .. } | Outcome::NotDistributed => all.extend(self.list_comparisons(min_seats)?),
            Outcome::Adopted | Outcome::NotAdopted => all.extend(self.question_comparisons()?),
        }
        Some(all)
    }

    fn first_step(&self) -> Option<&'a Step> {
        self.determination.steps.first()
    }

    pub(super) fn step(&self, key: &StepKey) -> Option<&'a Step> {
        self.determination.steps.iter().find(|step| step.key == *key)
    }

    /// Builds a comparison from the weights of individual options and the weight of the base, which applies to every
    /// ballot in the base.
    fn weighted(
        &self,
        change: Change,
        citation: &'a Citation,
        parts: &[(usize, i128)],
        base_weight: i128,
        or_equal: bool,
    ) -> Option<SparseComparison<'a>> {
        let classes = [base_weight, base_weight, if self.base_is_all_ballots { base_weight } else { 0 }];
        let constant = i128::from(or_equal)
            + if self.base_is_all_ballots { base_weight.checked_mul(self.unaccounted)? } else { 0 };
        Some(SparseComparison { change, citation, classes, options: parts.to_vec(), constant })
    }

    /// Returns the comparison that an option meets a threshold, or that it misses the threshold if `met` is `false`.
    pub(super) fn threshold_comparison(
        &self,
        citation: &'a Citation,
        option: usize,
        threshold: Threshold,
        met: bool,
    ) -> Option<SparseComparison<'a>> {
        let (numerator, denominator) =
            (i128::from(threshold.ratio().numerator()), i128::from(threshold.ratio().denominator()));
        let id = self.tally.id(option);
        let strict = matches!(threshold, Threshold::MoreThan(_));
        if met {
            self.weighted(Change::BelowBar { option: id }, citation, &[(option, denominator)], -numerator, !strict)
        } else {
            self.weighted(Change::OverBar { option: id }, citation, &[(option, -denominator)], numerator, strict)
        }
    }

    /// Returns the pairs of one of `holders` and one of `challengers`, in the given order.
    ///
    /// Of the options with the same number of `seats`, only the weakest holders and the strongest challengers are kept.
    /// Their comparisons imply the others and are closer, and all pairs would be quadratic in number.
    fn rivals(&self, holders: &[usize], challengers: &[usize], seats: impl Fn(usize) -> u64) -> Vec<(usize, usize)> {
        let strength = |option: &usize| {
            (self.tally.votes()[*option], Reverse(self.tally.constituency.options[*option].registered))
        };
        let closest = |options: &[usize], are_holders: bool| -> Vec<usize> {
            let mut sorted = options.to_vec();
            sorted.sort_by(|a, b| {
                let order = strength(a).cmp(&strength(b));
                seats(*a).cmp(&seats(*b)).then(if are_holders { order } else { order.reverse() })
            });
            let groups = sorted.chunk_by(|a, b| seats(*a) == seats(*b));
            let kept: BTreeSet<&usize> = groups.flat_map(|group| group.iter().take(self.max_rivals)).collect();
            options.iter().copied().filter(|option| kept.contains(option)).collect()
        };
        let (holders, challengers) = (closest(holders, true), closest(challengers, false));
        let pairs = holders.iter().flat_map(|from| challengers.iter().map(move |to| (*from, *to)));
        pairs.filter(|(from, to)| from != to).collect()
    }

    /// Returns the comparison that the option `from` has more votes than the option `to`.
    fn lead_comparison(&self, citation: &'a Citation, from: usize, to: usize) -> Option<SparseComparison<'a>> {
        let change = Change::Place { from: self.tally.id(from), to: self.tally.id(to) };
        self.weighted(change, citation, &[(from, 1), (to, -1)], 0, false)
    }

    /// Returns the comparisons that each of `leaders` has more votes than every other contender.
    fn lead_comparisons(&self, citation: &'a Citation, leaders: &[Id]) -> Option<Vec<SparseComparison<'a>>> {
        let mut others = self.tally.contenders();
        let leaders: Vec<usize> = leaders.iter().filter_map(|id| self.indices.get(id).copied()).collect();
        let leader_set: BTreeSet<&usize> = leaders.iter().collect();
        others.retain(|option| !leader_set.contains(option));
        self.rivals(&leaders, &others, |_| 0)
            .into_iter()
            .map(|(from, to)| self.lead_comparison(citation, from, to))
            .collect()
    }

    /// Returns the quorum comparisons. They count all voters who took part or, in a college of electors, only those
    /// with a valid vote.
    fn quorum_comparisons(&self) -> Option<Vec<SparseComparison<'a>>> {
        let is_senate = matches!(self.tally.contest.kind, ContestKind::Senate);
        let quorums = self.determination.steps.iter().filter(|step| {
            [StepKey::QuorumReached, StepKey::QuorumMissed, StepKey::SittingQuorumReached, StepKey::SittingQuorumMissed]
                .contains(&step.key)
        });
        let quorum = |step: &'a Step| {
            let Comparison { whole, bar: threshold, met, .. } = step.comparison?;
            let (numerator, denominator) =
                (i128::from(threshold.ratio().numerator()), i128::from(threshold.ratio().denominator()));
            let (sign, strict) = if met {
                (1, matches!(threshold, Threshold::MoreThan(_)))
            } else {
                (-1, matches!(threshold, Threshold::NotLessThan(_)))
            };
            let mut comparison = self.weighted(Change::Quorum, &step.citation, &[], sign * denominator, !strict)?;
            if is_senate && !met {
                // The quorum is missed only if it would also be missed with the invalid ballots included.
                comparison.classes.fill(-denominator);
            } else if self.first_step() == Some(step) {
                // A custom quorum is checked before the base is determined, and counts every ballot.
                comparison.classes.fill(sign * denominator);
            }
            let entitled = numerator.checked_mul(i128::from(whole))?.checked_mul(sign)?;
            comparison.constant = comparison.constant.checked_sub(entitled)?;
            Some(comparison)
        };
        quorums.map(quorum).collect()
    }

    /// Returns the comparisons for a vote on candidates. `leaders` are the winners or the runoff pair, and may be
    /// empty.
    fn candidate_comparisons(&self, leaders: &[Id]) -> Option<Vec<SparseComparison<'a>>> {
        if let Some(step) = self.step(&StepKey::MajorityReached) {
            let winner = self.tally.index_of(leaders.first()?)?;
            let mut comparisons =
                vec![self.threshold_comparison(&step.citation, winner, step.comparison?.bar, true)?];
            comparisons.extend(self.lead_comparisons(&step.citation, leaders)?);
            return Some(comparisons);
        }
        let Some(step) = self.step(&StepKey::MajorityMissed) else {
            // Plurality decides, in a single round or in the second round.
            let step = self.determination.steps.last()?;
            return self.lead_comparisons(&step.citation, leaders);
        };
        let threshold = step.comparison?.bar;
        let none_elected = self
            .tally
            .contenders()
            .into_iter()
            .map(|option| self.threshold_comparison(&step.citation, option, threshold, false));
        let mut comparisons: Vec<SparseComparison<'a>> = none_elected.collect::<Option<_>>()?;
        comparisons.extend(self.lead_comparisons(&step.citation, leaders)?);
        Some(comparisons)
    }

    /// Returns the comparisons that determine which lists are admitted and how the seats are allocated among them.
    fn list_comparisons(&self, min_seats: u64) -> Option<Vec<SparseComparison<'a>>> {
        let (mut comparisons, admitted) = (Vec::new(), &self.admitted);
        let mut averages = vec![None; self.tally.votes().len()];
        for step in &self.determination.steps {
            let Some(list) = step_list(step) else { continue };
            let list = *self.indices.get(list)?;
            if let Some(Comparison { bar: threshold, met, .. }) = step_threshold_comparison(step) {
                comparisons.push(self.threshold_comparison(&step.citation, list, threshold, met)?);
            } else if step.key == StepKey::AverageSeats {
                averages[list].get_or_insert(step);
            }
        }
        let citation = &self.determination.steps.last()?.citation;
        let Outcome::Seats { seats, .. } = &self.determination.outcome else {
            if !admitted.is_empty() {
                comparisons.push(self.weighted(Change::Nobody, citation, &[], 0, true)?.add_admitted_weight(-1)?);
            }
            return Some(comparisons);
        };
        if let Some(rest) = self.step(&StepKey::RestOfSeats) {
            comparisons.extend(self.runner_up_comparisons(rest, min_seats)?);
            return Some(comparisons);
        }
        comparisons.push(self.weighted(Change::Nobody, citation, &[], 0, false)?.add_admitted_weight(1)?);
        let (mut won, quota) = (vec![0; averages.len()], self.step(&StepKey::Quota));
        for list in seats {
            won[*self.indices.get(&list.option)?] = list.seats;
        }
        let seated: Vec<usize> = admitted.iter().copied().filter(|list| won[*list] > 0).collect();
        for (from, to) in self.rivals(&seated, admitted, |list| won[list]) {
            comparisons.push(match quota {
                Some(step) => self.quota_comparison(step, (from, won[from]), (to, won[to]))?,
                None => self.average_comparison((from, averages[from]?), (to, averages[to]?))?,
            });
        }
        Some(comparisons)
    }

    /// Returns the comparison that, under the Hare quota, one list's claim to its last seat beats another list's claim
    /// to one more. The stronger claim is the one whose seats exceed its votes by less.
    fn quota_comparison(
        &self,
        step: &'a Step,
        won: (usize, u64),
        missed: (usize, u64),
    ) -> Option<SparseComparison<'a>> {
        let ((from, from_seats), (to, to_seats)) = (won, missed);
        let Some(Value::Number(seats)) = step.values.get("seats") else { return None };
        let (seats, lead) = (i128::from(*seats), i128::from(from_seats) - i128::from(to_seats) - 1);
        // Law on Elections, Art. 97-1: if remainders are equal, the list registered earlier takes the seat.
        let registered = |list: usize| self.tally.constituency.options[list].registered;
        let earlier = registered(from).zip(registered(to)).is_some_and(|(from, to)| from < to);
        let or_equal = step.citation.act == Act::Elections && earlier;
        self.weighted(self.seat_change(from, to), &step.citation, &[(from, seats), (to, -seats)], 0, or_equal)?
            .add_admitted_weight(-lead)
    }

    /// Returns the comparison that, under highest averages, one list's last average exceeds another list's next
    /// average.
    fn average_comparison(
        &self,
        (from, from_step): (usize, &'a Step),
        (to, to_step): (usize, &Step),
    ) -> Option<SparseComparison<'a>> {
        let divisor = |step: &Step, name: &str| match step.values.get(name) {
            Some(Value::Fraction(_, divisor)) => Some(i128::from(*divisor)),
            _ => None,
        };
        let (last, next) = (divisor(from_step, "last")?, divisor(to_step, "next")?);
        self.weighted(self.seat_change(from, to), &from_step.citation, &[(from, next), (to, -last)], 0, false)
    }

    /// Returns the comparisons for the case in which only one list meets the threshold and the runner-up also receives
    /// seats (Law on Elections, Art. 97-1).
    fn runner_up_comparisons(&self, rest: &'a Step, min_seats: u64) -> Option<Vec<SparseComparison<'a>>> {
        let [leader] = &self.admitted[..] else { return None };
        let step = self.step(&StepKey::NextListAdmitted)?;
        let reduced = self.step(&StepKey::ReducedSeats).or_else(|| self.step(&StepKey::ReducedSeatsLeast))?;
        let (
            Some(Value::Option(next)),
            Some(Value::Fraction(numerator, denominator)),
            Some(Value::Number(next_seats)),
            Some(Value::Number(leader_seats)),
        ) = (
            step.values.get("list"),
            reduced.values.get("factor"),
            reduced.values.get("seats"),
            rest.values.get("seats"),
        )
        else {
            return None;
        };
        let next = self.tally.index_of(next)?;
        let (numerator, denominator, seats) =
            (i128::from(*numerator), i128::from(*denominator), i128::from(next_seats.checked_add(*leader_seats)?));
        let contenders = self.tally.contenders().into_iter().filter(|option| *option != *leader && *option != next);
        let mut comparisons =
            contenders.map(|other| self.lead_comparison(&step.citation, next, other)).collect::<Option<Vec<_>>>()?;
        let claim = seats.checked_mul(numerator)?;
        let leader_weight = |number: u64| i128::from(number).checked_mul(denominator);
        let is_in_quota = self.step(&StepKey::NextListInQuota).is_some();
        let next_weight = |number: u64| leader_weight(if is_in_quota { number } else { 0 })?.checked_sub(claim);
        if *leader_seats > 0 {
            let parts = [(*leader, leader_weight(next_seats + 1)?), (next, next_weight(next_seats + 1)?)];
            comparisons.push(self.weighted(self.seat_change(*leader, next), &reduced.citation, &parts, 0, false)?);
        }
        if *next_seats > min_seats {
            let parts = [(*leader, -leader_weight(*next_seats)?), (next, -next_weight(*next_seats)?)];
            comparisons.push(self.weighted(self.seat_change(next, *leader), &reduced.citation, &parts, 0, true)?);
        }
        Some(comparisons)
    }

    fn seat_change(&self, from: usize, to: usize) -> Change {
        Change::Seat { from: self.tally.id(from), to: self.tally.id(to) }
    }

    /// Returns the comparison of the total votes in favour of a question with its threshold.
    fn question_comparisons(&self) -> Option<Vec<SparseComparison<'a>>> {
        let step = self.step(&StepKey::QuestionAdopted).or_else(|| self.step(&StepKey::QuestionNotAdopted))?;
        let yes = self.tally.with_role(crate::election::Role::Yes).next()?;
        let Comparison { bar: threshold, met, .. } = step.comparison?;
        Some(vec![self.threshold_comparison(&step.citation, yes, threshold, met)?])
    }
}

/// Returns the list that a step refers to, if any.
fn step_list(step: &Step) -> Option<&Id> {
    if let Value::Option(list) = step.values.get("list")? { Some(list) } else { None }
}

/// Returns the step's comparison of a list with the threshold, if it has one.
fn step_threshold_comparison(step: &Step) -> Option<Comparison> {
    if matches!(step.key, StepKey::ListAdmitted | StepKey::ListBelowBar | StepKey::OwnBarMet | StepKey::OwnBarMissed) {
        step.comparison
    } else {
        None
    }
}

/// Returns the number of ballots without a valid vote, `Some(None)` if it is not reported, or `None` on overflow.
#[allow(clippy::option_option, reason = "the outer option signals overflow")]
fn ballots_without_vote(tally: &ConstituencyCount) -> Option<Option<u64>> {
    if tally.count.stations == 0 {
        return Some(Some(0));
    }
    match tally.count.account(Account::Invalid).zip(tally.not_counted()) {
        None => Some(None),
        Some((invalid, not_counted)) => invalid.checked_add(not_counted).map(Some),
    }
}
