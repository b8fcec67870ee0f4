//! Options that record a commission's decisions.

use std::path::PathBuf;

use jiff::civil::Date;
use saylau_job::Election;

use super::WithOptions;
use crate::arguments::parse_date;

#[derive(Clone, clap::Args)]
#[command(group(clap::ArgGroup::new("decided").args(["lot", "ruling", "accept", "annul", "replace", "remove"]).multiple(true)))]
#[command(group(clap::ArgGroup::new("reasoned").args(["accept", "annul", "replace", "remove"]).multiple(true)))]
pub(crate) struct DecisionArgs {
    /// The winner of a tie drawn by lot. Repeat for each tie, in order
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    lot: Vec<String>,
    /// The candidate or interpretation of the law chosen by a ruling
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    ruling: Vec<String>,
    /// Certify despite the errors with this code, in all stations
    #[arg(long, value_name = "CODE", requires = "reason")]
    accept: Vec<String>,
    /// Annul the vote in station=NAME, region=NAME or constituency=NAME. Its figures stay visible, but are not counted
    #[arg(long, value_name = "PLACE", requires_all = ["reason", "decided_by", "decided_on"])]
    annul: Vec<String>,
    /// The contest or round that --annul applies to, or "all"
    #[arg(long, value_name = "CONTEST", requires = "annul")]
    annul_in: Vec<String>,
    /// Whether the annulled places vote again, if the law does not say
    #[arg(long, value_name = "ANSWER", value_parser = ["yes", "no"], requires = "annul")]
    votes_again: Option<String>,
    /// The ballots or totals of the repeat voting, which replace the annulled figures
    #[arg(long, value_name = "FILE", requires = "repeat_date")]
    repeat_voting: Vec<PathBuf>,
    /// The day of the repeat voting
    #[arg(long, value_name = "DAY", value_parser = parse_date, requires = "repeat_voting")]
    repeat_date: Option<Date>,
    /// Record the new protocols of stations that are already counted as corrections
    #[arg(long, requires_all = ["reason", "decided_by", "decided_on"])]
    replace: bool,
    /// Take a file of votes out of an election folder. The file stays there, and the result names it
    #[arg(long, value_name = "FILE", requires = "reason")]
    remove: Vec<String>,

    /// The reason for --accept, --annul, --replace or --remove, recorded in the result
    #[arg(long, value_name = "TEXT", requires = "reasoned", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    reason: Option<String>,
    /// The date of these decisions; none is recorded by default
    #[arg(long, value_name = "DAY", value_parser = parse_date, requires = "decided")]
    decided_on: Option<Date>,
    /// Who made these decisions; nobody is recorded by default
    #[arg(long, value_name = "NAME", requires = "decided", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    decided_by: Option<String>,
    /// A table of corrected figures, with the columns date, author, reason, station, figure, old and new, and contest
    /// if there are several
    #[arg(long, value_name = "FILE")]
    corrections: Option<PathBuf>,
}

impl DecisionArgs {
    pub(crate) fn add_to(&self, election: Election) -> Election {
        election
            .with("lot", &self.lot)
            .with("ruling", &self.ruling)
            .with("accept", &self.accept)
            .with("annul", &self.annul)
            .with("annul-in", &self.annul_in)
            .with("votes-again", &self.votes_again)
            .option("replace", self.replace)
            .with("remove", &self.remove)
            .with("reason", &self.reason)
            .with("decided-on", self.decided_on)
            .with("decided-by", &self.decided_by)
            .with_files(Election::corrections, &self.corrections)
            .with_files(Election::repeat_voting, &self.repeat_voting)
            .with("repeat-date", self.repeat_date)
    }
}
