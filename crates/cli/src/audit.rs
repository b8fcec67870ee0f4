//! `saylau audit`: confirm an outcome by counting a few stations again by hand.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_audit::frame::{Frame, Refusal, Scope};
use saylau_audit::plan::Plan;
use saylau_audit::record::{Audit, AuditRecord, Audited, COUNTS, FILE, Terms};
use saylau_audit::risk::limit;
use saylau_audit::sampler::Seed;
use saylau_audit::sheet;
use saylau_job::paths::nameless;
use saylau_record::{put_files::put_files, reading, result_file::result_file, signatures};
use saylau_report::{SLIPS, audit_slips, audited, render_audit, render_audit_plan, render_audit_stations, shell_word};
use saylau_tally::count::Account;
use saylau_tally::message::say;
use saylau_tally::share::Ratio;
use saylau_tally::text::{self, Id};
use saylau_words::Phrases;
use serde_json::{Value, json};

use crate::arguments::{Lang, beside};
use crate::exit::{Exit, Failure, told_as};
use crate::messages::readable_json;
use crate::output::print;

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --out result
  saylau audit plan result
  saylau audit draw result --seed 314159265358979323846264

Publish every protocol, roll the digits of the seed in public, and recount the stations that are drawn. Enter their figures in result-audit/counts.csv \
and pass it to `saylau audit assess`. Either the outcome is confirmed, or every station is \
counted again. The chance of confirming a wrong outcome is at most the risk limit. docs/guides/audit.md has a whole example.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    /// Say how many stations and ballots it takes to confirm the outcome
    Plan {
        #[command(flatten)]
        what: What,
    },
    /// Draw the stations to count, and write a table for their figures
    Draw {
        #[command(flatten)]
        what: What,
        #[command(flatten)]
        drawn: Drawn,
    },
    /// Assess the recount. Exits with 0 if it confirms the outcome, and 1 if more stations must be counted
    Assess {
        #[command(flatten)]
        what: What,
        /// The sheet with what was counted
        #[arg(value_name = "COUNTS.csv")]
        counts: PathBuf,
        #[command(flatten)]
        drawn: Drawn,
    },
}

#[derive(Debug, clap::Args)]
struct What {
    /// The folder of the result
    result: PathBuf,
    /// The largest chance that a wrong outcome is confirmed; by default 5%, and for `assess` that of the draw
    #[arg(long, value_name = "PERCENT", value_parser = risk)]
    risk: Option<Risk>,
    /// Audit this contest alone, instead of all by one sample
    #[arg(long)]
    contest: Option<Id>,
    /// Audit this constituency alone, instead of all together
    #[arg(long)]
    constituency: Option<Id>,
    /// The line of the protocols that says how many ballots a station holds at most: on_list, received, issued or in_boxes; by default the
    /// first of them that every station reports
    #[arg(long, value_name = "LINE", value_parser = line)]
    bound: Option<Account>,
    /// Print JSON instead of text: the plan, or the record of the audit with the files that were written and the stations still to count
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

#[derive(Debug, clap::Args)]
struct Drawn {
    /// At least 24 digits, rolled with dice in public after all protocols were published
    #[arg(long, value_name = "DIGITS")]
    seed: Seed,
    /// The folder of the audit; by default beside the result, named NAME-audit
    #[arg(short, long, value_name = "DIR")]
    out: Option<PathBuf>,
}

/// The risk limit, and how it was typed.
#[derive(Clone, Debug)]
struct Risk {
    limit: Ratio,
    typed: String,
}

fn risk(typed: &str) -> Result<Risk, &'static str> {
    Ok(Risk { limit: limit(typed)?, typed: typed.to_owned() })
}

fn line(name: &str) -> Result<Account, &'static str> {
    let account = Account::from_name(name).filter(|account| saylau_audit::frame::BOUNDS.contains(account));
    account.ok_or("expected on_list, received, issued or in_boxes")
}

impl What {
    fn limit(&self) -> Ratio {
        self.risk.as_ref().map_or(Ratio::ONE_TWENTIETH, |risk| risk.limit)
    }

    fn scope(&self) -> Scope {
        Scope { contest: self.contest.clone(), constituency: self.constituency.clone(), bound: self.bound }
    }

    /// The options of the plan that the draw has to repeat, each with a space before it.
    fn options(&self) -> String {
        let given = [
            ("risk", self.risk.as_ref().map(|risk| risk.typed.as_str())),
            ("contest", self.contest.as_ref().map(Id::as_str)),
            ("constituency", self.constituency.as_ref().map(Id::as_str)),
            ("bound", self.bound.map(Account::name)),
        ];
        given.into_iter().filter_map(|(name, value)| Some(format!(" --{name} {}", text::shell_word(value?)))).collect()
    }

    fn terms(&self, drawn: &Drawn) -> Terms {
        Terms { scope: self.scope(), risk_limit: self.limit(), seed: drawn.seed.clone() }
    }
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    match &arguments.command {
        Command::Plan { what } => plan(what),
        Command::Draw { what, drawn } => draw(what, drawn),
        Command::Assess { what, counts, drawn } => assess(what, counts, drawn),
    }
}

fn plan(what: &What) -> Result<Exit, Failure> {
    let audited = audited(&what.result)?;
    let frame = Frame::new(&audited.record, &audited.counts, &what.scope())?;
    let plan = Plan::new(&frame, what.limit())?;
    let lang = what.lang.into();
    let mut out = io::stdout().lock();
    if what.json {
        let plan = json!({
            "contests": frame.contests,
            "constituency": what.constituency,
            "bound": frame.bound,
            "risk_limit": what.limit(),
            "plan": plan,
        });
        out.write_all(readable_json(&plan)?.as_bytes())?;
        return Ok(Exit::Done);
    }
    print(&render_audit_plan(&audited.record, &frame, &plan, what.limit(), lang)?)?;
    if plan.draws.is_some() {
        let command = format!("saylau audit draw {}{} --seed …", shell_word(&what.result), what.options());
        write!(out, "{}\n  {command}\n", Phrases::of(lang).plain("audit-next"))?;
    }
    Ok(Exit::Done)
}

fn draw(what: &What, drawn: &Drawn) -> Result<Exit, Failure> {
    let audited = audited(&what.result)?;
    let audit = Audit::new(&audited, &what.terms(drawn), None)?;
    let (record, lang) = (&audited.record, what.lang.into());
    let mut text = render_audit_plan(record, &audit.frame, &audit.record.plan, what.limit(), lang)?;
    if audit.needed.is_empty() {
        return Err(say!(
            "the sample would be too large to be worth it: count every station again; nothing was written"
        )
        .into());
    }
    let out = folder(&what.result, drawn)?;
    let (counts, slips, terms) = (out.join(COUNTS), out.join(SLIPS), out.join(FILE));
    if counts.exists() {
        let counts = counts.display();
        return Err(say!(
            "{counts} already exists, and somebody may have filled it in: nothing was written; assess it, or name another folder with --out"
        )
        .into());
    }
    put_files(&[
        (&counts, &audit.counts),
        (&slips, &audit_slips(record, &audit, lang)?),
        (&terms, &audit.record.to_bytes()?),
    ])?;
    text.push_str(&render_audit_stations(record, &audit, lang));
    let text = format!("{text}\n{}\n{}\n{}\n", counts.display(), slips.display(), terms.display());
    told_as(&[counts, slips, terms], what.json.then(|| as_json(&audit)).transpose()?, &text)
}

/// The record of an audit, and the rows of stations that it still needs.
fn as_json(audit: &Audit) -> io::Result<Value> {
    let Audit { record, needed, frame, .. } = audit;
    let rows = needed.iter().flat_map(|station| &frame.stations[*station].rows).map(|row| &frame.rows[*row]);
    let mut object = serde_json::to_value(record)?;
    object["needed"] = rows
        .map(|row| json!({ "contest": row.contest, "constituency": row.constituency, "region": row.region, "station": row.station }))
        .collect();
    Ok(object)
}

fn assess(what: &What, counts: &Path, drawn: &Drawn) -> Result<Exit, Failure> {
    let audited = audited(&what.result)?;
    let in_sheet = |refusal| match refusal {
        Refusal::Sheet(wrong) => Failure::from(say!("{}: {wrong}", counts.display())),
        other => other.into(),
    };
    let sheet = result_file(counts)?;
    let terms = if let Some(record) = record_of_draw(what, counts, drawn, &audited)? {
        kept_terms(what, drawn, &record)?
    } else {
        if what.risk.is_none() {
            writeln!(io::stderr(), "{}", Phrases::of(what.lang.into()).plain("audit-no-draw"))?;
        }
        what.terms(drawn)
    };
    let audit = Audit::new(&audited, &terms, Some(&sheet)).map_err(in_sheet)?;
    let (of, lang) = (&audited.record, what.lang.into());
    let out = folder(&what.result, drawn)?;
    let (record, own, slips) = (out.join(FILE), out.join(COUNTS), out.join(SLIPS));
    keeps(&own, &audit, &audited)?;

    let mut files = vec![(record.as_path(), audit.record.to_bytes()?), (own.as_path(), audit.counts.clone())];
    if !audit.needed.is_empty() {
        files.push((slips.as_path(), audit_slips(of, &audit, lang)?));
    }
    let files: Vec<(&Path, &[u8])> = files.iter().map(|(path, bytes)| (*path, bytes.as_slice())).collect();
    put_files(&files)?;
    if audit.needed.is_empty() && slips.exists() {
        // What was to be filled in is filled in, and the folder is for whoever checks it.
        fs::remove_file(&slips)?;
    }
    let written: Vec<PathBuf> = files.iter().map(|(path, _)| path.to_path_buf()).collect();
    let names: Vec<String> = written.iter().map(|path| path.display().to_string()).collect();
    let text = format!("{}\n{}\n", render_audit(of, &audit, lang), names.join("\n"));
    told_as(&written, what.json.then(|| as_json(&audit)).transpose()?, &text)?;
    Ok(if audit.record.is_confirmed() { Exit::Done } else { Exit::Differs })
}

/// What the draw or the last assessment of this result wrote: beside the sheet, else in the folder of the audit.
fn record_of_draw(
    what: &What,
    counts: &Path,
    drawn: &Drawn,
    audited: &Audited,
) -> Result<Option<AuditRecord>, Failure> {
    let folders = [counts.parent().map(Path::to_owned), drawn.out.clone(), beside(&what.result, "-audit")];
    for path in folders.into_iter().flatten().map(|folder| folder.join(FILE)).filter(|path| path.exists()) {
        let is_beside_sheet = path.parent() == counts.parent();
        let record: AuditRecord = reading::read(&result_file(&path)?).map_err(|unread| unread.at(path))?;
        if record.record_sha256 == audited.record_sha256 && (is_beside_sheet || record.seed == drawn.seed) {
            return Ok(Some(record));
        }
    }
    Ok(None)
}

/// The terms of the draw, where no option says otherwise. Whoever could choose the seed or raise the limit after seeing
/// the counts could confirm any outcome.
fn kept_terms(what: &What, drawn: &Drawn, record: &AuditRecord) -> Result<Terms, Failure> {
    let Terms { scope, risk_limit: kept, seed } = record.terms();
    if seed != drawn.seed {
        let seed = seed.as_str();
        return Err(say!("the stations were drawn with the seed {seed}: nothing was written; give that seed, or draw again into another folder with --out").into());
    }
    let risk_limit = what.risk.as_ref().map_or(kept, |risk| risk.limit);
    let times = |one: Ratio, other: Ratio| u128::from(one.numerator()) * u128::from(other.denominator());
    if times(risk_limit, kept) > times(kept, risk_limit) {
        let limit = Phrases::of(what.lang.into()).percent(kept.numerator(), kept.denominator());
        return Err(say!("the stations were drawn for a risk limit of {limit}, which cannot be raised afterwards: nothing was written; leave out --risk").into());
    }
    let given = what.scope();
    let scope = Scope {
        contest: given.contest.or(scope.contest),
        constituency: given.constituency.or(scope.constituency),
        bound: given.bound.or(scope.bound),
    };
    Ok(Terms { scope, risk_limit, seed })
}

/// Refuses to replace a sheet in which something stands that the new one does not have.
fn keeps(own: &Path, audit: &Audit, audited: &Audited) -> Result<(), Failure> {
    if !own.exists() {
        return Ok(());
    }
    let election = &audited.record.election;
    let before = sheet::read(&result_file(own)?, &audit.frame, election);
    let now = sheet::read(&audit.counts, &audit.frame, election)?;
    if before.is_ok_and(|before| before.iter().all(|(station, found)| now.get(station) == Some(found))) {
        return Ok(());
    }
    let own = own.display();
    Err(say!("{own} holds other counts: nothing was written; assess that file, or name another folder with --out")
        .into())
}

/// The folder of the audit, which is made where it is not there.
fn folder(result: &Path, drawn: &Drawn) -> Result<PathBuf, Failure> {
    let out = drawn.out.clone().or_else(|| beside(result, "-audit")).ok_or_else(nameless)?;
    let parent = out.parent().filter(|parent| *parent != Path::new("")).unwrap_or(Path::new("."));
    let unusable = |error| say!("cannot use {}: {error}; name another folder with --out", out.display());
    let within = if out.exists() { &out } else { parent }.canonicalize().map_err(unusable)?;
    if within.starts_with(result.canonicalize()?) {
        return Err(say!("nothing else may be written into a result's folder; name another one with --out").into());
    }
    if out.join(signatures::FOLDER).exists() {
        let out = out.display();
        return Err(say!("{out} is a signed audit: nothing was written; name another folder with --out").into());
    }
    if !out.exists() {
        fs::create_dir(&out).map_err(unusable)?;
    }
    Ok(out)
}
