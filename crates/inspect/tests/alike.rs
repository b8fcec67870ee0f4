//! Behind the beginning of a long table, ballots that are like earlier ones are counted without being read. That must change nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use jiff::civil::date;
use saylau_ballots::Scanner;
use saylau_ingest::{Loaded, Options, load_files};
use saylau_inspect::{DraftChoices, DraftRule};
use saylau_tally::text::Language;

use crate::folder::folder;
use crate::planned::draft_and_count;

/// With names this long, so many rows are some blocks.
const ROWS: usize = 14_000;
const NAMES: [&str; 4] =
    ["Ann Hill of the Northern Harbour", "Bo Lake of the Southern Meadows", "Cy Moor", "Sumner Vale"];

/// A table whose later rows are now and then `odd`. `row` is given the number of a ballot, its station and three dice.
fn table(header: &str, row: impl Fn(usize, usize, [usize; 3]) -> String, odd: &[&str]) -> String {
    let (mut text, mut seed) = (format!("{header}\n"), 7_u64);
    let mut below = |most: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(seed >> 33).unwrap() % most
    };
    for ballot in 1..=ROWS {
        let station = if below(10) == 0 { below(ROWS / 500) } else { ballot / 500 };
        writeln!(
            text,
            "{}{}",
            row(ballot, station, [below(4), below(4), below(4)]),
            if below(9) == 0 { "\r" } else { "" }
        )
        .unwrap();
        if ballot > ROWS * 2 / 3 && ballot % 100 == 0 {
            let odd = odd[ballot / 100 % odd.len()];
            writeln!(text, "{}", odd.replace('#', &(ROWS + ballot).to_string()).replace('^', header)).unwrap();
        }
    }
    assert!(text.len() > 1 << 20, "{}", text.len());
    text
}

/// The count by the election that is drafted of a file, which is the same if every row is read.
fn counted(text: &str, choices: &DraftChoices, change: impl Fn(String) -> String) -> Loaded {
    let dir = folder(&[("ballots.csv", text)]);
    let (draft, drafted) = draft_and_count(&[dir.path().join("ballots.csv")], choices, &Options::default()).unwrap();
    let toml = change(draft.toml.clone());
    assert!(toml.contains("layout = \"cvr\"") || toml.contains("layout = \"form\""), "{toml}");
    let [by_likeness, row_by_row] = [Scanner::Fastest, Scanner::Csv]
        .map(|scanner| load_files(&toml, &draft.files, &Options { scanner, ..Options::default() }).unwrap());
    assert!(by_likeness == row_by_row, "{toml}");
    assert!(toml != draft.toml || drafted.is_some_and(|drafted| drafted == row_by_row), "{toml}");
    by_likeness
}

fn by(rule: DraftRule) -> DraftChoices {
    DraftChoices { rule: Some(rule), seats: Some(1), date: Some(date(2024, 6, 9)), ..DraftChoices::default() }
}

fn rows(loaded: &Loaded) -> (u64, u64) {
    let file = loaded.sources.iter().find(|source| source.path != "election.toml").unwrap();
    (file.rows_counted, file.rows_set_aside)
}

#[test]
fn ranked_ballots_are_counted_alike_in_their_constituencies_whatever_stands_between_them() {
    let header = "Cast Vote Record,Precinct,Ballot Style,Mayor 1st Choice,Mayor 2nd Choice,Mayor 3rd Choice";
    let row = |ballot, station: usize, dice: [usize; 3]| {
        let [one, two, three] = dice.map(|die| if die == 2 && ballot % 5 == 0 { "undervote" } else { NAMES[die] });
        format!("{ballot},Precinct {station},Ward {},{one},{two},\"{three}\"", station % 3)
    };
    let odd = [
        "^",
        "",
        "Total,Precinct 1,Ward 1,Cy Moor,Cy Moor,\"Cy Moor\"",
        "13999,Precinct 1,Ward 1,Cy Moor,Cy Moor,\"Cy Moor\"",
        "Redacted 7,Precinct 1,Ward 1,Cy Moor,Cy Moor,\"Cy Moor\"",
        " # ,Precinct 1,Ward 1,Cy Moor,Cy Moor,\"Cy Moor\"",
        "#,Precinct 1,Ward 1,Cy Moor",
        "#,Precinct 1,Ward 1,Cy Moor,Cy Moor,Cy Moor,Cy Moor",
        "#,Precinct 1,Ward 1,Cy Moor,Cy Moor,\"Cy\nMoor\"",
        "#,Precinct 1,Ward 1,overvote,Cy Moor,Cy Moor\r#1,Precinct 1,Ward 1,Cy Moor,,",
    ];
    let text = table(header, row, &odd);
    for rule in [DraftRule::Plurality, DraftRule::InstantRunoff] {
        let columns = vec!["constituency=3".to_owned()];
        let (counted, set_aside) = rows(&counted(&text, &DraftChoices { columns, ..by(rule) }, |toml| toml));
        assert!(counted > ROWS as u64 && set_aside > 0, "{counted} {set_aside}");
    }
}

#[test]
fn marks_are_counted_alike_beside_numbers_that_are_formulas_and_rows_that_hold_several_ballots() {
    let header = "General,5.10,,,,,\n,,,,Mayor (Vote For=1),Mayor (Vote For=1),Mayor (Vote For=1)\n,,,,Ann Hill,Bo Lake,Cy Moor\n\
                  CvrNumber,ImprintedId,PrecinctPortion,BallotType,,,";
    let row = |ballot: usize, station, dice: [usize; 3]| {
        let [one, two, three] = dice.map(|die| u8::from(die == 0));
        format!(
            "=\"{ballot}\",=\"1-{}-{}\",Precinct {station},{},{one},{two},{three}",
            ballot / 100,
            ballot % 100,
            NAMES[0].repeat(2)
        )
    };
    let odd = [
        "#,Redacted 10 Ballots,Precinct 1,Type 1,1,0,0",
        "#,Redacted 1,Precinct 1,Type 1,1,0,0",
        "#,1-1-1,Precinct 1,Type 1,7,0,0",
    ];
    let (counted, set_aside) = rows(&counted(&table(header, row, &odd), &by(DraftRule::Plurality), |toml| toml));
    assert!(counted > ROWS as u64 && set_aside > 0, "{counted} {set_aside}");
}

#[test]
fn weights_and_the_rows_of_other_sources_are_told_apart() {
    let row = |ballot, station, [one, two, shares]: [usize; 3]| {
        format!(
            "2024-06-09 10:{:02}:00,Hall {station},{},{},{}",
            ballot % 60,
            1 + 5 * shares,
            NAMES[one],
            NAMES[two % 2]
        )
    };
    let text =
        table("Timestamp,Station,Shares,Chair,Treasurer", row, &["2024-06-09 11:00:00,Hall 1,,Cy Moor,", ",,,,"]);
    let choices = DraftChoices { columns: vec!["weight=3".to_owned()], ..by(DraftRule::Plurality) };
    assert_eq!(rows(&counted(&text, &choices, |toml| toml)).0, ROWS as u64);

    let row = |ballot, station, [one, two, _]: [usize; 3]| {
        format!("{ballot},Precinct {station},Box {},{},{}", ballot % 2, NAMES[one], NAMES[two % 2])
    };
    let text = table("Cast Vote Record,Precinct,Ballot Style,Mayor 1st Choice,Mayor 2nd Choice", row, &[""]);
    let only =
        |toml: String| toml.replace("layout = \"cvr\"", "layout = \"cvr\"\nwhere = { \"Ballot Style\" = [\"Box 1\"] }");
    assert_eq!(rows(&counted(&text, &by(DraftRule::Plurality), only)).0, ROWS as u64 / 2);
}

/// The votes of each name in the first contest, over all stations.
fn votes(loaded: &Loaded) -> BTreeMap<String, u64> {
    let options = &loaded.election.contests[0].constituencies[0].options;
    let sum = |at: usize| loaded.counts[0].stations.iter().map(|station| station.count.votes[at]).sum();
    options.iter().enumerate().map(|(at, option)| (option.name.get(Language::English).to_owned(), sum(at))).collect()
}

#[test]
fn voters_who_answer_again_are_found_however_their_address_is_written() {
    let row = |ballot: usize, station, [choice, weight, spelling]: [usize; 3]| {
        let voter = if ballot.is_multiple_of(97) { ballot / 2 } else { ballot };
        let address = format!(
            "{}.{voter}@members-of-the-harbour-society.example.org",
            ["sam", "sumner", "tom", "әли", "bo"][voter % 5]
        );
        let address = match spelling {
            0 => address.to_uppercase(),
            1 => format!("\" {address}\""),
            _ => address,
        };
        format!("{address},Polling station {station},{},{}", ["1", "2.5", "\"40\"", "7 %"][weight], NAMES[choice])
    };
    let odd = [
        "^",
        ",,,",
        ",Polling station 1,1,Cy Moor",
        "anonymous,Polling station 1,1,Cy Moor",
        "Total,Polling station 1,1,Cy Moor",
        "#@example.org,Polling station 1,many,Cy Moor",
        "#@example.org,Polling station 1,1",
        "\"#\"\"\n@example.org\",Polling station 1,1,Cy Moor",
    ];
    let text = table("Email,Station,Weight,Chair", row, &odd);
    // The draft is made of the first rows alone, where no weight is odd.
    let first: String = text.split_inclusive('\n').take(90).collect();
    let dir = folder(&[("ballots.csv", &first)]);
    let (paths, choices) = ([dir.path().join("ballots.csv")], by(DraftRule::Plurality));
    let (draft, _) = draft_and_count(&paths, &choices, &Options::default()).unwrap();
    std::fs::write(&paths[0], &text).unwrap();

    let mut reader = csv::ReaderBuilder::new().flexible(true).from_reader(text.as_bytes());
    let ballot = |row: csv::StringRecord| {
        let tenths = [("1", 10), ("2.5", 25), ("40", 400), ("7 %", 70)].iter().find(|(cell, _)| *cell == &row[2])?.1;
        Some((row[0].trim().to_lowercase(), row.get(3)?.to_owned(), tenths)).filter(|_| &row[0] != "Total")
    };
    let ballots: Vec<(String, String, u64)> = reader.records().flatten().filter_map(ballot).collect();
    for keep in ["first", "last", "every"] {
        let toml = draft.toml.replace("\nvoter = ", &format!("\nkeep = \"{keep}\"\nvoter = "));
        let [by_likeness, row_by_row] = [Scanner::Fastest, Scanner::Csv]
            .map(|scanner| load_files(&toml, &draft.files, &Options { scanner, ..Options::default() }).unwrap());
        assert!(by_likeness == row_by_row, "{toml}");

        let mut in_turn: Vec<_> = ballots.iter().collect();
        if keep == "last" {
            in_turn.reverse();
        }
        let (mut seen, mut expected) = (BTreeSet::new(), BTreeMap::new());
        for (voter, name, tenths) in in_turn {
            if keep == "every" || voter.is_empty() || voter == "anonymous" || seen.insert(voter) {
                *expected.entry(name.clone()).or_default() += tenths;
            }
        }
        assert_eq!(votes(&by_likeness), expected, "{toml}");
    }
}

#[test]
fn numbered_ballots_with_many_different_weights_are_added_up_exactly() {
    let weight = |ballot: usize| 1 + ballot * 7919 % 5000;
    let row = |ballot, station, _| {
        format!("KZ-{ballot:030},Polling station number {station},{},{}", NAMES[ballot % 3], weight(ballot))
    };
    let text = table("ballot_id,station_id,choice,weight", row, &[&row(5, 0, [0; 3]), ""]);
    let loaded = counted(&text, &by(DraftRule::Plurality), |toml| toml);
    let sum = |at: usize| (1..=ROWS).filter(|ballot| ballot % 3 == at).map(weight).sum::<usize>() as u64;
    assert_eq!(votes(&loaded), (0..3).map(|at| (NAMES[at].to_owned(), sum(at))).collect());
}

#[test]
fn weights_that_are_added_up_in_groups_give_the_count_of_single_rows() {
    let row = |ballot: usize, station, [choice, weight, _]: [usize; 3]| {
        let (choice, weight) =
            (if ballot.is_multiple_of(50) { "" } else { NAMES[choice] }, ["0", "1.5", "\"40\"", "7"][weight]);
        format!("KZ-{ballot:030},Polling station number {station},{choice},{weight}")
    };
    for (odd, counted_too) in [
        ("", false),
        ("Total #,Polling station number 1,Cy Moor,900", false),
        ("KZ-#,Polling station number 1,Cy Moor,\"1,000\"", true),
        ("KZ-#,Polling station number 1,invalid,3", true),
    ] {
        let text = table("ballot_id,station_id,choice,weight", row, &[odd]);
        let more = if counted_too { text.lines().count() - 1 - ROWS } else { 0 };
        assert_eq!(rows(&counted(&text, &by(DraftRule::Plurality), |toml| toml)).0, (ROWS + more) as u64, "{odd}");
    }
}

#[test]
fn a_form_with_counts_gets_the_same_draft_and_count_from_its_groups_as_from_its_rows() {
    let row = |_, station, [one, two, count]: [usize; 3]| {
        format!(
            "Polling station number {station} of the Northern Harbour,{},{},{}",
            NAMES[one],
            NAMES[two % 2],
            7 * count
        )
    };
    for odd in
        ["", "^", "Hall 1,Di Nook,,3", "Hall 1,abstain,invalid,3", "Total,,,900", "Hall 1,Cy Moor,Cy Moor,\"1,000\""]
    {
        let dir = folder(&[("ballots.csv", &table("Station,Chair,Treasurer,Count", row, &[odd]))]);
        let choices = DraftChoices { columns: vec!["weight=4".to_owned()], ..by(DraftRule::Plurality) };
        let [by_groups, by_rows] = [Scanner::Fastest, Scanner::Csv].map(|scanner| {
            let options = Options { scanner, ..Options::default() };
            let (draft, loaded) = draft_and_count(&[dir.path().join("ballots.csv")], &choices, &options).unwrap();
            (draft.toml, loaded.unwrap())
        });
        assert!(by_groups == by_rows && rows(&by_rows.1).0 >= ROWS as u64, "{odd}");
    }
}
