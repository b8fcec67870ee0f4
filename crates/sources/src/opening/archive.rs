//! Selects and reads members of zip archives.
//!
//! Members are never extracted to disk. The archive is read from start to end, so the bytes that are decompressed are
//! the bytes that are hashed. The member's declared length and checksum are verified.

use std::collections::BTreeSet;
use std::io::{self, BufReader, Cursor, Read, Seek, Take};

use crate::input::InputPath;
use flate2::Crc;
use flate2::bufread::DeflateDecoder;
use saylau_i18n::message::{ToMessage, msg};
use saylau_tally::finding::ReadAs;
use saylau_tally::text::is_file_manager_name;
use zip::{CompressionMethod, ZipArchive};

use super::bounded::Bounded;
use super::digested::{Digest, Digested};
use super::failure::{Unpacking, stream_error};
use super::kind::Kind;
use super::workbook::Format;
use super::{OpenSettings, Opened, Seekable, decoded, detect_kind, explain, read_whole, rewind, too_large};
use crate::error::{Error, ErrorKind};
use crate::folder::{digest, is_contained, matches};

/// The maximum number of members that an error lists.
const MAX_LISTED: usize = 10;

/// The directory of an archive.
pub(super) struct Archive {
    members: Vec<Member>,
    /// The format, if the archive is a workbook.
    pub workbook: Option<Format>,
}

/// A file in an archive.
struct Member {
    name: String,
    start: u64,
    packed: u64,
    length: u64,
    crc: u32,
    method: CompressionMethod,
    encrypted: bool,
}

/// Reads the directory of an archive and rewinds it.
pub(super) fn read_directory(name: &str, raw: &mut Box<dyn Seekable>) -> Result<Archive, Error> {
    let mut zip = ZipArchive::new(&mut *raw).map_err(damaged(name))?;
    let mut members = Vec::new();
    for index in 0..zip.len() {
        let file = zip.by_index_raw(index).map_err(damaged(name))?;
        if file.is_dir() {
            continue;
        }
        members.push(Member {
            name: member_name(file.name_raw()),
            start: file.data_start().ok_or_else(|| broken(name, &msg!("zip-member-empty")))?,
            packed: file.compressed_size(),
            length: file.size(),
            crc: file.crc32(),
            method: file.compression(),
            encrypted: file.encrypted(),
        });
    }
    let directory = zip.central_directory_start();
    drop(zip);
    if let Some(twice) = duplicate_name(raw, directory).map_err(|error| explain(name, error))? {
        let message = msg!("zip-duplicate-member", twice);
        return Err(Error::new(ErrorKind::Broken, name, message).help(msg!("hint-ask-sender")));
    }
    rewind(name, raw)?;
    let workbook = workbook_in(name, &members)?;
    Ok(Archive { members, workbook })
}

/// Returns a duplicate name in the directory that starts at this offset. The `zip` crate exposes only one member per
/// name.
fn duplicate_name(raw: &mut Box<dyn Seekable>, directory: u64) -> io::Result<Option<String>> {
    raw.seek(io::SeekFrom::Start(directory))?;
    let (mut entries, mut entry, mut names) = (BufReader::new(raw), [0; 46], BTreeSet::new());
    while entries.read_exact(&mut entry).is_ok() && entry.starts_with(b"PK\x01\x02") {
        let [name, extra, comment] = [28, 30, 32].map(|at| u16::from_le_bytes([entry[at], entry[at + 1]]));
        let mut name = vec![0; name.into()];
        entries.read_exact(&mut name)?;
        entries.seek_relative(i64::from(extra) + i64::from(comment))?;
        if let Some(twice) = names.replace(name).filter(|name| !name.ends_with(b"/")) {
            return Ok(Some(member_name(&twice)));
        }
    }
    Ok(None)
}

/// Decodes a member's name. DOS and Windows programs wrote Russian names in a legacy encoding.
fn member_name(raw: &[u8]) -> String {
    match std::str::from_utf8(raw) {
        Ok(name) => name.to_owned(),
        Err(_) => encoding_rs::IBM866.decode_without_bom_handling(raw).0.into_owned(),
    }
}

/// Returns a function that converts an error from reading the archive `name`.
fn damaged<E: ToString>(name: &str) -> impl Fn(E) -> Error {
    move |error| broken(name, &error.to_string())
}

fn broken(name: &str, why: &dyn ToMessage) -> Error {
    Error::new(ErrorKind::Broken, name, msg!("zip-damaged", why)).help(msg!("hint-get-file-again"))
}

/// Returns the workbook format that the members indicate, if any.
fn workbook_in(name: &str, members: &[Member]) -> Result<Option<Format>, Error> {
    let has = |wanted: &str| members.iter().any(|member| member.name == wanted);
    if has("[Content_Types].xml") {
        if members.iter().any(|member| member.name.starts_with("word/")) {
            return Err(super::unsupported(name, &msg!("noun-text-document"), msg!("hint-save-table")));
        }
        if members.iter().any(|member| member.name.starts_with("xl/")) {
            return Ok(Some(if has("xl/workbook.bin") { Format::Xlsb } else { Format::Xlsx }));
        }
    }
    // Other OpenDocument types, such as text, are rejected by the reader.
    Ok((has("mimetype") && has("content.xml")).then_some(Format::Ods))
}

impl Archive {
    /// Opens the selected member.
    pub(super) fn open(
        &self,
        name: &str,
        raw: Box<dyn Seekable>,
        most: u64,
        wanted: &OpenSettings,
    ) -> Result<Opened, Error> {
        if let Some(sheet) = &wanted.sheet {
            let message = msg!("zip-has-no-sheets", sheet);
            return Err(Error::new(ErrorKind::Setting, name, message).help(msg!("hint-unpack-workbook")));
        }
        let member = self.choose(name, wanted)?;
        if is_contained(&member.name).is_err() {
            let message = msg!("zip-path-escapes", member = member.name);
            return Err(Error::new(ErrorKind::Outside, name, message).help(msg!("hint-ask-sender")));
        }
        if member.encrypted {
            return Err(Error::new(ErrorKind::Unreadable, name, msg!("zip-member-encrypted", member = member.name))
                .help(msg!("hint-unpack-encrypted")));
        }
        if member.length > most {
            return Err(too_large(name, most));
        }
        let (raw, stamp) = Digested::new(raw);
        let text: Box<dyn Read + Send> =
            Box::new(Bounded::new(Unpacking::new(MemberReader::new(name, raw, member)?, "zip"), most));
        let read_as =
            ReadAs { container: Some("zip".to_owned()), part: Some(member.name.clone()), ..ReadAs::default() };
        decoded(name, text, read_as, stamp, wanted)
    }

    /// Returns the requested member, or the only one.
    fn choose(&self, name: &str, wanted: &OpenSettings) -> Result<&Member, Error> {
        let asked = wanted.member.as_deref();
        let found: Vec<&Member> = self.members.iter().filter(|member| is_selected(&member.name, wanted)).collect();
        if let [only] = found.as_slice() {
            return Ok(only);
        }
        let listed = if found.is_empty() { self.members.iter().collect() } else { found.clone() };
        let mut list =
            listed.iter().take(MAX_LISTED).map(|one| format!("`{}`", one.name)).collect::<Vec<_>>().join(", ");
        if listed.len() > MAX_LISTED {
            list.push_str(", …");
        }
        let message = match (asked, found.len()) {
            (Some(asked), 0) => msg!("zip-member-not-found", asked),
            (None, 0) => msg!("zip-empty"),
            (_, many) => msg!("zip-member-ambiguous", many),
        };
        let error = Error::new(ErrorKind::Setting, name, message);
        Err(if listed.is_empty() {
            error.help(msg!("hint-get-file-again"))
        } else {
            error.help(msg!("hint-select-member", list))
        })
    }
}

/// An archive of related files, such as one file per ballot.
pub struct Members {
    archive: String,
    zip: ZipArchive<Cursor<Vec<u8>>>,
    /// The index and name of each member.
    listed: Vec<(usize, String)>,
    most: u64,
    digest: Digest,
}

impl Members {
    /// Returns the names of the candidate members, or `None` if the file is not an archive, is a workbook, or has only
    /// one candidate.
    pub fn names_in(name: &str, path: &InputPath, wanted: &OpenSettings) -> Result<Option<Vec<String>>, Error> {
        path.read_once(wanted, || Ok((Self::read_names(name, path, wanted)?, 0)))
    }

    fn read_names(name: &str, path: &InputPath, wanted: &OpenSettings) -> Result<Option<Vec<String>>, Error> {
        let mut raw = path.open().map_err(|error| explain(name, error))?;
        if detect_kind(name, &mut raw)? != Kind::Zip {
            return Ok(None);
        }
        rewind(name, &mut raw)?;
        let Archive { members, workbook } = read_directory(name, &mut raw)?;
        let names = members.into_iter().map(|member| member.name).filter(|name| is_selected(name, wanted));
        let names: Vec<String> = names.collect();
        Ok((workbook.is_none() && names.len() > 1).then_some(names))
    }

    /// Loads an archive into memory, to read its files in sequence. `name` is used in errors.
    pub fn open_input(name: &str, path: &InputPath, wanted: &OpenSettings) -> Result<Self, Error> {
        let content = read_whole(name, path.open().map_err(|error| explain(name, error))?, wanted)?;
        let length = content.len() as u64;
        let digest = Digest { sha256: digest(&content), length };
        let mut zip = ZipArchive::new(Cursor::new(content)).map_err(damaged(name))?;
        let mut members = Vec::new();
        for index in 0..zip.len() {
            let file = zip.by_index_raw(index).map_err(damaged(name))?;
            let member = member_name(file.name_raw());
            if !file.is_dir() && is_selected(&member, wanted) {
                members.push((index, member));
            }
        }
        Ok(Self { archive: name.to_owned(), zip, listed: members, most: super::text_limit(length, wanted), digest })
    }

    /// Returns the number of files.
    pub fn len(&self) -> usize {
        self.listed.len()
    }

    /// Returns `true` if there are no files.
    pub fn is_empty(&self) -> bool {
        self.listed.is_empty()
    }

    /// Returns the name of a file in the archive.
    pub fn name(&self, member: usize) -> &str {
        &self.listed[member].1
    }

    /// Reads a file in the archive.
    pub fn read(&mut self, member: usize) -> Result<impl Read + '_, Error> {
        let (index, name) = &self.listed[member];
        let file = self.zip.by_index(*index).map_err(|error| broken(&self.archive, &format!("{name}: {error}")))?;
        Ok(Bounded::new(Unpacking::new(file, "zip"), self.most))
    }

    /// Returns the digest of the archive.
    pub fn digest(&self) -> &Digest {
        &self.digest
    }
}

/// Returns whether a member matches the requested name.
fn is_selected(member: &str, wanted: &OpenSettings) -> bool {
    wanted.member.as_ref().map_or_else(|| !is_metadata(member), |pattern| matches(pattern, member))
}

/// Returns whether a member is metadata added by the archiver.
fn is_metadata(member: &str) -> bool {
    let file = member.rsplit('/').next().unwrap_or(member);
    member.starts_with("__MACOSX/") || is_file_manager_name(file)
}

/// The compressed bytes of a member.
type Packed = Take<Digested>;

enum Unpacker {
    Stored(Packed),
    Deflated(DeflateDecoder<BufReader<Packed>>),
}

/// A member as a stream.
struct MemberReader {
    unpacker: Unpacker,
    crc: Crc,
    length: u64,
    declared: (u32, u64),
    ended: bool,
}

impl MemberReader {
    fn new(name: &str, mut raw: Digested, member: &Member) -> Result<Self, Error> {
        let skipped = io::copy(&mut (&mut raw).take(member.start), &mut io::sink());
        skipped.map_err(|error| explain(name, error))?;
        let packed = raw.take(member.packed);
        let unpacker = match member.method {
            CompressionMethod::Stored => Unpacker::Stored(packed),
            CompressionMethod::Deflated => {
                Unpacker::Deflated(DeflateDecoder::new(BufReader::with_capacity(1 << 16, packed)))
            }
            method => {
                let message = msg!("zip-method-unsupported", member = member.name, method = method.to_string());
                return Err(Error::new(ErrorKind::Unreadable, name, message).help(msg!("hint-use-deflate")));
            }
        };
        Ok(Self { unpacker, crc: Crc::new(), length: 0, declared: (member.crc, member.length), ended: false })
    }

    /// Checks the member's length and checksum, and reads the rest of the archive.
    fn end(&mut self) -> io::Result<()> {
        self.ended = true;
        if (self.crc.sum(), self.length) != self.declared {
            return Err(stream_error(ErrorKind::Broken, msg!("zip-checksum-mismatch"), msg!("hint-get-file-again")));
        }
        let packed = match &mut self.unpacker {
            Unpacker::Stored(packed) => packed,
            Unpacker::Deflated(decoder) => decoder.get_mut().get_mut(),
        };
        packed.set_limit(u64::MAX);
        io::copy(packed, &mut io::sink()).map(drop)
    }
}

impl Read for MemberReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.ended || buffer.is_empty() {
            return Ok(0);
        }
        let read = match &mut self.unpacker {
            Unpacker::Stored(packed) => packed.read(buffer)?,
            Unpacker::Deflated(decoder) => decoder.read(buffer)?,
        };
        self.crc.update(&buffer[..read]);
        self.length += read as u64;
        // A member that exceeds its declared length may be a zip bomb.
        if read == 0 || self.length > self.declared.1 {
            self.end()?;
        }
        Ok(read)
    }
}

/// Rejects an archive whose members exceed the size limit, regardless of their declared lengths.
pub(super) fn check_unpacked_size(name: &str, content: &[u8], most: u64) -> Result<(), Error> {
    let mut zip = ZipArchive::new(Cursor::new(content)).map_err(damaged(name))?;
    let mut left = most;
    for index in 0..zip.len() {
        let file = zip.by_index(index).map_err(damaged(name))?;
        if file.size() > left {
            return Err(too_large(name, most));
        }
        let unpacked = io::copy(&mut file.take(left.saturating_add(1)), &mut io::sink());
        let unpacked = unpacked.map_err(damaged(name))?;
        left = left.checked_sub(unpacked).ok_or_else(|| too_large(name, most))?;
    }
    Ok(())
}
