//! Reads the votes on a motion as minutes write them: `For: 33, against: 7` or `33 in favour, none against`.

use saylau_columns::headers::counts_votes;
use saylau_statement::says_total;

use super::choices::{abstains, counts_invalid, may_count_votes, role};
use super::figures::{is_nil, is_share};
use super::{consists_of, has, has_digit, is_all, whole_number};

/// What a figure counts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Side {
    For,
    Against,
    Abstained,
    Invalid,
    Total,
}

impl Side {
    pub const ALL: [Self; 5] = [Self::For, Self::Against, Self::Abstained, Self::Invalid, Self::Total];

    fn of(label: &str) -> Option<Self> {
        match role(label) {
            _ if has_digit(label) || label.split(' ').count() > 2 => None,
            Some("yes") => Some(Self::For),
            Some("no") => Some(Self::Against),
            _ if abstains(label) && !has(label, "present") => Some(Self::Abstained),
            _ if counts_invalid(label) => Some(Self::Invalid),
            _ => (says_total(label) && !label.contains(' ')).then_some(Self::Total),
        }
    }
}

pub struct Tally {
    pub side: Side,
    pub label: String,
    pub figure: u64,
    /// Whether it has neither a row nor a column of its own.
    pub is_in_text: bool,
}

impl Tally {
    fn new(label: &str, figure: &str, is_in_text: bool) -> Option<Self> {
        // In Russian and Kazakh a comma comes before decimals.
        let figure = Some(figure).filter(|figure| label.is_ascii() || !figure.contains(','))?;
        let figure = whole_number(figure).or_else(|| is_nil(figure).then_some(0))?;
        Some(Self { side: Side::of(label)?, label: label.to_owned(), figure, is_in_text })
    }
}

/// Whether a cell says more than that a vote was taken.
fn has_words(cell: &str) -> bool {
    !words(cell).is_empty() || is_nil(cell) || cell.contains('%')
}

/// Whether a row names the sides and nothing else.
pub fn is_header(cells: &[&str]) -> bool {
    let filled = || cells.iter().filter(|cell| has_words(cell));
    filled().all(|cell| Side::of(cell).is_some()) && filled().any(|cell| Side::of(cell) == Some(Side::For))
}

/// The tallies of a row of `figures` below their `labels`.
pub fn in_columns(labels: &[&str], figures: &[&str]) -> Option<Vec<Tally>> {
    let pairs = labels
        .iter()
        .zip(figures)
        .filter(|(label, figure)| has_words(label) || !(figure.is_empty() || counts_votes(figure)));
    pairs.map(|(label, figure)| Tally::new(label, figure, false)).collect()
}

/// The tallies of a row that has nothing else but their units and shares.
pub fn in_row(cells: &[&str]) -> Option<Vec<Tally>> {
    let cells: Vec<&str> = cells.iter().copied().filter(|cell| !cell.is_empty() && !is_share(cell)).collect();
    let in_cells = |pair: &[&str]| Tally::new(pair[0], pair.get(1)?, cells.len() > 2);
    cells
        .chunks(2)
        .map(in_cells)
        .collect::<Option<_>>()
        .or_else(|| in_text(&cells.join(" ")))
        .filter(|all| !all.is_empty())
}

fn in_text(text: &str) -> Option<Vec<Tally>> {
    let text = text.replace(" %", "%");
    let words = words(&text);
    // `нет` is 0 only beside another word for the votes against.
    let has_against = words.iter().any(|word| has(word, "opposes") || abstains(word));
    let is_figure = |word: &str| has_digit(word) || (has_against && is_nil(word));
    let runs: Vec<String> =
        words.chunk_by(|one, next| !is_figure(one) && !is_figure(next)).map(|run| run.join(" ")).collect();
    let label = usize::from(is_figure(runs.first()?));
    runs.chunks(2).map(|pair| Tally::new(pair.get(label)?, pair.get(1 - label)?, true)).collect()
}

/// The words of a text, without punctuation, percentages and what only introduces a figure or gives its unit.
fn words(text: &str) -> Vec<&str> {
    let words = text.split([' ', ':', ';', '=', '-', '–', '—', '(']).filter(|word| !word.contains('%'));
    let words = words.map(|word| word.trim_matches(|sign: char| !sign.is_alphanumeric() && sign != '_'));
    words.filter(|word| !word.is_empty() && !is_all(word, "unit") && !is_all(word, "of-tally")).collect()
}

/// Whether a text has the words of a tally. Alone, `for` and `against` are mere prepositions.
pub fn is_spoken_of(text: &str) -> bool {
    let words = words(text);
    let has_side = |side| words.iter().any(|word| Side::of(word) == Some(side));
    let is_opposed = words.iter().any(|word| has(word, "opposes"));
    let counts = |pair: &[&str]| {
        whole_number(pair[0]).is_some()
            && (Side::of(pair[1]).is_some() || may_count_votes(pair[1].trim_end_matches([',', '.'])))
    };
    text.split(' ').collect::<Vec<_>>().windows(2).any(counts)
        || (has_digit(text) && words.windows(2).any(|pair| Side::of(&pair.join(" ")) == Some(Side::For)))
        || has_side(Side::Abstained)
        || (is_opposed && (has_side(Side::For) || has_digit(text)))
        || (words.len() < 3 && words.first().is_some_and(|word| Side::of(word).is_some_and(|side| side != Side::Total)))
}

/// Whether a motion was carried, if a text says only that or the opposite.
pub fn outcome(text: &str) -> Option<bool> {
    consists_of(text, "outcome", &["of-outcome"]).then(|| has(text, "lost") == has(text, "negation"))
}
