//! Interprets a form's choice cells: separators between names, variant spellings, abstentions and spoilt ballots.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::words::Word;
use saylau_draft::request::Hints;
use saylau_draft::words::near::{differ_on_purpose, is_sure_spelling};
use saylau_draft::words::{self, Spoilt, is_all, is_any};
use saylau_sheets::form::Question;

use super::grids::is_placeholder;

/// `>` separates ranks only if more than one in this many cells contains it; fewer may be free text.
const RANKED_ONE_IN: usize = 10;

/// Parses a cell that is just a yes or a no.
fn answer(cell: &str) -> Option<bool> {
    let says = |word: Word, meaning: &str| word.is(cell) || is_all(cell, meaning);
    if says(Word::Yes, "agrees") {
        Some(true)
    } else {
        (says(Word::No, "disagrees") || Word::Refusal.is(cell)).then_some(false)
    }
}

/// Whether a cell means abstained, absent or unknown.
pub fn takes_no_side(cell: &str) -> bool {
    cell == "?" || is_any(cell, &["abstains", "absent"])
}

/// Whether a cell is an answer to a motion: yes, no, or taking no side.
pub fn is_answer(cell: &str) -> bool {
    answer(cell).or_else(|| words::answer(cell)).is_some() || takes_no_side(cell)
}

/// Whether a cell may be the title of a motion. `Approve the accounts` could be an answer too.
pub fn may_be_title(cell: &str) -> bool {
    answer(cell).is_none() && words::answer(cell) != Some(false) && !takes_no_side(cell)
}

/// Detects the separator between names in a question's cells, and whether their order is a ranking. `times` counts each
/// distinct cell. Less evidence is needed if a voter has `several` votes.
pub(super) fn detect_separator(
    question: &mut Question,
    times: &BTreeMap<&str, usize>,
    several: bool,
    counts_rounds: bool,
) {
    let rows = |fits: &dyn Fn(&str) -> bool| times.iter().filter(|(cell, _)| fits(cell)).map(|(_, times)| times).sum();
    let with = |sign: &str| -> usize { rows(&|cell| cell.contains(sign)) };
    // Free-text answers may contain any character, so the separator found in most cells wins.
    let plain: BTreeSet<&str> = times.keys().copied().filter(|cell| !cell.contains(['>', ';', '|'])).collect();
    let by_commas =
        Question { separator: Some(",".to_owned()), whole: names_with_commas(&plain, several), ..Question::default() };
    let most = rows(&|cell| plain.contains(cell) && by_commas.names(cell).len() > 1).max(with(";")).max(with("|"));
    // In `> 20 euros` the sign stands between no names.
    let ranked: usize = rows(&|cell| cell.trim_matches('>').contains('>'));
    if ranked >= most && RANKED_ONE_IN * ranked > rows(&|_| true) {
        (question.order, question.separator) = (Some(">".to_owned()), (with("=") > 0).then(|| "=".to_owned()));
        return;
    }
    let has = |sign: &str| with(sign) >= most.max(1);
    let cells: &BTreeSet<&str> = &times.keys().copied().collect();
    // `/`, `&` and `+` occur in names too, so they separate only if every part also occurs alone.
    let joins = |sign: &str| {
        cells
            .iter()
            .filter(|cell| cell.contains(sign))
            .all(|cell| cell.split(sign).all(|name| cells.contains(name.trim())))
    };
    let mut signs = [";", "|", ","].into_iter().chain(["/", "&", "+"].into_iter().filter(|sign| joins(sign)));
    let Some(sign) = signs.find(|sign| has(sign)) else { return };
    question.separator = Some(sign.to_owned());
    if sign == "," {
        question.whole = names_with_commas(cells, several);
    }
    let lists: BTreeSet<Vec<&str>> =
        cells.iter().map(|cell| question.names(cell).into_iter().map(|(_, name)| name).collect()).collect();
    // A form lists ticked boxes in its own order, but ranked names in the voter's order.
    let sets: BTreeSet<BTreeSet<&str>> = lists.iter().map(|list| list.iter().copied().collect()).collect();
    let says_so = |word: &str| words::has(word, "ranking") && (counts_rounds || !words::has(word, "loosely-ranking"));
    let is_titled = question.title.split_whitespace().any(says_so) && !words::has(&question.title, "ticks");
    let is_ranked = lists.len() > 1 && (sets.len() == 1 || is_titled) && !several;
    if cells.iter().all(|cell| question.names(cell) == [(0, *cell)]) {
        (question.separator, question.whole) = (None, Vec::new());
    } else if is_ranked && !question.is_ranked() {
        question.order = question.separator.take();
    }
}

/// Finds the names that contain a comma, such as `Hill, Ann` or `Yes, with changes`. No cell ends with their first
/// part, and none begins with their second.
fn names_with_commas(cells: &BTreeSet<&str>, several: bool) -> Vec<String> {
    let lists: Vec<Vec<&str>> = cells.iter().map(|cell| cell.trim_end_matches(',').split(',').collect()).collect();
    let first: BTreeSet<&str> = lists.iter().map(|list| list[0].trim()).collect();
    let mut open: BTreeSet<&str> = lists.iter().flatten().map(|part| part.trim()).collect();
    for list in &lists {
        let next = list.iter().skip(1).map(Some).chain([None]);
        for (part, _) in list.iter().zip(next).filter(|(_, next)| next.is_none_or(|next| first.contains(next.trim()))) {
            open.remove(part.trim());
        }
    }
    // What follows a whole name in one cell begins a name in every other.
    let pairs = lists.iter().flat_map(|list| list.windows(2));
    let begun: BTreeSet<&str> =
        pairs.filter(|pair| several && !open.contains(pair[0].trim())).map(|pair| pair[1].trim()).collect();
    // If some commas have no space after them, only those separate names.
    let is_tight = lists.iter().any(|list| list.iter().skip(1).any(|part| !part.starts_with(' ')));
    let goes_on = |before: &&str, next: &&str| {
        let (is_spaced, before, next) = (next.starts_with(' '), before.trim(), next.trim());
        let is_clause = next.starts_with(char::is_lowercase) && !before.starts_with(char::is_lowercase);
        let is_part =
            open.contains(before) && !begun.contains(next) && !(several && before.contains(' ') && next.contains(' '));
        is_spaced
            && !first.contains(next)
            && (is_tight || is_clause || is_part || matches!(next, "Jr." | "Jr" | "Sr." | "II" | "III"))
    };
    let joined = lists.iter().flat_map(|list| list.chunk_by(goes_on)).filter(|parts| parts.len() > 1);
    joined.map(|parts| parts.join(",").trim().to_owned()).collect::<BTreeSet<_>>().into_iter().collect()
}

/// Sorts `names` (each with its frequency) into the question's lists of blank, invalid, overvoted and absent cells and
/// variant spellings. An abstention is blank in a vote on people, or if the outcome is `decided` by a rule.
pub fn explain(question: &mut Question, names: &BTreeMap<&str, usize>, hints: &Hints, decided: bool) {
    let is_motion = 2 * names.iter().filter(|(name, _)| is_answer(name)).map(|(_, times)| times).sum::<usize>()
        > names.values().sum();
    let is_ranked = question.is_ranked();
    let is_no_rank = |name: &str| {
        is_ranked && (is_placeholder(name) || (is_all(name, "unranked") && !name.contains(char::is_uppercase)))
    };
    let mut alike: BTreeMap<Result<bool, String>, Vec<_>> = BTreeMap::new();
    for (&name, &times) in names {
        let said = hints.renamed(name);
        let abstains = is_all(name, "abstains");
        let list = match Spoilt::from_cell(name) {
            _ if hints.is_invalid(name) => &mut question.invalid,
            _ if said.is_none() && is_all(name, "absent") => &mut question.absent,
            _ if said.is_none() && (name == "?" || words::is_unanswered(name) || is_no_rank(name)) => {
                &mut question.blank
            }
            Some(Spoilt::Blank) if said.is_none() && (!abstains || decided || !is_motion) => &mut question.blank,
            Some(Spoilt::Invalid) if said.is_none() => &mut question.invalid,
            Some(Spoilt::Overvoted) if said.is_none() => &mut question.overvoted,
            _ => {
                let meant = said.unwrap_or(name);
                let key = answer(meant).filter(|_| is_motion).ok_or_else(|| words::match_key(meant));
                alike.entry(key).or_default().push((name, meant, times));
                continue;
            }
        };
        list.push(name.to_owned());
    }
    for (answer, spellings) in alike {
        let is_usual = |name: &str| name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase);
        let known = spellings.iter().filter(|(_, name, _)| {
            answer.as_ref().ok().is_none_or(|is_yes| words::answer(name) == Some(*is_yes) && !is_all(name, "disagrees"))
        });
        let usual = known.max_by_key(|(_, name, times)| (is_usual(name), *times)).map(|(_, name, _)| *name);
        let usual = usual.unwrap_or(if answer == Ok(true) { "Yes" } else { "No" });
        // A look-alike may be another candidate. The ballot paper says so, or the user, or else the names are checked.
        let is_stated = |name: &str| {
            hints.candidates.is_some() || hints.same.iter().any(|(spelling, said)| spelling == name && said == name)
        };
        for (name, meant, _) in spellings {
            let is_apart = answer.is_err()
                && meant != usual
                && !is_sure_spelling(meant, usual)
                && (is_stated(meant) || is_stated(usual) || differ_on_purpose(meant, usual));
            let counted = if is_apart { meant } else { usual };
            let others = [name, meant].into_iter().filter(|spelling| *spelling != counted);
            question.same.extend(others.map(|spelling| (spelling.to_owned(), counted.to_owned())));
        }
    }
}

pub fn is_one_name(cell: &str) -> bool {
    !is_answer(cell) && !cell.contains([',', ';', '|', '\n'])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(cells: &[&str]) -> Vec<String> {
        let mut question = Question::default();
        detect_separator(&mut question, &cells.iter().map(|cell| (*cell, 1)).collect(), false, false);
        let all = cells.iter().flat_map(|cell| question.names(cell)).map(|(_, name)| name.to_owned());
        all.collect::<BTreeSet<_>>().into_iter().collect()
    }

    #[test]
    fn a_comma_separates_names_unless_it_is_part_of_one() {
        assert_eq!(names(&["Ash, Beech", "Ash, Cole", "Beech, Cole"]), ["Ash", "Beech", "Cole"]);
        assert_eq!(
            names(&["Ash, Rowan", "Ash, Lily, Dale, Tom", "Dale, Tom"]),
            ["Ash, Lily", "Ash, Rowan", "Dale, Tom"]
        );
        assert_eq!(names(&["Ann Hill, Bo Lake, Jr.", "Ann Hill", "Bo Lake, Jr."]), ["Ann Hill", "Bo Lake, Jr."]);
        assert_eq!(names(&["Yes", "Yes, with changes", "No"]), ["No", "Yes", "Yes, with changes"]);
        assert_eq!(names(&["Hill, Ann,Bo Lake", "Bo Lake", "Hill, Ann"]), ["Bo Lake", "Hill, Ann"]);
    }
}
