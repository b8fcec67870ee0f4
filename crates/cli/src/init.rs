//! `saylau init`: begin an election's folder from files.

use std::path::{Path, PathBuf};

use jiff::civil::Date;
use saylau_ingest::grouped::Digests;
use saylau_inspect::{Assumed, Beginning, Draft, DraftKind, DraftRule, NewContest, NewOption, Purpose, Signatories};
use saylau_job::paths::{exists, without_endings};
use saylau_job::{Election, Reading, election_folder, guards};
use saylau_tally::message::say;
use saylau_tally::text::{Language, visible};
use saylau_words::Phrases;
use serde_json::json;

use crate::arguments::{Lang, certify_command, new_beside};
use crate::commission::Commission;
use crate::drafting::Drafting;
use crate::exit::{Exit, Failure, told_as};
use crate::reading::{notes, reading_json, shown, to_check, warnings};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau init president/ballots.csv --kind president --date 1999-01-10
  saylau init president/ballots.csv --out election --date 2016-10-08 \\
      --rule majority --base ballots --column choice=4
  saylau init --out town --date 2026-12-20 --kind maslikhat \\
      --title \"Maslikhat of the town\" --ballot \"1=A. Akhmetov\" \\
      --ballot \"1=B. Berik\" --ballot \"2=V. Vali\" --ballot \"2=G. Gali\"

Writes election.toml and a copy of each file into the folder, and overwrites nothing. Review the lines marked CHECK, which are assumptions, and \
fill in those marked OPEN. `saylau inspect` shows the columns and their positions.

Without files, it prepares a future election: add a row for each station to stations.csv, and later a row for each protocol to the other table.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files, or folders of files; omit them if there are no figures yet
    #[arg(required_unless_present = "ballot")]
    pub(crate) files: Vec<PathBuf>,
    /// Without files: a name on the ballot paper, with its constituency where there are several
    #[arg(long, value_name = "[CONSTITUENCY=]NAME", conflicts_with_all = ["files", "lists", "lower_commissions"], requires = "date")]
    ballot: Vec<String>,
    /// The folder to write, which must not have an election.toml yet; by default a new one, named after the first file
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Print JSON instead of text: the files that were written, what is still open and what was only assumed
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
    #[command(flatten)]
    drafting: Drafting,
    #[command(flatten)]
    commission: Commission,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let out = &match &arguments.out {
        Some(out) => out.clone(),
        None => new_folder(&arguments.files)?,
    };
    if out.is_file() {
        return Err(say!("{} is a file, and --out names a folder", out.display()).into());
    }
    let toml = out.join("election.toml");
    if toml.symlink_metadata().is_ok() {
        return Err(exists(&toml));
    }
    if let Some(date) = arguments.drafting.date.filter(|_| arguments.files.is_empty()) {
        return begin(arguments, out, date, &arguments.commission.add_to(arguments.drafting.election(&[])));
    }
    let mut planned = arguments.drafting.with_progress(&arguments.files, |election| {
        arguments.commission.add_to(election).plan(Purpose::Draft, Digests::Unseen)
    })?;
    guards::has_every_day(&planned.plan)?;
    let written = election_folder::write(&mut planned, out)?;
    let (reading, language) = (Reading::of(&planned.plan), arguments.lang.into());
    let said = [notes(&reading, language), warnings(&reading, language)].concat();
    Begun { draft: planned.plan.draft, reading, said, written }.told(arguments, out)
}

/// Where an election goes that nobody named a folder for: `town.csv` into `town`.
fn new_folder(files: &[PathBuf]) -> Result<PathBuf, Failure> {
    let Some(first) = files.first() else { return new_beside(Path::new("election"), "") };
    let name = without_endings(first);
    new_beside(&name, if name == *first { "-election" } else { "" })
}

/// The folder of an election as it was written.
struct Begun {
    /// The draft of its `election.toml`.
    draft: Draft,
    /// How the files are read.
    reading: Reading,
    /// What is said besides, such as of columns that nobody counts.
    said: Vec<String>,
    /// The files, `election.toml` first.
    written: Vec<PathBuf>,
}

impl Begun {
    fn told(&self, arguments: &Arguments, out: &Path) -> Result<Exit, Failure> {
        let Self { draft, reading, said, written } = self;
        let language = arguments.lang.into();
        let shown = shown(reading, language);
        let object = || {
            let assumed = |one: &Assumed| json!({ "why": one.why.get(language), "about": one.about });
            json!({
                "folder": out.display().to_string(),
                "open": draft.open.iter().map(|open| open.name()).collect::<Vec<_>>(),
                "assumed": draft.assumed.iter().map(assumed).collect::<Vec<_>>(),
                "notes": said,
                "reading": shown,
                "read": reading_json(reading, language),
            })
        };
        let shown: String = shown.iter().flat_map(|line| [line, "\n"]).collect();
        told_as(written, arguments.json.then(object), &(shown + &say(language, draft, said, out)))
    }
}

/// Begins an election of which there is no figure yet.
fn begin(arguments: &Arguments, out: &Path, date: Date, election: &Election) -> Result<Exit, Failure> {
    if !arguments.drafting.ballots.expect.is_empty() {
        return Err(say!("--expect checks a count; give it to `saylau certify` once the protocols are in").into());
    }
    let by = &arguments.drafting.by;
    if by.threshold_in.is_some() || !by.list_threshold.is_empty() || !by.others.is_empty() {
        return Err(say!("--others, --threshold-in and --list-threshold need the votes; give them to `saylau certify` once the protocols are in").into());
    }
    let commission = &(election.law_toml()? + &election.commission_toml()?);
    guards::ranked_options_fit(election.choices())?;
    if arguments.drafting.by.rule.is_some_and(DraftRule::is_ranked) {
        return Err(say!("a ranked count needs the ballots themselves; name their files").into());
    }
    if arguments.drafting.by.kind == DraftKind::Majilis {
        return Err(say!("--kind majilis is for files of ballots; without files, begin with --kind majilis-list or majilis-constituency").into());
    }
    let option = |line: &String| {
        let (constituency, name) = line.split_once('=').unwrap_or(("", line));
        NewOption { constituency: constituency.trim().to_owned(), name: name.trim().to_owned() }
    };
    let title = arguments
        .drafting
        .title
        .clone()
        .unwrap_or_else(|| election.choices().called().get(arguments.lang.into()).to_owned());
    let options = arguments.ballot.iter().map(option).collect();
    let contests = vec![NewContest { kind: arguments.drafting.by.kind, title: title.clone(), options, seats: None }];
    let beginning = Beginning { title, date, contests, stations: Vec::new(), commission: Vec::new() };
    let part = arguments.commission.part.as_deref().unwrap_or_default().trim().to_owned();
    let mut files = beginning.files_signed_by(&Signatories { part, ..Signatories::default() });
    let tables = files
        .iter()
        .map(|(name, _)| name.as_str())
        .filter(|name| name.starts_with("protocols") || *name == "stations.csv");
    let tables = tables.collect::<Vec<_>>().join(", ");
    let fill_in = Phrases::of(arguments.lang.into()).say("init-fill-in", &[("files", &tables)]);
    if let Some((_, toml)) = files.iter_mut().find(|(name, _)| name == "election.toml") {
        if let Some(rule) = arguments.drafting.by.rule.filter(|_| arguments.drafting.by.kind == DraftKind::Custom) {
            *toml = toml.replacen("rule = { rule = \"count\" }", &asked(arguments, rule), 1);
        }
        toml.push_str(commission);
    }
    let texts: Vec<_> = files.iter().map(|(name, text)| (&**name, &**text)).collect();
    let written = election_folder::put(out, &texts)?;
    Begun { draft: Draft::default(), reading: Reading::default(), said: vec![fill_in], written }.told(arguments, out)
}

/// The rule that was asked for, in one line of `election.toml`; what was not said is as in a draft from files.
fn asked(arguments: &Arguments, rule: DraftRule) -> String {
    // A text of JSON is one of TOML too.
    let mut said = vec![format!("rule = {}", json!(rule.name()))];
    let has_seats = matches!(rule, DraftRule::Plurality | DraftRule::PartyList);
    if has_seats {
        said.push(format!("seats = {}", arguments.drafting.by.seats.unwrap_or(1)));
    }
    if rule != DraftRule::Plurality {
        let half = Some(">50").filter(|_| rule != DraftRule::PartyList);
        said.extend(arguments.drafting.by.bar.as_deref().or(half).map(|bar| match bar.trim().strip_prefix('>') {
            Some(bar) => format!("bar = {{ more_than = {} }}", json!(bar.trim())),
            None => format!("bar = {{ not_less_than = {} }}", json!(bar.trim())),
        }));
        said.push(format!("base = {}", json!(arguments.drafting.by.base.as_deref().unwrap_or("valid"))));
    }
    match rule {
        DraftRule::PartyList => {
            said.push(format!(
                "method = {}",
                json!(arguments.drafting.by.method.as_deref().unwrap_or("largest-remainders"))
            ));
        }
        DraftRule::Majority => said.push("runoff = true".to_owned()),
        _ => {}
    }
    let check = if has_seats && arguments.drafting.by.seats.is_none() { "  # CHECK: how many seats" } else { "" };
    format!("rule = {{ {} }}{check}", said.join(", "))
}

fn say(language: Language, draft: &Draft, said: &[String], out: &Path) -> String {
    let phrases = Phrases::of(language);
    let toml = out.join("election.toml").display().to_string();
    let mut lines = vec![phrases.say("init-written", &[("file", &toml)])];
    if !draft.open.is_empty() {
        lines.push(phrases.plain("init-open"));
    }
    lines.extend(draft.open.iter().map(|open| format!("  - {}", phrases.plain(&format!("init-open-{}", open.name())))));
    lines.extend(to_check(draft, language));
    lines.extend(said.iter().map(|message| visible(message).into_owned()));
    lines.push(phrases.say("init-then", &[("command", &certify_command(out))]));
    lines.push(String::new());
    lines.join("\n")
}
