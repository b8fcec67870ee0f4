//! Applies `--others`, `--threshold-in` and `--list-threshold`.

use crate::names::match_key;
use crate::request::{law_format, refused};
use saylau_i18n::message::{Message, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::{Argument, ImportError, words};
use saylau_manifest::manifest::ThresholdFormat;
use saylau_manifest::threshold;
use saylau_sources::nearest::did_you_mean;
use saylau_tally::election::{BallotOption, Contest, ContestKind, Role};
use saylau_tally::rules::CustomRule;
use saylau_tally::text::Id;
use saylau_tally::{ListSettings, Threshold, ThresholdIn};
use toml_edit::{InlineTable, Item, Table, value};

use super::Editor;
use super::candidates::name;
use super::text::{ElectionText, inner, push_unique, section, serialized};

impl Editor<'_> {
    /// Applies `--others` to the first rounds, or to the `runoffs`, that have the name. A first round must have it.
    pub(super) fn enter_others(&mut self, runoffs: bool) -> Result<(), ImportError> {
        for given in &self.request.hints.others {
            let mut contests = self.contests()?;
            contests.retain(|contest| contest.first_round().is_some() == runoffs);
            let meant = |contest| Some(contest).zip(find(contest, given).or_else(|| write_ins(contest, given)));
            let found: Vec<_> = contests.iter().filter_map(meant).collect();
            if found.is_empty() && !runoffs {
                return Err(unknown(&Argument::new("others", given), given, &contests));
            }
            // An option that `others` has renamed is in the text already.
            for (contest, option) in found {
                if !contest.lists.other_names().any(|other| other == name(option)) {
                    push_unique(self.text_mut()?.contest(&contest.id), "others", name(option));
                }
            }
        }
        Ok(())
    }

    /// Applies `--threshold-in` and `--list-threshold` to the contests of lists under a custom rule.
    pub(super) fn enter_thresholds(&mut self) -> Result<(), ImportError> {
        let hints = &self.request.hints;
        if hints.threshold_in.is_none() && hints.list_thresholds.is_empty() {
            return Ok(());
        }
        let mut contests = self.contests()?;
        contests.retain(|contest| matches!(contest.kind, ContestKind::Custom(CustomRule::PartyList { .. })));
        if contests.is_empty() {
            let option = if hints.threshold_in.is_some() { "--threshold-in" } else { "--list-threshold" };
            return Err(refused(option, msg!("requires-party-list-rule")));
        }
        for (contest, threshold_in) in contests.iter().filter_map(|contest| Some(contest).zip(hints.threshold_in)) {
            set_threshold_in(self.text_mut()?.contest(&contest.id), threshold_in);
        }
        for (given, share) in &hints.list_thresholds {
            let list = |contest: &Contest| {
                let list = find(contest, given).filter(|list| list.role == Role::Contender)?;
                Some((contest.id.clone(), name(list).to_owned()))
            };
            let found: Vec<_> = contests.iter().filter_map(list).collect();
            if found.is_empty() {
                return Err(unknown(
                    &Argument::new("list-threshold", format!("{given}={}", threshold::format(*share))),
                    given,
                    &contests,
                ));
            }
            for (contest, list) in found {
                set_threshold(self.text_mut()?.contest(&contest), &list, *share);
            }
        }
        Ok(())
    }
}

/// The candidate or list that has this name or identifier, or else this name in another case or spacing.
fn find<'c>(contest: &'c Contest, given: &str) -> Option<&'c BallotOption> {
    let options = || {
        let all = contest.constituencies.iter().flat_map(|paper| &paper.options);
        all.filter(|option| matches!(option.role, Role::Contender | Role::WriteIn))
    };
    options()
        .find(|option| option.is_called(given))
        .or_else(|| options().find(|option| match_key(name(option)) == match_key(given)))
}

/// The option for write-ins, if `given` is one of the labels that a reader of ballots counts under it.
fn write_ins<'c>(contest: &'c Contest, given: &str) -> Option<&'c BallotOption> {
    let mut options = contest.constituencies.iter().flat_map(|paper| &paper.options);
    options.find(|option| option.role == Role::WriteIn).filter(|_| words::option_role(given) == Role::WriteIn)
}

fn unknown(argument: &Argument, given: &str, contests: &[Contest]) -> ImportError {
    let options = contests.iter().flat_map(|contest| &contest.constituencies).flat_map(|paper| &paper.options);
    let meant: Message = did_you_mean(given, options.filter(|option| option.role == Role::Contender).map(name));
    refused(&argument.to_string(), msg!("name-matches-no-option", meant))
}

fn set_threshold_in(contest: &mut Table, threshold_in: ThresholdIn) {
    inner(contest, "rule").and_then(|rule| rule.insert("threshold_in", value(threshold_in.name())));
}

fn set_threshold(contest: &mut Table, list: &str, share: Threshold) {
    let all = inner(contest, "rule").map(|rule| rule.entry("list_threshold").or_insert(value(InlineTable::new())));
    if let (Some(all), Some(threshold)) =
        (all.and_then(Item::as_table_like_mut), serialized(&ThresholdFormat::from(share)))
    {
        all.insert(list, threshold);
    }
}

impl ElectionText {
    /// Adds `settings` to those of a contest.
    pub(super) fn add_list_settings(&mut self, contest: &Id, settings: &ListSettings) {
        let table = self.contest(contest);
        for name in settings.other_names() {
            push_unique(table, "others", name);
        }
        settings.list_thresholds().for_each(|(list, threshold)| set_threshold(table, list, threshold));
        if settings.is_national() {
            set_threshold_in(table, ThresholdIn::Nation);
        }
    }
}

/// Returns the text of an `election.toml` with the law of `loaded`, and the list settings of the same contests in it.
///
/// # Errors
///
/// Returns an error if `toml` is not valid TOML.
pub fn with_settings_of(toml: &str, loaded: &Loaded) -> Result<String, ImportError> {
    let mut text = ElectionText::parse(toml)?;
    text.append(&section(|manifest| {
        manifest.law = law_format(loaded.election.named_edition(), loaded.election.quorum());
    }))?;
    for contest in &loaded.election.contests {
        text.add_list_settings(&contest.id, &contest.lists);
    }
    Ok(text.to_string())
}
