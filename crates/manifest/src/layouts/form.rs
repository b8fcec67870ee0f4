//! The layout of form responses.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

use saylau_i18n::message::msg;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::form::{Form, Keep, Marker, Position, Question, Times, Weight};
use toml::Spanned;

use super::ballots::{NoVote, contest_mapping, has_plain_cells};
use super::{Spellings, TableContext};
use crate::format::WithoutContest;
use crate::sources::{BallotRules, ContestSelector, Layout, SourceSettings};
use crate::values::{OneOrMany, many};

layout! {
    /// One row per response.
    struct Answers(Ballots, Form) {
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub contests: Spellings,
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub choices: Spellings,
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub voter: Vec<Position>,
        pub keep: Option<Spanned<Keep>>,
pub time: Option<Times>,
        pub revision: Option<Spanned<u64>>,
        pub min_cells: Option<usize>,
        pub weight: Option<Weight>,
        pub without_contest: Option<WithoutContest>,
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub not_ballots: Vec<Marker>,
        pub question: Vec<Spanned<Question>>,
        #[serde(default, skip_serializing_if = "crate::values::is_default")]
        pub marks: NoVote,
        #[serde(default, skip_serializing_if = "crate::values::is_default")]
        pub number_optional: bool,
        #[serde(default, skip_serializing_if = "crate::values::is_default")]
        pub distinct_numbers: bool,
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub places: BTreeMap<String, String>,
    }
    struct AnswerColumns {
        pub ballot_within: Option<OneOrMany<ColumnName>>,
        pub ballot: Option<Spanned<ColumnName>>,
    }
}

pub(super) fn form((context, span): TableContext, mut format: Answers) -> Result<SourceSettings, Error> {
    let skip_rows = format.skip_rows.take().unwrap_or(0);
    let source = format.settings((context, span), |format, contest| {
        Ok(Layout::Cvr {
            ballot: format.columns.get_mut().ballot.take(),
            contests: contest_mapping(context, format.contest.as_ref(), format.contests.iter())?,
            choices: context.choices(&format.choices, contest, false)?,
            without_contest: format.without_contest,
        })
    })?;
    if !has_plain_cells(&source) {
        return Err(context.file.invalid(&format.layout, msg!("number-keys-unused")));
    }
    if let Some(keep) = format.keep.as_ref()
        && format.voter.is_empty()
    {
        return Err(context.file.invalid(keep, msg!("keep-needs-voter")));
    }
    let mut titles = BTreeSet::new();
    for question in &format.question {
        let Question { title, columns, holds, candidates, separator, order, .. } = question.get_ref();
        let message = if columns.is_empty() {
            msg!("question-columns-missing")
        } else if candidates.len() != if holds.is_by_candidate() { columns.len() } else { 0 } {
            msg!("question-candidates-mismatch")
        } else if [separator, order].into_iter().flatten().any(String::is_empty) {
            msg!("separator-empty")
        } else if !titles.insert(title.to_lowercase()) {
            msg!("question-title-duplicate")
        } else {
            continue;
        };
        return Err(context.file.invalid(question, message));
    }
    let rows = |rows: u64| usize::try_from(rows).unwrap_or(usize::MAX);
    let form = Form {
        delimiter: source.opening.delimiter,
        skip_rows: rows(skip_rows),
        header_rows: rows(source.header_rows),
        min_cells: format.min_cells,
        voter: format.voter,
        keep: format.keep.map(Spanned::into_inner),
        time: format.time,
        weight: format.weight,
        not_ballots: format.not_ballots,
        questions: format.question.into_iter().map(Spanned::into_inner).collect(),
    };
    let ballots = BallotRules {
        flags: context.flags(format.revision.as_ref())?,
        trim: false,
        min_cells: format.min_cells,
        number_optional: format.number_optional,
        distinct_numbers: format.distinct_numbers,
        within: many(format.columns.into_inner().ballot_within),
        places: format.places,
        blank: format.marks.blank,
        invalid: format.marks.invalid,
        form: Some(form),
        ..BallotRules::default()
    };
    Ok(SourceSettings { ballots, ..source })
}
