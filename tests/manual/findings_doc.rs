//! Generates `docs/reference/findings.md`, which lists every finding and error code, from the messages. Regenerate it
//! with `SAYLAU_BLESS=1 cargo test --test program findings_doc`.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use crate::program::{fixtures, saylau};
use saylau_testing::is_exhaustive;
use serde_json::Value;

const HEAD: &str = "\
# Findings and errors

A **finding** is a doubt about the inputs. A *blocking* one stops a certification until the input is corrected or the commission accepts it in
[`election.toml`](election-toml.md#recorded-decisions-and-acceptances); a *warning* needs an explanation; a *note* is for information. An **error** stops the program.

Each has a code that never changes its meaning. With `--message-format json` every command writes one JSON object per line to standard error, with the keys `code`,
`severity`, `file`, `line`, `column`, `message`, `help`, `values` and `row`, and for findings also `accepted`, `contest`, `station` and `expected`. A question about the files also has `check`, the code of its [check](reading-checks.md). `findings.csv` in
a result has all of its findings, and `rejected.csv` the rows that were not counted.

This page is generated from the program's messages.
";

#[test]
fn page_lists_every_code() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/reference/findings.md");
    let made = page();
    if std::env::var_os("SAYLAU_BLESS").is_some() {
        fs::write(&path, &made).unwrap();
    }
    let written = fs::read_to_string(&path).unwrap_or_default();
    assert!(written == made, "docs/reference/findings.md is not up to date; make it again with SAYLAU_BLESS=1");
}

fn page() -> String {
    let mut page = HEAD.to_owned();
    let severities = severities();
    page.push_str("\n## Findings\n\n| Code | | What it is | What to do |\n|---|---|---|---|\n");
    for (code, words) in words() {
        // Codes that no fixture triggers concern lower commissions' results or rolls, and are all blocking.
        let severity = severities.get(&code).map_or("blocking", String::as_str);
        let help = words.get("help").unwrap_or_else(|| panic!("say what to do about {code}: add .help to its words"));
        let _ = writeln!(page, "| `{code}` | {severity} | {} | {} |", words["heading"], help.replace('|', "\\|"));
    }
    page.push_str("\n## Errors in the inputs\n\n| Code | Meaning |\n|---|---|\n");
    for kind in saylau_sources::error::ErrorKind::ALL {
        let _ = writeln!(page, "| `{}` | {} |", kind.code(), kind.meaning());
    }
    page.push_str("\n## Other errors\n\n| Code | Meaning |\n|---|---|\n");
    for (code, meaning) in OTHERS {
        let _ = writeln!(page, "| `{code}` | {meaning} |");
    }
    for code in saylau_record::error::Error::CODES {
        let known = OTHERS.iter().any(|(other, _)| *other == code);
        assert!(known, "say in OTHERS what {code} means");
    }
    page
}

/// Codes of errors that do not refer to an input line.
const OTHERS: &[(&str, &str)] = &[
    ("usage", "the command line is invalid, or refers to something that does not exist"),
    ("undecidable", "the election cannot be decided as it is defined; its findings come before it"),
    ("system", "an operating system call failed"),
    ("question-…", "the law leaves a question open; `question-winner` and the others are those of `[[decision]]`"),
    ("result-read", "a file or folder of a result cannot be read"),
    ("result-not-a-record", "a file that should be a record is something else, or is damaged"),
    ("result-later", "a later version wrote the result, and this one cannot read or check all of it"),
    ("result-write", "a file or folder of a result cannot be written"),
    ("result-overtaken", "another run wrote the same folder at the same time"),
    ("result-no-name", "the output folder has no usable name, such as `.`"),
    ("result-not-a-result", "the folder to be replaced is not a result"),
    ("result-occupied", "the folder to be replaced belongs to another election or vote"),
    ("result-kept", "a warning: the replaced result had another outcome, and is kept in `file`"),
    ("result-signed", "the result to be replaced is signed"),
    ("result-not-to-sign", "the folder to be signed is not an unmodified result"),
    ("result-private-key", "a private key is invalid or cannot be used"),
    ("result-signature", "a signature cannot be made or read"),
    ("result-opinion", "a dissenting opinion cannot be attached"),
    ("result-damaged", "a file of a result is damaged"),
    ("result-other-election", "two results of different elections cannot be compared"),
    ("result-number-too-large", "a number is larger than a record can hold"),
    ("result-overflow", "the votes of a contest overflow a 64-bit number"),
    ("result-does-not-fit", "a count does not fit the election"),
    ("result-nothing-to-prove", "a result has no row of the station or region to be proved"),
    ("result-several-to-prove", "the station or region to be proved matches several rows of a result"),
    ("result-not-to-export", "the folder to be exported is not an unmodified result, or contains the output folder"),
    ("result-not-to-audit", "the folder to be audited is missing, or is not an election result that verifies"),
    ("result-not-to-print", "the folder to be printed is not an unmodified result"),
    ("result-no-glyph", "the font of the printed documents lacks a character"),
    ("result-document", "a document cannot be generated"),
];

/// Returns the heading and advice of every finding, by code.
fn words() -> BTreeMap<String, BTreeMap<String, String>> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/i18n/en");
    let mut all: BTreeMap<String, BTreeMap<String, String>> = BTreeMap::new();
    for file in sorted(&folder) {
        let mut code = None;
        for line in fs::read_to_string(file).unwrap().lines() {
            if let Some((name, _)) = line.split_once(" = ").filter(|_| !line.starts_with(' ')) {
                code = name.strip_prefix("finding-").map(str::to_owned);
            } else if let (Some(code), Some((name, text))) = (&code, line.trim().split_once(" = ")) {
                let name = name.trim_start_matches('.').to_owned();
                all.entry(code.clone()).or_default().insert(name, text.to_owned());
            }
        }
    }
    all
}

/// Returns the severity of each finding in the fixtures, by code.
fn severities() -> BTreeMap<String, String> {
    let scratch = tempfile::tempdir().unwrap();
    // No fixture triggers these; `tests/certify`, `tests/import` and the desk's tests do.
    let mild = [
        ("last-line-unfinished", "warning"),
        ("list-deputies", "warning"),
        ("part-has-findings", "warning"),
        ("station-over-voters", "warning"),
    ];
    let mut found = BTreeMap::from(mild.map(|(code, severity)| (code.to_owned(), severity.to_owned())));
    for part in ["inputs", "oddities", "bad", "votes"] {
        for folder in sorted(&fixtures().join(part)) {
            if !is_exhaustive() && !may_add_codes(&folder, &found) {
                continue;
            }
            let name = format!("fixtures/{part}/{}", folder.file_name().unwrap().to_str().unwrap());
            let out = scratch.path().join("out");
            let _ = fs::remove_dir_all(&out);
            let command = if folder.join("vote.toml").is_file() { "vote" } else { "certify" };
            let mut arguments = vec![command.as_ref(), folder.as_os_str(), "--message-format=json".as_ref()];
            if command == "certify" {
                arguments.extend(["--provisional".as_ref(), "--out".as_ref(), out.as_os_str()]);
            }
            let run = saylau(arguments);
            assert!(run.code.is_some(), "{name} ends the program: {}", run.stdout);
            for line in run.stderr.lines() {
                let line: Value = serde_json::from_str(line).unwrap_or_else(|error| panic!("{name}: {error}: {line}"));
                let text = |key: &str| line[key].as_str().unwrap().to_owned();
                found.entry(text("code")).or_insert(text("severity"));
            }
        }
    }
    found
}

/// Returns `false` if the `expected.toml` of a fixture shows that it gives only findings that are already `known`.
fn may_add_codes(folder: &Path, known: &BTreeMap<String, String>) -> bool {
    let Ok(text) = fs::read_to_string(folder.join("expected.toml")) else { return true };
    let expected: Value = toml::from_str(&text).unwrap();
    let lists_all = (expected["exit"] == 0 || expected["provisional"] == true) && expected["other_findings"] != true;
    let mut codes = expected["finding"].as_array().into_iter().flatten().map(|finding| finding["code"].as_str());
    folder.join("vote.toml").is_file() || !lists_all || codes.any(|code| !known.contains_key(code.unwrap()))
}

fn sorted(folder: &Path) -> Vec<PathBuf> {
    let mut entries: Vec<PathBuf> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    entries.sort();
    entries
}
