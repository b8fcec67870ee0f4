//! Chooses the rows of a file that are searched, so that national files cost no time.

use std::collections::BTreeSet;
use std::io::{Read, Seek, SeekFrom};

use saylau_draft::source::Head;
use saylau_draft::source::heads::{SNIFF_BYTES, rows};
use saylau_draft::source::rows::{Row, Stray};
use saylau_sheets::error::Error;
use saylau_sheets::folder::Bytes;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{self, Encoding, Wanted};

use super::Stated;

/// So many bytes at the end of a file show whether somebody has added to it by hand.
const TAIL_BYTES: usize = 4 << 10;

/// Files of about so many bytes in all are always searched whole.
const SEARCHED_BYTES: usize = 128 << 10;

/// A packed file cannot be read from its end, so only one of up to this many bytes is unpacked for its last rows.
const MAX_PACKED_BYTES: u64 = 4 << 20;

/// Looks for rows that are no ballots. A long file or one of many `files` is searched whole only if its end has any.
pub fn find_strays(head: &mut Head, files: usize, stated: Stated) {
    let (text, delimiter) = (&head.text.content, head.dialect.delimiter);
    let body = &text[head.length..];
    let find = |text: &[u8]| super::find(&head.headers, &rows_with_gaps(text, delimiter), stated);
    let at_end = |text: &[u8]| last_lines(text, delimiter).map(find).unwrap_or_default();
    head.strays = if !head.whole {
        // A label leaves out all rows that have it, and most of them were not seen.
        let found = at_end(&read_end(&head.path, &head.opening, &head.text).unwrap_or_default());
        found.into_iter().map(Stray::counted).collect()
    } else if body.len().saturating_mul(files) <= SEARCHED_BYTES || !at_end(body).is_empty() {
        find(body)
    } else {
        Vec::new()
    };
    head.is_cut_off = head.ends_early();
}

/// The strays of files that are counted together. A label that a ballot of another file has leaves nothing out.
pub(crate) fn of_files(heads: &[Head]) -> Result<BTreeSet<Stray>, Error> {
    let all: BTreeSet<&Stray> = heads.iter().flat_map(|head| &head.strays).collect();
    let mut unused: BTreeSet<_> =
        all.iter().filter(|stray| stray.is_left_out()).map(|stray| (stray.column, stray.label.clone())).collect();
    if heads.len() > 1 && !unused.is_empty() {
        for head in heads {
            for cell in head.sample()?.0.into_iter().flat_map(|row| row.into_iter().enumerate()) {
                unused.remove(&cell);
            }
        }
        // Samples have no empty rows, so the blank ballots of a single column were not seen.
        unused.remove(&(0, String::new()));
    }
    let is_unused = |stray: &Stray| unused.contains(&(stray.column, stray.label.clone()));
    Ok(all.into_iter().cloned().map(|stray| if is_unused(&stray) { stray } else { stray.counted() }).collect())
}

/// The last lines of a long file with this `start`. If they cannot be read, the count reports it.
fn read_end(path: &InputPath, wanted: &Wanted, start: &Bytes) -> Option<Vec<u8>> {
    let (length, read_as) = (path.length()?, start.read_as.clone().unwrap_or_default());
    let mut text: Box<dyn Read + Send> = if read_as.container.is_some() {
        (length <= MAX_PACKED_BYTES).then(|| path.stream(&start.path, wanted))?.ok()?.text
    } else {
        let mut file = path.open().ok()?;
        file.seek(SeekFrom::Start(length.saturating_sub(TAIL_BYTES as u64))).ok()?;
        match read_as.encoding {
            Some(name) => {
                let wanted = Wanted { encoding: Some(Encoding::from_name(&name)?), ..Wanted::default() };
                opening::of_stream(&start.path, file, &wanted).ok()?.text
            }
            None => file,
        }
    };
    let mut tail = Vec::new();
    while text.by_ref().take(SNIFF_BYTES as u64).read_to_end(&mut tail).ok()? > 0 {
        tail.drain(..tail.len().saturating_sub(TAIL_BYTES));
    }
    Some(tail)
}

/// The last lines of a text, from below any cell of several lines. `None` if they end as a program's do: the last
/// has numbers in the same cells as the first.
fn last_lines(text: &[u8], delimiter: u8) -> Option<&[u8]> {
    let tail = text[text.len().saturating_sub(TAIL_BYTES)..].trim_ascii_end();
    let tail = &tail[memchr::memchr(b'\n', tail)? + 1..];
    let is_closed = |line: &&[u8]| memchr::memchr_iter(b'"', line).count().is_multiple_of(2);
    let lines: Vec<&[u8]> = tail.rsplit(|byte| *byte == b'\n').take_while(is_closed).collect();
    let digits = |line: &[u8]| -> Vec<Option<bool>> {
        let cells = line.trim_ascii_end().split(|byte| *byte == delimiter);
        cells
            .map(|cell| {
                cell.split(|byte| *byte == b' ')
                    .find(|word| !word.is_empty())
                    .map(|word| word.iter().any(u8::is_ascii_digit))
            })
            .collect()
    };
    let last = digits(lines.first()?);
    let length: usize = lines.iter().map(|line| line.len() + 1).sum();
    (last != digits(lines.last()?) || !last.contains(&Some(true))).then(|| &tail[tail.len() + 1 - length..])
}

/// The rows of a text, with an empty one for the empty lines between two of them.
fn rows_with_gaps(text: &[u8], delimiter: u8) -> Vec<Row> {
    let (mut all, mut start) = (Vec::new(), 0);
    for (end, row) in rows(text, delimiter) {
        let ends = text[start..].iter().take_while(|byte| b"\r\n".contains(byte)).filter(|byte| **byte == b'\n');
        all.extend((ends.count() > 1 && !all.is_empty()).then(Row::new));
        all.push(row);
        start = end;
    }
    all
}
