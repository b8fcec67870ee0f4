//! The options of the rules for ranked ballots.

use std::io::Write;

use saylau_job::Election;
use saylau_record::record::Record;
use saylau_report::rctab_summaries;
use saylau_tally::message::say;

use crate::drafting::WithOptions;
use crate::exit::Failure;

/// How ranked ballots are read and counted.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Ranked {
    /// Whether a rank with several marks ends the ballot (the default) or is ignored
    #[arg(long, value_parser = ["ends", "ignored"])]
    overvote: Option<String>,
    /// How many empty ranks in a row are passed over, or `any`; 1 by default, and 0 for --method scotland
    #[arg(long, value_name = "N", value_parser = number_or_any)]
    skipped_ranks: Option<String>,
    /// Whether a name that is marked again is ignored (the default) or ends the ballot
    #[arg(long, value_parser = ["ends", "ignored"])]
    repeated: Option<String>,
    /// What decides a tie; by default a lot, and earlier rounds for --method scotland
    #[arg(long, value_parser = ["lot", "earlier-rounds"])]
    ties: Option<String>,
    /// Instant runoff: eliminate together all who cannot catch up
    #[arg(long)]
    batch: bool,
    /// Instant runoff: go on after a majority, until two candidates are left
    #[arg(long)]
    until_two: bool,
}

fn number_or_any(given: &str) -> Result<String, &'static str> {
    if given == "any" || given.parse::<u32>().is_ok() {
        Ok(given.to_owned())
    } else {
        Err("write a whole number, or any")
    }
}

impl Ranked {
    pub(crate) fn add_to(&self, election: Election) -> Election {
        election
            .with("overvote", &self.overvote)
            .with("skipped-ranks", &self.skipped_ranks)
            .with("repeated", &self.repeated)
            .with("ties", &self.ties)
            .option("batch", self.batch)
            .option("until-two", self.until_two)
    }
}

/// Prints RCTab's summary of the one ranked count; whether it has come to an end, and so has one.
pub(crate) fn print_rctab(record: &Record, mut out: impl Write) -> Result<bool, Failure> {
    match &rctab_summaries(record)[..] {
        [Some(summary)] => Ok(writeln!(out, "{summary:#}").map(|()| true)?),
        [None] => Ok(false),
        _ => Err(say!(
            "--format rctab is for one count; name it with --contest, or certify the election and use `saylau export`"
        )
        .into()),
    }
}
