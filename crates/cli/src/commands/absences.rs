//! `saylau absences`: counts members' absences across several votes.

use std::path::{Path, PathBuf};

use saylau_i18n::message::{Message, msg};
use saylau_parliament::answers::render_absences;
use saylau_parliament::files::{LoadedVote, VoteList, load_vote};
use saylau_parliament::votes::absences::absences;
use saylau_parliament::votes::motion::{Motion, Voters};

use super::vote::parse_when;
use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::terminal::output::print_json_or;

const EXAMPLE: &str = "\
Examples:
  saylau example vote
  saylau absences override
  grep -v majilis override/votes.csv > list.csv
  grep -v majilis override/roll.csv > roll.csv
  saylau absences 2005-05-08=list.csv --body senate --roll roll.csv

Votes on the same day count as one sitting. The lists do not show whether an absence was justified. The exit code is 3 if it cannot be determined \
whether a member was absent more than three times.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Vote lists, each with its date, or folders of roll-call votes
    #[arg(value_name = "DAY=LIST|FOLDER", required = true)]
    votes: Vec<String>,
    /// The lists' chamber: senate or majilis; not needed for folders
    #[arg(long)]
    body: Option<String>,
    /// The roll of members in office; required with vote lists
    #[arg(long, value_name = "FILE")]
    roll: Option<PathBuf>,
    /// Print JSON instead of text: each member's absences
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let votes = arguments.votes.iter().map(|vote| arguments.load(vote)).collect::<Result<Vec<_>, _>>()?;
    let roll_calls = votes.iter().filter_map(|vote| Some((vote.at.date, vote.members.as_deref()?)));
    let absences = absences(roll_calls);
    print_json_or(arguments.json, &absences, || render_absences(&absences, arguments.lang.into()))?;
    Ok(Exit::undecided_if(absences.iter().any(|member| member.more_than_thrice().is_none())))
}

impl Arguments {
    fn load(&self, vote: &str) -> Result<LoadedVote, Failure> {
        let dated_list = if Path::new(vote).exists() { None } else { vote.split_once('=') };
        let loaded = match dated_list {
            // Without a roll, members missing from the list would not be counted as absent.
            Some(_) if self.roll.is_none() => {
                return Err(msg!("vote-list-needs-roll").into());
            }
            Some((day, list)) => VoteList {
                list: list.into(),
                roll: self.roll.clone(),
                motion: Motion::Sitting.name().to_owned(),
                date: parse_when(day).map_err(Message::same)?,
                title: None,
                edition: None,
                body: self.body.clone(),
                total: None,
                facts: Vec::new(),
            }
            .load()?,
            None if Path::new(vote).is_file() => {
                return Err(msg!("vote-list-needs-date", vote).into());
            }
            None => load_vote(Path::new(vote))?,
        };
        if loaded.members.is_none() || loaded.motion.rule().voters == Voters::Together {
            return Err(msg!("not-roll-call", vote).into());
        }
        Ok(loaded)
    }
}
