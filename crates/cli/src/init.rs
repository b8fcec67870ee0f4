//! `saylau init`: begin an election's folder from files.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, BufReader, Read};
use std::iter;
use std::path::{Path, PathBuf};

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use jiff::civil::Date;
use saylau_ingest::Options;
use saylau_inspect::{Assumed, Beginning, Draft, DraftChoices, DraftKind, DraftRule, NewContest, NewOption, settled};
use saylau_record::staging::Staging;
use saylau_report::finding_messages;
use saylau_tally::finding::Code;
use saylau_tally::message::{Message, say};
use saylau_tally::text::{Language, visible};
use saylau_words::Phrases;
use saylau_words::wording::capital;
use serde_json::json;
use tempfile::TempPath;

use crate::arguments::{Lang, certify_command, day, new_beside, number};
use crate::exit::{Exit, Failure, told_as};
use crate::inspect::{Opening, Told};
use crate::limits::max_bytes;
use crate::profile::described;
use crate::tally::uncounted;

const EXAMPLE: &str = "\
Example:
  saylau init protocols.csv --date 2004-09-19 --kind majilis-list
  saylau init results.csv --out election --date 2016-10-08 --rule majority \\
      --bar '>50'
  saylau init wide.csv --out election --date 2011-12-04 --rule party-list \\
      --seats 450 --bar 7 --base ballots \\
      --column station=region,uik --column option=22-28
  saylau init --out town --date 2026-12-20 --kind maslikhat \\
      --title \"Maslikhat of the town\" --ballot \"1=A. Akhmetov\" \\
      --ballot \"1=B. Berik\" --ballot \"2=V. Vali\" --ballot \"2=G. Gali\"
  saylau init cvr.csv --out election --date 2004-09-19 --contest Mayor \\
      --rule plurality --seats 1

Writes an election.toml and a copy of each file into the folder. Lines marked CHECK are assumptions: look at each of them. Fill in the lines marked OPEN. \
Nothing that exists is overwritten. `saylau inspect` shows the columns and their positions.

Without files, for an election to come: write a row for each station into stations.csv, and later a row for each protocol into the other table.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files, or folders of files; none where there are no figures yet
    #[arg(required_unless_present = "ballot")]
    pub(crate) files: Vec<PathBuf>,
    /// Without files: a name on the ballot paper, with its constituency where there are several
    #[arg(long, value_name = "[CONSTITUENCY=]NAME", conflicts_with = "files", requires = "date")]
    pub(crate) ballot: Vec<String>,
    /// The folder to write, which must not have an election.toml yet; else a new one beside the first file, called after it
    #[arg(short, long, value_name = "FOLDER")]
    pub(crate) out: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) by: By,
    /// The day of voting, such as 2004-09-19
    #[arg(long, value_parser = day)]
    pub(crate) date: Option<Date>,
    /// The election's identifier; else the name of the first file
    #[arg(long)]
    pub(crate) id: Option<String>,
    /// The election's title; else its identifier
    #[arg(long)]
    pub(crate) title: Option<String>,
    #[command(flatten)]
    pub(crate) told: Told,
    #[command(flatten)]
    pub(crate) opening: Opening,
    /// How the files are described: a publisher's name, a file of `[[source]]` tables as in election.toml, or `none`
    #[arg(long, value_name = "NAME", conflicts_with_all = ["contest", "columns", "encoding", "member", "sheet", "reading"])]
    pub(crate) profile: Option<String>,
    /// Answer a question with the number of one of the readings listed
    #[arg(long, value_name = "N")]
    pub(crate) reading: Option<usize>,
    /// Print JSON instead of text: the files that were written, what is still open and what was only assumed
    #[arg(long)]
    pub(crate) json: bool,
    /// The language to print in; else that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    pub(crate) lang: Lang,
}

/// By which law or rule somebody is elected.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct By {
    /// What is elected, by the law of Kazakhstan; `custom` uses the rule that you name
    #[arg(long, value_parser = one_of(DraftKind::ALL, DraftKind::name, |_| None), default_value = "custom")]
    pub(crate) kind: DraftKind,
    /// The rule that says who is elected
    #[arg(long, value_parser = one_of(DraftRule::ALL, DraftRule::name, meaning))]
    pub(crate) rule: Option<DraftRule>,
    /// How many seats each contest has, unless its title says so
    #[arg(long, value_name = "N", value_parser = number)]
    pub(crate) seats: Option<u64>,
    /// The share that is needed: `7` for at least 7 per cent, `>50` for more than half, `>2/3`
    #[arg(long)]
    pub(crate) bar: Option<String>,
    /// What the share is taken of
    #[arg(long, value_parser = ["ballots", "valid"])]
    pub(crate) base: Option<String>,
    /// How seats are distributed among lists
    #[arg(long, value_parser = ["largest-remainders", "d-hondt", "sainte-lague"])]
    pub(crate) method: Option<String>,
}

/// Takes one of the names of things that have names.
pub(crate) fn one_of<T: Copy + Send + Sync + 'static>(
    all: &'static [T],
    name: fn(T) -> &'static str,
    meaning: fn(T) -> Option<&'static str>,
) -> impl TypedValueParser<Value = T> {
    let value = |one: &T| {
        let value = PossibleValue::new(name(*one));
        match meaning(*one) {
            Some(meaning) => value.help(meaning),
            None => value,
        }
    };
    let find = move |given: String| all.iter().copied().find(|one| name(*one) == given).ok_or("not one of the names");
    PossibleValuesParser::new(all.iter().map(value)).try_map(find)
}

/// What a rule does, for whoever does not know its name.
pub(crate) fn meaning(rule: DraftRule) -> Option<&'static str> {
    Some(match rule {
        DraftRule::PartyList => "Party lists share the seats",
        DraftRule::Majority => "More than half of the votes elect, else there is a second round",
        DraftRule::Plurality => "The most votes win",
        DraftRule::Question => "Yes or no",
        _ => return None,
    })
}

impl Arguments {
    fn choices(&self) -> DraftChoices {
        DraftChoices {
            kind: self.by.kind,
            rule: self.by.rule,
            seats: self.by.seats,
            bar: self.by.bar.clone(),
            base: self.by.base.clone(),
            method: self.by.method.clone(),
            date: self.date,
            id: self.id.clone(),
            title: self.title.clone(),
            contest: self.told.contest.clone(),
            columns: self.told.columns.clone(),
            votes_each: self.told.votes_each,
            encoding: self.opening.encoding.clone(),
            member: self.opening.member.clone(),
            sheet: self.opening.sheet.clone(),
            reading: self.reading,
        }
    }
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
    match arguments.date.filter(|_| arguments.files.is_empty()) {
        Some(date) => begin(arguments, out, date),
        None => folder(arguments, out)?.told(arguments, out),
    }
}

/// Where an election goes that nobody named a folder for: `town.csv` into `town`.
fn new_folder(files: &[PathBuf]) -> Result<PathBuf, Failure> {
    let Some(first) = files.first() else { return new_beside(Path::new("election"), "") };
    let name = first.file_name().map(OsStr::to_string_lossy).unwrap_or_default();
    match name.split('.').next().filter(|name| !name.is_empty() && !first.is_dir()) {
        Some(name) => new_beside(&first.with_file_name(name), ""),
        None => new_beside(first, "-election"),
    }
}

/// The folder of an election as it was written.
pub(crate) struct Begun {
    /// The draft of its `election.toml`.
    pub draft: Draft,
    /// What is said besides, such as of columns that nobody counts.
    pub said: Vec<String>,
    /// The files, `election.toml` first.
    written: Vec<PathBuf>,
}

impl Begun {
    fn told(&self, arguments: &Arguments, out: &Path) -> Result<Exit, Failure> {
        let Self { draft, said, written } = self;
        let language = arguments.lang.into();
        let copy = draft.copy.iter().map(|(file, _)| Phrases::of(language).say("init-copy", &[("file", file)]));
        let said: &Vec<String> = &copy.chain(said.iter().cloned()).collect();
        let object = || {
            let assumed = |one: &Assumed| json!({ "why": one.why.get(language), "about": one.about });
            json!({
                "folder": out.display().to_string(),
                "open": draft.open.iter().map(|open| open.name()).collect::<Vec<_>>(),
                "assumed": draft.assumed.iter().map(assumed).collect::<Vec<_>>(),
                "notes": said,
            })
        };
        told_as(written, arguments.json.then(object), &say(language, draft, said, out))
    }
}

/// Writes the folder of an election whose files are there.
pub(crate) fn folder(arguments: &Arguments, out: &Path) -> Result<Begun, Failure> {
    let options = Options { max_bytes: max_bytes(), ..Options::default() };
    let (mut draft, said) = match by_profile(arguments, &options)? {
        Some(described) => described,
        None => by_its_own(arguments, &options)?,
    };
    let scratch =
        tempfile::tempdir().map_err(|error| cannot(&say!("make"), Path::new("a temporary folder"), &error))?;
    if let Some((name, figures)) = &draft.copy {
        let path = scratch.path().join(name);
        fs::write(&path, figures).map_err(|error| cannot(&say!("write"), &path, &error))?;
        draft.files.push((path, name.clone()));
    }
    let copied = places(out, &mut draft)?;
    write(out, &draft, &copied)?;
    let written = iter::once(out.join("election.toml")).chain(copied.into_iter().map(|(_, to)| to)).collect();
    Ok(Begun { draft, said, written })
}

/// The draft of files as their columns and figures say it, and what is said of columns that nobody counts.
fn by_its_own(arguments: &Arguments, options: &Options) -> Result<(Draft, Vec<String>), Failure> {
    let (draft, loaded) = settled(&arguments.files, &arguments.opening.look(), &arguments.choices(), options)
        .map_err(|error| uncounted(&arguments.files, error))?;
    let mut findings = loaded.map(|loaded| loaded.findings).unwrap_or_default();
    findings.retain(|finding| finding.code == Code::ColumnsMayBeVotes);
    let messages = finding_messages(&findings, &[], None, arguments.lang.into());
    Ok((draft, messages.into_iter().map(|one| one.message).collect()))
}

/// The draft of files that a profile describes, and what is said of it where nobody named the profile.
fn by_profile(arguments: &Arguments, options: &Options) -> Result<Option<(Draft, Vec<String>)>, Failure> {
    let (told, choices) = (&arguments.told, arguments.choices());
    let of_columns = told.contest.is_some() || !told.columns.is_empty() || arguments.reading.is_some();
    let is_told = of_columns || arguments.opening.is_said();
    let Some((profile, loaded)) = described(arguments.profile.as_deref(), is_told, &arguments.files, options)? else {
        return Ok(None);
    };
    match profile.draft(&arguments.files, &loaded, &choices) {
        Some(draft) if arguments.profile.is_some() => Ok(Some((draft, Vec::new()))),
        Some(draft) => {
            let said = Phrases::of(arguments.lang.into()).say("init-profile", &[("profile", profile.name())]);
            Ok(Some((draft, vec![said])))
        }
        None if arguments.profile.is_some() => {
            Err(say!("no profile says which answer of a question means yes; leave out --profile").into())
        }
        None => Ok(None),
    }
}

/// Begins an election of which there is no figure yet.
fn begin(arguments: &Arguments, out: &Path, date: Date) -> Result<Exit, Failure> {
    let option = |line: &String| {
        let (constituency, name) = line.split_once('=').unwrap_or(("", line));
        NewOption { constituency: constituency.trim().to_owned(), name: name.trim().to_owned() }
    };
    let title = arguments.title.clone().unwrap_or_else(|| arguments.by.kind.name().to_owned());
    let options = arguments.ballot.iter().map(option).collect();
    let contests = vec![NewContest { kind: arguments.by.kind, title: title.clone(), options, seats: None }];
    let beginning = Beginning { title, date, contests, stations: Vec::new(), commission: Vec::new() };
    fs::create_dir_all(out).map_err(|error| cannot(&say!("make"), out, &error))?;
    let files = beginning.files();
    let tables = files
        .iter()
        .map(|(name, _)| name.as_str())
        .filter(|name| name.starts_with("protocols") || *name == "stations.csv");
    let tables = tables.collect::<Vec<_>>().join(", ");
    let fill_in = Phrases::of(arguments.lang.into()).say("init-fill-in", &[("files", &tables)]);
    let mut written = Vec::new();
    for (name, mut content) in files {
        if let Some(rule) =
            arguments.by.rule.filter(|_| arguments.by.kind == DraftKind::Custom && name == "election.toml")
        {
            content = content.replacen("rule = { rule = \"count\" }", &asked(arguments, rule), 1);
        }
        let path = out.join(name);
        make(&path, &mut content.as_bytes()).map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => exists(&path),
            _ => cannot(&say!("write"), &path, &error),
        })?;
        written.push(path);
    }
    Begun { draft: Draft::default(), said: vec![fill_in], written }.told(arguments, out)
}

/// The rule that was asked for, in one line of `election.toml`; what was not said is as in a draft from files.
fn asked(arguments: &Arguments, rule: DraftRule) -> String {
    // A text of JSON is one of TOML too.
    let mut said = vec![format!("rule = {}", json!(rule.name()))];
    let has_seats = matches!(rule, DraftRule::Plurality | DraftRule::PartyList);
    if has_seats {
        said.push(format!("seats = {}", arguments.by.seats.unwrap_or(1)));
    }
    if rule != DraftRule::Plurality {
        let half = Some(">50").filter(|_| rule != DraftRule::PartyList);
        said.extend(arguments.by.bar.as_deref().or(half).map(|bar| match bar.trim().strip_prefix('>') {
            Some(bar) => format!("bar = {{ more_than = {} }}", json!(bar.trim())),
            None => format!("bar = {{ not_less_than = {} }}", json!(bar.trim())),
        }));
        said.push(format!("base = {}", json!(arguments.by.base.as_deref().unwrap_or("valid"))));
    }
    match rule {
        DraftRule::PartyList => {
            said.push(format!("method = {}", json!(arguments.by.method.as_deref().unwrap_or("largest-remainders"))));
        }
        DraftRule::Majority => said.push("runoff = true".to_owned()),
        _ => {}
    }
    let check = if has_seats && arguments.by.seats.is_none() { "  # CHECK: how many seats" } else { "" };
    format!("rule = {{ {} }}{check}", said.join(", "))
}

/// The files to be copied and where to; those that lie in the folder already are named by the place they have.
fn places(out: &Path, draft: &mut Draft) -> Result<Vec<(PathBuf, PathBuf)>, Failure> {
    let root = fs::canonicalize(out).ok();
    let mut copied = Vec::new();
    for (from, name) in draft.files.clone() {
        let is_copy = draft.copy.as_ref().is_some_and(|(copy, _)| *copy == name);
        let inside = root.as_ref().filter(|_| !is_copy).and_then(|root| {
            let full = fs::canonicalize(&from).ok()?;
            Some(full.strip_prefix(root).ok()?.to_string_lossy().replace('\\', "/"))
        });
        if let Some(inside) = inside {
            draft.rename(&name, &inside);
            continue;
        }
        let to = out.join(&name);
        // A run that was interrupted may have left copies.
        if are_the_same(&from, &to) {
            continue;
        }
        if to.symlink_metadata().is_ok() {
            return Err(exists(&to));
        }
        copied.push((from, to));
    }
    Ok(copied)
}

/// Whether two files hold the same bytes.
fn are_the_same(one: &Path, other: &Path) -> bool {
    let same = || -> io::Result<bool> {
        let (one, other) = (File::open(one)?, File::open(other)?);
        let (one_is, other_is) = (one.metadata()?, other.metadata()?);
        if !(one_is.is_file() && other_is.is_file() && one_is.len() == other_is.len()) {
            return Ok(false);
        }
        let mut others = BufReader::new(other).bytes();
        for byte in BufReader::new(one).bytes() {
            if others.next().transpose()? != Some(byte?) {
                return Ok(false);
            }
        }
        Ok(others.next().is_none())
    };
    other.symlink_metadata().is_ok_and(|there| there.is_file()) && same().unwrap_or(false)
}

/// Makes the files beside their places and puts them there: a new folder as a whole, and into one that is there `election.toml` last, so
/// that whoever finds it finds everything it names.
fn write(out: &Path, draft: &Draft, copied: &[(PathBuf, PathBuf)]) -> Result<(), Failure> {
    let toml = out.join("election.toml");
    let is_new = !out.exists();
    if is_new {
        fs::create_dir_all(parent(out)).map_err(|error| cannot(&say!("make"), parent(out), &error))?;
    }
    let staging = Staging::of(if is_new { out } else { &toml })?;
    let fresh = staging.join("folder");
    fs::create_dir(&fresh).map_err(|error| cannot(&say!("make"), &fresh, &error))?;
    let place = |to: &Path| to.strip_prefix(out).map_or_else(|_| fresh.clone(), |name| fresh.join(name));
    for (from, to) in copied {
        let mut source = File::open(from).map_err(|error| cannot(&say!("read"), from, &error))?;
        make(&place(to), &mut source).map_err(|error| cannot(&say!("copy"), from, &error))?;
    }
    make(&place(&toml), &mut draft.toml.as_bytes()).map_err(|error| cannot(&say!("write"), &toml, &error))?;
    if is_new {
        return Ok(staging.put("folder", out)?);
    }
    let mut placed = Placed::default();
    for to in copied.iter().map(|(_, to)| to).chain([&toml]) {
        placed.put(&place(to), to)?;
    }
    placed.0.clear();
    Ok(())
}

/// Writes a new file, its folders too, and flushes it to the disk.
fn make(path: &Path, content: &mut dyn Read) -> io::Result<()> {
    fs::create_dir_all(parent(path))?;
    let mut file = File::create_new(path)?;
    io::copy(content, &mut file)?;
    file.sync_all()
}

fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// The files that were put in their places, to be taken away where the rest fails.
#[derive(Default)]
struct Placed(Vec<PathBuf>);

impl Placed {
    fn put(&mut self, fresh: &Path, to: &Path) -> Result<(), Failure> {
        fs::create_dir_all(parent(to)).map_err(|error| cannot(&say!("make"), parent(to), &error))?;
        let placed = TempPath::try_from_path(fresh).and_then(|fresh| Ok(fresh.persist_noclobber(to)?));
        // Somebody may have made the file a moment ago; it is theirs.
        placed.map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => exists(to),
            _ => cannot(&say!("write"), to, &error),
        })?;
        self.0.push(to.to_owned());
        Ok(())
    }
}

impl Drop for Placed {
    fn drop(&mut self) {
        for file in self.0.drain(..) {
            let _ = fs::remove_file(file);
        }
    }
}

fn say(language: Language, draft: &Draft, said: &[String], out: &Path) -> String {
    let phrases = Phrases::of(language);
    let toml = out.join("election.toml").display().to_string();
    let mut lines = vec![phrases.say("init-written", &[("file", &toml)])];
    if !draft.open.is_empty() {
        lines.push(phrases.plain("init-open"));
    }
    lines.extend(draft.open.iter().map(|open| format!("  - {}", phrases.plain(&format!("init-open-{}", open.name())))));
    let check = assumptions(draft, language);
    if !check.is_empty() {
        lines.push(phrases.plain("init-check"));
    }
    lines.extend(check.into_iter().map(|line| format!("  {line}")));
    lines.extend(said.iter().map(|message| visible(message).into_owned()));
    lines.push(phrases.say("init-then", &[("command", &certify_command(out))]));
    lines.push(String::new());
    lines.join("\n")
}

/// What a draft only assumes, a line each.
pub(crate) fn assumptions(draft: &Draft, language: Language) -> Vec<String> {
    let line = |assumed: &Assumed| {
        let why = capital(assumed.why.get(language));
        visible(&if assumed.about.is_empty() { why } else { format!("{why}: {}", assumed.about) }).into_owned()
    };
    draft.assumed.iter().map(line).collect()
}

pub(crate) fn exists(path: &Path) -> Failure {
    say!("{} exists already, and nothing is overwritten; name another folder with --out", path.display()).into()
}

pub(crate) fn cannot(what: &Message, path: &Path, error: &io::Error) -> Failure {
    say!("cannot {what} {}: {error}", path.display()).into()
}
