//! An agenda with a column for each motion.

use super::Election;
use super::blocks::QUESTION;
use super::unlike_files::two;

const VOTES: &str = "For,25,11\nAgainst,11,26\nAbstain,4,3\n";
const BY_HEADERS: [&str; 2] = ["--column", "contest=header"];

fn decides(election: &Election, options: &[&str], [adopted, lost]: [&str; 2]) {
    let said = election.certify(options).run.stdout;
    assert!(
        said.contains(&format!("“{adopted}” is adopted")) && said.contains(&format!("“{lost}” is not adopted")),
        "{said}"
    );
}

#[test]
fn numbered_motions_each_have_a_result() {
    for header in ["Answer,Motion 1,Motion 2", "Annual meeting\n\nMotion,1,2"] {
        decides(&Election::of(&QUESTION, &format!("{header}\n{VOTES}")), &[], ["Motion 1", "Motion 2"]);
    }
}

#[test]
fn other_headers_may_be_places_and_need_an_answer() {
    let election = Election::of(&QUESTION, &format!("Choice,Budget,Merger\n{VOTES}Total,40,40\n"));
    election.asks(&[], "--column contest=header");
    decides(&election, &BY_HEADERS, ["Budget", "Merger"]);
}

#[test]
fn no_figure_is_passed_over() {
    for more in ["Total,40,47\n", "Proxies for,3,20\n", "\nPostal\nFor,3,20\nAgainst,9,1\n"] {
        Election::of(&QUESTION, &format!("Choice,Budget,Merger\n{VOTES}{more}")).stops(&BY_HEADERS, "error");
    }
}

#[test]
fn they_are_added_to_motions_in_rows() {
    let election =
        two(&QUESTION, "Motion,For,Against\nBudget,2,30\nMerger,31,1\n", &format!("Choice,Budget,Merger\n{VOTES}"));
    election.asks(&[], "--column contest=header --column station=file");
    decides(&election, &[&BY_HEADERS[..], &["--column", "station=file"]].concat(), ["Merger", "Budget"]);
}

#[test]
fn figures_that_cannot_be_read_are_no_titles_of_single_ballots() {
    let table = |rows| format!("Choice,Motion 1,Motion 2\n{rows}");
    Election::of(&QUESTION, &table("For,60%,30%\nAgainst,40%,70%\n")).asks(&[], "Which column holds the votes?");
    two(&QUESTION, &table("For,32,\nAgainst,11,33\nAbstain,4,3\n"), &table(VOTES))
        .asks(&[], "Which column holds the votes?");
}

#[test]
fn a_label_or_a_number_before_the_answers_makes_no_ballots_of_them() {
    let table = |header, [one, other]: [&str; 2]| {
        let rows = format!("{header},Choice,Motion 1,Motion 2\n{one},For,25,11\n{other},Against,11,26\n");
        Election::of(&QUESTION, &rows)
    };
    decides(&table("Row", ["A", "B"]), &[], ["Motion 1", "Motion 2"]);
    table("ID", ["5", "9"]).asks(&[], "Which column holds the votes?");
}
