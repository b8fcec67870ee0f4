//! The ballot paper, given or as found, and what a result says of it.

use super::{CLUB, Election, LISTS, PRESIDENT, SHARES};

/// Numbered ballots, so many of each choice.
pub(super) fn ballots(votes: &[(&str, usize)]) -> String {
    let choices = votes.iter().flat_map(|(name, ballots)| std::iter::repeat_n(name, *ballots));
    let rows: Vec<String> = choices.zip(1..).map(|(name, number)| format!("{number},{name}\n")).collect();
    format!("ballot,choice\n{}", rows.concat())
}

#[test]
fn names_can_be_typed_and_against_all_need_not_be() {
    let votes = [("Ash", 6), ("Elm", 3), ("Against all", 2), ("against all", 1)];
    let election = Election::of(&["--kind=president", "--date=2022-11-20"], &ballots(&votes));
    assert_eq!(election.votes(&["--candidates=Ash, Elm,Oak", "--strict"]), "Against all 3, Ash 6, Elm 3, Oak 0");
    election.asks(&["--candidates=names.csv"], "names.csv");
    let election = Election::of(&PRESIDENT, "candidate;votes\nAsh, A.;60\nElm, E.;30\n");
    assert_eq!(election.votes(&["--candidates=Ash, A.; Elm, E."]), "Ash, A. 60, Elm, E. 30");
    election.asks(&["--candidates=Ash,Elm"], "Ash, A.=Ash");
}

#[test]
fn all_unknown_names_are_asked_about_at_once() {
    let names = ["Ash", "Elm", "Box", "Fir", "Ivy", "Oak", "Rue", "Yew", "Pine", "Teak", "Lime", "Palm"];
    let totals: Vec<String> = names.iter().zip(20..).map(|(name, votes)| format!("{name},{votes}\n")).collect();
    for table in [ballots(&names.map(|name| (name, 5))), format!("candidate,votes\n{}", totals.concat())] {
        let asked = Election::of(&PRESIDENT, &table).asks(&["--candidates=Ash,Elm"], "not in the list");
        assert_eq!(asked.matches("What is").count(), 10, "{asked}");
    }
}

#[test]
fn a_result_says_everywhere_what_it_rests_on() {
    let plain = ballots(&[("Ash", 16), ("Elm", 13)]);
    let all = "The columns were stated. Names were checked against the ballot paper. Totals were checked against";
    let none = "The columns were guessed. Names were not checked against a ballot paper. Totals were not checked";
    for (table, options, basis) in [
        (&*plain, " --candidates=Ash,Elm --expect=ballots=29", all),
        ("station,Ash,Elm\n1,7,8\n2,9,5\n", " --candidates=Ash,Elm --expect=ballots=29", all),
        (&plain.replace("ballot,choice", "No,Voted for"), "", none),
        ("Nominee,Votes received\nAsh,16\nElm,13\n", "", none),
    ] {
        let election = Election::of(&[], table);
        let checks = if basis == all { "Totals were checked" } else { "add --candidates and --expect" };
        election.says(&format!("certify a.csv --kind=president --date=2005-12-04 --out=r{options}"), checks);
        election.says("certify r-election --out=r", basis);
        election.says("protocol r --lang=en --out=protocol.html", "protocol.html");
        for file in ["protocol.html", "r/report.html", "r/findings.csv"] {
            assert!(std::fs::read_to_string(election.folder.path().join(file)).unwrap().contains(basis), "{file}");
        }
    }
}

#[test]
fn a_name_that_decides_is_doubted_unless_it_is_one_of_a_series() {
    let with = |stray| Election::of(&PRESIDENT, &ballots(&[("Maria", 20), ("Timur", 19), (stray, 1)]));
    assert_eq!(with("Mraia").answered("nearly “Maria”", &["--same", "Mraia=Maria"]), "Maria 21, Timur 19");
    with("Masha").finds(&[], "on a single ballot");
    let lists = Election::of(&LISTS, &ballots(&[("Group A", 60), ("Group B", 30), ("Group C", 10)]));
    assert_eq!(lists.votes(&[]), "Group A 60, Group B 30, Group C 10");
}

#[test]
fn a_status_that_is_called_invalid_is_not_said_to_change_nothing() {
    let election = Election::of(&PRESIDENT, "ballot,choice,flag\n1,Ash,F7\n2,Elm,\n3,Ash,\n4,Elm,\n5,Elm,\n");
    assert_eq!(
        election.votes(&["--column=status=flag", "--invalid=F7", "--strict", "--candidates=Ash,Elm"]),
        "Ash 1, Elm 3"
    );
}

#[test]
fn two_words_for_invalid_ballots_name_no_list() {
    for line in ["Blank or spoilt", "Spoilt and blank papers", "Void & blank"] {
        let table = format!(
            "List,Library,Online,Total\nRed,21,29,50\nBlue,17,13,30\n{line},4,3,7\nTotal votes cast,42,45,87\n"
        );
        Election::of(&[&SHARES[..], &["--threshold=5"]].concat(), &table).ends_in(&[], "Red wins", "Blue 30, Red 50");
    }
}

#[test]
fn a_sum_of_invalid_ballots_is_not_added_to_its_parts() {
    let rows = "Candidate,Votes\nAsh,30\nElm,20\nBlank,2\nInvalid,3\nBlank + invalid,5\n";
    let election = Election::of(&PRESIDENT, rows);
    election.asks(&[], "--skip Candidate=Blank --skip Candidate=Invalid");
    election.ends_in(
        &["--skip=Candidate=Blank", "--skip=Candidate=Invalid", "--expect=invalid=5"],
        "Ash",
        "Ash 30, Elm 20",
    );
    Election::of(&PRESIDENT, "Station,Ash,Elm,Blank,Void,Blank or void\n1,30,20,1,2,3\n2,40,25,2,3,5\n")
        .asks(&[], "sum of other lines");
}

#[test]
fn surnames_with_initials_are_offered_their_full_names() {
    Election::of(&PRESIDENT, "station,Бекенов Е.И.,Досанов Р.С.\n1,310,235\n2,301,227\n")
        .and("--candidates=list.csv", "name\nБекенов Ерлан Иванович\nДосанов Руслан Серикович\n")
        .asks(&[], "Бекенов Е.И.=Бекенов Ерлан Иванович");
}

#[test]
fn one_answer_gives_all_short_names_their_full_form() {
    let election =
        |paper| Election::of(&CLUB, "candidate,votes\nAsh A.,30\nLi V.,20\n").and("--candidates=paper.csv", paper);
    let both = ["--same", "Ash A.=Ash Ann", "--same", "Li V.=Li Vera"];
    assert_eq!(election("name\nAsh Ann\nLi Vera\n").answered("all of these", &both), "Ash Ann 30, Li Vera 20");
    let asked = election("name\nAsh Ann\nAsh Adam\nLi Vera\n").asks(&[], "=Ash Adam");
    assert!(asked.contains("=Ash Ann") && !asked.contains("all of these"), "{asked}");
}

#[test]
fn lists_go_by_the_names_on_the_paper_and_not_by_their_numbers() {
    let table = "station,list_no,party_name,votes\n7,1,Accord,64\n7,2,New Road,23\n8,1,Accord,48\n8,2,New Road,22\n";
    assert_eq!(Election::of(&LISTS, table).votes(&["--candidates=Accord,New Road"]), "Accord 112, New Road 45");
}

#[test]
fn each_office_has_the_expected_ballots() {
    let chair = "Ballot,Vote\n1,Ann Ash\n2,Bo Elm\n3,Ann Ash\n4,Bo Elm\n5,Ann Ash\n";
    let treasurer = chair.replace("Ann Ash", "Cy Oak").replace("Bo Elm", "Di Fir");
    let election = Election::of_sheets(&CLUB, &[("Chair", chair), ("Treasurer", &treasurer)])
        .and("--candidates=paper.csv", "name\nAnn Ash\nBo Elm\nCy Oak\nDi Fir\n");
    election.ends_in(&["--expect=ballots=5"], "Totals were checked", "Ann Ash 3, Bo Elm 2, Cy Oak 3, Di Fir 2");
    election.stops(&["--expect=ballots=6"], "control-figure-differs");
}
