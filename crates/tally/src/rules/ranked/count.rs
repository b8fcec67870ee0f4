//! The rounds of a ranked count. Each round visits only the ballots that are transferred.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::{End, Inactive, Method, Path, StvMethod, Ties};
use crate::count::Overflow;
use crate::election::Role;
use crate::outcome::QuestionKind;

/// A ranked count that has finished or has stopped at an unresolved tie.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counted {
    /// The rounds.
    pub rounds: Vec<Round>,
    /// The elected candidates, in order of election.
    pub elected: Vec<usize>,
    /// The ties, in order. If the last tie has no chosen candidate, the count stopped there.
    pub ties: Vec<Tie>,
    /// The ballots, sorted and reduced to the candidates they counted for. Counting these paths reproduces the result.
    pub paths: Vec<Path>,
}

/// The votes at the start of a round, and the round's result. Votes are in the smallest unit of the method.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Round {
    /// The votes of each candidate who is not eliminated.
    pub votes: BTreeMap<usize, u64>,
    /// The number of votes needed to be elected.
    pub quota: u64,
    /// The votes that no longer count for any candidate, by reason.
    pub inactive: BTreeMap<Inactive, u64>,
    /// The candidates elected in this round, most votes first.
    pub elected: Vec<usize>,
    /// The candidates eliminated in this round, fewest votes first.
    pub eliminated: Vec<usize>,
    /// The votes transferred, by source and then by recipient. A recipient of `None` means that the votes became
    /// inactive.
    pub transfers: BTreeMap<usize, BTreeMap<Option<usize>, u64>>,
}

/// A tie from which one candidate must be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tie {
    /// The 1-based round number.
    pub round: u64,
    /// Whether the chosen candidate wins, is eliminated, or has their surplus transferred first.
    pub kind: QuestionKind,
    /// The candidates who are tied in this round, in ballot order.
    pub equal: Vec<usize>,
    /// The candidates who are still tied after comparing earlier rounds, if the rule does so. If there are several, a
    /// lot decides.
    pub among: Vec<usize>,
    /// The chosen candidate, or `None` if the tie is unresolved.
    pub chosen: Option<usize>,
}

/// Counts rankings, or the paths of an earlier count.
///
/// `roles` contains the role of each option on the ballot paper. `lot` returns the candidate drawn in a tie. The count
/// stops if `lot` does not return one of the tied candidates.
///
/// # Errors
///
/// Returns an error if the total number of ballots, in the smallest unit of the method, overflows `u64`.
pub fn count(
    method: Method,
    ties: Ties,
    roles: &[Role],
    ballots: &[Path],
    lot: impl FnMut(&Tie) -> Option<usize>,
) -> Result<Counted, Overflow> {
    // Transfers never create votes, so no later sum exceeds this total. A quota exceeds it by at most one vote.
    let total = ballots.iter().try_fold(1_u64, |total, path| total.checked_add(path.ballots));
    total.and_then(|total| total.checked_mul(method.one())).ok_or(Overflow)?;
    let mut counter = Counter {
        method,
        ties,
        lot,
        ballots,
        write_in: roles.iter().position(|role| *role == Role::WriteIn),
        continuing: roles.iter().map(|role| matches!(role, Role::Contender | Role::WriteIn | Role::No)).collect(),
        votes: vec![0; roles.len()],
        piles: vec![Vec::new(); roles.len()],
        trails: vec![Trail::default()],
        ended: Vec::new(),
        inactive: BTreeMap::new(),
        current: Round::default(),
        counted: Counted::default(),
    };
    counter.run();
    let paths = counter.paths();
    Ok(Counted { paths, ..counter.counted })
}

/// A group of ballots with the same ranking, which are transferred together.
#[derive(Clone, Copy)]
struct Parcel {
    /// The index of the ranking.
    ranking: usize,
    /// The number of preferences already used or skipped.
    next_rank: usize,
    /// The current value of each ballot.
    value: u64,
    /// The index of the trail of candidates that the ballots have counted for.
    trail: usize,
}

/// A trie node for a sequence of candidates that ballots have counted for. Thousands of rankings can share a node.
#[derive(Default)]
struct Trail {
    through: Vec<usize>,
    next: BTreeMap<usize, usize>,
}

struct Counter<'a, Lot> {
    method: Method,
    ties: Ties,
    lot: Lot,
    ballots: &'a [Path],
    write_in: Option<usize>,
    /// Whether each candidate is neither elected nor eliminated.
    continuing: Vec<bool>,
    votes: Vec<u64>,
    piles: Vec<Vec<Parcel>>,
    trails: Vec<Trail>,
    ended: Vec<Parcel>,
    inactive: BTreeMap<Inactive, u64>,
    current: Round,
    counted: Counted,
}

impl<Lot: FnMut(&Tie) -> Option<usize>> Counter<'_, Lot> {
    fn run(&mut self) {
        let unit = self.method.one();
        self.transfer((0..self.ballots.len()).map(|ranking| Parcel { ranking, next_rank: 0, value: unit, trail: 0 }));
        let valid = self.votes.iter().sum::<u64>() / unit;
        loop {
            let quota = match self.method {
                Method::InstantRunoff { .. } => self.votes.iter().sum::<u64>() / 2 + 1,
                Method::Stv { seats, .. } => (valid / seats.saturating_add(1) + 1) * unit,
            };
            let standing = self.continuing().into_iter().chain(self.counted.elected.iter().copied());
            let votes = standing.map(|candidate| (candidate, self.votes[candidate])).collect();
            self.current = Round { votes, quota, inactive: self.inactive.clone(), ..Round::default() };
            let has_next_round = valid > 0 && self.run_round() == Some(true);
            self.counted.rounds.push(std::mem::take(&mut self.current));
            if !has_next_round {
                return;
            }
        }
    }

    /// Runs one round. Returns whether another round follows, or `None` at an unresolved tie.
    fn run_round(&mut self) -> Option<bool> {
        let write_in = self.write_in.filter(|candidate| self.continuing[*candidate]);
        if let Some(write_in) = write_in.filter(|candidate| self.votes[*candidate] > 0) {
            self.eliminate(vec![write_in]);
            return Some(true);
        }
        let continuing = self.continuing();
        let named: Vec<usize> = continuing.iter().copied().filter(|candidate| Some(*candidate) != write_in).collect();
        if named.len() <= self.seats_left() {
            self.elect(named);
            return Some(false);
        }
        let quota = self.current.quota;
        if !matches!(self.method, Method::InstantRunoff { until_two: true, .. }) || continuing.len() == 2 {
            self.elect(continuing.iter().copied().filter(|candidate| self.votes[*candidate] >= quota).collect());
        }
        if matches!(self.method, Method::InstantRunoff { .. }) && self.seats_left() > 0 && continuing.len() == 2 {
            let winner = self.pick(QuestionKind::Winner, continuing)?;
            self.elect(vec![winner]);
        }
        if self.seats_left() == 0 {
            return Some(false);
        }
        if let Method::Stv { method, .. } = self.method {
            let with_surplus = self.counted.elected.iter().copied().filter(|candidate| self.votes[*candidate] > quota);
            let with_surplus: Vec<usize> = with_surplus.collect();
            if method == StvMethod::Portland && !self.current.elected.is_empty() {
                for candidate in with_surplus {
                    self.transfer_surplus(candidate, method);
                }
                return Some(true);
            }
            if !with_surplus.is_empty() {
                let largest = self.pick(QuestionKind::Surplus, with_surplus)?;
                self.transfer_surplus(largest, method);
                return Some(true);
            }
        }
        let mut last = self.batch_to_eliminate();
        if last.is_empty() {
            last.push(write_in.or_else(|| self.pick(QuestionKind::Elimination, self.continuing()))?);
        }
        self.eliminate(last);
        Some(true)
    }

    fn continuing(&self) -> Vec<usize> {
        (0..self.continuing.len()).filter(|candidate| self.continuing[*candidate]).collect()
    }

    fn seats_left(&self) -> usize {
        usize::try_from(self.method.seats()).unwrap_or(usize::MAX).saturating_sub(self.counted.elected.len())
    }

    fn elect(&mut self, mut candidates: Vec<usize>) {
        candidates.sort_by_key(|candidate| Reverse(self.votes[*candidate]));
        for candidate in candidates {
            self.continuing[candidate] = false;
            self.current.elected.push(candidate);
            self.counted.elected.push(candidate);
        }
    }

    fn eliminate(&mut self, candidates: Vec<usize>) {
        for &candidate in &candidates {
            self.continuing[candidate] = false;
        }
        for &candidate in &candidates {
            self.votes[candidate] = 0;
            let pile = std::mem::take(&mut self.piles[candidate]);
            let moved = self.transfer(pile.into_iter());
            self.current.transfers.insert(candidate, moved);
        }
        self.current.eliminated = candidates;
    }

    /// Transfers all ballots of an elected candidate at a reduced value, leaving the candidate with exactly the quota.
    fn transfer_surplus(&mut self, candidate: usize, method: StvMethod) {
        let (total, unit) = (self.votes[candidate], self.method.one());
        let surplus = total - self.current.quota;
        let value = |old: u64| match method {
            StvMethod::Scotland => mul_div(old, surplus, total),
            StvMethod::Portland => mul_div(old, mul_div(unit, surplus, total), unit),
        };
        self.votes[candidate] = self.current.quota;
        let pile = std::mem::take(&mut self.piles[candidate]);
        let moved = self.transfer(pile.into_iter().map(|parcel| Parcel { value: value(parcel.value), ..parcel }));
        self.add_inactive(Inactive::Rounding, surplus - moved.values().sum::<u64>());
        self.current.transfers.insert(candidate, moved);
    }

    /// If `batch` is set, returns the largest group of last-placed candidates who together have fewer votes than the
    /// next candidate. At least two candidates always remain.
    fn batch_to_eliminate(&self) -> Vec<usize> {
        if !matches!(self.method, Method::InstantRunoff { batch: true, .. }) {
            return Vec::new();
        }
        let mut ascending = self.continuing();
        ascending.sort_by_key(|candidate| self.votes[*candidate]);
        let (mut combined, mut batch_size) = (0, 0);
        for next in 1..ascending.len().saturating_sub(1) {
            combined += self.votes[ascending[next - 1]];
            if combined < self.votes[ascending[next]] {
                batch_size = next;
            }
        }
        ascending.truncate(batch_size);
        ascending
    }

    /// Returns the candidate with the fewest votes for an elimination, or with the most votes otherwise. Returns `None`
    /// if there is a tie that no lot resolves.
    fn pick(&mut self, kind: QuestionKind, mut equal: Vec<usize>) -> Option<usize> {
        let narrow = |among: &mut Vec<usize>, round: &Round| {
            let votes = among.iter().map(|candidate| round.votes.get(candidate));
            let extreme = if kind == QuestionKind::Elimination { votes.min() } else { votes.max() };
            among.retain(|candidate| Some(round.votes.get(candidate)) == extreme);
        };
        equal.sort_unstable();
        narrow(&mut equal, &self.current);
        if let [only] = equal[..] {
            return Some(only);
        }
        let mut among = equal.clone();
        if self.ties == Ties::EarlierRounds {
            self.counted.rounds.iter().rev().for_each(|round| narrow(&mut among, round));
        }
        let mut tie = Tie { round: self.counted.rounds.len() as u64 + 1, kind, equal, among, chosen: None };
        let chosen = match tie.among[..] {
            [only] => Some(only),
            _ => (self.lot)(&tie).filter(|drawn| tie.among.contains(drawn)),
        };
        tie.chosen = chosen;
        self.counted.ties.push(tie);
        chosen
    }

    /// Transfers each parcel to its next continuing candidate, and returns the votes that each recipient gained.
    fn transfer(&mut self, parcels: impl Iterator<Item = Parcel>) -> BTreeMap<Option<usize>, u64> {
        let mut moved = BTreeMap::new();
        for parcel in parcels {
            let Path { through, end, ballots } = &self.ballots[parcel.ranking];
            let votes = ballots * parcel.value;
            let next =
                (parcel.next_rank..through.len()).find(|rank| self.continuing.get(through[*rank]) == Some(&true));
            if let Some(rank) = next {
                let trail = self.extend_trail(parcel.trail, through[rank]);
                self.votes[through[rank]] += votes;
                self.piles[through[rank]].push(Parcel { next_rank: rank + 1, trail, ..parcel });
            } else {
                self.ended.push(parcel);
                if let Some(reason) = inactive_reason(*end) {
                    self.add_inactive(reason, votes);
                }
            }
            if votes > 0 {
                *moved.entry(next.map(|rank| through[rank])).or_default() += votes;
            }
        }
        moved
    }

    fn add_inactive(&mut self, reason: Inactive, votes: u64) {
        if votes > 0 {
            *self.inactive.entry(reason).or_default() += votes;
        }
    }

    /// Returns the trail that extends `from` with the candidate `to`, creating it if necessary.
    fn extend_trail(&mut self, from: usize, to: usize) -> usize {
        let new = self.trails.len();
        let trail = *self.trails[from].next.entry(to).or_insert(new);
        if trail == new {
            let through = [&self.trails[from].through[..], &[to]].concat();
            self.trails.push(Trail { through, next: BTreeMap::new() });
        }
        trail
    }

    fn paths(&self) -> Vec<Path> {
        let ended = self.ended.iter().map(|parcel| {
            // Normalise the ending: a path that ran out cannot be held, and a path with a candidate cannot be blank.
            let end = match self.ballots[parcel.ranking].end {
                End::Blank if parcel.trail == 0 => End::Blank,
                End::Blank | End::Held => End::Exhausted,
                end => end,
            };
            (parcel, end)
        });
        let mut ballots: BTreeMap<(usize, End), u64> = BTreeMap::new();
        for (parcel, end) in ended.chain(self.piles.iter().flatten().map(|parcel| (parcel, End::Held))) {
            *ballots.entry((parcel.trail, end)).or_default() += self.ballots[parcel.ranking].ballots;
        }
        let path = |((trail, end), ballots): ((usize, End), u64)| Path {
            through: self.trails[trail].through.clone(),
            end,
            ballots,
        };
        let mut paths: Vec<Path> = ballots.into_iter().filter(|(_, ballots)| *ballots > 0).map(path).collect();
        paths.sort_unstable();
        paths
    }
}

/// Returns the reason why a ballot with this ending is inactive, or `None` for a blank ballot, which was never active.
fn inactive_reason(end: End) -> Option<Inactive> {
    match end {
        End::Blank => None,
        End::Exhausted | End::Held => Some(Inactive::Exhausted),
        End::Overvote => Some(Inactive::Overvote),
        End::Repeated => Some(Inactive::Repeated),
        End::Skipped => Some(Inactive::Skipped),
    }
}

/// Returns `value × part / whole`, rounded down. `part` must not exceed `whole`.
fn mul_div(value: u64, part: u64, whole: u64) -> u64 {
    u64::try_from(u128::from(value) * u128::from(part) / u128::from(whole)).unwrap_or(value)
}
