//! Shell quoting for the arguments of printed commands.

/// Formats `text` as one shell argument, quoting it if the shell would split or expand it.
pub fn shell_word(text: &str) -> String {
    if cfg!(windows) { quote_windows(text) } else { quote_sh(text) }
}

/// Like [`shell_word`], but uses double quotes if no shell would expand anything inside them.
pub fn portable_word(text: &str) -> String {
    if text.chars().all(char::is_alphanumeric) || cfg!(windows) || text.contains(['"', '$', '`', '\\', '!']) {
        shell_word(text)
    } else {
        format!("\"{text}\"")
    }
}

fn single_quote_sh(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}

fn quote_sh(text: &str) -> String {
    if !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || "-_./+,:@%".contains(c)) {
        text.to_owned()
    } else {
        single_quote_sh(text)
    }
}

/// Quotes `text` for both cmd and PowerShell, or for PowerShell alone if no form works in both.
fn quote_windows(text: &str) -> String {
    if !text.is_empty() && text.chars().all(is_plain_on_windows) {
        return text.to_owned();
    }
    // Within double quotes PowerShell still expands `$name` and backticks, and ends the string at a curly quote.
    let has_variable = text.split('$').skip(1).any(|rest| !rest.starts_with(' '));
    if has_variable || text.contains(['`', '“', '”', '„']) {
        return quote_special_chars(text).unwrap_or_else(|| single_quote_powershell(text));
    }
    // Within double quotes cmd still expands `%NAME%`.
    if text.matches('%').count() > 1 {
        return quote_special_chars(text).unwrap_or_else(|| double_quote_windows(text));
    }
    double_quote_windows(text)
}

fn is_plain_on_windows(c: char) -> bool {
    c.is_alphanumeric() || r"-_./+:\".contains(c)
}

fn double_quote_windows(text: &str) -> String {
    // Backslashes before a quote are doubled, because the last one would otherwise escape it.
    let escape_trailing = |part: &str| format!("{part}{}", &part[part.trim_end_matches('\\').len()..]);
    format!("\"{}\"", text.split('"').map(escape_trailing).collect::<Vec<_>>().join("\"\""))
}

/// Quotes only the special characters, as in `a" $"b`. A quote between `$` or `%` and a name prevents expansion in both
/// shells. Returns `None` if `text` cannot be quoted this way.
fn quote_special_chars(text: &str) -> Option<String> {
    let is_unsupported = text.contains(['"', '`', '“', '”', '„'])
        || ["$(", "${", "$$", "$?", "$^"].iter().any(|sequence| text.contains(sequence));
    let (mut word, mut is_quoted) = (String::new(), false);
    for c in text.chars() {
        let is_bare = is_plain_on_windows(c) || (c == '%' && word.is_empty());
        if is_bare == is_quoted {
            // Insert the quote before trailing backslashes, which would otherwise escape it.
            word.insert(word.trim_end_matches('\\').len(), '"');
            is_quoted = !is_quoted;
        }
        word.push(c);
    }
    word.extend(is_quoted.then_some('"'));
    // PowerShell ends a word that begins with a quote at the next quote.
    (!is_unsupported && !word.starts_with(['"', '-'])).then_some(word)
}

fn single_quote_powershell(text: &str) -> String {
    let doubled = |c: char| std::iter::repeat_n(c, 1 + usize::from("'‘’‚‛".contains(c)));
    format!("'{}'", text.chars().flat_map(doubled).collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_for_sh_and_windows() {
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
            assert_eq!((quote_sh(text).as_str(), quote_windows(text).as_str()), (sh, windows));
        }
    }
}
