//! The protocol as a page that any browser prints.

use std::path::Path;

use askama::Template;

use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

use super::Protocol;
use super::blocks::{Block, Column, Section};
use crate::documents::Documents;
use crate::signing::first_failure;
use crate::verify::verify;
use crate::verify_vote::is_vote;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::result_file::result_file;
use saylau_record::signatures::Signatures;
use saylau_record::{digest, reading};

#[derive(Template)]
#[template(path = "protocol.html")]
struct ProtocolPage<'a> {
    protocol: &'a Protocol,
}

impl ProtocolPage<'_> {
    fn parts(&self) -> [(&str, &[Section]); 2] {
        [("signed", &self.protocol.signed), ("annexes", &self.protocol.annexes)]
    }

    /// The number of the page as a style sheet prints it.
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
    /// The protocol of the result in the folder `out`, with its record. A result that does not verify has none.
    pub(crate) fn in_folder(out: &Path, language: Language) -> Result<(Record, Self), Error> {
        let refuse = |reason: Message| Error::NotToPrint { path: out.to_owned(), reason };
        if is_vote(out) {
            return Err(refuse(say!("it is the result of a vote, and the protocol is of an election")));
        }
        let verification = verify(out, None)?;
        if let Some(failed) = first_failure(&verification, out) {
            return Err(refuse(say!("it does not verify ({failed}); `saylau verify` tells more")));
        }
        let path = out.join("record.json");
        let bytes = result_file(&path)?;
        let record: Record = reading::read(&bytes).map_err(|unread| unread.at(path))?;
        let signatures = verification.signatures.unwrap_or_default();
        let protocol = Self::of(&record, &digest::sha256(&bytes), &signatures, language);
        Ok((record, protocol))
    }
}

/// The protocol of the result in the folder `out`, to be printed and signed. A result that does not verify is not printed.
pub fn protocol_page(out: &Path, language: Language) -> Result<Vec<u8>, Error> {
    let (_, protocol) = Protocol::in_folder(out, language)?;
    page_of(&protocol)
}

impl Documents {
    /// The protocol of a result that nobody has signed with a key yet.
    #[doc(hidden)]
    pub fn protocol_page(&self, language: Language) -> Result<Vec<u8>, Error> {
        let signatures = Signatures { commission: self.record().commission.clone(), ..Signatures::default() };
        page_of(&Protocol::of(self.record(), &self.record_sha256(), &signatures, language))
    }
}

pub(super) fn page_of(protocol: &Protocol) -> Result<Vec<u8>, Error> {
    let page = ProtocolPage { protocol }.render();
    page.map(String::into_bytes).map_err(|error| Error::Document { file: "protocol.html", reason: error.to_string() })
}
