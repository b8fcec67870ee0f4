//! Builds a station's protocol from its rows. Rows and protocols are accepted or rejected as a whole, never in part.

use std::collections::BTreeMap;

use rustc_hash::FxHashSet;
use saylau_manifest::Description;
use saylau_sources::reason::Reason;
use saylau_tally::count::Account;
use saylau_tally::finding::Code;

use super::packed::Figure;
use super::stations::SourceFileReader;
use crate::count::readers::source_rows::{Origin, is_placeholder};
use crate::count::scope::{Located, Scope};

/// A line of a protocol: the votes of one option, or one ballot account.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ProtocolLine {
    /// The option at this index on the ballot paper.
    Option(usize),
    Account(Account),
}

/// A figure entered in a protocol, with the spelling and part of its first occurrence.
#[derive(Clone, Copy)]
struct EnteredFigure {
    figure: Figure,
    /// The index of its row among the station's rows.
    row: u32,
}

/// The cached resolution of a choice name: (reader index, (contest, ballot paper), protocol line).
type CachedLine = Option<(usize, (usize, usize), ProtocolLine)>;

/// Accumulates one station's protocol row by row; its buffers are reused for the next station.
pub(super) struct ProtocolBuilder<'a> {
    readers: &'a [SourceFileReader<'a>],
    lines: Vec<CachedLine>,
    votes: Vec<Option<EnteredFigure>>,
    accounts: BTreeMap<Account, EnteredFigure>,
    /// The (line, spelling, part) of each figure that was added to an earlier one, used to detect duplicates.
    added: FxHashSet<(ProtocolLine, u32, u32)>,
    /// The accepted rows, in file order.
    pub rows: Vec<Origin>,
    /// The code of a rejected row of this station, if any. That row is reported separately.
    pub error_code: Option<Code>,
    /// Whether any of the station's sources treats a missing figure as zero votes.
    empty_is_zero: bool,
}

impl<'a> ProtocolBuilder<'a> {
    pub(super) fn new(readers: &'a [SourceFileReader<'a>]) -> Self {
        Self {
            readers,
            lines: vec![None; readers.first().map_or(0, |reader| reader.texts.count())],
            votes: Vec::new(),
            accounts: BTreeMap::new(),
            added: FxHashSet::default(),
            rows: Vec::new(),
            error_code: None,
            empty_is_zero: false,
        }
    }

    /// Resets the builder for the next station.
    pub(super) fn reset(&mut self, scope: &Scope, located: &Located) {
        self.votes.clear();
        self.votes.resize(scope.ballot_paper(located.contest, located.ballot).len(), None);
        self.accounts.clear();
        self.added.clear();
        self.rows.clear();
        self.error_code = None;
        self.empty_is_zero = false;
    }

    /// Returns the votes in the order of the ballot paper.
    pub(super) fn votes(&self) -> Vec<u64> {
        self.votes.iter().map(|entered| entered.map_or(0, |entered| entered.figure.number)).collect()
    }

    /// Returns the figure of each option on the ballot paper with its row, if it has one.
    pub(super) fn options(&self) -> impl Iterator<Item = Option<(Figure, Origin)>> {
        self.votes.iter().map(|entered| entered.and_then(|entered| self.with_row(entered)))
    }

    /// Returns the rows of the accounts whose cell is empty.
    pub(super) fn empty_accounts(&self) -> impl Iterator<Item = (Account, Origin)> {
        let empty = self.accounts.iter().filter(|(_, entered)| entered.figure.is_unreported);
        empty.filter_map(|(account, entered)| Some((*account, self.with_row(*entered)?.1)))
    }

    fn with_row(&self, EnteredFigure { figure, row }: EnteredFigure) -> Option<(Figure, Origin)> {
        Some((figure, *self.rows.get(row as usize)?))
    }

    /// Returns the ballot paper indices of the options that have no figure.
    pub(super) fn options_without_figure(&self) -> impl Iterator<Item = usize> {
        (0..self.votes.len()).filter(|option| self.votes[*option].is_none_or(|entered| entered.figure.is_unreported))
    }

    /// Returns the reported accounts. `adds_blank` adds the blank ballots to the invalid ones.
    pub(super) fn accounts(&self, adds_blank: bool) -> Vec<(Account, u64)> {
        let blank =
            if adds_blank { self.accounts.get(&Account::Blank).map_or(0, |entered| entered.figure.number) } else { 0 };
        let addend = |account: &Account| if *account == Account::Invalid { blank } else { 0 };
        let reported = self.accounts.iter().filter(|(_, entered)| !entered.figure.is_unreported);
        reported.map(|(account, entered)| (*account, entered.figure.number.saturating_add(addend(account)))).collect()
    }

    /// Returns the reason to reject the protocol (a rejected row or missing figures), or `None` if it is complete.
    pub(super) fn rejection_reason(&self, scope: &Scope, located: &Located) -> Option<Reason> {
        if let Some(code) = self.error_code {
            return Some(Reason::new(code));
        }
        if self.votes.iter().flatten().all(|entered| entered.figure.is_unreported && entered.figure.number == 0)
            && is_placeholder(false, &self.accounts(false))
        {
            return Some(Reason::new(Code::ProtocolWithoutFigures).text("station", located.station.as_str()));
        }
        let as_found = scope.settings.contests[located.contest].options_as_found;
        if as_found || self.empty_is_zero {
            return None;
        }
        let missing = self.votes.iter().position(Option::is_none)?;
        Some(
            Reason::new(Code::CellEmpty)
                .text("column", scope.ballot_paper(located.contest, located.ballot)[missing].id.as_str()),
        )
    }

    /// Resolves an interned choice name to an option or account, using the cache.
    #[inline]
    fn resolve_line(&mut self, reader_index: usize, located: &Located, choice: u32) -> Result<ProtocolLine, Reason> {
        let paper = (located.contest, located.ballot);
        match self.lines[choice as usize] {
            Some((cached_reader, cached_paper, line)) if (cached_reader, cached_paper) == (reader_index, paper) => {
                Ok(line)
            }
            _ => {
                let line = self.readers[reader_index].resolve_choice(located, choice)?;
                self.lines[choice as usize] = Some((reader_index, paper, line));
                Ok(line)
            }
        }
    }

    /// Adds a row's figures to the protocol. Returns an error on an unknown choice or a repeated figure.
    #[inline]
    pub(super) fn add_row(
        &mut self,
        reader_index: usize,
        located: &Located,
        figures: &[Figure],
        origin: Origin,
    ) -> Result<(), Reason> {
        self.empty_is_zero |= self.readers[reader_index].description.empty_is_zero;
        // Fast path: nearly every row of a long table is the first figure for a known option.
        if let [figure @ Figure { is_unreported: false, .. }] = *figures
            && let Some((cached_reader, cached_paper, ProtocolLine::Option(option))) =
                self.lines[figure.choice as usize]
            && (cached_reader, cached_paper) == (reader_index, (located.contest, located.ballot))
            && let slot @ None = &mut self.votes[option]
        {
            let row = u32::try_from(self.rows.len()).unwrap_or(u32::MAX);
            *slot = Some(EnteredFigure { figure, row });
            self.rows.push(origin);
            return Ok(());
        }
        self.add_row_slow(reader_index, located, figures, origin)
    }

    #[inline(never)]
    fn add_row_slow(
        &mut self,
        reader_index: usize,
        located: &Located,
        figures: &[Figure],
        origin: Origin,
    ) -> Result<(), Reason> {
        // A runoff table may still contain zeros for eliminated candidates.
        let reader = &self.readers[reader_index];
        let is_relevant = |figure: &&Figure| figure.number > 0 || reader.resolve_choice(located, figure.choice).is_ok();
        let is_runoff = reader.scope.settings.contests[located.contest].second_round && !reader.description.is_strict();
        let relevant: Option<Vec<Figure>> = is_runoff.then(|| figures.iter().filter(is_relevant).copied().collect());
        let figures = relevant.as_deref().unwrap_or(figures);
        // Fast path: most rows have one figure and need no allocation.
        if let [figure] = figures {
            let line = self.resolve_line(reader_index, located, figure.choice)?;
            if let Some(reason) = reader.figures.unreadable.get(&origin.place) {
                // Unreadable votes make the protocol incomplete, even if a missing row means zero.
                self.error_code = matches!(line, ProtocolLine::Option(_)).then_some(reason.code).or(self.error_code);
                return Err(reason.clone());
            }
            self.add_figure(reader.description, line, *figure)
                .map_err(|first| self.duplicate_reason(reader_index, located, line, first, origin))?;
            self.rows.push(origin);
            return Ok(());
        }
        let mut lines = Vec::with_capacity(figures.len());
        for figure in figures {
            lines.push(self.resolve_line(reader_index, located, figure.choice)?);
        }
        for (index, (figure, line)) in figures.iter().zip(lines).enumerate() {
            if let Err(first) = self.add_figure(reader.description, line, *figure) {
                // The row's earlier figures are already added and either row could be the correct one, so reject the
                // whole protocol.
                if index > 0 {
                    self.error_code = Some(Code::FigureRepeated);
                }
                return Err(self.duplicate_reason(reader_index, located, line, first, origin));
            }
        }
        self.rows.push(origin);
        Ok(())
    }

    /// Adds the `rows` that another file's builder, `later`, has accepted for the same station. Returns the groups of
    /// rows that are rejected: all rows of a line are, if any of them repeats a figure.
    pub(super) fn merge(
        &mut self,
        later: &Self,
        reader_index: usize,
        located: &Located,
        rows: &[(ProtocolLine, Figure, Origin)],
    ) -> Vec<(Reason, Vec<Origin>)> {
        self.empty_is_zero |= later.empty_is_zero;
        self.error_code = self.error_code.or(later.error_code);
        let (description, mut rejected) = (self.readers[reader_index].description, Vec::new());
        for rows in rows.chunk_by(|previous, next| previous.0 == next.0) {
            let (line, accepted) = (rows[0].0, self.rows.len());
            let before = self.entered(line);
            let result = rows.iter().try_for_each(|&(line, figure, origin)| {
                self.add_figure(description, line, figure)
                    .map_err(|first| self.duplicate_reason(reader_index, located, line, first, origin))?;
                self.rows.push(origin);
                Ok(())
            });
            if let Err(reason) = result {
                if let Some(before) = before {
                    self.enter(line, before);
                    for (_, figure, _) in &rows[..self.rows.len() - accepted] {
                        self.added.remove(&(line, before.figure.choice, figure.part));
                    }
                }
                self.rows.truncate(accepted);
                rejected.push((reason, rows.iter().map(|(.., origin)| *origin).collect()));
            }
        }
        rejected
    }

    /// Returns the reason to reject a row that duplicates a figure from the row at index `first`, which may be the same
    /// row.
    fn duplicate_reason(
        &self,
        reader_index: usize,
        located: &Located,
        line: ProtocolLine,
        first: u32,
        origin: Origin,
    ) -> Reason {
        let first = self.rows.get(first as usize).copied().unwrap_or(origin);
        let reader = &self.readers[reader_index];
        let reason = Reason { column: reader.figures.choice_column, ..Reason::new(Code::FigureRepeated) };
        let reason = match line {
            ProtocolLine::Option(option) => {
                reason.option("option", reader.scope.ballot_paper(located.contest, located.ballot)[option].id.clone())
            }
            ProtocolLine::Account(account) => reason.text("option", account.name()),
        };
        reason.text("first", reader.format_location(first))
    }

    /// Adds a figure to a protocol line. Parts of a figure are summed, as are two spellings of an account in a source
    /// without a layout. On a duplicate or an overflow, returns the index of the earlier row as the error.
    #[inline]
    fn add_figure(&mut self, description: &Description, line: ProtocolLine, mut new: Figure) -> Result<(), u32> {
        let Some(EnteredFigure { figure: first, row }) = self.entered(line) else {
            self.enter(line, EnteredFigure { figure: new, row: u32::try_from(self.rows.len()).unwrap_or(u32::MAX) });
            return Ok(());
        };
        if description.is_strict() {
            if description.parts.is_empty() {
                return Err(row);
            }
            new.choice = first.choice;
        }
        let same = first.choice == new.choice && first.part == new.part;
        if same && first.repeats && new.repeats {
            return if first.number == new.number { Ok(()) } else { Err(row) };
        }
        let another_spelling = matches!(line, ProtocolLine::Account(_)) && first.choice != new.choice && !new.repeats;
        let is_part = first.part != new.part || another_spelling;
        let key = (line, new.choice, new.part);
        let number = match first.number.checked_add(new.number) {
            Some(sum) if is_part && self.added.insert(key) => sum,
            _ => return Err(row),
        };
        let figure = Figure { number, is_unreported: first.is_unreported || new.is_unreported, ..first };
        self.enter(line, EnteredFigure { figure, row });
        Ok(())
    }

    fn entered(&self, line: ProtocolLine) -> Option<EnteredFigure> {
        match line {
            ProtocolLine::Option(option) => self.votes[option],
            ProtocolLine::Account(account) => self.accounts.get(&account).copied(),
        }
    }

    fn enter(&mut self, line: ProtocolLine, entered: EnteredFigure) {
        match line {
            ProtocolLine::Option(option) => self.votes[option] = Some(entered),
            ProtocolLine::Account(account) => _ = self.accounts.insert(account, entered),
        }
    }
}
