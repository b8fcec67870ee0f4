//! Two candidates have equal votes, and the commission draws a lot.

use std::fs;
use std::path::Path;

use saylau_record::record::record_at;
use saylau_report::Unverified;
use saylau_sources::input::InputPath;

use crate::Desk;
use crate::browser::Browser;

/// A closed evening with a tie in the first of two constituencies; the chair and the secretary.
fn tied(desk: &Desk) -> [Browser; 2] {
    let mut chair = desk.browser(&desk.code);
    let fields = |deputy| {
        [
            ("title", "Maslikhat"),
            ("date", "2026-12-20"),
            ("kind1", "maslikhat"),
            ("ballot1", "1; A\n1; B\n2; C\n2; D"),
            ("stations", "1; School; 100; 1\n2; Club; 100; 2"),
            ("commission", "Aigul\nDana\nBolat"),
            ("deputy", deputy),
            ("chair", "Aigul"),
            ("secretary", "Bolat"),
            ("typists", "Elena"),
            ("checked", "yes"),
        ]
    };
    assert_eq!(chair.post("/begin", &fields("Elena")).status, 422, "the deputy is no member");
    assert_eq!(chair.post("/begin", &fields("Dana")).status, 303);
    let slips = chair.post("/slips", &[]).body;
    let second = slips.split("class=\"code\">").nth(2).unwrap().split('<').next().unwrap();
    let mut secretary = desk.browser(second);
    let accounts = [
        ("line on_list", "100"),
        ("line received", "100"),
        ("line issued", "60"),
        ("line unused", "40"),
        ("line in_boxes", "60"),
        ("line invalid", "0"),
    ];
    for (station, votes) in [("1", [("line A", "30"), ("line B", "30")]), ("2", [("line C", "40"), ("line D", "20")])] {
        let sheet = [("station", station), ("contest", "maslikhat")];
        assert_eq!(chair.post("/receive", &sheet).status, 303);
        for reader in [&mut chair, &mut secretary] {
            assert_eq!(reader.post("/type", &[&sheet[..], &accounts, &[("paper", "1")], &votes].concat()).status, 303);
        }
    }
    assert_eq!(chair.post("/close", &[("slip", &desk.code)]).status, 303);
    [chair, secretary]
}

fn correct(chair: &mut Browser, secretary: &mut Browser, station: &str, lines: [(&str, &str); 2]) {
    for (line, new) in lines {
        let (page, fields) = (
            secretary.get(&format!("/correct?station={station}")),
            [("line", line), ("new", new), ("reason", "recount")],
        );
        let asked = secretary.send(&page, "/correct", &fields);
        assert!(asked.status == 303 || secretary.send(&asked, "/correct", &fields).status == 303);
        let page = chair.get("/correct");
        assert_eq!(chair.send(&page, "/confirm", &[]).status, 303);
    }
}

#[track_caller]
fn certify(chair: &mut Browser) {
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/certify", &[]).status, 303);
}

#[track_caller]
pub(crate) fn proves(folder: &Path, results: usize) {
    for number in 1..=results {
        let result = Unverified::at(&folder.join(format!("result-{number}"))).unwrap();
        let (checks, error, _) =
            saylau_job::recount(&result, Some(&InputPath::on_disk(folder)), &saylau_job::load_options()).unwrap();
        assert!(checks.passed() && error.is_none(), "{number}: {:?} {error:?}", checks.first_failure());
    }
}

#[test]
fn lot_has_a_date_only_if_one_is_typed() {
    for day in ["", "2026-12-22"] {
        let scratch = tempfile::tempdir().unwrap();
        let desk = Desk::start(scratch.path(), "0");
        let [mut chair, _] = tied(&desk);
        let asked = chair.post("/certify", &[]);
        assert_eq!(chair.send(&asked, "/decide", &[("day", day), ("by", "lot"), ("chosen", "A")]).status, 303);
        certify(&mut chair);
        let record = record_at(&scratch.path().join("result-1")).unwrap();
        assert_eq!(record.decisions[0].date, day.parse().ok());
    }
}

#[test]
fn a_lot_is_drawn_at_the_desk_and_stands_while_its_tie_stands() {
    let scratch = tempfile::tempdir().unwrap();
    let (folder, desk) = (scratch.path(), Desk::start(scratch.path(), "0"));
    let [mut chair, mut secretary] = tied(&desk);
    let asked = chair.post("/certify", &[]);
    let top = asked.body.split("<table").next().unwrap();
    assert!(asked.status == 422 && top.contains("constituency 1</h2>") && top.contains("(1 of A, B)"), "{top}");
    assert_eq!(chair.send(&asked, "/decide", &[("by", "lot")]).status, 422, "nobody was chosen");
    assert_eq!(chair.send(&asked, "/decide", &[("by", "lot"), ("chosen", "A"), ("chosen", "B")]).status, 422);
    assert_eq!(chair.send(&asked, "/decide", &[("by", "lot"), ("chosen", "A")]).status, 303);
    let mistaken = chair.get("/close");
    assert_eq!(chair.send(&mistaken, "/decide", &[("by", "lot"), ("chosen", "B")]).status, 303);
    let stale = chair.get("/close");
    certify(&mut chair);
    let toml = fs::read_to_string(folder.join("election.toml")).unwrap();
    assert!(
        toml.contains("chosen = [\"B\"]\nby = \"lot\"\nauthor = \"Aigul\"") && toml.contains("\"deputy\""),
        "{toml}"
    );

    correct(&mut chair, &mut secretary, "2", [("C", "39"), ("D", "21")]);
    proves(folder, 1);
    assert!(chair.send(&stale, "/decide", &[("by", "lot"), ("chosen", "A")]).body.contains("part of a result"));
    certify(&mut chair);
    let record = |number: usize| record_at(&folder.join(format!("result-{number}"))).unwrap();
    assert_eq!(record(2).decisions, record(1).decisions);

    correct(&mut chair, &mut secretary, "1", [("A", "31"), ("B", "29")]);
    assert!(chair.get("/close").body.contains("which fell to B, no longer applies"));
    certify(&mut chair);
    assert_eq!((record(3).decisions, record(3).replaces), (Vec::new(), record(2).sha256().ok()));
    assert!(fs::read_to_string(folder.join("result-3/findings.csv")).unwrap().contains("no longer applies"));
    assert!(chair.get("/close").body.contains("Void: the corrected figures"));
    assert!(chair.get("/protocol").body.contains("B is elected"), "the earlier outcome is that of the lot");

    correct(&mut chair, &mut secretary, "1", [("A", "30"), ("B", "30")]);
    certify(&mut chair);
    let protocol = chair.get("/protocol").body;
    assert!(
        protocol.contains("The outcome differs from that of the replaced result.") && protocol.contains("A is elected")
    );
    proves(folder, 4);
}
