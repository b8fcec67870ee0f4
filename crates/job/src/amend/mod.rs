//! Changes `election.toml` to add what the user supplies besides the votes: numbers of voters, facts about the
//! candidates, a runoff, drawn lots.
//!
//! The same steps apply to a new draft and to a stored election. Each inspects the count and changes the typed
//! election, which is counted again when a later step needs that.

mod annulments;
mod candidates;
mod controls;
mod corrections;
pub(crate) mod decisions;
pub(crate) mod format;
pub(crate) mod lapsed;
mod late;
pub(crate) mod list_settings;
mod lists;
pub(crate) mod lower_commissions;
mod merge;
mod part;
mod previous;
mod remove;
mod repeat_election;
mod repeat_voting;
mod runoff;
mod voters;
mod withdrawals;

use std::path::Path;

use saylau_i18n::message::{Message, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::{ImportError, paths};
use saylau_manifest::manifest::{ContestFormat, ElectionFormat, unspanned};
use saylau_sources::error::Error;
use saylau_sources::input::InputPath;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::{Code, Severity};
use saylau_tally::law::{self, ContestResult, Edition, decide_election, keep_paths};
use saylau_tally::replacement::EarlierResults;
use saylau_tally::text::Id;

use self::format::{ElectionEdits, extend_unique};
use crate::election_folder::TOML;
use crate::options::request::{Request, option_error};
use crate::plan::Plan;

/// An election being amended: its plan, the editable `election.toml` and the latest count.
pub(crate) struct Editor<'r> {
    plan: Plan,
    /// The latest count. `is_stale` says whether the election may have changed since.
    loaded: Loaded,
    is_stale: bool,
    /// Whether to count again even if the text is unchanged, as after a change of the corrections.
    needs_count: bool,
    request: &'r Request<'r>,
}

impl<'r> Editor<'r> {
    /// Applies all the request's amendments to `plan`.
    pub(crate) fn amend(mut plan: Plan, request: &'r Request<'r>) -> Result<Plan, ImportError> {
        // A draft that cannot be counted yet is still written.
        if plan.count.is_err() && !request.has_amendments() {
            if !plan.is_stored() {
                plan.draft.format.commission = request.commission.clone().map(unspanned);
                plan.write_text()?;
            }
            return Ok(plan);
        }
        // The folder's corrections table may already contain these corrections.
        if plan.count.is_err() && request.decisions.corrections.is_some() {
            plan.count = plan.count_corrected(request);
        }
        let loaded = plan.take_count()?;
        let mut editor = Self { plan, loaded, is_stale: false, needs_count: false, request };
        extend_unique(&mut editor.format().confirmed, request.reading.confirmed.iter().cloned());
        if let Some(commission) = &request.commission {
            editor.format().commission = Some(unspanned(commission.clone()));
        }
        editor.apply_removals()?;
        editor.apply_results()?;
        editor.apply_late_files()?;
        editor.apply_amends_constitution()?;
        let withdrawn = editor.apply_candidates()?;
        editor.apply_others(false)?;
        editor.apply_thresholds()?;
        editor.apply_standalone_runoff()?;
        editor.apply_later_runoff()?;
        editor.apply_others(true)?;
        editor.apply_part()?;
        editor.apply_lists()?;
        editor.apply_completes()?;
        editor.apply_corrections()?;
        editor.apply_voters()?;
        editor.apply_annulments()?;
        editor.apply_repeat_voting()?;
        editor.apply_withdrawals(&withdrawn)?;
        editor.apply_controls()?;
        editor.remove_lapsed_decisions()?;
        editor.apply_acceptances()?;
        editor.apply_decisions()?;
        editor.add_unopposed_runoffs()?;
        editor.apply_previous()?;
        editor.loaded()?;
        let Self { mut plan, loaded, .. } = editor;
        plan.names_voters |= loaded.secrecy.names_voters;
        plan.count = Ok(loaded);
        Ok(plan)
    }

    /// Returns the election for a change.
    fn format(&mut self) -> &mut ElectionFormat {
        self.is_stale = true;
        &mut self.plan.draft.format
    }

    /// Returns a contest for a change.
    fn contest_mut(&mut self, id: &Id) -> Result<&mut ContestFormat, Error> {
        self.format().contest_mut(id)
    }

    /// Returns a contest as `election.toml` has it.
    fn stated(&mut self, id: &Id) -> Result<&ContestFormat, Error> {
        Ok(self.plan.draft.format.contest_mut(id)?)
    }

    /// Returns the current count, recomputed first if the election has changed.
    pub(crate) fn loaded(&mut self) -> Result<&Loaded, Error> {
        if self.is_stale && (self.plan.write_text()? || self.needs_count) {
            self.needs_count = true;
            self.loaded = self.plan.recount(self.request)?;
        }
        (self.is_stale, self.needs_count) = (false, false);
        Ok(&self.loaded)
    }

    fn contests(&mut self) -> Result<Vec<Contest>, Error> {
        Ok(self.loaded()?.election.contests.to_vec())
    }

    fn contests_where(&mut self, predicate: impl Fn(&Contest) -> bool) -> Result<Vec<Contest>, Error> {
        Ok(self.loaded()?.election.contests.iter().filter(|contest| predicate(contest)).cloned().collect())
    }

    fn has_finding(&self, code: Code) -> bool {
        self.loaded.findings.iter().any(|finding| finding.code == code)
    }

    /// Returns the applicable edition of the law, or the earliest one if the election predates them all.
    fn edition(&self) -> &'static Edition {
        let election = &self.loaded.election;
        let edition = Edition::select(self.request.edition.or(election.named_edition()), Some(election.date));
        edition.unwrap_or(&Edition::all()[0])
    }

    /// Applies the electoral law to the current count and returns the result of each contest.
    fn decide(&mut self) -> Result<Result<Vec<ContestResult>, law::Error>, Error> {
        let edition = self.edition();
        let Loaded { election, counts, rankings, decisions, .. } = self.loaded()?;
        let Ok(mut sums) = counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>() else {
            return Ok(Ok(Vec::new()));
        };
        let kept = keep_paths(election, &mut sums, rankings, decisions);
        Ok(kept.and_then(|()| decide_election(election, &sums, decisions, edition)))
    }

    /// Writes the ballot options of each constituency of `contest` explicitly. A missing figure then counts as no votes,
    /// unless the protocols already have gaps that block certification.
    fn write_options(&mut self, contest: &Contest) -> Result<(), Error> {
        self.contest_mut(&contest.id)?.write_options(contest);
        if !has_gaps(&self.loaded) {
            self.format().count_missing_as_zero(&contest.id, false);
        }
        Ok(())
    }

    /// Makes the result repeat an assumption.
    fn assume(&mut self, assumption: &Message) {
        self.is_stale = true;
        self.plan.draft.assume(assumption);
    }

    /// Adds a file to those that go into the election folder, and returns its name there.
    fn add_file(&mut self, path: &InputPath) -> String {
        if let Some((_, name)) = self.plan.files.iter().find(|(other, _)| is_same_file(other, path)) {
            return name.clone();
        }
        let name = self.unused_file_name(path);
        self.plan.files.push((path.clone(), name.clone()));
        name
    }

    /// Returns a name based on `path` that no file in the election folder has.
    fn unused_file_name(&self, path: &Path) -> String {
        let names = self.plan.files.iter().map(|(_, name)| name.to_lowercase());
        paths::free(&mut names.chain([TOML.to_owned()]).collect(), None, path)
    }

    /// Applies `--amends-constitution` to the referendum questions.
    fn apply_amends_constitution(&mut self) -> Result<(), ImportError> {
        let Some(amends) = self.request.details.amends_constitution else {
            if self.has_finding(Code::RegionsNotListed) {
                self.plan.note(msg!("hint-not-amending"));
            }
            return Ok(());
        };
        let questions = self.contests_where(|contest| matches!(contest.kind, ContestKind::Referendum { .. }))?;
        if questions.is_empty() {
            return Err(option_error("--amends-constitution", msg!("amendment-needs-referendum")));
        }
        for question in questions {
            self.contest_mut(&question.id)?.amends_constitution = Some(unspanned(amends));
        }
        Ok(())
    }
}

impl Plan {
    /// Records the digest of the record that this result `replaces`, if any, and the `earlier` results. Returns the new
    /// count.
    pub(crate) fn link_to_earlier(
        &mut self,
        replaces: Option<&str>,
        earlier: &EarlierResults,
        request: &Request,
    ) -> Result<Loaded, ImportError> {
        let format = &mut self.draft.format;
        (format.replaces, format.earlier) =
            (replaces.map(|record| unspanned(record.to_owned())), Some(earlier.clone()));
        self.write_text()?;
        Ok(self.recount(request)?)
    }
}

/// Returns `true` if a protocol has an empty cell that blocks certification. Amending must not lift that block.
pub(crate) fn has_gaps(loaded: &Loaded) -> bool {
    loaded.findings.iter().any(|finding| finding.code == Code::CellEmpty && finding.severity == Severity::Blocking)
}

fn canonical(path: &InputPath) -> InputPath {
    path.canonicalize().unwrap_or_else(|_| path.clone())
}

pub(crate) fn is_same_file(left: &InputPath, right: &InputPath) -> bool {
    canonical(left) == canonical(right)
}
