//! A small town, and random people who try everything.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_tally::count::Account;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Round};
use saylau_tally::finding::Code;
use saylau_tally::text::{Id, Text};

use super::*;

fn id(text: &str) -> Id {
    Id::new(text).unwrap()
}

fn sheet(station: &str) -> SheetId {
    SheetId { station: id(station), contest: id("lists") }
}

fn people() -> Vec<Person> {
    let person = |name: &str, role| Person { id: id(name), name: name.to_owned(), role };
    vec![person("chair", Role::Chair), person("second", Role::Secretary), person("third", Role::Typist)]
}

/// Two stations, two parties.
fn town() -> Definition {
    let option = |name: &str| BallotOption {
        id: id(name),
        name: Text::same(name),
        role: saylau_tally::election::Role::Contender,
        registered: None,
        candidates: None,
        party: None,
    };
    let constituency = Constituency {
        id: Id::nation(),
        name: Text::same("nation"),
        region: None,
        seats: None,
        entitled: None,
        options: vec![option("otan"), option("asar")].into(),
    };
    let contest = Contest {
        id: id("lists"),
        title: Text::same("Lists"),
        kind: ContestKind::MajilisList,
        round: Round::First,
        votes_each: 1,
        quorum: None,
        lists: saylau_tally::ListSettings::new(),
        ranked: false,
        annulments: Vec::new(),
        constituencies: vec![constituency].into(),
    };
    let station = |name: &str| Station {
        id: id(name),
        name: String::new(),
        on_list: None,
        constituencies: BTreeMap::from([(id("lists"), Id::nation())]),
    };
    Definition {
        election: Election {
            id: id("town"),
            title: Text::same("Town"),
            date: jiff::civil::date(2026, 12, 20),
            edition: None,
            part: None,
            regions: Vec::new(),
            parties: Vec::new(),
            contests: vec![contest].into(),
        },
        accounts: BTreeMap::from([(id("lists"), vec![Account::InBoxes, Account::Invalid])]),
        stations: vec![station("1"), station("2")],
    }
}

/// An evening, and the events that made it.
#[derive(Default)]
struct Desk {
    evening: Evening,
    log: Vec<Event>,
}

impl Desk {
    fn begun() -> Self {
        let mut desk = Self::default();
        desk.does("chair", Deed::Begin { definition: Box::new(town()), people: people() }).unwrap();
        desk
    }

    fn does(&mut self, who: &str, deed: Deed) -> Result<(), Refusal> {
        let event = self.evening.decide(&id(who), jiff::civil::date(2026, 12, 20).at(21, 0, 0, 0), deed)?;
        self.evening.apply(&event);
        self.log.push(event);
        Ok(())
    }

    fn receives(&mut self, station: &str) {
        self.does("third", receive(station, "")).unwrap();
    }

    fn reads(&mut self, who: &str, station: &str, figures: &[(&str, u64)]) -> Result<(), Refusal> {
        self.does(who, read(station, 1, figures))
    }

    fn state(&self, station: &str) -> State {
        self.evening.sheets()[&sheet(station)].state()
    }
}

fn receive(station: &str, reason: &str) -> Deed {
    Deed::Receive { station: id(station), contests: vec![id("lists")], reason: reason.to_owned() }
}

fn read(station: &str, paper: usize, figures: &[(&str, u64)]) -> Deed {
    let figures = figures.iter().map(|(line, figure)| ((*line).to_owned(), *figure)).collect();
    Deed::Read { sheet: sheet(station), paper, figures }
}

const RIGHT: [(&str, u64); 4] = [("in_boxes", 10), ("invalid", 1), ("otan", 6), ("asar", 3)];

#[test]
fn a_figure_counts_when_two_people_typed_it_alike() {
    let mut desk = Desk::begun();
    assert_eq!(desk.reads("chair", "1", &RIGHT), Err(Refusal::NoPaper));
    desk.receives("1");
    desk.reads("chair", "1", &RIGHT).unwrap();
    assert_eq!((desk.state("1"), desk.evening.figures(&sheet("1"))), (State::TypedOnce, None));
    assert_eq!(desk.reads("chair", "1", &RIGHT), Err(Refusal::ReadAlready));
    desk.reads("second", "1", &RIGHT).unwrap();
    assert_eq!((desk.state("1"), desk.evening.figures(&sheet("1")).unwrap()["otan"]), (State::Counted, 6));
    assert_eq!(desk.reads("third", "1", &RIGHT), Err(Refusal::Counted));
}

#[test]
fn a_third_person_types_only_the_lines_that_differ() {
    let mut desk = Desk::begun();
    desk.receives("1");
    desk.reads("chair", "1", &RIGHT).unwrap();
    desk.reads("second", "1", &[("in_boxes", 10), ("invalid", 1), ("otan", 8), ("asar", 3)]).unwrap();
    assert_eq!((desk.state("1"), desk.evening.lines_to_type(&sheet("1"))), (State::Differs, vec!["otan".to_owned()]));
    assert!(!desk.evening.waits_for(&id("chair"), &sheet("1")) && desk.evening.waits_for(&id("third"), &sheet("1")));
    // Whoever opened the sheet before the others were done has typed it all; the other lines are settled.
    desk.reads("third", "1", &[("in_boxes", 99), ("otan", 6), ("asar", 3)]).unwrap();
    let figures = desk.evening.figures(&sheet("1")).unwrap();
    assert_eq!((figures["otan"], figures["in_boxes"]), (6, 10));
}

#[test]
fn three_different_readings_begin_anew() {
    let mut desk = Desk::begun();
    desk.receives("1");
    for (who, votes) in [("chair", 5), ("second", 6), ("third", 7)] {
        desk.reads(who, "1", &[("otan", votes), ("asar", 3)]).unwrap();
    }
    assert_eq!(desk.state("1"), State::Arrived);
    assert!(desk.evening.waits_for(&id("chair"), &sheet("1")));
}

#[test]
fn an_empty_vote_is_not_zero_and_an_empty_account_is_not_reported() {
    let mut desk = Desk::begun();
    desk.receives("1");
    assert_eq!(desk.reads("chair", "1", &[("otan", 6)]), Err(Refusal::Missing("asar".to_owned())));
    assert_eq!(desk.reads("chair", "1", &[("otan", 6), ("other", 1)]), Err(Refusal::Impossible("other".to_owned())));
    desk.reads("chair", "1", &[("otan", 6), ("asar", 0)]).unwrap();
    desk.reads("second", "1", &[("otan", 6), ("asar", 0), ("invalid", 0)]).unwrap();
    assert_eq!(desk.evening.lines_to_type(&sheet("1")), ["invalid"]);
    desk.reads("third", "1", &[]).unwrap();
    assert_eq!(desk.evening.figures(&sheet("1")).unwrap().get("invalid"), None);
}

#[test]
fn a_paper_that_went_back_is_read_anew() {
    let mut desk = Desk::begun();
    desk.receives("1");
    desk.reads("chair", "1", &RIGHT).unwrap();
    let back = || Deed::SendBack { sheet: sheet("1"), reason: "miscopied".to_owned() };
    assert_eq!(desk.does("third", back()), Err(Refusal::NotYours));
    desk.does("second", back()).unwrap();
    assert_eq!((desk.state("1"), desk.reads("second", "1", &RIGHT)), (State::SentBack, Err(Refusal::NoPaper)));
    desk.receives("1");
    assert_eq!(desk.reads("second", "1", &RIGHT), Err(Refusal::AnotherPaper));
    desk.does("chair", read("1", 2, &RIGHT)).unwrap();
    assert_eq!(desk.does("third", receive("1", "")), Err(Refusal::HasPaper));
    desk.does("third", receive("1", "recounted")).unwrap();
    assert_eq!(desk.state("1"), State::Arrived);
}

#[test]
fn the_evening_closes_when_nothing_stands_in_the_way_and_a_correction_takes_two() {
    let mut desk = Desk::begun();
    desk.receives("1");
    for who in ["chair", "second"] {
        desk.reads(who, "1", &[("in_boxes", 20), ("invalid", 1), ("otan", 6), ("asar", 3)]).unwrap();
    }
    let codes: Vec<String> = desk.evening.obstacles().into_iter().map(|finding| finding.code).collect();
    assert_eq!(codes, ["boxes-not-accounted", MISSING.name()]);
    assert_eq!(desk.does("chair", Deed::Close), Err(Refusal::InTheWay));
    for (station, code) in [("1", "boxes-not-accounted"), ("2", MISSING.name())] {
        let accept = || Deed::Accept { sheet: sheet(station), code: code.to_owned(), reason: "looked at".to_owned() };
        desk.does("chair", accept()).unwrap();
        assert_eq!(desk.does("chair", accept()), Err(Refusal::NothingToAccept));
    }
    desk.does("chair", Deed::Close).unwrap();
    assert_eq!(desk.reads("third", "1", &RIGHT), Err(Refusal::Closed));

    let correction = Correction {
        sheet: sheet("1"),
        line: "in_boxes".to_owned(),
        old: Some(20),
        new: Some(10),
        reason: "recount".to_owned(),
    };
    assert_eq!(desk.does("second", Deed::Correct(correction.clone())), Err(Refusal::NotCorrected), "no result yet");
    desk.does("chair", Deed::Certify { record: "3f".to_owned() }).unwrap();
    desk.does("second", Deed::Correct(correction.clone())).unwrap();
    assert_eq!(desk.evening.figures(&sheet("1")).unwrap()["in_boxes"], 20);
    assert_eq!(desk.does("second", Deed::Confirm(correction.clone())), Err(Refusal::NotYours));
    desk.does("chair", Deed::Confirm(correction.clone())).unwrap();
    assert_eq!(desk.does("chair", Deed::Confirm(correction)), Err(Refusal::NotCorrected));
    assert_eq!(desk.evening.figures(&sheet("1")).unwrap()["in_boxes"], 10);
    // What was accepted of the old figure is gone with it.
    assert_eq!(desk.evening.acceptances().len(), 1);
}

/// A station that comes onto the register during the evening.
fn added() -> Station {
    Station { id: id("3"), ..town().stations.remove(0) }
}

fn any_deed() -> impl Strategy<Value = Deed> {
    let station = || prop::sample::select(vec!["1", "2", "3"]);
    let reason = || prop::sample::select(vec!["", "a reason"]);
    // Few readings, so that people often agree, and often do not.
    let figures = (0_u64..2, 0_u64..2, any::<bool>()).prop_map(|(otan, invalid, whole)| {
        let lines = [("otan", otan), ("asar", 1), ("invalid", invalid), ("in_boxes", 2)];
        lines.into_iter().take(if whole { 4 } else { 3 }).map(|(line, figure)| (line.to_owned(), figure)).collect()
    });
    let correction = (station(), 0_u64..3, 0_u64..3, reason()).prop_map(|(station, old, new, reason)| Correction {
        sheet: sheet(station),
        line: "otan".to_owned(),
        old: Some(old),
        new: Some(new),
        reason: reason.to_owned(),
    });
    let code = prop::sample::select(vec![MISSING, Code::BoxesNotAccounted]);
    prop_oneof![
        4 => (station(), reason()).prop_map(|(station, reason)| receive(station, reason)),
        12 => (station(), 1_usize..4, figures).prop_map(|(station, paper, figures)| Deed::Read {
            sheet: sheet(station), paper, figures
        }),
        1 => (station(), reason()).prop_map(|(station, reason)| Deed::SendBack {
            sheet: sheet(station), reason: reason.to_owned()
        }),
        3 => (station(), code, reason()).prop_map(|(station, code, reason)| Deed::Accept {
            sheet: sheet(station), code: code.to_string(), reason: reason.to_owned()
        }),
        1 => (station(), reason()).prop_map(|(station, reason)| Deed::GoWithout {
            sheets: vec![sheet(station)], reason: reason.to_owned()
        }),
        1 => Just(Deed::Enlist { stations: vec![added()] }),
        1 => (prop::sample::select(vec!["1", "3"]), reason()).prop_map(|(station, reason)| Deed::Strike {
            station: id(station), reason: reason.to_owned()
        }),
        2 => Just(Deed::Close),
        1 => reason().prop_map(|reason| Deed::Reopen { reason: reason.to_owned() }),
        1 => Just(Deed::Certify { record: "3f".to_owned() }),
        2 => correction.clone().prop_map(Deed::Correct),
        2 => correction.clone().prop_map(Deed::Confirm),
        1 => (correction, reason()).prop_map(|(correction, reason)| Deed::Reject {
            correction, reason: reason.to_owned()
        }),
    ]
}

/// Who typed what on the paper of a sheet that counts, read from the log alone.
fn typed<'a>(log: &'a [Event], sheet: &SheetId) -> Vec<(&'a Id, &'a Figures)> {
    let mut typed = Vec::new();
    for event in log {
        match &event.deed {
            Deed::Receive { station, .. } if *station == sheet.station => typed.clear(),
            Deed::Read { sheet: read, figures, .. } if read == sheet => typed.push((&event.by, figures)),
            _ => {}
        }
    }
    typed
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn random_people_with_random_wishes_never_break_the_rules(
        wishes in prop::collection::vec((prop::sample::select(vec!["chair", "second", "third", "stranger"]), any_deed()), 0..120),
    ) {
        let mut desk = Desk::begun();
        for (who, deed) in wishes {
            let (closed, before) = (desk.evening.is_closed(), desk.evening.clone());
            let takes_figures = matches!(deed, Deed::Receive { .. } | Deed::Read { .. } | Deed::SendBack { .. });
            let done = desk.does(who, deed);
            prop_assert!(done.is_err() || who != "stranger");
            prop_assert!(done.is_err() || !(closed && takes_figures), "figures after the end");
            prop_assert!(done.is_ok() || desk.evening == before, "a refusal changes nothing");
            let begun_with = ["1", "2"].map(|station| desk.evening.sheets().contains_key(&sheet(station)));
            prop_assert_eq!(begun_with, [true, true], "no station disappears");
            for (sheet, state) in desk.evening.sheets() {
                let Some(figures) = state.counted() else { continue };
                let typed = typed(&desk.log, sheet);
                for line in ["in_boxes", "invalid", "otan", "asar"] {
                    let alike: BTreeSet<&Id> =
                        typed.iter().filter(|(_, read)| read.get(line) == figures.get(line)).map(|(by, _)| *by).collect();
                    prop_assert!(alike.len() >= 2, "{line} of {sheet:?} was typed alike by {alike:?}");
                }
            }
        }
        // Wherever it was killed, a restart reads the log again and is at the same point.
        let text = serde_json::to_string(&desk.log).unwrap();
        prop_assert_eq!(&Evening::of(&serde_json::from_str::<Vec<Event>>(&text).unwrap()), &desk.evening);
    }
}
