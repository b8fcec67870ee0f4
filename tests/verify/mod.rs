//! A finished result is signed, checked and audited.

mod audit;
mod released;
pub(crate) mod second_program;
mod secrecy;
mod signatures;
mod strangers;
