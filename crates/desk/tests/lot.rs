//! Lots and rulings.

use std::fs;
use std::path::Path;

use saylau_record::record::read_record_at;
use saylau_report::Unverified;
use saylau_sources::input::InputPath;
use saylau_testing::Like;

use crate::Desk;
use crate::browser::Browser;
use crate::end_to_end::receive;
use crate::replacement::text;
use crate::scenarios::{consistent_with, enter_protocol, setup_fields};

/// Closes data entry with a tie in the first of two constituencies, and returns the chair and the secretary.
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
    assert_eq!(chair.post("/begin", &fields("Elena")).status, 422, "the deputy is not a member");
    assert_eq!(chair.post("/begin", &fields("Dana")).status, 303);
    let slips = chair.issue_codes("");
    let second = &slips[1];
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
        for user in [&mut chair, &mut secretary] {
            assert_eq!(user.post("/type", &[&sheet[..], &accounts, &[("paper", "1")], &votes].concat()).status, 303);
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
        let prompt = secretary.send(&page, "/correct", &fields);
        assert!(prompt.status == 303 || secretary.send(&prompt, "/correct", &fields).status == 303);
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
pub(crate) fn assert_results_verify(folder: &Path, results: usize) {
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
        let prompt = chair.post("/certify", &[]);
        assert_eq!(chair.send(&prompt, "/decide", &[("day", day), ("by", "lot"), ("chosen", "A")]).status, 303);
        certify(&mut chair);
        let record = read_record_at(&scratch.path().join("result-1")).unwrap();
        assert_eq!(record.decisions[0].date, day.parse().ok());
    }
}

#[test]
fn lot_applies_while_the_tie_remains() {
    let scratch = tempfile::tempdir().unwrap();
    let (folder, desk) = (scratch.path(), Desk::start(scratch.path(), "0"));
    let [mut chair, mut secretary] = tied(&desk);
    let prompt = chair.post("/certify", &[]);
    let top = prompt.body.split("<table").next().unwrap();
    assert!(
        prompt.status == 422 && top.contains("1</h2>") && top.contains_like("@outcome-tied(options=A and B, votes=30)"),
        "{top}"
    );
    assert_eq!(chair.send(&prompt, "/decide", &[("by", "lot")]).status, 422, "nobody was chosen");
    assert_eq!(chair.send(&prompt, "/decide", &[("by", "lot"), ("chosen", "A"), ("chosen", "B")]).status, 422);
    assert_eq!(chair.send(&prompt, "/decide", &[("by", "lot"), ("chosen", "A")]).status, 303);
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
    assert_results_verify(folder, 1);
    assert!(
        chair.send(&stale, "/decide", &[("by", "lot"), ("chosen", "A")]).body.contains_like("@desk-error-decided()")
    );
    certify(&mut chair);
    let record = |number: usize| read_record_at(&folder.join(format!("result-{number}"))).unwrap();
    assert_eq!(record(2).decisions, record(1).decisions);

    correct(&mut chair, &mut secretary, "1", [("A", "31"), ("B", "29")]);
    assert!(chair.get("/close").body.contains_like("@lot-obsolete(chosen=B)"));
    certify(&mut chair);
    assert_eq!((record(3).decisions, record(3).replaces), (Vec::new(), record(2).sha256().ok()));
    assert!(fs::read_to_string(folder.join("result-3/findings.csv")).unwrap().contains_like("@lot-obsolete()"));
    assert!(chair.get("/close").body.contains_like("@desk-decided-void()"));
    assert!(
        chair.get("/protocol").body.contains_like("@headline-elected(option=B)"),
        "the earlier outcome is that of the lot"
    );

    correct(&mut chair, &mut secretary, "1", [("A", "30"), ("B", "30")]);
    certify(&mut chair);
    let protocol = chair.get("/protocol").body;
    assert!(
        protocol.contains_like("@replaced-outcome-changed()") && protocol.contains_like("@headline-elected(option=A)")
    );
    assert_results_verify(folder, 4);
}

#[test]
fn lot_needs_the_code_and_keeps_its_form() {
    let scratch = tempfile::tempdir().unwrap();
    let desk = Desk::start(scratch.path(), "0");
    let [mut chair, _] = tied(&desk);
    let page = chair.get("/close");
    let code = std::mem::replace(&mut chair.code, "AAAA-AAAA-AAAA".to_owned());
    let fields = [("by", "lot"), ("chosen", "B"), ("day", "2026-12-22")];
    let page = chair.send(&page, "/decide", &fields);
    assert_eq!(page.status, 422);
    assert!(page.body.contains("value=\"B\" checked") && page.body.contains("value=\"2026-12-22\""), "{}", page.body);
    assert!(!page.body.contains("value=\"A\" checked"));
    chair.code = code;
    assert_eq!(chair.send(&page, "/decide", &fields).status, 303);
}

/// Saylau lacks the maslikhat law of 2003, so a lead without a majority needs a ruling.
#[test]
fn ruling_needs_body_number_and_date() {
    let scratch = tempfile::tempdir().unwrap();
    let desk = Desk::start(scratch.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let setup = [("date", "2003-09-20"), ("checked", "yes")];
    let done = chair.post(
        "/begin",
        &[&setup[..], &setup_fields("maslikhat", "1; A\n1; B\n1; Against all", "1; School; 200; 1")].concat(),
    );
    assert_eq!(done.status, 303, "{}", done.body);
    let mut secretary = desk.browser(&chair.issue_codes("2")[0]);
    receive(&mut secretary, "1");
    let voters = [("issued", "150"), ("unused", "50"), ("in_boxes", "150"), ("A", "60"), ("B", "50")];
    for user in [&mut chair, &mut secretary] {
        enter_protocol(user, "1", &[&consistent_with(&voters)[..], &[("Against all", "39")]].concat());
    }
    assert_eq!(chair.post("/close", &[("slip", &desk.code)]).status, 303);

    let page = chair.get("/close");
    assert!(
        text(&page.body).contains_like("@word-reading-repeat-election()") && !page.body.contains("value=\"lot\""),
        "{}",
        page.body
    );
    let ruling = [
        ("by", "ruling"),
        ("chosen", "repeat-election"),
        ("body", "City court"),
        ("number", "№ 2-17"),
        ("day", "2003-09-23"),
    ];
    for missing in ["body", "number", "day"] {
        let rejected = chair.send(&page, "/decide", &[&[(missing, "")][..], &ruling].concat());
        assert!(rejected.body.contains_like("@desk-error-incomplete-ruling()"), "{missing}");
    }
    assert_eq!(chair.send(&page, "/decide", &ruling).status, 303);
    certify(&mut chair);
    for path in ["/close", "/log", "/protocol"] {
        let page = text(&chair.get(path).body);
        assert!(page.contains("City court, № 2-17") && !page.contains("repeat-election"), "{page}");
    }
    let record = read_record_at(&scratch.path().join("result-1")).unwrap();
    assert_eq!(record.decisions[0].date, "2003-09-23".parse().ok());
    assert_results_verify(scratch.path(), 1);
}
