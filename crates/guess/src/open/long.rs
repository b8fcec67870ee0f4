//! Reads a file of ballots beyond its sample.

use std::io::{Read, Seek, SeekFrom};

use saylau_draft::source::heads;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::Wanted;
use saylau_statement::compile::CsvDialect;

/// The end of a text has some hundred ballots in so many bytes.
const END_BYTES: u32 = 16 << 10;

/// The end of a longer file is not worth unpacking or decoding all of it once more.
const MAX_PACKED_BYTES: u64 = 8 << 20;

/// A file that has more rows than its sample. What cannot be read is reported by the count.
pub struct LongFile<'f> {
    pub path: &'f InputPath,
    pub dialect: &'f CsvDialect,
    pub wanted: Wanted,
}

impl LongFile<'_> {
    pub fn last_rows(&self) -> Option<Vec<Vec<String>>> {
        let opened = self.path.stream("", &self.wanted).ok()?;
        let mut text = Vec::new();
        if opened.read_as.is_none_or(|read_as| read_as.container.is_none() && read_as.encoding.is_none()) {
            let mut file = self.path.open().ok()?;
            file.seek(SeekFrom::Start(self.path.length()?.saturating_sub(END_BYTES.into()))).ok()?;
            file.read_to_end(&mut text).ok()?;
        } else if self.path.length()? <= MAX_PACKED_BYTES {
            let mut rest = opened.text;
            while rest.by_ref().take(END_BYTES.into()).read_to_end(&mut text).ok()? > 0 {
                text.drain(..text.len().saturating_sub(END_BYTES as usize));
            }
        }
        let start = memchr::memchr2(b'\n', b'\r', &text)?;
        Some(heads::rows(&text[start..], self.dialect.delimiter).map(|(_, row)| row).collect())
    }

    /// Gives `each` row below the header.
    pub fn for_each_row(&self, mut each: impl FnMut(&[String])) -> Option<()> {
        let mut text = Vec::new();
        self.path.stream("", &self.wanted).ok()?.text.read_to_end(&mut text).ok()?;
        let above = usize::try_from(self.dialect.titles).ok()? + usize::from(self.dialect.has_header);
        heads::rows(&text, self.dialect.delimiter).skip(above).for_each(|(_, row)| each(&row));
        Some(())
    }
}
