//! The building blocks of a protocol: headings, sentences and tables. The templates only lay these out, so the HTML and
//! PDF versions always state the same facts.

use saylau_i18n::{Words, number_words};
use saylau_tally::text::visible;
use serde::Serialize;

/// The maximum number of lines that are kept on one sheet. Keeping longer sections together would leave most of a sheet
/// empty.
const MAX_UNBROKEN_LINES: usize = 40;

/// A group of related blocks.
#[derive(Serialize)]
pub(super) struct Section {
    pub(super) blocks: Vec<Block>,
    /// Whether to keep the section on one sheet if it fits.
    pub(super) is_whole: bool,
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(super) enum Block {
    /// The heading of a contest, of the decision or of an annex.
    Title {
        text: String,
    },
    Heading {
        text: String,
    },
    Text {
        text: String,
    },
    /// Emphasised text, used for outcomes.
    Strong {
        text: String,
    },
    /// Small print.
    Note {
        text: String,
    },
    /// A table. `head` is empty if the rows need no header.
    Table {
        columns: Vec<Column>,
        head: Vec<String>,
        rows: Vec<Vec<String>>,
        /// The label of a space for the seal beside the table.
        seal: Option<String>,
    },
    /// Labels, each with a line to fill in by hand.
    Blanks {
        labels: Vec<String>,
    },
}

/// The style of a table column.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Column {
    /// A short text that identifies the row.
    Label,
    Text,
    /// The main number of the row.
    Figure,
    /// Any other number.
    Number,
    /// Small print, such as a figure in words.
    Note,
    /// Space for a signature.
    Signature,
}

impl Section {
    pub(super) fn new(blocks: impl IntoIterator<Item = Block>) -> Self {
        let blocks: Vec<Block> = blocks.into_iter().collect();
        Self { is_whole: blocks.iter().map(Block::lines).sum::<usize>() <= MAX_UNBROKEN_LINES, blocks }
    }
}

/// Prepends `first` to the first section, so that a heading is never stranded at the bottom of a sheet.
pub(super) fn prepend_heading(first: impl IntoIterator<Item = Block>, mut sections: Vec<Section>) -> Vec<Section> {
    if let Some(section) = sections.first_mut() {
        section.blocks.splice(..0, first);
    }
    sections
}

impl Block {
    pub(super) fn title(text: impl AsRef<str>) -> Self {
        Self::Title { text: sanitize(text) }
    }

    pub(super) fn heading(text: impl AsRef<str>) -> Self {
        Self::Heading { text: sanitize(text) }
    }

    pub(super) fn text(text: impl AsRef<str>) -> Self {
        Self::Text { text: sanitize(text) }
    }

    pub(super) fn strong(text: impl AsRef<str>) -> Self {
        Self::Strong { text: sanitize(text) }
    }

    pub(super) fn note(text: impl AsRef<str>) -> Self {
        Self::Note { text: sanitize(text) }
    }

    /// Builds a table that has a column of labels followed by columns of numbers.
    pub(super) fn numbers(head: Vec<String>, rows: Vec<Vec<String>>) -> Self {
        let columns = [Column::Text].into_iter().chain(head.iter().skip(1).map(|_| Column::Number)).collect();
        Self::Table { columns, head, rows, seal: None }
    }

    /// Builds a table from column styles and header message keys, which may be empty. Omits empty columns, and returns
    /// `None` if all are empty.
    pub(super) fn table<const N: usize>(
        columns: [(Column, &str); N],
        rows: impl IntoIterator<Item = [String; N]>,
        words: &Words,
    ) -> Option<Self> {
        let rows: Vec<[String; N]> = rows.into_iter().collect();
        let used: Vec<usize> = (0..N).filter(|at| rows.iter().any(|row| !row[*at].is_empty())).collect();
        let keys = used.iter().map(|at| columns[*at].1).filter(|key| !key.is_empty());
        (!used.is_empty()).then(|| Self::Table {
            columns: used.iter().map(|at| columns[*at].0).collect(),
            head: keys.map(|key| words.message(key)).collect(),
            rows: rows.iter().map(|row| used.iter().map(|at| sanitize(&row[*at])).collect()).collect(),
            seal: None,
        })
    }

    pub(super) fn lines(&self) -> usize {
        if let Self::Table { rows, .. } = self { rows.len() + 1 } else { 1 }
    }
}

/// Returns a number in digits and in words.
pub(super) fn spell_number(number: u64, words: &Words) -> (String, String) {
    spell_votes(number, &words.with_decimals(0))
}

/// Like [`spell_number`], for votes, ballots or voters. The decimals of a weight follow its words as a fraction.
pub(super) fn spell_votes(units: u64, words: &Words) -> (String, String) {
    let one = 10_u64.saturating_pow(words.decimals().into());
    let fraction = if units.is_multiple_of(one) { String::new() } else { format!(" {}/{one}", units % one) };
    (words.votes(units), number_words::in_words(units / one, words.language()) + &fraction)
}

/// Makes control characters visible. Reasons and file names may contain anything, including bidirectional overrides.
fn sanitize(text: impl AsRef<str>) -> String {
    visible(&text.as_ref().replace(['\n', '\r', '\t'], " ")).into_owned()
}
