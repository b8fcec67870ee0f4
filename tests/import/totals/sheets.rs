//! Workbooks with a sheet for each place: no answer loses a sheet.

use super::{CLUB, Election, LISTS, SENATE};

#[test]
fn sheets_with_the_same_candidates_are_added_up_or_get_a_warning() {
    let named = |one, two| {
        let sheets = [(one, "Candidate,Votes\nAsh,30\nElm,11\n"), (two, "Candidate,Votes\nAsh,12\nElm,20\n")];
        Election::of_sheets(&CLUB, &sheets)
    };
    named("Урна 1", "Урна 2").finds(&[], "the sheets are added up");
    named("1-жәшік", "2-жәшік").finds(&[], "the sheets are added up");
    named("Цех", "Склад").finds(&[], "add --column station=file");
    named("Цех", "Склад").ends_in(&["--column=station=file"], "the sheets are added up", "Ash 42, Elm 31");
    assert!(!named("Chair", "Treasurer").certify(&[]).findings.contains("warning"));
}

#[test]
fn an_answer_about_one_station_holds_for_the_others() {
    let sheets =
        [("Station 1", "Ann Ash,30\nBo Elm,11\nCy Oak,7\n"), ("Station 2", "Ann Ash,12\nBo Elm,40\nCy Oak,5\n")];
    let votes = Election::of_sheets(&CLUB, &sheets).answered("Is that right?", &["--reading", "1"]);
    assert_eq!(votes, "Ann Ash 42, Bo Elm 51, Cy Oak 12");
}

#[test]
fn a_doubt_about_one_station_is_asked_and_drops_no_sheet() {
    let [one, two, three] = [90, 40, 95]
        .map(|voters| format!("Candidate,Votes\nAsh,{}\nElm,20\nOak,9\nRegistered,{voters}\n", voters / 5 + 20));
    let rule = ["--rule=plurality", "--seats=2", "--votes-each=2", "--date=2025-05-01"];
    let election = Election::of_sheets(&rule, &[("Station 1", &one), ("Station 2", &two), ("Station 3", &three)]);
    assert_eq!(election.answered("the number of voters", &["--reading", "1"]), "Ash 105, Elm 60, Oak 27");
}

#[test]
fn an_answer_works_beside_a_sheet_of_something_else() {
    let votes = "Territory,Ash,Elm,Oak\nNorth,604,844,1795\nSouth,971,1312,2588\nWest,617,943,1833\n";
    let turnout = "Territory,Registered voters,Voted\nNorth,5000,3300\nSouth,7000,4900\nWest,5500,3400\n";
    let election = Election::of_sheets(&LISTS, &[("Votes", votes), ("Turnout", turnout)]);
    election.ends_in(&["--reading=1"], "“Turnout” has figures", "Ash 2192, Elm 3099, Oak 6216");
}

#[test]
fn one_damaged_figure_drops_no_sheet_unasked() {
    let [one, two] = [(740, "163?"), (810, "163")].map(|(voters, yes)| {
        format!(
            "Протокол\n\nПо списку,{voters}\nВыдано бюллетеней,443\nБюллетеней в урне,443\nНедействительных,1\n\n\
             Ответ,Число голосов\n«За»,{yes}\n«Против»,279\n\nПредседатель комиссии,Исаев Т.К.\n"
        )
    });
    let kind = ["--kind=referendum", "--date=2022-06-05", "--amends-constitution=no"];
    let election = Election::of_sheets(&kind, &[("Участок 21", &one), ("Участок 22", &two)]);
    assert!(election.answered("Does it count?", &["--skip", "sheet=Участок 21"]).contains(" 163"));
}

#[test]
fn sheets_under_one_title_do_not_each_elect_unasked() {
    let [one, two] =
        ["Ash,30\nElm,11", "Ash,12\nElm,20"].map(|rows| format!("Выборы в совет\nCandidate,Votes\n{rows}\n"));
    let election = Election::of_sheets(&CLUB, &[("Физмат", &one), ("Юрфак", &two)]);
    assert_eq!(election.answered("parts of one vote?", &["--column", "station=file"]), "Ash 42, Elm 31");
    assert_eq!(election.answered("parts of one vote?", &["--sheet", "Юрфак"]), "Ash 12, Elm 20");
}

#[test]
fn the_lines_of_a_protocol_may_have_a_sheet_of_their_own() {
    let with = |voted: u64| {
        let lines = format!(
            "Общее число выборщиков,120\nПриняли участие в голосовании,{voted}\nНедействительных бюллетеней,6\n"
        );
        Election::of_sheets(&SENATE, &[("Сведения", &lines), ("Голоса", "Кандидат,Голосов\nAsh,52\nElm,30\nOak,18\n")])
    };
    // 52 of 106 ballots are no majority.
    with(106).ends_in(&[], "runoff", "Ash 52, Elm 30, Oak 18");
    with(96).stops(&[], "boxes-not-accounted");
}

#[test]
fn votes_against_all_belong_beside_the_candidates() {
    let (lines, votes) = ("Число избирателей,120\nНедействительных,3\n", "Кандидат,Голосов\nAsh,52\nElm,30\nOak,18\n");
    let of = |lines: &str, votes: &str| Election::of_sheets(&SENATE, &[("Сведения", lines), ("Голоса", votes)]);
    of(&format!("{lines}Против всех,3\n"), votes).asks(&[], "move this line below the candidates");
    of(lines, &format!("{votes}Против всех,3\n")).ends_in(&[], "runoff", "Ash 52, Elm 30, Oak 18, Против всех 3");
}

#[test]
fn one_text_among_many_figures_drops_no_sheet() {
    let [one, two] = ["205", "см. акт"].map(|cell| {
        format!("Испорчено,1\nПартия,Число голосов\nAsh,107\nElm,{cell}\nOak,58\nYew,34\nПротив всех,25\n")
    });
    Election::of_sheets(&LISTS, &[("Участок 21", &one), ("Участок 22", &two)]).stops(&[], "Участок 22");
}

#[test]
fn a_name_without_its_figure_drops_no_sheet() {
    let [one, two] = ["31", ""].map(|cell| {
        let lines = "Протокол,,\nИзбирателей в списке,463,\nНедействительных,7,\nПоказатель,Количество,\n";
        format!("{lines}Ash,92,\nElm,131,\nOak,53,\nYew,{cell},\nFir,20,\n,,\nПредседатель,____,Исаев Т.К.\n")
    });
    Election::of_sheets(&LISTS, &[("Участок 21", &one), ("Участок 22", &two)]).stops(&[], "Yew");
}

#[test]
fn a_doubt_about_one_constituency_is_asked_and_drops_no_sheet() {
    let north =
        "Сайлау учаскесі,Ann Ash,Bo Elm,Cy Oak,Invalid\n№ 301,375,228,118,9\n№ 302,189,98,59,5\n№ 303,168,114,56,4\n";
    let south = "Сайлау учаскесі,Di Fir,Ed Yew,Invalid\n№ 304,229,316,9\n№ 305,130,214,5\n№ 306,183,412,8\n";
    for sheets in [[("North", north), ("South", south)], [("South", south), ("North", north)]] {
        let votes = Election::of_sheets(&CLUB, &sheets).answered("the whole", &["--reading", "1"]);
        assert_eq!(votes, "Ann Ash 732, Bo Elm 440, Cy Oak 233, Di Fir 542, Ed Yew 942");
    }
}

#[test]
fn one_sheet_that_sounds_like_an_office_does_not_part_the_others() {
    let [one, two, three] = [30, 50, 70].map(|votes| format!("Candidate,Votes\nAnn Ash,{votes}\nBo Elm,20\n"));
    let election = Election::of_sheets(&CLUB, &[("Alder Court", &one), ("Birch House", &two), ("Cedar Walk", &three)]);
    assert_eq!(election.answered("parts of one vote?", &["--column", "station=file"]), "Ann Ash 150, Bo Elm 60");
}

#[test]
fn the_same_people_before_other_voters_do_not_each_elect_unasked() {
    let [small, large] = ["Candidate,Votes\nAnn Ash,30\nBo Elm,20\n", "Candidate,Votes\nAnn Ash,21\nBo Elm,32\n"];
    let election = Election::of_sheets(&CLUB, &[("Grade 6", small), ("Grade 7", large)]);
    assert_eq!(election.answered("parts of one vote?", &["--column", "station=file"]), "Ann Ash 51, Bo Elm 52");
    for [one, other] in [["2023", "2024"], ["AGM 2023", "AGM 2024"], ["Vote 1", "Vote 2"], ["Seat 1", "Seat 2"]] {
        Election::of_sheets(&CLUB, &[(one, small), (other, large)]).finds(&[], "each have a result");
    }
}

#[test]
fn spoilt_ballots_on_the_sheets_of_a_society_are_no_candidates() {
    let sheet = |choices: &[&str]| {
        let rows = choices.iter().cycle().zip(1..=40).map(|(choice, number)| format!("{number},{choice}\n"));
        rows.fold("Выборы председателя\n\n№ п/п,Кандидат\n".to_owned(), |all, row| {
            all + &row
        }) + "\nПредседатель комиссии,____\nСекретарь,____\n"
    };
    let (one, other) =
        (sheet(&["Ким О.", "Ли А.", "Ким О.", "испорчен"]), sheet(&["Ким О.", "Ли А.", "пустой", "Ким О.", "Ким О."]));
    let election = Election::of_sheets(&CLUB, &[("Литейный цех", &one), ("Склад", &other)]);
    election.asks(&[], "have the same candidates");
    election.ends_in(&["--column=station=file"], "Spoilt 18", "Ким О. 44, Ли А. 18");
}

#[test]
fn an_option_about_the_names_of_sheets_makes_no_ballots_of_protocols() {
    let protocol = |voters: u32, ash: u32, elm: u32| {
        let ballots = ash + elm + 1;
        format!(
            "Протокол счетной комиссии\nЦех\n\nЧленов профсоюза на учете,{voters}\nВыдано бюллетеней,{ballots}\nОбнаружено в урне,{ballots}\n\
             Из них недействительных,1\n\nКандидат,Голосов «за»\nАхметов Арман,{ash}\nКим Олег,{elm}\n\nПредседатель счетной комиссии ______\n"
        )
    };
    let (one, other, third) = (protocol(338, 52, 106), protocol(188, 38, 87), protocol(188, 20, 61));
    let election =
        Election::of_sheets(&super::PRESIDENT, &[("Литейный цех", &one), ("Сборочный цех", &other), ("Склад", &third)]);
    assert_eq!(election.certify(&["--column=station=file"]).votes, "issued 367, Ахметов Арман 110, Ким Олег 254");
}
