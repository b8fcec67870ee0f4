//! Tests that the library matches the command, working from bytes without a file system.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::{env, fs, io, thread};

use jiff::civil::date;
use saylau::Language::{English, Russian};
use saylau::{
    Base, ControlFigure, Election, ElectionResult, Error, ErrorKind, Files, Input, Kind, Method, ReadAt, Rule,
    Threshold, Verdict,
};
use saylau_testing::{Like, stride};
use serde_json::Value;

use crate::program::{Run, fixtures, saylau_in};

const TIE: &str = "candidate,votes\nAsh,40\nElm,30\nFir,30\n";
const CANCELLED: &str = "ballot,choice,status\n1,Ash,cast\n2,Elm,cancelled\n3,Ash,cast\n4,Elm,cancelled\n5,Elm,cast\n";

fn president() -> Election {
    Election::new(Kind::President, date(2005, 12, 4))
}

/// Reads all files under a folder, keyed by relative path.
fn files_in(folder: &Path) -> Files {
    let below = |entry: fs::DirEntry| {
        let name = entry.file_name().into_string().unwrap();
        if entry.path().is_file() {
            return vec![(name, fs::read(entry.path()).unwrap())];
        }
        files_in(&entry.path()).iter().map(|(inner, bytes)| (format!("{name}/{inner}"), bytes.to_vec())).collect()
    };
    fs::read_dir(folder).unwrap().flat_map(|entry| below(entry.unwrap())).collect()
}

/// Runs the program in a new folder with these files.
fn run(files: &Files, line: &str) -> (tempfile::TempDir, Run) {
    let folder = tempfile::tempdir().unwrap();
    for (name, bytes) in files.iter() {
        fs::create_dir_all(folder.path().join(name).parent().unwrap()).unwrap();
        fs::write(folder.path().join(name), bytes).unwrap();
    }
    let run = saylau_in(&folder, line.split(' '));
    (folder, run)
}

/// Returns in-memory elections, each with its files and the equivalent command line.
fn elections() -> Vec<(Election, Files, &'static str)> {
    let example = |name: &str| files_in(&fixtures().join("examples").join(name));
    let input = |files: &Files, name: &str| Input::bytes(name, files.get(name).unwrap());
    let (people, majilis, senate) = (example("president"), example("majilis"), example("senate"));
    let book = files_in(&fixtures().join("inputs/a-workbook"));
    let stations = Files::from_iter([
        ("north/1.csv", "candidate,votes\nAsh,70\nElm,31\n"),
        ("north/2.csv", "candidate,votes\nAsh,20\nElm,45\n"),
    ]);
    let in_north = stations.iter().map(|(name, bytes)| (name.trim_start_matches("north/"), bytes)).collect();
    let totals = Files::from_iter([
        ("seats.csv", "constituency,candidate,votes\n1,Ash,70\n1,Elm,30\n2,Fir,25\n2,Oak,75\n"),
        ("lists.csv", "party,votes\nAltyn,140\nDala,60\n"),
        ("members.csv", "name,role,key\nA. Abenova,chairperson,chair.pub\n"),
        ("chair.pub", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIClzL7NpoO2iXXg9yMxr9Mwz1+KQAB606tmw4fvhIhzb"),
    ]);
    let levels = files_in(&fixtures().join("oddities/a-nation-of-two-districts"));
    let both_rounds = |kind, files: &Files, first, second| {
        let election = Election::new(kind, first).ballots(input(files, "ballots.csv"));
        election.second_round(input(files, "second.csv")).second_date(second)
    };
    vec![
        (
            both_rounds(Kind::President, &people, date(1999, 1, 10), date(1999, 1, 24)).voters(900),
            people,
            "ballots.csv --kind president --date 1999-01-10 --second-round second.csv --second-date 1999-01-24 --voters 900",
        ),
        (
            both_rounds(Kind::Majilis, &majilis, date(1999, 10, 10), date(1999, 10, 24)),
            majilis,
            "ballots.csv --kind majilis --date 1999-10-10 --second-round second.csv --second-date 1999-10-24",
        ),
        (
            Election::new(Kind::Senate, date(1999, 9, 17))
                .ballots(input(&senate, "ballots.csv"))
                .voter_table(input(&senate, "electors.csv")),
            senate,
            "ballots.csv --kind senate --date 1999-09-17 --voters electors.csv",
        ),
        (
            Election::new(Kind::Majilis, date(2004, 9, 19))
                .ballots(input(&totals, "seats.csv"))
                .ballots(input(&totals, "lists.csv"))
                .commission(input(&totals, "members.csv"))
                .attach(input(&totals, "chair.pub")),
            totals,
            "seats.csv lists.csv --kind majilis --date 2004-09-19 --commission members.csv",
        ),
        (president().ballots(Input::folder("north", in_north)), stations, "north --kind president --date 2005-12-04"),
        (Election::stored(Input::folder("book", book.clone())), book, "."),
        (Election::stored(Input::folder("levels", levels.clone())), levels, "."),
    ]
}

#[test]
fn library_output_matches_command() {
    for (election, files, line) in elections() {
        let (folder, run) = run(&files, &format!("certify {line} --out .out"));
        assert_eq!(run.code, Some(0), "{line}: {}", run.stderr);
        let result = election.certify().unwrap();
        assert!(result.files() == files_in(&folder.path().join(".out")), "{line}");

        result.write_to(folder.path().join("again")).unwrap();
        assert!(result.files() == files_in(&folder.path().join("again")), "{line}");
        let inputs = if line == "." { folder.path().to_owned() } else { folder.path().join("again-election") };
        assert!(saylau::verify_with_inputs(&result.files(), &Input::path(inputs)).unwrap().passed(), "{line}");
    }
}

#[test]
fn certify_and_verify_work_in_memory() {
    const NOWHERE: &str = "/no/such/folder";
    if env::var_os("TMPDIR").is_none_or(|folder| folder != NOWHERE) {
        let mut again = Command::new(env::current_exe().unwrap());
        let again = again.args(["--exact", "library::certify_and_verify_work_in_memory"]).env("TMPDIR", NOWHERE);
        let run = Run::from(again.output().unwrap());
        return assert!(run.code == Some(0) && run.stdout.contains("1 passed"), "{}", run.stdout);
    }
    for (election, _, line) in elections() {
        let result = election.certify().unwrap();
        let inputs = Input::folder("election", result.election_files().unwrap());
        let verification = saylau::verify_with_inputs(&result.files(), &inputs).unwrap();
        assert!(verification.passed() && verification.text(English).contains_like("@verdict-passed()"), "{line}");
    }
}

#[test]
fn altered_result_or_inputs_fail_verification() {
    let of = |votes: &str| {
        president().ballots(Input::bytes("a.csv", format!("candidate,votes\nAsh,{votes}\nElm,30\n"))).certify().unwrap()
    };
    let (result, other) = (of("70"), of("71"));
    assert!(saylau::verify(&result.files()).unwrap().passed());
    for (name, bytes) in [
        ("results.csv", other.files().get("results.csv").unwrap()),
        ("notes.txt", b"Elm won"),
        ("signatures/x.sig", b"x"),
    ] {
        let changed: Files = result.files().iter().chain([(name, bytes)]).collect();
        assert!(!saylau::verify(&changed).unwrap().passed(), "{name}");
    }
    for inputs in [other.election_files().unwrap(), Files::from_iter([("election.toml", "format =")])] {
        assert!(!saylau::verify_with_inputs(&result.files(), &Input::folder("e", inputs)).unwrap().passed());
    }
}

#[test]
fn released_signed_result_verifies_from_bytes() {
    let release = fixtures().join("released/54a2a695");
    let (result, program) = (files_in(&release.join("signed/result")), fs::read(release.join("verify.html")).unwrap());
    let verification = saylau::verify(&result.iter().chain([("verify.html", &program[..])]).collect()).unwrap();
    assert!(
        verification.passed() && verification.text(English).contains("Signatures, "),
        "{}",
        verification.text(English)
    );
}

#[test]
fn concurrent_elections_with_same_file_name_are_independent() {
    let named = |(ash, elm): (usize, usize)| {
        let rows = (0..ash + elm).map(|at| format!("{at},{}\n", if at < ash { "Ash" } else { "Elm" }));
        president()
            .ballots(Input::bytes("ballots.csv", format!("ballot,choice\n{}", rows.collect::<Vec<_>>().concat())))
    };
    let book = |name: &str| Election::stored(Input::folder("book", files_in(&fixtures().join("inputs").join(name))));
    let all = [named((60, 40)), named((40, 60)), book("a-workbook"), book("two-sheets-of-a-workbook")];
    let alone: Vec<Files> = all.iter().map(|election| election.certify().unwrap().files()).collect();
    assert!(alone[0] != alone[1] && alone[2] != alone[3]);
    thread::scope(|scope| {
        for (election, alone) in all.iter().zip(&alone) {
            scope.spawn(move || (0..5).for_each(|_| assert_eq!(election.certify().unwrap().files(), *alone)));
        }
    });
}

#[test]
fn ranged_input_reports_progress() {
    /// An input that returns seven bytes at a time.
    struct Slow(Vec<u8>);
    impl ReadAt for Slow {
        fn length(&self) -> u64 {
            self.0.length()
        }
        fn read_at(&self, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
            let most = buffer.len().min(7);
            self.0.read_at(offset, &mut buffer[..most])
        }
    }
    let (bytes, progress) =
        (fs::read(fixtures().join("examples/president/ballots.csv")).unwrap(), Arc::new(AtomicU64::new(0)));
    let (length, counter) = (bytes.length(), Arc::clone(&progress));
    let election = president().ballots(Input::ranges("ballots.csv", Slow(bytes)));
    let result = election.progress(move |bytes| _ = counter.fetch_add(bytes, Ordering::Relaxed)).certify().unwrap();
    assert_eq!(
        result.outcome()[0].ballot_paper().votes(English),
        [("Akhmetov", 228), ("Berikova", 177), ("Valiev", 86)]
    );
    assert_eq!(progress.load(Ordering::Relaxed), length);
}

#[test]
fn reading_has_columns_papers_and_questions_but_no_voters() {
    let rows = (0..40)
        .map(|at| format!("v{at}@example.org,{},{},box {}\n", 101 + at % 2, ["Ash", "Ash", "Elm"][at % 3], at % 7));
    let file = format!("email,station,choice,remark\n{}", rows.collect::<Vec<_>>().concat());
    let election = president().ballots(Input::bytes("a.csv", file));
    #[cfg(unix)]
    {
        let folder = tempfile::tempdir().unwrap();
        election.certify().unwrap().write_to(folder.path().join("a")).unwrap();
        let copy = folder.path().join("a-election/a.csv").metadata().unwrap();
        assert_eq!(std::os::unix::fs::MetadataExt::mode(&copy) & 0o077, 0);
    }
    let reading = election.read().unwrap();
    let columns: Vec<_> = reading
        .columns()
        .iter()
        .map(|one| (one.position(), one.header(), one.role(), one.samples().join(" ")))
        .collect();
    let expected = [
        (1, "email", "voter", ""),
        (2, "station", "station", "101 102"),
        (3, "choice", "choice", "Ash Elm"),
        (4, "remark", "none", ""),
    ];
    assert_eq!(columns, expected.map(|(at, header, role, samples)| (at, header, role, samples.to_owned())));
    assert_eq!(reading.ballot_papers()[0].votes(English), [("Ash", 27), ("Elm", 13)]);
    assert!(reading.names_voters() && reading.loose_ends().iter().any(|one| one.text(Russian).contains("remark")));
}

/// Answers each question with the answer that has the next of `meanings`, and returns the result.
fn answered(mut election: Election, meanings: &[&str]) -> Result<ElectionResult, Error> {
    for meaning in meanings {
        let error = election.certify().unwrap_err();
        let answer =
            error.questions()[0].answers().iter().find(|answer| answer.meaning(English).contains_like(meaning));
        election = election.answer(answer.unwrap_or_else(|| panic!("no answer “{meaning}” to {error}")));
    }
    election.certify()
}

#[test]
fn question_offers_working_answers() {
    let election = president().ballots(Input::bytes("box.csv", CANCELLED));
    let error = election.certify().unwrap_err();
    let [question] = error.questions() else { panic!("{error}") };
    let options: Vec<Vec<_>> = question.answers().iter().map(|answer| answer.options().collect()).collect();
    assert_eq!(
        options,
        [[("skip", "status=cancelled")], [("invalid", "cancelled")], [("only", "status=cast,cancelled")]]
    );
    assert!(
        !error.is_undecided()
            && question.text(Russian).contains("cancelled")
            && question.text(Russian) != question.text(English)
    );
    for (meaning, elected) in [("@choice-skip-rows()", "Ash"), ("@choice-count-them()", "Elm")] {
        assert_eq!(answered(election.clone(), &[meaning]).unwrap().outcome()[0].elected(English), [elected]);
    }
    let table = president().ballots(Input::bytes("a.csv", "place,Xq,Ash,Elm\nA,912,510,402\nB,611,400,211\n"));
    let error = table.certify().unwrap_err();
    let states_column = |answer: &saylau::Answer| answer.options().all(|(name, _)| name == "column");
    assert!(error.questions()[0].answers().iter().any(states_column), "{error}");
}

#[test]
fn tie_and_runoff_work_in_memory() {
    let tie = president().ballots(Input::bytes("a.csv", TIE));
    let refusal = tie.certify().unwrap_err();
    assert!(refusal.is_undecided() && refusal.reading().is_some_and(|reading| reading.columns().len() == 2));
    assert_eq!(tie.clone().option("provisional", true).certify().unwrap().outcome()[0].kind(), "unresolved");
    let first = answered(tie, &["Fir"]).unwrap();
    let election = Election::stored(Input::folder("election", first.election_files().unwrap()));
    let runoff = election
        .second_round(Input::bytes("b.csv", "candidate,votes\nAsh,48\nFir,52\n"))
        .second_date(date(2005, 12, 18));
    let result = runoff.certify().unwrap();
    assert_eq!(result.outcome().iter().map(saylau::Outcome::kind).collect::<Vec<_>>(), ["runoff", "elected"]);
    assert!(result.headline(English).starts_like("@headline-president(option=Fir)"));
}

#[test]
fn finding_blocks_until_accepted_with_reason() {
    let election = president().ballots(Input::bytes("a.csv", "ballot,choice\n1,Ash\n2,Ash\n3,Elm\n4,Ash\n4,Elm\n"));
    let refusal = election.certify().unwrap_err();
    let finding = &refusal.findings()[0];
    assert_eq!((finding.code(), finding.is_blocking(), finding.place()), ("ballot-repeated", true, Some(("a.csv", 6))));
    assert!(
        answered(election.clone(), &["accepts"])
            .unwrap_err()
            .to_string()
            .contains_like("@answer-has-placeholder(name=reason, value=TEXT)")
    );
    let result = election.option("accept", "ballot-repeated").option("reason", "scanned twice").certify().unwrap();
    assert!(result.findings()[0].is_warning() && !result.findings()[0].is_blocking());
}

#[test]
fn library_enforces_command_guards() {
    let (votes, other) = (Input::bytes("a.csv", "candidate,votes\nAsh,70\nElm,30\n"), || Input::bytes("b.csv", TIE));
    let of = || president().ballots(votes.clone());
    for (election, expected) in vec![
        (president(), "@election-has-no-votes()"),
        (Election::stored(other()), "@not-a-folder()"),
        (of().voters(90), "@ballots-exceed-voters(ballots=100, voters=90)"),
        (of().option("seats", 3), "@option-unused-by-rule(option=--seats)"),
        (of().option("seats", "many"), "@invalid-option-value(option=seats, text=many)"),
        (of().control_figure(ControlFigure::Ballots(90)).control_figure(ControlFigure::Ballots(100)), "contradicts"),
        (of().list_threshold("Elm", Threshold::MAJORITY).option("list-threshold", "Elm=0"), "contradicts"),
        (of().option("colour", "red"), "@unknown-option(option=colour)"),
        (of().option("batch", true), "@option-requires-ranked(option=batch)"),
        (of().option("accept", "ballot-repeated"), "@option-requires-other(other=--reason)"),
        (of().option("round", 2).second_round(other()), "--round 2"),
        (of().option("profile", "uk-commons").option("column", "choice=1"), "@profile-with-file-options()"),
        (of().option("candidates", "Cargo.toml"), "Cargo.toml"),
        (of().candidates(Input::bytes("a.csv", "name\nAsh\n")), "@duplicate-input-name(path=a.csv)"),
        (of().candidates(Input::path("a.csv")), "@duplicate-input-name(path=a.csv)"),
        (president().ballots(Input::bytes("../a.csv", TIE)), "@invalid-input-name()"),
        (Election::new(Kind::Custom, date(2005, 12, 4)).ballots(other()), "@election-not-described()"),
        (
            Election::new(Kind::Referendum, date(2005, 12, 4))
                .ballots(Input::bytes("a.csv", "ballot,choice\n1,yes\n2,no\n3,yes\n")),
            "@quorum-needs-voters()",
        ),
    ] {
        let error = election.certify().unwrap_err().to_string();
        assert!(error.contains_like(expected), "{expected}: {error}");
    }
}

#[test]
fn library_supports_every_election_option() {
    let about_output = ["out", "steps", "key", "scanner", "json", "lang"];
    let command = saylau_cli::command_line();
    let options = command.find_subcommand("certify").unwrap().get_arguments().filter_map(|option| option.get_long());
    for option in options.filter(|option| !about_output.contains(option)) {
        let error = president().option(option, "1").certify().unwrap_err().to_string();
        assert!(!error.contains_like("@unknown-option()"), "{error}");
    }
}

#[test]
fn json_includes_reading_and_answers() {
    let files = Files::from_iter([("box.csv", CANCELLED), ("tie.csv", TIE)]);
    let last = |text: &str| serde_json::from_str::<Value>(text.lines().last().unwrap()).unwrap();
    for (file, answer) in [("box.csv", "--skip=status=cancelled"), ("tie.csv", "--lot=Elm")] {
        let line = format!("certify {file} --kind president --date 2005-12-04 --message-format json");
        assert_eq!(last(&run(&files, &line).1.stderr)["questions"][0]["answers"][0]["arguments"][0], answer);
        assert_eq!(run(&files, &format!("{line} {answer}")).1.code, Some(0));
    }
    for command in ["tally", "init"] {
        let printed: Value = serde_json::from_str(&run(&files, &format!("{command} tie.csv --json")).1.stdout).unwrap();
        assert_eq!(printed["read"]["columns"][0]["role"], "choice");
        assert_eq!(printed["read"]["ballot_papers"][0]["options"][0]["votes"], 40);
    }
}

#[test]
fn library_does_not_depend_on_cli() {
    let mut tree = Command::new(env!("CARGO"));
    let line = "tree --package saylau --no-default-features --edges normal --prefix none --locked --offline";
    let run = Run::from(tree.current_dir(env!("CARGO_MANIFEST_DIR")).args(line.split(' ')).output().unwrap());
    assert!(run.stdout.contains("saylau-job") && !run.stdout.contains("clap"), "{}{}", run.stdout, run.stderr);
}

#[test]
fn every_fixture_answer_resolves_its_question() {
    let (mut followed, mut faults, stride) = (0, Vec::new(), stride(11));
    let mut seen = BTreeSet::new();
    for (name, bytes) in files_in(&fixtures())
        .iter()
        .filter(|(name, _)| Path::new(name).extension() == Some("csv".as_ref()))
        .step_by(stride)
    {
        // Elsewhere, files with one header differ only in their figures.
        if name.starts_with("released")
            || name.starts_with("fuzz")
            || !(name.starts_with("inputs")
                || seen.insert(bytes.split(|byte| *byte == b'\n').next().map(<[u8]>::to_vec)))
        {
            continue;
        }
        let election = || president().ballots(Input::bytes("a.csv", bytes.to_vec()));
        let Some(error) = election().certify().err().filter(|error| !error.is_undecided()) else { continue };
        for question in error.questions() {
            for answer in question.answers().iter().filter(|answer| answer.is_complete()) {
                followed += 1;
                let Err(next) = election().answer(answer).certify() else { continue };
                let is_refused = next.text(English).starts_with("`--");
                if is_refused || next.questions().iter().any(|again| again.text(English) == question.text(English)) {
                    faults.push(format!("{name} {:?}: {next}", answer.options().collect::<Vec<_>>()));
                }
            }
        }
    }
    assert!(followed > 10 / stride && faults.is_empty(), "{followed} answers\n{}", faults.join("\n"));
}

#[test]
fn header_resembling_placeholder_gives_complete_answer() {
    let table = b"station,Ash,Elm,DAY\n1,52,30,7\n2,41,33,9\n";
    let election = || {
        president()
            .ballots(Input::bytes("a.csv", table.to_vec()))
            .option("candidates", "Ash,Elm")
            .option("column", "option=2-4")
    };
    let error = election().certify().unwrap_err();
    let with = |value: &str| {
        error.questions()[0].answers().iter().find(|answer| answer.options().any(|(_, own)| own == value)).unwrap()
    };
    assert!(!with("DAY=NAME").is_complete());
    election().answer(with("none=DAY")).certify().unwrap();
}

#[test]
fn typed_methods_match_options() {
    let votes = "party,votes\n\"River, Left\",570\nHill,361\nMarsh,69\ninvalid,0\n";
    let election = Election::new(Kind::Custom, date(2024, 6, 9)).ballots(Input::bytes("lists.csv", votes));
    let typed = election
        .rule(Rule::PartyList)
        .threshold(Threshold::percent(7).unwrap())
        .seats(10)
        .base(Base::Ballots)
        .method(Method::DHondt)
        .ballot_paper(["River, Left", "Hill", "Marsh"])
        .strict(true);
    let result = typed.clone().control_figure(ControlFigure::Ballots(1_000)).certify().unwrap();
    let seats = [("River, Left", 6), ("Hill", 4), ("Marsh", 0)].map(|(name, seats)| (name.to_owned(), seats));
    assert_eq!(result.outcome()[0].verdict(English), Verdict::Seats(seats.into()));
    let quorum = typed.clone().voters(2_000).quorum(Threshold::MAJORITY).certify().unwrap();
    assert_eq!(quorum.outcome()[0].verdict(English), Verdict::NoQuorum);
    assert_eq!(typed.control_figure(ControlFigure::Ballots(999)).certify().unwrap_err().kind(), ErrorKind::Undecided);

    let half = president().ballots(Input::bytes("a.csv", "candidate,votes\nAsh,50\nElm,30\nOak,18\ninvalid,2\n"));
    assert_eq!(half.certify().unwrap().outcome()[0].verdict(English), Verdict::Elected("Ash".into()));
    let by_1998 = half.law("1998").certify().unwrap();
    assert_eq!(by_1998.outcome()[0].verdict(English), Verdict::Runoff("Ash".into(), "Elm".into()));
}

#[test]
fn errors_have_kind_and_source() {
    let error = |election: Election| election.certify().unwrap_err();
    let missing = error(president().ballots(Input::path("no/such.csv")));
    assert_eq!(missing.kind(), ErrorKind::Input);
    assert!(std::error::Error::source(&missing).unwrap().to_string().contains_like("@file-not-found()"));
    assert_eq!(error(president().ballots(Input::bytes("a.csv", CANCELLED))).kind(), ErrorKind::Question);
    assert_eq!(error(president().ballots(Input::bytes("a.csv", TIE))).kind(), ErrorKind::Undecided);
    let usage = error(president().ballots(Input::bytes("a.csv", TIE)).seats(0));
    assert!(usage.kind() == ErrorKind::Usage && std::error::Error::source(&usage).is_none());
}

#[test]
fn outcome_serialises_with_names() {
    let election = Election::new(Kind::President, date(2005, 12, 4)).ballots(Input::bytes("votes.csv", TIE));
    let result = election.option("lot", "Fir").certify().unwrap();
    let expected = serde_json::json!([{
        "contest": "contest",
        "constituency": "nation",
        "votes": [["Ash", 40], ["Elm", 30], ["Fir", 30]],
        "verdict": {"runoff": ["Ash", "Fir"]},
        "deputies": [],
    }]);
    assert_eq!(serde_json::to_value(result.outcome()).unwrap(), expected);
}

#[test]
fn stopped_count_fails_and_writes_nothing() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, out) = (scratch.path().join("votes.csv"), scratch.path().join("out"));
    fs::write(&file, format!("choice\n{}", "Ash\nAsh\nElm\n".repeat(1 << 20))).unwrap();
    let stoppable = || {
        let stop = saylau::Stop::default();
        let shared = stop.clone();
        (stop, rayon::ThreadPoolBuilder::new().start_handler(move |_| shared.obey()).build().unwrap())
    };
    for input in [Input::path(&file), Input::bytes("votes.csv", fs::read(&file).unwrap())] {
        let election = president().ballots(input);

        let (stop, pool) = stoppable();
        let stopped_at_first_read = election.clone().progress(move |_| stop.request());
        assert!(pool.install(|| stopped_at_first_read.tally()).is_err());

        let (stop, pool) = stoppable();
        let result = pool.install(|| election.certify()).unwrap();
        stop.request();
        assert!(pool.install(|| result.write_to(&out)).is_err());
        assert_eq!(fs::read_dir(scratch.path()).unwrap().count(), 1);
    }
}
