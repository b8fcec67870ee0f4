//! Reasons to doubt that the columns of a wide table are choices, or that their figures are votes.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use saylau_tally::message::{Message, say};

use super::Proof;
use super::choice_columns::{ContestColumns, Numbers, contested};
use crate::column::{Code, Column, Columns, Kind};
use crate::shares;
use crate::table::Table;
use crate::tolerance::{ALL_BUT_SLIPS, FIFTH, HALF, NEARLY_ALL, NEGLIGIBLE, RARE, Ratio, THIRD, percent, ratio};
use crate::words::{self, Account, Header, Word};

/// The supposed choice columns of a wide table with their context, to be checked for plausibility.
pub(super) struct ChoiceChecks<'t, 'c> {
    pub table: &'t Table,
    /// All numeric columns.
    pub figures: &'c [&'t Column],
    /// The role of each of `figures`.
    pub kinds: &'c [Numbers],
    /// The supposed choice columns.
    pub columns: &'c [&'t Column],
    /// The supposed choice columns, grouped by contest.
    pub groups: &'c [ContestColumns<'t>],
    /// Whether there is any evidence that the figures are votes.
    pub clear: bool,
}

/// Up to this many rows may hold the same count by chance.
const MAX_TIED_ROWS: usize = 5;

/// A column this many times smaller than another is negligible next to it.
const TINY_FACTOR: u128 = 200;

/// In up to this many rows, it means nothing that one column always leads.
const MAX_ROWS_LED_BY_CHANCE: usize = 20;

/// With fewer voters than this, every one of them may have cast a valid vote.
const MIN_VOTERS: u128 = 1000;

/// The most columns in a breakdown of voters, such as by age or sex.
const MAX_VOTER_GROUPS: usize = 6;

/// Votes at this share of the registered voters or more contradict them; late registrations explain less.
const TOO_MANY_VOTES: Ratio = percent(105);

/// A column that looks like codes may still be a choice if it is less than this many times the largest choice.
const CODE_SIZE_FACTOR: u128 = 20;

impl ChoiceChecks<'_, '_> {
    /// The first reason to doubt that the columns are choices or that their figures are votes.
    pub(super) fn why(&self, proof: Proof) -> Option<Message> {
        let above = shared_words(self.columns);
        let says = |word: &&str| !Word::Joint.has(word) && !Word::Kind.has(word);
        let above = above.split(' ').filter(says).collect::<Vec<_>>().join(" ");
        let votes = matches!(above.split(' ').next(), Some("" | "vote" | "votes"))
            || matches!(words::header(&above), Some(Header::Votes | Header::Party | Header::List | Header::Choice));
        let proven = proof == Proof::Sums && self.clear;
        let account = words::account(&above).filter(|account| !matches!(account, Account::Total | Account::Valid));
        // A shared word that is just a name, such as that of the candidates' party, is harmless if these are clearly
        // votes.
        let titled = account.is_some() || !(votes || proven || (self.clear && words::is_name(&above)));
        let title = || titled.then(|| say!("“{above}” stands above them all."));
        if proof < Proof::Sums {
            return self.doubt_without_sum().or_else(title);
        }
        // A column of spoilt ballots shows that this is an election.
        let spoilt = self.kinds.iter().any(|kind| kind.account() == Some(Account::Invalid));
        if self.clear || spoilt {
            title()
        } else {
            Some(say!("They add up to another column, but no header says what it is."))
        }
    }

    /// A reason to doubt choices that no exact sum confirms: a stated total contradicts them, or they look like account
    /// lines or other statistics.
    fn doubt_without_sum(&self) -> Option<Message> {
        let (first, last) = (self.columns[0].at, self.columns[self.columns.len() - 1].at);
        let texts = self.table.columns[first..last].iter().any(|column| column.kind == Kind::Text);
        let constant = |column: &&Column| column.filled > MAX_TIED_ROWS && column.distinct == 1 && column.whole() > 0;
        let headed = matches!(words::header(&shared_words(self.columns)), Some(Header::Votes | Header::Party));
        let account = |group: &ContestColumns| {
            // A write-in column shows that these are candidates.
            group.columns.len() > 2
                && !group.columns.iter().any(|column| Word::Unnamed.heads(&column.name))
                && ((!headed && nested(&group.columns)) || !contested(&group.columns))
        };
        let lines = texts || self.columns.iter().any(constant) || self.groups.iter().any(account);
        let shared = if headed { shared_words(self.columns) } else { String::new() };
        // A word such as `total` within a header decides nothing, but is worth a question.
        let total = |column: &&&Column| {
            let said = own_words(&column.name, &shared);
            said.split(' ').any(|word| matches!(word, "total" | "totals" | "valid" | "turnout"))
        };
        let total = || self.columns.iter().find(total).map(|column| say!("“{}” is called a total.", column.name));
        // Without account lines or other evidence, nothing shows that these are votes.
        let account = self.kinds.iter().filter_map(|kind| kind.account()).any(|account| account < Account::Part);
        let silent = !self.table.head.is_empty() && !self.clear && !account;
        let mut beside = self.figures.iter().zip(self.kinds).rev();
        beside
            .find_map(|(column, kind)| self.contradicts(column, *kind))
            .or_else(|| lines.then(|| say!("They add up to no stated figure and look like lines of an account.")))
            .or_else(total)
            .or_else(|| {
                silent.then(|| {
                    say!("No header says that these are votes; they could be other figures, such as population.")
                })
            })
    }

    /// A reason to think that the columns are not competing choices, for use when nothing else shows that they are
    /// votes. Polling stations also report voters by age and ballots by post.
    pub(super) fn not_competing(&self, proof: Proof) -> Option<Message> {
        let mut columns = self.columns.to_vec();
        columns.sort_by_cached_key(|column| Reverse(column.whole()));
        let [first, second, ref rest @ ..] = columns[..] else { return None };
        if words::is_answer(&first.name) {
            return None;
        }
        let alone = rest.is_empty() || (proof < Proof::Sums && ratio(second.whole(), first.whole()) > THIRD);
        if alone && self.is_within(second, first) {
            return Some(say!("“{}” is never more than “{}”, so it may be a part of it.", second.name, first.name));
        }
        if proof < Proof::Sums
            && TINY_FACTOR * second.whole() < first.whole()
            && !self.table.has(&[Account::Valid, Account::Invalid])
        {
            return Some(say!("They add up to no stated figure and look like lines of an account."));
        }
        // A name may contain an election term, but then it has several words and the last is capitalised.
        let is_label = |column: &Column| {
            !words::is_name(&column.name)
                && column.name.rsplit_once(' ').is_none_or(|(_, last)| last.starts_with(char::is_lowercase))
        };
        let of_choices = matches!(words::header(&shared_words(&columns)), Some(Header::Choice | Header::List));
        if are_no_names(first, second) || (is_label(first) && is_label(second) && !of_choices) {
            return Some(say!("“{}” and “{}” don't look like names.", first.name, second.name));
        }
        let electors =
            self.figures.iter().zip(self.kinds).filter(|(_, kind)| kind.account() == Some(Account::Electors));
        let electors = electors.max_by_key(|(column, _)| column.whole()).filter(|_| self.groups.len() == 1);
        self.groups_of_voters().or_else(|| electors.and_then(|(column, kind)| self.contradicts(column, *kind)))
    }

    /// Whether column `part` looks like a subset of `whole`: it is never larger. Since a winner may lead everywhere
    /// too, `whole` must also have a header unlike a name, or a percentage column must relate the two.
    fn is_within(&self, part: &Column, whole: &Column) -> bool {
        let rows = self.table.rows();
        let is_code = whole.name.contains('_') || whole.name.starts_with(char::is_lowercase);
        rows > MAX_ROWS_LED_BY_CHANCE
            && (0..rows).all(|row| part.number(row) <= whole.number(row))
            && (is_code || shares::is_part_of(self.table, part, whole))
    }

    /// An objection if a few columns add up exactly to the voters and there are no valid or invalid ballots: they may
    /// be groups of voters.
    fn groups_of_voters(&self) -> Option<Message> {
        let all = self.columns.whole();
        if all < MIN_VOTERS
            || self.columns.len() > MAX_VOTER_GROUPS
            || self.table.has(&[Account::Valid, Account::Invalid])
        {
            return None;
        }
        let is_sum = |column: &&&Column| {
            column.whole() == all && words::hints_at_account(&column.name) && !words::speaks_of_votes(&column.name)
        };
        self.figures
            .iter()
            .find(is_sum)
            .map(|voters| say!("They add up to “{}”, so they may be groups of voters.", voters.name))
    }

    /// An objection if another column contradicts the choices: it is a total that they do not match, or a supposed code
    /// that may be one more choice.
    fn contradicts(&self, column: &Column, kind: Numbers) -> Option<Message> {
        match kind {
            Numbers::Code(Code::Maybe) if !self.clear || self.is_like_them(column) => {
                let all: BTreeSet<usize> = self.columns.iter().chain([&column]).map(|column| column.at + 1).collect();
                let all = all.iter().map(usize::to_string).collect::<Vec<_>>().join(",");
                Some(say!("“{}” may be one more of them. If so, add --column option={all}.", column.name))
            }
            Numbers::Account(Account::Electors) if column.whole() > 0 && !words::is_away(&column.name) => {
                let (all, electors) = (self.columns.whole(), column.whole());
                let most = electors.saturating_mul(self.table.told.votes_each.unwrap_or(1).into());
                let apart = ratio(all, electors) <= RARE || ratio(all, most) >= TOO_MANY_VOTES;
                (all > 0 && apart).then(|| say!("They make more or far less than “{}”.", column.name))
            }
            // A small arithmetic error in the source is no contradiction.
            Numbers::Account(Account::Valid | Account::Ballots) if self.nearly_make(column) => None,
            Numbers::Account(Account::Valid) if only_losers_missing(self.columns, column) => None,
            Numbers::Account(Account::Valid | Account::Ballots) if self.has_several_votes(column) => None,
            // The choices cannot have more votes than the total.
            Numbers::Account(account @ (Account::Valid | Account::Ballots | Account::Total)) => {
                let stated = (0..self.table.rows()).filter(|&row| column.number(row) > 0);
                let pairs: Vec<_> = stated.map(|row| (self.columns.sum_in(row), column.number(row), row)).collect();
                let each = self.table.told.votes_each.unwrap_or(1);
                let off = pairs.iter().filter(|(sum, said, _)| {
                    *sum > said.saturating_mul(each) || (account == Account::Valid && each == 1 && sum != said)
                });
                let (sum, said, row) = off.clone().next().filter(|_| ratio(off.count(), pairs.len()) > FIFTH)?;
                let line = self.table.line_label(self.table.lines[*row]);
                Some(say!("“{}” says {said} where they make {sum}, in line {line}.", column.name))
            }
            _ => None,
        }
    }

    /// Whether a column's total is of the same order as a choice's, which is unlikely for row numbers.
    fn is_like_them(&self, column: &Column) -> bool {
        let sizes = || self.columns.iter().map(|column| column.whole());
        let (one, all) = (column.whole(), sizes().sum::<u128>());
        ratio(one, all) > RARE && one < if column.numbering { CODE_SIZE_FACTOR } else { 2 } * sizes().max().unwrap_or(0)
    }

    /// Notes for the user: where the valid votes differ slightly from the sum of the choices, and whether voters have
    /// several votes.
    pub(super) fn notes(&self) -> Vec<Message> {
        let several = self.figures.iter().zip(self.kinds).find(|(column, kind)| {
            matches!(kind.account(), Some(Account::Valid | Account::Ballots))
                && !self.nearly_make(column)
                && self.has_several_votes(column)
        });
        let several = several
            .map(|(column, _)| say!("there are more votes than ballots (“{}”): a voter has several", column.name));
        let stated = self
            .figures
            .iter()
            .zip(self.kinds)
            .filter(|(column, kind)| kind.account() == Some(Account::Valid) && self.nearly_make(column));
        let slip = |(column, _): (&&Column, &Numbers)| {
            let row = (0..self.table.rows()).find(|&row| self.columns.sum_in(row) != column.number(row))?;
            let (line, said) = (self.table.line_label(self.table.lines[row]), column.number(row));
            Some(say!("“{}” says {said} in line {line} where they make {}", column.name, self.columns.sum_in(row)))
        };
        stated.filter_map(slip).chain(several).collect()
    }

    /// Whether the choices add up to the `stated` column within 2 % over all rows.
    fn nearly_make(&self, stated: &Column) -> bool {
        let pairs = (0..self.table.rows()).map(|row| (self.columns.sum_in(row), stated.number(row)));
        let (apart, all) = pairs.fold((0_u128, 0_u128), |(apart, all), (sum, said)| {
            (apart + u128::from(sum.abs_diff(said)), all + u128::from(sum))
        });
        ratio(apart, all) <= NEGLIGIBLE && all > 0
    }

    /// Whether the table has ballots cast and invalid ballots, consistent with any valid ballots, as the protocol of a
    /// single contest does.
    fn is_protocol(&self) -> bool {
        let of = |account: Account| {
            let mut found = self.figures.iter().zip(self.kinds).filter(|(_, kind)| kind.account() == Some(account));
            found.next().map(|(column, _)| *column)
        };
        let (Some(all), Some(invalid)) = (of(Account::Ballots), of(Account::Invalid)) else { return false };
        let fits = |valid: &Column, row| all.number(row) == valid.number(row).saturating_add(invalid.number(row));
        of(Account::Valid).is_none_or(|valid| (0..self.table.rows()).all(|row| fits(valid, row)))
    }

    /// Whether this is a single contest in which each voter has several votes, rather than several contests whose
    /// columns each add up to the ballots.
    fn has_several_votes(&self, ballots: &Column) -> bool {
        let rows = self.table.rows();
        let mut contests = 1;
        let mut sums = vec![0_u64; rows];
        for column in self.columns {
            let with = |row: usize| sums[row].saturating_add(column.number(row));
            if (0..rows).any(|row| with(row) > ballots.number(row)) {
                contests += 1;
                sums.fill(0);
            }
            for (row, sum) in sums.iter_mut().enumerate() {
                *sum = sum.saturating_add(column.number(row));
            }
        }
        let all: u128 = (0..rows).map(|row| u128::from(self.columns.sum_in(row))).sum();
        rows > 1
            && self.is_protocol()
            && self.several_votes(ballots)
            && ratio(all, contests * ballots.whole()) < NEARLY_ALL
    }

    /// Whether no choice exceeds the ballots in any row, while all choices together nearly reach or exceed them.
    fn several_votes(&self, ballots: &Column) -> bool {
        let rows = || 0..self.table.rows();
        let within = |row: usize| self.columns.iter().all(|column| column.number(row) <= ballots.number(row));
        let all: u128 = rows().map(|row| u128::from(self.columns.sum_in(row))).sum();
        // Voters may leave some of their votes unused.
        rows().all(within) && ratio(all, ballots.whole()) >= ALL_BUT_SLIPS
    }
}

/// Whether two headers are clearly not names: they share a word for ballots or voters, or are age ranges or sexes.
fn are_no_names(one: &Column, other: &Column) -> bool {
    let shared = shared_words(&[one, other]);
    let is_group = |column: &Column| match words::norm(&column.name).split_once(' ') {
        Some((from, to)) => from.parse::<u8>().is_ok() && to.parse::<u8>().is_ok(),
        None => words::is_of_sex(&column.name),
    };
    words::hints_at_account(&shared)
        || shared.split(' ').any(|word| words::header(word) == Some(Header::Ballot))
        || (is_group(one) && is_group(other))
}

/// In up to this many rows, a close rival may stay behind by chance.
const MAX_ROWS_NESTED_BY_CHANCE: usize = 30;

/// A rival with more than this share of the leader's votes would lead somewhere.
const CLOSE_IN_SIZE: Ratio = percent(70);

/// Whether a column close in size to the largest never exceeds it, as turnout never exceeds registered voters. Close
/// rivals would each lead somewhere.
fn nested(columns: &[&Column]) -> bool {
    let rows = columns.first().map_or(0, |column| column.cells.len());
    let within = |small: &Column, large: &Column| {
        let there = (0..rows).filter(|&row| small.number(row) > 0 && large.number(row) > 0);
        let (all, held) = there
            .fold((0, 0), |(all, held), row| (all + 1, held + usize::from(small.number(row) <= large.number(row))));
        all > MAX_ROWS_NESTED_BY_CHANCE && held == all && ratio(small.whole(), large.whole()) > CLOSE_IN_SIZE
    };
    let largest = columns.iter().max_by_key(|column| column.whole());
    largest.is_some_and(|large| columns.iter().any(|small| small.at != large.at && within(small, large)))
}

/// Whether any choices missing from the table must be losers: the valid votes not accounted for are fewer than the
/// leader's and less than half of all.
pub(super) fn only_losers_missing(choices: &[&Column], valid: &Column) -> bool {
    let mut lack = 0_u128;
    for row in 0..valid.cells.len() {
        let sum = u128::from(choices.sum_in(row));
        match u128::from(valid.number(row)).checked_sub(sum) {
            Some(more) => lack += more,
            None => return false,
        }
    }
    let most = choices.iter().map(|column| column.whole()).max().unwrap_or(0);
    lack < most && ratio(lack, valid.whole()) < HALF
}

/// Whether two columns have the same header and both have votes in some row. If they never overlap, merging them loses
/// nothing, and if the user gave one the other's name, it is meant.
pub fn are_namesakes(one: &Column, other: &Column) -> bool {
    one.name == other.name
        && !(one.is_renamed || other.is_renamed)
        && (0..one.cells.len()).any(|row| one.number(row) > 0 && other.number(row) > 0)
}

/// From this many choices on, tiny lists may share a name.
const LONG_BALLOT: usize = 20;

/// An objection if two choice columns of one contest have the same header: a heading above may distinguish them.
pub(super) fn same_names(groups: &[ContestColumns]) -> Option<Message> {
    let again = |group: &ContestColumns| {
        // On a long ballot, ignore tiny lists, which may all be called `Independents`.
        let all = group.columns.whole();
        let mut columns: Vec<_> = group
            .columns
            .iter()
            .filter(|column| group.columns.len() < LONG_BALLOT || TINY_FACTOR * column.whole() > all)
            .collect();
        columns.sort_by(|one, other| one.name.cmp(&other.name));
        columns.windows(2).find(|pair| are_namesakes(pair[0], pair[1])).map(|pair| pair[0].name.clone())
    };
    groups.iter().find_map(again).map(|name| say!("Several of them are called “{name}”."))
}

/// The normalised words of a header, without those in `shared`.
pub(super) fn own_words(header: &str, shared: &str) -> String {
    let said = words::norm(header);
    let own = said.split(' ').filter(|word| !shared.split(' ').any(|other| other == *word));
    own.collect::<Vec<_>>().join(" ")
}

/// The normalised words that all these headers have in common, which may say what is counted.
pub(super) fn shared_words(columns: &[&Column]) -> String {
    let names: Vec<String> = columns.iter().map(|column| words::norm(&column.name)).collect();
    let first = words::norm(columns[0].name.split('/').next().unwrap_or_default());
    let everywhere = |word: &&str| names.iter().all(|name| name.split(' ').any(|other| other == *word));
    let written = columns[0].name.to_lowercase();
    let is_initial = |word: &str| word.chars().count() == 1 && written.contains(&format!("{word}."));
    first
        .split(' ')
        .filter(|word| !word.is_empty() && !is_initial(word))
        .filter(everywhere)
        .collect::<Vec<_>>()
        .join(" ")
}
