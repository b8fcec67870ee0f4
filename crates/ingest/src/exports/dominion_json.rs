//! Reads Dominion's JSON export: ballot files (`CvrExport*.json`) and manifests that map their ids to names.
//!
//! An adjudicated ballot has two versions, as scanned and as modified, and the current one counts. Its marks count if
//! Dominion flags them `IsVote`. Some exports flag only first preferences; there an unflagged mark was merely not
//! counted in the first round.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use saylau_i18n::message::msg;
use saylau_tally::finding::Code;
use serde::Deserialize;

use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, Marks, Verdict, Vote, folded, is_write_in};
use super::export::Parts;
use super::json::Scalar;
use super::position::Position;
use super::{begin_records, header_only_file, json, row_place};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::reason::Reason;
use saylau_sources::sheet::Sheet;

/// The names under which a ballot's origin fields are exposed as columns.
const MEMBERS: [&str; 7] =
    ["TabulatorNum", "BatchId", "RecordId", "ImprintedId", "CountingGroup", "PrecinctPortion", "BallotType"];

/// The names and default ids of two outstack conditions (Dominion's ballot flags): a contest in which the voter is not
/// eligible, and a mark at an overvoted rank.
const CONDITIONS: [(&str, i64); 2] = [("InvalidContest", 7), ("OvervotedRanking", 9)];

/// An entry of a manifest. Most manifests have only `id` and `description`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct ManifestEntry {
    id: i64,
    #[serde(default)]
    description: String,
    contest_id: Option<i64>,
    vote_for: Option<u64>,
    num_of_ranks: Option<u64>,
    #[serde(rename = "Type")]
    kind: Option<String>,
}

/// One ballot's record, which Dominion calls a session.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Session {
    tabulator_id: Scalar,
    batch_id: Scalar,
    record_id: Scalar,
    counting_group_id: Option<i64>,
    original: Option<BallotVersion>,
    modified: Option<BallotVersion>,
}

/// One version of a ballot: as scanned, or as adjudicated.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct BallotVersion {
    precinct_portion_id: Option<i64>,
    ballot_type_id: Option<i64>,
    is_current: bool,
    #[serde(default)]
    cards: Vec<Card>,
    // Older Dominion versions list contests directly, without cards.
    #[serde(default)]
    contests: Vec<MarkedContest>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Card {
    #[serde(default)]
    contests: Vec<MarkedContest>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct MarkedContest {
    id: i64,
    #[serde(default)]
    overvotes: u64,
    #[serde(default)]
    outstack_condition_ids: Vec<i64>,
    #[serde(default)]
    marks: Vec<Mark>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Mark {
    candidate_id: i64,
    rank: Option<u64>,
    is_vote: Option<bool>,
    #[serde(default)]
    is_ambiguous: bool,
    outstack_condition_ids: Option<Vec<i64>>,
}

impl Mark {
    /// Whether Dominion flags the mark as a vote. Without that flag, any unambiguous mark is one.
    fn is_vote(&self) -> bool {
        self.is_vote.unwrap_or(!self.is_ambiguous)
    }

    /// Whether the mark ranks its candidate second or lower.
    fn is_later_preference(&self) -> bool {
        self.rank > Some(1)
    }
}

impl Session {
    /// The version of the ballot that counts: the one flagged as current, preferring the adjudicated one.
    fn current(&self) -> Option<&BallotVersion> {
        [&self.modified, &self.original].into_iter().flatten().find(|state| state.is_current)
    }
}

impl BallotVersion {
    fn contests(&self) -> impl Iterator<Item = &MarkedContest> {
        self.cards.iter().flat_map(|card| &card.contests).chain(&self.contests)
    }
}

/// Streams the ballots of a Dominion JSON export to `sink`.
pub(crate) fn read(parts: &mut Parts, sink: &mut dyn BallotSink) -> Result<(), Error> {
    let exports: Vec<usize> = (0..parts.len()).filter(|&part| is_ballot_file(parts.name(part))).collect();
    let mut manifests = Manifests::read(parts)?;
    let header = header_only_file(parts.name(exports.first().copied().unwrap_or(0)), &MEMBERS);
    let sheet = begin_records(&header, sink)?;
    let mut deferred = Vec::new();
    for part in exports {
        let file = parts.file(part);
        json::for_each_element(parts, part, "Sessions", &mut |session: Session, at| {
            if manifests.must_defer(&session) {
                deferred.push((session, (file, at)));
                return Ok(());
            }
            manifests.emit_ballot(&session, &sheet, (file, at), sink)
        })?;
    }
    for (session, at) in deferred {
        manifests.emit_ballot(&session, &sheet, at, sink)?;
    }
    sink.end(&sheet, &manifests.contests)
}

/// Whether `name` is a JSON file of ballots, rather than a manifest or the configuration.
fn is_ballot_file(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.strip_suffix(".json").is_some_and(|name| !name.ends_with("manifest") && !name.ends_with("configuration"))
}

/// Lookup tables from the manifests, which resolve the ids in ballot records.
struct Manifests {
    contests: Vec<Contest>,
    contest_indices: HashMap<i64, usize>,
    candidates: HashMap<i64, (usize, usize)>,
    /// The ids of the two outstack conditions in [`CONDITIONS`], in that order.
    conditions: [BTreeSet<i64>; 2],
    /// The ranked contests in which some later preference was flagged as a vote.
    later_votes_flagged: BTreeSet<usize>,
    groups: BTreeMap<i64, String>,
    portions: BTreeMap<i64, String>,
    types: BTreeMap<i64, String>,
}

impl Manifests {
    fn read(parts: &mut Parts) -> Result<Self, Error> {
        let (mut contests, mut contest_indices, mut candidates) = (Vec::new(), HashMap::new(), HashMap::new());
        for entry in read_manifest(parts, "ContestManifest.json", true)? {
            contest_indices.insert(entry.id, contests.len());
            let ranked = entry.num_of_ranks > Some(1);
            contests.push(Contest {
                name: folded(&entry.description),
                id: entry.id.to_string(),
                votes_each: if ranked { None } else { entry.vote_for },
                ranked,
                ..Contest::default()
            });
        }
        for entry in read_manifest(parts, "CandidateManifest.json", true)? {
            let Some(&contest) = entry.contest_id.and_then(|id| contest_indices.get(&id)) else { continue };
            let choices = &mut contests[contest].choices;
            candidates.insert(entry.id, (contest, choices.len()));
            let name = folded(&entry.description);
            let write_in =
                entry.kind.as_ref().is_some_and(|kind| kind.eq_ignore_ascii_case("WriteIn")) || is_write_in(&name);
            choices.push(Choice { name, id: entry.id.to_string(), write_in });
        }
        let mut described = |manifest| -> Result<BTreeMap<i64, String>, Error> {
            Ok(read_manifest(parts, manifest, false)?.into_iter().map(|entry| (entry.id, entry.description)).collect())
        };
        let groups = described("CountingGroupManifest.json")?;
        let portions = described("PrecinctPortionManifest.json")?;
        let types = described("BallotTypeManifest.json")?;
        let conditions = described("OutstackConditionManifest.json")?;
        let conditions = CONDITIONS.map(|(name, usual)| {
            let called = conditions.iter().filter(|(_, description)| *description == name).map(|(id, _)| *id);
            called.chain((!conditions.contains_key(&usual)).then_some(usual)).collect()
        });
        let later_votes_flagged = BTreeSet::new();
        Ok(Self { contests, contest_indices, candidates, conditions, later_votes_flagged, groups, portions, types })
    }

    /// The index of a marked contest; `None` if the manifest does not define it or the voter is not eligible in it.
    fn contest_index(&self, marked: &MarkedContest) -> Option<usize> {
        let is_ineligible = marked.outstack_condition_ids.iter().any(|id| self.conditions[0].contains(id));
        if is_ineligible { None } else { self.contest_indices.get(&marked.id).copied() }
    }

    /// Whether a mark is at an overvoted rank. Versions without per-mark conditions use the contest's overvotes.
    fn is_overvoted(&self, contest: &MarkedContest, mark: &Mark) -> bool {
        let said = mark.outstack_condition_ids.as_ref();
        said.map_or(contest.overvotes > 0, |ids| ids.iter().any(|id| self.conditions[1].contains(id)))
    }

    /// Whether a ballot must be deferred until all are read: its first rank is empty, and it is not yet known whether
    /// the export flags later preferences as votes. Also records the contests in which this ballot shows that it does.
    fn must_defer(&mut self, session: &Session) -> bool {
        let mut waits = false;
        for marked in session.current().into_iter().flat_map(BallotVersion::contests) {
            let Some(contest) = self.contest_index(marked).filter(|&contest| self.contests[contest].ranked) else {
                continue;
            };
            if self.later_votes_flagged.contains(&contest) {
                continue;
            }
            if marked.marks.iter().any(|mark| mark.is_later_preference() && mark.is_vote()) {
                self.later_votes_flagged.insert(contest);
                continue;
            }
            let seen = || marked.marks.iter().filter(|mark| !mark.is_ambiguous);
            let first =
                seen().any(|mark| !mark.is_later_preference() && (mark.is_vote() || self.is_overvoted(marked, mark)));
            waits |= !first && seen().any(Mark::is_later_preference);
        }
        waits
    }

    /// Converts a session to a [`Ballot`] and passes it to `sink`.
    fn emit_ballot(
        &self,
        session: &Session,
        sheet: &Sheet,
        (file, at): (usize, Position),
        sink: &mut dyn BallotSink,
    ) -> Result<(), Error> {
        let Session { tabulator_id, batch_id, record_id, .. } = session;
        let current = session.current();
        // If the record id is redacted, the ballots of a batch have no unique id.
        let has_record_id = record_id.0.bytes().all(|byte| byte.is_ascii_digit());
        let name = |names: &BTreeMap<i64, String>, id: Option<i64>| {
            id.map_or_default(|id| names.get(&id).cloned().unwrap_or_else(|| id.to_string()))
        };
        let cells = [
            tabulator_id.0.clone(),
            batch_id.0.clone(),
            record_id.0.clone(),
            if has_record_id { format!("{}-{}-{}", tabulator_id.0, batch_id.0, record_id.0) } else { String::new() },
            name(&self.groups, session.counting_group_id),
            name(&self.portions, current.and_then(|state| state.precinct_portion_id)),
            name(&self.types, current.and_then(|state| state.ballot_type_id)),
        ]
        .iter()
        .collect();
        let row = sheet.row_of(&cells, row_place(at));
        let answers =
            current.map(|state| state.contests().filter_map(|contest| self.answer(contest)).collect::<Vec<_>>());
        let missing = || Reason::new(Code::SnapshotMissing).text("snapshot", "");
        let answers = answers.as_deref().ok_or_else(missing);
        sink.ballot(&self.contests, &Ballot { file, row: &row, column: Some(at.column), times: 1, answers })
    }

    /// Converts a ballot's marks in one contest; `None` if the contest is unknown or the voter is not eligible.
    fn answer(&self, marked: &MarkedContest) -> Option<Answer> {
        let contest = self.contest_index(marked)?;
        let ranked = self.contests[contest].ranked;
        let mut marks = Marks::default();
        for mark in &marked.marks {
            let choice =
                self.candidates.get(&mark.candidate_id).filter(|(own, _)| *own == contest).map(|(_, choice)| *choice);
            // If no later preference is ever flagged as a vote, the flag only shows what counted in round one.
            let counts_at_rank = || {
                let not_counted_yet = mark.is_later_preference() && !self.later_votes_flagged.contains(&contest);
                ranked && !mark.is_ambiguous && (not_counted_yet || self.is_overvoted(marked, mark))
            };
            if !mark.is_vote() && !counts_at_rank() {
                // An ambiguous mark is too faint to be a mark at all, so it is not a voided one.
                marks.voided |= !ranked && !mark.is_ambiguous;
                let seen = if ranked && !mark.is_ambiguous { mark.rank.zip(choice) } else { None };
                marks.passed_over.extend(seen.map(|(rank, choice)| (rank, Some(choice))));
                continue;
            }
            let Some(choice) = choice else {
                let marks = Err(Reason::new(Code::ChoiceUnknown).text("choice", mark.candidate_id.to_string()));
                return Some(Answer { contest, marks });
            };
            marks.votes.push(Vote { choice, rank: if ranked { mark.rank.unwrap_or(1) } else { 1 }, number: 1 });
        }
        // In a ranked contest any rank may be overvoted, and the marks themselves show which.
        let overvoted = marked.overvotes > 0 && (!ranked || marks.votes.is_empty());
        marks.verdict = overvoted.then_some(Verdict::Overvoted);
        Some(Answer { contest, marks: Ok(marks) })
    }
}

/// Reads the entries of the file named `manifest`. A missing file is an error if `needed`, else an empty list.
fn read_manifest(parts: &mut Parts, manifest: &str, needed: bool) -> Result<Vec<ManifestEntry>, Error> {
    let named = |name: &str| {
        let before = name.strip_suffix(manifest);
        before.is_some_and(|before| !before.ends_with(|c: char| c.is_alphabetic()))
    };
    let Some(part) = (0..parts.len()).find(|&part| named(parts.name(part))) else {
        let error = Error::new(ErrorKind::Missing, parts.name(0), msg!("cvr-manifest-missing", manifest));
        return if needed { Err(error.help(msg!("hint-whole-export"))) } else { Ok(Vec::new()) };
    };
    let mut entries = Vec::new();
    json::for_each_element(parts, part, "List", &mut |entry, _| {
        entries.push(entry);
        Ok(())
    })?;
    Ok(entries)
}
