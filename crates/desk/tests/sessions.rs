//! Codes, slips and sessions.

use saylau_testing::Like;

use crate::Desk;
use crate::browser::Browser;
use crate::end_to_end::{receive, set_up};

fn is_signed_in(browser: &mut Browser) -> bool {
    !browser.get("/").body.contains("action=\"/enter\"")
}

#[test]
fn new_code_ends_only_its_owners_session() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary, mut typist] = set_up(&desk);
    let slips = chair.issue_codes("3");
    assert!(!is_signed_in(&mut typist));
    assert_eq!(typist.post("/receive", &[("station", "001"), ("contest", "maslikhat")]).status, 403);
    assert_eq!(Browser::new(&desk.host).post("/enter", &[("code", &typist.code)]).status, 403);
    assert!(is_signed_in(&mut desk.browser(&slips[0])));
    assert!(is_signed_in(&mut chair) && is_signed_in(&mut secretary));
}

#[test]
fn new_codes_for_everybody_keep_only_the_issuing_session() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let (mut others, mut chair) = (set_up(&desk), desk.browser(&desk.code));
    chair.issue_codes("");
    assert_eq!(others.each_mut().map(is_signed_in), [false; 3]);
    assert!(is_signed_in(&mut chair));
}

#[test]
fn new_code_of_the_chair_also_ends_the_printed_code() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, ..] = set_up(&desk);
    let mut finder = desk.browser(&desk.code);
    let slips = chair.issue_codes("1");
    assert!(!is_signed_in(&mut finder) && is_signed_in(&mut chair));
    assert_eq!(finder.post("/enter", &[("code", &desk.code)]).status, 403);
    assert!(is_signed_in(&mut desk.browser(&slips[0])));
}

#[test]
fn slips_survive_a_reload_and_are_shown_only_to_their_issuer() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    set_up(&desk);
    let mut chair = desk.browser(&desk.code);
    let codes = chair.issue_codes("");
    assert_eq!(codes.len(), 3);
    for code in &codes {
        assert_eq!(desk.browser(code).get("/slips").codes().len(), 0);
    }
    for path in ["/slips", "/slips?lang=kk", "/slips?lang=en"] {
        assert_eq!(chair.get(path).codes(), codes, "{path}");
    }
    chair.get("/");
    let page = chair.get("/slips");
    assert!(page.codes().is_empty() && page.body.contains_like("@desk-slips-gone()"));
    assert!(is_signed_in(&mut desk.browser(&codes[2])));
}

#[test]
fn sign_in_page_does_not_echo_a_submitted_code() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, ..] = set_up(&desk);
    desk.browser(&desk.code).issue_codes("");
    let page = chair.post("/reopen", &[("reason", "a recount"), ("slip", &desk.code)]).body;
    assert!(page.contains("a recount") && !page.contains(&desk.code), "{page}");
}

#[test]
fn new_codes_need_the_code_of_the_chair() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, secretary, mut typist] = set_up(&desk);
    for (person, code) in [("3", ""), ("", secretary.code.as_str())] {
        let page = chair.post("/slips", &[("person", person), ("slip", code)]);
        assert!(page.status == 422 && page.body.contains_like("@desk-error-wrong-code()"), "{page:?}");
    }
    assert!(is_signed_in(&mut typist));
}

#[test]
fn input_is_restored_after_a_new_code_and_only_for_its_author() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary, typist] = set_up(&desk);
    receive(&mut secretary, "001");
    let code = chair.issue_codes("2").remove(0);
    let form = [("station", "001"), ("contest", "maslikhat"), ("reason", "a recount")];
    for action in ["/receive", "/send-back"] {
        for (code, is_author) in [(&code, true), (&typist.code, false)] {
            let mut browser = Browser { cookie: secretary.cookie.clone(), ..Browser::new(&desk.host) };
            let locked = browser.post(action, &form);
            assert!(locked.body.contains_like("@desk-sign-in-kept()"), "{locked:?}");
            let page = browser.send(&locked, "/enter", &[("code", code)]);
            assert_eq!(page.body.contains("name=\"reason\" value=\"a recount\""), is_author, "{action}: {page:?}");
        }
    }
    // After signing out there is no author, so nothing is promised.
    secretary.post("/leave", &[]);
    assert!(!secretary.post("/receive", &form).body.contains_like("@desk-sign-in-kept()"));
}
