//! Figures that decide a vote, and stand where no reader counts them, or are counted twice.

use super::{Election, LISTS, PRESIDENT, SENATE};

const REFERENDUM: [&str; 3] = ["--kind=referendum", "--date=2000-05-14", "--amends-constitution=no"];
const DECIDES: &str = "The outcome depends on it";

#[test]
fn a_column_against_all_beside_the_rows_of_candidates_is_not_dropped() {
    let table = |votes: u64| format!("Candidate,Votes,Against all,Invalid\nAnn Ash,{votes},40,10\nBo Elm,470,40,10\n");
    Election::of(&PRESIDENT, &table(510)).asks(&[], DECIDES);
    Election::of(&PRESIDENT, &table(610)).finds(&[], "are not counted");
    let advised = Election::of(&PRESIDENT, &(table(510) + "Against all,40,40,10\n")).certify(&[]).run;
    assert!(advised.stdout.contains("go to a runoff") && !advised.stderr.contains("warning"), "{}", advised.said());
}

#[test]
fn ballots_that_stand_only_as_a_figure_are_not_dropped() {
    let rows: Vec<_> =
        (1..=98).map(|at| format!("{at},{}\n", if at * 37 % 98 < 51 { "Ann Ash" } else { "Bo Elm" })).collect();
    let ballots = format!("Ballot,Choice\n{}", rows.concat());
    for line in ["Недействительных бюллетеней", "Against all"] {
        for table in [format!("{ballots}\n{line},6\n"), format!("Station 1\n{line},6\n\n{ballots}")] {
            Election::of(&PRESIDENT, &table).asks(&[], "(6) stands apart from the ballots");
        }
    }
    let run = Election::of(&PRESIDENT, &format!("{ballots}99,invalid\n\nInvalid ballots,1\n")).certify(&[]).run;
    assert!(run.code == Some(0) && !run.said().contains("stands apart"), "{}", run.said());
}

#[test]
fn a_sentence_may_have_votes_against_all_or_the_turnout() {
    let table = "Кандидат,Голосов\nАхметов,510\nБерикова,470\n\nПротив всех подано 40 голосов\n";
    Election::of(&PRESIDENT, table).finds(&[], "(40) stands outside the table");
    let table = "Ответ,Голосов\nДа,640\nНет,570\n\nПриняли участие в голосовании 1300 граждан\n";
    Election::of(&REFERENDUM, table).finds(&["--voters=1900"], "give 1300 as the number of ballots");
}

#[test]
fn absent_electors_are_not_all_electors() {
    let table =
        "Присутствующих выборщиков,47\nЧисло отсутствующих выборщиков,53\n\nКандидат,Голосов\nГалиев,30\nКасымова,17\n";
    let election = Election::of(&SENATE, table);
    election.asks(&[], "is not the number of all who may vote");
    assert!(election.certify(&["--voters=100"]).run.stdout.contains("No quorum"));
}

#[test]
fn electors_who_all_voted_may_be_those_who_came() {
    let election =
        Election::of(&SENATE, "Зарегистрировано выборщиков,47\n\nКандидат,Голосов\nГалиев,30\nКасымова,17\n");
    election.finds(&[], "as many voters as ballots");
    assert!(election.certify(&["--voters=100"]).run.stdout.contains("No quorum"));
    Election::of(&SENATE, "region,electors,Ann Ash,Bo Elm\nAkmola,47,30,17\n").votes(&[]);
}

#[test]
fn a_supplementary_list_is_not_dropped_from_a_quorum() {
    let [lines @ .., sentence] = [
        "Число избирателей по основному списку,1900\nЧисло избирателей по дополнительному списку,180\n\nОтвет,Голосов\nДа,750\nНет,245\n",
        "Негізгі тізімдегі сайлаушылар саны,1900\nҚосымша тізімдегі сайлаушылар саны,180\nИә,750\nЖоқ,245\n",
        "Участок,Избирателей,Да,Нет\n1,1000,400,120\n2,900,350,125\n\nВ дополнительный список включено 180 граждан\n",
    ];
    for table in lines {
        let election = Election::of(&REFERENDUM, table);
        election.asks(&[], "--voters 2080 ");
        assert!(election.certify(&["--voters=2080"]).run.stdout.contains("No quorum"));
    }
    Election::of(&REFERENDUM, sentence).finds(&[], "if they are further voters");
}

#[test]
fn ordinary_notes_raise_no_doubt() {
    for (above, below) in [
        ("Число избирателей (включая отсутствующих),1500", "Досрочно проголосовали 40 избирателей"),
        ("Число избирателей в списке с учётом дополнительного списка,1500", "Вопрос 2. О дополнительном взносе"),
    ] {
        let table = format!("{above}\n\nОтвет,Голосов\nДа,750\nНет,230\nНедействительных,15\n\n{below}\n");
        assert_eq!(Election::of(&REFERENDUM, &table).votes(&[]), "Да 750, Нет 230");
    }
}

#[test]
fn a_summary_with_a_slip_is_no_further_place() {
    let table =
        |last: &str| format!("Участок,Избирателей,Ахметов,Берикова\n101,1000,410,350\n102,900,350,390\n{last}\n");
    let election = Election::of(&PRESIDENT, &table("По району,1900,750,740"));
    assert_eq!(election.answered("Is it their total?", &["--skip", "Участок=По району"]), "Ахметов 760, Берикова 740");
    assert_eq!(election.certify(&["--same=По району=По району"]).votes, "Ахметов 1510, Берикова 1480");
    let protocols = [("УИК 101", [410, 350]), ("УИК 102", [350, 390]), ("Протокол ТИК", [1200, 1100])];
    let files = protocols.iter().fold(Election::of_files(&PRESIDENT, &[]), |election, (name, [one, other])| {
        election.and(&format!("{name}.csv"), &format!("Кандидат,Голосов\nАхметов,{one}\nБерикова,{other}\n"))
    });
    files.finds(&[], "may be the total of the other places");
    let run = Election::of(&PRESIDENT, &table("103,1900,750,740")).certify(&[]).run;
    assert!(run.code == Some(0) && !run.said().contains("total of the other"), "{}", run.said());
}

#[test]
fn a_station_of_zeros_gets_a_warning_if_it_could_decide() {
    let table = |voters: u64| format!("station,on_list,Ann Ash,Bo Elm\n101,1000,510,300\n102,{voters},0,0\n");
    Election::of(&PRESIDENT, &table(900)).finds(&[], "if it has not reported");
    assert!(!Election::of(&PRESIDENT, &table(20)).certify(&[]).findings.contains("if it has not reported"));
}

#[test]
fn support_for_no_party_wins_no_seat() {
    let table = "Партия,Голосов\nОтан,5000\nАсар,3000\nНе поддерживаю ни одну партию,2000\n";
    let said = Election::of(&LISTS, table).certify(&[]).run.stdout;
    assert!(said.starts_with("Отан wins 6 of the 10 seats") && said.contains("4 seats"), "{said}");
}
