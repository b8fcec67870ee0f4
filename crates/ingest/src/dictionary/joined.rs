//! Finds cells that may hold several names.
//!
//! `Dan, Eve` is two people and `Hill, Ann` is one, so a cell alone never shows which it is. The other cells may.

use std::collections::{BTreeMap, BTreeSet};

/// The signs that forms and people put between names.
pub(crate) const SEPARATORS: [&str; 13] =
    ["|", ";", ",", "/", "+", " & ", " and ", " и ", " және ", "&", "；", "，", "、"];

/// Some forms put only a space between codes, and a line break in a workbook is read as one.
pub(crate) const SPACE: &str = " ";

/// How strongly the cells suggest that a sign separates names, from the weakest to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Evidence {
    /// No part occurs twice, as in `Dan, Eve` and `Ann, Bo`.
    SignOnly,
    /// A part occurs in the same position of two cells, as a surname would: `Dan, Eve` and `Dan, Fay`.
    SharedPart,
    /// A part also stands alone or in another position: `Dan, Eve` and `Eve, Fay`.
    MovingPart,
    /// Three parts are paired in every way, which surnames and given names are not: `Dan, Eve`, `Dan, Fay` and
    /// `Eve, Fay`.
    AllPairs,
}

/// A cell that may hold several names.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Joined<'c> {
    pub cell: &'c str,
    pub separator: &'static str,
    pub evidence: Evidence,
}

impl Joined<'_> {
    /// Returns the names that the cell would hold.
    pub(crate) fn names(&self) -> Vec<&str> {
        parts(self.cell, self.separator)
    }
}

/// Returns the one of the distinct `cells` that most likely holds several names. The `known` names are one name each.
pub(crate) fn find<'c>(cells: &[&'c str], known: &[&str]) -> Option<Joined<'c>> {
    let known = &known.iter().copied().collect();
    // Of equal candidates, the last one is taken.
    let found = SEPARATORS.into_iter().rev().filter_map(|separator| find_with(separator, cells, known));
    let by_spaces = || find_with(SPACE, cells, known).filter(|joined| joined.evidence >= Evidence::MovingPart);
    found.max_by_key(|joined| joined.evidence).or_else(by_spaces)
}

/// Splits a cell. A sign within brackets, as in `Ann (Law, year 2)`, splits nothing.
fn parts<'c>(cell: &'c str, separator: &str) -> Vec<&'c str> {
    let parts: Vec<&str> = cell.split(separator).map(str::trim).filter(|part| !part.is_empty()).collect();
    let is_closed = |part: &&str| part.matches('(').count() == part.matches(')').count();
    if parts.iter().all(is_closed) { parts } else { vec![cell] }
}

fn find_with<'c>(separator: &'static str, cells: &[&'c str], known: &BTreeSet<&str>) -> Option<Joined<'c>> {
    let open = cells.iter().filter(|cell| cell.contains(separator) && !known.contains(**cell));
    let lists: Vec<(&str, Vec<&str>)> =
        open.map(|cell| (*cell, parts(cell, separator))).filter(|(_, parts)| parts.len() > 1).collect();
    if lists.is_empty() {
        return None;
    }
    let alone: BTreeSet<&str> = cells.iter().chain(known).copied().collect();
    // For each part, the cells that have it and its position in each.
    let mut uses: BTreeMap<&str, BTreeMap<usize, usize>> = BTreeMap::new();
    for (cell, (_, parts)) in lists.iter().enumerate() {
        for (position, part) in parts.iter().enumerate() {
            uses.entry(part).or_default().insert(cell, position);
        }
    }
    let is_moving = |part: &&str| alone.contains(part) || uses[part].values().min() != uses[part].values().max();
    // The parts that are in a cell with `part`, in cells without `other`.
    let partners = |part: &str, other: &str| -> BTreeSet<&str> {
        let cells = uses[part].keys().filter(|cell| !uses[other].contains_key(cell));
        cells.flat_map(|cell| lists[*cell].1.iter().copied()).collect()
    };
    let evidence = |parts: &[&str]| {
        if !parts.iter().any(is_moving) {
            let is_shared = parts.iter().any(|part| uses[part].len() > 1);
            if is_shared { Evidence::SharedPart } else { Evidence::SignOnly }
        } else if partners(parts[0], parts[1]).is_disjoint(&partners(parts[1], parts[0])) {
            Evidence::MovingPart
        } else {
            Evidence::AllPairs
        }
    };
    let mut best: Option<Joined> = None;
    // `Anna Maria Hill` is one person, whoever else is called `Maria`.
    let recurs = |part: &&str| alone.contains(part) || uses[part].len() > 1;
    for (cell, parts) in lists.iter().filter(|(_, parts)| separator != SPACE || parts.iter().all(recurs)) {
        let evidence = evidence(parts);
        if best.as_ref().is_none_or(|best| evidence > best.evidence) {
            best = Some(Joined { cell, separator, evidence });
        }
        if evidence == Evidence::AllPairs {
            break;
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use super::*;

    fn evidence(cells: &[&str]) -> Option<Evidence> {
        find(cells, &["Oak, Cy", "Gus"]).map(|joined| joined.evidence)
    }

    #[test]
    fn evidence_grows_with_the_ways_in_which_parts_recur() {
        assert_eq!(evidence(&["Dan Hill", "Dan Elm", "Oak, Cy", "Ann (Law, year 2)", "Bo (Art, year 2)"]), None);
        assert_eq!(evidence(&["Anna Maria Hill", "Maria Oak"]), None);
        assert_eq!(evidence(&["Dan, Eve", "Ann, Bo"]), Some(Evidence::SignOnly));
        assert_eq!(evidence(&["Dan, Eve", "Dan, Fay"]), Some(Evidence::SharedPart));
        assert_eq!(evidence(&["Dan, Eve", "Eve, Fay"]), Some(Evidence::MovingPart));
        assert_eq!(evidence(&["Dan, Eve", "Dan"]), Some(Evidence::MovingPart));
        assert_eq!(evidence(&["Dan, Gus"]), Some(Evidence::MovingPart));
        assert_eq!(evidence(&["Dan, Eve", "Dan, Fay", "Eve, Fay"]), Some(Evidence::AllPairs));
    }

    #[test]
    fn sign_between_the_recurring_names_is_preferred() {
        let joined = find(&["Hill, Ann; Oak, Bo", "Hill, Ann; Elm, Cy"], &[]).unwrap();
        assert_eq!(joined.names(), ["Hill, Ann", "Oak, Bo"]);
    }
}
