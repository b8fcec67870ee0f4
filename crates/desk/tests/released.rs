//! An evening of an earlier release opens whole, from its database and from its log.

use std::fs;
use std::path::Path;

use crate::Desk;
use crate::first_evening::{certifies, reads};

const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../fixtures/released");

#[test]
fn an_evening_of_the_first_release_goes_on() {
    for lost in ["evening.log", "evening.db"] {
        let folder = tempfile::tempdir().unwrap();
        let file = |name: &str| fs::read(folder.path().join(name)).unwrap();
        let frozen = |name: &str| fs::read(Path::new(RELEASED).join("f5c453a/evening").join(name)).unwrap();
        // What people typed is in the evening, so the desk writes the table of it again.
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
        assert!(page.contains("2 of 2 counted"), "{page}");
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

/// The evening of a release with its result, which lacks only the `verify.html` that all results of the release have.
fn evening_of(release: &str) -> tempfile::TempDir {
    let (folder, release) = (tempfile::tempdir().unwrap(), Path::new(RELEASED).join(release));
    copy(&release.join("evening"), folder.path());
    fs::copy(release.join("verify.html"), folder.path().join("result-1/verify.html")).unwrap();
    folder
}

#[test]
fn the_result_of_each_release_is_shown_in_the_hall_and_replaced_by_one_of_this() {
    for release in ["f5c453a", "a50d1edf"] {
        let folder = evening_of(release);
        let desk = Desk::start(folder.path(), "0");
        let mut chair = desk.browser(&desk.code);
        for path in ["/hall", "/protocol"] {
            let page = chair.get(path).body;
            assert!(page.contains("A. Akhmetov is elected"), "{release}: {page}");
        }
        let page = chair.get("/close");
        assert_eq!(chair.send(&page, "/reopen", &[("reason", "a paper came late")]).status, 303);
        certifies(&mut chair);
        assert!(chair.get("/result/report.html").body.contains("This result replaces an earlier one"), "{release}");
    }
}

#[test]
fn a_protocol_that_was_typed_once_with_release_0_2_is_counted_with_this() {
    for lost in ["evening.log", "evening.db"] {
        let folder = evening_of("a50d1edf");
        fs::remove_file(folder.path().join(lost)).unwrap();
        let desk = Desk::start(folder.path(), "0");
        let mut chair = desk.browser(&desk.code);
        let page = chair.get("/close");
        assert!(page.body.contains("Aigul: <b>signed</b>") && page.body.contains("(400) could have changed"));
        assert_eq!(chair.send(&page, "/reopen", &[("reason", "station 003 is read again")]).status, 303);
        let lines = ["on_list", "received", "issued", "unused", "in_boxes", "invalid", "A. Akhmetov", "B. Berik"];
        let figures = ["400", "400", "252", "148", "252", "2", "100", "150"];
        reads(&mut chair, "003", &lines.into_iter().zip(figures).collect::<Vec<_>>());
        // 40 + 80 + 150 votes against 60 + 90 + 100.
        assert!(chair.get("/count").body.contains("B. Berik leads with 270 votes, 20 ahead of A. Akhmetov."));
        certifies(&mut chair);
        assert!(chair.get("/hall").body.contains("B. Berik is elected"));
    }
}
