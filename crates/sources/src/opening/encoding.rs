//! Turns bytes into UTF-8 text.

use std::io::{self, BufRead, BufReader, Cursor, Read};

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1251};
use encoding_rs_io::DecodeReaderBytesBuilder;
use saylau_i18n::message::msg;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::error::{Error, ErrorKind};

/// An encoding of the Encoding Standard, or one of the code pages that it lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Encoding(&'static str);

/// The names of further code pages, with their characters from byte 128 on. Any later bytes are those of windows-1251.
const CODE_PAGES: [(&[&str], &str); 4] = [
    (
        &["kz-1048", "strk1048-2002", "rk1048"],
        "ЂЃ‚ѓ„…†‡€‰Љ‹ЊҚҺЏђ‘’“”•–—\u{fffd}™љ›њқһџ\u{a0}ҰұӘ¤Ө¦§Ё©Ғ«¬\u{ad}®Ү°±Ііөµ¶·ё№ғ»әҢңү",
    ),
    (&["pt154", "ptcp154", "cp154"], "ҖҒӮғ„…ҶҮҲүҠӢҢҚҺҸҗ‘’“”•–—ҳҷҡӣңқһҹ\u{a0}ЎўЈӨҘҰ§Ё©Ә«¬ӯ®Ҝ°ұІіҙө¶·ё№ә»јҪҫҝ"),
    (
        &["ibm850", "cp850"],
        "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
     └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}",
    ),
    (
        &["ibm852", "cp852"],
        "ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐\
     └┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u{ad}˝˛ˇ˘§÷¸°¨˙űŘř■\u{a0}",
    ),
];

impl Encoding {
    /// UTF-16 in the byte order that the text shows.
    const UTF_16: Self = Self("utf-16");

    /// Returns the encoding with this name or alias.
    pub fn from_name(name: &str) -> Option<Self> {
        let name = name.trim().to_ascii_lowercase().replace('_', "-");
        let standard =
            |name: &str| encoding_rs::Encoding::for_label_no_replacement(name.as_bytes()).map(Self::from_standard);
        match CODE_PAGES.iter().find(|(names, _)| names.contains(&name.as_str())) {
            Some((names, _)) => Some(Self(names[0])),
            None if name == Self::UTF_16.0 => Some(Self::UTF_16),
            None => standard(&name).or_else(|| standard(&name.replace('-', ""))),
        }
    }

    pub(super) fn from_standard(standard: &'static encoding_rs::Encoding) -> Self {
        Self(standard.name())
    }

    /// Returns the name that `election.toml` and the record use.
    pub fn name(self) -> String {
        self.0.to_ascii_lowercase()
    }

    /// Returns `true` for UTF-8.
    pub fn is_utf8(self) -> bool {
        self == Self::from_standard(UTF_8)
    }

    /// Detects the encoding of a text that starts with `head`.
    pub(super) fn detect(head: &[u8]) -> Self {
        if let Some((marked, _)) = encoding_rs::Encoding::for_bom(head) {
            return Self::from_standard(marked);
        } else if is_utf8(head) {
            return Self::from_standard(UTF_8);
        }
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(head, true);
        Self::from_standard(detector.guess(Some(b"kz"), Utf8Detection::Deny))
    }

    /// Checks that a text which starts with `head` can have this encoding, and resolves the byte order of UTF-16.
    pub(super) fn check(self, file: &str, head: &[u8]) -> Result<Self, Error> {
        let is_wide = |encoding: Self| [UTF_16LE, UTF_16BE].map(Self::from_standard).contains(&encoding);
        // Text with one byte for each letter is not valid UTF-8 by chance.
        let shows_utf8 = || !is_wide(self) && is_utf8(head) && multibyte(head) >= 2;
        let is_shown = self == Self::UTF_16 || encoding_rs::Encoding::for_bom(head).is_some() || shows_utf8();
        match is_shown.then(|| super::unstated::encoding(head)) {
            Some(shown) if self == Self::UTF_16 && is_wide(shown) => Ok(shown),
            Some(shown) if shown != self => {
                let (shown, asked) = (shown.name(), self.name());
                Err(Error::new(
                    ErrorKind::NotUtf8,
                    file,
                    msg!("encoding-mismatch", found = shown.as_str(), given = asked),
                )
                .help(msg!("hint-correct-encoding", encoding = shown)))
            }
            _ => Ok(self),
        }
    }

    /// Decodes `bytes` to UTF-8, replacing invalid sequences with U+FFFD.
    pub fn decode<'r>(self, bytes: impl Read + Send + 'r) -> Box<dyn Read + Send + 'r> {
        if let Some((_, upper)) = CODE_PAGES.iter().find(|(names, _)| names[0] == self.0) {
            let all: Vec<u8> = (0..=u8::MAX).collect();
            let mut characters: Vec<char> = WINDOWS_1251.decode_without_bom_handling(&all).0.chars().collect();
            characters[128..].iter_mut().zip(upper.chars()).for_each(|(old, new)| *old = new);
            return Box::new(CodePage { bytes: BufReader::new(bytes), characters, text: Cursor::default() });
        }
        let standard = encoding_rs::Encoding::for_label(self.0.as_bytes());
        Box::new(DecodeReaderBytesBuilder::new().encoding(standard).strip_bom(true).build(bytes))
    }

    /// Returns how `text`, which was decoded from windows-1251, reads in this encoding.
    pub fn reread(self, text: &str) -> String {
        io::read_to_string(self.decode(&WINDOWS_1251.encode(text).0[..])).unwrap_or_default()
    }
}

/// Returns `true` if `head` is UTF-8, except perhaps for a character that its end cuts off.
pub(super) fn is_utf8(head: &[u8]) -> bool {
    std::str::from_utf8(head).map_or_else(|error| error.error_len().is_none(), |_| true)
}

/// Counts the valid UTF-8 characters of more than one byte.
pub(super) fn multibyte(head: &[u8]) -> usize {
    head.utf8_chunks().map(|chunk| chunk.valid().chars().filter(|letter| !letter.is_ascii()).count()).sum()
}

/// Decodes one of the [`CODE_PAGES`].
struct CodePage<R> {
    bytes: BufReader<R>,
    characters: Vec<char>,
    text: Cursor<String>,
}

impl<R: Read> Read for CodePage<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.text.fill_buf()?.is_empty() {
            let bytes = self.bytes.fill_buf()?;
            self.text = Cursor::new(bytes.iter().map(|byte| self.characters[usize::from(*byte)]).collect());
            self.bytes.consume(self.bytes.buffer().len());
        }
        self.text.read(buffer)
    }
}

impl Serialize for Encoding {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.name())
    }
}

impl<'de> Deserialize<'de> for Encoding {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?;
        Self::from_name(&name).ok_or_else(|| {
            let unknown = msg!("encoding-unsupported", name);
            D::Error::custom(unknown.encode())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decode(name: &str, bytes: &[u8]) -> String {
        io::read_to_string(Encoding::from_name(name).unwrap().decode(bytes)).unwrap()
    }

    #[test]
    fn decodes_standard_encodings_and_code_pages() {
        assert_eq!(decode("utf-16le", b"\xff\xfe\x10\x04\x9b\x04"), "Ақ");
        assert_eq!(decode("cp866", b"\x8e\xe2\xa0\xad"), "Отан");
        assert_eq!(
            decode("KZ_1048", b"\xc0\x9d \xa3\xbc\xaa\xba\xbd\xbe\xa5\xb4\xa1\xa2\xaf\xbf\x8e\x9e\xb2\xb3"),
            "Ақ ӘәҒғҢңӨөҰұҮүҺһІі"
        );
        assert_eq!(decode("pt154", b"\xcd\xb1\xf0 \xaa\xba\xff"), "Нұр Әәя");
        assert_eq!(decode("cp850", b"H\x82l\x8ane\xff"), "Hélène\u{a0}");
        assert_eq!(decode("cp852", b"\x88\xfd"), "łř");
        assert_eq!(decode("utf-16le", b"a\0b"), "a\u{fffd}");
    }

    #[test]
    fn detects_mark_utf8_and_code_page() {
        let russian = "участок;голоса\n17;412\n";
        for (bytes, name) in [
            (&b"\xfe\xff\0a"[..], "utf-16be"),
            (&russian.as_bytes()[..3], "utf-8"),
            (&WINDOWS_1251.encode(russian).0, "windows-1251"),
            (b"name,votes\nH\xe9l\xe8ne G\xe9rard,4\n", "windows-1252"),
        ] {
            assert_eq!(Encoding::detect(bytes).name(), name);
        }
    }

    #[test]
    fn stated_encoding_must_match_text() {
        let check = |name, bytes| Encoding::from_name(name).unwrap().check("a.csv", bytes).ok().map(Encoding::name);
        let utf8 = "учаске,дауыс\n".as_bytes();
        assert_eq!([check("cp1251", utf8), check("utf-16", utf8), check("utf-8", b"\xff\xfea\0")], [None, None, None]);
        assert_eq!(check("cp1251", b"a,b\n").unwrap(), "windows-1251");
        assert_eq!(check("utf-16", b"\xfe\xff\0a").unwrap(), "utf-16be");
    }
}
