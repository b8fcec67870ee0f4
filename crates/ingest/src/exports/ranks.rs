//! Detects ranked ballots as survey tools export them: one column per candidate, with the rank in the cell.
//!
//! No header identifies the format. The evidence is that each row holds 1, 2, 3 and so on, each once. Results from very
//! small polling stations can look like that in a few rows, but never in many.

use super::ballot::{Contest, folded};
use super::boxes::are_typos;
use super::lists::split_candidate_header;
use super::table::MarkLayout;
use super::words::{is_ballot_metadata, is_in_word_list, is_voter_header};

/// The fewest later preferences (rank 2 or lower) that rule out chance when no column identifies ballots or voters.
const MIN_LATER_PREFERENCES: usize = 5;

/// The fewest later preferences for rank columns that are picked by position, without support from their headers.
const MIN_LATER_PREFERENCES_IN_RUN: usize = 2 * MIN_LATER_PREFERENCES;

/// A column that rises by one in at least this percentage of its cells holds ballot numbers rather than counts.
const SERIAL_PERCENT: usize = 80;

/// The highest percentage of rows with a skipped or repeated rank that still passes as voter error.
const MAX_INVALID_PERCENT: usize = 10;

/// The exclusive limit on the numeric columns, such as ids and flags, on either side of a run of rank columns.
const FLANK_LIMIT: usize = 4;

/// Finds the rank columns from a header and sample rows; `None` if the rows are not ranked ballots.
pub(crate) fn detect_layout(rows: &[Vec<String>]) -> Option<MarkLayout> {
    let [header, ballots @ ..] = rows else { return None };
    let cells = |column: usize| ballots.iter().filter_map(move |row| row.get(column)).filter(|cell| !cell.is_empty());
    let holds_ranks = |column: &usize| {
        let odd = cells(*column).filter(|cell| parse_rank(cell).is_none()).count();
        !header[*column].is_empty() && are_typos(odd, cells(*column).count())
    };
    let is_number = |name: &String| is_in_word_list(name, "ballot");
    let enough =
        if header.iter().any(|name| is_number(name) || is_voter_header(name)) { 1 } else { MIN_LATER_PREFERENCES };
    let numbers: Vec<usize> = (0..header.len()).filter(holds_ranks).collect();
    let named: Vec<usize> = numbers.iter().copied().filter(|&column| !is_ballot_metadata(&header[column])).collect();
    // Regardless of headers, try runs of rank columns flanked only by ballot numbers and 0/1 flags.
    let counts = |column: &usize| {
        let numbers: Vec<u64> = cells(*column).filter_map(|cell| parse_rank(cell)).collect();
        let steps = numbers.windows(2).filter(|pair| pair[1].checked_sub(pair[0]) == Some(1)).count();
        !is_ballot_metadata(&header[*column])
            && numbers.iter().any(|number| *number > 1)
            && 100 * steps < SERIAL_PERCENT * numbers.len()
    };
    let runs = (0..FLANK_LIMIT * FLANK_LIMIT).filter_map(|cut| {
        let (before, rest) = numbers.split_at_checked(cut / FLANK_LIMIT)?;
        let (run, behind) = rest.split_at_checked(rest.len().checked_sub(cut % FLANK_LIMIT)?)?;
        let later = count_later_preferences(ballots, run)
            .filter(|later| *later >= MIN_LATER_PREFERENCES_IN_RUN && *later >= ballots.len())?;
        (!before.iter().chain(behind).any(counts)).then_some((later, run))
    });
    let by_headers =
        count_later_preferences(ballots, &named).filter(|later| *later >= enough).map(|later| (later, &named[..]));
    let (_, ranked) = runs.chain(by_headers).max_by_key(|(later, _)| *later)?;
    // Forms prefix each candidate's name with the question.
    let asked = ranked.iter().all(|&column| split_candidate_header(&header[column]).is_some());
    let mut columns = MarkLayout::default();
    for (column, name) in header.iter().enumerate() {
        if ranked.contains(&column) {
            let (title, name) = match split_candidate_header(name) {
                Some(split) if asked => split,
                _ => ("Choice", name.as_str()),
            };
            let contest = Contest { ranked: true, ..Contest::named(&folded(title)) };
            columns.add_column(column, contest, name, None);
        } else {
            columns.members.push(column);
        }
    }
    Some(columns)
}

/// Counts the later preferences (rank 2 or lower) in `columns`; `None` if too many rows are not valid rankings. A few
/// are tolerated, as voters do repeat or skip ranks.
fn count_later_preferences(ballots: &[Vec<String>], columns: &[usize]) -> Option<usize> {
    let each = ballots.iter().filter_map(|row| ranking_length(columns.iter().filter_map(|&column| row.get(column))));
    let (right, later) = each.fold((0, 0), |(right, later), places| (right + 1, later + places.saturating_sub(1)));
    (100 * (ballots.len() - right) <= MAX_INVALID_PERCENT * ballots.len()).then_some(later)
}

/// Parses a rank such as `2` or `2nd choice`. Returns 0 for an empty cell, and `None` for any other text.
pub(crate) fn parse_rank(cell: &str) -> Option<u64> {
    let words = || match cell.split_once(' ') {
        Some((number, behind)) => {
            if is_rank_word(behind) {
                ordinal(number)
            } else {
                None
            }
        }
        None => ordinal(cell),
    };
    if cell.is_empty() { Some(0) } else { cell.parse().ok().or_else(words) }
}

/// Whether `word` is one that accompanies a rank's number, such as `choice` or `preference`.
pub(crate) fn is_rank_word(word: &str) -> bool {
    ["choice", "rank", "ranking", "preference"].iter().any(|known| word.eq_ignore_ascii_case(known))
}

/// Parses an English ordinal such as `2nd` or `Second`.
pub(crate) fn ordinal(word: &str) -> Option<u64> {
    const WORDS: [&str; 10] =
        ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];
    let word = word.to_ascii_lowercase();
    let written = || (1..).zip(WORDS).find(|(_, written)| *written == word).map(|(number, _)| number);
    ["st", "nd", "rd", "th"].iter().find_map(|end| word.strip_suffix(end)?.parse().ok()).or_else(written)
}

/// The number of ranks in a ballot's `cells`; `None` if a rank is skipped or repeated.
fn ranking_length<'c>(cells: impl Iterator<Item = &'c String>) -> Option<usize> {
    let mut ranks: Vec<u64> = cells.filter_map(|cell| parse_rank(cell)).filter(|rank| *rank > 0).collect();
    ranks.sort_unstable();
    (1..).zip(&ranks).all(|(place, rank)| place == *rank).then_some(ranks.len())
}
