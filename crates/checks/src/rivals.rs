//! Checks that the names of one vote meet each other. Where they fall into sets that share no place, there are several
//! ballot papers.

use saylau_draft::ask::{Answer, Argument, Check, Doubt, Evidence};
use saylau_draft::words::near::is_short_for;
use saylau_draft::words::votes::is_remote_voting;
use saylau_draft::words::{has_digit, is_named, quoted_names};
use saylau_reading::disjoint::DisjointSets;
use saylau_tally::message::{Message, say};

/// With fewer votes, a name may meet no other by chance.
const MIN_VOTES_ALONE: u64 = 20;

/// Among more names than this, some constituency has no namesake, and shows by itself that there are several.
const MAX_NAMES_WITH_NAMESAKE: usize = 40;

/// Sorts names into sets that share none of the `places`, and leaves out a single name with few `votes`.
pub(super) fn sets(places: &[Vec<usize>], votes: &[u64]) -> Vec<Vec<usize>> {
    let mut rivals = DisjointSets::new(votes.len());
    places.iter().flat_map(|names| names.windows(2)).for_each(|pair| rivals.meet(pair[0], pair[1]));
    rivals.sets().into_iter().filter(|set| set.len() > 1 || votes[set[0]] >= MIN_VOTES_ALONE).collect()
}

/// The sets that one name alone holds together, since it may be that of two people.
pub(super) fn sets_without_namesake(places: &[Vec<usize>], votes: &[u64]) -> Option<Vec<Vec<usize>>> {
    (0..votes.len()).filter(|_| votes.len() <= MAX_NAMES_WITH_NAMESAKE).find_map(|namesake| {
        let others = |names: &Vec<usize>| names.iter().copied().filter(|name| *name != namesake).collect();
        let mut sets = sets(&places.iter().map(others).collect::<Vec<_>>(), votes);
        sets.retain(|set| *set != [namesake] && set.iter().any(|name| votes[*name] >= MIN_VOTES_ALONE));
        (sets.len() > 1).then_some(sets)
    })
}

/// Whether a file or a sheet may be a station, a box or a pile. A name that it lacks then proves little.
pub(super) fn may_be_part(name: &str) -> bool {
    has_digit(name) || is_named(name, "station") || is_remote_voting(name)
}

/// Two `sets` as a question quotes them.
pub(super) fn quoted<'n>(sets: [&[usize]; 2], name: impl Fn(usize) -> &'n str) -> [Message; 2] {
    sets.map(|set| quoted_names(set.iter().map(|at| name(*at))))
}

/// The answer that two `sets` are the same people, if each name of one is short for just one of the other.
pub(super) fn same_people<'n>([one, other]: [&[usize]; 2], name: impl Fn(usize) -> &'n str) -> Option<Answer> {
    let same = |shorts: &[usize], fulls: &[usize]| -> Option<Vec<Argument>> {
        let with_full = |short: &str| {
            let mut all = fulls.iter().map(|at| name(*at)).filter(|full| is_short_for(short, full));
            all.next().filter(|_| all.next().is_none()).map(|full| Argument::same(short, full))
        };
        shorts.iter().map(|at| with_full(name(*at))).collect()
    };
    Some(Answer::new(same(one, other).or_else(|| same(other, one))?, say!("they are the same people")))
}

/// The question about two sets of names in one constituency, or in a vote that has none.
pub(super) fn question([one, other]: &[Message; 2], in_constituencies: bool) -> Message {
    let what = if in_constituencies { say!("What tells them apart?") } else { say!("What is elected?") };
    say!("some stations choose among {one}, others among {other}, so these are different ballot papers. {what}")
}

/// Doubts that two sets of names are one vote. Unless it `is_sure`, voters may have spent their votes on rival slates.
pub(super) fn doubt([first, second]: &[Message; 2], is_sure: bool, answers: impl IntoIterator<Item = Answer>) -> Doubt {
    let warning = say!("no place has votes both for {first} and for {second}; they are counted as one vote");
    let question = say!("Some places have {first}, and others {second}. Are they places of one vote?");
    Doubt::new(Check::DifferentBallotPapers, Evidence::certain_if(is_sure), warning, question, answers)
}

/// The answers where the kind of election has no constituencies.
pub(super) fn other_kinds() -> Vec<Answer> {
    let kinds = ["majilis-constituency", "senate", "maslikhat"]
        .map(|kind| Answer::new([Argument::new("kind", kind)], say!("they are constituencies")));
    let paper = Answer::new(
        [Argument::placeholder("candidates", "FILE")],
        say!("all stand on one ballot paper, which this file lists"),
    );
    kinds.into_iter().chain([paper]).collect()
}
