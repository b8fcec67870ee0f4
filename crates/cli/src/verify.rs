//! `saylau verify`: check a written result, alone or against the files it was made from.

use std::fs::{self, File};
use std::io::{self, Read as _, Write};
use std::path::{Path, PathBuf};

use saylau_definition::announced;
use saylau_inspect::Members;
use saylau_record::known::{AllowedSigners, Known};
use saylau_record::left_behind::left_behind;
use saylau_record::proof::Proof;
use saylau_record::record::record_at;
use saylau_record::result_file::result_file;
use saylau_record::staging::parent;
use saylau_report::{
    AuditVerification, Check, Status, Unverified, Verification, is_audit, is_vote, render_audit, render_commission,
    render_disproved, render_proved, render_verification, shell_word, verify_audit, verify_vote,
};
use saylau_tally::commission::Announced;
use saylau_tally::message::say;
use serde_json::{Value, json};

use crate::arguments::{Lang, certify_command};
use crate::exit::{Exit, Failure};
use crate::limits::max_bytes;
use crate::messages::{MessageFormat, say_failure};
use crate::output::{print, print_as, quiet};
use crate::progress::Progress;
use crate::vote::DecidedVote;
use saylau_ingest::Options;
use saylau_job::{GoneOn, recount};
use saylau_sheets::input::InputPath;

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau verify result
  saylau verify result --inputs majilis-2004
  saylau verify result --json

With --inputs, the result is rebuilt and compared. Without it, only its internal consistency is checked. An audit must be in the same folder as its result. \
`saylau help sign` and `saylau help prove` show how to verify signatures and proofs.

Anyone can write keys into a result, so take --commission from where it was published before the vote: its table of members, its election.toml, the SHA-256 digest that \
`saylau verify --commission election.toml` shows, or an OpenSSH allowed_signers file.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of a result or an audit, or the file or page of a proof; without it, --commission is shown
    #[arg(required_unless_present = "commission")]
    result: Option<PathBuf>,
    /// Check a proof against this root, published by those who certified the result
    #[arg(long, value_name = "HEX", conflicts_with_all = ["inputs", "require_signatures"])]
    root: Option<String>,
    /// Check a proof against the record of this result
    #[arg(long, value_name = "RESULT", conflicts_with_all = ["inputs", "require_signatures"])]
    record: Option<PathBuf>,
    /// The folder that the result was made from
    #[arg(long, value_name = "FOLDER", requires = "result")]
    inputs: Option<PathBuf>,
    /// The commission as it was published before the vote: a table of its members, an election.toml, its digest, or a file allowed_signers
    #[arg(long, value_name = "FILE|HEX", conflicts_with_all = ["root", "record"])]
    commission: Option<PathBuf>,
    /// How many members the commission has, which a file allowed_signers does not say
    #[arg(long, value_name = "N", requires = "commission")]
    members: Option<u64>,
    /// The folder of the result that this one replaces, then of the one before it, and so on
    #[arg(long, value_name = "RESULT", requires = "result", conflicts_with_all = ["root", "record"])]
    former: Vec<PathBuf>,
    /// Fail unless enough members of that commission signed
    #[arg(long, requires = "result")]
    require_signatures: bool,
    /// Fail unless the result is certified: reproduced from --inputs, decided by the law in force, final, and signed by enough members
    #[arg(long, requires = "result", conflicts_with_all = ["root", "record"])]
    require_certified: bool,
    /// Print JSON instead of text: whether all is well, and every check
    #[arg(long, requires = "result")]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments, format: MessageFormat) -> Result<Exit, Failure> {
    let known = arguments.commission.as_ref().map(|from| known(from, arguments)).transpose()?;
    let Some(result) = &arguments.result else {
        let Some(Known::Announced(Announced { commission, .. })) = known else {
            return Err(say!("name the result whose signatures should be checked against these keys").into());
        };
        write!(io::stdout(), "{}", render_commission(&commission, arguments.lang.into()))?;
        return Ok(Exit::Done);
    };
    if result.is_file() || arguments.root.is_some() || arguments.record.is_some() {
        return proof(result, arguments);
    }
    if is_audit(result) {
        return audit(result, arguments, known.as_ref());
    }
    if result.join("election.toml").is_file() && !result.join("record.json").exists() {
        let (shown, command) = (result.display(), certify_command(result));
        return Err(say!("{shown} is the folder of an election and not a result; `{command}` writes one").into());
    }
    let checked = if is_vote(result) { vote(result, arguments)? } else { election(result, arguments)? };
    let (mut verification, failure, gone_on) = checked;
    if let Some(known) = &known {
        verification.hold_against(known);
    }
    if !arguments.former.is_empty() {
        verification.follow(result, &arguments.former)?;
    }
    if arguments.require_signatures {
        verification.require_signatures();
    }
    if arguments.require_certified {
        verification.require_certified();
    }
    say(&verification, arguments, &gone_on.text(arguments.lang.into()), &gone_on.0)?;
    if let Some(failure) = failure {
        // Inputs that cannot be read are not the inputs of this result.
        if format == MessageFormat::Text {
            let said = say!("the inputs cannot be read, so this result does not follow from them:");
            writeln!(io::stderr(), "{}", said.get(arguments.lang.into()))?;
        }
        say_failure(&failure, arguments.lang.into(), format);
        return Ok(Exit::Differs);
    }
    Ok(if verification.passed() { Exit::Done } else { Exit::Differs })
}

fn audit(folder: &Path, arguments: &Arguments, known: Option<&Known>) -> Result<Exit, Failure> {
    if !arguments.former.is_empty() || arguments.require_certified {
        let folder = folder.display();
        return Err(say!(
            "{folder} is an audit, and --former and --require-certified are about a result: verify that one with them"
        )
        .into());
    }
    let AuditVerification { mut verification, audit } = verify_audit(folder, arguments.inputs.as_deref())?;
    if let Some(known) = known {
        verification.hold_against(known);
    }
    if arguments.require_signatures {
        verification.require_signatures();
    }
    let audit = audit.filter(|_| verification.passed());
    let found = audit.map(|(record, audit)| format!("\n{}", render_audit(&record, &audit, arguments.lang.into())));
    say(&verification, arguments, &found.unwrap_or_default(), &[])?;
    Ok(if verification.passed() { Exit::Done } else { Exit::Differs })
}

/// Says what was found, and then `after`; where the person asked for quiet, the exit code is the answer.
fn say(verification: &Verification, arguments: &Arguments, after: &str, changed_since: &[String]) -> io::Result<()> {
    let mut out = io::stdout().lock();
    let not_read = arguments.result.as_deref().map(left_behind).unwrap_or_default();
    if arguments.json {
        return writeln!(out, "{}", as_json(verification, &not_read, changed_since));
    }
    if quiet() {
        return Ok(());
    }
    print(&(render_verification(verification, arguments.lang.into()) + after))?;
    if !not_read.is_empty() {
        let said = say!("Left behind by a file manager, and not read: {}", not_read.join(", "));
        writeln!(out, "\n{}", said.get(arguments.lang.into()))?;
    }
    Ok(())
}

fn as_json(verification: &Verification, not_read: &[String], changed_since: &[String]) -> Value {
    let check = |check: &Check| {
        let difference = check
            .difference
            .as_ref()
            .map(|one| json!({ "file": one.file, "at": one.at.to_string(), "expected": one.expected.to_string(), "found": one.found.to_string() }));
        let status = match check.status {
            Status::Passed => "passed",
            Status::Failed => "failed",
            Status::NotChecked => "not-checked",
        };
        json!({ "name": check.kind.name(), "status": status, "difference": difference })
    };
    json!({
        "passed": verification.passed(),
        "provisional": verification.provisional,
        "record_sha256": verification.record_sha256,
        "checks": verification.checks.iter().map(check).collect::<Vec<_>>(),
        "not_read": not_read,
        "changed_since": changed_since,
    })
}

/// The commission that the person who checks knows from elsewhere than the result.
fn known(from: &Path, arguments: &Arguments) -> Result<Known, Failure> {
    let shown = from.display();
    let digest: String = from.to_string_lossy().to_ascii_lowercase();
    if digest.len() == 64 && digest.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return Ok(Known::Digest(digest));
    }
    let is_result = |folder: &Path| ["record.json", "audit.json"].iter().any(|file| folder.join(file).is_file());
    if from.canonicalize().is_ok_and(|from| from.ancestors().skip(1).any(is_result)) {
        return Err(say!(
            "{shown} lies in a result itself, and whoever made the result wrote it: take the keys from where the commission published them"
        )
        .into());
    }
    let bytes = read(from)?;
    let text = String::from_utf8_lossy(&bytes);
    if text.lines().any(|line| line.trim_start().trim_start_matches('[').starts_with("commission")) {
        let announced = announced(&from.to_string_lossy(), &bytes)?;
        return announced.map(Known::Announced).ok_or_else(|| say!("{shown} names no commission").into());
    }
    let (text, members) = match arguments.members {
        Some(members) => (text.into_owned(), members),
        None if is_table(from) => Members::read(&InputPath::on_disk(from))?.allowed_signers(),
        None => return Err(say!(
            "{shown} has no [commission], and a list of keys does not say how many members there are: add their number, as in --members 7, those without a key included"
        )
        .into()),
    };
    let signers = AllowedSigners::read(&text, members);
    signers.map(Known::Signers).map_err(|reason| say!("{shown} is not a list of signers: {reason}").into())
}

fn is_table(file: &Path) -> bool {
    file.extension()
        .is_some_and(|ending| ["csv", "tsv", "xlsx", "xls", "ods"].iter().any(|one| ending.eq_ignore_ascii_case(one)))
}

/// Checks a proof. Against nothing it cannot be checked: everybody can make a tree of their own.
fn proof(path: &Path, arguments: &Arguments) -> Result<Exit, Failure> {
    if path.is_dir() {
        let path = path.display();
        return Err(
            say!("--root and --record check a proof, and {path} is a folder; name the file of the proof").into()
        );
    }
    if arguments.root.is_none() && arguments.record.is_none() {
        let outputs = fs::read_to_string(path.with_file_name("outputs.sha256")).unwrap_or_default();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if outputs.lines().any(|line| line.split_once("  ").is_some_and(|(_, listed)| listed == name)) {
            let (path, folder) = (path.display(), shell_word(parent(path)));
            return Err(say!("{path} is one file of a result; `saylau verify {folder}` checks the whole").into());
        }
        if Proof::read(&read(path)?).is_err() {
            let path = path.display();
            return Err(
                say!("{path} is neither a result nor a proof; name the folder that `saylau certify` wrote").into()
            );
        }
        return Err(say!("a proof is checked against a root: name it with --root, or the result with --record").into());
    }
    let bytes = read(path)?;
    let record = match &arguments.record {
        Some(result) => Some((record_at(result)?, result_file(&result.join("record.json"))?)),
        None => None,
    };
    let checked = Proof::read(&bytes).and_then(|proof| {
        let of_root = arguments.root.as_ref().map(|root| proof.holds_for_root(root)).transpose()?;
        let of_record = record.map(|(record, bytes)| proof.holds_for_record(&record, &bytes)).transpose()?;
        Ok((proof, of_record.or(of_root)))
    });
    let (passed, text) = match checked {
        Ok((proof, Some(proved))) => (true, render_proved(&proof, &proved, arguments.lang.into())),
        Ok((_, None)) => return Err(say!("the proof was not checked").into()),
        Err(refusal) => (false, render_disproved(&refusal, arguments.lang.into())),
    };
    let text = if arguments.json { format!("{}\n", json!({ "passed": passed })) } else { text };
    if arguments.json || !quiet() {
        print_as(arguments.json, &text)?;
    }
    Ok(if passed { Exit::Done } else { Exit::Differs })
}

/// The most bytes that a proof may have; one of a nation has some kilobytes.
const MOST: u64 = 16 << 20;

/// Reads a proof, from a pipe too.
fn read(path: &Path) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(MOST + 1).read_to_end(&mut bytes));
    read.map_err(|error| say!("cannot read {given}: {error}", given = path.display()))?;
    if u64::try_from(bytes.len()).is_ok_and(|length| length > MOST) {
        return Err(say!("{} is larger than {MOST} bytes, and no proof or list of keys is", path.display()).into());
    }
    Ok(bytes)
}

/// The checks, and why the inputs could not be read where that is so.
type Checked = (Verification, Option<Failure>, GoneOn);

fn vote(result: &Path, arguments: &Arguments) -> Result<Checked, Failure> {
    let (decided, failure) = apart(arguments.inputs.as_deref().map(DecidedVote::of_folder));
    // Whether it is provisional is the record's own statement, and what it allows is checked apart.
    let vote = decided.as_ref().map(|decided| decided.vote(false));
    Ok((verify_vote(result, vote.as_ref())?, failure, GoneOn::default()))
}

fn election(result: &Path, arguments: &Arguments) -> Result<Checked, Failure> {
    let inputs = arguments.inputs.as_deref();
    let progress = Progress::of_files(arguments.inputs.as_slice());
    let options =
        Options { progress: Some(&|bytes| progress.advance(bytes)), max_bytes: max_bytes(), ..Options::default() };
    recount(&Unverified::at(result)?, inputs.map(InputPath::on_disk).as_ref(), &options)
}

/// What was read, or else why it could not be.
fn apart<T>(read: Option<Result<T, Failure>>) -> (Option<T>, Option<Failure>) {
    match read {
        None => (None, None),
        Some(Ok(read)) => (Some(read), None),
        Some(Err(failure)) => (None, Some(failure)),
    }
}
