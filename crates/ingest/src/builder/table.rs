//! Determines the column roles of a file, and the choices and places that occur in it.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;

use saylau_ballots::groups::Grouping;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::{Bytes, cannot_read};
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::Wanted;
use saylau_statement::{Paper, Role, Shape, Statement, Vote, documented, says_total};
use saylau_tally::count::Account;
use saylau_tally::election::ContestKind;
use saylau_tally::message::{Message, say};
use saylau_tally::rules::Rule;

use super::Import;
use crate::Options;
use crate::grouped::{BallotFile, Digests, Grouped};

/// The maximum length of the header row, in bytes.
const HEAD_BYTES: u64 = 1 << 20;

/// The role of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Column {
    /// The ballot number. Duplicate numbers are reported as findings.
    Ballot,
    /// The polling station.
    Station,
    /// The constituency. Each constituency has a separate outcome.
    Constituency,
    /// The region. For the Senate, it is the constituency too.
    Region,
    /// The candidate, list or answer.
    Choice,
    /// The number of votes for the choice in this row.
    Votes,
    /// The votes for the candidate or list named in the header.
    Candidate,
    /// The number of eligible voters, in a file of totals.
    Voters,
    /// The number of ballots cast, in a file of totals.
    Ballots,
    /// The number of valid ballots, in a file of totals.
    Valid,
    /// The number of invalid ballots, in a file of totals.
    Invalid,
    /// A column to ignore, even if it has a documented header.
    Ignored,
}

impl Column {
    fn role(self) -> Role {
        match self {
            Self::Ballot => Role::Ballot,
            Self::Station => Role::Station,
            Self::Constituency => Role::Constituency,
            Self::Region => Role::Region,
            Self::Choice => Role::Choice,
            Self::Votes => Role::Votes,
            Self::Candidate => Role::Option,
            Self::Voters => Role::Account(Account::OnList),
            Self::Ballots => Role::Account(Account::InBoxes),
            Self::Valid => Role::Account(Account::Valid),
            Self::Invalid => Role::Account(Account::Invalid),
            Self::Ignored => Role::Beside,
        }
    }
}

/// A file with the roles of its columns. Column indices are 0-based.
pub(super) struct Table {
    pub name: String,
    path: InputPath,
    /// The bytes of the header row.
    head: Vec<u8>,
    pub headers: Vec<String>,
    pub statement: Statement,
    pub shape: Shape,
    /// The choices in each constituency. The key `None` is used if the file has no constituencies.
    pub choices: BTreeMap<Option<String>, BTreeSet<String>>,
    /// The station names that mark a row as a total.
    pub totals: BTreeSet<String>,
}

impl Table {
    /// Reads the header and assigns a role to each column.
    pub(super) fn open(import: &Import, path: &InputPath, name: &str) -> Result<Self, Error> {
        let mut head = Vec::new();
        let read = path.open().and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head));
        read.map_err(|error| cannot_read(&path.display().to_string(), &error))?;
        let mut reader = reader(import, &head[..]);
        let mut header = csv::StringRecord::new();
        match reader.read_record(&mut header) {
            Ok(true) => {}
            Ok(false) => return Err(Error::new(ErrorKind::Empty, name, say!("the file has no header"))),
            Err(_) => return Err(Error::new(ErrorKind::NotUtf8, name, say!("the header is not UTF-8 text"))),
        }
        let length = usize::try_from(reader.position().byte()).unwrap_or(head.len());
        head.truncate(length);

        let headers: Vec<&str> = header.iter().collect();
        let role = |header| import.columns.iter().find(|(named, _)| named == header).map(|(_, column)| column.role());
        let stated: Vec<_> =
            headers.iter().enumerate().filter_map(|(index, header)| Some((index, role(*header)?))).collect();
        let paper = Paper::new(import.papers.values().flatten().map(String::as_str));
        let statement = Statement::new(&headers, &stated, &paper, vote_kind(import));
        let invalid = |message| Error::new(ErrorKind::Setting, name, message);
        let shape = detect_shape(&statement).map_err(|message| Error::new(ErrorKind::ColumnMissing, name, message))?;
        validate_roles(&statement, &headers, shape).map_err(invalid)?;
        Ok(Self {
            name: name.to_owned(),
            path: path.clone(),
            head,
            headers: headers.into_iter().map(str::to_owned).collect(),
            statement,
            shape,
            choices: BTreeMap::new(),
            totals: BTreeSet::new(),
        })
    }

    /// Returns the first column with this role.
    pub(super) fn column(&self, role: Role) -> Option<usize> {
        self.statement.columns(role).first().copied()
    }

    pub(super) fn choice(&self) -> Option<usize> {
        self.statement.choice().first().copied()
    }

    pub(super) fn constituency(&self) -> Option<usize> {
        self.statement.constituency().first().copied()
    }

    /// Returns the most specific location column: station, constituency or region.
    pub(super) fn station(&self) -> Option<usize> {
        [Role::Station, Role::Constituency, Role::Region].into_iter().find_map(|role| self.column(role))
    }

    /// Collects the choices and total labels from data rows. Malformed rows are skipped here and reported during the
    /// count.
    fn collect(&mut self, rows: impl Iterator<Item = csv::Result<csv::ByteRecord>>) -> Result<(), Error> {
        let (choice, constituency, station) = (self.choice(), self.constituency(), self.station());
        for row in rows {
            let row = row.map_err(|error| cannot_read(&self.name, &error.into()))?;
            if row.len() != self.headers.len() {
                continue;
            }
            let cell = |column: Option<usize>| std::str::from_utf8(&row[column?]).ok();
            if let Some(total) = cell(station).filter(|name| self.shape != Shape::Ballots && says_total(name)) {
                self.totals.insert(total.to_owned());
                continue;
            }
            let choices = self.choices.entry(cell(constituency).map(str::to_owned)).or_default();
            choices.extend(cell(choice).filter(|name| !choices.contains(*name)).map(str::to_owned));
        }
        Ok(())
    }

    fn ballot_file(&self, delimiter: u8) -> BallotFile {
        let used =
            [self.column(Role::Ballot), self.column(Role::Region), self.station(), self.constituency(), self.choice()];
        let grouping = Grouping {
            delimiter,
            header_rows: 1,
            width: self.headers.len(),
            min_cells: None,
            number: self.column(Role::Ballot),
            keeps_words: false,
            left_out: (0..self.headers.len()).filter(|index| !used.contains(&Some(*index))).collect(),
            weight: None,
        };
        let head = Bytes { path: self.name.clone(), content: self.head.clone(), ..Bytes::default() };
        BallotFile { path: self.path.clone(), opening: Wanted { delimiter, ..Wanted::default() }, head, grouping }
    }
}

fn reader<R: Read>(import: &Import, input: R) -> csv::Reader<R> {
    csv::ReaderBuilder::new().delimiter(import.delimiter).has_headers(false).flexible(true).from_reader(input)
}

fn vote_kind(import: &Import) -> Vote {
    match import.kind {
        ContestKind::President => Vote::Nationwide,
        ContestKind::Custom(Rule::PartyList { .. }) if !import.seats.is_empty() => Vote::Constituencies,
        ContestKind::MajilisList | ContestKind::Custom(Rule::PartyList { .. }) => Vote::Lists,
        ContestKind::Referendum { .. } | ContestKind::Custom(Rule::Question { .. }) => Vote::Question,
        ContestKind::Senate => Vote::Regions,
        _ => Vote::Constituencies,
    }
}

fn detect_shape(statement: &Statement) -> Result<Shape, Message> {
    match (statement.has(Role::Option), statement.choice().is_empty(), statement.has(Role::Votes)) {
        (true, ..) => Ok(Shape::Wide),
        (false, false, true) => Ok(Shape::Long),
        // Without a ballot number, a row is only known to be a single ballot if there are no unassigned columns.
        (false, false, false) if statement.has(Role::Ballot) || statement.open().next().is_none() => Ok(Shape::Ballots),
        (false, false, false) => Err(say!(
            "cannot tell whether a row is a ballot or a total; name the column of votes, or ignore the unused columns"
        )),
        (false, true, _) => {
            Err(say!("no column contains the choice or a candidate's votes; name one, or give the ballot paper"))
        }
    }
}

/// Rejects unsupported columns that would affect the count, and roles assigned to more than one column.
fn validate_roles(statement: &Statement, headers: &[&str], shape: Shape) -> Result<(), Message> {
    for (index, header) in headers.iter().enumerate() {
        let is_supported = match statement.role(index) {
            None => documented(header).is_none(),
            Some(Role::Option | Role::Beside | Role::Time) => true,
            Some(Role::Account(_) | Role::Votes) if shape == Shape::Ballots => false,
            Some(Role::Voter | Role::Status | Role::Weight | Role::Contest | Role::Round) => false,
            Some(role) => statement.columns(role).len() == 1,
        };
        if !is_supported {
            return Err(say!(
                "the column “{header}” has an unsupported or duplicate role; assign it another role, or ignore it"
            ));
        }
    }
    Ok(())
}

/// Returns an error if the caller assigned a role to a column that no file has.
pub(super) fn validate_named_columns(import: &Import, tables: &[Table]) -> Result<(), Error> {
    let is_missing = |header: &&String| !tables.iter().any(|table| table.headers.contains(header));
    match import.columns.iter().map(|(header, _)| header).find(is_missing) {
        Some(header) => Err(Error::new(ErrorKind::ColumnMissing, "", say!("no file has a column “{header}”"))),
        None => Ok(()),
    }
}

/// Collects the choices and places in the files. Ballot files are not read if the configured ballot paper is enough to
/// count them. Otherwise their rows are grouped, and the groups are returned for reuse by the count.
pub(super) fn scan(import: &Import, tables: &mut [Table], digests: Digests) -> Result<Option<Grouped>, Error> {
    let (mut ballots, totals): (Vec<_>, Vec<_>) = tables.iter_mut().partition(|table| table.shape == Shape::Ballots);
    for table in totals {
        let file = table.path.open().map_err(|error| cannot_read(&table.name, &error))?;
        table.collect(reader(import, file).into_byte_records().skip(1))?;
    }
    if ballots.is_empty() || (!import.papers.is_empty() && import.runoff.is_none()) {
        return Ok(None);
    }
    let files = ballots.iter().map(|table| table.ballot_file(import.delimiter)).collect();
    let grouped = Grouped::of(files, &Options::default(), digests)?;
    for (input, table) in ballots.iter_mut().enumerate() {
        table.collect(reader(import, &grouped.groups.of(input).1[..]).into_byte_records())?;
    }
    Ok(Some(grouped))
}
