//! PDF output. Requires the `pdf` feature, because the typesetter takes minutes to build.

mod fonts;
#[cfg(test)]
mod tests;
mod typeset;

use std::path::Path;

use saylau_tally::text::Language;

use crate::format::render_error;
use crate::protocol::Protocol;
use saylau_record::error::Error;

use typeset::Sheet;

/// The file name used in error messages.
const FILE: &str = "protocol.pdf";

const TEMPLATE: &str = include_str!("../../templates/protocol.typ");

/// Renders the protocol of the result in the folder `out` as PDF/A-2b and PDF/UA-1, for a commission to sign.
///
/// The output depends only on the record, its signatures and the language.
///
/// # Errors
///
/// Returns an error if `out` is not a readable election result that verifies, if the font lacks a character, or if
/// typesetting fails.
pub fn protocol_pdf(out: &Path, language: Language) -> Result<Vec<u8>, Error> {
    let (record, protocol) = Protocol::from_folder(out, language)?;
    let texts = serde_json::to_value(&protocol).map_err(render_error(FILE))?;
    let ident = format!("{} {}", protocol.record_sha256, language.code());
    let sheet = Sheet {
        file: FILE,
        template: TEMPLATE,
        texts: &texts,
        ident: &ident,
        date: record.election.date,
        program: &record.program,
    };
    sheet.to_pdf()
}
