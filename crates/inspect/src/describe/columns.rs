//! What each column of a file of ballots is: who voted, when, where, with which weight, or what was chosen. What a person says comes first. Addresses and times
//! are known by their cells, and all else by its header; only under an unknown one do the cells decide.

use std::collections::BTreeMap;

use saylau_columns::words::{Word, norm};
use saylau_cvr::words::is_beside;
use saylau_sheets::form::{self, Position};

use super::header::{Header, Heading};
use crate::Role;
use crate::describe::words::{counts, has, is_address, is_all, is_flag, is_unanswered};

/// A column of statuses has no more values.
const STATES: usize = 6;

/// What a column is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Voter(Voter),
    Is(Role),
    /// Its header is a word about ballots and a surname too, so that its cells have to show which.
    Word,
    /// It may hold answers, or it does.
    Open,
    Counted,
}

/// How a column names voters, from the least sure way on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Voter {
    /// It numbers the answers, so that a second one of a voter has another number.
    Response,
    /// Its texts nearly all differ.
    Unknown,
    /// Any list of people has names, and many have members.
    Name,
    Member,
    Headed,
    Address,
    Told,
}

/// The columns of one `--column`, 0 for the first. The name of the file and that of its folder come behind the last.
#[derive(Clone)]
pub(super) struct Told {
    pub role: Role,
    pub columns: Vec<usize>,
}

/// The first answers, column by column.
pub(super) struct Sample<'s> {
    pub header: &'s Header,
    pub rows: &'s [Vec<String>],
    pub columns: Vec<Column<'s>>,
    pub told: Vec<Told>,
    /// The columns that the rows of one ballot share, where each rank has a row.
    pub together: Vec<Position>,
}

pub(super) struct Column<'s> {
    pub heading: &'s Heading,
    /// How often each text stands in it.
    pub values: BTreeMap<&'s str, usize>,
    pub filled: usize,
    pub kind: Kind,
    pub is_told: bool,
}

impl<'s> Sample<'s> {
    pub(super) fn of(header: &'s Header, rows: &'s [Vec<String>], told: &[Told]) -> Self {
        let column = |(at, heading): (usize, &'s Heading)| {
            let mut values = BTreeMap::new();
            rows.iter()
                .map(|row| row[at].as_str())
                .filter(|cell| !cell.is_empty())
                .for_each(|cell| *values.entry(cell).or_default() += 1);
            let column = Column { heading, filled: values.values().sum(), values, kind: Kind::Open, is_told: false };
            Column { kind: column.seems(rows.len()), ..column }
        };
        let columns = header.headings.iter().enumerate().map(column).collect();
        let mut sample = Self { header, rows, columns, told: Vec::new(), together: Vec::new() };
        sample.doubt_voters();
        for Told { role, columns } in told {
            let kind = match role {
                Role::Voter => Kind::Voter(Voter::Told),
                Role::Votes => Kind::Is(Role::Weight),
                Role::Choice | Role::Option | Role::Rank | Role::Preference | Role::Score => Kind::Open,
                role => Kind::Is(*role),
            };
            let columns: Vec<usize> = columns.iter().copied().filter(|at| *at < header.headings.len()).collect();
            for other in
                sample.columns.iter_mut().filter(|other| other.kind == kind && kind != Kind::Open && !other.is_told)
            {
                other.kind = Kind::Is(Role::Beside);
            }
            for at in &columns {
                (sample.columns[*at].kind, sample.columns[*at].is_told) = (kind, true);
            }
            sample.told.iter_mut().for_each(|earlier| earlier.columns.retain(|at| !columns.contains(at)));
            sample.told.push(Told { role: *role, columns });
        }
        sample.told.retain(|told| !told.columns.is_empty());
        sample
    }

    /// `Board member` and `Delegate` are offices where fewer people stand under them than vote.
    fn doubt_voters(&mut self) {
        let is_surer = |column: &&Column| matches!(column.kind, Kind::Voter(voter) if voter > Voter::Member);
        let Some(voters) = self.columns.iter().filter(is_surer).map(|column| column.values.len()).max() else { return };
        for column in self.columns.iter_mut().filter(|column| column.kind == Kind::Voter(Voter::Member)) {
            if 10 * column.values.len() < 9 * voters && !Word::Called.is_in(&column.heading.text) {
                column.kind = Kind::Open;
            }
        }
    }

    /// The columns of a kind.
    pub(super) fn all(&self, kind: Kind) -> impl Iterator<Item = usize> {
        (0..self.columns.len()).filter(move |at| self.columns[*at].kind == kind)
    }

    pub(super) fn first(&self, kind: Kind) -> Option<usize> {
        self.all(kind).next()
    }

    /// The surest way in which most voters are named, and the columns that do so together.
    pub(super) fn voter(&self) -> Option<(Voter, Vec<Position>)> {
        let names =
            |column: &Column| 2 * column.share(|cell| !form::voter([cell].into_iter()).is_empty()) > self.rows.len();
        let ways = self.columns.iter().enumerate().filter_map(|(at, column)| match column.kind {
            Kind::Voter(voter) if column.is_told || names(column) => Some((voter, column.values.len(), at)),
            _ => None,
        });
        let (voter, _, best) = ways.clone().max()?;
        let is_part = |(other, _, at): &(Voter, usize, usize)| {
            *at == best || (*other == voter && matches!(voter, Voter::Name | Voter::Told))
        };
        Some((voter, ways.filter(is_part).map(|(.., at)| Position(at)).collect()))
    }

    /// How many different voters there are, and how many rows name one.
    pub(super) fn voters(&self, columns: &[Position]) -> (usize, usize) {
        let mut all: Vec<String> =
            self.rows.iter().map(|row| form::voter(columns.iter().map(|at| row[at.0].as_str()))).collect();
        all.retain(|voter| !voter.is_empty());
        let rows = all.len();
        all.sort_unstable();
        all.dedup();
        (all.len(), rows)
    }
}

impl Column<'_> {
    /// How many cells fit.
    pub(super) fn share(&self, fits: impl Fn(&str) -> bool) -> usize {
        self.values.iter().filter(|(cell, _)| fits(cell)).map(|(_, times)| times).sum()
    }

    /// Whether all filled cells fit but for a slip.
    pub(super) fn mostly(&self, fits: impl Fn(&str) -> bool) -> bool {
        self.filled > 0 && saylau_cvr::boxes::is_slip(self.filled - self.share(fits), self.filled)
    }

    pub(super) fn has_figures(&self) -> bool {
        2 * self.share(|cell| is_figure(cell) && !is_unanswered(cell)) > self.filled - self.share(is_unanswered)
    }

    /// Whether its header says which rows count, as `is_test` does, or its cells, as `LIVE` and `TEST` do.
    pub(super) fn says_which_rows_count(&self) -> bool {
        let is_void = |cell: &&str| is_all(cell, "void");
        is_flag(&self.heading.text)
            || self.says_which_are_invalid()
            || self.values.len() <= STATES
                && self.values.keys().any(is_void)
                && self.values.keys().all(|cell| is_void(cell) || is_all(cell, "counts"))
    }

    /// Whether its cells are a ruling on each ballot, as `Accepted` and `Rejected: no stamp` are. `Approved` may answer a question.
    pub(super) fn says_which_are_invalid(&self) -> bool {
        let counts = |cell: &&str| is_all(cell, "counts") && !is_all(cell, "ticked");
        let is_spoilt = |cell: &&str| has(cell, "spoilt");
        self.values.len() <= STATES
            && self.values.keys().any(counts)
            && self.values.keys().any(is_spoilt)
            && self.values.keys().all(|cell| counts(cell) || is_spoilt(cell) || has(cell, "void"))
    }

    fn seems(&self, rows: usize) -> Kind {
        let Heading { own, text, of } = self.heading;
        if text.is_empty() && self.filled == 0 {
            return Kind::Open;
        }
        let says = |meaning: &str| is_all(own, meaning) || is_all(text, meaning);
        let is_short = !text.contains('?') && of.is_none() && norm(text).split(' ').count() < 5;
        let hint = Role::of_header(text).filter(|_| is_short);
        let differs = self.values.len() > 1 && 10 * self.values.len() >= 7 * self.filled;
        let names = |meaning: &str| {
            has(text, meaning) && (is_all(text, meaning) || differs || (is_short && has(text, "response")))
        };
        if 2 * self.share(is_address) > self.filled {
            Kind::Voter(Voter::Address)
        } else if self.mostly(is_time) && !is_flag(text) {
            Kind::Is(Role::Time)
        } else if says("response") && !is_all(text, "chosen") && differs || ["#", "№"].contains(&text.as_str()) {
            Kind::Voter(Voter::Response)
        } else if is_short
            && (has(text, "weight") || has(text, "portion") || Word::Weight.heads(text))
            && self.has_figures()
        {
            Kind::Is(Role::Weight)
        } else if says("beside")
            || self.says_which_rows_count()
            || has(text, "free-text")
            || (has(text, "part-beside") && (is_short || !has(text, "elects")))
            || Word::Notes.heads(text)
            || (self.filled == 0 && of.as_ref().is_some_and(|(title, _)| is_all(title, "points")))
        {
            Kind::Is(Role::Beside)
        } else if of.is_some() || hint == Some(Role::Choice) && !differs {
            Kind::Open
        } else if names("voter") && !(self.has_figures() && counts(text)) {
            Kind::Voter(Voter::Headed)
        } else if names("attendee") && hint != Some(Role::Choice) && !(self.has_figures() && counts(text)) {
            Kind::Voter(Voter::Member)
        } else if names("person") && hint.is_none_or(|hint| hint == Role::Beside)
            || (is_short && differs && Word::Person.heads(text))
        {
            Kind::Voter(Voter::Name)
        } else if (says("motion") || hint == Some(Role::Contest))
            && self.values.len() > 1
            && !differs
            && !self.mostly(super::cells::is_answer)
        {
            Kind::Is(Role::Contest)
        } else {
            match hint {
                Some(Role::Ballot) if differs || self.has_figures() => Kind::Is(Role::Ballot),
                Some(Role::RowNumber) if differs => Kind::Voter(Voter::Response),
                Some(Role::Station) => Kind::Is(Role::Station),
                Some(Role::Region) => Kind::Is(Role::Region),
                Some(Role::Constituency) => Kind::Is(Role::Constituency),
                Some(Role::Choice | Role::Rank) => Kind::Open,
                _ if is_beside(text)
                    || hint.is_some_and(|hint| hint != Role::RowNumber && norm(text).split(' ').count() < 3) =>
                {
                    Kind::Word
                }
                _ if rows > 7 && self.filled == rows && 4 * self.values.len() >= 3 * rows && self.mostly(is_a_name) => {
                    Kind::Voter(Voter::Unknown)
                }
                _ => Kind::Open,
            }
        }
    }
}

/// Whether a cell is a number, perhaps with decimals.
pub(super) fn is_figure(cell: &str) -> bool {
    cell.contains(|c: char| c.is_ascii_digit())
        && cell.chars().all(|c| c.is_ascii_digit() || " \u{a0}.,%/-".contains(c))
}

/// Whether a cell could be one person's name or key, and no list of names.
fn is_a_name(cell: &str) -> bool {
    !is_figure(cell) && cell.split(' ').count() < 5 && !cell.contains([',', ';', '>', '|'])
}

fn is_time(cell: &str) -> bool {
    let has_clock =
        cell.as_bytes().windows(4).any(|w| w[1] == b':' && [w[0], w[2], w[3]].iter().all(u8::is_ascii_digit));
    let parts: Vec<&str> = cell.split(['-', '.', '/']).collect();
    let is_day = parts.len() == 3
        && parts.iter().all(|part| part.parse::<u16>().is_ok())
        && parts.iter().filter(|part| part.len() < 3).count() == 2
        && parts.iter().any(|part| part.len() == 4);
    is_day || (has_clock && 2 * cell.matches(char::is_alphabetic).count() < cell.len())
}
