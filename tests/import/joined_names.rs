//! Tests cells that hold several names.

use super::election::{CLUB, Election, SHARES, numbered};

const BOARD: [&str; 3] = ["--rule=plurality", "--seats=2", "--date=2024-06-09"];
const SEVERAL: [&str; 2] = ["--confirm=several-names=choice", "--votes-each=2"];

/// Three members mark Dan and Eve, and two mark Dan and Fay.
fn pairs(sign: &str) -> String {
    numbered("choice", &[(3, &format!("\"Dan{sign}Eve\"")), (2, &format!("\"Dan{sign}Fay\""))])
}

#[test]
fn pairs_are_asked_about_whatever_joins_them() {
    for sign in [", ", ",", "; ", " / ", " + ", " & ", "&", " and ", " и ", " және "] {
        let election = Election::new(&BOARD, &pairs(sign));
        let question = election.assert_asks(&[], "@ask-names-joined()");
        assert!(question.lines().nth(1).unwrap().contains("several-names=choice"), "{question}");
        assert_eq!(election.votes(&SEVERAL), "Dan 5, Eve 3, Fay 2", "{sign}");
    }
}

#[test]
fn combinations_are_asked_about_however_they_recur() {
    for cells in [
        ["\"Dan, Eve\"", "\"Ann, Bo\"", "\"Cy, Fay\""],
        ["\"Dan, Eve\"", "Dan", "Fay"],
        ["\"Dan, Eve, Gus\"", "\"Dan, Fay, Ida\"", "\"Dan, Fay, Ida\""],
        ["Dan Eve", "Dan Fay", "Eve Fay"],
    ] {
        let table = numbered("choice", &[(4, cells[0]), (2, cells[1]), (1, cells[2])]);
        Election::new(&BOARD, &table).assert_asks(&[], "[names-joined]");
    }
    let totals = "choice,votes\n\"Dan, Eve\",31\n\"Dan, Fay\",22\n";
    Election::new(&BOARD, totals).assert_asks(&[], "@hint-separate-names()");
}

#[test]
fn names_with_a_comma_stay_whole() {
    let table = numbered("choice", &[(3, "\"Hill, Ann\""), (2, "\"Oak, Bo\"")]);
    assert_eq!(Election::new(&CLUB, &table).votes(&[]), "Hill, Ann 3, Oak, Bo 2");

    let election = Election::new(&CLUB, &numbered("choice", &[(3, "\"Hill, Ann\""), (2, "\"Hill, Bo\"")]));
    let question = election.assert_asks(&[], "[names-joined]");
    assert!(question.lines().nth(1).unwrap().contains("names-joined=choice"), "{question}");
    assert_eq!(election.votes(&["--confirm=names-joined=choice"]), "Hill, Ann 3, Hill, Bo 2");

    let lists = numbered("choice", &[(30, "Law and Justice"), (20, "Peace and Justice")]);
    assert_eq!(Election::new(&SHARES, &lists).votes(&[]), "Law and Justice 30, Peace and Justice 20");
}

#[test]
fn split_names_keep_weights_filters_and_last_answers() {
    let table = "voter,weight,group,choice\na@x.example,5,in,\"Dan, Fay\"\nb@x.example,3,in,\"Dan, Fay\"\n\
                 c@x.example,9,out,\"Dan, Fay\"\na@x.example,5,in,\"Dan, Eve\"\n";
    let (election, options) =
        (Election::new(&BOARD, table), ["--only=group=in", "--keep=last", "--confirm=weights-reveal"]);
    election.assert_asks(&options, "[names-joined]");
    assert_eq!(election.certify(&[&options[..], &SEVERAL].concat()).votes, "Dan 8, Eve 5, Fay 3");
}

#[test]
fn late_file_is_split_like_the_first() {
    let first = "station,choice\n1,\"Dan, Eve\"\n1,\"Dan, Eve\"\n1,\"Dan, Fay\"\n";
    let election = Election::with_files(&[("a.csv", first), ("b.csv", "station,choice\n2,\"Dan, Gus\"\n")]);
    election.expect_exit(0, &["a.csv --no-merge-small", &BOARD.join(" "), &SEVERAL.join(" ")], &[]);
    let counted = election.assert_prints("tally o-election b.csv --no-merge-small --format csv", ",2,Gus,1");
    assert!(!counted.contains("Dan, Gus"), "{counted}");
}

#[test]
fn each_question_is_asked_about_in_its_own_column() {
    let row = |second: u8, pair: &str| format!("2024-06-09 09:00:0{second},\"{pair}\",\"{pair}\"\n");
    let table = ["Timestamp,Board,Audit\n".to_owned(), row(1, "Dan, Eve"), row(2, "Dan, Fay"), row(3, "Dan, Eve")];
    let election = Election::new(&BOARD, &table.concat());
    election.assert_asks(&["--confirm=several-names=Board", "--seats=Audit=2"], "several-names=Audit");
    election.assert_asks(&["--confirm=names-joined=Board"], "several-names=Audit");
}
