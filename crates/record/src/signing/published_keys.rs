//! Checks signatures against a commission that the verifier knows independently.
//!
//! A result lists its own commission and keys, and a forged result can do the same. Only keys from an independent
//! source establish who signed.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::commission::{Announced, Commission};
use saylau_tally::election::Election;
use saylau_tally::text::{is_control, visible};

use super::public_key::{KeyError, PublicKey};
use super::signatures::Signatures;
use super::signers::{commission_sha256, fingerprint_of};
use super::sshsig::RECORD;
use crate::difference::{Difference, difference, json_difference};

/// A commission that was published independently of the result.
#[derive(Clone, Debug)]
pub enum Known {
    /// The commission from an election definition published before the vote. It is valid for that election only.
    Announced(Announced),
    /// The SHA-256 digest of a commission.
    Digest(String),
    /// The members' keys and the size of the commission.
    Signers(AllowedSigners),
}

/// The number of signatures from a known commission.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SignatureCount {
    /// The number of members who signed.
    pub signed: u64,
    /// The number of members, including those without a key.
    pub members: u64,
    /// The number of signatures required.
    pub must_sign: u64,
}

impl SignatureCount {
    /// Creates the backing of a result that `signed` members of `commission` have signed.
    pub fn new(commission: &Commission, signed: usize) -> Self {
        Self { signed: signed as u64, members: commission.members.len() as u64, must_sign: commission.must_sign }
    }

    /// Returns `true` if enough members signed.
    pub fn suffices(&self) -> bool {
        self.signed >= self.must_sign
    }
}

impl Known {
    /// Counts the members of this commission who signed a result.
    ///
    /// # Errors
    ///
    /// Returns the difference if the result names another commission or none, or if the commission was announced for
    /// another election.
    pub fn backing(&self, signatures: &Signatures, election: &Election) -> Result<SignatureCount, Difference> {
        let mismatch =
            |found: Message| difference("record.json", "commission", msg!("expected-given-commission"), found);
        let recorded = signatures.commission.as_ref().ok_or_else(|| mismatch(msg!("noun-nothing")))?;
        match self {
            Self::Signers(allowed) => {
                if let Some(difference) = allowed.difference(recorded) {
                    return Err(difference);
                }
                // A list of keys cannot state `must_sign`, and the record may require more than a majority.
                let backing = allowed.backing(&signatures.keys, election.date);
                Ok(SignatureCount { must_sign: backing.must_sign.max(recorded.must_sign), ..backing })
            }
            Self::Announced(known) => {
                let other_election = [
                    ("election.id", known.election.to_string(), election.id.to_string()),
                    ("election.date", known.date.to_string(), election.date.to_string()),
                ];
                let other_election = other_election.into_iter().find(|(_, known, found)| known != found);
                let other_election =
                    other_election.map(|(at, known, found)| difference("record.json", at, known, &found));
                match json_difference("commission", &known.commission, recorded).or(other_election) {
                    None => Ok(SignatureCount::new(recorded, signatures.signed().len())),
                    Some(difference) => Err(difference),
                }
            }
            Self::Digest(known) => match commission_sha256(recorded) {
                Ok(found) if found == *known => Ok(SignatureCount::new(recorded, signatures.signed().len())),
                Ok(found) => Err(difference("record.json", "commission, SHA-256", known, found)),
                Err(_) => Err(mismatch(msg!("found-no-digest"))),
            },
        }
    }
}

/// An OpenSSH `allowed_signers` file (see `man ssh-keygen`).
#[derive(Clone, Debug)]
pub struct AllowedSigners {
    signers: Vec<Signer>,
    members: u64,
}

/// One entry of the file: a key, its owner and its validity period.
#[derive(Clone, Debug)]
struct Signer {
    owner: String,
    key: PublicKey,
    /// The first and last second of validity, as `YYYYMMDDHHMMSS`.
    valid: (String, String),
}

impl AllowedSigners {
    /// Parses an `allowed_signers` file for a commission of `members` members.
    ///
    /// # Errors
    ///
    /// Returns an error if a line is malformed, two members share a key, no key can sign a result, or there are more
    /// key owners than members.
    pub fn read(text: &str, members: u64) -> Result<Self, Message> {
        let mut signers: Vec<Signer> = Vec::new();
        for (index, line) in text.lines().enumerate() {
            let line = line.trim();
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            let with_line = |reason: Message| msg!("line-prefix", line = index + 1, reason);
            let Some(signer) = parse_signer(line).map_err(with_line)? else { continue };
            let same = signers.iter().find(|other| other.key.has_same_owner(&signer.key));
            if let Some(other) = same.filter(|other| other.owner != signer.owner) {
                return Err(with_line(msg!("key-shared", owner = other.owner)));
            }
            signers.push(signer);
        }
        let owners = count_owners(signers.iter());
        if owners == 0 {
            return Err(msg!("no-signing-keys"));
        }
        if owners > members {
            return Err(msg!("more-keys-than-members", owners, members));
        }
        Ok(Self { signers, members })
    }

    /// Returns the first difference from `recorded` in the number of members or in their keys.
    fn difference(&self, recorded: &Commission) -> Option<Difference> {
        let members = recorded.members.len() as u64;
        if members != self.members {
            let (expected, found) = (self.members.to_string(), members.to_string());
            return Some(difference("record.json", "commission.members", expected, found));
        }
        let mut owners = BTreeSet::new();
        for (index, member) in recorded.members.iter().enumerate() {
            let Some(key) = &member.key else { continue };
            let key = PublicKey::read(key).ok();
            let signer = self.signers.iter().find(|signer| Some(&signer.key) == key.as_ref());
            if !signer.is_some_and(|signer| owners.insert(&signer.owner)) {
                let at = format!("commission.members[{index}].key");
                let expected = msg!("expected-commission-key");
                return Some(difference("record.json", at, expected, fingerprint_of(member).unwrap_or_default()));
            }
        }
        let absent = self.signers.iter().find(|signer| !owners.contains(&signer.owner))?;
        Some(difference(
            "record.json",
            "commission.members",
            msg!("noun-member-key", owner = absent.owner),
            msg!("noun-nothing"),
        ))
    }

    /// Counts the members who signed with a key that was valid throughout `day`. A member with several keys counts
    /// once.
    fn backing(&self, keys: &[PublicKey], day: Date) -> SignatureCount {
        let day = day.strftime("%Y%m%d");
        let (first, last) = (format!("{day}000000"), format!("{day}235959"));
        let signed = self.signers.iter().filter(|signer| {
            let (from, until) = &signer.valid;
            *from <= first && last <= *until && keys.contains(&signer.key)
        });
        let must_sign = Commission::majority(self.members);
        SignatureCount { signed: count_owners(signed), members: self.members, must_sign }
    }
}

fn count_owners<'a>(signers: impl Iterator<Item = &'a Signer>) -> u64 {
    signers.map(|signer| &signer.owner).collect::<BTreeSet<_>>().len() as u64
}

/// Parses one entry. Returns `None` if its key cannot sign a result.
fn parse_signer(line: &str) -> Result<Option<Signer>, Message> {
    let (owner, rest) = split_first_word(line);
    let owner = owner.trim_matches('"').to_owned();
    if owner.contains(is_control) {
        return Err(msg!("signer-name-invalid"));
    }
    let is_type = |text: &str| ["ssh-", "ecdsa-", "sk-"].iter().any(|kind| text.starts_with(kind));
    let (options, key) = if is_type(rest) { ("", rest) } else { split_first_word(rest) };
    let key = match PublicKey::read(key) {
        Ok(key) => key,
        // A member whose key type is unsupported is treated as having no key.
        Err(KeyError::Type(_)) => return Ok(None),
        Err(error) => return Err(error.to_message()),
    };
    let (mut valid, mut can_sign) = (("0".repeat(14), "9".repeat(14)), true);
    for option in options.split(unquoted(|c| c == ',')) {
        let (name, value) = option.split_once('=').unwrap_or((option, ""));
        let value = value.trim_matches('"');
        match name.to_ascii_lowercase().as_str() {
            "" => {}
            "namespaces" => {
                let forbidden =
                    |entry: &str| entry.strip_prefix('!').is_some_and(|pattern| matches_pattern(pattern, RECORD));
                can_sign =
                    value.split(',').any(|entry| matches_pattern(entry, RECORD)) && !value.split(',').any(forbidden);
            }
            "valid-after" => valid.0 = parse_timestamp(value)?,
            "valid-before" => valid.1 = parse_timestamp(value)?,
            other => return Err(msg!("signer-option-unsupported", option = visible(other))),
        }
    }
    Ok(can_sign.then_some(Signer { owner, key, valid }))
}

/// Returns `true` if `text` matches an OpenSSH pattern, in which `*` matches any sequence of characters and `?` matches
/// one.
fn matches_pattern(pattern: &str, text: &str) -> bool {
    let text = text.as_bytes();
    // The lengths of the prefixes of `text` that match the pattern so far.
    let mut matched = vec![0];
    for byte in pattern.bytes() {
        matched = if let (b'*', Some(shortest)) = (byte, matched.first()) {
            (*shortest..=text.len()).collect()
        } else {
            let is_match = |at: &usize| text.get(*at).is_some_and(|next| byte == b'?' || byte == *next);
            matched.into_iter().filter(is_match).map(|at| at + 1).collect()
        };
    }
    matched.contains(&text.len())
}

/// Pads a timestamp such as `20230319` or `202303190700Z` to 14 digits. The time zone is ignored because the result is
/// only compared with a whole day.
fn parse_timestamp(text: &str) -> Result<String, Message> {
    let digits = text.strip_suffix('Z').unwrap_or(text);
    if [8, 12, 14].contains(&digits.len()) && digits.bytes().all(|digit| digit.is_ascii_digit()) {
        return Ok(format!("{digits:0<14}"));
    }
    Err(msg!("invalid-timestamp", value = visible(text)))
}

/// Splits off the first word, ignoring whitespace inside quotes.
fn split_first_word(text: &str) -> (&str, &str) {
    let end = text.find(unquoted(|c| c.is_ascii_whitespace())).unwrap_or(text.len());
    (&text[..end], text[end..].trim_start())
}

/// Returns a pattern for a forward search that matches like `predicate`, but only outside double quotes.
fn unquoted(predicate: fn(char) -> bool) -> impl FnMut(char) -> bool {
    let mut quoted = false;
    move |c| {
        quoted ^= c == '"';
        !quoted && predicate(c)
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;
    use saylau_testing::Like;

    use super::*;

    const ED: &str = include_str!("../../tests/signatures/ed.pub");
    const P256: &str = include_str!("../../tests/signatures/p256.pub");
    const RSA: &str = include_str!("../../tests/signatures/rsa.pub");

    fn key(line: &str) -> PublicKey {
        PublicKey::read(line).unwrap()
    }

    #[test]
    fn counts_members_rather_than_keys() {
        let text = format!("# published 2023-01-10\n\na@x {ED}a@x {P256}\"b b\" {RSA}");
        let allowed = AllowedSigners::read(&text, 3).unwrap();
        let backing = allowed.backing(&[key(ED), key(P256)], date(2023, 3, 19));
        assert_eq!(backing, SignatureCount { signed: 1, members: 3, must_sign: 2 });
        assert!(!backing.suffices());
    }

    #[test]
    fn honours_validity_period_and_namespaces() {
        let day = date(2023, 3, 19);
        let cases = [
            ("", true),
            ("valid-after=\"20230319\" ", true),
            ("valid-after=\"202303190700Z\" ", false),
            ("valid-after=\"20230320\" ", false),
            ("valid-before=\"20230320\" ", true),
            ("valid-before=\"20230319\" ", false),
            ("namespaces=\"file,saylau\",valid-before=\"20240101\" ", true),
            ("namespaces=\"say*\" ", true),
            ("namespaces=\"*lau,file\" ", true),
            ("namespaces=\"s?yl*u\" ", true),
            ("namespaces=\"!file,*\" ", true),
        ];
        for (options, counts) in cases {
            let allowed = AllowedSigners::read(&format!("a {options}{ED}"), 1).unwrap();
            assert_eq!(allowed.backing(&[key(ED)], day).suffices(), counts, "{options}");
        }
    }

    #[test]
    fn rejects_invalid_allowed_signers() {
        let cases = [
            (format!("a {ED}b {ED}"), "line 2: @key-shared(owner=a)"),
            (format!("a {ED}b {P256}"), "@more-keys-than-members(members=1)"),
            (format!("a cert-authority {ED}"), "line 1: @signer-option-unsupported(option=cert-authority)"),
            (format!("a valid-after=\"soon\" {ED}"), "@invalid-timestamp(value=soon)"),
            (format!("a namespaces=\"git\" {ED}"), "@no-signing-keys()"),
            (format!("a namespaces=\"!saylau,*\" {ED}"), "@no-signing-keys()"),
            (format!("a namespaces=\"*,!s?y*\" {ED}"), "@no-signing-keys()"),
            (format!("a namespaces=\"!file\" {ED}"), "@no-signing-keys()"),
            ("a ssh-ed25519 AAAA".to_owned(), "line 1: @not-public-key()"),
            (String::new(), "@no-signing-keys()"),
        ];
        for (text, reason) in cases {
            let error = AllowedSigners::read(&text, 1).unwrap_err();
            assert!(error.to_string().contains_like(reason), "{text}: {error}");
        }
    }
}
