//! Direct tests of the basic types, for behaviour that tests of whole elections do not cover.

use std::cmp::Ordering;

use crate::polls::{election, poll};
use jiff::civil::date;
use saylau_tally::commission::{Commission, Member, Role};
use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::Accounts;
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::election::{BallotOption, Constituency, ContestKind, Round};
use saylau_tally::finding::{Acceptance, Code, Finding, Severity};
use saylau_tally::outcome::QuestionKind;
use saylau_tally::rules::supermajority::supermajority;
use saylau_tally::share::{Ratio, Share, Threshold};
use saylau_tally::text::{Id, Language, Text};

fn id(text: &str) -> Id {
    Id::new(text).unwrap()
}

#[test]
fn supermajority_reports_missing_votes() {
    let three_quarters = Threshold::NotLessThan(Ratio::new(3, 4).unwrap());
    assert_eq!(supermajority(56, 77, three_quarters).missing(), Some(2));
    assert_eq!(supermajority(58, 77, three_quarters).missing(), Some(0));
    assert_eq!(supermajority(77, 77, three_quarters).missing(), Some(0));
    assert_eq!(supermajority(0, 0, three_quarters).missing(), None);
}

#[test]
fn shares_compare_as_fractions() {
    let order =
        |part, whole, other_part, other_whole| Share::new(part, whole).cmp(&Share::new(other_part, other_whole));
    assert_eq!(order(1, 2, 2, 4), Ordering::Equal);
    assert_eq!(order(1, 2, 3, 5), Ordering::Less);
    assert_eq!(order(3, 5, 1, 2), Ordering::Greater);
    assert_eq!(order(5, 0, 0, 7), Ordering::Equal);
    assert_eq!(order(0, 7, 5, 0), Ordering::Equal);
    assert_eq!(order(5, 0, 1, 7), Ordering::Less);
    assert_eq!(order(1, 7, 5, 0), Ordering::Greater);
    assert_eq!(order(u64::MAX, 3, u64::MAX - 1, 3), Ordering::Greater);
    assert_eq!(Share::new(1, 2), Share::new(2, 4));
    assert_ne!(Share::new(1, 2), Share::new(2, 5));
}

#[test]
fn account_without_stations_is_unreported() {
    let accounts = Accounts::from_iter([(Account::InBoxes, Figure { sum: 0, stations: 0 })]);
    let count = Count { stations: 0, votes: vec![0], accounts };
    assert_eq!(count.account(Account::InBoxes), None);
    assert_eq!(Count::of_station(vec![0], [(Account::InBoxes, 0)]).account(Account::InBoxes), Some(0));
}

fn correction() -> Correction {
    Correction {
        line: 2,
        date: date(2004, 9, 21),
        author: "commission".to_owned(),
        reason: "recount".to_owned(),
        contest: id("lists"),
        constituency: Id::nation(),
        region: None,
        station: id("1"),
        figure: Corrected::Option(id("a")),
        old: Some(1),
        unreadable: None,
        new: Some(2),
    }
}

#[test]
fn batch_shares_date_author_reason_and_station() {
    let original = correction();
    let figure = Corrected::Option(id("b"));
    assert!(original.is_same_batch(&Correction { line: 3, figure, old: None, new: Some(7), ..original.clone() }));
    let others = [
        Correction { date: date(2004, 9, 22), ..original.clone() },
        Correction { author: "court".to_owned(), ..original.clone() },
        Correction { reason: "slip of the pen".to_owned(), ..original.clone() },
        Correction { contest: id("single"), ..original.clone() },
        Correction { constituency: id("17"), ..original.clone() },
        Correction { station: id("2"), ..original.clone() },
        Correction { date: date(2004, 9, 22), station: id("2"), ..original.clone() },
    ];
    for other in others {
        assert!(!original.is_same_batch(&other), "{other:?}");
    }
}

#[test]
fn acceptance_matches_code_contest_and_station() {
    let finding = |code: Code, contest: Option<&str>, station: Option<&str>| {
        let mut finding = Finding::new(code, Severity::Blocking);
        (finding.contest, finding.station) = (contest.map(id), station.map(id));
        finding
    };
    let acceptance = |contest: Option<&str>, station: Option<&str>| Acceptance {
        code: Code::StationMissing.to_string(),
        contest: contest.map(id),
        station: station.map(id),
        author: Some(Text::same("commission")),
        date: Some(date(2004, 9, 21)),
        reason: Text::same("explained"),
    };
    let station_finding = finding(Code::StationMissing, Some("lists"), Some("1"));
    for (contest, station) in [(None, None), (Some("lists"), None), (None, Some("1")), (Some("lists"), Some("1"))] {
        assert!(acceptance(contest, station).covers(&station_finding), "{contest:?}, {station:?}");
        assert!(!acceptance(contest, station).covers(&finding(Code::VotesTooLarge, Some("lists"), Some("1"))));
    }
    for (contest, station) in [(Some("single"), None), (None, Some("2")), (Some("lists"), Some("2"))] {
        assert!(!acceptance(contest, station).covers(&station_finding), "{contest:?}, {station:?}");
    }
    assert!(!acceptance(Some("single"), Some("1")).covers(&station_finding));
    assert!(!acceptance(Some("lists"), None).covers(&finding(Code::StationMissing, None, None)));
}

#[test]
fn text_is_empty_without_any_language() {
    assert!(Text::default().is_empty());
    for language in Language::ALL {
        let mut text = Text::default();
        match language {
            Language::Kazakh => text.kk = Some("a".to_owned()),
            Language::Russian => text.ru = Some("a".to_owned()),
            Language::English => text.en = Some("a".to_owned()),
        }
        assert!(!text.is_empty(), "{language:?}");
        assert_eq!(Text::same("a").get(language), "a");
    }
    assert_eq!([Language::Kazakh, Language::Russian, Language::English].map(Language::code), ["kk", "ru", "en"]);
    let nation = id("nation");
    assert_eq!((nation.as_ref() as &str, String::from(nation.clone()).as_str()), ("nation", "nation"));
}

#[test]
fn classifies_questions_about_options() {
    use QuestionKind::{Admission, MissingFigure, Reading, RunoffPair, Seat, Winner};
    assert!([RunoffPair, Winner, Seat, Admission].into_iter().all(QuestionKind::is_about_options));
    assert!(![Reading, MissingFigure].into_iter().any(QuestionKind::is_about_options));
}

#[test]
fn finds_member_by_id() {
    let member = |name: &str| Member { id: id(name), name: Text::same(name), role: Role::Member, key: None };
    let commission =
        Commission { name: Text::same("commission"), members: vec![member("aigul"), member("bolat")], must_sign: 2 };
    assert_eq!(commission.member("bolat"), Some(&member("bolat")));
    assert_eq!(commission.member("elena"), None);
    assert_eq!(Role::ALL.map(Role::name), ["chairperson", "deputy", "secretary", "member"]);
}

#[test]
fn finds_option_by_id() {
    let option = |name: &str| BallotOption {
        id: id(name),
        name: Text::same(name),
        role: saylau_tally::election::Role::Contender,
        registered: None,
        candidates: None,
        party: None,
    };
    let nation = Constituency {
        id: Id::nation(),
        name: Text::same("nation"),
        region: None,
        seats: None,
        entitled: None,
        options: vec![option("a"), option("b")].into(),
    };
    assert_eq!(nation.option(&id("b")), Some(&option("b")));
    assert_eq!(nation.option(&id("c")), None);
}

#[test]
fn retracting_last_figure_must_clear_sum() {
    let poll = poll(ContestKind::President, &[("a", 3), ("b", 2)]).account(Account::InBoxes, 5);
    let election = election(vec![poll.contest("contest", Round::First)]);
    let retract = |old: u64| {
        let figure = Corrected::Account(Account::InBoxes);
        let correction = Correction { contest: id("contest"), figure, old: Some(old), new: None, ..correction() };
        let mut sums = [poll.sums("contest")];
        correction.apply(&election, &mut sums).map(|()| sums[0].constituencies[&Id::nation()].account(Account::InBoxes))
    };
    assert_eq!(retract(5), Ok(None));
    assert_eq!(retract(3).map_err(|find_violation| find_violation.line), Err(2));
}
