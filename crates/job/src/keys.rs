//! Validates the public keys in `election.toml`, so that a mistake is shown at its line and not when members sign.

use saylau_i18n::message::{Message, ToMessage, say};
use saylau_manifest::{ElectionFile, StatedKey};
use saylau_record::public_key::{KeyError, PublicKey};
use saylau_sources::error::Error;
use saylau_tally::commission::Announced;
use toml::Spanned;

/// Returns the commission that an `election.toml` with this name and content names, and for which election.
///
/// # Errors
///
/// Returns an error if the identifier, the date or the commission is invalid. Nothing else is read.
pub fn announced(name: &str, content: &[u8]) -> Result<Option<Announced>, Error> {
    let file = ElectionFile::named(name, content)?;
    file.announced()?.map(|(announced, keys)| validate(&file, &keys).map(|()| announced)).transpose()
}

/// Checks that each key can sign, and that no two members of the commission share one.
pub(crate) fn validate(file: &ElectionFile, keys: &[StatedKey]) -> Result<(), Error> {
    let mut members: Vec<(&String, PublicKey)> = Vec::new();
    for StatedKey { member, line } in keys {
        let key = parse(file, line)?;
        let Some(member) = member else { continue };
        // One private key signs for all forms of its public half, including those of a hardware token.
        if let Some((other, _)) = members.iter().find(|(_, other)| other.is_of_the_same_holder(&key)) {
            let message = say!("this is also the key of `{}`", other);
            return Err(file.complain(line.span(), message).help(say!("each member signs with a key of their own")));
        }
        members.push((member, key));
    }
    Ok(())
}

fn parse(file: &ElectionFile, key: &Spanned<String>) -> Result<PublicKey, Error> {
    let complain = |message: Message| {
        file.complain(key.span(), message).help(say!(
            "write the line of the file `….pub`, such as \"ssh-ed25519 AAAA…\"; `ssh-keygen -t ed25519` makes one"
        ))
    };
    if key.get_ref().contains("PRIVATE KEY") {
        return Err(complain(say!(
            "this is a private key, which belongs to its owner alone; it is no secret any more"
        )));
    }
    PublicKey::read(key.get_ref()).map_err(|error| match error {
        KeyError::Weak => file
            .complain(key.span(), error.to_message())
            .help(say!("ask the member for another one; `ssh-keygen -t ed25519` makes it")),
        error => complain(error.to_message()),
    })
}
