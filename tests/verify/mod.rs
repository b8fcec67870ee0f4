//! Tests signing, verifying and auditing a result.

mod audit;
pub(crate) mod released;
mod secrecy;
mod signatures;
mod untrusted;
pub(crate) mod web_verifier;
