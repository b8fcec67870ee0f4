//! Resolves an election's inputs and plans how to read and count them.

use saylau_ingest::grouped::Digests;
use saylau_ingest::{Loaded, Options};
use saylau_inspect::{
    ByProfile, Controls, Decisions, DraftChoices, DraftError, FirstRows, Hints, InspectOptions, Levels, Members, Plan,
    Profile, Purpose, Request, TallyError, View, Voters, continued, first_rows, is_result, law_toml, plan, results_in,
    view,
};
use saylau_sheets::input::{InputPath, Store};
use saylau_tally::law::Edition;
use saylau_tally::message::{ToMessage, say};

use crate::election::InputKind;
use crate::election_folder::TOML;
use crate::history::in_memory_file;
use crate::settings::Settings;
use crate::succession::Succession;
use crate::{Election, Error, edition_named, guards, inline_candidates, input};

/// A plan together with the store that contains its files.
pub struct Planned {
    /// How the files are read, and the resulting count.
    pub plan: Plan,
    pub(crate) store: Store,
}

impl Planned {
    /// Returns the files of the election folder, except `election.toml`, each with its name in the folder.
    pub(crate) fn inputs(&self) -> Vec<(InputPath, String)> {
        self.plan.inputs(&self.store)
    }

    /// Like [`inputs`](Self::inputs), with `election.toml` appended.
    pub(crate) fn files(&self) -> Vec<(InputPath, String)> {
        self.inputs().into_iter().chain([in_memory_file(TOML, self.plan.draft.toml.clone().into_bytes())]).collect()
    }
}

/// An [`Election`] whose inputs have been resolved to paths in a store.
pub(crate) struct ResolvedElection<'e> {
    election: &'e Election,
    pub settings: &'e Settings,
    pub store: Store,
    pub files: Vec<InputPath>,
    pub hints: Hints,
    pub decisions: Decisions,
    pub controls: Controls,
    pub levels: Levels,
    pub members: Option<InputPath>,
    pub edition: Option<&'static Edition>,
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
        let hints = Hints {
            second_round: paths(InputKind::SecondRound),
            voters: paths(InputKind::Voters).pop().map(Voters::Table).or_else(|| settings.hints.voters.clone()),
            candidates: match settings.named_files.iter().rfind(|(kind, _)| *kind == InputKind::Candidates) {
                Some((_, value)) => Some(inline_candidates::resolve_table(value, &store)),
                None => paths(InputKind::Candidates).pop(),
            },
            ..settings.hints.clone()
        };
        let decisions = Decisions { corrections: paths(InputKind::Corrections).pop(), ..settings.decisions.clone() };
        let (files, members) = (paths(InputKind::Votes), paths(InputKind::Commission).pop());
        let edition = settings.law.as_deref().map(edition_named).transpose()?;
        let controls = settings.controls.with_tables(paths(InputKind::Controls));
        let levels = Levels {
            part: settings.part.clone(),
            lower_commissions: paths(InputKind::LowerCommissions),
            lists: paths(InputKind::Lists).pop(),
        };
        let resolved = ResolvedElection {
            election: self,
            settings,
            store,
            files,
            hints,
            decisions,
            controls,
            levels,
            members,
            edition,
        };
        guards::validate_option_combinations(&resolved).map(|()| resolved)
    }

    /// Reads the input files, drafts an election from them and counts it. An election folder is counted as its
    /// `election.toml` says, unless the purpose is a new draft of its files.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, there are no vote files, or an input cannot be read or is ambiguous.
    #[doc(hidden)]
    pub fn plan(&self, purpose: Purpose, digests: Digests) -> Result<Planned, Error> {
        let resolved = self.resolve()?;
        let is_stored = purpose != Purpose::Draft && resolved.files.iter().any(|path| path.join(TOML).exists());
        match is_stored.then(|| resolved.election_folder()).transpose()?.flatten() {
            Some(folder) => resolved.plan_amendment(folder),
            None => resolved.plan(purpose, digests),
        }
    }

    /// Returns a summary of each column of the input files, reading at most `bytes` bytes from each group of files with
    /// the same columns.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, or if an input or the profile cannot be read.
    #[doc(hidden)]
    pub fn view(&self, bytes: u64) -> Result<View, Error> {
        let resolved = self.resolve()?;
        let (settings, options) = (resolved.settings, resolved.options());
        let inspect = InspectOptions { bytes, progress: options.progress, ..resolved.inspect_options() };
        let profile = &resolved.profile(settings.choices != DraftChoices::default())?;
        let options = Options { progress: None, ..options };
        Ok(view(&Request { profile, ..Request::new(&resolved.files, &inspect, &settings.choices, &options) })?)
    }

    /// Returns the first rows of each vote file, skipping files that are already in an election folder.
    #[doc(hidden)]
    pub fn first_rows(&self) -> Vec<FirstRows> {
        let Some(resolved) = self.resolve().ok().filter(|resolved| !resolved.has_results()) else { return Vec::new() };
        let files: Vec<InputPath> = resolved.files.iter().filter(|path| !path.join(TOML).exists()).cloned().collect();
        [&files, &resolved.hints.second_round]
            .into_iter()
            .flat_map(|round| first_rows(round, &resolved.inspect_options()))
            .collect()
    }

    /// Returns the section of `election.toml` that defines the commission.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, or if the commission table is unreadable or invalid.
    #[doc(hidden)]
    pub fn commission_toml(&self) -> Result<String, Error> {
        self.resolve()?.commission_toml()
    }

    /// Returns the lines of `election.toml` that set the edition of the law and the quorum.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, such as an unknown edition.
    #[doc(hidden)]
    pub fn law_toml(&self) -> Result<String, Error> {
        Ok(law_toml(self.resolve()?.edition, self.settings.quorum.as_deref()))
    }

    /// Returns the options that specify what is elected and how the files are read.
    #[doc(hidden)]
    pub fn choices(&self) -> &DraftChoices {
        &self.settings.choices
    }

    /// Returns `true` if any option describes the election or its files, or if the options are invalid.
    #[doc(hidden)]
    pub fn is_said(&self) -> bool {
        self.resolve().ok().is_none_or(|resolved| resolved.has_options())
    }
}

impl ResolvedElection<'_> {
    pub(crate) fn has_options(&self) -> bool {
        self.settings.choices != DraftChoices::default()
            || self.describes_columns()
            || self.settings.profile.is_some()
            || self.decisions != Decisions::default()
            || self.members.is_some()
            || !self.controls.is_empty()
            || self.settings.quorum.is_some()
            || self.levels != Levels::default()
            || self.adds_results()
    }

    /// Returns `true` if the votes are signed results, which already specify what is elected and when.
    pub(crate) fn has_results(&self) -> bool {
        !self.levels.lower_commissions.is_empty() || self.files.iter().any(is_result)
    }

    /// Returns `true` if the inputs are results plus exactly one other path, which may be an election folder.
    pub(crate) fn adds_results(&self) -> bool {
        self.files.len() > 1 && self.files.iter().filter(|path| results_in(path).is_empty()).take(2).count() == 1
    }

    /// Returns `true` if the user has described the files, in which case no profile is detected.
    pub(crate) fn describes_columns(&self) -> bool {
        self.settings.has_file_options() || self.hints != Hints::default()
    }

    pub(crate) fn options(&self) -> Options<'_> {
        let progress = self.election.progress.as_deref().map(|progress| progress as &(dyn Fn(u64) + Sync));
        Options { progress, scanner: self.settings.scanner, max_bytes: self.settings.max_bytes, ..Options::default() }
    }

    fn inspect_options(&self) -> InspectOptions<'_> {
        let DraftChoices { encoding, member, sheet, .. } = &self.settings.choices;
        let (encoding, member, sheet) = (encoding.as_deref(), member.as_deref(), sheet.as_deref());
        InspectOptions { encoding, member, sheet, max_bytes: self.settings.max_bytes, ..InspectOptions::default() }
    }

    fn commission_toml(&self) -> Result<String, Error> {
        let members = self.members.as_ref().map(Members::read).transpose()?;
        Ok(members.map(|members| members.toml(self.settings.commission_name.as_deref())).unwrap_or_default())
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
        if let Some(profile) = builtin.filter(|_| !file.is_file()) {
            return Ok(ByProfile::Named(profile));
        }
        let text = file.read_to_string().map_err(|error| say!("cannot read {name}: {error}"))?;
        Ok(ByProfile::Named(Profile::new(name, text)))
    }

    pub(crate) fn plan(&self, purpose: Purpose, digests: Digests) -> Result<Planned, Error> {
        if self.files.is_empty() {
            return Err(say!("the election has no votes; add a file of ballots or totals").into());
        }
        self.plan_with(purpose, digests, plan).map_err(Error::hide_draft_location)
    }

    /// Updates the plan to refer to the earlier results in `succession`, and returns the new count.
    pub(crate) fn apply_succession(&self, planned: &mut Planned, succession: &Succession) -> Result<Loaded, Error> {
        let request = Request::new(&self.files, &self.inspect_options(), &self.settings.choices, &self.options());
        Ok(planned.plan.follow_results(succession.replaces.as_deref(), &succession.earlier, &request)?)
    }

    /// Applies the inputs and options to the election in `folder`, and counts it.
    pub(crate) fn plan_amendment(&self, folder: &InputPath) -> Result<Planned, Error> {
        let planned = self.plan_with(Purpose::Result, Digests::Wanted, |request| continued(folder, request))?;
        planned.plan.count.iter().try_for_each(|loaded| self.reject_unread_votes(folder, loaded))?;
        Ok(planned)
    }

    fn plan_with(
        &self,
        purpose: Purpose,
        digests: Digests,
        plan: impl FnOnce(&Request) -> Result<Plan, TallyError>,
    ) -> Result<Planned, Error> {
        let Self { settings, hints, decisions, edition, .. } = self;
        let commission = &self.commission_toml()?;
        guards::ranked_options_fit(&settings.choices)?;
        guards::reject_unused_options(&settings.choices, *edition)?;
        let profile = &self
            .profile(self.describes_columns() || (settings.choices.votes_each.is_some() && purpose == Purpose::Sums))?;
        let request = Request::new(&self.files, &self.inspect_options(), &settings.choices, &self.options());
        let (filters, is_strict, edition) =
            (&[&settings.only[..], &settings.skip].concat(), settings.is_strict, *edition);
        match plan(&Request {
            hints,
            decisions,
            edition,
            filters,
            is_strict,
            profile,
            purpose,
            digests,
            commission,
            controls: &self.controls,
            levels: &self.levels,
            quorum: settings.quorum.as_deref(),
            ..request
        }) {
            Ok(mut plan) => {
                plan.count = plan.count.map_err(|error| self.attribute_error(error));
                plan.names_voters |= plan.count.as_ref().is_ok_and(|loaded| loaded.secrecy.names_voters);
                Ok(Planned { plan, store: self.store.clone() })
            }
            Err(TallyError::File(error)) => Err(self.attribute_error(*error).into()),
            Err(TallyError::Draft(error @ DraftError::NothingToCount)) if self.files.len() == 1 => {
                Err(say!("{}: {}", self.files[0].display(), error.to_message()).into())
            }
            Err(TallyError::Draft(error)) => Err(error.into()),
        }
    }
}
