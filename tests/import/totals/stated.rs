//! What the user states holds, says no more than it says, and is checked against every row.

use std::ops::Range;

use super::{CLUB, DEPUTIES, Election, LISTS, PRESIDENT};

const TOTALS: &str = "station,registered,Ash,Elm,invalid\n11,900,340,221,6\n12,850,305,240,8\n";

pub(super) fn rows(numbers: Range<usize>, row: impl Fn(usize) -> String) -> String {
    numbers.map(|number| row(number) + "\n").collect()
}

/// Ash has two ballots of three.
pub(super) fn choice(number: usize) -> &'static str {
    ["Ash", "Ash", "Elm"][number % 3]
}

#[test]
fn naming_the_columns_answers_no_question_about_a_row() {
    let table = "party,votes\nAsh,4100\nElm,3300\nFir,1700\nOak,900\nAll lists,10000\n";
    Election::of(&LISTS, table).stops(&["--column=choice=1", "--column=votes=2"], "All lists");
}

#[test]
fn the_named_law_says_which_votes_there_are() {
    let ballots = rows(0..24, |at| {
        format!("{at},{},{}", 1 + at / 12, if at < 12 { choice(at) } else { ["Oak", "Oak", "Fir"][at % 3] })
    });
    let election =
        Election::of(&["--kind=majilis", "--date=2016-03-20"], &format!("ballot,constituency,candidate\n{ballots}"));
    let said = election.certify(&["--law=1998"]).run.said();
    assert!(said.contains("2 of 2 constituencies"), "{said}");
}

#[test]
fn list_seats_are_given_out_once() {
    let ballots = rows(0..24, |at| {
        format!("{at},E{},{}", 1 + at / 12, if at < 12 { choice(at) } else { ["Oak", "Oak", "Fir"][at % 3] })
    });
    Election::of(&["--kind=majilis", "--date=2016-03-20"], &format!("ballot,contest,choice\n{ballots}"))
        .stops(&[], "several votes");
}

#[test]
fn a_rule_beside_a_kind_is_refused() {
    Election::of(&PRESIDENT, TOTALS).stops(&["--rule=plurality"], "does not use --rule");
}

#[test]
fn stated_voters_are_compared_with_those_of_the_file() {
    assert_eq!(Election::of(&PRESIDENT, TOTALS).votes(&["--voters=1750"]), "Ash 645, Elm 461");
    Election::of(&PRESIDENT, TOTALS).finds(&["--voters=4200"], "no station is missing");
}

#[test]
fn a_cell_of_a_side_table_is_understood_or_refused() {
    let election = || Election::of(&PRESIDENT, "station,Ash,Elm\n11,1340,221\n12,1305,240\n");
    let voters = "station,name,voters\n11,School,\"3,860\"\n12,Library,\"3,607\"\n";
    assert!(election().and("--voters=v.csv", voters).certify(&[]).run.stdout.contains("7,467"));
    election().and("--candidates=c.csv", "name,withdrawn\nAsh,died\nElm,\n").stops(&[], "line 2");
}

#[test]
fn late_ballots_are_found_on_however_many_days() {
    let ballots = rows(0..45, |at| format!("{at},1999-01-{},{}", if at < 30 { 10 } else { at - 15 }, choice(at)));
    Election::of(&PRESIDENT, &format!("ballot,date,choice\n{ballots}")).stops(&[], "day of voting");
}

#[test]
fn the_last_voter_of_a_long_file_is_held_against_the_roll() {
    let address = |at| format!("{at:0>200}@example.org");
    let ballots = rows(0..6001, |at| format!("{},{}", address(at), choice(at)));
    Election::of(&PRESIDENT, &format!("voter,choice\n{ballots}"))
        .and("--voters=roll.csv", &format!("voter\n{}", rows(0..6000, address)))
        .stops(&[], "not on the roll");
}

#[test]
fn an_optional_address_is_no_contest() {
    let answers = rows(0..24, |at| {
        format!(
            "5/6/2024 9:{at:02}:00,{},{}",
            if at % 4 == 0 { format!("v{at}@example.org") } else { "no".to_owned() },
            choice(at)
        )
    });
    let election = Election::of(&CLUB, &format!("Timestamp,Email (optional),Choice\n{answers}"));
    assert_eq!(election.certify(&["--keep=every"]).votes, "Ash 16, Elm 8");
}

#[test]
fn a_single_word_with_its_number_is_a_candidate() {
    let ballots =
        rows(0..30, |at| format!("{at},{}", ["1,Ann Ash", "1,Ann Ash", "1,Ann Ash", "2,Ben Elm", "3,Oak"][at % 5]));
    let election = Election::of(
        &PRESIDENT,
        &format!("ballot_id,candidate_no,candidate_name\n{}", ballots.replace("Ben Elm", "Ann Ash")),
    );
    assert_eq!(election.certify(&[]).votes, "Ann Ash (1) 18, Ann Ash (2) 6, Oak 6");
}

#[test]
fn a_constituency_of_the_ballot_paper_without_ballots_is_named() {
    let ballots = rows(0..12, |at| format!("{at},Hillside,{}", choice(at)));
    let paper = "constituency,name\nHillside,Ash\nHillside,Elm\nRiverside,Oak\nRiverside,Fir\n";
    Election::of(&DEPUTIES, &format!("ballot,constituency,candidate\n{ballots}"))
        .and("--candidates=c.csv", paper)
        .finds(&[], "Riverside");
}

#[test]
fn repeated_ballots_of_an_export_are_found_however_many() {
    let header = "RowNumber,BoxID,BoxPosition,BallotID,PrecinctID,BallotStyleID,PrecinctStyleName,ScanComputerName,Status,Remade,\
                  Choice_1_1:Mayor:Vote For 1:Ash:NP,Choice_2_1:Mayor:Vote For 1:Elm:NP";
    let ballots = rows(1..21, |at| {
        format!("{at},B1,{at},B1+{},1,1,P1,S1,0,0,{}", at.min(12), if at < 9 { "1,0" } else { "0,1" })
    });
    Election::of(&CLUB, &format!("{header}\n{ballots}")).stops(&[], "B1+12");
}

#[test]
fn a_column_of_a_typed_list_is_left_out_by_its_position() {
    let sheet = "Your house,Chair\n".to_owned() + &"Red,Ann Ash\nBlue,Bo Elm\nBlue,Ann Ash\nGreen,Ann Ash\n".repeat(6);
    let election = Election::of(&CLUB, &sheet);
    election.ends_in(&["--column=none=1"], "is elected", "Ann Ash 18, Bo Elm 6");
    election.stops(&["--column=station=1"], "--column choice=N");
    election.ends_in(&["--column=station=1", "--column=choice=2"], "is elected", "Ann Ash 18, Bo Elm 6");
}

#[test]
fn naming_one_column_of_invalid_ballots_keeps_the_other() {
    let table = "Station,Ash,Elm,Torn,Void for uncertainty\n1,252,168,12,11\n2,241,157,10,14\n";
    Election::of(&CLUB, table).ends_in(&["--invalid=Torn"], "Spoilt 47", "Ash 493, Elm 325");
}

#[test]
fn small_figures_below_numbers_can_be_stated_as_totals() {
    let election = Election::of(&CLUB, "Name,1,2,3\nAnn Ash,3,4,9\nBo Elm,5,1,0\nCy Oak,2,2,7\n");
    election.finds(&[], "--column choice=1-1 --column votes=2-4");
    assert_eq!(election.votes(&["--column=choice=1-1", "--column=votes=2-4"]), "Ann Ash 16, Bo Elm 6, Cy Oak 11");
}

#[test]
fn a_question_about_the_reading_offers_a_vote_for_each_seat() {
    let sheet = super::names::ballots(
        "Отмеченные кандидаты",
        &[("\"Ash, Elm\"", 9), ("\"Ash, Oak\"", 4), ("Elm", 2), ("Ash", 1), ("Oak", 1)],
    );
    let election = Election::of(&["--rule=plurality", "--seats=2", "--date=2025-05-01"], &sheet.replace("Ballot", "№"));
    assert_eq!(election.answered("--reading", &["--votes-each", "2"]), "Ash 14, Elm 11, Oak 5");
}

#[test]
fn the_total_of_a_ward_casts_no_doubt_on_the_station_above_it() {
    let table = "Ward,Station,Ash,Elm\nEast,Hall,648,416\nEast,School,710,466\nEast total,,1358,882\nWest,Library,587,406\nWest,Hut,694,472\nWest total,,1281,878\nGrand total,,2639,1760\n";
    assert_eq!(Election::of(&CLUB, table).votes(&[]), "Ash 2639, Elm 1760");
}
