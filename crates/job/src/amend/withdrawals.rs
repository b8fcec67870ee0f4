//! Records who withdrew between the rounds. It stands with the first round, so it holds for a runoff that comes later.

use crate::names::{match_key, quoted_names};
use crate::request::{ask, refused};
use crate::side_tables::candidates::Candidate;
use saylau_i18n::message::msg;
use saylau_i18n::shell::shell_word;
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, Argument, ImportError};
use saylau_tally::election::{BallotOption, Constituency, Contest};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;
use toml_edit::Table;

use super::candidates::name;
use super::runoff::{has_dropped_out, has_name, kind_of_runoff, runoff_in};
use super::text::{tables, text_of};
use super::{Editor, is_second};

/// A candidate of a first round that can have a runoff.
#[derive(Clone, Copy)]
struct Runner<'c> {
    first: &'c Contest,
    paper: &'c Constituency,
    option: &'c BallotOption,
}

impl Runner<'_> {
    /// Under a rule of one's own, each constituency of a table is a contest.
    fn place(&self) -> &Id {
        if self.paper.id == Id::nation() { &self.first.id } else { &self.paper.id }
    }

    fn stands_in(&self, place: &str) -> bool {
        match_key(self.place().as_str()) == match_key(place)
    }
}

fn runners(contests: &[Contest]) -> impl Iterator<Item = Runner<'_>> {
    let firsts = contests.iter().filter(|contest| !is_second(contest) && kind_of_runoff(contest).is_some());
    let papers = firsts.flat_map(|first| first.constituencies.iter().map(move |paper| (first, paper)));
    papers.flat_map(|(first, paper)| paper.options.iter().map(move |option| Runner { first, paper, option }))
}

fn called<'c>(contests: &'c [Contest], written: &str) -> Vec<Runner<'c>> {
    runners(contests).filter(|one| match_key(name(one.option)) == match_key(written)).collect()
}

/// The option that says that this candidate withdrew, and no namesake.
pub(super) fn withdrawn_option(contests: &[Contest], (first, paper): (&Id, &Id), name: &str) -> Argument {
    let named = called(contests, name);
    let own = named.iter().find(|one| named.len() > 1 && (&one.first.id, &one.paper.id) == (first, paper));
    let value = own.map_or_else(|| name.to_owned(), |own| format!("{}={name}", own.place()));
    Argument::new("withdrawn", value)
}

impl Editor<'_> {
    /// Records those named by `--withdrawn`, and those `listed` as withdrawn in the table of candidates.
    pub(super) fn enter_withdrawals(&mut self, listed: &[Candidate]) -> Result<(), ImportError> {
        if listed.is_empty() && self.request.hints.withdrawn.is_empty() {
            return Ok(());
        }
        let contests = self.contests()?;
        let mut said = Vec::new();
        for value in &self.request.hints.withdrawn {
            let runner = self.named_by_option(value, &contests)?;
            self.drop_out(runner, &contests)?;
            said.push(runner);
        }
        for one in listed {
            let mut named = called(&contests, &one.name);
            // The table may spell a constituency otherwise than the votes do.
            if let Some(place) = &one.constituency
                && runners(&contests).any(|runner| runner.stands_in(place))
            {
                named.retain(|runner| runner.stands_in(place));
            }
            // The option answers the question about namesakes.
            let is_answered =
                said.iter().any(|said| named.len() > 1 && match_key(name(said.option)) == match_key(&one.name));
            if !is_answered && let Some(runner) = self.only(&named, &contests, "--candidates")? {
                self.drop_out(runner, &contests)?;
            }
        }
        Ok(())
    }

    fn named_by_option<'c>(&mut self, said: &str, contests: &'c [Contest]) -> Result<Runner<'c>, ImportError> {
        let (option, mut named) = (format!("--withdrawn {}", shell_word(said)), called(contests, said));
        if let Some((place, name)) = said.split_once('=').filter(|_| named.is_empty()) {
            named = called(contests, name);
            named.retain(|runner| runner.stands_in(place));
        }
        let why = match self.only(&named, contests, &option)? {
            Some(runner) if self.may_have_runoff(runner)? => return Ok(runner),
            None if runners(contests).next().is_some() => {
                let candidates = quoted_names(runners(contests).map(|one| name(one.option)));
                msg!("withdrawn-name-unknown", candidates)
            }
            _ => msg!("withdrawn-needs-both-rounds"),
        };
        Err(refused(&option, why))
    }

    /// The one who is meant. Of namesakes that is the only one whom the given runoff lacks.
    fn only<'c>(
        &self,
        named: &[Runner<'c>],
        contests: &[Contest],
        option: &str,
    ) -> Result<Option<Runner<'c>>, ImportError> {
        let is_given = !self.plan.is_stored || !self.request.hints.second_round.is_empty();
        let is_lacking = |one: &&Runner| {
            runoff_in(contests, &one.first.id, &one.paper.id).is_some_and(|runoff| !has_name(runoff, one.option))
        };
        match (named, &named.iter().filter(is_lacking).collect::<Vec<_>>()[..]) {
            ([] | [_], _) => Ok(named.first().copied()),
            (_, [only]) if is_given => Ok(Some(**only)),
            ([first, ..], _) => {
                let way = |one: &Runner| {
                    Answer::new(
                        [withdrawn_option(contests, (&one.first.id, &one.paper.id), name(one.option))],
                        msg!("choice-this-withdrew"),
                    )
                };
                let question = msg!("ask-withdrawn-constituency", name = name(first.option));
                Err(ask(Check::NamesAlike, format!("`{option}`"), question, named.iter().map(way)))
            }
        }
    }

    fn may_have_runoff(&mut self, Runner { first, paper, .. }: Runner) -> Result<bool, ImportError> {
        let results = self.decided()?.unwrap_or_default();
        let all = results.iter().filter(|result| result.contest == first.id).flat_map(|result| &result.determinations);
        let mut own = all.filter(|one| one.constituency == paper.id);
        Ok(own.all(|one| matches!(one.outcome, Outcome::Runoff { .. } | Outcome::Unresolved { .. })))
    }

    fn drop_out(&mut self, Runner { first, paper, option }: Runner, contests: &[Contest]) -> Result<(), ImportError> {
        if has_dropped_out(contests, (&first.id, &paper.id), &option.id) {
            return Ok(());
        }
        let out = [("constituency", paper.id.as_str()), ("option", option.id.as_str())];
        let known = tables(self.text_mut()?.contest(&first.id), "dropped_out");
        if !known.iter().any(|one| out.iter().all(|(key, id)| text_of(one, key) == Some(id))) {
            known.push(Table::from_iter(out));
        }
        Ok(())
    }
}
