//! The difference between two results of an election folder reveals nobody's vote.

use saylau_record::digest::sha256;
use saylau_testing::Like;

use super::Workdir;

const CLUB: &str = "--rule plurality --seats 1 --date 2024-06-09";
const NIGHT: &str = "station,Ash,Elm\n1,14,9\n2,9,8\n";
const ANNUL: &str = "--votes-again no --reason Opened --decided-by Commission --decided-on 2024-06-11";

impl Workdir {
    /// Certifies `votes` into `night`.
    fn with_night(votes: &str, options: &str) -> Self {
        let here = Self::new();
        here.save("night.csv", votes).stdout(&format!("certify night.csv {options} --out night"));
        here
    }

    /// Amends the election, verifies the result in `out`, and returns the votes of Ash and Elm.
    fn amend_night(&self, line: &str) -> [u64; 2] {
        let (votes, ..) = self.certify(&format!("night-election {line}"), &[]).pop_first().unwrap();
        for result in ["night", "out"] {
            self.stdout(&format!("verify {result} --inputs night-election"));
        }
        [votes["Ash"], votes["Elm"]]
    }

    /// Asserts that an amendment is asked about, and returns the question.
    fn question(&self, line: &str, stations: &str) -> String {
        let run = self.run(&format!("certify night-election {line} --out asked"), &[]);
        let is_asked = run.stderr.contains_like(format!("@ask-revealing-change(stations={stations})"));
        assert!(run.code == Some(2) && is_asked && !self.path().join("asked").exists(), "{}{}", run.stdout, run.stderr);
        run.stderr
    }
}

#[test]
fn late_voter_is_held_until_other_stations_hide_the_vote() {
    for options in ["", "--provisional"] {
        let here = Workdir::with_night(NIGHT, &format!("{CLUB} {options}"));
        let late = "station,Ash,Elm\n3,0,1\n";
        here.save("late.csv", late).question("late.csv", "3");
        assert_eq!(here.amend_night("late.csv --confirm small-station=hold"), [23, 17]);
        assert!(here.read("out/report.html").contains_like("@finding-station-held(name=3)"));
        assert!(!here.publishes("out", &sha256(late.as_bytes())));

        here.save("later.csv", "station,Ash,Elm\n0,5,4\n");
        assert_eq!(here.amend_night("later.csv"), [28, 22]);
        assert_eq!(here.station_rows("out"), ["0+3", "1", "2"]);
    }
}

#[test]
fn annulled_small_station_stays_in_the_figures() {
    let here = Workdir::with_night(&format!("{NIGHT}3,1,1\n"), CLUB);
    here.question(&format!("--annul station=3 {ANNUL}"), "3");
    assert_eq!(here.amend_night(&format!("--annul station=3 {ANNUL} --confirm small-station=hold")), [24, 18]);
    assert_eq!(here.station_rows("out"), ["1", "2+3"]);
    assert!(here.read("out/report.html").contains_like("@finding-annulment-held(name=3, reason=Opened)"));

    // The whole row was published, so it can go.
    assert_eq!(here.amend_night(&format!("--annul station=2 {ANNUL}")), [14, 9]);
}

#[test]
fn annulment_does_not_expose_the_other_station_of_a_row() {
    let here = Workdir::with_night(&format!("{NIGHT}3,1,1\n"), CLUB);
    here.question(&format!("--annul station=2 {ANNUL}"), "2");
    assert_eq!(here.amend_night(&format!("--annul station=1 {ANNUL}")), [10, 9]);
}

#[test]
fn station_that_changes_the_outcome_is_counted_only_on_request() {
    let here = Workdir::with_night("station,Ash,Elm\n1,9,9\n2,9,8\n", CLUB);
    here.save("late.csv", "station,Ash,Elm\n3,0,2\n");
    let question = here.question("late.csv --confirm small-station=hold", "3");
    assert!(question.contains_like("@hint-wait-for-stations()"), "{question}");
    let answer = question.split(['\'', ' ']).find(|word| word.starts_with("small-station=reveal-")).unwrap();
    assert_eq!(here.amend_night(&format!("late.csv --confirm {answer}")), [18, 19]);

    here.save("later.csv", "station,Ash,Elm\n4,0,1\n").question("later.csv", "4");
}

#[test]
fn merged_rows_stay_whole_across_late_stations_and_regions() {
    let header = "region,station,Ash,Elm\n";
    let here = Workdir::with_night(&format!("{header}A,1,30,9\nB,2,1,1\nC,4,9,8\n"), CLUB);
    assert_eq!(here.station_rows("night"), ["1", "2+4"]);
    here.save("late.csv", format!("{header}B,3,7,6\n"));
    assert_eq!(here.amend_night("late.csv"), [47, 24]);
    assert_eq!(here.station_rows("out"), ["1", "2+4", "3"]);
}

#[test]
fn late_weights_and_ranks_are_protected_too() {
    let header = "station,choice,weight\n";
    let here = Workdir::with_night(&format!("{header}1,Ash,100\n1,Elm,12\n1,Ash,12\n"), CLUB);
    here.save("late.csv", format!("{header}2,Ash,31\n2,Elm,50\n")).question("late.csv", "2");

    let header = "station,rank 1,rank 2\n";
    let ballots = format!("{header}1,Ash,Elm\n1,Ash,Elm\n1,Ash,\n1,Elm,Ash\n");
    let here = Workdir::with_night(&ballots, "--rule instant-runoff --date 2024-06-09");
    here.save("late.csv", format!("{header}2,Elm,Ash\n")).question("late.csv", "2");
}

#[test]
fn small_station_can_be_recounted() {
    let here = Workdir::with_night(&format!("{NIGHT}3,1,1\n"), CLUB);
    here.save("recount.csv", "station,Ash,Elm\n3,0,2\n");
    let line = "recount.csv --replace --reason Recount --decided-by Commission --decided-on 2024-06-11";
    assert_eq!(here.amend_night(line), [23, 19]);
}

#[test]
fn law_publishes_every_late_station() {
    let here =
        Workdir::with_night("station,Ash,Elm,invalid\n1,14,9,0\n2,9,8,0\n", "--kind president --date 2005-12-04");
    here.save("late.csv", "station,Ash,Elm,invalid\n3,0,1,0\n");
    assert_eq!(here.amend_night("late.csv"), [23, 18]);
}
