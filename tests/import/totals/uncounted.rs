//! Votes in a further file or sheet are never left out in silence.

use super::blocks::QUESTION;
use super::names::ballots;
use super::{CLUB, Election};

const HALL: &str = "Choice,Votes\nAnn Ash,11\nBo Elm,8\n";
const TOTALS: &str = "Name,Total\nAnn Ash,2\nBo Elm,9\n";
const NAMED: &str = "Proxy for,Instruction\nSue Reed,Bo Elm\nJo Hill,Bo Elm\nTom Moss,Ann Ash\nIda Page,Bo Elm\nAl Wood,Bo Elm\nMax Ford,Bo Elm\n";

fn halls() -> [String; 2] {
    [HALL.to_owned(), ballots("Vote", &[("Ann Ash", 11), ("Bo Elm", 8)])]
}

#[test]
fn postal_votes_that_change_the_winner_are_a_question() {
    for (hall, postal) in halls().iter().flat_map(|hall| [(hall, TOTALS), (hall, NAMED)]) {
        let sheets = Election::of_sheets(&CLUB, &[("Hall", hall), ("Postal", postal)]);
        let files = Election::of_files(&CLUB, &[("hall.csv", hall), ("postal.csv", postal)]);
        for (election, skip) in [(sheets, "sheet=Postal"), (files, "file=postal.csv")] {
            if (hall.as_str(), postal, skip) == (HALL, NAMED, "file=postal.csv") {
                election.asks(&[], "a row is a ballot");
            } else {
                assert_eq!(election.answered("would change the outcome", &["--skip", skip]), "Ann Ash 11, Bo Elm 8");
            }
        }
    }
}

#[test]
fn votes_on_a_sheet_of_any_name_get_a_warning() {
    for (hall, other) in halls().iter().flat_map(|hall| [(hall, TOTALS), (hall, NAMED)]) {
        let findings = Election::of_sheets(&CLUB, &[("Hall", hall), ("Sheet2", other)]).certify(&[]).findings;
        assert!(findings.lines().any(|line| line.contains("warning") && line.contains("Sheet2")), "{findings}");
    }
}

#[test]
fn a_true_summary_and_a_list_of_candidates_get_no_warning() {
    for other in ["Name,Total\nAnn Ash,11\nBo Elm,8\n", "Name,Year of birth\nAnn Ash,1961\nBo Elm,1978\n"] {
        let election = Election::of_sheets(&CLUB, &[("Ballots", &halls()[1]), ("Sheet2", other)]);
        assert_eq!(election.votes(&[]), "Ann Ash 11, Bo Elm 8");
    }
}

#[test]
fn the_hall_and_the_post_do_not_each_decide_a_motion() {
    let (hall, postal) = (
        ballots("Vote", &[("For", 13), ("Against", 10)]),
        NAMED.replace("Bo Elm", "Against").replace("Ann Ash", "For"),
    );
    let sheets = [("In person", &*hall), ("Postal", &postal.replace("Proxy for,Instruction", "Member,Vote"))];
    let votes = Election::of_sheets(&QUESTION, &sheets).answered("parts of one vote", &["--column", "station=file"]);
    assert_eq!(votes, "Against 15, For 14");
}

#[test]
fn a_bare_list_of_names_does_not_elect_a_second_winner() {
    let postal = format!("Name\n{}", "Bo Elm\nBo Elm\nAnn Ash\n".repeat(4));
    let election = Election::of_files(&CLUB, &[("hall.csv", &halls()[1]), ("postal.csv", &postal)]);
    assert_eq!(election.answered("parts of one vote", &["--column", "station=file"]), "Ann Ash 15, Bo Elm 16");
}

#[test]
fn two_boxes_with_different_headers_may_each_number_their_ballots() {
    let second = ballots("Candidate", &[("Bo Elm", 9), ("Ann Ash", 2)]);
    let election = Election::of_files(&CLUB, &[("one.csv", &halls()[1]), ("two.csv", &second)]);
    election.stops(&[], "--column none=1");
    election.ends_in(&["--column=none=1"], "Bo Elm is elected", "Ann Ash 13, Bo Elm 17");
}

#[test]
fn surnames_and_a_summary_with_a_larger_total_are_noticed() {
    let of = |name, other| Election::of_sheets(&CLUB, &[("Ballots", &halls()[1]), (name, other)]);
    of("Postal", "Name,Total\nAsh,2\nElm,9\n").asks(&[], "would change the outcome");
    of("Summary", "Name,Hall,Postal,Total\nAnn Ash,11,2,13\nBo Elm,8,9,17\n")
        .finds(&[], "has figures, and is not counted");
}

#[test]
fn a_file_with_deciding_votes_is_not_left_out_for_its_header() {
    let beside = |other| Election::of(&CLUB, "Candidate,Votes\nAnn Ash,52\nBo Elm,40\nSpoilt,1\n").and("b.csv", other);
    beside("Name,Total\nAnn Ash,33\nBo Elm,61\nSpoilt,2\n").ends_in(&[], "Bo Elm is elected", "Ann Ash 85, Bo Elm 101");
    for other in ["Name,Total\nAnn Ash,33\nBo Elm,61\n", "Who,N\nAnn Ash,33\nBo Elm,61\nSpoilt,2\n"] {
        beside(other).stops(&[], "b.csv");
    }
}
