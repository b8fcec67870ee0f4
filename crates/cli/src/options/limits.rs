//! The global limit on the uncompressed size of an input file (`--max-bytes`).

use std::sync::OnceLock;

use crate::arguments::parse_with_unit;

static MAX_BYTES: OnceLock<u64> = OnceLock::new();

/// Sets the limit. Must be called once, before any file is read.
pub(crate) fn set(max_bytes: Option<u64>) {
    if let Some(bytes) = max_bytes {
        MAX_BYTES.get_or_init(|| bytes);
    }
}

/// Returns the limit, or `None` if `--max-bytes` was not given.
pub(crate) fn max_bytes() -> Option<u64> {
    MAX_BYTES.get().copied()
}

/// Parses a size in bytes, such as `2000000`, `512M` or `2G`.
pub(crate) fn parse_size(text: &str) -> Result<u64, String> {
    let number = parse_with_unit(text, &[('k', 1 << 10), ('m', 1 << 20), ('g', 1 << 30)]);
    number.filter(|bytes| *bytes > 0).ok_or_else(|| "write a number of bytes, such as 2000000, 512M or 2G".to_owned())
}

#[cfg(test)]
mod tests {
    use super::parse_size;

    #[test]
    fn parses_size_suffixes() {
        assert_eq!(
            (parse_size("7"), parse_size("2k"), parse_size("512M"), parse_size("2G")),
            (Ok(7), Ok(2048), Ok(512 << 20), Ok(2 << 30))
        );
        for invalid in ["", "G", "-1", "1.5G", "1T", "0", "0M", "99999999999999999G", "1 G"] {
            assert!(parse_size(invalid).is_err(), "{invalid}");
        }
    }
}
