//! Bytes as text (RFC 4648), each in one way only: what another program reads otherwise is not read at all.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};

/// Some bytes in Base64, padded.
pub fn encode(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

/// The bytes that [`encode`] wrote, where it can have written the text.
pub fn decode(text: &str) -> Option<Vec<u8>> {
    STANDARD.decode(text).ok()
}

/// Some bytes in Base64 with the letters for addresses, and no padding.
pub fn encode_for_addresses(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// The bytes that [`encode_for_addresses`] wrote, where it can have written the text.
pub fn decode_for_addresses(text: &str) -> Option<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(text).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base64_has_the_vectors_of_rfc_4648() {
        let vectors =
            [("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foob", "Zm9vYg=="), ("foobar", "Zm9vYmFy")];
        for (bytes, text) in vectors {
            assert_eq!(encode(bytes.as_bytes()), text);
            assert_eq!(decode(text), Some(bytes.as_bytes().to_vec()));
            assert_eq!(decode_for_addresses(text.trim_end_matches('=')), Some(bytes.as_bytes().to_vec()));
        }
    }

    #[test]
    fn both_alphabets_are_read_in_one_form_only() {
        let every: Vec<u8> = (0..=255).rev().collect();
        for length in 0..every.len() {
            let bytes = &every[..length];
            assert_eq!(decode_for_addresses(&encode_for_addresses(bytes)).as_deref(), Some(bytes));
            assert_eq!(decode(&encode(bytes)).as_deref(), Some(bytes));
        }
        assert_eq!(encode_for_addresses(&[0xfb, 0xff]), "-_8");
        // Padded or not, of the other alphabet, of a length that is none, and with bits set that say nothing.
        for text in ["Zg==", "+/8", "Z", "Zh", "Zm9", "Zg "] {
            assert_eq!(decode_for_addresses(text), None, "{text}");
        }
        for text in ["Zg", "Zg=", "-_8=", "Z===", "Zh==", "Zm9=", "Zg==\n"] {
            assert_eq!(decode(text), None, "{text}");
        }
    }
}
