//! Succession to the powers of the President (Art. 48).
//!
//! The order is the Chairperson of the Senate, the Chairperson of the Majilis, and the Prime Minister. Each one's
//! ability to serve is an input. If it is unknown for the next in line, no successor is named.

use jiff::civil::{Date, date};
use serde::Serialize;

use crate::calendar::{CountError, Fact, Facts, Matter, Range, answer};
use crate::named::named;
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Step, Value};

/// Art. 48(1): the order of succession, for the rest of the term.
const ORDER: Citation = Citation::constitution("48(1)");
/// Art. 42(3): the end of the President's powers.
const END_OF_POWERS: Citation = Citation::constitution("42(3)");
/// The start and end of the period in which the article applies.
const AMENDMENTS_1998: Date = date(1998, 10, 7);
const NEW_CONSTITUTION: Date = date(2026, 7, 1);
/// The day on which the Constitutional Council held that release covers a resignation.
const RESIGNATION_COVERED: Date = date(2019, 2, 15);

named! {
    /// The reason that the President leaves office early.
    pub enum Cause {
        /// Premature release for illness (Art. 47(1)).
        Release = "release",
        /// Discharge for high treason (Art. 47(2)).
        Discharge = "discharge",
        /// Death.
        Death = "death",
        /// Resignation (Art. 42(3)), which Art. 48 does not name.
        Resignation = "resignation",
    }
}

named! {
    /// The officials in the line of succession, in order.
    pub enum Successor {
        /// The Chairperson of the Senate.
        SenateChair = "senate-chair",
        /// The Chairperson of the Majilis.
        MajilisChair = "majilis-chair",
        /// The Prime Minister.
        PrimeMinister = "prime-minister",
    }
}

/// Whether each official is able to serve, or `None` if unknown. A vacant office counts as unable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Able {
    /// The Chairperson of the Senate.
    pub senate_chair: Option<bool>,
    /// The Chairperson of the Majilis.
    pub majilis_chair: Option<bool>,
    /// The Prime Minister.
    pub prime_minister: Option<bool>,
}

/// The outcome of a succession.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Outcome {
    /// A successor takes over the powers.
    Successor {
        /// The successor.
        successor: Successor,
    },
    /// The ability of the next in line is unknown, so no successor can be named.
    CannotBeEstablished {
        /// The official whose ability is unknown.
        missing: Successor,
    },
    /// All three are unable, or the cause is not one that the article names: the law is silent.
    Unresolved,
    /// The article was not in force on the day, or not in this form.
    NotApplicable,
}

/// A succession and its consequences.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Succession {
    /// The outcome.
    pub outcome: Outcome,
    /// The last day of the oath, which is taken within one month of taking the powers (Art. 42(2)).
    pub oath_by: Option<Date>,
    /// The end of the predecessor's term, until which the powers are held, if it was given.
    pub until: Option<Date>,
    /// The steps.
    pub steps: Vec<Step>,
    /// Caveats for the reader.
    pub flags: Vec<Step>,
}

/// Determines the successor of a President who leaves office on `day` and whose term ends on `term_end`.
pub fn succession(cause: Cause, day: Date, term_end: Option<Date>, able: Able) -> Result<Succession, CountError> {
    let mut steps = Vec::new();
    let mut flags = Vec::new();
    let outcome = if !(AMENDMENTS_1998..NEW_CONSTITUTION).contains(&day) {
        Outcome::NotApplicable
    } else if cause == Cause::Resignation && day < RESIGNATION_COVERED {
        steps.push(END_OF_POWERS.step("resignation-not-named"));
        Outcome::Unresolved
    } else {
        in_order(able, &mut steps)
    };
    let Outcome::Successor { successor } = outcome else {
        return Ok(Succession { outcome, oath_by: None, until: None, steps, flags });
    };
    if cause == Cause::Resignation {
        flags.push(END_OF_POWERS.step("resignation-covered").with("since", RESIGNATION_COVERED));
    }
    let oath = answer(Matter::SuccessorOath, &Facts::from_days([(Fact::PowersTaken, day)]))?;
    let oath_by = oath.allowed.and_then(Range::last_day);
    steps.extend(oath.steps);
    flags.push(ORDER.step("own-office-given-up").with("successor", word(successor)));
    flags.push(ORDER.step("no-amendments-by-successor"));
    Ok(Succession { outcome, oath_by, until: term_end, steps, flags })
}

fn in_order(able: Able, steps: &mut Vec<Step>) -> Outcome {
    let order = [
        (Successor::SenateChair, able.senate_chair),
        (Successor::MajilisChair, able.majilis_chair),
        (Successor::PrimeMinister, able.prime_minister),
    ];
    for (successor, able) in order {
        let key = match able {
            Some(true) => "succeeds",
            Some(false) => "unable-to-succeed",
            None => "ability-not-known",
        };
        steps.push(ORDER.step(key).with("successor", word(successor)));
        match able {
            Some(true) => return Outcome::Successor { successor },
            Some(false) => {}
            None => return Outcome::CannotBeEstablished { missing: successor },
        }
    }
    steps.push(ORDER.step("nobody-left-to-succeed"));
    Outcome::Unresolved
}

fn word(successor: Successor) -> Value {
    Value::Word(format!("successor-{successor}"))
}

/// The keys of steps with the names of their values; `successor` is a word `successor-<name>`.
pub const STEPS: &[(&str, &[&str])] = &[
    ("succeeds", &["successor"]),
    ("unable-to-succeed", &["successor"]),
    ("ability-not-known", &["successor"]),
    ("nobody-left-to-succeed", &[]),
    ("resignation-not-named", &[]),
];

/// The keys of flags with the names of their values.
pub const FLAGS: &[(&str, &[&str])] = &[
    ("resignation-covered", &["since"]),
    ("own-office-given-up", &["successor"]),
    ("no-amendments-by-successor", &[]),
];
