//! What the chair, the secretary and the hall see of a count, and typists do not.

use std::fs;

use crate::Desk;
use crate::browser::Browser;
use crate::evening::{begin, receives};
use crate::first_evening::{SOUND, certifies, lists, receives_of, small, types, with};

/// Two people type a station's protocol.
fn counted(readers: &mut [Browser; 2], station: &str, contest: &str, lines: &[(&str, &str)]) {
    receives_of(&mut readers[0], station, contest);
    for reader in readers {
        let page = reader.get(&format!("/type?station={station}&contest={contest}"));
        let mut done = types(reader, &page, lines);
        if done.status == 422 {
            done = types(reader, &done, lines);
        }
        assert_eq!(done.status, 303, "{}", done.body);
    }
}

/// Whether a page says all of this, in this order.
#[track_caller]
fn says(page: &str, all: &[&str]) {
    all.iter().fold(page, |rest, said| rest.split_once(said).unwrap_or_else(|| panic!("no `{said}` in {page}")).1);
}

#[test]
fn as_many_missing_voters_as_the_lead_can_change_the_outcome_and_one_fewer_cannot() {
    // A has 60 votes and B 39: 21 more for B are a tie.
    for (voters, said, is_open) in [
        ("20", "Their voters on the register (20) cannot change the outcome.", false),
        ("21", "Their voters (21) can still change the outcome.", true),
        ("", "It is not known whether the missing stations can change the outcome.", true),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let desk = Desk::start(folder.path(), "0");
        let mut both = small(&desk, "maslikhat", "1; A\n1; B", &format!("1; School; 200; 1\n2; Farm; {voters}; 1"));
        says(&both[1].get("/count").body, &["Stations counted: 0 of 2", "no station has reported"]);
        counted(&mut both, "1", "maslikhat", &SOUND);
        let [mut chair, mut secretary] = both;
        let lead = "A leads with 60 votes, 21 ahead of B.";
        let count = secretary.get("/count").body;
        says(&count, &["Stations counted: 1 of 2", "<td>60</td>", "<td>39</td>", lead, "not counted: 2.", said]);
        assert_eq!(count.contains("elected"), !is_open, "{count}");
        let hall = secretary.get("/hall").body;
        says(&hall, &["Preliminary", lead, said]);
        assert!(!hall.contains("elected") && !hall.contains("<a ") && !hall.contains("<form"), "{hall}");

        let page = chair.get("/close");
        says(
            &page.body,
            &["By the figures as they are: ", said, "action=\"/without\"", "value=\"maslikhat 2\" checked"],
        );
        assert_eq!(page.body.contains("id=\"could-turn\""), is_open);
        assert_eq!(chair.send(&page, "/without", &[("sheet", "maslikhat 2"), ("reason", "snow")]).status, 303);
        // Nobody waits for the station any more, and its voters are as many as before.
        says(&chair.get("/close").body, &["Stations counted: 1 of 2", said, "action=\"/close\""]);
        assert!(!secretary.get("/hall").body.contains("elected"));
        certifies(&mut chair);
        says(&secretary.get("/hall").body, &["The result of the commission", "elected", "not counted: 2."]);
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, "/reopen", &[("reason", "it came")]).status, 303);
        assert!(!secretary.get("/hall").body.contains("elected"));
    }
}

#[test]
fn a_typist_sees_no_sum_and_sends_no_form_of_another_role() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [_, mut secretary, mut typist] = begin(&desk);
    let refused = "This is for the secretary or the chair.";
    for path in ["/count", "/hall", "/close", "/without", "/sheet?station=001&contest=maslikhat", "/log"] {
        let page = typist.get(path).body;
        assert!(page.contains(refused) && !page.contains("Stations counted") && !page.contains("/count"), "{path}");
    }
    assert_eq!(typist.get("/hall/now").body, "nobody");
    let of_the_chair = "begin people slips stations strike decide certify sign accept accept-found without close reopen confirm reject";
    for (browser, forms) in [(&mut secretary, of_the_chair), (&mut typist, "send-back correct")] {
        for form in forms.split(' ') {
            let code = browser.code.clone();
            let page = browser.post(&format!("/{form}"), &[("slip", &code)]);
            assert!(page.status == 422 && page.body.contains(refused), "{form}");
        }
    }
}

#[test]
fn the_hall_stays_when_the_chair_signs_out_and_opens_nothing_else() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    assert!(Browser::new(&desk.host).get("/hall").body.contains("name=\"code\""));
    let cookie = chair.get("/hall").header("Set-Cookie").split(';').next().unwrap().to_owned();
    assert_eq!(chair.post("/leave", &[]).status, 303);
    let before = chair.get("/hall/now").body;
    receives(&mut secretary, "1");
    assert_ne!(chair.get("/hall/now").body, before);
    assert!(chair.get("/hall").body.contains("Stations counted: 0 of 1"));
    let mut hall = Browser { cookie: cookie.replace("-hall=", "="), ..Browser::new(&desk.host) };
    for page in [chair.get("/count"), hall.get("/count"), hall.get("/")] {
        assert!(page.body.contains("name=\"code\""), "{}", page.body);
    }
}

#[test]
fn nothing_is_decided_about_other_figures_than_the_page_showed() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1\n2; Club; 200; 1\n3; Farm; 9; 1");
    counted(&mut both, "1", "maslikhat", &SOUND);
    let page = both[0].get("/close");
    counted(&mut both, "2", "maslikhat", &with(&[("A", "36"), ("B", "63")]));
    let without = [("sheet", "maslikhat 3"), ("reason", "snow")];
    let stale = both[0].send(&page, "/without", &without);
    assert_eq!(stale.status, 422);
    says(&stale.body, &["The figures have changed", "B leads with 102 votes, 6 ahead of A.", "can still change"]);
    assert_eq!(both[0].send(&stale, "/without", &without).status, 303);
}

#[test]
fn a_winner_behind_against_all_is_remarked_on_before_the_decision_and_beside_the_headline() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = small(&desk, "akim", "A\nB\nAgainst all", "1; School; 200");
    counted(&mut both, "1", "custom", &[&with(&[("A", "21"), ("B", "16")])[..], &[("Against all", "62")]].concat());
    let [mut chair, _] = both;
    let said = "More votes were cast against all, 62, than for the leading candidate, A, with 21.";
    says(&chair.get("/close").body, &[said, "by no law that the program knows", "action=\"/close\""]);
    says(&chair.get("/hall").body, &[said]);
    certifies(&mut chair);
    let result = chair.get("/result/report.html").body;
    says(result.split("<article id=\"en\"").nth(1).unwrap(), &["A is elected", said, "<nav class=\"contents\""]);
}

#[test]
fn the_hall_says_that_a_lead_is_not_enough_and_adds_up_the_small_lines() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let others = ["C", "D", "E", "F", "G", "H", "I", "J", "K"];
    let mut both = small(&desk, "president", &format!("A\nB\n{}", others.join("\n")), "1; School; 200");
    let lines = [&with(&[("A", "42"), ("B", "30")])[..], &others.map(|name| (name, "3"))].concat();
    counted(&mut both, "1", "president", &lines);
    says(&both[0].get("/hall").body, &["All others</th><td>9</td>", "A leads", "there is a runoff"]);
}

#[test]
fn party_lists_of_a_maslikhat_and_several_seats_are_decided_beside_its_constituencies() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let more = [("kind2", "maslikhat-list"), ("ballot2", "A\nB"), ("kind3", "several"), ("ballot3", "A\nB\nC")];
    let fields = [&lists("maslikhat", "1; A\n1; B", "1; School; 200; 1")[..], &more, &[("checked", "yes")]].concat();
    let unfit = chair.post("/begin", &[&fields[..], &[("seats1", "2"), ("seats3", "0")]].concat()).body;
    says(
        &unfit,
        &["paper 1: the number of seats is not chosen", "paper 2: write the number", "paper 3: write the number"],
    );
    let done = chair.post("/begin", &[&fields[..], &[("seats2", "10"), ("seats3", "2")]].concat());
    assert_eq!(done.status, 303, "{}", done.body);
    let slips = chair.post("/slips", &[]).body;
    let secretary = desk.browser(slips.split("class=\"code\">").nth(2).unwrap().split('<').next().unwrap());
    let mut both = [chair, secretary];
    counted(&mut both, "1", "maslikhat-2", &SOUND);
    counted(&mut both, "1", "custom", &[&with(&[("A", "50"), ("B", "9")])[..], &[("C", "40")]].concat());
    // The quota is 9.9 votes: A has 6 whole ones, B has 3 and the larger remainder.
    says(&both[0].get("/count").body, &["The seats go to A", "6", "B", "4", "A and C are elected."]);
    let page = both[0].get("/stations");
    assert_eq!(both[0].send(&page, "/stations", &[("stations", "2; Club; 300; 1")]).status, 303);
    assert_eq!(both[0].get("/count").body.matches("Their voters (300) can still change").count(), 2);
}

#[test]
fn a_table_that_could_not_be_written_is_neither_shown_nor_certified() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    counted(&mut both, "1", "maslikhat", &SOUND);
    let [mut chair, mut secretary] = both;
    // So it is on Windows while a spreadsheet has the file open.
    let table = folder.path().join("protocols-maslikhat.csv");
    let writable = fs::metadata(&table).unwrap().permissions();
    let mut protected = writable.clone();
    protected.set_readonly(true);
    fs::set_permissions(&table, protected).unwrap();
    let again = [("station", "1"), ("contest", "maslikhat"), ("reason", "a recount")];
    assert_eq!(chair.post("/receive", &again).status, 500);
    for reader in [&mut chair, &mut secretary] {
        let page = reader.get("/type?station=1");
        assert_eq!(types(reader, &page, &with(&[("A", "39"), ("B", "60")])).status, 500);
    }
    assert_eq!(chair.post("/close", &[("slip", &desk.code)]).status, 500);
    let refused = chair.post("/certify", &[]);
    assert!(refused.status == 500 && !folder.path().join("result-1").exists(), "{}", refused.body);
    says(&refused.body, &["The votes cannot be counted:", "protocols-maslikhat.csv"]);
    assert!(!refused.body.contains("A leads"));
    fs::set_permissions(&table, writable).unwrap();
    assert_eq!(chair.post("/certify", &[]).status, 303);
    says(&chair.get("/protocol").body, &["B is elected"]);
}
