//! An index of regions, each identified by some of the cells that name its places.

use std::collections::{BTreeMap, BTreeSet};

use crate::facts::Places;

/// Maps regions to values. A region's key has a name code for each place column, where 0 matches any name.
pub(super) struct Regions<T> {
    known: BTreeMap<Vec<u32>, T>,
    /// The sets of columns that the keys use, so that a lookup need not try every region.
    masks: BTreeSet<Vec<bool>>,
}

impl<T: Copy> Regions<T> {
    pub(super) fn new(known: BTreeMap<Vec<u32>, T>) -> Self {
        let masks = known.keys().map(|region| region.iter().map(|code| *code > 0).collect()).collect();
        Self { known, masks }
    }

    /// The values of all regions that contain a place.
    pub(super) fn containing(&self, names: &Places, place: u32) -> Vec<T> {
        let cell = |(at, on): (usize, &bool)| if *on { names.code(place, at) } else { 0 };
        let region = |mask: &Vec<bool>| mask.iter().enumerate().map(cell).collect::<Vec<u32>>();
        self.masks.iter().filter_map(|mask| self.known.get(&region(mask)).copied()).collect()
    }
}
