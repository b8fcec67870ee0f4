//! The output of reading one file for one source: figures, rows set aside and findings.
//!
//! Several sources may use one file; each source file accounts for every row independently.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use saylau_manifest::Version;
use saylau_sources::folder::ReadFile;
use saylau_sources::form::Keep;
use saylau_sources::reason::Reason;
use saylau_sources::row_rules::Numbers;
use saylau_sources::sheet::{Row, RowPlace, Sheet, Skipped, text};
use saylau_tally::count::Account;
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::Value;
use saylau_tally::rules::ranked::{End, Ranking};
use saylau_tally::secrecy::Weights;
use saylau_tally::text::Id;

use super::ballot_rows::GroupedRows;
use super::selection::Selected;
use super::unused::UnusedColumns;
use crate::count::assemble::StationEntry;
use crate::count::loaded::StationRows;
use crate::count::scope::{Located, Scope};
use crate::count::totals::{Extract, Interner};

/// The maximum number of skipped rows whose line numbers are listed in a finding.
const MAX_LISTED_LINES: usize = 10;

/// The (source file, file, rows) of each source file that was counted.
pub(crate) type Counted = Vec<(usize, ReadFile, SourceRows)>;

/// Identifies a row within one source file of a file. Sorts by file, source and line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Origin {
    /// Index into `Inputs::source files`.
    pub source_file: usize,
    /// The row's line and byte range in the file.
    pub place: RowPlace,
}

/// A row that is excluded from the count, with the code of the reason.
#[derive(Clone)]
pub(crate) struct RejectedRow {
    /// The row's location.
    pub origin: Origin,
    /// The code of the finding that explains the rejection.
    pub code: Code,
    /// The row's contest and station, if they could be determined.
    pub about: (Option<usize>, Option<Id>),
    /// The row's text, if the file's bytes are not kept in memory.
    pub row: Option<String>,
}

/// The location of the cell, or whole row, that a finding is about.
#[derive(Clone)]
pub(crate) struct CellPlace {
    /// The file, line and column.
    pub place: Place,
    /// The name of the cell's column.
    pub column: Option<String>,
    /// The cell's spreadsheet reference, if the file is a workbook.
    pub sheet_cell: Option<String>,
}

impl CellPlace {
    /// Locates a cell of a sheet, or the whole row if `column` is `None`.
    pub(crate) fn new(sheet: &Sheet, row: RowPlace, column: Option<usize>) -> Self {
        Self {
            place: sheet.place(row, column),
            column: column.map(|column| sheet.column_name(column)),
            sheet_cell: sheet.cell_name(row, column),
        }
    }
}

/// A polling station's protocol: its votes and ballot accounts, and the rows they came from.
pub(crate) struct Protocol {
    /// The protocol's row, or its first row if it spans several.
    pub origin: Origin,
    /// The remaining rows, if it spans several.
    pub extra_rows: Vec<Origin>,
    /// The station and its location.
    pub located: Located,
    /// The protocol's version, if the source has versions.
    pub version: Option<Version>,
    /// Votes in the order of the ballot paper.
    pub votes: Vec<u64>,
    /// The reported ballot accounts, sorted by account.
    pub accounts: Vec<(Account, u64)>,
}

/// A ballot's vote in one contest, or the reason it has none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    /// A vote for the option at this index on the ballot paper.
    Vote(usize),
    /// Several votes, as option indices, if a voter has more than one.
    Votes(Box<[usize]>),
    /// A ranking, in a contest counted in rounds. Station counts use its first preference.
    Ranked(Arc<Ranking>),
    /// A ballot with no mark.
    Blank,
    /// A ballot that is invalid for another reason.
    Invalid,
    /// A ballot with more marks than allowed.
    Overvoted,
}

impl Mark {
    /// Returns the mark for one or more votes, given as option indices.
    pub(crate) fn from_votes(indices: &[usize]) -> Self {
        match indices {
            [index] => Self::Vote(*index),
            indices => Self::Votes(indices.into()),
        }
    }

    /// Returns the mark as a station counts it: a ranking is reduced to its first preference.
    pub(crate) fn first_preference(&self) -> Self {
        let Self::Ranked(ranking) = self else { return self.clone() };
        match (ranking.through.first(), ranking.end) {
            (Some(first), _) => Self::Vote(*first),
            (None, End::Blank) => Self::Blank,
            (None, End::Overvote) => Self::Overvoted,
            (None, _) => Self::Invalid,
        }
    }

    /// Classifies marked option indices as blank, valid votes or overvoted, given the votes allowed per voter.
    pub(crate) fn from_marks(indices: &[usize], votes_each: u64) -> Self {
        match indices.len() as u64 {
            0 => Self::Blank,
            marks if marks <= votes_each => Self::from_votes(indices),
            _ => Self::Overvoted,
        }
    }
}

/// A station's running count of ballots in one contest.
#[derive(Clone)]
pub(crate) struct Tally {
    /// The station and its location.
    pub located: Located,
    /// Votes in the order of the ballot paper.
    pub votes: Vec<u64>,
    /// Ballots with a vote.
    pub valid: u64,
    /// Ballots without a mark.
    pub blank: u64,
    /// Ballots invalid for another reason.
    pub invalid: u64,
    /// Ballots with more marks than the voter has votes.
    pub overvoted: u64,
    /// The ballots, if the other fields add up their weights.
    pub weights: Weights,
    /// The ranking changes, if the ballots are counted in rounds.
    pub rankings: Option<Box<RankingChanges>>,
}

/// The rankings to add to and subtract from a constituency's totals. All additions are stored in one of its tallies, so
/// that memory does not grow with every ballot.
#[derive(Clone, Default)]
pub(crate) struct RankingChanges {
    pub entered: Vec<(Arc<Ranking>, u64)>,
    /// This station's rankings that were subtracted again as duplicates.
    pub removed: Vec<(Arc<Ranking>, u64)>,
}

impl Tally {
    /// Creates an empty tally for a ballot paper with this many options.
    pub(crate) fn new(located: Located, options: usize) -> Self {
        Self {
            located,
            votes: vec![0; options],
            valid: 0,
            blank: 0,
            invalid: 0,
            overvoted: 0,
            weights: Weights::default(),
            rankings: None,
        }
    }

    /// Adds `ballots` ballots with the same mark.
    pub(crate) fn add(&mut self, mark: &Mark, ballots: u64) {
        self.for_each_counter(mark, |number| *number = number.saturating_add(ballots));
    }

    /// Subtracts `ballots` ballots with this mark. Returns `None` if they were never added.
    pub(crate) fn remove(&mut self, mark: &Mark, ballots: u64) -> Option<()> {
        if let Mark::Ranked(ranking) = mark {
            self.rankings.as_mut()?.removed.push((Arc::clone(ranking), ballots));
        }
        self.weights.remove(ballots);
        let mut succeeded = true;
        self.for_each_counter(mark, |number| match number.checked_sub(ballots) {
            Some(rest) => *number = rest,
            None => succeeded = false,
        });
        succeeded.then_some(())
    }

    /// Calls `change` on every counter that a ballot with this mark contributes to.
    fn for_each_counter(&mut self, mark: &Mark, mut change: impl FnMut(&mut u64)) {
        let indices = match mark {
            Mark::Vote(index) => std::slice::from_ref(index),
            Mark::Votes(indices) => indices,
            Mark::Ranked(_) => return self.for_each_counter(&mark.first_preference(), change),
            Mark::Blank => return change(&mut self.blank),
            Mark::Invalid => return change(&mut self.invalid),
            Mark::Overvoted => return change(&mut self.overvoted),
        };
        change(&mut self.valid);
        for index in indices {
            change(&mut self.votes[*index]);
        }
    }
}

/// The key by which duplicate ballots are detected: ballot number or voter.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum IdentifiedBy {
    Number,
    /// The voter, whose identity never appears in a result. A second response blocks certification unless the form
    /// specifies which to keep.
    Voter(Option<Keep>),
}

/// A numbered ballot, kept until the numbers of all files have been compared.
#[derive(Clone)]
pub(crate) struct NumberedBallot {
    /// The ballot number or voter key.
    pub number: Box<[u8]>,
    /// Whether `number` is a ballot number or a voter key.
    pub identified_by: IdentifiedBy,
    /// The scope within which the number is unique; empty if numbering is global.
    pub within: Box<[u8]>,
    /// The column of the number within its line, if known.
    pub column: Option<u64>,
    /// The row's location.
    pub origin: Origin,
    /// The first contest in the row; only ballots of the same contest can be duplicates.
    pub contest: usize,
    /// The (tally index, mark) pairs that the ballot added to its reading.
    pub entered: Vec<(usize, Mark)>,
    /// The number of ballots that the row represents.
    pub weight: u64,
    /// When it was sent, if the day comes before the month and if it comes after it.
    pub moments: Option<[i64; 2]>,
    /// Whether the row was counted in all of its contests.
    pub is_fully_counted: bool,
}

/// A "reading": the protocols, tallies, rows set aside and findings from reading one file for one source.
#[derive(Default)]
pub(crate) struct SourceRows {
    /// Index into `Inputs::source files`.
    pub source_file: usize,
    /// The column mapping that was used.
    pub mapping: Option<Arc<Mapping>>,
    /// The number of data rows that belong to the source.
    pub rows: u64,
    /// The data rows that belong to the source; `None` if all do.
    pub selected: Option<Selected>,
    /// The rows of each station, if the table has further columns to check them against.
    pub station_rows: Vec<StationRows>,
    /// The complete protocols, of which a station may have several.
    pub protocols: Vec<Protocol>,
    /// Finished stations by contest index, for contests in which no other reading has stations.
    pub stations: BTreeMap<usize, Vec<StationEntry>>,
    /// The rows of a table with a layout that are yet to be grouped by station, and the names in them.
    pub extract: Option<Box<(Extract, Interner)>>,
    /// Station tallies counted from ballots.
    pub tallies: Vec<Tally>,
    /// The number of rows counted, if it cannot be derived from the tallies. One reading may contain the tallies of all
    /// files of a source, and a row may cover several contests.
    pub rows_counted: Option<u64>,
    /// The contests in which voters ranked the options.
    pub ranked: BTreeSet<usize>,
    /// Numbered ballots; each is also in a tally.
    pub numbered: Vec<NumberedBallot>,
    /// The row groups, present while each row represents a group of identical ballots.
    pub grouped_rows: Option<GroupedRows>,
    /// Rows skipped by the source's rules; they are not data rows.
    pub skipped: Skipped,
    /// The rows excluded from the count.
    pub rejected: Vec<RejectedRow>,
    /// The findings reported while reading.
    pub findings: Vec<Finding>,
    /// Mismatched totals, which become findings unless corrections resolve them.
    pub pending_mismatches: Vec<crate::count::totals::PendingMismatch>,
    /// Cells that are not whole numbers, which become findings unless corrections replace them.
    pub unreadable_cells: Vec<crate::count::corrections::UnreadableCell>,
    /// The numeric columns that a protocol source does not use. `None` for ballot sources.
    pub unused: Option<UnusedColumns>,
}

/// The row that is rejected, and the cell that caused it.
pub(crate) struct RejectedAt {
    pub cell: CellPlace,
    pub place: RowPlace,
}

impl SourceRows {
    /// Returns a copy of a reading of ballots.
    pub(crate) fn clone_ballots(&self) -> Self {
        Self {
            source_file: self.source_file,
            mapping: self.mapping.clone(),
            rows: self.rows,
            selected: self.selected.clone(),
            tallies: self.tallies.clone(),
            rows_counted: self.rows_counted,
            ranked: self.ranked.clone(),
            numbered: self.numbered.clone(),
            skipped: self.skipped.clone(),
            rejected: self.rejected.clone(),
            findings: self.findings.clone(),
            ..Self::default()
        }
    }

    /// Excludes a row of a sheet from the count and records a blocking finding with the reason.
    pub(crate) fn reject(
        &mut self,
        scope: &Scope,
        sheet: &Sheet,
        place: RowPlace,
        about: (Option<usize>, Option<&str>),
        reason: &Reason,
    ) {
        self.reject_at(
            scope,
            RejectedAt { cell: CellPlace::new(sheet, place, reason.column), place },
            about,
            reason,
            None,
        );
    }

    /// Excludes a row from the count and records a blocking finding at `cell`. `row` is the row's text, if the file's
    /// bytes are not kept.
    pub(crate) fn reject_at(
        &mut self,
        scope: &Scope,
        RejectedAt { cell, place }: RejectedAt,
        (contest, station): (Option<usize>, Option<&str>),
        reason: &Reason,
        row: Option<String>,
    ) {
        let station = station.and_then(|name| Id::new(name).ok());
        let mut finding = Finding::new(reason.code, Severity::Blocking).at(cell.place);
        finding.contest = contest.map(|contest| scope.contest_id(contest).clone());
        finding.station.clone_from(&station);
        let names_column = matches!(reason.code, Code::CellEmpty | Code::NameUnusable) && reason.values.is_empty();
        for (name, text) in [("sheet_cell", cell.sheet_cell), ("column", if names_column { cell.column } else { None })]
        {
            finding.values.extend(text.map(|text| (name.to_owned(), Value::Text(text))));
        }
        finding.values.extend(reason.values.iter().map(|(name, value)| ((*name).to_owned(), value.clone())));
        self.findings.push(finding);
        self.rejected.push(RejectedRow {
            origin: self.origin(place),
            code: reason.code,
            about: (contest, station),
            row,
        });
    }

    /// Identifies the row at `place` in this reading's file.
    pub(crate) fn origin(&self, place: RowPlace) -> Origin {
        Origin { source_file: self.source_file, place }
    }
}

/// Counts a skipped row, and lists its line if it is among the first.
pub(crate) fn record_skipped(skipped: &mut Skipped, line: u64) {
    skipped.rows += 1;
    if skipped.first.len() < MAX_LISTED_LINES {
        skipped.first.push(line);
    }
}

/// Returns the reason to reject a vote for an option that is only on other constituencies' ballot papers.
pub(crate) fn not_on_ballot(option: &Id, located: &Located) -> Reason {
    Reason::new(Code::OptionNotOnBallot)
        .option("option", option.clone())
        .text("constituency", located.constituency.as_str())
}

/// Returns the reason to reject a row whose cell is not a valid count: it uses another number format, is too large, or
/// is not a number.
pub(crate) fn not_a_number(column: usize, cell: &[u8]) -> Reason {
    let digits = !cell.is_empty() && cell.iter().all(u8::is_ascii_digit);
    if let Some(setting) = Numbers::setting_for(cell) {
        return Reason::at(Code::VotesWrittenOtherwise, column).text("cell", text(cell)).text("setting", setting);
    }
    let code = if digits { Code::VotesTooLarge } else { Code::VotesNotANumber };
    Reason::at(code, column).text("cell", text(cell))
}

/// Returns `true` if a protocol is only a placeholder: it has no votes, and no accounts except those known before
/// election day. That differs from a station where nobody voted or all votes are zero.
pub(crate) fn is_placeholder(has_votes: bool, accounts: &[(Account, u64)]) -> bool {
    !has_votes && accounts.iter().all(|(account, _)| matches!(account, Account::OnList | Account::Received))
}

/// Returns the reason to reject a malformed row, or `None` if the row is well-formed.
#[inline]
pub(crate) fn malformed(row: &Row) -> Option<Reason> {
    let (code, values) = row.malformed?.finding();
    Some(Reason { code, column: None, values })
}
