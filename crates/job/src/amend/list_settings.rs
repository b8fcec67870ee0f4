//! Applies `--others`, `--threshold-in` and `--list-threshold`.

use saylau_i18n::message::msg;
use saylau_ingest::import::{Argument, ImportError, words};
use saylau_manifest::manifest::unspanned;
use saylau_manifest::threshold;
use saylau_sources::nearest::did_you_mean;
use saylau_tally::election::{BallotOption, Contest, ContestKind, Role};
use saylau_tally::rules::CustomRule;

use super::Editor;
use crate::contests::{all_options, option_name};
use crate::names::names_match;
use crate::options::request::option_error;

impl Editor<'_> {
    /// Applies `--others` to the first rounds or, if `runoffs` is set, to the runoffs that have the name. It is an
    /// error if no first round has it.
    pub(super) fn apply_others(&mut self, runoffs: bool) -> Result<(), ImportError> {
        for given in &self.request.details.others {
            let contests = self.contests_where(|contest| contest.first_round().is_some() == runoffs)?;
            let with_option =
                |contest| Some(contest).zip(find_option(contest, given).or_else(|| write_in_option(contest, given)));
            let found: Vec<_> = contests.iter().filter_map(with_option).collect();
            if found.is_empty() && !runoffs {
                return Err(unknown_name_error(&Argument::new("others", given), given, &contests));
            }
            // An option that `others` has renamed is already listed in the text.
            for (contest, option) in found {
                if !contest.lists.other_names().any(|other| other == option_name(option)) {
                    self.contest_mut(&contest.id)?.others.push(unspanned(option_name(option).to_owned()));
                }
            }
        }
        Ok(())
    }

    /// Applies `--threshold-in` and `--list-threshold` to the contests of lists under a custom rule.
    pub(super) fn apply_thresholds(&mut self) -> Result<(), ImportError> {
        let details = &self.request.details;
        if details.threshold_in.is_none() && details.list_thresholds.is_empty() {
            return Ok(());
        }
        let contests =
            self.contests_where(|contest| matches!(contest.kind, ContestKind::Custom(CustomRule::PartyList { .. })))?;
        if contests.is_empty() {
            let option = if details.threshold_in.is_some() { "--threshold-in" } else { "--list-threshold" };
            return Err(option_error(option, msg!("requires-party-list-rule")));
        }
        if let Some(threshold_in) = details.threshold_in {
            for contest in &contests {
                self.contest_mut(&contest.id)?.set_threshold_in(threshold_in);
            }
        }
        for (given, share) in &details.list_thresholds {
            let with_list =
                |contest| Some(contest).zip(find_option(contest, given).filter(|list| list.role == Role::Contender));
            let found: Vec<_> = contests.iter().filter_map(with_list).collect();
            if found.is_empty() {
                return Err(unknown_name_error(
                    &Argument::new("list-threshold", format!("{given}={}", threshold::format(*share))),
                    given,
                    &contests,
                ));
            }
            for (contest, list) in found {
                self.contest_mut(&contest.id)?.set_threshold(option_name(list), *share);
            }
        }
        Ok(())
    }
}

/// Finds a candidate or list by name or ID, falling back to a match that ignores case and spacing.
fn find_option<'c>(contest: &'c Contest, given: &str) -> Option<&'c BallotOption> {
    let options = || all_options(contest).filter(|option| matches!(option.role, Role::Contender | Role::WriteIn));
    options()
        .find(|option| option.is_called(given))
        .or_else(|| options().find(|option| names_match(option_name(option), given)))
}

/// Returns the write-in option if `given` is one of the labels that ballot readers count as a write-in.
fn write_in_option<'c>(contest: &'c Contest, given: &str) -> Option<&'c BallotOption> {
    if words::option_role(given) == Role::WriteIn {
        all_options(contest).find(|option| option.role == Role::WriteIn)
    } else {
        None
    }
}

fn unknown_name_error(argument: &Argument, given: &str, contests: &[Contest]) -> ImportError {
    let options = contests.iter().flat_map(all_options);
    let meant = did_you_mean(given, options.filter(|option| option.role == Role::Contender).map(option_name));
    option_error(&argument.to_string(), msg!("name-matches-no-option", meant))
}
