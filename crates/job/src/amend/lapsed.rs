//! Removes the lots, rulings, acceptances and runoffs that a correction has made obsolete, and adds a notice about each
//! to the result.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::ImportError;
use saylau_manifest::manifest::{AcceptanceFormat, ElectionFormat};
use saylau_sources::error::Error;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, Election};
use saylau_tally::finding::Finding;
use saylau_tally::law::{self, keep_paths, standing_decisions};
use saylau_tally::outcome::{DecisionKind, RecordedDecision};
use saylau_tally::text::Id;
use toml::Spanned;

use super::Editor;
use super::format::{ElectionEdits, is};
use crate::contests::{is_divided, is_second_round};
use crate::options::request::Request;
use crate::plan::Plan;

/// Returns the `[[notice]]` table that replaces a decision whose question no longer arises.
pub fn lapse_warning(decision: &RecordedDecision, election: &Election) -> String {
    format!(
        "\n[[notice]]\ntext = {}\n",
        saylau_ingest::import::name(&lapse_notice(decision, election)).get_ref().to_toml()
    )
}

fn lapse_notice(decision: &RecordedDecision, election: &Election) -> Message {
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
    match paper.filter(|paper| paper.id != Id::nation()) {
        Some(paper) => msg!("constituency-prefix", constituency = paper.id, ended),
        None => ended,
    }
}

impl Editor<'_> {
    /// Replaces obsolete decisions with notices. If no figures have changed, a decision that answers no question is a
    /// mistake, so it is left in place to be reported as an error.
    pub(super) fn remove_lapsed_decisions(&mut self) -> Result<(), ImportError> {
        let is_corrected = self.request.decisions.changes_figures()
            || self.plan.adds_votes
            || (self.plan.is_stored() && self.request.paths.len() > 1);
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
        let lapsed: Vec<_> = lapsed.map(|(index, decision)| (index, lapse_notice(decision, election))).collect();
        for (removed, (index, warning)) in lapsed.iter().enumerate() {
            self.format().decision.remove(index - removed);
            self.format().add_notice(warning);
        }
        Ok(())
    }

    /// Takes each constituency out of a stored runoff that its first round no longer calls there, and adds a notice. The
    /// files stay in the folder.
    fn remove_lapsed_runoffs(&mut self) -> Result<(), ImportError> {
        let is_stored = self.plan.is_stored() && self.request.details.second_round.is_empty();
        if !is_stored || !self.loaded()?.election.contests.iter().any(is_second_round) {
            return Ok(());
        }
        while let Err(law::Error::SecondRoundNotCalled { contest, constituency, .. }) = self.decide()? {
            let (before, Some(runoff)) =
                (self.plan.draft.format.clone(), self.loaded.election.contest(&contest).cloned())
            else {
                break;
            };
            let (format, mut notice) = (self.format(), msg!("runoff-obsolete"));
            let mut is_removed = true;
            if is_divided(&runoff) {
                is_removed = remove_constituency(format, &runoff, &constituency)?;
            } else {
                format.remove_contest(&contest);
            }
            if constituency != Id::nation() {
                notice = msg!("constituency-prefix", constituency, ended = notice);
            }
            format.add_notice(&notice);
            // Otherwise the law reports the runoff that is not due.
            if !is_removed || self.count_corrected().is_err() {
                *self.format() = before;
                break;
            }
        }
        Ok(())
    }

    /// Recounts after figures have changed, without the acceptances of the findings that are gone.
    pub(super) fn count_corrected(&mut self) -> Result<(), Error> {
        let Err(error) = self.loaded() else { return Ok(()) };
        if self.loaded.acceptances.is_empty() {
            return Err(error);
        }
        self.loaded = self.plan.count_corrected(self.request)?;
        (self.is_stale, self.needs_count) = (false, false);
        Ok(())
    }
}

/// Takes one of several constituencies out of a runoff. Returns `false` if no column of a source names it.
fn remove_constituency(format: &mut ElectionFormat, runoff: &Contest, place: &Id) -> Result<bool, Error> {
    let contest = format.contest_mut(&runoff.id)?;
    contest.list_constituencies(runoff);
    contest.constituency.retain(|own| !is(&own.id, place));
    let is_there = |own: Option<&Spanned<String>>| own.is_some_and(|own| is(own, place));
    format.decision.retain(|own| !(is(&own.contest, &runoff.id) && is_there(own.constituency.as_ref())));
    Ok(format.sources(&runoff.id).into_iter().all(|source| {
        source.skip_totals();
        let column = source.keys().constituency.clone();
        column.is_some_and(|column| source.skip_rows(column.into_inner(), [place.to_string()].into_iter().collect()))
    }))
}

impl Plan {
    /// Recounts after replacing the acceptances of findings that are gone with notices.
    pub(super) fn count_corrected(&mut self, request: &Request) -> Result<Loaded, Error> {
        let accepted = std::mem::take(&mut self.draft.format.acceptance);
        self.write_text()?;
        let findings = self.recount(request).map(|loaded| loaded.findings);
        for acceptance in accepted {
            let matches = |stated: &Option<Spanned<String>>, id: &Option<Id>| {
                stated.as_ref().is_none_or(|stated| id.as_ref().is_some_and(|id| is(stated, id)))
            };
            let AcceptanceFormat { code, contest, station, .. } = &acceptance;
            let covers = |finding: &Finding| {
                *code.get_ref() == finding.code
                    && matches(contest, &finding.contest)
                    && matches(station, &finding.station)
            };
            if findings.as_ref().is_ok_and(|findings| !findings.iter().any(covers)) {
                let about =
                    [code].into_iter().chain(station).map(|key| key.get_ref().as_str()).collect::<Vec<_>>().join(", ");
                self.draft.format.add_notice(&msg!("acceptance-obsolete", about));
            } else {
                self.draft.format.acceptance.push(acceptance);
            }
        }
        self.write_text()?;
        self.recount(request)
    }
}
