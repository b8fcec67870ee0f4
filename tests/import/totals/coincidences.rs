//! Votes that happen to make a pattern.

use super::blocks::QUESTION;
use super::{CLUB, Election, MAJORITY, PRESIDENT, TWO_VOTES};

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
fn so_does_a_surname_that_is_the_sum_or_exceeds_it() {
    for (table, option, votes) in [
        ("station,Ash,Elm,Oak\n1,30,41,11\n2,8,13,5\n3,17,37,20\n", "option=2-4", "Ash 55, Elm 91, Oak 36"),
        (
            "Lodge,voters,Ash,Elm,Oak,invalid\nNorth,583,94,43,48,3\nSouth,1002,308,158,148,2\nEast,1571,644,378,264,3\n",
            "option=3-5",
            "Ash 1046, Elm 579, Oak 460",
        ),
        (
            "Candidate,Hill,Lake,Dale,Moor\nAsh,229,391,90,710\nElm,36,295,329,660\nOak,274,223,210,707\n",
            "votes=2-5",
            "Ash 1420, Elm 1320, Oak 1414",
        ),
    ] {
        let election = Election::of(&MAJORITY, table);
        election.finds(&[], &format!("to count it, add --column {option}"));
        assert_eq!(election.certify(&["--column", option]).votes, votes, "{table}");
    }
}

#[test]
fn stations_with_the_same_votes_show_no_more_of_a_sum_than_one_does() {
    let table = "station,voters,Ash,Elm,Oak\n437,99,26,19,7\n438,109,26,19,7\n439,111,26,19,7\n440,102,26,19,7\n";
    Election::of(&PRESIDENT, table).ends_in(&[], "Ash and Elm go to a runoff", "Ash 104, Elm 76, Oak 28");
}

/// A row for each of three names in each place.
fn by_names(header: &str, places: &[(&str, [u64; 3])]) -> Election {
    let rows = places.iter().flat_map(|(place, votes)| {
        ["Ash", "Elm", "Oak"].iter().zip(votes).map(move |(name, votes)| format!("{place},{name},{votes}\n"))
    });
    Election::of(&MAJORITY, &format!("{header},Candidate,Votes\n{}", rows.collect::<Vec<_>>().concat()))
}

#[test]
fn a_name_with_the_sum_of_the_others_counts_in_branches_and_gets_a_warning_elsewhere() {
    let places = [("North", [1, 123, 124]), ("South", [163, 272, 435]), ("East", [333, 329, 662])];
    let all = "Ash 497, Elm 724, Oak 1221";
    assert_eq!(by_names("Branch", &places).certify(&[]).votes, all);
    let unknown = by_names("Lodge", &places);
    unknown.finds(&[], "“Oak” is not counted as votes");
    assert_eq!(unknown.certify(&["--candidates=Ash,Elm,Oak"]).votes, all);
}

#[test]
fn a_place_that_is_dropped_under_an_unknown_header_is_named() {
    for labels in [["North", "South", "East"], ["101", "102", "103"]] {
        let places: Vec<_> = labels.into_iter().zip([[4, 7, 15], [33, 32, 20], [37, 39, 35]]).collect();
        let (election, same) = (by_names("Lodge", &places), format!("{0}={0}", labels[2]));
        let said = election.certify(&[]).run.said();
        assert!(said.contains(&format!("is not added (“{}”)", labels[2])), "{said}");
        let accepted = ["--same", &same, "--accept=station-sum-of-others", "--reason=It is a place"];
        let options = if labels[2] == "East" { &accepted[..] } else { &accepted[..2] };
        assert_eq!(election.certify(options).votes, "Ash 74, Elm 78, Oak 70");
    }
    let alike = by_names("Филиал", &["1", "2", "3", "4", "5"].map(|place| (place, [26, 32, 6])));
    alike.finds(&[], "to add them up, add --column station=Филиал");
    assert_eq!(alike.certify(&["--column=station=Филиал"]).votes, "Ash 130, Elm 160, Oak 30");
}

#[test]
fn the_numbers_of_branches_are_not_elected() {
    let table = |header: &str| format!("{header},Ash,Elm,Oak,invalid\n101,16,8,1,4\n102,12,6,3,1\n");
    for header in ["Branch", "Филиал", "Building no.", "Class"] {
        assert_eq!(Election::of(&PRESIDENT, &table(header)).votes(&[]), "Ash 28, Elm 14, Oak 4", "{header}");
    }
    let unknown = Election::of(&PRESIDENT, &table("Lodge"));
    unknown.finds(&[], "--column station=Lodge");
    assert_eq!(unknown.certify(&["--column=station=Lodge"]).votes, "Ash 28, Elm 14, Oak 4");
    let alone = Election::of(&PRESIDENT, "Branch,Ash,Elm,invalid\n437,25,15,1\n");
    alone.finds(&[], "“Branch” is read as a place");
    assert_eq!(alone.certify(&[]).votes, "Ash 25, Elm 15");
    assert_eq!(alone.certify(&["--candidates=Branch,Ash,Elm"]).votes, "Ash 25, Branch 437, Elm 15");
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
    Election::of(&QUESTION, table).answered("parts of one vote", &["--column", "contest=Item"]);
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
