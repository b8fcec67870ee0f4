//! The names of releases and formats, and their order.

use saylau_tally::law::Release;

/// The name and version of this program, as written in results.
pub const PROGRAM: &str = concat!("saylau ", env!("CARGO_PKG_VERSION"));

/// Returns `true` if `name` has the same prefix as `other` and a higher version. Names look like `saylau 0.10.0` or
/// `saylau-record-2`.
pub fn is_later(name: &str, other: &str) -> bool {
    fn split_version(name: &str) -> (&str, Vec<u64>) {
        let prefix = name.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
        let numbers = name[prefix.len()..].split('.').map(|part| part.parse().unwrap_or(u64::MAX));
        (prefix, numbers.collect())
    }
    let (name, other) = (split_version(name), split_version(other));
    name.0 == other.0 && name.1 > other.1
}

/// Returns the release of `program`, if it applied the law differently from this one.
pub fn former_release(program: &str) -> Option<Release> {
    let successors = [("saylau 0.7.0", Release::V0_6), ("saylau 0.8.0", Release::V0_7)];
    successors.into_iter().find(|(next, _)| is_later(next, program)).map(|(_, release)| release)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compares_versions_numerically() {
        for (later, earlier) in [
            ("saylau 0.10.0", "saylau 0.9.9"),
            ("saylau 1.0.0", "saylau 0.10.0"),
            ("saylau-record-10", "saylau-record-9"),
        ] {
            assert!(is_later(later, earlier) && !is_later(earlier, later) && !is_later(later, later), "{later}");
        }
        assert!(!is_later("other 9.0.0", "saylau 0.1.0") && !is_later("saylau-vote-record-2", "saylau-record-1"));
    }
}
