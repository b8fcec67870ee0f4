//! The layouts of ballots.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

use saylau_i18n::message::msg;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::row_rules::RowRules;
use serde::{Deserialize, Serialize};
use toml::Spanned;

use super::{Spellings, Within, lacks};
use crate::format::{Ranks, WithoutContest};
use crate::sources::{
    BallotRules, ColumnOfOption, ContestOf, ContestsInFile, Layout, MarkSpellings, Reading, SourceSettings,
};
use crate::values::{OneOrMany, many};

layout! {
    /// Ballots that name their choice.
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

/// What stands for a ballot without a valid choice.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NoChoice {
    pub blank: Option<Vec<String>>,
    pub invalid: Option<Vec<String>>,
    pub overvoted: Option<Vec<String>>,
    pub separator: Option<String>,
}

pub(super) fn choice((reading, span): Within, mut format: Choice) -> Result<SourceSettings, Error> {
    let (at, written) = format.marks.take().map_or_default(|marks| (marks.span(), marks.into_inner()));
    let usual = MarkSpellings::default();
    let marks = MarkSpellings {
        blank: written.blank.unwrap_or(usual.blank),
        invalid: written.invalid.unwrap_or(usual.invalid),
        overvoted: written.overvoted.unwrap_or(usual.overvoted),
        separator: written.separator.or(usual.separator).filter(|separator| !separator.is_empty()),
    };
    refuse_two_meanings((reading, at), &[&marks.blank, &marks.invalid, &marks.overvoted])?;
    let ballots = BallotRules {
        trim: format.trim,
        min_cells: format.min_cells,
        number_optional: format.number_optional,
        within: many(format.columns.get_mut().ballot_within.take()),
        places: take(&mut format.places),
        ..BallotRules::default()
    };
    let source = format.settings((reading, span), |format, contest| {
        let (columns_at, columns) = (format.columns.span(), format.columns.get_mut());
        let choice = columns.choice.take().ok_or_else(|| lacks((reading, columns_at), "choice"))?;
        let choices = reading.choices(&format.choices, contest, false)?;
        Ok(Layout::Choice { ballot: columns.ballot.take(), choice, choices, marks })
    })?;
    Ok(SourceSettings { ballots, ..source })
}

layout! {
    /// Ballots with a mark in the column of an option.
    struct Marked(Ballots, Marks) {
        pub options: Option<ColumnOfOption>,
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

pub(super) fn marks((reading, span): Within, mut format: Marked) -> Result<SourceSettings, Error> {
    let (at, written) = format.marks.take().map_or_default(|marks| (marks.span(), marks.into_inner()));
    let marked = written.marked.unwrap_or_else(|| ["1", "x", "X"].map(str::to_owned).into());
    let unmarked = written.unmarked.unwrap_or_else(|| ["0", ""].map(str::to_owned).into());
    refuse_two_meanings((reading, at), &[&marked, &unmarked])?;
    let ballots = BallotRules {
        trim: true,
        min_cells: format.min_cells,
        number_optional: format.number_optional,
        within: many(format.columns.get_mut().ballot_within.take()),
        places: take(&mut format.places),
        ..BallotRules::default()
    };
    let source = format.settings((reading, span), |format, contest| {
        let options = reading.options(format.options.take(), contest)?;
        Ok(Layout::Marks { ballot: format.columns.get_mut().ballot.take(), options, marked, unmarked })
    })?;
    Ok(SourceSettings { ballots, ..source })
}

fn refuse_two_meanings((reading, marks): Within, lists: &[&Vec<String>]) -> Result<(), Error> {
    let mut seen = BTreeSet::new();
    match lists.iter().copied().flatten().find(|text| !seen.insert(text.as_str())) {
        Some(text) => Err(reading.file.complain(marks, msg!("alias-ambiguous", text))),
        None => Ok(()),
    }
}

layout! {
    /// Ballots with all contests on each, as a voting system exports them.
    struct Cvr(Ballots, Cvr) {
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub contests: Spellings,
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub choices: Spellings,
        pub without_contest: Option<WithoutContest>,
        pub revision: Option<Spanned<u64>>,
        /// An earlier spelling of one line of `[source.contests]`.
        pub contest_in_file: Option<Spanned<String>>,
        /// An earlier spelling of the contest's `ranks`.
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

/// The choices of an export or a form that choose nobody.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct NoVote {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub blank: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub invalid: Vec<String>,
}

/// Whether nothing is said of the cells of rows. Which rows are passed over may be.
pub(super) fn has_plain_cells(source: &SourceSettings) -> bool {
    RowRules { skip: Vec::new(), ..source.rules.clone() }.are_default()
}

pub(super) fn cvr((reading, span): Within, mut format: Cvr) -> Result<SourceSettings, Error> {
    let source = format.settings((reading, span), |format, contest| {
        Ok(Layout::Cvr {
            ballot: format.columns.get_mut().ballot.take(),
            contests: format.contests_in_file(reading)?,
            choices: reading.choices(&format.choices, contest, false)?,
            without_contest: format.without_contest,
        })
    })?;
    if !has_plain_cells(&source) || format.header_rows.is_some() {
        let message = msg!("table-keys-unused");
        return Err(reading.file.complain(format.layout.span(), message));
    }

    let ballots = BallotRules {
        flags: reading.flags(format.revision.as_ref())?,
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
    pub(super) fn ranks_in(&self, contest: &str) -> bool {
        self.ranks.is_some() && self.contest.as_ref().is_some_and(|named| named.get_ref() == contest)
    }

    fn contests_in_file(&self, reading: &Reading) -> Result<ContestsInFile, Error> {
        if let (Some(name), None) = (&self.contest_in_file, &self.contest) {
            let message = msg!("contest-in-file-unmapped");
            let help = msg!("hint-contest-mapping");
            return Err(reading.file.complain(name.span(), message).help(help));
        }
        let named = self.contests.iter().chain(self.contest_in_file.as_ref().zip(self.contest.as_ref()));
        contests_in_file(reading, self.contest.as_ref(), named)
    }
}

/// Which contest of the election each of a file is: the `only` one, or that of its name.
pub(super) fn contests_in_file<'n>(
    Reading { file, election, .. }: &Reading,
    only: Option<&Spanned<String>>,
    named: impl Iterator<Item = (&'n Spanned<String>, &'n Spanned<String>)>,
) -> Result<ContestsInFile, Error> {
    let only = only.map(|contest| file.contest(contest, election)).transpose()?;
    let mut contests = ContestsInFile { named: Vec::new(), positions: BTreeMap::new(), only };
    for (name, contest) in named {
        let folded = name.get_ref().split_whitespace().collect::<Vec<_>>().join(" ");
        contests.positions.insert(folded, file.contest(contest, election)?);
        contests.named.push(name.clone());
    }
    Ok(contests)
}
