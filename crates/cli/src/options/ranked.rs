//! Options for ranked ballots.

use saylau_job::Election;

use super::WithOptions;

/// Options that control how ranked ballots are read and counted.
#[derive(Clone, clap::Args)]
pub(crate) struct RankedArgs {
    /// Whether a rank with several marks ends the ballot (the default) or is ignored
    #[arg(long, value_parser = ["ends", "ignored"])]
    overvote: Option<String>,
    /// How many consecutive empty ranks are skipped, or `any`; defaults to 1, or 0 for --method scotland
    #[arg(long, value_name = "N", value_parser = parse_number_or_any)]
    skipped_ranks: Option<String>,
    /// Whether a repeated name is ignored (the default) or ends the ballot
    #[arg(long, value_parser = ["ends", "ignored"])]
    repeated: Option<String>,
    /// How to break ties; defaults to lot, or earlier rounds for --method scotland
    #[arg(long, value_parser = ["lot", "earlier-rounds"])]
    ties: Option<String>,
    /// Instant runoff: eliminate all hopeless candidates at once
    #[arg(long)]
    batch: bool,
    /// Instant runoff: continue after a majority until two candidates remain
    #[arg(long)]
    until_two: bool,
}

fn parse_number_or_any(text: &str) -> Result<String, &'static str> {
    if text == "any" || text.parse::<u32>().is_ok() { Ok(text.to_owned()) } else { Err("write a whole number, or any") }
}

impl RankedArgs {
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
