//! A first round and its runoff in the same files, whatever they are called.

use super::{Certified, DEPUTIES, Election, MAJORITY, PRESIDENT};

const DAY: &str = "--second-date=1999-01-24";
const ASKED: &str = "has votes only for the two who lead in the rest";

/// Ash leads the first round by 40 to 35 and 25, and loses the runoff by 45 to 55.
const VOTES: &str = "Ann Ash 85, Bo Elm 90, Cy Oak 25";

const LABELS: [[&str; 2]; 4] =
    [["Main", "Repeat"], ["10 January", "24 January"], ["1 этап", "2 этап"], ["Выборы", "Переголосование"]];

fn totals([one, other]: [&str; 2]) -> Vec<String> {
    let signed = "\nChair,T. Abenov\nSecretary,N. Frolova\n";
    vec![
        format!(
            "Stage,Candidate,Votes\n{one},Ann Ash,40\n{one},Bo Elm,35\n{one},Cy Oak,25\n{other},Ann Ash,45\n{other},Bo Elm,55\n"
        ),
        format!("Stage,Candidate,Votes\n{other},Ann Ash,45\n,Bo Elm,55\n{one},Ann Ash,40\n,Bo Elm,35\n,Cy Oak,25\n"),
        format!(
            "Station,Stage,Ann Ash,Bo Elm,Cy Oak\n101,{one},22,15,13\n,{other},25,24,-\n102,{one},18,20,12\n,{other},20,31,-\n"
        ),
        format!("Candidate,{one},%,{other},%\nAnn Ash,40,40.0,45,45.0\nBo Elm,35,35.0,55,55.0\nCy Oak,25,25.0,,\n"),
        format!(
            "Candidate,{one},,{other},\n,Votes,%,Votes,%\nAnn Ash,40,40.0,45,45.0\nBo Elm,35,35.0,55,55.0\nCy Oak,25,25.0,,\n"
        ),
        format!(
            "Station,{one},,,{other},\n,Ann Ash,Bo Elm,Cy Oak,Ann Ash,Bo Elm\n101,22,15,13,25,24\n102,18,20,12,20,31\n"
        ),
        format!(
            "Station,Ann Ash ({one}),Bo Elm ({one}),Cy Oak ({one}),Ann Ash ({other}),Bo Elm ({other})\n101,22,15,13,25,24\n102,18,20,12,20,31\n"
        ),
        format!(
            "Results\n{one}\nCandidate,Votes\nAnn Ash,40\nBo Elm,35\nCy Oak,25\n\n{other}\nCandidate,Votes\nAnn Ash,45\nBo Elm,55\n{signed}"
        ),
    ]
}

fn ballots([one, other]: [&str; 2]) -> Vec<String> {
    let first = |at: usize| ["Ann Ash", "Bo Elm", "Cy Oak"][usize::from(at >= 40) + usize::from(at >= 75)];
    let second = |at: usize| if at < 45 { "Ann Ash" } else { "Bo Elm" };
    let rows = |row: &dyn Fn(usize, usize) -> String| (0..100).map(|at| row(at + 1, at * 37 % 100)).collect::<String>();
    let below = rows(&|number, at| format!("{number},{one},{}\n", first(at)))
        + &rows(&|number, at| format!("{number},{other},{}\n", second(at)));
    let beside = rows(&|number, at| format!("{number},{},{}\n", first(at), second(at)));
    vec![format!("Ballot,Stage,Candidate\n{below}"), format!("Member,{one},{other}\n{beside}")]
}

#[track_caller]
fn assert_runoff(election: &Election, table: &str) {
    let Certified { run, votes, .. } = election.certify(&[DAY]);
    assert!(votes == VOTES && run.stdout.starts_with("Bo Elm is elected"), "{table}{}", run.said());
}

#[test]
fn the_day_of_the_runoff_divides_totals() {
    for table in LABELS.into_iter().flat_map(totals) {
        assert_runoff(&Election::of(&PRESIDENT, &table), &table);
    }
}

#[test]
fn the_day_of_the_runoff_divides_ballots() {
    for table in LABELS.into_iter().flat_map(ballots) {
        assert_runoff(&Election::of(&MAJORITY, &table), &table);
    }
}

#[test]
fn without_that_day_the_rounds_are_not_added_up() {
    for table in totals(LABELS[0]).into_iter().chain(ballots(LABELS[0])) {
        let asked = Election::of(&PRESIDENT, &table).asks(&[], "--second-date DAY");
        assert!(asked.contains("“Repeat” is the runoff") || asked.contains(&format!("“Repeat” {ASKED}")), "{asked}");
    }
}

#[test]
fn the_question_offers_the_day_that_the_file_has() {
    let table = &totals(["10.01.1999", "24.01.1999"])[0];
    assert_eq!(Election::of(&PRESIDENT, table).answered("is the runoff", &["--second-date", "1999-01-24"]), VOTES);
    Election::of(&PRESIDENT, table).stops(&["--second-date=1999-01-17"], "24.01.1999");
}

#[test]
fn the_parts_may_be_places_after_all() {
    let election = Election::of(&MAJORITY, &totals(["Main", "Repeat"])[0].replace("Stage", "Kind"));
    assert_eq!(election.answered(ASKED, &["--column", "place=1"]), VOTES);
    assert!(election.certify(&["--column=place=1"]).run.stdout.contains("go to a runoff"));
    assert_eq!(election.answered(ASKED, &["--skip", "Kind=Repeat"]), "Ann Ash 40, Bo Elm 35, Cy Oak 25");
}

#[test]
fn parts_that_may_be_named_after_places_get_a_warning() {
    let election = Election::of(&MAJORITY, &totals(["Abai", "Esil"])[0].replace("Stage", "Kind"));
    election.finds(&[], "if it is the runoff, add --second-date");
    assert_runoff(&election, "");
}

#[test]
fn stations_and_small_parts_are_no_rounds() {
    let small = "Stage,Candidate,Votes\nA,Ann Ash,8\nA,Bo Elm,7\nA,Cy Oak,2\nB,Ann Ash,6\nB,Bo Elm,9\n";
    let decided = "Stage,Candidate,Votes\nA,Ann Ash,80\nA,Bo Elm,30\nA,Cy Oak,20\nB,Ann Ash,60\nB,Bo Elm,50\n";
    for table in [&totals(["Station 1", "Station 2"])[0], &totals(["Hall", "Postal"])[0], small, decided] {
        let run = Election::of(&MAJORITY, table).certify(&[]).run;
        assert!(!run.stderr.contains(ASKED), "{table}{}", run.said());
    }
    Election::of(&MAJORITY, &totals(["Station 1", "Station 2"])[0]).asks(&[DAY], "no second round is found");
}

#[test]
fn each_round_may_have_its_file() {
    let files = [
        ("final.csv", "Candidate,Votes\nAnn Ash,45\nBo Elm,55\n"),
        ("initial.csv", "Candidate,Votes\nAnn Ash,40\nBo Elm,35\nCy Oak,25\n"),
    ];
    let election = Election::of_files(&MAJORITY, &files);
    election.asks(&[], ASKED);
    assert_runoff(&election, "");
}

#[test]
fn a_round_may_be_written_once_for_its_rows() {
    let table = "Round,Candidate,Votes\n1,Ann Ash,40\n,Bo Elm,35\n,Cy Oak,25\n2,Ann Ash,45\n,Bo Elm,55\n";
    assert_runoff(&Election::of(&PRESIDENT, table), table);
}

#[test]
fn only_some_constituencies_have_a_runoff() {
    let table = "Constituency 1\nMain\nCandidate,Votes\nDi Fir,70\nEd Yew,30\n\n\
        Constituency 2\nMain\nCandidate,Votes\nAnn Ash,40\nBo Elm,35\nCy Oak,25\n\nRepeat\nCandidate,Votes\nAnn Ash,45\nBo Elm,55\n";
    let Certified { run, votes, .. } = Election::of(&DEPUTIES, table).certify(&["--second-date=1999-10-24"]);
    assert_eq!(votes, format!("{VOTES}, Di Fir 70, Ed Yew 30"), "{}", run.said());
    assert!(run.stdout.contains("Bo Elm is elected with 55") && run.stdout.contains("Di Fir is elected with 70"));
}

#[test]
fn a_fault_is_shown_on_its_line_of_the_original() {
    let table = "Candidate,10 January,24 January\nCy Oak,25,\nAnn Ash,40,4O\nBo Elm,35,55\n";
    let said = Election::of(&PRESIDENT, table).certify(&[DAY]).run;
    assert!(said.code != Some(0) && said.said().contains("a.csv:3"), "{}", said.said());
}

#[test]
fn a_runoff_of_others_than_the_top_two_is_a_question() {
    let table = "Candidate,Main,Repeat\nAnn Ash,40,45\nBo Elm,35,\nCy Oak,25,55\n";
    Election::of(&PRESIDENT, table).asks(&[DAY], "Who withdrew?");
}

#[test]
fn a_third_round_is_not_added_to_the_second() {
    let table = "Round 1\nCandidate,Votes\nAnn Ash,40\nBo Elm,35\nCy Oak,25\n\nRound 2\nCandidate,Votes\nAnn Ash,50\nBo Elm,50\n\n\
        Round 3\nCandidate,Votes\nAnn Ash,45\nBo Elm,55\n";
    assert_eq!(Election::of(&MAJORITY, table).certify(&[DAY]).run.code, Some(2));
}

#[test]
fn strict_needs_a_word_or_a_day_for_the_runoff() {
    let strict = [DAY, "--strict", "--candidates=Ann Ash,Bo Elm,Cy Oak"];
    Election::of(&PRESIDENT, &totals(LABELS[0])[0]).asks(&strict, "Name the rounds");
    for labels in [["Round 1", "Round 2"], LABELS[1]] {
        assert_eq!(Election::of(&PRESIDENT, &totals(labels)[0]).votes(&strict), VOTES);
    }
}

/// Ballots that are too many to be typed: the first round has 40 to 35 and 25 in each hundred, the runoff 45 to 55.
fn many_ballots(header: &str, [one, other]: [&str; 2]) -> String {
    let rows = |label: &str, name: &str, hundreds: usize| format!("{label},{name}\n").repeat(100 * hundreds);
    let first = [("Ann Ash", 40), ("Bo Elm", 35), ("Cy Oak", 25)].map(|(name, votes)| rows(one, name, votes));
    format!("{header},choice\n{}{}{}", first.concat(), rows(other, "Ann Ash", 45), rows(other, "Bo Elm", 55))
}

#[test]
fn the_rounds_of_long_files_are_not_added_up_in_silence() {
    for (header, labels) in [("Stage", LABELS[0]), ("Голосование", LABELS[1])] {
        let election = Election::of(&PRESIDENT, &many_ballots(header, labels));
        election.finds(&[], "if it is the runoff, add --second-date");
        let said = election.certify(&[DAY]).run;
        assert!(said.stdout.starts_with("Bo Elm is elected") && said.stdout.contains("5,500"), "{}", said.said());
    }
}

#[test]
fn a_column_of_days_holds_against_one_that_only_looks_like_rounds() {
    let piles = [
        ("Kazakh,1999-01-10,Ann Ash", 10),
        ("Kazakh,1999-01-10,Bo Elm", 15),
        ("Kazakh,1999-01-10,Cy Oak", 25),
        ("Russian,1999-01-10,Ann Ash", 30),
        ("Russian,1999-01-10,Bo Elm", 20),
        ("Kazakh,1999-01-24,Ann Ash", 5),
        ("Kazakh,1999-01-24,Bo Elm", 45),
        ("Russian,1999-01-24,Ann Ash", 40),
        ("Russian,1999-01-24,Bo Elm", 10),
    ];
    let rows = piles.map(|(cells, ballots)| format!("{cells}\n").repeat(ballots));
    let table = format!("Language,Day,Choice\n{}", rows.concat());
    assert_runoff(&Election::of(&PRESIDENT, &table), "");
}

#[test]
fn an_office_with_two_candidates_is_no_runoff() {
    let table = many_ballots("Office", ["Chair", "Treasurer"]).replace("Treasurer,Ann", "Treasurer,Di");
    let table = table.replace("Treasurer,Bo Elm", "Treasurer,Ed Yew").replace("Di Ash", "Di Fir");
    assert!(!Election::of(&MAJORITY, &table).certify(&[]).run.stderr.contains("two names only"));
}

#[test]
fn rounds_under_a_word_for_stations_are_no_stations() {
    for hundreds in [0, 1] {
        let rows = |cells: &str, ballots: usize| format!("{cells}\n").repeat(ballots * (1 + 99 * hundreds));
        let piles = [
            ("1,main,Ann Ash", 40),
            ("1,main,Bo Elm", 35),
            ("1,main,Cy Oak", 25),
            ("2,main,Di Fir", 70),
            ("2,main,Ed Yew", 30),
            ("1,repeat,Ann Ash", 45),
            ("1,repeat,Bo Elm", 55),
        ];
        let table =
            format!("Constituency,Poll,Choice\n{}", piles.map(|(cells, ballots)| rows(cells, ballots)).concat());
        let election = Election::of(&DEPUTIES, &table);
        assert!(election.certify(&[]).run.stderr.contains("--second-date DAY"));
        assert!(election.certify(&["--second-date=1999-10-24"]).run.stdout.contains("Bo Elm is elected"));
    }
}

#[test]
fn the_day_of_the_runoff_divides_the_stations_of_a_nation() {
    let rows = |label: &str, votes: &str| (1..=5000).map(|at| format!("{label},{at},{votes}\n")).collect::<Vec<_>>();
    let table = [rows("Main", "40,35,25"), rows("Repeat", "45,55,")].concat().concat();
    let election = Election::of(&PRESIDENT, &format!("Stage,station,Ann Ash,Bo Elm,Cy Oak\n{table}"));
    let Certified { run, votes, .. } = election.certify(&[DAY]);
    assert_eq!(votes, "Ann Ash 425000, Bo Elm 450000, Cy Oak 125000", "{}", run.said());
    assert!(run.stdout.starts_with("Bo Elm is elected"));
}

#[test]
fn the_stored_election_gives_the_same_result() {
    let election = Election::of(&PRESIDENT, &totals(LABELS[0])[5]);
    election.says(&format!("certify a.csv {} {DAY} --out r", PRESIDENT.join(" ")), "Bo Elm is elected");
    election.says("verify r --inputs r-election", "The result is verified");
}
