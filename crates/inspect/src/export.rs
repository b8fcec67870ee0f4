//! Cast vote records, and lists that people type: their contests, and which of the other columns number the ballots and name their stations.

use std::path::{Path, PathBuf};

use csv::ReaderBuilder;
use saylau_columns::column::Column;
use saylau_columns::headers::{self, Says};
use saylau_columns::matrix::{At, CELLS_HELD, Matrix};
use saylau_columns::rows::Rows;
use saylau_columns::words::{self, Word};
use saylau_cvr::describe::{FileContest, Survey, WRITE_IN, survey};
use saylau_cvr::words::list_ballots_alone;
use saylau_cvr::{Described, ExportFile, System};
use saylau_sheets::error::Error;
use saylau_sheets::form::Form;
use saylau_sheets::opening::Wanted;
use saylau_tally::message::say;

use crate::given::{self, Given};
use crate::{DraftChoices, DraftError, FileRead, Layout, Role, Roles, Why};

/// What numbers the ballots, in the order in which it is looked for.
const BALLOT: [&str; 9] = [
    "UniqueId",
    "BallotAuditId",
    "BallotPrePrintedId",
    "BallotSheetId",
    "Cast Vote Record",
    "CvrNumber",
    "ImprintedId",
    "BallotID",
    "CvrGuid",
];

/// What names the place they come from.
const STATION: [&str; 7] = [
    "BallotStyleUnit",
    "BallotStyleUnitId",
    "PrecinctPortion",
    "PrecinctSplit",
    "Precinct",
    "PrecinctID",
    "PrecinctStyleName",
];

/// So many bytes of what stands beside the marks show what its columns are.
const MEMBERS: u64 = 256 << 10;

/// Files of one system with the same members.
#[derive(Clone)]
pub(crate) struct Export {
    pub system: System,
    pub contests: Vec<FileContest>,
    pub files: Vec<FileRead>,
    /// What the columns hold, where they are the answers of a form.
    pub form: Option<Form>,
    /// What says where each ballot comes from: for each file that has ballots its place among `files`, and a table with a header.
    members: Vec<(usize, Vec<u8>)>,
}

/// What the members of an export hold and mean.
#[derive(Clone)]
pub(crate) struct Members {
    pub columns: Vec<Column>,
    pub roles: Roles,
}

impl Export {
    /// Reads files that belong together; nothing where they are no cast vote records.
    pub(crate) fn of(paths: &[&Path], wanted: &Wanted) -> Result<Option<Self>, Error> {
        Self::read(paths, wanted, None)
    }

    pub(crate) fn of_form(path: &Path, wanted: &Wanted, form: &Form) -> Result<Option<Self>, Error> {
        Self::read(&[path], wanted, Some(form))
    }

    fn read(paths: &[&Path], wanted: &Wanted, form: Option<&Form>) -> Result<Option<Self>, Error> {
        let file =
            |path: &&Path| ExportFile { name: path.display().to_string(), path: path.to_path_buf(), opened: None };
        let Some(Survey { described: Described { system, mut contests, members, read }, ballots }) =
            survey(form, paths.iter().map(file).collect(), wanted, MEMBERS)?
        else {
            return Ok(None);
        };
        // In a table that somebody typed, whatever comes again looks like a choice.
        let is_beside = |name: &str| {
            Word::Poll.is(name)
                || Word::Notes.is(name)
                || words::is_way(name)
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
        Ok(Some(Self { system, contests, files: files.collect(), form: form.cloned(), members: vec![(0, members)] }))
    }

    pub(crate) fn paths(&self) -> impl Iterator<Item = PathBuf> {
        self.files.iter().map(|file| PathBuf::from(&file.path))
    }

    /// Whether it lists ballots without their votes, as voting systems do beside their records.
    pub(crate) fn lacks_votes(&self) -> bool {
        let mut reader = ReaderBuilder::new().from_reader(&self.members[0].1[..]);
        let members = reader.headers().cloned().unwrap_or_default();
        list_ballots_alone(members.iter().chain(self.contests.iter().map(|contest| contest.name.as_str())))
    }

    /// Ballots of one system with the same members belong together, whoever is chosen on them.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        let header = |export: &Self| export.members[0].1.split(|byte| *byte == b'\n').next().map(<[u8]>::to_vec);
        self.system == other.system && header(self) == header(other)
    }

    pub(crate) fn add(&mut self, other: Self) {
        self.members.extend(other.members.into_iter().map(|(file, table)| (self.files.len() + file, table)));
        self.files.extend(other.files);
        for contest in other.contests {
            match self.contests.iter_mut().find(|known| known.name == contest.name) {
                Some(known) => add(known, &contest),
                None => self.contests.push(contest),
            }
        }
    }

    /// Looks at the members of the first ballots of each file.
    pub(crate) fn columns(&self) -> (Vec<Column>, Matrix) {
        let reader = |table| ReaderBuilder::new().flexible(true).from_reader(table);
        let headers = reader(&self.members[0].1[..]).headers().cloned().unwrap_or_default();
        let mut rows = Rows::new(headers.len(), CELLS_HELD);
        for (file, table) in &self.members {
            for (row, line) in reader(table).byte_records().flatten().zip(2..) {
                // A ballot whose members are hidden to keep it secret says nothing of the columns.
                if 4 * row.iter().filter(|cell| !cell.is_empty()).count() > row.len() {
                    rows.add(&row, At { file: *file, line });
                }
            }
        }
        rows.finish(headers.iter().map(|header| (header.to_owned(), header.to_owned())))
    }

    /// The roles of the members. A person may name others, and pick contests or leave them out.
    pub(crate) fn members(&mut self, choices: &DraftChoices) -> Result<Members, DraftError> {
        let (columns, _) = self.columns();
        let mut roles = roles(self.system, &columns);
        let names: Vec<[&str; 2]> = columns.iter().map(|column| [column.name.as_str(); 2]).collect();
        let mut picked = Vec::new();
        for text in &choices.columns {
            let of_contest = text.split_once('=').map(|(role, name)| (role.trim(), name.trim()));
            match of_contest.filter(|(_, name)| self.contests.iter().any(|contest| contest.name == *name)) {
                Some(("choice", name)) => picked.push(name),
                Some(("none", name)) => self.contests.retain(|contest| contest.name != name),
                _ => give(&mut roles, &given::parsed(text, &names)?)?,
            }
        }
        self.contests.retain(|contest| picked.is_empty() || picked.contains(&contest.name.as_str()));
        Ok(Members { columns, roles })
    }
}

/// Gives members the role that a person names, and takes it from the others.
fn give(roles: &mut Roles, given: &Given) -> Result<(), DraftError> {
    let positions: Vec<usize> = given.columns.iter().map(|at| at + 1).collect();
    match (given.role, positions.len()) {
        (Role::Station, _) => roles.station.clone_from(&positions),
        (Role::Beside, _) => roles.station.retain(|position| !positions.contains(position)),
        (Role::Ballot | Role::Region | Role::Constituency, 1) => {}
        _ => {
            return Err(given.refused(say!(
                "cast vote records name their contests and choices themselves; a column beside them can be a station, a region, a constituency, the ballot number or none"
            )));
        }
    }
    roles.columns.iter_mut().filter(|(role, _)| *role == given.role).for_each(|(role, _)| *role = Role::Beside);
    given.columns.iter().for_each(|at| roles.columns[*at] = (given.role, Why::Person));
    Ok(())
}

/// Adds what another file says of a contest.
fn add(contest: &mut FileContest, other: &FileContest) {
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

/// Which member numbers the ballots, and which names their place.
pub(crate) fn roles(system: System, columns: &[Column]) -> Roles {
    let filled = |names: &[&str], fits: &dyn Fn(&Column) -> bool| {
        // Some write the words apart.
        let is = |column: &&Column, name: &str| {
            column.header.replace(' ', "").eq_ignore_ascii_case(&name.replace(' ', "")) && column.filled > 0
        };
        let column = |name: &&str| columns.iter().find(|column| is(column, name) && column.blank == 0 && fits(column));
        names.iter().find_map(column).map(|column| column.position)
    };
    // In lists that people make columns are called what they are in any other file.
    let called = |what: Says, fits: &dyn Fn(&Column) -> bool| {
        let is = |column: &&Column| headers::read(&column.header) == Some(what) && column.blank == 0 && fits(column);
        columns.iter().filter(|_| system == System::List).find(is).map(|column| column.position)
    };
    // Files that each begin with ballot 1 do not number their ballots together.
    let differs = |column: &Column| column.more_distinct || column.distinct * 10 >= column.filled * 9;
    let ballot = filled(&BALLOT, &differs).or_else(|| called(Says::Ballot, &differs));
    let station = filled(&STATION, &|_| true).or_else(|| called(Says::Station, &|_| true));
    let role = |column: &Column| match Some(column.position) {
        position if position == ballot => (Role::Ballot, Why::Header),
        position if position == station => (Role::Station, Why::Header),
        _ if column.filled == 0 => (Role::Empty, Why::Values),
        _ => (Role::Beside, Why::Header),
    };
    Roles { layout: Layout::Cvr, columns: columns.iter().map(role).collect(), station: station.into_iter().collect() }
}
