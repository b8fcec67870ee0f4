//! The options of the rules for ranked ballots.

use std::io::Write;

use saylau_inspect::{DraftKind, DraftRule};
use saylau_record::record::Record;
use saylau_report::rctab_summaries;
use saylau_tally::message::say;

use crate::drafting::By;
use crate::exit::Failure;

/// What the options stand under in the help.
const HEADING: &str = "Ranked ballots";

/// How ranked ballots are read and counted.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Ranked {
    /// Whether a rank with several marks ends the ballot (the default) or is ignored
    #[arg(long, help_heading = HEADING, value_parser = ["ends", "ignored"])]
    overvote: Option<String>,
    /// How many empty ranks in a row are passed over, or `any`; 1 by default
    #[arg(long, help_heading = HEADING, value_name = "N", value_parser = number_or_any)]
    skipped_ranks: Option<String>,
    /// Whether a name that is marked again is ignored (the default) or ends the ballot
    #[arg(long, help_heading = HEADING, value_parser = ["ends", "ignored"])]
    repeated: Option<String>,
    /// What decides a tie; by default a lot, and earlier rounds for --method scotland
    #[arg(long, help_heading = HEADING, value_parser = ["lot", "earlier-rounds"])]
    ties: Option<String>,
    /// Instant runoff: eliminate together all who cannot catch up
    #[arg(long, help_heading = HEADING)]
    batch: bool,
    /// Instant runoff: go on after a majority, until two candidates are left
    #[arg(long, help_heading = HEADING)]
    until_two: bool,
}

/// The value as `election.toml` has it.
fn number_or_any(given: &str) -> Result<String, &'static str> {
    match given.parse::<u32>() {
        Ok(number) => Ok(number.to_string()),
        Err(_) if given == "any" => Ok("\"any\"".to_owned()),
        Err(_) => Err("write a whole number, or any"),
    }
}

impl Ranked {
    /// The keys of the rule that were given, with their values as `election.toml` has them.
    pub(crate) fn keys(&self) -> Vec<(&'static str, String)> {
        let word = |word: &Option<String>| word.as_ref().map(|word| format!("\"{word}\""));
        let keys = [
            ("overvote", word(&self.overvote)),
            ("skipped_ranks", self.skipped_ranks.clone()),
            ("repeated", word(&self.repeated)),
            ("ties", word(&self.ties)),
            ("batch", self.batch.then(|| true.to_string())),
            ("until_two", self.until_two.then(|| true.to_string())),
        ];
        keys.into_iter().filter_map(|(key, value)| Some((key, value?))).collect()
    }

    /// Refuses options that the rule would ignore, and a single transferable vote without its method.
    pub(crate) fn fit(&self, by: &By, votes_each: Option<u64>) -> Result<(), Failure> {
        let of_stv = matches!(by.method.as_deref(), Some("scotland" | "portland"));
        let Some(rule) = by.rule.filter(|rule| rule.is_ranked()) else {
            return match self.keys().first() {
                _ if of_stv => Err(say!("this method belongs to --rule stv").into()),
                Some((key, _)) => {
                    Err(say!("--{} needs --rule instant-runoff or --rule stv", key.replace('_', "-")).into())
                }
                None => Ok(()),
            };
        };
        let is_stv = rule == DraftRule::Stv;
        if is_stv && !of_stv {
            return Err(say!("add --method scotland or --method portland: they move surpluses differently, and can elect different people").into());
        }
        if !is_stv && by.seats.is_some_and(|seats| seats != 1) {
            return Err(say!("instant runoff fills one seat; for several, use --rule stv").into());
        }
        let strange = [
            ("kind", by.kind != DraftKind::Custom),
            ("threshold", by.bar.is_some()),
            ("base", by.base.is_some()),
            ("votes-each", votes_each.is_some()),
            ("method", !is_stv && by.method.is_some()),
            ("batch", is_stv && self.batch),
            ("until-two", is_stv && self.until_two),
        ];
        match strange.into_iter().find(|(_, given)| *given) {
            Some((option, _)) => {
                let (by, option) = (format!("--rule {}", rule.name()), format!("--{option}"));
                Err(say!("{by} does not use {option}; leave it out, or name a rule that does").into())
            }
            None => Ok(()),
        }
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
