//! Puts names, cells and columns into messages.

use std::path::Path;

use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};
use saylau_tally::text::is_control;

/// A remark with the name of the sheet that it is about.
pub fn in_sheet(name: &str, remark: Message) -> Message {
    joined([Message::same(format!("“{}”", visible(name))), remark], ": ")
}

/// Formats the first few names in quotes, with an ellipsis if there are more.
pub fn quoted_names(names: impl IntoIterator<Item: AsRef<str>>) -> Message {
    const SHOWN: usize = 4;
    let names = Vec::from_iter(names);
    let shown = names.iter().take(SHOWN).map(|name| say!("“{}”", visible(name.as_ref())));
    joined(shown.chain((names.len() > SHOWN).then(|| Message::same("…"))), ", ")
}

/// Formats 0-based column indices for `--column`, such as `2-4,7`.
pub fn range(columns: &[usize]) -> String {
    let run = |run: &[usize]| match run {
        [first, .., last] => format!("{}-{}", first + 1, last + 1),
        _ => (run[0] + 1).to_string(),
    };
    columns.chunk_by(|one, next| one + 1 == *next).map(run).collect::<Vec<_>>().join(",")
}

/// Lists columns for a message, each by its quoted header or else its position.
pub fn column_names<'h>(columns: impl Iterator<Item = (usize, &'h str)>) -> Message {
    let names = columns.map(|(position, header)| match visible(header) {
        header if header.is_empty() => say!("column {}", position),
        header => Message::same(format!("“{header}”")),
    });
    let names: Vec<Message> = names.collect();
    Message::in_each_language(|language| names.iter().map(|name| name.get(language)).collect::<Vec<_>>().join(", "))
}

/// Formats the most frequent values with their row counts, such as `“a” (12), empty (3)`.
pub fn value_counts(values: &[(&str, u64)]) -> Message {
    const SHOWN: usize = 5;
    let mut values = values.to_vec();
    values.sort_by_key(|(value, rows)| (std::cmp::Reverse(*rows), *value));
    let shown = values.iter().take(SHOWN).map(|(value, rows)| match truncated(value) {
        value if value.is_empty() => say!("empty ({rows})"),
        value => say!("{} ({rows})", say!("“{}”", value)),
    });
    joined(shown.chain((values.len() > SHOWN).then(|| Message::same("…"))), ", ")
}

/// The most characters shown of a header or cell.
const MAX_CHARS: usize = 32;

/// How many examples are shown of a column's cells, or of uncounted lines.
pub const EXAMPLES: usize = 3;

/// Lists the first few names, followed by "and N more".
pub fn first_few(all: &[impl AsRef<str>]) -> Message {
    let first = all.iter().take(EXAMPLES).map(AsRef::as_ref).collect::<Vec<_>>().join(", ");
    match all.len().saturating_sub(EXAMPLES) {
        0 => Message::same(first),
        more => say!("{first} and {more} more"),
    }
}

/// The label of an account. Rare accounts are labelled with their `--column` name.
pub fn account(account: Account) -> Message {
    match account {
        Account::OnList => say!("voters on the list"),
        Account::Issued => say!("ballots issued"),
        Account::InBoxes => say!("ballots cast"),
        Account::Valid => say!("valid ballots"),
        Account::Invalid => say!("invalid ballots"),
        Account::Blank => say!("blank ballots"),
        other => say!("protocol line {}", other.name()),
    }
}

pub fn truncated(text: &str) -> String {
    let text = visible(text);
    text.char_indices().nth(MAX_CHARS).map_or_else(|| text.clone(), |(end, _)| format!("{}…", &text[..end]))
}

/// Joins messages with a separator, in each language.
pub fn joined(parts: impl IntoIterator<Item = Message>, between: &str) -> Message {
    let parts: Vec<Message> = parts.into_iter().collect();
    Message::in_each_language(|language| parts.iter().map(|part| part.get(language)).collect::<Vec<_>>().join(between))
}

/// Replaces the control characters in a message, so that text from a file cannot control the terminal.
pub fn sanitized(message: &Message) -> Message {
    Message::in_each_language(|language| message.get(language).replace(is_control, "\u{fffd}"))
}

/// Quotes a text as one shell argument, if it needs quoting.
pub(crate) fn shell_word(text: &str) -> String {
    let is_plain = text.chars().all(|letter| letter.is_alphanumeric() || "=_-.".contains(letter));
    if is_plain && !text.is_empty() { text.to_owned() } else { saylau_tally::text::quoted_word(text) }
}

/// Formats a 0-based column index for `--column`, as a range if another column has its number for a header.
pub fn position_among(headers: &[String], at: usize) -> String {
    let position = (at + 1).to_string();
    if headers.contains(&position) { format!("{position}-{position}") } else { position }
}

/// The last component of a `path`. A result must not name the folders above it.
pub fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}
