//! Counts an election, and decides it if it has a rule, without writing a result.

use std::fmt;
use std::path::Path;
use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_ingest::{Digests, Loaded};
use saylau_report::{Documents, Grouping, Table, outcome_table, who_won};
use saylau_tally::Kind;
use saylau_tally::secrecy::Policy;
use saylau_tally::text::Language;

use crate::counted::Origin;
use crate::groups::table_by;
use crate::options::request::Decisions;
use crate::paths::is_election_folder;
use crate::validate::{check_duplicate_ballots, require_complete, require_rule_and_date};
use crate::{Counted, Decided, Election, Error, Finding, Plan, Purpose, Reading, is_contradicted};

/// The count of an election and, if it has a rule, its outcome. Unlike an [`ElectionResult`](crate::ElectionResult), it
/// has no files and cannot be verified.
pub struct Tally {
    election: Election,
    plan: Plan,
    loaded: Loaded,
    documents: Option<Documents>,
}

/// The outcome of a count, for which no result is written.
pub struct Unsaved {
    /// The documents that a result would have.
    pub documents: Documents,
    /// What a result would hide.
    pub policy: Policy,
    /// The count to show in place of that of the files, if the election folder holds small stations back.
    pub held: Option<Loaded>,
}

impl Election {
    /// Counts the votes, as `saylau tally` does. It needs neither a rule nor a date, and writes no files.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, an input cannot be read or is ambiguous, or the law cannot be applied
    /// to the count. A count that a blocking finding contradicts, such as a row that cannot be counted or a total
    /// that is not the sum of its rows, is an [undecided](Error::is_undecided) error. Missing stations are no error.
    pub fn tally(&self) -> Result<Tally, Error> {
        let wants_outcome = self.wants_outcome(false)?;
        let (purpose, digests) =
            if wants_outcome { (Purpose::Outcome, Digests::Compute) } else { (Purpose::Sums, Digests::Skip) };
        let mut plan = self.plan(purpose, digests)?;
        let loaded = plan.take_count()?;
        check_duplicate_ballots(&loaded)?;
        if is_contradicted(&loaded) {
            return Err(Error::contradicted(&loaded));
        }
        let (loaded, documents) = if wants_outcome {
            let Unsaved { documents, held, .. } = self.decide_unsaved(&plan, loaded.clone())?;
            (held.unwrap_or(loaded), Some(documents))
        } else {
            (loaded, None)
        };
        Ok(Tally { election: self.clone(), plan, loaded, documents })
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Election {
    /// Returns `true` if the election is stored, or an option needs to know who is elected. `shows_date` says that the
    /// output does, and has the date.
    ///
    /// # Errors
    ///
    /// Returns an error if an option that the outcome needs is missing.
    pub fn wants_outcome(&self, shows_date: bool) -> Result<bool, Error> {
        let resolved = self.resolve()?;
        let (choices, law) = (&self.settings.choices, self.settings.edition);
        // An election folder states its own rule and date.
        if resolved.files.iter().any(is_election_folder) {
            return Ok(true);
        }
        if law.is_some() && !choices.decides() {
            return Err(msg!("law-requires-kind").into());
        }
        if choices.kind != Kind::Custom && law.is_none() && choices.date.is_none() {
            return Err(msg!("date-or-law-missing").into());
        }
        let has_options =
            choices.needs_rule() || self.settings.quorum.is_some() || resolved.decisions != Decisions::default();
        // The date is only needed to select the law, unless it appears in the output.
        if shows_date || (has_options && !choices.decides()) {
            require_rule_and_date(choices)?;
        }
        Ok(choices.decides())
    }

    /// Decides the count of `plan` as [`certify`](Self::certify) does. The record is provisional if it could not be
    /// certified.
    ///
    /// # Errors
    ///
    /// Returns an error if the plan lacks a setting, the law cannot be applied to the count, or its difference from an
    /// earlier result of the election folder would reveal a vote.
    pub fn decide_unsaved(&self, plan: &Plan, loaded: Loaded) -> Result<Unsaved, Error> {
        require_complete(plan)?;
        let decided = Decided::from_loaded(Path::new(""), loaded, self.settings.edition)?;
        let is_provisional = !decided.certification(false)?.can_be_certified();
        let folder = self.resolve()?.files.iter().find(|path| is_election_folder(path)).cloned();
        // The figures must reveal nothing beside those that the folder's results have published.
        let (decided, kept) = if let Some(folder) = folder {
            let counted =
                Counted { is_provisional, ..self.counted(decided, Reading::default(), Origin::Stored(folder)) };
            let Counted { decided, kept, .. } = counted.protect(self.settings.holds_small)?;
            (decided, kept)
        } else {
            (Arc::new(decided), Vec::new())
        };
        let mut certification = decided.certification(is_provisional)?.with_merging(self.settings.merges_small());
        certification.secrecy.kept = kept;
        let held = (!certification.secrecy.held.is_empty()).then(|| decided.loaded.clone());
        let documents = Documents::of(&certification)?.taken_as_complete();
        Ok(Unsaved { documents, policy: certification.secrecy, held })
    }
}

impl Tally {
    /// Returns a summary of who won, or `None` if the election has no rule.
    pub fn headline(&self, language: Language) -> Option<String> {
        Some(who_won(self.documents.as_ref()?.record(), language).join("\n"))
    }

    /// Returns the rows of `outcome.csv`, or `None` if the election has no rule.
    pub fn outcome_table(&self) -> Option<Table> {
        Some(outcome_table(self.documents.as_ref()?.record()))
    }

    /// Returns all findings, most severe first. Show the [warnings](Finding::is_warning) alongside the figures.
    pub fn findings(&self) -> Vec<Finding> {
        Finding::collect_sorted(&self.loaded.findings, &self.loaded.acceptances, &self.loaded.election)
    }

    /// Returns the votes, shares and turnout of each contest.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn totals(&self) -> Result<Table, Error> {
        Ok(self.grouping().add_up(Language::English)?.table())
    }

    /// Works like [`ElectionResult::by`](crate::ElectionResult::by).
    ///
    /// # Errors
    ///
    /// Returns the errors of [`ElectionResult::by`](crate::ElectionResult::by).
    pub fn by(&self, column: &str) -> Result<Table, Error> {
        let files = || Ok((self.plan.counted_toml(), self.plan.files.clone()));
        table_by(self.grouping(), column, self.election.settings.max_bytes, files)
    }

    fn grouping(&self) -> Grouping<'_> {
        let (record, merges_small) =
            (self.documents.as_ref().map(Documents::record), self.election.settings.merges_small());
        Grouping { loaded: &self.loaded, by: None, groups: &[], record, merges_small }
    }
}

impl fmt::Debug for Tally {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_tuple("Tally").field(&self.headline(Language::English)).finish()
    }
}
