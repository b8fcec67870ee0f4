//! Validates the names in the party list settings against the ballot papers, and marks the options that aggregate other
//! lists.

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, msg};
use saylau_manifest::{ElectionFile, StatedLists};
use saylau_sources::error::Error;
use saylau_sources::nearest::did_you_mean;
use saylau_tally::ListSettings;
use saylau_tally::election::{BallotOption, Contest, Election, Role};
use saylau_tally::text::{Language, Text};
use toml::Spanned;

/// The name given to the "other lists" option, if a ballot paper has only one such option.
const OTHER_LISTS: Message = msg!("title-other-lists");

/// Applies the party list settings to the contests of `election`.
pub(crate) fn apply(file: &ElectionFile, election: &mut Election) -> Result<(), Error> {
    let is_part = election.part.is_some();
    for (contest, stated) in election.contests.iter_mut().zip(&file.extra().list_settings) {
        // A list need not be on the ballot in every part of an election.
        if !is_part {
            validate(file, contest, stated)?;
        }
        let settings = mark_others(contest, stated).threshold_in(stated.threshold_in);
        contest.lists =
            stated.thresholds.iter().fold(settings, |all, (name, bar)| all.list_threshold(name.get_ref(), *bar));
    }
    Ok(())
}

fn other_lists() -> Text {
    let name = |language| Some(OTHER_LISTS.get(language).to_owned());
    Text { kk: name(Language::Kazakh), ru: name(Language::Russian), en: name(Language::English) }
}

/// Returns `true` if `option` is the "other lists" option called `name`. The standard name also matches, because an
/// option that was renamed and written back to `election.toml` no longer has its original name.
fn is_others(option: &BallotOption, name: &str) -> bool {
    matches!(option.role, Role::Contender | Role::WriteIn)
        && (option.is_called(name) || (option.role == Role::WriteIn && option.name == other_lists()))
}

fn validate(file: &ElectionFile, contest: &Contest, stated: &StatedLists) -> Result<(), Error> {
    let options = || contest.constituencies.iter().flat_map(|paper| &paper.options);
    let unknown_name = |name: &Spanned<String>| {
        let meant = did_you_mean(name.get_ref(), options().map(|option| option.name.get(Language::English)));
        let error = file.invalid(name, msg!("option-name-not-found", name = name.get_ref()));
        error.help(msg!("hint-spell-as-ballot", meant))
    };
    if let Some(name) = stated.others.iter().find(|name| !options().any(|option| is_others(option, name.get_ref()))) {
        return Err(unknown_name(name));
    }
    let mut seen = BTreeSet::new();
    for (name, _) in &stated.thresholds {
        let is_list = |option: &&BallotOption| {
            option.role == Role::Contender && !stated.others.iter().any(|others| is_others(option, others.get_ref()))
        };
        let lists = options().filter(is_list).filter(|option| option.is_called(name.get_ref()));
        let lists: BTreeSet<&str> = lists.map(BallotOption::list_key).collect();
        if lists.is_empty() {
            return Err(unknown_name(name));
        }
        if !lists.into_iter().all(|list| seen.insert(list)) {
            return Err(file.invalid(name, msg!("list-threshold-twice", name = name.get_ref())));
        }
    }
    Ok(())
}

/// Assigns the write-in role to the "other lists" options and returns settings with their final names. A ranked count
/// needs only the role.
fn mark_others(contest: &mut Contest, stated: &StatedLists) -> ListSettings {
    let (has_lists, is_ranked) = (contest.may_have_lists(), contest.ranked_reading().is_some());
    let mut settings = ListSettings::new();
    for paper in &mut contest.constituencies {
        let is_stated = |option: &&mut BallotOption| stated.others.iter().any(|name| is_others(option, name.get_ref()));
        let others: Vec<&mut BallotOption> = paper.options.iter_mut().filter(is_stated).collect();
        let is_only = others.len() == 1;
        for option in others {
            option.role = Role::WriteIn;
            if has_lists && is_only {
                (option.name, option.party) = (other_lists(), None);
            }
            if !is_ranked {
                settings = settings.others(option.name.get(Language::English));
            }
        }
    }
    settings
}
