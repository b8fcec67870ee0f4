//! Tables of ballots, a row a ballot: told by their header, and read where a choice, or a choice and its rank, has a column with marks.

use std::ops::Range;

use csv::{ByteRecord, ReaderBuilder};

use super::ballot::{Answer, Ballot, Choice, Contest, Marks, Take, Vote};
use super::blacked::{Blacked, Blacking};
use super::dominion_csv::{self, Header};
use super::export::Parts;
use super::rows::{Papers, Rows};
use super::words::{ballots_together, is_marked, is_total};
use super::{HEAD, System, clear_ballot, ess, lists, mark_rows, ranks};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::Bytes;
use saylau_sheets::opening::{MOST_TEXT, Wanted, read_whole};
use saylau_sheets::reason::Reason;
use saylau_sheets::row_rules::Cells;
use saylau_sheets::sheet::{Row, Shape, Sheet, text};
use saylau_tally::finding::Code;
use saylau_tally::message::say;
use saylau_tally::outcome::Value;

/// The separators that a table may have; the exports themselves have commas.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// The system that writes a table which begins so, and its separator.
pub(crate) fn recognise(head: &[u8]) -> Option<(System, u8)> {
    SEPARATORS.into_iter().find_map(|separator| {
        let header = rows(head, separator, dominion_csv::MOST_ROWS);
        // What separates nothing makes no table.
        if header.iter().all(|row| row.len() < 2) {
            return None;
        }
        let table = &header[titles(&header)..];
        let system = if dominion_csv::header(&header).is_some() {
            System::DominionCsv
        } else if clear_ballot::columns(table).is_some() {
            System::ClearBallot
        } else if ess::is_one(table, || rows(head, separator, usize::MAX)) {
            System::Ess
        } else {
            let first = beginning(head, separator);
            if ranks::columns(&first[titles(&header).min(first.len())..]).is_some() {
                System::Qualtrics
            } else if is_list(&first) {
                System::List
            } else {
                return None;
            }
        };
        Some((system, separator))
    })
}

/// Whether these rows begin a list of ballots that no voting system wrote.
fn is_list(rows: &[Vec<String>]) -> bool {
    mark_rows::of(rows).is_some() || lists::of(rows).is_some()
}

/// The first rows of a text by which ballots are known that no voting system wrote: the same ones, however much of it there is.
fn beginning(text: &[u8], separator: u8) -> Vec<Vec<String>> {
    let most = usize::try_from(HEAD).unwrap_or(usize::MAX);
    let end = if text.len() < most {
        text.len()
    } else {
        text[..most].iter().rposition(|byte| *byte == b'\n').unwrap_or(most)
    };
    rows(&text[..end], separator, lists::LOOKED_AT)
}

/// The header of a table with one row of it.
pub(crate) fn header(head: &[u8], separator: u8) -> Vec<String> {
    let first = rows(head, separator, dominion_csv::MOST_ROWS);
    first.get(titles(&first)).cloned().unwrap_or_default()
}

/// How many rows above the header name the election or the day: they have one filled cell at most.
fn titles(first: &[Vec<String>]) -> usize {
    first.iter().take_while(|row| row.iter().filter(|cell| !cell.is_empty()).count() < 2).count()
}

/// The first rows of a text, without the spaces around their cells.
pub(crate) fn rows(text: &[u8], separator: u8, most: usize) -> Vec<Vec<String>> {
    let text = text.strip_prefix("\u{feff}".as_bytes()).unwrap_or(text);
    let mut reader = ReaderBuilder::new().delimiter(separator).has_headers(false).flexible(true).from_reader(text);
    let cells = |row: ByteRecord| row.iter().map(|cell| plain(&String::from_utf8_lossy(cell)).to_owned()).collect();
    reader.byte_records().map_while(Result::ok).take(most).map(cells).collect()
}

/// A cell without spaces around it, and without what makes a spreadsheet take it for text: `="17"`.
fn plain(cell: &str) -> &str {
    let cell = cell.trim();
    cell.strip_prefix("=\"").and_then(|cell| cell.strip_suffix('"')).unwrap_or(cell)
}

/// How many rows the header of a table has that begins so.
fn header_rows(system: System, first: &[Vec<String>]) -> usize {
    let of_dominion = (system == System::DominionCsv).then(|| dominion_csv::header(first)).flatten();
    of_dominion.map_or_else(|| titles(first) + 1, |header| header.rows)
}

/// The tables of an archive as one, as a system writes one for each batch: their headers are the same. Nothing where they are something else.
pub(crate) fn joined(parts: &mut Parts, wanted: &Wanted) -> Result<Option<(System, u8, Vec<u8>)>, Error> {
    let mut all = Vec::new();
    let mut before: Option<(System, u8, Vec<Vec<String>>)> = None;
    let mut batches: Vec<(usize, Range<usize>)> = Vec::new();
    for part in 0..parts.len() {
        let name = parts.name(part).to_owned();
        let left = wanted.max_bytes.unwrap_or(MOST_TEXT).saturating_sub(u64::try_from(all.len()).unwrap_or(u64::MAX));
        let left = Wanted { max_bytes: Some(left), ..Wanted::default() };
        let text = parts.parse(part, |reader, _| Ok(read_whole(&name, reader, &left)?))?;
        let head = &text[..usize::try_from(HEAD).unwrap_or(usize::MAX).min(text.len())];
        if clear_ballot::lists_names(&String::from_utf8_lossy(head)) {
            continue;
        }
        let Some((system, separator)) = recognise(head) else { return Ok(None) };
        let mut header = rows(&text, separator, dominion_csv::MOST_ROWS);
        header.truncate(header_rows(system, &header));
        let ballots = &text[behind(&text, separator, header.len())..];
        let table = (system, separator, header);
        if before.is_none() {
            all.extend_from_slice(&text[..text.len() - ballots.len()]);
        } else if before.as_ref() != Some(&table) {
            return Ok(None);
        }
        let same = |batch: &&(usize, Range<usize>)| !ballots.is_empty() && all[batch.1.clone()] == *ballots;
        if let Some((other, _)) = batches.iter().find(same) {
            return Err(Error::held_twice(name, parts.name(*other)));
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

/// Where the text goes on behind so many rows.
fn behind(text: &[u8], separator: u8, header_rows: usize) -> usize {
    let mut reader = ReaderBuilder::new().delimiter(separator).has_headers(false).flexible(true).from_reader(text);
    let rows = reader.byte_records().map_while(Result::ok);
    let next = rows.skip(header_rows).find_map(|row| row.position().map(csv::Position::byte));
    next.and_then(|next| usize::try_from(next).ok()).unwrap_or(text.len())
}

/// Refuses a header with more titles than any ballot has cells: one that has a comma in it was taken apart, and all behind it would be of another contest.
fn every_title_is_whole(path: &str, rows: &[Vec<String>]) -> Result<(), Error> {
    let Some((header, ballots)) = rows.get(titles(rows)..).and_then(<[_]>::split_first) else { return Ok(()) };
    let named = header.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1);
    let most = ballots.iter().map(Vec::len).max().unwrap_or(named);
    if named <= most {
        return Ok(());
    }
    let message = say!("the header has {named} {named|cell|cells}, and no row has more than {most}");
    Err(Error::new(ErrorKind::Setting, path, message)
        .help(say!("a title with a comma in it belongs in quotes: \"Levy, 2 mills\"")))
}

/// The header with one more cell, where every row ends with a separator and it doesn't.
pub(crate) fn widened(mut header: Vec<String>, rows: &[Vec<String>]) -> Vec<String> {
    let is_longer = |row: &Vec<String>| row.len() == header.len() + 1 && row[header.len()].is_empty();
    if rows.len() > 1 && rows.iter().all(is_longer) {
        header.push(String::new());
    }
    header
}

/// Whether a row is the header again, as it is where files were put behind each other.
pub(crate) fn is_header(row: &Row, header: &[String]) -> bool {
    // Nearly every row shows by its first byte that it is none.
    let may_be =
        |first: &u8| !first.is_ascii_graphic() || header.first().is_none_or(|name| name.bytes().next() == Some(*first));
    row.cell(0).first().is_none_or(may_be)
        && header.iter().enumerate().all(|(at, name)| text(row.cell(at)).trim() == name)
}

/// The beginning of a table as a sheet.
pub(crate) fn open(bytes: &Bytes, separator: u8, header_rows: usize) -> Result<Sheet<'_>, Error> {
    let shape = Shape { delimiter: separator, header_rows: u64::try_from(header_rows).unwrap_or(u64::MAX) };
    Ok(Sheet::open(bytes, shape)?.with_cells(Cells::FormulaText))
}

/// Reads every row of a table that begins with these `bytes`.
pub(crate) fn read(
    system: System,
    separator: u8,
    bytes: &Bytes,
    rest: Rows,
    wanted: &Wanted,
    take: &mut dyn Take,
) -> Result<(), Error> {
    every_title_is_whole(&bytes.path, &beginning(&bytes.content, separator))?;
    let first = rows(&bytes.content, separator, dominion_csv::MOST_ROWS);
    let unknown = || Error::internal("a header is not the one it was recognised by");
    let titles = titles(&first);
    let table = &first[titles..];
    let own = || widened(table.first().cloned().unwrap_or_default(), table.get(1..).unwrap_or_default());
    if system == System::List {
        let first = beginning(&bytes.content, separator);
        if let Some(columns) = mark_rows::of(&first) {
            let whole = rest.whole(bytes, wanted)?;
            let sheet = open(&whole, separator, 1)?.with_headers(&first[0], 1);
            return mark_rows::read(&columns, sheet.clone(), sheet, take);
        }
        let list = lists::of(&first).ok_or_else(unknown)?;
        let names = widened(list.names.clone(), &first[list.header_rows..]);
        let sheet = open(bytes, separator, list.header_rows)?.with_headers(&names, 1);
        return lists::read(list, sheet, rest, take);
    }
    let (header_rows, names, columns) = match system {
        System::DominionCsv => {
            let Header { rows, names, columns } = dominion_csv::header(&first).ok_or_else(unknown)?;
            (rows, names, Some(columns))
        }
        System::ClearBallot => (titles + 1, own(), clear_ballot::columns(table)),
        System::Qualtrics => {
            let first = beginning(&bytes.content, separator);
            (titles + 1, own(), ranks::columns(&first[titles.min(first.len())..]))
        }
        _ => (titles + 1, own(), None),
    };
    // Cells behind the last column that means anything may be missing.
    let filled = names.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1);
    // Some programs leave out the empty cells at the end of a row; then it has those of the ballot itself.
    let least = if system == System::Ess { ess::first_contest(&names).min(filled) } else { filled };
    let marked = columns.iter().flat_map(|columns| columns.marks.iter().flatten()).map(|mark| mark.column + 1).max();
    let least = marked.unwrap_or(0).max(least);
    let mut sheet = open(bytes, separator, header_rows)?.with_headers(&names, least);
    let Some(columns) = columns else { return ess::read(table, sheet, rest, take) };
    take.begin(&sheet, &columns.members)?;
    let status = (system == System::ClearBallot).then(|| clear_ballot::Status::of(&names));
    let of_marks: Vec<usize> = columns.marks.iter().flatten().map(|mark| mark.column).collect();
    let mut papers = Papers::new(of_marks.iter().copied());
    let has_ones = || {
        let is_one =
            |row: &Vec<String>| of_marks.iter().any(|at| row.get(*at).is_some_and(|cell| cell.starts_with('1')));
        beginning(&bytes.content, separator).iter().skip(header_rows).any(is_one)
    };
    let blacking = (take.is_revised() && system != System::Qualtrics).then(|| Blacking { by_one_cross: has_ones() });
    let mut blacked = Blacked::default();
    let needed: Vec<usize> = status.iter().flat_map(clear_ballot::Status::columns).collect();
    rest.read(&mut sheet, (papers.columns(), &needed), take, |row: &Row, take: &mut dyn Take| {
        if columns.members.first().is_some_and(|&number| is_total(row.cell(number))) {
            return Ok(false);
        }
        let unread = status.as_ref().is_some_and(|status| !status.is_read(row));
        let mut give = |answers: &[Answer]| {
            let answers = if unread { Err(Reason::new(Code::NotAdjudicated)) } else { Ok(answers) };
            take.ballot(&columns.contests, &Ballot { file: 0, row, column: None, times: 1, answers })
        };
        let all = columns.contests.iter().zip(&columns.marks).enumerate();
        if let Some(ballots) = columns.members.iter().find_map(|&member| ballots_together(row.cell(member))) {
            let sums: Vec<_> = all.filter_map(|(at, (contest, marks))| sum(at, contest, marks, row, ballots)).collect();
            return give(&sums).map(|()| false);
        }
        let is_blacked = blacked.count(blacking, (row, 1), &of_marks);
        let hides = |mark: &MarkColumn| blacking.is_some_and(|blacking| blacking.hides(row.cell(mark.column)));
        give(papers.answers(row, |found| {
            found.extend(all.filter_map(|(at, (contest, marks))| {
                if is_blacked && marks.iter().any(hides) {
                    return Some(Answer { contest: at, marks: Ok(Marks::default()) });
                }
                answer(at, contest, marks, row)
            }));
        }))?;
        Ok(!is_blacked)
    })?;
    blacked.tell(take);
    take.end(&sheet, &columns.contests)
}

/// What the columns of a table are for.
#[derive(Default)]
pub(crate) struct Columns {
    /// Those that say where a ballot comes from.
    pub members: Vec<usize>,
    /// The contests.
    pub contests: Vec<Contest>,
    /// For each contest its columns.
    pub marks: Vec<Vec<MarkColumn>>,
}

/// The column of a choice, or of one rank of it.
pub(crate) struct MarkColumn {
    pub column: usize,
    choice: usize,
    /// Absent where the cell says it.
    rank: Option<u64>,
}

impl Columns {
    /// Enters the column of a choice. `contest` has what the header says of its contest.
    pub(crate) fn enter(&mut self, column: usize, contest: Contest, name: &str, rank: Option<u64>) {
        let known = self.contests.iter().position(|other| other.id == contest.id);
        let at = known.unwrap_or_else(|| {
            self.contests.push(contest);
            self.marks.push(Vec::new());
            self.contests.len() - 1
        });
        let contest = &mut self.contests[at];
        contest.ranked |= rank > Some(1);
        // Several lines for names written in are called the same.
        let choice = contest.choices.iter().position(|choice| choice.name == name).unwrap_or_else(|| {
            contest.choices.push(Choice::named(name));
            contest.choices.len() - 1
        });
        self.marks[at].push(MarkColumn { column, choice, rank });
    }
}

/// What several ballots say together in a contest, which is no answer of any of them; nothing where it is not on them.
fn sum(contest: usize, of: &Contest, columns: &[MarkColumn], row: &Row, ballots: u64) -> Option<Answer> {
    let votes = columns.iter().map(|mark| (&of.choices[mark.choice].name, text(row.cell(mark.column))));
    let votes: Vec<String> =
        votes.filter(|(_, votes)| !matches!(*votes, "" | "0")).map(|(name, votes)| format!("{name} {votes}")).collect();
    let reason = Reason { code: Code::BallotsMerged, column: None, values: vec![("ballots", Value::Number(ballots))] };
    let reason = reason.text("name", of.name.as_str()).text("votes", votes.join(", "));
    (!votes.is_empty()).then_some(Answer { contest, marks: Err(reason) })
}

/// The marks in a contest; nothing where it is not on the ballot, for then all of its cells are empty.
pub(crate) fn answer(contest: usize, of: &Contest, columns: &[MarkColumn], row: &Row) -> Option<Answer> {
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
        // Some exports have the darkness of the mark behind it: `1 (97%)`.
        let mark = if cell.len() > 1 { cell.split(" (").next().unwrap_or_default() } else { cell };
        let said = match (rank, is_marked(mark)) {
            (None, _) => ranks::rank(cell),
            (Some(_), Some(false)) => Some(0),
            (Some(rank), Some(true)) => Some(rank),
            // Some write the name once more.
            (Some(rank), None) => (cell == of.choices[choice].name).then_some(rank),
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
