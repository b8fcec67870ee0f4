//! Tests the composition of Chambers, the renewal of the Senate, vacancies and presidential succession.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::date;
use saylau_parliament::composition::{
    Affiliations, Composition, CompositionError, PartKind, Region, Renewal, appealed, first_convocation, halves_apart,
    majilis, messages, next_on_list, registration_suspended, renewals, senate, senate_of_elections,
};
use saylau_parliament::succession::{self, Able, Cause, Outcome as Succeeds, Successor, succession};
use saylau_tally::law::{Citation, Edition};
use saylau_tally::outcome::{Determination, ListSeats, Outcome, Question, QuestionKind, Step, Value};
use saylau_tally::text::Id;

fn id(text: &str) -> Id {
    Id::new(text).expect("a name")
}

fn edition(name: &str) -> &'static Edition {
    Edition::named(name).expect("a known edition")
}

fn determined(constituency: &str, outcome: Outcome) -> Determination {
    Determination { constituency: id(constituency), outcome, steps: Vec::new(), flags: Vec::new(), rounds: Vec::new() }
}

fn won(constituency: &str, option: &str) -> Determination {
    determined(constituency, Outcome::Elected { elected: vec![id(option)] })
}

fn runoff(constituency: &str) -> Determination {
    determined(constituency, Outcome::Runoff { between: vec![id("a"), id("b")] })
}

fn lists(seats: &[(&str, u64, u64)]) -> Determination {
    let vacant = seats.iter().map(|(_, _, vacant)| vacant).sum();
    let seats =
        seats.iter().map(|(list, seats, vacant)| ListSeats { option: id(list), seats: *seats, vacant: *vacant });
    determined("nation", Outcome::Seats { seats: seats.collect(), vacant })
}

fn listed<'a>(steps: impl IntoIterator<Item = &'a Step>, lists: [&[(&str, &[&str])]; 2]) {
    for step in steps {
        let (_, values) =
            lists.iter().copied().flatten().find(|(key, _)| step.key == *key).unwrap_or_else(|| panic!("{}", step.key));
        let mut named = values.to_vec();
        named.sort_unstable();
        assert_eq!(step.values.keys().map(String::as_str).collect::<Vec<_>>(), named, "{}", step.key);
    }
}

fn checked(composition: Result<Composition, CompositionError>) -> Composition {
    let composition = composition.expect("a Chamber");
    listed(composition.steps.iter().chain(&composition.flags), [messages::STEPS, messages::FLAGS]);
    let seats = |part: &saylau_parliament::composition::Part| part.filled + part.vacant + part.open;
    assert!(composition.parts.iter().all(|part| seats(part) == part.seats));
    assert_eq!(composition.parts.iter().map(|part| part.seats).sum::<u64>(), composition.total);
    composition
}

fn keys(composition: &Composition) -> Vec<&str> {
    composition.flags.iter().map(|flag| flag.key.as_str()).collect()
}

/// Returns the 2004 constituencies by party: 35 Otan, 10 AIST, 3 Asar, 1 Democratic and 18 independent. The assignment
/// to constituencies is arbitrary. With list seats, the official totals are 42, 11, 4, 1 Ak Zhol, 1 and 18.
fn constituencies_of_2004() -> (Vec<Determination>, Affiliations) {
    let parties = [("otan", 35), ("aist", 10), ("asar", 3), ("democratic", 1), ("", 18)];
    let winners = parties.iter().flat_map(|(party, seats)| std::iter::repeat_n(*party, *seats));
    let mut determinations = Vec::new();
    let mut affiliations = Affiliations::new();
    for (number, party) in (1..).zip(winners) {
        let constituency = format!("{number}");
        determinations.push(won(&constituency, "winner"));
        if !party.is_empty() {
            affiliations.insert((id(&constituency), id("winner")), id(party));
        }
    }
    (determinations, affiliations)
}

#[test]
fn majilis_of_2004_has_77_deputies() {
    let (constituencies, affiliations) = constituencies_of_2004();
    let lists = lists(&[("otan", 7, 0), ("ak-zhol", 1, 0), ("asar", 1, 0), ("aist", 1, 0), ("auyl", 0, 0)]);
    let chamber = checked(majilis(edition("2004"), &[&constituencies], Some(&lists), &affiliations));
    assert_eq!((chamber.total, chamber.filled()), (77, 77));
    assert_eq!(chamber.flags, [] as [saylau_tally::outcome::Step; 0]);
    let parties = chamber.parties.iter().map(|(party, seats)| (party.as_ref().map_or("", Id::as_str), *seats));
    let expected = [("", 18), ("aist", 11), ("ak-zhol", 1), ("asar", 4), ("democratic", 1), ("otan", 42)];
    assert_eq!(parties.collect::<Vec<_>>(), expected, "a list without a seat is no party of the Chamber");
}

#[test]
fn second_round_supersedes_first() {
    let (second, affiliations) = constituencies_of_2004();
    let mut first = second.clone();
    for determination in &mut first[45..] {
        *determination = runoff(determination.constituency.as_str());
    }
    let after_the_first = checked(majilis(edition("2004"), &[&first], None, &affiliations));
    assert_eq!((after_the_first.parts[0].filled, after_the_first.parts[0].open), (45, 22));
    assert_eq!(keys(&after_the_first).iter().filter(|key| **key == "seat-open").count(), 22);
    let after_both = checked(majilis(edition("2004"), &[&first, &second[45..]], None, &affiliations));
    assert_eq!((after_both.parts[0].filled, after_both.parts[0].open), (67, 0));
}

#[test]
fn undecided_seats_are_open_with_reason() {
    let question = Question { kind: QuestionKind::Winner, among: vec![id("a"), id("b")], choose: 1 };
    let undecided = [
        runoff("1"),
        determined("2", Outcome::RepeatElection),
        determined("3", Outcome::NotElected),
        determined("4", Outcome::NotValid),
        determined("5", Outcome::Unresolved { question }),
    ];
    let chamber = checked(majilis(edition("2004"), &[&undecided], None, &Affiliations::new()));
    assert_eq!(chamber.filled(), 0);
    assert_eq!(keys(&chamber)[4..], ["seat-open", "constituencies-missing", "lists-missing"]);
    for (flag, outcome) in
        chamber.flags.iter().zip(["runoff", "repeat-election", "not-elected", "not-valid", "unresolved"])
    {
        assert_eq!(flag.values["outcome"], Value::Word(format!("outcome-{outcome}")));
    }
}

#[test]
fn short_list_leaves_vacancies_and_no_list_leaves_open_seats() {
    let short = lists(&[("otan", 8, 3), ("asar", 2, 0)]);
    let chamber = checked(majilis(edition("2004"), &[], Some(&short), &Affiliations::new()));
    let part = &chamber.parts[1];
    assert_eq!((part.kind, part.filled, part.vacant, part.open), (PartKind::Lists, 7, 3, 0));
    assert_eq!(chamber.parties[&Some(id("otan"))], 5);
    assert_eq!(keys(&chamber), ["constituencies-missing", "list-seats-vacant"]);
    let question = Question { kind: QuestionKind::Seat, among: vec![id("otan"), id("asar")], choose: 1 };
    for (undecided, key) in
        [(Outcome::NotDistributed, "lists-not-distributed"), (Outcome::Unresolved { question }, "lists-unresolved")]
    {
        let lists = determined("nation", undecided);
        let chamber = checked(majilis(edition("2004"), &[], Some(&lists), &Affiliations::new()));
        assert_eq!((chamber.parts[1].open, keys(&chamber)), (10, vec!["constituencies-missing", key]));
    }
}

#[test]
fn majilis_size_follows_edition() {
    use PartKind::{Assembly, Constituencies, Lists};
    let parts = [
        ("1998", [(Constituencies, 67), (Lists, 10)]),
        ("2007", [(Lists, 98), (Assembly, 9)]),
        ("2023-03-19", [(Constituencies, 29), (Lists, 69)]),
    ];
    for (name, seats) in parts {
        let chamber = checked(majilis(edition(name), &[], None, &Affiliations::new()));
        assert_eq!(chamber.parts.iter().map(|part| (part.kind, part.seats)).collect::<Vec<_>>(), seats, "{name}");
    }
    let in_2007 = checked(majilis(edition("2007"), &[], None, &Affiliations::new()));
    assert_eq!(keys(&in_2007), ["lists-missing", "assembly-not-counted"]);
}

#[test]
fn excess_deputies_and_wrong_contests_are_errors() {
    let too_many: Vec<_> = (1..=68).map(|number| won(&number.to_string(), "a")).collect();
    let error = majilis(edition("2004"), &[&too_many], None, &Affiliations::new());
    assert_eq!(error, Err(CompositionError::TooMany { kind: PartKind::Constituencies, given: 68, seats: 67 }));
    let error = majilis(edition("2004"), &[], Some(&lists(&[("otan", 11, 0)])), &Affiliations::new());
    assert_eq!(error, Err(CompositionError::TooMany { kind: PartKind::Lists, given: 11, seats: 10 }));
    let two = [determined("1", Outcome::Elected { elected: vec![id("a"), id("b")] })];
    let error = majilis(edition("2004"), &[&two], None, &Affiliations::new());
    assert_eq!(error, Err(CompositionError::SeveralElected { constituency: id("1"), elected: 2 }));
    let question = [determined("1", Outcome::Adopted)];
    let error = majilis(edition("2004"), &[&question], None, &Affiliations::new());
    assert_eq!(error, Err(CompositionError::NotAnElection { constituency: id("1") }));
}

fn regions(number: u8, sitting: u64) -> Vec<Region> {
    (1..=number).map(|number| Region { id: id(&format!("region {number}")), sitting }).collect()
}

#[test]
fn senate_of_2004_has_39_senators() {
    let regions = regions(16, 1);
    let elected: Vec<_> = regions.iter().map(|region| won(region.id.as_str(), "a")).collect();
    let chamber = checked(senate(edition("2004"), &regions, &[&elected], Some(7)));
    assert_eq!((chamber.total, chamber.filled()), (39, 39));
    assert_eq!((chamber.parts[0].seats, chamber.parts[1].seats), (32, 7));
    let unknown = checked(senate(edition("2004"), &regions, &[&elected], None));
    assert_eq!((unknown.filled(), keys(&unknown)), (32, vec!["appointed-not-known"]));
}

#[test]
fn college_without_result_leaves_seat_open() {
    let regions = regions(16, 1);
    let mut results: Vec<_> = regions.iter().map(|region| won(region.id.as_str(), "a")).collect();
    results[3] = determined(regions[3].id.as_str(), Outcome::NotValid);
    let chamber = checked(senate(edition("2004"), &regions, &[&results], Some(7)));
    assert_eq!((chamber.parts[0].filled, chamber.parts[0].open), (31, 1));
    assert_eq!(keys(&chamber), ["seat-open"]);
}

#[test]
fn region_has_at_most_two_senators() {
    let full = regions(16, 2);
    let error = senate(edition("2004"), &full, &[&[won("region 5", "a")]], Some(7));
    assert_eq!(error, Err(CompositionError::TooManyInRegion { region: id("region 5"), given: 3, seats: 2 }));
    let error = senate(edition("2004"), &full, &[&[won("elsewhere", "a")]], Some(7));
    assert_eq!(error, Err(CompositionError::UnknownRegion { region: id("elsewhere") }));
    let error = senate(edition("2004"), &full, &[], Some(8));
    assert_eq!(error, Err(CompositionError::TooMany { kind: PartKind::Appointed, given: 8, seats: 7 }));
}

#[test]
fn both_senators_can_be_elected_on_one_day() {
    // Art. 50(2): 16 regions have 32 senators. The first of region 1 wins in the second round, and the second one's election is repeated.
    let regions = regions(16, 0);
    let all = |option: &str| regions.iter().map(|region| won(region.id.as_str(), option)).collect::<Vec<_>>();
    let (mut six_years, mut three_years) = (all("a"), all("b"));
    let whole =
        checked(senate_of_elections(edition("2004"), (&regions, &[]), &[&[&six_years], &[&three_years]], Some(7)));
    assert_eq!((whole.filled(), keys(&whole)), (39, vec![]));
    six_years[0] = runoff("region 1");
    three_years[0] = determined("region 1", Outcome::RepeatElection);
    let second = [won("region 1", "a")];
    let part =
        senate_of_elections(edition("2004"), (&regions, &[]), &[&[&six_years, &second], &[&three_years]], Some(7));
    let part = checked(part);
    assert_eq!((part.parts[0].filled, part.parts[0].open, keys(&part)), (31, 1, vec!["seat-open"]));
}

#[test]
fn winner_of_both_seats_fills_one() {
    let (regions, both) = (regions(1, 0), [won("region 1", "a")]);
    let chamber = checked(senate_of_elections(edition("2004"), (&regions, &[]), &[&[&both], &[&both]], Some(7)));
    assert_eq!((chamber.parts[0].filled, chamber.parts[0].open), (1, 1));
    assert_eq!(keys(&chamber), ["elected-to-both-seats"]);
}

#[test]
fn council_appeal_suspends_seats() {
    // Art. 73(1): their registration is suspended, so the seats are open and no party has them.
    let constituency = appealed(&won("1", "a"));
    let party = BTreeMap::from([((id("1"), id("a")), id("otan"))]);
    let nation = appealed(&lists(&[("otan", 10, 0)]));
    let chamber = checked(majilis(edition("2004"), &[&[constituency, won("2", "b")]], Some(&nation), &party));
    assert_eq!((chamber.parts[0].filled, chamber.parts[1].filled), (1, 0));
    assert_eq!(chamber.parties, BTreeMap::from([(None, 1)]));
    assert_eq!(appealed(&runoff("1")), runoff("1"));
    let step = registration_suspended([&id("1"), &id("nation")]);
    assert_eq!(
        (&step.citation, &step.values["constituencies"]),
        (&Citation::constitution("73(1)"), &Value::Text("1, nation".to_owned()))
    );
    listed([&step], [messages::STEPS, messages::FLAGS]);
}

#[test]
fn no_senate_under_constitution_of_2026() {
    assert!(matches!(senate(edition("2026"), &[], &[], None), Err(CompositionError::NoSenate { .. })));
}

#[test]
fn first_convocation_sits_two_and_four_years() {
    assert_eq!(first_convocation(date(1996, 1, 30)), Some((date(1998, 1, 30), date(2000, 1, 30))));
    assert_eq!(first_convocation(date(1996, 2, 29)), Some((date(1998, 2, 28), date(2000, 2, 29))));
}

#[test]
fn half_of_senate_renews_every_three_years() {
    let all = renewals([date(2005, 12, 1), date(2002, 12, 1)], 2).unwrap();
    let ends: Vec<_> = all.iter().map(|renewal| renewal.term_ends).collect();
    assert_eq!(ends, [date(2002, 12, 1), date(2005, 12, 1), date(2008, 12, 1), date(2011, 12, 1)]);
    assert_eq!(all[0], Renewal { term_ends: date(2002, 12, 1), elected_by: date(2002, 10, 1) });
    assert_eq!(renewals([date(1990, 1, 1), date(1993, 1, 1)], 1), None);
}

#[test]
fn region_seats_expire_three_years_apart() {
    let region = id("AKM");
    assert_eq!(halves_apart(&region, [date(2005, 12, 1), date(2002, 12, 1)]), None);
    let same_year = halves_apart(&region, [date(2005, 12, 1), date(2005, 12, 1)]).unwrap();
    assert_eq!((same_year.key.as_str(), &same_year.citation), ("halves-not-apart", &Citation::constitution("51(2)")));
    assert!(halves_apart(&region, [date(2005, 12, 1), date(2002, 12, 2)]).is_some());
    listed([&same_year], [messages::STEPS, messages::FLAGS]);
}

#[test]
fn list_vacancy_goes_to_next_until_exhausted() {
    let list = ["a", "b", "c", "d"].map(id);
    let seated = BTreeSet::from([id("a"), id("b")]);
    let next = |out: &[&str]| next_on_list(&list, &seated, &out.iter().copied().map(id).collect());
    assert_eq!(next(&[]).next, Some(id("c")));
    assert_eq!(next(&["c"]).next, Some(id("d")));
    assert_eq!(next(&["c", "d"]).next, None);
    listed([&next(&[]).step, &next(&["c", "d"]).step], [messages::STEPS, messages::FLAGS]);
}

#[test]
fn former_list_deputy_is_skipped() {
    let list = ["a", "b", "c"].map(id);
    let seated = BTreeSet::from([id("a"), id("b"), id("c")]);
    let succession = next_on_list(&list, &seated, &BTreeSet::new());
    assert_eq!((succession.next, succession.step.key.as_str()), (None, "list-exhausted"));
}

/// Marks everyone as able except those named.
fn able(senate_chair: Option<bool>, majilis_chair: Option<bool>, prime_minister: Option<bool>) -> Able {
    Able { senate_chair, majilis_chair, prime_minister }
}

fn succeed(cause: Cause, able: Able) -> succession::Succession {
    let succession = succession(cause, date(2004, 1, 31), Some(date(2006, 1, 20)), able).expect("a date in range");
    let steps: BTreeMap<_, _> = saylau_parliament::calendar::messages::STEPS.iter().copied().collect();
    let own = succession.steps.iter().filter(|step| !steps.contains_key(step.key.as_str()));
    listed(own.chain(&succession.flags), [succession::STEPS, succession::FLAGS]);
    succession
}

#[test]
fn succession_follows_constitutional_order() {
    let who = |able| succeed(Cause::Death, able).outcome;
    let successor = |successor| Succeeds::Successor { successor };
    let (yes, no) = (Some(true), Some(false));
    assert_eq!(who(able(yes, yes, yes)), successor(Successor::SenateChair));
    assert_eq!(who(able(yes, None, None)), successor(Successor::SenateChair));
    assert_eq!(who(able(no, yes, yes)), successor(Successor::MajilisChair));
    assert_eq!(who(able(no, no, yes)), successor(Successor::PrimeMinister));
    assert_eq!(who(able(no, no, no)), Succeeds::Unresolved);
    assert_eq!(who(able(None, yes, yes)), Succeeds::CannotBeEstablished { missing: Successor::SenateChair });
    assert_eq!(who(able(no, None, yes)), Succeeds::CannotBeEstablished { missing: Successor::MajilisChair });
    assert_eq!(who(able(no, no, None)), Succeeds::CannotBeEstablished { missing: Successor::PrimeMinister });
}

#[test]
fn successor_swears_within_month_and_completes_term() {
    let succession = succeed(Cause::Discharge, able(Some(true), None, None));
    assert_eq!(succession.oath_by, Some(date(2004, 2, 29)));
    assert_eq!(succession.until, Some(date(2006, 1, 20)));
    let flags: Vec<&str> = succession.flags.iter().map(|flag| flag.key.as_str()).collect();
    assert_eq!(flags, ["own-office-given-up", "no-amendments-by-successor"]);
    assert_eq!(succeed(Cause::Release, Able::default()).oath_by, None);
}

#[test]
fn resignation_is_covered_since_council_ruling() {
    let everybody = able(Some(true), Some(true), Some(true));
    assert_eq!(succeed(Cause::Resignation, everybody).outcome, Succeeds::Unresolved);
    // The Constitutional Council read the article so on 15 February 2019.
    let on = |day| succession(Cause::Resignation, day, None, everybody).unwrap().outcome;
    assert_eq!(on(date(2019, 2, 14)), Succeeds::Unresolved);
    assert_eq!(on(date(2019, 2, 15)), Succeeds::Successor { successor: Successor::SenateChair });
    // The President resigned on 20 March 2019, and the Chairperson of the Senate took over.
    let in_2019 = succession(Cause::Resignation, date(2019, 3, 20), None, everybody).unwrap();
    assert_eq!(in_2019.outcome, Succeeds::Successor { successor: Successor::SenateChair });
    assert_eq!(in_2019.flags[0].key, "resignation-covered");
}

#[test]
fn succession_is_limited_to_period_of_wording() {
    let everybody = able(Some(true), Some(true), Some(true));
    let on = |day| succession(Cause::Death, day, None, everybody).unwrap().outcome;
    assert_eq!(on(date(1998, 10, 6)), Succeeds::NotApplicable);
    assert_eq!(on(date(2026, 7, 1)), Succeeds::NotApplicable);
    assert!(matches!(on(date(2026, 6, 30)), Succeeds::Successor { .. }));
}
