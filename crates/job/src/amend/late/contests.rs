//! Finds the contests of an election that late files belong to.

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, Argument, Candidate, DraftChoices, ImportError};
use saylau_manifest::manifest::{ElectionFormat, RuleFormat, unspanned};
use saylau_tally::Kind;
use saylau_tally::election::{Contest, ContestKind, Role};
use saylau_tally::text::{Id, Language};
use toml_edit::Table;

use super::Addition;
use crate::amend::candidates::name;
use crate::amend::corrections::is_called;
use crate::amend::runoff::{has_name, numbered};
use crate::amend::text::tables;
use crate::amend::{Editor, is_second};
use crate::names::quoted_names;
use crate::request::ask;

/// The id that the importer gives a contest that the files do not name.
const UNTITLED: &str = "contest";

/// Returns the lines of all ballot papers of `contests`.
pub(super) fn candidates(contests: &[Contest]) -> Vec<Candidate> {
    let mut lines = Vec::new();
    for paper in contests.iter().flat_map(|contest| &contest.constituencies) {
        lines.extend(paper.options.iter().map(|option| Candidate {
            name: name(option).to_owned(),
            code: Some(option.id.to_string()).filter(|id| id != name(option)),
            constituency: (paper.id != Id::nation()).then(|| paper.id.to_string()),
            has_withdrawn: option.role == Role::Withdrawn,
        }));
    }
    lines
}

/// Returns `true` if an `[[assumption]]` says that one of the two votes for the Majilis is not given.
pub(in crate::amend) fn is_about_one_vote(assumption: &Table) -> bool {
    let english = assumption.get("text").and_then(|text| text.get("en")?.as_str());
    english.is_some_and(|text| text.starts_with("Only the vote "))
}

impl Editor<'_> {
    /// Returns the options with which the importer reads more votes of `contests`, and their rule if it is custom.
    pub(super) fn choices_for(
        &self,
        contests: &[Contest],
        date: Date,
    ) -> Result<(DraftChoices, Option<RuleFormat>), ImportError> {
        let Some(first) = contests.first() else {
            return Err(msg!("only-second-round").into());
        };
        let has_senate = self.edition().is_some_and(saylau_tally::law::Edition::has_senate);
        let kind = match first.kind {
            ContestKind::President => Kind::President,
            ContestKind::MajilisList if !has_senate => Kind::KurultaiList,
            ContestKind::MajilisList | ContestKind::MajilisConstituency => Kind::Majilis,
            ContestKind::Senate => Kind::Senate,
            ContestKind::Akim => Kind::Akim,
            ContestKind::Maslikhat { .. } => Kind::Maslikhat,
            ContestKind::Referendum { .. } => Kind::Referendum,
            ContestKind::Custom(_) => Kind::Custom,
        };
        let stored = ElectionFormat::parse(&self.plan.toml)?.contest.into_iter().map(toml::Spanned::into_inner);
        let rule = stored.filter(|contest| contest.id.get_ref() == first.id.as_str()).find_map(|contest| contest.rule);
        // The files alone decide nothing, and may lack the lists that these settings name.
        let rule = rule.map(|rule| RuleFormat { list_threshold: None, threshold_in: None, ..rule.into_inner() });
        let rule = rule.map(|rule| {
            let has_local_seats = first.constituencies.iter().any(|paper| paper.seats.is_some());
            RuleFormat { seats: rule.seats.clone().or(has_local_seats.then(|| unspanned(1))), ..rule }
        });
        let lists = contests.iter().find(|contest| kind == Kind::Maslikhat && contest.may_have_lists());
        let choices = DraftChoices {
            kind,
            rule: rule.as_ref().map(|rule| *rule.rule.get_ref()),
            seats: lists.and_then(|lists| lists.constituencies.first()?.seats),
            votes_each: contests.iter().map(|contest| contest.votes_each).max().filter(|each| *each > 1),
            date: Some(date),
            ..DraftChoices::default()
        };
        Ok((choices, rule))
    }

    /// Pairs each contest of `addition` with one of `contests`. The other vote for the same chamber has no pair, and
    /// gets an id of its own.
    pub(in crate::amend) fn match_contests(
        &mut self,
        addition: &mut Addition,
        contests: &[Contest],
    ) -> Result<Vec<(Id, Id)>, ImportError> {
        let mut pairs = Vec::new();
        for own in addition.loaded.election.contests.clone() {
            if is_second(&own) && !contests.iter().all(is_second) {
                let text = msg!("files-have-second-round");
                return Err(ask(Check::Rounds, addition.file.clone(), text, []));
            }
            let is_same_vote = |other: &&Contest| {
                std::mem::discriminant(&other.kind) == std::mem::discriminant(&own.kind)
                    && (matches!(own.kind, ContestKind::Custom(_)) || other.may_have_lists() == own.may_have_lists())
            };
            let candidates: Vec<&Contest> = contests.iter().filter(is_same_vote).collect();
            if candidates.is_empty() {
                self.add_other_vote(addition, &own)?;
                continue;
            }
            let target = find_contest(&own, &candidates).filter(|id| pairs.iter().all(|(_, other)| other != *id));
            let target = target.ok_or_else(|| unknown_contest(&own, &candidates, &addition.file))?;
            pairs.push((own.id, target.clone()));
        }
        Ok(pairs)
    }

    /// Prepares the lists to join an election that has only constituencies so far, or the other way round.
    fn add_other_vote(&mut self, addition: &mut Addition, own: &Contest) -> Result<(), ImportError> {
        let stored = &self.loaded.election.contests;
        let name = if own.may_have_lists() { "lists" } else { "constituencies" };
        let id = numbered(name, |id| stored.iter().all(|other| other.id.as_str() != id));
        addition.text.rename_contest(&own.id, &id);
        tables(self.text_mut()?.root(), "assumption").retain(|table| !is_about_one_vote(table));
        self.copy_parties(addition)
    }
}

/// Finds the contest that `own` continues: by its title, or else by the names on its ballot papers.
fn find_contest<'c>(own: &Contest, candidates: &[&'c Contest]) -> Option<&'c Id> {
    let is_titled = |contest: &Contest| contest.id.as_str() != UNTITLED;
    let may_be_several =
        matches!(own.kind, ContestKind::Custom(_) | ContestKind::Referendum { .. } | ContestKind::Senate);
    if let Some(same) =
        candidates.iter().find(|other| is_titled(own) && is_called(&other.id, &other.title, own.id.as_str()))
    {
        return Some(&same.id);
    }
    let options = || own.constituencies.iter().flat_map(|paper| &paper.options);
    let shares_names =
        |other: &&&Contest| other.constituencies.iter().any(|paper| options().any(|option| has_name(paper, option)));
    match (candidates, &candidates.iter().filter(shares_names).collect::<Vec<_>>()[..]) {
        ([only], _) if !(may_be_several && is_titled(own) && is_titled(only)) => Some(&only.id),
        (_, [only]) if !(may_be_several && is_titled(own)) => Some(&only.id),
        _ => None,
    }
}

fn unknown_contest(own: &Contest, candidates: &[&Contest], file: &str) -> ImportError {
    let known = quoted_names(candidates.iter().map(|contest| contest.title.get(Language::English)));
    let text = msg!("ask-target-contest", known);
    let renamed =
        candidates.iter().take(5).filter(|_| own.id.as_str() != UNTITLED).map(|contest| {
            Answer::new([Argument::same(own.id.as_str(), contest.id.as_str())], msg!("choice-same-name"))
        });
    let advice = Answer::advice(msg!("hint-name-contest"));
    ask(Check::SeveralVotes, file.to_owned(), text, renamed.chain([advice]))
}
