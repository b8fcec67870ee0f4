//! What is said on the error stream: errors and findings, for people with the line they are about, for programs as JSON.
//!
//! In JSON every message is one object in a line of its own, with the keys `code`, `severity`, `file`, `line`, `column`, `contest`,
//! `station`, `message`, `expected`, `help` and `values`; a key that has no meaning for a message is `null`. `docs/reference/findings.md` lists the codes.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::reading::questions_json;
use clap::ValueEnum;
use saylau_ingest::lines_at;
use saylau_job::{Counted, Decided, Question};
use saylau_record::certification::Certification;
use saylau_report::{FindingMessage, Refusal, finding_messages, open_questions, render_doubts, render_warnings};
use saylau_sheets::excerpt::render_finding;
use saylau_tally::finding::{Finding, Place, SetAside, Severity};
use saylau_tally::outcome::Value as SheetCell;
use saylau_tally::text::{Language, visible};
use serde::Serialize;
use serde_json::{Value, json};

use crate::exit::{self, Failure};
use crate::output::{eprint, in_colour};

/// How errors and findings are said.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum MessageFormat {
    /// For people, with the line a message is about
    #[default]
    Text,
    /// For programs: one JSON object a line
    Json,
}

/// How many lines that are not known are read from the files again to be shown.
const PICTURED: usize = 100;

/// The lines of an election's files: those that were kept when they were read, and the files for others.
#[derive(Clone, Copy)]
pub(crate) struct FileLines<'a> {
    /// The election's folder.
    pub folder: &'a Path,
    /// Lines by file and number.
    pub kept: &'a BTreeMap<(String, u64), String>,
    /// Of an election that was drafted just now: each file as it was given, and its name in the folder.
    pub given: &'a [(PathBuf, String)],
}

impl<'a> FileLines<'a> {
    /// Those of an election that was read out of this folder.
    pub(crate) fn of(decided: &'a Decided, folder: &'a Path) -> Self {
        Self { folder, kept: &decided.loaded.lines, given: &[] }
    }

    /// Those of an election that was counted from its files or its folder.
    pub(crate) fn of_counted(counted: &'a Counted, folder: &'a Path) -> Self {
        let given = counted.drafted().map(|planned| &planned.plan.draft.files[..]).unwrap_or_default();
        Self { given, ..Self::of(&counted.decided, folder) }
    }

    /// The file to correct. A stored election counts its own copy, and whoever corrects another one changes nothing.
    fn path(&self, name: &str) -> PathBuf {
        let given = self.given.iter().find(|(path, copy)| copy == name && path.is_file());
        given.map_or_else(|| self.folder.join(name), |(path, _)| path.clone())
    }
}

/// Says what ended the run.
pub(crate) fn say_failure(failure: &Failure, language: Language, format: MessageFormat) {
    let mut err = io::stderr().lock();
    // Nobody is left to tell where even the error stream is closed.
    let _ = match format {
        MessageFormat::Text => eprint(&(exit::text(failure, language) + "\n")),
        MessageFormat::Json => exit::lines(failure, language).iter().try_for_each(|line| writeln!(err, "{line}")),
    };
}

/// Says why an election cannot be certified. `reading` says how its files were read, and `next` is the command that
/// takes it further.
pub(crate) fn say_refusal(
    files: FileLines,
    certification: &Certification,
    (reading, next): (&[String], Option<&str>),
    language: Language,
    format: MessageFormat,
) -> io::Result<()> {
    if format == MessageFormat::Json {
        let mut lines = certification_lines(files, certification, language);
        if let Some(last) = lines.last_mut() {
            last["questions"] = questions_json(&Question::of_refusal(certification), language);
        }
        return lines.iter().try_for_each(|line| writeln!(io::stderr(), "{line}"));
    }
    let pictures = Pictures::of(files, certification.findings, certification.set_aside);
    let picture = &|message: &FindingMessage, help| pictures.show(message, help, language);
    let refusal = Refusal { certification, picture, is_drafted: !files.given.is_empty(), reading, next };
    eprint(&refusal.text(language))
}

/// Says the findings of an election, and what it leaves open, for programs; people have every warning, and the rest in the report.
pub(crate) fn say_findings(
    files: FileLines,
    certification: &Certification,
    language: Language,
    format: MessageFormat,
) -> io::Result<()> {
    let mut err = io::stderr().lock();
    match format {
        MessageFormat::Json => {
            let lines = certification_lines(files, certification, language);
            lines.iter().try_for_each(|line| writeln!(err, "{line}"))
        }
        MessageFormat::Text => {
            let pictures = Pictures::of(files, certification.findings, certification.set_aside);
            let text =
                render_warnings(certification, language, &|message, help| pictures.show(message, help, language));
            eprint(&text)
        }
    }
}

/// Says the findings of rows that belong to no election, for programs; people have them in what is printed.
pub(crate) fn say_rows(
    findings: &[Finding],
    set_aside: &[SetAside],
    language: Language,
    format: MessageFormat,
) -> io::Result<()> {
    if format == MessageFormat::Text {
        return Ok(());
    }
    let (mut err, rows) = (io::stderr().lock(), rows_of(set_aside));
    let messages = finding_messages(findings, &[], None, language);
    messages.iter().try_for_each(|message| {
        let row = message.finding.place.as_ref().and_then(|place| row_at(&rows, place));
        writeln!(err, "{}", finding_line(message, row))
    })
}

/// The doubts about the inputs of an election that could not be decided: in words, and as lines for programs.
pub(crate) fn doubts(failure: &Failure, language: Language) -> (String, Vec<Value>) {
    let Some((decided, folder)) = failure.undecidable() else { return Default::default() };
    let (files, Ok(certification)) = (FileLines::of(decided, folder), &decided.certification(false)) else {
        return Default::default();
    };
    let pictures = Pictures::of(files, certification.findings, certification.set_aside);
    let text = render_doubts(certification, language, &|message, help| pictures.show(message, help, language));
    (text, certification_lines(files, certification, language))
}

fn certification_lines(files: FileLines, certification: &Certification, language: Language) -> Vec<Value> {
    let election = Some(certification.election);
    let messages = finding_messages(certification.findings, certification.acceptances, election, language);
    let pictures = Pictures::of(files, certification.findings, certification.set_aside);
    let line = |message: &FindingMessage| finding_line(message, pictures.row(message.finding.place.as_ref()));
    let mut lines: Vec<Value> = messages.iter().map(line).collect();
    for question in open_questions(certification, language) {
        lines.push(json!({
            "code": format!("question-{}", question.kind),
            "severity": "blocking",
            "accepted": false,
            "file": null,
            "line": null,
            "column": null,
            "contest": question.contest,
            "constituency": question.constituency,
            "station": null,
            "message": question.message,
            "help": question.help,
            "values": { "among": question.among, "choose": question.choose, "by_lot": question.by_lot },
            "row": null,
        }));
    }
    lines
}

/// One finding as a line for programs.
fn finding_line(message: &FindingMessage, row: Option<(u64, &str)>) -> Value {
    let finding = message.finding;
    let place = finding.place.as_ref();
    json!({
        "code": finding.code,
        "check": finding.check(),
        "severity": severity(finding.severity),
        "accepted": message.accepted,
        "file": place.map(|place| &place.file),
        "line": place.map(|place| place.line),
        "column": place.and_then(|place| place.column),
        "contest": finding.contest,
        "station": finding.station,
        "message": message.message,
        "expected": Some(&message.expected).filter(|expected| !expected.is_empty()),
        "help": message.help,
        "values": finding.values,
        "row": row.map(|(_, row)| row),
    })
}

/// A value as JSON that people can read too, with a line end behind it.
pub(crate) fn readable_json(value: &impl Serialize) -> io::Result<String> {
    Ok(serde_json::to_string_pretty(value)? + "\n")
}

/// An error as a line for programs.
pub(crate) fn error_line(code: &str, message: &str) -> Value {
    json!({
        "code": code, "severity": "error", "file": null, "line": null, "column": null, "message": message, "help": null,
        "values": {},
    })
}

fn severity(severity: Severity) -> &'static str {
    match severity {
        Severity::Note => "note",
        Severity::Warning => "warning",
        Severity::Blocking => "blocking",
    }
}

/// The rows that were not counted, by file and line.
fn rows_of(set_aside: &[SetAside]) -> BTreeMap<(&str, u64), (u64, &str)> {
    let rows = set_aside.iter().map(|row| (&row.place, row.row.as_str()));
    rows.map(|(place, row)| ((place.file.as_str(), place.line), (place.line, row))).collect()
}

/// The row at a place, or the one over several lines that the place lies in.
fn row_at<'r>(rows: &BTreeMap<(&str, u64), (u64, &'r str)>, place: &Place) -> Option<(u64, &'r str)> {
    let (_, &(line, row)) =
        rows.range(..=(place.file.as_str(), place.line)).next_back().filter(|((file, _), _)| *file == place.file)?;
    let lines = u64::try_from(row.lines().count()).unwrap_or(u64::MAX).max(1);
    (place.line < line + lines).then_some((line, row))
}

/// The lines that findings are about.
struct Pictures<'a> {
    files: FileLines<'a>,
    rows: BTreeMap<(&'a str, u64), (u64, &'a str)>,
    lines: BTreeMap<(String, u64), String>,
}

impl<'a> Pictures<'a> {
    fn of(files: FileLines<'a>, findings: &'a [Finding], set_aside: &'a [SetAside]) -> Self {
        let rows = rows_of(set_aside);
        let mut findings: Vec<&Finding> = findings.iter().collect();
        findings
            .sort_by(|a, b| (Reverse(a.severity), &a.code, &a.place).cmp(&(Reverse(b.severity), &b.code, &b.place)));
        let places = findings.into_iter().filter_map(|finding| finding.place.as_ref());
        let known = |place: &&Place| {
            row_at(&rows, place).is_some() || files.kept.contains_key(&(place.file.clone(), place.line))
        };
        let lines = lines_at(files.folder, places.filter(|place| !known(place)).take(PICTURED));
        Self { files, rows, lines }
    }

    /// The row or the line at a place, and the line it begins at.
    fn row(&self, place: Option<&Place>) -> Option<(u64, &str)> {
        let place = place?;
        let at = (place.file.clone(), place.line);
        let kept = || self.files.kept.get(&at).or_else(|| self.lines.get(&at)).map(|line| (place.line, line.as_str()));
        row_at(&self.rows, place).or_else(kept)
    }

    /// A finding with its line, or nothing where it has none.
    fn show(&self, message: &FindingMessage, help: bool, language: Language) -> Option<String> {
        let place = message.finding.place.as_ref()?;
        let row = self.row(Some(place))?;
        let help = Some(message.help.as_str()).filter(|text| help && !text.is_empty());
        let cell = match message.finding.values.get("sheet_cell") {
            Some(SheetCell::Text(cell)) => format!("{cell}: "),
            _ => String::new(),
        };
        let said = format!("{cell}{}", message.with_station(language));
        let file = visible(&self.files.path(&place.file).to_string_lossy()).into_owned();
        // The text of a ballot is not kept, and a picture of nothing shows nothing.
        let (said, row) = match (row, place.column) {
            ((_, ""), Some(column)) => (format!("{file}:{}:{column}: {said}", place.line), None),
            ((_, ""), None) => (format!("{file}:{}: {said}", place.line), None),
            _ => (said, Some(row)),
        };
        let finding = Finding { place: Some(Place { file, ..place.clone() }), ..message.finding.clone() };
        Some(render_finding(&finding, &said, row, (&message.expected, help), in_colour(&io::stderr()), language))
    }
}
