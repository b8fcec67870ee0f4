//! Single ballots that are typed in blocks: the parts of one vote, different votes, or two rounds.

use std::fs;

use super::cut::{below, beside};
use super::{CLUB, DEPUTIES, Election, PRESIDENT, TWO_VOTES};

pub(super) const QUESTION: [&str; 2] = ["--rule=question", "--date=2026-05-14"];
pub(super) const APART: [&str; 2] = ["--column", "contest=file"];
const TOGETHER: [&str; 2] = ["--column", "station=file"];

// Of twelve ballots, each of these names gets four.
pub(super) const ASH: [&str; 3] = ["Ann Ash", "Bo Elm", "Ann Ash"];
const ASH_AGAIN: [&str; 3] = ["Bo Elm", "Ann Ash", "Ann Ash"];
pub(super) const OAK: [&str; 3] = ["Cy Oak", "Di Yew", "Cy Oak"];
pub(super) const FOR: [&str; 3] = ["Yes", "No", "Yes"];
pub(super) const AGAINST: [&str; 3] = ["No", "No", "Yes"];
pub(super) const ADDED: &str = "Ann Ash 16, Bo Elm 8";
pub(super) const BOTH: &str = "Ann Ash 8, Bo Elm 4, Cy Oak 8, Di Yew 4";

/// Twelve rows that are numbered from `first`, with the `choices` in turn.
pub(super) fn rows(first: usize, choices: [&str; 3]) -> String {
    (0..12).map(|at| format!("{},{}\n", first + at, choices[at % 3])).collect::<Vec<_>>().concat()
}

pub(super) fn block(first: usize, choices: [&str; 3]) -> String {
    format!("Ballot,Vote\n{}", rows(first, choices))
}

/// Twelve members of one `family` below this header.
pub(super) fn roll_call(header: &str, family: &str, choices: [&str; 3]) -> String {
    let names = "Al Bea Cal Dee Ed Flo Gus Hal Ida Jo Kit Lou".split(' ').zip(choices.into_iter().cycle());
    format!(
        "{header}\n{}",
        names.map(|(name, choice)| format!("{name} {family},{choice}\n")).collect::<Vec<_>>().concat()
    )
}

/// Side by side, one below another, and under a single header.
fn layouts(blocks: &[(&str, &str)]) -> [String; 4] {
    let header = blocks[0].1.lines().next().unwrap().to_owned() + "\n";
    [beside(blocks, 0), beside(blocks, 1), below(blocks), header.clone() + &below(blocks).replace(&header, "")]
}

#[test]
fn a_list_that_goes_on_further_right_is_one_vote() {
    let election = Election::of(&CLUB, &beside(&[("", &block(1, ASH)), ("", &(block(13, ASH) + "25,\n"))], 1));
    assert_eq!(election.votes(&["--expect=ballots=25", "--expect=stations=1"]), ADDED);
    Election::of(&CLUB, &beside(&[("", &block(1, ASH)), ("", &block(12, ASH))], 1)).stops(&[], "ballot-repeated");
}

#[test]
fn boxes_are_added_up_though_each_numbers_its_own_ballots() {
    for sheet in layouts(&[("Box 1", &block(1, ASH)), ("Box 2", &block(1, ASH_AGAIN))]) {
        assert_eq!(Election::of(&PRESIDENT, &sheet).votes(&["--expect=ballots=24"]), ADDED, "{sheet}");
    }
}

#[test]
fn motions_are_not_added_up() {
    let blocks = [("Motion 1", &*block(1, FOR)), ("Motion 2", &block(1, AGAINST))];
    let merged = |title: &str, rows: String| format!("{title},{}\n", rows.trim_end().replace('\n', "\n,"));
    let merged = format!("Motion,Ballot,Vote\n{}{}", merged("Budget", rows(1, FOR)), merged("Roof", rows(13, AGAINST)));
    let in_one_row = format!(",Budget,Roof\nBallot,Vote,Vote\n{}", rows(1, ["Yes,No", "No,No", "Yes,Yes"]));
    for sheet in layouts(&blocks).into_iter().chain([merged, in_one_row]) {
        Election::of(&QUESTION, &sheet).ends_in(&["--expect=ballots=12"], "Adopted: 1 of 2", "No 12, Yes 12");
    }
    let election = Election::of(&QUESTION, &beside(&blocks, 1));
    election.ends_in(&["--column=none=3"], "Adopted: 1 of 2", "No 12, Yes 12");
    assert_eq!(election.certify(&["--column=none=2"]).votes, "No 8, Yes 4");
}

#[test]
fn titles_that_may_be_places_or_motions_never_pass_in_silence() {
    for [one, other] in [["Budget", "Roof"], ["Close station 1", "Close station 2"]] {
        let side = Election::of(&QUESTION, &beside(&[(one, &block(1, FOR)), (other, &block(1, AGAINST))], 1));
        let stacked = Election::of(&QUESTION, &below(&[(one, &block(1, FOR)), (other, &block(13, AGAINST))]));
        side.finds(&[], "--column contest=file");
        stacked.asks(&[], "--column contest=file");
        for election in [side, stacked] {
            election.ends_in(&APART, "Adopted: 1 of 2", "No 12, Yes 12");
            assert_eq!(election.votes(&[&format!("--skip=sheet={one}")]), "No 8, Yes 4");
        }
    }
}

#[test]
fn a_sheet_that_is_too_long_to_cut_has_both_its_lists_counted() {
    let rows: Vec<_> = (1..9000).map(|at| format!("{at},{},,{at},{}\n", FOR[at % 3], AGAINST[at % 3])).collect();
    let said = Election::of(&QUESTION, &format!("Ballot,Vote,,Ballot,Vote\n{}", rows.concat())).certify(&[]).run.said();
    assert!(said.contains("of 17,998 voted for"), "{said}");
}

#[test]
fn blocks_with_their_own_candidates_each_elect_one() {
    for sheet in layouts(&[("Medeu", &block(1, ASH)), ("Turksib", &block(1, OAK))]) {
        Election::of(&CLUB, &sheet).ends_in(&[], "Turksib: Cy Oak is elected", BOTH);
        Election::of(&DEPUTIES, &sheet).ends_in(&[], "Turksib", BOTH);
    }
}

#[test]
fn a_title_holds_for_the_stations_below_it_even_if_the_first_is_left_out() {
    let sheet = below(&[
        ("Constituency 1\nStation 11", &block(1, ASH)),
        ("Constituency 2\nStation 21", &block(1, ["Di Yew", "Cy Oak", "Cy Oak"])),
        ("Station 22", &block(1, OAK)),
    ]);
    let election = Election::of(&DEPUTIES, &sheet);
    election.ends_in(&["--expect=stations=3"], "Constituency 2", "Ann Ash 8, Bo Elm 4, Cy Oak 16, Di Yew 8");
    election.ends_in(&["--skip=sheet=Constituency 2, Station 21"], "Cy Oak", BOTH);
}

#[test]
fn a_runoff_follows_its_first_round() {
    let first = block(1, ["Ann Ash", "Bo Elm", "Cy Oak"]) + "13,Ann Ash\n14,Ann Ash\n15,Bo Elm\n";
    let (second, day) = (block(1, ["Bo Elm", "Ann Ash", "Bo Elm"]), "--second-date=1999-01-24");
    let (outcome, votes) = ("Bo Elm is elected President", "Ann Ash 10, Bo Elm 13, Cy Oak 4");
    for sheet in layouts(&[("Round 1", &first), ("Round 2", &second)]) {
        Election::of(&PRESIDENT, &sheet).ends_in(&[day], outcome, votes);
    }
    let untitled = Election::of(&PRESIDENT, &below(&[("", &first), ("", &second)]));
    untitled.asks(&[day], "--column round=file");
    untitled.ends_in(&[day, "--column=round=file"], outcome, votes);
}

#[test]
fn a_page_that_is_pasted_twice_is_a_question() {
    let election = Election::of(&CLUB, &below(&[("Page 1", &block(1, ASH)), ("Page 2", &block(1, ASH))]));
    assert_eq!(election.answered("parts of one vote", &["--skip", "sheet=Page 2"]), "Ann Ash 8, Bo Elm 4");
    assert_eq!(election.answered("parts of one vote", &TOGETHER), ADDED);
}

#[test]
fn damage_is_reported_at_its_line_of_the_sheet() {
    let sheet = below(&[("Box 1", &block(1, ASH)), ("Box 2", &(block(1, ASH_AGAIN) + "13"))]);
    Election::of(&CLUB, &sheet).stops(&[], "Box 2.csv:30");
}

#[test]
fn each_block_has_its_own_weights_and_absentees() {
    let [one, other] = [("Hill", ["10,Yes", "20,No", "30,Yes"]), ("Lake", ["1,No", "2,Yes", "3,absent"])]
        .map(|(family, choices)| roll_call("Member,Shares,Vote", family, choices));
    for sheet in layouts(&[("Box 1", &one), ("Box 2", &other)]) {
        assert_eq!(Election::of(&QUESTION, &sheet).votes(&["--expect=ballots=252"]), "No 84, Yes 168", "{sheet}");
    }
}

#[test]
fn a_voter_on_two_pages_is_found() {
    let sheet = roll_call("Voter,Choice", "Hill", ASH) + &roll_call("Voter,Choice", "Lake", ASH) + "Jo Hill,Bo Elm\n";
    assert_eq!(Election::of(&CLUB, &sheet).answered("answered before", &["--keep", "first"]), ADDED);
}

#[test]
fn boxes_may_have_several_votes_on_a_ballot() {
    let [one, other] = [["Ash,Elm", "Oak,Ash", "Elm,Ash"], ["Elm,Oak", "Ash,Elm", "Elm,Ash"]]
        .map(|choices| format!("Ballot,Vote 1,Vote 2\n{}", rows(1, choices)));
    let election = Election::of(&TWO_VOTES, &beside(&[("Box 1", &one), ("Box 2", &other)], 1));
    assert_eq!(election.votes(&["--expect=ballots=24"]), "Ash 20, Elm 20, Oak 8");
}

#[test]
fn the_titles_of_bare_lists_are_no_candidates() {
    let [one, other] = [ASH, ASH_AGAIN].map(|names| (names.join("\n") + "\n").repeat(4));
    let lists = [("Box 1", &*one), ("Box 2", &other)];
    for sheet in [beside(&lists, 0), below(&lists), format!("Candidate\nBox 1\n{one}Box 2\n{other}")] {
        assert_eq!(Election::of(&PRESIDENT, &sheet).votes(&["--expect=ballots=24"]), ADDED, "{sheet}");
    }
    Election::of(&PRESIDENT, &format!("Candidate\n{one}Box 2\n{other}")).asks(&[], "looks like a heading");
}

#[test]
fn a_list_of_the_candidates_gives_them_no_votes() {
    let sheet = beside(&[("Box 1", &block(1, ASH)), ("Box 2", &block(1, ASH_AGAIN))], 1);
    let election =
        Election::of_sheets(&PRESIDENT, &[("Ballots", &sheet), ("Names", "Ballot,Vote\n1,Ann Ash\n2,Bo Elm\n")]);
    assert_eq!(election.answered("“Names”", &["--skip", "sheet=Names"]), ADDED);
}

#[test]
fn files_and_sheets_of_ballots_can_each_be_a_vote() {
    let [one, other] = [FOR, AGAINST].map(|choices| roll_call("Member,Vote", "Hill", choices));
    let files = Election::of_files(&QUESTION, &[("Budget.csv", &one), ("Roof.csv", &other)]);
    for election in [files, Election::of_sheets(&QUESTION, &[("Budget", &one), ("Roof", &other)])] {
        election.asks(&[], "--column contest=file");
        election.ends_in(&APART, "Adopted: 1 of 2", "No 12, Yes 12");
    }
}

#[test]
fn the_result_is_bound_to_the_sheet_and_strict_has_the_cut_stated() {
    let sheet = beside(&[("Motion 1", &block(1, FOR)), ("Motion 2", &block(1, AGAINST))], 1);
    let election = Election::of(&QUESTION, &sheet);
    election.asks(&["--strict"], "--column contest=file");
    election.says("certify a.csv --rule=question --date=2026-05-14 --out=r", "Adopted: 1 of 2");
    election.says("verify r --inputs=r-election", "verified");
    fs::write(election.folder.path().join("r-election/a.csv"), sheet.replace("No", "Yes")).unwrap();
    assert_ne!(election.run("verify r --inputs=r-election").code, Some(0));
}

#[test]
fn a_blank_ballot_is_no_heading() {
    let page = |first: usize| {
        let flats: Vec<_> = rows(first, FOR).lines().map(|row| format!("Flat {row}\n")).collect();
        format!("Flat,Vote\n{}Flat {},\n", flats.concat(), first + 12)
    };
    assert_eq!(Election::of(&QUESTION, &(page(1) + &page(14))).votes(&["--expect=ballots=26"]), "No 8, Yes 16");
}

#[test]
fn answers_in_two_languages_and_names_written_in_make_no_second_vote() {
    let sheet = below(&[("Участок 1", &block(1, ["Да", "Нет", "Да"])), ("Участок 2", &block(1, ["Иә", "Жоқ", "Иә"]))]);
    assert_eq!(Election::of(&QUESTION, &sheet).certify(&["--expect=ballots=24"]).run.code, Some(0));
    let sheet = below(&[("Printed names", &block(1, ASH)), ("Write-ins", &block(13, OAK))]);
    let election = Election::of(&CLUB, &(sheet + "25,Cy Oak\n"));
    election.asks(&[], "parts of one vote");
    assert!(election.certify(&TOGETHER).run.stdout.starts_with("Cy Oak is elected."));
}

#[test]
fn a_file_in_capitals_is_no_constituency_of_its_own() {
    let capitals = format!("Ballot,Vote\n{}", rows(13, ASH_AGAIN).to_uppercase());
    let election = Election::of_files(&CLUB, &[("north.csv", &block(1, ASH)), ("south.csv", &capitals)]);
    assert!(election.certify(&[]).run.stdout.starts_with("Ann Ash is elected."));
}

#[test]
fn an_office_with_a_colon_is_a_title_and_no_signature() {
    let sheet = below(&[("Chair: one seat", &block(1, ASH)), ("Secretary: one seat", &block(13, ASH_AGAIN))]);
    Election::of(&CLUB, &sheet).ends_in(&["--expect=ballots=12"], "Secretary", ADDED);
    let sheet = below(&[("Chair: Ann Ash", &block(1, FOR)), ("Secretary: Bo Elm", &block(13, AGAINST))]);
    Election::of(&QUESTION, &sheet).asks(&[], "--column contest=file");
}

#[test]
fn a_block_continues_the_motion_with_its_own_number() {
    let sheet = below(&[
        ("Motion 1", &block(1, FOR)),
        ("Motion 10", &block(1, AGAINST)),
        ("Motion 1 (continued)", &block(13, ["Yes"; 3])),
    ]);
    Election::of(&QUESTION, &sheet).ends_in(&[], "Adopted: 1 of 2", "No 12, Yes 24");
}

#[test]
fn a_last_row_that_is_cut_off_never_passes_in_silence() {
    let sheet = format!("Ballot,Vote\nBox 1\n{}Box 2\n{}25", rows(1, ASH), rows(13, ASH_AGAIN));
    Election::of(&CLUB, &sheet).stops(&[], "row-length");
    Election::of(&QUESTION, &(roll_call("Member,Vote", "Hill", FOR) + "Max Hi")).finds(&[], "cut off");
    assert_eq!(Election::of(&CLUB, &(block(1, ASH) + "13,\n").replace(',', "\t")).votes(&[]), "Ann Ash 8, Bo Elm 4");
}

#[test]
fn ballots_at_the_side_that_are_titled_as_not_counted_are_left_out() {
    let sheet = beside(&[("Ballots", &block(1, ASH)), ("Received late - not counted", &block(13, ASH))], 1);
    Election::of(&CLUB, &sheet).ends_in(&[], "its title says so", "Ann Ash 8, Bo Elm 4");
}

#[test]
fn a_sheet_of_notes_does_not_answer_the_question_about_titles() {
    let sheet = below(&[("Budget for next year", &block(1, FOR)), ("Repair of the roof", &block(13, AGAINST))]);
    Election::of_sheets(&QUESTION, &[("Votes", &sheet), ("Notes", "Held in the hall\n")])
        .asks(&[], "--column contest=file");
}
