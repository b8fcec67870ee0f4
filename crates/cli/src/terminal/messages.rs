//! Prints errors and findings to stderr, either as text with a source excerpt or as JSON.
//!
//! In JSON, each message is one object on its own line, with the keys `code`, `severity`, `file`, `line`, `column`,
//! `contest`, `station`, `message`, `expected`, `help` and `values`. A key that does not apply is `null`.
//! `docs/reference/findings.md` lists the codes.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use saylau_i18n::message::msg;
use saylau_ingest::lines_at;
use saylau_job::{Counted, Decided, Question};
use saylau_record::certification::Certification;
use saylau_report::{FindingMessage, Refusal, finding_messages, open_questions, render_doubts, render_warnings};
use saylau_sources::excerpt::{Style, render_finding};
use saylau_sources::input::InputPath;
use saylau_tally::finding::{Finding, Place, SetAside};
use saylau_tally::outcome::Value as SheetCell;
use saylau_tally::text::{Language, visible};
use serde_json::{Value, json};

use super::output::{eprint, stderr, use_colour};
use super::reading::questions_json;
use crate::exit::{self, Failure};

/// The format of errors and findings.
#[derive(Clone, Copy, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum MessageFormat {
    /// Human-readable, with the relevant input line
    #[default]
    Text,
    /// One JSON object per line
    Json,
}

/// The maximum number of uncached lines to reread from the files for excerpts.
const MAX_REREAD_LINES: usize = 100;

/// Access to the lines of an election's files, from a cache or from disk.
#[derive(Clone, Copy)]
pub(crate) struct FileLines<'a> {
    /// The election folder.
    pub folder: &'a Path,
    /// The lines cached during reading, by file name and line number.
    pub cached: &'a BTreeMap<(String, u64), String>,
    /// For a newly drafted election, each file's original path and its name in the folder.
    pub originals: &'a [(InputPath, String)],
}

impl<'a> FileLines<'a> {
    /// Returns the lines of an election that was read from `folder`.
    pub(crate) fn new(decided: &'a Decided, folder: &'a Path) -> Self {
        Self { folder, cached: &decided.loaded.lines, originals: &[] }
    }

    /// Returns the lines of an election that was counted from input files or from its folder.
    pub(crate) fn from_counted(counted: &'a Counted, folder: &'a Path) -> Self {
        let originals = counted.drafted().map_or_default(|plan| &plan.files[..]);
        Self { originals, ..Self::new(&counted.decided, folder) }
    }

    /// Returns the path of the file that the user should correct. A stored election counts its own copy, so editing the
    /// original would have no effect.
    fn path(&self, name: &str) -> PathBuf {
        let original = self.originals.iter().find(|(path, copy)| copy == name && path.is_file());
        original.map_or_else(|| self.folder.join(name), |(path, _)| path.to_path_buf())
    }
}

fn eprint_json_lines(lines: &[Value]) -> io::Result<()> {
    lines.iter().try_for_each(|line| writeln!(stderr(), "{line}"))
}

/// Prints a fatal error.
pub(crate) fn print_failure(failure: &Failure, language: Language, format: MessageFormat) {
    // If stderr is closed, there is nowhere to report the error.
    let _ = match format {
        MessageFormat::Text => eprint(&(exit::failure_text(failure, language) + "\n")),
        MessageFormat::Json => eprint_json_lines(&exit::failure_json(failure, language)),
    };
}

/// Prints the folder in which a replaced result with another outcome was kept, if there is one.
pub(crate) fn print_kept(kept: Option<&Path>, language: Language, format: MessageFormat) -> io::Result<()> {
    let Some(kept) = kept else { return Ok(()) };
    let message = msg!("result-replaces-outcome", path = kept.display());
    match format {
        MessageFormat::Text => eprint(&format!("{}\n\n", visible(message.get(language)))),
        MessageFormat::Json => {
            let mut line = error_json("result-kept", message.get(language));
            (line["severity"], line["file"]) = ("warning".into(), kept.to_string_lossy().into());
            writeln!(stderr(), "{line}")
        }
    }
}

/// How messages are printed.
pub(crate) struct MessageStyle {
    pub language: Language,
    pub format: MessageFormat,
}

/// Prints why an election cannot be certified. `reading` describes how its files were read, and `next` suggests the
/// next command.
pub(crate) fn print_refusal(
    files: FileLines,
    certification: &Certification,
    reading: &[String],
    next: Option<&str>,
    MessageStyle { language, format }: MessageStyle,
) -> io::Result<()> {
    if format == MessageFormat::Json {
        let mut lines = certification_json(files, certification, language);
        if let Some(last) = lines.last_mut() {
            last["questions"] = questions_json(&Question::from_certification(certification), language);
        }
        return eprint_json_lines(&lines);
    }
    let excerpts = Excerpts::new(files, certification);
    let picture = &|message: &FindingMessage, help| excerpts.render(message, help, language);
    let refusal = Refusal { certification, picture, is_drafted: !files.originals.is_empty(), reading, next };
    eprint(&refusal.text(language))
}

/// Prints an election's findings. JSON includes all findings and open questions. Text includes the warnings, and leaves
/// the rest to the report.
pub(crate) fn print_findings(
    files: FileLines,
    certification: &Certification,
    language: Language,
    format: MessageFormat,
) -> io::Result<()> {
    match format {
        MessageFormat::Json => eprint_json_lines(&certification_json(files, certification, language)),
        MessageFormat::Text => {
            let excerpts = Excerpts::new(files, certification);
            eprint(&render_warnings(certification, language, &|message, help| excerpts.render(message, help, language)))
        }
    }
}

/// Prints findings as JSON, for commands that certify no election. Does nothing in text mode, where the regular output
/// includes them.
pub(crate) fn print_row_findings(
    findings: &[Finding],
    set_aside: &[SetAside],
    language: Language,
    format: MessageFormat,
) -> io::Result<()> {
    if format == MessageFormat::Text {
        return Ok(());
    }
    let rows = index_rows(set_aside);
    let messages = finding_messages(findings, &[], None, language);
    messages.iter().try_for_each(|message| {
        let row = message.finding.place.as_ref().and_then(|place| row_at(&rows, place));
        writeln!(stderr(), "{}", finding_json(message, row))
    })
}

/// Returns the findings of an election that could not be decided, both as text and as JSON objects.
pub(crate) fn failure_findings(failure: &Failure, language: Language) -> (String, Vec<Value>) {
    let Some((decided, folder)) = failure.undecidable() else { return Default::default() };
    let Ok(certification) = &decided.certification(false) else { return Default::default() };
    let files = FileLines::new(decided, folder);
    let excerpts = Excerpts::new(files, certification);
    let text = render_doubts(certification, language, &|message, help| excerpts.render(message, help, language));
    (text, certification_json(files, certification, language))
}

fn certification_json(files: FileLines, certification: &Certification, language: Language) -> Vec<Value> {
    let election = Some(certification.election);
    let messages = finding_messages(certification.findings, certification.acceptances, election, language);
    let excerpts = Excerpts::new(files, certification);
    let line = |message: &FindingMessage| finding_json(message, excerpts.row(message.finding.place.as_ref()));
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

/// Converts a finding to a JSON object.
fn finding_json(message: &FindingMessage, row: Option<(u64, &str)>) -> Value {
    let finding = message.finding;
    let place = finding.place.as_ref();
    json!({
        "code": finding.code,
        "check": finding.check(),
        "severity": finding.severity,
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

/// Converts an error to a JSON object.
pub(crate) fn error_json(code: &str, message: &str) -> Value {
    json!({
        "code": code, "severity": "error", "file": null, "line": null, "column": null, "message": message, "help": null,
        "values": {},
    })
}

/// The text of each uncounted row, by its file and first line.
type RowIndex<'a> = BTreeMap<(&'a str, u64), &'a str>;

fn index_rows(set_aside: &[SetAside]) -> RowIndex<'_> {
    set_aside.iter().map(|SetAside { place, row, .. }| ((place.file.as_str(), place.line), row.as_str())).collect()
}

/// Returns the row that contains `place`, and its first line number. A row may span several lines.
fn row_at<'r>(rows: &BTreeMap<(&str, u64), &'r str>, place: &Place) -> Option<(u64, &'r str)> {
    let (&(_, line), &row) =
        rows.range(..=(place.file.as_str(), place.line)).next_back().filter(|((file, _), _)| *file == place.file)?;
    let lines = (row.lines().count() as u64).max(1);
    (place.line < line + lines).then_some((line, row))
}

/// The source lines that findings refer to.
struct Excerpts<'a> {
    files: FileLines<'a>,
    rows: RowIndex<'a>,
    lines: BTreeMap<(String, u64), String>,
}

impl<'a> Excerpts<'a> {
    fn new(files: FileLines<'a>, certification: &Certification<'a>) -> Self {
        let rows = index_rows(certification.set_aside);
        let mut findings: Vec<&Finding> = certification.findings.iter().collect();
        findings
            .sort_by(|a, b| (Reverse(a.severity), &a.code, &a.place).cmp(&(Reverse(b.severity), &b.code, &b.place)));
        let places = findings.into_iter().filter_map(|finding| finding.place.as_ref());
        let is_cached = |place: &&Place| {
            row_at(&rows, place).is_some() || files.cached.contains_key(&(place.file.clone(), place.line))
        };
        let lines = lines_at(files.folder, places.filter(|place| !is_cached(place)).take(MAX_REREAD_LINES));
        Self { files, rows, lines }
    }

    /// Returns the row or line at `place`, and its first line number.
    fn row(&self, place: Option<&Place>) -> Option<(u64, &str)> {
        let place = place?;
        let key = (place.file.clone(), place.line);
        let cached_line =
            || self.files.cached.get(&key).or_else(|| self.lines.get(&key)).map(|line| (place.line, line.as_str()));
        row_at(&self.rows, place).or_else(cached_line)
    }

    /// Renders a finding with its source line, or returns `None` if the line is unavailable.
    fn render(&self, message: &FindingMessage, help: bool, language: Language) -> Option<String> {
        let place = message.finding.place.as_ref()?;
        let row = self.row(Some(place))?;
        let help = Some(message.help.as_str()).filter(|text| help && !text.is_empty());
        let cell = match message.finding.values.get("sheet_cell") {
            Some(SheetCell::Text(cell)) => format!("{cell}: "),
            _ => String::new(),
        };
        let label = format!("{cell}{}", message.with_station(language));
        let file = visible(&self.files.path(&place.file).to_string_lossy()).into_owned();
        // The text of a ballot is not stored, so print the location instead of an empty excerpt.
        let (label, row) = match (row, place.column) {
            ((_, ""), Some(column)) => (format!("{file}:{}:{column}: {label}", place.line), None),
            ((_, ""), None) => (format!("{file}:{}: {label}", place.line), None),
            _ => (label, Some(row)),
        };
        let finding = Finding { place: Some(Place { file, ..place.clone() }), ..message.finding.clone() };
        Some(render_finding(
            &finding,
            &label,
            row,
            (&message.expected, help),
            Style { colour: use_colour(stderr()), language },
        ))
    }
}
