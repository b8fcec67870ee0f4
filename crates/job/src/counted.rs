//! Counts an election and applies the law, before checking whether the result can be certified.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_ingest::{Check, Digests, Loaded, check_weights_secret};
use saylau_record::certification::Certification;
use saylau_sources::input::InputPath;
use saylau_tally::secrecy::StationGroup;

use crate::election_folder::TOML;
use crate::folder::drafted::{DraftedFolder, Stamps, base_name, default_result_path, election_folder_path};
use crate::folder::history::{History, is_amendable};
use crate::folder::succession::{self, Succession};
use crate::import::OpenFolder;
use crate::options::request::{Purpose, Request};
use crate::paths::{aggregate_folder_name, is_election_folder, sibling_result_path, strip_extensions};
use crate::plan::find_file;
use crate::resolve::ResolvedElection;
use crate::{Decided, Election, Error, Plan, Reading, validate};

/// An election that has been counted and decided, but not yet certified.
pub struct Counted {
    /// The count and the outcomes.
    pub decided: Arc<Decided>,
    /// How the input files were interpreted. Files that were already in the election folder are not described.
    pub reading: Reading,
    pub(crate) origin: Origin,
    pub(crate) is_provisional: bool,
    /// Whether small stations are merged in every contest or in none, or `None` for the default of each contest.
    pub(crate) merges_small: Option<bool>,
    /// The stations that must share a row because of the folder's earlier results.
    pub(crate) kept: Vec<StationGroup>,
    /// Whether the user accepts that the difference from an earlier result reveals a vote.
    pub(crate) may_reveal: bool,
    pub(crate) max_bytes: Option<u64>,
}

/// The source of an election's definition and input files.
pub(crate) enum Origin {
    /// An existing election folder, used unchanged.
    Stored(InputPath),
    /// An existing election folder on disk, with additions. The stamps were taken before the count.
    Amended(PathBuf, Plan, Stamps),
    /// An election that has no folder on disk yet. The path is that of the first input, which the result is named
    /// after.
    Drafted(PathBuf, Plan, Stamps),
}

impl Election {
    fn count_resolved(&self, resolved: &ResolvedElection) -> Result<Counted, Error> {
        let (decided, reading, origin) = match resolved.election_folder()? {
            Some(folder) if resolved.has_options() => {
                let stamps = Stamps::from_inputs(resolved);
                resolved.decide_amended(folder, resolved.open_folder(folder)?, stamps)?
            }
            Some(folder) => resolved.decide_stored(folder)?,
            None => resolved.decide_drafted()?,
        };
        let counted = self.counted(decided, reading, origin);
        let Loaded { secrecy, counts, .. } = &counted.decided.loaded;
        let has_stations = counts.iter().any(|count| count.stations.len() > 1);
        if counted.merges_small == Some(true) && has_stations && secrecy.min_ballots.iter().all(|minimum| *minimum == 0)
        {
            let message = msg!("merge-needs-minimum");
            return Err(counted.adapt_error(Error::from(message).with_needs_toml(true)).with_reading(counted.reading));
        }
        counted.check_weights()?;
        counted.protect(self.settings.holds_small)
    }

    pub(crate) fn counted(&self, decided: Decided, reading: Reading, origin: Origin) -> Counted {
        Counted {
            decided: Arc::new(decided),
            reading,
            origin,
            is_provisional: self.settings.is_provisional,
            merges_small: self.settings.merges_small(),
            kept: Vec::new(),
            may_reveal: false,
            max_bytes: self.settings.max_bytes,
        }
    }

    /// Reads the input files and returns how they were interpreted, without certifying a result.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, or if an input cannot be read or is ambiguous. For a
    /// [stored](Self::stored) election, also returns an error if the law cannot be applied to the count.
    pub fn read(&self) -> Result<Reading, Error> {
        let resolved = self.resolve()?.with_what_if()?;
        if resolved.election_folder()?.is_some() {
            return self.count().map(|counted| counted.reading);
        }
        let can_decide = validate::require_rule_and_date(&self.settings.choices).is_ok();
        let mut plan = resolved.plan(if can_decide { Purpose::Outcome } else { Purpose::Sums }, Digests::Skip)?;
        let reading = Reading::from_plan(&plan);
        plan.take_count().map_err(|error| Error::from(error).for_unsaved_draft())?;
        Ok(reading)
    }
}

impl ResolvedElection<'_> {
    /// Returns the election folder, or `None` if the inputs are plain files. A single path that is not a file is
    /// assumed to be an election folder if no options are set.
    pub(crate) fn election_folder(&self) -> Result<Option<&InputPath>, Error> {
        match (self.files.iter().find(|path| is_election_folder(path)), &self.files[..]) {
            (Some(folder), _) if !validate::can_amend_folder(self) => {
                Err(msg!("folder-with-options", folder = folder.display()).into())
            }
            (None, [only]) if self.settings.is_stored || !(self.has_options() || only.is_file()) => Ok(Some(only)),
            (stored, _) => Ok(stored),
        }
    }

    fn decide_stored(&self, folder: &InputPath) -> Result<(Decided, Reading, Origin), Error> {
        let stamps = Stamps::from_inputs(self);
        let (mut opened, request) = self.open_folder(folder)?;
        let loaded = std::mem::replace(&mut opened.count, Err(saylau_ingest::Error::internal("the count was taken")))
            .map_err(|error| error.in_folder(folder))?;
        self.reject_uncounted_votes(folder, &loaded)?;
        // The user may have added rows to the folder's corrections table.
        let may_replace = !self.settings.is_provisional && self.what_if.is_none();
        if may_replace && succession::find_for_folder(folder, &loaded, false, false)?.is_some() {
            opened.count = Ok(loaded);
            return self.decide_amended(folder, (opened, request), stamps);
        }
        let decided = Decided::from_loaded(folder, self.suppose(loaded)?, self.settings.edition)?;
        opened.ask(&decided.loaded)?;
        let reading = Reading::from_loaded(&decided.loaded);
        Ok((decided, reading, Origin::Stored(folder.clone())))
    }

    /// Takes the count out of `plan`. If `find_succession` finds earlier results, first updates the plan to refer to
    /// them.
    fn take_count(
        &self,
        plan: &mut Plan,
        find_succession: impl FnOnce(&Loaded) -> Result<Option<Succession>, Error>,
    ) -> Result<Loaded, Error> {
        let loaded = plan.take_count()?;
        self.suppose(
            find_succession(&loaded)?.map_or(Ok(loaded), |succession| self.apply_succession(plan, &succession))?,
        )
    }

    fn decide_amended(
        &self,
        folder: &InputPath,
        opened: (OpenFolder, Request),
        stamps: Stamps,
    ) -> Result<(Decided, Reading, Origin), Error> {
        let mut plan = self.plan_amendment(folder, opened)?;
        validate::require_second_date(&plan)?;
        let reading = Reading::from_plan(&plan);
        let adds_votes = plan.adds_votes;
        let loaded = self.take_count(&mut plan, |loaded| succession::find_for_folder(folder, loaded, true, adds_votes));
        let origin = if folder.is_on_disk() { Origin::Amended } else { Origin::Drafted };
        match loaded.and_then(|loaded| Decided::from_loaded(folder, loaded, self.settings.edition)) {
            Ok(decided) => Ok((decided, reading, origin(folder.to_path_buf(), plan, stamps))),
            Err(error) => Err(error.with_reading(reading)),
        }
    }

    /// Plans an election that has neither a kind nor a rule. That succeeds for several motions, and asks about several
    /// other questions.
    fn plan_meeting(&self) -> Result<Plan, Error> {
        let is_about_rule = |question: &crate::Question| matches!(question.check, Some(Check::Rule));
        match self.settings.choices.date.map(|_| self.plan(Purpose::Result, Digests::Compute)) {
            Some(Ok(plan)) if plan.draft.open.is_empty() => Ok(plan),
            Some(Err(error)) if error.questions().iter().any(is_about_rule) || self.has_several_questions() => {
                Err(error)
            }
            _ => Err(msg!("election-not-described").into()),
        }
    }

    fn decide_drafted(&self) -> Result<(Decided, Reading, Origin), Error> {
        let (choices, stamps) = (&self.settings.choices, Stamps::from_inputs(self));
        let mut plan = if self.has_results() {
            self.plan(Purpose::Result, Digests::Compute)?
        } else if choices.decides() {
            validate::require_rule_and_date(choices)?;
            self.plan(Purpose::Result, Digests::Compute)?
        } else {
            self.plan_meeting()?
        };
        validate::require_second_date(&plan)?;
        validate::require_voters_for_quorum(self, &plan)?;
        validate::require_complete(&plan)?;
        let reading = Reading::from_plan(&plan);
        let loaded = self.take_count(&mut plan, |loaded| Ok(succession::find_for_files(&self.files[0], loaded)));
        // The election folder does not exist yet, so errors must not refer to it.
        match loaded.and_then(|loaded| Decided::from_loaded(Path::new(""), loaded, self.settings.edition)) {
            Ok(decided) => Ok((decided, reading, Origin::Drafted(self.files[0].to_path_buf(), plan, stamps))),
            Err(error) => Err(error.for_unsaved_draft().with_reading(reading)),
        }
    }
}

impl Counted {
    /// Returns the data from which the result's documents are generated.
    ///
    /// # Errors
    ///
    /// Returns an error if the edition of the law cannot be serialised for the record.
    pub fn certification(&self) -> Result<Certification<'_>, Error> {
        let mut certification = self.decided.certification(self.is_provisional)?.with_merging(self.merges_small);
        certification.secrecy.kept.clone_from(&self.kept);
        Ok(certification)
    }

    /// Returns `true` if blocking findings or open questions prevent certification. Always `false` for a provisional
    /// result.
    ///
    /// # Errors
    ///
    /// Returns the same errors as [`certification`](Self::certification).
    pub fn is_undecided(&self) -> Result<bool, Error> {
        Ok(!self.is_provisional && !self.certification()?.can_be_certified())
    }

    /// Asks before a result is made whose totals show how everybody voted.
    fn check_weights(&self) -> Result<(), Error> {
        let loaded = &self.decided.loaded;
        if loaded.secrecy.weighted.exposed().is_empty() || self.is_undecided()? {
            return Ok(());
        }
        check_weights_secret(loaded, &self.certification()?.secrecy)
            .map_err(|question| Error::from(question).with_reading(self.reading.clone()))
    }

    /// Returns the plan if the election has no folder on disk yet.
    pub fn drafted(&self) -> Option<&Plan> {
        if let Origin::Drafted(_, plan, _) = &self.origin { Some(plan) } else { None }
    }

    /// Returns the path of the election folder. For a drafted election, this is where it will be created, next to
    /// `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if the election is drafted and `out` has no file name.
    pub fn folder(&self, out: &Path) -> Result<PathBuf, Error> {
        match &self.origin {
            Origin::Stored(folder) => Ok(folder.to_path_buf()),
            Origin::Amended(folder, ..) => Ok(folder.clone()),
            Origin::Drafted(..) => election_folder_path(out),
        }
    }

    /// Returns the default output folder for the result.
    ///
    /// # Errors
    ///
    /// Returns an error if no name can be derived for it.
    pub fn default_out(&self) -> Result<PathBuf, Error> {
        let out = match &self.origin {
            Origin::Drafted(first, plan, _) if plan.has_lower_commissions() => {
                first.with_file_name(aggregate_folder_name(self.decided.election()))
            }
            Origin::Drafted(first, ..) => sibling_result_path(&strip_extensions(first)),
            _ => default_result_path(&self.folder(Path::new(""))?),
        };
        let is_what_if = self.decided.election().is_what_if();
        Ok(if is_what_if { out.with_file_name(format!("{}-what-if", base_name(&out)?)) } else { out })
    }

    /// Writes the folder of a drafted election that could not be certified, so that the user can edit it and try again.
    /// `out` is where the result would have been written. Returns the path of the election folder.
    ///
    /// # Errors
    ///
    /// Returns an error if the folder cannot be written, if it would overwrite other files or manual edits, or if an
    /// input changed during the count.
    pub fn save_undecided(&self, out: &Path) -> Result<PathBuf, Error> {
        match &self.origin {
            Origin::Drafted(_, plan, stamps) => DraftedFolder::new(plan, self, stamps, out)?.commit_undecided(),
            _ => self.folder(out),
        }
    }

    /// Returns the election folder that was read, on disk or in memory, if any.
    pub(crate) fn stored_folder(&self) -> Option<InputPath> {
        match &self.origin {
            Origin::Stored(folder) => Some(folder.clone()),
            Origin::Amended(path, plan, _) | Origin::Drafted(path, plan, _) => {
                Some(plan.store.at(path)).filter(|path| path.join(TOML).is_file())
            }
        }
    }

    /// Returns the names of the files that amending the election may overwrite.
    pub(crate) fn amendable_files(&self) -> impl Iterator<Item = &str> {
        self.decided.loaded.sources.iter().filter(|source| is_amendable(source)).map(|source| source.path.as_str())
    }

    /// Adds the folder's original state and the counted state to `history`.
    pub(crate) fn extend_history(&self, mut history: History) -> Result<History, Error> {
        let loaded = &self.decided.loaded;
        match &self.origin {
            Origin::Stored(folder) => history.add_counted(loaded, |name| Some(folder.join(name))),
            Origin::Amended(_, plan, _) | Origin::Drafted(_, plan, _) => {
                if let Some(folder) = self.stored_folder() {
                    history.snapshot(&folder, self.amendable_files())?;
                }
                let files = plan.files_with_manifest();
                history.add_counted(loaded, |name| find_file(&files, name).cloned());
            }
        }
        Ok(history)
    }

    /// Adapts `error` so that it does not refer to an `election.toml` that has not been written.
    pub(crate) fn adapt_error(&self, error: Error) -> Error {
        if self.drafted().is_some() { error.for_unsaved_draft() } else { error }
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Election {
    /// Counts the votes and applies the law.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, an input cannot be read or is ambiguous, or the law cannot be applied
    /// to the count.
    pub fn count(&self) -> Result<Counted, Error> {
        self.count_resolved(&self.resolve()?.with_what_if()?)
    }

    /// Works like [`count`](Self::count), for a result that will be written to `out`, or next to the first input if
    /// `out` is `None`. Large files are copied for the election folder while they are being counted.
    ///
    /// # Errors
    ///
    /// Returns the same errors as [`count`](Self::count).
    pub fn count_to_write(&self, out: Option<&Path>) -> Result<Counted, Error> {
        let resolved = self.resolve()?.with_what_if()?;
        let anchor = out.or(resolved.files.first().map(|first| &**first));
        let (Some(anchor), Ok(None)) = (anchor, resolved.election_folder()) else {
            return self.count_resolved(&resolved);
        };
        let folder = anchor.ancestors().skip(1).find(|folder| folder.is_dir()).unwrap_or(Path::new("."));
        self.count_resolved(&self.resolve_in(resolved.store.clone().copying_to(folder.to_owned()))?.with_what_if()?)
    }
}
