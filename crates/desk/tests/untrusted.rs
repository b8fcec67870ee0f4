//! Unauthenticated and cross-site requests, typed formulas, and the secrecy of late stations.

use saylau_testing::Like;

use crate::Desk;
use crate::browser::Browser;
use crate::end_to_end::receive;
use crate::lot::assert_results_verify;
use crate::scenarios::{
    CONSISTENT, close_and_certify, consistent_with, enter_protocol, receive_contest, set_up_small, set_up_with,
    setup_fields,
};

#[test]
fn cross_site_and_anonymous_requests_are_rejected() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut anonymous = Browser::new(&desk.host);
    for path in ["/", "/log", "/people", "/close", "/sheet?station=1&contest=x", "/result/report.html"] {
        let page = anonymous.get(path);
        assert!(page.status == 200 && page.body.contains("name=\"code\""), "{path}: {page:?}");
        assert!(page.header("Content-Security-Policy").starts_with("default-src 'none'"));
    }
    assert_eq!(anonymous.post("/close", &[]).status, 403);

    let mut chair = desk.browser(&desk.code);
    assert!(chair.get("/").body.contains("action=\"/begin\""));
    let length = "Content-Length: 0\r\n";
    for (wrong, status) in [
        (format!("POST /leave HTTP/1.1\r\n{length}"), 403),
        (format!("POST /leave HTTP/1.1\r\nOrigin: http://elsewhere.example\r\n{length}"), 403),
        (
            format!("POST /leave HTTP/1.1\r\nOrigin: http://{}\r\nSec-Fetch-Site: cross-site\r\n{length}", desk.host),
            403,
        ),
        ("DELETE / HTTP/1.1\r\n".to_owned(), 405),
    ] {
        assert_eq!(chair.request(&wrong, "").status, status, "{wrong}");
    }
    let foreign = Browser { host: desk.host.clone(), cookie: chair.cookie.clone(), code: String::new() };
    let mut stream = std::net::TcpStream::connect(&foreign.host).unwrap();
    std::io::Write::write_all(&mut stream, b"GET / HTTP/1.1\r\nHost: elsewhere.example\r\nConnection: close\r\n\r\n")
        .unwrap();
    let mut answer = String::new();
    std::io::Read::read_to_string(&mut stream, &mut answer).unwrap();
    assert!(answer.starts_with("HTTP/1.1 421"), "{answer}");

    for _ in 0..5 {
        assert_eq!(anonymous.post("/enter", &[("code", "AAAA-AAAA-AAAA")]).status, 403);
    }
    assert!(anonymous.post("/enter", &[("code", &desk.code)]).body.contains_like("@desk-sign-in-rate-limited()"));
}

#[test]
fn typed_text_is_no_formula_in_the_tables() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; +Europa\n1; B", "@1; =1+2; 200; 1");
    receive(&mut secretary, "@1");
    let lines = CONSISTENT.map(|(line, figure)| (if line == "A" { "+Europa" } else { line }, figure));
    for user in [&mut chair, &mut secretary] {
        enter_protocol(user, "@1", &lines);
    }
    close_and_certify(&mut chair);
    assert!(chair.get("/hall").body.contains_like("@headline-elected(option=+Europa)"));
    for name in ["stations.csv", "protocols-maslikhat.csv"] {
        let table = std::fs::read_to_string(folder.path().join(name)).unwrap();
        assert!(table.split([',', '\n']).all(|cell| !cell.starts_with(['=', '+', '@'])), "{table}");
    }
}

#[test]
fn late_small_station_is_held_without_a_question() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let stations = "1; School; 200; 1\n2; Ward; 200; 1";
    let fields = [setup_fields("several", "1; A\n1; B", stations), vec![("seats1", "1")]].concat();
    let [mut chair, mut secretary] = set_up_with(&desk, &fields);
    let one_vote = [("issued", "1"), ("unused", "199"), ("in_boxes", "1"), ("invalid", "0"), ("A", "0"), ("B", "1")];
    for (station, lines) in [("1", CONSISTENT.to_vec()), ("2", consistent_with(&one_vote))] {
        receive_contest(&mut secretary, station, "custom");
        for user in [&mut chair, &mut secretary] {
            enter_protocol(user, station, &lines);
        }
        if station == "1" {
            let page = chair.get("/close");
            assert_eq!(chair.send(&page, "/without", &[("all", "1"), ("reason", "snow")]).status, 303);
            close_and_certify(&mut chair);
            let page = chair.get("/close");
            assert_eq!(chair.send(&page, "/reopen", &[("reason", "a paper came late")]).status, 303);
        }
    }
    close_and_certify(&mut chair);
    assert!(chair.get("/result/report.html").body.contains_like("@finding-station-held(name=2)"));
    assert_results_verify(folder.path(), 2);
}
