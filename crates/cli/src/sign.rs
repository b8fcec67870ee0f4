//! `saylau sign`: a member of the commission signs a written result, or dissents.

use std::io::{self, IsTerminal as _, Write};
use std::path::PathBuf;

use saylau_report::{SignWith, ToSign, render_signed, render_to_sign};
use saylau_tally::commission::Member;
use saylau_tally::message::say;
use saylau_tally::text::Id;
use saylau_words::Phrases;
use serde_json::json;

use crate::arguments::Lang;
use crate::exit::{Exit, Failure, told_as};

const EXAMPLE: &str = "\
Example:
  saylau verify result --inputs election
  saylau sign result --key ~/.ssh/id_ed25519 --digest 3f…
  saylau sign result --key ~/.ssh/id_ed25519 --dissent opinion.txt
  saylau verify result --require-signatures --commission election.toml

For a key with a passphrase, in an agent or in a hardware token, `ssh-keygen` is called and asks for what it needs. To sign where saylau is not installed:
  ssh-keygen -Y sign -n saylau -f ~/.ssh/id_ed25519 result/record.json
  saylau sign result --add result/record.json.sig
An opinion must then have the SHA-256 digest of record.json in its text, and the namespace saylau-dissent:
  ssh-keygen -Y sign -n saylau-dissent -f ~/.ssh/id_ed25519 opinion.txt
  saylau sign result --add opinion.txt.sig --dissent opinion.txt

Verify the result with its inputs before you sign it. The members and their public keys are named with --commission when it is certified. The signature goes \
into the folder `signatures` of the result, and the page says who has signed. The folder above the result must be writable. On a terminal you are \
asked before anything is signed, in a script you are not.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of the result, or of its audit, which lies beside it
    result: PathBuf,
    #[command(flatten)]
    with: With,
    /// Sign only if record.json or audit.json has this SHA-256 digest, that of the result you looked at
    #[arg(long, value_name = "HEX")]
    digest: Option<String>,
    /// Attach this opinion, signed, instead of signing the result
    #[arg(long, value_name = "FILE")]
    dissent: Option<PathBuf>,
    /// Print JSON instead of text: the files that were written, what was signed, and who has signed so far
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

#[derive(Debug, clap::Args)]
#[group(required = true, multiple = false)]
struct With {
    /// Sign with this private key of OpenSSH, or with the public half of one that your agent holds
    #[arg(long, value_name = "FILE")]
    key: Option<PathBuf>,
    /// Add the signature that `ssh-keygen -Y sign` made
    #[arg(long, value_name = "FILE.sig")]
    add: Option<PathBuf>,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let with = match (&arguments.with.key, &arguments.with.add) {
        (Some(key), None) => SignWith::Key(key),
        (None, Some(file)) => SignWith::File(file),
        _ => return Err(say!("give either --key or --add").into()),
    };
    let lang = arguments.lang.into();
    let to_sign = ToSign::read(&arguments.result)?;
    let mut shown = render_to_sign(&to_sign, lang);
    // The answer for programs stands alone on its stream.
    let (mut out, asks): (Box<dyn Write>, bool) = if arguments.json {
        (Box::new(io::stderr()), io::stderr().is_terminal())
    } else {
        (Box::new(io::stdout()), io::stdout().is_terminal())
    };
    match &arguments.digest {
        Some(digest) => to_sign.is_what_was_looked_at(digest)?,
        None if io::stdin().is_terminal() && asks => {
            write!(out, "{shown}{} ", Phrases::of(lang).plain("signatures-ask"))?;
            out.flush()?;
            shown.clear();
            let mut answer = String::new();
            io::stdin().read_line(&mut answer)?;
            if !["yes", "да", "иә"].contains(&answer.trim().to_lowercase().as_str()) {
                return Err(say!("nothing was signed").into());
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
    told_as(&files, arguments.json.then(object), &format!("{shown}\n{}", render_signed(&signed, lang)))
}

fn ids<'m>(members: impl IntoIterator<Item = &'m Member>) -> Vec<&'m Id> {
    members.into_iter().map(|member| &member.id).collect()
}
