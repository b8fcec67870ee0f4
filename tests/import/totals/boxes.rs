//! The lines for voters and ballots mean the same in rows as in columns, however they are worded or ordered.

use super::layouts::shows;
use super::{CLUB, Election, PRESIDENT, TWO_VOTES};

/// The same figures as a protocol and as the row of a station.
fn shapes(lines: &[(&str, u64)]) -> [String; 2] {
    let (labels, figures): (Vec<_>, Vec<_>) = lines.iter().map(|(label, figure)| (*label, figure.to_string())).unzip();
    let rows: Vec<_> = lines.iter().map(|(label, figure)| format!("{label};{figure}")).collect();
    [
        format!("Candidate;Votes\n{}\n", rows.join("\n")),
        format!("Station;{}\n1;{}\n", labels.join(";"), figures.join(";")),
    ]
}

#[test]
fn the_boxes_are_told_from_the_voters_who_came_in_any_order() {
    let (came, boxes) = (("Number of voters who voted", 107), ("Number of ballots in the box", 105));
    for [one, other] in
        [[came, boxes], [boxes, came], [("Ballots in ballot box 1", 60), ("Ballots in ballot box 2", 45)]]
    {
        for invalid in [0, 5] {
            for table in
                shapes(&[one, other, ("Ann Ash", 55 - invalid), ("Bo Elm", 31), ("Cy Oak", 19), ("Invalid", invalid)])
            {
                shows(&PRESIDENT, &table, &["Bo Elm 31", "Ballots 105"]);
            }
        }
    }
}

#[test]
fn a_phrase_for_ballots_or_members_takes_no_seat() {
    for label in ["Papers in box", "Ballots returned", "Сдано бюллетеней", "Барлық бюллетень"]
    {
        let lines = [
            ("Members entitled to vote", 140),
            (label, 105),
            ("Ann Ash", 97),
            ("Bo Elm", 61),
            ("Cy Oak", 32),
            ("Invalid", 5),
        ];
        for table in shapes(&lines) {
            assert_eq!(
                Election::of(&TWO_VOTES, &table).certify(&[]).votes,
                "Ann Ash 97, Bo Elm 61, Cy Oak 32",
                "{table}"
            );
        }
    }
}

#[test]
fn candidates_who_happen_to_come_close_to_the_ballots_raise_no_question() {
    let table = "Branch;Ballots cast;Ann Ash;Bo Elm;Cy Oak;Di Yew;Spoilt\nNorth;146;16;113;43;50;1\nDocks;172;27;122;35;56;7\n\
        Office;110;17;85;29;37;2\nAirport;201;29;156;46;70;1\nRetired;169;23;125;38;52;1\n";
    shows(&TWO_VOTES, table, &["Bo Elm 601", "Di Yew 265", "Ballots 798"]);
    shows(&[&TWO_VOTES[..], &["--reading=2"]].concat(), table, &["Di Yew 265"]);
}

#[test]
fn signed_protocols_are_no_ballots() {
    let protocol = |ash, elm| {
        format!(
            "Candidate,Number of votes\nAnn Ash,{ash}\nBo Elm,{elm}\nCy Oak,4\nRejected ballot papers,3\n,\nPresiding officer,K. Moss\n"
        )
    };
    let election = Election::of(&CLUB, &protocol(32, 62)).and("b.csv", &protocol(41, 17));
    assert_eq!(election.certify(&[]).votes, "Ann Ash 73, Bo Elm 79, Cy Oak 8");
}

#[test]
fn a_last_column_that_is_no_person_is_known_or_asked_about() {
    let of = |label| shapes(&[("Ким А.Б.", 77), ("Цой В.Г.", 20), ("Пак Д.Е.", 12), ("Испорчено", 6), (label, 3)]);
    for table in of("Не заполнено") {
        shows(&CLUB, &table, &["Spoilt 9", "Ballots 118"]);
    }
    for label in ["Мятые", "Чужого образца"] {
        for table in of(label) {
            let option = format!("--invalid={label}");
            Election::of(&CLUB, &table).asks(&[], "is unlike the candidates");
            shows(&[&CLUB[..], &[option.as_str()]].concat(), &table, &["Spoilt 9", "Ballots 118"]);
        }
    }
}

#[test]
fn votes_received_heads_the_table_below_the_lines() {
    let sheet = "Item,Number\nVoters on the list,357\nBallots found in the box,173\nBallots declared invalid,6\n,\n\
        Candidate,Votes received\nAnn Ash,76\nBo Elm,91\n";
    shows(&PRESIDENT, sheet, &["Bo Elm 91", "Ballots 173"]);
}

#[test]
fn a_column_that_exceeds_the_ballots_can_be_left_out() {
    let table = "Дата собрания;Членов ГСК;Голосовало;Ash;Elm;Oak;Недействительные\n01.05.2025;120;96;24;36;32;4\n";
    assert!(
        Election::of(&CLUB, table)
            .answered("Are these votes?", &["--column", "none=2"])
            .starts_with("Ash 24, Elm 36, Oak 32")
    );
}

#[test]
fn answers_to_questions_of_earlier_releases_still_work() {
    let table = "Candidate;In person;Postal;Total\nAnn Ash;10;40;50\nBo Elm;6;25;31\nCy Oak;4;15;19\nRejected papers;1;4;5\n\
        Total papers counted;21;84;105\n;;;\nPresiding officer;;;K. Moss\n";
    let election = Election::of(&CLUB, table);
    for answer in ["--reading=2", "--skip=1=Total papers counted", "--skip=Candidate=Presiding officer"] {
        let result = election.certify(&[answer]);
        assert_eq!(result.votes, "Ann Ash 50, Bo Elm 31, Cy Oak 19", "{}", result.run.said());
    }
    election.stops(&["--skip=Postal=Ann Ash"], "no row has this value");
    election.stops(&["--reading=3"], "no such answer");
}

#[test]
fn named_columns_are_those_of_the_file_though_it_could_be_turned() {
    let table = "Фамилия, имя;Корпус А;Корпус Б;Общий итог;Класс\nAsh;17;24;41;9\nElm;13;8;21;10\nOak;12;6;18;10\n\
        Испорчено бюллетеней;1;2;3;\nПроголосовало;43;40;83;\n";
    shows(
        &[&CLUB[..], &["--column=choice=1", "--column=votes=4"]].concat(),
        table,
        &["Ash 41", "Elm 21", "Ballots 83"],
    );
}

#[test]
fn more_votes_than_ballots_name_the_option_for_several_votes() {
    let kind = ["--rule=plurality", "--seats=2", "--date=2025-05-01"];
    let long = "Candidate,Votes\nAnn Ash,90\nBo Elm,80\nCy Oak,70\nInvalid,2\nBallots cast,130\n";
    let wide = "Station,Ann Ash,Bo Elm,Cy Oak,Invalid,Ballots cast\n1,90,80,70,2,130\n";
    for election in [long, wide].map(|table| Election::of(&kind, table)) {
        election.stops(&[], "--votes-each 2");
        assert_eq!(election.certify(&["--votes-each=2"]).votes, "Ann Ash 90, Bo Elm 80, Cy Oak 70");
    }
}
