//! Matches the constituencies and names in late files with the election's ballot papers, and adds those that are new.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, Argument, ImportError, Question, words};
use saylau_tally::election::{BallotOption, Constituency, Contest, Role};
use saylau_tally::text::Id;
use toml_edit::Item;

use super::Addition;
use super::sources::{column, has_totals};
use crate::amend::candidates::name;
use crate::amend::corrections::is_called;
use crate::amend::runoff::{has_name, name_answers, rename_options};
use crate::amend::text::{inner, number, push_unique, tables, text_of};
use crate::amend::{Editor, is_second};
use crate::names::{area_key, match_key, quoted_names};
use crate::request::ask;

/// A contest of late files in the terms of the election.
pub(in crate::amend) struct Adopted {
    /// The id of the contest in the files.
    pub(super) own: Id,
    /// The contest of the election, with any new constituencies and options.
    pub(super) target: Contest,
    /// For each constituency of the files, its id in the election and the ids there of its options.
    pub(super) papers: BTreeMap<Id, (Id, Vec<Id>)>,
}

impl Editor<'_> {
    /// Returns `true` if the contest assumes `what`, or takes what `key` lists from its files.
    fn takes_from_files(&mut self, contest: &Id, what: &str, key: &str) -> Result<bool, ImportError> {
        let table = self.text_mut()?.contest(contest);
        let mut assumed = table.get("assumed").and_then(Item::as_array).into_iter().flatten();
        Ok(table.contains_key(key) || assumed.any(|entry| entry.as_str() == Some(what)))
    }

    /// Returns `true` if the contest's ballot papers were taken from its files.
    pub(super) fn has_open_paper(&mut self, contest: &Id) -> Result<bool, ImportError> {
        self.takes_from_files(contest, "ballot-paper", "options")
    }

    /// Returns `true` if the contest's constituencies were taken from its files.
    pub(super) fn may_grow(&mut self, contest: &Id) -> Result<bool, ImportError> {
        self.takes_from_files(contest, "constituencies", "constituencies")
    }

    /// Makes the sources of the contest `own` use the ids of the contest `target`, which gains the constituencies and
    /// options that it lacks.
    pub(in crate::amend) fn adopt_papers(
        &mut self,
        addition: &mut Addition,
        own: &Id,
        target: &Id,
    ) -> Result<Adopted, ImportError> {
        let contests = addition.loaded.election.contest(own).zip(self.loaded.election.contest(target));
        let Some((own, before)) = contests.map(|(own, before)| (own.clone(), before.clone())) else {
            return Err(saylau_sources::error::Error::internal("a paired contest is missing").into());
        };
        let mut adopted = Adopted { own: own.id.clone(), target: before.clone(), papers: BTreeMap::new() };
        let mut ids = BTreeMap::new();
        let by_id: BTreeMap<String, usize> = before
            .constituencies
            .iter()
            .enumerate()
            .map(|(index, paper)| (area_key(paper.id.as_str()), index))
            .collect();
        for paper in &own.constituencies {
            let index = match self.find_constituency(addition, (&own, paper), &before, &by_id)? {
                Some(index) => index,
                None => self.add_constituency(addition, paper, &mut adopted.target)?,
            };
            let options = self.adopt_options(addition, (&own, paper), &mut adopted.target, index)?;
            let renamed = paper.options.iter().zip(&options).filter(|(option, id)| option.id != **id);
            ids.extend(renamed.map(|(option, id)| (option.id.to_string(), id.to_string())));
            adopted.papers.insert(paper.id.clone(), (adopted.target.constituencies[index].id.clone(), options));
        }
        addition.text.sources(&own.id).for_each(|source| rename_options(source, &ids));
        self.write_papers(addition, &adopted, &before)?;
        self.fit_sources(addition, &adopted)?;
        Ok(adopted)
    }

    /// Returns the index in `target` of a constituency of the files, or `None` if it is new.
    fn find_constituency(
        &mut self,
        addition: &mut Addition,
        (own, paper): (&Contest, &Constituency),
        target: &Contest,
        by_id: &BTreeMap<String, usize>,
    ) -> Result<Option<usize>, ImportError> {
        let is_named = addition.text.sources(&own.id).any(|source| column(source, "constituency").is_some());
        let is_single = target.constituencies.len() == 1;
        let may_be_other = self.may_grow(&target.id)? && !is_second(target);
        let shares_names = |other: &Constituency| paper.options.iter().any(|option| has_name(other, option));
        if is_single && own.constituencies.len() == 1 {
            let only = &target.constituencies[0];
            if only.id == Id::nation() || (!is_named && (!may_be_other || shares_names(only))) {
                addition.text.sources(&own.id).for_each(|source| {
                    inner(source, "columns").and_then(|columns| columns.remove("constituency"));
                });
                return Ok(Some(0));
            }
        }
        let found = by_id.get(&area_key(paper.id.as_str())).copied();
        if !is_named || target.constituency(&Id::nation()).is_some() {
            let answers = [
                Answer::new([Argument::placeholder("column", "constituency=N")], msg!("choice-named-in-column")),
                Answer::new([Argument::new("column", "constituency=file")], msg!("choice-named-by-file")),
            ];
            let text = msg!("ask-which-constituency");
            return Err(ask(Check::Reading, addition.file.clone(), text, answers));
        }
        match found.map(|index| &target.constituencies[index].id) {
            Some(known) if *known != paper.id => {
                let text = msg!("constituency-renamed", constituency = paper.id, known);
                Err(ask(Check::Reading, addition.file.clone(), text, [Answer::advice(msg!("hint-correct-file"))]))
            }
            _ => Ok(found),
        }
    }

    /// Appends a constituency to `target` and returns its index. It has no options, unless all have the same.
    fn add_constituency(
        &mut self,
        addition: &Addition,
        paper: &Constituency,
        target: &mut Contest,
    ) -> Result<usize, ImportError> {
        let (id, file) = (&paper.id, addition.file.clone());
        if !(is_second(target) || self.may_grow(&target.id)? || self.has_open_paper(&target.id)?) {
            let known = quoted_names(target.constituencies.iter().map(|paper| paper.id.as_str()));
            let text = msg!("constituency-not-in-election", id, known);
            let advice = Answer::advice(msg!("hint-add-constituency"));
            return Err(ask(Check::ChoiceUnknown, file, text, [advice]));
        }
        let table = self.text_mut()?.contest(&target.id);
        let is_shared = table.contains_key("option") && !table.contains_key("options");
        let contenders = || paper.options.iter().filter(|option| option.role == Role::Contender);
        let has_all = |other: &&Constituency| contenders().all(|option| has_name(other, option));
        let twin = target.constituencies.iter().find(has_all).filter(|_| !is_shared && !target.may_have_lists());
        if let Some(twin) = twin.filter(|twin| {
            self.loaded.election.contest(&target.id).is_some_and(|before| before.constituency(&twin.id).is_some())
        }) {
            let text = msg!("ask-new-constituency", id, other = twin.id);
            let question = Question::new(Check::SeveralVotes, file, text, [Answer::advice(msg!("hint-correct-file"))]);
            self.request.doubt(&format!("several-votes={id}"), question)?;
        }
        let shared = target.constituencies.first().filter(|_| is_shared);
        let options = shared.map_or_default(|paper| paper.options.clone());
        target.constituencies.push(Constituency { options, ..paper.clone() });
        Ok(target.constituencies.len() - 1)
    }

    /// Returns the id in constituency `index` of `target` for each option of `paper`, adding the new ones.
    fn adopt_options(
        &mut self,
        addition: &mut Addition,
        (own, paper): (&Contest, &Constituency),
        target: &mut Contest,
        index: usize,
    ) -> Result<Vec<Id>, ImportError> {
        let known = target.constituencies[index].clone();
        let is_open = known.options.is_empty() || is_second(target) || self.has_open_paper(&target.id)?;
        let found: Vec<_> = paper.options.iter().map(|option| self.find_option(option, &known.options)).collect();
        let mut ids = Vec::new();
        for (option, found_id) in paper.options.iter().zip(&found) {
            if let Some(id) = found_id {
                ids.push(id.clone());
                continue;
            }
            if !known.options.is_empty() && option.role == Role::Contender && !is_second(target) {
                self.check_new_name(name(option), &known, (is_open, found.iter().any(Option::is_some)), addition)?;
            }
            // A list has one id in all constituencies.
            let mut elsewhere = target.constituencies.iter().flat_map(|paper| &paper.options);
            let same =
                elsewhere.find(|other| target.may_have_lists() && match_key(name(other)) == match_key(name(option)));
            let option = same.unwrap_or(option).clone();
            ids.push(option.id.clone());
            target.constituencies[index].options.push(option);
        }

        let is_counted = self.stations_of(&target.id).iter().any(|station| station.constituency == known.id);
        let lacking: Vec<_> = known.options.iter().filter(|option| !ids.contains(&option.id)).collect();
        let new = &target.constituencies[index].options[known.options.len()..];
        let mut without_figures = Vec::new();
        if !lacking.is_empty() && has_totals(&mut addition.text, &own.id) {
            without_figures.extend(lacking.into_iter().filter(|option| option.role != Role::Withdrawn));
            addition.text.count_lacking_as_zero(&own.id);
        }
        if !new.is_empty() && is_counted && has_totals(self.text_mut()?, &target.id) {
            without_figures.extend(new);
            self.text_mut()?.count_lacking_as_zero(&target.id);
        }
        if without_figures.is_empty() || is_second(target) || self.request.reading.is_missing_zero {
            return Ok(ids);
        }
        let names = quoted_names(without_figures.into_iter().map(name));
        let text = msg!("ask-partial-figures", names);
        let answers = [
            Answer::new([Argument::new("missing", "zero")], msg!("choice-missing-is-zero")),
            Answer::advice(msg!("hint-correct-file")),
        ];
        Err(ask(Check::FigureMissing, addition.file.clone(), text, answers))
    }

    /// Finds an option of the files among the `known` ones: by name, by a spelling that other files use, or by role.
    fn find_option(&self, option: &BallotOption, known: &[BallotOption]) -> Option<Id> {
        let written = name(option);
        let spelt = |other: &&BallotOption| {
            self.loaded
                .mappings
                .iter()
                .any(|mapping| mapping.choices.get(written).is_some_and(|id| id == other.id.as_str()))
        };
        let exact = known.iter().find(|other| other.id == option.id || name(other) == written);
        let found = exact
            .or_else(|| known.iter().find(|other| is_called(&other.id, &other.name, written)))
            .or_else(|| known.iter().find(spelt))
            .or_else(|| known.iter().find(|other| option.role != Role::Contender && other.role == option.role));
        found.map(|other| other.id.clone())
    }

    /// Asks about a name that the ballot paper lacks, unless the paper `is_open`, the name resembles no other, and the
    /// file `shares_names` with the paper.
    fn check_new_name(
        &self,
        written: &str,
        known: &Constituency,
        (is_open, shares_names): (bool, bool),
        addition: &Addition,
    ) -> Result<(), ImportError> {
        let names = || known.options.iter().map(name);
        if is_open && shares_names && !names().any(|other| words::are_alike(written, other)) {
            return Ok(());
        }
        let text = msg!("ask-unknown-name", written, names = quoted_names(names()));
        let question = Question::new(Check::ChoiceUnknown, addition.file.clone(), text, name_answers(written, known));
        if is_open { self.request.doubt(&format!("name={written}"), question) } else { Err(question.into()) }
    }

    /// Writes the ballot papers of the contest if they differ from those `before`.
    fn write_papers(
        &mut self,
        addition: &mut Addition,
        adopted: &Adopted,
        before: &Contest,
    ) -> Result<(), ImportError> {
        let target = &adopted.target;
        let table = self.text_mut()?.contest(&target.id);
        let is_shared = table.contains_key("constituencies") && table.contains_key("option");
        let has_same_options = target
            .constituencies
            .iter()
            .all(|paper| before.constituencies.first().is_some_and(|first| first.options == paper.options));
        // The count finds by itself what `election.toml` takes from the files.
        if target == before || table.contains_key("options") || (is_shared && has_same_options) {
            return Ok(());
        }
        self.copy_parties(addition)?;
        let (is_given, text) = (self.request.hints.candidates.is_some(), self.text_mut()?);
        text.list_papers(target);
        let new = &target.constituencies[before.constituencies.len()..];
        for paper in new {
            let keys = [("seats", paper.seats), ("entitled", paper.entitled)];
            let keys = keys.into_iter().filter_map(|(key, figure)| Some((key, number(figure?))));
            text.constituency(target, &paper.id).extend(keys);
        }
        if !new.is_empty() && !is_given && !is_second(target) {
            push_unique(text.contest(&target.id), "assumed", "ballot-paper");
        }
        Ok(())
    }

    /// Lists the parties that only the late files have.
    pub(super) fn copy_parties(&mut self, addition: &mut Addition) -> Result<(), ImportError> {
        for party in &addition.loaded.election.parties {
            let parties = tables(self.text_mut()?.root(), "party");
            if parties.iter().all(|known| text_of(known, "id") != Some(party.id.as_str())) {
                parties.push(toml_edit::Table::from_iter([("id", party.id.as_str())]));
            }
        }
        Ok(())
    }
}
