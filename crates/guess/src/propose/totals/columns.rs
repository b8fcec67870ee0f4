//! Gives roles to the columns that a statement leaves open, and says which columns make a place and a contest.

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_columns::cell::is_spreadsheet_error;
use saylau_columns::words::{is_way, norm};
use saylau_draft::words::{has, has_digit, header_role, repeated, suggested_role};
use saylau_reading::column::{Column, Columns, Figure, Groups, Kind};
use saylau_reading::facts::Fact;
use saylau_reading::forms::{Roles, Votes};
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words::{self, Header, Word};
use saylau_reading::{Reading, Table};
use saylau_statement::{Basis, Role, Shape, Statement, Vote};
use saylau_tally::count::Account;

use super::Stated;
use crate::state::statement::may_split_figures;

/// Numbers that count up or repeat may be codes if they have this many digits, and [`CODE_FACTOR`] times all votes.
const MIN_CODE_DIGITS: usize = 5;
const CODE_FACTOR: u128 = 10;

/// Whether the figures of a column make a pattern, and are far too large to be compared with these `votes`.
pub fn has_long_codes(column: &Column, votes: u128) -> bool {
    column.numbering && column.text(0).len() >= MIN_CODE_DIGITS && column.whole() > CODE_FACTOR * votes
}

/// Whether a header may be the name of a candidate: no vocabulary knows it as anything else.
fn is_name(column: &Column) -> bool {
    let header = column.name.as_str();
    let is_unknown = || header_role(header).is_none() && suggested_role(header).is_none() && words::is_name(header);
    let is_numbered = || words::names_choice(header) && header.contains(char::is_numeric);
    let is_party = || header_role(header) == Some(Role::Party) && words::header(header).is_none();
    column.account.is_none()
        && header.starts_with(|first: char| first.is_uppercase() || first.is_numeric() || first == '#')
        && !header.contains('%')
        && (is_unknown() || is_numbered() || is_party() || header.chars().count() == 1 || is_spreadsheet_error(header))
        && header != "#"
}

/// Whether a column holds counts, sound or damaged, and not texts, shares or codes.
fn holds_counts(column: &Column) -> bool {
    let is_count = |row: &usize| match (column.figure(*row), column.text(*row)) {
        (Figure::Whole(_), text) => text == "0" || !text.starts_with('0'),
        (_, text) => is_spreadsheet_error(text),
    };
    match column.cells.len() {
        // No other row shows what the column should hold.
        1 => !column.text(0).starts_with(char::is_uppercase) && !column.text(0).contains(['%', ':']),
        rows if column.kind == Kind::Share && rows > 2 => false,
        rows => 2 * (0..rows).filter(is_count).count() >= column.filled,
    }
}

/// Whether rows have the same `value` exactly if they have the same cells in `columns`.
fn follows(table: &Table, reading: &Reading, columns: &[usize], value: fn(&Fact) -> u32) -> bool {
    let groups = Groups::by(&table.at(columns), table.rows());
    let (mut values, mut of_values) = (vec![None; groups.count()], FxHashMap::default());
    reading.facts.list.iter().all(|fact| {
        let (group, value) = (groups.of[fact.row as usize], value(fact));
        match values[group as usize].replace(value) {
            Some(known) => known == value,
            None => of_values.insert(value, group).is_none(),
        }
    })
}

impl<'t> Stated<'t> {
    fn open_columns(&self) -> impl Iterator<Item = &'t Column> {
        let file = self.table.file_column().map(|file| file.at);
        self.statement.open().filter(move |at| Some(*at) != file).map(|at| &self.table.columns[at])
    }

    fn has_options_by(&self, basis: Basis) -> bool {
        self.statement.columns(Role::Option).iter().any(|at| self.statement.basis(*at) == Some(basis))
    }

    /// The open columns that the documented format takes for candidates: counts under a name, after the places.
    pub(super) fn named_columns(&self) -> Vec<usize> {
        if self.has_options_by(Basis::Option) || !self.statement.choice().is_empty() {
            return Vec::new();
        }
        let is_place = |at: &usize| self.statement.role(*at).is_some_and(Role::is_place);
        let place = self.open_columns().last().and_then(|last| (0..last.at).rfind(is_place));
        let twice = repeated(self.table.columns.iter().map(|column| column.name.as_str()));
        let is_once = |column: &Column| !twice.contains(column.name.as_str());
        let fits =
            |column: &&Column| Some(column.at) > place && is_name(column) && is_once(column) && holds_counts(column);
        let named: Vec<&Column> = self.open_columns().filter(fits).collect();
        let is_second_text = self.table.columns.get(1).is_some_and(|column| column.kind == Kind::Text);
        let is_code = |column: &Column| {
            let others =
                || named.whole() + self.table.at(&self.statement.columns(Role::Option)).whole() - column.whole();
            match (column.numbering, column.time) {
                (false, _) => column.coded(),
                // Votes stand side by side, so a running number that words part from them names the row.
                (true, _) if column.at == 0 && self.table.rows() > 2 && is_second_text => true,
                (true, true) => column.distinct == 1,
                (true, false) => has_long_codes(column, others()),
            }
        };
        named.iter().filter(|column| !is_code(column)).map(|column| column.at).collect()
    }

    /// Whether the guesser has a say in some column. It has none if the open ones are empty or surely candidates.
    pub(super) fn has_open_columns(&self) -> bool {
        let named = self.named_columns();
        let votes = self.table.at(&[&named[..], &self.statement.columns(Role::Option)].concat());
        // Only the largest figure of a row can hold all the others.
        let first = |column: &&Column| (self.table.rows() > 0).then(|| column.number(0));
        let largest = votes.iter().filter_map(first).max();
        let is_doubtful =
            |column: &&Column| !self.is_election || (first(column) == largest && self.may_be_total(column, &votes));
        self.open_columns().any(|column| column.kind != Kind::Empty && named.binary_search(&column.at).is_err())
            || (self.table.at(&named).iter().any(is_doubtful) && !self.are_confirmed(&votes))
    }

    /// Whether a column holds the other `votes` in every row, as a sum or a number of voters would.
    fn may_be_total(&self, column: &Column, votes: &[&Column]) -> bool {
        let (rows, others) = (self.table.rows(), |row| votes.sum_in(row) - column.number(row));
        // In a single row, so does whoever has a majority.
        votes.len() > 2
            && (0..rows).all(|row| column.number(row) == others(row) || (rows > 1 && column.number(row) > others(row)))
    }

    /// Whether the stated ballots are the sum of these `votes` in every row.
    fn are_confirmed(&self, votes: &[&Column]) -> bool {
        let [valid, invalid, ballots] = [Account::Valid, Account::Invalid, Account::InBoxes]
            .map(|account| self.table.at(&self.statement.columns(Role::Account(account))));
        let (parts, whole) =
            if valid.is_empty() { ([votes, &invalid].concat(), ballots) } else { (votes.to_vec(), valid) };
        !whole.is_empty() && (0..self.table.rows()).all(|row| parts.sum_in(row) == whole.sum_in(row))
    }

    /// Whether a guess takes the rows for what they are stated to be.
    pub(super) fn has_shape_of(&self, guess: &Reading) -> bool {
        let is_wide = guess.roles.votes.is_empty() && !guess.facts.ballots;
        match self.statement.shape() {
            Some(Shape::Long) => !guess.roles.votes.is_empty(),
            Some(_) => is_wide,
            None => is_wide || self.has_open_columns(),
        }
    }

    /// The columns of the choices, votes, places and contests; `None` if columns alone do not describe the `guess`.
    pub(super) fn roles(&self, guess: Option<&Reading>) -> Option<Roles> {
        let (mut statement, table) = (self.statement.clone(), self.table);
        let is_long = guess.map_or(statement.shape() == Some(Shape::Long), |guess| !guess.roles.votes.is_empty());
        if guess.is_some_and(|guess| guess.facts.ballots || self.joins_columns(guess))
            || (guess.is_none() && !is_long && !self.is_wide())
        {
            return None;
        }
        let (choices, votes) = if is_long {
            (self.choice(guess)?, self.votes(guess))
        } else {
            self.candidates(guess).into_iter().for_each(|at| statement.propose(at, Role::Option));
            (statement.columns(Role::Option), Vec::new())
        };
        for at in &choices {
            statement.propose(*at, Role::Choice);
        }
        for at in &votes {
            statement.propose(*at, Role::Votes);
        }
        let contests = self.contests(&statement, guess)?;
        let mut places = self.places(&statement, guess);
        let was_place = |at: &usize| guess.map_or(!is_long, |guess| guess.roles.places.contains(at));
        places.retain(|at| !contests.contains(at));
        places.extend(contests.iter().copied().filter(was_place));
        places.sort_unstable();
        if places.is_empty() && !is_long && table.rows() > 1 {
            return None;
        }
        (!choices.is_empty()).then_some(Roles { choices, votes, places, contests, regions: Vec::new() })
    }

    /// Whether a guess adds up several open columns for one candidate, as those of the ways of voting.
    fn joins_columns(&self, guess: &Reading) -> bool {
        let mut columns = self.table.at(&guess.roles.choices);
        let ([contest], []) = (&guess.contests[..], &guess.roles.votes[..]) else { return false };
        columns.retain(|column| column.whole() > 0);
        let headers: FxHashSet<_> = columns.iter().map(|column| (&column.above, &column.name)).collect();
        contest.options.len() < headers.len()
            && contest.options.iter().map(|(.., votes)| u128::from(*votes)).sum::<u128>() == columns.whole()
            && self.has_open_columns()
    }

    /// Whether this is the table of an election as the manual describes it: every open column has a candidate's name.
    pub(super) fn has_only_names(&self) -> bool {
        self.is_election && self.named_columns().len() == self.open_columns().count()
    }

    /// Whether the columns with names make up the valid ballots in every row, or with the invalid ones all ballots.
    fn names_add_up(&self) -> bool {
        let (table, names) = (self.table, self.table.at(&self.named_columns()));
        let ballots: Vec<&Column> = names.iter().copied().chain(table.counting(words::Account::Invalid)).collect();
        let make = |parts: &[&Column], account| {
            table.counting(account).any(|whole| (0..table.rows()).all(|row| parts.sum_in(row) == whole.number(row)))
        };
        self.is_election
            && names.len() > 1
            && (make(&names, words::Account::Valid) || make(&ballots, words::Account::Ballots))
    }

    fn is_wide(&self) -> bool {
        (self.statement.shape() == Some(Shape::Wide)
            || self.has_only_names()
            || !self.has_open_columns()
            || self.names_add_up())
            && self.table.at(&[self.named_columns(), self.statement.columns(Role::Option)].concat()).whole() > 0
    }

    fn votes(&self, guess: Option<&Reading>) -> Vec<usize> {
        match guess.filter(|_| !self.statement.has(Role::Votes)) {
            Some(guess) => guess.roles.votes.clone(),
            None => self.statement.columns(Role::Votes),
        }
    }

    /// The columns that name the choice. An open one may add a first name, or give the name of a code.
    fn choice(&self, guess: Option<&Reading>) -> Option<Vec<usize>> {
        let stated = self.statement.choice();
        let Some(guess) = guess else { return Some(stated) };
        let guessed = &guess.roles.choices;
        let are_lists = self.statement.vote() == Vote::Lists
            && self.table.at(&stated).iter().any(|column| column.kind == Kind::Text);
        let mut open = self.table.at(guessed);
        open.retain(|column| self.statement.role(column.at).is_none());
        // A header such as `Party name` leaves room for the numbers of the lists.
        let are_numbered = open.iter().any(|column| column.kind == Kind::Figure)
            && self.table.at(&stated).iter().all(|column| norm(&column.name).ends_with(" name"));
        let adds = !open.is_empty() && (!are_lists || are_numbered);
        if adds || *guessed == stated {
            follows(self.table, guess, guessed, |fact| fact.choice).then(|| guessed.clone())
        } else {
            Some(stated)
        }
    }

    /// The open columns that hold votes. A guess leaves out one with a name only as a total, or if the ballots add up
    /// without it.
    fn candidates(&self, guess: Option<&Reading>) -> Vec<usize> {
        let mut named = self.named_columns();
        let Some(guess) = guess.filter(|_| self.has_open_columns()) else { return named };
        let options = guess.options();
        let guessed: FxHashSet<&String> = options.map(|(_, name, _)| name).collect();
        let is_counted = |column: &&Column| column.whole() == 0 || guessed.contains(&column.name);
        let counted = self
            .table
            .at(&guess.roles.choices)
            .into_iter()
            .filter(is_counted)
            .filter(|column| !Word::Notes.is(&column.name));
        let counted: Vec<&Column> =
            counted.filter(|column| matches!(self.statement.role(column.at), None | Some(Role::Option))).collect();
        // A sum is no likelier for holding in several rows with the same votes.
        let are_alike = self.table.rows() > 1 && self.table.at(&named).iter().all(|column| column.distinct == 1);
        named.retain(|at| {
            let column = &self.table.columns[*at];
            let is_misread = (column.numbering || column.kind != Kind::Figure) && guess.votes != Votes::Sum;
            self.is_election && (is_misread || are_alike)
        });
        named.extend(counted.iter().map(|column| column.at));
        named
    }

    /// Whether the law and the stated columns say which rows are decided together.
    pub(super) fn has_stated_contests(&self) -> bool {
        let (statement, table) = (self.statement, self.table);
        let areas = Groups::by(&table.at(&statement.constituency()), table.rows());
        let is_within = |region: &&Column| areas.determines(region, Tolerance::Exactly);
        match statement.vote() {
            Vote::Open => false,
            Vote::Nationwide | Vote::Question => true,
            Vote::Lists if statement.constituency().is_empty() => true,
            // Each region may number its own constituencies.
            Vote::Lists | Vote::Constituencies | Vote::Regions => {
                !statement.constituency().is_empty() && table.at(&statement.columns(Role::Region)).iter().all(is_within)
            }
        }
    }

    fn contests(&self, statement: &Statement, guess: Option<&Reading>) -> Option<Vec<usize>> {
        let (table, constituency) = (self.table, statement.constituency());
        let is_stated = |at: &usize| match (statement.role(*at), table.columns[*at].distinct > 1) {
            (Some(Role::Contest), varies) => {
                varies || constituency.is_empty() || statement.basis(*at) == Some(Basis::Option)
            }
            (Some(Role::Round), varies) => varies,
            _ => constituency.contains(at),
        };
        let mut contests = Vec::new();
        if let Some(guess) = guess {
            let (is_closed, file) = (self.has_stated_contests(), table.file_column().map(|file| file.at));
            let is_open = |at: &usize| match statement.role(*at) {
                None => Some(*at) != file || !is_closed,
                Some(Role::Time) => true,
                Some(role) => {
                    !is_closed
                        && (role.is_place() || role == Role::Party)
                        && statement.basis(*at) != Some(Basis::Option)
                }
            };
            if (!is_closed || self.has_open_columns())
                && !follows(table, guess, &guess.roles.contests, |fact| fact.contest)
            {
                return None;
            }
            contests.extend(guess.roles.contests.iter().filter(|at| is_open(at) || is_stated(at)));
        }
        let more: Vec<usize> = (0..table.columns.len()).filter(|at| is_stated(at) && !contests.contains(at)).collect();
        Some([contests, more].concat())
    }

    fn places(&self, statement: &Statement, guess: Option<&Reading>) -> Vec<usize> {
        let has_station = statement.has(Role::Station);
        let is_place = |column: &&Column| match statement.role(column.at) {
            Some(role) if role != Role::Status => role.is_place() && column.kind != Kind::Empty,
            _ if self.table.file_column().is_some_and(|file| file.at == column.at) => self.are_files_places(),
            _ => {
                let is_headed = matches!(column.header, Some(Header::Place | Header::Contest));
                guess.map_or(is_headed, |guess| guess.roles.places.contains(&column.at))
                    && (!has_station || may_split_figures(statement, column))
            }
        };
        self.table.columns.iter().filter(is_place).map(|column| column.at).collect()
    }
}

/// The only one of these `columns` without a number, if it may be the sum of the others with a slip.
pub fn unnumbered_total<'c>(columns: &[&'c Column]) -> Option<&'c Column> {
    let (parts, others): (Vec<&Column>, Vec<_>) = columns.iter().partition(|column| has_digit(&column.name));
    let [total] = others[..] else { return None };
    (parts.len() > 1 && 4 * total.whole() > 3 * parts.whole() && !is_way(&total.name) && !has(&total.name, "remote"))
        .then_some(total)
}
