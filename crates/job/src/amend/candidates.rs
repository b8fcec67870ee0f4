//! Applies the `--candidates` table: withdrawals, the registration order and length of party lists, and party
//! affiliations.

use crate::names::{area_key, can_be_id, quoted_names};
use crate::request::{ask, lacks_day};
use crate::side_tables::SideTable;
use crate::side_tables::candidates::{Candidate, CandidateIndex};
use crate::side_tables::facts::{Facts, Withdrawal};
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, ImportError, Question};
use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_sources::alike::fold;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Role};
use saylau_tally::rules::CustomRule;
use saylau_tally::text::{Id, Language};
use toml_edit::{Table, value};

use super::text::tables;
use super::{Editor, is_second};

impl Editor<'_> {
    /// Applies the candidates table to all first-round contests. Returns the candidates who withdrew
    /// before the runoff.
    pub(super) fn enter_candidates(&mut self) -> Result<Vec<Candidate>, ImportError> {
        let Some(path) = &self.request.hints.candidates else { return Ok(Vec::new()) };
        let mut contests = self.contests()?;
        contests.retain(|contest| !is_second(contest));
        let mut listed = SideTable::read(path, self.request)?.candidates(self.request)?;
        for one in &mut listed {
            if one.facts.withdrew_on.is_some() && self.request.day != self.request.choices.date {
                return Err(lacks_day());
            }
            one.facts.date_withdrawal(self.loaded.election.date);
        }
        self.check_listed_constituencies(&listed, &contests, path.display().to_string())?;
        let index = CandidateIndex::new(&listed);
        for before in &contests {
            ensure_lists(before, &listed, &path.display().to_string())?;
            let mut contest = before.clone();
            for paper in &mut contest.constituencies {
                self.enter_facts(paper, &index)?;
            }
            if contest != *before {
                self.list_papers(&contest)?;
            }
        }
        let left = listed.into_iter().filter(|one| one.facts.withdrawal == Some(Withdrawal::BeforeTheRunoff));
        Ok(left.collect())
    }

    /// Asks about constituencies that have candidates and no ballots. Totals report each missing candidate themselves.
    fn check_listed_constituencies(
        &self,
        listed: &[Candidate],
        contests: &[Contest],
        file: String,
    ) -> Result<(), ImportError> {
        let counted: BTreeSet<String> = contests
            .iter()
            .flat_map(|contest| &contest.constituencies)
            .map(|paper| area_key(paper.id.as_str()))
            .collect();
        let (found, missing): (BTreeSet<&str>, BTreeSet<&str>) = listed
            .iter()
            .filter_map(|one| one.constituency.as_deref())
            .partition(|name| counted.contains(&area_key(name)));
        let reading = &self.request.reading;
        let is_whole = reading.filters.is_empty() && reading.contest.is_none() && !self.request.hints.is_runoff;
        if !self.plan.are_ballots() || !is_whole || found.is_empty() || missing.is_empty() {
            return Ok(());
        }
        let text = msg!("candidates-without-ballots", names = quoted_names(missing));
        let advice = Answer::advice(msg!("hint-add-ballots"));
        self.request.doubt(Check::FigureMissing.code(), Question::new(Check::FigureMissing, file, text, [advice]))
    }

    fn enter_facts(&mut self, paper: &mut Constituency, index: &CandidateIndex) -> Result<(), ImportError> {
        let by_name = index.in_constituency(paper.id.as_str());
        for option in &mut paper.options {
            let Some(one) = by_name(name(option)) else { continue };
            let Facts { withdrawal, registered, length, .. } = one.facts;
            if withdrawal == Some(Withdrawal::BeforeTheVote) {
                option.role = Role::Withdrawn;
            }
            (option.registered, option.candidates) = (registered.or(option.registered), length.or(option.candidates));
            if let Some(party) = one.party.as_ref().filter(|party| option.party.is_none() && **party != one.name) {
                option.party = self.party(party)?;
            }
        }
        Ok(())
    }

    /// The id of the party called `name`. Adds a `[[party]]` table if there is none yet.
    fn party(&mut self, name: &str) -> Result<Option<Id>, ImportError> {
        let parties = tables(self.text_mut()?.root(), "party");
        let known = parties
            .iter()
            .find(|party| party.get("name").or(party.get("id")).and_then(|own| own.as_str()) == Some(name));
        let known = known.and_then(|party| Some(party.get("id")?.as_str()?.to_owned()));
        let id = known.unwrap_or_else(|| {
            let id = if can_be_id(name) { name.to_owned() } else { format!("party-{}", parties.len() + 1) };
            parties.push(Table::from_iter([("id", value(&id)), ("name", value(name))]));
            id
        });
        Ok(Id::new(id).ok())
    }
}

/// Fails if people would share the seats of lists: the ballot paper puts each of them in one of several constituencies.
fn ensure_lists(contest: &Contest, listed: &[Candidate], file: &str) -> Result<(), ImportError> {
    let is_for_lists =
        matches!(contest.kind, ContestKind::MajilisList | ContestKind::Custom(CustomRule::PartyList { .. }));
    let ([paper], true) = (&contest.constituencies[..], is_for_lists) else { return Ok(()) };
    let mut by_name: BTreeMap<String, BTreeSet<Option<&str>>> = BTreeMap::new();
    for one in listed {
        by_name.entry(fold(&one.name)).or_default().insert(one.constituency.as_deref());
    }
    let home = |option: &BallotOption| {
        let homes = by_name.get(&fold(name(option)))?;
        homes.first().copied().flatten().filter(|_| homes.len() == 1)
    };
    let homes: BTreeSet<&str> = paper.options.iter().filter_map(home).collect();
    if homes.len() < 2 {
        return Ok(());
    }
    let question = msg!("ask-constituencies-or-lists", constituencies = quoted_names(homes));
    let answers = [msg!("hint-use-constituency-kind"), msg!("hint-remove-constituencies")];
    Err(ask(Check::ListsOrPeople, file.to_owned(), question, answers.map(Answer::advice)))
}

pub(super) fn name(option: &BallotOption) -> &str {
    option.name.get(Language::English)
}
