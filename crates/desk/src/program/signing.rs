//! A member signs the last result in the browser. A private key is in memory for as long as that takes, and on no disk of the laptop.

use std::fs;

use saylau_i18n::message::msg;
use saylau_record::error::Error;
use saylau_record::private_key::{PrivateKey, Unusable};
use saylau_record::result_file::result_file;
use saylau_record::sshsig::{self, RECORD};
use saylau_report::{SignWith, ToSign};

use super::desk::{Desk, Failed};
use crate::evening::Refusal;

impl Desk {
    /// Signs the result of this digest with the text of a file: a private key, or a signature that was made elsewhere.
    pub(super) fn sign(&mut self, file: &str, digest: &str) -> Result<(), Failed> {
        self.evening.check_signable()?;
        let out = self.result(self.evening.records().len());
        let to_sign = ToSign::read(&out).map_err(Failed::of)?;
        to_sign.is_what_was_looked_at(digest).map_err(|_| Refusal::Changed)?;
        // Browsers send the lines of a form with both ends.
        let file = file.replace("\r\n", "\n").into_bytes();
        let signature = match PrivateKey::read(&file) {
            Ok(key) => {
                let record = result_file(&out.join(to_sign.file())).map_err(Failed::of)?;
                sshsig::sign(&key, RECORD, &record).ok_or(Refusal::Key)?
            }
            Err(Unusable::Passphrase | Unusable::Token) => return Err(Refusal::LockedKey.into()),
            Err(_) if file.starts_with(b"-----BEGIN SSH SIGNATURE-----") => file,
            Err(_) => return Err(Refusal::Key.into()),
        };
        let cannot = |error: std::io::Error| Failed::Other(msg!("cannot-write-signature", error));
        let folder = tempfile::tempdir().map_err(cannot)?;
        let path = folder.path().join("record.json.sig");
        fs::write(&path, signature).map_err(cannot)?;
        match to_sign.sign(&[SignWith::File(&path)]) {
            Err(Error::Signature { path: refused, .. }) if refused == path => return Err(Refusal::Key.into()),
            signed => signed.map_err(Failed::of)?,
        };
        self.copy();
        Ok(())
    }
}
