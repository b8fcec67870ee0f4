//! The rounds of a ranked count. Only the pile that changes hands is touched in a round.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::{End, Inactive, Method, Path, StvMethod, Ties};
use crate::count::Overflow;
use crate::election::Role;
use crate::outcome::QuestionKind;

/// A ranked count, to its end or to a tie that nobody has decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counted {
    /// The rounds.
    pub rounds: Vec<Round>,
    /// The elected, in the order of their election.
    pub elected: Vec<usize>,
    /// The ties in their order. If the last has nobody chosen, the count stops there.
    pub ties: Vec<Tie>,
    /// The ballots, cut down to those for whom they counted, and in order. Counting them gives the same again.
    pub paths: Vec<Path>,
}

/// The votes at the beginning of a round, and what follows from them. Votes are in the smallest unit of the method.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Round {
    /// The votes of all who are not eliminated.
    pub votes: BTreeMap<usize, u64>,
    /// The votes that elect.
    pub quota: u64,
    /// The votes that count for nobody any more, where there are any.
    pub inactive: BTreeMap<Inactive, u64>,
    /// Those elected in this round, the most votes first.
    pub elected: Vec<usize>,
    /// Those eliminated in it, the fewest votes first.
    pub eliminated: Vec<usize>,
    /// Whose votes moved, and how many to whom; `None` is nobody.
    pub transfers: BTreeMap<usize, BTreeMap<Option<usize>, u64>>,
}

/// Equal votes where one candidate has to be picked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tie {
    /// The round, 1 for the first.
    pub round: u64,
    /// What the one is picked for: to win, to be eliminated, or to have the surplus moved first.
    pub kind: QuestionKind,
    /// Those with equal votes in this round, in the order of the ballot paper.
    pub equal: Vec<usize>,
    /// Those of them whom earlier rounds leave, where the rule looks at these. Between several a lot decides.
    pub among: Vec<usize>,
    /// Who was picked.
    pub chosen: Option<usize>,
}

/// Counts rankings, or the paths of an earlier count. `paper` has the role of each place on the ballot paper; `lot` says who was drawn in a
/// tie, and the count stops where it names none of the tied.
pub fn count(
    method: Method,
    ties: Ties,
    paper: &[Role],
    ballots: &[Path],
    lot: impl FnMut(&Tie) -> Option<usize>,
) -> Result<Counted, Overflow> {
    // Votes are never made, so no later sum is larger than this one; a quota is larger by one vote at most.
    let all = ballots.iter().try_fold(1_u64, |all, path| all.checked_add(path.ballots));
    all.and_then(|all| all.checked_mul(method.one())).ok_or(Overflow)?;
    let mut counting = Counting {
        method,
        ties,
        lot,
        ballots,
        write_in: paper.iter().position(|role| *role == Role::WriteIn),
        continuing: paper.iter().map(|role| matches!(role, Role::Contender | Role::WriteIn)).collect(),
        votes: vec![0; paper.len()],
        piles: vec![Vec::new(); paper.len()],
        trails: vec![Trail::default()],
        ended: Vec::new(),
        inactive: BTreeMap::new(),
        now: Round::default(),
        counted: Counted::default(),
    };
    counting.run();
    let paths = counting.paths();
    Ok(Counted { paths, ..counting.counted })
}

/// The ballots of one ranking on their way through the count.
#[derive(Clone, Copy)]
struct Parcel {
    /// Which of the rankings.
    ranking: usize,
    /// How many of its names lie behind.
    passed: usize,
    /// What one ballot is worth.
    value: u64,
    /// For whom it has counted, as a place among the trails.
    trail: usize,
}

/// The candidates for whom some ballots have counted, and the trails that go on from it. Thousands of rankings share each.
#[derive(Default)]
struct Trail {
    through: Vec<usize>,
    next: BTreeMap<usize, usize>,
}

struct Counting<'a, Lot> {
    method: Method,
    ties: Ties,
    lot: Lot,
    ballots: &'a [Path],
    write_in: Option<usize>,
    /// For each place whether it is neither elected nor eliminated.
    continuing: Vec<bool>,
    votes: Vec<u64>,
    piles: Vec<Vec<Parcel>>,
    trails: Vec<Trail>,
    ended: Vec<Parcel>,
    inactive: BTreeMap<Inactive, u64>,
    now: Round,
    counted: Counted,
}

impl<Lot: FnMut(&Tie) -> Option<usize>> Counting<'_, Lot> {
    fn run(&mut self) {
        let one = self.method.one();
        self.deal((0..self.ballots.len()).map(|ranking| Parcel { ranking, passed: 0, value: one, trail: 0 }));
        let valid = self.votes.iter().sum::<u64>() / one;
        loop {
            let quota = match self.method {
                Method::InstantRunoff { .. } => self.votes.iter().sum::<u64>() / 2 + 1,
                Method::Stv { seats, .. } => (valid / seats.saturating_add(1) + 1) * one,
            };
            let standing = self.continuing().into_iter().chain(self.counted.elected.iter().copied());
            let votes = standing.map(|place| (place, self.votes[place])).collect();
            self.now = Round { votes, quota, inactive: self.inactive.clone(), ..Round::default() };
            let goes_on = valid > 0 && self.round() == Some(true);
            self.counted.rounds.push(std::mem::take(&mut self.now));
            if !goes_on {
                return;
            }
        }
    }

    /// Does the one thing that follows from the votes. Says whether another round follows; nothing at an open tie.
    fn round(&mut self) -> Option<bool> {
        let write_in = self.write_in.filter(|place| self.continuing[*place]);
        if let Some(write_in) = write_in.filter(|place| self.votes[*place] > 0) {
            self.eliminate(vec![write_in]);
            return Some(true);
        }
        let continuing = self.continuing();
        let named: Vec<usize> = continuing.iter().copied().filter(|place| Some(*place) != write_in).collect();
        if named.len() <= self.seats_left() {
            self.elect(named);
            return Some(false);
        }
        let quota = self.now.quota;
        if !matches!(self.method, Method::InstantRunoff { until_two: true, .. }) || continuing.len() == 2 {
            self.elect(continuing.iter().copied().filter(|place| self.votes[*place] >= quota).collect());
        }
        if matches!(self.method, Method::InstantRunoff { .. }) && self.seats_left() > 0 && continuing.len() == 2 {
            let winner = self.pick(QuestionKind::Winner, continuing)?;
            self.elect(vec![winner]);
        }
        if self.seats_left() == 0 {
            return Some(false);
        }
        if let Method::Stv { method, .. } = self.method {
            let waiting = self.counted.elected.iter().copied().filter(|place| self.votes[*place] > quota);
            let waiting: Vec<usize> = waiting.collect();
            if method == StvMethod::Portland && !self.now.elected.is_empty() {
                for place in waiting {
                    self.move_surplus(place, method);
                }
                return Some(true);
            }
            if !waiting.is_empty() {
                let largest = self.pick(QuestionKind::Surplus, waiting)?;
                self.move_surplus(largest, method);
                return Some(true);
            }
        }
        let mut last = self.hopeless();
        if last.is_empty() {
            last.push(write_in.or_else(|| self.pick(QuestionKind::Elimination, self.continuing()))?);
        }
        self.eliminate(last);
        Some(true)
    }

    fn continuing(&self) -> Vec<usize> {
        (0..self.continuing.len()).filter(|place| self.continuing[*place]).collect()
    }

    fn seats_left(&self) -> usize {
        usize::try_from(self.method.seats()).unwrap_or(usize::MAX).saturating_sub(self.counted.elected.len())
    }

    fn elect(&mut self, mut places: Vec<usize>) {
        places.sort_by_key(|place| Reverse(self.votes[*place]));
        for place in places {
            self.continuing[place] = false;
            self.now.elected.push(place);
            self.counted.elected.push(place);
        }
    }

    fn eliminate(&mut self, places: Vec<usize>) {
        for &place in &places {
            self.continuing[place] = false;
        }
        for &place in &places {
            self.votes[place] = 0;
            let pile = std::mem::take(&mut self.piles[place]);
            let moved = self.deal(pile.into_iter());
            self.now.transfers.insert(place, moved);
        }
        self.now.eliminated = places;
    }

    /// Moves all ballots of somebody elected at a lower value, and leaves exactly the quota.
    fn move_surplus(&mut self, place: usize, method: StvMethod) {
        let (total, one) = (self.votes[place], self.method.one());
        let surplus = total - self.now.quota;
        let value = |old: u64| match method {
            StvMethod::Scotland => part_of(old, surplus, total),
            StvMethod::Portland => part_of(old, part_of(one, surplus, total), one),
        };
        self.votes[place] = self.now.quota;
        let pile = std::mem::take(&mut self.piles[place]);
        let moved = self.deal(pile.into_iter().map(|parcel| Parcel { value: value(parcel.value), ..parcel }));
        self.lose(Inactive::Rounding, surplus - moved.values().sum::<u64>());
        self.now.transfers.insert(place, moved);
    }

    /// With `batch`, the most from the bottom who together have fewer votes than the next. At least two candidates stay.
    fn hopeless(&self) -> Vec<usize> {
        if !matches!(self.method, Method::InstantRunoff { batch: true, .. }) {
            return Vec::new();
        }
        let mut rising = self.continuing();
        rising.sort_by_key(|place| self.votes[*place]);
        let (mut together, mut most) = (0, 0);
        for next in 1..rising.len().saturating_sub(1) {
            together += self.votes[rising[next - 1]];
            if together < self.votes[rising[next]] {
                most = next;
            }
        }
        rising.truncate(most);
        rising
    }

    /// Who has the fewest votes, to be eliminated, or else the most. Nobody where that is a tie and no lot answers it.
    fn pick(&mut self, kind: QuestionKind, mut equal: Vec<usize>) -> Option<usize> {
        let narrow = |among: &mut Vec<usize>, round: &Round| {
            let votes = among.iter().map(|place| round.votes.get(place));
            let extreme = if kind == QuestionKind::Elimination { votes.min() } else { votes.max() };
            among.retain(|place| Some(round.votes.get(place)) == extreme);
        };
        equal.sort_unstable();
        narrow(&mut equal, &self.now);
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

    /// Gives each parcel to its next continuing candidate, and says who got how much.
    fn deal(&mut self, parcels: impl Iterator<Item = Parcel>) -> BTreeMap<Option<usize>, u64> {
        let mut moved = BTreeMap::new();
        for parcel in parcels {
            let Path { through, end, ballots } = &self.ballots[parcel.ranking];
            let votes = ballots * parcel.value;
            let next = (parcel.passed..through.len()).find(|at| self.continuing.get(through[*at]) == Some(&true));
            if let Some(at) = next {
                let trail = self.trail(parcel.trail, through[at]);
                self.votes[through[at]] += votes;
                self.piles[through[at]].push(Parcel { passed: at + 1, trail, ..parcel });
            } else {
                self.ended.push(parcel);
                if let Some(reason) = inactive(*end) {
                    self.lose(reason, votes);
                }
            }
            if votes > 0 {
                *moved.entry(next.map(|at| through[at])).or_default() += votes;
            }
        }
        moved
    }

    fn lose(&mut self, reason: Inactive, votes: u64) {
        if votes > 0 {
            *self.inactive.entry(reason).or_default() += votes;
        }
    }

    /// The trail that goes on from one to a candidate.
    fn trail(&mut self, from: usize, to: usize) -> usize {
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
            // A path that ends although it says that it is held, or that has a name and says that it is blank, comes out as another one.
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

/// Why a ballot that ends so is inactive. A blank one was never active.
fn inactive(end: End) -> Option<Inactive> {
    match end {
        End::Blank => None,
        End::Exhausted | End::Held => Some(Inactive::Exhausted),
        End::Overvote => Some(Inactive::Overvote),
        End::Repeated => Some(Inactive::Repeated),
        End::Skipped => Some(Inactive::Skipped),
    }
}

/// `value × part / whole`, cut off. The part is no more than the whole.
fn part_of(value: u64, part: u64, whole: u64) -> u64 {
    u64::try_from(u128::from(value) * u128::from(part) / u128::from(whole)).unwrap_or(value)
}
