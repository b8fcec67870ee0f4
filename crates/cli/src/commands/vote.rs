//! `saylau vote`: decides a vote of the Chambers or another body, and writes its record and report.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use saylau_i18n::Words;
use saylau_i18n::message::msg;
use saylau_parliament::answers::chambers::minutes;
use saylau_parliament::answers::{FactsIn, render_open_vote, render_vote};
use saylau_parliament::files::{LoadedVote, VoteList, load_vote};
use saylau_parliament::term::{When, WhenError};
use saylau_parliament::votes::chamber::{Decision, decide};
use saylau_record::disk::write::Written;
use saylau_record::release::PROGRAM;
use saylau_report::{Vote, VoteDocuments};
use saylau_tally::text::{Language, Text};

use crate::arguments::Lang;
use crate::exit::{Exit, Failure, check_printed};
use crate::terminal::messages::{MessageFormat, print_kept, print_row_findings};
use crate::terminal::output::{print, print_json, stderr, stdout};

const EXAMPLE: &str = "\
Examples:
  saylau example vote
  saylau vote override
  saylau vote override --lang kk
  saylau vote override --format json
  saylau vote override --out result
  grep -v majilis override/votes.csv > list.csv
  saylau vote list.csv --motion resolution --body senate --date 2005-05-08

The exit code is 0 whether the motion carries or not. It is 3 if the figures or the law give no answer, or a finding is blocking; then nothing is \
written without --provisional.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// A vote list, or a folder with a vote.toml
    #[arg(value_name = "FOLDER|LIST")]
    folder: PathBuf,
    #[command(flatten)]
    list: ListArgs,
    /// The output folder for the record and report; replaces only an earlier result of the same vote
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Write the result even if the vote is undecided, and mark it as provisional
    #[arg(long, requires = "out")]
    provisional: bool,
    /// The output format
    #[arg(long, value_enum, default_value = "text")]
    format: Format,
    /// Print JSON instead of text: the decision, its steps and the sentence for the minutes
    #[arg(long, conflicts_with = "format")]
    json: bool,
    /// The output language; defaults to the locale; the written report has all three
    #[arg(long, value_enum, default_value_t = Lang::from_locale(), hide_default_value = true)]
    lang: Lang,
}

/// Options that describe a standalone vote list. For a folder, `vote.toml` provides these values.
#[derive(clap::Args)]
#[command(next_help_heading = "Vote list options")]
struct ListArgs {
    /// The motion, such as `law` or `senate-consent`; search with `saylau law WORD`
    #[arg(long, requires = "date")]
    motion: Option<String>,
    /// The voting date, as 2004-04-14 or 14.04.2004
    #[arg(long, requires = "motion", value_parser = parse_when)]
    date: Option<When>,
    /// The motion's title, for the sentence in the minutes
    #[arg(long, value_name = "TEXT", requires = "motion")]
    title: Option<String>,
    /// The body that voted: senate, majilis, constitutional-council or maslikhat; needed if the motion does not
    /// determine it
    #[arg(long, requires = "motion")]
    body: Option<String>,
    /// The number of members in office, if the list is incomplete
    #[arg(long, value_name = "NUMBER", requires = "motion")]
    total: Option<u64>,
    /// The roll of members in office, if the list is incomplete
    #[arg(long, value_name = "FILE", requires = "motion", conflicts_with = "total")]
    roll: Option<PathBuf>,
    /// An additional fact from the minutes, such as proposed_by=president
    #[arg(long, value_name = "NAME=VALUE", requires = "motion", value_parser = parse_fact)]
    fact: Vec<(String, String)>,
    /// Apply this edition of the Constitution, even if not in force on that date
    #[arg(long, requires = "motion")]
    edition: Option<String>,
}

pub(crate) fn parse_when(text: &str) -> Result<When, String> {
    let day = || if text.contains(':') { None } else { saylau_sources::values::day(text).map(When::from) };
    text.parse().or_else(|error: WhenError| day().ok_or_else(|| error.to_string()))
}

fn parse_fact(text: &str) -> Result<(String, String), &'static str> {
    let (name, value) = text.split_once('=').ok_or("expected NAME=VALUE, such as proposed_by=president")?;
    Ok((name.trim().replace('-', "_"), value.trim().to_owned()))
}

/// The output format.
#[derive(Clone, Copy, ValueEnum)]
pub(crate) enum Format {
    /// Human-readable text
    Text,
    /// Machine-readable JSON
    Json,
}

/// A loaded and decided vote, which `vote` writes and `verify` compares against.
pub(crate) struct DecidedVote {
    loaded: LoadedVote,
    decision: Decision,
}

impl DecidedVote {
    /// Loads the folder and decides the vote.
    pub(crate) fn from_folder(folder: &Path) -> Result<Self, Failure> {
        Self::new(load_vote(folder).map_err(|error| error.in_folder(folder))?)
    }

    fn new(loaded: LoadedVote) -> Result<Self, Failure> {
        let decision = decide(loaded.motion, loaded.at, &loaded.facts, &loaded.counts)?;
        Ok(Self { loaded, decision })
    }

    /// Returns the data from which the vote's documents are rendered.
    pub(crate) fn vote(&self, provisional: bool) -> Vote<'_> {
        Vote {
            title: self.loaded.title.as_ref(),
            facts: &self.loaded.facts,
            counts: &self.loaded.counts,
            members: self.loaded.members.as_deref(),
            decision: &self.decision,
            findings: &self.loaded.findings,
            set_aside: &self.loaded.set_aside,
            sources: &self.loaded.sources,
            provisional,
            program: PROGRAM.to_owned(),
        }
    }
}

pub(crate) fn run(arguments: &Arguments, format: MessageFormat) -> Result<Exit, Failure> {
    let decided = match vote_list(arguments)? {
        Some(list) => DecidedVote::new(list.load()?)?,
        None => DecidedVote::from_folder(&arguments.folder)?,
    };
    let vote = decided.vote(arguments.provisional);
    let is_blocked = vote.is_open() && !arguments.provisional;
    let written = match &arguments.out {
        Some(out) if !is_blocked => Some(VoteDocuments::of(&vote)?.write(out)?),
        _ => None,
    };
    let findings = [vote.findings, &decided.decision.findings].concat();
    let printed = print_vote(arguments, &decided, written.as_ref())
        .and_then(|()| print_row_findings(&findings, vote.set_aside, arguments.lang.into(), format));
    if let Some(written) = written {
        check_printed(&written.folder, print_kept(written.kept.as_deref(), arguments.lang.into(), format))?;
        return check_printed(&written.folder, printed);
    }
    printed?;
    if is_blocked && arguments.out.is_some() {
        write!(stderr(), "{}", render_open_vote(arguments.lang.into()))?;
    }
    Ok(Exit::undecided_if(is_blocked))
}

/// Returns the vote list that the options describe, or `None` if the input is a folder.
fn vote_list(arguments: &Arguments) -> Result<Option<VoteList>, Failure> {
    let list_args = &arguments.list;
    let (Some(motion), Some(date)) = (&list_args.motion, list_args.date) else {
        if arguments.folder.is_file() {
            return Err(msg!("vote-list-needs-motion").into());
        }
        return Ok(None);
    };
    if arguments.folder.is_dir() {
        return Err(msg!("motion-already-specified").into());
    }
    if arguments.out.is_some() {
        return Err(msg!("record-requires-folder").into());
    }
    Ok(Some(VoteList {
        list: arguments.folder.clone(),
        roll: list_args.roll.clone(),
        motion: motion.clone(),
        date,
        title: list_args.title.clone(),
        edition: list_args.edition.clone(),
        body: list_args.body.clone(),
        total: list_args.total,
        facts: list_args.fact.clone(),
    }))
}

fn print_vote(arguments: &Arguments, decided: &DecidedVote, written: Option<&Written>) -> io::Result<()> {
    let DecidedVote { loaded, decision } = decided;
    match if arguments.json { Format::Json } else { arguments.format } {
        Format::Json => print_json(&to_json(loaded, decision))?,
        Format::Text => {
            let findings = (loaded.findings.as_slice(), loaded.set_aside.as_slice());
            let facts = if arguments.list.motion.is_some() { FactsIn::CommandLine } else { FactsIn::Folder };
            print(&render_vote(loaded.title.as_ref(), decision, findings, facts, arguments.lang.into()))?;
            if let Some(written) = written {
                writeln!(stdout(), "SHA-256 record.json  {}", written.record_sha256)?;
                writeln!(stdout(), "\n{}", written.folder.join("report.html").display())?;
            }
        }
    }
    Ok(())
}

/// Returns the sentence for the minutes in each language, or `None` if the vote is undecided.
fn minutes_text(loaded: &LoadedVote, decision: &Decision) -> Option<Text> {
    let sentence = |language| minutes(loaded.title.as_ref(), decision, &loaded.findings, &Words::new(language));
    let text =
        Text { kk: sentence(Language::Kazakh), ru: sentence(Language::Russian), en: sentence(Language::English) };
    (!text.is_empty()).then_some(text)
}

fn to_json(loaded: &LoadedVote, decision: &Decision) -> serde_json::Value {
    serde_json::json!({
        "title": loaded.title,
        "decision": decision,
        "minutes": minutes_text(loaded, decision),
        "facts": loaded.facts,
        "findings": loaded.findings,
        "rows_set_aside": loaded.set_aside,
        "sources": loaded.sources,
    })
}
