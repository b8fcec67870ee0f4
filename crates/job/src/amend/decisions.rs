//! Records the commission's decisions: lots drawn, rulings given and findings accepted.

use saylau_i18n::message::{Message, msg};
use saylau_i18n::shell::shell_word;
use saylau_ingest::import::ImportError;
use saylau_manifest::manifest::{AcceptanceFormat, date, unspanned};
use saylau_tally::election::Election;
use saylau_tally::law::{self, ContestResult, open_questions};
use saylau_tally::outcome::{DecisionKind, RecordedDecision};
use saylau_tally::text::{Id, Text};

use super::Editor;
use super::format::plain;
use crate::contests::{all_papers, is_second_round, option_name};
use crate::names::{names_match, quoted_names, visible};
use crate::options::request::{Decisions, Purpose, option_error};

/// One `--lot` or `--ruling`.
#[derive(Clone, Copy)]
struct Answer<'a> {
    by: DecisionKind,
    chosen: &'a str,
}

impl Answer<'_> {
    fn error(self, reason: Message) -> ImportError {
        let option = if self.by == DecisionKind::Lot { "--lot" } else { "--ruling" };
        option_error(&format!("{option} {}", shell_word(self.chosen)), reason)
    }

    /// Finds the ID in `among`, of a ballot option or an interpretation of the law, that this answer names. An exact
    /// match is preferred to a similar spelling.
    fn find_in<'i>(self, among: &'i [Id], election: &Election) -> Option<&'i Id> {
        let is_exact = |id: &&Id| id.as_str() == self.chosen || choice_name(id, election) == self.chosen;
        let is_alike = |id: &&Id| names_match(choice_name(id, election), self.chosen);
        among.iter().find(is_exact).or_else(|| among.iter().find(is_alike))
    }
}

/// Returns the display name of a ballot option, or the ID itself for an interpretation of the law, which has no name.
fn choice_name<'e>(id: &'e Id, election: &'e Election) -> &'e str {
    let option = all_papers(&election.contests).find_map(|paper| paper.option(id));
    option.map_or(id.as_str(), option_name)
}

/// The `--lot` and `--ruling` options that have not been applied yet.
pub(crate) struct Answers<'a> {
    open: Vec<Answer<'a>>,
    decisions: &'a Decisions,
    /// The decisions that the election had before.
    stored: Vec<RecordedDecision>,
}

impl<'a> Answers<'a> {
    pub(crate) fn new(decisions: &'a Decisions, stored: Vec<RecordedDecision>) -> Self {
        let lots = decisions.lots.iter().map(|chosen| Answer { by: DecisionKind::Lot, chosen });
        let rulings = decisions.rulings.iter().map(|chosen| Answer { by: DecisionKind::Ruling, chosen });
        Self { open: lots.chain(rulings).collect(), decisions, stored }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    /// Removes the first answer and the others to the same question, and returns their decision. Returns `None` if the
    /// election has that decision already.
    pub(crate) fn next_decision(
        &mut self,
        results: &[ContestResult],
        election: &Election,
    ) -> Result<Option<RecordedDecision>, ImportError> {
        let Self { open: answers, decisions, stored } = self;
        let Some(&answer) = answers.first() else { return Ok(None) };
        let open = open_questions(results).find(|(.., question)| answer.find_in(&question.among, election).is_some());
        let Some((contest, constituency, question)) = open else {
            // When a command is repeated, its decisions are already stored in the folder.
            let is_chosen = |id: &Id| answer.find_in(std::slice::from_ref(id), election).is_some();
            let chosen =
                stored.iter_mut().map(|decision| &mut decision.chosen).find(|chosen| chosen.iter().any(is_chosen));
            chosen.ok_or_else(|| unmatched_answer_error(answer, results, election))?.retain(|id| !is_chosen(id));
            answers.remove(0);
            return Ok(None);
        };
        let mut chosen: Vec<Id> = Vec::new();
        answers.retain(|other| {
            let id = other.find_in(&question.among, election).filter(|id| !chosen.contains(id));
            let id = if other.by == answer.by && (chosen.len() as u64) < question.choose { id } else { None };
            chosen.extend(id.cloned());
            id.is_none()
        });
        if (chosen.len() as u64) < question.choose {
            let tied = quoted_names(question.among.iter().map(|id| choice_name(id, election)));
            return Err(answer.error(msg!("lot-count-mismatch", count = question.choose, tied)));
        }
        let (contest, constituency, among) = (contest.clone(), constituency.clone(), question.among.clone());
        let (author, date) = (decisions.author.as_deref().map(Text::same), decisions.day);
        let (question, by) = (question.kind, answer.by);
        Ok(Some(RecordedDecision { contest, constituency, question, among, chosen, by, author, date }))
    }
}

impl Editor<'_> {
    /// Applies each `--lot` and `--ruling` to the open question that it answers. If that leads to a runoff, completes
    /// the runoff's ballot paper too.
    pub(super) fn apply_decisions(&mut self) -> Result<(), ImportError> {
        let has_runoff = self.loaded()?.election.contests.iter().any(is_second_round);
        let mut answers = Answers::new(self.request.decisions, self.loaded.decisions.clone());
        while has_runoff || !answers.is_empty() {
            let results = match self.decide()? {
                Ok(results) => results,
                Err(law::Error::PairDiffers { contest, constituency, expected, found }) => {
                    self.complete_runoff_pair(&contest, &constituency, &expected, &found)?;
                    continue;
                }
                // The caller that determines the outcome reports this error later.
                Err(_) => break,
            };
            if answers.is_empty() {
                break;
            }
            if let Some(decision) = answers.next_decision(&results, &self.loaded()?.election)? {
                self.record(decision);
            }
        }
        Ok(())
    }

    fn record(&mut self, decision: RecordedDecision) {
        self.format().decision.push((&decision).into());
        // No figure has changed, so a recount is needed only for an election that is saved: its record holds the digest
        // of the text.
        if self.request.purpose == Purpose::Outcome {
            self.loaded.decisions.push(decision);
            self.is_stale = false;
        }
    }

    pub(super) fn apply_acceptances(&mut self) -> Result<(), ImportError> {
        let Decisions { accepted, reason, author, day, .. } = self.request.decisions;
        for code in accepted {
            let loaded = self.loaded()?;
            if loaded.acceptances.iter().any(|known| known.code == *code && known.station.is_none()) {
                continue;
            }
            if loaded.findings.iter().all(|finding| finding.code != *code) {
                return Err(option_error(&format!("--accept {}", shell_word(code)), msg!("accept-matches-nothing")));
            }
            self.format().acceptance.push(AcceptanceFormat {
                code: unspanned(code.clone()),
                contest: None,
                station: None,
                author: author.as_deref().map(plain),
                date: day.map(date),
                reason: plain(reason.as_deref().unwrap_or_default()),
            });
        }
        Ok(())
    }
}

/// Returns the error for a `--lot` or `--ruling` that answers no open question.
fn unmatched_answer_error(answer: Answer, results: &[ContestResult], election: &Election) -> ImportError {
    answer.error(match open_questions(results).next() {
        Some((.., question)) => {
            let tied: Vec<String> = question.among.iter().map(|id| visible(choice_name(id, election))).collect();
            msg!("lot-names-nobody", names = tied.join("; "))
        }
        None => msg!("decision-unused"),
    })
}
