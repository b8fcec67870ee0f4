//! Tables whose likeliest reading leaves something unexplained.

use crate::{is, leaders, results};

/// Builds CSV text from a header and `rows` generated rows.
pub(crate) fn table(header: &str, rows: u64, row: impl Fn(u64) -> String) -> String {
    [header.to_owned()].into_iter().chain((0..rows).map(row)).collect::<Vec<_>>().join("\n")
}

/// A made-up surname for a number.
pub(crate) fn name(number: u64) -> String {
    let letter = |digit: u64| char::from(b'a' + u8::try_from(digit % 26).unwrap_or(0));
    format!("Mar{}{}son", letter(number / 26), letter(number))
}

pub(crate) fn asks(text: &str, about: &str) {
    let question = results("results.csv", text).expect_err("the table leaves a question");
    assert!(question.contains(about), "{question}");
}

#[test]
fn the_voters_are_not_elected() {
    let rows = "\n1;900;300;200;4\n2;1100;350;310;6\n3;950;280;290;3\n";
    is(&leaders(&format!("Учаске;По списку;Әбенов;Серіков;Жарамсыз{rows}")), &[("", "Әбенов", 930)]);
    asks(&format!("Учаске;Списочный избирательский корпус;Әбенов;Серіков;Жарамсыз{rows}"), "may count voters");
}

#[test]
fn the_winner_beside_numbered_opponents_is_counted() {
    let text = "Constituency,Winner,Votes,Opponent 1,Votes Opponent 1,Opponent 2,Votes Opponent 2\n\
        North,Ann Hill,900,Bo Lake,610,Cy Moor,55\nSouth,Di Nook,720,Ed Park,700,Flo Reed,81\n";
    is(&leaders(text), &[("North", "Ann Hill", 900), ("South", "Di Nook", 720)]);
}

#[test]
fn who_is_often_just_ahead_and_never_behind_is_the_winner_of_each_row() {
    let row = |at| format!("{},{},{}", name(at), 1000 + at * 37 % 50, 990 - at * at * 7 % 23 - at % 3 * 350);
    asks(&table("Precinct,Alpha votes,Beta votes", 30, row), "never behind");
}

#[test]
fn days_are_no_choices() {
    let row = |at| format!("{},{},{},{}", name(at), 100 + at * 37 % 90, 90 + at * 53 % 97, 80 + at * 71 % 113);
    asks(&table("Ward,Day 1,Day 2,Day 3", 12, row), "“day” stands above them all");
}

#[test]
fn what_describes_candidates_splits_no_constituency() {
    let row = |at| {
        format!(
            "{},{},{},{}",
            name(200 + at / 6),
            name(at),
            ["GEN", "SC"][usize::from(at % 2 == 1)],
            100 + at * at * 37 % 911
        )
    };
    asks(&table("Constituency,Candidate,Category,Votes", 60, row), "--column \"none=Category\"");
}

#[test]
fn a_table_of_turnout_holds_no_ballots() {
    let row =
        |at| format!("{},{},{}", name(at / 2), 900 + at * 37 % 911, ["camara", "senado"][usize::from(at % 2 == 1)]);
    assert!(results("t.csv", &table("municipio,votantes,votacion", 60, row)).is_err());
}

#[test]
fn votes_of_five_digits_in_every_row_are_no_codes() {
    let first = |at: u64| 60_000 + at * at * 7919 % 30_000;
    let row = |at| format!("{},{},{},{}", name(at), first(at), 5000 + at * 5303 % 9000, 4000 + at * 3701 % 9000);
    is(&leaders(&table("Precinct,CDU,FDP,AfD", 30, row)), &[("", "CDU", (0..30).map(first).sum())]);
    asks(&table("Precinct,Ash,Birch,Cedar", 30, row), "“Ash” may be one more of them");
}

#[test]
fn a_mayor_stands_in_all_districts_beside_a_councillor_of_one() {
    let text = "District,Office,Candidate,Votes\n1,Mayor,Ann Hill,500\n1,Mayor,Bo Lake,310\n2,Mayor,Ann Hill,220\n2,Mayor,Bo Lake,290\n\
        3,Mayor,Ann Hill,410\n3,Mayor,Bo Lake,170\n3,Council,Cy Moor,330\n3,Council,Di Nook,240\n";
    is(&leaders(text), &[("Council", "Cy Moor", 330), ("Mayor", "Ann Hill", 1130)]);
}

#[test]
fn a_sum_of_constituencies_is_no_constituency() {
    let text = "Constituency,Labour,Conservative,Green,Rejected\nAsh,21011,15302,3107,88\nBirch,9120,24417,2250,71\n\
        Cedar,17003,16900,5021,93\nWessex,47134,56619,10378,252\n";
    is(&leaders(text), &[("Ash", "Labour", 21011), ("Birch", "Conservative", 24417), ("Cedar", "Labour", 17003)]);
}

#[test]
fn the_votes_of_a_candidate_are_those_of_all_ways_of_voting() {
    let text = "Candidate,Candidate Booth Votes,Candidate Postal Votes,Candidate Total Votes\n\
        Ann Hill,6148,216,6364\nBo Lake,6020,931,6951\nCy Moor,1207,55,1262\n";
    is(&leaders(text), &[("", "Bo Lake", 6951)]);
}

#[test]
fn first_and_second_votes_may_take_turns() {
    let votes = |at: u64| [37, 53, 71, 89, 101, 113].map(|step| 200 + (at + 3) * (at + step) * step % 997);
    let row = |at| {
        let all = votes(at);
        let [first, second] = [0, 1].map(|turn| all.iter().skip(turn).step_by(2).sum::<u64>());
        format!("{},{first},{second},{}", name(at), all.map(|votes| votes.to_string()).join(","))
    };
    let found = results("t.csv", &table("Precinct,D,F,Ash,Ashlist,Elm,Elmlist,Oak,Oaklist", 12, row)).unwrap();
    let of = |name: &str, column: usize| (name.to_owned(), (0..12).map(|at| votes(at)[column]).sum::<u64>());
    assert_eq!(found["D"], [of("Ash", 0), of("Elm", 2), of("Oak", 4)]);
    assert_eq!(found["F"], [of("Ashlist", 1), of("Elmlist", 3), of("Oaklist", 5)]);
}

#[test]
fn two_rounds_are_not_added_up() {
    let text = "candidato;etapa_x;votos\nAna;Primera vuelta;500\nBeto;Primera vuelta;610\nCruz;Primera vuelta;270\nAna;Segunda vuelta;720\nBeto;Segunda vuelta;690\n";
    is(&leaders(text), &[("Primera vuelta", "Beto", 610), ("Segunda vuelta", "Ana", 720)]);
}

#[test]
fn a_place_that_is_the_sum_of_the_others_for_some_choices_is_asked_about() {
    let votes = |at: u64| [37, 53, 71].map(|step| 200 + at * at * step % 397);
    let row = |at| format!("{},{}", name(at), votes(at).map(|votes| votes.to_string()).join(","));
    let [ash, elm] = [0, 1].map(|choice| (0..15).map(|at| votes(at)[choice]).sum::<u64>());
    asks(&format!("{}\nKlgft,{ash},{elm},17", table("Precinct,Ash,Elm,Oak", 15, row)), "“Klgft” the whole");
}

#[test]
fn a_total_under_another_name_is_not_elected_where_it_is_a_few_votes_off() {
    let text = "Precinct,Candidate,Votes\nA,Ann Hill,500\nA,Bo Lake,310\nA,State Votes,812\nB,Ann Hill,220\nB,Bo Lake,290\nB,State Votes,510\n";
    asks(text, "“State Votes” has the largest figure");
}

#[test]
fn a_total_among_ways_of_voting_is_not_added_though_one_way_is_unknown() {
    let ways = [("Total", 15), ("Absentee", 1), ("Provisional", 2), ("Election day", 8), ("At the clerk's", 4)];
    let rows = |at| {
        ways.map(|(way, times)| format!("{at},{way},Ann,{}\n{at},{way},Bo,{}", times * (41 + at), times * (30 - at)))
            .join("\n")
    };
    is(&leaders(&table("precinct,sort,candidate,votes", 3, rows)), &[("", "Ann", 15 * (41 + 42 + 43))]);
}

#[test]
fn a_few_local_names_make_no_contest_of_a_region() {
    let rows = |at| {
        format!(
            "{0},Ann,{1}\n{0},Bo,{2}\n{0},{3},7\n{0},{4},3",
            name(at),
            900 + at * at,
            700 - 13 * at,
            name(at + 10),
            name(at + 20)
        )
    };
    is(&leaders(&table("tract of land,candidate,votes", 5, rows)), &[("", "Ann", 4530)]);
}

#[test]
fn a_constituency_may_be_called_like_blank_ballots() {
    let expected = [("Aurich", "SPD", 5200), ("Leer", "CDU", 4679)];
    is(&leaders("Wahlkreis,Gültige,CDU,SPD\nAurich,9300,4100,5200\nLeer,7810,4679,3131\n"), &expected);
    is(
        &leaders("Wahlkreis,Partei,Stimmen\nAurich,CDU,4100\nAurich,SPD,5200\nLeer,CDU,4679\nLeer,SPD,3131\n"),
        &expected,
    );
}

#[test]
fn a_name_that_ends_like_a_total_does_not_vanish() {
    let rows = "\n1,320,280,114,714\n2,210,260,109,579\n3,455,301,122,878\n4,180,199,107,486\n";
    let long = "Ann Hill of the Local List /Town/ tot";
    is(&leaders(&format!("Station,{long},Bo Lake,Cy Moor,Valid votes{rows}")), &[("", long, 1165)]);
    asks(&format!("Station,Hill/Total,Bo Lake,Cy Moor,Valid votes{rows}"), "“Hill/Total” seems to hold votes");
}

#[test]
fn people_who_never_meet_are_not_compared_without_a_question() {
    let rows = |at| format!("{at},{},{}\n{at},{},{}", name(at / 3), 300 + at * at, name(at / 3 + 9), 280 - 7 * at);
    asks(&table("precinct,candidate,votes", 6, rows), "never appear in the same place");
}

#[test]
fn short_lines_above_an_empty_one_are_no_header() {
    let text = "Results,,,\nAs of,14 October,15:11,\n,,,\nWard,Candidate,Party,Votes\nA,Ann,Red,500\nA,Bo,Blue,310\nB,Ann,Red,220\nB,Bo,Blue,290\n";
    is(&leaders(text), &[("", "Ann", 720)]);
}

#[test]
fn a_sum_in_two_rows_takes_nobody_off_the_ballot() {
    asks("Ward;Hart;Cole;Moss;Dale;Rejected\nN;100;200;300;90;3\nS;120;210;330;77;4\n", "“Moss” is left out");
}
