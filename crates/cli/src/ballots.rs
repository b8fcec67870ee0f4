//! What `tally`, `init` and `certify` share about files of ballots: the options for them, and how their ballot papers are shown.

use std::fmt::Write;
use std::path::PathBuf;

use jiff::civil::Date;
use saylau_ingest::Loaded;
use saylau_inspect::{Hints, Plan};
use saylau_tally::count::ContestCount;
use saylau_tally::message::say;
use saylau_tally::text::{Language, visible};
use saylau_words::numbers;

use crate::arguments::{day, number};
use crate::drafting::one_of;
use crate::exit::Failure;
use saylau_sheets::form::Keep;

/// So many ballot papers are shown; `election.toml` has all.
const PAPERS: usize = 12;

/// What a person says of an election, beyond its kind and the columns of its files.
#[derive(Clone, Debug, clap::Args)]
#[command(next_help_heading = "Rounds, voters and candidates")]
pub(crate) struct Ballots {
    /// The ballots or totals of the runoff: a file or a folder; repeat the option for several
    #[arg(long, value_name = "FILE")]
    second_round: Vec<PathBuf>,
    /// The day of the runoff
    #[arg(long, value_name = "DAY", value_parser = day)]
    second_date: Option<Date>,
    /// 2 if the files are of a runoff whose first round is not at hand
    #[arg(long, value_name = "N", value_parser = ["1", "2"], hide_possible_values = true, conflicts_with_all = ["second_round", "second_date"])]
    round: Option<String>,
    /// Who withdrew before the runoff, so that the next by votes took the place
    #[arg(long, value_name = "NAME")]
    withdrawn: Vec<String>,
    /// How many may vote: one number, or a table by station, constituency or region, or with a row for each voter. For the Senate it may say who was present
    #[arg(long, value_name = "N|FILE")]
    voters: Option<String>,
    /// How many electors were present at the sitting that elects a senator
    #[arg(long, value_name = "N", value_parser = number)]
    present: Option<u64>,
    /// The ballot paper: a table of names in their order. It may give code, constituency, party, who withdrew, the order of registration and the length of a list. Nobody else is a candidate
    #[arg(long, value_name = "FILE")]
    candidates: Option<PathBuf>,
    /// A value that marks a spoilt ballot
    #[arg(long, value_name = "WORD", allow_hyphen_values = true)]
    invalid: Vec<String>,
    /// Two spellings of one name; NAME=NAME confirms a name that looks odd
    #[arg(long, value_name = "SPELLING=NAME", value_parser = spelling, allow_hyphen_values = true)]
    same: Vec<(String, String)>,
    /// Whether a referendum amends the Constitution; since 2008 that takes a majority in two thirds of the regions too
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new(), hide_possible_values = true)]
    amends_constitution: Option<bool>,
    /// Which ballot counts of a voter who cast several; without a column of voters, of those with one number
    #[arg(long, value_parser = one_of(&[Keep::First, Keep::Last, Keep::Every], Keep::name, |_| None))]
    keep: Option<Keep>,
}

fn spelling(given: &str) -> Result<(String, String), &'static str> {
    let both = given.split_once('=').filter(|(_, name)| !name.trim().is_empty());
    both.map(|(spelling, name)| (spelling.trim().to_owned(), name.trim().to_owned()))
        .ok_or("write the spelling and the name with = between them, such as 'Akhmetv=Akhmetov'")
}

impl Ballots {
    pub(crate) fn hints(&self) -> Hints {
        let Self {
            second_round,
            second_date,
            round,
            withdrawn,
            voters,
            present,
            candidates,
            invalid,
            same,
            amends_constitution,
            keep,
        } = self.clone();
        let is_runoff = round.as_deref() == Some("2");
        Hints {
            second_round,
            second_date,
            is_runoff,
            withdrawn,
            present,
            voters,
            candidates,
            invalid,
            same,
            amends_constitution,
            keep,
        }
    }

    pub(crate) fn is_said(&self) -> bool {
        self.hints() != Hints::default()
    }

    /// The files of both rounds.
    pub(crate) fn with_second_round(&self, files: &[PathBuf]) -> Vec<PathBuf> {
        [files, &self.second_round].concat()
    }
}

/// A result that is kept has to say on which day each round was held.
pub(crate) fn has_every_day(plan: &Plan) -> Result<(), Failure> {
    if plan.lacks_second_date {
        return Err(say!("add the day of the second round, such as --second-date 1999-01-24").into());
    }
    Ok(())
}

/// The ballot papers with their votes, a line each.
pub(crate) fn papers(is_closed: bool, loaded: &Loaded, language: Language) -> Vec<String> {
    let heading = if is_closed {
        say!("The ballot paper:")
    } else {
        say!("The ballot paper, as found on the ballots; --candidates FILE gives the printed one:")
    };
    let mut lines = vec![heading.get(language).to_owned()];
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        let sums = ContestCount::sums(count).map(|sums| sums.constituencies).unwrap_or_default();
        for constituency in contest.constituencies.iter().take(PAPERS) {
            let title = Some(contest.title.get(language)).filter(|_| loaded.election.contests.len() > 1);
            let place = Some(constituency.name.get(language)).filter(|_| contest.constituencies.len() > 1);
            let mut line = title.into_iter().chain(place).collect::<Vec<_>>().join(", ");
            let votes = sums.get(&constituency.id).map_or(&[][..], |count| &count.votes);
            for (at, option) in constituency.options.iter().enumerate() {
                let between = if at > 0 {
                    "; "
                } else if line.is_empty() {
                    ""
                } else {
                    ": "
                };
                let votes = numbers::whole(votes.get(at).copied().unwrap_or(0), language);
                let _ = write!(line, "{between}{} — {votes}", option.name.get(language));
            }
            lines.push(format!("  {}", visible(&line)));
        }
        if let Some(more) = contest.constituencies.len().checked_sub(PAPERS).filter(|more| *more > 0) {
            lines.push(format!("  {}", say!("and {more} more, which election.toml lists").get(language)));
        }
    }
    lines
}
