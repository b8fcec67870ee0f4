//! Errors that prevent a folder or file from being read.
//!
//! An error is fatal: the folder's definition is invalid, or a file does not match it. A problem with a single row is
//! not an error but a [`saylau_tally::finding::Finding`], and the row is set aside.

use std::fmt;
use std::ops::Range;
use std::path::{Path, PathBuf};

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::text::{Language, visible};

use crate::excerpt::{self, Style};
use crate::toml_text::TomlText;

/// An error reading a folder or file.
///
/// [`Display`](fmt::Display) gives one line. [`Error::render`] also shows and marks the source line.
pub struct Error(Box<Inner>);

struct Inner {
    kind: ErrorKind,
    file: String,
    /// The folder to display in front of the file. Empty for the working directory.
    folder: PathBuf,
    spot: Option<Location>,
    message: Message,
    label: Message,
    help: Option<Message>,
    sheets: Vec<String>,
}

/// The category of an [`Error`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ErrorKind {
    /// The file does not exist.
    Missing,
    /// The path is not a regular file.
    NotAFile,
    /// The path leads outside the election folder.
    Outside,
    /// The operating system refused to read the file.
    Unreadable,
    /// The file is invalid in its encoding, which is UTF-8 unless another is stated or detected.
    NotUtf8,
    /// The file has a known non-tabular format, such as an image.
    NotText,
    /// The compressed data, archive or workbook is corrupt.
    Broken,
    /// The file exceeds a size limit.
    TooLarge,
    /// The file is empty or ends within its header.
    Empty,
    /// `election.toml` is not valid TOML, or has an unknown key or a value of the wrong type.
    Syntax,
    /// `election.toml` has an undefined, duplicate or inapplicable setting.
    Setting,
    /// A column that `election.toml` names is not in the file.
    ColumnMissing,
    /// A header that `election.toml` names occurs more than once in the file.
    ColumnRepeated,
    /// The register of stations has an invalid row.
    Register,
    /// A sum overflows 64 bits.
    Overflow,
    /// An internal error, not caused by the input.
    Internal,
}

impl ErrorKind {
    /// All kinds.
    pub const ALL: [Self; 16] = [
        Self::Missing,
        Self::NotAFile,
        Self::Outside,
        Self::Unreadable,
        Self::NotUtf8,
        Self::NotText,
        Self::Broken,
        Self::TooLarge,
        Self::Empty,
        Self::Syntax,
        Self::Setting,
        Self::ColumnMissing,
        Self::ColumnRepeated,
        Self::Register,
        Self::Overflow,
        Self::Internal,
    ];

    /// Returns a one-sentence explanation and remedy.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Missing => "The file does not exist: correct its name in `election.toml`, or put it into the folder.",
            Self::NotAFile => "The path is not a regular file; it may be a folder.",
            Self::Outside => "The path is outside the election folder: copy the file into it.",
            Self::Unreadable => "The operating system refused to read the file, or somebody changed it meanwhile.",
            Self::NotUtf8 => "The file is not valid in the expected encoding: save it as UTF-8, or set its `encoding`.",
            Self::NotText => "The file is not a table; it may be an image or a web page.",
            Self::Broken => "The archive or the workbook is damaged: get the file again.",
            Self::TooLarge => "The file exceeds the size limit; `--max-bytes` raises it.",
            Self::Empty => "The file is empty, or ends within its header.",
            Self::Syntax => {
                "`election.toml` is not valid TOML, or has an unknown key or a value of the wrong type; or a table cannot be read."
            }
            Self::Setting => "`election.toml` has a setting that is unknown, duplicated or not applicable.",
            Self::ColumnMissing => {
                "A column that `election.toml` names is not in the file; `saylau inspect` lists its columns."
            }
            Self::ColumnRepeated => {
                "A header that `election.toml` names appears more than once: refer to the column by its position."
            }
            Self::Register => "The register of stations has an invalid row.",
            Self::Overflow => "A sum of figures or of weights is larger than its limit.",
            Self::Internal => "This is a bug in the program, not in your files: please report it.",
        }
    }

    /// Returns the stable code, as listed in `docs/reference/findings.md`.
    pub fn code(self) -> &'static str {
        match self {
            Self::Missing => "missing",
            Self::NotAFile => "not-a-file",
            Self::Outside => "outside",
            Self::Unreadable => "unreadable",
            Self::NotUtf8 => "not-utf8",
            Self::NotText => "not-text",
            Self::Broken => "broken",
            Self::TooLarge => "too-large",
            Self::Empty => "empty",
            Self::Syntax => "syntax",
            Self::Setting => "setting",
            Self::ColumnMissing => "column-missing",
            Self::ColumnRepeated => "column-repeated",
            Self::Register => "register",
            Self::Overflow => "overflow",
            Self::Internal => "internal",
        }
    }
}

/// A location in a text file, with its source line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Location {
    /// The 1-based line number.
    pub line: usize,
    /// The text of the line, without its line ending.
    pub text: String,
    /// The range of `text` to mark.
    pub span: Range<usize>,
    /// The sheet and cell reference, if the file is a workbook.
    pub cell: Option<String>,
}

impl Location {
    /// Locates a byte range in a text. A multi-line range is cut at the end of its first line.
    pub fn in_text(text: &str, span: Range<usize>) -> Self {
        let start = text.floor_char_boundary(span.start);
        let line_start = text[..start].rfind('\n').map_or(0, |at| at + 1);
        let line_end = text[start..].find('\n').map_or(text.len(), |at| start + at);
        let line = text[line_start..line_end].trim_end_matches('\r');
        let end = line.floor_char_boundary(span.end.max(start).saturating_sub(line_start));
        let start = (start - line_start).min(line.len());
        Self {
            line: 1 + text[..line_start].bytes().filter(|byte| *byte == b'\n').count(),
            text: line.to_owned(),
            span: start..end.max(start),
            cell: None,
        }
    }

    /// Returns the 1-based column in characters.
    pub fn column(&self) -> usize {
        1 + self.text[..self.span.start].chars().count()
    }
}

impl Error {
    /// Creates an error about a file, without a location.
    pub fn new(kind: ErrorKind, file: impl Into<String>, message: Message) -> Self {
        Self(Box::new(Inner {
            kind,
            file: file.into(),
            folder: PathBuf::new(),
            spot: None,
            message,
            label: Message::default(),
            help: None,
            sheets: Vec::new(),
        }))
    }

    /// Creates an internal error.
    pub fn internal(message: impl Into<String>) -> Self {
        Self::new(ErrorKind::Internal, "", Message::same(message)).help(msg!("hint-report-bug"))
    }

    /// Creates the error for a file that duplicates another, whose votes would be counted twice.
    pub fn duplicate_file(file: impl Into<String>, other: &str) -> Self {
        let message = msg!("duplicate-file", other);
        Self::new(ErrorKind::Setting, file, message).help(msg!("hint-omit-one"))
    }

    /// Makes [`render`](Self::render) prefix the file with the election folder, so that the path can be opened.
    #[must_use]
    pub fn in_folder(mut self, folder: &Path) -> Self {
        // An error about the folder itself already has the full path.
        if Path::new(&self.0.file) != folder {
            folder.clone_into(&mut self.0.folder);
        }
        self
    }

    /// Sets the location.
    #[must_use]
    pub fn spot(mut self, spot: Location) -> Self {
        self.0.spot = Some(spot);
        self
    }

    /// Sets the location to the place in the TOML file that names the file.
    #[must_use]
    pub fn spot_in(mut self, file: &TomlText, span: Range<usize>) -> Self {
        if !self.0.file.is_empty() {
            self.0.message = msg!("code-with-detail", text = self.0.file, detail = self.0.message);
        }
        file.name().clone_into(&mut self.0.file);
        self.spot(file.spot(span))
    }

    /// Sets the label of the marked span.
    #[must_use]
    pub fn label(mut self, label: Message) -> Self {
        self.0.label = label;
        self
    }

    /// Sets the suggested remedy.
    #[must_use]
    pub fn help(mut self, help: Message) -> Self {
        self.0.help = Some(help);
        self
    }

    /// Sets the candidate sheets of an ambiguous workbook.
    #[must_use]
    pub(crate) fn sheets(mut self, sheets: Vec<String>) -> Self {
        self.0.sheets = sheets;
        self
    }

    /// Returns the candidate sheets, if the user must choose one.
    pub fn sheets_meant(&self) -> &[String] {
        &self.0.sheets
    }

    /// Returns the category of the error.
    pub fn kind(&self) -> ErrorKind {
        self.0.kind
    }

    /// Returns the file relative to the election folder, or an empty string if there is none.
    pub fn file(&self) -> &str {
        &self.0.file
    }

    /// Returns the 1-based line number, if any.
    pub fn line(&self) -> Option<usize> {
        self.0.spot.as_ref().map(|spot| spot.line)
    }

    /// Returns the 1-based column in characters, if any.
    pub fn column(&self) -> Option<usize> {
        self.0.spot.as_ref().map(Location::column)
    }

    /// Returns the source line, if any.
    pub fn text(&self) -> Option<&str> {
        self.0.spot.as_ref().map(|spot| spot.text.as_str())
    }

    /// Returns the message in English, without the location.
    pub fn message(&self) -> &str {
        self.message_in(Language::English)
    }

    /// Returns the message in `language`, without the location.
    pub fn message_in(&self, language: Language) -> &str {
        self.0.message.get(language)
    }

    /// Returns the suggested remedy in English, if any.
    pub fn help_text(&self) -> Option<&str> {
        self.help_in(Language::English)
    }

    /// Returns the suggested remedy in `language`, if any.
    pub fn help_in(&self, language: Language) -> Option<&str> {
        self.0.help.as_ref().map(|help| help.get(language))
    }

    /// Renders the error in English with its source line, optionally in colour.
    pub fn render(&self, colour: bool) -> String {
        self.render_in(colour, Language::English)
    }

    /// Renders the error in `language` with its source line, optionally in colour.
    pub fn render_in(&self, colour: bool, language: Language) -> String {
        let message = self.message_in(language);
        let file = self.0.folder.join(&self.0.file).display().to_string();
        let place = self.0.spot.as_ref().map(|spot| excerpt::Excerpt {
            file: &file,
            line: spot.line,
            text: &spot.text,
            span: spot.span.clone(),
            label: self.0.label.get(language),
        });
        let cell = self.0.spot.as_ref().and_then(|spot| spot.cell.as_deref());
        let title = if let Some(cell) = cell {
            format!("{cell}: {message}")
        } else if place.is_none() && !self.0.file.is_empty() {
            format!("{file}: {message}")
        } else {
            message.to_owned()
        };
        // The help may quote the file, so escape control characters.
        let shown = |help: &str| help.lines().map(|line| visible(line).into_owned()).collect::<Vec<_>>().join("\n");
        let help = self.help_in(language).map(shown);
        excerpt::render(self.0.kind.code(), &title, place.as_ref(), help.as_deref(), Style { colour, language })
    }
}

/// Formats the file, the location and the message.
impl ToMessage for Error {
    fn to_message(&self) -> Message {
        let mut place = match &self.0.spot {
            _ if self.0.file.is_empty() => String::new(),
            Some(spot) => format!("{}:{}:{}: ", self.0.file, spot.line, spot.column()),
            None => format!("{}: ", self.0.file),
        };
        if let Some(cell) = self.0.spot.as_ref().and_then(|spot| spot.cell.as_deref()) {
            place = format!("{place}{cell}: ");
        }
        msg!("concatenated", first = place, second = self.0.message)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_message().fmt(f)
    }
}

impl fmt::Debug for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.render(false))
    }
}

impl std::error::Error for Error {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn column_counts_characters() {
        let spot = Location::in_text("бір\nекі,4l2\n", 14..17);
        assert_eq!((spot.line, spot.text.as_str(), spot.column()), (2, "екі,4l2", 5));
        assert_eq!(&spot.text[spot.span.clone()], "4l2");
    }

    #[test]
    fn span_is_clamped_to_text() {
        let spot = Location::in_text("a", 5..9);
        assert_eq!((spot.line, spot.span.clone(), spot.column()), (1, 1..1, 2));
    }
}
