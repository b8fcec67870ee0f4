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
use saylau_tally::mapping::Mapping;
use saylau_tally::message::{ToMessage, say};
use saylau_tally::outcome::{RecordedDecision, Value};
use saylau_tally::relations;
use saylau_tally::secrecy::{self, HIGHEST_BOUND};
use saylau_tally::text::{Id, Text};

use crate::assemble::{Assembled, Entry, Group, assemble, place};
use crate::described::Described;
use crate::doubts::{
    alike, assumed, cells, checks, completeness, copies, expected, impossible, invalid, lines, skipped, uncounted,
};
use crate::grouped::{Digests, Drafted, Grouped};
use crate::inputs::{Inputs, Rows};
use crate::readers::mapping::Mappings;
use crate::readers::source_rows::SourceRows;
use crate::readers::{selection, unused};
use crate::scope::Scope;
use crate::{below, corrections, described, register, unstated};
use saylau_ballots::Scanner;
use saylau_definition::{Constituencies, ContestOf, ElectionFile, FILE, Layout, Purpose, RegisterSettings, Settings};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::{Bytes, Folder, digest};
use saylau_sheets::opening::Wanted;
use toml::Spanned;

/// How to read.
#[derive(Clone, Copy, Default)]
pub struct Options<'a> {
    /// How many threads to use; as many as the machine has cores where absent. The result does not depend on it.
    pub threads: Option<usize>,
    /// How tables of ballots are read. The result does not depend on it.
    pub scanner: Scanner,
    /// The most bytes of text that one file may give. Where absent, 512 MiB; of a file that is read as a stream, as those of
    /// ballots are, and packed, 250 times its length if that is more.
    pub max_bytes: Option<u64>,
    /// Called with the number of bytes read since the last call, from any thread.
    pub progress: Option<&'a (dyn Fn(u64) + Sync)>,
}

impl Options<'_> {
    /// How a file is opened, with the bound that is to be kept to.
    pub(crate) fn bounded(&self, opening: &Wanted) -> Wanted {
        Wanted { max_bytes: self.max_bytes, ..opening.clone() }
    }
}

/// All that an election's folder says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loaded {
    /// The election, with the constituencies and regions as found in the files where it does not list them.
    pub election: Election,
    /// The count of each contest, in the order of the election; without stations where nothing was counted.
    pub counts: Vec<ContestCount>,
    /// The ballots of the contests that are counted in rounds, for [`keep_paths`](saylau_tally::law::keep_paths). They are never published.
    pub rankings: Rankings,
    /// How many stations there are and which are missing, for the contests of which anybody says it.
    pub expected: Vec<Expected>,
    /// The doubts, ordered by file, line and code; those without a place come first.
    pub findings: Vec<Finding>,
    /// The rows that were not counted, ordered by file and line.
    pub set_aside: Vec<SetAside>,
    /// Every file that was read, ordered by path; the rows of a file that several sources use are counted once.
    pub sources: Vec<Source>,
    /// Which column of the sources became which figure, in the order in which the sources name it.
    pub mappings: Vec<Mapping>,
    /// The recorded decisions, in the order of `election.toml`.
    pub decisions: Vec<RecordedDecision>,
    /// The acceptances, in the order of `election.toml`; each is of a finding that was made.
    pub acceptances: Vec<Acceptance>,
    /// Who signs the result, where `election.toml` names anybody.
    pub commission: Option<Commission>,
    /// The corrections that were made in the counts, in their order; absent where `election.toml` names no file of them.
    pub corrections: Option<Vec<Correction>>,
    /// For each contest: a row with ballots, but fewer than this, tells how somebody voted; 0 where nobody looks.
    pub min_ballots: Vec<u64>,
    /// The SHA-256 digest of the record of the result that this one replaces.
    pub replaces: Option<String>,
    /// The record of an earlier result, where the election's file names one: its path and its bytes.
    pub previous: Option<(String, Vec<u8>)>,
    /// Stations that are in one row wherever rows are merged.
    pub together: Vec<Vec<Id>>,
    /// The lines that findings are about, by file and number, for those who show them: of each code the first hundred, as far as
    /// the files were held in memory.
    pub lines: BTreeMap<(String, u64), String>,
}

/// Reads the folder of an election.
pub fn load(dir: &Path, options: &Options) -> Result<Loaded, Error> {
    load_folder(&InputPath::on_disk(dir), options)
}

#[doc(hidden)]
pub fn load_folder(dir: &InputPath, options: &Options) -> Result<Loaded, Error> {
    on_threads(options, || {
        let folder = Folder::at(dir)?;
        let toml = folder.read(FILE).map_err(|error| {
            error.help(say!(
                "an election's folder holds a file of this name; `saylau init FILES --out FOLDER` begins one"
            ))
        })?;
        read(&folder, &toml, Drafted::NOT, options)
    })
}

/// Reads files that lie anywhere, by what an `election.toml` says that nobody has saved; each file has the name it has in that.
pub fn load_files(toml: &str, files: &[(PathBuf, String)], options: &Options) -> Result<Loaded, Error> {
    load_unsaved(toml, &Store::default().named(files), Drafted::NOT, options)
}

impl Digests {
    /// Does what [`load_files`] does, and takes the digests if they are wanted.
    pub fn load(self, toml: &str, files: &[(InputPath, String)], options: &Options) -> Result<Loaded, Error> {
        load_unsaved(toml, files, Drafted { grouped: None, digests: self }, options)
    }
}

impl Grouped {
    /// Reads an election as [`load`] would read a folder with this `election.toml` and these files. Those that are grouped are not read again.
    pub fn load(&self, toml: &str, files: &[(InputPath, String)], options: &Options) -> Result<Loaded, Error> {
        load_unsaved(toml, files, Drafted { grouped: Some(self), ..Drafted::NOT }, options)
    }
}

fn load_unsaved(
    toml: &str,
    files: &[(InputPath, String)],
    drafted: Drafted,
    options: &Options,
) -> Result<Loaded, Error> {
    on_threads(options, || {
        let folder = Folder::of_inputs(files);
        let (sha256, length) = (digest(toml.as_bytes()), toml.len() as u64);
        let toml = Bytes { path: FILE.to_owned(), content: toml.into(), sha256, length, read_as: None };
        read(&folder, &toml, drafted, options)
    })
}

/// Counts files that lie anywhere by a profile, which describes such files and no election; each has a name, for messages and for `files` in the profile.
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
    on_threads(options, || {
        let folder = Folder::of_inputs(files);
        let names: Vec<String> = files.iter().map(|(_, name)| name.clone()).collect();
        let file = ElectionFile::profile(name, profile)?;
        let mut settings = file.profile_settings(&names, &[])?;
        let mut read = None;
        if settings.sources.iter().any(|source| matches!(source.contest, ContestOf::Columns(_))) {
            let inputs = Inputs::of(&folder, &file, &settings, options)?;
            let described = described::read(&folder, &file, &settings, &inputs, options)?;
            settings = file.profile_settings(&names, &described.contests())?;
            read = Some(described).filter(|_| settings.sources.iter().all(described::is_read_without_contests));
        }
        let toml = Bytes { path: FILE.to_owned(), content: profile.to_vec(), ..Bytes::default() };
        read_by(&folder, &toml, &file, settings, read, Drafted::NOT, options)
    })
}

fn on_threads(options: &Options, read: impl FnOnce() -> Result<Loaded, Error> + Send) -> Result<Loaded, Error> {
    let Some(threads) = options.threads else { return read() };
    let pool = rayon::ThreadPoolBuilder::new()
        .num_threads(threads)
        .build()
        .map_err(|error| Error::internal(format!("no threads: {error}")))?;
    pool.install(read)
}

fn read(folder: &Folder, toml: &Bytes, drafted: Drafted, options: &Options) -> Result<Loaded, Error> {
    let file = ElectionFile::new(&toml.content)?;
    let settings = file.settings()?;
    read_by(folder, toml, &file, settings, None, drafted, options)
}

/// Reads what the settings name, but for the described files that are `read` already; `file` is the text that the settings stand in.
fn read_by(
    folder: &Folder,
    toml: &Bytes,
    file: &ElectionFile,
    mut settings: Settings,
    read: Option<Described>,
    drafted: Drafted,
    options: &Options,
) -> Result<Loaded, Error> {
    let mut sources = vec![source(toml, 0, 0)];
    let mut findings = below::take(folder, file, &mut settings, &mut sources)?;
    let mut mappings = Mappings::default();

    let registered = settings.register.as_ref().map(|register_settings| {
        let bytes = read_register(folder, file, register_settings, options)?;
        let read = register::read(&Scope::new(&settings, file, None), register_settings, &bytes)?;
        let mappings = vec![mappings.number(Arc::new(read.mapping))];
        sources.push(Source { rows_skipped: read.skipped.rows, mappings, ..source(&bytes, read.rows, 0) });
        findings.extend(skipped::finding(&bytes.path, &read.skipped));
        Ok::<_, Error>(read.register)
    });
    let registered = registered.transpose()?;

    let inputs = Inputs::of(folder, file, &settings, options)?;
    let described = match read {
        Some(read) => read,
        None => described::read(folder, file, &settings, &inputs, options)?,
    };
    described::fill_in(&mut settings, file, &inputs, &described)?;
    let scope = Scope::new(&settings, file, registered.as_ref());
    let (mut files, readings) = inputs.read(&scope, folder, options, described, drafted)?;
    votes_are_said(&scope, &inputs, &readings)?;
    let mut rows_of = |reading: &SourceRows| Rows {
        read: reading.rows,
        skipped: reading.skipped.rows,
        mapping: reading.mapping.clone().map(|mapping| mappings.number(mapping)),
    };
    let rows: Vec<Rows> = readings.iter().map(&mut rows_of).collect();
    let selected: Vec<Option<Vec<bool>>> = readings.iter().map(|reading| reading.selected.clone()).collect();
    let ranked = ranked(&scope, &inputs, &readings);
    let by_first = || ranked.iter().copied().filter(|at| settings.election.contests[*at].ranked_reading().is_none());
    findings.extend(
        by_first().map(|at| Finding::new(Code::FirstPreferences, Severity::Warning).about(scope.contest_id(at))),
    );
    findings.extend(skipped::findings(&inputs, &readings));
    let unused = unused::of_files(&scope, &inputs, &readings);
    findings.extend(selection::findings(&inputs, &readings));
    let mut assembled = assemble(&scope, &inputs, readings)?;
    every_row_is_accounted_for(&inputs, &rows, &assembled)?;
    unstated::present(&scope, &mut assembled)?;
    let corrections = make_corrections(folder, file, &scope, &mut assembled, &mut sources)?;
    let filled = unstated::invalid(&scope, &mut assembled, corrections.as_deref().unwrap_or_default());
    let previous = read_previous(folder, file, &settings, &mut sources)?;

    findings.append(&mut assembled.findings);
    findings.extend(doubts(&scope, &inputs, &assembled)?);
    findings.extend(checks::compare(&scope, &inputs, &assembled));
    findings.extend(copies::look(&scope, &inputs, &assembled));
    sources.extend(inputs.sources(&files, &rows, &selected, &assembled.taken, &assembled.aside));
    inputs.read_again(&scope, folder, &mut files, &assembled.aside)?;
    let set_aside = inputs.set_aside(&scope, &files, &assembled.aside);

    let counts = counts(&scope, &mut assembled);
    let mut election = complete_election(&scope, &counts);
    let rankings = assembled.rankings.finish(&scope, &ranked);
    for contest in by_first() {
        election.contests[contest].ranked = !scope.settings.contests[contest].first_preferences;
    }
    let (incomplete, alike) = rayon::join(
        || completeness::look(&scope, &election, &counts, &assembled.aside),
        || alike::look(&scope, &election, &counts),
    );
    findings.extend(incomplete);
    findings.extend(alike);
    findings.extend(day_of_the_election(file, &settings)?);
    findings.extend(settings.min_ballots.as_ref().and_then(|bound| bound_too_high(file, bound)));
    counts.iter().try_for_each(sums_exist)?;
    findings.extend(impossible::look(&election, &counts));
    findings.extend(invalid::look(&election, &counts, &filled, &settings.decisions));
    findings.extend(uncounted::findings(&unused, &settings, &election, &counts));
    let acceptances = accepted(file, &settings.acceptances, &findings)?;
    let expected = expected::expected(&scope, &election, &counts, &findings, &acceptances);
    findings.extend(assumed::look(&scope, &election, &expected));
    findings.extend(sources.iter().flat_map(|source| assumed::unseen(folder, source)));
    cells::mark(&scope, &inputs, &files, &mut findings);
    sort(&mut findings);
    // A row that is malformed as such is found by every source that uses its file.
    findings.dedup();
    let lines = lines::of_findings(&inputs, &files, &findings);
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

/// The contests that are counted from ranked ballots.
fn ranked(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> BTreeSet<usize> {
    let counted =
        |reading: &&SourceRows| scope.settings.sources[inputs.usages[reading.usage].source].purpose == Purpose::Count;
    readings.iter().filter(counted).flat_map(|reading| reading.ranked.iter().copied()).collect()
}

/// Refuses ballots with several marks where several are elected and nothing says how many votes a voter has: they may be valid.
fn votes_are_said(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> Result<(), Error> {
    // Voting systems say it themselves.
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

/// Holds the day of the election against the dates that the file gives around it.
fn day_of_the_election(file: &ElectionFile, settings: &Settings) -> Result<Vec<Finding>, Error> {
    let Some(calendar) = &settings.calendar else { return Ok(Vec::new()) };
    let place = file.place(calendar.date.clone());
    let findings = election_day(&settings.election, calendar.occasion, &calendar.facts)
        .map_err(|error| file.complain(calendar.date.clone(), error.to_message()))?;
    Ok(findings.into_iter().map(|finding| finding.at(place.clone())).collect())
}

/// A bound of the secret ballot that counts as a lower one.
fn bound_too_high(file: &ElectionFile, bound: &Spanned<u64>) -> Option<Finding> {
    let written = *bound.get_ref();
    let finding = || Finding::new(Code::BoundTooHigh, Severity::Note).at(file.place(bound.span()));
    (written > HIGHEST_BOUND).then(|| finding().with("bound", written).with("highest", HIGHEST_BOUND))
}

/// Reads the register; where there is no such file, the place that names it is told.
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

/// Makes the corrections, where the election has a file of them, in the stations that are counted.
fn make_corrections(
    folder: &Folder,
    file: &ElectionFile,
    scope: &Scope,
    assembled: &mut Assembled,
    sources: &mut Vec<Source>,
) -> Result<Option<Vec<Correction>>, Error> {
    let Some(name) = &scope.settings.corrections else { return Ok(None) };
    let bytes = folder.read(name.get_ref()).map_err(|error| error.spot_in(file, name.span()))?;
    let made = corrections::make(scope, &bytes, assembled)?;
    sources.push(source(&bytes, u64::try_from(made.len()).unwrap_or(u64::MAX), 0));
    Ok(Some(made))
}

/// Reads the record of an earlier result, which is a source like any other.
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

/// No row may be lost or counted twice, whatever happened to it on the way.
fn every_row_is_accounted_for(inputs: &Inputs, rows: &[Rows], assembled: &Assembled) -> Result<(), Error> {
    let mut aside = vec![BTreeMap::new(); inputs.usages.len()];
    for row in &assembled.aside {
        let by_contest: &mut BTreeMap<_, u64> = aside[row.origin.usage].entry(row.origin.place).or_default();
        *by_contest.entry(row.about.0).or_default() += 1;
    }
    for (usage, aside) in aside.into_iter().enumerate() {
        // One row may be set aside in several contests, and a carriage return alone begins another row on the same line.
        let aside: u64 = aside.values().filter_map(|by_contest| by_contest.values().max()).sum();
        let (read, taken) = (rows[usage].read, assembled.taken[usage]);
        if read != taken + aside {
            let path = inputs.path(usage);
            return Err(Error::internal(format!("{path}: of {read} rows {taken} are counted and {aside} set aside")));
        }
    }
    Ok(())
}

/// Makes sure that the figures of a contest can be added up, whoever adds them.
fn sums_exist(count: &ContestCount) -> Result<(), Error> {
    let counts = || count.stations.iter().map(|station| &station.count);
    let votes = counts().flat_map(|count| &count.votes).map(|votes| u128::from(*votes));
    let accounts = counts().flat_map(|count| count.accounts.values()).map(|figure| u128::from(figure.sum));
    // Where everything together is small, and it nearly always is, so is every sum.
    if votes.chain(accounts).sum::<u128>() <= u128::from(u64::MAX) {
        return Ok(());
    }
    let overflow = |error| {
        Error::new(ErrorKind::Overflow, "", say!("the figures of `{}` cannot be added up: {error}", count.contest))
    };
    let sums = count.sums().map_err(overflow)?;
    sums.constituencies.values().try_for_each(|count| count.votes_cast().map(drop)).map_err(overflow)
}

/// The contradictions inside the protocols, those that are counted and those that check them: a protocol that contradicts itself
/// can confirm nothing.
fn doubts(scope: &Scope, inputs: &Inputs, assembled: &Assembled) -> Result<Vec<Finding>, Error> {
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
            for mut finding in doubts {
                if *group != Group::Count {
                    finding = of_a_check(&finding);
                }
                finding.place = entry.origin.map(|origin| place(inputs, origin));
                findings.push(finding.about(scope.contest_id(*contest)).station(&entry.count.station));
            }
        }
    }
    Ok(findings)
}

/// The same contradiction in a protocol that is not counted: whoever checks the record finds only what is counted in it.
fn of_a_check(contradiction: &Finding) -> Finding {
    let figure = |(name, value): (&String, &Value)| match value {
        Value::Number(number) => Some(format!("{name} = {number}")),
        _ => None,
    };
    let figures = contradiction.values.iter().filter_map(figure).collect::<Vec<_>>().join(", ");
    Finding::new(Code::CheckContradictsItself, contradiction.severity)
        .with("relation", Value::Text(contradiction.code.clone()))
        .with("figures", Value::Text(figures))
}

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
            let entries: Vec<Entry> = assembled.stations.remove(&(Group::Count, number)).unwrap_or_default();
            let stations = entries.into_iter().map(|entry| entry.count).collect();
            ContestCount { contest: contest.id.clone(), stations }
        })
        .collect()
}

/// The election with the regions and constituencies as found, where it lists none.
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

/// The acceptances; one of a finding that was not made is refused, so that none outlives its reason.
fn accepted(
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
