//! Decides from a sample whether rows are ballots, and which columns are unique per row and so must stay out of the
//! groups. The sample never decides who is a candidate.

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_cvr::System;
use saylau_cvr::describe::Described;
use saylau_draft::words::choices::is_protocol_line;
use saylau_draft::words::{self, has_digit};
use saylau_sheets::form::Position;
use saylau_statement::{Role, documented};

use super::ON_LIST;
use crate::propose::BallotContext;

/// With fewer rows than this, names may all differ by chance.
const FEW: usize = 20;

/// A mark has fewer bytes than this, so longer cells need no lookup.
const MARK_LENGTH_LIMIT: usize = 16;

/// The share of cells that counts as nearly all, leaving room for a few odd rows.
const NEARLY_ALL_PERCENT: usize = 90;

/// In a serial number, at least this share of the changes from row to row are increments by one.
const STEPS_PERCENT: usize = 75;

/// A serial number increments at least once in this many rows, on average; a station number does so more rarely.
const MOST_ROWS_PER_STEP: usize = 5;

/// Up to this many distinct numbers may be candidates or stations rather than serial numbers.
const FEW_NUMBERS: usize = 9;

/// So few distinct numbers are still serial numbers if each has fewer rows than this, on average.
const ROWS_PER_NUMBER_LIMIT: usize = 3;

/// Numbers that change more often than once in this many rows are not the places of a sorted file.
const SHORT_RUN: usize = 3;

/// The most unexplained numeric columns in shuffled, numbered ballots: the station, constituency and round.
const MOST_CODE_COLUMNS: usize = 3;

/// In a partial or tiny sample, rows repeat as ballots do if a smaller share than this is distinct.
const DISTINCT_ROWS_PERCENT: usize = 95;

/// A choice column clearly repeats its names if each has more rows than this, on average.
const ROWS_PER_NAME: usize = 10;

/// The least share of distinct ballot numbers: just under half, since a ballot may have two rows.
const DISTINCT_NUMBERS_PERCENT: usize = 45;

/// Under an unknown header, counting up to no more than this may be chance.
const SHORT_COUNT: usize = 3;

/// With this many rows, vote totals would repeat, so distinct numbers of any length are ballot numbers.
const MANY: usize = 200;

/// How the scanner groups the rows of a file set: the ballot number column, and the columns to ignore.
#[derive(Default)]
pub struct GroupingColumns {
    /// The index of the ballot number column.
    pub number: Option<usize>,
    /// Whether the ballot numbers contain digits, so that a word in that column marks a row as something else.
    pub keeps_words: bool,
    /// The columns kept out of the groups: times, voters and anything else that differs in nearly every row.
    pub left_out: Vec<usize>,
    /// Whether the sample is inconclusive, so that only grouping all rows can show that they are ballots.
    pub is_doubtful: bool,
    /// Whether ballot numbers are grouped like any other cell, because `--only` or `--skip` filters on them.
    pub keeps_numbers: bool,
}

impl GroupingColumns {
    /// The column that the scanner checks for duplicate ballot numbers, if any.
    pub(crate) fn scanned(&self) -> Option<usize> {
        self.number.filter(|_| !self.keeps_numbers)
    }
}

/// The sampled rows of files with the same header, and what is known about their columns.
pub(super) struct SampledRows<'s> {
    pub headers: &'s [String],
    /// The role that each column's header suggests.
    pub hints: &'s [Option<Role>],
    /// The role that the user gave each column.
    pub told: &'s [Option<Role>],
    pub rows: &'s [Vec<String>],
    /// Whether the sample has all the rows.
    pub whole: bool,
    /// The columns that identify the voter.
    pub voter: &'s [Position],
    /// Whether voters, times or weights have already shown that the rows are ballots.
    pub are_ballots: bool,
}

/// Statistics about the non-empty sampled cells of one column.
struct ColumnStats {
    filled: usize,
    distinct: usize,
    /// The number of cells with a digit. The next four fields count whole numbers, times of day, decimals or
    /// percentages, and marks.
    with_digit: usize,
    numbers: usize,
    times: usize,
    shares: usize,
    marks: usize,
    /// How often a cell differs from the one above; `steps` counts how often it is the next number.
    changes: usize,
    steps: usize,
    /// Whether all filled cells are equally long.
    is_even: bool,
}

impl ColumnStats {
    fn new<'c>(cells: impl Iterator<Item = &'c str>) -> Self {
        let cells: Vec<&str> = cells.filter(|cell| !cell.is_empty()).map(words::whole).collect();
        let mut distinct: FxHashMap<&str, usize> = FxHashMap::default();
        for cell in &cells {
            *distinct.entry(cell).or_default() += 1;
        }
        let count =
            |fits: &dyn Fn(&str) -> bool| distinct.iter().filter(|(cell, _)| fits(cell)).map(|(_, rows)| rows).sum();
        let made_of =
            |cell: &str, signs: &str| has_digit(cell) && cell.chars().all(|c| c.is_ascii_digit() || signs.contains(c));
        let is_time = |cell: &str| {
            cell.as_bytes().windows(4).any(|w| w[1] == b':' && [w[0], w[2], w[3]].iter().all(u8::is_ascii_digit))
        };
        let last = |cell: &str| {
            cell.trim_end_matches('.')
                .rsplit(|c: char| !c.is_ascii_digit())
                .next()
                .and_then(|digits| digits.parse::<u64>().ok())
        };
        let runs: Vec<Option<u64>> = cells.chunk_by(|one, next| one == next).map(|run| last(run[0])).collect();
        let is_step =
            |pair: &&[Option<u64>]| pair[1].is_some() && pair[0].and_then(|one| one.checked_add(1)) == pair[1];
        Self {
            filled: cells.len(),
            with_digit: count(&has_digit),
            numbers: count(&|cell| made_of(cell, " \u{a0}")),
            times: count(&is_time),
            shares: count(&|cell| {
                made_of(cell, " .,%")
                    && (cell.ends_with('%') || cell.trim_end_matches('.').matches(['.', ',']).count() == 1)
            }),
            marks: if distinct.len() > FEW {
                0
            } else {
                count(&|cell| cell.len() < MARK_LENGTH_LIMIT && words::is_marked(cell).is_some())
            },
            distinct: distinct.len(),
            changes: runs.len().saturating_sub(1),
            steps: runs.windows(2).filter(is_step).count(),
            is_even: cells.windows(2).all(|pair| pair[0].len() == pair[1].len()),
        }
    }

    /// Whether a count of `cells` is nearly all of the filled ones. A single odd row is tolerated.
    fn nearly_all(&self, cells: usize) -> bool {
        cells > 0 && (100 * cells >= NEARLY_ALL_PERCENT * self.filled || (cells + 1 == self.filled && cells > 2))
    }

    /// Whether the values count up by one from row to row, or from ballot to ballot if a ballot has several rows.
    fn count_up(&self) -> bool {
        100 * self.steps >= STEPS_PERCENT * self.changes
            && MOST_ROWS_PER_STEP * self.steps >= self.filled
            && (self.distinct > FEW_NUMBERS || ROWS_PER_NUMBER_LIMIT * self.distinct > self.filled)
    }

    fn all_differ(&self) -> bool {
        100 * self.distinct >= NEARLY_ALL_PERCENT * self.filled
    }
}

impl SampledRows<'_> {
    /// Decides how to group the rows; `None` if they are not ballots. Form responses and lists of people count as
    /// ballots only if the user's options imply it.
    pub(super) fn serial(
        &self,
        &BallotContext { insists, are_marks, choices, .. }: &BallotContext,
    ) -> Option<GroupingColumns> {
        let columns = 0..self.headers.len();
        let cells: Vec<ColumnStats> =
            columns.clone().map(|at| ColumnStats::new(self.rows.iter().map(|row| row[at].as_str()))).collect();
        let number = self.number(&cells);
        let is_numbered = number.is_some_and(|at| self.hints[at] == Some(Role::Ballot));
        let number =
            self.numbered_voter(&cells).filter(|_| !is_numbered && !self.told.contains(&Some(Role::Ballot))).or(number);
        let is_told = self.told.contains(&Some(Role::Choice));
        let is_shuffled = number.is_none_or(|number| !cells[number].count_up());
        let (mut left_out, mut codes) = (Vec::new(), 0);
        for at in columns.clone().filter(|at| Some(*at) != number) {
            let (one, hint) = (&cells[at], self.hints[at]);
            let is_unused = matches!(self.told[at], Some(Role::Beside | Role::Time));
            if is_unused
                || self.told[at].or(hint) == Some(Role::Voter)
                || (self.told[at].is_none() && one.nearly_all(one.times) && !words::is_flag(&self.headers[at]))
            {
                left_out.push(at);
                continue;
            }
            let (is_number, is_marks) = (one.nearly_all(one.numbers), one.nearly_all(one.marks));
            // The voters of a place stand again in each of its ballots.
            let has_own_ballots =
                !self.voter.is_empty() || (is_numbered && number.is_some_and(|at| cells[at].all_differ()));
            if self.told[at].is_some()
                || words::is_flag(&self.headers[at])
                || hint == Some(Role::Weight)
                || (hint == Some(ON_LIST) && has_own_ballots && 2 * one.distinct <= one.filled)
                || (is_marks && hint != Some(Role::Rank) && !saylau_columns::headers::counts_votes(&self.headers[at]))
            {
                continue;
            }
            let counts = words::counts(&self.headers[at]) || (self.is_headed_as_counts(at) && !one.count_up());
            // In a short protocol, the signatures are a good part of the rows.
            let counts_choices = 2 * one.numbers > one.filled
                && columns.clone().any(|other| other != at && self.hints[other] == Some(Role::Choice));
            let is_figures =
                (is_number || counts_choices || one.shares > 0) && counts && !hint.is_some_and(Role::is_place);
            let is_placed = hint.is_some_and(|hint| hint.is_place() || matches!(hint, Role::Contest | Role::Round));
            // A ballot scanner may record a confidence score for each numbered ballot.
            let is_measured = one.nearly_all(one.shares) && !is_placed;
            let is_beside = is_told
                || ((insists || is_numbered || self.told.contains(&Some(Role::Ballot)))
                    && one.filled >= FEW
                    && number.is_some_and(|at| cells[at].count_up())
                    && self.has_repeating_choice(&cells));
            if is_figures || hint == Some(Role::Rank) || (is_measured && !is_beside) {
                return None;
            } else if is_measured && one.distinct >= FEW {
                left_out.push(at);
                continue;
            }
            let like_number = number.is_some_and(|number| {
                100 * one.distinct >= NEARLY_ALL_PERCENT * cells[number].distinct && one.distinct >= FEW
            });
            let is_serial = !is_placed && one.filled >= FEW && (one.all_differ() || like_number);
            let is_named = matches!(hint, Some(Role::Ballot | Role::RowNumber | Role::Beside));
            if is_serial {
                let is_code = if is_number {
                    is_named || one.count_up() || one.is_even
                } else {
                    one.nearly_all(one.with_digit) || hint == Some(Role::RowNumber)
                };
                if !(is_code || is_told || ((insists || is_numbered) && !is_number && hint != Some(Role::Choice))) {
                    return None;
                }
                left_out.push(at);
            } else if is_number && hint.is_none() && one.distinct > 1 && SHORT_RUN * one.changes > one.filled {
                // Place numbers come in runs, unless the rows are shuffled.
                codes += if one.is_even || is_shuffled { 1 } else { 2 };
            }
        }
        let is_marks = |at: &usize| cells[*at].nearly_all(cells[*at].marks);
        let names = |at: &usize| cells[*at].filled > cells[*at].numbers || self.hints[*at] == Some(Role::Choice);
        let is_weight = |at: &usize| self.told[*at].or(self.hints[*at]) == Some(Role::Weight);
        let kept: Vec<usize> =
            columns.filter(|at| !left_out.contains(at) && Some(*at) != number && !is_weight(at)).collect();
        if number.is_none() && self.voter.is_empty() && self.look_like_totals(&kept, &cells) {
            return None;
        }
        let has_choice = kept.iter().any(names) || kept.iter().filter(|at| is_marks(at)).count() > 1;

        let is_said = is_told
            || are_marks
            || self.are_ballots
            || (choices.answers()
                && self.told.contains(&Some(Role::Contest))
                && cells.iter().all(|one| one.numbers + one.shares == 0))
            || (is_numbered && self.hints.iter().any(|hint| matches!(hint, Some(Role::Choice | Role::Status))))
            || (codes == 0 && self.headers.iter().any(|header| words::is(header, "chosen")));
        let keeps_words = number
            .map(|at| &cells[at])
            .is_some_and(|one| one.nearly_all(one.with_digit) || (self.whole && 2 * one.with_digit > one.filled));
        // The station, the constituency and the round may all be numbers under unknown headers.
        let most_codes =
            if insists && is_shuffled && number.is_some() { MOST_CODE_COLUMNS } else { usize::from(insists) };
        (is_told || (has_choice && (is_said || self.repeat(&kept)) && codes <= most_codes)).then_some(GroupingColumns {
            number,
            keeps_words,
            left_out,
            is_doubtful: !is_said && !self.whole && !(0..cells.len()).any(|at| is_weight(&at)),
            keeps_numbers: false,
        })
    }

    /// Whether the rows repeat in the `kept` columns as ballots do.
    fn repeat(&self, kept: &[usize]) -> bool {
        let keys: FxHashSet<Vec<&str>> =
            self.rows.iter().map(|row| kept.iter().map(|at| row[*at].as_str()).collect()).collect();
        if self.whole && self.rows.len() >= FEW {
            repeat_like_ballots(keys.len(), self.rows.len())
        } else {
            100 * keys.len() < DISTINCT_ROWS_PERCENT * self.rows.len()
        }
    }

    /// Whether the rows look like vote totals: there is a numeric column, and the other `kept` columns never repeat.
    fn look_like_totals(&self, kept: &[usize], cells: &[ColumnStats]) -> bool {
        // Protocols without a header may all begin with the same line.
        if matches!(self.headers, [label, figure] if is_protocol_line(label) && words::whole_number(figure).is_some()) {
            return true;
        }
        let is_count = |at: &usize| {
            let one = &cells[*at];
            self.told[*at].or(self.hints[*at]).is_none_or(|role| role == Role::RowNumber)
                && one.numbers == self.rows.len()
                && one.marks < one.filled
                && !one.count_up()
        };
        let Some(count) = kept.iter().copied().rfind(is_count) else { return false };
        let key = |row: &'_ Vec<String>| {
            kept.iter().filter(|at| **at != count).map(|at| row[*at].clone()).collect::<Vec<_>>()
        };
        let mut seen = FxHashSet::default();
        self.rows.iter().all(|row| seen.insert(key(row)))
    }

    /// The voter column, if it holds codes. The scanner can check those like ballot numbers, far faster than other
    /// readers.
    fn numbered_voter(&self, cells: &[ColumnStats]) -> Option<usize> {
        let [Position(at)] = *self.voter else { return None };
        let is_code = |row: &Vec<String>| !row[at].contains(['@', ' ']);
        (cells[at].nearly_all(cells[at].with_digit) && self.rows.iter().all(is_code)).then_some(at)
    }

    /// Whether some column is headed as the choice or party and has few distinct names.
    fn has_repeating_choice(&self, cells: &[ColumnStats]) -> bool {
        let is_choice = |hint: &Option<Role>| matches!(hint, Some(Role::Choice | Role::Party));
        cells.iter().zip(self.hints).any(|(one, hint)| is_choice(hint) && ROWS_PER_NAME * one.distinct < one.filled)
    }

    fn is_headed_as_counts(&self, at: usize) -> bool {
        let header = &self.headers[at];
        words::counts(header) || words::is_all(header, "alike") || words::has(header, "how-many")
    }

    /// Finds the ballot number column.
    fn number(&self, cells: &[ColumnStats]) -> Option<usize> {
        let columns = || (0..cells.len()).rev();
        let told = columns().filter(|at| self.told[*at] == Some(Role::Ballot)).max_by_key(|at| cells[*at].distinct);
        let fits = |at: &usize| {
            let (one, hint) = (&cells[*at], self.hints[*at]);
            let is_placed = hint.is_some_and(|hint| {
                hint.is_place() || matches!(hint, Role::Contest | Role::Round | Role::Rank | Role::Voter | Role::Weight)
            });
            if self.told[*at].is_some()
                || is_placed
                || 2 * one.filled <= self.rows.len()
                || 2 * one.times > one.filled
                || one.shares > 0
            {
                return false;
            }
            // If each ballot has two rows, only half of the numbers are distinct.
            let differ = 100 * one.distinct >= DISTINCT_NUMBERS_PERCENT * one.filled;
            let is_stated = documented(&self.headers[*at]) == Some(Role::Ballot) && self.voter.is_empty();
            match hint {
                _ if words::has(&self.headers[*at], "how-many") && !one.count_up() => false,
                Some(Role::Ballot) => {
                    one.count_up()
                        || differ
                        || (one.nearly_all(one.with_digit) && (one.distinct > FEW_NUMBERS || is_stated))
                }
                _ if !one.nearly_all(one.with_digit) || (self.is_headed_as_counts(*at) && !one.count_up()) => false,
                Some(Role::RowNumber) => one.count_up() || differ,
                Some(_) => one.filled >= FEW && one.all_differ(),
                None if one.count_up() => one.distinct > SHORT_COUNT,
                // Vote totals differ too, but they vary in length, and some repeat among hundreds of rows.
                None if one.nearly_all(one.numbers) => {
                    differ && one.filled >= FEW && (one.is_even || one.filled >= MANY)
                }
                None => differ && one.filled >= FEW,
            }
        };
        // Prefer a ballot number to a row number: a row pasted twice gets a new row number but keeps the former.
        let merit = |at: &usize| {
            let is_row_number = cells[*at].numbers == cells[*at].filled && cells[*at].steps + 1 == cells[*at].filled;
            (
                self.hints[*at] == Some(Role::Ballot),
                cells[*at].all_differ() || cells[*at].count_up(),
                !is_row_number,
                cells[*at].distinct,
            )
        };
        told.or_else(|| columns().filter(fits).max_by_key(merit))
    }

    /// Whether these rows need the cast vote record reader, because they are ranked or in a voting system's own format.
    /// Unless the user `insists`, it also takes form responses, which have no ballot numbers or stations.
    pub(super) fn is_export(&self, records: &Described, insists: bool) -> bool {
        let cells = |name: &str| {
            let at = self.headers.iter().position(|header| header == name)?;
            Some(self.rows.iter().map(move |row| row[at].as_str()))
        };
        let is_plain = |contest: &saylau_cvr::describe::FileContest| {
            let is_written =
                |choice: &String| cells(&contest.name).is_some_and(|mut cells| cells.any(|cell| cell == choice));
            // In an export, an empty cell means that the contest is not on the ballot.
            contest.votes_each == 1
                && cells(&contest.name)
                    .is_some_and(|mut cells| cells.all(|cell| !cell.is_empty() && !saylau_cvr::words::is_hidden(cell)))
                && contest.choices.iter().all(|choice| is_written(choice) && !saylau_cvr::ballot::is_write_in(choice))
        };
        records.contests.iter().any(|contest| contest.ranked)
            || match records.system {
                System::List => {
                    let is_official = self.hints.iter().any(|hint| matches!(hint, Some(Role::Ballot | Role::Station)));
                    // The reader of lists would add up the rows of all votes.
                    let names_votes =
                        self.told.iter().zip(self.hints).any(|(told, hint)| told.or(*hint) == Some(Role::Contest));
                    !insists
                        && (!(is_official || names_votes)
                            || records.contests.iter().any(|contest| contest.votes_each > 1))
                }
                System::Ess => !records.contests.iter().all(is_plain),
                _ => true,
            }
    }
}

/// Whether `rows` rows in `groups` distinct groups repeat as ballots do: at most two groups per three rows. Rows in a
/// result table never repeat.
pub fn repeat_like_ballots(groups: usize, rows: usize) -> bool {
    groups.saturating_mul(3) <= rows.saturating_mul(2)
}
