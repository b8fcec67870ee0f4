//! Defines the machine-readable result, `record.json` and its CSV tables, and the digests and signatures that protect
//! it. With it, anyone can check that a result is intact, who signed it, and whether a station's protocol is included.
//! Begin with [`record`] for the format and [`canonical`] for its reproducible bytes.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! ```
//! use saylau_record::digest::{list, sha256};
//!
//! // The list is in the format that `sha256sum --check` reads.
//! let protocol = sha256(b"station,votes\n1,40\n");
//! assert_eq!(list([("protocols.csv", protocol.as_str())]), format!("{protocol}  protocols.csv\n").into_bytes());
//! ```
//!
//! [`proof::tree`] builds the Merkle tree of the protocols, and [`proof`] proves that one protocol is included. [`signing`]
//! verifies signatures against the commission named in the result or against an independently published
//! one. [`secrecy`] merges stations whose figures would reveal a vote.

#![forbid(unsafe_code)]
#![warn(clippy::missing_errors_doc)]

pub mod annulments;
pub mod audit;
pub mod bundle;
pub mod canonical;
pub mod certification;
mod closeness;
pub mod completion;
pub mod corrections;
mod deputies;
pub mod difference;
pub mod digest;
pub mod disk;
pub mod error;
pub mod lower_commissions;
mod mappings;
mod migration;
pub mod parts;
pub mod places;
pub mod previous;
pub mod progress;
pub mod proof;
pub mod reading;
pub mod record;
pub mod release;
pub mod replaced;
pub mod secrecy;
pub mod signing;
pub mod slate;
pub mod state;
pub mod tables;
pub mod validate;
