//! What a procedure's table is made of: its rows, the terms that run in a state, and what the Constitution attaches to one.

use crate::term::Term;
use crate::votes::condition::Condition;
use crate::votes::motion::Motion;
use saylau_tally::law::Act;

/// One row of a procedure's table: in a state, an event, and where it leads.
#[derive(Clone, Copy, Debug)]
pub struct Edge<S: 'static, E> {
    /// The state the case is in.
    pub from: S,
    /// What happens.
    pub event: E,
    /// The state it leads to; for a vote, when it carries.
    pub to: S,
    /// The article.
    pub article: &'static str,
    /// The vote the event consists of.
    pub vote: Option<Vote>,
    /// Where a vote leads that does not carry; the case stays where it is when absent.
    pub otherwise: Option<S>,
    /// Where a vote without its quorum leads; the case stays where it is when absent.
    pub invalid: Option<S>,
    /// The message key, after `effect-`, of what it means that a vote does not carry.
    pub failing: Option<&'static str>,
    /// The vote is that of the body whose vote led to this state.
    pub by_body_of: Option<S>,
    /// The event may not happen before this term has passed since the case entered that state.
    pub not_before: Option<(Term, S)>,
    /// What must hold.
    pub conditions: &'static [Condition],
}

/// Events that may happen alike in several states. Their rows name one of these in `from`, which has no meaning here.
#[derive(Clone, Copy, Debug)]
pub struct Group<S: 'static, E: 'static> {
    /// What the states have in common, for the diagram.
    pub name: &'static str,
    /// The states.
    pub states: &'static [S],
    /// What may happen in each of them; no votes.
    pub edges: &'static [Edge<S, E>],
}

/// A vote an event consists of.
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
    /// The state from whose beginning the term is counted: the same one, or an earlier one.
    pub since: S,
    /// What follows by itself when the term runs out; absent where the Constitution does not say.
    pub lapse: Option<S>,
    /// A state in which the term stands still (Art. 73(2)).
    pub pause: Option<S>,
    /// Whether a term that ends between two sessions lasts until the first day of the next (Law on the Parliament, Art. 19(4)).
    pub to_next_session: bool,
    /// The article.
    pub article: &'static str,
}

/// What the Constitution attaches to a state besides what may follow: somebody loses or takes over powers, a term stands still.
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
    /// Entering `state` has this effect.
    pub const fn new(state: S, key: &'static str, article: &'static str) -> Self {
        Self { state, key, act: Act::Constitution, article }
    }

    /// The effect stands in the Law on the Parliament.
    #[must_use]
    pub const fn by_law_on_parliament(self) -> Self {
        Self { act: Act::Parliament, ..self }
    }
}

impl<S: Copy, E: Copy> Edge<S, E> {
    /// In `from`, `event` leads to `to`.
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

    /// The event is a vote on this motion.
    #[must_use]
    pub const fn voting(self, motion: Motion) -> Self {
        Self { vote: Some(Vote::Motion(motion)), ..self }
    }

    /// The event is a referendum; without its quorum it leads to `invalid`.
    #[must_use]
    pub const fn referendum(self, invalid: S) -> Self {
        Self { vote: Some(Vote::Referendum), invalid: Some(invalid), ..self }
    }

    /// A vote that does not carry leads to `state`.
    #[must_use]
    pub const fn otherwise(self, state: S) -> Self {
        Self { otherwise: Some(state), ..self }
    }

    /// What it means that the vote does not carry.
    #[must_use]
    pub const fn failing(self, effect: &'static str) -> Self {
        Self { failing: Some(effect), ..self }
    }

    /// The vote is that of the body whose vote led to `state`.
    #[must_use]
    pub const fn by_body_of(self, state: S) -> Self {
        Self { by_body_of: Some(state), ..self }
    }

    /// The event may not happen before `term` has passed since the case entered `since`.
    #[must_use]
    pub const fn not_before(self, term: Term, since: S) -> Self {
        Self { not_before: Some((term, since)), ..self }
    }

    /// The event needs all of these conditions.
    #[must_use]
    pub const fn if_all(self, conditions: &'static [Condition]) -> Self {
        Self { conditions, ..self }
    }
}

impl<S: Copy> Deadline<S> {
    /// `state` may last for `term`; what follows is not said.
    pub const fn new(state: S, term: Term, article: &'static str) -> Self {
        Self { state, term, since: state, lapse: None, pause: None, to_next_session: false, article }
    }

    /// The term is counted from the beginning of `since`.
    #[must_use]
    pub const fn since(self, since: S) -> Self {
        Self { since, ..self }
    }

    /// When the term runs out, `lapse` follows by itself.
    #[must_use]
    pub const fn then(self, lapse: S) -> Self {
        Self { lapse: Some(lapse), ..self }
    }

    /// A term that ends between two sessions lasts until the first day of the next.
    #[must_use]
    pub const fn until_next_session(self) -> Self {
        Self { to_next_session: true, ..self }
    }

    /// The term stands still in `pause`.
    #[must_use]
    pub const fn pausing_in(self, pause: S) -> Self {
        Self { pause: Some(pause), ..self }
    }
}
