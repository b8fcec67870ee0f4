//! Reads ES&S tables: one column per contest or rank, with the chosen candidate's name in the cell.
//!
//! A cell may instead say `undervote` or `overvote` (see `words` for synonyms), or be empty if the contest is not on
//! the ballot. A vote-for-N contest has N columns, which repeat its header or leave it empty after the first. The
//! choices are known only after all rows are read.

use saylau_tally::finding::Code;
use std::collections::BTreeSet;

use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, Marks, Verdict, Vote, folded};
use super::lists::split_names;
use super::ranks;
use super::redaction::{RedactedBallots, RedactionRule};
use super::rows::{AnswerCache, Rows};
use super::table::is_header;
use super::total_rows::RowKind;
use super::words::{NoChoice, is_ballot_metadata, is_total, no_choice};
use rustc_hash::FxHashMap;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, text};
use saylau_sources::titles::votes_in;

/// The standard origin columns of an ES&S table. The contest columns follow them.
const ORIGIN: [&str; 3] = ["cast vote record", "precinct", "ballot style"];

/// The header of the column with the number of ballots that a row represents.
const COUNT: &str = "count";

/// Headers that indicate aggregated results rather than ballots.
const RESULT_HEADERS: [&str; 5] = ["votes", "candidate", "office", "choice", "total"];

/// Whether `header` equals `word`, ignoring ASCII case and surrounding spaces.
fn equals_word(header: &str, word: &str) -> bool {
    header.trim().eq_ignore_ascii_case(word)
}

/// Whether `header` names the column with the number of ballots that a row represents.
pub(crate) fn is_count(header: &str) -> bool {
    equals_word(header, COUNT)
}

/// Whether a table is an ES&S export, judging by a `Cast Vote Record` column, by rank headers, or by `undervote` and
/// `overvote` cells in the sample that `rows` loads.
pub(crate) fn is_ess_table(beginning: &[Vec<String>], rows: impl Fn() -> Vec<Vec<String>>) -> bool {
    let Some(header) = beginning.first() else { return false };
    let named = |word: &str| header.iter().any(|header| equals_word(header, word));
    if contest_columns(header).is_empty() || RESULT_HEADERS.iter().any(|word| named(word)) {
        return false;
    }
    let ranked = || header.iter().filter_map(|header| split_rank(header)).any(|(_, rank)| rank == 1);
    // Synonyms such as `blank` are not evidence, as they occur in all kinds of tables.
    let without_choice =
        || rows().iter().flatten().any(|cell| equals_word(cell, "undervote") || equals_word(cell, "overvote"));
    let placed = named("precinct") || named("ballot style");
    let has_metadata = || header.iter().filter(|header| is_ballot_metadata(header)).count() > 1;
    named("cast vote record")
        || (placed && without_choice())
        || ((placed || named(COUNT) || has_metadata()) && ranked())
}

/// The indices of the contest columns: those after [`ORIGIN`] that are not ballot metadata. An unnamed column belongs
/// to the preceding contest.
fn contest_columns(header: &[String]) -> Vec<usize> {
    let origin = header.iter().rposition(|header| ORIGIN.iter().any(|word| equals_word(header, word)));
    let first = origin.map_or(0, |last| last + 1);
    let is_other = |column: &usize| is_count(&header[*column]) || is_ballot_metadata(&header[*column]);
    let columns = (first..header.len()).filter(|column| !is_other(column));
    columns.skip_while(|&column| is_unnamed(&header[column])).collect()
}

/// The index of the first contest column, or the header's length if there is none.
pub(crate) fn first_contest(header: &[String]) -> usize {
    contest_columns(header).first().copied().unwrap_or(header.len())
}

/// Whether a header is empty, as after merged cells, or a generated placeholder such as `Unnamed: 3`.
pub(crate) fn is_unnamed(header: &str) -> bool {
    header.is_empty() || header.strip_prefix("Unnamed: ").is_some_and(|number| number.parse::<u64>().is_ok())
}

/// A column's title without the suffix that some programs add to duplicate headers: `Council.1` gives `Council`.
fn deduplicated_title(header: &[String], column: usize) -> String {
    let title = header[column].as_str();
    let before = title.rsplit_once('.').filter(|(_, number)| number.parse::<u64>().is_ok()).map(|(before, _)| before);
    folded(before.filter(|before| header[..column].iter().any(|other| other == before)).unwrap_or(title))
}

/// Gives all columns of a contest the same title by removing New York City's column counter: `Delegate 1 (027023)`
/// becomes `Delegate (027023)`.
fn without_column_counters(header: &[String]) -> Vec<String> {
    let first = |title: &String| {
        let (counted, number) = title.strip_suffix(')')?.rsplit_once(" (")?;
        let (name, place) = counted.trim_end().rsplit_once(' ')?;
        let first = folded(&format!("{name} ({number})"));
        let is_counted = place.parse::<u8>().is_ok() && number.parse::<u64>().is_ok() && split_rank(title).is_none();
        header.iter().find(|other| is_counted && folded(other) == first)
    };
    header.iter().map(|title| first(title).unwrap_or(title).clone()).collect()
}

/// Splits a header into contest name and rank; `None` if it has no rank. Accepts `Mayor 1st Choice`,
/// `For Mayor Choice 1 (45)`, `DEM Mayor Choice 1 of 5 Citywide (026916)` and `Mayor [First]`.
fn split_rank(header: &str) -> Option<(String, u64)> {
    if let Some((name, rank)) = header.strip_suffix(']').and_then(|header| header.rsplit_once(" [")) {
        return Some((name.to_owned(), ranks::parse_rank(rank).filter(|rank| *rank > 0)?));
    }
    let mut words: Vec<&str> = header.split_whitespace().collect();
    let bare = |word: &str| word.trim_matches(|c: char| !c.is_alphanumeric()).to_ascii_lowercase();
    let number = |word: &str| bare(word).parse::<u64>().ok();
    let ordinal = |word: &str| ranks::ordinal(&bare(word));
    let ranks = |word: &str| ranks::is_rank_word(&bare(word));
    let (at, rank, length) = (0..words.len()).find_map(|at| {
        let (word, next) = (words[at], *words.get(at + 1)?);
        if let Some(rank) = ordinal(word)
            && ranks(next)
        {
            return Some((at, rank, 2));
        }
        if !ranks(word) {
            return None;
        }
        let rank = number(next)?;
        let of = words.get(at + 2).is_some_and(|word| bare(word) == "of")
            && words.get(at + 3).is_some_and(|word| number(word).is_some());
        Some((at, rank, if of { 4 } else { 2 }))
    })?;
    words.drain(at..at + length);
    // Drop a trailing id in parentheses, which differs for each column.
    let numbered = |word: &&str| word.starts_with('(') && word.ends_with(')') && number(word).is_some();
    if words.last().is_some_and(numbered) {
        words.pop();
    }
    let name = words.join(" ");
    let name = name.trim_matches(|c: char| matches!(c, ' ' | '-' | ':' | ','));
    Some((if name.is_empty() { "Choice" } else { name }.to_owned(), rank))
}

/// Reads one contest whose cells hold candidate names, and caches the meaning of each distinct cell.
#[derive(Default)]
pub(crate) struct NameColumns {
    columns: Vec<NameColumn>,
    known: FxHashMap<Vec<u8>, CellMeaning>,
    /// The separator between names, if a cell may list several.
    pub separator: Option<&'static str>,
    /// Whether the names in a cell are in order of preference.
    pub in_order: bool,
    /// The rule for recognising redacted cells, if they are checked for.
    redaction: Option<RedactionRule>,
    /// The most votes seen on one ballot, tracked only if cells list several names.
    most: u64,
    /// The choice indices of each distinct cell that gives several candidates the same rank.
    ties: Vec<Vec<usize>>,
}

/// One column of a contest whose cells hold candidate names.
struct NameColumn {
    position: usize,
    rank: Option<u64>,
    /// Whether the column certainly belongs to the contest: it has the contest's header or a non-empty cell.
    is_confirmed: bool,
}

/// The parsed meaning of a cell in a contest column.
#[derive(Clone, Copy)]
enum CellMeaning {
    NoChoice(NoChoice),
    Choice(usize),
    /// Several choices at one rank, as an index into [`NameColumns::ties`].
    Tie(usize),
}

/// The separators between candidates who share a rank in one cell. Only the first never occurs within a name.
const TIE_SEPARATORS: [&str; 6] = ["|", ";", "/", ",", "&", "+"];

/// How many rows are sampled to learn the names that appear alone in a cell.
const SAMPLE_ROWS: usize = 1000;

/// Streams the ballots of an ES&S table to `sink`. The first rows are sampled beforehand to learn single names, so that
/// cells with several names can be split.
pub(crate) fn read(
    header: &[Vec<String>],
    mut sheet: Sheet,
    rest: Rows,
    sink: &mut dyn BallotSink,
) -> Result<(), Error> {
    let header = header.first().map_or_default(Vec::as_slice);
    let contest_indices = contest_columns(header);
    let titles = if sink.flags().repairs_contest_headers { without_column_counters(header) } else { header.to_vec() };
    let (mut contests, mut cells) = group_contests(&titles, &contest_indices);
    if sink.flags().repairs_contest_headers {
        contests.iter_mut().zip(&mut cells).for_each(|(contest, cells)| cells.make_ranks_one_based(contest));
    }
    let members: Vec<usize> = (0..header.len()).filter(|column| !contest_indices.contains(column)).collect();

    let is_total_or_header =
        |row: &Row| members.first().is_some_and(|&number| is_total(row.cell(number))) || is_header(row, header);
    let (mut before, mut sampled) = (sheet.clone(), vec![BTreeSet::new(); contests.len()]);
    for _ in 0..SAMPLE_ROWS {
        let Some(row) = before.next_row()? else { break };
        if is_total_or_header(&row) || row.malformed.is_some() {
            continue;
        }
        for (sampled, cells) in sampled.iter_mut().zip(&cells) {
            sampled.extend(cells.positions().map(|column| text(row.cell(column)).to_owned()));
        }
    }
    // If other choices have one-letter names, `X` may be a name too.
    let is_letter = |cell: &String| matches!(cell.as_bytes(), [b'A'..=b'W' | b'Y' | b'Z']);
    let redaction =
        sink.flags().detects_redaction.then(|| RedactionRule { single_x: !sampled.iter().flatten().any(is_letter) });
    let mut redacted = RedactedBallots::default();
    for ((contest, cells), sampled) in contests.iter_mut().zip(&mut cells).zip(sampled) {
        cells.redaction = redaction;
        cells.learn_names(contest, sampled);
    }
    let count = header.iter().position(|header| is_count(header));
    sink.begin(&sheet, &members)?;
    let mut cache = AnswerCache::new(contest_indices.iter().copied());
    rest.read(&mut sheet, (cache.columns(), count.as_slice()), sink, |row: &Row, sink: &mut dyn BallotSink| {
        if is_header(row, header) || !RowKind::in_export(row, members.first().copied(), sink).admit(row, sink) {
            return Ok(false);
        }
        let times = count.map_or(Some(1), |column| row.whole_number(row.cell(column)));
        let wrong = || {
            let column = count.unwrap_or(0);
            Reason::at(Code::VotesNotANumber, column).text("cell", text(row.cell(column)))
        };
        let answers = cache.answers(row, |answers| {
            for (at, (contest, cells)) in contests.iter_mut().zip(&mut cells).enumerate() {
                answers.extend(cells.marks(contest, row).map(|marks| Answer { contest: at, marks: Ok(marks) }));
            }
        });
        let answers = times.map(|_| answers).ok_or_else(wrong);
        sink.ballot(&contests, &Ballot::in_table(row, times.unwrap_or(0), answers))?;
        Ok(!redacted.count(redaction, (row, times.unwrap_or(0)), &contest_indices))
    })?;
    redacted.warn(sink);
    for (contest, cells) in contests.iter_mut().zip(&cells) {
        cells.set_vote_limits(contest);
    }
    sink.end(&sheet, &contests)
}

/// Groups `columns` into contests by their headers, with a reader for each. The first column must have a header.
pub(crate) fn group_contests(header: &[String], columns: &[usize]) -> (Vec<Contest>, Vec<NameColumns>) {
    let (mut contests, mut cells): (Vec<Contest>, Vec<NameColumns>) = (Vec::new(), Vec::new());
    let mut at = 0;
    for &position in columns {
        if is_unnamed(&header[position]) {
            let before = cells[at].columns.last().and_then(|column: &NameColumn| column.rank);
            cells[at].columns.push(NameColumn { position, rank: before.map(|rank| rank + 1), is_confirmed: false });
            continue;
        }
        let title = deduplicated_title(header, position);
        let (name, rank) = split_rank(&title).map_or((title, None), |(name, rank)| (name, Some(rank)));
        at = contests.iter().position(|contest| contest.name == name).unwrap_or_else(|| {
            contests.push(Contest::named(&name));
            cells.push(NameColumns::default());
            contests.len() - 1
        });
        cells[at].columns.push(NameColumn { position, rank, is_confirmed: true });
        contests[at].ranked |= rank > Some(1);
    }
    (contests, cells)
}

impl NameColumns {
    /// The indices of the contest's columns.
    pub(crate) fn positions(&self) -> impl Iterator<Item = usize> {
        self.columns.iter().map(|column| column.position)
    }

    /// Shifts all ranks up by one if the headers number them from 0.
    fn make_ranks_one_based(&mut self, contest: &mut Contest) {
        if self.columns.iter().any(|column| column.rank == Some(0)) {
            self.columns
                .iter_mut()
                .filter_map(|column| column.rank.as_mut())
                .for_each(|rank| *rank = rank.saturating_add(1));
            contest.ranked |= self.columns.len() > 1;
        }
    }

    /// Makes cells with the text `cell` count as undervotes.
    pub(crate) fn treat_as_blank(&mut self, cell: &str) {
        self.known.insert(cell.into(), CellMeaning::NoChoice(NoChoice::Undervote));
    }

    /// Sets the contest's `votes_each` from its title or column count, and `votes_found` from the longest name list.
    pub(crate) fn set_vote_limits(&self, contest: &mut Contest) {
        let columns = self.columns.iter().filter(|column| column.is_confirmed).count();
        let columns = Some(columns as u64).filter(|columns| *columns > 1);
        contest.votes_each = if contest.ranked { None } else { votes_in(&contest.name).or(columns) };
        contest.votes_found = Some(self.most).filter(|most| *most > 1 && !contest.ranked);
    }

    /// Parses and caches sampled `cells`, shortest first, so that single names are known before cells that join them.
    fn learn_names(&mut self, contest: &mut Contest, cells: BTreeSet<String>) {
        let mut cells: Vec<String> = cells.into_iter().filter(|cell| !cell.is_empty()).collect();
        // A cell with several names is longer than each of them.
        cells.sort_by_key(String::len);
        for cell in cells {
            self.learn(contest, &cell);
        }
    }

    /// Parses a cell and caches its meaning.
    fn learn(&mut self, contest: &mut Contest, cell: &str) -> CellMeaning {
        let meaning = self.parse_cell(contest, cell);
        self.known.insert(cell.into(), meaning);
        meaning
    }

    /// Parses a cell that is not cached yet, adding any new names to the contest's choices.
    fn parse_cell(&mut self, contest: &mut Contest, cell: &str) -> CellMeaning {
        if self.redaction.is_some_and(|redaction| redaction.is_redacted(cell.as_bytes())) {
            return CellMeaning::NoChoice(NoChoice::Undervote);
        }
        let names = |name: &str| contest.choices.iter().any(|choice| choice.name.eq_ignore_ascii_case(name));
        let Some(parts) = split_tie(cell, names) else { return parse_name(contest, cell) };
        let choices = parts.into_iter().filter_map(|part| match parse_name(contest, part) {
            CellMeaning::Choice(choice) => Some(choice),
            _ => None,
        });
        self.ties.push(choices.collect());
        CellMeaning::Tie(self.ties.len() - 1)
    }

    /// Reads the contest's marks from `row`; `None` if the contest is not on the ballot.
    pub(crate) fn marks(&mut self, contest: &mut Contest, row: &Row) -> Option<Marks> {
        let mut is_on_ballot = false;
        let mut marks = Marks::default();
        for at in 0..self.columns.len() {
            let column = &mut self.columns[at];
            let cell = row.cell(column.position);
            if cell.is_empty() {
                continue;
            }
            column.is_confirmed = true;
            let column_rank = column.rank.unwrap_or(1);
            let cell = text(cell);
            let whole = self.separator.is_none().then_some(cell);
            let parts = self.separator.into_iter().flat_map(|separator| cell.split(separator));
            let names = whole.into_iter().chain(parts.map(str::trim).filter(|name| !name.is_empty()));
            for (rank, name) in (column_rank..).zip(names) {
                let rank = if self.in_order { rank } else { column_rank };
                let meaning = self.known.get(name.as_bytes()).copied().unwrap_or_else(|| self.learn(contest, name));
                is_on_ballot |= !matches!(meaning, CellMeaning::NoChoice(NoChoice::NotOnBallot));
                if matches!(meaning, CellMeaning::NoChoice(NoChoice::Overvote)) {
                    marks.passed_over.push((rank, None));
                }
                match meaning {
                    // If the first rank is skipped, an overvote at the second rank decides the verdict.
                    CellMeaning::NoChoice(NoChoice::Overvote) if rank == 1 || (rank == 2 && marks.votes.is_empty()) => {
                        marks.verdict = Some(Verdict::Overvoted);
                    }
                    CellMeaning::NoChoice(NoChoice::Invalid) if rank == 1 => marks.verdict = Some(Verdict::Invalid),
                    CellMeaning::NoChoice(_) => {}
                    CellMeaning::Choice(choice) => marks.votes.push(Vote { choice, rank, number: 1 }),
                    CellMeaning::Tie(at) => {
                        marks.votes.extend(self.ties[at].iter().map(|&choice| Vote { choice, rank, number: 1 }));
                    }
                }
            }
        }
        if self.separator.is_some() {
            self.most = self.most.max(marks.votes.len() as u64);
        }
        is_on_ballot.then_some(marks)
    }
}

/// Splits a cell that gives several candidates the same rank; `None` if it is a single name. `is_one` must recognise
/// every part as a known name, or at least one part if the separator is `|`.
pub(crate) fn split_tie(cell: &str, is_one: impl Fn(&str) -> bool) -> Option<Vec<&str>> {
    TIE_SEPARATORS.into_iter().filter(|between| cell.contains(*between)).find_map(|between| {
        let parts = split_names(cell, between);
        let known = parts.iter().filter(|part| is_one(part)).count();
        let all = if between == TIE_SEPARATORS[0] { 1 } else { parts.len() };
        (parts.len() > 1 && known >= all).then_some(parts)
    })
}

/// Parses a single name or a keyword such as `undervote`. A new name is added to the contest's choices.
fn parse_name(contest: &mut Contest, cell: &str) -> CellMeaning {
    if let Some(meaning) = no_choice(cell) {
        return CellMeaning::NoChoice(meaning);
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
    CellMeaning::Choice(
        contest.find_or_add(choice, |known, new| known.write_in == new.write_in && known.name.to_lowercase() == lower),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rank_is_removed_from_any_position_in_header() {
        for (header, contest, rank) in [
            ("1ST CHOICE MAYOR MINNEAPOLIS", "MAYOR MINNEAPOLIS", 1),
            ("For Mayor Choice 2 (50)", "For Mayor", 2),
            ("Mayor 3rd Choice", "Mayor", 3),
            ("Governor (D) 1st Choice (5715)", "Governor (D)", 1),
            ("DEM Mayor Choice 4 of 5 Citywide (026916)", "DEM Mayor Citywide", 4),
            ("Mayor - Rank 2", "Mayor", 2),
            ("2nd Choice", "Choice", 2),
        ] {
            assert_eq!(split_rank(header), Some((contest.to_owned(), rank)), "{header}");
        }
        for header in ["Mayor", "Board of Choice", "District 1", "School Choice Amendment"] {
            assert_eq!(split_rank(header), None, "{header}");
        }
    }
}
