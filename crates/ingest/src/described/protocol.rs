//! The rows of one station become its protocol. A row is taken whole or set aside whole, and so is a protocol.

use std::collections::BTreeMap;

use saylau_sheets::reason::Reason;
use saylau_tally::count::Account;
use saylau_tally::finding::Code;

use super::found::Figure;
use super::stations::Using;
use crate::readers::long::{Line, repeated};
use crate::readers::source_rows::{Origin, without_figures};
use crate::scope::{Located, Scope};

/// A figure, and how it is spelt and which part it is where it stands first.
#[derive(Clone, Copy)]
struct Taken {
    number: u64,
    choice: u32,
    part: u32,
    repeats: bool,
    /// The place of its row among those of the station.
    row: u32,
}

/// What a text was when it last named a choice: in this use of a file, on this ballot paper of this contest.
type Meant = Option<(usize, (usize, usize), Line)>;

/// The protocol of a station while its rows come; the room that it takes serves for the next one.
pub(super) struct Station<'a> {
    all: &'a [Using<'a>],
    lines: Vec<Meant>,
    votes: Vec<Option<Taken>>,
    accounts: BTreeMap<Account, Taken>,
    /// What was added to the first figure of a line: its spelling and part.
    added: Vec<(Line, u32, u32)>,
    /// The rows that were taken, in the order of the files.
    pub rows: Vec<Origin>,
    /// Why a row of it could not be taken, which has a finding of its own.
    pub unread: Option<Code>,
    /// Whether one of its sources says that an option without a figure has no votes.
    empty_is_zero: bool,
}

impl<'a> Station<'a> {
    pub fn new(all: &'a [Using<'a>]) -> Self {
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

    /// Begins the protocol of the next station.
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

    /// The places on the ballot paper of those who have no figure.
    pub fn without_figure(&self) -> impl Iterator<Item = usize> {
        self.votes.iter().enumerate().filter(|(_, taken)| taken.is_none()).map(|(option, _)| option)
    }

    pub fn accounts(&self) -> Vec<(Account, u64)> {
        self.accounts.iter().map(|(account, taken)| (*account, taken.number)).collect()
    }

    /// Why it is no whole protocol.
    pub fn fault(&self, scope: &Scope, located: &Located) -> Option<Reason> {
        if let Some(code) = self.unread {
            return Some(Reason::new(code));
        }
        if self.votes.iter().all(Option::is_none) && without_figures(false, &self.accounts()) {
            return Some(Reason::new(Code::ProtocolWithoutFigures).text("station", located.station.as_str()));
        }
        let as_found = scope.settings.contests[located.contest].options_as_found;
        let missing = self.votes.iter().position(Option::is_none).filter(|_| !as_found && !self.empty_is_zero)?;
        Some(
            Reason::new(Code::CellEmpty)
                .text("column", scope.ballot(located.contest, located.ballot)[missing].id.as_str()),
        )
    }

    /// What a figure is of.
    #[inline]
    fn line(&mut self, using: usize, located: &Located, choice: u32) -> Result<Line, Reason> {
        let paper = (located.contest, located.ballot);
        match self.lines[choice as usize] {
            Some((of, on, line)) if (of, on) == (using, paper) => Ok(line),
            _ => {
                let line = self.all[using].meant(located, choice)?;
                self.lines[choice as usize] = Some((using, paper, line));
                Ok(line)
            }
        }
    }

    /// Enters the figures of a row.
    pub fn take(&mut self, using: usize, located: &Located, figures: &[Figure], origin: Origin) -> Result<(), Reason> {
        self.empty_is_zero |= self.all[using].description.empty_is_zero;
        // Most rows have one figure, and need no list.
        if let [figure] = figures {
            let line = self.line(using, located, figure.choice)?;
            self.enter(line, figure).map_err(|first| self.repeated(using, located, line, first, origin))?;
            self.rows.push(origin);
            return Ok(());
        }
        let lines = figures.iter().map(|figure| self.line(using, located, figure.choice));
        let lines = lines.collect::<Result<Vec<_>, _>>()?;
        for (at, (figure, line)) in figures.iter().zip(lines).enumerate() {
            if let Err(first) = self.enter(line, figure) {
                // The figures before it are in already, and nobody can tell which of two rows is right.
                if at > 0 {
                    self.unread = Some(Code::FigureRepeated);
                }
                return Err(self.repeated(using, located, line, first, origin));
            }
        }
        self.rows.push(origin);
        Ok(())
    }

    /// Why the second row of a figure is set aside. The first one may be the same row.
    fn repeated(&self, using: usize, located: &Located, line: Line, first: u32, origin: Origin) -> Reason {
        let first = self.rows.get(first as usize).copied().unwrap_or(origin);
        repeated(self.all[using].scope, located, &line, self.all[using].place_text(first))
    }

    /// Enters a figure, or gives the place among its rows of the one that is there already. Parts of a figure are added up, and so are two spellings of an account.
    #[inline]
    fn enter(&mut self, line: Line, figure: &Figure) -> Result<(), u32> {
        let Figure { choice, part, number, repeats } = *figure;
        let row = u32::try_from(self.rows.len()).unwrap_or(u32::MAX);
        let new = Taken { number, choice, part, repeats, row };
        let there = match line {
            Line::Option(option) => &mut self.votes[option],
            Line::Account(account) => {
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

fn add(first: &mut Taken, new: Taken, line: Line, added: &mut Vec<(Line, u32, u32)>) -> Result<(), u32> {
    let same = first.choice == new.choice && first.part == new.part;
    if same && first.repeats && new.repeats {
        return if first.number == new.number { Ok(()) } else { Err(first.row) };
    }
    let another_spelling = matches!(line, Line::Account(_)) && first.choice != new.choice && !new.repeats;
    let is_part = first.part != new.part || another_spelling;
    let key = (line, new.choice, new.part);
    let sum = first.number.checked_add(new.number).filter(|_| is_part && !same && !added.contains(&key));
    first.number = sum.ok_or(first.row)?;
    added.push(key);
    Ok(())
}
