//! Consistency checks between the lines of one protocol (Law on Elections, Art. 43).
//!
//! The law names the lines but not the equations between them, which follow from the meaning of the lines. A check runs
//! only if every line that it needs is reported.

use crate::count::{Account, Count, Overflow};
use crate::finding::{Code, Finding, Severity};

/// The codes of all findings that [`contradictions`] can return.
pub const CODES: [Code; 11] = [
    Code::ValidNotVotes,
    Code::MoreVotesThanBallots,
    Code::VotesNotOfBallots,
    Code::BoxesNotAccounted,
    Code::ReceivedNotAccounted,
    Code::MoreIssuedThanReceived,
    Code::MoreInMobileBoxesThanIssuedOutside,
    Code::MoreBlankAndOvervotedThanInvalid,
    Code::MoreInBoxesThanIssued,
    Code::MoreIssuedThanOnList,
    Code::MoreInBoxesThanOnList,
];

/// The subset of [`CODES`] that early releases did not check, and that their results therefore lack.
pub const ADDED: [Code; 2] = [Code::MoreVotesThanBallots, Code::VotesNotOfBallots];

/// Checks the count of one station in a contest in which each voter has `votes_each` votes.
///
/// The findings are in a fixed order and have no location, contest or station.
///
/// # Errors
///
/// Returns an error if a sum of related figures overflows `u64`.
pub fn contradictions(count: &Count, votes_each: u64) -> Result<Vec<Finding>, Overflow> {
    let mut findings = Vec::new();
    if votes_each > 1 {
        findings.extend(check_multiple_votes(count, votes_each)?);
        findings.extend(count.account(Account::Valid).map(|valid| check_boxes(count, valid)).transpose()?.flatten());
    } else {
        findings.extend(check_valid_ballots(count)?);
        findings.extend(check_boxes(count, count.votes_cast()?)?);
    }
    findings.extend(check_votes_within_ballots(count, votes_each)?);
    findings.extend(check_received(count)?);
    findings.extend(check_issued(count)?);
    findings.extend(check_mobile_boxes(count));
    findings.extend(check_invalid_breakdown(count)?);
    for (code, part, limit) in UPPER_BOUNDS {
        findings.extend(check_upper_bound(count, code, part, limit));
    }
    Ok(findings)
}

/// Returns `true` if `votes` accounts for all votes in a protocol: it equals the valid ballots, or together with the
/// invalid ballots equals the ballots in the boxes.
pub fn are_all_votes(votes: u64, account: impl Fn(Account) -> Option<u64>) -> bool {
    let marked = account(Account::Invalid).and_then(|invalid| invalid.checked_add(votes));
    account(Account::Valid) == Some(votes) || (marked.is_some() && marked == account(Account::InBoxes))
}

/// Returns a station's invalid ballots plus its blank and overvoted ones, if the latter cannot already be included in
/// the former.
///
/// This applies if each voter has one vote, and either the blank and overvoted ballots exceed the invalid ones, or the
/// ballots in the boxes are reported without any invalid ones.
pub fn invalid_with_parts(count: &Count, votes_each: u64) -> Option<u64> {
    let parts = [Account::Blank, Account::Overvoted].into_iter().filter_map(|part| count.account(part));
    if votes_each != 1 {
        return None;
    }
    let parts = parts.reduce(u64::saturating_add)?;
    let Some(invalid) = count.account(Account::Invalid) else { return count.account(Account::InBoxes).map(|_| parts) };
    // If the boxes add up without the blank and overvoted ballots, then those figures are the wrong ones.
    let adds_up =
        count.account(Account::InBoxes).is_some() && check_boxes(count, count.votes_cast().ok()?).ok()?.is_none();
    (parts > invalid && !adds_up).then(|| invalid.saturating_add(parts))
}

/// Pairs of accounts in which the first should not exceed the second.
const UPPER_BOUNDS: [(Code, Account, Account); 3] = [
    (Code::MoreInBoxesThanIssued, Account::InBoxes, Account::Issued),
    (Code::MoreIssuedThanOnList, Account::Issued, Account::OnList),
    (Code::MoreInBoxesThanOnList, Account::InBoxes, Account::OnList),
];

fn check_upper_bound(count: &Count, code: Code, part: Account, limit: Account) -> Option<Finding> {
    let (larger, smaller) = (count.account(part)?, count.account(limit)?);
    (larger > smaller)
        .then(|| Finding::new(code, Severity::Warning).with(part.name(), larger).with(limit.name(), smaller))
}

/// Checks that the valid ballots equal the votes. If the protocol has a line for valid ballots that are not counted,
/// the valid ballots may include them.
fn check_valid_ballots(count: &Count) -> Result<Option<Finding>, Overflow> {
    let Some(valid) = count.account(Account::Valid) else { return Ok(None) };
    let votes = count.votes_cast()?;
    let with_not_counted = sum(&[votes, count.account(Account::NotCounted).unwrap_or(0)])?;
    let is_consistent = valid == votes || valid == with_not_counted;
    Ok((!is_consistent)
        .then(|| Finding::new(Code::ValidNotVotes, Severity::Blocking).with("valid", valid).with("votes", votes)))
}

/// Checks that each valid ballot has between one and `votes_each` votes.
fn check_multiple_votes(count: &Count, votes_each: u64) -> Result<Option<Finding>, Overflow> {
    let Some(valid) = count.account(Account::Valid) else { return Ok(None) };
    let votes = count.votes_cast()?;
    let max_votes = u128::from(valid) * u128::from(votes_each);
    Ok((votes < valid || u128::from(votes) > max_votes).then(|| {
        Finding::new(Code::VotesNotOfBallots, Severity::Blocking)
            .with("valid", valid)
            .with("votes", votes)
            .with("votes_each", votes_each)
    }))
}

/// Checks that every ballot in the boxes has votes, is invalid, or is valid but not counted. `votes` is the number of
/// ballots with votes, which equals the number of votes if each voter has one.
fn check_boxes(count: &Count, votes: u64) -> Result<Option<Finding>, Overflow> {
    let (Some(in_boxes), Some(invalid)) = (count.account(Account::InBoxes), count.account(Account::Invalid)) else {
        return Ok(None);
    };
    let not_counted = count.account(Account::NotCounted).unwrap_or(0);
    let accounted = sum(&[votes, invalid, not_counted])?;
    Ok((in_boxes != accounted).then(|| {
        Finding::new(Code::BoxesNotAccounted, Severity::Blocking)
            .with("in_boxes", in_boxes)
            .with("votes", votes)
            .with("invalid", invalid)
            .with("not_counted", not_counted)
            .with("difference", in_boxes.abs_diff(accounted))
    }))
}

/// Checks that there are no more votes than the ballots in the boxes can contain. If invalid ballots are reported,
/// [`check_boxes`] covers this.
fn check_votes_within_ballots(count: &Count, votes_each: u64) -> Result<Option<Finding>, Overflow> {
    let (Some(in_boxes), None) = (count.account(Account::InBoxes), count.account(Account::Invalid)) else {
        return Ok(None);
    };
    let votes = count.votes_cast()?;
    Ok((u128::from(votes) > u128::from(in_boxes) * u128::from(votes_each)).then(|| {
        Finding::new(Code::MoreVotesThanBallots, Severity::Blocking)
            .with("in_boxes", in_boxes)
            .with("votes", votes)
            .with("votes_each", votes_each)
    }))
}

/// Checks that every ballot that the commission received was issued, unused or lost.
fn check_received(count: &Count) -> Result<Option<Finding>, Overflow> {
    let line = |account| count.account(account);
    let (Some(received), Some(issued), Some(unused)) =
        (line(Account::Received), line(Account::Issued), line(Account::Unused))
    else {
        return Ok(None);
    };
    let lost = line(Account::Lost).unwrap_or(0);
    let unaccounted = line(Account::Unaccounted).unwrap_or(0);
    let differs = sum(&[received, unaccounted])? != sum(&[issued, unused, lost])?;
    Ok(differs.then(|| {
        Finding::new(Code::ReceivedNotAccounted, Severity::Warning)
            .with("received", received)
            .with("issued", issued)
            .with("unused", unused)
            .with("lost", lost)
            .with("unaccounted", unaccounted)
    }))
}

/// Checks that no more ballots were issued than received, allowing for ballots not recorded as received.
fn check_issued(count: &Count) -> Result<Option<Finding>, Overflow> {
    let (Some(issued), Some(received)) = (count.account(Account::Issued), count.account(Account::Received)) else {
        return Ok(None);
    };
    let available = sum(&[received, count.account(Account::Unaccounted).unwrap_or(0)])?;
    Ok((issued > available).then(|| {
        Finding::new(Code::MoreIssuedThanReceived, Severity::Warning).with("issued", issued).with("received", received)
    }))
}

/// Checks that the mobile boxes contain no more ballots than were issued outside the polling station.
///
/// An excess invalidates all ballots in a mobile box (Law on Elections, Art. 43(3-1)). Only the commission can identify
/// them, so the finding blocks certification.
fn check_mobile_boxes(count: &Count) -> Option<Finding> {
    let (mobile, outside) = (count.account(Account::InMobileBoxes)?, count.account(Account::IssuedOutside)?);
    (mobile > outside).then(|| {
        Finding::new(Code::MoreInMobileBoxesThanIssuedOutside, Severity::Blocking)
            .with("in_mobile_boxes", mobile)
            .with("issued_outside", outside)
    })
}

/// Checks that the blank and overvoted ballots do not exceed the invalid ones.
fn check_invalid_breakdown(count: &Count) -> Result<Option<Finding>, Overflow> {
    let Some(invalid) = count.account(Account::Invalid) else { return Ok(None) };
    let part = |account| count.account(account).unwrap_or(0);
    let (blank, overvoted) = (part(Account::Blank), part(Account::Overvoted));
    Ok((sum(&[blank, overvoted])? > invalid).then(|| {
        Finding::new(Code::MoreBlankAndOvervotedThanInvalid, Severity::Blocking)
            .with("blank", blank)
            .with("overvoted", overvoted)
            .with("invalid", invalid)
    }))
}

fn sum(numbers: &[u64]) -> Result<u64, Overflow> {
    numbers.iter().try_fold(0_u64, |sum, number| sum.checked_add(*number)).ok_or(Overflow)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn codes(votes: &[u64], accounts: &[(Account, u64)]) -> Vec<String> {
        let count = Count::of_station(votes.to_vec(), accounts.iter().copied());
        let codes: Vec<String> = contradictions(&count, 1).unwrap().into_iter().map(|finding| finding.code).collect();
        assert!(codes.iter().all(|code| CODES.iter().any(|known| code == known)), "{codes:?}");
        codes
    }

    #[test]
    fn consistent_protocol_has_no_findings() {
        let accounts = [
            (Account::OnList, 100),
            (Account::Received, 95),
            (Account::Issued, 60),
            (Account::IssuedOutside, 5),
            (Account::Unused, 36),
            (Account::Lost, 1),
            (Account::Unaccounted, 2),
            (Account::InBoxes, 60),
            (Account::InMobileBoxes, 5),
            (Account::Invalid, 4),
            (Account::Blank, 1),
            (Account::Overvoted, 3),
            (Account::Valid, 56),
        ];
        assert_eq!(codes(&[50, 6], &accounts), [""; 0]);
    }

    #[test]
    fn unreported_lines_are_ignored() {
        assert_eq!(codes(&[50], &[(Account::InBoxes, 50)]), [""; 0]);
        assert_eq!(codes(&[50], &[(Account::Received, 1), (Account::Unused, 7)]), [""; 0]);
        assert_eq!(codes(&[50], &[(Account::Blank, 1)]), [""; 0]);
    }

    #[test]
    fn each_check_runs_independently() {
        use Account::{
            Blank, InBoxes, InMobileBoxes, Invalid, Issued, IssuedOutside, OnList, Overvoted, Received, Unused, Valid,
        };
        assert_eq!(codes(&[5, 6], &[(Valid, 10)]), ["valid-not-votes"]);
        assert_eq!(codes(&[5, 6], &[(InBoxes, 12), (Invalid, 2)]), ["boxes-not-accounted"]);
        assert_eq!(codes(&[5], &[(Received, 12), (Issued, 7), (Unused, 4)]), ["received-not-accounted"]);
        assert_eq!(codes(&[5], &[(InBoxes, 8), (Issued, 7)]), ["more-in-boxes-than-issued"]);
        assert_eq!(codes(&[5], &[(Issued, 8), (OnList, 7)]), ["more-issued-than-on-list"]);
        assert_eq!(codes(&[5], &[(InBoxes, 8), (OnList, 7)]), ["more-in-boxes-than-on-list"]);
        assert_eq!(codes(&[5], &[(Issued, 8), (Received, 7)]), ["more-issued-than-received"]);
        let outside = "more-in-mobile-boxes-than-issued-outside";
        assert_eq!(codes(&[5], &[(InMobileBoxes, 8), (IssuedOutside, 7)]), [outside]);
        let parts = "more-blank-and-overvoted-than-invalid";
        assert_eq!(codes(&[5], &[(Blank, 1), (Overvoted, 2), (Invalid, 2)]), [parts]);
    }

    #[test]
    fn checks_ballots_with_two_votes() {
        use Account::{InBoxes, Invalid, Valid};
        let codes = |votes: &[u64], accounts: &[(Account, u64)]| {
            let count = Count::of_station(votes.to_vec(), accounts.iter().copied());
            contradictions(&count, 2).unwrap().into_iter().map(|finding| finding.code).collect::<Vec<_>>()
        };
        for votes in [[5, 5], [9, 1], [10, 10]] {
            assert_eq!(codes(&votes, &[(Valid, 10), (InBoxes, 12), (Invalid, 2)]), [""; 0]);
        }
        for votes in [[5, 4], [11, 10]] {
            assert_eq!(codes(&votes, &[(Valid, 10), (InBoxes, 12), (Invalid, 2)]), ["votes-not-of-ballots"]);
        }
        assert_eq!(codes(&[9, 9], &[(Valid, 10), (InBoxes, 12), (Invalid, 1)]), ["boxes-not-accounted"]);
        assert_eq!(
            codes(&[9, 9], &[(InBoxes, 12), (Invalid, 1)]),
            [""; 0],
            "the number of valid ballots is not reported"
        );
    }

    #[test]
    fn unaccounted_ballots_may_be_issued() {
        let accounts = |issued| [(Account::Issued, issued), (Account::Received, 50), (Account::Unaccounted, 6)];
        assert_eq!(codes(&[5], &accounts(56)), [""; 0]);
        assert_eq!(codes(&[5], &accounts(57)), ["more-issued-than-received"]);
    }

    #[test]
    fn reports_box_difference() {
        let count =
            Count::of_station(vec![10], [(Account::InBoxes, 9), (Account::Invalid, 2), (Account::NotCounted, 1)]);
        let finding = contradictions(&count, 1).unwrap().remove(0);
        assert_eq!(finding.values["difference"], crate::outcome::Value::Number(4));
        assert_eq!(finding.severity, Severity::Blocking);
    }

    #[test]
    fn valid_may_include_not_counted() {
        assert_eq!(codes(&[10], &[(Account::Valid, 12), (Account::NotCounted, 2)]), [""; 0]);
        assert_eq!(codes(&[10], &[(Account::Valid, 10), (Account::NotCounted, 2)]), [""; 0]);
        assert_eq!(codes(&[10], &[(Account::Valid, 11), (Account::NotCounted, 2)]), ["valid-not-votes"]);
    }

    #[test]
    fn overflow_is_an_error() {
        let count = Count::of_station(vec![u64::MAX, 1], [(Account::Valid, 1)]);
        assert_eq!(contradictions(&count, 1), Err(Overflow));
    }
}
