//! Tests the dates of elections, oaths, sessions, dissolutions and confidence votes, using real dates where possible.

use crate::checked_answers::ask;
use jiff::civil::{Date, date};
use saylau_parliament::calendar::{Fact, Facts, Given, Matter, Verdict, table};

fn next_day(day: Date) -> Date {
    day.tomorrow().expect("a day of this age")
}

#[test]
fn election_of_2005_is_on_first_sunday_of_december() {
    // In office since 20 January 1999 for seven years; the election was held on 4 December 2005.
    let facts = Facts::from_days([(Fact::PresidentTookOffice, date(1999, 1, 20))]).never(Fact::ParliamentElection);
    let election = ask(Matter::PresidentElection, &facts);
    assert_eq!(election.check_day(date(2005, 12, 4)), Verdict::Lawful);
    for other in [date(2005, 12, 3), date(2005, 12, 11), date(2004, 12, 5), date(2006, 12, 3)] {
        assert_eq!(election.check_day(other), Verdict::NotLawful, "{other}");
    }
}

#[test]
fn presidential_election_avoids_parliamentary_election_day() {
    let of = |parliament| {
        let known = [(Fact::PresidentTookOffice, date(1999, 1, 20)), (Fact::ParliamentElection, parliament)];
        ask(Matter::PresidentElection, &Facts::from_days(known)).check_day(date(2005, 12, 4))
    };
    assert_eq!(of(date(2005, 12, 4)), Verdict::NotLawful);
    assert_eq!(of(date(2005, 12, 3)), Verdict::Lawful);
    assert_eq!(of(date(2005, 12, 5)), Verdict::Lawful);
}

#[test]
fn presidential_election_needs_parliamentary_date() {
    let election = ask(Matter::PresidentElection, &Facts::from_days([(Fact::PresidentTermEnd, date(2006, 1, 20))]));
    assert_eq!(election.missing, [Fact::ParliamentElection]);
    assert_eq!(election.check_day(date(2005, 12, 4)), Verdict::CannotBeEstablished);
    assert_eq!(election.check_day(date(2005, 12, 5)), Verdict::NotLawful);
}

#[test]
fn term_ending_before_december_moves_election_to_previous_year() {
    let on = |end| {
        let facts = Facts::from_days([(Fact::PresidentTermEnd, end)]).never(Fact::ParliamentElection);
        ask(Matter::PresidentElection, &facts).allowed.unwrap().first_day()
    };
    assert_eq!(on(date(2004, 12, 5)), Some(date(2004, 12, 5)));
    assert_eq!(on(date(2004, 12, 4)), Some(date(2003, 12, 7)));
}

#[test]
fn first_sunday_of_december_in_every_year() {
    // The first Sunday lies among the first seven days, and 1 December 2002 was one.
    for year in 1999..2011 {
        let facts = Facts::from_days([(Fact::PresidentTermEnd, date(year + 1, 1, 20))]).never(Fact::ParliamentElection);
        let day = ask(Matter::PresidentElection, &facts).allowed.unwrap().first_day().unwrap();
        let weeks = (day - date(2002, 12, 1)).get_days() % 7;
        assert!(day.year() == year && day.month() == 12 && day.day() <= 7 && weeks == 0, "{day}");
    }
}

#[test]
fn december_rule_applies_until_2011_amendment() {
    // From 3 February 2011 another article moves the election that follows an extraordinary one.
    let on = |end, day| {
        let facts = Facts::from_days([(Fact::PresidentTermEnd, end)]).never(Fact::ParliamentElection);
        ask(Matter::PresidentElection, &facts).check_day(day)
    };
    assert_eq!(on(date(2011, 1, 20), date(2010, 12, 5)), Verdict::Lawful);
    assert_eq!(on(date(2012, 1, 20), date(2011, 12, 4)), Verdict::CannotBeEstablished);
}

#[test]
fn oath_of_2006_is_on_second_wednesday_of_january() {
    // The oath was taken on 11 January 2006.
    let facts = Facts::from_days([(Fact::PresidentElected, date(2005, 12, 4))]).never(Fact::CouncilAppeal);
    let oath = ask(Matter::PresidentOath, &facts);
    assert_eq!(oath.check_day(date(2006, 1, 11)), Verdict::Lawful);
    for other in [date(2006, 1, 4), date(2006, 1, 10), date(2006, 1, 12), date(2005, 1, 12)] {
        assert_eq!(oath.check_day(other), Verdict::NotLawful, "{other}");
    }
    assert!(oath.flags.iter().all(|flag| flag.key == "akims-end"));
}

#[test]
fn oath_needs_election_date() {
    let oath = ask(Matter::PresidentOath, &Facts::default());
    assert_eq!(oath.missing, [Fact::PresidentElected]);
    assert_eq!(oath.check_day(date(2006, 1, 11)), Verdict::CannotBeEstablished);
}

#[test]
fn oath_date_does_not_apply_after_irregular_election() {
    let oath = ask(Matter::PresidentOath, &Facts::from_days([(Fact::PresidentElected, date(1999, 1, 10))]));
    assert_eq!(oath.check_day(date(1999, 1, 13)), Verdict::NotApplicable);
}

#[test]
fn council_appeal_suspends_oath() {
    let elected = (Fact::PresidentElected, date(2005, 12, 4));
    let appeal = (Fact::CouncilAppeal, date(2005, 12, 15));
    let decided = |day| (Fact::CouncilDecided, day);
    // Returns the verdict on the oath's date, and whether the text leaves its new date open.
    let oath = |known: &[(Fact, Date)]| {
        let oath = ask(Matter::PresidentOath, &Facts::from_days(known.iter().copied()));
        let silent = oath.flags.iter().any(|flag| flag.key == "oath-after-suspension-silent");
        (oath.check_day(date(2006, 1, 11)), silent)
    };
    assert_eq!(oath(&[elected, appeal]), (Verdict::NotLawful, true));
    assert_eq!(oath(&[elected, appeal, decided(date(2006, 1, 11))]), (Verdict::NotLawful, true));
    assert_eq!(oath(&[elected, appeal, decided(date(2006, 1, 10))]), (Verdict::Lawful, false));
    assert_eq!(oath(&[elected, (Fact::CouncilAppeal, date(2006, 1, 12))]), (Verdict::Lawful, false));
    let unknown = ask(Matter::PresidentOath, &Facts::from_days([elected]));
    assert_eq!(unknown.flags[0].key, "appeal-not-known");
}

#[test]
fn successor_oath_of_2019_is_timely() {
    // The powers passed on 20 March 2019 and the oath was taken the same day.
    let oath = ask(Matter::SuccessorOath, &Facts::from_days([(Fact::PowersTaken, date(2019, 3, 20))]));
    assert_eq!(oath.check_day(date(2019, 3, 20)), Verdict::Lawful);
}

#[test]
fn majilis_election_of_2004_is_lawful() {
    // The second convocation met on 1 December 1999; two months before 1 December 2004 is 1 October.
    let election = ask(Matter::MajilisElection, &Facts::from_days([(Fact::MajilisTermBegan, date(1999, 12, 1))]));
    assert_eq!(election.check_day(date(2004, 9, 19)), Verdict::Lawful);
    assert_eq!(election.check_day(date(2004, 10, 1)), Verdict::Lawful);
    assert_eq!(election.check_day(date(2004, 10, 2)), Verdict::NotLawful);
    assert_eq!(ask(Matter::MajilisElection, &Facts::default()).missing, [Fact::MajilisTermBegan]);
    let earlier = Facts::from_days([(Fact::MajilisTermBegan, date(1993, 12, 1))]);
    assert_eq!(ask(Matter::MajilisElection, &earlier).missing, [Fact::MajilisTermEnd]);
}

#[test]
fn very_early_regular_election_is_not_confirmed() {
    let facts = Facts::from_days([
        (Fact::MajilisTermBegan, date(1999, 12, 1)),
        (Fact::SenateTermEnd, date(2004, 12, 1)),
        (Fact::ParliamentElection, date(1999, 10, 10)),
    ]);
    for matter in [Matter::MajilisElection, Matter::SenateElection] {
        let election = ask(matter, &facts);
        assert_eq!(election.check_day(date(2000, 2, 1)), Verdict::Disputed);
        assert_eq!(election.check_day(date(2003, 12, 1)), Verdict::Disputed);
        assert_eq!(election.check_day(date(2003, 12, 2)), Verdict::Lawful);
    }
}

#[test]
fn ambiguous_two_month_deadline_is_disputed() {
    let election = ask(Matter::MajilisElection, &Facts::from_days([(Fact::MajilisTermEnd, date(2005, 2, 28))]));
    assert_eq!(election.check_day(date(2004, 12, 28)), Verdict::Lawful);
    for day in 29..=31 {
        assert_eq!(election.check_day(date(2004, 12, day)), Verdict::Disputed);
    }
    assert_eq!(election.check_day(date(2005, 1, 1)), Verdict::NotLawful);
}

#[test]
fn senate_election_precedes_term_end_and_avoids_majilis_day() {
    let of = |end, majilis| Facts::from_days([(Fact::SenateTermEnd, end), (Fact::ParliamentElection, majilis)]);
    let election = ask(Matter::SenateElection, &of(date(2004, 12, 1), date(2004, 9, 19)));
    assert_eq!(election.check_day(date(2004, 9, 18)), Verdict::Lawful);
    assert_eq!(election.check_day(date(2004, 9, 19)), Verdict::NotLawful);
    assert_eq!(election.check_day(date(2004, 10, 1)), Verdict::Lawful);
    assert_eq!(election.check_day(date(2004, 10, 2)), Verdict::NotLawful);
    let unknown = ask(Matter::SenateElection, &Facts::from_days([(Fact::SenateTermEnd, date(2004, 12, 1))]));
    assert_eq!(unknown.missing, [Fact::ParliamentElection]);
    assert_eq!(unknown.check_day(date(2004, 9, 19)), Verdict::CannotBeEstablished);
    assert_eq!(
        ask(Matter::SenateElection, &Facts::default()).missing,
        [Fact::SenateTermBegan, Fact::ParliamentElection]
    );
}

#[test]
fn chamber_elections_may_coincide_before_2004() {
    let facts =
        Facts::from_days([(Fact::SenateTermEnd, date(1999, 12, 10)), (Fact::ParliamentElection, date(1999, 10, 10))]);
    let election = ask(Matter::SenateElection, &facts);
    assert_eq!(election.check_day(date(1999, 10, 10)), Verdict::Lawful);
}

#[test]
fn senate_term_is_six_years() {
    let term = ask(Matter::SenateTerm, &Facts::from_days([(Fact::SenateTermBegan, date(1999, 12, 1))]));
    assert_eq!(term.allowed.unwrap().last_day(), Some(date(2005, 12, 1)));
    assert_eq!(ask(Matter::SenateTerm, &Facts::default()).missing, [Fact::SenateTermBegan]);
}

#[test]
fn terms_end_on_anniversary() {
    let cases = [
        (Matter::PresidentTerm, Fact::PresidentTookOffice, date(1999, 1, 20), date(2006, 1, 20)),
        (Matter::PresidentTerm, Fact::PresidentTookOffice, date(2006, 1, 11), date(2013, 1, 11)),
        (Matter::PresidentTerm, Fact::PresidentTookOffice, date(2011, 4, 8), date(2016, 4, 8)),
        (Matter::MajilisTerm, Fact::MajilisTermBegan, date(2004, 11, 3), date(2009, 11, 3)),
        (Matter::MajilisTerm, Fact::MajilisTermBegan, date(2000, 2, 29), date(2005, 2, 28)),
        (Matter::MaslikhatTerm, Fact::MaslikhatTermBegan, date(1999, 10, 10), date(2003, 10, 10)),
        (Matter::MaslikhatTerm, Fact::MaslikhatTermBegan, date(2007, 8, 18), date(2012, 8, 18)),
    ];
    for (matter, fact, began, end) in cases {
        let term = ask(matter, &Facts::from_days([(fact, began)]));
        assert_eq!(term.allowed.unwrap().last_day(), Some(end), "{matter} from {began}");
        assert_eq!(term.check_day(began), Verdict::Lawful);
        assert_eq!(term.check_day(end), Verdict::Lawful);
        assert_eq!(term.check_day(next_day(end)), Verdict::NotLawful);
        assert_eq!(ask(matter, &Facts::default()).check_day(began), Verdict::CannotBeEstablished);
    }
}

#[test]
fn regular_session_runs_september_to_june() {
    let session = |day| ask(Matter::RegularSession, &Facts::from_days([(Fact::SessionDay, day)]));
    // 1 September 2001 was a Saturday, 30 June 2002 a Sunday.
    let year = session(date(2002, 1, 15));
    assert_eq!(year.allowed.unwrap().first_day(), Some(date(2001, 9, 3)));
    assert_eq!(year.allowed.unwrap().last_day(), Some(date(2002, 6, 28)));
    assert_eq!(year.check_day(date(2001, 9, 2)), Verdict::NotLawful);
    assert_eq!(year.check_day(date(2001, 9, 3)), Verdict::Lawful);
    assert_eq!(year.check_day(date(2002, 6, 28)), Verdict::Lawful);
    assert_eq!(year.check_day(date(2002, 6, 29)), Verdict::NotLawful);
    assert_eq!(session(date(2001, 7, 1)).allowed, year.allowed);
    assert_eq!(session(date(2002, 6, 30)).allowed, year.allowed);
    assert_eq!(ask(Matter::RegularSession, &Facts::default()).missing, [Fact::SessionDay]);
}

/// Returns facts that allow a dissolution: no emergency, no earlier dissolution, and the President's term far from its
/// end.
fn quiet() -> Facts {
    Facts::from_days([(Fact::PresidentTermEnd, date(2006, 1, 11))])
        .never(Fact::PreviousDissolution)
        .never(Fact::EmergencyBegan)
        .never(Fact::EmergencyEnded)
}

fn with(mut facts: Facts, fact: Fact, day: Date) -> Facts {
    facts.given.insert(fact, Given::Day(day));
    facts
}

#[test]
fn no_dissolution_in_last_six_months_of_presidency() {
    let dissolution = ask(Matter::Dissolution, &quiet());
    assert_eq!(dissolution.check_day(date(2003, 3, 3)), Verdict::Lawful);
    assert_eq!(dissolution.check_day(date(2005, 7, 11)), Verdict::Lawful);
    assert_eq!(dissolution.check_day(date(2005, 7, 12)), Verdict::NotLawful);
    assert_eq!(dissolution.check_day(date(2006, 1, 11)), Verdict::NotLawful);
    // Seven years from 20 January 1999 are full on 20 January 2006, and the next President takes the oath on the 11th.
    let mut reckoned = with(quiet(), Fact::PresidentTookOffice, date(1999, 1, 20));
    reckoned.given.remove(&Fact::PresidentTermEnd);
    let dissolution = ask(Matter::Dissolution, &reckoned);
    assert_eq!(dissolution.check_day(date(2005, 7, 11)), Verdict::Lawful);
    assert_eq!(dissolution.check_day(date(2005, 7, 12)), Verdict::NotLawful);
}

#[test]
fn no_dissolution_within_year_of_previous() {
    let facts = with(quiet(), Fact::PreviousDissolution, date(2000, 2, 29));
    let dissolution = ask(Matter::Dissolution, &facts);
    assert_eq!(dissolution.check_day(date(2000, 3, 1)), Verdict::NotLawful);
    assert_eq!(dissolution.check_day(date(2001, 2, 28)), Verdict::NotLawful);
    assert_eq!(dissolution.check_day(date(2001, 3, 1)), Verdict::Lawful);
}

#[test]
fn no_dissolution_in_emergency() {
    let facts = with(with(quiet(), Fact::EmergencyBegan, date(2003, 5, 1)), Fact::EmergencyEnded, date(2003, 5, 31));
    let dissolution = ask(Matter::Dissolution, &facts);
    assert_eq!(dissolution.check_day(date(2003, 4, 30)), Verdict::Lawful);
    assert_eq!(dissolution.check_day(date(2003, 5, 1)), Verdict::NotLawful);
    assert_eq!(dissolution.check_day(date(2003, 5, 31)), Verdict::NotLawful);
    assert_eq!(dissolution.check_day(date(2003, 6, 1)), Verdict::Lawful);
    let lasting = with(quiet(), Fact::EmergencyBegan, date(2003, 5, 1));
    assert_eq!(ask(Matter::Dissolution, &lasting).check_day(date(2004, 5, 1)), Verdict::NotLawful);
}

#[test]
fn dissolution_with_missing_date_is_not_confirmed() {
    for fact in [Fact::PresidentTermEnd, Fact::PreviousDissolution, Fact::EmergencyBegan, Fact::EmergencyEnded] {
        let began = with(quiet(), Fact::EmergencyBegan, date(2003, 5, 1));
        let mut facts = with(began, Fact::EmergencyEnded, date(2003, 5, 2));
        facts.given.remove(&fact);
        let dissolution = ask(Matter::Dissolution, &facts);
        let named = if fact == Fact::PresidentTermEnd { Fact::PresidentTookOffice } else { fact };
        assert_eq!(dissolution.missing, [named]);
        assert_eq!(dissolution.check_day(date(2004, 1, 1)), Verdict::CannotBeEstablished, "{fact}");
    }
}

#[test]
fn dissolution_with_missing_date_can_be_unlawful() {
    let unknown = with(Facts::default(), Fact::PreviousDissolution, date(2003, 1, 1));
    assert_eq!(ask(Matter::Dissolution, &unknown).check_day(date(2003, 6, 1)), Verdict::NotLawful);
}

#[test]
fn dissolution_outside_wording_is_not_judged() {
    assert_eq!(ask(Matter::Dissolution, &quiet()).check_day(date(1997, 1, 1)), Verdict::NotApplicable);
    assert_eq!(ask(Matter::Dissolution, &quiet()).check_day(date(2026, 7, 1)), Verdict::NotApplicable);
}

#[test]
fn confidence_vote_waits_48_hours() {
    let called = date(2003, 5, 13).at(15, 30, 0, 0);
    let facts = Facts::default().at(Fact::ConfidenceCalled, called).never(Fact::ConfidenceLast);
    let vote = ask(Matter::ConfidenceVote, &facts);
    assert_eq!(vote.check_moment(date(2003, 5, 15).at(15, 29, 0, 0)), Verdict::NotLawful);
    assert_eq!(vote.check_moment(date(2003, 5, 15).at(15, 30, 0, 0)), Verdict::Lawful);
    assert_eq!(vote.check_day(date(2003, 5, 14)), Verdict::NotLawful);
    assert_eq!(vote.check_day(date(2003, 5, 15)), Verdict::CannotBeEstablished);
    assert_eq!(vote.check_day(date(2003, 5, 16)), Verdict::Lawful);
}

#[test]
fn confidence_vote_needs_time_of_call() {
    let facts = Facts::from_days([(Fact::ConfidenceCalled, date(2003, 5, 13))]).never(Fact::ConfidenceLast);
    let vote = ask(Matter::ConfidenceVote, &facts);
    assert_eq!(vote.missing, [Fact::ConfidenceCalled]);
    assert_eq!(vote.check_day(date(2003, 5, 14)), Verdict::NotLawful);
    assert_eq!(vote.check_day(date(2003, 5, 15)), Verdict::CannotBeEstablished);
    let never = Facts::default().never(Fact::ConfidenceCalled);
    assert_eq!(ask(Matter::ConfidenceVote, &never).check_day(date(2003, 5, 15)), Verdict::NotApplicable);
}

#[test]
fn confidence_call_is_limited_to_twice_yearly() {
    let vote = |last, before| {
        let mut facts = Facts::default().at(Fact::ConfidenceCalled, date(2004, 3, 1).at(10, 0, 0, 0));
        facts.given.extend([(Fact::ConfidenceLast, last), (Fact::ConfidenceLastButOne, before)]);
        ask(Matter::ConfidenceVote, &facts).check_day(date(2004, 3, 10))
    };
    let day = |year, month, day| Given::Day(date(year, month, day));
    assert_eq!(vote(day(2004, 2, 1), Given::Never), Verdict::Lawful);
    assert_eq!(vote(day(2004, 2, 1), day(2004, 1, 15)), Verdict::NotLawful);
    assert_eq!(vote(day(2004, 2, 1), day(2003, 3, 1)), Verdict::Disputed);
    assert_eq!(vote(day(2004, 2, 1), day(2003, 2, 28)), Verdict::Lawful);
    let unknown = Facts::default().at(Fact::ConfidenceCalled, date(2004, 3, 1).at(10, 0, 0, 0));
    assert_eq!(ask(Matter::ConfidenceVote, &unknown).missing, [Fact::ConfidenceLast]);
}

#[test]
fn station_count_has_twelve_hours_from_closing() {
    let count = ask(Matter::StationCount, &Facts::from_days([(Fact::VotingDay, date(2004, 9, 19))]));
    assert_eq!(count.check_moment(date(2004, 9, 19).at(20, 0, 0, 0)), Verdict::Lawful);
    assert_eq!(count.check_moment(date(2004, 9, 19).at(19, 59, 0, 0)), Verdict::NotLawful);
    assert_eq!(count.check_moment(date(2004, 9, 20).at(8, 0, 0, 0)), Verdict::Lawful);
    assert_eq!(count.check_moment(date(2004, 9, 20).at(8, 1, 0, 0)), Verdict::NotLawful);
    assert_eq!(count.flags[0].key, "closed-at-eight");
    let shifted = Facts::default().at(Fact::PollsClosed, date(2004, 9, 19).at(22, 0, 0, 0));
    let count = ask(Matter::StationCount, &shifted);
    assert_eq!(count.check_moment(date(2004, 9, 20).at(10, 0, 0, 0)), Verdict::Lawful);
    assert_eq!(count.flags, [] as [saylau_tally::outcome::Step; 0]);
    assert_eq!(ask(Matter::StationCount, &Facts::default()).missing, [Fact::VotingDay]);
}

#[test]
fn referendum_is_one_to_three_months_after_decision() {
    // The referendum of 5 June 2022 was decided on 5 May 2022, the shortest lawful time.
    let referendum = ask(Matter::Referendum, &Facts::from_days([(Fact::ReferendumDecided, date(2022, 5, 5))]));
    assert_eq!(referendum.check_day(date(2022, 6, 4)), Verdict::NotLawful);
    assert_eq!(referendum.check_day(date(2022, 6, 5)), Verdict::Lawful);
    assert_eq!(referendum.check_day(date(2022, 8, 5)), Verdict::Lawful);
    assert_eq!(referendum.check_day(date(2022, 8, 6)), Verdict::NotLawful);
    assert_eq!(ask(Matter::Referendum, &Facts::default()).missing, [Fact::ReferendumDecided]);
    let never = Facts::default().never(Fact::ReferendumDecided);
    assert_eq!(ask(Matter::Referendum, &never).check_day(date(2022, 6, 5)), Verdict::NotApplicable);
}

#[test]
fn elections_are_called_before_term_ends() {
    let facts = Facts::from_days([(Fact::MajilisTermEnd, date(2004, 12, 1)), (Fact::SenateTermEnd, date(2004, 12, 1))]);
    for (matter, last) in [(Matter::MajilisCall, date(2004, 7, 1)), (Matter::SenateCall, date(2004, 8, 1))] {
        let call = ask(matter, &facts);
        assert_eq!(call.check_day(last), Verdict::Lawful);
        assert_eq!(call.check_day(next_day(last)), Verdict::NotLawful);
        assert_eq!(ask(matter, &Facts::default()).check_day(last), Verdict::CannotBeEstablished);
    }
}

#[test]
fn no_by_election_in_last_year_of_term() {
    let by_election = ask(Matter::ByElection, &Facts::from_days([(Fact::MajilisTermEnd, date(2005, 12, 1))]));
    assert_eq!(by_election.check_day(date(2004, 5, 1)), Verdict::Lawful);
    assert_eq!(by_election.check_day(date(2004, 12, 1)), Verdict::Lawful);
    assert_eq!(by_election.check_day(date(2004, 12, 2)), Verdict::NotLawful);
    assert_eq!(by_election.check_day(date(2005, 4, 14)), Verdict::NotLawful);
    assert_eq!(by_election.check_day(date(2004, 4, 13)), Verdict::NotApplicable);
    assert_eq!(by_election.check_day(date(2005, 4, 15)), Verdict::CannotBeEstablished);
    assert_eq!(ask(Matter::ByElection, &Facts::default()).missing, [Fact::MajilisTermBegan]);
}

#[test]
fn election_law_of_2004_is_limited_to_its_period() {
    let result = |day| ask(Matter::PresidentResult, &Facts::from_days([(Fact::VotingDay, day)])).check_day(day);
    assert_eq!(result(date(1999, 1, 10)), Verdict::NotApplicable);
    assert_eq!(result(date(2004, 4, 14)), Verdict::Lawful);
    assert_eq!(result(date(2005, 12, 4)), Verdict::CannotBeEstablished);
}

#[test]
fn table_has_only_derivable_matters() {
    let answers = table(&Facts::from_days([(Fact::MajilisTermBegan, date(2000, 1, 1))])).unwrap();
    let matters: Vec<Matter> = answers.iter().map(|answer| answer.matter).collect();
    assert_eq!(matters, [Matter::MajilisTerm, Matter::MajilisElection, Matter::MajilisCall, Matter::ByElection]);
}

#[test]
fn new_president_ends_powers_of_oblast_akims() {
    let oath = ask(Matter::PresidentOath, &Facts::from_days([(Fact::PresidentElected, date(2005, 12, 4))]));
    assert!(oath.flags.iter().any(|flag| flag.key == "akims-end" && flag.citation.article == "87(5)"));
}
