//! Tables that are explained by their percentages, their levels of places or the order of their rows.

use crate::objections::{asks, name, table};
use crate::{is, leaders, results};

#[test]
fn an_amount_beside_candidates_is_votes_unless_it_is_money() {
    let rows = "\nAnn,5200,a\nBo,4100,b\nCy,700,c\n";
    is(&leaders(&format!("candidate,value,note{rows}")), &[("", "Ann", 5200)]);
    asks(&format!("candidate,value,donor{rows}"), "No header says");
    asks(&format!("party,value,note{rows}"), "No header says");
}

#[test]
fn shares_show_which_figures_are_the_votes() {
    let text = "Labour,9100,5212,52.12\nConservative,300,3101,31.01\nLiberal Democrat,4410,1687,16.87\n";
    is(&leaders(text), &[("", "Labour", 5212)]);
}

#[test]
fn winners_of_different_seats_are_not_compared() {
    asks("candidate,votes,share\nAnn,4700,40.96\nBo,7543,61.05\nCy,3100,55.10\nDi,9000,48.20\n", "of different totals");
}

#[test]
fn a_column_that_may_name_offices_is_asked_about() {
    let rows = |at| {
        format!(
            "{at},Ann,{},A\n{at},Bo,{},A\n{at},Cy,{},B\n{at},Di,{},B",
            300 + at * at,
            200 - at,
            410 - 9 * at,
            90 + 7 * at
        )
    };
    asks(&table("precinct,candidate,votes,xq", 6, rows), "Does “xq” name several elections?");
}

#[test]
fn what_describes_candidates_makes_no_contest() {
    let row = |at: u64| {
        format!(
            "Seat {},{},List {},{},{}",
            at / 6,
            name(at),
            at % 6,
            if at.is_multiple_of(2) { "GEN" } else { "SC" },
            9000 - at * at
        )
    };
    let found = leaders(&table("constituency,candidate,party,category,votes", 48, row));
    assert_eq!(found, (0..8).map(|at| (format!("Seat {at}"), name(6 * at), 9000 - 36 * at * at)).collect::<Vec<_>>());
}

#[test]
fn a_nation_counts_once_beside_its_regions_and_stations() {
    let text = "level,region,station,Ann,Bo\nnation,,,700,580\nregion,North,,500,330\nregion,South,,200,250\n\
        station,North,1,400,300\nstation,North,2,100,30\nstation,South,3,200,250\n";
    is(&leaders(text), &[("", "Ann", 700)]);
}

#[test]
fn the_total_of_one_place_is_not_added_to_it() {
    let text = "Ward,Ann,Bo\nA,412,380\nB,120,301\nNorth total,532,681\nC,950,610\nSouth total,950,610\n";
    is(&leaders(text), &[("", "Ann", 1482)]);
    asks("level,station,Ann,Bo\nnation,,7200,4800\nlocal,17,7200,4800\n", "the whole");
}

#[test]
fn registered_voters_are_not_counted() {
    asks("County,Democratic,Republican,Unaffiliated\nElk,6711,2900,3023\nOak,2100,4162,907\n", "registered voters");
}

#[test]
fn a_table_on_its_side_stays_there() {
    let text = |cell| {
        format!(
            "Station,Hall,School,Mill\nRegistered voters,{cell},1100,950\nAnn,300,350,280\nBo,200,310,290\nInvalid,4,6,3\n"
        )
    };
    is(&leaders(&text("about 900")), &[("", "Ann", 930)]);
    is(&leaders(&(text("900") + "Total,1404,1766,1523\n")), &[("", "Ann", 930)]);
}

#[test]
fn an_office_is_no_choice_where_the_choices_make_the_valid_votes() {
    let row = |at: u64| {
        let (office, red, blue) =
            (if at.is_multiple_of(2) { "PRESIDENTE" } else { "DIPUTADO" }, 300 + at * at, 340 - 7 * at);
        format!("{},{office},{red},{blue},{},{}", at / 2, red + blue, at % 3)
    };
    let found = leaders(&table("mesa,candidatura,ROJO,AZUL,voto valido,voto nulo", 12, row));
    is(&found, &[("DIPUTADO", "ROJO", 2086), ("PRESIDENTE", "ROJO", 2020)]);
}

#[test]
fn rows_keep_their_lines_from_block_to_block() {
    use saylau_reading::{Grid, Table};
    let remark = "x".repeat(500);
    let text = table("precinct,remark,votes", 5000, |at| format!("{at},\"{remark}\nmore\",7"));
    let table = Table::of(Grid::of_text(text.as_bytes()), "results.csv");
    assert_eq!(table.lines, (1..=5000).map(|row| 2 * row).collect::<Vec<u64>>());
}

#[test]
fn rounded_shares_and_seats_are_no_votes() {
    asks(&table("Ward,Lee,Kim", 6, |at| format!("{},{},{}", name(at), 40 + 4 * at, 60 - 4 * at)), "as percentages do");
    assert!(
        results(
            "camara.csv",
            "Partido,Diputados MR,Diputados RP,Total\nPAN,137,69,206\nPRD,90,36,126\nPRI,65,41,106\n"
        )
        .is_err()
    );
}

#[test]
fn questions_with_a_number_and_a_text_are_not_added_up() {
    let row = |at: u64| {
        let (size, [yes, no]) = (1 + at / 2, if at.is_multiple_of(2) { [70, 30] } else { [40, 59] });
        format!("{},{},{},{},{}", 1 + at % 2, name(at % 2), name(9 + at / 2), yes * size + size % 3, no * size)
    };
    is(
        &leaders(&table("cod,desc,nazione,voti_si,voti_no", 12, row)),
        &[("1", "voti_si", 1476), ("2", "voti_no", 1239)],
    );
}
