//! Checks whether a station's published figures reveal how someone voted (Constitution, Art. 41(1), 51(1)-(2): the
//! ballot is secret).
//!
//! Station figures are published so that anyone can add them up. If a station has very few ballots, or all of them are
//! for one option, those figures also reveal individual votes.

mod weights;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::count::{Account, ContestCount, Count, Overflow};
use crate::election::{Contest, ContestKind, Election};
use crate::finding::{Code, Finding, Severity};
use crate::outcome::Value;
use crate::text::Id;

pub use self::weights::{WeightedBallots, Weights};

/// The codes of all findings that [`disclosures`] can return.
pub const CODES: [Code; 2] = [Code::FewBallots, Code::OneChoice];

/// The default minimum number of ballots. With only two ballots, each voter can deduce the other's vote.
pub const LEAST_BALLOTS: u64 = 3;

/// The largest allowed minimum number of ballots. A larger one would hide stations that reveal no votes, and leave
/// nothing to compare with a protocol.
pub const HIGHEST_BOUND: u64 = 100;

/// How the rows that would reveal a vote are published.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Merging {
    /// Each station has its own row.
    Off,
    /// Such a row is merged with others of its region.
    WithinRegions,
    /// Like `WithinRegions`, but a region whose total would reveal a vote is first pooled with others.
    AcrossRegions,
}

impl Merging {
    /// Returns the widest merging that `contest` allows. The law decides by regions and publishes their totals.
    pub fn widest_for(contest: &Contest) -> Self {
        if is_custom(contest) { Self::AcrossRegions } else { Self::WithinRegions }
    }
}

/// Returns `true` if `contest` follows a rule of one's own, and not the law.
pub fn is_custom(contest: &Contest) -> bool {
    matches!(contest.kind, ContestKind::Custom(_))
}

/// Stations of one constituency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StationGroup {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The stations, sorted.
    pub stations: Vec<Id>,
}

/// Decides whether the sum of some stations of a constituency reveals a vote.
pub struct RevealTest<'a> {
    contest: &'a Contest,
    constituency: &'a Id,
    options: Vec<&'a Id>,
    min_ballots: u64,
    weighted: &'a WeightedBallots,
    /// Whether the constituency's own total gives every vote away, so that merging hides no weights.
    is_exposed: bool,
}

impl<'a> RevealTest<'a> {
    /// Creates the test for a constituency in which a row needs `min_ballots`.
    pub fn new(contest: &'a Contest, constituency: &'a Id, min_ballots: u64, policy: &'a Policy) -> Self {
        let options = contest.constituency(constituency).into_iter().flat_map(|paper| paper.options.iter());
        let options = options.map(|option| &option.id).collect();
        let is_exposed = policy.weighted.exposed().contains(&(contest.id.clone(), constituency.clone()));
        Self { contest, constituency, options, min_ballots, weighted: &policy.weighted, is_exposed }
    }

    /// Returns `true` if `count`, the sum of `stations`, reveals a vote.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum of the figures overflows `u64`.
    pub fn reveals<'s>(&self, stations: impl IntoIterator<Item = &'s Id>, count: &Count) -> Result<bool, Overflow> {
        let weights = self.weighted.sum((&self.contest.id, self.constituency), stations, self.min_ballots);
        self.reveals_ballots(count, &weights.unwrap_or_default())
    }

    /// Returns `true` if `count` reveals a vote. `weights` are its ballots if they are weighted, and otherwise empty.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum of the figures overflows `u64`.
    pub fn reveals_ballots(&self, count: &Count, weights: &Weights) -> Result<bool, Overflow> {
        let (min_ballots, votes_each) = (self.min_ballots, self.contest.votes_each);
        Ok((1..min_ballots).contains(&weights.ballots())
            || !disclosures(count, &self.options, votes_each, min_ballots)?.is_empty()
            || (min_ballots > 0 && !self.is_exposed && weights.give_votes_away(count, votes_each)))
    }
}

/// What a result must hide to keep the ballot secret. The default hides nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Policy {
    /// For each contest, the fewest ballots that a non-empty row needs to keep votes secret. 0 disables the check.
    pub min_ballots: Vec<u64>,
    /// For each contest, how the rows that would reveal a vote are published.
    pub merging: Vec<Merging>,
    /// The fewest ballots that a transfer path of a ranked count needs. 0 disables the check.
    pub min_path_ballots: u64,
    /// The fewest ballots by which two results may differ in their stations. Unlike `min_ballots`, it also holds if a
    /// contest has only one station left.
    pub min_change_ballots: u64,
    /// Groups of stations that must share a row when rows are merged, as they did in an earlier result.
    pub together: Vec<Vec<Id>>,
    /// The stations that shared a row in an earlier result of the election folder, or must share one now.
    pub kept: Vec<StationGroup>,
    /// The stations that were added or annulled since an earlier result, and whose figures stay as they were there.
    pub held: Vec<StationGroup>,
    /// The ballots behind weighted figures.
    pub weighted: WeightedBallots,
    /// Whether an input shows who cast each ballot.
    pub names_voters: bool,
    /// The inputs with so few ballots that their names may be those of voters.
    pub personal_files: BTreeSet<String>,
    /// Whether `election.toml` contains the digest of an input, so that its own digest is just as sensitive.
    pub definition_has_digests: bool,
}

impl Policy {
    /// Returns the default policy for an election. `configured` is its own minimum number of ballots, if any.
    ///
    /// Rows are merged under a custom rule. They are not merged under the law, which publishes every station, or in a
    /// part, whose stations the commission above needs.
    pub fn new(election: &Election, counts: &[ContestCount], configured: Option<u64>) -> Self {
        let configured = configured.map(|minimum| minimum.min(HIGHEST_BOUND));
        let min_ballots = election.contests.iter().zip(counts).map(|(contest, count)| {
            // A single row is the outcome itself, which cannot be hidden.
            configured.unwrap_or(if is_custom(contest) && count.stations.len() < 2 { 0 } else { LEAST_BALLOTS })
        });
        let merging = election.contests.iter().map(|contest| {
            if is_custom(contest) && election.part.is_none() { Merging::AcrossRegions } else { Merging::Off }
        });
        Self {
            min_ballots: min_ballots.collect(),
            merging: merging.collect(),
            min_path_ballots: configured.unwrap_or(0),
            min_change_ballots: configured.unwrap_or(LEAST_BALLOTS),
            ..Self::default()
        }
    }

    /// Returns `true` if the rows of any contest are merged when they would reveal a vote.
    pub fn merges(&self) -> bool {
        self.merging.iter().any(|merging| *merging != Merging::Off)
    }
}

/// Returns findings if a station's count reveals votes. The findings have no location, contest or station.
///
/// `options` are the options on the ballot paper, and each voter has `votes_each` votes. A `min_ballots` of 0 disables
/// the check.
///
/// # Errors
///
/// Returns an error if a sum of the figures overflows `u64`.
pub fn disclosures(
    count: &Count,
    options: &[&Id],
    votes_each: u64,
    min_ballots: u64,
) -> Result<Vec<Finding>, Overflow> {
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
    if let Some((option, _)) = only
        && unanimous
    {
        let finding = Finding::new(Code::OneChoice, Severity::Warning);
        findings.push(finding.with("option", Value::Option((*option).clone())).with("votes", votes));
    }
    Ok(findings)
}

#[cfg(test)]
mod tests {
    use super::*;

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
        let findings = disclosures(&count, &ids.iter().collect::<Vec<_>>(), votes_each, min_ballots).unwrap();
        findings.into_iter().map(|finding| finding.code).collect()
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
