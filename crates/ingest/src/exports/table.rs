//! Detects the format and delimiter of a CSV table of ballots, and reads the formats that have one mark column per
//! choice, or per choice and rank.

use std::ops::Range;

use csv::{ByteRecord, ReaderBuilder};
use saylau_i18n::message::msg;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::Bytes;
use saylau_sources::opening::{MAX_TEXT_BYTES, OpenSettings, read_whole};
use saylau_sources::reason::Reason;
use saylau_sources::row_rules::Cells;
use saylau_sources::sheet::{Row, Shape, Sheet, text};
use saylau_tally::finding::Code;
use saylau_tally::outcome::Value;

use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, Marks, Vote};
use super::dominion_csv::{self, Header};
use super::export::Parts;
use super::redaction::{RedactedBallots, RedactionRule};
use super::rows::{AnswerCache, Rows};
use super::total_rows::RowKind;
use super::words::{is_marked, merged_ballot_count};
use super::{SAMPLE_BYTES, System, clear_ballot, ess, lists, mark_rows, ranks};

/// The delimiters to try, in order. Voting systems themselves use commas.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// Detects the voting system and delimiter from a table's first bytes; `None` if it is not a table of ballots.
pub(crate) fn recognise(head: &[u8]) -> Option<(System, u8)> {
    SEPARATORS.into_iter().find_map(|separator| {
        let header = parse_rows(head, separator, dominion_csv::MAX_HEADER_ROWS);
        // A delimiter that splits no row is the wrong one.
        if header.iter().all(|row| row.len() < 2) {
            return None;
        }
        let titles = count_title_rows(&header);
        let table = &header[titles..];
        let system = if dominion_csv::parse_header(&header).is_some() {
            System::DominionCsv
        } else if clear_ballot::detect_layout(table).is_some() {
            System::ClearBallot
        } else if ess::is_ess_table(table, || parse_rows(head, separator, usize::MAX)) {
            System::Ess
        } else {
            let first = sample_rows(head, separator);
            if ranks::detect_layout(&first[titles.min(first.len())..]).is_some() {
                System::Qualtrics
            } else if mark_rows::detect_layout(&first).is_some() || lists::detect_layout(&first).is_some() {
                System::List
            } else {
                return None;
            }
        };
        Some((system, separator))
    })
}

/// Whether a table has the headers that Dominion, Clear Ballot or ES&S write.
pub(crate) fn has_vendor_header(head: &[u8]) -> bool {
    SEPARATORS.into_iter().any(|separator| {
        let header = parse_rows(head, separator, dominion_csv::MAX_HEADER_ROWS);
        let table = &header[count_title_rows(&header)..];
        let is_ess_header =
            |name: &String| ["cast vote record", "ballot style"].iter().any(|own| name.eq_ignore_ascii_case(own));
        dominion_csv::parse_header(&header).is_some()
            || clear_ballot::detect_layout(table).is_some()
            || (table.iter().take(1).flatten().any(is_ess_header)
                && ess::is_ess_table(table, || parse_rows(head, separator, usize::MAX)))
    })
}

/// Parses the sample of rows used to detect generic ballot tables. It is limited to the first [`SAMPLE_BYTES`], so
/// detection and reading see the same rows however much of `text` is loaded.
fn sample_rows(text: &[u8], separator: u8) -> Vec<Vec<String>> {
    let end =
        text.get(..SAMPLE_BYTES).map_or(text.len(), |sample| memchr::memrchr(b'\n', sample).unwrap_or(SAMPLE_BYTES));
    parse_rows(&text[..end], separator, lists::SAMPLE_ROWS)
}

/// Counts the leading title rows (election name, date), which have at most one non-empty cell.
fn count_title_rows(first: &[Vec<String>]) -> usize {
    first.iter().take_while(|row| row.iter().filter(|cell| !cell.is_empty()).count() < 2).count()
}

/// Parses up to `most` CSV rows from the start of `text`, with each cell trimmed.
pub(crate) fn parse_rows(text: &[u8], separator: u8, most: usize) -> Vec<Vec<String>> {
    let text = text.strip_prefix("\u{feff}".as_bytes()).unwrap_or(text);
    let cells =
        |row: ByteRecord| row.iter().map(|cell| clean_cell(&String::from_utf8_lossy(cell)).to_owned()).collect();
    records(text, separator).take(most).map(cells).collect()
}

fn records(text: &[u8], separator: u8) -> impl Iterator<Item = ByteRecord> {
    let reader = ReaderBuilder::new().delimiter(separator).has_headers(false).flexible(true).from_reader(text);
    reader.into_byte_records().map_while(Result::ok)
}

/// Trims a cell and removes the `="17"` wrapper that makes spreadsheets treat a value as text.
fn clean_cell(cell: &str) -> &str {
    let cell = cell.trim();
    cell.strip_prefix("=\"").and_then(|cell| cell.strip_suffix('"')).unwrap_or(cell)
}

/// The number of title and header rows before the first ballot, given a table's `first` rows.
fn count_header_rows(system: System, first: &[Vec<String>]) -> usize {
    let dominion = (system == System::DominionCsv).then(|| dominion_csv::parse_header(first)).flatten();
    dominion.map_or_else(|| count_title_rows(first) + 1, |header| header.rows)
}

/// Concatenates an archive's per-batch tables under one header, and returns the system, delimiter and text. Returns
/// `None` unless all are ballot tables with the same header; fails if two hold identical ballots.
pub(crate) fn concatenate(parts: &mut Parts, wanted: &OpenSettings) -> Result<Option<(System, u8, Vec<u8>)>, Error> {
    let mut all = Vec::new();
    let mut before: Option<(System, u8, Vec<Vec<String>>)> = None;
    let mut batches: Vec<(usize, Range<usize>)> = Vec::new();
    for part in 0..parts.len() {
        let name = parts.name(part).to_owned();
        let left = wanted.max_bytes.unwrap_or(MAX_TEXT_BYTES).saturating_sub(all.len() as u64);
        let left = OpenSettings { max_bytes: Some(left), ..OpenSettings::default() };
        let text = parts.parse(part, |reader| Ok(read_whole(&name, reader, &left)?))?;
        let head = &text[..SAMPLE_BYTES.min(text.len())];
        if clear_ballot::is_lookup_table(&String::from_utf8_lossy(head)) {
            continue;
        }
        let Some((system, separator)) = recognise(head) else { return Ok(None) };
        let mut header = parse_rows(&text, separator, dominion_csv::MAX_HEADER_ROWS);
        header.truncate(count_header_rows(system, &header));
        let ballots = &text[offset_after_rows(&text, separator, header.len())..];
        let table = (system, separator, header);
        if before.is_none() {
            all.extend_from_slice(&text[..text.len() - ballots.len()]);
        } else if before.as_ref() != Some(&table) {
            return Ok(None);
        }
        let same = |batch: &&(usize, Range<usize>)| !ballots.is_empty() && all[batch.1.clone()] == *ballots;
        if let Some((other, _)) = batches.iter().find(same) {
            return Err(Error::duplicate_file(name, parts.name(*other)));
        }
        batches.push((part, all.len()..all.len() + ballots.len()));
        all.extend_from_slice(ballots);
        if !all.ends_with(b"\n") {
            all.push(b'\n');
        }
        before = Some(table);
    }
    Ok(before.map(|(system, separator, _)| (system, separator, all)))
}

/// The byte offset of the first row after `header_rows` rows.
fn offset_after_rows(text: &[u8], separator: u8, header_rows: usize) -> usize {
    let next = records(text, separator).skip(header_rows).find_map(|row| row.position().map(csv::Position::byte));
    next.and_then(|next| usize::try_from(next).ok()).unwrap_or(text.len())
}

/// Fails if the header has more titles than any sampled row has cells. An unquoted comma has then split a title, which
/// would shift all later columns to the wrong contest.
fn check_header_width(path: &str, rows: &[Vec<String>]) -> Result<(), Error> {
    let Some((header, ballots)) = rows.get(count_title_rows(rows)..).and_then(<[_]>::split_first) else {
        return Ok(());
    };
    let named = header.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1);
    let most = ballots.iter().map(Vec::len).max().unwrap_or(named);
    // A typist leaves out an empty remark, and a program would end the row in an empty cell.
    let filled = ballots.iter().filter(|row| row.last().is_some_and(|cell| !cell.is_empty())).count();
    let lacks_remarks =
        named == most + 1 && super::words::is_remarks_header(&header[most]) && 2 * filled > ballots.len();
    if named <= most || (lacks_remarks && !ballots.iter().any(|row| header.starts_with(row))) {
        return Ok(());
    }
    let message = msg!("cvr-header-too-wide", named, most);
    Err(Error::new(ErrorKind::Setting, path, message).help(msg!("hint-quote-title")))
}

/// Appends an empty cell to `header` if every row ends with a trailing delimiter that the header lacks.
pub(crate) fn pad_header(mut header: Vec<String>, rows: &[Vec<String>]) -> Vec<String> {
    let is_longer = |row: &Vec<String>| row.len() == header.len() + 1 && row[header.len()].is_empty();
    if rows.len() > 1 && rows.iter().all(is_longer) {
        header.push(String::new());
    }
    header
}

/// Whether `row` repeats `header`, as happens in concatenated files.
pub(crate) fn is_header(row: &Row, header: &[String]) -> bool {
    // Fast path: the first byte rules out nearly every row.
    let may_be =
        |first: &u8| !first.is_ascii_graphic() || header.first().is_none_or(|name| name.bytes().next() == Some(*first));
    row.cell(0).first().is_none_or(may_be)
        && header.iter().enumerate().all(|(at, name)| text(row.cell(at)).trim() == name)
}

/// Opens `bytes` as a [`Sheet`] that skips `header_rows` rows and unwraps cells such as `="17"`.
pub(crate) fn open(bytes: &Bytes, separator: u8, header_rows: usize) -> Result<Sheet<'_>, Error> {
    let shape = Shape { delimiter: separator, header_rows: header_rows as u64 };
    Ok(Sheet::open(bytes, shape)?.with_cells(Cells::FormulaText))
}

/// The beginning of a file, its other rows, and how it is opened.
pub(crate) struct ExportFile<'a> {
    pub bytes: &'a Bytes,
    pub rest: Rows<'a>,
    pub wanted: &'a OpenSettings,
}

/// Streams the ballots of a table in the format `system` to `sink`. `bytes` is its first chunk and `rest` the
/// remainder.
pub(crate) fn read(
    system: System,
    separator: u8,
    ExportFile { bytes, rest, wanted }: ExportFile,
    sink: &mut dyn BallotSink,
) -> Result<(), Error> {
    let sample = sample_rows(&bytes.content, separator);
    check_header_width(&bytes.path, &sample)?;
    let first = parse_rows(&bytes.content, separator, dominion_csv::MAX_HEADER_ROWS);
    let unknown = || Error::internal("a header is not the one it was recognised by");
    let titles = count_title_rows(&first);
    let table = &first[titles..];
    let own = || pad_header(table.first().cloned().unwrap_or_default(), table.get(1..).unwrap_or_default());
    if system == System::List {
        if let Some(columns) = mark_rows::detect_layout(&sample) {
            let whole = rest.read_all(bytes, wanted)?;
            return mark_rows::read(&columns, open(&whole, separator, 1)?.with_headers(&sample[0], 1), sink);
        }
        let list = lists::detect_layout(&sample).ok_or_else(unknown)?;
        let names = pad_header(list.names.clone(), &sample[list.above.len()..]);
        let sheet = open(bytes, separator, list.above.len())?.with_headers(&names, 1);
        return lists::read(list, sheet, rest, sink);
    }
    let (header_rows, names, columns) = match system {
        System::DominionCsv => {
            let Header { rows, names, columns } = dominion_csv::parse_header(&first).ok_or_else(unknown)?;
            (rows, names, Some(columns))
        }
        System::ClearBallot => (titles + 1, own(), clear_ballot::detect_layout(table)),
        System::Qualtrics => (titles + 1, own(), ranks::detect_layout(&sample[titles.min(sample.len())..])),
        _ => (titles + 1, own(), None),
    };
    // A row may omit the cells after the last meaningful column.
    let filled = names.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1);
    // Some programs drop trailing empty cells, so an ES&S row needs only its origin columns.
    let least = if system == System::Ess { ess::first_contest(&names).min(filled) } else { filled };
    let mark_indices: Vec<usize> =
        columns.iter().flat_map(|columns| columns.marks.iter().flatten()).map(|mark| mark.column).collect();
    let least = mark_indices.iter().map(|column| column + 1).fold(least, usize::max);
    let mut sheet = open(bytes, separator, header_rows)?.with_headers(&names, least);
    let Some(columns) = columns else { return ess::read(table, sheet, rest, sink) };
    sink.begin(&sheet, &columns.members)?;
    let status = (system == System::ClearBallot).then(|| clear_ballot::StatusColumns::from_header(&names));
    let mut cache = AnswerCache::new(mark_indices.iter().copied());
    let has_ones = || {
        let is_one =
            |row: &Vec<String>| mark_indices.iter().any(|at| row.get(*at).is_some_and(|cell| cell.starts_with('1')));
        sample.iter().skip(header_rows).any(is_one)
    };
    let redaction =
        (sink.flags().detects_redaction && system != System::Qualtrics).then(|| RedactionRule { single_x: has_ones() });
    let mut redacted = RedactedBallots::default();
    let needed: Vec<usize> = status.iter().flat_map(clear_ballot::StatusColumns::columns).collect();
    rest.read(&mut sheet, (cache.columns(), &needed), sink, |row: &Row, sink: &mut dyn BallotSink| {
        if !RowKind::in_export(row, columns.members.first().copied(), sink).admit(row, sink) {
            return Ok(false);
        }
        let unread = status.as_ref().is_some_and(|status| !status.is_readable(row));
        let mut give = |answers: &[Answer]| {
            let answers = if unread { Err(Reason::new(Code::NotAdjudicated)) } else { Ok(answers) };
            sink.ballot(&columns.contests, &Ballot::in_table(row, 1, answers))
        };
        let all = columns.contests.iter().zip(&columns.marks).enumerate();
        if let Some(ballots) = columns.members.iter().find_map(|&member| merged_ballot_count(row.cell(member))) {
            let sums: Vec<_> = all
                .filter_map(|(at, (contest, marks))| merged_ballots_answer(at, contest, marks, row, ballots))
                .collect();
            return give(&sums).map(|()| false);
        }
        let has_redaction = redacted.count(redaction, (row, 1), &mark_indices);
        let is_redacted =
            |mark: &MarkColumn| redaction.is_some_and(|redaction| redaction.is_redacted(row.cell(mark.column)));
        give(cache.answers(row, |found| {
            found.extend(all.filter_map(|(at, (contest, marks))| {
                if has_redaction && marks.iter().any(is_redacted) {
                    return Some(Answer { contest: at, marks: Ok(Marks::default()) });
                }
                read_answer(at, contest, marks, row)
            }));
        }))?;
        Ok(!has_redaction)
    })?;
    redacted.warn(sink);
    sink.end(&sheet, &columns.contests)
}

/// The layout of a table with mark columns: its origin columns, its contests, and each contest's mark columns.
#[derive(Default)]
pub(crate) struct MarkLayout {
    /// The indices of the origin columns, which say where a ballot comes from.
    pub members: Vec<usize>,
    /// The contests, in order of their first column.
    pub contests: Vec<Contest>,
    /// The mark columns of each contest, parallel to `contests`.
    pub marks: Vec<Vec<MarkColumn>>,
}

/// A column that holds the marks for one choice, or for one choice at one rank.
pub(crate) struct MarkColumn {
    pub column: usize,
    choice: usize,
    /// The rank that a mark in this column means; `None` if the cell itself holds the rank.
    rank: Option<u64>,
}

impl MarkLayout {
    /// Registers `column` as the mark column of the choice `name` at `rank`, adding `contest` and the choice if new.
    pub(crate) fn add_column(&mut self, column: usize, contest: Contest, name: &str, rank: Option<u64>) {
        let known = self.contests.iter().position(|other| other.id == contest.id);
        let at = known.unwrap_or_else(|| {
            self.contests.push(contest);
            self.marks.push(Vec::new());
            self.contests.len() - 1
        });
        let contest = &mut self.contests[at];
        contest.ranked |= rank > Some(1);
        // Several write-in lines share one name, and so one choice.
        let choice = contest.find_or_add(Choice::named(name), |known, _| known.name == name);
        self.marks[at].push(MarkColumn { column, choice, rank });
    }
}

/// For a row that merges several `ballots`, builds an error answer that lists their vote totals in one contest, as
/// these belong to no single ballot. Returns `None` if the row has no votes in the contest.
fn merged_ballots_answer(
    contest: usize,
    definition: &Contest,
    columns: &[MarkColumn],
    row: &Row,
    ballots: u64,
) -> Option<Answer> {
    let votes = columns.iter().map(|mark| (&definition.choices[mark.choice].name, text(row.cell(mark.column))));
    let votes: Vec<String> =
        votes.filter(|(_, votes)| !matches!(*votes, "" | "0")).map(|(name, votes)| format!("{name} {votes}")).collect();
    let reason = Reason { code: Code::BallotsMerged, column: None, values: vec![("ballots", Value::Number(ballots))] };
    let reason = reason.text("name", definition.name.as_str()).text("votes", votes.join(", "));
    (!votes.is_empty()).then_some(Answer { contest, marks: Err(reason) })
}

/// Reads one contest's marks from its mark `columns`; `None` if the contest is not on the ballot, which shows as all
/// cells being empty. Columns whose cells hold ranks always give an answer.
pub(crate) fn read_answer(contest: usize, definition: &Contest, columns: &[MarkColumn], row: &Row) -> Option<Answer> {
    if columns.iter().all(|mark| mark.rank.is_some() && row.cell(mark.column).is_empty()) {
        return None;
    }
    let mut marks = Marks::default();
    for &MarkColumn { column, choice, rank } in columns {
        let cell = row.cell(column);
        if matches!(cell, b"" | b"0") {
            continue;
        }
        let cell = text(cell);
        // Some exports append the mark's density: `1 (97%)`.
        let mark = if cell.len() > 1 { cell.split(" (").next().unwrap_or_default() } else { cell };
        let said = match (rank, is_marked(mark)) {
            (None, _) => ranks::parse_rank(cell),
            (Some(_), Some(false)) => Some(0),
            (Some(rank), Some(true)) => Some(rank),
            // Some exports repeat the candidate's name as the mark.
            (Some(rank), None) => (cell == definition.choices[choice].name).then_some(rank),
        };
        match said {
            Some(0) => {}
            Some(rank) => marks.votes.push(Vote { choice, rank, number: 1 }),
            None => {
                let marks = Err(Reason::at(Code::MarkUnknown, column).text("cell", cell));
                return Some(Answer { contest, marks });
            }
        }
    }
    Some(Answer { contest, marks: Ok(marks) })
}
