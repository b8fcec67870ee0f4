//! Reads generic ballot lists, as collected by a form, typed by a clerk or published by a parliament. Each row is a
//! ballot. A *name column* holds the candidate or answer chosen in a contest; a *mark column* belongs to one candidate.
//!
//! Such lists have no standard header, so heuristics recognise them by a column about the voter or ballot, and their
//! contests by a few values that repeat. Other columns, above all the voter's identity, are irrelevant to the count and
//! are not read.

use std::collections::{BTreeMap, BTreeSet};

use saylau_sources::error::Error;
use saylau_sources::sheet::{Row, Sheet, text};
use saylau_sources::titles::votes_in;

use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, Marks, folded};
use super::boxes::{self, Marked, are_typos};
use super::dominion_csv;
use super::ess::{self, NameColumns};
use super::rows::{AnswerCache, Rows};
use super::table::{MarkLayout, is_header, read_answer};
use super::total_rows::RowKind;
use super::words::{
    is_abstention, is_answer, is_choice_header, is_form_header, is_in_word_list, is_marked, is_metadata_header,
    is_status_header, is_total, is_voter_header, mentions_votes, no_choice, starts_with_sum_word,
};

/// How many rows are sampled to detect a table's layout.
pub(crate) const SAMPLE_ROWS: usize = 1000;

/// The fewest rows that identify a table as ballots when repeating names are the only evidence.
const MIN_BALLOTS: usize = 10;

/// The most non-empty cells in a title row above the header: the election's name and a software version.
const MAX_TITLE_CELLS: usize = 2;

/// With fewer text cells than this, one repeated value is enough to suggest a name column.
const SMALL_SAMPLE: usize = 20;

/// How often, on average, each text must occur in a larger sample. Candidates' names repeat; voters' names do not.
const MIN_MEAN_REPEATS: usize = 2;

/// More than this many thirds of the parts of split cells must recur in other cells. This distinguishes a list of names
/// from a single name that contains the separator, such as `Doe, Jane`.
const RECURRING_THIRDS: usize = 2;

/// A cell without a digit in this many leading bytes is taken for text, which spares most cells a full check.
const NUMBER_PROBE_BYTES: usize = 4;

/// The separators between several names in one cell. The first implies a ranking.
const SEPARATORS: [&str; 3] = [" > ", ";", ", "];

/// The default contest name, for candidates whose headers name no contest.
pub(crate) const DEFAULT_CONTEST: &str = "contest";

/// The detected layout of a generic ballot list.
pub(crate) struct ListLayout {
    /// The column headers.
    pub names: Vec<String>,
    /// The contests with one mark column per candidate.
    columns: MarkLayout,
    /// The ids of the contests that came from a form's checkboxes, and so cannot be overvoted.
    checkbox_contests: BTreeSet<String>,
    /// The contests whose cells hold names or answers, each with the reader for its columns.
    answers: Vec<(Contest, NameColumns)>,
    /// The title and header rows, kept to recognise their repetition in concatenated files.
    pub above: Vec<Vec<String>>,
}

/// The header and first ballot rows of a list, from which its layout is inferred.
struct Sample<'r> {
    header: &'r [String],
    /// A second header row with candidate names below the contest titles, if there is one.
    candidates: Option<&'r [String]>,
    ballots: Vec<&'r [String]>,
}

/// Infers the layout of a ballot list from its first rows. Returns `None` if they are not ballots, or are plain ballots
/// that can be read without this module.
pub(crate) fn detect_layout(rows: &[Vec<String>]) -> Option<ListLayout> {
    let filled = |row: &Vec<String>| row.iter().filter(|cell| !cell.is_empty()).count();
    // Title rows, with the election's name or a software version, have few cells.
    let titles = rows
        .windows(2)
        .take_while(|pair| filled(&pair[0]) <= MAX_TITLE_CELLS && filled(&pair[0]) < filled(&pair[1]))
        .count();
    let (header, below) = rows.get(titles..)?.split_first().filter(|(header, _)| header.len() > 1)?;
    let continues_header = |row: &&Vec<String>| {
        let is_text = |cell: &String| cell.is_empty() || (is_text(cell) && cell.chars().count() > 1);
        // A candidate's column has marks below it, not names. A ballot without a number repeats others' values.
        let is_chosen = |(column, cell): (usize, &String)| {
            let numbered = || below.iter().filter(|row| row.first().is_some_and(|first| !first.is_empty()));
            let others = || numbered().filter_map(|row| row.get(column)).filter(|other| is_marked(other).is_none());
            others().any(|other| other == cell) && others().any(|other| other != cell)
        };
        is_metadata_header(&header[0])
            && row.first().is_some_and(String::is_empty)
            && filled(row) > 1
            && row.iter().all(is_text)
            && !row.iter().enumerate().any(is_chosen)
    };
    let more = below.iter().take_while(continues_header).count();
    let (above, below_them) = rows.split_at(titles + 1 + more);
    let ballots = below_them
        .iter()
        .filter(|row| is_ballot(row.iter().map(String::as_str)) && !above.contains(row))
        .map(Vec::as_slice);
    let sample = Sample { header, candidates: (more > 0).then(|| below[0].as_slice()), ballots: ballots.collect() };
    let (columns, answers) = sample.detect_contests()?;
    let in_words = |column: &usize| sample.cells(*column).any(|cell| is_answer(cell) || is_marked(cell).is_none());
    let checkbox_contests = (0..header.len()).filter(in_words).filter_map(|column| sample.candidate(column));
    let checkbox_contests = checkbox_contests.map(|(contest, _)| folded(contest)).collect();
    Some(ListLayout { names: header.clone(), columns, checkbox_contests, answers, above: above.to_vec() })
}

/// Whether `cells` form a ballot, rather than an empty row or a totals row such as `Total ballots,7`.
fn is_ballot<'c>(cells: impl Iterator<Item = &'c str>) -> bool {
    let mut filled = cells.map(str::trim).filter(|cell| !cell.is_empty());
    let Some(first) = filled.next() else { return false };
    // Require numbers too, as a station may be called `Summer Hall`.
    let are_sums = |cells: Vec<&str>| {
        cells.iter().all(|cell| is_number(cell))
            && (cells.len() < 2 || cells.iter().any(|cell| is_marked(cell).is_none()))
    };
    !(is_total(first.as_bytes()) || (starts_with_sum_word(first) && are_sums(filled.collect())))
}

/// Whether `row` is neither empty nor begins like a totals row. As a fast path, it accepts a row whose first byte
/// cannot start "grand", "sum" or "total".
pub(crate) fn is_ballot_row(row: &Row) -> bool {
    row.cells.get(0).and_then(<[u8]>::first).is_some_and(|first| begins_ballot(*first))
        || is_ballot(row.cells.iter().map(text))
}

/// Whether a row that begins with this byte cannot be a totals row.
pub(crate) fn begins_ballot(first: u8) -> bool {
    first.is_ascii_alphanumeric() && !b"gst".contains(&first.to_ascii_lowercase())
}

/// Whether `cell` is mostly letters, unlike a number, date, email address or generated key.
fn is_text(cell: &str) -> bool {
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    cell.chars().filter(|letter| letter.is_alphabetic()).count() > digits && !cell.contains('@')
}

pub(crate) fn is_number(cell: &str) -> bool {
    !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether `header` names a ballot number, polling station or region.
fn is_origin_header(header: &str) -> bool {
    ["ballot", "station", "place"].iter().any(|words| is_in_word_list(header, words))
}

/// Splits a mark column's header into contest and candidate. Accepts `MAYOR||JANE DOE||DEM`,
/// `Whom do you choose? [Jane Doe]` and `Mayor - Jane Doe`.
pub(crate) fn split_candidate_header(header: &str) -> Option<(&str, &str)> {
    if let Some((contest, name)) = header.split_once("||") {
        return Some((contest, name.split("||").next().unwrap_or(name)));
    }
    header.strip_suffix(']').and_then(|header| header.rsplit_once(" [")).or_else(|| header.split_once(" - "))
}

impl<'r> Sample<'r> {
    /// The non-empty cells of `column` in the sampled ballots.
    fn cells(&self, column: usize) -> impl Iterator<Item = &'r str> {
        let cells = self.ballots.iter().filter_map(move |row| row.get(column));
        cells.map(String::as_str).filter(|cell| !cell.is_empty())
    }

    /// The contest and candidate of `column`, if its header rows name both.
    fn candidate(&self, column: usize) -> Option<(&'r str, &'r str)> {
        let below = self.candidates.and_then(|names| names.get(column)).filter(|name| !name.is_empty());
        let Some(name) = below else { return split_candidate_header(&self.header[column]) };
        // With merged cells, only a contest's first column has its title.
        let title = self.header[..=column].iter().rfind(|title| !title.is_empty())?;
        Some((title, name))
    }

    /// Whether the header of `column` describes ballot or voter metadata rather than a candidate.
    fn is_metadata(&self, column: usize) -> bool {
        is_metadata_header(&self.header[column]) && self.candidate(column).is_none()
    }

    /// Finds the contests with mark columns and those with name columns; `None` if the rows are not ballots, or are
    /// plain ones.
    fn detect_contests(&self) -> Option<(MarkLayout, Vec<(Contest, NameColumns)>)> {
        // A contest column means one row per mark, not one per ballot.
        if self.header.iter().any(|name| is_in_word_list(name, "contest")) {
            return None;
        }
        let free: Vec<usize> = (0..self.header.len()).filter(|&column| !self.is_metadata(column)).collect();
        let marked = self.mark_columns(&free);
        let mut named: Vec<usize> = free
            .iter()
            .copied()
            .filter(|column| self.has_repeating_texts(*column) && !marked.contains(column))
            .collect();
        // If a column is explicitly headed as the choice, it is the only name column.
        if let Some(&choice) = named.iter().find(|&&column| is_choice_header(&self.header[column])) {
            named = vec![choice];
        }
        // An unnamed column is kept only if it continues the preceding contest.
        let named = named.into_iter().fold(Vec::new(), |mut named: Vec<usize>, column| {
            let follows = named.last().is_some_and(|last| last + 1 == column);
            named.extend((follows || !ess::is_unnamed(&self.header[column])).then_some(column));
            named
        });
        if (named.is_empty() && marked.is_empty()) || !self.are_ballots(&free, &named) {
            return None;
        }
        let (mut contests, mut cells) = ess::group_contests(self.header, &named);
        for (contest, cells) in contests.iter_mut().zip(&mut cells) {
            self.learn_choices(contest, cells);
        }
        // A generic header such as `Choice` is not a contest name.
        if let ([only], true) = (contests.as_mut_slice(), marked.is_empty())
            && is_choice_header(&only.name)
        {
            (only.name, only.id) = (DEFAULT_CONTEST.to_owned(), DEFAULT_CONTEST.to_owned());
        }
        if self.is_plain(&marked, &named) && cells.iter().all(|cells| cells.separator.is_none()) {
            return None;
        }
        Some((self.mark_layout(&marked), contests.into_iter().zip(cells).collect()))
    }

    /// Whether there is evidence that the rows are ballots: a voter or ballot number column, a question as a header, or
    /// yes/no answers. `free` indexes the non-metadata columns, `named` the name columns.
    fn are_ballots(&self, free: &[usize], named: &[usize]) -> bool {
        let any = |fits: fn(&str) -> bool| self.header.iter().any(|name| fits(name));
        let is_figure = |cell: &str| is_number(cell) && !matches!(cell, "0" | "1");
        let counts = |column: &usize| self.cells(*column).all(is_number) && self.cells(*column).any(is_figure);
        let figures: Vec<usize> = free.iter().copied().filter(counts).collect();
        if !figures.is_empty() {
            // Numbers suggest results, unless a form asked for them. Results are submitted by form too, so the numeric
            // columns must be few and not headed as votes.
            return any(is_form_header)
                && figures.len() <= named.len()
                && !figures.iter().any(|&column| mentions_votes(&self.header[column]));
        }
        let is_title = |&column: &usize| self.cells(column).all(|cell| cell != self.header[column]);
        // A table with nothing but columns of repeating names can only be ballots.
        let titled = self.header.iter().filter(|name| name.contains(char::is_alphabetic)).count();
        let alone =
            named.len() > 1 && named.len() == titled && named.iter().all(is_title) && self.ballots.len() >= MIN_BALLOTS;
        // Tables of stations or candidates can have yes/no columns too.
        let describes_others = |column: usize| {
            let name = &self.header[column];
            is_in_word_list(name, "station") || (is_choice_header(name) && !named.contains(&column))
        };
        let answered = || named.iter().any(|&column| self.cells(column).all(is_answer));
        any(is_voter_header)
            || any(|name| is_in_word_list(name, "ballot"))
            || named.iter().any(|&column| self.header[column].ends_with('?'))
            || alone
            || named.iter().any(|&column| is_choice_header(&self.header[column]) && self.separator(column) == Some(";"))
            || (answered() && !(0..self.header.len()).any(describes_others))
    }

    /// The indices of the mark columns, each of which belongs to one candidate. `free` indexes the non-metadata
    /// columns.
    fn mark_columns(&self, free: &[usize]) -> Vec<usize> {
        let holds_marks = |column: usize| {
            let name = self.candidate(column).map(|(_, name)| name);
            let odd = self.cells(column).filter(|cell| is_marked(cell).is_none() && Some(*cell) != name).count();
            are_typos(odd, self.cells(column).count())
        };
        let marks = |column: usize| {
            let is_marked = |cell: &String| !cell.is_empty() && is_marked(cell) != Some(false);
            let rows = self.ballots.iter().map(|row| row.get(column).is_some_and(is_marked)).collect();
            Marked { column, is_word: self.is_metadata(column), rows }
        };
        let may_be = |column: &usize| holds_marks(*column) && !is_status_header(&self.header[*column]);
        let all = boxes::candidate_columns(&(0..self.header.len()).filter(may_be).map(marks).collect::<Vec<_>>());
        let contest = |column: usize| self.candidate(column).map(|(contest, _)| contest);
        let mut columns_of: BTreeMap<&str, usize> = BTreeMap::new();
        for contest in free.iter().filter_map(|&column| contest(column)) {
            *columns_of.entry(contest).or_default() += 1;
        }
        let (contest_indices, others): (Vec<usize>, Vec<usize>) = all.into_iter().partition(|&column| {
            contest(column).is_some_and(|contest| {
                self.candidates.is_some() || self.header[column].contains("||") || columns_of[contest] > 1
            })
        });
        if others.len() < 2 {
            return contest_indices;
        }
        // "Yes" is an answer rather than a tick if others answer "no", or if no cell is left empty.
        let says = |column: usize, wanted: bool| {
            self.cells(column).any(|cell| is_answer(cell) && is_marked(cell) == Some(wanted))
        };
        let answers = free.iter().any(|&column| {
            !contest_indices.contains(&column)
                && (says(column, false) || self.cells(column).any(|cell| is_answer(cell) && is_marked(cell).is_none()))
        }) || others
            .iter()
            .any(|&column| says(column, true) && self.cells(column).count() == self.ballots.len());
        let is_box = |column: &usize| !answers || !self.cells(*column).any(is_answer);
        let boxes: Vec<usize> = others.into_iter().filter(is_box).collect();
        if boxes.len() < 2 { contest_indices } else { [contest_indices, boxes].concat() }
    }

    /// Whether `column` mostly holds a few repeating texts, as candidate names and answers do but voters' names do not.
    fn has_repeating_texts(&self, column: usize) -> bool {
        let cells = || self.cells(column).filter(|cell| is_text(cell));
        let texts: BTreeSet<String> = cells().map(str::to_lowercase).collect();
        let written = cells().count();
        // A local contest may be on too few ballots to repeat, but a CVR number shows that these are ballots.
        let has_cvr_number = || self.header.iter().any(|name| is_in_word_list(name, "cvr"));
        let few =
            if written < SMALL_SAMPLE { texts.len() < written } else { texts.len() * MIN_MEAN_REPEATS <= written };
        written * 2 > self.cells(column).count()
            && (few || self.separator(column).is_some() || (written * 2 <= self.ballots.len() && has_cvr_number()))
    }

    /// Whether the list is plain: apart from ballot numbers and places, it has only standard marks (`0`, `1`, `x`) or
    /// one name column with consistent capitalisation.
    fn is_plain(&self, marked: &[usize], named: &[usize]) -> bool {
        let is_known = |column: usize| {
            let name = &self.header[column];
            (marked.contains(&column) && !self.is_metadata(column)) || named.contains(&column) || is_origin_header(name)
        };
        let usual = |column: &usize| {
            self.candidate(*column).is_none() && self.cells(*column).all(|cell| matches!(cell, "0" | "1" | "x" | "X"))
        };
        let spelled = |column: &usize| {
            let written: BTreeSet<&str> = self.cells(*column).collect();
            let folded: BTreeSet<String> = written.iter().map(|cell| cell.to_lowercase()).collect();
            written.len() == folded.len() && !written.iter().any(|cell| is_number(cell))
        };
        (0..self.header.len()).all(is_known)
            && marked.iter().all(usual)
            && named.iter().all(spelled)
            && (named.is_empty() || (named.len() == 1 && marked.is_empty()))
    }

    /// Builds the layout of the `marked` columns, by rewriting their headers as Dominion's contest and choice rows.
    fn mark_layout(&self, marked: &[usize]) -> MarkLayout {
        let (mut titles, mut names) = (vec![String::new(); self.header.len()], vec![String::new(); self.header.len()]);
        for &column in marked {
            let (title, name) = self.candidate(column).unwrap_or((DEFAULT_CONTEST, &self.header[column]));
            (titles[column], names[column]) = (title.to_owned(), name.to_owned());
        }
        let mut columns = dominion_csv::layout_from_rows(&titles, Some(&names), self.header);
        // Expose only the ballot number and places as origin columns, never the voter's identity.
        columns.members = (0..self.header.len()).filter(|&column| is_origin_header(&self.header[column])).collect();
        columns
    }

    /// Adds the sampled names to `contest` in their usual spelling, and configures `cells` for lists of names, rankings
    /// and abstentions.
    fn learn_choices(&self, contest: &mut Contest, cells: &mut NameColumns) {
        let separator = cells.positions().find_map(|column| self.separator(column));
        cells.separator = separator;
        cells.in_order =
            separator.is_some_and(|separator| cells.positions().all(|column| self.is_ranking(column, separator)));
        contest.ranked |= cells.in_order;
        let mut spellings: BTreeMap<String, BTreeMap<&str, usize>> = BTreeMap::new();
        for cell in cells.positions().flat_map(|column| self.cells(column)) {
            for name in separator.map_or_else(|| vec![cell], |separator| split_names(cell, separator)) {
                if no_choice(name).is_none() && !is_number(name) {
                    *spellings.entry(folded(name).to_lowercase()).or_default().entry(name).or_default() += 1;
                }
            }
        }
        // An abstention is a blank ballot in a contest between people, but an answer to a question.
        let has_people = spellings.values().flat_map(BTreeMap::keys).any(|name| !is_answer(name));
        let alone: BTreeSet<String> = spellings.keys().cloned().collect();
        spellings.retain(|name, _| ess::split_tie(name, |part| alone.contains(part)).is_none());
        for written in spellings.into_values() {
            if has_people && written.keys().all(|name| is_abstention(name)) {
                for name in written.keys() {
                    cells.treat_as_blank(name);
                }
                continue;
            }
            let usual = written
                .iter()
                .max_by_key(|(name, times)| (is_capitalised(name), **times))
                .map(|(name, _)| folded(name));
            contest.choices.extend(usual.map(|name| Choice::named(&name)));
        }
    }

    /// Detects the separator in a column whose cells list several names. It is accepted if most of the parts also occur
    /// in other cells, alone or in another position.
    fn separator(&self, column: usize) -> Option<&'static str> {
        let cells: BTreeSet<&str> = self.cells(column).collect();
        SEPARATORS.into_iter().find(|separator| {
            if !cells.iter().any(|cell| cell.contains(separator)) {
                return false;
            }
            let lists: Vec<(&str, Vec<&str>)> =
                cells.iter().map(|cell| (*cell, split_names(cell, separator))).collect();
            let joined = || lists.iter().filter(|(cell, _)| cell.contains(separator)).map(|(_, parts)| parts);
            let behind: BTreeSet<&str> = joined().flat_map(|parts| parts.iter().skip(1).copied()).collect();
            let mut cells_with: BTreeMap<&str, usize> = BTreeMap::new();
            for part in lists.iter().flat_map(|(_, parts)| parts.iter().collect::<BTreeSet<_>>()) {
                *cells_with.entry(part).or_default() += 1;
            }
            let all: Vec<&str> = joined().flatten().copied().collect();
            let several = votes_in(&self.header[column]).is_some_and(|votes| votes > 1);
            (lists.iter().filter_map(|(_, parts)| parts.first()).any(|first| behind.contains(first))
                || all.iter().any(|part| cells.contains(part)))
                && (several
                    || all.iter().filter(|part| cells_with[**part] > 1).count() * 3 > all.len() * RECURRING_THIRDS)
        })
    }

    /// Whether the name lists in `column` are rankings: they are separated by ` > `, or all have the same names in
    /// varying order.
    fn is_ranking(&self, column: usize, separator: &str) -> bool {
        let orders: BTreeSet<Vec<&str>> = self.cells(column).map(|cell| split_names(cell, separator)).collect();
        let sets: BTreeSet<BTreeSet<&str>> = orders.iter().map(|order| order.iter().copied().collect()).collect();
        separator == SEPARATORS[0] || (sets.len() == 1 && orders.len() > 1)
    }
}

/// Splits `cell` at `separator` into trimmed, non-empty names.
pub(crate) fn split_names<'c>(cell: &'c str, separator: &str) -> Vec<&'c str> {
    cell.split(separator).map(str::trim).filter(|part| !part.is_empty()).collect()
}

/// Whether `text` is capitalised like a name: `Jane Doe`, but not `jane doe` or `JANE DOE`.
fn is_capitalised(text: &str) -> bool {
    text.starts_with(char::is_uppercase) && text.chars().any(char::is_lowercase)
}

/// Streams the ballots of a list with the detected layout to `sink`.
pub(crate) fn read(list: ListLayout, mut sheet: Sheet, rest: Rows, sink: &mut dyn BallotSink) -> Result<(), Error> {
    let ListLayout { columns: MarkLayout { members, mut contests, marks }, answers, checkbox_contests, above, .. } =
        list;
    let first_named = contests.len();
    let (named, mut cells): (Vec<Contest>, Vec<NameColumns>) = answers.into_iter().unzip();
    contests.extend(named);
    // A list's only contest is on every ballot, so an empty cell is a blank vote.
    let (only, has_all_contests) = (contests.len() == 1, sink.has_all_contests());
    sink.begin(&sheet, &members)?;
    let mut most = vec![0; marks.len()];
    let mark_indices = marks.iter().flatten().map(|mark| mark.column);
    let mut cache = AnswerCache::new(mark_indices.chain(cells.iter().flat_map(NameColumns::positions)));
    rest.read(&mut sheet, (cache.columns(), &[]), sink, |row: &Row, sink: &mut dyn BallotSink| {
        let is_labelled = !is_ballot_row(row);
        let is_dropped =
            sink.drops_by_label() && (is_labelled || is_candidate_total(row, &contests[first_named..], &cells));
        if is_dropped
            || above.iter().any(|header| is_header(row, header))
            || (is_labelled && !RowKind::of_labelled(row).admit(row, sink))
        {
            return Ok(false);
        }
        let answers = cache.answers(row, |all| {
            for (at, marks) in marks.iter().enumerate() {
                all.extend(read_answer(at, &contests[at], marks, row));
            }
            for (at, cells) in (first_named..).zip(&mut cells) {
                all.extend(cells.marks(&mut contests[at], row).map(|marks| Answer { contest: at, marks: Ok(marks) }));
            }
            for answer in &*all {
                if let Some(most) = most.get_mut(answer.contest) {
                    *most = answer.votes().len().max(*most);
                }
            }
            // Among several contests, a row without any mark may be a remark or an unused number.
            if only || (has_all_contests && !all.is_empty()) {
                for contest in 0..contests.len() {
                    if all.get(contest).is_none_or(|answer| answer.contest != contest) {
                        all.insert(contest, Answer { contest, marks: Ok(Marks::default()) });
                    }
                }
            }
        });
        sink.ballot(&contests, &Ballot::in_table(row, 1, Ok(answers)))?;
        // Do not cache a row with a number: with another first cell it could be a totals row.
        Ok(!cells.iter().any(|cells| has_number(row, cells)))
    })?;
    for (contest, cells) in contests[first_named..].iter_mut().zip(&cells) {
        cells.set_vote_limits(contest);
    }
    for (contest, most) in contests.iter_mut().zip(most).filter(|(contest, _)| checkbox_contests.contains(&contest.id))
    {
        contest.votes_found = Some(most as u64).filter(|most| *most > 1);
    }
    sink.end(&sheet, &contests)
}

/// Whether `row` is a hand-made total for one candidate, such as `Jane Doe,5`.
fn is_candidate_total(row: &Row, named: &[Contest], cells: &[NameColumns]) -> bool {
    let is_first = |choice: &Choice| choice.name.to_lowercase() == folded(text(row.cell(0))).to_lowercase();
    named.iter().zip(cells).any(|(contest, cells)| has_number(row, cells) && contest.choices.iter().any(is_first))
}

/// Whether `row` has a number in any of a contest's name columns.
fn has_number(row: &Row, cells: &NameColumns) -> bool {
    let is_figure =
        |cell: &[u8]| cell.iter().take(NUMBER_PROBE_BYTES).any(u8::is_ascii_digit) && is_number(text(cell).trim());
    cells.positions().any(|column| is_figure(row.cell(column)))
}
