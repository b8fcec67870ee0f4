//! Subtotals listed among the choices or places that they add up.

use crate::objections::{asks, name, table};
use crate::unexplained::{sum, votes};
use crate::{is, leaders, results};

#[test]
fn lists_below_their_candidates_are_asked_about() {
    let text = "Candidate,Votes\nAnn Ash,7284\nBen Birch,2936\nRiver,10220\nCora Cedar,11221\nDan Dale,5087\nEve Elm,4107\n\
        Valley,20415\nFay Fir,2041\nSummit,2041\nGus Gorse,18184\nHal Hazel,3467\nCoast,21651\n";
    asks(text, "“River” and “Valley” each have the votes of the choices beside them");
}

#[test]
fn others_that_add_up_the_smaller_candidates_are_not_one_more() {
    let row = |at| {
        let [ash, birch, cedar, dale] = [300, 200, 40, 30].map(|least| votes(least, at));
        format!("{},{ash},{cedar},{birch},{dale},{}", name(at), cedar + dale)
    };
    let found = results("results.csv", &table("Polling station,Ash,Cedar,Birch,Dale,Others", 12, row)).unwrap();
    assert_eq!(found[""].iter().map(|(name, _)| name).collect::<Vec<_>>(), ["Ash", "Cedar", "Birch", "Dale"]);
}

#[test]
fn a_total_counts_and_not_its_only_part_that_is_called_votes() {
    let text = "Candidates,Mill,Barn,Quay,Pre-Poll Votes,Total\n\
        Ann Ash,1211,945,1302,148,3606\nBen Birch,802,1013,655,399,2869\nCora Cedar,95,141,77,31,344\nDan Dale,410,377,298,86,1171\n";
    is(&leaders(text), &[("", "Ann Ash", 3606)]);
}

#[test]
fn nothing_is_asked_about_sums_where_the_places_make_the_total() {
    let ways = [("School", 0..15), ("Advance", 15..18), ("Mobile", 18..20)];
    let place = |at| {
        let letter = if at < 15 { format!("A{at}") } else { String::new() };
        format!("{letter},{},{},{},1", name(at), votes(500, at), votes(300, at))
    };
    let sums = ways.into_iter().map(|(way, rows)| (format!("{way} Subtotal"), rows)).chain([("Total".into(), 0..20)]);
    let sums = sums.map(|(way, rows)| {
        let [ash, birch] = [500, 300].map(|least| sum(least, rows.end) - sum(least, rows.start));
        format!("\n,{way},{ash},{birch},{}", rows.count())
    });
    let places = table("Voting Location,Location Name,Ash,Birch,Rejected Ballots", 20, place);
    let text: String = [places].into_iter().chain(sums).collect();
    is(&leaders(&text), &[("", "Ash", sum(500, 20))]);
}

#[test]
fn voters_and_ballots_in_unknown_words_are_no_choices() {
    let row = |at| {
        let [ash, birch, cedar] = [300, 200, 90].map(|least| votes(least, at));
        let ballots = ash + birch + cedar + 3 + at % 7;
        format!("{},{ballots},{},{ash},{birch},{cedar}", name(at), ballots + votes(250, at))
    };
    let text = table("Polling station,ebrak,zumor,Ann Ash,Ben Birch,Cora Cedar", 40, row);
    is(&leaders(&text), &[("", "Ann Ash", sum(300, 40))]);
    // The largest may be the winner, beside all who lost.
    asks(&text.replace("zumor", "Zoe Zumor"), "“Zoe Zumor” is left out");
}

#[test]
fn what_stands_before_the_accounts_is_no_choice_where_the_rest_makes_the_valid_votes() {
    let row = |at| {
        let [ash, birch] = [9000, 7000].map(|least| votes(least, at));
        let valid = ash + birch - if at < 3 { 1500 } else { 0 };
        format!("{},{},{},{valid},{ash},{birch}", name(at), votes(9, at), votes(60, at))
    };
    let found = results("results.csv", &table("Region,Ebrak,Zumor,Valid votes,Ash,Birch", 20, row)).unwrap();
    assert_eq!(found[""], [("Ash".to_owned(), sum(9000, 20)), ("Birch".to_owned(), sum(7000, 20))]);
}
