//! Typesets a template and its texts as a PDF.
//!
//! The template can access only its texts and the font, not the file system, network or clock, so the output is the
//! same on every machine. It conforms to PDF/A-2b (ISO 19005-2) for archiving, with embedded fonts and no external or
//! executable content, and to PDF/UA-1 (ISO 14289-1) for screen readers, with tags, a title and a language.

use serde_json::Value;
use typst::diag::{FileError, FileResult, SourceDiagnostic};
use typst::foundations::{Bytes, Datetime, Duration, Smart};
use typst::syntax::{FileId, RootedPath, Source, VirtualPath, VirtualRoot};
use typst::text::{Font, FontBook};
use typst::utils::LazyHash;
use typst::{Library, LibraryExt, World};
use typst_layout::PagedDocument;
use typst_pdf::{PdfOptions, PdfStandard, PdfStandards, Timestamp};

use crate::pdf::fonts;
use saylau_record::error::Error;

/// The virtual path from which a template reads its texts.
const TEXTS_PATH: &str = "/texts.json";

/// A document to typeset.
pub(crate) struct Sheet<'a> {
    /// The file name used in error messages.
    pub(crate) file: &'static str,
    /// The Typst template, which reads `/texts.json`.
    pub(crate) template: &'a str,
    /// The texts that the template prints.
    pub(crate) texts: &'a Value,
    /// The unique identifier of the document.
    pub(crate) ident: &'a str,
    /// The creation date in the PDF metadata.
    pub(crate) date: jiff::civil::Date,
    /// The creator in the PDF metadata.
    pub(crate) program: &'a str,
}

impl Sheet<'_> {
    /// Lays out the pages. Returns an error if the font lacks a character.
    pub(super) fn pages(&self) -> Result<PagedDocument, Error> {
        let fonts = fonts::fonts();
        if let Some((letter, text)) = fonts::find_missing_glyph(self.texts, &fonts) {
            return Err(Error::NoGlyph { file: self.file, letter, text });
        }
        let world = self.world(fonts).ok_or_else(|| self.error("its files cannot be named".to_owned()))?;
        let compiled = typst::compile::<PagedDocument>(&world);

        // Treat warnings as errors: a layout problem could go unnoticed until the document is signed.
        if !compiled.warnings.is_empty() {
            return Err(self.error(join_diagnostics(&compiled.warnings)));
        }
        compiled.output.map_err(|errors| self.error(join_diagnostics(&errors)))
    }

    /// Renders the document as PDF/A-2b and PDF/UA-1.
    pub(crate) fn to_pdf(&self) -> Result<Vec<u8>, Error> {
        let document = self.pages()?;
        let standards = PdfStandards::new(&[PdfStandard::A_2b, PdfStandard::Ua_1])
            .map_err(|error| self.error(error.message().to_string()))?;
        let options = PdfOptions {
            ident: Smart::Custom(self.ident.to_owned()),
            creator: Smart::Custom(Some(self.program.to_owned())),
            timestamp: self.midnight().map(Timestamp::new_utc),
            standards,
            ..PdfOptions::default()
        };
        typst_pdf::pdf(&document, &options).map_err(|errors| self.error(join_diagnostics(&errors)))
    }

    fn midnight(&self) -> Option<Datetime> {
        let date = self.date;
        let (month, day) = (u8::try_from(date.month()).ok()?, u8::try_from(date.day()).ok()?);
        Datetime::from_ymd_hms(i32::from(date.year()), month, day, 0, 0, 0)
    }

    fn world(&self, fonts: Vec<Font>) -> Option<Sandbox> {
        let id = |path: &str| Some(FileId::new(RootedPath::new(VirtualRoot::Project, VirtualPath::new(path).ok()?)));
        Some(Sandbox {
            library: LazyHash::new(Library::default()),
            book: LazyHash::new(FontBook::from_fonts(&fonts)),
            fonts,
            main: Source::new(id("/template.typ")?, self.template.to_owned()),
            data: (id(TEXTS_PATH)?, Bytes::from_string(insert_breaks(self.texts).to_string())),
        })
    }

    fn error(&self, reason: String) -> Error {
        Error::Document { file: self.file, reason }
    }
}

fn join_diagnostics(diagnostics: &[SourceDiagnostic]) -> String {
    diagnostics.iter().map(|diagnostic| diagnostic.message.to_string()).collect::<Vec<_>>().join("; ")
}

/// The length of the longest word that is sure to fit next to its figures.
const MAX_WORD_LEN: usize = 20;

/// Inserts break opportunities into long words, which would otherwise overlap adjacent figures. Digests are left intact
/// so that they can be copied.
fn insert_breaks(texts: &Value) -> Value {
    match texts {
        Value::String(text) if !is_digest(text) => {
            // A line can already break after a hyphen, so treat hyphenated parts as separate words.
            Value::String(text.split_inclusive([' ', '-']).map(break_long_word).collect())
        }
        Value::Array(values) => values.iter().map(insert_breaks).collect(),
        Value::Object(members) => members.iter().map(|(name, value)| (name.clone(), insert_breaks(value))).collect(),
        other => other.clone(),
    }
}

fn break_long_word(word: &str) -> String {
    let chars: Vec<char> = word.chars().collect();
    // Count only letters, so that numbers are never broken.
    if chars.iter().filter(|c| c.is_alphabetic()).count() <= MAX_WORD_LEN {
        return word.to_owned();
    }
    // A zero-width space allows a line break.
    chars.chunks(MAX_WORD_LEN).map(|part| part.iter().collect::<String>()).collect::<Vec<_>>().join("\u{200b}")
}

fn is_digest(text: &str) -> bool {
    text.len() == 64 && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// The sandbox in which a template is compiled.
struct Sandbox {
    library: LazyHash<Library>,
    book: LazyHash<FontBook>,
    fonts: Vec<Font>,
    main: Source,
    data: (FileId, Bytes),
}

impl World for Sandbox {
    fn library(&self) -> &LazyHash<Library> {
        &self.library
    }

    fn book(&self) -> &LazyHash<FontBook> {
        &self.book
    }

    fn main(&self) -> FileId {
        self.main.id()
    }

    fn source(&self, id: FileId) -> FileResult<Source> {
        if id == self.main.id() { Ok(self.main.clone()) } else { Err(not_found(id)) }
    }

    fn file(&self, id: FileId) -> FileResult<Bytes> {
        if id == self.data.0 { Ok(self.data.1.clone()) } else { Err(not_found(id)) }
    }

    fn font(&self, index: usize) -> Option<Font> {
        self.fonts.get(index).cloned()
    }

    fn today(&self, _offset: Option<Duration>) -> Option<Datetime> {
        None
    }
}

/// Returns the error for a file that is not available to the template.
fn not_found(id: FileId) -> FileError {
    FileError::NotFound(id.vpath().get_without_slash().into())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const TEMPLATE: &str =
        "#set document(title: \"a\")\n#set text(font: \"Inter\", fallback: false)\n#json(\"/texts.json\").title";

    fn typeset(template: &str, texts: &Value) -> Result<Vec<u8>, Error> {
        let (ident, date) = ("a", jiff::civil::date(2004, 9, 19));
        Sheet { file: "a.pdf", template, texts, ident, date, program: "saylau" }.to_pdf()
    }

    #[test]
    fn output_depends_only_on_texts() {
        let texts = json!({ "title": "Сайлау қорытындылары" });
        let pdf = typeset(TEMPLATE, &texts).unwrap();
        assert!(pdf.starts_with(b"%PDF-1.7"));
        assert_eq!(pdf, typeset(TEMPLATE, &texts).unwrap());
        assert_ne!(pdf, typeset(TEMPLATE, &json!({ "title": "Сайлау" })).unwrap());
    }

    #[test]
    fn metadata_declares_standards_and_date() {
        let pdf = typeset(TEMPLATE, &json!({ "title": "Saylau" })).unwrap();
        let text = String::from_utf8_lossy(&pdf);
        assert!(text.contains("<pdfaid:part>2</pdfaid:part>"));
        assert!(text.contains("<pdfaid:conformance>B</pdfaid:conformance>"));
        assert!(text.contains("<pdfuaid:part>1</pdfuaid:part>"));
        assert!(text.contains("<xmp:CreateDate>2004-09-19T00:00:00+00:00</xmp:CreateDate>"));
    }

    #[test]
    fn missing_glyph_error_names_character() {
        let error = typeset(TEMPLATE, &json!({ "title": "Saylau ☃" })).unwrap_err();
        let message = error.to_string();
        assert!(message.contains("`☃` (U+2603)") && message.contains("Saylau ☃"), "{message}");
        assert_eq!(error.code(), "result-no-glyph");
    }

    #[test]
    fn template_cannot_read_files_or_clock() {
        let file = typeset("#read(\"/etc/passwd\")", &json!({})).unwrap_err().to_string();
        assert!(file.contains("not found"), "{file}");
        let clock = typeset("#datetime.today()", &json!({})).unwrap_err().to_string();
        assert!(clock.contains("date"), "{clock}");
    }

    #[test]
    fn breaks_long_words_but_not_digests() {
        let (usual, digest) =
            ("9\u{202f}007\u{202f}199\u{202f}254\u{202f}740\u{202f}991 қанағаттанарлықтай", "0a".repeat(32));
        let hyphen = "Қазақстандық социал-демократическая «Ауыл»";
        let texts = json!({ "a": [usual, digest, hyphen, "ы".repeat(41)] });
        let long = format!("{0}\u{200b}{0}\u{200b}ы", "ы".repeat(20));
        assert_eq!(insert_breaks(&texts), json!({ "a": [usual, digest, hyphen, long] }));
    }

    #[test]
    fn unknown_font_is_an_error() {
        assert!(typeset("#set text(font: \"Times\")\na", &json!({})).is_err());
    }
}
