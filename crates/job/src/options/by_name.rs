//! Parses election options by their command-line names.

use std::str::FromStr;

use jiff::civil::Date;
use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{
    DraftChoices, ReadOptions, invalid_value, parse_flag, parse_threshold, require_percent, split_name,
};
use saylau_sources::ballots::Scanner;
use saylau_sources::values;
use saylau_tally::annulment::Area;
use saylau_tally::law::Edition;
use saylau_tally::rules::ranked::SkippedRanks;
use saylau_tally::{Kind, Threshold};
use serde::de::DeserializeOwned;

use super::request::{Controls, Decisions, Details, Hierarchy, Voters};
use super::voter_number::VoterNumber;
use crate::decided::find_edition;
use crate::input::InputKind;

/// All settings of an election other than its inputs.
#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each field is an independent flag")]
pub(crate) struct Settings {
    pub choices: DraftChoices,
    pub details: Details,
    pub decisions: Decisions,
    /// How the files are read. The profile is set when the inputs are resolved.
    pub reading: ReadOptions,
    /// Whether the caller declared the input to be an election folder.
    pub is_stored: bool,
    pub profile: Option<String>,
    pub commission_name: Option<String>,
    pub hierarchy: Hierarchy,
    /// The attached files that options refer to by name.
    pub named_files: Vec<(InputKind, String)>,
    pub edition: Option<&'static Edition>,
    pub quorum: Option<Threshold>,
    /// The error to report for `--threshold` unless it is that of party lists.
    pub threshold_error: Option<Message>,
    pub controls: Controls,
    pub is_provisional: bool,

    pub merge_small: bool,
    pub no_merge_small: bool,
    /// Whether to hold stations that would reveal a vote where possible, and else to count them, instead of asking.
    pub holds_small: bool,
    pub scanner: Scanner,
    pub group_by: Option<String>,
    pub max_bytes: Option<u64>,
}

/// An unparsed option value, with the option's name for error messages.
#[derive(Clone, Copy)]
struct Value<'v> {
    option: &'v str,
    text: &'v str,
}

impl Value<'_> {
    fn invalid(self) -> Message {
        invalid_value(self.option, self.text)
    }

    fn non_empty(self) -> Result<String, Message> {
        Some(self.text.to_owned()).filter(|text| !text.is_empty()).ok_or_else(|| self.invalid())
    }

    fn parse<T: FromStr>(self) -> Result<T, Message> {
        self.text.parse().map_err(|_| self.invalid())
    }

    fn parse_positive(self) -> Result<u64, Message> {
        values::figure(self.text).filter(|number| *number > 0).ok_or_else(|| self.invalid())
    }

    fn parse_day(self) -> Result<Date, Message> {
        values::day(self.text).ok_or_else(|| self.invalid())
    }

    fn parse_choice<T: Copy>(self, choices: &[T], name: fn(T) -> &'static str) -> Result<T, Message> {
        choices.iter().copied().find(|choice| name(*choice) == self.text).ok_or_else(|| self.invalid())
    }

    /// Parses a word as `election.toml` spells it.
    fn parse_word<T: DeserializeOwned>(self) -> Result<T, Message> {
        toml::Value::from(self.text).try_into().map_err(|_| self.invalid())
    }

    fn parse_bool(self) -> Result<bool, Message> {
        parse_flag(self.text).ok_or_else(|| self.invalid())
    }
}

/// Splits `NAME=SHARE`.
pub(crate) fn split_list_threshold(text: &str) -> Option<(&str, &str)> {
    let (list, share) = split_name(text);
    Some((list?, share)).filter(|(_, share)| !share.is_empty())
}

impl Settings {
    pub(crate) fn set(&mut self, option: &str, text: &str) -> Result<(), Message> {
        let (value, owned) = (Value { option, text }, text.to_owned());
        let Self { choices, details, decisions, hierarchy, named_files, .. } = self;
        match option {
            "kind" => choices.kind = value.parse_choice(Kind::OF_ELECTION, Kind::name)?,
            "rule" | "seats" | "base" | "votes-each" => choices.set(option, text)?,
            "threshold" => {
                choices.set(option, text)?;
                if let (Some(threshold), (None, _)) = (choices.threshold, split_name(text)) {
                    self.threshold_error = require_percent(option, text, threshold).err();
                }
            }
            "threshold-in" => details.threshold_in = Some(value.parse_word()?),
            "list-threshold" => {
                let (list, share) = split_list_threshold(text).ok_or_else(|| msg!("invalid-list-threshold", text))?;
                details.list_thresholds.push((list.to_owned(), parse_threshold(option, text, share)?));
            }
            "others" => details.others.push(value.non_empty()?),

            "method" => choices.method = Some(value.parse_word()?),
            "date" => choices.date = Some(value.parse_day()?),
            "id" => choices.id = Some(owned),
            "title" => choices.title = Some(owned),

            "profile" => self.profile = Some(owned),

            "second-round" => named_files.push((InputKind::SecondRound, owned)),
            "second-date" => details.second_date = Some(value.parse_day()?),
            "round" => {
                details.is_runoff =
                    value.parse_choice(&[false, true], |is_runoff| if is_runoff { "2" } else { "1" })?;
            }
            "withdrawn" => details.withdrawn.push(owned),
            "voters" => match VoterNumber::parse(text) {
                Some(number) => details.voters = Some(Voters::Number(number)),
                None if text.bytes().all(|byte| b"0123456789.,".contains(&byte)) => return Err(value.invalid()),
                None => named_files.push((InputKind::Voters, owned)),
            },
            "present" => details.present = Some(value.parse_positive()?),
            "candidates" => named_files.push((InputKind::Candidates, owned)),
            "amends-constitution" => details.amends_constitution = Some(value.parse_bool()?),

            "overvote" => choices.ranked.overvote = Some(value.parse_word()?),
            "repeated" => choices.ranked.repeated = Some(value.parse_word()?),
            "ties" => choices.ranked.ties = Some(value.parse_word()?),
            "skipped-ranks" if text == "any" => choices.ranked.skipped_ranks = Some(SkippedRanks::Any),
            "skipped-ranks" => choices.ranked.skipped_ranks = Some(SkippedRanks::AtMost(value.parse()?)),
            "batch" => choices.ranked.batch = value.parse_bool()?,
            "until-two" => choices.ranked.until_two = value.parse_bool()?,

            "lot" => decisions.lots.push(owned),
            "ruling" => decisions.rulings.push(owned),
            "accept" => decisions.accepted.push(owned),
            "reason" => decisions.reason = Some(value.non_empty()?),
            "decided-on" => decisions.day = Some(value.parse_day()?),
            "decided-by" => decisions.author = Some(value.non_empty()?),
            "remove" => decisions.removed.push(value.non_empty()?),
            "replace" => decisions.replace = value.parse_bool()?,
            "corrections" => named_files.push((InputKind::Corrections, owned)),
            "annul" => {
                let place = text.split_once('=').and_then(|(area, place)| {
                    let area = Area::ALL.into_iter().find(|known| known.name() == area.trim())?;
                    (!place.trim().is_empty()).then(|| (area, place.trim().to_owned()))
                });
                decisions.annulled.push(place.ok_or_else(|| msg!("invalid-annul-option", text))?);
            }
            "annul-in" => decisions.annulled_in.push(value.non_empty()?),
            "votes-again" => decisions.votes_again = Some(value.parse_bool()?),
            "repeat-voting" => named_files.push((InputKind::RepeatVoting, owned)),
            "repeat-date" => decisions.repeat_date = Some(value.parse_day()?),
            "commission" => named_files.push((InputKind::Commission, owned)),
            "commission-name" => self.commission_name = Some(value.non_empty()?),

            "part" => hierarchy.part = Some(Value { option, text: text.trim() }.non_empty()?),
            "lower-commissions" => named_files.push((InputKind::LowerCommissions, owned)),
            "lists" => named_files.push((InputKind::Lists, owned)),
            "completes" => named_files.push((InputKind::Completed, owned)),
            "previous" => named_files.push((InputKind::Previous, owned)),
            "by-election" => hierarchy.is_by_election = value.parse_bool()?,
            "law" => self.edition = Some(find_edition(text)?),
            "quorum" => self.quorum = Some(require_percent(option, text, parse_threshold(option, text, text)?)?),
            "expect" if text.contains('=') => {
                self.controls.add_figures(text).ok_or_else(|| msg!("invalid-expect-option", text))?;
            }
            "expect" => named_files.push((InputKind::Controls, value.non_empty()?)),
            "provisional" => self.is_provisional = value.parse_bool()?,
            "merge-small" => self.merge_small = value.parse_bool()?,
            "no-merge-small" => self.no_merge_small = value.parse_bool()?,
            "max-bytes" => self.max_bytes = Some(value.parse_positive()?),
            _ => self.reading.set(option, text)?,
        }
        Ok(())
    }

    /// Returns whether to merge small stations, or `None` if no option says so.
    pub(crate) fn merges_small(&self) -> Option<bool> {
        (self.merge_small || self.no_merge_small).then_some(self.merge_small)
    }

    /// Returns `true` if any option says how files are opened, or what their columns, rows or names mean.
    pub(crate) fn has_file_options(&self) -> bool {
        self.reading != ReadOptions { confirmed: self.reading.confirmed.clone(), ..ReadOptions::default() }
    }
}
