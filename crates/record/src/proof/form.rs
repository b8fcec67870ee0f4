//! The file format of proofs (docs/development/record.md, "Proofs").
//!
//! A path through ten thousand stations contains about three hundred numbers, which would dominate the file as plain
//! JSON. Siblings are therefore packed, keeping a proof to a kilobyte or two, while the subject stays human-readable.

use std::collections::BTreeMap;

use saylau_tally::count::{Account, Accounts, Count, Figure};
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::tree::Node;
use super::{At, Proof, Refusal, Step, Subject, TreeLevel};
use crate::canonical;
use crate::difference::Difference;
use crate::error::Error;
use crate::signing::base64;

/// The format identifier of a proof.
const FORMAT: &str = "saylau-proof-2";

/// Flag in a packed sibling's first byte: the sibling is on the right.
const RIGHT: u8 = 1;
/// Flag in a packed sibling's first byte: not every station reported every account.
const PARTIAL: u8 = 2;

/// The serialised form of a proof.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Form {
    format: String,
    record_sha256: String,
    root: String,
    election: Id,
    same_paper: bool,
    subject: Subject,
    /// Accounts that occur in siblings but not in the subject.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    more_accounts: Vec<Account>,
    /// The packed siblings for each level above the subject.
    path: Vec<Vec<String>>,
}

/// Serialises a proof as canonical JSON.
pub(crate) fn write(proof: &Proof) -> Result<Vec<u8>, Error> {
    canonical::to_bytes(&Form::from_proof(proof), "proof.json")
}

/// The tags that enclose a proof in its HTML page.
const OPEN_TAG: &[u8] = b"<script type=\"application/json\" id=\"proof\">";
const CLOSE_TAG: &[u8] = b"</script>";

/// Parses a proof from its JSON file or its HTML page. It must be canonical, except for whitespace and the order of
/// members.
pub(crate) fn read(bytes: &[u8]) -> Result<Proof, Refusal> {
    let bytes = extract_from_page(bytes).unwrap_or(bytes);
    let not_a_proof = |error: serde_json::Error| Refusal::NotAProof(error.to_string());
    let found: Value = serde_json::from_slice(bytes).map_err(not_a_proof)?;
    let format = found.get("format").and_then(Value::as_str);
    if let Some(format) = format.filter(|format| *format != FORMAT) {
        return Err(Refusal::NotAProof(format!("its format is `{format}`, not `{FORMAT}`")));
    }
    let form: Form = serde_json::from_slice(bytes).map_err(not_a_proof)?;
    let proof = form.into_proof()?;
    // Require the canonical encoding, so that any change to the data yields a different proof.
    let expected = serde_json::to_value(Form::from_proof(&proof)).map_err(not_a_proof)?;
    if let Some(difference) = Difference::from_json("proof", &expected, &found) {
        return Err(Refusal::NotAProof(format!("{} is not in canonical form", difference.at)));
    }
    Ok(proof)
}

/// Extracts the proof's JSON from an HTML page.
fn extract_from_page(page: &[u8]) -> Option<&[u8]> {
    let start = page.windows(OPEN_TAG.len()).position(|window| window == OPEN_TAG)? + OPEN_TAG.len();
    let rest = page.get(start..)?;
    rest.windows(CLOSE_TAG.len()).position(|window| window == CLOSE_TAG).and_then(|end| rest.get(..end))
}

impl Form {
    fn from_proof(proof: &Proof) -> Self {
        let subject = &proof.subject.count().accounts;
        let counts = proof.path.iter().filter_map(|step| match step {
            Step::Left(sibling) | Step::Right(sibling) => Some(&sibling.count),
            Step::Part(_) => None,
        });
        let extra = counts.flat_map(|count| count.accounts.keys()).filter(|account| !subject.contains_key(account));
        let extra = sort_by_name(extra.copied());
        let all = sort_by_name(subject.keys().chain(&extra).copied());
        Self {
            format: FORMAT.to_owned(),
            record_sha256: proof.record_sha256.clone(),
            root: proof.root.clone(),
            election: proof.election.clone(),
            same_paper: proof.same_paper,
            subject: proof.subject.clone(),
            more_accounts: extra,
            path: pack_path(&proof.path, &all),
        }
    }

    fn into_proof(self) -> Result<Proof, Refusal> {
        let subject_accounts = self.subject.count().accounts.keys().copied();
        let accounts = sort_by_name(subject_accounts.chain(self.more_accounts.iter().copied()));
        let levels: &[TreeLevel] = match self.subject {
            Subject::Station { .. } => &[TreeLevel::Region, TreeLevel::Constituency, TreeLevel::Nation],
            Subject::Region { .. } => &[TreeLevel::Constituency, TreeLevel::Nation],
            Subject::Constituency { .. } => &[TreeLevel::Nation],
        };
        if self.path.len() != levels.len() {
            return Err(Refusal::Levels { expected: levels.len(), found: self.path.len() });
        }
        let mut path = Vec::new();
        for (part, siblings) in levels.iter().zip(&self.path) {
            // Votes for different ballot papers are not added up above constituency level.
            let without_votes = *part == TreeLevel::Nation && !self.same_paper;
            let votes = if without_votes { 0 } else { self.subject.count().votes.len() };
            for sibling in siblings {
                let at = At::Step(path.len() + 1);
                path.push(unpack_sibling(sibling, votes, &accounts, at)?);
            }
            path.push(Step::Part(*part));
        }
        Ok(Proof {
            record_sha256: self.record_sha256,
            root: self.root,
            election: self.election,
            same_paper: self.same_paper,
            subject: self.subject,
            path,
        })
    }
}

/// Sorts accounts by name and removes duplicates.
fn sort_by_name(accounts: impl Iterator<Item = Account>) -> Vec<Account> {
    accounts.map(|account| (account.name(), account)).collect::<BTreeMap<_, _>>().into_values().collect()
}

/// Packs the siblings on `path`, grouped by level.
fn pack_path(path: &[Step], accounts: &[Account]) -> Vec<Vec<String>> {
    let levels = path.split_inclusive(|step| matches!(step, Step::Part(_)));
    let siblings = |level: &[Step]| {
        let texts = level.iter().filter_map(|step| match step {
            Step::Left(sibling) => Some(pack_sibling(sibling, 0, accounts)),
            Step::Right(sibling) => Some(pack_sibling(sibling, RIGHT, accounts)),
            Step::Part(_) => None,
        });
        texts.collect()
    };
    levels.map(siblings).collect()
}

fn pack_sibling(sibling: &Node, side: u8, accounts: &[Account]) -> String {
    let count = &sibling.count;
    let figure = |account| count.accounts.get(account).copied().unwrap_or_default();
    let is_partial = accounts.iter().any(|account| figure(account).stations != count.stations);
    let mut bytes = vec![side | if is_partial { PARTIAL } else { 0 }];
    bytes.extend_from_slice(&sibling.hash);
    write_leb128(count.stations, &mut bytes);
    count.votes.iter().for_each(|votes| write_leb128(*votes, &mut bytes));
    for account in accounts {
        if is_partial {
            write_leb128(figure(account).stations, &mut bytes);
        }
        write_leb128(figure(account).sum, &mut bytes);
    }
    base64::encode_url_safe(&bytes)
}

fn unpack_sibling(text: &str, votes: usize, accounts: &[Account], at: At) -> Result<Step, Refusal> {
    let malformed = || Refusal::Neighbour(at);
    let bytes = base64::decode_url_safe(text).ok_or_else(malformed)?;
    let (flags, rest) = bytes.split_first().ok_or_else(malformed)?;
    let (hash, mut rest) = rest.split_first_chunk().ok_or_else(malformed)?;
    if flags & !(RIGHT | PARTIAL) != 0 {
        return Err(malformed());
    }
    let mut number = || read_leb128(&mut rest).ok_or_else(malformed);
    let stations = number()?;
    let votes = (0..votes).map(|_| number()).collect::<Result<Vec<u64>, _>>()?;
    let mut figures = Accounts::new();
    for account in accounts {
        let stations = if flags & PARTIAL == 0 { stations } else { number()? };
        let sum = number()?;
        // A count omits accounts that no station reported.
        if stations > 0 || sum > 0 {
            figures.insert(*account, Figure { sum, stations });
        }
    }
    if !rest.is_empty() {
        return Err(malformed());
    }
    let sibling = Node { hash: *hash, count: Count { stations, votes, accounts: figures } };
    Ok(if flags & RIGHT == 0 { Step::Left(sibling) } else { Step::Right(sibling) })
}

/// Appends `number` as unsigned LEB128.
fn write_leb128(mut number: u64, bytes: &mut Vec<u8>) {
    loop {
        let [low, ..] = (number & 0x7f).to_le_bytes();
        number >>= 7;
        if number == 0 {
            return bytes.push(low);
        }
        bytes.push(low | 0x80);
    }
}

/// Reads an unsigned LEB128 number and advances `bytes`. Returns `None` if it is truncated or longer than 63 bits.
fn read_leb128(bytes: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for shift in (0..63).step_by(7) {
        let (first, rest) = bytes.split_first()?;
        *bytes = rest;
        number |= u64::from(first & 0x7f) << shift;
        if first & 0x80 == 0 {
            return Some(number);
        }
    }
    None
}

/// Serde support for the subject's figures. An account is written as its sum if all stations reported it, and otherwise
/// as `[sum, stations]`.
pub(crate) mod figures {
    use serde::{Deserializer, Serializer, de::Error as _};

    use super::{Account, Accounts, BTreeMap, Count, Deserialize, Figure, Serialize};

    #[derive(Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Figures {
        accounts: BTreeMap<Account, Written>,
        stations: u64,
        votes: Vec<u64>,
    }

    #[derive(Serialize, Deserialize)]
    #[serde(untagged)]
    enum Written {
        Complete(u64),
        Partial([u64; 2]),
    }

    pub(crate) fn serialize<S: Serializer>(count: &Count, serializer: S) -> Result<S::Ok, S::Error> {
        let written = |figure: &Figure| {
            if figure.stations == count.stations {
                Written::Complete(figure.sum)
            } else {
                Written::Partial([figure.sum, figure.stations])
            }
        };
        let accounts = count.accounts.iter().map(|(account, figure)| (*account, written(figure))).collect();
        Figures { accounts, stations: count.stations, votes: count.votes.clone() }.serialize(serializer)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Count, D::Error> {
        let Figures { accounts, stations, votes } = Figures::deserialize(deserializer)?;
        let mut figures = Accounts::new();
        for (account, written) in accounts {
            let (sum, stations) = match written {
                Written::Complete(sum) => (sum, stations),
                Written::Partial([_, 0]) => return Err(D::Error::custom("an account that no station reported")),
                Written::Partial([sum, stations]) => (sum, stations),
            };
            figures.insert(account, Figure { sum, stations });
        }
        Ok(Count { stations, votes, accounts: figures })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn leb128_matches_dwarf_examples() {
        // DWARF 5, section 7.6, the examples of unsigned LEB128.
        for (number, bytes) in
            [(2, &[2_u8][..]), (127, &[127]), (128, &[0x80, 1]), (129, &[0x81, 1]), (12857, &[0xb9, 0x64])]
        {
            let mut written = Vec::new();
            write_leb128(number, &mut written);
            assert_eq!(written, bytes);
            assert_eq!(read_leb128(&mut &bytes[..]), Some(number));
        }
        assert_eq!(read_leb128(&mut &[0x80_u8][..]), None);
        assert_eq!(read_leb128(&mut &[0xff_u8; 10][..]), None);
    }

    #[test]
    fn sibling_with_partial_accounts_round_trips() {
        let accounts = [Account::Blank, Account::Invalid, Account::OnList];
        let figures =
            [(Account::Invalid, Figure { sum: 300, stations: 2 }), (Account::OnList, Figure { sum: 0, stations: 1 })];
        let count = Count { stations: 2, votes: vec![1, 128], accounts: figures.into_iter().collect() };
        let sibling = Node { hash: [7; 32], count };
        let text = pack_sibling(&sibling, RIGHT, &accounts);
        let mut bytes = vec![3_u8];
        bytes.extend([7; 32]);
        bytes.extend([2, 1, 0x80, 1, 0, 0, 2, 0xac, 2, 1, 0]);
        assert_eq!(base64::decode_url_safe(&text).unwrap(), bytes);
        assert_eq!(unpack_sibling(&text, 2, &accounts, At::Step(1)), Ok(Step::Right(sibling)));
        for (votes, accounts) in [(1, &accounts[..]), (3, &accounts), (2, &accounts[1..])] {
            assert_eq!(unpack_sibling(&text, votes, accounts, At::Step(1)), Err(Refusal::Neighbour(At::Step(1))));
        }
        for text in ["", "A", "AA", "!", &text[1..]] {
            assert_eq!(unpack_sibling(text, 2, &accounts, At::Step(4)), Err(Refusal::Neighbour(At::Step(4))), "{text}");
        }
    }
}
