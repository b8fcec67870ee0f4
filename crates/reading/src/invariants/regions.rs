//! Regions, each known by some of the cells that name its places.

use std::collections::{BTreeMap, BTreeSet};

use crate::facts::Places;

/// Regions by their cells, 0 standing for any, each with what is known of it.
pub(super) struct Regions<T> {
    known: BTreeMap<Vec<u32>, T>,
    /// Which cells they are named by, so that a place finds its own without trying them all.
    masks: BTreeSet<Vec<bool>>,
}

impl<T: Copy> Regions<T> {
    pub(super) fn new(known: BTreeMap<Vec<u32>, T>) -> Self {
        let masks = known.keys().map(|region| region.iter().map(|code| *code > 0).collect()).collect();
        Self { known, masks }
    }

    /// Those in which a place lies.
    pub(super) fn around(&self, names: &Places, place: u32) -> Vec<T> {
        let cell = |(at, on): (usize, &bool)| if *on { names.code(place, at) } else { 0 };
        let region = |mask: &Vec<bool>| mask.iter().enumerate().map(cell).collect::<Vec<u32>>();
        self.masks.iter().filter_map(|mask| self.known.get(&region(mask)).copied()).collect()
    }
}
