//! What a protocol is made of: headings, sentences and tables. The templates lay these out and know nothing of
//! elections, so neither form can tell a fact that the other leaves out.

use serde::Serialize;

use saylau_tally::text::visible;
use saylau_words::{Words, number_words, numbers};

/// A section of more lines may be split between sheets: keeping it whole would leave most of a sheet empty.
const KEPT_WHOLE: usize = 40;

/// Blocks that are read together.
#[derive(Serialize)]
pub(super) struct Section {
    pub(super) blocks: Vec<Block>,
    /// Whether it stays on one sheet, if it has room on one.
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
    /// An outcome.
    Strong {
        text: String,
    },
    /// Small print.
    Note {
        text: String,
    },
    /// `head` is empty where the rows explain themselves.
    Table {
        columns: Vec<Column>,
        head: Vec<String>,
        rows: Vec<Vec<String>>,
    },
    /// Labels, each with a line to fill in by hand.
    Blanks {
        labels: Vec<String>,
    },
    /// Room for the seal, with small print beside it.
    Seal {
        text: String,
        notes: Vec<String>,
    },
}

/// How the cells of a column are set.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Column {
    /// A short text that says what the row is about.
    Label,
    Text,
    /// The number that the row establishes.
    Figure,
    /// Any other number.
    Number,
    /// Small print, such as a figure in words.
    Note,
    /// Room for a signature.
    Signature,
}

impl Section {
    pub(super) fn of(blocks: impl IntoIterator<Item = Block>) -> Self {
        let blocks: Vec<Block> = blocks.into_iter().collect();
        Self { is_whole: blocks.iter().map(Block::lines).sum::<usize>() <= KEPT_WHOLE, blocks }
    }
}

/// Puts `first` above the first section, so that no heading is left alone at the foot of a sheet.
pub(super) fn headed(first: impl IntoIterator<Item = Block>, mut sections: Vec<Section>) -> Vec<Section> {
    if let Some(section) = sections.first_mut() {
        section.blocks.splice(..0, first);
    }
    sections
}

impl Block {
    pub(super) fn title(text: impl AsRef<str>) -> Self {
        Self::Title { text: printable(text) }
    }

    pub(super) fn heading(text: impl AsRef<str>) -> Self {
        Self::Heading { text: printable(text) }
    }

    pub(super) fn text(text: impl AsRef<str>) -> Self {
        Self::Text { text: printable(text) }
    }

    pub(super) fn strong(text: impl AsRef<str>) -> Self {
        Self::Strong { text: printable(text) }
    }

    pub(super) fn note(text: impl AsRef<str>) -> Self {
        Self::Note { text: printable(text) }
    }

    /// A table of columns, each with the key of its header or none. Columns without any content are left out.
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
            head: keys.map(|key| words.plain(key)).collect(),
            rows: rows.iter().map(|row| used.iter().map(|at| printable(&row[*at])).collect()).collect(),
        })
    }

    pub(super) fn lines(&self) -> usize {
        if let Self::Table { rows, .. } = self { rows.len() + 1 } else { 1 }
    }
}

/// A number in digits and in words.
pub(super) fn figure(number: u64, words: &Words) -> (String, String) {
    (numbers::whole(number, words.language()), number_words::in_words(number, words.language()))
}

/// Reasons and the names of files may hold any character, even one that turns the text round.
fn printable(text: impl AsRef<str>) -> String {
    visible(&text.as_ref().replace(['\n', '\r', '\t'], " ")).into_owned()
}
