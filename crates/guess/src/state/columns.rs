//! Applies the user's `--column` options to a table. A column gets the role that it is given, or the command fails and
//! says why.

use saylau_draft::ask::{Argument, Check, DraftError};
use saylau_draft::request::{ColumnOption, DraftChoices, RowFilter};
use saylau_draft::words::{is_address, quoted_names};
use saylau_reading::column::{Column, Figure, Kind};
use saylau_reading::hints::{ColumnHints, Is};
use saylau_reading::words::{self, Header};
use saylau_reading::{Reading, Table};
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::OpenTable;
use super::headers::{holds_remarks, roles_from_headers};

/// One `--column` option, resolved to the columns of a table.
#[derive(Clone)]
pub struct AssignedRole {
    /// The option's value as it was typed.
    text: String,
    pub role: Role,
    /// The zero-based column indices.
    pub columns: Vec<usize>,
}

impl AssignedRole {
    /// Builds the equivalent of a `--column` option for zero-based `columns`, on behalf of another option.
    pub fn new(role: Role, columns: Vec<usize>) -> Self {
        let positions: Vec<String> = columns.iter().map(|at| (at + 1).to_string()).collect();
        Self { text: format!("{}={}", role.option(), positions.join(",")), role, columns }
    }

    pub(crate) fn refused(&self, why: Message) -> DraftError {
        DraftError::ask(Check::UnusableInput, format!("`--column {}`", self.text), why, [])
    }
}

/// The role that the user gave to `column`, if any. Of several roles, `Station` has the lowest priority.
pub fn role_of(given: &[AssignedRole], column: usize) -> Option<Role> {
    let roles = given.iter().filter(|given| given.columns.contains(&column)).map(|given| given.role);
    roles.max_by_key(|role| (matches!(role, Role::Contest | Role::Constituency), *role != Role::Station))
}

/// The indices of the columns with the seats of each constituency.
pub(crate) fn seats_columns(given: &[AssignedRole]) -> Vec<usize> {
    let names_seats = |given: &&AssignedRole| ColumnOption::parse(&given.text).is_ok_and(|told| told.names_seats);
    given.iter().filter(names_seats).flat_map(|given| given.columns.iter().copied()).collect()
}

/// The indices of the columns to which the user gave `role`.
pub fn columns(given: &[AssignedRole], role: Role) -> Vec<usize> {
    given.iter().filter(|given| given.role == role).flat_map(|given| given.columns.iter().copied()).collect()
}

/// Parses `ROLE=COLUMNS` and resolves the columns against `names`, which has each column's name and full header.
pub fn parse(text: &str, names: &[[&str; 2]]) -> Result<AssignedRole, DraftError> {
    let told = ColumnOption::parse(text)?;
    Ok(AssignedRole { text: text.to_owned(), role: told.role, columns: told.find(names)? })
}

/// Resolves and validates all `--column` options for a table. If a column gets two roles the later wins, except that a
/// station column may also be another kind of place.
pub(crate) fn resolve(table: &Table, choices: &DraftChoices) -> Result<Vec<AssignedRole>, DraftError> {
    let whole: Vec<String> = table.columns.iter().map(|column| format!("{} / {}", column.above, column.name)).collect();
    let names: Vec<[&str; 2]> = (table.columns.iter().zip(&whole))
        .map(|(column, whole)| [column.name.as_str(), whole.trim_start_matches(" / ")])
        .collect();
    let is_place =
        |role: Role| matches!(role, Role::Station | Role::Region | Role::Place | Role::Constituency | Role::Contest);
    let mut all: Vec<AssignedRole> = Vec::new();
    for text in &choices.columns {
        let mut given = parse(text, &names)?;
        // A single text column given as `option` names the choice of each row; it holds no votes.
        if given.role == Role::Option && matches!(given.columns[..], [only] if table.columns[only].kind == Kind::Text) {
            given.role = Role::Choice;
        }
        let shares =
            |earlier: Role| is_place(earlier) && is_place(given.role) && [earlier, given.role].contains(&Role::Station);
        for earlier in all.iter_mut().filter(|earlier| !shares(earlier.role)) {
            earlier.columns.retain(|column| !given.columns.contains(column));
        }
        all.push(given);
    }
    all.retain(|given| !given.columns.is_empty());
    all.iter().try_for_each(|given| validate(given, &all, table))?;
    Ok(all)
}

/// Whether the options allow a table to be `turned`. Whoever names the columns of the choices and of their votes means
/// those of the file, unless the latter is a row that is labelled as votes.
pub(super) fn may_turn(turned: &Table, choices: &DraftChoices) -> bool {
    let are_votes = |given: Vec<AssignedRole>| {
        turned.at(&columns(&given, Role::Votes)).iter().all(|column| column.header == Some(Header::Votes))
    };
    !(choices.tells(&[Role::Choice]) && choices.tells(&[Role::Votes])) || resolve(turned, choices).is_ok_and(are_votes)
}

/// Fails if a role conflicts with the cells of its columns or with the roles of other columns.
fn validate(given: &AssignedRole, all: &[AssignedRole], table: &Table) -> Result<(), DraftError> {
    let counts = matches!(given.role, Role::Votes | Role::Option | Role::Account(_));
    for column in table.at(&given.columns) {
        let position = column.at + 1;
        match column.kind {
            // A candidate may have no votes yet.
            Kind::Empty if !matches!(given.role, Role::Option | Role::Beside) => {
                return Err(given.refused(say!("column {position} is empty")));
            }
            Kind::Text | Kind::Share if counts => {
                let row = (0..table.rows()).find(|row| column.figure(*row) == Figure::Odd).unwrap_or(0);
                let (example, (_, line)) = (visible(column.text(row)), table.place(table.lines[row]));
                return Err(given.refused(say!(
                    "column {position} does not hold whole numbers, but cells such as “{example}” in line {line}"
                )));
            }
            _ => {}
        }
    }
    if given.role == Role::Option && all.iter().any(|other| matches!(other.role, Role::Choice | Role::Votes)) {
        return Err(given.refused(say!(
            "either each choice has a column (option), or each row names its choice (choice and votes); give one of the two"
        )));
    }
    if matches!(given.role, Role::Version | Role::Region) && columns(all, given.role).len() > 1 {
        return Err(given.refused(say!("only one column can have this role")));
    }
    Ok(())
}

/// Finishes a table by applying the roles from `--column` and from known headers, first the `documented` ones.
/// `filtered` lists the columns that
/// `--only` or `--skip` used.
/// The columns of remarks are emptied in the table, and returned beside it.
pub(crate) fn apply_roles(
    mut table: Table,
    given: &mut [AssignedRole],
    documented: Vec<(usize, Is)>,
    filtered: &[usize],
    choices: &DraftChoices,
) -> Result<(Table, Vec<Column>), DraftError> {
    if let Some(versions) = given.iter().find(|given| given.role == Role::Version) {
        table = table.latest(versions.columns[0]).ok_or_else(|| {
            versions.refused(say!("its cells do not show which version is the latest; they have to be numbers, days, or words such as “provisional” and “final”"))
        })?;
    }
    // Presidential, party-list and referendum votes are summed over all constituencies.
    let is = |role: Role| hint(if role == Role::Constituency && !choices.splits() { Role::Place } else { role });
    // A column with the senders' e-mail addresses is not a place, and must not appear in a result.
    let of_senders = |at: usize| {
        let texts = &table.columns[at].texts;
        (2 * texts.iter().filter(|text| is_address(text)).count() >= texts.len().max(2)).then_some(Role::Beside)
    };
    let columns = (0..table.columns.len())
        .filter_map(|at| Some((at, is(role_of(given, at).or_else(|| of_senders(at))?))))
        .chain(documented)
        .collect();
    let table = finished(table, ColumnHints { columns, votes_each: choices.votes_each }, given);
    let is_constituency = |at: &usize| {
        let column = &table.columns[*at];
        column.header == Some(Header::Contest) && words::is_constituency(&column.name) && role_of(given, *at).is_none()
    };
    let together = (0..table.columns.len()).filter(|_| !choices.splits()).filter(is_constituency);
    let together = together.map(|at| (at, is(Role::Constituency)));
    let headed = together.chain(roles_from_headers(&table, filtered, choices)).collect();
    let remarks = table.columns.iter().filter(|column| holds_remarks(column)).cloned().collect();
    Ok((with_roles(table, headed), remarks))
}

/// Finishes a table. Candidates who stand side by side get a row each, unless their columns have a stated role. The
/// `hints` and the `given` roles move with the other columns.
fn finished(mut table: Table, mut hints: ColumnHints, given: &mut [AssignedRole]) -> Table {
    let has_options = hints.columns.iter().any(|(_, is)| *is == Is::Option);
    let is_open = !(hints.columns.is_empty()
        || has_options
        || given.iter().any(|given| matches!(given.role, Role::Choice | Role::Votes)));
    let has_given = |shared: &Vec<usize>| given.iter().flat_map(|given| &given.columns).all(|at| shared.contains(at));
    let Some(shared) = is_open.then(|| table.shared_columns()).flatten().filter(has_given) else {
        return table.finished(hints);
    };
    let moved = |at: &usize| shared.iter().position(|own| own == at);
    for given in given {
        given.columns = given.columns.iter().filter_map(moved).collect();
    }
    let roles = hints.columns.drain(..).filter_map(|(at, is)| Some((moved(&at)?, is))).collect();
    with_roles(table.finished(hints), roles)
}

/// Adds role hints for further columns to a table.
pub(crate) fn with_roles(table: Table, roles: Vec<(usize, Is)>) -> Table {
    if roles.is_empty() {
        return table;
    }
    let told = ColumnHints { columns: [table.told.columns.clone(), roles].concat(), ..table.told };
    table.told(told)
}

/// Fails if `reading` does not use each column in the role that the user gave it.
pub(crate) fn ensure_obeyed(all: &[AssignedRole], table: &Table, reading: &Reading) -> Result<(), DraftError> {
    let (roles, are_ballots) = (&reading.roles, reading.facts.ballots);
    let is_wide = roles.votes.is_empty() && !are_ballots;
    let has_role = |given: &AssignedRole, at: &usize| match given.role {
        Role::Option => is_wide && roles.choices.contains(at),
        Role::Choice => !is_wide && roles.choices.contains(at),
        Role::Votes => roles.votes.contains(at),
        Role::Ballot => are_ballots,
        Role::Party => !is_wide && !are_ballots,
        Role::Account(_) => !are_ballots && !roles.choices.contains(at) && !roles.votes.contains(at),
        Role::Beside | Role::Version | Role::Status | Role::Time => true,
        Role::Voter | Role::Weight | Role::Round | Role::Rank | Role::Preference | Role::Score => false,
        _ if table.told.columns.contains(&(*at, Is::Header(Header::Contest))) => roles.contests.contains(at),
        _ => roles.places.contains(at) && !roles.contests.contains(at),
    };
    let Some(given) = all.iter().find(|given| !given.columns.iter().all(|at| has_role(given, at))) else {
        return Ok(());
    };
    let rows = match (are_ballots, is_wide) {
        (true, _) => say!("each row is read as a ballot"),
        (_, true) => say!("each row is read as a place with a column for each choice"),
        _ => say!("each row is read as the votes of one choice"),
    };
    Err(given.refused(say!(
        "{rows}, and there a column cannot have this role; if the rows are something else, add --column choice=… --column votes=…, or --column option=…"
    )))
}

/// A role as the guesser knows it.
pub(crate) fn hint(role: Role) -> Is {
    match role {
        Role::Station | Role::Region | Role::Place => Is::Header(Header::Place),
        Role::Constituency | Role::Contest => Is::Header(Header::Contest),
        Role::Choice => Is::Header(Header::Choice),
        Role::Party => Is::Header(Header::Party),
        Role::Votes => Is::Header(Header::Votes),
        Role::Ballot => Is::Header(Header::Ballot),
        Role::Option => Is::Option,
        Role::Account(Account::OnList) => Is::Account(words::Account::Electors),
        Role::Account(Account::InBoxes) => Is::Account(words::Account::Ballots),
        Role::Account(Account::Invalid | Account::Blank | Account::Overvoted) => Is::Account(words::Account::Invalid),
        Role::Account(Account::Valid) => Is::Account(words::Account::Valid),
        Role::Account(_) => Is::Account(words::Account::Part),
        _ => Is::Nothing,
    }
}

/// The position of the zero-based column `at` as `--column` takes it: `N`, or `N-N` if some header is that number.
pub fn position(open: &OpenTable, at: usize) -> String {
    let position = (at + 1).to_string();
    if open.headers.contains(&position) { format!("{position}-{position}") } else { position }
}

/// How to name a column in `--column`: by its header if that is unique and needs no shell quoting, else by its
/// position.
pub fn column_word(open: &OpenTable, at: usize) -> String {
    let header = &open.headers[at];
    let is_word = header.starts_with(char::is_alphabetic)
        && header.chars().all(|letter| letter.is_alphanumeric() || letter == '_');
    if is_word && open.headers.iter().filter(|other| *other == header).count() == 1 {
        header.clone()
    } else {
        position(open, at)
    }
}

impl OpenTable {
    /// Whether no `--column` gives the column `at` a role.
    pub fn is_unassigned(&self, at: usize) -> bool {
        role_of(&self.given, at).is_none()
    }

    /// The option that gives the column `at` this `role`.
    pub fn column_option(&self, role: &str, at: usize) -> Argument {
        Argument::column(role, column_word(self, at))
    }

    /// The option that leaves out the rows with this `cell` in the column `at`.
    pub fn skip_option(&self, at: usize, cell: &str) -> Argument {
        RowFilter::skip(&column_word(self, at), cell).option()
    }
}

/// Quotes the first few values of a table's column.
pub fn quoted_values(column: &Column) -> Message {
    quoted_names(&column.texts[1..])
}
