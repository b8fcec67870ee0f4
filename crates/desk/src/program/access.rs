//! Sign-in codes and session secrets. The database stores only their digests.

use saylau_i18n::message::{Message, msg};
use saylau_record::digest::sha256;

/// The alphabet of codes, without easily confused letters.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

fn random<const N: usize>() -> Result<[u8; N], Message> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(|_| msg!("no-random-source"))?;
    Ok(bytes)
}

/// Generates a code of 60 random bits, formatted for a slip.
pub(super) fn new_code() -> Result<String, Message> {
    let letters = random::<12>()?.map(|byte| char::from(ALPHABET[usize::from(byte % 32)]));
    Ok(letters.chunks(4).map(|part| part.iter().collect::<String>()).collect::<Vec<_>>().join("-"))
}

/// Generates 256 random bits for a cookie or a request ID.
pub(super) fn new_secret() -> Result<String, Message> {
    Ok(sha256(&random::<32>()?))
}

/// Returns the digest of a code, ignoring case, separators and look-alike letters.
pub(super) fn code_digest(typed: &str) -> String {
    let letters = typed.to_uppercase().replace('O', "0").replace(['I', 'L'], "1");
    sha256(letters.chars().filter(char::is_ascii_alphanumeric).collect::<String>().as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_digest_ignores_case_and_separators() {
        let code = new_code().unwrap();
        assert_eq!(code.len(), 14);
        assert_ne!(code, new_code().unwrap());
        assert_eq!(code_digest(&code.to_lowercase().replace('-', " ")), code_digest(&code));
        assert_eq!(code_digest("oil0"), code_digest("0110"));
    }
}
