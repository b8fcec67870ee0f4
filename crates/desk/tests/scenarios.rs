//! Common situations on election night, and the helpers for small elections.

use std::fs;

use saylau_testing::Like;

use crate::Desk;
use crate::browser::{Browser, Page};
use crate::end_to_end::{figures, receive, set_up};

/// Sets up one contest, and returns the chair and the secretary.
pub(crate) fn set_up_small(desk: &Desk, kind: &str, ballot: &str, stations: &str) -> [Browser; 2] {
    set_up_with(desk, &setup_fields(kind, ballot, stations))
}

pub(crate) fn set_up_with(desk: &Desk, form: &[(&str, &str)]) -> [Browser; 2] {
    let mut chair = desk.browser(&desk.code);
    let done = chair.post("/begin", &[form, &[("checked", "yes")]].concat());
    assert_eq!(done.status, 303, "{}", done.body);
    let slips = chair.issue_codes("");
    let second = &slips[1];
    [chair, desk.browser(second)]
}

pub(crate) fn setup_fields<'a>(kind: &'a str, ballot: &'a str, stations: &'a str) -> Vec<(&'a str, &'a str)> {
    let people = [("chair", "Aigul"), ("secretary", "Bolat"), ("typists", "Elena")];
    let election = [("title", "Town"), ("date", "2026-12-20"), ("kind1", kind), ("ballot1", ballot)];
    [&election[..], &[("stations", stations)], &people].concat()
}

/// Submits the entry form of `page` with these lines.
pub(crate) fn submit_entry(user: &mut Browser, page: &Page, lines: &[(&str, &str)]) -> Page {
    let lines: Vec<(String, &str)> = lines.iter().map(|(line, figure)| (format!("line {line}"), *figure)).collect();
    let lines: Vec<(&str, &str)> = lines.iter().map(|(line, figure)| (line.as_str(), *figure)).collect();
    user.send(page, "/type", &lines)
}

/// A consistent protocol: 200 voters, 100 ballots, 1 invalid, A 60 and B 39.
pub(crate) const CONSISTENT: [(&str, &str); 8] = [
    ("on_list", "200"),
    ("received", "200"),
    ("issued", "100"),
    ("unused", "100"),
    ("in_boxes", "100"),
    ("invalid", "1"),
    ("A", "60"),
    ("B", "39"),
];

pub(crate) fn consistent_with(change: &[(&'static str, &'static str)]) -> Vec<(&'static str, &'static str)> {
    let changed = |(line, figure): (&'static str, &'static str)| {
        let other = change.iter().find(|(changed, _)| *changed == line);
        (line, other.map_or(figure, |(_, figure)| *figure))
    };
    CONSISTENT.into_iter().map(changed).collect()
}

pub(crate) fn enter_protocol(user: &mut Browser, station: &str, lines: &[(&str, &str)]) {
    let page = user.get(&format!("/type?station={station}"));
    let done = submit_entry(user, &page, lines);
    assert_eq!(done.status, 303, "{}", done.body);
}

pub(crate) fn close_and_certify(chair: &mut Browser) {
    for action in ["/close", "/certify"] {
        let page = chair.get("/close");
        let done = chair.send(&page, action, &[]);
        assert_eq!(done.status, 303, "{}", done.body);
    }
}

#[test]
fn missing_stations_are_accepted_together_and_reported() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let stations = "001; School; 200; 1\n002; Club; 2500; 1\n003; Theatre; 900; 1";
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B", stations);
    receive(&mut secretary, "001");
    for user in [&mut chair, &mut secretary] {
        enter_protocol(user, "001", &CONSISTENT);
    }
    let page = chair.get("/close");
    assert!(page.body.contains_like("@desk-close-missing(count=2)"), "{}", page.body);
    let unseen = chair.send(&page, "/without", &[("all", "3"), ("reason", "the bridge is gone")]);
    assert_eq!(unseen.status, 422, "the list has changed since the page was loaded");
    assert!(unseen.body.contains("value=\"the bridge is gone\""), "the reason is kept");
    assert_eq!(chair.send(&page, "/without", &[("all", "2"), ("reason", "the bridge is gone")]).status, 303);
    close_and_certify(&mut chair);
    let text = "@decided-without(counted=1, stations=3, list=002 (2,500 voters), 003 (900 voters), counted-plural=one)";
    let result = chair.get("/result/report.html").body;
    let head = result.split("<article id=\"en\"").nth(1).unwrap().split("<nav class=\"contents\"").next().unwrap();
    assert!(head.contains_like(text) && head.contains_like("@decided-could-turn()"), "{head}");
    assert!(!result.contains_like("@expected-all-in()"));
    assert!(chair.get("/protocol").body.contains_like(text));
}

#[test]
fn constituency_without_protocols_can_be_accepted() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let stations = "001; School; 200; 1\n002; Club; 200; 2";
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B\n2; C\n2; D", stations);
    receive(&mut secretary, "001");
    for user in [&mut chair, &mut secretary] {
        enter_protocol(user, "001", &CONSISTENT);
    }
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/without", &[("all", "1"), ("reason", "burnt")]).status, 303);
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/close", &[]).status, 303);
    let page = chair.get("/close");
    let stopped = chair.send(&page, "/certify", &[]);
    assert!(stopped.status == 422 && stopped.body.contains("action=\"/accept-found\""), "{}", stopped.body);
    assert_eq!(chair.send(&stopped, "/accept-found", &[("reason", "new elections there")]).status, 303);
    let page = chair.get("/close");
    let done = chair.send(&page, "/certify", &[]);
    assert_eq!(done.status, 303, "{}", done.body);
    let result = chair.get("/result/report.html").body;
    assert!(result.contains_like("@decided-accepted(list=@finding-constituency-without-stations.heading())"));
}

#[test]
fn duplicate_figures_are_flagged() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] =
        set_up_small(&desk, "maslikhat", "1; A\n1; B", "003; School; 200; 1\n004; Club; 180; 1");
    for station in ["003", "004"] {
        receive(&mut secretary, station);
        for user in [&mut chair, &mut secretary] {
            let page = user.get(&format!("/type?station={station}"));
            let done = submit_entry(user, &page, &CONSISTENT);
            if station == "003" {
                assert_eq!(done.status, 303);
                continue;
            }
            assert!(done.body.contains_like("@desk-anomaly-duplicate(station=003)"), "{}", done.body);
            assert!(
                done.body.contains_like("@desk-anomaly-voters-differ(listed=200, registered=180)"),
                "{}",
                done.body
            );
            assert_eq!(submit_entry(user, &done, &CONSISTENT).status, 303, "only one confirmation is needed");
        }
    }
    for page in ["/", "/close"] {
        assert!(chair.get(page).body.contains_like("@desk-anomaly-duplicate(station=003)"), "{page}");
    }
}

#[test]
fn small_growth_of_voter_list_is_not_flagged() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 1251; 1");
    receive(&mut secretary, "1");
    let page = chair.get("/type?station=1");
    let prompt = submit_entry(&mut chair, &page, &consistent_with(&[("on_list", "1388")]));
    assert!(
        prompt.body.contains_like("@desk-anomaly-voters-differ(listed=1,388, registered=1,251)"),
        "{}",
        prompt.body
    );
    assert_eq!(submit_entry(&mut chair, &prompt, &consistent_with(&[("on_list", "1270")])).status, 303);
}

#[test]
fn each_new_anomaly_needs_confirmation() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    receive(&mut secretary, "1");
    let page = chair.get("/type?station=1");
    let prompt = submit_entry(&mut chair, &page, &consistent_with(&[("invalid", "2")]));
    assert!(
        prompt.status == 422 && prompt.body.contains_like("@finding-boxes-not-accounted(accounted=101)"),
        "{}",
        prompt.body
    );
    let again = submit_entry(&mut chair, &prompt, &consistent_with(&[("A", "160")]));
    assert!(
        again.status == 422 && again.body.contains_like("@finding-boxes-not-accounted(accounted=200)"),
        "{}",
        again.body
    );
    assert_eq!(submit_entry(&mut chair, &again, &CONSISTENT).status, 303);

    // An empty account line cannot be cross-checked, so it gets a warning.
    let page = secretary.get("/type?station=1");
    let prompt = submit_entry(&mut secretary, &page, &consistent_with(&[("invalid", ""), ("A", "40")]));
    assert!(
        prompt.status == 422 && prompt.body.contains_like("@desk-error-missing-figure(line=@account-invalid())"),
        "{}",
        prompt.body
    );
}

#[test]
fn unusual_figures_need_confirmation() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    receive(&mut secretary, "1");
    let page = chair.get("/type?station=1");
    let many = [("invalid", "9"), ("A", "52")];
    let none = [("issued", "0"), ("unused", "200"), ("in_boxes", "0"), ("invalid", "0"), ("A", "0"), ("B", "0")];
    let more =
        [("on_list", ""), ("received", "300"), ("issued", "300"), ("unused", "0"), ("in_boxes", "300"), ("A", "260")];
    for (change, text) in [
        (&many[..], "@desk-anomaly-many-invalid(invalid=9, ballots=100)"),
        (&none, "@desk-anomaly-no-ballots()"),
        (&more, "@desk-anomaly-more-ballots(ballots=300, registered=200)"),
    ] {
        let prompt = submit_entry(&mut chair, &page, &consistent_with(change));
        assert!(prompt.status == 422 && prompt.body.contains_like(text), "{text}: {}", prompt.body);
    }
}

#[test]
fn setup_is_reviewed_and_can_be_edited() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let unfit = chair.post("/begin", &setup_fields("president", "1; A\n1; B", "1; School; 900; 1"));
    assert!(
        unfit.status == 422
            && unfit.body.contains_like("@kind-is-nationwide()")
            && !unfit.body.contains("election.toml")
    );
    let stations = "1; School; 900; 1\n2; Club; 700; 1\nTotal\t\t1600\t1";
    let shown = chair.post("/begin", &setup_fields("maslikhat", "1; A\n1; B", stations));
    assert!(shown.status == 200 && shown.body.contains_like("@desk-setup-is-sum(station=Total)"));
    assert!(!folder.path().join("election.toml").exists(), "nothing is saved yet");
    let back =
        chair.post("/begin", &[&setup_fields("maslikhat", "1; A\n1; B", stations)[..], &[("checked", "no")]].concat());
    assert!(back.body.contains("2; Club; 700; 1"), "the input is kept for editing");
    let go = |stations| [&setup_fields("maslikhat", "1; A\n1; B", stations)[..], &[("checked", "yes")]].concat();
    assert_eq!(chair.post("/begin", &go(stations)).status, 303);
    assert!(chair.get("/begin").body.contains("2; Club; 700; 1"), "the setup can be edited");
    assert_eq!(chair.post("/begin", &go("1; School; 900; 1\n2; Club; 700; 1")).status, 303);
    receive(&mut chair, "1");
    assert_eq!(chair.post("/begin", &go("1; School; 900; 1")).status, 422, "a paper has arrived");

    // Add a forgotten station, and a row of totals by mistake.
    let page = chair.get("/stations");
    let wrong = chair.send(&page, "/stations", &[("stations", "4; Library; 300; 7")]);
    assert!(
        wrong.body.contains_like("@desk-setup-at-station(line=1, problem=@desk-setup-no-constituency(constituency=7))"),
        "{}",
        wrong.body
    );
    let more = "4; Library; 300; 1\nTotal; ; 1900; 1";
    assert_eq!(chair.send(&page, "/stations", &[("stations", more)]).status, 303);
    // Only added stations can be removed. Otherwise the result would not report a missing one.
    for (station, status) in [("2", 422), ("Total", 303)] {
        let page = chair.get("/stations");
        let struck = chair.send(&page, "/strike", &[("station", station), ("reason", "a line of totals")]);
        assert_eq!(struck.status, status, "{station}");
    }
    let register = fs::read_to_string(folder.path().join("stations.csv")).unwrap();
    assert_eq!(register, "station,name,voters,constituency\n1,School,900,1\n2,Club,700,1\n4,Library,300,1\n");
    assert!(chair.get("/").body.contains_like("@desk-board-in(received=1, total=3)"));
}

#[test]
fn locked_screen_restores_the_form() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let port = desk.port();
    drop(desk);
    // Half an hour passes.
    let db = rusqlite::Connection::open(folder.path().join("evening.db")).unwrap();
    assert_eq!(db.execute("UPDATE session SET used = used - 1860", []).unwrap(), 1);
    drop(db);
    let desk = Desk::start(folder.path(), &port);
    // Background updates continue, but do not unlock the screen.
    assert_eq!(chair.request("GET /now HTTP/1.1\r\nX-Follow: yes\r\n", "").body, "0");
    let sign_in_page = chair.post("/begin", &setup_fields("maslikhat", "1; A\n1; B", "1; School; 200; 1"));
    assert!(
        sign_in_page.status == 403 && sign_in_page.body.contains_like("@desk-sign-in-kept()"),
        "{}",
        sign_in_page.body
    );
    let there = chair.send(&sign_in_page, "/enter", &[("code", &desk.code)]);
    assert!(there.status == 200 && there.body.contains("1; School; 200; 1"), "{}", there.body);
}

#[test]
fn wrong_codes_are_limited_per_user() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, _] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    let mut anonymous = Browser::new(&desk.host);
    for _ in 0..5 {
        anonymous.post("/enter", &[("code", "AAAA-AAAA-AAAA")]);
    }
    // The chair is limited only by the chair's own wrong codes.
    let page = chair.get("/people");
    assert_eq!(page.status, 200);
    let page = chair.get("/close");
    let one = [("all", "1"), ("reason", "burnt")];
    let code = std::mem::replace(&mut chair.code, "AAAA-AAAA-AAAA".to_owned());
    for _ in 0..5 {
        let wrong = chair.send(&page, "/without", &one);
        assert!(wrong.body.contains_like("@desk-error-wrong-code()") && wrong.body.contains("value=\"burnt\""));
    }
    chair.code = code;
    assert!(chair.send(&page, "/without", &one).body.contains_like("@desk-sign-in-rate-limited()"));
}

#[test]
fn akim_is_elected_by_plurality() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "akim", "A\nB", "1; School; 200");
    receive_contest(&mut secretary, "1", "akim");
    for user in [&mut chair, &mut secretary] {
        enter_protocol(user, "1", &CONSISTENT);
    }
    close_and_certify(&mut chair);
    assert!(chair.get("/result/report.html").body.contains_like("@headline-elected(option=A)"));
    let protocol = chair.get("/protocol").body;
    assert!(protocol.contains_like("@headline-elected(option=A)") && protocol.contains("class=\"sign\""), "{protocol}");
}

pub(crate) fn receive_contest(browser: &mut Browser, station: &str, contest: &str) {
    let page = browser.get(&format!("/receive?station={station}"));
    assert_eq!(browser.send(&page, "/receive", &[("contest", contest)]).status, 303);
}

#[test]
fn two_tied_leaders_go_to_a_runoff() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B\n1; C", "1; School; 200; 1");
    receive(&mut secretary, "1");
    for user in [&mut chair, &mut secretary] {
        let page = user.get("/type?station=1");
        assert_eq!(
            submit_entry(user, &page, &[&consistent_with(&[("A", "40"), ("B", "40")])[..], &[("C", "19")]].concat())
                .status,
            303
        );
    }
    close_and_certify(&mut chair);
    assert!(chair.get("/result/report.html").body.contains_like("@headline-runoff()"));
}

#[test]
fn printed_slip_has_title_and_time() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, _, mut typist] = set_up(&desk);
    receive(&mut typist, "001");
    let page = typist.get("/type?station=001");
    assert!(figures(&page, 60).len() > 6);
    let slip = chair.get("/sheet?station=001&contest=maslikhat").body;
    let line = slip.split("<p class=\"paper\">").nth(1).unwrap().split("</p>").next().unwrap();
    let (title, made) = line.split_once(" · ").unwrap();
    assert_eq!((title, made.len()), ("Maslikhat of the town", "2026-12-20 21:50".len()));
    let blank = chair.get("/blank?station=5").body;
    assert!(blank.contains("V. Vali") && !blank.contains("A. Akhmetov"), "each station has its own paper");
}

#[test]
fn partial_count_elects_no_president() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let form = [&setup_fields("president", "A\nB", "001; School; 200")[..], &[("part", "Burabay")]].concat();
    let review = desk.browser(&desk.code).post("/begin", &form).body;
    assert!(review.contains_like("@desk-review-part(part=Burabay)"), "{review}");
    let [mut chair, mut secretary] = set_up_with(&desk, &form);
    let page = secretary.get("/receive?station=001");
    assert_eq!(secretary.send(&page, "/receive", &[("contest", "president")]).status, 303);
    for user in [&mut chair, &mut secretary] {
        enter_protocol(user, "001", &CONSISTENT);
    }
    close_and_certify(&mut chair);
    for page in ["/result/report.html", "/protocol"].map(|page| chair.get(page).body) {
        assert!(page.contains_like("@expected-part(part=Burabay)") && !page.contains("is elected President"));
    }
}
