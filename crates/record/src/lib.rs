//! The record of a result, and all that proves it.
//!
//! In goes what was counted and decided; out come files that say it: `record.json`, which alone holds the result and its reasons, tables for those who want rows, and digests that tie
//! them to each other and to the inputs. Whoever has such a folder finds here whether it holds together, who signed it, and whether one protocol is in it.
//!
//! Begin with [`record`], the form of the result, and [`canonical`], which gives equal results equal bytes. [`tree`] ties every protocol to one root and [`proof`] takes one of them out
//! again; [`signatures`] holds signatures against a commission, [`known`] against one that was published elsewhere; [`secrecy`] merges stations that would give a vote away.
//!
//! ```
//! use saylau_record::digest::{list, sha256};
//!
//! // What `sha256sum --check` reads.
//! let protocol = sha256(b"station,votes\n1,40\n");
//! assert_eq!(list([("protocols.csv", protocol.as_str())]), format!("{protocol}  protocols.csv\n").into_bytes());
//! ```

#![forbid(unsafe_code)]

pub mod below;
pub mod bundle;
pub mod canonical;
pub mod cell;
pub mod certification;
pub mod closeness;
pub mod corrections;
pub mod difference;
pub mod digest;
pub mod disclosure;
mod earlier;
pub mod error;
pub mod fit;
pub mod known;
#[doc(hidden)]
pub mod left_behind;
pub mod mappings;
#[doc(hidden)]
pub mod openssh;
pub mod previous;
pub mod private_key;
pub mod proof;
mod proof_form;
pub mod put_files;
pub mod reading;
pub mod record;
pub mod rejected_csv;
pub mod result_file;
pub mod results_csv;
pub mod secrecy;
pub mod signatures;
pub mod signers;
pub mod sshsig;
pub mod staging;
pub mod state;
mod texts;
pub mod tree;
pub mod votes_csv;
mod windows;
pub mod write;
