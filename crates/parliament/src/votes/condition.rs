//! The preconditions of motions, and their checks.
//!
//! The [`Facts`] are inputs, taken from minutes and letters. Each check is a step with its article, its figures and a
//! result: met, not met or not stated. A missing prerequisite is requested by name. A missing impediment is assumed
//! absent, and the assumption is reported.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::roll::{Body, BodyCount, TotalNumber};
use crate::named::named;
use crate::term::{Term, When};
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Step, Value};
use saylau_tally::share::{Ratio, Threshold};

named! {
    /// Who proposes, initiates, appeals or raises a question.
    pub enum Proposer {
        /// The elected President of the Republic.
        President = "president",
        /// A person who took over the powers of the President (Art. 48(1)).
        ActingPresident = "acting-president",
        /// Deputies of the Parliament.
        Deputies = "deputies",
        /// The Parliament.
        Parliament = "parliament",
        /// The Government.
        Government = "government",
        /// The Prime Minister.
        PrimeMinister = "prime-minister",
        /// The Chairperson of the Senate.
        SenateChairperson = "senate-chairperson",
        /// The Chairperson of the Majilis.
        MajilisChairperson = "majilis-chairperson",
        /// A court (Art. 72(2), 78).
        Court = "court",
        /// The Procurator General (Art. 57(4)).
        ProcuratorGeneral = "procurator-general",
    }
}

named! {
    /// A body whose conclusion a vote needs.
    pub enum Expert {
        /// The commission of deputies and physicians on the President's incapacity (Art. 47(1)).
        MedicalCommission = "medical-commission",
        /// The Supreme Court, on the validity of an accusation (Art. 47(2)).
        SupremeCourt = "supreme-court",
        /// The Constitutional Council, on the constitutional procedures (Art. 47).
        ConstitutionalCouncil = "constitutional-council",
    }
}

/// The composition of the commission of Art. 47(1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Commission {
    /// Deputies of the Senate in it.
    pub senate: u64,
    /// Deputies of the Majilis in it.
    pub majilis: u64,
    /// Specialists of medicine in it.
    pub physicians: u64,
}

/// The figures of a referendum, as Art. 91(1) needs them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReferendumFigures {
    /// Citizens entitled to take part.
    pub entitled: u64,
    /// Citizens who took part.
    pub took_part: u64,
    /// Votes for.
    pub votes_for: u64,
}

/// When the Parliament was dissolved last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum LastDissolution {
    /// On this day.
    On(Date),
    /// It never was.
    Never(Never),
}

/// The word `never` in place of a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Never {
    /// It did not happen.
    Never,
}

/// The facts about a vote that minutes and letters state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "snake_case")]
pub struct Facts {
    /// How many deputies initiated the motion.
    pub initiators: Option<u64>,
    /// Who proposed the motion, submitted the draft, raised the question or appealed.
    pub proposed_by: Option<Proposer>,
    /// How many readings were held, the one of this vote included.
    pub readings: Option<u64>,
    /// Conclusions given: whether each is favourable.
    pub conclusions: BTreeMap<Expert, bool>,
    /// The commission on the President's incapacity.
    pub commission: Option<Commission>,
    /// Whether the vote is by secret ballot.
    pub secret: Option<bool>,
    /// Whether the President gave consent.
    pub president_consents: Option<bool>,
    /// Whether the President refused what Parliament or the Chamber had asked for.
    pub president_refused: Option<bool>,
    /// Whether the President is considering the premature termination of the Parliament's powers.
    pub dissolution_considered: Option<bool>,
    /// When the President's objections were presented.
    pub objections_presented: Option<Date>,
    /// When the accusation was brought.
    pub accused: Option<Date>,
    /// When the Chamber made its first appeal to discharge the member of the Government.
    pub first_appeal: Option<Date>,
    /// When the vote of confidence was called for.
    pub called: Option<When>,
    /// How often the Government has used the right of Art. 61(7) in this year before.
    pub used_this_year: Option<u64>,
    /// Whether the draft the Government submitted was not adopted.
    pub government_draft_not_adopted: Option<bool>,
    /// Whether the Senate rejected the draft as a whole.
    pub senate_rejected: Option<bool>,
    /// Whether the Majilis approved the draft again after the Senate's rejection.
    pub majilis_approved_again: Option<bool>,
    /// Whether the Senate proposed amendments to the draft.
    pub senate_amended: Option<bool>,
    /// Whether the Majilis approved the draft.
    pub majilis_approved: Option<bool>,
    /// Whether this draft was rejected twice in the present session.
    pub rejected_twice_this_session: Option<bool>,
    /// Whether the draft reduces the state's revenues or raises its expenditures.
    pub costs_the_state: Option<bool>,
    /// Whether the Government gave its positive resolution on such a draft.
    pub government_agrees: Option<bool>,
    /// Whether the Government's program was rejected once.
    pub program_rejected: Option<bool>,
    /// The first day of delegated legislative powers.
    pub delegated_from: Option<Date>,
    /// The last day of delegated legislative powers.
    pub delegated_until: Option<Date>,
    /// Whether the amendment changes the unitary status, the territorial integrity or the form of government.
    pub touches_unchangeable: Option<bool>,
    /// Whether a state of emergency or martial law is in force.
    pub emergency: Option<bool>,
    /// The last day of the President's term.
    pub president_term_ends: Option<Date>,
    /// When the Parliament was dissolved last.
    pub last_dissolution: Option<LastDissolution>,
    /// Whether there is a political crisis from insurmountable differences between the Chambers, or between the Parliament and other
    /// branches of state power.
    pub political_crisis: Option<bool>,
    /// Whether the deputy was caught at the scene of a crime or committed a grave one.
    pub caught_at_the_scene: Option<bool>,
    /// Whether the candidate has no perfect command of the state language.
    pub lacks_state_language: Option<bool>,
    /// How many times the deputy was absent without a good reason.
    pub absences: Option<u64>,
    /// Whether the deputy let another vote.
    pub vote_transferred: Option<bool>,
    /// How many standing committees the Chamber has with the one to be formed.
    pub committees: Option<u64>,
    /// Whether there is a ground on which the law lets the powers end.
    pub ground_of_law: Option<bool>,
    /// Whether the Constitutional Council is considering the treaty, or found it not in compliance.
    pub barred_by_council: Option<bool>,
    /// Whether the issue is none of those for which the extraordinary session was called.
    pub beyond_the_call: Option<bool>,
    /// The ruling on the total number of deputies while seats are vacant.
    pub total_number: Option<TotalNumber>,
    /// Whether the Senate transferred the results of its investigation to the joint session.
    pub results_transferred: Option<bool>,
    /// The figures of the referendum held.
    pub referendum: Option<ReferendumFigures>,
}

/// A precondition of a motion or event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// Initiated by not less than one fifth of the Parliament's deputies (Art. 53(7)).
    FifthOfParliament,
    /// Initiated by not less than one third of the deputies of the Majilis (Art. 47(2)).
    ThirdOfMajilis,
    /// Initiated by not less than one third of the deputies of the Chamber (Art. 57(6)).
    ThirdOfChamber,
    /// Proposed by one of these, under this article.
    ProposedBy(&'static [Proposer], &'static str),
    /// Not less than two readings (Art. 62(6)).
    TwoReadings,
    /// A favourable conclusion, under this article.
    Concluded(Expert, &'static str),
    /// A commission of equal numbers from each Chamber and of physicians (Art. 47(1)).
    EqualCommission,
    /// A secret ballot (Art. 58(1)).
    Secret,
    /// The vote is held within one month from the President's objections (Art. 53(3)).
    MonthFromObjections,
    /// The vote is held within two months from the accusation (Art. 47(2)).
    TwoMonthsFromAccusation,
    /// The first appeal was made more than six months ago (Art. 57(6)).
    SixMonthsFromFirstAppeal,
    /// The vote is held not earlier than 48 hours after the call (Art. 61(7)).
    FortyEightHoursFromCall,
    /// The right was used at most once before in the year (Art. 61(7)).
    TwiceAYear,
    /// Powers are delegated for not more than one year (Art. 53(4)).
    DelegatedForAYear,
    /// The deputy was absent without a good reason more than three times, or let another vote (Art. 52(2)).
    AbsentMoreThanThrice,
    /// The Chamber has no more than seven standing committees (Art. 60(1)).
    SevenCommittees,
    /// The votes against the Government's program are not two thirds of each Chamber, which would be its second rejection (Art. 53(6)).
    NotRejected,
    /// A prerequisite: the fact must be stated as true, under this article.
    Stated(Fact, &'static str),
    /// An impediment: the fact must not be stated as true, under this article.
    Unless(Fact, &'static str),
    /// An acting President may not initiate amendments (Art. 48(2)).
    NotActingPresident,
    /// Nominated by the President in the Senate, by the deputies in the Majilis (Art. 58(1)).
    ChairpersonNominated,
    /// A draft that costs the state has the Government's positive resolution (Art. 61(6)).
    GovernmentResolution,
    /// Not in the last six months of the President's term (Art. 63(2)).
    NotInLastSixMonths,
    /// Not within a year after a dissolution (Art. 63(2)).
    YearFromDissolution,
}

named! {
    /// A boolean fact.
    pub enum Fact {
        /// See [`Facts::president_consents`].
        PresidentConsents = "president-consents",
        /// See [`Facts::president_refused`].
        PresidentRefused = "president-refused",
        /// See [`Facts::dissolution_considered`].
        DissolutionConsidered = "dissolution-considered",
        /// See [`Facts::government_draft_not_adopted`].
        GovernmentDraftNotAdopted = "government-draft-not-adopted",
        /// See [`Facts::senate_rejected`].
        SenateRejected = "senate-rejected",
        /// See [`Facts::majilis_approved_again`].
        MajilisApprovedAgain = "majilis-approved-again",
        /// See [`Facts::senate_amended`].
        SenateAmended = "senate-amended",
        /// See [`Facts::majilis_approved`].
        MajilisApproved = "majilis-approved",
        /// See [`Facts::rejected_twice_this_session`].
        RejectedTwice = "rejected-twice",
        /// See [`Facts::program_rejected`].
        ProgramRejected = "program-rejected",
        /// See [`Facts::touches_unchangeable`].
        TouchesUnchangeable = "touches-unchangeable",
        /// See [`Facts::emergency`].
        Emergency = "emergency",
        /// See [`Facts::results_transferred`].
        ResultsTransferred = "results-transferred",
        /// See [`Facts::political_crisis`].
        PoliticalCrisis = "political-crisis",
        /// See [`Facts::caught_at_the_scene`].
        CaughtAtTheScene = "caught-at-the-scene",
        /// See [`Facts::lacks_state_language`].
        LacksStateLanguage = "lacks-state-language",
        /// See [`Facts::ground_of_law`].
        GroundOfLaw = "ground-of-law",
        /// See [`Facts::barred_by_council`].
        BarredByCouncil = "barred-by-council",
        /// See [`Facts::beyond_the_call`].
        BeyondTheCall = "beyond-the-call",
    }
}

named! {
    /// The result of a check.
    pub enum Answer {
        /// The condition holds.
        Met = "met",
        /// The condition does not hold.
        NotMet = "not-met",
        /// A required fact was not stated.
        NotStated = "not-stated",
    }
}

/// A condition that was checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checked {
    /// The result.
    pub answer: Answer,
    /// The check as a step.
    pub step: Step,
    /// The name of the relevant field of [`Facts`].
    pub fact: &'static str,
    /// Whether this is an unstated impediment. The act proceeds, but is valid only if the impediment is absent.
    pub supposed: bool,
}

impl Fact {
    fn word(self) -> Value {
        Value::Word(format!("stated-{self}"))
    }

    fn stated(self, facts: &Facts) -> Option<bool> {
        match self {
            Self::PresidentConsents => facts.president_consents,
            Self::PresidentRefused => facts.president_refused,
            Self::DissolutionConsidered => facts.dissolution_considered,
            Self::GovernmentDraftNotAdopted => facts.government_draft_not_adopted,
            Self::SenateRejected => facts.senate_rejected,
            Self::MajilisApprovedAgain => facts.majilis_approved_again,
            Self::SenateAmended => facts.senate_amended,
            Self::MajilisApproved => facts.majilis_approved,
            Self::RejectedTwice => facts.rejected_twice_this_session,
            Self::ProgramRejected => facts.program_rejected,
            Self::TouchesUnchangeable => facts.touches_unchangeable,
            Self::Emergency => facts.emergency,
            Self::ResultsTransferred => facts.results_transferred,
            Self::PoliticalCrisis => facts.political_crisis,
            Self::CaughtAtTheScene => facts.caught_at_the_scene,
            Self::LacksStateLanguage => facts.lacks_state_language,
            Self::GroundOfLaw => facts.ground_of_law,
            Self::BarredByCouncil => facts.barred_by_council,
            Self::BeyondTheCall => facts.beyond_the_call,
        }
    }

    /// Returns the name of the field in [`Facts`].
    fn field(self) -> &'static str {
        match self {
            Self::PresidentConsents => "president_consents",
            Self::PresidentRefused => "president_refused",
            Self::DissolutionConsidered => "dissolution_considered",
            Self::GovernmentDraftNotAdopted => "government_draft_not_adopted",
            Self::SenateRejected => "senate_rejected",
            Self::MajilisApprovedAgain => "majilis_approved_again",
            Self::SenateAmended => "senate_amended",
            Self::MajilisApproved => "majilis_approved",
            Self::RejectedTwice => "rejected_twice_this_session",
            Self::ProgramRejected => "program_rejected",
            Self::TouchesUnchangeable => "touches_unchangeable",
            Self::Emergency => "emergency",
            Self::ResultsTransferred => "results_transferred",
            Self::PoliticalCrisis => "political_crisis",
            Self::CaughtAtTheScene => "caught_at_the_scene",
            Self::LacksStateLanguage => "lacks_state_language",
            Self::GroundOfLaw => "ground_of_law",
            Self::BarredByCouncil => "barred_by_council",
            Self::BeyondTheCall => "beyond_the_call",
        }
    }
}

impl Condition {
    /// Returns the article that requires the condition.
    pub fn article(self) -> &'static str {
        match self {
            Self::FifthOfParliament => "53(7)",
            Self::ThirdOfMajilis | Self::TwoMonthsFromAccusation => "47(2)",
            Self::ThirdOfChamber | Self::SixMonthsFromFirstAppeal => "57(6)",
            Self::ProposedBy(_, article)
            | Self::Concluded(_, article)
            | Self::Stated(_, article)
            | Self::Unless(_, article) => article,
            Self::TwoReadings => "62(6)",
            Self::EqualCommission => "47(1)",
            Self::Secret | Self::ChairpersonNominated => "58(1)",
            Self::NotActingPresident => "48(2)",
            Self::MonthFromObjections => "53(3)",
            Self::FortyEightHoursFromCall | Self::TwiceAYear => "61(7)",
            Self::DelegatedForAYear => "53(4)",
            Self::AbsentMoreThanThrice => "52(2)",
            Self::SevenCommittees => "60(1)",
            Self::NotRejected => "53(6)",
            Self::GovernmentResolution => "61(6)",
            Self::NotInLastSixMonths | Self::YearFromDissolution => "63(2)",
        }
    }

    /// Returns the message key of its step, without `step-`.
    pub fn key(self) -> &'static str {
        match self {
            Self::FifthOfParliament => "condition-fifth-of-parliament",
            Self::ThirdOfMajilis => "condition-third-of-majilis",
            Self::ThirdOfChamber => "condition-third-of-chamber",
            Self::ProposedBy(..) => "condition-proposed-by",
            Self::TwoReadings => "condition-two-readings",
            Self::Concluded(..) => "condition-concluded",
            Self::EqualCommission => "condition-equal-commission",
            Self::Secret => "condition-secret",
            Self::MonthFromObjections => "condition-month-from-objections",
            Self::TwoMonthsFromAccusation => "condition-two-months-from-accusation",
            Self::SixMonthsFromFirstAppeal => "condition-six-months-from-first-appeal",
            Self::FortyEightHoursFromCall => "condition-48-hours-from-call",
            Self::TwiceAYear => "condition-twice-a-year",
            Self::DelegatedForAYear => "condition-delegated-for-a-year",
            Self::AbsentMoreThanThrice => "condition-absent",
            Self::SevenCommittees => "condition-seven-committees",
            Self::NotRejected => "condition-not-rejected",
            Self::Stated(..) => "condition-stated",
            Self::Unless(..) => "condition-unless",
            Self::NotActingPresident => "condition-not-acting-president",
            Self::ChairpersonNominated => "condition-chairperson-nominated",
            Self::GovernmentResolution => "condition-government-resolution",
            Self::NotInLastSixMonths => "condition-not-in-last-six-months",
            Self::YearFromDissolution => "condition-year-from-dissolution",
        }
    }

    /// Checks the condition for a vote or an event at `now` of bodies with these counts.
    pub fn check(self, facts: &Facts, now: When, counts: &[BodyCount]) -> Checked {
        let step = Step::new(Citation::constitution(self.article()), self.key());
        let (step, met) = self.measure(step, facts, now, counts);
        let answer = match met {
            Some(true) => Answer::Met,
            Some(false) => Answer::NotMet,
            None => Answer::NotStated,
        };
        let impediment = match self {
            Self::Unless(..) => true,
            Self::GovernmentResolution => facts.costs_the_state.is_none(),
            _ => false,
        };
        Checked {
            answer,
            step: step.with("result", Value::Word(answer.name().to_owned())),
            fact: self.fact(facts),
            supposed: impediment && answer == Answer::NotStated,
        }
    }

    /// Returns the name of the relevant field of [`Facts`].
    fn fact(self, facts: &Facts) -> &'static str {
        match self {
            Self::FifthOfParliament | Self::ThirdOfMajilis | Self::ThirdOfChamber => "initiators",
            Self::ProposedBy(..) | Self::NotActingPresident | Self::ChairpersonNominated => "proposed_by",
            Self::TwoReadings => "readings",
            Self::Concluded(..) => "conclusions",
            Self::EqualCommission => "commission",
            Self::Secret => "secret",
            Self::MonthFromObjections => "objections_presented",
            Self::TwoMonthsFromAccusation => "accused",
            Self::SixMonthsFromFirstAppeal => "first_appeal",
            Self::FortyEightHoursFromCall => "called",
            Self::TwiceAYear => "used_this_year",
            Self::DelegatedForAYear if facts.delegated_from.is_none() => "delegated_from",
            Self::DelegatedForAYear => "delegated_until",
            Self::AbsentMoreThanThrice => "absences",
            Self::SevenCommittees => "committees",
            Self::NotRejected => "against",
            Self::Stated(fact, _) | Self::Unless(fact, _) => fact.field(),
            Self::GovernmentResolution if facts.costs_the_state.is_none() => "costs_the_state",
            Self::GovernmentResolution => "government_agrees",
            Self::NotInLastSixMonths => "president_term_ends",
            Self::YearFromDissolution => "last_dissolution",
        }
    }

    /// Returns the step with its figures, and whether the condition is met, or `None` if a fact is not stated.
    fn measure(self, step: Step, facts: &Facts, now: When, counts: &[BodyCount]) -> (Step, Option<bool>) {
        match self {
            Self::FifthOfParliament => {
                initiative(step, facts, total_of(counts, &[Body::Senate, Body::Majilis]), Ratio::ONE_FIFTH)
            }
            Self::ThirdOfMajilis => initiative(step, facts, total_of(counts, &[Body::Majilis]), Ratio::ONE_THIRD),
            Self::ThirdOfChamber => initiative(step, facts, counts.first().map(|count| count.total), Ratio::ONE_THIRD),
            Self::ProposedBy(who, _) => proposer(step, facts, |by| who.contains(&by)),
            Self::TwoReadings => with_number(step, "readings", facts.readings, |readings| readings >= 2),
            Self::Concluded(expert, _) => {
                (with_word(step, "expert", Some(expert.name())), facts.conclusions.get(&expert).copied())
            }
            Self::EqualCommission => commission(step, facts.commission),
            Self::Secret => (step, facts.secret),
            Self::MonthFromObjections => within(step, facts.objections_presented, now, Term::SessionMonths(1)),
            Self::TwoMonthsFromAccusation => within(step, facts.accused, now, Term::Months(2)),
            Self::SixMonthsFromFirstAppeal => after(step, facts.first_appeal.map(When::from), now, Term::Months(6)),
            Self::FortyEightHoursFromCall => after(step, facts.called, now, Term::Hours(48)),
            Self::TwiceAYear => with_number(step, "before", facts.used_this_year, |used| used < 2),
            Self::DelegatedForAYear => delegated(step, facts),
            Self::AbsentMoreThanThrice => {
                let (step, met) = with_number(step, "absences", facts.absences, |absences| absences > 3);
                (step, if facts.vote_transferred == Some(true) { Some(true) } else { met })
            }
            Self::SevenCommittees => with_number(step, "committees", facts.committees, |committees| committees <= 7),
            Self::NotRejected => (step, not_rejected(counts)),
            Self::Stated(fact, _) => (step.with("fact", fact.word()), fact.stated(facts)),
            Self::Unless(fact, _) => {
                let stated = fact.stated(facts);
                let step = step.with("fact", fact.word());
                (with_word(step, "stated", stated.map(|yes| if yes { "yes" } else { "no" })), stated.map(|yes| !yes))
            }
            Self::NotActingPresident => proposer(step, facts, |by| by != Proposer::ActingPresident),
            Self::ChairpersonNominated => proposer(step, facts, |by| Some(by) == nominator(counts)),
            Self::GovernmentResolution => (step, government_resolution(facts)),
            Self::NotInLastSixMonths => not_in_last_six_months(step, facts, now),
            Self::YearFromDissolution => match facts.last_dissolution {
                Some(LastDissolution::Never(_)) => {
                    let step = step.with("moment", Value::Text(now.to_string()));
                    (with_word(step, "since", Some("never")), Some(true))
                }
                Some(LastDissolution::On(day)) => after(step, Some(When::from(day)), now, Term::Months(12)),
                None => after(step, None, now, Term::Months(12)),
            },
        }
    }
}

/// Returns the total number of deputies in these bodies, if each has a count.
fn total_of(counts: &[BodyCount], bodies: &[Body]) -> Option<u64> {
    bodies.iter().try_fold(0_u64, |sum, body| {
        let count = counts.iter().find(|count| count.body == *body)?;
        sum.checked_add(count.total)
    })
}

fn initiative(step: Step, facts: &Facts, total: Option<u64>, share: Ratio) -> (Step, Option<bool>) {
    let bar = Threshold::NotLessThan(share);
    match (facts.initiators, total) {
        (Some(initiators), Some(total)) if initiators <= total => {
            let met = bar.is_met(initiators, total);
            let step = step.with("initiators", initiators).with("total", total);
            let step = bar.least(total).into_iter().fold(step, |step, needed| step.with("needed", needed));
            (step.comparing(initiators, total, bar), Some(met))
        }
        (Some(initiators), Some(total)) => {
            let needed = bar.least(total).unwrap_or(total);
            (step.with("initiators", initiators).with("total", total).with("needed", needed), Some(false))
        }
        _ => {
            let unknown = Value::Word("not-stated".to_owned());
            let step = step.with("initiators", unknown.clone()).with("total", unknown.clone());
            (step.with("needed", unknown), None)
        }
    }
}

fn proposer(step: Step, facts: &Facts, is_entitled: impl Fn(Proposer) -> bool) -> (Step, Option<bool>) {
    (with_word(step, "by", facts.proposed_by.map(Proposer::name)), facts.proposed_by.map(is_entitled))
}

/// Returns `value`, or the word `not-stated` if there is none.
pub(super) fn or_not_stated(value: Option<impl Into<Value>>) -> Value {
    value.map_or_else(|| Value::Word("not-stated".to_owned()), Into::into)
}

fn with_word(step: Step, name: &str, word: Option<&str>) -> Step {
    step.with(name, Value::Word(word.unwrap_or("not-stated").to_owned()))
}

fn with_number(step: Step, name: &str, number: Option<u64>, met: impl Fn(u64) -> bool) -> (Step, Option<bool>) {
    (step.with(name, or_not_stated(number)), number.map(met))
}

fn commission(step: Step, commission: Option<Commission>) -> (Step, Option<bool>) {
    let step = step
        .with("senate", or_not_stated(commission.map(|commission| commission.senate)))
        .with("majilis", or_not_stated(commission.map(|commission| commission.majilis)))
        .with("physicians", or_not_stated(commission.map(|commission| commission.physicians)));
    let equal = |it: Commission| it.senate == it.majilis && it.senate > 0 && it.physicians > 0;
    (step, commission.map(equal))
}

/// Checks that the event falls within the term.
fn within(step: Step, since: Option<Date>, now: When, term: Term) -> (Step, Option<bool>) {
    let last = since.map(|since| term.last_day(since, &[], &|_| true));
    let met = since.zip(last).map(|(since, last)| (since..=last).contains(&now.date));
    let step = step.with("since", or_not_stated(since)).with("last", or_not_stated(last)).with("date", now.date);
    (step, met)
}

/// Checks that the event is after the term.
fn after(step: Step, since: Option<When>, now: When, term: Term) -> (Step, Option<bool>) {
    let step = step.with("since", or_not_stated(since.map(|since| Value::Text(since.to_string()))));
    let step = step.with("moment", Value::Text(now.to_string()));
    (step, since.map(|since| term.has_passed(since, now, &|_| true)))
}

/// Checks that a delegation lasts at most a year, which ends on the same day of the month.
fn delegated(step: Step, facts: &Facts) -> (Step, Option<bool>) {
    let step =
        step.with("from", or_not_stated(facts.delegated_from)).with("until", or_not_stated(facts.delegated_until));
    let met = facts
        .delegated_from
        .zip(facts.delegated_until)
        .map(|(from, until)| (from..=Term::Months(12).last_day(from, &[], &|_| true)).contains(&until));
    (step, met)
}

/// Returns whether the votes against fall short of a rejection by two thirds of each Chamber, or `None` if they may
/// not.
fn not_rejected(counts: &[BodyCount]) -> Option<bool> {
    let two_thirds =
        |against, count: &BodyCount| Threshold::NotLessThan(Ratio::TWO_THIRDS).is_met(against, count.total);
    let at_most = |count: &BodyCount| count.present.unwrap_or(count.total).saturating_sub(count.votes_for);
    if counts.iter().any(|count| !two_thirds(count.against.unwrap_or_else(|| at_most(count)), count)) {
        return Some(true);
    }
    counts.iter().all(|count| count.against.is_some()).then_some(false)
}

/// Returns who nominates the Chairperson of the voting Chamber.
fn nominator(counts: &[BodyCount]) -> Option<Proposer> {
    match counts.first()?.body {
        Body::Senate => Some(Proposer::President),
        Body::Majilis => Some(Proposer::Deputies),
        Body::Parliament | Body::ConstitutionalCouncil | Body::Maslikhat => None,
    }
}

/// Checks for the Government's resolution, which only a draft with budget costs needs.
fn government_resolution(facts: &Facts) -> Option<bool> {
    if facts.costs_the_state? { facts.government_agrees } else { Some(true) }
}

fn not_in_last_six_months(step: Step, facts: &Facts, now: When) -> (Step, Option<bool>) {
    let ends = facts.president_term_ends;
    // As in the calendar, the day on which exactly six months remain is excluded.
    let met = ends.map(|ends| Term::Months(6).last_day(now.date, &[], &|_| true) <= ends);
    (step.with("ends", or_not_stated(ends)).with("date", now.date), met)
}

/// Every message key of this module's steps, with the names of its values.
///
/// `result` is the word `met`, `not-met` or `not-stated`; any other value may be the word `not-stated` too. The three
/// initiatives hold their comparison where both of its numbers are known.
pub const STEPS: &[(&str, &[&str])] = &[
    ("condition-fifth-of-parliament", &["initiators", "total", "needed", "result"]),
    ("condition-third-of-majilis", &["initiators", "total", "needed", "result"]),
    ("condition-third-of-chamber", &["initiators", "total", "needed", "result"]),
    ("condition-proposed-by", &["by", "result"]),
    ("condition-two-readings", &["readings", "result"]),
    ("condition-concluded", &["expert", "result"]),
    ("condition-equal-commission", &["senate", "majilis", "physicians", "result"]),
    ("condition-secret", &["result"]),
    ("condition-month-from-objections", &["since", "last", "date", "result"]),
    ("condition-two-months-from-accusation", &["since", "last", "date", "result"]),
    ("condition-six-months-from-first-appeal", &["since", "moment", "result"]),
    ("condition-48-hours-from-call", &["since", "moment", "result"]),
    ("condition-twice-a-year", &["before", "result"]),
    ("condition-delegated-for-a-year", &["from", "until", "result"]),
    ("condition-absent", &["absences", "result"]),
    ("condition-seven-committees", &["committees", "result"]),
    ("condition-not-rejected", &["result"]),
    // `fact` is a word of [`Fact`]: `stated-<name>`.
    ("condition-stated", &["fact", "result"]),
    // `stated` is the word `yes`, `no` or `not-stated`.
    ("condition-unless", &["fact", "stated", "result"]),
    ("condition-not-acting-president", &["by", "result"]),
    ("condition-chairperson-nominated", &["by", "result"]),
    ("condition-government-resolution", &["result"]),
    ("condition-not-in-last-six-months", &["ends", "date", "result"]),
    ("condition-year-from-dissolution", &["since", "moment", "result"]),
];
