//! What clerks leave in their working files: corrections, carried sums, helper rows and lists.

use super::{CLUB, DEPUTIES, Election, LISTS, MAJORITY, PRESIDENT, SENATE};

const MOTION: [&str; 2] = ["--rule=question", "--date=2025-05-01"];
const HEADER: &str = "Участок,Избирателей,Недействительных,Анна Ясенева,Борис Вязов\n";

#[test]
fn a_name_that_stands_again_is_not_added_silently() {
    let first = "Кандидат,Голосов\nАхметов,450\nБеков,400\nСериков,250\n";
    for more in ["Беков,480\n", "Ахметов,500\nБеков,580\n", "Ахметов,500\nБеков,700\nСериков,20\n"]
    {
        Election::of(&PRESIDENT, &format!("{first}{more}")).finds(&[], "if that is a correction or a runoff");
    }
    let boxes = Election::of(&PRESIDENT, &format!("{first}Ахметов,91\nБеков,82\nСериков,43\n"));
    assert_eq!(boxes.votes(&[]), "Ахметов 541, Беков 482, Сериков 293");
}

#[test]
fn a_runoff_is_noticed_by_the_order_of_the_ballots_and_in_a_small_file() {
    let table = |names: &[&str]| {
        let rows = names.iter().zip(1..).map(|(name, number)| format!("{number},{name}\n"));
        rows.fold("Ballot,Choice\n".to_owned(), |all, row| all + &row)
    };
    let first = ["Ash", "Elm", "Ash", "Oak", "Elm", "Ash", "Elm", "Oak"].repeat(5);
    let mut both = [first.clone(), ["Elm", "Ash", "Elm"].repeat(13)].concat();
    for _ in 0..2 {
        Election::of(&MAJORITY, &table(&both)).finds(&[], "if they are the runoff");
        both.reverse();
    }
    let long = [first.repeat(3000), ["Elm", "Ash", "Elm"].repeat(39_000)].concat();
    Election::of(&MAJORITY, &table(&long)).finds(&[], "117000 ballots in a row");
    let piles = [first, vec!["Ash"; 20], vec!["Elm"; 19]].concat();
    assert_eq!(Election::of(&MAJORITY, &table(&piles)).votes(&[]), "Ash 35, Elm 34, Oak 10");
    let files =
        [("hall.csv", "Candidate,Votes\nAsh,45\nElm,40\nOak,25\n"), ("later.csv", "Candidate,Votes\nAsh,20\nElm,28\n")];
    Election::of_files(&MAJORITY, &files).finds(&[], "if it is the runoff");
}

#[test]
fn a_column_of_totals_with_a_slip_is_no_station() {
    let table = "Кандидат,УИК 101,УИК 102,УИК 103,По району\nАхметов,200,210,190,540\nБеков,190,220,180,590\n";
    let election = Election::of(&CLUB, table);
    let answer = ["--column", "choice=Кандидат", "--column", "votes=2-4", "--column", "none=5"];
    assert_eq!(election.answered("How should this table be read?", &answer), "Ахметов 600, Беков 590");
    election.finds(&["--reading=1"], "may be the total of the other places");
}

#[test]
fn a_place_under_a_longer_label_may_be_the_same() {
    let table = |first: &str, last: &str| {
        format!(
            "Участок,Избирателей,Ахметов,Беков\n{first},500,120,210\nЮжный,700,310,240\nЦентр,600,220,180\n{last}\n"
        )
    };
    for [first, again] in [["101", "УИК №101"], ["Актогайский", "Актогайский район"]] {
        let election = Election::of(&CLUB, &table(first, &format!("{again},500,125,205")));
        assert_eq!(election.answered("once more", &["--skip", &format!("Участок={again}")]), "Ахметов 650, Беков 630");
    }
    let town = Election::of(&CLUB, &table("Павлодар", "Павлодар ауданы,240,60,95"));
    assert_eq!(town.votes(&[]), "Ахметов 710, Беков 725");
}

#[test]
fn a_note_may_say_that_a_place_has_not_reported() {
    let table = |note: &str| format!("{HEADER}101,500,2,200,190\n102,500,3,210,215\n104,500,1,190,180\n\n{note}\n");
    for note in ["Примечание: по участку 103 данных нет", "Station 103 has not reported"] {
        Election::of(&PRESIDENT, &table(note)).finds(&[], "may change which votes count");
    }
    Election::of(&PRESIDENT, &table("Жалобы по участку 102 отсутствуют")).votes(&[]);
}

#[test]
fn against_all_cut_short_wins_no_seat() {
    for short in ["Пр. всех", "Пр/всех", "Барл. қарсы"] {
        let table = format!("Участок,Отан,Ақ жол,Ауыл,{short}\n101,500,100,90,80\n102,510,115,70,75\n");
        Election::of(&LISTS, &table).asks(&[], "it may be short for “against all”");
    }
}

#[test]
fn a_turnout_below_several_motions_is_held_against_them() {
    let table = "Вопрос,За,Против\nВопрос 1,40,10\nВопрос 2,30,20\n\nВ голосовании приняли участие 90 из 100 членов\n";
    Election::of(&MOTION, table).finds(&["--base=ballots"], "give 90 as the number of ballots");
}

#[test]
fn electors_in_several_lines_are_not_taken_for_the_first_of_them() {
    let table = |total: &str| {
        format!(
            "Число выборщиков от районных маслихатов,200\nЧисло выборщиков от областного маслихата,40\nЧисло выборщиков от городских маслихатов,90\n{total}\nКандидат,Голосов\nАхметов,90\nБеков,60\n"
        )
    };
    let parts = Election::of(&SENATE, &table(""));
    parts.asks(&[], "--voters 330 ");
    let whole = Election::of(&SENATE, &table("Всего выборщиков,330\n"));
    for run in [parts.certify(&["--voters=330", "--present=150"]).run, whole.certify(&["--present=150"]).run] {
        assert!(run.stdout.contains("No quorum") && run.stdout.contains("330"), "{}", run.said());
    }
}

#[test]
fn two_lists_of_voters_are_no_candidates() {
    let table = "Участок,Основной список,Дополнительный список,Да,Нет\n1,100,30,40,15\n2,100,25,38,14\n";
    let election = Election::of(&MOTION, table);
    election.asks(&[], "--column on_list=2-3");
    assert!(election.certify(&["--column=on_list=2-3", "--quorum=1/2"]).run.stdout.contains("No quorum"));
}

#[test]
fn weights_that_may_count_twice_or_be_thousands_get_a_warning() {
    let owners = "Квартира,Собственник,Вес,Решение\n1,Иванов А.,60,за\n1,Иванова Б.,60,за\n2,Петров В.,70,против\n3,Сидоров Г.,45,против\n4,Ким Д.,38,за\n";
    Election::of(&MOTION, owners).finds(&[], "give each owner only their part");
    let shares = "Member;Shares;Vote\nAnn Ash;1.200;yes\nBo Elm;2.500;no\nCy Oak;1.100;yes\nDi Fir;3.000;no\n";
    Election::of(&MOTION, shares).finds(&[], "if it means 1200");
    let mandates = "Delegate,Mandates,Choice\nAnn Ash,3,Adams\nBo Elm,1,Brown\nCy Oak,2,Adams\nDi Fir,5,Adams\n";
    assert_eq!(Election::of(&CLUB, mandates).answered("weighted by", &["--column", "weight=2"]), "Adams 10, Brown 1");
}

#[test]
fn a_line_of_invalid_ballots_is_not_silently_one_of_them() {
    let table = format!("choice\n{}Invalid ballots: 9\n", "Ash\nElm\nAsh\n".repeat(9));
    let files = [("1.csv", &*format!("choice\n{}invalid\n", "Ash\nElm\n".repeat(9))), ("2.csv", &table)];
    Election::of_files(&MAJORITY, &files).finds(&[], "counts as one spoilt ballot");
}

#[test]
fn the_motions_on_each_sheet_are_not_added_up() {
    let minutes =
        |votes: u64| format!("Motion 1: Accounts\nFor,{votes}\nAgainst,10\n\nMotion 2: Dues\nFor,12\nAgainst,28\n");
    let election = Election::of_sheets(&MOTION, &[("North", &minutes(30)), ("South", &minutes(21))]);
    assert_eq!(election.asks(&[], "--column contest=title").matches("different votes by their names").count(), 1);
}

#[test]
fn sums_that_are_carried_forward_count_once() {
    let first = format!("{HEADER}48,1402,3,305,587\n49,1466,18,334,500\nИтого по листу,2868,21,639,1087\n");
    for label in ["Перенос со стр. 1", "Со стр. 1"] {
        let next = format!(
            "{HEADER}{label},2868,21,639,1087\n52,1327,15,844,355\n53,877,3,410,258\nВсего,5072,39,1893,1700\n"
        );
        let election = Election::of_sheets(&PRESIDENT, &[("стр.1", &first), ("стр.2", &next)]);
        let answer = ["--skip", "Участок=Всего", "--skip", &format!("Участок={label}")];
        assert_eq!(election.answered("earlier pages", &answer), "Анна Ясенева 1893, Борис Вязов 1700");
    }
}

#[test]
fn ranks_below_the_total_are_no_votes() {
    let table = format!("{HEADER}1,900,4,287,311\n2,800,9,320,297\nИтого,1700,13,607,608\nМесто,,,2,1\n");
    let votes = Election::of(&CLUB, &table).answered("Are they votes?", &["--skip", "Участок=Место"]);
    assert_eq!(votes, "Анна Ясенева 607, Борис Вязов 608");
}

#[test]
fn the_subtotals_of_all_districts_may_have_one_label() {
    for (header, label) in [("Сельский округ", "Итого по с/о,"), ("Район", "Итого,"), ("Район", ",итого")]
    {
        let table = format!(
            "{header},{HEADER}Северный,704,775,4,231,233\n,705,510,5,140,172\n{label},1285,9,371,405\nЮжный,707,1118,16,357,330\n,708,784,1,261,268\n{label},1902,17,618,598\nОзёрный,710,818,10,218,192\nВсего по округу,,4005,36,1207,1195\n"
        );
        assert_eq!(Election::of(&CLUB, &table).votes(&[]), "Анна Ясенева 1207, Борис Вязов 1195", "{label}");
    }
}

#[test]
fn a_row_that_the_total_lacks_can_be_left_out() {
    let table = format!(
        "{HEADER}295,1088,12,372,359\n298,643,4,191,200\n298 (после пересчёта),643,4,211,180\n299,852,9,222,253\nИтого,2583,25,805,792\n"
    );
    let votes = Election::of(&CLUB, &table).answered("the places make", &["--skip", "Участок=298"]);
    assert_eq!(votes, "Анна Ясенева 805, Борис Вязов 792");
}

fn protocol(station: u64, [one, other]: [u64; 2]) -> String {
    format!(
        "Протокол участковой избирательной комиссии № {station}\nЧисло избирателей в списках,900\nНедействительных бюллетеней,2\nКандидат,Число голосов\nАхметов А.А.,{one}\nБеков Б.Б.,{other}\n"
    )
}

#[test]
fn a_corrected_protocol_does_not_part_the_stations() {
    let all = [protocol(23, [200, 210]), protocol(24, [310, 250]), protocol(24, [250, 310])];
    let election = Election::of_sheets(&MAJORITY, &[("23", &all[0]), ("24", &all[1]), ("24 повторный", &all[2])]);
    assert_eq!(election.answered("once more", &["--skip", "sheet=24"]), "Ахметов А.А. 450, Беков Б.Б. 520");
}

#[test]
fn a_list_of_phone_numbers_does_not_displace_the_protocols() {
    let phones =
        "№ участка,Председатель,Телефон\n23,Акжолтаев О.К.,29745\n24,Шалгынова С.К.,28576\n25,Зимовцев О.М.,24039\n";
    let all = [protocol(23, [200, 210]), protocol(24, [310, 250])];
    let election = Election::of_sheets(&PRESIDENT, &[("№23", &all[0]), ("№24", &all[1]), ("Телефоны", phones)]);
    assert_eq!(election.certify(&[]).votes, "Ахметов А.А. 510, Беков Б.Б. 460");
}

#[test]
fn ballots_that_were_spoiled_and_replaced_are_not_invalid() {
    let table = protocol(23, [200, 210]).replace("Недейств", "Испорчено избирателями и заменено,3\nНедейств");
    let said = Election::of(&PRESIDENT, &table).certify(&[]).run.stdout;
    assert!(said.lines().any(|line| line.split_whitespace().eq(["Ballots", "412"])), "{said}");
}

#[test]
fn subtotals_need_no_label_and_may_be_columns() {
    let rows = format!(
        "{HEADER}704,775,4,231,233\n705,510,5,140,172\n,1285,9,371,405\n707,1118,16,357,330\n708,784,1,261,268\n,1902,17,618,598\nИтого,3187,26,989,1003\n"
    );
    assert_eq!(Election::of(&CLUB, &rows).votes(&[]), "Анна Ясенева 989, Борис Вязов 1003");
    let columns = "Наименование,Участок 1,Участок 2,Акбулакский с/о,Участок 3,Участок 4,Карасуский с/о,Участок 5\n\
        Число избирателей,1122,612,1734,1621,701,2322,2477\nАнна Ясенева,366,306,672,423,216,639,607\n\
        Борис Вязов,202,103,305,334,149,483,472\nНедействительные,4,7,11,5,12,17,12\n";
    assert_eq!(Election::of(&PRESIDENT, columns).certify(&[]).votes, "Анна Ясенева 1918, Борис Вязов 1260");
}

#[test]
fn invalid_ballots_may_stand_only_in_the_first_row_of_their_station() {
    let table = "№ участка,Кандидат,Число голосов,Признано недействительными\n1,Ахметов,260,30\n1,Беков,240,\n1,Сериков,5,\n2,Ахметов,255,25\n2,Беков,245,\n2,Сериков,3,\n";
    let said = Election::of(&PRESIDENT, table).certify(&[]).run.said();
    assert!(said.contains("go to a runoff") && !said.contains("warning"), "{said}");
}

#[test]
fn a_count_and_its_recount_are_not_two_stations() {
    let table = |labels: &str| {
        format!(
            "Показатель,{labels}\nВсего избирателей,1060,1060\nБюллетеней в урнах,825,825\nНуртазинов А.И.,307,407\nУстюжанина Д.С.,149,149\nШаймерденов Е.Б.,350,250\nНедействительные,19,19\n"
        )
    };
    let election = Election::of(&MAJORITY, &table("Первоначально,После пересчёта"));
    let votes = election.answered("once more", &["--skip", "Показатель=Первоначально"]);
    assert_eq!(votes, "Нуртазинов А.И. 407, Устюжанина Д.С. 149, Шаймерденов Е.Б. 250");
    Election::of(&MAJORITY, &table("Было,Стало")).finds(&[], "once more; both are counted");
}

#[test]
fn no_sheet_of_a_station_is_left_out_silently() {
    let all = [protocol(23, [200, 210]), protocol(24, [310, 250]), protocol(25, [0, 0]).replace(",0\n", ",\n")];
    let blank = all[2].replace("бюллетеней,2", "бюллетеней,");
    let sheets = [("Участок 23", &*all[0]), ("Участок 24", &all[1]), ("Участок 25", &blank)];
    Election::of_sheets(&PRESIDENT, &sheets).finds(&[], "“Участок 25” is named like a part of this vote");
}

#[test]
fn a_further_page_may_have_only_the_numbers_of_the_columns() {
    let first = format!("{HEADER}1,2,3,4,5\n48,1402,3,305,587\n49,1466,18,334,300\n");
    let next = "Кестенің жалғасы\n1,2,3,4,5\n52,1327,15,844,355\n53,877,3,410,258\n";
    Election::of_sheets(&PRESIDENT, &[("1-бет", &first), ("2-бет", next)]).asks(&[], "would change the outcome");
}

#[test]
fn places_that_may_be_no_further_votes_get_a_warning() {
    let header = "Участок,Избирателей,Анна Ясенева,Борис Вязов,Вера Дубова\n";
    let first = "351,1000,310,290,61\n352,1100,350,330,72\n353,900,280,301,55\n";
    for (last, warning) in [
        ("354,950,280,301,55", "once more; both are counted"),
        ("\"353, 354\",1800,570,600,101", "once more; both are counted"),
        ("354,1050,45,47,8", "may be percentages"),
        ("Анықтама: 23:00-де берілгені,2000,600,610,120", "is counted as a station"),
    ] {
        Election::of(&PRESIDENT, &format!("{header}{first}{last}\n")).finds(&[], warning);
    }
    let growing =
        "Нарастающим итогом\n".to_owned() + header + "1,1000,310,290,61\n2,2100,670,620,133\n3,3000,940,921,188\n";
    Election::of(&PRESIDENT, &growing).finds(&[], "running totals");
    let votes = Election::of(&CLUB, &growing.replace("940,921", "940,951"))
        .answered("running totals", &["--only", "Участок=3"]);
    assert_eq!(votes, "Анна Ясенева 940, Борис Вязов 951, Вера Дубова 188");
    let all = [protocol(0, [300, 200]), protocol(23, [200, 210]), protocol(24, [310, 350])];
    Election::of_sheets(&PRESIDENT, &[("Образец", &all[0]), ("23", &all[1]), ("24", &all[2])])
        .asks(&[], "--skip sheet=Образец");
}

#[test]
fn a_place_that_says_it_is_no_further_votes_decides_nothing_unasked() {
    let first = format!("{HEADER}351,1000,2,310,290\n352,1100,3,350,330\n");
    let sums = |[one, other]: [u64; 2]| format!("Анна Ясенева {one}, Борис Вязов {other}");
    for label in ["Для справки", "353 (аннулирован)"] {
        let election = Election::of(&CLUB, &format!("{first}354,700,1,200,201\n{label},2000,4,500,610\n"));
        assert_eq!(election.answered("Does it count?", &["--skip", &format!("Участок={label}")]), sums([860, 821]));
        assert_eq!(election.certify(&[&format!("--same={label}={label}")]).votes, sums([1360, 1431]));
    }
    let joint = Election::of(&CLUB, &format!("{first}\"353, 354\",1800,5,570,600\n354,900,1,270,320\n"));
    assert_eq!(joint.answered("once more", &["--skip", "Участок=354"]), sums([1230, 1220]));
}

#[test]
fn the_lead_of_a_candidate_is_no_rival() {
    let table = "Station,Ann Ash,Bo Elm,Cy Oak,Lead\n1,281,494,27,213\n2,340,452,30,112\n3,379,284,21,95\n";
    let votes = Election::of(&PRESIDENT, table).answered("“Lead” is unlike", &["--column", "none=Lead"]);
    assert_eq!(votes, "Ann Ash 1000, Bo Elm 1230, Cy Oak 78");
}

#[test]
fn a_sheet_with_a_question_of_its_own_is_not_left_out() {
    let [north, east] = ["1,900,4,287,311\n2,800,9,320,297\n", "5,700,2,200,210\n6,750,1,230,220\n"];
    let south = HEADER.replace('\n', ",Примечание\n")
        + "ТЕСТ,1000,0,10,10,образец\n3,950,5,401,250,\n4,990,3,380,340,\nИтого,1940,8,781,590,\n";
    let sheets = [("Юг", &*south), ("Север", &(HEADER.to_owned() + north)), ("Восток", &(HEADER.to_owned() + east))];
    let votes = Election::of_sheets(&PRESIDENT, &sheets).answered("“Итого” says", &["--skip", "Участок=ТЕСТ"]);
    assert_eq!(votes, "Анна Ясенева 1818, Борис Вязов 1628");
}

#[test]
fn the_same_people_are_not_elected_once_in_each_part() {
    let table = |voters: u64, [one, other]: [u64; 2]| {
        format!(
            "Показатель,Число\nЧисло выборщиков,{voters}\nНедействительных,1\nАнна Ясенева,{one}\nБорис Вязов,{other}\n"
        )
    };
    let sheets = [("Шынарлы", &*table(22, [12, 5])), ("Ортасай", &table(26, [8, 14]))];
    let votes =
        Election::of_sheets(&SENATE, &sheets).answered("have the same candidates", &["--column", "station=file"]);
    assert_eq!(votes, "Анна Ясенева 20, Борис Вязов 19");
    let north = "Кандидат,УИК 1,УИК 2\nАнна Ясенева,264,245\nБорис Вязов,386,411\nВера Дубова,160,173\n";
    let south = "Кандидат,УИК 3,УИК 4,УИК 5\nАнна Ясенева,262,426,155\nБорис Вязов,69,118,53\n";
    let election = Election::of_files(&DEPUTIES, &[("Север.csv", north), ("Юг.csv", south)]);
    let votes = election.answered("have the same candidates", &["--column", "station=file"]);
    assert_eq!(votes, "Анна Ясенева 1352, Борис Вязов 1037, Вера Дубова 333");
}

#[test]
fn districts_that_each_decide_get_a_warning() {
    let added_up = |election: Election| {
        election.finds(&[], "each have a result; if they are parts of one vote, add --column station=file");
        election.certify(&["--column=station=file"]).votes
    };
    let sheet = |title: &str, rows: &str| format!("{title}\nУчасток,За,Против\n{rows}");
    let sheets = |titles: [&str; 2]| {
        let [north, south] =
            [sheet(titles[0], "212,118,277\n213,110,98\n"), sheet(titles[1], "214,410,365\n215,228,152\n")];
        Election::of_sheets(&MOTION, &[("Аксай", &north), ("Бирлик", &south)])
    };
    let votes = added_up(sheets(["Об объединении округов"; 2]));
    assert_eq!(votes, "За 866, Против 892");
    sheets(["О водопроводе", "О дороге"]).finds(&[], "each have a result");
    let pages = [sheet("О дороге", "212,118,277\n213,110,98\n"), sheet("Продолжение", "214,410,365\n215,228,152\n")];
    let continued = Election::of_sheets(&MOTION, &[("Итоги", &pages[0]), ("Далее", &pages[1])]);
    assert_eq!(added_up(continued), votes);
    let south = pages[1].replace("Продолжение", "О дороге");
    let summary = "О дороге\nРайон,За,Против\nАксай,228,375\nБирлик,638,517\n";
    let summed = Election::of_sheets(&MOTION, &[("Аксай", &pages[0]), ("Бирлик", &south), ("Свод", summary)]);
    assert_eq!(added_up(summed), votes);
}

#[test]
fn the_total_of_a_continued_table_includes_its_earlier_pages() {
    let first = format!("{HEADER}1,900,4,287,311\n2,800,9,320,297\n");
    let last = |votes: u64| format!("{HEADER}3,950,5,401,250\n4,990,3,340,380\nИтого,3640,21,{votes},1238\n");
    let pages = |votes| Election::of_sheets(&PRESIDENT, &[("Лист1", &first), ("Лист2", &last(votes))]);
    assert_eq!(pages(1348).votes(&[]), "Анна Ясенева 1348, Борис Вязов 1238");
    pages(1384).asks(&[], "a total in “Лист2” says");
    let blocks = "Кандидат,УИК 1,УИК 2\nАнна Ясенева,287,320\nБорис Вязов,311,297\nНедействительных,4,9\nПродолжение\n\
        Кандидат,УИК 3,УИК 4,Итого\nАнна Ясенева,401,340,1348\nБорис Вязов,250,380,1238\nНедействительных,5,3,21\n";
    let votes = Election::of(&PRESIDENT, blocks).answered("parts of one vote", &["--column", "station=file"]);
    assert_eq!(votes, "Анна Ясенева 1348, Борис Вязов 1238");
}

#[test]
fn a_scratch_sheet_is_no_further_place() {
    let stations = format!("{HEADER}1,900,4,287,311\n2,800,9,320,297\n");
    let votes = "Кандидат,Голосов\nАнна Ясенева,400\nБорис Вязов,211\n";
    for (name, title) in [
        ("Лист2", ""),
        ("Лист2", "Предварительные данные\n"),
        ("Вечер", "Образец заполнения\n"),
        ("Почта", "В том числе по почте\n"),
    ] {
        let election = Election::of_sheets(&PRESIDENT, &[("Участки", &stations), (name, &format!("{title}{votes}"))]);
        let counted = election.answered("Does it count?", &["--skip", &format!("sheet={name}")]);
        assert_eq!(counted, "Анна Ясенева 607, Борис Вязов 608");
    }
    Election::of_sheets(&PRESIDENT, &[("Участки", &stations), ("Аксай", votes)]).finds(&[], "“Аксай” is counted as a");
    let other = votes.replace("400", "100");
    Election::of_sheets(&PRESIDENT, &[("Лист1", votes), ("Лист2", &other)]).finds(&[], "“Лист2” is counted as a");
    let towns =
        [format!("Бурлинский район\nЧисло избирателей: 1940\n{other}"), format!("г. Аксай\nВыборы 1999 года\n{votes}")];
    let certified = Election::of_sheets(&PRESIDENT, &[("Лист1", &towns[0]), ("Лист2", &towns[1])]).certify(&[]);
    assert_eq!(certified.votes, "Анна Ясенева 500, Борис Вязов 422");
    let years = [format!("Выборы 1999 года\n{other}"), format!("Выборы 1991 года\n{votes}")];
    Election::of_sheets(&PRESIDENT, &[("Лист1", &years[0]), ("Лист2", &years[1])]).asks(&[], "--skip sheet=Лист2");
}

#[test]
fn an_earlier_version_of_a_district_can_be_left_out() {
    let rows = ["1,900,4,287,311\n2,800,9,320,297\n", "3,950,5,401,250\n4,990,3,140,380\n5,700,1,250,250\n"];
    let [north, south] = rows.map(|rows| format!("{HEADER}{rows}"));
    let early = format!("{HEADER}3,950,5,401,250\n");
    let sheets = [("Север", &*north), ("Юг", &south), ("Юг вечер", &early)];
    let votes = Election::of_sheets(&PRESIDENT, &sheets).answered("once more", &["--skip", "sheet=Юг вечер"]);
    assert_eq!(votes, "Анна Ясенева 1398, Борис Вязов 1488");
}

#[test]
fn ballots_that_are_numbered_as_a_test_decide_nothing_unasked() {
    let rows: Vec<_> = (1..=20).map(|number| format!("{number},{}\n", ["За", "Против", "За"][number % 3])).collect();
    let table = format!("№ бюллетеня,Отметка\nтест-1,Против\nтест-2,Против\n{}", rows.concat());
    Election::of(&MOTION, &table).finds(&[], "if it is a test");
    let close = Election::of(
        &MOTION,
        "Бюллетень,Отметка\nтест-1,Против\nтест-2,Против\n1,За\n2,Против\n3,За\n4,За\n5,Против\n",
    );
    let skips = ["--skip", "Бюллетень=тест-1", "--skip", "Бюллетень=тест-2"];
    assert_eq!(close.answered("Is the ballot “тест-1” a test?", &skips), "За 3, Против 2");
}

#[test]
fn a_figure_is_held_against_its_words_in_the_next_column() {
    let table = "Показатель,Цифрами,Прописью\nЧисло избирателей,1721,одна тысяча семьсот двадцать один\nНедействительные,10,десять\n\
        Анна Ясенева,543,пятьсот тридцать четыре\nБорис Вязов,536,пятьсот тридцать шесть\n";
    Election::of(&CLUB, table).asks(&[], "543 is counted");
    Election::of(&CLUB, &table.replace("тридцать четыре", "сорок четыре")).finds(&[], "543 is counted");
}

#[test]
fn a_total_does_not_excuse_a_missing_row_that_could_decide() {
    let rows = "1,Ash,300\n1,Elm,320\n2,Ash,280\n2,Elm,300\n3,Ash,290\nTotal,Ash,870\nTotal,Elm,620\n";
    Election::of(&CLUB, &format!("Station,Candidate,Votes\n{rows}")).finds(&[], "has no row");
}

#[test]
fn a_quorum_rests_on_all_electors_among_other_lines() {
    let table =
        |lines: &str| format!("Показатель,Число\n{lines}\nНедействительных,5\nАнна Ясенева,65\nБорис Вязов,33\n");
    for lines in [
        "Число выборщиков необходимое для кворума,114\nЧисло выборщиков,226",
        "Основной список,200\nДополнительный список,26\nЧисло выборщиков,226",
    ] {
        let said = Election::of(&SENATE, &table(lines)).certify(&[]).run.said();
        assert!(said.contains("103 of 226"), "{said}");
    }
    let later = table("Число выборщиков на начало заседания,190\nЧисло выборщиков на конец заседания,210");
    Election::of(&SENATE, &later).finds(&[], "add --voters 210");
    Election::of(&SENATE, &later.replace("190", "103")).asks(&[], "--voters 210");
    let listed = table("Зарегистрировано выборщиков на заседании,110\nВыборщиков по списку,210");
    Election::of(&SENATE, &listed).asks(&[], "--voters 210");
    let whole = table("Число выборщиков для определения кворума,200");
    assert_eq!(Election::of(&SENATE, &whole).votes(&[]), "Анна Ясенева 65, Борис Вязов 33");
}

#[test]
fn ordinary_files_raise_none_of_these_doubts() {
    let mobile = format!("{HEADER}Стационарная урна,900,4,287,311\nПеренос. урна,80,1,32,29\n");
    assert_eq!(Election::of(&CLUB, &mobile).votes(&[]), "Анна Ясенева 319, Борис Вязов 340");
    let calm = format!("{HEADER}1,900,4,287,311\n2,800,9,320,297\n\nНарушения на участках отсутствуют\n");
    assert_eq!(Election::of(&CLUB, &calm).votes(&[]), "Анна Ясенева 607, Борис Вязов 608");
    let codes = "Ballot,Choice\n1,3\n2,3\n3,2\n4,3\n5,1\n6,3\n7,2\n8,3\n";
    let sheets = [("Бюллетени", codes), ("Предварительно", "Кандидат,Голосов\n1,1\n2,3\n3,2\n")];
    assert_eq!(Election::of_sheets(&CLUB, &sheets).certify(&[]).votes, "1 1, 2 2, 3 5");
}

#[test]
fn a_station_with_the_same_voters_and_ballots_may_be_counted_twice() {
    let table = "№ участка,Избирателей,Анна Ясенева,Борис Вязов,Источник\n299,1108,309,402,по телефону\n299,1108,392,319,протокол\n\
        300,1039,426,325,протокол\n301,473,188,213,протокол\n302,1729,556,643,протокол\n";
    let said = Election::of(&CLUB, table).certify(&[]).run.said();
    assert!(said.contains("once more") || said.contains("is given again"), "{said}");
}

#[test]
fn a_remark_or_a_number_of_stations_in_a_protocol_is_heeded() {
    let files = |all: &str, last: &str| {
        let with = |note: &str, own: String| own.replace("Число избирателей", &format!("{note}\nЧисло избирателей"));
        Election::of_files(&PRESIDENT, &[])
            .and("23.csv", &with(all, protocol(23, [200, 210])))
            .and("24.csv", &with(all, protocol(24, [310, 250])))
            .and("25.csv", &with(last, protocol(25, [90, 300])))
    };
    files("", "Примечание: из другого округа попал по ошибке").finds(&[], "may change which votes count");
    files("", "Примечание: жалоб и заявлений не поступало").votes(&[]);
    let [three, four] = [3, 4].map(|all| format!("Всего участков в округе: {all}"));
    files(&four, &four).finds(&[], "check that none is missing");
    files(&three, &three).votes(&[]);
}

#[test]
fn a_comment_on_a_figure_gets_a_warning() {
    let table =
        format!("{HEADER}1,900,4,<office:annotation>recount: 278</office:annotation>287,311\n2,800,9,320,297\n");
    Election::of_sheets(&CLUB, &[("Свод", &table)]).finds(&[], "in D2 of Свод has a comment");
}

#[test]
fn ballots_may_be_sorted_by_their_weights() {
    let rows =
        [(1, "yes"), (1, "yes"), (2, "yes"), (2, "yes"), (3, "yes"), (3, "yes"), (14, "no"), (14, "no"), (25, "no")];
    let rows: Vec<_> = rows.iter().map(|(lots, vote)| format!("{vote},{lots}\n")).collect();
    Election::of(&MOTION, &format!("Vote,Hectares\n{}", rows.concat())).finds(&[], "if they weigh the ballots");
}
