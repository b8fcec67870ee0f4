//! Verifies a result's `signatures` folder: who signed, who dissented and which files do not count.
//!
//! A file that is not a valid signature of the record fails verification. A valid signature from a non-member, or a
//! member's second signature, is harmless: it is reported but not counted.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Read as _;
use std::path::Path;

use saylau_i18n::message::{Message, msg};
use saylau_tally::commission::{Commission, Member};
use saylau_tally::text::{Id, is_file_manager_name};

use super::public_key::{KeyError, PublicKey};
use super::published_keys::SignatureCount;
use super::signers::{Signers, fingerprint};
use super::sshsig::{self, SignatureError};
use crate::difference::{Difference, difference};
use crate::digest;
use crate::disk::left_behind::is_left_behind;
use crate::error::Error;

/// The name of the signatures folder in a result.
pub const FOLDER: &str = "signatures";

/// The name of the signer list for `ssh-keygen -Y verify`.
pub const ALLOWED: &str = "allowed_signers";

/// The maximum size of a signature or opinion, in bytes.
const MAX_FILE_SIZE: u64 = 1 << 20;

/// The verified contents of a result's signatures folder.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Signatures {
    /// The commission named in the record, if any.
    pub commission: Option<Commission>,
    /// The status of each file, sorted by name. An opinion and its signature share one entry.
    pub files: Vec<(String, Standing)>,
    /// The keys of all valid signatures of the record, including those of non-members.
    pub keys: Vec<PublicKey>,
    /// The author and text of each member's dissenting opinion.
    pub dissents: Vec<(Id, String)>,
}

/// The status of a file in the signatures folder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// This member's valid signature of the record.
    Counts(Id),
    /// An additional signature from this member.
    Repeated(Id),
    /// A valid signature from a non-member, with the key's fingerprint.
    Foreign(String),
    /// The dissenting opinion of this member.
    Dissent(Id),
    /// A signed opinion from a non-member, with the key's fingerprint.
    ForeignDissent(String),
    /// The list of allowed signers, which matches the record.
    Allowed,
    /// An invalid or unexpected file.
    Wrong(Wrong),
}

/// The reason why a file in the signatures folder is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wrong {
    /// The file is not a valid signature of the record or of its opinion.
    Flawed(SignatureError),
    /// The list of allowed signers does not match the record.
    Allowed,
    /// An opinion lacks its signature, or vice versa. Contains the name of the missing file.
    Alone(String),
    /// The opinion is not valid UTF-8.
    NoText,
    /// The opinion does not contain the record's digest.
    OtherRecord,
    /// The entry is a folder or symlink, has an unexpected name, or is larger than 1 MiB.
    Strange,
}

impl Signatures {
    /// Verifies `files` against the contents of `record.json` and its commission.
    pub fn new(files: &SignatureFiles, record: &[u8], commission: Option<&Commission>) -> Self {
        let mut verifier = Verifier {
            files,
            record,
            signers: Signers::new(commission),
            signed: BTreeSet::new(),
            keys: Vec::new(),
            dissents: Vec::new(),
        };
        let mut standings = Vec::new();
        for (name, content) in &files.0 {
            let standing = match content {
                None => Standing::Wrong(Wrong::Strange),
                Some(bytes) if name == ALLOWED => match commission {
                    Some(commission) if *bytes == Signers::allowed(commission) => Standing::Allowed,
                    _ => Standing::Wrong(Wrong::Allowed),
                },
                Some(bytes) => match verifier.verify_file(name, bytes) {
                    Some(standing) => standing,
                    None => continue,
                },
            };
            standings.push((name.clone(), standing));
        }
        Self { commission: commission.cloned(), files: standings, keys: verifier.keys, dissents: verifier.dissents }
    }

    /// Returns the members who signed, in the commission's order.
    pub fn signed(&self) -> Vec<&Member> {
        self.filter_members(true)
    }

    /// Returns the members who have not signed, in the commission's order.
    pub fn not_signed(&self) -> Vec<&Member> {
        self.filter_members(false)
    }

    fn filter_members(&self, signed: bool) -> Vec<&Member> {
        let is_match = |member: &&Member| {
            self.files.iter().any(|(_, standing)| matches!(standing, Standing::Counts(id) if *id == member.id))
                == signed
        };
        self.commission.iter().flat_map(|commission| &commission.members).filter(is_match).collect()
    }

    /// Counts the signatures against the commission that the result names, if any.
    pub fn backing(&self) -> Option<SignatureCount> {
        self.commission.as_ref().map(|commission| SignatureCount::new(commission, self.signed().len()))
    }

    /// Returns `true` if enough members signed.
    pub fn suffices(&self) -> bool {
        self.backing().is_some_and(|backing| backing.suffices())
    }

    /// Returns the difference for the first invalid file.
    pub fn first_invalid(&self) -> Option<Difference> {
        let (name, wrong) = self.files.iter().find_map(|(name, standing)| match standing {
            Standing::Wrong(wrong) => Some((name, wrong)),
            _ => None,
        })?;
        let (expected, found) = wrong.in_words(name);
        Some(difference(&format!("{FOLDER}/{name}"), "", expected, found))
    }
}

impl Wrong {
    /// Returns the expected and actual descriptions of the file `name`.
    pub fn in_words(&self, name: &str) -> (Message, Message) {
        let (of, wanted) = match FileKind::from_name(name) {
            FileKind::Opinion | FileKind::OpinionSignature(_) => (msg!("noun-this-opinion"), sshsig::DISSENT),
            FileKind::RecordSignature | FileKind::Unknown => (msg!("noun-this-record"), sshsig::RECORD),
        };
        match self {
            Self::Flawed(SignatureError::Form(found)) => (msg!("expected-signature-of", of), found.clone()),
            Self::Flawed(SignatureError::Key(KeyError::Type(key))) => {
                (msg!("expected-signature-algorithm", of), msg!("found-key-type", key))
            }
            Self::Flawed(SignatureError::Key(key)) => (msg!("expected-signature-of", of), msg!("found-non-key", key)),
            Self::Flawed(SignatureError::Namespace(namespace)) => {
                (msg!("expected-namespace", wanted), msg!("found-namespace", namespace))
            }
            Self::Flawed(SignatureError::Other) => (msg!("expected-signature-of", of), msg!("found-wrong-signature")),
            Self::Allowed => (msg!("expected-record-signers"), msg!("found-other-signers")),
            Self::Alone(missing) => (msg!("expected-companion-file", missing), msg!("noun-nothing")),
            Self::NoText => (msg!("expected-utf8-opinion"), msg!("found-binary-data")),
            Self::OtherRecord => (msg!("expected-opinion-digest"), msg!("found-opinion-without-digest")),
            Self::Strange => (msg!("noun-nothing"), msg!("found-non-signature")),
        }
    }
}

/// The files in a signatures folder, by name. The contents are `None` if an entry's type, name or size is unacceptable.
#[derive(Debug, Default)]
pub struct SignatureFiles(pub BTreeMap<String, Option<Vec<u8>>>);

impl SignatureFiles {
    /// Reads the `signatures` folder of the result in `out`. A missing folder is treated as empty.
    ///
    /// # Errors
    ///
    /// Returns [`Error::Read`] if the folder or one of its files cannot be read.
    pub fn read(out: &Path) -> Result<Self, Error> {
        let folder = out.join(FOLDER);
        let unreadable = |source| Error::Read { path: folder.clone(), source };
        match fs::symlink_metadata(&folder) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(Self::default()),
            Err(source) => return Err(unreadable(source)),
            // A non-folder with this name is reported when the result's file names are checked.
            Ok(metadata) if !metadata.is_dir() => return Ok(Self::default()),
            Ok(_) => {}
        }
        let mut files = BTreeMap::new();
        for entry in fs::read_dir(&folder).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            if is_left_behind(&entry) {
                continue;
            }
            let metadata = entry.metadata().map_err(unreadable)?;
            let name = entry.file_name();
            let name = name.to_string_lossy();
            let content = if metadata.is_file() && is_safe_name(&name) { read_file(&entry.path())? } else { None };
            files.insert(sanitise_name(&name), content);
        }
        Ok(Self(files))
    }

    /// Like [`read`](Self::read), but takes the names and contents of files in memory.
    pub fn from_files<'f>(files: impl IntoIterator<Item = (&'f str, &'f [u8])>) -> Self {
        let file = |(name, bytes): (&str, &[u8])| {
            (sanitise_name(name), (is_safe_name(name) && bytes.len() as u64 <= MAX_FILE_SIZE).then(|| bytes.to_vec()))
        };
        Self(files.into_iter().filter(|(name, _)| !is_file_manager_name(name)).map(file).collect())
    }

    fn get(&self, name: &str) -> Option<&[u8]> {
        self.0.get(name)?.as_deref()
    }
}

fn is_safe_name(name: &str) -> bool {
    name.is_ascii() && name == sanitise_name(name) && !name.starts_with('.')
}

/// Sanitises a file name for display, so that a crafted name cannot imitate the program's output.
pub(crate) fn sanitise_name(name: &str) -> String {
    const MAX_CHARS: usize = 64;
    let is_safe = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
    let plain = name.chars().take(MAX_CHARS).map(|c| if is_safe(c) { c } else { '\u{fffd}' });
    plain.chain(name.chars().nth(MAX_CHARS).map(|_| '…')).collect()
}

/// Reads a signature or opinion. Returns `None` if the file is larger than 1 MiB.
///
/// # Errors
///
/// Returns [`Error::Read`] if the file cannot be read.
pub fn read_file(path: &Path) -> Result<Option<Vec<u8>>, Error> {
    let unreadable = |source| Error::Read { path: path.to_owned(), source };
    let file = fs::File::open(path).map_err(unreadable)?;
    let mut bytes = Vec::new();
    file.take(MAX_FILE_SIZE + 1).read_to_end(&mut bytes).map_err(unreadable)?;
    Ok((bytes.len() as u64 <= MAX_FILE_SIZE).then_some(bytes))
}

/// The kind of a file, according to its name.
enum FileKind<'a> {
    /// A dissenting opinion.
    Opinion,
    /// The signature of the opinion with this name.
    OpinionSignature(&'a str),
    /// A signature of the record.
    RecordSignature,
    /// An unrecognised name.
    Unknown,
}

impl<'a> FileKind<'a> {
    fn from_name(name: &'a str) -> Self {
        let is_opinion = |name: &str| name.strip_suffix(".txt").is_some();
        match name.strip_suffix(".sig") {
            Some(opinion) if is_opinion(opinion) => Self::OpinionSignature(opinion),
            Some(_) => Self::RecordSignature,
            None if is_opinion(name) => Self::Opinion,
            None => Self::Unknown,
        }
    }
}

/// The state accumulated while verifying the files in name order.
struct Verifier<'a> {
    files: &'a SignatureFiles,
    record: &'a [u8],
    signers: Signers<'a>,
    signed: BTreeSet<Id>,
    keys: Vec<PublicKey>,
    dissents: Vec<(Id, String)>,
}

impl Verifier<'_> {
    /// Verifies one file. Returns `None` for an opinion's signature, which is verified with the opinion.
    fn verify_file(&mut self, name: &str, bytes: &[u8]) -> Option<Standing> {
        match FileKind::from_name(name) {
            FileKind::RecordSignature => {}
            FileKind::Opinion => return Some(self.verify_opinion(name, bytes).unwrap_or_else(Standing::Wrong)),
            FileKind::OpinionSignature(opinion) => {
                let unpaired = || Standing::Wrong(Wrong::Alone(opinion.to_owned()));
                return self.files.get(opinion).is_none().then(unpaired);
            }
            FileKind::Unknown => return Some(Standing::Wrong(Wrong::Strange)),
        }
        Some(match sshsig::signer(bytes, sshsig::RECORD, self.record) {
            Err(flaw) => Standing::Wrong(Wrong::Flawed(flaw)),
            Ok(key) => {
                self.keys.push(key.clone());
                match self.signers.whose(&key) {
                    None => Standing::Foreign(fingerprint(&key)),
                    Some(member) if self.signed.insert(member.id.clone()) => Standing::Counts(member.id.clone()),
                    Some(member) => Standing::Repeated(member.id.clone()),
                }
            }
        })
    }

    fn verify_opinion(&mut self, name: &str, bytes: &[u8]) -> Result<Standing, Wrong> {
        let signature_name = format!("{name}.sig");
        let Some(signature) = self.files.get(&signature_name) else { return Err(Wrong::Alone(signature_name)) };
        let text = std::str::from_utf8(bytes).map_err(|_| Wrong::NoText)?;
        if !text.contains(&digest::sha256(self.record)) {
            return Err(Wrong::OtherRecord);
        }
        let key = sshsig::signer(signature, sshsig::DISSENT, bytes).map_err(Wrong::Flawed)?;
        Ok(match self.signers.whose(&key) {
            None => Standing::ForeignDissent(fingerprint(&key)),
            Some(member) => {
                self.dissents.push((member.id.clone(), text.to_owned()));
                Standing::Dissent(member.id.clone())
            }
        })
    }
}
