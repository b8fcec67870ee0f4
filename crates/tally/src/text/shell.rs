//! Words of printed commands, quoted so that they can be pasted.

/// A text as one word of a command, in quotes where a shell would take it apart or change it.
#[doc(hidden)]
pub fn shell_word(text: &str) -> String {
    if cfg!(windows) { for_windows(text) } else { for_sh(text) }
}

/// As [`shell_word`], but for `sh` always in quotes, so that a reader sees where a doubtful name begins and ends.
#[doc(hidden)]
pub fn quoted_word(text: &str) -> String {
    if cfg!(windows) { for_windows(text) } else { quoted_for_sh(text) }
}

/// As [`shell_word`], but in double quotes where every shell leaves the text alone, as people write a name.
#[doc(hidden)]
pub fn portable_word(text: &str) -> String {
    if text.chars().all(char::is_alphanumeric) || cfg!(windows) || text.contains(['"', '$', '`', '\\', '!']) {
        shell_word(text)
    } else {
        format!("\"{text}\"")
    }
}

fn quoted_for_sh(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}

fn for_sh(text: &str) -> String {
    if !text.is_empty() && text.chars().all(|letter| letter.is_alphanumeric() || "-_./+,:@%".contains(letter)) {
        text.to_owned()
    } else {
        quoted_for_sh(text)
    }
}

/// One spelling for both cmd and PowerShell. Where there is none, it is that of PowerShell.
fn for_windows(text: &str) -> String {
    if !text.is_empty() && text.chars().all(is_plain_on_windows) {
        return text.to_owned();
    }
    // Within double quotes PowerShell still replaces `$name` and backticks, and takes typographic quotes for the end.
    let has_variable = text.split('$').skip(1).any(|rest| !rest.starts_with(' '));
    if has_variable || text.contains(['`', '“', '”', '„']) {
        return in_pieces(text).unwrap_or_else(|| in_single_quotes(text));
    }
    // Within double quotes cmd still replaces `%NAME%`.
    if text.matches('%').count() > 1 {
        return in_pieces(text).unwrap_or_else(|| in_double_quotes(text));
    }
    in_double_quotes(text)
}

fn is_plain_on_windows(letter: char) -> bool {
    letter.is_alphanumeric() || r"-_./+:\".contains(letter)
}

fn in_double_quotes(text: &str) -> String {
    // Backslashes before a quote are doubled, or the last one would swallow it.
    let guarded = |part: &str| format!("{part}{}", &part[part.trim_end_matches('\\').len()..]);
    format!("\"{}\"", text.split('"').map(guarded).collect::<Vec<_>>().join("\"\""))
}

/// Quotes only the signs, as in `a" $"b`: a quote between a sign and a name keeps either shell from seeing a variable.
fn in_pieces(text: &str) -> Option<String> {
    let is_hopeless = text.contains(['"', '`', '“', '”', '„'])
        || ["$(", "${", "$$", "$?", "$^"].iter().any(|signs| text.contains(signs));
    let (mut word, mut is_quoted) = (String::new(), false);
    for letter in text.chars() {
        let is_bare = is_plain_on_windows(letter) || (letter == '%' && word.is_empty());
        if is_bare == is_quoted {
            // A quote opens before backslashes, which would swallow it.
            word.insert(word.trim_end_matches('\\').len(), '"');
            is_quoted = !is_quoted;
        }
        word.push(letter);
    }
    word.extend(is_quoted.then_some('"'));
    // PowerShell ends a word that begins with a quote at the next one.
    (!is_hopeless && !word.starts_with(['"', '-'])).then_some(word)
}

fn in_single_quotes(text: &str) -> String {
    let doubled = |letter: char| std::iter::repeat_n(letter, 1 + usize::from("'‘’‚‛".contains(letter)));
    format!("'{}'", text.chars().flat_map(doubled).collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_is_quoted_for_sh_and_for_both_shells_of_windows() {
        for (text, sh, windows) in [
            ("сайлау/out-1.2", "сайлау/out-1.2", "сайлау/out-1.2"),
            ("", "''", r#""""#),
            (r"C:\town\", r"'C:\town\'", r"C:\town\"),
            ("my town", "'my town'", r#""my town""#),
            (r"my town\", r"'my town\'", r#""my town\\""#),
            (">50", "'>50'", r#"">50""#),
            ("@a,b", "@a,b", r#""@a,b""#),
            ("O'Neil & Co", r"'O'\''Neil & Co'", r#""O'Neil & Co""#),
            (r#"the "Ak Zhol""#, r#"'the "Ak Zhol"'"#, r#""the ""Ak Zhol""""#),
            ("7%", "7%", r#""7%""#),
            ("%PATH%", "%PATH%", r#"%PATH"%""#),
            ("a %OS% b", "'a %OS% b'", r#"a" %"OS"% "b"#),
            ("a $b", "'a $b'", r#"a" $"b"#),
            (r"C:\$a\b", r"'C:\$a\b'", r#"C:"\$"a\b"#),
            ("$a", "'$a'", "'$a'"),
            ("a$(b)", "'a$(b)'", "'a$(b)'"),
            ("“O’Neil”", "'“O’Neil”'", "'“O’’Neil”'"),
        ] {
            assert_eq!((for_sh(text).as_str(), for_windows(text).as_str()), (sh, windows));
        }
    }
}
