//! Selects a table's columns by header, position, range of positions or `*` pattern.

use std::collections::BTreeSet;

use saylau_manifest::ElectionFile;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::sheet::Sheet;
use toml::Spanned;

/// The text that `*` matched (the whole header if there is no `*`), and the column's index.
pub(super) type MatchedColumn = (String, usize);

/// Returns all columns that match a header, position, range or pattern, or an error if none does. Patterns skip the
/// `used` columns.
pub(crate) fn select(
    sheet: &Sheet,
    name: &Spanned<ColumnName>,
    file: &ElectionFile,
    used: &BTreeSet<usize>,
) -> Result<Vec<MatchedColumn>, Error> {
    let headers = sheet.headers();
    let ColumnName::Header(pattern) = name.get_ref() else {
        let column = sheet.column(name, file)?;
        return Ok(vec![(headers.get(column).cloned().unwrap_or_default(), column)]);
    };
    if let Some(column) = sheet.named(pattern)? {
        return Ok(vec![(pattern.clone(), column)]);
    }
    let named = || headers.iter().enumerate().filter(|(_, header)| !header.is_empty());
    let found: Vec<MatchedColumn> = match range(pattern) {
        Some((first, last)) => named()
            .filter(|(index, _)| (first..=last).contains(&(index + 1)))
            .map(|(index, header)| (header.clone(), index))
            .collect(),
        None => named()
            .filter(|(index, _)| !used.contains(index))
            .filter_map(|(index, header)| Some((match_wildcard(pattern, header)?.to_owned(), index)))
            .collect(),
    };
    // With no match, let the sheet build the error: it lists the columns and suggests the closest.
    if found.is_empty() { sheet.column(name, file).map(|column| vec![(pattern.clone(), column)]) } else { Ok(found) }
}

/// Parses an inclusive, 1-based range of positions such as `19-30`, or `12-` for an open end.
pub(super) fn range(text: &str) -> Option<(usize, usize)> {
    let (first, last) = text.split_once('-')?;
    let last = if last.is_empty() { Some(usize::MAX) } else { last.parse().ok() };
    Some((first.parse().ok()?, last?)).filter(|(first, last)| (1..=*last).contains(first))
}

/// Matches `text` against a wildcard pattern and returns the shortest text that the first `*` can match. A pattern
/// without `*` must be equal and yields the whole text.
pub(crate) fn match_wildcard<'t>(pattern: &str, text: &'t str) -> Option<&'t str> {
    let Some((before, after)) = pattern.split_once('*') else { return (pattern == text).then_some(text) };
    let rest = text.strip_prefix(before)?;
    let ends = rest.char_indices().map(|(index, _)| index).chain([rest.len()]);
    let mut matches = ends.filter(|end| match_wildcard(after, &rest[*end..]).is_some());
    matches.next().map(|end| &rest[..end])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wildcard_matches_shortest_text() {
        assert_eq!(match_wildcard("Nom *", "Nom 12"), Some("12"));
        assert_eq!(match_wildcard("*/Second votes/*", "Party/Second votes/Final"), Some("Party"));
        assert_eq!(match_wildcard("*a", "banana"), Some("banan"));
        assert_eq!(match_wildcard("Total*", "Total"), Some(""));
        assert_eq!(
            (match_wildcard("Nom", "Nom"), match_wildcard("Nom", "Nom 1"), match_wildcard("*x", "banana")),
            (Some("Nom"), None, None)
        );
    }

    #[test]
    fn parses_closed_and_open_ranges() {
        assert_eq!((range("19-30"), range("12-")), (Some((19, 30)), Some((12, usize::MAX))));
        for invalid in ["12", "-3", "3-1", "0-3", "a-b", "PAN-PRI"] {
            assert_eq!(range(invalid), None, "{invalid}");
        }
    }
}
