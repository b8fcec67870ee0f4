//! Whatever `tally` adds up, a rule decides with the same figures, and nobody is elected while something is missing.

use std::fs;

use crate::program::{Run, saylau};

const PLURALITY: &[&str] = &["--date=2024-06-09", "--rule=plurality", "--seats=1"];

fn tally(text: impl AsRef<[u8]>, more: &[&str]) -> Run {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("results.csv");
    fs::write(&file, text).unwrap();
    saylau([&["tally", file.to_str().unwrap()], more].concat())
}

fn says(run: &Run, expected: &[&str]) {
    let said = format!("{}{}", run.stderr, run.stdout);
    assert!(expected.iter().all(|one| said.contains(one)), "{said}");
}

const SIDE_BY_SIDE: &str = "Constituency,Winner,Votes,Opponent 1,Votes Opponent 1,Opponent 2,Votes Opponent 2\n\
    North,Ann Hill,900,Bo Lake,610,Cy Moor,55\nSouth,Di Nook,720,Ed Park,700,Flo Reed,81\n";

#[test]
fn a_table_that_no_description_fits_is_certified_by_a_copy_of_its_figures() {
    for by in [PLURALITY, &["--date=2024-06-09", "--kind=maslikhat"]] {
        let scratch = tempfile::tempdir().unwrap();
        let [file, folder, out] = ["figures.csv", "e", "r"].map(|name| scratch.path().join(name).display().to_string());
        fs::write(&file, SIDE_BY_SIDE).unwrap();
        says(&saylau([&["init", &file, "--out", &folder], by].concat()), &["copied into 2-figures.csv"]);
        assert_eq!(fs::read_to_string(format!("{folder}/figures.csv")).unwrap(), SIDE_BY_SIDE);
        says(&saylau(["certify", &folder, "--out", &out]), &["Ann Hill is elected", "Di Nook is elected"]);
    }
}

#[test]
fn a_row_that_is_not_counted_elects_nobody_in_any_contest_of_a_copy() {
    for text in ["Candidate,Votes\nAnn,1200\nBob,13OO\nCid,700\n", &SIDE_BY_SIDE.replace("720", "13OO")] {
        let run = tally(text, PLURALITY);
        says(&run, &["13OO is not a whole number", "Nobody is elected yet"]);
        assert!(!run.stdout.contains("Ann is elected") && !run.stdout.contains("Ed Park is elected"), "{}", run.stdout);
    }
}

#[test]
fn lines_to_sign_on_are_no_stations_and_the_total_above_them_is_checked() {
    let protocol =
        "Участок;Иванов;Петров;Недействительных\n1;300;200;4\n2;150;310;6\n3;280;290;3\nИтого;730;800;13\n\n";
    for below in
        ["Председатель;________;А. Смирнов;\nСекретарь ______;;;\n", "Председатель комиссии;А. Смирнов;(подпись);\n"]
    {
        says(&tally(format!("{protocol}{below}"), PLURALITY), &["\nПетров is elected"]);
        says(&tally(protocol.replace("800", "801") + below, PLURALITY), &["a total of 801", "Not decided"]);
    }
}

#[test]
fn a_count_that_is_not_complete_says_so() {
    let part = "75% of precincts reporting,\nCandidate,Votes\nAnn,4500\nBob,4300\n";
    says(&tally(part, &["--json", "-q"]), &["The count is not complete"]);
    assert_eq!(tally(part, PLURALITY).code, Some(2));
    says(&tally(part.replace("75", "100"), PLURALITY), &["Ann is elected"]);
    says(&tally("Precinct,Smith,Jones\n1,300,280\n2,410,390\n3,,\n4,200,215\n", &[]), &["station 3 has no figures"]);
    says(
        &tally("Candidate,Votes\nAnn,45\nBob,43\n3 of 10 precincts reporting,\n", PLURALITY),
        &["Nobody is elected yet"],
    );
    let zeros = "Precinct,Registered,Smith,Jones\n1,900,300,280\n2,1100,410,390\n3,1200,0,0\n";
    says(&tally(zeros, PLURALITY), &["1200 voters have no votes"]);
}

#[test]
fn abstentions_are_neither_yes_nor_no() {
    let votes = "Вариант;Голосов\nЗа;50\nПротив;30\nВоздержался;20\n";
    let by = |base| tally(votes, &["--date=2024-06-09", "--rule=question", base]);
    says(&by("--base=valid"), &["Adopted", "За: 50 (62.50%)", "counts as a blank ballot"]);
    says(&by("--base=ballots"), &["not adopted", "За: 50 (50.00%)"]);
}

#[test]
fn a_column_that_may_count_voters_is_left_out_as_advised() {
    let text = "Precinct,Souls,Smith,Jones\n1,900,300,280\n2,1100,410,390\n3,800,200,215\n";
    says(&tally(text, PLURALITY), &["add --column none=2"]);
    says(&tally(text, &[PLURALITY, &["--column=none=2"]].concat()), &["\nSmith is elected"]);
}

#[test]
fn kazakh_letters_of_one_byte_are_read() {
    let text = b"Candidate;Votes\n\xa3\xe1\xe5\xed\xee\xe2;70\n\x8d\xe0\xf1\xfb\xec\xee\xe2;50\n";
    says(&tally(text, &[]), &["Әбенов is 20 votes ahead of Қасымов"]);
}

#[test]
fn a_total_that_does_not_fit_stops_a_copy_too() {
    let votes = "Участок;За;Против;Воздержались\n1;300;200;14\n2;150;110;26\n3;280;290;31\nИтого;731;600;71\n";
    says(&tally(votes, &["--date=2024-06-09", "--rule=question"]), &["a total of 731", "Not decided"]);
}

#[test]
fn rows_with_votes_by_precinct_are_no_ballots() {
    says(&tally("pct_1,pct_2,candidate\n129,311,Ann\n78,205,Bob\n14,9,Cid\n", &[]), &["Ann is 157 votes ahead of Bob"]);
}

#[test]
fn nobody_is_elected_while_votes_beside_the_others_are_left_out() {
    let people = "Constituency,Candidate 1,Votes 1,Candidate 2,Votes 2,Candidate 3,Votes 3,Other Votes\n\
        North,Ann Hill,900,Bo Lake,610,Cy Moor,55,1000\nSouth,Di Nook,720,Ed Park,700,Flo Reed,81,40\n";
    says(&tally(people, PLURALITY), &["error", "“Other Votes” seems to hold votes"]);
    let rounded = "Precinct,Ash,Birch,Cedar\nNorth,1.2E+03,150,310\nSouth,2.4E+03,330,120\n";
    says(&tally(rounded, PLURALITY), &["error", "“Ash” holds no whole numbers"]);
    says(&tally(SIDE_BY_SIDE.replace("Winner,Votes", "Winner,Winner Votes"), PLURALITY), &["Ann Hill is elected"]);
}

#[test]
fn an_elected_secretary_signs_nothing_and_turnout_is_no_progress() {
    let offices =
        "Office,Candidate,Votes\nChair,Ann Hill,120\nChair,Bo Lake,90\nSecretary,Cy Moor,80\nSecretary,Di Nook,13O\n";
    says(&tally(offices, PLURALITY), &["13O is not a whole number"]);
    says(
        &tally("All precincts reporting. Turnout 64%,\nCandidate,Votes\nAnn,45\nBob,43\n", PLURALITY),
        &["Ann is elected"],
    );
}

#[test]
fn a_copy_keeps_empty_answers_and_ballots_that_do_not_add_up() {
    let question = |text: &str| tally(text, &["--date=2024-06-09", "--rule=question"]);
    let votes = "Precinct,Ballots,Invalid,Yes,No,Abstain\n1,517,3,300,200,14\n2,290,4,150,110,26\n3,603,2,280,290,31\n";
    says(&question(votes), &["\nAdopted"]);
    for text in [votes.replace("517", "617").replace("603", "703"), votes.replace("290,4,150,110", "180,4,150,")] {
        let run = question(&text);
        assert!(run.stderr.contains("warning") && !run.stdout.contains("\nAdopted"), "{}{}", run.stderr, run.stdout);
    }
}
