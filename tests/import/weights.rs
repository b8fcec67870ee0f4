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
    election.expect_exit(
        0,
        &["b.csv", &CLUB.join(" "), "--confirm weights-reveal"],
        &["@headline-elected(option=Birch)"],
    );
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

#[test]
fn weight_past_a_limit_names_the_limit_and_its_line() {
    for (weight, finding) in [
        ("70.30000000000001", "@finding-weight-too-precise(cell=70.30000000000001, limit=6)"),
        ("1e-07", "@finding-weight-too-precise(cell=1e-07, limit=6)"),
        ("109951162777.6", "@finding-weight-too-large(cell=109951162777.6, limit=109951162777.5)"),
    ] {
        for (votes, rule) in [("choice", &CLUB[..]), ("Rank 1", &RANKED[..])] {
            let ballots = format!("ballot,weight,{votes}\n1,38.4,Ash\n2,{weight},Birch\n3,52.1,Ash\n4,30.5,Birch\n");
            Election::with_ballots(&ballots).expect_exit(3, &["b.csv", &rule.join(" ")], &["b.csv:3", finding]);
        }
    }
}

#[test]
fn sum_of_weights_past_the_limit_names_the_file() {
    // 8,192 weights of 2^40 - 1 add up to just below 2^53.
    let election = |ballots: usize| {
        let rows = (1..=ballots).map(|at| format!("{at},1099511627.775,{}\n", ["Birch", "Ash", "Ash"][at % 3]));
        Election::with_ballots(&("ballot,weight,choice\n".to_owned() + &rows.collect::<Vec<_>>().concat()))
    };
    election(8192).expect_exit(0, &["b.csv", &CLUB.join(" ")], &["@headline-elected(option=Ash)"]);
    let said = ["b.csv", "@weights-sum-too-large(limit=9007199254740.991)", "@hint-smaller-weights()"];
    election(8193).expect_exit(2, &["b.csv", &CLUB.join(" ")], &said);
}
