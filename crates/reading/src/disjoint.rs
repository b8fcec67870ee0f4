//! Finds the sets of names that meet in some place, or of places that share some name.

use std::collections::BTreeMap;

/// A union-find forest, whose members are known by their indices.
pub struct DisjointSets {
    /// For each member, an earlier one of its set, or else itself.
    links: Vec<usize>,
}

impl DisjointSets {
    /// So many `members`, each in a set of its own.
    pub fn new(members: usize) -> Self {
        Self { links: (0..members).collect() }
    }

    /// The first member in the set of this one. The way there is halved for the next search.
    pub fn first(&mut self, mut member: usize) -> usize {
        while self.links[member] != member {
            self.links[member] = self.links[self.links[member]];
            member = self.links[member];
        }
        member
    }

    /// Joins the sets of two members.
    pub fn meet(&mut self, one: usize, other: usize) {
        let (one, other) = (self.first(one), self.first(other));
        self.links[one.max(other)] = one.min(other);
    }

    /// All sets, in the order of their first members.
    pub fn sets(&mut self) -> Vec<Vec<usize>> {
        let mut sets: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        (0..self.links.len()).for_each(|member| sets.entry(self.first(member)).or_default().push(member));
        sets.into_values().collect()
    }
}
