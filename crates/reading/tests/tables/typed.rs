//! Small tables as people type them.

use saylau_reading::{Grid, Table, Verdict, read};

use crate::objections::asks;
use crate::{is, leaders};

#[test]
fn a_party_may_be_called_as_totals_are() {
    is(&leaders("Liste;Voix\nEnsemble;1500\nRN;1200\nNFP;900\n"), &[("", "Ensemble", 1500)]);
    is(&leaders("Liste;Voix\nRN;1200\nNFP;900\nEnsemble;2100\n"), &[("", "RN", 1200)]);
    asks("Liste;Voix\nRN;1200\nNFP;900\nEnsemble;2500\n", "Is it a total");
    is(&leaders("Station;Razem;PSL;Lewica\n1;300;210;190\n2;280;190;260\n"), &[("", "Razem", 580)]);
}

#[test]
fn a_margin_does_not_make_a_total_of_the_winner() {
    let rows = "\nA,100,80,20\nB,150,90,60\nC,70,20,50\n";
    is(&leaders(&format!("Ward,Lee,Kim,Margin{rows}")), &[("", "Lee", 320)]);
    asks(&format!("Ward,Lee,Kim,Xq{rows}"), "How should this table be read?");
}

#[test]
fn a_sum_or_a_majority_below_the_candidates_is_not_elected() {
    for figure in [41, 80, 83] {
        asks(&format!("Candidate,Votes\nLee,40\nKim,31\nFox,9\nSpoilt,3\nXq,{figure}\n"), "“Xq” comes last");
    }
}

#[test]
fn offices_are_kept_apart_wherever_they_stand() {
    for text in [
        "Candidate,Votes\nChair,\nLee,40\nKim,31\nTreasurer,\nFox,22\nDay,47\n",
        ",Candidate,Votes\nChair,Lee,40\n,Kim,31\nTreasurer,Fox,22\n,Day,47\n",
    ] {
        is(&leaders(text), &[("Chair", "Lee", 40), ("Treasurer", "Day", 47)]);
    }
    let wide = "Precinct,Mayor - Lee,Mayor - Kim,Clerk - Fox,Clerk - Day\n1,60,40,30,68\n2,50,150,90,101\n";
    is(&leaders(wide), &[("Clerk", "Clerk - Day", 169), ("Mayor", "Mayor - Kim", 190)]);
}

#[test]
fn a_row_that_may_repeat_votes_is_asked_about() {
    let with = |row| format!("Station,Lee,Kim\nHall,20,18\nMill,15,14\n{row}\n");
    asks(&with("of which postal,2,9"), "may be a remark");
    asks(&with("Mill (recount),16,13"), "counted again");
    asks(&with("Xq,35,32"), "as other places together");
}

#[test]
fn candidates_may_stand_among_the_lines_of_a_protocol() {
    let text = "Кандидат;101;102;103;По району\nВ списке;955;1246;960;3161\nНедействительных;7;6;9;22\nГолосов А.А.;213;110;275;598\nЯвкин В.В.;224;332;92;648\n";
    is(&leaders(text), &[("", "Явкин В.В.", 648)]);
}

#[test]
fn rounds_and_shares_are_not_added_to_the_votes() {
    asks("Candidat;1er tour;2nd tour\nMartin;500;610\nDurand;400;650\nPetit;300;\n", "How should this table be read?");
    is(
        &leaders("Station,Lee,,Kim,\n,Votes,%,Votes,%\nA,60,60,40,40\nB,50,25,150,75\nC,30,60,20,40\n"),
        &[("", "Kim", 210)],
    );
}

#[test]
fn a_number_of_voters_under_an_unknown_name_does_not_win() {
    asks("Station,Turnout so far,Lee,Kim\n1,850,510,402\n2,590,400,211\n", "a number of voters");
    asks("Station,Xq,Yes,No\n1,915,510,402\n2,613,400,211\n", "a number of voters");
    is(
        &leaders("Stimmbezirk;Wähler;CSU;Freie Wähler;SPD\nA;995;402;510;77\nB;705;211;400;90\n"),
        &[("", "Freie Wähler", 910)],
    );
}

#[test]
fn an_earlier_election_is_a_contest_of_its_own() {
    is(
        &leaders("Station,Lab,Con,Lab 2019,Con 2019\nA,510,402,380,600\nB,400,211,310,450\n"),
        &[("", "Lab", 910), ("2019", "Con 2019", 1050)],
    );
}

#[test]
fn candidates_do_not_each_win_the_office_they_hold() {
    asks("Кандидат;Должность;Голосов\nАхметов;аким района;51\nКим;директор школы;40\nЛи;врач;7\n", "several elections");
}

#[test]
fn votes_are_not_taken_for_numbers_of_places() {
    asks("Polling station,Ward,Day,Fox\nLibrary,510,402,77\nSchool,400,211,90\nChurch,300,350,45\n", "option=2,3,4");
    is(&leaders("Station,Day,Fox,Lee\nA,4,9,15\nB,8,2,16\nC,3,5,17\n"), &[("", "Lee", 48)]);
}

#[test]
fn a_station_may_have_a_row_for_each_way_of_voting() {
    let text = "Precinct,Type,Cole,Day\n1,Election Day,300,295\n1,Mail,210,107\n1,Total,510,402\n2,Election Day,250,148\n2,Mail,150,63\n2,Total,400,211\n";
    is(&leaders(text), &[("", "Cole", 910)]);
}

#[test]
fn namesakes_do_not_win_together() {
    asks(
        "Кандидат;Год рождения;Голосов\nАхметов А.;1970;300\nАхметов А.;1985;250\nКим;1966;400\n",
        "the same candidate",
    );
}

#[test]
fn a_sum_of_one_contest_is_not_held_against_the_others() {
    let text = "precinct,office,candidate,votes\n1,Mayor,Ann,510\n1,Mayor,Bo,402\n2,Mayor,Ann,400\n2,Mayor,Bo,211\n,Mayor,Ann,910\n,Mayor,Bo,613\n1,Clerk,Cy,300\n1,Clerk,Di,500\n";
    is(&leaders(text), &[("Clerk", "Di", 500), ("Mayor", "Ann", 910)]);
}

#[test]
fn a_total_counts_where_only_some_ways_of_voting_have_a_column() {
    is(&leaders("Candidate,Total,Postal,Proxy\nAnn,410,30,3\nBo,390,80,8\n"), &[("", "Ann", 410)]);
}

#[test]
fn parties_above_their_candidates_make_no_contests() {
    is(&leaders("Candidate,Votes\nLabour,\nLee,40\nKim,31\nGreen,\nFox,22\nDay,52\n"), &[("", "Day", 52)]);
}

#[test]
fn ballots_stay_an_account_where_some_of_their_cells_are_empty() {
    is(&leaders("Station,In the boxes,Ann,Bo\n1,620,300,290\n2,,420,50\n3,,520,70\n"), &[("", "Ann", 1240)]);
}

#[test]
fn a_power_of_ten_counts_only_with_all_its_digits() {
    is(&leaders("Candidate,Votes\nAnn,1.174E+03\nBo,7.34E+02\n"), &[("", "Ann", 1174)]);
    asks("Candidate,Votes\nAnn,1.17E+03\nBo,1.16E+03\n", "no whole numbers");
}

#[test]
fn one_odd_name_makes_no_primary() {
    let text = "precinct,party,candidate,votes\nA,DEM,17,90\nA,REP,Bo,200\nB,DEM,Ann,310\nB,REP,Bo,150\nC,DEM,Ann,280\nC,REP,Bo,95\n";
    is(&leaders(text), &[("", "Ann", 590)]);
}

#[test]
fn stations_that_are_only_numbered_stand_beside_their_total() {
    let text = "Кандидат;№211;№212;№213;Барлығы\nАхметов Б.;552;1482;268;2302\nСәрсенова Г.;62;116;22;200\nЖұмабаев Е.;36;67;19;122\n";
    is(&leaders(text), &[("", "Ахметов Б.", 2302)]);
}

#[test]
fn a_question_about_rounds_offers_each_by_itself() {
    let text = "Round;Candidate;Votes\n1;Ann Hill;412\n1;Bo Lake;380\n1;Cy Moor;208\n2;Ann Hill;470\n2;Bo Lake;545\n";
    let table = Table::of(Grid::of_text(text.as_bytes()), "results.csv");
    let Verdict::Ask(question) = read(&table) else { panic!("only a person knows which round counts") };
    assert_eq!(
        question.readings[0].leaders().to_string(),
        "1: Ann Hill 412, Bo Lake 380; 2: Bo Lake 545, Ann Hill 470"
    );
}

#[test]
fn an_only_candidate_has_the_ballots_that_are_not_invalid() {
    is(&leaders("station,in_boxes,invalid,Ann Hill\n1,620,20,600\n"), &[("", "Ann Hill", 600)]);
}

#[test]
fn votes_outside_the_premises_count_as_well() {
    is(&leaders("Кандидат;В помещении;Вне помещения\nИванов А.П.;598;9\nКим В.С.;590;42\n"), &[("", "Ким В.С.", 632)]);
}
