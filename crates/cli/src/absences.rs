//! `saylau absences`: how often members were absent, counted over several lists of votes.

use std::path::{Path, PathBuf};

use saylau_parliament::votes::absences::absences;
use saylau_parliament::votes::motion::{Motion, Voters};
use saylau_proceedings::{LoadedVote, VoteList, load_vote};
use saylau_tally::message::{Message, say};
use saylau_words::render_absences;

use crate::arguments::Lang;
use crate::exit::{Exit, Failure};
use crate::messages::readable_json;
use crate::output::print_as;
use crate::vote::moment;

const EXAMPLE: &str = "\
Examples:
  saylau example vote
  saylau absences override
  grep -v majilis override/votes.csv > list.csv
  grep -v majilis override/roll.csv > roll.csv
  saylau absences 2005-05-08=list.csv --body senate --roll roll.csv

Votes of one day count as one sitting. The lists do not say whether there was a good reason. The exit code is 3 if somebody may have been absent more \
than three times, and the lists leave it open.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Lists of votes, each after its date, or folders of votes by name
    #[arg(value_name = "DAY=LIST|FOLDER", required = true)]
    votes: Vec<String>,
    /// The chamber of the lists: senate or majilis; not needed for folders
    #[arg(long)]
    body: Option<String>,
    /// The roll of members in office; required with lists of votes
    #[arg(long, value_name = "FILE")]
    roll: Option<PathBuf>,
    /// Print JSON instead of text: the absences of each member
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let votes = arguments.votes.iter().map(|vote| arguments.load(vote)).collect::<Result<Vec<_>, _>>()?;
    let by_name = votes.iter().filter_map(|vote| Some((vote.at.date, vote.members.as_deref()?)));
    let absences = absences(by_name);
    let text =
        if arguments.json { readable_json(&absences)? } else { render_absences(&absences, arguments.lang.into()) };
    print_as(arguments.json, &text)?;
    let open = absences.iter().any(|one| one.more_than_thrice().is_none());
    Ok(if open { Exit::Undecided } else { Exit::Done })
}

impl Arguments {
    fn load(&self, vote: &str) -> Result<LoadedVote, Failure> {
        let listed = vote.split_once('=').filter(|_| !Path::new(vote).exists());
        let loaded = match listed {
            // A list without those who were absent would hide them.
            Some(_) if self.roll.is_none() => {
                return Err(say!(
                    "a list of votes may leave out who was absent: name the roll of the members in office with --roll"
                )
                .into());
            }
            Some((day, list)) => VoteList {
                list: list.into(),
                roll: self.roll.clone(),
                motion: Motion::Sitting.name().to_owned(),
                date: moment(day).map_err(Message::same)?,
                title: None,
                edition: None,
                body: self.body.clone(),
                total: None,
                facts: Vec::new(),
            }
            .load()?,
            None if Path::new(vote).is_file() => {
                return Err(say!("{vote}: a list does not say its day: write 2004-03-01={vote}").into());
            }
            None => load_vote(Path::new(vote))?,
        };
        if loaded.members.is_none() || loaded.motion.rule().voters == Voters::Together {
            return Err(say!("{vote}: this is not a roll-call vote, so it does not say who was absent").into());
        }
        Ok(loaded)
    }
}
