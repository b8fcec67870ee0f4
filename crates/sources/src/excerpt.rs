//! Renders compiler-style diagnostics: a message, the source line and a marker.

use std::ops::Range;

use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};
use saylau_i18n::message::msg;
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::text::{Language, is_control};

use crate::cells::cell_span;

/// A source line and the span to mark in it.
#[derive(Clone, Debug)]
pub struct Excerpt<'a> {
    /// The file.
    pub file: &'a str,
    /// The 1-based line number.
    pub line: usize,
    /// The text of the line. The rest of the file is never examined.
    pub text: &'a str,
    /// The range of `text` to mark.
    pub span: Range<usize>,
    /// The label of the marker. May be empty.
    pub label: &'a str,
}

/// How a message is rendered.
#[derive(Clone, Copy)]
pub struct Style {
    /// Whether to use terminal colours.
    pub colour: bool,
    /// The language of labels.
    pub language: Language,
}

/// Renders an error with its code, excerpt and hint, without a trailing newline.
pub fn render(
    code: &str,
    title: &str,
    excerpt: Option<&Excerpt>,
    help: Option<&str>,
    Style { colour, language }: Style,
) -> String {
    let title = Level::ERROR.with_name(msg!("label-error").get(language).to_owned()).primary_title(title);
    let title = if code.is_empty() { title } else { title.id(code) };
    render_group(Group::with_title(title), excerpt, help, colour, language)
}

/// Adds the excerpt and the hint to a titled group, and renders it.
fn render_group<'a>(
    mut group: Group<'a>,
    excerpt: Option<&Excerpt<'a>>,
    help: Option<&'a str>,
    colour: bool,
    language: Language,
) -> String {
    if let Some(excerpt) = excerpt {
        let mark = AnnotationKind::Primary.span(excerpt.span.clone());
        let mark = if excerpt.label.is_empty() { mark } else { mark.label(excerpt.label) };
        group =
            group.element(Snippet::source(excerpt.text).line_start(excerpt.line).path(excerpt.file).annotation(mark));
    }
    if let Some(help) = help {
        group = group.element(Level::HELP.with_name(msg!("label-help").get(language).to_owned()).message(help));
    }
    let renderer = if colour { Renderer::styled() } else { Renderer::plain() };
    // The renderer replaces only the control characters of ASCII.
    renderer.render(&[group]).replace(|c: char| !c.is_ascii() && is_control(c), "\u{fffd}")
}

/// Renders a finding with its code, source line and remedy, without a trailing newline.
///
/// `row` is the line at `place`, or the whole row that starts at `from`. `expected` labels the marker, and may be
/// empty.
pub fn render_finding(
    finding: &Finding,
    message: &str,
    row: Option<(u64, &str)>,
    (expected, help): (&str, Option<&str>),
    Style { colour, language }: Style,
) -> String {
    let (level, name) = match finding.severity {
        Severity::Blocking => (Level::ERROR, msg!("label-error")),
        Severity::Warning => (Level::WARNING, msg!("label-warning")),
        Severity::Note => (Level::NOTE, msg!("label-note")),
    };
    let title = level.with_name(name.get(language)).primary_title(message).id(finding.code.as_str());
    let excerpt = finding.place.as_ref().zip(row).map(|(place, (from, row))| {
        // A quoted cell may contain newlines, so a cell can be on a later line than the start of its row.
        let before = usize::try_from(place.line.saturating_sub(from)).unwrap_or(usize::MAX);
        let text = row.lines().nth(before).unwrap_or(row);
        let before = |column: u64| usize::try_from(column.saturating_sub(1)).unwrap_or(usize::MAX);
        let span = match place.column {
            // In a workbook, the column is the position of the cell.
            Some(column) if finding.values.contains_key("sheet_cell") => cell_number(text, before(column)),
            Some(column) => cell_at(text, before(column)),
            None => 0..text.len(),
        };
        let line = usize::try_from(place.line).unwrap_or(usize::MAX);
        // The expected value of a cell does not apply to a whole row.
        let label = if place.column.is_some() { expected } else { "" };
        Excerpt { file: &place.file, line, text, span, label }
    });
    let text = render_group(Group::with_title(title), excerpt.as_ref(), help, colour, language);
    // Without a row, the second line would be an empty margin.
    match text.splitn(3, '\n').collect::<Vec<_>>()[..] {
        [title, _, help] if row.is_none() && !message.contains('\n') => format!("{title}\n{help}"),
        _ => text,
    }
}

/// Returns the byte range of the cell that starts at a character, for any delimiter.
fn cell_at(text: &str, characters: usize) -> Range<usize> {
    let start = text.char_indices().nth(characters).map_or(text.len(), |(at, _)| at);
    let cell = &text[start..];
    let end = match cell.strip_prefix('"') {
        Some(quoted) => quoted.find('"').map(|at| at + 2),
        None => cell.find([',', ';', '\t', '|']),
    };
    start..end.map_or(text.len(), |end| start + end)
}

/// Returns the byte range of a cell by its 0-based position. The text of a sheet uses a single delimiter throughout.
fn cell_number(text: &str, position: usize) -> Range<usize> {
    let separators = *b",;\t|";
    let count = |separator: &u8| text.bytes().filter(|byte| byte == separator).count();
    let separator = separators.into_iter().rev().max_by_key(count).unwrap_or(b',');
    cell_span(text.as_bytes(), separator, position).unwrap_or(0..text.len())
}

#[cfg(test)]
mod tests {
    use saylau_tally::finding::{Code, Place};

    use super::*;

    fn picture(row: &str, line: u64, column: Option<u64>) -> Vec<String> {
        let place = Place { file: "protocols.csv".to_owned(), line, column };
        let finding = Finding::new(Code::VotesNotANumber, Severity::Blocking).at(place);
        let expected = ("expected digits", None);
        let picture = render_finding(
            &finding,
            "no number",
            Some((3, row)),
            expected,
            Style { colour: false, language: Language::English },
        );
        picture.lines().map(|line| line.trim_end().to_owned()).collect()
    }

    #[test]
    fn marker_aligns_after_any_script() {
        let lines = picture("00018,Жетісу облысы,Әміржан Қосанов,4l2", 3, Some(37));
        let expected = [
            "error[votes-not-a-number]: no number",
            " --> protocols.csv:3:37",
            "  |",
            "3 | 00018,Жетісу облысы,Әміржан Қосанов,4l2",
            "  |                                     ^^^ expected digits",
        ];
        assert_eq!(lines, expected);
    }

    #[test]
    fn cell_after_newline_is_shown_on_its_line() {
        let lines = picture("1,\"a\nb\",4l2,7", 4, Some(4));
        assert_eq!(lines[3..], ["4 | b\",4l2,7", "  |    ^^^ expected digits"]);
    }

    #[test]
    fn workbook_cell_is_marked_by_position() {
        let place = Place { file: "p.xlsx".to_owned(), line: 3, column: Some(3) };
        let finding = Finding::new(Code::VotesNotANumber, Severity::Blocking)
            .at(place)
            .with("sheet_cell", saylau_tally::outcome::Value::Text("Итоги!C3".to_owned()));
        let row = Some((3, "\"Ақмола, қала\",12,4l2,7"));
        let picture = render_finding(
            &finding,
            "no number",
            row,
            ("expected digits", None),
            Style { colour: false, language: Language::English },
        );
        let lines: Vec<&str> = picture.lines().map(str::trim_end).collect();
        assert_eq!(lines[0], "error[votes-not-a-number]: no number");
        assert_eq!(lines[3..5], ["3 | \"Ақмола, қала\",12,4l2,7", "  |                   ^^^ expected digits"]);
    }

    #[test]
    fn long_line_is_trimmed_around_cell() {
        let lines = picture(&format!("{},4l2,7", "9".repeat(10_000)), 3, Some(10_002));
        assert_eq!(lines[1], " --> protocols.csv:3:10002");
        assert!(lines[3].len() < 200 && lines[3].contains("4l2"), "{}", lines[3]);
    }
}
