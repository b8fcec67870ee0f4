//! Sheets that are laid out for printing. Ash mostly has 52 of 106 ballots, so a lost figure would elect her.

use super::protocols::SIGNED;
use super::{CLUB, Election, LISTS, MAJORITY, PRESIDENT};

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

#[test]
fn the_voters_are_not_elected_under_an_unknown_word() {
    let table = |header: &str| {
        Election::of(
            &MAJORITY,
            &format!(
                "Класс;{header};Ash A.;Elm B.;Oak C.;Против всех;Недействительных\n7а;73;44;4;6;1;0\n8а;66;34;6;7;2;2\n9а;66;42;4;5;2;1\nИтого;205;120;14;18;5;3\n"
            ),
        )
    };
    for header in ["Оқушылар саны", "Кол-во детей", "Всего человек"] {
        table(header).asks(&[], "--column none=2");
    }
    table("Учащихся").asks(&[], "--column none=Учащихся");
    table("Состоит на учете").finds(&[], "if this column counts voters");
}

#[test]
fn unknown_figures_around_a_table_are_no_votes() {
    for sheet in [
        "Избрано делегатов;155\nПроштамповано бюллетеней;106\nиз них недействительных;6\n;\nКандидат;Голосов\nAsh;52\nElm;30\nOak;18\n",
        "№ в бюллетене;Кандидат;Голосов избирателей;Доля\n2;Ash;52;0.52\n3;Elm;30;0.3\n1;Oak;18;0.18\n;;;\n;недействительных бюллетеней;6;\n",
        "Содержание;Число\nБюллетеней выдано в помещении;100\nБюллетеней выдано вне помещения;6\nНедействительных бюллетеней;6\nAsh;52\nElm;30\nOak;18\n",
        "Участок;Ash;Elm;Oak;Недействительных\n1;22;20;8;4\n2;30;10;10;2\n;;;;\nНаблюдатель;;Ким А.;;\nСекретарь;;Ли В.;;\n",
    ] {
        is_runoff(sheet, &[]);
    }
}

#[test]
fn the_numbers_of_the_columns_are_no_station_on_a_second_page() {
    let header = "Участок;Ash;Elm;Oak;Недействительных\n1;2;3;4;5\n";
    for title in ["", "Продолжение;;;;\n"] {
        is_runoff(
            &format!(
                "Итоги;;;;\n{header}41;12;10;3;1\n42;10;10;5;2\n{title}{header}43;19;4;4;1\n44;11;6;6;2\nИтого;52;30;18;6\n"
            ),
            &[],
        );
    }
}

#[test]
fn rounds_under_their_titles_are_never_added_up() {
    for more in ["", ";"] {
        let sheet =
            "Первый тур;\nКандидат;Голосов\nAsh;50\nElm;40\nOak;30\n;\nВторой тур;\nКандидат;Голосов\nAsh;58\nElm;62\n"
                .replace('\n', &format!("{more}\n"));
        let election = Election::of(&PRESIDENT, &sheet);
        election.asks(&[], "--second-date");
        let run = election.certify(&["--second-date=1999-01-24"]).run;
        assert!(run.said().contains("Elm is elected"), "{}", run.said());
        Election::of(&PRESIDENT, &sheet.replace("Первый тур", "Итоги")).asks(&[], "are different votes");
    }
}

#[test]
fn sheets_of_a_referendum_are_stations_by_their_titles() {
    let sheet =
        |station: u8, yes: u8| format!("Polling station no. {station}\nanswer,votes\nYes,{yes}\nNo,24\ninvalid,3");
    let run =
        Election::of_sheets(&REFERENDUM, &[("7", &sheet(7, 40)), ("8", &sheet(8, 12))]).certify(&["--voters=150"]).run;
    assert!(run.code == Some(0) && run.said().contains("52 of 106"), "{}", run.said());
}

#[test]
fn days_percentages_and_districts_are_no_damaged_rows() {
    for sheet in [
        "Участок;Ash;Elm;Oak;Недействительных\n1;22;20;8;4\n2;30;10;10;2\nИтого;52;30;18;6\n%;49,1;28,3;17;\n",
        "Дата;10.01.1999\nПоказатель;Значение\nВключено в списки;180\nЯвка, чел.;106\nЯвка, %;58,9\nв т.ч. вне помещения;70\nПризнано недействительными;6\nAsh;52\nElm;30\nOak;18\n",
        "Участок;Ash;Elm;Oak;Недействительных\nСтепной район\n1;12;10;3;1\n2;10;10;5;2\nЛесной район\n3;19;4;4;1\n4;11;6;6;2\n",
    ] {
        is_runoff(sheet, &[]);
    }
}

#[test]
fn a_row_of_text_can_be_left_out() {
    let table = "station;Ash;Elm;Oak;invalid\n1;22;20;8;4\n2;30;10;10;2\n";
    let sheet = format!("{table}Result;leads;second;third;\n");
    Election::of(&PRESIDENT, &sheet).stops(&[], "--skip station=Result");
    is_runoff(&sheet, &["--skip=station=Result"]);
    is_runoff(&format!("{table};;;;\nChair;Kim;;;\n11 January 1999;;;;\n"), &[]);
}

#[test]
fn the_offices_of_a_society_are_not_gathered_into_one() {
    let sheet = "Должность;Кандидат;Голосов\nПредседатель;Ash;52\nПредседатель;Elm;30\nКазначей;Oak;48\nКазначей;Yew;34\n;;\nНедействительных бюллетеней: 6;;\n";
    let run = Election::of(&MAJORITY, sheet).certify(&[]).run;
    assert!(["Ash is elected", "Oak is elected"].iter().all(|outcome| run.said().contains(outcome)), "{}", run.said());
}

#[test]
fn remarks_biographies_and_units_are_no_names() {
    for sheet in [
        "Число избирателей;180\nНедействительных;6\nИтоги тайного голосования:\nAsh;52\nElm;30\nOak;18\n;\nЖалоб не поступало;\n",
        "ФИО;Год рождения;Кем выдвинут;Голосов\nAsh;1950;сам;52\nElm;1961;партией;30\nOak;1948;сам;18\nНедействительных;;;6\nВсего избирателей;;;180\n",
        "Сведения;Уч. 1;Уч. 2;Уч. 3\nИзбирателей в списке;60;55;70\nИзвлечено из урн;36;29;41\nИз них недействительных;1;2;3\nAsh;20;12;20\nElm;9;11;10\nOak;6;4;8\n",
        "ФИО кандидата;Уч. 1;Уч. 2;Уч. 3\nAsh;20;12;20\nElm;9;11;10\nOak;6;4;8\nНедействительные;1;2;3\nИзбирателей по спискам;60;55;70\n",
    ] {
        is_runoff(sheet, &[]);
    }
}

#[test]
fn a_line_that_is_said_to_be_invalid_is() {
    is_runoff(
        "station,candidate,votes\n1,Ash,52\n1,Elm,30\n1,Oak,18\n1,Утрачено при подсчете,6\n",
        &["--invalid=Утрачено при подсчете"],
    );
}

#[test]
fn what_is_voted_for_may_sound_like_a_line_or_a_share() {
    for name in ["Total ban", "Paper ballots", "Postal voting", "Raise by % of income", "Процент от дохода", "X"]
    {
        for more in ["", "Spoilt,2\n", "\nInvalid ballots: 2\n"] {
            let run = Election::of(&CLUB, &format!("Option,Votes\n{name},40\nFlat fee,30\nAs before,10\n{more}"))
                .certify(&[])
                .run;
            let is_asked = run.code == Some(2) && run.stderr.contains(name);
            assert!(is_asked || run.said().contains(&format!("{name} is elected")), "{}", run.said());
        }
    }
}

#[test]
fn a_list_may_begin_with_the_word_for_a_total() {
    Election::of(&LISTS, "party,votes\nTotal change,400\nRed,300\nBlue,200\ninvalid,4\n").asks(&[], "Total change");
}

#[test]
fn a_first_column_that_holds_all_others_may_be_the_members_of_a_society() {
    let sheet = "Класс;Детей;Ash;Elm;Oak;Против всех;Недействительных\n7а;73;44;4;6;1;0\n8а;66;34;6;7;2;2\n9а;66;42;4;5;2;1\nИтого;205;120;14;18;5;3\n";
    Election::of(&MAJORITY, sheet).finds(&[], "if this column counts voters");
}

#[test]
fn abstentions_are_no_candidate_in_a_guessed_table() {
    let sheet = "Подъезд;Ash;Elm;Oak;Воздержались;Итого\n1;20;9;6;1;36\n2;12;11;4;3;30\n3;20;10;8;2;40\n";
    Election::of(&MAJORITY, sheet).ends_in(&["--reading=1"], "Ash is elected", "Ash 52, Elm 30, Oak 18");
}

#[test]
fn votes_against_that_are_those_of_the_rivals_are_passed_over() {
    let table = "Оказалось в урне;57;\nНедействительных;2;\n;;\nКандидат;За;Против\nAnn Ash;38;17\nBo Elm;17;38\n";
    Election::of(&MAJORITY, table).ends_in(&[], "Ann Ash is elected", "Ann Ash 38, Bo Elm 17");
    Election::of(&MAJORITY, &table.replace("38;17", "20;35")).stops(&[], "");
}

#[test]
fn for_and_against_may_stand_below_the_header_of_the_votes() {
    let table = "Оказалось в урне;38;\nНедействительных;1;\n;;\nФ.И.О.;Результаты голосования;\n;«за»;«против»\nAnn Ash;24;13\nBo Elm;5;32\n";
    Election::of(&super::TWO_VOTES, &format!("{table}Cy Oak;23;14\n")).ends_in(
        &[],
        "Ann Ash and Cy Oak",
        "Ann Ash 24, Bo Elm 5, Cy Oak 23",
    );
}

#[test]
fn invalid_ballots_may_be_repeated_beside_each_candidate() {
    let table =
        "Оказалось в урне: 34;;;\nКандидат;За;Против;Недействительных\nAnn Ash;27;6;1\nBo Elm;30;3;1\nCy Oak;9;24;1\n";
    super::layouts::shows(&super::TWO_VOTES, table, &["Bo Elm 30", "Spoilt 1"]);
}

#[test]
fn any_subheading_with_a_colon_may_stand_before_the_candidates() {
    is_runoff("Registered voters,180\nResults:,\nAsh,52\nElm,30\nOak,18\nSpoilt,6\n", &[]);
}

#[test]
fn shares_may_follow_the_votes_of_each_place() {
    let table =
        "Region;Ash;Elm;Oak;Invalid\nNorth;30 (48,4%);20 (32,3%);8 (12,9%);4\nSouth;22 (50%);10 (22,7%);10 (22,7%);2\n";
    is_runoff(table, &[]);
}

#[test]
fn a_header_without_its_first_cell_is_no_field() {
    is_runoff(
        ";Голоса;Квартира\nПриняли участие;106;\nAsh;52;57\nElm;30;17\nOak;18;137\nНедействительные бюллетени;6;\n",
        &[],
    );
}

#[test]
fn a_subheading_of_the_votes_needs_no_colon() {
    let table = "Показатель;Цифрами\nЧисло избирателей;180\nЧисло недействительных бюллетеней;6\nГолоса, поданные за кандидатов;\nAsh;52\nElm;30\nOak;18\n";
    is_runoff(table, &[]);
    is_runoff(&table.replace("Число избирателей", "Citizens on the list"), &[]);
    Election::of(&PRESIDENT, &table.replace("за кандидатов", "против всех")).stops(&[], "");
}

#[test]
fn a_dated_title_about_stations_is_no_station() {
    is_runoff(&format!("Выборы 10.01.1999. Данные протоколов участковых комиссий;\n{STACKED}"), &[]);
}

#[test]
fn a_kazakh_signature_ends_in_its_office() {
    let table = "Учаске;Ash;Elm;Oak;Жарамсыз\n1;30;20;8;4\n2;22;10;10;2\n;;;;\nАумақтық сайлау комиссиясының төрағасы;;С. Беков;;\n";
    is_runoff(table, &[]);
}

#[test]
fn an_electoral_bloc_is_no_line_of_the_protocol() {
    let table = "Общее число избирателей;1990\nЧисло бюллетеней, признанных недействительными;20\nПартия «Арна»;700\nИзбирательный блок «Нива»;480\n";
    Election::of(&LISTS, table).ends_in(&[], "seats", "Избирательный блок «Нива» 480, Партия «Арна» 700");
}
