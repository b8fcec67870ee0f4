//! Tests for ranked counts: general properties and worked examples.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_tally::election::Role;
use saylau_tally::outcome::QuestionKind;
use saylau_tally::rules::ranked::{
    AtRank, Counted, End, Method, Path, Reading, SkippedRanks, Slip, StvMethod, Ties, count,
};

const RUNOFF: Method = Method::InstantRunoff { batch: false, until_two: false };

#[derive(Clone, Debug)]
struct Poll {
    method: Method,
    ties: Ties,
    roles: Vec<Role>,
    ballots: Vec<Path>,
}

impl Poll {
    fn new(method: Method, candidates: usize, ballots: &[(u64, &[usize])]) -> Self {
        let path = |(ballots, through): &(u64, &[usize])| Path {
            through: through.to_vec(),
            end: End::Exhausted,
            ballots: *ballots,
        };
        Self {
            method,
            ties: Ties::Lot,
            roles: vec![Role::Contender; candidates],
            ballots: ballots.iter().map(path).collect(),
        }
    }

    /// Counts `ballots`, resolving every tie in favour of the last tied candidate.
    fn count(&self, ballots: &[Path]) -> Counted {
        count(self.method, self.ties, &self.roles, ballots, |tie| tie.among.last().copied()).unwrap()
    }
}

fn poll() -> impl Strategy<Value = Poll> {
    let runoff = any::<(bool, bool)>().prop_map(|(batch, until_two)| Method::InstantRunoff { batch, until_two });
    let stv = (prop::sample::select(vec![StvMethod::Scotland, StvMethod::Portland]), 1_u64..5)
        .prop_map(|(method, seats)| Method::Stv { method, seats });
    let through = prop::sample::subsequence((0..6).collect::<Vec<usize>>(), 0..6).prop_shuffle();
    let end = prop::sample::select(vec![End::Exhausted, End::Overvote, End::Repeated, End::Skipped]);
    let path = (through, end, prop_oneof![1_u64..4, 1_u64..1_000_000_000]).prop_map(|(through, end, ballots)| Path {
        through,
        end,
        ballots,
    });
    let last = prop::sample::select(vec![Role::Contender, Role::WriteIn]);
    let ties = prop::sample::select(vec![Ties::Lot, Ties::EarlierRounds]);
    (prop_oneof![runoff, stv], ties, last, prop::collection::vec(path, 0..24)).prop_map(
        |(method, ties, last, ballots)| Poll {
            method,
            ties,
            roles: [vec![Role::Contender; 5], vec![last]].concat(),
            ballots,
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(2007), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn votes_are_conserved_in_every_round(poll in poll()) {
        let all = poll.ballots.iter().map(|path| path.ballots).sum::<u64>() * poll.method.one();
        let rounds = poll.count(&poll.ballots).rounds;
        for round in &rounds {
            prop_assert_eq!(round.votes.values().chain(round.inactive.values()).sum::<u64>(), all);
        }
        for (round, next) in rounds.iter().zip(&rounds[1..]) {
            for (place, votes) in next.votes.iter().filter(|(place, _)| !round.transfers.contains_key(place)) {
                let got: u64 = round.transfers.values().filter_map(|moved| moved.get(&Some(*place))).sum();
                prop_assert_eq!(*votes, round.votes[place] + got);
            }
        }
    }

    #[test]
    fn count_ignores_ballot_order_and_grouping(
        (poll, shuffled) in poll().prop_flat_map(|poll| (Just(poll.clone()), Just(poll.ballots).prop_shuffle()))
    ) {
        let halves = |path: &Path| [path.ballots / 2, path.ballots.div_ceil(2)].map(|ballots| Path { ballots, ..path.clone() });
        let split: Vec<Path> = shuffled.iter().flat_map(halves).collect();
        prop_assert_eq!(poll.count(&split), poll.count(&poll.ballots));
    }

    #[test]
    fn paths_reproduce_count(poll in poll()) {
        let counted = poll.count(&poll.ballots);
        prop_assert_eq!(&poll.count(&counted.paths), &counted);
        let without_lots = |ballots| count(poll.method, poll.ties, &poll.roles, ballots, |_| None).unwrap();
        let open = without_lots(&poll.ballots);
        prop_assert_eq!(&without_lots(&open.paths), &open);
    }

    #[test]
    fn named_candidates_fill_every_seat(poll in poll()) {
        let elected = poll.count(&poll.ballots).elected;
        let seats = if poll.ballots.iter().all(|path| path.through.is_empty()) { 0 } else { poll.method.seats() };
        prop_assert_eq!(elected.len() as u64, seats);
        prop_assert!(elected.iter().all(|place| poll.roles[*place] == Role::Contender));
    }
}

#[test]
fn marking_errors_follow_rule() {
    let standard = Reading::default();
    let lenient = Reading { overvote: Slip::Ignored, skipped_ranks: SkippedRanks::Any, ..standard };
    let strict = Reading { repeated: Slip::Ends, skipped_ranks: SkippedRanks::AtMost(0), ..lenient };
    // Each word is one rank. `-` is an empty rank, `*` is an overvote without names, and candidate 9 has withdrawn.
    for (reading, marks, through, end) in [
        (standard, "- - -", &[][..], End::Blank),
        (standard, "- 1 - 2", &[1, 2], End::Exhausted),
        (standard, "1 - - 2", &[1], End::Skipped),
        (standard, "- - 1", &[], End::Skipped),
        (standard, "1 23 4", &[1], End::Overvote),
        (standard, "1 1 1 2", &[1, 2], End::Exhausted),
        (standard, "9 9 11", &[1], End::Exhausted),
        (lenient, "1 * - - 23 4", &[1, 4], End::Exhausted),
        (strict, "1 * * 2", &[1, 2], End::Exhausted),
        (strict, "12 3 2 4", &[3], End::Repeated),
        (strict, "- 1", &[], End::Skipped),
    ] {
        let ranks = (1..).zip(marks.split(' ')).flat_map(|(rank, word)| {
            word.chars()
                .filter(|mark| *mark != '-')
                .map(move |mark| AtRank { rank, option: mark.to_string().parse().ok() })
        });
        let ranking = reading.ranking(&mut ranks.collect::<Vec<_>>(), |place| place == 9);
        assert_eq!((&ranking.through[..], ranking.end), (through, end), "{marks}");
    }
}

#[test]
fn surplus_uses_method_precision() {
    // The quota is 11. The first candidate's 17 ballots are transferred at 6 / 17, which is 0.352941…
    let ballots: [(u64, &[usize]); 3] = [(17, &[0, 1]), (6, &[1]), (7, &[2])];
    for (method, second) in [(StvMethod::Scotland, "11.99998"), (StvMethod::Portland, "11.9993")] {
        let poll = Poll::new(Method::Stv { method, seats: 2 }, 3, &ballots);
        let counted = poll.count(&poll.ballots);
        assert_eq!(poll.method.votes(counted.rounds[1].votes[&1]).to_string(), second);
        assert_eq!(counted.elected, [0, 1]);
    }
}

#[test]
fn batch_elimination_needs_strictly_fewer_votes() {
    let first_eliminated = |third: u64| {
        let batch = Method::InstantRunoff { batch: true, until_two: false };
        let poll = Poll::new(batch, 5, &[(7, &[0]), (7, &[1]), (third, &[2]), (3, &[3]), (1, &[4])]);
        poll.count(&poll.ballots).rounds.remove(0).eliminated
    };
    assert_eq!((first_eliminated(5), first_eliminated(4)), (vec![4, 3], vec![4]));
}

#[test]
fn unresolved_tie_stops_count() {
    let poll = Poll::new(RUNOFF, 3, &[(4, &[0]), (3, &[1]), (1, &[2, 1])]);
    let counted = |ties, drawn| count(RUNOFF, ties, &poll.roles, &poll.ballots, |_| drawn).unwrap();
    let open = counted(Ties::Lot, None);
    let tie = &open.ties[0];
    assert_eq!((tie.round, tie.kind, &tie.among[..], tie.chosen), (2, QuestionKind::Winner, &[0, 1][..], None));
    assert_eq!(open.elected, [] as [usize; 0]);
    assert_eq!(counted(Ties::Lot, Some(2)), open, "a lot for a candidate outside the tie is ignored");
    assert_eq!(counted(Ties::Lot, Some(1)).elected, [1]);
    assert_eq!(counted(Ties::EarlierRounds, Some(1)).elected, [0]);
}

#[test]
fn too_many_ballots_overflow() {
    let poll = Poll::new(Method::Stv { method: StvMethod::Scotland, seats: 1 }, 2, &[(u64::MAX / 1000, &[0])]);
    assert!(count(poll.method, poll.ties, &poll.roles, &poll.ballots, |_| None).is_err());
}
