//! The pages for receiving and typing a paper.

use askama::Template;
use saylau_i18n::tr;
use saylau_tally::text::Id;

use super::{Fields, Frame, query, title};
use crate::night::{ElectionNight, Figures, SheetId, State, Station};

/// The page that records the arrival of a station's papers.
#[derive(Template)]
#[template(path = "receive.html")]
pub struct Receive<'a> {
    frame: Frame<'a>,
    request_id: String,
    station: Option<&'a Station>,
    voters: String,
    sheets: Vec<ContestCheckbox>,
    has_received: bool,
    /// The reason in a rejected or restored form.
    reason: &'a str,
}

/// The checkbox for one contest's protocol.
struct ContestCheckbox {
    id: Id,
    title: String,
    is_expected: bool,
    has_pending_correction: bool,
    /// Whether it was ticked in a rejected or restored form.
    was_ticked: Option<bool>,
}

impl ContestCheckbox {
    /// Returns `true` if it is ticked, as one of `all` checkboxes.
    fn is_ticked(&self, all: usize) -> bool {
        self.was_ticked.unwrap_or(self.is_expected || all == 1)
    }
}

impl<'a> Receive<'a> {
    /// Creates the page for a station or, without one, the form that asks for its number. `typed` is a rejected
    /// or restored form.
    pub fn new(
        frame: Frame<'a>,
        night: &'a ElectionNight,
        station: Option<&'a Station>,
        typed: &'a Fields,
        request_id: String,
    ) -> Self {
        let words = frame.words;
        let mut sheets: Vec<ContestCheckbox> = Vec::new();
        if let Some((station, definition)) = station.zip(night.definition()) {
            let open =
                definition.contests_at(station).filter(|one| !night.is_over(&SheetId::new(&station.id, &one.id)));
            sheets.extend(open.map(|contest| ContestCheckbox {
                id: contest.id.clone(),
                title: contest.title.get(words.language()).to_owned(),
                is_expected: night.state(&SheetId::new(&station.id, &contest.id)).awaits_paper(),
                has_pending_correction: night.has_pending_correction(&SheetId::new(&station.id, &contest.id)),
                was_ticked: typed.has("contest").then(|| typed.contains("contest", contest.id.as_str())),
            }));
        }
        Self {
            request_id,
            station,
            voters: station.and_then(|station| words.voters(station)).unwrap_or_default(),
            has_received: sheets.iter().any(|sheet| !sheet.is_expected),
            reason: typed.get("reason"),
            sheets,
            frame,
        }
    }
}

/// The page that asks which of a station's protocols to type.
#[derive(Template)]
#[template(path = "choose.html")]
pub struct Choose<'a> {
    frame: Frame<'a>,
    station: &'a Station,
    sheets: Vec<(String, String)>,
}

impl<'a> Choose<'a> {
    /// Creates the page.
    pub fn new(frame: Frame<'a>, night: &ElectionNight, station: &'a Station, sheets: &[SheetId]) -> Self {
        let words = frame.words;
        let sheets = sheets.iter().map(|sheet| (query(sheet), title(night, &sheet.contest, words)));
        Self { station, sheets: sheets.collect(), frame }
    }
}

/// The entry form, with the lines in the order of the paper.
#[derive(Template)]
#[template(path = "entry.html")]
pub struct EntryForm<'a> {
    frame: Frame<'a>,
    request_id: String,
    station: &'a Station,
    contest: String,
    contest_id: Id,
    /// The number of the paper, starting at 1.
    paper: usize,
    third: bool,
    /// Why the sheet is being typed again.
    retype: Option<String>,
    lines: Vec<Line>,
    /// The warnings about the input.
    text: String,
    /// The digests of the warnings already shown.
    seen: String,
}

/// A line of the paper.
struct Line {
    name: String,
    title: String,
    typed: String,
    /// Its number on the ballot paper.
    number: Option<usize>,
    first_vote: bool,
    focus: bool,
}

/// The input with which the entry form is filled.
pub struct Draft<'a> {
    /// The fields.
    pub typed: &'a Fields,
    /// The warnings about them, one per line.
    pub text: String,
    /// The digests of those warnings, or an empty string if none were shown.
    pub seen: String,
}

/// The prefix of the field names for protocol lines.
pub const LINE: &str = "line ";

impl<'a> EntryForm<'a> {
    /// Creates the form, or returns `None` if there is no such sheet. It reveals nothing about other entries, except
    /// which lines need a third one.
    pub fn new(
        frame: Frame<'a>,
        night: &'a ElectionNight,
        sheet: &SheetId,
        draft: Draft,
        request_id: String,
    ) -> Option<Self> {
        let words = frame.words;
        let definition = night.definition()?;
        let (station, form) = (definition.station(&sheet.station)?, definition.form(sheet)?);
        let state = night.sheets().get(sheet)?;
        let mut lines: Vec<Line> = Vec::new();
        let wanted = night.lines_to_type(sheet);
        for (name, title) in words.lines(form).into_iter().filter(|(name, _)| wanted.iter().any(|line| line == name)) {
            let number = form.options.iter().position(|option| option.id.as_str() == name);
            let first_vote = number.is_some() && !lines.iter().any(|line| line.number.is_some());
            let typed = draft.typed.get(&format!("{LINE}{name}")).to_owned();
            lines.push(Line {
                name: name.to_owned(),
                title,
                typed,
                number: number.map(|at| at + 1),
                first_vote,
                focus: false,
            });
        }
        // After a warning, the confirmation button gets the focus instead.
        let next = lines.iter().position(|line| line.typed.is_empty()).unwrap_or(0);
        if let Some(line) = lines.get_mut(next) {
            line.focus = draft.seen.is_empty();
        }
        Some(Self {
            request_id,
            station,
            contest: title(night, &sheet.contest, words),
            contest_id: sheet.contest.clone(),
            paper: state.papers.len(),
            third: state.state() == State::Differs,
            retype: words.retype_notice(night, sheet),
            lines,
            text: draft.text,
            seen: draft.seen,
            frame,
        })
    }
}

/// Parses the non-empty lines. Returns the ID of the first invalid line as the error.
pub fn figures(typed: &Fields) -> Result<Figures, String> {
    let lines = typed.0.iter().filter_map(|(name, value)| Some((name.strip_prefix(LINE)?, value)));
    let digits = lines.map(|(line, value)| (line, value.replace([' ', '\u{a0}', '\u{202f}'], "")));
    let filled = digits.filter(|(_, value)| !value.is_empty());
    filled
        .map(|(line, value)| {
            let is_number = value.bytes().all(|byte| byte.is_ascii_digit());
            let figure = match value.parse() {
                Ok(figure) if is_number => figure,
                _ => return Err(line.to_owned()),
            };
            Ok((line.to_owned(), figure))
        })
        .collect()
}
