//! Why a folder or a file could not be read at all, with the place and the way out.
//!
//! An error stops everything: the folder does not say what it must, or a file is not what the folder says it is. A doubt
//! about one row is never an error; it is a [`saylau_tally::finding::Finding`] and the row is set aside.

use std::fmt;
use std::ops::Range;
use std::path::{Path, PathBuf};

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::text::{Language, visible};

use crate::excerpt;
use crate::toml_text::TomlText;

/// Why a folder or a file could not be read.
///
/// [`Display`](fmt::Display) gives one line; [`Error::render`] shows the line of the file with a mark under the culprit.
pub struct Error(Box<Inner>);

struct Inner {
    kind: ErrorKind,
    file: String,
    /// Where the file lies, for people; empty where the program stands there.
    folder: PathBuf,
    spot: Option<Spot>,
    message: Message,
    label: Message,
    help: Option<Message>,
    sheets: Vec<String>,
}

/// What sort of mistake an [`Error`] is about, for programs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ErrorKind {
    /// The file does not exist.
    Missing,
    /// The name leads to something that is not a file, such as a directory.
    NotAFile,
    /// The name leads out of the election's folder.
    Outside,
    /// The operating system refused to read the file.
    Unreadable,
    /// The file is not text in the encoding it is taken for, which is UTF-8 where nothing else is said or found.
    NotUtf8,
    /// The file is known for something else than rows of text, such as a picture.
    NotText,
    /// What the file is packed in, or the workbook it is, is broken.
    Broken,
    /// The file holds more than may be read of it.
    TooLarge,
    /// The file holds nothing, or less than its header.
    Empty,
    /// `election.toml` is not valid TOML, or holds an unknown key, or a value of a wrong type.
    Syntax,
    /// `election.toml` names something that does not exist, twice, or where it has no meaning.
    Setting,
    /// A column that `election.toml` names is not in the file.
    ColumnMissing,
    /// A header that `election.toml` names stands in the file more than once.
    ColumnRepeated,
    /// The register of stations holds a row that cannot be right.
    Register,
    /// A sum of figures is larger than a 64-bit number.
    Overflow,
    /// The program contradicts itself; the input is not to blame.
    Internal,
}

impl ErrorKind {
    /// Every sort of mistake.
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

    /// What it means and what to do, in a sentence.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Missing => "The file does not exist: correct its name in `election.toml`, or put it into the folder.",
            Self::NotAFile => "The name leads to something that is not a file, such as a folder.",
            Self::Outside => "The name leads out of the election's folder: put a copy of the file into it.",
            Self::Unreadable => "The operating system refused to read the file, or somebody changed it meanwhile.",
            Self::NotUtf8 => {
                "The file is not text in the encoding it is taken for: save it as UTF-8, or name its `encoding`."
            }
            Self::NotText => "The file is no table but something else, such as a picture or a web page.",
            Self::Broken => "The archive or the workbook is damaged: get the file again.",
            Self::TooLarge => "The file holds more text than the limit; `--max-bytes` sets a higher one.",
            Self::Empty => "The file holds nothing, or less than its header.",
            Self::Syntax => {
                "`election.toml` is not valid TOML, or holds an unknown key or a value of a wrong type; or a table cannot be read."
            }
            Self::Setting => "`election.toml` names something that does not exist, twice, or where it has no meaning.",
            Self::ColumnMissing => {
                "A column that `election.toml` names is not in the file; `saylau inspect` lists those there are."
            }
            Self::ColumnRepeated => {
                "A header that `election.toml` names stands in the file more than once: name the column by its position."
            }
            Self::Register => "The register of stations holds a row that cannot be right.",
            Self::Overflow => "A sum of figures is larger than a 64-bit number.",
            Self::Internal => "The program contradicts itself. Your files are not to blame: please report it.",
        }
    }

    /// Its stable code, as programs and `docs/reference/findings.md` have it.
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

/// A place in a text file, and the line that stands there.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spot {
    /// The line, 1 for the first.
    pub line: usize,
    /// The text of the line, without its end.
    pub text: String,
    /// The bytes of `text` that are meant.
    pub span: Range<usize>,
    /// The cell of a workbook as spreadsheets call it, with its sheet.
    pub cell: Option<String>,
}

impl Spot {
    /// The spot of a range of bytes of a text; a range over several lines is cut at the end of its first line.
    pub fn in_text(text: &str, span: Range<usize>) -> Self {
        let start = floor_boundary(text, span.start);
        let line_start = text[..start].rfind('\n').map_or(0, |at| at + 1);
        let line_end = text[start..].find('\n').map_or(text.len(), |at| start + at);
        let line = text[line_start..line_end].trim_end_matches('\r');
        let end = floor_boundary(line, span.end.max(start).saturating_sub(line_start));
        let start = (start - line_start).min(line.len());
        Self {
            line: 1 + text[..line_start].bytes().filter(|byte| *byte == b'\n').count(),
            text: line.to_owned(),
            span: start..end.max(start),
            cell: None,
        }
    }

    /// The column in characters, 1 for the first.
    pub fn column(&self) -> usize {
        1 + self.text[..self.span.start].chars().count()
    }
}

fn floor_boundary(text: &str, at: usize) -> usize {
    let mut at = at.min(text.len());
    while !text.is_char_boundary(at) {
        at -= 1;
    }
    at
}

impl Error {
    /// An error about a file, without a place in it yet.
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

    /// The program contradicts itself.
    pub fn internal(message: impl Into<String>) -> Self {
        Self::new(ErrorKind::Internal, "", Message::same(message)).help(msg!("hint-report-bug"))
    }

    /// A file that holds the same as another one, so that its votes would count twice.
    pub fn held_twice(file: impl Into<String>, other: &str) -> Self {
        let message = msg!("duplicate-file", other);
        Self::new(ErrorKind::Setting, file, message).help(msg!("hint-omit-one"))
    }

    /// The same error, whose [`render`](Self::render) names the file with the election's folder, so that it can be opened.
    #[must_use]
    pub fn in_folder(mut self, folder: &Path) -> Self {
        // An error about the folder itself has its whole path already.
        if Path::new(&self.0.file) != folder {
            folder.clone_into(&mut self.0.folder);
        }
        self
    }

    /// The same error, at a place.
    #[must_use]
    pub fn spot(mut self, spot: Spot) -> Self {
        self.0.spot = Some(spot);
        self
    }

    /// The same error, pointed at the place of the TOML file that named the file.
    #[must_use]
    pub fn spot_in(mut self, file: &TomlText, span: Range<usize>) -> Self {
        if !self.0.file.is_empty() {
            self.0.message = msg!("code-with-detail", text = self.0.file, detail = self.0.message);
        }
        file.name().clone_into(&mut self.0.file);
        self.spot(file.spot(span))
    }

    /// The same error, with what is written under the mark.
    #[must_use]
    pub fn label(mut self, label: Message) -> Self {
        self.0.label = label;
        self
    }

    /// The same error, with what to do about it.
    #[must_use]
    pub fn help(mut self, help: Message) -> Self {
        self.0.help = Some(help);
        self
    }

    /// Says which sheets of a workbook may all be meant.
    #[must_use]
    pub(crate) fn sheets(mut self, sheets: Vec<String>) -> Self {
        self.0.sheets = sheets;
        self
    }

    /// The sheets of a workbook that may all be meant, where one has to be named.
    pub fn sheets_meant(&self) -> &[String] {
        &self.0.sheets
    }

    /// What sort of mistake it is.
    pub fn kind(&self) -> ErrorKind {
        self.0.kind
    }

    /// The file, relative to the election's folder; empty where the error is about none.
    pub fn file(&self) -> &str {
        &self.0.file
    }

    /// The line, 1 for the first, where the error stands at one.
    pub fn line(&self) -> Option<usize> {
        self.0.spot.as_ref().map(|spot| spot.line)
    }

    /// The column in characters, 1 for the first, where the error stands at one.
    pub fn column(&self) -> Option<usize> {
        self.0.spot.as_ref().map(Spot::column)
    }

    /// The line it stands at, where it stands at one.
    pub fn text(&self) -> Option<&str> {
        self.0.spot.as_ref().map(|spot| spot.text.as_str())
    }

    /// What is wrong, in English and without the place.
    pub fn message(&self) -> &str {
        self.message_in(Language::English)
    }

    /// The same in a language.
    pub fn message_in(&self, language: Language) -> &str {
        self.0.message.get(language)
    }

    /// What to do about it in English, where there is something to say.
    pub fn help_text(&self) -> Option<&str> {
        self.help_in(Language::English)
    }

    /// The same in a language.
    pub fn help_in(&self, language: Language) -> Option<&str> {
        self.0.help.as_ref().map(|help| help.get(language))
    }

    /// The error as several lines, with the line of the file it is about; in colour for a terminal if asked.
    pub fn render(&self, colour: bool) -> String {
        self.render_in(colour, Language::English)
    }

    /// The same in a language.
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
        // It may quote the file, whose words must not steer a terminal.
        let shown = |help: &str| help.lines().map(|line| visible(line).into_owned()).collect::<Vec<_>>().join("\n");
        let help = self.help_in(language).map(shown);
        excerpt::render(self.0.kind.code(), &title, place.as_ref(), help.as_deref(), colour, language)
    }
}

/// What is wrong, behind the file and the place in it.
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
    fn a_column_counts_characters_and_not_bytes() {
        let spot = Spot::in_text("бір\nекі,4l2\n", 14..17);
        assert_eq!((spot.line, spot.text.as_str(), spot.column()), (2, "екі,4l2", 5));
        assert_eq!(&spot.text[spot.span.clone()], "4l2");
    }

    #[test]
    fn a_span_beyond_the_text_stays_inside_it() {
        let spot = Spot::in_text("a", 5..9);
        assert_eq!((spot.line, spot.span.clone(), spot.column()), (1, 1..1, 2));
    }
}
