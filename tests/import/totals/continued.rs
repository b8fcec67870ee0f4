//! One vote that goes on in another file or sheet: no part is lost, and none has a winner of its own.

use super::{CLUB, DEPUTIES, Election, PRESIDENT, SENATE, TWO_VOTES};

const ADDED: [&str; 2] = ["--column", "station=file"];

#[test]
fn every_file_counts_however_many_names_its_ballots_have() {
    let few =
        "station,choice\n".to_owned() + &"1,Ann Ash; Bo Elm\n1,Bo Elm\n".repeat(3) + "1,Ann Ash\n1,Ann Ash\n1,Cy Oak\n";
    let many = "station,choice\n".to_owned() + &"2,Ann Ash; Cy Oak\n".repeat(9) + "2,Ann Ash; Bo Elm\n";
    for [one, other] in [[&few, &many], [&many, &few]] {
        let election = Election::of_files(&TWO_VOTES, &[("a.csv", one), ("b.csv", other)]);
        election.ends_in(&[], "Ann Ash and Cy Oak are elected", "Ann Ash 15, Bo Elm 7, Cy Oak 10");
    }
}

#[test]
fn a_sheet_of_totals_beside_ballots_is_left_out_only_if_it_has_their_stations() {
    let ballots = "ballot,station,choice\n1,7,Ann\n2,7,Bob\n3,7,Ann\n4,7,Ann\n5,7,Bob\n";
    let with = |totals| Election::of_sheets(&PRESIDENT, &[("A", ballots), ("B", totals)]);
    assert_eq!(with("station,Ann,Bob\n7,3,2\n").votes(&[]), "Ann 3, Bob 2");
    assert_eq!(with("station,Ann,Bob\n8,2,12\n").answered("station 8", &["--skip", "sheet=B"]), "Ann 3, Bob 2");
}

#[test]
fn a_question_may_go_on_in_the_next_sheet() {
    let sheets = [
        ("Sheet1", "station,choice,votes\n7,Yes,60\n7,No,10\n"),
        ("Sheet2", "station,choice,votes\n8,Yes,61\n8,No,12\n"),
    ];
    let election = Election::of_sheets(&["--kind=referendum", "--date=1999-06-06", "--voters=200"], &sheets);
    election.asks(&[], "one vote?");
    election.ends_in(&ADDED, "is adopted", "No 22, Yes 121");
}

#[test]
fn sheets_that_name_their_offices_are_added_up_by_those() {
    let sheet = |rows| format!("contest,station,candidate,votes\n{rows}\n");
    let [one, two, other] =
        ["Chair,7,Ann,12\nChair,7,Bob,7", "Chair,8,Ann,5\nChair,8,Bob,25", "Treasurer,7,Cara,20\nTreasurer,7,Dan,6"]
            .map(sheet);
    let election = Election::of_sheets(&CLUB, &[("Chair 7", &one), ("Chair 8", &two), ("Treasurer 7", &other)]);
    election.asks(&[], "one vote?");
    election.ends_in(&ADDED, "Chair: Bob is elected. Treasurer: Cara is elected.", "Ann 17, Bob 32, Cara 20, Dan 6");
}

#[test]
fn a_constituency_is_the_same_with_and_without_that_word() {
    let table = "constituency,station,candidate,votes\n1,7,Ann,20\n1,7,Bob,5\nConstituency 1,8,Ann,8\nConstituency 1,8,Bob,12\n";
    Election::of(&DEPUTIES, table).ends_in(&[], "“Constituency 1” is counted as “1”", "Ann 28, Bob 17");
}

#[test]
fn the_electors_of_a_region_may_vote_at_several_stations() {
    let [one, other] =
        [(12, 7), (5, 25)].map(|(ann, bob)| format!("region,candidate,votes\nAkmola,Ann,{ann}\nAkmola,Bob,{bob}\n"));
    let election = Election::of_files(&SENATE, &[("Station 1.csv", &one), ("Station 2.csv", &other)]);
    election.ends_in(&["--voters=60"], "Bob is elected", "Ann 17, Bob 32");
}

#[test]
fn a_second_vote_counts_although_nobody_in_the_first_file_uses_it() {
    for (header, separator, rest) in [("Vote 1;Vote 2", ";", ";"), ("Vote", ", ", "")] {
        let file = |first: u32, ballots: [String; 3]| {
            let rows =
                (first..).zip(ballots.iter().cycle().take(12)).map(|(number, names)| format!("{number};{names}"));
            format!("Ballot;{header}\n{}\n", rows.collect::<Vec<_>>().join("\n"))
        };
        let single = file(1, ["Ann Ash", "Bo Elm", "Cy Oak"].map(|name| format!("{name}{rest}")));
        let double = file(13, ["Ann Ash", "Ann Ash", "Bo Elm"].map(|name| format!("{name}{separator}Cy Oak")));
        let election = Election::of_files(&TWO_VOTES, &[("a.csv", &single), ("b.csv", &double)]);
        election.ends_in(&["--expect=ballots=24"], "Cy Oak and Ann Ash are elected", "Ann Ash 12, Bo Elm 8, Cy Oak 16");
    }
}
