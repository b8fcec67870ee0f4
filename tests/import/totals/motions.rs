//! The totals of a meeting's motions: in a row each, or below their titles in minutes.

use super::Election;
use super::blocks::QUESTION;

const TABLE: &str = "Motion,For,Against,Abstain\nBudget,30,10,2\nRoof,15,25,2\n";
const POSTAL: &str = "Motion,For,Against,Abstain\nBudget,3,32,0\nRoof,14,1,1\n";
const VOTES: &str = "Against 35, For 45";
const ROOF_IS_LOST: &str = "Roof” is not adopted";
const ADDED: [&str; 2] = ["--column", "station=file"];
const ALL: [&str; 1] = ["--expect=ballots=42"];
const IN_A_TEXT: &str = "For: {yes}; Against: {no}; Abstained: 2,";

/// The motions of [`TABLE`], with their votes written in this `form`.
fn minutes(form: &str) -> String {
    let [budget, roof] = [("30", "10"), ("15", "25")].map(|(yes, no)| form.replace("{yes}", yes).replace("{no}", no));
    format!(
        "Members present,42\n\nMotion 1: Budget,\n{budget}\nCarried,\n\nMotion 2: Roof,\n{roof}\nLost,\n\nChair,Ann Ash\n"
    )
}

#[test]
fn each_row_under_a_header_of_motions_has_a_result() {
    for table in [
        TABLE,
        "No.,Resolution,Name,For,Against,Abstentions,Total,Result\n1,Budget,Ann Ash,30,10,2,42,Carried\n2,Roof,Bo Elm,15,25,2,42,Lost\n",
        "Item,Description,For,Against,Abstentions,Spoilt\n1,Budget,30,10,1,1\n2,Roof,15,25,-,2\n",
        "Motion,Branch,For,Against,Abstain\nBudget,North,21,4,2\n,South,9,6,—\nRoof,North,7,19,1\n,South,8,6,1\n",
    ] {
        Election::of(&QUESTION, table).ends_in(&ALL, ROOF_IS_LOST, VOTES);
    }
}

#[test]
fn rows_that_may_be_places_or_parts_are_asked_about() {
    for table in [
        TABLE.replace("Motion", "Branch"),
        TABLE.replace("Motion", "Motion 1"),
        TABLE.replace("Roof", "Budget - postal"),
        TABLE.replace("Roof", "By proxy"),
    ] {
        Election::of(&QUESTION, &table).asks(&[], "--reading");
    }
}

#[test]
fn a_false_total_stops_the_motions() {
    let table = "Motion,For,Against,Total\nBudget,30,10,40\nRoof,45,25,40\nFees,21,19,40\n";
    Election::of(&QUESTION, table).stops(&[], "a.csv:3");
}

#[test]
fn minutes_are_read_however_they_write_the_votes() {
    for form in [
        IN_A_TEXT,
        "For,{yes}\nAgainst,{no}\nAbstained,2",
        "For,{yes},Against,{no},Abstained,2",
        "For,Against,Abstained\n{yes},{no},2",
        "Voted:,For,Against,Abstained\nVotes,{yes},{no},2\n% of those voting,47.6,47.6,4.8",
        "{yes} votes For and {no} Against and 2 abstained,",
    ] {
        Election::of(&QUESTION, &minutes(form)).ends_in(&[ALL[0], "--voters=50"], ROOF_IS_LOST, VOTES);
    }
    let text = "1. Смета\nГолосовали: «за» – 40 (единогласно)\nПринято\n\n2. Кровля\n«за» – 15, «против» – 25, «воздержались» – нет\nНе принято\n";
    Election::of(&QUESTION, text).ends_in(&[], "“2. Кровля” is not adopted", "за 55, против 25");
}

#[test]
fn minutes_with_unexplained_votes_are_not_certified() {
    for (usual, odd) in [
        ("Lost", "Plus 16 in favour by email,\nLost"),
        ("Chair,Ann Ash", "Ann Ash,25\nBo Elm,17"),
        ("Motion 2: Roof", "Recount"),
        ("For: 15", "For: ___"),
        ("For: 15", "For: 115"),
    ] {
        Election::of(&QUESTION, &minutes(IN_A_TEXT).replace(usual, odd)).stops(&[], "a.csv");
    }
}

#[test]
fn what_the_count_does_not_bear_out_has_a_warning() {
    for (usual, odd, warning) in [
        ("Carried", "Lost", "says “Lost” of “Motion 1: Budget”"),
        ("Budget", "Budget (needs two thirds)", "has no effect on the count"),
        ("Chair,Ann Ash", "Motion 3: Fees,\nCarried unanimously,", "a.csv:12 may speak of a further vote"),
    ] {
        Election::of(&QUESTION, &minutes(IN_A_TEXT).replace(usual, odd)).finds(&[], warning);
    }
}

#[test]
fn the_motions_of_several_places_are_added_up_each_by_itself() {
    let (outcome, votes) = ("“Roof” is adopted", "Against 68, For 62");
    let sheets = |[one, other]: [&str; 2], table| Election::of_sheets(&QUESTION, &[(one, TABLE), (other, table)]);
    let [in_other_words, misspelt] =
        [("For,Against", "Yes,No"), ("Roof", "Repairs")].map(|(own, other)| POSTAL.replace(own, other));
    sheets(["Station 1", "Station 2"], &in_other_words).ends_in(&[], outcome, votes);
    sheets(["Station 1", "Station 2"], &misspelt).finds(&[], "Some places have no votes on");
    sheets(["North", "South"], POSTAL).finds(&[], "--column station=file");
    sheets(["North", "South"], POSTAL).ends_in(&ADDED, outcome, votes);
    Election::of(&QUESTION, TABLE).and("b.csv", POSTAL).ends_in(&[], outcome, votes);
}

#[test]
fn minutes_of_two_meetings_are_not_added_up_unasked() {
    let election = Election::of(&QUESTION, &minutes(IN_A_TEXT))
        .and("b.csv", &minutes(IN_A_TEXT).replace("30", "29").replace("25", "24"));
    assert_eq!(election.answered("parts of one vote", &ADDED), "Against 69, For 89");
}

#[test]
fn a_stated_outcome_is_compared_under_the_rule_that_is_given() {
    let election =
        Election::of(&QUESTION, "Motion,For,Against,Abstain,Result\nBudget,20,10,12,Carried\nRoof,15,25,2,Lost\n");
    assert_eq!(election.votes(&[]), "Against 35, For 35");
    for rule in ["--base=ballots", "--threshold=75"] {
        election.finds(&[rule], "says “Carried” of “Budget”");
    }
}

#[test]
fn a_motion_may_sound_like_an_answer() {
    let table =
        "Motion,Answer,Votes\nApprove the budget,For,30\nApprove the budget,Against,10\nRoof,For,15\nRoof,Against,25\n";
    Election::of(&QUESTION, table).ends_in(&[], ROOF_IS_LOST, VOTES);
}

#[test]
fn the_rows_of_a_motion_may_differ_in_case_or_begin_with_their_sum() {
    let table = "Motion,Precinct,Yes,No\nBudget,North,210,40\nBudget,South,60,35\nBudget,West,30,25\nRoof,North,70,190\nRoof,South,55,41\nRoof,West,25,19\n";
    let with_sums = table.replace("Budget,N", "Budget,,300,100\nBudget,N").replace("Roof,N", "Roof,,150,250\nRoof,N");
    for table in [table.replace("Budget,S", "budget,S"), with_sums] {
        Election::of(&QUESTION, &table).ends_in(&[], ROOF_IS_LOST, "No 350, Yes 450");
    }
}

#[test]
fn a_way_of_voting_or_a_region_decides_no_motion_by_itself() {
    let referendum = ["--kind=referendum", "--date=1999-06-06", "--voters=100"];
    for (kind, [one, other]) in [(&QUESTION[..], ["Hall", "Postal"]), (&referendum, ["Akmola", "Almaty"])] {
        let election = Election::of_sheets(kind, &[(one, TABLE), (other, POSTAL)]);
        assert_eq!(election.answered("one vote?", &ADDED), "Against 68, For 62");
    }
}

#[test]
fn answers_with_several_figures_are_no_single_ballots() {
    let table =
        "Motion,Vote,In person,Online\nBudget,For,60,20\nBudget,Against,25,8\nRoof,For,21,7\nRoof,Against,64,21\n";
    let votes =
        Election::of(&QUESTION, table).answered("Which column", &["--column", "choice=2", "--column", "votes=3-4"]);
    assert_eq!(votes, "Against 118, For 108");
    let election = Election::of(&QUESTION, "Vote,Motion 1,Motion 2\nFor,63,28\nAgainst,36,71\n");
    assert_eq!(election.votes(&["--column", "choice=1", "--column", "votes=2"]), "Against 36, For 63");
}

#[test]
fn columns_with_the_same_voters_and_ballots_may_be_motions() {
    let table = "Ответ,Смета,Ремонт крыши,Устав\nЗа,34,106,38\nПротив,99,27,95\nИзбирателей,159,159,159\n\
                 Проголосовало,136,136,136\nНедействительных,3,3,3\n";
    Election::of(&QUESTION, table).asks(&[], "--column contest=1");
}

#[test]
fn motions_side_by_side_keep_their_abstentions() {
    let table = "Station,Question 1,,,Question 2,,\n,For,Against,Abstentions,For,Against,Abstentions\n\
                 101,45,40,15,30,61,9\n102,52,44,18,35,72,7\n";
    Election::of(&QUESTION, table).ends_in(&["--base=ballots"], "97 of 214", "Against 217, For 162");
}

#[test]
fn the_ways_of_voting_on_a_motion_are_added_up() {
    let table = "Station,Question,Yes,,No,\n,,In person,Postal,In person,Postal\n101,Budget,47,5,21,17\n102,Budget,65,8,24,19\n";
    Election::of(&QUESTION, table).ends_in(&[], "60.68%", "No 81, Yes 125");
}

#[test]
fn questions_side_by_side_share_the_only_column_of_invalid_ballots() {
    let table = "Station,Invalid,Land,,Tax,\n,,Yes,No,Yes,No\n101,5,46,44,20,70\n102,4,41,39,30,50\n";
    let election = Election::of(&["--kind=referendum", "--date=1999-06-06", "--voters=200"], table);
    election.ends_in(&[], "“Land” is not adopted", "No 203, Yes 137");
}

#[test]
fn a_motion_that_is_named_once_holds_for_the_places_below() {
    let table = "Question,Station,Yes,No\nSell the hall?,North,30,10\n,South,4,29\n";
    Election::of(&QUESTION, table).ends_in(&[], "34 of 73", "No 39, Yes 34");
}

#[test]
fn those_opposed_vote_against() {
    let table = "Resolution,In favour,Opposed\nAccounts,52,nil\nDues,21,30\n";
    Election::of(&QUESTION, table).ends_in(&[], "“Dues” is not adopted", "In favour 73, Opposed 30");
    let table = "Motion,Proposed,Opposed,For,Against\nRoof,Ann Ash,Bo Elm,30,12\nDues,Cy Oak,Di Fir,11,33\n";
    Election::of(&QUESTION, table).ends_in(&[], "“Dues” is not adopted", "Against 45, For 41");
}

#[test]
fn a_motion_without_its_number_on_another_sheet_is_a_question() {
    let hall = "Motion,For,Against\nMotion 1: Budget,30,10\nMotion 2: Roof,15,25\n";
    let sheets = [("Hall", hall), ("Postal", "Motion,For,Against\nBudget,5,20\nRoof,20,5\n")];
    Election::of_sheets(&QUESTION, &sheets).asks(&["--column=station=file"], "Motion 1: Budget=Budget");
}
