//! Eligibility to vote, stand for office and hold it (Art. 33, 41(2), 42(4), 51(4), 86(3) and the articles on
//! incompatible offices).
//!
//! [`examine`] checks a person against each requirement of the office on election day, and returns a step for each:
//! met, not met, or missing. A person is eligible only if every requirement is known to be met. An incompatible office
//! does not bar a candidacy, and is reported as a flag.
//!
//! # Ages and years
//!
//! An age is reached at the start of the birthday: voter lists include those who turn eighteen on the day of voting,
//! and nothing suggests a different rule for candidates. A person born on 29 February reaches an age on 28 February in
//! a common year, as with any term of years (Law on Administrative Procedures of 27 November 2000, Art. 12-1(2)). Both
//! cases are flagged if they are decisive. Years of citizenship and residence are counted the same way: five years from
//! 19 September 1999 are complete on 19 September 2004.

mod incompatible;
pub mod messages;
mod person;
mod requirement;

use std::borrow::Cow;

use jiff::civil::{Date, date};
use serde::Serialize;

pub use incompatible::Held;
pub use person::{Field, Person, Service};
pub use requirement::Requirement;

use crate::calendar::Office;
use crate::named::named;
use saylau_tally::law::{Act, Citation};
use saylau_tally::outcome::Step;

named! {
    /// Whether a person may stand or vote.
    pub enum Verdict {
        /// Every requirement is known to be met.
        Eligible = "eligible",
        /// A requirement is not met.
        NotEligible = "not-eligible",
        /// No requirement is known to fail, but some are unknown.
        CannotBeEstablished = "cannot-be-established",
        /// The wording in force on the day is not implemented.
        WordingNotHeld = "wording-not-held",
    }
}

/// A right whose requirements can be examined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Right {
    /// To be elected to an office.
    Stand(Office),
    /// To elect.
    Vote,
    /// To be a judge.
    Judge,
}

impl Right {
    /// All rights, with the rights to stand first.
    pub const ALL: [Self; 6] = [
        Self::Stand(Office::President),
        Self::Stand(Office::Senate),
        Self::Stand(Office::Majilis),
        Self::Stand(Office::Maslikhat),
        Self::Vote,
        Self::Judge,
    ];

    /// Returns the name used in files: the name of the office, `voter` or `judge`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Stand(office) => office.name(),
            Self::Vote => "voter",
            Self::Judge => "judge",
        }
    }

    /// Examines whether a person has this right on a day.
    pub fn examine(self, person: &Person, on: Date) -> Examination {
        match self {
            Self::Stand(office) => examine(person, office, on),
            Self::Vote => examine_voter(person, on),
            Self::Judge => examine_judge(person, on),
        }
    }
}

/// Whether one requirement is met.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Check {
    /// The requirement.
    pub requirement: Requirement,
    /// Whether it is met, or `None` if unknown.
    pub met: Option<bool>,
    /// The fields that are needed to decide.
    pub missing: Vec<Field>,
    /// The provision and the reason.
    pub step: Step,
}

/// The result of examining a candidate or voter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Examination {
    /// The verdict.
    pub verdict: Verdict,
    /// Every requirement, in the order of the articles.
    pub checks: Vec<Check>,
    /// Incompatible offices and other caveats.
    pub flags: Vec<Step>,
}

/// The day on which the 1998 amendments of the Constitution took effect.
const AMENDMENTS_1998: Date = date(1998, 10, 7);
/// The day of the Law on Elections that bars the registration of persons with a conviction.
const ELECTIONS_2004: Date = date(2004, 4, 14);
/// The day from which a deputy of the Majilis must have lived in Kazakhstan for ten years.
const AMENDMENTS_2007: Date = date(2007, 5, 21);
/// The day on which a new Constitution took effect.
const NEW_CONSTITUTION: Date = date(2026, 7, 1);

/// The known requirements since then: education, public service, and a single term.
const PRESIDENT_SINCE_2026: Citation = Citation { act: Act::Constitution2026, article: Cow::Borrowed("43") };

/// Returns an office's requirements on a day with their provisions, or `None` if the wording in force is not
/// implemented.
///
/// The 1998 wording is implemented for all offices. The requirements for the Senate and the maslikhats were unchanged
/// until the Constitution of 2026. Those for the President and the Majilis changed on 21 May 2007.
pub fn requirements(office: Office, on: Date) -> Option<Vec<(Citation, Requirement)>> {
    let held_until = match office {
        Office::President | Office::Majilis => AMENDMENTS_2007,
        Office::Senate | Office::Maslikhat => NEW_CONSTITUTION,
    };
    if on < AMENDMENTS_1998 || on >= held_until {
        return None;
    }
    let mut all = common_requirements();
    let own: &[(&'static str, Requirement)] = match office {
        Office::President => &[
            ("41(2)", Requirement::CitizenByBirth),
            ("41(2)", Requirement::Age(40)),
            ("41(2)", Requirement::StateLanguage),
            ("41(2)", Requirement::LivedInKazakhstan(15)),
            ("42(4)", Requirement::FewerTermsInRow(2)),
        ],
        Office::Senate => &[
            ("51(4)", Requirement::CitizenFor(5)),
            ("51(4)", Requirement::Age(30)),
            ("51(4)", Requirement::HigherEducation),
            ("51(4)", Requirement::Service(5)),
            ("51(4)", Requirement::ResidentOfRegion(3)),
        ],
        Office::Majilis => &[("51(4)", Requirement::Age(25))],
        Office::Maslikhat => &[("86(3)", Requirement::Age(20))],
    };
    all.extend(own.iter().map(|(article, requirement)| (Citation::constitution(article), *requirement)));
    if on >= ELECTIONS_2004 {
        all.push((Citation::elections("4(4)"), Requirement::NoConviction));
    }
    Some(all)
}

/// Returns the requirements for voters on a day, or `None` before the 1998 wording and under the Constitution of 2026.
pub fn voting_requirements(on: Date) -> Option<Vec<(Citation, Requirement)>> {
    if !(AMENDMENTS_1998..NEW_CONSTITUTION).contains(&on) {
        return None;
    }
    let mut all = common_requirements();
    all.push((Citation::constitution("41(1)"), Requirement::Age(18)));
    Some(all)
}

/// Returns the requirements common to voters and candidates (Art. 33(2)-(3)).
fn common_requirements() -> Vec<(Citation, Requirement)> {
    vec![
        (Citation::constitution("33(2)"), Requirement::Citizen),
        (Citation::constitution("33(3)"), Requirement::NotIncapable),
        (Citation::constitution("33(3)"), Requirement::NotConfined),
    ]
}

/// Examines whether a person may be elected to an office on a day.
pub fn examine(person: &Person, office: Office, on: Date) -> Examination {
    let mut examination = check_requirements(person, requirements(office, on), on);
    if requirements(office, on).is_some() {
        examination.flags.extend(incompatible::flags(person, office));
    } else if office == Office::President && on >= NEW_CONSTITUTION {
        examination.flags.push(PRESIDENT_SINCE_2026.step("president-since-2026"));
    }
    examination
}

/// Examines whether a person may vote on a day.
pub fn examine_voter(person: &Person, on: Date) -> Examination {
    check_requirements(person, voting_requirements(on), on)
}

/// Examines whether a person may be a judge on a day. The 1998 wording applies until the 2007 amendments. Other laws
/// may add requirements.
pub fn examine_judge(person: &Person, on: Date) -> Examination {
    let asked = [
        Requirement::Citizen,
        Requirement::Age(25),
        Requirement::LawDegree,
        Requirement::LawPractice(2),
        Requirement::JudgeExamination,
    ];
    let held = (AMENDMENTS_1998..AMENDMENTS_2007).contains(&on);
    let asked = asked.map(|requirement| (Citation::constitution("79(3)"), requirement)).to_vec();
    let mut examination = check_requirements(person, held.then_some(asked), on);
    if held {
        examination.flags.extend(incompatible::flags_of_judge(person));
    }
    examination
}

fn check_requirements(person: &Person, requirements: Option<Vec<(Citation, Requirement)>>, on: Date) -> Examination {
    let Some(requirements) = requirements else {
        return Examination { verdict: Verdict::WordingNotHeld, checks: Vec::new(), flags: Vec::new() };
    };
    let checks: Vec<Check> =
        requirements.into_iter().map(|(citation, requirement)| requirement.check(&citation, person, on)).collect();
    let mut flags: Vec<Step> = checks.iter().filter_map(|check| requirement::flag(check, person, on)).collect();
    if person.other_citizenship == Some(true) {
        flags.push(Citation::constitution("10(3)").step("other-citizenship"));
    }
    Examination { verdict: verdict(&checks), checks, flags }
}

fn verdict(checks: &[Check]) -> Verdict {
    if checks.iter().any(|check| check.met == Some(false)) {
        Verdict::NotEligible
    } else if checks.iter().all(|check| check.met == Some(true)) {
        Verdict::Eligible
    } else {
        Verdict::CannotBeEstablished
    }
}
