//! Different votes are not added up: their names never meet, or they are put to the same voters.

use super::{CLUB, DEPUTIES, Election, MAJORITY, PRESIDENT, SENATE, TWO_VOTES};

const SUMS: &str = "Ann Ash 70, Bo Elm 30, Cy Oak 20, Di Yew 60";
const REFERENDUM: [&str; 3] = ["--kind=referendum", "--date=2022-06-05", "--amends-constitution=no"];

/// Two areas with their own candidates: in a column each, in a row each, and with their stations.
fn areas(none: &str) -> [(String, &'static str); 3] {
    let names = "Ann Ash,Bo Elm,Cy Oak,Di Yew";
    [
        (
            format!(
                "Item,Medeu,Turksib\nRegistered voters,120,90\nInvalid ballots,2,3\n\
                 Ann Ash,70,{none}\nBo Elm,30,{none}\nCy Oak,{none},20\nDi Yew,{none},60\n"
            ),
            "Item",
        ),
        (
            format!(
                "Territory,Registered voters,Invalid ballots,{names}\n\
                 Medeu,120,2,70,30,{none},{none}\nTurksib,90,3,{none},{none},20,60\n"
            ),
            "Territory",
        ),
        (
            format!(
                "Territory,Station,Registered voters,Invalid ballots,{names}\nMedeu,1,50,1,30,12,{none},{none}\n\
                 Medeu,2,70,1,40,18,{none},{none}\nTurksib,3,90,3,{none},{none},20,60\n"
            ),
            "Territory",
        ),
    ]
}

#[test]
fn places_with_no_candidate_in_common_are_a_question() {
    for (kind, role) in [(&SENATE[..], "constituency"), (&DEPUTIES, "constituency"), (&CLUB, "contest")] {
        for (table, column) in ["", "–", "0"].into_iter().flat_map(areas) {
            let (election, answer) = (Election::of(kind, &table), format!("{role}={column}"));
            election.asks(&[], &format!("--column {answer} "));
            let result = election.certify(&["--column", &answer]);
            assert!(result.votes == SUMS && !result.run.stdout.contains("runoff"), "{table}{}", result.run.said());
            assert_eq!(result.run.stdout.matches("is elected").count() % 2, 0, "{}", result.run.stdout);
        }
    }
}

#[test]
fn such_places_are_added_up_if_the_user_says_so() {
    let [.., (table, _)] = areas("0");
    Election::of(&CLUB, &table).ends_in(&["--column", "place=Territory"], "Ann Ash is elected", SUMS);
    let president = Election::of(&PRESIDENT, &table);
    president.asks(&[], "--kind majilis-constituency");
    president.ends_in(&["--candidates=Ann Ash,Bo Elm,Cy Oak,Di Yew"], "Ann Ash and Di Yew go to a runoff", SUMS);
}

#[test]
fn rival_slates_get_only_a_warning() {
    let totals = "Station,Ann Ash,Bo Elm,Cy Oak,Di Yew\n1,30,12,0,0\n2,40,18,0,0\n3,0,0,8,25\n4,0,0,12,35\n";
    Election::of(&TWO_VOTES, totals).finds(&[], "No place has votes both for");
    let name = |at: usize| ["Ann Ash", "Bo Elm", "Cy Oak", "Di Yew"][at / 50 * 2 + at % 3 % 2];
    let rows: Vec<_> =
        (0..90).map(|at| format!("{},{},{}\n", at + 1, 100 + at / 50 * 10 + at * at % 7 % 2, name(at))).collect();
    let ballots = format!("No.,Station,Choice\n{}", rows.concat());
    Election::of(&CLUB, &ballots).finds(&[], "No place has votes both for");
}

#[test]
fn a_village_that_votes_for_its_own_candidate_alone_is_no_other_vote() {
    let table = "station,Ann Ash,Bo Elm,Cy Oak\n1,70,30,0\n2,50,40,0\n3,0,0,9\n";
    Election::of(&DEPUTIES, table).ends_in(&[], "Ann Ash is elected", "Ann Ash 120, Bo Elm 70, Cy Oak 9");
}

#[test]
fn groups_of_names_with_their_own_ballots_are_a_question() {
    for [one, other] in [["Chair", "Treasurer"], ["Warehouse", "Head office"]] {
        let table = format!(
            "Vote,Candidate,Votes,Invalid ballots\n{one},Ann Ash,70,2\n{one},Bo Elm,30,2\n{other},Cy Oak,20,3\n{other},Di Yew,60,3\n"
        );
        let election = Election::of(&CLUB, &table);
        election.asks(&[], "--column contest=Vote");
        election.ends_in(&["--column", "contest=Vote"], "Di Yew is elected", SUMS);
    }
}

fn motion(voters: u32, yes: u32, no: u32) -> String {
    format!("Item,Votes\nRegistered voters,{voters}\nInvalid ballots,2\nYes,{yes}\nNo,{no}\n")
}

#[test]
fn questions_to_the_same_voters_are_not_added_unasked() {
    let elections = |voters: u32| {
        let (land, plant) = (motion(voters, 90, 40), motion(voters, 50, 70));
        let rows =
            format!("Vote,Registered voters,Invalid ballots,Yes,No\nLand,{voters},2,90,40\nPlant,{voters},2,50,70\n");
        [
            Election::of_files(&REFERENDUM, &[("Land.csv", &land), ("Plant.csv", &plant)]),
            Election::of_sheets(&REFERENDUM, &[("Land", &land), ("Plant", &plant)]),
            Election::of(&REFERENDUM, &format!("Land\n{land}\nPlant\n{plant}")),
            Election::of(&REFERENDUM, &rows),
        ]
    };
    for election in elections(173) {
        election.asks(&[], "“Land”, “Plant” have the same number of voters");
    }
    let [files, sheets, stacked, rows] = elections(200);
    stacked.asks(&[], "have the same number of voters");
    for election in [files, sheets, rows] {
        election.finds(&[], "are added up; if they are different votes");
    }
    let villages = [("Aksu.csv", &motion(173, 90, 40)[..]), ("Koksu.csv", &motion(164, 50, 70))];
    Election::of_files(&REFERENDUM, &villages).ends_in(&[], "is adopted", "No 110, Yes 140");
}

#[test]
fn motions_under_a_rule_each_have_a_result() {
    let table = |header: &str, [one, other]: [&str; 2]| {
        Election::of(
            &MAJORITY,
            &format!("{header},Answer,Votes\n{one},For,41\n{one},Against,19\n{other},For,21\n{other},Against,32\n"),
        )
    };
    for header in ["Motion", "Resolution", "Item"] {
        table(header, ["Roof", "Gate"]).ends_in(&[], "The answer to “Gate” is “Against”", "Against 51, For 62");
    }
    table("Subject", ["Motion 1", "Motion 2"]).asks(&[], "--column contest=Subject");
    table("Subject", ["Roof", "Gate"]).finds(&[], "if they are different votes");
    let minutes = "Motion 1\nProposed by Ann Ash\nAnswer,Votes\nFor,41\nAgainst,19\n\nMotion 2\nProposed by Bo Elm\nAnswer,Votes\nFor,21\nAgainst,32\n";
    Election::of(&MAJORITY, minutes).asks(&[], "“Motion 1”, “Motion 2” are different votes");
}

#[test]
fn questions_in_a_row_each_keep_their_invalid_ballots() {
    let table = "Голосование,Число избирателей,Недействительных бюллетеней,Да,Нет\nВопрос 1,161,12,40,35\nВопрос 2,161,4,37,98\n";
    let run = Election::of(&REFERENDUM, table).certify(&["--reading=1"]).run;
    assert!(run.stdout.contains("87 of 161 voters took part"), "{}", run.said());
}
