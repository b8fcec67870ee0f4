//! The comparisons that an outcome rests on, taken from the steps that led to it: what a reader is told and what is computed with are one.

use std::collections::{BTreeMap, BTreeSet};

use super::ballot::Ballot;
use super::citation::{Act, Citation};
use super::weights::{Lines, Weighed};
use crate::comparisons::{Change, Decisive};
use crate::count::Account;
use crate::election::ContestKind;
use crate::outcome::{Comparison, Determination, Outcome, Step, Value};
use crate::share::Bar;
use crate::text::Id;

/// An outcome with its comparisons.
pub(super) struct HeldUp<'a> {
    pub(super) lines: Lines,
    /// What must hold for the outcome to be this one, and is enough.
    pub(super) comparisons: Vec<Weighed<'a>>,
}

/// The comparisons of an outcome. Nothing where it is no conjunction of them: where a lot, a ruling or a reading decided, the law leaves a
/// question, nobody took part, or a figure does not fit 128 bits.
///
/// `least` is the smallest number of seats of the next list where only one clears the bar.
pub(super) fn held_up<'a>(ballot: &'a Ballot<'a>, determination: &'a Determination, least: u64) -> Option<HeldUp<'a>> {
    let steps = Steps::of(ballot, determination)?;
    let comparisons = steps.comparisons(least)?;
    // Where one does not hold, the outcome is not held up by them: nobody took part, say. Nothing is said of it then.
    let holds = |(short, counts): (Decisive, Vec<u64>)| short.slack(&counts).is_ok_and(|slack| slack > 0);
    let all_hold = comparisons.iter().all(|comparison| steps.lines.in_short(comparison).is_some_and(holds));
    all_hold.then_some(HeldUp { lines: steps.lines, comparisons })
}

/// The same comparisons over the ballots that there are on paper. Whether they hold is for the rows of stations to say.
pub(super) fn held_up_on_paper(ballot: &Ballot, determination: &Determination, least: u64) -> Option<Vec<Decisive>> {
    let steps = Steps::on_paper(ballot, determination)?;
    steps.comparisons(least)?.iter().map(|comparison| steps.lines.in_full(comparison)).collect()
}

/// The steps of a determination over the ballots of its constituency.
pub(super) struct Steps<'a> {
    ballot: &'a Ballot<'a>,
    determination: &'a Determination,
    pub(super) lines: Lines,
    /// The place of each option on the ballot paper.
    places: BTreeMap<&'a Id, usize>,
    /// The lists that share the seats.
    admitted: Vec<usize>,
    /// Whether shares are taken of all ballots, and not of those with a valid vote.
    of_all: bool,
    /// Ballots stated in the boxes that are neither votes nor invalid; less than nothing where the boxes are said to hold fewer.
    unaccounted: i128,
}

impl<'a> Steps<'a> {
    pub(super) fn of(ballot: &'a Ballot<'a>, determination: &'a Determination) -> Option<Self> {
        let base = determination.steps.iter().find(|step| step.key.starts_with("base-"));
        let of_all = base.is_some_and(|step| step.key != "base-valid");
        let (votes, invalid) = (ballot.votes_cast().ok()?, without_a_vote(ballot)?);
        let (of_all, invalid, unaccounted) = match base.filter(|_| of_all).and_then(|step| step.values.get("base")) {
            Some(Value::Number(base)) => {
                let invalid = invalid.unwrap_or_else(|| base.saturating_sub(votes));
                (true, invalid, i128::from(*base) - i128::from(votes) - i128::from(invalid))
            }
            _ => (false, invalid.unwrap_or(0), 0),
        };
        let places: BTreeMap<_, _> = ballot.constituency.options.iter().map(|option| &option.id).zip(0..).collect();
        let admits =
            |step: &&Step| step.key == "list-admitted-without-bar" || against_bar(step).is_some_and(|bar| bar.met);
        let admitted = determination.steps.iter().filter(admits).filter_map(list_of);
        let admitted: Vec<usize> = admitted.map(|list| places.get(list).copied()).collect::<Option<_>>()?;
        let lines = Lines::new(ballot.votes(), invalid, &admitted)?;
        Some(Self { ballot, determination, lines, places, admitted, of_all, unaccounted })
    }

    /// The same without ballots that are stated in the boxes and accounted for nowhere.
    pub(super) fn on_paper(ballot: &'a Ballot<'a>, determination: &'a Determination) -> Option<Self> {
        Some(Self { unaccounted: 0, ..Self::of(ballot, determination)? })
    }

    fn comparisons(&self, least: u64) -> Option<Vec<Weighed<'a>>> {
        const DECIDED_OTHERWISE: [&str; 6] = [
            "decided-by-lot",
            "decided-by-ruling",
            "reading-chosen",
            "second-round-tied",
            "nobody-took-part",
            "equal-votes-for-seats",
        ];
        if self.determination.steps.iter().any(|step| DECIDED_OTHERWISE.contains(&step.key.as_str())) {
            return None;
        }
        let mut found = vec![self.weigh(Change::Nobody, &self.first()?.citation, &[], 1, false)?];
        found.extend(self.quorum()?);
        match &self.determination.outcome {
            Outcome::Unresolved { .. } | Outcome::Leads { .. } | Outcome::Figures => return None,
            // Whoever did not take part decides, and no marking does.
            Outcome::NotValid => found.retain(|comparison| comparison.change == Change::Quorum),
            Outcome::Elected { elected } | Outcome::Runoff { between: elected } => {
                found.extend(self.of_persons(elected)?);
            }
            Outcome::RepeatElection | Outcome::NotElected => found.extend(self.of_persons(&[])?),
            Outcome::Seats { .. } | Outcome::NotDistributed => found.extend(self.of_lists(least)?),
            Outcome::Adopted | Outcome::NotAdopted => found.extend(self.of_question()?),
        }
        Some(found)
    }

    fn first(&self) -> Option<&'a Step> {
        self.determination.steps.first()
    }

    pub(super) fn step(&self, key: &str) -> Option<&'a Step> {
        self.determination.steps.iter().find(|step| step.key == key)
    }

    /// A comparison: the weights of single options, and that of the base, which is spread over the ballots that make it.
    fn weigh(
        &self,
        change: Change,
        citation: &'a Citation,
        parts: &[(usize, i128)],
        of_base: i128,
        or_equal: bool,
    ) -> Option<Weighed<'a>> {
        let classes = [of_base, of_base, if self.of_all { of_base } else { 0 }];
        let constant = i128::from(or_equal) + if self.of_all { of_base.checked_mul(self.unaccounted)? } else { 0 };
        Some(Weighed { change, citation, classes, options: parts.to_vec(), constant })
    }

    /// An option against a bar, which it clears or does not.
    pub(super) fn at_bar(&self, citation: &'a Citation, option: usize, bar: Bar, met: bool) -> Option<Weighed<'a>> {
        let (above, below) = (i128::from(bar.ratio().numerator()), i128::from(bar.ratio().denominator()));
        let id = self.ballot.id(option);
        let strict = matches!(bar, Bar::MoreThan(_));
        if met {
            self.weigh(Change::BelowBar { option: id }, citation, &[(option, below)], -above, !strict)
        } else {
            self.weigh(Change::OverBar { option: id }, citation, &[(option, -below)], above, strict)
        }
    }

    /// Those of `places` have more votes than all other contenders.
    fn ahead(&self, citation: &'a Citation, places: &[Id]) -> Option<Vec<Weighed<'a>>> {
        let contenders = self.ballot.contenders();
        let places: Vec<usize> = places.iter().filter_map(|id| self.places.get(id).copied()).collect();
        let holders: BTreeSet<&usize> = places.iter().collect();
        let others = || contenders.iter().filter(|option| !holders.contains(option));
        let pairs = places.iter().flat_map(|from| others().map(move |to| (*from, *to)));
        pairs
            .map(|(from, to)| {
                let change = Change::Place { from: self.ballot.id(from), to: self.ballot.id(to) };
                self.weigh(change, citation, &[(from, 1), (to, -1)], 0, false)
            })
            .collect()
    }

    /// The quorum: of those who took part, and where electors vote, of those with a valid vote alone.
    fn quorum(&self) -> Option<Vec<Weighed<'a>>> {
        let college = matches!(self.ballot.contest.kind, ContestKind::Senate);
        let quorums = self.determination.steps.iter().filter(|step| {
            ["quorum-reached", "quorum-missed", "sitting-quorum-reached", "sitting-quorum-missed"]
                .contains(&step.key.as_str())
        });
        let quorum = |step: &'a Step| {
            let Comparison { whole, bar, met, .. } = step.comparison?;
            let (above, below) = (i128::from(bar.ratio().numerator()), i128::from(bar.ratio().denominator()));
            let (sign, strict) =
                if met { (1, matches!(bar, Bar::MoreThan(_))) } else { (-1, matches!(bar, Bar::NotLessThan(_))) };
            let mut comparison = self.weigh(Change::Quorum, &step.citation, &[], sign * below, !strict)?;
            if college && !met {
                // It is missed only where those with an invalid ballot would not make it either.
                comparison.classes.fill(-below);
            } else if self.first() == Some(step) {
                // An election's own quorum comes before any base, and counts every ballot.
                comparison.classes.fill(sign * below);
            }
            let entitled = above.checked_mul(i128::from(whole))?.checked_mul(sign)?;
            comparison.constant = comparison.constant.checked_sub(entitled)?;
            Some(comparison)
        };
        quorums.map(quorum).collect()
    }

    /// Somebody is elected, two meet again, or nobody is elected.
    fn of_persons(&self, places: &[Id]) -> Option<Vec<Weighed<'a>>> {
        if let Some(step) = self.step("majority-reached") {
            let winner = self.ballot.place(places.first()?)?;
            let mut found = vec![self.at_bar(&step.citation, winner, step.comparison?.bar, true)?];
            found.extend(self.ahead(&step.citation, places)?);
            return Some(found);
        }
        let Some(step) = self.step("majority-missed") else {
            // The most votes elect, in one round or in the second.
            let step = self.determination.steps.last()?;
            return self.ahead(&step.citation, places);
        };
        let bar = step.comparison?.bar;
        let none_elected =
            self.ballot.contenders().into_iter().map(|option| self.at_bar(&step.citation, option, bar, false));
        let mut found: Vec<Weighed<'a>> = none_elected.collect::<Option<_>>()?;
        found.extend(self.ahead(&step.citation, places)?);
        Some(found)
    }

    /// Which lists are admitted, and which seat each has rather than another list.
    fn of_lists(&self, least: u64) -> Option<Vec<Weighed<'a>>> {
        let (mut found, admitted) = (Vec::new(), &self.admitted);
        let mut averages = vec![None; self.ballot.votes().len()];
        for step in &self.determination.steps {
            let Some(list) = list_of(step) else { continue };
            let list = *self.places.get(list)?;
            if let Some(Comparison { bar, met, .. }) = against_bar(step) {
                found.push(self.at_bar(&step.citation, list, bar, met)?);
            } else if step.key == "average-seats" {
                averages[list].get_or_insert(step);
            }
        }
        let citation = &self.determination.steps.last()?.citation;
        let Outcome::Seats { seats, .. } = &self.determination.outcome else {
            if !admitted.is_empty() {
                found.push(self.weigh(Change::Nobody, citation, &[], 0, true)?.with_admitted(-1)?);
            }
            return Some(found);
        };
        if let Some(rest) = self.step("rest-of-seats") {
            found.extend(self.beside_the_next(rest, least)?);
            return Some(found);
        }
        found.push(self.weigh(Change::Nobody, citation, &[], 0, false)?.with_admitted(1)?);
        let (mut won, quota) = (vec![0; averages.len()], self.step("quota"));
        for list in seats {
            won[*self.places.get(&list.option)?] = list.seats;
        }
        let seated = admitted.iter().filter(|list| won[**list] > 0);
        let pairs = seated.flat_map(|from| admitted.iter().map(move |to| (*from, *to)));
        for (from, to) in pairs.filter(|(from, to)| from != to) {
            found.push(match quota {
                Some(step) => self.quota(step, (from, won[from]), (to, won[to]))?,
                None => self.averages((from, averages[from]?), (to, averages[to]?))?,
            });
        }
        Some(found)
    }

    /// The claim of a list to its last seat comes before another's to one more, by the quota of Hare: the smaller of the rests that the
    /// seats claim beyond the votes.
    fn quota(&self, step: &'a Step, won: (usize, u64), missed: (usize, u64)) -> Option<Weighed<'a>> {
        let ((from, of_from), (to, of_to)) = (won, missed);
        let Some(Value::Number(seats)) = step.values.get("seats") else { return None };
        let (seats, lead) = (i128::from(*seats), i128::from(of_from) - i128::from(of_to) - 1);
        // Law on Elections, Art. 97-1: of equal remainders the list registered earlier takes the seat.
        let registered = |list: usize| self.ballot.constituency.options[list].registered;
        let earlier = registered(from).zip(registered(to)).is_some_and(|(from, to)| from < to);
        let or_equal = step.citation.act == Act::Elections && earlier;
        self.weigh(self.seat(from, to), &step.citation, &[(from, seats), (to, -seats)], 0, or_equal)?
            .with_admitted(-lead)
    }

    /// The same by highest averages: no last average of one list is smaller than the next one of another.
    fn averages(&self, (from, of_from): (usize, &'a Step), (to, of_to): (usize, &Step)) -> Option<Weighed<'a>> {
        let divisor = |step: &Step, name: &str| match step.values.get(name) {
            Some(Value::Fraction(_, divisor)) => Some(i128::from(*divisor)),
            _ => None,
        };
        let (last, next) = (divisor(of_from, "last")?, divisor(of_to, "next")?);
        self.weigh(self.seat(from, to), &of_from.citation, &[(from, next), (to, -last)], 0, false)
    }

    /// One list alone clears the bar, and the next one has seats beside it (Law on Elections, Art. 97-1).
    fn beside_the_next(&self, rest: &'a Step, least: u64) -> Option<Vec<Weighed<'a>>> {
        let [only] = &self.admitted[..] else { return None };
        let step = self.step("next-list-admitted")?;
        let reduced = self.step("reduced-seats").or_else(|| self.step("reduced-seats-least"))?;
        let (
            Some(Value::Option(next)),
            Some(Value::Fraction(above, below)),
            Some(Value::Number(given)),
            Some(Value::Number(left)),
        ) = (
            step.values.get("list"),
            reduced.values.get("factor"),
            reduced.values.get("seats"),
            rest.values.get("seats"),
        )
        else {
            return None;
        };
        let next = self.ballot.place(next)?;
        let (above, below, seats) = (i128::from(*above), i128::from(*below), i128::from(given.checked_add(*left)?));
        let contenders = self.ballot.contenders().into_iter().filter(|option| *option != *only && *option != next);
        let mut found = contenders
            .map(|other| {
                let change = Change::Place { from: self.ballot.id(next), to: self.ballot.id(other) };
                self.weigh(change, &step.citation, &[(next, 1), (other, -1)], 0, false)
            })
            .collect::<Option<Vec<_>>>()?;
        let claim = seats.checked_mul(above)?;
        let of_only = |number: u64| i128::from(number).checked_mul(below);
        if *left > 0 {
            let parts = [(*only, of_only(given + 1)?), (next, -claim)];
            found.push(self.weigh(self.seat(*only, next), &reduced.citation, &parts, 0, false)?);
        }
        if *given > least {
            let parts = [(*only, -of_only(*given)?), (next, claim)];
            found.push(self.weigh(self.seat(next, *only), &reduced.citation, &parts, 0, true)?);
        }
        Some(found)
    }

    fn seat(&self, from: usize, to: usize) -> Change {
        Change::Seat { from: self.ballot.id(from), to: self.ballot.id(to) }
    }

    /// The votes for a question against its bar, all ballots together.
    fn of_question(&self) -> Option<Vec<Weighed<'a>>> {
        let step = self.step("question-adopted").or_else(|| self.step("question-not-adopted"))?;
        let yes = self.ballot.with_role(crate::election::Role::Yes).next()?;
        let Comparison { bar, met, .. } = step.comparison?;
        Some(vec![self.at_bar(&step.citation, yes, bar, met)?])
    }
}

/// The list that a step is about.
fn list_of(step: &Step) -> Option<&Id> {
    if let Value::Option(list) = step.values.get("list")? { Some(list) } else { None }
}

/// How a list stands against the bar, if the step says so.
fn against_bar(step: &Step) -> Option<Comparison> {
    step.comparison
        .filter(|_| matches!(step.key.as_str(), "list-admitted" | "list-below-bar" | "own-bar-met" | "own-bar-missed"))
}

/// The ballots in the boxes without a valid vote, as far as they are reported; `Some(None)` where they are not.
#[allow(clippy::option_option, reason = "the outer one is for a sum that does not fit")]
fn without_a_vote(ballot: &Ballot) -> Option<Option<u64>> {
    if ballot.count.stations == 0 {
        return Some(Some(0));
    }
    let has_line = ballot.count.accounts.contains_key(&Account::NotCounted);
    let not_counted = if has_line { ballot.count.account(Account::NotCounted) } else { Some(0) };
    match ballot.count.account(Account::Invalid).zip(not_counted) {
        None => Some(None),
        Some((invalid, not_counted)) => invalid.checked_add(not_counted).map(Some),
    }
}
