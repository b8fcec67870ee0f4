//! An election with its inputs in their store, and the plan by which they are read and counted.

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

use crate::election::Holds;
use crate::election_folder::TOML;
use crate::history::in_memory;
use crate::replaced::Succession;
use crate::settings::Settings;
use crate::{Election, Error, edition_named, guards, input, typed_paper};

/// A plan, and the store in which its files are.
pub struct Planned {
    /// How the files are read, and their count.
    pub plan: Plan,
    pub(crate) store: Store,
}

impl Planned {
    /// The files of the election's folder but `election.toml`, each with its name there.
    pub(crate) fn inputs(&self) -> Vec<(InputPath, String)> {
        self.plan.inputs(&self.store)
    }

    /// The same with `election.toml`, which comes last.
    pub(crate) fn files(&self) -> Vec<(InputPath, String)> {
        self.inputs().into_iter().chain([in_memory(TOML, self.plan.draft.toml.clone().into_bytes())]).collect()
    }
}

/// An election whose inputs have their paths.
pub(crate) struct Given<'e> {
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
    pub(crate) fn given(&self) -> Result<Given<'_>, Error> {
        if let Some(wrong) = &self.wrong {
            return Err(wrong.clone().into());
        }
        self.given_in(input::store(self.inputs.iter().map(|(_, input)| input))?)
    }

    pub(crate) fn given_in(&self, store: Store) -> Result<Given<'_>, Error> {
        let settings = &self.settings;
        let all = |wanted: Holds| {
            let inputs =
                self.inputs.iter().filter(|(holds, _)| *holds == wanted).map(|(_, input)| store.at(&input.path));
            let named = settings.named.iter().filter(|(holds, _)| *holds == wanted).map(|(_, name)| store.at(name));
            inputs.chain(named).collect::<Vec<_>>()
        };
        let hints = Hints {
            second_round: all(Holds::SecondRound),
            voters: all(Holds::Voters).pop().map(Voters::Table).or_else(|| settings.hints.voters.clone()),
            candidates: match settings.named.iter().rfind(|(holds, _)| *holds == Holds::Candidates) {
                Some((_, given)) => Some(typed_paper::table(given, &store)),
                None => all(Holds::Candidates).pop(),
            },
            ..settings.hints.clone()
        };
        let decisions = Decisions { corrections: all(Holds::Corrections).pop(), ..settings.decisions.clone() };
        let (files, members) = (all(Holds::Votes), all(Holds::Commission).pop());
        let edition = settings.law.as_deref().map(edition_named).transpose()?;
        let controls = settings.controls.with_tables(all(Holds::Controls));
        let levels = Levels {
            part: settings.part.clone(),
            lower_commissions: all(Holds::LowerCommissions),
            lists: all(Holds::Lists).pop(),
        };
        let given =
            Given { election: self, settings, store, files, hints, decisions, controls, levels, members, edition };
        guards::fit_together(&given).map(|()| given)
    }

    /// Reads the files, drafts their election and counts it.
    #[doc(hidden)]
    pub fn plan(&self, purpose: Purpose, digests: Digests) -> Result<Planned, Error> {
        self.given()?.plan(purpose, digests)
    }

    /// What each column of the files holds, of up to so many `bytes`.
    #[doc(hidden)]
    pub fn view(&self, bytes: u64) -> Result<View, Error> {
        let given = self.given()?;
        let (settings, options) = (given.settings, given.options());
        let look = InspectOptions { bytes, progress: options.progress, ..given.look() };
        let profile = &given.profile(settings.choices != DraftChoices::default())?;
        let options = Options { progress: None, ..options };
        Ok(view(&Request { profile, ..Request::new(&given.files, &look, &settings.choices, &options) })?)
    }

    /// The first rows of the files with votes, but for those that an election's folder has already.
    #[doc(hidden)]
    pub fn first_rows(&self) -> Vec<FirstRows> {
        let Some(given) = self.given().ok().filter(|given| !given.has_results()) else { return Vec::new() };
        let files: Vec<InputPath> = given.files.iter().filter(|path| !path.join(TOML).exists()).cloned().collect();
        [&files, &given.hints.second_round].into_iter().flat_map(|round| first_rows(round, &given.look())).collect()
    }

    /// The lines that name the commission in `election.toml`.
    #[doc(hidden)]
    pub fn commission_toml(&self) -> Result<String, Error> {
        self.given()?.commission()
    }

    /// The lines that name the edition of the law and the quorum in `election.toml`.
    #[doc(hidden)]
    pub fn law_toml(&self) -> Result<String, Error> {
        Ok(law_toml(self.given()?.edition, self.settings.quorum.as_deref()))
    }

    /// What is elected, and how the files are to be read.
    #[doc(hidden)]
    pub fn choices(&self) -> &DraftChoices {
        &self.settings.choices
    }

    /// Whether anything is said of the election or its files.
    #[doc(hidden)]
    pub fn is_said(&self) -> bool {
        self.given().ok().is_none_or(|given| given.is_said())
    }
}

impl Given<'_> {
    pub(crate) fn is_said(&self) -> bool {
        self.settings.choices != DraftChoices::default()
            || self.tells_columns()
            || self.settings.profile.is_some()
            || self.decisions != Decisions::default()
            || self.members.is_some()
            || !self.controls.is_empty()
            || self.settings.quorum.is_some()
            || self.levels != Levels::default()
            || self.adds_results()
    }

    /// Whether the votes are signed results, which say themselves what is elected and when.
    pub(crate) fn has_results(&self) -> bool {
        !self.levels.lower_commissions.is_empty() || self.files.iter().any(is_result)
    }

    /// Whether results are named beside one other path, which may be an election's folder.
    pub(crate) fn adds_results(&self) -> bool {
        self.files.len() > 1 && self.files.iter().filter(|path| results_in(path).is_empty()).take(2).count() == 1
    }

    /// Whether a person says what the columns are, so that no profile is looked for.
    pub(crate) fn tells_columns(&self) -> bool {
        self.settings.tells_of_files() || self.hints != Hints::default()
    }

    pub(crate) fn options(&self) -> Options<'_> {
        let progress = self.election.progress.as_deref().map(|progress| progress as &(dyn Fn(u64) + Sync));
        Options { progress, scanner: self.settings.scanner, max_bytes: self.settings.max_bytes, ..Options::default() }
    }

    fn look(&self) -> InspectOptions<'_> {
        let DraftChoices { encoding, member, sheet, .. } = &self.settings.choices;
        let (encoding, member, sheet) = (encoding.as_deref(), member.as_deref(), sheet.as_deref());
        InspectOptions { encoding, member, sheet, max_bytes: self.settings.max_bytes, ..InspectOptions::default() }
    }

    fn commission(&self) -> Result<String, Error> {
        let members = self.members.as_ref().map(Members::read).transpose()?;
        Ok(members.map(|members| members.toml(self.settings.commission_name.as_deref())).unwrap_or_default())
    }

    /// The profile that is named: in a file, or one that ships with the program. One is recognised only where nobody has told what the files mean.
    fn profile(&self, is_told: bool) -> Result<ByProfile, Error> {
        let given = match self.settings.profile.as_deref() {
            None if !is_told => return Ok(ByProfile::Recognised),
            None | Some("none") => return Ok(ByProfile::No),
            Some(given) => given,
        };
        let (file, shipped) = (self.store.at(given), Profile::shipped().find(|profile| profile.name() == given));
        if let Some(profile) = shipped.filter(|_| !file.is_file()) {
            return Ok(ByProfile::Named(profile));
        }
        let text = file.read_to_string().map_err(|error| say!("cannot read {given}: {error}"))?;
        Ok(ByProfile::Named(Profile::new(given, text)))
    }

    pub(crate) fn plan(&self, purpose: Purpose, digests: Digests) -> Result<Planned, Error> {
        if self.files.is_empty() {
            return Err(say!("the election has no votes; give it a file of ballots or totals").into());
        }
        self.planned(purpose, digests, plan).map_err(Error::without_its_draft)
    }

    /// Has a plan name the results that it follows, and returns its new count.
    pub(crate) fn following(&self, planned: &mut Planned, succession: &Succession) -> Result<Loaded, Error> {
        let request = Request::new(&self.files, &self.look(), &self.settings.choices, &self.options());
        Ok(planned.plan.follow_results(succession.replaces.as_deref(), &succession.earlier, &request)?)
    }

    /// Adds what is said to the election in a folder, and counts it.
    pub(crate) fn continued(&self, folder: &InputPath) -> Result<Planned, Error> {
        self.planned(Purpose::Result, Digests::Wanted, |request| continued(folder, request))
    }

    fn planned(
        &self,
        purpose: Purpose,
        digests: Digests,
        plan: impl FnOnce(&Request) -> Result<Plan, TallyError>,
    ) -> Result<Planned, Error> {
        let Self { settings, hints, decisions, edition, .. } = self;
        let commission = &self.commission()?;
        guards::ranked_options_fit(&settings.choices)?;
        guards::uses_every_option(&settings.choices, *edition)?;
        let profile = &self
            .profile(self.tells_columns() || (settings.choices.votes_each.is_some() && purpose == Purpose::Sums))?;
        let request = Request::new(&self.files, &self.look(), &settings.choices, &self.options());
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
                plan.count = plan.count.map_err(|error| self.blamed(error));
                Ok(Planned { plan, store: self.store.clone() })
            }
            Err(TallyError::File(error)) => Err(self.blamed(*error).into()),
            Err(TallyError::Draft(error @ DraftError::NothingToCount)) if self.files.len() == 1 => {
                Err(say!("{}: {}", self.files[0].display(), error.to_message()).into())
            }
            Err(TallyError::Draft(error)) => Err(error.into()),
        }
    }
}
