//! Matches text against patterns.

use crate::pattern::{ANY, expand};

/// The methods of `str`, with a [pattern](crate) in place of a string.
pub trait Like {
    /// Returns the text after the first match of `pattern`.
    fn after_like(&self, pattern: impl AsRef<str>) -> Option<&str>;
    /// Returns `true` if a part of the text matches `pattern`.
    fn contains_like(&self, pattern: impl AsRef<str>) -> bool;
    /// Returns the number of matches of `pattern` that do not overlap.
    fn count_like(&self, pattern: impl AsRef<str>) -> usize;
    /// Returns `true` if the start of the text matches `pattern`.
    fn starts_like(&self, pattern: impl AsRef<str>) -> bool;
    /// Returns `true` if the end of the text matches `pattern`.
    fn ends_like(&self, pattern: impl AsRef<str>) -> bool;
    /// Returns `true` if the whole text matches `pattern`.
    fn is_like(&self, pattern: impl AsRef<str>) -> bool;
}

// A NUL before or after both the text and the pattern anchors the match.
impl Like for str {
    fn after_like(&self, pattern: impl AsRef<str>) -> Option<&str> {
        expand(pattern.as_ref()).iter().filter_map(|glob| after_glob(self, glob)).max_by_key(|rest| rest.len())
    }

    fn contains_like(&self, pattern: impl AsRef<str>) -> bool {
        self.after_like(pattern).is_some()
    }

    fn count_like(&self, pattern: impl AsRef<str>) -> usize {
        let (mut count, mut rest) = (0, self);
        while let Some(after) = rest.after_like(&pattern).filter(|after| after.len() < rest.len()) {
            (count, rest) = (count + 1, after);
        }
        count
    }

    fn starts_like(&self, pattern: impl AsRef<str>) -> bool {
        format!("\0{self}").contains_like(format!("\0{}", pattern.as_ref()))
    }

    fn ends_like(&self, pattern: impl AsRef<str>) -> bool {
        format!("{self}\0").contains_like(format!("{}\0", pattern.as_ref()))
    }

    fn is_like(&self, pattern: impl AsRef<str>) -> bool {
        format!("\0{self}\0").contains_like(format!("\0{}\0", pattern.as_ref()))
    }
}

/// Asserts that the whole text matches a [pattern](crate).
///
/// # Panics
///
/// Panics if it does not, and shows the pattern in today's wording.
#[track_caller]
pub fn assert_like(text: impl AsRef<str>, pattern: impl AsRef<str>) {
    let (text, pattern) = (text.as_ref(), pattern.as_ref());
    assert!(text.is_like(pattern), "   found: {text}\nexpected: {}", expand(pattern).join("\n      or: "));
}

/// Asserts that the text contains matches of these [patterns](crate), in this order.
///
/// # Panics
///
/// Panics at the first pattern that is missing.
#[track_caller]
pub fn assert_in_order(text: &str, patterns: &[&str]) {
    let mut rest = text;
    for pattern in patterns {
        let Some(after) = rest.after_like(pattern) else { panic!("`{pattern}` is missing or misplaced in:\n{text}") };
        rest = after;
    }
}

fn after_glob<'a>(text: &'a str, glob: &str) -> Option<&'a str> {
    let pieces: Vec<&str> = glob.split(ANY).filter(|piece| !piece.is_empty()).collect();
    let [first, others @ ..] = pieces.as_slice() else { return Some(text) };
    // Without this, a page would be searched to its end once for each match of the first piece.
    if !others.iter().all(|piece| text.contains(piece)) {
        return None;
    }
    text.match_indices(first).find_map(|(start, _)| {
        others.iter().try_fold(&text[start + first.len()..], |rest, piece| {
            let (gap, rest) = rest.split_once(piece)?;
            (!gap.contains('\n')).then_some(rest)
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_text_is_literal() {
        assert!("write to a@b.kz (today)".contains_like("a@b.kz (today)") && !"abc".contains_like("a.c"));
    }

    #[test]
    fn wildcard_stays_within_a_line() {
        assert!("a\na 1 b".contains_like("a[..]b") && !"a 1\nb".contains_like("a[..]b"));
    }

    #[test]
    fn returns_text_after_first_match() {
        assert_eq!("A and B, C and B.".after_like("@list-and(last=B)"), Some(", C and B."));
        assert_eq!("A and B, C and B.".count_like("@list-and(last=B)"), 2);
    }

    #[test]
    fn anchors_apply() {
        assert!("1 2".starts_like("1") && "1 2".ends_like("2") && "1 2 2".is_like("1[..]2"));
        assert!(!"1 2".starts_like("2") && !"1 2".ends_like("1") && !"1 2 3".is_like("1[..]2"));
    }

    #[test]
    fn values_may_contain_commas_parentheses_and_messages() {
        assert_like("A, B and C (2) and D", "@list-and(first=A, B, last=@list-and(first=C (2), last=D))");
        assert!(!"A and 14".is_like("@list-and(last=4)"));
    }

    #[test]
    fn language_and_variant_must_match() {
        assert!("A и B".is_like("@ru:list-and()") && !"A и B".is_like("@list-and()"));
        let one = expand("@reason-findings(findings=1, findings-plural=one)").concat();
        assert!(one.is_like("@reason-findings()") && !one.is_like("@reason-findings(findings-plural=other)"));
    }

    #[test]
    #[should_panic(expected = "no message `list-or`")]
    fn unknown_key_panics() {
        "".contains_like("@list-or()");
    }

    #[test]
    #[should_panic(expected = "no variable `second`")]
    fn unknown_variable_panics() {
        "".contains_like("@list-and(second=B)");
    }
}
