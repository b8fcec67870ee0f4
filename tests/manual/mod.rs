//! The manual is followed to the letter.

mod examples;
mod findings_doc;
mod headers;
mod help;
mod links;
mod reading_checks;
mod snapshots;
