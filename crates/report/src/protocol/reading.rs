//! The annex on how the files were read: what was assumed and found. It speaks to a commission, not to a user.

use saylau_record::record::Record;
use saylau_tally::finding::Code;
use saylau_words::{Values, Words};

use super::blocks::{Block, Column, Section};
use crate::view::assumed;
use crate::view::inputs::InputsView;

/// The findings that speak of what the program lacks.
const LAW_IN_PART: [Code; 2] = [Code::LawNotAvailable, Code::RuleNotAvailable];

pub(super) fn section(record: &Record, words: &Words) -> Section {
    let inputs = InputsView::of(record, words);
    let mut blocks = vec![Block::text(inputs.basis)];
    if !inputs.assumed.is_empty() {
        blocks.push(Block::heading(words.plain("section-assumed")));
        let of_law = |(code, _): &(&str, String)| LAW_IN_PART.iter().any(|other| other.name() == *code);
        let (law, files): (Vec<_>, Vec<_>) = assumed::by_code(record, words).into_iter().partition(of_law);
        blocks.extend(files.iter().map(|(_, line)| Block::text(without_advice(line))));

        blocks.extend((!law.is_empty()).then(|| Block::text(words.plain("protocol-law-in-part"))));
    }
    let found = inputs.counts.into_iter().map(|row| [row.heading, row.said]);
    let found = Block::table([(Column::Text, ""), (Column::Number, "")], found, words);
    blocks.extend([Block::heading(words.plain("section-findings")), found.unwrap_or_else(|| Block::text(inputs.none))]);
    blocks.extend(inputs.rows_set_aside.map(Block::text));
    blocks.push(Block::note(words.say("verify-made", &Values::default().text("program", &record.program))));
    Section::of(blocks)
}

/// A message without its closing advice to name an option or to edit `election.toml`. Records of every release hold
/// such messages as finished text, so the advice is cut off here.
pub(super) fn without_advice(message: &str) -> String {
    let (mut clause, mut quotes) = (None, 0_usize);
    for (at, sign) in message.char_indices() {
        let (before, rest) = message.split_at(at);
        // The full stop of an initial ends no sentence.
        let ends_clause = rest.starts_with("; ") || (rest.starts_with(". ") && !before.ends_with(char::is_uppercase));
        let is_option = rest.strip_prefix("--").is_some_and(|name| name.starts_with(|c: char| c.is_ascii_lowercase()));
        match (sign, clause) {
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
    use super::without_advice;

    #[test]
    fn advice_is_cut_off_and_every_fact_stays() {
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
            assert_eq!(without_advice(message), fact);
        }
    }
}
