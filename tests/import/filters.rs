//! Tests commas in the values of `--only` and `--skip`.

use super::election::{CLUB, Election, numbered};
use crate::program::saylau_in;

fn towns() -> String {
    numbered("town,choice", &[(3, "\"Oral, North\",Ash"), (5, "Oral,Elm"), (1, "North,Oak"), (2, "Aktobe,Fir")])
}

#[test]
fn whole_cell_is_one_value() {
    let election = Election::new(&CLUB, &towns());
    for (filter, votes) in [
        ("--only=town=Oral, North", "Ash 3"),
        ("--only=town=oral, north", "Ash 3"),
        ("--only=town=\"Oral, North\"", "Ash 3"),
        ("--skip=town=Oral, North", "Elm 5, Fir 2, Oak 1"),
        ("--only=town=Oral, North,Aktobe", "Ash 3, Fir 2"),
        ("--only=town=Oral,North", "Elm 5, Oak 1"),
        ("--only=town=Oral, Aktobe", "Elm 5, Fir 2"),
    ] {
        assert_eq!(election.certify(&[filter]).votes, votes, "{filter}");
    }
}

#[test]
fn whole_cell_is_found_in_any_file_and_row() {
    let totals = [
        ("a.csv", "station,Ash,Elm\nOral,11,52\nAktobe,24,13\n"),
        ("b.csv", "station,Ash,Elm\n\"Oral, North\",91,17\nShu,3,4\n"),
    ];
    assert_eq!(Election::from_files(&CLUB, &totals).certify(&["--skip=station=Oral, North"]).votes, "Ash 38, Elm 69");

    let long = numbered("town,choice", &[(40_000, "Oral,Elm"), (3, "\"Oral, North\",Ash")]);
    assert_eq!(Election::new(&CLUB, &long).certify(&["--skip=town=Oral, North"]).votes, "Elm 40000");
}

#[test]
fn file_name_with_a_comma_is_one_value() {
    let files = [("a.csv", "station,Ash,Elm\n1,11,52\n"), ("a, b.csv", "station,Ash,Elm\n2,91,17\n")];
    assert_eq!(Election::from_files(&CLUB, &files).certify(&["--skip=file=a, b.csv"]).votes, "Ash 11, Elm 52");
}

#[test]
fn whole_value_stays_whole_for_a_late_file() {
    let first = "station,town,choice\n1,\"Oral, North\",Elm\n1,Shu,Ash\n1,Shu,Ash\n1,Shu,Elm\n";
    let late = "station,town,choice\n2,Oral,Elm\n2,Oral,Elm\n2,Shu,Elm\n2,Shu,Ash\n";
    let election = Election::with_files(&[("a.csv", first), ("b.csv", late)]);
    let run =
        saylau_in(&election.folder, ["certify", "a.csv", "--skip=town=Oral, North", "--out=o"].iter().chain(&CLUB));
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    election.assert_prints("tally o-election b.csv", "@headline-elected(option=Elm)");
}
