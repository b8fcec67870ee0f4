//! Who may do what, and when.

use jiff::civil::DateTime;
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::text::Id;

use super::definition::{Definition, Figures, SheetId, Station};
use super::event::{Correction, Deed, Event, Person, Role};
use super::refusal::Refusal;
use super::sheet::{Sheet, State};
use super::{Evening, Found, MISSING};

/// No station has as many voters; sums of such figures fit into 64 bits.
const LARGEST: u64 = 999_999_999;

impl Evening {
    /// Whether somebody may do something now: the event it makes, or why not. Nothing is changed by asking.
    pub fn decide(&self, by: &Id, at: DateTime, deed: Deed) -> Result<Event, Refusal> {
        let deed = match (deed, &self.definition) {
            (Deed::Begin { people, definition }, None) => {
                begin(by, &people)?;
                Deed::Begin { people, definition }
            }
            (Deed::Begin { people, definition }, Some(_)) => {
                let is_chair = self.person(by).is_some_and(|person| person.role == Role::Chair);
                if self.has_papers() || !is_chair {
                    return Err(Refusal::Begun);
                }
                begin(by, &people)?;
                Deed::Begin { people, definition }
            }
            (_, None) => return Err(Refusal::NotBegun),
            (deed, Some(definition)) => {
                let person = self.person(by).ok_or(Refusal::Stranger)?;
                if person.role < least(&deed) {
                    return Err(Refusal::NotYours);
                }
                self.phase(&deed)?;
                self.allowed(by, deed, definition)?
            }
        };
        let event = Event { at, by: by.clone(), deed };
        if self.decision_of(&event).is_some_and(|decision| self.is_settled(&decision)) {
            return Err(Refusal::Decided);
        }
        Ok(event)
    }

    /// Whether it is the time for it.
    fn phase(&self, deed: &Deed) -> Result<(), Refusal> {
        match deed {
            Deed::Receive { .. }
            | Deed::Read { .. }
            | Deed::SendBack { .. }
            | Deed::Enlist { .. }
            | Deed::Strike { .. }
            | Deed::Close
                if self.closed =>
            {
                Err(Refusal::Closed)
            }
            Deed::Reopen { .. }
            | Deed::Decide { .. }
            | Deed::AcceptFound { .. }
            | Deed::Certify { .. }
            | Deed::Correct(_)
            | Deed::Confirm(_)
                if !self.closed =>
            {
                Err(Refusal::Open)
            }
            _ => Ok(()),
        }
    }

    fn allowed(&self, by: &Id, deed: Deed, definition: &Definition) -> Result<Deed, Refusal> {
        match &deed {
            Deed::Invite(person) if self.person(&person.id).is_some() || person.name.trim().is_empty() => {
                return Err(Refusal::People);
            }
            Deed::Receive { station, contests, reason } => self.receive(station, contests, reason)?,
            Deed::SendBack { sheet, reason } => {
                said(reason)?;
                match self.sheet(sheet)?.state() {
                    State::Awaited | State::SentBack => return Err(Refusal::NoPaper),
                    State::Arrived | State::TypedOnce | State::Differs | State::Counted => {}
                }
            }
            Deed::GoWithout { sheets, reason } => {
                said(reason)?;
                sheets.iter().try_for_each(|sheet| self.check_no_entry_awaited(sheet))?;
                let missing = |sheet: &SheetId| {
                    let known = self.sheets.get(sheet).is_some_and(|sheet| sheet.counted().is_none());
                    let finding = Finding::new(MISSING, Severity::Blocking).about(&sheet.contest);
                    known && !self.accepts(&finding.station(&sheet.station))
                };
                let once = |at: usize| !sheets[..at].contains(&sheets[at]);
                if sheets.is_empty() || !(0..sheets.len()).all(|at| once(at) && missing(&sheets[at])) {
                    return Err(Refusal::NothingToAccept);
                }
            }
            Deed::Enlist { stations } => {
                let fits = |station: &Station| {
                    let known = |(contest, constituency): (&Id, &Id)| {
                        definition.election.contest(contest).is_some_and(|one| one.constituency(constituency).is_some())
                    };
                    !station.constituencies.is_empty() && station.constituencies.iter().all(known)
                };
                let is_new = |at: usize| {
                    let id = &stations[at].id;
                    definition.station(id).is_none() && stations[..at].iter().all(|other| other.id != *id)
                };
                if stations.is_empty() || !(0..stations.len()).all(|at| is_new(at) && fits(&stations[at])) {
                    return Err(Refusal::NotNew);
                }
            }
            Deed::Strike { station, reason } => {
                said(reason)?;
                // Of the stations that the evening began with none disappears: without them the commission decides, and the result says so.
                if !self.enlisted.contains(station) {
                    return Err(Refusal::NoSheet);
                }
                let mut sheets = self.sheets.iter().filter(|(sheet, _)| sheet.station == *station);
                if sheets.any(|(_, sheet)| !sheet.papers.is_empty()) {
                    return Err(Refusal::HasPaper);
                }
            }
            Deed::Accept { sheet, code, reason } => {
                said(reason)?;
                self.check_no_entry_awaited(sheet)?;
                let about = |id: &Option<Id>, this: &Id| id.as_ref() == Some(this);
                let is_there = self.obstacles().iter().any(|finding| {
                    finding.code == *code
                        && about(&finding.station, &sheet.station)
                        && about(&finding.contest, &sheet.contest)
                        && !self.accepts(finding)
                });
                if !is_there {
                    return Err(Refusal::NothingToAccept);
                }
            }
            Deed::Decide { .. } | Deed::AcceptFound { .. } | Deed::Certify { .. } if self.is_certified => {
                return Err(Refusal::Certified);
            }
            Deed::Decide { among, chosen, .. }
                if chosen.is_empty() || chosen.iter().any(|one| !among.contains(one)) =>
            {
                return Err(Refusal::NobodyChosen);
            }
            Deed::Close | Deed::Certify { .. } if self.obstacles().iter().any(|finding| !self.accepts(finding)) => {
                return Err(Refusal::InTheWay);
            }
            Deed::Certify { .. } => self.check_no_correction_waits()?,
            Deed::Reject { correction, reason } => {
                said(reason)?;
                self.waiting_correction(correction)?;
            }
            Deed::AcceptFound { reason, .. } | Deed::Reopen { reason } => said(reason)?,
            Deed::Correct(correction) => self.correct(correction, definition)?,
            Deed::Confirm(correction) => {
                if self.waiting_correction(correction)?.by == *by {
                    return Err(Refusal::OwnCorrection);
                }
                self.correct(correction, definition)?;
            }
            Deed::Read { sheet, paper, figures } => {
                let figures = self.read(by, sheet, *paper, figures, definition)?;
                return Ok(Deed::Read { sheet: sheet.clone(), paper: *paper, figures });
            }
            _ => {}
        }
        Ok(deed)
    }

    /// Checks that the last result may be printed and signed: it has the current figures, and no correction waits.
    pub fn check_signable(&self) -> Result<(), Refusal> {
        self.check_no_correction_waits()?;
        if self.is_certified { Ok(()) } else { Err(Refusal::NotCertified) }
    }

    fn check_no_correction_waits(&self) -> Result<(), Refusal> {
        if self.corrections.iter().any(Found::is_waiting) { Err(Refusal::CorrectionWaits) } else { Ok(()) }
    }

    fn check_no_entry_awaited(&self, sheet: &SheetId) -> Result<(), Refusal> {
        if self.state(sheet).awaits_entry() { Err(Refusal::AwaitsEntry) } else { Ok(()) }
    }

    fn waiting_correction(&self, correction: &Correction) -> Result<&Found, Refusal> {
        self.corrections.iter().find(|found| found.waits_as(correction)).ok_or(Refusal::NotCorrected)
    }

    fn sheet(&self, sheet: &SheetId) -> Result<&Sheet, Refusal> {
        self.sheets.get(sheet).ok_or(Refusal::NoSheet)
    }

    fn receive(&self, station: &Id, contests: &[Id], reason: &str) -> Result<(), Refusal> {
        if contests.is_empty() {
            return Err(Refusal::NothingTicked);
        }
        for (at, contest) in contests.iter().enumerate() {
            let sheet = self.sheet(&SheetId { station: station.clone(), contest: contest.clone() })?;
            let is_waited_for = matches!(sheet.state(), State::Awaited | State::SentBack);
            if (!is_waited_for && reason.trim().is_empty()) || contests[..at].contains(contest) {
                return Err(Refusal::HasPaper);
            }
        }
        Ok(())
    }

    /// The figures that are taken of a reading: those of the lines that are asked for.
    fn read(
        &self,
        by: &Id,
        sheet: &SheetId,
        paper: usize,
        figures: &Figures,
        definition: &Definition,
    ) -> Result<Figures, Refusal> {
        let papers = &self.sheet(sheet)?.papers;
        match self.sheet(sheet)?.state() {
            State::Awaited | State::SentBack => return Err(Refusal::NoPaper),
            _ if papers.len() != paper => return Err(Refusal::AnotherPaper),
            State::Counted => return Err(Refusal::Counted),
            State::Arrived | State::TypedOnce | State::Differs => {}
        }
        if papers.last().is_some_and(|paper| paper.was_read_by(by)) {
            return Err(Refusal::ReadAlready);
        }
        let form = definition.form(sheet).ok_or(Refusal::NoSheet)?;
        let impossible =
            figures.iter().find(|(line, figure)| **figure > LARGEST || !form.lines().any(|known| known == *line));
        if let Some((line, _)) = impossible {
            return Err(Refusal::Impossible(line.clone()));
        }
        let asked = self.lines_to_type(sheet);
        match asked.iter().find(|line| form.has_votes(line) && !figures.contains_key(*line)) {
            Some(line) => Err(Refusal::Missing(line.clone())),
            // Whoever began when nobody had read the sheet typed all lines, and two others may have been faster.
            None => Ok(asked.into_iter().filter_map(|line| figures.get(&line).map(|figure| (line, *figure))).collect()),
        }
    }

    fn correct(&self, correction: &Correction, definition: &Definition) -> Result<(), Refusal> {
        let Correction { sheet, line, old, new, reason } = correction;
        said(reason)?;
        let figures = self.figures(sheet).ok_or(Refusal::NoSheet)?;
        let form = definition.form(sheet).ok_or(Refusal::NoSheet)?;
        let fits = form.lines().any(|known| known == line) && (new.is_some() || !form.has_votes(line));
        if !fits || new.is_some_and(|new| new > LARGEST) {
            return Err(Refusal::Impossible(line.clone()));
        }
        if figures.get(line) != old.as_ref() || old == new || self.records.is_empty() {
            return Err(Refusal::NotCorrected);
        }
        Ok(())
    }
}

/// The least role that may do something.
fn least(deed: &Deed) -> Role {
    match deed {
        Deed::Receive { .. } | Deed::Read { .. } => Role::Typist,
        Deed::SendBack { .. } | Deed::Correct(_) => Role::Secretary,
        Deed::Begin { .. }
        | Deed::Invite(_)
        | Deed::Accept { .. }
        | Deed::GoWithout { .. }
        | Deed::AcceptFound { .. }
        | Deed::Enlist { .. }
        | Deed::Strike { .. }
        | Deed::Decide { .. }
        | Deed::Close
        | Deed::Reopen { .. }
        | Deed::Certify { .. }
        | Deed::Confirm(_)
        | Deed::Reject { .. } => Role::Chair,
    }
}

/// Whether a chair begins it, with people enough for a third reading.
fn begin(by: &Id, people: &[Person]) -> Result<(), Refusal> {
    let is_chair = people.iter().any(|person| person.id == *by && person.role == Role::Chair);
    let known = |at: usize| people[..at].iter().any(|other| other.id == people[at].id);
    let all_differ = (0..people.len()).all(|at| !known(at) && !people[at].name.trim().is_empty());
    if people.len() >= 3 && is_chair && all_differ { Ok(()) } else { Err(Refusal::People) }
}

fn said(reason: &str) -> Result<(), Refusal> {
    if reason.trim().is_empty() { Err(Refusal::Reason) } else { Ok(()) }
}
