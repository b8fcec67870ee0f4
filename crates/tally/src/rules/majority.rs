//! The majority rule: a candidate who meets the threshold wins, and otherwise the top two go to a second round.

use crate::outcome::Comparison;
use crate::rules::plurality::{Tie, plurality};
use crate::share::Threshold;

/// The result of applying the majority rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Majority {
    /// There are no contenders.
    NoContender,
    /// One contender met the threshold and has more votes than any other.
    Elected {
        /// The winner.
        winner: usize,
        /// The comparison of the winner's share with the threshold.
        comparison: Comparison,
    },
    /// Several contenders met the threshold with equal votes. This is only possible with a threshold of one half or
    /// less.
    Tied {
        /// The tied contenders.
        tie: Tie,
        /// The comparison of each tied contender's share with the threshold.
        comparison: Comparison,
    },
    /// No contender met the threshold.
    Missed {
        /// The contender with the most votes. Among tied contenders, the first in ballot order.
        leader: usize,
        /// The comparison of the leader's share with the threshold.
        comparison: Comparison,
    },
}

/// The contenders in a second round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pair {
    /// The top two, ordered by votes and then by ballot order.
    Found([usize; 2]),
    /// A tie leaves the pair undetermined.
    Tied {
        /// The contender with more votes than the tied ones, if any.
        certain: Option<usize>,
        /// The tied contenders, and the number of places left for them.
        tie: Tie,
    },
    /// There are fewer than two contenders.
    TooFew(Vec<usize>),
}

/// Elects the leader among `contenders` (indices into `votes`) if its share of `base` meets `threshold`.
///
/// ```
/// use saylau_tally::rules::majority::{Majority, Pair, majority, runoff_pair};
/// use saylau_tally::share::Threshold;
///
/// // Exactly one half is not more than one half.
/// let first_round = majority(&[50, 30, 20], &[0, 1, 2], 100, Threshold::MAJORITY);
/// assert!(matches!(first_round, Majority::Missed { leader: 0, .. }));
/// assert_eq!(runoff_pair(&[50, 30, 20], &[0, 1, 2]), Pair::Found([0, 1]));
/// ```
pub fn majority(votes: &[u64], contenders: &[usize], base: u64, threshold: Threshold) -> Majority {
    let first = plurality(votes, contenders, 1);
    let leader = first.elected.first().or_else(|| first.tie.as_ref()?.among.first()).copied();
    let Some((leader, part)) = leader.and_then(|leader| Some((leader, *votes.get(leader)?))) else {
        return Majority::NoContender;
    };
    let comparison = Comparison::make(part, base, threshold);
    match first.tie {
        _ if !comparison.met => Majority::Missed { leader, comparison },
        Some(tie) => Majority::Tied { tie, comparison },
        None => Majority::Elected { winner: leader, comparison },
    }
}

/// Returns the two of `contenders` (indices into `votes`) with the most votes.
pub fn runoff_pair(votes: &[u64], contenders: &[usize]) -> Pair {
    let top_two = plurality(votes, contenders, 2);
    match (top_two.tie, top_two.elected.as_slice()) {
        (Some(tie), certain) => Pair::Tied { certain: certain.first().copied(), tie },
        (None, &[first, second]) => Pair::Found([first, second]),
        (None, fewer) => Pair::TooFew(fewer.to_vec()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::share::Ratio;

    #[test]
    fn one_vote_more_than_half_elects() {
        assert!(matches!(majority(&[51, 49], &[0, 1], 100, Threshold::MAJORITY), Majority::Elected { winner: 0, .. }));
    }

    #[test]
    fn inclusive_half_threshold_allows_tie() {
        let threshold = Threshold::NotLessThan(Ratio::HALF);
        let Majority::Tied { tie, comparison } = majority(&[50, 50], &[0, 1], 100, threshold) else { panic!("tied") };
        assert_eq!(tie, Tie { among: vec![0, 1], votes: 50, choose: 1 });
        assert!(comparison.met);
    }

    #[test]
    fn tie_for_second_leaves_one_place_open() {
        let pair = runoff_pair(&[30, 40, 30], &[0, 1, 2]);
        assert_eq!(pair, Pair::Tied { certain: Some(1), tie: Tie { among: vec![0, 2], votes: 30, choose: 1 } });
    }

    #[test]
    fn three_way_tie_leaves_both_places_open() {
        let pair = runoff_pair(&[30, 30, 30, 1], &[0, 1, 2, 3]);
        assert_eq!(pair, Pair::Tied { certain: None, tie: Tie { among: vec![0, 1, 2], votes: 30, choose: 2 } });
    }

    #[test]
    fn no_winner_without_contenders_or_votes() {
        assert_eq!(majority(&[10], &[], 10, Threshold::MAJORITY), Majority::NoContender);
        assert!(matches!(majority(&[0, 0], &[0, 1], 0, Threshold::MAJORITY), Majority::Missed { .. }));
        assert_eq!(runoff_pair(&[10, 90], &[0]), Pair::TooFew(vec![0]));
    }
}
