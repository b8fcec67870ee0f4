//! The format-independent ballot model (contests, choices, marks) and the [`BallotSink`] trait that consumes ballots.

use std::collections::HashMap;

use saylau_i18n::message::Message;
use saylau_manifest::SourceFlags;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet};

/// A contest as an export defines it.
#[derive(Clone, Default)]
pub(crate) struct Contest {
    /// The contest's name.
    pub name: String,
    /// The full title or identifier, which distinguishes contests of the same name.
    pub id: String,
    /// How many votes each voter may cast, if the file states it.
    pub votes_each: Option<u64>,
    /// The most votes seen on one ballot, for formats that do not state the limit but prevent overvotes.
    pub votes_found: Option<u64>,
    /// Whether voters rank the choices.
    pub ranked: bool,
    /// The number of seats to fill, if the file states it.
    pub seats: Option<u64>,
    /// Indices into `choices` of the candidates that the file lists as withdrawn.
    pub withdrawn: Vec<usize>,
    /// The contest's choices. In some formats the list grows as ballots are read.
    pub choices: Vec<Choice>,
}

impl Contest {
    /// Creates a contest without choices, identified by its name.
    pub(crate) fn named(name: &str) -> Self {
        Self { name: name.to_owned(), id: name.to_owned(), ..Self::default() }
    }

    /// Returns the index of the first choice for which `is_same` holds, or else appends `choice`.
    pub(crate) fn find_or_add(&mut self, choice: Choice, is_same: impl Fn(&Choice, &Choice) -> bool) -> usize {
        self.choices.iter().position(|other| is_same(other, &choice)).unwrap_or_else(|| {
            self.choices.push(choice);
            self.choices.len() - 1
        })
    }
}

/// The contests and choices discovered so far, each under a key such as its identifier or its name in lower case.
#[derive(Default)]
pub(crate) struct ContestRegistry {
    pub contests: Vec<Contest>,
    by_key: HashMap<String, usize>,
    pub choices: HashMap<(usize, String), usize>,
}

impl ContestRegistry {
    /// Returns the index of the contest with this key, which `new` creates if there is none.
    pub(crate) fn contest_index(&mut self, key: String, new: impl FnOnce() -> Contest) -> usize {
        *self.by_key.entry(key).or_insert_with(|| {
            self.contests.push(new());
            self.contests.len() - 1
        })
    }

    /// Returns the index of the choice with this key in `contest`, which `new` creates if there is none.
    pub(crate) fn choice_index(&mut self, contest: usize, key: String, new: impl FnOnce() -> Choice) -> usize {
        let choices = &mut self.contests[contest].choices;
        *self.choices.entry((contest, key)).or_insert_with(|| {
            choices.push(new());
            choices.len() - 1
        })
    }
}

/// A candidate or option in a contest.
#[derive(Clone, Default)]
pub(crate) struct Choice {
    /// The choice's name; empty for an unnamed write-in line.
    pub name: String,
    /// The choice's identifier in the file; empty if it has none.
    pub id: String,
    /// Whether the choice is a write-in.
    pub write_in: bool,
}

impl Choice {
    /// Creates a choice without an identifier, flagged as a write-in if `name` is a write-in label.
    pub(crate) fn named(name: &str) -> Self {
        Self { name: name.to_owned(), id: String::new(), write_in: is_write_in(name) }
    }
}

/// A ballot, or one sheet of it.
pub(crate) struct Ballot<'a> {
    /// The index, among the export's files, of the file that contains the ballot.
    pub file: usize,
    /// The row with the ballot's origin cells (number, precinct and so on) and its position in the file.
    pub row: &'a Row<'a>,
    /// The character column at which the record starts in its line; `None` for a table row.
    pub column: Option<u64>,
    /// How many identical ballots this record represents.
    pub times: u64,
    /// One answer per contest on the ballot, or the reason why the whole ballot is unreadable.
    pub answers: Result<&'a [Answer], Reason>,
}

impl<'a> Ballot<'a> {
    /// Creates the ballot of a row in an export that is a single table.
    pub(crate) fn in_table(row: &'a Row<'a>, times: u64, answers: Result<&'a [Answer], Reason>) -> Self {
        Self { file: 0, row, column: None, times, answers }
    }

    /// Returns the answers, or none if the ballot is unreadable.
    pub(crate) fn readable_answers(&self) -> &'a [Answer] {
        self.answers.as_ref().map_or_default(|answers| *answers)
    }
}

/// A ballot's marks in one of its contests.
#[derive(Clone)]
pub(crate) struct Answer {
    /// The index of the contest in the export's contest list.
    pub contest: usize,
    /// The marks, or the reason why they are unreadable.
    pub marks: Result<Marks, Reason>,
}

impl Answer {
    /// Returns the votes, or none if the marks are unreadable.
    pub(crate) fn votes(&self) -> &[Vote] {
        self.marks.as_ref().map_or(&[], |marks| &marks.votes)
    }
}

/// The marks of one ballot in one contest.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Marks {
    /// The marks that count as votes.
    pub votes: Vec<Vote>,
    /// Ranked marks that the file does not count but a ranked tabulation must see, as (rank, choice index). The choice
    /// is `None` if the file only says that the rank is overvoted.
    pub passed_over: Vec<(u64, Option<usize>)>,
    /// Whether the contest has a mark that does not count.
    pub voided: bool,
    /// Whether the voter says that they abstain.
    pub abstains: bool,
    /// The voting system's own ruling, if it rejected the marks.
    pub verdict: Option<Verdict>,
    /// Whether the marks are raw scanner output that has not been adjudicated.
    pub undecided: bool,
}

impl Marks {
    /// Adds `vote` unless it is there already: a name repeated at one rank is one vote.
    pub(crate) fn add_vote(&mut self, vote: Vote) {
        if !self.votes.contains(&vote) {
            self.votes.push(vote);
        }
    }
}

/// A mark that counts as a vote.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Vote {
    /// The index of the choice in its contest.
    pub choice: usize,
    /// The rank: 1 for a first preference, and in unranked contests.
    pub rank: u64,
    /// The number of votes or points that the mark gives.
    pub number: u64,
}

/// Why a voting system rejected a ballot's marks in a contest.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Verdict {
    /// The voter marked more choices than allowed.
    Overvoted,
    /// An election rule voids the marks.
    Invalid,
}

/// The columns that a consumer reads from a table row in addition to the marks.
#[derive(Default)]
pub(crate) struct Needs {
    /// The columns whose values distinguish places, such as the precinct.
    pub columns: Vec<usize>,
    /// The column with the ballot number.
    pub number: Option<usize>,
    /// If it compares the voters of a form: the bytes that it wants before the key of each.
    pub voter_prefix: Option<&'static [u8]>,
}

impl Needs {
    pub(crate) fn reads(&self, column: usize) -> bool {
        self.number == Some(column) || self.columns.contains(&column)
    }
}

/// A row whose place and paper were cached by [`BallotSink::remember`].
pub(crate) struct CachedRow<'r> {
    /// The id of its place.
    pub place: usize,
    /// The id of its paper.
    pub paper: usize,
    /// Its ballot number; empty if it has none.
    pub number: &'r [u8],
    /// The key of its voter; empty if it has none, or none was asked for.
    pub voter: &'r [u8],
    /// Its weight, unless that is the same in all rows of its place.
    pub weight: Option<u64>,
}

/// A consumer that receives the ballots of an export one at a time.
pub(crate) trait BallotSink {
    /// Called before the first ballot. `sheet` has the headers, and `members` indexes the origin columns, which say
    /// where a ballot comes from (number, precinct and so on).
    fn begin(&mut self, sheet: &Sheet, members: &[usize]) -> Result<(), Error>;

    /// Called for each ballot, with the contests discovered so far.
    fn ballot(&mut self, contests: &[Contest], ballot: &Ballot) -> Result<(), Error>;

    /// Opts in to the row cache by naming the columns that this consumer reads. With `None`, every row is parsed.
    fn needs(&self) -> Option<Needs> {
        None
    }

    /// Asks the consumer to cache the last ballot under the ids of its place (origin cells) and paper (mark cells).
    /// Each id is either known or the next unused one.
    ///
    /// Returns the bytes stored for the paper, or `None` if such rows must still be parsed in full.
    fn remember(&mut self, _place: usize, _paper: usize) -> Option<usize> {
        None
    }

    /// Counts a ballot from the cache. Returns `false` if the row must be parsed in full instead.
    fn count_cached(&mut self, _row: &CachedRow) -> Result<bool, Error> {
        Ok(false)
    }

    /// Reports that the last ballot's weight included this many further `rows`. Returns `false` if they must be read
    /// individually instead.
    fn repeat(&mut self, _rows: u64) -> bool {
        false
    }

    /// Whether the consumer needs a table's SHA-256 digest. If not, hashing is skipped.
    fn needs_digest(&self) -> bool {
        true
    }

    /// Returns the reading rules to apply.
    fn flags(&self) -> SourceFlags {
        SourceFlags::from_revision(SourceFlags::LATEST)
    }

    /// Receives a [row of totals](super::total_rows), which follows the ballots that it adds up.
    fn total(&mut self, _: &Row) {}

    /// Whether a row is dropped unchecked if its first cell begins like a total, as in releases up to 0.7.
    fn drops_by_label(&self) -> bool {
        false
    }

    /// Whether every ballot of a form or a typed list has all contests, so that one without a mark is blank.
    fn has_all_contests(&self) -> bool {
        false
    }

    /// Receives a warning about the file that the user should see before an election is drafted from it.
    fn doubt(&mut self, _: Message) {}

    /// Called after each block of table rows: the last chance to resolve their positions in this sheet, whose text is
    /// then discarded.
    fn end_block(&mut self, _: &Sheet) {}

    /// Called after the last ballot, with the complete list of contests.
    fn end(&mut self, sheet: &Sheet, contests: &[Contest]) -> Result<(), Error>;
}

/// Whether `name` is a generic write-in label such as `Write-in 2` or `UWI`, rather than a candidate's name.
pub(crate) fn is_write_in(name: &str) -> bool {
    let letters: String = name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect();
    let letters = letters.trim_end_matches(|c: char| c.is_ascii_digit());
    let begins = ["undeclared", "uncertified", "unqualified", "unresolved", "other"];
    let rest = begins.iter().find_map(|begin| letters.strip_prefix(begin)).unwrap_or(letters);
    matches!(rest, "writein" | "writeins" | "uwi")
}

/// Trims `text` and collapses each run of whitespace, including line breaks, into one space.
pub(crate) fn folded(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_for_names_written_in_are_told_from_candidates() {
        for line in ["Write-in", "WRITE-IN", "write in:", "Write-In 2", "UWI", "Undeclared Write-ins", "WriteIn"] {
            assert!(is_write_in(line), "{line}");
        }
        for candidate in ["Ann Hill (Write-in)", "Others", "Wright", "", "12"] {
            assert!(!is_write_in(candidate), "{candidate}");
        }
    }
}
