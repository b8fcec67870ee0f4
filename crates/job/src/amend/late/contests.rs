//! Finds the contests of an election that late files belong to.

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{Answer, Argument, Candidate, DraftChoices, ImportError};
use saylau_manifest::manifest::{RuleFormat, unspanned};
use saylau_tally::election::{Contest, ContestKind, Role};
use saylau_tally::iter::single;
use saylau_tally::text::{Id, Language};
use saylau_tally::{Kind, Rule};

use super::Addition;
use crate::amend::Editor;
use crate::amend::format::{ElectionEdits, is};
use crate::contests::{all_papers, contests_share_candidates, is_second_round, option_name, unused_contest_id};
use crate::names::{matches_name, quoted_names};
use crate::options::request::ask;

/// The ID that the importer gives a contest that the files do not name.
const UNTITLED: &str = "contest";

/// Returns the options on all ballot papers of `contests`.
pub(super) fn candidates(contests: &[Contest]) -> Vec<Candidate> {
    let mut lines = Vec::new();
    for paper in all_papers(contests) {
        lines.extend(paper.options.iter().map(|option| Candidate {
            name: option_name(option).to_owned(),
            code: Some(option.id.to_string()).filter(|id| id != option_name(option)),
            constituency: (paper.id != Id::nation()).then(|| paper.id.to_string()),
            has_withdrawn: option.role == Role::Withdrawn,
        }));
    }
    lines
}

impl Editor<'_> {
    /// Returns the importer options for reading more votes of `contests`, along with their rule if it is custom.
    pub(super) fn choices_for(
        &self,
        contests: &[Contest],
        date: Date,
    ) -> Result<(DraftChoices, Option<RuleFormat>), ImportError> {
        let first = contests.first().ok_or(msg!("only-second-round"))?;
        let kind = match first.kind {
            ContestKind::President => Kind::President,
            ContestKind::MajilisList if !self.edition().has_senate() => Kind::KurultaiList,
            ContestKind::MajilisList | ContestKind::MajilisConstituency => Kind::Majilis,
            ContestKind::Senate => Kind::Senate,
            ContestKind::Akim => Kind::Akim,
            ContestKind::Recall => Kind::Recall,
            ContestKind::Maslikhat { .. } => Kind::Maslikhat,
            ContestKind::Referendum { .. } => Kind::Referendum,
            ContestKind::Custom(_) => Kind::Custom,
        };
        let rule_of = |own: &Contest| {
            let mut stored = self.plan.draft.format.contest.iter().map(toml::Spanned::get_ref);
            stored.find(|contest| is(&contest.id, &own.id))?.rule.as_ref()
        };
        let terms = |own: &Contest| (rule_of(own).map(|rule| *rule.get_ref().rule.get_ref()), own.votes_each);
        if kind == Kind::Custom && contests.iter().any(|own| terms(own) != terms(first)) {
            let mut choices = DraftChoices { date: Some(date), ..DraftChoices::default() };
            for contest in contests {
                let (own, (rule, votes_each)) = (choices.question_mut(contest.id.as_str()), terms(contest));
                (own.rule, own.votes_each) = (rule, (votes_each > 1).then_some(votes_each));
                // These files are only read, and every ranked rule reads them alike.
                own.rule = own.rule.map(|rule| if rule.is_ranked() { Rule::InstantRunoff } else { rule });
                own.seats = Some(1);
            }
            return Ok((choices, None));
        }
        let rule = rule_of(first).cloned();
        // No outcome is computed from these files alone, and they may lack the lists that these settings refer to.
        let rule = rule.map(toml::Spanned::into_inner).map(|rule| {
            let has_local_seats = first.constituencies.iter().any(|paper| paper.seats.is_some());
            let seats = rule.seats.clone().or(has_local_seats.then(|| unspanned(1)));
            RuleFormat { seats, list_threshold: None, threshold_in: None, ..rule }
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

    /// Pairs each contest of `addition` with one of `contests`. If the files contain the chamber's other vote (lists or
    /// constituencies), it stays unpaired and gets a new ID.
    pub(in crate::amend) fn match_contests(
        &mut self,
        addition: &mut Addition,
        contests: &[Contest],
    ) -> Result<Vec<(Id, Id)>, ImportError> {
        let mut pairs = Vec::new();
        for incoming in addition.loaded.election.contests.clone() {
            if is_second_round(&incoming) && !contests.iter().all(is_second_round) {
                return Err(ask(Check::Rounds, &addition.file, msg!("files-have-second-round"), []));
            }
            let is_same_vote = |other: &&Contest| {
                std::mem::discriminant(&other.kind) == std::mem::discriminant(&incoming.kind)
                    && (matches!(incoming.kind, ContestKind::Custom(_))
                        || other.may_have_lists() == incoming.may_have_lists())
            };
            let candidates: Vec<&Contest> = contests.iter().filter(is_same_vote).collect();
            if candidates.is_empty() {
                self.add_other_vote(addition, &incoming);
                continue;
            }
            let target = find_contest(&incoming, &candidates).filter(|id| pairs.iter().all(|(_, other)| other != *id));
            let target = target.ok_or_else(|| unknown_contest_error(&incoming, &candidates, &addition.file))?;
            pairs.push((incoming.id, target.clone()));
        }
        Ok(pairs)
    }

    /// Prepares to add a list vote to an election that has only constituency votes, or vice versa.
    fn add_other_vote(&mut self, addition: &mut Addition, incoming: &Contest) {
        let name = if incoming.may_have_lists() { "lists" } else { "constituencies" };
        let id = unused_contest_id(name, &self.loaded.election.contests);
        addition.format().rename_contest(&incoming.id, &id);
        self.format().forget_single_vote();
        self.format().add_parties(&addition.loaded.election.parties);
    }
}

/// Finds the contest that `incoming` continues: by its title, or else by the names on its ballot papers.
fn find_contest<'c>(incoming: &Contest, candidates: &[&'c Contest]) -> Option<&'c Id> {
    let is_titled = |contest: &Contest| contest.id.as_str() != UNTITLED;
    let may_be_several =
        matches!(incoming.kind, ContestKind::Custom(_) | ContestKind::Referendum { .. } | ContestKind::Senate);
    if let Some(same) = candidates
        .iter()
        .find(|other| is_titled(incoming) && matches_name(&other.id, &other.title, incoming.id.as_str()))
    {
        return Some(&same.id);
    }
    let may_be_other = may_be_several && is_titled(incoming);
    if let [only] = candidates
        && !(may_be_other && is_titled(only))
    {
        return Some(&only.id);
    }
    let sharing_names = candidates.iter().filter(|other| contests_share_candidates(other, incoming));
    if may_be_other { None } else { single(sharing_names).map(|only| &only.id) }
}

fn unknown_contest_error(incoming: &Contest, candidates: &[&Contest], file: &str) -> ImportError {
    let known = quoted_names(candidates.iter().map(|contest| contest.title.get(Language::English)));
    let text = msg!("ask-target-contest", known);
    let named = if incoming.id.as_str() == UNTITLED { 0 } else { 5 };
    let renamed = candidates.iter().take(named).map(|contest| {
        Answer::new([Argument::same(incoming.id.as_str(), contest.id.as_str())], msg!("choice-same-name"))
    });
    ask(Check::SeveralVotes, file, text, renamed.chain([Answer::advice(msg!("hint-name-contest"))]))
}
