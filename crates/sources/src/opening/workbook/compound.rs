//! The file system within an `.xls` workbook: sectors, and tables of which follows on which.
//!
//! The library believes what such a file says of itself. A chain of sectors that leads back into itself it follows until the memory is full,
//! so it is followed here first.

/// The end of a chain of sectors.
const END: u32 = 0xFFFF_FFFE;
/// From here on a number is no sector that holds a table of sectors.
const NO_TABLE: u32 = 0xFFFF_FFFC;
/// From here on a number is no sector at all.
const NO_SECTOR: u32 = 0xFFFF_FFFA;
/// How long a sector of the inner file of small streams is.
const SMALL: usize = 64;
/// Shorter streams stand in the inner file.
const SMALL_STREAM: usize = 4096;

/// Why the library must not read a file.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Refusal {
    /// It is not what such a file is.
    Broken(Message),
    /// Its cells would take more memory than may be.
    TooLarge,
}

use Refusal::Broken;
use saylau_i18n::message::{Message, msg};

pub(super) const CUT: Refusal = Broken(msg!("xls-truncated"));
const CIRCLE: Refusal = Broken(msg!("xls-sector-loop"));

fn at<const N: usize>(bytes: &[u8], offset: usize) -> Result<[u8; N], Refusal> {
    bytes.get(offset..).and_then(|rest| rest.first_chunk::<N>()).copied().ok_or(CUT)
}

pub(super) fn two(bytes: &[u8], offset: usize) -> Result<u16, Refusal> {
    at(bytes, offset).map(u16::from_le_bytes)
}

pub(super) fn four(bytes: &[u8], offset: usize) -> Result<u32, Refusal> {
    at(bytes, offset).map(u32::from_le_bytes)
}

fn numbers(bytes: &[u8]) -> impl Iterator<Item = u32> {
    bytes.as_chunks::<4>().0.iter().copied().map(u32::from_le_bytes)
}

/// A number of bytes or of sectors; one that does not fit is larger than any file.
pub(super) fn size(number: u32) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

/// The stream that holds the workbook, and where in the file each piece of it lies.
pub(super) struct Stream {
    pub bytes: Vec<u8>,
    places: Vec<usize>,
    piece: usize,
}

impl Stream {
    /// Where in the file a byte of the stream lies.
    pub(super) fn place(&self, offset: usize) -> Option<usize> {
        self.places.get(offset / self.piece).map(|place| place + offset % self.piece)
    }
}

/// The file system within the file: sectors, and a table that says which one follows on which.
struct Compound<'c> {
    sectors: Sectors<'c>,
    table: Vec<u32>,
    header: &'c [u8],
}

/// Bytes cut into pieces of one length.
#[derive(Clone, Copy)]
struct Sectors<'c> {
    bytes: &'c [u8],
    length: usize,
}

impl<'c> Sectors<'c> {
    /// A sector; the last one may be shorter than the others.
    fn get(self, number: u32) -> Result<&'c [u8], Refusal> {
        let start = size(number).checked_mul(self.length).ok_or(CUT)?;
        let rest = self.bytes.get(start..).ok_or(CUT)?;
        Ok(&rest[..rest.len().min(self.length)])
    }

    /// The bytes of the sectors from `number` on to the end of their chain, or so many of them, and the sectors.
    fn chain(self, number: u32, table: &[u32], most: usize) -> Result<(Vec<u8>, Vec<usize>), Refusal> {
        let (mut bytes, mut sectors, mut next) = (Vec::new(), Vec::new(), number);
        while next != END && bytes.len() < most {
            if sectors.len() > table.len() {
                return Err(CIRCLE);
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
        let length = match two(content, 30)? {
            9 => 512,
            12 => 4096,
            _ => return Err(Broken(msg!("xls-sector-size"))),
        };
        let sectors = Sectors { bytes: content.get(length..).ok_or(CUT)?, length };
        let header = content.get(..512).ok_or(CUT)?;
        let mut places: Vec<u32> = numbers(&header[76..]).collect();
        let (mut next, most) = (four(header, 68)?, sectors.bytes.len() / length + 1);
        let mut steps = 0;
        while next < NO_SECTOR {
            steps += 1;
            if steps > most {
                return Err(CIRCLE);
            }
            places.extend(numbers(sectors.get(next)?));
            next = places.pop().ok_or(CUT)?;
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

    /// The stream that holds the workbook.
    fn workbook(&self) -> Result<Stream, Refusal> {
        let (directory, _) = self.sectors.chain(four(self.header, 48)?, &self.table, usize::MAX)?;
        let (entries, _) = directory.as_chunks::<128>();
        let root = entries.first().ok_or(Broken(msg!("xls-no-directory")))?;
        let length = |entry: &[u8; 128]| match self.sectors.length {
            // Only files with large sectors have streams beyond four gigabytes; in others the rest may be anything.
            4096 => at(entry, 120).map(|bytes| usize::try_from(u64::from_le_bytes(bytes)).unwrap_or(usize::MAX)),
            _ => four(entry, 120).map(size),
        };
        let named = |name: &str| entries.iter().find(|entry| is_named(entry, name));
        let entry = named("Workbook").or_else(|| named("Book")).ok_or(Broken(msg!("xls-no-workbook")))?;
        let inner = match four(self.header, 64)? {
            0 => None,
            sectors => {
                let (bytes, outer) = self.sectors.chain(four(root, 116)?, &self.table, length(root)?)?;
                let most = size(sectors).saturating_mul(self.sectors.length);
                let (table, _) = self.sectors.chain(four(self.header, 60)?, &self.table, most)?;
                Some((bytes, outer, numbers(&table).collect::<Vec<u32>>()))
            }
        };
        let (start, length) = (four(entry, 116)?, length(entry)?);
        if length >= SMALL_STREAM {
            let (bytes, sectors) = self.sectors.chain(start, &self.table, length)?;
            let places = sectors.into_iter().map(|sector| self.place(sector)).collect();
            return Ok(Stream { bytes, places, piece: self.sectors.length });
        }
        let (inner, outer, table) = inner.unwrap_or_default();
        let (bytes, sectors) = Sectors { bytes: &inner, length: SMALL }.chain(start, &table, length)?;
        let place = |sector: usize| {
            let offset = sector * SMALL;
            let outer = outer.get(offset / self.sectors.length).ok_or(CUT)?;
            Ok(self.place(*outer) + offset % self.sectors.length)
        };
        let places = sectors.into_iter().map(place).collect::<Result<_, _>>()?;
        Ok(Stream { bytes, places, piece: SMALL })
    }

    /// Where in the file a sector lies: the header stands before the first, and is as long as one.
    fn place(&self, sector: usize) -> usize {
        (sector + 1) * self.sectors.length
    }
}

/// The stream of the workbook in a file.
pub(super) fn workbook(content: &[u8]) -> Result<Stream, Refusal> {
    Compound::new(content)?.workbook()
}

/// Whether the entry of a directory has this name, of letters of any size.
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

    /// The place in the file of a table's entry for a sector.
    fn entry(sector: usize) -> usize {
        let table = u32::from_le_bytes(BOOK[76..80].try_into().unwrap());
        512 + usize::try_from(table).unwrap() * 512 + 4 * sector
    }

    #[test]
    fn every_byte_of_the_workbook_is_found_in_the_file() {
        let stream = workbook(BOOK).unwrap();
        assert!(stream.bytes.len() > 512);
        for (offset, byte) in stream.bytes.iter().enumerate() {
            assert_eq!(BOOK[stream.place(offset).unwrap()], *byte, "{offset}");
        }
    }

    #[test]
    fn a_directory_whose_sectors_lead_in_a_circle_is_refused() {
        let mut book = BOOK.to_vec();
        let directory = u32::from_le_bytes(book[48..52].try_into().unwrap());
        let at = entry(usize::try_from(directory).unwrap());
        book[at..at + 4].copy_from_slice(&directory.to_le_bytes());
        assert_eq!(workbook(&book).err(), Some(CIRCLE));
    }
}
