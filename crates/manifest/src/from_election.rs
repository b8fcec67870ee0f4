//! Converts the parts of a counted election back into the keys of `election.toml`.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, FilledBy, Party, Round};
use saylau_tally::law::Edition;
use saylau_tally::outcome::RecordedDecision;
use saylau_tally::rules::ThresholdIn;
use saylau_tally::share::Threshold;
use saylau_tally::text::{Id, Text};
use saylau_tally::{Kind, ListSettings};

use crate::format::DecisionFormat;
use crate::manifest::{
    Assumption, ConstituencyFormat, ContestFormat, LawFormat, Name, OptionFormat, PartyFormat, RuleFormat, Spanned,
    unspanned,
};

fn key(id: &Id) -> Spanned<String> {
    unspanned(id.to_string())
}

/// Returns a translated name, or `None` if it only repeats the ID.
fn own_name(text: &Text, id: &Id) -> Option<Spanned<Name>> {
    (*text != Text::same(id.as_str())).then(|| unspanned(Name(text.clone())))
}

impl LawFormat {
    /// Creates the table for a named edition of the law and the quorum of a custom rule.
    pub fn new(edition: Option<&Edition>, quorum: Option<Threshold>) -> Self {
        Self {
            edition: edition.map(|edition| unspanned(edition.name().to_owned())),
            quorum: quorum.map(|quorum| unspanned(quorum.into())),
        }
    }
}

impl ContestFormat {
    /// Converts a contest held on `day`, without its ballot papers. The rule of ranked ballots is left out.
    pub fn from_contest(contest: &Contest, day: jiff::civil::Date) -> Self {
        let mut format = Self::new(contest.id.to_string(), Kind::Custom);
        format.kind = unspanned(match &contest.kind {
            ContestKind::President => Kind::President,
            ContestKind::MajilisList if Edition::has_kurultai(day) => Kind::KurultaiList,
            ContestKind::MajilisList => Kind::MajilisList,
            ContestKind::MajilisConstituency => Kind::MajilisConstituency,
            ContestKind::Senate => Kind::Senate,
            ContestKind::Akim => Kind::Akim,
            ContestKind::Recall => Kind::Recall,
            ContestKind::Maslikhat { level, by } => {
                format.level = level.map(unspanned);
                match by {
                    None => Kind::Maslikhat,
                    Some(FilledBy::Lists) => Kind::MaslikhatList,
                    Some(FilledBy::Constituencies) => Kind::MaslikhatConstituency,
                    Some(FilledBy::ByElection) => Kind::MaslikhatByElection,
                }
            }
            ContestKind::Referendum { amends_constitution, .. } => {
                format.amends_constitution = amends_constitution.map(unspanned);
                Kind::Referendum
            }
            ContestKind::Custom(rule) => {
                format.rule = RuleFormat::from_unranked(rule).map(unspanned);
                Kind::Custom
            }
        });
        format.title = own_name(&contest.title, &contest.id);
        format.votes_each = (contest.votes_each > 1).then(|| unspanned(contest.votes_each));
        (format.round, format.follows) =
            ((contest.round != Round::First).then(|| unspanned(2)), contest.first_round().map(key));
        format
    }

    /// Lists the constituencies of `contest` that are not listed. A nationwide contest needs none, except a maslikhat.
    pub fn list_constituencies(&mut self, contest: &Contest) {
        let is_divided =
            contest.constituency(&Id::nation()).is_none() || matches!(contest.kind, ContestKind::Maslikhat { .. });
        if self.constituencies.take().is_some() || !self.constituency.is_empty() || is_divided {
            let known: BTreeSet<String> = self.constituency.iter().map(|own| own.id.get_ref().clone()).collect();
            self.constituency.extend(
                contest.constituencies.iter().filter(|paper| !known.contains(paper.id.as_str())).map(Into::into),
            );
        }
    }

    /// Writes the ballot options of every constituency of `contest`, replacing those that are there.
    pub fn write_options(&mut self, contest: &Contest) {
        let options = |paper: &Constituency| paper.options.iter().map(Into::into).collect();
        self.list_constituencies(contest);
        for own in &mut self.constituency {
            if let Some(index) = contest.constituencies.position(own.id.get_ref()) {
                own.option = options(&contest.constituencies[index]);
            }
        }
        self.options = None;
        self.option = if self.constituency.is_empty() {
            contest.constituencies.first().map_or_default(options)
        } else {
            Vec::new()
        };
    }

    /// Returns `true` if the ballot papers were taken from the files.
    pub fn has_open_paper(&self) -> bool {
        self.options.is_some() || self.assumed.contains(&Assumption::BallotPaper)
    }

    /// Returns `true` if the constituencies were taken from the files.
    pub fn has_open_constituencies(&self) -> bool {
        self.constituencies.is_some() || self.assumed.contains(&Assumption::Constituencies)
    }

    /// States that no constituency of the country is missing.
    pub fn expect_no_more_constituencies(&mut self) {
        self.assumed.retain(|entry| *entry != Assumption::Constituencies);
    }

    /// Sets where the threshold of a custom rule applies.
    pub fn set_threshold_in(&mut self, threshold_in: ThresholdIn) {
        if let Some(rule) = &mut self.rule {
            rule.get_mut().threshold_in = Some(unspanned(threshold_in));
        }
    }

    /// Sets the threshold of one list under a custom rule.
    pub fn set_threshold(&mut self, list: &str, share: Threshold) {
        if let Some(rule) = &mut self.rule {
            rule.get_mut()
                .list_threshold
                .get_or_insert(unspanned(BTreeMap::new()))
                .get_mut()
                .insert(list.to_owned(), unspanned(share.into()));
        }
    }

    /// Adds `settings` to those of the contest.
    pub fn add_list_settings(&mut self, settings: &ListSettings) {
        let others: Vec<_> = settings
            .other_names()
            .map(|name| unspanned(name.to_owned()))
            .filter(|name| !self.others.contains(name))
            .collect();
        self.others.extend(others);
        settings.list_thresholds().for_each(|(list, threshold)| self.set_threshold(list, threshold));
        if settings.is_national() {
            self.set_threshold_in(ThresholdIn::Nation);
        }
    }
}

impl From<&Constituency> for ConstituencyFormat {
    /// Converts a constituency without its options.
    fn from(Constituency { id, name, region, seats, entitled, .. }: &Constituency) -> Self {
        Self {
            name: own_name(name, id),
            region: region.as_ref().map(key),
            seats: *seats,
            entitled: *entitled,
            ..Self::new(id.to_string())
        }
    }
}

impl From<&BallotOption> for OptionFormat {
    fn from(BallotOption { id, name, role, registered, candidates, party }: &BallotOption) -> Self {
        let party = party.as_ref().filter(|party| *party != id).map(key);
        Self {
            id: key(id),
            name: own_name(name, id),
            role: *role,
            registered: *registered,
            candidates: *candidates,
            party,
        }
    }
}

impl From<&Party> for PartyFormat {
    fn from(Party { id, name, color }: &Party) -> Self {
        Self { id: key(id), name: own_name(name, id), color: color.clone().map(unspanned) }
    }
}

impl From<&RecordedDecision> for DecisionFormat {
    fn from(decision: &RecordedDecision) -> Self {
        Self {
            contest: key(&decision.contest),
            constituency: Some(key(&decision.constituency)),
            question: unspanned(decision.question),
            among: decision.among.iter().map(key).collect(),
            chosen: decision.chosen.iter().map(key).collect(),
            by: decision.by,
            author: decision.author.clone().map(|author| unspanned(Name(author))),
            date: decision.date.map(crate::values::date),
        }
    }
}
