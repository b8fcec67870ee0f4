//! Builds a station's protocol from its rows. A row is accepted or set aside whole, and so is a protocol.

use std::collections::BTreeMap;

use saylau_sheets::reason::Reason;
use saylau_tally::count::Account;
use saylau_tally::finding::Code;

use super::found::Figure;
use super::stations::UsageReader;
use crate::readers::long::{ProtocolLine, repeated};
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

/// Cache entry for what a choice name last resolved to: (reader index, (contest, ballot paper), protocol line).
type CachedLine = Option<(usize, (usize, usize), ProtocolLine)>;

/// Accumulates one station's protocol row by row; its buffers are reused for the next station.
pub(super) struct ProtocolBuilder<'a> {
    all: &'a [UsageReader<'a>],
    lines: Vec<CachedLine>,
    votes: Vec<Option<EnteredFigure>>,
    accounts: BTreeMap<Account, EnteredFigure>,
    /// The (line, spelling, part) of each figure that was added to an earlier one, to detect repeats.
    added: Vec<(ProtocolLine, u32, u32)>,
    /// The accepted rows, in file order.
    pub rows: Vec<Origin>,
    /// Set if one of the station's rows was rejected; that row has its own finding.
    pub unread: Option<Code>,
    /// Whether one of its sources says that an option without a figure has no votes.
    empty_is_zero: bool,
}

impl<'a> ProtocolBuilder<'a> {
    pub fn new(all: &'a [UsageReader<'a>]) -> Self {
        Self {
            all,
            lines: vec![None; all.first().map_or(0, |using| using.texts.count())],
            votes: Vec::new(),
            accounts: BTreeMap::new(),
            added: Vec::new(),
            rows: Vec::new(),
            unread: None,
            empty_is_zero: false,
        }
    }

    /// Resets the builder for the next station.
    pub fn begin(&mut self, scope: &Scope, located: &Located) {
        self.votes.clear();
        self.votes.resize(scope.ballot(located.contest, located.ballot).len(), None);
        self.accounts.clear();
        self.added.clear();
        self.rows.clear();
        self.unread = None;
        self.empty_is_zero = false;
    }

    /// The votes in the order of the ballot paper.
    pub fn votes(&self) -> Vec<u64> {
        self.votes.iter().map(|taken| taken.map_or(0, |taken| taken.number)).collect()
    }

    /// The ballot paper indices of the options that have no figure.
    pub fn without_figure(&self) -> impl Iterator<Item = usize> {
        self.votes.iter().enumerate().filter(|(_, taken)| taken.is_none()).map(|(option, _)| option)
    }

    pub fn accounts(&self) -> Vec<(Account, u64)> {
        self.accounts.iter().map(|(account, taken)| (*account, taken.number)).collect()
    }

    /// The reason why the protocol cannot be counted: a rejected row or missing figures. `None` if it is complete.
    pub fn rejection_reason(&self, scope: &Scope, located: &Located) -> Option<Reason> {
        if let Some(code) = self.unread {
            return Some(Reason::new(code));
        }
        if self.votes.iter().all(Option::is_none) && is_placeholder(false, &self.accounts()) {
            return Some(Reason::new(Code::ProtocolWithoutFigures).text("station", located.station.as_str()));
        }
        let as_found = scope.settings.contests[located.contest].options_as_found;
        let missing = self.votes.iter().position(Option::is_none).filter(|_| !as_found && !self.empty_is_zero)?;
        Some(
            Reason::new(Code::CellEmpty)
                .text("column", scope.ballot(located.contest, located.ballot)[missing].id.as_str()),
        )
    }

    /// Resolves an interned choice name to an option or account, using the cache.
    #[inline]
    fn line(&mut self, using: usize, located: &Located, choice: u32) -> Result<ProtocolLine, Reason> {
        let paper = (located.contest, located.ballot);
        match self.lines[choice as usize] {
            Some((of, on, line)) if (of, on) == (using, paper) => Ok(line),
            _ => {
                let line = self.all[using].resolve_choice(located, choice)?;
                self.lines[choice as usize] = Some((using, paper, line));
                Ok(line)
            }
        }
    }

    /// Adds a row's figures to the protocol; fails on an unknown choice or a repeated figure.
    #[inline]
    pub fn take(&mut self, using: usize, located: &Located, figures: &[Figure], origin: Origin) -> Result<(), Reason> {
        self.empty_is_zero |= self.all[using].description.empty_is_zero;
        // Nearly every row of a long table is the first figure of a known option.
        if let [Figure { choice, part, number, repeats }] = *figures
            && let Some((of, on, ProtocolLine::Option(option))) = self.lines[choice as usize]
            && (of, on) == (using, (located.contest, located.ballot))
            && let free @ None = &mut self.votes[option]
        {
            let row = u32::try_from(self.rows.len()).unwrap_or(u32::MAX);
            *free = Some(EnteredFigure { number, choice, part, repeats, row });
            self.rows.push(origin);
            return Ok(());
        }
        self.take_any(using, located, figures, origin)
    }

    #[inline(never)]
    fn take_any(&mut self, using: usize, located: &Located, figures: &[Figure], origin: Origin) -> Result<(), Reason> {
        // The table of a runoff may keep zeros for whoever did not reach it.
        let reader = &self.all[using];
        let stands = |figure: &&Figure| figure.number > 0 || reader.resolve_choice(located, figure.choice).is_ok();
        let is_runoff = reader.scope.settings.contests[located.contest].second_round;
        let standing: Option<Vec<Figure>> = is_runoff.then(|| figures.iter().filter(stands).copied().collect());
        let figures = standing.as_deref().unwrap_or(figures);
        // Fast path: most rows have one figure and need no allocation.
        if let [figure] = figures {
            let line = self.line(using, located, figure.choice)?;
            self.enter(line, figure).map_err(|first| self.repeated(using, located, line, first, origin))?;
            self.rows.push(origin);
            return Ok(());
        }
        let mut lines = Vec::with_capacity(figures.len());
        for figure in figures {
            lines.push(self.line(using, located, figure.choice)?);
        }
        for (at, (figure, line)) in figures.iter().zip(lines).enumerate() {
            if let Err(first) = self.enter(line, figure) {
                // The row's earlier figures are already entered, and there is no telling which row is right.
                if at > 0 {
                    self.unread = Some(Code::FigureRepeated);
                }
                return Err(self.repeated(using, located, line, first, origin));
            }
        }
        self.rows.push(origin);
        Ok(())
    }

    /// The reason for setting aside a row that repeats a figure from row index `first`, which may be the same row.
    fn repeated(&self, using: usize, located: &Located, line: ProtocolLine, first: u32, origin: Origin) -> Reason {
        let first = self.rows.get(first as usize).copied().unwrap_or(origin);
        repeated(self.all[using].scope, located, &line, self.all[using].location_text(first))
    }

    /// Enters a figure on a protocol line; if it is a duplicate, fails with the index of the earlier row. Parts of a
    /// figure are summed, as are two spellings of an account.
    #[inline]
    fn enter(&mut self, line: ProtocolLine, figure: &Figure) -> Result<(), u32> {
        let Figure { choice, part, number, repeats } = *figure;
        let row = u32::try_from(self.rows.len()).unwrap_or(u32::MAX);
        let new = EnteredFigure { number, choice, part, repeats, row };
        let there = match line {
            ProtocolLine::Option(option) => &mut self.votes[option],
            ProtocolLine::Account(account) => {
                let mut vacant = true;
                let taken = self.accounts.entry(account).and_modify(|_| vacant = false).or_insert(new);
                if vacant {
                    return Ok(());
                }
                return add(taken, new, line, &mut self.added);
            }
        };
        if let Some(taken) = there {
            return add(taken, new, line, &mut self.added);
        }
        *there = Some(new);
        Ok(())
    }
}

/// Merges `new` into the figure already on its line; fails with the earlier row's index on a conflict or overflow.
fn add(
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
