//! A commission's sheet is a title, some figures, a table and signatures. The figures may stand in any column, above or
//! below any table.

use super::blocks::QUESTION;
use super::surroundings::padded;
use super::{CLUB, DEPUTIES, Election, LISTS, MAJORITY, PRESIDENT};

const SIGNED: &str = "Председатель комиссии;________;Лапшин В.И.\nСекретарь;________;Зимина О.М.\n\
    Член комиссии;________;Ким А.А.\nЧлен комиссии;________;Пак В.В.\nЧлен комиссии;________;Ли В.А.\n";

const VOTERS: [&str; 2] = ["Общее число избирателей;140", "Число избирателей, принявших участие в голосовании;100"];
const INVALID: &str = "Число недействительных бюллетеней;4";

const STATIONS: &str = "Участок;Ann Ash;Bo Elm;Недействительных\n101;30;9;1\n102;14;22;3\n103;12;9;0\n";
const TURNED: &str = "Кандидат;Участок 101;Участок 102;Всего\nAnn Ash;30;26;56\nBo Elm;9;31;40\n";
const SOLE: &str = "№;Фамилия, имя, отчество кандидата;За;Против\n1;Ann Ash;56;40\n";

/// The sheets with these `lines` above and below a table: at the margin, in the second column, and numbered.
fn sheets(lines: &[&str], table: &str) -> Vec<String> {
    let around = |before: &str| {
        let numbered = lines.iter().zip(1..).map(|(line, at): (_, u8)| before.replace('#', &at.to_string()) + line);
        let lines = numbered.collect::<Vec<_>>().join("\n");
        [format!("Протокол\n\n{lines}\n\n{table}\n{SIGNED}"), format!("Протокол\n\n{table}\n{lines}\n\n{SIGNED}")]
    };
    ["", ";"]
        .into_iter()
        .flat_map(around)
        .chain(around("#.;").into_iter().take(1))
        .map(|sheet| padded(&sheet))
        .collect()
}

/// It is certified without a warning, and the terminal shows each of these `lines` with its figure.
#[track_caller]
fn shows(election: &Election, lines: &[&str]) {
    let said = election.certify(&[]).run.said();
    let words = said.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        lines.iter().all(|line| words.contains(line)) && words.contains("report.html") && !words.contains("warning"),
        "{said}"
    );
}

#[test]
fn the_voters_around_a_table_change_none_of_its_votes() {
    let both = "Ann Ash 56, Bo Elm 40";
    let offices =
        "Office;Candidate;Votes\nChair;Ann Ash;56\nChair;Bo Elm;40\nTreasurer;Cy Oak;21\nTreasurer;Di Yew;75\n";
    let motions =
        "№;Вопрос повестки дня;За;Против;Воздержались\n1;Утвердить отчет;78;16;6\n2;Поставить шлагбаум;31;58;11\n";
    for (kind, table, votes) in [
        (&PRESIDENT[..], STATIONS, both),
        (&PRESIDENT, TURNED, both),
        (&PRESIDENT, "Участок;Кандидат;Голосов\n101;Ann Ash;30\n101;Bo Elm;21\n102;Ann Ash;26\n102;Bo Elm;19\n", both),
        (&MAJORITY, SOLE, "Against all 40, Ann Ash 56"),
        (&CLUB, offices, "Ann Ash 56, Bo Elm 40, Cy Oak 21, Di Yew 75"),
        (&QUESTION, motions, "За 109, Против 74"),
    ] {
        for sheet in sheets(&VOTERS, table) {
            let result = Election::of(kind, &sheet).certify(&[]);
            assert_eq!(result.votes, votes, "{sheet}\n{}", result.run.said());
        }
    }
}

#[test]
fn constituencies_below_the_voters_each_elect_a_deputy() {
    let table = "Округ;Кандидат;Голосов\n1;Ann Ash;35\n1;Bo Elm;16\n2;Cy Oak;33\n2;Di Yew;16\n";
    for sheet in sheets(&VOTERS, table) {
        Election::of(&DEPUTIES, &sheet).ends_in(
            &[],
            "2 of 2 constituencies",
            "Ann Ash 35, Bo Elm 16, Cy Oak 33, Di Yew 16",
        );
    }
}

#[test]
fn the_invalid_ballots_around_the_table_of_one_place_count() {
    let lines = [VOTERS[0], VOTERS[1], INVALID];
    for (kind, table) in [(&PRESIDENT, TURNED), (&MAJORITY, SOLE)] {
        for sheet in sheets(&lines, table) {
            shows(&Election::of(kind, &sheet), &["Ann Ash 56", "Spoilt 4", "Voters 140"]);
        }
    }
}

#[test]
fn lines_in_the_columns_of_a_table_stay_its_rows_below_a_gap() {
    for table in [
        "Кандидат;Год рождения;Голосов\nAnn Ash;1950;56\nBo Elm;1961;40\nНедействительных;;4\n;;\nЧисло избирателей;;140\n",
        "Candidate;Party;Votes\nAnn Ash;Red;56\nBo Elm;Blue;40\n;;\nSpoilt;;4\nRegistered voters;;140\n",
    ] {
        shows(&Election::of(&PRESIDENT, table), &["Ann Ash 56", "Spoilt 4", "Voters 140"]);
    }
}

#[test]
fn each_station_may_have_its_own_sheet() {
    let sheet = |invalid: u8, table: &str| padded(&format!("Spoilt ballots;{invalid}\n\n{table}\n{SIGNED}"));
    let ways = |[ash, elm]: [u8; 2]| {
        format!("Candidate;In person;Postal;Total\nAnn Ash;{ash};6;{}\nBo Elm;{elm};9;{}\n", ash + 6, elm + 9)
    };
    let files = [("Station 1.csv", &*sheet(4, &ways([50, 31]))), ("Station 2.csv", &sheet(7, &ways([20, 13])))];
    shows(&Election::of_files(&CLUB, &files), &["Ann Ash 82", "Bo Elm 62", "Spoilt 11"]);
}

#[test]
fn many_signatures_make_no_ballots_of_few_totals() {
    let lists = |[red, blue]: [u8; 2]| {
        padded(&format!("№;Политическая партия;Число голосов\n1;Red;{red}\n2;Blue;{blue}\n\n{SIGNED}"))
    };
    let files = [("Участок 1.csv", &*lists([56, 29])), ("Участок 2.csv", &lists([112, 61]))];
    assert_eq!(Election::of_files(&LISTS, &files).certify(&[]).votes, "Blue 90, Red 168");
    for table in [SOLE, "Кандидат;Голосов\nAnn Ash;56\nBo Elm;40\n"] {
        let sheet = format!("Протокол\n\n{table}\nЧисло недействительных бюллетеней: 4\n\n{SIGNED}");
        shows(&Election::of(&MAJORITY, &padded(&sheet)), &["Ann Ash 56", "Spoilt 4"]);
    }
}

#[test]
fn figures_above_or_below_ballots_are_no_ballots() {
    let numbered: Vec<String> =
        (1..=9).map(|number| format!("{};{number}\n", ["Ann Ash", "Bo Elm", "Ann Ash"][number % 3])).collect();
    let sheet = format!("Members entitled to vote;40\nBallots cast;9\n\nChoice;Ballot\n{}", numbered.concat());
    assert_eq!(Election::of(&CLUB, &padded(&sheet)).votes(&[]), "Ann Ash 6, Bo Elm 3");
    let sheet = format!("Ballot;For\n1;For\n2;For\n3;Against\n4;For\n5;Against\n\nBallots cast;5\n\n{SIGNED}");
    shows(&Election::of(&QUESTION, &padded(&sheet)), &["For 3", "Against 2", "Ballots 5"]);
}

#[test]
fn the_ballots_around_a_table_show_a_missing_station() {
    for sheet in sheets(&VOTERS, &STATIONS.replace("103;12;9;0\n", "")) {
        Election::of(&PRESIDENT, &sheet).finds(&[], "give 100 as the number of ballots, and the table has 79");
    }
}

#[test]
fn votes_around_a_table_are_not_left_out_in_silence() {
    let lines = format!("{}\n{}\n", VOTERS[0], VOTERS[1]);
    for sheet in [
        format!("{lines}Oak;60\nYew;30\n\n{STATIONS}"),
        format!("{STATIONS}\n{lines}Oak;60\nYew;30\n"),
        format!("{STATIONS}\n{lines}Other names;60\n"),
        format!("{STATIONS}\nPostal;;60\n"),
    ] {
        let result = Election::of(&MAJORITY, &padded(&sheet)).certify(&[]);
        assert!(result.votes.is_empty() || result.findings.contains(",warning,"), "{sheet}\n{}", result.run.said());
    }
}

#[test]
fn an_unknown_figure_or_a_field_above_the_header_is_no_candidate() {
    for head in ["Attendance;100", "Members entitled to vote;140\nBallot papers returned;96\nVenue;Town hall"] {
        let sheet = format!("{head}\n\nCandidate;Votes\nAnn Ash;56\nBo Elm;40\n");
        assert_eq!(Election::of(&CLUB, &sheet).votes(&[]), "Ann Ash 56, Bo Elm 40");
    }
}

#[test]
fn a_numbered_line_may_head_the_candidates() {
    let sheet = "1,Сайлаушылардың жалпы саны,140\n2,Жарамсыз бюллетеньдер саны,4\n\
        3,Әрбір кандидат үшін берілген дауыстар саны,\n3.1,Ann Ash,56\n3.2,Bo Elm,40\n";
    assert_eq!(Election::of(&PRESIDENT, sheet).votes(&[]), "Ann Ash 56, Bo Elm 40");
}

#[test]
fn a_line_of_votes_may_quote_its_answer() {
    for [yes, no] in [
        ["Число голосов, поданных за вариант ответа «Да, согласен»", "Число голосов, поданных за вариант ответа «Нет»"],
        ["«Иә, келісемін» деп дауыс бергендер саны", "«Жоқ, келіспеймін» деп дауыс бергендер саны"],
    ] {
        let sheet = format!("{}\n{no};56\n{yes};40\n{INVALID}\n", VOTERS[0]);
        shows(&Election::of(&QUESTION, &sheet), &["is not adopted: 40 of 96"]);
    }
}

#[test]
fn an_unknown_line_far_from_yes_and_no_is_not_elected() {
    let sheet = "Состав совета утвержден в количестве;45\nПрисутствовало;39\nРоздано бюллетеней;39\nза;31\nпротив;6\n";
    let skip = ["--skip", "1=Состав совета утвержден в количестве"];
    assert!(Election::of(&MAJORITY, sheet).answered("What is it?", &skip).ends_with("за 31, против 6"));
}

#[test]
fn an_unknown_figure_gets_its_warning_in_a_numbered_line_and_before_its_unit() {
    for lines in ["1,Members,140\n2,Ballots returned,100\n3,Late envelopes,30", "Members,140\nLate envelopes,30,votes"]
    {
        let sheet = format!("Report\n{lines}\n\nStation,Ann Ash,Bo Elm\n1,30,20\n2,25,25\n");
        Election::of(&MAJORITY, &sheet).finds(&[], "“Late envelopes” (30) stands outside the table");
    }
}
