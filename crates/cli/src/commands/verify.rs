//! `saylau verify`: checks a result, alone or against its input files.

use std::fs::{self, File};
use std::io::{self, Read as _, Write};
use std::path::{Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_ingest::Options;
use saylau_job::{ChangedFiles, Members, announced_commission, recount};
use saylau_record::disk::left_behind::left_behind;
use saylau_record::disk::result_file::result_file;
use saylau_record::disk::staging::parent;
use saylau_record::proof::Proof;
use saylau_record::record::read_record_at;
use saylau_record::signing::published_keys::{AllowedSigners, Known};
use saylau_report::{
    AuditVerification, Check, Status, Unverified, Verification, is_audit, is_vote, render_audit, render_commission,
    render_disproved, render_proved, render_verification, shell_word, verify_audit, verify_vote,
};
use saylau_sources::input::InputPath;
use saylau_tally::commission::Announced;
use serde_json::{Value, json};

use super::vote::DecidedVote;
use crate::arguments::{LangArg, certify_command};
use crate::exit::{Exit, Failure};
use crate::options::limits::max_bytes;
use crate::terminal::messages::{MessageFormat, print_failure};
use crate::terminal::output::{print, quiet, stderr, stdout};
use crate::terminal::progress::Progress;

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

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// A result or audit folder, or a proof's file or page; if omitted, --commission is shown
    #[arg(required_unless_present = "commission")]
    result: Option<PathBuf>,
    /// Check a proof against this root, as published by the certifying commission
    #[arg(long, value_name = "HEX", conflicts_with_all = ["inputs", "require_signatures"])]
    root: Option<String>,
    /// Check a proof against the record of this result
    #[arg(long, value_name = "RESULT", conflicts_with_all = ["inputs", "require_signatures"])]
    record: Option<PathBuf>,
    /// The result's input folder
    #[arg(long, value_name = "FOLDER", requires = "result")]
    inputs: Option<PathBuf>,
    /// Fail unless this commission signed. Give it as published before the vote: a table of its members, an
    /// election.toml, its digest, or an allowed_signers file
    #[arg(long, value_name = "FILE|HEX", conflicts_with_all = ["root", "record"])]
    commission: Option<PathBuf>,
    /// The number of commission members; required with an allowed_signers file
    #[arg(long, value_name = "N", requires_all = ["commission", "result"], conflicts_with_all = ["root", "record"])]
    members: Option<u64>,
    /// The result folder that this one replaces, continues with a runoff, or completes; repeat for earlier ones, newest first
    #[arg(long, value_name = "RESULT", requires = "result", conflicts_with_all = ["root", "record"])]
    former: Vec<PathBuf>,
    /// Fail if --commission is missing
    #[arg(long, requires = "result")]
    require_signatures: bool,
    /// Fail unless the result is certified by --commission, reproduced from --inputs, and decided by the law rather
    /// than by a --rule
    #[arg(long, requires = "result", conflicts_with_all = ["root", "record"])]
    require_certified: bool,
    /// Print JSON instead of text: whether verification passed, and every check
    #[arg(long, requires = "result")]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

pub(crate) fn run(arguments: &Arguments, format: MessageFormat) -> Result<Exit, Failure> {
    let known = arguments.commission.as_ref().map(|source| load_commission(source, arguments)).transpose()?;
    let Some(result) = &arguments.result else {
        let Some(Known::Announced(Announced { commission, .. })) = known else {
            return Err(msg!("commission-needs-result").into());
        };
        write!(stdout(), "{}", render_commission(&commission, arguments.lang.into()))?;
        return Ok(Exit::Success);
    };
    if result.is_file() || arguments.root.is_some() || arguments.record.is_some() {
        return run_proof(result, arguments);
    }
    if is_audit(result) {
        return run_audit(result, arguments, known.as_ref());
    }
    if result.join("election.toml").is_file() && !result.join("record.json").exists() {
        let (path, command) = (result.display(), certify_command(result));
        return Err(msg!("election-not-result", path, command).into());
    }
    let (mut verification, failure, changed) =
        if is_vote(result) { check_vote(result, arguments)? } else { check_election(result, arguments)? };
    if !arguments.former.is_empty() {
        verification.follow(result, &arguments.former)?;
    }
    check_commission(&mut verification, known.as_ref(), arguments);
    if arguments.require_certified {
        verification.require_certified();
    }
    print_verification(&verification, arguments, &changed.text(arguments.lang.into()), &changed.0)?;
    if let Some(failure) = failure {
        if format == MessageFormat::Text {
            writeln!(stderr(), "{}", msg!("inputs-unreadable").get(arguments.lang.into()))?;
        }
        print_failure(&failure, arguments.lang.into(), format);
    }
    Ok(Exit::from_check(verification.passed()))
}

/// Applies `--commission`, `--members` and `--require-signatures`.
fn check_commission(verification: &mut Verification, known: Option<&Known>, arguments: &Arguments) {
    if let Some(known) = known {
        verification.compare_with(known);
    }
    if let Some(members) = arguments.members {
        verification.require_members(members);
    }
    if arguments.require_signatures {
        verification.require_signatures();
    }
}

fn run_audit(folder: &Path, arguments: &Arguments, known: Option<&Known>) -> Result<Exit, Failure> {
    if !arguments.former.is_empty() || arguments.require_certified {
        return Err(msg!("result-options-on-audit", folder = folder.display()).into());
    }
    let AuditVerification { mut verification, audit } = verify_audit(folder, arguments.inputs.as_deref())?;
    check_commission(&mut verification, known, arguments);
    let audit = if verification.passed() { audit } else { None };
    let summary = audit.map(|(record, audit)| format!("\n{}", render_audit(&record, &audit, arguments.lang.into())));
    print_verification(&verification, arguments, &summary.unwrap_or_default(), &[])?;
    Ok(Exit::from_check(verification.passed()))
}

/// Prints the verification followed by `suffix`. With `--quiet` and without `--json`, prints nothing.
fn print_verification(
    verification: &Verification,
    arguments: &Arguments,
    suffix: &str,
    changed_since: &[String],
) -> io::Result<()> {
    let mut out = stdout();
    let ignored = arguments.result.as_deref().map_or_default(left_behind);
    if arguments.json {
        return writeln!(out, "{}", to_json(verification, &ignored, changed_since));
    }
    if quiet() {
        return Ok(());
    }
    print(&(render_verification(verification, arguments.lang.into()) + suffix))?;
    if !ignored.is_empty() {
        let message = msg!("ignored-system-files", ignored = ignored.join(", "));
        writeln!(out, "\n{}", message.get(arguments.lang.into()))?;
    }
    Ok(())
}

fn to_json(verification: &Verification, ignored: &[String], changed_since: &[String]) -> Value {
    let check = |check: &Check| {
        let difference = check
            .difference
            .as_ref()
            .map(|diff| json!({ "file": diff.file, "at": diff.at.to_string(), "expected": diff.expected.to_string(), "found": diff.found.to_string() }));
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
        "what_if": verification.is_what_if(),
        "counts_copy": verification.counts_copy,
        "fault": verification.wrong.as_ref().map(|wrong| json!({ "code": wrong.fault.code(), "outcome": wrong.outcome })),
        "record_sha256": verification.record_sha256,
        "checks": verification.checks.iter().map(check).collect::<Vec<_>>(),
        "not_read": ignored,
        "changed_since": changed_since,
    })
}

/// Loads the commission given by `--commission`, which must come from outside the result.
fn load_commission(source: &Path, arguments: &Arguments) -> Result<Known, Failure> {
    let path = source.display();
    let digest: String = source.to_string_lossy().to_ascii_lowercase();
    if digest.len() == 64 && digest.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return Ok(Known::Digest(digest));
    }
    let is_result = |folder: &Path| ["record.json", "audit.json"].iter().any(|file| folder.join(file).is_file());
    if source.canonicalize().is_ok_and(|source| source.ancestors().skip(1).any(is_result)) {
        return Err(msg!("keys-inside-result", path).into());
    }
    let bytes = read_limited(source)?;
    let text = String::from_utf8_lossy(&bytes);
    if text.lines().any(|line| line.trim_start().trim_start_matches('[').starts_with("commission")) {
        let announced = announced_commission(&source.to_string_lossy(), &bytes)?;
        return announced.map(Known::Announced).ok_or_else(|| msg!("commission-not-defined", path).into());
    }
    let (text, members) = match arguments.members {
        _ if is_table(source) => Members::read(&InputPath::on_disk(source))?.allowed_signers(),
        Some(members) => (text.into_owned(), members),
        None => return Err(msg!("key-list-needs-members", path).into()),
    };
    let signers = AllowedSigners::read(&text, members);
    signers.map(Known::Signers).map_err(|reason| msg!("not-signer-list", path, reason).into())
}

fn is_table(file: &Path) -> bool {
    file.extension().is_some_and(|extension| {
        ["csv", "tsv", "xlsx", "xls", "ods"].iter().any(|known| extension.eq_ignore_ascii_case(known))
    })
}

/// Verifies a proof. Requires a trusted root or record, because anyone can build a self-consistent Merkle tree.
fn run_proof(path: &Path, arguments: &Arguments) -> Result<Exit, Failure> {
    if path.is_dir() {
        return Err(msg!("proof-is-folder", path = path.display()).into());
    }
    if arguments.root.is_none() && arguments.record.is_none() {
        let outputs = fs::read_to_string(path.with_file_name("outputs.sha256")).unwrap_or_default();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if outputs.lines().any(|line| line.split_once("  ").is_some_and(|(_, listed)| listed == name)) {
            let (path, folder) = (path.display(), shell_word(parent(path)));
            return Err(msg!("single-result-file", path, folder).into());
        }
        if Proof::read(&read_limited(path)?).is_err() {
            return Err(msg!("neither-result-nor-proof", path = path.display()).into());
        }
        return Err(msg!("proof-needs-root").into());
    }
    let bytes = read_limited(path)?;
    let record = match &arguments.record {
        Some(result) => Some((read_record_at(result)?, result_file(&result.join("record.json"))?)),
        None => None,
    };
    let checked = Proof::read(&bytes).and_then(|proof| {
        let by_root = arguments.root.as_ref().map(|root| proof.verify_with_root(root)).transpose()?;
        let by_record = record.map(|(record, bytes)| proof.verify_with_record(&record, &bytes)).transpose()?;
        Ok((proof, by_record.or(by_root)))
    });
    let (passed, text) = match checked {
        Ok((proof, Some(proved))) => (true, render_proved(&proof, &proved, arguments.lang.into())),
        Ok((_, None)) => return Err(msg!("proof-not-checked").into()),
        Err(refusal) => (false, render_disproved(&refusal, arguments.lang.into())),
    };
    if arguments.json {
        writeln!(stdout(), "{}", json!({ "passed": passed }))?;
    } else if !quiet() {
        print(&text)?;
    }
    Ok(Exit::from_check(passed))
}

/// The maximum size of a proof or key list. A proof for a national election is a few kilobytes.
const MAX_FILE_BYTES: u64 = 16 << 20;

/// Reads a proof or key list of at most [`MAX_FILE_BYTES`], from a file or a pipe.
fn read_limited(path: &Path) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes));
    read.map_err(|error| msg!("cannot-read-given", given = path.display(), error))?;
    if bytes.len() as u64 > MAX_FILE_BYTES {
        return Err(msg!("proof-file-too-large", path = path.display(), max_file_bytes = MAX_FILE_BYTES).into());
    }
    Ok(bytes)
}

/// The verification, the error if the inputs could not be read, and the inputs that changed since certification.
type Checked = (Verification, Option<Failure>, ChangedFiles);

fn check_vote(result: &Path, arguments: &Arguments) -> Result<Checked, Failure> {
    let (decided, failure) = match arguments.inputs.as_deref().map(DecidedVote::from_folder).transpose() {
        Ok(decided) => (decided, None),
        Err(failure) => (None, Some(failure)),
    };
    // The record itself states whether it is provisional, and a separate check validates that.
    let vote = decided.as_ref().map(|decided| decided.vote(false));
    let mut verification = verify_vote(result, vote.as_ref())?;
    if failure.is_some() {
        verification.reject_inputs();
    }
    Ok((verification, failure, ChangedFiles::default()))
}

fn check_election(result: &Path, arguments: &Arguments) -> Result<Checked, Failure> {
    let inputs = arguments.inputs.as_deref();
    let progress = Progress::from_paths(arguments.inputs.as_slice());
    let options = Options {
        progress: Some(&|bytes| progress.advance(bytes)),
        max_bytes: max_bytes(),
        ..saylau_job::load_options()
    };
    recount(&Unverified::at(result)?, inputs.map(InputPath::on_disk).as_ref(), &options)
}
