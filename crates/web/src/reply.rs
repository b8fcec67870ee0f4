//! Builds the JSON replies. Each text is sent in all languages, so that switching the language needs no recount.

use saylau_i18n::message::Message;
use saylau_ingest::import::{ColumnReading, ImportError, Role, RowReading, Shape, TableReading, joined};
use saylau_job::{Answer, BallotPaper, ElectionResult, Error, Finding, Question, Reading, Verification};
use saylau_sources::error::Error as InputError;
use saylau_tally::law::Edition;
use saylau_tally::text::Language;
use saylau_tally::{Kind, Rule};
use serde_json::{Value, json};

/// The maximum number of findings in a reply. A bad file may have one in every row.
const MAX_FINDINGS: usize = 30;

/// The number of rows in a preview. A shorter preview is the whole table.
const PREVIEW_ROWS: usize = 50;

pub(crate) fn localised<T: Into<Value>>(text: impl Fn(Language) -> T) -> Value {
    Language::ALL.into_iter().map(|language| (language.code(), text(language))).collect()
}

/// Joins messages into a text with one message per line.
fn lines(messages: impl Iterator<Item = Message>) -> Value {
    let text = joined(messages, "\n");
    localised(|language| text.get(language))
}

pub(crate) fn lists() -> Value {
    json!({
        "version": env!("CARGO_PKG_VERSION"),
        "kinds": Kind::OF_ELECTION.iter().map(|kind| kind.name()).collect::<Value>(),
        "laws": Edition::all().iter().map(Edition::name).collect::<Value>(),
        "rules": Rule::DECIDING.iter().map(|rule| rule.name()).collect::<Value>(),
        "roles": Role::names().collect::<Value>(),
    })
}

pub(crate) fn reading(reading: &Reading) -> Value {
    let paper = |paper: &BallotPaper| {
        json!({
            "contest": paper.contest(),
            "constituency": paper.constituency(),
            "title": localised(|language| paper.title(language)),
            "place": localised(|language| paper.place(language)),
            "votes": localised(|language| json!(paper.votes(language))),
        })
    };
    json!({
        "tables": tables(reading.tables()),
        "papers": reading.ballot_papers().iter().map(paper).collect::<Value>(),
        "looseEnds": reading.loose_ends().iter().map(finding).collect::<Value>(),
        "lines": lines(reading.summary().iter().cloned()),
        "namesVoters": reading.names_voters(),
        "decimals": reading.weight_decimals(),
    })
}

pub(crate) fn tables(all: &[TableReading]) -> Value {
    all.iter().map(table).collect()
}

fn table(table: &TableReading) -> Value {
    let (file, columns) = (table.files.first(), &table.columns);
    let has_gap = table.rows.windows(2).any(|pair| pair[1].line > pair[0].line + 1);
    let is_truncated = table.files.len() > 1 || table.rows.len() >= PREVIEW_ROWS || has_gap;
    let column = |column: &ColumnReading| {
        let role = column.role.map_or(if table.shape.is_some() { "none" } else { "" }, Role::name);
        json!({ "position": column.position, "header": column.header, "role": role, "guessed": column.is_inferred, "isFilter": column.is_filter })
    };
    let row = |row: &RowReading| {
        let names = columns.iter().zip(&row.cells).filter(|(column, _)| column.role == Some(Role::Station));
        let station = names.map(|(_, cell)| cell.as_str()).collect::<Vec<_>>().join("/");
        json!({ "file": file, "line": row.line, "takenFor": row.taken_for, "station": station, "cells": row.cells })
    };
    json!({
        "files": table.files,
        "sheet": table.sheet,
        "sheets": table.sheets,
        "areTotals": matches!(table.shape, Some(Shape::Long | Shape::Wide)),
        "isCut": is_truncated,
        "isTurned": table.is_turned,
        "questions": table.questions.iter().map(|own| json!({ "title": own.title, "isMotion": own.is_motion })).collect::<Value>(),
        "columns": columns.iter().map(column).collect::<Value>(),
        "rows": table.rows.iter().map(row).collect::<Value>(),
    })
}

pub(crate) fn result(result: &ElectionResult) -> Value {
    let (record, findings) = (result.documents().record(), result.findings());
    json!({
        "id": record.election.id.as_str(),
        "headline": localised(|language| result.headline(language)),
        "sha256": result.documents().record_sha256(),
        "provisional": record.provisional,
        "warnings": warnings(&findings),
        "basis": findings.iter().find(|finding| finding.code() == "rests-on").map(finding),
    })
}

pub(crate) fn error(error: &Error) -> Value {
    let answer = |answer: &Answer| json!({ "options": answer.options().collect::<Vec<_>>(), "meaning": localised(|language| answer.meaning(language)), "complete": answer.is_complete() });
    let questions = error.cause().downcast_ref().map_or_default(ImportError::questions);
    let advice = questions.iter().flat_map(|question| &question.answers).filter(|answer| answer.arguments.is_empty());
    let question = |question: &Question| {
        json!({
            "text": localised(|language| question.text_without_place(language)),
            "place": question.place(),
            "choose": question.choose(),
            "answers": question.answers().iter().map(answer).collect::<Value>(),
        })
    };
    json!({
        "text": localised(|language| error.text(language)),
        "input": error.cause().downcast_ref().map(input_error),
        "further": lines(advice.map(|answer| answer.meaning.clone())),
        "undecided": error.is_undecided(),
        "questions": error.questions().iter().map(question).collect::<Value>(),
        "warnings": warnings(error.findings()),
    })
}

/// Returns the fields of an input error, because its full text is formatted for a terminal.
fn input_error(error: &InputError) -> Value {
    json!({
        "text": localised(|language| error.message_in(language)),
        "help": localised(|language| error.help_in(language).unwrap_or_default()),
        "file": error.file(),
        "line": error.line(),
        "written": error.text(),
        "sheets": error.sheets_meant(),
    })
}

pub(crate) fn verification(verification: &Verification) -> Value {
    json!({
        "passed": verification.passed(),
        "provisional": verification.is_provisional(),
        "sha256": verification.record_sha256(),
        "text": localised(|language| verification.text(language)),
    })
}

fn warnings(findings: &[Finding]) -> Value {
    let all = findings.iter().filter(|finding| finding.is_warning());
    json!({ "count": all.clone().count(), "first": all.take(MAX_FINDINGS).map(finding).collect::<Value>() })
}

fn finding(finding: &Finding) -> Value {
    json!({
        "text": localised(|language| finding.text(language)),
        "help": localised(|language| finding.help(language)),
        "code": finding.code(),
        "place": finding.place(),
        "contest": finding.count_finding().map(|finding| &finding.contest),
        "station": finding.count_finding().map(|finding| &finding.station),
        "values": finding.count_finding().map(|finding| &finding.values),
        "warning": finding.is_warning(),
        "blocking": finding.is_blocking(),
    })
}
