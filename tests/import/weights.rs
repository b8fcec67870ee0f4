//! Tests weighted ballots.

use super::election::{CLUB, Election, MAJORITY, RANKED};

#[test]
fn russian_and_kazakh_weight_headers_are_applied() {
    for header in ["Выбор 1,Выбор 2,Кол-во бюллетеней", "Бірінші таңдау,Екінші таңдау,Саны"]
    {
        let election = Election::with_ballots(&format!("{header}\nAsh,Birch,2\nAsh,Cedar,3\nBirch,Ash,40\n"));
        election.expect_exit(0, &["b.csv", &RANKED.join(" ")], &["@headline-elected(option=Birch)"]);
    }
    let election = Election::with_ballots("Акционер,Акция саны,Таңдау\nБек,100,Ash\nДана,100,Ash\nЕрлан,500,Birch\n");
    election.expect_exit(0, &["b.csv", &CLUB.join(" ")], &["@headline-elected(option=Birch)"]);
}

const FIRSTS: &str = "Ash 5, Elm 4, Oak 3";

#[test]
fn count_without_ranking_is_blank_ballots() {
    let sheet = "Count,Rank 1,Rank 2\n5,Ash,Elm\n2,,\n4,Elm,Oak\n3,Oak,Elm\n";
    Election::new(&RANKED, sheet).assert_outcome(&[], "Ballots 14", FIRSTS);
}

#[test]
fn grouped_ballots_use_their_counts() {
    for header in ["precinct,vote,count", "region,choice,n", "station,candidate,0", "участок,кандидат,количество"]
    {
        let table = format!("{header}\nNorth,Ash,50\nNorth,Elm,130.0\nSouth,Ash,40\nSouth,Elm,90\n");
        assert_eq!(Election::new(&MAJORITY, &table).votes(&[]), "Ash 90, Elm 220", "{header}");
    }
    let table = "a,b,c\nNorth,Ash,50\nNorth,Elm,130\nSouth,Ash,40\nSouth,Elm,90\n";
    assert_eq!(
        Election::new(&MAJORITY, table).votes(&["--column=station=a", "--column=choice=b", "--column=count=c"]),
        "Ash 90, Elm 220"
    );
}
