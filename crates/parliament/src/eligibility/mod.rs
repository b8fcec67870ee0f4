//! Eligibility to vote, stand for office and hold it (Art. 33, 41(2), 42(5), 51(4), 86(3) and the articles on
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
/// The day from which the residence must be the most recent, also for Parliament.
const AMENDMENTS_2007: Date = date(2007, 5, 21);
/// The day of the Law on Elections that bars a person whom a court found guilty of corruption.
const ELECTIONS_2009: Date = date(2009, 2, 9);
/// The day from which a President needs higher education.
const AMENDMENTS_2017: Date = date(2017, 3, 10);
/// The day from which a President needs five years of public service.
const ELECTIONS_2017: Date = date(2017, 6, 15);
/// The day from which the Constitution has no exception for the First President.
const AMENDMENTS_2022: Date = date(2022, 6, 8);
/// The day from which a President is elected only once.
const SINGLE_TERM: Date = date(2022, 9, 17);
/// The day on which a new Constitution took effect.
const NEW_CONSTITUTION: Date = date(2026, 7, 1);

/// Cites the article `of_1995`, or from July 2026 the article `of_2026`.
fn constitution(on: Date, of_1995: &'static str, of_2026: &'static str) -> Citation {
    if on < NEW_CONSTITUTION {
        Citation::constitution(of_1995)
    } else {
        Citation { act: Act::Constitution2026, article: Cow::Borrowed(of_2026) }
    }
}

/// Returns an office's requirements on a day with their provisions, or `None` before the 1998 wording and for the
/// Senate after it was abolished. From July 2026, [`Office::Majilis`] stands for the Kurultai.
pub fn requirements(office: Office, on: Date) -> Option<Vec<(Citation, Requirement)>> {
    use Requirement::{Age, CitizenFor, HigherEducation, ResidentFor, ResidentOfRegion, Service};
    if on < AMENDMENTS_1998 || (office == Office::Senate && on >= NEW_CONSTITUTION) {
        return None;
    }
    let of_parliament = |requirement| (constitution(on, "51(4)", "54(3)"), requirement);
    let residence = (on >= AMENDMENTS_2007).then_some(ResidentFor(10));
    let mut all = common_requirements(on);
    match office {
        Office::President => all.extend(president_requirements(on)),
        Office::Senate => all.extend(
            [residence.unwrap_or(CitizenFor(5)), Age(30), HigherEducation, Service(5), ResidentOfRegion(3)]
                .map(of_parliament),
        ),
        Office::Majilis => all.extend(residence.into_iter().chain([Age(25)]).map(of_parliament)),
        Office::Maslikhat => all.push((constitution(on, "86(3)", "88(3)"), Age(20))),
    }
    all.push((Citation::elections("4(4)"), Requirement::NoConviction));
    all.extend((on >= ELECTIONS_2009).then_some((Citation::elections("4(4)"), Requirement::NoCorruption)));
    Some(all)
}

fn president_requirements(on: Date) -> Vec<(Citation, Requirement)> {
    let residence =
        if on < AMENDMENTS_2007 { Requirement::LivedInKazakhstan(15) } else { Requirement::ResidentFor(15) };
    let own = [Requirement::CitizenByBirth, Requirement::Age(40), Requirement::StateLanguage, residence];
    let own = own.into_iter().chain((on >= AMENDMENTS_2017).then_some(Requirement::HigherEducation));
    let mut all: Vec<_> = own.map(|requirement| (constitution(on, "41(2)", "43(2)"), requirement)).collect();
    all.extend((on >= ELECTIONS_2017).then_some((Citation::elections("54(1)"), Requirement::PublicService(5))));
    let terms = if on >= SINGLE_TERM {
        Requirement::NoEarlierTerm
    } else if (AMENDMENTS_2007..AMENDMENTS_2022).contains(&on) {
        Requirement::FewerTermsUnlessFirst(2)
    } else {
        Requirement::FewerTermsInRow(2)
    };
    all.push((constitution(on, "42(5)", "43(1)"), terms));
    all
}

/// Returns the requirements for voters on a day, or `None` before the 1998 wording.
pub fn voting_requirements(on: Date) -> Option<Vec<(Citation, Requirement)>> {
    let age = (constitution(on, "41(1)", "43(1)"), Requirement::Age(18));
    (on >= AMENDMENTS_1998).then(|| common_requirements(on).into_iter().chain([age]).collect())
}

/// Returns the requirements common to voters and candidates (Art. 33(2)-(3); of 2026, Art. 35).
fn common_requirements(on: Date) -> Vec<(Citation, Requirement)> {
    vec![
        (constitution(on, "33(2)", "35(2)"), Requirement::Citizen),
        (constitution(on, "33(3)", "35(3)"), Requirement::NotIncapable),
        (constitution(on, "33(3)", "35(3)"), Requirement::NotConfined),
    ]
}

/// Examines whether a person may be elected to an office on a day.
///
/// If it is not known whether a court found the person guilty of corruption, that is a flag and decides nothing.
pub fn examine(person: &Person, office: Office, on: Date) -> Examination {
    let Some(mut requirements) = requirements(office, on) else { return check_requirements(person, None, on) };
    let unknown = requirements.pop_if(|(_, last)| *last == Requirement::NoCorruption && person.corruption.is_none());
    let mut examination = check_requirements(person, Some(requirements), on);
    examination.flags.extend(unknown.map(|(citation, _)| citation.step("corruption-not-known")));
    if on < NEW_CONSTITUTION {
        // Art. 43(2) was repealed from May 2007 until June 2022.
        let is_in_force =
            |flag: &Step| flag.citation.article != "43(2)" || !(AMENDMENTS_2007..AMENDMENTS_2022).contains(&on);
        examination.flags.extend(incompatible::flags(person, office).into_iter().filter(is_in_force));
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
    if person.other_citizenship == Some(true) && on < NEW_CONSTITUTION {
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
