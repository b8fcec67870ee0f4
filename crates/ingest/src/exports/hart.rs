//! Reads Hart Verity exports, which have one XML file per ballot sheet.
//!
//! A file lists only the marked choices and the number of undervotes. So the votes per voter are the sum of the two,
//! and the choices are known only after all files are read. In a ranked contest the position of a `1` gives the rank:
//! `0100` is second.

use saylau_tally::finding::Code;

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Map, Value};

use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, ContestRegistry, Marks, Verdict, Vote, folded};
use super::export::Parts;
use super::position::Position;
use super::{begin_records, header_only_file, row_place, xml};
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;

/// The names under which a ballot's origin fields are exposed as columns.
const MEMBERS: [&str; 6] = ["CvrGuid", "PrecinctSplit", "BatchNumber", "BatchSequence", "SheetNumber", "Party"];

#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
struct Cvr {
    contests: Contests,
    #[serde(rename = "CvrGuid")]
    guid: String,
    precinct_split: Named,
    batch_number: String,
    batch_sequence: String,
    sheet_number: String,
    party: Named,
    provisional_code: String,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
struct Named {
    name: String,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
struct Contests {
    contest: Vec<MarkedContest>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
struct MarkedContest {
    name: String,
    id: String,
    options: Options,
    undervotes: Option<String>,
    /// Present, and empty, if the contest is overvoted.
    overvoted: Option<String>,
    /// Present if there is no vote in a contest that may belong to another party's primary.
    no_vote: Option<IgnoredAny>,
    /// All other child elements. One named `Invalid…` voids the marks, because they span several parties or conflict
    /// with a straight-party vote.
    #[serde(flatten)]
    others: Map<String, Value>,
}

impl MarkedContest {
    fn is_void(&self) -> bool {
        self.others.keys().any(|name| name.starts_with("Invalid"))
    }
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
struct Options {
    option: Vec<MarkedOption>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
struct MarkedOption {
    name: String,
    id: String,
    value: String,
    write_in_data: Option<WriteIn>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
struct WriteIn {
    text: String,
    write_in_data_status: String,
}

/// Streams the ballots of a Hart Verity export to `sink`.
pub(crate) fn read(parts: &mut Parts, sink: &mut dyn BallotSink) -> Result<(), Error> {
    let header = header_only_file(parts.name(0), &MEMBERS);
    let sheet = begin_records(&header, sink)?;
    let mut registry = ContestRegistry::default();
    for part in 0..parts.len() {
        // Skip the write-in images and signature files stored next to the ballots.
        let name = parts.name(part).to_ascii_lowercase();
        if name.strip_suffix(".xml").is_none_or(|name| name.strip_suffix(".sig").is_some()) {
            continue;
        }
        let cvr: Cvr = parts.parse(part, |reader| {
            let mut members = Map::new();
            xml::for_each_child(reader, "Cvr", |_| true, &mut |name, value, _| {
                members.insert(name.to_owned(), value);
                Ok(())
            })?;
            xml::deserialize(Value::Object(members))
        })?;
        let eligible = cvr.contests.contest.iter().filter(|contest| contest.no_vote.is_none());
        let answers: Vec<Answer> = eligible.map(|contest| answer(&mut registry, contest)).collect();
        let Cvr { guid, precinct_split, batch_number, batch_sequence, sheet_number, party, .. } = &cvr;
        let members = [guid, &precinct_split.name, batch_number, batch_sequence, sheet_number, &party.name];
        let cells = members.iter().collect();
        let row = sheet.row_of(&cells, row_place(Position { offset: 0, line: 1, column: 1 }));
        let file = parts.file(part);
        // A provisional ballot counts only if its voter is found eligible, which the record does not say.
        let provisional = !cvr.provisional_code.is_empty();
        let answers = if provisional { Err(Reason::new(Code::NotAdjudicated)) } else { Ok(answers.as_slice()) };
        sink.ballot(&registry.contests, &Ballot { file, row: &row, column: None, times: 1, answers })?;
    }
    sink.end(&sheet, &registry.contests)
}

/// Converts a ballot's marks in one contest, registering the contest and its choices if they are new.
fn answer(registry: &mut ContestRegistry, marked: &MarkedContest) -> Answer {
    let id = if marked.id.is_empty() { &marked.name } else { &marked.id };
    let contest = registry.contest_index(id.clone(), || Contest { name: folded(&marked.name), ..Contest::named(id) });
    let mut marks = Marks::default();
    for option in &marked.options.option {
        let rejected = |data: &WriteIn| data.write_in_data_status == "Rejected";
        if marked.is_void() || option.write_in_data.as_ref().is_some_and(rejected) {
            marks.voided = true;
            continue;
        }
        let choice = choice_index(registry, contest, option);
        let ranks = (1..).zip(option.value.bytes()).filter(|(_, mark)| *mark == b'1');
        marks.votes.extend(ranks.map(|(rank, _)| Vote { choice, rank, number: 1 }));
        registry.contests[contest].ranked |= option.value.len() > 1;
    }
    let contest_seen = &mut registry.contests[contest];
    // In a ranked contest any rank may be overvoted, and the marks themselves show which.
    marks.verdict = if marked.overvoted.is_some() && !contest_seen.ranked {
        Some(Verdict::Overvoted)
    } else {
        marked.is_void().then_some(Verdict::Invalid)
    };
    if contest_seen.ranked {
        contest_seen.votes_each = None;
    } else if marks.verdict.is_none() {
        let left = marked.undervotes.as_ref().and_then(|left| left.parse::<u64>().ok()).unwrap_or(0);
        contest_seen.votes_each =
            contest_seen.votes_each.max(Some(left.saturating_add(marks.votes.len() as u64).max(1)));
    }
    Answer { contest, marks: Ok(marks) }
}

/// The index of the marked choice in `contest`, which is added if it is new.
fn choice_index(registry: &mut ContestRegistry, contest: usize, option: &MarkedOption) -> usize {
    let write_in = option.write_in_data.as_ref();
    let name = match write_in {
        Some(data) if option.name.is_empty() && data.text.trim().is_empty() => "Write-in".to_owned(),
        Some(data) if option.name.is_empty() => folded(&data.text),
        _ => folded(&option.name),
    };
    // A write-in's id identifies the line on the ballot, not the person, so write-ins are keyed by name.
    let id = if write_in.is_some() { String::new() } else { option.id.clone() };
    let key = if id.is_empty() { name.clone() } else { id.clone() };
    registry.choice_index(contest, key, || Choice { name, id, write_in: write_in.is_some() })
}
