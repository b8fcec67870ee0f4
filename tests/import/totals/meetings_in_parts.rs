//! Meetings with several votes, whose places or motions each have a sheet or a file.

use super::blocks::QUESTION;
use super::{CLUB, Election};

const VOTES: &str = "Ann Ash 30, Bo Elm 33, Cy Oak 41, Di Fir 22";
const ELECTED: &str = "Chair: Bo Elm is elected. Secretary: Cy Oak is elected";

/// The chair and the secretary at two places, in three layouts.
fn offices() -> [[String; 2]; 3] {
    let layouts: [fn([u64; 4]) -> String; 3] = [
        |[ash, elm, oak, fir]| {
            format!(
                "Office,Candidate,Votes\nChair,Ann Ash,{ash}\nChair,Bo Elm,{elm}\nSecretary,Cy Oak,{oak}\nSecretary,Di Fir,{fir}\n"
            )
        },
        |[ash, elm, oak, fir]| {
            format!(
                "Office,Candidate,Votes\nChair,Ann Ash,{ash}\n,Bo Elm,{elm}\nSecretary,Cy Oak,{oak}\n,Di Fir,{fir}\n"
            )
        },
        |[ash, elm, oak, fir]| {
            format!(
                "Chair\nCandidate,Votes\nAnn Ash,{ash}\nBo Elm,{elm}\n\nSecretary\nCandidate,Votes\nCy Oak,{oak}\nDi Fir,{fir}\n"
            )
        },
    ];
    layouts.map(|layout| [[21, 14, 25, 10], [9, 19, 16, 12]].map(layout))
}

/// A roll call of twelve members, of whom so many vote for.
fn roll_call(title: &str, ayes: usize) -> String {
    let names =
        ["Олег", "Иван", "Марат"].map(|name| ["Сомов", "Туров", "Панин", "Зимин"].map(|last| format!("{name} {last}")));
    let rows = names
        .concat()
        .into_iter()
        .zip(0..)
        .map(|(name, at)| format!("{},{name},{}\n", at + 1, if at * 5 % 12 < ayes { "За" } else { "Против" }));
    format!("{title},,\n,,\n№,Член кооператива,Голос\n{}", rows.collect::<Vec<_>>().concat())
}

#[test]
fn stations_with_several_offices_are_one_election() {
    for [one, other] in offices() {
        Election::of_sheets(&CLUB, &[("Station 1", &one), ("Station 2", &other)]).ends_in(&[], ELECTED, VOTES);
    }
}

#[test]
fn the_same_people_and_offices_on_other_sheets_are_doubted() {
    for [one, other] in offices() {
        let sheets = |first, second| Election::of_sheets(&CLUB, &[(first, &one), (second, &other)]);
        sheets("Hall", "Postal").asks(&[], "--column station=file");
        for [first, second] in [["Leeds", "York"], ["2023", "2024"]] {
            sheets(first, second).finds(&[], "each have a result");
        }
        for [first, second] in [["Leeds", "York"], ["Hall", "Postal"]] {
            sheets(first, second).ends_in(&["--column=station=file"], ELECTED, VOTES);
        }
    }
}

#[test]
fn the_same_motions_on_other_sheets_get_a_warning() {
    let sheet = |ayes: u64| {
        format!("Motion,Answer,Votes\nBudget,For,{ayes}\nBudget,Against,14\nRoof,For,9\nRoof,Against,{ayes}\n")
    };
    let election = Election::of_sheets(&QUESTION, &[("Leeds", &sheet(21)), ("York", &sheet(5))]);
    election.finds(&[], "add --column station=file");
    election.ends_in(&["--column=station=file"], "Adopted: 0 of 2", "Against 54, For 44");
}

#[test]
fn no_roll_call_after_the_first_sheet_is_lost() {
    let sheets = [("Вопрос 1", &*roll_call("Отчёт", 4)), ("Вопрос 2", &roll_call("Ремонт кровли", 9))];
    let election = Election::of_sheets(&QUESTION, &sheets);
    election.asks(&[], "--column contest=file");
    election.ends_in(&["--column=contest=file"], "Adopted: 1 of 2", "За 13, Против 11");
}

#[test]
fn the_files_of_motions_can_be_counted_in_one_command() {
    let sums = ["Answer,Votes\nFor,30\nAgainst,21\n", "Answer,Votes\nFor,17\nAgainst,34\n"];
    let villages = ["Village,Yes,No\nAksai,10,13\nKoktobe,20,8\n", "Village,Yes,No\nAksai,6,17\nKoktobe,11,17\n"];
    for ([one, other], votes) in [(sums, "Against 55, For 47"), (villages, "No 55, Yes 47")] {
        let election = Election::of_files(&QUESTION, &[("Question 1.csv", one), ("Question 2.csv", other)]);
        election.asks(&[], "--column contest=file");
        election.ends_in(&["--column=contest=file"], "Adopted: 1 of 2", votes);
    }
}

#[test]
fn ballots_for_several_offices_may_be_on_several_sheets() {
    let sheet = |first: usize, ashes: usize| {
        let row = |at: usize| {
            let (chair, auditor) =
                (if at < ashes { "Ann Ash" } else { "Bo Elm" }, ["Cy Oak", "Di Fir", "Cy Oak"][at % 3]);
            format!("{},{chair},{auditor}\n", first + at)
        };
        format!("№ бюллетеня,Председатель,Ревизор\n{}", (0..24).map(row).collect::<Vec<_>>().concat())
    };
    let election = Election::of_sheets(&CLUB, &[("Цех 1", &sheet(1, 15)), ("Цех 2", &sheet(25, 7))]);
    let votes = election.answered("Which column holds the votes?", &["--column", "choice=2-3"]);
    assert_eq!(votes, "Ann Ash 22, Bo Elm 26, Cy Oak 32, Di Fir 16");
}

#[test]
fn the_titles_of_offices_may_speak_of_their_election() {
    for [chair, secretary] in
        [["Election of the chair", "Election of the secretary"], ["Выборы председателя", "Выборы секретаря"]]
    {
        let [one, other] =
            offices()[2].clone().map(|text| text.replace("Chair", chair).replace("Secretary", secretary));
        let said = Election::of_sheets(&CLUB, &[("Station 1", &one), ("Station 2", &other)]).certify(&[]).run.stdout;
        assert!(said.contains(&format!("{chair}: Bo Elm is elected. {secretary}: Cy Oak is elected")), "{said}");
    }
}

#[test]
fn the_pages_of_one_election_are_no_offices() {
    let table =
        offices()[2][0].replace("Chair", "Board election (page 1)").replace("Secretary", "Board election (page 2)");
    assert!(!Election::of(&CLUB, &table).certify(&[]).run.stdout.contains("Ann Ash is elected"));
}

#[test]
fn a_second_sheet_of_a_station_gets_a_warning() {
    let [one, other] = &offices()[0];
    let again = one.replace("21", "22");
    let election = |name| Election::of_sheets(&CLUB, &[("Station 1", one), ("Station 2", other), (name, &again)]);
    for name in ["Station 1 old", "Station 1 (2)"] {
        election(name).finds(&[], "may be Station 1 once more");
    }
    for name in ["Station 1 box 2", "Station 1 postal", "Station 12"] {
        election(name).votes(&[]);
    }
}

#[test]
fn a_station_without_figures_gets_a_warning() {
    let [one, other] = &offices()[0];
    let blank = one.replace(char::is_numeric, "");
    let sheets = [("Station 1", &one[..]), ("Station 2", other), ("Station 3", &blank)];
    Election::of_sheets(&CLUB, &sheets).finds(&[], "they are missing from this result");
}

#[test]
fn the_summary_of_several_offices_is_no_station() {
    let [one, other] = &offices()[0];
    let sum = "Office,Candidate,Votes\nChair,Ann Ash,30\nChair,Bo Elm,33\nSecretary,Cy Oak,41\nSecretary,Di Fir,22\n";
    let election =
        |sum: &str| Election::of_sheets(&CLUB, &[("Station 1", one), ("Station 2", other), ("Summary", sum)]);
    election(sum).ends_in(&[], ELECTED, VOTES);
    for more in [&[][..], &["--column=station=file"]] {
        election(&sum.replace("33", "31")).asks(more, "Which is right?");
    }
}
