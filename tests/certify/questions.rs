//! Tests that doubtful ballots raise a question, and that the suggested option answers it.

use saylau_testing::Like;

use super::{Workdir, numbered, outcome};

const LINE: &str = "a.csv --kind president --date 1999-01-10";

/// Gives Abenov 100 of 199 ballots and appends `row`, which decides whether that is a majority.
fn with_one_more(row: &str) -> Workdir {
    let rows = [("1,Abenov Arman", 50), ("1,Bekova Dana", 60), ("2,Abenov Arman", 50), ("2,Kim Oleg", 39), (row, 1)];
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,station,choice", &rows));
    dir
}

#[test]
fn unknown_word_is_a_question() {
    let dir = with_one_more("2,torn");
    assert!(dir.certify_error(LINE, 2).contains("--invalid"));
    let votes = [("Abenov Arman", 100), ("Bekova Dana", 60), ("Kim Oleg", 39)];
    assert_eq!(
        dir.certify(LINE, &["--invalid", "torn"]),
        [outcome(&votes, "runoff", &["Abenov Arman", "Bekova Dana"])].into()
    );
}

#[test]
fn misspelt_name_is_a_question() {
    let dir = with_one_more("2,Abenov Armn");
    assert!(dir.certify_error(LINE, 2).contains("--same"));
    let votes = [("Abenov Arman", 101), ("Bekova Dana", 60), ("Kim Oleg", 39)];
    assert_eq!(
        dir.certify(LINE, &["--same", "Abenov Armn=Abenov Arman"]),
        [outcome(&votes, "elected", &["Abenov Arman"])].into()
    );
}

#[test]
fn candidate_list_restricts_ballot_paper() {
    let dir = with_one_more("2,Ospanov Erlan");
    dir.save("c.csv", "name\nAbenov Arman\nBekova Dana\nKim Oleg\nFrolov Ivan\n");
    let line = format!("{LINE} --candidates c.csv");
    assert!(dir.certify_error(&line, 2).contains("Ospanov Erlan"));
    let votes = [("Abenov Arman", 100), ("Bekova Dana", 60), ("Kim Oleg", 39), ("Frolov Ivan", 0)];
    let expected = outcome(&votes, "runoff", &["Abenov Arman", "Bekova Dana"]);
    assert_eq!(dir.certify(&line, &["--invalid", "Ospanov Erlan"]), [expected].into());
}

#[test]
fn duplicate_number_blocks_under_any_header() {
    for header in ["ballot", "№ бюллетеня", "Stub"] {
        let rows = [("1,Abenov", 30), ("1,Bekova", 20), ("2,Abenov", 20), ("2,Bekova", 30)];
        let dir = Workdir::new();
        dir.save("a.csv", numbered(&format!("{header},station,choice"), &rows) + " 7 ,1,Abenov\r\n");
        let is_known = header != "Stub";
        assert!(is_known || dir.certify_error(LINE, 2).contains("ballot=Stub"));
        let output =
            dir.certify_error(&if is_known { LINE.to_owned() } else { format!("{LINE} --column ballot=Stub") }, 3);
        assert!(output.contains("a.csv:102"), "{output}");
    }
}

#[test]
fn named_column_is_used_or_rejected() {
    let rows = [("Abenov,Kim", 30), ("Bekova,Kim", 10), ("Abenov,Ospanov", 5), ("Bekova,Ospanov", 6)];
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,choice,clerk", &rows));
    assert!(dir.certify_error(&format!("{LINE} --column choice=voted"), 2).contains("voted"));
    let found = dir.certify(&format!("{LINE} --column choice=clerk --column none=choice"), &[]);
    assert_eq!(found, [outcome(&[("Kim", 40), ("Ospanov", 11)], "elected", &["Kim"])].into());
}

#[test]
fn suggested_command_certifies_runoff() {
    let dir = with_one_more("2,spoilt");
    let first = dir.run(&format!("certify {LINE} --out first"), &[]);
    let output = first.stdout + &first.stderr;
    assert!(output.contains("saylau certify first-election --out first --second-round "), "{output}");
    dir.save("b.csv", numbered("ballot,station,choice", &[("1,Abenov Arman", 70), ("2,Bekova Dana", 71)]));
    assert!(dir.certify_error(&format!("{LINE} --second-round b.csv"), 2).contains_like("@runoff-date-missing()"));
    let found = dir.certify(&format!("{LINE} --second-round b.csv --second-date 1999-01-24"), &[]);
    assert!(found.contains(&outcome(&[("Abenov Arman", 70), ("Bekova Dana", 71)], "elected", &["Bekova Dana"])));
}

#[test]
fn station_column_with_choice_like_header_is_not_counted() {
    let rows = [("101,Abenov", 30), ("101,Bekova", 20), ("102,Abenov", 25), ("102,Bekova", 25)];
    let expected = [outcome(&[("Abenov", 55), ("Bekova", 45)], "elected", &["Abenov"])].into();
    let file = numbered("ballot,Vote cast at,Mark", &rows);
    let dir = Workdir::new();
    assert!(dir.save("a.csv", &file).certify_error(LINE, 2).contains("station=Vote cast at"));
    assert_eq!(dir.certify(LINE, &["--column", "station=Vote cast at"]), expected);
}
