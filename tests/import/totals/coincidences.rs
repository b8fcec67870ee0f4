//! Votes that happen to make a pattern.

use super::blocks::QUESTION;
use super::{CLUB, Election, PRESIDENT, TWO_VOTES};

/// Twenty numbered ballots that go through these `rows`.
fn ballots(header: &str, rows: &[&str]) -> String {
    let rows: Vec<String> =
        (1..=20).zip(rows.iter().cycle()).map(|(number, row)| format!("{number},{row}\n")).collect();
    format!("Ballot,{header}\n{}", rows.concat())
}

#[test]
fn a_station_counts_although_its_votes_rise_count_up_or_look_like_years() {
    let others = [("Ann", 70, 18), ("Bob", 9, 55), ("Cara", 44, 10), ("Dan", 12, 31), ("Eve", 25, 6)];
    for pattern in [[28, 90, 400, 410, 500], [1, 2, 3, 4, 5], [1974, 1992, 1961, 2001, 1983]] {
        for position in 0..3 {
            let (mut rows, mut sums) = (Vec::new(), Vec::new());
            for ((name, one, other), own) in others.into_iter().zip(pattern) {
                let mut figures = [own, one, other].map(|figure| figure.to_string());
                figures.rotate_right(position);
                rows.push(format!("{name},{}\n", figures.join(",")));
                sums.push(format!("{name} {}", own + one + other));
            }
            let table = format!("Candidate,Station 1,Station 2,Station 3\n{}", rows.concat());
            assert_eq!(Election::of(&CLUB, &table).votes(&[]), sums.join(", "), "{table}");
        }
    }
}

#[test]
fn a_candidate_whose_votes_count_up_is_no_place() {
    let table = "No.,Candidate,Station 1,Station 2,Total\n,Registered voters,30,21,51\n1,Alice Moor,9,7,16\n2,Ben Ward,1,2,3\n3,Cara Diaz,4,9,13\n,Invalid,0,2,2\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Alice Moor 16, Ben Ward 3, Cara Diaz 13");
}

#[test]
fn a_name_that_is_taken_for_the_sum_of_the_others_gets_a_warning() {
    let table = "Station,Ann Ash,Bo Elm,Cy Oak\nNorth,7,8,15\nSouth,9,5,14\nRiverside,4,10,14\nOakfield,12,2,14\n";
    let election = Election::of(&CLUB, table);
    election.finds(&[], "--column option=2-4");
    assert_eq!(election.certify(&["--column=option=2-4"]).votes, "Ann Ash 32, Bo Elm 25, Cy Oak 57");
}

#[test]
fn the_sum_of_several_motions_is_no_vote() {
    for header in ["contest", "Motion"] {
        let table = format!("{header},Yes,No\nBudget,50,30\nRules,20,61\n,70,91\n");
        Election::of(&QUESTION, &table).ends_in(&[], "1 of 2", "No 91, Yes 70");
    }
    let named = Election::of(&QUESTION, "contest,Yes,No\nMeeting,70,91\nBudget,50,30\nRules,20,61\n");
    assert_eq!(named.answered("their total", &["--skip", "contest=Meeting"]), "No 91, Yes 70");
}

#[test]
fn motions_in_columns_are_neither_ballots_nor_places() {
    Election::of(&QUESTION, "Көрсеткіш,Есеп,Жарна,Шатыр\nЖақтап,3,0,3\nҚарсы,0,3,0\nҚалыс,0,0,3\n").asks(&[], "“Есеп”");
    let table = "Item,Accounts,Dues,Roof\nPresent,85,85,85\nFor,49,12,37\nAgainst,16,51,32\nInvalid,1,3,2\n";
    Election::of(&QUESTION, table).answered("places of one vote", &["--column", "contest=Item"]);
}

#[test]
fn both_offices_count_when_all_vote_for_a_slate() {
    let slates = ["Ann Ash,Cy Oak", "Bo Elm,Di Yew", "Ann Ash,", "Ann Ash,Cy Oak"];
    let election = Election::of(&CLUB, &ballots("Chair,Secretary", &slates));
    for more in [&[][..], &["--expect=ballots=20"], &["--invalid="]] {
        assert_eq!(election.votes(more), "Ann Ash 15, Bo Elm 5, Cy Oak 10, Di Yew 5");
    }
}

#[test]
fn an_uncontested_office_is_filled() {
    let sheet = ballots(
        "Station,Auditor,Chair",
        &["101,Ann Ash,Cy Oak", "101,Bo Elm,Cy Oak", "102,Ann Ash,Cy Oak", "102,Ann Ash,Cy Oak"],
    );
    assert_eq!(Election::of(&CLUB, &sheet).votes(&[]), "Ann Ash 15, Bo Elm 5, Cy Oak 20");
}

#[test]
fn a_unanimous_sheet_of_ticks_elects_whom_it_marks() {
    let sheet = format!("Branch,Ann Ash,Bo Elm,Cy Oak\n{}{}", "North,✓,,\n".repeat(12), "South,✓,,\n".repeat(8));
    assert_eq!(Election::of(&CLUB, &sheet).certify(&[]).votes, "Ann Ash 20, Bo Elm 0, Cy Oak 0");
}

#[test]
fn two_votes_are_for_one_board_although_all_name_the_same_person() {
    let rows = ["Ann Ash,Bo Elm", "Ann Ash,Cy Oak", "Ann Ash,Bo Elm", "Ann Ash,Bo Elm"];
    let election = Election::of(&TWO_VOTES, &ballots("Choice 1,Choice 2", &rows));
    election.ends_in(&[], "Ann Ash and Bo Elm are elected", "Ann Ash 20, Bo Elm 15, Cy Oak 5");
    let pairs = "Ballot,Candidate\n1,\"Bo Elm, Ann Ash\"\n2,\"Cy Oak, Ann Ash\"\n3,\"Bo Elm, Ann Ash\"\n";
    Election::of(&TWO_VOTES, pairs).asks(&[], "several names");
    assert_eq!(Election::of(&TWO_VOTES, &pairs.replace(", ", "|")).votes(&[]), "Ann Ash 3, Bo Elm 2, Cy Oak 1");
}

#[test]
fn a_column_of_invalid_ballots_is_neither_a_vote_nor_passed_over() {
    let unanimous = ballots("Chair,Invalid", &["Ann,0", "Ann,0", "Ann,1", "Ann,0"]);
    assert_eq!(Election::of(&CLUB, &unanimous).votes(&["--expect=invalid=5"]), "Ann 15");
    let few = "Polling station,Who should be chair?,Invalid\n101,Bo Elm,FALSE\n101,Ann Ash,FALSE\n101,Ann Ash,FALSE\n101,Bo Elm,TRUE\n";
    assert_eq!(Election::of(&CLUB, few).votes(&["--expect=invalid=1"]), "Ann Ash 2, Bo Elm 1");
}

#[test]
fn a_status_makes_a_ballot_with_several_votes_invalid() {
    let rows = ["Ann Ash,Bo Elm,no", "Bo Elm,Cy Oak,yes", "Cy Oak,Ann Ash,no", "Ann Ash,Bo Elm,no"];
    let sheet = ballots("Vote 1,Vote 2,Invalid", &rows);
    let (election, votes) = (Election::of(&TWO_VOTES, &sheet), "Ann Ash 15, Bo Elm 10, Cy Oak 5");
    election.asks(&[], "--column status=4");
    assert_eq!(election.votes(&["--column=status=4", "--expect=invalid=5"]), votes);
    assert_eq!(election.votes(&["--column=status=4", "--skip=Invalid=yes"]), votes);
    let mended = Election::of(&TWO_VOTES, &sheet.replace("Bo Elm,Cy Oak,yes", "invalid,invalid,yes"));
    assert_eq!(mended.votes(&["--column=status=4", "--expect=invalid=5"]), votes);
}
