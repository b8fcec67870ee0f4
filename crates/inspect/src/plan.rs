//! The one way in. Whatever a person asks of files, they get one [`Plan`]: how they are read, the text of their election, and the count by that text.
//!
//! A profile that fits comes first. Any other file is described once: it holds ballots, or else totals or the export of a voting system.

use std::env;
use std::fs::File;
use std::io::{self, Read};
use std::path::PathBuf;

use crate::draft::held;
use crate::shown::Shown;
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
use crate::ballots::lists::Candidate;
use crate::ballots::{self, Hints};
use crate::export::Export;
use crate::ledger::Ledger;
use crate::originals::Originals;
use crate::taken::TableRoles;
use crate::told::{RowFilter, Told};
use crate::{
    Draft, DraftChoices, DraftError, DraftKind, InspectOptions, Profile, TallyError, files, parts, shown, tables,
};

/// Files, and all that a person says of them.
#[derive(Clone)]
pub struct Request<'a> {
    /// Files and folders of files; `-` is standard input.
    pub paths: &'a [InputPath],
    /// Where these are looked up, and the files that options name.
    pub store: Store,
    /// How they are opened.
    pub look: InspectOptions<'a>,
    /// What is decided, and what their columns are.
    pub choices: DraftChoices,
    /// What is said of ballots.
    pub hints: &'a Hints,
    /// What the commission has decided.
    pub decisions: &'a Decisions,
    /// The edition of the law that decides, if not that of the day.
    pub edition: Option<&'static Edition>,
    /// The only sheets of a workbook that are read; all where none is named.
    pub sheets: &'a [String],
    /// Which of their rows count.
    pub filters: &'a [RowFilter],
    /// Whether nothing may be guessed, and no loose end may stay.
    pub is_strict: bool,
    /// Which profile describes them.
    pub profile: &'a ByProfile,
    /// How the engine reads.
    pub options: Options<'a>,
    /// What the plan is wanted for.
    pub purpose: Purpose,
    /// Whether anybody will see the digests of ballot files.
    pub digests: Digests,
    /// The lines of the commission, for the end of `election.toml`.
    pub commission: &'a str,
}

/// Whether files are described by a profile.
pub enum ByProfile {
    /// They are not.
    No,
    /// They are, if one that ships with the program fits them.
    Recognised,
    /// By this one.
    Named(Profile),
}

/// What a plan is wanted for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// To add up.
    Sums,
    /// To say who is elected, without keeping the election.
    Outcome,
    /// To write the folder of an election, which may be counted later.
    Draft,
    /// To write the folder and its result.
    Result,
}

/// How files are read, and what they come to.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct Plan {
    /// Their `election.toml` and its files.
    pub draft: Draft,
    /// The count by it. Where it leaves anything open, the count has stand-ins for that and elects nobody.
    pub count: Result<Loaded, Error>,
    /// How the files are read.
    pub reading: Shown,
    /// The name of the profile that was recognised.
    pub profile: Option<String>,
    /// Whether the files say who cast each ballot, so that the election's folder is not for publishing.
    pub names_voters: bool,
    /// Of ballots: whether a person gave every ballot paper.
    pub is_closed: Option<bool>,
    /// Whether it has a second round of which nobody has said the day.
    pub lacks_second_date: bool,
    /// Whether tables of results are counted by their reading.
    pub are_tables: bool,
    /// Whether it is that of an election's folder, whose files are in their places.
    pub(crate) is_stored: bool,
    /// The ballots as the scanner has grouped them, so that they are not read again when the draft changes.
    pub(crate) groups: Option<Grouped>,
    /// How many decimals the weights of the ballots have, where they have weights.
    pub(crate) weight_decimals: Option<u8>,
    /// The table of candidates, as it was matched with the files.
    pub(crate) listed: Option<Vec<Candidate>>,
    pub(crate) tables: Vec<TableRoles>,
    pub(crate) forms: Vec<Export>,
    /// What was read of the files, where a copy of their figures is counted.
    pub(crate) originals: Option<Originals>,
    /// The names and texts of the copies of figures that other parts of the election count.
    pub(crate) copies: Vec<(String, String)>,
    /// It holds what came through pipes, and is removed with the plan.
    pub(crate) piped: Option<TempDir>,
}

impl<'a> Request<'a> {
    /// The sums of files of which nothing more is said.
    pub fn new(
        paths: &'a [InputPath],
        look: &InspectOptions<'a>,
        choices: &DraftChoices,
        options: &Options<'a>,
    ) -> Self {
        static UNSAID: std::sync::LazyLock<(Hints, Decisions)> = std::sync::LazyLock::new(Default::default);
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
    pub(crate) fn of(draft: Draft, count: Result<Loaded, Error>) -> Self {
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

    /// Whether it is of ballots, other than the export of a voting system.
    pub fn are_ballots(&self) -> bool {
        self.groups.is_some() || !self.forms.is_empty()
    }

    /// The files of its folder but `election.toml`, each with its name there.
    pub fn inputs(&self, store: &Store) -> Vec<(InputPath, String)> {
        self.draft.inputs(store).into_iter().chain(self.copies.iter().map(|copy| held(store, copy))).collect()
    }

    /// Takes the count out.
    pub fn take_count(&mut self) -> Result<Loaded, Error> {
        std::mem::replace(&mut self.count, Err(Error::internal("the count was taken already")))
    }

    /// What `--strict` asks of every kind of file: that a person says who stands, and what the letters are.
    fn guesses_nothing(&self, Request { paths, choices, hints, .. }: &Request) -> Result<(), DraftError> {
        let mut ledger = Ledger::default();
        if hints.candidates.is_none() && !choices.answers() && (self.is_closed != Some(true) || self.groups.is_some()) {
            ledger.guess(say!("--candidates FILE    the ballot paper, which is taken from the files otherwise"));
        }
        let sources = self.count.iter().flat_map(|loaded| &loaded.sources).filter(|_| choices.encoding.is_none());
        for encoding in sources
            .filter_map(|source| source.read_as.as_ref()?.encoding.as_ref())
            .filter(|name| !name.starts_with("utf-"))
        {
            ledger.guess(say!("--encoding {encoding}    the letters are not UTF-8"));
        }
        ledger.settled(&paths[0].display().to_string(), true)
    }

    /// Takes the count out to be shown. That of tables speaks of the files as a person named them, and not of an election that nobody keeps.
    pub fn sums(&mut self) -> Result<Loaded, Error> {
        let mut loaded = self.take_count()?;
        if let Some(originals) = self.originals.take() {
            originals.replace(&mut loaded);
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
    request.choices.columns.iter().try_for_each(|text| Told::parse(text).map(drop))?;
    let is_kept = matches!(request.purpose, Purpose::Draft | Purpose::Result);
    if is_kept && request.paths.iter().any(is_pipe) {
        return Err(DraftError::StandardInput.into());
    }
    let mut piped = None;
    let paths = alone(request.paths)?.iter().map(|path| kept(path, &mut piped)).collect::<Result<Vec<_>, _>>()?;
    let mut plan = parts::of_request(&Request { paths: &paths, ..request.clone() })?;
    if request.is_strict {
        plan.guesses_nothing(request)?;
    }
    plan.piped = piped;
    Ok(plan)
}

/// Adds what a person says to the election in a folder, and counts it. Nothing is written: the draft has the new text, and all files.
pub fn continued(folder: &InputPath, request: &Request) -> Result<Plan, TallyError> {
    parts::of_folder(folder, request)
}

/// Why files have no plan.
pub(crate) struct Unplanned {
    pub error: TallyError,
    /// Whether they were taken for ballots that name or mark their choice.
    pub are_ballots: bool,
}

/// The same of files that can be read more than once.
pub(crate) fn of_files(request: &Request) -> Result<Plan, Unplanned> {
    let other = |error| Unplanned { error, are_ballots: false };
    if let Some(plan) = by_profile(request).map_err(other)? {
        return Ok(plan);
    }
    let ballots = ballots::plan(request, false).map_err(|error| Unplanned { error, are_ballots: true })?;
    ballots.map_or_else(|| tables::plan(request).map_err(other), Ok)
}

/// Only a count by the profile shows which contests there are, so an election that decides them is counted once more.
fn by_profile(request: &Request) -> Result<Option<Plan>, TallyError> {
    let Request { paths, choices, options, purpose, .. } = request;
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
    draft.toml.push_str(request.commission);
    let reading = shown::by_profile(profile.name(), &loaded);
    let decides = matches!(purpose, Purpose::Outcome | Purpose::Result) && is_countable(&draft);
    let count =
        if decides { Digests::Wanted.load(&draft.toml, &draft.inputs(&request.store), options) } else { Ok(loaded) };
    Ok(Some(Plan { reading, profile: (!is_named).then(|| profile.name().to_owned()), ..Plan::of(draft, count) }))
}

/// A folder with one file is that file.
fn alone(paths: &[InputPath]) -> Result<Vec<InputPath>, Error> {
    let inside = match paths {
        [folder] if folder.is_dir() => files::of(paths)?,
        _ => Vec::new(),
    };
    Ok(if inside.len() == 1 { inside } else { paths.to_vec() })
}

/// Whether a file can be read only once. What cannot be asked for its kind is told when it is opened.
pub(crate) fn is_pipe(path: &InputPath) -> bool {
    (path.as_os_str() == "-" && path.is_on_disk()) || path.metadata().is_ok_and(|(entry, _)| entry == Entry::Other)
}

/// A file that can be read more than once: what comes through a pipe is copied into a temporary folder.
fn kept(path: &InputPath, piped: &mut Option<TempDir>) -> Result<InputPath, Error> {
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
