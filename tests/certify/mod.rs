//! Tests `saylau certify` from ballot files to a certified result.

mod amend;
mod annulled_documents;
mod annulments;
mod chain;
mod chambers;
mod cli;
mod closed_pipe;
mod commission;
mod commission_keys;
mod compare;
mod contradicted;
mod contradictions;
mod corrections;
mod deputies;
mod export;
mod folders;
mod generated;
mod groups;
mod late_files;
mod late_options;
mod late_order;
mod law_cases;
mod layouts;
mod levels;
mod list_documents;
mod majilis_ties;
mod many_constituencies;
mod many_lists;
mod meetings;
mod named_commission;
mod observers;
mod outcome_table;
mod outcomes;
mod overwrite;
mod parliaments;
#[cfg(target_os = "linux")]
mod prompt;
mod protocol;
mod provisional;
mod questions;
mod ranked;
mod recounts;
mod refusals;
mod removal;
mod repeat_elections;
mod reports;
mod secrecy;
mod secrecy_across_results;
mod secret_inputs;
mod secret_tables;
mod secret_weights;
mod societies;
mod states;
mod summaries;
mod total_rows;
mod totals;
mod trust;
mod undated;
mod unread;
mod unusual;
mod ways_in;
mod what_if;
mod whole_election;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use saylau_testing::Like;
use serde_json::Value;

use crate::program::{Run, saylau_in};

/// A constituency's votes by name, its kind of outcome, and the seats of each winner or runoff candidate.
type Outcome = (BTreeMap<String, u64>, String, BTreeMap<String, u64>);

/// A temporary working directory for the program.
struct Workdir(tempfile::TempDir);

impl Workdir {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    fn path(&self) -> &Path {
        self.0.path()
    }

    fn save(&self, name: &str, content: impl AsRef<[u8]>) -> &Self {
        let file = self.path().join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, content).unwrap();
        self
    }

    /// Runs `line`, split at whitespace, followed by the unsplit arguments `more`.
    fn run(&self, line: &str, more: &[&str]) -> Run {
        saylau_in(self.path(), line.split_whitespace().chain(more.iter().copied()))
    }

    /// Certifies into `out` and returns the outcomes.
    fn certify(&self, line: &str, more: &[&str]) -> BTreeSet<Outcome> {
        let run = self.run(&format!("certify {line} --out out"), more);
        assert_eq!(run.code, Some(0), "{line} {more:?}\n{}{}", run.stdout, run.stderr);
        let record: Value = serde_json::from_slice(&fs::read(self.path().join("out/record.json")).unwrap()).unwrap();
        let all = |list: &Value| list.as_array().cloned().unwrap_or_default();
        let mut found = BTreeSet::new();
        for (at, contest) in all(&record["election"]["contests"]).iter().enumerate() {
            for (place, decided) in
                all(&contest["constituencies"]).iter().zip(all(&record["results"][at]["determinations"]))
            {
                let options = all(&place["options"]);
                let name = |id: &Value| {
                    let option = options.iter().find(|option| option["id"] == *id).unwrap();
                    option["name"].as_object().unwrap().values().next().unwrap_or(id).as_str().unwrap().to_owned()
                };
                let votes = all(&record["sums"][at]["constituencies"][place["id"].as_str().unwrap()]["votes"]);
                let votes =
                    options.iter().zip(votes).map(|(option, votes)| (name(&option["id"]), votes.as_u64().unwrap()));
                let outcome = &decided["outcome"];
                let people = [all(&outcome["elected"]), all(&outcome["between"])].concat();
                let lists = all(&outcome["seats"])
                    .into_iter()
                    .map(|row| (name(&row["option"]), row["seats"].as_u64().unwrap()));
                let named = people.iter().map(|id| (name(id), 1)).chain(lists.filter(|(_, seats)| *seats > 0));
                found.insert((votes.collect(), outcome["kind"].as_str().unwrap().to_owned(), named.collect()));
            }
        }
        found
    }

    /// Removes `out` and its election folder, to make room for another election.
    fn remove_result(&self) {
        for name in ["out", "out-election"] {
            fs::remove_dir_all(self.path().join(name)).unwrap();
        }
    }

    /// Asserts that a command succeeds, and returns its stdout with no-break spaces replaced.
    fn stdout(&self, line: &str) -> String {
        let run = self.run(line, &[]);
        assert_eq!(run.code, Some(0), "{line}\n{}{}", run.stdout, run.stderr);
        run.stdout.replace(['\u{a0}', '\u{202f}'], " ")
    }

    /// Asserts that a command succeeds, and returns its stderr followed by its stdout.
    fn output(&self, line: &str) -> String {
        let run = self.run(line, &[]);
        assert_eq!(run.code, Some(0), "{line}\n{}{}", run.stdout, run.stderr);
        run.stderr + &run.stdout
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path().join(name)).unwrap()
    }

    /// Asserts that a command prints CSV, and returns the named `columns` of each row, joined by commas.
    fn csv_rows(&self, line: &str, columns: &[&str]) -> Vec<String> {
        let printed = self.stdout(&format!("{line} --format csv"));
        let rows = csv::Reader::from_reader(printed.as_bytes()).into_deserialize::<BTreeMap<String, String>>();
        let cells = |row: BTreeMap<String, String>| {
            columns.iter().map(|name| row[*name].as_str()).collect::<Vec<_>>().join(",")
        };
        rows.map(|row| cells(row.unwrap())).collect()
    }

    /// Asserts that a command exits with `code`, and returns its stdout followed by its stderr.
    #[track_caller]
    fn failure(&self, line: &str, code: i32) -> String {
        let run = self.run(line, &[]);
        assert_eq!(run.code, Some(code), "{line}\n{}{}", run.stdout, run.stderr);
        run.stdout + &run.stderr
    }

    /// Asserts that `certify` exits with `code` and writes no result. Returns its output.
    fn certify_error(&self, line: &str, code: i32) -> String {
        let printed = self.failure(&format!("certify {line} --out out"), code);
        assert!(!self.path().join("out").exists());
        printed
    }
}

fn outcome(votes: &[(&str, u64)], kind: &str, named: &[&str]) -> Outcome {
    let votes = votes.iter().map(|(name, votes)| ((*name).to_owned(), *votes));
    (votes.collect(), kind.to_owned(), named.iter().map(|name| ((*name).to_owned(), 1)).collect())
}

#[track_caller]
fn assert_says(output: impl AsRef<str>, pattern: &str) {
    assert!(output.as_ref().contains_like(pattern), "no `{pattern}` in:\n{}", output.as_ref());
}

/// Returns the text of the English part of a page, or of a whole protocol, with a space for each run of tags and spaces.
fn english_text(page: &str) -> String {
    let part = page.split_once("<article id=\"en\"").map_or(page, |(_, rest)| rest.split("</article>").next().unwrap());
    let texts = part.split('<').filter_map(|tag| Some(tag.split_once('>')?.1));
    texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

/// Builds a CSV file that repeats each row the given number of times, with a serial number in front.
fn numbered(header: &str, rows: &[(&str, usize)]) -> String {
    let rows = rows.iter().flat_map(|(row, times)| std::iter::repeat_n(row, *times));
    rows.zip(1..).fold(format!("{header}\n"), |text, (row, number): (_, u32)| text + &format!("{number},{row}\n"))
}
