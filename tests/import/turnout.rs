//! Tests that the turnout is of people, whatever one station or the number of seats suggests.

use std::fmt::Write;

use super::election::Election;

const PRESIDENT: [&str; 2] = ["--kind=president", "--date=2011-04-03"];
const BOARD: [&str; 3] = ["--rule=plurality", "--seats=2", "--date=2024-06-09"];
const LINES: [&str; 6] = ["on_list", "issued", "issued_outside", "invalid", "Ash", "Elm"];

/// Writes the protocols with a row for each station, for each candidate, and for each line.
fn layouts(stations: [[u64; 6]; 3]) -> [String; 3] {
    let mut wide = format!("station,{}\n", LINES.join(","));
    let mut by_candidate = format!("station,{},candidate,votes\n", LINES[..4].join(","));
    let mut by_line = "station,candidate,votes\n".to_owned();
    for (station, figures) in (1..).zip(stations.map(|figures| figures.map(|figure| figure.to_string()))) {
        writeln!(wide, "{station},{}", figures.join(",")).unwrap();
        for (index, (line, figure)) in LINES.iter().zip(&figures).enumerate() {
            writeln!(by_line, "{station},{line},{figure}").unwrap();
            if index >= 4 {
                writeln!(by_candidate, "{station},{},{line},{figure}", figures[..4].join(",")).unwrap();
            }
        }
    }
    [wide, by_candidate, by_line]
}

#[track_caller]
fn assert_turnout(stations: [[u64; 6]; 3], percent: &str) {
    for table in layouts(stations) {
        let run = Election::new(&PRESIDENT, &table).certify(&[]).run;
        let turnout = run.stdout.lines().find(|line| line.contains("Turnout"));
        assert!(turnout.is_some_and(|line| line.contains(percent)), "{table}{}", run.output());
    }
}

#[test]
fn home_voters_count_despite_one_extra_ballot() {
    // 1,323 ballots were issued in the stations and 36 outside, to 2,700 voters.
    for extra in [0, 1] {
        let last = [900, 441, 10, 5, 271, 175 + extra];
        assert_turnout([[1000, 490, 14, 4, 300, 200], [800, 392, 12, 3, 231, 170], last], "50.33");
    }
}

#[test]
fn one_extra_ballot_does_not_count_home_voters_twice() {
    // The 1,323 ballots include the 36.
    for extra in [0, 1] {
        let last = [900, 441, 10, 5, 271, 165 + extra];
        assert_turnout([[1000, 490, 14, 4, 300, 186], [800, 392, 12, 3, 231, 158], last], "49.00");
    }
}

#[test]
fn one_slip_does_not_add_the_blank_ballots_of_other_stations() {
    let table = "station,in_boxes,invalid,blank,Ash,Elm\n1,510,10,4,300,200\n2,410,9,3,231,170\n3,457,10,2,271,175\n";
    let election = Election::new(&PRESIDENT, table);
    election.run("init a.csv --kind president --date 2011-04-03 --out e");
    assert!(election.read("e/election.toml").contains("invalid = \"invalid\""), "{}", election.read("e/election.toml"));
}

#[test]
fn one_slip_does_not_make_a_candidate_of_the_total() {
    let table = "station,Ash,Elm,Oak,Zed\n1,301,203,17,521\n2,231,172,14,417\n3,271,175,23,496\n4,152,149,11,312\n";
    Election::new(&PRESIDENT, table).assert_asks(&[], "@ask-sum-candidate(name=Zed)");
}

const VOTES: &str = "station,registered,Ash,Elm,Oak,invalid\n1,3000,705,620,410,7\n2,3000,700,701,500,5\n";

#[test]
fn votes_for_two_seats_are_not_taken_for_voters() {
    let with_total =
        "station,registered,Ash,Elm,Oak,invalid,Total\n1,3000,705,620,410,7,1742\n2,3000,700,701,500,5,1906\n";
    let without_voters = "station,Ash,Elm,Oak,invalid\n1,705,620,410,7\n2,700,701,500,5\n";
    for (table, options) in [
        (VOTES, &[][..]),
        (VOTES, &["--quorum=>50"]),
        (with_total, &["--quorum=>50"]),
        (without_voters, &["--voters=6000"]),
    ] {
        let election = Election::new(&BOARD, table);
        election.assert_asks(options, "@ask-votes-each-turnout()");
        // 3,648 of 6,000, if each has one vote.
        assert!(election.certify(&[options, &["--votes-each=1"]].concat()).run.stdout.contains("60.80"), "{table}");
        let several = election.certify(&[options, &["--votes-each=2"]].concat()).run;
        assert!(!several.stdout.contains("60.80") && (several.code == Some(0)) != options.contains(&"--quorum=>50"));
    }
}

#[test]
fn two_seats_need_no_question_if_the_turnout_is_stated_or_unused() {
    for table in [
        "station,Ash,Elm,Oak,invalid\n1,705,620,410,7\n2,700,701,500,5\n",
        "station,registered,ballots,Ash,Elm,Oak,invalid\n1,3000,1742,705,620,410,7\n2,3000,1906,700,701,500,5\n",
    ] {
        assert_eq!(Election::new(&BOARD, table).votes(&[]), "Ash 1405, Elm 1321, Oak 910");
    }
}
