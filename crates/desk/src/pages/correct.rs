//! The page for corrections to a certified result.

use askama::Template;
use saylau_i18n::tr;
use saylau_tally::text::Id;

use super::{Fields, Frame, figure, title};
use crate::night::{ElectionNight, Person, Proposal, SheetId, Status};
use crate::words::Words;

/// The list of corrections, and the form for a new one.
#[derive(Template)]
#[template(path = "correct.html")]
pub struct Correct<'a> {
    frame: Frame<'a>,
    request_id: String,
    corrections: Vec<CorrectionRow>,
    sheet: Option<CorrectionForm>,
    has_result: bool,
    contests: Vec<(Id, String)>,
    /// The previous input.
    typed: &'a Fields,
    /// The anomalies that the new correction would introduce, and their digests.
    warnings: (String, String),
}

/// A proposed correction, for display.
pub(super) struct ProposalView {
    pub(super) station: Id,
    pub(super) contest: String,
    pub(super) line: String,
    pub(super) old: String,
    pub(super) new: String,
    pub(super) reason: String,
    pub(super) by: String,
}

impl ProposalView {
    pub(super) fn new(proposal: &Proposal, night: &ElectionNight, words: &Words) -> Self {
        let correction = &proposal.correction;
        Self {
            station: correction.sheet.station.clone(),
            contest: title(night, &correction.sheet.contest, words),
            line: words.line(night, &correction.sheet, &correction.line),
            old: figure(correction.old),
            new: figure(correction.new),
            reason: correction.reason.clone(),
            by: night.name_of(&proposal.by).to_owned(),
        }
    }
}

/// A correction with its status.
struct CorrectionRow {
    proposal: ProposalView,
    /// The anomalies that it would introduce.
    anomalies: String,
    status: String,
    may_review: bool,
    may_withdraw: bool,
    request_id: String,
}

/// The form for correcting one sheet.
struct CorrectionForm {
    station: Id,
    contest: String,
    contest_id: Id,
    /// The ID, title and current figure of each line.
    lines: Vec<(String, String, String)>,
}

/// The state of the form.
pub struct CorrectionState<'a> {
    /// The chosen sheet.
    pub sheet: Option<&'a SheetId>,
    /// What was typed.
    pub typed: &'a Fields,
    /// The warnings to acknowledge, and their token.
    pub warnings: (String, String),
}

impl<'a> Correct<'a> {
    /// Creates the page, with a form if `sheet` is counted. `next_id` generates a request ID for each form.
    pub fn new(
        frame: Frame<'a>,
        night: &ElectionNight,
        person: &Person,
        CorrectionState { sheet, typed, warnings }: CorrectionState<'a>,
        next_id: impl Fn() -> String,
    ) -> Self {
        let words = frame.words;
        let corrections = night.corrections().iter().map(|proposal| CorrectionRow {
            proposal: ProposalView::new(proposal, night, words),
            anomalies: if proposal.is_pending() {
                words.anomalies(&night.correction_anomalies(&proposal.correction), night).join(" ")
            } else {
                String::new()
            },
            status: match &proposal.status {
                Status::Pending if night.is_chair(&proposal.by) => {
                    tr!(words, "desk-to-confirm-secretary")
                }
                Status::Pending => tr!(words, "desk-to-confirm"),
                Status::Confirmed(..) => tr!(words, "desk-confirmed"),
                Status::Rejected(reason) => tr!(words, "desk-rejected", reason),
                Status::Withdrawn => tr!(words, "desk-withdrawn"),
                Status::Superseded(_) => tr!(words, "desk-superseded"),
            },
            may_review: proposal.is_pending() && night.check_reviewer(person, proposal).is_ok(),
            may_withdraw: proposal.is_pending() && proposal.by == person.id,
            request_id: next_id(),
        });
        let has_result = night.is_closed() && !night.records().is_empty();
        let contests = night.definition().into_iter().flat_map(|definition| &definition.election.contests);
        let contests = contests.filter(|contest| night.is_correctable(contest));
        Self {
            request_id: next_id(),
            corrections: corrections.collect(),
            sheet: if has_result { sheet.and_then(|sheet| CorrectionForm::new(night, sheet, words)) } else { None },
            has_result,
            contests: contests.map(|one| (one.id.clone(), one.title.get(words.language()).to_owned())).collect(),
            typed,
            warnings,
            frame,
        }
    }
}

impl CorrectionForm {
    fn new(night: &ElectionNight, sheet: &SheetId, words: &Words) -> Option<Self> {
        let (form, figures) = (night.definition()?.form(sheet)?, night.figures(sheet)?);
        let lines = words.lines(form).into_iter();
        Some(Self {
            station: sheet.station.clone(),
            contest: title(night, &sheet.contest, words),
            contest_id: sheet.contest.clone(),
            lines: lines.map(|(line, name)| (line.to_owned(), name, figure(figures.get(line).copied()))).collect(),
        })
    }
}
