//! What the page is told. Words come in all languages at once, so that a change of language counts nothing again.

use saylau_inspect::{DraftKind, DraftRule, FirstRows, role_names};
use saylau_job::{Answer, BallotPaper, Column, ElectionResult, Error, Finding, Question, Reading, Verification};
use saylau_tally::law::Edition;
use saylau_tally::text::Language;
use serde_json::{Value, json};

/// So many findings are listed: a bad file may raise one in every row.
const FINDINGS: usize = 30;

fn worded<T: Into<Value>>(text: impl Fn(Language) -> T) -> Value {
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
    all.iter().map(|one| json!({ "file": one.file, "headers": one.headers, "rows": one.rows })).collect()
}

pub(crate) fn reading(reading: &Reading) -> Value {
    let column = |one: &Column| json!({ "file": one.file(), "position": one.position(), "header": one.header(), "role": one.role(), "cells": one.first_cells() });
    let paper = |one: &BallotPaper| {
        json!({
            "contest": one.contest(),
            "title": worded(|language| one.title(language)),
            "place": worded(|language| one.place(language)),
            "votes": worded(|language| json!(one.votes(language))),
        })
    };
    json!({
        "columns": reading.columns().iter().map(column).collect::<Value>(),
        "papers": reading.ballot_papers().iter().map(paper).collect::<Value>(),
        "looseEnds": reading.loose_ends().iter().map(finding).collect::<Value>(),
        "lines": worded(|language| reading.lines(language).join("\n")),
        "namesVoters": reading.names_voters(),
    })
}

pub(crate) fn result(result: &ElectionResult) -> Value {
    let record = result.documents().record();
    json!({
        "id": record.election.id.as_str(),
        "headline": worded(|language| result.headline(language)),
        "sha256": result.documents().record_sha256(),
        "provisional": record.provisional,
        "warnings": warnings(&result.findings()),
    })
}

pub(crate) fn error(error: &Error) -> Value {
    let answer = |one: &Answer| json!({ "options": one.options().collect::<Vec<_>>(), "meaning": worded(|language| one.meaning(language)), "complete": one.is_complete() });
    let question = |one: &Question| json!({ "text": worded(|language| one.text(language)), "choose": one.choose(), "answers": one.answers().iter().map(answer).collect::<Value>() });
    json!({
        "text": worded(|language| error.text(language)),
        "undecided": error.is_undecided(),
        "questions": error.questions().iter().map(question).collect::<Value>(),
        "warnings": warnings(error.findings()),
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
        "place": one.place(),
        "warning": one.is_warning(),
        "blocking": one.is_blocking(),
    })
}
