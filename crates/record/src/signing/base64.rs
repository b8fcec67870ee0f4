//! Base64 (RFC 4648). Decoding accepts only the canonical encoding, so that all verifiers read the same bytes.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};

/// Encodes `bytes` with the standard alphabet and padding.
pub fn encode(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

/// Decodes the output of [`encode`]. Returns `None` for any other text.
pub fn decode(text: &str) -> Option<Vec<u8>> {
    STANDARD.decode(text).ok()
}

/// Encodes `bytes` with the URL-safe alphabet and no padding.
pub fn encode_url_safe(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Decodes the output of [`encode_url_safe`]. Returns `None` for any other text.
pub fn decode_url_safe(text: &str) -> Option<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(text).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_rfc_4648_vectors() {
        let vectors =
            [("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foob", "Zm9vYg=="), ("foobar", "Zm9vYmFy")];
        for (bytes, text) in vectors {
            assert_eq!(encode(bytes.as_bytes()), text);
            assert_eq!(decode(text), Some(bytes.as_bytes().to_vec()));
            assert_eq!(decode_url_safe(text.trim_end_matches('=')), Some(bytes.as_bytes().to_vec()));
        }
    }

    #[test]
    fn rejects_non_canonical_encodings() {
        let all_bytes: Vec<u8> = (0..=255).rev().collect();
        for length in 0..all_bytes.len() {
            let bytes = &all_bytes[..length];
            assert_eq!(decode_url_safe(&encode_url_safe(bytes)).as_deref(), Some(bytes));
            assert_eq!(decode(&encode(bytes)).as_deref(), Some(bytes));
        }
        assert_eq!(encode_url_safe(&[0xfb, 0xff]), "-_8");
        // Wrong padding, wrong alphabet, impossible length and non-zero trailing bits.
        for text in ["Zg==", "+/8", "Z", "Zh", "Zm9", "Zg "] {
            assert_eq!(decode_url_safe(text), None, "{text}");
        }
        for text in ["Zg", "Zg=", "-_8=", "Z===", "Zh==", "Zm9=", "Zg==\n"] {
            assert_eq!(decode(text), None, "{text}");
        }
    }
}
