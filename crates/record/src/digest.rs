//! SHA-256 digests, and checksum files for `sha256sum --check`.

use std::fmt::Write as _;

use base16ct::lower::encode_string as hexadecimal;
use saylau_tally::finding::Source;
use sha2::{Digest, Sha256};

use crate::signing::base64;

/// Returns the SHA-256 digest of `bytes` in lower-case hexadecimal.
pub fn sha256(bytes: &[u8]) -> String {
    hexadecimal(&Sha256::digest(bytes))
}

/// Returns the SHA-256 digest of `bytes` in Base64, as used in a content security policy.
pub fn sha256_base64(bytes: &[u8]) -> String {
    base64::encode(&Sha256::digest(bytes))
}

/// Parses a digest of exactly 64 lower-case hexadecimal digits.
pub(crate) fn from_hex(text: &str) -> Option<[u8; 32]> {
    base16ct::lower::decode(text, &mut [0; 32]).ok()?.try_into().ok()
}

/// Formats a checksum file for `sources`, omitting those whose digests are withheld.
pub fn list_sources(sources: &[Source]) -> Vec<u8> {
    let published = sources.iter().filter(|source| !source.sha256.is_empty());
    list(published.map(|source| (source.path.as_str(), source.sha256.as_str())))
}

/// Formats a checksum file from pairs of file name and digest, in the given order. Names are escaped as by `sha256sum`.
pub fn list<'a>(files: impl IntoIterator<Item = (&'a str, &'a str)>) -> Vec<u8> {
    let mut text = String::new();
    for (name, sha256) in files {
        if name.contains(['\\', '\n', '\r']) {
            let name = name.replace('\\', "\\\\").replace('\n', "\\n").replace('\r', "\\r");
            let _ = writeln!(text, "\\{sha256}  {name}");
        } else {
            let _ = writeln!(text, "{sha256}  {name}");
        }
    }
    text.into_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digest_matches_fips_vector() {
        // FIPS 180-4, example for one block.
        assert_eq!(sha256(b"abc"), "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }

    #[test]
    fn parses_only_whole_lower_case_digests() {
        let text = "ab".repeat(32);
        assert_eq!(from_hex(&text), Some([0xab; 32]));
        for invalid in [text.to_uppercase(), "ab".repeat(31), "ab".repeat(33), format!("{text}a"), "ag".repeat(32)] {
            assert_eq!(from_hex(&invalid), None, "{invalid}");
        }
    }

    #[test]
    fn escapes_backslash_in_file_name() {
        assert_eq!(list([("a\\b", "00")]), b"\\00  a\\\\b\n");
        assert_eq!(list([("a b", "00")]), b"00  a b\n");
    }
}
