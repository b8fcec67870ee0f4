//! Documents on paper, as PDF. Compiled in with the feature `pdf` only: what sets the pages takes minutes to build.

mod fonts;
#[cfg(test)]
mod tests;
mod typeset;

use std::path::Path;

use saylau_tally::text::Language;

use crate::protocol::Protocol;
use saylau_record::error::Error;

use typeset::Sheet;

/// What the protocol is called in errors.
const FILE: &str = "protocol.pdf";

const TEMPLATE: &str = include_str!("../../templates/protocol.typ");

/// The protocol of the result in the folder `out` as PDF/A-2b and PDF/UA-1, for a commission to sign.
///
/// A result that does not verify is not printed. The same record with the same signatures beside it gives the same bytes.
pub fn protocol_pdf(out: &Path, language: Language) -> Result<Vec<u8>, Error> {
    let (record, protocol) = Protocol::in_folder(out, language)?;
    let texts =
        serde_json::to_value(&protocol).map_err(|error| Error::Document { file: FILE, reason: error.to_string() })?;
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
