//! Parses the compound file that contains an `.xls` workbook.
//!
//! calamine trusts the file's allocation tables, and follows a cyclic sector chain until it runs out of memory. The
//! chains are therefore validated here first.

/// The end of a chain of sectors.
const END: u32 = 0xFFFF_FFFE;
/// Numbers from here on do not refer to an allocation table sector.
const NO_TABLE: u32 = 0xFFFF_FFFC;
/// Numbers from here on do not refer to a sector.
const NO_SECTOR: u32 = 0xFFFF_FFFA;
/// The sector size of the mini stream.
const SMALL: usize = 64;
/// Streams shorter than this are stored in the mini stream.
const SMALL_STREAM: usize = 4096;

/// The reason that a file must not be passed to calamine.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Refusal {
    /// The file is malformed.
    Broken(Message),
    /// The cells would exceed the memory limit.
    TooLarge,
}

use Refusal::Broken;
use saylau_i18n::message::{Message, msg};

pub(super) const TRUNCATED: Refusal = Broken(msg!("xls-truncated"));
const SECTOR_LOOP: Refusal = Broken(msg!("xls-sector-loop"));

fn at<const N: usize>(bytes: &[u8], offset: usize) -> Result<[u8; N], Refusal> {
    bytes.get(offset..).and_then(|rest| rest.first_chunk::<N>()).copied().ok_or(TRUNCATED)
}

pub(super) fn u16_at(bytes: &[u8], offset: usize) -> Result<u16, Refusal> {
    at(bytes, offset).map(u16::from_le_bytes)
}

pub(super) fn u32_at(bytes: &[u8], offset: usize) -> Result<u32, Refusal> {
    at(bytes, offset).map(u32::from_le_bytes)
}

fn numbers(bytes: &[u8]) -> impl Iterator<Item = u32> {
    bytes.as_chunks::<4>().0.iter().copied().map(u32::from_le_bytes)
}

/// Converts a byte or sector count to `usize`, saturating on overflow.
pub(super) fn size(number: u32) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

/// The workbook stream, and the file offset of each of its pieces.
pub(super) struct Stream {
    pub bytes: Vec<u8>,
    places: Vec<usize>,
    piece: usize,
}

impl Stream {
    /// Maps a stream offset to a file offset.
    pub(super) fn place(&self, offset: usize) -> Option<usize> {
        self.places.get(offset / self.piece).map(|place| place + offset % self.piece)
    }
}

/// A compound file: its sectors and their allocation table.
struct Compound<'c> {
    sectors: Sectors<'c>,
    table: Vec<u32>,
    header: &'c [u8],
}

/// Bytes divided into sectors of equal size.
#[derive(Clone, Copy)]
struct Sectors<'c> {
    bytes: &'c [u8],
    length: usize,
}

impl<'c> Sectors<'c> {
    /// Returns a sector. The last one may be short.
    fn get(self, number: u32) -> Result<&'c [u8], Refusal> {
        let start = size(number).checked_mul(self.length).ok_or(TRUNCATED)?;
        let rest = self.bytes.get(start..).ok_or(TRUNCATED)?;
        Ok(&rest[..rest.len().min(self.length)])
    }

    /// Follows the chain from sector `number` to its end or up to a given length. Returns its bytes and sectors.
    fn chain(self, number: u32, table: &[u32], most: usize) -> Result<(Vec<u8>, Vec<usize>), Refusal> {
        let (mut bytes, mut sectors, mut next) = (Vec::new(), Vec::new(), number);
        while next != END && bytes.len() < most {
            if sectors.len() > table.len() {
                return Err(SECTOR_LOOP);
            }
            bytes.extend_from_slice(self.get(next)?);
            sectors.push(size(next));
            if bytes.len() < most {
                next = *table.get(size(next)).ok_or(Broken(msg!("xls-sector-unlisted")))?;
            }
        }
        bytes.truncate(most);
        Ok((bytes, sectors))
    }
}

impl<'c> Compound<'c> {
    fn new(content: &'c [u8]) -> Result<Self, Refusal> {
        let length = match u16_at(content, 30)? {
            9 => 512,
            12 => 4096,
            _ => return Err(Broken(msg!("xls-sector-size"))),
        };
        let sectors = Sectors { bytes: content.get(length..).ok_or(TRUNCATED)?, length };
        let header = content.get(..512).ok_or(TRUNCATED)?;
        let mut places: Vec<u32> = numbers(&header[76..]).collect();
        let (mut next, most) = (u32_at(header, 68)?, sectors.bytes.len() / length + 1);
        let mut steps = 0;
        while next < NO_SECTOR {
            steps += 1;
            if steps > most {
                return Err(SECTOR_LOOP);
            }
            places.extend(numbers(sectors.get(next)?));
            next = places.pop().ok_or(TRUNCATED)?;
        }
        places.retain(|place| *place < NO_TABLE);
        if places.len() > most {
            return Err(Broken(msg!("xls-too-many-tables")));
        }
        let mut table = Vec::new();
        for place in places {
            table.extend(numbers(sectors.get(place)?));
        }
        Ok(Self { sectors, table, header })
    }

    /// Returns the workbook stream.
    fn workbook(&self) -> Result<Stream, Refusal> {
        let (directory, _) = self.sectors.chain(u32_at(self.header, 48)?, &self.table, usize::MAX)?;
        let (entries, _) = directory.as_chunks::<128>();
        let root = entries.first().ok_or(Broken(msg!("xls-no-directory")))?;
        let length = |entry: &[u8; 128]| match self.sectors.length {
            // Only files with large sectors can have streams over 4 GiB. In others, the upper half of the length may be
            // garbage.
            4096 => at(entry, 120).map(|bytes| usize::try_from(u64::from_le_bytes(bytes)).unwrap_or(usize::MAX)),
            _ => u32_at(entry, 120).map(size),
        };
        let named = |name: &str| entries.iter().find(|entry| is_named(entry, name));
        let entry = named("Workbook").or_else(|| named("Book")).ok_or(Broken(msg!("xls-no-workbook")))?;
        let inner = match u32_at(self.header, 64)? {
            0 => None,
            sectors => {
                let (bytes, outer) = self.sectors.chain(u32_at(root, 116)?, &self.table, length(root)?)?;
                let most = size(sectors).saturating_mul(self.sectors.length);
                let (table, _) = self.sectors.chain(u32_at(self.header, 60)?, &self.table, most)?;
                Some((bytes, outer, numbers(&table).collect::<Vec<u32>>()))
            }
        };
        let (start, length) = (u32_at(entry, 116)?, length(entry)?);
        if length >= SMALL_STREAM {
            let (bytes, sectors) = self.sectors.chain(start, &self.table, length)?;
            let places = sectors.into_iter().map(|sector| self.place(sector)).collect();
            return Ok(Stream { bytes, places, piece: self.sectors.length });
        }
        let (inner, outer, table) = inner.unwrap_or_default();
        let (bytes, sectors) = Sectors { bytes: &inner, length: SMALL }.chain(start, &table, length)?;
        let place = |sector: usize| {
            let offset = sector * SMALL;
            let outer = outer.get(offset / self.sectors.length).ok_or(TRUNCATED)?;
            Ok(self.place(*outer) + offset % self.sectors.length)
        };
        let places = sectors.into_iter().map(place).collect::<Result<_, _>>()?;
        Ok(Stream { bytes, places, piece: SMALL })
    }

    /// Returns the file offset of a sector. The header occupies one sector before the first.
    fn place(&self, sector: usize) -> usize {
        (sector + 1) * self.sectors.length
    }
}

/// Extracts the workbook stream from a file.
pub(super) fn workbook(content: &[u8]) -> Result<Stream, Refusal> {
    Compound::new(content)?.workbook()
}

/// Returns whether a directory entry has this name, ignoring case.
fn is_named(entry: &[u8; 128], name: &str) -> bool {
    let (letters, _) = entry[..64].as_chunks::<2>();
    let letters = letters.iter().copied().map(u16::from_le_bytes).take_while(|letter| *letter != 0);
    let found: Option<String> = letters.map(|letter| u8::try_from(letter).ok().map(char::from)).collect();
    found.is_some_and(|found| found.eq_ignore_ascii_case(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    const BOOK: &[u8] = include_bytes!("../../../../../fixtures/inputs/an-old-workbook/protocols.xls");

    /// Returns the file offset of a sector's entry in the allocation table.
    fn entry(sector: usize) -> usize {
        let table = u32::from_le_bytes(BOOK[76..80].try_into().unwrap());
        512 + usize::try_from(table).unwrap() * 512 + 4 * sector
    }

    #[test]
    fn stream_offsets_map_to_file_offsets() {
        let stream = workbook(BOOK).unwrap();
        assert!(stream.bytes.len() > 512);
        for (offset, byte) in stream.bytes.iter().enumerate() {
            assert_eq!(BOOK[stream.place(offset).unwrap()], *byte, "{offset}");
        }
    }

    #[test]
    fn cyclic_directory_chain_is_rejected() {
        let mut book = BOOK.to_vec();
        let directory = u32::from_le_bytes(book[48..52].try_into().unwrap());
        let at = entry(usize::try_from(directory).unwrap());
        book[at..at + 4].copy_from_slice(&directory.to_le_bytes());
        assert_eq!(workbook(&book).err(), Some(SECTOR_LOOP));
    }
}
