//! Tests when `certify` creates, keeps and replaces election folders.

use std::fs;

use saylau_testing::Like;

use super::{Workdir, numbered};

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const CLUB: &str = "--rule plurality --seats 1 --date 2024-06-09";

fn ballots(ash: usize, beech: usize) -> String {
    numbered("ballot,station,choice", &[("101,Ash", ash), ("101,Beech", beech)])
}

impl Workdir {
    pub(super) fn names(&self) -> String {
        let names = fs::read_dir(self.path()).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
        names.collect::<std::collections::BTreeSet<_>>().into_iter().collect::<Vec<_>>().join(" ")
    }

    #[track_caller]
    pub(super) fn expect_exit(&self, code: i32, line: &str) -> String {
        let run = self.run(line, &[]);
        assert_eq!(run.code, Some(code), "{line}\n{}{}", run.stdout, run.stderr);
        run.stderr
    }
}

#[test]
fn overwriting_large_original_does_not_change_election() {
    let dir = Workdir::new();
    dir.save("b.csv", ballots(50_000, 40_000)).stdout(&format!("certify b.csv {PRESIDENT}"));
    dir.save("b.csv", ballots(1, 2)).stdout("verify b-result --inputs b-election");
}

#[test]
fn unedited_draft_folder_is_replaced() {
    let (dir, line) = (Workdir::new(), format!("certify b.csv {CLUB}"));
    dir.save("b.csv", ballots(5, 3)).stdout(&line);
    dir.save("b-election/.DS_Store", [0]).stdout(&line);
    assert!(dir.path().join("b-election/.DS_Store").exists(), "the same draft stays");
    assert!(dir.save("b.csv", ballots(3, 5)).stdout(&line).contains_like("@headline-elected(option=Beech)"));
    dir.stdout(&format!("{line} --title Board"));
    dir.stdout("verify b-result --inputs b-election");
    dir.stdout("certify b-election");
    let names = dir.names();
    let names: Vec<_> = names.split(' ').filter(|name| !name.starts_with("b-result-replaced-")).collect();
    assert_eq!(names, ["b-election", "b-result", "b.csv"]);
}

#[test]
fn edited_folder_is_kept_and_hint_works() {
    for (file, text) in [("notes.txt", "mine".to_owned()), ("b.csv", ballots(6, 2)), (".saylau-draft", String::new())] {
        let (dir, line, file) = (Workdir::new(), format!("certify b.csv {CLUB} --out o"), format!("o-election/{file}"));
        dir.save("b.csv", ballots(5, 3)).stdout(&line);
        let output = dir.save(&file, &text).save("b.csv", ballots(3, 5)).expect_exit(2, &line);
        assert_eq!((dir.read(&file), &*dir.names()), (text, "b.csv o o-election"));
        dir.stdout(output.split("`saylau ").nth(1).unwrap().split('`').next().unwrap());
    }
}

#[test]
fn folder_with_input_or_foreign_proof_is_kept() {
    let dir = Workdir::new();
    dir.save("b.csv", ballots(5, 3)).stdout(&format!("certify b.csv {CLUB} --out o"));
    assert!(
        dir.expect_exit(2, &format!("certify o-election/b.csv {CLUB} --title Board --out o"))
            .contains_like("@input-inside-output(dir=o-election)")
    );
    assert!(
        dir.expect_exit(2, &format!("certify b.csv {PRESIDENT} --out o-result"))
            .contains_like("@output-needed-by-result(other=o)")
    );
    dir.stdout("verify o --inputs o-election");
}

#[test]
fn tie_does_not_touch_folder_of_result() {
    let (dir, line) = (Workdir::new(), format!("certify b.csv {CLUB}"));
    assert!(
        dir.save("b.csv", ballots(4, 4)).expect_exit(3, &line).contains_like("@election-saved-in(folder=b-election)")
    );
    dir.save("b.csv", ballots(5, 3)).stdout(&line);
    for each in [5, 6] {
        assert!(
            dir.save("b.csv", ballots(each, each))
                .expect_exit(3, &line)
                .contains_like("@election-saved-in(folder=b-undecided)")
        );
        assert_eq!(dir.read("b-undecided/b.csv"), ballots(each, each));
    }
    dir.stdout("verify b-result --inputs b-election");
    assert_eq!(dir.names(), "b-election b-result b-undecided b.csv");
}

#[test]
fn failure_leaves_no_folder_and_mentions_none() {
    let dir = Workdir::new();
    dir.save("b.csv", ballots(5, 3)).save("public/notes.txt", "mine").save("public/stations.csv", "mine");
    let second = "--second-round public/second.csv --second-date 2005-12-18";
    dir.save("public/second.csv", ballots(2, 4));
    for more in ["--out public", "--out a/b/c --key b.csv", second] {
        let output = dir.expect_exit(2, &format!("certify b.csv {PRESIDENT} {more}"));
        assert_eq!(dir.names(), "b.csv public", "{more}");
        assert!(!output.contains("-election") && !output.contains("election.toml:"), "{output}");
        assert_eq!(
            output.contains_like("@result-without-commission()"),
            output.contains_like("@hint-run-init()"),
            "{output}"
        );
    }
    dir.expect_exit(2, "init --ballot Ash --ballot Beech --date 2026-12-20 --out public");
    assert_eq!(fs::read_dir(dir.path().join("public")).unwrap().count(), 3);
}

#[test]
fn default_output_does_not_replace_other_election() {
    let dir = Workdir::new();
    dir.save("v.09.06.csv", ballots(5, 3)).save("v.09.12.csv", ballots(5, 3));
    dir.save("v.09.06.txt", "candidate,votes\nFir,6\nOak,2\n");
    dir.stdout(&format!("certify v.09.06.csv {PRESIDENT}"));
    dir.stdout(&format!("certify v.09.12.csv {PRESIDENT}"));
    assert!(dir.stdout(&format!("init v.09.12.csv {PRESIDENT}")).contains("v.09.12/election.toml"));
    let record = dir.read("v.09.06-result/record.json");
    for other in [
        format!("v.09.06.txt {PRESIDENT}"),
        "v.09.06.csv --kind president --date 2011-04-03".to_owned(),
        "v.09.06.csv --rule plurality --seats 1 --date 2005-12-04".to_owned(),
    ] {
        assert!(
            dir.expect_exit(2, &format!("certify {other}")).contains_like("@folder-of-other-election()"),
            "{other}"
        );
    }
    dir.stdout(&format!("init v.09.06.csv {CLUB}"));
    assert!(dir.expect_exit(2, "certify v.09.06").contains_like("@folder-of-other-election()"));
    assert_eq!(dir.read("v.09.06-result/record.json"), record);
}

#[test]
fn file_output_replaces_only_same_kind() {
    let dir = Workdir::new();
    dir.save("b.csv", ballots(50, 30)).stdout(&format!("certify b.csv {PRESIDENT} --out o"));
    for (line, file) in [
        ("protocol o --out protocol.html", "protocol.html"),
        ("prove o 101 --out one.json", "one.json"),
        ("prove o 101 --out two.json", "two.html"),
        ("calendar --given voting-day=1999-10-10 --office majilis --ics days.ics", "days.ics"),
    ] {
        dir.stdout(line);
        dir.stdout(line);
        assert!(dir.save(file, "mine").expect_exit(2, line).contains(file));
        assert_eq!(dir.read(file), "mine");
    }
}
