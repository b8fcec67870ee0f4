//! Sheets that are laid out for printing. Ash has 52 of 106 ballots in each, so a lost figure would elect her.

use super::protocols::SIGNED;
use super::{Election, PRESIDENT};

const REFERENDUM: [&str; 3] = ["--kind=referendum", "--date=2024-10-06", "--amends-constitution=no"];

const IN_WORDS: &str = "Число избирателей;1 180 (тысяча сто восемьдесят)\nНедействительных бюллетеней;6 (шесть)\nAsh;52 (fifty-two)\nElm;30 (отыз)\nOak;18 (восемнадцать)\n";
const ABOVE: &str = "Протокол;;\nг. Семей;10.01.1999;\nЧисло избирателей;180;\nНедействительных бюллетеней;6;\n;;\nКандидат;Год рождения;Число голосов\nAsh;1950;52\nElm;1961;30\nOak;1948;18\n";
const IN_TEXT: &str = "Voters on the list: 180\ncandidate;votes\nAsh;52\nElm;30\nOak;18\n\nInvalid ballots – 6\n";
const STACKED: &str = "Участок № 7;\nВремя;22:10\nИзбирателей по списку;90\nAsh;22\nElm;20\nOak;8\nНедействительных;4\nПринял;Ли\n;\n\
    Участок № 8;\nВремя;22:40\nИзбирателей по списку;90\nAsh;30\nElm;10\nOak;10\nНедействительных;2\nПринял;Ли\n";

#[track_caller]
fn is_runoff(sheet: &str, more: &[&str]) {
    Election::of(&PRESIDENT, sheet).ends_in(more, "go to a runoff", "Ash 52, Elm 30, Oak 18");
}

#[test]
fn the_figures_of_a_protocol_may_stand_anywhere() {
    for sheet in [IN_WORDS, ABOVE, IN_TEXT, STACKED] {
        is_runoff(sheet, &[]);
        is_runoff(
            &format!("{sheet}{SIGNED}"),
            &["--candidates=Ash,Elm,Oak", "--expect=ballots=106", "--expect=invalid=6"],
        );
    }
    is_runoff(STACKED, &["--expect=stations=2"]);
    is_runoff(ABOVE, &["--column=choice=1", "--column=votes=3"]);
}

#[test]
fn a_damaged_protocol_is_not_certified() {
    for (sheet, place) in [
        (IN_WORDS.replace("fifty-two", "fifty-five"), "a.csv:3"),
        (ABOVE.replace(";30", ";3O"), "a.csv:8"),
        (ABOVE.replace(";30", ";"), "a.csv"),
        (STACKED.replace("Elm;10", "Elm;"), "a.csv"),
        (format!("Участок № 6;\nAsh;\nElm;\n{STACKED}"), "a.csv"),
        (STACKED.replace("№ 8", "№ 7"), "a.csv"),
        (STACKED.replace("Участок № 8", "Второй тур;\nУчасток № 8"), "a.csv"),
    ] {
        Election::of(&PRESIDENT, &sheet).stops(&[], place);
    }
}

#[test]
fn a_header_on_every_page_makes_no_ballots_of_stations() {
    let header = "Место;В списке;Ash;Elm;Oak;Недействительных\n";
    is_runoff(&format!("{header}№ 1;40;12;10;3;1\n№ 2;50;10;10;5;2\n{header}№ 3;45;19;4;4;1\n№ 4;45;11;6;6;2\n"), &[]);
}

#[test]
fn a_heading_over_the_columns_names_their_stations() {
    is_runoff(
        ";Номера участков;;\nДанные;41;42;43\nЧисло избирателей;60;55;70\nЧисло принявших участие;36;29;41\nНедействительные бюллетени;1;2;3\nAsh;20;12;20\nElm;9;11;10\nOak;6;4;8\n",
        &["--expect=stations=3"],
    );
}

#[test]
fn a_referendum_has_no_third_answer() {
    let sheet = "Участок референдума №;546\nЧисло избирателей;180\nЧисло ответов «Да»;52\nЧисло ответов «Нет»;48\nЧисло недействительных бюллетеней;6\n";
    let run = Election::of(&REFERENDUM, sheet).certify(&[]).run;
    assert!(run.code == Some(0) && run.said().contains("52 of 106"), "{}", run.said());
    Election::of(&REFERENDUM, &format!("{sheet}Кабины;3\n")).asks(&[], "=Кабины");
}

#[test]
fn the_place_of_the_seal_is_no_ballot() {
    let rows: Vec<String> =
        (1..=12).map(|at| format!("{at};Иванов {at};{}\n", if at > 7 { ";+" } else { "+;" })).collect();
    let sheet = format!("№ кв.;ФИО собственника;За;Против\n{}Секретарь;____;;\nМ.П.;;;\n", rows.concat());
    let run = Election::of(&REFERENDUM, &sheet).certify(&["--voters=20"]).run;
    assert!(run.code == Some(0) && run.said().contains("12 of 20 voters"), "{}", run.said());
}
