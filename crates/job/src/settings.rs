//! The options of an election by the names that the command line gives them.

use std::str::FromStr;

use saylau_ballots::Scanner;
use saylau_inspect::ask::Argument;
use saylau_inspect::{Controls, Decisions, DraftChoices, DraftKind, DraftRule, Hints, RowFilter, Voters};
use saylau_sheets::form::Keep;
use saylau_tally::ThresholdIn;
use saylau_tally::message::{Message, say};

use crate::election::Holds;

/// The keys of a ranked rule, in the order in which `election.toml` has them.
const RANKED: [&str; 6] = ["overvote", "skipped_ranks", "repeated", "ties", "batch", "until_two"];

/// All that is said of an election but its inputs.
#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is an option that is there or not")]
pub(crate) struct Settings {
    pub choices: DraftChoices,
    pub hints: Hints,
    pub decisions: Decisions,
    pub only: Vec<RowFilter>,
    pub skip: Vec<RowFilter>,
    /// Whether the caller has said that the input is an election's folder.
    pub is_stored: bool,
    pub is_strict: bool,
    pub profile: Option<String>,
    pub commission_name: Option<String>,
    pub part: Option<String>,
    /// The attached files that options name.
    pub named: Vec<(Holds, String)>,
    pub law: Option<String>,
    pub quorum: Option<String>,
    pub controls: Controls,
    pub is_provisional: bool,
    pub merges_small: bool,
    pub scanner: Scanner,
    pub max_bytes: Option<u64>,
}

/// The value of an option.
#[derive(Clone, Copy)]
struct Value<'v> {
    option: &'v str,
    text: &'v str,
}

impl<'v> Value<'v> {
    fn wrong(self) -> Message {
        say!("--{} does not take “{}”; `saylau certify --help` says what it takes", self.option, self.text)
    }

    fn text(self) -> Result<String, Message> {
        Some(self.text.to_owned()).filter(|text| !text.is_empty()).ok_or_else(|| self.wrong())
    }

    fn parsed<T: FromStr>(self) -> Result<T, Message> {
        self.text.parse().map_err(|_| self.wrong())
    }

    fn positive(self) -> Result<u64, Message> {
        self.parsed().ok().filter(|number| *number > 0).ok_or_else(|| self.wrong())
    }

    fn among<T: Copy>(self, all: &[T], name: fn(T) -> &'static str) -> Result<T, Message> {
        all.iter().copied().find(|one| name(*one) == self.text).ok_or_else(|| self.wrong())
    }

    fn word(self, words: &[&'static str]) -> Result<String, Message> {
        self.among(words, |word| word).map(str::to_owned)
    }

    fn yes(self) -> Result<bool, Message> {
        Ok(matches!(&*self.word(&["yes", "true", "no", "false"])?, "yes" | "true"))
    }

    fn pair(self) -> Result<(&'v str, &'v str), Message> {
        self.text.split_once('=').ok_or_else(|| self.wrong())
    }

    fn filter(self, make: fn(&str, &str) -> RowFilter) -> Result<RowFilter, Message> {
        let (column, value) = self.pair()?;
        if column.trim().is_empty() { Err(self.wrong()) } else { Ok(make(column, value)) }
    }
}

/// Splits `NAME=SHARE`. The name may contain `=`, and the share may begin with `>=`.
fn split_list_threshold(text: &str) -> Option<(&str, &str)> {
    let (list, share) = text.rsplit_once("=>=").or_else(|| text.rsplit_once('='))?;
    Some((list.trim(), share.trim())).filter(|(list, share)| !list.is_empty() && !share.is_empty())
}

impl Settings {
    pub(crate) fn set(&mut self, option: &str, text: &str) -> Result<(), Message> {
        let (value, own) = (Value { option, text }, text.to_owned());
        let Self { choices, hints, decisions, .. } = self;
        match option {
            "kind" => choices.kind = value.among(DraftKind::ALL, DraftKind::name)?,
            "rule" => choices.rule = Some(value.among(DraftRule::ALL, DraftRule::name)?),
            "seats" => choices.seats = Some(value.positive()?),
            "threshold" => choices.bar = Some(own),
            "threshold-in" => {
                hints.threshold_in =
                    Some(value.among(&[ThresholdIn::Constituency, ThresholdIn::Nation], ThresholdIn::name)?);
            }
            "list-threshold" => {
                let (list, share) = split_list_threshold(text).ok_or_else(|| {
                    say!("--list-threshold takes a name and a share, such as \"Unity=8\", and not “{text}”")
                })?;
                hints.list_thresholds.push((list.to_owned(), share.to_owned()));
            }
            "others" => hints.others.push(value.text()?),
            "base" => choices.base = Some(value.word(&["ballots", "valid"])?),
            "method" => {
                choices.method =
                    Some(value.word(&["largest-remainders", "d-hondt", "sainte-lague", "scotland", "portland"])?);
            }
            "date" => choices.date = Some(value.parsed()?),
            "id" => choices.id = Some(own),
            "title" => choices.title = Some(own),
            "contest" => choices.contest = Some(own),
            "column" => choices.columns.push(own),
            "votes-each" if text == "any" => choices.votes_each = Some(DraftChoices::ANY_NUMBER),
            "votes-each" => choices.votes_each = Some(value.positive()?),
            "encoding" => choices.encoding = Some(own),
            "member" => choices.member = Some(own),
            "sheet" => choices.sheet = Some(own),
            "reading" => choices.reading = Some(value.parsed()?),
            "only" => self.only.push(value.filter(RowFilter::only)?),
            "skip" => self.skip.push(value.filter(RowFilter::skip)?),
            "strict" => self.is_strict = value.yes()?,
            "profile" => self.profile = Some(own),

            "second-round" => self.named.push((Holds::SecondRound, own)),
            "second-date" => hints.second_date = Some(value.parsed()?),
            "round" => hints.is_runoff = value.word(&["1", "2"])? == "2",
            "withdrawn" => hints.withdrawn.push(own),
            "voters" => match Voters::number(text) {
                Some(number) => hints.voters = Some(Voters::Number(number)),
                None if text.bytes().all(|byte| b"0123456789.,".contains(&byte)) => {
                    return Err(say!(
                        "--voters takes a whole number without points or commas; if it has decimals, multiply it and all weights by 10 or 100"
                    ));
                }
                None => self.named.push((Holds::Voters, own)),
            },
            "present" => hints.present = Some(value.positive()?),
            "candidates" => self.named.push((Holds::Candidates, own)),
            "invalid" => hints.invalid.push(own),
            "same" => hints.same.push(Argument::parse_same(text).ok_or_else(|| value.wrong())?),
            "amends-constitution" => hints.amends_constitution = Some(value.yes()?),
            "keep" => hints.keep = Some(value.among(&[Keep::First, Keep::Last, Keep::Every], Keep::name)?),

            "overvote" | "repeated" => self.rank(option, Some(format!("\"{}\"", value.word(&["ends", "ignored"])?))),
            "ties" => self.rank(option, Some(format!("\"{}\"", value.word(&["lot", "earlier-rounds"])?))),
            "skipped-ranks" if text == "any" => self.rank(option, Some("\"any\"".to_owned())),
            "skipped-ranks" => self.rank(option, Some(value.parsed::<u32>()?.to_string())),
            "batch" | "until-two" => self.rank(option, value.yes()?.then(|| true.to_string())),

            "lot" => decisions.lots.push(own),
            "ruling" => decisions.rulings.push(own),
            "accept" => decisions.accepted.push(own),
            "reason" => decisions.reason = Some(value.text()?),
            "decided-on" => decisions.day = Some(value.parsed()?),
            "decided-by" => decisions.author = Some(value.text()?),
            "corrections" => self.named.push((Holds::Corrections, own)),
            "commission" => self.named.push((Holds::Commission, own)),
            "commission-name" => self.commission_name = Some(value.text()?),

            "part" => self.part = Some(Value { option, text: text.trim() }.text()?),
            "lower-commissions" => self.named.push((Holds::LowerCommissions, own)),
            "lists" => self.named.push((Holds::Lists, own)),
            "law" => self.law = Some(own),
            "quorum" => self.quorum = Some(value.text()?),
            "expect" if text.contains('=') => self
                .controls
                .state(text)
                .ok_or_else(|| say!("--expect takes ballots=N, invalid=N, stations=N or a file, and not “{text}”"))?,
            "expect" => self.named.push((Holds::Controls, value.text()?)),
            "provisional" => self.is_provisional = value.yes()?,
            "merge-small" => self.merges_small = value.yes()?,
            "max-bytes" => self.max_bytes = Some(value.positive()?),
            _ => return Err(say!("an election has no option “{option}”; `saylau certify --help` lists them")),
        }
        Ok(())
    }

    /// Sets a key of a ranked rule to a value as `election.toml` has it, or takes it away.
    fn rank(&mut self, option: &str, value: Option<String>) {
        let (keys, wanted) = (&mut self.choices.ranked, option.replace('-', "_"));
        keys.retain(|(key, _)| *key != wanted);
        keys.extend(RANKED.into_iter().find(|key| *key == wanted).zip(value));
        keys.sort_by_key(|(key, _)| RANKED.iter().position(|other| other == key));
    }

    /// Whether a kind or a rule is named.
    pub(crate) fn elects(&self) -> bool {
        self.choices.kind != DraftKind::Custom || self.choices.rule.is_some()
    }

    /// Whether anything is said of the columns, the rows or the opening of files.
    pub(crate) fn tells_of_files(&self) -> bool {
        self.of_files() != DraftChoices::default() || !(self.only.is_empty() && self.skip.is_empty()) || self.is_strict
    }

    /// The choices that are about files, and not about the election.
    pub(crate) fn of_files(&self) -> DraftChoices {
        let DraftChoices { columns, encoding, member, sheet, contest, reading, .. } = self.choices.clone();
        DraftChoices { columns, encoding, member, sheet, contest, reading, ..DraftChoices::default() }
    }
}
