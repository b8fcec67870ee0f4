//! Duplicate detection for non-sequential ballot numbers, such as UUIDs, using an eight-byte hash per number.
//!
//! Equal hashes do not prove a duplicate. They only select the numbers that the second pass compares in full.

use std::fs::File;
use std::hash::BuildHasher;
use std::io::{self, Read, Seek, Write};
use std::sync::{LazyLock, Mutex, PoisonError};

use foldhash::quality::RandomState;

use super::error::Error;
use super::scratch_file;
use crate::lock;

/// The number of shards. Hashes are sharded by their low bits so that each shard can be sorted in cache.
pub(super) const SHARD_COUNT: usize = 64;

/// Randomly seeded, so that crafted numbers cannot force collisions. Results do not depend on the seed.
static HASHER: LazyLock<RandomState> = LazyLock::new(RandomState::default);

/// Hashes a ballot number together with its contest.
#[inline]
pub(super) fn hash(contest: usize, number: &[u8]) -> u64 {
    HASHER.hash_one((contest, number))
}

/// Returns the shard index of a hash.
#[expect(clippy::cast_possible_truncation, reason = "only the low bits are used")]
pub(super) fn shard_index(hash: u64) -> usize {
    hash as usize % SHARD_COUNT
}

#[derive(Default)]
struct Shard {
    in_memory: Vec<u64>,
    /// The hashes that did not fit in memory.
    spilled: Option<File>,
}

impl Shard {
    fn into_sorted(self) -> io::Result<Vec<u64>> {
        let Self { mut in_memory, spilled } = self;
        if let Some(mut file) = spilled {
            let mut bytes = Vec::new();
            file.rewind()?;
            file.read_to_end(&mut bytes)?;
            in_memory.extend(bytes.as_chunks().0.iter().copied().map(u64::from_le_bytes));
        }
        in_memory.sort_unstable();
        Ok(in_memory)
    }
}

/// The hashes recorded by all threads.
pub(super) struct Hashes {
    shards: Vec<Mutex<Shard>>,
    /// The maximum number of hashes per shard to keep in memory.
    max_in_memory: usize,
}

impl Hashes {
    /// Creates an empty set that spills to temporary files above `limit` bytes.
    pub(super) fn new(limit: usize) -> Self {
        let shards = (0..SHARD_COUNT).map(|_| Mutex::default()).collect();
        Self { shards, max_in_memory: limit / SHARD_COUNT / size_of::<u64>() }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.shards.iter().map(lock).all(|shard| shard.in_memory.is_empty() && shard.spilled.is_none())
    }

    /// Moves `hashes` into the given shard.
    pub(super) fn add(&self, shard: usize, hashes: &mut Vec<u64>) -> Result<(), Error> {
        let Shard { in_memory, spilled } = &mut *lock(&self.shards[shard]);
        in_memory.append(hashes);
        if in_memory.len() <= self.max_in_memory {
            return Ok(());
        }
        let file = match spilled {
            Some(file) => file,
            None => spilled.insert(scratch_file()?),
        };
        let bytes: Vec<u8> = in_memory.drain(..).flat_map(u64::to_le_bytes).collect();
        file.write_all(&bytes).map_err(Error::Scratch)
    }

    /// Returns the hashes that were added more than once, in ascending order.
    pub(super) fn into_duplicates(self) -> Result<Vec<u64>, Error> {
        let mut duplicates = Vec::new();
        for shard in self.shards {
            let all =
                shard.into_inner().unwrap_or_else(PoisonError::into_inner).into_sorted().map_err(Error::Scratch)?;
            duplicates.extend(all.chunk_by(u64::eq).filter(|same| same.len() > 1).map(|same| same[0]));
        }
        duplicates.sort_unstable();
        Ok(duplicates)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_duplicates_in_memory_and_on_disk() {
        for limit in [0, 8 * 1024, 64 * 1024 * 1024] {
            let hashes = Hashes::new(limit);
            for hash in (0..5000).chain(100..110).chain([105]) {
                hashes.add(shard_index(hash), &mut vec![hash]).unwrap();
            }
            assert_eq!(hashes.into_duplicates().unwrap(), (100..110).collect::<Vec<_>>(), "limit {limit}");
        }
    }
}
