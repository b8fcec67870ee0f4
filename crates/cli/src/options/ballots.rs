//! Options for rounds, voters and candidates, shared by `tally`, `init` and `certify`.

use std::path::{Path, PathBuf};

use jiff::civil::Date;
use saylau_ingest::import::{Argument, words};
use saylau_job::Election;
use saylau_sources::form::Keep;

use super::{WithOptions, enum_parser};
use crate::arguments::{parse_date, parse_positive};

/// Options that describe an election's rounds, voters and ballot paper.
#[derive(Clone, clap::Args)]
pub(crate) struct BallotArgs {
    /// The runoff's ballots or totals: a file or folder; may be repeated
    #[arg(long, value_name = "FILE")]
    second_round: Vec<PathBuf>,
    /// The runoff date
    #[arg(long, value_name = "DAY", value_parser = parse_date, overrides_with = "second_date")]
    second_date: Option<Date>,
    /// Use 2 if the files contain a runoff without its first round
    #[arg(long, value_name = "N", value_parser = ["1", "2"], hide_possible_values = true, conflicts_with_all = ["second_round", "second_date"])]
    round: Option<String>,
    /// A candidate who withdrew before the runoff and was replaced by the next-placed one. If the name is ambiguous,
    /// use CONSTITUENCY=NAME
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    withdrawn: Vec<String>,
    /// The number of eligible voters, or a table by station, constituency or region, or with one row per voter. For the
    /// Senate it may include attendance
    #[arg(long, value_name = "N|FILE")]
    voters: Option<String>,
    /// The number of electors present at the sitting that elects a senator
    #[arg(long, value_name = "N", value_parser = parse_positive)]
    present: Option<u64>,
    /// The ballot paper: names such as "Ash,Elm,Oak", or a table of them. The table may give the code, constituency,
    /// party, withdrawal, order of registration and length of a list. Any other name is an error
    #[arg(long, value_name = "NAMES|FILE", allow_hyphen_values = true)]
    candidates: Option<PathBuf>,
    /// A control figure that the count must match: ballots=N, invalid=N or stations=N; or a table of them by place,
    /// round and contest
    #[arg(long, value_name = "FIGURE=N|FILE")]
    pub(crate) expect: Vec<PathBuf>,
    /// A value that marks a spoilt ballot
    #[arg(long, value_name = "WORD", allow_hyphen_values = true)]
    invalid: Vec<String>,
    /// Treat two spellings as one name; NAME=NAME confirms an unusual name. In the spelling, escape `=` as `\=`
    #[arg(long, value_name = "SPELLING=NAME", value_parser = parse_spelling, allow_hyphen_values = true)]
    same: Vec<String>,
    /// Whether a referendum amends the Constitution; since 2007 this also requires a majority in two thirds of the
    /// regions
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new(), hide_possible_values = true)]
    amends_constitution: Option<bool>,
    /// Which ballot to count if a voter cast several, or if several have the same number
    #[arg(long, value_parser = enum_parser(&[Keep::First, Keep::Last, Keep::Every], Keep::name))]
    keep: Option<Keep>,
}

fn parse_spelling(text: &str) -> Result<String, &'static str> {
    Argument::parse_same(text)
        .map(|_| text.to_owned())
        .ok_or("write the spelling and the name with = between them, such as \"Akhmetv=Akhmetov\"")
}

impl BallotArgs {
    pub(crate) fn add_to(&self, election: Election) -> Election {
        let is_number = |value: &str| words::figure(value).is_some() || !value.contains(char::is_alphabetic);
        let is_table = |value: &&String| !is_number(value) || Path::new(value).exists();
        let (table, number): (Vec<_>, Vec<_>) = self.voters.iter().partition(is_table);
        let (paper, names): (Vec<_>, Vec<_>) = self.candidates.iter().partition(|value| value.exists());
        let (controls, figures): (Vec<_>, Vec<_>) = self.expect.iter().partition(|value| value.exists());
        election
            .with_files(Election::second_round, &self.second_round)
            .with("second-date", self.second_date)
            .with("round", &self.round)
            .with("withdrawn", &self.withdrawn)
            .with_files(Election::voter_table, table)
            .with("voters", number)
            .with("present", self.present)
            .with_files(Election::candidates, paper)
            .with("candidates", names.iter().map(|names| names.display()))
            .with_files(Election::control_figures, controls)
            .with("expect", figures.iter().map(|figure| figure.display()))
            .with("invalid", &self.invalid)
            .with("same", &self.same)
            .with("amends-constitution", self.amends_constitution)
            .with("keep", self.keep.map(Keep::name))
    }

    /// Returns `files` followed by the runoff's files.
    pub(crate) fn with_second_round(&self, files: &[PathBuf]) -> Vec<PathBuf> {
        [files, &self.second_round].concat()
    }
}
