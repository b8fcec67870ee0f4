//! Wraps prose to the terminal width. Tables, source excerpts and commands are left intact.

use std::borrow::Cow;

use textwrap::core::{Word, display_width};
use textwrap::{Options, WordSeparator, WordSplitter};

/// The minimum width available after indentation for a line to be wrapped.
const MIN_COLUMNS: usize = 30;

/// Wraps each line of `text` at `width` columns.
pub(crate) fn wrap(text: &str, width: usize) -> String {
    text.split('\n').flat_map(|line| wrap_line(line, width)).collect::<Vec<_>>().join("\n")
}

/// Wraps the last column of a line, aligning continuation lines with that column.
fn wrap_line(line: &str, width: usize) -> Vec<Cow<'_, str>> {
    let (head, text) = line.split_at(line.rfind("  ").map_or(0, |index| index + 2));
    let indent = " ".repeat(display_width(head));
    if display_width(line) <= width || indent.len() + MIN_COLUMNS > width || is_excerpt(line) {
        return vec![line.into()];
    }
    let options = Options::new(width)
        .initial_indent(head)
        .subsequent_indent(&indent)
        .break_words(false)
        .word_splitter(WordSplitter::NoHyphenation)
        .word_separator(WordSeparator::Custom(split_words));
    textwrap::wrap(text, options)
}

/// Returns `true` if `line` is part of a source excerpt, which has a `|` in the margin.
fn is_excerpt(line: &str) -> bool {
    // The margin may contain ANSI colour codes.
    let is_margin = |character: char| character.is_ascii_digit() || " \u{1b}[;m".contains(character);
    line.trim_start_matches(is_margin).starts_with('|')
}

/// Splits `text` at spaces, except in a command, in quotes, and between an option and its value.
fn split_words(text: &str) -> Box<dyn Iterator<Item = Word<'_>> + '_> {
    let (mut words, mut start, mut in_quotes) = (Vec::new(), 0, false);
    for (index, character) in text.char_indices() {
        in_quotes ^= matches!(character, '"' | '`');
        let word = &text[start..index];
        if character != ' ' || in_quotes || (word.starts_with("--") && !word.contains([' ', ',', '.', ';'])) {
            continue;
        }
        if word == "saylau" && (start == 0 || text[..start].ends_with(": ")) {
            break;
        }
        words.push(Word::from(&text[start..=index]));
        start = index + 1;
    }
    Box::new(words.into_iter().chain([Word::from(&text[start..])]))
}

#[cfg(test)]
mod tests {
    use super::wrap;

    #[test]
    fn wraps_prose_with_hanging_indent() {
        let row = "Checks   No problems found. To check the names too, add --candidates.\n";
        assert_eq!(wrap(row, 45), "Checks   No problems found. To check the\n         names too, add --candidates.\n");
    }

    #[test]
    fn commands_and_options_are_not_broken() {
        let command = "saylau certify ballots.csv --kind president --date 1999-01-10";
        assert_eq!(wrap(&format!("Next  {command}"), 40), format!("Next  {command}"));
        assert_eq!(wrap(&format!("Then run: {command}"), 40), format!("Then run:\n{command}"));
        let advice = "If they are one person, add --same \"A. Ash=Ash\" to the command.";
        assert_eq!(wrap(advice, 40), "If they are one person, add\n--same \"A. Ash=Ash\" to the command.");
    }

    #[test]
    fn tables_and_excerpts_are_not_wrapped() {
        for line in [
            "  Communist People's Party of Kazakhstan  94,140  1.98%  no seat",
            "12 | Communist People's Party of Kazakhstan,94140,no seat",
            "\u{1b}[1m\u{1b}[94m12\u{1b}[0m \u{1b}[94m|\u{1b}[0m Communist People's Party of Kazakhstan,94140",
        ] {
            assert_eq!(wrap(line, 40), line);
        }
    }
}
