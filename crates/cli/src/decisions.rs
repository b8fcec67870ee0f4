//! The options by which a commission says what it has decided.

use std::path::PathBuf;

use jiff::civil::Date;

use crate::arguments::day;

#[derive(Clone, Debug, clap::Args)]
#[command(next_help_heading = "What the commission decides")]
#[command(group(clap::ArgGroup::new("decided").args(["lot", "ruling", "accept"]).multiple(true)))]
pub(crate) struct Decisions {
    /// Who was drawn by lot in a tie; once for each, in the order of the ties
    #[arg(long, value_name = "NAME")]
    lot: Vec<String>,
    /// Who, or which reading of the law, was chosen by a ruling
    #[arg(long, value_name = "NAME")]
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
    /// A table of corrected figures, with the columns date, author, reason, contest, station, figure, old and new
    #[arg(long, value_name = "FILE")]
    corrections: Option<PathBuf>,
}

impl Decisions {
    pub(crate) fn said(&self) -> saylau_inspect::Decisions {
        let Self { lot, ruling, accept, reason, decided_on, decided_by, corrections } = self.clone();
        saylau_inspect::Decisions {
            lots: lot,
            rulings: ruling,
            accepted: accept,
            reason,
            day: decided_on,
            author: decided_by,
            corrections,
        }
    }

    pub(crate) fn is_said(&self) -> bool {
        self.said() != saylau_inspect::Decisions::default()
    }
}
