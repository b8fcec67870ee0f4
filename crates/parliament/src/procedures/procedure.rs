//! State machines for procedures that span several votes.
//!
//! Each procedure is a table of transitions with their articles, waiting periods, conditions and votes, and of
//! deadlines with their consequences. The same table runs a case, lists its possible next events and generates the
//! diagram in the documentation, so these cannot disagree.
//!
//! An event that is out of order, too early or fails a condition is refused with its article and has no effect. If a
//! required fact is missing, it is requested. If an event is late, any legal consequence of the delay is applied first.
//! If the law states none, the event is accepted and reported as late.

use std::borrow::Cow;

use jiff::civil::Date;
use serde::Serialize;

pub use super::edge::{Deadline, Edge, Effect, Group, Vote};
use super::passage::{Objection, Passage, pass};
use crate::term::{Pause, Term, When, WorkingDay, first_day_in_session};
use crate::votes::chamber::Decision;
use crate::votes::condition::{Condition, Facts};
use crate::votes::motion::Motion;
use crate::votes::roll::{BodyCount, word};
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Step, Value};

/// An enum whose values have names in files and documents.
pub trait Named: Copy + Eq + std::fmt::Debug + 'static {
    /// Returns every value.
    fn all() -> &'static [Self];
    /// Returns the name of the value.
    fn name(self) -> &'static str;
}

/// A procedure: its states, events and transitions.
pub trait Procedure {
    /// The states of a case.
    type State: Named;
    /// The events of a case.
    type Event: Named;
    /// The name used in files.
    const NAME: &'static str;
    /// The initial state.
    const START: Self::State;
    /// The transitions, at most one per state and event.
    const EDGES: &'static [Edge<Self::State, Self::Event>];
    /// Transitions shared by several states. An entry in [`Self::EDGES`] takes precedence.
    const GROUPS: &'static [Group<Self::State, Self::Event>] = &[];
    /// The deadlines, at most one per state.
    const DEADLINES: &'static [Deadline<Self::State>];
    /// The constitutional effects of entering states.
    const EFFECTS: &'static [Effect<Self::State>];
}

/// Returns a state's transitions, with those of its groups last.
fn edges_from<P: Procedure>(state: P::State) -> impl Iterator<Item = &'static Edge<P::State, P::Event>> {
    let groups = P::GROUPS.iter().filter(move |group| group.states.contains(&state));
    P::EDGES.iter().filter(move |edge| edge.from == state).chain(groups.flat_map(|group| group.edges))
}

/// The vote counts and the stated facts of an event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evidence {
    /// One count for each body that votes.
    pub counts: Vec<BodyCount>,
    /// The facts.
    pub facts: Facts,
}

/// A case in progress.
#[derive(Clone, Debug)]
pub struct CaseRunner<P: Procedure> {
    state: P::State,
    /// Every state the case entered after the start, and when.
    entered: Vec<(P::State, When)>,
    /// The time of the last accepted or refused event.
    now: Option<When>,
    entries: Vec<Entry>,
}

/// An accepted or refused event, or the expiry of a term.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    /// The time. For an expired term, this is the day after its last day.
    pub at: When,
    /// The event, or `None` if a term expired.
    pub event: Option<String>,
    /// The state before.
    pub from: String,
    /// The state after.
    pub to: String,
    /// Whether the event was refused.
    pub refused: bool,
    /// Whether the event is undecided because a required fact is missing.
    pub open: bool,
    /// The steps, each with its article. The last step of a refused event gives the reason.
    pub steps: Vec<Step>,
    /// The decision, if the event was a vote.
    pub decision: Option<Decision>,
}

/// The deadline of the current state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Due {
    /// The last day.
    pub last_day: Date,
    /// The state that follows automatically, or `None` if the Constitution is silent.
    pub lapse: Option<String>,
    /// The article.
    pub citation: Citation,
}

/// A possible next event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Next {
    /// The event.
    pub event: String,
    /// The target state. For a vote, this applies if it carries.
    pub to: String,
    /// The target state if the vote fails.
    pub otherwise: Option<String>,
    /// The motion voted on.
    pub motion: Option<Motion>,
    /// The end of the waiting period: its time if known, or else the last day that is too early.
    pub after: Option<When>,
    /// The article.
    pub citation: Citation,
}

/// The history, current state and possible next events of a case.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Account {
    /// The procedure.
    pub procedure: String,
    /// The accepted and refused events, in order.
    pub entries: Vec<Entry>,
    /// The current state.
    pub state: String,
    /// Whether the case has ended.
    pub ended: bool,
    /// An expired term for which the law states no consequence.
    pub open_question: Option<Step>,
    /// The current deadline.
    pub due: Option<Due>,
    /// The possible next events. Empty if the case has ended.
    pub next: Vec<Next>,
}

/// A running term and its last day.
struct Running<S: 'static> {
    deadline: &'static Deadline<S>,
    last_day: Date,
    /// The last day as it would be if the Parliament were always in session.
    without_recess: Date,
}

impl<P: Procedure> Default for CaseRunner<P> {
    fn default() -> Self {
        Self { state: P::START, entered: Vec::new(), now: None, entries: Vec::new() }
    }
}

impl<P: Procedure> CaseRunner<P> {
    /// Creates a case in the initial state.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates a case that entered `state` at `since`, without a history.
    pub fn standing(state: P::State, since: When) -> Self {
        Self { state, entered: vec![(state, since)], now: Some(since), entries: Vec::new() }
    }

    /// Records when the case entered some earlier states.
    #[must_use]
    pub fn after(mut self, mut before: Vec<(P::State, When)>) -> Self {
        before.sort_by_key(|(_, at)| at.date);
        self.entered.splice(0..0, before);
        self
    }

    /// Returns whether an event is undecided because of a missing fact. The case cannot advance, and no term expires.
    fn waits(&self) -> bool {
        self.entries.iter().any(|entry| entry.open)
    }

    /// Returns the current state.
    pub fn state(&self) -> P::State {
        self.state
    }

    /// Returns the accepted and refused events, in order.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Applies an event, after any terms that expired before it, and returns its entry. A refused event does not change
    /// the state.
    pub fn happen(&mut self, event: P::Event, at: When, evidence: &Evidence, working: WorkingDay) -> Entry {
        let before = self.state;
        let result = if self.now.is_some_and(|now| at.is_before(now)) {
            Err(Objection::new(self.refusal("refused-backwards", article_of::<P>(event), event)))
        } else if self.waits() {
            let reason = self.refusal("waits-for-an-answer", article_of::<P>(event), event);
            Err(Objection { open: true, ..Objection::new(reason) })
        } else {
            self.reach(at.date, working);
            self.try_event(before, event, at, evidence, working)
        };
        let from = self.state;
        let entry = match result {
            Ok(mut passage) => {
                if passage.to != from {
                    self.entered.push((passage.to, at));
                    passage.steps.extend(effects_of::<P>(passage.to));
                }
                self.state = passage.to;
                self.now = Some(at);
                Self::entry(at, Some(event), [from, passage.to], passage.steps, passage.decision)
            }
            Err(objection) => {
                let entry =
                    Self::entry(at, Some(event), [from, from], objection.steps, objection.decision.map(|vote| *vote));
                Entry { refused: !objection.open, open: objection.open, ..entry }
            }
        };
        self.entries.push(entry.clone());
        entry
    }

    /// Advances to `date`, applying every term that expired before it.
    pub fn reach(&mut self, date: Date, working: WorkingDay) {
        if self.waits() {
            return;
        }
        while let Some(Running { deadline, last_day, .. }) = self.running(working) {
            let (Some(lapse), true) = (deadline.lapse, last_day < date) else { return };
            let after = When::from(last_day.tomorrow().unwrap_or(last_day));
            let step = Citation::constitution(deadline.article)
                .step("term-ran-out")
                .with("last", last_day)
                .with("state", state_word(lapse));
            let steps = std::iter::once(step).chain(effects_of::<P>(lapse)).collect();
            let entry = Self::entry(after, None, [self.state, lapse], steps, None);
            self.entries.push(entry);
            self.entered.push((lapse, after));
            self.state = lapse;
            self.now = Some(after);
        }
    }

    /// Returns the deadline of the current state.
    pub fn due(&self, working: WorkingDay) -> Option<Due> {
        let Running { deadline, last_day, .. } = self.running(working)?;
        let lapse = deadline.lapse.map(|state| state.name().to_owned());
        Some(Due { last_day, lapse, citation: Citation::constitution(deadline.article) })
    }

    /// Returns the possible next events, in the order of the table.
    pub fn next(&self, working: WorkingDay) -> Vec<Next> {
        edges_from::<P>(self.state).map(|edge| self.next_by(edge, working)).collect()
    }

    /// Returns the account of the case as of `date`.
    pub fn account(mut self, date: Option<Date>, working: WorkingDay) -> Account {
        if let Some(date) = date {
            self.reach(date, working);
        }
        let today = date.or(self.now.map(|now| now.date));
        let waits = self.waits();
        let open_question = if waits { None } else { today.and_then(|today| self.overdue(today, working)) };
        let next = if waits { Vec::new() } else { self.next(working) };
        Account {
            procedure: P::NAME.to_owned(),
            state: self.state.name().to_owned(),
            ended: edges_from::<P>(self.state).next().is_none(),
            due: if waits { None } else { self.due(working) },
            open_question,
            next,
            entries: self.entries,
        }
    }

    fn try_event(
        &self,
        before: P::State,
        event: P::Event,
        at: When,
        evidence: &Evidence,
        working: WorkingDay,
    ) -> Result<Passage<P::State>, Objection> {
        let edge = |state| edges_from::<P>(state).find(|edge| edge.event == event);
        let Some(edge_now) = edge(self.state) else {
            return Err(match edge(before).and(self.last_lapse()) {
                Some(lapse) => Objection::new(self.refusal_late(event, lapse)),
                None => Objection::new(self.refusal("refused-order", article_of::<P>(event), event)),
            });
        };
        self.check_not_before(edge_now, at, working)?;
        self.check_body(edge_now, evidence)?;
        let mut passage = pass(edge_now, at, &self.with_uses(edge_now, at, evidence))?;
        if passage.to != self.state {
            passage.steps.extend(self.lateness_step(event, at.date, working));
        }
        Ok(passage)
    }

    /// Reports an event that is late, or timely only because Parliament was in recess.
    fn lateness_step(&self, event: P::Event, date: Date, working: WorkingDay) -> Option<Step> {
        let Running { deadline, last_day, without_recess } = self.running(working)?;
        let step = |key| Citation::constitution(deadline.article).step(key).with("event", event_word(event));
        if last_day < date {
            return Some(step("happened-late").with("last", last_day));
        }
        (without_recess < date)
            .then(|| step("term-over-recess").with("last", last_day).with("otherwise", without_recess))
    }

    /// Checks that the Chamber that continues a case is the one that started it.
    fn check_body(&self, edge: &Edge<P::State, P::Event>, evidence: &Evidence) -> Result<(), Objection> {
        let led_to =
            |entry: &&Entry| edge.by_body_of.is_some_and(|state| entry.to == state.name() && entry.from != entry.to);
        let vote = self.entries.iter().rev().find(led_to).and_then(|entry| entry.decision.as_ref());
        let first = vote.and_then(|vote| vote.bodies.first()).map(|body| body.count.body);
        match (first, evidence.counts.first().map(|count| count.body)) {
            (Some(first), Some(now)) if first != now => {
                let reason = self.refusal("refused-other-body", edge.article, edge.event);
                Err(Objection::new(reason.with("first", word(first)).with("body", word(now))))
            }
            _ => Ok(()),
        }
    }

    /// Raises the stated yearly uses of a limited right to at least those in the case's own history.
    fn with_uses<'e>(&self, edge: &Edge<P::State, P::Event>, at: When, evidence: &'e Evidence) -> Cow<'e, Evidence> {
        if !edge.conditions.contains(&Condition::TwiceAYear) {
            return Cow::Borrowed(evidence);
        }
        let used = |entry: &&Entry| {
            let same = entry.event.as_deref() == Some(edge.event.name()) && entry.at.date.year() == at.date.year();
            same && !entry.refused && !entry.open
        };
        let recorded = self.entries.iter().filter(used).count() as u64;
        let stated = evidence.facts.used_this_year;
        // Fewer than two uses do not rule out others before the case started.
        let used_this_year = stated.map(|stated| stated.max(recorded)).or((recorded >= 2).then_some(recorded));
        let facts = Facts { used_this_year, ..evidence.facts.clone() };
        Cow::Owned(Evidence { facts, ..evidence.clone() })
    }

    fn check_not_before(
        &self,
        edge: &Edge<P::State, P::Event>,
        at: When,
        working: WorkingDay,
    ) -> Result<(), Objection> {
        let Some((term, since)) = edge.not_before else { return Ok(()) };
        match self.last_entry(since) {
            Some(start) if !term.has_passed(start, at, working) => {
                let reason = self.refusal("refused-early", edge.article, edge.event);
                Err(Objection::new(reason.with("since", Value::Text(start.to_string()))))
            }
            _ => Ok(()),
        }
    }

    /// Returns a term that expired by `date` with no stated consequence.
    fn overdue(&self, date: Date, working: WorkingDay) -> Option<Step> {
        let Running { deadline, last_day, .. } = self.running(working)?;
        if deadline.lapse.is_some() || last_day >= date {
            return None;
        }
        let step = Citation::constitution(deadline.article).step("term-ran-out-silently");
        Some(step.with("last", last_day).with("state", state_word(self.state)))
    }

    /// Returns the current state's term and its last day.
    fn running(&self, working: WorkingDay) -> Option<Running<P::State>> {
        let deadline = P::DEADLINES.iter().find(|deadline| deadline.state == self.state)?;
        let (start, pauses) = match deadline.pause {
            None => (self.last_entry(deadline.since)?.date, Vec::new()),
            Some(pause) => self.paused_term(deadline.since, pause)?,
        };
        let last = deadline.term.last_day(start, &pauses, working);
        let (last_day, without_recess) = match deadline.term {
            Term::SessionMonths(months) => (last, Term::Months(months).last_day(start, &pauses, working)),
            _ if deadline.to_next_session => (first_day_in_session(start, last, working), last),
            _ => (last, last),
        };
        Some(Running { deadline, last_day, without_recess })
    }

    /// Returns the start of a term that is suspended in `pause`, and the periods of suspension.
    fn paused_term(&self, since: P::State, pause: P::State) -> Option<(Date, Vec<Pause>)> {
        let run = self.entered.iter().rev().take_while(|(state, _)| *state == since || *state == pause).count();
        let stretch = self.entered.get(self.entered.len() - run..)?;
        let start = stretch.iter().find(|(state, _)| *state == since)?.1.date;
        let pauses = stretch.array_windows().filter(|[(state, _), _]| *state == pause);
        Some((start, pauses.map(|[(_, from), (_, to)]| (from.date, to.date)).collect()))
    }

    fn last_entry(&self, state: P::State) -> Option<When> {
        self.entered.iter().rev().find(|(entered, _)| *entered == state).map(|(_, at)| *at)
    }

    fn last_lapse(&self) -> Option<&Step> {
        self.entries.last().filter(|entry| entry.event.is_none())?.steps.first()
    }

    fn refusal(&self, key: &str, article: &str, event: P::Event) -> Step {
        let citation = Citation { article: article.to_owned().into(), ..Citation::constitution("") };
        citation.step(key).with("event", event_word(event)).with("state", state_word(self.state))
    }

    fn refusal_late(&self, event: P::Event, lapse: &Step) -> Step {
        let reason = self.refusal("refused-late", &lapse.citation.article, event);
        lapse.values.get("last").into_iter().fold(reason, |reason, last| reason.with("last", last.clone()))
    }

    fn next_by(&self, edge: &Edge<P::State, P::Event>, working: WorkingDay) -> Next {
        let after = edge.not_before.and_then(|(term, since)| Some(term.end(self.last_entry(since)?, working)));
        let motion = match edge.vote {
            Some(Vote::Motion(motion)) => Some(motion),
            _ => None,
        };
        Next {
            event: edge.event.name().to_owned(),
            to: edge.to.name().to_owned(),
            otherwise: edge.otherwise.map(|state| state.name().to_owned()),
            motion,
            after,
            citation: Citation::constitution(edge.article),
        }
    }

    fn entry(
        at: When,
        event: Option<P::Event>,
        [from, to]: [P::State; 2],
        steps: Vec<Step>,
        decision: Option<Decision>,
    ) -> Entry {
        let event = event.map(|event| event.name().to_owned());
        let (from, to) = (from.name().to_owned(), to.name().to_owned());
        Entry { at, event, from, to, refused: false, open: false, steps, decision }
    }
}

fn effects_of<P: Procedure>(state: P::State) -> impl Iterator<Item = Step> {
    P::EFFECTS.iter().filter(move |effect| effect.state == state).map(|effect| {
        let citation = Citation { act: effect.act, article: effect.article.into() };
        citation.step(format!("effect-{}", effect.key))
    })
}

/// Returns the earlier states whose dates are required for a case that starts in `state`, because a term counts from
/// them.
pub(super) fn counted_from<P: Procedure>(state: P::State) -> Vec<P::State> {
    let of_terms = P::DEADLINES.iter().filter(|deadline| deadline.state == state || deadline.pause == Some(state));
    let too_early = edges_from::<P>(state).filter_map(|edge| edge.not_before);
    let mut states = Vec::new();
    for since in of_terms.map(|deadline| deadline.since).chain(too_early.map(|(_, since)| since)) {
        if since != state && !states.contains(&since) {
            states.push(since);
        }
    }
    states
}

/// Returns the article of the first transition with this event.
fn article_of<P: Procedure>(event: P::Event) -> &'static str {
    let all = P::EDGES.iter().chain(P::GROUPS.iter().flat_map(|group| group.edges));
    all.into_iter().find(|edge| edge.event == event).map_or("", |edge| edge.article)
}

/// Returns the vocabulary word `word-state-<name>`. Events use `word-event-<name>`.
pub(super) fn state_word(state: impl Named) -> Value {
    Value::Word(format!("state-{}", state.name()))
}

pub(super) fn event_word(event: impl Named) -> Value {
    Value::Word(format!("event-{}", event.name()))
}

/// Every message key of this module's steps, with the names of its values. `event` and `state` are words.
pub const STEPS: &[(&str, &[&str])] = &[
    ("event-happened", &["event", "state"]),
    ("vote-changed-nothing", &["event", "state"]),
    ("term-ran-out", &["last", "state"]),
    ("term-ran-out-silently", &["last", "state"]),
    // The law does not say what follows from the delay.
    ("happened-late", &["event", "last"]),
    // Timely only because of the recess. Without it, the term would have ended on `otherwise`.
    ("term-over-recess", &["event", "last", "otherwise"]),
    ("refused-order", &["event", "state"]),
    // `since` is the moment the term is counted from.
    ("refused-early", &["event", "state", "since"]),
    ("refused-late", &["event", "state", "last"]),
    ("refused-backwards", &["event", "state"]),
    // `first` is the body that began, `body` the one that voted now.
    ("refused-other-body", &["event", "state", "first", "body"]),
    // An earlier event is undecided.
    ("waits-for-an-answer", &["event", "state"]),
    // `motion` is a word.
    ("refused-without-vote", &["event", "motion"]),
    ("refused-without-referendum", &["event"]),
    // These steps include a comparison.
    ("referendum-valid", &["part", "total"]),
    ("referendum-adopted", &["part", "total"]),
    // The constitutional effects of states.
    ("effect-draft-deemed-adopted", &[]),
    ("effect-government-must-resign", &[]),
    ("effect-dissolution-possible", &[]),
    ("effect-elections-within-two-months", &[]),
    ("effect-signature-suspended", &[]),
    ("effect-not-again-this-session", &[]),
    ("effect-objections-accepted", &[]),
    ("effect-objections-stand", &[]),
    ("effect-may-not-be-signed", &[]),
    ("effect-in-force-after-signature", &[]),
    ("effect-initiators-lose-powers", &[]),
    ("effect-powers-pass-on", &[]),
    ("effect-results-suspended", &[]),
    ("effect-urgent-term-reading", &[]),
    ("effect-resolution-final", &[]),
    ("effect-resolution-void", &[]),
    ("effect-must-release", &[]),
    ("effect-decree-permitted", &[]),
    ("effect-decree-until-law", &[]),
    ("effect-deemed-signed", &[]),
    ("effect-must-sign", &[]),
    ("effect-new-program", &[]),
    ("effect-program-approved", &[]),
    ("effect-signs-or-referendum", &[]),
    ("effect-akims-release-asked", &[]),
    ("effect-government-goes-on", &[]),
    ("effect-to-senate", &[]),
    ("effect-returned-to-majilis", &[]),
    ("effect-amendments-to-majilis", &[]),
    ("effect-conciliation", &[]),
    ("effect-to-president", &[]),
    ("effect-president-ratifies", &[]),
    ("effect-president-appoints", &[]),
    ("effect-president-decides", &[]),
    ("effect-senate-investigates", &[]),
    ("effect-to-joint-session", &[]),
    ("effect-president-may-call", &[]),
    ("effect-council-decides", &[]),
    ("effect-majilis-orders-election", &[]),
];
