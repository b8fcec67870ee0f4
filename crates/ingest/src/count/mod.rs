//! Counts files as their `election.toml` says. It never asks, so it also verifies stored results.
//!
//! `scope` indexes the contests, options and stations, `inputs` resolves the files, `totals` and `readers` read them,
//! `stations` builds one count per station, `election` completes the definition, and `findings` checks for contradictions and missing data.

pub(crate) mod annulments;
pub(crate) mod assemble;
mod attachments;
mod combination;
pub(crate) mod corrections;
pub(crate) mod decided;
mod election;
pub(crate) mod files;
pub(crate) mod findings;
pub(crate) mod grouped;
pub(crate) mod groups;
pub(crate) mod inputs;
pub(crate) mod list_settings;
pub(crate) mod lists;
pub(crate) mod loaded;
#[doc(hidden)]
pub mod lower_commissions;
pub(crate) mod options;
pub(crate) mod part_stations;
pub(crate) mod premises;
pub(crate) mod rankings;
pub(crate) mod readers;
pub(crate) mod register;
mod repeated_voters;
pub(crate) mod row_set;
pub(crate) mod scope;
pub(crate) mod secrecy;
mod stations;
pub(crate) mod stored_formats;
pub(crate) mod totals;
pub(crate) mod unpacked;
pub(crate) mod unstated;
pub(crate) mod withdrawals;
use std::path::{Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_manifest::{ContestSelector, ElectionFile, FILE, Settings};
use saylau_sources::error::Error;
use saylau_sources::folder::{Bytes, Folder, digest};
use saylau_sources::input::{InputPath, Store};
use saylau_tally::finding::Source;
use saylau_tally::law::Release;

use self::attachments::{add_originals, earlier_results, load_register, read_completed, read_previous};
use self::election::{complete_election, mark_first_preferences};
use self::files::{Digests, Files};
use self::findings::{
    Figures, assumptions, cells, dates, duplicates, expected, lines, sort_findings, truncation, uncounted,
    validated_acceptances,
};
use self::inputs::Inputs;
use self::loaded::Loaded;
use self::lower_commissions::Signed;
use self::options::Options;
use self::readers::mapping::Mappings;
use self::scope::Scope;
use self::stations::{Evidence, Stations, annul_and_fill_in, take_counts};
use self::totals::Totals;

/// Reads an election folder into counts and findings.
///
/// # Errors
///
/// Returns an error if `election.toml` is missing or invalid, an input file cannot be read as described, the register
/// or a correction is invalid, or a sum overflows. Invalid data rows are reported as findings instead.
pub fn load(dir: &Path, options: &Options) -> Result<Loaded, Error> {
    load_folder(&InputPath::on_disk(dir), &Files::new(Digests::Compute), options)
}

/// Like [`load()`], for a folder that may be in memory.
///
/// # Errors
///
/// Returns an error under the same conditions as [`load()`].
pub fn load_folder(dir: &InputPath, files: &Files, options: &Options) -> Result<Loaded, Error> {
    let folder = Folder::at(dir)?;
    let toml = folder.read(FILE).map_err(|error| error.help(msg!("hint-create-manifest")))?;
    count(&toml, Input { folder: &folder, files, options })
}

/// Loads an election from the text of an `election.toml` and files anywhere on disk. Each file is paired with the name
/// that the TOML uses for it.
///
/// # Errors
///
/// Returns an error under the same conditions as [`load()`].
pub fn load_files(toml: &str, files: &[(PathBuf, String)], options: &Options) -> Result<Loaded, Error> {
    Files::new(Digests::Compute).load(toml, &Store::default().named(files), options)
}

impl Files {
    /// Like [`load_files`], but makes only the passes over the files that have not been made.
    ///
    /// # Errors
    ///
    /// Returns an error under the same conditions as [`load()`].
    pub fn load(&self, toml: &str, files: &[(InputPath, String)], options: &Options) -> Result<Loaded, Error> {
        let (sha256, length) = (digest(toml.as_bytes()), toml.len() as u64);
        let toml = Bytes { path: FILE.to_owned(), content: toml.into(), sha256, length, read_as: None };
        count(&toml, Input { folder: &Folder::from_inputs(files), files: self, options })
    }
}

/// Where the files of a count are, and how they are read.
#[derive(Clone, Copy)]
pub(crate) struct Input<'a> {
    pub folder: &'a Folder,
    pub files: &'a Files,
    pub options: &'a Options<'a>,
}

/// Loads files using a profile, given as (name, content), which describes a file format rather than an election. Each
/// file is paired with a name, used in messages and matched against the profile's `files`.
///
/// # Errors
///
/// Returns an error if the profile is invalid, a file cannot be read as the profile describes, or a sum overflows.
pub fn load_by_profile(
    (name, profile): (&str, &[u8]),
    files: &[(InputPath, String)],
    options: &Options,
) -> Result<Loaded, Error> {
    let folder = Folder::from_inputs(files);
    let input = Input { folder: &folder, files: &Files::new(Digests::Compute), options };
    let names: Vec<String> = files.iter().map(|(_, name)| name.clone()).collect();
    with_thread_pool(options, || {
        let mut file = ElectionFile::named(name, profile)?;
        file.group_by = options.group_by.map(str::to_owned);
        let mut settings = file.profile_settings(&names, &[])?;
        let mut read = None;
        if settings.sources.iter().any(|source| matches!(source.contest, ContestSelector::Columns(_))) {
            let totals = totals::read(input, &file, &settings, &Inputs::new(&folder, &file, &settings, options)?)?;
            settings = file.profile_settings(&names, &totals.contest_names())?;
            read = settings.sources.iter().all(totals::can_read_without_contests).then_some(totals);
        }
        let toml = Bytes { path: FILE.to_owned(), content: profile.to_vec(), ..Bytes::default() };
        count_by(&toml, &file, settings, read, input)
    })
}

/// Runs `read` in a pool with the requested number of threads, or directly if none is requested.
fn with_thread_pool(options: &Options, read: impl FnOnce() -> Result<Loaded, Error> + Send) -> Result<Loaded, Error> {
    let Some(threads) = options.threads else { return read() };
    let pool = rayon::ThreadPoolBuilder::new()
        .num_threads(threads)
        .build()
        .map_err(|error| Error::internal(format!("failed to start the thread pool: {error}")))?;
    pool.install(read)
}

fn count(toml: &Bytes, input: Input) -> Result<Loaded, Error> {
    with_thread_pool(input.options, || {
        let mut file = ElectionFile::new(&toml.content)?;
        file.release = input.options.as_release_0_7.then_some(Release::V0_7);
        file.group_by = input.options.group_by.map(str::to_owned);
        count_by(toml, &file, file.settings()?, None, input)
    })
}

/// Counts in three stages: `stations`, `election` and `findings`. `read` contains any described files that are already
/// extracted, and `file` is the TOML that `settings` came from.
fn count_by(
    toml: &Bytes,
    file: &ElectionFile,
    mut settings: Settings,
    read: Option<Totals>,
    input: Input,
) -> Result<Loaded, Error> {
    let Input { folder, options, .. } = input;
    let Signed { parts, mut carried, mut sources, findings } = (options.open_signed)(folder, file, &mut settings)?;
    sources.push(source(toml, 0, 0));
    let mut evidence = Evidence { findings, sources, mappings: Mappings::default() };
    let registered = load_register(input, file, &settings, &mut evidence)?;

    let inputs = Inputs::new(folder, file, &settings, options)?;
    let totals = read.map_or_else(|| totals::read(input, file, &settings, &inputs), Ok)?;
    totals::fill_in_options(&mut settings, file, &inputs, &totals)?;
    let mut scope = Scope::new(&settings, file, registered.as_ref());
    scope.parts = parts;
    let Stations { mut assembled, mut files, columns, rows, selected, ranked, unused, mut corrections, station_rows } =
        stations::read(&scope, &inputs, input, totals, &mut evidence)?;
    let Evidence { mut findings, mut sources, mappings } = evidence;
    let (annulled, filled) = annul_and_fill_in(&scope, &inputs, &mut assembled, &mut corrections, &mut findings)?;
    let previous = read_previous(folder, file, &settings, &mut sources)?;
    let completes = read_completed(folder, file, &mut sources)?;

    findings.extend(duplicates::check(&scope, &inputs, &assembled));
    carried.figures = part_stations::summary(&scope, &inputs, &assembled).unwrap_or_default();
    sources.extend(inputs.sources(&files, &rows, &selected, &assembled.rows_counted, &assembled.rejected));
    add_originals(folder, file, &mut sources)?;
    inputs.reload_for_quoting(&scope, folder, &mut files, &assembled.rejected)?;
    let set_aside = inputs.set_aside(&scope, &files, &assembled.rejected);

    let (counts, groups) = take_counts(&scope, &mut assembled);
    let first_counts = annulments::first_counts(&scope, &counts, &annulled);
    let mut election = complete_election(&scope, &first_counts, annulled);
    findings.extend(annulments::findings(&scope, &election));
    findings.extend(withdrawals::apply(file, &mut election)?);
    let lists = lists::apply(file, &mut election)?;
    list_settings::apply(file, &mut election)?;
    findings.extend(dates::findings(&settings, corrections.as_deref().unwrap_or_default()));
    let rankings = assembled.rankings.finish(&scope, &ranked);
    findings.extend(mark_first_preferences(&scope, &ranked, &mut election));

    let ballot_files = truncation::BallotFiles { folder, inputs: &inputs, files: &files, mappings: &columns };
    let figures = Figures {
        election: &election,
        counts: &counts,
        first_counts: &first_counts,
        rejected: &assembled.rejected,
        filled: &filled,
    };
    figures.check(&scope, &ballot_files, &mut findings)?;
    findings.extend(uncounted::findings(&unused, &settings, &election, &first_counts));
    let acceptances = validated_acceptances(&scope, &findings)?;
    let expected = expected::expected(&scope, &election, &counts, &findings, &acceptances);
    findings.extend(assumptions::findings(&scope, &election, &expected));
    findings.extend(sources.iter().flat_map(|source| assumptions::workbook_warnings(folder, source, file.extra())));
    cells::add_columns(&scope, &inputs, &files, &mut findings);
    sort_findings(&mut findings);
    // A malformed row is reported by every source that uses its file.
    findings.dedup();
    let lines = lines::for_findings(&inputs, &files, &findings);
    sources.sort();
    let mappings = mappings.into_ordered(&mut sources);
    let ballots = secrecy::Ballots { sources: &sources, mappings: &mappings, weighted: assembled.weighted };
    let secrecy = secrecy::policy(toml, file, &settings, (&election, &counts), ballots);
    let Settings { decisions, commission, replaces, .. } = settings;
    Ok(Loaded {
        election,
        counts,
        groups,
        rankings,
        expected,
        lists,
        parts: carried,
        earlier: earlier_results(file, replaces.as_ref()),
        findings,
        set_aside,
        sources,
        mappings,
        decisions,
        acceptances,
        commission,
        corrections,
        secrecy,
        replaces,
        previous,
        completes,
        ignored: file.extra().ignore.clone(),
        confirmed: file.extra().confirmed.clone(),
        counts_copy: !file.extra().originals.is_empty(),
        station_rows,
        lines,
    })
}

/// Builds the result's entry for a file, with its digest and row counts.
pub fn source(bytes: &Bytes, rows_read: u64, rows_set_aside: u64) -> Source {
    Source {
        path: bytes.path.clone(),
        sha256: bytes.sha256.clone(),
        bytes: bytes.length,
        read_as: bytes.read_as.clone(),
        rows_read,
        rows_counted: rows_read - rows_set_aside,
        rows_set_aside,
        ..Source::default()
    }
}
