//! Past a size limit, a file is counted correctly or the limit is named.

use std::fs;

use super::{CLUB, Election};

const QUESTION: [&str; 2] = ["--rule=question", "--date=2024-06-09"];

#[test]
fn a_second_box_in_a_long_file_is_not_lost() {
    let boxes = |rows: usize| {
        let choice = |at: usize, of_ten| if at % 10 < of_ten { "Ann Ash" } else { "Bo Elm" };
        let rows: Vec<_> =
            (1..=rows).map(|at| format!("{at},{},,{},{}\n", choice(at, 6), rows + at, choice(at, 2))).collect();
        Election::of(&CLUB, &format!("Ballot,Choice,,Ballot,Choice\n{}", rows.concat()))
    };
    boxes(50).ends_in(&[], "Bo Elm is elected", "Ann Ash 40, Bo Elm 60");
    boxes(7000).asks(&["--strict", "--candidates=Ann Ash,Bo Elm"], "up to 128 KiB");
}

#[test]
fn two_offices_side_by_side_are_counted_in_a_long_file() {
    let row =
        |at: usize| format!("{at},{},,{at},{}\n", ["Ann Ash", "Bo Elm"][at % 3 / 2], ["Cy Oak", "Di Fir"][at % 4 / 3]);
    let table = format!("Ballot,Chair,,Ballot,Treasurer\n{}", (1..=6000).map(row).collect::<String>());
    assert_eq!(Election::of(&CLUB, &table).certify(&[]).votes, "Ann Ash 4000, Bo Elm 2000, Cy Oak 4500, Di Fir 1500");
}

#[test]
fn long_minutes_are_not_counted_as_ballots() {
    let motion =
        |at: usize| format!("Motion {at}: approve item {at}\nFor,{}\nAgainst,{}\nCarried\n\n", 20 + at % 7, at % 9);
    Election::of(&QUESTION, &(1..3000).map(motion).collect::<String>()).asks(&[], "up to 128 KiB");
}

#[test]
fn typed_protocols_are_counted_however_many_they_are() {
    let election = Election::of_files(&[&CLUB[..], &["in"]].concat(), &[]);
    fs::create_dir(election.folder.path().join("in")).unwrap();
    let votes = |station: u64| (210 + station * 13 % 80, 120 + station * 17 % 60);
    for station in 1..=205 {
        let (ash, elm) = votes(station);
        let text =
            format!("Voters on the list: {}\nAnn Ash: {ash}\nBo Elm: {elm}\nInvalid ballots: 2\n", 800 + station);
        fs::write(election.folder.path().join(format!("in/station {station}.txt")), text).unwrap();
    }
    let (ash, elm) = (1..=205).map(votes).fold((0, 0), |sum, own| (sum.0 + own.0, sum.1 + own.1));
    election.ends_in(&[], "Ann Ash is elected", &format!("Ann Ash {ash}, Bo Elm {elm}"));
}

#[test]
fn motions_of_many_branches_have_a_result_each() {
    let subjects = ["accounts", "budget", "dues", "rules", "premises"];
    let row = |at: usize| {
        let (yes, no) = (150 + at * at % 211, 30 + at * 37 % 101);
        format!("Branch {},Approve the {},{yes},{no},{}\n", 1 + at / 5, subjects[at % 5], at % 7)
    };
    let table = format!("Branch,Motion,For,Against,Abstain\n{}", (0..550).map(row).collect::<String>());
    let run = Election::of(&QUESTION, &table).certify(&[]).run;
    assert!(run.code == Some(0) && run.stdout.contains("5 of 5 questions"), "{}", run.said());
}
