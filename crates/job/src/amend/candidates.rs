//! Applies the `--candidates` table: withdrawals, the registration order and length of party lists, and party
//! affiliations.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{Answer, ImportError};
use saylau_manifest::manifest::{PartyFormat, unspanned};
use saylau_sources::alike::fold;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Role};
use saylau_tally::rules::CustomRule;
use saylau_tally::text::Id;

use super::Editor;
use super::format::plain;
use crate::contests::{all_papers, is_second_round, option_name};
use crate::names::{area_key, can_be_id, quoted_names};
use crate::options::request::{ask, missing_date_error};
use crate::side_tables::SideTable;
use crate::side_tables::candidates::{Candidate, CandidateIndex};
use crate::side_tables::facts::{Facts, Withdrawal};

impl Editor<'_> {
    /// Applies the candidates table to all first-round contests. Returns the candidates who withdrew
    /// before the runoff.
    pub(super) fn apply_candidates(&mut self) -> Result<Vec<Candidate>, ImportError> {
        let Some(path) = &self.request.details.candidates else { return Ok(Vec::new()) };
        let contests = self.contests_where(|contest| !is_second_round(contest))?;
        let mut listed = SideTable::read(path, self.request)?.candidates(self.request)?;
        for candidate in &mut listed {
            if candidate.facts.withdrew_on.is_some() && self.request.day != self.request.choices.date {
                return Err(missing_date_error());
            }
            candidate.facts.classify_withdrawal(self.loaded.election.date);
        }
        let file = path.display().to_string();
        self.check_listed_constituencies(&listed, &contests, &file)?;
        let index = CandidateIndex::new(&listed);
        for before in &contests {
            reject_individual_candidates(before, &listed, &file)?;
            let mut contest = before.clone();
            for paper in &mut contest.constituencies {
                self.apply_facts(paper, &index);
            }
            if contest != *before {
                self.write_options(&contest)?;
            }
        }
        let withdrawn =
            listed.into_iter().filter(|candidate| candidate.facts.withdrawal == Some(Withdrawal::BeforeRunoff));
        Ok(withdrawn.collect())
    }

    /// Asks about constituencies that have candidates but no ballots. For totals, the count already reports each
    /// missing candidate.
    fn check_listed_constituencies(
        &self,
        listed: &[Candidate],
        contests: &[Contest],
        file: &str,
    ) -> Result<(), ImportError> {
        let counted: BTreeSet<_> = all_papers(contests).map(|paper| area_key(paper.id.as_str())).collect();
        let (found, missing): (BTreeSet<_>, BTreeSet<_>) = listed
            .iter()
            .filter_map(|candidate| candidate.constituency.as_deref())
            .partition(|name| counted.contains(&area_key(name)));
        let reading = &self.request.reading;
        let is_whole = reading.filters.is_empty() && reading.contest.is_none() && !self.request.details.is_runoff;
        if !self.plan.has_ballots() || !is_whole || found.is_empty() || missing.is_empty() {
            return Ok(());
        }
        let text = msg!("candidates-without-ballots", names = quoted_names(missing));
        self.request.require_confirmation(
            Check::FigureMissing.code(),
            Check::FigureMissing,
            file,
            text,
            msg!("hint-add-ballots"),
        )
    }

    fn apply_facts(&mut self, paper: &mut Constituency, index: &CandidateIndex) {
        let by_name = index.in_constituency(paper.id.as_str());
        for option in &mut paper.options {
            let Some(candidate) = by_name(option_name(option)) else { continue };
            let Facts { withdrawal, registered, length, .. } = candidate.facts;
            if withdrawal == Some(Withdrawal::BeforeVote) {
                option.role = Role::Withdrawn;
            }
            (option.registered, option.candidates) = (registered.or(option.registered), length.or(option.candidates));
            if let Some(party) =
                candidate.party.as_ref().filter(|party| option.party.is_none() && **party != candidate.name)
            {
                option.party = self.party_id(party);
            }
        }
    }

    /// Returns the ID of the party called `name`, adding the party if there is none.
    fn party_id(&mut self, name: &str) -> Option<Id> {
        let parties = &mut self.format().party;
        let is_called =
            |party: &PartyFormat| party.name.as_ref().map_or(party.id.get_ref() == name, |own| *own == plain(name));
        let index = parties.iter().position(is_called).unwrap_or_else(|| {
            let id = if can_be_id(name) { name.to_owned() } else { format!("party-{}", parties.len() + 1) };
            parties.push(PartyFormat { id: unspanned(id), name: Some(plain(name)), color: None });
            parties.len() - 1
        });
        Id::new(parties[index].id.get_ref().as_str()).ok()
    }
}

/// Returns an error if list seats would go to individual candidates. They are recognised by the table assigning each
/// name to just one of several constituencies.
fn reject_individual_candidates(contest: &Contest, listed: &[Candidate], file: &str) -> Result<(), ImportError> {
    let is_for_lists =
        matches!(contest.kind, ContestKind::MajilisList | ContestKind::Custom(CustomRule::PartyList { .. }));
    let ([paper], true) = (&contest.constituencies[..], is_for_lists) else { return Ok(()) };
    let mut by_name: BTreeMap<String, BTreeSet<Option<&str>>> = BTreeMap::new();
    for candidate in listed {
        by_name.entry(fold(&candidate.name)).or_default().insert(candidate.constituency.as_deref());
    }
    let constituency = |option: &BallotOption| {
        let listed_in = by_name.get(&fold(option_name(option)))?;
        if listed_in.len() == 1 { listed_in.first().copied().flatten() } else { None }
    };
    let constituencies: BTreeSet<&str> = paper.options.iter().filter_map(constituency).collect();
    if constituencies.len() < 2 {
        return Ok(());
    }
    let question = msg!("ask-constituencies-or-lists", constituencies = quoted_names(constituencies));
    let answers = [msg!("hint-use-constituency-kind"), msg!("hint-remove-constituencies")];
    Err(ask(Check::ListsOrPeople, file, question, answers.map(Answer::advice)))
}
