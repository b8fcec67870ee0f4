//! The rules of the evening, without files, clock or network.
//!
//! [`Evening::decide`] says whether somebody may do something, [`Evening::apply`] takes down what was done. All that an evening is
//! follows from its events in their order, so whoever has the log has the evening.

mod decide;
mod definition;
mod doubts;
mod event;
mod refusal;
mod sheet;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use saylau_tally::finding::{Acceptance, Code, Finding, Severity};
use saylau_tally::outcome::{RecordedDecision, Value};
use saylau_tally::text::{Id, Text};

pub use self::definition::{Definition, Figures, Form, SheetId, Station};
pub use self::doubts::Doubt;
pub use self::event::{Correction, DecisionDay, Deed, Event, Person, Role};
pub use self::refusal::Refusal;
pub use self::sheet::{Paper, Reading, Sheet, State};

/// The code of the finding about a station without a count, as `certify` makes it.
pub const MISSING: Code = Code::StationMissing;

/// An evening up to some event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evening {
    definition: Option<Definition>,
    people: Vec<Person>,
    sheets: BTreeMap<SheetId, Sheet>,
    accepted: Vec<Acceptance>,
    /// What was accepted beside the protocols, of the figures as they are now.
    accepted_beside: Vec<Acceptance>,
    decisions: Vec<RecordedDecision>,
    /// The decisions that were there when the last result was written. They are never taken again.
    settled: Vec<RecordedDecision>,
    corrections: Vec<Found>,
    /// Stations that came onto the register during the evening, and others that were taken off it.
    enlisted: Vec<Id>,
    struck: Vec<Id>,
    closed: bool,
    records: Vec<String>,
    /// The record that the next result replaces, or the last one replaced.
    replaces: Option<String>,
    /// Whether the last record is of what is counted now.
    is_certified: bool,
    /// The reason given when the evening was last reopened.
    reopening_reason: String,
    /// The sheets whose papers were received, typed or sent back since the last result, with the reasons given.
    changed_sheets: BTreeMap<SheetId, Vec<String>>,
}

/// A correction, and who stands for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// What is wrong and right.
    pub correction: Correction,
    /// Who found it.
    pub by: Id,
    /// Who confirmed it, and on which day; only then it counts.
    pub confirmed: Option<(Id, Date)>,
    /// Why the chair rejected it.
    pub rejected: Option<String>,
    /// Whether the last result includes it.
    pub is_certified: bool,
}

impl Found {
    /// Returns `true` if the chair has neither confirmed nor rejected it.
    pub fn is_waiting(&self) -> bool {
        self.confirmed.is_none() && self.rejected.is_none()
    }

    /// Whether it is this correction and still waits.
    fn waits_as(&self, correction: &Correction) -> bool {
        self.is_waiting() && self.correction == *correction
    }
}

impl Evening {
    /// The evening that these events make.
    pub fn of<'a>(events: impl IntoIterator<Item = &'a Event>) -> Self {
        let mut evening = Self::default();
        events.into_iter().for_each(|event| evening.apply(event));
        evening
    }

    /// What is voted on, once the evening has begun.
    pub fn definition(&self) -> Option<&Definition> {
        self.definition.as_ref()
    }

    /// The people at the desk.
    pub fn people(&self) -> &[Person] {
        &self.people
    }

    /// Who has this name in the log.
    pub fn person(&self, id: &Id) -> Option<&Person> {
        self.people.iter().find(|person| person.id == *id)
    }

    /// All sheets in the order of stations.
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

    /// The stations that came onto the register during the evening.
    pub fn enlisted(&self) -> &[Id] {
        &self.enlisted
    }

    /// The stations that were taken off the register.
    pub fn struck(&self) -> &[Id] {
        &self.struck
    }

    /// Whether a paper has come, and the election stands as it was begun.
    pub fn has_papers(&self) -> bool {
        self.sheets.values().any(|sheet| !sheet.papers.is_empty())
    }

    /// Whether no more papers and figures are taken.
    pub fn is_closed(&self) -> bool {
        self.closed
    }

    /// The digests of the records that were written, the latest last.
    pub fn records(&self) -> &[String] {
        &self.records
    }

    /// Whether the last record is of what is counted now.
    pub fn is_certified(&self) -> bool {
        self.is_certified
    }

    /// The record of the former result, where the one of what is counted now replaces one.
    pub fn replaces(&self) -> Option<&str> {
        self.replaces.as_deref()
    }

    /// All corrections that were found, in their order.
    pub fn corrections(&self) -> &[Found] {
        &self.corrections
    }

    /// Whether somebody could type a sheet now: a paper is here, and the person has not read it.
    pub fn waits_for(&self, person: &Id, sheet: &SheetId) -> bool {
        let Some(sheet) = self.sheets.get(sheet) else { return false };
        !self.closed
            && sheet.state().awaits_entry()
            && sheet.papers.last().is_some_and(|paper| !paper.was_read_by(person))
    }

    /// The figures of a sheet as they are now, with the corrections that were confirmed.
    pub fn figures(&self, sheet: &SheetId) -> Option<Figures> {
        let figures = self.sheets.get(sheet)?.counted()?;
        let confirmed = self.corrections.iter().filter(|found| found.confirmed.is_some());
        let here = confirmed.map(|found| &found.correction).filter(|correction| correction.sheet == *sheet);
        Some(here.fold(figures, |figures, correction| correction.applied_to(figures)))
    }

    /// What stands in the way of a result, in the order of the register: protocols that are missing, and figures that do not add up.
    pub fn obstacles(&self) -> Vec<Finding> {
        let Some(definition) = &self.definition else { return Vec::new() };
        let mut obstacles = Vec::new();
        for (sheet, _, form) in definition.forms() {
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

    /// What the commission accepted and what still is so.
    pub fn acceptances(&self) -> Vec<&Acceptance> {
        let obstacles = self.obstacles();
        let of_protocols = self.accepted.iter().filter(|accepted| obstacles.iter().any(|one| accepted.covers(one)));
        of_protocols.chain(&self.accepted_beside).collect()
    }

    /// All answers to what the law asked. Each holds while the figures ask its question.
    pub fn decisions(&self) -> &[RecordedDecision] {
        &self.decisions
    }

    /// Whether a result was written since the question of this decision was answered.
    pub(crate) fn is_settled(&self, decision: &RecordedDecision) -> bool {
        self.settled.iter().any(|settled| answer_the_same(settled, decision))
    }

    /// Whether the commission accepted a finding.
    pub fn accepts(&self, finding: &Finding) -> bool {
        self.accepted.iter().any(|accepted| accepted.covers(finding))
    }

    /// Takes down what happened. Events come from [`Evening::decide`] or from a log of them; of others nothing is known here, and they change nothing.
    pub fn apply(&mut self, event: &Event) {
        match &event.deed {
            // Until a paper has come the chair may take a beginning back, and then this is another evening.
            Deed::Begin { definition, people } => {
                *self = Self {
                    sheets: definition.sheets().map(|sheet| (sheet, Sheet::default())).collect(),
                    people: people.clone(),
                    definition: Some((**definition).clone()),
                    ..Self::default()
                }
            }
            Deed::Enlist { stations } => {
                if let Some(definition) = &mut self.definition {
                    definition.stations.extend(stations.iter().cloned());
                    let new = definition.sheets().filter(|sheet| stations.iter().any(|one| one.id == sheet.station));
                    self.sheets.extend(new.map(|sheet| (sheet, Sheet::default())));
                }
                self.struck.retain(|struck| stations.iter().all(|station| station.id != *struck));
                self.enlisted.extend(stations.iter().map(|station| station.id.clone()));
            }
            Deed::Strike { station, .. } => {
                if let Some(definition) = &mut self.definition {
                    definition.stations.retain(|one| one.id != *station);
                }
                self.sheets.retain(|sheet, _| sheet.station != *station);
                self.accepted.retain(|one| one.station.as_ref() != Some(station));
                self.enlisted.retain(|enlisted| enlisted != station);
                self.struck.push(station.clone());
            }
            Deed::Invite(person) => self.people.push(person.clone()),
            Deed::Receive { station, contests, reason } => {
                for contest in contests {
                    let sheet = SheetId { station: station.clone(), contest: contest.clone() };
                    self.begin_anew(&sheet);
                    self.mark_changed(&sheet, reason);
                    if let Some(sheet) = self.sheets.get_mut(&sheet) {
                        let (received, reason) = ((event.by.clone(), event.at.date()), reason.clone());
                        sheet.papers.push(Paper { received, reason, readings: Vec::new(), sent_back: None });
                    }
                }
            }
            Deed::Read { sheet, figures, .. } => {
                self.mark_changed(sheet, "");
                if let Some(paper) = self.sheets.get_mut(sheet).and_then(|sheet| sheet.papers.last_mut()) {
                    paper.readings.push(Reading { by: event.by.clone(), figures: figures.clone() });
                    // Three people who read three things: it is read again from the first line on.
                    if paper.readings.len() > 2 && paper.agreed().is_none() {
                        paper.readings.clear();
                    }
                }
            }
            Deed::SendBack { sheet, reason } => {
                self.begin_anew(sheet);
                self.mark_changed(sheet, reason);
                if let Some(paper) = self.sheets.get_mut(sheet).and_then(|sheet| sheet.papers.last_mut()) {
                    paper.sent_back = Some(reason.clone());
                }
            }
            Deed::Accept { sheet, code, reason } => self.accept(event, sheet, code, reason),
            Deed::AcceptFound { code, contest, station, reason } => {
                let accepted = self.acceptance(event, code, (contest.clone(), station.clone()), reason);
                self.accepted_beside.push(accepted);
            }
            Deed::GoWithout { sheets, reason } => {
                for sheet in sheets {
                    self.accept(event, sheet, MISSING.name(), reason);
                }
            }
            Deed::Decide { .. } => {
                if let Some(decision) = self.decision_of(event) {
                    self.decisions.retain(|other| !answer_the_same(other, &decision));
                    self.decisions.push(decision);
                }
            }
            Deed::Close => self.closed = true,
            Deed::Reopen { reason } => {
                self.reopening_reason.clone_from(reason);
                self.closed = false;
                self.changes();
            }
            Deed::Certify { record } => self.certify(record),
            Deed::Correct(correction) => {
                let (correction, by) = (correction.clone(), event.by.clone());
                self.corrections.push(Found { correction, by, confirmed: None, rejected: None, is_certified: false });
            }
            Deed::Reject { correction, reason } => {
                if let Some(found) = self.corrections.iter_mut().find(|found| found.waits_as(correction)) {
                    found.rejected = Some(reason.clone());
                }
            }
            Deed::Confirm(correction) => {
                if let Some(found) = self.corrections.iter_mut().find(|found| found.waits_as(correction)) {
                    found.confirmed = Some((event.by.clone(), event.at.date()));
                    self.changes();
                }
            }
        }
    }

    fn certify(&mut self, record: &str) {
        self.records.push(record.to_owned());
        self.is_certified = true;
        self.settled.clone_from(&self.decisions);
        self.changed_sheets.clear();
        for found in &mut self.corrections {
            found.is_certified = found.confirmed.is_some();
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

    fn decision_of(&self, event: &Event) -> Option<RecordedDecision> {
        let Deed::Decide { contest, constituency, question, among, chosen, by, day } = &event.deed else { return None };
        Some(RecordedDecision {
            contest: contest.clone(),
            constituency: constituency.clone(),
            question: *question,
            among: among.clone(),
            chosen: chosen.clone(),
            by: *by,
            author: Some(Text::same(self.name_of(&event.by))),
            date: match *day {
                DecisionDay::OfEntry => Some(event.at.date()),
                DecisionDay::Stated(date) => Some(date),
                DecisionDay::NotStated => None,
            },
        })
    }

    fn accept(&mut self, event: &Event, sheet: &SheetId, code: &str, reason: &str) {
        let (contest, station) = (Some(sheet.contest.clone()), Some(sheet.station.clone()));
        let accepted = self.acceptance(event, code, (contest, station), reason);
        self.accepted.push(accepted);
    }

    fn acceptance(&self, event: &Event, code: &str, about: (Option<Id>, Option<Id>), reason: &str) -> Acceptance {
        Acceptance {
            code: code.to_owned(),
            contest: about.0,
            station: about.1,
            author: Some(Text::same(self.name_of(&event.by))),
            date: Some(event.at.date()),
            reason: Text::same(reason),
        }
    }

    /// The next result is another one than the last, and may ask other questions.
    fn changes(&mut self) {
        self.accepted_beside.clear();
        self.is_certified = false;
        self.replaces = self.records.last().cloned();
    }

    /// What was accepted and corrected on one paper says nothing of the next.
    fn begin_anew(&mut self, sheet: &SheetId) {
        let SheetId { station, contest } = sheet;
        self.accepted.retain(|one| (one.station.as_ref(), one.contest.as_ref()) != (Some(station), Some(contest)));
        self.corrections.retain(|found| found.correction.sheet != *sheet);
    }

    /// The name of a person; what the log calls them where nobody knows them any more.
    pub fn name_of<'a>(&'a self, id: &'a Id) -> &'a str {
        self.person(id).map_or(id.as_str(), |person| person.name.as_str())
    }

    /// The lines that the next reader of a sheet types: all of them, or in a third reading those that were read differently.
    pub fn lines_to_type(&self, sheet: &SheetId) -> Vec<String> {
        let Some(form) = self.definition.as_ref().and_then(|definition| definition.form(sheet)) else {
            return Vec::new();
        };
        let differing = match self.sheets.get(sheet) {
            Some(sheet) if sheet.state() == State::Differs => sheet.papers.last().map(Paper::differing),
            _ => None,
        };
        let asked =
            |line: &&str| differing.as_ref().is_none_or(|differing: &BTreeSet<String>| differing.contains(*line));
        form.lines().filter(asked).map(str::to_owned).collect()
    }
}

/// Whether two decisions answer the same question.
fn answer_the_same(one: &RecordedDecision, other: &RecordedDecision) -> bool {
    let asked = |one: &RecordedDecision| {
        let among: BTreeSet<Id> = one.among.iter().cloned().collect();
        (one.contest.clone(), one.constituency.clone(), one.question, among, one.chosen.len())
    };
    asked(one) == asked(other)
}
