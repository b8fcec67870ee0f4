//! Tests that a named law or rule applies on any date.

use saylau_testing::Like;

use super::election::{DEPUTIES, Election, MAJORITY, PRESIDENT, choice, numbered, rows};

const PARTIES: &str = "party,votes\nRiver,5130\nHill,3020\nLake,1250\nMarsh,600\n";

const SITTING: &str = "candidate,votes\nAsh,35\nElm,14\ninvalid,2\n";

#[test]
fn law_of_1998_applies_on_any_date_and_is_stored() {
    for (kind, table, outcome) in [
        ("majilis", PARTIES, "@headline-seats(option=River, seats=6, all=10)"),
        ("majilis-list --seats=10", PARTIES, "Marsh @then-out(votes=100)"),
        ("majilis-constituency", "candidate,votes\nAsh,40\nElm,35\nOak,25\n", "runoff"),
        ("senate --voters=102", SITTING, "@headline-no-quorum()"),
        ("president", SITTING, "@headline-president(option=Ash)"),
    ] {
        let (election, options) = (Election::new(&[], table), format!("a.csv --kind={kind} --law=1998"));
        election.assert_prints(&format!("tally {options}"), outcome);
        election.assert_prints(&format!("bench {options} --date=2026-12-28 --rounds=1"), "certified result");
        election.assert_prints(&format!("init {options} --date=2026-12-28 --out=folder"), "election.toml");
        assert!(!election.assert_prints("certify folder --out=result", outcome).contains("warning"), "{kind}");
        election.assert_prints("verify result --inputs=folder", "verified");
        let page = std::fs::read_to_string(election.folder.path().join("result/report.html")).unwrap();
        assert!(!page.contains("Kurultai"), "{kind}");
    }
}

#[test]
fn date_under_other_law_suggests_law_of_1998() {
    let election = Election::new(&[], PARTIES);
    election.assert_prints("tally a.csv --kind=majilis --date=2023-03-19", "@date-has-other-threshold(percent=5)");
    assert!(!election.assert_prints("tally a.csv --kind=majilis --date=2016-03-20", "River").contains("--law"));
    let today = election.certify(&["--kind=majilis", "--date=2026-12-28"]);
    assert!(
        today.run.stderr.contains_like("@date-elects-kurultai()") && !today.draft.contains("Majilis"),
        "{}",
        today.draft
    );
    election.assert_asks(&["--kind=majilis-list", "--date=2026-12-28"], "--law 1998");
    election.assert_asks(&["--kind=senate", "--voters=20000", "--date=2026-12-28"], "--law 1998");
}

#[test]
fn undated_count_invents_no_date() {
    let election =
        Election::new(&[], "date,candidate,votes\n2024-06-09,Ash,40\n2024-06-09,Elm,35\n2024-06-09,Oak,25\n")
            .and("b.csv", SITTING)
            .and("c.csv", "name,withdrawn\nAsh,2024-06-01\nElm,\nOak,\n");
    assert!(
        !election
            .assert_prints("tally a.csv --rule=majority --second-round=b.csv", "@headline-elected(option=Ash)")
            .contains("1998")
    );
    for option in ["--page=page.html", "--candidates=c.csv", "--second-round=b.csv --second-date=2024-06-23"] {
        assert!(election.run(&format!("tally a.csv --rule=majority {option}")).stderr.contains("--date"), "{option}");
    }
}

#[test]
fn quorum_works_with_every_rule_and_includes_spoilt_ballots() {
    let ranked = format!("rank 1,rank 2\n{}{}", "Ash,Elm\n".repeat(31), "Elm,Ash\n".repeat(20));
    for (rule, table, outcome) in [
        ("majority", SITTING, "@headline-elected(option=Ash)"),
        ("plurality --seats=1", SITTING, "@headline-elected(option=Ash)"),
        ("party-list --seats=7", SITTING, "@headline-seats(option=Ash, seats=5)"),
        ("question", "answer,votes\nYes,35\nNo,14\ninvalid,2\n", "dopted"),
        ("instant-runoff", &ranked, "@headline-elected(option=Ash)"),
    ] {
        for (quorum, voters, outcome) in
            [(">50", 101, outcome), (">50", 102, "@headline-no-quorum()"), ("1/2", 102, outcome)]
        {
            let election = Election::new(&[], table);
            election.assert_prints(
                &format!("certify a.csv --rule={rule} --quorum={quorum} --voters={voters} --date=2026-12-28 --out=r"),
                outcome,
            );
            election.assert_prints("verify r --inputs=r-election", "verified");
        }
    }
    Election::new(&MAJORITY, SITTING).assert_stops(&["--quorum=50"], "--voters");
    Election::new(&MAJORITY, SITTING).assert_asks(&["--quorum=half", "--voters=99"], "--quorum half");
    Election::new(&MAJORITY, SITTING).assert_asks(&["--quorum=0.5", "--voters=99"], "50 or 1/2");
    Election::new(&PRESIDENT, SITTING).assert_asks(&["--quorum=50"], "--rule");
}

#[test]
fn custom_rule_supports_several_runoffs() {
    let first = "constituency,candidate,votes\nNorth,Ash,41\nNorth,Elm,35\nNorth,Fir,24\nSouth,Oak,62\nSouth,Yew,38\nWest,Bay,30\nWest,Ivy,42\nWest,Rue,28\n";
    let second = "constituency,candidate,votes\nNorth,Ash,44\nNorth,Elm,47\nWest,Bay,39\nWest,Ivy,51\n";
    let election = |second: &str| Election::new(&MAJORITY, first).and("--second-round=b.csv", second);
    let options = ["--second-date=1999-01-24", "--expect=ballots=300"];
    assert_eq!(election(second).votes(&options), "Ash 85, Bay 69, Elm 82, Fir 24, Ivy 93, Oak 62, Rue 28, Yew 38");
    election(&second.replace("47", "4?")).assert_stops(&options, "b.csv");
}

#[test]
fn runoff_allows_zeros_for_eliminated_candidates() {
    let first = "constituency,station,Red,Blue,Green\n1,11,200,180,120\n2,21,150,140,210\n";
    for second in [
        "constituency,station,Red,Blue,Green\n1,11,220,240,0\n2,21,190,0,260\n",
        "constituency,station,candidate,votes\n1,11,Red,220\n1,11,Blue,240\n1,11,Green,0\n2,21,Red,190\n2,21,Blue,0\n2,21,Green,260\n",
    ] {
        let election = |second: &str| {
            Election::new(&[DEPUTIES[0], DEPUTIES[1], "--column=constituency=1"], first)
                .and("--second-round=b.csv", second)
        };
        assert_eq!(election(second).votes(&["--second-date=1999-10-24"]), "Blue 560, Green 590, Red 760");
        election(&second.replace(",0", ",1")).assert_asks(&["--second-date=1999-10-24"], "@ask-who-withdrew()");
    }
}

#[test]
fn rehearsal_keeps_law_and_rejects_ranked_ballots() {
    let election = Election::new(&[], PARTIES).and("b.csv", "rank 1,rank 2\nAsh,Elm\nAsh,Elm\nElm,Ash\n");
    election.assert_prints("init a.csv --kind=majilis --law=1998 --date=2026-12-28 --out=lists", "election.toml");
    election.assert_prints("generate lists --out=rehearsal", "10000 ballots");
    election.assert_prints("certify rehearsal", "@headline-seats(option=River, seats=6, all=10)");
    election.assert_prints("init b.csv --rule=instant-runoff --date=2026-12-28 --out=ranked", "election.toml");
    assert!(election.run("generate ranked --out=other").stderr.contains_like("@cannot-generate-ranked()"));
}

const TOTALS: &str = "station,registered,Ash,Elm,invalid\n11,900,340,221,6\n12,850,305,240,8\n";

#[test]
fn named_law_determines_contests() {
    let ballots = rows(0..24, |at| {
        format!("{at},{},{}", 1 + at / 12, if at < 12 { choice(at) } else { ["Oak", "Oak", "Fir"][at % 3] })
    });
    let election =
        Election::new(&["--kind=majilis", "--date=2016-03-20"], &format!("ballot,constituency,candidate\n{ballots}"));
    let output = election.certify(&["--law=1998"]).run.output();
    assert!(output.contains_like("@headline-deputies(decided=2, all=2)"), "{output}");
}

#[test]
fn rule_and_kind_conflict() {
    Election::new(&PRESIDENT, TOTALS).assert_stops(&["--rule=plurality"], "@option-unused-by-rule(option=--rule)");
}

#[test]
fn runoff_missing_stations_is_not_certified() {
    let first = numbered("station,choice", &[(4, "1,Ash"), (3, "1,Beech"), (2, "2,Cole"), (1, "2,Ash")]);
    let election = Election::with_files(&[
        ("b.csv", &first),
        ("r.csv", &numbered("station,choice", &[(2, "1,Ash"), (3, "1,Beech")])),
    ]);
    election.expect_exit(
        3,
        &["b.csv --second-round r.csv --second-date=1999-01-24", &PRESIDENT.join(" ")],
        &["@finding-runoff-lacks-station(station=2)"],
    );
}
