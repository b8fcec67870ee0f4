//! Detects the encoding of a file if `election.toml` states none. Stored results depend on these rules, so they are
//! frozen.

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1251};

use super::encoding::{Encoding, is_utf8, multibyte};

/// Returns the encoding of the byte order mark, UTF-16 or windows-1251 if `head` plainly shows it, or else UTF-8.
pub(super) fn encoding(head: &[u8]) -> Encoding {
    let marked = encoding_rs::Encoding::for_bom(head).map(|(marked, _)| marked);
    let is_windows_1251 = || !is_utf8(head) && multibyte(head) == 0 && is_cyrillic(head);
    Encoding::from_standard(
        marked.or_else(|| utf16(head)).unwrap_or_else(|| if is_windows_1251() { WINDOWS_1251 } else { UTF_8 }),
    )
}

/// Detects UTF-16 and its byte order from the zero bytes between characters.
fn utf16(head: &[u8]) -> Option<&'static encoding_rs::Encoding> {
    let head = &head[..head.len().min(4096) & !1];
    let (pairs, _) = head.as_chunks::<2>();
    // Delimiters and line endings have a zero high byte. Other characters are mostly Cyrillic or punctuation.
    let high = |byte: u8| matches!(byte, 0 | 4 | 0x20 | 0x21);
    let wide = |high_at: usize| {
        let zeros = pairs.iter().filter(|pair| pair[high_at] == 0 && pair[1 - high_at] != 0).count();
        let highs = pairs.iter().filter(|pair| high(pair[high_at])).count();
        zeros > 0
            && highs * 10 >= pairs.len() * 9
            && pairs.iter().all(|pair| pair[1 - high_at] != 0 || pair[high_at] != 0)
    };
    match (wide(1), wide(0)) {
        (true, false) => Some(UTF_16LE),
        (false, true) => Some(UTF_16BE),
        _ => None,
    }
}

/// Returns whether nearly all non-ASCII bytes are windows-1251 letters that form words. A few corrupt bytes must not
/// change the detected encoding.
fn is_cyrillic(head: &[u8]) -> bool {
    let letter = |byte: u8| matches!(byte, 0xc0..=0xff | 0xa8 | 0xb8 | 0xb2 | 0xb3);
    // Quotation marks, dashes, no-break spaces and the numero sign occur between words.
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

/// Returns whether the non-ASCII letters are windows-1255 Hebrew, which occupies the bytes of Cyrillic а to ъ. Any long
/// Cyrillic text also has capitals and я. Accented Latin letters use the same bytes, but occur among unaccented ones.
fn is_hebrew(head: &[u8]) -> bool {
    let letters = head.iter().filter(|byte| **byte >= 0xc0);
    let pairs = head.windows(2).filter(|pair| pair.iter().all(|byte| *byte >= 0xc0)).count();
    (101..=2 * pairs).contains(&letters.clone().count()) && letters.into_iter().all(|byte| matches!(byte, 0xe0..=0xfa))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf8_is_default_without_clear_evidence() {
        let russian = "участок;голоса\n17;412\n";
        let wide = |order: fn(u16) -> [u8; 2]| russian.encode_utf16().flat_map(order).collect::<Vec<u8>>();
        for (bytes, name) in [
            (&WINDOWS_1251.encode(russian).0[..], "windows-1251"),
            (&wide(u16::to_le_bytes), "utf-16le"),
            (&wide(u16::to_be_bytes), "utf-16be"),
            (b"station,votes\n1,\xff\xfe\n2,5\n3,\xff\xfe\n", "utf-8"),
            (b"station,votes\nna\xefve,3\n", "utf-8"),
            (b"ab\0c\n", "utf-8"),
        ] {
            assert_eq!(encoding(bytes).name(), name);
        }
    }
}
