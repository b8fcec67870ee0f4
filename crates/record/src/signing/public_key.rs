//! OpenSSH public keys of commission members.
//!
//! `ssh-key` decodes and encodes the keys. This module restricts them to the four types that a record allows, and
//! rejects weak Ed25519 keys. Signing and verification are in `sshsig`.

use saylau_i18n::message::{Message, ToMessage, msg};
use ssh_key::encoding::{Decode, Decoder};
use ssh_key::public::KeyData;

use super::base64;

/// The elliptic curve of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Curve {
    /// Ed25519 (RFC 8032).
    Ed25519,
    /// P-256 (FIPS 186-5).
    P256,
}

/// The OpenSSH name and the curve of each supported key type.
const KEY_TYPES: [(&str, Curve); 4] = [
    ("ssh-ed25519", Curve::Ed25519),
    ("sk-ssh-ed25519@openssh.com", Curve::Ed25519),
    ("ecdsa-sha2-nistp256", Curve::P256),
    ("sk-ecdsa-sha2-nistp256@openssh.com", Curve::P256),
];

/// A public key of a type that may sign a result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicKey {
    type_name: &'static str,
    curve: Curve,
    point: Vec<u8>,
    application: Option<String>,
    wire: Vec<u8>,
}

/// An error from parsing a public key.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
pub enum KeyError {
    /// The key is malformed.
    Form,
    /// The key type is not supported.
    Type(String),
    /// Anyone can forge signatures for the key.
    Weak,
}

impl ToMessage for KeyError {
    fn to_message(&self) -> Message {
        match self {
            Self::Form => msg!("not-public-key"),
            Self::Type(kind) => msg!("key-type-unsupported", kind),
            Self::Weak => msg!("weak-key"),
        }
    }
}

/// The field modulus of Ed25519, 2^255 - 19, in little-endian order.
const FIELD_MODULUS: [u8; 32] = {
    let mut bytes = [0xff; 32];
    (bytes[0], bytes[31]) = (0xed, 0x7f);
    bytes
};

/// The y-coordinates of the eight Ed25519 points of small order: 1, -1, 0, and the two of order eight.
const SMALL_ORDER: [[u8; 32]; 5] = {
    let (mut one, mut minus_one) = ([0; 32], FIELD_MODULUS);
    (one[0], minus_one[0]) = (1, 0xec);
    let order_eight = [
        0xc7, 0x17, 0x6a, 0x70, 0x3d, 0x4d, 0xd8, 0x4f, 0xba, 0x3c, 0x0b, 0x76, 0x0d, 0x10, 0x67, 0x0f, 0x2a, 0x20,
        0x53, 0xfa, 0x2c, 0x39, 0xcc, 0xc6, 0x4e, 0xc7, 0xfd, 0x77, 0x92, 0xac, 0x03, 0x7a,
    ];
    let negated = [
        0x26, 0xe8, 0x95, 0x8f, 0xc2, 0xb2, 0x27, 0xb0, 0x45, 0xc3, 0xf4, 0x89, 0xf2, 0xef, 0x98, 0xf0, 0xd5, 0xdf,
        0xac, 0x05, 0xd3, 0xc6, 0x33, 0x39, 0xb1, 0x38, 0x02, 0x88, 0x6d, 0x53, 0xfc, 0x05,
    ];
    [one, minus_one, [0; 32], order_eight, negated]
};

impl PublicKey {
    /// Parses a line such as `ssh-ed25519 AAAA… comment`.
    ///
    /// # Errors
    ///
    /// Returns an error if the line is malformed, or the key is weak or of an unsupported type.
    pub fn read(line: &str) -> Result<Self, KeyError> {
        let mut words = line.split_ascii_whitespace();
        let (Some(type_name), Some(encoded)) = (words.next(), words.next()) else { return Err(KeyError::Form) };
        let key = Self::from_wire(&base64::decode(encoded).ok_or(KeyError::Form)?)?;
        if key.type_name == type_name { Ok(key) } else { Err(KeyError::Form) }
    }

    /// Parses a key in the SSH wire format (RFC 4253).
    ///
    /// # Errors
    ///
    /// Returns an error if the bytes are malformed, or the key is weak or of an unsupported type.
    pub fn from_wire(bytes: &[u8]) -> Result<Self, KeyError> {
        let (type_name, curve) = key_type(bytes)?;
        let key = ssh_key::PublicKey::from_bytes(bytes).map_err(|_| KeyError::Form)?;
        let (point, application) = match key.key_data() {
            KeyData::Ed25519(key) => (&key.0[..], None),
            KeyData::SkEd25519(key) => (&key.public_key().0[..], Some(key.application())),
            KeyData::Ecdsa(key) => (key.as_sec1_bytes(), None),
            KeyData::SkEcdsaSha2NistP256(key) => (key.ec_point().as_bytes(), Some(key.application())),
            _ => return Err(KeyError::Form),
        };
        // Keys are compared by their bytes, so a second encoding would let one person sign as two members.
        let is_compressed = curve == Curve::P256 && point.len() != 65;
        if is_compressed || !key.to_bytes().is_ok_and(|canonical| canonical == bytes) {
            return Err(KeyError::Form);
        }
        if is_weak(point) {
            return Err(KeyError::Weak);
        }
        let application = application.map(str::to_owned);
        Ok(Self { type_name, curve, point: point.to_vec(), application, wire: bytes.to_vec() })
    }

    /// Returns the key in the SSH wire format.
    pub fn to_wire(&self) -> Vec<u8> {
        self.wire.clone()
    }

    /// Formats the key as OpenSSH does, without a comment.
    pub fn line(&self) -> String {
        format!("{} {}", self.type_name, base64::encode(&self.wire))
    }

    /// Returns the key's curve.
    pub fn curve(&self) -> Curve {
        self.curve
    }

    /// Returns the encoded point: 32 bytes for Ed25519, or 65 uncompressed bytes for P-256.
    pub fn point(&self) -> &[u8] {
        &self.point
    }

    /// Returns the FIDO application string, or `None` if the key is not held in a hardware token.
    pub fn application(&self) -> Option<&[u8]> {
        self.application.as_deref().map(str::as_bytes)
    }

    /// Returns `true` if both keys have the same point, and therefore the same private key, regardless of their types.
    pub fn has_same_owner(&self, other: &Self) -> bool {
        (self.curve, &self.point) == (other.curve, &other.point)
    }
}

/// Looks up the type name at the start of an encoded key, so that types unknown to `ssh-key` are also reported by name.
fn key_type(wire: &[u8]) -> Result<(&'static str, Curve), KeyError> {
    let name = Decoder::from_bytes(wire).and_then(|mut decoder| String::decode(&mut decoder));
    let name = name.ok().filter(|name| !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_graphic()));
    let name = name.ok_or(KeyError::Form)?;
    KEY_TYPES.into_iter().find(|(supported, _)| *supported == name).ok_or(KeyError::Type(name))
}

/// Returns `true` for an Ed25519 point that has small order or a y-coordinate outside the field.
fn is_weak(point: &[u8]) -> bool {
    let Ok(mut y) = <[u8; 32]>::try_from(point) else { return false };
    // The top bit is the sign of x.
    y[31] &= 0x7f;
    y.iter().rev().ge(FIELD_MODULUS.iter().rev()) || SMALL_ORDER.contains(&y)
}

#[cfg(test)]
mod tests {
    use ssh_key::encoding::Encode;

    use super::*;

    fn from_fields(fields: &[&[u8]]) -> Result<PublicKey, KeyError> {
        PublicKey::from_wire(&fields.iter().flat_map(|field| field.encode_vec().unwrap()).collect::<Vec<u8>>())
    }

    fn ed25519(point: [u8; 32]) -> Result<PublicKey, KeyError> {
        from_fields(&[b"ssh-ed25519", &point])
    }

    fn sk_ed25519(point: [u8; 32]) -> Result<PublicKey, KeyError> {
        from_fields(&[b"sk-ssh-ed25519@openssh.com", &point, b"ssh:"])
    }

    #[test]
    fn rejects_weak_keys() {
        let mut y = [0; 32];
        y[0] = 9;
        assert!(ed25519(y).is_ok());
        let mut above_modulus = FIELD_MODULUS;
        above_modulus[0] = 0xf0;
        for weak in SMALL_ORDER.into_iter().chain([FIELD_MODULUS, above_modulus, [0xff; 32]]) {
            for sign in [0, 0x80] {
                let mut point = weak;
                point[31] |= sign;
                assert_eq!(ed25519(point), Err(KeyError::Weak), "{point:?}");
                assert_eq!(sk_ed25519(point), Err(KeyError::Weak), "{point:?}");
            }
        }
    }

    #[test]
    fn same_point_means_same_holder() {
        let (plain, token) = (ed25519([7; 32]).unwrap(), sk_ed25519([7; 32]).unwrap());
        assert_ne!(plain, token);
        assert_eq!((plain.application(), token.application()), (None, Some(&b"ssh:"[..])));
        assert!(plain.has_same_owner(&token));
        assert!(!plain.has_same_owner(&ed25519([8; 32]).unwrap()));
    }

    #[test]
    fn rejects_malformed_keys() {
        let key = ed25519([7; 32]).unwrap();
        let (line, wire) = (key.line(), key.to_wire());
        assert_eq!(PublicKey::read(&format!("{line} with a comment")), Ok(key));
        assert_eq!(PublicKey::from_wire(&[&wire[..], &[0]].concat()), Err(KeyError::Form));
        assert_eq!(PublicKey::from_wire(&wire[..40]), Err(KeyError::Form));
        assert_eq!(from_fields(&[b"ssh-ed25519", &[7; 33]]), Err(KeyError::Form));
        assert_eq!(PublicKey::read(&line.replacen("ssh-", "sk-ssh-", 1)), Err(KeyError::Form));
        assert_eq!(PublicKey::read("ssh-ed25519"), Err(KeyError::Form));
    }

    #[test]
    fn rejects_compressed_p256_points() {
        let p256 = |point: &[u8]| from_fields(&[b"ecdsa-sha2-nistp256", b"nistp256", point]);
        assert!(p256(&[4; 65]).is_ok());
        assert_eq!(p256(&[2; 33]), Err(KeyError::Form));
    }

    #[test]
    fn reports_unsupported_types_by_name() {
        for name in ["ssh-rsa", "ssh-ed25519-cert-v01@openssh.com", "unknown"] {
            assert_eq!(from_fields(&[name.as_bytes()]), Err(KeyError::Type(name.to_owned())));
        }
        assert_eq!(from_fields(&[b"two words"]), Err(KeyError::Form));
    }
}
