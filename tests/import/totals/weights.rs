//! Voters have several votes each, under a header that does not say so beyond doubt.

use super::blocks::QUESTION;
use super::{CLUB, Election};

/// Ten small holders with 550 votes fill in the first row, and five large ones with 1,500 the second. `@` stands for
/// the name, `#` for a running number and `$` for the votes.
fn holders(header: &str, small: &str, large: &str) -> String {
    let names = ["Ann", "Bo", "Cy", "Di", "Ed"].map(|name| ["Ash", "Elm", "Oak"].map(|last| format!("{name} {last}")));
    let votes = [30, 80, 310, 10, 60, 250, 100, 20, 390, 70, 40, 210, 90, 50, 340];
    names.concat().iter().zip(votes).zip(1..).fold(format!("{header}\n"), |all, ((name, votes), number)| {
        let row = if votes > 100 { large } else { small };
        all + &row.replace('@', name).replace('#', &number.to_string()).replace('$', &votes.to_string()) + "\n"
    })
}

#[test]
fn the_largest_holder_is_not_elected() {
    let weighted = ["--column", "voter=1", "--column", "weight=2"];
    let spread = ["--column", "voter=1", "--column", "score=3-4", "--column", "none=2"];
    for (sheet, answer) in [
        (holders("Name,Votes,Flo Box,Gil Yew", "@,$,x,", "@,$,,x"), &weighted[..]),
        (holders("Name,Votes,Flo Box,Gil Yew", "@,$,1,0", "@,$,0,1"), &weighted),
        (holders("ФИО,Голосов,Выбор", "@,$,Flo Box", "@,$,Gil Yew"), &weighted),
        (holders("Member,Votes held,Flo Box,Gil Yew", "@,$,$,", "@,$,,$"), &spread),
    ] {
        let votes = Election::of(&CLUB, &sheet).answered("a voter's ballot, weighted by", answer);
        assert_eq!(votes, "Flo Box 550, Gil Yew 1500");
    }
}

#[test]
fn many_different_numbers_that_would_decide_the_vote_have_a_warning() {
    for sheet in
        [holders("Member,Holding,Vote", "@,$,Yes", "@,$,No"), holders("Ballot,Entitlement,Vote", "#,$,Yes", "#,$,No")]
    {
        let election = Election::of(&QUESTION, &sheet);
        election.finds(&[], "warning,no,,,,,,\"The numbers under");
        assert_eq!(election.votes(&["--column", "weight=2"]), "No 1500, Yes 550");
    }
}

#[test]
fn votes_with_decimals_are_a_question() {
    let sheet = holders("Собственник;Количество голосов (кв. м);Голос", "@;$,5;За", "@;$,0;Против");
    let votes = Election::of(&QUESTION, &sheet).answered("weighted by", &["--column", "weight=2"]);
    assert_eq!(votes, "За 5550, Против 15000");
}

#[test]
fn owners_vote_on_numbered_motions() {
    let sheet = holders("Owner,Weight,Motion 1,Motion 2", "@,$,Yes,Yes", "@,$,No,Yes");
    Election::of(&QUESTION, &sheet).ends_in(&[], "“Motion 1” is not adopted", "No 1500, Yes 2600");
}

#[test]
fn a_weight_below_an_answer_is_its_mark() {
    let sheet = holders("Name,Votes,For,Against,Abstain", "@,$,$,,", "@,$,,$,") + "Flo Box,7,,,7\n";
    let answer = ["--column", "voter=1", "--column", "weight=2", "--column", "option=3-5"];
    assert_eq!(Election::of(&QUESTION, &sheet).answered("weighted by", &answer), "Against 1500, For 550");
}

#[test]
fn owners_beside_the_candidates_of_their_choice_are_not_elected() {
    let rows = ["Tom Hill,12,Ash", "Ivy Moss,30,Elm", "Max Reed,25,Ash", "Zoe Lane,1,Elm", "Sam Ford,4,Ash"];
    let timed = rows.iter().zip(10..).map(|(row, minute)| format!("1999-01-10 10:{minute}:00,{row}\n"));
    for table in
        [
            format!("ФИО,Голосов,Кандидат\n{}\n", rows.join("\n")),
            timed.fold("Время,ФИО,Количество голосов,За кого\n".to_owned(), |all, row| all + &row),
        ]
    {
        Election::of(&CLUB, &table).asks(&[], "name the voters or the choices");
    }
}

#[test]
fn each_column_of_numbers_is_offered_as_the_weights() {
    let sheet =
        holders("Club,Founded,Strength,President,Treasurer", "@,19$,$,Flo Box,Hal Teak", "@,2$,$,Gil Yew,Jo Pine");
    let votes = Election::of(&CLUB, &sheet).answered("weighted by “Strength”", &["--column", "weight=3"]);
    assert_eq!(votes, "Flo Box 550, Gil Yew 1500, Hal Teak 550, Jo Pine 1500");
}

#[test]
fn secret_ballots_may_have_weights() {
    let sheet = holders("Ballot no.,Pontoon,Dues,Votes on this ballot", "#,Yes,No,$", "#,No,No,$");
    let election = Election::of(&QUESTION, &sheet);
    election.asks(&[], "--column choice=2-3 --column weight=4");
    election.ends_in(&["--column=choice=2-3", "--column=weight=4"], "Adopted: 0 of 2", "No 3550, Yes 550");
}

#[test]
fn a_holder_leaves_the_other_answers_empty() {
    let sheet = holders("Station,For,Against,Abstain", "#,$,,", "#,,$,") + "16,,,25\nTotal,550,1500,25\n";
    Election::of(&QUESTION, &sheet).ends_in(&[], "not adopted", "Against 1500, For 550");
    // Beside other figures of its row, an empty cell may have been left out.
    let gap = Election::of(&QUESTION, "Station,For,Against,Abstain\n1,30,,2\n2,10,25,1\n3,12,9,4\n4,8,8,3\n");
    assert_eq!(gap.certify(&[]).run.code, Some(3));
}

#[test]
fn an_area_in_kazakh_is_no_district() {
    let sheet = holders("Пәтер,Меншік иесі,Есеп,Шатыр,\"Ауданы, м²\"", "#,@,Иә,Иә,$", "#,@,Жоқ,Иә,$")
        + "16,Flo Box,Иә,Иә,41\n17,Gil Yew,Иә,Иә,47\n18,Jo Pine,Иә,Жоқ,49\n";
    Election::of(&QUESTION, &sheet).finds(&[], "say --column weight=5");
}

#[test]
fn numbers_in_a_list_of_the_voters_may_be_their_weights() {
    let votes = holders("Voter,Motion 1,Motion 2", "@,For,Against", "@,Against,For");
    for list in [holders("Voter,Units", "@,$", "@,$"), holders("Voter,Shares,Signed", "@,$,yes", "@,$,yes")] {
        Election::of_sheets(&QUESTION, &[("Register", &list), ("Votes", &votes)])
            .finds(&[], "if they weigh the ballots");
    }
    let ages = holders("Voter,Age,Signed", "@,$,yes", "@,$,yes");
    let plain = Election::of_sheets(&QUESTION, &[("Register", &ages), ("Votes", &votes)]);
    assert_eq!(plain.votes(&[]), "Against 15, For 15");
}

#[test]
fn members_in_columns_may_have_a_row_of_weights() {
    let sheet = "Partner,Ann Ash,Bo Elm,Cy Oak\nShares,7,33,9\nApprove the accounts,For,Against,For\nReplace the roof,Against,For,Against\n";
    let election = Election::of(&QUESTION, sheet);
    assert_eq!(election.answered("in the row “Shares”", &["--column", "voter=2-4"]), "Against 49, For 49");
    let said = election.certify(&["--column=voter=2-4"]).run.said();
    assert!(said.contains("“Approve the accounts” is not adopted") && said.contains("“Replace the roof” is adopted"));
}

#[test]
fn a_list_of_members_is_left_out_unless_it_may_have_weights() {
    let votes = holders("Member,Motion 1,Motion 2", "@,For,Against", "@,Against,For");
    let beside = |list: String| Election::of_sheets(&QUESTION, &[("Register", &list), ("Votes", &votes)]);
    beside(holders("Member,Signed", "@,yes", "@,yes")).ends_in(&[], "it is a list of members", "Against 15, For 15");
    beside(holders("Member,Shares,Signed", "@,$,yes", "@,$,yes")).asks(&[], "--sheet Votes");
}

#[test]
fn numbers_that_would_decide_get_a_warning_in_every_layout() {
    for (header, small, large) in [
        ("Ballot,Seats,For,Against", "#,$,x,", "#,$,,x"),
        ("Member,For,Against,Hectares", "@,+,,$", "@,,+,$"),
        ("Ballot,Quota,Motion,Vote", "#,$,Motion 1,For", "#,$,Motion 1,Against"),
        ("Ballot,Quota,Motion,Choice", "#,$,Motion 1,For\n#,$,Motion 2,For", "#,$,Motion 1,Against\n#,$,Motion 2,For"),
        (
            "No.,Member,Motion,Choice,Acres",
            "#,@,Motion 1,For,$\n#,@,Motion 2,For,$",
            "#,@,Motion 1,Against,$\n#,@,Motion 2,For,$",
        ),
    ] {
        Election::of(&QUESTION, &holders(header, small, large)).finds(&[], "if they weigh the ballots");
    }
}

#[test]
fn the_answers_to_two_motions_are_not_taken_for_their_names() {
    let row = |at: usize| {
        let (weight, answer) = if at.is_multiple_of(4) { (400 + 7 * at, "Against") } else { (5 + at * 13 % 50, "For") };
        let (name, surname) = (["Ann", "Bo", "Cy", "Di", "Ed"][at % 5], ["Ash", "Elm", "Oak", "Fir", "Yew"][at / 5]);
        format!("{at},{name} {surname},{weight},{answer},{answer}\n")
    };
    let table = format!("Ballot,Member,Quota,Motion 1,Motion 2\n{}", (1..25).map(row).collect::<String>());
    Election::of(&QUESTION, &table).finds(&[], "if they weigh the ballots");
}

#[test]
fn numbered_cards_with_marks_may_be_weighted() {
    for mark in ["x", "1", "+"] {
        let table = holders("Card,Units,Flo Box,Gil Yew", &format!("#,$,{mark},"), &format!("#,$,,{mark}"));
        let options = ["--column", "option=3-4", "--column", "weight=2"];
        assert_eq!(
            Election::of(&super::CLUB, &table).answered("weighted by “Units”", &options),
            "Flo Box 550, Gil Yew 1500"
        );
    }
}

#[test]
fn the_second_motion_on_numbered_cards_is_not_lost() {
    let table = holders("№,Вопрос 1,Вопрос 2,Голосов", "#,Против,За,$", "#,За,Против,$");
    let table =
        [1, 2, 4].iter().fold(table, |all, card| all.replace(&format!("\n{card},Против"), &format!("\n{card},За")));
    let options = ["--column", "choice=2-3", "--column", "weight=4"];
    assert_eq!(Election::of(&QUESTION, &table).answered("a further motion", &options), "За 2170, Против 1930");
}

#[test]
fn weights_with_a_unit_are_not_dropped_in_silence() {
    for (header, weight) in [("Area", "$ m²"), ("Share capital", "£$"), ("Земельная доля", "$ га"), ("Land", "$ acres")]
    {
        let table =
            holders(&format!("Owner,{header},Vote"), &format!("@,{weight},For"), &format!("@,{weight},Against"));
        Election::of(&QUESTION, &table).finds(&[], "have a unit, and weigh nothing");
    }
    let dues = holders("Member,Which fee should we charge?", "@,£10", "@,£20");
    assert_eq!(Election::of(&super::CLUB, &dues).votes(&[]), "£10 10, £20 5");
}

#[test]
fn a_second_column_of_weights_gets_a_warning() {
    let election =
        Election::of(&QUESTION, &holders("Holder,Shares held,Shares voted,Vote", "@,$,$,For", "@,$,5,Against"));
    election.finds(&[], "and not by “Shares voted”");
    assert_eq!(election.certify(&["--column=weight=3"]).votes, "Against 25, For 550");
    assert_eq!(election.certify(&["--column=weight=2"]).findings.matches("not by").count(), 0);
    let scaled = holders("Holder,Shares,Votes held,Vote", "@,$,$0,For", "@,$,$0,Against");
    assert_eq!(Election::of(&QUESTION, &scaled).votes(&[]), "Against 1500, For 550");
}

#[test]
fn a_fraction_among_percentages_gets_a_warning() {
    let table = holders("Owner,Shares,Vote", "@,0.0$,For", "@,5%,Against");
    Election::of(&QUESTION, &table).finds(&[], "write all in one way");
}

#[test]
fn the_sum_of_the_weights_is_not_taken_for_a_file() {
    let election = Election::of(&QUESTION, &holders("Owner,Shares,Vote", "@,$,For", "@,$,Against"));
    election.asks(&["--quorum=>50", "--voters=2500.4"], "takes a whole number");
}

#[test]
fn weights_under_the_answers_are_no_ranks() {
    let election = Election::of(&QUESTION, &holders("Voter,Capital,For,Against", "@,$,$,", "@,$,,$"));
    let options = ["--column", "voter=1", "--column", "weight=2", "--column", "option=3-4"];
    assert_eq!(election.answered("weighted by “Capital”", &options), "Against 1500, For 550");
}
