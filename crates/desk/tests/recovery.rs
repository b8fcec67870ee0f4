//! Recovery from a crash, and from the backup.

use std::fs;
use std::process::Command;
use std::thread;
use std::time::Duration;

use saylau_testing::Like;

use crate::end_to_end::{enter_protocol, figures, receive, set_up, sign};
use crate::{Desk, PROGRAM};

#[test]
fn entry_counts_exactly_once_across_a_crash() {
    let folder = tempfile::tempdir().unwrap();
    let mut desk = Desk::start(folder.path(), "0");
    let [_, mut secretary, mut typist] = set_up(&desk);
    let port = desk.port();
    let (mut answered, mut lost) = (0, 0);
    for number in 1..=12_u64 {
        let station = format!("{number:03}");
        receive(&mut secretary, &station);
        let page = typist.get(&format!("/type?station={station}"));
        let typed = figures(&page, 60 + number);
        let fields: Vec<(String, String)> = page.hidden("/type").into_iter().chain(typed).collect();
        let fields: Vec<(&str, &str)> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        let killer = thread::spawn(move || {
            thread::sleep(Duration::from_micros(number * number * 500));
            drop(desk);
        });
        match typist.try_post("/type", &fields) {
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
        // The setup, plus one arrival and one entry per station.
        assert_eq!(log.matches("<tr><td>").count(), 1 + 2 * usize::try_from(number).unwrap(), "{log}");
    }
    println!("{answered} were answered before the program was killed, {lost} were not");
}

/// Polls until the condition holds, for at most 20 seconds.
pub(crate) fn wait_until(mut condition: impl FnMut() -> bool) {
    let condition = (0..200).any(|_| {
        condition() || {
            thread::sleep(Duration::from_millis(100));
            false
        }
    });
    assert!(condition);
}

#[test]
fn backup_includes_results_and_later_signatures() {
    let place = tempfile::tempdir().unwrap();
    let (town, stick) = (place.path().join("town"), place.path().join("stick"));
    fs::create_dir(&stick).unwrap();
    let desk = Desk::run(Command::new(PROGRAM).arg(&town).args(["--port", "0", "--copy"]).arg(&stick));
    let [mut chair, mut secretary, mut typist] = set_up(&desk);
    for number in 1..=12 {
        let station = format!("{number:03}");
        receive(&mut typist, &station);
        enter_protocol(&mut typist, &station, 50 + number);
        enter_protocol(&mut secretary, &station, 50 + number);
    }
    for action in ["/close", "/certify"] {
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, action, &[]).status, 303);
    }
    sign(&town.join("result-1"), "aigul");
    wait_until(|| stick.join("result-1/signatures/member-1.sig").is_file());
    let page = fs::read(town.join("result-1/report.html")).unwrap();
    wait_until(|| fs::read(stick.join("result-1/report.html")).is_ok_and(|copy| copy == page));
    drop(desk);

    let desk = Desk::start(&stick, "0");
    let mut chair = desk.browser(&desk.code);
    assert!(chair.get("/close").body.contains("aigul: <b>signed</b>"));
    assert_eq!(chair.get("/result/report.html").status, 200);
}

#[test]
fn desk_continues_from_the_backup() {
    let place = tempfile::tempdir().unwrap();
    let (town, stick) = (place.path().join("town"), place.path().join("stick"));
    fs::create_dir(&stick).unwrap();
    let start = || Desk::run(Command::new(PROGRAM).arg(&town).args(["--port", "0", "--copy"]).arg(&stick));
    let desk = start();
    let [mut chair, mut secretary, mut typist] = set_up(&desk);
    receive(&mut typist, "001");
    enter_protocol(&mut typist, "001", 60);
    // Unplug the stick.
    let away = place.path().join("away");
    fs::rename(&stick, &away).unwrap();
    fs::write(&stick, "").unwrap();
    enter_protocol(&mut secretary, "001", 60);
    assert!(chair.get("/").body.contains_like("@desk-backup-failed()"));
    fs::remove_file(&stick).unwrap();
    fs::rename(&away, &stick).unwrap();
    // The warning disappears without any further action.
    wait_until(|| !chair.get("/").body.contains_like("@desk-backup-failed()"));
    receive(&mut typist, "002");
    let foot = |page: &str| page.split("<footer>").nth(1).unwrap().to_owned();
    let page = chair.get("/").body;
    assert!(!page.contains_like("@desk-backup-failed()"));
    drop(desk);

    let desk = Desk::start(&stick, "0");
    let there = desk.browser(&desk.code).get("/").body;
    assert_eq!(foot(&there), foot(&page), "the log is the same");
    assert!(there.contains_like("@desk-board-counted(counted=1, total=12)"), "{there}");
    assert_eq!(
        fs::read(town.join("protocols-maslikhat.csv")).unwrap(),
        fs::read(stick.join("protocols-maslikhat.csv")).unwrap()
    );
    // The two logs have diverged, and neither may overwrite the other.
    let mut chair = desk.browser(&desk.code);
    receive(&mut chair, "003");
    drop(desk);
    let both = Command::new(PROGRAM)
        .env("LC_ALL", "C")
        .arg(&town)
        .args(["--port", "0", "--copy"])
        .arg(&stick)
        .output()
        .unwrap();
    assert!(String::from_utf8_lossy(&both.stderr).contains_like("@desk-foreign-log()"), "{both:?}");
}
