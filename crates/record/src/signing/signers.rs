//! Validates a commission's keys and maps keys to members.

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::commission::{Commission, Member};
use saylau_tally::text::{Text, is_control};

use super::public_key::{Curve, KeyError, PublicKey};
use crate::difference::{Difference, difference};
use crate::error::Error;
use crate::{canonical, digest};

/// Parses the key of a member for a new result. Unlike [`PublicKey::read`], it rejects a point that is not on its curve.
///
/// # Errors
///
/// Returns an error if nobody, or anybody, could sign with the key.
pub fn read_usable(line: &str) -> Result<PublicKey, KeyError> {
    let key = PublicKey::read(line)?;
    let is_on_curve = match key.curve() {
        Curve::Ed25519 => ed25519_dalek::VerifyingKey::try_from(key.point()).is_ok(),
        Curve::P256 => p256::PublicKey::from_sec1_bytes(key.point()).is_ok(),
    };
    if is_on_curve { Ok(key) } else { Err(KeyError::Form) }
}

/// The members of a commission who can sign, with their keys.
pub struct Signers<'a>(Vec<(&'a Member, PublicKey)>);

impl<'a> Signers<'a> {
    /// Collects the members who have a key. The commission should already have been validated with [`find_violation`].
    pub fn new(commission: Option<&'a Commission>) -> Self {
        let members = commission.into_iter().flat_map(|commission| &commission.members);
        Self(members.filter_map(|member| Some((member, PublicKey::read(member.key.as_deref()?).ok()?))).collect())
    }

    /// Returns the member who owns `key`.
    pub fn whose(&self, key: &PublicKey) -> Option<&'a Member> {
        self.0.iter().find(|(_, member_key)| member_key == key).map(|(member, _)| *member)
    }

    /// Renders the `allowed_signers` file for `ssh-keygen -Y verify`.
    pub fn allowed(commission: &Commission) -> Vec<u8> {
        let mut list = String::new();
        for member in &commission.members {
            if let Some(key) = &member.key {
                let line = [member.id.as_str(), " namespaces=\"saylau,saylau-dissent\" ", key, "\n"];
                list.extend(line);
            }
        }
        list.into_bytes()
    }
}

/// Returns the SHA-256 digest of a commission's canonical JSON. Publishing it before the vote commits to all members
/// and their keys.
///
/// # Errors
///
/// Returns [`Error::NumberTooLarge`] if `must_sign` exceeds 2^53 - 1.
pub fn commission_sha256(commission: &Commission) -> Result<String, Error> {
    Ok(digest::sha256(&canonical::to_bytes(commission, "record.json")?))
}

/// Returns the fingerprint of a key, as printed by `ssh-keygen -l`.
pub fn fingerprint(key: &PublicKey) -> String {
    format!("SHA256:{}", digest::sha256_base64(&key.to_wire()).trim_end_matches('='))
}

/// Returns the fingerprint of a member's key, or `None` if the member has no usable key.
pub fn fingerprint_of(member: &Member) -> Option<String> {
    PublicKey::read(member.key.as_deref()?).ok().as_ref().map(fingerprint)
}

/// Validates a record's commission by the rules for `election.toml` and returns the first violation.
pub fn find_violation(commission: &Commission) -> Option<Difference> {
    let invalid = |at: &str, expected: Message, found: Message| {
        Some(difference("record.json", format!("commission.{at}"), expected, found))
    };
    let mut names = commission.members.iter().map(|member| &member.name).chain([&commission.name]);
    let is_invalid = |text: &Text| {
        let texts = [&text.kk, &text.ru, &text.en];
        text.is_empty() || texts.into_iter().flatten().any(|text| text.contains(is_control))
    };
    if names.any(is_invalid) {
        return invalid("name", msg!("expected-printable-names"), msg!("found-none-or-other"));
    }
    let mut keys: Vec<PublicKey> = Vec::new();
    for (index, member) in commission.members.iter().enumerate() {
        let (id, earlier) = (member.id.as_str(), &commission.members[..index]);
        let at = |field: &str| format!("members[{index}].{field}");
        if !Member::is_valid_id(id) {
            return invalid(&at("id"), msg!("expected-member-id"), id.to_message());
        }
        if earlier.iter().any(|other| other.id == member.id) {
            return invalid(&at("id"), msg!("expected-unique-members"), id.to_message());
        }
        let Some(line) = &member.key else { continue };
        let expected = match PublicKey::read(line) {
            Ok(key) if key.line() != *line => msg!("expected-bare-key"),
            Ok(key) if keys.iter().any(|other| other.has_same_owner(&key)) => msg!("expected-unique-keys"),
            Ok(key) => {
                keys.push(key);
                continue;
            }
            Err(KeyError::Weak) => msg!("expected-strong-key"),
            Err(_) => msg!("expected-signing-key"),
        };
        return invalid(&at("key"), expected, line.to_message());
    }
    let all = commission.members.len() as u64;
    let majority = Commission::majority(all);
    if !(majority..=all).contains(&commission.must_sign) {
        let expected = msg!("expected-majority", majority, all);
        return invalid("must_sign", expected, commission.must_sign.to_message());
    }
    None
}
