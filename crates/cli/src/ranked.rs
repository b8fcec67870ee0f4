//! The options of the rules for ranked ballots, and the lots that `saylau tally` is given for their ties.

use std::ffi::OsString;
use std::io::Write;
use std::path::Path;

use saylau_ingest::Loaded;
use saylau_inspect::{DraftKind, DraftRule};
use saylau_record::record::Record;
use saylau_report::{rctab_summaries, shell_word};
use saylau_tally::election::{BallotOption, Constituency, Contest, Election};
use saylau_tally::law::ContestResult;
use saylau_tally::message::{Message, say};
use saylau_tally::outcome::{DecisionKind, Outcome, Question, QuestionKind, RecordedDecision};
use saylau_tally::text::{Language, Text, visible};

use crate::decided::Decided;
use crate::drafting::By;
use crate::exit::Failure;

/// What the options stand under in the help.
pub(crate) const HEADING: &str = "Ranked ballots";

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

/// The first tie of a ranked count that no lot has answered.
struct OpenTie<'a> {
    contest: &'a Contest,
    constituency: &'a Constituency,
    question: &'a Question,
}

impl<'a> OpenTie<'a> {
    fn of(election: &'a Election, results: &'a [ContestResult]) -> Option<Self> {
        let mut ranked =
            election.contests.iter().zip(results).filter(|(contest, _)| contest.ranked_reading().is_some());
        ranked.find_map(|(contest, result)| {
            contest.constituencies.iter().zip(&result.determinations).find_map(|(constituency, one)| {
                match &one.outcome {
                    Outcome::Unresolved { question } if question.kind.is_about_options() => {
                        Some(Self { contest, constituency, question })
                    }
                    _ => None,
                }
            })
        })
    }

    fn tied(&self) -> impl Iterator<Item = &'a BallotOption> {
        self.question.among.iter().filter_map(|id| self.constituency.option(id))
    }

    fn names(&self) -> String {
        self.tied()
            .map(|option| visible(option.name.get(Language::English)).into_owned())
            .collect::<Vec<_>>()
            .join("; ")
    }
}

/// Decides an election with the `lots` as its recorded decisions, one for each tie in their order.
pub(crate) fn decided_with(lots: &[String], loaded: Loaded, language: Language) -> Result<Decided, Failure> {
    let mut decided = Decided::of_loaded(Path::new(""), loaded, None, language)?;
    for lot in lots {
        let Some(tie) = OpenTie::of(decided.election(), decided.results()) else {
            return Err(say!("--lot {lot} answers no tie of a ranked count; leave it out").into());
        };
        let Some(drawn) = tie.tied().find(|one| one.id.as_str() == lot || one.name.get(Language::English) == lot)
        else {
            return Err(say!("--lot {lot} names none of the tied: {}", tie.names()).into());
        };
        let decision = RecordedDecision {
            contest: tie.contest.id.clone(),
            constituency: tie.constituency.id.clone(),
            question: tie.question.kind,
            among: tie.question.among.clone(),
            chosen: vec![drawn.id.clone()],
            by: DecisionKind::Lot,
            author: Text::same("--lot"),
            date: decided.election().date,
        };
        decided.loaded.decisions.push(decision);
        decided = Decided::of_loaded(Path::new(""), decided.loaded, None, language)?;
    }
    Ok(decided)
}

/// Where a tie is open: between whom, and the command that was `typed` with the lot that it lacks.
pub(crate) fn next_command(record: &Record, typed: &[OsString]) -> Option<Message> {
    let tie = OpenTie::of(&record.election, &record.results)?;
    let command = typed.iter().map(|word| shell_word(Path::new(word))).collect::<Vec<_>>().join(" ");
    let asked = match tie.question.kind {
        QuestionKind::Elimination => say!("Draw a lot for who is eliminated: {}.", tie.names()),
        QuestionKind::Surplus => say!("Draw a lot for whose surplus moves first: {}.", tie.names()),
        _ => say!("Draw a lot for who wins: {}.", tie.names()),
    };
    Some(say!("{asked} Then name who was drawn: saylau {command} --lot NAME"))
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
