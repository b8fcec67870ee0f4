//! Checks for signs that a reading compares the wrong candidates. Each raises a question that shows both results.

use std::collections::BTreeMap;

use rustc_hash::FxHashSet;
use saylau_tally::message::say;

use crate::column::{Column, Groups, Kind};
use crate::facts::{Fact, Facts};
use crate::forms::{Proposal, Roles};
use crate::hints::Is;
use crate::invariants::{Change, Doubt, Sums};
use crate::parties;
use crate::table::Table;
use crate::tolerance::{
    A_LITTLE_MORE, ALL_BUT_SLIPS, BULK, FEW, FIFTH, HALF, NEARLY_ALL, Ratio, THREE_QUARTERS, TWO_THIRDS, Tolerance,
    percent, ratio,
};
use crate::words::{self, Account, Header, Word};

/// The most facts that a check examines.
const MAX_FACTS: usize = 100_000;

/// A referendum has fewer options than this, even with a total among them.
const REFERENDUM_ROWS_LIMIT: usize = 6;

/// Asks whether a contest's leader is really a total or the number of voters: its name contains `total`, or it suggests
/// voters and the figures agree. A word in a name alone decides nothing.
pub(crate) fn leader_may_be_total(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Doubt> {
    let names = &judged.facts.choices;
    if judged.facts.stated || judged.facts.ballots || table.told.columns_with(Is::Option).next().is_some() {
        return None;
    }
    let is_total = |choice: u32| {
        words::norm(&names[choice as usize].text).split(' ').any(|word| matches!(word, "total" | "totals" | "subtotal"))
    };
    let hints = |choice: u32| {
        let name = &names[choice as usize].text;
        // Many people are called Blanco, and blank ballots do not lead, so such a word is a name here.
        let is_name =
            parties::is_party(name) || name.split(' ').any(|word| words::account(word) == Some(Account::Invalid));
        !is_name && (words::hints_at_account(name) || (words::ends_in_votes(name) && words::speaks_of_votes(name)))
    };
    let answers = |choice: u32| [Word::Yes, Word::No].iter().any(|answer| answer.is(&names[choice as usize].text));
    let ballots = table
        .columns
        .iter()
        .filter(|column| {
            roles.votes.is_empty() && matches!(column.account, Some(Account::Ballots | Account::Valid | Account::Total))
        })
        .map(Column::whole)
        .max();
    // Voters are never fewer than the votes of a place, but a party with half of the votes often is.
    let is_outvoted = |contest: u32, leader: u32| {
        let mut places: BTreeMap<u32, [u128; 2]> = BTreeMap::new();
        let facts = judged.facts.list.iter().take(MAX_FACTS).filter(|fact| fact.contest == contest);
        for fact in facts.filter(|fact| fact.choice == leader || (judged.facts.is_choice(fact) && !hints(fact.choice)))
        {
            places.entry(fact.place).or_default()[usize::from(fact.choice == leader)] += u128::from(fact.figure);
        }
        // Allow a small shortfall: turnout may have been recorded before the polls closed.
        let fewer = places.values().filter(|[others, own]| ratio(own, others) < NEARLY_ALL).count();
        fewer > 1 && ratio(fewer, places.len()) > FIFTH
    };
    let (mut first, mut suspects) = (None, FxHashSet::default());
    for Sums { contest, options, accounts } in judged.contests.iter().filter(|sums| sums.options.len() > 2) {
        let (leader, most) = *options.iter().max_by_key(|(_, votes)| *votes)?;
        let of = |is: &dyn Fn(u32) -> bool| {
            options.iter().filter(|(choice, _)| is(*choice)).map(|(_, votes)| u128::from(*votes)).collect::<Vec<_>>()
        };
        let stated = accounts
            .iter()
            .filter(|(account, _)| *account != Account::Electors)
            .map(|(_, figure)| u128::from(*figure))
            .chain(ballots)
            .max();
        let counts_them =
            |others: Vec<u128>| others.len() > 1 && ratio(u128::from(most), others.iter().sum::<u128>()) > NEARLY_ALL;
        let is_suspect: &dyn Fn(u32) -> bool = match leader {
            _ if stated >= Some(of(&|_| true).iter().sum()) => continue,
            _ if is_total(leader) => &is_total,
            _ if words::is_answer(&names[leader as usize].text) => continue,
            _ if Word::Together.is(&names[leader as usize].text)
                && ratio(u128::from(most), of(&|_| true).iter().sum::<u128>()) > HALF =>
            {
                &|choice| choice == leader
            }
            _ if hints(leader) && counts_them(of(&|choice| !hints(choice))) && !is_outvoted(*contest, leader) => &hints,
            _ if options.len() < REFERENDUM_ROWS_LIMIT && counts_them(of(&answers)) => &|choice| choice == leader,
            _ => continue,
        };
        first.get_or_insert(leader);
        suspects
            .extend(options.iter().filter(|(choice, _)| is_suspect(*choice)).map(|(choice, _)| (*contest, *choice)));
    }
    Some(Doubt {
        question: say!(
            "“{}” has the largest figure. Is it a total or a number of voters?",
            names[first? as usize].text
        ),
        answers: vec![(say!("no, a choice"), Change::None), (say!("yes"), Change::WithoutChoices(suspects))],
    })
}

/// Asks whether several rows with one name are the same candidate, if that name leads only by their sum and the
/// runner-up has one row.
pub(crate) fn namesakes(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Doubt> {
    let facts = &judged.facts;
    let people: usize = judged.contests.iter().map(|contest| contest.options.len() + contest.accounts.len()).sum();
    if roles.votes.is_empty() || !(people + 1..2 * people).contains(&facts.list.len()) {
        return None;
    }
    let mut rows: BTreeMap<(u32, u32), Vec<&Fact>> = BTreeMap::new();
    facts.list.iter().for_each(|fact| rows.entry((fact.contest, fact.choice)).or_default().push(fact));
    let own = judged.contests.iter().find_map(|Sums { contest, options, .. }| {
        let (leader, _) = options.iter().max_by_key(|(_, votes)| *votes)?;
        let (second, votes) = options.iter().filter(|(choice, _)| choice != leader).max_by_key(|(_, votes)| *votes)?;
        let own = &rows[&(*contest, *leader)];
        let is_behind = |fact: &&Fact| fact.figure <= *votes && (fact.place, fact.part) == (own[0].place, own[0].part);
        (own.len() > 1 && rows[&(*contest, *second)].len() == 1 && own.iter().all(is_behind)).then_some(own)
    })?;
    let name = &facts.choices[own[0].choice as usize].text;
    let apart = own.iter().zip(1..).map(|(fact, number)| (fact.row, format!("{name} ({number})"))).collect();
    Some(Doubt {
        question: say!(
            "“{name}” is also in line {}. Is it the same candidate?",
            table.line_label(table.lines[own[1].row as usize])
        ),
        answers: vec![(say!("yes"), Change::None), (say!("no"), Change::Renamed(apart))],
    })
}

/// With at least this many candidates per figure, most appear only once.
const ONE_ROW_EACH: Ratio = percent(70);

/// Asks whether each line of an unpivoted table is a contest of its own, if no column distinguishes the lines.
pub(crate) fn contest_per_line(table: &Table, Proposal { judged, .. }: &Proposal) -> Option<Doubt> {
    let ([contest], 1) = (&judged.contests[..], judged.facts.places.count()) else { return None };
    if !table.has_people_side_by_side()
        || table.lines.first() == table.lines.last()
        || ratio(contest.options.len(), judged.facts.list.len()) < ONE_ROW_EACH
    {
        return None;
    }
    let lines = table.lines.chunk_by(|one, next| one == next);
    let names = lines.clone().map(|rows| table.line_label(rows[0])).collect();
    let rows = lines.zip(0..).flat_map(|(rows, line)| rows.iter().map(move |_| line)).collect();
    Some(Doubt {
        question: say!("Does every row have a result of its own?"),
        answers: vec![(say!("yes"), Change::RowsApart(rows, names)), (say!("no"), Change::None)],
    })
}

/// Contests are contiguous if their rows form fewer runs than this, relative to their number.
const CONTIGUOUS_RUNS: Ratio = percent(105);

/// Asks whether a contest title that reappears later with other candidates is another contest: constituencies in two
/// regions may share a name. Applies if each candidate has one row and contests are contiguous.
pub(crate) fn repeated_title(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Doubt> {
    let list = &judged.facts.list;
    let people: usize = judged.contests.iter().map(|contest| contest.options.len() + contest.accounts.len()).sum();
    if roles.votes.is_empty() || ratio(people, list.len()) < NEARLY_ALL {
        return None;
    }
    let runs = || list.chunk_by(|one, next| one.contest == next.contest);
    let (mut seen, mut rows, mut first) = (FxHashSet::default(), vec![0; table.rows()], None);
    for run in runs().filter(|run| run.len() > 1).filter(|run| !seen.insert(run[0].contest)) {
        for fact in run {
            rows[fact.row as usize] = 1;
        }
        first.get_or_insert(run[0]);
    }
    let first = first.filter(|_| ratio(runs().count(), judged.contests.len()) < CONTIGUOUS_RUNS)?;
    Some(Doubt {
        question: say!(
            "“{}” appears again in line {}, with other candidates. Is it another election?",
            judged.facts.contests[first.contest as usize].text,
            table.line_label(table.lines[first.row as usize])
        ),
        answers: vec![
            (say!("yes"), Change::RowsApart(rows, vec![String::new(), "(2)".to_owned()])),
            (say!("no"), Change::None),
        ],
    })
}

/// The fewest rows that suggest a list of winners.
const MIN_WINNERS: usize = 10;

/// Asks whether the constituency column names contests, if each constituency has a single row: the table may list only
/// the winners.
pub(crate) fn only_winners_listed(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Doubt> {
    let is_left = |column: &&Column| words::is_constituency(&column.name) && !roles.contests.contains(&column.at);
    let column = table.columns.iter().filter(is_left).max_by_key(|column| column.distinct)?;
    let list = &judged.facts.list;
    if roles.votes.is_empty() || !(MIN_WINNERS..MAX_FACTS).contains(&list.len()) {
        return None;
    }
    let seats: FxHashSet<_> = list.iter().map(|fact| (fact.contest, column.name_code(fact.row as usize))).collect();
    let people: usize = judged.contests.iter().map(|contest| contest.options.len()).sum();
    (ratio(seats.len().min(people), list.len()) > ALL_BUT_SLIPS)
        .then(|| contest_column_doubt(column, Change::None, Change::by(column)))
}

/// Up to this many repeated figures are mistakes rather than a second election.
const FEW_REPEATS: usize = 4;

/// Asks whether a column separates two elections, such as in one year: it distinguishes repeated choices in a few
/// contests and is constant within the others.
pub(crate) fn held_twice(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Doubt> {
    let list = &judged.facts.list;
    if roles.votes.is_empty() || judged.contests.len() < 3 || list.len() > MAX_FACTS {
        return None;
    }
    let contests = judged.contests.len();
    let figures = |value: &dyn Fn(&Fact) -> u32| {
        let keys = list.iter().map(|fact| (fact.contest, fact.place, fact.choice, fact.part, value(fact)));
        keys.collect::<FxHashSet<_>>().len()
    };
    let known = Some(figures(&|_| 0)).filter(|known| known + FEW_REPEATS < list.len())?;
    let may_tell = |column: &&Column| {
        (2..=contests).contains(&column.distinct)
            && ratio(column.filled, table.rows()) > NEARLY_ALL
            && !column.texts[1..].iter().any(|text| words::is_way(text))
    };
    let tells = |column: &&Column| {
        let value = |fact: &Fact| column.name_code(fact.row as usize);
        let parts: FxHashSet<_> = list.iter().map(|fact| (fact.contest, value(fact))).collect();
        ratio(contests, parts.len()) >= THREE_QUARTERS && figures(&value) > known + FEW_REPEATS
    };
    let column = table.columns.iter().filter(may_tell).find(tells)?;
    Some(contest_column_doubt(column, Change::None, Change::by(column)))
}

/// Asks whether the contest column really names contests, if each has one candidate: an office listed after a name may
/// be the one that the candidate holds.
pub(crate) fn all_unopposed(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Doubt> {
    let [at] = roles.contests[..] else { return None };
    let alone = judged.contests.len() > 1
        && judged.contests.iter().all(|contest| contest.options.len() < 2)
        && at > roles.choices[0]
        && !table.columns[at].holds_offices()
        && !table.told.is(&table.columns[at], Header::Contest);
    alone.then(|| contest_column_doubt(&table.columns[at], Change::Together, Change::None))
}

/// Builds the question whether a column names contests, with the effects of `no` (the default) and `yes`.
fn contest_column_doubt(column: &Column, no: Change, yes: Change) -> Doubt {
    Doubt {
        question: say!("Does “{}” name several elections?", column.name),
        answers: vec![(say!("no"), no), (say!("yes"), yes)],
    }
}

/// Sums (place, group, figure) by place and group, and returns the largest and second largest sum of each place that
/// has two. Contests with the same voters have similar sums.
fn largest_two(figures: impl Iterator<Item = (u32, u32, u64)>) -> Vec<(u128, u128)> {
    let mut sums: BTreeMap<(u32, u32), u128> = BTreeMap::new();
    figures.for_each(|(place, group, figure)| *sums.entry((place, group)).or_default() += u128::from(figure));
    let mut sums: Vec<(u32, u128)> = sums.into_iter().map(|((place, _), sum)| (place, sum)).collect();
    sums.sort_unstable();
    let last_two = |group: &[(u32, u128)]| group.last_chunk().map(|[(_, second), (_, first)]| (*first, *second));
    sums.chunk_by(|one, next| one.0 == next.0).filter_map(last_two).collect()
}

/// In up to this many places, turnouts may be similar by chance.
const FEW_PLACES: usize = 10;

/// Turnouts up to this may be nearly equal by chance.
const FEW_VOTES: u128 = 100;

/// A voter votes in fewer contests than this that one column distinguishes.
const BALLOT_PAPERS_LIMIT: usize = 10;

/// Asks whether a place column of a wide table names contests, if the rows it separates have nearly equal turnout: the
/// same voters may have voted for a mayor and for a council.
pub(crate) fn same_voters(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Doubt> {
    let places = table.at(&roles.places);
    let tells = |column: &&&Column| {
        let others = places.iter().copied().filter(|other| other.at != column.at).chain(table.at(&roles.contests));
        let groups = Groups::by(&others.collect::<Vec<_>>(), table.rows());
        let facts =
            judged.facts.list.iter().take(if groups.count() + FEW_PLACES < table.rows() { MAX_FACTS } else { 0 });
        let pairs = largest_two(
            facts.map(|fact| (groups.of[fact.row as usize], column.name_code(fact.row as usize), fact.figure)),
        );
        let alike =
            pairs.iter().filter(|(first, second)| *first > FEW_VOTES && ratio(second, first) > ALL_BUT_SLIPS).count();
        alike > FEW_PLACES && ratio(alike, pairs.len()) > BULK
    };
    let few = |column: &&&Column| {
        (2..BALLOT_PAPERS_LIMIT).contains(&column.distinct) && !roles.contests.contains(&column.at) && !column.by_sex()
    };
    let column =
        places.iter().filter(|_| roles.votes.is_empty() && judged.contests.len() == 1).filter(few).find(tells)?;
    Some(contest_column_doubt(column, Change::None, Change::by(column)))
}

/// Asks whether an unlabelled contest column names alliances instead. Both have their own choices, but the totals of
/// alliances differ within a place.
pub(crate) fn alliances(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Doubt> {
    let [column] = table.at(&roles.contests)[..] else { return None };
    if column.header.is_some() || column.time || roles.votes.is_empty() {
        return None;
    }
    (vote_alike(&judged.facts, |fact| fact.contest) == Some(false))
        .then(|| contest_column_doubt(column, Change::Together, Change::None))
}

/// Whether the two largest groups have similar vote totals in most places; `None` if few places have several groups.
fn vote_alike(facts: &Facts, group: impl Fn(&Fact) -> u32) -> Option<bool> {
    let pairs = largest_two(facts.list.iter().take(MAX_FACTS).map(|fact| (fact.place, group(fact), fact.figure)));
    let alike = pairs.iter().filter(|(first, second)| ratio(second, first) > BULK).count();
    (pairs.len() > FEW_PLACES && ratio(pairs.len(), facts.places.count()) > HALF)
        .then_some(ratio(alike, pairs.len()) > HALF)
}

/// District numbers have more than this many rows per value; counts repeat less.
const ROWS_PER_DISTRICT: usize = 4;

/// With over this many times as many winners as choices or contests, the rows are separate contests.
const WINNERS_PER_CHOICE: usize = 3;

/// Asks whether a column that the reading does not use names contests.
pub(crate) fn unused_contest_column(table: &Table, proposal: &Proposal) -> Option<Doubt> {
    let Roles { choices, votes, places, contests, .. } = &proposal.roles;
    let is_unread = |column: &&Column| {
        // A district number repeats, and is empty for offices without districts.
        let numbers = column.kind == Kind::Figure
            && ratio(column.filled, table.rows()) < NEARLY_ALL
            && ROWS_PER_DISTRICT * column.distinct < column.filled;
        (column.kind == Kind::Text || numbers)
            && !column.time
            && column.distinct > 1
            && [choices, votes, places, contests].iter().all(|used| !used.contains(&column.at))
    };
    let mut unread = table.columns.iter().filter(is_unread).filter(|_| !proposal.judged.facts.ballots);
    let column = if votes.is_empty() {
        // In a wide table, a different winner in most rows means that each row is a contest.
        unread.find(|column| {
            Word::Winner.heads(&column.name)
                && column.distinct > WINNERS_PER_CHOICE * choices.len().max(proposal.judged.contests.len())
                && ratio(column.distinct, table.rows()) > HALF
        })
    } else {
        unread.find(|column| {
            may_name_offices(column)
                && (groups_look_like_contests(table, proposal, column) || divides(&proposal.judged.facts, column))
        })
    }?;
    let apart = if votes.is_empty() { Change::PlacesApart(Vec::new()) } else { Change::by(column) };
    Some(contest_column_doubt(column, Change::None, apart))
}

fn may_name_offices(column: &Column) -> bool {
    let texts = || column.texts[1..].iter().map(AsRef::as_ref);
    column.header.is_none()
        && column.account.is_none()
        && !column.by_sex()
        && !texts().all(words::is_flag)
        && !parties::are_parties(texts())
}

/// Whether a column partitions both the places and the choices of some contests, as districts do.
fn divides(facts: &Facts, column: &Column) -> bool {
    let list = || facts.list.iter().filter(|fact| fact.figure > 0 && facts.is_choice(fact)).take(MAX_FACTS);
    // Count the distinct keys over all contests, without and with the column's value.
    let count = |of: fn(&Fact) -> u32| {
        let with: FxHashSet<_> =
            list().map(|fact| (fact.contest, of(fact), column.name_code(fact.row as usize))).collect();
        (with.iter().map(|(contest, one, _)| (contest, one)).collect::<FxHashSet<_>>().len(), with.len())
    };
    let [(contests, parts), (choices, standing), (places, voting)] =
        [count(|_| 0), count(|fact| fact.choice), count(|fact| fact.place)];
    parts > contests
        && standing == choices
        && ratio(voting, places) < A_LITTLE_MORE
        && places > 2 * parts
        && choices > parts
}

/// Groups are separate contests only if a choice is in fewer of them than this on average.
const GROUPS_PER_CHOICE: Ratio = percent(120);

/// Whether a column divides the choices into groups that look like separate contests, rather than alliances of parties
/// or winners and losers.
fn groups_look_like_contests(table: &Table, Proposal { judged, .. }: &Proposal, column: &Column) -> bool {
    let facts: Vec<_> = judged.facts.list.iter().filter(|fact| judged.facts.is_choice(fact)).take(MAX_FACTS).collect();
    let value = |row: u32| column.name_code(row as usize);
    let mut groups: BTreeMap<u32, BTreeMap<u32, BTreeMap<u32, u128>>> = BTreeMap::new();
    for fact in facts.iter().filter(|fact| value(fact.row) > 0) {
        *groups.entry(fact.contest).or_default().entry(value(fact.row)).or_default().entry(fact.choice).or_default() +=
            u128::from(fact.figure);
    }
    let is_split = |(contest, groups): &(&u32, &BTreeMap<u32, BTreeMap<u32, u128>>)| {
        let standing =
            judged.contests.iter().find(|sums| sums.contest == **contest).map_or(0, |sums| sums.options.len());
        let rivals = groups.values().filter(|votes| votes.len() > 1);
        let mut ranges: Vec<_> =
            rivals.filter_map(|votes| Some((*votes.values().max()?, *votes.values().min()?))).collect();
        ranges.sort_unstable();
        ratio(ranges.len(), groups.len()) > TWO_THIRDS
            && ratio(groups.values().map(BTreeMap::len).sum::<usize>(), standing) < GROUPS_PER_CHOICE
            && matches!(ranges[..], [.., (second, _), (first, last)] if second > last && ratio(second, first) > FIFTH)
    };
    let mut runs: Vec<_> = facts.iter().map(|fact| (fact.contest, fact.place, value(fact.row))).collect();
    runs.dedup();
    let all = runs.len();
    runs.sort_unstable();
    runs.dedup();
    let is_alliance = |party: &Column| {
        matches!(party.header, Some(Header::Party | Header::List))
            && Groups::by(&[party], table.rows()).determines(column, Tolerance::Mostly)
    };
    let size = |(_, groups): (&u32, &BTreeMap<u32, BTreeMap<u32, u128>>)| {
        groups.values().flat_map(BTreeMap::values).sum::<u128>()
    };
    let split = || groups.iter().filter(is_split);
    (ratio(split().count(), groups.len()) > FEW
        || ratio(split().map(size).sum::<u128>(), groups.iter().map(size).sum::<u128>()) > FEW)
        && (ratio(all, runs.len()) <= A_LITTLE_MORE || vote_alike(&judged.facts, |fact| value(fact.row)) == Some(true))
        && !table.columns.iter().any(is_alliance)
}
