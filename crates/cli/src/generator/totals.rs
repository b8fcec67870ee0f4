//! Completes the figures of a constituency or region so that they are consistent.
//!
//! Votes and reported accounts are kept exactly, and missing accounts get plausible values. Contradictory accounts are
//! adjusted: the ballots in the boxes always equal the sum of their parts.

use saylau_tally::count::{Account, Count, Overflow};

/// Figures that pass every consistency check of a protocol.
#[derive(Debug, PartialEq)]
pub(super) struct Totals {
    /// Votes in the order of the ballot paper.
    pub votes: Vec<u64>,
    /// Invalid ballots without a mark.
    pub blank: u64,
    /// Invalid ballots with too many marks.
    pub overvoted: u64,
    /// Invalid ballots of other kinds.
    pub spoilt: u64,
    /// Valid ballots that are not counted, if the result reports them.
    pub not_counted: Option<u64>,
    /// Ballots issued that are not in the boxes.
    pub taken_away: u64,
    /// Voters on the list who were issued no ballot.
    pub absent: u64,
    /// Whether the number of registered voters was given rather than estimated.
    pub on_list_known: bool,
    /// Electors who were present but took no ballot, if the result reports attendance.
    pub present: Option<u64>,
    /// Ballots left over.
    pub unused: u64,
    /// Ballots lost.
    pub lost: u64,
    /// Ballots used but not entered on receipt.
    pub unaccounted: u64,
    /// Ballots issued outside the premises.
    pub issued_outside: u64,
    /// Ballots in mobile boxes.
    pub in_mobile_boxes: u64,
}

impl Totals {
    /// Completes `count`, multiplied by `scale`. `entitled` is used if the count does not report the registered voters.
    pub(super) fn new(count: &Count, entitled: Option<u64>, scale: u64) -> Result<Self, Overflow> {
        let scaled = |figure: u64| figure.checked_mul(scale).ok_or(Overflow);
        let reported = |account: Account| count.account(account).map(scaled).transpose();
        let votes = count.votes.iter().copied().map(scaled).collect::<Result<Vec<_>, _>>()?;
        let valid = scaled(count.votes_cast()?)?;
        let not_counted = reported(Account::NotCounted)?;
        let counted = add(valid, not_counted.unwrap_or(0))?;
        let invalid = match reported(Account::Invalid)? {
            Some(invalid) => invalid,
            None => reported(Account::InBoxes)?.map_or(0, |in_boxes| in_boxes.saturating_sub(counted)),
        };
        let in_boxes = add(counted, invalid)?;
        let blank = reported(Account::Blank)?.unwrap_or(fraction(invalid, 11, 20)).min(invalid);
        let overvoted = reported(Account::Overvoted)?.unwrap_or(fraction(invalid, 1, 4)).min(invalid - blank);
        let issued = reported(Account::Issued)?.unwrap_or(add(in_boxes, in_boxes / 4000)?).max(in_boxes);
        let known = match reported(Account::OnList)? {
            Some(on_list) => Some(on_list),
            None => entitled.map(scaled).transpose()?,
        };
        let on_list = known.unwrap_or(add(issued, fraction(issued, 7, 9))?).max(issued);
        let issued_outside = reported(Account::IssuedOutside)?.unwrap_or(fraction(in_boxes, 3, 100)).min(in_boxes);
        let in_mobile = reported(Account::InMobileBoxes)?.unwrap_or(issued_outside - issued_outside / 500);
        let (lost, unaccounted) = (reported(Account::Lost)?.unwrap_or(0), reported(Account::Unaccounted)?.unwrap_or(0));
        let unused = match (reported(Account::Received)?, reported(Account::Unused)?) {
            (Some(received), None) => add(received, unaccounted)?.checked_sub(add(issued, lost)?),
            (_, unused) => unused,
        };
        // Keep the reported supply of ballots if it is consistent. Otherwise assume one per cent more ballots than voters.
        let (unused, lost, unaccounted) = match unused {
            Some(unused) if unused >= unaccounted => (unused, lost, unaccounted),
            _ => (add(on_list - issued, on_list / 100)?, 0, 0),
        };
        Ok(Self {
            votes,
            blank,
            overvoted,
            spoilt: invalid - blank - overvoted,
            not_counted,
            taken_away: issued - in_boxes,
            absent: on_list - issued,
            on_list_known: known.is_some(),
            present: reported(Account::Present)?.map(|present| present.clamp(issued, on_list) - issued),
            unused,
            lost,
            unaccounted,
            issued_outside,
            in_mobile_boxes: in_mobile.min(issued_outside),
        })
    }

    /// Returns the number of ballots in the boxes. This cannot overflow, because [`Self::new`] checked the sum.
    pub(super) fn in_boxes(&self) -> u64 {
        self.votes.iter().sum::<u64>() + self.blank + self.overvoted + self.spoilt + self.not_counted.unwrap_or(0)
    }
}

/// Returns `figure * numerator / denominator`, rounded down, without overflow.
fn fraction(figure: u64, numerator: u64, denominator: u64) -> u64 {
    figure / denominator * numerator + figure % denominator * numerator / denominator
}

fn add(a: u64, b: u64) -> Result<u64, Overflow> {
    a.checked_add(b).ok_or(Overflow)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_reported_figures() {
        let accounts = [
            (Account::OnList, 1000),
            (Account::Received, 1010),
            (Account::Issued, 601),
            (Account::InBoxes, 600),
            (Account::Invalid, 40),
        ];
        let totals = Totals::new(&Count::of_station(vec![500, 60], accounts), None, 2).unwrap();
        assert_eq!(totals.votes, [1000, 120]);
        assert_eq!((totals.in_boxes(), totals.taken_away, totals.absent), (1200, 2, 798));
        assert_eq!(totals.blank + totals.overvoted + totals.spoilt, 80);
        assert_eq!((totals.unused, totals.lost, totals.unaccounted), (2020 - 1202, 0, 0));
    }

    #[test]
    fn recomputes_inconsistent_box_total() {
        // In 1999, nine ballots in the boxes were not accounted for.
        let accounts = [(Account::InBoxes, 5_253_864), (Account::Invalid, 361_534)];
        let totals = Totals::new(&Count::of_station(vec![4_892_321], accounts), None, 1).unwrap();
        assert_eq!(totals.in_boxes(), 5_253_855);
    }

    #[test]
    fn overflow_is_an_error() {
        assert_eq!(Totals::new(&Count::of_station(vec![u64::MAX], []), None, 2), Err(Overflow));
    }
}
