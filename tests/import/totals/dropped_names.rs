//! A word list never removes a winner silently.

use super::{CLUB, Election};

/// Totals that `name` leads, in the long and in the wide layout.
fn layouts(name: &str) -> [String; 2] {
    [
        format!("station,candidate,votes\n1,Fir,150\n1,{name},240\n1,Yew,80\n2,Fir,131\n2,{name},305\n2,Yew,172\n"),
        format!("station,registered,Fir,{name},Yew,invalid\n1,880,150,240,80,6\n2,940,131,305,172,8\n"),
    ]
}

#[test]
fn a_leader_whose_name_is_a_word_is_counted_or_named() {
    for name in ["Page", "Blanco"] {
        for table in layouts(name) {
            let election = Election::of(&CLUB, &table);
            let said = election.certify(&[]).run.said();
            let is_named = said.contains(&format!("“{name}” is not counted")) && said.contains("--candidates");
            assert!(is_named || said.contains(&format!("{name} is elected")), "{said}");
            assert!(election.votes(&[&format!("--candidates=Fir,Yew,{name}")]).contains(&format!("{name} 545")));
        }
    }
}

#[test]
fn names_that_the_valid_ballots_include_are_counted_in_silence() {
    let table = "station,candidate,votes,valid\n1,Fir,150,470\n1,Page,240,470\n1,Early,80,470\n\
                 2,Fir,131,608\n2,Page,305,608\n2,Early,172,608\n";
    let said = Election::of(&CLUB, table).certify(&[]).run.said();
    assert!(said.contains("Page is elected") && !said.contains("warning"), "{said}");
}

#[test]
fn a_name_that_the_total_includes_is_counted() {
    let election = Election::of(&CLUB, "candidate,votes\nFir,150\nPage,240\nYew,80\nTotal,470\n");
    election.ends_in(&[], "Page is elected", "Fir 150, Page 240, Yew 80");
}

#[test]
fn a_leader_on_ballots_is_not_spoilt_silently() {
    let election = Election::of(&CLUB, "ballot,choice\n1,Blank\n2,Fir\n3,Blank\n4,Fir\n5,Blank\n6,Yew\n");
    election.finds(&[], "“Blank” is not counted as votes");
    assert_eq!(election.votes(&["--candidates=Fir,Yew,Blank"]), "Blank 3, Fir 2, Yew 1");
}

#[test]
fn a_party_with_a_share_is_not_spoilt_silently() {
    let table = "Constituency,Party,Votes,Share\nAlder,Dawn,2750,55.00%\nAlder,Dusk,2150,43.00%\nAlder,No vote,100,2.00%\n\
                 Birch,Dawn,1600,40.00%\nBirch,Dusk,2100,52.50%\nBirch,Noon,300,7.50%\n\
                 Cedar,Dawn,3300,55.00%\nCedar,Dusk,2220,37.00%\nCedar,Noon,480,8.00%\n";
    let said = Election::of(&[], table).says(&format!("tally a.csv {}", CLUB.join(" ")), "");
    assert!(said.lines().any(|line| line.starts_with("warning") && line.contains("“No vote”")), "{said}");
}
