//! Ranked ballots keep their places and rounds.

use super::election::{Election, RANKED, numbered};

#[test]
fn constituencies_and_ballot_numbers_are_kept() {
    let north = "N,1,Ash,Birch,8\nN,2,Birch,Ash,6\nN,2,Cedar,Birch,3\n";
    let south = "S,3,Ash,Birch,5\nS,3,Birch,,4\nS,4,Elm,Ash,2\n";
    for (header, option) in [("constituency,station", "b.csv"), ("zone,station", "b.csv --column constituency=1")] {
        let election = Election::with_ballots(&format!("{header},Rank 1,Rank 2,Count\n{north}{south}"));
        election.expect_exit(
            0,
            &[option, &RANKED.join(" ")],
            &["N 17 0 @headline-elected(option=Birch)", "S 11 0 @headline-elected(option=Ash)"],
        );
    }
    for header in ["ballot,station", "Ballot No,Precinct"] {
        let rows = "1,1,Ash,Birch\n2,1,Ash,Birch\n3,2,Birch,Ash\n3,2,Birch,Ash\n";
        Election::with_ballots(&format!("{header},Rank 1,Rank 2\n{rows}")).expect_exit(
            3,
            &["b.csv", &RANKED.join(" ")],
            &["ballot-repeated"],
        );
    }
}

#[test]
fn rounds_are_not_summed() {
    let rows = numbered("Round,Rank 1,Rank 2", &[(5, "1,Ash,Birch"), (1, "2,Ash,Birch"), (2, "2,Birch,Ash")]);
    for words in ["b.csv", "b.csv --column round=2"] {
        let election = Election::with_ballots(&rows);
        let answers = election.suggested_options(&[words, &RANKED.join(" ")], &["[rounds]"]);
        election.expect_exit(
            0,
            &[words, &RANKED.join(" "), &answers[0].replace(['\'', '"'], "")],
            &[
                "@headline-office(options=Ash, options-plural=one)",
                "@headline-office(options=Birch, options-plural=one)",
            ],
        );
    }
}

#[test]
fn typo_at_later_rank_is_a_question() {
    let rows = numbered("Rank 1,Rank 2", &[(4, "Ann Ash,"), (3, "Ben Birch,"), (2, "Cy Cedar,Ben Brich")]);
    Election::with_ballots(&rows).suggested_options(&["b.csv", &RANKED.join(" ")], &["Ben Brich=Ben Birch"]);
}

#[test]
fn nan_is_no_choice() {
    let single = "ballot,choice\n1,1.0\n2,2.0\n3,2.0\n4,NaN\n5,NaN\n6,NaN\n";
    let ranked = "ballot,Rank 1,Rank 2\n1,1.0,NaN\n2,2.0,1.0\n3,2.0,NaN\n4,NaN,NaN\n5,NaN,NaN\n6,NaN,NaN\n";
    for (rule, ballots) in [(&super::election::CLUB[..], single), (&RANKED[..], ranked)] {
        let elected = ["@headline-elected(option=2.0)"];
        Election::with_ballots(ballots).expect_exit(0, &["b.csv", &rule.join(" ")], &elected);
    }
}
