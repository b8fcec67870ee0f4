//! Which bytes stand for which letters: the encodings that are read, and how a text shows its own.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use saylau_tally::message::say;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::error::{Error, ErrorKind};

/// The mark that some programs put before UTF-8 text.
pub(super) const MARK: &[u8] = b"\xef\xbb\xbf";

/// How the letters of a text are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Encoding {
    /// One to four bytes a letter.
    Utf8,
    /// Two bytes a letter; which of them comes first is said by the mark at the start of the text.
    Utf16,
    /// Two bytes a letter, the lower one first.
    Utf16Le,
    /// Two bytes a letter, the higher one first.
    Utf16Be,
    /// One byte a letter, as programs for Windows write Russian.
    Windows1251,
    /// The Kazakh standard: windows-1251 with Kazakh letters in the places of others.
    Kz1048,
    /// One byte a letter, as programs for DOS wrote Russian.
    Ibm866,
    /// One byte a letter, as programs for Unix wrote Russian.
    Koi8R,
    /// Any other of the Encoding Standard, by its name there, or `ibm850`, `ibm852` or `pt154`.
    Standard(&'static str),
}

impl Encoding {
    /// The encoding of a name, in any of the spellings the Encoding Standard has, and `latin-1`, which it lacks.
    pub fn from_name(name: &str) -> Option<Self> {
        let plain = name.trim().to_ascii_lowercase().replace('_', "-");
        match plain.as_str() {
            "utf-16" => return Some(Self::Utf16),
            "kz-1048" | "strk1048-2002" | "rk1048" => return Some(Self::Kz1048),
            "pt154" | "ptcp154" | "cp154" => return Some(PT154),
            "ibm850" | "cp850" => return Some(Self::Standard(DOS[0])),
            "ibm852" | "cp852" => return Some(Self::Standard(DOS[1])),
            _ => {}
        }
        let by = |name: &str| encoding_rs::Encoding::for_label_no_replacement(name.as_bytes());
        let standard = by(&plain).or_else(|| by(&plain.replace('-', "")))?;
        let known = [Self::Utf8, Self::Utf16Le, Self::Utf16Be, Self::Windows1251, Self::Ibm866, Self::Koi8R];
        let same = known.into_iter().find(|known| known.name().eq_ignore_ascii_case(standard.name()));
        Some(same.unwrap_or(Self::Standard(standard.name())))
    }

    /// What decodes it, where it is not known here by a table of its letters.
    pub(super) fn decoder(self) -> Option<encoding_rs::Decoder> {
        let Self::Standard(name) = self else { return None };
        Some(encoding_rs::Encoding::for_label(name.as_bytes())?.new_decoder_without_bom_handling())
    }
}

impl Serialize for Encoding {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.name().to_ascii_lowercase())
    }
}

impl<'de> Deserialize<'de> for Encoding {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?;
        Self::from_name(&name).ok_or_else(|| {
            let unknown =
                say!("the encoding `{name}` is not known; write utf-8, windows-1251, kz-1048 or windows-1252");
            D::Error::custom(unknown.sealed())
        })
    }
}

/// The characters of the bytes from 128 to 255; absent where the byte stands for none.
pub(super) type Table = [Option<char>; 128];

/// Where KZ-1048 has another letter than windows-1251.
const KAZAKH: [(u8, char); 16] = [
    (0x8d, 'Қ'),
    (0x8e, 'Һ'),
    (0x9d, 'қ'),
    (0x9e, 'һ'),
    (0xa1, 'Ұ'),
    (0xa2, 'ұ'),
    (0xa3, 'Ә'),
    (0xa5, 'Ө'),
    (0xaa, 'Ғ'),
    (0xaf, 'Ү'),
    (0xb4, 'ө'),
    (0xba, 'ғ'),
    (0xbc, 'ә'),
    (0xbd, 'Ң'),
    (0xbe, 'ң'),
    (0xbf, 'ү'),
];

fn table(encoding: &'static encoding_rs::Encoding, changes: &[(u8, char)]) -> Table {
    let mut table = [None; 128];
    for (byte, place) in (128_u8..=255).zip(&mut table) {
        let bytes = [byte];
        let (text, _) = encoding.decode_without_bom_handling(&bytes);
        let letter = changes.iter().find(|(other, _)| *other == byte).map(|(_, letter)| *letter);
        // A byte without a letter of its own is decoded as the control character of its number.
        *place = letter.or_else(|| text.chars().next()).filter(|letter| !('\u{80}'..='\u{9f}').contains(letter));
    }
    table
}

static WINDOWS_1251: LazyLock<Table> = LazyLock::new(|| table(encoding_rs::WINDOWS_1251, &[]));
static KZ_1048: LazyLock<Table> = LazyLock::new(|| table(encoding_rs::WINDOWS_1251, &KAZAKH));
static IBM866: LazyLock<Table> = LazyLock::new(|| table(encoding_rs::IBM866, &[]));
static KOI8_R: LazyLock<Table> = LazyLock::new(|| table(encoding_rs::KOI8_R, &[]));

/// The other encoding that Kazakh was written in, which the Encoding Standard lacks. From А on it is windows-1251.
const PT154: Encoding = Encoding::Standard("pt154");

static PT154_LETTERS: LazyLock<Table> = LazyLock::new(|| {
    let letters = "ҖҒӮғ„…ҶҮҲүҠӢҢҚҺҸҗ‘’“”•–—ҳҷҡӣңқһҹ\u{a0}ЎўЈӨҘҰ§Ё©Ә«¬ӯ®Ҝ°ұІіҙө¶·ё№ә»јҪҫҝ";
    table(encoding_rs::WINDOWS_1251, &(0x80..).zip(letters.chars()).collect::<Vec<_>>())
});

/// The code pages of DOS for western and for central Europe, which the Encoding Standard lacks.
const DOS: [&str; 2] = ["ibm850", "ibm852"];

static DOS_LETTERS: LazyLock<[Table; 2]> = LazyLock::new(|| {
    let letters = [
        "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
     └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}",
        "ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐\
     └┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u{ad}˝˛ˇ˘§÷¸°¨˙űŘř■\u{a0}",
    ];
    letters.map(|letters| {
        let mut letters = letters.chars();
        std::array::from_fn(|_| letters.next())
    })
});

impl Encoding {
    /// Its name, as `election.toml` and the record have it.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Utf8 => "utf-8",
            Self::Utf16 => "utf-16",
            Self::Utf16Le => "utf-16le",
            Self::Utf16Be => "utf-16be",
            Self::Windows1251 => "windows-1251",
            Self::Kz1048 => "kz-1048",
            Self::Ibm866 => "ibm866",
            Self::Koi8R => "koi8-r",
            Self::Standard(name) => name,
        }
    }

    fn is_unicode(self) -> bool {
        matches!(self, Self::Utf8 | Self::Utf16 | Self::Utf16Le | Self::Utf16Be)
    }

    /// Its letters, where each is one byte.
    pub(super) fn table(self) -> Option<&'static Table> {
        match self {
            Self::Windows1251 => Some(&WINDOWS_1251),
            Self::Kz1048 => Some(&KZ_1048),
            Self::Ibm866 => Some(&IBM866),
            Self::Koi8R => Some(&KOI8_R),
            PT154 => Some(&PT154_LETTERS),
            Self::Standard(name) => DOS.iter().position(|other| *other == name).map(|at| &DOS_LETTERS[at]),
            Self::Utf8 | Self::Utf16 | Self::Utf16Le | Self::Utf16Be => None,
        }
    }

    /// The encoding to use where this one was asked for, or an error where the text says that it is another.
    pub(super) fn check(self, name: &str, head: &[u8]) -> Result<Self, Error> {
        let marked = marked(head);
        let shown = match (self, marked) {
            (Self::Utf16, Some(marked @ (Self::Utf16Le | Self::Utf16Be))) => return Ok(marked),
            (Self::Utf16, None) => {
                let found = detect(head);
                if matches!(found, Self::Utf16Le | Self::Utf16Be) {
                    return Ok(found);
                }
                found
            }
            (asked, Some(marked)) if asked != marked => marked,
            // Cyrillic text in one byte a letter is not valid UTF-8 by chance.
            (asked, None) if !asked.is_unicode() && multibyte(head) >= 2 && is_utf8(head) => Self::Utf8,
            (asked, _) => return Ok(asked),
        };
        let message = say!("the file is {} text, not {}", shown.name(), self.name());
        Err(Error::new(ErrorKind::NotUtf8, name, message)
            .help(say!("correct the encoding that you named, or name none, and the file is read as {}", shown.name())))
    }
}

/// The encoding that the mark at the start of a text tells.
fn marked(head: &[u8]) -> Option<Encoding> {
    match head {
        [0xef, 0xbb, 0xbf, ..] => Some(Encoding::Utf8),
        [0xff, 0xfe, ..] => Some(Encoding::Utf16Le),
        [0xfe, 0xff, ..] => Some(Encoding::Utf16Be),
        _ => None,
    }
}

/// The encoding that a text shows: by its mark; UTF-8 where it is that; two bytes a letter where zeros stand between the
/// letters; windows-1251 where what is not ASCII is nearly all Cyrillic letters in it. Anything else is taken for UTF-8, and its
/// rows say what is wrong with them.
pub(super) fn detect(head: &[u8]) -> Encoding {
    if let Some(marked) = marked(head) {
        return marked;
    }
    if let Some(wide) = two_bytes_a_letter(head) {
        return wide;
    }
    if is_utf8(head) || multibyte(head) > 0 || !is_cyrillic(head) {
        return Encoding::Utf8;
    }
    Encoding::Windows1251
}

/// Kazakh letters that are none of Russian or Ukrainian in windows-1251: those of KZ-1048, those of PT154, and those of both.
const KAZAKH_ALONE: [&[u8]; 3] =
    [&[0xa3, 0xbc, 0xbd, 0xbe], &[0x81, 0x83, 0x87, 0x89, 0x8c, 0x9c, 0xa4, 0xa6, 0xb1, 0xb5], &[0x8d, 0x9d]];

/// Some of these are Serbian there, which has none of the following.
const NOT_SERBIAN: [u8; 6] = [0x8d, 0xb3, 0xe9, 0xfb, 0xfc, 0xff];

/// The Kazakh encoding of a text of Russian letters, beside which stand some that only Kazakh has.
fn kazakh(head: &[u8]) -> Option<Encoding> {
    let in_words = |letters: &[u8]| {
        let is_one = |letter: u8, beside: u8| letters.contains(&letter) && beside >= 0xc0;
        head.windows(2).filter(|pair| is_one(pair[0], pair[1]) || is_one(pair[1], pair[0])).count()
    };
    let [standard, older, both] = KAZAKH_ALONE.map(in_words);
    let is_kazakh = |byte: &u8| KAZAKH.iter().any(|(own, _)| own == byte) || KAZAKH_ALONE[1].contains(byte);
    let as_russian: Vec<u8> = head.iter().map(|byte| if is_kazakh(byte) { 0xc0 } else { *byte }).collect();
    (standard + older + both > 0 && is_cyrillic(&as_russian) && head.iter().any(|byte| NOT_SERBIAN.contains(byte)))
        .then_some(if older > standard { PT154 } else { Encoding::Kz1048 })
}

/// Another encoding of a text that has nearly nothing but the letters of windows-1251: a Kazakh one, or one that shows itself by capitals within words.
pub(super) fn instead_of_cyrillic(head: &[u8]) -> Option<Encoding> {
    let words = || head.split(|byte| *byte < 0xc0).filter(|word| word.len() > 2);
    let is_mixed = |word: &&[u8]| word.iter().any(|byte| *byte >= 0xe0) && word[1..].iter().any(|byte| *byte < 0xe0);
    // Where Greek has its accented ά, έ, ή and ί, Russian has the capitals Ь, Э, Ю and Я. Greek has no letter where Russian has Т.
    let has_accents = |word: &[u8]| word[1..].iter().all(|byte| *byte >= 0xdc);
    let (all, mixed) = (words().count(), words().filter(is_mixed).count());
    if 5 * mixed > all && words().filter(is_mixed).all(has_accents) && !head.contains(&0xd2) {
        return Encoding::from_name("windows-1253");
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(head, true);
    let seems = detector.guess(None, Utf8Detection::Deny);
    // Names in capitals have no accents, and only many of them show their language.
    let is_greek =
        [encoding_rs::WINDOWS_1253, encoding_rs::ISO_8859_7].contains(&seems) && all > 20 && !head.contains(&0xd2);
    if is_greek {
        return Encoding::from_name(seems.name());
    }
    // Ballots repeat a few words in lower case, which would drown the capital of their header.
    let has_mixed = || {
        let distinct: BTreeSet<&[u8]> = words().collect();
        5 * mixed > all || 5 * distinct.iter().copied().filter(is_mixed).count() > distinct.len()
    };
    if seems == encoding_rs::KOI8_U && has_mixed() { Some(Encoding::Koi8R) } else { kazakh(head) }
}

/// How many letters beyond ASCII make a text one that somebody wrote in another encoding; fewer may be broken.
const WRITTEN: usize = 3;

/// The encoding that a text which is none of the above seems to have. It is a guess by how often letters follow each other, so a person is
/// asked. Where it is `wanted`, a single letter is enough.
pub(super) fn guess(head: &[u8], wanted: bool) -> Option<Encoding> {
    if is_utf8(head) {
        return None;
    }
    if is_hebrew(head) {
        return Encoding::from_name("windows-1255");
    }
    // Excel curls the apostrophe of O'Brien. Quotation marks and dashes are the same in all code pages of Windows.
    if wanted && head.iter().all(|byte| matches!(byte, ..0x80 | 0x91..=0x94 | 0x96 | 0x97)) {
        return Encoding::from_name("windows-1252");
    }
    let broken = head.utf8_chunks().filter(|chunk| !chunk.invalid().is_empty()).count();
    let valid = multibyte(head);
    let mostly_broken = broken > 2 * valid;
    if let Some(kazakh) = kazakh(head).filter(|_| mostly_broken) {
        return Some(kazakh);
    }
    let mut in_words = head
        .windows(3)
        .filter(|three| three[1] >= 0x80 && (three[0].is_ascii_alphabetic() || three[2].is_ascii_alphabetic()));
    let is_letter = |three: &[u8]| three[0].is_ascii_alphabetic() && (0xc0..0xfe).contains(&three[1]);
    let is_latin = valid == 0 && (in_words.clone().count() >= WRITTEN || (wanted && in_words.any(is_letter)));
    // In other scripts, such as Thai, some letters are UTF-8 by chance.
    if !(is_latin || (wanted && mostly_broken && broken > 10 * WRITTEN)) {
        return None;
    }
    if is_dos(head) {
        return Some(Encoding::Standard(DOS[0]));
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(head, true);
    Encoding::from_name(detector.guess(None, Utf8Detection::Deny).name())
}

/// Whether most bytes beyond ASCII within words are ü, é, ä, ö, í, ó or ñ of code page 850. Windows has no letters there.
fn is_dos(head: &[u8]) -> bool {
    let is_within = |three: &&[u8]| three[1] >= 0x80 && three[0].is_ascii_alphabetic() && three[2].is_ascii_lowercase();
    let within = || head.windows(3).filter(is_within).map(|three| three[1]);
    // Its á says nothing: in Windows that is a blank that doesn't break.
    let letters = within().filter(|byte| matches!(byte, 0x81 | 0x82 | 0x84 | 0x94 | 0xa1 | 0xa2 | 0xa4)).count();
    letters >= WRITTEN && 2 * letters > within().filter(|byte| *byte != 0xa0).count()
}

/// Whether a text is UTF-8, but for a letter that its end cuts off.
fn is_utf8(head: &[u8]) -> bool {
    std::str::from_utf8(head).map_or_else(|error| error.error_len().is_none(), |_| true)
}

/// How many letters of more than one byte a text holds that are valid UTF-8.
fn multibyte(head: &[u8]) -> usize {
    head.utf8_chunks().map(|chunk| chunk.valid().chars().filter(|letter| !letter.is_ascii()).count()).sum()
}

/// How many bytes are looked at for zeros between letters.
const WIDE_HEAD: usize = 4096;

fn two_bytes_a_letter(head: &[u8]) -> Option<Encoding> {
    let head = &head[..head.len().min(WIDE_HEAD) & !1];
    let (pairs, _) = head.as_chunks::<2>();
    // Rows hold separators and line ends, and those have a zero; the others are mostly Cyrillic or punctuation.
    let high = |byte: u8| matches!(byte, 0 | 4 | 0x20 | 0x21);
    let wide = |high_at: usize| {
        let zeros = pairs.iter().filter(|pair| pair[high_at] == 0 && pair[1 - high_at] != 0).count();
        let highs = pairs.iter().filter(|pair| high(pair[high_at])).count();
        zeros > 0
            && highs * 10 >= pairs.len() * 9
            && pairs.iter().all(|pair| pair[1 - high_at] != 0 || pair[high_at] != 0)
    };
    match (wide(1), wide(0)) {
        (true, false) => Some(Encoding::Utf16Le),
        (false, true) => Some(Encoding::Utf16Be),
        _ => None,
    }
}

/// Whether the bytes beyond ASCII are nearly all Cyrillic letters of windows-1251, and stand together as in words: a few bytes that
/// are broken must not turn a text into another one.
fn is_cyrillic(head: &[u8]) -> bool {
    let letter = |byte: u8| matches!(byte, 0xc0..=0xff | 0xa8 | 0xb8 | 0xb2 | 0xb3);
    // Quotation marks, dashes, spaces that do not break, and the sign of a number stand between words.
    let sign = |byte: u8| matches!(byte, 0xab | 0xbb | 0xa0 | 0x96 | 0x97 | 0xb9 | 0x84 | 0x93 | 0x94 | 0x85);
    let (mut beyond, mut letters, mut together, mut longest, mut run) = (0_u64, 0_u64, 0_u64, 0_u64, 0_u64);
    for &byte in head.iter().filter(|byte| !sign(**byte)) {
        run = if letter(byte) { run + 1 } else { 0 };
        beyond += u64::from(byte >= 0x80);
        letters += u64::from(run > 0);
        together += u64::from(run > 1);
        longest = longest.max(run);
    }
    longest >= 3 && letters * 20 >= beyond * 19 && together * 2 >= letters && !is_hebrew(head)
}

/// Whether the letters beyond ASCII are Hebrew ones of windows-1255, which has them where the Cyrillic small ones from а to ъ are. No long Cyrillic text
/// does without capitals and without я. Latin letters with accents are there too, but each stands among others without one.
fn is_hebrew(head: &[u8]) -> bool {
    let letters = head.iter().filter(|byte| **byte >= 0xc0);
    let pairs = head.windows(2).filter(|pair| pair.iter().all(|byte| *byte >= 0xc0)).count();
    (101..=2 * pairs).contains(&letters.clone().count()) && letters.into_iter().all(|byte| matches!(byte, 0xe0..=0xfa))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn utf_16(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(order).collect()
    }

    #[test]
    fn thai_is_known_though_some_of_it_is_utf_8() {
        let text = "party,votes\nพรรคประชาชน,12\nพรรคภูมิใจไทย,9\nพรรคเพื่อไทย,7\nพรรคประชาธิปัตย์,3\n".repeat(3);
        let bytes = encoding_rs::WINDOWS_874.encode(&text).0;
        assert!(multibyte(&bytes) > 0);
        assert_eq!(guess(&bytes, true).map(Encoding::name), Some("windows-874"));
    }

    #[test]
    fn a_curled_apostrophe_shows_a_text_of_windows() {
        assert_eq!(guess(b"name,votes\nO\x92Brien,4\n", true).map(Encoding::name), Some("windows-1252"));
    }

    #[test]
    fn koi8_is_known_by_the_header_above_ballots() {
        let text = format!("N,Ответ\n{}", "1,да\n2,нет\n3,испорчен\n".repeat(30));
        assert_eq!(instead_of_cyrillic(&written(&text, Encoding::Koi8R)), Some(Encoding::Koi8R));
        assert_eq!(instead_of_cyrillic(&written(&text.to_uppercase(), Encoding::Windows1251)), None);
    }

    #[test]
    fn koi8_is_known_though_most_words_have_no_capital() {
        let text =
            "Включено в список избирателей;846\nПротив всех кандидатов;19\nБюллетеней признано недействительными;15\n";
        assert_eq!(instead_of_cyrillic(&written(text, Encoding::Koi8R)), Some(Encoding::Koi8R));
    }

    #[test]
    fn a_few_broken_bytes_are_no_cyrillic() {
        assert_eq!(detect(b"station,votes\n1,\xff\xfe\n2,5\n3,\xff\xfe\n"), Encoding::Utf8);
        assert_eq!(
            detect("станция\n1,".as_bytes().iter().chain(b"\xff\xfe\xfd\xfc").copied().collect::<Vec<_>>().as_slice()),
            Encoding::Utf8
        );
    }

    #[test]
    fn a_text_shows_its_encoding() {
        let russian = "участок;голоса\n17;412\n";
        let (windows, _, _) = encoding_rs::WINDOWS_1251.encode(russian);
        assert_eq!(detect(&windows), Encoding::Windows1251);
        assert_eq!(detect(russian.as_bytes()), Encoding::Utf8);
        assert_eq!(detect(&russian.as_bytes()[..3]), Encoding::Utf8, "the end cuts a letter off");
        assert_eq!(detect(&utf_16(russian, u16::to_le_bytes)), Encoding::Utf16Le);
        assert_eq!(detect(&utf_16(russian, u16::to_be_bytes)), Encoding::Utf16Be);
        assert_eq!(detect(b"\xff\xfe1\0"), Encoding::Utf16Le);
        for plain in [&b""[..], b"a", b"station,votes\n1,2\n", b"\0\0\0\0", b"ab\0c\n"] {
            assert_eq!(detect(plain), Encoding::Utf8, "{plain:?}");
        }
    }

    /// A text in an encoding of one byte a letter.
    fn written(text: &str, encoding: Encoding) -> Vec<u8> {
        let byte = |letter: char| (128..=255).zip(encoding.table().unwrap()).find(|(_, known)| **known == Some(letter));
        text.chars()
            .map(|letter| byte(letter).map_or_else(|| u8::try_from(letter).unwrap(), |(byte, _)| byte))
            .collect()
    }

    #[test]
    fn one_kazakh_name_shows_the_encoding_of_a_russian_text() {
        let russian =
            "Участок,Иванов Сергей Петрович,Петрова Мария Ивановна\nГородская библиотека,140,95\nДом культуры,11,170\n";
        assert_eq!(instead_of_cyrillic(&written(russian, Encoding::Windows1251)), None);
        for encoding in [Encoding::Kz1048, PT154] {
            let text = written(&format!("{russian}Әбішев Қанат Нұрланұлы\n"), encoding);
            let found = if detect(&text) == Encoding::Utf8 { guess(&text, true) } else { instead_of_cyrillic(&text) };
            assert_eq!(found, Some(encoding));
        }
    }

    #[test]
    fn capitals_within_words_show_greek_and_koi8() {
        let greek = encoding_rs::WINDOWS_1253.encode("station,candidate,votes\n1,Δήμος Πέτρου,30\n1,Άννα Λίμνη,20\n").0;
        assert_eq!(instead_of_cyrillic(&greek).map(Encoding::name), Some("windows-1253"));
        let koi8 = written("Участок,Иванов Сергей,Петрова Мария\nШкола,140,95\nБиблиотека,11,170\n", Encoding::Koi8R);
        assert_eq!(instead_of_cyrillic(&koi8), Some(Encoding::Koi8R));
    }

    #[test]
    fn hebrew_is_no_cyrillic() {
        let names =
            "שם ישוב,קלפי,בזב,מצביעים,כשרים,אמת,מחל\nאבו ג'ווייעד,1,546,64,62,0,31\nירושלים,2,739,113,111,69,5\n"
                .repeat(3);
        let (windows, _, _) = encoding_rs::WINDOWS_1255.encode(&names);
        assert_eq!(detect(&windows), Encoding::Utf8);
        assert_eq!(guess(&windows, false).map(Encoding::name), Some("windows-1255"));
    }

    #[test]
    fn accents_are_no_hebrew() {
        let text = "casilla,origen,votos\n1,Móvil,12\n2,Escáner,9\n".repeat(60);
        let (windows, _, _) = encoding_rs::WINDOWS_1252.encode(&text);
        assert_eq!(guess(&windows, true).map(Encoding::name), Some("windows-1252"));
    }

    #[test]
    fn the_code_page_of_dos_is_known() {
        let found = guess(b"nom,voix\nH\x82l\x8ane,12\nG\x82rard,9\nJ\x81rgen,7\n", true).unwrap();
        assert_eq!(Some(found), Encoding::from_name("CP850"));
        assert_eq!(found.table().unwrap()[..3], ['Ç', 'ü', 'é'].map(Some));
        let central = Encoding::from_name("cp852").unwrap().table().unwrap();
        assert_eq!((central[0x08], central[0x7d], central[0x7f]), (Some('ł'), Some('ř'), Some('\u{a0}')));
    }

    #[test]
    fn a_broken_byte_in_utf_8_does_not_make_it_another_encoding() {
        let mut text = "учаске,дауыс\n17,4".as_bytes().to_vec();
        text.extend(b"\xff2\n");
        assert_eq!(detect(&text), Encoding::Utf8);
        assert_eq!(detect(b"station,votes\nna\xefve,3\n"), Encoding::Utf8);
    }

    #[test]
    fn an_encoding_that_is_asked_for_must_not_be_another_than_the_text_shows() {
        let utf_8 = "учаске,дауыс\n".as_bytes();
        assert!(Encoding::Windows1251.check("a.csv", utf_8).is_err());
        assert!(Encoding::Utf16.check("a.csv", utf_8).is_err());
        assert!(Encoding::Utf8.check("a.csv", b"\xff\xfea\0").is_err());
        assert_eq!(Encoding::Windows1251.check("a.csv", b"a,b\n").unwrap(), Encoding::Windows1251);
        assert_eq!(Encoding::Utf16.check("a.csv", b"\xfe\xff\0a").unwrap(), Encoding::Utf16Be);
    }

    #[test]
    fn the_kazakh_standard_has_the_kazakh_letters() {
        let table = Encoding::Kz1048.table().unwrap();
        let text: String = (128..256).filter_map(|byte: usize| table[byte - 128]).collect();
        for letter in "ӘәҒғҚқҢңӨөҰұҮүҺһІіАяЁё".chars() {
            assert!(text.contains(letter), "{letter}");
        }
        assert_eq!((table[0x18], Encoding::Windows1251.table().unwrap()[0x18]), (None, None));
    }
}
