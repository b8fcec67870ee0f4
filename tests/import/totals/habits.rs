//! What typists and programs do to a table without changing what it says.

use super::blocks::QUESTION;
use super::{CLUB, Election, MAJORITY, PRESIDENT};

const OFFICES: &str = "Ann 30, Bob 41, Cara 25, Dan 44";
const ELECTED: &str = "Chair: Bob is elected. Treasurer: Dan is elected.";
const STATIONS: &str = "Region,Station,Candidate,Votes\nNorth,Town Hall,Ann,30\nNorth,Town Hall,Bob,41\nSouth,Old Mill,Ann,52\nSouth,Old Mill,Bob,17\n";
const VOTES: &str = "Ann 82, Bob 58";
const BALLOTS: &str = "Ballot,Vote\n1,Ann\n2,Bob\n3,Ann\n4,Bob\n5,Ann\n6,Bob\n7,Ann\n8,Bob\n9,Ann\n";

#[test]
fn an_office_holds_for_the_rows_below_it() {
    let marked = ["\"\"\"\"", "”", "»", "-//-", "ditto"]
        .map(|mark| format!("Chair,Ann,30\n{mark},Bob,41\nTreasurer,Cara,25\n{mark},Dan,44"));
    for rows in marked.iter().map(String::as_str).chain(["Chair,,\n,Ann,30\n,Bob,41\nTreasurer,,\n,Cara,25\n,Dan,44"]) {
        Election::of(&CLUB, &format!("Office,Candidate,Votes\n{rows}\n")).ends_in(&[], ELECTED, OFFICES);
    }
    let only = Election::of(&CLUB, "Office,Candidate,Votes\nChair,Ann,30\n,Bob,41\n,Cara,7\n");
    only.ends_in(&["--expect=ballots=78"], "Bob is elected", "Ann 30, Bob 41, Cara 7");
}

#[test]
fn rows_that_belong_to_no_office_get_a_warning() {
    let table = "Office,Candidate,Votes\nChair,Ann,30\nChair,Bob,41\nTreasurer,Cara,25\nTreasurer,Dan,44\n,Spoilt,9\n";
    Election::of(&CLUB, table).finds(&[], "nothing under “Office”");
}

#[test]
fn a_ballot_cannot_repeat_the_one_above() {
    let marked = Election::of(&CLUB, &BALLOTS.replace("2,Bob", "2,»"));
    assert_eq!(marked.answered("the one above", &["--invalid", "»"]), "Ann 5, Bob 3");
    let offices = "ballot,contest,choice\n1,Chair,Ann\n2,,Bob\n3,,Bob\n4,Treasurer,Cara\n5,,Dan\n6,,Dan\n";
    Election::of(&CLUB, offices).asks(&[], "the one above");
}

#[test]
fn a_place_may_be_written_in_two_ways() {
    for place in ["SOUTH,Old Mill", "South.,Old Mill", "South,Old\u{a0}Mill", "South,Old  Mill", "South,'Old Mill'"] {
        assert_eq!(
            Election::of(&PRESIDENT, &STATIONS.replacen("South,Old Mill", place, 1)).votes(&[]),
            VOTES,
            "{place}"
        );
    }
}

#[test]
fn a_sum_needs_no_name_and_a_candidate_does() {
    let subtotals = STATIONS.replace("41\n", "41\n,,,71\n") + ",,,69\n";
    for table in [format!("{STATIONS},,,140\n"), STATIONS.replace("Votes\n", "Votes\nKazakhstan,,,140\n"), subtotals] {
        assert_eq!(Election::of(&PRESIDENT, &table).votes(&[]), VOTES, "{table}");
    }
    Election::of(&PRESIDENT, &format!("{STATIONS},,,141\n")).stops(&[], "a.csv:6");
}

#[test]
fn invalid_ballots_may_be_given_once_for_all_stations() {
    let table = "station,candidate,votes\n1,Ann,30\n1,Bob,41\n2,Ann,52\n2,Bob,17\n,Spoilt,9\n";
    Election::of(&CLUB, table).ends_in(&["--expect=invalid=9"], "Ann is elected", VOTES);
}

#[test]
fn the_batches_of_a_station_are_added_up_and_its_pages_are_not() {
    let table =
        "Station,Batch,Candidate,Votes\n1,1,Ann,30\n1,1,Bob,41\n1,2,Ann,22\n1,2,Bob,5\n2,1,Ann,30\n2,1,Bob,12\n";
    Election::of(&CLUB, table).ends_in(&[], "Ann is elected", VOTES);
    Election::of(&CLUB, &table.replace("Batch", "Page")).stops(&[], "figure-repeated");
}

#[test]
fn a_number_format_hides_no_candidate_and_makes_none_of_money() {
    let table = "Station;Ann;Bob;Cara\n1;1,300.00;410.00;52.00\n2;1,522.00;634.00;71.00\n";
    Election::of(&CLUB, table).ends_in(&[], "Ann is elected", "Ann 2822, Bob 1044, Cara 123");
    let motions = "Motion;Amount;For;Against\nBudget;1,200.00;30;10\nRoof;4,500.00;15;25\n";
    assert_eq!(Election::of(&QUESTION, motions).votes(&[]), "Against 35, For 45");
}

#[test]
fn rows_with_odd_figures_are_not_one_ballot_each() {
    let table = "Station,Answer,Votes\n1,Yes,<130>\n1,No,<41>\n2,Yes,<152>\n2,No,<63>\n3,Yes,<97>\n3,No,<18>\n";
    let written = |before, after| Election::of(&QUESTION, &table.replace('<', before).replace('>', after));
    written("", " votes").ends_in(&[], "is adopted", "No 122, Yes 379");
    written("+", "").asks(&[], "leave only the numbers");
    let short = table.replace("3,No,<18>\n", "").replace('<', "+").replace('>', "");
    Election::of(&QUESTION, &short).asks(&[], "among its figures");
    let header = "choice,Station 101,Station 102,Station 103\n";
    let turned = format!("{header}Yes,130,152,97\n{header}No,41,x,81\n");
    Election::of(&QUESTION, &turned).ends_in(&[], "is adopted", "No 122, Yes 379");
}

#[test]
fn a_person_is_elected_and_not_their_party() {
    let table = "Name,Party,Count\nAnn Ash,Labour,82\nBo Elm,Green,58\nSpoilt,,9\n";
    Election::of(&CLUB, table).ends_in(&["--expect=invalid=9"], "Ann Ash is elected", "Ann Ash 82, Bo Elm 58");
}

#[test]
fn what_a_program_prints_around_ballots_is_none() {
    for line in ["End of report,", "(9 rows),", "BALLOT,VOTE", "---,---"] {
        Election::of(&MAJORITY, &format!("{BALLOTS}{line}\n")).ends_in(
            &["--expect=ballots=9"],
            "Ann is elected",
            "Ann 5, Bob 4",
        );
    }
}

#[test]
fn a_heading_that_looks_like_a_code_gets_a_warning() {
    let codes = BALLOTS.lines().skip(1).zip('A'..).map(|(row, letter)| format!("QXZK{letter}{}", &row[1..]));
    let table = format!("Ballot,Vote\nNORTH,\n{}\n", codes.collect::<Vec<_>>().join("\n"));
    Election::of(&CLUB, &table).finds(&[], "look like headings");
}

#[test]
fn grounds_that_add_up_to_the_rejected_ballots_count_once() {
    let table = "Candidate,Votes\nAnn Ash,82\nBo Elm,58\n,\nPapers were rejected as follows:,\nVoting for more candidates than entitled to,7\nWriting by which the voter could be identified,4\nTotal rejected,11\n";
    assert_eq!(Election::of(&CLUB, table).votes(&["--expect=invalid=11"]), "Ann Ash 82, Bo Elm 58");
}

#[test]
fn a_kazakh_protocol_may_have_the_ballots_received_and_cancelled() {
    let table = "Көрсеткіш,Саны\nСайлаушылардың жалпы саны,200\nАлынған бюллетеньдер саны,202\nӨтелген бюллетеньдер саны,57\nЖарамсыз бюллетеньдер саны,5\nAnn Ash,82\nBo Elm,58\n";
    assert_eq!(
        Election::of(&PRESIDENT, table).votes(&["--expect=ballots=145"]),
        "Ann Ash 82, Bo Elm 58, received 202, unused 57"
    );
}

#[test]
fn a_heading_that_is_no_office_elects_nobody() {
    let table = "Office,Candidate,Votes\nChair,,\n,Ann,30\n,Bob,41\nWrite-ins,,\n,Cara,25\n,Dan,44\n";
    Election::of(&CLUB, table).finds(&["--expect=ballots=140"], "nothing under “Office”");
}

#[test]
fn a_copy_of_the_figures_hides_no_empty_cell() {
    let table = STATIONS.replacen("Town Hall", "Town  Hall", 1).replace("Bob,17", "Bob,");
    Election::of(&PRESIDENT, &table).finds(&[], "“Bob” has no figure in a.csv:5");
}

#[test]
fn an_office_may_have_a_row_of_its_own_although_others_have_none() {
    let rows = "Chair,Ann,30\n,Bob,41\nTreasurer,,\n,Cara,25\n,Dan,44\n";
    Election::of(&CLUB, &format!("Office,Candidate,Votes\n{rows}")).ends_in(&[], ELECTED, OFFICES);
    let three = Election::of(&CLUB, &format!("Office,Candidate,Votes\nSecretary,Eve,9\n,Fay,7\n{rows}"));
    three.ends_in(&[], ELECTED, &format!("{OFFICES}, Eve 9, Fay 7"));
}

#[test]
fn a_ditto_mark_holds_in_a_long_table() {
    let rows: Vec<String> =
        (1..=10_001).map(|station| format!("Chair,{station},Ann,3\n-//-,{station},Bob,4\n")).collect();
    let election = Election::of(&CLUB, &format!("Office,Station,Candidate,Votes\n{}", rows.concat()));
    assert_eq!(election.certify(&["--expect=ballots=70007"]).votes, "Ann 30003, Bob 40004");
}

#[test]
fn invalid_ballots_count_in_any_order_of_rows_and_columns() {
    let sorted = "station,candidate,votes\n2,Ann,52\n1,Bob,41\n1,Ann,30\n,Spoilt,19\n2,Bob,17\n";
    Election::of(&CLUB, sorted).ends_in(&["--expect=invalid=19"], "Ann is elected", VOTES);
    let swapped = Election::of(&QUESTION, "Count,Answer\n50,Yes\n45,No\n9,Invalid ballots:\n");
    assert_eq!(swapped.votes(&["--expect=invalid=9"]), "No 45, Yes 50");
}

#[test]
fn a_footer_is_no_ballot_whichever_column_has_the_numbers() {
    let votes = ["Chair,#,Ann", "Chair,#,Bob", "Chair,#,Bob", "Treasurer,#,Cara", "Treasurer,#,Dan", "Treasurer,#,Dan"];
    let rows: Vec<String> =
        (1..=24).zip(votes.iter().cycle()).map(|(at, row)| row.replace('#', &at.to_string())).collect();
    for footer in ["Date,10.01.1999,", "Total ballots,24,"] {
        let election = Election::of(&CLUB, &format!("Office,Ballot No,Vote\n{}\n{footer}\n", rows.join("\n")));
        election.ends_in(&["--expect=ballots=12"], ELECTED, "Ann 4, Bob 8, Cara 4, Dan 8");
    }
}

#[test]
fn the_end_of_a_file_is_no_ballot_and_a_line_of_dashes_may_be_none() {
    let votes = "Ann\nBob\nAnn\n".repeat(3);
    assert_eq!(Election::of(&CLUB, &format!("Vote\n{votes}\u{1a}\n")).votes(&["--expect=ballots=9"]), "Ann 6, Bob 3");
    Election::of(&CLUB, &format!("Vote\n{votes}-----\n{votes}")).finds(&[], "counted as ballots");
}

#[test]
fn a_tick_spoils_a_ballot_under_any_word_for_that() {
    for (header, [bad, good]) in [
        ("Rejected", ["x", ""]),
        ("Not valid", ["yes", "no"]),
        ("Not valid (spoilt)", ["yes", "no"]),
        ("Not spoilt", ["no", "yes"]),
    ] {
        let rows = format!("1,Ann,{bad}\n2,Bob,{good}\n3,Ann,{bad}\n4,Bob,{good}\n5,Ann,{good}\n");
        let election = Election::of(&CLUB, &format!("Ballot,Choice,{header}\n{rows}"));
        assert_eq!(election.votes(&["--expect=invalid=2"]), "Ann 1, Bob 2", "{header}");
    }
}

#[test]
fn tellers_may_give_the_majority_before_the_candidates() {
    let report = "Ballots cast,97\nNecessary for election,49\nAnn Ash,51\nBo Elm,44\nRejected ballots,2\n";
    assert_eq!(Election::of(&MAJORITY, report).votes(&[]), "Ann Ash 51, Bo Elm 44");
}

#[test]
fn an_export_with_a_row_for_each_line_of_a_protocol_gets_a_true_answer() {
    let protocol = |(station, [voters, issued, spoilt, ash, elm]): (&str, [u32; 5])| {
        let lines = [
            ("Registered voters", voters),
            ("Ballot papers issued", issued),
            ("Invalid ballots", spoilt),
            ("Ann Ash", ash),
            ("Bo Elm", elm),
        ];
        (1..)
            .zip(lines)
            .map(|(line, (item, figure))| format!("{station},{line},{item},{figure}\n"))
            .collect::<Vec<_>>()
            .concat()
    };
    let rows = ["PS-0130", "PS-0131", "PS-0132"].map(|station| protocol((station, [86, 79, 1, 49, 29])));
    let election = Election::of(&PRESIDENT, &format!("Station,Line,Item,Number\n{}", rows.concat()));
    let answer = ["--column", "choice=Item", "--column", "votes=Number"];
    assert_eq!(election.answered("Which column", &answer), "Ann Ash 147, Bo Elm 87, issued 237");
}
