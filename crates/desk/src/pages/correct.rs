//! Corrections after a result was certified.

use askama::Template;
use saylau_tally::text::Id;

use super::{Frame, Typed, figure, title};
use crate::evening::{Correction, Evening, Found, Person, Role, SheetId};
use crate::words::Words;

/// The corrections, and a form for one more.
#[derive(Template)]
#[template(path = "correct.html")]
pub struct Correct<'a> {
    frame: Frame<'a>,
    request: String,
    corrections: Vec<Change>,
    sheet: Option<Wrong>,
    has_result: bool,
    contests: Vec<(Id, String)>,
    /// What was typed before.
    typed: &'a Typed,
    /// What will be doubtful with the correction, and by which digests it is known that the person was told.
    asks: (String, String),
}

/// A correction in words.
pub(super) struct Proposal {
    pub(super) station: Id,
    pub(super) contest: String,
    pub(super) line: String,
    pub(super) old: String,
    pub(super) new: String,
    pub(super) reason: String,
    pub(super) by: String,
}

impl Proposal {
    pub(super) fn new(found: &Found, evening: &Evening, words: &Words) -> Self {
        let correction = &found.correction;
        Self {
            station: correction.sheet.station.clone(),
            contest: title(evening, &correction.sheet.contest, words),
            line: words.line(&correction.line),
            old: figure(correction.old),
            new: figure(correction.new),
            reason: correction.reason.clone(),
            by: evening.name_of(&found.by).to_owned(),
        }
    }
}

/// A correction with its status.
struct Change {
    proposal: Proposal,
    /// What is doubtful with it.
    doubts: String,
    confirmed: bool,
    /// Why the chair rejected it.
    rejected: Option<String>,
    may_confirm: bool,
    may_reject: bool,
    request: String,
}

/// A sheet of which a figure is wrong.
struct Wrong {
    station: Id,
    contest: String,
    contest_id: Id,
    /// Each line by its name in files, its title, and what it holds.
    lines: Vec<(String, String, String)>,
}

impl<'a> Correct<'a> {
    /// The page; with a form where a sheet is given that is counted. `requests` gives a new number for each form.
    pub fn of(
        frame: Frame<'a>,
        evening: &Evening,
        person: &Person,
        sheet: Option<&SheetId>,
        (typed, asks): (&'a Typed, (String, String)),
        requests: impl Fn() -> String,
    ) -> Self {
        let words = frame.words;
        let corrections = evening.corrections().iter().map(|found| Change {
            proposal: Proposal::new(found, evening, words),
            doubts: if found.is_waiting() { new_doubts(evening, &found.correction, words) } else { String::new() },
            confirmed: found.confirmed.is_some(),
            rejected: found.rejected.clone(),
            may_confirm: person.role == Role::Chair && found.by != person.id,
            may_reject: person.role == Role::Chair && found.is_waiting(),
            request: requests(),
        });
        let has_result = evening.is_closed() && !evening.records().is_empty();
        let contests = evening.definition().into_iter().flat_map(|definition| &definition.election.contests);
        Self {
            request: requests(),
            corrections: corrections.collect(),
            sheet: sheet.filter(|_| has_result).and_then(|sheet| Wrong::of(evening, sheet, &frame)),
            has_result,
            contests: contests.map(|one| (one.id.clone(), one.title.get(words.language()).to_owned())).collect(),
            typed,
            asks,
            frame,
        }
    }
}

/// What a correction would make doubtful that is not so now.
fn new_doubts(evening: &Evening, correction: &Correction, words: &Words) -> String {
    let doubts = evening.doubts_of_correction(correction);
    words.doubts(&doubts, evening).join(" ")
}

impl Wrong {
    fn of(evening: &Evening, sheet: &SheetId, frame: &Frame) -> Option<Self> {
        let (form, figures) = (evening.definition()?.form(sheet)?, evening.figures(sheet)?);
        let accounts = form.accounts.iter().map(|account| (account.name(), frame.words.account(*account)));
        let options = form.options.iter().map(|option| {
            let name = option.name.get(frame.words.language()).to_owned();
            (option.id.as_str(), name)
        });
        let lines = accounts.chain(options);
        Some(Self {
            station: sheet.station.clone(),
            contest: title(evening, &sheet.contest, frame.words),
            contest_id: sheet.contest.clone(),
            lines: lines.map(|(line, name)| (line.to_owned(), name, figure(figures.get(line).copied()))).collect(),
        })
    }
}
