//! Checks that the names of one vote meet each other. Where they fall into sets that share no place, there are several
//! ballot papers.

use std::collections::BTreeMap;

use saylau_tally::message::{Message, say};

use crate::ask::{Answer, Argument};
use crate::words::wording::quoted_names;

/// The sets of names that have votes in the same places. A name is known by its index.
pub(super) struct Rivals {
    /// For each name, an earlier one of its set, or else itself.
    links: Vec<usize>,
}

impl Rivals {
    pub(super) fn new(names: usize) -> Self {
        Self { links: (0..names).collect() }
    }

    /// The first name in the set of this one.
    pub(super) fn first(&self, name: usize) -> usize {
        std::iter::successors(Some(name), |at| (self.links[*at] != *at).then(|| self.links[*at])).last().unwrap_or(name)
    }

    /// Records that two names have votes in one place.
    pub(super) fn meet(&mut self, one: usize, other: usize) {
        let (one, other) = (self.first(one), self.first(other));
        self.links[one.max(other)] = one.min(other);
    }

    pub(super) fn sets(&self) -> Vec<Vec<usize>> {
        let mut sets: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        (0..self.links.len()).for_each(|name| sets.entry(self.first(name)).or_default().push(name));
        sets.into_values().collect()
    }
}

/// Two `sets` as a question quotes them.
pub(super) fn quoted<'n>(sets: [&[usize]; 2], name: impl Fn(usize) -> &'n str) -> [Message; 2] {
    sets.map(|set| quoted_names(set.iter().map(|at| name(*at))))
}

/// The question about two sets of names in one constituency, or in a vote that has none.
pub(super) fn question([one, other]: &[Message; 2], in_constituencies: bool) -> Message {
    let what = if in_constituencies { say!("What tells them apart?") } else { say!("What is elected?") };
    say!("some stations choose among {one}, others among {other}, so these are different ballot papers. {what}")
}

/// The warning under a rule, where voters may have spent their votes on rival slates.
pub(super) fn warning([first, second]: &[Message; 2]) -> Message {
    say!("no place has votes both for {first} and for {second}; they are counted as one vote")
}

/// The answers where the kind of election has no constituencies.
pub(super) fn other_kinds() -> Vec<Answer> {
    let kinds = ["majilis-constituency", "senate", "maslikhat"]
        .map(|kind| Answer::new([Argument::new("kind", kind)], say!("they are constituencies")));
    let paper = Answer::new(
        [Argument::new("candidates", "FILE").with_placeholder()],
        say!("all stand on one ballot paper, which this file lists"),
    );
    kinds.into_iter().chain([paper]).collect()
}
