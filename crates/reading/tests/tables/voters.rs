//! Tables resolved by turnout: a voter votes once per contest, and some abstain. That distinguishes contests from
//! places, and choices from protocol lines.

use saylau_reading::{Grid, Table, Verdict, read};

use crate::no_votes::about;
use crate::objections::{asks, name, table};
use crate::{is, leaders, results};

#[test]
fn the_same_voters_in_two_rows_are_not_added_up() {
    let row = |at: u64| {
        let (town, body, swing) =
            if at < 30 { (at / 2, ["CM", "AM"][usize::from(at % 2 == 1)], at % 2 * 40) } else { (at, "AF", 0) };
        let (alder, birch) = (about(900, town, 1) + swing, about(800, town, 2) - swing);
        format!("{},{body},{alder},{birch},{}", name(town), alder + birch)
    };
    asks(&table("Town,Body,Alder,Birch,Valid votes", 330, row), "Does “Body” name several elections?");
}

/// A table with two groups of two candidates in each of twenty towns. `tenths` scales the second group's votes relative
/// to the first's.
fn groups(tenths: impl Fn(u64) -> u64, order: [u64; 4]) -> String {
    let row = |at: u64| {
        let (town, who) = (at / 4, order[usize::try_from(at % 4).unwrap_or(0)]);
        let votes = about(500, town, 1)
            * [6, 4, 7, 3][usize::try_from(who).unwrap_or(0)]
            * if who < 2 { 10 } else { tenths(town) }
            / 100;
        format!("{},{},{},{votes}", name(town), name(200 + who / 2), name(100 + who))
    };
    table("Town,Xq,Candidate,Votes", 80, row)
}

#[test]
fn groups_with_about_as_many_votes_may_be_offices_in_any_order() {
    asks(&groups(|_| 10, [0, 2, 1, 3]), "Does “Xq” name several elections?");
}

#[test]
fn groups_whose_votes_differ_may_be_alliances() {
    let row = |at: u64| {
        let (town, party) = (at / 9, at % 9);
        let votes = about(500, town, party) * (1 + (town + party / 3) % 3 * 2);
        // Independents stand in every pact.
        let called = if party % 3 == 2 { "Independent".to_owned() } else { name(100 + party) };
        format!("{},{},{called},{votes}", name(town), name(200 + party / 3))
    };
    asks(&table("Town,Xq,Party,Votes", 180, row), "Does “Xq” name several elections?");
}

#[test]
fn people_side_by_side_who_never_meet_are_of_several_contests() {
    let text = "Precinct,Alder,Birch,Cedar,Dogwood,Valid votes\n1,400,310,0,0,710\n2,350,290,0,0,640\n3,0,0,500,220,720\n4,0,0,410,380,790\n";
    asks(text, "never appear in the same place");
}

#[test]
fn hundreds_of_candidates_of_a_year_are_not_compared() {
    let row = |at: u64| format!("{},{},{}", 2015 + at / 200 * 4, name(at), about(900, at, 1));
    asks(&table("Year,Candidate,Votes", 400, row), "The file may hold several elections");
}

#[test]
fn those_who_stayed_away_are_not_elected() {
    let row = |at| {
        let [away, void, alder, birch] =
            [(450, 1), (9, 2), (400, 3), (500, 4)].map(|(least, column)| about(least, at, column));
        format!("{},{},{away},{void},{alder},{birch}", name(at), away + void + alder + birch)
    };
    let found =
        results("results.csv", &table("Town,Registered,Abstentions,Null,Alder,Birch", 12, row)).expect("all is said");
    assert_eq!(found[""].iter().map(|(name, _)| name).collect::<Vec<_>>(), ["Alder", "Birch"]);
    asks(&table("Town,Registered,ASBTEN,Null,Alder,Birch", 12, row), "those who did not vote");
}

#[test]
fn nearly_all_ballots_are_not_the_invalid_ones() {
    let text = "Barrio,Total,Nulos,Total no nulos,Alder,Birch,Cedar\n\
        Sol,1260,11,1249,700,406,143\nLuna,988,9,979,350,540,89\nMar,1105,14,1091,610,390,91\nRío,870,6,864,300,470,94\n";
    is(&leaders(text), &[("", "Alder", 1960)]);
}

#[test]
fn a_city_is_not_set_aside_as_a_village_is() {
    let row = |odd| {
        move |at: u64| {
            let size = if at == 3 { 9000 } else { 400 };
            let cedar = if at == odd { "withdrew".to_owned() } else { about(50, at, 3).to_string() };
            format!("{},{},{},{cedar}", name(at), about(size, at, 1), about(size, at, 2))
        }
    };
    let header = "Town,Alder votes,Birch votes,Cedar votes";
    asks(&table(header, 20, row(3)), "the first in line 5");
    assert!(results("results.csv", &table(header, 20, row(4))).is_ok());
}

#[test]
fn a_party_that_stood_once_is_no_line_of_an_account() {
    let row = |at| {
        let (alder, birch, new) = (about(900, at, 1), about(800, at, 2), if at == 7 { "230" } else { "" });
        format!("{},{},{alder},{birch},{new}", name(at), alder + birch + about(240, at, 3))
    };
    assert!(results("results.csv", &table("Town,Valid votes,Alder,Birch,Cedar", 8, row)).is_ok());
}

#[test]
fn those_who_stayed_away_in_a_year_are_not_elected() {
    let row = |at| {
        format!("{},{},{},{},{}", name(at), about(2000, at, 1), about(600, at, 2), about(400, at, 3), about(380, at, 4))
    };
    let table = Table::of(Grid::of_text(table("Barrio,Xq,Abstención-2019,PP-2019,PSOE-2019", 12, row).as_bytes()), "");
    let shown = match read(&table) {
        Verdict::Read(reading) => reading.leaders(),
        Verdict::Ask(question) => question.readings[0].leaders(),
    };
    assert!(!shown.to_string().contains("Abstención"), "{shown}");
}

#[test]
fn first_districts_of_several_regions_are_not_added_up() {
    let row = |at: u64| {
        let (one, other) = (about(9000, at, 1), about(8000, at, 2));
        format!("{},{}e circonscription,{one},{other},{}", name(at / 3), at % 3 + 1, one + other)
    };
    let contests = |names| leaders(&table(&format!("Département,Circonscription,{names},Exprimés"), 12, row)).len();
    assert_eq!((contests("Gauche,Droite"), contests("MACRON,LE PEN")), (12, 1));
}
