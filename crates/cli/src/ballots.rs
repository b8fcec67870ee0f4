//! The options about rounds, voters and candidates, which `tally`, `init` and `certify` share.

use std::path::{Path, PathBuf};

use jiff::civil::Date;
use saylau_inspect::Voters;
use saylau_inspect::ask::Argument;
use saylau_job::Election;
use saylau_sheets::form::Keep;

use crate::arguments::{day, number};
use crate::drafting::{WithOptions, one_of};

/// What a person says of an election, beyond its kind and the columns of its files.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Ballots {
    /// The ballots or totals of the runoff: a file or a folder; repeat the option for several
    #[arg(long, value_name = "FILE")]
    second_round: Vec<PathBuf>,
    /// The day of the runoff
    #[arg(long, value_name = "DAY", value_parser = day, overrides_with = "second_date")]
    second_date: Option<Date>,
    /// 2 if the files hold a runoff and you do not have its first round
    #[arg(long, value_name = "N", value_parser = ["1", "2"], hide_possible_values = true, conflicts_with_all = ["second_round", "second_date"])]
    round: Option<String>,
    /// A candidate who withdrew before the runoff and was replaced by the next in votes. If the name is ambiguous, write CONSTITUENCY=NAME
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    withdrawn: Vec<String>,
    /// How many may vote: one number, or a table by station, constituency or region, or with a row for each voter. For the Senate it may say who was present
    #[arg(long, value_name = "N|FILE")]
    voters: Option<String>,
    /// How many electors were present at the sitting that elects a senator
    #[arg(long, value_name = "N", value_parser = number)]
    present: Option<u64>,
    /// The ballot paper: names such as "Ash,Elm,Oak", or a table of them. The table may give the code, constituency, party, withdrawal, order of registration and length of a list. Any other name is an error
    #[arg(long, value_name = "NAMES|FILE", allow_hyphen_values = true)]
    candidates: Option<PathBuf>,
    /// A control figure that the count must match: ballots=N, invalid=N or stations=N; or a table of them by place, round and contest
    #[arg(long, value_name = "FIGURE=N|FILE")]
    pub(crate) expect: Vec<PathBuf>,
    /// A value that marks a spoilt ballot
    #[arg(long, value_name = "WORD", allow_hyphen_values = true)]
    invalid: Vec<String>,
    /// Two spellings of one name; NAME=NAME confirms a name that looks odd. In the spelling, write `\=` for `=`
    #[arg(long, value_name = "SPELLING=NAME", value_parser = spelling, allow_hyphen_values = true)]
    same: Vec<String>,
    /// Whether a referendum amends the Constitution; since 2008 that takes a majority in two thirds of the regions too
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new(), hide_possible_values = true)]
    amends_constitution: Option<bool>,
    /// Which ballot to count if a voter cast several, or if several have the same number
    #[arg(long, value_parser = one_of(&[Keep::First, Keep::Last, Keep::Every], Keep::name, |_| None))]
    keep: Option<Keep>,
}

fn spelling(given: &str) -> Result<String, &'static str> {
    Argument::parse_same(given)
        .map(|_| given.to_owned())
        .ok_or("write the spelling and the name with = between them, such as \"Akhmetv=Akhmetov\"")
}

impl Ballots {
    pub(crate) fn add_to(&self, election: Election) -> Election {
        let is_figure = |given: &str| Voters::number(given).is_some() || !given.contains(char::is_alphabetic);
        let is_table = |given: &&String| !is_figure(given) || Path::new(given).exists();
        let (table, number): (Vec<_>, Vec<_>) = self.voters.iter().partition(is_table);
        let (paper, names): (Vec<_>, Vec<_>) = self.candidates.iter().partition(|given| given.exists());
        let (controls, figures): (Vec<_>, Vec<_>) = self.expect.iter().partition(|given| given.exists());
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

    /// The files of both rounds.
    pub(crate) fn with_second_round(&self, files: &[PathBuf]) -> Vec<PathBuf> {
        [files, &self.second_round].concat()
    }
}
