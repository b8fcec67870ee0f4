//! `saylau protocol`: the protocol of a written result, for the commission to print and sign.

use std::path::{Path, PathBuf};

use saylau_job::paths::nameless;
use saylau_record::put_files::put_files;
use saylau_report::protocol_page;
use saylau_tally::message::say;
use serde_json::json;

use crate::arguments::{Lang, beside};
use crate::exit::{Exit, Failure, told_as};
use crate::own_output::OwnOutput;

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau protocol result
  saylau protocol result --out protocol.html --lang ru

The page prints from any browser: the figures, corrections, accepted findings and lots, the decision, a line for each \
member to sign on, and annexes. If members also sign with keys (`saylau sign`), print after that. A result that does \
not verify is not printed.

--pdf writes the same text (docs/guides/protocol.md). It needs a program installed with `--features full` and Rust 1.92 or later.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of the result
    result: PathBuf,
    /// The page to write; by default beside the result, named NAME-protocol.html. A file of that name is replaced
    #[arg(short, long, value_name = "FILE.html")]
    out: Option<PathBuf>,
    /// Write it as PDF/A-2b instead; a file of that name is replaced
    #[arg(long, value_name = "FILE.pdf", conflicts_with = "out")]
    pdf: Option<PathBuf>,
    /// Print JSON instead of text: the file that was written
    #[arg(long)]
    json: bool,
    /// The language of the protocol; by default Kazakh, the state language
    #[arg(long, value_enum, default_value = "kk")]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let file = match arguments.pdf.as_ref().or(arguments.out.as_ref()) {
        Some(file) => file.clone(),
        None => beside(&arguments.result, "-protocol.html").ok_or_else(nameless)?,
    };
    let folder = match file.parent() {
        Some(parent) if parent != Path::new("") => parent,
        _ => Path::new("."),
    };
    let same = |a: &Path, b: &Path| Some(a.canonicalize().ok()? == b.canonicalize().ok()?);
    if same(folder, &arguments.result) == Some(true) {
        return Err(
            say!("nothing else may be written into a result's folder; write the protocol somewhere else").into()
        );
    }
    // Setting the pages takes a while, so what keeps them from being written is said before.
    if !folder.is_dir() {
        return Err(say!("there is no folder {}; make it, or name another file", folder.display()).into());
    }
    if file.is_dir() {
        return Err(say!("{} is a folder; name a file in it", file.display()).into());
    }
    OwnOutput::Protocol.may_replace(&file)?;
    let bytes = match &arguments.pdf {
        Some(_) => pdf(arguments)?,
        None => protocol_page(&arguments.result, arguments.lang.into())?,
    };
    put_files(&[(&file, &bytes)])?;
    let text = format!("{}\n", file.display());
    told_as(&[file], arguments.json.then(|| json!({})), &text)
}

#[cfg(feature = "pdf")]
fn pdf(arguments: &Arguments) -> Result<Vec<u8>, Failure> {
    Ok(saylau_report::protocol_pdf(&arguments.result, arguments.lang.into())?)
}

#[cfg(not(feature = "pdf"))]
fn pdf(_arguments: &Arguments) -> Result<Vec<u8>, Failure> {
    Err(say!("this program was built without PDF, and nothing was written; without --pdf it writes a page that any browser prints. To have the PDF, \
         build it with `cargo install --git URL --locked --features full saylau`, which needs Rust 1.92 or later").into())
}
