//! Tests that damaged input blocks certification and reports its file and line.

use saylau_testing::Like;

use super::election::{CLUB, Election, MAJORITY, PRESIDENT, SENATE, rows};

const WIDE: &str =
    "station,registered,Ash,Elm,invalid\n101,900,410,300,4\n102,880,385,290,2\n103,870,120,480,6\n104,910,450,155,3\n";

#[test]
fn damaged_total_row_blocks_in_any_position() {
    for (sound, damaged, place) in [
        ("300,4", "300,4O", "a.csv:2"),
        ("880", "#N/A", "a.csv:3"),
        ("120,480", "480", "a.csv:4"),
        ("450,155", "155", "a.csv:5"),
        ("290,2", "290,\"2", "a.csv:3"),
        ("155,3\n", "155,3\nTotal,3560,1365,1225,l5\n", "a.csv:6"),
        ("Elm", "#REF!", "#REF!"),
    ] {
        Election::new(&PRESIDENT, &WIDE.replace(sound, damaged)).assert_stops(&[], place);
    }
}

#[test]
fn subtotals_and_grand_total_are_checked() {
    let table = "region,station,Ash,Elm\nNorth,1,410,300\nNorth,2,385,290\nNorth,Total,795,590\nSouth,3,120,480\nSouth,4,450,155\nSouth,Total,570,635\nTotal,,1365,1225\n";
    assert_eq!(Election::new(&PRESIDENT, table).votes(&[]), "Ash 1365, Elm 1225");
    Election::new(&PRESIDENT, &table.replace("795", "796")).assert_stops(&[], "a.csv:4");
}

#[test]
fn long_json_ballot_numbers_keep_digits() {
    let line = |(number, name)| format!("{{\"ballot\":2005120400010100000{number},\"choice\":\"{name}\"}}\n");
    let ballots = [(1, "Ash"), (2, "Ash"), (3, "Ash"), (4, "Elm"), (5, "Elm"), (5, "Elm")].map(line).concat();
    Election::new(&PRESIDENT, &ballots).assert_stops(&[], "20051204000101000005");
}

#[test]
fn damage_reports_line() {
    let long = "station,candidate,votes\n1,Ash,900\n1,Elm,800\n1,Fir,20\n2,Ash,880\n2,Elm,790\n";
    for (table, line) in [
        (format!("{long}2,Fir,30\n2,Elm,795\n"), "a.csv:8"),
        (format!("{long}2,,30\n"), "a.csv:7"),
        ("station,Ash,,Fir,ballots\n1,300,200,30,530\n2,280,190,41,511\n".to_owned(), "a.csv:1"),
        ("station,Ash,Elm,invalid,note\n1,300,200,3,\n2,280,190,4,\n3,1,120,480,6,\n".to_owned(), "“note”"),
        ("station,Ash,Elm\n1,300,200\n2,280,190\n02,281,190\n".to_owned(), "a.csv:4"),
        (format!("{long}2,Total,30\n2,invalid,4\n2,Fir,9\n"), "a.csv:7"),
        ("station,Ash,,Fir\n1,300,200,30\n2,280,190,41\n".to_owned(), "a.csv:1"),
        ("station,Ash,Elm,Fir\n1,300,#REF!,30\n2,280,#REF!,41\n".to_owned(), "a.csv:2"),
        ("station,Ash,Elm,Fir\n1,300,200,30\n2,280,190,41\n3\n".to_owned(), "a.csv:4"),
        ("station,Ash,Elm\n1,100,90\n2,80,120\n3,60,20\nTotal,240,250\n".to_owned(), "a.csv:5"),
        (
            "station,voters,Ash,Elm,invalid\n1,\"1,900\",600,500,4\n2,1 880,610,490,5\n3,870,480,6\n".to_owned(),
            "a.csv:4",
        ),
    ] {
        Election::new(&PRESIDENT, &table).assert_stops(&[], line);
    }
    Election::new(&SENATE, "region,electors,Ash,Elm,Fir,invalid\nAkmola,71,3,34,10,1\n")
        .and("b.csv", "region,electors,Oak,Yew,Box,invalid\nAktobe,60,4,3\n")
        .assert_stops(&[], "b.csv:2");
}

#[test]
fn json_lines_error_reports_its_line() {
    let ballot = |(number, name)| format!("{{\"ballot\": {number}, \"choice\": \"{name}\"}}\n");
    let ballots = [(1, "Ash"), (2, "Ash"), (1, "Elm"), (4, "Elm"), (5, "Ash")].map(ballot).concat();
    let output = Election::new(&MAJORITY, &ballots).certify(&[]).run;
    let output = output.stdout + &output.stderr;
    assert!(output.contains("a.csv:3") && output.contains_like("@finding-ballot-repeated(first=a.csv:1)"), "{output}");

    let row = |(station, ash)| format!("{{\"station\": {station}, \"Ash\": {ash}, \"Elm\": 3}}\n");
    let totals = [(1, "5"), (2, "7"), (3, "\"x7\""), (4, "6"), (5, "9")].map(row).concat();
    let output = Election::new(&MAJORITY, &totals).certify(&[]).run;
    let output = output.stdout + &output.stderr;
    assert!(output.contains("a.csv:3") && !output.contains("a.csv:4") && !output.contains("figures.csv"), "{output}");
}

#[test]
fn any_number_of_duplicate_export_ballots_is_detected() {
    let header = "RowNumber,BoxID,BoxPosition,BallotID,PrecinctID,BallotStyleID,PrecinctStyleName,ScanComputerName,Status,Remade,\
                  Choice_1_1:Mayor:Vote For 1:Ash:NP,Choice_2_1:Mayor:Vote For 1:Elm:NP";
    let ballots = rows(1..21, |at| {
        format!("{at},B1,{at},B1+{},1,1,P1,S1,0,0,{}", at.min(12), if at < 9 { "1,0" } else { "0,1" })
    });
    Election::new(&CLUB, &format!("{header}\n{ballots}")).assert_stops(&[], "B1+12");
}

#[test]
fn imprinted_number_must_be_unique() {
    let head = "Club election,5.10,,,,,,,\n,,,,,,,Chair (Vote For=1),Chair (Vote For=1)\n,,,,,,,Fir,Yew\n\
                CvrNumber,TabulatorNum,BatchId,RecordId,ImprintedId,PrecinctPortion,BallotType,,\n";
    let export = |records: &mut dyn Iterator<Item = u32>| {
        let row = |(record, number): (u32, u32)| {
            format!("{number},2,1,{record},2-1-{record},P1,T1,{}\n", if record <= 9 { "1,0" } else { "0,1" })
        };
        Election::new(&CLUB, &format!("{head}{}", records.zip(1..).map(row).collect::<String>()))
    };
    export(&mut (1..=15)).assert_outcome(&[], "@headline-elected(option=Fir)", "Fir 9, Yew 6");
    export(&mut (1..=15).chain(11..=15)).assert_stops(&[], "@finding-ballot-repeated(ballot=2-1-11)");
}

#[test]
fn negative_points_are_rejected() {
    for points in ["-5", "-1", "−5", "-5.0", "-2 (poor)"] {
        let election = Election::with_ballots(&format!("voter,Ash,Birch\nv1,{points},2\nv2,3,3\nv3,4,2\n"));
        election.expect_exit(3, &["b.csv --column score=2-3", &CLUB.join(" ")], &["mark-unknown", points]);
    }
}
