//! The entry point. Every command on files gets one [`Plan`]: how the files are read, their `election.toml`, and the
//! count by that text.
//!
//! A matching profile is tried first. Otherwise the files are read as ballots, or else as totals or the export of a
//! voting system.

use std::env;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use crate::ask::{Answer, Argument};
use crate::draft::in_memory_input;
use crate::shown::Shown;
use crate::{
    Controls, Draft, DraftChoices, DraftError, DraftKind, InspectOptions, Profile, TallyError, files, law_toml, parts,
    shown, tables,
};
use jiff::civil::Date;
use saylau_ingest::grouped::{Digests, Grouped};
use saylau_ingest::{Loaded, Options};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::{Entry, InputPath, Store};
use saylau_sheets::opening::explain;
use saylau_tally::law::Edition;
use saylau_tally::message::say;
use tempfile::TempDir;

use crate::amend::Decisions;
use crate::attempt::is_countable;
use crate::ballots::lists::{Candidate, List};
use crate::ballots::{self, Hints};
use crate::export::Export;
use crate::ledger::Ledger;
use crate::originals::Originals;
use crate::taken::TableRoles;
use crate::told::{ColumnOption, RowFilter};

/// The input files together with all the user's options.
#[derive(Clone)]
pub struct Request<'a> {
    /// Files and folders of files; `-` is standard input.
    pub paths: &'a [InputPath],
    /// The file store in which `paths`, and the files that options name, are looked up.
    pub store: Store,
    /// The options for opening and parsing the files.
    pub look: InspectOptions<'a>,
    /// The settings for the draft: the kind of election, its date, the column roles and so on.
    pub choices: DraftChoices,
    /// Further facts from the user, such as candidates, voters, spellings and the second round.
    pub hints: &'a Hints,
    /// What the commission has decided.
    pub decisions: &'a Decisions,
    /// The edition of the law to apply; by default the one in force on polling day.
    pub edition: Option<&'static Edition>,
    /// The day of voting, if the user gave it. `choices` may have a stand-in.
    pub day: Option<Date>,
    /// The share of the voters who must cast a ballot under a custom rule.
    pub quorum: Option<&'a str>,
    /// The figures that the count must have.
    pub controls: &'a Controls,
    /// The workbook sheets to read; all if empty.
    pub sheets: &'a [String],
    /// The `--only` and `--skip` row filters.
    pub filters: &'a [RowFilter],
    /// Whether `--strict` is set: any guess or unused input is an error.
    pub is_strict: bool,
    /// Whether a publisher's profile is used, and which.
    pub profile: &'a ByProfile,
    /// The options of the counting engine.
    pub options: Options<'a>,
    /// What the plan is wanted for.
    pub purpose: Purpose,
    /// Whether the digests of ballot files need to be computed.
    pub digests: Digests,
    /// The commission and any further tables to append to `election.toml`.
    pub commission: &'a str,
}

/// Whether and how a publisher's profile is chosen for the files.
pub enum ByProfile {
    /// Use no profile.
    No,
    /// Use a built-in profile if one fits the files.
    Recognised,
    /// Use this profile.
    Named(Profile),
}

/// What a plan is wanted for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// Only to add up the votes.
    Sums,
    /// To determine who is elected, without saving the election.
    Outcome,
    /// To write the folder of an election, which may be counted later.
    Draft,
    /// To write the folder and its result.
    Result,
}

/// The result of reading files: their drafted election, its count, and an explanation of the reading.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct Plan {
    /// The drafted `election.toml` and the files that it names.
    pub draft: Draft,
    /// The count of the draft. If the draft leaves anything open, the count uses placeholders and elects nobody.
    pub count: Result<Loaded, Error>,
    /// The explanation, for the user, of how the files are read.
    pub reading: Shown,
    /// The name of the profile that was recognised.
    pub profile: Option<String>,
    /// Whether the files identify who cast each ballot, so that the election's folder must not be published.
    pub names_voters: bool,
    /// For ballot files: whether the user listed the options of every ballot paper.
    pub is_closed: Option<bool>,
    /// Whether there is a second round whose date was not given.
    pub lacks_second_date: bool,
    /// Whether the input is tables of results whose layout was inferred, rather than ballots or files with a profile.
    pub are_tables: bool,
    /// Whether the election was loaded from its folder, so that its files are already in place.
    pub(crate) is_stored: bool,
    /// The ballots as grouped by the scanner, cached so that a change to the draft does not reread them.
    pub(crate) groups: Option<Grouped>,
    /// The number of decimal places of the ballot weights, if ballots are weighted.
    pub(crate) weight_decimals: Option<u8>,
    /// The candidates table, as matched against the files.
    pub(crate) listed: Option<Vec<Candidate>>,
    pub(crate) tables: Vec<TableRoles>,
    pub(crate) forms: Vec<Export>,
    /// What was read from the original files, if a copy of their figures is counted.
    pub(crate) originals: Option<Originals>,
    /// The names and contents of the copied tables that belong to other parts of the election.
    pub(crate) copies: Vec<(String, String)>,
    /// The temporary folder with copies of piped input; deleted when the plan is dropped.
    pub(crate) piped: Option<TempDir>,
}

impl<'a> Request<'a> {
    /// The tables that options name. They hold no votes, though they may lie among the files that do.
    pub(crate) fn side_tables(&self) -> impl Iterator<Item = InputPath> {
        self.hints.tables().chain(self.controls.tables.iter().cloned())
    }

    /// A request to add up the votes in `paths`, with defaults for all other options.
    pub fn new(
        paths: &'a [InputPath],
        look: &InspectOptions<'a>,
        choices: &DraftChoices,
        options: &Options<'a>,
    ) -> Self {
        static UNSAID: std::sync::LazyLock<(Hints, Decisions, Controls)> = std::sync::LazyLock::new(Default::default);
        let mut choices = choices.clone();
        for (chosen, looked) in [
            (&mut choices.encoding, look.encoding),
            (&mut choices.member, look.member),
            (&mut choices.sheet, look.sheet),
        ] {
            *chosen = chosen.take().or(looked.map(str::to_owned));
        }
        Self {
            paths,
            store: paths.first().map(|path| path.store().clone()).unwrap_or_default(),
            look: InspectOptions { described: choices.describe_votes(), max_bytes: options.max_bytes, ..*look },
            day: choices.date,
            quorum: None,
            controls: &UNSAID.2,
            choices,
            hints: &UNSAID.0,
            decisions: &UNSAID.1,
            edition: None,
            sheets: &[],
            filters: &[],
            is_strict: false,
            profile: &ByProfile::No,
            options: *options,
            purpose: Purpose::Sums,
            digests: Digests::Wanted,
            commission: "",
        }
    }
}

impl Plan {
    pub(crate) fn new(draft: Draft, count: Result<Loaded, Error>) -> Self {
        Self {
            draft,
            count,
            reading: Shown::default(),
            profile: None,
            names_voters: false,
            is_stored: false,
            groups: None,
            weight_decimals: None,
            listed: None,
            is_closed: None,
            lacks_second_date: false,
            are_tables: false,
            tables: Vec::new(),
            forms: Vec::new(),
            originals: None,
            piped: None,
            copies: Vec::new(),
        }
    }

    /// Whether the input is ballots or form responses, other than the export of a voting system.
    pub fn are_ballots(&self) -> bool {
        self.groups.is_some() || !self.forms.is_empty()
    }

    /// All files of the election's folder except `election.toml`, each with its name there.
    pub fn inputs(&self, store: &Store) -> Vec<(InputPath, String)> {
        self.draft
            .inputs(store)
            .into_iter()
            .chain(self.copies.iter().map(|copy| in_memory_input(store, copy)))
            .collect()
    }

    /// Moves the count out of the plan, leaving an error in its place.
    pub fn take_count(&mut self) -> Result<Loaded, Error> {
        std::mem::replace(&mut self.count, Err(Error::internal("the count was taken already")))
    }

    /// Enforces what `--strict` requires of every kind of file: the user must name the candidates, and any encoding
    /// other than Unicode.
    fn check_strict(&self, Request { paths, look, choices, hints, .. }: &Request) -> Result<(), DraftError> {
        let mut ledger = Ledger::default();
        if hints.candidates.is_none() && !choices.answers() && (self.is_closed != Some(true) || self.groups.is_some()) {
            ledger.guess(Answer::new(
                [Argument::new("candidates", "FILE")],
                say!("the ballot paper, which is taken from the files otherwise"),
            ));
        }
        // `--encoding` is for the ballots first, so it cannot settle a side table alone.
        let is_side_table = |name: &str| hints.tables().any(|table| table.file_name() == Path::new(name).file_name());
        let sources = self.count.iter().flat_map(|loaded| &loaded.sources);
        for encoding in sources
            .filter(|source| choices.encoding.is_none() && !is_side_table(&source.path))
            .filter_map(|source| source.read_as.as_ref()?.encoding.as_ref())
            .filter(|name| !name.starts_with("utf-"))
        {
            ledger.guess(Answer::new([Argument::new("encoding", encoding)], say!("the letters are not UTF-8")));
        }
        for table in hints.tables().filter(|_| choices.encoding.is_none()) {
            if List::read(&table, look).is_ok_and(|list| !list.dialect.is_unicode()) {
                ledger.guess(Answer::advice(say!("Save {} as UTF-8: its encoding was guessed.", table.display())));
            }
        }
        ledger.ensure_settled(&paths[0].display().to_string(), true)
    }

    /// Moves the count out for display. For tables, its sources are rewritten to the paths that the user gave, since no
    /// election folder is saved.
    pub fn sums(&mut self) -> Result<Loaded, Error> {
        let mut loaded = self.take_count()?;
        if let Some(originals) = self.originals.take() {
            originals.restore(&mut loaded);
        } else if self.are_tables {
            loaded.sources.retain(|source| source.path != "election.toml");
            let paths: std::collections::BTreeMap<&String, &PathBuf> =
                self.draft.files.iter().map(|(path, name)| (name, path)).collect();
            for source in &mut loaded.sources {
                source.path =
                    paths.get(&source.path).map_or_else(|| source.path.clone(), |path| path.display().to_string());
            }
        }
        Ok(loaded)
    }
}

/// Reads files, drafts their election and counts it.
pub fn plan(request: &Request) -> Result<Plan, TallyError> {
    request.choices.columns.iter().try_for_each(|text| ColumnOption::parse(text).map(drop))?;
    let is_kept = matches!(request.purpose, Purpose::Draft | Purpose::Result);
    if is_kept && request.paths.iter().any(is_pipe) {
        return Err(DraftError::StandardInput.into());
    }
    let mut piped = None;
    let paths = resolve_lone_file(request.paths)?
        .iter()
        .map(|path| rereadable(path, &mut piped))
        .collect::<Result<Vec<_>, _>>()?;
    let commission = &(law_toml(request.edition, request.quorum) + request.commission);
    let mut fitted = Request { paths: &paths, commission, ..request.clone() };
    fitted.fit_to_law()?;
    let mut plan = parts::plan_request(&fitted)?;
    plan.reading.lines.extend(fitted.other_law_note());
    if request.is_strict {
        plan.check_strict(request)?;
    }
    plan.piped = piped;
    Ok(plan)
}

/// Applies the request's amendments to the election stored in `folder`, and counts it. Nothing is written: the returned
/// draft has the new text and lists all files.
pub fn continued(folder: &InputPath, request: &Request) -> Result<Plan, TallyError> {
    parts::plan_folder(folder, request)
}

/// The error from planning files, with what the files were taken to be.
pub(crate) struct PlanError {
    pub error: TallyError,
    /// Whether the files were taken for ballots that name or mark their choice.
    pub are_ballots: bool,
}

/// Plans files that can be read more than once: by a profile, else as ballots, else as tables or exports.
pub(crate) fn plan_files(request: &Request) -> Result<Plan, PlanError> {
    let other = |error| PlanError { error, are_ballots: false };
    if let Some(plan) = by_profile(request).map_err(other)? {
        return Ok(plan);
    }
    let ballots = ballots::plan(request, false).map_err(|error| PlanError { error, are_ballots: true })?;
    ballots.map_or_else(|| tables::plan(request).map_err(other), Ok)
}

/// Plans the files by a publisher's profile; `None` if none applies. Only a first count reveals the contests, so the
/// files are counted again if an outcome is wanted.
fn by_profile(request: &Request) -> Result<Option<Plan>, TallyError> {
    let Request { paths, choices, options, purpose, .. } = request;
    let in_folders = paths.iter().any(InputPath::is_dir).then(|| files::expand(paths).ok()).flatten();
    let paths = in_folders.as_deref().unwrap_or(paths);
    let (profile, loaded, is_named) = match request.profile {
        ByProfile::Named(profile) => (profile.clone(), profile.count_inputs(paths, options)?, true),
        ByProfile::Recognised if choices.kind != DraftKind::Majilis => match Profile::recognise_inputs(paths, options)?
        {
            Some((profile, loaded)) => (profile, loaded, false),
            None => return Ok(None),
        },
        _ => return Ok(None),
    };
    let mut draft =
        match profile.draft(&paths.iter().map(|path| path.to_path_buf()).collect::<Vec<_>>(), &loaded, choices) {
            _ if *purpose == Purpose::Sums => Draft::default(),
            Some(draft) => draft,
            None if is_named => {
                return Err(DraftError::File(say!(
                    "no profile says which answer of a question means yes; leave out --profile"
                ))
                .into());
            }
            None => return Ok(None),
        };
    draft.toml.extend([&Ledger::default().reading_toml(Some(false)), request.commission]);
    let reading = shown::by_profile(profile.name(), &loaded);
    let decides = matches!(purpose, Purpose::Outcome | Purpose::Result) && is_countable(&draft);
    let count =
        if decides { Digests::Wanted.load(&draft.toml, &draft.inputs(&request.store), options) } else { Ok(loaded) };
    Ok(Some(Plan { reading, profile: (!is_named).then(|| profile.name().to_owned()), ..Plan::new(draft, count) }))
}

/// Replaces a lone folder that holds a single file by that file; returns any other paths unchanged.
fn resolve_lone_file(paths: &[InputPath]) -> Result<Vec<InputPath>, Error> {
    let inside = match paths {
        [folder] if folder.is_dir() => files::expand(paths)?,
        _ => Vec::new(),
    };
    Ok(if inside.len() == 1 { inside } else { paths.to_vec() })
}

/// Whether a path can be read only once, like standard input or a pipe. A metadata error gives `false`, and is reported
/// when the file is opened.
pub(crate) fn is_pipe(path: &InputPath) -> bool {
    (path.as_os_str() == "-" && path.is_on_disk()) || path.metadata().is_ok_and(|(entry, _)| entry == Entry::Other)
}

/// Returns a path that can be read repeatedly: `path` itself, or for a pipe a copy in the temporary folder `piped`.
fn rereadable(path: &InputPath, piped: &mut Option<TempDir>) -> Result<InputPath, Error> {
    if !is_pipe(path) {
        return Ok(path.clone());
    }
    let copies = match piped {
        Some(copies) => copies,
        None => {
            piped.insert(tempfile::tempdir().map_err(|error| explain(&env::temp_dir().display().to_string(), error))?)
        }
    };
    let name = path.display().to_string();
    let (mut from, called): (Box<dyn Read>, _) = if name == "-" {
        (Box::new(io::stdin().lock()), "standard-input".as_ref())
    } else {
        (Box::new(path.open().map_err(|error| explain(&name, error))?), path.file_name().unwrap_or("pipe".as_ref()))
    };
    let copy = copies.path().join(called);
    File::create_new(&copy)
        .and_then(|mut to| io::copy(&mut from, &mut to))
        .map_err(|error| not_copied(&name, &error))?;
    Ok(path.store().at(copy))
}

fn not_copied(name: &str, error: &io::Error) -> Error {
    Error::new(ErrorKind::Unreadable, name, say!("it cannot be copied to a temporary file: {error}"))
        .help(say!("make room where temporary files are, or name another folder for them by TMPDIR"))
}
