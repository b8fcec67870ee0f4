//! Workbooks of ballots: the name of a sheet says as much as that of a file.

use super::{CLUB, DEPUTIES, Election, MAJORITY, PRESIDENT, TWO_VOTES};

const THREE: [&str; 5] = ["Ann Ash", "Bo Elm", "Ann Ash", "Cy Oak", "Bo Elm"];
const OTHERS: [&str; 3] = ["Di Fir", "Ed Yew", "Di Fir"];
const ALL: &str = "Ann Ash 9, Bo Elm 8, Cy Oak 4, Di Fir 10, Ed Yew 5";

/// So many ballots, numbered from `first`, that take these choices in turn.
fn ballots(choices: &[&str], count: usize, first: usize) -> String {
    let rows = choices.iter().cycle().take(count).zip(first..).map(|(choice, number)| format!("{number},{choice}\n"));
    rows.fold("Ballot,Choice\n".to_owned(), |all, row| all + &row)
}

fn workbook(kind: &[&str], sheets: &[(&str, String)]) -> Election {
    Election::of_sheets(kind, &sheets.iter().map(|(name, text)| (*name, &**text)).collect::<Vec<_>>())
}

#[test]
fn sheets_with_their_own_candidates_are_constituencies() {
    for first in [1, 101] {
        let sheets = [("North", ballots(&THREE, 21, 1)), ("South", ballots(&OTHERS, 15, first))];
        let election = workbook(&DEPUTIES, &sheets);
        election.ends_in(&[], "Di Fir is elected with 10", ALL);
        election.says("certify a.ods --kind=majilis-constituency --date=1999-10-10 --out=result", "North");
        election.says("verify result --inputs=result-election", "");
    }
    let sheets = [("North", ballots(&THREE, 21, 1)), ("South", ballots(&OTHERS, 15, 101))];
    workbook(&PRESIDENT, &sheets).asks(&[], "these are different ballot papers");
    let paper = "--candidates=Ann Ash;Bo Elm;Cy Oak;Di Fir;Ed Yew";
    workbook(&CLUB, &sheets).ends_in(&[paper], "Ann Ash is elected", ALL);
}

#[test]
fn a_constituency_with_one_candidate_is_known_by_its_name() {
    let [one, other] = [ballots(&THREE[..3], 21, 1), ballots(&["Di Fir", "Di Fir", "Against all"], 15, 101)];
    let files = Election::of_files(&DEPUTIES, &[("okrug-1.csv", &one), ("okrug-2.csv", &other)]);
    for election in [workbook(&DEPUTIES, &[("Округ 1", one), ("Округ 2", other)]), files] {
        let said = election.certify(&["--accept=one-candidate", "--reason=Decision 7"]).run.said();
        assert!(said.contains("Ann Ash is elected with 14") && said.contains("Di Fir is elected with 10"), "{said}");
    }
}

#[test]
fn the_workbook_may_still_be_the_constituency() {
    let sheets = [("Box 1", ballots(&THREE[..3], 21, 1)), ("Box 2", ballots(&THREE[1..3], 6, 101))];
    let election = workbook(&DEPUTIES, &sheets);
    election.ends_in(&["--column=constituency=file"], "Ann Ash is elected", "Ann Ash 17, Bo Elm 10");
}

#[test]
fn each_sheet_may_number_its_own_ballots() {
    let sheets = [("Box 1", 21), ("Box 2", 10), ("Box 3", 15)].map(|(name, count)| (name, ballots(&THREE, count, 1)));
    assert_eq!(workbook(&PRESIDENT, &sheets).votes(&[]), "Ann Ash 19, Bo Elm 18, Cy Oak 9");
}

#[test]
fn sheets_of_two_rounds_are_not_added_up() {
    let sheets = [("Round 1", ballots(&THREE, 21, 1)), ("Round 2", ballots(&THREE[..3], 18, 1))];
    let election = workbook(&PRESIDENT, &sheets);
    assert_eq!(election.certify(&["--skip=sheet=Round 1"]).votes, "Ann Ash 12, Bo Elm 6");
    let said = election.certify(&["--second-date=1999-01-24"]).run.said();
    assert!(said.contains("Ann Ash is elected President") && said.contains("66.67%"), "{said}");
}

#[test]
fn sheets_of_different_votes_are_not_added_up_unasked() {
    let question = ["--rule=question", "--date=2025-05-01", "--invalid=torn"];
    let answers = [ballots(&["Yes", "No", "Yes", "torn"], 20, 1), ballots(&["No", "No", "Yes", "torn"], 24, 101)];
    let sheets: Vec<_> = ["Question 1", "Question 2"].into_iter().zip(answers).collect();
    let votes = workbook(&question, &sheets).answered("Are they parts of one vote?", &["--sheet", "Question 2"]);
    assert_eq!(votes, "No 12, Yes 6");

    let sheets = [("Chair", ballots(&THREE, 21, 1)), ("Treasurer", ballots(&THREE[1..], 8, 101))];
    let paper = [&CLUB[..], &["--candidates=Ann Ash;Bo Elm;Cy Oak"]].concat();
    let votes = workbook(&paper, &sheets).answered("Are they parts of one vote?", &["--column", "station=file"]);
    assert_eq!(votes, "Ann Ash 11, Bo Elm 12, Cy Oak 6");
}

#[test]
fn each_of_several_workbooks_may_have_both_rounds() {
    let book = |first| [("Round 1", ballots(&THREE, 21, first)), ("Round 2", ballots(&THREE[..3], 18, first))];
    let (mut election, other) = (workbook(&PRESIDENT, &book(1)), workbook(&PRESIDENT, &book(101)));
    std::fs::copy(other.folder.path().join("a.ods"), election.folder.path().join("b.ods")).unwrap();
    election.arguments.push("b.ods".to_owned());
    let said = election.certify(&["--second-date=1999-01-24"]).run.said();
    assert!(said.contains("Ann Ash is elected President") && said.contains("66.67%"), "{said}");
}

#[test]
fn files_of_different_votes_are_not_added_up_unasked() {
    let question = ["--rule=question", "--date=2025-05-01"];
    let [one, two] = [ballots(&["Yes", "No", "Yes"], 21, 1), ballots(&["No", "No", "Yes"], 24, 101)];
    let files = |names: [&str; 2]| Election::of_files(&question, &[(names[0], &one), (names[1], &two)]);
    let votes = files(["question1.csv", "question2.csv"]).answered("one vote?", &["--column", "station=file"]);
    assert_eq!(votes, "No 23, Yes 22");
    assert_eq!(files(["office-1.csv", "office-2.csv"]).votes(&[]), votes);
}

#[test]
fn totals_of_different_votes_are_not_added_up_unasked() {
    let referendum = ["--kind=referendum", "--date=2024-10-06", "--amends-constitution=no", "--voters=100"];
    let questions =
        [("question1.csv", "Answer,Votes\nYes,30\nNo,10\n"), ("question2.csv", "Answer,Votes\nYes,5\nNo,36\n")];
    assert_eq!(
        Election::of_files(&referendum, &questions).answered("one vote?", &["--column", "station=file"]),
        "No 46, Yes 35"
    );
    let people = |names: [&str; 2]| {
        let tables = ["Candidate,Votes\nAnn Ash,30\nBo Elm,25\nCy Oak,20\n", "Candidate,Votes\nAnn Ash,5\nBo Elm,36\n"];
        Election::of_files(&MAJORITY, &[(names[0], tables[0]), (names[1], tables[1])])
    };
    people(["chair.csv", "treasurer.csv"]).asks(&[], "--column contest=file");
    people(["round1.csv", "round2.csv"]).asks(&[], "--second-round");
    assert_eq!(people(["round1-box1.csv", "round1-box2.csv"]).certify(&[]).votes, "Ann Ash 35, Bo Elm 61, Cy Oak 20");
}

#[test]
fn forms_without_a_common_candidate_are_not_added_up_unasked() {
    let form = |names: &[&str], first: usize| {
        let rows = names.iter().cycle().take(21).zip(first..).map(|(name, voter)| format!("{voter}@club.org,{name}\n"));
        rows.fold("Email,Who should be chair?\n".to_owned(), |all, row| all + &row)
    };
    let election = workbook(&CLUB, &[("North", form(&THREE, 1)), ("South", form(&OTHERS, 101))]);
    assert_eq!(election.answered("places of one vote?", &["--sheet", "South"]), "Di Fir 14, Ed Yew 7");
    let alike = workbook(&CLUB, &[("North", form(&THREE, 1)), ("South", form(&THREE, 101))]);
    assert_eq!(alike.certify(&[]).votes, "Ann Ash 18, Bo Elm 16, Cy Oak 8");
}

#[test]
fn names_on_several_lines_of_a_cell_are_not_one_name() {
    let full = ["\"Ann Ash\nBo Elm\"", "\"Bo Elm\nCy Oak\"", "\"Ann Ash\nBo Elm\"", "\"Ann Ash\nCy Oak\""];
    let short = ["Ash Elm", "Elm Oak", "Ash Elm", "Ash Oak"];
    for cells in [full, short] {
        Election::of(&TWO_VOTES, &ballots(&cells, 20, 1)).asks(&[], "put | between them");
    }
    let mended = full.map(|cell| cell.replace('\n', "|"));
    let election = Election::of(&TWO_VOTES, &ballots(&mended.each_ref().map(String::as_str), 20, 1));
    assert_eq!(election.certify(&[]).votes, "Ann Ash 15, Bo Elm 15, Cy Oak 10");
    let namesakes = ["Ann Ash", "Ann Elm", "Bo Ash", "Bo Elm", "Ann Ash"];
    assert_eq!(Election::of(&CLUB, &ballots(&namesakes, 20, 1)).certify(&[]).run.code, Some(0));
}

#[test]
fn each_constituency_may_have_its_own_columns_of_marks() {
    let marks = |names: &str, first: usize| {
        let rows = ["x,", "x,", ",x"]
            .iter()
            .cycle()
            .take(12)
            .zip(first..)
            .map(|(marks, number)| format!("{number},{marks}\n"));
        rows.fold(format!("Ballot,{names}\n"), |all, row| all + &row)
    };
    for first in [1, 101] {
        let sheets = [("25-округ", marks("Ann Ash,Bo Elm", 1)), ("26-округ", marks("Di Fir,Ed Yew", first))];
        workbook(&DEPUTIES, &sheets).ends_in(&[], "2 of 2 constituencies", "Ann Ash 8, Bo Elm 4, Di Fir 8, Ed Yew 4");
    }
}
