//! Processes one event: checks its preconditions, decides its vote, and accepts or refuses it.

use super::edge::{Edge, Vote};
use super::procedure::{Evidence, Named, event_word, state_word};
use crate::term::When;
use crate::votes::chamber::{self, Decision, VoteOutcome, facts_step};
use crate::votes::condition::Answer;
use crate::votes::motion::Motion;
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Step, Value};
use saylau_tally::share::Threshold;

/// An accepted event's target state and vote.
pub(super) struct Passage<S> {
    pub to: S,
    pub steps: Vec<Step>,
    pub decision: Option<Decision>,
}

/// The reason that an event is refused or `open`, given by the last step.
pub(super) struct Objection {
    pub steps: Vec<Step>,
    pub decision: Option<Box<Decision>>,
    pub open: bool,
}

impl Objection {
    pub(super) fn new(reason: Step) -> Self {
        Self { steps: vec![reason], decision: None, open: false }
    }
}

/// Checks an event's preconditions, decides its vote, and returns the target state.
pub(super) fn pass<S: Named, E: Named>(
    edge: &Edge<S, E>,
    at: When,
    evidence: &Evidence,
) -> Result<Passage<S>, Objection> {
    match edge.vote {
        None => {
            let mut steps = check_all(edge, at, evidence)?;
            steps.push(event_step(edge, "event-happened").with("state", state_word(edge.to)));
            Ok(Passage { to: edge.to, steps, decision: None })
        }
        Some(Vote::Motion(motion)) => decide_vote(edge, motion, at, evidence),
        Some(Vote::Referendum) => decide_referendum(edge, at, evidence),
    }
}

/// Checks all conditions, so that all missing facts are requested at once. Any failed condition refuses the event.
fn check_all<S, E>(edge: &Edge<S, E>, at: When, evidence: &Evidence) -> Result<Vec<Step>, Objection> {
    let (mut steps, mut asked, mut supposed) = (Vec::new(), Vec::new(), Vec::new());
    for condition in edge.conditions {
        let checked = condition.check(&evidence.facts, at, &evidence.counts);
        steps.push(checked.step);
        match checked.answer {
            Answer::Met => {}
            Answer::NotMet => return Err(Objection { steps, decision: None, open: false }),
            Answer::NotStated if checked.supposed => supposed.push(checked.fact),
            Answer::NotStated => asked.push(checked.fact),
        }
    }
    if !asked.is_empty() {
        steps.push(facts_step(edge.article, "facts-missing", &asked));
        return Err(Objection { steps, decision: None, open: true });
    }
    steps.extend((!supposed.is_empty()).then(|| facts_step(edge.article, "facts-supposed", &supposed)));
    Ok(steps)
}

fn decide_vote<S: Named, E: Named>(
    edge: &Edge<S, E>,
    motion: Motion,
    at: When,
    evidence: &Evidence,
) -> Result<Passage<S>, Objection> {
    let decided = chamber::decide_under(motion, edge.conditions, at, &evidence.facts, &evidence.counts);
    let Ok(decision) = decided else {
        let reason = event_step(edge, "refused-without-vote");
        return Err(Objection::new(reason.with("motion", Value::Word(format!("motion-{motion}")))));
    };
    let to = match decision.outcome {
        VoteOutcome::Adopted | VoteOutcome::Quorate => edge.to,
        VoteOutcome::NotAdopted => edge.otherwise.unwrap_or(edge.from),
        VoteOutcome::NoQuorum => edge.invalid.unwrap_or(edge.from),
        VoteOutcome::Inadmissible | VoteOutcome::Unresolved => {
            let (steps, open) = (decision.reasons.clone(), decision.outcome == VoteOutcome::Unresolved);
            return Err(Objection { steps, decision: Some(Box::new(decision)), open });
        }
    };
    let step = event_step(edge, if to == edge.from { "vote-changed-nothing" } else { "event-happened" })
        .with("state", state_word(to));
    let mut steps = decision.reasons.clone();
    let failing = if decision.outcome == VoteOutcome::NotAdopted { edge.failing } else { None };
    steps.extend(failing.map(|key| Citation::constitution(edge.article).step(format!("effect-{key}"))));
    steps.push(step);
    Ok(Passage { to, steps, decision: Some(decision) })
}

/// Decides a referendum (Art. 91(1)). It is valid if more than half of those entitled took part, and adopted if more
/// than half of those voted for.
fn decide_referendum<S: Named, E: Named>(
    edge: &Edge<S, E>,
    at: When,
    evidence: &Evidence,
) -> Result<Passage<S>, Objection> {
    let mut steps = check_all(edge, at, evidence)?;
    let figures = evidence
        .facts
        .referendum
        .filter(|figures| figures.took_part <= figures.entitled && figures.votes_for <= figures.took_part);
    let figures = figures.ok_or_else(|| Objection::new(event_step(edge, "refused-without-referendum")))?;
    let compare = |key, part: u64, total: u64| {
        Citation::constitution(edge.article).step(key).with("part", part).with("total", total).comparing(
            part,
            total,
            Threshold::MAJORITY,
        )
    };
    steps.push(compare("referendum-valid", figures.took_part, figures.entitled));
    steps.push(compare("referendum-adopted", figures.votes_for, figures.took_part));
    let to = if !Threshold::MAJORITY.is_met(figures.took_part, figures.entitled) {
        edge.invalid.unwrap_or(edge.from)
    } else if Threshold::MAJORITY.is_met(figures.votes_for, figures.took_part) {
        edge.to
    } else {
        edge.otherwise.unwrap_or(edge.from)
    };
    steps.push(event_step(edge, "event-happened").with("state", state_word(to)));
    Ok(Passage { to, steps, decision: None })
}

/// Creates a step about the event of `edge`.
fn event_step<S, E: Named>(edge: &Edge<S, E>, key: &str) -> Step {
    Citation::constitution(edge.article).step(key).with("event", event_word(edge.event))
}
