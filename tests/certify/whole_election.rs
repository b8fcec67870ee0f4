//! Tests that the suggested commands complete an election without manual edits to `election.toml`.

use std::fs;

use saylau_testing::Like;

use super::{Workdir, numbered, outcome};
use crate::program::{Run, fixtures};

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const FIRST: &str = "candidate,votes\nAsh,45\nElm,35\nFir,20\n";

impl Workdir {
    /// Runs the last command that `run` suggested, substituting `words` for its placeholders.
    #[track_caller]
    fn follow(&self, run: &Run, words: &[(&str, &str)], more: &[&str]) -> Run {
        let output = format!("{}{}", run.stderr, run.stdout);
        let (_, command) = output.rsplit_once("saylau certify ").unwrap_or_else(|| panic!("no command in {output}"));
        let typed: Vec<&str> = (command.lines().next().unwrap().split(' '))
            .map(|word| words.iter().find(|(placeholder, _)| *placeholder == word).map_or(word, |(_, meant)| *meant))
            .collect();
        self.run(&format!("certify {}", typed.join(" ")), more)
    }
}

#[track_caller]
fn assert_exit(run: &Run, code: i32, expected: &str) {
    let all = run.output();
    assert!(run.code == Some(code) && all.contains_like(expected), "{:?}: {all}", run.code);
}

#[test]
fn tie_correction_and_runoff_lead_to_signed_result() {
    let dir = Workdir::new();
    let commission = fixtures().join("oddities/a-commission-of-seven");
    let members = fs::read_to_string(commission.join("election.toml")).unwrap();
    let public = members.split('"').find(|text| text.starts_with("ssh-ed25519")).unwrap();
    dir.save("chair", fs::read(commission.join("keys/aigul")).unwrap()).save("chair.pub", public);
    dir.save("members.csv", "name,role,key\nA. Abenova,chairperson,chair.pub\n");
    dir.save("a.csv", "station,Ash,Elm,Fir,invalid\n11,25,10,20,3\n12,15,20,10,2\n");
    dir.save(
        "b.csv",
        numbered("ballot,station,choice", &[("11,Ash", 30), ("11,Fir", 22), ("12,Ash", 18), ("12,Fir", 30)]),
    );
    let tie = dir.run(&format!("certify a.csv {PRESIDENT} --commission members.csv"), &[]);
    assert_exit(&tie, 3, "@draw-lot-runoff(names=Elm; Fir)");
    let drawn = dir.follow(&tie, &[("NAME", "Fir")], &["--decided-on", "2005-12-06"]);
    assert_exit(&drawn, 0, "@headline-runoff(options=Ash and Fir)\n@stand-lot(options=Elm and Fir)");
    dir.save(
        "c.csv",
        "date,author,reason,contest,station,figure,old,new\n2005-12-07,Commission,recount,contest,11,Ash,25,27\n",
    );
    let corrected = dir.run("certify a-election --corrections c.csv", &[]);
    assert_exit(&corrected, 0, "Ash 42 ");
    let before = dir.read("a-election/election.toml");
    assert_exit(
        &dir.follow(&corrected, &[("FILE", "a.csv"), ("DAY", "2005-12-18")], &[]),
        2,
        "@hint-wrong-runoff-files()",
    );
    assert_eq!(dir.read("a-election/election.toml"), before);
    for signed in [&[][..], &["--key", "chair"]] {
        let runoff = dir.follow(&corrected, &[("FILE", "b.csv"), ("DAY", "2005-12-18")], signed);
        assert_exit(&runoff, 0, "@headline-president(option=Fir)");
    }
    dir.stdout("verify a-result-runoff --inputs a-election --commission members.csv --require-signatures");
    let record = dir.read("a-result-runoff/record.json");
    for kept in ["recount", "2005-12-06", "A. Abenova", "[42,30,30]"] {
        assert!(record.contains(kept), "{kept}");
    }
    assert_eq!(dir.names(), "a-election a-result a-result-runoff a.csv b.csv c.csv chair chair.pub members.csv");
}

#[test]
fn folder_accepts_partial_runoff_and_rejects_other_election() {
    let dir = Workdir::new();
    dir.save("a.csv", "constituency,candidate,votes\n7,Ash,45\n7,Elm,35\n7,Fir,20\n8,Oak,70\n8,Yew,30\n");
    dir.save("b.csv", "candidate,votes\nAsh,48\nElm,52\n").save("c.csv", "candidate,votes\nAsh,58\nElm,52\n");
    let first = dir.run("certify a.csv --kind majilis --date 2004-09-19", &[]);
    assert_exit(&dir.follow(&first, &[("FILE", "b.csv"), ("DAY", "2004-10-03")], &[]), 0, "@text-elected(option=Elm)");
    assert_exit(&dir.follow(&first, &[("FILE", "c.csv"), ("DAY", "2004-10-03")], &[]), 2, "@ask-already-counted()");
    assert_exit(&dir.run("certify a-election --kind president", &[]), 2, "@folder-with-options()");
    dir.stdout("verify a-result --inputs a-election");
}

#[test]
fn next_candidate_replaces_withdrawn_one() {
    let dir = Workdir::new();
    dir.save("a.csv", FIRST).save("b.csv", "candidate,votes\nAsh,48\nFir,52\n");
    dir.save("list.csv", "name,status\nAsh,\nElm,withdrew before the runoff\nFir,\n");
    let line = format!("a.csv {PRESIDENT} --second-round b.csv --second-date 2005-12-18");
    assert!(dir.certify_error(&line, 2).contains("--withdrawn Elm"));
    for option in ["--withdrawn=Elm", "--candidates=list.csv"] {
        let expected = [
            outcome(&[("Ash", 45), ("Elm", 35), ("Fir", 20)], "runoff", &["Ash", "Elm"]),
            outcome(&[("Ash", 48), ("Fir", 52)], "elected", &["Fir"]),
        ];
        assert_eq!(dir.certify(&line, &[option]), expected.into());
    }
}

#[test]
fn vote_can_be_unanimous() {
    for second in ["candidate,votes\nElm,60\n".to_owned(), numbered("ballot,choice", &[("Elm", 60)])] {
        let dir = Workdir::new();
        dir.save("a.csv", FIRST).save("b.csv", second).save("list.csv", "name\nAsh\nElm\n");
        let elected = outcome(&[("Ash", 0), ("Elm", 60)], "elected", &["Elm"]);
        assert!(
            dir.certify(&format!("a.csv {PRESIDENT} --second-round b.csv --second-date 2005-12-18"), &[])
                .contains(&elected)
        );
        dir.remove_result();
        assert_eq!(
            dir.certify(&format!("b.csv {PRESIDENT} --round 2 --candidates list.csv"), &["--missing=zero"]),
            [elected].into()
        );
    }
    let dir = Workdir::new();
    let found = dir
        .save("a.csv", "option,votes\nYes,50\n")
        .certify("a.csv --kind referendum --date 2004-09-19 --voters 60", &[]);
    assert_eq!(found, [outcome(&[("Yes", 50), ("No", 0)], "adopted", &[])].into());
}

#[test]
fn sole_candidate_needs_acceptance_and_is_voted_for_or_against() {
    let ballots = numbered("ballot,choice", &[("Ash", 40), ("against all", 57)]);
    for table in [
        "station,Ash,against all,invalid\n31,22,30,1\n32,18,27,2\n",
        "choice,votes\nAsh,40\nagainst all,57\n",
        &ballots,
    ] {
        let dir = Workdir::new();
        dir.save("a.csv", table);
        let alone = dir.run("certify a.csv --kind president --date 2022-11-20 --out out", &[]);
        assert_exit(&alone, 3, "--accept one-candidate");
        assert_exit(&dir.follow(&alone, &[("TEXT", "held")], &[]), 0, "Ash 40 ");
        assert!(dir.read("out/record.json").contains("\"kind\":\"not-elected\""));
    }
}

#[test]
fn candidate_table_gives_withdrawals_registration_and_list_length() {
    let ballots = |rows: &[(&str, usize)]| numbered("ballot,choice", rows);
    for table in
        ["candidate,votes\nAsh,55\nElm,35\nFir,10\n".to_owned(), ballots(&[("Ash", 55), ("Elm", 35), ("Fir", 10)])]
    {
        let dir = Workdir::new();
        dir.save("a.csv", table).save("list.csv", "ФИО;Выбыл\nAsh;да\nElm;нет\nFir;\n");
        let (_, kind, named) =
            dir.certify(&format!("a.csv {PRESIDENT} --candidates list.csv"), &[]).pop_first().unwrap();
        assert!(kind == "runoff" && !named.contains_key("Ash"), "{kind} {named:?}");
    }
    // Ten seats: 5.5 and 4.5, and the equal remainders go to the list that was registered earlier.
    for table in ["party,votes\nAltyn,55\nDala,45\n".to_owned(), ballots(&[("Altyn", 55), ("Dala", 45)])] {
        let dir = Workdir::new();
        dir.save("a.csv", table)
            .save("list.csv", "party,registered,candidates\nAltyn,02.08.2004,4\nDala,30.07.2004,9\n");
        let tie = dir.run("certify a.csv --kind majilis-list --date 2004-09-19 --out out", &[]);
        assert_exit(&tie, 3, "--candidates FILE");
        assert_exit(&dir.follow(&tie, &[("FILE", "list.csv")], &[]), 0, "");
        let record = dir.read("out/record.json");
        assert!(
            record.contains(r#"{"option":"Altyn","seats":5,"vacant":1}"#)
                && record.contains(r#""option":"Dala","seats":5"#),
            "{record}"
        );
    }
}

#[test]
fn senate_quorum_uses_electors_present() {
    // 20 electors vote. That is a quorum if 30 are present, but not if all 40 are.
    let line = "a.csv --kind senate --date 2011-08-19";
    let rows = |present: usize| {
        let row = |at: usize| format!("E{at},Aktobe,{}\n", if at < present { "yes" } else { "no" });
        format!("elector,region,present\n{}", (0..40).map(row).collect::<Vec<_>>().concat())
    };
    let (totals, ballots) = (
        "candidate,votes\nAsh,14\nElm,6\n".to_owned(),
        numbered("ballot,region,choice", &[("Aktobe,Ash", 14), ("Aktobe,Elm", 6)]),
    );
    for (present, kind, named) in [(30, "elected", &["Ash"][..]), (40, "not-valid", &[])] {
        let (table, number) =
            (format!("region,electors,present\nAktobe,40,{present}\n"), format!("--voters 40 --present {present}"));
        for (votes, voters, option) in [
            (&ballots, rows(present), "--voters v.csv"),
            (&totals, rows(present), "--voters v.csv"),
            (&ballots, table.clone(), "--voters v.csv"),
            (&totals, table.clone(), "--voters v.csv"),
            (&totals, String::new(), &number),
        ] {
            let dir = Workdir::new();
            let found = dir.save("a.csv", votes).save("v.csv", voters).certify(&format!("{line} {option}"), &[]);
            assert_eq!(found, [outcome(&[("Ash", 14), ("Elm", 6)], kind, named)].into(), "{option}: {votes}");
        }
    }
    let dir = Workdir::new();
    let unstated = dir.save("a.csv", &totals).run(&format!("certify {line} --voters 40"), &[]);
    assert_exit(&dir.follow(&unstated, &[("N", "30")], &[]), 0, "@headline-elected(option=Ash)");
}

#[test]
fn questions_with_identical_answers_stay_separate() {
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,question 1,question 2", &[("yes,yes", 19), ("no,no", 18), ("yes,spoilt", 3)]));
    let expected =
        [outcome(&[("yes", 22), ("no", 18)], "adopted", &[]), outcome(&[("yes", 19), ("no", 18)], "not-adopted", &[])];
    assert_eq!(dir.certify("a.csv --kind referendum --date 2004-09-19 --voters 60", &[]), expected.into());
}
