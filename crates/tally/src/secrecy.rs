//! Checks whether a station's published figures reveal how someone voted (Constitution, Art. 41(1), 51(1)-(2): the
//! ballot is secret).
//!
//! Station figures are published so that anyone can add them up. If a station has very few ballots, or all of them are
//! for one option, those figures also reveal individual votes.

use crate::count::{Account, Count, Overflow};
use crate::election::ContestKind;
use crate::finding::{Code, Finding, Severity};
use crate::outcome::Value;
use crate::text::Id;

/// The codes of all findings that [`told`] can return.
pub const CODES: [Code; 2] = [Code::FewBallots, Code::OneChoice];

/// The default minimum number of ballots for a contest under the law. With only two ballots, each voter can deduce the
/// other's vote.
pub const LEAST_BALLOTS: u64 = 3;

/// The largest allowed minimum number of ballots. A larger one would hide stations that reveal no votes, and leave
/// nothing to compare with a protocol.
pub const HIGHEST_BOUND: u64 = 100;

/// Returns the minimum number of ballots for a contest, capped at [`HIGHEST_BOUND`]. `configured` is the election's
/// setting, if any.
///
/// Zero disables the check. This is the default for a custom rule, which may belong to a country without a secret
/// ballot.
pub fn bound(kind: &ContestKind, configured: Option<u64>) -> u64 {
    configured.unwrap_or(if matches!(kind, ContestKind::Custom(_)) { 0 } else { LEAST_BALLOTS }).min(HIGHEST_BOUND)
}

/// Returns findings if a station's count reveals votes. The findings have no location, contest or station.
///
/// `options` are the options on the ballot paper, and each voter has `votes_each` votes. A `min_ballots` of 0 disables
/// the check.
///
/// # Errors
///
/// Returns an error if a sum of the figures overflows `u64`.
pub fn told(count: &Count, options: &[&Id], votes_each: u64, min_ballots: u64) -> Result<Vec<Finding>, Overflow> {
    let mut findings = Vec::new();
    if min_ballots == 0 {
        return Ok(findings);
    }
    let votes = count.votes_cast()?;
    let reported = |account| count.accounts.get(&account).map_or(0, |figure| figure.sum);
    // If the number of ballots is not reported, assume the fewest that could contain the votes.
    let valid = if votes_each > 1 { count.account(Account::Valid) } else { None };
    let valid = valid.unwrap_or_else(|| votes.div_ceil(votes_each.max(1)));
    let marked = valid.checked_add(reported(Account::Invalid)).ok_or(Overflow)?;
    let ballots = count.account(Account::InBoxes).map_or(marked, |in_boxes| in_boxes.min(marked));
    if ballots > 0 && ballots < min_ballots {
        let finding = Finding::new(Code::FewBallots, Severity::Warning);
        findings.push(finding.with("ballots", ballots).with("bound", min_ballots));
    }
    let unanimous = options.len() > 1 && reported(Account::Invalid) == 0 && reported(Account::NotCounted) == 0;
    let only = options.iter().zip(&count.votes).find(|(_, option_votes)| **option_votes == votes && votes > 0);
    if let Some((option, _)) = only.filter(|_| unanimous) {
        let finding = Finding::new(Code::OneChoice, Severity::Warning);
        findings.push(finding.with("option", Value::Option((*option).clone())).with("votes", votes));
    }
    Ok(findings)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::Rule;

    fn codes(votes: &[u64], accounts: &[(Account, u64)], min_ballots: u64) -> Vec<String> {
        finding_codes_with_votes_each(votes, accounts, 1, min_ballots)
    }

    fn finding_codes_with_votes_each(
        votes: &[u64],
        accounts: &[(Account, u64)],
        votes_each: u64,
        min_ballots: u64,
    ) -> Vec<String> {
        let ids: Vec<Id> = (0..votes.len()).map(|number| Id::new(number.to_string()).unwrap()).collect();
        let count = Count::of_station(votes.to_vec(), accounts.iter().copied());
        let findings = told(&count, &ids.iter().collect::<Vec<_>>(), votes_each, min_ballots).unwrap();
        findings.into_iter().map(|finding| finding.code).collect()
    }

    #[test]
    fn default_bound_depends_on_contest_kind() {
        let custom = ContestKind::Custom(Rule::Plurality { seats: 1 });
        assert_eq!((bound(&ContestKind::President, None), bound(&custom, None)), (3, 0));
        assert_eq!((bound(&ContestKind::President, Some(10)), bound(&custom, Some(10))), (10, 10));
    }

    #[test]
    fn warns_below_minimum_ballots() {
        assert_eq!(codes(&[5, 4], &[], 10), ["few-ballots"]);
        assert_eq!(codes(&[5, 5], &[], 10), [""; 0]);
        assert_eq!(codes(&[5, 4], &[(Account::Invalid, 1)], 10), [""; 0]);
        assert_eq!(codes(&[0, 0], &[(Account::Invalid, 9)], 10), ["few-ballots"]);
        assert_eq!(codes(&[0, 0], &[(Account::Invalid, 0)], 10), [""; 0], "an empty station reveals nothing");
        // A ballot with two votes counts once.
        assert_eq!(codes(&[6, 6], &[(Account::InBoxes, 6)], 10), ["few-ballots"]);
    }

    #[test]
    fn counts_ballots_rather_than_votes() {
        assert_eq!(finding_codes_with_votes_each(&[1, 1, 1], &[(Account::Valid, 1)], 3, 3), ["few-ballots"]);
        assert_eq!(finding_codes_with_votes_each(&[1, 1, 1], &[(Account::Valid, 3)], 3, 3), [""; 0]);
        // Four votes need at least two ballots, and seven votes need at least three.
        assert_eq!(finding_codes_with_votes_each(&[2, 1, 1], &[], 3, 3), ["few-ballots"]);
        assert_eq!(finding_codes_with_votes_each(&[3, 3, 1], &[], 3, 3), [""; 0]);
    }

    #[test]
    fn warns_about_unanimous_station() {
        assert_eq!(codes(&[500, 0], &[], 10), ["one-choice"]);
        assert_eq!(codes(&[500, 0], &[(Account::Invalid, 1)], 10), [""; 0]);
        assert_eq!(codes(&[500, 1], &[], 10), [""; 0]);
        assert_eq!(codes(&[500], &[], 10), [""; 0], "a paper with one option offers no choice");
        assert_eq!(codes(&[3, 0], &[], 10), ["few-ballots", "one-choice"]);
        assert_eq!(codes(&[3, 0], &[], 0), [""; 0], "a minimum of zero disables the check");
    }
}
