//! The program is killed while it writes.

use std::fs;
use std::process::Command;
use std::thread;
use std::time::Duration;

use crate::evening::{begin, figures, reads, receives, sign};
use crate::{Desk, PROGRAM};

#[test]
fn what_was_answered_is_there_after_a_kill_and_what_was_not_counts_once_when_it_is_sent_again() {
    let folder = tempfile::tempdir().unwrap();
    let mut desk = Desk::start(folder.path(), "0");
    let [_, mut secretary, mut typist] = begin(&desk);
    let port = desk.port();
    let (mut answered, mut lost) = (0, 0);
    for number in 1..=12_u64 {
        let station = format!("{number:03}");
        receives(&mut secretary, &station);
        let page = typist.get(&format!("/type?station={station}"));
        let typed = figures(&page, 60 + number);
        let fields: Vec<(String, String)> = page.hidden("/type").into_iter().chain(typed).collect();
        let fields: Vec<(&str, &str)> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        let killer = thread::spawn(move || {
            thread::sleep(Duration::from_micros(number * number * 500));
            drop(desk);
        });
        match typist.try_to_post("/type", &fields) {
            Ok(page) => {
                assert_eq!(page.status, 303, "{}", page.body);
                answered += 1;
            }
            Err(_) => lost += 1,
        }
        killer.join().unwrap();
        desk = Desk::start(folder.path(), &port);
        assert_eq!(typist.post("/type", &fields).status, 303);
        let log = secretary.get("/log").body;
        // The beginning, and for each station its arrival and one reading.
        assert_eq!(log.matches("<tr><td>").count(), 1 + 2 * usize::try_from(number).unwrap(), "{log}");
    }
    println!("{answered} were answered before the program was killed, {lost} were not");
}

/// Waits for what the desk does by itself.
fn until(mut is_so: impl FnMut() -> bool) {
    let is_so = (0..200).any(|_| {
        is_so() || {
            thread::sleep(Duration::from_millis(100));
            false
        }
    });
    assert!(is_so);
}

#[test]
fn the_stick_has_the_result_and_the_signatures_that_came_after_it() {
    let place = tempfile::tempdir().unwrap();
    let (town, stick) = (place.path().join("town"), place.path().join("stick"));
    fs::create_dir(&stick).unwrap();
    let desk = Desk::run(Command::new(PROGRAM).arg(&town).args(["--port", "0", "--copy"]).arg(&stick));
    let [mut chair, mut secretary, mut typist] = begin(&desk);
    for number in 1..=12 {
        let station = format!("{number:03}");
        receives(&mut typist, &station);
        reads(&mut typist, &station, 50 + number);
        reads(&mut secretary, &station, 50 + number);
    }
    for action in ["/close", "/certify"] {
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, action, &[]).status, 303);
    }
    sign(&town.join("result-1"), "aigul");
    until(|| stick.join("result-1/signatures/member-1.sig").is_file());
    let page = fs::read(town.join("result-1/report.html")).unwrap();
    until(|| fs::read(stick.join("result-1/report.html")).is_ok_and(|copy| copy == page));
    drop(desk);

    let desk = Desk::start(&stick, "0");
    let mut chair = desk.browser(&desk.code);
    assert!(chair.get("/close").body.contains("aigul: <b>signed</b>"));
    assert_eq!(chair.get("/result/report.html").status, 200);
}

#[test]
fn another_laptop_goes_on_from_the_stick() {
    let place = tempfile::tempdir().unwrap();
    let (town, stick) = (place.path().join("town"), place.path().join("stick"));
    fs::create_dir(&stick).unwrap();
    let start = || Desk::run(Command::new(PROGRAM).arg(&town).args(["--port", "0", "--copy"]).arg(&stick));
    let desk = start();
    let [mut chair, mut secretary, mut typist] = begin(&desk);
    receives(&mut typist, "001");
    reads(&mut typist, "001", 60);
    // The stick is out for a while.
    let away = place.path().join("away");
    fs::rename(&stick, &away).unwrap();
    fs::write(&stick, "").unwrap();
    reads(&mut secretary, "001", 60);
    assert!(chair.get("/").body.contains("put the stick in again"));
    fs::remove_file(&stick).unwrap();
    fs::rename(&away, &stick).unwrap();
    // It is back, and nobody has to do a step for the page to know it.
    until(|| !chair.get("/").body.contains("put the stick in again"));
    receives(&mut typist, "002");
    let foot = |page: &str| page.split("<footer>").nth(1).unwrap().to_owned();
    let page = chair.get("/").body;
    assert!(!page.contains("put the stick in again"));
    drop(desk);

    let desk = Desk::start(&stick, "0");
    let there = desk.browser(&desk.code).get("/").body;
    assert_eq!(foot(&there), foot(&page), "the log goes on where it was");
    assert!(there.contains("1 of 12 counted"), "{there}");
    assert_eq!(
        fs::read(town.join("protocols-maslikhat.csv")).unwrap(),
        fs::read(stick.join("protocols-maslikhat.csv")).unwrap()
    );
    // Whoever goes on with both has two evenings, and neither writes over the other.
    let mut chair = desk.browser(&desk.code);
    receives(&mut chair, "003");
    drop(desk);
    let both = Command::new(PROGRAM)
        .env("LC_ALL", "C")
        .arg(&town)
        .args(["--port", "0", "--copy"])
        .arg(&stick)
        .output()
        .unwrap();
    assert!(String::from_utf8_lossy(&both.stderr).contains("another election night, or a newer log"), "{both:?}");
}
