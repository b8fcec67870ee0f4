//! What a person says of an election beyond its votes, written into its `election.toml`: the voters, facts about the candidates, a runoff, a lot.
//!
//! It is the same whether the election was drafted just now, from ballots or from totals, or has lain in its folder for weeks. Each step looks at the
//! count, edits the text, and has the engine count again.

mod candidates;
mod decisions;
mod impossible;
mod joined;
pub(crate) mod roll;
mod runoff;
mod text;
mod voters;

use jiff::civil::date;
use saylau_ingest::Loaded;
use saylau_sheets::error::Error;
use saylau_sheets::input::InputPath;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, ContestKind, Round};
use saylau_tally::finding::{Code, Severity};
use saylau_tally::law::{self, ContestResult, Edition, decide_election, keep_paths};
use saylau_tally::message::{Message, say};
use toml_edit::value;

pub use self::decisions::Decisions;
pub(crate) use self::joined::one_vote;
use self::text::ElectionText;
pub(crate) use self::voters::whole_number;
use crate::draft::{Assumed, Open, place};
use crate::ledger::Ledger;
use crate::plan::{Plan, Request};
use crate::{DraftError, TallyError};

/// An election while it is amended.
pub(crate) struct Election<'r> {
    plan: Plan,
    /// Absent until the first edit: most elections have none.
    text: Option<ElectionText>,
    /// The last count, and whether the text was changed after it.
    loaded: Loaded,
    is_stale: bool,
    ledger: Ledger,
    request: &'r Request<'r>,
}

/// The error about an option that cannot be obeyed.
pub(crate) fn refused(option: &str, why: Message) -> DraftError {
    DraftError::Unclear { file: format!("`{option}`"), question: why, readings: Message::default() }
}

impl<'r> Election<'r> {
    pub(crate) fn of(mut plan: Plan, request: &'r Request<'r>) -> Result<Self, Error> {
        let loaded = plan.take_count()?;
        Ok(Self { plan, text: None, loaded, is_stale: false, ledger: Ledger::default(), request })
    }

    /// A plan with all that the request says. `runoff` adds a second round that is read apart from the first.
    pub(crate) fn amended(
        plan: Plan,
        request: &'r Request<'r>,
        runoff: impl FnOnce(&mut Self) -> Result<(), TallyError>,
    ) -> Result<Plan, TallyError> {
        // A draft is written although it cannot be counted yet.
        if plan.count.is_err() && !request.hints.amend() && *request.decisions == Decisions::default() {
            return Ok(plan);
        }
        let mut election = Self::of(plan, request)?;
        election.enter_commission()?;
        election.enter_amendment()?;
        let left = election.enter_candidates()?;
        election.enter_lone_runoff()?;
        runoff(&mut election)?;
        election.enter_corrections()?;
        election.enter_voters()?;
        election.enter_withdrawals(&left)?;
        election.enter_acceptances()?;
        election.decide_what_is_open()?;
        election.refuse_the_impossible()?;
        election.finished()
    }

    /// The plan with the edited text and its count.
    pub(crate) fn finished(mut self) -> Result<Plan, TallyError> {
        let ledger = std::mem::take(&mut self.ledger);
        ledger.settled(&self.request.paths[0].display().to_string(), self.request.is_strict)?;
        if !ledger.toml().is_empty() {
            self.edit()?.append(&ledger.toml())?;
        }
        self.plan.reading.add_loose_ends(&ledger);
        self.loaded()?;
        if let Some(text) = self.text {
            self.plan.draft.toml = text.to_string();
        }
        Ok(Plan { count: Ok(self.loaded), ..self.plan })
    }

    /// Has the result repeat an assumption.
    pub(crate) fn assume(&mut self, why: Message) -> Result<(), DraftError> {
        let assumed = Assumed::from(why);
        if !self.plan.draft.assumed.contains(&assumed) {
            self.edit()?.append(&format!("\n{}", assumed.toml()))?;
            self.plan.draft.assumed.push(assumed);
        }
        Ok(())
    }

    pub(crate) fn warn(&mut self, warning: Message) {
        self.ledger.warn(warning);
    }

    /// The text, to be changed.
    fn edit(&mut self) -> Result<&mut ElectionText, DraftError> {
        self.is_stale = true;
        let text = self.text.take().map_or_else(|| ElectionText::parse(&self.plan.draft.toml), Ok)?;
        Ok(self.text.insert(text))
    }

    /// The count by the text as it is now.
    fn loaded(&mut self) -> Result<&Loaded, Error> {
        if std::mem::take(&mut self.is_stale)
            && let Some(toml) = self.countable()
        {
            let (files, options) = (self.plan.inputs(&self.request.store), &self.request.options);
            self.loaded = match &self.plan.groups {
                Some(groups) => groups.load(&toml, &files, options)?,
                None => self.request.digests.load(&toml, &files, options)?,
            };
        }
        Ok(&self.loaded)
    }

    /// The text with a stand-in for a day that nobody has said; nothing where it leaves open what a count needs.
    fn countable(&self) -> Option<String> {
        let (open, text) = (&self.plan.draft.open, self.text.as_ref()?.to_string());
        let stand_in = open.contains(&Open::Date).then(|| format!("date = {}\n", date(2000, 1, 1)));
        open.iter().all(|open| matches!(open, Open::Date | Open::Rule)).then(|| stand_in.unwrap_or_default() + &text)
    }

    fn contests(&mut self) -> Result<Vec<Contest>, Error> {
        Ok(self.loaded()?.election.contests.clone())
    }

    /// What the law makes of the count.
    fn decided(&mut self) -> Result<Result<Vec<ContestResult>, law::Error>, Error> {
        let named = self.request.edition;
        let Loaded { election, counts, rankings, decisions, .. } = self.loaded()?;
        let edition = named.or_else(|| Edition::on(election.date)).or(Edition::all().first());
        let (Some(edition), Ok(mut sums)) =
            (edition, counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>())
        else {
            return Ok(Ok(Vec::new()));
        };
        let kept = keep_paths(election, &mut sums, rankings, decisions);
        Ok(kept.and_then(|()| decide_election(election, &sums, decisions, edition)))
    }

    /// Writes the ballot papers of a contest out.
    fn list_papers(&mut self, contest: &Contest) -> Result<(), DraftError> {
        let has_gaps = has_gaps(&self.loaded);
        let text = self.edit()?;
        text.list_papers(contest);
        if !has_gaps {
            text.count_lacking_as_zero(&contest.id);
        }
        Ok(())
    }

    /// Takes a file into the election's folder, and gives its name there.
    fn take_file(&mut self, path: &InputPath) -> String {
        if let Some((_, name)) =
            self.plan.draft.files.iter().find(|(other, _)| is_one_file(&path.store().at(other), path))
        {
            return name.clone();
        }
        let names = self.plan.inputs(&self.request.store).into_iter().map(|(_, name)| name.to_lowercase());
        let name = place::free(&mut names.chain(["election.toml".to_owned()]).collect(), None, path);
        self.plan.draft.files.push((path.to_path_buf(), name.clone()));
        name
    }

    /// Gives an election in a folder its commission, in the place of any that it has. A draft has it from the start.
    fn enter_commission(&mut self) -> Result<(), DraftError> {
        let commission = self.request.commission;
        if self.plan.is_stored && !self.plan.draft.toml.contains(commission) {
            let text = self.edit()?;
            text.root().remove("commission");
            text.append(commission)?;
        }
        Ok(())
    }

    /// Enters whether the questions amend the Constitution.
    fn enter_amendment(&mut self) -> Result<(), TallyError> {
        let Some(amends) = self.request.hints.amends_constitution else { return Ok(()) };
        let mut questions = self.contests()?;
        questions.retain(|contest| matches!(contest.kind, ContestKind::Referendum { .. }));
        if questions.is_empty() {
            return Err(refused("--amends-constitution", say!("only a referendum can amend the Constitution")).into());
        }
        for question in questions {
            self.edit()?.contest(&question.id).insert("amends_constitution", value(amends));
        }
        Ok(())
    }
}

/// Whether a protocol has an empty cell. That stops the certification, and has to go on doing so.
fn has_gaps(loaded: &Loaded) -> bool {
    loaded.findings.iter().any(|finding| finding.code == Code::CellEmpty && finding.severity == Severity::Blocking)
}

fn is_second(contest: &Contest) -> bool {
    contest.round != Round::First
}

fn is_one_file(one: &InputPath, other: &InputPath) -> bool {
    let full = |path: &InputPath| path.canonicalize().unwrap_or_else(|_| path.clone());
    full(one) == full(other)
}
