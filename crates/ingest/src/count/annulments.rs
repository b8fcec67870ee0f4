//! Takes annulled stations out of the count, and puts the figures of their repeat voting in.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use jiff::ToSpan;
use saylau_i18n::message::msg;
use saylau_manifest::{Constituencies, Purpose, StatedAnnulment};
use saylau_sources::error::{Error, ErrorKind};
use saylau_tally::annulment::{AnnulledStation, Annulment, Area};
use saylau_tally::correction::Correction;
use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::{Contest, Election, Role};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::law::{annulment_rule, repeat_voting_months};
use saylau_tally::replacement::Figures;
use saylau_tally::text::Id;

use super::assemble::{Assembled, SourceGroup, StationEntry};
use super::corrections::ballot_options;
use super::findings::FindingExt;
use super::findings::assumptions::notice;
use super::findings::completeness::rejected_stations;
use super::inputs::Inputs;
use super::scope::{DEFAULT_STATION, Located, Scope};
use super::unstated::{ballots_cast, station_figure};

/// Whether the first vote of a station counts.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Standing {
    Valid,
    Annulled,
    /// Annulled and replaced by a repeat voting.
    Repeated,
}

impl Scope<'_> {
    pub(crate) fn standing(&self, Located { contest, station, region, constituency, .. }: &Located) -> Standing {
        match self.annulment_of(*contest, station, region.as_ref(), constituency) {
            None => Standing::Valid,
            Some(Annulment { repeat_date: None, .. }) => Standing::Annulled,
            Some(_) => Standing::Repeated,
        }
    }

    /// Returns the annulments that `election.toml` states for a contest, in order.
    fn annulments(&self, contest: usize) -> impl DoubleEndedIterator<Item = &StatedAnnulment> {
        self.file.extra().annulments.iter().filter(move |stated| stated.contest == contest)
    }

    /// Returns the last annulment that covers a station.
    pub(crate) fn annulment_of(
        &self,
        contest: usize,
        station: &Id,
        region: Option<&Id>,
        constituency: &Id,
    ) -> Option<&Annulment> {
        self.annulments(contest)
            .rfind(|stated| stated.covers(station, region, constituency))
            .map(|stated| &stated.annulment)
    }
}

/// Applies the annulments to the assembled stations, and returns those of each contest with the annulled figures.
///
/// The `corrections` of annulled figures move to their stations, and the findings about those figures are dropped.
pub(crate) fn apply(
    scope: &Scope,
    inputs: &Inputs,
    assembled: &mut Assembled,
    corrections: &mut Vec<Correction>,
) -> Result<Vec<Vec<Annulment>>, Error> {
    let mut all = Vec::new();
    for (index, contest) in scope.settings.election.contests.iter().enumerate() {
        let mut take = |group| assembled.stations.remove(&(group, index)).unwrap_or_default();
        let (counted, repeated) = (take(SourceGroup::Count), take(SourceGroup::Repeat));
        let mut state = Annuller { scope, index, contest, counted, repeated, done: contest.annulments.clone() };
        state.extend_lower_annulments();
        for stated in scope.annulments(index) {
            state.annul(stated, assembled)?;
        }
        if let Some(entry) = state.repeated.first() {
            return Err(not_annulled_error(inputs, entry));
        }
        let Annuller { mut counted, mut done, .. } = state;
        if !done.is_empty() {
            counted.sort_by_cached_key(|entry| (entry.count.constituency.clone(), entry.count.station.clone()));
            move_corrections(&contest.id, corrections, &mut done);
        }
        assembled.stations.extend((!counted.is_empty()).then_some(((SourceGroup::Count, index), counted)));
        all.push(done);
    }
    Ok(all)
}

/// The stations of one contest while its annulments are applied.
struct Annuller<'a> {
    scope: &'a Scope<'a>,
    index: usize,
    contest: &'a Contest,
    counted: Vec<StationEntry>,
    /// The figures of repeat voting that no annulment has used yet.
    repeated: Vec<StationEntry>,
    done: Vec<Annulment>,
}

impl Annuller<'_> {
    /// Removes the counted stations that match `is_annulled`, and returns them with their figures.
    fn take(&mut self, is_annulled: impl Fn(&StationCount) -> bool) -> Vec<AnnulledStation> {
        let taken = self.counted.extract_if(.., |entry| is_annulled(&entry.count));
        let annulled =
            taken.map(|StationEntry { count: StationCount { station, region, constituency, count }, .. }| {
                AnnulledStation {
                    voters: count.account(Account::OnList),
                    ballots: Some(ballots_cast(&count, self.contest.votes_each)),
                    figures: Some(Figures::with_options(ballot_options(self.scope, self.index, &constituency), &count)),
                    ..AnnulledStation::new(station, region, constituency)
                }
            });
        annulled.collect()
    }

    /// Extends the annulment of a constituency that one lower commission recorded to the stations of the others.
    fn extend_lower_annulments(&mut self) {
        let mut done = std::mem::take(&mut self.done);
        for annulment in done.iter_mut().filter(|entry| entry.area == Area::Constituency && !entry.votes_again) {
            let others = self.take(|station| station.constituency == annulment.place);
            annulment.stations.extend(others);
        }
        self.done = done;
    }

    fn annul(&mut self, stated: &StatedAnnulment, assembled: &Assembled) -> Result<(), Error> {
        let covers =
            |entry: &AnnulledStation| stated.covers(&entry.station, entry.region.as_ref(), &entry.constituency);
        let mut stations = self.take(|entry| stated.covers(&entry.station, entry.region.as_ref(), &entry.constituency));
        for earlier in &mut self.done {
            stations.extend(earlier.stations.extract_if(.., |station| !station.repeated && covers(station)));
        }
        let counted = self.counted.iter().map(|entry| &entry.count.station);
        let mut known: BTreeSet<Id> = stations.iter().map(|entry| &entry.station).chain(counted).cloned().collect();
        let unreported = self.known_stations(assembled).into_iter();
        stations.extend(unreported.filter(|station| covers(station) && known.insert(station.station.clone())));
        let Annulment { area, place, .. } = &stated.annulment;
        if stations.is_empty() && *area == Area::Constituency && self.contest.constituency(place).is_some() {
            stations.extend(Id::new(DEFAULT_STATION).map(|all| AnnulledStation::new(all, None, place.clone())));
        }
        if stations.is_empty() {
            let message = msg!("nothing-to-annul", contest = self.contest.id, place);
            return Err(self.scope.file.error_at(stated.span.clone(), message).help(msg!("hint-spell-as-results")));
        }
        stations.sort_by(|a, b| (&a.constituency, &a.station).cmp(&(&b.constituency, &b.station)));
        if stated.annulment.repeat_date.is_some() {
            for station in &mut stations {
                self.count_repeat_voting(station);
            }
        }
        let is_question =
            self.contest.constituencies.iter().flat_map(|paper| &paper.options).any(|option| option.role == Role::Yes);
        let is_awaited =
            stated.annulment.votes_again || self.done.iter().flat_map(Annulment::awaited_stations).next().is_some();
        if is_question && self.counted.is_empty() && !is_awaited && self.scope.settings.election.part.is_none() {
            return Err(self.scope.file.error_at(stated.span.clone(), msg!("annulment-leaves-no-votes")));
        }
        self.done.push(Annulment { stations, ..stated.annulment.clone() });
        Ok(())
    }

    /// Returns the stations that are known without figures: those of the register, and those with rejected rows.
    fn known_stations(&self, assembled: &Assembled) -> Vec<AnnulledStation> {
        let settings = &self.scope.settings.contests[self.index];
        let nation = (settings.constituencies == Constituencies::Nation).then(Id::nation);
        let has_all = settings.constituencies == Constituencies::AsFound && !settings.second_round;
        let registered = self.scope.register.iter().flat_map(|register| &register.stations).filter_map(|entry| {
            let constituency = nation.clone().or_else(|| entry.constituencies[self.index].clone());
            let constituency = constituency.filter(|id| has_all || self.contest.constituency(id).is_some())?;
            let station = AnnulledStation::new(entry.station.clone(), entry.region.clone(), constituency);
            Some(AnnulledStation { voters: entry.on_list, ..station })
        });
        let rejected = rejected_stations(self.index, &assembled.rejected).into_iter().filter_map(|station| {
            let [only] = &self.contest.constituencies[..] else { return None };
            Some(AnnulledStation::new(station.clone(), None, only.id.clone()))
        });
        registered.chain(rejected).collect()
    }

    /// Counts the repeat voting of an annulled station, if it has figures. It keeps its region and its list of voters.
    fn count_repeat_voting(&mut self, annulled: &mut AnnulledStation) {
        let key = (&annulled.constituency, &annulled.station);
        let found = self.repeated.binary_search_by_key(&key, |entry| (&entry.count.constituency, &entry.count.station));
        let Ok(index) = found else { return };
        let mut entry = self.repeated.remove(index);
        entry.count.region.clone_from(&annulled.region);
        if let Some(sum) = annulled.voters {
            entry.count.count.accounts.get_or_insert(Account::OnList, station_figure(sum));
        }
        annulled.repeated = true;
        self.counted.push(entry);
    }
}

fn not_annulled_error(inputs: &Inputs, entry: &StationEntry) -> Error {
    let file = entry.origin().map_or(saylau_manifest::FILE, |origin| inputs.path(origin.source_file));
    let message = msg!("repeat-without-annulment", station = entry.count.station);
    Error::new(ErrorKind::Setting, file, message).help(msg!("hint-repeat-stations"))
}

/// Moves each correction of annulled figures to its station. One dated from the repeat voting on applies to that vote.
fn move_corrections(contest: &Id, corrections: &mut Vec<Correction>, annulments: &mut [Annulment]) {
    for annulment in annulments.iter_mut().filter(|annulment| annulment.part.is_none() || !annulment.votes_again) {
        for station in &mut annulment.stations {
            let repeat_date = if station.repeated { annulment.repeat_date } else { None };
            let is_annulled = |entry: &mut Correction| {
                (&entry.contest, &entry.constituency, &entry.station)
                    == (contest, &station.constituency, &station.station)
                    && repeat_date.is_none_or(|day| entry.date < day)
            };
            station.corrections.extend(corrections.extract_if(.., is_annulled));
        }
    }
}

/// Removes the findings about annulled figures, other than those in the files of a repeat voting.
pub(crate) fn drop_findings(
    scope: &Scope,
    inputs: &Inputs,
    annulments: &[Vec<Annulment>],
    findings: &mut Vec<Finding>,
) {
    let mut annulled = BTreeSet::new();
    for (index, annulments) in annulments.iter().enumerate() {
        let stations = annulments.iter().flat_map(|annulment| &annulment.stations);
        annulled.extend(stations.map(|entry| (Some(scope.contest_id(index)), Some(&entry.station))));
    }
    let is_repeat = |source_file: &usize| {
        scope.settings.sources[inputs.source_files[*source_file].source].purpose == Purpose::Repeat
    };
    let repeat_files: BTreeSet<&str> =
        (0..inputs.source_files.len()).filter(is_repeat).map(|source_file| inputs.path(source_file)).collect();
    findings.retain(|finding| {
        !annulled.contains(&(finding.contest.as_ref(), finding.station.as_ref()))
            || finding.place.as_ref().is_some_and(|place| repeat_files.contains(place.file.as_str()))
    });
}

/// Returns the counts as the stations first reported them. Completeness and control figures refer to these.
pub(crate) fn first_counts<'c>(
    scope: &Scope,
    counts: &'c [ContestCount],
    annulments: &[Vec<Annulment>],
) -> Cow<'c, [ContestCount]> {
    let mut counts = Cow::Borrowed(counts);
    for (index, annulments) in annulments.iter().enumerate().filter(|(_, annulments)| !annulments.is_empty()) {
        let rows = &mut counts.to_mut()[index].stations;
        let annulled = annulments.iter().rev().flat_map(|annulment| {
            // A lower commission reports its repeat voting as the station's figures.
            annulment.stations.iter().filter(|station| annulment.part.is_none() || !station.repeated)
        });
        let first = annulled.cloned().map(|AnnulledStation { station, region, constituency, figures, .. }| {
            let options = ballot_options(scope, index, &constituency);
            let empty = || Count::of_station(vec![0; options.len()], []);
            let count = figures.map_or_else(empty, |figures| figures.to_station_count(options));
            StationCount { station, region, constituency, count }
        });
        let keyed = rows.drain(..).chain(first).map(|row| ((row.constituency.clone(), row.station.clone()), row));
        *rows = keyed.collect::<BTreeMap<_, _>>().into_values().collect();
    }
    counts
}

/// Reports each station whose repeat voting has no figures, and each repeat voting after the law's term.
pub(crate) fn findings(scope: &Scope, election: &Election) -> Vec<Finding> {
    let mut findings = Vec::new();
    for contest in &election.contests {
        findings.extend(contest.awaited_stations().map(|AnnulledStation { station, .. }| {
            let finding = Finding::new(Code::RepeatVotingPending, Severity::Blocking).about(&contest.id);
            finding.for_station(station)
        }));
        findings.extend(contest.annulments.iter().filter_map(|annulment| {
            let (edition, day) = (scope.edition()?, annulment.repeat_date?);
            let months = repeat_voting_months(&contest.kind, annulment.area, edition)?;
            let last = annulment.date.checked_add(months.months()).ok().filter(|last| day > *last)?;
            let article = annulment_rule(&contest.kind, annulment.area, edition).0.article.to_string();
            Some(notice(&msg!("repeat-voting-late", day, last, article)))
        }));
    }
    findings
}
