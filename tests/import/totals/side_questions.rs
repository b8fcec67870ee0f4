//! The questions that a form asks beside the vote.

use super::blocks::QUESTION;
use super::{CLUB, Election, MAJORITY};

const VOTES: &str = "Ann Ash 14, Bo Elm 7";

/// A form with a further question before or after the vote for people.
fn form(question: &str, answers: [&str; 2], is_first: bool) -> Election {
    let row = |stamp: &str, further: &str, vote: &str| {
        if is_first { format!("{stamp},{further},{vote}\n") } else { format!("{stamp},{vote},{further}\n") }
    };
    let rows = (0..21)
        .map(|at| row(&format!("2025-05-01 10:{at:02}:00"), answers[at % 2], ["Ann Ash", "Bo Elm", "Ann Ash"][at % 3]));
    Election::of(&CLUB, &rows.fold(row("Timestamp", question, "Who should be chair?"), |all, row| all + &row))
}

#[test]
fn a_question_about_the_voter_elects_nobody_unasked() {
    for (question, answers) in [
        ("Which year are you in?", ["Year 10", "Year 11"]),
        ("Which department do you work in?", ["Customer Services", "Human Resources"]),
        ("Which building do you live in?", ["Ash House", "The Mews"]),
        ("Where are you based?", ["Leeds", "York"]),
        ("В каком классе вы учитесь?", ["8А", "9Б"]),
        ("Қай сыныпта оқисыз?", ["8А", "9Б"]),
    ] {
        assert_eq!(form(question, answers, true).answered("voted on?", &["--column", "none=2"]), VOTES, "{question}");
    }
}

#[test]
fn a_question_about_a_wish_is_a_vote() {
    for question in
        ["Which venue do you prefer?", "Where will the picnic be?", "Куда вы хотите поехать?", "Қайсысын қалайсыз?"]
    {
        assert_eq!(form(question, ["Leeds", "York"], true).votes(&[]), format!("{VOTES}, Leeds 11, York 10"));
    }
    assert_eq!(
        form("Do you accept the minutes?", ["Yes", "No"], false).votes(&[]),
        "Ann Ash 14, Bo Elm 7, No 10, Yes 11"
    );
}

#[test]
fn a_vote_may_speak_of_the_voter() {
    for question in ["Your class president", "Your branch delegate?", "Кто будет представлять ваш класс?"]
    {
        assert_eq!(
            form(question, ["Cy Oak", "Di Fir"], true).certify(&[]).votes,
            format!("{VOTES}, Cy Oak 11, Di Fir 10")
        );
    }
    for question in ["Which charity gets your donation?", "Which name will you give the club?"] {
        assert_eq!(form(question, ["Leeds", "York"], true).certify(&[]).run.code, Some(0), "{question}");
    }
}

#[test]
fn a_question_that_may_be_either_gets_a_warning() {
    form("Will you be at the dinner?", ["Yes", "No"], false).finds(&[], "--column none=3");
    form("House", ["Curie", "Darwin"], true).finds(&[], "--column none=2");
}

#[test]
fn a_skipped_question_has_a_warning_where_blank_ballots_count() {
    let form = "Email,Budget?,Roof?\na@x.kz,Yes,Yes\nb@x.kz,Yes,Yes\nc@x.kz,No,No\nd@x.kz,Yes,\n";
    let rule = ["--rule=question", "--base=ballots", "--date=2026-05-14"];
    Election::of(&rule, form).finds(&[], "left a question empty");
    Election::of(&rule, form).ends_in(&["--invalid="], "Adopted: 1 of 2", "No 2, Yes 5");
    let with_absentee = Election::of(&rule, &format!("{form}e@x.kz,absent,\n"));
    assert_eq!(with_absentee.votes(&["--invalid=", "--expect=ballots=4"]), "No 2, Yes 5");
}

#[test]
fn a_column_that_may_have_another_role_gets_a_warning() {
    for (kind, header, rows, warning) in [
        (QUESTION, "Position,Vote", ["Teacher,for", "Nurse,against", "Teacher,against"], "has a result of its own"),
        (QUESTION, "Will you attend?,Approve the budget?", ["Yes,Yes", "No,No", "Yes,No"], "is counted as a vote"),
        (MAJORITY, "Chair,Способ управления", ["Al Fir,ОСИ", "Jo Oak,КСК", "Al Fir,КСК"], "are not counted"),
    ] {
        let rows: Vec<String> = (0..15).map(|at| format!("m{at}@example.org,{}\n", rows[at % 3])).collect();
        Election::of(&kind, &format!("Email,{header}\n{}", rows.concat())).finds(&[], warning);
    }
    let delegates = "Member,Membership,Vote\nAl Fir,120,Yes\nJo Oak,35,No\nCy Elm,40,No\nDi Ash,95,Yes\nEd Yew,20,No\n";
    Election::of(&QUESTION, delegates).finds(&[], "weight=2");
}

#[test]
fn a_box_that_all_had_to_tick_is_no_vote_without_a_warning() {
    for (question, answer) in [
        ("I agree to the privacy policy", "I agree"),
        ("Are you a current member?", "Yes"),
        ("Согласие на обработку персональных данных", "Да"),
        ("Дербес деректерді өңдеуге келісемін", "Иә"),
    ] {
        let result = form(question, [answer; 2], false).certify(&[]);
        assert!(result.votes == VOTES || result.findings.contains("--column none=3"), "{question}: {}", result.votes);
    }
}

#[test]
fn answers_that_are_all_alike_or_mostly_missing_are_no_vote_without_a_warning() {
    for (header, others) in [("Subs paid?", ["Yes"; 5]), ("Anything else?", ["No", "", "", "", ""])] {
        let row = |at: usize| format!("m{at}@example.org,{},{}\n", ["Yes", "No", "Yes"][at % 3], others[at % 5]);
        let rows: Vec<String> = (0..15).map(row).collect();
        Election::of(&QUESTION, &format!("Email,Vote on the merger,{header}\n{}", rows.concat()))
            .finds(&[], "--column none=3");
    }
}

#[test]
fn an_answer_may_begin_with_no() {
    let ballots = "\"Yes, I approve\"\n\"No, I do not approve\"\n\"No, I do not approve\"\n".repeat(3);
    Election::of(&QUESTION, &format!("Vote\n{ballots}"))
        .says("certify a.csv --rule=question --date=2026-05-14", "3 of 9 voted for");
}

#[test]
fn voters_who_refused_a_ballot_did_not_vote_no() {
    let table = "Answer,Votes\nYes,12\n\"Refused, walked out\",13\n";
    Election::of(&QUESTION, table).asks(&[], "Which answer means yes?");
}

#[test]
fn a_list_names_the_columns_that_it_does_not_count() {
    let rows = ["Ann Ash,Leeds", "Ann Ash,York", "Bo Elm,Leeds"].iter().zip(10..);
    let rows = rows.map(|(row, minute)| format!("1999-01-10 10:{minute}:00,{row}\n"));
    let election = Election::of(&CLUB, &rows.fold("Timestamp,Chair,City\n".to_owned(), |all, row| all + &row));
    election.ends_in(&[], "3 “City” are not counted", "Ann Ash 2, Bo Elm 1");
}

#[test]
fn what_describes_a_ballot_is_no_further_vote_in_silence() {
    let rows = "Председатель,Иванов,очно\nПредседатель,Петров,заочно\nПредседатель,Иванов,очно\n".repeat(4);
    let election = Election::of(&CLUB, &format!("Должность,Фамилия,Способ\n{rows}"));
    election.finds(&[], "“Должность” is counted as a vote");
    election.finds(&[], "“Способ” is counted as a vote");
    let once = format!("Роль,Фамилия\nПредседатель,Иванов\n{}", ",Петров\n,Иванов\n".repeat(15));
    Election::of(&CLUB, &once).finds(&[], "“Роль” is counted as a vote");
    let stamps = "Yes,No,Stamp\n,x,yes\nx,,yes\nx,,yes\nx,,yes\n,x,yes\n";
    Election::of(&QUESTION, stamps).finds(&[], "“Stamp” is counted as a vote");
}

#[test]
fn a_question_that_only_mentions_the_election_gets_a_warning() {
    form("How did you hear about this election?", ["Newsletter", "Website"], false).finds(&[], "is counted as a vote");
}
