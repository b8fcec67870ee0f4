//! An end-to-end test with 12 stations in 3 constituencies, from setup to a corrected and signed result.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use saylau_testing::Like;

use crate::browser::{Browser, Page};
use crate::{Desk, PROGRAM};

/// An election whose commission has test keys.
pub(crate) const COMMISSION: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../fixtures/oddities/a-commission-of-seven");

const BALLOT: &str = "1; A. Akhmetov\n1; B. Berik\n2; V. Vali\n2; G. Gali\n3\tD. Dosova\n3\tE. Erkin\n3\tAgainst all";

/// Returns consistent figures with `first` votes for the first option and 10 for each other.
pub(crate) fn figures(page: &Page, first: u64) -> Vec<(String, String)> {
    let fields = page.body.split("name=\"line ").skip(1).map(|rest| rest.split('"').next().unwrap().to_owned());
    let fields: Vec<String> = fields.collect();
    let accounts = ["on_list", "received", "issued", "unused", "in_boxes", "invalid"];
    let others = u64::try_from(fields.len() - accounts.len() - 1).unwrap() * 10;
    let cast = first + others + 3;
    let value = |name: &str| match name {
        "on_list" | "received" => 500,
        "issued" | "in_boxes" => cast,
        "unused" => 500 - cast,
        "invalid" => 3,
        _ => 10,
    };
    let mut typed: Vec<(String, u64)> = fields.iter().map(|name| (name.clone(), value(name))).collect();
    typed[accounts.len()].1 = first;
    typed.into_iter().map(|(name, figure)| (format!("line {name}"), figure.to_string())).collect()
}

fn send(browser: &mut Browser, page: &Page, typed: &[(String, String)]) -> Page {
    let typed: Vec<(&str, &str)> = typed.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    browser.send(page, "/type", &typed)
}

/// Types consistent figures for a station.
pub(crate) fn enter_protocol(browser: &mut Browser, station: &str, first: u64) {
    let page = browser.get(&format!("/type?station={station}"));
    let typed = figures(&page, first);
    let done = send(browser, &page, &typed);
    assert_eq!(done.status, 303, "{}", done.body);
}

pub(crate) fn receive(browser: &mut Browser, station: &str) {
    let page = browser.get(&format!("/receive?station={station}"));
    assert_eq!(browser.send(&page, "/receive", &[("contest", "maslikhat")]).status, 303);
}

fn saylau(arguments: &[&str]) -> Output {
    Command::new(PROGRAM).arg("--as-saylau").args(arguments).output().unwrap()
}

/// Sets up the election and signs in the chair, the secretary and the typist.
pub(crate) fn set_up(desk: &Desk) -> [Browser; 3] {
    let mut chair = desk.browser(&desk.code);
    let stations: Vec<String> =
        (1..=12).map(|number| format!("{number:03}; School No {number}; 500; {}", (number - 1) / 4 + 1)).collect();
    let members = ["aigul", "bolat", "elena"].map(|name| {
        let toml = file(Path::new(COMMISSION), "election.toml");
        let member = toml.split(&format!("id = \"{name}\"")).nth(1).unwrap();
        let key = member.split("key = \"").nth(1).unwrap().split('"').next().unwrap();
        format!("{name}; {key}")
    });
    let fields = [
        ("title", "Maslikhat of the town"),
        ("date", "2026-12-20"),
        ("kind1", "maslikhat"),
        ("ballot1", BALLOT),
        ("stations", &stations.join("\n")),
        ("commission", &members.join("\n")),
        ("chair", "Aigul"),
        ("secretary", "Bolat"),
        ("typists", "Elena"),
    ];
    let page = chair.get("/");
    let incomplete = chair.send(&page, "/begin", &fields[..7]);
    assert!(incomplete.status == 422 && incomplete.body.contains("School No 12"), "the input is kept");
    let shown = chair.send(&page, "/begin", &fields);
    assert!(
        shown.status == 200 && shown.body.contains_like("@desk-review-stations(stations=12, voters=6,000)"),
        "{}",
        shown.body
    );
    let done = chair.send(&page, "/begin", &[&fields[..], &[("checked", "yes")]].concat());
    assert_eq!(done.status, 303, "{}", done.body);
    let codes = chair.issue_codes("");
    [0, 1, 2].map(|index| desk.browser(&codes[index]))
}

/// Makes two entries differ and resolves them with a third. Nobody sees another's entry.
fn misread(first: &mut Browser, second: &mut Browser, third: &mut Browser, station: &str) {
    enter_protocol(first, station, 77);
    let page = second.get(&format!("/type?station={station}"));
    assert!(!page.body.contains("value=\"77\""), "the first entry is hidden");
    let mut typed = figures(&page, 77);
    let line = typed.iter().position(|(_, value)| value == "77").unwrap();
    typed[line].1 = "71".into();
    // The figures do not add up, so the typist must confirm them.
    let prompt = send(second, &page, &typed);
    assert!(prompt.status == 422 && prompt.body.contains("name=\"seen\""), "{}", prompt.body);
    let done = send(second, &prompt, &typed);
    assert_eq!((done.status, done.header("Location")), (303, format!("/?done={station}").as_str()));
    let again = second.get(&format!("/type?station={station}")).body;
    assert!(again.contains_like("@desk-error-already-entered()"), "the difference is not revealed");

    let page = third.get(&format!("/type?station={station}"));
    assert_eq!(page.body.matches("inputmode").count(), 1, "one line differs");
    assert!(!page.body.contains("value=\"77\"") && !page.body.contains("value=\"71\""));
    assert_eq!(send(third, &page, &[(typed[line].0.clone(), "77".to_owned())]).status, 303);
}

/// Sends back a protocol that does not add up, and counts its replacement.
fn send_back(chair: &mut Browser, secretary: &mut Browser, typist: &mut Browser, station: &str) {
    for user in [&mut *chair, typist] {
        let page = user.get(&format!("/type?station={station}"));
        let mut typed = figures(&page, 80);
        typed[4].1 = "102".into();
        let prompt = send(user, &page, &typed);
        assert!(prompt.body.contains_like("@finding-boxes-not-accounted(in_boxes=102)"), "{}", prompt.body);
        assert_eq!(send(user, &prompt, &typed).status, 303);
    }
    let query = format!("station={station}&contest=maslikhat");
    assert!(secretary.get("/").body.contains_like("@desk-board-contradictions()"));
    let page = secretary.get(&format!("/sheet?{query}"));
    let back = secretary.send(&page, "/send-back", &[("reason", "count the ballots in the box again")]);
    let slip = secretary.get(back.header("Location")).body;
    assert!(
        slip.contains_like("@finding-boxes-not-accounted(in_boxes=102)")
            && slip.contains("count the ballots in the box again")
    );
    receive(secretary, station);
    enter_protocol(secretary, station, 80);
    enter_protocol(chair, station, 80);
}

fn file(folder: &Path, name: &str) -> String {
    fs::read_to_string(folder.join(name)).unwrap()
}

#[test]
fn setup_to_signed_result() {
    let place = tempfile::tempdir().unwrap();
    let folder = place.path().join("town");
    let desk = Desk::start(&folder, "0");
    let [mut chair, mut secretary, mut typist] = set_up(&desk);

    for number in 1..=6 {
        let station = format!("{number:03}");
        receive(&mut typist, &station);
        match number {
            3 => misread(&mut chair, &mut typist, &mut secretary, &station),
            5 => send_back(&mut chair, &mut secretary, &mut typist, &station),
            _ => {
                enter_protocol(&mut typist, &station, 50 + number);
                enter_protocol(&mut secretary, &station, 50 + number);
            }
        }
    }

    // The power fails while the chair is typing, and the typist's response is lost.
    receive(&mut typist, "007");
    let page = typist.get("/type?station=7");
    let typed = figures(&page, 60);
    assert_eq!(send(&mut typist, &page, &typed).status, 303);
    let half = chair.get("/type?station=007");
    let first = &figures(&half, 60)[..2];
    let kept: Vec<(&str, &str)> = first.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let hidden = [("station", "007"), ("contest", "maslikhat"), ("paper", "1")];
    assert_eq!(chair.post("/say", &[&hidden[..], &kept].concat()).status, 200);
    let port = desk.port();
    drop(desk);
    let desk = Desk::start(&folder, &port);
    assert_eq!(send(&mut typist, &page, &typed).status, 303, "a repeated request succeeds");
    assert!(typist.get("/type?station=007").body.contains_like("@desk-error-already-entered()"), "and counts once");
    assert!(chair.get("/type?station=007").body.contains("value=\"500\""), "the draft is kept");
    enter_protocol(&mut chair, "007", 60);

    for number in 8..=11 {
        let station = format!("{number:03}");
        receive(&mut secretary, &station);
        enter_protocol(&mut secretary, &station, 50 + number);
        enter_protocol(&mut typist, &station, 50 + number);
    }
    // The last station is late, which blocks closing.
    let page = chair.get("/close");
    assert!(page.body.contains("012") && page.body.contains("disabled"));
    assert_eq!(chair.send(&page, "/close", &[]).status, 422);
    receive(&mut typist, "12");
    enter_protocol(&mut chair, "012", 70);
    enter_protocol(&mut typist, "012", 70);
    let page = chair.get("/close");
    let unasked = chair.post("/close", &[("slip", "AAAA-AAAA-AAAA")]);
    assert!(unasked.status == 422 && unasked.body.contains_like("@desk-error-wrong-code()"), "closing needs the code");
    assert_eq!(chair.send(&page, "/close", &[]).status, 303);
    let page = chair.get("/close");
    let done = chair.send(&page, "/certify", &[]);
    assert_eq!(done.status, 303, "{}", done.body);

    // `saylau certify` produces the same record from the folder.
    let again = place.path().join("again");
    let output = saylau(&["certify", folder.to_str().unwrap(), "--out", again.to_str().unwrap()]);
    assert!(output.status.success(), "{output:?}");
    assert_eq!(file(&again, "record.json"), file(&folder, "result-1/record.json"));
    assert!(chair.get("/result/report.html").body.contains("A. Akhmetov"));
    assert!(chair.get("/result/report.html").header("Content-Security-Policy").starts_with("sandbox"));

    correct(&mut chair, &mut secretary);
    assert!(chair.get("/result/report.html").body.contains_like("@decided-replaces()"));
    assert!(chair.get("/changes").body.contains("A. Akhmetov"), "{}", chair.get("/changes").body);
    let record = file(&folder, "result-2/record.json");
    assert!(record.contains("\"replaces\"") && record.contains("recount by act 7"));
    assert!(file(&folder, "corrections.csv").contains(",Aigul,recount by act 7,maslikhat,001,A. Akhmetov,51,50,1"));

    sign_twice(&mut chair, &folder);
    let log = secretary.get("/log").body;
    assert!(
        log.contains_like("@desk-event-send-back(sheet=005 Maslikhat). count the ballots in the box again"),
        "{log}"
    );
    drop(desk);
}

/// Proposes and confirms two corrections, and certifies a second result.
fn correct(chair: &mut Browser, secretary: &mut Browser) {
    for (line, new) in [("A. Akhmetov", "50"), ("B. Berik", "11")] {
        let page = secretary.get("/correct?station=001");
        let fields = [("line", line), ("new", new), ("reason", "recount by act 7")];
        let mut done = secretary.send(&page, "/correct", &fields);
        if new == "50" {
            // With one vote fewer, the figures do not add up until the second correction.
            assert!(
                done.status == 422 && done.body.contains_like("@finding-boxes-not-accounted(accounted=63)"),
                "{}",
                done.body
            );
            done = secretary.send(&done, "/correct", &fields);
        }
        assert_eq!(done.status, 303, "{}", done.body);
        assert!(!secretary.get("/correct").body.contains("action=\"/confirm\""), "another person confirms it");
        let page = chair.get("/correct");
        assert_eq!(chair.send(&page, "/confirm", &[]).status, 303);
    }
    let page = chair.get("/close");
    let done = chair.send(&page, "/certify", &[]);
    assert_eq!(done.status, 303, "{}", done.body);
}

/// Signs a result with a member's key.
pub(crate) fn sign(result: &Path, name: &str) {
    let output = saylau(&["sign", result.to_str().unwrap(), "--key", &format!("{COMMISSION}/keys/{name}")]);
    assert!(output.status.success(), "{output:?}");
}

/// Signs with two of three keys, and checks the page and `saylau verify`.
fn sign_twice(chair: &mut Browser, folder: &Path) {
    let result = folder.join("result-2");
    for name in ["aigul", "elena"] {
        sign(&result, name);
    }
    let page = chair.get("/close").body;
    assert!(page.contains("aigul: <b>signed</b>") && page.contains_like("bolat: @desk-not-signed()"), "{page}");
    let election = folder.join("election.toml");
    let (result, inputs, commission) = (result.to_str().unwrap(), folder.to_str().unwrap(), election.to_str().unwrap());
    let output = saylau(&["verify", result, "--inputs", inputs, "--commission", commission, "--require-certified"]);
    assert!(output.status.success(), "{output:?}");
}
