//! Decides a vote: first the quorum, then the preconditions, then the threshold.
//!
//! At a joint session each Chamber is counted separately, and a motion must carry in both (Art. 59(5), 62). Without a
//! quorum nothing is decided. If a figure depends on an unreadable row, the outcome is unresolved and a blocking
//! finding identifies the row.
//!
//! Thresholds are based on the total number of deputies, and no law says whether that includes vacant seats. If there
//! are any, the vote is decided both ways, and differing outcomes raise a question.

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Comparison, Step, StepKey, Value};
use saylau_tally::share::Threshold;
use serde::{Deserialize, Serialize};

use super::condition::{Answer, Condition, Fact, Facts, or_not_stated};
use super::motion::{Motion, MotionRule, QUORUM, Voters, quorum_at};
use super::roll::{Body, BodyCount, Choice, DO_NOT_ADD_UP, TotalNumber, word};
use crate::named::named;
use crate::term::When;

named! {
    /// The outcome of a vote.
    pub enum VoteOutcome {
        /// The sitting has its quorum. There was no motion.
        Quorate = "quorate",
        /// The motion is adopted.
        Adopted = "adopted",
        /// The motion is not adopted.
        NotAdopted = "not-adopted",
        /// Too few members were present: the vote has no effect (Art. 59(5)).
        NoQuorum = "no-quorum",
        /// A precondition does not hold: the motion could not be put to the vote.
        Inadmissible = "inadmissible",
        /// The figures do not allow an answer, or the law gives none.
        Unresolved = "unresolved",
    }
}

/// A decided vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    /// The motion.
    pub motion: Motion,
    /// When the vote was held.
    pub at: When,
    /// The outcome.
    pub outcome: VoteOutcome,
    /// The constitutional consequence, if the outcome does not imply it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consequence: Option<Step>,
    /// The result in each body, in the order of [`Body`].
    pub bodies: Vec<BodyDecision>,
    /// The failed steps, each with its article. Empty if the motion is adopted.
    pub reasons: Vec<Step>,
    /// All steps in the order they were taken; the last one gives the outcome.
    pub steps: Vec<Step>,
    /// Caveats, such as a chosen interpretation of the law.
    pub flags: Vec<Step>,
    /// Problems with the figures.
    pub findings: Vec<Finding>,
}

/// One Chamber or body in a vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BodyDecision {
    /// The figures.
    pub count: BodyCount,
    /// The members present compared with the quorum, or `None` if there is no quorum or presence is unknown.
    pub quorum: Option<Comparison>,
    /// The margin to the quorum.
    pub quorum_margin: Option<Margin>,
    /// The votes for compared with the threshold, or `None` if only the quorum was checked.
    pub bar: Option<Comparison>,
    /// The margin to the threshold.
    pub margin: Option<Margin>,
    /// Whether an uncertain row could change the quorum or threshold result.
    pub hangs_on_doubt: bool,
}

/// The distance of a number from the minimum that meets a threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Margin {
    /// The minimum that meets the threshold.
    pub needed: u64,
    /// The shortfall, or zero if the threshold is met.
    pub short: u64,
    /// The surplus, or zero if the number is at or below the minimum.
    pub spare: u64,
}

impl Margin {
    /// Returns the margin of `part` out of `whole` to `bar`, or `None` if `whole` is zero.
    pub fn new(part: u64, whole: u64, bar: Threshold) -> Option<Self> {
        let needed = bar.least(whole)?;
        Some(Self { needed, short: needed.saturating_sub(part), spare: part.saturating_sub(needed) })
    }
}

/// An error for counts that do not match the bodies that vote on the motion.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum VoteError {
    /// A body that has to vote has no count.
    MissingBody {
        /// The motion.
        motion: Motion,
        /// The body.
        body: Body,
    },
    /// A count of a body that does not vote on the motion, or a second count of one that does.
    UnexpectedBody {
        /// The motion.
        motion: Motion,
        /// The body.
        body: Body,
    },
    /// The totals of the bodies overflow.
    Overflow,
}

impl ToMessage for VoteError {
    fn to_message(&self) -> Message {
        match self {
            Self::MissingBody { motion, body } => msg!("body-vote-missing", motion, body),
            Self::UnexpectedBody { motion, body } => msg!("body-vote-unexpected", body, motion),
            Self::Overflow => msg!("totals-overflow"),
        }
    }
}

/// Decides a vote: the quorum, the motion's preconditions, the bar.
///
/// `counts` holds one count for each body that votes, in any order.
pub fn decide(motion: Motion, at: When, facts: &Facts, counts: &[BodyCount]) -> Result<Decision, VoteError> {
    decide_under(motion, motion.rule().conditions, at, facts, counts)
}

/// Checks that the counts are those of the bodies that vote on the motion.
pub fn check_bodies(motion: Motion, counts: &[BodyCount]) -> Result<(), VoteError> {
    voting(motion, motion.rule().voters, counts).map(drop)
}

/// Decides a vote with custom preconditions. Procedures check timing and order themselves.
pub fn decide_under(
    motion: Motion,
    conditions: &[Condition],
    at: When,
    facts: &Facts,
    counts: &[BodyCount],
) -> Result<Decision, VoteError> {
    let rule = motion.rule();
    let ordered = voting(motion, rule.voters, counts)?;
    let vote = Vote { motion, rule: &rule, conditions, at, facts, counts };
    if ordered.iter().all(|count| count.whole(TotalNumber::Seats) == count.total) {
        return Ok(vote.decide(&ordered, TotalNumber::InOffice));
    }
    if let Some(base) = facts.total_number {
        return Ok(vote.decide(&ordered, base));
    }
    let [seats, in_office] = TotalNumber::ALL.map(|base| vote.decide(&ordered, base));
    Ok(vote.reconcile(seats, &in_office, &ordered))
}

/// Returns the counts of the voting bodies, in the order of [`Body`].
fn voting(motion: Motion, voters: Voters, counts: &[BodyCount]) -> Result<Vec<BodyCount>, VoteError> {
    const CHAMBERS: &[Body] = &[Body::Senate, Body::Majilis];
    let allowed = match voters {
        Voters::One(bodies) => bodies,
        Voters::EachChamber | Voters::AnyChambers | Voters::Together => CHAMBERS,
    };
    let mut ordered: Vec<BodyCount> = Vec::new();
    for count in counts {
        let repeated = ordered.iter().any(|other| other.body == count.body);
        let one_more = matches!(voters, Voters::One(_)) && !ordered.is_empty();
        if repeated || one_more || !allowed.contains(&count.body) {
            return Err(VoteError::UnexpectedBody { motion, body: count.body });
        }
        ordered.push(count.clone());
    }
    ordered.sort_by_key(|count| count.body);
    let all = matches!(voters, Voters::EachChamber | Voters::Together);
    let missing = |body: &&Body| !ordered.iter().any(|count| count.body == **body);
    if let Some(body) = allowed.iter().find(missing)
        && (all || ordered.is_empty())
    {
        return Err(VoteError::MissingBody { motion, body: *body });
    }
    if voters == Voters::Together { together(&ordered).map(|sum| vec![sum]) } else { Ok(ordered) }
}

/// Combines both Chambers into one body, because signatures are counted against Parliament's total number.
fn together(counts: &[BodyCount]) -> Result<BodyCount, VoteError> {
    let mut sum = BodyCount { seats: Some(0), ..BodyCount::signatures(Body::Parliament, 0, 0) };
    for count in counts {
        let add = |a: u64, b: u64| a.checked_add(b).ok_or(VoteError::Overflow);
        sum.total = add(sum.total, count.total)?;
        sum.seats = match (sum.seats, count.seats) {
            (Some(seats), Some(more)) => Some(add(seats, more)?),
            _ => None,
        };
        sum.votes_for = add(sum.votes_for, count.votes_for)?;
        sum.doubt.votes = add(sum.doubt.votes, count.doubt.votes)?;
        sum.doubt.seats = add(sum.doubt.seats, count.doubt.seats)?;
        sum.doubt.stray_votes = add(sum.doubt.stray_votes, count.doubt.stray_votes)?;
    }
    Ok(sum)
}

/// The inputs of a vote.
struct Vote<'a> {
    motion: Motion,
    rule: &'a MotionRule,
    conditions: &'a [Condition],
    at: When,
    facts: &'a Facts,
    counts: &'a [BodyCount],
}

impl Vote<'_> {
    /// Decides the vote with `base` as the total number.
    fn decide(&self, ordered: &[BodyCount], base: TotalNumber) -> Decision {
        let mut draft = Draft::new(self.rule, ordered, base);
        draft.check_figures();
        draft.check_quorum();
        draft.check_conditions(self);
        draft.check_bar(self.motion);
        draft.add_flags(self.motion, self.at);
        let mut decision = draft.finish(self.motion, self.at);
        // A program that was rejected once is approved unless it is rejected again, even if the vote to approve it
        // fails.
        let again = self.motion == Motion::ProgramApproval && self.facts.program_rejected == Some(true);
        if again && decision.outcome == VoteOutcome::NotAdopted {
            let rejected = Condition::NotRejected.check(self.facts, self.at, ordered).answer != Answer::Met;
            decision.consequence =
                if rejected { None } else { Motion::ProgramSecondRejection.consequence(VoteOutcome::NotAdopted) };
        }
        decision
    }

    /// Reconciles the decisions under both total numbers. Equal outcomes stand, with a flag about vacant seats.
    /// Different outcomes raise a question.
    fn reconcile(&self, mut seats: Decision, in_office: &Decision, ordered: &[BodyCount]) -> Decision {
        let vacant = ordered.iter().filter(|count| count.whole(TotalNumber::Seats) != count.total);
        let bar = self.rule.bar.unwrap_or(QUORUM);
        let least = |whole| or_not_stated(bar.least(whole));
        let step = |key, count: &BodyCount| {
            let all = count.whole(TotalNumber::Seats);
            self.rule
                .bar_at()
                .step(key)
                .with("body", word(count.body))
                .with("seats", all)
                .with("in_office", count.total)
                .with("needed_of_seats", least(all))
                .with("needed_in_office", least(count.total))
        };
        if seats.outcome == in_office.outcome {
            if seats.outcome != VoteOutcome::Unresolved {
                seats.flags.extend(vacant.map(|count| step("vacant-seats", count)));
            }
            return seats;
        }
        let outcome = |decision: &Decision| Value::Word(format!("vote-{}", decision.outcome.name()));
        let turned = differing_steps(&seats, in_office, ordered);
        let open =
            if turned.is_empty() { vacant.map(|count| step("total-number-open", count)).collect() } else { turned };
        let with_outcomes =
            |step: Step| step.with("by_seats", outcome(&seats)).with("by_in_office", outcome(in_office));
        let open: Vec<Step> = open.into_iter().map(with_outcomes).collect();
        seats.steps.pop();
        seats.steps.extend(open.iter().cloned());
        seats.steps.push(last_step(self.rule, self.motion, VoteOutcome::Unresolved));
        Decision { outcome: VoteOutcome::Unresolved, consequence: None, reasons: open, ..seats }
    }
}

/// Describes each quorum, threshold or initiative that is met under one total number but not the other.
fn differing_steps(seats: &Decision, in_office: &Decision, ordered: &[BodyCount]) -> Vec<Step> {
    let by_seats = seats.steps.iter().filter_map(|step| Some((step, step.comparison?)));
    let pairs = by_seats.zip(in_office.steps.iter().filter_map(|step| step.comparison));
    let differing = pairs.filter(|((_, by_seats), by_in_office)| by_seats.met != by_in_office.met);
    let least = |comparison: Comparison| comparison.bar.least(comparison.whole).unwrap_or_default();
    differing
        .map(|((step, by_seats), by_in_office)| {
            let body = step.values.get("body").cloned().unwrap_or_else(|| match step.key {
                StepKey::ConditionFifthOfParliament => word(Body::Parliament),
                _ => word(ordered.first().map_or(Body::Majilis, |count| count.body)),
            });
            step.citation
                .step("total-number-open")
                .with("body", body)
                .with("seats", by_seats.whole)
                .with("in_office", by_in_office.whole)
                .with("needed_of_seats", least(by_seats))
                .with("needed_in_office", least(by_in_office))
        })
        .collect()
}

/// A decision under construction.
struct Draft<'a> {
    rule: &'a MotionRule,
    bodies: Vec<BodyDecision>,
    /// The base of the shares.
    base: TotalNumber,
    steps: Vec<Step>,
    reasons: Vec<Step>,
    flags: Vec<Step>,
    findings: Vec<Finding>,
    /// The names of required [`Facts`] that were not stated.
    asked: Vec<&'static str>,
    /// The obstacles to adoption. The first in the order of [`OBSTACLES`] is the outcome.
    obstacles: BTreeSet<VoteOutcome>,
}

/// The obstacles to adoption, by precedence. Without a quorum nothing is decided, and an inadmissible motion has no
/// result to be uncertain about.
const OBSTACLES: [VoteOutcome; 4] =
    [VoteOutcome::NoQuorum, VoteOutcome::Inadmissible, VoteOutcome::Unresolved, VoteOutcome::NotAdopted];

/// Art. 59(4): an extraordinary session considers only the issues for which it was called.
const AS_CALLED: Condition = Condition::Unless(Fact::BeyondTheCall, "59(4)");

impl<'a> Draft<'a> {
    fn new(rule: &'a MotionRule, counts: &[BodyCount], base: TotalNumber) -> Self {
        let body = |count: &BodyCount| BodyDecision {
            count: count.clone(),
            quorum: None,
            quorum_margin: None,
            bar: None,
            margin: None,
            hangs_on_doubt: false,
        };
        Self {
            rule,
            bodies: counts.iter().map(body).collect(),
            base,
            steps: Vec::new(),
            reasons: Vec::new(),
            flags: Vec::new(),
            findings: Vec::new(),
            asked: Vec::new(),
            obstacles: BTreeSet::new(),
        }
    }

    fn check_figures(&mut self) {
        for BodyDecision { count, .. } in &self.bodies {
            let step = |key| Citation::constitution(self.rule.article).step(key).with("body", word(count.body));
            let step = if count.is_inconsistent() {
                self.findings.push(Finding::new(DO_NOT_ADD_UP, Severity::Blocking).with("body", word(count.body)));
                step(DO_NOT_ADD_UP.name())
            } else if let Some(seats) = count.seats
                && count.has_impossible_total()
            {
                step("total-cannot-be").with("total", count.total).with("seats", seats)
            } else {
                continue;
            };
            self.obstacles.insert(VoteOutcome::Unresolved);
            self.reasons.push(step.clone());
            self.steps.push(step);
        }
    }

    /// Checks that at least two thirds of a body's total number are present.
    fn check_quorum(&mut self) {
        if self.rule.voters == Voters::Together {
            return;
        }
        for body in &mut self.bodies {
            let count = &body.count;
            let Some(citation) = quorum_at(count.body) else { continue };
            let Some(present) = count.present else {
                let step = citation.step("presence-not-stated").with("body", word(count.body));
                self.reasons.push(step.clone());
                self.steps.push(step);
                self.obstacles.insert(VoteOutcome::Unresolved);
                continue;
            };
            let whole = count.whole(self.base);
            let step = compare(&citation, "presence", count.body, Share { part: present, total: whole, bar: QUORUM });
            let hangs =
                depends_on_doubt(present, whole, QUORUM, count.doubt.perhaps_present(), open_seats(count, self.base));
            let met = QUORUM.is_met(present, whole);
            if hangs || count.is_inconsistent() || count.has_impossible_total() {
                self.obstacles.insert(VoteOutcome::Unresolved);
            } else if !met {
                self.obstacles.insert(VoteOutcome::NoQuorum);
            }
            self.reasons.extend((!met).then(|| step.clone()));
            body.quorum = step.comparison;
            body.quorum_margin = Margin::new(present, whole, QUORUM);
            body.hangs_on_doubt |= hangs;
            self.steps.push(step);
        }
    }

    fn check_conditions(&mut self, vote: &Vote) {
        let whole = |count: &BodyCount| BodyCount { total: count.whole(self.base), ..count.clone() };
        let counts: Vec<BodyCount> = vote.counts.iter().map(whole).collect();
        let mut supposed = Vec::new();
        let called = self.rule.bar.is_some() && self.is_between_sessions(vote.at);
        for condition in vote.conditions.iter().chain(called.then_some(&AS_CALLED)) {
            let checked = condition.check(vote.facts, vote.at, &counts);
            match checked.answer {
                Answer::Met => {}
                Answer::NotStated if checked.supposed => supposed.push(checked.fact),
                Answer::NotMet | Answer::NotStated => {
                    self.reasons.push(checked.step.clone());
                    if checked.answer == Answer::NotMet {
                        self.obstacles.insert(VoteOutcome::Inadmissible);
                    } else {
                        self.asked.push(checked.fact);
                    }
                }
            }
            self.steps.push(checked.step);
        }
        if !supposed.is_empty() {
            self.flags.push(facts_step(self.rule.article, "facts-supposed", &supposed));
        }
    }

    fn check_bar(&mut self, motion: Motion) {
        let Some(bar) = self.rule.bar else { return };
        let (mut missed, mut open) = (false, false);
        for body in &mut self.bodies {
            let (count, whole) = (&body.count, body.count.whole(self.base));
            let key = if self.rule.voters == Voters::Together { "signatures" } else { "bar" };
            let step =
                compare(&self.rule.bar_at(), key, count.body, Share { part: count.votes_for, total: whole, bar });
            let hangs =
                depends_on_doubt(count.votes_for, whole, bar, count.doubt.perhaps_for(), open_seats(count, self.base));
            let met = bar.is_met(count.votes_for, whole);
            let casting = if met || hangs { None } else { casting_vote(motion, count, whole) };
            // One more vote on either side would break the tie.
            let hangs = hangs || (casting.is_some() && count.doubt.stray_present > 0);
            let casting = if hangs { None } else { casting };
            missed |= !met && !hangs && casting.as_ref().is_none_or(|vote| vote.outcome == VoteOutcome::NotAdopted);
            open |= hangs || casting.as_ref().is_some_and(|vote| vote.outcome == VoteOutcome::Unresolved);
            // The casting vote replaces the majority, so a missed majority is no longer a reason.
            self.reasons.extend((!met && casting.is_none()).then(|| step.clone()));
            body.bar = step.comparison;
            body.margin = Margin::new(count.votes_for, whole, bar);
            body.hangs_on_doubt |= hangs;
            self.steps.push(step);
            if let Some(CastingVote { step, outcome }) = casting {
                self.reasons.extend((outcome != VoteOutcome::Adopted).then(|| step.clone()));
                self.steps.push(step);
            }
        }
        // A joint vote fails if one Chamber certainly misses the threshold, regardless of doubts about the other.
        if missed {
            self.obstacles.insert(VoteOutcome::NotAdopted);
        } else if open {
            self.obstacles.insert(VoteOutcome::Unresolved);
        }
    }

    /// Returns whether a Chamber votes between the last working day of June and the first of September (Art. 59(3)).
    fn is_between_sessions(&self, at: When) -> bool {
        let of_chambers = self.bodies.iter().any(|body| matches!(body.count.body, Body::Senate | Body::Majilis));
        of_chambers && matches!(at.date.month(), 7 | 8)
    }

    fn add_flags(&mut self, motion: Motion, at: When) {
        let here = || Citation::constitution(self.rule.article);
        if self.is_between_sessions(at) {
            self.flags.push(Citation::constitution("59(4)").step("outside-the-session").with("date", at.date));
        }
        if motion == Motion::TreasonAccusation {
            self.flags.push(here().step("accusation-base-reading"));
        }
        for BodyDecision { count, hangs_on_doubt, .. } in &self.bodies {
            if count.body == Body::Maslikhat {
                self.flags.push(here().step("quorum-set-elsewhere"));
            }
            if count.body == Body::ConstitutionalCouncil
                && let Some(abstained @ 1..) = count.abstained
            {
                let step = Citation::council("33(4)").step("council-abstention");
                self.flags.push(step.with("abstained", abstained));
            }
            if *hangs_on_doubt {
                let step = here().step("hangs-on-doubt").with("body", word(count.body));
                let step = step.with("votes", count.doubt.perhaps_for().max(count.doubt.perhaps_present()));
                self.flags.push(step.clone());
                self.reasons.push(step);
            }
        }
    }

    fn finish(mut self, motion: Motion, at: When) -> Decision {
        // A motion that fails regardless of missing facts has failed, unless the failure of an admissible motion has
        // consequences.
        let fails =
            self.obstacles.contains(&VoteOutcome::NotAdopted) && motion.consequence(VoteOutcome::NotAdopted).is_none();
        if !self.asked.is_empty() && !fails {
            self.obstacles.insert(VoteOutcome::Unresolved);
            let step = facts_step(self.rule.article, "facts-missing", &self.asked);
            self.reasons.push(step.clone());
            self.steps.push(step);
        }
        let reached = if self.rule.bar.is_none() { VoteOutcome::Quorate } else { VoteOutcome::Adopted };
        let outcome = OBSTACLES.into_iter().find(|outcome| self.obstacles.contains(outcome)).unwrap_or(reached);
        self.steps.push(last_step(self.rule, motion, outcome));
        Decision {
            motion,
            at,
            outcome,
            consequence: motion.consequence(outcome),
            bodies: self.bodies,
            reasons: self.reasons,
            steps: self.steps,
            flags: self.flags,
            findings: self.findings,
        }
    }
}

/// Returns how many of the total number may not exist. Statutory seats exist regardless of who holds them.
fn open_seats(count: &BodyCount, base: TotalNumber) -> u64 {
    match base {
        TotalNumber::Seats => 0,
        TotalNumber::InOffice => count.doubt.seats,
    }
}

fn last_step(rule: &MotionRule, motion: Motion, outcome: VoteOutcome) -> Step {
    Citation::constitution(rule.article)
        .step("vote-outcome")
        .with("motion", Value::Word(format!("motion-{motion}")))
        .with("outcome", Value::Word(format!("vote-{}", outcome.name())))
}

/// Returns a step that lists the missing keys of `[facts]`.
pub(crate) fn facts_step(article: &'static str, key: &str, facts: &[&str]) -> Step {
    Citation::constitution(article).step(key).with("facts", Value::Text(facts.join(", ")))
}

/// The Chairperson's casting vote and its result.
struct CastingVote {
    step: Step,
    outcome: VoteOutcome,
}

/// Applies the Chairperson's casting vote: to a tie in the Constitutional Council (Art. 71(2)), and in a Chamber if a
/// majority is required and exactly half of the total number voted for (Law on the Parliament, Art. 9(6)).
fn casting_vote(motion: Motion, count: &BodyCount, whole: u64) -> Option<CastingVote> {
    if count.votes_for == 0 || count.against != Some(count.votes_for) || motion.is_secret() {
        return None;
    }
    let citation = match motion.rule().voters {
        _ if motion == Motion::CouncilDecision => Citation::constitution("71(2)"),
        Voters::Together => return None,
        _ if motion.rule().bar == Some(Threshold::MAJORITY) && count.votes_for.checked_mul(2) == Some(whole) => {
            Citation::parliament("9(6)")
        }
        _ => return None,
    };
    let of_council = count.body == Body::ConstitutionalCouncil;
    let (side, outcome) = match count.chairperson {
        Some(Choice::For) => ("for", VoteOutcome::Adopted),
        Some(Choice::Against) => ("against", VoteOutcome::NotAdopted),
        // An acting Chairperson of the Council has no casting vote. The vote is repeated with a member who was absent.
        Some(Choice::Absent) if of_council => {
            let step = Citation::council("33(3)").step("vote-is-repeated").with("votes", count.votes_for);
            return Some(CastingVote { step, outcome: VoteOutcome::Unresolved });
        }
        _ => ("not-stated", VoteOutcome::Unresolved),
    };
    let step = citation
        .step("chairperson-decides")
        .with("body", word(count.body))
        .with("votes", count.votes_for)
        .with("chairperson", Value::Word(side.to_owned()));
    Some(CastingVote { step, outcome })
}

/// A part of a total, with the threshold that it must reach.
#[derive(Clone, Copy)]
struct Share {
    part: u64,
    total: u64,
    bar: Threshold,
}

/// Returns a step that compares a part of the total number with the required minimum. Its key is missed, exact or
/// exceeded.
fn compare(citation: &Citation, key: &str, body: Body, Share { part, total, bar }: Share) -> Step {
    let margin = Margin::new(part, total, bar);
    let side = match margin {
        Some(Margin { short: 0, spare: 0, .. }) => "exact",
        Some(Margin { short: 0, .. }) => "exceeded",
        _ => "missed",
    };
    let step = citation
        .step(format!("{key}-{side}"))
        .with("body", word(body))
        .with("part", part)
        .with("total", total)
        .with("needed", or_not_stated(margin.map(|margin| margin.needed)))
        .with("short", or_not_stated(margin.map(|margin| margin.short)))
        .with("spare", or_not_stated(margin.map(|margin| margin.spare)));
    step.comparing(part, total, bar)
}

/// Returns whether `more` votes, or the given number of missing seats, could change the comparison.
fn depends_on_doubt(part: u64, total: u64, bar: Threshold, more: u64, seats: u64) -> bool {
    let met = bar.is_met(part, total);
    let with_votes = bar.is_met(part.saturating_add(more), total);
    let without_seats = bar.is_met(part, total.saturating_sub(seats));
    with_votes != met || without_seats != met
}

/// The message keys of this module's steps, with their argument names.
pub const STEPS: &[(&str, &[&str])] = &[
    (DO_NOT_ADD_UP.name(), &["body"]),
    ("presence-not-stated", &["body"]),
    // These steps include a comparison. `short` is the shortfall from `needed`, and `spare` is the surplus.
    ("presence-missed", COMPARED),
    ("presence-exact", COMPARED),
    ("presence-exceeded", COMPARED),
    ("signatures-missed", COMPARED),
    ("signatures-exact", COMPARED),
    ("signatures-exceeded", COMPARED),
    ("bar-missed", COMPARED),
    ("bar-exact", COMPARED),
    ("bar-exceeded", COMPARED),
    // The number of members in office is impossible for this many `seats`.
    ("total-cannot-be", &["body", "total", "seats"]),
    // `votes` on either side; `chairperson` is the word `for`, `against` or `not-stated`.
    ("chairperson-decides", &["body", "votes", "chairperson"]),
    ("vote-is-repeated", &["votes"]),
    // `facts` has the keys of the missing prerequisites or impediments.
    ("facts-missing", &["facts"]),
    ("facts-supposed", &["facts"]),
    // Two total numbers, the least number of votes by each, and two outcomes, which are words.
    (
        "total-number-open",
        &["body", "seats", "in_office", "needed_of_seats", "needed_in_office", "by_seats", "by_in_office"],
    ),
    // Flags.
    ("vacant-seats", &["body", "seats", "in_office", "needed_of_seats", "needed_in_office"]),
    ("accusation-base-reading", &[]),
    ("outside-the-session", &["date"]),
    ("quorum-set-elsewhere", &[]),
    ("council-abstention", &["abstained"]),
    // The outcome depends on this many unknown votes.
    ("hangs-on-doubt", &["body", "votes"]),
    // `motion` and `outcome` are words.
    ("vote-outcome", &["motion", "outcome"]),
];

const COMPARED: &[&str] = &["body", "part", "total", "needed", "short", "spare"];
