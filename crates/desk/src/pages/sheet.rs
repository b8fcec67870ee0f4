//! The page of one protocol, which is also printed as the slip for sending it back.

use askama::Template;
use jiff::civil::DateTime;
use saylau_i18n::tr;
use saylau_tally::text::Id;

use super::{Frame, title};
use crate::night::{ElectionNight, SheetId, State, Station};

/// The page of one protocol.
#[derive(Template)]
#[template(path = "sheet.html")]
pub struct SheetPage<'a> {
    frame: Frame<'a>,
    request_id: String,
    station: &'a Station,
    contest: String,
    contest_id: Id,
    state: String,
    sent_back: Option<String>,
    may_send_back: bool,
    has_pending_correction: bool,
    /// The reason in a rejected or restored form.
    reason: &'a str,
    findings: Vec<String>,
    lines: Vec<(String, u64)>,
    /// The time of rendering, for the printed slip.
    made: String,
}

impl<'a> SheetPage<'a> {
    /// Creates the page, or returns `None` if there is no such sheet. Figures are shown only if the paper is counted or
    /// was sent back, so that they cannot influence another entry.
    pub fn new(
        frame: Frame<'a>,
        night: &'a ElectionNight,
        sheet: &SheetId,
        request_id: String,
        now: DateTime,
    ) -> Option<Self> {
        let words = frame.words;
        let definition = night.definition()?;
        let (station, form) = (definition.station(&sheet.station)?, definition.form(sheet)?);
        let known = night.sheets().get(sheet)?;
        let (state, paper) = (known.state(), known.papers.last());
        let figures = match state {
            State::Counted => night.figures(sheet),
            State::SentBack => paper.and_then(|paper| {
                let first = paper.entries.first().map(|entry| entry.figures.clone());
                paper.agreed().or(first)
            }),
            State::Awaited | State::Arrived | State::TypedOnce | State::Differs => None,
        };
        let figures = figures.unwrap_or_default();
        let anomalies = if figures.is_empty() { Vec::new() } else { night.anomalies(sheet, &figures, true) };
        let lines =
            words.lines(form).into_iter().filter_map(|(line, title)| Some((title, *figures.get(line)?))).collect();
        Some(Self {
            request_id,
            station,
            contest: title(night, &sheet.contest, words),
            contest_id: sheet.contest.clone(),
            state: words.status(night, sheet),
            sent_back: paper.and_then(|paper| paper.sent_back.clone()),
            may_send_back: !night.is_closed() && !night.is_over(sheet) && state != State::Awaited,
            has_pending_correction: night.has_pending_correction(sheet),
            reason: "",
            findings: words.anomalies(&anomalies, night),
            lines,
            made: now.strftime("%Y-%m-%d %H:%M").to_string(),
            frame,
        })
    }

    /// Fills in the reason for sending the paper back.
    #[must_use]
    pub fn with_reason(self, reason: &'a str) -> Self {
        Self { reason, ..self }
    }
}
