//! The standings: what the commission and the hall see, and typists do not.

use std::fs;

use saylau_job::{Election, Input};
use saylau_tally::Kind;
use saylau_testing::{Like, assert_in_order};

use crate::Desk;
use crate::browser::Browser;
use crate::end_to_end::{receive, set_up};
use crate::scenarios::{
    CONSISTENT, close_and_certify, consistent_with, receive_contest, set_up_small, set_up_with, setup_fields,
    submit_entry,
};

/// Receives a protocol and has both users type it.
fn count_station(typists: &mut [Browser; 2], station: &str, contest: &str, lines: &[(&str, &str)]) {
    receive_contest(&mut typists[0], station, contest);
    for user in typists {
        let page = user.get(&format!("/type?station={station}&contest={contest}"));
        let mut done = submit_entry(user, &page, lines);
        if done.status == 422 {
            done = submit_entry(user, &done, lines);
        }
        assert_eq!(done.status, 303, "{}", done.body);
    }
}

#[test]
fn outcome_is_open_while_missing_voters_reach_the_lead() {
    // A has 60 votes and B 39, so 21 more for B make a tie.
    for (voters, text, is_open) in [
        ("20", "@desk-count-cannot-change(voters=20)", false),
        ("21", "@desk-count-can-change(voters=21)", true),
        ("", "@desk-count-unknown()", true),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let desk = Desk::start(folder.path(), "0");
        let mut both =
            set_up_small(&desk, "maslikhat", "1; A\n1; B", &format!("1; School; 200; 1\n2; Farm; {voters}; 1"));
        assert_in_order(
            &both[1].get("/count").body,
            &["@desk-count-stations(counted=0, total=2)", "@leads-not-reported()"],
        );
        count_station(&mut both, "1", "maslikhat", &CONSISTENT);
        let [mut chair, mut secretary] = both;
        let lead = "@leads(leader=A, votes=60, ahead=21, second=B)";
        let count = secretary.get("/count").body;
        assert_in_order(
            &count,
            &[
                "@desk-count-stations(counted=1, total=2)",
                "<td>60</td>",
                "<td>39</td>",
                lead,
                "@desk-count-missing-one(station=No. 2)",
                text,
            ],
        );
        assert_eq!(count.contains("elected"), !is_open, "{count}");
        let hall = secretary.get("/hall").body;
        assert_in_order(&hall, &["Preliminary", lead, text]);
        assert!(!hall.contains("elected") && !hall.contains("<a ") && !hall.contains("<form"), "{hall}");

        let page = chair.get("/close");
        assert_in_order(
            &page.body,
            &["@desk-count-current-outcome()", text, "action=\"/without\"", "value=\"maslikhat 2\" checked"],
        );
        assert_eq!(page.body.contains("id=\"could-turn\""), is_open);
        assert_eq!(chair.send(&page, "/without", &[("sheet", "maslikhat 2"), ("reason", "snow")]).status, 303);
        // The station is no longer expected, but its voters could still matter.
        assert_in_order(
            &chair.get("/close").body,
            &["@desk-count-stations(counted=1, total=2)", text, "action=\"/close\""],
        );
        assert!(!secretary.get("/hall").body.contains("elected"));
        close_and_certify(&mut chair);
        assert_in_order(
            &secretary.get("/hall").body,
            &["Certified result", "elected", "@desk-count-missing-one(station=No. 2)"],
        );
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, "/reopen", &[("reason", "it came")]).status, 303);
        assert!(!secretary.get("/hall").body.contains("elected"));
    }
}

#[test]
fn roles_restrict_pages_and_forms() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [_, mut secretary, mut typist] = set_up(&desk);
    let refused = "@desk-error-forbidden()";
    for path in ["/count", "/hall", "/close", "/without", "/sheet?station=001&contest=maslikhat", "/log"] {
        let page = typist.get(path).body;
        assert!(
            page.contains_like(refused) && !page.contains_like("@desk-count-stations()") && !page.contains("/count"),
            "{path}"
        );
    }
    assert_eq!(typist.get("/hall/now").body, "nobody");
    let of_the_chair =
        "begin people slips stations strike decide certify sign accept accept-found without close reopen";
    for (browser, forms) in [(&mut secretary, of_the_chair), (&mut typist, "send-back correct withdraw confirm reject")]
    {
        for form in forms.split(' ') {
            let code = browser.code.clone();
            let page = browser.post(&format!("/{form}"), &[("slip", &code)]);
            assert!(page.status == 422 && page.body.contains_like(refused), "{form}");
        }
    }
}

#[test]
fn hall_session_is_separate_and_limited() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    assert!(Browser::new(&desk.host).get("/hall").body.contains("name=\"code\""));
    let cookie = chair.get("/hall").header("Set-Cookie").split(';').next().unwrap().to_owned();
    assert_eq!(chair.post("/leave", &[]).status, 303);
    let before = chair.get("/hall/now").body;
    receive(&mut secretary, "1");
    assert_ne!(chair.get("/hall/now").body, before);
    assert!(chair.get("/hall").body.contains_like("@desk-count-stations(counted=0, total=1)"));
    let mut hall = Browser { cookie: cookie.replace("-hall=", "="), ..Browser::new(&desk.host) };
    for page in [chair.get("/count"), hall.get("/count"), hall.get("/")] {
        assert!(page.body.contains("name=\"code\""), "{}", page.body);
    }
}

#[test]
fn form_with_stale_figures_is_rejected() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1\n2; Club; 200; 1\n3; Farm; 9; 1");
    count_station(&mut both, "1", "maslikhat", &CONSISTENT);
    let page = both[0].get("/close");
    count_station(&mut both, "2", "maslikhat", &consistent_with(&[("A", "36"), ("B", "63")]));
    let without = [("sheet", "maslikhat 3"), ("reason", "snow")];
    let stale = both[0].send(&page, "/without", &without);
    assert_eq!(stale.status, 422);
    assert_in_order(
        &stale.body,
        &[
            "@desk-error-figures-changed()",
            "@leads(leader=B, votes=102, ahead=6, second=A)",
            "@desk-count-can-change()",
        ],
    );
    assert_eq!(both[0].send(&stale, "/without", &without).status, 303);
}

#[test]
fn winner_behind_against_all_is_flagged() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = set_up_small(&desk, "akim", "A\nB\nAgainst all", "1; School; 200");
    count_station(
        &mut both,
        "1",
        "akim",
        &[&consistent_with(&[("A", "21"), ("B", "16")])[..], &[("Against all", "62")]].concat(),
    );
    let [mut chair, _] = both;
    let text = "@step-against-all-leads(votes=62, option=A, option_votes=21)";
    assert_in_order(&chair.get("/close").body, &[text, "action=\"/close\""]);
    assert_in_order(&chair.get("/hall").body, &[text]);
    close_and_certify(&mut chair);
    let result = chair.get("/result/report.html").body;
    assert_in_order(
        result.split("<article id=\"en\"").nth(1).unwrap(),
        &["A is elected", text, "<nav class=\"contents\""],
    );
}

#[test]
fn hall_shows_runoff_and_sums_minor_candidates() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let others = ["C", "D", "E", "F", "G", "H", "I", "J", "K"];
    let mut both = set_up_small(&desk, "president", &format!("A\nB\n{}", others.join("\n")), "1; School; 200");
    let lines = [&consistent_with(&[("A", "42"), ("B", "30")])[..], &others.map(|name| (name, "3"))].concat();
    count_station(&mut both, "1", "president", &lines);
    assert_in_order(
        &both[0].get("/hall").body,
        &["All others</th><td>9</td>", "@leads(leader=A)", "@desk-hall-runoff()"],
    );
}

#[test]
fn three_contests_are_counted_together() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let more = [("kind2", "maslikhat-list"), ("ballot2", "A\nB"), ("kind3", "several"), ("ballot3", "A\nB\nC")];
    let fields =
        [&setup_fields("maslikhat", "1; A\n1; B", "1; School; 200; 1")[..], &more, &[("checked", "yes")]].concat();
    let unfit = chair.post("/begin", &[&fields[..], &[("seats1", "2"), ("seats3", "0")]].concat()).body;
    assert_in_order(
        &unfit,
        &["@desk-setup-fixed-seats(ballot=1)", "@desk-setup-no-seats(ballot=2)", "@desk-setup-no-seats(ballot=3)"],
    );
    let done = chair.post("/begin", &[&fields[..], &[("seats2", "10"), ("seats3", "2")]].concat());
    assert_eq!(done.status, 303, "{}", done.body);
    let slips = chair.issue_codes("");
    let secretary = desk.browser(&slips[1]);
    let mut both = [chair, secretary];
    count_station(&mut both, "1", "maslikhat-2", &CONSISTENT);
    count_station(
        &mut both,
        "1",
        "custom",
        &[&consistent_with(&[("A", "50"), ("B", "9")])[..], &[("C", "40")]].concat(),
    );
    // The quota is 9.9 votes. A has 6 full quotas, and B has 3 and the larger remainder.
    assert_in_order(
        &both[0].get("/count").body,
        &["@outcome-seats(list=A[..](6) and B[..](4))", "@outcome-elected(options=A and C, options-plural=other)"],
    );
    assert!(!both[0].get("/count").body.contains("election.toml"));
    let page = both[0].get("/stations");
    assert_eq!(both[0].send(&page, "/stations", &[("stations", "2; Club; 300; 1")]).status, 303);
    assert_eq!(both[0].get("/count").body.count_like("@desk-count-can-change(voters=300)"), 2);
}

#[test]
fn setup_rejects_contest_without_a_rule() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    // The voters did not elect akims then.
    let mut fields = [&setup_fields("akim", "A\nB", "1; School; 200")[..], &[("checked", "yes")]].concat();
    fields[1] = ("date", "2020-12-20");
    let page = desk.browser(&desk.code).post("/begin", &fields);
    assert_eq!(page.status, 422);
    assert!(page.body.contains_like("@desk-setup-no-rule(ballot=1)") && !page.body.contains("--law"), "{}", page.body);
}

#[test]
fn stale_table_is_neither_shown_nor_certified() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    count_station(&mut both, "1", "maslikhat", &CONSISTENT);
    let [mut chair, mut secretary] = both;
    // Simulate Windows while a spreadsheet has the file open.
    let table = folder.path().join("protocols-maslikhat.csv");
    let writable = fs::metadata(&table).unwrap().permissions();
    let mut protected = writable.clone();
    protected.set_readonly(true);
    fs::set_permissions(&table, protected).unwrap();
    let again = [("station", "1"), ("contest", "maslikhat"), ("reason", "a recount")];
    assert_eq!(chair.post("/receive", &again).status, 500);
    for user in [&mut chair, &mut secretary] {
        let page = user.get("/type?station=1");
        assert_eq!(submit_entry(user, &page, &consistent_with(&[("A", "39"), ("B", "60")])).status, 500);
    }
    assert_eq!(chair.post("/close", &[("slip", &desk.code)]).status, 500);
    let refused = chair.post("/certify", &[]);
    assert!(refused.status == 500 && !folder.path().join("result-1").exists(), "{}", refused.body);
    assert_in_order(&refused.body, &["@desk-count-failed()", "protocols-maslikhat.csv"]);
    assert!(!refused.body.contains_like("@leads(leader=A)"));
    fs::set_permissions(&table, writable).unwrap();
    assert_eq!(chair.post("/certify", &[]).status, 303);
    assert_in_order(&chair.get("/protocol").body, &["B is elected"]);
}

#[test]
fn every_type_with_a_rule_is_decided_as_by_the_command() {
    let (tied, ahead) = (&[("A", "45"), ("B", "45"), ("C", "19")][..], &[("A", "60"), ("B", "30"), ("C", "19")][..]);
    let types = [
        ("akim", Kind::Akim, &[][..], tied, "runoff"),
        ("maslikhat", Kind::Maslikhat, &[("confirm", "lists-or-people")], tied, "runoff"),
        ("maslikhat-list", Kind::Maslikhat, &[("seats", "7")], ahead, "seats"),
        ("kurultai-list", Kind::KurultaiList, &[], ahead, "seats"),
        ("president", Kind::President, &[], tied, "runoff"),
        ("referendum", Kind::Referendum, &[], &[("Yes", "53"), ("No", "56")], "not-adopted"),
        ("several", Kind::Custom, &[("rule", "plurality"), ("seats", "1")], ahead, "elected"),
    ];
    let outcome = |result: &std::path::Path| {
        let record: serde_json::Value = serde_json::from_slice(&fs::read(result.join("record.json")).unwrap()).unwrap();
        record["results"][0]["determinations"][0]["outcome"].clone()
    };
    for (name, kind, options, votes, expected) in types {
        let (folder, other) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let desk = Desk::start(folder.path(), "0");
        let (names, figures): (Vec<_>, Vec<_>) = votes.iter().copied().unzip();
        let (prefix, station) = if name == "maslikhat" { ("1; ", "1; School; 200; 1") } else { ("", "1; School; 200") };
        let ballot = names.iter().map(|name| format!("{prefix}{name}")).collect::<Vec<_>>().join("\n");
        let seats = options.iter().filter(|(key, _)| *key == "seats").map(|(_, seats)| ("seats1", *seats));
        let mut both =
            set_up_with(&desk, &setup_fields(name, &ballot, station).into_iter().chain(seats).collect::<Vec<_>>());
        let accounts = consistent_with(&[("issued", "110"), ("unused", "90"), ("in_boxes", "110")]);
        count_station(&mut both, "1", kind.name(), &[&accounts[..6], votes].concat());
        close_and_certify(&mut both[0]);

        let (table, out) = (other.path().join("votes.csv"), other.path().join("out"));
        fs::write(&table, format!("station,voters,invalid,{}\n1,200,1,{}\n", names.join(","), figures.join(",")))
            .unwrap();
        let election = Election::new(kind, "2026-12-20".parse().unwrap()).ballots(Input::path(&table));
        let election = options.iter().fold(election, |election, (key, value)| election.option(key, value));
        election.option("provisional", "yes").certify().unwrap().write_to(&out).unwrap();
        assert_eq!(outcome(&folder.path().join("result-1")), outcome(&out), "{name}");
        assert_eq!(outcome(&out)["kind"], expected, "{name}");
    }
}
