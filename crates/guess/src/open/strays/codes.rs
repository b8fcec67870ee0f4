//! Knows ballot numbers that are written in letters, so that a blank ballot with one is not taken for a heading.

use std::collections::{BTreeMap, BTreeSet};

/// How many codes of each length have each kind of sign in each position.
#[derive(Default)]
pub(crate) struct Codes(BTreeMap<(usize, usize, char), usize>);

impl Codes {
    /// Those of the first `cells` of ballots; none unless most ballots have one of their own.
    pub fn of<'c>(cells: impl Iterator<Item = &'c str> + Clone) -> Self {
        let is_code =
            |cell: &&str| !cell.contains(' ') && cell.contains(char::is_uppercase) != cell.contains(char::is_lowercase);
        let (own, mut codes): (BTreeSet<&str>, _) = (cells.clone().filter(is_code).collect(), Self::default());
        if 2 * own.len() > cells.count() {
            own.into_iter().flat_map(signs).for_each(|sign| *codes.0.entry(sign).or_default() += 1);
        }
        codes
    }

    /// Whether a cell is written as several of them are.
    pub(crate) fn fit(&self, cell: &str) -> bool {
        !cell.is_empty() && signs(cell).all(|sign| self.0.get(&sign) > Some(&1))
    }
}

fn signs(cell: &str) -> impl Iterator<Item = (usize, usize, char)> {
    let kind = |sign: char| match sign {
        _ if sign.is_numeric() => '0',
        _ if sign.is_uppercase() => 'A',
        _ if sign.is_lowercase() => 'a',
        _ => sign,
    };
    let length = cell.chars().count();
    cell.chars().enumerate().map(move |(at, sign)| (length, at, kind(sign)))
}
