//! Tests what-ifs: party lists under another threshold, method or number of seats.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use super::{Workdir, assert_says, english_text, numbered};
use crate::verify::web_verifier;

const LISTS: &str = "party,votes\nRiver,570\nHill,361\nMarsh,69\ninvalid,0\n";
const MAJILIS: &str = "--kind majilis-list --date 1999-10-10";

impl Workdir {
    /// Returns the seats in `outcome.csv`, in its order.
    fn seats(&self, result: &str) -> Vec<u64> {
        let table = self.read(&format!("{result}/outcome.csv"));
        table.lines().skip(1).map(|line| line.rsplit(',').next().unwrap().parse().unwrap()).collect()
    }

    /// Returns every file below `folder`, with its contents.
    fn snapshot(&self, folder: &str) -> BTreeMap<PathBuf, Vec<u8>> {
        let (mut files, mut paths) = (BTreeMap::new(), vec![self.path().join(folder)]);
        while let Some(path) = paths.pop() {
            match fs::read_dir(&path) {
                Ok(entries) => paths.extend(entries.map(|entry| entry.unwrap().path())),
                Err(_) => drop(files.insert(path.clone(), fs::read(path).unwrap())),
            }
        }
        files
    }

    /// Asserts that both verifiers accept a what-if and that it is marked as one.
    #[track_caller]
    fn assert_is_what_if(&self, result: &str, inputs: &str) {
        assert_says(self.stdout(&format!("verify {result} --inputs {inputs}")), "@what-if-values()");
        assert_says(self.failure(&format!("verify {result} --require-certified"), 1), "@noun-what-if()");
        assert_says(english_text(&self.read(&format!("{result}/report.html"))), "@state-what-if()");
        if let Some((passed, printed)) = web_verifier::check(&self.path().join(result)) {
            assert!(passed, "{printed}");
        }
    }
}

fn certified(votes: &str, options: &str) -> Workdir {
    let dir = Workdir::new();
    dir.save("t.csv", votes).stdout(&format!("certify t.csv {options} --out law"));
    dir
}

#[test]
fn options_replace_law_and_leave_folder_unchanged() {
    let dir = certified(LISTS, MAJILIS);
    let before = (dir.snapshot("law-election"), dir.snapshot("law"));
    assert_eq!(dir.seats("law"), [6, 4, 0]);
    for (options, seats) in [
        // The quotas are 5.7, 3.61 and 0.69.
        ("--threshold 5", [6, 3, 1]),
        // The tenth quotient is 361 / 4, which is above 69.
        ("--threshold 5 --method d-hondt", [6, 4, 0]),
        // 570 / 931 of 100 seats is 61.2.
        ("--seats 100", [61, 39, 0]),
    ] {
        dir.stdout(&format!("certify law-election {options} --out other"));
        assert_eq!(dir.seats("other"), seats, "{options}");
        dir.assert_is_what_if("other", "law-election");
        assert!(before == (dir.snapshot("law-election"), dir.snapshot("law")), "{options}");
    }
    dir.stdout("certify law-election --out again");
    assert_eq!(dir.read("again/record.json"), dir.read("law/record.json"));
}

#[test]
fn json_of_tally_says_what_if() {
    let dir = certified(LISTS, MAJILIS);
    assert!(dir.stdout("tally law-election --json --threshold 5").contains(r#""what_if":true"#));
    assert!(!dir.stdout("tally law-election --json").contains("what_if"));
}

#[test]
fn what_if_of_files_stores_lawful_election() {
    let dir = certified(LISTS, &format!("{MAJILIS} --threshold 5"));
    assert_eq!(dir.seats("law"), [6, 3, 1]);
    dir.assert_is_what_if("law", "law-election");
    dir.stdout("certify law-election --out real");
    assert_eq!(dir.seats("real"), [6, 4, 0]);
}

#[test]
fn values_of_law_are_no_what_if() {
    let (plain, repeated) =
        (certified(LISTS, MAJILIS), certified(LISTS, &format!("{MAJILIS} --threshold 7 --seats 10")));
    assert_eq!(repeated.read("law/record.json"), plain.read("law/record.json"));
}

#[test]
fn what_if_never_replaces_result() {
    let dir = certified(LISTS, MAJILIS);
    let before = (dir.snapshot("law-election"), dir.snapshot("law"));
    assert_says(dir.failure("certify law-election --threshold 5 --out law", 2), "@reason-what-if-keeps-result()");
    dir.failure(&format!("certify t.csv {MAJILIS} --threshold 5 --out law"), 2);
    dir.save("late.csv", "party,votes\nRiver,1\nHill,2\nMarsh,30\ninvalid,0\n");
    assert_says(dir.failure("certify law-election late.csv --threshold 5 --out five", 2), "@what-if-with-changes()");
    assert_eq!(before, (dir.snapshot("law-election"), dir.snapshot("law")));
}

#[test]
fn lot_of_what_if_is_not_stored() {
    let dir =
        certified("party,votes\nRiver,570\nHill,360\nMarsh,70\n", "--rule party-list --seats 5 --date 2020-01-01");
    let before = dir.snapshot("law-election");
    // River and Marsh have the remainder 0.5.
    let printed = dir.failure("certify law-election --seats 50 --out fifty", 3);
    assert!(printed.contains("--lot NAME") && !printed.contains("[[decision]]"), "{printed}");
    dir.stdout("certify law-election --seats 50 --lot Marsh --out fifty");
    assert_eq!(dir.seats("fifty"), [28, 18, 4]);
    dir.assert_is_what_if("fifty", "law-election");
    assert_eq!(before, dir.snapshot("law-election"));
}

#[test]
fn lot_of_election_applies_only_to_its_tie() {
    let votes = "party,votes\nRiver,570\nHill,360\nMarsh,70\n";
    let dir = certified(votes, "--rule party-list --seats 50 --date 2020-01-01 --lot Marsh");
    dir.stdout("certify law-election --seats 100 --out hundred");
    assert_eq!(dir.seats("hundred"), [57, 36, 7]);
    dir.assert_is_what_if("hundred", "law-election");
}

#[test]
fn what_if_keeps_weights_filters_and_late_files() {
    let header = "ballot,station,status,weight,party";
    let rows = [("1,cast,3,River", 19), ("1,cast,2,Hill", 18), ("1,cast,1,Marsh", 4), ("1,cancelled,9,Marsh", 5)];
    let options = "--rule party-list --seats 10 --threshold 10 --date 2020-01-01 --skip status=cancelled";
    let dir = certified(&numbered(header, &rows), options);
    dir.save("late.csv", format!("{header}\n101,2,cast,3,Marsh\n102,2,cancelled,50,Hill\n"));
    dir.stdout("certify law-election late.csv --no-merge-small --out law");
    assert_eq!(dir.seats("law"), [6, 4, 0]);
    // 57, 36 and 7 votes have the remainders 0.7, 0.6 and 0.7.
    dir.stdout("certify law-election --threshold 5 --out five");
    assert_eq!(dir.seats("five"), [6, 3, 1]);
    dir.assert_is_what_if("five", "law-election");
}

#[test]
fn national_threshold_is_replaced_but_seats_of_districts_are_not() {
    let votes = "constituency,seats,River,Hill,Marsh\nEast,5,500,320,180\nWest,4,600,390,10\n";
    let dir = certified(votes, "--rule party-list --threshold 10 --threshold-in nation --date 2020-01-01");
    assert_eq!(dir.seats("law"), [3, 2, 0, 2, 2, 0]);
    dir.stdout("certify law-election --threshold 9 --out nine");
    assert_eq!(dir.seats("nine"), [2, 2, 1, 2, 2, 0]);
    dir.assert_is_what_if("nine", "law-election");
    assert_says(dir.failure("certify law-election --seats 20 --out twenty", 2), "@what-if-seats-stated()");
}

#[test]
fn seats_of_maslikhat_stay_a_fact() {
    let dir = certified(LISTS, "--kind maslikhat --date 2021-01-10 --seats 20");
    assert!(!dir.read("law/record.json").contains("what_if"));
    assert_says(dir.failure("certify law-election --seats 30 --out more", 2), "@what-if-seats-stated()");
    // The quotas are 11.4, 7.22 and 1.38.
    dir.stdout("certify law-election --threshold 5 --out five");
    assert_eq!(dir.seats("five"), [12, 7, 1]);
    dir.assert_is_what_if("five", "law-election");
}

#[test]
fn election_without_lists_has_no_what_if() {
    let dir = certified("candidate,votes\nAsh,60\nElm,40\ninvalid,1\n", "--kind president --date 1999-01-10");
    assert_says(dir.failure("certify law-election --threshold 5 --out five", 2), "@what-if-needs-lists()");
}

#[test]
fn what_if_is_no_source_of_other_results() {
    let dir = certified(LISTS, MAJILIS);
    dir.stdout("certify law-election --threshold 5 --out five");
    assert_says(dir.failure("composition five", 2), "@result-is-what-if()");
    let later = "certify t.csv --kind majilis-list --date 2004-09-19 --previous five --out later";
    assert_says(dir.failure(later, 2), "@previous-not-final()");
}

#[test]
fn signed_what_if_is_not_certified() {
    let dir = super::commission::setup();
    dir.save("members.csv", "name,role,key\nAigul,chairperson,aigul.pub\n").save("t.csv", LISTS);
    dir.stdout(&format!("certify t.csv {MAJILIS} --commission members.csv --out law"));
    dir.stdout("certify law-election --threshold 5 --out five");
    let check = |result: &str| {
        dir.stdout(&format!("sign {result} --key aigul"));
        dir.run(&format!("verify {result} --require-certified --inputs law-election --commission members.csv"), &[])
            .code
    };
    assert_eq!([check("law"), check("five")], [Some(0), Some(1)]);
}
