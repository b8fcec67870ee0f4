//! Reads an election's folder from end to end.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use saylau_parliament::calendar::election_day;
use saylau_sheets::input::{InputPath, Store};
use saylau_tally::commission::Commission;
use saylau_tally::correction::Correction;
use saylau_tally::count::{ContestCount, Rankings};
use saylau_tally::election::{Constituency, Election, Region};
use saylau_tally::expected::Expected;
use saylau_tally::finding::{Acceptance, Code, Finding, SetAside, Severity, Source};
use saylau_tally::law::Edition;
use saylau_tally::mapping::Mapping;
use saylau_tally::message::{ToMessage, say};
use saylau_tally::outcome::{RecordedDecision, Value};
use saylau_tally::relations;
use saylau_tally::secrecy::{self, HIGHEST_BOUND};
use saylau_tally::text::{Id, Text};

use crate::assemble::{Assembled, SourceGroup, StationEntry, assemble, place};
use crate::described::Described;
use crate::doubts::{
    alike, assumed, cells, checks, completeness, copies, cut, days, expected, impossible, invalid, lines, skipped,
    uncounted,
};
use crate::grouped::{Digests, DraftHints};
use crate::inputs::{Inputs, RowCounts};
use crate::readers::mapping::Mappings;
use crate::readers::source_rows::SourceRows;
use crate::readers::{selection, unused};
use crate::scope::Scope;
use crate::{below, corrections, described, list_settings, lists, premises, register, unstated, withdrawals};
use saylau_ballots::Scanner;
use saylau_definition::{Constituencies, ContestOf, ElectionFile, FILE, Layout, Purpose, RegisterSettings, Settings};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::{Bytes, Folder, digest};
use saylau_sheets::opening::Wanted;
use toml::Spanned;

/// Options for loading an election: threads, scanner, size limit and progress callback.
#[derive(Clone, Copy, Default)]
pub struct Options<'a> {
    /// The number of threads; one per core if `None`. The result does not depend on it.
    pub threads: Option<usize>,
    /// Which scanner parses ballot files. The result does not depend on it.
    pub scanner: Scanner,
    /// The maximum bytes of text per file. Defaults to 512 MiB or, for a compressed file that is streamed (as ballot
    /// files are), to 250 times its size if that is more.
    pub max_bytes: Option<u64>,
    /// Called with the number of bytes read since the last call, from any thread.
    pub progress: Option<&'a (dyn Fn(u64) + Sync)>,
}

impl Options<'_> {
    /// Returns a file's opening options with the `max_bytes` limit applied.
    pub(crate) fn bounded(&self, opening: &Wanted) -> Wanted {
        Wanted { max_bytes: self.max_bytes, ..opening.clone() }
    }
}

/// Everything read from an election's folder: the definition, the counts and the findings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loaded {
    /// The election, with the constituencies and regions as found in the files where it does not list them.
    pub election: Election,
    /// The count of each contest, in the order of the election; without stations where nothing was counted.
    pub counts: Vec<ContestCount>,
    /// The rankings of ranked-choice contests, for [`keep_paths`](saylau_tally::law::keep_paths). They are never
    /// published.
    pub rankings: Rankings,
    /// The expected and missing stations of each contest for which they are known.
    pub expected: Vec<Expected>,
    /// The findings, ordered by file, line and code; those without a location come first.
    pub findings: Vec<Finding>,
    /// The rows that were not counted, ordered by file and line.
    pub set_aside: Vec<SetAside>,
    /// Every file that was read, ordered by path; the rows of a file that several sources use are counted once.
    pub sources: Vec<Source>,
    /// Which column of the sources became which figure, in the order in which the sources name it.
    pub mappings: Vec<Mapping>,
    /// The recorded decisions, in the order of `election.toml`.
    pub decisions: Vec<RecordedDecision>,
    /// The accepted findings, in the order of `election.toml`; each matches an actual finding.
    pub acceptances: Vec<Acceptance>,
    /// Who signs the result, where `election.toml` names anybody.
    pub commission: Option<Commission>,
    /// The corrections applied to the counts, in order; `None` if `election.toml` names no corrections file.
    pub corrections: Option<Vec<Correction>>,
    /// Each contest's secrecy threshold: a row with some ballots but fewer than this could reveal how somebody voted. 0
    /// turns the check off.
    pub min_ballots: Vec<u64>,
    /// The SHA-256 digest of the record of the result that this one replaces.
    pub replaces: Option<String>,
    /// The record of an earlier result, where the election's file names one: its path and its bytes.
    pub previous: Option<(String, Vec<u8>)>,
    /// Groups of stations that always share a row when rows are merged.
    pub together: Vec<Vec<Id>>,
    /// The text of the lines that findings point at, by (file, line number). Covers the first hundred findings of each
    /// code, in files that were held in memory.
    pub lines: BTreeMap<(String, u64), String>,
}

/// Reads an election's folder into counts and findings.
pub fn load(dir: &Path, options: &Options) -> Result<Loaded, Error> {
    load_folder(&InputPath::on_disk(dir), options)
}

#[doc(hidden)]
pub fn load_folder(dir: &InputPath, options: &Options) -> Result<Loaded, Error> {
    with_thread_pool(options, || {
        let folder = Folder::at(dir)?;
        let toml = folder.read(FILE).map_err(|error| {
            error.help(say!(
                "an election's folder holds a file of this name; `saylau init FILES --out FOLDER` begins one"
            ))
        })?;
        read(&folder, &toml, DraftHints::NONE, options)
    })
}

/// Loads an election from the text of an unsaved `election.toml` and files anywhere on disk, each paired with the name
/// that the TOML uses for it.
pub fn load_files(toml: &str, files: &[(PathBuf, String)], options: &Options) -> Result<Loaded, Error> {
    DraftHints::NONE.load(toml, &Store::default().named(files), options)
}

impl Digests {
    /// Like [`load_files`], but may skip computing file digests if they are not wanted.
    pub fn load(self, toml: &str, files: &[(InputPath, String)], options: &Options) -> Result<Loaded, Error> {
        DraftHints::new(None, &[], self).load(toml, files, options)
    }
}

impl DraftHints<'_> {
    /// Like [`load_files`], but does not read again what drafting has read.
    pub fn load(self, toml: &str, files: &[(InputPath, String)], options: &Options) -> Result<Loaded, Error> {
        with_thread_pool(options, || {
            let folder = Folder::of_inputs(files);
            let (sha256, length) = (digest(toml.as_bytes()), toml.len() as u64);
            let toml = Bytes { path: FILE.to_owned(), content: toml.into(), sha256, length, read_as: None };
            read(&folder, &toml, self, options)
        })
    }
}

/// Loads files using a profile, given as (name, content), which describes a file format rather than an election. Each
/// file is paired with a name, used in messages and matched against the profile's `files`.
pub fn load_by_profile(
    profile: (&str, &[u8]),
    files: &[(PathBuf, String)],
    options: &Options,
) -> Result<Loaded, Error> {
    load_inputs_by_profile(profile, &Store::default().named(files), options)
}

#[doc(hidden)]
pub fn load_inputs_by_profile(
    (name, profile): (&str, &[u8]),
    files: &[(InputPath, String)],
    options: &Options,
) -> Result<Loaded, Error> {
    with_thread_pool(options, || {
        let folder = Folder::of_inputs(files);
        let names: Vec<String> = files.iter().map(|(_, name)| name.clone()).collect();
        let file = ElectionFile::profile(name, profile)?;
        let mut settings = file.profile_settings(&names, &[])?;
        let mut read = None;
        if settings.sources.iter().any(|source| matches!(source.contest, ContestOf::Columns(_))) {
            let inputs = Inputs::new(&folder, &file, &settings, options)?;
            let described = described::read(&folder, &file, &settings, &inputs, DraftHints::NONE, options)?;
            settings = file.profile_settings(&names, &described.contests())?;
            read = Some(described).filter(|_| settings.sources.iter().all(described::is_read_without_contests));
        }
        let toml = Bytes { path: FILE.to_owned(), content: profile.to_vec(), ..Bytes::default() };
        run_pipeline(&folder, &toml, &file, settings, read, DraftHints::NONE, options)
    })
}

/// Runs `read` in a pool with the requested number of threads, or directly if none is requested.
fn with_thread_pool(options: &Options, read: impl FnOnce() -> Result<Loaded, Error> + Send) -> Result<Loaded, Error> {
    let Some(threads) = options.threads else { return read() };
    let pool = rayon::ThreadPoolBuilder::new()
        .num_threads(threads)
        .build()
        .map_err(|error| Error::internal(format!("no threads: {error}")))?;
    pool.install(read)
}

fn read(folder: &Folder, toml: &Bytes, drafted: DraftHints, options: &Options) -> Result<Loaded, Error> {
    let file = ElectionFile::new(&toml.content)?;
    let settings = file.settings()?;
    run_pipeline(folder, toml, &file, settings, None, drafted, options)
}

/// Runs the whole pipeline: reads, assembles, corrects and checks. `read` holds described files that are already
/// extracted, and `file` is the TOML that `settings` came from.
fn run_pipeline(
    folder: &Folder,
    toml: &Bytes,
    file: &ElectionFile,
    mut settings: Settings,
    read: Option<Described>,
    drafted: DraftHints,
    options: &Options,
) -> Result<Loaded, Error> {
    let (mut sources, mut mappings) = (vec![source(toml, 0, 0)], Mappings::default());
    let mut findings = below::import_results(folder, file, &mut settings, &mut sources)?;
    let parts = below::parts::import(folder, file, &mut settings, &mut sources, &mut findings)?;

    let registered = enter_register(folder, file, &settings, options, (&mut mappings, &mut sources, &mut findings))?;

    let inputs = Inputs::new(folder, file, &settings, options)?;
    let described = match read {
        Some(read) => read,
        None => described::read(folder, file, &settings, &inputs, drafted, options)?,
    };
    described::fill_in_options(&mut settings, file, &inputs, &described)?;
    let mut scope = Scope::new(&settings, file, registered.as_ref());
    scope.parts = parts;
    let (mut files, mut readings) = inputs.read(&scope, folder, options, described, drafted)?;
    require_votes_each(&scope, &inputs, &readings)?;
    let rows_of = |reading: &SourceRows| RowCounts {
        read: reading.rows,
        skipped: reading.skipped.rows,
        mapping: reading.mapping.clone().map(|mapping| mappings.number(mapping)),
    };
    let rows: Vec<RowCounts> = readings.iter().map(rows_of).collect();
    let columns: Vec<_> = readings.iter().map(|reading| reading.mapping.clone()).collect();
    let selected: Vec<Option<Vec<bool>>> = readings.iter().map(|reading| reading.selected.clone()).collect();
    let ranked = ranked(&scope, &inputs, &readings);
    findings.extend(skipped::findings(&inputs, &readings));
    let unused = unused::merge_across_files(&scope, &inputs, &readings);
    findings.extend(selection::findings(&inputs, &readings));
    let mut totals: Vec<_> = readings.iter_mut().flat_map(|reading| reading.wrong_totals.drain(..)).collect();
    let mut assembled = assemble(&scope, &inputs, readings)?;
    every_row_is_accounted_for(&inputs, &rows, &assembled)?;
    unstated::fill_in_present(&scope, &mut assembled)?;
    findings.extend(unstated::add_blank_to_invalid(&scope, &mut assembled));
    let corrections = make_corrections(folder, file, &scope, &mut assembled, &mut sources)?;
    let filled = unstated::fill_in_invalid(&scope, &mut assembled, corrections.as_deref().unwrap_or_default());
    let previous = read_previous(folder, file, &settings, &mut sources)?;

    totals.retain(|total| !total.is_settled_by(corrections.as_deref().unwrap_or_default()));
    findings.extend(totals.into_iter().map(|total| total.finding).chain(assembled.findings.drain(..)));
    findings.extend(protocol_contradictions(&scope, &inputs, &assembled)?);
    findings.extend(checks::compare(&scope, &inputs, &assembled));
    findings.extend(copies::check(&scope, &inputs, &assembled));
    findings.extend(below::stations::summary(&scope, &inputs, &assembled).unwrap_or_default());
    sources.extend(inputs.sources(&files, &rows, &selected, &assembled.taken, &assembled.aside));
    add_originals(folder, file, &mut sources)?;
    inputs.read_again(&scope, folder, &mut files, &assembled.aside)?;
    let set_aside = inputs.set_aside(&scope, &files, &assembled.aside);

    let counts = counts(&scope, &mut assembled);
    let mut election = complete_election(&scope, &counts);
    findings.extend(withdrawals::carry_over(file, &mut election)?);
    findings.extend(lists::enter(file, &mut election)?);
    let list_settings = list_settings::enter(file, &mut election)?;
    let list_settings = (!list_settings.is_empty()).then(|| Edition::lists_value(&list_settings));
    findings.extend(days::findings(&settings, corrections.as_deref().unwrap_or_default()));
    let rankings = assembled.rankings.finish(&scope, &ranked);
    findings.extend(mark_first_preferences(&scope, &ranked, &mut election));
    let (incomplete, alike) = rayon::join(
        || completeness::check(&scope, &election, &counts, &assembled.aside),
        || alike::check(&scope, &election, &counts),
    );
    findings.extend(incomplete.into_iter().chain(alike));
    findings.extend(check_election_date(file, &settings)?);
    findings.extend(settings.min_ballots.as_ref().and_then(|bound| bound_too_high(file, bound)));
    counts.iter().try_for_each(check_no_overflow)?;
    let revision = file.premises().revision;
    findings.extend(impossible::check(&election, &counts, revision));
    let ballot_files = cut::BallotFiles { folder, inputs: &inputs, files: &files, mappings: &columns };
    findings.extend(ballot_files.check(&scope, &election, &counts));
    findings.extend(invalid::check(&scope, &election, &counts, &filled, list_settings.as_deref()));
    premises::check(&scope, &election, &counts, list_settings.as_deref(), &mut findings);
    findings.extend(uncounted::findings(&unused, &settings, &election, &counts));
    let acceptances = validated_acceptances(file, &settings.acceptances, &findings)?;
    let expected = expected::expected(&scope, &election, &counts, &findings, &acceptances);
    findings.extend(assumed::findings(&scope, &election, &expected));
    findings.extend(sources.iter().flat_map(|source| assumed::workbook_warnings(folder, source, revision)));
    cells::add_columns(&scope, &inputs, &files, &mut findings);
    sort(&mut findings);
    // A malformed row is reported by every source that uses its file.
    findings.dedup();
    let lines = lines::for_findings(&inputs, &files, &findings);
    sources.sort();
    let mappings = mappings.in_order_of(&mut sources);
    let Settings { decisions, commission, min_ballots, together, replaces, .. } = settings;
    let min_ballots = min_ballots.map(Spanned::into_inner);
    let min_ballots = election.contests.iter().map(|contest| secrecy::bound(&contest.kind, min_ballots)).collect();
    Ok(Loaded {
        election,
        counts,
        rankings,
        expected,
        findings,
        set_aside,
        sources,
        mappings,
        decisions,
        acceptances,
        commission,
        corrections,
        min_ballots,
        replaces,
        previous,
        together,
        lines,
    })
}

/// Reads the register of stations, if there is one, and accounts for its file.
fn enter_register(
    folder: &Folder,
    file: &ElectionFile,
    settings: &Settings,
    options: &Options,
    (mappings, sources, findings): (&mut Mappings, &mut Vec<Source>, &mut Vec<Finding>),
) -> Result<Option<register::Register>, Error> {
    let Some(register_settings) = &settings.register else { return Ok(None) };
    let bytes = read_register(folder, file, register_settings, options)?;
    let read = register::read(&Scope::new(settings, file, None), register_settings, &bytes)?;
    let mappings = vec![mappings.number(Arc::new(read.mapping))];
    sources.push(Source { rows_skipped: read.skipped.rows, mappings, ..source(&bytes, read.rows, 0) });
    findings.extend(skipped::finding(&bytes.path, &read.skipped));
    Ok(Some(read.register))
}

/// The indices of the contests whose counted sources contain ranked ballots.
fn ranked(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> BTreeSet<usize> {
    let counted =
        |reading: &&SourceRows| scope.settings.sources[inputs.usages[reading.usage].source].purpose == Purpose::Count;
    readings.iter().filter(counted).flat_map(|reading| reading.ranked.iter().copied()).collect()
}

/// Marks the `ranked` contests whose rule counts only first preferences, and returns a warning for each.
fn mark_first_preferences(scope: &Scope, ranked: &BTreeSet<usize>, election: &mut Election) -> Vec<Finding> {
    let by_first = ranked.iter().copied().filter(|at| scope.settings.election.contests[*at].ranked_reading().is_none());
    let mark = |contest: usize| {
        election.contests[contest].ranked = !scope.settings.contests[contest].first_preferences;
        Finding::new(Code::FirstPreferences, Severity::Warning).about(scope.contest_id(contest))
    };
    by_first.map(mark).collect()
}

/// Fails if a multi-seat contest has ballots with several marks but no `votes_each`, since they may be valid.
fn require_votes_each(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> Result<(), Error> {
    // Cast vote records state the number of votes themselves.
    let unsaid = |reading: &&SourceRows| {
        !matches!(scope.settings.sources[inputs.usages[reading.usage].source].layout, Layout::Cvr { .. })
    };
    let tallies = readings.iter().filter(unsaid).flat_map(|reading| &reading.tallies);
    let contests = tallies.filter(|tally| tally.overvoted > 0).map(|tally| tally.located.contest);
    match contests.min().and_then(|contest| scope.settings.contests[contest].votes_unsaid.clone()) {
        None => Ok(()),
        Some(span) => Err(scope
            .file
            .complain(span, say!("ballots have several marks, and nothing says how many votes a voter has"))
            .help(say!("write `votes_each = 2` in the contest, or how many there are; with `votes_each = 1` such ballots are invalid"))),
    }
}

/// Checks the election date against the calendar dates given in `election.toml`.
fn check_election_date(file: &ElectionFile, settings: &Settings) -> Result<Vec<Finding>, Error> {
    let Some(calendar) = &settings.calendar else { return Ok(Vec::new()) };
    let place = file.place(calendar.date.clone());
    let findings = election_day(&settings.election, calendar.occasion, &calendar.facts)
        .map_err(|error| file.complain(calendar.date.clone(), error.to_message()))?;
    Ok(findings.into_iter().map(|finding| finding.at(place.clone())).collect())
}

/// Notes that the configured secrecy threshold exceeds the maximum, which is used instead.
fn bound_too_high(file: &ElectionFile, bound: &Spanned<u64>) -> Option<Finding> {
    let written = *bound.get_ref();
    let finding = || Finding::new(Code::BoundTooHigh, Severity::Note).at(file.place(bound.span()));
    (written > HIGHEST_BOUND).then(|| finding().with("bound", written).with("highest", HIGHEST_BOUND))
}

/// Reads the register file; if it is missing, the error points at the setting that names it.
fn read_register(
    folder: &Folder,
    file: &ElectionFile,
    settings: &RegisterSettings,
    options: &Options,
) -> Result<Bytes, Error> {
    let name = &settings.file;
    folder.input(name.get_ref()).map_err(|error| error.spot_in(file, name.span()))?;
    folder.read_text(name.get_ref(), &options.bounded(&settings.opening))
}

/// Applies the corrections file, if there is one, to the counted stations and adds it to `sources`.
fn make_corrections(
    folder: &Folder,
    file: &ElectionFile,
    scope: &Scope,
    assembled: &mut Assembled,
    sources: &mut Vec<Source>,
) -> Result<Option<Vec<Correction>>, Error> {
    let Some(name) = &scope.settings.corrections else { return Ok(None) };
    let bytes = folder.read(name.get_ref()).map_err(|error| error.spot_in(file, name.span()))?;
    let made = corrections::apply(scope, &bytes, assembled)?;
    sources.push(source(&bytes, u64::try_from(made.len()).unwrap_or(u64::MAX), 0));
    Ok(Some(made))
}

/// Reads the `record.json` of the previous result, if one is named, and adds it to `sources`.
fn read_previous(
    folder: &Folder,
    file: &ElectionFile,
    settings: &Settings,
    sources: &mut Vec<Source>,
) -> Result<Option<(String, Vec<u8>)>, Error> {
    let Some(named) = &settings.previous else { return Ok(None) };
    let name = named.get_ref().trim_end_matches('/');
    let is_file = Path::new(name).extension().is_some_and(|extension| extension == "json");
    let name = if is_file { name.to_owned() } else { format!("{name}/record.json") };
    let bytes = folder.read(&name).map_err(|error| error.spot_in(file, named.span()))?;
    sources.push(source(&bytes, 0, 0));
    Ok(Some((name, bytes.content)))
}

/// Adds the files whose figures were copied to `sources`. Fails if one has changed, since its copy is then out of date.
fn add_originals(folder: &Folder, file: &ElectionFile, sources: &mut Vec<Source>) -> Result<(), Error> {
    for original in file.originals() {
        let (name, span) = (original.file.get_ref(), original.file.span());
        let bytes = folder.read(name).map_err(|error| error.spot_in(file, span.clone()))?;
        if bytes.sha256 != original.sha256 {
            let error = file.complain(span, say!("`{name}` has changed since its figures were copied"));
            return Err(error.help(say!("put the original back, or start again from the changed file")));
        }
        if sources.iter().all(|known| known.path != bytes.path) {
            sources.push(source(&bytes, 0, 0));
        }
    }
    Ok(())
}

/// Checks the invariant that every row read was either counted or set aside, exactly once.
fn every_row_is_accounted_for(inputs: &Inputs, rows: &[RowCounts], assembled: &Assembled) -> Result<(), Error> {
    let mut aside = vec![BTreeMap::new(); inputs.usages.len()];
    for row in &assembled.aside {
        let by_contest: &mut BTreeMap<_, u64> = aside[row.origin.usage].entry(row.origin.place).or_default();
        *by_contest.entry(row.about.0).or_default() += 1;
    }
    for (usage, aside) in aside.into_iter().enumerate() {
        // A row may be set aside in several contests, and a lone carriage return starts a new row on the same line.
        let aside: u64 = aside.values().filter_map(|by_contest| by_contest.values().max()).sum();
        let (read, taken) = (rows[usage].read, assembled.taken[usage]);
        if read != taken + aside {
            let path = inputs.path(usage);
            return Err(Error::internal(format!("{path}: of {read} rows {taken} are counted and {aside} set aside")));
        }
    }
    Ok(())
}

/// Fails if summing a contest's figures would overflow, so that later code can add them safely.
fn check_no_overflow(count: &ContestCount) -> Result<(), Error> {
    let counts = || count.stations.iter().map(|station| &station.count);
    let votes = counts().flat_map(|count| &count.votes).map(|votes| u128::from(*votes));
    let accounts = counts().flat_map(|count| count.accounts.values()).map(|figure| u128::from(figure.sum));
    // Fast path: if the grand total fits, as it nearly always does, so does every partial sum.
    if votes.chain(accounts).sum::<u128>() <= u128::from(u64::MAX) {
        return Ok(());
    }
    let overflow = |error| {
        Error::new(ErrorKind::Overflow, "", say!("the figures of `{}` cannot be added up: {error}", count.contest))
    };
    let sums = count.sums().map_err(overflow)?;
    sums.constituencies.values().try_for_each(|count| count.votes_cast().map(drop)).map_err(overflow)
}

/// Finds arithmetic contradictions within each protocol. Cross-check protocols are included, because one that
/// contradicts itself confirms nothing.
fn protocol_contradictions(scope: &Scope, inputs: &Inputs, assembled: &Assembled) -> Result<Vec<Finding>, Error> {
    let mut findings = Vec::new();
    for ((group, contest), entries) in &assembled.stations {
        for entry in entries {
            let count = &entry.count.count;
            // Votes alone contradict nothing.
            if count.accounts.is_empty() && count.votes_cast().is_ok() {
                continue;
            }
            let votes_each = scope.settings.election.contests[*contest].votes_each;
            let doubts = relations::contradictions(count, votes_each).map_err(|error| {
                let message = say!("the figures of the station `{}` cannot be added up: {error}", entry.count.station);
                Error::new(ErrorKind::Overflow, "", message)
            })?;
            let excess = impossible::excess_votes(count, votes_each).filter(|_| entry.is_revised(scope, inputs));
            for mut finding in doubts.into_iter().chain(excess) {
                if *group != SourceGroup::Count {
                    finding = as_check_finding(&finding);
                }
                finding.place = entry.origin().map(|origin| place(inputs, origin));
                findings.push(finding.about(scope.contest_id(*contest)).station(&entry.count.station));
            }
        }
    }
    Ok(findings)
}

/// Recodes a contradiction as one in a cross-check protocol, which a verifier cannot reproduce because the record holds
/// only counted figures.
fn as_check_finding(contradiction: &Finding) -> Finding {
    let figure = |(name, value): (&String, &Value)| match value {
        Value::Number(number) => Some(format!("{name} = {number}")),
        _ => None,
    };
    let figures = contradiction.values.iter().filter_map(figure).collect::<Vec<_>>().join(", ");
    Finding::new(Code::CheckContradictsItself, contradiction.severity)
        .with("relation", Value::Text(contradiction.code.clone()))
        .with("figures", Value::Text(figures))
}

/// Builds the result's entry for a file, with its digest and row counts.
pub(crate) fn source(bytes: &Bytes, rows_read: u64, rows_set_aside: u64) -> Source {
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

fn counts(scope: &Scope, assembled: &mut Assembled) -> Vec<ContestCount> {
    let contests = scope.settings.election.contests.iter().enumerate();
    contests
        .map(|(number, contest)| {
            let entries: Vec<StationEntry> =
                assembled.stations.remove(&(SourceGroup::Count, number)).unwrap_or_default();
            let mut stations: Vec<_> = entries.into_iter().map(|entry| entry.count).collect();
            // They have taken over the room of the entries, which are longer.
            stations.shrink_to_fit();
            ContestCount { contest: contest.id.clone(), stations }
        })
        .collect()
}

/// Returns the election with unlisted regions and constituencies filled in from the counts.
fn complete_election(scope: &Scope, counts: &[ContestCount]) -> Election {
    let mut election = scope.settings.election.clone();
    for (number, count) in counts.iter().enumerate() {
        if scope.settings.contests[number].constituencies == Constituencies::AsFound {
            election.contests[number].constituencies = found_constituencies(scope, number, count);
        }
    }
    if election.regions.is_empty() {
        let listed = election.contests.iter().flat_map(|contest| &contest.constituencies);
        let listed = listed.filter_map(|constituency| constituency.region.as_ref());
        let mut found: BTreeSet<&Id> = listed.collect();
        found.extend(counts.iter().flat_map(completeness::regions));
        let regions = in_natural_order(found);
        election.regions = regions.into_iter().map(|id| Region { name: Text::same(id.as_str()), id }).collect();
    }
    election
}

fn found_constituencies(scope: &Scope, contest: usize, count: &ContestCount) -> Vec<Constituency> {
    let settings = &scope.settings.contests[contest];
    let mut found: BTreeSet<&Id> = count.stations.iter().map(|station| &station.constituency).collect();
    // In a second round only some constituencies vote again; the register holds all of them.
    let register = scope.register.filter(|_| !settings.second_round);
    let registered = register.into_iter().flat_map(|register| &register.stations);
    found.extend(registered.filter_map(|station| station.constituencies[contest].as_ref()));
    in_natural_order(found)
        .into_iter()
        .map(|id| Constituency {
            name: Text::same(id.as_str()),
            region: only_region(count, &id),
            id,
            seats: None,
            entitled: None,
            options: settings.shared.clone(),
        })
        .collect()
}

/// The region of a constituency, where all of its stations lie in one.
fn only_region(count: &ContestCount, constituency: &Id) -> Option<Id> {
    let mut stations = completeness::stations_of(count, constituency).iter();
    let first = stations.next()?.region.as_ref()?;
    stations.all(|station| station.region.as_ref() == Some(first)).then(|| first.clone())
}

fn in_natural_order(ids: BTreeSet<&Id>) -> Vec<Id> {
    let mut ids: Vec<Id> = ids.into_iter().cloned().collect();
    ids.sort_by(|a, b| saylau_sheets::natural::natural(a.as_str(), b.as_str()));
    ids
}

fn sort(findings: &mut [Finding]) {
    let key = |finding: &Finding| {
        let place = finding.place.clone();
        let (file, line) = place.as_ref().map_or((None, 0), |place| (Some(place.file.clone()), place.line));
        let column = place.and_then(|place| place.column);
        (file, line, finding.code.clone(), column, finding.contest.clone(), finding.station.clone())
    };
    // The sort is stable, and the findings were made in an order that the files alone determine.
    findings.sort_by_cached_key(key);
}

/// Returns the acceptances; fails if one matches no finding, so that none outlives its reason.
fn validated_acceptances(
    file: &ElectionFile,
    acceptances: &[(std::ops::Range<usize>, Acceptance)],
    findings: &[Finding],
) -> Result<Vec<Acceptance>, Error> {
    acceptances
        .iter()
        .map(|(span, acceptance)| {
            if findings.iter().any(|finding| acceptance.covers(finding)) {
                return Ok(acceptance.clone());
            }
            Err(file
                .complain(span.clone(), say!("no finding `{}` was made that this could accept", acceptance.code))
                .help(say!("remove the acceptance, or correct its code, contest or station")))
        })
        .collect()
}
