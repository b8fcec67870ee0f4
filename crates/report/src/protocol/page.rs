//! Renders the protocol as a printable HTML page.

use std::path::Path;

use askama::Template;
use saylau_i18n::message::{Message, msg};
use saylau_record::disk::result_file::result_file;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::signing::signatures::Signatures;
use saylau_record::{digest, reading};
use saylau_tally::text::Language;

use super::Protocol;
use super::blocks::{Block, Column, Section};
use crate::documents::Documents;
use crate::format::render_error;
use crate::signing::first_failure;
use crate::verify::verify;
use crate::verify_vote::is_vote;

#[derive(Template)]
#[template(path = "protocol.html")]
struct ProtocolPage<'a> {
    protocol: &'a Protocol,
}

impl ProtocolPage<'_> {
    fn parts(&self) -> [(&str, &[Section]); 2] {
        [("signed", &self.protocol.signed), ("annexes", &self.protocol.annexes)]
    }

    /// Returns the page number as a CSS `content` value.
    fn page_number(&self) -> String {
        let number = self.protocol.page.replace("{page}", "\" counter(page) \"");
        format!("\"{}\"", number.replace("{pages}", "\" counter(pages) \""))
    }
}

impl Column {
    fn class(self) -> &'static str {
        match self {
            Self::Label => "label",
            Self::Text => "text",
            Self::Figure | Self::Number => "number",
            Self::Note => "note",
            Self::Signature => "line",
        }
    }
}

impl Protocol {
    /// Verifies the result in the folder `out` and returns its record and protocol.
    pub(crate) fn from_folder(out: &Path, language: Language) -> Result<(Record, Self), Error> {
        let reject = |reason: Message| Error::NotToPrint { path: out.to_owned(), reason };
        if is_vote(out) {
            return Err(reject(msg!("vote-has-no-protocol")));
        }
        let verification = verify(out, None)?;
        if let Some(failed) = first_failure(&verification, out) {
            return Err(reject(msg!("reason-not-verified", failed)));
        }
        let path = out.join("record.json");
        let bytes = result_file(&path)?;
        let record: Record = reading::read(&bytes).map_err(|unread| unread.at(path))?;
        let signatures = verification.signatures.unwrap_or_default();
        let protocol = Self::new(&record, &digest::sha256(&bytes), &signatures, language);
        Ok((record, protocol))
    }
}

/// Renders the protocol of the result in the folder `out` as an HTML page to print and sign.
///
/// # Errors
///
/// Returns an error if `out` is not a readable election result that verifies, or if the page cannot be rendered.
pub fn protocol_page(out: &Path, language: Language) -> Result<Vec<u8>, Error> {
    let (_, protocol) = Protocol::from_folder(out, language)?;
    render_html(&protocol)
}

impl Documents {
    /// Renders the protocol of a result that has no digital signatures yet.
    ///
    /// # Errors
    ///
    /// Returns an error if the page cannot be rendered.
    pub fn protocol_page(&self, language: Language) -> Result<Vec<u8>, Error> {
        let signatures = Signatures { commission: self.record().commission.clone(), ..Signatures::default() };
        render_html(&Protocol::new(self.record(), &self.record_sha256(), &signatures, language))
    }
}

pub(super) fn render_html(protocol: &Protocol) -> Result<Vec<u8>, Error> {
    let page = ProtocolPage { protocol }.render();
    page.map(String::into_bytes).map_err(render_error("protocol.html"))
}
