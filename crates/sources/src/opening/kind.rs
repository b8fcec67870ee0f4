//! Detects a file's format from its first bytes.

use saylau_i18n::message::{Message, msg};

/// The number of bytes needed for detection.
pub(super) const SIGNATURE_BYTES: usize = 512;

/// The format of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// Text, or an unrecognised format.
    Text,
    /// Compressed with `gzip`.
    Gzip,
    /// Compressed with `zstd`.
    Zstd,
    /// A zip archive, including most workbooks.
    Zip,
    /// A compound file, as used by legacy office programs.
    CompoundFile,
    /// A known non-tabular format, with its description and a remedy.
    Unsupported(Message, Message),
}

const UNPACK: Message = msg!("hint-repack");
const SAVE: Message = msg!("hint-ask-for-table");

/// The signatures of formats that are often mistaken for tables.
static UNSUPPORTED: [(&[u8], Message, Message); 8] = [
    (b"7z\xbc\xaf\x27\x1c", msg!("noun-7zip"), UNPACK),
    (b"Rar!\x1a\x07", msg!("noun-rar"), UNPACK),
    (b"BZh", msg!("noun-bzip2"), UNPACK),
    (b"\xfd7zXZ\0", msg!("noun-xz"), UNPACK),
    (b"%PDF-", msg!("noun-pdf"), SAVE),
    (b"{\\rtf", msg!("noun-rtf"), SAVE),
    (b"PAR1", msg!("noun-parquet"), SAVE),
    (b"\x89PNG", msg!("noun-image"), SAVE),
];

/// Detects the format from a file's first bytes.
pub(super) fn detect(head: &[u8]) -> Kind {
    match head {
        [0x1f, 0x8b, 8, ..] => return Kind::Gzip,
        [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..] => return Kind::Zstd,
        [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] | [b'P', b'K', 7, 8, ..] => return Kind::Zip,
        [0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1, ..] => return Kind::CompoundFile,
        _ => {}
    }
    if let Some((_, what, help)) = UNSUPPORTED.iter().find(|(start, _, _)| head.starts_with(start)) {
        return Kind::Unsupported(what.clone(), help.clone());
    }
    if is_page(head) {
        return Kind::Unsupported(msg!("noun-web-page"), msg!("hint-convert-to-table"));
    }
    Kind::Text
}

/// Returns whether a text starts like HTML, which some programs save with a workbook extension.
fn is_page(head: &[u8]) -> bool {
    let text = head.strip_prefix(crate::sheet::BYTE_ORDER_MARK).unwrap_or(head).trim_ascii_start();
    let starts = |word: &[u8]| text.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word));
    starts(b"<!doctype html") || starts(b"<html") || starts(b"<table")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_format_by_signature() {
        assert_eq!(detect(b"\x1f\x8b\x08\0"), Kind::Gzip);
        assert_eq!(detect(b"PK\x05\x06"), Kind::Zip);
        assert_eq!(detect(b"\x5e\x2a\x4d\x18"), Kind::Zstd);
        for text in [&b"station,votes\n"[..], b"", b"P", b"\x1f\x8b", b"PKW,votes\n", b"BZ,1\n"] {
            assert_eq!(detect(text), Kind::Text);
        }
        for page in ["<!DOCTYPE html>", "\u{feff}\r\n<HTML>", "<table border=1>"] {
            assert!(
                matches!(detect(page.as_bytes()), Kind::Unsupported(what, _) if what.to_string() == "a web page"),
                "{page}"
            );
        }
    }
}
