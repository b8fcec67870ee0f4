//! The annex on how the files were read, with the assumptions and findings. It is written for a commission, so it omits
//! command-line advice.

use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_tally::finding::Code;

use super::blocks::{Block, Column, Section};
use crate::view::assumptions;
use crate::view::inputs::InputsView;

/// The findings that report a law or rule as unavailable to the program.
const UNAVAILABLE_LAW_CODES: [Code; 2] = [Code::LawNotAvailable, Code::RuleNotAvailable];

pub(super) fn section(record: &Record, words: &Words) -> Section {
    let inputs = InputsView::new(record, words);
    let mut blocks = vec![Block::text(inputs.basis)];
    if !inputs.assumed.is_empty() {
        blocks.push(Block::heading(tr!(words, "section-assumed")));
        let is_about_law = |(code, _): &(&str, String)| UNAVAILABLE_LAW_CODES.iter().any(|other| other.name() == *code);
        let (law, files): (Vec<_>, Vec<_>) = assumptions::by_code(record, words).into_iter().partition(is_about_law);
        blocks.extend(files.iter().map(|(_, line)| Block::text(strip_advice(line))));

        blocks.extend((!law.is_empty()).then(|| Block::text(tr!(words, "protocol-law-in-part"))));
    }
    let found = inputs.counts.into_iter().map(|row| [row.heading, row.said]);
    let found = Block::table([(Column::Text, ""), (Column::Number, "")], found, words);
    blocks.extend([Block::heading(tr!(words, "section-findings")), found.unwrap_or_else(|| Block::text(inputs.none))]);
    blocks.extend(inputs.rows_set_aside.map(Block::text));
    blocks.push(Block::note(tr!(words, "verify-made", program = record.program)));
    Section::new(blocks)
}

/// Removes a message's closing advice to pass an option or edit `election.toml`. Records store these messages as
/// finished text, so the advice has to be stripped here.
pub(crate) fn strip_advice(message: &str) -> String {
    let (mut clause, mut quotes) = (None, 0_usize);
    for (at, character) in message.char_indices() {
        let (before, rest) = message.split_at(at);
        // A full stop after an initial does not end the sentence.
        let ends_clause = rest.starts_with("; ") || (rest.starts_with(". ") && !before.ends_with(char::is_uppercase));
        let is_option = rest.strip_prefix("--").is_some_and(|name| name.starts_with(|c: char| c.is_ascii_lowercase()));
        match (character, clause) {
            ('“' | '«', _) => quotes += 1,
            ('”' | '»', _) => quotes = quotes.saturating_sub(1),
            _ if quotes > 0 => {}
            _ if ends_clause => clause = Some(before),
            (_, Some(fact)) if is_option || rest.starts_with("election.toml") => return format!("{fact}."),
            _ => {}
        }
    }
    message.to_owned()
}

#[cfg(test)]
mod tests {
    use super::strip_advice;

    #[test]
    fn strips_advice_and_keeps_facts() {
        for (message, fact) in [
            ("It was decided that day; --decided-on names another.", "It was decided that day."),
            (
                "All count: a; b. Without “c” it differs; --skip \"z=c; d\" leaves it out.",
                "All count: a; b. Without “c” it differs.",
            ),
            ("They are two; if A. Ash is “Ash; A”, add --same.", "They are two."),
            ("It is a region. To state it, set `level` in election.toml.", "It is a region."),
            ("One is empty; “--none” is blank.", "One is empty; “--none” is blank."),
        ] {
            assert_eq!(strip_advice(message), fact);
        }
    }
}
