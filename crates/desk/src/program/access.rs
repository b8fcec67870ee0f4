//! Codes on slips of paper, and cookies. The database has only their digests.

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_record::digest::sha256;

/// The letters of a code: without those that look like others.
const LETTERS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// The machine gives no random numbers, and without them nobody can be let in.
#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error("{}", self.to_message())]
pub struct NoRandom;

impl ToMessage for NoRandom {
    fn to_message(&self) -> Message {
        msg!("no-random-source")
    }
}

fn random<const N: usize>() -> Result<[u8; N], NoRandom> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(|_| NoRandom)?;
    Ok(bytes)
}

/// A new code of 60 random bits, as it stands on a slip.
pub(super) fn new_code() -> Result<String, NoRandom> {
    let letters = random::<12>()?.map(|byte| char::from(LETTERS[usize::from(byte % 32)]));
    Ok(letters.chunks(4).map(|part| part.iter().collect::<String>()).collect::<Vec<_>>().join("-"))
}

/// A new secret of 256 random bits: a cookie, or the number of a request.
pub(super) fn new_secret() -> Result<String, NoRandom> {
    Ok(sha256(&random::<32>()?))
}

/// The digest of a code however it is typed: small letters, without dashes, with an O for a nought.
pub(super) fn digest_of_code(typed: &str) -> String {
    let letters = typed.to_uppercase().replace('O', "0").replace(['I', 'L'], "1");
    sha256(letters.chars().filter(char::is_ascii_alphanumeric).collect::<String>().as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_known_however_it_is_typed() {
        let code = new_code().unwrap();
        assert_eq!(code.len(), 14);
        assert_ne!(code, new_code().unwrap());
        assert_eq!(digest_of_code(&code.to_lowercase().replace('-', " ")), digest_of_code(&code));
        assert_eq!(digest_of_code("oil0"), digest_of_code("0110"));
    }
}
