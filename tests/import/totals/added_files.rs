//! Files with different layouts, each read alone and then added up.

use super::blocks::QUESTION;
use super::names::ballots;
use super::unlike_files::{hall, totals, two};
use super::{Election, MAJORITY, PRESIDENT};

const ADD: [&str; 2] = ["--column", "station=file"];

/// Two choices with their votes, as different tellers keep them.
fn layouts([one, other]: [&str; 2], [own, theirs]: [u8; 2]) -> [String; 5] {
    let rows = [(one, own.into()), (other, theirs.into())];
    [
        ballots("Choice", &rows),
        ballots("What do you choose for next year?", &rows),
        ballots(&format!("{one},{other}"), &[("x,", own.into()), (",x", theirs.into())]),
        format!("Choice,Votes\n{one},{own}\n{other},{theirs}\n"),
        format!("Station,{other},{one}\n{own},{theirs},{own}\n"),
    ]
}

#[test]
fn any_two_layouts_are_added_up() {
    let (people, sums) = (["Ann Ash", "Bo Elm"], ["Ann Ash 19, Bo Elm 26", "No 26, Yes 19", "за 19, против 26"]);
    for (kind, first, second) in [(&MAJORITY, people, people), (&QUESTION, ["Yes", "No"], ["за", "против"])] {
        for (at, north) in layouts(first, [14, 9]).iter().enumerate() {
            for south in &layouts(second, [5, 17])[at + 1..] {
                let votes = two(kind, north, south).certify(&ADD).votes;

                assert!(sums.contains(&votes.as_str()), "{votes}\n{north}\n{south}");
            }
        }
    }
}

#[test]
fn the_stored_election_counts_the_originals() {
    let election = two(&MAJORITY, &hall(), &totals(5, 17));
    let command = "certify north.csv south.csv --rule majority --date 2024-05-01 --column station=file --out result";
    election.says(command, "Elm is elected");
    election.says("certify result-election --out again", "Elm is elected");
    assert_eq!(election.run("verify result --inputs result-election").code, Some(0));

    let path = election.folder.path().join("result-election/election.toml");
    let stored = std::fs::read_to_string(&path).unwrap();
    std::fs::copy(election.folder.path().join("south.csv"), path.with_file_name("north/south.csv")).unwrap();
    for (old, new) in [("beside_ballots = true", ""), ("south/south.csv", "north/south.csv")] {
        std::fs::write(&path, stored.replace(old, new)).unwrap();
        assert!(
            election.run("certify result-election --out changed").stderr.contains("from protocols and from ballots"),
            "{old}"
        );
    }
}

#[test]
fn motions_are_matched_by_their_numbers_or_asked_about() {
    let north = ballots("Question 1,Question 2", &[("Yes,No", 14), ("No,No", 6), ("No,Yes", 3)]);
    let south = |first: &str| format!("Motion,For,Against,Abstain\nВопрос 2,30,1,2\n{first},5,17,11\n");
    let said = two(&QUESTION, &north, &south("Вопрос 1")).certify(&ADD).run.stdout;
    assert!(said.contains("“Question 1” is not adopted") && said.contains("“Question 2” is adopted"), "{said}");
    let worded = two(&QUESTION, &north, &south("Budget"));
    worded.asks(&ADD, "Are “Question 1” and “Budget” one vote?");
    assert_eq!(worded.certify(&[&ADD[..], &["--same", "Budget=Question 1"]].concat()).votes, "No 47, Yes 52");
}

#[test]
fn other_forms_of_the_names_are_asked_about_at_once() {
    let election = two(&MAJORITY, &hall(), "Candidate,Votes\nAnn Ash,5\nBo Elm,17\nCy Fir,1\n");
    election.asks(&ADD, "Are these the same people");
    let same = ["--same", "Ash=Ann Ash", "--same", "Elm=Bo Elm"];
    assert_eq!(election.certify(&[&ADD[..], &same].concat()).votes, "Ann Ash 19, Bo Elm 26, Cy Fir 1");
    let boxes = two(&PRESIDENT, &hall(), &ballots("Choice", &[("Ann Ash", 5), ("Bo Elm", 17)]));
    boxes.asks(&[], "they are the same people");
}

#[test]
fn a_summary_is_not_added_to_its_parts() {
    let parts = || two(&MAJORITY, &hall(), &totals(5, 17));
    assert_eq!(parts().and("summary.csv", &totals(19, 26)).certify(&ADD).votes, "Ash 19, Elm 26");
    parts().and("all.csv", &totals(19, 25)).stops(&ADD, "all.csv");
    assert_eq!(two(&MAJORITY, &hall(), &totals(14, 9)).votes(&ADD), "Ash 14, Elm 9");
    two(&MAJORITY, &hall(), &totals(14, 8)).stops(&ADD, "the file to check with says 8");
}

#[test]
fn a_station_or_a_voter_in_two_files_is_a_question() {
    let table = Election::of(&PRESIDENT, "Station,Ash,Elm\n1,60,40\n2,31,75\n");
    table.and("station 2.csv", &totals(33, 70)).asks(&ADD, "both have station 2");
    let roll = "Name,Vote\nAnn Ash,Yes\nBo Elm,No\nCy Fir,Yes\nDi Oak,Yes\nEd Yew,No\nJo Bay,Yes\n";
    let form = "Member,Approve the budget?\nFir Cy,No\nAl Box,No\nMo Fig,Yes\nLu Ivy,No\nVi Gum,No\nPat May,Yes\n";
    two(&QUESTION, roll, form).asks(&ADD, "both have a ballot of “Cy Fir”");
}

#[test]
fn a_figure_that_stops_one_file_stops_the_sum() {
    two(&MAJORITY, &hall(), "Station,Ash,Elm\n1,60,4O\n2,31,75\n3,20,11\n").stops(&ADD, "4O");
}

#[test]
fn ballots_and_totals_may_be_different_votes() {
    let election = two(&MAJORITY, &hall(), "Candidate,Votes\nFir,5\nOak,17\n");
    election.stops(&[], "--column contest=file");
    assert_eq!(election.votes(&["--column", "contest=file"]), "Ash 14, Elm 9, Fir 5, Oak 17");
}

#[test]
fn a_position_goes_to_the_file_that_needs_it() {
    let election = two(&MAJORITY, &totals(14, 9), "Count,Name\n5,Ash\n17,Elm\n");
    election.asks(&[], "would change the outcome");
    let columns = ["--column", "choice=2", "--column", "votes=1"];
    assert_eq!(election.votes(&[&ADD[..], &columns].concat()), "Ash 19, Elm 26");
}

fn form(header: &str, rows: &[(&str, usize)]) -> String {
    let choices = rows.iter().flat_map(|(choice, times)| std::iter::repeat_n(choice, *times));
    let rows = choices.enumerate().map(|(at, choice)| format!("m{at}@example.org,{choice}\n"));
    [format!("Email,{header}\n")].into_iter().chain(rows).collect()
}

fn online() -> String {
    form("Vote", &[("Ash", 5), ("Elm", 17)])
}

fn warns(election: &Election, options: &[&str], text: &str) {
    let findings = election.certify(options).findings;
    assert!(findings.lines().any(|line| line.contains(",warning,") && line.contains(text)), "{findings}");
}

#[test]
fn a_protocol_that_differs_from_its_ballots_is_not_added_to_them() {
    for (ballots, protocol) in [
        ("ballots.csv", "protocol.csv"),
        ("hall ballots.csv", "hall protocol.csv"),
        ("урна 1.csv", "Протокол 2024.csv"),
    ] {
        let election = Election::of_files(&MAJORITY, &[(ballots, &hall()), (protocol, &totals(25, 30))]);
        election.stops(&ADD, "check-differs");
    }
}

#[test]
fn totals_that_already_have_a_file_are_not_added_to_it() {
    for table in
        ["Candidate,Hall,Online,Total\nAsh,30,5,35\nElm,20,16,36\n", "Station,Ash,Elm\nHall,30,20\nOnline,5,16\n"]
    {
        for name in ["online.csv", "responses.csv"] {
            Election::of_files(&MAJORITY, &[("count.csv", table), (name, &online())]).stops(&ADD, "count.csv");
        }
    }
}

#[test]
fn a_recount_or_a_copy_is_not_added() {
    let parts = |first: &str| Election::of_files(&MAJORITY, &[("hall.csv", first), ("online.csv", &online())]);
    let recounted = parts(&totals(30, 20)).and("hall recount.csv", &totals(29, 21));
    recounted.asks(&ADD, "both have station hall");
    assert_eq!(recounted.votes(&[&ADD[..], &["--skip", "file=hall.csv"]].concat()), "Ash 34, Elm 38");
    let paper = ballots("Choice", &[("Ash", 30), ("Elm", 20)]);
    parts(&paper).and("hall (1).csv", &paper).asks(&ADD, "repeat the votes");
}

#[test]
fn files_that_speak_of_different_votes_get_a_warning() {
    let motion = form("Sell the building?", &[("Yes", 5), ("No", 17)]);
    let chair = form("Chair", &[("Ash", 5), ("Elm", 17)]);
    let first = ballots("Round,Choice", &[("1,Ash", 5), ("1,Elm", 17)]);
    for election in [
        two(&QUESTION, "Approve the budget\n\nAnswer,Votes\nYes,30\nNo,20\n", &motion),
        Election::of_files(&MAJORITY, &[("treasurer.csv", &totals(30, 20)), ("online.csv", &chair)]),
        two(&MAJORITY, "Round,Candidate,Votes\n2,Ash,30\n2,Elm,20\n", &first),
    ] {
        warns(&election, &ADD, "if they are different votes");
    }
}

#[test]
fn a_repeated_answer_is_dropped_beside_totals() {
    let election = two(&MAJORITY, &totals(30, 20), &(online() + "m0@example.org,Elm\n"));
    assert_eq!(election.certify(&[&ADD[..], &["--keep", "last"]].concat()).votes, "Ash 34, Elm 38");
}

#[test]
fn a_voter_who_is_named_in_two_ways_gets_a_warning() {
    let paper = "Name,Choice\nAnn Bay,Ash\nBo Box,Elm\nCy Fir,Ash\nDi Oak,Ash\nEd Yew,Elm\n";
    let web = "Name,Email,Vote\nCy Fir,cy@example.org,Elm\nMo Fig,mo@example.org,Elm\nLu Ivy,lu@example.org,Ash\nVi Gum,vi@example.org,Elm\n";
    warns(&two(&MAJORITY, paper, web), &[], "share voters");
}

#[test]
fn totals_are_added_to_ballots_with_a_warning_unless_the_names_tell_them_apart() {
    let beside = |name, table: &str| Election::of_files(&MAJORITY, &[(name, table), ("online.csv", &online())]);
    assert!(!beside("hall.csv", &totals(30, 20)).certify(&ADD).findings.contains(",warning,"));
    assert_eq!(beside("electronic.csv", &totals(5, 17)).votes(&ADD), "Ash 5, Elm 17");
    warns(&beside("AGM.csv", &totals(30, 20)), &ADD, "is added to the other files");
    warns(
        &beside("hall.csv", &format!("Including online votes\n\n{}", totals(30, 20))),
        &ADD,
        "is added to the other files",
    );
}

#[test]
fn a_summary_with_further_spoilt_ballots_is_not_dropped() {
    two(&MAJORITY, &hall(), &totals(5, 17))
        .and("summary.csv", &(totals(19, 26) + "Spoilt,9\n"))
        .stops(&ADD, "summary.csv");
}

#[test]
fn an_amendment_is_not_added_to_its_motion() {
    let amendment = form("Amendment to motion 1", &[("Yes", 5), ("No", 17)]);
    two(&QUESTION, "Question,Yes,No\nMotion 1,30,20\nMotion 2,9,41\n", &amendment).asks(&ADD, "one vote?");
}

#[test]
fn a_motion_in_the_name_of_a_file_is_not_added_to_another_in_silence() {
    let motion = form("Sell the building?", &[("Yes", 5), ("No", 17)]);
    let beside =
        |name| Election::of_files(&QUESTION, &[(name, "Answer,Votes\nYes,30\nNo,20\n"), ("online.csv", &motion)]);
    warns(&beside("hall_budget.csv"), &ADD, "if they are different votes");
    assert_eq!(beside("hall.csv").votes(&ADD), "No 37, Yes 35");
}

#[test]
fn a_round_in_the_name_of_the_only_sheet_gets_a_warning() {
    let election = Election::of_sheets(&MAJORITY, &[("Round 2", &hall())]);
    let first = "Round,Candidate,Votes\n1,Ash,30\n1,Elm,20\n";
    warns(&election.and("postal.csv", first), &ADD, "if they are different votes");
}

#[test]
fn two_files_of_ballots_from_one_station_get_a_warning() {
    let files = [("station 7.csv", &*hall()), ("station 7 form.csv", &online()), ("station 8.csv", &totals(3, 40))];
    warns(&Election::of_files(&MAJORITY, &files), &ADD, "both have ballots of station 7");
}
