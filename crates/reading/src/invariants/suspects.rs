//! Rows that may repeat the votes of others, where the figures are too few to prove it. A person is asked.

use rustc_hash::FxHashSet;
use saylau_tally::message::{Message, say};

use super::places::Standing;
use super::{Change, Doubt, Judged};
use crate::sums::{BIT, bits, of_runs};
use crate::words::{self, Word};

/// Tables with more places are written by programs.
const TYPED: usize = 500;

impl Judged<'_> {
    /// The sum of a single place has its figures, and no name of a polling station.
    pub(super) fn twins(&mut self, standings: &[Standing]) {
        let ([one, other], places) = (standings, &self.facts.places) else { return };
        let is_station = |place| {
            (0..places.columns.len()).any(|at| Word::Poll.heads(&places.columns[at].name) && places.code(place, at) > 0)
        };
        if (one.contest, one.print) == (other.contest, other.print)
            && one.weight > 17 * BIT
            && !(is_station(one.place) && is_station(other.place))
        {
            self.may_be_whole(one.place);
        }
    }

    /// Neighbours do not have the same large figures by chance. Those of a region may stand in the row of each of its parts.
    pub(super) fn alike(&mut self, standings: &[Standing]) {
        let needed = 14 * BIT + bits(self.facts.places.count() as u64);
        let again = |pair: &&[Standing]| {
            (pair[0].contest, pair[0].print) == (pair[1].contest, pair[1].print) && pair[1].weight > needed
        };
        let places: FxHashSet<u32> = standings.windows(2).filter(again).map(|pair| pair[1].place).collect();
        if places.len() > 2 {
            self.may_not_count(places, |place| {
                say!("{place} and other places have the same figures as the one before. Are they left out?")
            });
        }
    }

    pub(super) fn may_be_whole(&mut self, place: u32) {
        self.doubts.push(Doubt {
            question: say!("Is {} the whole, and are the other places parts of it?", self.quoted(place)),
            answers: vec![(say!("no"), Change::None), (say!("yes"), Change::OnlyPlace(place))],
        });
    }

    /// Places without a number whose few votes are the sums of their neighbours.
    pub(super) fn small_sums(&mut self, standings: &[Standing]) {
        if standings.len() > 30 || self.facts.contests.len() > 1 || self.facts.choices.len() < 2 {
            return;
        }
        let prints: Vec<u128> = standings.iter().map(|standing| standing.print).collect();
        let sums = of_runs(&prints, 2)
            .into_iter()
            .filter(|at| standings[*at].weight > 9 * BIT || *at + 1 == prints.len())
            .map(|at| standings[at].place);
        let sums = sums.filter(|place| !self.facts.places.name(*place).ends_with(char::is_numeric)).collect();
        self.may_not_count(sums, |place| say!("{place} has as many votes as other places together. Is it left out?"));
    }

    /// Rows that begin as remarks do, such as `of which postal`, and places that stand there again as `Mill (recount)`.
    pub(super) fn remarks(&mut self) {
        let places = &self.facts.places;
        if places.count() > TYPED {
            return;
        }
        let there: FxHashSet<u32> = self.facts.list.iter().map(|fact| fact.place).collect();
        let remarks = there
            .iter()
            .copied()
            .filter(|place| places.cells(*place).take(2).any(|cell| Word::Remark.begins(cell)))
            .collect();
        let said = |place: &u32| words::norm(&places.name(*place));
        let again: Vec<String> = there
            .iter()
            .filter_map(|place| {
                Some(said(place).rsplit_once(' ').filter(|(_, last)| Word::Late.has(last))?.0.to_owned())
            })
            .collect();
        let replaced = there.iter().copied().filter(|place| again.contains(&said(place))).collect();
        self.may_not_count(remarks, |place| say!("{place} may be a remark rather than a place. Is it left out?"));
        self.may_not_count(replaced, |place| {
            say!("{place} seems to have been counted again. Is the first count left out?")
        });
    }

    fn may_not_count(&mut self, places: FxHashSet<u32>, question: impl Fn(Message) -> Message) {
        if let Some(first) = places.iter().min() {
            self.doubts.push(Doubt {
                question: question(self.quoted(*first)),
                answers: vec![(say!("no"), Change::None), (say!("yes"), Change::WithoutPlaces(places))],
            });
        }
    }
}
