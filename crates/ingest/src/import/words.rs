//! The dictionary: what headers and cells say.

/// Returns `true` if the whole `text` is listed under `meaning`, ignoring case, accents and punctuation.
pub fn is(text: &str, meaning: &str) -> bool {
    todo!()
}

/// Returns `true` if `text` contains a phrase that is listed under `meaning`, as whole words.
pub fn has(text: &str, meaning: &str) -> bool {
    todo!()
}

/// Returns the role that a header suggests.
pub fn header_role(header: &str) -> Option<super::Role> {
    todo!()
}

/// Returns the role that a name has on a ballot paper: against all, write-in, yes, no, or a contender.
pub fn option_role(name: &str) -> saylau_tally::election::Role {
    todo!()
}

/// Returns `true` if a label says that its row is a total, as `Total` and `Ward 5 total` do.
pub fn says_total(label: &str) -> bool {
    todo!()
}

/// Parses a whole number, which may have thousands separators and decimals that are zero.
pub fn figure(cell: &str) -> Option<u64> {
    todo!()
}

/// Returns the days that a cell can mean: two if the month may come first.
pub fn days(cell: &str) -> Vec<jiff::civil::Date> {
    todo!()
}

/// Returns `true` if two names may be spellings of one.
pub fn are_alike(one: &str, other: &str) -> bool {
    todo!()
}
