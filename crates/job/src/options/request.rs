//! The user's inputs and options, in the form that the importer and the amendments use.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::civil::Date;
use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{Answer, Argument, DraftChoices, ImportError, Question, ReadOptions, joined, words};
use saylau_ingest::{Check, Options};
use saylau_manifest::manifest::CommissionFormat;
use saylau_sources::input::InputPath;
use saylau_tally::annulment::Area;
use saylau_tally::election::Role;
use saylau_tally::law::Edition;
use saylau_tally::{Kind, Threshold, ThresholdIn};

use super::voter_number::VoterNumber;

/// The name under which write-ins are counted in an election governed by the law.
const OTHER_CANDIDATES: &str = "Other candidates";

/// The keys of `[[expect]]`.
pub(crate) const FIGURES: [&str; 3] = ["ballots", "invalid", "stations"];

/// The input files with all options.
#[derive(Clone)]
pub(crate) struct Request<'a> {
    /// Files and folders of votes, an election folder, or signed results.
    pub paths: &'a [InputPath],
    pub choices: DraftChoices,
    pub reading: ReadOptions,
    pub details: Details,
    pub decisions: &'a Decisions,
    pub controls: &'a Controls,
    pub hierarchy: &'a Hierarchy,
    pub commission: Option<CommissionFormat>,
    /// The edition of the law, if it is not the one in force on the day of voting.
    pub edition: Option<&'static Edition>,
    /// The day of voting, if the user specified it. The date in `choices` may be a placeholder.
    pub day: Option<Date>,
    pub quorum: Option<Threshold>,
    pub options: Options<'a>,
    pub purpose: Purpose,
    /// Whether the count goes on, so that the table of voters may have places without figures.
    pub is_provisional: bool,
    pub passes: Arc<saylau_ingest::Files>,
}

/// The purpose of a plan.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// To add up the votes.
    Sums,
    /// To determine who is elected, without saving the election.
    Outcome,
    /// To write the folder of an election, which may be counted later.
    Draft,
    /// To write the folder and its result.
    Result,
}

/// Details of an election that its files of votes do not contain.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Details {
    pub second_round: Vec<InputPath>,
    pub second_date: Option<Date>,
    /// Whether the main input files are themselves a second round.
    pub is_runoff: bool,
    /// The candidates who withdrew between the rounds.
    pub withdrawn: Vec<String>,
    /// How many electors were present at a sitting.
    pub present: Option<u64>,
    pub voters: Option<Voters>,
    /// The table of candidates.
    pub candidates: Option<InputPath>,
    pub amends_constitution: Option<bool>,
    /// The names under which votes for unnamed lists or candidates are grouped.
    pub others: Vec<String>,
    pub threshold_in: Option<ThresholdIn>,
    /// The lists that have their own threshold.
    pub list_thresholds: Vec<(String, Threshold)>,
}

/// The value of `--voters`.
#[derive(Clone, PartialEq)]
pub(crate) enum Voters {
    /// The number of voters in the only constituency.
    Number(VoterNumber),
    /// A table by station, constituency or region, or with a row for each voter.
    Table(InputPath),
}

/// The decisions of a commission.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Decisions {
    /// The winners of drawn lots, in the order of the ties.
    pub lots: Vec<String>,
    /// The candidates, or interpretations of the law, chosen by rulings.
    pub rulings: Vec<String>,
    /// The codes of the blocking findings that the commission accepts.
    pub accepted: Vec<String>,
    /// Whether late files replace the protocols of stations that are already counted.
    pub replace: bool,
    /// The files of a stored election that are no longer counted.
    pub removed: Vec<String>,
    /// The reason for the decisions.
    pub reason: Option<String>,
    pub day: Option<Date>,
    pub author: Option<String>,
    /// The table of corrected figures.
    pub corrections: Option<InputPath>,
    /// The places whose vote is annulled.
    pub annulled: Vec<(Area, String)>,
    /// The contests that the annulments are limited to.
    pub annulled_in: Vec<String>,
    /// Whether the annulled places vote again.
    pub votes_again: Option<bool>,
    /// The files of a repeat voting.
    pub repeat_voting: Vec<InputPath>,
    pub repeat_date: Option<Date>,
}

/// The control figures that a count must match.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Controls {
    pub overall: BTreeMap<&'static str, u64>,
    pub tables: Vec<InputPath>,
}

/// The options that relate a result to other commissions and results.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Hierarchy {
    /// The part of the election that is certified, if it is not the whole.
    pub part: Option<String>,
    /// The tables of the lower commissions' members, or folders of them.
    pub lower_commissions: Vec<InputPath>,
    /// The table of the party lists' candidates.
    pub lists: Option<InputPath>,
    /// The result whose seats this election fills.
    pub completes: Option<InputPath>,
    /// Whether those seats were filled and have become vacant.
    pub is_by_election: bool,
    /// The result of an earlier election, which the report compares with.
    pub previous: Option<InputPath>,
}

impl Decisions {
    /// Returns `true` if a decision changes the figures that are counted.
    pub(crate) fn changes_figures(&self) -> bool {
        self.corrections.is_some()
            || !self.removed.is_empty()
            || !self.annulled.is_empty()
            || !self.repeat_voting.is_empty()
    }
}

impl Details {
    pub(crate) fn voter_table(&self) -> Option<&InputPath> {
        if let Some(Voters::Table(path)) = &self.voters { Some(path) } else { None }
    }

    /// Returns the tables of candidates and of voters.
    pub(crate) fn tables(&self) -> impl Iterator<Item = InputPath> {
        self.candidates.iter().chain(self.voter_table()).cloned()
    }
}

impl Controls {
    /// Adds figures of the whole election, such as `ballots=500,invalid=9`. Returns `None` if `text` is invalid.
    pub(crate) fn add_figures(&mut self, text: &str) -> Option<()> {
        // A comma before a digit separates thousands.
        let mut rest = text;
        while !rest.is_empty() {
            let end = rest.match_indices(',').find(|(at, _)| !rest[at + 1..].starts_with(char::is_numeric));
            let pair;
            (pair, rest) = end.map_or((rest, ""), |(at, _)| (&rest[..at], &rest[at + 1..]));
            let (name, figure) = pair.split_once('=')?;
            self.overall.insert(FIGURES.into_iter().find(|known| *known == name.trim())?, words::figure(figure)?);
        }
        Some(())
    }

    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// Returns the error for an option that cannot be applied.
pub(crate) fn option_error(option: &str, reason: Message) -> ImportError {
    joined([Message::same(format!("`{option}`")), reason], ": ").into()
}

/// Returns the error that asks one question.
pub(crate) fn ask(
    check: Check,
    place: impl Into<String>,
    text: Message,
    answers: impl IntoIterator<Item = Answer>,
) -> ImportError {
    Question::new(check, place, text, answers).into()
}

/// Returns the answer that `written` is another spelling of a name, which the user must fill in.
pub(crate) fn other_spelling_answer(written: &str) -> Answer {
    Answer::new([Argument { has_placeholder: true, ..Argument::same(written, "NAME") }], msg!("choice-spelling-of"))
}

/// Returns the error for a date that cannot be compared with the day of voting, because that day is not specified.
pub(crate) fn missing_date_error() -> ImportError {
    msg!("other-dates-need-date").into()
}

impl Request<'_> {
    /// Returns the edition of the law that the user chose, or else the one in force on the day of voting.
    fn applicable_edition(&self) -> Option<&'static Edition> {
        Edition::select(self.edition, self.choices.date)
    }

    /// Returns the files that options refer to. They may be in the same folder as the main files of votes, but must not
    /// be read as such.
    pub(crate) fn side_tables(&self) -> impl Iterator<Item = InputPath> {
        let others = self.controls.tables.iter().chain(&self.hierarchy.lists).chain(&self.decisions.corrections);
        self.details.tables().chain(others.chain(&self.decisions.repeat_voting).cloned())
    }

    /// Returns `true` if an option has to be written into `election.toml` after the count.
    pub(crate) fn has_amendments(&self) -> bool {
        !self.controls.is_empty()
            || *self.hierarchy != Hierarchy::default()
            || self.details != Details::default()
            || *self.decisions != Decisions::default()
    }

    /// Returns `question` as an error, unless the user passed `entry` or the code of its check to `--confirm`.
    pub(crate) fn ask_unless_confirmed(&self, entry: &str, mut question: Question) -> Result<(), ImportError> {
        if self.reading.confirmed.iter().any(|given| given == entry || given == question.check.code()) {
            return Ok(());
        }
        question.answers.push(Answer::new([Argument::new("confirm", entry)], msg!("choice-keep-as-is")));
        Err(question.into())
    }

    /// Asks a question to which the only answers are to follow `hint` or to pass `entry` to `--confirm`.
    pub(crate) fn require_confirmation(
        &self,
        entry: &str,
        check: Check,
        place: &str,
        text: Message,
        hint: Message,
    ) -> Result<(), ImportError> {
        self.ask_unless_confirmed(entry, Question::new(check, place, text, [Answer::advice(hint)]))
    }

    /// Adjusts the kind to the chamber that exists under the applicable law. For an undated outcome that is not saved,
    /// also sets a placeholder date on which that law was in force.
    pub(crate) fn adjust_to_law(&mut self) -> Result<(), ImportError> {
        let is_named = self.edition.is_some();
        self.choices.kind = match (self.choices.kind, self.applicable_edition().map(Edition::has_senate)) {
            (Kind::Majilis, Some(false)) => Kind::KurultaiList,
            (Kind::MajilisList, Some(false)) if is_named => Kind::KurultaiList,
            (Kind::KurultaiList, Some(true)) if is_named => Kind::MajilisList,
            (kind, _) => kind,
        };
        if self.day.is_none() && self.purpose == Purpose::Outcome {
            if self.details.second_date.or(self.decisions.day).is_some() {
                return Err(missing_date_error());
            }
            self.choices.date = self.edition.or(Edition::all().first()).map(Edition::in_force_from);
            // The dates of ballots cannot be compared with a placeholder.
            self.reading.confirmed.push(Check::OtherDay.code().to_owned());
        }
        Ok(())
    }

    /// Renames the write-ins passed to `--others` if the law applies, because its ballot papers have no line for
    /// write-ins.
    pub(crate) fn rename_write_ins(&mut self) {
        let is_by_law = self.choices.kind != Kind::Custom;
        for name in self.details.others.iter_mut().filter(|name| is_by_law && words::option_role(name) == Role::WriteIn)
        {
            let written = std::mem::replace(name, OTHER_CANDIDATES.to_owned());
            self.reading.same.push((written, name.clone()));
        }
    }

    /// Returns a note if the law on the day of voting has a different chamber or threshold from the law of 1998.
    pub(crate) fn other_law_note(&self) -> Option<Message> {
        if self.edition.is_some() {
            return None;
        }
        let law = self.applicable_edition()?;
        let (threshold, threshold_1998) =
            (law.list_bar().value.ratio(), Edition::named("1998")?.list_bar().value.ratio());
        let percent = 100 * threshold.numerator() / threshold.denominator();
        match self.choices.kind {
            Kind::KurultaiList if !law.has_senate() => Some(msg!("date-elects-kurultai", percent)),
            Kind::Majilis | Kind::MajilisList if law.has_senate() && threshold != threshold_1998 => {
                Some(msg!("date-has-other-threshold", percent))
            }
            _ => None,
        }
    }
}
