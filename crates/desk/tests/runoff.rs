//! A runoff is counted in the folder of its first round, and its result continues that round's.

use saylau_record::record::read_record_at;
use saylau_testing::Like;

use crate::Desk;
use crate::browser::{Browser, Page};
use crate::lot::assert_results_verify;
use crate::replacement::first_result;
use crate::scenarios::{CONSISTENT, close_and_certify, enter_protocol, set_up_small, set_up_with, setup_fields};

fn count(both: &mut [Browser; 2], [station, contest]: [&str; 2], votes: &[(&str, &str)]) {
    let done = both[1].post("/receive", &[("station", station), ("contest", contest)]);
    assert_eq!(done.status, 303, "{}", done.body);
    for user in both {
        enter_protocol(user, &format!("{station}&contest={contest}"), &[&CONSISTENT[..6], votes].concat());
    }
}

fn submit(chair: &mut Browser, action: &str, fields: &[(&str, &str)]) -> Page {
    let page = chair.get("/close");
    chair.send(&page, action, fields)
}

#[test]
fn runoff_is_started_counted_and_corrected() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = set_up_small(&desk, "president", "A\nB\nC\nAgainst all", "1; School; 200");
    count(&mut both, ["1", "president"], &[("A", "20"), ("B", "35"), ("C", "40"), ("Against all", "4")]);
    close_and_certify(&mut both[0]);
    let early = submit(&mut both[0], "/runoff", &[("date", "2026-12-20")]);
    assert!(early.body.contains_like("@desk-error-runoff-date()"), "{early:?}");
    assert_eq!(both[0].post("/runoff", &[("date", "2027-01-03")]).status, 422, "it needs the code");
    assert_eq!(submit(&mut both[0], "/runoff", &[("date", "2027-01-03")]).status, 303);

    // The runoff is held weeks later, after a restart.
    let code = both[1].code.clone();
    drop(desk);
    let desk = Desk::start(folder.path(), "0");
    let mut both = [desk.browser(&desk.code), desk.browser(&code)];
    assert!(both[1].get("/").body.contains_like("@desk-board-counted(counted=0, total=1)"));
    assert!(both[1].get("/count").body.contains_like("@desk-count-stations(counted=0, total=1)"));
    let blank = both[1].get("/blank").body;
    assert!(blank.contains("2027-01-03") && !blank.contains("2026-12-20") && !blank.contains(">A<"), "{blank}");
    let late = both[1].post("/receive", &[("station", "1"), ("contest", "president"), ("reason", "a recount")]);
    assert!(late.body.contains_like("@desk-error-round-over()"), "{late:?}");
    count(&mut both, ["1", "president-2"], &[("B", "55"), ("C", "41"), ("Against all", "3")]);
    let [chair, secretary] = &mut both;
    assert_eq!(submit(chair, "/close", &[]).status, 303);
    assert!(!chair.get("/close").body.contains_like("@desk-result-outdated()"));
    assert_eq!(submit(chair, "/reopen", &[("reason", "closed too soon")]).status, 303);
    close_and_certify(chair);
    assert!(chair.get("/protocol").body.contains_like("@headline-elected(option=B)"));
    let page = chair.get("/close").body;
    assert!(!page.contains("action=\"/runoff\"") && !page.contains("href=\"/changes\""), "{page}");
    let record = |number| read_record_at(&folder.path().join(format!("result-{number}"))).unwrap();
    assert_eq!((record(2).continues(), &record(2).replaces), (Some(&record(1).sha256().unwrap()), &None));

    let page = secretary.get("/correct?station=1");
    let done = secretary.send(&page, "/correct", &[("line", "on_list"), ("new", "201"), ("reason", "act 7")]);
    assert_eq!(done.status, 303, "{}", done.body);
    let page = chair.get("/correct");
    assert_eq!(chair.send(&page, "/confirm", &[]).status, 303);
    assert_eq!(submit(chair, "/certify", &[]).status, 303);
    assert_eq!((record(3).continues(), record(3).replaces), (None, Some(record(2).sha256().unwrap())));
    assert_eq!(chair.get("/changes").status, 200);
    assert_results_verify(folder.path(), 3);
}

#[test]
fn only_undecided_constituencies_vote_again() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut form = setup_fields("maslikhat", "1; A\n1; B\n2; C\n2; D\n2; E", "1; School; 200; 1\n2; Club; 200; 2");
    // Until 2004, a seat in a maslikhat needed a majority.
    form.insert(0, ("date", "2003-09-20"));
    let mut both = set_up_with(&desk, &form);
    count(&mut both, ["1", "maslikhat"], &[("A", "60"), ("B", "39")]);
    count(&mut both, ["2", "maslikhat"], &[("C", "40"), ("D", "35"), ("E", "24")]);
    close_and_certify(&mut both[0]);
    assert_eq!(submit(&mut both[0], "/reopen", &[("reason", "a complaint")]).status, 303);
    close_and_certify(&mut both[0]);
    assert_eq!(submit(&mut both[0], "/runoff", &[("date", "2003-10-05")]).status, 303);
    assert!(both[1].get("/").body.contains_like("@desk-board-counted(counted=0, total=1)"));
    assert!(both[1].get("/receive?station=1").body.contains_like("@desk-error-round-over()"));
    count(&mut both, ["2", "maslikhat-2"], &[("C", "44"), ("D", "55")]);
    close_and_certify(&mut both[0]);
    assert!(both[0].get("/hall").body.contains_like("@headline-elected(option=D)"));
    assert_results_verify(folder.path(), 3);
}

#[test]
fn decided_election_has_no_runoff() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, _] = first_result(&desk, &["1", "2"]);
    let page = chair.post("/runoff", &[("date", "2027-01-03"), ("slip", &desk.code)]).body;
    assert!(page.contains_like("@desk-error-no-runoff()") && !page.contains("action=\"/runoff\""), "{page}");
}
