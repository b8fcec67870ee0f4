//! The reading options that an added file takes over from its election.

use saylau_testing::Like;

use super::Workdir;

const RULE: &str = "--rule plurality --seats 1 --date 2024-06-09 --no-merge-small";

/// Returns the names and votes in the `outcome.csv` of `result`, in alphabetical order.
fn votes(dir: &Workdir, result: &str) -> Vec<String> {
    let table = dir.read(&format!("{result}/outcome.csv"));
    let row = |line: &str| {
        let cells: Vec<&str> = line.split(',').collect();
        format!("{} {}", cells[3], cells[5])
    };
    let mut rows: Vec<String> = table.lines().skip(1).map(row).collect();
    rows.sort();
    rows
}

#[test]
fn late_file_is_counted_as_if_given_at_once() {
    let ballots = |first: u64, station: u64, header: &str, rows: &[&str]| {
        let rows = rows.iter().zip(first..).map(|(row, number)| format!("{number},{station},{row}\n"));
        format!("ballot,station,{header}\n{}", rows.collect::<Vec<_>>().concat())
    };
    let pair = |header, early: &[&str], late: &[&str]| [ballots(1, 1, header, early), ballots(100, 2, header, late)];
    let members = ["Ash,member", "Ash,member", "Elm,member", "Elm,guest"];
    let cases = [
        ("--skip kind=guest", pair("choice,kind", &members, &["Elm,guest", "Elm,guest", "Ash,member", "Elm,member"])),
        ("--skip 4=guest", pair("choice,kind", &members, &["Ash,member", "Elm,member"])),
        ("--only kind=member", pair("choice,kind", &members, &["Elm,visitor", "Ash,member", "Elm,member"])),
        ("--invalid Yellow", pair("choice", &["Ash", "Ash", "Elm", "Yellow"], &["Yellow", "Yellow", "Ash", "Elm"])),
        ("--same Oak=Ash", pair("choice", &["Ash", "Oak", "Elm"], &["Oak", "Oak", "Elm"])),
        ("--same Oak=Ash", pair("choice", &["Ash", "Oak", "Ash", "Elm"], &["Elm"])),
        (
            "--skip kind=guest --invalid Yellow",
            pair(
                "choice,kind,weight",
                &["Ash,member,2.25", "Elm,member,1.5", "Yellow,member,1", "Elm,guest,9"],
                &["Elm,guest,7", "Yellow,member,8", "Ash,member,2", "Elm,member,1"],
            ),
        ),
        (
            "--column none=Fir",
            ["station,Ash,Elm,Fir\n1,19,5,7\n", "station,Ash,Elm,Fir\n2,6,5,30\n"].map(str::to_owned),
        ),
        // The headers differ.
        (
            "--invalid Yellow",
            ["station,Ash,Elm,Yellow\n1,19,5,7\n", "station,Yellow,Elm,Ash\n2,30,5,6\n"].map(str::to_owned),
        ),
        ("--invalid Yellow", ["station,Ash,Elm,Yellow\n1,19,5,7\n", "station,Elm,Ash\n2,5,6\n"].map(str::to_owned)),
    ];
    for (options, [early, late]) in cases {
        let dir = Workdir::new();
        dir.save("early.csv", early).save("late.csv", late);
        dir.stdout(&format!("certify early.csv late.csv {RULE} {options} --provisional --out once"));
        dir.stdout(&format!("certify early.csv {RULE} {options} --out first"));
        dir.stdout("certify first-election late.csv --no-merge-small --provisional --out later");
        assert_eq!(votes(&dir, "later"), votes(&dir, "once"), "{options}");
        dir.stdout("verify later --inputs first-election");
    }
}

#[test]
fn option_of_a_late_file_prevails_and_is_not_passed_on() {
    let dir = Workdir::new();
    let table = |station| {
        format!(
            "station,candidate,votes,kind\n{station},Ash,30,member\n{station},Elm,20,member\n{station},Fir,10,guest\n"
        )
    };
    dir.save("1.csv", table(1))
        .save("2.csv", table(2).replace("Fir", "Oak").replace("guest", "test"))
        .save("3.csv", table(3));
    dir.stdout(&format!("certify 1.csv {RULE} --skip kind=guest --out first"));
    dir.stdout("certify first-election 2.csv --skip kind=test --out second");
    dir.stdout("certify first-election 3.csv --out third");
    assert_eq!(votes(&dir, "third"), ["Ash 90", "Elm 60"]);
}

#[test]
fn runoff_is_read_like_its_first_round() {
    let dir = Workdir::new();
    dir.save("first.csv", "station,candidate,votes,kind\n1,Ash,40,real\n1,Elm,35,real\n1,Oak,25,real\n0,Oak,90,test\n");
    dir.save("second.csv", "station,candidate,votes,kind\n1,Ash,52,real\n1,Elm,48,real\n0,Ash,0,test\n0,Elm,90,test\n");
    dir.stdout("certify first.csv --kind president --date 2005-12-04 --skip kind=test --out first");
    let output = dir.stdout("certify first-election --second-round second.csv --second-date 2005-12-18 --out final");
    assert!(output.contains_like("@headline-president(option=Ash)"), "{output}");
}

#[test]
fn other_constituency_is_not_added_unasked() {
    let dir = Workdir::new();
    let table = |place, station| {
        format!("constituency,station,candidate,votes\n{place},{station},Ash,30\n{place},{station},Elm,20\n")
    };
    dir.save("early.csv", table(1, 101)).save("same.csv", table(1, 102)).save("other.csv", table(2, 201));
    dir.stdout(&format!("certify early.csv {RULE} --out first"));
    dir.stdout("certify first-election same.csv --out second");
    assert!(dir.certify_error("first-election other.csv", 2).contains_like("@ask-other-constituency(known=1)"));
    dir.stdout("certify first-election other.csv --column place=constituency --out third");
    assert_eq!(votes(&dir, "third"), ["Ash 90", "Elm 60"]);
}

#[test]
fn runoff_does_not_get_the_filter_that_selected_the_first_round() {
    let (dir, header) = (Workdir::new(), "round,station,candidate,votes\n");
    dir.save("first.csv", format!("{header}1,1,Ash,40\n1,1,Elm,35\n1,1,Oak,25\n"));
    dir.save("second.csv", format!("{header}2,1,Ash,52\n2,1,Elm,48\n"));
    dir.stdout("certify first.csv --kind president --date 2005-12-04 --only round=1 --out first");
    let output = dir.stdout("certify first-election --second-round second.csv --second-date 2005-12-18 --out final");
    assert!(output.contains_like("@headline-president(option=Ash)"), "{output}");
}
