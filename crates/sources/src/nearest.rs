//! The name a person most probably meant.

use saylau_i18n::message::{Message, msg};

/// The closest of `names` to `wanted`, where one is close enough to be meant; else the only one that holds it as a part.
pub fn nearest<'a>(wanted: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let limit = 1 + wanted.chars().count() / 3;
    let wanted = wanted.to_lowercase();
    let names: Vec<(&str, String)> = names.into_iter().map(|name| (name, name.to_lowercase())).collect();
    let length = wanted.chars().count();
    let may_be = names.iter().filter(|(_, lower)| lower.chars().count().abs_diff(length) <= limit);
    let distances = may_be.map(|(name, lower)| (distance(&wanted, lower), *name));
    let closest = distances.filter(|(distance, _)| *distance <= limit).min_by_key(|(distance, _)| *distance);
    let part = || {
        let enough = length >= PART;
        let mut with = names.iter().filter(|(_, lower)| enough && lower.contains(&wanted)).map(|(name, _)| *name);
        let first = with.next()?;
        with.all(|other| other == first).then_some(first)
    };
    closest.map(|(_, name)| name).or_else(part)
}

/// The question whether the nearest name was meant, with a space behind it; nothing where none is near.
pub fn did_you_mean<'a>(wanted: &str, names: impl IntoIterator<Item = &'a str>) -> Message {
    nearest(wanted, names).map_or_default(|meant| msg!("did-you-mean-prefix", meant))
}

/// A part of a name is meant where it is as long as this.
const PART: usize = 4;

/// How many characters must be inserted, removed or replaced to make `b` of `a`.
pub fn distance(a: &str, b: &str) -> usize {
    strsim::osa_distance(a, b)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelt_name_finds_the_one_that_was_meant() {
        assert_eq!(nearest("stations", ["region", "station"]), Some("station"));
        assert_eq!(nearest("Отан", ["ақ жол", "отан"]), Some("отан"));
        assert_eq!(nearest("votes", ["region", "station"]), None);
        assert_eq!(nearest("Асар", ["Партия «Отан»", "Партия «Асар»"]), Some("Партия «Асар»"));
        assert_eq!(nearest("Партия", ["Партия «Отан» (1)", "Партия «Асар» (2)"]), None);
        assert_eq!(distance("kitten", "sitting"), 3);
    }
}
