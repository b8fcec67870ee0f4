//! Assembles a chamber from the results of an election and of its repeat elections and by-elections.

use std::collections::BTreeMap;
use std::mem::discriminant;
use std::path::Path;

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_record::completion::{last_round, leaves_open};
use saylau_record::record::Record;
use saylau_report::shell_word;
use saylau_tally::election::{BallotOption, Constituency, ContestKind, Election};
use saylau_tally::law::deputies::ListDeputies;
use saylau_tally::law::{ContestResult, Edition};
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::{Id, Language, Text};

use crate::contests::all_options;
use crate::lower_results::search::verified_record;
use crate::names::match_key;
use crate::paths::about_path;
use crate::{Decided, Error, Input, input};

/// The deputies that several results elect together.
#[derive(Debug)]
pub struct Chamber {
    #[doc(hidden)]
    pub races: Vec<Race>,
    /// The names of the parties and lists.
    #[doc(hidden)]
    pub parties: BTreeMap<Id, Text>,
    /// The regions that the elections list.
    #[doc(hidden)]
    pub regions: Vec<Id>,
    /// The law of the latest election that does not complete another.
    #[doc(hidden)]
    pub edition: &'static Edition,
    /// The edition that decided any of the seats in place of the law of the day.
    #[doc(hidden)]
    pub other_edition: Option<String>,
}

/// The latest vote for the seats of one constituency.
#[derive(Debug)]
pub struct Race {
    /// The index of the result and the contest of each vote for these seats, oldest first.
    pub votes: Vec<(usize, Id)>,
    /// The kind of the latest contest.
    pub kind: ContestKind,
    /// The ballot paper of the latest contest.
    pub paper: Constituency,
    /// The outcome of the last round.
    pub determination: Determination,
    /// The party of each candidate who has one.
    pub parties: BTreeMap<Id, Id>,
    lists: Vec<ListDeputies>,
    /// The day of the first round.
    pub date: Date,
}

/// The holder of one seat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deputy {
    name: Option<Text>,
    constituency: Option<Text>,
    party: Option<Text>,
    date: Date,
}

impl Deputy {
    /// Returns the name, or `None` for the seat of a party list whose deputy the result does not name.
    pub fn name(&self, language: Language) -> Option<&str> {
        self.name.as_ref().map(|name| name.get(language))
    }

    /// Returns the constituency, or `None` for a seat of the whole nation.
    pub fn constituency(&self, language: Language) -> Option<&str> {
        self.constituency.as_ref().map(|name| name.get(language))
    }

    /// Returns the party or list, if the result states one.
    pub fn party(&self, language: Language) -> Option<&str> {
        self.party.as_ref().map(|name| name.get(language))
    }

    /// Returns the date of the election that filled the seat. For a runoff, this is the date of the first round.
    pub fn date(&self) -> Date {
        self.date
    }
}

impl Chamber {
    /// Verifies `results`, which are result folders in any order, and combines their seats. A result that
    /// [completes](crate::Election::completes) another fills the seats of that result. Votes are never added up.
    ///
    /// # Errors
    ///
    /// Returns an error if there is no result, if one cannot be read, does not verify or is provisional, if the result
    /// that one completes is missing, or if two results fill the same seat.
    pub fn new(results: &[Input]) -> Result<Self, Error> {
        let store = input::build_store(results.iter())?;
        let mut records = Vec::new();
        for result in results {
            let (record, name) = (verified_record(&store.at(&result.path))?, result.path.display().to_string());
            if record.is_what_if() {
                return Err(about_path(&result.path, &msg!("result-is-what-if")).into());
            }
            if record.provisional || record.election.part.is_some() {
                return Err(msg!("input-not-final", name).into());
            }
            records.push((record, name));
        }
        records.sort_by_key(|(record, _)| record.election.date);
        let main = records.iter().rfind(|(record, _)| record.completes.is_none()).or(records.first());
        let edition = main.and_then(|(record, _)| record.edition.law());
        let mut chamber = Self::empty(edition.ok_or_else(|| msg!("no-results-given"))?);
        let under_other = records.iter().find(|(record, _)| record.is_under_other_edition());
        chamber.other_edition = under_other.map(|(record, _)| record.edition.name.clone());
        for (index, (record, name)) in records.iter().enumerate() {
            let races = chamber.races_of(index, &record.election, &record.results, &record.deputies);
            if record.completes.is_some() {
                chamber.complete(races, record, name, &records[..index])?;
            } else {
                chamber.add(races, name, &records)?;
                chamber.regions.extend(record.election.regions.iter().map(|region| region.id.clone()));
            }
        }
        Ok(chamber)
    }

    /// Returns the deputies: those of constituencies in the order of the results, then those of party lists. An open or
    /// vacant seat has none.
    pub fn deputies(&self) -> Vec<Deputy> {
        let (mut elected_directly, mut listed) = (Vec::new(), Vec::new());
        for Race { paper, determination, parties, lists, date, .. } in &self.races {
            let constituency = (paper.id != Id::nation()).then(|| paper.name.clone());
            let deputy = |name, party: Option<&Id>| {
                let party = party.map(|id| self.parties.get(id).cloned().unwrap_or_else(|| Text::same(id.as_str())));
                Deputy { name, constituency: constituency.clone(), party, date: *date }
            };
            match &determination.outcome {
                Outcome::Elected { elected } => elected_directly.extend(
                    elected
                        .iter()
                        .map(|id| deputy(paper.option(id).map(|option| option.name.clone()), parties.get(id))),
                ),
                Outcome::Seats { seats, .. } => {
                    for list in seats {
                        let deputies =
                            lists.iter().filter(|named| named.option == list.option).flat_map(|named| &named.named);
                        let mut names = deputies.map(|deputy| Text::same(&deputy.name));
                        listed.extend((0..list.taken()).map(|_| deputy(names.next(), Some(&list.option))));
                    }
                }
                _ => {}
            }
        }
        elected_directly.extend(listed);
        elected_directly
    }

    fn empty(edition: &'static Edition) -> Self {
        Self { races: Vec::new(), parties: BTreeMap::new(), regions: Vec::new(), edition, other_edition: None }
    }

    /// Returns the races of the result with this `index`, and records the names of its parties.
    fn races_of(
        &mut self,
        index: usize,
        election: &Election,
        results: &[ContestResult],
        lists: &[ListDeputies],
    ) -> Vec<Race> {
        let with_lists = election.contests.iter().filter(|contest| contest.may_have_lists());
        let options: Vec<&BallotOption> = with_lists.flat_map(all_options).collect();
        self.parties.extend(options.iter().map(|list| (list.id.clone(), list.name.clone())));
        let mut ids = BTreeMap::new();
        for party in &election.parties {
            // A party that has a list is identified by that list, so that its seats add up.
            let list = options.iter().find(|list| list.party.as_ref() == Some(&party.id));
            ids.insert(&party.id, list.map_or_else(|| self.party_id(&party.id, &party.name), |list| list.id.clone()));
        }
        let mut races = Vec::new();
        for contest in election.contests.iter().filter(|contest| contest.first_round().is_none()) {
            for paper in &contest.constituencies {
                let Some(determination) = last_round(election, results, &contest.id, &paper.id) else { continue };
                let party = |option: &BallotOption| {
                    let party = option.party.as_ref()?;
                    Some((option.id.clone(), ids.get(party).unwrap_or(party).clone()))
                };
                let is_for_paper =
                    |list: &&ListDeputies| (&list.contest, &list.constituency) == (&contest.id, &paper.id);
                races.push(Race {
                    votes: vec![(index, contest.id.clone())],
                    kind: contest.kind.clone(),
                    paper: paper.clone(),
                    determination: determination.clone(),
                    parties: paper.options.iter().filter_map(party).collect(),
                    lists: lists.iter().filter(is_for_paper).cloned().collect(),
                    date: election.date,
                });
            }
        }
        races
    }

    /// Returns the ID of the party called `name`. Each election has its own IDs, so `id` may be that of another party.
    fn party_id(&mut self, id: &Id, name: &Text) -> Id {
        let key = |name: &Text| match_key(name.get(Language::English));
        if let Some((known, _)) = self.parties.iter().find(|(_, known)| key(known) == key(name)) {
            return known.clone();
        }
        let by_name = if self.parties.contains_key(id) { Id::new(name.get(Language::English)).ok() } else { None };
        let id = by_name.unwrap_or_else(|| id.clone());
        self.parties.insert(id.clone(), name.clone());
        id
    }

    /// Adds the races of an election that does not complete another. Only the Senate may have several races in one
    /// constituency.
    fn add(&mut self, races: Vec<Race>, name: &str, records: &[(Record, String)]) -> Result<(), Error> {
        for race in &races {
            let is_same_seat = |other: &&Race| {
                discriminant(&other.kind) == discriminant(&race.kind)
                    && other.paper.id == race.paper.id
                    && (race.kind != ContestKind::Senate || other.date == race.date)
            };
            if let Some(other) = self.races.iter().find(is_same_seat) {
                return Err(same_seat_error(name, other, records));
            }
        }
        self.races.extend(races);
        Ok(())
    }

    /// Replaces the races that a repeat election or a by-election completes with its own.
    fn complete(
        &mut self,
        races: Vec<Race>,
        record: &Record,
        name: &str,
        earlier: &[(Record, String)],
    ) -> Result<(), Error> {
        let Some(completed) = &record.completes else { return Ok(()) };
        // That result may have been corrected since, or gained a runoff.
        let is_completed = |(other, _): &(Record, String)| {
            let mut former = other.superseded().chain(other.continues().map(String::as_str));
            other.sha256().is_ok_and(|digest| digest == completed.sha256)
                || former.any(|digest| digest == completed.sha256)
        };
        let Some(index) = earlier.iter().position(is_completed) else {
            return Err(msg!("completed-result-missing", name, date = completed.date, digest = completed.sha256).into());
        };
        for mut race in races {
            let Some(contest) = record.election.contest(&race.votes[0].1) else { continue };
            let seat = earlier[index].0.seat_for(contest, &race.paper, completed.by_election);
            let vote = (
                index,
                seat.map_err(|reason| msg!("completion-invalid", name, earlier = earlier[index].1, why = reason))?
                    .clone(),
            );
            let mut known = self.races.iter_mut();
            let Some(old) = known.find(|old| old.paper.id == race.paper.id && old.votes.contains(&vote)) else {
                continue;
            };
            if old.date == race.date || !(completed.by_election || leaves_open(&old.determination.outcome)) {
                return Err(same_seat_error(name, old, earlier));
            }
            race.votes.splice(..0, old.votes.drain(..));
            *old = race;
        }
        Ok(())
    }

    /// Returns the chamber of the election that was counted in `folder`.
    ///
    /// # Errors
    ///
    /// Returns an error if stations are missing, a finding blocks, or only a part of the election is counted.
    #[doc(hidden)]
    pub fn from_decided(decided: &Decided, folder: &Path) -> Result<Self, Error> {
        if decided.certification(false)?.pending().is_some() {
            return Err(msg!("count-not-finished", folder = shell_word(folder)).into());
        }
        if decided.election().part.is_some() {
            return Err(msg!("input-not-final", name = folder.display()).into());
        }
        let (election, results, edition) = (decided.election(), decided.results(), decided.edition());
        let lists = ListDeputies::all(election, edition, results, &decided.loaded.lists);
        let mut chamber = Self::empty(edition);
        chamber.races = chamber.races_of(0, election, results, &lists);
        chamber.regions = election.regions.iter().map(|region| region.id.clone()).collect();
        let is_of_the_day = Edition::on(election.date).is_some_and(|in_force| in_force.name() == edition.name());
        chamber.other_edition = (!is_of_the_day).then(|| edition.name().to_owned());
        Ok(chamber)
    }
}

fn same_seat_error(name: &str, other: &Race, records: &[(Record, String)]) -> Error {
    let other = other.votes.last().map_or("", |(index, _)| &records[*index].1);
    msg!("seat-filled-twice", other, name).into()
}
