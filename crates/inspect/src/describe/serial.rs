//! What the first rows can say: whether a row is a ballot, and which columns differ in nearly every row. They never say who is a candidate.

use rustc_hash::FxHashSet;
use saylau_cvr::System;
use saylau_cvr::describe::Described;
use saylau_sheets::form::Position;

use super::words::{self, has_digit};
use crate::Role;
use crate::ballots::Asking;

/// Among fewer rows, names may all differ by chance.
const FEW: usize = 20;

/// How the rows of some files are grouped.
#[derive(Default)]
pub(crate) struct Serial {
    /// The column of the ballot's number.
    pub number: Option<usize>,
    /// Whether its numbers have digits, so that a word among them is something else.
    pub keeps_words: bool,
    /// Times, voters and whatever else differs in nearly every row.
    pub left_out: Vec<usize>,
    /// Whether only the groups of all rows can show that these are ballots.
    pub is_doubtful: bool,
    /// Whether the numbers are kept in the groups like any other cell, for `--only` or `--skip` asks for them.
    pub keeps_numbers: bool,
}

impl Serial {
    /// The column whose numbers the scanner compares.
    pub(crate) fn scanned(&self) -> Option<usize> {
        self.number.filter(|_| !self.keeps_numbers)
    }
}

/// The first rows of files with the same header.
pub(super) struct Beginning<'s> {
    pub headers: &'s [String],
    /// What the headers say.
    pub hints: &'s [Option<Role>],
    /// What a person says.
    pub told: &'s [Option<Role>],
    pub rows: &'s [Vec<String>],
    /// Whether there are no other rows.
    pub whole: bool,
    /// The columns by which voters are compared.
    pub voter: &'s [Position],
    /// Whether voters, times or weights have shown that they are ballots.
    pub are_ballots: bool,
}

/// What the cells of one column are like.
struct Cells {
    filled: usize,
    distinct: usize,
    /// How many hold a digit, nothing but digits, a time of day, a fraction or per cent, a mark or none.
    with_digit: usize,
    numbers: usize,
    times: usize,
    shares: usize,
    marks: usize,
    /// How often a cell is another than the one above, and how often the next number.
    changes: usize,
    steps: usize,
    /// Whether all filled cells are equally long.
    is_even: bool,
}

impl Cells {
    fn of<'c>(cells: impl Iterator<Item = &'c str>) -> Self {
        let cells: Vec<&str> = cells.filter(|cell| !cell.is_empty()).map(words::whole).collect();
        let count = |fits: &dyn Fn(&str) -> bool| cells.iter().filter(|cell| fits(cell)).count();
        let made_of =
            |cell: &str, signs: &str| has_digit(cell) && cell.chars().all(|c| c.is_ascii_digit() || signs.contains(c));
        let is_time = |cell: &str| {
            cell.as_bytes().windows(4).any(|w| w[1] == b':' && [w[0], w[2], w[3]].iter().all(u8::is_ascii_digit))
        };
        let last = |cell: &str| {
            cell.rsplit(|c: char| !c.is_ascii_digit()).next().and_then(|digits| digits.parse::<u64>().ok())
        };
        let is_step = |pair: &&[&str]| {
            last(pair[0]).zip(last(pair[1])).is_some_and(|(one, next)| one.checked_add(1) == Some(next))
        };
        let distinct: FxHashSet<&str> = cells.iter().copied().collect();
        Self {
            filled: cells.len(),
            with_digit: count(&has_digit),
            numbers: count(&|cell| made_of(cell, " \u{a0}")),
            times: count(&is_time),
            shares: count(&|cell| {
                made_of(cell, " .,%") && (cell.ends_with('%') || cell.matches(['.', ',']).count() == 1)
            }),
            marks: if distinct.len() > FEW {
                0
            } else {
                count(&|cell| cell.len() < 16 && words::is_marked(cell).is_some())
            },
            distinct: distinct.len(),
            changes: cells.windows(2).filter(|pair| pair[0] != pair[1]).count(),
            steps: cells.windows(2).filter(is_step).count(),
            is_even: cells.windows(2).all(|pair| pair[0].len() == pair[1].len()),
        }
    }

    /// Whether so many are nearly all of the filled cells: one odd row changes nothing.
    fn nearly_all(&self, cells: usize) -> bool {
        cells > 0 && (10 * cells >= 9 * self.filled || (cells + 1 == self.filled && cells > 2))
    }

    /// Whether they count up from row to row, or from ballot to ballot where one has several rows.
    fn count_up(&self) -> bool {
        4 * self.steps >= 3 * self.changes
            && 5 * self.steps >= self.filled
            && (self.distinct > 9 || 3 * self.distinct > self.filled)
    }

    fn all_differ(&self) -> bool {
        10 * self.distinct >= 9 * self.filled
    }
}

impl Beginning<'_> {
    /// How the rows are grouped; nothing where they are no ballots. Unless a person insists, the answers of forms and lists of people are none either.
    pub(super) fn serial(&self, &Asking { insists, are_marks, .. }: &Asking) -> Option<Serial> {
        let columns = 0..self.headers.len();
        let cells: Vec<Cells> =
            columns.clone().map(|at| Cells::of(self.rows.iter().map(|row| row[at].as_str()))).collect();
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
            if self.told[at].is_some()
                || words::is_flag(&self.headers[at])
                || hint == Some(Role::Weight)
                || (is_marks && hint != Some(Role::Rank) && !saylau_columns::headers::counts_votes(&self.headers[at]))
            {
                continue;
            }
            let counts = words::counts(&self.headers[at]) || (self.is_headed_as_counts(at) && !one.count_up());
            let is_figures = (is_number || one.shares > 0) && counts && !hint.is_some_and(Role::is_place);
            let is_placed = hint.is_some_and(|hint| hint.is_place() || matches!(hint, Role::Contest | Role::Round));
            // A scanner may say how sure it was of each ballot that it numbers.
            let is_measured = one.nearly_all(one.shares) && !is_placed;
            let is_beside = is_told
                || (insists
                    && one.filled >= FEW
                    && number.is_some_and(|at| cells[at].count_up())
                    && self.names_few(&cells));
            if is_figures || hint == Some(Role::Rank) || (is_measured && !is_beside) {
                return None;
            } else if is_measured && one.distinct >= FEW {
                left_out.push(at);
                continue;
            }
            let like_number =
                number.is_some_and(|number| 10 * one.distinct >= 9 * cells[number].distinct && one.distinct >= FEW);
            let is_serial = !is_placed && one.filled >= FEW && (one.all_differ() || like_number);
            let is_named = matches!(hint, Some(Role::Ballot | Role::RowNumber | Role::Beside));
            if is_serial {
                let is_code =
                    if is_number { is_named || one.count_up() || one.is_even } else { one.nearly_all(one.with_digit) };
                if !(is_code || is_told || ((insists || is_numbered) && !is_number && hint != Some(Role::Choice))) {
                    return None;
                }
                left_out.push(at);
            } else if is_number && hint.is_none() && one.distinct > 1 && 3 * one.changes > one.filled {
                // Numbers of places stand in runs, unless the rows stand in no order.
                codes += if one.is_even || is_shuffled { 1 } else { 2 };
            }
        }
        let is_marks = |at: &usize| cells[*at].nearly_all(cells[*at].marks);
        let names = |at: &usize| cells[*at].filled > cells[*at].numbers || self.hints[*at] == Some(Role::Choice);
        let is_weight = |at: &usize| self.told[*at].or(self.hints[*at]) == Some(Role::Weight);
        let kept: Vec<usize> =
            columns.filter(|at| !left_out.contains(at) && Some(*at) != number && !is_weight(at)).collect();
        if number.is_none() && self.voter.is_empty() && self.are_counted(&kept, &cells) {
            return None;
        }
        let has_choice = kept.iter().any(names) || kept.iter().filter(|at| is_marks(at)).count() > 1;

        let is_said = is_told
            || are_marks
            || self.are_ballots
            || (is_numbered && self.hints.contains(&Some(Role::Choice)))
            || (codes == 0 && self.headers.iter().any(|header| words::is(header, "chosen")));
        let keys: FxHashSet<Vec<&str>> =
            self.rows.iter().map(|row| kept.iter().map(|at| row[*at].as_str()).collect()).collect();
        let repeat = if self.whole && self.rows.len() >= FEW {
            repeat(keys.len(), self.rows.len())
        } else {
            20 * keys.len() < 19 * self.rows.len()
        };
        let keeps_words = number
            .map(|at| &cells[at])
            .is_some_and(|one| one.nearly_all(one.with_digit) || (self.whole && 2 * one.with_digit > one.filled));
        // The station, the constituency and the round may all be numbers under unknown headers.
        let most_codes = if insists && is_shuffled && number.is_some() { 3 } else { usize::from(insists) };
        (is_told || (has_choice && (is_said || repeat) && codes <= most_codes)).then_some(Serial {
            number,
            keeps_words,
            left_out,
            is_doubtful: !is_said && !self.whole && !(0..cells.len()).any(|at| is_weight(&at)),
            keeps_numbers: false,
        })
    }

    /// Whether each row may be the sum of a choice in a place: numbers stand beside rows that are all different without them.
    fn are_counted(&self, kept: &[usize], cells: &[Cells]) -> bool {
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

    /// The column of the voters, where they have codes. The scanner can compare those as it does numbers, and is far quicker than any other reader.
    fn numbered_voter(&self, cells: &[Cells]) -> Option<usize> {
        let [Position(at)] = *self.voter else { return None };
        let is_code = |row: &Vec<String>| !row[at].contains(['@', ' ']);
        (cells[at].nearly_all(cells[at].with_digit) && self.rows.iter().all(is_code)).then_some(at)
    }

    /// Whether a column is headed as the choice, and its names come again and again.
    fn names_few(&self, cells: &[Cells]) -> bool {
        let is_choice = |hint: &Option<Role>| matches!(hint, Some(Role::Choice | Role::Party));
        cells.iter().zip(self.hints).any(|(one, hint)| is_choice(hint) && 10 * one.distinct < one.filled)
    }

    fn is_headed_as_counts(&self, at: usize) -> bool {
        let header = &self.headers[at];
        words::counts(header) || words::is_all(header, "alike") || words::has(header, "how-many")
    }

    /// The column that numbers the ballots.
    fn number(&self, cells: &[Cells]) -> Option<usize> {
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
            // Where a ballot has two rows, half of the numbers come again.
            let differ = 20 * one.distinct >= 9 * one.filled;
            match hint {
                _ if words::has(&self.headers[*at], "how-many") && !one.count_up() => false,
                Some(Role::Ballot) => one.count_up() || differ || (one.nearly_all(one.with_digit) && one.distinct > 9),
                _ if !one.nearly_all(one.with_digit) || (self.is_headed_as_counts(*at) && !one.count_up()) => false,
                Some(Role::RowNumber) => one.count_up() || differ,
                Some(_) => one.filled >= FEW && one.all_differ(),
                None if one.count_up() => one.distinct > 3,
                // Votes differ too, but among hundreds of rows some are the same, or they are of other lengths.
                None if one.nearly_all(one.numbers) => {
                    differ && one.filled >= FEW && (one.is_even || one.filled >= 10 * FEW)
                }
                None => differ && one.filled >= FEW,
            }
        };
        // A row that is pasted again gets a new row number, and keeps that of its ballot.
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

    /// Whether the reader of cast vote records has to read these rows: a voting system wrote them in a way of its own, or they are ranked. Unless a
    /// person `insists`, it reads the answers of forms too, which have neither ballot numbers nor stations.
    pub(super) fn is_export(&self, records: &Described, insists: bool) -> bool {
        let cells = |name: &str| {
            let at = self.headers.iter().position(|header| header == name)?;
            Some(self.rows.iter().map(move |row| row[at].as_str()))
        };
        let is_plain = |contest: &saylau_cvr::describe::FileContest| {
            let is_written =
                |choice: &String| cells(&contest.name).is_some_and(|mut cells| cells.any(|cell| cell == choice));
            // An empty cell says there that the contest is not on the ballot.
            contest.votes_each == 1
                && cells(&contest.name)
                    .is_some_and(|mut cells| cells.all(|cell| !cell.is_empty() && !saylau_cvr::words::is_hidden(cell)))
                && contest.choices.iter().all(|choice| is_written(choice) && !saylau_cvr::ballot::is_write_in(choice))
        };
        records.contests.iter().any(|contest| contest.ranked)
            || match records.system {
                System::List => {
                    let is_official = self.hints.iter().any(|hint| matches!(hint, Some(Role::Ballot | Role::Station)));
                    !insists && (!is_official || records.contests.iter().any(|contest| contest.votes_each > 1))
                }
                System::Ess => !records.contests.iter().all(is_plain),
                _ => true,
            }
    }
}

/// Whether rows that make so many groups say the same as often as ballots do. In a table of results no two do.
pub(crate) fn repeat(groups: usize, rows: usize) -> bool {
    groups.saturating_mul(3) <= rows.saturating_mul(2)
}
