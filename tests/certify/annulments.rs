//! Annulments and repeat voting, from the command and the library to both verifiers.

use std::fmt::Write;

use jiff::civil::date;
use saylau::Language::English;
use saylau::{Area, Election, ElectionResult, Input, Kind, Rule, verify_with_inputs};
use saylau_testing::{Like, stride};

use super::totals::Rng;
use super::{Workdir, numbered};
use crate::verify::web_verifier;

const DECISION: &str = "--reason Stuffing --decided-by Court --decided-on 2005-12-08";
/// A decision under the law of July 2026, which lets a President be elected without an annulled station.
const LATER_DECISION: &str = "--reason Stuffing --decided-by Court --decided-on 2026-08-25";
const PRESIDENT: &str = "--kind president --date 2005-12-04";
const VOTES: &str = "region,station,on_list,invalid,Ash,Elm\nN,1,900,1,300,200\nN,2,900,2,250,240\nS,3,1000,3,900,10\n";
const MAJILIS: &str = "constituency,station,candidate,votes\n\
    1,101,Ash,300\n1,101,Elm,200\n1,102,Ash,30\n1,102,Elm,400\n2,201,Oak,310\n2,201,Fir,150\n";

impl Workdir {
    /// Certifies `votes` into `first`, with the election folder `first-election`.
    fn with_first_result(votes: &str, options: &str) -> Self {
        let dir = Self::new();
        dir.save("votes.csv", votes).stdout(&format!("certify votes.csv {options} --out first"));
        dir
    }

    /// Amends the election into `out`, has both programs verify the result, and returns what the command printed.
    #[track_caller]
    fn amend(&self, options: &str, out: &str) -> String {
        let output = self.stdout(&format!("certify first-election {options} --out {out}"));
        self.stdout(&format!("verify {out} --inputs first-election"));
        if let Some((is_accepted, printed)) = web_verifier::check(&self.path().join(out)) {
            assert!(is_accepted, "{printed}");
        }
        output
    }

    /// Returns the votes of each constituency of the first contest.
    fn votes_in(&self, result: &str) -> Vec<Vec<u64>> {
        self.record(result).sums[0].constituencies.values().map(|count| count.votes.clone()).collect()
    }
}

#[track_caller]
fn assert_contains(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains_like(part), "{part:?} is not in:\n{text}");
    }
}

fn votes(result: &ElectionResult) -> Vec<(String, u64)> {
    let outcomes = result.outcome();
    let all = outcomes.iter().flat_map(|outcome| outcome.ballot_paper().votes(English));
    let mut votes: Vec<_> = all.map(|(name, votes)| (name.to_owned(), votes)).collect();
    votes.sort();
    votes
}

#[test]
fn annulling_a_station_gives_the_count_without_it() {
    let mut random = Rng(144);
    for case in 0..12 / stride(3) {
        let (stations, are_ballots) = (3 + random.below(4), case % 2 == 1);
        let mut rows_of = |station: usize| {
            let mut rows = String::new();
            for name in ["Ash", "Elm", "Fir"] {
                let votes = 5 + random.below(60);
                if are_ballots {
                    rows += &format!("{station},{name}\n").repeat(votes);
                } else {
                    writeln!(rows, "{station},{name},{votes}").unwrap();
                }
            }
            rows
        };
        let mut rows: Vec<String> = (1..=stations).map(&mut rows_of).collect();
        let annulled = 1 + case % stations;
        let again = rows_of(annulled);
        let header = if are_ballots { "station,choice\n" } else { "station,candidate,votes\n" };
        let file = |name: &str, rows: &[String]| Input::bytes(name, header.to_owned() + &rows.concat());
        let election = |rows: &[String]| {
            let election = Election::new(Kind::Custom, date(2024, 6, 9)).rule(Rule::Majority);
            election.option("provisional", true).ballots(file("votes.csv", rows))
        };
        let annul = |election: Election, votes_again: bool| {
            let election = election.annul(Area::Station, &annulled.to_string()).option("votes-again", votes_again);
            election.decision("Court", date(2024, 6, 12), "Stuffing")
        };
        let assert_same = |amended: Election, expected: &[String]| {
            let (found, expected) = (amended.certify().unwrap(), election(expected).certify().unwrap());
            assert_eq!(votes(&found), votes(&expected), "case {case}");
            assert_eq!(found.outcome()[0].verdict(English), expected.outcome()[0].verdict(English), "case {case}");
            let folder = Input::folder("election", found.election_files().unwrap());
            assert!(verify_with_inputs(&found.files(), &folder).unwrap().passed(), "case {case}");
        };
        let (without, repeated) = (annul(election(&rows), false), annul(election(&rows), true));
        rows.remove(annulled - 1);
        assert_same(without, &rows);
        let repeated =
            repeated.repeat_voting(file("again.csv", std::slice::from_ref(&again))).repeat_date(date(2024, 6, 23));
        rows.insert(annulled - 1, again);
        assert_same(repeated, &rows);
    }
}

#[test]
fn repeat_voting_decides_the_presidency_again() {
    let dir = Workdir::with_first_result(VOTES, PRESIDENT);
    dir.assert_stops(&format!("first-election --annul station=3 {DECISION}"), 3, "repeat-voting-pending");
    dir.assert_stops(&format!("first-election --annul station=3 --votes-again no {DECISION}"), 2, "Art. 68(3)");
    let output = dir.amend(&format!("--annul region=S {DECISION} --provisional"), "annulled");
    assert_contains(
        &output,
        &[
            "@annulment-decision(places=S, author=Court, date=8 December 2005, reason=Stuffing, area=region)",
            "@step-quarter-of-stations-annulled(annulled=1, all=3)",
            "@annulment-repeat-votings(number=1)",
            "@stand-counting()",
            "saylau certify first-election --repeat-voting FILE --repeat-date DAY",
        ],
    );
    dir.assert_stops("first-election --accept repeat-voting-pending --reason Enough", 3, "@refusal-missing()");

    dir.save("other.csv", "station,invalid,Ash,Elm\n2,0,100,300\n");
    dir.assert_stops("first-election --repeat-voting other.csv --repeat-date 2006-01-15", 2, "“2”");
    dir.save("again.csv", "station,invalid,Elm,Ash\n3,4,300,100\n");
    dir.assert_stops(
        "first-election --repeat-voting again.csv --repeat-date 2005-12-05",
        2,
        "@repeat-before-annulment()",
    );
    for out in ["final", "same"] {
        assert_contains(
            &dir.amend("--repeat-voting again.csv --repeat-date 2006-01-15", out),
            &["@headline-president(option=Elm)"],
        );
    }
    assert_contains(&dir.read("final/results.csv"), &["contest,station,S,nation,3,1,1000,4,100,300"]);
    assert_eq!(dir.record("final").replaces, Some(dir.record("first").sha256().unwrap()));
    assert_contains(
        &dir.protocol_text("final"),
        &["@annulment-repeated(date=15 January 2006)", "@section-annulled()", "900"],
    );

    dir.save("recount.csv", "date,author,reason,station,figure,old,new\n2006-01-16,Chair,Recount,3,Elm,300,290\n");
    assert_contains(&dir.amend("--corrections recount.csv", "corrected"), &["@notice-corrected(list=3)"]);
    assert_eq!(dir.votes_in("corrected"), [[650, 730]]);
}

#[test]
fn annulment_changes_winner_or_leaves_seat_open() {
    let dir = Workdir::with_first_result(MAJILIS, "--kind majilis-constituency --date 2004-09-19");
    dir.assert_stops(&format!("first-election --annul station=102 {DECISION}"), 2, "--votes-again no");
    dir.assert_stops(&format!("first-election --annul station=103 {DECISION}"), 2, "@place-not-found()");
    assert_contains(
        &dir.amend(&format!("--annul station=102 --votes-again no {DECISION}"), "second"),
        &["@text-elected(option=Ash)"],
    );
    dir.assert_stops(
        &format!("first-election --annul constituency=2 --votes-again yes {DECISION}"),
        2,
        "@repeat-election-required()",
    );
    let output = dir.amend(&format!("--annul constituency=2 {DECISION}"), "third");
    assert_contains(&output, &["@annulment-seat-open()", "@annulment-repeat-elections(number=1)"]);
    assert_eq!(dir.votes_in("third"), [[300, 200]]);
    assert_eq!(dir.record("third").closeness.len(), 1);
    dir.stdout("export third --out export");
    assert_contains(&dir.read("export/annulled.csv"), &[",2,201,2,Oak,310"]);
    assert!(!dir.read("export/votes.csv").contains("310"));
}

#[test]
fn annulled_station_of_the_kurultai_votes_again_if_ordered() {
    let dir = Workdir::with_first_result(VOTES, "--kind kurultai-list --date 2026-08-23");
    let annul = "--annul station=3 --votes-again yes --reason Stuffing --decided-by Commission --decided-on 2026-08-25";
    dir.assert_stops(&format!("first-election {annul}"), 3, "repeat-voting-pending");
    dir.save("again.csv", "station,invalid,Ash,Elm\n3,4,100,300\n");
    let output = dir.amend(&format!("{annul} --repeat-voting again.csv --repeat-date 2026-09-13"), "final");
    assert_contains(&output, &["@step-quarter-of-stations-annulled()", "Art. 95]"]);
    assert_eq!(dir.votes_in("final"), [[650, 740]]);
}

#[test]
fn audit_leaves_out_an_annulled_constituency() {
    let votes = "constituency,station,voters,candidate,votes\n1,101,900,Ash,300\n1,101,900,Elm,200\n\
                 2,201,900,Oak,310\n2,201,900,Fir,150\n";
    let dir = Workdir::with_first_result(votes, "--kind majilis-constituency --date 2004-09-19");
    dir.amend(&format!("--annul constituency=2 {DECISION}"), "annulled");
    dir.stdout("audit plan annulled");
}

#[test]
fn annulment_distinguishes_rounds() {
    let first =
        MAJILIS.replace("2,201,Fir,150", "2,201,Fir,150\n2,201,Yew,200\n2,202,Oak,10\n2,202,Fir,20\n2,202,Yew,30");
    let dir = Workdir::with_first_result(&first, "--kind majilis-constituency --date 2004-09-19");
    dir.save("runoff.csv", "constituency,station,Oak,Yew\n2,201,300,290\n2,202,10,40\n");
    dir.amend("--second-round runoff.csv --second-date 2004-10-03", "runoff");
    let annul = format!("--annul station=202 --votes-again yes {DECISION}");
    dir.assert_stops(&format!("first-election {annul}"), 2, "--annul-in");
    let runoff = dir.record("runoff").election.contests[1].id.clone();
    dir.save("again.csv", "station,Oak,Yew\n202,20,25\n");
    let output =
        dir.amend(&format!("{annul} --annul-in {runoff} --repeat-voting again.csv --repeat-date 2005-12-18"), "again");
    assert_contains(&output, &["@text-elected(option=Oak)"]);
    dir.amend(&format!("--annul constituency=2 {DECISION}"), "open");
    let outcomes = dir.record("open").results.into_iter().flat_map(|result| result.determinations);
    assert_eq!(
        outcomes.map(|entry| entry.outcome.name()).collect::<Vec<_>>(),
        ["elected", "repeat-election", "repeat-election"]
    );
}

#[test]
fn quorum_asks_whether_annulled_voters_count() {
    let votes = "station,on_list,invalid,yes,no\n1,100,0,50,10\n2,100,0,45,15\n3,100,0,88,2\n";
    let dir = Workdir::with_first_result(votes, "--kind referendum --date 2005-12-04");
    let annul = format!("--annul station=3 --votes-again no {DECISION}");
    dir.assert_stops(&format!("first-election {annul}"), 3, "--ruling");
    let output = dir.amend(&format!("{annul} --ruling with-annulled-voters"), "ruled");
    assert_contains(&output, &["@annulment-turnout(without=60.00%, with=70.00%)"]);
    assert_eq!(dir.record("ruled").results[0].determinations[0].outcome.name(), "not-valid");
}

#[test]
fn annulment_drops_findings_and_corrections_of_station() {
    let votes = "station,in_boxes,invalid,Ash,Elm\n1,500,0,300,200\n2,490,0,250,240\n3,500,0,10,900\n";
    let dir = Workdir::with_first_result(votes, "--kind president --date 2026-08-10 --provisional");
    let header = "date,author,reason,station,figure,old,new\n";
    dir.save("recount.csv", format!("{header}2026-08-12,Chair,Recount,3,Elm,900,800\n"));
    dir.amend("--corrections recount.csv --provisional", "corrected");
    dir.amend(&format!("--annul station=3 --votes-again no {LATER_DECISION}"), "annulled");
    dir.save(
        "recount.csv",
        format!("{header}2026-08-26,Chair,Recount,1,Elm,200,199\n2026-08-26,Chair,Recount,1,invalid,0,1\n"),
    );
    dir.amend("--corrections recount.csv", "final");
    assert_eq!(dir.votes_in("final"), [[550, 439]]);
    assert_contains(&dir.read("final/report.html"), &["@annulled-corrected(station=3)", "900 → 800"]);
}

#[test]
fn station_without_a_protocol_can_be_annulled() {
    let dir = Workdir::new();
    dir.save("register.csv", "station,registered\n1,900\n2,900\n3,900\n");
    dir.save("votes.csv", "station,Ash,Elm\n1,300,200\n2,250,240\n");
    dir.stdout("certify votes.csv --kind president --date 2026-08-10 --voters register.csv --provisional --out first");
    assert_contains(
        &dir.amend(&format!("--annul station=3 --votes-again no {LATER_DECISION}"), "final"),
        &["@headline-president(option=Ash)"],
    );
    assert_contains(&dir.read("final/report.html"), &["@annulled-no-protocol(list=3)"]);
}

#[test]
fn ranked_count_leaves_out_annulled_ballots() {
    let rows = [("1,Ash,Elm", 8), ("1,Elm,Ash", 7), ("1,Fir,Elm", 4), ("2,Fir,Ash", 5), ("2,Ash,Fir", 3)];
    let header = "ballot,station,rank 1,rank 2";
    let dir = Workdir::with_first_result(&numbered(header, &rows), "--rule instant-runoff --date 2005-12-04");
    let output = dir.amend(&format!("--annul station=2 --votes-again yes {DECISION} --provisional"), "annulled");
    assert_contains(&output, &["@annulment-awaited()"]);
    dir.save("again.csv", numbered(header, &[("2,Elm,Fir", 3), ("2,Fir,Elm", 2), ("2,Ash,Elm", 1)]));
    assert!(
        dir.amend("--repeat-voting again.csv --repeat-date 2005-12-18", "final")
            .contains_like("@headline-elected(option=Elm)")
    );
}

#[test]
fn annulled_figures_that_reveal_a_vote_are_withheld() {
    let dir = Workdir::new();
    let annul = format!("--annul station=3 --votes-again no {DECISION}");
    dir.save("votes.csv", "station,Ash,Elm\n1,300,200\n2,250,240\n3,0,1\n");
    dir.stdout(&format!("certify votes.csv --rule plurality --seats 1 --date 2005-12-04 {annul} --out first"));
    dir.amend("", "again");
    let record = dir.record("again");
    assert!(record.election.contests[0].annulled_stations().all(|station| station.figures.is_none()));
    assert!(record.sources.iter().all(|source| source.path == "election.toml" || source.sha256.is_empty()));
}

#[test]
fn annulments_and_withdrawals_pass_up_through_the_commissions() {
    let dir = Workdir::new();
    let options = "--kind president --date 2026-08-10 --candidates candidates.csv";
    dir.save("candidates.csv", "name,status\nAsh,\nElm,\nFir,withdrawn\n");
    dir.sign_part(
        "A",
        "station,Ash,Elm,Fir\n1,300,200,1\n2,900,10,1\n",
        &format!("{options} --annul station=2 --votes-again no {LATER_DECISION}"),
    );
    dir.sign_part("B", "station,Elm,Ash,Fir\n3,400,100,2\n4,50,60,1\n", options);
    dir.stdout("certify A B --lower-commissions lower --out first");
    let output = dir.amend(&format!("--annul station=4 --votes-again no {LATER_DECISION}"), "nation");
    let notices = [
        "@annulment-decision(places=2, author=A: Court, count=one, area=station)",
        "@annulment-decision(places=4, author=Court, count=one, area=station)",
        "@notice-withdrawn(list=Fir)",
    ];
    assert_contains(&output, &notices);
    assert_contains(dir.protocol_text("nation").split("Annulled figures").next().unwrap(), &notices);
    assert_eq!(dir.votes_in("nation"), [[400, 600, 3]]);
}

#[test]
fn verifiers_reject_counted_station_marked_as_annulled() {
    let dir = Workdir::with_first_result(VOTES, "--kind president --date 2026-08-10");
    dir.amend(&format!("--annul station=3 --votes-again no {LATER_DECISION}"), "forged");
    dir.save("forged/record.json", dir.read("forged/record.json").replace(r#""station":"3""#, r#""station":"2""#));
    assert_contains(&dir.run("verify forged", &[]).output(), &["@expected-no-annulled-votes()"]);
    if let Some((_, printed)) = web_verifier::check(&dir.path().join("forged")) {
        assert_contains(&printed, &["an annulled station is not treated as its annulment says"]);
    }
}
