//! `saylau audit`: confirms an outcome by recounting a sample of stations by hand.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_i18n::{Words, numbers, tr};
use saylau_job::paths::missing_output_error;
use saylau_record::audit::frame::{Frame, Refusal, Scope};
use saylau_record::audit::plan::Plan;
use saylau_record::audit::record::{Audit, AuditRecord, Audited, COUNTS, FILE, Terms};
use saylau_record::audit::risk::limit;
use saylau_record::audit::sampler::Seed;
use saylau_record::audit::sheet;
use saylau_record::disk::put_files::put_files;
use saylau_record::disk::result_file::result_file;
use saylau_record::disk::staging::parent;
use saylau_record::reading;
use saylau_record::signing::signatures;
use saylau_report::{
    SLIPS, audit_slips, load_for_audit, render_audit, render_audit_plan, render_audit_stations, shell_word,
};
use saylau_tally::count::Account;
use saylau_tally::share::Ratio;
use saylau_tally::text::Id;
use serde_json::{Value, json};

use crate::arguments::{LangArg, sibling_path};
use crate::exit::{Exit, Failure, list_paths, report_written_files};
use crate::terminal::output::{print, print_json, stderr, stdout};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --out result
  saylau audit plan result
  saylau audit draw result --seed 314159265358979323846264

Publish every protocol, roll the digits of the seed in public, and recount the stations that are drawn. Enter their figures in result-audit/counts.csv \
and pass it to `saylau audit assess`. Either the outcome is confirmed, or every station is \
recounted. The chance of confirming a wrong outcome is at most the risk limit. docs/guides/audit.md has a full example.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(clap::Subcommand)]
enum Command {
    /// Show how many stations and ballots are needed to confirm the outcome
    Plan(AuditArgs),
    /// Draw the stations to recount, and write a table for their figures
    Draw {
        #[command(flatten)]
        args: AuditArgs,
        #[command(flatten)]
        draw_args: DrawArgs,
    },
    /// Assess the recount. Exits with 0 if it confirms the outcome, and 1 if more stations must be recounted
    Assess {
        #[command(flatten)]
        args: AuditArgs,
        /// The table of recounted figures
        #[arg(value_name = "COUNTS.csv")]
        counts: PathBuf,
        #[command(flatten)]
        draw_args: DrawArgs,
    },
}

#[derive(clap::Args)]
struct AuditArgs {
    /// The result folder
    result: PathBuf,
    /// The maximum chance of confirming a wrong outcome; defaults to 5%, or for `assess` to the draw's limit
    #[arg(long, value_name = "PERCENT", value_parser = parse_risk)]
    risk: Option<Risk>,
    /// Audit only this contest, instead of all with one sample
    #[arg(long)]
    contest: Option<Id>,
    /// Audit only this constituency, instead of all together
    #[arg(long)]
    constituency: Option<Id>,
    /// The protocol line that bounds a station's number of ballots: on_list, received, issued or in_boxes; defaults to
    /// the first that every station reports
    #[arg(long, value_name = "LINE", value_parser = parse_bound)]
    bound: Option<Account>,
    /// Print JSON instead of text: the plan, or the audit record with the files written and the stations left to count
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

#[derive(clap::Args)]
struct DrawArgs {
    /// At least 24 digits, rolled with dice in public after all protocols were published
    #[arg(long, value_name = "DIGITS")]
    seed: Seed,
    /// The audit folder; defaults to NAME-audit, next to the result
    #[arg(short, long, value_name = "DIR")]
    out: Option<PathBuf>,
}

/// A parsed risk limit and its original text.
#[derive(Clone)]
struct Risk {
    limit: Ratio,
    text: String,
}

fn parse_risk(text: &str) -> Result<Risk, &'static str> {
    Ok(Risk { limit: limit(text)?, text: text.to_owned() })
}

fn parse_bound(name: &str) -> Result<Account, &'static str> {
    let account = Account::from_name(name).filter(|account| saylau_record::audit::frame::BOUNDS.contains(account));
    account.ok_or("expected on_list, received, issued or in_boxes")
}

impl AuditArgs {
    fn limit(&self) -> Ratio {
        self.risk.as_ref().map_or(Ratio::ONE_TWENTIETH, |risk| risk.limit)
    }

    fn scope(&self) -> Scope {
        Scope { contest: self.contest.clone(), constituency: self.constituency.clone(), bound: self.bound }
    }

    /// Returns the options that `audit draw` must repeat from `audit plan`, each preceded by a space.
    fn to_flags(&self) -> String {
        let given = [
            ("risk", self.risk.as_ref().map(|risk| risk.text.as_str())),
            ("contest", self.contest.as_ref().map(Id::as_str)),
            ("constituency", self.constituency.as_ref().map(Id::as_str)),
            ("bound", self.bound.map(Account::name)),
        ];
        given
            .into_iter()
            .filter_map(|(name, value)| Some(format!(" --{name} {}", saylau_i18n::shell::shell_word(value?))))
            .collect()
    }

    fn terms(&self, draw_args: &DrawArgs) -> Terms {
        Terms { scope: self.scope(), risk_limit: self.limit(), seed: draw_args.seed.clone() }
    }
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    match &arguments.command {
        Command::Plan(args) => plan(args),
        Command::Draw { args, draw_args } => draw(args, draw_args),
        Command::Assess { args, counts, draw_args } => assess(args, counts, draw_args),
    }
}

fn plan(args: &AuditArgs) -> Result<Exit, Failure> {
    let audited = load_for_audit(&args.result)?;
    let frame = Frame::new(&audited.record, &audited.counts, &args.scope())?;
    let plan = Plan::new(&frame, args.limit())?;
    let lang = args.lang.into();
    if args.json {
        let plan = json!({
            "contests": frame.contests,
            "constituency": args.constituency,
            "bound": frame.bound,
            "risk_limit": args.limit(),
            "plan": plan,
        });
        print_json(&plan)?;
        return Ok(Exit::Success);
    }
    print(&render_audit_plan(&audited.record, &frame, &plan, args.limit(), lang)?)?;
    if plan.draws.is_some() {
        let command = format!("saylau audit draw {}{} --seed …", shell_word(&args.result), args.to_flags());
        write!(stdout(), "{}\n  {command}\n", tr!(Words::new(lang), "audit-next"))?;
    }
    Ok(Exit::Success)
}

fn draw(args: &AuditArgs, draw_args: &DrawArgs) -> Result<Exit, Failure> {
    let audited = load_for_audit(&args.result)?;
    let audit = Audit::new(&audited, &args.terms(draw_args), None)?;
    let (record, lang) = (&audited.record, args.lang.into());
    let plan = render_audit_plan(record, &audit.frame, &audit.record.plan, args.limit(), lang)?;
    if audit.needed.is_empty() {
        return Err(msg!("sample-too-large").into());
    }
    let out = ensure_audit_folder(&args.result, draw_args)?;
    let (counts, slips, terms) = (out.join(COUNTS), out.join(SLIPS), out.join(FILE));
    if counts.exists() {
        return Err(msg!("counts-file-exists", counts = counts.display()).into());
    }
    put_files(&[
        (&counts, &audit.counts),
        (&slips, &audit_slips(record, &audit, lang)?),
        (&terms, &audit.record.to_bytes()?),
    ])?;
    report(args, &audit, &[counts, slips, terms], &(plan + &render_audit_stations(record, &audit, lang)))
}

/// Reports the written `files`, after `text` or with the audit record.
fn report(args: &AuditArgs, audit: &Audit, files: &[PathBuf], text: &str) -> Result<Exit, Failure> {
    report_written_files(
        files,
        args.json.then(|| to_json(audit)).transpose()?,
        &format!("{text}\n{}", list_paths(files)),
    )
}

/// Returns the audit record as JSON, with the station rows that still need a recount.
fn to_json(audit: &Audit) -> io::Result<Value> {
    let Audit { record, needed, frame, .. } = audit;
    let rows = needed.iter().flat_map(|station| &frame.stations[*station].rows).map(|row| &frame.rows[*row]);
    let mut object = serde_json::to_value(record)?;
    object["needed"] = rows
        .map(|row| json!({ "contest": row.contest, "constituency": row.constituency, "region": row.region, "station": row.station }))
        .collect();
    Ok(object)
}

fn assess(args: &AuditArgs, counts: &Path, draw_args: &DrawArgs) -> Result<Exit, Failure> {
    let audited = load_for_audit(&args.result)?;
    let with_sheet_path = |refusal| match refusal {
        Refusal::Sheet(error) => Failure::from(msg!("with-detail", text = counts.display(), detail = error)),
        other => other.into(),
    };
    let sheet = result_file(counts)?;
    let terms = if let Some(record) = find_draw_record(args, counts, draw_args, &audited)? {
        resolve_terms(args, draw_args, &record)?
    } else {
        if args.risk.is_none() {
            writeln!(stderr(), "{}", tr!(Words::new(args.lang.into()), "audit-no-draw"))?;
        }
        args.terms(draw_args)
    };
    let audit = Audit::new(&audited, &terms, Some(&sheet)).map_err(with_sheet_path)?;
    let (result_record, lang) = (&audited.record, args.lang.into());
    let out = ensure_audit_folder(&args.result, draw_args)?;
    let (record, sheet_path, slips) = (out.join(FILE), out.join(COUNTS), out.join(SLIPS));
    check_no_counts_lost(&sheet_path, &audit, &audited)?;

    let mut files = vec![(record.as_path(), audit.record.to_bytes()?), (sheet_path.as_path(), audit.counts.clone())];
    if !audit.needed.is_empty() {
        files.push((slips.as_path(), audit_slips(result_record, &audit, lang)?));
    }
    let files: Vec<(&Path, &[u8])> = files.iter().map(|(path, bytes)| (*path, bytes.as_slice())).collect();
    put_files(&files)?;
    if audit.needed.is_empty() && slips.exists() {
        // No stations are left to recount, so the folder only keeps the files needed for verification.
        fs::remove_file(&slips)?;
    }
    let written: Vec<PathBuf> = files.iter().map(|(path, _)| path.to_path_buf()).collect();
    report(args, &audit, &written, &render_audit(result_record, &audit, lang))?;
    Ok(Exit::from_check(audit.record.is_confirmed()))
}

/// Finds the audit record that the draw or the last assessment of this result wrote. Looks next to the count sheet
/// first, then in the audit folder.
fn find_draw_record(
    args: &AuditArgs,
    counts: &Path,
    draw_args: &DrawArgs,
    audited: &Audited,
) -> Result<Option<AuditRecord>, Failure> {
    let folders = [counts.parent().map(Path::to_owned), draw_args.out.clone(), sibling_path(&args.result, "-audit")];
    for path in folders.into_iter().flatten().map(|folder| folder.join(FILE)).filter(|path| path.exists()) {
        let is_beside_sheet = path.parent() == counts.parent();
        let record: AuditRecord = reading::read(&result_file(&path)?).map_err(|error| error.at(path))?;
        if record.record_sha256 == audited.record_sha256 && (is_beside_sheet || record.seed == draw_args.seed) {
            return Ok(Some(record));
        }
    }
    Ok(None)
}

/// Returns the terms of the draw, overridden by any options given.
///
/// Rejects a different seed or a higher risk limit: anyone who could change them after seeing the counts could confirm
/// any outcome.
fn resolve_terms(args: &AuditArgs, draw_args: &DrawArgs, record: &AuditRecord) -> Result<Terms, Failure> {
    let Terms { scope, risk_limit: drawn_limit, seed } = record.terms();
    if seed != draw_args.seed {
        return Err(msg!("draw-seed-differs", seed = seed.as_str()).into());
    }
    let risk_limit = args.risk.as_ref().map_or(drawn_limit, |risk| risk.limit);
    let cross_product = |left: Ratio, right: Ratio| u128::from(left.numerator()) * u128::from(right.denominator());
    if cross_product(risk_limit, drawn_limit) > cross_product(drawn_limit, risk_limit) {
        let limit = numbers::percent(drawn_limit.numerator(), drawn_limit.denominator(), args.lang.into());
        return Err(msg!("risk-limit-raised", limit).into());
    }
    let scope = Scope {
        contest: args.contest.clone().or(scope.contest),
        constituency: args.constituency.clone().or(scope.constituency),
        bound: args.bound.or(scope.bound),
    };
    Ok(Terms { scope, risk_limit, seed })
}

/// Returns an error if overwriting the count sheet at `path` would lose counts.
fn check_no_counts_lost(path: &Path, audit: &Audit, audited: &Audited) -> Result<(), Failure> {
    if !path.exists() {
        return Ok(());
    }
    let old = sheet::read(&result_file(path)?, &audit.frame, &audited.record);
    let new = sheet::read(&audit.counts, &audit.frame, &audited.record)?;
    if old.is_ok_and(|old| old.iter().all(|(station, found)| new.get(station) == Some(found))) {
        return Ok(());
    }
    Err(msg!("counts-file-differs", path = path.display()).into())
}

/// Returns the audit folder, creating it if necessary.
fn ensure_audit_folder(result: &Path, draw_args: &DrawArgs) -> Result<PathBuf, Failure> {
    let out = draw_args.out.clone().or_else(|| sibling_path(result, "-audit")).ok_or_else(missing_output_error)?;
    let access_error = |error| msg!("output-folder-unusable", path = out.display(), error);
    let canonical = if out.exists() { &out } else { parent(&out) }.canonicalize().map_err(access_error)?;
    if canonical.starts_with(result.canonicalize()?) {
        return Err(msg!("output-inside-result").into());
    }
    if out.join(signatures::FOLDER).exists() {
        return Err(msg!("audit-is-signed", out = out.display()).into());
    }
    if !out.exists() {
        fs::create_dir(&out).map_err(access_error)?;
    }
    Ok(out)
}
