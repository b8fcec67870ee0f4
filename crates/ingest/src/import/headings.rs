//! Headers that name a question together with a candidate or a rank, and cells that name a rank.

use std::ops::Range;

use crate::dictionary::words;

/// Splits `Question [Name]` into the question and the name.
pub(crate) fn split(header: &str) -> Option<(&str, &str)> {
    let (title, name) = header.strip_suffix(']')?.rsplit_once('[')?;
    Some((title.trim(), name.trim())).filter(|(_, name)| !name.is_empty())
}

/// A header of a series, such as `Mayor 2nd choice`, `rank2` or `Vote 2`.
pub(crate) struct Numbered {
    /// The header without its number.
    pub title: String,
    pub number: u64,
    /// Whether the header says that the number is a rank.
    pub is_rank: bool,
}

/// Returns the runs of letters, and those of digits.
fn tokens(text: &str) -> Vec<Range<usize>> {
    let mut tokens: Vec<Range<usize>> = Vec::new();
    for (at, letter) in text.char_indices().filter(|(_, letter)| letter.is_alphanumeric()) {
        match tokens.last_mut() {
            Some(last) if last.end == at && text[last.clone()].starts_with(char::is_numeric) == letter.is_numeric() => {
                last.end += letter.len_utf8();
            }
            _ => tokens.push(at..at + letter.len_utf8()),
        }
    }
    tokens
}

impl Numbered {
    /// Finds a number beside a word for a rank or a choice, alone in brackets, or an ordinal by itself.
    pub(super) fn parse(header: &str) -> Option<Self> {
        let tokens = tokens(header);
        let word = |at: usize| tokens.get(at).map_or("", |token| &header[token.clone()]);
        let at_token = |at: usize| {
            let written = || (1..=10).find(|number| words::is(word(at), &format!("ordinal-{number}")));
            let (number, is_written) =
                word(at).parse().map(|number| (number, false)).ok().or_else(|| Some((written()?, true)))?;
            let last = at + usize::from(!is_written && words::is(word(at + 1), "ordinal-ending"));
            let is_ordinal = is_written || last > at;
            let is_series_word =
                |at: &usize| words::is(word(*at), "ranking") || words::is(word(*at), "numbered-choice");
            let beside = Some(last + 1).filter(is_series_word).or(at.checked_sub(1).filter(is_series_word));
            let (first, last) = beside.map_or((at, last), |beside| (at.min(beside), last.max(beside)));
            let (before, after) = (header[..tokens[first].start].trim_end(), header[tokens[last].end..].trim_start());
            let in_brackets = before.strip_suffix('[').zip(after.strip_prefix(']'));
            let stands_alone = in_brackets.is_some() || (is_ordinal && before.is_empty() && after.is_empty());
            let (before, after) = in_brackets.unwrap_or((before, after));
            let title =
                [before.trim(), after.trim()].join(" ").trim_matches([' ', '-', ':', ',', '_', '#', '.']).to_owned();
            let is_rank = is_ordinal || beside.is_some_and(|at| words::is(word(at), "ranking"));
            (beside.is_some() || stands_alone).then_some(Self { title, number, is_rank })
        };
        (0..tokens.len()).rev().find_map(at_token)
    }
}

/// Parses a rank such as `2`, `2.0`, `2nd` or `Second choice`.
pub(crate) fn rank(cell: &str) -> Option<u64> {
    let written = || Numbered::parse(cell).filter(|numbered| numbered.title.is_empty());
    cell.trim_end_matches(".0").parse().ok().or_else(|| Some(written()?.number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn header_gives_title_and_number() {
        for (header, title, number, is_rank) in [
            ("rank2", "", 2, true),
            ("Board 2024 [3rd choice]", "Board 2024", 3, true),
            ("Chair - First preference", "Chair", 1, true),
            ("Председатель: 2-й выбор", "Председатель", 2, true),
            ("Choice 2", "", 2, false),
            ("CHAIR[1]", "CHAIR", 1, false),
        ] {
            let found = Numbered::parse(header).unwrap();
            assert_eq!((found.title.as_str(), found.number, found.is_rank), (title, number, is_rank), "{header}");
        }
        assert!(
            ["First name", "Question 1", "Second round"].into_iter().all(|header| Numbered::parse(header).is_none())
        );
    }
}
