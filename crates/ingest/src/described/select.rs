//! Selects a table's columns by header, position, range of positions or `*` pattern.

use std::collections::BTreeSet;

use saylau_definition::ElectionFile;
use saylau_sheets::column_name::ColumnName;
use saylau_sheets::error::Error;
use saylau_sheets::sheet::Sheet;
use toml::Spanned;

/// The text that `*` matched (the whole header if there is no `*`), and the column's index.
pub(super) type MatchedColumn = (String, usize);

/// Returns all columns that match a header, position, range or pattern; no match is an error. Patterns skip the `taken`
/// columns.
pub(super) fn select(
    sheet: &Sheet,
    name: &Spanned<ColumnName>,
    file: &ElectionFile,
    taken: &BTreeSet<usize>,
) -> Result<Vec<MatchedColumn>, Error> {
    let headers = sheet.headers();
    let ColumnName::Header(wanted) = name.get_ref() else {
        let column = sheet.column(name, file)?;
        return Ok(vec![(headers.get(column).cloned().unwrap_or_default(), column)]);
    };
    if let Some(column) = sheet.named(wanted)? {
        return Ok(vec![(wanted.clone(), column)]);
    }
    let named = || headers.iter().enumerate().filter(|(_, header)| !header.is_empty());
    let found: Vec<MatchedColumn> = match range(wanted) {
        Some((first, last)) => named()
            .filter(|(at, _)| (first..=last).contains(&(at + 1)))
            .map(|(at, header)| (header.clone(), at))
            .collect(),
        None => named()
            .filter(|(at, _)| !taken.contains(at))
            .filter_map(|(at, header)| Some((match_wildcard(wanted, header)?.to_owned(), at)))
            .collect(),
    };
    // With no match, let the sheet build the error: it lists the columns and suggests the closest.
    if found.is_empty() { sheet.column(name, file).map(|column| vec![(wanted.clone(), column)]) } else { Ok(found) }
}

/// Parses an inclusive, 1-based range of positions such as `19-30`, or `12-` for an open end.
pub(super) fn range(text: &str) -> Option<(usize, usize)> {
    let (first, last) = text.split_once('-')?;
    let last = if last.is_empty() { Some(usize::MAX) } else { last.parse().ok() };
    Some((first.parse().ok()?, last?)).filter(|(first, last)| (1..=*last).contains(first))
}

/// Matches `text` against a wildcard pattern and returns the shortest text that the first `*` can match. A pattern
/// without `*` must be equal and yields the whole text.
pub(super) fn match_wildcard<'t>(pattern: &str, text: &'t str) -> Option<&'t str> {
    let Some((before, after)) = pattern.split_once('*') else { return (pattern == text).then_some(text) };
    let rest = text.strip_prefix(before)?;
    let ends = rest.char_indices().map(|(at, _)| at).chain([rest.len()]);
    let mut fits = ends.filter(|end| match_wildcard(after, &rest[*end..]).is_some());
    fits.next().map(|end| &rest[..end])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_star_stands_for_as_little_as_possible() {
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
    fn a_range_has_a_first_position_and_may_have_a_last() {
        assert_eq!((range("19-30"), range("12-")), (Some((19, 30)), Some((12, usize::MAX))));
        for none in ["12", "-3", "3-1", "0-3", "a-b", "PAN-PRI"] {
            assert_eq!(range(none), None, "{none}");
        }
    }
}
