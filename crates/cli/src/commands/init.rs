//! `saylau init`: creates an election folder from input files.

use std::path::{Path, PathBuf};

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_i18n::{Words, tr};
use saylau_ingest::Digests;
use saylau_job::paths::{already_exists_error, strip_extensions};
use saylau_job::{ElectionSetup, NewContest, NewOption, Plan, Purpose, Reading, election_folder, validate};
use saylau_tally::Kind;
use saylau_tally::text::{Language, visible};
use serde_json::{Value, json};

use crate::arguments::{LangArg, certify_command, unused_sibling_path};
use crate::exit::{Exit, Failure, report_written_files};
use crate::options::commission::CommissionArgs;
use crate::options::election::ElectionArgs;
use crate::terminal::reading::{assumptions_to_check, detailed_lines, reading_json, translate, warnings};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau init president/ballots.csv --kind president --date 1999-01-10
  saylau init president/ballots.csv --out election --date 2016-10-08 \\
      --rule majority --base ballots --column choice=4
  saylau init --out town --date 2026-12-20 --kind maslikhat \\
      --title \"Maslikhat of the town\" --ballot \"1=A. Akhmetov\" \\
      --ballot \"1=B. Berik\" --ballot \"2=V. Vali\" --ballot \"2=G. Gali\"

Writes election.toml and a copy of each file into the folder, and overwrites nothing. Review the assumptions, and \
fill in what is open. `saylau inspect` shows the columns and their positions.

Without files, it prepares a future election: add a row for each station to stations.csv, and later a row for each protocol to the other table.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files, or folders of files; omit them if there are no figures yet
    #[arg(required_unless_present = "ballot")]
    pub(crate) files: Vec<PathBuf>,
    /// Without files: a name on the ballot paper, with its constituency if there are several
    #[arg(long, value_name = "[CONSTITUENCY=]NAME", conflicts_with_all = ["files", "lists", "lower_commissions"], requires = "date")]
    ballot: Vec<String>,
    /// The output folder, which must not contain an election.toml; defaults to a new one named after the first file
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Print JSON instead of text: the files written, the open items and the assumptions
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
    #[command(flatten)]
    election_args: ElectionArgs,
    #[command(flatten)]
    commission: CommissionArgs,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let out = &match &arguments.out {
        Some(out) => out.clone(),
        None => default_folder(&arguments.files)?,
    };
    if out.is_file() {
        return Err(msg!("out-requires-folder", path = out.display()).into());
    }
    let toml = out.join("election.toml");
    if toml.symlink_metadata().is_ok() {
        return Err(already_exists_error(&toml));
    }
    if let Some(date) = arguments.election_args.date
        && arguments.files.is_empty()
    {
        return init_without_files(arguments, out, date);
    }
    let mut plan = arguments.election_args.with_progress(&arguments.files, |election| {
        arguments.commission.add_to(election).plan(Purpose::Draft, Digests::Skip)
    })?;
    validate::require_second_date(&plan)?;
    let written = election_folder::write(&mut plan, out)?;
    let (reading, language) = (Reading::from_plan(&plan), arguments.lang.into());
    let messages = [translate(reading.notes(), language), warnings(&reading, language)].concat();
    report(arguments, NewFolder { out, written: &written, plan: Some(&plan) }, &reading, &messages)
}

/// Returns the default output folder, such as `town` for `town.csv`.
fn default_folder(files: &[PathBuf]) -> Result<PathBuf, Failure> {
    let Some(first) = files.first() else { return unused_sibling_path(Path::new("election"), "") };
    let name = strip_extensions(first);
    unused_sibling_path(&name, if name == *first { "-election" } else { "" })
}

/// The folder that `init` has written.
#[derive(Clone, Copy)]
struct NewFolder<'a> {
    out: &'a Path,
    written: &'a [PathBuf],
    plan: Option<&'a Plan>,
}

/// Reports the `written` files of a new election folder. `plan` is `None` if there are no figures yet.
fn report(
    arguments: &Arguments,
    NewFolder { out, written, plan }: NewFolder,
    reading: &Reading,
    notes: &[String],
) -> Result<Exit, Failure> {
    let language = arguments.lang.into();
    let description = detailed_lines(reading, language);
    let object = arguments.json.then(|| {
        let assumed = plan.iter().flat_map(|plan| plan.assumptions(language));
        json!({
            "folder": out.to_string_lossy(),
            "open": plan.iter().flat_map(|plan| &plan.draft.open).map(|open| open.name()).collect::<Value>(),
            "assumed": assumed.map(|why| json!({ "why": why, "about": "" })).collect::<Value>(),
            "notes": notes,
            "reading": description,
            "read": reading_json(reading, language),
        })
    });
    let lines = [description, summary_lines(language, plan, notes, out)].concat();
    report_written_files(written, object, &(lines.join("\n") + "\n"))
}

/// Creates the folder for an election that has no figures yet.
fn init_without_files(arguments: &Arguments, out: &Path, date: Date) -> Result<Exit, Failure> {
    let election = arguments.commission.add_to(arguments.election_args.election(&[]));
    if !arguments.election_args.ballots.expect.is_empty() {
        return Err(msg!("expect-needs-count").into());
    }
    let rule_args = &arguments.election_args.rule_args;
    if rule_args.threshold_in.is_some() || !rule_args.list_threshold.is_empty() || !rule_args.others.is_empty() {
        return Err(msg!("options-need-votes").into());
    }
    if !election.choices().questions.is_empty() {
        return Err(msg!("questions-need-files").into());
    }
    validate::check_ranked_options(election.choices())?;
    if rule_args.has_ranked_rule() {
        return Err(msg!("ranked-needs-ballots").into());
    }
    if rule_args.kind == Kind::Majilis {
        return Err(msg!("majilis-requires-files").into());
    }
    let option = |line: &String| {
        let (constituency, name) = line.split_once('=').unwrap_or(("", line));
        NewOption { constituency: constituency.trim().to_owned(), name: name.trim().to_owned() }
    };
    let title = arguments
        .election_args
        .title
        .clone()
        .unwrap_or_else(|| election.choices().default_title().get(arguments.lang.into()).to_owned());
    let options = arguments.ballot.iter().map(option).collect();
    let contests = vec![NewContest { kind: rule_args.kind, title: title.clone(), options, seats: None }];
    let setup = ElectionSetup { title, date, contests, stations: Vec::new(), commission: Vec::new() };
    let files = election.empty_files(&setup)?;
    let tables = files
        .iter()
        .map(|(name, _)| name.as_str())
        .filter(|name| name.starts_with("protocols") || *name == "stations.csv");
    let tables = tables.collect::<Vec<_>>().join(", ");
    let fill_in = tr!(Words::new(arguments.lang.into()), "init-fill-in", files = tables);
    let texts: Vec<_> = files.iter().map(|(name, text)| (&**name, &**text)).collect();
    let written = election_folder::write_texts(out, &texts)?;
    report(arguments, NewFolder { out, written: &written, plan: None }, &Reading::default(), &[fill_in])
}

/// Says what was written, what is open or assumed, and what to run next.
fn summary_lines(language: Language, plan: Option<&Plan>, messages: &[String], out: &Path) -> Vec<String> {
    let words = Words::new(language);
    let mut lines = vec![tr!(words, "init-written", file = out.join("election.toml").to_string_lossy())];
    let open = plan.map_or_default(|plan| plan.draft.open.as_slice());
    if !open.is_empty() {
        lines.push(tr!(words, "init-open"));
    }
    lines.extend(open.iter().map(|open| format!("  - {}", words.message(&format!("init-open-{}", open.name())))));
    lines.extend(plan.into_iter().flat_map(|plan| assumptions_to_check(plan, language)));
    lines.extend(messages.iter().map(|message| visible(message).into_owned()));
    lines.push(tr!(words, "init-then", command = certify_command(out)));
    lines
}
