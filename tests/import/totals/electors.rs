//! The voters that a quorum needs, where they stand above or below the ballots.

use super::{Election, SENATE};

const REFERENDUM: [&str; 3] = ["--kind=referendum", "--date=2000-05-14", "--amends-constitution=no"];
const ASKED: &str = "add --voters";

/// Numbered ballots, with twelve for the first choice and eight for the second.
fn ballots(above: &str, [one, other]: [&str; 2], below: &str) -> String {
    let rows: Vec<_> = (1..=20).map(|at| format!("{at},{}\n", if at % 5 < 3 { one } else { other })).collect();
    format!("{above}Ballot,Choice\n{}{below}", rows.concat())
}

fn sitting(above: &str, below: &str) -> String {
    ballots(above, ["Ann Ash", "Bo Elm"], below)
}

#[track_caller]
fn assert_says(election: &Election, more: &[&str], text: &str) {
    let run = election.certify(more).run;
    assert!(run.code == Some(0) && run.stdout.contains(text), "{}", run.said());
}

#[test]
fn the_electors_may_stand_above_or_below_the_ballots() {
    for (electors, outcome) in [(39, "Ann Ash is elected"), (40, "No quorum")] {
        let line = format!("Число выборщиков по списку,{electors}\n");
        for table in [sitting(&format!("Senate\n{line}\n"), ""), sitting("", &format!("\n{line}"))] {
            let election = Election::of(&SENATE, &table);
            assert_says(&election, &[], outcome);
            election.finds(&[], "quorum rests on figures in the notes");
        }
    }
}

#[test]
fn each_region_has_its_own_electors() {
    let region = |electors: u64, names| ballots(&format!("Senate\nElectors,{electors}\n\n"), names, "");
    let files = [("Akmola.csv", region(30, ["Ann Ash", "Bo Elm"])), ("Aktobe.csv", region(50, ["Cy Oak", "Di Fir"]))];
    let election = Election::of_files(&SENATE, &files.each_ref().map(|(name, text)| (*name, text.as_str())));
    let said = election.certify(&[]).run.stdout;
    assert!(said.contains("Aktobe has no quorum") && said.contains("Ann Ash"), "{said}");
}

#[test]
fn the_voters_of_several_files_are_not_added_up() {
    let files = [("Box 1", 30, ["Yes", "No"]), ("Box 2", 30, ["No", "Yes"]), ("Box 3", 45, ["Yes", "invalid"])];
    let election = files.iter().fold(Election::of_files(&REFERENDUM, &[]), |election, (name, voters, choices)| {
        election.and(&format!("{name}.csv"), &ballots(&format!("Referendum\nVoters,{voters}\n\n"), *choices, ""))
    });
    election.asks(&[], ASKED);
}

#[test]
fn a_figure_that_may_not_be_that_of_all_voters_is_not_taken() {
    for (above, below) in [
        ("Electors,19\n", ""),
        ("Electors,30\nOn 9 June 1999 a further 12 voters came\n", ""),
        ("Electors,30\nLatecomers,12\n", ""),
        ("Electors,30,plus 12 on the supplementary list\n", ""),
        ("Из 200 выборщиков области на заседание прибыли:\nВыборщиков,22\n", ""),
        ("Electors,30\n", "\nДополнительно в список включено 30 человек\n"),
    ] {
        Election::of(&SENATE, &sitting(&format!("Senate\n{above}\n"), below)).asks(&[], ASKED);
    }
}

#[test]
fn around_totals_only_added_voters_are_a_doubt() {
    let totals = |note: &str| format!("{note}\nVoters on the list: 100\n\nQuestion,Yes,No\nAdopt the code,40,20\n");
    for title in ["Annual meeting of members 2000", "Дополнительные выборы 2000 года"] {
        assert_says(&Election::of(&REFERENDUM, &totals(title)), &[], "60 of 100");
    }
    let run = Election::of(&REFERENDUM, &totals("A further 30 voters were added to the list")).certify(&[]).run;
    assert!(!run.stdout.contains("is adopted"), "{}", run.said());
}

#[test]
fn the_option_overrules_the_file() {
    let election = Election::of(&SENATE, &sitting("Senate\nElectors,30\n\n", ""));
    assert_says(&election, &["--voters=40"], "No quorum");
    assert_eq!(election.certify(&["--strict"]).run.code, Some(2));
}

#[test]
fn the_electors_present_are_taken_too() {
    let table = sitting("Senate\nElectors,40\nElectors present,21\n\n", "");
    let election = Election::of(&["--kind=senate", "--date=2011-08-19"], &table);
    assert_says(&election, &[], "21 of 40");
}

#[test]
fn each_round_has_the_electors_of_its_file() {
    let first = sitting("Senate\nElectors,30\n\n", "21,Cy Oak\n22,Cy Oak\n23,Cy Oak\n24,Cy Oak\n");
    let second = ballots("Senate\nElectors,31\n\n", ["Bo Elm", "Ann Ash"], "");
    let election = Election::of(&SENATE, &first).and("--second-round=b.csv", &second);
    assert_says(&election, &["--second-date=1999-09-24"], "Bo Elm is elected");
}
