//! `saylau sign`: adds a commission member's signature or dissenting opinion to a result.

use std::io::{self, IsTerminal as _, Write};
use std::path::PathBuf;

use saylau_i18n::message::msg;
use saylau_i18n::{Words, tr};
use saylau_report::{SignWith, ToSign, render_signed, render_to_sign};
use saylau_tally::commission::Member;
use saylau_tally::text::Id;
use serde_json::json;

use crate::arguments::LangArg;
use crate::exit::{Exit, Failure, report_written_files};
use crate::terminal::output::{stderr, stdout};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  for member in chair deputy secretary; do
      ssh-keygen -q -t ed25519 -N '' -f president/$member; done
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --commission president/members.csv --out result
  saylau sign result --key president/chair
  ssh-keygen -Y sign -n saylau -f president/secretary \\
      < result/record.json > secretary.sig
  saylau sign result --add secretary.sig
  saylau sign result --key president/deputy
  echo \"I disagree.\" > opinion.txt
  saylau sign result --key president/deputy --dissent opinion.txt
  saylau verify result --commission president/members.csv

Verify the result with --inputs before you sign it. The signature is written to `signatures` in the result, and the report shows who has signed. The result's parent \
folder must be writable. On a terminal, you are asked to confirm.

For a key with a passphrase, in an agent or in a hardware token, `ssh-keygen` is called. If saylau is not installed, sign with `ssh-keygen` and use \
--add, as above. An opinion signed that way must contain the SHA-256 digest of record.json and use the namespace saylau-dissent.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The result folder, or the audit folder next to it
    result: PathBuf,
    #[command(flatten)]
    signature: SignatureArgs,
    /// Sign only if record.json or audit.json has this SHA-256 digest
    #[arg(long, value_name = "HEX")]
    digest: Option<String>,
    /// Attach this signed opinion instead of signing the result
    #[arg(long, value_name = "FILE")]
    dissent: Option<PathBuf>,
    /// Print JSON instead of text: the files written, what was signed, and who has signed so far
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

#[derive(clap::Args)]
#[group(required = true, multiple = false)]
struct SignatureArgs {
    /// Sign with this OpenSSH private key, or with the public key of one in your SSH agent
    #[arg(long, value_name = "FILE")]
    key: Option<PathBuf>,
    /// Add a signature made by `ssh-keygen -Y sign`
    #[arg(long, value_name = "FILE.sig")]
    add: Option<PathBuf>,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let with = match (&arguments.signature.key, &arguments.signature.add) {
        (Some(key), None) => SignWith::Key(key),
        (None, Some(file)) => SignWith::File(file),
        _ => return Err(msg!("sign-needs-key").into()),
    };
    let lang = arguments.lang.into();
    let to_sign = ToSign::read(&arguments.result)?;
    let mut summary = render_to_sign(&to_sign, lang);
    // With `--json`, prompt on stderr so that stdout contains only JSON.
    let mut out = if arguments.json { stderr() } else { stdout() };
    match &arguments.digest {
        Some(digest) => to_sign.check_digest(digest)?,
        None if io::stdin().is_terminal() && out.is_terminal() => {
            write!(out, "{summary}{} ", tr!(Words::new(lang), "signatures-ask"))?;
            out.flush()?;
            summary.clear();
            let mut answer = String::new();
            io::stdin().read_line(&mut answer)?;
            if !["yes", "да", "иә"].contains(&answer.trim().to_lowercase().as_str()) {
                return Err(msg!("nothing-signed").into());
            }
        }
        None => {}
    }
    let signed = match &arguments.dissent {
        Some(opinion) => to_sign.dissent(opinion, with)?,
        None => to_sign.sign(&[with])?,
    };
    let files: Vec<PathBuf> = signed.by.iter().map(|(_, file)| file.clone()).collect();
    let object = || {
        let signatures = &signed.signatures;
        json!({
            "file": to_sign.file(),
            "sha256": to_sign.sha256(),
            "by": ids(signed.by.iter().map(|(member, _)| member)),
            "signed": ids(signatures.signed()),
            "not_signed": ids(signatures.not_signed()),
            "must_sign": signatures.commission.as_ref().map(|commission| commission.must_sign),
        })
    };
    report_written_files(&files, arguments.json.then(object), &format!("{summary}\n{}", render_signed(&signed, lang)))
}

fn ids<'m>(members: impl IntoIterator<Item = &'m Member>) -> Vec<&'m Id> {
    members.into_iter().map(|member| &member.id).collect()
}
