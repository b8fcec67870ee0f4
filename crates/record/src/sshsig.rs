//! One signature in the format of OpenSSH (`PROTOCOL.sshsig`), made, and held against the file it is of.

use ring::digest::{SHA256, SHA512, digest};
use ring::signature::{ECDSA_P256_SHA256_FIXED, ED25519, UnparsedPublicKey};
use saylau_tally::base64;
use saylau_tally::message::{Message, say};
use saylau_tally::public_key::{Curve, KeyError, PublicKey, put_string, string};

use crate::private_key::{PrivateKey, fixed};

/// The namespace of signatures of a record.
pub const RECORD: &str = "saylau";

/// The namespace of signatures of a dissenting opinion.
pub const DISSENT: &str = "saylau-dissent";

const BEGIN: &str = "-----BEGIN SSH SIGNATURE-----";
const END: &str = "-----END SSH SIGNATURE-----";

/// The first bytes of a signature, and of what is signed.
const MAGIC: &[u8] = b"SSHSIG";

/// The length of a line of base64 as OpenSSH writes it.
const WIDTH: usize = 70;

/// Why a file is no signature of what it should be of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// It is no armored signature of OpenSSH; what it is instead.
    Form(Message),
    /// The key is of a type that cannot sign a record, or none.
    Key(KeyError),
    /// It was made for another purpose: its namespace, as it may be printed.
    Namespace(String),
    /// It is a signature of something else, or was altered.
    Other,
}

/// The key that made a true signature of `message` for the purpose of `namespace`.
pub fn signer(file: &[u8], namespace: &str, message: &[u8]) -> Result<PublicKey, Flaw> {
    let bytes = unarmored(file)?;
    let damaged = Flaw::Form(say!("a signature that is damaged"));
    let Some((MAGIC, mut rest)) = bytes.split_at_checked(MAGIC.len()) else { return Err(damaged) };
    let Some((version, behind)) = rest.split_first_chunk::<4>() else { return Err(damaged) };
    if *version != [0, 0, 0, 1] {
        return Err(Flaw::Form(say!("a signature of another version")));
    }
    rest = behind;
    let mut parts: [&[u8]; 5] = [&[]; 5];
    for part in &mut parts {
        *part = string(&mut rest).ok_or_else(|| damaged.clone())?;
    }
    let [key, space, reserved, hash, made] = parts;
    if !rest.is_empty() || !reserved.is_empty() {
        return Err(damaged);
    }
    let key = PublicKey::from_wire(key).map_err(Flaw::Key)?;
    if space != namespace.as_bytes() {
        let plain = String::from_utf8_lossy(space).replace(|c: char| !c.is_ascii_graphic(), "\u{fffd}");
        return Err(Flaw::Namespace(plain));
    }
    let message = match hash {
        b"sha256" => signed(namespace, "sha256", digest(&SHA256, message).as_ref()),
        b"sha512" => signed(namespace, "sha512", digest(&SHA512, message).as_ref()),
        _ => return Err(Flaw::Form(say!("a signature of another kind of digest"))),
    };
    if is_true(&key, &message, made).ok_or(damaged)? { Ok(key) } else { Err(Flaw::Other) }
}

/// The file of a signature of `message`, as `ssh-keygen -Y sign` writes it; nothing where the key gives none.
pub fn sign(key: &PrivateKey, namespace: &str, message: &[u8]) -> Option<Vec<u8>> {
    // OpenSSH hashes with SHA-512 where nobody asks for another digest, so both programs give the same bytes.
    let hash = "sha512";
    let mut made = Vec::new();
    put_string(&mut made, key.public().type_name().as_bytes());
    put_string(&mut made, &key.sign(&signed(namespace, hash, digest(&SHA512, message).as_ref()))?);
    let mut bytes = [MAGIC, &[0, 0, 0, 1]].concat();
    for part in [&key.public().to_wire(), namespace.as_bytes(), &[], hash.as_bytes(), &made] {
        put_string(&mut bytes, part);
    }
    Some(armored(&bytes))
}

/// The file of a signature with its lines as OpenSSH writes them, which cannot read all that mail makes of them.
#[doc(hidden)]
pub fn as_openssh_writes(file: &[u8]) -> Result<Vec<u8>, Flaw> {
    Ok(armored(&unarmored(file)?))
}

fn armored(bytes: &[u8]) -> Vec<u8> {
    let mut text = format!("{BEGIN}\n");
    for line in base64::encode(bytes).as_bytes().chunks(WIDTH) {
        text.push_str(&String::from_utf8_lossy(line));
        text.push('\n');
    }
    format!("{text}{END}\n").into_bytes()
}

/// The bytes inside the armor. Mail and other systems break lines anew, so white space says nothing.
fn unarmored(file: &[u8]) -> Result<Vec<u8>, Flaw> {
    let text = std::str::from_utf8(file).map_err(|_| Flaw::Form(say!("bytes that are no text")))?;
    let body = text.strip_prefix(BEGIN).ok_or(Flaw::Form(say!("a text that does not begin as a signature")))?;
    let (body, rest) = body.split_once(END).ok_or(Flaw::Form(say!("a signature without its last line")))?;
    if !rest.trim_ascii().is_empty() {
        return Err(Flaw::Form(say!("a signature with something after it")));
    }
    let body: String = body.split_ascii_whitespace().collect();
    base64::decode(&body).ok_or(Flaw::Form(say!("a signature that is damaged")))
}

/// What is signed: not a file but its digest, and for which purpose.
fn signed(namespace: &str, hash: &str, digest: &[u8]) -> Vec<u8> {
    let mut bytes = MAGIC.to_vec();
    for part in [namespace.as_bytes(), &[], hash.as_bytes(), digest] {
        put_string(&mut bytes, part);
    }
    bytes
}

/// Whether what was made with a key is its signature of `message`; nothing where it has another form.
fn is_true(key: &PublicKey, message: &[u8], mut made: &[u8]) -> Option<bool> {
    let rest = &mut made;
    if string(rest)? != key.type_name().as_bytes() {
        return None;
    }
    let mut signature = string(rest)?;
    let message = match key.application() {
        None => message.to_vec(),
        // A hardware token signs the digests of what it is for and of the message, and between them its own flags and counter.
        Some(application) => {
            let (state, behind) = rest.split_first_chunk::<5>()?;
            *rest = behind;
            [digest(&SHA256, application).as_ref(), state, digest(&SHA256, message).as_ref()].concat()
        }
    };
    if !rest.is_empty() {
        return None;
    }
    Some(match key.curve() {
        Curve::Ed25519 => UnparsedPublicKey::new(&ED25519, key.point()).verify(&message, signature).is_ok(),
        Curve::P256 => {
            let (r, s) = (fixed(string(&mut signature)?)?, fixed(string(&mut signature)?)?);
            let both = [r, s].concat();
            signature.is_empty()
                && UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, key.point()).verify(&message, &both).is_ok()
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const MESSAGE: &[u8] = include_bytes!("../tests/signatures/message.json");

    /// The signature of this name in `tests/signatures`, and the public key that made it.
    macro_rules! made {
        ($signature:literal, $key:literal) => {
            (
                include_str!(concat!("../tests/signatures/", $signature, ".sig")),
                PublicKey::read(include_str!(concat!("../tests/signatures/", $key, ".pub"))),
            )
        };
    }

    #[test]
    fn signatures_of_openssh_and_of_tokens_are_true() {
        let all = [made!("ed", "ed"), made!("ed-sha256", "ed"), made!("p256", "p256"), made!("sk-ed", "sk-ed")];
        for (signature, key) in all.into_iter().chain([made!("sk-p256", "sk-p256")]) {
            assert_eq!(signer(signature.as_bytes(), RECORD, MESSAGE).ok(), Some(key.unwrap()), "{signature}");
            for line_end in ["\r\n", " \n"] {
                let other = signature.replace('\n', line_end);
                assert!(signer(other.as_bytes(), RECORD, MESSAGE).is_ok(), "{other}");
            }
        }
    }

    #[test]
    fn a_signature_of_another_message_is_not_one_of_this() {
        for (signature, _) in
            [made!("ed", "ed"), made!("p256", "p256"), made!("sk-ed", "sk-ed"), made!("sk-p256", "sk-p256")]
        {
            let other = signer(signature.as_bytes(), RECORD, &[MESSAGE, b" "].concat());
            assert_eq!(other, Err(Flaw::Other), "{signature}");
        }
    }

    #[test]
    fn a_signature_for_another_purpose_does_not_count() {
        let (signature, _) = made!("ed-namespace", "ed");
        assert_eq!(signer(signature.as_bytes(), RECORD, MESSAGE), Err(Flaw::Namespace("file".to_owned())));
        let (signature, _) = made!("ed", "ed");
        assert_eq!(signer(signature.as_bytes(), DISSENT, MESSAGE), Err(Flaw::Namespace(RECORD.to_owned())));
    }

    #[test]
    fn a_key_of_another_type_does_not_count() {
        for (signature, key) in [made!("rsa", "rsa"), made!("p384", "p384")] {
            let found = signer(signature.as_bytes(), RECORD, MESSAGE);
            assert_eq!(found, Err(Flaw::Key(key.unwrap_err())));
        }
    }

    #[test]
    fn no_changed_byte_of_a_signature_passes() {
        let all = [(1, made!("ed", "ed")), (5, made!("p256", "p256")), (5, made!("sk-ed", "sk-ed"))];
        for (step, (signature, _)) in all.into_iter().chain([(5, made!("sk-p256", "sk-p256"))]) {
            let whole = signature.trim_end().as_bytes();
            for at in (0..whole.len()).step_by(step) {
                let mut changed = whole.to_vec();
                changed[at] ^= 1;
                // A line end that became another white space changes nothing of what is signed.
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
    fn nothing_stands_before_or_after_a_signature() {
        let (signature, _) = made!("ed", "ed");
        for text in [format!("x{signature}"), format!("{signature}x"), format!("{signature}{signature}"), String::new()]
        {
            assert!(matches!(signer(text.as_bytes(), RECORD, MESSAGE), Err(Flaw::Form(_))), "{text}");
        }
        assert!(matches!(signer(&[0xff; 300], RECORD, MESSAGE), Err(Flaw::Form(_))));
    }
}
