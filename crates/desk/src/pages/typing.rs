//! Receiving a paper, and typing it.

use askama::Template;
use saylau_tally::text::Id;

use super::{Frame, Typed, query, title};
use crate::evening::{Evening, Figures, SheetId, State, Station};

/// Notes that a station's papers are here.
#[derive(Template)]
#[template(path = "receive.html")]
pub struct Receive<'a> {
    frame: Frame<'a>,
    request: String,
    station: Option<&'a Station>,
    voters: String,
    sheets: Vec<Brought>,
    any_here: bool,
}

/// A protocol that somebody may have brought.
struct Brought {
    id: Id,
    title: String,
    waits: bool,
}

impl<'a> Receive<'a> {
    /// The page for a station, or the one that asks for its number.
    pub fn of(frame: Frame<'a>, evening: &'a Evening, station: Option<&'a Station>, request: String) -> Self {
        let (words, definition) = (frame.words, evening.definition());
        let contests = station.zip(definition).map(|(station, definition)| definition.contests_at(station));
        let sheet = |contest: &Id, station: &Station| {
            evening.sheets().get(&SheetId { station: station.id.clone(), contest: contest.clone() })
        };
        let sheets: Vec<Brought> = contests
            .into_iter()
            .flatten()
            .map(|contest| Brought {
                id: contest.id.clone(),
                title: contest.title.get(words.language()).to_owned(),
                waits: station
                    .and_then(|station| sheet(&contest.id, station))
                    .is_some_and(|sheet| matches!(sheet.state(), State::Awaited | State::SentBack)),
            })
            .collect();
        let voters = station.and_then(|station| station.on_list);
        Self {
            request,
            station,
            voters: voters.map_or_default(|voters| words.number("voters", voters)),
            any_here: sheets.iter().any(|sheet| !sheet.waits),
            sheets,
            frame,
        }
    }
}

/// Asks which of a station's protocols is typed.
#[derive(Template)]
#[template(path = "choose.html")]
pub struct Choose<'a> {
    frame: Frame<'a>,
    station: &'a Station,
    sheets: Vec<(String, String)>,
}

impl<'a> Choose<'a> {
    /// The page for these sheets of a station.
    pub fn of(frame: Frame<'a>, evening: &Evening, station: &'a Station, sheets: &[SheetId]) -> Self {
        let words = frame.words;
        let sheets = sheets.iter().map(|sheet| (query(sheet), title(evening, &sheet.contest, words)));
        Self { station, sheets: sheets.collect(), frame }
    }
}

/// A sheet to be typed: the lines of the paper in its order.
#[derive(Template)]
#[template(path = "type.html")]
pub struct Type<'a> {
    frame: Frame<'a>,
    request: String,
    station: &'a Station,
    contest: String,
    contest_id: Id,
    /// From which paper, 1 for the first.
    paper: usize,
    third: bool,
    lines: Vec<Line>,
    /// What is doubtful in what was typed.
    said: String,
    /// By what it is known that the person was told.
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

/// What was typed of a sheet, as it is shown again.
pub struct Before<'a> {
    /// The fields as they were typed.
    pub typed: &'a Typed,
    /// What is doubtful in them, a line a sentence.
    pub said: String,
    /// The digests of that; empty where the person was not asked yet.
    pub seen: String,
}

/// What the name of a field begins with that holds a line of the paper.
pub const LINE: &str = "line ";

impl<'a> Type<'a> {
    /// The form for a person who has not read the sheet; nothing where there is no paper of it. Of what others typed it holds nothing: not
    /// their figures, and in a third reading only which lines are asked for.
    pub fn of(
        frame: Frame<'a>,
        evening: &'a Evening,
        sheet: &SheetId,
        before: Before,
        request: String,
    ) -> Option<Self> {
        let words = frame.words;
        let definition = evening.definition()?;
        let (station, form) = (definition.station(&sheet.station)?, definition.form(sheet)?);
        let state = evening.sheets().get(sheet)?;
        let mut lines: Vec<Line> = Vec::new();
        for name in evening.lines_to_type(sheet) {
            let number = form.options.iter().position(|option| option.id.as_str() == name);
            let option = number.and_then(|number| form.options.get(number));
            let account = form.accounts.iter().find(|account| account.name() == name);
            let title = match (option, account) {
                (Some(option), _) => option.name.get(words.language()).to_owned(),
                (None, Some(account)) => words.account(*account),
                (None, None) => name.clone(),
            };
            let first_vote = option.is_some() && !lines.iter().any(|line| line.number.is_some());
            let typed = before.typed.get(&format!("{LINE}{name}")).to_owned();
            lines.push(Line { name, title, typed, number: number.map(|at| at + 1), first_vote, focus: false });
        }
        // Where the person was asked about something, the answer comes first.
        let next = lines.iter().position(|line| line.typed.is_empty()).unwrap_or(0);
        if let Some(line) = lines.get_mut(next) {
            line.focus = before.seen.is_empty();
        }
        Some(Self {
            request,
            station,
            contest: title(evening, &sheet.contest, words),
            contest_id: sheet.contest.clone(),
            paper: state.papers.len(),
            third: state.state() == State::Differs,
            lines,
            said: before.said,
            seen: before.seen,
            frame,
        })
    }
}

/// The figures of the fields that are filled in; the first field that holds something else than digits is an error.
pub fn figures(typed: &Typed) -> Result<Figures, String> {
    let lines = typed.0.iter().filter_map(|(name, value)| Some((name.strip_prefix(LINE)?, value)));
    let digits = lines.map(|(line, value)| (line, value.replace([' ', '\u{a0}', '\u{202f}'], "")));
    let filled = digits.filter(|(_, value)| !value.is_empty());
    filled
        .map(|(line, value)| {
            let is_number = value.bytes().all(|byte| byte.is_ascii_digit());
            let figure = value.parse().ok().filter(|_| is_number).ok_or_else(|| line.to_owned())?;
            Ok((line.to_owned(), figure))
        })
        .collect()
}
