//! Reads cast vote records and hand-typed ballot lists: their contests, and which other columns hold the ballot id and
//! the station.
//!
//! A *member* is a column or field of a record that holds no votes.

use std::collections::BTreeSet;
use std::sync::Arc;

use csv::ReaderBuilder;
use saylau_columns::column::Column;
use saylau_columns::matrix::{At, CELLS_HELD, Matrix};
use saylau_columns::rows::Rows;
use saylau_columns::words::{self, Word};
use saylau_cvr::describe::{FileContest, Survey, WRITE_IN, survey, survey_groups};
use saylau_cvr::sums::{Beside, Sums};
use saylau_cvr::words::list_ballots_alone;
use saylau_cvr::{Described, ExportInput, System};
use saylau_ingest::grouped::Grouped;
use saylau_sheets::error::Error;
use saylau_sheets::form::Form;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::Wanted;
use saylau_statement::{Role, documented_above};
use saylau_tally::finding::ReadAs;
use saylau_tally::message::{Message, say};

use super::roles::{Layout, Roles, Why};
use crate::ask::DraftError;
use crate::request::columns::plain_headers;
use crate::request::{ColumnOption, DraftChoices};
use crate::words::choices::{heads_status, names_the_choice};
use crate::words::{header_role, is_all, is_flag, whole_number};

/// The headers of ballot id columns, in order of preference. `ImprintedId` goes before all of them.
const BALLOT_ID_HEADERS: [&str; 8] = [
    "UniqueId",
    "BallotAuditId",
    "BallotPrePrintedId",
    "BallotSheetId",
    "Cast Vote Record",
    "CvrNumber",
    "BallotID",
    "CvrGuid",
];

/// The ballot id headers whose values no voting system gives to two records.
const UNIQUE_ID_HEADERS: [&str; 5] = ["Cast Vote Record", "CvrNumber", "UniqueId", "ImprintedId", "CvrGuid"];

/// The headers of the columns that name a ballot's station or precinct, in order of preference.
const STATION_HEADERS: [&str; 7] = [
    "BallotStyleUnit",
    "BallotStyleUnitId",
    "PrecinctPortion",
    "PrecinctSplit",
    "Precinct",
    "PrecinctID",
    "PrecinctStyleName",
];

/// A list that somebody has typed has no more columns than this.
const MAX_LIST_COLUMNS: usize = 8;

/// How many bytes of the non-vote columns are sampled to find their roles.
const MEMBER_SAMPLE_BYTES: u64 = 256 << 10;
/// A ballot with at most this percentage of its non-vote cells filled is taken to be redacted.
const REDACTED_FILLED_PERCENT: usize = 25;
/// A ballot id has at least this percentage of distinct values; numbers that restart in each file have fewer.
const MIN_DISTINCT_ID_PERCENT: u64 = 90;

/// Cast vote record files from one voting system, with the same non-vote columns.
#[derive(Clone)]
pub struct Export {
    pub system: System,
    pub contests: Vec<FileContest>,
    pub files: Vec<FileRead>,
    /// Samples of the non-vote columns: for each file with ballots, its index in `files` and a CSV table with a header.
    members: Vec<(usize, Vec<u8>)>,
    /// The files that are read together, with their sums.
    pub parts: Vec<Arc<Part>>,
}

/// Files of an export that are read together, with their vote sums.
pub struct Part {
    pub paths: Vec<InputPath>,
    wanted: Wanted,
    pub sums: Sums,
    /// The contest and name of each choice in `sums`.
    pub names: Vec<(String, String)>,
    /// Warnings from the reader of these files.
    pub doubts: Vec<Message>,
}

/// The statistics and roles of an export's non-vote columns.
#[derive(Clone)]
pub struct Members {
    pub columns: Vec<Column>,
    pub roles: Roles,
}

impl Export {
    /// Reads files that belong together as one export; `None` if they are not cast vote records.
    pub fn open(paths: &[&InputPath], wanted: &Wanted) -> Result<Option<Self>, Error> {
        Self::read(paths, wanted, None, &grouping_columns)
    }

    /// Reads the responses to a form, summing the votes grouped by `columns`. Each is a column index and whether all
    /// its values are kept. A file that is `grouped`, as the input of this index, is not read again if its groups will do.
    pub fn open_form(
        path: &InputPath,
        wanted: &Wanted,
        form: &Form,
        columns: &[(usize, bool)],
        grouped: Option<(&Grouped, usize)>,
    ) -> Result<Option<Self>, Error> {
        let within =
            |headers: &[String], _: &[usize]| columns.iter().copied().filter(|(at, _)| *at < headers.len()).collect();
        if let Some((grouped, input)) = grouped {
            let (file, read) = (&grouped.files[input], grouped.read(input)?);
            let (groups, head) = ((&grouped.groups, input), (&file.head, &file.grouping));
            // An error has its line only if the rows are read.
            if let Ok(Some(survey)) = survey_groups(form, groups, head, read, MEMBER_SAMPLE_BYTES, &within) {
                return Ok(Some(Self::of_survey(survey, &[path], wanted, Some(form))));
            }
        }
        Self::read(&[path], wanted, Some(form), &within)
    }

    /// Reads the files again, grouping the vote sums by every value of `columns` as well.
    pub fn sum_by(&mut self, columns: &[usize]) -> Result<(), Error> {
        let more = |headers: &[String], members: &[usize]| {
            let others = grouping_columns(headers, members).into_iter().filter(|(at, _)| !columns.contains(at));
            others.chain(columns.iter().filter(|at| **at < headers.len()).map(|at| (*at, true))).collect()
        };
        let mut parts = Vec::new();
        for part in &self.parts {
            let paths: Vec<&InputPath> = part.paths.iter().collect();
            parts.extend(Self::read(&paths, &part.wanted, None, &more)?.into_iter().flat_map(|again| again.parts));
        }
        self.parts = parts;
        Ok(())
    }

    fn read(paths: &[&InputPath], wanted: &Wanted, form: Option<&Form>, beside: Beside) -> Result<Option<Self>, Error> {
        let file =
            |path: &&InputPath| ExportInput { name: path.display().to_string(), path: (*path).clone(), opened: None };
        let survey = survey(form, paths.iter().map(file).collect(), wanted, MEMBER_SAMPLE_BYTES, beside)?;
        Ok(survey.map(|survey| Self::of_survey(survey, paths, wanted, form)))
    }

    fn of_survey(survey: Survey, paths: &[&InputPath], wanted: &Wanted, form: Option<&Form>) -> Self {
        let Survey { described: Described { system, mut contests, members, read }, ballots, sums, names, doubts } =
            survey;
        // In a hand-typed table, any column with repeated values looks like a contest.
        let is_beside = |name: &str| {
            Word::Poll.is(name)
                || Word::Notes.is(name)
                || words::is_way(name)
                || is_status_header(name)
                || words::account(name) == Some(words::Account::Valid)
        };
        if form.is_none()
            && matches!(system, System::List | System::Ess)
            && contests.iter().any(|contest| !is_beside(&contest.name))
        {
            contests.retain(|contest| !is_beside(&contest.name));
        }
        let files = paths.iter().zip(read).enumerate().map(|(at, (path, read))| FileRead {
            path: path.display().to_string(),
            read_as: read.read_as,
            sha256: Some(read.sha256).filter(|sha256| !sha256.is_empty()),
            text_bytes: read.length,
            rows: if at == 0 { ballots } else { 0 },
            whole: true,
        });
        let part =
            Part { paths: paths.iter().copied().cloned().collect(), wanted: wanted.clone(), sums, names, doubts };
        let (files, members, parts) = (files.collect(), vec![(0, members)], vec![part.into()]);
        Self { system, contests, files, members, parts }
    }

    pub fn paths(&self) -> impl Iterator<Item = InputPath> {
        self.parts.iter().flat_map(|part| part.paths.iter().cloned())
    }

    /// Converts a position among the non-vote columns to the position among all the file's columns. Both are 1-based.
    pub fn position_in_file(&self, member: usize) -> usize {
        self.parts[0].sums.members.get(member - 1).map_or(member, |at| at + 1)
    }

    /// Whether the export lists ballots without their votes, like the manifests that come with cast vote records.
    pub fn lacks_votes(&self) -> bool {
        let mut reader = ReaderBuilder::new().from_reader(&self.members[0].1[..]);
        let members = reader.headers().cloned().unwrap_or_default();
        list_ballots_alone(members.iter().chain(self.contests.iter().map(|contest| contest.name.as_str())))
    }

    /// Whether two exports can be merged: they have the same system and non-vote columns, whatever their contests.
    pub fn has_same_format(&self, other: &Self) -> bool {
        let header = |export: &Self| export.members[0].1.split(|byte| *byte == b'\n').next().map(<[u8]>::to_vec);
        self.system == other.system && header(self) == header(other)
    }

    pub fn add(&mut self, other: Self) {
        self.members.extend(other.members.into_iter().map(|(file, table)| (self.files.len() + file, table)));
        self.files.extend(other.files);
        self.parts.extend(other.parts);
        for contest in other.contests {
            match self.contests.iter_mut().find(|known| known.name == contest.name) {
                Some(known) => merge_contest(known, &contest),
                None => self.contests.push(contest),
            }
        }
    }

    /// Computes statistics of the non-vote columns from the first ballots of each file.
    pub fn columns(&self) -> (Vec<Column>, Matrix) {
        let reader = |table| ReaderBuilder::new().flexible(true).from_reader(table);
        let headers = reader(&self.members[0].1[..]).headers().cloned().unwrap_or_default();
        let mut rows = Rows::new(headers.len(), CELLS_HELD);
        for (file, table) in &self.members {
            for (row, line) in reader(table).byte_records().flatten().zip(2..) {
                // Skip ballots whose fields are redacted for secrecy: they say nothing about the columns.
                if 100 * row.iter().filter(|cell| !cell.is_empty()).count() > REDACTED_FILLED_PERCENT * row.len() {
                    rows.add(&row, At { file: *file, line });
                }
            }
        }
        rows.finish(headers.iter().map(|header| (header.to_owned(), header.to_owned())))
    }

    /// Whether rows that share an id in `column` differ in other columns, as when each scanner numbers from 1. A batch
    /// that was sent twice is identical in all columns.
    fn restarts_numbering(&self, column: &Column) -> bool {
        let lines = self.members.iter().flat_map(|(_, table)| table.split(|byte| *byte == b'\n').skip(1));
        let rows: BTreeSet<&[u8]> = lines.filter(|line| !line.is_empty()).collect();
        rows.len() as u64 > column.distinct + column.blank
    }

    /// Assigns roles to the non-vote columns. Applies the user's `--column` options, which may also select or drop
    /// contests.
    pub fn members(&mut self, choices: &DraftChoices) -> Result<Members, DraftError> {
        let (columns, _) = self.columns();
        let mut roles = roles(self, &columns);
        let names: Vec<[&str; 2]> = columns.iter().map(|column| [column.name.as_str(); 2]).collect();
        let mut picked = Vec::new();
        let sheet = plain_headers(&self.parts[0].sums.headers);
        for told in choices.told() {
            let positions = told.find(&sheet).ok();
            let headers = positions.iter().flatten().map(|at| sheet[*at][0]);
            let is_contest = |name: &&str| self.contests.iter().any(|contest| contest.name == *name);
            let contests: Vec<&str> = headers.chain([told.columns.trim()]).filter(is_contest).collect();
            // The user's positions refer to the file's columns, as displayed.
            let member = |at: &usize| self.parts[0].sums.members.iter().position(|member| member == at);
            let in_file = positions.as_ref().and_then(|columns| columns.iter().map(member).collect());
            match (told.role, in_file.map_or_else(|| told.find(&names), Ok)) {
                (Role::Choice, _) if !contests.is_empty() => picked.extend(contests),
                (Role::Beside, _) if !contests.is_empty() => {
                    self.contests.retain(|contest| !contests.contains(&contest.name.as_str()));
                }
                (role, _) if self.system == System::List && role.is_place() && !contests.is_empty() => {
                    return Err(told
                        .refused(say!("this column is taken for a vote; name the real ones with --column choice=N")));
                }
                // A status column may stand among the contest columns.
                (Role::Beside | Role::Status, Err(_)) if positions.is_some() => {}
                (_, columns) => assign_role(&mut roles, told, &columns?)?,
            }
        }
        self.contests.retain(|contest| picked.is_empty() || picked.contains(&contest.name.as_str()));
        Ok(Members { columns, roles })
    }
}

/// Whether a table that resembles an export of ES&S has a stated column of choices, and so is an ordinary file. Under
/// that vendor's own headers, `--column` picks a contest and `Party` says which ballot paper a voter got.
pub fn has_stated_choice(system: System, contests: &[FileContest], headers: &[String], is_told: bool) -> bool {
    let is_headed = |role| {
        contests.iter().any(|contest| {
            let has_figures = || contest.choices.iter().any(|choice| whole_number(choice).is_some());
            documented_above(&contest.name, has_figures) == Some(role)
        })
    };
    let is_of_vendor = |header: &String| matches!(words::norm(header).as_str(), "cast vote record" | "ballot style");
    system == System::Ess
        && contests.iter().all(|contest| !contest.ranked)
        && (is_headed(Role::Choice) || ((is_told || is_headed(Role::Party)) && !headers.iter().any(is_of_vendor)))
}

/// The columns by which an export's vote sums are grouped: its non-vote columns and any added status column. The flag
/// is set for places, of which all values are kept.
fn grouping_columns(headers: &[String], members: &[usize]) -> Vec<(usize, bool)> {
    let is_place = |header: &str| {
        STATION_HEADERS.iter().any(|name| header.replace(' ', "").eq_ignore_ascii_case(name))
            || header_role(header) == Some(Role::Station)
    };
    // Beside the only choice of a typed list, any column may tell its votes apart.
    let is_list =
        headers.len() <= MAX_LIST_COLUMNS && headers.iter().filter(|header| names_the_choice(header)).count() == 1;
    let is_beside = |(at, header): &(usize, &String)| {
        members.contains(at)
            || is_status_header(header)
            || (headers.len() <= MAX_LIST_COLUMNS && heads_status(header))
            || (is_list && !names_the_choice(header))
    };
    headers.iter().enumerate().filter(is_beside).map(|(at, header)| (at, is_place(header))).collect()
}

fn is_status_header(header: &str) -> bool {
    is_flag(header) || is_all(header, "state")
}

/// Assigns the role of a `--column` option to `columns`, and removes it from any other column.
fn assign_role(roles: &mut Roles, given: ColumnOption, columns: &[usize]) -> Result<(), DraftError> {
    let positions: Vec<usize> = columns.iter().map(|at| at + 1).collect();
    match (given.role, positions.len()) {
        (Role::Station, _) => roles.station.clone_from(&positions),
        (Role::Beside, _) => roles.station.retain(|position| !positions.contains(position)),
        (Role::Ballot | Role::Region | Role::Constituency | Role::Status | Role::Time, 1) => {}
        _ => {
            return Err(given.refused(say!(
                "cast vote records name their contests and choices themselves; a column beside them can be a station, a region, a constituency, the ballot number or none"
            )));
        }
    }
    roles.columns.iter_mut().filter(|(role, _)| *role == given.role).for_each(|(role, _)| *role = Role::Beside);
    for at in columns {
        roles.columns[*at] = (given.role, Why::Person);
    }
    Ok(())
}

/// Merges into `contest` what another file says about the same contest.
pub fn merge_contest(contest: &mut FileContest, other: &FileContest) {
    contest.votes_each = contest.votes_each.max(other.votes_each);
    contest.votes_found |= other.votes_found;
    contest.ranked |= other.ranked;
    contest.withdrawn.extend_from_slice(&other.withdrawn);
    let written_in =
        [&contest.choices, &other.choices].iter().any(|choices| choices.iter().any(|choice| choice == WRITE_IN));
    contest.choices.retain(|choice| choice != WRITE_IN);
    for choice in other.choices.iter().filter(|choice| *choice != WRITE_IN) {
        if !contest.choices.contains(choice) {
            contest.choices.push(choice.clone());
        }
    }
    contest.choices.extend(written_in.then(|| WRITE_IN.to_owned()));
}

/// Guesses the roles of an export's non-vote columns: which is the ballot id and which the station.
pub fn roles(export: &Export, columns: &[Column]) -> Roles {
    let system = export.system;
    let filled = |names: &[&str], fits: &dyn Fn(&Column) -> bool| {
        // Some systems put spaces between the words.
        let is = |column: &&Column, name: &str| {
            column.header.replace(' ', "").eq_ignore_ascii_case(&name.replace(' ', "")) && column.filled > 0
        };
        let column = |name: &&str| columns.iter().find(|column| is(column, name) && column.blank == 0 && fits(column));
        names.iter().find_map(column).map(|column| column.position)
    };
    // Hand-typed lists use ordinary headers.
    let called = |what: Role, fits: &dyn Fn(&Column) -> bool| {
        let is = |column: &&Column| header_role(&column.header) == Some(what) && column.blank == 0 && fits(column);
        columns.iter().filter(|_| system == System::List).find(is).map(|column| column.position)
    };
    // If each file numbers its ballots from 1, the column is not a ballot id.
    let differs =
        |column: &Column| column.more_distinct || column.distinct * 100 >= column.filled * MIN_DISTINCT_ID_PERCENT;
    // A ballot that was scanned twice gets two record numbers, and keeps the number that was printed on it.
    let imprinted = filled(&["ImprintedId"], &|column| column.more_distinct || 3 * column.distinct > column.filled);
    let ballot = imprinted.or_else(|| filled(&BALLOT_ID_HEADERS, &differs)).or_else(|| called(Role::Ballot, &differs));
    // A known header still counts if a batch was sent twice or some cells are empty.
    let numbers = |column: &&Column| {
        let is_headed = UNIQUE_ID_HEADERS.contains(&column.header.as_str())
            || (system == System::List && header_role(&column.header) == Some(Role::Ballot));
        // Clear Ballot puts the box into its ids, so they never begin anew.
        (system == System::ClearBallot && column.header == "BallotID" && column.filled > 0)
            || (is_headed && are_mostly_distinct(column) && !export.restarts_numbering(column))
    };
    let ballot = ballot.or_else(|| Some(columns.iter().find(numbers)?.position));
    // In a BLT file, the id is the only non-vote column.
    let ballot =
        ballot.or(columns.iter().find(|column| system == System::Blt && column.header == "id").map(|id| id.position));
    let station = filled(&STATION_HEADERS, &|_| true).or_else(|| called(Role::Station, &|_| true));
    let role = |column: &Column| match Some(column.position) {
        position if position == ballot => (Role::Ballot, Why::Header),
        position if position == station => (Role::Station, Why::Header),
        _ if column.filled == 0 => (Role::Empty, Why::Values),
        _ => (Role::Beside, Why::Header),
    };
    Roles { layout: Layout::Cvr, columns: columns.iter().map(role).collect(), station: station.into_iter().collect() }
}

/// Whether a column has distinct values in over two thirds of its rows. That is enough for a column headed as the
/// ballot id, which may have some duplicates and gaps.
fn are_mostly_distinct(column: &Column) -> bool {
    3 * column.distinct > 2 * (column.filled + column.blank)
}

/// What was read from one input file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileRead {
    /// Its path as it was given.
    pub path: String,
    /// The archive, workbook or encoding that the text was extracted from; `None` for plain UTF-8 text.
    pub read_as: Option<ReadAs>,
    /// The SHA-256 digest of the file, if it was read completely.
    pub sha256: Option<String>,
    /// Bytes of text read.
    pub text_bytes: u64,
    /// The number of data rows in the file.
    pub rows: u64,
    /// Whether the file was read completely.
    pub whole: bool,
}
