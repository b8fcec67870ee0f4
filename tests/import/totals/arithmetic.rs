//! Figures that cannot all be true are findings of the engine, so they also hold for a stored folder.

use std::fs;

use super::{CLUB, Election, MAJORITY, PRESIDENT};

const SEATS: [&str; 6] =
    ["--rule=party-list", "--seats=25", "--threshold=5", "--base=ballots", "--method=d-hondt", "--date=2024-06-09"];

#[test]
fn a_folder_has_a_finding_for_a_station_with_more_ballots_than_voters() {
    let election = Election::of(&[], "station,registered,Fir,Yew,invalid\n21,80,70,40,2\n22,400,130,90,3\n");
    election.says("init a.csv --kind=president --date=1999-01-10 --out=folder", "");
    assert!(!fs::read_to_string(election.folder.path().join("folder/election.toml")).unwrap().contains("[[warning]]"));
    let said = election.says("certify folder --out=o", "warning[station-over-voters]");
    assert!(said.contains("Station 21 has more ballots (112) than voters on the list (80)"), "{said}");
}

#[test]
fn more_ballots_than_voters_at_most_stations_are_reported_once() {
    let election =
        Election::of(&[], "station,registered,Fir,Yew,invalid\n21,80,70,40,2\n22,90,75,45,3\n23,900,130,90,3\n");
    election.says("init a.csv --kind=president --date=1999-01-10 --out=folder", "");
    let said = election.says("certify folder --out=o", "Station 21 has more ballots");
    assert!(!said.contains("Station 22 has more ballots"), "{said}");
}

#[test]
fn stated_ballots_are_the_votes_and_the_blank_and_overvoted_ones() {
    let table = |ballots| {
        format!("candidate,votes\nFir,40\nYew,52\nOak,0\nOvervotes,2\nUndervotes,4\nBallots Cast,{ballots}\n")
    };
    Election::of(&MAJORITY, &table(120)).stops(&[], "boxes-not-accounted");
    Election::of(&MAJORITY, &table(98)).ends_in(&[], "Yew is elected", "Fir 40, Oak 0, Yew 52");
    let of_votes = "precinct,Fir,Yew,Undervotes,Overvotes,Total Votes\n1,45,50,3,1,95\n2,40,30,2,0,70\n";
    assert_eq!(Election::of(&MAJORITY, of_votes).votes(&[]), "Fir 85, Yew 80");
}

#[test]
fn blank_ballots_that_exceed_the_invalid_ones_count_beside_them() {
    let election = Election::of(&SEATS, "party,votes\nDawn,520\nDusk,380\nNoon,49\nblank,55\ninvalid,16\n");
    // 49 is less than 5 % of 1,020 ballots, and more than 5 % of 965.
    let said = election.says(&format!("certify a.csv {} --out=o", SEATS.join(" ")), "1,020");
    assert!(!said.contains("Noon wins"), "{said}");
    election.says("verify o --inputs=o-election", "");

    // A folder of an earlier release is counted as it was.
    let toml = election.folder.path().join("o-election/election.toml");
    let text = fs::read_to_string(&toml).unwrap();
    fs::write(&toml, text.replacen("revision = 2\n", "", 1)).unwrap();
    assert!(election.run("certify o-election --out=p").stderr.contains("more-blank-and-overvoted-than-invalid"));
    fs::write(&toml, text.replacen("revision = 2\n", "revision = 4\n", 1)).unwrap();
    assert!(election.run("certify o-election --out=p").stderr.contains("knows the revisions 1 to 3"));
}

#[test]
fn an_imprinted_number_stands_once() {
    let head = "Club election,5.10,,,,,,,\n,,,,,,,Chair (Vote For=1),Chair (Vote For=1)\n,,,,,,,Fir,Yew\n\
                CvrNumber,TabulatorNum,BatchId,RecordId,ImprintedId,PrecinctPortion,BallotType,,\n";
    let export = |records: &mut dyn Iterator<Item = u32>| {
        let row = |(record, number): (u32, u32)| {
            format!("{number},2,1,{record},2-1-{record},P1,T1,{}\n", if record <= 9 { "1,0" } else { "0,1" })
        };
        Election::of(&CLUB, &format!("{head}{}", records.zip(1..).map(row).collect::<String>()))
    };
    export(&mut (1..=15)).ends_in(&[], "Fir is elected", "Fir 9, Yew 6");
    export(&mut (1..=15).chain(11..=15)).stops(&[], "Ballot 2-1-11 is listed again");
}

#[test]
fn a_last_choice_that_may_be_cut_short_has_a_warning() {
    let ending = |end: &str| {
        Election::of(&PRESIDENT, &format!("ballot,station,choice\n1,8,2\n2,8,21\n3,8,2\n4,8,21\n5,8,{end}"))
            .and("--candidates=paper.csv", "code,name\n2,Fir\n21,Yew\n")
    };
    ending("2").finds(&[], "last-line-unfinished,warning,no,a.csv,6,,contest,8,");
    for whole in ["2\n", "21", "\"2\""] {
        assert!(!ending(whole).certify(&[]).findings.contains("last-line-unfinished"), "{whole}");
    }
}

#[test]
fn swapped_letters_in_totals_are_a_question() {
    let table = "station,candidate,votes\n1,Omarov,64\n1,Sadyk,47\n2,Omraov,58\n2,Sadyk,41\n3,Omarov,52\n3,Sadyk,44\n";
    let votes = Election::of(&PRESIDENT, table).answered("Are they the same?", &["--same", "Omraov=Omarov"]);
    assert_eq!(votes, "Omarov 174, Sadyk 132");
}

#[test]
fn near_names_of_rivals_are_no_question() {
    for (often, seldom) in [("Ivanov", "Ivanova"), ("Иванов", "Иванова"), ("SPO", "FPO")] {
        let choices = [(often, 20), (seldom, 5), ("Kim", 22)].into_iter().flat_map(|(name, votes)| vec![name; votes]);
        let rows: Vec<String> = choices.zip(1..).map(|(name, number)| format!("{number},{name}\n")).collect();
        let run = Election::of(&CLUB, &format!("ballot,choice\n{}", rows.concat())).certify(&[]).run;
        assert!(run.code == Some(0) && run.stdout.contains("Kim is elected"), "{}", run.said());
    }
}
