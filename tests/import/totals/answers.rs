//! A question about a layout offers the true reading among its answers.

use serde_json::Value;

use super::blocks::QUESTION;
use super::surroundings::padded;
use super::tellers::sheet;
use super::{CLUB, DEPUTIES, Election, MAJORITY, PRESIDENT, TWO_VOTES};

const VOTES: &str = "Ann Ash 16, Bo Elm 8";
const CHANGES: &str = "Name;2025 votes;2026 votes;Change\nAnn Ash;10;6;-4\nBo Elm;n/a;44;new\nCy Oak;52;54;2\nDi Yew;45;36;-9\n;;;\nSpoiled ballots;1;3;\nBallots returned;108;143;\n";

/// The votes after the answer that gives these `columns` their roles.
#[track_caller]
fn after(rule: &[&str], table: &str, columns: &[&str]) -> String {
    let answer: Vec<&str> = columns.iter().flat_map(|column| ["--column", column]).collect();
    Election::of(rule, table).answered("", &answer)
}

/// The ballots of `sheet` with an age that varies in place of `@`.
fn with_ages(layout: (&'static str, &'static str)) -> String {
    (0..24).fold(sheet(layout), |table, row| table.replacen('@', &(20 + row * 7 % 11).to_string(), 1))
}

#[test]
fn rows_with_an_age_may_be_ballots() {
    assert_eq!(after(&MAJORITY, &with_ages(("ID;Age;Elect the chair", "7#3;@;?")), &["choice=3", "none=1-2"]), VOTES);
}

#[test]
fn a_form_may_mark_a_candidate_by_the_name() {
    let table =
        with_ages(("Age;Whom? / Ann Ash;Whom? / Bo Elm", "@;!")).replace(";x;", ";Ann Ash;").replace(";x", ";Bo Elm");
    assert_eq!(after(&TWO_VOTES, &table, &["option=2-3", "none=1"]), VOTES);
}

#[test]
fn rows_under_unknown_headers_may_be_candidates() {
    let table = "Who;Tally;How many\nGwen;||||;4\nRosa;||||| ||;7\nImran;||||| ||||| |||;13\n";
    assert_eq!(after(&CLUB, table, &["choice=Who", "votes=3"]), "Gwen 4, Imran 13, Rosa 7");
    let table =
        ";North;South;West;Sum\nAsh;222;199;213;634\nElm;909;891;740;2540\nOak;68;41;41;150\nYew;49;32;37;118\n";
    assert_eq!(after(&PRESIDENT, table, &["choice=1", "votes=Sum"]), "Ash 634, Elm 2540, Oak 150, Yew 118");
}

#[test]
fn one_column_of_a_turned_table_may_count_alone() {
    assert_eq!(after(&CLUB, CHANGES, &["choice=1", "votes=3-3"]), "Ann Ash 6, Bo Elm 44, Cy Oak 54, Di Yew 36");
}

#[test]
fn a_column_that_is_left_out_loses_no_line_of_the_protocol() {
    let table = "Обнаружено в урне;;143\nПризнано недействительными;;4\n\nФИО;Должность;Подано голосов\nAnn Ash;технолог;44\nBo Elm;мастер;118\nCy Oak;юрист;56\n";
    let said = Election::of(&TWO_VOTES, table).certify(&["--column=none=2"]).run.said();
    assert!(said.contains("Spoilt") && !said.contains("warning"), "{said}");
}

#[test]
fn a_table_of_candidates_may_give_their_flats() {
    let table = "Кандидат;Квартира;Голосов;Решение\nAnn Ash;149;71;избран(а)\nBo Elm;54;44;\nCy Oak;35;83;избран(а)\nDi Yew;72;29;\n";
    let said = Election::of(&TWO_VOTES, table).certify(&[]).run.said();
    assert!(said.contains("Cy Oak and Ann Ash are elected"), "{said}");
}

#[test]
fn whoever_counted_a_table_has_no_votes() {
    let table = "Name;Votes\nAnn Ash;16\nBo Elm;8\n\nCounted by;P. Moss\n";
    assert_eq!(Election::of(&CLUB, &padded(table)).votes(&[]), VOTES);
}

#[test]
fn a_figure_may_have_its_share_in_brackets() {
    let table = "Кандидат;Голосов\nAnn Ash;16 (66,7%)\nBo Elm;8 (33,3%)\nНедействительно;3\nВсего бюллетеней;27\n";
    assert_eq!(Election::of(&CLUB, table).votes(&[]), VOTES);
}

#[test]
fn the_numbers_of_bundles_are_no_votes() {
    let rows = ["1;JM;7;3;1", "2;AP;5;2;0", "3;AP;1;2;0", "4;JM;3;1;2"].join("\n");
    assert_eq!(
        Election::of(&CLUB, &format!("Bundle;Teller;Ann Ash;Bo Elm;Invalid\n{rows}\n")).certify(&[]).votes,
        VOTES
    );
}

#[test]
fn votes_that_rise_by_one_in_the_first_column_are_counted() {
    let table = "Ash,Elm,Oak,station\n101,90,40,1\n102,95,30,2\n103,80,45,3\n104,70,20,4\n";
    assert_eq!(Election::of(&CLUB, table).certify(&[]).votes, "Ash 410, Elm 335, Oak 135");
}

#[test]
fn sheets_with_their_own_candidates_and_stations_each_elect() {
    let north = sheet(("Ballot,Station,Choice", "#,1,?"));
    let south = sheet(("Ballot,Station,Choice", "#,2,?")).replace("Ann Ash", "Cy Oak").replace("Bo Elm", "Di Yew");
    let both = [north + &sheet(("", "#,3,?"))[1..], south + &sheet(("", "#,4,Cy Oak"))[1..]];
    let election = Election::of_sheets(&DEPUTIES, &[("North", &both[0]), ("South", &both[1])]);
    election.ends_in(&[], "2 of 2 constituencies", "Ann Ash 32, Bo Elm 16, Cy Oak 40, Di Yew 8");
    assert_eq!(election.certify(&["--sheet=North"]).votes, "Ann Ash 32, Bo Elm 16");
}

#[test]
fn the_readings_that_an_earlier_release_offered_still_count() {
    let withheld = "Nominee,For,Withheld\nAnn Ash,1854,562\nBo Elm,1028,1388\nCy Oak,831,1585\nInvalid ballots,14,\n";
    let numbered = "1.;Общее число избирателей;4000\n2.;Число недействительных бюллетеней;14\n3.;Число голосов, поданных за каждого кандидата:;\n3.1;Ann Ash;1854\n3.2;Bo Elm;1028\n3.3;Cy Oak;831\n";
    let shares = "№ бюллетеня;Акций;Голосов (акции × 2);Ann Ash;Bo Elm;Cy Oak\n1;700;1400;1000;400;0\n2;741;1482;854;628;0\n3;416;831;0;0;831\n";
    let (one, two) = (&super::PRESIDENT[..], &super::TWO_VOTES[..]);
    for (kind, table, reading) in [(two, withheld, "3"), (one, numbered, "1"), (two, shares, "1")] {
        let result = Election::of(kind, table).certify(&["--reading", reading]);
        assert_eq!(result.votes, "Ann Ash 1854, Bo Elm 1028, Cy Oak 831", "{}", result.run.said());
    }
}

#[test]
fn votes_that_rise_by_one_can_be_called_votes() {
    let election = Election::of(&CLUB, "Ash,Remark,Elm,Oak\n101,fine,50,20\n102,late,60,31\n103,ok,75,12\n");
    assert_eq!(election.answered("Are these votes?", &["--column", "option=1,3-4"]), "Ash 306, Elm 185, Oak 63");
}

/// Follows each whole answer to the first question of an `election`.
#[track_caller]
fn takes_every_answer(election: &Election) {
    let questions = |more: &[&str]| {
        let run = election.certify(&[&["--message-format=json"], more].concat()).run;
        let last: Value = serde_json::from_str(run.stderr.lines().last().unwrap_or("")).unwrap_or_default();
        (last["questions"].as_array().cloned().unwrap_or_default(), run)
    };
    let first = questions(&[]).0.remove(0);
    for answer in first["answers"].as_array().unwrap().iter().filter(|answer| answer["complete"] == true) {
        let options: Vec<&str> = answer["arguments"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
        let (next, run) = questions(&options);
        let goes_on = next.iter().all(|next| next["message"] != first["message"] && next["answers"][0].is_object());
        assert!(run.code != Some(2) || (goes_on && !next.is_empty()), "{options:?}\n{}", run.stderr);
    }
}

#[test]
fn no_answer_is_refused_or_brings_its_question_back() {
    let referendum = ["--kind=referendum", "--date=2024-10-06", "--amends-constitution=no"];
    for (kind, table) in [
        (&CLUB[..], "Name,1,2,3\nCy Oak,10,48,6\nAnn Ash,31,26,5\nBo Elm,11,3,27\n"),
        (&CLUB, CHANGES),
        (&QUESTION, "Subject,For,Against,Abstain\nBudget,40,6,2\nRoof,20,7,3\nGarden,18,3,1\n"),
        (
            &referendum,
            "Число избирателей;180\nЧисло ответов «Да»;52\nЧисло ответов «Нет»;48\nНедействительных;6\nКабины;3\n",
        ),
    ] {
        takes_every_answer(&Election::of(kind, table));
    }
}

#[test]
fn a_column_option_goes_to_the_table_that_has_that_column() {
    let files =
        [("a.csv", "Motion,For,Against\nBudget,2,30\n"), ("b.csv", "Choice,Old,New\nFor,25,11\nAgainst,11,26\n")];
    let result = Election::of_files(&QUESTION, &files).certify(&["--column=choice=Choice", "--column=votes=New"]);
    assert_eq!(result.votes, "Against 56, For 13", "{}", result.run.said());
}

#[test]
fn the_day_of_a_runoff_is_offered_with_its_own_option() {
    let first = Election::of(&PRESIDENT, "station,Ash,Elm,Oak\n1,40,35,25\n2,41,30,20\n");
    let both = first.and("--second-round=b.csv", "station,date,Ash,Elm\n1,1999-01-24,40,55\n2,1999-01-24,41,50\n");
    both.asks(&["--second-date=1999-01-17"], "--second-date 1999-01-24");
    let run = both.certify(&["--second-date=1999-01-24"]).run;
    assert!(run.stdout.contains("Elm is elected"), "{}", run.said());
}

#[test]
fn an_offered_day_or_kind_settles_its_question() {
    let dated = Election::of(&PRESIDENT, "station,date,Ash,Elm\n1,2005-12-04,40,55\n2,2005-12-04,41,50\n");
    assert_eq!(dated.answered("Which is right?", &["--date", "2005-12-04"]), "Ash 81, Elm 105");
    let deputies = Election::of(&PRESIDENT, "constituency,candidate,votes\n1,Ash,40\n1,Elm,20\n2,Oak,35\n2,Yew,15\n");
    deputies.ends_in(&["--kind=majilis-constituency", "--date=1999-10-10"], "Oak", "Ash 40, Elm 20, Oak 35, Yew 15");
}

#[test]
fn a_reading_is_not_applied_to_a_file_that_raised_no_question() {
    let files = [
        ("north.csv", "Motion,For,Against\nBudget,2,30\nMerger,31,1\n"),
        ("south.csv", "Choice,Budget,Merger\nFor,25,11\nAgainst,11,26\nAbstain,4,3\n"),
    ];
    let election = Election::of_files(&QUESTION, &files);
    election.ends_in(&["--reading=1"], "“north.csv Merger” is adopted", "Against 68, For 69");
    election.ends_in(&["--reading=3"], "“north.csv Merger” is adopted", "Against 42, For 58");
}

#[test]
fn the_votes_against_a_sole_candidate_are_what_an_option_says() {
    let table = "station,candidate,for,against,invalid\n31,Ash,212,305,7\n32,Ash,188,274,9\n";
    for answer in [["--invalid", "against"], ["--column", "none=against"]] {
        assert_eq!(Election::of(&CLUB, table).answered("What is “against”?", &answer), "Ash 400");
        Election::of(&MAJORITY, table).ends_in(&answer, "Ash is elected", "Ash 400");
    }
}

#[test]
fn one_table_can_be_picked_after_another_is_left_out() {
    let table = "Left,,,Right,,,Draft,\nCandidate,Votes,,Candidate,Votes,,Candidate,Votes\nAnn Ash,70,,Cy Oak,20,,Ann Ash,10\nBo Elm,30,,Di Yew,60,,Bo Elm,55\n";
    let election = Election::of(&[&CLUB[..], &["--skip=sheet=Draft"]].concat(), table);
    assert_eq!(election.answered("several tables", &["--sheet", "Right"]), "Cy Oak 20, Di Yew 60");
}
