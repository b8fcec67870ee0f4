//! What the Close page shows and offers before signing.

use std::fs;

use saylau_testing::Like;

use crate::Desk;
use crate::browser::Browser;
use crate::end_to_end::{self, COMMISSION, receive, set_up};
use crate::scenarios::{CONSISTENT, close_and_certify, consistent_with, enter_protocol, set_up_small};

#[track_caller]
fn assert_awaits_entry(chair: &mut Browser, state: &str) {
    let page = chair.get("/close").body;
    assert!(
        page.contains_like("@desk-close-awaiting-entry(count=1, count-plural=one)") && page.contains_like(state),
        "{page}"
    );
    for untrue in ["@desk-close-missing()", "@leads-not-reported()", "action=\"/without\""] {
        assert!(!page.contains_like(untrue), "{untrue}: {page}");
    }
}

#[test]
fn received_protocol_awaits_an_entry_and_cannot_be_left_out() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    let before_arrival = chair.get("/close");
    receive(&mut secretary, "1");
    assert_awaits_entry(&mut chair, "@desk-state-arrived()");
    enter_protocol(&mut secretary, "1", &CONSISTENT);
    assert_awaits_entry(&mut chair, "@desk-state-typed-once()");
    enter_protocol(&mut chair, "1", &consistent_with(&[("A", "59"), ("B", "40")]));
    assert_awaits_entry(&mut chair, "@desk-state-differs()");

    let without = [("sheet", "maslikhat 1"), ("reason", "snow")];
    assert_eq!(chair.send(&before_arrival, "/without", &without).status, 422);
    let sheet = [("station", "1"), ("contest", "maslikhat"), ("reason", "illegible"), ("slip", &desk.code)];
    assert_eq!(chair.post("/accept", &[&sheet[..], &[("code", "station-missing")]].concat()).status, 422);
    assert_eq!(chair.post("/close", &[("slip", &desk.code)]).status, 422);

    // The commission can decide without a protocol once it has been sent back.
    assert_eq!(secretary.post("/send-back", &sheet).status, 303);
    let page = chair.get("/close");
    assert!(page.body.contains_like("@desk-state-sent-back()") && !page.body.contains(" checked"), "{}", page.body);
    assert_eq!(chair.send(&page, "/without", &without).status, 303);
}

/// Certifies a first result, and returns the chair and the secretary.
fn certified(desk: &Desk) -> [Browser; 2] {
    let [mut chair, mut secretary, _] = set_up(desk);
    for station in ["001", "005", "009"] {
        receive(&mut secretary, station);
    }
    for user in [&mut chair, &mut secretary] {
        for (station, votes) in [("001", 51), ("005", 55), ("009", 59)] {
            end_to_end::enter_protocol(user, station, votes);
        }
    }
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/without", &[("all", "9"), ("reason", "snow")]).status, 303);
    close_and_certify(&mut chair);
    [chair, secretary]
}

/// Proposes to correct a figure, and answers the desk's question if the protocol would no longer add up.
pub(crate) fn propose(secretary: &mut Browser, station: &str, line: &str, new: &str) {
    let page = secretary.get(&format!("/correct?station={station}"));
    let fields = [("line", line), ("new", new), ("reason", "act 7")];
    let prompt = secretary.send(&page, "/correct", &fields);
    assert!(prompt.status == 303 || secretary.send(&prompt, "/correct", &fields).status == 303);
}

/// Asserts whether the last result can be printed and signed, from *Close* or from a page that was opened earlier.
#[track_caller]
fn assert_signable(chair: &mut Browser, digest: &str, expected: bool) {
    let page = chair.get("/close").body;
    for offer in ["href=\"/protocol", "action=\"/sign\"", "saylau sign"] {
        assert_eq!(page.contains(offer), expected, "{offer}: {page}");
    }
    assert_eq!(chair.get("/protocol").body.contains_like("@headline-elected(option=A. Akhmetov)"), expected);
    let key = fs::read_to_string(format!("{COMMISSION}/keys/aigul")).unwrap();
    assert_eq!(chair.post("/sign", &[("key", &key), ("digest", digest)]).status, if expected { 303 } else { 422 });
}

fn digest(chair: &mut Browser) -> String {
    chair.get("/close").hidden("/sign").remove(0).1
}

#[test]
fn pending_correction_blocks_signing_until_rejected() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = certified(&desk);
    let digest = digest(&mut chair);
    propose(&mut secretary, "001", "on_list", "501");
    let page = chair.get("/close").body;
    for text in [
        "@desk-close-pending-corrections(count=1, count-plural=one)",
        "@account-on_list(): 500 → <b>501</b>",
        "act 7 · Bolat",
    ] {
        assert!(page.contains_like(text), "{text}: {page}");
    }
    assert_signable(&mut chair, &digest, false);

    let page = chair.get("/correct");
    assert_eq!(secretary.send(&page, "/reject", &[("reason", "no such act")]).status, 422);
    assert_eq!(chair.send(&page, "/reject", &[]).status, 422, "a rejection needs a reason");
    assert_eq!(chair.send(&page, "/reject", &[("reason", "no such act")]).status, 303);
    assert_eq!(chair.send(&page, "/confirm", &[]).status, 422);
    assert!(chair.get("/log").body.contains_like("@desk-event-reject(). no such act"));
    assert_signable(&mut chair, &digest, true);
}

#[test]
fn confirmed_correction_outdates_the_protocol() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = certified(&desk);
    let first = digest(&mut chair);
    propose(&mut secretary, "001", "A. Akhmetov", "50");
    propose(&mut secretary, "001", "B. Berik", "11");
    propose(&mut secretary, "005", "on_list", "501");
    for _ in 0..3 {
        assert_eq!(chair.post("/certify", &[]).status, 422);
        let page = chair.get("/correct");
        assert_eq!(chair.send(&page, "/confirm", &[]).status, 303);
    }
    assert_signable(&mut chair, &first, false);
    assert!(chair.get("/close").body.contains_like("@desk-result-outdated(number=1)"));
    assert!(!folder.path().join("result-1/signatures").exists());

    assert_eq!(chair.post("/certify", &[]).status, 303);
    let second = digest(&mut chair);
    assert_signable(&mut chair, &second, true);
}

#[test]
fn reopening_outdates_the_protocol() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, _] = certified(&desk);
    let digest = digest(&mut chair);
    for action in ["/reopen", "/close"] {
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, action, &[("reason", "a recount")]).status, 303);
        assert_signable(&mut chair, &digest, false);
    }
}
