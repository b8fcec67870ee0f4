//! Signs the last result from the browser. A private key is held in memory only, never on disk.

use std::fs;

use saylau_i18n::message::msg;
use saylau_record::disk::result_file::result_file;
use saylau_record::error::Error as RecordError;
use saylau_record::signing::private_key::{PrivateKey, PrivateKeyError};
use saylau_record::signing::sshsig::{self, RECORD};
use saylau_report::{SignWith, ToSign};

use super::desk::{Desk, Failure};
use crate::night::Error;

impl Desk {
    /// Signs the result with this digest. `file` is a private key, or a signature made elsewhere.
    pub(super) fn sign(&mut self, file: &str, digest: &str) -> Result<(), Failure> {
        self.night.check_signable()?;
        let out = self.last_result_folder();
        let to_sign = ToSign::read(&out)?;
        to_sign.check_digest(digest).map_err(|_| Error::FiguresChanged)?;
        // Browsers submit line breaks as CRLF.
        let file = file.replace("\r\n", "\n").into_bytes();
        let signature = match PrivateKey::read(&file) {
            Ok(key) => {
                let record = result_file(&out.join(to_sign.file()))?;
                sshsig::sign(&key, RECORD, &record).ok_or(Error::InvalidKey)?
            }
            Err(PrivateKeyError::Passphrase | PrivateKeyError::Token) => return Err(Error::LockedKey.into()),
            Err(_) if file.starts_with(b"-----BEGIN SSH SIGNATURE-----") => file,
            Err(_) => return Err(Error::InvalidKey.into()),
        };
        let cannot = |error: std::io::Error| Failure::Other(msg!("cannot-write-signature", error));
        let folder = tempfile::tempdir().map_err(cannot)?;
        let path = folder.path().join("record.json.sig");
        fs::write(&path, signature).map_err(cannot)?;
        match to_sign.sign(&[SignWith::File(&path)]) {
            Err(RecordError::Signature { path: refused, .. }) if refused == path => {
                return Err(Error::InvalidKey.into());
            }
            signed => signed?,
        };
        self.update_backup();
        Ok(())
    }
}
