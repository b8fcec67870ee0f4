//! Tests a meeting: one form with several questions, each under its own rule.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use jiff::civil::date;
use saylau::{Election, Input, Kind, Language, Rule};
use saylau_ingest::{ContestKind, CsvFile, CustomRule, Import};
use saylau_testing::{assert_in_order, stride};

use super::{Outcome, Workdir, assert_says, outcome};

const HEADER: &str = "Timestamp,Email Address,Who should be the chair?,Board,Do you approve the statutes?\n";

/// Five members, of whom the first answers twice.
pub(super) const ANSWERS: &str = "\
Timestamp,Email Address,Who should be the chair?,Board,Do you approve the statutes?
2024-06-09 9:00,a@club.example,Ann,\"Dan, Fay\",Yes
2024-06-09 9:01,b@club.example,Ben,\"Dan, Eve\",Yes
2024-06-09 9:02,c@club.example,Ann,Eve,No
2024-06-09 9:03,d@club.example,Ben,\"Dan, Eve\",Abstain
2024-06-09 9:04,e@club.example,Ann,Fay,Yes
2024-06-09 9:05,a@club.example,Ben,\"Dan, Eve\",No
";

const MEETING: &str = "answers.csv --date 2024-06-09 --keep last";
const RULES: &str = "--rule chair=majority --rule Board=plurality --seats Board=2";

fn with_answers(text: &str) -> Workdir {
    let dir = Workdir::new();
    dir.save("answers.csv", text);
    dir
}

fn outcomes_of_answers() -> BTreeSet<Outcome> {
    BTreeSet::from([
        outcome(&[("Ann", 2), ("Ben", 3)], "elected", &["Ben"]),
        outcome(&[("Dan", 3), ("Eve", 4), ("Fay", 1)], "elected", &["Dan", "Eve"]),
        outcome(&[("Yes", 2), ("No", 2)], "not-adopted", &[]),
    ])
}

/// Returns the rows of `outcome.csv` for a contest, without its title.
fn rows_of(table: &str, title: &str) -> Vec<String> {
    table.lines().filter_map(|line| line.strip_prefix(title)).map(str::to_owned).collect()
}

#[test]
fn each_question_is_counted_as_it_is_alone() {
    const BOARD: [&str; 4] = ["Dan", "Eve", "Fay", "Gus"];
    for seed in (0..24_u64).step_by(stride(4)) {
        let mut state = seed;
        let mut below = |end: u64| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            usize::try_from((state >> 33) % end).unwrap()
        };
        let (is_weighted, keep) = (seed % 3 == 0, if seed % 8 < 4 { "last" } else { "first" });
        let header = if is_weighted { HEADER.replace('\n', ",Weight\n") } else { HEADER.to_owned() };
        let (mut files, mut kept) = ([header.clone(), header], BTreeMap::new());
        // The times are in neither the order of the rows nor that of the files.
        for minute in (0..60).map(|row| row * 37 % 60) {
            let (voter, first) = (below(25), below(4));
            let chair = ["Ann", "Ann", "Ben", "Cy", "Abstain", ""][below(6)];
            let board: Vec<&str> = (first..first + below(3)).map(|at| BOARD[at % 4]).collect();
            let motion = ["Yes", "Yes", "No", "Abstain", ""][below(5)];
            let (weight, cell) =
                if is_weighted { (voter as u64 + 1, format!(",{}", voter + 1)) } else { (1, String::new()) };
            let row = format!(
                "2024-06-09 10:{minute:02},m{voter}@club.example,{chair},\"{}\",{motion}{cell}",
                board.join(", ")
            );
            writeln!(files[below(2)], "{row}").unwrap();
            let order = if keep == "last" { minute } else { -minute };
            let ballot = (order, weight, [&[chair, motion][..], &board].concat());
            kept.entry(voter).and_modify(|old| *old = ballot.clone().max(std::mem::take(old))).or_insert(ballot);
        }
        let dir = with_answers(&files[0]);
        dir.save("more.csv", &files[1]);
        let tally = |options: &str| {
            dir.stdout(
                &format!(
                    "tally answers.csv more.csv --keep {keep} --quorum 1/3 --voters 400 --format outcome {options}"
                )
                .replace("400", if is_weighted { "400" } else { "30" }),
            )
        };
        let together = tally(&format!("{RULES} --threshold statutes=2/3"));
        for (title, alone) in [
            ("Who should be the chair?", "--contest 3 --rule majority"),
            ("Board", "--contest board --rule plurality --seats 2 --votes-each 2"),
            ("Do you approve the statutes?", "--contest statutes --rule question --threshold 2/3"),
        ] {
            let rows = rows_of(&together, title);
            assert!(rows.len() > 1 && rows == rows_of(&tally(alone), title), "seed {seed}: {title}\n{together}");
            for row in rows {
                let cells: Vec<&str> = row.split(',').collect();
                let votes: u64 =
                    kept.values().filter(|(.., names)| names.contains(&cells[3])).map(|(_, weight, _)| weight).sum();
                assert_eq!(cells[5], votes.to_string(), "seed {seed}: {row}");
            }
        }
    }
}

#[test]
fn unnamed_options_apply_to_the_other_questions() {
    for rules in [RULES, "--rule plurality --seats 1 --seats 4=2", "--rule plurality --seats 2 --rule chair=majority"] {
        assert_eq!(with_answers(ANSWERS).certify(&format!("{MEETING} {rules}"), &[]), outcomes_of_answers(), "{rules}");
    }
}

#[test]
fn a_plain_table_has_the_questions_that_options_name() {
    let table = ANSWERS.lines().map(|line| line.split_once(',').unwrap().1).collect::<Vec<_>>().join("\n") + "\n";
    assert_eq!(with_answers(&table).certify(&format!("{MEETING} {RULES}"), &[]), outcomes_of_answers());
}

#[test]
fn missing_or_doubtful_settings_are_asked_for_each_question() {
    let dir = with_answers(ANSWERS);
    for (rules, expected) in [
        ("", "--rule 'Who should be the chair?=majority'"),
        ("--rule chair=majority", "--rule 'Board=plurality' --seats 'Board=2'"),
        ("--rule chair=majority --rule Board=plurality", "@ask-question-seats(title=Board)"),
        ("--rule plurality --seats 3", "@ask-seats-of-single-choice()"),
        ("--rule the=majority", "@question-ambiguous(name=the)"),
        ("--rule treasurer=majority", "@question-unknown(name=treasurer)"),
        ("--rule majority --seats chair=2", "@option-unused-by-rule(option=--seats)"),
        ("--rule majority --rule Board=majority --seats 2", "@option-unused-by-questions(option=seats)"),
        ("--rule plurality --seats Board=2 --seats 4=3", "@question-named-twice(title=Board)"),
        ("--rule plurality --seats Board=2 --seats Board=3", "@options-contradict()"),
        ("--rule majority --threshold statutes=0.67", "@share-may-be-fraction()"),
    ] {
        assert_says(dir.certify_error(&format!("{MEETING} {rules}"), 2), expected);
    }
}

#[test]
fn a_ranked_question_stands_beside_the_others() {
    let rows = ["1,2,3,Yes", "1,3,2,Yes", "3,1,2,No", "3,1,2,Yes", "2,3,1,No"].iter().zip(0..);
    let header = "Timestamp,Chair [Ann],Chair [Ben],Chair [Cy],Do you approve?\n".to_owned();
    let dir = with_answers(&rows.fold(header, |text, (row, at)| text + &format!("2024-06-09 9:0{at},{row}\n")));
    let expected = [
        outcome(&[("Ann", 2), ("Ben", 2), ("Cy", 1)], "elected", &["Ann"]),
        outcome(&[("Yes", 3), ("No", 2)], "adopted", &[]),
    ];
    for rule in ["Chair=instant-runoff", "instant-runoff"] {
        assert_eq!(dir.certify(&format!("answers.csv --date 2024-06-09 --rule {rule}"), &[]), expected.clone().into());
    }
}

#[test]
fn a_late_file_and_a_runoff_keep_the_rules() {
    let in_station = |text: &str, station: u8| {
        text.replace('\n', &format!(",{station}\n")).replacen(&format!("?,{station}"), "?,Station", 1)
    };
    let dir = with_answers(&in_station(ANSWERS, 1));
    dir.certify(&format!("{MEETING} {RULES} --quorum 1/3 --voters 9 --no-merge-small"), &[]);
    // An earlier answer of the first member, and a new member.
    let late = "2024-06-09 8:00,a@club.example,Cy,Fay,Yes\n2024-06-09 9:30,f@club.example,Cy,\"Dan, Fay\",Yes\n";
    dir.save("late.csv", in_station(&format!("{HEADER}{late}"), 2));
    let mut expected = BTreeSet::from([
        outcome(&[("Ann", 2), ("Ben", 3), ("Cy", 1)], "runoff", &["Ann", "Ben"]),
        outcome(&[("Dan", 4), ("Eve", 4), ("Fay", 2)], "elected", &["Dan", "Eve"]),
        outcome(&[("Yes", 3), ("No", 2)], "adopted", &[]),
    ]);
    assert_eq!(dir.certify("out-election late.csv --no-merge-small --confirm name=Cy --voters 9", &[]), expected);

    let rows = ["a@club.example,Ann", "b@club.example,Ben", "c@club.example,Ann", "d@club.example,Ann"].iter().zip(0..);
    let header = "Timestamp,Email Address,Runoff for the chair\n".to_owned();
    dir.save("second.csv", rows.fold(header, |text, (row, at)| text + &format!("2024-06-16 9:0{at},{row}\n")));
    expected.insert(outcome(&[("Ann", 3), ("Ben", 1)], "elected", &["Ann"]));
    assert_eq!(
        dir.certify("out-election --second-round second.csv --second-date 2024-06-16 --no-merge-small", &[]),
        expected
    );
    dir.stdout("verify out --inputs out-election");
}

#[test]
fn dates_that_can_be_read_in_two_orders_are_asked_about() {
    let header = "Timestamp,Email Address,Who should be the chair?\n";
    let dir = with_answers(&format!(
        "{header}5/6/2024 9:00,a@club.example,Ann\n5/6/2024 9:01,b@club.example,Ann\n5/6/2024 9:02,c@club.example,Ben\n"
    ));
    dir.save("again.csv", format!("{header}6/3/2024 9:00,a@club.example,Ben\n"));
    let line = format!("again.csv {MEETING} --rule majority");
    assert_says(dir.certify_error(&line, 2), "@ask-times-of-voter()");
    let ben = outcome(&[("Ann", 1), ("Ben", 2)], "elected", &["Ben"]);
    assert_eq!(dir.certify(&line, &["--confirm=ballot-repeated=month-first"]), [ben].into());
    let ann = outcome(&[("Ann", 2), ("Ben", 1)], "elected", &["Ann"]);
    assert_eq!(dir.certify(&line, &["--confirm=ballot-repeated=day-first"]), [ann].into());
}

#[test]
fn rows_of_one_voter_are_not_joined_against_keep_in_silence() {
    let dir = with_answers("voter,choice\na,Ann\nb,Ben\na,Ben\nc,Ann\nd,Ben\n");
    assert_says(
        dir.certify_error(&format!("{MEETING} --rule plurality --seats 1 --votes-each 2"), 2),
        "@ask-rows-of-voter()",
    );
}

#[test]
fn questions_about_the_voter_are_no_contests() {
    let mut lines = ANSWERS.lines();
    let header = format!("{},What is your name?,Which faculty are you in?\n", lines.next().unwrap());
    let own = ["Al Alder,Law", "Bo Birch,Arts", "Cy Cedar,Law", "Di Damson,Law", "Ed Elder,Arts", "Al Alder,Law"];
    let dir = with_answers(&lines.zip(own).fold(header, |text, (line, own)| text + &format!("{line},{own}\n")));
    assert_eq!(dir.certify(&format!("{MEETING} {RULES}"), &[]), outcomes_of_answers());
}

#[test]
fn a_roll_may_have_names_beside_addresses() {
    let dir = with_answers(ANSWERS);
    let member = |letter| format!("Member {letter},{letter}@club.example\n");
    dir.save("roll.csv", "name,email\n".to_owned() + &String::from_iter(('a'..='f').map(member)));
    let line = format!("{MEETING} {RULES} --quorum >50 --voters roll.csv");
    assert_eq!(dir.certify(&line, &[]), outcomes_of_answers());
    dir.remove_result();
    dir.save(
        "roll.csv",
        "name,email\n".to_owned() + &String::from_iter(('a'..='g').filter(|letter| *letter != 'e').map(member)),
    );
    assert_says(dir.certify_error(&line, 2), "@ask-voters-off-roll(rows=1)");
}

#[test]
fn an_abstention_in_another_question_is_not_a_status() {
    let dir = with_answers(&ANSWERS.replace("b@club.example,Ben", "b@club.example,Abstain"));
    let expected = BTreeSet::from([outcome(&[("Yes", 2), ("No", 2)], "not-adopted", &[])]);
    assert_eq!(dir.certify(&format!("{MEETING} --rule question"), &[]), expected);
    assert_eq!(dir.certify("out-election", &[]), expected);
}

#[test]
fn abstentions_stand_apart_from_blank_and_spoilt_ballots() {
    let dir = with_answers("ballot,choice\n1,Ann\n2,Abstain\n3,\n4,invalid\n5,Ann\n6,Abstain\n7,Ben\n8,blank\n");
    let text = dir.stdout("certify answers.csv --rule majority --date 2024-06-09 --out out");
    let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words.contains("Abstained 2 Spoilt 3 Ballots 8"), "{text}");
}

#[test]
fn weights_are_shown_as_they_were_written() {
    let dir = with_answers("Flat,Area,Vote\n1,70.35,Against\n2,35.1,For\n3,35.2,For\n");
    let line = "answers.csv --rule question --date 2024-06-09 --column weight=Area --quorum >50";
    let text = dir.stdout(&format!("certify {line} --voters 200.5 --steps --confirm weights-reveal --out out"));
    assert_in_order(&text, &["70.30", "70.35", "140.65 of 200.50", "140.65 × 2 = 281.30"]);
    assert!(!text.contains("7,035") && !text.contains("14,065"), "{text}");
    assert!(dir.read("out/outcome.csv").contains(",7035,"));
    dir.stdout("protocol out --lang en --out protocol.html");
    for page in ["out/report.html", "protocol.html"].map(|name| dir.read(name)) {
        assert!(
            page.contains("70.35") && !["7,035", "7,030", "14,065", "20,050"].iter().any(|units| page.contains(units))
        );
    }
    dir.remove_result();
    assert_in_order(&dir.stdout(&format!("tally {line} --voters 1281.3005")), &["140.6500 of 1,281.3005"]);
    assert_says(dir.certify_error(&format!("{line} --voters 200.500"), 2), "@voters-ambiguous()");
}

#[test]
fn a_roll_call_is_one_source_with_a_threshold_for_each_motion() {
    let mut text = "voter,question,answer\n".to_owned();
    for motion in 1..=11 {
        let answers = ["yes", "yes", "yes", "no", if motion == 2 { "absent" } else { "no" }, "abstain"];
        answers
            .iter()
            .zip('a'..)
            .for_each(|(answer, voter)| writeln!(text, "{voter},Motion {motion},{answer}").unwrap());
    }
    let dir = with_answers(&text);
    dir.certify("answers.csv --date 2024-06-09 --rule question --threshold 1=2/3 --threshold 2=2/3", &[]);
    assert_eq!(dir.read("out-election/election.toml").matches("[[source]]").count(), 1);
    let table = dir.read("out/outcome.csv");
    let yes = |motion: u8| rows_of(&table, &format!("Motion {motion},nation,1,yes,,")).concat();
    assert_eq!([1, 2, 10].map(yes), ["3,60.00,not-adopted,", "3,75.00,adopted,", "3,60.00,adopted,"]);
    dir.stdout("verify out --inputs out-election");
}

#[test]
fn both_libraries_take_a_rule_for_each_question() {
    let election = Election::new(Kind::Custom, date(2024, 6, 9)).ballots(Input::bytes("answers.csv", ANSWERS));
    let election = election.option("keep", "last").rule_for("chair", Rule::Majority).rule_for("4", Rule::Plurality);
    let result = election.seats_for("board", 2).certify().unwrap();
    let minutes = Language::ALL.map(|language| result.minutes(language).unwrap());
    assert!(minutes.iter().all(|text| text.contains("Eve — 4; Dan — 3; Fay — 1")), "{minutes:?}");

    let import = Import::new(ContestKind::Custom(CustomRule::Plurality { seats: 1 }), date(2024, 6, 9));
    let import = import.file(CsvFile::bytes("answers.csv", ANSWERS)).option("keep", "last").option("seats", "Board=2");
    let verdicts: Vec<_> =
        import.read().unwrap().outcomes().unwrap().into_iter().map(|outcome| outcome.verdict).collect();
    assert_eq!(verdicts, result.outcome().iter().map(|outcome| outcome.verdict(Language::English)).collect::<Vec<_>>());
}
