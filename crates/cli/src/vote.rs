//! `saylau vote`: decide one vote of the Chambers or another body, and write its record and report.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use jiff::civil::Date;
use saylau_parliament::term::{When, WhenError};
use saylau_parliament::votes::chamber::{Decision, decide};
use saylau_proceedings::{LoadedVote, VoteList, load_vote};
use saylau_record::reading::PROGRAM;
use saylau_record::write::Written;
use saylau_report::{Vote, VoteDocuments};
use saylau_tally::message::say;
use saylau_tally::text::{Language, Text};
use saylau_words::answers::chambers::minutes;
use saylau_words::{FactsIn, Words, render_open_vote, render_vote};

use crate::arguments::Lang;
use crate::exit::{Exit, Failure};
use crate::messages::{MessageFormat, say_rows};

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

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// A list of votes, or a folder with a vote.toml
    #[arg(value_name = "FOLDER|LIST")]
    folder: PathBuf,
    #[command(flatten)]
    list: ListArguments,
    /// The folder to write the record and its page into; a former result of a vote there is replaced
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
    /// The language to print in; by default that of the locale; the written report has all three
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

/// What is said of a list of votes; a folder says it in its `vote.toml`.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "For a list of votes alone")]
struct ListArguments {
    /// What was voted on, such as `law` or `senate-consent`; `saylau law WORD` finds it
    #[arg(long, requires = "date")]
    motion: Option<String>,
    /// The day of the vote, as 2004-04-14 or 14.04.2004
    #[arg(long, requires = "motion", value_parser = moment)]
    date: Option<When>,
    /// What was voted on in words, for the sentence in the minutes
    #[arg(long, value_name = "TEXT", requires = "motion")]
    title: Option<String>,
    /// The body that voted: senate, majilis, constitutional-council or maslikhat; needed if the motion does not determine it
    #[arg(long, requires = "motion")]
    body: Option<String>,
    /// How many members are in office, where the list does not have them all
    #[arg(long, value_name = "NUMBER", requires = "motion")]
    total: Option<u64>,
    /// The roll of members in office, if the list does not have them all
    #[arg(long, value_name = "FILE", requires = "motion", conflicts_with = "total")]
    roll: Option<PathBuf>,
    /// What the minutes state beside the votes, such as proposed_by=president
    #[arg(long, value_name = "NAME=VALUE", requires = "motion", value_parser = fact)]
    fact: Vec<(String, String)>,
    /// Apply this wording of the Constitution, though it was not in force on that day
    #[arg(long, requires = "motion")]
    edition: Option<String>,
}

pub(crate) fn moment(text: &str) -> Result<When, String> {
    let day = || Date::strptime("%d.%m.%Y", text).map(When::from);
    text.parse().or_else(|error: WhenError| day().map_err(|_| error.to_string()))
}

fn fact(text: &str) -> Result<(String, String), &'static str> {
    let (name, value) = text.split_once('=').ok_or("expected NAME=VALUE, such as proposed_by=president")?;
    Ok((name.trim().replace('-', "_"), value.trim().to_owned()))
}

/// How a result is printed.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub(crate) enum Format {
    /// Words for people
    Text,
    /// JSON for programs
    Json,
}

/// The folder of a vote, read and decided: what `vote` writes and `verify` compares with.
pub(crate) struct DecidedVote {
    loaded: LoadedVote,
    decision: Decision,
}

impl DecidedVote {
    /// Reads the folder and decides the vote.
    pub(crate) fn of_folder(folder: &Path) -> Result<Self, Failure> {
        Self::of(load_vote(folder).map_err(|error| error.in_folder(folder))?)
    }

    fn of(loaded: LoadedVote) -> Result<Self, Failure> {
        let decision = decide(loaded.motion, loaded.at, &loaded.facts, &loaded.counts)?;
        Ok(Self { loaded, decision })
    }

    /// The vote as its documents are made of it.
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
    let decided = match list(arguments)? {
        Some(list) => DecidedVote::of(list.load()?)?,
        None => DecidedVote::of_folder(&arguments.folder)?,
    };
    let vote = decided.vote(arguments.provisional);
    let refused = vote.is_open() && !arguments.provisional;
    let written = match &arguments.out {
        Some(out) if !refused => Some(VoteDocuments::of(&vote)?.write(out)?),
        _ => None,
    };
    let findings = decided.loaded.findings.iter().chain(&decided.decision.findings).cloned().collect::<Vec<_>>();
    let said = print(arguments, &decided, written.as_ref())
        .and_then(|()| say_rows(&findings, &decided.loaded.set_aside, arguments.lang.into(), format));
    if let Some(written) = written {
        return crate::exit::said(&written.folder, said);
    }
    said?;
    if refused && arguments.out.is_some() {
        write!(io::stderr(), "{}", render_open_vote(arguments.lang.into()))?;
    }
    Ok(if refused { Exit::Undecided } else { Exit::Done })
}

/// The list of votes and what is said of it, where no folder is given.
fn list(arguments: &Arguments) -> Result<Option<VoteList>, Failure> {
    let said = &arguments.list;
    let (Some(motion), Some(date)) = (&said.motion, said.date) else {
        if arguments.folder.is_file() {
            return Err(say!("a list of votes does not say what was voted on and when: add --motion and --date").into());
        }
        return Ok(None);
    };
    if arguments.folder.is_dir() {
        return Err(say!("the folder of a vote says in its vote.toml what was voted on: leave --motion out").into());
    }
    if arguments.out.is_some() {
        return Err(say!(
            "a record can be made of a folder only, which `saylau verify --inputs` reads again: write vote.toml beside the list"
        ).into());
    }
    Ok(Some(VoteList {
        list: arguments.folder.clone(),
        roll: said.roll.clone(),
        motion: motion.clone(),
        date,
        title: said.title.clone(),
        edition: said.edition.clone(),
        body: said.body.clone(),
        total: said.total,
        facts: said.fact.clone(),
    }))
}

fn print(arguments: &Arguments, decided: &DecidedVote, written: Option<&Written>) -> io::Result<()> {
    let DecidedVote { loaded, decision } = decided;
    let mut out = io::stdout();
    match if arguments.json { Format::Json } else { arguments.format } {
        Format::Json => writeln!(out, "{}", json(loaded, decision)?)?,
        Format::Text => {
            let found = (loaded.findings.as_slice(), loaded.set_aside.as_slice());
            let facts = if arguments.list.motion.is_some() { FactsIn::CommandLine } else { FactsIn::Folder };
            let text = render_vote(loaded.title.as_ref(), decision, found, facts, arguments.lang.into());
            crate::output::print(&text)?;
            if let Some(written) = written {
                writeln!(out, "SHA-256 record.json  {}", written.record_sha256)?;
                writeln!(out, "\n{}", written.folder.join("report.html").display())?;
            }
        }
    }
    Ok(())
}

/// The sentence for the minutes in each language; none where the vote is not decided.
fn minutes_of(loaded: &LoadedVote, decision: &Decision) -> Option<Text> {
    let of = |language| minutes(loaded.title.as_ref(), decision, &loaded.findings, &Words::of(language));
    let text = Text { kk: of(Language::Kazakh), ru: of(Language::Russian), en: of(Language::English) };
    (!text.is_empty()).then_some(text)
}

fn json(loaded: &LoadedVote, decision: &Decision) -> io::Result<String> {
    Ok(serde_json::to_string_pretty(&serde_json::json!({
        "title": loaded.title,
        "decision": decision,
        "minutes": minutes_of(loaded, decision),
        "facts": loaded.facts,
        "findings": loaded.findings,
        "rows_set_aside": loaded.set_aside,
        "sources": loaded.sources,
    }))?)
}
