//! Tests of the command line that start the executable.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_testing::{Like, assert_like};

use crate::program::{Run, command, copy_folder, fixtures, spawn, spawn_in};

fn majilis_2004() -> PathBuf {
    fixtures().join("history/majilis-2004-lists")
}

/// Certifies the Majilis of 2004 into `scratch/out`.
fn certified(scratch: &Path) -> PathBuf {
    let out = scratch.join("out");
    let run = spawn([Path::new("certify"), &majilis_2004(), Path::new("--out"), &out]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    out
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let mut files: Vec<PathBuf> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    files
}

#[test]
fn final_count_suggests_protocol_command() {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    for (more, expected) in [(vec![], true), (vec![Path::new("--provisional")], false)] {
        let run = spawn([vec![Path::new("certify"), &majilis_2004(), Path::new("--out"), &out], more].concat());
        let command = format!("saylau protocol {}", out.display());
        assert_eq!(run.stdout.contains(&command), expected, "{}", run.stdout);
    }
}

#[test]
fn every_build_writes_printable_protocol() {
    let scratch = tempfile::tempdir().unwrap();
    let (out, commission) = (scratch.path().join("out"), fixtures().join("oddities/a-commission-of-seven"));
    let run = spawn([Path::new("certify"), &commission, Path::new("--out"), &out]);
    let command = run.stdout.lines().find_map(|line| line.strip_prefix("Next     saylau ")).unwrap();
    let run = spawn(command.split(' '));
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let page = fs::read_to_string(scratch.path().join("out-protocol.html")).unwrap();
    assert!(run.stdout.ends_with("out-protocol.html\n") && page.contains("<html lang=\"en\">"), "{}", run.stdout);
    assert!(page.contains("Aigul Sarsenova"));
    assert_eq!(page.matches("class=\"line\"").count(), 7, "each member has a line to sign on");
}

#[test]
fn output_can_be_quiet_coloured_or_json() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("results.csv");
    fs::write(&file, "Ward,Ellen Park,Thomas Wright\nNorth,412,391\nSouth,305,340\nEast,288,260\n").unwrap();
    let (file, out) = (file.to_str().unwrap(), scratch.path().join("out").into_os_string().into_string().unwrap());
    let run = spawn(["tally", file, "-q"]);
    assert!(run.stdout.contains("Ellen Park") && run.stderr.is_empty(), "{}", run.stderr);
    assert_eq!(spawn(["tally", file, "--json"]).stdout, spawn(["tally", file, "--format", "json"]).stdout);
    let majilis = majilis_2004().into_os_string().into_string().unwrap();
    let run = spawn(["certify", &majilis, "-o", &out, "--color", "always"]);
    assert!(run.stdout.contains_like("\n\u{1b}[1m@headline-seats(option=Otan, seats=7, all=10)"), "{}", run.stdout);
    let quiet = spawn(["certify", &majilis, "-o", &out, "--quiet"]).stdout;
    assert!(
        quiet.starts_like("@headline-seats(option=Otan, seats=7, all=10)")
            && quiet.ends_like("@stand-below(lists=6)\n"),
        "{quiet}"
    );
    let printed = spawn(["certify", &majilis, "-o", &out, "--json"]).stdout;
    assert_eq!(printed.trim_end(), fs::read_to_string(Path::new(&out).join("record.json")).unwrap().trim_end());
    let verified = |more: &str| spawn(["verify", &out, more]);
    let checks: serde_json::Value = serde_json::from_str(&verified("--json").stdout).unwrap();
    assert!(checks["passed"] == true && checks["checks"][0]["status"] == "passed", "{checks}");
    assert_eq!((verified("-q").code, verified("-q").stdout), (Some(0), String::new()));
}

/// Runs a command line in `folder` and returns its JSON output. Asserts that every file it reports exists.
fn run_json(line: &str, folder: &Path) -> serde_json::Value {
    let run = spawn_in(folder, line.split(' '));
    let object: serde_json::Value = serde_json::from_str(&run.stdout)
        .unwrap_or_else(|error| panic!("{line}: {error}\n{}{}", run.stdout, run.stderr));
    for file in object["written"].as_array().into_iter().flatten() {
        assert!(folder.join(file.as_str().unwrap()).is_file(), "{line}: {file}");
    }
    object
}

#[test]
fn every_command_reports_json() {
    let scratch = tempfile::tempdir().unwrap();
    let run = |line: &str| run_json(line, scratch.path());
    fs::write(scratch.path().join("town.csv"), "Ward,Ellen Park,Thomas Wright\nNorth,412,391\nSouth,305,340\n")
        .unwrap();
    let begun = run("init town.csv --rule plurality --json");
    assert_eq!((&begun["folder"], &begun["open"]), (&"town".into(), &serde_json::json!(["date", "seats"])));
    assert_eq!(begun["written"], serde_json::json!(["town/election.toml", "town/town.csv"]));
    assert_eq!(run("example --json")["written"].as_array().unwrap().len(), 2);
    let record = run("certify majilis-2004 -o result --json");
    assert_eq!(run("protocol result --json")["written"], serde_json::json!(["result-protocol.html"]));
    assert_eq!(run("page result --json")["written"][0], "result/report.html");
    assert_eq!(run("export result --json")["written"].as_array().unwrap().len(), 6);
    let proof = run("prove result nation --json");
    assert_eq!(proof["root"], record["roots"][0]["sha256"], "{proof}");
    assert_eq!(proof["subject"]["level"], "station");
}

#[test]
fn law_json_has_three_languages_and_parameters() {
    let run = |line: &str| run_json(line, Path::new("."));
    let law = run("law 51.5 --edition 1998 --json");
    assert!(
        law["rules"][0]["rule"]["kk"].is_string() && law["rules"][0]["citations"][0]["act"] == "constitution",
        "{law}"
    );
    // Seven per cent until 2021, then five.
    let bar = |edition: &serde_json::Value| {
        let parameters = edition["parameters"].as_array().unwrap().iter();
        parameters.filter(|one| one["key"] == "list-bar-percent").map(|one| one["value"].clone()).collect::<Vec<_>>()
    };
    assert_eq!(bar(&law["edition"]), ["7"]);
    assert_eq!(bar(&run("law --edition 2026 --json")["edition"]), ["5"]);
    let apart = run("law --diff 1998 2026 --json");
    let bars = apart["parameters"].as_array().unwrap().iter().find(|one| one["key"] == "list-bar-percent").unwrap();
    assert_eq!((&bars["from"]["value"], &bars["to"]["value"]), (&"7".into(), &"5".into()));
}

#[test]
fn default_output_folder_is_new() {
    let scratch = tempfile::tempdir().unwrap();
    let run = |line: &str| {
        let run = spawn_in(&scratch, line.split(' '));
        assert_eq!(run.code, Some(0), "{line}: {}", run.stderr);
        run.stdout
    };
    fs::create_dir(scratch.path().join("files")).unwrap();
    fs::write(scratch.path().join("files/town.csv"), "Ward,Ann,Bob\nNorth,412,391\nSouth,305,340\n").unwrap();
    let rule = "--rule plurality --seats 1 --date 2024-06-09 --lang en";
    assert!(run(&format!("init files/town.csv {rule}")).contains("\nfiles/town/election.toml written."));
    let again = run(&format!("init files/town.csv {rule}"));
    assert!(again.contains("saylau certify files/town-2 --out files/town-2-result"), "{again}");
    assert!(run(&format!("init files/town {rule}")).contains("\nfiles/town-election/election.toml written."));
    assert!(run("init --ballot Ann --ballot Bob --date 2026-12-20 --lang en").starts_with("election/election.toml"));
    run("certify files/town -o result");
    assert!(run("export result").starts_with("result-export/ballots.csv\n"));
    assert!(run("export result").starts_with("result-export-2/ballots.csv\n"));
}

#[test]
fn unnamed_contest_takes_election_title() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, town, out) = (scratch.path().join("town.csv"), scratch.path().join("town"), scratch.path().join("out"));
    fs::write(&file, "Ward,Ann,Bob\nNorth,412,391\nSouth,305,340\n").unwrap();
    let rule = ["--rule", "plurality", "--seats", "1", "--date", "2024-06-09", "--title", "Mayor of the town"];
    assert_eq!(spawn([Path::new("init"), &file].into_iter().chain(rule.map(Path::new))).code, Some(0));
    assert_eq!(spawn([Path::new("certify"), &town, Path::new("--out"), &out]).code, Some(0));
    let verified = spawn([Path::new("verify"), &out]).stdout;
    assert!(verified.contains_like("@standing-own-rule(contests=Mayor of the town)"), "{verified}");
    let page = fs::read_to_string(out.join("report.html")).unwrap();
    assert!(page.contains(r#""id":"contest","title":"Mayor of the town""#), "the list of stations says whose they are");
}

#[test]
fn folder_error_shows_usable_path() {
    let scratch = tempfile::tempdir().unwrap();
    fs::create_dir(scratch.path().join("town")).unwrap();
    fs::write(scratch.path().join("town/election.toml"), "id = \"town\"\ndate = someday\n").unwrap();
    let run = |more: &[&str]| spawn_in(&scratch, [&["certify", "town"], more].concat()).stderr;
    assert!(run(&[]).contains("--> town/election.toml:2:8"), "{}", run(&[]));
    // JSON paths are relative, so they stay valid if the folder moves.
    assert!(run(&["--message-format", "json"]).contains("\"file\":\"election.toml\""));
}

#[test]
fn certify_supports_law_and_party_list_rule() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("lists.csv");
    fs::write(&file, "Station,Red,Blue,Green\n1,30000,20000,14000\n2,23000,4000,9000\n").unwrap();
    let run = |line: &str| {
        let run = spawn(["tally", file.to_str().unwrap()].into_iter().chain(line.split(' ')));
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        run.stdout
    };
    // D'Hondt by hand: 53,000, 26,500, 24,000, 23,000, 17,667, 13,250 and 12,000 are the seven largest averages.
    let lists = run("--rule party-list --seats 7 --method d-hondt --date 2024-06-09");
    assert!(lists.contains_like("@headline-seats(option=Red, seats=4, all=7)"), "{lists}");
    let law = run("--kind majilis-list --date 2004-09-19");
    assert!(law.contains_like("@act-elections() as of 15 April 2004"), "{law}");
}

#[test]
fn ballot_numbers_can_restart_per_file() {
    let scratch = tempfile::tempdir().unwrap();
    fs::write(scratch.path().join("1.csv"), "ballot,choice\n1,Ann\n2,Ann\n3,Ben\n").unwrap();
    fs::write(scratch.path().join("2.csv"), "ballot,choice\n1,Ben\n2,Ben\n3,Ben\n").unwrap();
    let counted = spawn([Path::new("tally"), scratch.path()]);
    assert!(
        counted.stdout.contains_like("@close-ahead(first=Ben, votes=2, second=Ann)."),
        "{}{}",
        counted.stdout,
        counted.stderr
    );
}

#[test]
fn single_file_folder_is_counted_as_file() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("village.csv");
    fs::write(
        &file,
        "Polling place,Labour,Village Voice,Greens\nHall,201,310,42\nSchool,240,320,13\nBarn,180,290,22\n",
    )
    .unwrap();
    fs::write(scratch.path().join("~$village.xlsx"), "Ann").unwrap();
    let counted = spawn([Path::new("tally"), scratch.path()]);
    assert!(
        counted.stdout.contains_like("@close-ahead(first=Village Voice, votes=299, second=Labour)."),
        "{}",
        counted.stdout
    );
    assert_eq!(counted.stdout, spawn([Path::new("tally"), &file]).stdout);
}

#[test]
fn totals_are_localised() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("results.csv");
    fs::write(&file, "Участок;Иванов И.И.;Петрова А.А.\n1;412;391\n2;305;340\n3;288;260\n").unwrap();
    let run = |more: &[&str]| {
        Run::from(command().arg("tally").arg(&file).args(more).env("LC_ALL", "ru_RU.UTF-8").output().unwrap())
    };
    let russian = run(&[]);
    assert!(
        russian.stdout.ends_like("@ru:close-ahead(first=Иванов И.И., votes=14, second=Петрова А.А.) @ru:base-of-votes(base=1\u{202f}996)\n3 участка\n"),
        "{}",
        russian.stdout
    );
    assert!(russian.stderr.contains_like("@ru:tally-read(rows=3)"), "{}", russian.stderr);
    assert!(run(&["--lang", "kk"]).stdout.contains_like("@kk:close-ahead(votes=14)"));
    assert_eq!(run(&["--format", "csv"]).stdout, run(&["--format", "csv", "--lang", "en"]).stdout);
}

#[test]
fn stacked_ward_tables_are_a_question() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("wards.csv");
    let wards = "Ward 1 (2 seats),,\nCandidate,Party,Votes\nAlice Hart,Red,612\nBen Cole,Blue,580\n,,\n\
        Ward 2 (1 seat),,\nCandidate,Party,Votes\nDan Booth,Red,702\nEve Stone,Blue,410\n";
    fs::write(&file, wards).unwrap();
    let run = spawn(["tally", file.to_str().unwrap(), "--missing=zero"]);
    assert!(run.code == Some(2) && run.stderr.contains_like("wards.csv:6: @second-table-found()"), "{}", run.output());
}

#[test]
fn registered_voters_and_blank_ballots_are_labelled() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("result.csv");
    let run = |table: &str, more: &[&str]| {
        fs::write(&file, table).unwrap();
        spawn(["tally", file.to_str().unwrap(), "--lang", "en"].iter().chain(more)).stdout
    };
    let blank = run("Candidatura,Votos\nPartido Uno,1204\nPartido Dos,980\nVotos en blanco,42\n", &[]);
    assert!(blank.contains_like("(@account-blank())"), "{blank}");
    let rows = "101,900,300,290,12\n102,750,205,240,5\n201,1020,240,330,11\n";
    let rule = ["--rule", "plurality", "--seats", "1", "--date", "2026-12-20"];
    let elected = run(&format!("Учаске,Сайлаушылар,Ахметов А.,Берікқызы Д.,Жарамсыз\n{rows}"), &rule);
    assert!(elected.contains_like("@headline-elected(option=Берікқызы Д.)"), "{elected}");
}

#[test]
fn stations_reported_column_is_a_question() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("mayor.csv");
    let table = "Candidate,Party,Votes\nJane Doe,DEM,4700\nJohn Roe,REP,4449\n";
    fs::write(&file, format!("Mayor of Millbrook,,\nPrecincts Reporting: 9 of 12,,\n{table}")).unwrap();
    let run = spawn(["tally", file.to_str().unwrap(), "--rule=plurality", "--seats=1", "--date=2024-11-05"]);
    assert!(run.code == Some(2) && run.stderr.contains_like("mayor.csv:2: @ask-note()"), "{}", run.output());
}

#[test]
fn certify_names_winner_and_writes_report() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, page) = (scratch.path().join("results.csv"), scratch.path().join("result.html"));
    fs::write(&file, "Ward,Ellen Park,Thomas Wright\nNorth,412,391\nSouth,305,340\nEast,288,260\n").unwrap();
    let rule = ["--rule", "plurality", "--seats", "1", "--date", "2024-06-09", "--lang", "en", "--page"].map(Path::new);
    let run = |page: &Path| spawn([&[Path::new("tally"), &file], &rule[..], &[page]].concat());
    let output = run(&page);
    assert_eq!(output.code, Some(0), "{}", output.stderr);
    assert!(
        fs::read_to_string(&page)
            .unwrap()
            .contains_like("@close-ahead(first=Ellen Park, votes=14, second=Thomas Wright); @close-would(ballots=7)")
    );
    assert!(output.stdout.contains_like("@headline-elected(option=Ellen Park)"), "{}", output.stdout);
    assert!(fs::read_to_string(&page).unwrap().contains_like("<title>@headline-elected(option=Ellen Park)"));
    let object = spawn([&[Path::new("tally"), &file, Path::new("--json")], &rule[..], &[&page]].concat());
    let object: serde_json::Value = serde_json::from_str(&object.stdout).unwrap();
    let outcome = &object["results"][0]["determinations"][0]["outcome"];
    assert_eq!((&outcome["elected"], &object["provisional"]), (&serde_json::json!(["Ellen Park"]), &false.into()));
    let own = run(&file);
    assert_eq!(own.code, Some(2), "{}", own.stderr);
    assert!(fs::read_to_string(&file).unwrap().starts_with("Ward,"), "the counted file is still there");
}

#[test]
fn what_if_result_is_never_final() {
    let scratch = tempfile::tempdir().unwrap();
    let (out, what_if) = (certified(scratch.path()), scratch.path().join("what-if"));
    let law = [Path::new("--law"), Path::new("1998")];
    let run = spawn([[Path::new("certify"), &majilis_2004()], [Path::new("--out"), &what_if], law].concat());
    assert!(!run.stdout.contains("saylau protocol"), "{}", run.stdout);
    let run = spawn([Path::new("diff"), &out, &what_if]);
    let standings: Vec<&str> = run.stdout.lines().filter(|line| line.contains("; version")).collect();
    let what_if = "    @state-other-edition(name=1998); @comparison-edition(name=1998)";
    assert_like(standings.join("\n"), format!("    @state-counted(); @comparison-edition(name=2004)\n{what_if}"));
}

#[test]
fn result_does_not_replace_working_directory() {
    let scratch = tempfile::tempdir().unwrap();
    let run = spawn_in(&scratch, [Path::new("certify"), &majilis_2004(), Path::new("--out"), Path::new(".")]);
    assert_eq!(run.code, Some(2));
    assert!(run.stderr.starts_like("error: @invalid-result-folder(path=.)"), "{}", run.stderr);
    assert_eq!(files(scratch.path()), [] as [std::path::PathBuf; 0]);
}

#[test]
fn suggested_command_runs_verbatim() {
    let scratch = tempfile::tempdir().unwrap();
    let protocols = majilis_2004().join("protocols.csv");
    for (command, from, options) in
        [("generate", &majilis_2004(), &["--stations=20", "--ballots=none"][..]), ("init", &protocols, &[])]
    {
        let out = format!("my {command}/");
        let run = spawn_in(&scratch, [&[command, from.to_str().unwrap(), "--out", &out], options].concat());
        let next = format!("saylau certify 'my {command}' --out 'my {command}-result'");
        assert!(run.stdout.contains(&next), "{}{}", run.stdout, run.stderr);
    }
}

#[test]
fn example_is_written_once_and_its_commands_work() {
    let scratch = tempfile::tempdir().unwrap();
    let typed = |line: &str| spawn_in(&scratch, line.split(' ').skip(1));
    for name in [" president", "", " majilis", " senate", " vote", " procedure"] {
        let example = &format!("saylau example{name}");
        let written = typed(example);
        let next = written.stdout.lines().find_map(|line| line.strip_prefix("Then: ")).unwrap();
        let run = typed(next);
        assert_eq!(run.code, Some(0), "{next}: {}", run.stderr);
        let again = typed(example);
        assert_eq!(again.code, Some(2), "{}", again.stdout);
        assert!(again.stderr.contains_like("@output-exists()"), "{}", again.stderr);
    }
}

#[test]
fn shell_completions_are_generated() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let run = spawn(["completions", shell]);
        assert!(run.code == Some(0) && run.stdout.contains("require-certified"), "{shell}: {}", run.stderr);
    }
}

#[test]
fn wrong_argument_suggests_correct_one() {
    let scratch = tempfile::tempdir().unwrap();
    fs::write(scratch.path().join("council.csv"), "station,Ann,Bob\n1,10,20\n2,30,5\n").unwrap();
    certified(scratch.path());
    let check = |line: &str, expected: &str| {
        let run = spawn_in(&scratch, line.split(' '));
        assert!(run.code == Some(2) && run.stderr.contains_like(expected), "{line}: {}", run.stderr);
    };
    check("council.csv", "`saylau tally council.csv`");
    check("tally councli.csv", "@hint-did-you-mean(meant=council.csv)");
    check("tally council.csv --contest Mayor", "@contest-option-unneeded()");
    check("certify nowhere --out there", "@folder-not-found()");
    fs::write(scratch.path().join("~$council.csv"), "Ann").unwrap();
    check("tally ~$council.csv", "@hint-specify-workbook(workbook=council.csv)");
    check("verify council.csv", "@neither-result-nor-proof(path=council.csv)");
    check("verify out/report.html", "@single-result-file(folder=out)");
    fs::create_dir(scratch.path().join("town")).unwrap();
    fs::write(scratch.path().join("town/election.toml"), "").unwrap();
    check("verify town", "@election-not-result(command=saylau certify town --out town-result)");
    check("tally council.csv --rule plurality --seats 1 --date 9/6/2024", "the day and the month are ambiguous");
    check("tally council.csv --rule plurality --seats 1 --date soon", "expected @noun-date() as year-month-day");
    check("init council.csv --out council.csv", "@out-requires-folder(path=council.csv)");
    check(
        "init council.csv --out village --rule plurality --seats three",
        "@finding-votes-not-a-number.expected(), such as 3",
    );
}

#[test]
fn ballot_finding_has_location_and_no_empty_figures() {
    let scratch = tempfile::tempdir().unwrap();
    let election = fixtures().join("inputs/a-rehearsal-with-planted-faults");
    let run = spawn([Path::new("certify"), &election, Path::new("--out"), &scratch.path().join("out")]);
    assert_eq!(run.code, Some(3));
    assert!(
        run.stderr
            .contains_like("a-rehearsal-with-planted-faults/ballots.csv:953:30: @finding-choice-unknown(choice=aX)"),
        "{}",
        run.stderr
    );
    let numbered = |line: &&str| line.split_once('|').is_some_and(|(number, _)| number.trim().parse::<u64>().is_ok());
    let empty: Vec<&str> = run.stderr.lines().filter(numbered).filter(|line| line.trim_end().ends_with('|')).collect();
    assert_eq!(empty, [""; 0]);
}

#[test]
fn uncounted_column_suggests_option() {
    let folder = fixtures().join("inputs/a-column-that-may-be-votes");
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let run = spawn([Path::new("certify"), &folder, Path::new("--out"), &out]);
    assert_eq!(run.code, Some(3), "{}", run.stdout);
    assert!(run.stderr.contains_like("@finding-columns-may-be-votes(columns=Centre, Left)"), "{}", run.stderr);
    let advice = run.stderr.split_once("--column ").unwrap().1.split(';').next().unwrap();
    let town = folder.join("town.csv");
    let counted = spawn(["tally", town.to_str().unwrap(), "--column", advice]);
    for (name, votes) in [("Centre", "1,441"), ("Left", "510"), ("Free voters", "1,221"), ("Greens", "107")] {
        let line = counted.stdout.lines().find(|line| line.ends_with(name)).unwrap_or_default();
        assert!(line.split_whitespace().next() == Some(votes), "{name}: {}{}", counted.stdout, counted.stderr);
    }
    assert!(!counted.stderr.contains("Not counted"), "{}", counted.stderr);
}

#[test]
fn oversized_proof_is_not_truncated() {
    let scratch = tempfile::tempdir().unwrap();
    let proof = scratch.path().join("proof.json");
    fs::write(&proof, vec![b' '; (16 << 20) + 1]).unwrap();
    let run = spawn([Path::new("verify"), &proof, Path::new("--root"), Path::new("00")]);
    assert_eq!(run.code, Some(2), "{}", run.stdout);
    assert!(run.stderr.contains_like("@proof-file-too-large(max_file_bytes=16777216)"), "{}", run.stderr);
}

#[test]
fn every_subcommand_help_has_example() {
    let subcommands = [
        "certify",
        "tally",
        "inspect",
        "init",
        "verify",
        "protocol",
        "export",
        "sign",
        "diff",
        "law",
        "calendar",
        "eligibility",
        "composition",
        "succession",
        "vote",
        "absences",
        "procedure",
        "example",
        "generate",
        "bench",
        "completions",
    ];
    for subcommand in subcommands {
        let run = spawn([subcommand, "--help"]);
        assert_eq!(run.code, Some(0));
        assert!(run.stdout.contains(&format!("saylau {subcommand} ")), "{}", run.stdout);
        let (example, shared) = (run.stdout.find("Example"), run.stdout.find("Global options"));
        assert!(example.is_some() && example < shared, "{}", run.stdout);
    }
    assert_eq!(spawn(["no-such-subcommand"]).code, Some(2));
}

#[test]
fn help_starts_with_three_main_tasks() {
    let help = spawn(["--help"]).stdout;
    let top = help.split("Usage:").next().unwrap();
    let commands: Vec<_> = top.lines().filter_map(|line| line.strip_prefix("  saylau ")?.split(' ').next()).collect();
    assert_eq!(commands, ["tally", "certify", "bench"], "{help}");
    for (job, command) in [("import", "saylau tally"), ("report", "saylau certify"), ("benchmark", "'bench'")] {
        let run = spawn([job]);
        assert!(
            run.code == Some(2) && run.stderr.contains(command) && !run.stderr.contains("export"),
            "{}",
            run.stderr
        );
    }
}

#[test]
fn bar_is_alias_of_threshold() {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("lists.csv");
    fs::write(&file, "party,votes\nReds,600\nBlues,300\nGreens,100\n").unwrap();
    let seats = |option: &str| {
        let rule = ["--date=2024-06-09", "--rule=party-list", "--seats=10", "--method=d-hondt", option];
        spawn(["tally", file.to_str().unwrap()].into_iter().chain(rule)).stdout
    };
    assert!(
        seats("--threshold=10").contains_like("@headline-seats(option=Reds, seats=6, all=10)"),
        "{}",
        seats("--threshold=10")
    );
    assert!(
        seats("--threshold=11").contains_like("@headline-seats(option=Reds, seats=7, all=10)"),
        "{}",
        seats("--threshold=11")
    );
}

#[test]
fn modified_output_is_detected() {
    let scratch = tempfile::tempdir().unwrap();
    let out = certified(scratch.path());
    for file in files(&out) {
        let whole = fs::read(&file).unwrap();
        if whole.is_empty() {
            continue;
        }
        for at in [0, whole.len() / 3, whole.len() / 2, whole.len() - 1] {
            let mut changed = whole.clone();
            changed[at] ^= 1;
            fs::write(&file, &changed).unwrap();
            let run = spawn([Path::new("verify"), &out]);
            assert_eq!(run.code, Some(1), "byte {at} of {}:\n{}{}", file.display(), run.stdout, run.stderr);
        }
        fs::write(&file, &whole).unwrap();
    }
    assert_eq!(spawn([Path::new("verify"), &out]).code, Some(0));
}

#[test]
fn missing_or_extra_output_is_detected() {
    let scratch = tempfile::tempdir().unwrap();
    let out = certified(scratch.path());
    for file in files(&out) {
        let whole = fs::read(&file).unwrap();
        fs::remove_file(&file).unwrap();
        let run = spawn([Path::new("verify"), &out]);
        assert_ne!(run.code, Some(0), "{} is gone and nobody noticed", file.display());
        fs::write(&file, whole).unwrap();
    }
    fs::write(out.join("added.txt"), "?").unwrap();
    assert_eq!(spawn([Path::new("verify"), &out]).code, Some(1));
}

#[test]
fn modified_input_is_detected() {
    let scratch = tempfile::tempdir().unwrap();
    let out = certified(scratch.path());
    let inputs = scratch.path().join("inputs");
    copy_folder(&majilis_2004(), &inputs);
    for file in files(&inputs) {
        if file.ends_with("expected.toml") {
            continue;
        }
        let whole = fs::read(&file).unwrap();
        for at in [0, whole.len() / 3, whole.len() / 2, whole.len() - 1] {
            let mut changed = whole.clone();
            changed[at] ^= 1;
            fs::write(&file, &changed).unwrap();
            let run = spawn([Path::new("verify"), &out, Path::new("--inputs"), &inputs]);
            assert_eq!(run.code, Some(1), "byte {at} of {}:\n{}{}", file.display(), run.stdout, run.stderr);
        }
        fs::write(&file, &whole).unwrap();
    }
    assert_eq!(spawn([Path::new("verify"), &out, Path::new("--inputs"), &inputs]).code, Some(0));
}

#[test]
fn unrelated_folder_is_not_overwritten() {
    let scratch = tempfile::tempdir().unwrap();
    let precious = scratch.path().join("precious");
    fs::create_dir(&precious).unwrap();
    fs::write(precious.join("letter.txt"), "dear commission").unwrap();
    let run = spawn([Path::new("certify"), &majilis_2004(), Path::new("--out"), &precious]);
    assert_eq!(run.code, Some(2), "{}", run.stderr);
    assert_eq!(fs::read_to_string(precious.join("letter.txt")).unwrap(), "dear commission");
    assert_eq!(files(&precious).len(), 1);
}

#[test]
fn rerun_replaces_result_without_leftovers() {
    let scratch = tempfile::tempdir().unwrap();
    let out = certified(scratch.path());
    let first = fs::read(out.join("record.json")).unwrap();
    certified(scratch.path());
    assert_eq!(fs::read(out.join("record.json")).unwrap(), first);
    assert_eq!(files(scratch.path()), [out]);
}

#[test]
fn outputs_contain_no_local_paths() {
    let scratch = tempfile::tempdir().unwrap();
    let out = certified(scratch.path());
    let machine = env!("CARGO_MANIFEST_DIR");
    for file in files(&out) {
        let text = String::from_utf8(fs::read(&file).unwrap()).unwrap();
        assert!(!text.contains(machine) && !text.contains(scratch.path().to_str().unwrap()), "{}", file.display());
    }
}

#[test]
fn control_characters_in_names_are_escaped() {
    let scratch = tempfile::tempdir().unwrap();
    let ballots = scratch.path().join("ballots.csv");
    fs::write(&ballots, "station,choice\n17,a\u{1b}[2Jb\n17,c,\u{1b}[1A\n18,d\u{202e}e\n").unwrap();
    let run = spawn([Path::new("tally"), &ballots]);
    assert!(run.code == Some(3) && !run.stderr.contains('\u{1b}'), "{}", run.stderr);
    fs::write(&ballots, "station,choice\n17,a\u{1b}[2Jb\n18,d\u{202e}e\n").unwrap();
    let run = spawn([Path::new("tally"), &ballots]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    assert!(run.stdout.contains("a<U+001B>[2Jb") && run.stdout.contains("d<U+202E>e"), "{}", run.stdout);
    assert!(!run.stdout.contains('\u{1b}') && !run.stderr.contains('\u{1b}'), "{}", run.stderr);
}

#[test]
fn written_tables_contain_no_formulas() {
    let scratch = tempfile::tempdir().unwrap();
    let (election, out) = (scratch.path().join("election"), scratch.path().join("out"));
    fs::create_dir(&election).unwrap();
    let toml = r#"id = "=A1"
date = 2004-09-19
title = "=A1"
[[contest]]
id = "@lists"
kind = "majilis-list"
[[contest.option]]
id = '=HYPERLINK("http://x","y")'
[[contest.option]]
id = "+b"
[[source]]
kind = "protocols"
layout = "wide"
files = ["=p.csv"]
contest = "@lists"
[source.columns]
station = "station"
"#;
    let table = "station,\"=HYPERLINK(\"\"http://x\"\",\"\"y\"\")\",+b,-note\n=1+1,5,6,1\n@SUM(A1),7,x,1\n-3,7,8,9,10\na,7,8,@x\n";
    fs::write(election.join("election.toml"), toml).unwrap();
    fs::write(election.join("=p.csv"), table).unwrap();
    let run = spawn([Path::new("certify"), &election, Path::new("--provisional"), Path::new("--out"), &out]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let tally = spawn([Path::new("tally"), &election.join("=p.csv"), Path::new("--format"), Path::new("csv")]);
    fs::write(out.join("tally.csv"), tally.stdout).unwrap();
    let tables = files(&out).into_iter().filter(|file| file.extension().is_some_and(|ending| ending == "csv"));
    let mut names = 0;
    for table in tables {
        let mut reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).from_path(&table).unwrap();
        for cell in reader.records().flat_map(|row| row.unwrap().iter().map(str::to_owned).collect::<Vec<_>>()) {
            assert!(!cell.starts_with(['=', '+', '-', '@', '\t', '\r']), "{}: {cell}", table.display());
            names += u32::from(cell.starts_with('\''));
        }
    }
    assert!(names > 10, "{names}");
}

#[test]
fn other_law_edition_changes_outcome() {
    // On all ballots in the boxes, the base before 2004, the AIST list stands at 6.87 % and gets no seat.
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let run =
        spawn([Path::new("certify"), &majilis_2004(), Path::new("--law"), Path::new("1998"), Path::new("--out"), &out]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let record: serde_json::Value = serde_json::from_slice(&fs::read(out.join("record.json")).unwrap()).unwrap();
    let seats = record["results"][0]["determinations"][0]["outcome"]["seats"].as_array().unwrap();
    let seats: Vec<u64> = seats.iter().filter_map(|list| list["seats"].as_u64()).filter(|seats| *seats > 0).collect();
    assert_eq!(seats, [7, 2, 1]);
}

#[test]
fn pdf_protocol_is_written_or_install_hint_is_shown() {
    let scratch = tempfile::tempdir().unwrap();
    let out = certified(scratch.path());
    let before = files(&out);
    let pdf = scratch.path().join("pdf-protocol.pdf");
    let protocol = |pdf: &Path| spawn([Path::new("protocol"), &out, Path::new("--pdf"), pdf]);
    let run = protocol(&pdf);
    if cfg!(feature = "pdf") {
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        assert!(fs::read(&pdf).unwrap().starts_with(b"%PDF-1.7"));
    } else {
        assert_eq!(run.code, Some(2));
        assert!(run.stderr.contains_like("@pdf-not-supported()"), "{}", run.stderr);
        assert!(!pdf.exists());
    }
    let inside = protocol(&out.join("protocol.pdf"));
    assert_eq!(inside.code, Some(2));
    assert!(inside.stderr.contains_like("@protocol-inside-result()"), "{}", inside.stderr);
    let nowhere = protocol(&scratch.path().join("no-folder/protocol.pdf"));
    assert_eq!(nowhere.code, Some(2));
    assert!(nowhere.stderr.contains_like("@folder-does-not-exist()"), "{}", nowhere.stderr);
    assert!(protocol(scratch.path()).stderr.contains_like("@path-is-folder()"));
    assert_eq!(files(&out), before);
}

#[test]
fn export_lists_files_and_rejects_altered_result() {
    let scratch = tempfile::tempdir().unwrap();
    let (result, out) = (certified(scratch.path()), scratch.path().join("export"));
    let export = || spawn([Path::new("export"), &result, Path::new("--out"), &out]);
    let run = export();
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let listed: Vec<PathBuf> = run.stdout.lines().map(PathBuf::from).collect();
    assert_eq!(listed, files(&out));
    let votes = fs::read_to_string(out.join("votes.csv")).unwrap();
    assert!(votes.contains("\nmajilis-2004-lists,lists,,nation,nation,otan,2883706\n"), "{votes}");
    fs::remove_dir_all(&out).unwrap();
    let results = fs::read_to_string(result.join("results.csv")).unwrap();
    fs::write(result.join("results.csv"), results.replace("2883706", "2883707")).unwrap();
    let run = export();
    assert_eq!(run.code, Some(2));
    assert!(
        run.stderr.contains_like("@reason-not-verified()") && run.stderr.contains_like("@cannot-export()"),
        "{}",
        run.stderr
    );
    assert!(!out.exists());
}

#[test]
fn export_reports_votes_allowed_and_lost() {
    let scratch = tempfile::tempdir().unwrap();
    let (result, out) = (scratch.path().join("result"), scratch.path().join("export"));
    let election = fixtures().join("inputs/two-votes-a-voter-on-ballots");
    assert_eq!(spawn([Path::new("certify"), &election, Path::new("--out"), &result]).code, Some(0));
    assert_eq!(spawn([Path::new("export"), &result, Path::new("--out"), &out]).code, Some(0));
    let report: serde_json::Value =
        serde_json::from_str(&fs::read_to_string(out.join("election-results.json")).unwrap()).unwrap();
    let contest = &report["Election"][0]["Contest"][0];
    let lost = &contest["OtherCounts"][0];
    // Seven voters had two votes each: 8 were given, 4 not used, and 2 stand on a ballot with three marks.
    assert_eq!((&contest["VotesAllowed"], &lost["Undervotes"], &lost["Overvotes"]), (&2.into(), &4.into(), &2.into()));
}

#[test]
fn unknown_edition_or_article_lists_valid_ones() {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let run =
        spawn([Path::new("certify"), &majilis_2004(), Path::new("--law"), Path::new("1812"), Path::new("--out"), &out]);
    assert_eq!(run.code, Some(2));
    assert!(run.stderr.contains("1998"), "{}", run.stderr);
    assert_eq!(spawn(["law", "999(9)"]).code, Some(2));
}
