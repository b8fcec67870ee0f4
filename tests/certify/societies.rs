//! Tests the files of tellers in societies and schools. The expected values were counted by hand.

use saylau_testing::Like;

use super::{Workdir, numbered, outcome};

const ONE_SEAT: &str = "a.csv --rule plurality --seats 1 --date 2025-05-01";
const TWO_SEATS: &str = "a.csv --rule plurality --seats 2 --votes-each 2 --date 2025-05-01";
const VOTES: [(&str, u64); 4] = [("Ash", 21), ("Elm", 10), ("Oak", 16), ("Yew", 3)];

fn with_table(text: &str) -> Workdir {
    let dir = Workdir::new();
    dir.save("a.csv", text);
    dir
}

#[track_caller]
fn assert_elects_ash_and_oak(text: &str, more: &[&str]) -> Workdir {
    let dir = with_table(text);
    assert_eq!(dir.certify(TWO_SEATS, more), [outcome(&VOTES, "elected", &["Ash", "Oak"])].into(), "{text}");
    dir.stdout("verify out --inputs out-election");
    dir
}

fn without_numbers(text: &str) -> String {
    text.lines().flat_map(|line| [line.split_once(',').unwrap().1, "\n"]).collect()
}

fn form(questions: &str, answers: &[(&str, usize)]) -> String {
    let rows = answers.iter().flat_map(|(row, times)| std::iter::repeat_n(row, *times)).zip(0..60);
    rows.fold(format!("Timestamp,{questions}\n"), |text, (row, at)| text + &format!("2025-05-01 09:{at:02}:00,{row}\n"))
}

#[test]
fn column_per_vote_is_one_contest() {
    let rows = [("Ash,Oak", 12), ("Elm,Oak", 4), ("Ash,Elm", 3), ("Elm,Yew", 3), ("Ash,", 6)];
    assert_elects_ash_and_oak(&numbered("Ballot,Left,Right", &rows), &["--column=choice=2,3"]);
    for header in ["Ballot,Vote 1,Vote 2", "No,Кандидат 1,Кандидат 2"] {
        let text = numbered(header, &rows);
        assert_elects_ash_and_oak(&text, &[]);
        assert_elects_ash_and_oak(&text, &["--column=choice=2,3"]);
        assert_elects_ash_and_oak(&without_numbers(&text), &[]);
    }
}

#[test]
fn mark_count_is_not_candidate_or_constituency() {
    let rows = [("1,,1,,2", 12), (",1,1,,2", 4), ("1,1,,,2", 3), (",1,,1,2", 3), ("1,,,,1", 6)];
    for number in ["№", "Ballot"] {
        let text = numbered(&format!("{number},Ash,Elm,Oak,Yew,Marks"), &rows);
        with_table(&text).certify_error(TWO_SEATS, 2);
        assert_elects_ash_and_oak(&text, &["--column=none=Marks"]);
    }
}

#[test]
fn single_mark_ballots_do_not_make_station_a_constituency() {
    let rows = [("N,x,,x,", 12), ("S,,x,x,", 4), ("S,x,x,,", 3), ("N,,x,,x", 3), ("N,x,,,", 6)];
    assert_elects_ash_and_oak(&numbered("ballot,station,Ash,Elm,Oak,Yew", &rows), &[]);
}

#[test]
fn standings_and_signatures_are_not_places() {
    let text = "Кандидат,Урна 1,Урна 2,Урна 3,Итого,Место\nAsh,7,8,6,21,1\nElm,5,2,3,10,3\nOak,4,7,5,16,2\nYew,1,0,2,3,4\n\
        Недействительные,1,0,0,1,\nВсего бюллетеней,11,10,9,30,\n,,,,,\nПредседатель комиссии,,Каримова,,,\n";
    assert!(!assert_elects_ash_and_oak(text, &["--column=none=Место"]).read("out/results.csv").contains("Каримова"));
    let text = "Кандидат,Урна 1,Урна 2,Место\nAsh,15,6,1\nElm,7,3,3\nOak,11,5,2\nYew,1,2,4\n";
    assert_elects_ash_and_oak(text, &["--column=station=2-3", "--column=none=Место"]);
}

#[test]
fn ballot_count_is_not_silently_elected() {
    let people = "Candidate,Votes\nAnn Ash,21\nBo Elm,10\nCy Oak,16\nDi Yew,3\nSpoilt,1\n";
    for line in ["Papers handed in", "Проголосовало пайщиков"] {
        let text = format!("{people}{line},29\n");
        let run = with_table(&text).run(&format!("certify {TWO_SEATS} --out out"), &[]);
        assert!(
            run.stdout.starts_with("Ann Ash and Cy Oak")
                || run.stderr.contains_like(format!("@ask-name-candidate(name={line})")),
            "{}",
            run.output()
        );
    }
    let surnames = "Ash,21\nElm,10\nOak,16\nYew,3\nSpoilt,1\n";
    for (line, rows) in [
        ("Returned", format!("{surnames}Returned,29\n")),
        ("Роздано", format!("Роздано,29\n{surnames}")),
        ("Envelopes opened", format!("Envelopes opened,29\n{surnames}")),
    ] {
        let text = format!("Candidate,Votes\n{rows}");
        assert!(
            with_table(&text).certify_error(TWO_SEATS, 2).contains_like(format!("@ask-name-candidate(name={line})"))
        );
        assert_elects_ash_and_oak(&text, &[&format!("--skip=Candidate={line}")]);
    }
    assert!(!with_table(people).stdout(&format!("certify {TWO_SEATS} --out o")).contains("warning"));
}

#[test]
fn form_keeps_similar_candidates_separate() {
    for (one, other, code) in [("А нұсқасы", "Ә нұсқасы", 2), ("Java", "Java++", 2), ("Қалиев", "Калиев", 0)]
    {
        let text = form("Who?", &[(one, 10), (other, 9), ("Бек", 15)]);
        let run = with_table(&text).run(&format!("certify {ONE_SEAT} --out out"), &[]);
        assert!(
            run.code == Some(code) && (code == 0 || run.output().contains(&format!("{other}={other}"))),
            "{}",
            run.output()
        );
        for option in ["--candidates=c.csv", &format!("--same={other}={other}")] {
            assert_eq!(
                with_table(&text)
                    .save("c.csv", format!("candidate\n{one}\n{other}\nБек\n"))
                    .certify(ONE_SEAT, &[option]),
                [outcome(&[(one, 10), (other, 9), ("Бек", 15)], "elected", &["Бек"])].into()
            );
        }
    }
}

#[test]
fn classes_with_kazakh_letters_are_separate() {
    let ballots = numbered("ballot,constituency,choice", &[("5А,Ash", 9), ("5А,Elm", 4), ("5Ә,Oak", 7), ("5Ә,Yew", 3)]);
    for text in [&ballots, "constituency,candidate,votes\n5А,Ash,9\n5А,Elm,4\n5Ә,Oak,7\n5Ә,Yew,3\n"] {
        let expected = [
            outcome(&[("Ash", 9), ("Elm", 4)], "elected", &["Ash"]),
            outcome(&[("Oak", 7), ("Yew", 3)], "elected", &["Oak"]),
        ];
        assert_eq!(with_table(text).certify(ONE_SEAT, &["--confirm=names-alike=places"]), expected.into());
    }
}

#[test]
fn non_vote_column_can_be_skipped() {
    let answers = form("Your staircase,Who?", &[("Left,Ash", 6), ("Right,Ash", 3), ("Right,Elm", 2), ("Left,Elm", 2)]);
    assert!(
        with_table(&answers)
            .stdout(&format!("certify {ONE_SEAT} --out o"))
            .contains("Your staircase: Left is elected. Who? Ash is elected.")
    );
    let marks = numbered("ballot,Late,Ash,Elm", &[("x,x,", 1), (",x,", 8), (",,x", 4)]);
    let listed = format!("{ONE_SEAT} --candidates Ash,Elm");
    assert!(with_table(&marks).certify_error(&listed, 2).contains("none=Late"));
    for text in [answers, marks] {
        let dir = with_table(&text);
        assert_eq!(
            dir.certify(&listed, &["--column=none=2"]),
            [outcome(&[("Ash", 9), ("Elm", 4)], "elected", &["Ash"])].into()
        );
    }
}

#[test]
fn votes_exceeding_valid_ballots_block_certification() {
    for (ballots, code) in [(27, 3), (28, 0)] {
        let text = format!(
            "Кандидат;Голоса\nAsh;21\nElm;10\nOak;16\nYew;3\nБюллетеней в урне;{ballots}\nИз них недействительных;3\n"
        );
        let dir = with_table(&text);
        let run = dir.run(&format!("certify {TWO_SEATS} --out o"), &[]);
        assert_eq!((run.code, run.stderr.contains("more-votes-than-valid-ballots")), (Some(code), code == 3));
        // An election stored by an earlier release keeps its result.
        dir.save("o-election/election.toml", dir.read("o-election/election.toml").replace("revision = 2\n", ""));
        dir.stdout("certify o-election --out earlier");
    }
}

#[test]
fn doubtful_protocol_row_is_a_question_even_if_it_loses() {
    let text = "Число выборщиков;37\nОсталось невыданных;10\nAnn Ash;15\nBo Elm;11\nНедействительных бюллетеней;1\n";
    let output = with_table(text).certify_error(ONE_SEAT, 2);
    assert!(output.contains_like("@ask-name-candidate(name=Осталось невыданных)"), "{output}");
}

#[test]
fn multiple_votes_allow_any_feasible_control_figure() {
    // 50 votes are on 25 to 50 valid ballots.
    let dir = with_table("Candidate,Votes\nAsh,21\nElm,10\nOak,16\nYew,3\nSpoilt,2\n");
    for (ballots, code) in [(26, 3), (27, 0), (30, 0), (52, 0), (53, 3)] {
        let run = dir.run(&format!("certify {TWO_SEATS} --expect ballots={ballots} --out o{ballots}"), &[]);
        assert_eq!((run.code, run.stdout.contains_like("@checks-add-both()")), (Some(code), code == 0), "{ballots}");
    }
}

#[test]
fn name_in_two_grids_is_excluded_from_both() {
    let header = "Chair [Ash],Chair [Elm],Chair [Late],Treasurer [Oak],Treasurer [Yew],Treasurer [Late]";
    let dir = with_table(&form(header, &[("x,,,x,,", 9), (",x,,,x,", 4), (",,x,,,x", 1)]));
    let listed = format!("{ONE_SEAT} --candidates Ash,Elm,Oak,Yew");
    assert!(dir.certify_error(&listed, 2).contains("none=4"));
    assert!(dir.certify_error(&format!("{listed} --column none=4"), 2).contains("none=7"));
}

#[test]
fn shuffled_serial_numbers_do_not_split_ballot() {
    let rows = [("Ash,Oak", 12), ("Elm,Oak", 4), ("Ash,Elm", 3), ("Elm,Yew", 3), ("Ash,", 6)];
    let rows = rows.iter().flat_map(|(row, times)| std::iter::repeat_n(row, *times)).zip(1..);
    let text = rows
        .fold("Slip,Vote 1,Vote 2\n".to_owned(), |text, (row, at)| text + &format!("{},{row}\n", 100 + at * 389 % 887));
    assert!(with_table(&text).certify_error(TWO_SEATS, 2).contains("ballot=Slip"));
    assert_elects_ash_and_oak(&text, &["--column=ballot=Slip"]);
}
