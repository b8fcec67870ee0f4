//! Text in another encoding as UTF-8.
//!
//! A byte that stands for no letter is an error with its line and column: a letter made up in its place could be a name.

use std::io::{self, Read};

use super::encoding::{Encoding, Table};
use super::failure::{Failure, fail};
use crate::error::{ErrorKind, Spot};
use crate::sheet::BYTE_ORDER_MARK;
use saylau_tally::message::{Message, say};

/// How many bytes are decoded at a time.
const BLOCK: usize = 1 << 16;

/// How much of a line is kept to show the place of a mistake.
const LINE: usize = 1 << 16;

/// Reads text and gives it as UTF-8.
pub(super) struct Transcoder<R> {
    source: R,
    encoding: Encoding,
    decoder: Option<encoding_rs::Decoder>,
    /// Bytes of a letter that has not come as a whole.
    rest: Vec<u8>,
    text: Vec<u8>,
    given: usize,
    ended: bool,
    /// What is wrong behind the text that was decoded before it.
    failure: Option<Failure>,
    line: usize,
    /// The start of the line that was not ended in the texts given before.
    line_start: Vec<u8>,
    first: bool,
}

impl<R: Read> Transcoder<R> {
    /// Decodes `source`.
    pub(super) fn new(source: R, encoding: Encoding) -> Self {
        Self {
            source,
            encoding,
            decoder: encoding.decoder(),
            rest: Vec::new(),
            text: Vec::new(),
            given: 0,
            ended: false,
            failure: None,
            line: 1,
            line_start: Vec::new(),
            first: true,
        }
    }

    /// Decodes the next bytes into `text`.
    fn refill(&mut self) -> io::Result<()> {
        self.remember_line();
        self.text.clear();
        self.given = 0;
        let mut bytes = std::mem::take(&mut self.rest);
        let before = bytes.len();
        bytes.resize(before + BLOCK, 0);
        let read = loop {
            match self.source.read(&mut bytes[before..]) {
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                read => break read?,
            }
        };
        bytes.truncate(before + read);
        self.ended = read == 0;
        let wrong = match (&mut self.decoder, self.encoding.table()) {
            (Some(decoder), _) => by_the_standard(&bytes, decoder, self.ended, &mut self.text),
            (None, Some(table)) => one_byte_a_letter(&bytes, table, &mut self.text),
            (None, None) => self.two_bytes_a_letter(&bytes),
        };
        if self.first && !self.text.is_empty() {
            self.first = false;
            if self.text.starts_with(BYTE_ORDER_MARK) {
                self.text.drain(..BYTE_ORDER_MARK.len());
            }
        }
        if let Some(wrong) = wrong {
            self.failure = Some(self.failure(&wrong));
        }
        Ok(())
    }

    /// Decodes pairs of bytes; what is wrong, where something is.
    fn two_bytes_a_letter(&mut self, bytes: &[u8]) -> Option<Message> {
        let (pairs, odd) = bytes.as_chunks::<2>();
        let mut units: Vec<u16> = pairs.iter().map(|pair| u16::from_le_bytes(*pair)).collect();
        if self.encoding == Encoding::Utf16Be {
            for unit in &mut units {
                *unit = unit.swap_bytes();
            }
        }
        // The first half of a letter of four bytes waits for the second.
        units.pop_if(|last| !self.ended && (0xd800..0xdc00).contains(last));
        let (valid, wrong) = units.split_at(encoding_rs::mem::utf16_valid_up_to(&units));
        self.text.resize(3 * valid.len(), 0);
        let length = encoding_rs::mem::convert_utf16_to_utf8(valid, &mut self.text);
        self.text.truncate(length);
        if let Some(half) = wrong.first() {
            return Some(say!("{} is half of a character", format_args!("{half:04x}")));
        }
        if self.ended && !odd.is_empty() {
            return Some(say!("the text ends in the middle of a character"));
        }
        self.rest.extend_from_slice(&bytes[units.len() * 2..]);
        None
    }

    /// Keeps the start of the line that the next text goes on with.
    fn remember_line(&mut self) {
        self.line += memchr::memchr_iter(b'\n', &self.text).count();
        match memchr::memrchr(b'\n', &self.text) {
            Some(end) => self.text[end + 1..].clone_into(&mut self.line_start),
            None if self.line_start.len() < LINE => self.line_start.extend_from_slice(&self.text),
            None => {}
        }
    }

    /// The failure at the end of what was decoded.
    fn failure(&self, wrong: &Message) -> Failure {
        let line = self.line + memchr::memchr_iter(b'\n', &self.text).count();
        let text = match memchr::memrchr(b'\n', &self.text) {
            Some(end) => self.text[end + 1..].to_vec(),
            None => [&self.line_start[..], &self.text].concat(),
        };
        let text = String::from_utf8_lossy(&text).into_owned();
        let span = text.len()..text.len();
        let name = self.encoding.name();
        Failure::new(ErrorKind::NotUtf8, say!("this is not {name} text: {wrong}"))
            .at(Spot { line, text, span, cell: None })
            .help(say!("the file was read as {name}; if it is not, name its encoding with --encoding, or as `encoding = \"…\"` in its source"))
    }
}

/// Decodes bytes as the Encoding Standard does; what is wrong, where something is.
fn by_the_standard(
    bytes: &[u8],
    decoder: &mut encoding_rs::Decoder,
    last: bool,
    text: &mut Vec<u8>,
) -> Option<Message> {
    let enough = decoder.max_utf8_buffer_length_without_replacement(bytes.len()).unwrap_or(bytes.len() * 4 + 16);
    text.resize(enough, 0);
    let (result, read, written) = decoder.decode_to_utf8_without_replacement(bytes, text, last);
    text.truncate(written);
    // The standard has a control character for a byte without a letter.
    if let Some(at) = memchr::memchr_iter(0xc2, text).find(|at| text.get(at + 1).is_some_and(|next| *next < 0xa0)) {
        text.truncate(at);
        return Some(say!("one byte is no character"));
    }
    match result {
        encoding_rs::DecoderResult::Malformed(..) => {
            let wrong = bytes.get(read.saturating_sub(1)).copied().unwrap_or_default();
            Some(say!("the byte {} is no character", format_args!("{wrong:02x}")))
        }
        _ => None,
    }
}

/// Decodes bytes of which each is a letter; what is wrong, where something is.
fn one_byte_a_letter(bytes: &[u8], table: &Table, text: &mut Vec<u8>) -> Option<Message> {
    // Each letter is written with four bytes and the next over what is too much, so that nothing depends on how long it is.
    let mut letters = [([0; 4], 0); 256];
    for ((written, length), letter) in
        letters.iter_mut().zip((0..128_u8).map(|byte| Some(char::from(byte))).chain(*table))
    {
        *length = letter.map_or(0, |letter| letter.encode_utf8(written).len());
    }
    text.resize(4 * bytes.len(), 0);
    let (mut end, mut wrong) = (0, None);
    for &byte in bytes {
        let (written, length) = &letters[usize::from(byte)];
        if *length == 0 {
            wrong = Some(say!("the byte {} is no character", format_args!("{byte:02x}")));
            break;
        }
        text[end..][..4].copy_from_slice(written);
        end += length;
    }
    text.truncate(end);
    wrong
}

impl<R: Read> Read for Transcoder<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.given == self.text.len() && !buffer.is_empty() {
            if let Some(failure) = self.failure.take() {
                self.ended = true;
                return Err(fail(failure));
            }
            if self.ended {
                return Ok(0);
            }
            self.refill()?;
        }
        let waiting = &self.text[self.given..];
        let taken = waiting.len().min(buffer.len());
        buffer[..taken].copy_from_slice(&waiting[..taken]);
        self.given += taken;
        Ok(taken)
    }
}

#[cfg(test)]
mod tests {
    use super::super::explain;
    use super::*;

    /// Gives one byte at a time.
    struct Slowly<'a>(&'a [u8]);

    impl Read for Slowly<'_> {
        fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
            let taken = self.0.len().min(buffer.len()).min(1);
            buffer[..taken].copy_from_slice(&self.0[..taken]);
            self.0 = &self.0[taken..];
            Ok(taken)
        }
    }

    fn decode(bytes: &[u8], encoding: Encoding) -> Result<String, String> {
        let mut texts = Vec::new();
        let sources: [Box<dyn Read>; 2] = [Box::new(bytes), Box::new(Slowly(bytes))];
        for source in sources {
            let mut text = String::new();
            let read = Transcoder::new(source, encoding).read_to_string(&mut text);
            texts.push(read.map(|_| text).map_err(|error| explain("a.csv", error).to_string()));
        }
        assert_eq!(texts[0], texts[1], "how the bytes come does not matter");
        texts.remove(0)
    }

    #[test]
    fn letters_are_the_same_in_every_encoding() {
        let text = "учаске,дауыс\r\n«Ақ» №17 😀,4\n";
        let pairs = |order: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(order).collect::<Vec<u8>>();
        assert_eq!(decode(&pairs(u16::to_le_bytes), Encoding::Utf16Le).unwrap(), text);
        assert_eq!(decode(&pairs(u16::to_be_bytes), Encoding::Utf16Be).unwrap(), text);
        let russian = "участок,голоса\n«Отан» № 17,4\n";
        let (windows, _, _) = encoding_rs::WINDOWS_1251.encode(russian);
        assert_eq!(decode(&windows, Encoding::Windows1251).unwrap(), russian);
        assert_eq!(decode(&encoding_rs::KOI8_R.encode("Отан").0, Encoding::Koi8R).unwrap(), "Отан");
        assert_eq!(decode(b"\x8e\xe2\xa0\xad", Encoding::Ibm866).unwrap(), "Отан");
        assert_eq!(decode(b"\xc0\x9d \xc6\xee\xeb", Encoding::Kz1048).unwrap(), "Ақ Жол");
    }

    #[test]
    fn a_mark_at_the_start_is_no_part_of_the_text() {
        assert_eq!(decode(b"\xff\xfea\0", Encoding::Utf16Le).unwrap(), "a");
        assert_eq!(decode(b"", Encoding::Utf16Le).unwrap(), "");
    }

    #[test]
    fn a_byte_without_a_letter_is_an_error_with_its_line_and_column() {
        let wrong = decode(b"a,b\n\xc0\xc1,\x98\n", Encoding::Windows1251).unwrap_err();
        assert_eq!(wrong, "a.csv:2:4: this is not windows-1251 text: the byte 98 is no character");
        let wrong = decode(b"a\0\n\0b\0\0\xdcc\0", Encoding::Utf16Le).unwrap_err();
        assert_eq!(wrong, "a.csv:2:2: this is not utf-16le text: dc00 is half of a character");
        let wrong = decode(b"a\0b", Encoding::Utf16Le).unwrap_err();
        assert_eq!(wrong, "a.csv:1:2: this is not utf-16le text: the text ends in the middle of a character");
        let wrong = decode(b"a\0\x00\xd8", Encoding::Utf16Le).unwrap_err();
        assert_eq!(wrong, "a.csv:1:2: this is not utf-16le text: d800 is half of a character");
    }
}
