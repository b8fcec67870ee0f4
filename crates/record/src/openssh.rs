//! Signs with `ssh-keygen`, for a key that only OpenSSH can use: one with a passphrase, in another format, in an agent or in a hardware token.
//!
//! `ssh-keygen` talks to the member itself, so no passphrase ever passes through this program.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;
use std::process::{Command, Stdio};

use saylau_tally::message::{Message, say};

/// The signature of `message` by the key in this file, or why there is none.
pub fn sign(key: &Path, namespace: &str, message: &[u8]) -> Result<Vec<u8>, Message> {
    let failed = |error| say!("`ssh-keygen` could not be called: {error}");
    // The message lies in a file, for the passphrase may have to come from standard input.
    let folder = tempfile::tempdir().map_err(failed)?;
    let file = folder.path().join("message");
    fs::write(&file, message).map_err(failed)?;
    let mut command = Command::new("ssh-keygen");
    command.args(["-q", "-Y", "sign", "-n", namespace, "-f"]).args([key, &file]).stdout(Stdio::null());
    match command.status() {
        Ok(status) if status.success() => fs::read(file.with_extension("sig")).map_err(failed),
        Ok(_) => Err(say!(
            "`ssh-keygen` did not sign with it; check the passphrase, or that the agent or the token holds the key"
        )),
        Err(error) if error.kind() == ErrorKind::NotFound => Err(say!(
            "it takes `ssh-keygen` to sign with it; install OpenSSH, or sign on another computer and give that file with --add"
        )),
        Err(error) => Err(failed(error)),
    }
}
