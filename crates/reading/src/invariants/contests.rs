//! Detects contests that are really totals, and separate contests that no column names.

use std::collections::BTreeSet;

use saylau_tally::message::say;

use super::{Change, Doubt, Judged};
use crate::disjoint::DisjointSets;
use crate::index;
use crate::sums::{BIT, Marks, bits, of_runs};
use crate::words::Word;

/// The evidence needed to take a contest for a total, before allowing for the runs tried.
const TOTAL_EVIDENCE: u64 = 17 * BIT;

/// A candidate with this many times fewer votes than the leader does not suggest another contest.
const MINOR_FACTOR: u64 = 10;

impl Judged<'_> {
    /// If every contest is a single row, removes the rows that are sums of others, which would otherwise get a winner.
    pub(super) fn remove_total_contests(&mut self) {
        let marks = Marks::default();
        // For each contest: its first fact, its fingerprint and its evidence in bits.
        let mut contests = vec![(None, 0_u128, 0); self.facts.contests.len()];
        for fact in &self.facts.list {
            let (first, print, weight) = &mut contests[fact.contest as usize];
            if first.get_or_insert(fact).row != fact.row {
                return;
            }
            *print = print.wrapping_add(marks.of(fact.choice).wrapping_mul(fact.figure.into()));
            *weight += bits(fact.figure);
        }
        let needed = TOTAL_EVIDENCE + 2 * bits(contests.len() as u64);
        let prints: Vec<u128> = contests.iter().map(|(_, print, _)| *print).collect();
        let sums = of_runs(&prints, 2).into_iter().map(|at| contests[at]).filter(|(.., weight)| *weight > needed);
        let places: BTreeSet<u32> = sums.filter_map(|(first, ..)| Some(first?.place)).collect();
        self.remove_places(&places);
    }

    /// Asks whether a single contest is really several, if its places form groups that have no candidate in common.
    pub(crate) fn never_meet(&self) -> Option<Doubt> {
        let ([contest], facts) = (&self.contests[..], &self.facts) else { return None };
        let mut places = DisjointSets::new(facts.places.count());
        let everywhere: Vec<bool> = facts.choices.iter().map(|choice| Word::Unnamed.is(&choice.text)).collect();
        let mut homes = vec![None; facts.choices.len()];
        for fact in facts
            .list
            .iter()
            .filter(|fact| fact.figure > 0 && facts.is_choice(fact) && !everywhere[fact.choice as usize])
        {
            places.meet(*homes[fact.choice as usize].get_or_insert(fact.place) as usize, fact.place as usize);
        }
        let groups: Vec<u32> = (0..facts.places.count()).map(|place| index(places.first(place))).collect();
        let home = |choice: u32| homes[choice as usize].map(|place| groups[place as usize]);
        let (leader, most) = *contest.options.iter().max_by_key(|(_, votes)| *votes)?;
        let others =
            contest.options.iter().filter(|(choice, _)| home(*choice).is_some() && home(*choice) != home(leader));
        let (other, _) = *others.max_by_key(|(_, votes)| *votes).filter(|(_, votes)| *votes > most / MINOR_FACTOR)?;
        contest.options.iter().filter(|(choice, _)| home(*choice) == home(leader)).nth(1)?;
        let [leader, other] = [leader, other].map(|choice| &facts.choices[choice as usize].text);
        Some(Doubt {
            question: say!("“{leader}” and “{other}” never appear in the same place. Are there several elections?"),
            answers: vec![(say!("no"), Change::None), (say!("yes"), Change::PlacesApart(groups))],
        })
    }
}
