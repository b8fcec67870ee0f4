//! `saylau protocol`: writes a result's protocol for the commission to print and sign.

use std::path::PathBuf;

use saylau_i18n::message::msg;
use saylau_job::paths::missing_output_error;
use saylau_record::disk::put_files::put_files;
use saylau_record::disk::staging::parent;
use saylau_report::protocol_page;

use crate::arguments::{Lang, is_in_folder, sibling_path};
use crate::exit::{Exit, Failure, report_paths};
use crate::overwrite::OutputKind;

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau protocol result
  saylau protocol result --out protocol.html --lang ru

The page prints from any browser: the figures, corrections, accepted findings and lots, the decision, a line for each \
member to sign on, and annexes. If members also sign with keys (`saylau sign`), print after that. A result that does \
not verify is not printed.

--pdf, or an --out that ends in .pdf, writes the same text as a PDF (docs/guides/protocol.md). It needs a program installed with `--features full`.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The result folder
    result: PathBuf,
    /// The output page; defaults to NAME-protocol.html, next to the result. An existing protocol is replaced
    #[arg(short, long, value_name = "FILE.html")]
    out: Option<PathBuf>,
    /// Write PDF/A-2b instead; an existing protocol is replaced
    #[arg(long, value_name = "FILE.pdf", conflicts_with = "out")]
    pdf: Option<PathBuf>,
    /// Print JSON instead of text: the file written
    #[arg(long)]
    json: bool,
    /// The language of the protocol; defaults to Kazakh, the state language
    #[arg(long, value_enum, default_value = "kk")]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let file = match arguments.pdf.as_ref().or(arguments.out.as_ref()) {
        Some(file) => file.clone(),
        None => sibling_path(&arguments.result, "-protocol.html").ok_or_else(missing_output_error)?,
    };
    let folder = parent(&file);
    if is_in_folder(&file, &arguments.result) {
        return Err(msg!("protocol-inside-result").into());
    }
    // Typesetting is slow, so check the destination first.
    if !folder.is_dir() {
        return Err(msg!("folder-does-not-exist", folder = folder.display()).into());
    }
    if file.is_dir() {
        return Err(msg!("path-is-folder", file = file.display()).into());
    }
    OutputKind::Protocol.check_overwrite(&file)?;
    let is_pdf = arguments.pdf.is_some() || file.extension().is_some_and(|end| end.eq_ignore_ascii_case("pdf"));
    let bytes = if is_pdf { render_pdf(arguments)? } else { protocol_page(&arguments.result, arguments.lang.into())? };
    put_files(&[(&file, &bytes)])?;
    report_paths(&[file], arguments.json)
}

#[cfg(feature = "pdf")]
fn render_pdf(arguments: &Arguments) -> Result<Vec<u8>, Failure> {
    Ok(saylau_report::protocol_pdf(&arguments.result, arguments.lang.into())?)
}

#[cfg(not(feature = "pdf"))]
fn render_pdf(_arguments: &Arguments) -> Result<Vec<u8>, Failure> {
    Err(msg!("pdf-not-supported").into())
}
