//! Resolves an election's inputs and plans how to read and count them.

use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_ingest::import::{self, ByProfile, DraftChoices, ImportError, Profile, ReadOptions};
use saylau_ingest::{Digests, Loaded, Options};
use saylau_manifest::manifest::CommissionFormat;
use saylau_sources::input::{InputPath, Store};

use crate::folder::succession::Succession;
use crate::import::{OpenFolder, inspect_files, plan_files};
use crate::input::{self, InputKind};
use crate::lower_results::search::{is_result, results_in};
use crate::options::by_name::Settings;
use crate::options::inline_candidates;
use crate::options::request::{Controls, Decisions, Details, Hierarchy, Purpose, Request, Voters};
use crate::paths::is_election_folder;
use crate::what_if::Supposition;
use crate::{Election, Error, Members, Plan, validate};

/// An [`Election`] whose inputs have been resolved to paths in a store.
pub(crate) struct ResolvedElection<'e> {
    election: &'e Election,
    pub settings: Settings,
    pub store: Store,
    pub files: Vec<InputPath>,
    pub details: Details,
    pub decisions: Decisions,
    pub controls: Controls,
    pub hierarchy: Hierarchy,
    pub members: Option<InputPath>,
    pub what_if: Option<Supposition>,
}

impl Election {
    pub(crate) fn resolve(&self) -> Result<ResolvedElection<'_>, Error> {
        if let Some(error) = &self.first_error {
            return Err(error.clone().into());
        }
        self.resolve_in(input::build_store(self.inputs.iter().map(|(_, input)| input))?)
    }

    pub(crate) fn resolve_in(&self, store: Store) -> Result<ResolvedElection<'_>, Error> {
        let settings = &self.settings;
        let paths = |wanted: InputKind| {
            let inputs = self.inputs.iter().filter(|(kind, _)| *kind == wanted).map(|(_, input)| store.at(&input.path));
            let named = settings.named_files.iter().filter(|(kind, _)| *kind == wanted).map(|(_, name)| store.at(name));
            inputs.chain(named).collect::<Vec<_>>()
        };
        let details = Details {
            second_round: paths(InputKind::SecondRound),
            voters: paths(InputKind::Voters).pop().map(Voters::Table).or_else(|| settings.details.voters.clone()),
            candidates: match settings.named_files.iter().rfind(|(kind, _)| *kind == InputKind::Candidates) {
                Some((_, value)) => Some(inline_candidates::resolve_table(value, &store)),
                None => paths(InputKind::Candidates).pop(),
            },
            ..settings.details.clone()
        };
        let decisions = Decisions {
            corrections: paths(InputKind::Corrections).pop(),
            repeat_voting: paths(InputKind::RepeatVoting),
            ..settings.decisions.clone()
        };
        let (files, members) = (paths(InputKind::Votes), paths(InputKind::Commission).pop());
        let controls = Controls { tables: paths(InputKind::Controls), ..settings.controls.clone() };
        let hierarchy = Hierarchy {
            lower_commissions: paths(InputKind::LowerCommissions),
            lists: paths(InputKind::Lists).pop(),
            completes: paths(InputKind::Completed).pop(),
            previous: paths(InputKind::Previous).pop(),
            ..settings.hierarchy.clone()
        };
        let resolved = ResolvedElection {
            election: self,
            settings: settings.clone(),
            what_if: None,
            store,
            files,
            details,
            decisions,
            controls,
            hierarchy,
            members,
        };
        validate::check_option_combinations(&resolved).map(|()| resolved)
    }

    /// Returns how the files of votes are read and the questions about their columns, without counting them. Election
    /// folders and signed results are skipped.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, or if an input or the profile cannot be read.
    pub fn inspect(&self) -> Result<(import::Reading, Vec<import::Question>), Error> {
        let resolved = self.resolve()?;
        let mut request = resolved.request(Purpose::Sums, Digests::Skip)?;
        let mut files: Vec<_> = resolved.files.iter().filter(|path| !is_election_folder(path)).cloned().collect();
        if files.is_empty() {
            files = std::mem::take(&mut request.details.second_round);
        }
        if files.is_empty() || resolved.has_results() {
            return Ok(Default::default());
        }
        Ok(inspect_files(&Request { paths: &files, ..request })?)
    }
}

impl ResolvedElection<'_> {
    pub(crate) fn has_options(&self) -> bool {
        self.settings.choices != DraftChoices::default()
            || self.describes_columns()
            || self.settings.profile.is_some()
            || !self.settings.reading.confirmed.is_empty()
            || self.decisions != Decisions::default()
            || self.members.is_some()
            || !self.controls.is_empty()
            || self.settings.quorum.is_some()
            || self.hierarchy != Hierarchy::default()
            || self.adds_results()
            || (self.files.len() > 1 && self.files.iter().any(is_election_folder))
    }

    /// Returns `true` if the files are ballots with several questions.
    pub(crate) fn has_several_questions(&self) -> bool {
        self.election.inspect().is_ok_and(|(reading, _)| reading.tables.iter().any(|table| !table.questions.is_empty()))
    }

    /// Returns `true` if the votes are signed results, which already specify what is elected and when.
    pub(crate) fn has_results(&self) -> bool {
        !self.hierarchy.lower_commissions.is_empty() || self.files.iter().any(is_result)
    }

    /// Returns `true` if the inputs are results plus exactly one other path, which may be an election folder.
    fn adds_results(&self) -> bool {
        self.files.len() > 1 && self.files.iter().filter(|path| results_in(path).is_empty()).take(2).count() == 1
    }

    /// Returns `true` if the user has described the files, in which case no profile is detected.
    pub(crate) fn describes_columns(&self) -> bool {
        self.settings.has_file_options() || self.details != Details::default()
    }

    pub(crate) fn options(&self) -> Options<'_> {
        let progress = self.election.progress.as_deref().map(|progress| progress as &(dyn Fn(u64) + Sync));
        Options {
            progress,
            scanner: self.settings.scanner,
            max_bytes: self.settings.max_bytes,
            group_by: self.settings.group_by.as_deref(),
            ..crate::load_options()
        }
    }

    pub(crate) fn commission(&self) -> Result<Option<CommissionFormat>, Error> {
        let members = self.members.as_ref().map(Members::read).transpose()?;
        Ok(members.map(|members| members.commission(self.settings.commission_name.as_deref())))
    }

    /// Returns the profile to use: the file or built-in profile named by `--profile`. Without that option, a profile is
    /// detected automatically unless `is_described` is `true`.
    fn profile(&self, is_described: bool) -> Result<ByProfile, Error> {
        let name = match self.settings.profile.as_deref() {
            None if !is_described => return Ok(ByProfile::Recognised),
            None | Some("none") => return Ok(ByProfile::No),
            Some(name) => name,
        };
        let (file, builtin) = (self.store.at(name), Profile::shipped().find(|profile| profile.name() == name));
        if let Some(profile) = builtin
            && !file.is_file()
        {
            return Ok(ByProfile::Named(profile));
        }
        let text = file.read_to_string().map_err(|error| msg!("cannot-read-input", name, error))?;
        Ok(ByProfile::Named(Profile::new(name, text)))
    }

    pub(crate) fn plan(&self, purpose: Purpose, digests: Digests) -> Result<Plan, Error> {
        if self.files.is_empty() {
            return Err(msg!("election-has-no-votes").into());
        }
        let request = self.request(purpose, digests)?;
        validate::check_ranked_options(&request.choices)?;
        validate::reject_unused_options(&request.choices, self.settings.edition)?;
        self.finish(plan_files(&request)).map_err(Error::hide_draft_location)
    }

    /// Updates the plan to refer to the earlier results in `succession`, and returns the new count.
    pub(crate) fn apply_succession(&self, plan: &mut Plan, succession: &Succession) -> Result<Loaded, Error> {
        let request = self.request(Purpose::Result, Digests::Compute)?;
        Ok(plan.link_to_earlier(succession.replaces.as_deref(), &succession.earlier, &request)?)
    }

    /// Counts the election in `folder` as it is. Returns it with the request that has made the passes over its files.
    pub(crate) fn open_folder<'f>(&self, folder: &'f InputPath) -> Result<(OpenFolder<'f>, Request<'_>), Error> {
        let request = self.request(Purpose::Result, Digests::Compute)?;
        Ok((OpenFolder::new(folder, &request), request))
    }

    /// Applies the inputs and options to the election in `folder`, and counts it.
    pub(crate) fn plan_amendment(
        &self,
        folder: &InputPath,
        (opened, request): (OpenFolder, Request),
    ) -> Result<Plan, Error> {
        let plan = self.finish(opened.amend(&request))?;
        plan.count.iter().try_for_each(|loaded| self.reject_uncounted_votes(folder, loaded))?;
        Ok(plan)
    }

    fn request(&self, purpose: Purpose, digests: Digests) -> Result<Request<'_>, Error> {
        let settings = &self.settings;
        let is_described =
            self.describes_columns() || (settings.choices.votes_each.is_some() && purpose == Purpose::Sums);
        Ok(Request {
            paths: &self.files,
            choices: settings.choices.clone(),
            reading: ReadOptions { profile: self.profile(is_described)?, ..settings.reading.clone() },
            details: self.details.clone(),
            decisions: &self.decisions,
            controls: &self.controls,
            hierarchy: &self.hierarchy,
            commission: self.commission()?,
            edition: settings.edition,
            day: settings.choices.date,
            quorum: settings.quorum,
            options: self.options(),
            purpose,
            is_provisional: settings.is_provisional,
            passes: Arc::new(saylau_ingest::Files::new(digests)),
        })
    }

    /// Attributes the errors of a plan to the inputs.
    fn finish(&self, plan: Result<Plan, ImportError>) -> Result<Plan, Error> {
        match plan {
            Ok(mut plan) => {
                (plan.count, plan.store) =
                    (plan.count.map_err(|error| self.attribute_error(error)), self.store.clone());
                Ok(plan)
            }
            Err(ImportError::File(error)) => Err(self.attribute_error(*error).into()),
            Err(error) => Err(error.into()),
        }
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Election {
    /// Reads the input files, drafts an election from them and counts it. An election folder is counted as its
    /// `election.toml` says, unless the purpose is a new draft of its files.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, there are no vote files, or an input cannot be read or is ambiguous.
    pub fn plan(&self, purpose: Purpose, digests: Digests) -> Result<Plan, Error> {
        let resolved = if purpose == Purpose::Draft { self.resolve()? } else { self.resolve()?.with_what_if()? };
        let is_stored = purpose != Purpose::Draft && resolved.files.iter().any(is_election_folder);
        let mut plan = match is_stored.then(|| resolved.election_folder()).transpose()?.flatten() {
            Some(folder) => resolved.plan_amendment(folder, resolved.open_folder(folder)?)?,
            None => resolved.plan(purpose, digests)?,
        };
        if plan.count.is_ok() {
            plan.count = Ok(resolved.suppose(plan.take_count()?)?);
        }
        Ok(plan)
    }

    /// Returns the options that specify what is elected.
    pub fn choices(&self) -> &DraftChoices {
        &self.settings.choices
    }

    /// Returns `true` if any option describes the election or its files, or if the options are invalid.
    pub fn has_options(&self) -> bool {
        self.resolve().ok().is_none_or(|resolved| resolved.has_options())
    }
}
