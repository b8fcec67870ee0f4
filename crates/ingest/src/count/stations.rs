//! The first stage of a count: from the rows of the files to one corrected count for each station.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_manifest::{Layout, Purpose};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::{Folder, ReadFile};
use saylau_tally::annulment::Annulment;
use saylau_tally::correction::Correction;
use saylau_tally::count::ContestCount;
use saylau_tally::finding::{Code, Finding, Source};
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::Value;
use saylau_tally::relations;

use super::assemble::{Assembled, SourceGroup, StationEntry, assemble};
use super::findings::{FindingExt, cross_check, impossible, skipped};
use super::groups::StationGroups;
use super::inputs::{Inputs, RowCounts};
use super::loaded::StationRows;
use super::readers::mapping::Mappings;
use super::readers::selection::{self, Selected};
use super::readers::source_rows::SourceRows;
use super::readers::unused;
use super::scope::Scope;
use super::totals::Totals;
use super::{Input, annulments, corrections, source, unstated};

/// What a count records about its input, besides the figures.
#[derive(Default)]
pub(super) struct Evidence {
    pub findings: Vec<Finding>,
    pub sources: Vec<Source>,
    pub mappings: Mappings,
}

/// The figures of all stations, with what the later stages need to know about their files.
pub(super) struct Stations<'a> {
    pub assembled: Assembled,
    pub files: Vec<ReadFile>,
    /// The mapping of each source file.
    pub columns: Vec<Option<Arc<Mapping>>>,
    pub rows: Vec<RowCounts>,
    pub selected: Vec<Option<Selected>>,
    /// The contests that have ranked ballots.
    pub ranked: BTreeSet<usize>,
    pub unused: Vec<unused::UnusedColumnSet<'a>>,
    pub corrections: Option<Vec<Correction>>,
    pub station_rows: Vec<(String, Option<String>, Vec<StationRows>)>,
}

/// Reads the files, adds up their rows by station, and applies the corrections.
pub(super) fn read<'a>(
    scope: &Scope,
    inputs: &'a Inputs,
    input: Input,
    totals: Totals,
    evidence: &mut Evidence,
) -> Result<Stations<'a>, Error> {
    let Evidence { findings, sources, mappings } = evidence;
    let (files, mut readings) = inputs.read(scope, input, totals)?;
    let station_rows = readings
        .iter_mut()
        .map(|reading| (inputs.file(reading.source_file), std::mem::take(&mut reading.station_rows)));
    let station_rows = station_rows
        .filter(|(_, rows)| !rows.is_empty())
        .map(|(file, rows)| (file.path.clone(), file.opening.sheet.clone(), rows))
        .collect();
    require_votes_each(scope, inputs, &readings)?;
    let rows: Vec<RowCounts> = readings.iter().map(|reading| row_counts(reading, mappings)).collect();
    let columns = readings.iter().map(|reading| reading.mapping.clone()).collect();
    let ranked = ranked_contests(scope, inputs, &readings);
    findings.extend(
        readings.iter().filter_map(|reading| skipped::finding(inputs.path(reading.source_file), &reading.skipped)),
    );
    let unused = unused::merge_across_files(scope, inputs, &readings);
    findings.extend(selection::findings(inputs, &readings));
    let selected = readings.iter_mut().map(|reading| reading.selected.take()).collect();
    let mut totals: Vec<_> = readings.iter_mut().flat_map(|reading| reading.pending_mismatches.drain(..)).collect();
    let mut unreadable: Vec<_> = readings.iter_mut().flat_map(|reading| reading.unreadable_cells.drain(..)).collect();

    let mut assembled = assemble(scope, inputs, readings)?;
    check_row_accounting(inputs, &rows, &assembled)?;
    unstated::fill_in_present(scope, &mut assembled)?;
    findings.extend(unstated::add_blank_to_invalid(scope, &mut assembled));
    let corrections = apply_corrections(input.folder, scope, &mut assembled, &mut unreadable, sources)?;
    totals.retain(|total| unreadable.is_empty() && !total.is_resolved_by(corrections.as_deref().unwrap_or_default()));
    findings.extend(totals.into_iter().map(|total| total.finding).chain(assembled.findings.drain(..)));
    findings.extend(unreadable.into_iter().map(|cell| cell.finding));
    Ok(Stations { assembled, files, columns, rows, selected, ranked, unused, corrections, station_rows })
}

/// The annulments of each contest, and the indices of its stations whose invalid ballots are assumed.
type Adjustments = (Vec<Vec<Annulment>>, Vec<Vec<usize>>);

/// Applies the annulments, fills in unstated figures, and checks the protocols that remain.
pub(crate) fn annul_and_fill_in(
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

/// Returns how many rows a source read and skipped, and adds its mapping to `mappings`.
pub(crate) fn row_counts(reading: &SourceRows, mappings: &mut Mappings) -> RowCounts {
    let mapping = reading.mapping.clone().map(|mapping| mappings.insert(mapping));
    RowCounts { read: reading.rows, skipped: reading.skipped.rows, mapping }
}

/// Returns the indices of the contests whose counted sources contain ranked ballots.
pub(crate) fn ranked_contests(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> BTreeSet<usize> {
    let counted = |reading: &&SourceRows| {
        scope.settings.sources[inputs.source_files[reading.source_file].source].purpose != Purpose::Check
    };
    readings.iter().filter(counted).flat_map(|reading| reading.ranked.iter().copied()).collect()
}

/// Returns an error if a multi-seat contest has ballots with several marks but no `votes_each`, since they may be
/// valid.
pub(crate) fn require_votes_each(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> Result<(), Error> {
    // Cast vote records state the number of votes themselves.
    let is_not_cvr = |reading: &&SourceRows| {
        !matches!(scope.settings.sources[inputs.source_files[reading.source_file].source].layout, Layout::Cvr { .. })
    };
    let tallies = readings.iter().filter(is_not_cvr).flat_map(|reading| &reading.tallies);
    let contests = tallies.filter(|tally| tally.overvoted > 0).map(|tally| tally.located.contest);
    match contests.min().and_then(|contest| scope.settings.contests[contest].missing_votes_each.clone()) {
        None => Ok(()),
        Some(span) => Err(scope.file.error_at(span, msg!("votes-each-missing")).help(msg!("hint-set-votes-each"))),
    }
}

/// Applies the corrections file, if there is one, to the counted stations and adds it to `sources`.
pub(crate) fn apply_corrections(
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

/// Checks the invariant that every row read was either counted or set aside, exactly once.
pub(crate) fn check_row_accounting(inputs: &Inputs, rows: &[RowCounts], assembled: &Assembled) -> Result<(), Error> {
    let mut rejected = vec![BTreeMap::new(); inputs.source_files.len()];
    for row in &assembled.rejected {
        let by_contest: &mut BTreeMap<_, u64> = rejected[row.origin.source_file].entry(row.origin.place).or_default();
        *by_contest.entry(row.about.0).or_default() += 1;
    }
    for (source_file, rejected) in rejected.into_iter().enumerate() {
        // A row may be set aside in several contests, and a lone carriage return starts a new row on the same line.
        let rejected: u64 = rejected.values().filter_map(|by_contest| by_contest.values().max()).sum();
        let (read, counted) = (rows[source_file].read, assembled.rows_counted[source_file]);
        if read != counted + rejected {
            let path = inputs.path(source_file);
            return Err(Error::internal(format!(
                "{path}: {read} rows read, but {counted} counted and {rejected} set aside"
            )));
        }
    }
    Ok(())
}

/// Finds arithmetic contradictions within each protocol. Cross-check protocols are included, because one that
/// contradicts itself confirms nothing.
pub(crate) fn protocol_contradictions(
    scope: &Scope,
    inputs: &Inputs,
    assembled: &Assembled,
) -> Result<Vec<Finding>, Error> {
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
            let excess = if entry.flags(scope, inputs).checks_excess_votes {
                impossible::excess_votes(count, votes_each)
            } else {
                None
            };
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
pub(crate) fn as_check_finding(contradiction: &Finding) -> Finding {
    let figure = |(name, value): (&String, &Value)| match value {
        Value::Number(number) => Some(format!("{name} = {number}")),
        _ => None,
    };
    let figures = contradiction.values.iter().filter_map(figure).collect::<Vec<_>>().join(", ");
    Finding::new(Code::CheckContradictsItself, contradiction.severity)
        .with_text("relation", &contradiction.code)
        .with_text("figures", figures)
}

pub(crate) fn take_counts(scope: &Scope, assembled: &mut Assembled) -> (Vec<ContestCount>, Vec<StationGroups>) {
    let contests = scope.settings.election.contests.iter().enumerate();
    contests
        .map(|(index, contest)| {
            let entries = assembled.stations.remove(&(SourceGroup::Count, index)).unwrap_or_default();
            let groups = entries.iter().filter_map(|StationEntry { count, groups, .. }| {
                groups.clone().map(|groups| (count.constituency.clone(), count.station.clone(), groups))
            });
            let groups = groups.collect();
            let mut stations: Vec<_> = entries.into_iter().map(|entry| entry.count).collect();
            // `collect` reused the allocation of the entries, which are larger.
            stations.shrink_to_fit();
            (ContestCount { contest: contest.id.clone(), stations }, groups)
        })
        .unzip()
}
