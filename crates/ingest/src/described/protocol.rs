//! Builds a station's protocol from its rows. Rows and protocols are accepted or rejected as a whole, never in part.

use std::collections::BTreeMap;

use saylau_sources::reason::Reason;
use saylau_tally::count::Account;
use saylau_tally::finding::Code;

use super::packed::Figure;
use super::stations::UsageReader;
use crate::readers::long::{ProtocolLine, duplicate_figure_reason};
use crate::readers::source_rows::{Origin, is_placeholder};
use crate::scope::{Located, Scope};

/// A figure entered in a protocol, with the spelling and part of its first occurrence.
#[derive(Clone, Copy)]
struct EnteredFigure {
    number: u64,
    choice: u32,
    part: u32,
    repeats: bool,
    /// The index of its row among the station's rows.
    row: u32,
}

/// The cached resolution of a choice name: (reader index, (contest, ballot paper), protocol line).
type CachedLine = Option<(usize, (usize, usize), ProtocolLine)>;

/// Accumulates one station's protocol row by row; its buffers are reused for the next station.
pub(super) struct ProtocolBuilder<'a> {
    readers: &'a [UsageReader<'a>],
    lines: Vec<CachedLine>,
    votes: Vec<Option<EnteredFigure>>,
    accounts: BTreeMap<Account, EnteredFigure>,
    /// The (line, spelling, part) of each figure that was added to an earlier one, used to detect duplicates.
    added: Vec<(ProtocolLine, u32, u32)>,
    /// The accepted rows, in file order.
    pub rows: Vec<Origin>,
    /// The code of a rejected row of this station, if any. That row is reported separately.
    pub error_code: Option<Code>,
    /// Whether any of the station's sources treats a missing figure as zero votes.
    empty_is_zero: bool,
}

impl<'a> ProtocolBuilder<'a> {
    pub fn new(readers: &'a [UsageReader<'a>]) -> Self {
        Self {
            readers,
            lines: vec![None; readers.first().map_or(0, |reader| reader.texts.count())],
            votes: Vec::new(),
            accounts: BTreeMap::new(),
            added: Vec::new(),
            rows: Vec::new(),
            error_code: None,
            empty_is_zero: false,
        }
    }

    /// Resets the builder for the next station.
    pub fn reset(&mut self, scope: &Scope, located: &Located) {
        self.votes.clear();
        self.votes.resize(scope.ballot_paper(located.contest, located.ballot).len(), None);
        self.accounts.clear();
        self.added.clear();
        self.rows.clear();
        self.error_code = None;
        self.empty_is_zero = false;
    }

    /// Returns the votes in the order of the ballot paper.
    pub fn votes(&self) -> Vec<u64> {
        self.votes.iter().map(|entered| entered.map_or(0, |entered| entered.number)).collect()
    }

    /// Returns the ballot paper indices of the options that have no figure.
    pub fn options_without_figure(&self) -> impl Iterator<Item = usize> {
        self.votes.iter().enumerate().filter(|(_, entered)| entered.is_none()).map(|(option, _)| option)
    }

    pub fn accounts(&self) -> Vec<(Account, u64)> {
        self.accounts.iter().map(|(account, entered)| (*account, entered.number)).collect()
    }

    /// Returns the reason to reject the protocol (a rejected row or missing figures), or `None` if it is complete.
    pub fn rejection_reason(&self, scope: &Scope, located: &Located) -> Option<Reason> {
        if let Some(code) = self.error_code {
            return Some(Reason::new(code));
        }
        if self.votes.iter().all(Option::is_none) && is_placeholder(false, &self.accounts()) {
            return Some(Reason::new(Code::ProtocolWithoutFigures).text("station", located.station.as_str()));
        }
        let as_found = scope.settings.contests[located.contest].options_as_found;
        let missing = self.votes.iter().position(Option::is_none).filter(|_| !as_found && !self.empty_is_zero)?;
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
    pub fn add_row(
        &mut self,
        reader_index: usize,
        located: &Located,
        figures: &[Figure],
        origin: Origin,
    ) -> Result<(), Reason> {
        self.empty_is_zero |= self.readers[reader_index].description.empty_is_zero;
        // Fast path: nearly every row of a long table is the first figure for a known option.
        if let [Figure { choice, part, number, repeats }] = *figures
            && let Some((cached_reader, cached_paper, ProtocolLine::Option(option))) = self.lines[choice as usize]
            && (cached_reader, cached_paper) == (reader_index, (located.contest, located.ballot))
            && let slot @ None = &mut self.votes[option]
        {
            let row = u32::try_from(self.rows.len()).unwrap_or(u32::MAX);
            *slot = Some(EnteredFigure { number, choice, part, repeats, row });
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
        let is_runoff = reader.scope.settings.contests[located.contest].second_round;
        let relevant: Option<Vec<Figure>> = is_runoff.then(|| figures.iter().filter(is_relevant).copied().collect());
        let figures = relevant.as_deref().unwrap_or(figures);
        // Fast path: most rows have one figure and need no allocation.
        if let [figure] = figures {
            let line = self.resolve_line(reader_index, located, figure.choice)?;
            self.add_figure(line, figure)
                .map_err(|first| self.duplicate_reason(reader_index, located, line, first, origin))?;
            self.rows.push(origin);
            return Ok(());
        }
        let mut lines = Vec::with_capacity(figures.len());
        for figure in figures {
            lines.push(self.resolve_line(reader_index, located, figure.choice)?);
        }
        for (index, (figure, line)) in figures.iter().zip(lines).enumerate() {
            if let Err(first) = self.add_figure(line, figure) {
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
        duplicate_figure_reason(
            self.readers[reader_index].scope,
            located,
            &line,
            self.readers[reader_index].format_location(first),
        )
    }

    /// Adds a figure to a protocol line. Parts of a figure are summed, as are two spellings of an account. If the
    /// figure is a duplicate, returns the index of the earlier row as the error.
    #[inline]
    fn add_figure(&mut self, line: ProtocolLine, figure: &Figure) -> Result<(), u32> {
        let Figure { choice, part, number, repeats } = *figure;
        let row = u32::try_from(self.rows.len()).unwrap_or(u32::MAX);
        let new = EnteredFigure { number, choice, part, repeats, row };
        let slot = match line {
            ProtocolLine::Option(option) => &mut self.votes[option],
            ProtocolLine::Account(account) => {
                let mut vacant = true;
                let entered = self.accounts.entry(account).and_modify(|_| vacant = false).or_insert(new);
                if vacant {
                    return Ok(());
                }
                return merge_figure(entered, new, line, &mut self.added);
            }
        };
        if let Some(entered) = slot {
            return merge_figure(entered, new, line, &mut self.added);
        }
        *slot = Some(new);
        Ok(())
    }
}

/// Merges `new` into the figure already on its line. On a conflict or overflow, returns the earlier row's index as the
/// error.
fn merge_figure(
    first: &mut EnteredFigure,
    new: EnteredFigure,
    line: ProtocolLine,
    added: &mut Vec<(ProtocolLine, u32, u32)>,
) -> Result<(), u32> {
    let same = first.choice == new.choice && first.part == new.part;
    if same && first.repeats && new.repeats {
        return if first.number == new.number { Ok(()) } else { Err(first.row) };
    }
    let another_spelling = matches!(line, ProtocolLine::Account(_)) && first.choice != new.choice && !new.repeats;
    let is_part = first.part != new.part || another_spelling;
    let key = (line, new.choice, new.part);
    let sum = first.number.checked_add(new.number).filter(|_| is_part && !same && !added.contains(&key));
    first.number = sum.ok_or(first.row)?;
    added.push(key);
    Ok(())
}
