//! Tests that nothing published quotes a ballot, or names the file of one voter.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{Workdir, assert_says, numbered};

const RULE: &str = "--rule plurality --seats 1 --date 2024-06-09";
const SIGNED: &str = "Elm but do not tell. Di Thorn";

/// Returns the text of all files in `folder`, except the verifier, which is the same in every result.
fn texts_in(folder: &Path) -> String {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let texts = paths.filter(|path| !path.ends_with("verify.html")).map(|path| fs::read_to_string(path).unwrap());
    texts.collect()
}

impl Workdir {
    /// Verifies the result `o`, and returns all that can be published of it and of its election folder.
    fn all_published(&self) -> String {
        self.stdout("verify o --inputs o-election");
        self.stdout("export o --out o-export");
        self.stdout("protocol o --lang en --out o.html");
        let printed = ["", "--json", "--format csv"].map(|format| self.stdout(&format!("tally o-election {format}")));
        ["o", "o-export"].map(|folder| texts_in(&self.path().join(folder))).concat()
            + &self.read("o.html")
            + &printed.concat()
    }
}

#[test]
fn options_do_not_publish_the_text_of_a_ballot() {
    let plain = numbered("ballot,choice", &[("Ash", 5), ("Elm", 3), (SIGNED, 1)]);
    let weighted = numbered("ballot,weight,choice", &[("2,Ash", 5), ("2,Elm", 3), (&format!("2,{SIGNED}"), 1)]);
    let ranked = numbered("ballot,rank1,rank2", &[("Ash,Elm", 5), ("Elm,Ash", 3), (&format!("{SIGNED},Ash"), 1)]);
    for (file, column, rule) in
        [(plain, "choice", RULE), (weighted, "3", RULE), (ranked, "rank1", "--rule instant-runoff --date 2024-06-09")]
    {
        for (option, value) in [
            ("--invalid", SIGNED.to_owned()),
            ("--skip", format!("{column}={SIGNED}")),
            ("--same", format!("{SIGNED}=Elm")),
        ] {
            let (dir, line) = (Workdir::new(), format!("b.csv {rule} --candidates Ash,Elm"));
            dir.save("b.csv", &file);
            for command in [format!("certify {line} --out o"), format!("tally {line} --json")] {
                let run = dir.run(&command, &[option, &value]);
                assert_eq!(run.code, Some(0), "{command} {option}\n{}", run.stderr);
                assert!(!run.stdout.contains("Thorn"), "{command} {option}\n{}", run.stdout);
            }
            assert!(!dir.all_published().contains("Thorn"), "{line} {option}");
        }
    }
}

#[test]
fn filter_shows_only_places_and_statuses() {
    let rows = [
        ("Hall,cast,,Ash", 5),
        ("Hall,cast,,Elm", 3),
        ("Hall,cancelled,,Elm", 2),
        ("Annex,cast,,Elm", 4),
        ("Hall,cast,Thorn,Elm", 1),
    ];
    let dir = Workdir::new();
    dir.save("b.csv", numbered("ballot,station,status,remark,choice", &rows));
    let filters = "--skip status=cancelled --only station=Hall --skip remark=Thorn --skip ballot=9";
    dir.stdout(&format!("certify b.csv {RULE} {filters} --out o"));
    let published = dir.all_published();
    for shown in ["--skip 'status=cancelled'.", "--only 'station=Hall'.", "--skip remark=….", "--skip ballot=…."] {
        assert!(published.contains(shown), "{shown}");
    }
    assert!(!published.contains("Thorn") && !published.contains("ballot=9"));
}

#[test]
fn result_says_that_spellings_were_joined() {
    let dir = Workdir::new();
    for (file, number, spelling) in [("a.csv", 1, "Elm Thorn"), ("b.csv", 2, "Elm Briar")] {
        let rows = [(format!("{number},Ash"), 5), (format!("{number},Elm"), 3), (format!("{number},{spelling}"), 1)];
        dir.save(file, numbered("ballot,station,choice", &rows.each_ref().map(|(row, times)| (row.as_str(), *times))));
    }
    dir.certify(&format!("a.csv b.csv {RULE}"), &["--same", "Elm Thorn=Elm", "--same", "Elm Briar=Elm"]);
    assert_says(dir.read("out/report.html"), "@mapping-withheld()");
    // The two files differed only in their spellings.
    let record: Value = serde_json::from_str(&dir.read("out/record.json")).unwrap();
    assert_eq!(record["mappings"].as_array().unwrap().len(), 1);
    dir.stdout("verify out --inputs out-election");
}

/// Returns the file of the ballot with this number, and this first and second choice.
type Layout = fn(usize, &str, &str) -> String;

const VOTERS: [&str; 5] = ["alder", "birch", "cedar", "damson", "hazel"];

fn assert_no_voter(dir: &Workdir) {
    let published = dir.all_published();
    assert_eq!(VOTERS.iter().find(|voter| published.contains(**voter)), None);
    assert_eq!(dir.read("o/inputs.sha256").lines().count(), 1, "only election.toml has a digest");
}

#[test]
fn files_of_one_ballot_are_not_named() {
    let layouts: [(&str, Layout); 5] = [
        ("--rule plurality --seats 3 --votes-each 3 --date 2024-06-09", |number, choice, _| {
            format!("ballot,choice\n{number},{choice}\n{number},Oak\n{number},Fir\n")
        }),
        (RULE, |number, choice, _| format!("ballot,choice\n{number},{choice}\n")),
        (RULE, |number, choice, _| format!("ballot,station,choice\n{number},Hall,{choice}\n")),
        (RULE, |number, choice, _| format!("ballot,weight,choice\n{number},3,{choice}\n")),
        ("--rule instant-runoff --date 2024-06-09", |number, first, second| {
            format!("ballot,rank,candidate\n{number},1,{first}\n{number},2,{second}\n{number},3,Oak\n")
        }),
    ];
    for (rule, layout) in layouts {
        let dir = Workdir::new();
        for (index, voter) in VOTERS.iter().enumerate() {
            dir.save(
                &format!("in/{voter}.csv"),
                layout(index + 1, ["Ash", "Elm"][index % 2], ["Elm", "Ash"][index % 2]),
            );
        }
        dir.stdout(&format!("certify in {rule} --out o"));
        assert_no_voter(&dir);
        let printed = dir.stdout(&format!("tally in {rule} --json"));
        assert!(VOTERS.iter().all(|voter| !printed.contains(voter)), "{printed}");
    }
}

#[test]
fn files_of_one_ballot_are_no_stations() {
    let (dir, mut line) = (Workdir::new(), format!("certify in {RULE} --column station=file --out o"));
    for (index, voter) in VOTERS.iter().enumerate() {
        dir.save(&format!("in/{voter}.csv"), format!("choice\n{}\n", ["Ash", "Elm"][index % 2]));
        write!(line, " --confirm parts-overlap={voter}.csv").unwrap();
    }
    dir.stdout(&line);
    assert_eq!(dir.station_rows("o"), ["single ballots"]);
    assert_no_voter(&dir);

    // A late ballot would be the difference of two results.
    dir.save("late/rowan.csv", "choice\nAsh\n");
    let late = "certify o-election late/rowan.csv --confirm parts-overlap --out o";
    assert_says(dir.failure(late, 2), "[small-station]");
    dir.stdout(&format!("{late} --confirm small-station=hold"));
    dir.stdout("verify o --inputs o-election");
    assert!(!texts_in(&dir.path().join("o")).contains("rowan"));
}

#[test]
fn folders_of_one_ballot_are_no_stations() {
    let dir = Workdir::new();
    for (index, voter) in VOTERS.iter().enumerate() {
        let ballot = format!("ballot,choice\n{index},{}\n", ["Ash", "Elm"][index % 2]);
        dir.save(&format!("each/{voter}/vote.csv"), &ballot).save(&format!("all/Hall/{voter}.csv"), &ballot);
    }
    for (folder, station) in [("each", "single ballots"), ("all", "Hall")] {
        dir.stdout(&format!("certify {folder} {RULE} --column station=folder --out {folder}-result"));
        assert_eq!(dir.station_rows(&format!("{folder}-result")), [station]);
    }
}

#[test]
fn removed_file_of_one_ballot_is_not_named() {
    let dir = Workdir::new();
    for (index, voter) in VOTERS.iter().enumerate() {
        dir.save(&format!("in/{voter}.csv"), format!("ballot,choice\n{index},{}\n", ["Ash", "Elm"][index % 2]));
    }
    dir.stdout(&format!("certify in {RULE} --out o"));
    let removal = "certify o-election --remove birch.csv --reason Late --out o";
    assert_says(dir.failure(removal, 2), "[small-station]");
    dir.stdout(&format!("{removal} --confirm small-station"));
    assert_no_voter(&dir);
}

#[test]
fn file_of_one_ballot_is_not_named_beside_larger_ones() {
    let dir = Workdir::new();
    dir.save("hall.csv", numbered("ballot,choice", &[("Ash", 5), ("Elm", 3)]));
    dir.save("alder.csv", "ballot,choice\n21,Elm\n");
    dir.stdout(&format!("certify alder.csv hall.csv {RULE} --out o"));
    assert_no_voter(&dir);
    assert_says(dir.read("o/record.json"), "hall.csv");
}

#[test]
fn earlier_result_of_unnamed_files_verifies_after_late_ones() {
    let dir = Workdir::new();
    for (index, voter) in VOTERS.iter().enumerate() {
        dir.save(
            &format!("in/{voter}.csv"),
            format!("ballot,station,choice\n{index},Hall,{}\n", ["Ash", "Elm"][index % 2]),
        );
    }
    dir.stdout(&format!("certify in {RULE} --out night"));
    dir.save("late.csv", "ballot,station,choice\n11,Park,Ash\n12,Park,Elm\n13,Park,Ash\n");
    dir.stdout("certify night-election late.csv --out morning");
    for result in ["night", "morning"] {
        dir.stdout(&format!("verify {result} --inputs night-election"));
    }
    dir.save("night-election/birch.csv", "ballot,station,choice\n1,Hall,Ash\n");
    dir.failure("verify morning --inputs night-election", 1);
}
