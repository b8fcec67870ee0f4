//! `election-results.json`: the result in the Common Data Format of NIST for election results, SP 1500-100, version
//! 2.0, as JSON.
//!
//! The format has one contest per ballot paper, so each constituency becomes a separate contest. Data that the format
//! cannot express, such as the legal steps or unused ballots, is available in the record and the tables.

mod contests;
mod schema;
mod units;

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_i18n::{key, tr};
use saylau_tally::count::{Account, Count, StationCount};
use saylau_tally::election::{Constituency, Contest, Round};
use saylau_tally::law::{self, ContestResult};
use saylau_tally::outcome::{Outcome, RankedRound};
use saylau_tally::text::{Id, Language};

use crate::export::Source;
use crate::format::render_error;
use crate::view::rounds::{is_unopposed, runoff_date};
use saylau_record::error::Error;
use saylau_record::record::Record;

use schema::{BallotCounts, Election, ElectionReport, ExternalIdentifier, InternationalizedText, ReportingUnit};
use units::{COUNTRY, Kind, Unit, Units};

/// The name of the file.
pub(super) const FILE: &str = "election-results.json";
/// The issuer to use if the record names none.
const UNKNOWN_ISSUER: &str = "unknown";
/// The suffix that `saylau generate` gives to the identifier of a rehearsal election.
const REHEARSAL_SUFFIX: &str = "-rehearsal";

/// A ballot paper with its vote counts.
struct Paper<'a> {
    contest: &'a Contest,
    constituency: &'a Constituency,
    /// The contest identifier in the output file.
    id: String,
    /// The index of the unit in which this ballot paper is used.
    district: usize,
    /// The district total, the regional totals and the station rows.
    rows: Vec<UnitCount<'a>>,
    /// Whether the options are party lists.
    has_lists: bool,
    /// The outcome, if it is final.
    outcome: Option<&'a Outcome>,
    /// The rounds of a ranked count, if the outcome is final.
    rounds: &'a [RankedRound],
    /// The decimal places of the weights, if the ballots are weighted.
    weight_decimals: Option<u8>,
}

/// The count of a unit.
struct UnitCount<'a> {
    unit: usize,
    count: &'a Count,
}

/// Serialises the result as JSON. Returns `None` if the last day of voting, which the format requires, is not known.
pub(super) fn write(source: &Source) -> Result<Option<Vec<u8>>, Error> {
    let record = source.record;
    let Some(last_day) = last_day(record) else { return Ok(None) };
    let election = &record.election;
    let mut units = Units::new(election);
    let papers = collect_papers(source, &mut units);
    let units = units.list;
    let (mut parties, mut candidates) = (contests::parties(election), Vec::new());
    let contests = papers.iter().zip(1..);
    let contests = contests
        .map(|(paper, order)| contests::build_contest((election, paper), order, &units, &mut parties, &mut candidates))
        .collect();
    let is_runoff = election.contests.iter().all(|contest| contest.round != Round::First);
    let is_national = !record.is_all_custom();
    let report = ElectionReport {
        format: "precinct-level",
        generated_date: source.generated.strftime("%Y-%m-%dT%H:%M:%SZ").to_string(),
        issuer: record.commission.as_ref().map_or(UNKNOWN_ISSUER, |commission| commission.name.get(Language::English)),
        issuer_abbreviation: if is_national { "KZ" } else { UNKNOWN_ISSUER },
        is_test: record.is_what_if() || election.id.as_str().ends_with(REHEARSAL_SUFFIX),
        notes: source.notes(key!("export-weighted")),
        sequence_start: 1,
        sequence_end: 1,
        status: source.status(),
        vendor_application_id: &record.program,
        external_identifier: ExternalIdentifier::other("sha256 of record.json", &source.sha256),
        gp_unit: reporting_units(&units, &papers, is_national.then(|| country_name(source))),
        party: parties,
        election: [Election {
            kind: match (is_runoff, &record.completes) {
                (true, _) => "runoff",
                (false, Some(_)) => "special",
                (false, None) => "general",
            },
            name: InternationalizedText::from_name(&election.title, election.id.as_str()),
            start_date: election.date.to_string(),
            end_date: last_day.to_string(),
            election_scope_id: &units[COUNTRY].id,
            external_identifier: ExternalIdentifier::from_record_id(election.id.as_str()),
            candidate: candidates,
            contest: contests,
            ballot_counts: ballot_counts(&units, &papers),
        }],
    };
    let mut bytes = serde_json::to_vec(&report).map_err(render_error(FILE))?;
    bytes.push(b'\n');
    Ok(Some(bytes))
}

/// Returns the last day of voting or repeat voting, or `None` if a runoff has no date.
fn last_day(record: &Record) -> Option<Date> {
    let needs_vote = |result: &&ContestResult| !result.determinations.iter().all(is_unopposed);
    let contests =
        record.results.iter().filter(needs_vote).filter_map(|result| record.election.contest(&result.contest));
    let mut runoffs = contests.filter(|contest| contest.first_round().is_some());
    let annulments = record.election.contests.iter().flat_map(|contest| &contest.annulments);
    let last = annulments.filter_map(|annulment| annulment.repeat_date).fold(record.election.date, Date::max);
    runoffs.try_fold(last, |last, runoff| Some(last.max(runoff_date(record, runoff)?)))
}

fn country_name<'a>(source: &Source) -> InternationalizedText<'a> {
    InternationalizedText::from_translations(
        source.words.iter().map(|words| (words.language(), tr!(words, "export-country"))),
    )
}

/// Returns every ballot paper of the election, including those without any counted station.
fn collect_papers<'a>(source: &'a Source, units: &mut Units<'a>) -> Vec<Paper<'a>> {
    let record = source.record;
    let merged: BTreeMap<_, _> =
        record.secrecy.merged.iter().map(|row| ((&row.contest, &row.constituency, &row.row), row)).collect();
    let mut papers = Vec::new();
    for (contest, number) in record.election.contests.iter().zip(1..) {
        let sums = record.sums.iter().find(|sums| sums.contest == contest.id);
        let determinations = record.results.iter().find(|result| result.contest == contest.id);
        let determinations = determinations.map_or(&[][..], |result| &result.determinations);
        let has_lists = record.edition.law().is_some_and(|law| law::has_lists(contest, law));
        let counted = source.counts.iter().find(|count| count.contest == contest.id);
        let mut stations: BTreeMap<&Id, Vec<&StationCount>> = BTreeMap::new();
        for station in counted.iter().flat_map(|count| &count.stations) {
            stations.entry(&station.constituency).or_default().push(station);
        }
        for (constituency, part) in contest.constituencies.iter().zip(1..) {
            let id = &constituency.id;
            let district = units.district(contest, constituency);
            let sum = sums.and_then(|sums| sums.constituencies.get(id));
            let mut rows: Vec<_> = sum.into_iter().map(|count| UnitCount { unit: district, count }).collect();
            let regions = sums.and_then(|sums| sums.regions.get(id)).into_iter().flatten();
            rows.extend(regions.map(|(region, count)| UnitCount { unit: units.region(region, None), count }));
            for station in stations.get(id).into_iter().flatten() {
                let merged = merged.get(&(&contest.id, id, &station.station)).copied();
                rows.push(UnitCount { unit: units.row(station, merged, district), count: &station.count });
            }
            let determination = contest.determination(determinations, id.as_str());
            let determination = if source.state.is_final() { determination } else { None };
            papers.push(Paper {
                contest,
                constituency,
                id: format!("contest-{number}-{part}"),
                district,
                rows,
                has_lists,
                outcome: determination.map(|determination| &determination.outcome),
                rounds: determination.map_or(&[], |determination| &determination.rounds),
                weight_decimals: source.weight_decimals(&contest.id),
            });
        }
    }
    papers
}

fn reporting_units<'a>(
    units: &'a [Unit<'a>],
    papers: &[Paper],
    mut country: Option<InternationalizedText<'a>>,
) -> Vec<ReportingUnit<'a>> {
    let registered = voter_totals(units, papers, Account::OnList);
    let participated = voter_totals(units, papers, Account::Issued);
    let voters = registered.into_iter().zip(participated);
    let unit = |(unit, (voters_registered, voters_participated)): (&'a Unit<'a>, _)| {
        let (kind, other_type) = unit.kind.nist_types();
        let named = unit.name.map(|name| InternationalizedText::from_name(name, unit.record_id));
        let country_name = if unit.kind == Kind::Country { country.take() } else { None };
        ReportingUnit {
            id: &unit.id,
            kind,
            other_type,
            is_districted: (unit.kind == Kind::Constituency).then_some(true),
            name: named.or(country_name).unwrap_or_else(|| InternationalizedText::untagged(unit.record_id)),
            external_identifier: ExternalIdentifier::from_record_id(unit.record_id),
            voters_registered,
            voters_participated,
            composing_gp_unit_ids: unit.parts.iter().map(|part| units[*part].id.as_str()).collect(),
        }
    };
    units.iter().zip(voters).map(unit).collect()
}

/// Returns the value of `account` for each unit, taken from the contest that covers most of the unit's stations. (A
/// runoff, for example, may cover only part of a region.) The value is `None` if two such contests disagree.
/// Weighted contests are ignored, because their figures are not numbers of voters.
fn voter_totals(units: &[Unit], papers: &[Paper], account: Account) -> Vec<Option<u64>> {
    let mut by_contest: BTreeMap<(usize, &Id), (u64, Option<u64>)> = BTreeMap::new();
    for paper in papers.iter().filter(|paper| paper.weight_decimals.is_none()) {
        for row in &paper.rows {
            // A region or a station may belong to several constituencies of a contest.
            let (stations, sum) = by_contest.entry((row.unit, &paper.contest.id)).or_insert((0, Some(0)));
            *stations = stations.saturating_add(row.count.stations);
            *sum = sum.zip(row.count.account(account)).and_then(|(sum, more)| sum.checked_add(more));
        }
    }
    let mut voters = vec![(0, None); units.len()];
    for ((unit, _), (stations, number)) in by_contest {
        let (most, known) = &mut voters[unit];
        if stations > *most {
            (*most, *known) = (stations, number);
        } else if stations == *most && number != *known {
            *known = None;
        }
    }
    voters.into_iter().map(|(_, number)| number).collect()
}

/// Returns the ballot counts of every unit. A unit with several ballot papers gets one entry for each, tagged with its
/// contest. Weighted contests have none, because their figures are not numbers of ballots.
fn ballot_counts<'a>(units: &'a [Unit<'a>], papers: &[Paper]) -> Vec<BallotCounts<'a>> {
    let mut used = vec![0_u64; units.len()];
    for row in papers.iter().flat_map(|paper| &paper.rows) {
        used[row.unit] += 1;
    }
    let unweighted = papers.iter().filter(|paper| paper.weight_decimals.is_none());
    let rows = unweighted.flat_map(|paper| paper.rows.iter().map(move |row| (paper, row)));
    let counts = rows.map(|(paper, row)| {
        let is_only = used[row.unit] == 1;
        BallotCounts {
            gp_unit_id: &units[row.unit].id,
            kind: if is_only { "total" } else { "other" },
            other_type: (!is_only).then(|| paper.id.clone()),
            ballots_cast: row.count.account(Account::InBoxes),
            ballots_rejected: row.count.account(Account::Invalid),
        }
    });
    counts.filter(|counts| counts.ballots_cast.is_some() || counts.ballots_rejected.is_some()).collect()
}
