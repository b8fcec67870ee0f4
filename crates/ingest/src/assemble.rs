//! Merges the readers' output into one count per polling station. Every row is either counted once or set aside.
//!
//! Rows are sorted by (file, source, line) before any two are compared, so which of two duplicates comes first does not
//! depend on the order in which the files were read.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::num::NonZeroUsize;

use rayon::prelude::*;
use saylau_sheets::sheet::RowPlace;
use saylau_tally::count::{Account, Count, StationCount};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::message::say;
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::inputs::Inputs;
use crate::rankings;
use crate::readers::long::{ProtocolLine, repeated};
use crate::readers::source_rows::{
    IdentifiedBy, LongProtocol, NumberedBallot, Origin, Protocol, SetAsideRow, SourceRows, Tally, is_placeholder,
};
use crate::readers::versions::chosen;
use crate::scope::{Located, Scope};
use saylau_definition::{FILE, Purpose, Rank, Version};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::form::Keep;
use saylau_sheets::reason::Reason;

/// A pair of an input file and a `[[source]]` that reads it. Several sources may read one file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Usage {
    /// Index into `Inputs::files`, which is sorted by path.
    pub file: usize,
    /// Index of the source in `election.toml`.
    pub source: usize,
}

/// A polling station's count, with the location of its first row.
pub(crate) struct StationEntry {
    /// The first row's usage counted from 1, its line and its offset. There may be a million entries, and an `Option<Origin>` is much longer.
    first_row: Option<(NonZeroUsize, u64, usize)>,
    /// The station's votes and ballot accounts.
    pub count: StationCount,
}

impl StationEntry {
    /// Whether the source of its protocol asks for the rules that stored elections were counted without.
    pub(crate) fn is_revised(&self, scope: &Scope, inputs: &Inputs) -> bool {
        self.origin().is_some_and(|origin| scope.settings.sources[inputs.usages[origin.usage].source].is_revised())
    }

    pub(crate) fn of_protocol(Origin { usage, place }: Origin, count: StationCount) -> Self {
        Self { first_row: Some((NonZeroUsize::MIN.saturating_add(usage), place.line, place.start)), count }
    }

    /// Where the station's first row begins; `None` for a station counted from ballots.
    pub(crate) fn origin(&self) -> Option<Origin> {
        self.first_row
            .map(|(usage, line, start)| Origin { usage: usage.get() - 1, place: RowPlace { line, start, end: start } })
    }
}

/// The sources whose rows are merged into one count: all counted sources, or a single cross-check source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SourceGroup {
    /// All sources that are counted.
    Count,
    /// One cross-check source, by its index in `election.toml`.
    Check(usize),
}

/// The merged counts of all stations, with the rows set aside and the findings.
pub(crate) struct Assembled {
    /// The stations of each (source group, contest index), sorted by constituency and station.
    pub stations: BTreeMap<(SourceGroup, usize), Vec<StationEntry>>,
    /// The rankings of the ballots that are counted.
    pub rankings: rankings::RankingTotals,
    /// The number of rows counted, indexed by usage.
    pub taken: Vec<u64>,
    /// Rows not counted.
    pub aside: Vec<SetAsideRow>,
    /// The findings made while reading and merging.
    pub findings: Vec<Finding>,
}

/// Merges the rows read from all files into one count per station, setting duplicates and incomplete protocols aside.
pub(crate) fn assemble(scope: &Scope, inputs: &Inputs, readings: Vec<SourceRows>) -> Result<Assembled, Error> {
    let assembled = Assembled {
        stations: BTreeMap::new(),
        rankings: rankings::RankingTotals::default(),
        taken: vec![0; inputs.usages.len()],
        aside: Vec::new(),
        findings: Vec::new(),
    };
    let mut work = Assembler { scope, inputs, assembled };
    let mut groups: BTreeMap<SourceGroup, Vec<SourceRows>> = BTreeMap::new();
    for mut reading in readings {
        work.assembled.aside.append(&mut reading.aside);
        work.assembled.findings.append(&mut reading.findings);
        let source = inputs.usages[reading.usage].source;
        let group = match scope.settings.sources[source].purpose {
            Purpose::Count => SourceGroup::Count,
            Purpose::Check => SourceGroup::Check(source),
        };
        groups.entry(group).or_default().push(reading);
    }
    for (group, readings) in groups {
        work.assemble_group(group, readings)?;
    }
    Ok(work.assembled)
}

/// The working state of [`assemble`].
struct Assembler<'a> {
    scope: &'a Scope<'a>,
    inputs: &'a Inputs,
    assembled: Assembled,
}

impl Assembler<'_> {
    /// Merges the readings of one source group and stores the resulting stations.
    fn assemble_group(&mut self, group: SourceGroup, mut readings: Vec<SourceRows>) -> Result<(), Error> {
        readings.sort_by_key(|reading| reading.usage);
        self.remove_repeated_ballots(&mut readings)?;
        let mut protocols = Vec::new();
        let mut long = Vec::new();
        let mut tallies = Vec::new();
        let mut entries = BTreeMap::new();
        protocols.reserve_exact(readings.iter().map(|reading| reading.protocols.len()).sum());
        for mut reading in readings {
            protocols.append(&mut reading.protocols);
            long.append(&mut reading.long);
            entries.append(&mut reading.stations);
            self.assembled.taken[reading.usage] +=
                reading.counted_apart.unwrap_or_else(|| reading.tallies.iter().map(ballots).sum());
            tallies.append(&mut reading.tallies);
        }
        let long = self.merge_long(long);
        protocols.extend(self.complete_protocols(long));
        entries.append(&mut self.one_of_each_station(protocols));
        if group == SourceGroup::Count {
            for tally in &mut tallies {
                self.assembled.rankings.take(self.scope, tally);
            }
        }
        for (contest, mut tallied) in self.merge_tallies(tallies) {
            if let Some(protocols) = entries.remove(&contest) {
                if !self.are_beside(&protocols, &tallied) {
                    return Err(self.counted_twice(contest));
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

    /// Whether `protocols` are of other stations than the `ballots`, and their sources say so.
    fn are_beside(&self, protocols: &[StationEntry], ballots: &[StationEntry]) -> bool {
        let counted: BTreeSet<&Id> = ballots.iter().map(|entry| &entry.count.station).collect();
        let is_said = |origin: Origin| {
            self.scope.settings.sources[self.inputs.usages[origin.usage].source].ballots.beside_ballots
        };
        protocols.iter().all(|entry| entry.origin().is_some_and(is_said) && !counted.contains(&entry.count.station))
    }

    /// The error for a contest that would be counted both from protocols and from ballots.
    fn counted_twice(&self, contest: usize) -> Error {
        let contest = self.scope.contest_id(contest);
        Error::new(ErrorKind::Setting, FILE, say!("`{contest}` would be counted from protocols and from ballots"))
            .help(say!("set `use = \"check\"` in one of the sources"))
    }

    /// Subtracts from the tallies the ballots that repeat a voter or a ballot number.
    fn remove_repeated_ballots(&mut self, readings: &mut [SourceRows]) -> Result<(), Error> {
        let mut numbered: Vec<(usize, usize, NumberedBallot)> = Vec::new();
        for (at, reading) in readings.iter_mut().enumerate() {
            numbered
                .extend(std::mem::take(&mut reading.numbered).into_iter().map(|ballot| (ballot.contest, at, ballot)));
        }
        // Voters first: an answer replaced by the voter's later one must not count as a repeated number.
        let (by_number, by_voter): (Vec<_>, Vec<_>) =
            numbered.into_iter().partition(|(.., ballot)| ballot.identified_by == IdentifiedBy::Number);
        let removed = self.remove_repeats(by_voter, readings)?;
        let by_number = by_number.into_iter().filter(|(.., ballot)| !removed.contains(&ballot.origin)).collect();
        self.remove_repeats(by_number, readings).map(drop)
    }

    /// Keeps one ballot per number or voter, sets the duplicates aside and returns their rows. Each item of `numbered`
    /// is (contest index, index into `readings`, ballot).
    fn remove_repeats(
        &mut self,
        mut numbered: Vec<(usize, usize, NumberedBallot)>,
        readings: &mut [SourceRows],
    ) -> Result<BTreeSet<Origin>, Error> {
        let mut removed = BTreeSet::new();
        numbered.sort_by(|(contest, _, a), (other, _, b)| {
            let by_order = || self.order(a.origin).cmp(&self.order(b.origin));
            (contest, &a.within, &a.number).cmp(&(other, &b.within, &b.number)).then_with(by_order)
        });
        for same in numbered
            .chunk_by(|(contest, _, a), (other, _, b)| (contest, &a.within, &a.number) == (other, &b.within, &b.number))
            .filter(|same| same.len() > 1)
        {
            let counted =
                if same[0].2.identified_by == IdentifiedBy::Voter(Some(Keep::Last)) { same.len() - 1 } else { 0 };
            let kept = self.location_text(same[counted].2.origin);
            for (contest, reading, ballot) in same[..counted].iter().chain(&same[counted + 1..]) {
                let never = || Error::internal("a ballot was never counted");
                let tallies = &mut readings[*reading].tallies;
                for (tally, mark) in &ballot.entered {
                    tallies[*tally].remove(mark, ballot.times).ok_or_else(never)?;
                }
                let first = ballot.entered.first().ok_or_else(never)?;
                let station = tallies[first.0].located.station.clone();
                let counted = readings.iter_mut().find(|reading| reading.usage == ballot.origin.usage);
                if let Some(counted) = counted.and_then(|reading| reading.counted_apart.as_mut()) {
                    *counted -= u64::from(ballot.whole);
                }
                let reason = match ballot.identified_by {
                    IdentifiedBy::Number => Reason::new(Code::BallotRepeated)
                        .text("ballot", String::from_utf8_lossy(&ballot.number))
                        .text("first", &kept),
                    IdentifiedBy::Voter(Some(Keep::First | Keep::Last)) => {
                        Reason::new(Code::AnswerNotCounted).text("counted", &kept)
                    }
                    IdentifiedBy::Voter(_) => Reason::new(Code::VoterRepeated).text("counted", &kept),
                };
                self.refuse(&[ballot.origin], *contest, &station, &reason);
                removed.insert(ballot.origin);
                if let Some(place) = self.assembled.findings.last_mut().and_then(|finding| finding.place.as_mut()) {
                    place.column = ballot.column;
                }
            }
        }
        Ok(removed)
    }

    /// Orders the rows of a voter. Those of a revised form go by their lines, even if several sources share the file.
    fn order(&self, origin: Origin) -> (usize, Option<u64>, Origin) {
        let Usage { file, source } = self.inputs.usages[origin.usage];
        let source = &self.scope.settings.sources[source];
        (file, (source.ballots.form.is_some() && source.is_revised()).then_some(origin.place.line), origin)
    }

    /// Merges the partial long-layout protocols of the same station and version across files.
    fn merge_long(&mut self, mut long: Vec<LongProtocol>) -> Vec<LongProtocol> {
        fn key(protocol: &LongProtocol) -> (usize, &Id, Option<Rank>) {
            let Located { contest, station, .. } = &protocol.located;
            (*contest, station, protocol.version.as_ref().map(|version| version.rank))
        }
        // The sort is stable, and the protocols came in the order of the files.
        long.sort_by(|a, b| key(a).cmp(&key(b)));
        let mut merged: Vec<LongProtocol> = Vec::new();
        for protocol in long {
            match merged.last_mut() {
                Some(first) if key(first) == key(&protocol) => {
                    self.merge_into(first, &protocol);
                }
                _ => merged.push(protocol),
            }
        }
        merged
    }

    /// Adds the figures of `later` to `first`, setting aside rows that repeat a figure or place the station elsewhere.
    fn merge_into(&mut self, first: &mut LongProtocol, later: &LongProtocol) {
        let Located { contest, ref station, .. } = later.located;
        if let Some(reason) = location_conflict(&first.located, &later.located) {
            return self.refuse(&later.rows(), contest, station, &reason);
        }
        first.empty_is_zero |= later.empty_is_zero;
        first.unread = first.unread.or(later.unread);
        let options = later.votes.iter().enumerate();
        let options = options.filter_map(|(option, figure)| Some((ProtocolLine::Option(option), (*figure)?)));
        let accounts = later.accounts.iter().map(|(account, figure)| (ProtocolLine::Account(*account), *figure));
        for (line, figure) in options.chain(accounts) {
            let more: Vec<Origin> =
                later.more.iter().filter(|(of, _)| *of == line).map(|(_, origin)| *origin).collect();
            if let Some(earlier) = first.add(line, figure, &later.parts) {
                let place = self.location_text(earlier);
                let rows: Vec<Origin> = [figure.origin].into_iter().chain(more).collect();
                self.refuse(&rows, contest, station, &repeated(self.scope, &later.located, &line, place));
            } else {
                first.more.extend(more.into_iter().map(|origin| (line, origin)));
            }
        }
    }

    /// Returns the long-layout protocols that have a figure for every option. All rows of the others are set aside,
    /// because a protocol is counted whole or not at all.
    fn complete_protocols(&mut self, long: Vec<LongProtocol>) -> Vec<Protocol> {
        let mut protocols = Vec::new();
        for mut protocol in long {
            protocol.accounts.sort_by_key(|(account, _)| *account);
            let mut rows = protocol.rows();
            rows.sort();
            let missing = protocol.votes.iter().position(|figure| figure.is_none() && !protocol.empty_is_zero);
            let located = protocol.located;
            if let Some(code) = protocol.unread {
                let about = (Some(located.contest), Some(located.station));
                let aside =
                    rows.into_iter().map(|origin| SetAsideRow { origin, code, about: about.clone(), row: None });
                self.assembled.aside.extend(aside);
                continue;
            }
            let accounts: Vec<(Account, u64)> =
                protocol.accounts.iter().filter_map(|(account, figure)| Some((*account, figure.number?))).collect();
            match (missing, rows.first()) {
                (_, None) => {}
                (_, Some(_)) if is_placeholder(protocol.votes.iter().flatten().next().is_some(), &accounts) => {
                    let reason = Reason::new(Code::ProtocolWithoutFigures);
                    let reason = reason.text("station", located.station.as_str());
                    self.refuse(&rows, located.contest, &located.station, &reason);
                }
                (Some(option), Some(_)) => {
                    let option = &self.scope.ballot(located.contest, located.ballot)[option].id;
                    let reason = Reason::new(Code::CellEmpty);
                    let reason = reason.text("column", option.as_str());
                    self.refuse(&rows, located.contest, &located.station, &reason);
                }
                (None, Some(&origin)) => {
                    let number =
                        |figure: &Option<crate::readers::source_rows::Figure>| figure.and_then(|figure| figure.number);
                    protocols.push(Protocol {
                        origin,
                        more: rows.split_off(1),
                        located,
                        version: protocol.version,
                        votes: protocol.votes.iter().map(|figure| number(figure).unwrap_or(0)).collect(),
                        accounts,
                    });
                }
            }
        }
        protocols
    }

    /// Keeps one protocol per station, sets the others aside and returns the stations by contest index. The version
    /// chosen in `election.toml` wins, or else the first: the program does not guess which figure is right.
    fn one_of_each_station(&mut self, mut protocols: Vec<Protocol>) -> BTreeMap<usize, Vec<StationEntry>> {
        protocols.sort_by_key(|protocol| protocol.origin);
        let counted = self.counted_indices(&protocols);
        let mut of_contest: BTreeMap<usize, usize> = BTreeMap::new();
        for protocol in &protocols {
            *of_contest.entry(protocol.located.contest).or_default() += 1;
        }
        let mut entries: BTreeMap<usize, Vec<StationEntry>> =
            of_contest.into_iter().map(|(contest, protocols)| (contest, Vec::with_capacity(protocols))).collect();
        for (at, counted) in counted.iter().enumerate() {
            if *counted != Some(at) {
                self.refuse_version(&protocols[at], counted.map(|counted| &protocols[counted]));
            }
        }
        for (_, protocol) in protocols.into_iter().enumerate().filter(|(at, _)| counted[*at] == Some(*at)) {
            let Located { contest, station, region, constituency, .. } = protocol.located;
            for origin in [protocol.origin].iter().chain(&protocol.more) {
                self.assembled.taken[origin.usage] += 1;
            }
            let count = Count::of_station(protocol.votes, protocol.accounts);
            let count = StationCount { station, region, constituency, count };
            entries.entry(contest).or_default().push(StationEntry::of_protocol(protocol.origin, count));
        }
        entries.retain(|_, entries| !entries.is_empty());
        entries
    }

    /// Returns, for each protocol, the index of the protocol counted for its station; `None` if the station lacks the
    /// requested version.
    fn counted_indices(&self, protocols: &[Protocol]) -> Vec<Option<usize>> {
        let mut first_of: HashMap<(usize, &Id), usize> = HashMap::with_capacity(protocols.len());
        // Most stations have one protocol; any others are listed under the index of the first.
        let mut further: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        let mut firsts = Vec::with_capacity(protocols.len());
        for (at, Protocol { located, .. }) in protocols.iter().enumerate() {
            match *first_of.entry((located.contest, &located.station)).or_insert(at) {
                first if first == at => firsts.push(at),
                first => further.entry(first).or_default().push(at),
            }
        }
        let mut counted = vec![None; protocols.len()];
        for first in firsts {
            let mut group = vec![first];
            group.append(&mut further.remove(&first).unwrap_or_default());
            let source = &self.scope.settings.sources[self.inputs.usages[protocols[group[0]].origin.usage].source];
            let choose = source.versions.as_ref().map(|versions| &versions.choose);
            let versions: Vec<_> = group.iter().map(|at| protocols[*at].version.as_ref()).collect();
            let chosen = chosen(&versions, choose).map(|chosen| group[chosen]);
            for at in group {
                counted[at] = chosen;
            }
        }
        counted
    }

    /// Sets aside a protocol that is superseded by `counted`, or whose station lacks the requested version.
    fn refuse_version(&mut self, protocol: &Protocol, counted: Option<&Protocol>) {
        let Located { contest, station, region, .. } = &protocol.located;
        let reason = |code| Reason::new(code).text("station", station.as_str());
        let rank = |version: &Option<Version>| version.as_ref().map(|version| version.rank);
        let version = protocol.version.as_ref().map_or("", |version| version.text.as_str());
        let reason = match counted {
            None => reason(Code::VersionMissing).text("version", version),
            Some(counted) if counted.version.is_some() && rank(&counted.version) != rank(&protocol.version) => {
                let difference = vote_difference(&protocol.votes, &counted.votes);
                let mut reason = reason(Code::VersionNotCounted).text("version", version);
                reason.values.push(("difference", Value::Number(difference)));
                reason
                    .text("counted", counted.version.as_ref().map_or("", |version| version.text.as_str()))
                    .text("place", self.location_text(counted.origin))
            }
            Some(counted) => {
                let code = match (region, &counted.located.region) {
                    (Some(ours), Some(theirs)) if ours != theirs => Code::StationInTwoRegions,
                    _ => Code::StationRepeated,
                };
                let reason = reason(code).text("first", self.location_text(counted.origin));
                match (code, region, &counted.located.region) {
                    (Code::StationInTwoRegions, Some(ours), Some(theirs)) => {
                        reason.text("region", ours.as_str()).text("other", theirs.as_str())
                    }
                    _ => reason,
                }
            }
        };
        let rows: Vec<Origin> = [protocol.origin].into_iter().chain(protocol.more.iter().copied()).collect();
        self.refuse(&rows, *contest, station, &reason);
    }

    /// Adds up the tallies of each station, by contest.
    fn merge_tallies(&mut self, mut tallies: Vec<Tally>) -> BTreeMap<usize, Vec<StationEntry>> {
        fn key(tally: &Tally) -> (usize, &Id, &Id) {
            let Located { contest, constituency, station, .. } = &tally.located;
            (*contest, constituency, station)
        }
        tallies.retain(|tally| ballots(tally) > 0);
        // Within a contest they are mostly in order already. Both sorts are stable, so the first tally of a station stays
        // the first.
        tallies.sort_by_cached_key(|tally| tally.located.contest);
        tallies.sort_by(|a, b| key(a).cmp(&key(b)));
        let mut entries: BTreeMap<usize, Vec<StationEntry>> = BTreeMap::new();
        let mut tallies = tallies.into_iter().peekable();
        while let Some(mut sum) = tallies.next() {
            while let Some(tally) = tallies.next_if(|tally| key(tally) == key(&sum)) {
                self.check_region(&mut sum, &tally);
                add(&mut sum, &tally);
            }
            let contest = sum.located.contest;
            let votes_each = self.scope.settings.election.contests[contest].votes_each;
            entries
                .entry(contest)
                .or_default()
                .push(StationEntry { first_row: None, count: station_count(sum, votes_each) });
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
                .with("region", Value::Text(region.to_string()))
                .with("register", Value::Text(other.to_string()));
            self.assembled.findings.push(finding);
        }
    }

    /// Copies the number of registered voters from the register to stations whose protocol lacks it.
    fn fill_in_register(&self, stations: &mut [StationEntry]) {
        let Some(register) = self.scope.register else { return };
        stations.par_iter_mut().for_each(|entry| {
            let registered = register.station(entry.count.station.as_str());
            if let Some(on_list) = registered.and_then(|registered| registered.on_list) {
                let figure = saylau_tally::count::Figure { sum: on_list, stations: 1 };
                entry.count.count.accounts.get_or_insert(Account::OnList, figure);
            }
        });
    }

    /// Sets rows aside for one reason, with one finding at the first of them.
    fn refuse(&mut self, rows: &[Origin], contest: usize, station: &Id, reason: &Reason) {
        let Some(first) = rows.first() else { return };
        // Only a note: `election.toml` itself asks for another version or answer to be counted.
        let severity = if matches!(reason.code, Code::VersionNotCounted | Code::AnswerNotCounted) {
            Severity::Note
        } else {
            Severity::Blocking
        };
        let mut finding = Finding::new(reason.code, severity)
            .at(self.place(*first))
            .about(self.scope.contest_id(contest))
            .station(station);
        for (name, value) in &reason.values {
            finding.values.insert((*name).to_owned(), value.clone());
        }
        self.assembled.findings.push(finding);
        let about = (Some(contest), Some(station.clone()));
        let aside = rows.iter().map(|origin| SetAsideRow {
            origin: *origin,
            code: reason.code,
            about: about.clone(),
            row: None,
        });
        self.assembled.aside.extend(aside);
    }

    fn place(&self, origin: Origin) -> Place {
        place(self.inputs, origin)
    }

    /// Formats a row's location as `path:line`.
    fn location_text(&self, origin: Origin) -> String {
        format!("{}:{}", self.inputs.path(origin.usage), origin.place.line)
    }
}

/// Sums the absolute differences between two protocols' votes, option by option.
fn vote_difference(one: &[u64], other: &[u64]) -> u64 {
    let options = 0..one.len().max(other.len());
    let votes = |votes: &[u64], option: usize| votes.get(option).copied().unwrap_or(0);
    options.fold(0_u64, |sum, option| sum.saturating_add(votes(one, option).abs_diff(votes(other, option))))
}

/// The file and line of a row, for a finding.
pub(crate) fn place(inputs: &Inputs, origin: Origin) -> Place {
    Place { file: inputs.path(origin.usage).to_owned(), line: origin.place.line, column: None }
}

/// Returns the reason to reject a station's later row if its constituency or region differs from the first row's.
pub(crate) fn location_conflict(first: &Located, later: &Located) -> Option<Reason> {
    let differs = |code, name, ours: &Id, theirs: &Id| {
        let reason = Reason::new(code);
        Some(reason.text(name, ours.as_str()).text("register", theirs.as_str()))
    };
    if first.constituency != later.constituency {
        return differs(Code::ConstituencyDiffers, "constituency", &later.constituency, &first.constituency);
    }
    match (&later.region, &first.region) {
        (Some(ours), Some(theirs)) if ours != theirs => differs(Code::RegionDiffers, "region", ours, theirs),
        _ => None,
    }
}

/// How many ballots a tally holds.
pub(crate) fn ballots(tally: &Tally) -> u64 {
    tally.valid + tally.blank + tally.invalid + tally.overvoted
}

fn add(sum: &mut Tally, tally: &Tally) {
    for (ours, theirs) in sum.votes.iter_mut().zip(&tally.votes) {
        *ours += theirs;
    }
    sum.valid += tally.valid;
    sum.blank += tally.blank;
    sum.invalid += tally.invalid;
    sum.overvoted += tally.overvoted;
}

/// Converts a tally of ballots into a station's votes and ballot accounts.
fn station_count(tally: Tally, votes_each: u64) -> StationCount {
    // Where a voter has several votes, the votes do not say how many ballots are valid.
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
