//! Tests for files of totals that have several versions of a protocol.

use saylau_ingest::{ContestKind, CsvFile, Import, Undecided};

fn import(files: &[&str]) -> Import {
    let file = |(index, text): (usize, &&str)| CsvFile::bytes(&format!("{index}.csv"), *text);
    let import = Import::new(ContestKind::President, "1999-01-10".parse().unwrap());
    files.iter().enumerate().map(file).fold(import, Import::file)
}

fn votes(import: &Import) -> Vec<u64> {
    import.read().unwrap().outcomes().unwrap().remove(0).votes.into_iter().map(|(_, votes)| votes).collect()
}

fn questions(import: &Import) -> Vec<&'static str> {
    import.read_or_ask().unwrap_err().questions().iter().map(|question| question.check.code()).collect()
}

fn blocking_code(import: &Import) -> String {
    let Err(Undecided::Finding(finding)) = import.read().unwrap().outcomes() else { panic!("nothing blocks") };
    finding.code
}

/// Returns a wide and a long table in which station 1 has two versions, and station 2 only the earlier one.
fn tables(early: &str, late: &str) -> [String; 2] {
    [
        format!("station,version,Ash,Elm\n1,{late},55,41\n1,{early},12,41\n2,{early},33,21\n"),
        format!(
            "station,candidate,votes,version\n1,Ash,12,{early}\n1,Ash,55,{late}\n1,Elm,41,{late}\n1,Elm,41,{early}\n\
             2,Ash,33,{early}\n2,Elm,21,{early}\n"
        ),
    ]
}

#[test]
fn latest_version_counts() {
    let orders = [
        ("9", "10"),
        ("1999-01-10", "1999-01-11"),
        ("10.01.1999 9:30", "10.01.1999 21:05"),
        ("provisional", "final"),
        ("Предварительный", "Уточнённый"),
    ];
    for text in orders.into_iter().flat_map(|(early, late)| tables(early, late)) {
        let import = import(&[&text]);
        assert_eq!(votes(&import), [88, 62], "{text}");
        let count = import.read().unwrap();
        assert_eq!(count.findings().iter().filter(|finding| finding.code == "version-not-counted").count(), 1);
    }
}

#[test]
fn later_version_may_be_in_another_file() {
    let files = ["station,version,Ash,Elm\n1,1,12,41\n2,1,33,21\n", "station,version,Ash,Elm\n1,2,55,41\n"];
    assert_eq!(votes(&import(&files)), [88, 62]);
    assert_eq!(questions(&import(&[files[0], "station,Ash,Elm\n1,55,41\n"])), ["parts-overlap"]);
}

#[test]
fn total_is_compared_with_latest_versions() {
    let [wide, _] = tables("1", "2");
    assert_eq!(votes(&import(&[&format!("{wide}Total,,88,62\n")])), [88, 62]);
    assert_eq!(blocking_code(&import(&[&format!("{wide}Total,,100,103\n")])), "total-not-of-rows");
}

#[test]
fn repeated_version_blocks_count() {
    let [wide, _] = tables("1", "2");
    assert_eq!(blocking_code(&import(&[&format!("{wide}1,2,56,41\n")])), "figure-repeated");
}

#[test]
fn unclear_order_raises_question() {
    let orders = [("old", "new"), ("", "2"), ("1", "final"), ("final", "recount"), ("01/10/1999", "10/01/1999")];
    for text in orders.into_iter().flat_map(|(early, late)| tables(early, late)) {
        assert_eq!(questions(&import(&[&text])), ["reading"], "{text}");
    }
    let [wide, _] = tables("old", "new");
    assert_eq!(votes(&import(&[&wide]).option("only", "version=old")), [45, 62]);
}

#[test]
fn versions_of_ballots_raise_question() {
    assert_eq!(questions(&import(&["choice,version\nAsh,1\nElm,1\nAsh,2\n"])), ["reading"]);
}

#[test]
fn partial_version_raises_question() {
    let changes = import(&["station,version,candidate,votes\n1,1,Ash,12\n1,1,Elm,41\n1,2,Ash,2\n"]);
    assert_eq!(questions(&changes), ["figure-missing"]);
    assert_eq!(votes(&changes.option("missing", "zero")), [2, 0]);
}
