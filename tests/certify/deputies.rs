//! Tests which candidates fill the seats of party lists.

use saylau::{Election, Input, Language};
use saylau_record::record::read_record_at;
use saylau_testing::Like;

use super::Workdir;

/// Of ten seats, Unity gets 6, Labour 3 and Lakes 1.
const VOTES: &str = "station,on_list,invalid,Unity,Labour,Lakes\n1,900,4,350,100,60\n2,800,2,250,200,40\n";
const LISTS: &str = "party,position,name,chosen\nUnity,1,Ash,\nUnity,2,Elm,\nUnity,3,Fir,\n\
    Labour,4,Alder,\nLabour,1,Yew,\nLabour,2,Oak,\nLabour,3,Pine,\nLakes,1,Reed,\nLakes,2,Rush,\n";
const IN_2004: &str = "votes.csv --lists lists.csv --kind majilis-list --date 2004-09-19";

fn setup() -> Workdir {
    let dir = Workdir::new();
    dir.save("votes.csv", VOTES).save("lists.csv", LISTS);
    dir
}

fn chosen(names: &[&str]) -> String {
    names.iter().fold(LISTS.to_owned(), |table, name| table.replace(&format!("{name},"), &format!("{name},yes")))
}

/// Returns the command's output and the deputies according to the library.
fn certified(dir: &Workdir, line: &str) -> (String, String) {
    let output = dir.stdout(&format!("certify {line} --out out"));
    dir.stdout("verify out --inputs out-election");
    let outcome = Election::stored(Input::path(dir.path().join("out-election"))).certify().unwrap().outcome();
    let names: Vec<&str> = outcome[0].deputies(Language::English).into_iter().map(|(_, name)| name).collect();
    (output, names.join(" "))
}

#[test]
fn list_order_decides_in_2004_and_short_list_leaves_vacancies() {
    let dir = setup();
    let (output, names) = certified(&dir, IN_2004);
    assert_eq!(names, "Ash Elm Fir Yew Oak Pine Reed");
    assert!(
        output.contains_like("@finding-list-deputies(list=Unity, seats=6, vacant=3, basis=list-order)"),
        "{output}"
    );
    dir.stdout("protocol out --out protocol.html");
    dir.stdout("export out --out tables");
    for text in [output, dir.read("protocol.html"), dir.read("out/report.html"), dir.read("tables/deputies.csv")] {
        assert!(text.contains("Pine") && !text.contains("Alder"));
    }
    dir.save("out/record.json", dir.read("out/record.json").replace(r#""name":"Reed""#, r#""name":"Rush""#));
    assert!(read_record_at(&dir.path().join("out")).unwrap_err().to_string().contains_like("@expected-list-names()"));
}

#[test]
fn seats_are_open_until_party_chooses() {
    let dir = setup();
    let (output, names) = certified(&dir, "votes.csv --lists lists.csv --kind maslikhat --seats 10 --date 2021-01-10");
    assert!(
        names.is_empty()
            && output.contains_like("@finding-list-deputies(list=Lakes, seats=1, seats-plural=one, basis=not-chosen)"),
        "{output}"
    );
    dir.save("lists.csv", chosen(&["Alder", "Oak", "Reed", "Rush"]));
    let (output, names) = certified(&dir, "out-election --lists lists.csv");
    assert_eq!(names, "Oak Alder");
    assert!(
        output.contains_like("@finding-list-deputies(open=1, open-plural=one, basis=party-choice)")
            && output.contains_like("@finding-list-deputies(basis=too-many)"),
        "{output}"
    );
    dir.save("lists.csv", "Партия;№;ФИО;Выбран\nLakes;1;Reed;\nLakes;2;Rush;да\n");
    assert_eq!(certified(&dir, "out-election --lists lists.csv").1, "Oak Alder Rush");
}

#[test]
fn party_chooses_since_june_2007_and_nobody_before_may_1999() {
    for (day, expected) in [("1999-05-05", ""), ("2007-06-20", "Elm"), ("2021-01-10", "Elm"), ("2023-03-19", "Elm")] {
        let (output, names) =
            certified(setup().save("lists.csv", chosen(&["Elm"])), &IN_2004.replace("2004-09-19", day));
        assert_eq!(
            (names.as_str(), output.contains_like("@finding-list-deputies(basis=not-established)")),
            (expected, expected.is_empty()),
            "{day}"
        );
    }
}

#[test]
fn missing_list_or_provisional_count_names_no_deputies() {
    let dir = setup();
    dir.save("lists.csv", LISTS.split("Lakes").next().unwrap());
    assert!(
        certified(&dir, IN_2004)
            .0
            .contains_like("@finding-list-deputies(list=Lakes, seats=1, seats-plural=one, basis=not-given)")
    );
    assert!(!dir.stdout(&format!("certify {IN_2004} --expect stations=3 --provisional")).contains("Pine"));
}

#[test]
fn ambiguous_candidate_table_is_rejected_with_line() {
    for (from, to, line, words) in [
        ("Labour,2,Oak,\n", "", 7, "@list-position-expected(due=2)"),
        ("Unity,3", "Unity,2", 4, "@list-position-expected(due=3)"),
        ("Unity,3", "Unit,3", 4, "@party-not-on-ballot(party=Unit)"),
        ("Fir", "Ash", 4, "@candidate-listed-twice(name=Ash)"),
        ("Rush,", "Rush,yes", 10, "@list-order-decides()"),
        ("Rush,", "Rush,maybe", 10, "@hint-mark-chosen()"),
    ] {
        let output = setup().save("lists.csv", LISTS.replace(from, to)).certify_error(IN_2004, 2);
        assert!(output.contains_like(words) && output.contains(&format!("lists.csv:{line}:")), "{output}");
    }
    assert!(setup().certify_error(&format!("{IN_2004} --part North"), 2).contains_like("@no-list-seats()"));
}
