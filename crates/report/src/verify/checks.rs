//! The checks of a record against the other files of its result.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_record::certification::{self, Certification};
use saylau_record::difference::{Difference, difference, json_difference};
use saylau_record::error::Error;
use saylau_record::proof::tree;
use saylau_record::record::{Edition, FindingsRecord, Record};
use saylau_record::release::{PROGRAM, former_release};
use saylau_record::tables::{cell, rejected_csv, results_csv};
use saylau_record::{annulments, corrections, digest, secrecy};
use saylau_tally::count::{ContestCount, ContestSums, StationCount};
use saylau_tally::election::Election;
use saylau_tally::finding::{Acceptance, Code, Severity, Source};
use saylau_tally::{law, relations};

use super::stored::invalid_counts;
use super::{CheckKind, CheckOutcome, StoredResult, Verifiable};
use crate::documents::{BROWSER_VERIFIER, Documents};
use crate::findings_csv::{self, StationFinding};
use crate::outcome_csv;
use crate::releases::RELEASED_VERIFIERS;

/// Runs an election check that needs the record. Returns `None` if a required file is missing.
pub(super) fn run_record_check(
    stored: &StoredResult<Record>,
    kind: CheckKind,
    record: &Record,
) -> Option<CheckOutcome> {
    Some(match kind {
        CheckKind::Digests => stored.check_digests(&[
            ("results.csv", "digests.results_csv", &record.digests.results_csv),
            ("findings.csv", "digests.findings_csv", &record.digests.findings_csv),
            ("rejected.csv", "digests.rejected_csv", &record.digests.rejected_csv),
            ("inputs.sha256", "digests.inputs_sha256", &record.digests.inputs_sha256),
        ]),
        CheckKind::Sums => {
            let results = stored.file("results.csv")?;
            stored.check_counts(record, |counts| {
                check_sums(results, counts, record).or_else(|| annulments::check(record, counts))
            })?
        }
        CheckKind::Roots => stored.check_counts(record, |counts| check_roots(counts, record))?,
        CheckKind::Edition => check_edition(&record.edition).into(),
        CheckKind::Outcomes => {
            let edition = record.edition.law()?;
            check_outcomes(record, edition)
                .or_else(|| check_outcome_csv(stored.file(outcome_csv::FILE)?, record))
                .into()
        }
        CheckKind::Corrections => stored.check_counts(record, |counts| corrections::check(record, counts))?,
        CheckKind::Findings => {
            let election = Some(&record.election);
            let stored_findings = record.stored_findings.as_ref().unwrap_or(&record.findings);
            check_findings(stored.file("findings.csv")?, record, (stored_findings, &record.acceptances), election)
                .into()
        }
        CheckKind::Relations => {
            let findings = stored.file("findings.csv")?;
            stored.check_counts(record, |counts| check_relations(counts, findings, record))?
        }
        CheckKind::Rejected => {
            check_rejected(stored.file("rejected.csv")?, record.findings.rows_set_aside, &record.sources).into()
        }
        CheckKind::Certified => check_certified(record).into(),
        CheckKind::WebVerifier => check_browser_verifier(stored.file("verify.html")?, record.other_release()),
        CheckKind::InputsList => check_inputs_list(stored.file("inputs.sha256")?, &record.sources).into(),
        _ => return None,
    })
}

pub(super) fn check_sums(bytes: &[u8], counts: &[ContestCount], record: &Record) -> Option<Difference> {
    if let Some(difference) = counts.iter().find_map(check_row_order) {
        return Some(difference);
    }
    let mut added = Vec::new();
    for (count, recorded) in counts.iter().zip(&record.sums) {
        match count.sums() {
            // Stations have no transfer paths. The outcomes check compares the paths with the sums.
            Ok(sums) => added.push(ContestSums { paths: recorded.paths.clone(), ..sums }),
            Err(overflow) => return Some(invalid_counts(&overflow.to_string())),
        }
    }
    if added != record.sums {
        return json_difference("sums", &added, &record.sums);
    }
    match results_csv::write(record, counts) {
        Ok(expected) => Difference::from_lines("results.csv", &expected, bytes),
        Err(error) => Some(invalid_counts(&error.to_string())),
    }
}

/// Finds the first station row that is out of order or a duplicate.
pub(super) fn check_row_order(count: &ContestCount) -> Option<Difference> {
    let key = |row: &StationCount| (row.constituency.clone(), row.station.clone());
    let pair = count.stations.windows(2).find(|pair| key(&pair[0]) >= key(&pair[1]))?;
    let at = msg!("noun-contest-station", contest = count.contest, station = pair[1].station);
    let expected = msg!("expected-sorted-row", station = pair[0].station);
    Some(difference(
        "results.csv",
        &at,
        expected,
        if key(&pair[0]) == key(&pair[1]) { msg!("found-duplicate-row") } else { msg!("found-unsorted-row") },
    ))
}

/// Rebuilds the hash trees from the station rows and compares their roots.
pub(super) fn check_roots(counts: &[ContestCount], record: &Record) -> Option<Difference> {
    match tree::roots(&record.election, counts, &record.secrecy.merged) {
        Ok(rebuilt) if rebuilt == record.roots => None,
        Ok(rebuilt) => json_difference("roots", &rebuilt, &record.roots),
        Err(error) => Some(file_difference("results.csv", msg!("expected-summable-figures"), error.to_string())),
    }
}

pub(super) fn check_edition(recorded: &Edition) -> Option<Difference> {
    let Some(law) = recorded.law() else {
        return Some(difference("record.json", "edition.name", msg!("expected-known-law"), &recorded.name));
    };
    let known = Edition::of(law).ok()?;
    (known != *recorded).then(|| json_difference("edition", &known, recorded)).flatten()
}

/// Checks that `findings.csv` matches the record's findings and acceptances.
pub(crate) fn check_findings(
    bytes: &[u8],
    record: &impl Verifiable,
    (recorded, acceptances): (&FindingsRecord, &[Acceptance]),
    election: Option<&Election>,
) -> Option<Difference> {
    if let Some(difference) = cell::find_violation("findings.csv", &findings_csv::HEADER, bytes) {
        return Some(difference);
    }
    let (counts, found) = match findings_csv::parse_counts(bytes, acceptances)
        .and_then(|counts| Ok((counts, findings_csv::extract_listed(bytes)?)))
    {
        Ok(read) => read,
        Err(reason) => return Some(file_difference("findings.csv", msg!("expected-remark-rows"), &reason)),
    };
    if counts != recorded.counts {
        return json_difference("findings.counts", &counts, &recorded.counts);
    }
    let (listed, due) = (recorded.listed.len(), csv::Reader::from_reader(&found[..]).records().count());
    if listed != due {
        return Some(difference("record.json", "findings.listed", msg!("remark-count", due), listed.to_string()));
    }
    match findings_csv::write(&recorded.listed, election) {
        // Another release may word the same findings differently.
        Ok(listed) if record.other_release().is_some() && findings_csv::eq_ignoring_messages(&found, &listed) => None,
        Ok(listed) => Difference::from_lines("findings.csv", &listed, &found),
        Err(error) => Some(file_difference("findings.csv", msg!("expected-record-remarks"), error.to_string())),
    }
}

/// Checks that `rejected.csv` contains the rows that were set aside and that every input row is accounted for.
pub(crate) fn check_rejected(bytes: &[u8], rows_set_aside: u64, sources: &[Source]) -> Option<Difference> {
    if let Some(difference) = cell::find_violation("rejected.csv", &rejected_csv::HEADER, bytes) {
        return Some(difference);
    }
    let found = match rejected_csv::rows(bytes) {
        Ok(rows) => rows,
        Err(error) => {
            return Some(file_difference("rejected.csv", msg!("expected-set-aside-rows"), error.to_string()));
        }
    };
    let rows = found.values().fold(0_u64, |all, rows| all.saturating_add(*rows));
    if rows != rows_set_aside {
        let found = rows_set_aside.to_string();
        return Some(difference("record.json", "findings.rows_set_aside", rows.to_string(), &found));
    }
    let mut aside: BTreeMap<String, u64> = BTreeMap::new();
    for (index, source) in sources.iter().enumerate() {
        if source.rows_counted.checked_add(source.rows_set_aside) != Some(source.rows_read) {
            let at = format!("sources[{index}].rows_read");
            let expected =
                msg!("counted-and-set-aside", counted = source.rows_counted, set_aside = source.rows_set_aside);
            return Some(difference("record.json", &at, expected, source.rows_read.to_string()));
        }
        // Sheets of the same workbook are separate sources with the same path.
        if source.rows_set_aside > 0 {
            let rows = aside.entry(source.path.clone()).or_default();
            *rows = rows.saturating_add(source.rows_set_aside);
        }
    }
    if aside == found { None } else { json_difference("sources, rows_set_aside by path", &found, &aside) }
}

/// Rechecks every station's protocol. Moving votes between stations leaves all sums unchanged, but is detected here if
/// it makes a protocol inconsistent.
pub(super) fn check_relations(counts: &[ContestCount], findings: &[u8], record: &Record) -> Option<Difference> {
    let withheld: BTreeSet<(&str, &str)> = merged_stations(record).collect();
    let mut expected = Vec::new();
    for (contest, station) in
        counts.iter().flat_map(|count| count.stations.iter().map(|station| (&count.contest, station)))
    {
        // The individual protocols of a merged row cannot be rechecked. Findings have no constituency, so a station of
        // the same name in another constituency must be skipped too.
        if station.count.stations > 1 || withheld.contains(&(contest.as_str(), station.station.as_str())) {
            continue;
        }
        let votes_each = record.election.contest(contest).map_or(1, |contest| contest.votes_each);
        match relations::contradictions(&station.count, votes_each) {
            Ok(contradictions_found) => expected.extend(
                contradictions_found.iter().map(|finding| StationFinding::new(finding, contest, &station.station)),
            ),
            Err(overflow) => return Some(invalid_counts(&overflow.to_string())),
        }
    }
    for ((contest, count), bound) in record.election.contests.iter().zip(counts).zip(&record.secrecy.min_ballots) {
        match secrecy::findings(contest, count, *bound) {
            Ok(revealing) => expected
                .extend(revealing.iter().map(|(row, revealing)| StationFinding::new(revealing, &contest.id, row))),
            Err(overflow) => return Some(invalid_counts(&overflow.to_string())),
        }
    }
    let codes: Vec<Code> = relations::CODES.into_iter().chain(saylau_tally::secrecy::CODES).collect();
    let mut found = match findings_csv::parse_station_findings(findings, &codes) {
        Ok(found) => found,
        Err(reason) => return Some(file_difference("findings.csv", msg!("expected-readable-rows"), &reason)),
    };
    let is_secrecy_code = |entry: &String| saylau_tally::secrecy::CODES.iter().any(|code| *entry == *code);
    found.retain(|entry| {
        is_secrecy_code(&entry.code) || !withheld.contains(&(entry.contest.as_str(), entry.station.as_str()))
    });
    if record.other_release().is_some() {
        expected.retain(|entry| relations::ADDED.iter().all(|code| entry.code != *code) || found.contains(entry));
    }
    expected.sort_unstable();
    found.sort_unstable();
    let place = expected.iter().zip(&found).take_while(|(expected, found)| expected == found).count();
    let (expected, found) = (expected.get(place), found.get(place));
    // Both lists are sorted, so the smaller entry is the one that is missing from the other list.
    let unmatched = expected.into_iter().chain(found).min()?;
    let same = |entry: &&StationFinding| {
        (&entry.contest, &entry.station, &entry.code) == (&unmatched.contest, &unmatched.station, &unmatched.code)
    };
    let describe = |entry: Option<&StationFinding>| {
        entry.filter(same).map_or_else(|| msg!("noun-nothing"), |entry| Message::same(entry.to_string()))
    };
    let at = msg!("noun-contest-station", contest = unmatched.contest, station = unmatched.station);
    Some(difference("findings.csv", &at, describe(expected), describe(found)))
}

/// Returns the contest and name of every station in a merged row.
pub(super) fn merged_stations(record: &Record) -> impl Iterator<Item = (&str, &str)> {
    let rows = record.secrecy.merged.iter();
    rows.flat_map(|row| row.stations.iter().map(|station| (row.contest.as_str(), station.as_str())))
}

pub(super) fn check_certified(record: &Record) -> Option<Difference> {
    if record.provisional {
        return None;
    }
    let (blocking, accepted) = record.findings.count_severity(Severity::Blocking);
    if accepted < blocking {
        let found = msg!("unaccepted-error-count", open = blocking - accepted);
        return Some(difference("record.json", "findings.counts", msg!("expected-no-errors"), &found));
    }
    if let Some(contest) = record.election.contests.iter().find(|contest| record.missing(&contest.id).is_some()) {
        let at = msg!("noun-control-figures", contest = contest.id);
        return Some(difference("record.json", &at, msg!("expected-every-station"), msg!("found-missing-stations")));
    }
    let open = record.results.iter().position(|result| !certification::is_resolved(result))?;
    Some(difference("record.json", format!("results[{open}]"), msg!("expected-outcome"), msg!("found-open-question")))
}

/// Decides the election again from the record's sums, using this program's own copy of the named edition.
pub(super) fn check_outcomes(record: &Record, edition: &law::Edition) -> Option<Difference> {
    match law::decide_election(&record.election, &record.sums, &record.decisions, edition) {
        Ok(rebuilt) if rebuilt == record.results => record.check_margins(edition),
        Ok(rebuilt) => json_difference("results", &rebuilt, &record.results),
        Err(error) => Some(difference("record.json", "results", error.to_string(), "outcomes")),
    }
}

fn check_outcome_csv(bytes: &[u8], record: &Record) -> Option<Difference> {
    Difference::from_lines(outcome_csv::FILE, &outcome_csv::stored_outcome_table(record).to_csv(), bytes)
}

/// Returns the first difference between the recomputed result and one written by another release, in anything that bears
/// on its figures or status.
pub(super) fn check_figures(
    stored: &StoredResult<Record>,
    record: &Record,
    now: &Certification,
    rebuilt: &Documents,
) -> Option<Difference> {
    let rebuilt_record = rebuilt.record();
    let sources = if record.withholds_file_names() { &rebuilt_record.sources } else { now.sources };
    check_same_inputs(&record.sources, sources)
        .or_else(|| json_difference("election", &rebuilt_record.election, &record.election))
        .or_else(|| json_difference("sums", &rebuilt_record.sums, &record.sums))
        .or_else(|| {
            // The other release may have laid out the columns differently.
            let counts = results_csv::read(rebuilt.file("results.csv")?, rebuilt_record);
            match counts.and_then(|counts| results_csv::write(record, &counts).map_err(|error| error.to_string())) {
                Ok(expected) => Difference::from_lines("results.csv", &expected, stored.file("results.csv")?),
                Err(reason) => Some(invalid_counts(&reason)),
            }
        })
        .or_else(|| json_difference("results", &rebuilt_record.results, &record.results))
        .or_else(|| check_blocking(&rebuilt_record.findings, &record.findings))
        .or_else(|| json_difference("acceptances", &rebuilt_record.acceptances, &record.acceptances))
        .or_else(|| json_difference("expected", &rebuilt_record.expected, &record.expected))
        .or_else(|| json_difference("corrections", &rebuilt_record.corrections, &record.corrections))
        .or_else(|| json_difference("decisions", &rebuilt_record.decisions, &record.decisions))
        .or_else(|| json_difference("parts", &rebuilt_record.parts, &record.parts))
        .or_else(|| json_difference("lists", &rebuilt_record.lists, &record.lists))
        .or_else(|| json_difference("deputies", &rebuilt_record.deputies, &record.deputies))
        .or_else(|| json_difference("commission", &rebuilt_record.commission, &record.commission))
        .or_else(|| json_difference("replaces", &rebuilt_record.replaces, &record.replaces))
        .or_else(|| json_difference("earlier", &rebuilt_record.earlier, &record.earlier))
        .or_else(|| json_difference("completes", &rebuilt_record.completes, &record.completes))
        .or_else(|| {
            let previous = match (rebuilt_record.previous.clone(), &record.previous) {
                (Some(previous), Some(stored)) if former_release(&record.program).is_some() => {
                    Some(previous.limited_to(stored))
                }
                (previous, _) => previous,
            };
            json_difference("previous", &previous, &record.previous)
        })
}

/// Compares the blocking findings and the rows that were set aside. Warnings and notes differ between releases.
pub(crate) fn check_blocking(rebuilt: &FindingsRecord, recorded: &FindingsRecord) -> Option<Difference> {
    let [expected, found] = [rebuilt, recorded].map(|findings| {
        let blocking = findings.counts.iter().filter(|count| count.severity == Severity::Blocking);
        blocking.map(|count| (&count.code, [count.found, count.accepted])).collect::<BTreeMap<_, _>>()
    });
    json_difference("findings.counts, blocking and accepted by code", &expected, &found)
        .or_else(|| json_difference("findings.rows_set_aside", &rebuilt.rows_set_aside, &recorded.rows_set_aside))
}

/// Finds the first input that has changed. Digests that were withheld are ignored.
pub(crate) fn check_same_inputs(recorded: &[Source], now: &[Source]) -> Option<Difference> {
    let digests = |sources: &[Source]| {
        sources.iter().map(|source| (source.path.clone(), source.sha256.clone())).collect::<BTreeMap<_, _>>()
    };
    let (recorded, mut now) = (digests(recorded), digests(now));
    for (path, sha256) in &mut now {
        if recorded.get(path).is_some_and(String::is_empty) {
            sha256.clear();
        }
    }
    json_difference("sources, SHA-256 by path", &now, &recorded)
}

/// Compares `report.html` with the page rendered now. A differing page from another release is reported as not checked.
pub(crate) fn check_page(bytes: &[u8], rebuilt: Result<Vec<u8>, Error>, other_release: Option<&str>) -> CheckOutcome {
    match rebuilt {
        Ok(expected) if other_release.is_some() && expected != bytes => CheckOutcome::NotChecked,
        Ok(expected) => Difference::from_lines("report.html", &expected, bytes).into(),
        Err(error) => {
            CheckOutcome::Failed(file_difference("report.html", msg!("expected-rendered-page"), error.to_string()))
        }
    }
}

/// Checks that `verify.html` is the browser verifier of the release that wrote the result.
pub(crate) fn check_browser_verifier(bytes: &[u8], other_release: Option<&str>) -> CheckOutcome {
    let program = if bytes == BROWSER_VERIFIER.as_bytes() { None } else { other_release };
    let Some(program) = program else {
        return Difference::from_lines("verify.html", BROWSER_VERIFIER.as_bytes(), bytes).into();
    };
    if saylau_record::release::is_later(program, PROGRAM) {
        return CheckOutcome::NotChecked;
    }
    let found = digest::sha256(bytes);
    if RELEASED_VERIFIERS.contains(&(program, &found)) {
        return CheckOutcome::Passed;
    }
    CheckOutcome::Failed(file_difference(
        "verify.html",
        msg!("expected-verification-page", program),
        msg!("found-different-file"),
    ))
}

/// Checks that `inputs.sha256` lists the record's sources.
pub(crate) fn check_inputs_list(bytes: &[u8], sources: &[Source]) -> Option<Difference> {
    Difference::from_lines("inputs.sha256", &digest::list_sources(sources), bytes)
}

pub(crate) fn file_difference(file: &str, expected: impl ToMessage, found: impl ToMessage) -> Difference {
    difference(file, "", expected, found)
}
