//! One odd ballot changes nothing but itself.

use crate::tally::{account, count, told};
use saylau_tally::count::Account;

const NAMES: [&str; 4] = ["Ash", "Beech", "Cole", "Dale"];

/// Twenty ballots with a mark each: 8 for Ash, 6 for Beech, 4 for Cole and 2 for Dale. The first is for Ash.
fn marks(mark: &str, none: &str, row: impl Fn(usize, String) -> String) -> String {
    let ballot = |at: usize| {
        let chosen = [0, 1, 2, 0, 3, 1, 0, 2, 1, 0][at % 10];
        row(at + 1, [0, 1, 2, 3].map(|option| if option == chosen { mark } else { none }).join(",")) + "\n"
    };
    (0..20).map(ballot).collect()
}

/// The votes in a file, and how many rows are set aside.
fn counted(before: &str, rows: &str) -> (String, usize) {
    let tally = count(&[("ballots.csv", &format!("{before}{}\n{rows}", NAMES.join(",")))]).unwrap();
    (told(&tally).join("; "), tally.loaded.set_aside.len())
}

fn all() -> (String, usize) {
    ("contest: Ash 8, Beech 6, Cole 4, Dale 2".to_owned(), 0)
}

fn all_but_one() -> (String, usize) {
    ("contest: Ash 7, Beech 6, Cole 4, Dale 2".to_owned(), 1)
}

#[test]
fn a_ballot_without_a_number_counts_like_the_others() {
    for lacking in [1, 10, 20] {
        let number = |at: usize| if at == lacking { String::new() } else { at.to_string() };
        assert_eq!(counted("Ballot,", &marks("x", "", |at, marks| format!("{},{marks}", number(at)))), all());
    }
}

#[test]
fn an_odd_mark_costs_a_candidate_one_ballot() {
    for (before, mark, none) in [("Ballot,", "x", ""), ("No.,", "X", ""), ("Ballot,", "1", "0")] {
        for odd in ["2", "maybe", "*"] {
            let row = |at, marks: String| format!("{at},{}", if at == 1 { marks.replace(mark, odd) } else { marks });
            assert_eq!(counted(before, &marks(mark, none, row)), all_but_one(), "{before} {mark} {odd}");
        }
    }
}

#[test]
fn sums_below_marks_make_no_candidate_called_x() {
    let rows = marks("X", "", |at, marks| format!("{at},{marks}")) + ",8,6,4,2\n";
    assert_eq!(counted("Ballot,", &rows).0, all().0);
}

#[test]
fn marks_need_no_number_and_no_latin_letter() {
    for mark in ["x", "х", "✓", "+"] {
        assert_eq!(counted("", &marks(mark, "", |_, marks| marks)), all(), "{mark}");
    }
    assert_eq!(counted("Station,", &marks("1", "0", |at, marks| format!("Hall {},{marks}", at / 11))), all());
}

#[test]
fn rows_may_end_with_a_separator_that_the_header_lacks() {
    assert_eq!(counted("Ballot,", &marks("x", "", |at, marks| format!("{at},{marks},"))), all());
    assert_eq!(counted("Voter,", &marks("yes", "", |at, marks| format!("{at},{marks},"))), all());
}

#[test]
fn a_station_may_be_called_total_fitness() {
    let place = |at: usize| ["Town Hall", "Total Fitness Gym"][at / 11];
    assert_eq!(counted("Ballot,Station,", &marks("x", "", |at, marks| format!("{at},{},{marks}", place(at)))), all());
    assert_eq!(counted("Station,Ballot,", &marks("1", "0", |at, marks| format!("{},{at},{marks}", place(at)))), all());
}

#[test]
fn a_first_ballot_without_its_number_is_no_header() {
    let list = "Ballot,Mayor,Clerk\n,Ash,Cole\n2,Ash,Dale\n3,Beech,Cole\n4,Ash,Cole\n5,Beech,Dale\n";
    let tally = count(&[("list.csv", list)]).unwrap();
    assert_eq!(told(&tally), ["Mayor: Ash 2, Beech 2", "Clerk: Cole 2, Dale 2"]);
    assert_eq!(tally.loaded.set_aside.iter().map(|aside| aside.place.line).collect::<Vec<_>>(), [2]);
}

#[test]
fn nobody_is_called_spoilt() {
    let list = "Ballot,Mayor,Clerk\n1,Ash,Cole\n2,spoilt,Dale\n3,Beech,Cole\n4,Ash,Cole\n5,Ash,Dale\n";
    let tally = count(&[("list.csv", list)]).unwrap();
    assert_eq!((told(&tally)[0].as_str(), account(&tally, Account::Invalid)), ("Mayor: Ash 3, Beech 1", Some(1)));
}

#[test]
fn a_header_among_ranked_ballots_is_none_of_them() {
    let header = "Ballot,Precinct,Rank 1,Rank 2\n";
    let list = format!("{header}1,A,Ash,Beech\n2,A,Beech,Ash\n{header}3,B,Ash,Beech\n");
    assert_eq!(told(&count(&[("list.csv", &list)]).unwrap()), ["Choice: Ash 2, Beech 1"]);
}

#[test]
fn a_contest_in_other_letters_is_the_same() {
    let list = |header: &str, beside: &dyn Fn(usize) -> String| {
        let row =
            |at| format!("{at},{},{},{}\n", beside(at), if at == 7 { "MAYOR" } else { "Mayor" }, NAMES[at % 3 / 2]);
        format!("Ballot,{header},Contest,Choice\n{}", (1..=30).map(row).collect::<String>())
    };
    let timed = list("Timestamp", &|at| format!("2024-05-05 08:{at:02}"));
    assert_eq!(told(&count(&[("list.csv", &timed)]).unwrap()), ["Mayor: Ash 20, Beech 10"]);
    let sealed = list("Seal", &|at| "q".repeat(at));
    assert_eq!(told(&count(&[("list.csv", &sealed)]).unwrap()), ["Mayor: Ash 20, Beech 10"]);
}

#[test]
fn a_word_within_a_name_loses_no_ballot() {
    for name in ["Chris Summe", "Ray Total", "Blank Valg", "Пустошин Олег", "Freie Wähler"] {
        let sealed = (1..=30).map(|at| format!("{at},{},Mayor,{}\n", "q".repeat(at), [name, "Ash"][at % 3 / 2]));
        let sealed = format!("Ballot,Seal,Contest,Choice\n{}", sealed.collect::<Vec<_>>().concat());
        let votes = told(&count(&[("list.csv", &sealed)]).unwrap()).concat();
        assert!(votes.contains(&format!("{name} 20")) && votes.contains("Ash 10"), "{votes}");
        let ranked =
            format!("Ballot,Station,{name},Ash,Beech\n1,A,1,2,3\n2,A,1,3,2\n3,B,2,1,3\n4,B,1,2,3\n5,B,1,2,3\n");
        assert_eq!(told(&count(&[("list.csv", &ranked)]).unwrap()), [format!("Choice: {name} 4, Ash 1")]);
    }
}

#[test]
fn an_odd_mark_far_down_makes_no_candidate_called_x() {
    let rows = (1..=3000).map(|at| format!("{at},{}\n", if at == 2990 { ",?" } else { ["x,", "x,", ",x"][at % 3] }));
    let tally = count(&[("ballots.csv", &format!("Ballot,Ash,Beech\n{}", rows.collect::<String>()))]).unwrap();
    assert_eq!((told(&tally), tally.loaded.set_aside.len()), (vec!["contest: Ash 2000, Beech 999".to_owned()], 1));
}

#[test]
fn a_header_far_down_is_no_candidate() {
    let rows =
        |from: usize| (from..from + 30_000).map(|at| format!("{at},{}\n", NAMES[at % 2])).collect::<Vec<_>>().concat();
    let text = format!("Ballot,Candidate\n{}Ballot,Candidate\n{}", rows(1), rows(30_001));
    assert_eq!(told(&count(&[("ballots.csv", &text)]).unwrap()), ["contest: Ash 30000, Beech 30000"]);
}

#[test]
fn two_stray_quotes_are_each_reported_with_their_line() {
    let text = "ballot,choice\n1,Ann\n2,\"Ben\n3,Ann\n4,\"Ann\n5,Ben\n";
    let tally = crate::tally::count(&[("ballots.csv", text)]).unwrap();
    let unclosed = tally.loaded.findings.iter().filter(|finding| finding.code == "quote-unclosed");
    assert_eq!(unclosed.map(|finding| finding.place.as_ref().unwrap().line).collect::<Vec<_>>(), [3, 5]);
    assert_eq!(crate::tally::told(&tally), ["contest: Ann 2"]);
}
