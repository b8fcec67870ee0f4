//! The layouts of ballot files.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

use saylau_i18n::message::msg;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::row_rules::RowRules;
use serde::{Deserialize, Serialize};
use toml::Spanned;

use super::{Spellings, TableContext, missing_column};
use crate::format::{Ranks, WithoutContest};
use crate::sources::{
    BallotRules, ColumnsByOption, ContestMapping, ContestSelector, Layout, MarkSpellings, SourceContext, SourceSettings,
};
use crate::values::{OneOrMany, many};

layout! {
    /// One row per ballot, with the choice in one column.
    struct Choice(Ballots, Choice) {
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub choices: Spellings,
        pub marks: Option<Spanned<NoChoice>>,
        pub min_cells: Option<usize>,
        #[serde(default, skip_serializing_if = "crate::values::is_default")]
        pub trim: bool,
        #[serde(default, skip_serializing_if = "crate::values::is_default")]
        pub number_optional: bool,
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub places: BTreeMap<String, String>,
    }
    struct ChoiceColumns {
        pub ballot: Option<Spanned<ColumnName>>,
        pub ballot_within: Option<OneOrMany<ColumnName>>,
        pub choice: Option<Spanned<ColumnName>>,
    }
}

/// The cell values that mark a ballot without a valid choice.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NoChoice {
    pub blank: Option<Vec<String>>,
    pub invalid: Option<Vec<String>>,
    pub overvoted: Option<Vec<String>>,
    pub separator: Option<String>,
}

pub(super) fn choice((context, span): TableContext, mut format: Choice) -> Result<SourceSettings, Error> {
    let (marks_span, raw) = format.marks.take().map_or_default(|marks| (marks.span(), marks.into_inner()));
    let marks = MarkSpellings {
        blank: raw.blank.unwrap_or_else(|| vec![String::new()]),
        invalid: raw.invalid.unwrap_or_else(|| vec!["INVALID".to_owned()]),
        overvoted: raw.overvoted.unwrap_or_else(|| vec!["OVERVOTED".to_owned()]),
        separator: raw.separator.or_else(|| Some("|".to_owned())).filter(|separator| !separator.is_empty()),
    };
    check_distinct_marks((context, marks_span), &[&marks.blank, &marks.invalid, &marks.overvoted])?;
    let ballots = BallotRules {
        trim: format.trim,
        min_cells: format.min_cells,
        number_optional: format.number_optional,
        within: many(format.columns.get_mut().ballot_within.take()),
        places: take(&mut format.places),
        ..BallotRules::default()
    };
    let source = format.settings((context, span), |format, contest| {
        let (columns_span, columns) = (format.columns.span(), format.columns.get_mut());
        let choice = columns.choice.take().ok_or_else(|| missing_column((context, columns_span), "choice"))?;
        let choices = context.choices(&format.choices, contest, false)?;
        Ok(Layout::Choice { ballot: columns.ballot.take(), choice, choices, marks })
    })?;
    Ok(SourceSettings { ballots, ..source })
}

layout! {
    /// One row per ballot, with one column per option.
    struct Marked(Ballots, Marks) {
        pub options: Option<ColumnsByOption>,
        pub marks: Option<Spanned<MarkCells>>,
        pub min_cells: Option<usize>,
        #[serde(default, skip_serializing_if = "crate::values::is_default")]
        pub number_optional: bool,
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub places: BTreeMap<String, String>,
    }
    struct MarkedColumns {
        pub ballot: Option<Spanned<ColumnName>>,
        pub ballot_within: Option<OneOrMany<ColumnName>>,
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MarkCells {
    pub marked: Option<Vec<String>>,
    pub unmarked: Option<Vec<String>>,
}

pub(super) fn marks((context, span): TableContext, mut format: Marked) -> Result<SourceSettings, Error> {
    let (marks_span, raw) = format.marks.take().map_or_default(|marks| (marks.span(), marks.into_inner()));
    let marked = raw.marked.unwrap_or_else(|| ["1", "x", "X"].map(str::to_owned).into());
    let unmarked = raw.unmarked.unwrap_or_else(|| ["0", ""].map(str::to_owned).into());
    check_distinct_marks((context, marks_span), &[&marked, &unmarked])?;
    let ballots = BallotRules {
        trim: true,
        min_cells: format.min_cells,
        number_optional: format.number_optional,
        within: many(format.columns.get_mut().ballot_within.take()),
        places: take(&mut format.places),
        ..BallotRules::default()
    };
    let source = format.settings((context, span), |format, contest| {
        let options = context.options(format.options.take(), contest)?;
        Ok(Layout::Marks { ballot: format.columns.get_mut().ballot.take(), options, marked, unmarked })
    })?;
    Ok(SourceSettings { ballots, ..source })
}

fn check_distinct_marks((context, marks): TableContext, lists: &[&Vec<String>]) -> Result<(), Error> {
    let mut seen = BTreeSet::new();
    match lists.iter().copied().flatten().find(|text| !seen.insert(text.as_str())) {
        Some(text) => Err(context.file.error_at(marks, msg!("alias-ambiguous", text))),
        None => Ok(()),
    }
}

layout! {
    /// Cast vote records from a voting system, each with all contests of a ballot.
    struct Cvr(Ballots, Cvr) {
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub contests: Spellings,
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub choices: Spellings,
        pub without_contest: Option<WithoutContest>,
        pub revision: Option<Spanned<u64>>,
        /// Stored elections may use this instead of an entry in `[source.contests]`.
        pub contest_in_file: Option<Spanned<String>>,
        /// Stored elections may use this instead of the contest's `ranks`.
        pub ranks: Option<Ranks>,
        #[serde(default, skip_serializing_if = "crate::values::is_default")]
        pub marks: NoVote,
        #[serde(default, skip_serializing_if = "crate::values::is_default")]
        pub number_optional: bool,
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub places: BTreeMap<String, String>,
    }
    struct CvrColumns {
        pub ballot: Option<Spanned<ColumnName>>,
        pub ballot_within: Option<OneOrMany<ColumnName>>,
    }
}

/// The choices in an export or a form that are not votes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct NoVote {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub blank: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub invalid: Vec<String>,
}

/// Returns `true` if the source has default row rules, apart from `skip`.
pub(super) fn has_plain_cells(source: &SourceSettings) -> bool {
    RowRules { skip: Vec::new(), ..source.rules.clone() }.are_default()
}

pub(super) fn cvr((context, span): TableContext, mut format: Cvr) -> Result<SourceSettings, Error> {
    let source = format.settings((context, span), |format, contest| {
        Ok(Layout::Cvr {
            ballot: format.columns.get_mut().ballot.take(),
            contests: format.contest_mapping(context)?,
            choices: context.choices(&format.choices, contest, false)?,
            without_contest: format.without_contest,
        })
    })?;
    if !has_plain_cells(&source) || format.header_rows.is_some() {
        return Err(context.file.invalid(&format.layout, msg!("table-keys-unused")));
    }

    let ballots = BallotRules {
        flags: context.flags(format.revision.as_ref())?,
        number_optional: format.number_optional,
        within: many(format.columns.into_inner().ballot_within),
        places: format.places,
        blank: format.marks.blank,
        invalid: format.marks.invalid,
        ..BallotRules::default()
    };
    Ok(SourceSettings { ballots, ..source })
}

impl Cvr {
    pub(super) fn sets_ranks_for(&self, contest: &str) -> bool {
        self.ranks.is_some() && self.contest.as_ref().is_some_and(|named| named.get_ref() == contest)
    }

    fn contest_mapping(&self, context: &SourceContext) -> Result<ContestMapping, Error> {
        if let (Some(name), None) = (&self.contest_in_file, &self.contest) {
            return Err(context
                .file
                .invalid(name, msg!("contest-in-file-unmapped"))
                .help(msg!("hint-contest-mapping")));
        }
        let named = self.contests.iter().chain(self.contest_in_file.as_ref().zip(self.contest.as_ref()));
        contest_mapping(context, self.contest.as_ref(), named)
    }
}

/// Maps the contests in a file to those of the election, by name or to the `only` one.
pub(super) fn contest_mapping<'n>(
    SourceContext { file, election, .. }: &SourceContext,
    only: Option<&Spanned<String>>,
    named: impl Iterator<Item = (&'n Spanned<String>, &'n Spanned<String>)>,
) -> Result<ContestMapping, Error> {
    let only = only.map(|contest| file.contest(contest, election)).transpose()?;
    let mut contests = ContestMapping { named: Vec::new(), positions: BTreeMap::new(), only };
    for (name, contest) in named {
        let folded = name.get_ref().split_whitespace().collect::<Vec<_>>().join(" ");
        contests.positions.insert(folded, file.contest(contest, election)?);
        contests.named.push(name.clone());
    }
    Ok(contests)
}
