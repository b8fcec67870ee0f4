//! Cast vote records of Dominion as JSON: files of ballots, `CvrExport*.json`, beside manifests that say what their numbers mean.
//!
//! A ballot that people looked at again stands twice, as scanned and as modified; the current one counts. Of its marks those count that
//! are votes by the system's own word. Some exports say so of first preferences alone: what is not a vote there was not counted in the first round.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use saylau_tally::finding::Code;
use saylau_tally::message::say;
use serde::Deserialize;

use super::ballot::{Answer, Ballot, Choice, Contest, Marks, Take, Verdict, Vote, folded, is_write_in};
use super::counted::Position;
use super::export::Parts;
use super::json::Scalar;
use super::{header, json, place};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::{Shape, Sheet};

const MEMBERS: [&str; 7] =
    ["TabulatorNum", "BatchId", "RecordId", "ImprintedId", "CountingGroup", "PrecinctPortion", "BallotType"];

/// What the system writes at a contest that is not the voter's, and at marks of a rank that has too many; and the numbers that both have.
const CONDITIONS: [(&str, i64); 2] = [("InvalidContest", 7), ("OvervotedRanking", 9)];

/// An entry of a manifest; most have only the first two members.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Entry {
    id: i64,
    #[serde(default)]
    description: String,
    contest_id: Option<i64>,
    vote_for: Option<u64>,
    num_of_ranks: Option<u64>,
    #[serde(rename = "Type")]
    kind: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Session {
    tabulator_id: Scalar,
    batch_id: Scalar,
    record_id: Scalar,
    counting_group_id: Option<i64>,
    original: Option<State>,
    modified: Option<State>,
}

/// A ballot as it was scanned, or as people corrected it.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct State {
    precinct_portion_id: Option<i64>,
    ballot_type_id: Option<i64>,
    is_current: bool,
    #[serde(default)]
    cards: Vec<Card>,
    // Older versions have no cards.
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
    /// Whether it is a vote by the system's own word.
    fn is_vote(&self) -> bool {
        self.is_vote.unwrap_or(!self.is_ambiguous)
    }

    /// Whether it has a rank behind the first.
    fn is_behind(&self) -> bool {
        self.rank > Some(1)
    }
}

impl Session {
    /// What is to be counted of it.
    fn current(&self) -> Option<&State> {
        [&self.modified, &self.original].into_iter().flatten().find(|state| state.is_current)
    }
}

impl State {
    fn contests(&self) -> impl Iterator<Item = &MarkedContest> {
        self.cards.iter().flat_map(|card| &card.contests).chain(&self.contests)
    }
}

/// Reads every ballot.
pub(crate) fn read(parts: &mut Parts, take: &mut dyn Take) -> Result<(), Error> {
    let exports: Vec<usize> = (0..parts.len()).filter(|&part| is_of_ballots(parts.name(part))).collect();
    let mut names = Names::read(parts)?;
    let header = header(parts.name(exports.first().copied().unwrap_or(0)), &MEMBERS);
    let sheet = Sheet::open(&header, Shape { delimiter: b',', header_rows: 1 })?;
    take.begin(&sheet, &(0..MEMBERS.len()).collect::<Vec<_>>())?;
    let mut held = Vec::new();
    for part in exports {
        let file = parts.file(part);
        json::each(parts, part, "Sessions", &mut |session: Session, at| {
            if names.must_see_all(&session) {
                held.push((session, (file, at)));
                return Ok(());
            }
            names.ballot(&session, &sheet, (file, at), take)
        })?;
    }
    for (session, at) in held {
        names.ballot(&session, &sheet, at, take)?;
    }
    take.end(&sheet, &names.contests)
}

fn is_of_ballots(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.strip_suffix(".json").is_some_and(|name| !name.ends_with("manifest") && !name.ends_with("configuration"))
}

/// What the manifests say.
struct Names {
    contests: Vec<Contest>,
    places: HashMap<i64, usize>,
    candidates: HashMap<i64, (usize, usize)>,
    /// What the system writes at contests that are not the voter's, and at ranks with too many marks.
    conditions: [BTreeSet<i64>; 2],
    /// The ranked contests in which marks behind the first rank are votes too.
    votes_behind: BTreeSet<usize>,
    groups: BTreeMap<i64, String>,
    portions: BTreeMap<i64, String>,
    types: BTreeMap<i64, String>,
}

impl Names {
    fn read(parts: &mut Parts) -> Result<Self, Error> {
        let (mut contests, mut places, mut candidates) = (Vec::new(), HashMap::new(), HashMap::new());
        for entry in entries(parts, "ContestManifest.json", true)? {
            places.insert(entry.id, contests.len());
            let ranked = entry.num_of_ranks > Some(1);
            contests.push(Contest {
                name: folded(&entry.description),
                id: entry.id.to_string(),
                votes_each: entry.vote_for.filter(|_| !ranked),
                ranked,
                ..Contest::default()
            });
        }
        for entry in entries(parts, "CandidateManifest.json", true)? {
            let Some(&contest) = entry.contest_id.and_then(|id| places.get(&id)) else { continue };
            let contest_of: &mut Contest = &mut contests[contest];
            candidates.insert(entry.id, (contest, contest_of.choices.len()));
            let name = folded(&entry.description);
            let write_in =
                entry.kind.as_ref().is_some_and(|kind| kind.eq_ignore_ascii_case("WriteIn")) || is_write_in(&name);
            contest_of.choices.push(Choice { name, id: entry.id.to_string(), write_in });
        }
        let mut described = |manifest| -> Result<BTreeMap<i64, String>, Error> {
            Ok(entries(parts, manifest, false)?.into_iter().map(|entry| (entry.id, entry.description)).collect())
        };
        let groups = described("CountingGroupManifest.json")?;
        let portions = described("PrecinctPortionManifest.json")?;
        let types = described("BallotTypeManifest.json")?;
        let conditions = described("OutstackConditionManifest.json")?;
        let conditions = CONDITIONS.map(|(name, usual)| {
            let called = conditions.iter().filter(|(_, description)| *description == name).map(|(id, _)| *id);
            called.chain((!conditions.contains_key(&usual)).then_some(usual)).collect()
        });
        let votes_behind = BTreeSet::new();
        Ok(Self { contests, places, candidates, conditions, votes_behind, groups, portions, types })
    }

    /// The contest that is meant; nothing for one that the manifest does not have, for nobody can tell what it is, and for one that is not the voter's.
    fn contest(&self, marked: &MarkedContest) -> Option<usize> {
        let not_his = marked.outstack_condition_ids.iter().any(|id| self.conditions[0].contains(id));
        self.places.get(&marked.id).copied().filter(|_| !not_his)
    }

    /// Whether a mark stands at a rank that has too many. Versions that do not say it of marks say it of the contest.
    fn is_overvoted(&self, contest: &MarkedContest, mark: &Mark) -> bool {
        let said = mark.outstack_condition_ids.as_ref();
        said.map_or(contest.overvotes > 0, |ids| ids.iter().any(|id| self.conditions[1].contains(id)))
    }

    /// Whether a ballot can only be understood once all are known: its first rank is empty, and nothing tells yet whether marks behind it may be votes.
    fn must_see_all(&mut self, session: &Session) -> bool {
        let mut waits = false;
        for marked in session.current().into_iter().flat_map(State::contests) {
            let Some(contest) = self.contest(marked).filter(|&contest| self.contests[contest].ranked) else { continue };
            if self.votes_behind.contains(&contest) {
                continue;
            }
            if marked.marks.iter().any(|mark| mark.is_behind() && mark.is_vote()) {
                self.votes_behind.insert(contest);
                continue;
            }
            let seen = || marked.marks.iter().filter(|mark| !mark.is_ambiguous);
            let first = seen().any(|mark| !mark.is_behind() && (mark.is_vote() || self.is_overvoted(marked, mark)));
            waits |= !first && seen().any(Mark::is_behind);
        }
        waits
    }

    fn ballot(
        &self,
        session: &Session,
        sheet: &Sheet,
        (file, at): (usize, Position),
        take: &mut dyn Take,
    ) -> Result<(), Error> {
        let Session { tabulator_id, batch_id, record_id, .. } = session;
        let current = session.current();
        let id = format!("{}-{}-{}", tabulator_id.0, batch_id.0, record_id.0);
        // Where the number is blacked out, ballots of a batch cannot be told apart.
        let told = record_id.0.bytes().all(|byte| byte.is_ascii_digit());
        let name = |names: &BTreeMap<i64, String>, id: Option<i64>| {
            id.map_or_else(String::new, |id| names.get(&id).cloned().unwrap_or_else(|| id.to_string()))
        };
        let cells = [
            tabulator_id.0.clone(),
            batch_id.0.clone(),
            record_id.0.clone(),
            if told { id.clone() } else { String::new() },
            name(&self.groups, session.counting_group_id),
            name(&self.portions, current.and_then(|state| state.precinct_portion_id)),
            name(&self.types, current.and_then(|state| state.ballot_type_id)),
        ]
        .iter()
        .collect();
        let row = sheet.row_of(&cells, place(at));
        let answers =
            current.map(|state| state.contests().filter_map(|contest| self.answer(contest)).collect::<Vec<_>>());
        let missing = || Reason::new(Code::SnapshotMissing).text("snapshot", "");
        let answers = answers.as_deref().ok_or_else(missing);
        take.ballot(&self.contests, &Ballot { file, row: &row, column: Some(at.column), times: 1, answers })
    }

    /// The marks in a contest; nothing where it is none of the voter's.
    fn answer(&self, marked: &MarkedContest) -> Option<Answer> {
        let contest = self.contest(marked)?;
        let ranked = self.contests[contest].ranked;
        let mut marks = Marks::default();
        for mark in &marked.marks {
            // Where no mark behind the first rank is a vote, that only says which ones were counted at first.
            let at_its_rank = || {
                let not_counted_yet = mark.is_behind() && !self.votes_behind.contains(&contest);
                ranked && !mark.is_ambiguous && (not_counted_yet || self.is_overvoted(marked, mark))
            };
            if !mark.is_vote() && !at_its_rank() {
                // A line so faint that it is none is no mark that a rule makes void.
                marks.voided |= !ranked && !mark.is_ambiguous;
                let choice = self.candidates.get(&mark.candidate_id).filter(|(of, _)| *of == contest);
                let seen = mark.rank.zip(choice).filter(|_| ranked && !mark.is_ambiguous);
                marks.passed_over.extend(seen.map(|(rank, (_, choice))| (rank, Some(*choice))));
                continue;
            }
            let Some(&(_, choice)) = self.candidates.get(&mark.candidate_id).filter(|(of, _)| *of == contest) else {
                let reason = Reason::new(Code::ChoiceUnknown);
                let marks = Err(reason.text("choice", mark.candidate_id.to_string()));
                return Some(Answer { contest, marks });
            };
            marks.votes.push(Vote { choice, rank: mark.rank.filter(|_| ranked).unwrap_or(1), number: 1 });
        }
        // In a ranked contest any rank may have too many marks, and the marks themselves tell which.
        let overvoted = marked.overvotes > 0 && (!ranked || marks.votes.is_empty());
        marks.verdict = overvoted.then_some(Verdict::Overvoted);
        Some(Answer { contest, marks: Ok(marks) })
    }
}

/// The list in a manifest; empty where there is none and it is not needed.
fn entries(parts: &mut Parts, manifest: &str, needed: bool) -> Result<Vec<Entry>, Error> {
    let named = |name: &str| {
        let before = name.strip_suffix(manifest);
        before.is_some_and(|before| !before.ends_with(|c: char| c.is_alphabetic()))
    };
    let Some(part) = (0..parts.len()).find(|&part| named(parts.name(part))) else {
        let first = parts.name(0).to_owned();
        let message = say!("`{manifest}` is missing beside the ballots, which says what their numbers mean");
        let error = Error::new(ErrorKind::Missing, first, message);
        return if needed {
            Err(error.help(say!("name the whole folder that was exported, or its archive")))
        } else {
            Ok(Vec::new())
        };
    };
    let mut entries = Vec::new();
    json::each(parts, part, "List", &mut |entry, _| {
        entries.push(entry);
        Ok(())
    })?;
    Ok(entries)
}
