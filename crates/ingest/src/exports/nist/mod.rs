//! Reads cast vote records in the NIST SP 1500-103 format, version 1.0: JSON or XML, in one file or one per ballot.
//!
//! The definitions that records refer to (contests, candidates, units) may come before or after them, so each file is
//! streamed twice, with one record in memory at a time. A record is treated as a row, and its fields as columns.

mod json;
mod marks;
pub(crate) mod model;
mod registry;
mod survey;

use std::io::BufReader;
use std::rc::Rc;

use saylau_i18n::message::msg;
use saylau_tally::finding::Code;

use self::marks::{Rules, current_snapshot};
use self::model::{Definitions, MEMBERS, Named, Record, RecordedContest, RecordedSelection};
use self::registry::{ContestRegistry, FileIndex};
use self::survey::{Conventions, Survey};
use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, Marks};
use super::export::{Failure, Parts, Source};
use super::position::Position;
use super::{begin_records, header_only_file, row_place, xml};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::reason::Reason;

const ROOT: &str = "CastVoteRecordReport";

/// Streams the records of a NIST export to `sink`. `blank_without` says whether a contest that a record omits was left
/// blank (`true`) or was not on the ballot (`false`).
pub(super) fn read(parts: &mut Parts, blank_without: Option<bool>, sink: &mut dyn BallotSink) -> Result<(), Error> {
    let name = parts.name(0).to_owned();
    let (mut registry, mut files, mut shared_definitions) = (ContestRegistry::default(), Vec::new(), None);
    // Single-ballot files reveal the export's conventions only when taken together.
    let mut together = Conventions::default();
    for part in (0..parts.len()).filter(|&part| parts.len() == 1 || is_report(parts.name(part))).collect::<Vec<_>>() {
        // On an error, retry without buffering so that the reported position is exact.
        let (notation, definitions, survey) =
            first_pass(parts, part, 1 << 16).or_else(|_| first_pass(parts, part, 1))?;
        if let Some(version) = definitions.version.as_ref().filter(|version| !version.starts_with("1.0")) {
            return Err(Error::new(ErrorKind::Setting, parts.name(part), msg!("cvr-version-unsupported", version)));
        }
        let (has_records, has_contests) = (definitions.has_records, !definitions.contests.is_empty());
        let conventions = survey.conventions(&definitions.contests);
        let file_index = registry.register(definitions);
        if !has_records {
            shared_definitions = shared_definitions.or(has_contests.then_some(file_index));
            continue;
        }
        let alone = survey.records < 2;
        if alone {
            together.decided |= conventions.decided;
            together.lists_unmarked |= conventions.lists_unmarked;
        }
        files.push((part, notation, has_contests.then_some(file_index), (!alone).then_some(conventions)));
    }
    if files.is_empty() {
        let error = Error::new(ErrorKind::Setting, name, msg!("cvr-empty"));
        return Err(error.help(msg!("hint-cvr-element")));
    }
    let mut contests = registry.contests;
    // Expose record fields as columns, so that lookups and error messages work as for tables.
    let header = header_only_file(&name, &MEMBERS);
    let sheet = begin_records(&header, sink)?;
    let nothing = Rc::default();
    for (part, notation, file_index, conventions) in files {
        // The definitions that the ballot files share may be in a separate file.
        let file_index: &FileIndex = file_index.as_ref().or(shared_definitions.as_ref()).unwrap_or(&nothing);
        let Conventions { decided, lists_unmarked } = conventions.unwrap_or(together);
        let rules = RecordReader {
            file_index,
            // A single-ballot file may define only the contests that were marked.
            all: conventions.is_none(),
            decided,
            blank_without: blank_without.or(lists_unmarked.then_some(false)),
        };
        let file = parts.file(part);
        let mut entered = |record: Record, at: Position| {
            let cells = record.members(&file_index.units).iter().collect();
            let answers = rules.answers(&record, &mut contests);
            let row = sheet.row_of(&cells, row_place(at));
            let answers = answers.as_deref().map_err(Clone::clone);
            sink.ballot(&contests, &Ballot { file, row: &row, column: Some(at.column), times: 1, answers })
        };
        match notation {
            Notation::Json => super::json::for_each_element(parts, part, "CVR", &mut entered)?,
            Notation::Xml => parts.parse(part, |reader| {
                xml::for_each_child(reader, ROOT, |name| name == "CVR", &mut |_, value, at| {
                    Ok(entered(xml::deserialize(value)?, at)?)
                })
            })?,
        }
    }
    sink.end(&sheet, &contests)
}

/// Whether `name` may be a CVR report, rather than a ballot image or the scanner's `.layout.json` for one.
fn is_report(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.strip_suffix(".json").map_or_else(|| name.strip_suffix(".xml").is_some(), |name| !name.ends_with(".layout"))
}

/// The context for interpreting the records of one file.
struct RecordReader<'a> {
    file_index: &'a FileIndex,
    /// Whether contests that this file does not define also count as omitted from its records.
    all: bool,
    /// Whether the export says of any mark whether it is allocable.
    decided: bool,
    /// Whether an omitted contest was left blank (`true`) or was not on the ballot (`false`); `None` if unknown.
    blank_without: Option<bool>,
}

impl RecordReader<'_> {
    /// Interprets `record` in each of `contests`, leaving out those that are not on its ballot.
    fn answers(&self, record: &Record, contests: &mut [Contest]) -> Result<Vec<Answer>, Reason> {
        let snapshot = current_snapshot(record)?;
        let place = |part: &RecordedContest| Some(self.file_index.contests.get(part.contest_id.0.as_str())?.contest);
        let listed: Vec<_> = snapshot.contests.iter().map(|part| (place(part), part)).collect();
        let mut answers = Vec::new();
        for (contest, definition) in contests.iter_mut().enumerate() {
            let parts = listed.iter().filter(|(place, _)| *place == Some(contest)).map(|(_, part)| *part);
            let parts: Vec<&RecordedContest> = parts.collect();
            let marks = match (parts.first(), self.blank_without) {
                (None, _) if !self.all && !self.file_index.own.contains(&contest) => continue,
                (None, Some(false)) => continue,
                (None, Some(true)) => Ok(Marks::default()),
                (None, None) => Err(Reason::new(Code::ContestNotInRecord)),
                (Some(first), _) => {
                    let choices = self.file_index.contests.get(first.contest_id.0.as_str()).map(|place| &place.choices);
                    let rules = Rules { ranked: definition.ranked, decided: self.decided };
                    marks::read_marks(snapshot, &parts, rules, |selection| match &selection.contest_selection_id {
                        Some(id) => choices?.get(id.0.as_str()).copied(),
                        None => write_in_choice(definition, selection),
                    })
                }
            };
            answers.push(Answer { contest, marks });
        }
        Ok(answers)
    }
}

/// The index of the contest's write-in choice, added if missing, for a selection linked to no candidate; `None` if the
/// selection is not a write-in.
fn write_in_choice(contest: &mut Contest, selection: &RecordedSelection) -> Option<usize> {
    selection.positions.iter().find(|position| position.write_in.is_some())?;
    Some(contest.find_or_add(Choice { write_in: true, ..Choice::default() }, |known, _| known.write_in))
}

/// The first pass over a file: detects JSON or XML, collects the definitions and surveys the records. `buffer` is the
/// size of the JSON read buffer.
fn first_pass(parts: &mut Parts, part: usize, buffer: usize) -> Result<(Notation, Definitions, Survey), Error> {
    let mut survey = Survey::default();
    let (notation, definitions) = parts.parse(part, |reader| {
        Ok(match reader.first_byte()? {
            Some(b'{') => {
                (Notation::Json, json::read_definitions(BufReader::with_capacity(buffer, reader), &mut survey)?)
            }
            _ => (Notation::Xml, read_xml_definitions(reader, &mut survey)?),
        })
    })?;
    Ok((notation, definitions, survey))
}

/// Parses an XML report's definitions (contests, candidates, units) and feeds each record to `survey`.
fn read_xml_definitions(reader: &mut Source, survey: &mut Survey) -> Result<Definitions, Failure> {
    let mut definitions = Definitions { has_records: true, ..Definitions::default() };
    let wanted = |name: &str| matches!(name, "Version" | "Election" | "Party" | "GpUnit" | "CVR");
    xml::for_each_child(reader, ROOT, wanted, &mut |name, value, _| {
        match name {
            "Version" => definitions.version = value.as_str().map(str::to_owned),
            "Election" => definitions.add_election(xml::deserialize(value)?),
            "Party" => definitions.names.extend(Named::into_entry(xml::deserialize(value)?)),
            "GpUnit" => definitions.units.extend(Named::into_entry(xml::deserialize(value)?)),
            _ => survey.observe(&xml::deserialize(value)?),
        }
        Ok(())
    })?;
    Ok(definitions)
}

/// The syntax of a NIST report.
enum Notation {
    Json,
    Xml,
}
