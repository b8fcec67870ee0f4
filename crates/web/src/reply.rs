//! What the page is told. Words come in all languages at once, so that a change of language counts nothing again.

use saylau_inspect::{DraftError, DraftKind, DraftRule, FirstRows, ShownRow, ShownRows, ask, role_names};
use saylau_job::{Answer, BallotPaper, Column, ElectionResult, Error, Finding, Question, Reading, Verification};
use saylau_sheets::error::Error as InputError;
use saylau_tally::law::Edition;
use saylau_tally::text::Language;
use serde_json::{Value, json};

/// So many findings are listed: a bad file may raise one in every row.
const FINDINGS: usize = 30;

pub(crate) fn worded<T: Into<Value>>(text: impl Fn(Language) -> T) -> Value {
    Language::ALL.into_iter().map(|language| (language.code(), text(language))).collect()
}

pub(crate) fn lists() -> Value {
    json!({
        "version": env!("CARGO_PKG_VERSION"),
        "kinds": DraftKind::ALL.iter().map(|kind| kind.name()).collect::<Value>(),
        "laws": Edition::all().iter().map(Edition::name).collect::<Value>(),
        "rules": DraftRule::ALL.iter().map(|rule| rule.name()).collect::<Value>(),
        "roles": role_names().collect::<Value>(),
    })
}

pub(crate) fn tables(all: &[FirstRows]) -> Value {
    all.iter()
        .map(|one| json!({ "file": one.file, "headers": one.headers, "rows": one.rows, "sheets": one.sheets }))
        .collect()
}

pub(crate) fn reading(reading: &Reading) -> Value {
    let column = |one: &Column| json!({ "file": one.file(), "position": one.position(), "header": one.header(), "role": one.role(), "guessed": one.is_guessed() });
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
        "columns": reading.columns().iter().map(column).collect::<Value>(),
        "rows": reading.rows().iter().map(|(at, one)| (at.to_string(), rows(one))).collect::<Value>(),
        "papers": reading.ballot_papers().iter().map(paper).collect::<Value>(),
        "looseEnds": reading.loose_ends().iter().map(|one| finding(one, Some(reading))).collect::<Value>(),
        "lines": worded(|language| reading.in_short().iter().map(|line| line.get(language)).collect::<Vec<_>>().join("\n")),
        "namesVoters": reading.names_voters(),
    })
}

fn rows(table: &ShownRows) -> Value {
    let row = |one: &ShownRow| json!({ "file": one.file, "line": one.line, "takenFor": one.taken_for, "station": one.station, "cells": one.cells });
    json!({ "sheet": table.sheet, "turned": table.is_turned, "more": table.more, "rows": table.rows.iter().map(row).collect::<Value>() })
}

pub(crate) fn result(result: &ElectionResult) -> Value {
    let (record, findings) = (result.documents().record(), result.findings());
    json!({
        "id": record.election.id.as_str(),
        "headline": worded(|language| result.headline(language)),
        "sha256": result.documents().record_sha256(),
        "provisional": record.provisional,
        "warnings": warnings(&findings, Some(result.reading())),
        "basis": findings.iter().find(|one| one.code() == "rests-on").map(|one| finding(one, None)),
    })
}

pub(crate) fn error(error: &Error) -> Value {
    let answer = |one: &Answer| json!({ "options": one.options().collect::<Vec<_>>(), "meaning": worded(|language| one.meaning(language)), "complete": one.is_complete() });
    let asked = error.cause().downcast_ref().map(DraftError::questions).unwrap_or_default();
    let further: Vec<_> = asked.iter().flat_map(ask::Question::further).collect();
    let arguments = asked.iter().flat_map(ask::Question::answers).flat_map(|answer| &answer.arguments);
    let question = |one: &Question| json!({ "text": worded(|language| one.text(language)), "choose": one.choose(), "answers": one.answers().iter().map(answer).collect::<Value>() });
    json!({
        "text": worded(|language| error.text(language)),
        "input": error.cause().downcast_ref().map(input_error),
        "further": worded(|language| further.iter().map(|line| line.get(language)).collect::<Vec<_>>().join("\n")),
        "likely": arguments.filter_map(|one| Some((one.name, one.likely.as_deref()?))).collect::<Value>(),
        "undecided": error.is_undecided(),
        "questions": error.questions().iter().map(question).collect::<Value>(),
        "warnings": warnings(error.findings(), error.reading()),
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

fn warnings(findings: &[Finding], reading: Option<&Reading>) -> Value {
    let all = findings.iter().filter(|one| one.is_warning());
    json!({ "count": all.clone().count(), "first": all.take(FINDINGS).map(|one| finding(one, reading)).collect::<Value>() })
}

fn finding(one: &Finding, reading: Option<&Reading>) -> Value {
    let offered = reading.map(|reading| reading.offered_by(one)).unwrap_or_default();
    json!({
        "text": worded(|language| one.text(language)),
        "help": worded(|language| one.help(language)),
        "offered": offered.iter().map(|option| json!([option.name, option.value])).collect::<Value>(),
        "code": one.code(),
        "place": one.place(),
        "contest": one.of_count().map(|one| &one.contest),
        "station": one.of_count().map(|one| &one.station),
        "values": one.of_count().map(|one| &one.values),
        "warning": one.is_warning(),
        "blocking": one.is_blocking(),
    })
}
