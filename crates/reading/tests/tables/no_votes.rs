//! Tables that look like results and hold no votes. None of them may be counted.

use crate::objections::{asks, name, table};
use crate::{is, leaders, results};

/// A deterministic figure between `least` and twice that, which varies from row to row.
pub(crate) fn about(least: u64, row: u64, column: u64) -> u64 {
    least + (row * row * (7 + 6 * column) + row * 131 + column * 57) % least
}

#[test]
fn what_is_never_more_than_the_other_may_be_a_part_of_it() {
    let row = |at| format!("{},{},{}", name(at), about(300, at, 1), about(700, at, 2));
    asks(&table("Precinct,bc,rv", 40, row), "“bc” is never more than “rv”");
    // Somebody may be ahead everywhere.
    assert!(results("results.csv", &table("Участок,Косанов,Токаев", 40, row)).is_ok());
    let turnout = |at| {
        format!(
            "{},{}.{}",
            row(at),
            100 * about(300, at, 1) / about(700, at, 2),
            1000 * about(300, at, 1) / about(700, at, 2) % 10
        )
    };
    asks(&table("Precinct,Pleidleiswyr,Etholwyr,Canran", 40, turnout), "“Pleidleiswyr” is never more than “Etholwyr”");
}

#[test]
fn voters_by_age_or_by_service_are_nobody() {
    let row = |at| {
        let [a, b, c] = [1, 2, 3].map(|column| about(400, at, column));
        format!("{},{a},{b},{c},{}", name(at), a + b + c)
    };
    asks(&table("Polling district,18 - 29,30 - 49,50 - 99,Total", 12, row), "don't look like names");
    asks(&table("Polling district,Police,Army,Abroad,All postal voters abroad", 12, row), "groups of voters");
    assert!(results("results.csv", &table("Polling district,Alder,Birch,Cedar,Total", 12, row)).is_ok());
}

#[test]
fn ballots_by_post_and_in_person_are_nobody() {
    let row = |at| format!("{},{},{},{}", name(at), about(400, at, 1), about(380, at, 2), about(3, at, 3));
    asks(&table("Ward,verified_ballot_hall,verified_ballot_mailed,vacancies", 12, row), "don't look like names");
}

#[test]
fn a_few_of_many_voters_are_no_result() {
    let row = |at| {
        let (a, b) = (about(9, at, 1), about(8, at, 2));
        format!("{},{},{a},{b},{}", name(at), about(6000, at, 3), a + b)
    };
    asks(&table("Ward,Electorate,Came back,Went home,Turned away", 20, row), "far less than “Electorate”");
}

#[test]
fn the_many_sums_of_a_census_are_no_protocol() {
    let row = |at| {
        let groups = (0..7).map(|group| {
            let (a, b) = (about(500, at, 2 * group), about(450, at, 2 * group + 1));
            // The first sum is a part of a larger one, as valid ballots are.
            let more = if group == 0 { format!(",{},{}", at + 9, a + b + at + 9) } else { String::new() };
            format!(",{a},{b},{}{more}", a + b)
        });
        name(at) + &groups.collect::<String>()
    };
    let others = (1..7).map(|group| [",", &name(group), ",", &name(group + 10), ",", &name(group + 20)].concat());
    let header = format!("Town,Rented,Owned,Occupied,Vacant,Homes{}", others.collect::<String>());
    asks(&table(&header, 30, row), "no header says what it is");
}

#[test]
fn answers_to_numbered_questions_are_not_added_up() {
    let questions = (1..=12).map(|number| format!("q{number}")).collect::<Vec<_>>().join(",");
    let answers = |at| (1..=12).map(|number| (about(5, at, number) - 4).to_string()).collect::<Vec<_>>().join(",");
    let text = table(&format!("candidate,{questions}"), 30, |at| format!("{},{}", name(at), answers(at)));
    assert!(results("election.csv", &text).is_err());
}

#[test]
fn averages_and_percentages_are_no_votes() {
    let row = |at| format!("{},{}", name(at), about(9000, at, 1));
    assert!(results("results.csv", &table("parti,voix_moyenne", 8, row)).is_err());
    assert!(results("election.csv", &table("candidate,percent_complete", 8, row)).is_err());
}

#[test]
fn what_is_the_same_for_all_choices_is_nobodys_votes() {
    let row = |at: u64| format!("{},{},{}", name(at / 3), name(100 + at % 3), about(300, at / 3, 1));
    asks(&table("Code,Party,Valid votes", 30, row), "the same for all choices");
}

#[test]
fn a_row_with_invalid_ballots_of_its_own_is_a_place() {
    let row = |at| format!("{},{},{},{}", name(100 + at / 5), name(at), about(20, at, 1), about(900, at, 2));
    assert!(results("results.csv", &table("Province,Name,Invalid votes,Valid votes", 20, row)).is_err());
}

#[test]
fn who_stands_where_is_no_list_of_ballots() {
    let row = |at: u64| format!("{},{}", name(at / 3), name(100 + at % 3));
    assert!(results("results.csv", &table("County,Candidate", 30, row)).is_err());
    let ballot = |at: u64| format!("{},{}", name(at / 10), name(100 + at % 4 % 3));
    is(&leaders(&table("County,Candidate", 30, ballot)), &[("", &name(100), 15)]);
}

#[test]
fn a_remark_of_yes_and_no_answers_no_question() {
    let row = |at: u64| {
        let seats = if at % 4 == 3 { "No" } else { "Yes" };
        format!("{},{},{seats},{}", name(at / 4), name(100 + at % 4), about(900, at, 1))
    };
    let found = results("results.csv", &table("Town,Alpha,Gets seats,Votes", 24, row)).unwrap_or_default();
    assert!(found.values().flatten().all(|(name, _)| name != "Yes"), "{found:?}");
}

#[test]
fn men_women_and_observers_are_nobody() {
    let row = |at| format!("{},{},{},{}", at + 1, about(300, at, 1), about(320, at, 2), about(5, at, 3));
    assert!(results("results.csv", &table("№ участка,Мужчины,Женщины,Наблюдателей", 8, row)).is_err());
    let found = results("results.csv", &table("Precinct,Alder,Birch,Observers", 8, row)).expect("all is said");
    assert_eq!(found[""].len(), 2);
}

#[test]
fn true_and_false_are_nobody() {
    let row = |at| {
        format!(
            "{},{},{},{},{}",
            name(at),
            ["True", "False"][usize::from(at % 3 == 0)],
            about(900, at, 1),
            ["False", "True"][usize::from(at % 3 == 0)],
            about(800, at, 2)
        )
    };
    asks(
        &table("Town,Democrat Incumbent,Democrat Votes,Republican Incumbent,Republican Votes", 12, row),
        "don't look like names",
    );
}
