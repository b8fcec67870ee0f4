//! Keeps track of the original files when a copy of their figures is counted. The engine knows only the copy, but
//! findings must point to the files that the user can correct.

use std::collections::BTreeSet;

use saylau_ingest::Loaded;
use saylau_tally::finding::{Finding, Place, SetAside, Source};
use saylau_tally::mapping::Mapping;

/// The original files behind a copy, with their uncounted rows and findings.
#[derive(Default)]
pub struct Originals {
    pub sources: Vec<Source>,
    pub mappings: Vec<Mapping>,
    pub set_aside: Vec<SetAside>,
    pub findings: Vec<Finding>,
}

impl Originals {
    /// Rewrites the sources, set-aside rows and findings of `loaded` to refer to the original files instead of the
    /// copy.
    pub(crate) fn restore(self, loaded: &mut Loaded) {
        let stand_ins: BTreeSet<u64> = loaded.set_aside.iter().map(|row| row.place.line).collect();
        let is_stand_in = |place: &Place| place.file != "election.toml" && stand_ins.contains(&place.line);
        loaded.findings.retain(|finding| !finding.place.as_ref().is_some_and(is_stand_in));
        loaded.findings.iter_mut().for_each(|finding| finding.place = None);
        loaded.findings.extend(self.findings);
        (loaded.sources, loaded.mappings, loaded.set_aside) = (self.sources, self.mappings, self.set_aside);
    }
}
