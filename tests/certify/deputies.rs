//! Tests which candidates fill the seats of party lists.

use saylau::{Election, Input, Language};
use saylau_record::record::record_at;

use super::Desk;

/// Of ten seats, Unity gets 6, Labour 3 and Lakes 1.
const VOTES: &str = "station,on_list,invalid,Unity,Labour,Lakes\n1,900,4,350,100,60\n2,800,2,250,200,40\n";
const LISTS: &str = "party,position,name,chosen\nUnity,1,Ash,\nUnity,2,Elm,\nUnity,3,Fir,\n\
    Labour,4,Alder,\nLabour,1,Yew,\nLabour,2,Oak,\nLabour,3,Pine,\nLakes,1,Reed,\nLakes,2,Rush,\n";
const IN_2004: &str = "votes.csv --lists lists.csv --kind majilis-list --date 2004-09-19";

fn desk() -> Desk {
    let desk = Desk::new();
    desk.save("votes.csv", VOTES).save("lists.csv", LISTS);
    desk
}

fn chosen(names: &[&str]) -> String {
    names.iter().fold(LISTS.to_owned(), |table, name| table.replace(&format!("{name},"), &format!("{name},yes")))
}

/// Returns the command's output and the deputies according to the library.
fn certified(desk: &Desk, line: &str) -> (String, String) {
    let said = desk.said(&format!("certify {line} --out out"));
    desk.said("verify out --inputs out-election");
    let outcome = Election::stored(Input::path(desk.path().join("out-election"))).certify().unwrap().outcome();
    let names: Vec<&str> = outcome[0].deputies(Language::English).into_iter().map(|(_, name)| name).collect();
    (said, names.join(" "))
}

#[test]
fn list_order_decides_in_2004_and_short_list_leaves_vacancies() {
    let desk = desk();
    let (said, names) = certified(&desk, IN_2004);
    assert_eq!(names, "Ash Elm Fir Yew Oak Pine Reed");
    assert!(
        said.contains("Unity, 6 seats. The order of the list decides. The list is too short, so 3 seats stay vacant."),
        "{said}"
    );
    desk.said("protocol out --out protocol.html");
    desk.said("export out --out tables");
    for text in [said, desk.read("protocol.html"), desk.read("out/report.html"), desk.read("tables/deputies.csv")] {
        assert!(text.contains("Pine") && !text.contains("Alder"));
    }
    desk.save("out/record.json", desk.read("out/record.json").replace(r#""name":"Reed""#, r#""name":"Rush""#));
    assert!(record_at(&desk.path().join("out")).unwrap_err().to_string().contains("names that follow from the lists"));
}

#[test]
fn seats_are_open_until_party_chooses() {
    let desk = desk();
    let (said, names) = certified(&desk, "votes.csv --lists lists.csv --kind maslikhat --seats 10 --date 2021-01-10");
    assert!(names.is_empty() && said.contains("Lakes, 1 seat. The names are still open"), "{said}");
    desk.save("lists.csv", chosen(&["Alder", "Oak", "Reed", "Rush"]));
    let (said, names) = certified(&desk, "out-election --lists lists.csv");
    assert_eq!(names, "Oak Alder");
    assert!(
        said.contains("1 name is still open") && said.contains("more candidates are chosen than there are seats"),
        "{said}"
    );
    desk.save("lists.csv", "Партия;№;ФИО;Выбран\nLakes;1;Reed;\nLakes;2;Rush;да\n");
    assert_eq!(certified(&desk, "out-election --lists lists.csv").1, "Oak Alder Rush");
}

#[test]
fn no_deputies_are_named_if_rule_is_unknown_for_date() {
    for (day, expected) in [("1999-10-10", ""), ("2007-08-18", ""), ("2021-01-10", ""), ("2023-03-19", "Elm")] {
        let (said, names) = certified(desk().save("lists.csv", chosen(&["Elm"])), &IN_2004.replace("2004-09-19", day));
        assert_eq!((names.as_str(), said.contains("it is not established")), (expected, expected.is_empty()), "{day}");
    }
}

#[test]
fn missing_list_or_provisional_count_names_no_deputies() {
    let desk = desk();
    desk.save("lists.csv", LISTS.split("Lakes").next().unwrap());
    assert!(certified(&desk, IN_2004).0.contains("Lakes, 1 seat. The names are still open: the list was not given."));
    assert!(!desk.said(&format!("certify {IN_2004} --expect stations=3 --provisional")).contains("Pine"));
}

#[test]
fn ambiguous_candidate_table_is_rejected_with_line() {
    for (from, to, line, words) in [
        ("Labour,2,Oak,\n", "", 7, "position 2 of this list is expected"),
        ("Unity,3", "Unity,2", 4, "position 3 of this list is expected"),
        ("Unity,3", "Unit,3", 4, "“Unit” is not on the ballot paper"),
        ("Fir", "Ash", 4, "“Ash” is on this list twice"),
        ("Rush,", "Rush,yes", 10, "the order of the list decides"),
        ("Rush,", "Rush,maybe", 10, "write yes"),
    ] {
        let said = desk().save("lists.csv", LISTS.replace(from, to)).refused(IN_2004, 2);
        assert!(said.contains(words) && said.contains(&format!("lists.csv:{line}:")), "{said}");
    }
    assert!(desk().refused(&format!("{IN_2004} --part North"), 2).contains("gives no seats"));
}
