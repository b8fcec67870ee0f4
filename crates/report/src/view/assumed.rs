//! What a result rests on that nobody stated or confirmed.

use std::collections::{BTreeMap, BTreeSet};

use saylau_record::record::{ALWAYS_LISTED, Record, is_table_row};
use saylau_tally::election::Contest;
use saylau_tally::finding::{Code, Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, visible};
use saylau_words::{Values, Words};

use crate::findings_csv;
use crate::view::titles;

/// Findings that may be many, of which the first few are told beside the assumptions.
const FIRST_FEW: [Code; 4] =
    [Code::EmptyTakenForZero, Code::VotesEachAssumed, Code::FirstPreferences, Code::ColumnsUnused];

const FEW: usize = 3;

/// Whether a warning tells a fact about the outcome, and assumes nothing.
fn is_fact(finding: &Finding) -> bool {
    finding.code == Code::ReadingAssumed
        && matches!(finding.values.get("kind"), Some(Value::Text(kind)) if kind == "notice")
}

/// Whether a finding of this code is told in full wherever a result is shown, and needs no place in a list of findings.
pub(crate) fn is_told(code: &str, severity: Severity) -> bool {
    severity == Severity::Note
        && (code == LaterCode::RestsOn.name()
            || is_table_row(code)
            || ALWAYS_LISTED.iter().any(|always| always.name() == code))
}

/// Whether all notes of a code, of which so many were `found`, stand among the assumptions.
pub(crate) fn are_all_told(code: &str, found: u64) -> bool {
    is_told(code, Severity::Note)
        || code == Code::VotesUnchecked.name()
        || (FIRST_FEW.iter().any(|few| few.name() == code) && found <= FEW as u64)
}

/// Says whether the columns were guessed, and whether names and totals were checked.
pub(crate) fn basis(record: &Record, words: &Words) -> String {
    checked(record, true, words)
}

/// Says whether names and totals were checked and, `with_columns`, whether the columns were guessed.
pub(crate) fn checked(record: &Record, with_columns: bool, words: &Words) -> String {
    let note = record.listed(LaterCode::RestsOn.name()).next();
    // An `election.toml` that was written by hand or by an earlier release does not say what was guessed.
    let stated = |key| note.and_then(|note| note.text(key));
    let is_paper_assumed = record.listed(Code::BallotPaperAssumed.name()).next().is_some();
    let paper = stated("ballot_paper").unwrap_or(if is_paper_assumed { "as-found" } else { "described" });
    let values = Values::default()
        .text("columns", stated("columns").filter(|_| with_columns).unwrap_or("described"))
        .text("ballot_paper", paper)
        .text("ballots", stated("ballots").unwrap_or("not-reconciled"));
    words.say("finding-rests-on", &values)
}

/// A sentence for each assumption. One that holds of a single contest among several names it.
pub(crate) fn lines(record: &Record, words: &Words) -> Vec<String> {
    by_code(record, words).into_iter().map(|(_, line)| line).collect()
}

/// The assumptions that are findings, each with its code.
pub(crate) fn by_code<'r>(record: &'r Record, words: &Words) -> Vec<(&'r str, String)> {
    let election = &record.election;
    let of_code = |code: Code| {
        record.findings.listed.iter().map(|listed| &listed.finding).filter(move |finding| finding.code == code)
    };
    // The day of a second round stands beside that round, and the basis covers the ballot paper and the stations.
    let elsewhere = [Code::SecondRoundDay, Code::BallotPaperAssumed, Code::StationsNotStated];
    let always = ALWAYS_LISTED.into_iter().filter(|code| !elsewhere.contains(code));
    let findings: Vec<&Finding> = FIRST_FEW
        .into_iter()
        .flat_map(|code| of_code(code).take(FEW))
        .chain(always.flat_map(of_code).filter(|finding| !is_fact(finding)))
        .collect();
    let said: Vec<String> =
        findings.iter().map(|finding| findings_csv::message(finding, Some(election), words)).collect();
    let mut contests: BTreeMap<&str, BTreeSet<Option<&Id>>> = BTreeMap::new();
    for (said, finding) in said.iter().zip(&findings) {
        contests.entry(said).or_default().insert(finding.contest.as_ref());
    }
    let several = election.contests.iter().filter(|contest| contest.first_round().is_none()).count() > 1;
    let once = said.iter().zip(&findings).filter_map(|(said, finding)| {
        let alone = contests.remove(said.as_str())?.len() == 1 && several;
        let contest = finding.contest.as_ref().filter(|_| alone).and_then(|id| election.contest(id));
        let place = finding.place.as_ref().filter(|_| finding.code == Code::EmptyTakenForZero).map(findings_csv::place);
        let about = place.or_else(|| Some(titles::contest(election, contest?, words)));
        // That sentence names the constituencies itself.
        let about = about.filter(|_| finding.code != Code::ConstituenciesNotAll);
        let line = about.map_or_else(|| said.clone(), |about| format!("{about}: {said}"));
        Some((finding.code.as_str(), visible(&line).into_owned()))
    });
    once.collect()
}

/// The assumptions on which the outcome itself depends, such as which rows make one contest. They stand right below it,
/// with such facts as the end of a lot.
pub(crate) fn conditions(record: &Record, words: &Words) -> Vec<String> {
    let findings = record.findings.listed.iter().map(|listed| &listed.finding);
    let facts = findings.clone().filter(|finding| is_fact(finding));
    let conditions = findings.filter(|finding| finding.is_condition());
    let said = |finding| findings_csv::message(finding, Some(&record.election), words);
    let mut parts = BTreeSet::new();
    let missing = record
        .listed(LaterCode::PartMissing.name())
        .filter(|one| !record.provisional && parts.insert(one.text("part")));
    let shared = record.listed(LaterCode::StationInTwoParts.name()).filter(|_| !record.provisional).take(FEW);
    let mut lines: Vec<String> =
        missing.chain(shared).chain(not_covered(record)).chain(conditions.take(FEW)).chain(facts).map(said).collect();
    // Both seats of the Senate cover the same regions.
    lines.dedup();
    lines
}

/// The findings that the files have only some of the constituencies of the law.
pub(crate) fn not_covered(record: &Record) -> impl Iterator<Item = &Finding> {
    let findings = record.findings.listed.iter().map(|listed| &listed.finding);
    findings.filter(|finding| finding.code == Code::ConstituenciesNotAll && finding.severity == Severity::Note)
}

/// Whether the law leaves a doubt about any outcome.
pub(crate) fn has_flags(record: &Record) -> bool {
    record.results.iter().flat_map(|result| &result.determinations).any(|one| !one.flags.is_empty())
}

/// Whether some stations of a contest state no invalid ballots, and are taken to have none.
pub(crate) fn lacks_invalid(record: &Record, contest: &Contest) -> bool {
    record.findings.listed.iter().any(|listed| listed.finding.says_no_invalid(&contest.id))
}
