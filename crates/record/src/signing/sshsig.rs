//! Creates and verifies OpenSSH signatures (`PROTOCOL.sshsig`) with `ssh-key`.

use saylau_i18n::message::{Message, msg};
use ssh_key::encoding::{Decode, Decoder, Encode};
use ssh_key::{HashAlg, LineEnding, Mpint, SshSig};

use super::base64;
use super::private_key::PrivateKey;
use super::public_key::{Curve, KeyError, PublicKey};

/// The signature namespace for records.
pub const RECORD: &str = "saylau";

/// The signature namespace for dissenting opinions.
pub const DISSENT: &str = "saylau-dissent";

const BEGIN: &str = "-----BEGIN SSH SIGNATURE-----";
const END: &str = "-----END SSH SIGNATURE-----";

/// The reason why a signature failed verification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SignatureError {
    /// The file is not a well-formed OpenSSH signature. The message describes what was found instead.
    ///
    /// The English text can be stored in a finding (see `below::differs`), so it must not be reworded.
    Form(Message),
    /// The key is malformed, weak or of an unsupported type.
    Key(KeyError),
    /// The signature has another namespace, given here with unprintable characters replaced.
    Namespace(String),
    /// The signature does not match the message.
    Other,
}

/// Verifies the signature of `message` in `file`, and returns the key that made it.
///
/// # Errors
///
/// Returns an error if the signature is malformed, its key is not allowed, its namespace is not `namespace`, or it does
/// not match `message`.
pub fn signer(file: &[u8], namespace: &str, message: &[u8]) -> Result<PublicKey, SignatureError> {
    let signature = parse(file)?;
    let ssh_key = ssh_key::PublicKey::from(signature.public_key().clone());
    let key = PublicKey::from_wire(&ssh_key.to_bytes().map_err(|_| malformed())?).map_err(SignatureError::Key)?;
    if signature.namespace() != namespace {
        return Err(SignatureError::Namespace(
            signature.namespace().replace(|c: char| !c.is_ascii_graphic(), "\u{fffd}"),
        ));
    }
    if signature.algorithm() != ssh_key.algorithm() || (key.curve() == Curve::P256 && !has_minimal_integers(&signature))
    {
        return Err(malformed());
    }
    ssh_key.verify(namespace, message, &signature).map_err(|_| SignatureError::Other)?;
    Ok(key)
}

/// Signs `message` and returns the file that `ssh-keygen -Y sign` would write.
///
/// Returns `None` if `namespace` is empty or the private key does not match its public key.
pub fn sign(key: &PrivateKey, namespace: &str, message: &[u8]) -> Option<Vec<u8>> {
    // SHA-512 is the default of OpenSSH, so Ed25519 signatures are identical to those of `ssh-keygen`.
    let signature = key.keypair.sign(namespace, HashAlg::Sha512, message).ok()?;
    // `ssh-key` does not check that the two halves of a P-256 key match.
    key.keypair.public_key().verify(namespace, message, &signature).ok()?;
    armor(&signature)
}

/// Restores the line wrapping of a signature, because `ssh-keygen` rejects some rewrapped files.
///
/// # Errors
///
/// Returns an error if the signature is malformed.
pub fn rewrap(file: &[u8]) -> Result<Vec<u8>, SignatureError> {
    armor(&parse(file)?).ok_or_else(malformed)
}

/// Parses a signature and applies the restrictions of the record format, which `verify.html` also enforces.
fn parse(file: &[u8]) -> Result<SshSig, SignatureError> {
    let bytes = dearmor(file)?;
    let signature = match SshSig::decode(&mut Decoder::from_bytes(&bytes).map_err(|_| malformed())?) {
        Ok(signature) if signature.version() == SshSig::VERSION => signature,
        Ok(_) | Err(ssh_key::Error::Version { .. }) => return Err(unsupported_version()),
        Err(_) => return Err(malformed()),
    };
    let is_canonical = signature.encode_vec().is_ok_and(|canonical| canonical == bytes);
    if is_canonical && signature.reserved().is_empty() { Ok(signature) } else { Err(malformed()) }
}

/// Returns `true` if the integers `r` and `s` of an ECDSA signature have no redundant leading zeros. `ssh-key` accepts
/// such zeros, but the record format does not.
fn has_minimal_integers(signature: &SshSig) -> bool {
    let reencode = |mut decoder: Decoder<_>| {
        let (r, s) = (Mpint::decode(&mut decoder)?, Mpint::decode(&mut decoder)?);
        Ok([r.encode_vec()?, s.encode_vec()?].concat())
    };
    let bytes = signature.signature_bytes();
    Decoder::from_bytes(bytes).and_then(reencode).is_ok_and(|minimal| bytes.starts_with(&minimal))
}

fn armor(signature: &SshSig) -> Option<Vec<u8>> {
    signature.to_pem(LineEnding::LF).ok().map(String::into_bytes)
}

/// Decodes the armor. Unlike the PEM parser of `ssh-key`, this ignores whitespace, because email may rewrap lines.
fn dearmor(file: &[u8]) -> Result<Vec<u8>, SignatureError> {
    let text = std::str::from_utf8(file).map_err(|_| SignatureError::Form(msg!("found-binary-data")))?;
    let body = text.strip_prefix(BEGIN).ok_or(SignatureError::Form(msg!("found-no-signature-header")))?;
    let (body, rest) = body.split_once(END).ok_or(SignatureError::Form(msg!("found-truncated-signature")))?;
    if !rest.trim_ascii().is_empty() {
        return Err(SignatureError::Form(msg!("found-trailing-data")));
    }
    base64::decode(&body.split_ascii_whitespace().collect::<String>()).ok_or_else(malformed)
}

fn malformed() -> SignatureError {
    SignatureError::Form(msg!("found-damaged-signature"))
}

fn unsupported_version() -> SignatureError {
    SignatureError::Form(msg!("found-signature-version"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const MESSAGE: &[u8] = include_bytes!("../../tests/signatures/message.json");

    /// Loads a signature and its public key from `tests/signatures`.
    macro_rules! fixture {
        ($signature:literal, $key:literal) => {
            (
                include_str!(concat!("../../tests/signatures/", $signature, ".sig")),
                PublicKey::read(include_str!(concat!("../../tests/signatures/", $key, ".pub"))),
            )
        };
    }

    #[test]
    fn verifies_openssh_and_token_signatures() {
        let all =
            [fixture!("ed", "ed"), fixture!("ed-sha256", "ed"), fixture!("p256", "p256"), fixture!("sk-ed", "sk-ed")];
        for (signature, key) in all.into_iter().chain([fixture!("sk-p256", "sk-p256")]) {
            assert_eq!(signer(signature.as_bytes(), RECORD, MESSAGE).ok(), Some(key.unwrap()), "{signature}");
            for line_end in ["\r\n", " \n"] {
                let other = signature.replace('\n', line_end);
                assert!(signer(other.as_bytes(), RECORD, MESSAGE).is_ok(), "{other}");
            }
        }
    }

    #[test]
    fn rejects_other_message() {
        for (signature, _) in
            [fixture!("ed", "ed"), fixture!("p256", "p256"), fixture!("sk-ed", "sk-ed"), fixture!("sk-p256", "sk-p256")]
        {
            let other = signer(signature.as_bytes(), RECORD, &[MESSAGE, b" "].concat());
            assert_eq!(other, Err(SignatureError::Other), "{signature}");
        }
    }

    #[test]
    fn rejects_other_namespace() {
        let (signature, _) = fixture!("ed-namespace", "ed");
        assert_eq!(signer(signature.as_bytes(), RECORD, MESSAGE), Err(SignatureError::Namespace("file".to_owned())));
        let (signature, _) = fixture!("ed", "ed");
        assert_eq!(signer(signature.as_bytes(), DISSENT, MESSAGE), Err(SignatureError::Namespace(RECORD.to_owned())));
    }

    #[test]
    fn rejects_unsupported_key_types() {
        for (signature, key) in [fixture!("rsa", "rsa"), fixture!("p384", "p384")] {
            let found = signer(signature.as_bytes(), RECORD, MESSAGE);
            assert_eq!(found, Err(SignatureError::Key(key.unwrap_err())));
        }
    }

    #[test]
    fn rejects_corrupt_and_truncated_signatures() {
        let all = [(1, fixture!("ed", "ed")), (5, fixture!("p256", "p256")), (5, fixture!("sk-ed", "sk-ed"))];
        for (step, (signature, _)) in all.into_iter().chain([(5, fixture!("sk-p256", "sk-p256"))]) {
            let whole = signature.trim_end().as_bytes();
            for at in (0..whole.len()).step_by(step) {
                let mut changed = whole.to_vec();
                changed[at] ^= 1;
                // Replacing a newline with other whitespace does not change the signature.
                let harmless = whole[at] == b'\n' && changed[at].is_ascii_whitespace();
                let found = signer(&changed, RECORD, MESSAGE);
                assert!(harmless || found.is_err(), "byte {at} of {signature}");
            }
            for length in 0..whole.len() {
                assert!(signer(&whole[..length], RECORD, MESSAGE).is_err(), "{length} bytes of {signature}");
            }
        }
    }

    #[test]
    fn rejects_text_around_signature() {
        let (signature, _) = fixture!("ed", "ed");
        for text in [format!("x{signature}"), format!("{signature}x"), format!("{signature}{signature}"), String::new()]
        {
            assert!(matches!(signer(text.as_bytes(), RECORD, MESSAGE), Err(SignatureError::Form(_))), "{text}");
        }
        assert!(matches!(signer(&[0xff; 300], RECORD, MESSAGE), Err(SignatureError::Form(_))));
    }

    /// Splits a signature into its version and its five strings: key, namespace, reserved, hash and signature.
    fn fields(signature: &str) -> (u32, [Vec<u8>; 5]) {
        let bytes = dearmor(signature.as_bytes()).unwrap();
        let mut decoder = Decoder::from_bytes(bytes.strip_prefix(b"SSHSIG").unwrap()).unwrap();
        (u32::decode(&mut decoder).unwrap(), [(); 5].map(|()| Vec::decode(&mut decoder).unwrap()))
    }

    fn encode_strings(strings: &[&[u8]]) -> Vec<u8> {
        strings.iter().flat_map(|string| string.encode_vec().unwrap()).collect()
    }

    fn verify_fields(version: u32, strings: &[Vec<u8>; 5]) -> Result<PublicKey, SignatureError> {
        let strings = encode_strings(&strings.each_ref().map(Vec::as_slice));
        let bytes = [b"SSHSIG", &version.to_be_bytes()[..], &strings].concat();
        signer(format!("{BEGIN}{}{END}", base64::encode(&bytes)).as_bytes(), RECORD, MESSAGE)
    }

    #[test]
    fn rejects_fields_that_the_record_format_forbids() {
        let (version, strings) = fields(fixture!("ed", "ed").0);
        assert!(verify_fields(version, &strings).is_ok());
        for version in [0, 2] {
            assert_eq!(verify_fields(version, &strings), Err(unsupported_version()));
        }
        for index in [0, 2, 3, 4] {
            let mut padded = strings.clone();
            padded[index].push(0);
            assert_eq!(verify_fields(version, &padded), Err(malformed()), "string {index}");
        }
    }

    #[test]
    fn rejects_padded_ecdsa_integers() {
        let (version, mut strings) = fields(fixture!("p256", "p256").0);
        let split = |bytes: &[u8]| {
            let mut decoder = Decoder::from_bytes(bytes).unwrap();
            [(); 2].map(|()| Vec::<u8>::decode(&mut decoder).unwrap())
        };
        let [algorithm, integers] = split(&strings[4]);
        let [r, s] = split(&integers);
        for (r_padding, s_padding) in [(&[][..], &[][..]), (&[0], &[]), (&[], &[0])] {
            let integers = encode_strings(&[&[r_padding, &r].concat(), &[s_padding, &s].concat()]);
            strings[4] = encode_strings(&[&algorithm, &integers]);
            assert_eq!(verify_fields(version, &strings).is_ok(), r_padding == s_padding);
        }
    }

    #[test]
    fn restores_line_wrapping_of_openssh() {
        for (signature, _) in [fixture!("ed", "ed"), fixture!("p256", "p256"), fixture!("sk-ed", "sk-ed")] {
            let rewrapped = signature.replace('\n', " ");
            assert_eq!(rewrap(rewrapped.as_bytes()).unwrap(), signature.as_bytes());
        }
    }
}
