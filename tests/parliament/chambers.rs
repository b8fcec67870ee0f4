//! Runs every folder in `fixtures/votes` and `fixtures/procedures` through the program.
//!
//! Each folder has the input and the expected result, derived by hand from the Constitution.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::program::{Run, fixtures, saylau};
use saylau_testing::{Like, assert_in_order};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExpectedVote {
    exit: i32,
    outcome: Option<String>,
    /// The articles of the reasons, in order.
    #[serde(default)]
    reasons: Vec<String>,
    /// How many votes each body is short of its threshold.
    #[serde(default)]
    short: BTreeMap<String, u64>,
    /// The constitutional consequence of the outcome: its step's key without the `effect-` prefix.
    consequence: Option<String>,
    /// The number of findings with each code. No others may occur.
    #[serde(default)]
    findings: BTreeMap<String, usize>,
    #[serde(default)]
    set_aside: usize,
    /// The articles of the required flags.
    #[serde(default)]
    flags: Vec<String>,
    place: Option<String>,
    has: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExpectedCase {
    exit: i32,
    state: Option<String>,
    ended: Option<bool>,
    /// The states the case entered, in order.
    #[serde(default)]
    path: Vec<String>,
    refused: Option<Refused>,
    /// The article of a deadline whose expiry has no stated consequence.
    open_question: Option<String>,
    place: Option<String>,
    has: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Refused {
    event: String,
    article: String,
    key: String,
}

fn folders(kind: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(fixtures().join(kind)).expect("fixtures can be listed");
    let mut folders: Vec<PathBuf> = entries.map(|entry| entry.expect("a folder").path()).collect();
    folders.sort();
    assert!(folders.len() > 10, "the fixtures of {kind} are there");
    folders
}

fn expected<T: DeserializeOwned>(file: &Path) -> T {
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    toml::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

fn json(run: &Run, folder: &Path) -> Value {
    serde_json::from_str(&run.stdout).unwrap_or_else(|error| panic!("{}: {error}\n{}", folder.display(), run.stderr))
}

/// Checks the location and text of the error for an invalid input.
fn check_error(run: &Run, folder: &Path, place: Option<&str>, has: Option<&str>) {
    let output = run.stderr.replace('\\', "/");
    for part in [place, has] {
        let part = part.expect("a broken input names a place and a part of the message");
        assert!(output.contains(part), "{}: no `{part}` in:\n{output}", folder.display());
    }
    assert!(run.stdout.is_empty(), "{}", folder.display());
}

fn texts(array: &Value, pointer: &str) -> Vec<String> {
    let text = |value: &Value| value.pointer(pointer).and_then(Value::as_str).map(str::to_owned);
    array.as_array().into_iter().flatten().filter_map(text).collect()
}

#[test]
fn vote_fixtures_match_constitution() {
    for folder in folders("votes") {
        let expected: ExpectedVote = expected(&folder.join("expected-vote.toml"));
        let run = saylau([Path::new("vote"), &folder, Path::new("--format"), Path::new("json")]);
        assert_eq!(run.code, Some(expected.exit), "{}\n{}{}", folder.display(), run.stdout, run.stderr);
        if expected.exit == 2 {
            check_error(&run, &folder, expected.place.as_deref(), expected.has.as_deref());
            continue;
        }
        let vote = json(&run, &folder);
        let decision = &vote["decision"];
        assert_eq!(decision["outcome"].as_str(), expected.outcome.as_deref(), "{}", folder.display());
        assert_eq!(texts(&decision["reasons"], "/citation/article"), expected.reasons, "{}", folder.display());
        if let Some(consequence) = &expected.consequence {
            assert_eq!(decision["consequence"]["key"], format!("effect-{consequence}"), "{}", folder.display());
        }
        let flags = texts(&decision["flags"], "/citation/article");
        assert!(expected.flags.iter().all(|flag| flags.contains(flag)), "{}: {flags:?}", folder.display());
        for (body, short) in &expected.short {
            let of_body = |value: &&Value| value.pointer("/count/body").and_then(Value::as_str) == Some(body);
            let found = decision["bodies"].as_array().into_iter().flatten().find(of_body).expect("the body");
            assert_eq!(found.pointer("/margin/short").and_then(Value::as_u64), Some(*short), "{}", folder.display());
        }
        let mut codes: BTreeMap<String, usize> = BTreeMap::new();
        for code in texts(&vote["findings"], "/code") {
            *codes.entry(code).or_default() += 1;
        }
        assert_eq!(codes, expected.findings, "{}", folder.display());
        let aside = vote["rows_set_aside"].as_array().map_or(0, Vec::len);
        assert_eq!(aside, expected.set_aside, "{}", folder.display());
        for source in vote["sources"].as_array().into_iter().flatten() {
            let rows = |name: &str| source[name].as_u64().expect("a number of rows");
            assert_eq!(rows("rows_read"), rows("rows_counted") + rows("rows_set_aside"), "{}", folder.display());
        }
    }
}

#[test]
fn procedure_fixtures_match_constitution() {
    for folder in folders("procedures") {
        let expected: ExpectedCase = expected(&folder.join("expected-case.toml"));
        let file = folder.join("case.toml");
        let run = saylau([Path::new("procedure"), &file, Path::new("--format"), Path::new("json")]);
        assert_eq!(run.code, Some(expected.exit), "{}\n{}{}", folder.display(), run.stdout, run.stderr);
        if expected.exit == 2 {
            check_error(&run, &folder, expected.place.as_deref(), expected.has.as_deref());
            continue;
        }
        let case = json(&run, &folder);
        let account = &case["account"];
        assert_eq!(account["state"].as_str(), expected.state.as_deref(), "{}", folder.display());
        assert_eq!(account["ended"].as_bool(), expected.ended, "{}", folder.display());
        let entries: Vec<&Value> = account["entries"].as_array().into_iter().flatten().collect();
        let led = entries.iter().filter(|entry| entry["refused"] == false && entry["open"] != true);
        let path: Vec<&str> = led.filter_map(|entry| entry["to"].as_str()).collect();
        assert_eq!(path, expected.path, "{}", folder.display());
        let refused: Vec<&&Value> = entries.iter().filter(|entry| entry["refused"] == true).collect();
        assert_eq!(refused.len(), usize::from(expected.refused.is_some()), "{}", folder.display());
        if let (Some(entry), Some(expected)) = (refused.first(), &expected.refused) {
            let step = entry["steps"].as_array().and_then(|steps| steps.last()).expect("a step");
            assert_eq!(entry["event"].as_str(), Some(expected.event.as_str()), "{}", folder.display());
            assert_eq!(step["key"].as_str(), Some(expected.key.as_str()), "{}", folder.display());
            let article = step.pointer("/citation/article").and_then(Value::as_str);
            assert_eq!(article, Some(expected.article.as_str()), "{}", folder.display());
        }
        let question = account.pointer("/open_question/citation/article").and_then(Value::as_str);
        let silent = expected.refused.as_ref().map(|refused| refused.article.as_str()).filter(|_| question.is_some());
        assert_eq!(question, expected.open_question.as_deref().or(silent), "{}", folder.display());
    }
}

#[test]
fn votes_and_cases_are_fully_translated() {
    let votes = folders("votes").into_iter().map(|folder| ("vote", folder));
    let cases = folders("procedures").into_iter().map(|folder| ("procedure", folder.join("case.toml")));
    for (command, path) in votes.chain(cases) {
        let mut output = Vec::new();
        for lang in ["kk", "ru", "en"] {
            let run = saylau([Path::new(command), &path, Path::new("--lang"), Path::new(lang)]);
            for bare in ["{$", "{ $", "word-", "step-", "finding-", "condition-", "effect-"] {
                assert!(!run.stdout.contains(bare), "{} {lang}: `{bare}` in\n{}", path.display(), run.stdout);
            }
            output.push(run.stdout);
        }
        assert!(output[0].is_empty() == output[1].is_empty() && output[1].is_empty() == output[2].is_empty());
        assert!(output[0].is_empty() || (output[0] != output[1] && output[1] != output[2]), "{}", path.display());
    }
}

#[test]
fn shortfall_is_stated_in_words() {
    let folder = fixtures().join("votes/discharge-two-short-of-58");
    let run = saylau([Path::new("vote"), &folder]);
    assert!(run.stdout.contains_like("@step-bar-missed(short=2, needed=58)"), "{}", run.stdout);
    assert!(run.stdout.contains("56 × 4 = 224 < 3 × 77 = 231"), "{}", run.stdout);
    assert!(run.stdout.contains("Constitution, Art. 47(2)"), "{}", run.stdout);
}

#[test]
fn roll_call_gives_minutes_sentence_in_each_language() {
    let list = fixtures().join("votes/list-as-a-secretary-keeps-it/votes.csv");
    let vote = |list: &Path, more: &[&str]| {
        let all = ["vote", list.to_str().unwrap(), "--motion", "senate-consent", "--date", "14.04.2004"];
        saylau(all.iter().chain(more))
    };
    let proposed = "--fact=proposed_by=president";
    // Art. 55(2), 62(5): 20 of 39 are needed, and 22 are for.
    for (lang, parts) in [
        (
            "en",
            ["14 April 2004", "@minutes-votes(for=22, against=11, abstained=3, needed=20)", "Art. 55(2); Art. 62(5)"],
        ),
        (
            "ru",
            [
                "14 апреля 2004",
                "@ru:minutes-votes(for=22, against=11, abstained=3, needed=20)",
                "ст. 55, подп. 2; ст. 62, п. 5",
            ],
        ),
        (
            "kk",
            [
                "2004 жылғы 14 сәуір",
                "@kk:minutes-votes(for=22, against=11, abstained=3)",
                "55-бап 2-тармақша; 62-бап 5-тармақ",
            ],
        ),
    ] {
        let run = vote(&list, &[proposed, "--lang", lang]);
        let sentence = run.stdout.lines().last().unwrap();
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        assert!(parts.iter().all(|part| sentence.contains_like(part)), "{sentence}");
    }
    let open = vote(&list, &[]);
    assert_eq!(open.code, Some(3));
    assert!(
        open.stdout.contains("--fact proposed_by=") && !open.stdout.contains_like("@minutes-heading()"),
        "{}",
        open.stdout
    );
    // The list has 30 of the 39 senators, and the total is not stated.
    let folder = tempfile::tempdir().unwrap();
    let short = folder.path().join("short.csv");
    let text = fs::read_to_string(&list).unwrap();
    fs::write(&short, text.lines().take(32).collect::<Vec<_>>().join("\n")).unwrap();
    let asked = vote(&short, &[proposed]);
    assert_eq!((asked.code, asked.stderr.contains_like("@hint-roll-total()")), (Some(2), true), "{}", asked.stderr);
    let run = vote(&short, &[proposed, "--total", "39"]);
    assert!(
        run.stdout.contains_like("@minutes-votes(for=22, against=8, abstained=0, needed=20, total=39)"),
        "{}",
        run.stdout
    );
    for wrong in [vec!["--total", "29"], vec!["--out", "x"], vec!["--edition", "2007"]] {
        assert_eq!(vote(&short, &wrong).code, Some(2), "{wrong:?}");
    }
}

#[test]
fn diagram_is_printed_and_unknown_procedure_is_rejected() {
    let run = saylau(["procedure", "--diagram", "impeachment"]);
    assert_eq!(run.code, Some(0));
    assert!(run.stdout.starts_with("stateDiagram-v2\n"), "{}", run.stdout);
    let run = saylau(["procedure", "--diagram", "coronation"]);
    assert_eq!(run.code, Some(2));
    assert!(run.stderr.contains("impeachment"), "{}", run.stderr);
    assert_eq!(saylau(["procedure"]).code, Some(2));
}

#[test]
fn vote_output_is_deterministic() {
    let folder = fixtures().join("votes/override-hanging-on-one-deputy");
    let print = |threads: &str| {
        let arguments = [Path::new("--threads"), Path::new(threads), Path::new("vote"), &folder];
        saylau(arguments.into_iter().chain([Path::new("--format"), Path::new("json")])).stdout
    };
    assert_eq!(print("1"), print("8"));
}

#[test]
fn absences_are_summed_across_lists() {
    let scratch = tempfile::tempdir().unwrap();
    // Ким is absent from four sittings and Ли from three. The roll unifies spelling variants.
    let roll = scratch.path().join("roll.csv");
    fs::write(&roll, "deputy\nКим Анна\nЛи Олег\nАхметов Айдар\n").unwrap();
    let lists: Vec<String> = (1..=4)
        .map(|day| {
            let (path, li) = (scratch.path().join(format!("{day}.csv")), if day == 4 { "за" } else { "отсутствовал" });
            fs::write(&path, format!("депутат,голос\nКим А.,отсутствовал\nЛи О.,{li}\nАхметов А.,за\n")).unwrap();
            format!("0{day}.03.2004={}", path.display())
        })
        .collect();
    let roll = roll.display().to_string();
    let arguments = |lists: &[String]| {
        let lists = lists.iter().map(String::as_str);
        let all = ["absences"].into_iter().chain(lists).chain(["--body", "senate", "--roll", &roll]);
        all.map(str::to_owned).collect::<Vec<_>>()
    };
    let run = saylau(arguments(&lists));
    assert_eq!(run.code, Some(0), "{}{}", run.stdout, run.stderr);
    assert_in_order(&run.stdout, &["Ким Анна: 4", "@absences-fewer()", "Ли Олег: 3"]);
    assert!(!run.stdout.contains("Ахметов"), "{}", run.stdout);
    let no_roll = saylau(["absences", &lists[0], "--body", "senate"]);
    assert!(no_roll.code == Some(2) && no_roll.stderr.contains_like("@vote-list-needs-roll()"), "{}", no_roll.stderr);
    let undated = saylau(["absences", lists[0].split_once('=').unwrap().1]);
    assert_eq!(undated.code, Some(2), "{}", undated.stderr);
    let totals = fixtures().join("votes/no-confidence-exactly-two-thirds").display().to_string();
    let totals = saylau(["absences", &totals]);
    assert!(totals.code == Some(2) && totals.stderr.contains_like("@not-roll-call()"), "{}", totals.stderr);
}
