//! The options by which a commission says what it has decided.

use std::path::PathBuf;

use jiff::civil::Date;

use crate::arguments::day;
use crate::drafting::WithOptions;
use saylau_job::Election;

#[derive(Clone, Debug, clap::Args)]
#[command(next_help_heading = "What the commission decides")]
#[command(group(clap::ArgGroup::new("decided").args(["lot", "ruling", "accept"]).multiple(true)))]
pub(crate) struct Decisions {
    /// Who was drawn by lot in a tie; once for each, in the order of the ties
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    lot: Vec<String>,
    /// Who, or which reading of the law, was chosen by a ruling
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    ruling: Vec<String>,
    /// Certify in spite of the blocking findings of this code, in all stations
    #[arg(long, value_name = "CODE", requires = "reason")]
    accept: Vec<String>,
    /// Why they are accepted; the result says so
    #[arg(long, value_name = "TEXT", requires = "accept", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    reason: Option<String>,
    /// The day of these decisions; by default that of voting
    #[arg(long, value_name = "DAY", value_parser = day, requires = "decided")]
    decided_on: Option<Date>,
    /// Who took them; by default the commission of the election
    #[arg(long, value_name = "NAME", requires = "decided", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    decided_by: Option<String>,
    /// A table of corrected figures, with the columns date, author, reason, station, figure, old and new, and contest if there are several
    #[arg(long, value_name = "FILE")]
    corrections: Option<PathBuf>,
}

impl Decisions {
    pub(crate) fn add_to(&self, election: Election) -> Election {
        election
            .with("lot", &self.lot)
            .with("ruling", &self.ruling)
            .with("accept", &self.accept)
            .with("reason", &self.reason)
            .with("decided-on", self.decided_on)
            .with("decided-by", &self.decided_by)
            .with_files(Election::corrections, &self.corrections)
    }

    pub(crate) fn is_said(&self) -> bool {
        !(self.lot.is_empty() && self.ruling.is_empty() && self.accept.is_empty() && self.corrections.is_none())
    }
}
