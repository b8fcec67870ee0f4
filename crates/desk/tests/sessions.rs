//! A new code ends the sessions of its owner.

use crate::Desk;
use crate::browser::{Browser, Page};
use crate::evening::begin;

fn is_signed_in(browser: &mut Browser) -> bool {
    !browser.get("/").body.contains("action=\"/enter\"")
}

fn first_code(slips: &Page) -> &str {
    slips.body.split("class=\"code\">").nth(1).unwrap().split('<').next().unwrap()
}

#[test]
fn new_code_ends_only_its_owners_session() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary, mut typist] = begin(&desk);
    let slips = chair.post("/slips", &[("person", "3")]);
    assert!(!is_signed_in(&mut typist));
    assert_eq!(typist.post("/receive", &[("station", "001"), ("contest", "maslikhat")]).status, 403);
    assert_eq!(Browser::new(&desk.host).post("/enter", &[("code", &typist.code)]).status, 403);
    assert!(is_signed_in(&mut desk.browser(first_code(&slips))));
    assert!(is_signed_in(&mut chair) && is_signed_in(&mut secretary));
}

#[test]
fn new_codes_for_everybody_keep_only_the_issuing_session() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let (mut others, mut chair) = (begin(&desk), desk.browser(&desk.code));
    chair.post("/slips", &[]);
    assert_eq!(others.each_mut().map(is_signed_in), [false; 3]);
    assert!(is_signed_in(&mut chair));
}

#[test]
fn new_code_of_the_chair_also_ends_the_printed_code() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, ..] = begin(&desk);
    let mut finder = desk.browser(&desk.code);
    let slips = chair.post("/slips", &[("person", "1")]);
    assert!(!is_signed_in(&mut finder) && is_signed_in(&mut chair));
    assert_eq!(finder.post("/enter", &[("code", &desk.code)]).status, 403);
    assert!(is_signed_in(&mut desk.browser(first_code(&slips))));
}
