//! What the page is told. Words come in all languages at once, so that a change of language counts nothing again.

use saylau_ingest::import::{ColumnReading, ImportError, Role, RowReading, Shape, TableReading};
use saylau_job::{Answer, BallotPaper, ElectionResult, Error, Finding, Question, Reading, Verification};
use saylau_sources::error::Error as InputError;
use saylau_tally::law::Edition;
use saylau_tally::text::Language;
use saylau_tally::{Kind, Rule};
use serde_json::{Value, json};

/// So many findings are listed: a bad file may raise one in every row.
const FINDINGS: usize = 30;

/// A reading with fewer rows shows the whole table.
const SHORT_TABLE: usize = 50;

pub(crate) fn worded<T: Into<Value>>(text: impl Fn(Language) -> T) -> Value {
    Language::ALL.into_iter().map(|language| (language.code(), text(language))).collect()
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
    let paper = |one: &BallotPaper| {
        json!({
            "contest": one.contest(),
            "constituency": one.constituency(),
            "title": worded(|language| one.title(language)),
            "place": worded(|language| one.place(language)),
            "votes": worded(|language| json!(one.votes(language))),
        })
    };
    json!({
        "tables": tables(reading.tables()),
                "papers": reading.ballot_papers().iter().map(paper).collect::<Value>(),
        "looseEnds": reading.loose_ends().iter().map(finding).collect::<Value>(),
        "lines": worded(|language| reading.in_short().iter().map(|line| line.get(language)).collect::<Vec<_>>().join("\n")),
        "namesVoters": reading.names_voters(),
    })
}

pub(crate) fn tables(all: &[TableReading]) -> Value {
    all.iter().map(table).collect()
}

fn table(table: &TableReading) -> Value {
    let (file, columns) = (table.files.first(), &table.columns);
    let has_gap = table.rows.windows(2).any(|pair| pair[1].line > pair[0].line + 1);
    let is_cut = table.files.len() > 1 || table.rows.len() >= SHORT_TABLE || has_gap;
    let column = |one: &ColumnReading| {
        let role = one.role.map_or(if table.shape.is_some() { "none" } else { "" }, Role::name);
        json!({ "position": one.position, "header": one.header, "role": role, "guessed": one.is_inferred })
    };
    let row = |one: &RowReading| {
        let names = columns.iter().zip(&one.cells).filter(|(column, _)| column.role == Some(Role::Station));
        let station = names.map(|(_, cell)| cell.as_str()).collect::<Vec<_>>().join("/");
        json!({ "file": file, "line": one.line, "takenFor": one.taken_for, "station": station, "cells": one.cells })
    };
    json!({
        "files": table.files,
        "sheet": table.sheet,
        "sheets": table.sheets,
        "areTotals": matches!(table.shape, Some(Shape::Long | Shape::Wide)),
        "isCut": is_cut,
        "isTurned": table.is_turned,
        "columns": columns.iter().map(column).collect::<Value>(),
        "rows": table.rows.iter().map(row).collect::<Value>(),
    })
}

pub(crate) fn result(result: &ElectionResult) -> Value {
    let (record, findings) = (result.documents().record(), result.findings());
    json!({
        "id": record.election.id.as_str(),
        "headline": worded(|language| result.headline(language)),
        "sha256": result.documents().record_sha256(),
        "provisional": record.provisional,
        "warnings": warnings(&findings),
        "basis": findings.iter().find(|one| one.code() == "rests-on").map(finding),
    })
}

pub(crate) fn error(error: &Error) -> Value {
    let answer = |one: &Answer| json!({ "options": one.options().collect::<Vec<_>>(), "meaning": worded(|language| one.meaning(language)), "complete": one.is_complete() });
    let asked = error.cause().downcast_ref().map_or_default(ImportError::questions);
    let advice = asked.iter().flat_map(|question| &question.answers).filter(|answer| answer.arguments.is_empty());
    let further: Vec<_> = advice.map(|answer| &answer.meaning).collect();
    let question = |one: &Question| json!({ "text": worded(|language| one.text(language)), "choose": one.choose(), "answers": one.answers().iter().map(answer).collect::<Value>() });
    json!({
        "text": worded(|language| error.text(language)),
        "input": error.cause().downcast_ref().map(input_error),
        "further": worded(|language| further.iter().map(|line| line.get(language)).collect::<Vec<_>>().join("\n")),
        "undecided": error.is_undecided(),
        "questions": error.questions().iter().map(question).collect::<Value>(),
        "warnings": warnings(error.findings()),
    })
}

/// The parts of an error in a file, which its text lays out for a terminal.
fn input_error(error: &InputError) -> Value {
    json!({
        "text": worded(|language| error.message_in(language)),
        "help": worded(|language| error.help_in(language).unwrap_or_default()),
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
        "text": worded(|language| verification.text(language)),
    })
}

fn warnings(findings: &[Finding]) -> Value {
    let all = findings.iter().filter(|one| one.is_warning());
    json!({ "count": all.clone().count(), "first": all.take(FINDINGS).map(finding).collect::<Value>() })
}

fn finding(one: &Finding) -> Value {
    json!({
        "text": worded(|language| one.text(language)),
        "help": worded(|language| one.help(language)),
        "code": one.code(),
        "place": one.place(),
        "contest": one.of_count().map(|one| &one.contest),
        "station": one.of_count().map(|one| &one.station),
        "values": one.of_count().map(|one| &one.values),
        "warning": one.is_warning(),
        "blocking": one.is_blocking(),
    })
}
