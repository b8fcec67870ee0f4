//! Tests that different answers stay different.

use super::election::{CLUB, Election, ballots, numbered};

const MOTION: [&str; 2] = ["--rule=question", "--date=2024-06-09"];

fn motion(answers: &[(&str, usize)]) -> Election {
    let quoted: Vec<(String, usize)> =
        answers.iter().map(|(answer, times)| (format!("\"{answer}\""), *times)).collect();
    Election::new(&MOTION, &ballots(&quoted.iter().map(|(answer, times)| (&answer[..], *times)).collect::<Vec<_>>()))
}

#[test]
fn answer_with_a_reservation_is_not_added_to_another() {
    for (one, other, opposite) in [
        ("Yes", "Yes, with changes", "No"),
        ("For", "Yes (if it is cheaper)", "Against"),
        ("Yes, option A", "Yes, option B", "No"),
        ("За", "За, с поправками", "Против"),
        ("No", "No, not this year", "Yes"),
    ] {
        let election = motion(&[(one, 2), (other, 3), (opposite, 4)]);
        election.assert_asks(&[], &format!("@ask-other-answer(written={other}, answer={one})"));
    }
}

#[test]
fn reservation_is_asked_about_in_every_layout() {
    for table in [
        "choice,votes\nYes,21\n\"Yes, with changes\",33\nNo,44\n",
        "voter,weight,answer\na@x.example,2.5,Yes\nb@x.example,3,\"Yes, with changes\"\nc@x.example,4,No\n",
    ] {
        Election::new(&MOTION, table).assert_asks(&[], "@ask-other-answer()");
        Election::new(&MOTION, table).assert_asks(&["--candidates=Yes,No"], "@ask-other-answer()");
    }
    let wide = Election::new(&MOTION, "station,Yes,\"Yes, with changes\",No\n1,21,33,44\n2,12,15,19\n");
    wide.assert_asks(&[], "[column-unexplained]");
    wide.assert_asks(&["--column=option=2-4"], "@ask-other-answer()");
}

#[test]
fn wordings_of_one_answer_are_added_up() {
    let election = motion(&[("Yes", 3), ("Yes, I agree", 1), ("Да", 1), ("No", 4)]);
    assert_eq!(election.votes(&[]), "No 4, Yes 5");
    let election = motion(&[("Yes, I approve the budget", 3), ("No, I do not", 2)]);
    assert_eq!(election.votes(&[]), "No, I do not 2, Yes, I approve the budget 3");
}

#[test]
fn stated_answer_is_added_and_stays_stated() {
    let table = numbered("answer", &[(2, "Yes"), (3, "\"Yes, with changes\""), (4, "No")]);
    let election = Election::with_ballots(&table);
    let first = ["certify", "b.csv", MOTION[0], MOTION[1], "--same=Yes, with changes=No", "--out=o"];
    assert_eq!(crate::program::saylau_in(&election.folder, first).code, Some(0));
    election.assert_prints("certify o-election --out again", "2 of 9");
}

#[test]
fn late_file_does_not_add_another_answer() {
    let file = |station: &str, yes: &str| format!("station,answer\n{station},{yes}\n{station},No\n{station},No\n");
    for (first, late) in [("Yes", "\"Yes, with changes\""), ("\"Yes, with changes\"", "Yes")] {
        let election = Election::with_files(&[("a.csv", &file("1", first)), ("b.csv", &file("2", late))]);
        election.expect_exit(0, &["a.csv", &MOTION.join(" ")], &[]);
        election.expect_exit(2, &["o-election b.csv"], &["[choice-unknown]"]);
    }
}

#[test]
fn signs_tell_answers_apart() {
    for [one, other] in
        [["Age <18", "Age >18"], ["Fee $100", "Fee €100"], ["Dues +5", "Dues -5"], ["Plan 🍎", "Plan 🍐"]]
    {
        let election = Election::new(&CLUB, &ballots(&[(one, 3), (other, 2), ("Later", 4)]));
        let result = election.certify(&["--confirm=names-alike", "--confirm=odd-name"]);
        assert!(result.votes.contains(&format!("{one} 3")), "{}{}", result.votes, result.run.stderr);
    }
}

#[test]
fn vote_against_all_with_a_proposal_is_another_answer() {
    let table = |other: &str| ballots(&[("Ann Ash", 4), ("None of the above", 3), (other, 2)]);
    Election::new(&CLUB, &table("\"None of the above, abolish the post\"")).assert_asks(&[], "@ask-other-answer()");
    assert_eq!(Election::new(&CLUB, &table("Against all")).votes(&[]), "Ann Ash 4, None of the above 5");
}

#[test]
fn column_of_no_among_candidates_is_counted_in_every_file() {
    let file = |station: u8| format!("station,Ann Ash,Bo Elm,No\n{station},4{station},25,35\n");
    let election = Election::new(&CLUB, &file(1));
    election.assert_asks(&[], "@ask-name-candidate(name=No)");
    assert_eq!(election.votes(&["--candidates=Ann Ash,Bo Elm,No"]), "Ann Ash 41, Bo Elm 25, No 35");

    let election = Election::with_files(&[("a.csv", &file(1)), ("b.csv", &file(2))]);
    election.expect_exit(0, &["a.csv --same No=No", &CLUB.join(" ")], &[]);
    election.assert_prints("tally o-election b.csv", "No 70");
}
