//! Who may confirm, reject and withdraw a proposed correction.

use std::fs;

use saylau_testing::Like;

use crate::Desk;
use crate::end_to_end::receive;
use crate::lot::assert_results_verify;
use crate::replacement::first_result;
use crate::scenarios::{CONSISTENT, close_and_certify, enter_protocol, set_up_small};
use crate::signing::propose;

#[test]
fn secretary_confirms_a_correction_from_the_chair() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = first_result(&desk, &["1", "2"]);
    propose(&mut chair, "1", "on_list", "201");
    let page = secretary.get("/correct");
    assert!(chair.send(&page, "/confirm", &[]).body.contains_like("@desk-error-own-correction()"));
    assert_eq!(secretary.post("/confirm", &[("number", "0"), ("new", "201"), ("slip", &desk.code)]).status, 422);
    assert_eq!(secretary.send(&page, "/confirm", &[]).status, 303);
    assert_eq!(chair.post("/certify", &[]).status, 303);
    let corrections = fs::read_to_string(folder.path().join("corrections.csv")).unwrap();
    assert!(corrections.contains(",Bolat,act 7,maslikhat,1,on_list,200,201,1"), "{corrections}");
    assert_results_verify(folder.path(), 2);

    // Two secretaries cannot change a result without the chair.
    assert_eq!(chair.post("/people", &[("name", "Dana"), ("role", "secretary")]).status, 303);
    let mut other = desk.browser(&chair.issue_codes("4")[0]);
    propose(&mut secretary, "2", "on_list", "202");
    assert_eq!(other.send(&chair.get("/correct"), "/confirm", &[]).status, 422);
}

#[test]
fn only_the_proposer_withdraws_a_correction() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = first_result(&desk, &["1", "2"]);
    propose(&mut secretary, "1", "on_list", "201");
    let page = secretary.get("/correct");
    assert_eq!(chair.send(&page, "/withdraw", &[]).status, 422);

    // Each withdraws their own, even if both proposed the same.
    propose(&mut chair, "1", "on_list", "201");
    let own = chair.get("/correct");
    assert_eq!(chair.send(&own, "/withdraw", &[]).status, 303);
    assert!(!secretary.get("/").body.contains("href=\"/protocol\""));
    assert_eq!(secretary.send(&page, "/withdraw", &[]).status, 303);
    assert!(secretary.get("/").body.contains("href=\"/protocol\""));
    assert_eq!(secretary.get("/log").body.matches("correction withdrawn").count(), 2);
    assert!(secretary.get("/protocol").body.contains_like("@headline-elected(option=A)"));
}

#[test]
fn missing_documents_are_explained() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, _] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    for (path, message) in [
        ("/protocol", "@desk-error-not-certified()"),
        ("/protocol.pdf", "@desk-error-not-certified()"),
        ("/changes", "@desk-error-no-earlier-result()"),
        ("/sheet?station=9&contest=maslikhat", "@desk-error-unknown-sheet()"),
    ] {
        let page = chair.get(path);
        assert!(
            page.status == 200 && page.body.contains_like(message) && page.body.contains("<nav>"),
            "{path}: {page:?}"
        );
    }
}

#[test]
fn new_paper_ends_a_pending_correction_visibly() {
    for (path, action) in [("/receive?station=1", "/receive"), ("/sheet?station=1&contest=maslikhat", "/send-back")] {
        let folder = tempfile::tempdir().unwrap();
        let desk = Desk::start(folder.path(), "0");
        let [mut chair, mut secretary] = first_result(&desk, &["1", "2"]);
        propose(&mut secretary, "1", "on_list", "201");
        let stale = chair.get("/correct");
        assert_eq!(chair.post("/reopen", &[("reason", "a recount"), ("slip", &desk.code)]).status, 303);
        let page = secretary.get(path);
        assert!(page.body.contains_like("@desk-correction-at-stake()"), "{page:?}");
        assert_eq!(secretary.send(&page, action, &[("contest", "maslikhat"), ("reason", "recounted")]).status, 303);
        assert!(secretary.get("/correct").body.contains_like("@desk-superseded()"), "{action}");
        let warning = "@desk-close-superseded(old=200, new=201)";
        assert!(chair.get("/close").body.contains_like(warning), "{action}");

        if action == "/send-back" {
            receive(&mut secretary, "1");
        }
        for user in [&mut chair, &mut secretary] {
            enter_protocol(user, "1", &CONSISTENT);
        }
        close_and_certify(&mut chair);
        assert!(!chair.get("/close").body.contains_like(warning));
        assert!(chair.send(&stale, "/confirm", &[]).body.contains_like("@desk-error-stale-correction()"));
    }
}
