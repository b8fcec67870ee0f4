//! Counts members' absences across several roll-call votes.
//!
//! More than three absences without good reason lead to a penalty (Art. 52(2)). Vote lists do not record reasons, so
//! users must judge them. The text also does not say whether attending part of a sitting is an absence, so that is
//! reported as unclear.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use serde::Serialize;

use super::roll::{Body, Choice, Counted, CountedMember};
use saylau_tally::text::Id;

/// How often one member was absent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Absences {
    /// The body.
    pub body: Body,
    /// The member.
    pub member: Id,
    /// The sittings from which the member was absent, by their days.
    pub absent: BTreeSet<Date>,
    /// The unclear sittings: the member has no row or an ambiguous one, the roll differs, or the member attended only
    /// some votes.
    pub unclear: BTreeSet<Date>,
}

impl Absences {
    /// Returns whether the member was absent more than three times, or `None` if that depends on unclear sittings.
    pub fn more_than_thrice(&self) -> Option<bool> {
        let at_most = self.absent.union(&self.unclear).count();
        if self.absent.len() > 3 { Some(true) } else { (at_most <= 3).then_some(false) }
    }
}

/// Returns every member with actual or possible absences, most first. One body's votes on one day form one sitting.
pub fn absences<'a>(votes: impl IntoIterator<Item = (Date, &'a [CountedMember])>) -> Vec<Absences> {
    let mut sittings: BTreeMap<(Body, Date), Vec<BTreeMap<&Id, Counted>>> = BTreeMap::new();
    let mut members: BTreeSet<(Body, &Id)> = BTreeSet::new();
    for (on, counted) in votes {
        let mut bodies: BTreeMap<Body, BTreeMap<&Id, Counted>> = BTreeMap::new();
        for one in counted {
            members.insert((one.body, &one.member));
            bodies.entry(one.body).or_default().insert(&one.member, one.counted);
        }
        for (body, vote) in bodies {
            sittings.entry((body, on)).or_default().push(vote);
        }
    }
    let of = |(body, member): (Body, &Id)| {
        let mut found = Absences { body, member: member.clone(), absent: BTreeSet::new(), unclear: BTreeSet::new() };
        for ((_, on), votes) in sittings.iter().filter(|((sat, _), _)| *sat == body) {
            let was_there = |vote: &BTreeMap<&Id, Counted>| match vote.get(member) {
                Some(Counted::Choice(choice)) => Some(*choice != Choice::Absent),
                Some(Counted::NoRow | Counted::NotKnown) | None => None,
            };
            let there: BTreeSet<Option<bool>> = votes.iter().map(was_there).collect();
            if there == BTreeSet::from([Some(false)]) {
                found.absent.insert(*on);
            } else if there != BTreeSet::from([Some(true)]) {
                found.unclear.insert(*on);
            }
        }
        found
    };
    let mut all: Vec<Absences> = members.into_iter().map(of).collect();
    all.retain(|one| !one.absent.is_empty() || !one.unclear.is_empty());
    all.sort_by_key(|one| std::cmp::Reverse((one.absent.len(), one.unclear.len())));
    all
}
