//! The rules of election night. This module uses no files, clock or network.
//!
//! [`ElectionNight::decide`] validates an action, and [`ElectionNight::apply`] records it. The state depends only on
//! the sequence of events, so it can be rebuilt from the log.

mod anomalies;
mod decide;
mod definition;
mod error;
mod event;
mod runoff;
mod sheet;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use saylau_tally::finding::{Acceptance, Code, Finding, Severity};
use saylau_tally::outcome::{RecordedDecision, Value};
use saylau_tally::text::{Id, Text};

pub use self::anomalies::Anomaly;
pub use self::definition::{Definition, Figures, Form, SheetId, Station};
pub use self::error::Error;
pub use self::event::{Action, Correction, DecisionDay, Event, Person, Role, Ruling};
pub use self::runoff::Runoff;
pub use self::sheet::{Entry, Paper, Sheet, State};

/// The finding code for a station without figures.
pub const MISSING: Code = Code::StationMissing;

/// The state of election night after a sequence of events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ElectionNight {
    definition: Option<Definition>,
    people: Vec<Person>,
    sheets: BTreeMap<SheetId, Sheet>,
    accepted: Vec<Acceptance>,
    /// Accepted findings that are not about a single protocol. They are cleared when the figures change.
    accepted_findings: Vec<Acceptance>,
    /// The entries of `confirmed` that the chair has given.
    dismissed: BTreeSet<String>,
    decisions: Vec<RecordedDecision>,
    /// The decisions included in the last result, which can no longer be changed.
    settled: Vec<RecordedDecision>,
    corrections: Vec<Proposal>,
    /// The stations added after setup.
    added_stations: Vec<Id>,
    removed_stations: Vec<Id>,
    closed: bool,
    records: Vec<String>,
    /// The digest of the record that the current figures replace.
    replaces: Option<String>,
    /// The contests that were started as runoffs, each with its day of voting.
    runoffs: Vec<(Id, Date)>,
    /// The digest of the record to which the current figures add runoffs, and their contests.
    continued: Option<(String, Vec<Id>)>,
    /// Whether the last record has the current figures.
    is_certified: bool,
    /// The reason given when data entry was last reopened.
    reopening_reason: String,
    /// The sheets whose papers were received, typed or sent back since the last result, with the reasons given.
    changed_sheets: BTreeMap<SheetId, Vec<String>>,
}

/// A proposed correction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    /// The proposed change.
    pub correction: Correction,
    /// The proposer.
    pub by: Id,
    /// Whether it has been decided, and how.
    pub status: Status,
    /// Whether the last result includes it.
    pub is_certified: bool,
}

/// The status of a proposed correction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// It has not been decided yet.
    Pending,
    /// It was confirmed by this person on this date, and counts.
    Confirmed(Id, Date),
    /// It was rejected for this reason.
    Rejected(String),
    /// Its proposer withdrew it.
    Withdrawn,
    /// Its paper was replaced or sent back while it was pending. It would have corrected the result with this number.
    Superseded(usize),
}

impl Proposal {
    /// Returns `true` if it has not been decided yet.
    pub fn is_pending(&self) -> bool {
        self.status == Status::Pending
    }

    /// Returns `true` if it was confirmed.
    pub fn is_confirmed(&self) -> bool {
        matches!(self.status, Status::Confirmed(..))
    }
}

impl ElectionNight {
    /// Replays a sequence of events.
    pub fn from_events<'a>(events: impl IntoIterator<Item = &'a Event>) -> Self {
        let mut night = Self::default();
        events.into_iter().for_each(|event| night.apply(event));
        night
    }

    /// Returns the election, once it is set up.
    pub fn definition(&self) -> Option<&Definition> {
        self.definition.as_ref()
    }

    /// Returns all sheets with their stations and lines, in register order.
    fn forms(&self) -> impl Iterator<Item = (SheetId, &Station, Form<'_>)> {
        self.definition.iter().flat_map(Definition::forms)
    }

    /// Returns the users of the desk.
    pub fn people(&self) -> &[Person] {
        &self.people
    }

    /// Returns the person with this ID.
    pub fn person(&self, id: &Id) -> Option<&Person> {
        self.people.iter().find(|person| person.id == *id)
    }

    /// Returns `true` if this is the ID of a chair.
    pub fn is_chair(&self, id: &Id) -> bool {
        self.person(id).is_some_and(|person| person.role == Role::Chair)
    }

    /// Returns all sheets, sorted by station.
    pub fn sheets(&self) -> &BTreeMap<SheetId, Sheet> {
        &self.sheets
    }

    /// Returns the state of a sheet.
    pub fn state(&self, sheet: &SheetId) -> State {
        self.sheets.get(sheet).map_or(State::Awaited, Sheet::state)
    }

    /// Returns the counted papers that the last result does not include, each with the reasons given for it.
    pub fn new_papers(&self) -> impl Iterator<Item = (&SheetId, &Paper, &[String])> {
        let counted = self.changed_sheets.iter().filter(|(sheet, _)| self.state(sheet) == State::Counted);
        counted.filter_map(|(sheet, reasons)| Some((sheet, self.sheets.get(sheet)?.papers.last()?, reasons.as_slice())))
    }

    /// Returns the stations added after setup.
    pub fn added_stations(&self) -> &[Id] {
        &self.added_stations
    }

    /// Returns the stations removed from the register.
    pub fn removed_stations(&self) -> &[Id] {
        &self.removed_stations
    }

    /// Returns `true` if any paper has arrived. The setup is then fixed.
    pub fn has_papers(&self) -> bool {
        self.sheets.values().any(|sheet| !sheet.papers.is_empty())
    }

    /// Returns `true` if any paper of this station has arrived.
    pub fn has_papers_from(&self, station: &Id) -> bool {
        self.sheets.iter().any(|(id, sheet)| id.station == *station && !sheet.papers.is_empty())
    }

    /// Returns `true` if data entry is closed.
    pub fn is_closed(&self) -> bool {
        self.closed
    }

    /// Returns the digests of all written records, oldest first.
    pub fn records(&self) -> &[String] {
        &self.records
    }

    /// Returns `true` if the last record has the current figures.
    pub fn is_certified(&self) -> bool {
        self.is_certified
    }

    /// Returns the digest of the record that the current figures replace.
    pub fn replaces(&self) -> Option<&str> {
        self.replaces.as_deref()
    }

    /// Returns all proposed corrections, oldest first.
    pub fn corrections(&self) -> &[Proposal] {
        &self.corrections
    }

    /// Returns `true` if a correction to this sheet is pending.
    pub fn has_pending_correction(&self, sheet: &SheetId) -> bool {
        self.corrections.iter().any(|proposal| proposal.is_pending() && proposal.correction.sheet == *sheet)
    }

    /// Returns `true` if the sheet needs an entry and this person has not typed it yet.
    pub fn can_type(&self, person: &Id, sheet: &SheetId) -> bool {
        let Some(sheet) = self.sheets.get(sheet) else { return false };
        !self.closed
            && sheet.state().awaits_entry()
            && sheet.papers.last().is_some_and(|paper| !paper.was_typed_by(person))
    }

    /// Returns the counted figures of a sheet, with the confirmed corrections.
    pub fn figures(&self, sheet: &SheetId) -> Option<Figures> {
        let figures = self.sheets.get(sheet)?.counted()?;
        let confirmed = self.corrections.iter().filter(|proposal| proposal.is_confirmed());
        let here = confirmed.map(|proposal| &proposal.correction).filter(|correction| correction.sheet == *sheet);
        Some(here.fold(figures, |figures, correction| correction.applied_to(figures)))
    }

    /// Returns the blocking findings in register order: missing protocols, and figures that do not add up.
    pub fn obstacles(&self) -> Vec<Finding> {
        let mut obstacles = Vec::new();
        for (sheet, _, form) in self.forms() {
            let findings = match self.figures(&sheet) {
                Some(figures) => form.contradictions(&figures),
                None => vec![
                    Finding::new(MISSING, Severity::Blocking).with("station", Value::Text(sheet.station.to_string())),
                ],
            };
            let blocking = findings.into_iter().filter(|finding| finding.severity == Severity::Blocking);
            obstacles.extend(blocking.map(|finding| finding.about(&sheet.contest).station(&sheet.station)));
        }
        obstacles
    }

    /// Returns the acceptances that still apply.
    pub fn acceptances(&self) -> Vec<&Acceptance> {
        let obstacles = self.obstacles();
        let for_sheets = self.accepted.iter().filter(|accepted| obstacles.iter().any(|one| accepted.covers(one)));
        for_sheets.chain(&self.accepted_findings).collect()
    }

    /// Returns the entries of `confirmed` that dismiss the answered questions.
    pub fn dismissed(&self) -> &BTreeSet<String> {
        &self.dismissed
    }

    /// Returns all lots and rulings. Each applies only while the figures raise its question.
    pub fn decisions(&self) -> &[RecordedDecision] {
        &self.decisions
    }

    /// Returns `true` if a result already includes an answer to this decision's question.
    pub(crate) fn is_settled(&self, decision: &RecordedDecision) -> bool {
        self.settled.iter().any(|settled| answer_same_question(settled, decision))
    }

    /// Returns `true` if the commission has accepted the finding.
    pub fn accepts(&self, finding: &Finding) -> bool {
        self.accepted.iter().any(|accepted| accepted.covers(finding))
    }

    /// Applies an event, which must come from [`ElectionNight::decide`] or from the log.
    pub fn apply(&mut self, event: &Event) {
        match &event.action {
            // A repeated setup discards all earlier state.
            Action::SetUp { definition, people } => {
                *self = Self {
                    sheets: definition.sheets().map(|sheet| (sheet, Sheet::default())).collect(),
                    people: people.clone(),
                    definition: Some((**definition).clone()),
                    ..Self::default()
                }
            }
            Action::AddStations { stations } => {
                if let Some(definition) = &mut self.definition {
                    definition.stations.extend(stations.iter().cloned());
                    let new = definition.sheets().filter(|sheet| stations.iter().any(|one| one.id == sheet.station));
                    self.sheets.extend(new.map(|sheet| (sheet, Sheet::default())));
                }
                self.removed_stations.retain(|id| stations.iter().all(|station| station.id != *id));
                self.added_stations.extend(stations.iter().map(|station| station.id.clone()));
            }
            Action::RemoveStation { station, .. } => {
                if let Some(definition) = &mut self.definition {
                    definition.stations.retain(|one| one.id != *station);
                }
                self.sheets.retain(|sheet, _| sheet.station != *station);
                self.accepted.retain(|one| one.station.as_ref() != Some(station));
                self.added_stations.retain(|id| id != station);
                self.removed_stations.push(station.clone());
            }
            Action::AddPerson(person) => self.people.push(person.clone()),
            Action::Receive { station, contests, reason } => {
                for contest in contests {
                    let sheet = SheetId::new(station, contest);
                    self.reset_sheet(&sheet);
                    self.mark_changed(&sheet, reason);
                    if let Some(sheet) = self.sheets.get_mut(&sheet) {
                        sheet.papers.push(Paper {
                            received: (event.by.clone(), event.at.date()),
                            reason: reason.clone(),
                            entries: Vec::new(),
                            disputed: Vec::new(),
                            sent_back: None,
                        });
                    }
                }
            }
            Action::Enter { sheet, figures, .. } => {
                self.mark_changed(sheet, "");
                if let Some(paper) = self.sheets.get_mut(sheet).and_then(|sheet| sheet.papers.last_mut()) {
                    paper.add(Entry { by: event.by.clone(), figures: figures.clone() });
                }
            }
            Action::SendBack { sheet, reason } => {
                self.reset_sheet(sheet);
                self.mark_changed(sheet, reason);
                if let Some(paper) = self.sheets.get_mut(sheet).and_then(|sheet| sheet.papers.last_mut()) {
                    paper.sent_back = Some(reason.clone());
                }
            }
            Action::Accept { sheet, code, reason } => self.accept(event, sheet, code, reason),
            Action::AcceptFinding { code, contest, station, reason } => {
                self.accepted_findings.push(self.acceptance(event, code, contest.as_ref(), station.as_ref(), reason));
            }
            Action::AcceptMissing { sheets, reason } => {
                for sheet in sheets {
                    self.accept(event, sheet, MISSING.name(), reason);
                }
            }
            Action::Dismiss { entry, .. } => _ = self.dismissed.insert(entry.clone()),
            Action::Decide { .. } => {
                if let Some(decision) = self.recorded_decision(event) {
                    self.decisions.retain(|other| !answer_same_question(other, &decision));
                    self.decisions.push(decision);
                }
            }
            Action::Close => self.closed = true,
            Action::Reopen { reason } => {
                self.reopening_reason.clone_from(reason);
                self.closed = false;
                self.mark_outdated();
            }
            Action::Certify { record } => self.certify(record),
            Action::StartRunoff { date, runoffs } => self.start_runoffs(*date, runoffs),
            Action::Correct(correction) => {
                self.corrections.push(Proposal {
                    correction: correction.clone(),
                    by: event.by.clone(),
                    status: Status::Pending,
                    is_certified: false,
                });
            }
            Action::Withdraw(correction) => self.resolve(correction, &event.by, Status::Withdrawn),
            Action::Reject { correction, reason } => {
                self.resolve(correction, &event.by, Status::Rejected(reason.clone()));
            }
            Action::Confirm(correction) => {
                self.resolve(correction, &event.by, Status::Confirmed(event.by.clone(), event.at.date()));
                self.mark_outdated();
            }
        }
    }

    /// Finds a pending correction. If two people proposed the same one, prefers `person`'s own only if `own` is `true`.
    fn pending(&self, correction: &Correction, person: &Id, own: bool) -> Option<usize> {
        let matches = self.corrections.iter().enumerate();
        let matches = matches.filter(|(_, proposal)| proposal.is_pending() && proposal.correction == *correction);
        matches.min_by_key(|(_, proposal)| (proposal.by == *person) != own).map(|(index, _)| index)
    }

    fn resolve(&mut self, correction: &Correction, by: &Id, status: Status) {
        if let Some(index) = self.pending(correction, by, status == Status::Withdrawn) {
            self.corrections[index].status = status;
        }
    }

    fn certify(&mut self, record: &str) {
        self.records.push(record.to_owned());
        self.is_certified = true;
        self.settled.clone_from(&self.decisions);
        self.changed_sheets.clear();
        for proposal in &mut self.corrections {
            proposal.is_certified = proposal.is_confirmed();
        }
    }

    /// Records that a sheet changed. A late paper needs no reason of its own, so it gets the reason for reopening.
    fn mark_changed(&mut self, sheet: &SheetId, reason: &str) {
        let reasons = self.changed_sheets.entry(sheet.clone()).or_default();
        if !reason.is_empty() {
            reasons.push(reason.to_owned());
        } else if reasons.is_empty() {
            reasons.push(self.reopening_reason.clone());
        }
    }

    fn recorded_decision(&self, event: &Event) -> Option<RecordedDecision> {
        let Action::Decide { contest, constituency, question, among, chosen, by, day, ruling } = &event.action else {
            return None;
        };
        let author = ruling.as_ref().map_or_else(|| self.name_of(&event.by).to_owned(), Ruling::to_string);
        Some(RecordedDecision {
            contest: contest.clone(),
            constituency: constituency.clone(),
            question: *question,
            among: among.clone(),
            chosen: chosen.clone(),
            by: *by,
            author: Some(Text::same(author)),
            date: match *day {
                DecisionDay::OfEntry => Some(event.at.date()),
                DecisionDay::Stated(date) => Some(date),
                DecisionDay::NotStated => None,
            },
        })
    }

    fn accept(&mut self, event: &Event, sheet: &SheetId, code: &str, reason: &str) {
        self.accepted.push(self.acceptance(event, code, Some(&sheet.contest), Some(&sheet.station), reason));
    }

    fn acceptance(
        &self,
        event: &Event,
        code: &str,
        contest: Option<&Id>,
        station: Option<&Id>,
        reason: &str,
    ) -> Acceptance {
        Acceptance {
            code: code.to_owned(),
            contest: contest.cloned(),
            station: station.cloned(),
            author: Some(Text::same(self.name_of(&event.by))),
            date: Some(event.at.date()),
            reason: Text::same(reason),
        }
    }

    /// Marks the last result as outdated, unless it is that of a first round whose runoff has no result yet.
    fn mark_outdated(&mut self) {
        self.accepted_findings.clear();
        if self.awaits_runoff() {
            return;
        }
        self.is_certified = false;
        self.continued = None;
        self.replaces = self.records.last().cloned();
    }

    /// Discards the acceptances and confirmed corrections of a sheet and ends the pending ones, because they do not apply
    /// to its next paper.
    fn reset_sheet(&mut self, sheet: &SheetId) {
        let SheetId { station, contest } = sheet;
        self.accepted.retain(|one| (one.station.as_ref(), one.contest.as_ref()) != (Some(station), Some(contest)));
        self.corrections.retain(|proposal| proposal.correction.sheet != *sheet || !proposal.is_confirmed());
        for proposal in &mut self.corrections {
            if proposal.correction.sheet == *sheet && proposal.is_pending() {
                proposal.status = Status::Superseded(self.records.len());
            }
        }
    }

    /// Returns a person's name, or the ID if the person is unknown.
    pub fn name_of<'a>(&'a self, id: &'a Id) -> &'a str {
        self.person(id).map_or(id.as_str(), |person| person.name.as_str())
    }

    /// Returns the lines for the next entry of a sheet: all of them or, for a third entry, those that differ.
    pub fn lines_to_type(&self, sheet: &SheetId) -> Vec<String> {
        let Some(form) = self.definition.as_ref().and_then(|definition| definition.form(sheet)) else {
            return Vec::new();
        };
        let disputed = self.sheets.get(sheet).filter(|sheet| sheet.state() == State::Differs);
        let differing = disputed.and_then(|sheet| sheet.papers.last()).map(Paper::differing);
        let is_needed = |line: &&str| differing.as_ref().is_none_or(|differing| differing.contains(*line));
        form.lines().filter(is_needed).map(str::to_owned).collect()
    }
}

/// Returns `true` if two decisions answer the same question.
fn answer_same_question(one: &RecordedDecision, other: &RecordedDecision) -> bool {
    let key = |one: &RecordedDecision| {
        let among: BTreeSet<Id> = one.among.iter().cloned().collect();
        (one.contest.clone(), one.constituency.clone(), one.question, among, one.chosen.len())
    };
    key(one) == key(other)
}
