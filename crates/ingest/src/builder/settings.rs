//! Converts the typed settings of an [`Import`] to the importer's request and to keys of `election.toml`.

use std::collections::BTreeMap;

use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::{
    ContestFormat, ControlFigures, ElectionFormat, OneOrMany, RuleFormat, Spanned, unspanned,
};
use saylau_tally::{ContestKind, CustomRule, Kind, Rule, ThresholdIn};

use super::Import;
use crate::dictionary::names::key;
use crate::import::{Candidate, DraftChoices};

fn unsupported() -> Message {
    msg!("kind-needs-manifest")
}

impl Import {
    pub(super) fn choices(&self) -> Result<DraftChoices, Message> {
        let kind = match &self.kind {
            ContestKind::President => Kind::President,
            ContestKind::MajilisList => Kind::MajilisList,
            ContestKind::MajilisConstituency => Kind::MajilisConstituency,
            ContestKind::Senate => Kind::Senate,
            ContestKind::Akim => Kind::Akim,
            ContestKind::Recall => Kind::Recall,
            ContestKind::Referendum { announced_regions: None, .. } => Kind::Referendum,
            ContestKind::Referendum { .. } | ContestKind::Maslikhat { .. } => return Err(unsupported()),
            ContestKind::Custom(_) => Kind::Custom,
        };
        let mut choices =
            DraftChoices { kind, date: Some(self.date), title: self.title.clone(), ..self.choices.clone() };
        let DraftChoices { rule, seats, threshold, base, method, .. } = &mut choices;
        match self.kind {
            ContestKind::Custom(CustomRule::Plurality { seats: own }) => {
                (*rule, *seats) = (Some(Rule::Plurality), Some(own));
            }
            ContestKind::Custom(CustomRule::PartyList { seats: own, bar, base: of, method: by }) => {
                (*rule, *seats, *threshold, *base, *method) =
                    (Some(Rule::PartyList), Some(own), bar, Some(of), Some(by.into()));
            }
            ContestKind::Custom(CustomRule::Majority { bar, base: of, .. }) => {
                (*rule, *threshold, *base) = (Some(Rule::Majority), Some(bar), Some(of));
            }
            ContestKind::Custom(CustomRule::Question { bar, base: of, .. }) => {
                (*rule, *threshold, *base) = (Some(Rule::Question), Some(bar), Some(of));
            }
            _ => {}
        }
        Ok(choices)
    }

    /// Returns the lines of all ballot papers. If constituencies have their own, each begins with the shared names.
    pub(super) fn paper(&self) -> Vec<Candidate> {
        let has_local = self.papers.keys().any(Option::is_some);
        let shared = if has_local { self.papers.get(&None) } else { None };
        let mut lines = Vec::new();
        for (constituency, names) in self.papers.iter().filter(|(place, _)| place.is_some() == has_local) {
            let line = |name: &String| Candidate {
                name: name.clone(),
                constituency: constituency.clone(),
                ..Candidate::default()
            };
            lines.extend(shared.into_iter().flatten().chain(names).map(line));
        }
        lines
    }

    /// Returns the custom rule with its list settings, or `None` if the law decides.
    pub(super) fn rule(&self) -> Result<Option<RuleFormat>, Message> {
        let settings = &self.list_settings;
        let thresholds: BTreeMap<_, _> = settings
            .list_thresholds()
            .map(|(list, threshold)| (list.to_owned(), unspanned(threshold.into())))
            .collect();
        let ContestKind::Custom(rule) = &self.kind else {
            if settings.is_national() || !thresholds.is_empty() {
                return Err(msg!("threshold-set-by-law"));
            }
            return Ok(None);
        };
        Ok(Some(RuleFormat {
            threshold_in: settings.is_national().then(|| unspanned(ThresholdIn::Nation)),
            list_threshold: (!thresholds.is_empty()).then(|| unspanned(thresholds)),
            ..RuleFormat::from_unranked(rule).ok_or_else(unsupported)?
        }))
    }

    /// Adds the settings that the importer does not take.
    pub(super) fn amend(&self, format: &mut ElectionFormat) -> Result<(), Message> {
        for contest in format.contest.iter_mut().map(Spanned::get_mut) {
            self.amend_contest(contest)?;
            if self.expected_ballots.is_some() && contest.follows.is_none() {
                format.expect.push(unspanned(ControlFigures {
                    contest: OneOrMany(vec![contest.id.clone()]),
                    ballots: self.expected_ballots,
                    ..ControlFigures::default()
                }));
            }
        }
        Ok(())
    }

    fn amend_contest(&self, contest: &mut ContestFormat) -> Result<(), Message> {
        let is_runoff = contest.follows.is_some();
        if let ContestKind::Referendum { amends_constitution, .. } = self.kind {
            contest.amends_constitution = amends_constitution.map(unspanned);
        }
        for name in self.list_settings.other_names() {
            let options = contest.option.iter().chain(contest.constituency.iter().flat_map(|one| &one.option));
            let id = options.map(|option| option.id.get_ref().as_str()).find(|id| key(id) == key(name));
            // A runoff need not have a row for other lists.
            let id = id.or((!is_runoff).then_some(name)).map(str::to_owned);
            contest.others.extend(id.map(unspanned));
        }
        contest.entitled = self.voters.map(unspanned).or(contest.entitled.take());
        let is_present = |name: &&String| contest.constituency.iter().any(|one| key(one.id.get_ref()) == key(name));
        let mut named = self.local_voters.keys().chain(self.seats.keys());
        if let Some(name) = named.find(|name| !is_runoff && !is_present(name)) {
            return Err(msg!("constituency-not-in-files", name));
        }
        for constituency in &mut contest.constituency {
            let id = constituency.id.get_ref();
            let find = |all: &BTreeMap<String, u64>| {
                all.iter().find_map(|(name, figure)| (key(name) == key(id)).then_some(*figure))
            };
            constituency.entitled = find(&self.local_voters).or(constituency.entitled);
            constituency.seats = find(&self.seats).or(constituency.seats);
            if constituency.seats.is_none() && !self.seats.is_empty() {
                return Err(msg!("constituency-seats-missing", id));
            }
        }
        Ok(())
    }
}
