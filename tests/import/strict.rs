//! Tests that `--strict` accepts documented headers and stated columns, and infers nothing.

use std::fmt::Write;
use std::fs;

use saylau_testing::stride;

use super::election::{CLUB, Election, PRESIDENT, RANKED, numbered};

#[test]
fn documented_headers_are_accepted() {
    let of = |header: &str| {
        let table = format!("{header}\n1,900,310,335,7\n2,950,301,327,5\n");
        Election::new(&PRESIDENT, &table).and("--candidates=list.csv", "candidate\nAsh\nElm\n")
    };
    assert_eq!(of("station,registered,Ash,Elm,invalid").votes(&["--strict"]), "Ash 611, Elm 662");
    let guessed = of("station,registered,Ash,Elm,spoilt");
    guessed.assert_asks(&["--strict"], "invalid=spoilt");
    assert_eq!(guessed.votes(&["--strict", "--column=invalid=5"]), "Ash 611, Elm 662");
}

#[test]
fn only_documented_headers_and_given_ballot_paper_are_accepted() {
    let paper = ("c.csv", "name\nAsh\nBeech\n");
    let clean = numbered("region,station,choice", &[(4, "North,1,Ash"), (3, "South,2,Beech")]);
    let election = Election::with_files(&[("b.csv", &clean), paper]);
    election.suggested_options(&["b.csv --strict", &PRESIDENT.join(" ")], &["--candidates"]);
    election.expect_exit(
        0,
        &["b.csv --strict --candidates c.csv", &PRESIDENT.join(" ")],
        &["@headline-president(option=Ash)"],
    );
    let election = Election::with_files(&[
        ("b.csv", &numbered("booth,choice,scanner", &[(4, "1,Ash,S1"), (3, "2,Beech,S1"), (1, "1,Ash,S2")])),
        paper,
    ]);
    election.suggested_options(
        &["b.csv --strict --candidates c.csv", &PRESIDENT.join(" ")],
        &["station=booth", "none=scanner"],
    );
    election.expect_exit(
        0,
        &["b.csv --strict --candidates c.csv --column station=2 --column none=4", &PRESIDENT.join(" ")],
        &["@headline-president(option=Ash)"],
    );
}

#[test]
fn ballot_paper_encoding_is_obeyed_and_never_guessed() {
    let election = Election::with_ballots("ballot,choice\n1,A1\n2,B2\n3,A1\n");
    fs::write(election.folder.path().join("c.csv"), b"code,name\nA1,\xdeahin\nB2,Do\xf0an\n").unwrap();
    election.suggested_options(
        &["b.csv --strict --candidates c.csv", &CLUB.join(" ")],
        &["@strict-needs-utf8(path=c.csv)"],
    );
    election.expect_exit(
        0,
        &["b.csv --strict --candidates c.csv --encoding=windows-1254", &CLUB.join(" ")],
        &["@headline-elected(option=Şahin)"],
    );
}

#[test]
fn voter_table_encoding_is_not_suggested_for_utf8_ballots() {
    let ballots = "station,choice\n1,Şahin\n1,Doğan\n1,Şahin\n";
    let election = Election::with_files(&[("b.csv", ballots), ("c.csv", "name\nŞahin\nDoğan\n")]);
    // «Участок,Избиратели» in Windows-1251.
    let voters = b"\xd3\xf7\xe0\xf1\xf2\xee\xea,\xc8\xe7\xe1\xe8\xf0\xe0\xf2\xe5\xeb\xe8\n1,10\n";
    fs::write(election.folder.path().join("v.csv"), voters).unwrap();
    let words = ["b.csv --strict --candidates c.csv --voters v.csv", &PRESIDENT.join(" ")];
    assert_eq!(election.suggested_options(&words, &["@strict-needs-utf8(path=v.csv)"]), [""; 0]);
    fs::write(election.folder.path().join("v.csv"), "Участок,Избиратели\n1,10\n").unwrap();
    election.expect_exit(0, &words, &["@headline-president(option=Şahin)"]);
}

#[test]
fn candidate_columns_are_preferences_under_ranked_rule() {
    let rows = numbered("Rank 1,Rank 2", &[(2, "Ash,Birch"), (1, "Birch,Ash")]);
    let election = Election::with_files(&[("b.csv", &rows), ("c.csv", "name\nAsh\nBirch\n")]);
    election.expect_exit(
        0,
        &["b.csv --strict --candidates c.csv", &RANKED.join(" ")],
        &["@headline-elected(option=Ash)"],
    );
}

const NAMES: [&str; 3] = ["Ash", "Elm", "Fir"];

/// Generates votes for six stations, with one of five numeric coincidences.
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
fn figures_never_change_stated_roles() {
    for is_wide in [true, false] {
        let mut sources = Vec::new();
        for seed in (0..15).step_by(stride(4)) {
            let mut table = format!("station,voters,{}\n", if is_wide { "Ash,Elm,Fir" } else { "candidate,count" });
            for ([ash, elm, fir], station) in figures(seed).into_iter().zip(1..) {
                let place = format!("{station},9000");
                if is_wide {
                    writeln!(table, "{place},{ash},{elm},{fir}").unwrap();
                } else {
                    writeln!(table, "{place},Ash,{ash}\n{place},Elm,{elm}\n{place},Fir,{fir}").unwrap();
                }
            }
            let election = Election::new(&PRESIDENT, &table).and("--candidates=c.csv", "name\nAsh\nElm\nFir\n");
            let certified = election.certify(&["--strict", "--confirm=station-is-total"]);
            let sums = [0, 1, 2]
                .map(|at| format!("{} {}", NAMES[at], figures(seed).iter().map(|votes| votes[at]).sum::<u64>()));
            assert_eq!(certified.votes, sums.join(", "), "{table}{}", certified.run.output());
            sources.push(certified.draft.parse::<toml::Table>().unwrap()["source"].clone());
        }
        sources.dedup();
        assert_eq!(sources.len(), 1, "{sources:?}");
    }
}
