//! The columns of ballots: one vote in several of them, and votes or marks that look like something else.

use super::blocks::QUESTION;
use super::names::ballots;
use super::tallies::roll_call;
use super::{Election, LISTS, MAJORITY};

const BOARD: [&str; 3] = ["--rule=plurality", "--seats=2", "--date=2024-05-01"];
const APART: [(&str, usize); 4] = [("For,", 8), ("Against,", 4), (",For", 2), (",Against", 9)];

#[test]
fn no_under_valid_is_no_vote_against() {
    let sheet = ballots("Choice,Valid", &[("Yes,Yes", 9), ("No,Yes", 8), ("Yes,No", 2)]);
    Election::of(&QUESTION, &sheet).ends_in(&[], "Spoilt 2", "No 8, Yes 9");
    let referendum = ["--kind=referendum", "--date=1999-06-06", "--voters=25"];
    assert_eq!(Election::of(&referendum, &sheet).votes(&[]), "No 8, Yes 9");
}

#[test]
fn a_column_for_each_way_of_voting_is_one_vote() {
    for header in ["Hall,Postal", "In person,Proxy", "Очно,Заочно"] {
        let election = Election::of(&QUESTION, &ballots(header, &APART));
        assert_eq!(election.answered("parts of one vote?", &["--column", "choice=2-3"]), "Against 13, For 10");
    }
    let marks = [("x,,,", 8), (",x,,", 4), (",,x,", 2), (",,,x", 9)];
    let sheet = ballots("Hall For,Hall Against,Postal For,Postal Against", &marks);
    Election::of(&QUESTION, &sheet).asks(&[], "parts of one vote?");
}

#[test]
fn motions_that_no_voter_shares_get_a_warning() {
    Election::of(&QUESTION, &ballots("North,South", &APART)).finds(&[], "the same choices from different voters");
}

#[test]
fn two_columns_of_names_do_not_each_fill_the_board() {
    for header in ["Vote,Vote", "Candidate A,Candidate B"] {
        let election = Election::of(&BOARD, &ballots(header, &[("Ash,Elm", 8), ("Elm,Oak", 5), ("Oak,Ash", 3)]));
        let votes = election.answered("parts of one vote?", &["--column", "choice=2-3", "--votes-each", "2"]);
        assert_eq!(votes, "Ash 11, Elm 13, Oak 8");
    }
}

#[test]
fn a_motion_may_have_any_word_in_its_title() {
    for title in ["Party budget", "Date change", "Продажа участка"] {
        let sheet = roll_call(&format!("Member,Roof,{title},Dues"), "@,?,?,?");
        assert_eq!(Election::of(&QUESTION, &sheet).votes(&[]), "Against 12, For 24");
        let sheet = sheet.replace("For", "Yes").replace("Against", "No");
        Election::of(&QUESTION, &sheet).finds(&[], "add --column choice=2 --column choice=3 --column choice=4");
    }
}

#[test]
fn an_office_that_is_passed_over_gets_a_warning() {
    let sheet =
        roll_call("Member,Chair,Deputy", "@,?").replace("For", "Di Fir,Ed Low").replace("Against", "Jo Kim,Al Roy");
    Election::of(&MAJORITY, &sheet).finds(&[], "“Deputy” are not counted");
}

#[test]
fn a_surname_may_be_a_word_for_a_place() {
    let sheet = ballots("Ward,Elm,Oak", &[("Yes,No,No", 9), ("No,Yes,No", 5), ("No,No,Yes", 2)]);
    assert_eq!(Election::of(&MAJORITY, &sheet).votes(&[]), "Elm 5, Oak 2, Ward 9");
    let sheet =
        roll_call("Member,Flo Box,Gil Fir,Jo Kim", "@,?").replace("For", "On,On,Off").replace("Against", "Off,Off,On");
    let sheet = sheet + "Di Low,Off,On,On\n";
    Election::of(&BOARD, &sheet).finds(&[], "add --column option=2-4");
}

#[test]
fn a_ruling_that_counts_as_a_vote_gets_a_warning() {
    let sheet = ballots("Vote,Accepted", &[("Yes,Yes", 9), ("No,Yes", 8), ("No,No", 2)]);
    Election::of(&QUESTION, &sheet).finds(&[], "“Accepted” is counted as a vote");
}

#[test]
fn the_ticks_of_spreadsheets_are_marks() {
    for (yes, no) in [("TRUE", "FALSE"), ("ИСТИНА", "ЛОЖЬ"), ("☑", "☐")] {
        let rows =
            roll_call("", "@,?").replace("For", &format!("{yes},{no}")).replace("Against", &format!("{no},{yes}"));
        assert_eq!(Election::of(&QUESTION, &format!("Member,For,Against{rows}")).votes(&[]), "Against 4, For 8");
        assert_eq!(Election::of(&MAJORITY, &format!("Member,Di Fir,Jo Kim{rows}")).votes(&[]), "Di Fir 8, Jo Kim 4");
    }
}

#[test]
fn letters_answer_several_motions() {
    let sheet = ballots("Roof,Dues", &[("Y,N", 9), ("N,N", 5), ("Y,Y", 2)]);
    Election::of(&QUESTION, &sheet).ends_in(&[], "“Dues” is not adopted", "No 19, Yes 13");
}

#[test]
fn no_mark_is_elected() {
    for rows in [[("x,o", 8), ("o,x", 5)], [(",вычеркнут", 8), ("вычеркнут,", 5)]] {
        Election::of(&MAJORITY, &ballots("Di Fir,Jo Kim", &rows)).asks(&[], "the candidates of one vote?");
    }
}

#[test]
fn a_list_in_a_cell_is_no_candidate() {
    for rows in [[("1. Ash 2. Elm", 8), ("1. Elm 2. Oak", 5)], [("[Ash] [Elm]", 8), ("[Elm] [Oak]", 5)]] {
        Election::of(&BOARD, &ballots("Choice", &rows)).asks(&[], "several names?");
    }
    let sheet = ballots("Choice", &[("1. Ash|2. Elm", 8), ("1. Elm|2. Oak", 5)]);
    Election::of(&BOARD, &sheet).asks(&["--votes-each=2"], "“Elm” has several numbers");
}

#[test]
fn a_cell_that_may_be_no_further_candidate_gets_a_warning() {
    for (cell, warning) in [
        ("за Ахметова", "nearly “Ахметов”"),
        ("1. Ахметов", "nearly “Ахметов”"),
        ("Возд.", "a spoilt ballot"),
        ("Оба", "a spoilt ballot"),
    ] {
        let sheet = ballots("Vote", &[("Ахметов", 6), ("Серикова", 8), (cell, 3)]);
        Election::of(&MAJORITY, &sheet).finds(&[], warning);
    }
}

#[test]
fn who_certifies_a_roll_call_has_no_ballot() {
    let sheet = roll_call("Member,Roof,Dues", "@,?,?") + ",,\nCertified by J. Hart,,\n";
    Election::of(&QUESTION, &sheet).ends_in(&[], "Ballots 12", "Against 8, For 16");
}

#[test]
fn letters_that_mark_an_answer_or_a_proxy_are_no_motions() {
    let sheet = ballots("Remain,Leave", &[("Y,N", 6), ("N,Y", 8)]);
    assert_eq!(Election::of(&QUESTION, &sheet).votes(&["--same=Remain=Yes", "--same=Leave=No"]), "No 8, Yes 6");
    let sheet = ballots("Motion 1,Proxy", &[("For,Y", 8), ("For,N", 4), ("Against,Y", 3), ("Against,N", 2)]);
    assert_eq!(Election::of(&QUESTION, &sheet).votes(&[]), "Against 5, For 12");
    Election::of(&QUESTION, &format!("Minutes,,\n,,\n{sheet}")).finds(&[], "“Proxy” is counted as a vote");
}

#[test]
fn two_offices_stay_apart_if_somebody_stands_for_both() {
    let sheet = roll_call("Member,Chair,Treasurer", "@,?").replace("For", "Fir,Low").replace("Against", "Kim,Fir");
    Election::of(&MAJORITY, &sheet).ends_in(
        &["--column=choice=2-3"],
        "Treasurer: Low is elected",
        "Fir 12, Kim 4, Low 8",
    );
}

#[test]
fn numbered_votes_need_no_name_in_common() {
    let election = Election::of(&BOARD, &ballots("Vote 1,Vote 2", &[("Ash,Oak", 6), ("Elm,Fir", 3), ("Ash,Fir", 2)]));
    let votes = election.answered("parts of one vote?", &["--column", "choice=2-3", "--votes-each", "2"]);
    election.ends_in(&["--votes-each=2"], "Ash and Oak are elected.", &votes);
    assert_eq!(votes, "Ash 8, Elm 3, Fir 5, Oak 6");
    let contested = ballots("Vote 1,Vote 2", &[("Ash,Oak", 6), ("Elm,Fir", 3), ("Yew,Lime", 2)]);
    Election::of(&BOARD, &contested).finds(&[], "add --column choice=2-3 --votes-each 2");
}

#[test]
fn all_pairs_of_three_surnames_are_not_three_people() {
    let sheet = ballots("Choice", &[("Ash Elm", 8), ("Elm Oak", 5), ("Ash Oak", 3)]);
    Election::of(&BOARD, &sheet).asks(&[], "several names?");
}

#[test]
fn numbered_ballots_may_have_names_struck_out() {
    let sheet = ballots("Flo Box,Gil Yew,Cy Oak", &[("-,,", 5), (",-,", 2), (",,-", 9)]);
    Election::of(&BOARD, &sheet).asks(&[], "mark each vote with x");
}

#[test]
fn notes_get_a_warning_if_their_ballots_decide() {
    let sheet = |yes| ballots("Vote,Notes", &[("Yes,", yes), ("No,", 8), ("No,not a member", 2)]);
    Election::of(&QUESTION, &sheet(9)).finds(&[], "with a note under “Notes”");
    assert_eq!(Election::of(&QUESTION, &sheet(9)).votes(&["--column=none=3"]), "No 10, Yes 9");
    assert_eq!(Election::of(&QUESTION, &sheet(14)).votes(&[]), "No 10, Yes 14");
}

/// Gives each of these rows a voter's address.
fn form(header: &str, votes: &[(&str, usize)]) -> String {
    let rows = votes.iter().flat_map(|(row, times)| std::iter::repeat_n(row, *times));
    rows.zip(1..)
        .fold(format!("Email,{header}\n"), |text, (row, number)| text + &format!("m{number}@example.org,{row}\n"))
}

#[test]
fn a_column_of_a_form_may_say_who_can_vote() {
    let election = Election::of(&QUESTION, &form("Vote,Check", &[("Yes,ok", 9), ("No,ok", 8), ("No,bad", 2)]));
    election.finds(&[], "--skip Check=bad");
    assert_eq!(election.votes(&["--skip=Check=bad"]), "No 8, Yes 9");
    let marks = form("Ann Ash,Bo Elm,Right to vote", &[("x,,yes", 9), (",x,yes", 8), (",x,no", 2)]);
    Election::of(&MAJORITY, &marks).finds(&[], "--column none=4");
}

#[test]
fn a_form_may_put_a_date_or_a_place_to_the_vote() {
    for header in ["Chair,Preferred date", "Chair,Аудан әкімі"] {
        let sheet = form(header, &[("Ann Ash,Spring", 9), ("Ann Ash,Autumn", 3), ("Bo Elm,Autumn", 5)]);
        Election::of(&MAJORITY, &sheet).finds(&[], "add --column choice=2 --column choice=3");
    }
    let sheet = form("Will you attend?,City", &[("Yes,York", 9), ("Yes,Bath", 3), ("No,Bath", 5)]);
    Election::of(&MAJORITY, &sheet).finds(&[], "“City” are not counted");
}

#[test]
fn the_kazakh_word_for_a_district_also_heads_a_floor_area() {
    let sheet = form("Ауданы,Дауыс", &[("120,Иә", 1), ("35,Жоқ", 1), ("40,Жоқ", 1), ("95,Иә", 1), ("20,Жоқ", 1)]);
    Election::of(&QUESTION, &sheet).finds(&[], "--column weight=2");
}

#[test]
fn the_number_of_a_list_beside_its_name_is_no_loose_end() {
    let choices = [("1,River", 9), ("2,Hill", 6), ("3,Marsh", 4), (",Against all", 2), (",invalid", 2)];
    let rows = choices.into_iter().flat_map(|(cells, ballots)| vec![cells; ballots]).zip(1..);
    let rows: Vec<_> = rows.map(|(cells, ballot)| format!("{ballot},{cells}\n")).collect();
    let table = format!("Бюллетень,Номер в бюллетене,Партия\n{}", rows.concat());
    assert_eq!(Election::of(&LISTS, &table).votes(&[]), "Against all 2, Hill 6, Marsh 4, River 9");
}
