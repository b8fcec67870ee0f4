//! Edits `election.toml` to add what the user supplies besides the votes: numbers of voters, facts about the
//! candidates, a runoff, drawn lots.
//!
//! This works alike for a fresh draft, from ballots or from totals, and for an election stored in a folder. Each step
//! inspects the count, edits the text, and has the engine recount.

pub mod below;
mod candidates;
mod controls;
mod corrections;
mod decisions;
mod impossible;
pub mod joined;
pub mod lapsed;
pub mod list_settings;
mod lists;
mod part;
pub mod plan;
mod runoff;
mod terms;
pub mod text;
pub mod voters;
mod withdrawals;

use std::path::Path;

use jiff::civil::date;
use saylau_definition::Earlier;
use saylau_ingest::Loaded;
use saylau_ingest::grouped::DraftHints;
use saylau_sheets::error::Error;
use saylau_sheets::input::InputPath;
use saylau_statement::compile::Caveats;
use saylau_statement::{Assumed, Open};
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, ContestKind, Round};
use saylau_tally::finding::{Code, Severity};
use saylau_tally::law::{self, ContestResult, Edition, decide_election, keep_paths};
use saylau_tally::message::{Message, say};
use toml_edit::value;

pub use self::plan::Plan;
use self::text::ElectionText;
use crate::ask::error::refused;
use crate::ask::{Check, DraftError, Ledger, Remark, TallyError};
use crate::request::Request;
use crate::request::decisions::Decisions;
use crate::request::levels::Levels;
use crate::source::folder;

/// An election being amended: its plan, the editable `election.toml` and the latest count.
pub struct Election<'r> {
    plan: Plan,
    /// The parsed `election.toml`; `None` until the first edit, since most elections need none.
    text: Option<ElectionText>,
    /// The latest count. `is_stale` says whether the text has been edited since.
    loaded: Loaded,
    is_stale: bool,
    pub ledger: Ledger,
    request: &'r Request<'r>,
}

impl<'r> Election<'r> {
    pub fn new(mut plan: Plan, request: &'r Request<'r>) -> Result<Self, Error> {
        let loaded = plan.take_count()?;
        Ok(Self { plan, text: None, loaded, is_stale: false, ledger: Ledger::default(), request })
    }

    /// Applies all the request's amendments to `plan`. The callback `runoff` adds a second round that is read
    /// separately from the first.
    pub fn amended(
        mut plan: Plan,
        request: &'r Request<'r>,
        runoff: impl FnOnce(&mut Self) -> Result<(), TallyError>,
    ) -> Result<Plan, TallyError> {
        // A draft that cannot be counted yet is still written.
        if plan.count.is_err()
            && request.controls.is_empty()
            && *request.levels == Levels::default()
            && !request.hints.amend()
            && *request.decisions == Decisions::default()
        {
            return Ok(plan);
        }
        // The folder's own table may have the corrections already.
        if plan.count.is_err() && request.decisions.corrections.is_some() {
            plan.count = plan.count_corrected(request);
        }
        let mut election = Self::new(plan, request)?;
        election.enter_commission()?;
        election.enter_results()?;
        election.enter_amendment()?;
        let left = election.enter_candidates()?;
        election.enter_district_seats()?;
        election.enter_others(false)?;
        election.enter_thresholds()?;
        election.enter_lone_runoff()?;
        runoff(&mut election)?;
        election.enter_others(true)?;
        election.enter_part()?;
        election.enter_lists()?;
        election.enter_corrections()?;
        election.enter_voters()?;
        election.enter_withdrawals(&left)?;
        election.enter_controls()?;
        election.end_lapsed_decisions()?;
        election.enter_acceptances()?;
        election.enter_decisions()?;
        election.enter_unopposed_runoffs()?;
        election.check_impossible_counts()?;
        election.check_one_vote_a_sitting()?;
        election.finished()
    }

    /// Ends the amending and returns the plan with the edited text and its count. Fails if a question is open.
    pub fn finished(mut self) -> Result<Plan, TallyError> {
        let ledger = std::mem::take(&mut self.ledger);
        ledger.ensure_settled()?;
        let warnings = Caveats { has_guessed_roles: None, ..ledger.caveats(None) }.toml();
        if !warnings.is_empty() {
            self.text_mut()?.append(&warnings)?;
        }
        self.plan.reading.add_loose_ends(&ledger);
        self.loaded()?;
        if let Some(text) = self.text {
            self.plan.draft.toml = text.to_string();
        }
        Ok(Plan { count: Ok(self.loaded), ..self.plan })
    }

    /// Records an assumption in `election.toml`, so that the result states it.
    pub fn assume(&mut self, why: Message) -> Result<(), DraftError> {
        let assumed = Assumed::from(why);
        if !self.plan.draft.assumed.contains(&assumed) {
            self.text_mut()?.append(&format!("\n{}", assumed.toml()))?;
            self.plan.draft.assumed.push(assumed);
        }
        Ok(())
    }

    pub fn warn(&mut self, check: Check, warning: Message) {
        self.ledger.warn(check, warning);
    }

    pub fn remark(&mut self, check: Check, remark: Remark) {
        self.ledger.remark(check, remark);
    }

    /// Keeps a file whose copies are counted, with the digest that it had when they were made.
    pub fn add_original(&mut self, path: &InputPath, sha256: &str) -> Result<(), DraftError> {
        let keys = [("file", value(self.add_file(path))), ("sha256", value(sha256))];
        text::tables(self.text_mut()?.root(), "original").push(keys.into_iter().collect());
        Ok(())
    }

    /// The `election.toml` for editing. Marks the count as stale.
    fn text_mut(&mut self) -> Result<&mut ElectionText, DraftError> {
        self.is_stale = true;
        let text = self.text.take().map_or_else(|| ElectionText::parse(&self.plan.draft.toml), Ok)?;
        Ok(self.text.insert(text))
    }

    /// The current count, recomputed first if the text has been edited.
    pub fn loaded(&mut self) -> Result<&Loaded, Error> {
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
        let (open, text) = (&self.plan.draft.open, self.text.as_ref()?.to_string());
        let stand_in = open.contains(&Open::Date).then(|| format!("date = {}\n", date(2000, 1, 1)));
        open.iter().all(|open| matches!(open, Open::Date | Open::Rule)).then(|| stand_in.unwrap_or_default() + &text)
    }

    fn contests(&mut self) -> Result<Vec<Contest>, Error> {
        Ok(self.loaded()?.election.contests.clone())
    }

    fn edition(&self) -> Option<&'static Edition> {
        self.request
            .edition
            .or(self.loaded.named_edition())
            .or_else(|| Edition::on(self.loaded.election.date))
            .or(Edition::all().first())
    }

    /// Applies the electoral law to the current count and returns the result of each contest.
    fn decided(&mut self) -> Result<Result<Vec<ContestResult>, law::Error>, Error> {
        let edition = self.edition();
        let loaded @ Loaded { election, counts, rankings, decisions, .. } = self.loaded()?;
        let (Some(edition), Ok(mut sums)) =
            (edition, counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>())
        else {
            return Ok(Ok(Vec::new()));
        };
        let kept = keep_paths(election, &mut sums, rankings, decisions);
        Ok(kept.and_then(|()| decide_election(election, &sums, decisions, &loaded.law(edition))))
    }

    /// Writes the ballot options of each constituency of `contest` explicitly into the text.
    fn list_papers(&mut self, contest: &Contest) -> Result<(), DraftError> {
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
        if let Some((_, name)) =
            self.plan.draft.files.iter().find(|(other, _)| is_same_file(&path.store().at(other), path))
        {
            return name.clone();
        }
        let name = self.free_name(path);
        self.plan.draft.files.push((path.to_path_buf(), name.clone()));
        name
    }

    /// A name like that of `path` which no file of the election's folder has.
    fn free_name(&self, path: &Path) -> String {
        let names = self.plan.inputs(&self.request.store).into_iter().map(|(_, name)| name.to_lowercase());
        folder::free(&mut names.chain(["election.toml".to_owned()]).collect(), None, path)
    }

    /// Replaces the commission of a stored election with that of the request. A fresh draft has it already.
    fn enter_commission(&mut self) -> Result<(), DraftError> {
        let commission = self.request.commission;
        if self.plan.is_stored && !self.plan.draft.toml.contains(commission) {
            let text = self.text_mut()?;
            text.root().remove("commission");
            text.append(commission)?;
        }
        Ok(())
    }

    /// Applies `--amends-constitution` to the referendum questions.
    fn enter_amendment(&mut self) -> Result<(), TallyError> {
        let Some(amends) = self.request.hints.amends_constitution else {
            if self.loaded.findings.iter().any(|finding| finding.code == Code::RegionsNotListed) {
                self.ledger.tell(say!("If the question does not amend the Constitution, the regions do not matter: add --amends-constitution no."));
            }
            return Ok(());
        };
        let mut questions = self.contests()?;
        questions.retain(|contest| matches!(contest.kind, ContestKind::Referendum { .. }));
        if questions.is_empty() {
            return Err(refused("--amends-constitution", say!("only a referendum can amend the Constitution")).into());
        }
        for question in questions {
            self.text_mut()?.contest(&question.id).insert("amends_constitution", value(amends));
        }
        Ok(())
    }
}

impl Plan {
    /// Counts its files by the text of an `election.toml`.
    fn count_by(&self, toml: &str, request: &Request) -> Result<Loaded, Error> {
        let read = DraftHints::new(self.groups.as_ref().or(self.form_groups.as_ref()), &self.coded, request.digests);
        read.load(toml, &self.inputs(&request.store), &request.options)
    }

    /// Writes the digest of the record that this result `replaces`, if any, and the `earlier` results. Counts again.
    #[doc(hidden)]
    pub fn follow_results(
        &mut self,
        replaces: Option<&str>,
        earlier: &Earlier,
        request: &Request,
    ) -> Result<Loaded, TallyError> {
        let mut text = ElectionText::parse(&self.draft.toml)?;
        match replaces {
            Some(record) => text.root().insert("replaces", value(record)),
            None => text.root().remove("replaces"),
        };
        text.root().remove("earlier");
        text.append(&earlier.to_toml())?;
        self.draft.toml = text.to_string();
        Ok(self.count_by(&self.draft.toml, request)?)
    }
}

/// Whether a protocol has an empty cell that blocks certification. Amending must not lift that block.
pub fn has_gaps(loaded: &Loaded) -> bool {
    loaded.findings.iter().any(|finding| finding.code == Code::CellEmpty && finding.severity == Severity::Blocking)
}

pub fn is_blocked(loaded: &Loaded) -> bool {
    loaded.findings.iter().any(|finding| finding.severity == Severity::Blocking)
}

fn is_second(contest: &Contest) -> bool {
    contest.round != Round::First
}

fn is_same_file(one: &InputPath, other: &InputPath) -> bool {
    let full = |path: &InputPath| path.canonicalize().unwrap_or_else(|_| path.clone());
    full(one) == full(other)
}
