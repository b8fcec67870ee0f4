//! Tests when `certify` creates, keeps and replaces election folders.

use std::fs;

use super::{Desk, numbered};

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const CLUB: &str = "--rule plurality --seats 1 --date 2024-06-09";

fn ballots(ash: usize, beech: usize) -> String {
    numbered("ballot,station,choice", &[("101,Ash", ash), ("101,Beech", beech)])
}

impl Desk {
    pub(super) fn names(&self) -> String {
        let names = fs::read_dir(self.path()).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
        names.collect::<std::collections::BTreeSet<_>>().into_iter().collect::<Vec<_>>().join(" ")
    }

    #[track_caller]
    pub(super) fn ends(&self, code: i32, line: &str) -> String {
        let run = self.run(line, &[]);
        assert_eq!(run.code, Some(code), "{line}\n{}{}", run.stdout, run.stderr);
        run.stderr
    }
}

#[test]
fn overwriting_large_original_does_not_change_election() {
    let desk = Desk::new();
    desk.save("b.csv", ballots(50_000, 40_000)).said(&format!("certify b.csv {PRESIDENT}"));
    desk.save("b.csv", ballots(1, 2)).said("verify b-result --inputs b-election");
}

#[test]
fn unedited_draft_folder_is_replaced() {
    let (desk, line) = (Desk::new(), format!("certify b.csv {CLUB}"));
    desk.save("b.csv", ballots(5, 3)).said(&line);
    desk.save("b-election/.DS_Store", [0]).said(&line);
    assert!(desk.path().join("b-election/.DS_Store").exists(), "the same draft stays");
    assert!(desk.save("b.csv", ballots(3, 5)).said(&line).contains("Beech is elected"));
    desk.said(&format!("{line} --title Board"));
    desk.said("verify b-result --inputs b-election");
    desk.said("certify b-election");
    let names = desk.names();
    let names: Vec<_> = names.split(' ').filter(|name| !name.starts_with("b-result-replaced-")).collect();
    assert_eq!(names, ["b-election", "b-result", "b.csv"]);
}

#[test]
fn edited_folder_is_kept_and_hint_works() {
    for (file, text) in [("notes.txt", "mine".to_owned()), ("b.csv", ballots(6, 2)), (".saylau-draft", String::new())] {
        let (desk, line, file) = (Desk::new(), format!("certify b.csv {CLUB} --out o"), format!("o-election/{file}"));
        desk.save("b.csv", ballots(5, 3)).said(&line);
        let said = desk.save(&file, &text).save("b.csv", ballots(3, 5)).ends(2, &line);
        assert_eq!((desk.read(&file), &*desk.names()), (text, "b.csv o o-election"));
        desk.said(said.split("`saylau ").nth(1).unwrap().split('`').next().unwrap());
    }
}

#[test]
fn folder_with_input_or_foreign_proof_is_kept() {
    let desk = Desk::new();
    desk.save("b.csv", ballots(5, 3)).said(&format!("certify b.csv {CLUB} --out o"));
    assert!(
        desk.ends(2, &format!("certify o-election/b.csv {CLUB} --title Board --out o"))
            .contains("is inside o-election")
    );
    assert!(
        desk.ends(2, &format!("certify b.csv {PRESIDENT} --out o-result"))
            .contains("is needed to verify the result in o ")
    );
    desk.said("verify o --inputs o-election");
}

#[test]
fn tie_does_not_touch_folder_of_result() {
    let (desk, line) = (Desk::new(), format!("certify b.csv {CLUB}"));
    assert!(desk.save("b.csv", ballots(4, 4)).ends(3, &line).contains("are in b-election."));
    desk.save("b.csv", ballots(5, 3)).said(&line);
    for each in [5, 6] {
        assert!(desk.save("b.csv", ballots(each, each)).ends(3, &line).contains("are in b-undecided."));
        assert_eq!(desk.read("b-undecided/b.csv"), ballots(each, each));
    }
    desk.said("verify b-result --inputs b-election");
    assert_eq!(desk.names(), "b-election b-result b-undecided b.csv");
}

#[test]
fn failure_leaves_no_folder_and_mentions_none() {
    let desk = Desk::new();
    desk.save("b.csv", ballots(5, 3)).save("public/notes.txt", "mine").save("public/stations.csv", "mine");
    let second = "--second-round public/second.csv --second-date 2005-12-18";
    desk.save("public/second.csv", ballots(2, 4));
    for more in ["--out public", "--out a/b/c --key b.csv", second] {
        let said = desk.ends(2, &format!("certify b.csv {PRESIDENT} {more}"));
        assert_eq!(desk.names(), "b.csv public", "{more}");
        assert!(!said.contains("-election") && !said.contains("election.toml:"), "{said}");
        assert_eq!(said.contains("election.toml"), said.contains("saylau init"), "{said}");
    }
    desk.ends(2, "init --ballot Ash --ballot Beech --date 2026-12-20 --out public");
    assert_eq!(fs::read_dir(desk.path().join("public")).unwrap().count(), 3);
}

#[test]
fn default_output_does_not_replace_other_election() {
    let desk = Desk::new();
    desk.save("v.09.06.csv", ballots(5, 3)).save("v.09.12.csv", ballots(5, 3));
    desk.save("v.09.06.txt", "candidate,votes\nFir,6\nOak,2\n");
    desk.said(&format!("certify v.09.06.csv {PRESIDENT}"));
    desk.said(&format!("certify v.09.12.csv {PRESIDENT}"));
    assert!(desk.said(&format!("init v.09.12.csv {PRESIDENT}")).contains("v.09.12/election.toml"));
    let record = desk.read("v.09.06-result/record.json");
    for other in [
        format!("v.09.06.txt {PRESIDENT}"),
        "v.09.06.csv --kind president --date 2011-04-03".to_owned(),
        "v.09.06.csv --rule plurality --seats 1 --date 2005-12-04".to_owned(),
    ] {
        assert!(desk.ends(2, &format!("certify {other}")).contains("another election"), "{other}");
    }
    desk.said(&format!("init v.09.06.csv {CLUB}"));
    assert!(desk.ends(2, "certify v.09.06").contains("--out"));
    assert_eq!(desk.read("v.09.06-result/record.json"), record);
}

#[test]
fn file_output_replaces_only_same_kind() {
    let desk = Desk::new();
    desk.save("b.csv", ballots(50, 30)).said(&format!("certify b.csv {PRESIDENT} --out o"));
    for (line, file) in [
        ("protocol o --out protocol.html", "protocol.html"),
        ("prove o 101 --out one.json", "one.json"),
        ("prove o 101 --out two.json", "two.html"),
        ("calendar --given voting-day=1999-10-10 --office majilis --ics days.ics", "days.ics"),
    ] {
        desk.said(line);
        desk.said(line);
        assert!(desk.save(file, "mine").ends(2, line).contains(file));
        assert_eq!(desk.read(file), "mine");
    }
}
