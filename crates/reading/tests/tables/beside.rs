//! Tables with several vote columns or contests side by side, or with rows of percentages or titles.

use crate::{is, leaders, results};

#[test]
fn a_first_and_a_second_vote_are_contests_of_their_own() {
    let table = "Bezirk;Partei;Erststimmen;Zweitstimmen\nA;CDU;410;380\nA;SPD;395;402\nA;FDP;40;71\nB;CDU;210;190\nB;SPD;250;231\nB;FDP;22;60\n";
    is(&leaders(table), &[("Erststimmen", "SPD", 645), ("Zweitstimmen", "SPD", 633)]);
}

#[test]
fn the_ballots_of_all_beside_the_votes_of_each_are_no_second_contest() {
    let table = "Ward,Candidate,Votes won,Votes cast\nA,Ash,410,905\nA,Birch,495,905\nB,Cedar,300,511\nB,Dogwood,211,511\nC,Elm,77,133\nC,Fir,56,133\n";
    is(&leaders(table), &[("A", "Birch", 495), ("B", "Cedar", 300), ("C", "Elm", 77)]);
}

#[test]
fn questions_side_by_side_are_told_by_how_their_headers_begin() {
    let table = "precinct,prop1_yes,prop1_no,prop2_yes,prop2_no\n1,110,90,61,130\n2,87,101,70,118\n3,203,150,120,230\n4,64,60,41,83\n5,90,71,55,104\n";
    is(&leaders(table), &[("prop1", "prop1_yes", 554), ("prop2", "prop2_no", 665)]);
}

#[test]
fn rows_of_shares_are_left_out() {
    let table = "Precinct,Ash,Birch\nAdams,617,136\nPercent,81.9%,18.1%\nBoone,476,244\nPercent,66.1%,33.9%\nClay,153,585\nPercent,20.7%,79.3%\nDade,210,190\nPercent,52.5%,47.5%\n";
    let found = results("election-2024.csv", table).expect("the shares say no more than the votes");
    assert_eq!(found[""], [("Ash".to_owned(), 1456), ("Birch".to_owned(), 1155)]);
}

#[test]
fn parties_that_make_their_sums_apart_count_once() {
    let rows = [
        (661, 506, 155, 408, 291, 117),
        (197, 115, 82, 310, 200, 110),
        (654, 523, 131, 290, 204, 86),
        (250, 186, 64, 177, 100, 77),
    ];
    let rows = rows.map(|(a, a1, a2, b, b1, b2)| format!("{};{a};{a1};{a2};{b};{b1};{b2}\n", a + b)).concat();
    let table = format!("Gültige Stimmen;CDU;CDU Liste;CDU Personen;SPD;SPD Liste;SPD Personen\n{rows}");
    is(&leaders(&table), &[("", "CDU", 1762)]);
}

#[test]
fn a_title_within_the_table_is_a_contest_where_others_stand_below_it() {
    let table = "Candidate,Votes,Share\nMayor,,\nAsh,410,52.2\nBirch,375,47.8\nClerk,,\nCedar,391,50.1\nDogwood,389,49.9\nSheriff,,\nElm,512,64.4\nFir,283,35.6\n";
    is(&leaders(table), &[("Clerk", "Cedar", 391), ("Mayor", "Ash", 410), ("Sheriff", "Elm", 512)]);
}

#[test]
fn ranked_ballots_count_by_their_first_preferences() {
    let orders = ["Ash,Birch,Cedar", "Ash,Cedar,Birch", "Birch,Ash,Cedar", "Cedar,Birch,Ash", "Ash,Birch,Cedar"];
    let rows = (1..=20).map(|number| [&number.to_string(), orders[number % 5]].join(",") + "\n").collect::<String>();
    is(&leaders(&format!("voter,rank_1,rank_2,rank_3\n{rows}")), &[("", "Ash", 12)]);
}

#[test]
fn ranks_and_the_ballots_of_a_district_make_no_contests() {
    let table = "district,candidate,votes,voix,position\n\
        01,Ash,905,410,2\n01,Birch,905,470,1\n02,Cedar,511,300,1\n02,Dogwood,511,201,2\n03,Elm,133,50,2\n03,Fir,133,79,1\n";
    is(&leaders(table), &[("01", "Birch", 470), ("02", "Cedar", 300), ("03", "Fir", 79)]);
}

#[test]
fn parties_that_stand_for_several_offices_have_votes() {
    let table = "ward,gov_dem,gov_rep,gov_total,senate_dem,senate_rep,senate_total\n\
        1,110,90,204,101,95,199\n2,87,101,190,80,100,183\n3,203,150,360,190,155,350\n4,64,60,127,66,57,125\n5,90,71,163,85,73,160\n";
    is(&leaders(table), &[("gov", "gov_dem", 554), ("senate", "senate_dem", 522)]);
}

#[test]
fn all_districts_answer_a_question_together() {
    let table = "electoral district,valid,q_yes,q_no\n1,434,271,163\n2,357,221,136\n3,378,289,89\n4,402,190,212\n5,391,180,211\n";
    is(&leaders(table), &[("", "q_yes", 1151)]);
}
