//! The options by which a commission says what it has decided.

use std::path::PathBuf;

use jiff::civil::Date;

use crate::arguments::day;
use crate::drafting::WithOptions;
use saylau_job::Election;

#[derive(Clone, Debug, clap::Args)]
#[command(group(clap::ArgGroup::new("decided").args(["lot", "ruling", "accept"]).multiple(true)))]
pub(crate) struct Decisions {
    /// Who was drawn by lot in a tie. Repeat for each lot, in the order of the ties
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    lot: Vec<String>,
    /// Who, or which reading of the law, was chosen by a ruling
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    ruling: Vec<String>,
    /// Certify despite the errors with this code, in all stations
    #[arg(long, value_name = "CODE", requires = "reason")]
    accept: Vec<String>,
    /// The reason for --accept, which the result records
    #[arg(long, value_name = "TEXT", requires = "accept", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    reason: Option<String>,
    /// The day of these decisions; by default that of voting
    #[arg(long, value_name = "DAY", value_parser = day, requires = "decided")]
    decided_on: Option<Date>,
    /// Who made these decisions; by default the election's commission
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
