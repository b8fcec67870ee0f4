//! What stands behind the ballots of a BLT file: the names, a title, and perhaps a source and a comment.
//!
//! By the format these are texts in quotes, in whatever lines. Scottish councils write a line for each name, without quotes or with a party behind it.

use crate::ballot::folded;

/// So many texts may follow the names.
const BEHIND: usize = 3;

/// The names and what follows them, in this order; nothing where a second text in a line may be a name as well as a party.
pub(super) fn of(lines: &[&str], candidates: usize, is_revised: bool) -> Option<Vec<String>> {
    let texts: Vec<Vec<String>> = lines.iter().map(|line| texts(line)).collect();
    let with_several = texts.iter().take(candidates).filter(|texts| texts.len() > 1).count();
    let all = texts.iter().map(Vec::len).sum::<usize>();
    let has_title = lines.len() > candidates;
    let is_by_line = if lines.len() < candidates {
        false
    } else if with_several == 0 || !is_revised {
        true
    } else if all <= candidates + 1 {
        false
    } else if all > candidates + BEHIND
        || (has_title && (with_several == candidates || !lines[candidates].starts_with('"')))
    {
        true
    } else {
        return None;
    };
    Some(texts.into_iter().flat_map(|texts| texts.into_iter().take(if is_by_line { 1 } else { usize::MAX })).collect())
}

/// The texts in quotes with which a line begins, else the whole line. A file that went through a spreadsheet has quotes in quotes.
fn texts(line: &str) -> Vec<String> {
    let (mut all, mut rest) = (Vec::new(), line);
    while let Some((inside, behind)) = quoted(rest) {
        all.extend(if inside.starts_with('"') { texts(&inside) } else { vec![folded(&inside)] });
        rest = behind.trim_start_matches([' ', '\t', ',']);
        while let Some((_, behind)) = rest.strip_prefix("/*").and_then(|comment| comment.split_once("*/")) {
            rest = behind.trim_start();
        }
    }
    if all.is_empty() { vec![folded(line)] } else { all }
}

/// The text in the quotes with which a line begins, and what follows. Two quotes in it are one.
fn quoted(line: &str) -> Option<(String, &str)> {
    let line = line.strip_prefix('"')?;
    let (mut letters, mut inside) = (line.char_indices().peekable(), String::new());
    loop {
        match letters.next()? {
            (at, '"') if letters.next_if(|(_, next)| *next == '"').is_none() => return Some((inside, &line[at + 1..])),
            (_, letter) => inside.push(letter),
        }
    }
}
