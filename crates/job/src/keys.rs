//! Validates the public keys in `election.toml`, so that a mistake is shown at its line and not when members sign.

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_manifest::{ElectionFile, StatedKey};
use saylau_record::signing::public_key::{KeyError, PublicKey};
use saylau_sources::error::Error;
use saylau_tally::commission::Announced;
use toml::Spanned;

/// Returns the commission defined by an `election.toml` with this name and content, along with the election that it
/// belongs to.
///
/// # Errors
///
/// Returns an error if the identifier, the date or the commission is invalid. Nothing else is read.
pub fn announced_commission(name: &str, content: &[u8]) -> Result<Option<Announced>, Error> {
    let file = ElectionFile::named(name, content)?;
    file.announced()?.map(|(announced, keys)| validate(&file, &keys).map(|()| announced)).transpose()
}

/// Checks that each key can sign, and that no two members of the commission share one.
pub(crate) fn validate(file: &ElectionFile, keys: &[StatedKey]) -> Result<(), Error> {
    let mut members: Vec<(&String, PublicKey)> = Vec::new();
    for StatedKey { member, line } in keys {
        let key = parse(file, line)?;
        let Some(member) = member else { continue };
        // One private key can sign for every form of its public key, including the forms for hardware tokens.
        if let Some((other, _)) = members.iter().find(|(_, other)| other.has_same_owner(&key)) {
            let message = msg!("key-duplicate-owner", member = other);
            return Err(file.error_at(line.span(), message).help(msg!("hint-own-key")));
        }
        members.push((member, key));
    }
    Ok(())
}

fn parse(file: &ElectionFile, key: &Spanned<String>) -> Result<PublicKey, Error> {
    let key_error = |message: Message| file.error_at(key.span(), message).help(msg!("hint-public-key-line"));
    if key.get_ref().contains("PRIVATE KEY") {
        return Err(key_error(msg!("private-key-exposed")));
    }
    PublicKey::read(key.get_ref()).map_err(|error| match error {
        KeyError::Weak => file.error_at(key.span(), error.to_message()).help(msg!("hint-new-key")),
        error => key_error(error.to_message()),
    })
}
