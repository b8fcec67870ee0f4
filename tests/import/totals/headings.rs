//! A round, a constituency or an office is known by its name, whether that heads a file, a table or some ballots.

use std::fs;

use super::{CLUB, DEPUTIES, Election, MAJORITY, PRESIDENT};

const ROUNDS: [[&str; 2]; 9] = [
    ["Round1", "Round2"],
    ["1st round", "2nd round"],
    ["Round one", "Round two"],
    ["1-й тур", "2-й тур"],
    ["Тур №1", "Тур №2"],
    ["Округ 1 тур 1", "Округ 1 тур 2"],
    ["1-ші кезең", "2-ші кезең"],
    ["Station 2 round 1", "Station 2 round 2"],
    ["Election", "Runoff"],
];
const FIRST: &str = "Candidate,Votes\nAnn Ash,30\nBo Elm,25\nCy Oak,20\n";
const SECOND: &str = "Candidate,Votes\nAnn Ash,28\nBo Elm,45\n";
const LIKE_FIRST: &str = "Candidate,Votes\nAnn Ash,28\nBo Elm,45\nCy Oak,0\n";
const ADDED: &str = "Ann Ash 58, Bo Elm 70, Cy Oak 20";

/// The votes of a table as ballots, each after the `key` for its number.
fn ballots(table: &str, key: impl Fn(usize) -> String) -> String {
    let votes = table.lines().skip(1).filter_map(|line| line.split_once(','));
    let names = votes.flat_map(|(name, votes)| vec![name; votes.parse().unwrap()]);
    names.enumerate().fold(String::new(), |all, (at, name)| format!("{all}{}{name}\n", key(at)))
}

fn listed(table: &str) -> String {
    format!("Candidate\n{}", ballots(table, |_| String::new()))
}

fn files(kind: &[&str], [one, other]: [&str; 2], [first, second]: [&str; 2]) -> Election {
    Election::of_files(kind, &[(&format!("{one}.csv"), first), (&format!("{other}.csv"), second)])
}

#[test]
fn a_file_that_is_named_as_the_runoff_is_not_added_unasked() {
    for names in ROUNDS.into_iter().chain([["Сайлау", "Қайта дауыс беру"]]) {
        for texts in [[FIRST, SECOND], [&listed(FIRST), &listed(SECOND)]] {
            let votes = files(&MAJORITY, names, texts).answered("the second round?", &["--column", "station=file"]);
            assert_eq!(votes, ADDED, "{names:?}");
        }
    }
    let places = files(&MAJORITY, ["Round Rock 1", "Round Rock 2"], [&listed(FIRST), &listed(SECOND)]);
    assert_eq!(places.certify(&[]).votes, ADDED);
}

#[test]
fn tables_under_the_titles_of_both_rounds_are_one_election() {
    for [one, other] in ROUNDS.into_iter().take(7) {
        let election = Election::of(&MAJORITY, &format!("{one}\n{FIRST}\n{other}\n{SECOND}"));
        election.asks(&[], "--second-date");
        election.ends_in(&["--second-date=1999-01-24"], "Bo Elm is elected", ADDED);
    }
}

#[test]
fn a_table_that_is_titled_as_the_runoff_is_a_question_under_any_rule() {
    let election = Election::of(&CLUB, &format!("Итоги\n{FIRST}\nВторой тур\n{SECOND}"));
    assert_eq!(election.answered("different votes", &["--only", "title=Второй тур"]), "Ann Ash 28, Bo Elm 45");
    assert_eq!(election.run("tally a.csv").code, Some(2));
}

#[test]
fn sheets_of_rounds_under_a_rule_keep_their_own_results_until_the_day_is_given() {
    for [one, other] in [["Round 1", "Round 2"], ["1-й тур", "2-й тур"]] {
        for [first, second] in [[FIRST, SECOND], [&listed(FIRST), &listed(SECOND)]] {
            let election = Election::of_sheets(&MAJORITY, &[(one, first), (other, second)]);
            election.ends_in(&[], "1 of 2 votes is decided", ADDED);
            election.ends_in(&["--second-date=1999-01-24"], "Bo Elm is elected", ADDED);
        }
    }
}

#[test]
fn a_heading_of_another_vote_among_ballots_is_a_question() {
    let numbered = |from: usize| move |at: usize| format!("{},", from + at);
    for (kind, heading) in [(&MAJORITY[..], "Round 2"), (&CLUB, "Treasurer"), (&DEPUTIES, "Округ 2")] {
        let (first, second) = (ballots(FIRST, numbered(1)), ballots(SECOND, numbered(101)));
        let table = format!("Ballot,Candidate\n{first}{heading},\n{second}");
        let votes = Election::of(kind, &table).answered("another vote?", &["--skip", &format!("Ballot={heading}")]);
        assert_eq!(votes, ADDED, "{heading}");
        let list = format!("{}\n{heading}\n{}", listed(FIRST), ballots(SECOND, |_| String::new()));
        Election::of(kind, &list).asks(&[], "another vote?");
    }
    let places =
        format!("Ballot,Candidate\n{}Округ 2,\n{}", ballots(FIRST, numbered(1)), ballots(SECOND, numbered(101)));
    assert_eq!(Election::of(&PRESIDENT, &places).certify(&[]).run.code, Some(0));
    let remark = format!("Ballot,Candidate\n{}\nNo runoff is needed,\n", ballots(SECOND, numbered(1)));
    Election::of(&MAJORITY, &remark).ends_in(&[], "Bo Elm is elected", "Ann Ash 28, Bo Elm 45");
}

#[test]
fn a_namesake_does_not_join_two_constituencies() {
    let (first, second) = ("Candidate,Votes\nAnn Ash,30\nBo Elm,25\n", "Candidate,Votes\nDi Fir,28\nBo Elm,45\n");
    let (both, all) = ("elected in 2 of 2 constituencies", "Ann Ash 30, Bo Elm 70, Di Fir 28");
    files(&DEPUTIES, ["okrug1", "okrug2"], [&listed(first), &listed(second)]).ends_in(
        &["--same=Bo Elm=Bo Elm"],
        both,
        all,
    );

    let totals = files(&DEPUTIES, ["Округ 1", "Округ 2"], [first, second]);
    totals.ends_in(&[], both, all);
    totals.ends_in(&["--column=constituency=file"], both, all);

    let titled = Election::of(&DEPUTIES, &format!("Округ 1\n{first}\nОкруг 2\n{second}"));
    titled.ends_in(&[], both, all);
    titled.ends_in(&["--column=constituency=title"], both, all);
}

/// An election of two files of the same name, each in its folder.
fn folders(kind: &[&str], names: [&str; 2], texts: [&str; 2]) -> Election {
    let mut election = Election::of_files(kind, &[]);
    for (name, text) in names.into_iter().zip(texts) {
        let folder = election.folder.path().join(name);
        fs::create_dir(&folder).unwrap();
        fs::write(folder.join("votes.csv"), text).unwrap();
        election.arguments.push(name.to_owned());
    }
    election
}

#[test]
fn a_folder_or_a_title_names_a_vote_as_a_file_does() {
    let votes = [
        (&MAJORITY[..], ["round1", "round2"], "the second round?"),
        (&CLUB, ["Выборы председателя", "Выборы казначея"], "different votes"),
        (&DEPUTIES, ["Constituency no. 1", "Constituency no. 2"], "different votes"),
    ];
    for (kind, names @ [one, other], question) in votes {
        for texts @ [first, second] in [[FIRST, LIKE_FIRST], [&listed(FIRST), &listed(SECOND)]] {
            let titled = [format!("{one}\n\n{first}"), format!("{other}\n\n{second}")];
            for election in [folders(kind, names, texts), files(kind, ["a", "b"], [&titled[0], &titled[1]])] {
                assert_eq!(election.answered(question, &["--column", "station=file"]), ADDED, "{names:?}");
            }
        }
    }
}

#[test]
fn stations_of_one_vote_may_have_any_titles() {
    let pairs = [
        ["Выборы председателя", "Төраға сайлауы"],
        ["Election of the chair. Secretary: Kim", "Election of the chair. Treasurer: Lee"],
        ["Округ № 5 - участок 101", "Округ № 5 - участок 102"],
        ["Медеуский округ уч. № 101", "Медеуский округ уч. № 102"],
        ["House", "Senate"],
        ["First ballot box", "Second ballot box"],
        ["Школа 1 тур 1", "Школа 2 тур 1"],
        ["Ballots counted by the secretary", "Ballots counted by the treasurer"],
    ];
    for ([one, other], kind) in
        pairs.into_iter().zip([&CLUB[..], &CLUB, &DEPUTIES, &DEPUTIES, &MAJORITY, &MAJORITY, &MAJORITY, &CLUB])
    {
        let titled = [format!("{one}\n\n{FIRST}"), format!("{other}\n\n{LIKE_FIRST}")];
        assert_eq!(files(kind, ["a", "b"], [&titled[0], &titled[1]]).certify(&[]).votes, ADDED, "{one}");
    }
}

#[test]
fn files_that_differ_only_after_a_full_stop_or_by_their_folder_are_two_stations() {
    for election in
        [files(&MAJORITY, ["уч.1", "уч.2"], [FIRST, SECOND]), folders(&MAJORITY, ["north", "south"], [FIRST, SECOND])]
    {
        assert_eq!(election.certify(&["--column=station=file"]).votes, ADDED);
    }
}

#[test]
fn a_column_of_any_header_may_name_the_votes() {
    let question = ["--rule=question", "--date=2025-05-01"];
    let answers = "Question 1,Yes\nQuestion 2,No\nQuestion 1,Yes\nQuestion 1,No\n".repeat(10);
    for header in ["Subject,Vote", "Subject,Answer"] {
        let election = Election::of(&question, &format!("{header}\n{answers}"));
        assert_eq!(election.answered("different votes", &["--only", "Subject=Question 1"]), "No 10, Yes 20");
        assert_eq!(election.answered("different votes", &["--column", "none=1"]), "No 20, Yes 20");
    }
    let unnamed = answers.replace("Question 1", "Budget").replace("Question 2", "Roof");
    Election::of(&question, &format!("Subject,Vote\n{unnamed}")).finds(&[], "whatever “Subject” says");

    let stages =
        format!("Stage,Candidate\n{}{}", ballots(FIRST, |_| "Main,".into()), ballots(SECOND, |_| "Runoff,".into()));
    let votes = Election::of(&PRESIDENT, &stages).answered("different votes", &["--only", "Stage=Main"]);
    assert_eq!(votes, "Ann Ash 30, Bo Elm 25, Cy Oak 20");
    let fared = "Candidate,Votes,Result\nAnn Ash,30,Runoff\nBo Elm,25,Runoff\nCy Oak,20,Out\n";
    assert_eq!(Election::of(&MAJORITY, fared).certify(&[]).votes, votes);
}

#[test]
fn tables_of_stations_without_numbers_may_have_an_equal_figure() {
    let tables = [("Union Hall", 23, 76, 2), ("Plant 1", 42, 135, 1), ("Plant 2", 34, 94, 1), ("Warehouse", 27, 86, 3)];
    let table = |&(place, ash, elm, void): &(&str, u32, u32, u32)| {
        format!(
            "Polling place: {place},\nCandidate,Votes\nAnn Ash,{ash}\nBo Elm,{elm}\nVoid ballots,{void}\nTotal,{}\n,\n",
            ash + elm + void
        )
    };
    let all: String = tables.iter().map(table).collect();
    Election::of(&CLUB, &all).ends_in(&[], "Ballots 524", "Ann Ash 126, Bo Elm 391");
    assert_ne!(Election::of(&CLUB, &(all + &table(&tables[0]))).certify(&[]).run.code, Some(0));
}

#[test]
fn a_year_in_a_title_is_no_station() {
    let titled = |table: &str| format!("Union President 2025 - station return,\n\n{table}");
    assert_eq!(files(&CLUB, ["library", "hall"], [&titled(FIRST), &titled(LIKE_FIRST)]).certify(&[]).votes, ADDED);
}

#[test]
fn a_district_or_a_page_break_between_stations_is_no_short_row() {
    let head = "Station,Ann Ash,Bo Elm,Invalid\n";
    let [one, two] = [1, 2]
        .map(|at| format!("Station {at}01,3{at}0,211,4\nStation {at}02,257,1{at}3,7\nStation {at}03,19{at},160,2\n"));
    for table in [
        format!("{head}Lake district\n{one}Hill district\n{two}"),
        format!("{head}{one}\nTable continued\n{head}{two}"),
    ] {
        Election::of(&PRESIDENT, &table).ends_in(&[], "Ann Ash is elected", "Ann Ash 1527, Bo Elm 978");
    }
}
