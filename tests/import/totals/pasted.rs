//! An offered answer works when it is pasted into a shell.

use std::process::Command;

use super::{CLUB, Election, PRESIDENT};
use crate::program::Run;

impl Election {
    /// Runs `command`, and then again with the first offered answer that begins with `option`.
    #[track_caller]
    fn pasted(&self, command: &str, option: &str) -> String {
        let asked = self.run(command).stderr;
        let line = asked.lines().map(str::trim_start).find(|line| line.starts_with(option));
        let answer = line.unwrap_or_else(|| panic!("{asked}")).split("    ").next().unwrap();
        let mut shell = Command::new("sh");
        shell.args(["-c", &format!("\"$0\" {command} {answer}"), env!("CARGO_BIN_EXE_saylau")]);
        let run = Run::from(shell.current_dir(&self.folder).env("LC_ALL", "C").output().unwrap());
        assert_eq!(run.code, Some(0), "{answer}: {}", run.said());
        run.said()
    }
}

fn tally(rule: &[&str]) -> String {
    format!("tally a.csv {}", rule.join(" "))
}

#[test]
fn an_answer_may_begin_with_a_dash() {
    let table =
        "- Town -,,,- Mail -,\nCandidate,Votes,,Candidate,Votes\nAnn Ash,30,,Ann Ash,14\nCy Oak,12,,Cy Oak,45\n";
    assert!(Election::of(&[], table).pasted(&tally(&CLUB), "--sheet").contains("Ann Ash is elected"));
}

#[test]
fn a_name_may_have_an_equals_sign() {
    let choices = [("Land = Life", 21), ("Open Road", 9), ("Land = Lfe", 1)];
    let names = choices.into_iter().flat_map(|(name, ballots)| vec![name; ballots]);
    let rows: Vec<String> = names.zip(1..).map(|(name, number)| format!("{number},{name}\n")).collect();
    let said = Election::of(&[], &format!("ballot,choice\n{}", rows.concat())).pasted(&tally(&CLUB), "--same");
    assert!(said.lines().any(|line| line.contains("Land = Life") && line.contains(" 22 ")), "{said}");
}

#[test]
fn an_offered_reading_of_a_repeated_row_is_taken() {
    let table = "Код пункта,Избирателей,Проголосовало,Недействительных,Абенов М.И.,Бекова С.А.,Ким Р.Т.\n\
                 21,800,505,5,40,70,390\n22,950,640,10,50,460,120\n23,900,590,8,32,240,310\n24,940,630,9,41,260,320\n\
                 25,720,420,4,26,180,210\n22,950,640,10,50,460,120\nВсего,5260,3425,46,239,1670,1470\n";
    let said =
        Election::of(&[], table).pasted(&format!("certify a.csv {} --out=o", PRESIDENT.join(" ")), "--reading 1");
    assert!(said.contains("1,350") && said.contains("1,210"), "{said}");
}

#[test]
fn the_reading_that_adds_up_rounds_does_so() {
    let table = "office,round,candidate,votes\nNorth,1,Ash,66\nNorth,1,Elm,25\nSouth,1,Fir,34\nSouth,1,Oak,29\n\
                 South,1,Yew,11\nSouth,2,Fir,36\nSouth,2,Oak,43\n";
    let said = Election::of(&[], table).pasted("tally a.csv", "--reading 2");
    assert!(said.lines().any(|line| line.contains("Oak") && line.trim_start().starts_with("72 ")), "{said}");
}

#[test]
fn a_difference_is_not_added_to_ballots_that_add_up_without_it() {
    let table = "secția,alegători care au participat la votare,\
                 diferența dintre buletinele primite și alegătorii care au participat la votare,\
                 buletine nevalabile,Dawn,Dusk,voturi valabil exprimate\n\
                 1,488,2,8,280,200,480\n2,395,0,4,201,190,391\n3,330,1,5,170,155,325\n4,575,0,9,330,236,566\n";
    Election::of(&super::SHARES, table).ends_in(&[], "Dawn wins 6", "Dawn 981, Dusk 781");
}
