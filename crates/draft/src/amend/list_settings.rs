//! Applies `--others`, `--threshold-in`, `--list-threshold` and the seats of each constituency.

use saylau_columns::words::key;
use saylau_ingest::Loaded;
use saylau_sheets::nearest::did_you_mean;
use saylau_statement::compile::{threshold_toml, visible};
use saylau_tally::election::{BallotOption, Contest, ContestKind, Role};
use saylau_tally::message::{Message, say};
use saylau_tally::rules::Rule;
use saylau_tally::text::Id;
use saylau_tally::{ListSettings, ThresholdIn};
use toml_edit::{Array, InlineTable, Item, Table, Value, value};

use super::Election;
use super::candidates::name;
use super::text::{ElectionText, inner, number};
use crate::ask::error::refused;
use crate::ask::{Argument, DraftError, TallyError};
use crate::words::choices::stands_for_others;

impl Election<'_> {
    /// Gives each constituency the seats that the tables state for it.
    pub(super) fn enter_district_seats(&mut self) -> Result<(), TallyError> {
        let all = self.request.district_seats;
        if all.is_empty() {
            return Ok(());
        }
        for contest in self.contests()? {
            for paper in &contest.constituencies {
                let is_alike = |(written, _): &(&String, _)| key(written) == key(paper.id.as_str());
                let seats = all.get(paper.id.as_str()).or_else(|| Some(all.iter().find(is_alike)?.1));
                let why = || say!("no row states the seats of “{}”; fill them in", visible(paper.id.as_str()));
                let seats = *seats.ok_or_else(|| DraftError::File(why()))?;
                self.text_mut()?.constituency(&contest, &paper.id).insert("seats", number(seats));
            }
            inner(self.text_mut()?.contest(&contest.id), "rule").and_then(|rule| rule.remove("seats"));
        }
        Ok(())
    }

    /// Applies `--others` to the first rounds, or to the `runoffs`, that have the name. A first round must have it.
    pub(super) fn enter_others(&mut self, runoffs: bool) -> Result<(), TallyError> {
        for given in &self.request.hints.others {
            let mut contests = self.contests()?;
            contests.retain(|contest| contest.first_round().is_some() == runoffs);
            let meant = |contest| Some(contest).zip(find(contest, given).or_else(|| write_ins(contest, given)));
            let found: Vec<_> = contests.iter().filter_map(meant).collect();
            if found.is_empty() && !runoffs {
                return Err(unknown(&Argument::new("others", given), given, &contests).into());
            }
            // An option that `others` has renamed is in the text already.
            for (contest, option) in found {
                if !self.loaded.list_settings(contest).other_names().any(|other| other == name(option)) {
                    add_others(self.text_mut()?.contest(&contest.id), name(option));
                }
            }
        }
        Ok(())
    }

    /// Applies `--threshold-in` and `--list-threshold` to the contests of lists under a custom rule.
    pub(super) fn enter_thresholds(&mut self) -> Result<(), TallyError> {
        let hints = self.request.hints;
        if hints.threshold_in.is_none() && hints.list_thresholds.is_empty() {
            return Ok(());
        }
        let mut contests = self.contests()?;
        contests.retain(|contest| matches!(contest.kind, ContestKind::Custom(Rule::PartyList { .. })));
        if contests.is_empty() {
            let option = if hints.threshold_in.is_some() { "--threshold-in" } else { "--list-threshold" };
            return Err(refused(option, say!("it needs --rule party-list")).into());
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
                return Err(
                    unknown(&Argument::new("list-threshold", format!("{given}={share}")), given, &contests).into()
                );
            }
            for (contest, list) in found {
                set_threshold(self.text_mut()?.contest(&contest), &list, share);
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
        .or_else(|| options().find(|option| key(name(option)) == key(given)))
}

/// The option for write-ins, if `given` is one of the labels that a reader of ballots counts under it.
fn write_ins<'c>(contest: &'c Contest, given: &str) -> Option<&'c BallotOption> {
    let mut options = contest.constituencies.iter().flat_map(|paper| &paper.options);
    options.find(|option| option.role == Role::WriteIn).filter(|_| stands_for_others(given))
}

fn unknown(argument: &Argument, given: &str, contests: &[Contest]) -> DraftError {
    let options = contests.iter().flat_map(|contest| &contest.constituencies).flat_map(|paper| &paper.options);
    let meant: Message = did_you_mean(given, options.filter(|option| option.role == Role::Contender).map(name));
    refused(&argument.to_string(), say!("no candidate or list has this name; {meant}write it as the files do"))
}

fn add_others(contest: &mut Table, name: &str) {
    if let Some(all) = contest.entry("others").or_insert(value(Array::new())).as_array_mut()
        && all.iter().all(|other| other.as_str() != Some(name))
    {
        all.push(name);
    }
}

fn set_threshold_in(contest: &mut Table, threshold_in: ThresholdIn) {
    inner(contest, "rule").and_then(|rule| rule.insert("threshold_in", value(threshold_in.name())));
}

fn set_threshold(contest: &mut Table, list: &str, share: &str) {
    let all = inner(contest, "rule").map(|rule| rule.entry("list_threshold").or_insert(value(InlineTable::new())));
    if let (Some(all), Ok(threshold)) = (all.and_then(Item::as_table_like_mut), threshold_toml(share).parse::<Value>())
    {
        all.insert(list, value(threshold));
    }
}

impl ElectionText {
    /// Adds `settings` to those of a contest.
    pub(super) fn add_list_settings(&mut self, contest: &Id, settings: &ListSettings) {
        let table = self.contest(contest);
        settings.other_names().for_each(|name| add_others(table, name));
        settings.list_thresholds().for_each(|(list, threshold)| set_threshold(table, list, &threshold.written()));
        if settings.is_national() {
            set_threshold_in(table, ThresholdIn::Nation);
        }
    }
}

/// Returns the text of an `election.toml` with the list settings of the same contests in `loaded`.
pub fn with_list_settings(toml: &str, loaded: &Loaded) -> Result<String, DraftError> {
    let mut text = ElectionText::parse(toml)?;
    for contest in &loaded.election.contests {
        text.add_list_settings(&contest.id, &loaded.list_settings(contest));
    }
    Ok(text.to_string())
}
