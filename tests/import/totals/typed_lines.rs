//! Texts that are typed line by line, with no cells.

use super::blocks::QUESTION;
use super::{CLUB, Election, PRESIDENT};

const VOTES: &str = "Ann Ash 52, Bo Elm 30, Cy Oak 18";
const PROTOCOL: &str = "Выписка из протокола\nОказалось в урне: 106\nРезультаты голосования:\n1. Ann Ash — 52 голоса\n\
                        2. Bo Elm — 30 голосов\n3. Cy Oak — 18 голосов\nНедействительных бюллетеней: 6\n";

/// Ballots that are numbered from 1, with this `sign` after each number.
fn numbered(sign: &str, choices: &[&str]) -> String {
    choices.iter().zip(1..).map(|(choice, number)| format!("{number}{sign} {choice}\n")).collect::<Vec<_>>().concat()
}

#[test]
fn each_line_may_have_a_name_and_its_votes() {
    for text in [
        PROTOCOL,
        "Oak Lane Society\n\nAnn Ash – 52 дауыс (52,0%)\nBo Elm – 30 дауыс (30,0%)\nCy Oak – 18 дауыс (18,0%)\nSpoilt – 6\n",
        "Ann Ash: 52\nBo Elm: 30\nCy Oak: 18\nSpoilt: 6\n",
        "Ann Ash ....... 52\nBo Elm ........ 30\nCy Oak.........18\nSpoilt ........ 6\n",
        "Election – 2024\n\n- Ann Ash - 52 votes;\n- Bo Elm - 30 votes;\n- Cy Oak - 18 votes;\nSpoilt - 6\n",
        "Ann Ash 52\nBo Elm 30\nCy Oak 18\nSpoilt 6\n\nCounted by J. Hart and M. Cole\n",
        "1) Ann Ash: 52\n2) Bo Elm: 30\n3) Cy Oak: 18\nInvalid: 6\n\nSigned: A. Moss, Secretary\nDate: January 10, 1999\n",
    ] {
        Election::of(&PRESIDENT, text).ends_in(&[], "go to a runoff", VOTES);
    }
    assert_eq!(Election::of(&CLUB, "Ann Ash: 1,200\nBo Elm: 950\nSpoilt: 6\n").votes(&[]), "Ann Ash 1200, Bo Elm 950");
    assert_eq!(Election::of(&QUESTION, "Yes - 16 votes\nNo - 8 votes\nAbstained - 2\n").votes(&[]), "No 8, Yes 16");
}

#[test]
fn figures_that_nothing_calls_votes_are_a_question() {
    assert_eq!(
        Election::of(&CLUB, "Ash: 12\nElm: 30\n").answered("Is that right?", &["--reading", "1"]),
        "Ash 12, Elm 30"
    );
    Election::of(&CLUB, "Room: 12\nElm: 30\nOak: 18\nSpoilt: 6\n").asks(&[], "Is that right?");
    assert_eq!(Election::of(&CLUB, "Ash: 12\nElm: 30\n").votes(&["--candidates=Ash,Elm"]), "Ash 12, Elm 30");
}

#[test]
fn a_candidate_who_has_lost_the_figure_is_no_title() {
    for first in ["Ann Ash", "Ann Ash — много", "1. Ann Ash — много", "Ann Ash 5O", "Ann Ash 52", "Teller: Ann Ash 52"]
    {
        let election = Election::of(&PRESIDENT, &format!("{first}\nBo Elm: 30\nCy Oak: 18\nSpoilt: 6\n"));
        election.stops(&[], "");
    }
    let table = Election::of(&PRESIDENT, "Ann Ash,\nBo Elm,30\nCy Oak,18\nSpoilt,6\n");
    table.stops(&[], "Is that right?");
    table.finds(&["--candidates=Ann Ash,Bo Elm,Cy Oak"], "An empty cell for Ann Ash counts as no votes");
}

#[test]
fn two_figures_in_a_line_are_not_one() {
    for text in [
        "Ann Ash 120 900\nBo Elm 150 600\nSpoilt 1\n",
        "Ann Ash – за: 12, против: 9\nBo Elm – за: 15, против: 6\nSpoilt: 1\n",
    ] {
        Election::of(&CLUB, text).stops(&[], "");
    }
}

#[test]
fn ballots_may_be_numbered_lines() {
    for sign in [".", ")", ""] {
        let ballots = numbered(sign, &["Ash", "Elm", "Ash"].repeat(9));
        let text = format!("Election of the steward\n\n{ballots}\nTeller: Di Fir ______\nDate: January 10, 1999\n");
        assert_eq!(Election::of(&CLUB, &text).certify(&[]).votes, "Ash 18, Elm 9", "{sign}");
    }
}

#[test]
fn numbered_lists_keep_their_headings() {
    let [chair, treasurer] =
        [["Ash", "Elm", "Ash"], ["Oak", "Fir", "Fir"]].map(|names| numbered(".", &names.repeat(2)));
    let election = Election::of(&CLUB, &format!("Chair\n{chair}\nTreasurer\n{treasurer}"));
    election.ends_in(&[], "Treasurer: Fir is elected", "Ash 4, Elm 2, Fir 4, Oak 2");
}

#[test]
fn rankings_are_not_taken_for_numbered_ballots() {
    Election::of(&CLUB, &"1. Ash\n2. Elm\n3. Oak\n\n1. Elm\n2. Oak\n3. Ash\n\n1. Ash\n2. Oak\n\n".repeat(2))
        .finds(&["--column=choice=1", "--provisional"], "warning");
}

#[test]
fn a_roll_call_may_have_a_dash_before_each_answer() {
    let text = "Иванов И.И. – за\nПетров П.П. – против\nКим А. – за\nЛи Б. – воздержался\nПак В. – за\n";
    assert_eq!(Election::of(&QUESTION, text).votes(&[]), "за 3, против 1");
    let chosen = ["Ann Ash", "Bo Elm", "Ann Ash"].repeat(4).into_iter().chain(["Cy Oak"]);
    let lines: Vec<String> =
        ('A'..='Z').zip(chosen).map(|(initial, name)| format!("Kim {initial}. – {name}\n")).collect();
    assert_eq!(
        Election::of(&CLUB, &lines.concat()).certify(&["--column=choice=2"]).votes,
        "Ann Ash 8, Bo Elm 4, Cy Oak 1"
    );
}

#[test]
fn a_first_ballot_that_is_taken_for_the_header_has_a_warning() {
    let roll =
        "Kim A. – Cy Oak\nKim B. – Ann Ash\nKim C. – Bo Elm\nKim D. – Ann Ash\nKim E. – Ann Ash\nKim F. – Bo Elm\n";
    let list = "Cy Oak\nAnn Ash\nBo Elm\nAnn Ash\nAnn Ash\nBo Elm\n";
    for (text, column) in [(roll, "--column=choice=2"), (list, "--column=choice=1")] {
        for answer in [column, "--reading=1"] {
            Election::of(&CLUB, text).finds(&[answer], "“Cy Oak” is taken for a heading");
        }
    }
}

#[test]
fn the_result_is_verified_against_the_text() {
    let election = Election::of(&PRESIDENT, PROTOCOL);
    election.says("certify a.csv --kind=president --date=1999-01-10 --out=result", "counted from a copy");
    election.says("verify result --inputs=result-election", "is verified");
    let kept = std::fs::read_dir(election.folder.path().join("result-election")).unwrap();
    assert!(kept.flatten().any(|file| std::fs::read_to_string(file.path()).is_ok_and(|text| text == PROTOCOL)));
}

#[test]
fn a_comma_in_a_signature_divides_no_cells() {
    let signed = "\nSigned: A. Moss, Secretary\nDate: January 10, 1999\n";
    let list = format!("Election of the chair\nDate: January 10, 1999\n\n{}{signed}", "Ash\nElm\nAsh\n".repeat(4));
    assert_eq!(Election::of(&CLUB, &list).certify(&[]).votes, "Ash 8, Elm 4");
    let table = format!("Ash\t4\nElm\t5\n{signed}");
    assert_eq!(Election::of(&CLUB, &table).answered("Is that right?", &["--reading", "1"]), "Ash 4, Elm 5");
}

#[test]
fn an_unknown_office_and_its_holder_are_no_vote() {
    let signed = "\nСынып жетекшісі: Сәрсенова Ж.Қ.\n";
    let list = format!("choice\n{}{signed}", "Диас\nӘлия\nДиас\n".repeat(4));
    assert_eq!(Election::of(&CLUB, &list).certify(&[]).votes, "Диас 8, Әлия 4");
    let table = format!("Кандидат,Дауыс саны\nДиас,8\nӘлия,4\n{signed}");
    assert_eq!(Election::of(&PRESIDENT, &table).votes(&[]), "Диас 8, Әлия 4");
}

#[test]
fn totals_with_a_unit_and_no_header_are_no_ballots() {
    Election::of(&QUESTION, "Yes,16 votes\nNo,8 votes\nAbstained,2\n").asks(&[], "leave only the numbers");
}

#[test]
fn a_time_of_day_is_no_figure() {
    assert_eq!(Election::of(&CLUB, &format!("{PROTOCOL}\nPolls Closed 20:55\n")).certify(&[]).votes, VOTES);
}

#[test]
fn a_table_may_be_drawn_or_lined_up() {
    for table in [
        "| Candidate | Votes |\n|---|--:|\n| Ann Ash | 52 |\n| Bo Elm | 30 |\n| Cy Oak | 18 |\n| Spoilt | 6 |\n",
        "┌───┬───┐\n│ Candidate │ Votes │\n├───┼───┤\n│ Ann Ash │ 52 │\n├───┼───┤\n│ Bo Elm │ 30 │\n├───┼───┤\n\
         │ Cy Oak │ 18 │\n└───┴───┘\n\nSpoilt    6\n",
        "No.  Candidate  Votes      %\n-----------------\n1    Ann Ash       52  52,0%\n2    Bo Elm        30  30,0%\n\
         3    Cy Oak        18  18,0%\n     Spoilt         6\n\nChair        A. Moss\n",
        "№  Candidate  Votes\n8  Ann Ash    52\n9  Bo Elm     30\n10 Cy Oak     18\n   Spoilt     6\n",
        "Candidate\tVotes\nAnn Ash\t\t52\nBo Elm\t\t30\nCy Oak\t\t18\nInvalid ballots\t6\n",
    ] {
        Election::of(&PRESIDENT, &format!("Oak Lane Society\n\n{table}")).ends_in(&[], "go to a runoff", VOTES);
    }
}

#[test]
fn a_figure_stays_in_the_column_that_it_stands_in() {
    let table =
        "Station  Ann Ash  Bo Elm  Spoilt\n1             12       9       1\n2                     30       2\n";
    assert_eq!(Election::of(&CLUB, table).certify(&[]).votes, "Ann Ash 12, Bo Elm 39");
}

#[test]
fn a_candidate_whose_figure_lacks_its_gap_is_not_lost() {
    for second in ["Bo Elm 70      70%", "Bo Elm 70 70%"] {
        let table = format!("Candidate  Votes  %\nAnn Ash    20     20%\n{second}\nCy Oak     10     10%\n");
        Election::of(&CLUB, &table).stops(&[], "");
    }
}

#[test]
fn minutes_may_list_the_members_under_each_answer() {
    for text in [
        "For (2): Ann Ash and Bo Elm.\nAgainst (3): Fir, Oak, Yew.\nAbsent (1): Di Moss.\n",
        "For:\n1. Ann Ash\n2. Bo Elm\n\nAgainst:\n1. Di Fir\n2. Cy Oak\n3. Ed Yew\n\nThe motion was lost.\n",
        "For: Ann Ash, Bo Elm\nAgainst: Di Fir,\nCy Oak, Ed Yew\nAbstained – none\n",
        "Oak Lane Society\nNo. 5\nFor: 2\nAgainst – 3 votes (Fir, Oak, Yew)\n",
        "The roof\nVote: For – 2, Against – 3, Abstained – none.\n",
    ] {
        Election::of(&QUESTION, text).ends_in(&[], "not adopted: 2 of 5", "Against 3, For 2");
    }
    let text = "Those in favour: 12\nThose against: -\n";
    Election::of(&QUESTION, text).ends_in(&[], "is adopted", "Those against 0, Those in favour 12");
}

#[test]
fn members_are_not_counted_where_their_number_is_in_doubt() {
    for text in [
        "For (3): Ann Ash, Bo Elm\nAgainst (1): Di Fir\n",
        "For: Five\nAgainst: Di Fir, Cy Oak\n",
        "For: Ann Ash Bo Elm Ed Yew\nAgainst: Di Fir, Cy Oak\n",
        "For:\nAnn Ash\nBo Elm (by proxy)\nEd Yew\nAgainst:\nDi Fir\nCy Oak\n",
        "For: Ann Ash\nAgainst: Di Fir, Cy Oak\n\nBy post: Bo Elm, Ed Yew\n",
        "For: Ann Ash, Di Fir\nAgainst: Di Fir, Cy Oak\n",
        "For: 12\nAgainst:\n",
    ] {
        Election::of(&QUESTION, text).stops(&[], "");
    }
}
