//! Validates actions: who may do what, and when.

use std::collections::BTreeSet;

use jiff::civil::DateTime;
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::outcome::DecisionKind;
use saylau_tally::text::Id;

use super::definition::{Definition, Figures, SheetId, Station};
use super::error::Error;
use super::event::{Action, Correction, DecisionDay, Event, Person, Role, Ruling};
use super::sheet::{Sheet, State};
use super::{ElectionNight, MISSING, Proposal};

/// The largest accepted figure. No station has this many voters, and sums of such figures fit in 64 bits.
const MAX_FIGURE: u64 = 999_999_999;

impl ElectionNight {
    /// Validates an action and returns its event. Does not change the state.
    pub fn decide(&self, by: &Id, at: DateTime, action: Action) -> Result<Event, Error> {
        let action = match (action, &self.definition) {
            (Action::SetUp { people, definition }, current) => {
                if current.is_some() && (self.has_papers() || !self.is_chair(by)) {
                    return Err(Error::AlreadySetUp);
                }
                check_people(by, &people)?;
                Action::SetUp { people, definition }
            }
            (_, None) => return Err(Error::NotSetUp),
            (action, Some(definition)) => {
                let person = self.person(by).ok_or(Error::UnknownPerson)?;
                if person.role < min_role(&action) {
                    return Err(Error::Forbidden);
                }
                self.check_phase(&action)?;
                self.check_round(&action)?;
                self.validate(person, action, definition)?
            }
        };
        let event = Event { at, by: by.clone(), action };
        if self.recorded_decision(&event).is_some_and(|decision| self.is_settled(&decision)) {
            return Err(Error::AlreadyDecided);
        }
        Ok(event)
    }

    /// Checks that data entry is open or closed, as the action requires.
    fn check_phase(&self, action: &Action) -> Result<(), Error> {
        match action {
            Action::Receive { .. }
            | Action::Enter { .. }
            | Action::SendBack { .. }
            | Action::AddStations { .. }
            | Action::RemoveStation { .. }
            | Action::Close
                if self.closed =>
            {
                Err(Error::Closed)
            }
            Action::Reopen { .. }
            | Action::Decide { .. }
            | Action::AcceptFinding { .. }
            | Action::Certify { .. }
            | Action::Correct(_)
            | Action::Confirm(_)
                if !self.closed =>
            {
                Err(Error::NotClosed)
            }
            _ => Ok(()),
        }
    }

    fn validate(&self, actor: &Person, action: Action, definition: &Definition) -> Result<Action, Error> {
        match &action {
            Action::AddPerson(person) if self.person(&person.id).is_some() || person.name.trim().is_empty() => {
                return Err(Error::InvalidPeople);
            }
            Action::Receive { station, contests, reason } => self.check_receive(station, contests, reason)?,
            Action::SendBack { sheet, reason } => {
                require_reason(reason)?;
                if self.sheet(sheet)?.state().awaits_paper() {
                    return Err(Error::NotReceived);
                }
            }
            Action::AcceptMissing { sheets, reason } => {
                require_reason(reason)?;
                self.check_missing(sheets)?;
            }
            Action::AddStations { stations } => check_new_stations(stations, definition)?,
            Action::RemoveStation { station, reason } => {
                require_reason(reason)?;
                // Only added stations can be removed. The result must name any other station that is missing.
                if !self.added_stations.contains(station) {
                    return Err(Error::UnknownSheet);
                }
                if self.has_papers_from(station) {
                    return Err(Error::AlreadyReceived);
                }
            }
            Action::Accept { sheet, code, reason } => {
                require_reason(reason)?;
                self.check_no_entry_awaited(sheet)?;
                let exists = self.obstacles().iter().any(|finding| {
                    finding.code == *code
                        && SheetId::from_finding(finding).as_ref() == Some(sheet)
                        && !self.accepts(finding)
                });
                if !exists {
                    return Err(Error::NothingToAccept);
                }
            }
            Action::Decide { .. } | Action::AcceptFinding { .. } | Action::Dismiss { .. } | Action::Certify { .. }
                if self.is_certified =>
            {
                return Err(Error::AlreadyCertified);
            }
            Action::Decide { among, chosen, .. }
                if chosen.is_empty() || chosen.iter().any(|one| !among.contains(one)) =>
            {
                return Err(Error::NobodyChosen);
            }
            Action::Decide { by: DecisionKind::Ruling, ruling, day, .. } => {
                let is_named = |ruling: &Ruling| !ruling.body.is_empty() && !ruling.number.is_empty();
                if !ruling.as_ref().is_some_and(is_named) || !matches!(day, DecisionDay::Stated(_)) {
                    return Err(Error::IncompleteRuling);
                }
            }
            Action::Close | Action::Certify { .. } if self.obstacles().iter().any(|finding| !self.accepts(finding)) => {
                return Err(Error::Unresolved);
            }
            Action::Certify { .. } => self.check_no_pending_correction()?,
            Action::StartRunoff { date, runoffs } => self.check_runoffs(*date, runoffs, definition)?,
            Action::Reject { correction, reason } => {
                require_reason(reason)?;
                self.check_reviewer(actor, self.pending_correction(correction, actor, false)?)?;
            }
            Action::Withdraw(correction) if self.pending_correction(correction, actor, true)?.by != actor.id => {
                return Err(Error::Forbidden);
            }
            Action::AcceptFinding { reason, .. } | Action::Reopen { reason } => require_reason(reason)?,
            Action::Correct(correction) => self.check_correction(correction, definition)?,
            Action::Confirm(correction) => {
                self.check_reviewer(actor, self.pending_correction(correction, actor, false)?)?;
                self.check_correction(correction, definition)?;
            }
            Action::Enter { sheet, paper, figures } => {
                let figures = self.check_entry(&actor.id, sheet, *paper, figures, definition)?;
                return Ok(Action::Enter { sheet: sheet.clone(), paper: *paper, figures });
            }
            _ => {}
        }
        Ok(action)
    }

    /// Checks that the last result may be printed and signed: it has the current figures, and no correction is pending.
    pub fn check_signable(&self) -> Result<(), Error> {
        self.check_no_pending_correction()?;
        if self.is_certified { Ok(()) } else { Err(Error::NotCertified) }
    }

    fn check_no_pending_correction(&self) -> Result<(), Error> {
        if self.corrections.iter().any(Proposal::is_pending) { Err(Error::CorrectionPending) } else { Ok(()) }
    }

    fn check_no_entry_awaited(&self, sheet: &SheetId) -> Result<(), Error> {
        if self.state(sheet).awaits_entry() { Err(Error::AwaitsEntry) } else { Ok(()) }
    }

    fn check_missing(&self, sheets: &[SheetId]) -> Result<(), Error> {
        sheets.iter().try_for_each(|sheet| self.check_no_entry_awaited(sheet))?;
        let is_missing = |sheet: &SheetId| {
            let is_uncounted = self.sheets.get(sheet).is_some_and(|sheet| sheet.counted().is_none());
            let finding = Finding::new(MISSING, Severity::Blocking).about(&sheet.contest);
            is_uncounted && !self.accepts(&finding.station(&sheet.station))
        };
        let is_valid = !sheets.is_empty() && are_distinct(sheets) && sheets.iter().all(is_missing);
        if is_valid { Ok(()) } else { Err(Error::NothingToAccept) }
    }

    fn pending_correction(&self, correction: &Correction, actor: &Person, own: bool) -> Result<&Proposal, Error> {
        self.pending(correction, &actor.id, own).map(|index| &self.corrections[index]).ok_or(Error::StaleCorrection)
    }

    /// Checks that `reviewer` may confirm or reject a proposal. It takes two people, and one of them must be the chair.
    pub fn check_reviewer(&self, reviewer: &Person, proposal: &Proposal) -> Result<(), Error> {
        if reviewer.id == proposal.by {
            Err(Error::OwnCorrection)
        } else if reviewer.role == Role::Chair || (reviewer.role == Role::Secretary && self.is_chair(&proposal.by)) {
            Ok(())
        } else {
            Err(Error::Forbidden)
        }
    }

    fn sheet(&self, sheet: &SheetId) -> Result<&Sheet, Error> {
        self.sheets.get(sheet).ok_or(Error::UnknownSheet)
    }

    fn check_receive(&self, station: &Id, contests: &[Id], reason: &str) -> Result<(), Error> {
        if contests.is_empty() {
            return Err(Error::NothingTicked);
        }
        for (at, contest) in contests.iter().enumerate() {
            let is_expected = self.sheet(&SheetId::new(station, contest))?.state().awaits_paper();
            if (!is_expected && reason.trim().is_empty()) || contests[..at].contains(contest) {
                return Err(Error::AlreadyReceived);
            }
        }
        Ok(())
    }

    /// Validates an entry and returns the figures of the requested lines.
    fn check_entry(
        &self,
        by: &Id,
        sheet: &SheetId,
        paper: usize,
        figures: &Figures,
        definition: &Definition,
    ) -> Result<Figures, Error> {
        let papers = &self.sheet(sheet)?.papers;
        match self.sheet(sheet)?.state() {
            State::Awaited | State::SentBack => return Err(Error::NotReceived),
            _ if papers.len() != paper => return Err(Error::StalePaper),
            State::Counted => return Err(Error::AlreadyCounted),
            State::Arrived | State::TypedOnce | State::Differs => {}
        }
        if papers.last().is_some_and(|paper| paper.was_typed_by(by)) {
            return Err(Error::AlreadyEntered);
        }
        let form = definition.form(sheet).ok_or(Error::UnknownSheet)?;
        let invalid =
            figures.iter().find(|(line, figure)| **figure > MAX_FIGURE || !form.lines().any(|known| known == *line));
        if let Some((line, _)) = invalid {
            return Err(Error::InvalidFigure(line.clone()));
        }
        let wanted = self.lines_to_type(sheet);
        match wanted.iter().find(|line| form.has_votes(line) && !figures.contains_key(*line)) {
            Some(line) => Err(Error::MissingFigure(line.clone())),
            // A third typist who opened the form before the others had finished submits all lines.
            None => {
                Ok(wanted.into_iter().filter_map(|line| figures.get(&line).map(|figure| (line, *figure))).collect())
            }
        }
    }

    fn check_correction(&self, correction: &Correction, definition: &Definition) -> Result<(), Error> {
        let Correction { sheet, line, old, new, reason } = correction;
        require_reason(reason)?;
        let figures = self.figures(sheet).ok_or(Error::UnknownSheet)?;
        let form = definition.form(sheet).ok_or(Error::UnknownSheet)?;
        let is_valid = form.lines().any(|known| known == line) && (new.is_some() || !form.has_votes(line));
        if !is_valid || new.is_some_and(|new| new > MAX_FIGURE) {
            return Err(Error::InvalidFigure(line.clone()));
        }
        if figures.get(line) != old.as_ref() || old == new || self.records.is_empty() {
            return Err(Error::StaleCorrection);
        }
        Ok(())
    }
}

/// Returns the lowest role that may perform an action.
fn min_role(action: &Action) -> Role {
    match action {
        Action::Receive { .. } | Action::Enter { .. } => Role::Typist,
        Action::SendBack { .. }
        | Action::Correct(_)
        | Action::Withdraw(_)
        | Action::Confirm(_)
        | Action::Reject { .. } => Role::Secretary,
        Action::SetUp { .. }
        | Action::AddPerson(_)
        | Action::Accept { .. }
        | Action::AcceptMissing { .. }
        | Action::AcceptFinding { .. }
        | Action::Dismiss { .. }
        | Action::AddStations { .. }
        | Action::RemoveStation { .. }
        | Action::Decide { .. }
        | Action::Close
        | Action::Reopen { .. }
        | Action::StartRunoff { .. }
        | Action::Certify { .. } => Role::Chair,
    }
}

/// Checks that the chair sets up the election, with enough people for a third entry.
fn check_people(by: &Id, people: &[Person]) -> Result<(), Error> {
    let is_chair = people.iter().any(|person| person.id == *by && person.role == Role::Chair);
    let are_named = people.iter().all(|person| !person.name.trim().is_empty());
    let is_valid = people.len() >= 3 && is_chair && are_named && are_distinct(people.iter().map(|person| &person.id));
    if is_valid { Ok(()) } else { Err(Error::InvalidPeople) }
}

fn check_new_stations(stations: &[Station], definition: &Definition) -> Result<(), Error> {
    let exists = |(contest, constituency): (&Id, &Id)| {
        definition.election.contest(contest).is_some_and(|contest| contest.constituency(constituency).is_some())
    };
    let is_new = |station: &Station| {
        definition.station(&station.id).is_none()
            && !station.constituencies.is_empty()
            && station.constituencies.iter().all(exists)
    };
    let ids = stations.iter().map(|station| &station.id);
    if !stations.is_empty() && are_distinct(ids) && stations.iter().all(is_new) {
        Ok(())
    } else {
        Err(Error::InvalidStation)
    }
}

fn are_distinct<T: Ord>(items: impl IntoIterator<Item = T>) -> bool {
    let mut seen = BTreeSet::new();
    items.into_iter().all(|item| seen.insert(item))
}

fn require_reason(reason: &str) -> Result<(), Error> {
    if reason.trim().is_empty() { Err(Error::MissingReason) } else { Ok(()) }
}
