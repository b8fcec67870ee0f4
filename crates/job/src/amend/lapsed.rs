//! Removes the lots, rulings, acceptances and runoffs that a correction has made obsolete, and adds a notice about each
//! to the result.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::ImportError;
use saylau_sources::error::Error;
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::finding::Finding;
use saylau_tally::law::{self, ContestResult, keep_paths, standing_decisions};
use saylau_tally::outcome::{DecisionKind, Outcome, RecordedDecision};
use saylau_tally::text::Id;
use toml_edit::{Item, Table, Value};

use super::Editor;
use super::text::{ElectionText, get_str, items, name, push_unique};
use crate::contests::is_second_round;
use crate::plan::Plan;
use crate::request::Request;

/// Returns the `[[notice]]` table that replaces a decision whose question no longer arises.
pub fn lapse_warning(decision: &RecordedDecision, election: &Election) -> String {
    let contest = election.contest(&decision.contest);
    let paper = contest.and_then(|contest| contest.constituency(&decision.constituency));
    let names = |ids: &[Id]| {
        Message::in_each_language(|language| {
            let name =
                |id| paper.and_then(|paper| paper.option(id)).map_or(id.as_str(), |option| option.name.get(language));
            ids.iter().map(name).collect::<Vec<_>>().join(", ")
        })
    };
    let (among, chosen) = (names(&decision.among), names(&decision.chosen));
    let ended = match (decision.by, decision.date) {
        (DecisionKind::Lot, None) => msg!("lot-obsolete", among, chosen),
        (DecisionKind::Ruling, None) => msg!("ruling-obsolete", chosen),
        (DecisionKind::Lot, Some(day)) => msg!("dated-lot-obsolete", day, among, chosen),
        (DecisionKind::Ruling, Some(day)) => msg!("dated-ruling-obsolete", day, chosen),
    };
    let text = match paper.filter(|paper| paper.id != Id::nation()) {
        Some(paper) => msg!("constituency-prefix", constituency = paper.id, ended),
        None => ended,
    };
    notice(&text)
}

fn notice(text: &Message) -> String {
    format!("\n[[notice]]\ntext = {}\n", name(|language| text.get(language).to_owned()))
}

impl Editor<'_> {
    /// Replaces obsolete decisions with notices. If no figures have changed, a decision that answers no question is a
    /// mistake, so it is left in place to be reported as an error.
    pub(super) fn remove_lapsed_decisions(&mut self) -> Result<(), ImportError> {
        let is_corrected = self.request.decisions.changes_figures()
            || self.plan.adds_votes
            || (self.plan.is_stored && self.request.paths.len() > 1);
        if !is_corrected {
            return Ok(());
        }
        self.remove_lapsed_runoffs()?;
        let edition = self.edition();
        let Loaded { election, counts, rankings, decisions, .. } = self.loaded()?;
        let Ok(mut sums) = counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>() else { return Ok(()) };
        if keep_paths(election, &mut sums, rankings, decisions).is_err() {
            return Ok(());
        }
        let standing = standing_decisions(election, &sums, decisions, edition);
        let lapsed = decisions.iter().enumerate().filter(|(_, decision)| !standing.contains(decision));
        let lapsed: Vec<_> = lapsed.map(|(index, decision)| (index, lapse_warning(decision, election))).collect();
        for (removed, (index, warning)) in lapsed.iter().enumerate() {
            self.text_mut()?.tables("decision").remove(index - removed);
            self.text_mut()?.append(warning)?;
        }
        Ok(())
    }

    /// Replaces each stored runoff that its first round no longer calls anywhere with a notice. Its files stay in the
    /// folder.
    fn remove_lapsed_runoffs(&mut self) -> Result<(), ImportError> {
        let is_stored = self.plan.is_stored && self.request.details.second_round.is_empty();
        if !is_stored || !self.loaded()?.election.contests.iter().any(is_second_round) {
            return Ok(());
        }
        while let Err(law::Error::SecondRoundNotCalled { contest, .. }) = self.decide()? {
            let mut text = ElectionText::parse(&self.text_mut()?.to_string())?;
            let Some(runoff) = self.loaded()?.election.contest(&contest).cloned() else { break };
            let files: Vec<_> =
                text.sources(&contest).flat_map(|source| items(source.get("files").and_then(Item::as_value))).collect();
            text.tables("contest").retain(|table| get_str(table, "id") != Some(contest.as_str()));
            for key in ["source", "decision", "acceptance", "annulment", "expect"] {
                text.tables(key).retain(|table| get_str(table, "contest") != Some(contest.as_str()));
            }
            for file in files.iter().filter_map(Value::as_str) {
                push_unique(text.root(), "ignore", file);
            }
            text.append(&notice(&msg!("runoff-obsolete")))?;
            let before = self.text.replace(text);
            self.is_stale = true;
            let is_called = |result: &ContestResult| {
                let mut outcomes =
                    result.determinations.iter().filter(|own| runoff.constituency(&own.constituency).is_some());
                Some(&result.contest) == runoff.first_round()
                    && outcomes.any(|own| matches!(own.outcome, Outcome::Runoff { .. }))
            };
            // Otherwise the law reports the runoff that is not due.
            if self.decide().map_or(true, |results| results.is_ok_and(|results| results.iter().any(is_called))) {
                (self.text, self.is_stale) = (before, true);
                break;
            }
        }
        Ok(())
    }

    /// Recounts after corrections have been added.
    pub(super) fn count_corrected(&mut self) -> Result<(), Error> {
        let Err(error) = self.loaded() else { return Ok(()) };
        let Some(text) = self.text.take().filter(|_| !self.loaded.acceptances.is_empty()) else { return Err(error) };
        self.plan.toml = text.to_string();
        self.loaded = self.plan.count_corrected(self.request)?;
        Ok(())
    }
}

impl Plan {
    /// Recounts after removing the acceptances of findings that the corrections have resolved.
    pub(super) fn count_corrected(&mut self, request: &Request) -> Result<Loaded, Error> {
        if let Some(toml) = self.without_resolved_acceptances(request) {
            self.toml = toml;
        }
        self.count_with(&self.toml, request)
    }

    fn without_resolved_acceptances(&self, request: &Request) -> Option<String> {
        let mut text = ElectionText::parse(&self.toml).ok()?;
        let accepted = std::mem::take(text.tables("acceptance"));
        let findings = self.count_with(&text.to_string(), request).ok()?.findings;
        let mut notices = String::new();
        for acceptance in accepted {
            if findings.iter().any(|finding| covers(&acceptance, finding)) {
                text.tables("acceptance").push(acceptance);
            } else {
                let about = ["code", "station"].into_iter().filter_map(|key| get_str(&acceptance, key));
                notices += &notice(&msg!("acceptance-obsolete", about = about.collect::<Vec<_>>().join(", ")));
            }
        }
        text.append(&notices).ok().map(|()| text.to_string())
    }
}

fn covers(acceptance: &Table, finding: &Finding) -> bool {
    let matches =
        |key, id: Option<&Id>| get_str(acceptance, key).is_none_or(|stated| Some(stated) == id.map(Id::as_str));
    get_str(acceptance, "code") == Some(&finding.code)
        && matches("contest", finding.contest.as_ref())
        && matches("station", finding.station.as_ref())
}
