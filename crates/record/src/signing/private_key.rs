//! OpenSSH private keys.

use super::base64;
use super::public_key::{KeyError, PublicKey};

/// An unencrypted private key.
pub struct PrivateKey {
    public: PublicKey,
    pub(crate) keypair: ssh_key::PrivateKey,
}

/// The reason why a file cannot be used as a [`PrivateKey`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PrivateKeyError {
    /// The file is corrupt or is not an OpenSSH private key.
    Form,
    /// The file contains a public key.
    Public,
    /// The key is protected by a passphrase.
    Passphrase,
    /// The key is held in a hardware token.
    Token,
    /// The key is weak or of an unsupported type.
    Key(KeyError),
}

const BEGIN: &str = "-----BEGIN OPENSSH PRIVATE KEY-----";
const END: &str = "-----END OPENSSH PRIVATE KEY-----";

impl PrivateKey {
    /// Parses a key file written by `ssh-keygen`.
    ///
    /// # Errors
    ///
    /// Returns an error unless the file contains an unencrypted Ed25519 or P-256 private key.
    pub fn read(file: &[u8]) -> Result<Self, PrivateKeyError> {
        let text = String::from_utf8_lossy(file);
        let text = text.trim();
        if PublicKey::read(text) != Err(KeyError::Form) {
            return Err(PrivateKeyError::Public);
        }
        // The PEM parser of `ssh-key` would reject a key whose lines were rewrapped.
        let body = text.strip_prefix(BEGIN).and_then(|text| text.strip_suffix(END)).ok_or(PrivateKeyError::Form)?;
        let bytes = base64::decode(&body.split_ascii_whitespace().collect::<String>()).ok_or(PrivateKeyError::Form)?;
        let keypair = ssh_key::PrivateKey::from_bytes(&bytes).map_err(|_| PrivateKeyError::Form)?;
        let wire = keypair.public_key().to_bytes().map_err(|_| PrivateKeyError::Form)?;
        let public = PublicKey::from_wire(&wire).map_err(PrivateKeyError::Key)?;
        if keypair.is_encrypted() {
            return Err(PrivateKeyError::Passphrase);
        }
        if public.application().is_some() {
            return Err(PrivateKeyError::Token);
        }
        Ok(Self { public, keypair })
    }

    /// Returns the corresponding public key.
    pub fn public(&self) -> &PublicKey {
        &self.public
    }
}
