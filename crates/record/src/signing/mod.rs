//! Keys and signatures of commission members.

pub mod base64;
pub mod openssh;
pub mod private_key;
pub mod public_key;
pub mod published_keys;
pub mod signatures;
pub mod signers;
pub mod sshsig;
