//! One scale of evidence, and one rule for whether a doubt is a question or a warning.
//!
//! Checks of every layout find signs. The constructors here word them, so one problem has one message.

use saylau_tally::message::{Message, say};

use super::{Answer, Argument, Check, Remark};

/// How much speaks for a doubt.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    /// A warning.
    Weak,
    /// A question if the outcome depends on it, and otherwise nothing.
    Coincidence,
    /// A question if the outcome depends on it, and otherwise a warning.
    Strong,
    /// A question.
    Certain,
}

impl Evidence {
    pub fn certain_if(is_certain: bool) -> Self {
        if is_certain { Self::Certain } else { Self::Weak }
    }
}

/// Why it is unclear whether several parts are one vote.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Sign {
    /// Their names are those of different votes.
    Names,
    /// Each has the same number of voters, as the questions of a referendum do.
    SameVoters,
    /// Each has its own names and its own number of ballots.
    OwnBallots,
    /// The same people stand in all of them.
    SameCandidates,
    /// They are tables whose labels or layout suggest the other reading.
    Tables,
    /// They are columns whose headers or cells suggest the other reading.
    Columns,
    /// Both readings are usual, so it is only a warning.
    Faint,
}

impl Sign {
    /// Returns this sign if it `holds`, and otherwise a faint one.
    #[must_use]
    pub fn provided(self, holds: bool) -> Self {
        if holds { self } else { Self::Faint }
    }

    /// Asks whether the parts with these `names` are one vote.
    pub fn question(self, names: &Message) -> Message {
        let reason = match self {
            Self::Names => say!("{names} are different votes by their names"),
            Self::SameVoters => say!("{names} have the same number of voters"),
            Self::OwnBallots => say!("{names} each have their own names and ballots"),
            Self::SameCandidates => say!("{names} have the same candidates"),
            Self::Tables => say!("There are several tables: {names}"),
            Self::Columns | Self::Faint => return say!("Are {names} parts of one vote?"),
        };
        say!("{reason}. Are they parts of one vote?")
    }
}

/// Something that may be wrong with a reading, worded as a warning and as a question.
pub struct Doubt {
    pub check: Check,
    pub evidence: Evidence,
    /// Whether the outcome depends on it.
    pub decides: bool,
    pub warning: Remark,
    pub question: Message,
    pub answers: Vec<Answer>,
}

impl Doubt {
    pub fn new(
        check: Check,
        evidence: Evidence,
        warning: impl Into<Remark>,
        question: Message,
        answers: impl IntoIterator<Item = Answer>,
    ) -> Self {
        Self { check, evidence, decides: false, warning: warning.into(), question, answers: Vec::from_iter(answers) }
    }

    /// Whether it stops the count.
    pub fn is_question(&self) -> bool {
        self.evidence == Evidence::Certain || (self.evidence > Evidence::Weak && self.decides)
    }

    /// Doubts two reports that may have the same votes.
    pub fn repeated(
        [first, again]: [&str; 2],
        evidence: Evidence,
        decides: bool,
        answers: impl IntoIterator<Item = Answer>,
    ) -> Self {
        let question = if decides {
            say!("{} may be {} once more, and the outcome depends on it. Is it?", again, first)
        } else {
            say!("{} may be {} once more. Is it?", again, first)
        };
        let warning = both_counted([first, again]);
        Self { decides, ..Self::new(Check::CountedTwice, evidence, warning, question, answers) }
    }

    /// Doubts that the parts with these `names` are rightly added up. The warning names the first answer in `apart`.
    pub fn added_up(
        names: &Message,
        sign: Sign,
        together: Option<Answer>,
        apart: impl IntoIterator<Item = Answer>,
    ) -> Self {
        let apart = Vec::from_iter(apart);
        let warning = added_up(names, apart.first().map_or(&[], |first| &first.arguments));
        let evidence = Evidence::certain_if(sign != Sign::Faint);
        Self::new(Check::VotesAddedUp, evidence, warning, sign.question(names), together.into_iter().chain(apart))
    }

    /// Doubts that the parts with these `names` rightly get a result each.
    pub fn kept_apart(names: &Message, sign: Sign, together: Answer, apart: impl IntoIterator<Item = Answer>) -> Self {
        let (warning, evidence) = (kept_apart(names, &together.arguments), Evidence::certain_if(sign != Sign::Faint));
        Self::new(Check::VoteSplit, evidence, warning, sign.question(names), [together].into_iter().chain(apart))
    }
}

/// The warning that parts are added up, with the `options` that keep them apart.
pub fn added_up(names: &Message, options: &[Argument]) -> Remark {
    let text = match options {
        [] => say!("{names} are added up; if they are different votes, count each by itself"),
        _ => say!("{names} are added up; if they are different votes, add {}", Argument::typed(options)),
    };
    Remark::new(&text, options.to_vec())
}

/// The warning that parts each get a result, with the `options` that add them up.
pub fn kept_apart(names: &Message, options: &[Argument]) -> Remark {
    let text = match options {
        [] => say!(
            "{names} each have a result; if they are parts of one vote, give them the same columns, headers and spellings"
        ),
        _ => say!("{names} each have a result; if they are parts of one vote, add {}", Argument::typed(options)),
    };
    Remark::new(&text, options.to_vec())
}

/// The warning about two reports that are alike.
pub fn both_counted([first, again]: [&str; 2]) -> Message {
    say!("{again} may be {first} once more; both are counted")
}
