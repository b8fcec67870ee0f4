//! The plurality rule: the options with the most votes win.

/// A tie between more options than there are places left.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tie {
    /// The tied options, in ballot order.
    pub among: Vec<usize>,
    /// The votes for each tied option.
    pub votes: u64,
    /// The number of places left: at least one, and fewer than the tied options.
    pub choose: usize,
}

/// The result of applying the plurality rule.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plurality {
    /// The outright winners, ordered by votes and then by ballot order.
    pub elected: Vec<usize>,
    /// The tie for the last places, if any.
    pub tie: Option<Tie>,
}

/// Elects the `seats` options of `contenders` (indices into `votes`) with the most votes.
///
/// If there are fewer contenders than seats, all are elected and the remaining seats stay empty.
///
/// ```
/// use saylau_tally::rules::plurality::{Tie, plurality};
///
/// // Two seats: option 1 is certain, options 0 and 2 have equal votes.
/// let result = plurality(&[5, 9, 5], &[0, 1, 2], 2);
/// assert_eq!(result.elected, [1]);
/// assert_eq!(result.tie, Some(Tie { among: vec![0, 2], votes: 5, choose: 1 }));
/// ```
pub fn plurality(votes: &[u64], contenders: &[usize], seats: u64) -> Plurality {
    let mut ranked: Vec<(u64, usize)> =
        contenders.iter().filter_map(|&option| Some((*votes.get(option)?, option))).collect();
    ranked.sort_by_key(|&(votes, option)| (std::cmp::Reverse(votes), option));
    let seats = usize::try_from(seats).unwrap_or(usize::MAX);
    let Some(&(cutoff, _)) = ranked.get(seats) else {
        return Plurality { elected: ranked.into_iter().map(|(_, option)| option).collect(), tie: None };
    };
    let above = ranked.iter().filter(|(votes, _)| *votes > cutoff).count();
    let tie = (above < seats).then(|| Tie {
        among: ranked.iter().filter(|(votes, _)| *votes == cutoff).map(|&(_, option)| option).collect(),
        votes: cutoff,
        choose: seats - above,
    });
    let certain = above.min(seats);
    Plurality { elected: ranked.into_iter().take(certain).map(|(_, option)| option).collect(), tie }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tie_among_winners_is_ignored() {
        let result = plurality(&[7, 7, 3], &[0, 1, 2], 2);
        assert_eq!(result, Plurality { elected: vec![0, 1], tie: None });
    }

    #[test]
    fn non_contenders_never_win() {
        assert_eq!(plurality(&[7, 100, 3], &[0, 2], 1).elected, [0]);
    }

    #[test]
    fn surplus_seats_elect_all_contenders() {
        let result = plurality(&[1, 2], &[0, 1], u64::MAX);
        assert_eq!(result, Plurality { elected: vec![1, 0], tie: None });
    }

    #[test]
    fn zero_seats_elect_nobody() {
        assert_eq!(plurality(&[3, 3], &[0, 1], 0), Plurality::default());
    }

    #[test]
    fn full_tie_has_no_outright_winner() {
        let result = plurality(&[4, 4, 4], &[0, 1, 2], 2);
        assert_eq!(result.elected, [] as [usize; 0]);
        assert_eq!(result.tie, Some(Tie { among: vec![0, 1, 2], votes: 4, choose: 2 }));
    }
}
