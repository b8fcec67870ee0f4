//! Protocols and summary tables as commissions write them.

use std::fs;

use super::controls::workbook;
use super::paper::ballots;
use super::{DEPUTIES, Election, LISTS, MAJORITY, PRESIDENT, SENATE};

pub(super) const SIGNED: &str = "\nПредседатель комиссии;Жуков А.А.\nСекретарь;Ли В.П.\n";

impl Election {
    pub(super) fn of_sheets(kind: &[&str], sheets: &[(&str, &str)]) -> Self {
        let mut election = Self::of(kind, "");
        let (names, parts): (Vec<&str>, Vec<Vec<String>>) =
            sheets.iter().map(|(name, text)| (*name, text.lines().map(str::to_owned).collect())).unzip();
        fs::write(election.folder.path().join("a.ods"), workbook(&parts, &names)).unwrap();
        "a.ods".clone_into(election.arguments.last_mut().unwrap());
        election
    }

    #[track_caller]
    pub(super) fn ends_in(&self, more: &[&str], outcome: &str, votes: &str) {
        let result = self.certify(more);
        assert!(
            result.run.code == Some(0) && result.run.said().contains(outcome) && result.votes == votes,
            "{}\n{}",
            result.votes,
            result.run.said()
        );
    }
}

#[test]
fn the_lines_of_a_protocol_are_no_candidates_and_its_invalid_ballots_count() {
    for head in [
        "Показатель;Число\nОбщее число выборщиков;180\nЧисло недействительных бюллетеней;6\nЧисло голосов, поданных за каждого кандидата:;\n",
        "Число выборщиков;180\nОбнаружено в урне;106\nиз них недействительных;6\n",
        "Хаттама\nСайлау учаскесі;486\nСайлаушылардың жалпы саны;180\nДауыс беруге қатысқан сайлаушылар саны;106\nЖарамсыз деп танылған бюллетеньдер саны;6\n",
        "Сайлаушылардың жалпы саны;180\nЖарамсыз;6\nКандидаттың есімі;Берілген дауыс саны\n",
        "Electors entitled to vote:;180\nSpoilt papers;6\n",
    ] {
        // 52 of 106 ballots are no majority.
        Election::of(&SENATE, &format!("{head}Ash;52\nElm;30\nOak;18\n{SIGNED}")).ends_in(
            &[],
            "go to a runoff",
            "Ash 52, Elm 30, Oak 18",
        );
    }
}

#[test]
fn an_unknown_line_of_a_protocol_is_asked_about() {
    let election = Election::of(
        &MAJORITY,
        "Line,Figure\nMembers in good standing,300\nBallots cast,106\nInvalid ballots,6\nAsh,70\nElm,30\n",
    );
    election.asks(&[], "--skip 'Line=Members in good standing'");
    election.ends_in(&["--skip=Line=Members in good standing"], "Ash is elected", "Ash 70, Elm 30");
}

#[test]
fn a_word_for_no_vote_means_the_same_in_every_shape() {
    for word in ["blank", "none", "abstain", "no vote", "пустой", "без отметки", "бос"] {
        for table in [
            ballots(&[("Ash", 52), ("Elm", 30), ("Oak", 18), (word, 6)]),
            format!("station,candidate,votes\n1,Ash,52\n1,Elm,30\n1,Oak,18\n1,{word},6\n"),
            format!("station,Ash,Elm,Oak,{word}\n1,22,20,8,4\n2,30,10,10,2\n"),
        ] {
            Election::of(&PRESIDENT, &table).ends_in(&[], "go to a runoff", "Ash 52, Elm 30, Oak 18");
        }
    }
    for table in
        [&ballots(&[("Ash", 52), ("Elm", 30), ("NA", 6)]), "station,candidate,votes\n1,Ash,52\n1,Elm,30\n1,NA,6\n"]
    {
        let result = Election::of(&PRESIDENT, table).certify(&[]);
        assert!(
            result.votes == "Ash 52, Elm 30" || result.run.stderr.contains("--invalid NA"),
            "{}",
            result.run.said()
        );
    }
}

#[test]
fn votes_for_and_against_one_candidate_are_both_counted() {
    let table = "station,candidate,votes_for,votes_against,invalid\n1,Ash,300,190,10\n2,Ash,150,340,10\n";
    Election::of(&MAJORITY, table).ends_in(&[], "Nobody is elected", "Against all 530, Ash 450");
}

#[test]
fn the_rule_says_whether_a_doubt_decides() {
    // 70 of 100 meet two thirds, and 40 of 65 do not.
    let table = ballots(&[("Ash,cast", 40), ("Elm,cast", 25), ("Ash,held", 30), ("Elm,held", 5)])
        .replace("choice", "choice,status");
    Election::of(&MAJORITY, &table).finds(&[], "although “status” has");
    Election::of(&MAJORITY, &table).asks(&["--threshold=2/3"], "the outcome depends on it");
}

#[test]
fn merged_cells_and_stacked_tables_keep_their_constituencies() {
    let block =
        |number: u8, rows: &str| format!("Избирательный округ № {number};;\n№;Ф.И.О.;Подано голосов\n{rows};;\n");
    for table in [
        "Округ;Кандидат;Голоса\n17;Ash;60\n;Elm;30\n;Oak;5\n18;Fir;20\n;Yew;45\n".to_owned(),
        block(17, "1;Ash;60\n2;Elm;30\n3;Oak;5\n") + &block(18, "1;Fir;20\n2;Yew;45\n") + SIGNED,
    ] {
        Election::of(&DEPUTIES, &table).ends_in(&[], "2 of 2", "Ash 60, Elm 30, Fir 20, Oak 5, Yew 45");
    }
}

#[test]
fn subtotals_may_all_have_one_label() {
    let table = "Район;№ участка;Ash;Elm\nАксу;1;40;30\n;2;35;31\nИтого по району;;75;61\nМай;3;20;45\n;4;30;33\nИтого по району;;50;78\nВсего;;125;139\n";
    Election::of(&PRESIDENT, table).ends_in(&[], "Elm is elected", "Ash 125, Elm 139");
}

#[test]
fn the_number_of_a_list_does_not_hide_the_invalid_ballots() {
    let table = "Region,List no.,Party list,Votes received\nNorth,1,Ash,300\nNorth,2,Elm,160\nNorth,3,Oak,36\nNorth,,Invalid ballots,20\nSouth,1,Ash,290\nSouth,2,Elm,179\nSouth,3,Oak,35\nSouth,,Invalid ballots,21\n";
    // 71 of 1,041 ballots are under 7%.
    Election::of(&LISTS, table).ends_in(&[], "Ballots 1,041", "Ash 590, Elm 339, Oak 71");
}

#[test]
fn sheets_that_are_named_as_rounds_are_rounds() {
    let election = Election::of_sheets(
        &PRESIDENT,
        &[("1-тур", "candidate,votes\nAsh,48\nElm,40\nOak,12"), ("2-тур", "candidate,votes\nAsh,47\nElm,51")],
    );
    election.asks(&[], "--second-date");
    election.ends_in(&["--second-date=1999-01-24"], "Elm is elected", "Ash 95, Elm 91, Oak 12");
}

#[test]
fn a_sheet_a_file_or_either_report_of_a_station_can_be_left_out() {
    let election = Election::of_sheets(
        &PRESIDENT,
        &[
            ("North", "candidate,votes\nAsh,50\nElm,40"),
            ("South", "candidate,votes\nAsh,30\nElm,60"),
            ("Summary", "candidate,votes\nAsh,110\nElm,70"),
        ],
    );
    election.asks(&[], "--skip sheet=Summary");
    election.ends_in(&["--skip=sheet=Summary"], "leaves out this table", "Ash 80, Elm 100");

    let protocol = |station: u8, ash: u8, elm: u8| {
        format!("Polling station no. {station}\ncandidate,votes\nAsh,{ash}\nElm,{elm}\n")
    };
    let election = Election::of(&PRESIDENT, &protocol(1, 50, 40))
        .and("b.csv", &protocol(2, 60, 30))
        .and("c.csv", &protocol(2, 30, 60));
    election.asks(&[], "--skip file=b");
    election.ends_in(&["--skip=file=b"], "Elm is elected", "Ash 80, Elm 100");

    let election = Election::of(&PRESIDENT, "station,Ash,Elm\n1,50,40\n2,60,30\n2,30,60\n");
    election.stops(&[], "--skip Elm=30 leaves out a.csv:3");
    election.ends_in(&["--skip=Elm=30"], "Elm is elected", "Ash 80, Elm 100");
    election.finds(&["--accept=figure-repeated", "--reason=twice"], "a.csv:3 is counted, and not a.csv:4");
}

#[test]
fn questions_side_by_side_keep_their_invalid_ballots() {
    let table = "Участок;В списке;Вопрос 1;;;Вопрос 2;;\n;;За;Против;Недейств.;За;Против;Недейств.\n1;150;52;48;9;30;75;4\n2;140;51;46;8;35;67;3\n";
    let run =
        Election::of(&["--kind=referendum", "--date=2024-10-06", "--amends-constitution=no"], table).certify(&[]).run;
    // 103 are more than half of the valid ballots, but not of all 214.
    assert!(run.code == Some(0) && run.said().contains("48.13%"), "{}", run.said());
}

#[test]
fn a_header_may_number_a_name_or_give_its_unit() {
    for header in ["1. Ash;2. Elm", "1. «Ash»;2. «Elm»", "За Ash;За Elm", "Ash (votes);Elm (votes)"] {
        let table = format!("station;{header}\n1;1 200;1 010\n2;1 300;1 025\n{SIGNED}");
        Election::of(&PRESIDENT, &table).ends_in(&["--candidates=Ash,Elm"], "Ash is elected", "Ash 2500, Elm 2035");
    }
}

#[test]
fn invalid_ballots_inside_a_note_are_not_passed_over() {
    let of = |note: &str| Election::of(&PRESIDENT, &format!("candidate,votes\nAsh,70\nElm,30\n\n{note}\n"));
    of("45 ballots were invalid").ends_in(&[], "go to a runoff", "Ash 70, Elm 30");
    of("We put 5 aside as invalid").finds(&[], "“We put 5 aside as invalid” are not counted");
    of("We put 45 aside as invalid").asks(&[], "“We put 45 aside as invalid” are not counted");
}

#[test]
fn a_word_for_a_station_or_an_answer_means_the_same_in_every_shape() {
    let motion = ["--rule=question", "--threshold=>50", "--date=2024-06-09"];
    for (station, yes, no) in [("uik", "Согласен", "Не согласен"), ("Пункт голосования", "I agree", "I disagree")]
    {
        let rows = |of: &dyn Fn(usize) -> String| [4, 7, 9].map(of).concat();
        for table in [
            format!(
                "{station},choice\n{}",
                rows(&|at| format!("{at},{yes}\n").repeat(20 - at) + &format!("{at},{no}\n").repeat(3))
            ),
            format!("{station},choice,votes\n{}", rows(&|at| format!("{at},{yes},{}\n{at},{no},3\n", 20 - at))),
            format!("{station},{yes},{no}\n{}", rows(&|at| format!("{at},{},3\n", 20 - at))),
        ] {
            let run = Election::of(&motion, &table).certify(&["--expect=stations=3"]).run;
            assert!(run.code == Some(0) && run.said().contains("81.63%"), "{table}{}", run.said());
        }
    }
}

#[test]
fn sheets_with_the_same_numbers_are_not_always_copies() {
    let sheets = |names: [&str; 3], second: &str| {
        let votes = ["Ash,20\nElm,9", second, "Ash,10\nElm,12"].map(|rows| format!("candidate,votes\n{rows}"));
        Election::of_sheets(&PRESIDENT, &[0, 1, 2].map(|at| (names[at], votes[at].as_str())))
    };
    let villages = ["North", "South", "West"];
    sheets(villages, "Ash,9\nElm,20").ends_in(&[], "Elm is elected", "Ash 39, Elm 41");
    sheets(["Station 1", "Station 2", "Station 3"], "Ash,20\nElm,9").ends_in(&[], "Ash is elected", "Ash 50, Elm 30");
    sheets(villages, "Ash,20\nElm,9").finds(&[], "warning");
}

#[test]
fn the_numbers_of_places_are_no_votes_in_whatever_order() {
    for place in ["Учаске нөмірі", "Сайлау учаскесінің нөмірі", "Аудан коды"]
    {
        let text = format!(
            "{place},Тізім бойынша,Ash,Elm,Жарамсыз\n22,970,300,127,29\n31,1326,358,179,26\n24,887,251,148,18\n27,938,254,134,13\n"
        );
        Election::of(&PRESIDENT, &text).ends_in(&[], "Ash is elected", "Ash 1163, Elm 588");
    }
}

#[test]
fn the_voters_who_received_a_ballot_are_not_those_on_the_list() {
    let text = "№ участка;Общее число избирателей;Число избирателей, получивших бюллетени;Ash;Elm;Oak;Признано недействительными\n\
        211;1370;1077;439;308;292;37\n212;866;746;346;214;166;20\n213;1505;1204;543;353;279;28\n214;770;695;297;196;181;19\n\
        215;1276;1039;437;316;264;20\n216;965;781;341;224;193;23\n217;1075;868;364;246;221;37\n218;1362;1132;525;296;277;32\n";
    Election::of(&PRESIDENT, text).ends_in(
        &["--reading=1"],
        "go to a runoff",
        "Ash 3292, Elm 2153, Oak 1873, issued 7542",
    );
}

#[test]
fn the_sheets_of_a_society_elect_once_if_one_sums_the_others() {
    for [one, two] in [["Цех", "Склад"], ["Station 1", "Station 2"]] {
        let sheets = [
            (one, "Candidate,Votes\nAsh,30\nElm,11\n"),
            (two, "Candidate,Votes\nAsh,12\nElm,20\n"),
            ("Свод", "Candidate,Votes\nAsh,42\nElm,31\n"),
        ];
        Election::of_sheets(&MAJORITY, &sheets).ends_in(&[], "is the sum of the others", "Ash 42, Elm 31");
    }
}

#[test]
fn whole_percentages_are_no_votes() {
    for share in ["Процент явки", "Қатысу пайызы"] {
        let text = format!("Учаске,Ash,Elm,Жарамсыз,{share}\n22,300,227,29,61\n23,358,279,26,74\n24,251,248,18,58\n");
        Election::of(&PRESIDENT, &text).ends_in(&[], "Ash is elected", "Ash 909, Elm 754");
    }
}

#[test]
fn a_column_apart_from_the_candidates_forces_no_runoff_in_silence() {
    let election = Election::of(
        &PRESIDENT,
        "Участок,Ash,Elm,Недействительных,Жалоб\n22,300,290,4,9\n23,258,251,5,3\n24,251,244,6,7\n",
    );
    election.ends_in(&[], "--column none=Жалоб leaves it out", "Ash 809, Elm 785, Жалоб 19");
    election.ends_in(&["--column=none=Жалоб"], "Ash is elected", "Ash 809, Elm 785");
}

#[test]
fn observers_who_are_present_are_no_electors() {
    for line in ["Observers present", "Присутствовало наблюдателей"] {
        let wide = format!("region,electors,Ann Ash,Bo Elm,invalid,{line}\nAkmola,120,70,30,2,9\n");
        let long = format!("Electors on the list,120\nInvalid ballots,2\nAnn Ash,70\nBo Elm,30\n{line},9\n");
        for table in [wide, long] {
            Election::of(&super::SENATE, &table).ends_in(&[], "Ann Ash is elected", "Ann Ash 70, Bo Elm 30");
        }
    }
}

#[test]
fn a_contracted_word_for_spoilt_ballots_is_a_question() {
    let table = "Участок,Ким Е.Т.,Цой О.Г.,Недейств-х\n10,140,302,17\n11,98,208,4\n";
    let votes = Election::of(&PRESIDENT, table).answered("“Недейств-х”", &["--invalid", "Недейств-х"]);
    assert_eq!(votes, "Ким Е.Т. 238, Цой О.Г. 510");
}

#[test]
fn a_shared_initial_is_no_heading() {
    let table = ",Участок № 1,Участок № 2,Всего\nЧисло избирателей в списках,1433,1804,3237\nДорохова А.С.,202,269,471\n\
        Ордабаева А.С.,167,182,349\nСтрижов Т.А.,930,1102,2032\nНедействительных бюллетеней,1,10,11\n";
    let votes = "Дорохова А.С. 471, Ордабаева А.С. 349, Стрижов Т.А. 2032";
    Election::of(&PRESIDENT, table).ends_in(&[], "Стрижов Т.А. is elected", votes);
}

#[test]
fn protocols_that_begin_with_the_same_line_are_no_ballots() {
    let protocol =
        |ash: u32, elm: u32| format!("Registered voters,121\nInvalid ballots,2\nAnn Ash,{ash}\nBo Elm,{elm}\n");
    let election = Election::of_files(&PRESIDENT, &[("a.csv", &protocol(70, 30)), ("b.csv", &protocol(20, 45))]);
    election.ends_in(&[], "Ann Ash is elected", "Ann Ash 90, Bo Elm 75");
}

#[test]
fn a_heading_between_groups_of_stations_is_no_damaged_row() {
    let table = "Station,Ann Ash,Bo Elm,Invalid\nАктюбинская область\n101,70,30,1\n102,41,16,2\nИтого: Актюбинская область,111,46,3\n\
                 г. Алматы\n103,52,47,1\n104,20,12,0\n105,13,9,0\nИтого: г. Алматы,85,68,1\n";
    Election::of(&PRESIDENT, table).ends_in(&[], "Ann Ash is elected", "Ann Ash 196, Bo Elm 114");
    Election::of(&PRESIDENT, &table.replacen("г. Алматы", "Отменены судом", 1)).stops(&[], "1 cell");
}

#[test]
fn voters_with_absentee_certificates_are_no_candidate() {
    let table = "Наименование,Цифрами\nОбщее число избирателей,644\nПроголосовало по открепительным удостоверениям,7\n\
                 Число недействительных бюллетеней,10\nКим А.Б.,348\nПак В.Г.,138\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Ким А.Б. 348, Пак В.Г. 138");
}
