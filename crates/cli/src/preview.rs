//! What `certify` would make of a folder now, for the desk, which shows it before anybody decides.

use std::path::Path;

use saylau_ballots::Scanner;
use saylau_record::record::Record;
use saylau_report::Documents;
use saylau_tally::finding::Finding;
use saylau_tally::message::Message;
use saylau_tally::text::Language;

use crate::decided::Decided;
use crate::exit::Failure;

/// The provisional record of an election's folder, and all findings about it. Nothing is written.
pub fn preview(folder: &Path, language: Language) -> Result<(Record, Vec<Finding>), Message> {
    let made = || {
        let decided = Decided::of_folder(folder, None, Scanner::Fastest, language)?;
        let certification = decided.certification(true)?;
        let documents = Documents::of(&certification)?;
        Ok((documents.record().clone(), [certification.findings, documents.told()].concat()))
    };
    made().map_err(Failure::into_message)
}
