//! Normalises names that look alike.

/// Folds away differences that readers overlook: case, quotes, spaces, hyphens, Latin homoglyphs, `ё` for `е`, Kazakh
/// letters typed on a Russian keyboard, and leading zeros. A separator between two numbers is kept.
pub fn fold(name: &str) -> String {
    let mut folded = String::with_capacity(name.len());
    let mut gap = false;
    let capitals = name.to_uppercase();
    let mut letters = capitals.chars().peekable();
    while let Some(letter) = letters.next() {
        // Unicode's tables are slow to search, and most letters here are Cyrillic.
        if !(matches!(letter, 'А'..='Я') || letter.is_alphanumeric()) {
            gap = true;
            continue;
        }
        let last = folded.chars().next_back();
        let behind_digit = last.is_some_and(|last| last.is_ascii_digit());
        if gap && behind_digit && letter.is_ascii_digit() {
            folded.push(' ');
        }
        let starts_number = gap || !behind_digit;
        gap = false;
        let leads = letter == '0' && starts_number && letters.peek().is_some_and(char::is_ascii_digit);
        if leads {
            // Drop a leading zero, so that the next digit starts the number.
            gap = behind_digit || folded.ends_with(' ');
            if folded.ends_with(' ') {
                folded.pop();
            }
            continue;
        }
        folded.push(cyrillic(letter));
    }
    folded
}

/// Returns the Russian letter that a capital letter resembles or is often typed as.
fn cyrillic(letter: char) -> char {
    match letter {
        // Full-width forms of ASCII characters.
        '！'..='～' => {
            let narrow = u8::try_from(u32::from(letter) - 0xFEE0).map_or(letter, char::from);
            if narrow.is_ascii_alphabetic() { cyrillic(narrow) } else { narrow }
        }
        'A' | 'Α' | 'Ә' | 'Ə' => 'А',
        'B' | 'Β' => 'В',
        'C' => 'С',
        'E' | 'Ε' | 'Ё' | 'Ë' => 'Е',
        'H' | 'Η' | 'Ң' | 'Һ' => 'Н',
        // A combining breve is ignored, so `Й` must fold to `И` too.
        'I' | 'Ι' | 'І' | 'Й' => 'И',
        'K' | 'Κ' | 'Қ' => 'К',
        'M' | 'Μ' => 'М',
        'O' | 'Ο' | 'Ө' => 'О',
        'P' | 'Ρ' => 'Р',
        'T' | 'Τ' => 'Т',
        'X' | 'Χ' => 'Х',
        'Y' | 'Υ' | 'Ұ' | 'Ү' => 'У',
        'Ғ' => 'Г',
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn similar_names_fold_together() {
        for (one, other) in [
            ("Отан", "«ОТАН»"),
            ("Отан", "Oтaн"),
            ("Ақ жол", "Ак-Жол"),
            ("Алёна", "Алена"),
            ("Ақмола  облысы", "Акмола облысы "),
            ("017", "17"),
            ("АКМ/007", "AKM/7"),
            ("№ 5", "5"),
            ("Отан\u{200b}", "Отан"),
            ("Α", "А"),
            ("ＡＫＭ", "АКМ"),
            ("Андрей", "Андреи\u{306}"),
        ] {
            assert_eq!(fold(one), fold(other), "{one} {other}");
        }
    }

    #[test]
    fn numbers_stay_separate() {
        for (one, other) in [
            ("1-11", "11-1"),
            ("1/1", "11"),
            ("1/01", "10/1"),
            ("10", "1"),
            ("0", ""),
            ("5a", "5b"),
            ("1 0", "1"),
            ("100", "1 00"),
        ] {
            assert_ne!(fold(one), fold(other), "{one} {other}");
        }
        assert_eq!((fold("1/01"), fold("00")), ("1 1".to_owned(), "0".to_owned()));
    }
}
