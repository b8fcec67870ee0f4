//! Sums the choices of each contest, separates account lines and totals from them, and detects names that may be the
//! same choice.

use std::collections::BTreeMap;

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_columns::headers::{self, Says};
use saylau_tally::message::{Message, say};

use super::{Change, Doubt, Judged, Sums};
use crate::facts::Facts;
use crate::sums::{BIT, Marks, bits, may_be_total, of_runs};
use crate::tolerance::{HALF, NEARLY_ALL, RARE, TRACE, ratio};
use crate::words::{self, Account, Word};

/// The factor by which a missing or extra digit changes a figure.
const DIGIT_FACTOR: u64 = 10;

/// The most choices per contest that are compared pairwise.
const MAX_COMPARED: usize = 60;

/// One choice's total in a contest, with a fingerprint of its figures (`print`) and their evidence in bits (`weight`).
struct ChoiceTotal {
    contest: u32,
    number: u32,
    votes: u64,
    weight: u64,
    print: u128,
    /// The choice's place, if all its figures are from one place.
    place: Option<u32>,
}

impl ChoiceTotal {
    fn without(&self) -> Change {
        Change::WithoutChoices([(self.contest, self.number)].into_iter().collect())
    }
}

/// A name with this many times fewer votes than another cannot matter for the result.
const HOPELESS_FACTOR: u64 = 5;

impl Judged<'_> {
    /// Asks whether two choices are spellings of one name: one contains the other's words, and they never share a
    /// place.
    fn spellings(&self) -> Option<Doubt> {
        let facts = &self.facts;
        if facts.ballots {
            return None;
        }
        // Few contests have similar names, so collect the places of those only.
        let compared = with_names_alike(facts);
        if !compared.contains(&true) {
            return None;
        }
        let mut places: BTreeMap<(u32, u32), FxHashSet<u32>> = BTreeMap::new();
        let mut all: FxHashMap<u32, FxHashSet<u32>> = FxHashMap::default();
        let mut last = None;
        for fact in facts.list.iter().filter(|fact| compared[fact.contest as usize] && fact.figure > 0) {
            places.entry((fact.contest, fact.choice)).or_default().insert(fact.place);
            if last != Some((fact.contest, fact.place)) {
                all.entry(fact.contest).or_default().insert(fact.place);
                last = Some((fact.contest, fact.place));
            }
        }
        let usual = places.iter().filter(|((contest, choice), places)| {
            let most = all.get(contest).map_or(0, FxHashSet::len);
            ratio(places.len(), most) > RARE && places.len() < most && facts.choices[*choice as usize].account.is_none()
        });
        let words_of = |choice: u32| words::norm(&facts.choices[choice as usize].text);
        let some: Vec<_> = usual.map(|(key, places)| (*key, words_of(key.1), places)).collect();
        let mut joined: FxHashMap<(u32, u32), u32> = FxHashMap::default();
        for contest in some.chunk_by(|(one, ..), (other, ..)| one.0 == other.0) {
            let contest = &contest[..contest.len().min(MAX_COMPARED)];
            for (at, (one, words, places)) in contest.iter().enumerate() {
                for (other, others, elsewhere) in &contest[at + 1..] {
                    let named = !words.is_empty() && !others.is_empty();
                    // A coalition `A.B` is not a spelling of `A` or of `B`.
                    let joint = || {
                        [(words, others), (others, words)].into_iter().any(|(all, part)| {
                            let third = |(_, third, _): &(_, String, _)| {
                                third != part
                                    && third != all
                                    && contains_words(all, third)
                                    && !contains_words(part, third)
                            };
                            contest.iter().any(third)
                        })
                    };
                    let alike = named && (contains_words(words, others) || contains_words(others, words));
                    // Two spellings of one name together cover nearly every place.
                    let everywhere = || {
                        let held = all.get(&one.0).map_or(0, FxHashSet::len);
                        ratio(places.len() + elsewhere.len(), held) > NEARLY_ALL
                    };
                    if alike && places.is_disjoint(elsewhere) && everywhere() && !joint() {
                        let more = if elsewhere.len() > places.len() { other.1 } else { one.1 };
                        joined.insert(*one, more);
                        joined.insert(*other, more);
                    }
                }
            }
        }
        if joined.is_empty() {
            return None;
        }
        let mut names: Vec<String> =
            joined.keys().map(|key| format!("“{}”", facts.choices[key.1 as usize].text)).collect();
        names.sort();
        names.dedup();
        names.truncate(4);
        Some(Doubt {
            question: say!("Are these the same, written in two ways: {}?", names.join(", ")),
            answers: vec![(say!("no"), Change::None), (say!("yes"), Change::Join(joined))],
        })
    }

    /// Asks whether a name listed under several parties is one person, if only the combined votes overtake a rival. A
    /// table of `offices` is probably from the United States, where joint nominations are usual, and gets a note
    /// instead.
    pub(crate) fn namesakes(&mut self, offices: bool) -> Option<Doubt> {
        let Facts { list, parts, choices, .. } = &self.facts;
        if parts.len() < 2 || parts.iter().filter(|party| Word::Primary.is(party)).count() > 1 {
            return None;
        }
        let mut of_parties: BTreeMap<(u32, u32, u32), u64> = BTreeMap::new();
        for fact in list {
            super::places::add(of_parties.entry((fact.contest, fact.choice, fact.part)).or_default(), fact.figure);
        }
        let (choice, _) = self.contests.iter().find_map(|Sums { contest, options, .. }| {
            options.iter().find(|(choice, all)| {
                let parties = of_parties.range((*contest, *choice, 0)..=(*contest, *choice, u32::MAX));
                let own = parties.map(|(_, votes)| *votes).max().unwrap_or(0);
                own < *all
                    && options.iter().any(|(other, votes)| other != choice && (own..=*all).contains(votes))
                    && options.iter().all(|(_, votes)| votes / HOPELESS_FACTOR < *all)
            })
        })?;
        let name = &choices[*choice as usize].text;
        if offices {
            self.notes.push(say!("“{name}” stands for several parties, and counts as one person"));
            return None;
        }
        Some(Doubt {
            question: say!("“{}” stands for several parties. Is it the same person?", name),
            answers: vec![(say!("yes"), Change::None), (say!("no"), Change::Namesakes)],
        })
    }

    /// Computes each contest's totals, keeping account lines and sums of other choices out of the choices.
    pub(super) fn sum_contests(&mut self) {
        let (found, spellings) = rayon::join(|| choice_totals(&self.facts), || self.spellings());
        self.doubts.extend(spellings);
        let all: u128 = found.iter().map(|choice| u128::from(choice.votes)).sum();
        let groups = || found.chunk_by(|one, other| one.contest == other.contest);
        // A table that has total rows usually has one in every contest.
        let (several, with_sum) = groups().filter(|group| group.len() > 2).fold((0, 0), |(all, with), group| {
            let rest: Vec<&ChoiceTotal> = group.iter().collect();
            (all + 1, with + usize::from(total_among_choices(&self.facts, &rest).is_some()))
        });
        let usual = ratio(with_sum, several) >= HALF;
        for group in groups() {
            let (sums, doubts) = sum_contest(&self.facts, group, all, usual);
            self.contests.push(sums);
            self.doubts.extend(doubts);
        }
    }
}

/// Whether the name `all` contains every word of `part`.
fn contains_words(all: &str, part: &str) -> bool {
    part.split(' ').all(|word| all.split(' ').any(|one| one == word))
}

/// For each contest, whether one choice's name may contain all words of another's. Large contests are assumed to.
fn with_names_alike(facts: &Facts) -> Vec<bool> {
    let mut standing = vec![FxHashSet::default(); facts.contests.len()];
    let mut last = vec![u32::MAX; facts.choices.len()];
    for fact in &facts.list {
        if std::mem::replace(&mut last[fact.choice as usize], fact.contest) != fact.contest {
            standing[fact.contest as usize].insert(fact.choice as usize);
        }
    }
    let names: Vec<String> = facts.choices.iter().map(|choice| words::norm(&choice.text)).collect();
    let alike = |all: &FxHashSet<usize>| {
        all.iter().any(|one| all.iter().any(|other| one != other && contains_words(&names[*one], &names[*other])))
    };
    standing.iter().map(|all| all.len() > MAX_COMPARED || alike(all)).collect()
}

/// Totals each choice of each contest, grouped by contest and in order of first occurrence.
fn choice_totals(facts: &Facts) -> Vec<ChoiceTotal> {
    let marks = Marks::default();
    let mut at: FxHashMap<(u32, u32), usize> = FxHashMap::default();
    let mut found: Vec<ChoiceTotal> = Vec::new();
    let mut mark = (u32::MAX, 0);
    // Cache each choice's last lookup: most choices stand in one contest only.
    let mut last = vec![(u32::MAX, 0); facts.choices.len()];
    for fact in &facts.list {
        let last = &mut last[fact.choice as usize];
        if last.0 != fact.contest {
            *last = (fact.contest, *at.entry((fact.contest, fact.choice)).or_insert(found.len()));
        }
        let at = last.1;
        if at == found.len() {
            found.push(ChoiceTotal {
                contest: fact.contest,
                number: fact.choice,
                votes: 0,
                weight: 0,
                print: 0,
                place: Some(fact.place),
            });
        }
        let one = &mut found[at];
        one.votes = one.votes.saturating_add(fact.figure);
        one.place = one.place.filter(|place| *place == fact.place);
        if !facts.ballots {
            if mark.0 != fact.place {
                mark = (fact.place, marks.of(fact.place));
            }
            one.weight += bits(fact.figure);
            one.print = one.print.wrapping_add(mark.1.wrapping_mul(u128::from(fact.figure)));
        }
    }
    let mut order: FxHashMap<u32, usize> = FxHashMap::default();
    for choice in &found {
        let next = order.len();
        order.entry(choice.contest).or_insert(next);
    }
    found.sort_by_key(|choice| order[&choice.contest]);
    found
}

/// The evidence needed to take a choice for the total, before allowing for the number of choices.
const TOTAL_EVIDENCE: u64 = 11 * BIT;

/// Finds a choice that is really a total: in every place it equals the sum of the others, with or without invalid
/// ballots.
fn total_among_choices<'c>(facts: &Facts, rest: &[&'c ChoiceTotal]) -> Option<&'c ChoiceTotal> {
    let name = |choice: &ChoiceTotal| &facts.choices[choice.number as usize];
    let people: Vec<&&ChoiceTotal> =
        rest.iter().filter(|choice| name(choice).account.is_none() && choice.votes > 0).collect();
    if people.len() < 3 || facts.ballots || facts.stated {
        return None;
    }
    let print =
        |choices: &mut dyn Iterator<Item = &&ChoiceTotal>| choices.fold(0_u128, |sum, one| sum.wrapping_add(one.print));
    let ballots = |choice: &&&ChoiceTotal| {
        !matches!(name(choice).account, Some(Account::Electors | Account::Ballots | Account::Total))
    };
    let sums = [print(&mut people.iter().copied()), print(&mut rest.iter().filter(ballots))];
    let needed = TOTAL_EVIDENCE + bits(2 * u64::try_from(people.len()).unwrap_or(u64::MAX / 2));
    let is_sum = |choice: &&&&ChoiceTotal| choice.weight >= needed && sums.contains(&choice.print.wrapping_mul(2));
    people.iter().find(is_sum).map(|choice| **choice)
}

/// A figure up to this may be the sum of two others by chance.
const FEW_VOTES: u64 = 100;

/// The last of `options`, if the others descend and it exceeds them, being their sum, the sum of `all` other rows, or
/// the absolute majority.
fn trailing_total<'c>(options: &[&'c ChoiceTotal], all: &[&ChoiceTotal]) -> Option<&'c ChoiceTotal> {
    let (last, above) = options.split_last().filter(|(last, above)| {
        above.len() > if last.votes > FEW_VOTES { 1 } else { 2 }
            && above.is_sorted_by(|one, next| one.votes >= next.votes)
            && above[0].votes < last.votes
    })?;
    let sum = |choices: &[&ChoiceTotal]| choices.iter().map(|choice| u128::from(choice.votes)).sum::<u128>();
    let own = u128::from(last.votes);
    ([sum(above), sum(all) - own, sum(above) / 2 + 1].contains(&own)).then_some(last)
}

/// The question whether a choice is the sum of others, introduced by `reason`.
fn sum_doubt(choice: &ChoiceTotal, reason: &Message) -> Doubt {
    Doubt {
        question: say!("{reason} Is it their sum?"),
        answers: vec![(say!("no, a choice"), Change::None), (say!("yes"), choice.without())],
    }
}

/// The evidence needed to ask about a choice of which the others are a multiple.
const MULTIPLE_EVIDENCE: u64 = 20 * BIT;

/// Multiples below this are tried.
const MULTIPLES_LIMIT: u128 = 6;

/// The evidence needed to ask about a single subtotal among the choices.
const SUBTOTAL_EVIDENCE: u64 = 40 * BIT;

/// Asks about choices that may be subtotals of other choices, such as alliances.
fn sums_of_some(facts: &Facts, options: &[&ChoiceTotal]) -> Vec<Doubt> {
    let name = |choice: &ChoiceTotal| &facts.choices[choice.number as usize];
    let mut doubts = Vec::new();
    // If the others are listed two or more times over, they add up to a multiple of their total.
    let all = options.iter().fold(0_u128, |sum, choice| sum.wrapping_add(choice.print));
    let several = |choice: &&&ChoiceTotal| {
        choice.weight > MULTIPLE_EVIDENCE && (3..MULTIPLES_LIMIT).any(|times| choice.print.wrapping_mul(times) == all)
    };
    if let Some(choice) = options.iter().find(several).filter(|_| options.len() > 3 && !facts.ballots) {
        doubts.push(sum_doubt(
            choice,
            &say!("All others together have a multiple of the votes of “{}”.", name(choice).text),
        ));
    }
    if options.len() > 3 && !facts.ballots && !facts.stated {
        let prints: Vec<u128> = options.iter().map(|choice| choice.print).collect();
        let sums: Vec<&ChoiceTotal> = of_runs(&prints, 2).into_iter().map(|at| options[at]).collect();
        for total in sums.iter().filter(|total| total.weight > SUBTOTAL_EVIDENCE) {
            let called = &name(total).text;
            doubts.push(sum_doubt(
                total,
                &say!("“{called}” has in every place as many votes as other choices together."),
            ));
        }
        if doubts.is_empty() && sums.len() > 1 {
            doubts.extend(subtotals(facts, options, &prints, &sums));
        }
    }
    doubts
}

/// The evidence needed to ask about subtotals that cover all choices.
const ALL_LISTS_EVIDENCE: u64 = 20 * BIT;

/// The evidence needed to ask about several subtotals, before allowing for the runs tried.
const SOME_LISTS_EVIDENCE: u64 = 12 * BIT;

/// Asks whether `sums`, several choices that each equal the sum of their neighbours, are list subtotals next to their
/// candidates. One such match may be chance; several are not.
fn subtotals(facts: &Facts, options: &[&ChoiceTotal], prints: &[u128], sums: &[&ChoiceTotal]) -> Option<Doubt> {
    let votes = |choices: &[&ChoiceTotal]| choices.iter().map(|choice| u128::from(choice.votes)).sum::<u128>();
    let weight = |choices: &[&ChoiceTotal]| choices.iter().map(|choice| choice.weight).sum::<u64>();
    let tries = 2 * bits(options.len() as u64) * sums.len() as u64;
    // A list may have a single candidate.
    let all: Vec<&ChoiceTotal> = of_runs(prints, 1).into_iter().map(|at| options[at]).collect();
    let all = Some(all).filter(|all| 2 * votes(all) == votes(options));
    if weight(sums) < if all.is_some() { ALL_LISTS_EVIDENCE } else { SOME_LISTS_EVIDENCE + tries } {
        return None;
    }
    let [one, other] = [0, 1].map(|at| &facts.choices[sums[at].number as usize].text);
    let keys = |choices: &[&ChoiceTotal]| choices.iter().map(|choice| (choice.contest, choice.number)).collect();
    let (found, every): (FxHashSet<_>, FxHashSet<_>) = (keys(all.as_deref().unwrap_or(sums)), keys(options));
    let only = all.map(|_| (say!("yes, and only the sums count"), Change::WithoutChoices(&every - &found)));
    let answers = [(say!("yes, and they are not counted"), Change::WithoutChoices(found))].into_iter().chain(only);
    Some(Doubt {
        question: say!("“{one}” and “{other}” each have the votes of the choices beside them. Are they sums?"),
        answers: answers.chain([(say!("no, each for itself"), Change::None)]).collect(),
    })
}

/// Votes without a name are ignored up to one in this many of the whole table.
const VOTES_PER_NAMELESS_VOTE: u128 = 1000;

/// Splits one contest's totals into choices and account lines, and collects doubts about them. `all` is the sum over
/// all contests, and `usual` says whether most contests have a total among their choices.
fn sum_contest(facts: &Facts, group: &[ChoiceTotal], all: u128, usual: bool) -> (Sums, Vec<Doubt>) {
    let number = group[0].contest;
    let title = &facts.contests[number as usize];
    let name = |choice: &ChoiceTotal| &facts.choices[choice.number as usize];
    let nobody = matches!(title.account, Some(Account::Electors | Account::Ballots | Account::Invalid));
    if nobody || group.iter().all(|choice| name(choice).text.is_empty()) {
        let votes = group.iter().fold(0_u64, |sum, choice| sum.saturating_add(choice.votes));
        let accounts = vec![(title.account.unwrap_or(Account::Other), votes)];
        return (Sums { contest: number, options: Vec::new(), accounts }, Vec::new());
    }
    let mut doubts = Vec::new();
    let (rest, nameless): (Vec<&ChoiceTotal>, Vec<&ChoiceTotal>) =
        group.iter().partition(|choice| !name(choice).text.is_empty());
    let sum = |choices: &[&ChoiceTotal]| choices.iter().map(|choice| u128::from(choice.votes)).sum::<u128>();
    let (named, votes) = (sum(&rest), sum(&nameless));
    if votes > 0 && votes != named && ratio(votes, named) > TRACE && VOTES_PER_NAMELESS_VOTE * votes > all {
        let contest = &title.text;
        let question = if contest.is_empty() {
            say!("{votes} {votes|vote has|votes have} no name, beside {named} with one. Whose are they?")
        } else {
            say!(
                "{votes} {votes|vote|votes} for “{contest}” {votes|has|have} no name, beside {named} with one. Whose are they?"
            )
        };
        doubts.push(Doubt {
            question,
            answers: vec![
                (say!("nobody's"), Change::WithoutNameless),
                (say!("those of one more choice"), Change::Nameless),
            ],
        });
    }
    let called = rest.iter().filter(|choice| name(choice).account.is_some()).count();
    // An ambiguous word such as `rejected` is an answer if fewer than two choices would remain without it. A lone
    // `Total` is still not a candidate.
    let clear_only = rest.len() - called < 2 && rest.len() > 1;
    let others = rest.iter().filter(|choice| name(choice).account.is_none());
    let most = others.clone().map(|choice| choice.votes).max().unwrap_or(0);
    let together: u128 = others.map(|choice| u128::from(choice.votes)).sum();
    let invalid = rest
        .iter()
        .filter(|choice| name(choice).account == Some(Account::Invalid))
        .map(|choice| u128::from(choice.votes))
        .sum();
    let is_account = |choice: &ChoiceTotal| {
        let account = name(choice).account.filter(|_| !(clear_only && Word::Unclear.is(&name(choice).text)))?;
        if account == Account::Total
            && Word::Together.is(&name(choice).text)
            && (facts.ballots || !may_be_total(choice.votes.into(), together, invalid))
        {
            return None;
        }
        // Voters are at least as many as any choice's votes. If they are fewer, the label is a name, or the figure of a
        // protocol line is mistyped.
        let fits = !matches!(account, Account::Electors | Account::Ballots) || choice.votes >= most;
        let is_line = || {
            matches!(headers::read(&name(choice).text), Some(Says::Account(_))) && choice.votes >= most / DIGIT_FACTOR
        };
        (fits || is_line() || Word::Away.is(&name(choice).text)).then_some(account)
    };
    let mut total = total_among_choices(facts, &rest);
    // In a single place, one choice may equal the sum of the others by chance.
    let in_one_place = group[0].place.is_some() && group.iter().all(|choice| choice.place == group[0].place);
    if let Some(choice) = total.filter(|_| in_one_place) {
        if usual {
            doubts.push(sum_doubt(choice, &say!("“{}” has as many votes as all others together.", name(choice).text)));
        }
        total = None;
    }
    let options: Vec<&ChoiceTotal> = rest
        .iter()
        .copied()
        .filter(|choice| is_account(choice).is_none() && total.is_none_or(|total| !std::ptr::eq(total, *choice)))
        .collect();
    if let Some(choice) = trailing_total(&options, &rest)
        .filter(|_| in_one_place && doubts.is_empty() && facts.contests.len() == 1 && !facts.stated)
    {
        doubts.push(Doubt {
            question: say!("“{}” comes last and has the largest figure. Is it a candidate?", name(choice).text),
            answers: vec![(say!("yes"), Change::None), (say!("no"), choice.without())],
        });
    }
    doubts.extend(sums_of_some(facts, &options));
    // Where each has several votes, the voters are fewer than those. Only a single word may be a name too.
    let is_phrase = |label: &str| label.contains(' ') && matches!(headers::read(label), Some(Says::Account(_)));
    let short = |choice: &&&ChoiceTotal| {
        is_account(choice) == Some(Account::Electors)
            && u128::from(choice.votes) < together
            && !(is_phrase(&name(choice).text) && choice.votes >= most)
            && !Word::Away.is(&name(choice).text)
    };
    if let Some(choice) = rest.iter().find(short) {
        doubts.push(Doubt {
            question: say!("Is “{}” the number of voters rather than a candidate?", name(choice).text),
            answers: vec![(say!("yes"), Change::None), (say!("no"), Change::Named(choice.number))],
        });
    }
    let accounts = rest.iter().filter_map(|choice| Some((is_account(choice)?, choice.votes)));
    let sums = Sums {
        contest: number,
        accounts: accounts.chain(total.map(|total| (Account::Total, total.votes))).collect(),
        options: options.into_iter().map(|choice| (choice.number, choice.votes)).collect(),
    };
    (sums, doubts)
}
