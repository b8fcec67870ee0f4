//! Tests that what the data prove is not asked about, and that nothing else is left out in silence.

use std::fmt::Write;

use saylau_ingest::{ContestKind, CsvFile, CustomRule, Import, Question};

fn import(text: &str) -> Import {
    let kind = ContestKind::Custom(CustomRule::Plurality { seats: 1 });
    Import::new(kind, "1999-01-10".parse().unwrap()).file(CsvFile::bytes("a.csv", text))
}

/// Returns `header` and twelve rows, in which `#` counts from 1 and `@` is Ash seven times and Elm five times.
fn ballots(header: &str, row: &str) -> String {
    (1..=12).fold(format!("{header}\n"), |mut text, number| {
        let name = if number % 5 % 2 == 0 { "Ash" } else { "Elm" };
        writeln!(text, "{}", row.replace('#', &number.to_string()).replace('@', name)).unwrap();
        text
    })
}

fn votes(import: &Import) -> String {
    let outcomes = import.read().unwrap().outcomes().unwrap();
    let mut votes: Vec<_> =
        outcomes.iter().flat_map(|outcome| &outcome.votes).map(|(name, votes)| format!("{name} {votes}")).collect();
    votes.sort();
    votes.join(", ")
}

fn question(import: &Import) -> Question {
    import.read_or_ask().unwrap_err().questions()[0].clone()
}

#[test]
fn ballots_that_can_be_read_in_one_way_are_counted() {
    for text in [
        ballots("Stub,Preferred", "S-#,@"),
        ballots("Slip,choice", "#,@"),
        ballots("station,Slip,choice", "4,#,@"),
        ballots("Hall,Faculty,Your pick", "North,Law,@"),
        ballots("Бюллетень / Ballot,Үміткер / Candidate", "#,@"),
        ballots("ballot,choice", "#,@") + "(12 rows)\n",
        ballots("ballot,station,choice", "#,4,@") + ",,\nSecretary,________,Ida Oak\n",
        ballots("ballot,station,choice", "#,Дублин,@"),
        ballots("ballot,choice", "#,@").replacen("Ash", "Ash\u{a0}", 1),
    ] {
        assert_eq!(votes(&import(&text)), "Ash 7, Elm 5", "{text}");
    }
}

#[test]
fn totals_that_can_be_read_in_one_way_are_counted() {
    for text in [
        "station,Ash,Elm,All\n1,41,23,64\n2,37,29,66\n3,11,17,28\nAll,89,69,158\n",
        "barcode,station,Ash,Elm\n4870001000117,1,41,23\n4870001000124,2,48,46\n",
        "station,candidate,votes\n1,Ash,41\n,Elm,23\n2,Ash,48\n,Elm,46\n",
        "region,station,candidate,votes\nAkmola,1,Ash,41\nAkmola,1,Elm,23\nAkmola,2,Ash,48\nAKMOLA,2,Elm,46\n",
        "station,Ash,Elm\n1,60,23\n2,28.999999999999996,46\n",
        "candidate,votes,change\nAsh,89,+2.5\nElm,69,−2.5\n",
        "Ash,89\nElm,69\n",
        ",station,Ash,Elm\n,1,2,3\n,101,41,23\n,102,48,46\n",
    ] {
        assert_eq!(votes(&import(text)), "Ash 89, Elm 69", "{text}");
    }
}

#[test]
fn votes_that_ascend_are_not_a_serial_number() {
    let text =
        ballots("station,Ash,Elm", "#,1#,7").replace(",110,", ",20,").replace(",111,", ",21,").replace(",112,", ",22,");
    assert_eq!(votes(&import(&text)), "Ash 198, Elm 84");
}

#[test]
fn what_a_header_alone_would_dismiss_is_asked_about() {
    let revoked = ballots("ballot,choice,revoked_at", "#,@,").replacen("Elm,", "Elm,1999-01-10 10:42:07", 1);
    for (text, code) in [
        (revoked.as_str(), "column-unexplained"),
        (&ballots("member,choice,Stake", "m#,@,#.25"), "column-unexplained"),
        (&ballots("member,choice,Voting rights (%)", "m#,@,#.5"), "column-unexplained"),
        (&(ballots("ballot,choice", "#,@") + "Total records: 13\n"), "total-differs"),
        (&(ballots("ballot,date,choice", "#,10 Jan 1999,@") + "13,24 Jan 1999,Elm\n"), "other-day"),
        (&(ballots("ballot,date,choice", "#,36170,@") + "13,36184,Elm\n"), "other-day"),
        (&(ballots("ballot,choice", "#,@") + "13,Spoilt envelope\n"), "odd-name"),
        ("station,Unity,Change,Greens\n1,312,489,151\n2,287,441,138\n", "reading"),
        ("station,Ann Ash,Ed Elm,NV\n1,312,289,151\n2,287,241,138\n", "odd-name"),
        ("station,Ash,Elm,Oak,invalid,teller\n1,2,3,4,5,JK\n101,41,23,7,1,JK\n102,48,46,9,0,MT\n", "reading"),
        ("candidate,party,votes\nAsh,River,412\nBlank,Hill,538\n", "odd-name"),
        ("candidate,votes,Notes\nAsh,538,dropped out\nElm,412,\n", "row-status"),
        ("candidate,Votes (thousands)\nAsh,538\nElm,412\n", "not-a-number"),
        ("Ann Ash - 1204 votes\nEd Elm - 987 votes\nIda Oak - 131 votes\n", "reading"),
        ("station,Ash,Elm\n101,431,302\n102,211,468\n102 (repeat),274,351\n", "parts-overlap"),
        (
            "place,Ash,Elm\nOakton,612,803\nCastle,204,281\nHarbour,187,263\nMill,221,259\nCross,296,174\n",
            "station-is-total",
        ),
        ("station,registered,Ash,Elm\n1,1100,431,402\n2,1400,0,0\n", "figure-missing"),
        ("station,issued,Ash,Elm\n1,740,431,302\n2,560,218,536\n", "voters-differ"),
        ("station,team,Ash,Elm\n1,red,41,23\n2,red,37,29\n1,blue,40,23\n2,blue,37,28\n", "several-votes"),
    ] {
        let error = import(text).read_or_ask().err().unwrap_or_else(|| panic!("counted:\n{text}"));
        assert_eq!(error.questions()[0].check.code(), code, "{text}");
    }
}

#[test]
fn repeats_are_found_under_any_header() {
    let text = ballots("ImageID,choice", "IMG_#.tif,@") + "IMG_1.tif,Elm\n";
    assert!(import(&text).read().unwrap().outcomes().is_err());
}

#[test]
fn first_answer_is_the_likeliest_and_says_what_it_counts() {
    let unnamed = import("Ash,Elm,Oak\n431,202,41\n377,239,37\n");
    let first = &question(&unnamed).answers[0];
    assert!(first.meaning.to_string().ends_with("counts 2 of 2 rows, for “Ash”, “Elm”, “Oak”"), "{}", first.meaning);
    assert_eq!(votes(&unnamed.clone().answer(first)), "Ash 808, Elm 441, Oak 78");
    let figures = import(&ballots("member,choice,Shoes", "m#,@,#7"));
    assert_eq!(votes(&figures.clone().answer(&question(&figures).answers[0])), "Ash 7, Elm 5");
}

#[test]
fn totals_in_exponent_notation_are_not_ballots() {
    question(&import(&ballots("station,candidate,votes", "S#,@,1.#1E+03")));
}

#[test]
fn a_line_without_a_time_is_no_blank_ballot() {
    let text = ballots("Timestamp,Who should chair?", "1999/01/10 10:#:00,@") + "```\n";
    assert_eq!(question(&import(&text)).check.code(), "row-status");
}

#[test]
fn resaved_totals_have_the_same_votes() {
    let rows = "1,101,900,300,200,9\n2,102,800,251,180,13\n3,103,700,122,140,1";
    for text in [
        format!("No,Station,Registered,Ash,Elm,Invalid\n{rows}"),
        format!("No,Station,Registered,Ash,Elm,Invalid\n-,,-,-,-,-\n1,2,3,4,5,6\n{rows}\n"),
        format!(
            "No,Station,Registered,Ash,Elm,Invalid,Remarks\n1,2,3,4,5,6,seen\n{},seen\n",
            rows.replace('\n', ",seen\n")
        ),
        "Invalid,Elm,Ash,Registered,Station\n5,4,3,2,1\n9,200,300,900,101\n13,320,373,800,102\n".to_owned(),
    ] {
        assert_eq!(votes(&import(&text)), "Ash 673, Elm 520", "{text}");
    }
    let damaged = format!("No,Station,Registered,Ash,Elm,Invalid\nn/a,2,3,4,5,6\n{rows}\n");
    assert_eq!(question(&import(&damaged)).check.code(), "reading");
}

#[test]
fn a_decomposed_accent_names_the_same_station() {
    let text = ballots("ballot,station,choice", "#,Caf\u{e9},@").replacen('\u{e9}', "e\u{301}", 1);
    assert_eq!(import(&text).read().unwrap().loaded().counts[0].stations.len(), 1);
}

#[test]
fn qualtrics_header_survives_a_line_of_spaces_and_an_added_column() {
    let header = "ResponseId,Q1,Remarks\nResponse ID,Chair,seen\n  \nImportId,ImportId,seen";
    assert_eq!(votes(&import(&ballots(header, "R_#,@,seen"))), "Ash 7, Elm 5");
}

#[test]
fn a_table_that_repeats_one_station_without_end_is_refused() {
    let rows = (0..100_002).fold("station,Ash,Elm\n".to_owned(), |mut text, row| {
        writeln!(text, "1,{},{}", 300 + row * 37 % 211, 100 + row * 53 % 197).unwrap();
        text
    });
    let error = import(&rows).read().unwrap_err().to_string();
    assert!(error.contains("more than 100000 rows"), "{error}");
}
