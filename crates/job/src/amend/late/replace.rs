//! Turns the new protocol of a counted station into corrections.

use std::collections::BTreeMap;

use saylau_ingest::import::Draft;
use saylau_manifest::manifest::{ElectionFormat, SourceFormat};
use saylau_tally::count::Account;
use saylau_tally::text::Id;

use super::Addition;
use super::papers::MappedContest;
use super::stations::Replaced;
use crate::amend::Editor;
use crate::contests::is_divided;
use crate::options::request::{Decisions, Request};
use crate::plan::Plan;

impl Editor<'_> {
    /// Returns a row of the corrections table for each figure that differs in the `replaced` stations.
    pub(super) fn corrections_for(&self, mapped: &MappedContest, replaced: &[Replaced]) -> Vec<[String; 9]> {
        let Decisions { day, author, reason, .. } = self.request.decisions;
        let mut rows = Vec::new();
        for (old, new) in replaced {
            let paper = mapped.target.constituency(&old.constituency);
            let Some((paper, (_, ids))) = paper.zip(mapped.papers.get(&new.constituency)) else { continue };
            let new_votes: BTreeMap<&Id, u64> = ids.iter().zip(new.count.votes.iter().copied()).collect();
            let votes = paper.options.iter().enumerate().map(|(index, option)| {
                let (old, new) = (old.count.votes.get(index), new_votes.get(&option.id));
                (option.id.as_str(), Some(old.copied().unwrap_or(0)), Some(new.copied().unwrap_or(0)))
            });
            let accounts = Account::ALL.into_iter().filter_map(|account| {
                match (account, old.count.account(account), new.count.account(account)) {
                    // The voters may come from the register, and 0 invalid ballots may be assumed.
                    (Account::OnList, _, None) | (Account::Invalid, None, Some(0)) => None,
                    (_, old, new) => Some((account.name(), old, new)),
                }
            });
            for (figure, before, after) in votes.chain(accounts).filter(|(_, before, after)| before != after) {
                rows.push([
                    day.map_or_default(|day| day.to_string()),
                    author.clone().unwrap_or_default(),
                    reason.clone().unwrap_or_default(),
                    mapped.target.id.to_string(),
                    old.station.to_string(),
                    figure.to_owned(),
                    before.map_or_default(|figure| figure.to_string()),
                    after.map_or_default(|figure| figure.to_string()),
                    if is_divided(&mapped.target) { old.constituency.to_string() } else { String::new() },
                ]);
            }
        }
        rows
    }
}

impl Addition {
    /// Returns the files with `sources` as a recount, which supplies their rankings.
    pub(super) fn as_recount(&self, mut sources: Vec<SourceFormat>, request: &Request) -> Plan {
        for source in &mut sources {
            *source.keys().purpose = saylau_manifest::Purpose::Recount;
        }
        let format = ElectionFormat { source: sources, reading: Vec::new(), ..self.plan.draft.format.clone() };
        let (draft, count) = (Draft { format, open: Vec::new() }, Ok(self.loaded.clone()));
        Plan::new(draft, self.plan.files.clone(), count, request)
    }
}
