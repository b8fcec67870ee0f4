//! Ends the lots, rulings and acceptances whose ground a correction has removed. The result tells of each.

use crate::plan::Plan;
use crate::request::Request;
use saylau_i18n::message::{Message, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::ImportError;
use saylau_sources::error::Error;
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election as Model;
use saylau_tally::finding::Finding;
use saylau_tally::law::{keep_paths, standing_decisions};
use saylau_tally::outcome::{DecisionKind, RecordedDecision};
use saylau_tally::text::Id;
use toml_edit::Table;

use super::Editor;
use super::text::{ElectionText, name, tables, text_of};

/// The `[[notice]]` of `election.toml` that takes the place of a decision whose question is no longer asked.
pub fn lapse_warning(decision: &RecordedDecision, election: &Model) -> String {
    let contest = election.contest(&decision.contest);
    let paper = contest.and_then(|contest| contest.constituency(&decision.constituency));
    let names = |ids: &[Id]| {
        Message::in_each_language(|language| {
            let name = |id| paper.and_then(|paper| paper.option(id)).map_or(id.as_str(), |one| one.name.get(language));
            ids.iter().map(name).collect::<Vec<_>>().join(", ")
        })
    };
    let (among, chosen) = (names(&decision.among), names(&decision.chosen));
    let ended = match (decision.by, decision.date) {
        (DecisionKind::Lot, None) => {
            msg!("lot-obsolete", among, chosen)
        }
        (DecisionKind::Ruling, None) => {
            msg!("ruling-obsolete", chosen)
        }
        (DecisionKind::Lot, Some(day)) => msg!("dated-lot-obsolete", day, among, chosen),
        (DecisionKind::Ruling, Some(day)) => {
            msg!("dated-ruling-obsolete", day, chosen)
        }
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
    /// Without corrections or new results, a decision that answers nothing is a mistake, and stays to be refused.
    pub(super) fn end_lapsed_decisions(&mut self) -> Result<(), ImportError> {
        let is_corrected = self.request.decisions.changes_figures()
            || self.plan.adds_votes
            || (self.plan.is_stored && self.request.paths.len() > 1);
        let Some(edition) = self.edition().filter(|_| is_corrected) else {
            return Ok(());
        };
        let Loaded { election, counts, rankings, decisions, .. } = self.loaded()?;
        let sums = counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>().ok();
        let sums =
            sums.and_then(|mut sums| keep_paths(election, &mut sums, rankings, decisions).is_ok().then_some(sums));
        let Some(sums) = sums else { return Ok(()) };
        let standing = standing_decisions(election, &sums, decisions, edition);
        let lapsed = decisions.iter().enumerate().filter(|(_, decision)| !standing.contains(decision));
        let lapsed: Vec<_> = lapsed.map(|(at, decision)| (at, lapse_warning(decision, election))).collect();
        for (removed, (at, warning)) in lapsed.iter().enumerate() {
            tables(self.text_mut()?.root(), "decision").remove(at - removed);
            self.text_mut()?.append(warning)?;
        }
        Ok(())
    }

    /// Counts again after corrections were entered.
    pub(super) fn count_corrected(&mut self) -> Result<(), Error> {
        let Err(error) = self.loaded() else { return Ok(()) };
        let Some(text) = self.text.take().filter(|_| !self.loaded.acceptances.is_empty()) else { return Err(error) };
        self.plan.toml = text.to_string();
        self.loaded = self.plan.count_corrected(self.request)?;
        Ok(())
    }
}

impl Plan {
    /// Counts without the acceptances of findings that the corrections have mended.
    pub(super) fn count_corrected(&mut self, request: &Request) -> Result<Loaded, Error> {
        if let Some(toml) = self.without_mended(request) {
            self.toml = toml;
        }
        self.count_by(&self.toml, request)
    }

    fn without_mended(&self, request: &Request) -> Option<String> {
        let mut text = ElectionText::parse(&self.toml).ok()?;
        let accepted = std::mem::take(tables(text.root(), "acceptance"));
        let findings = self.count_by(&text.to_string(), request).ok()?.findings;
        let mut notices = String::new();
        for acceptance in accepted {
            if findings.iter().any(|finding| covers(&acceptance, finding)) {
                tables(text.root(), "acceptance").push(acceptance);
            } else {
                let about = ["code", "station"].into_iter().filter_map(|key| text_of(&acceptance, key));
                let about = about.collect::<Vec<_>>().join(", ");
                let warning = msg!("acceptance-obsolete", about);
                notices += &notice(&warning);
            }
        }
        text.append(&notices).ok().map(|()| text.to_string())
    }
}

fn covers(acceptance: &Table, finding: &Finding) -> bool {
    let fits = |key, id: Option<&Id>| text_of(acceptance, key).is_none_or(|own| Some(own) == id.map(Id::as_str));
    text_of(acceptance, "code") == Some(&finding.code)
        && fits("contest", finding.contest.as_ref())
        && fits("station", finding.station.as_ref())
}
