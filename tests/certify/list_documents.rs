//! Tests what the headline and the protocol say about party lists.

use saylau_testing::assert_in_order;

use super::{Workdir, assert_says, english_text};

const RULE: &str = "--rule party-list --method d-hondt --threshold 5 --date 2020-01-01 --out out";

#[test]
fn list_over_the_threshold_may_win_no_seat() {
    let dir = Workdir::new();
    for small in [500, 510] {
        dir.save("lists.csv", format!("party,votes\nA,6000\nB,{}\nC,{small}\n", 4000 - small));
        assert_says(dir.stdout(&format!("certify lists.csv --seats 5 {RULE}")), "C @then-in-without-seat()");
        dir.remove_result();
    }
    assert_says(dir.stdout(&format!("certify lists.csv --seats 50 {RULE}")), "C @then-in(votes=10)");
}

#[test]
fn protocol_has_the_national_votes_of_lists_in_many_districts() {
    let dir = Workdir::new();
    let rows =
        (1..=11).flat_map(|district| [format!("{district},3,A,{}", 100 + district), format!("{district},3,B,60")]);
    dir.save("lists.csv", format!("constituency,seats,party,votes\n{}\n", rows.collect::<Vec<_>>().join("\n")));
    dir.stdout(&format!("certify lists.csv {RULE}"));
    dir.stdout("protocol out --lang en --out protocol.html");
    let totals =
        ["@all-constituencies()", "A 1,166 ", "22 (twenty-two)", "B 660 ", "11 (eleven)", "@protocol-signatures()"];
    assert_in_order(&english_text(&dir.read("protocol.html")), &totals);
}
