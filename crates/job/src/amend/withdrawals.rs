//! Records withdrawals between the rounds. They are stored with the first round, so they also apply to a runoff that is
//! added later.

use saylau_i18n::message::msg;
use saylau_i18n::shell::shell_word;
use saylau_ingest::Check;
use saylau_ingest::import::{Answer, Argument, ImportError};
use saylau_manifest::manifest::DroppedOutFormat;
use saylau_tally::election::{BallotOption, Constituency, Contest};
use saylau_tally::iter::single;
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;

use super::Editor;
use super::format::{extend_unique, key};
use super::runoff::{has_dropped_out, may_have_runoff, runoff_in};
use crate::contests::{has_name, option_name};
use crate::names::{names_match, quoted_names};
use crate::options::request::{ask, option_error};
use crate::side_tables::candidates::Candidate;

/// A candidate of a first round that can have a runoff.
#[derive(Clone, Copy)]
struct Runner<'c> {
    first: &'c Contest,
    paper: &'c Constituency,
    option: &'c BallotOption,
}

impl Runner<'_> {
    /// Returns the ID of the candidate's constituency. Under a custom rule, each constituency of a table is a separate
    /// contest.
    fn place(&self) -> &Id {
        if self.paper.id == Id::nation() { &self.first.id } else { &self.paper.id }
    }

    fn stands_in(&self, place: &str) -> bool {
        names_match(self.place().as_str(), place)
    }
}

fn runners(contests: &[Contest]) -> impl Iterator<Item = Runner<'_>> {
    let first_rounds = contests.iter().filter(|contest| may_have_runoff(contest));
    let papers = first_rounds.flat_map(|first| first.constituencies.iter().map(move |paper| (first, paper)));
    papers.flat_map(|(first, paper)| paper.options.iter().map(move |option| Runner { first, paper, option }))
}

fn find_runners<'c>(contests: &'c [Contest], written: &str) -> Vec<Runner<'c>> {
    runners(contests).filter(|runner| names_match(option_name(runner.option), written)).collect()
}

/// Returns the `--withdrawn` option for a candidate, qualified by the constituency if the name is ambiguous.
pub(super) fn withdrawn_option(contests: &[Contest], first: &Id, paper: &Id, name: &str) -> Argument {
    let named = find_runners(contests, name);
    let namesake =
        named.iter().find(|runner| named.len() > 1 && (&runner.first.id, &runner.paper.id) == (first, paper));
    let value = namesake.map_or_else(|| name.to_owned(), |namesake| format!("{}={name}", namesake.place()));
    Argument::new("withdrawn", value)
}

impl Editor<'_> {
    /// Records the candidates passed to `--withdrawn` and those `listed` as withdrawn in the table of candidates.
    pub(super) fn apply_withdrawals(&mut self, listed: &[Candidate]) -> Result<(), ImportError> {
        if listed.is_empty() && self.request.details.withdrawn.is_empty() {
            return Ok(());
        }
        let contests = self.contests()?;
        let mut from_options = Vec::new();
        for value in &self.request.details.withdrawn {
            let runner = self.named_by_option(value, &contests)?;
            self.drop_out(runner, &contests)?;
            from_options.push(runner);
        }
        for candidate in listed {
            let mut named = find_runners(&contests, &candidate.name);
            // The table may spell a constituency differently from the votes.
            if let Some(place) = &candidate.constituency
                && runners(&contests).any(|runner| runner.stands_in(place))
            {
                named.retain(|runner| runner.stands_in(place));
            }
            // The option answers the question about namesakes.
            let is_answered = from_options
                .iter()
                .any(|runner| named.len() > 1 && names_match(option_name(runner.option), &candidate.name));
            if !is_answered && let Some(runner) = self.disambiguate(&named, &contests, "--candidates")? {
                self.drop_out(runner, &contests)?;
            }
        }
        Ok(())
    }

    fn named_by_option<'c>(&mut self, value: &str, contests: &'c [Contest]) -> Result<Runner<'c>, ImportError> {
        let (option, mut named) = (format!("--withdrawn {}", shell_word(value)), find_runners(contests, value));
        if let Some((place, name)) = value.split_once('=')
            && named.is_empty()
        {
            named = find_runners(contests, name);
            named.retain(|runner| runner.stands_in(place));
        }
        let reason = match self.disambiguate(&named, contests, &option)? {
            Some(runner) if self.is_runoff_possible(runner)? => return Ok(runner),
            None if runners(contests).next().is_some() => {
                let candidates = quoted_names(runners(contests).map(|runner| option_name(runner.option)));
                msg!("withdrawn-name-unknown", candidates)
            }
            _ => msg!("withdrawn-needs-both-rounds"),
        };
        Err(option_error(&option, reason))
    }

    /// Picks the intended candidate from `named`. If there are several namesakes, this is the only one who is missing
    /// from the runoff's files.
    fn disambiguate<'c>(
        &self,
        named: &[Runner<'c>],
        contests: &[Contest],
        option: &str,
    ) -> Result<Option<Runner<'c>>, ImportError> {
        let is_given = !self.plan.is_stored() || !self.request.details.second_round.is_empty();
        let is_missing = |runner: &&Runner| {
            runoff_in(contests, &runner.first.id, &runner.paper.id)
                .is_some_and(|runoff| !has_name(runoff, runner.option))
        };
        match (named, single(named.iter().filter(is_missing))) {
            ([] | [_], _) => Ok(named.first().copied()),
            (_, Some(only)) if is_given => Ok(Some(*only)),
            ([first, ..], _) => {
                let answer = |runner: &Runner| {
                    Answer::new(
                        [withdrawn_option(contests, &runner.first.id, &runner.paper.id, option_name(runner.option))],
                        msg!("choice-this-withdrew"),
                    )
                };
                let question = msg!("ask-withdrawn-constituency", name = option_name(first.option));
                Err(ask(Check::NamesAlike, format!("`{option}`"), question, named.iter().map(answer)))
            }
        }
    }

    fn is_runoff_possible(&mut self, Runner { first, paper, .. }: Runner) -> Result<bool, ImportError> {
        let results = self.decide()?.unwrap_or_default();
        let all = results.iter().filter(|result| result.contest == first.id).flat_map(|result| &result.determinations);
        let mut in_constituency = all.filter(|determination| determination.constituency == paper.id);
        Ok(in_constituency
            .all(|determination| matches!(determination.outcome, Outcome::Runoff { .. } | Outcome::Unresolved { .. })))
    }

    fn drop_out(&mut self, Runner { first, paper, option }: Runner, contests: &[Contest]) -> Result<(), ImportError> {
        if has_dropped_out(contests, &first.id, &paper.id, &option.id) {
            return Ok(());
        }
        extend_unique(
            &mut self.contest_mut(&first.id)?.dropped_out,
            [DroppedOutFormat { constituency: key(&paper.id), option: key(&option.id) }],
        );
        Ok(())
    }
}
