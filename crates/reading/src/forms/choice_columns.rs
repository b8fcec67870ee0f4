//! Finds the choice columns of a wide table: those that add up to a stated total, or else all numeric columns that no
//! header marks as something else.

use std::collections::{BTreeMap, BTreeSet};

use super::doubts::{own_words, shared_words};
use super::evidence::are_parties;
use super::{Proof, similar_turnout};
use crate::column::{Code, Column, Columns, Kind};
use crate::parties;
use crate::sums::{self, Sum};
use crate::table::Table;
use crate::tolerance::{
    A_LITTLE_MORE, ALL_BUT_NEGLIGIBLE, ALL_BUT_SLIPS, BULK, HALF, NEARLY_ALL, NEGLIGIBLE, RARE, Ratio, THIRD, TRACE,
    percent, ratio,
};
use crate::words::{self, Account, Header, Word};

/// The number of rows sampled, and of starting columns tried, by the heuristics for unlabelled totals.
const SAMPLE_SIZE: usize = 100;

/// What a numeric column holds as far as its header or values show: an account line, a code, or `Open` (it may be a
/// choice).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Numbers {
    Account(Account),
    Code(Code),
    Open,
}

impl Numbers {
    /// The account line that the column holds, if any.
    pub(super) fn account(self) -> Option<Account> {
        if let Self::Account(account) = self { Some(account) } else { None }
    }
}

/// The choice columns of one contest, with its title.
#[derive(Clone)]
pub(super) struct ContestColumns<'t> {
    pub(super) title: String,
    pub(super) columns: Vec<&'t Column>,
}

/// One hypothesis about which columns are the choices, grouped by contest.
pub(super) struct Hypothesis<'t> {
    pub(super) proof: Proof,
    pub(super) groups: Vec<ContestColumns<'t>>,
    /// Whether headers or a larger total confirm that the columns add up ballots and not, say, men and women.
    pub(super) known: bool,
    /// The header of an excluded column that may be a choice too, when no header identifies the total.
    pub(super) spare: Option<String>,
}

/// A run of columns that add up to a total column.
struct SummedColumns {
    /// Whether the total is the valid ballots.
    valid: bool,
    /// The indices of the larger totals that this total is a part of.
    above: Vec<usize>,
    size: u128,
    total: usize,
    members: Vec<usize>,
    /// Whether headers confirm that the total counts ballots or votes.
    said: bool,
}

/// The numeric columns of a table, with their roles, their totals and the sums found among them.
struct NumericColumns<'t, 'c> {
    columns: &'c [&'t Column],
    kinds: &'c [Numbers],
    sums: Vec<Sum>,
    sizes: Vec<u128>,
}

/// This many sums or more suggest a census rather than an election.
const CENSUS_SUMS: usize = 6;

/// Proposes sets of choice columns, the likeliest first: those that add up to a total column or, without one, all that
/// are neither account lines nor codes.
pub(super) fn hypotheses<'t>(table: &Table, columns: &[&'t Column], kinds: &[Numbers]) -> Vec<Hypothesis<'t>> {
    let mut sums = sums::of_columns(columns);
    // Ignore "winner = runner-up + margin", which is no total.
    sums.retain(|sum| {
        !(sum.last == sum.first + 1
            && kinds[sum.total] == Numbers::Open
            && sum.parts().any(|part| kinds[part] == Numbers::Account(Account::Other)))
    });
    // With `SPD` = `SPD list` + `SPD people`, keep the sum and drop its parts.
    let begins = |part: usize, sum: &Sum| {
        let (part, total) = (words::norm(&columns[part].name), words::norm(&columns[sum.total].name));
        kinds[sum.total] == Numbers::Open && part.strip_prefix(total.as_str()).is_some_and(|rest| rest.starts_with(' '))
    };
    let named = sums.iter().filter(|sum| sum.parts().all(|part| begins(part, sum)));
    let parts: BTreeSet<usize> = named.flat_map(Sum::parts).collect();
    if !parts.is_empty() {
        let left = |at: &usize| !parts.contains(at);
        let rest: Vec<usize> = (0..columns.len()).filter(left).collect();
        let kinds: Vec<Numbers> = rest.iter().map(|&at| kinds[at]).collect();
        return hypotheses(table, &rest.iter().map(|&at| columns[at]).collect::<Vec<_>>(), &kinds);
    }
    let figures = NumericColumns { columns, kinds, sums, sizes: columns.iter().map(|column| column.whole()).collect() };
    let found = figures.summed_groups();
    let Some(first) = found.first() else { return figures.hypotheses_without_total(table.told.votes_each <= Some(1)) };
    // Valid ballots are a part of all ballots. A census has nested sums too, but many more of them.
    let known =
        first.said || (!first.above.is_empty() && found.len() < CENSUS_SUMS && !columns[first.total].name.is_empty());
    let apart = |group: &SummedColumns| !group.members.iter().any(|member| first.members.contains(member));
    let is_beside = |group: &SummedColumns| {
        std::ptr::eq(group, first)
            || (apart(group) && group.total == first.total)
            || (apart(group)
                && ratio(group.size, first.size) > HALF
                && group.above.iter().any(|total| first.above.contains(total)))
    };
    let of_group = |group: &SummedColumns| group.members.iter().map(|&at| columns[at]).collect::<Vec<_>>();
    // Ignore a group with a column that only repeats the highest vote of each row.
    let repeats = |group: &SummedColumns| {
        let largest = |row: usize| first.members.iter().map(|&at| columns[at].number(row)).max();
        let is_first =
            |at: &usize| (0..columns[*at].cells.len()).all(|row| Some(columns[*at].number(row)) == largest(row));
        !std::ptr::eq(group, first) && group.members.iter().any(is_first)
    };
    let beside: Vec<&SummedColumns> = found.iter().filter(|group| is_beside(group) && !repeats(group)).collect();
    let heading = |group: &&SummedColumns| columns[group.members[0]].above.as_str();
    let headed = beside.iter().enumerate().all(|(at, group)| {
        !heading(group).is_empty() && beside[..at].iter().all(|other| heading(other) != heading(group))
    });
    let title =
        |group: &&SummedColumns| if headed { heading(group).to_owned() } else { columns[group.total].name.clone() };
    let named = |group: &&SummedColumns| ContestColumns {
        title: if beside.len() > 1 { title(group) } else { String::new() },
        columns: of_group(group),
    };
    let groups = beside.iter().map(named).collect();
    let rival = |group: &&SummedColumns| {
        !is_beside(group)
            && !repeats(group)
            && (group.valid, group.above.is_empty()) == (first.valid, first.above.is_empty())
            && ratio(group.size, first.size) > NEGLIGIBLE
    };
    let rivals: Vec<&SummedColumns> = found.iter().filter(rival).collect();
    if let [_] = beside[..]
        && figures.are_separate_contests(first, &rivals)
    {
        let known = known && rivals.iter().all(|group| !group.above.is_empty() || group.said);
        let contests = std::iter::once(first).chain(rivals).map(|group| {
            let columns = of_group(group);
            let shared = shared_words(&columns);
            ContestColumns {
                title: if shared.is_empty() { figures.columns[group.total].name.clone() } else { shared },
                columns,
            }
        });
        return vec![Hypothesis { proof: Proof::Sums, groups: contests.collect(), known, spare: None }];
    }
    let mut all = vec![Hypothesis { proof: Proof::Sums, groups, known, spare: figures.spare(first) }];
    // An unlabelled `a = b + c` may also be winner, runner-up and margin.
    if first.members == [first.total + 1, first.total + 2] && kinds[first.total] == Numbers::Open && !known {
        all.push(Hypothesis::single_contest(Proof::Sums, columns[first.total..first.total + 2].to_vec(), known));
    }
    all.extend(rivals.into_iter().map(|group| Hypothesis::single_contest(Proof::Sums, of_group(group), known)));
    all
}

impl<'t> Hypothesis<'t> {
    /// A hypothesis with a single untitled contest.
    pub(super) fn single_contest(proof: Proof, columns: Vec<&'t Column>, known: bool) -> Self {
        let groups = vec![ContestColumns { title: String::new(), columns }];
        Self { proof, groups, known, spare: None }
    }
}

/// A sum with this many parts is not just valid, invalid and blank ballots.
const MANY_CHOICES: usize = 5;

/// A larger total must exceed a sum by more than one in this many to be a different figure.
const VOTES_PER_INVALID_BALLOT: u128 = 10_000;

/// The votes are at least this share of the ballots cast.
const MIN_VALID_SHARE: Ratio = percent(70);

/// The fewest rows in which a pattern between columns is more than chance.
const MIN_ROWS: usize = 4;

/// A row with up to this many votes shows nothing, since small numbers match by chance.
const FEW_VOTES: u64 = 20;

impl<'t> NumericColumns<'t, '_> {
    fn account(&self, at: usize) -> Option<Account> {
        self.kinds[at].account()
    }

    /// The groups of columns that add up to a total column, those likeliest to be the choices first.
    fn summed_groups(&self) -> Vec<SummedColumns> {
        let mut found: Vec<SummedColumns> = self.sums.iter().filter_map(|sum| self.group(sum)).collect();
        // If one total is another plus a column, that column holds the invalid ballots, whatever its header.
        let holds = |all: &SummedColumns, part: &SummedColumns| {
            part.members.len() < all.members.len() && part.members.iter().all(|member| all.members.contains(member))
        };
        let larger: Vec<bool> = found
            .iter()
            .map(|group| found.iter().any(|other| !other.above.is_empty() && holds(group, other)))
            .collect();
        let mut larger = larger.into_iter();
        found.retain(|_| !larger.next().unwrap_or(false));
        // Drop tiny sums, such as invalid ballots broken down by reason.
        let most = found.iter().map(|group| group.size).max().unwrap_or(0);
        found.retain(|group| group.valid || ratio(group.size, most) > NEGLIGIBLE);
        found.sort_by_key(|group| std::cmp::Reverse((group.valid, !group.above.is_empty(), group.size)));
        found
    }

    /// Selects the parts of a sum that may be choices; `None` if they do not look like competing choices.
    fn group(&self, sum: &Sum) -> Option<SummedColumns> {
        let total = self.account(sum.total);
        let chosen: u128 = sum.parts().filter(|part| self.account(*part).is_none()).map(|part| self.sizes[part]).sum();
        // Voters are not a part of the votes, so within such a sum the word is a party's name. So is any part of the
        // valid votes that is not a kind of ballot.
        let voters = |at: usize| match self.account(at) {
            Some(Account::Electors) => {
                total != Some(Account::Electors) && (total != Some(Account::Total) || self.sizes[at] < chosen)
            }
            Some(Account::Part | Account::Other) => total == Some(Account::Valid),
            _ => false,
        };
        // A column of percentages for a choice without votes is zero in most rows and looks like counts.
        let is_share = |column: &Column| column.whole() == 0 && (0..column.cells.len()).any(|row| column.is_part(row));
        let is_member = |at: &usize| {
            let column = self.columns[*at];
            (self.account(*at).is_none() || voters(*at)) && column.kind == Kind::Figure && !is_share(column)
        };
        let members: Vec<usize> = sum.parts().filter(is_member).collect();
        let columns: Vec<&Column> = members.iter().map(|&at| self.columns[at]).collect();
        // Abstentions, spoilt ballots and the choices may add up to the registered voters.
        let invalid = sum.parts().any(|part| self.account(part) == Some(Account::Invalid));
        let nobody = total == Some(Account::Invalid) || (total == Some(Account::Electors) && !invalid);
        let subtotal = |part: usize| self.sums.iter().any(|other| other.total == part);
        if members.len() < 2
            || nobody
            || sum.parts().any(subtotal)
            || !contested(&columns)
            || differ_by_sex(&columns)
            || differ_by_method(&columns)
        {
            return None;
        }
        let said = matches!(total, Some(Account::Valid | Account::Ballots))
            || self.columns[sum.total].header == Some(Header::Votes)
            || invalid
            || self.is_of_ballots(sum.total);
        // Valid, invalid and blank ballots add up too, but one of them dominates.
        if !said && members.len() < MANY_CHOICES && !competes(&columns, BULK) {
            return None;
        }
        let size = self.sizes[sum.total];
        // Two allied parties add up too, but to far less than the valid votes.
        let stated = |at: &usize| self.account(*at) == Some(Account::Valid) && self.sizes[*at] > 0;
        let mut valid = (0..self.columns.len()).filter(stated).peekable();
        if valid.peek().is_some() && valid.all(|at| ratio(size, self.sizes[at]) < HALF) {
            return None;
        }
        // Valid ballots are themselves a part of all ballots.
        let larger = |other: &&Sum| {
            other.parts().contains(&sum.total) && self.sizes[other.total] > size + size / VOTES_PER_INVALID_BALLOT
        };
        Some(SummedColumns {
            valid: total == Some(Account::Valid),
            above: self.sums.iter().filter(larger).map(|other| other.total).collect(),
            size,
            total: sum.total,
            said,
            members,
        })
    }

    /// Whether column `total` is slightly below or equal to a column of ballots cast in nearly every row.
    fn is_of_ballots(&self, total: usize) -> bool {
        let rows = self.columns[total].cells.len();
        let within = |ballots: usize| {
            let pairs = (0..rows).map(|row| (self.columns[total].number(row), self.columns[ballots].number(row)));
            let pairs: Vec<(u64, u64)> = pairs.filter(|(sum, all)| *sum > 0 && *all > 0).collect();
            let fits = pairs.iter().filter(|(sum, all)| sum <= all && ratio(sum, all) >= MIN_VALID_SHARE);
            pairs.len() >= MIN_ROWS && ratio(fits.count(), pairs.len()) > ALL_BUT_SLIPS
        };
        let ballots = |at: &usize| *at != total && self.account(*at) == Some(Account::Ballots);
        (0..self.columns.len()).filter(ballots).any(within)
    }

    /// Whether these sums are separate contests with the same voters: they share no column, have similar turnout, and
    /// no column totals them all.
    fn are_separate_contests(&self, first: &SummedColumns, others: &[&SummedColumns]) -> bool {
        let all: Vec<&SummedColumns> = std::iter::once(first).chain(others.iter().copied()).collect();
        let apart = |one: &SummedColumns, other: &SummedColumns| {
            !one.members.iter().any(|member| other.members.contains(member))
        };
        let sizes = all.iter().map(|group| group.size);
        let (least, most) = (sizes.clone().min().unwrap_or(0), sizes.clone().max().unwrap_or(0));
        let together: u128 = sizes.sum();
        let is_sum = |size: &u128| ratio(size.abs_diff(together), together) <= TRACE;
        all.len() > 1
            && all.iter().enumerate().all(|(at, one)| all[at + 1..].iter().all(|other| apart(one, other)))
            && ratio(least, most) > THIRD
            && !self.sizes.iter().any(is_sum)
    }

    /// Whether column `at` may be a choice: it does not exceed a stated total of votes or ballots in most rows.
    fn may_be_votes(&self, at: usize) -> bool {
        let sums = [Account::Valid, Account::Ballots, Account::Total];
        let all = |of: usize| self.account(of).is_some_and(|account| sums.contains(&account)) && self.sizes[of] > 0;
        let rows = self.columns[at].cells.len();
        let more = |row: &usize, of: usize| {
            let stated = self.columns[of].number(*row);
            stated > 0 && self.columns[at].number(*row) > stated
        };
        rows < MIN_ROWS
            || !(0..self.columns.len())
                .any(|of| all(of) && ratio((0..rows).filter(|row| more(row, of)).count(), rows) > HALF)
    }

    /// Proposes sets of choice columns for a table in which no column is their exact total.
    fn hypotheses_without_total(&self, has_one_vote: bool) -> Vec<Hypothesis<'t>> {
        // The parts of the registered voters or of the invalid ballots are not choices.
        let nobody = |sum: &&Sum| matches!(self.account(sum.total), Some(Account::Electors | Account::Invalid));
        let mut used: BTreeSet<usize> = self.sums.iter().filter(nobody).flat_map(Sum::parts).collect();
        used.extend(self.sums.iter().map(|sum| sum.total));
        let is_open = |at: &usize| self.kinds[*at] == Numbers::Open && self.columns[*at].kind == Kind::Figure;
        let open: Vec<usize> = (0..self.columns.len()).filter(|at| is_open(at) && !used.contains(at)).collect();
        let within: Vec<usize> = open.iter().copied().filter(|at| self.may_be_votes(*at)).collect();
        // If nearly all columns exceed the stated total, it is the total of something else.
        let options = if within.len() > 1 { within } else { open };
        let mut options = only_vote_columns(options.into_iter().map(|at| self.columns[at]).collect());
        options = self.run_equal_to_valid_votes(&options).unwrap_or(options);
        let voters = unlabelled_voters_column(&options).map(|at| options.remove(at));
        // The supposed voters may be a winner next to the losers' sum, if its header is capitalised like theirs.
        let is_small = |column: &Column| column.name.starts_with(char::is_lowercase);
        let spare = voters.filter(|voters| !is_small(voters) || options.iter().filter(|one| is_small(one)).count() > 1);
        if let Some(other) =
            near_total_column(&options).or_else(|| margin_column(&options)).or_else(|| others_subtotal_column(&options))
        {
            options.remove(other);
        }
        let accounts = self.kinds.iter().filter_map(|kind| kind.account()).any(|account| account < Account::Total);
        let proof = if accounts { Proof::Headers } else { Proof::Shape };
        let groups = by_heading(options.clone());
        let mut found = vec![Hypothesis { proof, groups, known: false, spare: None }];
        found.extend(by_prefix(&options).map(|groups| Hypothesis { proof, groups, known: false, spare: None }));
        found.extend(self.with_invalid(&options).map(|columns| Hypothesis::single_contest(proof, columns, false)));
        let rest = has_one_vote.then(|| within_ballots(&options, self.columns, self.kinds)).flatten();
        found.splice(0..0, rest.map(|columns| Hypothesis::single_contest(proof, columns, false)));
        for side in &mut found {
            side.spare = spare.map(|column| column.name.clone());
        }
        // Voting methods are not choices.
        found.retain(|side| {
            side.groups[0].columns.len() > 1 && !side.groups.iter().all(|group| differ_by_method(&group.columns))
        });
        found
    }

    /// Splits `options` at the account columns between them, and returns the run that equals the valid votes in most
    /// rows although the other options are non-zero there.
    fn run_equal_to_valid_votes(&self, options: &[&'t Column]) -> Option<Vec<&'t Column>> {
        let accounts = || self.columns.iter().zip(self.kinds).filter(|(_, kind)| kind.account().is_some());
        let (valid, _) = accounts().find(|(_, kind)| kind.account() == Some(Account::Valid))?;
        let rows = valid.cells.len();
        let makes = |run: &&[&Column]| {
            let exact = |row: &usize| run.sum_in(*row) == valid.number(*row) && options.sum_in(*row) > run.sum_in(*row);
            run.len() > 1
                && ratio(
                    (0..rows).filter(|row| valid.number(*row) > FEW_VOTES).filter(exact).count(),
                    rows.max(MIN_ROWS),
                ) > HALF
        };
        let between: Vec<usize> = accounts().map(|(column, _)| column.at).collect();
        let beside = |one: &&Column, next: &&Column| !between.iter().any(|at| (one.at..next.at).contains(at));
        options.chunk_by(beside).find(makes).map(<[_]>::to_vec)
    }

    /// The choices plus the supposed invalid-ballots column, if that is large and the only account line: its header may
    /// be a candidate's name.
    fn with_invalid(&self, options: &[&'t Column]) -> Option<Vec<&'t Column>> {
        let mut accounts = (0..self.columns.len()).filter(|at| self.account(*at).is_some());
        let only = accounts.next().filter(|_| accounts.next().is_none())?;
        let all = options.whole();
        let many =
            self.account(only) == Some(Account::Invalid) && ratio(self.sizes[only], all) > RARE && options.len() > 1;
        // Next to known parties, take the header at its word.
        let many = many && !are_parties(options);
        many.then(|| {
            let mut columns = [options, &[self.columns[only]]].concat();
            columns.sort_by_key(|column| column.at);
            columns
        })
    }

    /// The header of an unused column that casts doubt on an unlabelled sum: the first of a run that nearly adds up to
    /// one of its members, which would then be a subtotal and not a choice.
    fn spare(&self, first: &SummedColumns) -> Option<String> {
        let summed = |at: usize| self.sums.iter().any(|sum| sum.total == at || sum.parts().contains(&at));
        let is_spare =
            |at: &usize| self.kinds[*at] == Numbers::Open && !summed(*at) && ratio(self.sizes[*at], first.size) > TRACE;
        let spare: Vec<usize> = (0..self.columns.len()).filter(|at| !first.said && is_spare(at)).collect();
        // In a few rows, one candidate may equal two others by chance.
        let total = self.columns[first.total];
        if !spare.is_empty()
            && total.cells.len() < MIN_ROWS
            && self.kinds[first.total] == Numbers::Open
            && first.above.is_empty()
        {
            return Some(total.name.clone());
        }
        let makes = |run: &&[usize]| {
            let made: u128 = run.iter().map(|&at| self.sizes[at]).sum();
            let is_made = |part: &usize| made <= self.sizes[*part] && ratio(made, self.sizes[*part]) > HALF;
            run.len() > 1 && first.members.iter().any(is_made)
        };
        spare.chunk_by(|one, next| one + 1 == *next).find(makes).map(|run| self.columns[run[0]].name.clone())
    }
}

/// Choices that reach this share of the ballots nearly add up to them.
const NEARLY_THE_BALLOTS: Ratio = percent(85);

/// If all columns together exceed the ballots, finds the run of adjacent ones that nearly adds up to them; the rest may
/// be codes or unrecognised account lines.
fn within_ballots<'t>(columns: &[&'t Column], figures: &[&Column], kinds: &[Numbers]) -> Option<Vec<&'t Column>> {
    let stated = |account| figures.iter().zip(kinds).filter(move |(_, kind)| kind.account() == Some(account));
    let ballots = [Account::Valid, Account::Ballots, Account::Total].into_iter().find_map(|account| {
        stated(account)
            .map(|(column, _)| *column)
            .max_by_key(|column| column.whole())
            .filter(|column| column.whole() > 0)
    })?;
    let all = ballots.cells.len();
    let rows: Vec<usize> = (0..all).step_by(all / SAMPLE_SIZE + 1).filter(|row| ballots.number(*row) > 0).collect();
    let held = |run: &[&Column], fits: fn(u128, u128) -> bool| {
        let fitting = rows.iter().filter(|row| fits(run.sum_in(**row).into(), ballots.number(**row).into()));
        ratio(fitting.count(), rows.len()) > ALL_BUT_SLIPS
    };
    let longest = |first: usize| {
        let rest = &columns[first..];
        let ends: Vec<usize> = (1..=rest.len()).collect();
        &rest[..ends.partition_point(|end| held(&rest[..*end], |sum, ballots| sum <= ballots))]
    };
    let makes = |run: &&[&Column]| {
        rows.len() > 2
            && run.len() > 1
            && held(run, |sum, ballots| ratio(sum, ballots) >= NEARLY_THE_BALLOTS)
            && contested(run)
    };
    (0..columns.len().min(SAMPLE_SIZE))
        .map(longest)
        .find(makes)
        .filter(|run| ratio(columns.whole(), run.whole()) > A_LITTLE_MORE)
        .map(<[_]>::to_vec)
}

/// Groups choice columns into contests by the heading above them, if each has several choices and a similar turnout.
/// Falls back on years or prefixes in the headers, and finally on a single contest.
fn by_heading(columns: Vec<&Column>) -> Vec<ContestColumns<'_>> {
    let mut groups: Vec<ContestColumns> = Vec::new();
    for column in &columns {
        match groups.last_mut().filter(|group| group.title == column.above) {
            Some(group) => group.columns.push(column),
            None => groups.push(ContestColumns { title: column.above.clone(), columns: vec![column] }),
        }
    }
    let size = |group: &ContestColumns| group.columns.whole();
    let most = groups.iter().map(size).max().unwrap_or(0);
    // Offices may have different numbers of seats, and constituencies of voters.
    let are_named =
        [Word::Office, Word::Constituency].iter().any(|word| groups.iter().all(|group| word.is_in(&group.title)));
    let contests = groups.len() > 1
        && groups.iter().all(|group| {
            !group.title.is_empty() && group.columns.len() > 1 && (are_named || ratio(size(group), most) > HALF)
        });
    if contests {
        return groups;
    }
    let apart = by_number(&columns)
        .or_else(|| {
            by_prefix(&columns)
                .filter(|groups| groups.iter().all(|group| Word::Office.is_in(&group.title)) || vote_alike(groups))
        })
        .or_else(|| by_question(&columns));
    apart.unwrap_or_else(|| vec![ContestColumns { title: String::new(), columns }])
}

/// Groups columns by title, in order of each title's first occurrence.
pub(super) fn grouped<'t>(columns: impl IntoIterator<Item = (String, &'t Column)>) -> Vec<ContestColumns<'t>> {
    let (mut groups, mut known) = (Vec::<ContestColumns>::new(), BTreeMap::new());
    for (title, column) in columns {
        let at = *known.entry(title).or_insert_with_key(|title| {
            groups.push(ContestColumns { title: title.clone(), columns: Vec::new() });
            groups.len() - 1
        });
        groups[at].columns.push(column);
    }
    groups
}

/// Groups choice columns by the year, round or number in their headers: `Trump 2020` and `Clinton 2016`, `Royal` and
/// `Royal2`. Groups other than years must have a similar turnout.
fn by_number<'t>(columns: &[&'t Column]) -> Option<Vec<ContestColumns<'t>>> {
    let groups = grouped(columns.iter().map(|&column| {
        let name = column.name.trim_end();
        let number = || name[name.trim_end_matches(|letter: char| letter.is_ascii_digit()).len()..].to_owned();
        (words::election_of(name).unwrap_or_else(number), column)
    }));
    // An undated `Lab` may be this year's column next to `Lab 2019`.
    let (dated, others): (Vec<&Column>, Vec<&Column>) =
        columns.iter().partition(|column| words::election_of(&column.name).is_some());
    let has_twin = |column: &&&Column| dated.iter().any(|other| other.name.contains(&column.name));
    let years = || others.is_empty() || others.iter().filter(has_twin).nth(1).is_some();
    let several = groups.len() > 1 && groups.iter().all(|group| group.columns.len() > 1);
    (several && (years() || vote_alike(&groups))).then_some(groups)
}

/// Groups choice columns by a header prefix that is neither a party nor a voting method: `Mayor - Lee`, `Clerk: Day`.
fn by_prefix<'t>(columns: &[&'t Column]) -> Option<Vec<ContestColumns<'t>>> {
    let titled = |&column: &&'t Column| {
        Some(([" - ", ": ", " / "].iter().find_map(|sign| column.name.split_once(sign))?.0.to_owned(), column))
    };
    let groups = grouped(columns.iter().map(titled).collect::<Option<Vec<_>>>()?);
    (groups.len() > 1
        && groups
            .iter()
            .all(|group| group.columns.len() > 1 && !parties::is_party(&group.title) && !words::is_way(&group.title)))
    .then_some(groups)
}

/// Whether these contests have a similar turnout in most rows.
pub(super) fn vote_alike(groups: &[ContestColumns]) -> bool {
    let rows = groups[0].columns[0].cells.len();
    let sums = (0..rows)
        .zip(0_u32..)
        .flat_map(|(row, place)| groups.iter().map(move |group| (place, group.columns.sum_in(row))));
    similar_turnout(rows, sums)
}

/// Groups choice columns by the first word of their headers (`president_ash`, `president_birch`, `prop1_yes`,
/// `prop1_no`), if the groups have a similar turnout.
fn by_question<'t>(columns: &[&'t Column]) -> Option<Vec<ContestColumns<'t>>> {
    let titled = |&column: &&'t Column| {
        let said = words::norm(&column.name);
        said.split_once(' ').filter(|(title, _)| !words::is_way(title)).map(|(title, _)| (title.to_owned(), column))
    };
    let mut groups = grouped(columns.iter().map(titled).collect::<Option<Vec<_>>>()?);
    // Drop `governor_total` next to `governor_ash`. It may exceed their sum, since minor candidates may lack a column.
    for group in &mut groups {
        let is_total =
            |column: &Column| words::norm(&column.name).split_once(' ').is_some_and(|(_, own)| own == "total");
        let others = group.columns.iter().filter(|column| !is_total(column)).map(|column| column.whole()).sum::<u128>();
        group.columns.retain(|column| !is_total(column) || column.whole() < others);
    }
    let several = groups.len() > 1 && groups.iter().all(|group| group.columns.len() > 1);
    (several && vote_alike(&groups)).then_some(groups)
}

/// Keeps only the vote columns if candidates have other columns too, as with `AshVotes` and `AshSeats`; otherwise keeps
/// all.
fn only_vote_columns(columns: Vec<&Column>) -> Vec<&Column> {
    let own = |column: &Column| {
        let said = words::norm(&column.name);
        said.split(' ').filter(|word| !words::speaks_of_votes(word)).map(str::to_owned).collect::<Vec<_>>()
    };
    let (votes, others): (Vec<&Column>, Vec<&Column>) =
        columns.iter().partition(|column| words::speaks_of_votes(&column.name));
    let people: Vec<Vec<String>> = votes.iter().map(|column| own(column)).collect();
    let others: Vec<Vec<String>> = others.iter().map(|column| own(column)).collect();
    let is_of =
        |said: &Vec<String>, name: &Vec<String>| !name.is_empty() && name.iter().all(|word| said.contains(word));
    let beside = people.iter().filter(|name| others.iter().any(|said| is_of(said, name))).count();
    let all = !others.is_empty() && others.iter().all(|said| people.iter().any(|name| is_of(said, name)));
    if votes.len() > 1 && (all || ratio(beside, votes.len()) > HALF) { votes } else { columns }
}

/// The most that a column headed as a total may be, relative to the listed choices.
const LABELLED_TOTAL_EXCESS: Ratio = percent(150);

/// The fewest rows in which a near match with the others' sum is more than chance.
const MIN_ROWS_FOR_NEAR_TOTAL: usize = 10;

/// The index of a column that equals or slightly exceeds the sum of the others in nearly every row. It is a total that
/// includes unlisted minor candidates: nobody wins just over half of the votes everywhere.
fn near_total_column(columns: &[&Column]) -> Option<usize> {
    let rows = columns.first().map_or(0, |column| column.cells.len());
    let largest = (0..columns.len()).max_by_key(|at| columns[*at].whole()).filter(|_| columns.len() > 2)?;
    // Allow a larger gap if the header says total.
    let most = if words::has_total(&columns[largest].name) { LABELLED_TOTAL_EXCESS } else { A_LITTLE_MORE };
    let (mut all, mut near) = (0, 0);
    for row in 0..rows {
        let sum = u128::from(columns.sum_in(row));
        let one = u128::from(columns[largest].number(row));
        let others = sum - one;
        all += usize::from(others > 0);
        near += usize::from(others > 0 && one >= others && ratio(one, others) <= most);
    }
    (all >= MIN_ROWS_FOR_NEAR_TOTAL && ratio(near, all) > ALL_BUT_SLIPS).then_some(largest)
}

/// The index of an unlabelled registered-voters column: the largest one, if it is hardly ever below another column that
/// nearly totals the rest.
fn unlabelled_voters_column(columns: &[&Column]) -> Option<usize> {
    let largest = (0..columns.len()).max_by_key(|at| columns[*at].whole())?;
    let mut rest = columns.to_vec();
    let voters = rest.remove(largest);
    let ballots = rest[near_total_column(&rest)?];
    let rows = voters.cells.len();
    (ratio((0..rows).filter(|row| voters.number(*row) >= ballots.number(*row)).count(), rows) > ALL_BUT_SLIPS)
        .then_some(largest)
}

/// The evidence needed to take a column for the highest vote or the margin.
const LEAD_EVIDENCE: u64 = 14 * sums::BIT;

/// The cap on the row count in the test that a column's values vary.
const MAX_VALUES_EXPECTED: usize = 20;

/// The index of the first or last column, if it only repeats each row's highest vote or winning margin.
fn margin_column(columns: &[&Column]) -> Option<usize> {
    let rows = columns.first().filter(|_| columns.len() > 2)?.cells.len().min(SAMPLE_SIZE);
    let holds = |at: usize, is_margin: bool| {
        let fits = |row: usize| {
            let others = columns.iter().filter(|other| other.at != columns[at].at);
            let (first, second) = others
                .map(|other| other.number(row))
                .fold((0, 0), |(first, second), figure| (first.max(figure), second.max(first.min(figure))));
            let own = columns[at].number(row);
            (own == if is_margin { first - second } else { first }).then(|| sums::bits(own))
        };
        (0..rows).map(fits).sum::<Option<u64>>().is_some_and(|weight| weight > LEAD_EVIDENCE)
    };
    let varies = |at: &usize| rows > 2 && ratio(columns[*at].distinct, rows.min(MAX_VALUES_EXPECTED)) > HALF;
    [columns.len() - 1, 0].into_iter().filter(varies).find(|at| holds(*at, true) || holds(*at, false))
}

/// The evidence needed to take a column for the subtotal of the smaller choices.
const OTHERS_EVIDENCE: u64 = 20 * sums::BIT;

/// The most leading choices that an "others" subtotal may leave out.
const MAX_LEADERS_EXCLUDED: usize = 5;

/// The index of the last column, if it is the sum of all others but the largest few, like an "others" subtotal.
fn others_subtotal_column(columns: &[&Column]) -> Option<usize> {
    let (last, others) = columns.split_last()?;
    let mut others = others.to_vec();
    others.sort_by_cached_key(|column| column.whole());
    let rows = last.cells.len().min(SAMPLE_SIZE);
    let makes = |smaller: usize| {
        let fits = |row| (others[..smaller].sum_in(row) == last.number(row)).then(|| sums::bits(last.number(row)));
        (0..rows).map(fits).sum::<Option<u64>>().is_some_and(|weight| weight > OTHERS_EVIDENCE)
    };
    (2..others.len()).rev().take(MAX_LEADERS_EXCLUDED).any(makes).then_some(others.len())
}

/// Whether the headers differ only by words for men and women.
fn differ_by_sex(columns: &[&Column]) -> bool {
    let shared = shared_words(columns);
    let own = |column: &&Column| {
        let own = own_words(&column.name, &shared);
        !own.is_empty() && own.split(' ').all(|word| Word::Sex.has(word))
    };
    !shared.is_empty() && columns.iter().all(own)
}

/// Whether most headers differ only by the voting method, such as postal or early.
fn differ_by_method(columns: &[&Column]) -> bool {
    let shared = shared_words(columns);
    let is_way =
        |column: &&&Column| words::is_way(&own_words(column.name.split('/').next().unwrap_or_default(), &shared));
    ratio(columns.iter().filter(is_way).count(), columns.len()) > HALF
}

/// Whether columns look like competing choices. They are account lines instead if one holds over 90 % in nearly every
/// row, or if they nearly always decrease from left to right.
pub(crate) fn contested(columns: &[&Column]) -> bool {
    competes(columns, NEARLY_ALL)
}

/// The fewest rows in which a descending order of the columns is more than chance.
const MIN_DESCENDING_ROWS: usize = 8;

/// Like [`contested`], with `most` as the share of a row above which one column dominates it.
fn competes(columns: &[&Column], most: Ratio) -> bool {
    let (mut rows, mut falls) = (0, 0);
    let mut lone = vec![0_usize; columns.len()];
    for row in 0..columns.first().map_or(0, |column| column.cells.len()) {
        let figures: Vec<u64> = columns.iter().map(|column| column.number(row)).collect();
        let sum: u128 = figures.iter().map(|figure| u128::from(*figure)).sum();
        if sum <= u128::from(FEW_VOTES) {
            continue;
        }
        rows += 1;
        falls += usize::from(figures.is_sorted_by(|one, next| one >= next));
        for (lone, figure) in lone.iter_mut().zip(&figures) {
            *lone += usize::from(ratio(figure, sum) > most);
        }
    }
    let alone = lone.iter().any(|lone| ratio(lone, rows) > ALL_BUT_SLIPS);
    rows < MIN_ROWS
        || !(alone || (columns.len() > 2 && rows >= MIN_DESCENDING_ROWS && ratio(falls, rows) > ALL_BUT_NEGLIGIBLE))
}
