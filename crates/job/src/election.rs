//! The [`Election`] builder.

use std::fmt;
use std::path::Path;
use std::sync::Arc;

use jiff::civil::Date;
use saylau_i18n::message::Message;
use saylau_ingest::import::invalid_value;
use saylau_sources::ballots::Scanner;
use saylau_tally::Kind;
use saylau_tally::annulment::Area;

use crate::input::InputKind;
use crate::options::by_name::Settings;
use crate::options::contradictions::Claims;
use crate::options::request::Voters;
use crate::options::voter_number::VoterNumber;
use crate::{Answer, ElectionResult, Error, Input};

/// A builder that describes an election: what is elected, when, and from which files.
///
/// The methods correspond to the options of `saylau certify`. No input is read until you call
/// [`certify`](Self::certify) or [`read`](Self::read).
#[derive(Clone, Default)]
#[must_use]
pub struct Election {
    pub(crate) settings: Settings,
    pub(crate) claims: Claims,
    pub(crate) inputs: Vec<(InputKind, Input)>,
    pub(crate) progress: Option<Arc<dyn Fn(u64) + Send + Sync>>,
    /// The error for the first invalid option, reported when the election is read or certified.
    pub(crate) first_error: Option<Message>,
}

impl Election {
    /// Creates an election governed by the law in force on `date`, the day of voting. To use a custom rule instead,
    /// pass `Kind::Custom` and call [`rule`](Self::rule).
    pub fn new(kind: Kind, date: Date) -> Self {
        let mut election = Self::default();
        (election.settings.choices.kind, election.settings.choices.date) = (kind, Some(date));
        election.checked(Kind::OF_ELECTION.contains(&kind).ok_or_else(|| invalid_value("kind", kind.name())))
    }

    /// Creates an election from a folder that contains an `election.toml`. You can still add late
    /// [files of votes](Self::ballots), a runoff, decisions, corrections and the commission.
    pub fn stored(folder: Input) -> Self {
        let mut election = Self::default();
        election.settings.is_stored = true;
        election.ballots(folder)
    }

    /// Adds a file or folder of votes: individual ballots, totals, or the signed result of a lower commission.
    pub fn ballots(self, input: Input) -> Self {
        self.add(InputKind::Votes, input)
    }

    /// Adds a file or folder of votes for the runoff, which may have begun in a [stored](Self::stored) election.
    pub fn second_round(self, input: Input) -> Self {
        self.add(InputKind::SecondRound, input)
    }

    /// Sets the date of the runoff.
    pub fn second_date(mut self, date: Date) -> Self {
        self.settings.details.second_date = Some(date);
        self
    }

    /// Sets the number of eligible voters, replacing any [`voter_table`](Self::voter_table).
    pub fn voters(mut self, number: u64) -> Self {
        self.inputs.retain(|(kind, _)| *kind != InputKind::Voters);
        self.settings.details.voters = Some(Voters::Number(VoterNumber::whole(number)));
        self
    }

    /// Sets the table of eligible voters: either their number in each station, constituency or region, or an electoral
    /// roll with one row per voter.
    pub fn voter_table(self, input: Input) -> Self {
        self.replace(InputKind::Voters, input)
    }

    /// Sets the ballot paper from a table with one name per row.
    pub fn candidates(self, input: Input) -> Self {
        self.replace(InputKind::Candidates, input)
    }

    /// Adds a table of control figures by place, round and contest. For a single figure that covers the whole election,
    /// use [`control_figure`](Self::control_figure).
    pub fn control_figures(self, input: Input) -> Self {
        self.add(InputKind::Controls, input)
    }

    /// Sets the table of corrected figures.
    pub fn corrections(self, input: Input) -> Self {
        self.replace(InputKind::Corrections, input)
    }

    /// Annuls the vote in a station, a region or a constituency, by the [`decision`](Self::decision) of a commission or
    /// a court. The annulled figures stay in the result, but are not counted.
    ///
    /// If the law does not say whether the place votes again, [`certify`](Self::certify) asks.
    pub fn annul(self, area: Area, place: &str) -> Self {
        self.option("annul", format_args!("{}={place}", area.name()))
    }

    /// Sets who made the decision to [`annul`](Self::annul) a vote, on which date, and why.
    pub fn decision(self, author: &str, date: Date, reason: &str) -> Self {
        self.option("decided-by", author).option("decided-on", date).option("reason", reason)
    }

    /// Adds a file or folder of a repeat voting. Its figures replace those of the annulled stations.
    pub fn repeat_voting(self, input: Input) -> Self {
        self.add(InputKind::RepeatVoting, input)
    }

    /// Sets the date of the repeat voting.
    pub fn repeat_date(self, date: Date) -> Self {
        self.option("repeat-date", date)
    }

    /// Sets the table of commission members, with their roles and public keys.
    pub fn commission(self, input: Input) -> Self {
        self.replace(InputKind::Commission, input)
    }

    /// Certifies only one part of the election, such as a district. The result contains that part's figures but does
    /// not elect anyone.
    pub fn part(self, name: &str) -> Self {
        self.option("part", name)
    }

    /// Adds the published table of lower commissions, with the columns part, name, role and key. Pass each commission's
    /// signed result folder to [`ballots`](Self::ballots).
    pub fn lower_commissions(self, input: Input) -> Self {
        self.add(InputKind::LowerCommissions, input)
    }

    /// Sets the table of party-list candidates, with the columns party, position and name, plus `chosen` if the party
    /// selects its deputies.
    pub fn lists(self, input: Input) -> Self {
        self.replace(InputKind::Lists, input)
    }

    /// Makes this a repeat election for the open seats of `result`, the result folder of an earlier election. For seats
    /// that were filled and have become vacant, also set the `by-election` [option](Self::option).
    pub fn completes(self, result: Input) -> Self {
        self.replace(InputKind::Completed, result)
    }

    /// Sets the result folder of an earlier election, which the report compares with.
    pub fn previous(self, result: Input) -> Self {
        self.replace(InputKind::Previous, result)
    }

    /// Adds a file that is referred to by name, either as a public key in the commission table or as the value of an
    /// [option](Self::option).
    pub fn attach(self, input: Input) -> Self {
        self.add(InputKind::Attachment, input)
    }

    /// Sets a `saylau certify` option by name, without the leading dashes. For example,
    /// `option("skip", "status=cancelled")` or `option("lot", "Fir")`.
    ///
    /// Repeatable options accumulate, and it is an error if they contradict each other, as two thresholds for one list
    /// do. For all others, the last value wins. A file name refers to an
    /// [attached](Self::attach) input. Options that control printing and writing are not supported. An invalid name or
    /// value is reported by [`certify`](Self::certify).
    pub fn option(mut self, name: &str, value: impl fmt::Display) -> Self {
        let value = value.to_string();
        let result = self.settings.set(name, &value).and_then(|()| self.claims.add(name, &value));
        self.checked(result)
    }

    /// Keeps the error of `result` if it is the first one.
    pub(crate) fn checked(mut self, result: Result<(), Message>) -> Self {
        self.first_error = self.first_error.or(result.err());
        self
    }

    /// Applies an answer to a [`Question`](crate::Question). It takes precedence over earlier options.
    pub fn answer(mut self, answer: &Answer) -> Self {
        self.first_error = self.first_error.or_else(|| answer.placeholder_error());
        // `kind` and `rule` are mutually exclusive, so setting one clears the other.
        for (name, value) in answer.options() {
            match name {
                "kind" => self.settings.choices.rule = None,
                "rule" => self.settings.choices.kind = Kind::Custom,
                _ => {}
            }
            self.claims.remove_conflicts(name, value);
            self = self.option(name, value);
        }
        self
    }

    /// Sets a progress callback. It receives the number of bytes read since the previous call, and may be called from
    /// any thread.
    pub fn progress(mut self, progress: impl Fn(u64) + Send + Sync + 'static) -> Self {
        self.progress = Some(Arc::new(progress));
        self
    }

    /// Counts the votes, applies the law and returns the result. Does not write any files.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, an input cannot be read or is ambiguous, or the law cannot be applied
    /// to the count. Also returns an error if the result [cannot be certified](Error::is_undecided), unless the
    /// `provisional` option is set.
    pub fn certify(&self) -> Result<ElectionResult, Error> {
        self.count()?.into_result()
    }

    /// Certifies the election and [writes](ElectionResult::write_to) the result to `folder`. This is faster than the two
    /// steps, because large files are copied for the election folder while they are counted.
    ///
    /// # Errors
    ///
    /// Returns the errors of [`certify`](Self::certify) and of [`write_to`](ElectionResult::write_to).
    pub fn certify_to(&self, folder: impl AsRef<Path>) -> Result<ElectionResult, Error> {
        let result = self.count_to_write(Some(folder.as_ref()))?.into_result()?;
        result.write_to(folder).map(|()| result)
    }

    fn add(mut self, kind: InputKind, input: Input) -> Self {
        self.inputs.push((kind, input));
        self
    }

    fn replace(mut self, kind: InputKind, input: Input) -> Self {
        self.inputs.retain(|(other, _)| *other != kind);
        self.add(kind, input)
    }
}

impl fmt::Debug for Election {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        let choices = &self.settings.choices;
        formatter
            .debug_struct("Election")
            .field("kind", &choices.kind)
            .field("date", &choices.date)
            .field("inputs", &self.inputs)
            .finish_non_exhaustive()
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Election {
    pub fn scanner(mut self, scanner: Scanner) -> Self {
        self.settings.scanner = scanner;
        self
    }

    /// Makes the count note the [groups](saylau_ingest::Loaded::groups) of its stations by a column.
    pub fn group_by(mut self, column: Option<&str>) -> Self {
        self.settings.group_by = column.map(str::to_owned);
        self
    }
}
