//! Options that contradict each other are an error, and options that repeat each other are not.

use saylau_testing::Like;

use super::Workdir;

const LISTS: &str = "lists.csv --rule party-list --seats 10 --threshold 5 --date 2024-06-09";

fn setup() -> Workdir {
    let dir = Workdir::new();
    dir.save("lists.csv", "station,party,votes\n1,River,600\n1,Hill,330\n1,Marsh,70\n");
    dir
}

#[test]
fn conflicting_values_fail_in_every_counting_command() {
    let dir = setup();
    for (first, second) in [
        ("--list-threshold Marsh=0", "--list-threshold Marsh=8"),
        ("--list-threshold Marsh=0", "--list-threshold marsh=8"),
        ("--expect ballots=900", "--expect stations=1,ballots=1000"),
        ("--same Marsh=Hill", "--same Marsh=River"),
        ("--same Marsh=Hill", "--same marsh=River"),
        ("--invalid Marsh", "--same Marsh=Hill"),
        ("--column none=3", "--column votes=3"),
        ("--column station=party", "--column choice=party"),
        ("--only party=Marsh", "--skip party=Marsh"),
        ("--kind president", "--kind custom"),
        ("--second-date 2024-06-16", "--second-date 2024-06-23"),
        ("--quiet", "--steps"),
    ] {
        for command in ["tally", "certify"] {
            let run = dir.run(&format!("{command} {LISTS} {first} {second}"), &[]);
            let error = format!("`{first}` contradicts `{second}`");
            assert!(run.code == Some(2) && run.stderr.replace('\'', "").contains(&error), "{error}\n{}", run.stderr);
        }
    }
    assert_eq!(std::fs::read_dir(dir.path()).unwrap().count(), 1, "nothing is written");
}

#[test]
fn other_commands_reject_contradictions() {
    let dir = setup();
    dir.stdout(&format!("certify {LISTS} --out out"));
    let term = "calendar majilis-election --given majilis-term-began=1999-12-01";
    for (line, error) in [
        (
            &*format!("init {LISTS} --date=2024-06-10"),
            "@options-contradict(first=--date 2024-06-09, second=--date 2024-06-10)",
        ),
        ("inspect lists.csv --column none=3 --column votes=2-3", "contradicts"),
        ("diff out lists.csv --same Marsh=Hill --same Marsh=River", "contradicts"),
        ("--max-bytes 1M verify out --max-bytes 2M", "contradicts"),
        (&format!("{term} --office senate"), "contradicts"),
        (&format!("{term} --check 2005-09-19 --ics -"), "cannot be used with"),
        (&format!("{term} --check 2005-09-19 --list"), "cannot be used with"),
        (
            "calendar --given majilis-term-began=1999-12-01 --office maslikhat --check 2005-09-19",
            "@no-deadline-checked()",
        ),
    ] {
        let run = dir.run(line, &[]);
        assert!(run.code == Some(2) && run.stderr.contains_like(error), "{line}\n{}{}", run.stdout, run.stderr);
    }
}

#[test]
fn options_that_agree_are_accepted() {
    let dir = setup();
    let once = dir.stdout(&format!("tally {LISTS} --list-threshold Marsh=8 --expect ballots=1000"));
    for again in
        ["--list-threshold Marsh=8.0%", "--list-threshold Marsh=2/25", "--expect ballots=1000", "--date 09.06.2024"]
    {
        assert_eq!(dir.stdout(&format!("tally {LISTS} --list-threshold Marsh=8 --expect ballots=1000 {again}")), once);
    }
    dir.stdout(&format!("tally {LISTS} --list-threshold Marsh=8 --list-threshold Hill=0"));
}
