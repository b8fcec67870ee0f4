//! Matches the constituencies and names in late files with the election's ballot papers, and adds those that are new.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{Answer, Argument, ImportError, Question, words};
use saylau_manifest::manifest::Assumption;
use saylau_sources::error::Error;
use saylau_tally::count::StationCount;
use saylau_tally::election::{BallotOption, Constituency, Contest, Role};
use saylau_tally::text::Id;

use super::Addition;
use super::sources::has_totals;
use crate::amend::Editor;
use crate::amend::format::{ElectionEdits, extend_unique};
use crate::amend::runoff::name_answers;
use crate::contests::{
    all_options, constituency_names, counted_stations, has_all_candidates, is_nationwide, is_second_round, option_name,
    shares_candidates,
};
use crate::names::{area_key, matches_name, names_match, quoted_names};
use crate::options::request::{ask, other_spelling_answer};

/// A contest of late files, mapped to the election's IDs.
pub(in crate::amend) struct MappedContest {
    /// The ID of the contest in the files.
    pub(super) incoming: Id,
    /// The contest of the election, with any new constituencies and options.
    pub(super) target: Contest,
    /// For each constituency of the files, the election's IDs for it and for its options.
    pub(super) papers: BTreeMap<Id, (Id, Vec<Id>)>,
}

impl MappedContest {
    /// Returns the election's ID for the constituency of a station from the files.
    pub(super) fn constituency(&self, station: &StationCount) -> Option<&Id> {
        self.papers.get(&station.constituency).map(|(id, _)| id)
    }
}

impl Editor<'_> {
    /// Rewrites the sources of the contest `incoming` to use the IDs of the contest `target`, and adds any missing
    /// constituencies and options to `target`.
    pub(in crate::amend) fn map_papers(
        &mut self,
        addition: &mut Addition,
        incoming: &Id,
        target: &Id,
    ) -> Result<MappedContest, ImportError> {
        let contests =
            addition.loaded.election.contest(incoming).cloned().zip(self.loaded.election.contest(target).cloned());
        let (incoming, before) = contests.ok_or_else(|| Error::internal("a paired contest is missing"))?;
        let mut mapped =
            MappedContest { incoming: incoming.id.clone(), target: before.clone(), papers: BTreeMap::new() };
        let mut ids = BTreeMap::new();
        let by_id: BTreeMap<String, usize> = before
            .constituencies
            .iter()
            .enumerate()
            .map(|(index, paper)| (area_key(paper.id.as_str()), index))
            .collect();
        for paper in &incoming.constituencies {
            let index = match self.find_constituency(addition, &incoming, paper, &before, &by_id)? {
                Some(index) => index,
                None => self.add_constituency(addition, paper, &mut mapped.target)?,
            };
            let options = self.map_options(addition, &incoming.id, paper, &mut mapped.target, index)?;
            let renamed = paper.options.iter().zip(&options).filter(|(option, id)| option.id != **id);
            ids.extend(renamed.map(|(option, id)| (option.id.to_string(), id.to_string())));
            mapped.papers.insert(paper.id.clone(), (mapped.target.constituencies[index].id.clone(), options));
        }
        addition.format().sources(&incoming.id).into_iter().for_each(|source| source.rename_options(&ids));
        self.write_papers(addition, &mapped, &before)?;
        self.reconcile_sources(addition, &mapped)?;
        Ok(mapped)
    }

    /// Returns the index in `target` of a constituency of the files, or `None` if it is new.
    fn find_constituency(
        &mut self,
        addition: &mut Addition,
        incoming: &Contest,
        paper: &Constituency,
        target: &Contest,
        by_id: &BTreeMap<String, usize>,
    ) -> Result<Option<usize>, ImportError> {
        let is_named =
            addition.format().sources(&incoming.id).into_iter().any(|source| source.keys().constituency.is_some());
        let is_single = target.constituencies.len() == 1;
        let may_be_other = self.stated(&target.id)?.has_open_constituencies() && !is_second_round(target);

        if is_single && incoming.constituencies.len() == 1 {
            let only = &target.constituencies[0];
            if only.id == Id::nation() || (!is_named && (!may_be_other || shares_candidates(only, paper))) {
                addition
                    .format()
                    .sources(&incoming.id)
                    .into_iter()
                    .for_each(|source| *source.keys().constituency = None);
                return Ok(Some(0));
            }
        }
        let found = by_id.get(&area_key(paper.id.as_str())).copied();
        if !is_named || is_nationwide(target) {
            let answers = [
                Answer::new([Argument::placeholder("column", "constituency=N")], msg!("choice-named-in-column")),
                Answer::new([Argument::new("column", "constituency=file")], msg!("choice-named-by-file")),
            ];
            return Err(ask(Check::Reading, &addition.file, msg!("ask-which-constituency"), answers));
        }
        match found.map(|index| &target.constituencies[index].id) {
            Some(known) if *known != paper.id => {
                let text = msg!("constituency-renamed", constituency = paper.id, known);
                Err(ask(Check::Reading, &addition.file, text, [Answer::advice(msg!("hint-correct-file"))]))
            }
            _ => Ok(found),
        }
    }

    /// Appends a constituency to `target` and returns its index. It starts without options, unless all constituencies
    /// share the same ones.
    fn add_constituency(
        &mut self,
        addition: &Addition,
        paper: &Constituency,
        target: &mut Contest,
    ) -> Result<usize, ImportError> {
        let (id, file) = (&paper.id, &addition.file);
        if !(is_second_round(target)
            || self.stated(&target.id)?.has_open_constituencies()
            || self.stated(&target.id)?.has_open_paper())
        {
            let known = constituency_names(target);
            let text = msg!("constituency-not-in-election", id, known);
            return Err(ask(Check::ChoiceUnknown, file, text, [Answer::advice(msg!("hint-add-constituency"))]));
        }
        let stated = self.stated(&target.id)?;
        let is_shared = !stated.option.is_empty() && stated.options.is_none();
        let has_all = |other: &&Constituency| has_all_candidates(other, &paper.options);
        let duplicate =
            if !is_shared && !target.may_have_lists() { target.constituencies.iter().find(has_all) } else { None };
        if let Some(duplicate) = duplicate
            && let Some(before) = self.loaded.election.contest(&target.id)
            && before.constituency(&duplicate.id).is_some()
        {
            let text = msg!("ask-new-constituency", id, other = duplicate.id);
            let (entry, hint) = (format!("several-votes={id}"), msg!("hint-correct-file"));
            self.request.require_confirmation(&entry, Check::SeveralVotes, file, text, hint)?;
        }
        let shared = if is_shared { target.constituencies.first() } else { None };
        let options = shared.map_or_default(|paper| paper.options.clone());
        target.constituencies.push(Constituency { options, ..paper.clone() });
        Ok(target.constituencies.len() - 1)
    }

    /// Returns the ID in constituency `index` of `target` for each option of `paper`, adding the new ones.
    fn map_options(
        &mut self,
        addition: &mut Addition,
        incoming: &Id,
        paper: &Constituency,
        target: &mut Contest,
        index: usize,
    ) -> Result<Vec<Id>, ImportError> {
        let known = target.constituencies[index].clone();
        let is_open = known.options.is_empty() || is_second_round(target) || self.stated(&target.id)?.has_open_paper();
        let found: Vec<_> = paper.options.iter().map(|option| self.find_option(option, &known.options)).collect();
        self.check_answers(addition, incoming, paper, &known)?;
        let mut ids = Vec::new();
        for (option, found_id) in paper.options.iter().zip(&found) {
            if let Some(id) = found_id {
                ids.push(id.clone());
                continue;
            }
            if !known.options.is_empty() && option.role == Role::Contender && !is_second_round(target) {
                self.check_new_name(
                    option_name(option),
                    &known,
                    (is_open, found.iter().any(Option::is_some)),
                    addition,
                )?;
            }
            // A list has one ID in all constituencies.
            let same = all_options(target)
                .find(|other| target.may_have_lists() && names_match(option_name(other), option_name(option)));
            let option = same.unwrap_or(option).clone();
            ids.push(option.id.clone());
            target.constituencies[index].options.push(option);
        }

        let is_counted =
            counted_stations(&self.loaded, &target.id).iter().any(|station| station.constituency == known.id);
        let missing: Vec<_> = known.options.iter().filter(|option| !ids.contains(&option.id)).collect();
        let new = &target.constituencies[index].options[known.options.len()..];
        let mut without_figures = Vec::new();
        if !missing.is_empty() && has_totals(addition.format(), incoming) {
            without_figures.extend(missing.into_iter().filter(|option| option.role != Role::Withdrawn));
            addition.format().count_missing_as_zero(incoming, true);
        }
        if !new.is_empty() && is_counted && has_totals(self.format(), &target.id) {
            without_figures.extend(new);
            self.format().count_missing_as_zero(&target.id, true);
        }
        if without_figures.is_empty() || is_second_round(target) || self.request.reading.is_missing_zero {
            return Ok(ids);
        }
        let names = quoted_names(without_figures.into_iter().map(option_name));
        let text = msg!("ask-partial-figures", names);
        let answers = [
            Answer::new([Argument::new("missing", "zero")], msg!("choice-missing-is-zero")),
            Answer::advice(msg!("hint-correct-file")),
        ];
        Err(ask(Check::FigureMissing, &addition.file, text, answers))
    }

    /// Finds an option of the files among the `known` ones: by name, or else by role.
    fn find_option(&self, option: &BallotOption, known: &[BallotOption]) -> Option<Id> {
        let by_role = || known.iter().find(|other| option.role != Role::Contender && other.role == option.role);
        self.find_by_name(option, known).or_else(by_role).map(|other| other.id.clone())
    }

    /// Finds an option of the files among the `known` ones by its name, or by a spelling that other files use.
    fn find_by_name<'k>(&self, option: &BallotOption, known: &'k [BallotOption]) -> Option<&'k BallotOption> {
        let written = option_name(option);
        let has_spelling = |other: &&BallotOption| {
            self.loaded
                .mappings
                .iter()
                .any(|mapping| mapping.choices.get(written).is_some_and(|id| id == other.id.as_str()))
        };
        let exact = known.iter().find(|other| other.id == option.id || option_name(other) == written);
        exact
            .or_else(|| known.iter().find(|other| matches_name(&other.id, &other.name, written)))
            .or_else(|| known.iter().find(has_spelling))
    }

    /// Asks about an answer with votes that has the role of a `known` one but says something else, as
    /// `Yes, with changes` does beside `Yes`.
    fn check_answers(
        &self,
        addition: &Addition,
        incoming: &Id,
        paper: &Constituency,
        known: &Constituency,
    ) -> Result<(), ImportError> {
        let stations = counted_stations(&addition.loaded, incoming);
        for (index, option) in paper
            .options
            .iter()
            .enumerate()
            .filter(|(_, own)| matches!(own.role, Role::Yes | Role::No | Role::AgainstAll))
        {
            let Some(other) = known.options.iter().find(|other| other.role == option.role) else { continue };
            let (written, answer) = (option_name(option), option_name(other));
            // An answer that a person has named in `election.toml` may have any wording.
            let is_plain = |name| words::is_plain_answer(name) || words::option_role(name) != option.role;
            let has_votes = stations.iter().any(|own| own.constituency == paper.id && own.count.votes[index] > 0);
            if has_votes
                && !(is_plain(written) && is_plain(answer))
                && self.find_by_name(option, &known.options).is_none()
            {
                let spoilt = Answer::new([Argument::new("invalid", written)], msg!("choice-spoilt-ballot"));
                let text = msg!("ask-other-answer", written, answer);
                return Err(ask(Check::ChoiceUnknown, &addition.file, text, [other_spelling_answer(written), spoilt]));
            }
        }
        Ok(())
    }

    /// Asks about a name that is not on the ballot paper, unless the paper `is_open`, the name resembles no other, and
    /// the file `shares_names` with the paper.
    fn check_new_name(
        &self,
        written: &str,
        known: &Constituency,
        (is_open, shares_names): (bool, bool),
        addition: &Addition,
    ) -> Result<(), ImportError> {
        let names = || known.options.iter().map(option_name);
        if is_open && shares_names && !names().any(|other| words::are_alike(written, other)) {
            return Ok(());
        }
        let text = msg!("ask-unknown-name", written, names = quoted_names(names()));
        let question = Question::new(Check::ChoiceUnknown, &addition.file, text, name_answers(written, known));
        if is_open {
            self.request.ask_unless_confirmed(&format!("name={written}"), question)
        } else {
            Err(question.into())
        }
    }

    /// Writes the ballot papers of the contest if they differ from those `before`.
    fn write_papers(
        &mut self,
        addition: &Addition,
        mapped: &MappedContest,
        before: &Contest,
    ) -> Result<(), ImportError> {
        let target = &mapped.target;
        let stated = self.stated(&target.id)?;
        let is_shared = stated.constituencies.is_some() && !stated.option.is_empty();
        let has_same_options = target
            .constituencies
            .iter()
            .all(|paper| before.constituencies.first().is_some_and(|first| first.options == paper.options));
        // Nothing needs to be written if `election.toml` takes the ballot papers from the files.
        if target == before || stated.options.is_some() || (is_shared && has_same_options) {
            return Ok(());
        }
        self.format().add_parties(&addition.loaded.election.parties);
        let (is_given, format) = (self.request.details.candidates.is_some(), self.contest_mut(&target.id)?);
        format.write_options(target);
        if target.constituencies.len() > before.constituencies.len() && !is_given && !is_second_round(target) {
            extend_unique(&mut format.assumed, [Assumption::BallotPaper]);
        }
        Ok(())
    }
}
