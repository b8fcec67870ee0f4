//! Spelling suggestions.

use saylau_i18n::message::{Message, msg};

/// Returns the name closest to `wanted` if it is close enough, or else the only name that contains `wanted`.
pub fn nearest<'a>(wanted: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let limit = 1 + wanted.chars().count() / 3;
    let wanted = wanted.to_lowercase();
    let names: Vec<(&str, String)> = names.into_iter().map(|name| (name, name.to_lowercase())).collect();
    let length = wanted.chars().count();
    let may_be = names.iter().filter(|(_, lower)| lower.chars().count().abs_diff(length) <= limit);
    let distances = may_be.map(|(name, lower)| (distance(&wanted, lower), *name));
    let closest = distances.filter(|(distance, _)| *distance <= limit).min_by_key(|(distance, _)| *distance);
    let part = || {
        let enough = length >= MIN_SUBSTRING_LEN;
        let mut with = names.iter().filter(|(_, lower)| enough && lower.contains(&wanted)).map(|(name, _)| *name);
        let first = with.next()?;
        with.all(|other| other == first).then_some(first)
    };
    closest.map(|(_, name)| name).or_else(part)
}

/// Returns a "did you mean" suggestion with a trailing space, or an empty message if no name is close.
pub fn did_you_mean<'a>(wanted: &str, names: impl IntoIterator<Item = &'a str>) -> Message {
    nearest(wanted, names).map_or_default(|meant| msg!("did-you-mean-prefix", meant))
}

/// The minimum length for a substring match.
const MIN_SUBSTRING_LEN: usize = 4;

/// Returns the edit distance between `a` and `b`. Swapping two adjacent characters counts as one edit.
pub fn distance(a: &str, b: &str) -> usize {
    strsim::osa_distance(a, b)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggests_misspelt_name() {
        assert_eq!(nearest("stations", ["region", "station"]), Some("station"));
        assert_eq!(nearest("Отан", ["ақ жол", "отан"]), Some("отан"));
        assert_eq!(nearest("votes", ["region", "station"]), None);
        assert_eq!(nearest("Асар", ["Партия «Отан»", "Партия «Асар»"]), Some("Партия «Асар»"));
        assert_eq!(nearest("Партия", ["Партия «Отан» (1)", "Партия «Асар» (2)"]), None);
        assert_eq!(distance("kitten", "sitting"), 3);
    }
}
