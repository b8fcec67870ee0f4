//! Handles the cells of a form that vary by row without affecting its choices: the voter and the weight.
//!
//! They are read from every row and left out of its cache keys. If one is unusual, its row is parsed in full.

use saylau_sources::ballots::lines::Line;
use saylau_sources::cells::unquote;
use saylau_sources::form::{self, Form, Weight};
use saylau_sources::sheet::{BYTE_ORDER_MARK, text};

use super::ballot::Needs;
use super::words::{may_label_total, rules_out_total};

/// The columns of a table's voters and weights.
#[derive(Clone, Default)]
pub(crate) struct OwnCells {
    voter: Vec<usize>,
    /// The header cells of the voter columns. A row with one of these may be a repeated header.
    labels: Vec<String>,
    weight: Option<Weight>,
    /// The prefix of each voter key, or `None` if voters are not compared.
    key_prefix: Option<&'static [u8]>,
}

/// The per-row values of one row.
#[derive(Clone, Copy)]
pub(crate) struct Own {
    /// Whether any voter cell is filled. If none is, the whole row may be empty.
    pub is_named: bool,
    pub weight: u64,
}

impl OwnCells {
    /// Finds the per-row columns of a form with these `header` rows.
    pub(crate) fn new(form: &Form, header: &[Vec<String>]) -> Self {
        let labels = |column: usize| header.iter().filter_map(move |row| row.get(column));
        let voter: Vec<usize> = form.voter.iter().map(|column| column.0).collect();
        Self {
            labels: voter.iter().flat_map(|column| labels(*column)).cloned().collect(),
            voter,
            weight: form.weight.filter(|weight| labels(weight.column.0).all(|label| weight.of(label).is_none())),
            key_prefix: None,
        }
    }

    /// Adapts the columns to a consumer with these `needs`.
    pub(crate) fn adapted(&self, needs: &Needs) -> Self {
        Self { key_prefix: needs.voter_prefix, ..self.clone() }
    }

    pub(crate) fn columns(&self) -> impl Iterator<Item = usize> {
        self.voter.iter().copied().chain(self.weight_column())
    }

    pub(crate) fn weight_column(&self) -> Option<usize> {
        self.weight.map(|weight| weight.column.0)
    }

    /// Reads the cells of a line, and appends its voter key to `keys`. Returns `None` if the row must be parsed in
    /// full.
    #[inline]
    pub(crate) fn read(&self, text: &[u8], line: &Line, keys: &mut Vec<u8>) -> Option<Own> {
        let cell = |column: usize| &text[line.span(column, column)];
        let weight = self.weight.map_or(Some(1), |weight| weigh(weight, cell(weight.column.0)))?;
        let is_named = !self.voter.is_empty() && self.read_voter(cell, keys)?;
        Some(Own { is_named, weight })
    }

    fn read_voter<'t>(&self, cell: impl Fn(usize) -> &'t [u8], keys: &mut Vec<u8>) -> Option<bool> {
        if let [column] = self.voter[..]
            && let Some(address) = plain_address(cell(column))
            && self.labels.iter().all(|label| label.as_bytes() != address)
        {
            self.push_word(address, keys);
            return Some(true);
        }
        let (mut is_named, mut last) = (false, "");
        for column in &self.voter {
            last = voter_text(cell(*column))?;
            if !last.is_empty() && (may_label_total(last) || self.labels.iter().any(|label| label == last)) {
                return None;
            }
            is_named |= !last.is_empty();
        }
        if !is_named {
            return Some(is_named);
        }
        let Some(prefix) = self.key_prefix else { return Some(is_named) };
        if self.voter.len() == 1 && form::is_one_word(last) {
            self.push_word(last.as_bytes(), keys);
        } else {
            let key = form::voter(self.voter.iter().filter_map(|column| voter_text(cell(*column))));
            if !key.is_empty() {
                keys.extend(prefix.iter().chain(key.as_bytes()));
            }
        }
        Some(true)
    }

    /// Appends the key of a voter identified by one ASCII word, if voters are compared.
    #[inline]
    fn push_word(&self, word: &[u8], keys: &mut Vec<u8>) {
        let Some(prefix) = self.key_prefix else { return };
        keys.extend(prefix.iter().copied());
        let start = keys.len();
        keys.extend_from_slice(word);
        keys[start..].make_ascii_lowercase();
    }
}

/// Returns a cell's text if it looks like a typical address: one long ASCII word that cannot label a total.
#[inline]
pub(crate) fn plain_address(cell: &[u8]) -> Option<&[u8]> {
    const ONES: u64 = u64::from_le_bytes([1; 8]);
    let word = if let [b'"', inner @ .., b'"'] = cell { inner } else { cell };
    // Spaces and quotes sort below `#`. Such a byte, or a non-ASCII one, sets a high bit.
    let odd = |bytes: &[u8; 8]| {
        let bytes = u64::from_le_bytes(*bytes);
        bytes | bytes.wrapping_sub(ONES * u64::from(b'#'))
    };
    let odd = word.as_chunks().0.iter().fold(odd(word.last_chunk()?), |all, bytes| all | odd(bytes));
    let is_plain = odd & (ONES * 0x80) == 0
        && !word.eq_ignore_ascii_case(b"anonymous")
        && !word.ends_with(b".0")
        && (rules_out_total(word) || !may_label_total(text(word)));
    is_plain.then_some(word)
}

/// Returns a voter cell's text, if stripping quotes and spaces is the only processing that it needs.
#[inline]
fn voter_text(cell: &[u8]) -> Option<&str> {
    let inner = match cell {
        [b'=', b'"', inner @ .., b'"'] | [b'"', inner @ .., b'"'] => inner,
        _ => cell,
    };
    if inner.contains(&b'"') {
        return None;
    }
    let text = std::str::from_utf8(inner).ok()?;
    let is_bare = inner.first().is_some_and(u8::is_ascii_graphic) && inner.last().is_some_and(u8::is_ascii_graphic);
    if is_bare { Some(text) } else { (!inner.starts_with(BYTE_ORDER_MARK)).then(|| text.trim()) }
}

/// Parses the weight in a raw cell.
#[inline]
fn weigh(weight: Weight, cell: &[u8]) -> Option<u64> {
    weight.of(std::str::from_utf8(unquote(cell).trim_ascii()).ok()?)
}
