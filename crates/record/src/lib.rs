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
//! [`tree`] builds the Merkle tree of the protocols, and [`proof`] proves that one protocol is included. [`signatures`]
//! verifies signatures against the commission named in the result, and [`known`] against an independently published
//! one. [`merge`] merges stations whose figures would reveal a vote.

#![forbid(unsafe_code)]
#![warn(clippy::missing_errors_doc)]

pub mod annulments;
pub mod audit;
pub mod base64;
pub mod below;
pub mod bundle;
pub mod canonical;
pub mod cell;
pub mod certification;
mod closeness;
pub mod completion;
pub mod corrections;
mod deputies;
pub mod difference;
pub mod digest;
pub mod disclosure;
pub mod error;
pub mod fit;
pub mod known;
pub mod left_behind;
mod mappings;
pub mod merge;
mod migration;
pub mod openssh;
pub mod option_columns;
pub mod overwrite;
pub mod parts;
pub mod places;
pub mod previous;
pub mod private_key;
pub mod proof;
mod proof_form;
pub mod public_key;
pub mod published;
pub mod put_files;
pub mod reading;
pub mod record;
pub mod rejected_csv;
pub mod release;
pub mod replaced;
pub mod result_file;
pub mod results_csv;
pub mod secrecy;
pub mod signatures;
pub mod signers;
pub mod sshsig;
pub mod staging;
pub mod state;
pub mod tree;
mod windows;
pub mod write;
