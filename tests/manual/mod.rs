//! Tests that the manual matches the program.

mod examples;
mod findings_doc;
mod headers;
mod help;
mod links;
mod reading_checks;
mod snapshots;
