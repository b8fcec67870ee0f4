//! What may be published about the inputs of a count. A result and the JSON of `tally` both take it from here.
//!
//! They say how many ballots were left out or read in some way, but not what stood on them or whose they were.

mod cells;
mod files;

use std::collections::BTreeMap;

use saylau_ingest::Loaded;
use saylau_record::certification::Certification;
use saylau_record::secrecy::{self, Secrecy};
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, SetAside, Source};
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::Value;
use saylau_tally::secrecy::Policy;

pub use self::cells::withhold_filter;

/// What a count says about its inputs.
#[derive(Clone, Copy)]
pub struct Inputs<'a> {
    election: &'a Election,
    findings: &'a [Finding],
    set_aside: &'a [SetAside],
    sources: &'a [Source],
    mappings: &'a [Mapping],
}

/// What is published of [`Inputs`].
pub struct PublicInputs {
    /// The findings.
    pub findings: Vec<Finding>,
    /// The rows that were not counted.
    pub set_aside: Vec<SetAside>,
    /// The files, sorted.
    pub sources: Vec<Source>,
    /// The mappings that the files refer to.
    pub mappings: Vec<Mapping>,
}

impl<'a> From<&Certification<'a>> for Inputs<'a> {
    fn from(certification: &Certification<'a>) -> Self {
        let Certification { election, findings, set_aside, sources, mappings, .. } = *certification;
        Self { election, findings, set_aside, sources, mappings }
    }
}

impl<'a> From<&'a Loaded> for Inputs<'a> {
    fn from(Loaded { election, findings, set_aside, sources, mappings, .. }: &'a Loaded) -> Self {
        Self { election, findings, set_aside, sources, mappings }
    }
}

impl Inputs<'_> {
    /// Returns everything, for a count that is not to be kept secret.
    pub fn disclose(self) -> PublicInputs {
        PublicInputs {
            findings: self.findings.to_vec(),
            set_aside: self.set_aside.to_vec(),
            sources: self.sources.to_vec(),
            mappings: self.mappings.to_vec(),
        }
    }

    /// Returns what may be published beside rows that `secrecy` describes.
    pub fn publish(self, secrecy: &Secrecy, policy: &Policy) -> PublicInputs {
        let findings = secrecy::silence(self.findings, self.sources, self.mappings);
        let mut public = PublicInputs {
            findings: secrecy::withhold(&findings, &secrecy.merged),
            set_aside: self.set_aside.to_vec(),
            sources: self.sources.to_vec(),
            mappings: self.mappings.iter().map(|mapping| cells::withhold(mapping, self.election)).collect(),
        };
        public.sentences().for_each(|sentence| withhold_filter(sentence, self.mappings));
        if secrecy.withholds_inputs() {
            // A rejected row may name a voter, or contain the figures of a merged station under a different name.
            public.set_aside.iter_mut().for_each(|row| row.row.clear());
        }
        public.withhold_names(&policy.personal_files);
        public.sources.sort();
        if secrecy.withholds_inputs() {
            secrecy::withhold_digests(&mut public.sources, policy.definition_has_digests);
        }
        public.renumber_mappings();
        public
    }
}

impl PublicInputs {
    /// Returns the sentences that the findings repeat from `election.toml`.
    fn sentences(&mut self) -> impl Iterator<Item = &mut String> {
        let repeated = self.findings.iter_mut().filter(|finding| finding.code == Code::ReadingAssumed);
        let values = repeated.flat_map(|finding| finding.values.values_mut());
        values.filter_map(|value| if let Value::Text(text) = value { Some(text) } else { None })
    }

    /// Lists each mapping once and in the order of first use, as a record must. Some differed only in what is withheld.
    fn renumber_mappings(&mut self) {
        let all = std::mem::take(&mut self.mappings);
        let mut numbers = BTreeMap::new();
        for source in &mut self.sources {
            for old in std::mem::take(&mut source.mappings) {
                let Some(mapping) = usize::try_from(old).ok().and_then(|old| all.get(old)) else { continue };
                let new = *numbers.entry(mapping).or_insert_with(|| {
                    self.mappings.push(mapping.clone());
                    self.mappings.len() as u64 - 1
                });
                if !source.mappings.contains(&new) {
                    source.mappings.push(new);
                }
            }
        }
    }
}
