//! Tests signing, verifying and auditing a result.

mod audit;
mod released;
pub(crate) mod second_program;
mod secrecy;
mod signatures;
mod untrusted;
