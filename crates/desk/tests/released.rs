//! Folders of earlier releases open completely, from the database or from the log.

use std::fs;
use std::path::Path;

use saylau_testing::Like;

use crate::Desk;
use crate::lot::assert_results_verify;
use crate::scenarios::{close_and_certify, enter_protocol};

const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../fixtures/released");

#[test]
fn first_release_folder_can_be_continued() {
    for lost in ["evening.log", "evening.db"] {
        let folder = tempfile::tempdir().unwrap();
        let file = |name: &str| fs::read(folder.path().join(name)).unwrap();
        let frozen = |name: &str| fs::read(Path::new(RELEASED).join("f5c453a/evening").join(name)).unwrap();
        // The tables are regenerated from the log.
        let kept = ["evening.log", "evening.db", "election.toml", "stations.csv"];
        for name in kept.into_iter().filter(|name| *name != lost) {
            fs::write(folder.path().join(name), frozen(name)).unwrap();
        }
        let desk = Desk::start(folder.path(), "0");
        for written in ["evening.log", "protocols-maslikhat.csv", "corrections.csv"] {
            assert_eq!(file(written), frozen(written), "{written} without {lost}");
        }
        let mut chair = desk.browser(&desk.code);
        let page = chair.get("/").body;
        assert!(page.contains_like("@desk-board-counted(counted=2, total=2)"), "{page}");
        let page = chair.get("/close");
        let done = chair.send(&page, "/reopen", &[("reason", "a paper came late")]);
        assert_eq!(done.status, 303, "{}", done.body);
        assert_eq!(String::from_utf8(file("evening.log")).unwrap().lines().count(), 10);
    }
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
        let to = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy(&entry.path(), &to);
        } else {
            fs::copy(entry.path(), to).unwrap();
        }
    }
}

/// Copies a release's desk folder and adds the `verify.html` that its results share.
fn released_folder(release: &str) -> tempfile::TempDir {
    let (folder, release) = (tempfile::tempdir().unwrap(), Path::new(RELEASED).join(release));
    copy(&release.join("evening"), folder.path());
    let results = (1..).map(|number| folder.path().join(format!("result-{number}")));
    for result in results.take_while(|result| result.is_dir()) {
        fs::copy(release.join("verify.html"), result.join("verify.html")).unwrap();
    }
    folder
}

#[test]
fn released_results_can_be_shown_and_replaced() {
    for release in ["f5c453a", "a50d1edf", "0.7.0"] {
        let folder = released_folder(release);
        let desk = Desk::start(folder.path(), "0");
        let mut chair = desk.browser(&desk.code);
        for path in ["/hall", "/protocol"] {
            let page = chair.get(path).body;
            assert!(page.contains_like("@headline-elected(option=A. Akhmetov)"), "{release}: {page}");
        }
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, "/reopen", &[("reason", "a paper came late")]).status, 303);
        close_and_certify(&mut chair);
        assert!(chair.get("/result/report.html").body.contains_like("@decided-replaces()"), "{release}");
    }
}

#[test]
fn entry_from_release_0_2_can_be_completed() {
    for lost in ["evening.log", "evening.db"] {
        let folder = released_folder("a50d1edf");
        fs::remove_file(folder.path().join(lost)).unwrap();
        let desk = Desk::start(folder.path(), "0");
        let mut chair = desk.browser(&desk.code);
        let page = chair.get("/close");
        assert!(
            page.body.contains("Aigul: <b>signed</b>")
                && page.body.contains_like("@desk-count-could-change(voters=400)")
        );
        assert_eq!(chair.send(&page, "/reopen", &[("reason", "station 003 is read again")]).status, 303);
        let lines = ["on_list", "received", "issued", "unused", "in_boxes", "invalid", "A. Akhmetov", "B. Berik"];
        let figures = ["400", "400", "252", "148", "252", "2", "100", "150"];
        enter_protocol(&mut chair, "003", &lines.into_iter().zip(figures).collect::<Vec<_>>());
        // 40 + 80 + 150 votes against 60 + 90 + 100.
        assert!(
            chair.get("/count").body.contains_like("@leads(leader=B. Berik, votes=270, ahead=20, second=A. Akhmetov)")
        );
        close_and_certify(&mut chair);
        assert!(chair.get("/hall").body.contains_like("@headline-elected(option=B. Berik)"));
    }
}

#[test]
fn released_runoff_can_be_shown_and_replaced() {
    for lost in ["evening.log", "evening.db"] {
        let folder = released_folder("0.8.0");
        fs::remove_file(folder.path().join(lost)).unwrap();
        let desk = Desk::start(folder.path(), "0");
        let mut chair = desk.browser(&desk.code);
        // B was second in the first round, and has 55 votes against 41 in the runoff.
        assert!(chair.get("/protocol").body.contains_like("@headline-elected(option=B)"), "without {lost}");
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, "/reopen", &[("reason", "a complaint")]).status, 303);
        close_and_certify(&mut chair);
        assert!(chair.get("/hall").body.contains_like("@headline-elected(option=B)"), "without {lost}");
        assert_results_verify(folder.path(), 3);
    }
}
