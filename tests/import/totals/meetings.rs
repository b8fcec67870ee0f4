//! What a secretary keeps beside and between the ballots: lists of members, absentees, dates and notes.

use super::blocks::{ADDED, AGAINST, APART, ASH, BOTH, FOR, OAK, QUESTION, block, roll_call, rows};
use super::{CLUB, Election, PRESIDENT};

const ELECTED: &str = "Ann Ash 8, Bo Elm 4";
const ADOPTED: &str = "No 4, Yes 8";
const TWELVE: [&str; 1] = ["--expect=ballots=12"];

#[test]
fn a_list_of_who_signed_or_paid_is_no_vote() {
    for (header, cells) in
        [("Member,Signed", FOR), ("ФИО,Сумма,Оплачено", ["15,да", "25,нет", "15,да"]), ("Voter,Proxy held by", ASH)]
    {
        let (list, ballots) = (roll_call(header, "Hill", cells), block(1, ASH));
        Election::of_sheets(&CLUB, &[("List", &list), ("Ballots", &ballots)]).ends_in(&[], "list of members", ELECTED);
        assert_eq!(Election::of(&PRESIDENT, &ballots).and("b.csv", &list).votes(&[]), ELECTED, "{header}");
    }
}

#[test]
fn a_list_that_may_be_a_motion_counts_with_a_warning() {
    let list = roll_call("Member,Paid parking", "Hill", AGAINST);
    let election = Election::of_sheets(&QUESTION, &[("Ballots", &block(1, FOR)), ("List", &list)]);
    election.finds(&[], "--skip sheet=List");
    assert_eq!(election.certify(&[]).votes, "No 12, Yes 12");
    assert_eq!(election.votes(&["--skip=sheet=List"]), ADOPTED);
}

#[test]
fn roll_calls_of_the_same_people_are_not_lost_beside_another_sheet() {
    let [one, other] = [["x,,", ",x,", "x,,"], [",+,", ",+,", "+,,"]]
        .map(|marks| roll_call("Член товарищества,за,против,воздержался", "Hill", marks));
    let dues = roll_call("Член товарищества,Оплачено", "Hill", ["да", "нет", "да"]);
    let election = Election::of_sheets(&QUESTION, &[("Вопрос 1", &one), ("Вопрос 2", &other), ("Взносы", &dues)]);
    assert_eq!(election.answered("different votes", &APART), "за 12, против 12");
}

#[test]
fn a_question_about_files_offers_to_leave_one_out_or_count_each() {
    let nominations = "Candidate,Proposed by,Age\nAnn Ash,Al Hill,50\nBo Elm,Jo Lake,54\nCy Oak,Ed Moss,49\n";
    let election = Election::of(&PRESIDENT, &block(1, ASH)).and("b.csv", nominations);
    assert_eq!(election.answered("not like the ballots", &["--skip", "file=b.csv"]), ELECTED);
    let [one, other] = [("Hill", ASH), ("Lake", OAK)].map(|(family, names)| roll_call("Member,Vote", family, names));
    assert_eq!(Election::of(&CLUB, &one).and("b.csv", &other).answered("places of one vote", &APART), BOTH);
}

#[test]
fn a_sheet_for_each_office_keeps_its_blank_ballots() {
    let [one, other] =
        [(ASH, ""), (OAK, "14,Cy Oak\n")].map(|(names, more)| format!("Slip,Vote\n1,\n{}{more}", rows(2, names)));
    let election = Election::of_sheets(&CLUB, &[("Chair", &one), ("Treasurer", &other)]);
    election.ends_in(&[], "Ballots 13", "Ann Ash 8, Bo Elm 4, Cy Oak 9, Di Yew 4");
}

#[test]
fn those_who_were_absent_have_no_ballots() {
    let present = roll_call("Member,Vote", "Hill", ASH);
    for absent in ["Absent:\nAl Lake\nJo Lake\n", "Al Lake,Apologies\nJo Lake,Apologies\n"] {
        assert_eq!(Election::of(&CLUB, &(present.clone() + absent)).votes(&TWELVE), ELECTED, "{absent}");
    }
    let marks = roll_call("Member,Yes,No,Note", "Hill", ["x,,", ",x,", "x,,"]) + "Al Lake,,,absent\n";
    assert_eq!(Election::of(&QUESTION, &marks).answered("Do such rows count", &["--skip", "Note=absent"]), ADOPTED);
}

#[test]
fn a_day_or_a_note_between_ballots_is_no_blank_ballot() {
    let numbered = format!("{}12.05.2026,\n{}", block(1, ASH), rows(13, ASH));
    let named = |note| roll_call("Member,Vote", "Hill", ASH) + &roll_call(note, "Lake", ASH);
    for sheet in [numbered, named("Friday 13 March,"), named("Note: one of the tellers left the room,")] {
        Election::of(&CLUB, &sheet).ends_in(&["--expect=ballots=24"], "taken for remarks", ADDED);
    }
}

#[test]
fn a_code_of_letters_alone_is_a_blank_ballot_and_a_sentence_is_not() {
    let rows = |first: char| {
        let ballots = ('A'..='L').zip(ASH.into_iter().cycle()).map(|(last, name)| format!("{first}Q{last},{name}\n"));
        ballots.collect::<Vec<_>>().concat()
    };
    let sheet =
        format!("Slip,Vote\n{}ZZA,\nZZB,\nThe second teller took over the typing here,\n{}", rows('K'), rows('X'));
    assert_eq!(Election::of(&CLUB, &sheet).votes(&["--expect=ballots=26"]), ADDED);
}

#[test]
fn every_office_of_a_ballot_is_counted() {
    let ballots = rows(1, ["Ann Ash,Cy Oak", "Bo Elm,Cy Oak", "Ann Ash,Di Yew"]);
    let election = Election::of(&CLUB, &format!("Paper,President,Secretary\n{ballots}"));
    for options in [&[][..], &["--column=choice=2-3", "--column=none=1"]] {
        assert_eq!(election.votes(options), BOTH);
    }
}

#[test]
fn a_control_figure_includes_the_voters_who_skipped_a_question() {
    let form = roll_call("Voter,Chair,Treasurer", "Hill", ["Ann Ash,Cy Oak", "Bo Elm,Cy Oak", "Ann Ash,"]);
    let election = Election::of(&CLUB, &form);
    election.finds(&TWELVE, "left empty is counted as a blank ballot");
    assert_eq!(election.votes(&["--contest=Treasurer", "--expect=ballots=12,invalid=4"]), "Cy Oak 8");
    assert_eq!(election.votes(&["--contest=Treasurer", "--expect=ballots=8,invalid=0"]), "Cy Oak 8");
    election.stops(&["--expect=ballots=13"], "13 expected and 12 counted");
    election.stops(&[TWELVE[0], "--quorum=50", "--voters=20"], "left a question empty");
}

#[test]
fn dues_beside_totals_are_no_votes() {
    let dues = roll_call("ФИО,Сумма,Оплачено", "Hill", ["15,да", "25,нет", "15,да"]);
    let election = Election::of_sheets(&CLUB, &[("Dues", &dues), ("Result", "Candidate,Votes\nAnn Ash,8\nBo Elm,4\n")]);
    election.ends_in(&[], "list of members", ELECTED);
}

#[test]
fn secret_and_named_ballots_do_not_each_elect_somebody_unasked() {
    let election =
        Election::of(&CLUB, &block(1, ASH)).and("proxies.csv", &roll_call("Member,Vote", "Hill", ["Bo Elm"; 3]));
    assert_eq!(election.answered("parts of one vote", &["--column", "station=file"]), "Ann Ash 8, Bo Elm 16");
    let election = Election::of(&QUESTION, &block(1, FOR)).and("b.csv", &roll_call("Member,Proxy vote", "Hill", FOR));
    election.finds(&[], "--column station=file");
    election.ends_in(&["--column=station=file", "--expect=ballots=24"], "adopted", "No 8, Yes 16");
}

#[test]
fn a_table_that_is_not_counted_has_a_warning_if_it_names_the_choices() {
    let proxies = "Proxy for,Instruction\nAl Hill,Bo Elm\nJo Lake,Ann Ash\n";
    Election::of(&CLUB, &block(1, ASH)).and("b.csv", proxies).finds(&[], "choices under “Instruction”");
}

#[test]
fn numbers_beside_a_roll_call_have_a_warning_if_they_would_decide_as_weights() {
    let flats = roll_call("ФИО,Дом,Голос", "Hill", ["12,за", "14,отсутствовал", "16,за"]) + "Al Lake,18,против\n";
    assert_eq!(Election::of(&QUESTION, &flats).votes(&["--expect=ballots=9"]), "за 8, против 1");
    let owners = "Owner,Flats,Vote\nAl Hill,12,Yes\nJo Lake,1,No\nEd Moss,2,No\nIda Reed,3,No\n";
    Election::of(&QUESTION, owners).finds(&[], "warning");
}

#[test]
fn ballots_that_say_blank_are_among_the_ballots_of_their_sheet() {
    let [one, other] =
        [(ASH, 4), (OAK, 5)].map(|(names, times)| format!("Vote\n{}blank\n", (names.join("\n") + "\n").repeat(times)));
    let election = Election::of_sheets(&CLUB, &[("Chair", &one), ("Treasurer", &other)]);
    election.ends_in(&[], "Ballots 13", "Ann Ash 8, Bo Elm 4, Cy Oak 10, Di Yew 5");
}

#[test]
fn votes_under_a_clerical_header_are_not_left_out() {
    for list in [
        roll_call("Member,Proxy ballot", "Hill", OAK),
        roll_call("Voter,Webmaster,Signature", "Hill", ["1. Cy Oak,x", "2. Di Yew,x", "1. Cy Oak,x"]),
    ] {
        let said =
            Election::of(&CLUB, &roll_call("Member,Vote", "Lake", ASH)).and("b.csv", &list).certify(&[]).run.said();
        assert!(said.contains("b.csv") && !said.contains("with no votes"), "{said}");
    }
}

#[test]
fn a_heading_below_the_absentees_is_not_one_of_them() {
    let sheet = roll_call("Member,Vote", "Hill", ASH) + &roll_call("Absent:,\nAl Moss,\nSecond round,", "Lake", ASH);
    Election::of(&CLUB, &sheet).asks(&[], "Second round");
}

#[test]
fn rows_with_a_total_are_not_one_ballot_each_unasked() {
    let table = "Name,Vote,Total\nAnn Ash,Yes,13\nAnn Ash,No,7\nBo Elm,Yes,5\nBo Elm,No,14\n";
    Election::of(&QUESTION, table).asks(&[], "“Total”");
}

#[test]
fn a_slip_with_a_remark_and_no_choice_is_left_out_with_a_warning() {
    let [one, other] = [(ASH, ""), (OAK, "14,Cy Oak,\n")]
        .map(|(names, more)| format!("Slip,Vote,Note\n1,,not issued\n{}{more}", rows(2, names).replace('\n', ",\n")));
    Election::of_sheets(&CLUB, &[("Chair", &one), ("Treasurer", &other)]).finds(&[], "are not counted (1)");
}

#[test]
fn votes_under_a_clerical_header_are_no_list_of_members() {
    for header in ["Member,By proxy", "Member,Ballot signed for"] {
        let sheets = [("Hall", block(1, ASH)), ("More", roll_call(header, "Hill", ASH))];
        Election::of_sheets(&CLUB, &sheets.each_ref().map(|(name, text)| (*name, &**text))).finds(&[], ",warning,");
    }
}

#[test]
fn an_absentee_among_secret_ballots_has_a_warning() {
    let election = Election::of(&CLUB, &(block(1, ASH) + "13,Absent\n"));
    election.finds(&[], "--skip Vote=Absent");
    assert_eq!(election.votes(&["--skip=Vote=Absent", TWELVE[0]]), ELECTED);
}

#[test]
fn each_list_of_absentees_is_left_out() {
    let table = roll_call("Member,Vote", "Hill", ASH) + "Absent:,\nMax Page,\nApologies:,\nTom Wood,\n";
    assert_eq!(Election::of(&CLUB, &table).votes(&TWELVE), ELECTED);
}

#[test]
fn a_slip_that_was_not_issued_is_a_question() {
    let table = format!("Slip,Vote,Note\n1,,not issued\n{}", rows(2, ASH).replace('\n', ",\n"));
    assert_eq!(Election::of(&CLUB, &table).answered("Do such rows count?", &["--skip", "Note=not issued"]), ELECTED);
}

#[test]
fn the_total_on_each_sheet_of_ballots_is_no_candidate() {
    let [one, other] =
        [ASH, ["Bo Elm", "Ann Ash", "Bo Elm"]].map(|names| block(1, names) + "13,\n14,Ann Ash\nTotal,14\n");
    assert_eq!(Election::of_sheets(&CLUB, &[("Box 1", &one), ("Box 2", &other)]).votes(&[]), "Ann Ash 14, Bo Elm 12");
}

#[test]
fn last_empty_lines_are_a_question_if_they_decide() {
    let one = block(1, ASH) + "13,Bo Elm\n14,Bo Elm\n15,Bo Elm\n16,\n";
    let rule = ["--rule=majority", "--base=ballots", "--date=2026-03-14"];
    Election::of_sheets(&rule, &[("Chair", &one), ("Treasurer", &block(1, OAK))])
        .asks(&[], "The outcome depends on it");
}

#[test]
fn shared_initials_are_no_second_name() {
    let table = block(1, ["Ashby S.B.", "Elmer S.B.", "Ashby S.B."]) + &rows(13, ["Ashby", "Elmer", "Ashby S.B."]);
    Election::of(&CLUB, &table).asks(&[], "“Ashby” and “Ashby S.B.”; “Elmer” and “Elmer S.B.”");
}
