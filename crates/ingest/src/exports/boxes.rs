//! Decides which columns of marks belong to candidates.
//!
//! A header such as `Box`, `Page` or `Ward` may be ballot metadata or a surname, and the marks tell which. A
//! candidate's marks fall in rows where no other candidate is marked; a flag such as "postal" occurs beside any
//! candidate.

/// The share, in tenths, of a column's marks that must be lone (in rows with no other candidate marked) for it to be a
/// candidate rather than a flag.
const MIN_LONE_TENTHS: usize = 8;

/// The share of rows, in tenths, that counts as nearly all. A candidate in a multi-vote contest is marked in nearly all
/// otherwise blank rows; a column marked in nearly all rows of the table is a flag.
const NEARLY_ALL_TENTHS: usize = 9;

/// The fewest otherwise blank rows that a column must fill for this to indicate a candidate rather than chance.
const MIN_LONE_MARKS: usize = 3;

/// One unreadable cell in this many passes as a typo. More suggest that the column does not hold marks.
const CELLS_PER_TYPO: usize = 10;

/// A column that holds marks.
pub(crate) struct Marked {
    /// The column's zero-based index.
    pub column: usize,
    /// Whether the header is a metadata word about ballots, voters or places.
    pub is_word: bool,
    /// For each row, whether this column is marked.
    pub rows: Vec<bool>,
}

/// Returns the indices of the candidate columns. A column headed by a metadata word is included only if it is next to a
/// candidate's column and its marks behave like a candidate's.
pub(crate) fn candidate_columns(columns: &[Marked]) -> Vec<usize> {
    let names: Vec<&Marked> = columns.iter().filter(|one| !one.is_word).collect();
    let rows = columns.first().map_or(0, |first| first.rows.len());
    let blank: Vec<usize> = (0..rows).filter(|&row| names.iter().all(|name| !name.rows[row])).collect();
    let is_surname = |one: &Marked| {
        let marks = one.rows.iter().filter(|marked| **marked).count();
        let alone = blank.iter().filter(|&&row| one.rows[row]).count();
        // In a multi-vote contest, a candidate shows by being marked on nearly all otherwise blank ballots.
        let fills = alone >= MIN_LONE_MARKS
            && 10 * alone >= NEARLY_ALL_TENTHS * blank.len()
            && 10 * marks < NEARLY_ALL_TENTHS * rows;
        names.iter().any(|name| name.column.abs_diff(one.column) == 1)
            && alone > 0
            && (10 * alone >= MIN_LONE_TENTHS * marks || fills)
    };
    columns.iter().filter(|one| !one.is_word || is_surname(one)).map(|one| one.column).collect()
}

/// Whether the `odd` (unreadable) cells among a column's `filled` cells are rare enough to be typos, which spoil only
/// their own ballots and do not disqualify the column.
pub(crate) fn are_typos(odd: usize, filled: usize) -> bool {
    odd == 0 || (odd < filled && odd <= filled.div_ceil(CELLS_PER_TYPO))
}
