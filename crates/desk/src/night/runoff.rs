//! The second round, which is a further contest of the same election with the same stations and people.

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_tally::election::{Constituency, Contest, Role, Round};
use saylau_tally::text::{Id, Text};
use serde::{Deserialize, Serialize};

use super::{Action, Definition, ElectionNight, Error, SheetId, Station};

/// A second round that a result calls for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Runoff {
    /// The ID of the new contest.
    pub contest: Id,
    /// Its title.
    pub title: Text,
    /// The contest of the first round.
    pub follows: Id,
    /// The candidates in each constituency that votes again.
    pub between: BTreeMap<Id, Vec<Id>>,
}

impl Runoff {
    /// Returns the contest. Its ballot papers keep the order of the first round, and its "against all".
    fn to_contest(&self, first: &Contest) -> Contest {
        let papers = first.constituencies.iter().filter_map(|paper| {
            let between = self.between.get(&paper.id)?;
            let options = paper.options.iter().filter(|one| between.contains(&one.id) || one.role == Role::AgainstAll);
            Some(Constituency { options: options.cloned().collect(), entitled: None, ..paper.clone() })
        });
        Contest {
            id: self.contest.clone(),
            title: self.title.clone(),
            round: Round::Second { follows: first.id.clone(), dropped_out: Vec::new() },
            constituencies: papers.collect(),
            annulments: Vec::new(),
            ..first.clone()
        }
    }

    /// Adds the contest to an election, and its protocol to each station that votes again.
    fn add_to(&self, definition: &mut Definition) {
        let Some(contest) = definition.election.contest(&self.follows).map(|first| self.to_contest(first)) else {
            return;
        };
        definition.election.contests.push(contest);
        let accounts = definition.accounts.get(&self.follows).cloned().unwrap_or_default();
        definition.accounts.insert(self.contest.clone(), accounts);
        for Station { constituencies, .. } in &mut definition.stations {
            if let Some(own) = constituencies.get(&self.follows).filter(|own| self.between.contains_key(*own)).cloned()
            {
                constituencies.insert(self.contest.clone(), own);
            }
        }
    }
}

impl ElectionNight {
    /// Returns the contests that were started as runoffs, each with its day of voting.
    pub fn runoffs(&self) -> impl Iterator<Item = (&Contest, Date)> {
        self.runoffs.iter().filter_map(|(id, date)| Some((self.definition.as_ref()?.election.contest(id)?, *date)))
    }

    /// Returns `true` if a runoff has started in this constituency of a first round.
    pub fn has_runoff(&self, contest: &Id, constituency: &Id) -> bool {
        self.runoffs().any(|(one, _)| one.first_round() == Some(contest) && one.constituency(constituency).is_some())
    }

    /// Returns `true` if some constituency of a contest can still be corrected.
    pub fn is_correctable(&self, contest: &Contest) -> bool {
        contest.constituencies.iter().any(|paper| !self.is_over_in(&contest.id, &paper.id))
    }

    /// Returns the digest of the record to which the current figures add a runoff.
    pub fn continues(&self) -> Option<&str> {
        self.continued.as_ref().map(|(record, _)| record.as_str())
    }

    /// Returns the number of results that count for a comparison. A runoff's first result has nothing to compare with.
    pub fn comparable_results(&self) -> usize {
        if self.continued.is_some() { 1 } else { self.records.len() }
    }

    /// Returns `true` if a runoff has started and has no result yet.
    pub fn awaits_runoff(&self) -> bool {
        self.continued.is_some() && !self.is_certified
    }

    /// Returns `true` if a sheet belongs to a round that is over, and cannot be changed.
    pub fn is_over(&self, sheet: &SheetId) -> bool {
        if self.runoffs.is_empty() {
            return false;
        }
        let station = self.definition.as_ref().and_then(|definition| definition.station(&sheet.station));
        let constituency = station.and_then(|station| station.constituencies.get(&sheet.contest));
        constituency.is_some_and(|constituency| self.is_over_in(&sheet.contest, constituency))
    }

    /// A runoff rests on its first round. Until it has a result, the rest of the result that it continues stands too.
    fn is_over_in(&self, contest: &Id, constituency: &Id) -> bool {
        let is_earlier = self.continued.as_ref().is_some_and(|(_, started)| !started.contains(contest));
        (is_earlier && !self.is_certified) || self.has_runoff(contest, constituency)
    }

    /// Checks that an action changes nothing in a round that is over.
    pub(super) fn check_round(&self, action: &Action) -> Result<(), Error> {
        let took_part =
            |station: &Station| station.constituencies.iter().any(|(contest, own)| self.is_over_in(contest, own));
        let is_over = match action {
            Action::Receive { station, contests, .. } => {
                contests.iter().any(|one| self.is_over(&SheetId::new(station, one)))
            }
            Action::SendBack { sheet, .. } => self.is_over(sheet),
            Action::Correct(correction) => self.is_over(&correction.sheet),
            Action::AddStations { stations } => stations.iter().any(took_part),
            Action::RemoveStation { station, .. } => {
                self.definition.iter().filter_map(|all| all.station(station)).any(took_part)
            }
            _ => false,
        };
        if is_over { Err(Error::RoundOver) } else { Ok(()) }
    }

    /// Checks that runoffs may start: the result is final, and they follow it.
    pub(super) fn check_runoffs(&self, date: Date, runoffs: &[Runoff], definition: &Definition) -> Result<(), Error> {
        let is_new = |runoff: &Runoff| definition.election.contest(&runoff.contest).is_none();
        if runoffs.is_empty() || !runoffs.iter().all(is_new) {
            return Err(Error::NoRunoff);
        }
        self.check_signable()?;
        if date > definition.election.date { Ok(()) } else { Err(Error::RunoffTooEarly) }
    }

    /// Adds the runoffs and opens data entry for them. The last result stands.
    pub(super) fn start_runoffs(&mut self, date: Date, runoffs: &[Runoff]) {
        let Some(definition) = &mut self.definition else { return };
        for runoff in runoffs {
            runoff.add_to(definition);
            self.runoffs.push((runoff.contest.clone(), date));
        }
        for sheet in definition.sheets() {
            self.sheets.entry(sheet).or_default();
        }
        let started = runoffs.iter().map(|runoff| runoff.contest.clone()).collect();
        self.continued = self.records.last().map(|record| (record.clone(), started));
        (self.closed, self.is_certified, self.replaces) = (false, false, None);
    }
}
