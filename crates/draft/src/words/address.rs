//! How the questions of a form address the voter.

use super::{has, is_all};

/// The Kazakh endings for “your”.
const YOUR: [&str; 4] = ["ыңыз", "іңіз", "ңыз", "ңіз"];

/// A header without the word or the ending with which a form addresses the voter: `Your class`, `Курсыңыз`.
pub fn without_your(header: &str) -> &str {
    let rest = header.split_once(' ').filter(|(first, _)| is_all(first, "you")).map_or(header, |(_, rest)| rest);
    YOUR.iter().find_map(|ending| rest.strip_suffix(ending)).unwrap_or(rest)
}

/// Whether a header speaks to the voter.
pub fn addresses_voter(header: &str) -> bool {
    has(header, "you")
        || asks_what_voter_does(header)
        || header.split([' ', '?']).any(|word| YOUR.iter().any(|ending| word.ends_with(ending)))
}

/// Whether the voter speaks in a header: `I agree to the terms`. In Kazakh, the ending of its last word says so.
pub fn is_said_by_voter(header: &str) -> bool {
    header.split([' ', ',']).take(1).any(|word| is_all(word, "i"))
        || ["емін", "амын", "ймын", "ймін"].iter().any(|ending| header.ends_with(ending))
}

/// Whether the voter is the subject of a question. In Kazakh, the ending of its last word says so: `Қайда тұрасыз?`.
pub fn asks_what_voter_does(header: &str) -> bool {
    has(header, "you-are") || ["сыз?", "сіз?"].iter().any(|ending| header.ends_with(ending))
}
