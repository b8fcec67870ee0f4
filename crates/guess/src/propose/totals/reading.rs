//! A table together with its accepted reading. Everything that is shown or counted of the table derives from it.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;
use saylau_columns::cell::is_spreadsheet_error;
use saylau_draft::ask::Argument;
use saylau_draft::request::Hints;
use saylau_draft::source::roles::{Layout, Roles, TableRoles, Why};
use saylau_draft::words::choices::{account_named_by, column_of_names, has_yes, one_name_each, role};
use saylau_draft::words::wording::column_names;
use saylau_draft::words::{has_digit, header_role, heads_weight, is_all, sanitized, whole_number};
use saylau_reading::column::{Column, Columns, Figure, Groups, Kind};
use saylau_reading::facts::Fact;
use saylau_reading::forms::{Proof, Votes};
use saylau_reading::grid::{Aside, Class};
use saylau_reading::words::{self, Header, Word};
use saylau_reading::{Reading, Table};
use saylau_sheets::alike::fold;
use saylau_sheets::error::Error;
use saylau_statement::{Role, documented};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::accounts::{self, Accounts};
use super::elsewhere::Elsewhere;
use super::stations::Copied;
use crate::open::register::Register;
use crate::open::stations;
use crate::state::OpenTable;
use crate::state::columns::{self, role_of, seats_columns};

/// A catch-all option such as "Others" deserves a note if it has more than the leader's votes divided by this.
const CATCH_ALL_DIVISOR: u64 = 20;

/// A table with its accepted reading, and the account and station columns derived from that.
pub struct TableReading<'t> {
    pub open: &'t OpenTable,
    pub table: &'t Table,
    pub reading: Reading<'t>,
    pub accounts: Accounts,
    /// The names in the column of choices that are accounts.
    pub account_rows: BTreeMap<String, Account>,
    pub elsewhere: Elsewhere<'t>,
    /// The guessed accounts that are not used, because they contradict the votes nearly everywhere.
    pub mistaken: Vec<Account>,
    /// The indices of the columns that together identify a station.
    pub station: Vec<usize>,
    /// Whether the user chose this reading with `--reading`.
    pub is_chosen: bool,
    /// Whether the figures of the leader look like voters or ballots, though a name heads them.
    pub has_doubtful_leader: bool,
    /// Whether several contests have their columns in the same rows.
    pub are_side_by_side: bool,
}

impl<'t> TableReading<'t> {
    pub fn new(open: &'t OpenTable, reading: Reading<'t>, is_chosen: bool) -> Self {
        let table = &open.table;
        let accounts = accounts::find_accounts(open, &reading);
        let (named, known) = (columns::columns(&open.given, Role::Station), &reading.facts.places);
        // If station numbers are nearly unique, they do not restart per region, and the few duplicates are mistakes.
        let alone = known
            .station()
            .filter(|_| named.is_empty() && known.columns.len() > 1)
            .map(|at| vec![known.columns[at].at]);
        let station = alone.unwrap_or_else(|| stations::station(table, &reading.roles.places, &named));
        let mut account_rows = accounts::among_choices(&reading);
        for (label, line) in account_rows.iter_mut().filter(|(_, line)| **line == Account::NotCounted) {
            if open.applied.has_met(&Argument::invalid(label)) {
                *line = Account::Invalid;
            }
        }
        let mut taken = Self {
            open,
            table,
            reading,
            accounts,
            account_rows,
            elsewhere: Elsewhere::default(),
            mistaken: Vec::new(),
            station,
            is_chosen,
            has_doubtful_leader: false,
            are_side_by_side: false,
        };
        taken.are_side_by_side = taken.is_wide() && accounts::are_side_by_side(&taken.reading);
        taken.pick_ballots();
        taken.take_sum_of_votes_as_valid();
        taken.withdraw_mistaken_accounts();
        taken
    }

    /// Whether all these tables are in one file.
    pub fn share_file(all: &[Self]) -> bool {
        all.iter().all(|taken| taken.open.files[0].path == all[0].open.files[0].path)
    }

    /// A column that was guessed to hold the ballots has only the valid ones, if it equals the votes beside blank or
    /// overvoted ballots.
    fn take_sum_of_votes_as_valid(&mut self) {
        let has =
            |account| self.accounts.contains_key(&account) || self.account_rows.values().any(|own| *own == account);
        let lacks_parts = !(has(Account::Blank) || has(Account::Overvoted));
        let is_guessed = has(Account::InBoxes) && !self.is_stated(Account::InBoxes);
        if !is_guessed || lacks_parts || has(Account::Invalid) || has(Account::Valid) {
            return;
        }
        let mut stations = Copied::of_table(self).into_iter().flat_map(|contest| contest.stations);
        if stations.all(|(_, count)| count.account(Account::InBoxes) == count.votes_cast().ok())
            && let Some(columns) = self.accounts.remove(&Account::InBoxes)
        {
            self.accounts.insert(Account::Valid, columns);
        }
    }

    /// Whether an option or a documented header says where an account stands.
    pub(super) fn is_stated(&self, account: Account) -> bool {
        let is_stated = |at: &usize| {
            role_of(&self.open.given, *at).or_else(|| documented(&self.table.columns[*at].name))
                == Some(Role::Account(account))
        };
        self.accounts.get(&account).is_some_and(|columns| columns.iter().any(is_stated))
    }

    /// Withdraws the guess at accounts that count something else. Not if there are more votes than ballots: then either
    /// a column is not a candidate, or each voter has several votes.
    fn withdraw_mistaken_accounts(&mut self) {
        let mut accounts = self.accounts.keys().chain(self.account_rows.values());
        if accounts.all(|account| *account == Account::Invalid || self.is_stated(*account))
            || self.votes_per_ballot().is_some()
        {
            return;
        }
        let contests = Copied::of_table(self);
        let stations =
            contests.iter().flat_map(|contest| contest.stations.iter().map(|(_, count)| (count, contest.votes_each)));
        let mistaken = accounts::misidentified(&stations.collect::<Vec<_>>());
        if !mistaken.iter().any(|account| self.is_stated(*account)) {
            self.accounts.retain(|account, _| !mistaken.contains(account));
            self.account_rows.retain(|_, account| !mistaken.contains(account));
            self.mistaken = mistaken;
        }
    }

    /// The 1-based position of the constituency column, if the reading adds the constituencies up.
    pub fn district(&self) -> Option<usize> {
        self.reading
            .roles
            .places
            .iter()
            .find(|at| self.table.columns[**at].header == Some(Header::Contest))
            .map(|at| at + 1)
    }

    /// The rows of the table that are totals of other rows.
    pub fn total_rows(&self) -> impl Iterator<Item = usize> {
        let totals = self.reading.classes.iter().filter(|(_, class)| *class == Class::Total);
        totals.filter_map(|(line, _)| self.table.lines.binary_search(line).ok())
    }

    /// Whether each row is a place, with a column for each choice.
    pub fn is_wide(&self) -> bool {
        self.reading.roles.votes.is_empty() && !self.reading.facts.ballots
    }

    /// Whether each of several rows puts all its votes under one choice, as the holder of shares does. Its other cells
    /// are empty for that reason.
    pub(crate) fn has_block_votes(&self) -> bool {
        let (figures, mut seen) = (&self.reading.facts.list, BTreeSet::new());
        self.is_wide()
            && figures.len() > self.reading.roles.choices.len()
            && figures.iter().all(|figure| seen.insert((figure.row, figure.contest)))
    }

    /// Whether each row is a motion, with a column for each answer.
    pub fn lists_motions(&self) -> bool {
        let roles = &self.reading.roles;
        self.is_wide()
            && !roles.contests.is_empty()
            && self.reading.facts.contests.len() == self.table.rows()
            && !self.table.has_stations()
            && has_yes(self.table.at(&roles.choices).iter().map(|column| column.name.as_str()))
    }

    /// The index of the region column. A column that is empty in a row with votes is not chosen, since that row would
    /// be lost.
    pub(crate) fn region(&self) -> Option<usize> {
        let roles = &self.reading.roles;
        let is_headed = |at: &&usize| {
            let column = &self.table.columns[**at];
            role_of(&self.open.given, **at).is_none_or(|role| role == Role::Station || role == Role::Contest)
                && header_role(&column.name) == Some(Role::Region)
                && ((0..column.cells.len()).all(|row| column.name_code(row) > 0)
                    || self.reading.facts.list.iter().all(|fact| column.name_code(fact.row as usize) > 0))
        };
        let headed = || roles.places.iter().chain(&roles.contests).chain(&roles.regions).find(is_headed).copied();
        columns::columns(&self.open.given, Role::Region).pop().or_else(headed)
    }

    pub fn roles(&self) -> Roles {
        let region = self.region();
        let side_by_side = self
            .contests()
            .filter(|_| self.reading.roles.contests.is_empty())
            .flat_map(|contest| self.accounts_of(contest));
        let accounts: Vec<_> = self.accounts.clone().into_iter().chain(side_by_side).collect();
        let seats = seats_columns(&self.open.given);
        let role = |column: &Column| {
            let guessed = self.inferred_role(column, region, &accounts);
            let stated = self.open.statement.as_ref().and_then(|statement| statement.stated(column.at));
            let guessed = if stated == Some(guessed.0) { (guessed.0, Why::Header) } else { guessed };
            if seats.contains(&column.at) {
                return (Role::Seats, Why::Person);
            }
            role_of(&self.open.given, column.at)
                .map_or(guessed, |role| (if role.account().is_some() { guessed.0 } else { role }, Why::Person))
        };
        let layout = match self.is_wide() {
            _ if self.reading.facts.ballots => Layout::Choice,
            true if self.table.turned => Layout::Columns,
            true => Layout::Wide,
            false => Layout::Long,
        };
        let station = self.station.iter().map(|at| at + 1).collect();
        Roles { layout, columns: self.table.columns.iter().map(role).collect(), station }
    }

    fn inferred_role(&self, column: &Column, region: Option<usize>, accounts: &[(Account, Vec<usize>)]) -> (Role, Why) {
        let (at, roles) = (column.at, &self.reading.roles);
        let why = if column.header.is_some() || column.account.is_some() { Why::Header } else { Why::Values };
        let accounts = accounts.iter().filter(|(_, columns)| columns.contains(&at));
        if let Some((account, columns)) = accounts.min_by_key(|(_, columns)| columns.len()) {
            let is_named =
                column.account.is_some() || matches!(header_role(&column.name), Some(Role::Account(_) | Role::Part(_)));
            let role = if columns.len() > 1 { Role::Part(*account) } else { Role::Account(*account) };
            return (role, if is_named { Why::Header } else { Why::Relation });
        }
        let role = match () {
            () if roles.choices.contains(&at) && self.is_wide() => {
                return (Role::Option, if self.reading.proof == Proof::Sums { Why::Relation } else { Why::Place });
            }
            () if roles.choices.contains(&at) => Role::Choice,
            () if roles.votes.contains(&at) => Role::Votes,
            () if roles.contests.contains(&at) && words::is_constituency(&column.name) => Role::Constituency,
            () if roles.contests.contains(&at) || roles.regions.contains(&at) => Role::Contest,
            () if region == Some(at) => Role::Region,
            () if self.station.last() == Some(&at) => Role::Station,
            () if roles.places.contains(&at) => Role::Place,
            () if self.table.versions == Some(at) => Role::Version,
            () if column.kind == Kind::Empty => Role::Empty,
            () if column.header == Some(Header::Party) && !roles.votes.is_empty() => Role::Party,
            () => Role::Beside,
        };
        (role, why)
    }

    pub fn table_roles(&self) -> TableRoles {
        let totals = self.reading.classes.iter().filter(|(_, class)| *class == Class::Total);
        TableRoles { file: self.open.key(), roles: self.roles(), totals: totals.map(|(line, _)| *line).collect() }
    }

    /// The line numbers and classes of the malformed rows, which are not counted.
    pub fn set_aside(&self) -> Vec<(u64, Class)> {
        let classes = self.reading.classes.iter().chain(&self.table.others);
        let mut aside: BTreeMap<u64, Class> =
            classes.filter(|(_, class)| matches!(class, Class::SetAside(_))).copied().collect();
        for column in self.accounts.values().flat_map(|columns| self.table.at(columns)) {
            for row in (0..self.table.rows()).filter(|row| is_damaged(column, *row)) {
                aside.entry(self.table.lines[row]).or_insert(Class::SetAside(Aside::NoNumber(column.at)));
            }
        }
        aside.into_iter().collect()
    }

    /// The numbers in the first column, if the rows are ballots and each has its own.
    fn ballot_numbers(&self) -> Option<BTreeSet<u64>> {
        let (first, facts) = (&self.table.columns[0], &self.reading.facts);
        let rows = (facts.ballots && first.kind == Kind::Figure).then_some(&facts.list)?;
        let numbers: BTreeSet<u64> = rows.iter().map(|fact| first.number(fact.row as usize)).collect();
        (numbers.len() == rows.len()).then_some(numbers)
    }

    /// Whether both tables state their stations, or else their constituencies or the numbers of their ballots, and have
    /// none in common.
    pub fn is_apart_from(&self, other: &TableReading) -> bool {
        let labels = |taken: &TableReading, role: Role| {
            let column = &taken.table.columns[taken.open.statement.as_ref()?.columns(role).pop()?];
            let rows = taken.reading.facts.list.iter().map(|fact| column.name_of(fact.row as usize));
            let labels: BTreeSet<String> = rows.collect::<BTreeSet<_>>().into_iter().map(fold).collect();
            Some(labels).filter(|labels| role != Role::Station || labels.iter().any(|label| has_digit(label)))
        };
        let are_other_ballots =
            self.ballot_numbers().zip(other.ballot_numbers()).is_some_and(|(own, others)| own.is_disjoint(&others));
        are_other_ballots
            || [Role::Station, Role::Constituency, Role::Region].into_iter().any(|role| {
                let has_stations = |taken: &TableReading| labels(taken, Role::Station).is_some();
                has_stations(self) == has_stations(other)
                    && labels(self, role).zip(labels(other, role)).is_some_and(|(own, others)| own.is_disjoint(&others))
            })
    }

    /// The accounts of one contest. Of several side by side, each has the invalid ballots under its own heading, and
    /// questions share the voters and the only column of invalid ballots.
    pub(crate) fn accounts_of(&self, contest: &saylau_reading::Contest) -> Accounts {
        let mut accounts = self.accounts.clone();
        let is_shared = |own: &Column| {
            let mut others = self.table.columns.iter().filter(|other| other.at != own.at);
            // On one ballot paper, all questions have as many answers.
            let answers = |question: &saylau_reading::Contest| {
                self.table
                    .columns
                    .iter()
                    .filter(|column| column.above == question.title && column.kind == Kind::Figure)
                    .map(Column::whole)
                    .sum::<u128>()
            };
            others.all(|other| account_named_by(&other.name, other.account) != Some(Account::Invalid))
                && self.contests().all(|other| answers(other) == answers(contest) && answers(other) > 0)
        };
        for column in self.table.columns.iter().filter(|column| {
            self.are_side_by_side && column.kind == Kind::Figure && !self.reading.roles.choices.contains(&column.at)
        }) {
            let is_question = || contest.options.iter().all(|(_, name, _)| words::is_answer(name));
            let account = match account_named_by(&column.name, column.account) {
                _ if column.above == contest.title
                    && is_question()
                    && accounts::has_abstentions(self.table, column, contest) =>
                {
                    Account::Blank
                }
                Some(Account::Invalid) if column.above == contest.title => Account::Invalid,
                Some(Account::Invalid) if column.above.is_empty() && is_question() && is_shared(column) => {
                    Account::Invalid
                }
                Some(Account::OnList) if column.above.is_empty() && is_question() => Account::OnList,
                _ => continue,
            };
            accounts.entry(account).or_insert_with(|| vec![column.at]);
        }
        // Abstentions are blank ballots, which count among the invalid ones.
        if let Some(blank) =
            accounts.get(&Account::Blank).filter(|_| !self.accounts.contains_key(&Account::Blank)).cloned()
        {
            accounts.entry(Account::Invalid).or_default().extend(blank);
        }
        accounts
    }

    /// The name beside each choice, if these are numbers that have one each: `1, Labour`.
    pub(crate) fn names_of_numbers(&self) -> BTreeMap<String, String> {
        let numbers: BTreeSet<&str> = self
            .contests()
            .flat_map(|contest| &contest.options)
            .map(|(_, name, _)| name.as_str())
            .filter(|name| role(name).is_none())
            .collect();
        let (&[at], true) = (&self.reading.roles.choices[..], numbers.iter().all(|name| whole_number(name).is_some()))
        else {
            return BTreeMap::new();
        };
        let pairs = |names: &'t Column| {
            (0..self.table.rows()).map(move |row| (self.table.columns[at].name_of(row), names.name_of(row)))
        };
        let columns = column_of_names(self.table.columns.iter().map(|column| column.name.as_str()), at)
            .map(|at| &self.table.columns[at]);
        columns
            .map(pairs)
            .and_then(|pairs| one_name_each(pairs.filter(|(number, _)| numbers.contains(number))))
            .unwrap_or_default()
    }

    /// Whether every station belongs to exactly one contest.
    pub(crate) fn shares_no_station(&self) -> bool {
        let facts = &self.reading.facts;
        if facts.contests.len() < 2 {
            return true;
        }
        let stations = Groups::by(&self.table.at(&self.station), self.table.rows());
        let mut contests = vec![None; stations.count()];
        let is_own = |fact: &Fact| {
            *contests[stations.of[fact.row as usize] as usize].get_or_insert(fact.contest) == fact.contest
        };
        facts.list.iter().all(is_own)
    }

    /// Whether a column or a row has the ballots in the boxes.
    pub fn has_boxes(&self) -> bool {
        self.accounts.keys().chain(self.account_rows.values()).any(|account| *account == Account::InBoxes)
    }

    /// Whether invalid or blank ballots are counted.
    pub fn has_invalid(&self) -> bool {
        let columns = self.contests().take(1).flat_map(|contest| self.accounts_of(contest).into_keys());
        columns.chain(self.account_rows.values().copied()).any(|one| matches!(one, Account::Invalid | Account::Blank))
    }

    /// Whether some station or contest has not reported its figures yet.
    pub(crate) fn has_unreported(&self) -> bool {
        !self.reading.unreported(self.table).is_empty()
    }

    /// The contests that have at least one option.
    pub fn contests(&self) -> impl Iterator<Item = &saylau_reading::Contest> {
        self.reading.contests.iter().filter(|contest| !contest.options.is_empty())
    }

    /// The assumptions to state with the result: which columns hold the votes and the names, and anything else to
    /// check.
    pub fn assumed(&self) -> Vec<Message> {
        let roles = &self.reading.roles;
        let headed =
            |columns: &[usize]| column_names(columns.iter().map(|at| (at + 1, self.table.columns[*at].name.as_str())));
        let (votes, names) = (headed(&roles.votes), headed(&roles.choices));
        let is_said =
            |at: &usize| role_of(&self.open.given, *at).or_else(|| self.open.statement.as_ref()?.stated(*at)).is_some();
        let first = if self.is_chosen || roles.choices.iter().chain(&roles.votes).all(is_said) {
            None
        } else if self.reading.facts.ballots {
            Some(say!("each row is a ballot, and {names} says what was chosen"))
        } else if !roles.votes.is_empty() {
            Some(say!("the votes are in {votes}, and the names in {names}"))
        } else if self.lists_motions() {
            Some(say!("each motion is a vote of its own, with its votes under {names}"))
        } else if let [first, .., last] = roles.choices[..] {
            let (first, last, columns) = (headed(&[first]), headed(&[last]), roles.choices.len());
            Some(say!("each row is a place, and the {columns} columns from {first} to {last} hold the votes"))
        } else {
            Some(say!("each row is a place, and all votes are for {names}"))
        };
        let notes = self.reading.notes.iter().map(sanitized);
        first
            .into_iter()
            .chain(notes)
            .chain(self.unchecked_row_note())
            .chain(self.blank_ballots_note())
            .chain(self.unchecked_warning())
            .collect()
    }

    pub fn unchecked_warning(&self) -> Option<Message> {
        (!self.mistaken.is_empty()).then(|| accounts::unchecked_warning(&self.mistaken))
    }

    /// The note that blank ballots were added to the invalid ones, if no total of ballots confirms that.
    fn blank_ballots_note(&self) -> Option<Message> {
        let (invalid, blank) = (self.accounts.get(&Account::Invalid)?, self.accounts.get(&Account::Blank)?);
        let is_said = !self.open.is_unassigned(*blank.first()?);
        (!is_said
            && !is_all(&self.table.columns[*blank.first()?].name, "abstains")
            && invalid.contains(blank.first()?)
            && !self.accounts.contains_key(&Account::InBoxes)
            && !accounts::adds_up(self.table, &self.reading, &self.accounts))
        .then(|| say!("the blank ballots are too many to be among the invalid ones, and are added to them"))
    }

    /// The placeholders in account columns, each with the row and column where it first occurs.
    pub(crate) fn account_gaps(&self) -> BTreeMap<&str, (usize, &Column)> {
        let mut gaps = BTreeMap::new();
        for column in self.accounts.values().flat_map(|columns| self.table.at(columns)) {
            let is_gap = |row: &usize| {
                column.cells[*row] > 0 && column.figure(*row) == Figure::Nothing && !is_damaged(column, *row)
            };
            for row in (0..self.table.rows()).filter(is_gap) {
                gaps.entry(column.text(row)).or_insert((row, column));
            }
        }
        gaps
    }

    /// The note on the first placeholder in an account column. Such a cell disables only that one check of its
    /// row.
    fn unchecked_row_note(&self) -> Option<Message> {
        let (cell, (row, column)) = self.account_gaps().into_iter().min_by_key(|(_, (row, _))| *row)?;
        let (_, line) = self.table.place(self.table.lines[row]);
        Some(sanitized(&say!(
            "“{}” has “{cell}” in line {line}; rows without this figure are not checked against it",
            column.name
        )))
    }

    /// The number of votes per ballot, rounded up, if most rows have more votes than ballots.
    pub(crate) fn votes_per_ballot(&self) -> Option<u128> {
        let of = |account| self.accounts.get(&account).map(|columns| self.table.at(columns));
        let (votes, invalid) =
            (self.table.at(&self.reading.roles.choices), of(Account::Invalid).filter(|_| of(Account::Valid).is_none()));
        let (ballots, invalid) = (
            of(Account::Valid).or_else(|| of(Account::InBoxes)).filter(|_| self.is_wide())?,
            invalid.unwrap_or_default(),
        );
        // Require most rows: a single wrong figure does not mean that voters have several votes.
        let more = (0..self.table.rows())
            .filter(|row| votes.sum_in(*row).saturating_add(invalid.sum_in(*row)) > ballots.sum_in(*row));
        let valid =
            ballots.whole().checked_sub(invalid.whole()).filter(|valid| *valid > 0 && votes.whole() > *valid)?;
        (2 * more.count() > self.table.rows()).then(|| votes.whole().div_ceil(valid))
    }

    /// The note on a sizeable catch-all option such as "Others", which a rule would treat as one candidate.
    pub fn catch_all_note(&self, hints: &Hints) -> Option<Message> {
        let (_, name, _) = self.contests().find_map(|contest| {
            let most = contest.options.iter().map(|(.., votes)| *votes).max()?;
            contest.options.iter().find(|(_, name, votes)| {
                *votes > most / CATCH_ALL_DIVISOR && Word::Rest.is(name) && !hints.is_others(name)
            })
        })?;
        Some(sanitized(&say!("“{name}” is treated as one candidate or list, and can win seats")))
    }

    /// The 1-based positions of the other columns of a wide table that are known to hold no votes: the user or a header
    /// says so, they number places, or the choices add up to the stated total without them.
    pub(crate) fn non_vote_columns(&self) -> Vec<usize> {
        let roles = &self.reading.roles;
        let used = || [&roles.choices, &self.station, &roles.contests].into_iter().chain(self.accounts.values());
        let is_known = |column: &&Column| {
            role_of(&self.open.given, column.at) == Some(Role::Beside)
                || (column.kind == Kind::Figure
                    && (self.reading.votes == Votes::Sum
                        || column.account.is_some()
                        || (self.is_chosen && heads_weight(&column.name))
                        || (!self.mistaken.is_empty() && header_role(&column.name).is_some())
                        || (self.open.statement.is_some() && column.coded())
                        || roles.places.contains(&column.at)))
        };
        let others =
            self.table.columns.iter().filter(|column| self.is_wide() && used().all(|used| !used.contains(&column.at)));
        others.filter(is_known).map(|column| column.at + 1).collect()
    }

    /// Fails if the same file was given under two names, since its votes would count twice. Skipped if stations are
    /// named only by their files: two small stations may have identical figures.
    pub fn ensure_no_duplicate_file(open: &OpenTable, reading: &Reading) -> Result<(), Error> {
        let (places, file) = (&reading.facts.places.columns, open.table.file_column().map(|file| file.at));
        if !places.is_empty() && places.iter().all(|column| Some(column.at) == file) {
            return Ok(());
        }
        let mut seen: BTreeMap<&str, &str> = BTreeMap::new();
        for (digest, name) in open.files.iter().filter_map(|file| Some((file.digest.as_ref()?, &file.name))) {
            let first = *seen.entry(&digest.sha256).or_insert(name);
            if first != name {
                return Err(Error::held_twice(name, first));
            }
        }
        Ok(())
    }
}

/// Whether a cell that should hold a figure has neither one nor a placeholder such as `n/a`.
#[inline]
pub fn is_damaged(column: &Column, row: usize) -> bool {
    match column.figure(row) {
        Figure::Whole(_) => false,
        Figure::Nothing => is_spreadsheet_error(column.text(row)),
        Figure::Odd => true,
    }
}

impl Register {
    /// The note for results that cover fewer stations than a register without constituencies. The count cannot tell
    /// where the other stations belong, so it does not report them as missing.
    pub fn missing_stations_note(&self, results: &TableReading) -> Option<Message> {
        let counted = Groups::by(&results.table.at(&results.station), results.table.rows()).count();
        let stations = self.stations;
        (self.constituency.is_none() && counted < stations && results.contests().count() > 1 && results.shares_no_station())
            .then(|| say!("only {counted} of the register's {stations} stations {counted|has|have} figures; the others are of other constituencies"))
    }
}

/// The set of (contest, choice) index pairs: who stands in which contest.
pub fn standing(reading: &Reading) -> FxHashSet<(u32, u32)> {
    let contests = reading.contests.iter();
    contests.flat_map(|contest| contest.options.iter().map(|(choice, ..)| (contest.number, *choice))).collect()
}

/// The name of a table among several, used to name its contests: its sheet or its files.
pub fn label(taken: &TableReading) -> String {
    match (taken.open.files[0].sheet(), &taken.open.files[..]) {
        (Some(sheet), [_]) => sheet.to_owned(),
        (_, [first, .., last]) => format!("{} … {}", first.name, last.name),
        (_, files) => files[0].name.clone(),
    }
}
