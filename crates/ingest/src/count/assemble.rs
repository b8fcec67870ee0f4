//! Merges the readers' output into one count per polling station. Every row is either counted once or set aside
//! (excluded from the count and listed in the result).
//!
//! Rows are sorted by (file, source, line) before any two are compared, so which of two duplicates comes first does not
//! depend on the order in which the files were read.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::num::NonZeroUsize;
use std::path::Path;
use std::sync::Arc;

use rayon::prelude::*;
use saylau_i18n::message::msg;
use saylau_manifest::{FILE, Purpose, SourceFlags};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::form::Keep;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::RowPlace;
use saylau_tally::count::{Account, Count, StationCount};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::secrecy::WeightedBallots;
use saylau_tally::text::Id;

use super::findings::FindingExt;
use super::groups::{GroupCount, Groups};
use super::inputs::Inputs;
use super::rankings::{LatestVotes, RankingTotals};
use super::readers::source_rows::{IdentifiedBy, NumberedBallot, Origin, Protocol, RejectedRow, SourceRows, Tally};
use super::readers::versions::select_version;
use super::repeated_voters::{self, Response};
use super::scope::{Located, Scope};
use super::unstated::station_figure;

/// An input file paired with a `[[source]]` that reads it. Several sources may read the same file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct SourceFile {
    /// Index into `Inputs::files`, which is sorted by path.
    pub file: usize,
    /// Index of the source in `election.toml`.
    pub source: usize,
}

/// A polling station's count, with the location of its first row.
pub(crate) struct StationEntry {
    /// The first row's 1-based source file index, line and byte offset. This is much smaller than an `Option<Origin>`, which
    /// matters because there may be a million entries.
    first_row: Option<(NonZeroUsize, u64, usize)>,
    /// The station's votes and ballot accounts.
    pub count: StationCount,
    /// The groups of the station, if its file has the column of `--by`.
    pub groups: Option<Arc<Groups>>,
}

impl StationEntry {
    /// Returns the reading rules of the station's source.
    pub(crate) fn flags(&self, scope: &Scope, inputs: &Inputs) -> SourceFlags {
        self.origin().map_or_default(|origin| {
            scope.settings.sources[inputs.source_files[origin.source_file].source].ballots.flags
        })
    }

    pub(crate) fn from_protocol(Origin { source_file, place }: Origin, located: Located, count: Count) -> Self {
        let Located { station, region, constituency, groups, .. } = located;
        let count = StationCount { station, region, constituency, count };
        Self {
            first_row: Some((NonZeroUsize::MIN.saturating_add(source_file), place.line, place.start)),
            count,
            groups,
        }
    }

    /// Returns the file and line of the station's first row, for use in a finding.
    pub(crate) fn place(&self, inputs: &Inputs) -> Option<Place> {
        self.origin().map(|origin| place(inputs, origin))
    }

    /// Returns the location of the station's first row, or `None` if the station was counted from ballots.
    pub(crate) fn origin(&self) -> Option<Origin> {
        self.first_row.map(|(source_file, line, start)| Origin {
            source_file: source_file.get() - 1,
            place: RowPlace { line, start, end: start },
        })
    }
}

/// The sources whose rows are merged into one count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SourceGroup {
    /// All sources that are counted.
    Count,
    /// One cross-check source, by its index in `election.toml`.
    Check(usize),
    /// All sources of a repeat voting.
    Repeat,
    /// The sources of one recount, by the index of the first.
    Recount(usize),
}

impl SourceGroup {
    /// Returns the group of the source with this index.
    pub(crate) fn new(scope: &Scope, source: usize) -> Self {
        match scope.settings.sources[source].purpose {
            Purpose::Count => Self::Count,
            Purpose::Check => Self::Check(source),
            Purpose::Repeat => Self::Repeat,
            Purpose::Recount => {
                let sources = &scope.settings.sources;
                let folder = |source: usize| Path::new(sources[source].files[0].get_ref()).parent();
                let is_same =
                    |other: &usize| sources[*other].purpose == Purpose::Recount && folder(*other) == folder(source);
                Self::Recount((0..source).find(is_same).unwrap_or(source))
            }
        }
    }
}

/// The merged counts of all stations, together with the excluded rows and the findings.
#[derive(Default)]
pub(crate) struct Assembled {
    /// The stations of each (source group, contest index), sorted by constituency and station.
    pub stations: BTreeMap<(SourceGroup, usize), Vec<StationEntry>>,
    /// The rankings on the counted ballots.
    pub rankings: RankingTotals,
    /// The number of ballots at the small stations whose figures are weights.
    pub weighted: WeightedBallots,
    /// The number of rows counted, indexed by source file.
    pub rows_counted: Vec<u64>,
    /// The rows excluded from the count.
    pub rejected: Vec<RejectedRow>,
    /// The findings reported while reading and merging.
    pub findings: Vec<Finding>,
}

/// Merges the rows read from all files into one count per station, setting duplicates aside.
pub(crate) fn assemble(scope: &Scope, inputs: &Inputs, readings: Vec<SourceRows>) -> Result<Assembled, Error> {
    let assembled = Assembled { rows_counted: vec![0; inputs.source_files.len()], ..Assembled::default() };
    let mut state = Assembler { scope, inputs, assembled };
    let mut groups: BTreeMap<SourceGroup, Vec<SourceRows>> = BTreeMap::new();
    let latest = LatestVotes::new(scope, inputs, &readings);
    for mut reading in readings {
        state.assembled.rejected.append(&mut reading.rejected);
        state.assembled.findings.append(&mut reading.findings);
        groups
            .entry(SourceGroup::new(scope, inputs.source_files[reading.source_file].source))
            .or_default()
            .push(reading);
    }
    for (group, readings) in groups {
        state.assemble_group(group, readings, &latest)?;
    }
    Ok(state.assembled)
}

/// The working state of [`assemble`].
struct Assembler<'a> {
    scope: &'a Scope<'a>,
    inputs: &'a Inputs,
    assembled: Assembled,
}

impl Assembler<'_> {
    /// Merges the readings of one source group and stores the resulting stations.
    fn assemble_group(
        &mut self,
        group: SourceGroup,
        mut readings: Vec<SourceRows>,
        latest: &LatestVotes,
    ) -> Result<(), Error> {
        readings.sort_by_key(|reading| reading.source_file);
        self.remove_duplicate_ballots(&mut readings)?;
        let mut protocols = Vec::with_capacity(readings.iter().map(|reading| reading.protocols.len()).sum());
        let mut tallies = Vec::new();
        let mut entries = BTreeMap::new();
        for mut reading in readings {
            protocols.append(&mut reading.protocols);
            entries.append(&mut reading.stations);
            self.assembled.rows_counted[reading.source_file] +=
                reading.rows_counted.unwrap_or_else(|| reading.tallies.iter().map(ballots).sum());
            tallies.append(&mut reading.tallies);
        }
        entries.append(&mut self.deduplicate_protocols(protocols));
        for tally in &mut tallies {
            if latest.counts(self.scope, group, &tally.located) {
                self.assembled.rankings.add_tally(self.scope, tally);
            }
        }
        for (contest, mut tallied) in self.merge_tallies(tallies, group) {
            if let Some(protocols) = entries.remove(&contest) {
                if !self.can_combine(&protocols, &tallied) {
                    let message = msg!("contest-counted-twice", contest = self.scope.contest_id(contest));
                    return Err(Error::new(ErrorKind::Setting, FILE, message).help(msg!("hint-use-check")));
                }
                tallied.extend(protocols);
            }
            entries.insert(contest, tallied);
        }
        for (contest, mut stations) in entries {
            if group == SourceGroup::Count {
                self.fill_in_register(&mut stations);
            }
            // Entries are large and usually sorted already, so check first, and sort by cached keys.
            if !stations.is_sorted_by_key(|entry| (&entry.count.constituency, &entry.count.station)) {
                stations
                    .par_sort_by_cached_key(|entry| (entry.count.constituency.clone(), entry.count.station.clone()));
            }
            self.assembled.stations.insert((group, contest), stations);
        }
        Ok(())
    }

    /// Returns `true` if `protocols` and `ballots` have no station in common and the source of every protocol sets
    /// `beside_ballots`.
    fn can_combine(&self, protocols: &[StationEntry], ballots: &[StationEntry]) -> bool {
        let counted: BTreeSet<&Id> = ballots.iter().map(|entry| &entry.count.station).collect();
        let is_allowed = |origin: Origin| {
            self.scope.settings.sources[self.inputs.source_files[origin.source_file].source].ballots.beside_ballots
        };
        protocols.iter().all(|entry| entry.origin().is_some_and(is_allowed) && !counted.contains(&entry.count.station))
    }

    /// Removes ballots with a duplicate voter or ballot number from the tallies.
    fn remove_duplicate_ballots(&mut self, readings: &mut [SourceRows]) -> Result<(), Error> {
        let mut numbered = Vec::new();
        for (index, reading) in readings.iter_mut().enumerate() {
            numbered.extend(std::mem::take(&mut reading.numbered).into_iter().map(|ballot| (index, ballot)));
        }
        // Deduplicate voters first, so that a superseded response is not also reported as a duplicate number.
        let (by_number, by_voter): (Vec<_>, Vec<_>) =
            numbered.into_iter().partition(|(_, ballot)| ballot.identified_by == IdentifiedBy::Number);
        let removed = self.remove_duplicates(by_voter, readings)?;
        let by_number = by_number.into_iter().filter(|(_, ballot)| !removed.contains(&ballot.origin)).collect();
        self.remove_duplicates(by_number, readings).map(drop)
    }

    /// Keeps one ballot per number or voter, sets the duplicates aside and returns their rows. Each item of `numbered`
    /// is (index into `readings`, ballot).
    fn remove_duplicates(
        &mut self,
        mut numbered: Vec<(usize, NumberedBallot)>,
        readings: &mut [SourceRows],
    ) -> Result<BTreeSet<Origin>, Error> {
        let mut removed = BTreeSet::new();
        numbered.sort_by(|(_, a), (_, b)| {
            let by_order = || self.sort_key(a.origin).cmp(&self.sort_key(b.origin));
            (a.contest, &a.within, &a.number).cmp(&(b.contest, &b.within, &b.number)).then_with(by_order)
        });
        for duplicates in numbered
            .chunk_by(|(_, a), (_, b)| (a.contest, &a.within, &a.number) == (b.contest, &b.within, &b.number))
            .filter(|duplicates| duplicates.len() > 1)
        {
            let chosen = self.choose_duplicate(duplicates);
            let counted = chosen.unwrap_or(0);
            let kept = self.format_location(duplicates[counted].1.origin);
            for (reading, ballot) in duplicates[..counted].iter().chain(&duplicates[counted + 1..]) {
                let not_counted = || Error::internal("a ballot was never counted");
                let tallies = &mut readings[*reading].tallies;
                for (tally, mark) in &ballot.entered {
                    tallies[*tally].remove(mark, ballot.weight).ok_or_else(not_counted)?;
                }
                let first = ballot.entered.first().ok_or_else(not_counted)?;
                let station = tallies[first.0].located.station.clone();
                let counted = readings.iter_mut().find(|reading| reading.source_file == ballot.origin.source_file);
                if let Some(counted) = counted.and_then(|reading| reading.rows_counted.as_mut()) {
                    *counted -= u64::from(ballot.is_fully_counted);
                }
                let reason = match ballot.identified_by {
                    IdentifiedBy::Number => Reason::new(Code::BallotRepeated)
                        .text("ballot", String::from_utf8_lossy(&ballot.number))
                        .text("first", &kept),
                    IdentifiedBy::Voter(Some(keep)) if chosen.is_none() => {
                        Reason::new(Code::VoterRepeated).text("counted", &kept).text("keep", keep.name())
                    }
                    IdentifiedBy::Voter(Some(Keep::First | Keep::Last)) => {
                        Reason::new(Code::AnswerNotCounted).text("counted", &kept)
                    }
                    IdentifiedBy::Voter(_) => Reason::new(Code::VoterRepeated).text("counted", &kept),
                };
                self.reject(&[ballot.origin], ballot.contest, &station, &reason);
                removed.insert(ballot.origin);
                if let Some(place) = self.assembled.findings.last_mut().and_then(|finding| finding.place.as_mut()) {
                    place.column = ballot.column;
                }
            }
        }
        Ok(removed)
    }

    /// Returns the index of the one of `duplicates` that counts, or `None` if their times should show it and do not.
    fn choose_duplicate(&self, duplicates: &[(usize, NumberedBallot)]) -> Option<usize> {
        let IdentifiedBy::Voter(Some(keep @ (Keep::First | Keep::Last))) = duplicates[0].1.identified_by else {
            return Some(0);
        };
        let responses = duplicates.iter().map(|(_, ballot)| {
            let SourceFile { file, source } = self.inputs.source_files[ballot.origin.source_file];
            Some(Response { ballot, file, times: self.scope.settings.sources[source].ballots.form.as_ref()?.time? })
        });
        match responses.collect::<Option<Vec<_>>>() {
            Some(responses) => repeated_voters::choose(&responses, keep == Keep::Last),
            None => Some(if keep == Keep::Last { duplicates.len() - 1 } else { 0 }),
        }
    }

    /// Returns the sort key for a voter's rows. The rows of a form under the revised rules are ordered by line, even if
    /// several sources share the file.
    fn sort_key(&self, origin: Origin) -> (usize, Option<u64>, Origin) {
        let SourceFile { file, source } = self.inputs.source_files[origin.source_file];
        let source = &self.scope.settings.sources[source];
        (
            file,
            (source.ballots.form.is_some() && source.ballots.flags.orders_answers_by_line).then_some(origin.place.line),
            origin,
        )
    }

    /// Keeps one protocol per station, rejects the others and returns the stations by contest index. The version
    /// selected in `election.toml` is kept, or the first protocol if none is selected.
    fn deduplicate_protocols(&mut self, mut protocols: Vec<Protocol>) -> BTreeMap<usize, Vec<StationEntry>> {
        protocols.sort_by_key(|protocol| protocol.origin);
        let counted = self.counted_indices(&protocols);
        let mut count_by_contest: BTreeMap<usize, usize> = BTreeMap::new();
        for protocol in &protocols {
            *count_by_contest.entry(protocol.located.contest).or_default() += 1;
        }
        let mut entries: BTreeMap<usize, Vec<StationEntry>> =
            count_by_contest.into_iter().map(|(contest, protocols)| (contest, Vec::with_capacity(protocols))).collect();
        for (index, counted) in counted.iter().enumerate() {
            if *counted != Some(index) {
                self.reject_version(&protocols[index], counted.map(|counted| &protocols[counted]));
            }
        }
        for (_, protocol) in protocols.into_iter().enumerate().filter(|(index, _)| counted[*index] == Some(*index)) {
            for origin in [protocol.origin].iter().chain(&protocol.extra_rows) {
                self.assembled.rows_counted[origin.source_file] += 1;
            }
            let (contest, count) = (protocol.located.contest, Count::of_station(protocol.votes, protocol.accounts));
            entries.entry(contest).or_default().push(StationEntry::from_protocol(
                protocol.origin,
                protocol.located,
                count,
            ));
        }
        entries.retain(|_, entries| !entries.is_empty());
        entries
    }

    /// Returns, for each protocol, the index of the protocol counted for its station, or `None` if the station lacks
    /// the requested version.
    fn counted_indices(&self, protocols: &[Protocol]) -> Vec<Option<usize>> {
        let mut first_by_station: HashMap<(usize, &Id), usize> = HashMap::with_capacity(protocols.len());
        // Most stations have one protocol; any others are listed under the index of the first.
        let mut duplicates: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        let mut firsts = Vec::with_capacity(protocols.len());
        for (index, Protocol { located, .. }) in protocols.iter().enumerate() {
            match *first_by_station.entry((located.contest, &located.station)).or_insert(index) {
                first if first == index => firsts.push(index),
                first => duplicates.entry(first).or_default().push(index),
            }
        }
        let mut counted = vec![None; protocols.len()];
        for first in firsts {
            let mut group = vec![first];
            group.append(&mut duplicates.remove(&first).unwrap_or_default());
            let source =
                &self.scope.settings.sources[self.inputs.source_files[protocols[first].origin.source_file].source];
            let choose = source.versions.as_ref().map(|versions| &versions.choose);
            let versions: Vec<_> = group.iter().map(|index| protocols[*index].version.as_ref()).collect();
            let chosen = select_version(&versions, choose).map(|chosen| group[chosen]);
            for index in group {
                counted[index] = chosen;
            }
        }
        counted
    }

    /// Rejects a protocol that is superseded by `counted`, or whose station lacks the requested version.
    fn reject_version(&mut self, protocol: &Protocol, counted: Option<&Protocol>) {
        let Located { contest, station, region, .. } = &protocol.located;
        let reason = |code| Reason::new(code).text("station", station.as_str());
        let version = protocol.version.as_ref().map_or("", |version| version.text.as_str());
        let reason = match counted {
            None => reason(Code::VersionMissing).text("version", version),
            Some(counted)
                if let Some(chosen) = &counted.version
                    && protocol.version.as_ref().is_none_or(|own| own.rank != chosen.rank) =>
            {
                let difference = vote_difference(&protocol.votes, &counted.votes);
                let mut reason = reason(Code::VersionNotCounted).text("version", version);
                reason.values.push(("difference", Value::Number(difference)));
                reason.text("counted", &chosen.text).text("place", self.format_location(counted.origin))
            }
            Some(counted) => {
                let first = self.format_location(counted.origin);
                match (region, &counted.located.region) {
                    (Some(region), Some(other)) if region != other => reason(Code::StationInTwoRegions)
                        .text("first", first)
                        .text("region", region.as_str())
                        .text("other", other.as_str()),
                    _ => reason(Code::StationRepeated).text("first", first),
                }
            }
        };
        let rows: Vec<Origin> = [protocol.origin].into_iter().chain(protocol.extra_rows.iter().copied()).collect();
        self.reject(&rows, *contest, station, &reason);
    }

    /// Sums the tallies of each station and groups the results by contest.
    fn merge_tallies(&mut self, mut tallies: Vec<Tally>, group: SourceGroup) -> BTreeMap<usize, Vec<StationEntry>> {
        fn key(tally: &Tally) -> (usize, &Id, &Id) {
            let Located { contest, constituency, station, .. } = &tally.located;
            (*contest, constituency, station)
        }
        tallies.retain(|tally| ballots(tally) > 0);
        // Tallies within a contest are usually sorted already. Both sorts are stable, so a station's first tally stays
        // first.
        tallies.sort_by_cached_key(|tally| tally.located.contest);
        tallies.sort_by(|a, b| key(a).cmp(&key(b)));
        let mut entries: BTreeMap<usize, Vec<StationEntry>> = BTreeMap::new();
        let mut tallies = tallies.into_iter().peekable();
        while let Some(mut sum) = tallies.next() {
            let contest = sum.located.contest;
            let votes_each = self.scope.settings.election.contests[contest].votes_each;
            let others: Vec<_> = std::iter::from_fn(|| tallies.next_if(|tally| key(tally) == key(&sum))).collect();
            let groups = station_groups(&sum, &others, votes_each);
            for tally in &others {
                self.check_region(&mut sum, tally);
                add_tally(&mut sum, tally);
            }
            if sum.weights.ballots() > 0 && !matches!(group, SourceGroup::Check(_)) {
                let Located { constituency, station, .. } = &sum.located;
                let weights = std::mem::take(&mut sum.weights);
                self.assembled.weighted.insert(self.scope.contest_id(contest), constituency, station, weights);
            }
            entries.entry(contest).or_default().push(StationEntry {
                first_row: None,
                count: station_count(sum, votes_each),
                groups,
            });
        }
        entries
    }

    /// Reports a finding if two tallies of one station name different regions. The first region is kept, because the
    /// program does not guess which is right.
    fn check_region(&mut self, first: &mut Tally, later: &Tally) {
        if first.located.region.is_none() {
            first.located.region.clone_from(&later.located.region);
        }
        if let (Some(region), Some(other)) = (&later.located.region, &first.located.region)
            && region != other
        {
            let finding = Finding::new(Code::RegionDiffers, Severity::Blocking)
                .about(self.scope.contest_id(later.located.contest))
                .station(&later.located.station)
                .with_text("region", region)
                .with_text("register", other);
            self.assembled.findings.push(finding);
        }
    }

    /// Copies the number of registered voters from the register to stations whose protocol lacks it.
    fn fill_in_register(&self, stations: &mut [StationEntry]) {
        let Some(register) = self.scope.register else { return };
        stations.par_iter_mut().for_each(|entry| {
            if let Some(registered) = register.station(entry.count.station.as_str())
                && let Some(on_list) = registered.on_list
            {
                entry.count.count.accounts.get_or_insert(Account::OnList, station_figure(on_list));
            }
        });
    }

    /// Excludes the non-empty `rows` from the count and reports a single finding at the first row.
    fn reject(&mut self, rows: &[Origin], contest: usize, station: &Id, reason: &Reason) {
        self.assembled.findings.push(station_finding(self.scope, self.inputs, rows[0], (contest, station), reason));
        self.assembled.rejected.extend(set_aside(rows, (contest, station), reason.code));
    }

    /// Formats a row's location as `path:line`.
    fn format_location(&self, origin: Origin) -> String {
        format!("{}:{}", self.inputs.path(origin.source_file), origin.place.line)
    }
}

/// Sums the absolute differences between two protocols' votes, option by option.
fn vote_difference(left: &[u64], right: &[u64]) -> u64 {
    let options = 0..left.len().max(right.len());
    let votes = |votes: &[u64], option: usize| votes.get(option).copied().unwrap_or(0);
    options.fold(0_u64, |sum, option| sum.saturating_add(votes(left, option).abs_diff(votes(right, option))))
}

/// Builds the finding for a station's rows that are set aside, at the `first` of them.
pub(crate) fn station_finding(
    scope: &Scope,
    inputs: &Inputs,
    first: Origin,
    (contest, station): (usize, &Id),
    reason: &Reason,
) -> Finding {
    // These are only notes, because `election.toml` explicitly selects another version or response.
    let is_note = matches!(reason.code, Code::VersionNotCounted | Code::AnswerNotCounted);
    let finding = Finding::new(reason.code, if is_note { Severity::Note } else { Severity::Blocking });
    let mut finding = finding.at(place(inputs, first)).about(scope.contest_id(contest)).station(station);
    finding.values.extend(reason.values.iter().map(|(name, value)| ((*name).to_owned(), value.clone())));
    finding
}

/// Lists a station's `rows` as set aside.
pub(crate) fn set_aside(
    rows: &[Origin],
    (contest, station): (usize, &Id),
    code: Code,
) -> impl Iterator<Item = RejectedRow> {
    rows.iter().map(move |&origin| RejectedRow {
        origin,
        code,
        about: (Some(contest), Some(station.clone())),
        row: None,
    })
}

/// Returns the file and line of a row, for use in a finding.
pub(crate) fn place(inputs: &Inputs, origin: Origin) -> Place {
    Place { file: inputs.path(origin.source_file).to_owned(), line: origin.place.line, column: None }
}

/// Returns the number of ballots in a tally.
pub(crate) fn ballots(tally: &Tally) -> u64 {
    tally.valid + tally.blank + tally.invalid + tally.overvoted
}

fn add_tally(sum: &mut Tally, tally: &Tally) {
    for (total, votes) in sum.votes.iter_mut().zip(&tally.votes) {
        *total += votes;
    }
    sum.valid += tally.valid;
    sum.blank += tally.blank;
    sum.invalid += tally.invalid;
    sum.overvoted += tally.overvoted;
    sum.weights.add(&tally.weights);
}

/// Returns the groups of a station's tallies.
fn station_groups(first: &Tally, others: &[Tally], votes_each: u64) -> Option<Arc<Groups>> {
    if others.iter().all(|tally| tally.located.groups == first.located.groups) {
        return first.located.groups.clone();
    }
    let part = |tally: &Tally| GroupCount {
        name: tally.located.group().unwrap_or_default().to_owned(),
        count: station_count(tally.clone(), votes_each).count,
        weights: tally.weights.clone(),
    };
    Some(Arc::new(Groups::Several(std::iter::once(first).chain(others).map(part).collect())))
}

/// Converts a tally of ballots into a station's votes and ballot accounts.
fn station_count(tally: Tally, votes_each: u64) -> StationCount {
    // If voters have several votes, the number of valid ballots cannot be derived from the votes.
    let valid = (votes_each > 1).then_some((Account::Valid, tally.valid));
    let accounts = [
        (Account::InBoxes, ballots(&tally)),
        (Account::Invalid, tally.blank + tally.invalid + tally.overvoted),
        (Account::Blank, tally.blank),
        (Account::Overvoted, tally.overvoted),
    ];
    let Located { station, region, constituency, .. } = tally.located;
    let count = Count::of_station(tally.votes, accounts.into_iter().chain(valid));
    StationCount { station, region, constituency, count }
}
