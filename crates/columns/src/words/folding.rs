//! Normalises texts for comparison.

use crate::cell::has_only_digits;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Normalises a text for vocabulary lookup: lower-case words of letters and digits, without accents, separated by
/// single spaces. `DivisionNm`, `MPVotes` and `QT_VOTOS` are two words each.
pub fn norm(text: &str) -> String {
    let mut words = String::with_capacity(text.len());
    let mut before = ' ';
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        let owner = matches!(letter, '\'' | '’') && before.is_ascii_lowercase() && letters.peek() == Some(&'s');
        if owner {
            // Drop the possessive in `Candidate's name`.
            let mut after = letters.clone();
            after.next();
            if after.peek().is_none_or(|next| !next.is_alphanumeric()) {
                letters.next();
            }
        }
        let word = || letters.clone().take(2).filter(char::is_ascii_lowercase).count() == 2;
        let apart =
            letter.is_ascii_uppercase() && (before.is_ascii_lowercase() || (before.is_ascii_uppercase() && word()));
        before = letter;
        if letter.is_ascii_alphanumeric() {
            if apart {
                space(&mut words);
            }
            words.push(letter.to_ascii_lowercase());
            continue;
        }
        if letter.is_ascii() {
            space(&mut words);
            continue;
        }
        for part in letter.nfkd().flat_map(char::to_lowercase).nfkd() {
            match part {
                'ß' => words.push_str("ss"),
                'ł' => words.push('l'),
                'ø' => words.push('o'),
                'đ' => words.push('d'),
                'ı' => words.push('i'),
                'æ' => words.push_str("ae"),
                'œ' => words.push_str("oe"),
                part if part.is_alphanumeric() => words.push(part),
                part if is_combining_mark(part) => {}
                _ => space(&mut words),
            }
        }
    }
    words.truncate(words.trim_end().len());
    words
}

fn space(words: &mut String) {
    if !words.is_empty() && !words.ends_with(' ') {
        words.push(' ');
    }
}

/// The key for comparing names, which ignores case, width and punctuation but keeps accents: `CLERK`, `Clerk.` and
/// `Ｃｌｅｒｋ` have the same key.
pub fn key(text: &str) -> String {
    if has_only_digits(text) {
        return text.to_owned();
    }
    let folded: String = if text.is_ascii() {
        text.to_ascii_lowercase()
    } else {
        text.nfkc().flat_map(char::to_lowercase).nfc().collect()
    };
    let mut words = String::with_capacity(folded.len());
    for (at, letter) in folded.char_indices() {
        // Item 1.1 is not item 11, and +5% is not -5%.
        let precedes_digit = || folded.as_bytes().get(at + 1).is_some_and(u8::is_ascii_digit);
        if letter.is_alphanumeric() || is_combining_mark(letter) || (letter == '+' && precedes_digit()) {
            words.push(letter);
        } else if !matches!(letter, '\'' | '’' | '.') || (precedes_digit() && words.ends_with(char::is_numeric)) {
            space(&mut words);
        }
    }
    words.truncate(words.trim_end().len());
    if words.is_empty() { folded } else { words }
}
