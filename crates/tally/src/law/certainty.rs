//! What is certain while stations are missing: whatever is on the ballots that may still come, and however many of their voters took part.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::ballot::Ballot;
use super::decide::{Case, ContestResult};
use super::decisive::{Steps, held_up};
use super::edition::{Edition, SingleList};
use super::margins::{Again, alone, cases, least_seats};
use super::maslikhat::lists_of;
use super::seat_range::{SeatRange, SeatRule};
use crate::count::{Account, ContestSums, Count, Figure};
use crate::election::{ContestKind, Election, Role};
use crate::expected::{Expected, MissingStation};
use crate::outcome::{Determination, Outcome};
use crate::rules::Rule;
use crate::share::Bar;
use crate::text::Id;

/// What is certain in one constituency whose missing stations and their voters are known.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Certainty {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The voters on the lists of the missing stations: no more ballots can come.
    pub voters: u64,
    /// Whether the outcome is certain as a whole.
    pub certain: bool,
    /// What is certain of each candidate or list, in the order of the ballot paper; empty for a question.
    pub options: Vec<OptionStanding>,
    /// The fewest missing stations that could still turn the outcome together, the largest first; absent where it is certain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stations: Option<u64>,
    /// Where one station is enough: each that could turn the outcome against all that is known now, the largest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub turning: Vec<Id>,
}

/// What is certain of one candidate or list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OptionStanding {
    /// The candidate or list.
    pub option: Id,
    /// What is certain.
    pub standing: Standing,
    /// The seats of a list, whatever the missing stations hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<SeatRange>,
}

/// What is certain of a candidate or a list, whatever the missing stations hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Standing {
    /// The candidate is elected, the list admitted.
    Certain,
    /// The candidate is elected or in the second round.
    GoesOn,
    /// Nothing.
    Open,
    /// The candidate is not elected and in no second round, the list is not admitted.
    OutOfReach,
}

/// What is certain in every constituency of which stations are missing, where their voters are known. A college of electors is left out: it
/// sits in one place and has no missing stations. So is a contest with a national threshold.
pub fn certainty(
    election: &Election,
    sums: &[ContestSums],
    results: &[ContestResult],
    expected: &[Expected],
    edition: &Edition,
) -> Vec<Certainty> {
    let of = |(case, determination): (Case, &Determination)| {
        let expected = expected.iter().find(|expected| expected.contest == case.contest.id)?;
        let missing = missing(expected, &case, &determination.constituency)?;
        of_constituency(&case, determination, &missing, edition)
    };
    cases(election, sums, results).into_iter().filter_map(of).collect()
}

/// The missing stations of a constituency, the largest first; nothing where there are none, or not all of them and their voters are known.
fn missing<'a>(expected: &'a Expected, case: &Case, constituency: &Id) -> Option<Vec<(u64, &'a MissingStation)>> {
    let counted = case.sums.constituencies.values().try_fold(0_u64, |sum, count| sum.checked_add(count.stations))?;
    let named = u64::try_from(expected.missing.len()).ok()?;
    if !expected.regions.is_empty() || expected.stations != counted.checked_add(named) {
        return None;
    }
    let mut missing = Vec::new();
    for station in &expected.missing {
        if station.constituency.as_ref()? == constituency {
            missing.push((station.on_list?, station));
        }
    }
    missing.sort_by(|(a, one), (b, other)| b.cmp(a).then_with(|| one.cmp(other)));
    (!missing.is_empty()).then_some(missing)
}

fn of_constituency(
    case: &Case,
    determination: &Determination,
    missing: &[(u64, &MissingStation)],
    edition: &Edition,
) -> Option<Certainty> {
    let constituency = case.contest.constituency(&determination.constituency)?;
    case.sums.constituencies.get(&constituency.id)?;
    let ballot = alone(case, constituency, edition)?;
    let voters = missing.iter().try_fold(0_u64, |sum, (voters, _)| sum.checked_add(*voters))?;
    let mut found = Certainty {
        contest: case.contest.id.clone(),
        constituency: constituency.id.clone(),
        voters,
        certain: false,
        options: Vec::new(),
        stations: None,
        turning: Vec::new(),
    };
    let is_question =
        matches!(case.contest.kind, ContestKind::Referendum { .. } | ContestKind::Custom(Rule::Question { .. }));
    if is_question {
        found.certain = question_is_certain(case, &ballot, determination, missing, edition);
        return Some(found);
    }
    // Before a quorum is certain, nobody's place is.
    if matches!(case.contest.kind, ContestKind::Senate) || edition.own_quorum().is_some() {
        return None;
    }
    // The most further ballots that leave the outcome as it is; none where it is open now.
    let borne = match held_up(&ballot, determination, least_seats(case.contest, edition)) {
        None => Some(0),
        Some(held_up) => {
            let numbers = held_up.comparisons.iter().map(|comparison| {
                let (short, counts) = held_up.lines.in_short(comparison)?;
                short.bears(&counts).ok()
            });
            numbers.collect::<Option<Vec<_>>>()?.into_iter().flatten().min()
        }
    };
    let is_open = matches!(determination.outcome, Outcome::Unresolved { .. });
    found.certain = !is_open && borne.is_none_or(|borne| borne >= voters);
    if let (false, Some(borne)) = (found.certain, borne) {
        let mut sum = 0_u64;
        let enough = missing.iter().take_while(|(voters, _)| {
            let before = sum;
            sum = sum.saturating_add(*voters);
            before <= borne
        });
        found.stations = u64::try_from(enough.count()).ok();
        found.turning =
            missing.iter().filter(|(voters, _)| *voters > borne).map(|(_, one)| one.station.clone()).collect();
    }
    let steps = Steps::of(&ballot, determination)?;
    found.options = match SeatRule::of(case.contest, constituency, edition) {
        Some(rule) => lists(&ballot, &steps, &rule, voters)?,
        None => persons(&ballot, &steps, voters, determination)?,
    };
    Some(found)
}

/// Which lists are surely admitted, and between how many seats each has.
fn lists(ballot: &Ballot, steps: &Steps, rule: &SeatRule, voters: u64) -> Option<Vec<OptionStanding>> {
    let lists = ballot.contenders();
    let mut admitted = BTreeMap::new();
    for &list in &lists {
        let standing = match ballot.threshold_of(list, rule.bar) {
            None => Standing::Certain,
            Some(bar) if surely(steps, list, bar, true, voters)? => Standing::Certain,
            Some(bar) if surely(steps, list, bar, false, voters)? => Standing::OutOfReach,
            Some(_) => Standing::Open,
        };
        admitted.insert(list, standing);
    }
    let ranges = rule.ranges(ballot, &admitted, voters);
    let of = |list: usize| {
        let seats = Some(ranges[&list]);
        OptionStanding { option: ballot.id(list), standing: admitted[&list], seats }
    };
    Some(lists.into_iter().map(of).collect())
}

/// Whether an option surely clears a bar, or surely does not.
fn surely(steps: &Steps, option: usize, bar: Bar, met: bool, voters: u64) -> Option<bool> {
    let citation = super::Citation::custom();
    let (short, counts) = steps.lines.in_short(&steps.at_bar(&citation, option, bar, met)?)?;
    short.holds_with(&counts, voters).ok()
}

/// Who is surely elected, who goes on, and who cannot.
fn persons(ballot: &Ballot, steps: &Steps, further: u64, of: &Determination) -> Option<Vec<OptionStanding>> {
    let majority = steps.step("majority-reached").or_else(|| steps.step("majority-missed"));
    let bar = majority.and_then(|step| step.comparison).map(|comparison| comparison.bar);
    let nobody_yet = of.steps.iter().any(|step| step.key == "nobody-took-part");
    let mut contenders = ballot.contenders();
    contenders.sort_by_key(|one| std::cmp::Reverse(ballot.votes_of(*one)));
    let race = Race { ballot, steps, contenders, further };
    let standing = |one: usize| match bar {
        _ if nobody_yet => Some(Standing::Open),
        None => Some(race.by_most_votes(one)),
        Some(bar) => race.by_majority(one, bar),
    };
    let of =
        |option: &usize| Some(OptionStanding { option: ballot.id(*option), standing: standing(*option)?, seats: None });
    ballot.contenders().iter().map(of).collect()
}

/// Candidates whose votes are known, and how many further ballots may come.
struct Race<'a> {
    ballot: &'a Ballot<'a>,
    steps: &'a Steps<'a>,
    /// By their votes, the most first.
    contenders: Vec<usize>,
    further: u64,
}

impl Race<'_> {
    fn by_most_votes(&self, one: usize) -> Standing {
        let seats = match &self.ballot.contest.kind {
            ContestKind::Custom(Rule::Plurality { seats }) => self.ballot.constituency.seats.unwrap_or(*seats),
            ContestKind::Maslikhat { .. } => self.ballot.constituency.seats.unwrap_or(1),
            _ => 1,
        };
        if self.is_sure_of(one, seats) {
            Standing::Certain
        } else if self.is_out_of(one, seats) {
            Standing::OutOfReach
        } else {
            Standing::Open
        }
    }

    fn by_majority(&self, one: usize, bar: Bar) -> Option<Standing> {
        let surely = |option, met| surely(self.steps, option, bar, met, self.further);
        if self.is_sure_of(one, 1) && surely(one, true)? {
            return Some(Standing::Certain);
        }
        if matches!(self.ballot.contest.kind, ContestKind::Custom(Rule::Majority { runoff: false, .. })) {
            let is_out = self.is_out_of(one, 1) || surely(one, false)?;
            return Some(if is_out { Standing::OutOfReach } else { Standing::Open });
        }
        let mut others = self.contenders.iter().filter(|other| **other != one);
        let mut no_other = || others.try_fold(true, |all, other| Some(all && surely(*other, false)?));
        Some(if self.is_sure_of(one, 2) && no_other()? {
            Standing::GoesOn
        } else if self.is_out_of(one, 2) {
            Standing::OutOfReach
        } else {
            Standing::Open
        })
    }

    /// Sure of one of so many places: the nearest rivals cannot all overtake with the further ballots.
    fn is_sure_of(&self, one: usize, places: u64) -> bool {
        let places = usize::try_from(places).unwrap_or(usize::MAX);
        let own = self.ballot.votes_of(one);
        let rivals = self.contenders.iter().filter(|other| **other != one);
        let leads = rivals.take(places).map(|other| own.saturating_sub(self.ballot.votes_of(*other)));
        self.contenders.len() <= places || leads.fold(0, u64::saturating_add) > self.further
    }

    /// Out of all of so many places: as many have more votes than it can still reach.
    fn is_out_of(&self, one: usize, places: u64) -> bool {
        let most = self.ballot.votes_of(one).saturating_add(self.further);
        let ahead = self.contenders.partition_point(|other| self.ballot.votes_of(*other) > most);
        u64::try_from(ahead).is_ok_and(|ahead| ahead >= places)
    }
}

/// Whether a question has the same answer with no further ballot, with all of them for it and with all against: between these its answer
/// cannot change, in any number of regions.
fn question_is_certain(
    case: &Case,
    ballot: &Ballot,
    determination: &Determination,
    missing: &[(u64, &MissingStation)],
    edition: &Edition,
) -> bool {
    let again = Again::new(case, ballot, edition);
    let by_region = case.sums.regions.get(&ballot.constituency.id);
    let with = |role: Option<Role>| {
        let mut all = ballot.count.clone().into_owned();
        let mut regions = by_region.cloned().unwrap_or_default();
        for (voters, station) in missing {
            let further = station_of(ballot, role, *voters);
            all.add(&further).ok()?;
            if let Some(region) = &station.region {
                let empty = || Count::empty(ballot.votes().len());
                regions.entry(region.clone()).or_insert_with(empty).add(&further).ok()?;
            }
        }
        again.decided(&all, Some(regions.into_iter().collect()))
    };
    let outcomes = [None, Some(Role::Yes), Some(Role::No)].map(with);
    let is_open = matches!(determination.outcome, Outcome::Unresolved { .. });
    !is_open && outcomes.iter().all(|outcome| outcome.as_ref() == Some(&determination.outcome))
}

/// A missing station whose voters all voted alike, or not at all.
fn station_of(ballot: &Ballot, role: Option<Role>, on_list: u64) -> Count {
    let votes = ballot.constituency.options.iter().map(|option| if Some(option.role) == role { on_list } else { 0 });
    let mut count = Count { stations: 1, votes: votes.collect(), ..Count::empty(0) };
    let cast = if role.is_some() { on_list } else { 0 };
    for account in ballot.count.accounts.keys() {
        let sum = match account {
            Account::OnList => on_list,
            Account::InBoxes | Account::Valid => cast,
            _ => 0,
        };
        count.accounts.insert(*account, Figure { sum, stations: 1 });
    }
    count
}

impl SeatRule {
    /// The rule by which a contest gives seats to lists; nothing where it gives none.
    fn of(
        contest: &crate::election::Contest,
        constituency: &crate::election::Constituency,
        edition: &Edition,
    ) -> Option<Self> {
        match &contest.kind {
            ContestKind::MajilisList => Some(Self {
                seats: edition.list_seats().value,
                bar: Some(edition.list_bar().value),
                method: crate::rules::Method::LargestRemainders,
                by_registration: true,
                next_list: matches!(edition.single_list().value, SingleList::NextList { .. }),
            }),
            ContestKind::Maslikhat { .. } => lists_of(contest, edition).map(|lists| Self {
                seats: constituency.seats.unwrap_or(1),
                bar: Some(lists.bar.value),
                method: crate::rules::Method::LargestRemainders,
                by_registration: true,
                next_list: matches!(lists.single.value, SingleList::NextList { .. }),
            }),
            ContestKind::Custom(Rule::PartyList { seats, bar, method, .. }) => Some(Self {
                seats: constituency.seats.unwrap_or(*seats),
                bar: *bar,
                method: *method,
                by_registration: false,
                next_list: false,
            }),
            _ => None,
        }
    }
}
