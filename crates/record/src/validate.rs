//! Validates a record's internal consistency, beyond what deserialisation checks. Other code relies on these
//! invariants.

use std::borrow::Cow;
use std::collections::BTreeSet;

use saylau_i18n::message::{Message, msg};
use saylau_tally::election::Election;
use saylau_tally::finding::{ReadAs, Source};
use saylau_tally::secrecy::HIGHEST_BOUND;
use saylau_tally::text::{Id, is_control};
use serde::Serialize;
use serde_json::Value;

use crate::difference::{Difference, difference};
use crate::record::Record;
use crate::release::PROGRAM;
use crate::secrecy::DEFINITION;
use crate::signing::signers;
use crate::{deputies, digest, mappings, parts};

/// Validates a record and returns the first inconsistent or invalid value.
pub fn find_violation(record: &Record) -> Option<Difference> {
    program(&record.program)
        .or_else(|| validate_text(record))
        .or_else(|| record.commission.as_ref().and_then(signers::find_violation))
        .or_else(|| mappings::validate(record))
        .or_else(|| validate_digests(record))
        .or_else(|| validate_min_ballots(record))
        .or_else(|| validate_unique_ids(record))
        .or_else(|| validate_contest_order(record))
        .or_else(|| validate_sums(record))
        .or_else(|| parts::validate(record))
        .or_else(|| deputies::validate(record))
}

/// Checks that `name` is exactly `saylau` followed by a version. The value is printed in the report's footer.
pub fn program(name: &str) -> Option<Difference> {
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|digit| digit.is_ascii_digit());
    let version = name.strip_prefix("saylau ").map(|version| version.split('.').map(is_number).collect::<Vec<_>>());
    let is_valid = version == Some(vec![true; 3]);
    (!is_valid).then(|| difference("record.json", "program", msg!("expected-program-version"), name))
}

/// Rejects control characters. Free text, such as the reason for an acceptance, may contain line breaks and tabs.
fn validate_text(record: &Record) -> Option<Difference> {
    let mut election = Cow::Borrowed(&record.election);
    let mut annulments = Vec::new();
    if election.contests.iter().any(|contest| !contest.annulments.is_empty()) {
        annulments.extend(election.to_mut().contests.iter_mut().flat_map(|contest| contest.annulments.drain(..)));
    }
    let names = names("election", &election).or_else(|| names("edition.name", &record.edition.name));
    if names.is_some() {
        return names;
    }
    let statements =
        serde_json::to_value((&record.acceptances, &record.decisions, &record.corrections, annulments)).ok()?;
    let invalid = find_forbidden(&statements, &|c| is_control(c) && !matches!(c, '\n' | '\r' | '\t'))?;
    Some(difference("record.json", "", NO_CONTROL_CHARACTERS, invalid))
}

const NO_CONTROL_CHARACTERS: Message = msg!("expected-printable-text");

/// Returns a difference for the first string in `value` that contains a control character. `member` is the path of
/// `value` in the record.
pub fn names(member: &str, value: &impl Serialize) -> Option<Difference> {
    let value = serde_json::to_value(value).ok()?;
    find_forbidden(&value, &is_control).map(|invalid| difference("record.json", member, NO_CONTROL_CHARACTERS, invalid))
}

/// Returns the first string or object key in `value` that contains a forbidden character.
fn find_forbidden<'a>(value: &'a Value, is_forbidden: &impl Fn(char) -> bool) -> Option<&'a str> {
    match value {
        Value::String(text) => Some(text.as_str()).filter(|text| text.contains(is_forbidden)),
        Value::Array(elements) => elements.iter().find_map(|element| find_forbidden(element, is_forbidden)),
        Value::Object(members) => members.iter().find_map(|(name, member)| {
            Some(name.as_str())
                .filter(|name| name.contains(is_forbidden))
                .or_else(|| find_forbidden(member, is_forbidden))
        }),
        _ => None,
    }
}

fn is_digest(text: &str) -> bool {
    digest::from_hex(text).is_some()
}

/// The container formats from which an input may have been extracted.
const CONTAINERS: [&str; 8] = ["gzip", "zstd", "zip", "xlsx", "xlsb", "xls", "ods", "jsonl"];

/// Validates the digests and input metadata. Every input must have a digest unless stations are merged or voters are
/// named, in which case a digest would allow the hidden votes to be found by brute force.
fn validate_digests(record: &Record) -> Option<Difference> {
    let is_secret = record.secrecy.withholds_inputs();
    let replaces = record.replaces.iter().map(|digest| ("replaces", digest));
    let replaces = replaces.chain(record.continues().map(|digest| ("earlier.continues", digest)));
    let replaces = replaces.chain(record.completes.iter().map(|completed| ("completes.sha256", &completed.sha256)));
    let previous = record.previous.iter().map(|previous| ("previous.sha256", &previous.sha256));
    let roots = record.roots.iter().map(|root| ("roots", &root.sha256));
    if let Some((at, digest)) = replaces.chain(previous).chain(roots).find(|(_, digest)| !is_digest(digest)) {
        return Some(difference("record.json", at, msg!("expected-digest"), digest));
    }
    if record.sources.iter().any(|source| source.path.is_empty()) {
        return Some(difference("record.json", "sources", msg!("expected-named-files"), msg!("found-unnamed-file")));
    }
    let is_described = |read_as: &ReadAs| {
        let texts = [&read_as.container, &read_as.part, &read_as.encoding];
        texts.iter().any(|text| text.is_some()) && !texts.into_iter().flatten().any(String::is_empty)
    };
    if record.sources.iter().filter_map(|source| source.read_as.as_ref()).any(|read_as| !is_described(read_as)) {
        return Some(difference(
            "record.json",
            "sources",
            msg!("expected-reading-description"),
            msg!("found-empty-text"),
        ));
    }
    let mut containers = record.sources.iter().filter_map(|source| source.read_as.as_ref()?.container.as_ref());
    if let Some(unknown) = containers.find(|container| !CONTAINERS.contains(&container.as_str())) {
        return Some(difference("record.json", "sources", CONTAINERS.join(", "), unknown));
    }
    let is_valid = |source: &Source| {
        let withheld = source.sha256.is_empty() && source.bytes == 0;
        // The first release did not withhold digests.
        let may_have_digest = !is_secret || source.path == DEFINITION || record.program != PROGRAM;
        (is_secret && withheld) || (may_have_digest && is_digest(&source.sha256))
    };
    let (index, source) = record.sources.iter().enumerate().find(|(_, source)| !is_valid(source))?;
    let expected = if is_secret { msg!("expected-secret") } else { msg!("expected-digest") };
    Some(difference("record.json", format!("sources[{index}].sha256"), expected, &source.sha256))
}

fn validate_min_ballots(record: &Record) -> Option<Difference> {
    let (contests, bounds) = (record.election.contests.len(), record.secrecy.min_ballots.len());
    if bounds != contests {
        let expected = msg!("expected-one-per-contest", contests);
        return Some(difference("record.json", "secrecy.min_ballots", expected, bounds.to_string()));
    }
    // The first release had no upper limit.
    let too_high =
        record.secrecy.min_ballots.iter().find(|bound| **bound > HIGHEST_BOUND && record.program == PROGRAM)?;
    Some(difference(
        "record.json",
        "secrecy.min_ballots",
        msg!("expected-bound", highest_bound = HIGHEST_BOUND),
        too_high.to_string(),
    ))
}

/// Rejects duplicate identifiers among regions, contests, a contest's constituencies or a ballot paper's options.
fn validate_unique_ids(record: &Record) -> Option<Difference> {
    fn first_duplicate<'a>(mut ids: impl Iterator<Item = &'a Id>) -> Option<&'a Id> {
        let mut seen = BTreeSet::new();
        ids.find(|id| !seen.insert(*id))
    }
    let Election { regions, contests, .. } = &record.election;
    let mut constituencies = contests.iter().flat_map(|contest| &contest.constituencies);
    let duplicate = first_duplicate(regions.iter().map(|region| &region.id))
        .or_else(|| first_duplicate(contests.iter().map(|contest| &contest.id)))
        .or_else(|| {
            contests
                .iter()
                .find_map(|contest| first_duplicate(contest.constituencies.iter().map(|constituency| &constituency.id)))
        })
        .or_else(|| {
            constituencies
                .find_map(|constituency| first_duplicate(constituency.options.iter().map(|option| &option.id)))
        })?;
    Some(difference("record.json", "election", msg!("expected-unique-ids"), duplicate.as_str()))
}

/// Checks that the sums, results and roots have one entry per contest, and the determinations one per constituency, in
/// order.
fn validate_contest_order(record: &Record) -> Option<Difference> {
    let contests = &record.election.contests;
    let mismatch =
        |at: &str| Some(difference("record.json", at, msg!("expected-one-each"), msg!("found-other-signers")));
    let ids = || contests.iter().map(|contest| &contest.id);
    if !ids().eq(record.sums.iter().map(|sums| &sums.contest)) {
        return mismatch("sums");
    }
    if !ids().eq(record.results.iter().map(|result| &result.contest)) {
        return mismatch("results");
    }
    if !ids().eq(record.roots.iter().map(|root| &root.contest)) {
        return mismatch("roots");
    }
    let index = contests.iter().zip(&record.results).position(|(contest, result)| {
        let decided = result.determinations.iter().map(|determination| &determination.constituency);
        !contest.constituencies.iter().map(|constituency| &constituency.id).eq(decided)
    })?;
    mismatch(&format!("results[{index}].determinations"))
}

/// Checks that every sum matches a ballot paper and region of the record's election.
fn validate_sums(record: &Record) -> Option<Difference> {
    for (index, sums) in record.sums.iter().enumerate() {
        let mismatch = |id: &Id, expected: Message, found: Message| {
            Some(difference("record.json", format!("sums[{index}], {id}"), expected, found))
        };
        let Some(contest) = record.election.contest(&sums.contest) else {
            return mismatch(&sums.contest, msg!("expected-known-contest"), msg!("found-another"));
        };
        let parts = sums.regions.iter().flat_map(|(id, regions)| regions.values().map(move |count| (id, count)));
        for (id, count) in sums.constituencies.iter().chain(parts) {
            let Some(constituency) = contest.constituency(id) else {
                return mismatch(id, msg!("expected-known-constituency"), msg!("found-another"));
            };
            if constituency.options.len() != count.votes.len() {
                let (expected, found) = (constituency.options.len(), count.votes.len());
                return mismatch(id, msg!("expected-option-count", expected), msg!("found-option-count", found));
            }
        }
        let is_ranked = |id: &Id| contest.ranked_reading().is_some() && sums.constituencies.contains_key(id);
        if let Some(id) = sums.paths.keys().find(|id| !is_ranked(id)) {
            return mismatch(id, msg!("expected-ranked-paths"), msg!("found-other-regions"));
        }
        let mut regions = sums.regions.values().flat_map(|regions| regions.keys());
        if let Some(id) = regions.find(|id| !record.election.regions.iter().any(|region| region.id == **id)) {
            return mismatch(id, msg!("expected-known-region"), msg!("found-another"));
        }
        if let Some((id, _)) = sums.regions.iter().find(|(id, _)| !sums.constituencies.contains_key(*id)) {
            return mismatch(id, msg!("expected-counted-regions"), msg!("found-other-regions"));
        }
    }
    None
}
