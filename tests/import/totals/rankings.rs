//! A whole ranking stands in one cell, or one row stands for several ballots.

use super::Election;
use super::names::ballots;

const RANKED: [&str; 2] = ["--rule=instant-runoff", "--date=2025-05-01"];

/// Elm wins by 7 to 5 once Oak is out.
const RANKINGS: [(&str, usize); 3] = [("Ash > Elm > Oak", 5), ("Elm > Oak > Ash", 4), ("Oak > Elm > Ash", 3)];
const FIRSTS: &str = "Ash 5, Elm 4, Oak 3";

#[test]
fn a_ranking_in_one_cell_counts_beside_any_running_number() {
    for (number, header, sign) in [("No.", "Ranking", " > "), ("ID", "Order", "; ")] {
        let sheet = ballots(header, &RANKINGS).replace("Ballot", number).replace(" > ", sign);
        Election::of(&RANKED, &sheet).ends_in(&[], "Elm is elected", FIRSTS);
    }
}

#[test]
fn the_header_below_a_title_is_no_candidate() {
    let rows = RANKINGS.map(|(ranking, times)| format!("{ranking}\n").repeat(times)).concat();
    Election::of(&RANKED, &format!("Election of the chair\n\nOrder\n{rows}")).ends_in(&[], "Ballots 12", FIRSTS);
}

#[test]
fn a_count_without_a_ranking_is_that_of_blank_ballots() {
    let sheet = "Count,Rank 1,Rank 2\n5,Ash,Elm\n2,,\n4,Elm,Oak\n3,Oak,Elm\n";
    Election::of(&RANKED, sheet).ends_in(&[], "Ballots 14", FIRSTS);
}

#[test]
fn numbers_that_may_be_counts_do_not_make_each_row_one_ballot() {
    let rows = RANKINGS.map(|(ranking, times)| format!("{times},{ranking}\n")).concat();
    Election::of(&RANKED, &format!("Number,Ranking\n{rows}")).asks(&[], "--");
}
