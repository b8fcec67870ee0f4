//! Maps the options of each ballot paper to the columns of a file.

use std::collections::BTreeMap;

use saylau_i18n::message::{Message, msg};
use saylau_manifest::{ColumnsByOption, FILE, SourceSettings};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::nearest::did_you_mean;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::Sheet;
use saylau_tally::count::Account;
use saylau_tally::election::BallotOption;
use saylau_tally::finding::Code;
use saylau_tally::text::Id;

use super::source_rows::not_on_ballot;
use crate::count::scope::{Located, Locator, Scope};

/// The option columns of one ballot paper.
pub(crate) struct OptionColumns {
    /// The column of each option, in the order of the ballot paper.
    pub on_paper: Vec<usize>,
    /// The columns of options that appear only on the contest's other ballot papers.
    pub off_paper: Vec<(usize, Id)>,
    /// An option of this ballot paper that has no column; if set, rows of its constituencies are rejected.
    pub missing: Option<Id>,
}

impl OptionColumns {
    /// Rejects a row if an option on this ballot paper has no column, or if one that is not on it `has_votes`.
    pub(crate) fn check(
        &self,
        located: &Located,
        has_votes: impl Fn(usize) -> Result<bool, Reason>,
    ) -> Result<(), Reason> {
        if let Some(option) = &self.missing {
            return Err(Reason::new(Code::CellEmpty).text("column", option.as_str()));
        }
        for (column, option) in &self.off_paper {
            if has_votes(*column)? {
                return Err(not_on_ballot(option, located).in_column(*column));
            }
        }
        Ok(())
    }
}

/// Resolves the option columns of each ballot paper, indexed by contest. A contest is `None` if the sheet lacks its
/// options, which is allowed if rows name their contest.
pub(crate) fn option_columns(
    scope: &Scope,
    source: &SourceSettings,
    options: Option<&ColumnsByOption>,
    locator: &Locator,
    sheet: &Sheet,
) -> Result<Vec<Option<Vec<OptionColumns>>>, Error> {
    if source.has_pairs() {
        // The result has the ballot papers of this election, so the lines are in the same order.
        let votes = paired_votes(sheet);
        let paper = |contest, ballot| {
            let options = scope.ballot_paper(contest, ballot);
            let on_paper = votes.iter().copied().take(options.len()).collect();
            OptionColumns {
                on_paper,
                off_paper: Vec::new(),
                missing: options.get(votes.len()).map(|option| option.id.clone()),
            }
        };
        let papers =
            |contest| Some((0..scope.ballot_paper_count(contest)).map(|ballot| paper(contest, ballot)).collect());
        return Ok((0..scope.settings.contests.len()).map(papers).collect());
    }
    let mut named = BTreeMap::new();
    let mut used = BTreeMap::new();
    for (option, name) in options.into_iter().flatten() {
        let column = sheet.column(name, scope.file)?;
        if let Some(other) = used.insert(column, option.get_ref()) {
            let message = msg!("column-already-assigned", name = name.get_ref(), other);
            return Err(scope.file.error_at(name.span(), message));
        }
        named.insert(option.get_ref().as_str(), column);
    }
    let mut contests = Vec::new();
    let mut missing = None;
    for contest in 0..scope.settings.contests.len() {
        let is_relevant = locator.fixed_contest().is_none_or(|only| only == contest);
        let mut columns = BTreeMap::new();
        if is_relevant {
            for option in all_options(scope, contest) {
                if columns.contains_key(&option.id) {
                    continue;
                }
                let column = match options {
                    Some(_) => named.get(option.id.as_str()).copied(),
                    None => sheet.named(option.id.as_str())?,
                };
                if let Some(column) = column {
                    columns.insert(&option.id, column);
                } else {
                    missing.get_or_insert((contest, &option.id));
                }
            }
        }
        // A file only needs the columns of the constituencies it covers.
        let papers = columns_per_paper(scope, contest, &columns);
        let complete = is_relevant && papers.iter().any(|paper| paper.missing.is_none());
        contests.push(complete.then_some(papers));
    }
    match missing {
        Some((contest, option)) if contests.iter().all(Option::is_none) => {
            let message =
                msg!("option-column-missing", file = sheet.path(), option, contest = scope.contest_id(contest));
            let matches_by_header = options.is_none() && sheet.has_header();
            let span = match scope.settings.contests[contest].option_spans.get(option.as_str()) {
                Some(span) if matches_by_header => span.clone(),
                _ => source.columns_span.clone(),
            };
            let mut help = msg!("hint-list-option-columns");
            if matches_by_header {
                help = msg!(
                    "joined-by-semicolon",
                    first = header_suggestion(scope, contest, option, sheet),
                    second = help
                );
            }
            Err(Error::new(ErrorKind::ColumnMissing, FILE, message).spot(scope.file.spot(span)).help(help))
        }
        _ => Ok(contests),
    }
}

/// Returns the options on all of a contest's ballot papers, with repetitions.
pub(crate) fn all_options<'a>(scope: &Scope<'a>, contest: usize) -> impl Iterator<Item = &'a BallotOption> {
    (0..scope.ballot_paper_count(contest)).flat_map(move |ballot| scope.ballot_paper(contest, ballot))
}

/// Returns the columns `votes_N` of a `results.csv` with pairs of columns.
pub(crate) fn paired_votes(sheet: &Sheet) -> Vec<usize> {
    (1..sheet.headers().len()).filter(|column| sheet.headers()[*column].starts_with("votes_")).collect()
}

/// Returns help text for an option without a column. It suggests the closest unassigned header and lists all headers.
fn header_suggestion(scope: &Scope, contest: usize, option: &Id, sheet: &Sheet) -> Message {
    let named = || sheet.headers().iter().map(String::as_str).filter(|header| !header.is_empty());
    let is_used = |header: &str| scope.option(contest, header).is_some() || Account::from_name(header).is_some();
    let all = named().map(|header| format!("`{header}`")).collect::<Vec<_>>().join(", ");
    let all = msg!("hint-file-columns", file = sheet.path(), all);
    let meant = did_you_mean(option.as_str(), named().filter(|header| !is_used(header)));
    msg!("concatenated", first = meant, second = all)
}

fn columns_per_paper(scope: &Scope, contest: usize, columns: &BTreeMap<&Id, usize>) -> Vec<OptionColumns> {
    (0..scope.ballot_paper_count(contest))
        .map(|ballot| {
            let options = scope.ballot_paper(contest, ballot);
            let off_paper = columns.iter().filter(|(id, _)| scope.option_index(contest, ballot, id.as_str()).is_none());
            OptionColumns {
                on_paper: options.iter().filter_map(|option| columns.get(&option.id).copied()).collect(),
                off_paper: off_paper.map(|(id, column)| (*column, (*id).clone())).collect(),
                missing: options
                    .iter()
                    .find(|option| !columns.contains_key(&option.id))
                    .map(|option| option.id.clone()),
            }
        })
        .collect()
}
