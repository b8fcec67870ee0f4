//! Passes files of votes to the importer, or loads an election folder, and applies the amendments.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{self, Candidate, ImportError, Question, Reading, paths};
use saylau_ingest::{Loaded, StoredTables, check_voters, load_folder};
use saylau_record::signing::signers::read_usable;
use saylau_sources::error::Error;
use saylau_sources::folder::cannot_read;
use saylau_sources::input::InputPath;
use tempfile::TempDir;

use crate::amend::{Editor, is_same_file, lower_commissions};
use crate::election_folder::TOML;
use crate::options::request::{Purpose, Request, Voters};
use crate::paths::relative_name;
use crate::pipes::buffer_pipes;
use crate::plan::Plan;
use crate::side_tables::{SideTable, roll};

/// Drafts the election of the request's files, and counts it.
pub(crate) fn plan_files(request: &Request) -> Result<Plan, ImportError> {
    if lower_commissions::is_requested(request) {
        return lower_commissions::plan(request);
    }
    let (mut request, mut piped) = (request.clone(), None);
    request.rename_write_ins();
    request.adjust_to_law()?;
    let (votes, runoff) = vote_files(&request, &mut piped)?;
    let paper = request.paper()?;
    let table = request.details.voter_table().map(|path| SideTable::read(path, &request)).transpose()?;
    let roll = table.as_ref().and_then(roll::voters);
    let imported = import::import(&import::Request {
        second_round: &runoff,
        second_date: request.details.second_date,
        roll: roll.as_ref(),
        asks_for_rules: matches!(request.purpose, Purpose::Outcome | Purpose::Result),
        min_decimals: if let Some(Voters::Number(number)) = &request.details.voters { number.decimals } else { 0 },
        is_paper_of_first_round: request.details.is_runoff && paper.len() > 2,
        ..request.for_importer(&votes, &paper)
    })?;
    let mut plan = Plan::imported(imported, &request);
    plan.keep_voters_out_of_id(&request)?;
    let mut plan = Editor::amend(plan, &request)?;
    plan.count.iter().try_for_each(|loaded| check_voters(loaded, &plan.draft.format))?;
    plan.reading.notes.extend(request.other_law_note());
    plan.piped = piped;
    Ok(plan)
}

/// Returns how the importer reads the request's files, and its questions about their columns.
pub(crate) fn inspect_files(request: &Request) -> Result<(Reading, Vec<Question>), ImportError> {
    let mut piped = None;
    let ((votes, runoff), paper) = (vote_files(request, &mut piped)?, request.paper()?);
    import::inspect(&import::Request { second_round: &runoff, ..request.for_importer(&votes, &paper) })
}

/// An election folder that has been counted as it is.
pub(crate) struct OpenFolder<'f> {
    folder: &'f InputPath,
    toml: Result<String, Error>,
    tables: StoredTables,
    pub count: Result<Loaded, Error>,
}

impl<'f> OpenFolder<'f> {
    pub(crate) fn new(folder: &'f InputPath, Request { passes, options, .. }: &Request) -> Self {
        let path = folder.join(TOML);
        let toml = path.read_to_string().map_err(|error| cannot_read(&path.display().to_string(), &error));
        let tables = StoredTables::open(folder, passes, options);
        Self { folder, toml, tables, count: load_folder(folder, passes, options) }
    }

    /// Asks about the unchanged election, given its count.
    pub(crate) fn ask(self, loaded: &Loaded) -> Result<(), ImportError> {
        self.tables.ask(&self.toml?, loaded, false)?;
        Ok(check_keys(loaded)?)
    }

    /// Applies the request's amendments, and asks about the election. Nothing is written.
    pub(crate) fn amend(self, request: &Request) -> Result<Plan, ImportError> {
        let Self { folder, toml, tables, count } = self;
        let with_name = |file: InputPath| {
            let name = relative_name(&file, folder)?;
            (name != TOML).then_some((file, name))
        };
        let files = paths::expand(std::slice::from_ref(folder))?.into_iter().filter_map(with_name).collect();
        let mut request = request.clone();
        request.edition = request.edition.or_else(|| count.as_ref().ok()?.election.named_edition());
        let plan = Plan::stored(toml?, files, count, &request)?;
        request.reading.confirmed.extend_from_slice(&plan.draft.format.confirmed);
        let plan = Editor::amend(plan, &request)?;
        if let Ok(loaded) = &plan.count {
            tables.ask(&plan.toml, loaded, request.reading.is_strict)?;
            check_keys(loaded)?;
        }
        Ok(plan)
    }
}

/// Returns an error if a member's key cannot be used for signing. Loading accepts such keys, because stored results may
/// contain them.
fn check_keys(loaded: &Loaded) -> Result<(), Message> {
    let mut members = loaded.commission.iter().flat_map(|commission| &commission.members);
    match members.find(|member| member.key.as_deref().is_some_and(|key| read_usable(key).is_err())) {
        Some(member) => Err(msg!("member-key-damaged", member = member.id)),
        None => Ok(()),
    }
}

/// Returns the files of the first round and those of the runoff.
fn vote_files(request: &Request, piped: &mut Option<TempDir>) -> Result<(Vec<InputPath>, Vec<InputPath>), Error> {
    let mut resolve = |paths| request.without_side_tables(buffer_pipes(paths, piped)?);
    Ok((resolve(request.paths)?, resolve(&request.details.second_round)?))
}

impl Request<'_> {
    /// Returns the importer's request for `files` alone.
    pub(crate) fn for_importer<'r>(&'r self, files: &'r [InputPath], paper: &'r [Candidate]) -> import::Request<'r> {
        import::Request {
            paper,
            others: &self.details.others,
            edition: self.edition,
            quorum: self.quorum,
            options: self.options,
            ..import::Request::new(files, self.choices.clone(), &self.reading, &self.passes)
        }
    }

    /// Returns the ballot paper of `--candidates`; empty without that option.
    pub(crate) fn paper(&self) -> Result<Vec<Candidate>, ImportError> {
        let Some(path) = &self.details.candidates else { return Ok(Vec::new()) };
        let mut lines = SideTable::read(path, self)?.candidates(self)?;
        for facts in lines.iter_mut().map(|line| &mut line.facts).filter(|facts| facts.withdrew_on.is_some()) {
            facts.classify_withdrawal(self.day.unwrap_or(jiff::civil::Date::MIN));
        }
        Ok(lines.into_iter().map(Candidate::from).collect())
    }

    /// Removes the tables that options name and `election.toml` from `paths` and from the folders among them, unless no
    /// file would be left.
    pub(crate) fn without_side_tables(&self, paths: Vec<InputPath>) -> Result<Vec<InputPath>, Error> {
        let manifests = paths.iter().map(|path| path.join(TOML)).filter(InputPath::is_file);
        let tables: Vec<InputPath> = self.side_tables().chain(manifests).collect();
        if tables.is_empty() || paths.is_empty() {
            return Ok(paths);
        }
        let is_table = |file: &InputPath| {
            tables.iter().any(|table| table.file_name() == file.file_name() && is_same_file(table, file))
        };
        let (found, votes): (Vec<_>, Vec<_>) = paths::expand(&paths)?.into_iter().partition(is_table);
        Ok(if found.is_empty() || votes.is_empty() { paths } else { votes })
    }
}
