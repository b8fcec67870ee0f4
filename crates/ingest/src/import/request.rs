//! What the user states: the files, how to read them, and the ballot paper.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use jiff::civil::Date;
use saylau_manifest::manifest::{ReadingFormat, RuleFormat};
use saylau_sources::form::Keep;
use saylau_sources::input::InputPath;
use saylau_tally::law::Edition;
use saylau_tally::{Base, Kind, Threshold};

use super::{Argument, DraftChoices, Profile, Role};
use crate::count::files::Files;
use crate::count::options::Options;
use crate::dictionary::names::key;
use crate::dictionary::words;
use crate::questions::asker::Asker;
use crate::questions::misread::same_answer;
use crate::table::filter::RowFilter;

/// The files of an election and everything that the user states about them.
#[derive(Clone)]
pub struct Request<'a> {
    /// The files or folders of votes. They must be readable more than once, so a pipe has to be copied first.
    pub files: &'a [InputPath],
    /// The files or folders of the runoff.
    pub second_round: &'a [InputPath],
    /// The day of the runoff.
    pub second_date: Option<Date>,
    /// What is elected, when, and by which rule.
    pub choices: DraftChoices,
    /// How the files are read.
    pub reading: &'a ReadOptions,
    /// The ballot paper; empty if it was not given.
    pub paper: &'a [Candidate],
    /// The options of the election that `files` are added to. They distinguish lists from candidates, but do not
    /// restrict the ballot paper.
    pub known: &'a [Candidate],
    /// How the earlier files of that election were read, in order.
    pub earlier: &'a [ReadingFormat],
    /// Whether `files` are a runoff and `paper` is that of its first round, so that only the names with votes stand.
    pub is_paper_of_first_round: bool,
    /// Everyone who may vote, each as [`saylau_sources::form::voter`] spells them.
    pub roll: Option<&'a BTreeSet<String>>,
    /// The names that represent unnamed candidates or lists.
    pub others: &'a [String],
    /// The edition of the law, if it is not the one in force on the day of voting.
    pub edition: Option<&'static Edition>,
    /// The share of the voters who must cast a ballot under a custom rule.
    pub quorum: Option<Threshold>,
    /// The whole rule of a custom contest, if it is not to be drafted from `choices`.
    pub rule: Option<RuleFormat>,
    /// Whether each constituency has seats of its own, although no column states them.
    pub has_local_seats: bool,
    /// Whether to ask for the rule or the seats that one of several questions lacks, rather than leave them open.
    pub asks_for_rules: bool,
    /// The fewest decimal places in which weights are counted.
    pub min_decimals: u8,
    /// The options of the counting engine.
    pub options: Options<'a>,
    /// The passes that have been made over the files.
    pub passes: &'a Files,
}

impl<'a> Request<'a> {
    /// Creates a request that states nothing but `choices` and `reading`.
    pub fn new(files: &'a [InputPath], choices: DraftChoices, reading: &'a ReadOptions, passes: &'a Files) -> Self {
        Self {
            files,
            second_round: &[],
            second_date: None,
            choices,
            reading,
            paper: &[],
            known: &[],
            earlier: &[],
            is_paper_of_first_round: false,
            roll: None,
            others: &[],
            edition: None,
            quorum: None,
            rule: None,
            has_local_seats: false,
            asks_for_rules: false,
            min_decimals: 0,
            options: Options::default(),
            passes,
        }
    }

    /// Returns the edition of the law that is named, or else the one in force on the day of voting.
    pub fn law(&self) -> Option<&'static Edition> {
        Edition::select(self.edition, self.choices.date)
    }

    /// Returns `true` if the law fills the seats both from party lists and in constituencies.
    pub(crate) fn has_both_votes(&self) -> bool {
        self.choices.has_both_votes(self.law())
    }

    /// Creates an asker that knows what `--confirm`, `--same`, `--others` and `--only` confirm.
    pub(crate) fn asker(&self) -> Asker {
        let reading = self.reading;
        let mut asker = Asker::new(reading.confirmed.clone());
        asker.finds_header = reading.header.is_none();
        let names = reading.same.iter().filter(|(spelling, name)| key(spelling) == key(name)).map(|(_, name)| name);
        names.chain(self.others).for_each(|name| asker.confirm(format!("name={name}")));
        for filter in reading.filters.iter().filter(|filter| filter.is_only) {
            filter.values.iter().for_each(|value| asker.confirm(format!("value={value}")));
        }
        let is_qualified = |answer: &&String| words::is_answer(answer) && !words::is_plain_answer(answer);
        let answers = reading.same.iter().map(|(spelling, _)| spelling).filter(is_qualified);
        answers.for_each(|answer| asker.confirm(same_answer(answer)));
        asker.known = self.known.iter().map(|line| line.name.clone()).collect();
        asker
    }

    /// Returns the facts that rows are checked against.
    pub(crate) fn row_context(&self) -> crate::questions::rows::Context<'a> {
        crate::questions::rows::Context {
            days: self.choices.date.map(|day| (day, self.second_date.unwrap_or(day).max(day))),
            is_one_day: self.choices.kind != Kind::Custom,
            invalid: &self.reading.invalid,
            roll: self.roll,
        }
    }

    /// Returns `true` if the ballot paper names constituencies.
    pub(crate) fn has_local_papers(&self) -> bool {
        self.paper.iter().any(|line| line.constituency.is_some())
    }

    /// Returns `true` if the law, the rule's base or a quorum depends on the number of ballots cast.
    pub(crate) fn needs_ballots(&self) -> bool {
        let mut all = self.choices.questions.iter().map(|(_, own)| own).chain([&self.choices]);
        self.choices.kind != Kind::Custom || all.any(|own| own.base == Some(Base::Ballots)) || self.quorum.is_some()
    }
}

/// The options that say how files are opened, and what their columns, rows and names mean.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadOptions {
    /// The values of `--column`, each `ROLE=COLUMNS`. A later one takes columns from an earlier one.
    pub columns: Vec<String>,
    /// The lines of the header, from 1; `0..=0` if there is none.
    pub header: Option<RangeInclusive<u64>>,
    /// The separator of cells.
    pub delimiter: Option<u8>,
    /// The text encoding.
    pub encoding: Option<String>,
    /// The file to read from an archive.
    pub member: Option<String>,
    /// The sheet to read from a workbook.
    pub sheet: Option<String>,
    /// The one contest to count, by a part of its title or the number of its column.
    pub contest: Option<String>,
    /// The values of `--only` and `--skip`.
    pub filters: Vec<RowFilter>,
    /// Each spelling with the name that it stands for. A name that stands for itself is confirmed.
    pub same: Vec<(String, String)>,
    /// The choices that mark a spoilt ballot.
    pub invalid: Vec<String>,
    /// Which ballot counts if a voter cast several.
    pub keep: Option<Keep>,
    /// Whether a missing figure means no votes.
    pub is_missing_zero: bool,
    /// The values of `--confirm`: doubts that the user has looked into and dismissed.
    pub confirmed: Vec<String>,
    /// Whether only documented headers, `--column` and the ballot paper may give a column its role.
    pub is_strict: bool,
    /// The publisher's profile that describes the files.
    pub profile: ByProfile,
    /// The filters and names that were stated for earlier files. They need not match anything in these.
    pub inherited: Vec<Argument>,
}

/// Whether and how a publisher's profile is chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ByProfile {
    /// No profile is used.
    #[default]
    No,
    /// A built-in profile is used if one fits the files.
    Recognised,
    /// This profile is used.
    Named(Profile),
}

/// A line of the ballot paper.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Candidate {
    /// The name of the candidate, list or answer.
    pub name: String,
    /// What the files may write instead of the name.
    pub code: Option<String>,
    /// The constituency whose ballot paper has the line; `None` if all have it.
    pub constituency: Option<String>,
    /// Whether the candidate withdrew before the vote, and so may have no figures.
    pub has_withdrawn: bool,
}

impl ReadOptions {
    /// Returns `true` if `--column` gives this role to some column.
    pub(crate) fn states(&self, role: Role) -> bool {
        self.columns.iter().any(|option| Role::parse_option(option).is_ok_and(|(own, _)| own == role))
    }

    /// Returns `true` if `--invalid` makes an empty choice a spoilt ballot.
    pub(crate) fn is_empty_invalid(&self) -> bool {
        self.invalid.iter().any(String::is_empty)
    }
}
