//! Cast vote records of ES&S: a column a contest, or one a rank, and in it the name that was chosen.
//!
//! `undervote` says that nobody was, `overvote` that too many were, and an empty cell that the ballot does not have the contest; `words` has what
//! else is written for them. A contest in which a voter has several votes has as many columns, of one name or without one behind the first.
//! The choices are known once all rows are read.

use saylau_tally::finding::Code;
use std::collections::BTreeSet;

use super::ballot::{Answer, Ballot, Choice, Contest, Marks, Take, Verdict, Vote, folded};
use super::blacked::{Blacked, Blacking};
use super::ranks;
use super::rows::{Papers, Rows};
use super::table::is_header;
use super::words::{NoChoice, is_of_ballots, is_total, no_choice};
use rustc_hash::FxHashMap;
use saylau_sheets::error::Error;
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::{Row, Sheet, text};
use saylau_tally::titles::votes_in;

/// The columns that every export has; contests stand behind them.
const ORIGIN: [&str; 3] = ["cast vote record", "precinct", "ballot style"];

/// How many ballots a row stands for.
const COUNT: &str = "count";

/// Words of the headers of results that are counted already.
const RESULTS: [&str; 5] = ["votes", "candidate", "office", "choice", "total"];

fn is(header: &str, word: &str) -> bool {
    header.trim().eq_ignore_ascii_case(word)
}

/// Whether the column with this header says how many ballots a row stands for.
pub(crate) fn is_count(header: &str) -> bool {
    is(header, COUNT)
}

/// Whether a text is such a table: by the name of its first column, or by its ranks, or by what stands for no choice in its `rows`.
pub(crate) fn is_one(beginning: &[Vec<String>], rows: impl Fn() -> Vec<Vec<String>>) -> bool {
    let Some(header) = beginning.first() else { return false };
    let named = |word: &str| header.iter().any(|header| is(header, word));
    if contest_columns(header).is_empty() || RESULTS.iter().any(|word| named(word)) {
        return false;
    }
    let ranked = || header.iter().filter_map(|header| rank_in(header)).any(|(_, rank)| rank == 1);
    // Other words for it stand in tables of every sort.
    let without_choice = || rows().iter().flatten().any(|cell| is(cell, "undervote") || is(cell, "overvote"));
    let placed = named("precinct") || named("ballot style");
    let of_ballots = || header.iter().filter(|header| is_of_ballots(header)).count() > 1;
    named("cast vote record") || (placed && without_choice()) || ((placed || named(COUNT) || of_ballots()) && ranked())
}

/// The columns of contests: those behind [`ORIGIN`] that are not of the ballots themselves. One without a header belongs to the contest before it.
fn contest_columns(header: &[String]) -> Vec<usize> {
    let origin = header.iter().rposition(|header| ORIGIN.iter().any(|word| is(header, word)));
    let first = origin.map_or(0, |last| last + 1);
    let is_other = |column: &usize| is(&header[*column], COUNT) || is_of_ballots(&header[*column]);
    let columns = (first..header.len()).filter(|column| !is_other(column));
    columns.skip_while(|&column| is_unnamed(&header[column])).collect()
}

/// The position of the first column of a contest.
pub(crate) fn first_contest(header: &[String]) -> usize {
    contest_columns(header).first().copied().unwrap_or(header.len())
}

/// Whether a column has no name: merged cells leave one only to the first of their columns, and some programs number the others.
pub(crate) fn is_unnamed(header: &str) -> bool {
    header.is_empty() || header.strip_prefix("Unnamed: ").is_some_and(|number| number.parse::<u64>().is_ok())
}

/// The title of a column, without the number that some programs put behind a title that stands there again: `Council.1`.
fn title(header: &[String], column: usize) -> String {
    let title = header[column].as_str();
    let before = title.rsplit_once('.').filter(|(_, number)| number.parse::<u64>().is_ok()).map(|(before, _)| before);
    folded(before.filter(|before| header[..column].iter().any(|other| other == before)).unwrap_or(title))
}

/// The header with one title for all columns of a contest. New York City counts them before the contest's number: `Delegate (027023)`, `Delegate 1 (027023)`.
fn uncounted(header: &[String]) -> Vec<String> {
    let first = |title: &String| {
        let (counted, number) = title.strip_suffix(')')?.rsplit_once(" (")?;
        let (name, place) = counted.trim_end().rsplit_once(' ')?;
        let first = folded(&format!("{name} ({number})"));
        let is_counted = place.parse::<u8>().is_ok() && number.parse::<u64>().is_ok() && rank_in(title).is_none();
        header.iter().find(|other| is_counted && folded(other) == first)
    };
    header.iter().map(|title| first(title).unwrap_or(title).clone()).collect()
}

/// The contest and rank in a header: `Mayor 1st Choice`, `For Mayor Choice 1 (45)`, `DEM Mayor Choice 1 of 5 Citywide (026916)`, `Mayor [First]`.
fn rank_in(header: &str) -> Option<(String, u64)> {
    if let Some((name, rank)) = header.strip_suffix(']').and_then(|header| header.rsplit_once(" [")) {
        return Some((name.to_owned(), ranks::rank(rank).filter(|rank| *rank > 0)?));
    }
    let mut words: Vec<&str> = header.split_whitespace().collect();
    let bare = |word: &str| word.trim_matches(|c: char| !c.is_alphanumeric()).to_ascii_lowercase();
    let number = |word: &str| bare(word).parse::<u64>().ok();
    let ordinal = |word: &str| ranks::ordinal(&bare(word));
    let ranks = |word: &str| ranks::is_word_of_ranks(&bare(word));
    let (at, rank, length) = (0..words.len()).find_map(|at| {
        let (word, next) = (words[at], *words.get(at + 1)?);
        if let Some(rank) = ordinal(word).filter(|_| ranks(next)) {
            return Some((at, rank, 2));
        }
        let rank = number(next).filter(|_| ranks(word))?;
        let of = words.get(at + 2).is_some_and(|word| bare(word) == "of")
            && words.get(at + 3).is_some_and(|word| number(word).is_some());
        Some((at, rank, if of { 4 } else { 2 }))
    })?;
    words.drain(at..at + length);
    // Each column has a number of its own behind it.
    let numbered = |word: &&str| word.starts_with('(') && word.ends_with(')') && number(word).is_some();
    if words.last().is_some_and(numbered) {
        words.pop();
    }
    let name = words.join(" ");
    let name = name.trim_matches(|c: char| matches!(c, ' ' | '-' | ':' | ','));
    Some((if name.is_empty() { "Choice" } else { name }.to_owned(), rank))
}

/// A contest's columns, and what their cells were found to say.
#[derive(Default)]
pub(crate) struct Cells {
    columns: Vec<Column>,
    known: FxHashMap<Vec<u8>, Cell>,
    /// What stands between several names in one cell, where a cell may have them.
    pub separator: Option<&'static str>,
    /// Whether their order is that of the voter's preferences.
    pub in_order: bool,
    /// Which cells are blacked out.
    blacking: Option<Blacking>,
    /// The most names in one cell.
    most: u64,
    /// The choices of each cell that gives several the same rank.
    together: Vec<Vec<usize>>,
}

struct Column {
    position: usize,
    rank: Option<u64>,
    /// Whether it is one of the contest for certain: it has its name, or a cell that is not empty.
    sure: bool,
}

#[derive(Clone, Copy)]
enum Cell {
    NoChoice(NoChoice),
    Choice(usize),
    /// Several, by their place in [`Cells::together`].
    Together(usize),
}

/// What may stand between the names of those who were given the same rank. The first is in no name.
const BETWEEN: [char; 6] = ['|', ';', '/', ',', '&', '+'];

/// So many rows show who stands alone.
const MET: usize = 1000;

/// Reads every row. A cell may have several names, so the first rows show beforehand who stands alone in one.
pub(crate) fn read(header: &[Vec<String>], mut sheet: Sheet, rest: Rows, take: &mut dyn Take) -> Result<(), Error> {
    let header = header.first().map(Vec::as_slice).unwrap_or_default();
    let of_contests = contest_columns(header);
    let titles = if take.is_revised() { uncounted(header) } else { header.to_vec() };
    let (mut contests, mut cells) = contests(&titles, &of_contests);
    if take.is_revised() {
        contests.iter_mut().zip(&mut cells).for_each(|(contest, cells)| cells.count_from_one(contest));
    }
    let members: Vec<usize> = (0..header.len()).filter(|column| !of_contests.contains(column)).collect();

    let is_no_ballot =
        |row: &Row| members.first().is_some_and(|&number| is_total(row.cell(number))) || is_header(row, header);
    let (mut before, mut met) = (sheet.clone(), vec![BTreeSet::new(); contests.len()]);
    for _ in 0..MET {
        let Some(row) = before.next_row()? else { break };
        if is_no_ballot(&row) || row.malformed.is_some() {
            continue;
        }
        for (met, cells) in met.iter_mut().zip(&cells) {
            met.extend(cells.positions().map(|column| text(row.cell(column)).to_owned()));
        }
    }
    // Where others are called by one letter, so may somebody be called X.
    let is_letter = |cell: &String| matches!(cell.as_bytes(), [b'A'..=b'W' | b'Y' | b'Z']);
    let blacking = take.is_revised().then(|| Blacking { by_one_cross: !met.iter().flatten().any(is_letter) });
    let mut blacked = Blacked::default();
    for ((contest, cells), met) in contests.iter_mut().zip(&mut cells).zip(met) {
        cells.blacking = blacking;
        cells.meet(contest, met);
    }
    let count = header.iter().position(|header| is_count(header));
    take.begin(&sheet, &members)?;
    let mut papers = Papers::new(of_contests.iter().copied());
    rest.read(&mut sheet, (papers.columns(), count.as_slice()), take, |row: &Row, take: &mut dyn Take| {
        if is_no_ballot(row) {
            return Ok(false);
        }
        let times = count.map_or(Some(1), |column| row.whole_number(row.cell(column)));
        let wrong = || {
            let column = count.unwrap_or(0);
            Reason::at(Code::VotesNotANumber, column).text("cell", text(row.cell(column)))
        };
        let answers = papers.answers(row, |answers| {
            for (at, (contest, cells)) in contests.iter_mut().zip(&mut cells).enumerate() {
                answers.extend(cells.marks(contest, row).map(|marks| Answer { contest: at, marks: Ok(marks) }));
            }
        });
        let answers = times.map(|_| answers).ok_or_else(wrong);
        take.ballot(&contests, &Ballot { file: 0, row, column: None, times: times.unwrap_or(0), answers })?;
        Ok(!blacked.count(blacking, (row, times.unwrap_or(0)), &of_contests))
    })?;
    blacked.tell(take);
    for (contest, cells) in contests.iter_mut().zip(&cells) {
        cells.count_votes(contest);
    }
    take.end(&sheet, &contests)
}

/// The contests of these columns. The first of them has a name.
pub(crate) fn contests(header: &[String], columns: &[usize]) -> (Vec<Contest>, Vec<Cells>) {
    let (mut contests, mut cells): (Vec<Contest>, Vec<Cells>) = (Vec::new(), Vec::new());
    let mut at = 0;
    for &position in columns {
        if is_unnamed(&header[position]) {
            let before = cells[at].columns.last().and_then(|column: &Column| column.rank);
            cells[at].columns.push(Column { position, rank: before.map(|rank| rank + 1), sure: false });
            continue;
        }
        let title = title(header, position);
        let (name, rank) = rank_in(&title).map_or((title, None), |(name, rank)| (name, Some(rank)));
        at = contests.iter().position(|contest| contest.name == name).unwrap_or_else(|| {
            contests.push(Contest { id: name.clone(), name, ..Contest::default() });
            cells.push(Cells::default());
            contests.len() - 1
        });
        cells[at].columns.push(Column { position, rank, sure: true });
        contests[at].ranked |= rank > Some(1);
    }
    (contests, cells)
}

impl Cells {
    /// The positions of the columns.
    pub(crate) fn positions(&self) -> impl Iterator<Item = usize> {
        self.columns.iter().map(|column| column.position)
    }

    /// Makes the rank 0 the first, where the headers begin with it.
    fn count_from_one(&mut self, contest: &mut Contest) {
        if self.columns.iter().any(|column| column.rank == Some(0)) {
            self.columns
                .iter_mut()
                .filter_map(|column| column.rank.as_mut())
                .for_each(|rank| *rank = rank.saturating_add(1));
            contest.ranked |= self.columns.len() > 1;
        }
    }

    /// A cell with this text names no choice.
    pub(crate) fn take_for_blank(&mut self, cell: &str) {
        self.known.insert(cell.as_bytes().to_vec(), Cell::NoChoice(NoChoice::Undervote));
    }

    /// Says how many votes a voter has: by the title or the columns, or else by the names that stand in one cell.
    pub(crate) fn count_votes(&self, contest: &mut Contest) {
        let columns = self.columns.iter().filter(|column| column.sure).count();
        let columns = u64::try_from(columns).ok().filter(|columns| *columns > 1);
        contest.votes_each = votes_in(&contest.name).or(columns).filter(|_| !contest.ranked);
        contest.votes_found = Some(self.most).filter(|most| *most > 1 && !contest.ranked);
    }

    /// Gets to know those who stand alone in one of these cells.
    fn meet(&mut self, contest: &mut Contest, cells: BTreeSet<String>) {
        let mut cells: Vec<String> = cells.into_iter().filter(|cell| !cell.is_empty()).collect();
        // Several names are longer than each of them.
        cells.sort_by_key(String::len);
        for cell in cells {
            let said = self.read(contest, &cell);
            self.known.insert(cell.into_bytes(), said);
        }
    }

    /// What a cell says that was not seen before.
    fn read(&mut self, contest: &mut Contest, cell: &str) -> Cell {
        if self.blacking.is_some_and(|blacking| blacking.hides(cell.as_bytes())) {
            return Cell::NoChoice(NoChoice::Undervote);
        }
        let names = |name: &str| contest.choices.iter().any(|choice| choice.name.eq_ignore_ascii_case(name));
        let Some(parts) = together(cell, names) else { return said(contest, cell) };
        let choices = parts.into_iter().filter_map(|part| match said(contest, part) {
            Cell::Choice(choice) => Some(choice),
            _ => None,
        });
        self.together.push(choices.collect());
        Cell::Together(self.together.len() - 1)
    }

    /// The marks in a row; nothing where the ballot does not have the contest.
    pub(crate) fn marks(&mut self, contest: &mut Contest, row: &Row) -> Option<Marks> {
        let mut there = false;
        let mut marks = Marks::default();
        for at in 0..self.columns.len() {
            let column = &mut self.columns[at];
            let cell = row.cell(column.position);
            if cell.is_empty() {
                continue;
            }
            column.sure = true;
            let of_column = column.rank.unwrap_or(1);
            let cell = text(cell);
            let whole = self.separator.is_none().then_some(cell);
            let parts = self.separator.into_iter().flat_map(|separator| cell.split(separator));
            let names = whole.into_iter().chain(parts.map(str::trim).filter(|name| !name.is_empty()));
            for (rank, name) in (of_column..).zip(names) {
                let rank = if self.in_order { rank } else { of_column };
                let said = if let Some(said) = self.known.get(name.as_bytes()) {
                    *said
                } else {
                    let said = self.read(contest, name);
                    self.known.insert(name.as_bytes().to_vec(), said);
                    said
                };
                there |= !matches!(said, Cell::NoChoice(NoChoice::NotThere));
                if matches!(said, Cell::NoChoice(NoChoice::Overvote)) {
                    marks.passed_over.push((rank, None));
                }
                match said {
                    // Where the first rank is empty, the second one decides what the ballot is.
                    Cell::NoChoice(NoChoice::Overvote) if rank == 1 || (rank == 2 && marks.votes.is_empty()) => {
                        marks.verdict = Some(Verdict::Overvoted);
                    }
                    Cell::NoChoice(NoChoice::Invalid) if rank == 1 => marks.verdict = Some(Verdict::Invalid),
                    Cell::NoChoice(_) => {}
                    Cell::Choice(choice) => marks.votes.push(Vote { choice, rank, number: 1 }),
                    Cell::Together(at) => {
                        marks.votes.extend(self.together[at].iter().map(|&choice| Vote { choice, rank, number: 1 }));
                    }
                }
            }
        }
        if self.separator.is_some() {
            self.most = self.most.max(u64::try_from(marks.votes.len()).unwrap_or(u64::MAX));
        }
        there.then_some(marks)
    }
}

/// The names in a cell that gives several the same rank: they are those of people who stand alone elsewhere.
pub(crate) fn together(cell: &str, is_one: impl Fn(&str) -> bool) -> Option<Vec<&str>> {
    BETWEEN.into_iter().filter(|between| cell.contains(*between)).find_map(|between| {
        let parts: Vec<&str> = cell.split(between).map(str::trim).filter(|part| !part.is_empty()).collect();
        let known = parts.iter().filter(|part| is_one(part)).count();
        let all = if between == BETWEEN[0] { 1 } else { parts.len() };
        (parts.len() > 1 && known >= all).then_some(parts)
    })
}

/// What a cell says; a name that was not seen before becomes a choice.
fn said(contest: &mut Contest, cell: &str) -> Cell {
    if let Some(said) = no_choice(cell) {
        return Cell::NoChoice(said);
    }
    let name = folded(cell);
    let lower = name.to_ascii_lowercase();
    let written = ["write-in:", "write in:", "writein:"].iter().find(|begin| lower.starts_with(*begin));
    let choice = match written.map(|begin| name[begin.len()..].trim()) {
        Some("") => Choice::named("Write-in"),
        Some(written) => Choice { name: written.to_owned(), id: name.clone(), write_in: true },
        None => Choice::named(&name),
    };
    let lower = choice.name.to_lowercase();
    let is_known = |other: &Choice| other.write_in == choice.write_in && other.name.to_lowercase() == lower;
    let known = contest.choices.iter().position(is_known);
    Cell::Choice(known.unwrap_or_else(|| {
        contest.choices.push(choice);
        contest.choices.len() - 1
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rank_is_taken_out_of_a_header_wherever_it_stands() {
        for (header, contest, rank) in [
            ("1ST CHOICE MAYOR MINNEAPOLIS", "MAYOR MINNEAPOLIS", 1),
            ("For Mayor Choice 2 (50)", "For Mayor", 2),
            ("Mayor 3rd Choice", "Mayor", 3),
            ("Governor (D) 1st Choice (5715)", "Governor (D)", 1),
            ("DEM Mayor Choice 4 of 5 Citywide (026916)", "DEM Mayor Citywide", 4),
            ("Mayor - Rank 2", "Mayor", 2),
            ("2nd Choice", "Choice", 2),
        ] {
            assert_eq!(rank_in(header), Some((contest.to_owned(), rank)), "{header}");
        }
        for header in ["Mayor", "Board of Choice", "District 1", "School Choice Amendment"] {
            assert_eq!(rank_in(header), None, "{header}");
        }
    }
}
