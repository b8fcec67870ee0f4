//! `--out` never replaces another election, and keeps a replaced result that has another outcome.

use std::fs;

use saylau_record::digest::sha256;
use saylau_testing::Like;

use super::Workdir;

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const CLUB: &str = "--rule plurality --seats 1 --date 2024-06-09";
const VOTES: &str = "station,Ash,Elm\n1,310,200\n2,240,220\n";

impl Workdir {
    /// Returns the names of the folders in which replaced results are kept.
    fn kept_results(&self) -> Vec<String> {
        let names = fs::read_dir(self.path()).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
        names.filter(|name| name.contains("-replaced-")).collect()
    }

    #[track_caller]
    fn assert_occupied(&self, line: &str) {
        let run = self.run(line, &[]);
        assert_eq!(run.code, Some(2), "{line}\n{}{}", run.stdout, run.stderr);
        assert!(run.stderr.contains_like("@folder-of-other-election()"), "{line}\n{}", run.stderr);
    }
}

#[test]
fn another_election_is_not_replaced() {
    let dir = Workdir::new();
    dir.save("t.csv", VOTES).stdout(&format!("certify t.csv {CLUB} --out o"));
    let record = dir.read("o/record.json");
    let (other_votes, other_names) = (VOTES.replace("310", "311"), "station,Fir,Oak\n1,30,20\n");
    for (file, table, options) in [
        ("lists.csv", "party,votes\nRiver,570\nHill,361\n", "--kind majilis-list --date 2004-09-19".to_owned()),
        ("treasurer.csv", VOTES, CLUB.to_owned()),
        ("t.csv", other_names, CLUB.to_owned()),
        ("t.csv", VOTES, CLUB.replace("2024", "2025")),
        ("t.csv", VOTES, "--kind president --date 2024-06-09".to_owned()),
        ("t.csv", &other_votes, format!("{CLUB} --title Treasurer")),
        ("t.csv", &other_votes, format!("{CLUB} --part North")),
    ] {
        dir.save(file, table).assert_occupied(&format!("certify {file} {options} --out o"));
        assert_eq!((dir.read("o/record.json"), dir.read("o-election/t.csv")), (record.clone(), VOTES.to_owned()));
    }
}

#[test]
fn election_folder_of_another_election_is_not_replaced() {
    let dir = Workdir::new();
    dir.save("t.csv", VOTES).stdout(&format!("certify t.csv {PRESIDENT} --out o"));
    fs::rename(dir.path().join("o"), dir.path().join("published")).unwrap();
    for table in ["candidate,votes\nFir,5\nOak,4\n", "candidate,votes\nFir,5\nOak,5\n"] {
        dir.save("club.csv", table).assert_occupied(&format!("certify club.csv {CLUB} --out o"));
    }
    dir.stdout("verify published --inputs o-election");
}

#[test]
fn result_with_another_outcome_is_kept_and_named() {
    let answers = "email,choice\nann@club.example,Ash\nbob@club.example,Elm\ncid@club.example,Ash\n";
    for (first, second) in [(VOTES, VOTES.replace("310", "110")), (answers, answers.replacen("Ash", "Elm", 1))] {
        let (dir, command) = (Workdir::new(), format!("certify t.csv {PRESIDENT} --out o"));
        dir.save("t.csv", first).stdout(&command);
        let record = dir.read("o/record.json");
        let kept = format!("o-replaced-{}", &sha256(record.as_bytes())[..8]);

        let printed = dir.save("t.csv", second).output(&command);
        assert!(
            printed.contains_like("@headline-president(option=Elm)")
                && printed.contains_like(format!("@result-replaces-outcome(path={kept})")),
            "{printed}"
        );
        assert_eq!(dir.read(&format!("{kept}/record.json")), record);
        assert!(
            dir.stdout(&format!("verify {kept} --inputs o-election")).contains_like("@headline-president(option=Ash)")
        );
        dir.stdout("verify o --inputs o-election");
    }
}

#[test]
fn result_with_the_same_outcome_is_replaced() {
    let dir = Workdir::new();
    dir.save("t.csv", "station,Ash,Elm,Fir\n1,100,300,90\n")
        .stdout(&format!("certify t.csv {PRESIDENT} --provisional --out o"));
    dir.save("t.csv", "station,Ash,Elm,Fir\n1,40,35,25\n").stdout(&format!("certify t.csv {PRESIDENT} --out o"));
    dir.save("late.csv", "station,Ash,Elm,Fir\n2,9,8,7\n")
        .stdout(&format!("certify late.csv t.csv {PRESIDENT} --out o"));
    dir.stdout(&format!("certify late.csv t.csv {PRESIDENT} --title President --out o"));
    dir.save("second.csv", "station,Ash,Elm\n1,45,55\n2,9,10\n");
    dir.stdout("certify o-election --second-round second.csv --second-date 2005-12-18 --out o");
    assert_eq!(dir.kept_results(), [""; 0]);
}

#[test]
fn kept_result_is_named_in_json() {
    let dir = Workdir::new();
    dir.save("t.csv", VOTES).stdout(&format!("certify t.csv {CLUB} --out o"));
    let run =
        dir.run("certify t.csv --rule majority --threshold 60 --date 2024-06-09 --out o --message-format json", &[]);
    let warning: serde_json::Value = serde_json::from_str(run.stderr.lines().next().unwrap()).unwrap();
    assert_eq!((&warning["code"], &warning["file"]), (&"result-kept".into(), &dir.kept_results()[0][..].into()));
}

#[test]
fn another_vote_is_not_replaced() {
    let dir = Workdir::new();
    let save = |date: &str, yes: u64| {
        let totals = format!("[totals.senate]\ntotal = 39\nseats = 39\npresent = 36\nfor = {yes}\n");
        let toml =
            format!("motion = \"senate-consent\"\ndate = {date}\n[facts]\nproposed_by = \"president\"\n{totals}");
        dir.save("v/vote.toml", toml)
    };
    save("2003-05-14", 26).stdout("vote v --out o");
    save("2003-05-21", 28).assert_occupied("vote v --out o");
    save("2003-05-14", 28).stdout("vote v --out o");
    assert_eq!(dir.kept_results(), [""; 0]);
    assert!(
        save("2003-05-14", 10).output("vote v --out o").contains_like("@result-replaces-outcome(path=o-replaced-[..])")
    );
    dir.stdout(&format!("verify {}", dir.kept_results()[0]));
}
