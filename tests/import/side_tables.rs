//! The ballot paper, the voters and the members of the commission.

use super::election::{CLUB, Election, LISTS, PRESIDENT, ballots, choice, numbered, rows};

#[test]
fn candidates_can_be_typed_without_against_all() {
    let votes = [("Ash", 6), ("Elm", 3), ("Against all", 2), ("against all", 1)];
    let election = Election::new(&["--kind=president", "--date=2022-11-20"], &ballots(&votes));
    assert_eq!(election.votes(&["--candidates=Ash, Elm,Oak", "--strict"]), "Against all 3, Ash 6, Elm 3, Oak 0");
    election.assert_asks(&["--candidates=names.csv"], "names.csv");
    let election = Election::new(&PRESIDENT, "candidate;votes\nAsh, A.;60\nElm, E.;30\n");
    assert_eq!(election.votes(&["--candidates=Ash, A.; Elm, E."]), "Ash, A. 60, Elm, E. 30");
    election.assert_asks(&["--candidates=Ash,Elm"], "Ash, A.=Ash");
}

#[test]
fn unknown_names_are_reported_together() {
    let names = ["Ash", "Elm", "Box", "Fir", "Ivy", "Oak", "Rue", "Yew", "Pine", "Teak"];
    let totals: Vec<String> = names.iter().zip(20..).map(|(name, votes)| format!("{name},{votes}\n")).collect();
    for table in [ballots(&names.map(|name| (name, 5))), format!("candidate,votes\n{}", totals.concat())] {
        let asked = Election::new(&PRESIDENT, &table).assert_asks(&["--candidates=Ash,Elm"], "@ask-not-on-ballot()");
        assert_eq!(asked.matches("What is").count(), 8, "{asked}");
    }
}

const MAJILIS: [&str; 2] = ["--kind=majilis", "--date=1999-10-10"];

#[test]
fn ballot_paper_identifies_choice_column() {
    let ballots = rows(0..30, |at| format!("{at},{}", [1, 1, 2][at % 3]));
    let election = Election::new(&LISTS, &format!("ballot,code\n{ballots}"))
        .and("--candidates=c.csv", "code,name\n1,Hill\n2,Lake\n");
    assert_eq!(election.votes(&[]), "Hill 20, Lake 10");
}

#[test]
fn both_votes_share_voter_table() {
    let candidates =
        "constituency,station,candidate,votes\n1,101,Ash,307\n1,101,Elm,111\n2,201,Fir,321\n2,201,Oak,185\n";
    let election = Election::new(&MAJILIS, candidates)
        .and("b.csv", "station,party,votes\n101,Reds,260\n101,Blues,150\n201,Reds,289\n201,Blues,182\n")
        .and("--voters=v.csv", "station,voters\n101,800\n201,807\nSecretary: A. Kim,\n");
    let output = election.certify(&[]).run.output();
    assert!(output.contains("1,607"), "{output}");
}

#[test]
fn damaged_side_table_blocks() {
    for (option, table, text) in [
        ("--voters=s.csv", "station,voters\n1,900\n2,800\n3,700\nTotal,2500\n", "line 5"),
        ("--voters=s.csv", "station,voters\n1,900\n2,800\n3,700,200\n", "s.csv:4"),
        ("--candidates=s.csv", "name\nAsh\nElm\n\"Fir\nOak\n", "s.csv:4"),
        ("--candidates=s.csv", "name\nAsh\nElm\n#REF!\n", "line 4"),
    ] {
        Election::new(&PRESIDENT, "station,Ash,Elm\n1,300,200\n2,280,190\n3,250,170\n")
            .and(option, table)
            .assert_stops(&[], text);
    }
}

#[test]
fn side_table_cell_is_parsed_or_rejected() {
    let election = || Election::new(&PRESIDENT, "station,Ash,Elm\n11,1340,221\n12,1305,240\n");
    let voters = "station,name,voters\n11,School,\"3,860\"\n12,Library,\"3,607\"\n";
    assert!(election().and("--voters=v.csv", voters).certify(&[]).run.stdout.contains("7,467"));
    election().and("--candidates=c.csv", "name,withdrawn\nAsh,died\nElm,\n").assert_stops(&[], "line 2");
}

#[test]
fn last_voter_of_long_file_is_checked_against_roll() {
    let address = |at| format!("{at:0>200}@example.org");
    let ballots = rows(0..6001, |at| format!("{},{}", address(at), choice(at)));
    Election::new(&PRESIDENT, &format!("voter,choice\n{ballots}"))
        .and("--voters=roll.csv", &format!("voter\n{}", rows(0..6000, address)))
        .assert_stops(&[], "@ask-voters-off-roll()");
}

#[test]
fn codes_map_to_names_and_stay_distinct() {
    let rows = numbered("candidate_id", &[(3, "1"), (2, "2.0"), (4, "3")]);
    let election = Election::with_files(&[("b.csv", &rows), ("c.csv", "id,name\n1,Ann Ash\n2,Ann Ash\n3,Ben Beech\n")]);
    election.expect_exit(
        0,
        &["b.csv --candidates c.csv", &CLUB.join(" ")],
        &["@headline-elected(option=Ben Beech)", "Ann Ash (1)", "Ann Ash (2)"],
    );
    let election = Election::with_ballots(&numbered(
        "candidate_id,candidate",
        &[(3, "41,Ann Ash"), (2, "42,Ann Ash"), (4, "43,Ben Beech")],
    ));
    election.suggested_options(&["b.csv", &PRESIDENT.join(" ")], &["“candidate_id”"]);
    let by_codes = "b.csv --column=choice=candidate_id --column=none=candidate";
    election.expect_exit(0, &[by_codes, &PRESIDENT.join(" ")], &["@headline-runoff(options=43 and 41)"]);
    let election =
        Election::with_ballots(&numbered("candidate_id,candidate", &[(3, "41,Ann Ash"), (4, "43,Ben Beech")]));
    election.expect_exit(0, &["b.csv", &PRESIDENT.join(" ")], &["@headline-president(option=Ben Beech)"]);
}

#[test]
fn places_match_across_alphabets_and_all_voter_rows_are_used() {
    let rows = numbered(
        "region,candidate",
        &[
            (3, "Kostanay,Ash"),
            (2, "KOSTANAY,Ash"),
            (2, "Kostanay,Beech"),
            (5, "Mangystau,Cole"),
            (1, "Mangystau,Dale"),
        ],
    );
    let table = |more: &str| {
        Election::with_files(&[("b.csv", &rows), ("v.csv", &format!("region,electors\nMangystau,8\n{more}"))])
    };
    let senate = ["b.csv --voters v.csv --kind=senate --date=1999-09-17"];
    table("Kostanay,10\n").assert_no_warning(&senate, &["Kostanay 10 7 0 70.00% @text-elected(option=Ash)"]);
    table("Kostanay,10\nPavlodar,9\n").suggested_options(&senate, &["@voters-without-ballots(names=“Pavlodar”)"]);
    table("Kostanay,10\nkostanay,10\n").suggested_options(&senate, &["@voters-row-duplicate()"]);
    table("Kostanay,6\n").suggested_options(&senate, &["@place-ballots-exceed-voters(ballots=7, voters=6)"]);
}

#[test]
fn withdrawal_after_vote_has_no_effect() {
    let rows = numbered("choice", &[(4, "Ash"), (2, "Birch"), (1, "Cedar")]);
    for (day, outcome) in
        [("1999-01-05", "@headline-runoff(options=Birch and Cedar)"), ("15.01.1999", "@headline-president(option=Ash)")]
    {
        let listed = format!("name,withdrawn\nAsh,{day}\nBirch,\nCedar,\n");
        Election::with_files(&[("b.csv", &rows), ("c.csv", &listed)]).expect_exit(
            0,
            &["b.csv --candidates c.csv", &PRESIDENT.join(" ")],
            &[outcome],
        );
    }
}

#[test]
fn roll_gives_electorate_and_detects_ineligible_voters() {
    let election = Election::with_files(&[
        ("b.csv", "voter_id,answer\n11,yes\n12,no\n13,no\n77,yes\n78,yes\n"),
        ("roll.csv", "voter_id\n11\n12\n13\n14\n15\n"),
    ]);
    let referendum = "b.csv --voters roll.csv --kind=referendum --date=2003-06-01";
    let answers = election.suggested_options(&[referendum], &["@ask-voters-off-roll(rows=2)"]);
    election.expect_exit(0, &[referendum, &answers[0].replace('\'', "")], &["@outcome-not-adopted-for()", "3 of 5"]);
    assert!(!election.read("o/report.html").contains("“77”"));
}

#[test]
fn member_table_is_read_by_header() {
    let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIClzL7NpoO2iXXg9yMxr9Mwz1+KQAB606tmw4fvhIhzb";
    let election = Election::with_files(&[
        ("b.csv", &numbered("choice", &[(3, "Ash"), (1, "Beech")])),
        ("m.csv", "sep=;\nname;role;key\nA. Alder;chairperson;chair.pub\n"),
        ("chair.pub", key),
    ]);
    election.expect_exit(0, &["b.csv --commission m.csv", &PRESIDENT.join(" ")], &[]);
    let election = election.read("o-election/election.toml");
    assert!(election.contains("key = \"ssh-") && !election.contains("sep="), "{election}");
}
