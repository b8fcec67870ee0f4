//! The stations and the inputs of a count as `tally` passes them to other programs.

use std::borrow::Cow;

use saylau_ingest::Loaded;
use saylau_record::secrecy::Secrecy;
use saylau_record::secrecy::merge::rows_to_publish;
use saylau_report::{Inputs, PublicInputs, withhold_filter};
use saylau_tally::count::ContestCount;
use saylau_tally::secrecy::Policy;
use saylau_tally::text::{Language, visible};

use crate::{Error, Plan, Reading};

/// A count that shows no more than its result would, if that merges small stations.
pub struct Shown<'a> {
    /// The whole count.
    pub loaded: &'a Loaded,
    /// The rows of each contest.
    pub rows: Vec<Cow<'a, ContestCount>>,
    hidden: Option<(&'a Policy, Secrecy)>,
}

/// How the files of a [`Shown`] count were read.
pub struct ShownReading {
    /// The columns and the ballot papers.
    pub reading: Reading,
    /// The same as text.
    pub lines: Vec<String>,
    /// The assumptions.
    pub assumed: Vec<String>,
}

impl<'a> Shown<'a> {
    /// Hides what `policy` says. Without one that merges, everything is shown.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn new(loaded: &'a Loaded, policy: Option<&'a Policy>) -> Result<Self, Error> {
        let counts = loaded.counts.iter().map(Cow::Borrowed);
        let Some(policy) = policy.filter(|policy| policy.merges()) else {
            return Ok(Self { loaded, rows: counts.collect(), hidden: None });
        };
        let (rows, merged) = rows_to_publish(&loaded.election, counts, policy)?;
        let (names_voters, held) = (policy.names_voters, policy.held.clone());
        // The figures of an annulled station are not shown, so the digests must not give them away either.
        let withholds_annulled = loaded.election.contests.iter().any(|contest| !contest.annulments.is_empty());
        let secrecy =
            Secrecy { merged, min_ballots: policy.min_ballots.clone(), names_voters, withholds_annulled, held };
        Ok(Self { loaded, rows, hidden: Some((policy, secrecy)) })
    }

    /// Returns the findings, the uncounted rows and the files.
    pub fn inputs(&self) -> PublicInputs {
        let inputs = Inputs::from(self.loaded);
        self.hidden.as_ref().map_or_else(|| inputs.disclose(), |(policy, secrecy)| inputs.publish(secrecy, policy))
    }

    /// Returns how the files of `plan` were read.
    pub fn reading(&self, plan: &Plan, language: Language) -> ShownReading {
        let described = match &self.hidden {
            Some((policy, _)) => Cow::Owned(plan.reading.without_cells(policy.personal_files.is_empty())),
            None => Cow::Borrowed(&plan.reading),
        };
        let mut lines: Vec<_> = described.lines().iter().map(|line| visible(line.get(language)).into_owned()).collect();
        let mut assumed = plan.assumptions(language);
        if self.hidden.is_some() {
            lines.iter_mut().chain(&mut assumed).for_each(|line| withhold_filter(line, &self.loaded.mappings));
        }
        ShownReading { reading: Reading::from_parts(plan, &described, Some(self.loaded)), lines, assumed }
    }
}
