//! Edits `election.toml` to add what the user supplies besides the votes: numbers of voters, facts about the
//! candidates, a runoff, drawn lots.
//!
//! The same steps apply to a new draft, whether from ballots or totals, and to a stored election. Each step inspects
//! the count, edits the text and triggers a recount.

mod annulments;
mod candidates;
mod controls;
mod corrections;
mod decisions;
pub(crate) mod lapsed;
mod late;
pub(crate) mod list_settings;
mod lists;
pub(crate) mod lower_commissions;
mod merge;
mod part;
mod repeat_election;
mod repeat_voting;
mod runoff;
pub(crate) mod text;
mod voters;
mod withdrawals;

use std::path::Path;

use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_ingest::import::{ImportError, Open, files};
use saylau_manifest::manifest::unspanned;
use saylau_sources::error::Error;
use saylau_sources::input::InputPath;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::{Code, Severity};
use saylau_tally::law::{self, ContestResult, Edition, decide_election, keep_paths};
use saylau_tally::replacement::EarlierResults;
use toml_edit::value;

use self::text::{ElectionText, section};
use crate::election_folder::TOML;
use crate::plan::Plan;
use crate::request::{Request, option_error};

/// An election being amended: its plan, the editable `election.toml` and the latest count.
pub(crate) struct Editor<'r> {
    plan: Plan,
    /// The parsed `election.toml`; `None` until the first edit, since most elections need none.
    text: Option<ElectionText>,
    /// The latest count. `is_stale` says whether the text has been edited since.
    loaded: Loaded,
    is_stale: bool,
    request: &'r Request<'r>,
}

impl<'r> Editor<'r> {
    /// Applies all the request's amendments to `plan`.
    pub(crate) fn amend(mut plan: Plan, request: &'r Request<'r>) -> Result<Plan, ImportError> {
        // A draft that cannot be counted yet is still written.
        if plan.count.is_err() && !request.has_amendments() {
            plan.toml.extend(commission_section(request).filter(|_| !plan.is_stored));
            return Ok(plan);
        }
        // The folder's corrections table may already contain these corrections.
        if plan.count.is_err() && request.decisions.corrections.is_some() {
            plan.count = plan.count_corrected(request);
        }
        let loaded = plan.take_count()?;
        let mut editor = Self { plan, text: None, loaded, is_stale: false, request };
        editor.apply_confirmations()?;
        editor.apply_commission()?;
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
        editor.loaded()?;
        let Self { mut plan, text, loaded, .. } = editor;
        if let Some(text) = text {
            plan.toml = text.to_string();
        }
        plan.names_voters |= loaded.secrecy.names_voters;
        plan.count = Ok(loaded);
        Ok(plan)
    }

    /// Returns `election.toml` for editing, and marks the count as stale.
    fn text_mut(&mut self) -> Result<&mut ElectionText, ImportError> {
        self.is_stale = true;
        let text = self.text.take().map_or_else(|| ElectionText::parse(&self.plan.toml), Ok)?;
        Ok(self.text.insert(text))
    }

    /// Returns the current count, recomputed first if the text has been edited.
    pub(crate) fn loaded(&mut self) -> Result<&Loaded, Error> {
        if std::mem::take(&mut self.is_stale)
            && let Some(toml) = self.countable_text()
        {
            self.loaded = self.plan.count_with(&toml, self.request)?;
        }
        Ok(&self.loaded)
    }

    /// Returns the edited text in a form that can be counted, with a placeholder for a missing date. Returns `None` if
    /// the text is unedited or lacks another setting that a count needs.
    fn countable_text(&self) -> Option<String> {
        let (open, text) = (&self.plan.open, self.text.as_ref()?.to_string());
        let placeholder = open.contains(&Open::Date).then(|| format!("date = {}\n", self.loaded.election.date));
        open.iter().all(|open| matches!(open, Open::Date | Open::Rule)).then(|| placeholder.unwrap_or_default() + &text)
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

    /// Writes the ballot options of each constituency of `contest` explicitly into the text.
    fn write_options(&mut self, contest: &Contest) -> Result<(), ImportError> {
        let has_gaps = has_gaps(&self.loaded);
        self.text_mut()?.replace_options(contest, has_gaps);
        Ok(())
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
        files::free(&mut names.chain([TOML.to_owned()]).collect(), None, path)
    }

    /// Appends the values of `--confirm` to `confirmed`, unless they are there already.
    fn apply_confirmations(&mut self) -> Result<(), ImportError> {
        let confirmed = &self.request.reading.confirmed;
        if confirmed.is_empty() {
            return Ok(());
        }
        let mut text = ElectionText::parse(&self.plan.toml)?;
        if text.confirm(confirmed.iter().map(String::as_str)) {
            (self.text, self.is_stale) = (Some(text), true);
        }
        Ok(())
    }

    /// Replaces the commission with that of the request, unless they are equal.
    fn apply_commission(&mut self) -> Result<(), ImportError> {
        let Some(new) = commission_section(self.request) else { return Ok(()) };
        let commission = |toml: &str| toml.parse::<toml::Table>().ok()?.remove("commission");
        if commission(&self.plan.toml) != commission(&new) {
            let text = self.text_mut()?;
            text.root().remove("commission");
            text.append(&new)?;
        }
        Ok(())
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
            self.text_mut()?.contest(&question.id).insert("amends_constitution", value(amends));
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
        let mut text = ElectionText::parse(&self.toml)?;
        match replaces {
            Some(record) => text.root().insert("replaces", value(record)),
            None => text.root().remove("replaces"),
        };
        text.root().remove("earlier");
        text.append(&saylau_manifest::earlier_results_to_toml(earlier))?;
        self.toml = text.to_string();
        Ok(self.count_with(&self.toml, request)?)
    }
}

/// Returns `true` if a protocol has an empty cell that blocks certification. Amending must not lift that block.
pub(crate) fn has_gaps(loaded: &Loaded) -> bool {
    loaded.findings.iter().any(|finding| finding.code == Code::CellEmpty && finding.severity == Severity::Blocking)
}

/// Returns the table `[commission]` for `--commission`.
fn commission_section(request: &Request) -> Option<String> {
    let commission = request.commission.clone()?;
    Some(section(|manifest| manifest.commission = Some(unspanned(commission))))
}

pub(crate) fn is_same_file(left: &InputPath, right: &InputPath) -> bool {
    let canonical = |path: &InputPath| path.canonicalize().unwrap_or_else(|_| path.clone());
    canonical(left) == canonical(right)
}

/// Returns the only item of `items`, or `None` if there are none or several.
fn single<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}
