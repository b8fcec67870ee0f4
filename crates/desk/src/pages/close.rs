//! The Close page: obstacles, warnings, decisions, the result and its signatures.

use askama::Template;
use saylau_i18n::wording::Names;
use saylau_i18n::{numbers, tr};
use saylau_tally::outcome::{DecisionKind, QuestionKind, RecordedDecision};
use saylau_tally::text::Id;

use super::correct::ProposalView;
use super::count::Count;
use super::decision::{DecisionForm, Matter};
use super::doubt::Doubt;
use super::{Fields, Frame, SheetRow, place, query, station_note, title};
use crate::night::{Anomaly, ElectionNight, MISSING, Runoff, SheetId, State, Status};
use crate::words::Words;

/// The longest list of missing protocols that is expanded by default.
const MAX_EXPANDED: usize = 20;

/// The Close page.
#[derive(Template)]
#[template(path = "close.html")]
pub struct Close<'a> {
    frame: Frame<'a>,
    request_id: String,
    second_request_id: String,
    third_request_id: String,
    /// The current standings.
    count: Count,
    /// The digest of the figures shown. A form is rejected if they have changed since.
    shown: String,
    /// The protocols that have not arrived.
    missing: Vec<Missing>,
    missing_label: String,
    /// The protocols that have arrived but need more entries.
    awaiting_entry: Vec<SheetRow>,
    /// The pending corrections.
    pending_corrections: Vec<ProposalView>,
    /// Figures that contradict each other.
    obstacles: Vec<Obstacle>,
    /// The findings that the commission has accepted.
    accepted: Vec<String>,
    /// The warnings, which do not prevent certification.
    anomalies: Vec<WarningRow>,
    closed: bool,
    certified: bool,
    /// Whether the last result may be printed and signed.
    signable: bool,
    /// The fields of a rejected form.
    typed: &'a Fields,
    /// The unanswered questions about the names and the figures.
    doubts: Vec<Doubt>,
    /// The findings and questions that prevent certification.
    blockers: Vec<Blocker>,
    /// A description of each lot and ruling, with its form if it can still be changed.
    decided: Vec<(String, Option<DecisionForm>)>,
    result: Option<ResultSummary>,
    /// The place and the candidates of each runoff that can start.
    runoffs: Vec<String>,
    /// The number of comparable results.
    results: usize,
}

/// A protocol that has not arrived.
struct Missing {
    /// The value of its checkbox.
    named: String,
    station: Id,
    contest: String,
    note: String,
    ticked: bool,
}

/// A contradiction that prevents certification.
struct Obstacle {
    station: Id,
    contest: String,
    contest_id: Id,
    query: String,
    code: String,
    message: String,
    request_id: String,
    open: bool,
}

/// A warning on the Close page.
pub struct WarningRow {
    /// The station and query string of its sheet, if it is about one.
    pub about: Option<(Id, String)>,
    /// The message.
    pub text: String,
}

impl WarningRow {
    /// Creates a warning, optionally about one sheet.
    pub fn new(sheet: Option<&SheetId>, text: String) -> Self {
        Self { about: sheet.map(|sheet| (sheet.station.clone(), query(sheet))), text }
    }
}

/// A finding, question or error that prevents certification.
pub struct Blocker {
    /// The message.
    pub message: String,
    /// The remedy.
    pub help: String,
    /// The form, if a lot or a ruling can resolve it.
    pub question: Option<DecisionForm>,
    /// The code, contest and station, if it is a finding that the commission can accept.
    pub finding: Option<[String; 3]>,
}

/// Describes a recorded decision, and returns its form if it can still be changed.
fn decided(
    decision: &RecordedDecision,
    night: &ElectionNight,
    words: &Words,
) -> Option<(String, Option<DecisionForm>)> {
    let RecordedDecision { contest, constituency, question, among, chosen, .. } = decision;
    let (election, language) = (&night.definition()?.election, words.language());
    let form = DecisionForm::new(
        election,
        Matter { contest, constituency, kind: *question, among },
        *question != QuestionKind::Reading,
        words,
    );
    let by =
        if decision.by == DecisionKind::Lot { tr!(words, "desk-decide-lot") } else { tr!(words, "desk-decide-ruling") };
    let author = decision.author.iter().map(|author| author.get(language).to_owned());
    let source: Vec<String> = author.chain(decision.date.map(|date| numbers::date(date, language))).collect();
    let chosen = Names::new(election, contest, constituency, words).choices(chosen);
    let text = format!("{}. {by} ({}): {chosen}", form.place, source.join(", "));
    Some((text, (night.is_closed() && !night.is_settled(decision)).then_some(form)))
}

/// The last written result.
pub struct ResultSummary {
    /// Its number, starting at 1.
    pub number: usize,
    /// The SHA-256 digest of its record.
    pub digest: String,
    /// The members of the commission, and whether each has signed.
    pub members: Vec<(String, bool)>,
    /// The command to sign it.
    pub command: String,
}

impl ResultSummary {
    /// Returns `true` if anybody has signed with a key. Until then, the commission may intend to sign by hand.
    fn has_signatures(&self) -> bool {
        self.members.iter().any(|(_, has_signed)| *has_signed)
    }
}

/// Returns the checkbox value that identifies a sheet.
pub fn checkbox_value(sheet: &SheetId) -> String {
    format!("{} {}", sheet.contest, sheet.station)
}

/// Returns the protocols that have not arrived and are still expected, in register order.
pub fn not_received(night: &ElectionNight) -> Vec<SheetId> {
    uncounted(night).filter(|sheet| !night.state(sheet).awaits_entry()).collect()
}

/// Returns the protocols that are not counted and that the commission has not decided to go without.
fn uncounted(night: &ElectionNight) -> impl Iterator<Item = SheetId> {
    let missing = night.obstacles().into_iter().filter(|finding| finding.code == MISSING && !night.accepts(finding));
    missing.filter_map(|finding| SheetId::from_finding(&finding))
}

/// Lists the protocols that have not arrived. Those in the rejected form `typed` stay ticked.
fn missing(night: &ElectionNight, typed: &Fields, words: &Words) -> Vec<Missing> {
    let sheets = not_received(night);
    let row = |sheet: &SheetId| {
        let is_sent_back = night.state(sheet) == State::SentBack;
        let state = is_sent_back.then(|| words.state(State::SentBack));
        let named = checkbox_value(sheet);
        let was_ticked = typed.contains("sheet", &named);
        Missing {
            contest: super::title_if_several(night, &sheet.contest, words),
            note: station_note(night, sheet, state, words),
            ticked: was_ticked || (sheets.len() == 1 && !is_sent_back),
            station: sheet.station.clone(),
            named,
        }
    };
    sheets.iter().map(row).collect()
}

/// Returns a warning for each correction to the last result that ended without a decision.
fn superseded(night: &ElectionNight, words: &Words) -> impl Iterator<Item = WarningRow> {
    let ended = night.corrections().iter().filter(|one| one.status == Status::Superseded(night.records().len()));
    ended.map(|proposal| {
        let ProposalView { line, old, new, .. } = ProposalView::new(proposal, night, words);
        WarningRow::new(Some(&proposal.correction.sheet), tr!(words, "desk-close-superseded", line, old, new))
    })
}

/// Names the place and the candidates of a runoff, once for each constituency.
fn finalists(runoff: &Runoff, night: &ElectionNight, words: &Words) -> Vec<String> {
    let Some(election) = night.definition().map(|definition| &definition.election) else { return Vec::new() };
    let line = |(constituency, between): (&Id, &Vec<Id>)| {
        let names = Names::new(election, &runoff.follows, constituency, words).choices(between);
        format!("{}: {names}", place(election, &runoff.follows, constituency, words))
    };
    runoff.between.iter().map(line).collect()
}

/// What stands between the desk and its result.
pub struct Progress {
    /// The warnings that the chair must see.
    pub warnings: Vec<WarningRow>,
    /// The questions that the chair must answer.
    pub doubts: Vec<Doubt>,
    /// What prevents a result.
    pub blockers: Vec<Blocker>,
    /// The last result.
    pub result: Option<ResultSummary>,
    /// The runoffs that it calls for.
    pub runoffs: Vec<Runoff>,
}

impl<'a> Close<'a> {
    /// Creates the page. `typed` is a rejected form, and `next_id` generates a request ID for each form.
    pub fn new(
        frame: Frame<'a>,
        night: &ElectionNight,
        Progress { warnings, doubts, blockers, result, runoffs }: Progress,
        typed: &'a Fields,
        next_id: impl Fn() -> String,
    ) -> Self {
        let words = frame.words;
        let missing = missing(night, typed, words);
        let awaiting_entry = uncounted(night).filter_map(|sheet| {
            night.state(&sheet).awaits_entry().then(|| SheetRow::new(&sheet, night, words, words.status(night, &sheet)))
        });
        let pending_corrections = night.corrections().iter().filter(|found| found.is_pending());
        let findings = night.obstacles();
        let message =
            |finding| night.definition().map_or_default(|definition| words.finding(finding, &definition.election));
        let obstacles = findings.iter().filter(|finding| finding.code != MISSING && !night.accepts(finding));
        let obstacles = obstacles.filter_map(|finding| {
            let sheet = SheetId::from_finding(finding)?;
            Some(Obstacle {
                contest: title(night, &sheet.contest, words),
                query: query(&sheet),
                code: finding.code.clone(),
                message: message(finding),
                request_id: next_id(),
                open: frame.answers("/accept")
                    && typed.get("code") == finding.code
                    && typed.get("station") == sheet.station.as_str()
                    && typed.get("contest") == sheet.contest.as_str(),
                station: sheet.station,
                contest_id: sheet.contest,
            })
        });
        let accepted = night.acceptances().into_iter().map(|accepted| {
            let language = words.language();
            let finding = findings.iter().find(|finding| finding.code != MISSING && accepted.covers(finding));
            let what = finding.map_or_default(|finding| format!("{} ", message(finding)));
            let about = match (&accepted.station, &accepted.contest) {
                (Some(station), _) => station.to_string(),
                (None, contest) => contest.as_ref().map_or_default(|contest| title(night, contest, words)),
            };
            let author = accepted.author.as_ref().map_or("", |author| author.get(language));
            format!("{about}: {what}{} ({author})", accepted.reason.get(language))
        });
        // Non-blocking contradictions are already in `warnings`.
        let unusual = night.anomalous().into_iter().flat_map(|(sheet, mut anomalies)| {
            anomalies.retain(|anomaly| !matches!(anomaly, Anomaly::Contradiction(_)));
            words.anomalies(&anomalies, night).into_iter().map(move |text| WarningRow::new(Some(&sheet), text))
        });
        Self {
            request_id: next_id(),
            second_request_id: next_id(),
            third_request_id: next_id(),
            count: Count::default(),
            shown: String::new(),
            missing_label: tr!(words, "desk-close-missing", count = missing.len()),
            missing,
            awaiting_entry: awaiting_entry.collect(),
            pending_corrections: pending_corrections.map(|found| ProposalView::new(found, night, words)).collect(),
            obstacles: obstacles.collect(),
            accepted: accepted.collect(),
            anomalies: superseded(night, words).chain(unusual).chain(warnings).collect(),
            closed: night.is_closed(),
            certified: night.is_certified(),
            signable: night.check_signable().is_ok(),
            typed,
            decided: night.decisions().iter().filter_map(|decision| decided(decision, night, words)).collect(),
            doubts,
            blockers,
            result,
            runoffs: runoffs.iter().flat_map(|runoff| finalists(runoff, night, words)).collect(),
            results: night.comparable_results(),
            frame,
        }
    }

    /// Adds the standings and the digest of their figures.
    #[cfg(feature = "desk")]
    pub(crate) fn with_count(self, count: Count, shown: String) -> Self {
        Self { count, shown, ..self }
    }

    /// Marks the lots and rulings that are `void`, in the order of the decisions. They can no longer be changed.
    #[cfg(feature = "desk")]
    pub(crate) fn marking_void(mut self, void: &[bool]) -> Self {
        for ((text, question), _) in self.decided.iter_mut().zip(void).filter(|(_, is_void)| **is_void) {
            (*text, *question) = (tr!(self.frame.words, "desk-decided-void", decision = *text), None);
        }
        self
    }

    /// Returns `true` if a protocol is missing, untyped or contradictory.
    fn has_obstacles(&self) -> bool {
        !(self.missing.is_empty() && self.awaiting_entry.is_empty() && self.obstacles.is_empty())
    }

    /// Returns `true` if the list of missing protocols is short or has a ticked item.
    fn is_expanded(&self) -> bool {
        self.missing.len() <= MAX_EXPANDED || self.missing.iter().any(|one| one.ticked)
    }
}
