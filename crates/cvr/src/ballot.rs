//! Ballots as the files of every voting system give them: where one comes from, and its marks in each contest that is on it.

use saylau_sheets::error::Error;
use saylau_sheets::sheet::{Row, Sheet};

use saylau_sheets::reason::Reason;
use saylau_tally::message::Message;

/// A contest as a file has it.
#[derive(Clone, Debug, Default)]
pub struct Contest {
    /// What it is called.
    pub name: String,
    /// What tells it from others of the same name: its whole title, or its identifier.
    pub id: String,
    /// How many votes a voter has, where the file says it.
    pub votes_each: Option<u64>,
    /// The most votes on a ballot, where the file does not say how many there may be and lets nobody give too many.
    pub votes_found: Option<u64>,
    /// Whether voters rank the choices.
    pub ranked: bool,
    /// How many seats it fills, where the file says it.
    pub seats: Option<u64>,
    /// The choices that have withdrawn, by their places, where the file says it.
    pub withdrawn: Vec<usize>,
    /// The choices; in some files more are found as the ballots are read.
    pub choices: Vec<Choice>,
}

/// A choice of a contest.
#[derive(Clone, Debug, Default)]
pub struct Choice {
    /// What it is called; empty for a line that has no name.
    pub name: String,
    /// Its identifier, where it has one.
    pub id: String,
    /// Whether it stands for names that voters wrote in.
    pub write_in: bool,
}

impl Choice {
    /// A choice of this name.
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), id: String::new(), write_in: is_write_in(name) }
    }
}

/// A ballot, or one sheet of it.
pub struct Ballot<'a> {
    /// The file it stands in, of those of the export.
    pub file: usize,
    /// The cells that say where it comes from, and its place.
    pub row: &'a Row<'a>,
    /// Where it begins in its line; absent for a row of a table.
    pub column: Option<u64>,
    /// How many ballots with the same marks it stands for.
    pub times: u64,
    /// Its contests; or why none of them can be told.
    pub answers: Result<&'a [Answer], Reason>,
}

/// What a ballot holds in a contest that is on it.
#[derive(Clone, Debug)]
pub struct Answer {
    /// The contest, by its place among those of the file.
    pub contest: usize,
    /// The marks; or why they cannot be told.
    pub marks: Result<Marks, Reason>,
}

/// The marks in a contest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Marks {
    /// Those that count.
    pub votes: Vec<Vote>,
    /// Ranked marks that the file gives as no vote, and that a count in rounds has to see: each rank with its choice, or with none where the
    /// file says only that the rank has several marks.
    pub passed_over: Vec<(u64, Option<usize>)>,
    /// Whether there is one that does not.
    pub voided: bool,
    /// What the voting system itself makes of them, where that is no vote.
    pub verdict: Option<Verdict>,
    /// Whether nobody has decided yet that they count, as in files that have marks as they were scanned.
    pub undecided: bool,
}

/// A mark that counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The choice, by its place in the contest.
    pub choice: usize,
    /// The rank, 1 for the first and where nothing is ranked.
    pub rank: u64,
    /// How many votes it is.
    pub number: u64,
}

/// What a voting system says of marks that are no vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Verdict {
    /// There are more than the voter has votes.
    Overvoted,
    /// A rule makes them void.
    Invalid,
}

/// What is read of a row beside its marks.
#[doc(hidden)]
#[derive(Default)]
pub struct Needs {
    /// The columns that tell places apart.
    pub columns: Vec<usize>,
    /// That of the ballot's number.
    pub number: Option<usize>,
}

/// Takes the ballots of an export, one after another.
pub trait Take {
    /// Before the first ballot: the header of the columns, and those of them that say where a ballot comes from.
    fn begin(&mut self, sheet: &Sheet, members: &[usize]) -> Result<(), Error>;

    /// A ballot, and the contests that are known so far.
    fn ballot(&mut self, contests: &[Contest], ballot: &Ballot) -> Result<(), Error>;

    /// What it reads of the rows of a table, if it can count some by their likeness to earlier ones.
    #[doc(hidden)]
    fn needs(&self) -> Option<Needs> {
        None
    }

    /// Others may be like the last ballot: its place and its paper have these numbers, each a known one or the next. Says how many bytes it keeps of
    /// the paper; nothing where it has to see those others.
    #[doc(hidden)]
    fn remember(&mut self, _place: usize, _paper: usize) -> Option<usize> {
        None
    }

    /// A ballot with a place and a paper that were remembered, and its number. Says whether that was enough to count it.
    #[doc(hidden)]
    fn again(&mut self, _place: usize, _paper: usize, _number: &[u8]) -> Result<bool, Error> {
        Ok(false)
    }

    /// Whether anybody will see the digest of a table.
    #[doc(hidden)]
    fn needs_digest(&self) -> bool {
        true
    }

    /// Whether the second revision of the readers is wanted. An election that was stored before it keeps its figures.
    #[doc(hidden)]
    fn is_revised(&self) -> bool {
        true
    }

    /// Something in the file that a person should know of before its election is drafted.
    #[doc(hidden)]
    fn doubt(&mut self, _: Message) {}

    /// After some rows of a table: their places refer to this sheet, whose text is gone afterwards.
    fn leave(&mut self, _: &Sheet) {}

    /// After the last ballot: all contests.
    fn end(&mut self, sheet: &Sheet, contests: &[Contest]) -> Result<(), Error>;
}

/// Whether a choice stands for names written in, whoever they are.
pub fn is_write_in(name: &str) -> bool {
    let letters: String = name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect();
    let letters = letters.trim_end_matches(|c: char| c.is_ascii_digit());
    let begins = ["undeclared", "uncertified", "unqualified", "unresolved", "other"];
    let rest = begins.iter().find_map(|begin| letters.strip_prefix(begin)).unwrap_or(letters);
    matches!(rest, "writein" | "writeins" | "uwi")
}

/// A text in one line, with one space where there are several.
pub fn folded(text: &str) -> String {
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
