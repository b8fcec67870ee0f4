//! Parses the end of a BLT file: the candidate names, a title, and optionally a source and a comment.
//!
//! The format specifies quoted strings, regardless of line breaks. Scottish councils write one name per line, either
//! unquoted or followed by a party.

use crate::exports::ballot::folded;

/// The most strings that may follow the names: title, source and comment.
const MAX_TRAILING_STRINGS: usize = 3;

/// Returns the candidate names followed by the title and any further strings; `None` if a second string on a line could
/// be either a name or a party.
pub(super) fn parse(lines: &[&str], candidates: usize, is_strict: bool) -> Option<Vec<String>> {
    let texts: Vec<Vec<String>> = lines.iter().map(|line| split_strings(line)).collect();
    let with_several = texts.iter().take(candidates).filter(|texts| texts.len() > 1).count();
    let all = texts.iter().map(Vec::len).sum::<usize>();
    let has_title = lines.len() > candidates;
    let is_by_line = if lines.len() < candidates {
        false
    } else if with_several == 0 || !is_strict {
        true
    } else if all <= candidates + 1 {
        false
    } else if all > candidates + MAX_TRAILING_STRINGS
        || (has_title && (with_several == candidates || !lines[candidates].starts_with('"')))
    {
        true
    } else {
        return None;
    };
    Some(texts.into_iter().flat_map(|texts| texts.into_iter().take(if is_by_line { 1 } else { usize::MAX })).collect())
}

/// Splits a line into its leading quoted strings, or returns the whole line if it has none. Also unwraps the nested
/// quotes that spreadsheets add.
fn split_strings(line: &str) -> Vec<String> {
    let (mut all, mut rest) = (Vec::new(), line);
    while let Some((inside, behind)) = split_quoted(rest) {
        all.extend(if inside.starts_with('"') { split_strings(&inside) } else { vec![folded(&inside)] });
        rest = behind.trim_start_matches([' ', '\t', ',']);
        while let Some((_, behind)) = rest.strip_prefix("/*").and_then(|comment| comment.split_once("*/")) {
            rest = behind.trim_start();
        }
    }
    if all.is_empty() { vec![folded(line)] } else { all }
}

/// Splits a leading quoted string from the rest of `line`. A doubled quote inside it is one literal quote.
fn split_quoted(line: &str) -> Option<(String, &str)> {
    let line = line.strip_prefix('"')?;
    let (mut letters, mut inside) = (line.char_indices().peekable(), String::new());
    loop {
        match letters.next()? {
            (at, '"') if letters.next_if(|(_, next)| *next == '"').is_none() => return Some((inside, &line[at + 1..])),
            (_, letter) => inside.push(letter),
        }
    }
}

/// Returns the texts of `lines`, if each has one in single quotes followed by at most a comment.
pub(super) fn in_single_quotes<'a>(lines: &[&'a str]) -> Option<Vec<&'a str>> {
    let inside = |line: &&'a str| {
        let line = line.strip_prefix('\'')?;
        let ends = |at: &usize| line[at + 1..].trim_start().chars().next().is_none_or(|next| next == '#');
        line.match_indices('\'').map(|(at, _)| at).find(ends).map(|at| &line[..at])
    };
    lines.iter().map(inside).collect()
}
