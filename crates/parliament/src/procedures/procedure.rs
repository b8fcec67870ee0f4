//! Procedures over several votes: states, events, and the table that joins them.
//!
//! A procedure of the Constitution is written as a table: in this state, this event, by this article, after this time, if these
//! conditions hold or this vote carries, leads there; and when a term runs out, what follows by itself. The same table drives
//! the course of a case, answers what may happen next and by when, and draws the diagram in the documentation. So the three
//! cannot disagree.
//!
//! An event that is out of order, too early or without its conditions is refused with its article and changes nothing; where nobody
//! stated what it needs, that is asked for. What is late happens all the same: where the law says what follows from the delay, that has
//! followed by itself before; where it is silent the event stands and is told as late.

use std::borrow::Cow;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

pub use super::edge::{Deadline, Edge, Effect, Group, Vote};
use super::passage::{Objection, Passage, pass};
use crate::term::{Pause, Term, When, WorkingDay, first_day_in_session};
use crate::votes::chamber::Decision;
use crate::votes::condition::{Condition, Facts};
use crate::votes::motion::Motion;
use crate::votes::roll::{Body, BodyCount};
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Step, Value};

/// An enum whose values have names in files and documents.
pub trait Named: Copy + Eq + std::fmt::Debug + 'static {
    /// Every value.
    fn all() -> &'static [Self];
    /// The name of the value.
    fn name(self) -> &'static str;
}

/// A procedure: its states, its events, and the table that joins them.
pub trait Procedure {
    /// Where a case can stand.
    type State: Named;
    /// What can happen to it.
    type Event: Named;
    /// The name used in files.
    const NAME: &'static str;
    /// Where every case starts.
    const START: Self::State;
    /// What leads where; at most one edge for a state and an event.
    const EDGES: &'static [Edge<Self::State, Self::Event>];
    /// What may happen alike in several states; a row of [`Self::EDGES`] for one of them goes before.
    const GROUPS: &'static [Group<Self::State, Self::Event>] = &[];
    /// The terms that run in a state; at most one for a state.
    const DEADLINES: &'static [Deadline<Self::State>];
    /// What the Constitution attaches to a state.
    const EFFECTS: &'static [Effect<Self::State>];
}

/// The rows of the table for a state, those of its groups last.
fn edges_from<P: Procedure>(state: P::State) -> impl Iterator<Item = &'static Edge<P::State, P::Event>> {
    let groups = P::GROUPS.iter().filter(move |group| group.states.contains(&state));
    P::EDGES.iter().filter(move |edge| edge.from == state).chain(groups.flat_map(|group| group.edges))
}

/// What an event brings with it: the counts of its vote, and what the minutes and letters state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evidence {
    /// One count for each body that votes.
    pub counts: Vec<BodyCount>,
    /// The facts.
    pub facts: Facts,
}

/// One case on its way through a procedure.
#[derive(Clone, Debug)]
pub struct Course<P: Procedure> {
    state: P::State,
    /// Every state the case entered after the start, and when.
    entered: Vec<(P::State, When)>,
    /// The last moment anything happened or was tried.
    now: Option<When>,
    entries: Vec<Entry>,
}

/// One thing that happened in a case, or was refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// When. For a term that ran out, the day after its last one.
    pub at: When,
    /// The event; absent where a term ran out.
    pub event: Option<String>,
    /// The state before.
    pub from: String,
    /// The state after.
    pub to: String,
    /// Whether the event was refused.
    pub refused: bool,
    /// Whether nobody stated what the event needs, so that nobody can say yet whether it could happen.
    pub open: bool,
    /// Why, step by step, each with its article. The last step of a refused event says why.
    pub steps: Vec<Step>,
    /// The vote, where the event was one.
    pub decision: Option<Decision>,
}

/// A term that runs in the present state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Due {
    /// The last day.
    pub last_day: Date,
    /// The state that follows by itself; absent where the Constitution does not say.
    pub lapse: Option<String>,
    /// The article.
    pub citation: Citation,
}

/// What may happen next.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Next {
    /// The event.
    pub event: String,
    /// Where it leads; for a vote, when it carries.
    pub to: String,
    /// Where a vote leads that does not carry.
    pub otherwise: Option<String>,
    /// The motion voted on.
    pub motion: Option<Motion>,
    /// The end of the term before which it is too early: its hour, or where that is not known the last day that is too early.
    pub after: Option<When>,
    /// The article.
    pub citation: Citation,
}

/// A case told from its start: what happened, where it stands, what may follow.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    /// The procedure.
    pub procedure: String,
    /// What happened and what was refused, in order.
    pub entries: Vec<Entry>,
    /// Where the case stands.
    pub state: String,
    /// Whether nothing can follow.
    pub ended: bool,
    /// A term that ran out with nothing said about what follows.
    pub open_question: Option<Step>,
    /// The term that runs now.
    pub due: Option<Due>,
    /// What may happen next; empty where the case has ended.
    pub next: Vec<Next>,
}

/// A term that runs, and its last day.
struct Running<S: 'static> {
    deadline: &'static Deadline<S>,
    last_day: Date,
    /// The last day as it would be if the Parliament were always in session.
    without_recess: Date,
}

impl<P: Procedure> Default for Course<P> {
    fn default() -> Self {
        Self { state: P::START, entered: Vec::new(), now: None, entries: Vec::new() }
    }
}

impl<P: Procedure> Course<P> {
    /// A case at its start.
    pub fn new() -> Self {
        Self::default()
    }

    /// A case that stands in `state` since `since`; what led there is not told.
    pub fn standing(state: P::State, since: When) -> Self {
        Self { state, entered: vec![(state, since)], now: Some(since), entries: Vec::new() }
    }

    /// The same case, of which it is known since when it was in some states before.
    #[must_use]
    pub fn after(mut self, mut before: Vec<(P::State, When)>) -> Self {
        before.sort_by_key(|(_, at)| at.date);
        self.entered.splice(0..0, before);
        self
    }

    /// Whether something is not decided, because nobody stated what it needs. Nothing follows from it, and no term runs out.
    fn waits(&self) -> bool {
        self.entries.iter().any(|entry| entry.open)
    }

    /// Where the case stands.
    pub fn state(&self) -> P::State {
        self.state
    }

    /// What happened and what was refused, in order.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Lets an event happen. Terms that ran out before it take their effect first. Returns the entry that tells how it went;
    /// a refused event leaves the case where it was.
    pub fn happen(&mut self, event: P::Event, at: When, evidence: &Evidence, working: WorkingDay) -> Entry {
        let before = self.state;
        let result = if self.now.is_some_and(|now| at.is_before(now)) {
            Err(Objection::of(self.refusal("refused-backwards", article_of::<P>(event), event)))
        } else if self.waits() {
            let reason = self.refusal("waits-for-an-answer", article_of::<P>(event), event);
            Err(Objection { open: true, ..Objection::of(reason) })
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
                Self::entry(at, Some(event), from, passage.to, passage.steps, passage.decision)
            }
            Err(objection) => {
                let entry =
                    Self::entry(at, Some(event), from, from, objection.steps, objection.decision.map(|vote| *vote));
                Entry { refused: !objection.open, open: objection.open, ..entry }
            }
        };
        self.entries.push(entry.clone());
        entry
    }

    /// Lets time pass until `date`: every term that ran out before it takes its effect.
    pub fn reach(&mut self, date: Date, working: WorkingDay) {
        if self.waits() {
            return;
        }
        while let Some(Running { deadline, last_day, .. }) = self.running(working) {
            let (Some(lapse), true) = (deadline.lapse, last_day < date) else { return };
            let after = When::from(last_day.tomorrow().unwrap_or(last_day));
            let step = Step::new(Citation::constitution(deadline.article), "term-ran-out")
                .with("last", last_day)
                .with("state", state_word(lapse));
            let steps = std::iter::once(step).chain(effects_of::<P>(lapse)).collect();
            let entry = Self::entry(after, None, self.state, lapse, steps, None);
            self.entries.push(entry);
            self.entered.push((lapse, after));
            self.state = lapse;
            self.now = Some(after);
        }
    }

    /// The term that runs in the present state.
    pub fn due(&self, working: WorkingDay) -> Option<Due> {
        let Running { deadline, last_day, .. } = self.running(working)?;
        let lapse = deadline.lapse.map(|state| state.name().to_owned());
        Some(Due { last_day, lapse, citation: Citation::constitution(deadline.article) })
    }

    /// What may happen next, in the order of the table.
    pub fn next(&self, working: WorkingDay) -> Vec<Next> {
        edges_from::<P>(self.state).map(|edge| self.next_by(edge, working)).collect()
    }

    /// The whole case on the day `date`.
    pub fn account(mut self, date: Option<Date>, working: WorkingDay) -> Account {
        if let Some(date) = date {
            self.reach(date, working);
        }
        let today = date.or(self.now.map(|now| now.date));
        let waits = self.waits();
        let open_question = today.filter(|_| !waits).and_then(|today| self.overdue(today, working));
        let next = if waits { Vec::new() } else { self.next(working) };
        Account {
            procedure: P::NAME.to_owned(),
            state: self.state.name().to_owned(),
            ended: edges_from::<P>(self.state).next().is_none(),
            due: self.due(working).filter(|_| !waits),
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
                Some(lapse) => Objection::of(self.refusal_late(event, lapse)),
                None => Objection::of(self.refusal("refused-order", article_of::<P>(event), event)),
            });
        };
        self.check_not_before(edge_now, at, working)?;
        self.check_body(edge_now, evidence)?;
        let mut passage = pass(edge_now, at, &self.with_uses(edge_now, at, evidence))?;
        if passage.to != self.state {
            passage.steps.extend(self.about_the_term(event, at.date, working));
        }
        Ok(passage)
    }

    /// That an event is late, or in time only because the Parliament was not in session.
    fn about_the_term(&self, event: P::Event, date: Date, working: WorkingDay) -> Option<Step> {
        let Running { deadline, last_day, without_recess } = self.running(working)?;
        let of = |key| Step::new(Citation::constitution(deadline.article), key).with("event", event_word(event));
        if last_day < date {
            return Some(of("happened-late").with("last", last_day));
        }
        (without_recess < date).then(|| of("term-over-recess").with("last", last_day).with("otherwise", without_recess))
    }

    /// What one Chamber began the other cannot go on with.
    fn check_body(&self, edge: &Edge<P::State, P::Event>, evidence: &Evidence) -> Result<(), Objection> {
        let led_to =
            |entry: &&Entry| edge.by_body_of.is_some_and(|state| entry.to == state.name() && entry.from != entry.to);
        let vote = self.entries.iter().rev().find(led_to).and_then(|entry| entry.decision.as_ref());
        let first = vote.and_then(|vote| vote.bodies.first()).map(|body| body.count.body);
        match (first, evidence.counts.first().map(|count| count.body)) {
            (Some(first), Some(now)) if first != now => {
                let reason = self.refusal("refused-other-body", edge.article, edge.event);
                let word = |body: Body| Value::Word(body.name().to_owned());
                Err(Objection::of(reason.with("first", word(first)).with("body", word(now))))
            }
            _ => Ok(()),
        }
    }

    /// A right that may be used so often a year was used at least as often as the case itself tells.
    fn with_uses<'e>(&self, edge: &Edge<P::State, P::Event>, at: When, evidence: &'e Evidence) -> Cow<'e, Evidence> {
        if !edge.conditions.contains(&Condition::TwiceAYear) {
            return Cow::Borrowed(evidence);
        }
        let used = |entry: &&Entry| {
            let same = entry.event.as_deref() == Some(edge.event.name()) && entry.at.date.year() == at.date.year();
            same && !entry.refused && !entry.open
        };
        let told = u64::try_from(self.entries.iter().filter(used).count()).unwrap_or(u64::MAX);
        let stated = evidence.facts.used_this_year;
        // Fewer than two say nothing of what happened before the case begins.
        let used_this_year = stated.map(|stated| stated.max(told)).or((told >= 2).then_some(told));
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
                Err(Objection::of(reason.with("since", Value::Text(start.to_string()))))
            }
            _ => Ok(()),
        }
    }

    /// A term that ran out by `date` without the Constitution saying what follows.
    fn overdue(&self, date: Date, working: WorkingDay) -> Option<Step> {
        let Running { deadline, last_day, .. } = self.running(working)?;
        if deadline.lapse.is_some() || last_day >= date {
            return None;
        }
        let step = Step::new(Citation::constitution(deadline.article), "term-ran-out-silently");
        Some(step.with("last", last_day).with("state", state_word(self.state)))
    }

    /// The term of the present state and its last day.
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

    /// The beginning of a term that stands still in `pause`, and the stretches on which it stood still.
    fn paused_term(&self, since: P::State, pause: P::State) -> Option<(Date, Vec<Pause>)> {
        let run = self.entered.iter().rev().take_while(|(state, _)| *state == since || *state == pause).count();
        let stretch = self.entered.get(self.entered.len() - run..)?;
        let start = stretch.iter().find(|(state, _)| *state == since)?.1.date;
        let pauses = stretch.windows(2).filter_map(|pair| match pair {
            [(state, from), (_, to)] if *state == pause => Some((from.date, to.date)),
            _ => None,
        });
        Some((start, pauses.collect()))
    }

    fn last_entry(&self, state: P::State) -> Option<When> {
        self.entered.iter().rev().find(|(entered, _)| *entered == state).map(|(_, at)| *at)
    }

    fn last_lapse(&self) -> Option<&Step> {
        self.entries.last().filter(|entry| entry.event.is_none())?.steps.first()
    }

    fn refusal(&self, key: &str, article: &str, event: P::Event) -> Step {
        let citation = Citation { article: article.to_owned().into(), ..Citation::constitution("") };
        Step::new(citation, key).with("event", event_word(event)).with("state", state_word(self.state))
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
        from: P::State,
        to: P::State,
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
        Step::new(citation, &format!("effect-{}", effect.key))
    })
}

/// The earlier states whose days a case that begins in `state` has to tell, because a term counts from them.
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

/// The article of the first row of the table with this event.
fn article_of<P: Procedure>(event: P::Event) -> &'static str {
    let all = P::EDGES.iter().chain(P::GROUPS.iter().flat_map(|group| group.edges));
    all.into_iter().find(|edge| edge.event == event).map_or("", |edge| edge.article)
}

/// States and events are words of the program's vocabulary, looked up as `word-state-<name>` and `word-event-<name>`.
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
    // In time only because the term stands still, or goes on, while the Parliament is not in session; `otherwise` it had ended before.
    ("term-over-recess", &["event", "last", "otherwise"]),
    ("refused-order", &["event", "state"]),
    // `since` is the moment the term is counted from.
    ("refused-early", &["event", "state", "since"]),
    ("refused-late", &["event", "state", "last"]),
    ("refused-backwards", &["event", "state"]),
    // `first` is the body that began, `body` the one that voted now.
    ("refused-other-body", &["event", "state", "first", "body"]),
    // Something before it is not decided.
    ("waits-for-an-answer", &["event", "state"]),
    // `motion` is a word.
    ("refused-without-vote", &["event", "motion"]),
    ("refused-without-referendum", &["event"]),
    // Compare.
    ("referendum-valid", &["part", "total"]),
    ("referendum-adopted", &["part", "total"]),
    // What the Constitution attaches to a state.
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
