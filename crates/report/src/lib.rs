//! Certifies a count in a report that anyone can verify, in Kazakh, Russian and English.
//!
//! ```
//! use saylau_report::{ContestKind, CsvFile, Import, Language, certify};
//!
//! let count = Import::new(ContestKind::President, "2005-12-04".parse()?)
//!     .file(CsvFile::bytes("votes.csv", "station,candidate,votes\n1,Ash,210\n1,Elm,130\n1,invalid,4\n"))
//!     .candidates(["Ash", "Elm"])
//!     .read()?;
//! let report = certify(&count)?;
//! assert_eq!(report.headline(Language::English), "Ash is elected President.");
//! assert!(report.documents().file("report.html").is_some());
//!
//! let folder = tempfile::tempdir()?;
//! report.write(folder.path().join("result"))?;
//! assert!(saylau_report::verify(&folder.path().join("result"), None)?.passed());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! [`certify()`] takes a [`Count`] from `saylau-ingest` and produces the same documents as `saylau certify`. Rendering
//! is deterministic, so [`verify`](fn@verify) checks a result by rendering it again and comparing the bytes.
//!
//! # Other documents
//!
//! [`Documents`] contains the files of a result. [`protocol_page`] renders the protocol that a commission signs, and
//! [`export`](fn@export) writes tables for other programs.

#![forbid(unsafe_code)]
#![warn(clippy::missing_errors_doc)]

// Unit tests share `tests/samples.rs`, which refers to this crate by its external name.
#[cfg(test)]
extern crate self as saylau_report;

mod analysis;
mod certification;
mod certify;
mod comparison;
mod documents;
mod export;
mod findings_csv;
mod format;
mod html;
mod observed;
mod outcome_csv;
#[cfg(feature = "pdf")]
mod pdf;
mod protocol;
mod public;
mod releases;
mod shell;
mod signing;
mod table;
mod terminal;
mod verify;
mod verify_audit;
mod verify_vote;
mod view;
mod vote_record;
mod votes_csv;

pub use certify::{CertifyError, Report, certify};
pub use documents::Documents;
pub use export::export;
#[cfg(feature = "pdf")]
pub use pdf::protocol_pdf;
pub use protocol::protocol_page;
pub use saylau_ingest::{Column, ContestKind, Count, CsvFile, CustomRule, Date, Import, Verdict};
pub use saylau_record::record::Record;
pub use saylau_tally::text::Language;
pub use table::{Cell, Table};
pub use verify::{Check, CheckKind, Status, Verification, verify};

// For the other crates of this workspace.
#[doc(hidden)]
pub use self::{
    analysis::breakdown::{Breakdown, Grouping},
    analysis::swing::Swings,
    certification::certification,
    comparison::{
        ComparedContest, ComparedFigure, ComparedFigures, ComparedFinding, ComparedOutcome, ComparedResult, Comparison,
        Presence, compare,
    },
    documents::write,
    export::{export_at, rctab_summaries},
    html::{audit_slips, composition_page},
    observed::Observation,
    outcome_csv::outcome_table,
    public::{Inputs, PublicInputs, withhold_filter},
    shell::shell_word,
    signing::{SignWith, Signed, ToSign, write_page},
    terminal::audit::{render_audit, render_audit_plan, render_audit_stations},
    terminal::comparison::render_comparison,
    terminal::eligibility::{Examined, eligibility_csv, render_eligibility},
    terminal::messages::{FindingMessage, OpenQuestion, finding_messages, open_questions},
    terminal::observed::render_observation,
    terminal::proof::{proof_page, render_disproved, render_proved},
    terminal::refusal::Refusal,
    terminal::refusal::{SnippetRenderer, render_doubts, render_refusal, render_refusal_with, render_warnings},
    terminal::signatures::{render_commission, render_signed, render_to_sign},
    terminal::summary::{Origin, Summary, protocol_command, who_won},
    terminal::summary::{render_signed_text, render_text},
    terminal::table::Rows,
    terminal::verification::render_verification,
    verify::{Fault, Unverified, WrongResult},
    verify_audit::{AuditVerification, SLIPS, is_audit, load_for_audit, verify_audit},
    verify_vote::{is_vote, verify_vote},
    view::abstentions::Abstentions,
    view::live_count::{Race, RaceLine, Rest, races},
    view::minutes::minutes,
    view::status::status_banner,
    vote_record::{Vote, VoteDigests, VoteDocuments, VoteRecord},
};
