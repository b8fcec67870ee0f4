//! What comes out of reading one file for one source: figures, rows set aside, and findings.
//!
//! Several sources may use one file; each use of it accounts for every row on its own.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use saylau_tally::count::Account;
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::Value;
use saylau_tally::rules::ranked::{End, Ranking};
use saylau_tally::text::Id;

use crate::assemble::Entry;
use crate::readers::ballot_rows::InGroups;
use crate::readers::long::Line;
use crate::readers::unused::UnusedColumns;
use crate::scope::{Located, Locator, Scope};
use saylau_definition::Version;
use saylau_sheets::form::Keep;
use saylau_sheets::reason::Reason;
use saylau_sheets::row_rules::Numbers;
use saylau_sheets::sheet::{Row, RowPlace, Sheet, Skipped, text};

/// A row of one use of a file. Rows are ordered by file, source and line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Origin {
    /// Which use of which file.
    pub usage: usize,
    /// Where in it.
    pub place: RowPlace,
}

/// A row that is not counted.
pub(crate) struct Aside {
    /// The row.
    pub origin: Origin,
    /// The code of the finding that says why.
    pub code: Code,
    /// The contest and station it was about, as far as they were understood.
    pub about: (Option<usize>, Option<Id>),
    /// Its text, where the bytes of its file are not kept.
    pub row: Option<String>,
}

/// Where a cell stands that a finding is about, or a whole row.
#[derive(Clone)]
pub(crate) struct CellPlace {
    /// The place in the file.
    pub place: Place,
    /// The name of its column.
    pub column: Option<String>,
    /// Its name in the sheet of a workbook.
    pub in_sheet: Option<String>,
}

impl CellPlace {
    /// That of a cell of a sheet.
    pub(crate) fn of(sheet: &Sheet, row: RowPlace, column: Option<usize>) -> Self {
        Self {
            place: sheet.place(row, column),
            column: column.map(|column| sheet.column_name(column)),
            in_sheet: sheet.cell_name(row, column),
        }
    }
}

/// The protocol of a station.
pub(crate) struct Protocol {
    /// Its row; the first one where each figure has its own.
    pub origin: Origin,
    /// The other rows, where each figure has its own.
    pub more: Vec<Origin>,
    /// The station.
    pub located: Located,
    /// Which version it is, where there are several.
    pub version: Option<Version>,
    /// Votes in the order of the ballot paper.
    pub votes: Vec<u64>,
    /// The accounts it reports, in their order.
    pub accounts: Vec<(Account, u64)>,
}

/// One figure of a protocol, from a row of its own.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Figure {
    /// The row.
    pub origin: Origin,
    /// The number; absent where an account's cell is empty.
    pub number: Option<u64>,
}

/// The protocol of a station, from a row for each figure.
pub(crate) struct LongProtocol {
    /// The station.
    pub located: Located,
    /// Which version it is, where there are several.
    pub version: Option<Version>,
    /// The figure of each option in the order of the ballot paper.
    pub votes: Vec<Option<Figure>>,
    /// The figures of accounts, in the order they came.
    pub accounts: Vec<(Account, Figure)>,
    /// Which parts of figures have come, where figures have parts.
    pub parts: BTreeSet<(Line, Vec<String>)>,
    /// The rows of parts that were added to the figure of a line.
    pub more: Vec<(Line, Origin)>,
    /// Whether an option without a row has no votes.
    pub empty_is_zero: bool,
    /// Why the votes of an option could not be read, which has a finding of its own.
    pub unread: Option<Code>,
}

impl LongProtocol {
    /// The figure of a line, where it has come.
    pub(crate) fn figure(&mut self, line: Line) -> Option<&mut Figure> {
        match line {
            Line::Option(option) => self.votes[option].as_mut(),
            Line::Account(account) => {
                self.accounts.iter_mut().find(|(other, _)| *other == account).map(|(_, figure)| figure)
            }
        }
    }

    /// Takes a figure, or adds it to the one there is where both are of different parts. Where it is there already, or the sum is no
    /// number, gives the row of the earlier one.
    pub(crate) fn add(&mut self, line: Line, figure: Figure, parts: &BTreeSet<(Line, Vec<String>)>) -> Option<Origin> {
        let new: Vec<_> = parts.iter().filter(|(of, _)| *of == line).cloned().collect();
        let apart = !new.is_empty() && new.iter().all(|part| !self.parts.contains(part));
        let Some(earlier) = self.figure(line) else {
            match line {
                Line::Option(option) => self.votes[option] = Some(figure),
                Line::Account(account) => self.accounts.push((account, figure)),
            }
            self.parts.extend(new);
            return None;
        };
        // An account of which a part is not reported is not reported.
        let sum = earlier.number.zip(figure.number).map(|(sum, more)| sum.checked_add(more));
        if !apart || sum == Some(None) {
            return Some(earlier.origin);
        }
        earlier.number = sum.flatten();
        self.more.push((line, figure.origin));
        self.parts.extend(new);
        None
    }

    /// Every row, that of a figure or of a part of one.
    pub(crate) fn rows(&self) -> Vec<Origin> {
        let figures = self.votes.iter().flatten().chain(self.accounts.iter().map(|(_, figure)| figure));
        figures.map(|figure| figure.origin).chain(self.more.iter().map(|(_, origin)| *origin)).collect()
    }
}

/// What a ballot says in a contest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    /// A vote for the option at this place of the ballot paper.
    Vote(usize),
    /// Several votes, where a voter has them: the place of each.
    Votes(Box<[usize]>),
    /// A ranking, where ballots are counted in rounds. For its station it is its first preference.
    Ranked(Arc<Ranking>),
    /// No mark.
    Blank,
    /// Invalid for another reason.
    Invalid,
    /// More marks than the voter has votes.
    Overvoted,
}

impl Mark {
    /// The mark of a ballot with votes for the options at these places, one or more.
    pub(crate) fn of_votes(places: &[usize]) -> Self {
        match places {
            [place] => Self::Vote(*place),
            places => Self::Votes(places.into()),
        }
    }

    /// What it is to a station, which counts first preferences.
    pub(crate) fn at_station(&self) -> Self {
        let Self::Ranked(ranking) = self else { return self.clone() };
        match (ranking.through.first(), ranking.end) {
            (Some(first), _) => Self::Vote(*first),
            (None, End::Blank) => Self::Blank,
            (None, End::Overvote) => Self::Overvoted,
            (None, _) => Self::Invalid,
        }
    }

    /// What marks for the options at these places are to a voter with so many votes.
    pub(crate) fn of_marks(places: &[usize], votes_each: u64) -> Self {
        match u64::try_from(places.len()) {
            Ok(0) => Self::Blank,
            Ok(marks) if marks <= votes_each => Self::of_votes(places),
            _ => Self::Overvoted,
        }
    }
}

/// The ballots of a station.
pub(crate) struct Tally {
    /// The station.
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
    /// Present where its ballots are counted in rounds.
    pub rankings: Option<Box<RankingsHeld>>,
}

/// Rankings are added up by constituency, or memory would grow with every ballot. One tally of it holds them for all.
#[derive(Default)]
pub(crate) struct RankingsHeld {
    pub entered: Vec<(Arc<Ranking>, u64)>,
    /// Those of this station that were taken out again.
    pub removed: Vec<(Arc<Ranking>, u64)>,
}

impl Tally {
    /// No ballots yet, for a paper with this many options.
    pub(crate) fn of_options(located: Located, options: usize) -> Self {
        Self { located, votes: vec![0; options], valid: 0, blank: 0, invalid: 0, overvoted: 0, rankings: None }
    }

    /// Enters ballots that all say the same.
    pub(crate) fn enter(&mut self, mark: &Mark, ballots: u64) {
        self.each(mark, |number| *number = number.saturating_add(ballots));
    }

    /// Takes ballots out again; nothing where they were never entered.
    pub(crate) fn remove(&mut self, mark: &Mark, ballots: u64) -> Option<()> {
        if let Mark::Ranked(ranking) = mark {
            self.rankings.as_mut()?.removed.push((Arc::clone(ranking), ballots));
        }
        let mut all_there = true;
        self.each(mark, |number| match number.checked_sub(ballots) {
            Some(rest) => *number = rest,
            None => all_there = false,
        });
        all_there.then_some(())
    }

    /// Every number that a ballot is counted in.
    fn each(&mut self, mark: &Mark, mut change: impl FnMut(&mut u64)) {
        let places = match mark {
            Mark::Vote(place) => std::slice::from_ref(place),
            Mark::Votes(places) => places,
            Mark::Ranked(_) => return self.each(&mark.at_station(), change),
            Mark::Blank => return change(&mut self.blank),
            Mark::Invalid => return change(&mut self.invalid),
            Mark::Overvoted => return change(&mut self.overvoted),
        };
        change(&mut self.valid);
        for place in places {
            change(&mut self.votes[*place]);
        }
    }
}

/// What tells a ballot from others.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ToldBy {
    Number,
    /// Its voter, who is named nowhere in a result. Unless it is said which of a voter's answers is kept, a second one stops the certification.
    Voter(Option<Keep>),
}

/// A numbered ballot, kept until the numbers of all files have been compared.
pub(crate) struct Numbered {
    /// Its number, or what tells its voter from others.
    pub number: Box<[u8]>,
    /// Which of the two it is.
    pub told_by: ToldBy,
    /// The place within which it is numbered; empty where numbers run through all places.
    pub within: Box<[u8]>,
    /// The column of its line in which the number stands, where that is known.
    pub column: Option<u64>,
    /// Its row.
    pub origin: Origin,
    /// The contest, the first of those in its row: only ballots that have one in common can be the same.
    pub contest: usize,
    /// Which of the tallies of this use it is in, and what it says there.
    pub entered: Vec<(usize, Mark)>,
    /// How many ballots the row stands for.
    pub times: u64,
    /// Whether nothing of the row was set aside.
    pub whole: bool,
}

/// What one use of a file gives.
#[derive(Default)]
pub(crate) struct SourceRows {
    /// Which use.
    pub usage: usize,
    /// Which column was taken for what.
    pub mapping: Option<Arc<Mapping>>,
    /// Data rows that are the source's own.
    pub rows: u64,
    /// For each data row whether it is the source's own, in their order; absent where all are.
    pub selected: Option<Vec<bool>>,
    /// Protocols of one row each.
    pub protocols: Vec<Protocol>,
    /// All stations of some contests, of which no other reading has any.
    pub stations: BTreeMap<usize, Vec<Entry>>,
    /// Protocols of a row a figure.
    pub long: Vec<LongProtocol>,
    /// Ballots.
    pub tallies: Vec<Tally>,
    /// The rows counted, where the tallies do not say it: those of all files of a source may be in one reading, and a row may have several
    /// contests.
    pub counted_apart: Option<u64>,
    /// The contests in which voters ranked the options.
    pub ranked: BTreeSet<usize>,
    /// Numbered ballots; each is also in a tally.
    pub numbered: Vec<Numbered>,
    /// How many ballots each row stands for, while the rows are those of groups.
    pub in_groups: Option<InGroups>,
    /// Rows passed over, as told to; they are not among the data rows.
    pub skipped: Skipped,
    /// Rows not counted.
    pub aside: Vec<Aside>,
    /// Doubts.
    pub findings: Vec<Finding>,
    /// Columns of numbers that a source of protocols does not use; absent for ballots.
    pub unused: Option<UnusedColumns>,
}

impl SourceRows {
    /// Sets a row of a sheet aside and says why.
    pub(crate) fn refuse(
        &mut self,
        scope: &Scope,
        sheet: &Sheet,
        place: RowPlace,
        about: (Option<usize>, Option<&str>),
        reason: &Reason,
    ) {
        self.refuse_at(scope, CellPlace::of(sheet, place, reason.column), place, about, reason, None);
    }

    /// Sets a row aside and says why, at a place; `row` is its text, where the bytes of its file are not kept.
    pub(crate) fn refuse_at(
        &mut self,
        scope: &Scope,
        at: CellPlace,
        place: RowPlace,
        about: (Option<usize>, Option<&str>),
        reason: &Reason,
        row: Option<String>,
    ) {
        let (contest, station) = about;
        let station = station.and_then(|name| Id::new(name).ok());
        self.findings.push(refusal(scope, at, (contest, station.as_ref()), reason));
        self.aside.push(Aside { origin: self.origin(place), code: reason.code, about: (contest, station), row });
    }

    /// A row of this use.
    pub(crate) fn origin(&self, place: RowPlace) -> Origin {
        Origin { usage: self.usage, place }
    }
}

/// The finding about a row that cannot be taken.
fn refusal(scope: &Scope, at: CellPlace, about: (Option<usize>, Option<&Id>), reason: &Reason) -> Finding {
    let mut finding = Finding::new(reason.code, Severity::Blocking).at(at.place);
    finding.contest = about.0.map(|contest| scope.contest_id(contest).clone());
    finding.station = about.1.cloned();
    if let Some(cell) = at.in_sheet {
        finding = finding.with("sheet_cell", Value::Text(cell));
    }
    for (name, value) in &reason.values {
        finding.values.insert((*name).to_owned(), value.clone());
    }
    if let (true, Some(column)) =
        (matches!(reason.code, Code::CellEmpty | Code::NameUnusable) && reason.values.is_empty(), at.column)
    {
        finding = finding.with("column", Value::Text(column));
    }
    finding
}

/// The reason a row is set aside whose cell holds no number that can be counted.
pub fn not_a_number(column: usize, cell: &[u8]) -> Reason {
    let digits = !cell.is_empty() && cell.iter().all(u8::is_ascii_digit);
    if let Some(setting) = Numbers::setting_for(cell) {
        return Reason::at(Code::VotesWrittenOtherwise, column).text("cell", text(cell)).text("setting", setting);
    }
    let code = if digits { Code::VotesTooLarge } else { Code::VotesNotANumber };
    Reason::at(code, column).text("cell", text(cell))
}

/// Whether a protocol has not come yet: it names its station, and perhaps what was known before the day of voting, and has no figure of
/// the count. That is neither a station where nobody voted nor one whose votes are zero.
pub(crate) fn without_figures(has_votes: bool, accounts: &[(Account, u64)]) -> bool {
    !has_votes && accounts.iter().all(|(account, _)| matches!(account, Account::OnList | Account::Received))
}

/// The reason a malformed row is set aside.
#[inline]
pub(crate) fn malformed(row: &Row) -> Option<Reason> {
    let (code, values) = row.malformed?.finding();
    Some(Reason { code, column: None, values })
}

/// Where a row belongs. What was understood of its contest and station stays in `contest` and `name` either way.
pub(crate) fn locate(
    scope: &Scope,
    locator: &Locator,
    row: &Row,
    contest: &mut Option<usize>,
    name: &mut String,
) -> Result<Located, Reason> {
    if let Some(reason) = malformed(row) {
        return Err(reason);
    }
    let of = locator.contest(scope, row)?;
    *contest = Some(of);
    locator.station_name(row, name)?;
    locator.locate(scope, of, name, row)
}
