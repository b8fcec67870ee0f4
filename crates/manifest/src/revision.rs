//! Turns the three `revision` numbers of `election.toml` into named flags.
//!
//! A stored election keeps its revisions, so that its results are verified by the rules that produced them. A change
//! that could alter a stored result needs a new flag here and a higher `LATEST`. No flag is set in revision 1.

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use toml::Spanned;

use crate::ElectionFile;

/// The behaviour that the `revision` of the election selects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each flag is one change in the counting")]
pub struct ElectionFlags {
    /// Each station is checked for more ballots than voters.
    pub checks_station_voters: bool,
    /// Blank and overvoted ballots are added to the invalid ones if they cannot already be included.
    pub adds_blank_to_invalid: bool,
    /// A warning about the content of a workbook names its check.
    pub names_workbook_check: bool,
    /// A last line that may be cut short is a warning.
    pub warns_of_cut_line: bool,
    /// Ambiguities in the files are raised as questions before the count, instead of as warnings in the result.
    pub asks_about_reading: bool,
    /// Text boxes and values under merged cells are not cell content.
    pub ignores_unseen_content: bool,
    /// Row filters treat a line break in a cell as a space, as the importer does.
    pub joins_lines: bool,
    /// Neighbouring stations with equal protocols are reported at any number of stations.
    pub compares_neighbours: bool,
}

impl ElectionFlags {
    /// The revision that this release writes.
    pub const LATEST: u64 = 3;

    /// Returns the flags of a revision.
    pub fn from_revision(revision: u64) -> Self {
        Self {
            checks_station_voters: revision >= 2,
            adds_blank_to_invalid: revision >= 2,
            names_workbook_check: revision >= 2,
            warns_of_cut_line: revision == 2,
            asks_about_reading: revision >= 3,
            ignores_unseen_content: revision >= 3,
            joins_lines: revision >= 3,
            compares_neighbours: revision >= 3,
        }
    }
}

/// The behaviour that the `revision` of a `[[source]]` selects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each flag is one change in the counting")]
pub struct SourceFlags {
    /// In an ES&S export, column counters are dropped from titles and ranks begin at 1.
    pub repairs_contest_headers: bool,
    /// Redacted cells of an export are not choices.
    pub detects_redaction: bool,
    /// In a BLT file, ambiguous identifiers, names and trailing ballots are errors.
    pub validates_blt: bool,
    /// The answers of a form are taken in line order, even if several sources share the file.
    pub orders_answers_by_line: bool,
    /// A row of totals is read if it has every cell that is used.
    pub tolerates_unused_cells: bool,
    /// Nested subtotals are compared with their rows, and an unreadable total is an error.
    pub checks_total_rows: bool,
    /// A station with more votes than its valid ballots allow is a finding.
    pub checks_excess_votes: bool,
    /// A numbered station that equals the sum of others is only a warning.
    pub trusts_numbered_stations: bool,
    /// A header that is repeated among the marks is not a ballot.
    pub skips_repeated_headers: bool,
    /// Names in a BLT file may be in single quotes.
    pub reads_single_quotes: bool,
    /// With `without_contest = "blank"`, a typed ballot without a mark in a contest is blank.
    pub counts_unmarked_as_blank: bool,
    /// A check source with one row of totals is compared with the sum of the count.
    pub compares_summaries: bool,
    /// A blank mark combined with a vote is an overvote.
    pub overvotes_with_abstention: bool,
    /// The first row may have further columns without a header.
    pub reads_unnamed_columns: bool,
    /// A weight past a limit has a finding of its own, instead of `votes-not-a-number`.
    pub names_weight_limits: bool,
}

impl SourceFlags {
    /// The revision that this release writes.
    pub const LATEST: u64 = 5;

    /// Returns the flags of a revision.
    pub fn from_revision(revision: u64) -> Self {
        Self {
            repairs_contest_headers: revision >= 2,
            detects_redaction: revision >= 2,
            validates_blt: revision >= 2,
            orders_answers_by_line: revision >= 2,
            tolerates_unused_cells: revision >= 2,
            checks_total_rows: revision >= 2,
            checks_excess_votes: revision >= 2,
            trusts_numbered_stations: revision >= 2,
            skips_repeated_headers: revision >= 3,
            reads_single_quotes: revision >= 3,
            counts_unmarked_as_blank: revision >= 3,
            compares_summaries: revision >= 3,
            overvotes_with_abstention: revision >= 4,
            reads_unnamed_columns: revision >= 4,
            names_weight_limits: revision >= 5,
        }
    }
}

/// The behaviour that the `revision` of a `[[below]]` selects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PartFlags {
    /// The corrections and acceptances of the lower commission are part of this result.
    pub carries_decisions: bool,
    /// The result may be decided under an edition of the law that it names.
    pub allows_named_edition: bool,
}

impl PartFlags {
    /// The revision that this release writes.
    pub const LATEST: u64 = 2;

    /// Returns the flags of a revision.
    pub fn from_revision(revision: u64) -> Self {
        Self { carries_decisions: revision >= 2, allows_named_edition: revision >= 2 }
    }
}

/// Validates a revision against the `latest` one. Defaults to 1.
pub(crate) fn read(file: &ElectionFile, stated: Option<&Spanned<u64>>, latest: u64) -> Result<u64, Error> {
    match stated {
        None => Ok(1),
        Some(revision) if (1..=latest).contains(revision.get_ref()) => Ok(*revision.get_ref()),
        Some(revision) => Err(file.invalid(revision, msg!("revision-unsupported", latest))),
    }
}
