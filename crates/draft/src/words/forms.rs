//! The forms that one name takes.

use super::near::{is_cyrillic, is_short_for};
use super::{has_digit, is};

/// Names with fewer consonants coincide too easily.
const FEWEST_CONSONANTS: usize = 2;

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty())
}

fn is_initial(word: &str) -> bool {
    word.chars().count() == 1
}

/// The consonants of a word, as far as the usual ways to write Russian and Kazakh in Latin letters agree on them.
fn consonants(word: &str) -> Vec<char> {
    const ALIKE: [&str; 14] =
        ["bб", "vwв", "gğǵгғ", "dд", "zjжз", "kqкқ", "lл", "mм", "nñńнң", "pп", "rр", "scşсцчшщ", "tт", "fф"];
    let pairs = [("kh", ""), ("x", "ks"), ("ts", "s"), ("тс", "с"), ("дж", "ж"), ("dzh", "j")];
    let word = pairs.iter().fold(word.to_lowercase(), |word, (pair, sound)| word.replace(pair, sound));
    let sound = |letter| ALIKE.iter().find(|alike| alike.contains(letter))?.chars().next();
    let mut all: Vec<char> = word.chars().filter_map(sound).collect();
    all.dedup();
    all
}

/// Whether a `name` is a Cyrillic one, or some of its words, in Latin letters.
pub fn is_transliterated(name: &str, cyrillic: &str) -> bool {
    if is_cyrillic(name) || !is_cyrillic(cyrillic) || has_digit(name) {
        return false;
    }
    let mut both =
        [name, cyrillic].map(|name| words(name).filter(|word| !is_initial(word)).map(consonants).collect::<Vec<_>>());
    both.sort_by_key(Vec::len);
    let [fewer, more] = both;
    fewer.concat().len() >= FEWEST_CONSONANTS && fewer.iter().all(|word| more.contains(word))
}

/// Whether a `name` is the `plain` one in another case, as in `Ахметову` and `Серіковаға`. `Ахметова` may be a woman.
pub fn is_declined(name: &str, plain: &str) -> bool {
    let has_ending = |word: &str, plain: &str| {
        // `Ахметовой` is of a woman.
        let stems = [plain, plain.trim_end_matches(['а', 'я', 'й', 'ь'])];
        (plain.ends_with(['а', 'я']) || !word.ends_with("ой"))
            && stems.iter().filter_map(|stem| word.strip_prefix(stem)).any(|ending| is(ending, "case-ending"))
    };
    let is_known = |word: &str| words(plain).any(|plain| word == plain || has_ending(word, plain));
    words(name).all(is_known) && words(name).any(|word| words(plain).all(|plain| plain != word))
}

/// Whether a cell is the first letters of a `full` name, as `JF` and `J.F.` are of `Jo Fir`.
pub fn are_initials_of(cell: &str, full: &str) -> bool {
    words(cell).flat_map(str::chars).eq(words(full).filter_map(|word| word.chars().next()))
        && words(full).count() > 1
        && !words(full).all(is_initial)
        && !has_digit(cell)
}

/// Whether a `name` has more initials than `other` has given names, and they agree: `Ахметов А.Б.` and `Ахметов Асан`.
pub fn have_same_initials(name: &str, other: &str) -> bool {
    let (initials, surname): (Vec<&str>, Vec<&str>) = words(name).partition(|word| is_initial(word));
    initials.len() > 1
        && !words(other).any(is_initial)
        && !is_short_for(name, other)
        && words(other).count() == surname.len() + 1
        && is_short_for(&format!("{} {}", surname.join(" "), initials[0]), other)
}

fn has_surname_ending(word: &str) -> bool {
    ["ов", "ев", "ин", "ова", "ева", "енко"].iter().any(|ending| word.ends_with(ending))
}

/// Whether two names differ in one word, which may be a pet name: `Bob Fir` and `Robert Fir`. In Cyrillic the surname
/// may come first.
pub fn share_surname(one: &str, other: &str) -> bool {
    let [own, theirs] = [one, other].map(|name| words(name).collect::<Vec<_>>());
    let (&[first, last], &[their_first, their_last]) = (&own[..], &theirs[..]) else { return false };
    !own.iter().chain(&theirs).any(|word| is_initial(word))
        && if has_surname_ending(first) { first == their_first } else { last == their_last }
}
