//! Splits a total into integer parts that add up to it exactly.

/// Splits `total` in proportion to `weights`, by the largest remainder method. Ties go to the earlier part.
///
/// If all weights are zero, they are treated as equal; otherwise a zero weight gets nothing. No part exceeds its exact
/// share rounded up.
pub(super) fn apportion(total: u64, weights: &[u64]) -> Vec<u64> {
    let sum: u128 = weights.iter().copied().map(u128::from).sum();
    if sum == 0 {
        return if weights.is_empty() { Vec::new() } else { apportion(total, &vec![1; weights.len()]) };
    }
    let mut parts = Vec::with_capacity(weights.len());
    let mut remainders = Vec::with_capacity(weights.len());
    for (index, &weight) in weights.iter().enumerate() {
        // The product of two `u64` fits in a `u128`, and a part never exceeds the total.
        let product = u128::from(total) * u128::from(weight);
        parts.push(u64::try_from(product / sum).unwrap_or(total));
        remainders.push((product % sum, index));
    }
    remainders.sort_unstable_by(|(a, index_a), (b, index_b)| b.cmp(a).then(index_a.cmp(index_b)));
    let missing = total - parts.iter().sum::<u64>();
    for ((_, index), _) in remainders.iter().zip(0..missing) {
        parts[*index] += 1;
    }
    parts
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn reproduces_seats_of_2004() {
        // The four lists above the threshold won 7, 1, 1 and 1 of ten seats (Central Election Commission).
        assert_eq!(apportion(10, &[2_883_706, 572_672, 541_239, 336_177]), [7, 1, 1, 1]);
        assert_eq!(apportion(5, &[0, 0, 0]), [2, 2, 1]);
        assert_eq!(apportion(5, &[]), Vec::<u64>::new());
    }

    proptest! {
            #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

            #[test]
            fn parts_add_up_and_are_within_one_of_exact_share(
                total in 0..u64::from(u32::MAX),
                weights in prop::collection::vec(0..u64::from(u32::MAX), 1..40),
            ) {
                let parts = apportion(total, &weights);
                prop_assert_eq!(parts.iter().sum::<u64>(), total);
                let sum: u128 = weights.iter().copied().map(u128::from).sum();
    if let Some(sum) = std::num::NonZero::new(sum).map(std::num::NonZero::get) {
                for (part, weight) in parts.iter().zip(&weights) {
                    let product = u128::from(total) * u128::from(*weight);
                    prop_assert!(u128::from(*part) >= product / sum && u128::from(*part) <= product.div_ceil(sum));
                }
    }
            }
        }
}
