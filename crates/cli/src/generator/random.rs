//! A pseudorandom number generator whose output is the same on every platform.
//!
//! SplitMix64 is simple enough for anyone to reimplement in order to check a generated folder. Each use has its own
//! stream, so a station's figures do not depend on how many numbers other stations consumed.

/// The increment of SplitMix64: the golden ratio as a 64-bit fraction.
const GOLDEN_GAMMA: u64 = 0x9E37_79B9_7F4A_7C15;

/// A stream of pseudorandom numbers.
pub(crate) struct Random(u64);

impl Random {
    /// Creates the stream that `path` identifies among the streams of `seed`.
    pub(crate) fn new(seed: u64, path: &[u64]) -> Self {
        Self(path.iter().fold(mix(seed), |state, step| mix(state ^ mix(step.wrapping_add(GOLDEN_GAMMA)))))
    }

    /// Returns the next number.
    pub(crate) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(GOLDEN_GAMMA);
        mix(self.0)
    }

    /// Returns a number in `0..bound`, or 0 if `bound` is 0.
    ///
    /// The modulo bias is less than `bound / 2^64`, which is negligible here.
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        self.next().checked_rem(bound).unwrap_or(0)
    }

    /// Returns a number in `from..=to`.
    pub(crate) fn between(&mut self, from: u64, to: u64) -> u64 {
        from + self.below(to - from + 1)
    }
}

/// Applies the output function of SplitMix64, a bijection on 64 bits.
pub(crate) fn mix(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    z ^ (z >> 31)
}

/// A permutation of `0..length` with random access, so that rows can be generated in parallel without being stored.
///
/// It is a Feistel network over the two halves of an index, with cycle walking for results that are out of range.
pub(crate) struct Shuffle {
    length: u64,
    low_bits: u32,
    low_mask: u64,
    high_mask: u64,
    keys: [u64; 4],
}

impl Shuffle {
    /// Creates a permutation of `0..length` with keys drawn from `random`.
    pub(crate) fn new(length: u64, random: &mut Random) -> Self {
        let bits = length.saturating_sub(1).bit_width().max(2);
        let low_bits = bits / 2;
        let mask = |bits: u32| (1_u64 << bits) - 1;
        Self {
            length,
            low_bits,
            low_mask: mask(low_bits),
            high_mask: mask(bits - low_bits),
            keys: std::array::from_fn(|_| random.next()),
        }
    }

    /// Returns the element at `index`, which must be less than the length.
    pub(crate) fn get(&self, mut index: u64) -> u64 {
        loop {
            let (mut high, mut low) = (index >> self.low_bits, index & self.low_mask);
            for pair in self.keys.as_chunks::<2>().0 {
                high ^= mix(low ^ pair[0]) & self.high_mask;
                low ^= mix(high ^ pair[1]) & self.low_mask;
            }
            index = (high << self.low_bits) | low;
            if index < self.length {
                return index;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_reference_splitmix64() {
        // The first outputs of the C reference implementation for the state 1234567.
        let mut random = Random(1_234_567);
        let numbers: Vec<u64> = (0..3).map(|_| random.next()).collect();
        assert_eq!(numbers, [6_457_827_717_110_365_317, 3_203_168_211_198_807_973, 9_817_491_932_198_370_423]);
    }

    #[test]
    fn shuffle_is_a_permutation() {
        for length in [1, 2, 3, 5, 64, 1000, 4097] {
            let shuffle = Shuffle::new(length, &mut Random::new(7, &[length]));
            let mut indices: Vec<u64> = (0..length).map(|index| shuffle.get(index)).collect();
            let moved = indices.iter().zip(0..).filter(|(found, original)| *found != original).count();
            assert!(length < 64 || moved > indices.len() / 2, "{length}: {moved} places moved");
            indices.sort_unstable();
            assert!(indices.into_iter().eq(0..length), "{length}");
        }
    }
}
