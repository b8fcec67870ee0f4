//! Edits `election.toml` to add what the user supplies besides the votes: numbers of voters, facts about the
//! candidates, a runoff, drawn lots.
//!
//! This works alike for a fresh draft, from ballots or from totals, and for an election stored in a folder. Each step
//! inspects the count, edits the text, and has the engine recount.

mod annulments;
mod candidates;
mod completes;
mod controls;
mod corrections;
mod decisions;
mod joined;
pub(crate) mod lapsed;
mod late;
pub(crate) mod list_settings;
mod lists;
pub(crate) mod lower_commissions;
mod part;
mod repeat_voting;
mod runoff;
pub(crate) mod text;
mod voters;
mod withdrawals;

use std::path::Path;

use saylau_i18n::message::{Message, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::{ImportError, Open, files};
use saylau_manifest::manifest::unspanned;
use saylau_sources::error::Error;
use saylau_sources::input::InputPath;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, ContestKind, Round};
use saylau_tally::finding::{Code, Severity};
use saylau_tally::law::{self, ContestResult, Edition, decide_election, keep_paths};
use saylau_tally::replacement::Earlier;
use toml_edit::value;

use self::text::{ElectionText, section};
use crate::election_folder::TOML;
use crate::plan::Plan;
use crate::request::{Request, refused};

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
        // The folder's own table may have the corrections already.
        if plan.count.is_err() && request.decisions.corrections.is_some() {
            plan.count = plan.count_corrected(request);
        }
        let loaded = plan.take_count()?;
        let mut editor = Self { plan, text: None, loaded, is_stale: false, request };
        editor.enter_confirmations()?;
        editor.enter_commission()?;
        editor.enter_results()?;
        editor.enter_late_files()?;
        editor.enter_amendment()?;
        let left = editor.enter_candidates()?;
        editor.enter_others(false)?;
        editor.enter_thresholds()?;
        editor.enter_lone_runoff()?;
        editor.enter_later_runoff()?;
        editor.enter_others(true)?;
        editor.enter_part()?;
        editor.enter_lists()?;
        editor.enter_completed()?;
        editor.enter_corrections()?;
        editor.enter_voters()?;
        editor.enter_annulments()?;
        editor.enter_repeat_voting()?;
        editor.enter_withdrawals(&left)?;
        editor.enter_controls()?;
        editor.end_lapsed_decisions()?;
        editor.enter_acceptances()?;
        editor.enter_decisions()?;
        editor.enter_unopposed_runoffs()?;
        editor.loaded()?;
        let Self { mut plan, text, loaded, .. } = editor;
        if let Some(text) = text {
            plan.toml = text.to_string();
        }
        plan.names_voters |= loaded.secrecy.names_voters;
        plan.count = Ok(loaded);
        Ok(plan)
    }

    /// Records an assumption in `election.toml`, so that the result states it.
    fn assume(&mut self, why: &Message) -> Result<(), ImportError> {
        self.text_mut()?.add_assumption(why)
    }

    /// The `election.toml` for editing. Marks the count as stale.
    fn text_mut(&mut self) -> Result<&mut ElectionText, ImportError> {
        self.is_stale = true;
        let text = self.text.take().map_or_else(|| ElectionText::parse(&self.plan.toml), Ok)?;
        Ok(self.text.insert(text))
    }

    /// The current count, recomputed first if the text has been edited.
    pub(crate) fn loaded(&mut self) -> Result<&Loaded, Error> {
        if std::mem::take(&mut self.is_stale)
            && let Some(toml) = self.countable_text()
        {
            self.loaded = self.plan.count_by(&toml, self.request)?;
        }
        Ok(&self.loaded)
    }

    /// The edited TOML in a countable form, with a placeholder for a missing date. `None` if it is unedited or lacks
    /// something else that a count needs.
    fn countable_text(&self) -> Option<String> {
        let (open, text) = (&self.plan.open, self.text.as_ref()?.to_string());
        let stand_in = open.contains(&Open::Date).then(|| format!("date = {}\n", self.loaded.election.date));
        open.iter().all(|open| matches!(open, Open::Date | Open::Rule)).then(|| stand_in.unwrap_or_default() + &text)
    }

    fn contests(&mut self) -> Result<Vec<Contest>, Error> {
        Ok(self.loaded()?.election.contests.to_vec())
    }

    fn edition(&self) -> Option<&'static Edition> {
        self.request
            .edition
            .or(self.loaded.election.named_edition())
            .or_else(|| Edition::on(self.loaded.election.date))
            .or(Edition::all().first())
    }

    /// Applies the electoral law to the current count and returns the result of each contest.
    fn decided(&mut self) -> Result<Result<Vec<ContestResult>, law::Error>, Error> {
        let edition = self.edition();
        let Loaded { election, counts, rankings, decisions, .. } = self.loaded()?;
        let (Some(edition), Ok(mut sums)) =
            (edition, counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>())
        else {
            return Ok(Ok(Vec::new()));
        };
        let kept = keep_paths(election, &mut sums, rankings, decisions);
        Ok(kept.and_then(|()| decide_election(election, &sums, decisions, edition)))
    }

    /// Writes the ballot options of each constituency of `contest` explicitly into the text.
    fn list_papers(&mut self, contest: &Contest) -> Result<(), ImportError> {
        let has_gaps = has_gaps(&self.loaded);
        let text = self.text_mut()?;
        text.list_papers(contest);
        if !has_gaps {
            text.count_lacking_as_zero(&contest.id);
        }
        Ok(())
    }

    /// Adds a file to those that go into the election's folder, and returns its name there.
    fn add_file(&mut self, path: &InputPath) -> String {
        if let Some((_, name)) = self.plan.files.iter().find(|(other, _)| is_same_file(other, path)) {
            return name.clone();
        }
        let name = self.free_name(path);
        self.plan.files.push((path.clone(), name.clone()));
        name
    }

    /// A name like that of `path` which no file of the election's folder has.
    fn free_name(&self, path: &Path) -> String {
        let names = self.plan.files.iter().map(|(_, name)| name.to_lowercase());
        files::free(&mut names.chain([TOML.to_owned()]).collect(), None, path)
    }

    /// Appends the values of `--confirm` to `confirmed`, unless they are there already.
    fn enter_confirmations(&mut self) -> Result<(), ImportError> {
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
    fn enter_commission(&mut self) -> Result<(), ImportError> {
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
    fn enter_amendment(&mut self) -> Result<(), ImportError> {
        let Some(amends) = self.request.hints.amends_constitution else {
            if self.loaded.findings.iter().any(|finding| finding.code == Code::RegionsNotListed) {
                self.plan.note(msg!("hint-not-amending"));
            }
            return Ok(());
        };
        let mut questions = self.contests()?;
        questions.retain(|contest| matches!(contest.kind, ContestKind::Referendum { .. }));
        if questions.is_empty() {
            return Err(refused("--amends-constitution", msg!("amendment-needs-referendum")));
        }
        for question in questions {
            self.text_mut()?.contest(&question.id).insert("amends_constitution", value(amends));
        }
        Ok(())
    }
}

impl Plan {
    /// Writes the digest of the record that this result `replaces`, if any, and the `earlier` results. Counts again.
    pub(crate) fn follow_results(
        &mut self,
        replaces: Option<&str>,
        earlier: &Earlier,
        request: &Request,
    ) -> Result<Loaded, ImportError> {
        let mut text = ElectionText::parse(&self.toml)?;
        match replaces {
            Some(record) => text.root().insert("replaces", value(record)),
            None => text.root().remove("replaces"),
        };
        text.root().remove("earlier");
        text.append(&saylau_manifest::earlier_toml(earlier))?;
        self.toml = text.to_string();
        Ok(self.count_by(&self.toml, request)?)
    }
}

/// Whether a protocol has an empty cell that blocks certification. Amending must not lift that block.
pub(crate) fn has_gaps(loaded: &Loaded) -> bool {
    loaded.findings.iter().any(|finding| finding.code == Code::CellEmpty && finding.severity == Severity::Blocking)
}

/// Returns the table `[commission]` for `--commission`.
fn commission_section(request: &Request) -> Option<String> {
    let commission = request.commission.clone()?;
    Some(section(|manifest| manifest.commission = Some(unspanned(commission))))
}

fn is_second(contest: &Contest) -> bool {
    contest.round != Round::First
}

pub(crate) fn is_same_file(one: &InputPath, other: &InputPath) -> bool {
    let full = |path: &InputPath| path.canonicalize().unwrap_or_else(|_| path.clone());
    full(one) == full(other)
}
