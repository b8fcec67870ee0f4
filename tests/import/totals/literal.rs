//! A file with documented headers is counted as it stands, and every row of it is checked.

use std::fmt::Write;

use super::stated::{choice, rows};
use super::{DEPUTIES, Election, LISTS, PRESIDENT, SENATE, SHARES};

const MAJILIS: [&str; 2] = ["--kind=majilis", "--date=1999-10-10"];
const NAMES: [&str; 3] = ["Ash", "Elm", "Fir"];

/// The votes of six stations, with one of five coincidences.
fn figures(seed: u64) -> [[u64; 3]; 6] {
    let mut state = seed;
    let mut next = |least: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        least + (state >> 40) % 90
    };
    let mut all = [(); 6].map(|()| [500, 300, 100].map(&mut next));
    let sums = [0, 1, 2].map(|name| all[..5].iter().map(|votes| votes[name]).sum());
    let first = all[0];
    for (votes, number) in all.iter_mut().zip(1..) {
        match seed % 5 {
            0 if number == 6 => *votes = sums,
            1 => votes[0] = votes[1] + votes[2],
            2 => votes[2] = number,
            3 => votes[2] = first[2],
            4 => *votes = first,
            _ => {}
        }
    }
    all
}

#[test]
fn no_figure_changes_what_is_stated() {
    for is_wide in [true, false] {
        let mut sources = Vec::new();
        for seed in 0..15 {
            let mut table = format!("station,voters,{}\n", if is_wide { "Ash,Elm,Fir" } else { "candidate,count" });
            for ([ash, elm, fir], station) in figures(seed).into_iter().zip(1..) {
                let place = format!("{station},9000");
                if is_wide {
                    writeln!(table, "{place},{ash},{elm},{fir}").unwrap();
                } else {
                    writeln!(table, "{place},Ash,{ash}\n{place},Elm,{elm}\n{place},Fir,{fir}").unwrap();
                }
            }
            let election = Election::of(&PRESIDENT, &table).and("--candidates=c.csv", "name\nAsh\nElm\nFir\n");
            let certified = election.certify(&["--strict"]);
            let sums = [0, 1, 2]
                .map(|at| format!("{} {}", NAMES[at], figures(seed).iter().map(|votes| votes[at]).sum::<u64>()));
            assert_eq!(certified.votes, sums.join(", "), "{table}{}", certified.run.said());
            sources.push(certified.draft.parse::<toml::Table>().unwrap()["source"].clone());
        }
        sources.dedup();
        assert_eq!(sources.len(), 1, "{sources:?}");
    }
}

#[test]
fn a_candidate_who_is_a_sum_counts_with_a_warning() {
    let table = "station,candidate,votes\n1,Ash,300\n1,Elm,210\n1,Oak,510\n2,Ash,280\n2,Elm,190\n2,Oak,470\n";
    Election::of(&PRESIDENT, table).finds(&[], "--skip candidate=Oak");
    assert_eq!(Election::of(&PRESIDENT, table).votes(&["--skip=candidate=Oak"]), "Ash 580, Elm 400");
}

#[test]
fn a_named_place_that_is_a_sum_is_left_out_with_a_warning() {
    let election = Election::of(&PRESIDENT, "region,Ash,Elm\nNorth,403,184\nSouth,375,201\nEast,778,385\n");
    election.finds(&[], "--same East=East");
    election.stops(&["--same=East=East"], "--accept station-sum-of-others");
    assert_eq!(
        election.certify(&["--same=East=East", "--accept=station-sum-of-others", "--reason=A region"]).votes,
        "Ash 1556, Elm 770"
    );
}

#[test]
fn votes_that_count_up_are_no_ballot_numbers() {
    let table = "station,choice,votes\n1,Ash,2\n1,Elm,3\n1,Fir,4\n1,Oak,5\n2,Ash,2\n2,Elm,3\n2,Fir,4\n2,Oak,5\n";
    assert_eq!(Election::of(&PRESIDENT, table).certify(&[]).votes, "Ash 4, Elm 6, Fir 8, Oak 10");
}

#[test]
fn a_table_of_equal_stations_is_not_left_out() {
    let stations = rows(11..17, |at| format!("2,{at},66,5,7"));
    let election = Election::of(&DEPUTIES, "constituency,station,Ash,Elm\n1,1,30,20\n1,2,31,12\n")
        .and("b.csv", &format!("constituency,station,Fir,Oak,Yew\n{stations}"));
    assert_eq!(election.certify(&[]).votes, "Ash 61, Elm 32, Fir 396, Oak 30, Yew 42");
}

#[test]
fn a_code_is_no_candidate_and_a_doubt_about_it_is_told() {
    let table =
        |header: &str, row: fn(usize) -> String| Election::of(&PRESIDENT, &format!("{header}\n{}", rows(1..4, row)));
    assert_eq!(
        table("station,Zip,Ash,Elm", |at| format!("{at},47300{at},3{at}0,1{at}5")).votes(&[]),
        "Ash 960, Elm 375"
    );
    assert_eq!(
        table("region,Okpo,station,Ash,Elm", |at| format!("A,1{at},{at},3{at}0,1{at}5")).votes(&[]),
        "Ash 960, Elm 375"
    );
    table("station,Oak,Ash,Elm", |at| format!("{at},1{at},3{at}0,1{at}5")).finds(&[], "--column none=Oak");
    let ward = table("station,Ash,Elm,Ward", |at| format!("{at},3{at}0,1{at}5,{at}7"));
    ward.finds(&[], "--candidates");
    assert_eq!(ward.and("--candidates=c.csv", "name\nAsh\nElm\nWard\n").votes(&[]), "Ash 960, Elm 375, Ward 81");
}

#[test]
fn postal_votes_count_if_the_grand_total_has_them() {
    let table =
        "station,Ash,Elm\n1,300,200\n2,280,190\nTotal of stations,580,390\nTotal by post,70,20\nTotal,650,410\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Ash 650, Elm 410");
}

#[test]
fn the_party_is_the_choice_under_a_rule_for_lists() {
    let table = "party,candidate,votes\nAsh,Ann Roe,1400\nAsh,Ben Orr,310\nElm,Di Voss,500\nElm,Ed Lunn,450\n";
    assert_eq!(Election::of(&SHARES, table).votes(&[]), "Ash 1710, Elm 950");
    let lines = format!("{table},Against all,20\n,invalid,10\n");
    assert_eq!(Election::of(&LISTS, &lines).certify(&[]).votes, "Against all 20, Ash 1710, Elm 950");
}

#[test]
fn the_ballot_paper_says_which_column_has_the_choice() {
    let ballots = rows(0..30, |at| format!("{at},{}", [1, 1, 2][at % 3]));
    let election = Election::of(&LISTS, &format!("ballot,code\n{ballots}"))
        .and("--candidates=c.csv", "code,name\n1,Hill\n2,Lake\n");
    assert_eq!(election.votes(&[]), "Hill 20, Lake 10");
}

#[test]
fn the_ballot_paper_closes_every_contest_and_places_its_candidates() {
    let offices = [("party list", "Hill", "Lake"), ("mayor", "Ash", "Elm"), ("president", "Fir", "Oak")];
    let ballots = rows(0..45, |at| {
        let (office, first, second) = offices[at / 15];
        format!("{at},{office},{}", [first, first, second][at % 3])
    });
    Election::of(&MAJILIS, &format!("ballot,contest,choice\n{ballots}"))
        .and("--candidates=c.csv", "name\nHill\nLake\n")
        .stops(&[], "not in the list of candidates");

    let ballots = rows(0..30, |at| format!("{at},{},{}", 5 + at / 15, choice(at)));
    let election = Election::of(&MAJILIS, &format!("ballot,constituency,choice\n{ballots}"))
        .and("--candidates=c.csv", "name,constituency\nAsh,5\nElm,5\nAsh,6\nElm,6\n");
    let said = election.certify(&[]).run.said();
    assert!(said.contains("2 of 2 constituencies"), "{said}");
}

#[test]
fn tables_of_other_places_count_whatever_their_figures_and_numbers() {
    let election = Election::of(&DEPUTIES, "constituency,station,Ash,Elm\n1,1,30,20\n1,2,31,12\n")
        .and("b.csv", "constituency,station,Fir,Oak\n2,1,30,20\n2,2,31,12\n");
    assert_eq!(election.certify(&[]).votes, "Ash 61, Elm 32, Fir 61, Oak 32");
}

#[test]
fn both_votes_share_a_table_of_voters() {
    let candidates =
        "constituency,station,candidate,votes\n1,101,Ash,307\n1,101,Elm,111\n2,201,Fir,321\n2,201,Oak,185\n";
    let election = Election::of(&MAJILIS, candidates)
        .and("b.csv", "station,party,votes\n101,Reds,260\n101,Blues,150\n201,Reds,289\n201,Blues,182\n")
        .and("--voters=v.csv", "station,voters\n101,800\n201,807\nSecretary: A. Kim,\n");
    let said = election.certify(&[]).run.said();
    assert!(said.contains("1,607"), "{said}");
}

#[test]
fn no_quorum_rests_unasked_on_voters_who_all_came() {
    let election = Election::of(&SENATE, "region,voters,Ash,Elm\nAkmola,50,30,20\n");
    election.asks(&[], "--column on_list=voters");
    assert_eq!(election.certify(&["--column=on_list=voters"]).votes, "Ash 30, Elm 20");
    assert!(!election.certify(&["--voters=120"]).run.stdout.contains("Ash is elected"));
}

#[test]
fn damage_stops_with_its_line() {
    let long = "station,candidate,votes\n1,Ash,900\n1,Elm,800\n1,Fir,20\n2,Ash,880\n2,Elm,790\n";
    for (table, line) in [
        (format!("{long}2,Fir,30\n2,Elm,795\n"), "a.csv:8"),
        (format!("{long}2,,30\n"), "a.csv:7"),
        ("station,Ash,,Fir,ballots\n1,300,200,30,530\n2,280,190,41,511\n".to_owned(), "a.csv:1"),
        ("station,Ash,Elm,invalid,note\n1,300,200,3,\n2,280,190,4,\n3,1,120,480,6,\n".to_owned(), "a.csv:4"),
        ("station,Ash,Elm\n1,300,200\n2,280,190\n02,281,190\n".to_owned(), "a.csv:4"),
        (format!("{long}2,Total,30\n2,invalid,4\n"), "a.csv:7"),
        ("station,Ash,,Fir\n1,300,200,30\n2,280,190,41\n".to_owned(), "a.csv:1"),
        ("station,Ash,Elm,Fir\n1,300,#REF!,30\n2,280,#REF!,41\n".to_owned(), "a.csv:2"),
        ("station,Ash,Elm,Fir\n1,300,200,30\n2,280,190,41\n3\n".to_owned(), "a.csv:4"),
        ("station,Ash,Elm\n1,100,90\n2,80,120\n3,60,20\nTotal,240,250\n".to_owned(), "a.csv:5"),
        (
            "station,voters,Ash,Elm,invalid\n1,\"1,900\",600,500,4\n2,1 880,610,490,5\n3,870,480,6\n".to_owned(),
            "a.csv:4",
        ),
    ] {
        Election::of(&PRESIDENT, &table).stops(&[], line);
    }
    Election::of(&SENATE, "region,electors,Ash,Elm,Fir,invalid\nAkmola,71,3,34,10,1\n")
        .and("b.csv", "region,electors,Oak,Yew,Box,invalid\nAktobe,60,4,3\n")
        .stops(&[], "b.csv:2");
}

#[test]
fn damage_in_a_side_table_stops() {
    for (option, table, text) in [
        ("--voters=s.csv", "station,voters\n1,900\n2,800\n3,700\nTotal,2500\n", "line 5"),
        ("--voters=s.csv", "station,voters\n1,900\n2,800\n3,700,200\n", "s.csv:4"),
        ("--candidates=s.csv", "name\nAsh\nElm\n\"Fir\nOak\n", "s.csv:4"),
        ("--candidates=s.csv", "name\nAsh\nElm\n#REF!\n", "line 4"),
    ] {
        Election::of(&PRESIDENT, "station,Ash,Elm\n1,300,200\n2,280,190\n3,250,170\n")
            .and(option, table)
            .stops(&[], text);
    }
}

#[test]
fn the_end_of_a_long_file_is_checked_like_its_beginning() {
    let ballots = rows(1..40_000, |at| format!("{at},1999-01-10 12:{:02}:{:02},{}", at / 60 % 60, at % 60, choice(at)));
    let ending = |rows: &str| Election::of(&PRESIDENT, &format!("ballot,timestamp,choice\n{ballots}{rows}"));
    ending("40000,1999-02-20 12:00:00,Elm\n").finds(&[], "1999-02-20");
    ending("39999.0,1999-01-10 12:00:00,Elm\n").finds(&[], "39999.0");
    ending("40000,\"1999-01-10 12:00:00,Elm\n40001,1999-01-10 12:00:00\",Elm").stops(&[], "a.csv:40001");

    let stations = rows(1..1500, |at| format!("{at:0>200},{},{}", 2000 + at, 400 + at % 97));
    Election::of(&PRESIDENT, &format!("station,Ash,Elm\n{stations}1500,700,4")).finds(&[], "cut short");
}

#[test]
fn names_are_compared_however_many_there_are() {
    let others = rows(0..310, |at| format!("1,Person {at},1"));
    let table =
        format!("station,candidate,votes\n{others}1,Irina Belova,900\n1,Elm,700\n2,Irina Belowa,910\n2,Elm,710\n");
    Election::of(&PRESIDENT, &table).stops(&[], "Irina Belowa");
}

#[test]
fn a_first_station_may_look_like_the_numbers_of_the_columns() {
    let election =
        |next: u8| Election::of(&PRESIDENT, &format!("station,Ash,Elm,Fir\n1,2,3,4\n{next},11,6,2\n12,9,8,3\n"));
    assert_eq!(election(5).certify(&[]).votes, "Ash 22, Elm 17, Fir 9");
    assert_eq!(election(1).certify(&[]).votes, "Ash 20, Elm 14, Fir 5");
    election(11).finds(&[], "if it is station 1");
}

#[test]
fn spoilt_ballots_under_any_word_are_reported_once() {
    let table = "station,candidate,votes\n1,Ash,50\n1,Elm,40\n1,Rejected ballots,6\n1,Rejected ballots,6\n2,Ash,31\n2,Elm,30\n2,Rejected ballots,1\n";
    Election::of(&PRESIDENT, table).stops(&[], "a.csv:5");
}
