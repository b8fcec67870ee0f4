//! The keys under which the dictionary has a text. The build script uses them too.

use unicode_normalization::char::{decompose_compatible, is_combining_mark};

/// The number of slots in the table of whole texts, of which most stay empty.
pub(crate) const SLOTS: usize = 1 << 15;

/// Returns the slots in which a text may be, in order. They are the same on every machine.
pub(crate) fn slots(text: &str) -> impl Iterator<Item = usize> {
    let hash = text.bytes().fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    ((hash >> 8) as usize..).map(|slot| slot % SLOTS)
}

/// Returns a bit for the first three bytes of each word of a padded text.
pub(crate) fn word_starts(padded: &str) -> impl Iterator<Item = u128> {
    let starts = padded.as_bytes().array_windows().filter(|[space, ..]: &&[u8; 4]| *space == b' ');
    starts.map(|bytes| 1 << (u32::from_be_bytes(*bytes).wrapping_mul(0x9e37_79b1) >> 25))
}

/// Like [`char::is_alphanumeric`], but fast for Cyrillic letters, Hangul and Chinese characters.
fn is_letter(letter: char) -> bool {
    matches!(letter, 'Ѐ'..='ҁ' | 'Ҋ'..='ӿ' | '\u{1100}'..='\u{11ff}' | '\u{4e00}'..='\u{9fff}')
        || letter.is_alphanumeric()
}

/// Returns the words of `text` in lower case, without accents and with one space between them. `camelCase` is split.
pub fn normalise(text: &str) -> String {
    // Most of the dictionary is normalised already.
    let is_normal = |letter| matches!(letter, 'a'..='z' | '0'..='9' | 'а'..='и' | 'к'..='я');
    if text.split(' ').all(|word| !word.is_empty() && word.chars().all(is_normal)) {
        return text.to_owned();
    }
    let (mut words, mut previous) = (String::with_capacity(text.len()), ' ');
    let mut push = |letter: char| {
        let is_in_word = is_letter(letter);
        let is_gap = !is_in_word || (letter.is_ascii_uppercase() && previous.is_ascii_lowercase());
        if is_gap && !words.is_empty() && !words.ends_with(' ') {
            words.push(' ');
        }
        match letter {
            'a'..='z' | '0'..='9' | 'а'..='я' => words.push(letter),
            _ if is_in_word => words.extend(letter.to_lowercase()),
            _ => {}
        }
        previous = letter;
    };
    for letter in text.chars() {
        // Most letters are their own decomposition, and the tables of Unicode are slow to search.
        if letter.is_ascii() || (matches!(letter, 'А'..='я') && !matches!(letter, 'Й' | 'й')) {
            push(letter);
        } else {
            decompose_compatible(letter, |part| {
                if !is_combining_mark(part) {
                    push(part);
                }
            });
        }
    }
    words.truncate(words.trim_end().len());
    words
}
