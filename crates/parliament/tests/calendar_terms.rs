//! Tests every term that runs from an event: at its limit, one day off, without its date, and where it does not apply.

use crate::checked_answers::ask;
use jiff::ToSpan;
use jiff::civil::{Date, date};
use saylau_parliament::calendar::arithmetic::{end_of_term, last_day_before};
use saylau_parliament::calendar::{Fact, Facts, Length, Matter, Verdict, answer};
use saylau_parliament::holidays::{Holidays, HolidaysError};
use saylau_parliament::term::When;
use saylau_parliament::votes::condition::{self, Answer, Condition, LastDissolution};
use saylau_tally::outcome::Value;

/// Matter, event, day of the event, last lawful day. The last days are counted by hand from the text of the provision.
const WITHIN: &[(Matter, Fact, Date, Date)] = &[
    (Matter::SuccessorOath, Fact::PowersTaken, date(2004, 3, 20), date(2004, 4, 20)),
    (Matter::SuccessorOath, Fact::PowersTaken, date(2005, 1, 31), date(2005, 2, 28)),
    (Matter::SuccessorOath, Fact::PowersTaken, date(2004, 1, 31), date(2004, 2, 29)),
    (Matter::TransitionalCall, Fact::TermReduced, date(1998, 10, 8), date(1998, 11, 8)),
    (Matter::TransitionalOath, Fact::ResultsPublished, date(1999, 1, 16), date(1999, 2, 16)),
    (Matter::TreasonDecision, Fact::Accusation, date(2003, 12, 31), date(2004, 2, 29)),
    (Matter::ExtraordinaryElection, Fact::PowersTerminated, date(2007, 6, 20), date(2007, 8, 20)),
    (Matter::FirstSession, Fact::ResultsPublished, date(2004, 10, 7), date(2004, 11, 6)),
    (Matter::ReturnedLawVote, Fact::ObjectionsPresented, date(2000, 2, 29), date(2000, 3, 29)),
    (Matter::OverriddenLawSigning, Fact::OverrideVoted, date(2000, 2, 25), date(2000, 3, 3)),
    (Matter::Delegation, Fact::DelegationBegan, date(2005, 4, 1), date(2006, 4, 1)),
    (Matter::Delegation, Fact::DelegationBegan, date(2000, 2, 29), date(2001, 2, 28)),
    (Matter::CouncilMemberTerm, Fact::TookOffice, date(2000, 2, 3), date(2006, 2, 3)),
    (Matter::CouncilRenewal, Fact::CouncilRenewed, date(2000, 2, 3), date(2003, 2, 3)),
    (Matter::AccountsCommitteeTerm, Fact::TookOffice, date(2000, 2, 3), date(2005, 2, 3)),
    (Matter::ProcuratorGeneralTerm, Fact::TookOffice, date(2000, 2, 3), date(2005, 2, 3)),
    (Matter::UrgentDraft, Fact::UrgentDraftSubmitted, date(2004, 5, 31), date(2004, 6, 30)),
    (Matter::SenateConsideration, Fact::DraftInSenate, date(2004, 1, 1), date(2004, 3, 1)),
    (Matter::SenateConsideration, Fact::DraftInSenate, date(2005, 1, 1), date(2005, 3, 2)),
    (Matter::LawSubmission, Fact::LawApproved, date(2004, 12, 25), date(2005, 1, 4)),
    (Matter::GovernmentStructure, Fact::PrimeMinisterAppointed, date(2003, 6, 13), date(2003, 6, 23)),
    (Matter::GovernmentProgram, Fact::PrimeMinisterAppointed, date(2003, 6, 13), date(2003, 7, 13)),
    (Matter::SecondGovernmentProgram, Fact::ProgramRejected, date(2003, 12, 30), date(2004, 2, 29)),
    (Matter::GovernmentResignation, Fact::ResignationOffered, date(2003, 6, 11), date(2003, 6, 21)),
    (Matter::CouncilDecision, Fact::CouncilAppeal, date(2004, 9, 30), date(2004, 10, 30)),
    (Matter::UrgentCouncilDecision, Fact::CouncilAppeal, date(2004, 9, 30), date(2004, 10, 10)),
    (Matter::SummarySheet, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 24)),
    (Matter::PresidentPublication, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 29)),
    (Matter::ParliamentPublication, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 29)),
    (Matter::MaslikhatPublication, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 26)),
    (Matter::LocalPublication, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 23)),
    (Matter::PresidentProtocol, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 21)),
    (Matter::PresidentRepeatVoting, Fact::VotingDay, date(2004, 12, 31), date(2005, 2, 28)),
    (Matter::PresidentRepeatElection, Fact::VotingDay, date(2004, 9, 19), date(2004, 11, 19)),
    (Matter::PresidentResult, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 26)),
    (Matter::CouncilAppeal, Fact::ResultEstablished, date(2004, 9, 24), date(2004, 10, 4)),
    (Matter::SenateProtocol, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 21)),
    (Matter::SenateRepeatVoting, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 19)),
    (Matter::SenateRepeatElection, Fact::VotingDay, date(2004, 9, 19), date(2004, 11, 19)),
    (Matter::SenateResult, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 26)),
    (Matter::MajilisProtocol, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 21)),
    (Matter::MajilisRepeatVoting, Fact::VotingDay, date(2004, 9, 19), date(2004, 11, 19)),
    (Matter::MajilisRepeatElection, Fact::VotingDay, date(2004, 9, 19), date(2004, 11, 19)),
    (Matter::MajilisResult, Fact::VotingDay, date(2004, 9, 19), date(2004, 9, 26)),
    (Matter::ReferendumResult, Fact::VotingDay, date(2022, 6, 5), date(2022, 6, 12)),
];

#[test]
fn term_bounds_are_inclusive() {
    for (matter, fact, event, last) in WITHIN {
        let answer = ask(*matter, &Facts::from_days([(*fact, *event)]).never(Fact::CommissionDeadline));
        let case = format!("{matter} from {event}");
        assert_eq!(answer.allowed.unwrap().last_day(), Some(*last), "{case}");
        assert_eq!(answer.check_day(*event), Verdict::Lawful, "{case}");
        assert_eq!(answer.check_day(*last), Verdict::Lawful, "{case}");
        assert_eq!(answer.check_day(last.tomorrow().unwrap()), Verdict::NotLawful, "{case}");
        assert_eq!(answer.check_day(event.yesterday().unwrap()), Verdict::NotLawful, "{case}");
        assert!(answer.steps.iter().any(|step| step.citation == matter.citation()), "{case}");
    }
}

#[test]
fn majilis_repeat_voting_is_within_one_month_since_2023() {
    let answer = ask(Matter::MajilisRepeatVoting, &Facts::from_days([(Fact::VotingDay, date(2023, 3, 19))]));
    assert_eq!(answer.check_day(date(2023, 4, 19)), Verdict::Lawful);
    assert_eq!(answer.check_day(date(2023, 4, 20)), Verdict::NotLawful);
    let earlier = ask(Matter::MajilisRepeatVoting, &Facts::from_days([(Fact::VotingDay, date(2022, 12, 31))]));
    assert_eq!(earlier.check_day(date(2023, 1, 15)), Verdict::CannotBeEstablished);
}

#[test]
fn late_repeat_election_depends_on_commission_deadline() {
    // The Majilis in 2004 and 2023, and the Kurultai.
    for year in [2004, 2023, 2026] {
        let check =
            |facts: &Facts, month, day| ask(Matter::MajilisRepeatElection, facts).check_day(date(year, month, day));
        let voting = (Fact::VotingDay, date(year, 9, 19));
        let unknown = Facts::from_days([voting]);
        assert_eq!(check(&unknown, 9, 18), Verdict::NotLawful);
        assert_eq!(check(&unknown, 11, 19), Verdict::Lawful);
        assert_eq!(check(&unknown, 11, 20), Verdict::CannotBeEstablished);
        let set = Facts::from_days([voting, (Fact::CommissionDeadline, date(year, 12, 26))]);
        assert_eq!(check(&set, 12, 26), Verdict::Lawful);
        assert_eq!(check(&set, 12, 27), Verdict::NotLawful);
        assert_eq!(check(&unknown.never(Fact::CommissionDeadline), 11, 20), Verdict::NotLawful);
    }
}

#[test]
fn term_uses_unit_of_provision() {
    let said = [
        (Matter::TreasonDecision, Fact::Accusation, "within-months", 2),
        (Matter::FirstSession, Fact::ResultsPublished, "within-days", 30),
        (Matter::PresidentSigning, Fact::LawWithPresident, "within-working-days", 15),
        (Matter::Delegation, Fact::DelegationBegan, "within-years", 1),
    ];
    for (matter, fact, key, number) in said {
        let step = ask(matter, &Facts::from_days([(fact, date(2004, 3, 15))])).steps.remove(0);
        assert_eq!((step.key.as_str(), &step.values["number"]), (key, &Value::Number(number)));
        assert_eq!(step.values["event"], Value::Word(format!("fact-{}", fact.name())));
    }
}

#[test]
fn term_without_event_names_missing_date() {
    for (matter, fact, event, _) in WITHIN {
        let answer = ask(*matter, &Facts::default());
        assert_eq!(answer.missing, [*fact], "{matter}");
        assert_eq!(answer.check_day(*event), Verdict::CannotBeEstablished, "{matter}");
    }
}

#[test]
fn term_does_not_apply_if_event_never_happened() {
    for (matter, fact, event, _) in WITHIN {
        let answer = ask(*matter, &Facts::default().never(*fact));
        assert_eq!(answer.check_day(*event), Verdict::NotApplicable, "{matter}");
        assert!(answer.missing.is_empty(), "{matter}");
    }
}

#[test]
fn every_term_is_tested() {
    let others = [
        Matter::PresidentTerm,
        Matter::PresidentElection,
        Matter::PresidentOath,
        Matter::MajilisTerm,
        Matter::SenateTerm,
        Matter::MajilisElection,
        Matter::SenateElection,
        Matter::RegularSession,
        Matter::SecondDismissalAppeal,
        Matter::PresidentSigning,
        Matter::ConfidenceVote,
        Matter::Dissolution,
        Matter::MaslikhatTerm,
        Matter::StationCount,
        Matter::SenateCall,
        Matter::MajilisCall,
        Matter::ByElection,
        Matter::Referendum,
    ];
    for matter in Matter::ALL {
        let here = WITHIN.iter().any(|(row, ..)| *row == matter);
        assert!(here != others.contains(&matter), "{matter}");
        assert_eq!(matter.begins_with_its_event(), here || matter == Matter::PresidentSigning, "{matter}");
    }
}

#[test]
fn extraordinary_elections_of_2016_and_2023_were_on_last_day() {
    for (ended, held) in [(date(2016, 1, 20), date(2016, 3, 20)), (date(2023, 1, 19), date(2023, 3, 19))] {
        let answer = ask(Matter::ExtraordinaryElection, &Facts::from_days([(Fact::PowersTerminated, ended)]));
        assert_eq!(answer.check_day(held), Verdict::Lawful);
        assert_eq!(answer.check_day(held.tomorrow().unwrap()), Verdict::NotLawful);
    }
}

#[test]
fn signing_deadline_skips_nauryz() {
    // Monday 15 March 2004 is not counted. Working days: 16-19 March (4), 23-26 March (8; Monday 22 March is Nauryz),
    // 29 March-2 April (13), 5 and 6 April (15).
    let answer = ask(Matter::PresidentSigning, &Facts::from_days([(Fact::LawWithPresident, date(2004, 3, 15))]));
    assert_eq!(answer.allowed.unwrap().last_day(), Some(date(2004, 4, 6)));
    assert_eq!(answer.check_day(date(2004, 3, 15)), Verdict::Lawful);
    assert_eq!(answer.check_day(date(2004, 4, 6)), Verdict::Lawful);
    assert_eq!(answer.check_day(date(2004, 4, 7)), Verdict::NotLawful);
    assert_eq!(ask(Matter::PresidentSigning, &Facts::default()).missing, [Fact::LawWithPresident]);
    let never = Facts::default().never(Fact::LawWithPresident);
    assert_eq!(ask(Matter::PresidentSigning, &never).check_day(date(2004, 4, 6)), Verdict::NotApplicable);
}

#[test]
fn custom_day_off_moves_signing_deadline() {
    let mut facts = Facts::from_days([(Fact::LawWithPresident, date(2004, 3, 15))]);
    facts.holidays.corrections.insert(date(2004, 4, 5), false);
    assert_eq!(ask(Matter::PresidentSigning, &facts).allowed.unwrap().last_day(), Some(date(2004, 4, 7)));
}

#[test]
fn unknown_holiday_year_is_error() {
    let error = end_of_term(date(1990, 3, 1).at(0, 0, 0, 0), Length::WorkingDays(15), &Holidays::default());
    assert_eq!(error, Err(HolidaysError::UnknownYear { year: 1990 }.into()));
}

#[test]
fn second_discharge_appeal_waits_six_months() {
    let answer = ask(Matter::SecondDismissalAppeal, &Facts::from_days([(Fact::DismissalAppealed, date(2003, 8, 31))]));
    // Six months from 31 August expire with 29 February.
    assert_eq!(answer.check_day(date(2004, 2, 29)), Verdict::NotLawful);
    assert_eq!(answer.check_day(date(2004, 3, 1)), Verdict::Lawful);
    assert_eq!(answer.check_day(date(2005, 1, 1)), Verdict::Lawful);
    assert_eq!(ask(Matter::SecondDismissalAppeal, &Facts::default()).missing, [Fact::DismissalAppealed]);
    let never = Facts::default().never(Fact::DismissalAppealed);
    assert_eq!(ask(Matter::SecondDismissalAppeal, &never).check_day(date(2004, 1, 1)), Verdict::NotApplicable);
}

#[test]
fn wording_of_1998_is_limited_to_its_period() {
    for event in [date(1998, 10, 6), date(2026, 7, 1)] {
        let answer = ask(Matter::FirstSession, &Facts::from_days([(Fact::ResultsPublished, event)]));
        assert_eq!(answer.check_day(event), Verdict::NotApplicable, "{event}");
    }
    for event in [date(1998, 10, 7), date(2026, 5, 1)] {
        let answer = ask(Matter::FirstSession, &Facts::from_days([(Fact::ResultsPublished, event)]));
        assert_eq!(answer.check_day(event), Verdict::Lawful, "{event}");
    }
}

#[test]
fn unimplemented_wording_gives_dates_but_no_verdict() {
    let answer = ask(Matter::PresidentSigning, &Facts::from_days([(Fact::LawWithPresident, date(2007, 5, 21))]));
    assert!(answer.allowed.is_some());
    assert_eq!(answer.flags[0].key, "wording-not-held");
    assert_eq!(answer.check_day(date(2007, 5, 22)), Verdict::CannotBeEstablished);
    let before = ask(Matter::PresidentSigning, &Facts::from_days([(Fact::LawWithPresident, date(2007, 5, 20))]));
    assert_eq!(before.check_day(date(2007, 5, 22)), Verdict::Lawful);
}

/// Returns the days in a month, computed independently by the Gregorian rule.
fn days_in(year: i16, month: i8) -> i8 {
    match month {
        2 if (year % 4 == 0 && year % 100 != 0) || year % 400 == 0 => 29,
        2 => 28,
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}

#[test]
fn month_terms_match_naive_calendar() {
    let (mut year, mut month, mut day) = (1999_i16, 1_i8, 1_i8);
    while year < 2029 {
        for months in [1_i8, 2, 3, 6, 12] {
            let whole = i16::from(month - 1 + months);
            let (then, in_month) = (year + whole / 12, i8::try_from(whole % 12 + 1).unwrap());
            let last = date(then, in_month, day.min(days_in(then, in_month)));
            let start = date(year, month, day).at(0, 0, 0, 0);
            let end = end_of_term(start, Length::Months(months.into()), &Holidays::default()).unwrap();
            assert_eq!(end.date(), last, "{months} months from {start}");
        }
        day += 1;
        if day > days_in(year, month) {
            (month, day) = (month + 1, 1);
        }
        if month > 12 {
            (year, month) = (year + 1, 1);
        }
    }
}

#[test]
fn counting_back_over_month_end_is_disputed() {
    assert_eq!(last_day_before(date(2005, 2, 28), 2), Ok((date(2004, 12, 28), date(2004, 12, 31))));
    assert_eq!(last_day_before(date(2004, 2, 29), 2), Ok((date(2003, 12, 29), date(2003, 12, 31))));
    assert_eq!(last_day_before(date(2004, 4, 30), 2), Ok((date(2004, 2, 29), date(2004, 2, 29))));
    assert_eq!(last_day_before(date(2004, 12, 1), 2), Ok((date(2004, 10, 1), date(2004, 10, 1))));
    assert_eq!(last_day_before(date(2004, 6, 30), 2), Ok((date(2004, 4, 30), date(2004, 4, 30))));
    assert_eq!(last_day_before(date(2004, 9, 30), 2), Ok((date(2004, 7, 30), date(2004, 7, 31))));
}

#[test]
fn term_beyond_year_9999_is_error() {
    let start = date(9999, 12, 31).at(0, 0, 0, 0);
    assert!(end_of_term(start, Length::Months(1), &Holidays::default()).is_err());
    assert!(answer(Matter::FirstSession, &Facts::from_days([(Fact::ResultsPublished, date(9999, 12, 31))])).is_err());
}

/// The calendar and the vote's conditions must agree on every day around the limit.
#[test]
fn calendar_agrees_with_vote_conditions() {
    let days = |middle: Date| (-3..=3).map(move |number| middle.saturating_add(number.days()));
    for event in (0..800).map(|number| date(2003, 1, 1).saturating_add(number.days())) {
        let half_a_year = event.saturating_add(6.months());
        let appeal = ask(Matter::SecondDismissalAppeal, &Facts::from_days([(Fact::DismissalAppealed, event)]));
        for day in days(half_a_year) {
            let stated = condition::Facts { first_appeal: Some(event), ..condition::Facts::default() };
            let met = Condition::SixMonthsFromFirstAppeal.check(&stated, When::from(day), &[]).answer == Answer::Met;
            assert_eq!(appeal.check_day(day) == Verdict::Lawful, met, "appeal of {event} again on {day}");
        }
        let delegation = ask(Matter::Delegation, &Facts::from_days([(Fact::DelegationBegan, event)]));
        for day in days(event.saturating_add(1.year())) {
            let stated = condition::Facts {
                delegated_from: Some(event),
                delegated_until: Some(day),
                ..condition::Facts::default()
            };
            let met = Condition::DelegatedForAYear.check(&stated, When::from(event), &[]).answer == Answer::Met;
            assert_eq!(delegation.check_day(day) == Verdict::Lawful, met, "delegated from {event} until {day}");
        }
        let returned = ask(Matter::ReturnedLawVote, &Facts::from_days([(Fact::ObjectionsPresented, event)]));
        for day in days(event.saturating_add(1.month())) {
            let stated = condition::Facts { objections_presented: Some(event), ..condition::Facts::default() };
            let met = Condition::MonthFromObjections.check(&stated, When::from(day), &[]).answer == Answer::Met;
            assert_eq!(returned.check_day(day) == Verdict::Lawful, met, "objections of {event} voted on {day}");
        }
        let treason = ask(Matter::TreasonDecision, &Facts::from_days([(Fact::Accusation, event)]));
        for day in days(event.saturating_add(2.months())) {
            let stated = condition::Facts { accused: Some(event), ..condition::Facts::default() };
            let met = Condition::TwoMonthsFromAccusation.check(&stated, When::from(day), &[]).answer == Answer::Met;
            assert_eq!(treason.check_day(day) == Verdict::Lawful, met, "accused on {event}, decided on {day}");
        }
        let quiet = Facts::from_days([(Fact::PresidentTermEnd, date(2014, 1, 1)), (Fact::PreviousDissolution, event)])
            .never(Fact::EmergencyBegan)
            .never(Fact::EmergencyEnded);
        let dissolution = ask(Matter::Dissolution, &quiet);
        for day in days(event.saturating_add(1.year())) {
            let stated =
                condition::Facts { last_dissolution: Some(LastDissolution::On(event)), ..condition::Facts::default() };
            let met = Condition::YearFromDissolution.check(&stated, When::from(day), &[]).answer == Answer::Met;
            assert_eq!(dissolution.check_day(day) == Verdict::Lawful, met, "dissolved on {event}, again on {day}");
        }
    }
}
