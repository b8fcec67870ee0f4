//! `--remove`, and `--strict` on an election folder.

use saylau_testing::Like;

use super::{Workdir, numbered};

const PRESIDENT: &str = "--kind president --date 2005-12-04";

fn with_late_file(late: &str) -> Workdir {
    let dir = Workdir::new();
    dir.save("early.csv", "station,Ash,Elm\n1,300,200\n2,250,240\n").save("late.csv", late);
    dir.stdout(&format!("certify early.csv {PRESIDENT} --out first"));
    dir.stdout("certify first-election late.csv --missing zero --out second");
    dir
}

#[test]
fn removed_file_takes_its_votes_and_names_along() {
    let dir = with_late_file("station,Ash,Elm,Oak\n3,10,400,35\n");
    for _ in 0..2 {
        let output = dir.stdout("certify first-election --remove late.csv --reason Misfiled --out third");
        assert!(
            output.contains_like("@files-removed(files=“late/late.csv”)") && output.contains("Misfiled"),
            "{output}"
        );
        assert_eq!(dir.record_of("third")["sums"], dir.record_of("first")["sums"]);
        assert!(!dir.read("third/outcome.csv").contains("Oak"));
    }
    for result in ["first", "second", "third"] {
        dir.stdout(&format!("verify {result} --inputs first-election"));
    }
    dir.stdout("certify first-election late.csv --missing zero --out fourth");
    assert_eq!(dir.record_of("fourth")["sums"], dir.record_of("second")["sums"]);
}

#[test]
fn removal_names_what_is_wrong_and_changes_nothing() {
    let dir = with_late_file("station,Ash,Elm\n3,10,400\n");
    let before = dir.read("first-election/election.toml");
    for (options, message) in [
        ("--remove other.csv", "@file-not-counted()"),
        ("--remove late.csv --remove early.csv", "@removal-leaves-no-votes()"),
    ] {
        let output = dir.certify_error(&format!("first-election {options} --reason Misfiled"), 2);
        assert!(output.contains_like(message), "{output}");
    }
    assert_eq!(dir.read("first-election/election.toml"), before);
}

#[test]
fn removed_runoff_is_due_again() {
    let dir = Workdir::new();
    dir.save("early.csv", "station,Ash,Elm,Oak\n1,250,180,90\n").save("second.csv", "station,Ash,Elm\n1,230,260\n");
    dir.stdout(&format!(
        "certify early.csv {PRESIDENT} --second-round second.csv --second-date 2005-12-18 --out first"
    ));
    let output = dir.stdout("certify first-election --remove second.csv --reason Misfiled --out again");
    assert!(output.contains_like("@headline-runoff(options=Ash and Elm)"), "{output}");
}

#[test]
fn removal_that_would_reveal_a_vote_is_a_question() {
    let (dir, header) = (Workdir::new(), "station,choice");
    dir.save("early.csv", format!("{header}\n{}", "1,Ash\n1,Ash\n1,Elm\n2,Ash\n2,Elm\n".repeat(20)))
        .save("one.csv", format!("{header}\n3,Elm\n"));
    dir.save("part.csv", format!("{header}\n2,Elm\n")).stdout("certify early.csv one.csv part.csv --confirm parts-overlap --rule plurality --seats 1 --date 2024-06-09 --out first");
    for file in ["one.csv", "part.csv"] {
        let output = dir.certify_error(&format!("first-election --remove {file} --reason Misfiled"), 2);
        assert!(output.contains("small-station"), "{output}");
    }
}

#[test]
fn strict_folder_needs_ballot_papers_and_stated_roles() {
    let dir = Workdir::new();
    let rows = [("1,Ash", 5), ("1,Elm", 3)];
    dir.save("plain.csv", numbered("ballot,station,choice", &rows))
        .save("loose.csv", numbered("ballot,polling place,President", &rows));
    dir.stdout(&format!("init plain.csv {PRESIDENT} --candidates Ash,Elm --out stated"));
    dir.stdout("certify stated --strict --out result");
    dir.stdout(&format!("init loose.csv {PRESIDENT} --out inferred"));
    let output = dir.certify_error("inferred --strict", 2);
    assert!(
        output.contains_like("@strict-folder-paper()") && output.contains_like("@strict-folder-roles()"),
        "{output}"
    );
}

#[test]
fn amendment_keeps_comments_and_line_ends() {
    let dir = with_late_file("station,Ash,Elm\n3,10,400\n");
    let commented = dir
        .read("first-election/election.toml")
        .replace("[[source]]\n", "# Checked twice.\n[[source]]\n")
        .replace("kind = \"president\"", "kind   =   'president'  # by decree");
    dir.save("first-election/election.toml", commented.replace('\n', "\r\n"));
    dir.stdout("certify first-election --voters 5000 --remove late.csv --reason Misfiled --out third");
    let text = dir.read("first-election/election.toml");
    assert!(
        text.contains("# Checked twice.\r\n[[source]]") && text.contains("kind   =   'president'  # by decree"),
        "{text}"
    );
    assert!(text.contains("entitled = 5000") && !text.replace("\r\n", "").contains('\n'), "{text}");
}
