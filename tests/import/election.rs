//! Helpers that write input files to a temporary folder and run the program on them.

use std::collections::BTreeMap;
use std::fs;
use std::io::{Cursor, Write};
use std::ops::Range;

use saylau_testing::Like;
use tempfile::TempDir;

use crate::program::{Run, saylau_in};

pub(super) const PRESIDENT: [&str; 2] = ["--kind=president", "--date=1999-01-10"];
pub(super) const LISTS: [&str; 2] = ["--kind=majilis-list", "--date=1999-10-10"];
pub(super) const DEPUTIES: [&str; 2] = ["--kind=majilis-constituency", "--date=1999-10-10"];
pub(super) const SENATE: [&str; 2] = ["--kind=senate", "--date=1999-09-17"];
pub(super) const MAJORITY: [&str; 2] = ["--rule=majority", "--date=1999-01-10"];
pub(super) const SHARES: [&str; 4] = ["--rule=party-list", "--seats=10", "--method=d-hondt", "--date=1999-01-10"];
pub(super) const CLUB: [&str; 3] = ["--rule=plurality", "--seats=1", "--date=1999-01-10"];
pub(super) const RANKED: [&str; 2] = ["--rule=instant-runoff", "--date=2024-06-09"];

const ACCOUNTS: [&str; 6] = ["on_list", "in_boxes", "valid", "invalid", "blank", "overvoted"];

/// Input files in a temporary folder, and the arguments that count them.
pub(super) struct Election {
    pub(super) folder: TempDir,
    arguments: Vec<String>,
}

/// The result of `certify`.
pub(super) struct Certified {
    pub(super) run: Run,
    /// The votes of each name, sorted by name.
    pub(super) votes: String,
    pub(super) findings: String,
    /// The text of `election.toml`.
    pub(super) draft: String,
}

impl Election {
    pub(super) fn new(kind: &[&str], table: &str) -> Self {
        Self::from_files(kind, &[("a.csv", table)])
    }

    pub(super) fn from_files(kind: &[&str], files: &[(&str, &str)]) -> Self {
        let arguments = kind.iter().map(|word| (*word).to_owned()).collect();
        let empty = Self { folder: tempfile::tempdir().unwrap(), arguments };
        files.iter().fold(empty, |election, (name, text)| election.and(name, text))
    }

    /// Adds a file, or an option that names a file.
    pub(super) fn and(mut self, argument: &str, text: &str) -> Self {
        fs::write(self.folder.path().join(argument.rsplit('=').next().unwrap()), text).unwrap();
        self.arguments.push(argument.to_owned());
        self
    }

    /// Runs a command in the folder.
    pub(super) fn run(&self, command: &str) -> Run {
        saylau_in(&self.folder, command.split(' '))
    }

    /// Asserts that a command succeeds and prints `text`.
    #[track_caller]
    pub(super) fn assert_prints(&self, command: &str, text: &str) -> String {
        let run = self.run(command);
        assert!(run.code == Some(0) && run.output().contains_like(text), "{command}\n{}", run.output());
        run.output()
    }

    /// Certifies with `more` options. A kind or date in `more` overrides the default.
    pub(super) fn certify(&self, more: &[&str]) -> Certified {
        let is_replaced = |argument: &str| {
            ["--kind", "--date"]
                .iter()
                .any(|name| argument.starts_with(name) && more.iter().any(|new| new.starts_with(name)))
        };
        let arguments = self.arguments.iter().filter(|argument| !is_replaced(argument));
        let scratch = tempfile::tempdir().unwrap();
        let out = scratch.path().join("result");
        let arguments = ["certify"].into_iter().chain(arguments.map(String::as_str)).chain(more.iter().copied());
        let run = saylau_in(&self.folder, arguments.chain(["--out", out.to_str().unwrap()]));
        let mut sums: BTreeMap<String, u64> = BTreeMap::new();
        if let Ok(mut results) = csv::Reader::from_path(out.join("results.csv")) {
            let headers = results.headers().unwrap().clone();
            let first = 1 + headers.iter().position(|header| header == "stations").unwrap();
            for row in results.records().flatten().filter(|row| &row[1] == "station") {
                for (name, cell) in headers.iter().zip(&row).skip(first).filter(|(name, _)| !ACCOUNTS.contains(name)) {
                    *sums.entry(name.to_owned()).or_default() += cell.parse().unwrap_or(0);
                }
            }
        }
        let votes: Vec<String> = sums.iter().map(|(name, votes)| format!("{name} {votes}")).collect();
        Certified {
            run,
            votes: votes.join(", "),
            draft: fs::read_to_string(scratch.path().join("result-election/election.toml")).unwrap_or_default(),
            findings: fs::read_to_string(out.join("findings.csv")).unwrap_or_default(),
        }
    }

    /// Asserts that certification gives no warning, and returns the votes.
    #[track_caller]
    pub(super) fn votes(&self, more: &[&str]) -> String {
        let Certified { run, votes, findings, .. } = self.certify(more);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        assert!(!findings.contains("warning"), "{findings}");
        votes
    }

    /// Asserts that certification succeeds with a finding that contains `text`.
    #[track_caller]
    pub(super) fn assert_finds(&self, more: &[&str], text: &str) {
        let Certified { run, findings, .. } = self.certify(more);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        assert!(findings.contains_like(text), "{findings}");
    }

    /// Asserts that certification stops with `text`.
    #[track_caller]
    pub(super) fn assert_asks(&self, more: &[&str], text: &str) -> String {
        let run = self.certify(more).run;
        assert!(run.code == Some(2) && run.stderr.contains_like(text), "{}{}", run.stdout, run.stderr);
        run.stderr
    }

    /// Asserts that a question or finding with `text` stops certification, and that no result is written.
    #[track_caller]
    pub(super) fn assert_stops(&self, more: &[&str], text: &str) {
        let Certified { run, votes, .. } = self.certify(more);
        assert!(
            matches!(run.code, Some(2 | 3)) && votes.is_empty() && run.stderr.contains_like(text),
            "{}",
            run.output()
        );
    }

    /// Asserts that certification gives this outcome and these votes.
    #[track_caller]
    pub(super) fn assert_outcome(&self, more: &[&str], outcome: &str, votes: &str) {
        let result = self.certify(more);
        assert!(
            result.run.code == Some(0) && result.run.output().contains_like(outcome) && result.votes == votes,
            "{}\n{}",
            result.votes,
            result.run.output()
        );
    }

    /// Writes files without adding them to the arguments.
    pub(super) fn with_files(files: &[(&str, &str)]) -> Self {
        Self { arguments: Vec::new(), ..Self::from_files(&[], files) }
    }

    /// Like [`Self::with_files`], for the single file `b.csv`.
    pub(super) fn with_ballots(text: &str) -> Self {
        Self::with_files(&[("b.csv", text)])
    }

    /// Certifies into `o` with these arguments, and checks the exit code and the output.
    #[track_caller]
    pub(super) fn expect_exit(&self, code: i32, words: &[&str], expected: &[&str]) -> String {
        let run = self.run(&format!("certify --out o {}", words.join(" ")));
        let output = run.output();
        assert!(
            run.code == Some(code) && expected.iter().all(|one| output.contains_like(one)),
            "{:?}: {output}",
            run.code
        );
        run.stderr + &run.stdout
    }

    /// Asserts that certification succeeds without a warning.
    #[track_caller]
    pub(super) fn assert_no_warning(&self, words: &[&str], expected: &[&str]) {
        let output = self.expect_exit(0, words, expected);
        assert!(!output.contains("warning"), "{output}");
    }

    /// Asserts that a question is asked, and returns the options that it suggests.
    #[track_caller]
    pub(super) fn suggested_options(&self, words: &[&str], expected: &[&str]) -> Vec<String> {
        let output = self.expect_exit(2, words, expected);
        assert!(!self.folder.path().join("o-election").exists());
        output
            .lines()
            .filter_map(|line| Some(line.strip_prefix("  --")?.split_once("    ")?.0))
            .map(|option| format!("--{option}"))
            .collect()
    }

    pub(super) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.folder.path().join(name)).unwrap()
    }
}

/// Builds numbered ballots with the given count of each choice.
pub(super) fn ballots(votes: &[(&str, usize)]) -> String {
    numbered("choice", &votes.iter().map(|&(name, times)| (times, name)).collect::<Vec<_>>())
}

/// Builds numbered ballots with the given count of each row.
pub(super) fn numbered(header: &str, rows: &[(usize, &str)]) -> String {
    let rows = rows.iter().flat_map(|(times, row)| std::iter::repeat_n(row, *times));
    [format!("ballot,{header}\n")]
        .into_iter()
        .chain(rows.zip(1..).map(|(row, number)| format!("{number},{row}\n")))
        .collect()
}

pub(super) fn rows(numbers: Range<usize>, row: impl Fn(usize) -> String) -> String {
    numbers.map(|number| row(number) + "\n").collect()
}

/// Gives Ash two of every three ballots.
pub(super) fn choice(number: usize) -> &'static str {
    ["Ash", "Ash", "Elm"][number % 3]
}

/// Builds an OpenDocument workbook with one sheet per part.
pub(super) fn workbook(parts: &[Vec<String>], names: &[&str]) -> Vec<u8> {
    let cell =
        |cell| format!(r#"<table:table-cell office:value-type="string"><text:p>{cell}</text:p></table:table-cell>"#);
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in [
        ("mimetype", "application/vnd.oasis.opendocument.spreadsheet"),
        ("META-INF/manifest.xml", "<manifest/>"),
        ("content.xml", "<office:spreadsheet>"),
    ] {
        zip.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    for (lines, name) in parts.iter().zip(names) {
        write!(zip, r#"<table:table table:name="{name}">"#).unwrap();
        for line in lines {
            write!(zip, "<table:table-row>{}</table:table-row>", line.split(',').map(cell).collect::<String>())
                .unwrap();
        }
        write!(zip, "</table:table>").unwrap();
    }
    write!(zip, "</office:spreadsheet>").unwrap();
    zip.finish().unwrap().into_inner()
}
