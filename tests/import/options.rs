//! Tests the options that select rows and names, and errors in them.

use super::election::{CLUB, Election, LISTS, MAJORITY, PRESIDENT, SENATE, SHARES, ballots, numbered};

#[test]
fn option_error_names_option() {
    let table = "station,Ash,Elm,Fir\n1,10,9,8\n2,7,6,5\n";
    let ballots = "ballot,choice\n1,Ash\n2,Ash\n3,Elm\n";
    let runoff =
        |first| Election::new(&PRESIDENT, first).and("--second-round=b.csv", "station,Ash,Elm\n1,14,9\n2,9,8\n");
    let listed = Election::new(&LISTS, ballots).and("--candidates=c.csv", "name,registered\nAsh,0\nElm,1\n");
    for (election, options, text) in [
        (
            runoff(table),
            &["--second-date=1998-12-01"][..],
            "@second-date-too-early(second=1998-12-01, first=1999-01-10)",
        ),
        (runoff("station,Ash,Elm\n1,10,2\n2,7,1\n"), &["--second-date=1999-01-24"], "@no-runoff-due()"),
        (Election::new(&SHARES, table), &["--threshold=120"], "`--threshold 120`: @share-exceeds-whole()"),
        (Election::new(&MAJORITY, ballots), &["--threshold=half"], "`--threshold half`: "),
        (Election::new(&[LISTS[0], "--date=2027-01-10"], ballots), &[], "@hint-kurultai-or-law()"),
        (
            Election::new(&SENATE, ballots),
            &["--voters=10", "--present=12"],
            "`--present 12`: @present-exceeds-electors(present=12)",
        ),
        (Election::new(&PRESIDENT, ballots), &["--title= "], "`--title "),
        (Election::new(&PRESIDENT, ballots), &["--id="], "`--id "),
        (Election::new(&PRESIDENT, ballots), &["--same=Ash=Elm", "--same=Elm=Ash"], "`--same "),
        (listed, &[], "c.csv: @registration-zero()"),
    ] {
        let output = election.assert_asks(options, text);
        assert!(!output.contains("election.toml"), "{output}");
    }
}

#[test]
fn name_options_apply_to_rows_and_columns() {
    let long = "station,candidate,votes\n1,Ash,310\n1,Elm,335\n1,Torn,4\n1,invalid,3\n2,Ash,301\n2,Elm,327\n2,Torn,6\n2,invalid,1\n";
    for table in [long, "station,Ash,Elm,Torn,invalid\n1,310,335,4,3\n2,301,327,6,1\n"] {
        let election = Election::new(&PRESIDENT, table);
        assert_eq!(election.votes(&["--invalid=Torn", "--same=Ash=Ann Ash"]), "Ann Ash 611, Elm 662");
        election.assert_asks(&["--invalid=Torn", "--invalid=Tron"], "@row-or-column-unknown()");
        election.assert_asks(&["--invalid=Torn", "--same=Oak=Ash"], "@row-or-column-unknown()");
        let closed = election.and("--candidates=list.csv", "candidate\nAsh\nElm\n");
        assert_eq!(closed.votes(&["--invalid=Torn"]), "Ash 611, Elm 662");
        closed.assert_asks(&[], "“Torn”");
    }
    Election::new(&PRESIDENT, long).assert_asks(&["--invalid=Torn", "--keep=last"], "@keep-needs-voter-column()");
}

#[test]
fn loser_keeps_first_round_votes() {
    let round = |ash, elm, oak| ballots(&[("Ash", ash), ("Elm", elm), ("Oak", oak)]);
    let election = Election::new(&PRESIDENT, &round(18, 16, 4)).and("runoff.csv", &round(14, 18, 2));
    let options =
        ["--candidates=Ash,Elm,Oak", "--second-round=runoff.csv", "--second-date=1999-01-24", "--invalid=Oak"];
    assert_eq!(election.votes(&options), "Ash 32, Elm 34, Oak 4");
}

#[test]
fn unmatched_filter_fails_and_ballot_can_be_skipped_by_number() {
    let election = Election::with_ballots(&numbered("choice,box", &[(4, "Ash,a"), (5, "Beech,b")]));
    election.suggested_options(&["b.csv", &PRESIDENT.join(" "), "--skip=box=c"], &["@filter-value-not-found()", "“b”"]);
    election.suggested_options(&["b.csv", &PRESIDENT.join(" "), "--only=urn=a"], &["@column-name-unknown(name=urn)"]);
    election.expect_exit(
        0,
        &["b.csv", &PRESIDENT.join(" "), "--skip=ballot=8 --skip=ballot=9"],
        &["@headline-president(option=Ash)"],
    );
}

#[test]
fn overlapping_exports_are_deduplicated_on_request() {
    let election = Election::with_ballots("ballot,choice\n1,Ash\n2,Ash\n3,Ash\n4,Beech\n5,Beech\n4,Beech\n5,Beech\n");
    election.expect_exit(3, &["b.csv", &PRESIDENT.join(" ")], &["ballot-repeated"]);
    election.expect_exit(0, &["b.csv --keep first", &PRESIDENT.join(" ")], &["@headline-president(option=Ash)"]);
}

#[test]
fn last_ballot_of_reordered_sheet_goes_by_its_time_or_is_asked_about() {
    let rows = "Timestamp,Email,Chair\n2024-06-09 10:00,a@x.org,Ash\n2024-06-09 09:00,a@x.org,Beech\n2024-06-09 11:00,b@x.org,Ash\n2024-06-09 09:30,b@x.org,Beech\n";
    let options = ["b.csv --keep=last --confirm=other-day", &CLUB.join(" ")];
    Election::with_ballots(rows).expect_exit(0, &options, &["@headline-elected(option=Ash)"]);
    Election::with_ballots(&rows.replace("2024-06-09 ", "")).suggested_options(&options, &["@ask-row-order()"]);
}
