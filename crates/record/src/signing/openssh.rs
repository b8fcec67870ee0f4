//! Signs by running `ssh-keygen`, for keys that only OpenSSH can use: those with a passphrase, in another format, in an
//! agent or on a hardware token.
//!
//! `ssh-keygen` prompts the user directly, so the passphrase never passes through this program.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;
use std::process::{Command, Stdio};

use saylau_i18n::message::{Message, msg};

/// Signs `message` with the key file `key`.
///
/// # Errors
///
/// Returns an error if `ssh-keygen` is not installed or fails, or if a temporary file cannot be written or read.
pub fn sign(key: &Path, namespace: &str, message: &[u8]) -> Result<Vec<u8>, Message> {
    let failed = |error| msg!("cannot-run-ssh-keygen", error);
    // Pass the message in a file, because standard input may be needed for the passphrase.
    let folder = tempfile::tempdir().map_err(failed)?;
    let file = folder.path().join("message");
    fs::write(&file, message).map_err(failed)?;
    let mut command = Command::new("ssh-keygen");
    command.args(["-q", "-Y", "sign", "-n", namespace, "-f"]).args([key, &file]).stdout(Stdio::null());
    match command.status() {
        Ok(status) if status.success() => fs::read(file.with_extension("sig")).map_err(failed),
        Ok(_) => Err(msg!("ssh-keygen-failed")),
        Err(error) if error.kind() == ErrorKind::NotFound => Err(msg!("ssh-keygen-required")),
        Err(error) => Err(failed(error)),
    }
}
