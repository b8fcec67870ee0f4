//! The base of the percentages: either all ballots in the boxes or the valid ballots.
//!
//! The accounts in a protocol do not always add up. The stated figure is used, as in the commissions' own results, and
//! a flag is raised if deriving the base from the other accounts would change the outcome.

use super::constituency_count::{ConstituencyCount, Trace};
use super::electorate::missing_figure_outcome;
use super::replay::{Answer, Replay, Stop};
use super::{Citation, Edition, Error};
use crate::count::Account;
use crate::outcome::{Determination, Outcome, Step, StepKey, Value};
use crate::rules::Base;
use crate::text::Id;

/// Returns the provision that defines the edition's base.
///
/// This is `turnout_citation` if the base includes all ballots, or Art. 43(5) if it excludes invalid ballots, as it
/// does in editions since 2004.
pub(super) fn base_citation<'a>(edition: &'a Edition, turnout_citation: &'a Citation) -> &'a Citation {
    match edition.base().value {
        Base::Ballots => turnout_citation,
        Base::Valid => &edition.base().at,
    }
}

/// A base and the step that records it.
pub(super) struct ResolvedBase {
    pub(super) base: u64,
    pub(super) step: Step,
    /// Other values of the base that can be derived from the same accounts.
    alternatives: Vec<u64>,
}

/// Computes the base of the percentages. The inner error is the account that is missing.
pub(super) fn resolve_base(
    tally: &ConstituencyCount,
    base: Base,
    citation: &Citation,
) -> Result<Result<ResolvedBase, Account>, Error> {
    if tally.has_base_of_votes {
        let base = tally.votes_cast()?;
        return Ok(Ok(ResolvedBase {
            base,
            step: citation.step(StepKey::BaseVotes).with("base", base),
            alternatives: Vec::new(),
        }));
    }
    if tally.contest.votes_each > 1 {
        return Ok(resolve_multi_vote_base(tally, base, citation));
    }
    let votes = tally.votes_cast()?;
    let boxes = BoxAccounts::new(tally, votes)?;
    if base == Base::Valid {
        let less_invalid = boxes.as_ref().and_then(BoxAccounts::valid_ballots);
        let alternatives = [tally.count.account(Account::Valid), less_invalid];
        let step = citation.step(StepKey::BaseValid).with("base", votes);
        return Ok(Ok(ResolvedBase { base: votes, step, alternatives: alternatives.into_iter().flatten().collect() }));
    }
    Ok(boxes.and_then(|boxes| boxes.resolve(votes, citation)).ok_or(Account::InBoxes))
}

/// Computes the base if each voter has several votes. The number of ballots cannot be derived from the votes, so it
/// must be reported.
fn resolve_multi_vote_base(
    tally: &ConstituencyCount,
    base: Base,
    citation: &Citation,
) -> Result<ResolvedBase, Account> {
    let (account, key) = match base {
        Base::Ballots => (Account::InBoxes, StepKey::BaseBallots),
        Base::Valid => (Account::Valid, StepKey::BaseValid),
    };
    let reported = if tally.count.stations == 0 { Some(0) } else { tally.count.account(account) };
    let base = reported.ok_or(account)?;
    Ok(ResolvedBase { base, step: citation.step(key).with("base", base), alternatives: Vec::new() })
}

/// Returns the number of ballots in the boxes, whether stated or derived from other accounts.
pub(super) fn ballots_in_boxes(tally: &ConstituencyCount, citation: &Citation) -> Result<Option<u64>, Error> {
    Ok(resolve_base(tally, Base::Ballots, citation)?.ok().map(|resolved| resolved.base))
}

/// The accounts that describe the ballots in the boxes.
struct BoxAccounts {
    stated: Option<u64>,
    invalid: Option<u64>,
    not_counted: Option<u64>,
    summed: Option<u64>,
}

impl BoxAccounts {
    /// Returns `None` if neither the ballots in the boxes nor the invalid ballots are reported by all stations.
    fn new(tally: &ConstituencyCount, votes: u64) -> Result<Option<Self>, Error> {
        if tally.count.stations == 0 {
            return Ok(Some(Self { stated: None, invalid: Some(0), not_counted: Some(0), summed: Some(0) }));
        }
        let stated = tally.count.account(Account::InBoxes);
        let invalid = tally.count.account(Account::Invalid);
        if stated.is_none() && invalid.is_none() {
            return Ok(None);
        }
        let not_counted = tally.not_counted();
        let sum = |(invalid, not_counted)| votes.checked_add(invalid)?.checked_add(not_counted);
        let summed =
            invalid.zip(not_counted).map(|both| sum(both).ok_or_else(|| tally.overflow_error())).transpose()?;
        Ok(Some(Self { stated, invalid, not_counted, summed }))
    }

    /// Returns the ballots in the boxes minus those without a valid vote.
    fn valid_ballots(&self) -> Option<u64> {
        self.stated?.checked_sub(self.invalid?)?.checked_sub(self.not_counted?)
    }

    fn resolve(&self, votes: u64, citation: &Citation) -> Option<ResolvedBase> {
        if let Some(base) = self.stated {
            let step = citation.step(StepKey::BaseBallots).with("base", base);
            return Some(ResolvedBase { base, step, alternatives: self.summed.into_iter().collect() });
        }
        let base = self.summed?;
        let step = citation
            .step(StepKey::BaseBallotsSummed)
            .with("base", base)
            .with("votes", votes)
            .with("invalid", self.invalid?)
            .with("not_counted", self.not_counted?);
        Some(ResolvedBase { base, step, alternatives: Vec::new() })
    }
}

/// Calls `decide` with the base, and flags the outcome if an alternative base from the same accounts would change it.
pub(super) fn decide_with_base<'a>(
    tally: &ConstituencyCount,
    base: Base,
    citation: &Citation,
    replay: &mut Replay<'a>,
    decide: impl Fn(u64, &mut Trace, &mut Replay<'a>) -> Answer<Outcome>,
) -> Result<Determination, Error> {
    let mut trace = Trace::default();
    let resolved = match resolve_base(tally, base, citation)? {
        Ok(resolved) => resolved,
        Err(account) => return Ok(missing_figure_determination(tally, account.name(), citation)),
    };
    trace.add_step(resolved.step);
    let outcome = decide(resolved.base, &mut trace, replay).or_else(Stop::into_outcome)?;
    // Compare the bases without recorded decisions, because a decision answers only the question raised under one base.
    let without_decisions =
        |base| decide(base, &mut Trace::default(), &mut Replay::default()).or_else(Stop::into_outcome);
    let mut alternatives: Vec<u64> =
        resolved.alternatives.into_iter().filter(|other| *other != resolved.base).collect();
    alternatives.dedup();
    for other in alternatives {
        let (ours, theirs) = (without_decisions(resolved.base)?, without_decisions(other)?);
        if ours != theirs {
            trace.add_flag(
                citation
                    .step(StepKey::BaseDepends)
                    .with("base", resolved.base)
                    .with("other_base", other)
                    .with("outcome", outcome_word(&ours))
                    .with("other_outcome", outcome_word(&theirs))
                    .with("options", outcome_options(&ours))
                    .with("other_options", outcome_options(&theirs)),
            );
        }
    }
    Ok(build_determination(tally, outcome, trace))
}

/// Calls [`decide_with_base`] with the edition's base. See [`base_citation`] for `turnout_citation`.
pub(super) fn decide_with_edition_base<'a>(
    tally: &ConstituencyCount,
    edition: &Edition,
    turnout_citation: &Citation,
    replay: &mut Replay<'a>,
    decide: impl Fn(u64, &mut Trace, &mut Replay<'a>) -> Answer<Outcome>,
) -> Result<Determination, Error> {
    decide_with_base(tally, edition.base().value, base_citation(edition, turnout_citation), replay, decide)
}

/// Returns the base of the percentages and records its step, without comparing alternative bases.
pub(super) fn record_base(
    tally: &ConstituencyCount,
    base: Base,
    citation: &Citation,
    trace: &mut Trace,
) -> Answer<u64> {
    let resolved = resolve_base(tally, base, citation)?
        .map_err(|account| missing_figure_outcome(account.name(), citation, trace))?;
    trace.add_step(resolved.step);
    Ok(resolved.base)
}

/// Calls `decide` with an empty trace, and returns its outcome with the steps that it recorded.
pub(super) fn determine(
    tally: &ConstituencyCount,
    decide: impl FnOnce(&mut Trace) -> Answer<Outcome>,
) -> Result<Determination, Error> {
    let mut trace = Trace::default();
    let outcome = decide(&mut trace).or_else(Stop::into_outcome)?;
    Ok(build_determination(tally, outcome, trace))
}

/// Returns a determination whose only step is that `figure` is missing.
pub(super) fn missing_figure_determination(
    tally: &ConstituencyCount,
    figure: &str,
    citation: &Citation,
) -> Determination {
    let mut trace = Trace::default();
    let outcome = missing_figure_outcome(figure, citation, &mut trace);
    build_determination(tally, outcome, trace)
}

pub(super) fn build_determination(tally: &ConstituencyCount, outcome: Outcome, trace: Trace) -> Determination {
    Determination {
        constituency: tally.constituency.id.clone(),
        outcome,
        steps: trace.steps,
        flags: trace.flags,
        rounds: Vec::new(),
    }
}

fn outcome_word(outcome: &Outcome) -> Value {
    Value::Word(format!("outcome-{}", outcome.name()))
}

/// Returns the options that an outcome refers to.
pub(super) fn outcome_options(outcome: &Outcome) -> Vec<Id> {
    match outcome {
        Outcome::Elected { elected } => elected.clone(),
        Outcome::Runoff { between } => between.clone(),
        Outcome::Seats { seats, .. } => {
            seats.iter().filter(|list| list.seats > 0).map(|list| list.option.clone()).collect()
        }
        // Other kinds of question refer to interpretations and figures, not to options.
        Outcome::Unresolved { question } if question.kind.is_about_options() => question.among.clone(),
        _ => Vec::new(),
    }
}
