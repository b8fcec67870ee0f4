//! What stands above, below or beside a table changes none of its figures.

use super::layouts::shows;
use super::{CLUB, Election, PRESIDENT};

const LETTERHEADS: [&str; 3] = [
    "Протокол\nМесто проведения;актовый зал\nНачало;10:00\n\n",
    "Дата голосования;10.01.1999\nОкруг №;7\n\n",
    "Venue;Town hall\nReturning officer;P. Moss\n",
];

const SIGNED: &str = "\nСоставил;Иванова А.П.\nПредседатель;Исаев Т.К.\nДата подписания;11.01.1999\nВремя;21:30\n";
const REMARKS: &str = "\nЖалоб и заявлений не поступало\nПротокол составлен в 2 экземплярах\n";

/// The same election in each layout.
const TOTALS: [&str; 5] = [
    "Участок;Ann Ash;Bo Elm;Недействительных\n21;40;12;2\n22;30;31;3\n",
    "Показатель;Участок 21;Участок 22\nИзбирателей;90;80\nAnn Ash;40;30\nBo Elm;12;31\nНедействительных;2;3\n",
    "Кандидат;Голосов\nAnn Ash;70\nBo Elm;43\nНедействительных;5\n",
    "№;Показатель;Количество\n1;Число избирателей;170\n2;Недействительных;5\n3;Ann Ash;70\n4;Bo Elm;43\n",
    "Число избирателей;170\nНедействительных;5\nФИО;Количество\nAnn Ash;70\nBo Elm;43\n",
];
const FIGURES: [&str; 4] = ["Ann Ash 70", "Bo Elm 43", "Spoilt 5", "Ballots 118"];

/// A text as a spreadsheet saves it, with rows of one width.
pub(super) fn padded(text: &str) -> String {
    let most = text.lines().map(|line| line.matches(';').count()).max().unwrap();
    text.lines().map(|line| [line, &";".repeat(most - line.matches(';').count()), "\n"].concat()).collect()
}

/// Twelve ballots, with the `#` of their first cell numbered, and the `votes` in turn.
fn ballots(header: &str, first: &str, votes: &[&str]) -> String {
    let rows =
        (10..22).zip(votes.iter().cycle()).map(|(at, vote)| first.replace('#', &at.to_string()) + ";" + vote + "\n");
    format!("{header}\n{}", rows.collect::<String>())
}

const VOTES: [&str; 3] = ["Ann Ash", "Bo Elm", "Ann Ash"];

#[test]
fn fields_above_and_below_totals_count_nothing() {
    for table in TOTALS {
        for above in LETTERHEADS {
            shows(&CLUB, &padded(&format!("{above}{table}")), &FIGURES);
        }
        shows(&CLUB, &padded(&format!("{table}{SIGNED}")), &FIGURES);
    }
}

#[test]
fn a_candidate_without_a_figure_is_no_field() {
    for first in ["Candidate;Votes\nCy Oak;see note", "Item;Figure\nCy Oak;4O", "Oak;4O"] {
        let table = format!("{first}\nRegistered voters;200\nSpoilt;5\nAnn Ash;70\nBo Elm;43\n");
        Election::of(&PRESIDENT, &table).stops(&[], "a.csv");
    }
}

#[test]
fn fields_and_remarks_around_ballots_are_no_ballots() {
    for (header, first) in [("Ballot no;Choice", "#"), ("Timestamp;Whom do you choose?", "1999-01-10 09:#:00")] {
        let table = ballots(header, first, &VOTES);
        for text in LETTERHEADS
            .map(|above| format!("{above}{table}"))
            .into_iter()
            .chain([SIGNED, REMARKS].map(|below| format!("{table}{below}")))
        {
            shows(&CLUB, &padded(&text), &["Ann Ash 8", "Bo Elm 4", "Spoilt 0 Ballots 12"]);
        }
        Election::of(&CLUB, &padded(&format!("{table}{REMARKS}")))
            .says("certify a.csv --rule plurality --seats 1 --date 1999-01-10 --out o", "экземплярах");
    }
}

#[test]
fn a_ballot_without_a_number_is_no_remark() {
    let table = ballots("Ballot no;Choice", "#", &VOTES) + ";\nlate;Bo Elm\ntorn;spoilt\n";
    shows(&CLUB, &table, &["Bo Elm 5", "Spoilt 1 Ballots 14"]);
}

#[test]
fn commas_between_names_do_not_divide_the_columns() {
    let votes =
        ["Ann Ash, Bo Elm, Cy Oak", "Ann Ash, Bo Elm, Di Yew", "Ann Ash, Cy Oak, Di Yew", "Ann Ash, Bo Elm, Cy Oak"];
    let table = ballots("Отметка времени;Выберите троих", "01.05.2025 09:#:00", &votes);
    let three = ["--rule=plurality", "--seats=3", "--votes-each=3", "--date=2025-05-01"];
    shows(&three, &table, &["Ann Ash 12", "Bo Elm 9", "Cy Oak 9", "Di Yew 6"]);
}

#[test]
fn what_a_form_says_of_its_voters_is_no_vote() {
    let header = "Время начала;Электронная почта;Класс;Кого вы выбираете?";
    let table = ballots(header, "1999-01-10 09:#:00;anonymous", &["5А;Ann Ash", "5А;Bo Elm", "6Б;Ann Ash"]);
    assert_eq!(Election::of(&CLUB, &table).certify(&[]).votes, "Ann Ash 8, Bo Elm 4");
}

#[test]
fn merged_cells_are_filled_down_beside_a_margin() {
    let table = ";Филиал;Кандидат;Голосов\n;Город;Ann Ash;40\n;;Bo Elm;12\n;Заречье;Ann Ash;30\n;;Bo Elm;31\n";
    shows(&CLUB, table, &FIGURES[..2]);
}

#[test]
fn the_header_of_each_page_is_no_ballot() {
    let pages = ["1#", "2#"].map(|first| ballots("Paper;Vote 1;Vote 2", first, &["Ash;Elm", "Ash;Oak", "Elm;Ash"]));
    let two = ["--rule=plurality", "--seats=2", "--votes-each=2", "--date=2025-05-01"];
    assert_eq!(Election::of(&two, &pages.concat()).votes(&[]), "Ash 24, Elm 16, Oak 8");
}

#[test]
fn the_numbers_of_two_columns_are_no_candidate() {
    shows(&CLUB, &TOTALS[2].replacen('\n', "\n1;2\n", 1), &FIGURES);
}

#[test]
fn a_column_of_remarks_is_no_station() {
    shows(&CLUB, &padded(&TOTALS[1].replace("22\n", "22;Примечание\n").replace("30\n", "30;проверено\n")), &FIGURES);
}

#[test]
fn a_figure_above_the_table_may_have_decimals_that_are_zero() {
    let table =
        "Число избирателей;170\nНедействительных;5,00\n\n№;Кандидат;Голосов;%\n1;Ann Ash;70;59,32\n2;Bo Elm;43;36,44\n";
    shows(&CLUB, &padded(table), &FIGURES);
}

#[test]
fn votes_with_decimals_that_are_zero_are_no_fields() {
    shows(&CLUB, "Ann Ash;70,00\nBo Elm;43,00\nИзвлечено бюллетеней;118,00\nнедействительных;5\n", &FIGURES);
    shows(&CLUB, &format!("Время окончания;20.00\n{}", TOTALS[4]), &FIGURES);
}

#[test]
fn the_header_of_a_page_does_not_end_a_merged_cell() {
    let pages = ["Leeds;Ann Ash;40\n", ";Bo Elm;12\n;Spoilt;2\nYork;Ann Ash;30\n;Bo Elm;31\n;Spoilt;3\n"];
    shows(&CLUB, &pages.map(|page| format!("Branch;Nominee;Votes\n{page}")).concat(), &FIGURES);
}

#[test]
fn the_first_ballots_are_no_fields() {
    let table = "Member;Chair\nAnn;Oak\nBob;Ash\nCy;no vote\nDi;Ash\nEd;Elm\nFay;Ash\nGus;Elm\nHal;Ash\n";
    shows(&CLUB, table, &["Ash 4", "Elm 2", "Oak 1", "Ballots 8"]);
}

#[test]
fn a_line_may_end_at_its_figure() {
    shows(
        &CLUB,
        "Nominee;Votes received;Share;Result\nAnn Ash;70;61.9%;Elected\nBo Elm;43;38.1%;\nSpoilt papers;5\n",
        &FIGURES,
    );
}

#[test]
fn a_protocol_may_be_set_in_capitals() {
    let table = "Число избирателей, включенных в списки;170\nБюллетеней в урне;118\nНедействительных;5\nAnn Ash;70\nBo Elm;43\n";
    shows(&PRESIDENT, &table.to_uppercase(), &["ANN ASH 70", "Spoilt 5", "Ballots 118", "Voters 170"]);
}

#[test]
fn a_field_may_have_the_word_of_a_header_for_its_value() {
    let table = "Trustees\nRegion:,City\nBallot papers counted:,30\n\nCandidate,Votes\nAnn Ash,18\nBo Elm,12\n";
    assert_eq!(Election::of(&CLUB, table).votes(&[]), "Ann Ash 18, Bo Elm 12");
}
