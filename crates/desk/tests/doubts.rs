//! Questions about names and figures are asked in the desk's own terms, and each has an answer.

use std::path::Path;

use saylau_job::{Election, Input};
use saylau_testing::Like;

use crate::Desk;
use crate::browser::Browser;
use crate::end_to_end::receive;
use crate::lot::assert_results_verify;
use crate::scenarios::{
    CONSISTENT, close_and_certify, consistent_with, set_up_small, set_up_with, setup_fields, submit_entry,
};

/// Receives a protocol and types it twice, whatever its anomalies.
fn count(both: &mut [Browser; 2], station: &str, lines: &[(&str, &str)]) {
    receive(&mut both[1], station);
    for user in both {
        let page = user.get(&format!("/type?station={station}"));
        let done = submit_entry(user, &page, lines);
        assert!(done.status == 303 || submit_entry(user, &done, lines).status == 303, "{done:?}");
    }
}

/// Asserts that the result verifies, and that `saylau certify` has no question either.
fn assert_certified(folder: &Path) {
    assert_results_verify(folder, 1);
    Election::stored(Input::path(folder)).certify().unwrap();
}

#[test]
fn setup_asks_about_look_alike_names_and_stations() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let form = setup_fields("maslikhat", "1; Қ. Ахметов\n1; К. Ахметов", "001; School; 200; 1\n1; Club; 200; 1");
    let page = desk.browser(&desk.code).post("/begin", &[&form[..], &[("checked", "yes")]].concat());
    for question in ["@desk-setup-alike(one=Қ. Ахметов, other=К. Ахметов)", "@ask-lookalike-names(names=“001”, “1”)"]
    {
        assert!(page.status == 200 && page.body.contains_like(question), "{question}: {page:?}");
    }
    let answers = [("answered", "name=К. Ахметов"), ("answered", "names-alike=places")];
    let mut both = set_up_with(&desk, &[&form[..], &answers].concat());
    for (station, [one, other]) in [("001", ["60", "39"]), ("1", ["55", "44"])] {
        count(&mut both, station, &[&CONSISTENT[..6], &[("Қ. Ахметов", one), ("К. Ахметов", other)]].concat());
    }
    close_and_certify(&mut both[0]);
    assert!(both[0].get("/protocol").body.contains_like("@headline-elected(option=Қ. Ахметов)"));
    assert_certified(folder.path());
}

#[test]
fn chair_answers_the_questions_of_the_count() {
    let zeros = [("issued", "0"), ("unused", "200"), ("in_boxes", "0"), ("invalid", "0"), ("A", "0"), ("B", "0")];
    let other = [("A", "55"), ("B", "44")];
    let cases: [(&str, &[_], &str); 4] = [
        ("2", &zeros, "@ask-station-of-zeros(name=2, voters=200)"),
        ("001", &other, "@ask-lookalike-names()"),
        ("Test", &other, "@ask-flagged-rows()"),
        ("2", &[("invalid", ""), ("A", "30"), ("B", "20")], "@ask-mostly-invalid()"),
    ];
    for (station, change, question) in cases {
        let folder = tempfile::tempdir().unwrap();
        let desk = Desk::start(folder.path(), "0");
        let mut both = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
        assert_eq!(both[0].post("/stations", &[("stations", &format!("{station}; Club; 200; 1"))]).status, 303);
        count(&mut both, "1", &CONSISTENT);
        count(&mut both, station, &consistent_with(change));
        let [chair, secretary] = &mut both;
        assert!(secretary.get("/count").body.contains_like("@desk-count-stations(counted=2, total=2)"), "{question}");
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, "/close", &[]).status, 303);
        let page = chair.post("/certify", &[]);
        assert!(page.body.contains_like("@desk-error-unanswered()") && page.body.contains_like(question), "{page:?}");
        assert!(["--confirm", ".csv", ".toml"].iter().all(|term| !page.body.contains(term)), "{page:?}");
        assert_eq!(secretary.send(&page, "/answer", &[]).status, 422);
        assert_eq!(chair.send(&page, "/answer", &[]).status, 303);
        assert_eq!(chair.post("/certify", &[]).status, 303, "{question}");
        assert!(chair.get("/log").body.contains_like(question));
        assert_certified(folder.path());
    }
}
