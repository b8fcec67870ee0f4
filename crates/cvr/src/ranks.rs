//! Ranked ballots with a column a candidate and his rank in the cell, as programs for surveys write them.
//!
//! No header says so. It is shown by the cells: in a row they are 1, 2, 3 and so on, each once. Results of very small stations may look so in a
//! few rows, and never in many.

use super::ballot::{Contest, folded};
use super::lists::{candidate, is_slip};
use super::table::Columns;
use super::words::{is_about_a_voter, is_of_ballots, is_one_of};

/// So many ranks behind the first are enough to be no chance, where no column numbers the ballots.
const ENOUGH: usize = 5;

/// What the columns are for; nothing where the rows are no such ballots.
pub(crate) fn columns(rows: &[Vec<String>]) -> Option<Columns> {
    let [header, ballots @ ..] = rows else { return None };
    let holds_ranks = |column: &usize| {
        let cells = || ballots.iter().filter_map(|row| row.get(*column)).filter(|cell| !cell.is_empty());
        let odd = cells().filter(|cell| rank(cell).is_none()).count();
        !header[*column].is_empty() && !is_of_ballots(&header[*column]) && is_slip(odd, cells().count())
    };
    let ranked: Vec<usize> = (0..header.len()).filter(holds_ranks).collect();
    let places = ballots.iter().map(|row| places(ranked.iter().filter_map(|&column| row.get(column))));
    let (told, wrong) = places.fold((0, 0), |(told, wrong), places| match places {
        Some(places) => (told + places.saturating_sub(1), wrong),
        None => (told, wrong + 1),
    });
    // Some voters give a rank twice or leave one out.
    let is_number = |name: &String| is_one_of(name, "ballot");
    let enough = if header.iter().any(|name| is_number(name) || is_about_a_voter(name)) { 1 } else { ENOUGH };
    if told < enough || wrong * 10 > ballots.len() {
        return None;
    }
    // Forms write the question before each name.
    let asked = ranked.iter().all(|&column| candidate(&header[column]).is_some());
    let mut columns = Columns::default();
    for (column, name) in header.iter().enumerate() {
        if ranked.contains(&column) {
            let (title, name) = candidate(name).filter(|_| asked).unwrap_or(("Choice", name));
            let contest = Contest { name: folded(title), id: folded(title), ranked: true, ..Contest::default() };
            columns.enter(column, contest, name, None);
        } else {
            columns.members.push(column);
        }
    }
    Some(columns)
}

/// The rank in a cell, `2` or `2nd choice`, 0 where there is none; nothing where the cell holds something else.
pub(crate) fn rank(cell: &str) -> Option<u64> {
    let words = || match cell.split_once(' ') {
        Some((number, behind)) => ordinal(number).filter(|_| is_word_of_ranks(behind)),
        None => ordinal(cell),
    };
    if cell.is_empty() { Some(0) } else { cell.parse().ok().or_else(words) }
}

/// Whether a word stands beside the number of a rank.
pub(crate) fn is_word_of_ranks(word: &str) -> bool {
    ["choice", "rank", "ranking", "preference"].iter().any(|of_ranks| word.eq_ignore_ascii_case(of_ranks))
}

/// The number of an ordinal: `2nd`, `Second`.
pub(crate) fn ordinal(word: &str) -> Option<u64> {
    const WORDS: [&str; 10] =
        ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];
    let word = word.to_ascii_lowercase();
    let written = || (1..).zip(WORDS).find(|(_, written)| *written == word).map(|(number, _)| number);
    ["st", "nd", "rd", "th"].iter().find_map(|end| word.strip_suffix(end)?.parse().ok()).or_else(written)
}

/// How many ranks a ballot gives; nothing where one is missing or stands twice.
fn places<'c>(cells: impl Iterator<Item = &'c String>) -> Option<usize> {
    let mut ranks: Vec<u64> = cells.filter_map(|cell| rank(cell)).filter(|rank| *rank > 0).collect();
    ranks.sort_unstable();
    (1..).zip(&ranks).all(|(place, rank)| place == *rank).then_some(ranks.len())
}
