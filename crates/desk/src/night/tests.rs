//! Unit and property tests of the rules.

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

/// Returns an election with two stations and two parties.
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

/// The state and its log.
#[derive(Default)]
struct Desk {
    night: ElectionNight,
    log: Vec<Event>,
}

impl Desk {
    fn set_up() -> Self {
        let mut desk = Self::default();
        desk.perform("chair", Action::SetUp { definition: Box::new(town()), people: people() }).unwrap();
        desk
    }

    fn perform(&mut self, who: &str, action: Action) -> Result<(), Error> {
        let event = self.night.decide(&id(who), jiff::civil::date(2026, 12, 20).at(21, 0, 0, 0), action)?;
        self.night.apply(&event);
        self.log.push(event);
        Ok(())
    }

    fn receive_paper(&mut self, station: &str) {
        self.perform("third", receive(station, "")).unwrap();
    }

    fn enter(&mut self, who: &str, station: &str, figures: &[(&str, u64)]) -> Result<(), Error> {
        self.perform(who, read(station, 1, figures))
    }

    fn state(&self, station: &str) -> State {
        self.night.sheets()[&sheet(station)].state()
    }
}

fn receive(station: &str, reason: &str) -> Action {
    Action::Receive { station: id(station), contests: vec![id("lists")], reason: reason.to_owned() }
}

fn read(station: &str, paper: usize, figures: &[(&str, u64)]) -> Action {
    let figures = figures.iter().map(|(line, figure)| ((*line).to_owned(), *figure)).collect();
    Action::Enter { sheet: sheet(station), paper, figures }
}

const CORRECT: [(&str, u64); 4] = [("in_boxes", 10), ("invalid", 1), ("otan", 6), ("asar", 3)];

#[test]
fn figure_counts_when_two_entries_match() {
    let mut desk = Desk::set_up();
    assert_eq!(desk.enter("chair", "1", &CORRECT), Err(Error::NotReceived));
    desk.receive_paper("1");
    desk.enter("chair", "1", &CORRECT).unwrap();
    assert_eq!((desk.state("1"), desk.night.figures(&sheet("1"))), (State::TypedOnce, None));
    assert_eq!(desk.enter("chair", "1", &CORRECT), Err(Error::AlreadyEntered));
    desk.enter("second", "1", &CORRECT).unwrap();
    assert_eq!((desk.state("1"), desk.night.figures(&sheet("1")).unwrap()["otan"]), (State::Counted, 6));
    assert_eq!(desk.enter("third", "1", &CORRECT), Err(Error::AlreadyCounted));
}

#[test]
fn third_entry_covers_only_differing_lines() {
    let mut desk = Desk::set_up();
    desk.receive_paper("1");
    desk.enter("chair", "1", &CORRECT).unwrap();
    desk.enter("second", "1", &[("in_boxes", 10), ("invalid", 1), ("otan", 8), ("asar", 3)]).unwrap();
    assert_eq!((desk.state("1"), desk.night.lines_to_type(&sheet("1"))), (State::Differs, vec!["otan".to_owned()]));
    assert!(!desk.night.can_type(&id("chair"), &sheet("1")) && desk.night.can_type(&id("third"), &sheet("1")));
    // A typist who opened the form early submits all lines, but only the differing ones are used.
    desk.enter("third", "1", &[("in_boxes", 99), ("otan", 6), ("asar", 3)]).unwrap();
    let figures = desk.night.figures(&sheet("1")).unwrap();
    assert_eq!((figures["otan"], figures["in_boxes"]), (6, 10));
}

#[test]
fn three_different_entries_are_discarded() {
    let mut desk = Desk::set_up();
    desk.receive_paper("1");
    for (who, votes) in [("chair", 5), ("second", 6), ("third", 7)] {
        desk.enter(who, "1", &[("otan", votes), ("asar", 3)]).unwrap();
    }
    assert_eq!(desk.state("1"), State::Arrived);
    assert!(desk.night.can_type(&id("chair"), &sheet("1")));
    assert_eq!(desk.night.sheets()[&sheet("1")].papers[0].disputed, ["otan"]);
}

#[test]
fn empty_line_is_not_zero() {
    let mut desk = Desk::set_up();
    desk.receive_paper("1");
    assert_eq!(desk.enter("chair", "1", &[("otan", 6)]), Err(Error::MissingFigure("asar".to_owned())));
    assert_eq!(desk.enter("chair", "1", &[("otan", 6), ("other", 1)]), Err(Error::InvalidFigure("other".to_owned())));
    desk.enter("chair", "1", &[("otan", 6), ("asar", 0)]).unwrap();
    desk.enter("second", "1", &[("otan", 6), ("asar", 0), ("invalid", 0)]).unwrap();
    assert_eq!(desk.night.lines_to_type(&sheet("1")), ["invalid"]);
    desk.enter("third", "1", &[]).unwrap();
    assert_eq!(desk.night.figures(&sheet("1")).unwrap().get("invalid"), None);
}

#[test]
fn replaced_paper_needs_new_entries() {
    let mut desk = Desk::set_up();
    desk.receive_paper("1");
    desk.enter("chair", "1", &CORRECT).unwrap();
    let back = || Action::SendBack { sheet: sheet("1"), reason: "miscopied".to_owned() };
    assert_eq!(desk.perform("third", back()), Err(Error::Forbidden));
    desk.perform("second", back()).unwrap();
    assert_eq!((desk.state("1"), desk.enter("second", "1", &CORRECT)), (State::SentBack, Err(Error::NotReceived)));
    desk.receive_paper("1");
    assert_eq!(desk.enter("second", "1", &CORRECT), Err(Error::StalePaper));
    desk.perform("chair", read("1", 2, &CORRECT)).unwrap();
    assert_eq!(desk.perform("third", receive("1", "")), Err(Error::AlreadyReceived));
    desk.perform("third", receive("1", "recounted")).unwrap();
    assert_eq!(desk.state("1"), State::Arrived);
}

#[test]
fn closing_needs_acceptances_and_correction_needs_two_people() {
    let mut desk = Desk::set_up();
    desk.receive_paper("1");
    for who in ["chair", "second"] {
        desk.enter(who, "1", &[("in_boxes", 20), ("invalid", 1), ("otan", 6), ("asar", 3)]).unwrap();
    }
    let codes: Vec<String> = desk.night.obstacles().into_iter().map(|finding| finding.code).collect();
    assert_eq!(codes, ["boxes-not-accounted", MISSING.name()]);
    assert_eq!(desk.perform("chair", Action::Close), Err(Error::Unresolved));
    for (station, code) in [("1", "boxes-not-accounted"), ("2", MISSING.name())] {
        let accept = || Action::Accept { sheet: sheet(station), code: code.to_owned(), reason: "looked at".to_owned() };
        desk.perform("chair", accept()).unwrap();
        assert_eq!(desk.perform("chair", accept()), Err(Error::NothingToAccept));
    }
    desk.perform("chair", Action::Close).unwrap();
    assert_eq!(desk.enter("third", "1", &CORRECT), Err(Error::Closed));

    let correction = Correction {
        sheet: sheet("1"),
        line: "in_boxes".to_owned(),
        old: Some(20),
        new: Some(10),
        reason: "recount".to_owned(),
    };
    assert_eq!(
        desk.perform("second", Action::Correct(correction.clone())),
        Err(Error::StaleCorrection),
        "no result yet"
    );
    desk.perform("chair", Action::Certify { record: "3f".to_owned() }).unwrap();
    desk.perform("second", Action::Correct(correction.clone())).unwrap();
    assert_eq!(desk.night.figures(&sheet("1")).unwrap()["in_boxes"], 20);
    assert_eq!(desk.perform("second", Action::Confirm(correction.clone())), Err(Error::OwnCorrection));
    desk.perform("chair", Action::Confirm(correction.clone())).unwrap();
    assert_eq!(desk.perform("chair", Action::Confirm(correction)), Err(Error::StaleCorrection));
    assert_eq!(desk.night.figures(&sheet("1")).unwrap()["in_boxes"], 10);
    // The acceptance of the old figure no longer applies.
    assert_eq!(desk.night.acceptances().len(), 1);
}

#[test]
fn actions_of_earlier_releases_keep_their_stored_form() {
    for action in [
        r#"{"invite":{"id":"4","name":"Dana","role":"typist"}}"#,
        r#"{"read":{"sheet":{"station":"1","contest":"c"},"paper":1,"figures":{"a":6}}}"#,
        r#"{"go-without":{"sheets":[],"reason":"snow"}}"#,
        r#"{"accept-found":{"code":"x","contest":null,"station":null,"reason":"checked"}}"#,
        r#"{"enlist":{"stations":[]}}"#,
        r#"{"strike":{"station":"3","reason":"a total"}}"#,
        r#"{"decide":{"contest":"c","constituency":"1","question":"winner","among":["a"],"chosen":["a"],"by":"ruling"}}"#,
    ] {
        let stored = format!(r#"{{"at":"2026-12-20T21:00:00","by":"1","deed":{action}}}"#);
        let event: Event = serde_json::from_str(&stored).unwrap();
        assert_eq!(serde_json::to_string(&event).unwrap(), stored);
    }
}

/// Returns a station to add after setup.
fn added() -> Station {
    Station { id: id("3"), ..town().stations.remove(0) }
}

fn any_action() -> impl Strategy<Value = Action> {
    let station = || prop::sample::select(vec!["1", "2", "3"]);
    let reason = || prop::sample::select(vec!["", "a reason"]);
    // The ranges are small, so that entries often match and often differ.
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
        12 => (station(), 1_usize..4, figures).prop_map(|(station, paper, figures)| Action::Enter {
            sheet: sheet(station), paper, figures
        }),
        1 => (station(), reason()).prop_map(|(station, reason)| Action::SendBack {
            sheet: sheet(station), reason: reason.to_owned()
        }),
        3 => (station(), code, reason()).prop_map(|(station, code, reason)| Action::Accept {
            sheet: sheet(station), code: code.to_string(), reason: reason.to_owned()
        }),
        1 => (station(), reason()).prop_map(|(station, reason)| Action::AcceptMissing {
            sheets: vec![sheet(station)], reason: reason.to_owned()
        }),
        1 => Just(Action::AddStations { stations: vec![added()] }),
        1 => (prop::sample::select(vec!["1", "3"]), reason()).prop_map(|(station, reason)| Action::RemoveStation {
            station: id(station), reason: reason.to_owned()
        }),
        2 => Just(Action::Close),
        1 => reason().prop_map(|reason| Action::Reopen { reason: reason.to_owned() }),
        1 => Just(Action::Certify { record: "3f".to_owned() }),
        2 => correction.clone().prop_map(Action::Correct),
        2 => correction.clone().prop_map(Action::Confirm),
        1 => correction.clone().prop_map(Action::Withdraw),
        1 => (correction, reason()).prop_map(|(correction, reason)| Action::Reject {
            correction, reason: reason.to_owned()
        }),
    ]
}

/// Returns the entries of a sheet's current paper, using only the log.
fn typed<'a>(log: &'a [Event], sheet: &SheetId) -> Vec<(&'a Id, &'a Figures)> {
    let mut typed = Vec::new();
    for event in log {
        match &event.action {
            Action::Receive { station, .. } if *station == sheet.station => typed.clear(),
            Action::Enter { sheet: read, figures, .. } if read == sheet => typed.push((&event.by, figures)),
            _ => {}
        }
    }
    typed
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn random_actions_preserve_invariants(
        attempts in prop::collection::vec((prop::sample::select(vec!["chair", "second", "third", "stranger"]), any_action()), 0..120),
    ) {
        let mut desk = Desk::set_up();
        for (who, action) in attempts {
            let (closed, before) = (desk.night.is_closed(), desk.night.clone());
            let takes_figures = matches!(action, Action::Receive { .. } | Action::Enter { .. } | Action::SendBack { .. });
            let done = desk.perform(who, action);
            prop_assert!(done.is_err() || who != "stranger");
            prop_assert!(done.is_err() || !(closed && takes_figures), "figures were accepted after closing");
            prop_assert!(done.is_ok() || desk.night == before, "an error changed the state");
            let begun_with = ["1", "2"].map(|station| desk.night.sheets().contains_key(&sheet(station)));
            prop_assert_eq!(begun_with, [true, true], "no station disappears");
            for (sheet, state) in desk.night.sheets() {
                let Some(figures) = state.counted() else { continue };
                let typed = typed(&desk.log, sheet);
                for line in ["in_boxes", "invalid", "otan", "asar"] {
                    let agreeing: BTreeSet<&Id> =
                        typed.iter().filter(|(_, read)| read.get(line) == figures.get(line)).map(|(by, _)| *by).collect();
                    prop_assert!(agreeing.len() >= 2, "{line} of {sheet:?} was typed alike by {agreeing:?}");
                }
            }
        }
        // Replaying the serialised log restores the same state.
        let text = serde_json::to_string(&desk.log).unwrap();
        prop_assert_eq!(&ElectionNight::from_events(&serde_json::from_str::<Vec<Event>>(&text).unwrap()), &desk.night);
    }
}
