//! The unconfirmed assumptions on which a result depends.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::{Words, tr};
use saylau_record::record::{ALWAYS_LISTED, Record};
use saylau_tally::election::Contest;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, visible};

use crate::findings_csv;
use crate::view::{lookup, titles};

/// Codes that can have many findings, of which only the first few are listed as assumptions.
const TRUNCATED_CODES: [Code; 4] =
    [Code::EmptyTakenForZero, Code::VotesEachAssumed, Code::FirstPreferences, Code::ColumnsUnused];

const MAX_PER_CODE: usize = 3;

/// Returns `true` if a finding states a fact about the outcome rather than an assumption.
fn is_fact(finding: &Finding) -> bool {
    finding.code == Code::ReadingAssumed
        && matches!(finding.values.get("kind"), Some(Value::Text(kind)) if kind == "notice")
}

/// Returns `true` if findings with this code are always shown in full, and so can be left out of the list of findings.
pub(crate) fn is_always_shown(code: &str, severity: Severity) -> bool {
    severity == Severity::Note
        && (code == Code::RestsOn.name() || ALWAYS_LISTED.iter().any(|always| always.name() == code))
}

/// Returns `true` if all `found` notes with this code are listed as assumptions.
pub(crate) fn are_all_shown(code: &str, found: u64) -> bool {
    is_always_shown(code, Severity::Note)
        || code == Code::VotesUnchecked.name()
        || (TRUNCATED_CODES.iter().any(|truncated| truncated.name() == code) && found <= MAX_PER_CODE as u64)
}

/// Describes whether names and totals were checked and, if `with_columns` is set, whether the columns were guessed.
pub(crate) fn describe_checks(record: &Record, with_columns: bool, words: &Words) -> String {
    let note = record.listed(Code::RestsOn).next();
    // An `election.toml` written by hand or by an earlier release does not record what was guessed.
    let stated = |key| note.and_then(|note| note.text(key));
    let is_paper_assumed = record.listed(Code::BallotPaperAssumed).next().is_some();
    let paper = stated("ballot_paper").unwrap_or(if is_paper_assumed { "as-found" } else { "described" });
    tr!(
        words,
        "finding-rests-on",
        columns = if with_columns { stated("columns") } else { None }.unwrap_or("described"),
        ballot_paper = paper,
        ballots = stated("ballots").unwrap_or("not-reconciled")
    )
}

/// Returns the sentence for each assumption, with the code of its finding.
pub(crate) fn by_code<'r>(record: &'r Record, words: &Words) -> Vec<(&'r str, String)> {
    let election = &record.election;
    // The date of a runoff is shown with that round, and `describe_checks` covers the ballot paper and the stations.
    let elsewhere = [Code::SecondRoundDay, Code::BallotPaperAssumed, Code::StationsNotStated];
    let always = ALWAYS_LISTED.into_iter().filter(|code| !elsewhere.contains(code));
    let findings: Vec<&Finding> = TRUNCATED_CODES
        .into_iter()
        .flat_map(|code| record.listed(code).take(MAX_PER_CODE))
        .chain(always.flat_map(|code| record.listed(code)).filter(|finding| !is_fact(finding)))
        .collect();
    let messages: Vec<String> =
        findings.iter().map(|finding| findings_csv::message(finding, Some(election), words)).collect();
    let mut contests: BTreeMap<&str, BTreeSet<Option<&Id>>> = BTreeMap::new();
    for (message, finding) in messages.iter().zip(&findings) {
        contests.entry(message).or_default().insert(finding.contest.as_ref());
    }
    let several = lookup::first_round_count(election) > 1;
    let once = messages.iter().zip(&findings).filter_map(|(message, finding)| {
        let is_specific = contests.remove(message.as_str())?.len() == 1 && several;
        let contest = if is_specific { finding.contest.as_ref().and_then(|id| election.contest(id)) } else { None };
        let place = if finding.code == Code::EmptyTakenForZero {
            finding.place.as_ref().map(findings_csv::format_place)
        } else {
            None
        };
        let about = place.or_else(|| Some(titles::contest(election, contest?, words)));
        // That sentence names the constituencies itself.
        let about = if finding.code == Code::ConstituenciesNotAll { None } else { about };
        let line = about.map_or_else(|| message.clone(), |about| format!("{about}: {message}"));
        Some((finding.code.as_str(), visible(&line).into_owned()))
    });
    once.collect()
}

/// Returns the assumptions that the outcome itself depends on, such as which rows form one contest. They are shown
/// directly below the outcome, along with facts such as the result of a lot.
pub(crate) fn conditions(record: &Record, words: &Words) -> Vec<String> {
    let facts = lookup::findings(record).filter(|finding| is_fact(finding));
    let conditions = lookup::findings(record).filter(|finding| finding.is_condition());
    let to_message = |finding| findings_csv::message(finding, Some(&record.election), words);
    let mut parts = BTreeSet::new();
    let missing =
        record.listed(Code::PartMissing).filter(|note| !record.provisional && parts.insert(note.text("part")));
    let shared = record.listed(Code::StationInTwoParts).take(if record.provisional { 0 } else { MAX_PER_CODE });
    let mut lines: Vec<String> = missing
        .chain(shared)
        .chain(coverage_gaps(record))
        .chain(conditions.take(MAX_PER_CODE))
        .chain(facts)
        .map(to_message)
        .collect();
    // Both Senate seats cover the same regions, which would repeat the line.
    lines.dedup();
    lines
}

/// Returns the findings that the inputs cover only some of the legal constituencies.
pub(crate) fn coverage_gaps(record: &Record) -> impl Iterator<Item = &Finding> {
    record.listed(Code::ConstituenciesNotAll).filter(|finding| finding.severity == Severity::Note)
}

/// Returns `true` if any outcome has a legal caveat.
pub(crate) fn has_flags(record: &Record) -> bool {
    lookup::determinations(record).any(|determination| !determination.flags.is_empty())
}

/// Returns `true` if some stations of a contest do not report invalid ballots and are assumed to have none.
pub(crate) fn lacks_invalid(record: &Record, contest: &Contest) -> bool {
    record.findings.listed.iter().any(|listed| listed.finding.says_no_invalid(&contest.id))
}
