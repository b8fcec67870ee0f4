//! What went wrong when a commission tried the desk on its first evening, each with the steps that led to it.

use std::fs;

use crate::Desk;
use crate::browser::{Browser, Page};
use crate::evening::{begin, figures, receives};

/// An evening of one vote, begun with these lists.
pub(crate) fn small(desk: &Desk, kind: &str, ballot: &str, stations: &str) -> [Browser; 2] {
    begun(desk, &lists(kind, ballot, stations))
}

fn begun(desk: &Desk, form: &[(&str, &str)]) -> [Browser; 2] {
    let mut chair = desk.browser(&desk.code);
    let done = chair.post("/begin", &[form, &[("checked", "yes")]].concat());
    assert_eq!(done.status, 303, "{}", done.body);
    let slips = chair.post("/slips", &[]).body;
    let second = slips.split("class=\"code\">").nth(2).unwrap().split('<').next().unwrap();
    [chair, desk.browser(second)]
}

pub(crate) fn lists<'a>(kind: &'a str, ballot: &'a str, stations: &'a str) -> Vec<(&'a str, &'a str)> {
    let people = [("chair", "Aigul"), ("secretary", "Bolat"), ("typists", "Elena")];
    let election = [("title", "Town"), ("date", "2026-12-20"), ("kind1", kind), ("ballot1", ballot)];
    [&election[..], &[("stations", stations)], &people].concat()
}

/// Types lines into the form that a page has, and sends it.
pub(crate) fn types(reader: &mut Browser, page: &Page, lines: &[(&str, &str)]) -> Page {
    let lines: Vec<(String, &str)> = lines.iter().map(|(line, figure)| (format!("line {line}"), *figure)).collect();
    let lines: Vec<(&str, &str)> = lines.iter().map(|(line, figure)| (line.as_str(), *figure)).collect();
    reader.send(page, "/type", &lines)
}

/// A protocol of 200 voters: 100 ballots, one of them invalid, A 60 and B 39.
pub(crate) const SOUND: [(&str, &str); 8] = [
    ("on_list", "200"),
    ("received", "200"),
    ("issued", "100"),
    ("unused", "100"),
    ("in_boxes", "100"),
    ("invalid", "1"),
    ("A", "60"),
    ("B", "39"),
];

pub(crate) fn with(change: &[(&'static str, &'static str)]) -> Vec<(&'static str, &'static str)> {
    let changed = |(line, figure): (&'static str, &'static str)| {
        let other = change.iter().find(|(changed, _)| *changed == line);
        (line, other.map_or(figure, |(_, figure)| *figure))
    };
    SOUND.into_iter().map(changed).collect()
}

pub(crate) fn reads(reader: &mut Browser, station: &str, lines: &[(&str, &str)]) {
    let page = reader.get(&format!("/type?station={station}"));
    let done = types(reader, &page, lines);
    assert_eq!(done.status, 303, "{}", done.body);
}

pub(crate) fn certifies(chair: &mut Browser) {
    for action in ["/close", "/certify"] {
        let page = chair.get("/close");
        let done = chair.send(&page, action, &[]);
        assert_eq!(done.status, 303, "{}", done.body);
    }
}

#[test]
fn a_missing_station_stands_beside_the_headline_and_many_are_decided_about_at_once() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let stations = "001; School; 200; 1\n002; Club; 2500; 1\n003; Theatre; 900; 1";
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B", stations);
    receives(&mut secretary, "001");
    for reader in [&mut chair, &mut secretary] {
        reads(reader, "001", &SOUND);
    }
    let page = chair.get("/close");
    assert!(page.body.contains("Protocols that have not come: 2"), "{}", page.body);
    let unseen = chair.send(&page, "/without", &[("all", "3"), ("reason", "the bridge is gone")]);
    assert_eq!(unseen.status, 422, "one of three came since the page was made");
    assert!(unseen.body.contains("value=\"the bridge is gone\""), "the reason stays");
    assert_eq!(chair.send(&page, "/without", &[("all", "2"), ("reason", "the bridge is gone")]).status, 303);
    certifies(&mut chair);
    let said = "1 of 3 stations is counted. By decision of the commission the result is without 002 (2,500 voters), 003 (900 voters).";
    let result = chair.get("/result/report.html").body;
    let head = result.split("<article id=\"en\"").nth(1).unwrap().split("<nav class=\"contents\"").next().unwrap();
    assert!(head.contains(said) && head.contains("could have changed an outcome"), "{head}");
    assert!(!result.contains("stations are in."));
    assert!(chair.get("/protocol").body.contains(said));
}

#[test]
fn a_constituency_of_which_no_paper_comes_stops_nobody_for_good() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let stations = "001; School; 200; 1\n002; Club; 200; 2";
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B\n2; C\n2; D", stations);
    receives(&mut secretary, "001");
    for reader in [&mut chair, &mut secretary] {
        reads(reader, "001", &SOUND);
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
    assert!(result.contains("The commission accepted: Constituency without stations"));
}

#[test]
fn a_paper_in_the_wrong_folder_is_asked_about_and_shown_to_who_can_send_it_back() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B", "003; School; 200; 1\n004; Club; 180; 1");
    for station in ["003", "004"] {
        receives(&mut secretary, station);
        for reader in [&mut chair, &mut secretary] {
            let page = reader.get(&format!("/type?station={station}"));
            let done = types(reader, &page, &SOUND);
            if station == "003" {
                assert_eq!(done.status, 303);
                continue;
            }
            assert!(done.body.contains("All figures are those of station 003"), "{}", done.body);
            assert!(done.body.contains("The list has 200 voters, and the register 180"), "{}", done.body);
            assert_eq!(types(reader, &done, &SOUND).status, 303, "asked once");
        }
    }
    for page in ["/", "/close"] {
        assert!(chair.get(page).body.contains("All figures are those of station 003"), "{page}");
    }
}

#[test]
fn a_list_that_was_supplemented_on_the_day_is_no_question() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 1251; 1");
    receives(&mut secretary, "1");
    let page = chair.get("/type?station=1");
    let asked = types(&mut chair, &page, &with(&[("on_list", "1388")]));
    assert!(asked.body.contains("The list has 1,388 voters, and the register 1,251"), "{}", asked.body);
    assert_eq!(types(&mut chair, &asked, &with(&[("on_list", "1270")])).status, 303);
}

#[test]
fn what_was_put_right_is_saved_at_once_and_another_mistake_is_asked_about() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    receives(&mut secretary, "1");
    let page = chair.get("/type?station=1");
    let asked = types(&mut chair, &page, &with(&[("invalid", "2")]));
    assert!(asked.status == 422 && asked.body.contains("make 101."), "{}", asked.body);
    let again = types(&mut chair, &asked, &with(&[("A", "160")]));
    assert!(again.status == 422 && again.body.contains("make 200."), "{}", again.body);
    assert_eq!(types(&mut chair, &again, &SOUND).status, 303);

    // An empty line beside the votes leaves nothing to hold them against.
    let page = secretary.get("/type?station=1");
    let asked = types(&mut secretary, &page, &with(&[("invalid", ""), ("A", "40")]));
    assert!(asked.status == 422 && asked.body.contains("No figure: Invalid (spoilt) ballots"), "{}", asked.body);
}

#[test]
fn the_first_figures_that_are_unusual_are_asked_about() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    receives(&mut secretary, "1");
    let page = chair.get("/type?station=1");
    let many = [("invalid", "9"), ("A", "52")];
    let none = [("issued", "0"), ("unused", "200"), ("in_boxes", "0"), ("invalid", "0"), ("A", "0"), ("B", "0")];
    let more =
        [("on_list", ""), ("received", "300"), ("issued", "300"), ("unused", "0"), ("in_boxes", "300"), ("A", "260")];
    for (change, said) in [
        (&many[..], "9 of 100 ballots are invalid"),
        (&none, "There is not one ballot"),
        (&more, "There are 300 ballots, and the register has 200 voters"),
    ] {
        let asked = types(&mut chair, &page, &with(change));
        assert!(asked.status == 422 && asked.body.contains(said), "{said}: {}", asked.body);
    }
}

#[test]
fn pasted_lists_are_shown_before_they_count_and_can_be_taken_back() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let unfit = chair.post("/begin", &lists("president", "1; A\n1; B", "1; School; 900; 1"));
    assert!(unfit.status == 422 && unfit.body.contains("nation as one") && !unfit.body.contains("election.toml"));
    let stations = "1; School; 900; 1\n2; Club; 700; 1\nTotal\t\t1600\t1";
    let shown = chair.post("/begin", &lists("maslikhat", "1; A\n1; B", stations));
    assert!(shown.status == 200 && shown.body.contains("Total has as many voters as all other stations together"));
    assert!(!folder.path().join("election.toml").exists(), "nothing counts yet");
    let back = chair.post("/begin", &[&lists("maslikhat", "1; A\n1; B", stations)[..], &[("checked", "no")]].concat());
    assert!(back.body.contains("2; Club; 700; 1"), "what was typed is there to be changed");
    let go = |stations| [&lists("maslikhat", "1; A\n1; B", stations)[..], &[("checked", "yes")]].concat();
    assert_eq!(chair.post("/begin", &go(stations)).status, 303);
    assert!(chair.get("/begin").body.contains("2; Club; 700; 1"), "the beginning can be taken back");
    assert_eq!(chair.post("/begin", &go("1; School; 900; 1\n2; Club; 700; 1")).status, 303);
    receives(&mut chair, "1");
    assert_eq!(chair.post("/begin", &go("1; School; 900; 1")).status, 422, "a paper has come");

    // A station that was forgotten comes onto the register, and what is none leaves it.
    let page = chair.get("/stations");
    let wrong = chair.send(&page, "/stations", &[("stations", "4; Library; 300; 7")]);
    assert!(wrong.body.contains("Stations, line 1: constituency “7” is on no ballot paper"), "{}", wrong.body);
    let more = "4; Library; 300; 1\nTotal; ; 1900; 1";
    assert_eq!(chair.send(&page, "/stations", &[("stations", more)]).status, 303);
    // What was added by mistake goes again. A station that is late does not: the result would not say that it is missing.
    for (station, status) in [("2", 422), ("Total", 303)] {
        let page = chair.get("/stations");
        let struck = chair.send(&page, "/strike", &[("station", station), ("reason", "a line of totals")]);
        assert_eq!(struck.status, status, "{station}");
    }
    let register = fs::read_to_string(folder.path().join("stations.csv")).unwrap();
    assert_eq!(register, "station,name,voters,constituency\n1,School,900,1\n2,Club,700,1\n4,Library,300,1\n");
    assert!(chair.get("/").body.contains("1 of 3 in"));
}

#[test]
fn a_locked_screen_keeps_what_was_typed_for_the_one_who_typed_it() {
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
    // A board on the wall follows all the same, and that unlocks nothing.
    assert_eq!(chair.ask("GET /now HTTP/1.1\r\nX-Follow: yes\r\n", "").body, "0");
    let door = chair.post("/begin", &lists("maslikhat", "1; A\n1; B", "1; School; 200; 1"));
    assert!(door.status == 403 && door.body.contains("What you typed is kept"), "{}", door.body);
    let there = chair.send(&door, "/enter", &[("code", &desk.code)]);
    assert!(there.status == 200 && there.body.contains("1; School; 200; 1"), "{}", there.body);
}

#[test]
fn wrong_codes_of_others_keep_nobody_waiting_and_the_page_says_why_it_does() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, _] = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    let mut nobody = Browser::new(&desk.host);
    for _ in 0..5 {
        nobody.post("/enter", &[("code", "AAAA-AAAA-AAAA")]);
    }
    // The chair decides all the same, with the right code and with some wrong ones.
    let page = chair.get("/people");
    assert_eq!(page.status, 200);
    let page = chair.get("/close");
    let one = [("all", "1"), ("reason", "burnt")];
    let code = std::mem::replace(&mut chair.code, "AAAA-AAAA-AAAA".to_owned());
    for _ in 0..5 {
        let wrong = chair.send(&page, "/without", &one);
        assert!(wrong.body.contains("Type the code on your slip") && wrong.body.contains("value=\"burnt\""));
    }
    chair.code = code;
    assert!(chair.send(&page, "/without", &one).body.contains("Wait a minute"));
}

#[test]
fn an_akim_is_elected_by_the_most_votes() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = small(&desk, "akim", "A\nB", "1; School; 200");
    receives_of(&mut secretary, "1", "custom");
    for reader in [&mut chair, &mut secretary] {
        reads(reader, "1", &SOUND);
    }
    certifies(&mut chair);
    assert!(chair.get("/result/report.html").body.contains("A is elected"));
    let protocol = chair.get("/protocol").body;
    assert!(protocol.contains("A is elected") && protocol.contains("class=\"sign\""), "{protocol}");
}

pub(crate) fn receives_of(browser: &mut Browser, station: &str, contest: &str) {
    let page = browser.get(&format!("/receive?station={station}"));
    assert_eq!(browser.send(&page, "/receive", &[("contest", contest)]).status, 303);
}

#[test]
fn of_three_the_two_with_equal_votes_go_into_a_second_round_and_no_lot_is_drawn() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B\n1; C", "1; School; 200; 1");
    receives(&mut secretary, "1");
    for reader in [&mut chair, &mut secretary] {
        let page = reader.get("/type?station=1");
        assert_eq!(
            types(reader, &page, &[&with(&[("A", "40"), ("B", "40")])[..], &[("C", "19")]].concat()).status,
            303
        );
    }
    certifies(&mut chair);
    assert!(chair.get("/result/report.html").body.contains("runoff"));
}

#[test]
fn a_slip_on_paper_says_of_which_election_it_is_and_when_it_was_printed() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, _, mut typist] = begin(&desk);
    receives(&mut typist, "001");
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
fn a_district_that_names_its_part_elects_no_president() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let form = [&lists("president", "A\nB", "001; School; 200")[..], &[("part", "Burabay")]].concat();
    let review = desk.browser(&desk.code).post("/begin", &form).body;
    assert!(review.contains("Only the part “Burabay” is counted."), "{review}");
    let [mut chair, mut secretary] = begun(&desk, &form);
    let page = secretary.get("/receive?station=001");
    assert_eq!(secretary.send(&page, "/receive", &[("contest", "president")]).status, 303);
    for reader in [&mut chair, &mut secretary] {
        reads(reader, "001", &SOUND);
    }
    certifies(&mut chair);
    for page in ["/result/report.html", "/protocol"].map(|page| chair.get(page).body) {
        assert!(page.contains("this part are counted: Burabay") && !page.contains("is elected President"));
    }
}
