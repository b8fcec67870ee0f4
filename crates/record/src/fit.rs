//! Whether a record fits itself: what its form alone cannot say, and without which nothing can be made of it.

use std::collections::BTreeSet;

use serde::Serialize;
use serde_json::Value;

use saylau_tally::election::Election;
use saylau_tally::finding::{ReadAs, Source};
use saylau_tally::message::{Message, say};
use saylau_tally::secrecy::HIGHEST_BOUND;
use saylau_tally::text::{Id, is_control};

use crate::difference::{Difference, difference};
use crate::reading::PROGRAM;
use crate::record::Record;
use crate::secrecy::DEFINITION;
use crate::{deputies, mappings, parts, signers};

/// The first thing in a record that fits nothing else in it, or that no program wrote.
pub fn misfit(record: &Record) -> Option<Difference> {
    program(&record.program)
        .or_else(|| texts(record))
        .or_else(|| record.commission.as_ref().and_then(signers::misfit))
        .or_else(|| mappings::misfit(record))
        .or_else(|| digests(record))
        .or_else(|| bounds(record))
        .or_else(|| twice(record))
        .or_else(|| contests(record))
        .or_else(|| sums(record))
        .or_else(|| parts::misfit(record))
        .or_else(|| deputies::misfit(record))
}

/// The program is named with its version and with nothing else: what stands there is at the foot of the page.
pub fn program(named: &str) -> Option<Difference> {
    let number = |part: &str| !part.is_empty() && part.bytes().all(|digit| digit.is_ascii_digit());
    let version = named.strip_prefix("saylau ").map(|version| version.split('.').map(number).collect::<Vec<_>>());
    let fits = version == Some(vec![true; 3]);
    (!fits).then(|| difference("record.json", "program", say!("saylau and its version, such as saylau 0.1.0"), named))
}

/// No text steers how it is shown. What people wrote out, such as the reason of an acceptance, may have lines.
fn texts(record: &Record) -> Option<Difference> {
    let names = names("election", &record.election).or_else(|| names("edition.name", &record.edition.name));
    if names.is_some() {
        return names;
    }
    let statements = serde_json::to_value((&record.acceptances, &record.decisions, &record.corrections)).ok()?;
    let culprit = steering(&statements, &|c| is_control(c) && !matches!(c, '\n' | '\r' | '\t'))?;
    Some(difference("record.json", "", WITHOUT, culprit))
}

const WITHOUT: Message = say!("texts without control characters");

/// The first text in a member of a record that steers how it is shown.
pub fn names(member: &str, value: &impl Serialize) -> Option<Difference> {
    let value = serde_json::to_value(value).ok()?;
    steering(&value, &is_control).map(|culprit| difference("record.json", member, WITHOUT, culprit))
}

/// The first text in a value with such a character, also among the names of members.
fn steering<'a>(value: &'a Value, refused: &impl Fn(char) -> bool) -> Option<&'a str> {
    match value {
        Value::String(text) => Some(text.as_str()).filter(|text| text.contains(refused)),
        Value::Array(elements) => elements.iter().find_map(|element| steering(element, refused)),
        Value::Object(members) => members.iter().find_map(|(name, member)| {
            Some(name.as_str()).filter(|name| name.contains(refused)).or_else(|| steering(member, refused))
        }),
        _ => None,
    }
}

fn is_digest(text: &str) -> bool {
    text.len() == 64 && text.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'))
}

/// What a file may have been taken out of.
const CONTAINERS: [&str; 8] = ["gzip", "zstd", "zip", "xlsx", "xlsb", "xls", "ods", "jsonl"];

/// Where stations are merged no input has a digest, which would let everybody try what the figures of a hidden one were; elsewhere each has one.
fn digests(record: &Record) -> Option<Difference> {
    let merged = !record.secrecy.merged.is_empty();
    let replaces = record.replaces.iter().map(|digest| ("replaces", digest));
    let previous = record.previous.iter().map(|previous| ("previous.sha256", &previous.sha256));
    let roots = record.roots.iter().map(|root| ("roots", &root.sha256));
    if let Some((at, digest)) = replaces.chain(previous).chain(roots).find(|(_, digest)| !is_digest(digest)) {
        return Some(difference("record.json", at, say!("a SHA-256 digest"), digest));
    }
    if record.sources.iter().any(|source| source.path.is_empty()) {
        return Some(difference("record.json", "sources", say!("files with names"), say!("one without")));
    }
    let said = |read_as: &ReadAs| {
        let texts = [&read_as.container, &read_as.part, &read_as.encoding];
        texts.iter().any(|text| text.is_some()) && !texts.into_iter().flatten().any(String::is_empty)
    };
    if record.sources.iter().filter_map(|source| source.read_as.as_ref()).any(|read_as| !said(read_as)) {
        return Some(difference(
            "record.json",
            "sources",
            say!("how a file was read, or nothing about it"),
            say!("an empty text"),
        ));
    }
    let mut containers = record.sources.iter().filter_map(|source| source.read_as.as_ref()?.container.as_ref());
    if let Some(strange) = containers.find(|container| !CONTAINERS.contains(&container.as_str())) {
        return Some(difference("record.json", "sources", CONTAINERS.join(", "), strange));
    }
    let fits = |source: &Source| {
        let withheld = source.sha256.is_empty() && source.bytes == 0;
        // The first release did not withhold them yet.
        let told = record.program != PROGRAM && is_digest(&source.sha256);
        if merged && source.path != DEFINITION { withheld || told } else { is_digest(&source.sha256) }
    };
    let (index, source) = record.sources.iter().enumerate().find(|(_, source)| !fits(source))?;
    let expected = if merged { say!("nothing, because stations are merged") } else { say!("a SHA-256 digest") };
    Some(difference("record.json", format!("sources[{index}].sha256"), expected, &source.sha256))
}

fn bounds(record: &Record) -> Option<Difference> {
    let (contests, bounds) = (record.election.contests.len(), record.secrecy.min_ballots.len());
    if bounds != contests {
        let expected = say!("{contests}, one for each contest");
        return Some(difference("record.json", "secrecy.min_ballots", expected, bounds.to_string()));
    }
    // The first release had no highest bound.
    let high = record.secrecy.min_ballots.iter().find(|bound| **bound > HIGHEST_BOUND && record.program == PROGRAM)?;
    Some(difference("record.json", "secrecy.min_ballots", say!("at most {HIGHEST_BOUND}"), high.to_string()))
}

/// An identifier that stands twice among regions, contests, the constituencies of a contest, or on a ballot paper.
fn twice(record: &Record) -> Option<Difference> {
    fn again<'a>(ids: impl Iterator<Item = &'a Id>) -> Option<&'a Id> {
        let mut seen = BTreeSet::new();
        ids.into_iter().find(|id| !seen.insert(*id))
    }
    let Election { regions, contests, .. } = &record.election;
    let constituencies = || contests.iter().flat_map(|contest| &contest.constituencies);
    let found = again(regions.iter().map(|region| &region.id))
        .or_else(|| again(contests.iter().map(|contest| &contest.id)))
        .or_else(|| contests.iter().find_map(|contest| again(contest.constituencies.iter().map(|one| &one.id))))
        .or_else(|| constituencies().find_map(|one| again(one.options.iter().map(|option| &option.id))))?;
    Some(difference("record.json", "election", say!("identifiers that stand once"), found.as_str()))
}

/// What is said of contests and constituencies stands in their order, and of each.
fn contests(record: &Record) -> Option<Difference> {
    let contests = &record.election.contests;
    let wrong = |at: &str| Some(difference("record.json", at, say!("one for each, in their order"), say!("others")));
    let all = || contests.iter().map(|contest| &contest.id);
    if !all().eq(record.sums.iter().map(|sums| &sums.contest)) {
        return wrong("sums");
    }
    if !all().eq(record.results.iter().map(|result| &result.contest)) {
        return wrong("results");
    }
    if !all().eq(record.roots.iter().map(|root| &root.contest)) {
        return wrong("roots");
    }
    let odd = contests.iter().zip(&record.results).position(|(contest, result)| {
        let decided = result.determinations.iter().map(|determination| &determination.constituency);
        !contest.constituencies.iter().map(|constituency| &constituency.id).eq(decided)
    })?;
    wrong(&format!("results[{odd}].determinations"))
}

/// A sum that fits no ballot paper or region of the record's own election.
fn sums(record: &Record) -> Option<Difference> {
    for (index, sums) in record.sums.iter().enumerate() {
        let wrong = |id: &Id, expected: Message, found: Message| {
            Some(difference("record.json", format!("sums[{index}], {id}"), expected, found))
        };
        let Some(contest) = record.election.contest(&sums.contest) else {
            return wrong(&sums.contest, say!("a contest of the election"), say!("another"));
        };
        let parts = sums.regions.iter().flat_map(|(id, regions)| regions.values().map(move |count| (id, count)));
        for (id, count) in sums.constituencies.iter().chain(parts) {
            let Some(constituency) = contest.constituency(id) else {
                return wrong(id, say!("a constituency of the contest"), say!("another"));
            };
            if constituency.options.len() != count.votes.len() {
                let (expected, found) = (constituency.options.len(), count.votes.len());
                return wrong(id, say!("votes of {expected} {expected|option|options}"), say!("of {found}"));
            }
        }
        let is_ranked = |id: &Id| contest.ranked_reading().is_some() && sums.constituencies.contains_key(id);
        if let Some(id) = sums.paths.keys().find(|id| !is_ranked(id)) {
            return wrong(id, say!("paths of a ranked count that has a sum"), say!("of another"));
        }
        let mut regions = sums.regions.values().flat_map(|regions| regions.keys());
        if let Some(id) = regions.find(|id| !record.election.regions.iter().any(|region| region.id == **id)) {
            return wrong(id, say!("a region of the election"), say!("another"));
        }
        if let Some((id, _)) = sums.regions.iter().find(|(id, _)| !sums.constituencies.contains_key(*id)) {
            return wrong(id, say!("regions of a constituency that has a sum"), say!("of another"));
        }
    }
    None
}
