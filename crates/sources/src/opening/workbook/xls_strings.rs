//! Measures the shared strings of an `.xls` workbook.

use super::compound::Refusal::{self, Broken};
use super::compound::{TRUNCATED, size, u16_at, u32_at};
use super::xls::{EOF, records};
use saylau_i18n::message::msg;

const SHARED_STRINGS: u16 = 0x00FC;
const CONTINUE: u16 = 0x003C;

/// Returns each shared string's maximum UTF-8 length and its formatting runs. A run has four bytes, two of which are
/// the font.
pub(super) fn shared_texts(stream: &[u8]) -> Result<Vec<(u64, Vec<u8>)>, Refusal> {
    let mut pieces: Vec<&[u8]> = Vec::new();
    let mut within = false;
    for record in records(stream, 0) {
        let (kind, data, _) = record?;
        within = match kind {
            SHARED_STRINGS if !pieces.is_empty() => return Err(Broken(msg!("xls-two-string-tables"))),
            SHARED_STRINGS => {
                pieces.push(data.get(8..).ok_or(TRUNCATED)?);
                true
            }
            CONTINUE if within => {
                pieces.push(data);
                true
            }
            EOF => break,
            _ => false,
        };
    }
    // calamine shifts all remaining fragments each time that it consumes one.
    let length: usize = pieces.iter().map(|piece| piece.len()).sum();
    if pieces.len() > (length / 512 + 16).min(1 << 16) {
        return Err(Broken(msg!("xls-string-table-fragmented")));
    }
    let mut texts = Texts { pieces: pieces.into_iter(), rest: &[] };
    let mut lengths = Vec::new();
    while !texts.rest.is_empty() || texts.next_piece() {
        lengths.push(texts.next_string()?);
    }
    Ok(lengths)
}

/// The shared string table, which may be split into fragments at any point.
struct Texts<'s> {
    pieces: std::vec::IntoIter<&'s [u8]>,
    rest: &'s [u8],
}

impl Texts<'_> {
    fn next_piece(&mut self) -> bool {
        let next = self.pieces.next();
        self.rest = next.unwrap_or_default();
        next.is_some()
    }

    fn take(&mut self, bytes: usize) -> Result<(), Refusal> {
        self.rest = self.rest.get(bytes..).ok_or(TRUNCATED)?;
        Ok(())
    }

    /// Skips a string, and returns its maximum length and its runs.
    fn next_string(&mut self) -> Result<(u64, Vec<u8>), Refusal> {
        if self.rest.is_empty() {
            return Ok((0, Vec::new()));
        }
        let (letters, mut flags) = (u16_at(self.rest, 0)?, *self.rest.get(2).ok_or(TRUNCATED)?);
        self.take(3)?;
        let mut trailing = 0;
        if flags & 8 != 0 {
            trailing += usize::from(u16_at(self.rest, 0)?) * 4;
            self.take(2)?;
        }
        let (mut runs, runs_length) = (Vec::new(), trailing);
        if flags & 4 != 0 {
            trailing += size(u32_at(self.rest, 0)?);
            self.take(4)?;
        }
        let mut left = usize::from(letters);
        while left > 0 {
            let width = 1 + usize::from(flags & 1);
            let here = left.min(self.rest.len() / width);
            self.take(here * width)?;
            left -= here;
            if left > 0 {
                // Each fragment of a string declares its own character width.
                if !self.next_piece() {
                    return Err(TRUNCATED);
                }
                flags = *self.rest.first().ok_or(TRUNCATED)?;
                self.take(1)?;
            }
        }
        while trailing > 0 {
            if self.rest.is_empty() && !self.next_piece() {
                return Err(TRUNCATED);
            }
            let here = trailing.min(self.rest.len());
            runs.extend(self.rest[..here].iter().take(runs_length - runs.len()));
            self.take(here)?;
            trailing -= here;
        }
        Ok((3 * u64::from(letters), runs))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a stream whose string table has these fragments.
    fn table(pieces: &[&[u8]]) -> Vec<u8> {
        let mut stream = Vec::new();
        for (number, piece) in pieces.iter().enumerate() {
            let (kind, head) = if number == 0 { (SHARED_STRINGS, &[0; 8][..]) } else { (CONTINUE, &[][..]) };
            stream.extend(kind.to_le_bytes());
            stream.extend(u16::try_from(head.len() + piece.len()).unwrap().to_le_bytes());
            stream.extend([head, piece].concat());
        }
        stream
    }

    #[test]
    fn string_can_span_fragments_and_change_width() {
        // Five characters, the last three in a second fragment at two bytes each; then a string with a formatting run.
        let pieces = [&[5, 0, 0, b'a', b'b'][..], &[1, b'c', 4, b'd', 4, b'e', 4, 1, 0, 8, 1, 0, b'f', 9, 9], &[9, 9]];
        assert_eq!(
            shared_texts(&table(&pieces)).map(|texts| texts.iter().map(|(length, _)| *length).collect()),
            Ok(vec![15, 3])
        );
        assert_eq!(shared_texts(&table(&pieces[..1])), Err(TRUNCATED));
        assert_eq!(shared_texts(&table(&pieces[..2])), Err(TRUNCATED));
        assert_eq!(shared_texts(&[]), Ok(vec![]));
    }

    #[test]
    fn fragmented_or_duplicate_table_is_rejected() {
        let none: &[u8] = &[];
        assert!(matches!(shared_texts(&table(&[none; 100])), Err(Broken(_))));
        let text: &[u8] = &[1, 0, 0, b'a'];
        assert!(matches!(shared_texts(&[table(&[text]), table(&[text])].concat()), Err(Broken(_))));
    }
}
