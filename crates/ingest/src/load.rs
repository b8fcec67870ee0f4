//! The pipeline that loads an election folder.
//!
//! `scope` indexes the contests, options and stations, `inputs` resolves the files, `described` and `readers` read them,
//! `assemble` builds one count per station, and `doubts` checks for contradictions and missing data.

use crate::part_stations;
use crate::{Loaded, Options};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_sources::input::{InputPath, Store};
use saylau_tally::annulment::Annulment;
use saylau_tally::correction::Correction;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Constituency, Election, Region};
use saylau_tally::finding::{Acceptance, Code, Finding, Severity, Source};
use saylau_tally::law::Release;
use saylau_tally::outcome::Value;
use saylau_tally::relations;
use saylau_tally::replacement::EarlierResults;
use saylau_tally::secrecy::Policy;
use saylau_tally::sort::CompactSort;
use saylau_tally::text::{Id, Text};

use crate::assemble::{Assembled, SourceGroup, assemble};
use crate::below::Signed;
use crate::described::Described;
use crate::doubts::{
    FindingExt, alike, assumptions, calendar, cells, completeness, cross_check, dates, duplicates, expected,
    impossible, invalid, lines, skipped, truncation, uncounted,
};
use crate::grouped::{Digests, DraftHints};
use crate::inputs::{Inputs, RowCounts};
use crate::loaded::CompletedRecord;
use crate::readers::mapping::Mappings;
use crate::readers::source_rows::SourceRows;
use crate::readers::{selection, unused};
use crate::scope::Scope;
use crate::{
    annulments, corrections, described, list_settings, lists, premises, register, secrecy, unstated, withdrawals,
};
use saylau_manifest::{Constituencies, ContestSelector, ElectionFile, FILE, Layout, Purpose, Settings};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::{Bytes, Folder, digest};

/// Reads an election folder into counts and findings.
///
/// # Errors
///
/// Returns an error if `election.toml` is missing or invalid, an input file cannot be read as described, the register
/// or a correction is invalid, or a sum overflows. Invalid data rows are reported as findings instead.
pub fn load(dir: &Path, options: &Options) -> Result<Loaded, Error> {
    load_folder(&InputPath::on_disk(dir), options)
}

/// Like [`load()`], for a folder that may be in memory.
///
/// # Errors
///
/// Returns an error under the same conditions as [`load()`].
pub fn load_folder(dir: &InputPath, options: &Options) -> Result<Loaded, Error> {
    with_thread_pool(options, || {
        let folder = Folder::at(dir)?;
        let toml = folder.read(FILE).map_err(|error| error.help(msg!("hint-create-manifest")))?;
        read(&folder, &toml, DraftHints::NONE, options)
    })
}

/// Loads an election from the text of an `election.toml` and files anywhere on disk. Each file is paired with the name
/// that the TOML uses for it.
///
/// # Errors
///
/// Returns an error under the same conditions as [`load()`].
pub fn load_files(toml: &str, files: &[(PathBuf, String)], options: &Options) -> Result<Loaded, Error> {
    DraftHints::NONE.load(toml, &Store::default().named(files), options)
}

impl Digests {
    /// Like [`load_files`], but may skip computing file digests if they are not wanted.
    ///
    /// # Errors
    ///
    /// Returns an error under the same conditions as [`load()`].
    pub fn load(self, toml: &str, files: &[(InputPath, String)], options: &Options) -> Result<Loaded, Error> {
        DraftHints::new(None, &[], self).load(toml, files, options)
    }
}

impl DraftHints<'_> {
    /// Like [`load_files`], but reuses the data read while generating `election.toml`.
    ///
    /// # Errors
    ///
    /// Returns an error under the same conditions as [`load()`].
    pub(crate) fn load(self, toml: &str, files: &[(InputPath, String)], options: &Options) -> Result<Loaded, Error> {
        with_thread_pool(options, || {
            let folder = Folder::from_inputs(files);
            let (sha256, length) = (digest(toml.as_bytes()), toml.len() as u64);
            let toml = Bytes { path: FILE.to_owned(), content: toml.into(), sha256, length, read_as: None };
            read(&folder, &toml, self, options)
        })
    }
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
    with_thread_pool(options, || {
        let folder = Folder::from_inputs(files);
        let names: Vec<String> = files.iter().map(|(_, name)| name.clone()).collect();
        let file = ElectionFile::named(name, profile)?;
        let mut settings = file.profile_settings(&names, &[])?;
        let mut read = None;
        if settings.sources.iter().any(|source| matches!(source.contest, ContestSelector::Columns(_))) {
            let inputs = Inputs::new(&folder, &file, &settings, options)?;
            let described = described::read(&folder, &file, &settings, &inputs, DraftHints::NONE, options)?;
            settings = file.profile_settings(&names, &described.contest_names())?;
            read = settings.sources.iter().all(described::can_read_without_contests).then_some(described);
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
        .map_err(|error| Error::internal(format!("failed to start the thread pool: {error}")))?;
    pool.install(read)
}

fn read(folder: &Folder, toml: &Bytes, hints: DraftHints, options: &Options) -> Result<Loaded, Error> {
    let mut file = ElectionFile::new(&toml.content)?;
    file.release = options.as_release_0_7.then_some(Release::V0_7);
    let settings = file.settings()?;
    run_pipeline(folder, toml, &file, settings, None, hints, options)
}

/// Returns how many rows a source read and skipped, and adds its mapping to `mappings`.
fn row_counts(reading: &SourceRows, mappings: &mut Mappings) -> RowCounts {
    let mapping = reading.mapping.clone().map(|mapping| mappings.insert(mapping));
    RowCounts { read: reading.rows, skipped: reading.skipped.rows, mapping }
}

/// Runs the whole pipeline: reads, assembles, corrects and checks. `read` contains any described files that are already
/// extracted, and `file` is the TOML that `settings` came from.
fn run_pipeline(
    folder: &Folder,
    toml: &Bytes,
    file: &ElectionFile,
    mut settings: Settings,
    read: Option<Described>,
    hints: DraftHints,
    options: &Options,
) -> Result<Loaded, Error> {
    let Signed { parts, mut acts, mut sources, mut findings } = (options.open_signed)(folder, file, &mut settings)?;
    sources.push(source(toml, 0, 0));
    let mut mappings = Mappings::default();

    let registered = load_register(folder, file, &settings, options, (&mut mappings, &mut sources, &mut findings))?;

    let inputs = Inputs::new(folder, file, &settings, options)?;
    let described = read.map_or_else(|| described::read(folder, file, &settings, &inputs, hints, options), Ok)?;
    described::fill_in_options(&mut settings, file, &inputs, &described)?;
    let mut scope = Scope::new(&settings, file, registered.as_ref());
    scope.parts = parts;
    let (mut files, mut readings) = inputs.read(&scope, folder, options, described, hints)?;
    require_votes_each(&scope, &inputs, &readings)?;
    let rows: Vec<RowCounts> = readings.iter().map(|reading| row_counts(reading, &mut mappings)).collect();
    let columns: Vec<_> = readings.iter().map(|reading| reading.mapping.clone()).collect();
    let ranked = ranked_contests(&scope, &inputs, &readings);
    findings
        .extend(readings.iter().filter_map(|reading| skipped::finding(inputs.path(reading.usage), &reading.skipped)));
    let unused = unused::merge_across_files(&scope, &inputs, &readings);
    findings.extend(selection::findings(&inputs, &readings));
    let selected: Vec<_> = readings.iter_mut().map(|reading| reading.selected.take()).collect();
    let mut totals: Vec<_> = readings.iter_mut().flat_map(|reading| reading.pending_mismatches.drain(..)).collect();
    let mut unreadable: Vec<_> = readings.iter_mut().flat_map(|reading| reading.unreadable_cells.drain(..)).collect();
    let mut assembled = assemble(&scope, &inputs, readings)?;
    check_row_accounting(&inputs, &rows, &assembled)?;
    unstated::fill_in_present(&scope, &mut assembled)?;
    findings.extend(unstated::add_blank_to_invalid(&scope, &mut assembled));
    let mut corrections = apply_corrections(folder, &scope, &mut assembled, &mut unreadable, &mut sources)?;
    totals.retain(|total| unreadable.is_empty() && !total.is_resolved_by(corrections.as_deref().unwrap_or_default()));
    findings.extend(totals.into_iter().map(|total| total.finding).chain(assembled.findings.drain(..)));
    findings.extend(unreadable.into_iter().map(|cell| cell.finding));
    let (annulled, filled) = annul_and_fill_in(&scope, &inputs, &mut assembled, &mut corrections, &mut findings)?;
    let previous = read_previous(folder, file, &settings, &mut sources)?;
    let completes = read_completed(folder, file, &mut sources)?;

    findings.extend(duplicates::check(&scope, &inputs, &assembled));
    acts.figures = part_stations::summary(&scope, &inputs, &assembled).unwrap_or_default();
    sources.extend(inputs.sources(&files, &rows, &selected, &assembled.rows_counted, &assembled.aside));
    add_originals(folder, file, &mut sources)?;
    inputs.reload_for_quoting(&scope, folder, &mut files, &assembled.aside)?;
    let set_aside = inputs.set_aside(&scope, &files, &assembled.aside);

    let counts = take_counts(&scope, &mut assembled);
    let first_counts = annulments::first_counts(&scope, &counts, &annulled);
    let mut election = complete_election(&scope, &first_counts, annulled);
    findings.extend(annulments::findings(&scope, &election));
    findings.extend(withdrawals::apply(file, &mut election)?);
    let lists = lists::apply(file, &mut election)?;
    list_settings::apply(file, &mut election)?;
    findings.extend(dates::findings(&settings, corrections.as_deref().unwrap_or_default()));
    let rankings = assembled.rankings.finish(&scope, &ranked);
    findings.extend(mark_first_preferences(&scope, &ranked, &mut election));
    let (incomplete, alike) = rayon::join(
        || completeness::check(&scope, &election, &first_counts, &assembled.aside),
        || alike::check(&scope, &election, &counts),
    );
    findings.extend(incomplete.into_iter().chain(alike));
    findings.extend(calendar::check(file, &settings)?);
    findings.extend(secrecy::check_min_ballots(file, &settings));
    counts.iter().try_for_each(check_no_overflow)?;
    findings.extend(impossible::check(&election, &counts, file.extra().flags.checks_station_voters));
    let ballot_files = truncation::BallotFiles { folder, inputs: &inputs, files: &files, mappings: &columns };
    findings.extend(ballot_files.check(&scope, &election, &first_counts));
    findings.extend(invalid::check(&scope, &election, &counts, &filled));
    premises::check(&scope, &election, &first_counts, &mut findings);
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
    let secrecy = Policy { weighted: assembled.weighted, ..secrecy::policy(toml, file, &settings, &election, &counts) };
    let Settings { decisions, commission, replaces, .. } = settings;
    Ok(Loaded {
        election,
        counts,
        rankings,
        expected,
        lists,
        parts: acts,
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
        lines,
    })
}

/// The annulments of each contest, and the indices of its stations whose invalid ballots are assumed.
type Adjustments = (Vec<Vec<Annulment>>, Vec<Vec<usize>>);

/// Applies the annulments, fills in unstated figures, and checks the protocols that remain.
fn annul_and_fill_in(
    scope: &Scope,
    inputs: &Inputs,
    assembled: &mut Assembled,
    corrections: &mut Option<Vec<Correction>>,
    findings: &mut Vec<Finding>,
) -> Result<Adjustments, Error> {
    let mut none = Vec::new();
    let corrections = corrections.as_mut().unwrap_or(&mut none);
    // A cross-check source confirms the first vote, so it is compared before any station is taken out.
    let has_annulments = !scope.file.extra().annulments.is_empty();
    if has_annulments {
        findings.extend(cross_check::compare(scope, inputs, assembled));
    }
    let annulled = annulments::apply(scope, inputs, assembled, corrections)?;
    annulments::drop_findings(scope, inputs, &annulled, findings);
    let filled = unstated::fill_in_invalid(scope, assembled, corrections);
    findings.extend(protocol_contradictions(scope, inputs, assembled)?);
    if !has_annulments {
        findings.extend(cross_check::compare(scope, inputs, assembled));
    }
    Ok((annulled, filled))
}

/// Returns the earlier results. If `replaces` was edited, the stored outcomes and figures belong to another result and
/// are left out.
fn earlier_results(file: &ElectionFile, replaces: Option<&String>) -> Option<EarlierResults> {
    let earlier = file.extra().earlier.clone()?;
    let is_replaced = earlier.results.last() == replaces;
    Some(if is_replaced { earlier } else { EarlierResults { outcomes: None, comparison: None, ..earlier } })
}

/// Reads the register of stations, if there is one, and adds its file to the sources.
fn load_register(
    folder: &Folder,
    file: &ElectionFile,
    settings: &Settings,
    options: &Options,
    (mappings, sources, findings): (&mut Mappings, &mut Vec<Source>, &mut Vec<Finding>),
) -> Result<Option<register::Register>, Error> {
    let Some(register_settings) = &settings.register else { return Ok(None) };
    let name = &register_settings.file;
    folder.input(name.get_ref()).map_err(|error| error.spot_in(file, name.span()))?;
    let bytes = folder.read_text(name.get_ref(), &options.with_limit(&register_settings.opening))?;
    let read = register::read(&Scope::new(settings, file, None), register_settings, &bytes)?;
    let rows = read.register.stations.len() as u64;
    let mappings = vec![mappings.insert(Arc::new(read.mapping))];
    sources.push(Source { rows_skipped: read.skipped.rows, mappings, ..source(&bytes, rows, 0) });
    findings.extend(skipped::finding(&bytes.path, &read.skipped));
    Ok(Some(read.register))
}

/// Returns the indices of the contests whose counted sources contain ranked ballots.
fn ranked_contests(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> BTreeSet<usize> {
    let counted =
        |reading: &&SourceRows| scope.settings.sources[inputs.usages[reading.usage].source].purpose != Purpose::Check;
    readings.iter().filter(counted).flat_map(|reading| reading.ranked.iter().copied()).collect()
}

/// Marks the `ranked` contests whose rule counts only first preferences, and returns a warning for each.
fn mark_first_preferences(scope: &Scope, ranked: &BTreeSet<usize>, election: &mut Election) -> Vec<Finding> {
    let first_preference_only =
        ranked.iter().copied().filter(|index| scope.settings.election.contests[*index].ranked_reading().is_none());
    let mark = |contest: usize| {
        election.contests[contest].ranked = !scope.settings.contests[contest].first_preferences;
        Finding::new(Code::FirstPreferences, Severity::Warning).about(scope.contest_id(contest))
    };
    first_preference_only.map(mark).collect()
}

/// Returns an error if a multi-seat contest has ballots with several marks but no `votes_each`, since they may be
/// valid.
fn require_votes_each(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> Result<(), Error> {
    // Cast vote records state the number of votes themselves.
    let is_not_cvr = |reading: &&SourceRows| {
        !matches!(scope.settings.sources[inputs.usages[reading.usage].source].layout, Layout::Cvr { .. })
    };
    let tallies = readings.iter().filter(is_not_cvr).flat_map(|reading| &reading.tallies);
    let contests = tallies.filter(|tally| tally.overvoted > 0).map(|tally| tally.located.contest);
    match contests.min().and_then(|contest| scope.settings.contests[contest].missing_votes_each.clone()) {
        None => Ok(()),
        Some(span) => Err(scope.file.error_at(span, msg!("votes-each-missing")).help(msg!("hint-set-votes-each"))),
    }
}

/// Applies the corrections file, if there is one, to the counted stations and adds it to `sources`.
fn apply_corrections(
    folder: &Folder,
    scope: &Scope,
    assembled: &mut Assembled,
    unreadable: &mut Vec<corrections::UnreadableCell>,
    sources: &mut Vec<Source>,
) -> Result<Option<Vec<Correction>>, Error> {
    let Some(name) = &scope.settings.corrections else { return Ok(None) };
    let bytes = folder.read(name.get_ref()).map_err(|error| error.spot_in(scope.file, name.span()))?;
    let applied = corrections::apply(scope, &bytes, assembled, unreadable)?;
    sources.push(source(&bytes, applied.len() as u64, 0));
    Ok(Some(applied))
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

/// Reads the record that `[completes]` names, if any, and adds it to `sources`.
fn read_completed(
    folder: &Folder,
    file: &ElectionFile,
    sources: &mut Vec<Source>,
) -> Result<Option<CompletedRecord>, Error> {
    let Some(completes) = &file.extra().completes else { return Ok(None) };
    let bytes =
        folder.read(completes.record.get_ref()).map_err(|error| error.spot_in(file, completes.record.span()))?;
    sources.push(source(&bytes, 0, 0));
    Ok(Some(CompletedRecord { path: bytes.path, record: bytes.content, by_election: completes.by_election }))
}

/// Adds the files whose figures were copied to `sources`. Returns an error if one has changed, since its copy is then
/// out of date.
fn add_originals(folder: &Folder, file: &ElectionFile, sources: &mut Vec<Source>) -> Result<(), Error> {
    for original in &file.extra().originals {
        let (name, span) = (original.file.get_ref(), original.file.span());
        let bytes = folder.read(name).map_err(|error| error.spot_in(file, span.clone()))?;
        if bytes.sha256 != original.sha256 {
            let error = file.error_at(span, msg!("copied-file-changed", name));
            return Err(error.help(msg!("hint-restore-file")));
        }
        if sources.iter().all(|known| known.path != bytes.path) {
            sources.push(source(&bytes, 0, 0));
        }
    }
    Ok(())
}

/// Checks the invariant that every row read was either counted or set aside, exactly once.
fn check_row_accounting(inputs: &Inputs, rows: &[RowCounts], assembled: &Assembled) -> Result<(), Error> {
    let mut aside = vec![BTreeMap::new(); inputs.usages.len()];
    for row in &assembled.aside {
        let by_contest: &mut BTreeMap<_, u64> = aside[row.origin.usage].entry(row.origin.place).or_default();
        *by_contest.entry(row.about.0).or_default() += 1;
    }
    for (usage, aside) in aside.into_iter().enumerate() {
        // A row may be set aside in several contests, and a lone carriage return starts a new row on the same line.
        let aside: u64 = aside.values().filter_map(|by_contest| by_contest.values().max()).sum();
        let (read, counted) = (rows[usage].read, assembled.rows_counted[usage]);
        if read != counted + aside {
            let path = inputs.path(usage);
            return Err(Error::internal(format!(
                "{path}: {read} rows read, but {counted} counted and {aside} set aside"
            )));
        }
    }
    Ok(())
}

/// Returns an error if summing a contest's figures would overflow, so that later code can add them safely.
fn check_no_overflow(count: &ContestCount) -> Result<(), Error> {
    let counts = || count.stations.iter().map(|station| &station.count);
    let votes = counts().flat_map(|count| &count.votes).map(|votes| u128::from(*votes));
    let accounts = counts().flat_map(|count| count.accounts.values()).map(|figure| u128::from(figure.sum));
    // Fast path: if the grand total fits, as it nearly always does, so does every partial sum.
    if votes.chain(accounts).sum::<u128>() <= u128::from(u64::MAX) {
        return Ok(());
    }
    let overflow =
        |error| Error::new(ErrorKind::Overflow, "", msg!("contest-sum-failed", contest = count.contest, error));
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
            let contradictions = relations::contradictions(count, votes_each).map_err(|error| {
                let message = msg!("station-sum-failed", station = entry.count.station, error);
                Error::new(ErrorKind::Overflow, "", message)
            })?;
            let excess =
                impossible::excess_votes(count, votes_each).filter(|_| entry.flags(scope, inputs).checks_excess_votes);
            for mut finding in contradictions.into_iter().chain(excess) {
                if *group != SourceGroup::Count {
                    finding = as_check_finding(&finding);
                }
                finding.place = entry.place(inputs);
                findings.push(finding.about(scope.contest_id(*contest)).station(&entry.count.station));
            }
        }
    }
    Ok(findings)
}

/// Converts a contradiction into a finding about a cross-check protocol. A verifier cannot reproduce such a finding,
/// because the record contains only counted figures.
fn as_check_finding(contradiction: &Finding) -> Finding {
    let figure = |(name, value): (&String, &Value)| match value {
        Value::Number(number) => Some(format!("{name} = {number}")),
        _ => None,
    };
    let figures = contradiction.values.iter().filter_map(figure).collect::<Vec<_>>().join(", ");
    Finding::new(Code::CheckContradictsItself, contradiction.severity)
        .with_text("relation", &contradiction.code)
        .with_text("figures", figures)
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

fn take_counts(scope: &Scope, assembled: &mut Assembled) -> Vec<ContestCount> {
    let contests = scope.settings.election.contests.iter().enumerate();
    contests
        .map(|(index, contest)| {
            let entries = assembled.stations.remove(&(SourceGroup::Count, index)).unwrap_or_default();
            let mut stations: Vec<_> = entries.into_iter().map(|entry| entry.count).collect();
            // `collect` reused the allocation of the entries, which are larger.
            stations.shrink_to_fit();
            ContestCount { contest: contest.id.clone(), stations }
        })
        .collect()
}

/// Returns the election with its `annulments`, and with unlisted regions and constituencies filled in from the counts.
fn complete_election(scope: &Scope, counts: &[ContestCount], annulments: Vec<Vec<Annulment>>) -> Election {
    let mut election = scope.settings.election.clone();
    for (index, (count, annulments)) in counts.iter().zip(annulments).enumerate() {
        election.contests[index].annulments = annulments;
        if scope.settings.contests[index].constituencies == Constituencies::AsFound {
            election.contests[index].constituencies = found_constituencies(scope, index, count).into();
        }
    }
    if election.regions.is_empty() {
        let listed = election.contests.iter().flat_map(|contest| &contest.constituencies);
        let listed = listed.filter_map(|constituency| constituency.region.as_ref());
        let found = listed.chain(counts.iter().flat_map(|count| completeness::regions(&count.stations))).collect();
        election.regions =
            sort_naturally(found).into_iter().map(|id| Region { name: Text::same(id.as_str()), id }).collect();
    }
    election
}

fn found_constituencies(scope: &Scope, contest: usize, count: &ContestCount) -> Vec<Constituency> {
    let settings = &scope.settings.contests[contest];
    let mut found: BTreeSet<&Id> = count.stations.iter().map(|station| &station.constituency).collect();
    // In a second round only some constituencies vote again; the register contains all of them.
    let register = scope.register.filter(|_| !settings.second_round);
    let registered = register.into_iter().flat_map(|register| &register.stations);
    found.extend(registered.filter_map(|station| station.constituencies[contest].as_ref()));
    sort_naturally(found)
        .into_iter()
        .map(|id| Constituency {
            name: Text::same(id.as_str()),
            region: common_region(count, &id),
            id,
            seats: None,
            entitled: None,
            options: settings.shared.clone().into(),
        })
        .collect()
}

/// Returns the region of a constituency, if all of its stations are in the same region.
fn common_region(count: &ContestCount, constituency: &Id) -> Option<Id> {
    let mut stations = completeness::stations_in(count, constituency).iter();
    let first = stations.next()?.region.as_ref()?;
    stations.all(|station| station.region.as_ref() == Some(first)).then(|| first.clone())
}

/// Returns the acceptances, or an error if one matches no finding. This prevents stale acceptances from going
/// unnoticed.
fn validated_acceptances(scope: &Scope, findings: &[Finding]) -> Result<Vec<Acceptance>, Error> {
    let mut acceptances = Vec::new();
    for (span, acceptance) in &scope.settings.acceptances {
        if !findings.iter().any(|finding| acceptance.covers(finding)) {
            let error = scope.file.error_at(span.clone(), msg!("acceptance-unmatched", code = acceptance.code));
            return Err(error.help(msg!("hint-remove-acceptance")));
        }
        acceptances.push(acceptance.clone());
    }
    Ok(acceptances)
}

fn sort_naturally(ids: BTreeSet<&Id>) -> Vec<Id> {
    let mut ids: Vec<Id> = ids.into_iter().cloned().collect();
    ids.compact_sort_by(|a, b| saylau_sources::natural::natural(a.as_str(), b.as_str()));
    ids
}

fn sort_findings(findings: &mut [Finding]) {
    let key = |finding: &Finding| {
        let Finding { place, code, contest, station, .. } = finding;
        let line = place.as_ref().map(|place| (place.file.clone(), place.line));
        (line, code.clone(), place.as_ref().and_then(|place| place.column), contest.clone(), station.clone())
    };
    // The sort is stable, and the order in which findings are produced depends only on the input files.
    findings.sort_by_cached_key(key);
}
