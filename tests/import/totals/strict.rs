//! `--strict` ends with one command that states all that was proposed.

use super::paper::ballots;
use super::{Election, PRESIDENT};

#[test]
fn the_command_that_strict_prints_gives_the_same_votes() {
    for table in [
        &ballots(&[("7,Ash,S1", 30), ("8,Ash,S2", 22), ("7,Elm,S2", 10), ("8,Elm,S1", 20)])
            .replace("choice", "booth,voted for,scanner"),
        "Booth,Enrolled,Ash,Elm,Spoilt papers\n7,90,30,10,1\n8,80,22,20,2\nTotal,170,52,30,3\n",
        "УИК;ФИО;Голосов\n7;Ash;30\n7;Elm;10\n8;Ash;22\n8;Elm;20\n",
        "Line,Figure\nPrecinct,7\nNumber of voters on the list,170\nInvalid ballots,3\nAsh,52\nElm,30\n",
    ] {
        let election = Election::of(&PRESIDENT, table);
        let said = election.asks(&["--strict"], "state it: saylau certify");
        let added = said.lines().last().unwrap().split_once("--out ").unwrap().1.split_once(" --").unwrap().1;
        let options = format!("--strict --{}", added.replace(['\'', '"'], ""));
        assert_eq!(election.certify(&options.split(' ').collect::<Vec<_>>()).votes, "Ash 52, Elm 30", "{said}");
    }
}
