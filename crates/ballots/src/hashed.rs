//! Ballot numbers that do not count up, such as UUIDs: eight bytes of a hash for each, however long it is.
//!
//! A hash that comes twice decides nothing. It only says which numbers a second reading has to compare in full.

use std::fs::File;
use std::io::{self, Read, Seek, Write};
use std::sync::{Mutex, PoisonError};

use super::error::Error;
use super::names::{Key, seed};
use super::plan::Settings;
use super::scratch_file;

/// The hashes are shared out by their last bits, so that each share is sorted within the cache.
pub(super) const SHARES: usize = 64;

/// The hash of a number of a contest.
#[inline]
pub(super) fn hash(contest: usize, number: &[u8]) -> u64 {
    Key::of(number).hash(seed(contest as u64))
}

/// The share of a hash.
#[expect(clippy::cast_possible_truncation, reason = "only the last bits are wanted")]
pub(super) fn share_of(hash: u64) -> usize {
    hash as usize % SHARES
}

#[derive(Default)]
struct Share {
    held: Vec<u64>,
    /// Those for which there was no room.
    spilled: Option<File>,
}

impl Share {
    fn sorted(self) -> io::Result<Vec<u64>> {
        let Self { mut held, spilled } = self;
        if let Some(mut file) = spilled {
            let mut bytes = Vec::new();
            file.rewind()?;
            file.read_to_end(&mut bytes)?;
            held.extend(bytes.as_chunks().0.iter().copied().map(u64::from_le_bytes));
        }
        held.sort_unstable();
        Ok(held)
    }
}

/// The hashes that all threads have met.
pub(super) struct Hashes {
    shares: Vec<Mutex<Share>>,
    /// So many of a share stay in memory.
    most: usize,
    settings: Settings,
}

impl Hashes {
    /// None yet. Beyond `limit` bytes they go to temporary files.
    pub(super) fn new(limit: usize, settings: &Settings) -> Self {
        let shares = (0..SHARES).map(|_| Mutex::default()).collect();
        Self { shares, most: limit / SHARES / size_of::<u64>(), settings: settings.clone() }
    }

    /// Moves hashes into their share.
    pub(super) fn add(&self, share: usize, hashes: &mut Vec<u64>) -> Result<(), Error> {
        let Share { held, spilled } = &mut *self.shares[share].lock().unwrap_or_else(PoisonError::into_inner);
        held.append(hashes);
        if held.len() <= self.most {
            return Ok(());
        }
        let file = match spilled {
            Some(file) => file,
            None => spilled.insert(scratch_file(&self.settings)?),
        };
        let bytes: Vec<u8> = held.drain(..).flat_map(u64::to_le_bytes).collect();
        file.write_all(&bytes).map_err(Error::Scratch)
    }

    /// Those that were added more than once, in their order.
    pub(super) fn repeated(self) -> Result<Vec<u64>, Error> {
        let mut repeated = Vec::new();
        for share in self.shares {
            let all = share.into_inner().unwrap_or_else(PoisonError::into_inner).sorted().map_err(Error::Scratch)?;
            repeated.extend(all.chunk_by(u64::eq).filter(|same| same.len() > 1).map(|same| same[0]));
        }
        repeated.sort_unstable();
        Ok(repeated)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_met_again_are_found_in_memory_and_on_disk_alike() {
        for limit in [0, 8 * 1024, 64 * 1024 * 1024] {
            let hashes = Hashes::new(limit, &Settings::default());
            for hash in (0..5000).chain(100..110).chain([105]) {
                hashes.add(share_of(hash), &mut vec![hash]).unwrap();
            }
            assert_eq!(hashes.repeated().unwrap(), (100..110).collect::<Vec<_>>(), "limit {limit}");
        }
    }
}
