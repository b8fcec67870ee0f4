//! The building blocks of a procedure's table: transitions, deadlines and effects.

use crate::term::Term;
use crate::votes::condition::Condition;
use crate::votes::motion::Motion;
use saylau_tally::law::Act;

/// A transition between two states.
#[derive(Clone, Copy, Debug)]
pub struct Edge<S: 'static, E> {
    /// The source state.
    pub from: S,
    /// The triggering event.
    pub event: E,
    /// The target state. For a vote, this applies if it carries.
    pub to: S,
    /// The article.
    pub article: &'static str,
    /// The vote that constitutes the event, if any.
    pub vote: Option<Vote>,
    /// The target state if the vote fails. If `None`, the state is unchanged.
    pub otherwise: Option<S>,
    /// The target state if the vote lacks its quorum. If `None`, the state is unchanged.
    pub invalid: Option<S>,
    /// The message key, without `effect-`, of the consequence of a failed vote.
    pub failing: Option<&'static str>,
    /// The voting body must be the one whose vote led to this state.
    pub by_body_of: Option<S>,
    /// The event may not happen before this term has passed since the case entered that state.
    pub not_before: Option<(Term, S)>,
    /// The preconditions.
    pub conditions: &'static [Condition],
}

/// Transitions shared by several states. Their `from` field is ignored.
#[derive(Clone, Copy, Debug)]
pub struct Group<S: 'static, E: 'static> {
    /// The label of the group in the diagram.
    pub name: &'static str,
    /// The states.
    pub states: &'static [S],
    /// The shared transitions. They may not be votes.
    pub edges: &'static [Edge<S, E>],
}

/// The vote that constitutes an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vote {
    /// A vote of the Chambers or another body.
    Motion(Motion),
    /// A republican referendum: valid and adopted by more than half (Art. 91(1)).
    Referendum,
}

/// A term that runs while a case is in a state.
#[derive(Clone, Copy, Debug)]
pub struct Deadline<S> {
    /// The state.
    pub state: S,
    /// The term.
    pub term: Term,
    /// The state from whose start the term is counted: this one or an earlier one.
    pub since: S,
    /// The state that follows automatically on expiry, or `None` if the Constitution is silent.
    pub lapse: Option<S>,
    /// A state in which the term is suspended (Art. 73(2)).
    pub pause: Option<S>,
    /// Whether a term that ends between two sessions lasts until the first day of the next (Law on the Parliament, Art. 19(4)).
    pub to_next_session: bool,
    /// The article.
    pub article: &'static str,
}

/// A constitutional effect of entering a state, such as a transfer of powers or the suspension of a term.
#[derive(Clone, Copy, Debug)]
pub struct Effect<S> {
    /// The state.
    pub state: S,
    /// The message key of its step, after `effect-`.
    pub key: &'static str,
    /// The act.
    pub act: Act,
    /// The article.
    pub article: &'static str,
}

impl<S: Copy> Effect<S> {
    /// Creates the effect of entering `state`.
    pub const fn new(state: S, key: &'static str, article: &'static str) -> Self {
        Self { state, key, act: Act::Constitution, article }
    }

    /// Cites the Law on the Parliament instead of the Constitution.
    #[must_use]
    pub const fn by_law_on_parliament(self) -> Self {
        Self { act: Act::Parliament, ..self }
    }
}

impl<S: Copy, E: Copy> Edge<S, E> {
    /// Creates a transition from `from` to `to` on `event`.
    pub const fn new(from: S, event: E, to: S, article: &'static str) -> Self {
        Self {
            from,
            event,
            to,
            article,
            vote: None,
            otherwise: None,
            invalid: None,
            failing: None,
            by_body_of: None,
            not_before: None,
            conditions: &[],
        }
    }

    /// Makes the event a vote on this motion.
    #[must_use]
    pub const fn voting(self, motion: Motion) -> Self {
        Self { vote: Some(Vote::Motion(motion)), ..self }
    }

    /// Makes the event a referendum, which leads to `invalid` without its quorum.
    #[must_use]
    pub const fn referendum(self, invalid: S) -> Self {
        Self { vote: Some(Vote::Referendum), invalid: Some(invalid), ..self }
    }

    /// Sets the target state of a failed vote.
    #[must_use]
    pub const fn otherwise(self, state: S) -> Self {
        Self { otherwise: Some(state), ..self }
    }

    /// Sets the consequence of a failed vote.
    #[must_use]
    pub const fn failing(self, effect: &'static str) -> Self {
        Self { failing: Some(effect), ..self }
    }

    /// Requires the voting body to be the one whose vote led to `state`.
    #[must_use]
    pub const fn by_body_of(self, state: S) -> Self {
        Self { by_body_of: Some(state), ..self }
    }

    /// Requires `term` to have passed since the case entered `since`.
    #[must_use]
    pub const fn not_before(self, term: Term, since: S) -> Self {
        Self { not_before: Some((term, since)), ..self }
    }

    /// Requires all of these conditions.
    #[must_use]
    pub const fn if_all(self, conditions: &'static [Condition]) -> Self {
        Self { conditions, ..self }
    }
}

impl<S: Copy> Deadline<S> {
    /// Limits `state` to `term`, with no stated consequence.
    pub const fn new(state: S, term: Term, article: &'static str) -> Self {
        Self { state, term, since: state, lapse: None, pause: None, to_next_session: false, article }
    }

    /// Counts the term from the start of `since`.
    #[must_use]
    pub const fn since(self, since: S) -> Self {
        Self { since, ..self }
    }

    /// Moves the case to `lapse` when the term expires.
    #[must_use]
    pub const fn then(self, lapse: S) -> Self {
        Self { lapse: Some(lapse), ..self }
    }

    /// Extends a term that ends between two sessions to the first day of the next.
    #[must_use]
    pub const fn until_next_session(self) -> Self {
        Self { to_next_session: true, ..self }
    }

    /// Suspends the term while the case is in `pause`.
    #[must_use]
    pub const fn pausing_in(self, pause: S) -> Self {
        Self { pause: Some(pause), ..self }
    }
}
