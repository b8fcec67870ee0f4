//! Lists of ballots that a form gathered, a clerk typed or a parliament published: a row a ballot, with a column a contest and in it the name or the
//! answer that was chosen, or with a column a candidate and a mark in it.
//!
//! No two of them have the same header. They are known by a column about the voter or his ballot, and their contests by a few texts that come
//! again and again. Whatever stands beside, who voted above all, is no business of anybody who counts: it is not even looked at.

use std::collections::{BTreeMap, BTreeSet};

use super::ballot::{Answer, Ballot, Choice, Contest, Marks, Take, folded};
use super::boxes::{self, Marked, is_slip};
use super::ess::Cells;
use super::rows::{Papers, Rows};
use super::table::{Columns, answer, is_header};
use super::words::{
    comes_of_a_form, is_about_a_voter, is_abstention, is_answer, is_beside, is_fate, is_marked, is_one_of, is_total,
    names_the_choice, no_choice, speaks_of_sums, speaks_of_votes,
};
use super::{dominion_csv, ess};
use saylau_sheets::error::Error;
use saylau_sheets::sheet::{Row, Sheet, text};
use saylau_tally::titles::votes_in;

/// So many rows are looked at.
pub(crate) const LOOKED_AT: usize = 1000;

/// So many ballots show by themselves that they are some.
const ENOUGH: usize = 10;

/// What separates several names in one cell.
const SEPARATORS: [&str; 3] = [" > ", ";", ", "];

/// The contest of candidates above whom nothing stands.
pub(crate) const ONLY: &str = "contest";

/// What the columns of a list are for.
pub(crate) struct List {
    /// How many rows come before the ballots.
    pub header_rows: usize,
    /// The names of the columns.
    pub names: Vec<String>,
    /// The contests with a column a candidate, and those columns.
    columns: Columns,
    /// Those of them whose boxes a form had: it takes no more marks than a voter has votes.
    checked: BTreeSet<String>,
    /// The contests with a column a contest, and that one.
    answers: Vec<(Contest, Cells)>,
    /// The rows before the ballots, which stand there again where files were put behind each other.
    above: Vec<Vec<String>>,
}

/// The beginning of a list.
struct Beginning<'r> {
    header: &'r [String],
    /// The names of candidates, where they have a row of their own below the contests.
    candidates: Option<&'r [String]>,
    ballots: Vec<&'r [String]>,
}

/// A list that begins with these rows; nothing where they are something else, or ballots so plain that they need no description.
pub(crate) fn of(rows: &[Vec<String>]) -> Option<List> {
    let filled = |row: &Vec<String>| row.iter().filter(|cell| !cell.is_empty()).count();
    // The name of the election and the version of a system have a row with few cells.
    let titles = rows.windows(2).take_while(|pair| filled(&pair[0]) < 3 && filled(&pair[0]) < filled(&pair[1])).count();
    let (header, below) = rows.get(titles..)?.split_first().filter(|(header, _)| header.len() > 1)?;
    let goes_on = |row: &&Vec<String>| {
        let is_text = |cell: &String| cell.is_empty() || (is_text(cell) && cell.chars().count() > 1);
        // Below the name of a candidate stands no other name. A ballot that lacks its number says what others say.
        let is_chosen = |(column, cell): (usize, &String)| {
            let numbered = || below.iter().filter(|row| row.first().is_some_and(|first| !first.is_empty()));
            let others = || numbered().filter_map(|row| row.get(column)).filter(|other| is_marked(other).is_none());
            others().any(|other| other == cell) && others().any(|other| other != cell)
        };
        is_beside(&header[0])
            && row.first().is_some_and(String::is_empty)
            && filled(row) > 1
            && row.iter().all(is_text)
            && !row.iter().enumerate().any(is_chosen)
    };
    let more = below.iter().take_while(goes_on).count();
    let (above, below_them) = rows.split_at(titles + 1 + more);
    let ballots = below_them
        .iter()
        .filter(|row| is_ballot(row.iter().map(String::as_str)) && !above.contains(row))
        .map(Vec::as_slice);
    let beginning =
        Beginning { header, candidates: (more > 0).then(|| below[0].as_slice()), ballots: ballots.collect() };
    let header_rows = above.len();
    let (columns, answers) = beginning.contests()?;
    let in_words = |column: &usize| beginning.cells(*column).any(|cell| is_answer(cell) || is_marked(cell).is_none());
    let checked = (0..header.len()).filter(in_words).filter_map(|column| beginning.candidate(column));
    let checked = checked.map(|(contest, _)| folded(contest)).collect();
    Some(List { header_rows, names: header.clone(), columns, checked, answers, above: above.to_vec() })
}

/// Whether a row is a ballot: an empty one is none, nor are sums below the ballots, `Total ballots,7`.
fn is_ballot<'c>(cells: impl Iterator<Item = &'c str>) -> bool {
    let mut filled = cells.map(str::trim).filter(|cell| !cell.is_empty());
    let Some(first) = filled.next() else { return false };
    // A station may be called `Summer Hall`.
    let are_sums = |cells: Vec<&str>| {
        cells.iter().all(|cell| is_number(cell))
            && (cells.len() < 2 || cells.iter().any(|cell| is_marked(cell).is_none()))
    };
    !(is_total(first.as_bytes()) || (speaks_of_sums(first) && are_sums(filled.collect())))
}

/// The same of a row. No word for a sum begins with a digit, or with most letters.
pub(crate) fn is_ballot_row(row: &Row) -> bool {
    let is_plain = |first: &u8| first.is_ascii_alphanumeric() && !b"gst".contains(&first.to_ascii_lowercase());
    row.cells.get(0).and_then(<[u8]>::first).is_some_and(is_plain) || is_ballot(row.cells.iter().map(text))
}

/// Whether a cell holds words: numbers, days, addresses and keys are none.
fn is_text(cell: &str) -> bool {
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    cell.chars().filter(|letter| letter.is_alphabetic()).count() > digits && !cell.contains('@')
}

fn is_number(cell: &str) -> bool {
    !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a header is that of the number of a ballot or of a place.
fn tells_the_place(header: &str) -> bool {
    ["ballot", "station", "place"].iter().any(|words| is_one_of(header, words))
}

/// The contest and the candidate in the header of a column with marks: `MAYOR||JANE DOE||DEM`, `Whom do you choose? [Jane Doe]`, `Mayor - Jane Doe`.
pub(crate) fn candidate(header: &str) -> Option<(&str, &str)> {
    if let Some((contest, name)) = header.split_once("||") {
        return Some((contest, name.split("||").next().unwrap_or(name)));
    }
    header.strip_suffix(']').and_then(|header| header.rsplit_once(" [")).or_else(|| header.split_once(" - "))
}

impl<'r> Beginning<'r> {
    fn cells(&self, column: usize) -> impl Iterator<Item = &'r str> {
        let cells = self.ballots.iter().filter_map(move |row| row.get(column));
        cells.map(String::as_str).filter(|cell| !cell.is_empty())
    }

    /// The contest and the candidate of a column, where something above it says both.
    fn candidate(&self, column: usize) -> Option<(&'r str, &'r str)> {
        let below = self.candidates.and_then(|names| names.get(column)).filter(|name| !name.is_empty());
        let Some(name) = below else { return candidate(&self.header[column]) };
        // Merged cells leave the title to the first of their columns.
        let title = self.header[..=column].iter().rfind(|title| !title.is_empty())?;
        Some((title, name))
    }

    /// Whether the header of a column is a word about ballots or voters, and names no candidate.
    fn is_beside(&self, column: usize) -> bool {
        is_beside(&self.header[column]) && self.candidate(column).is_none()
    }

    /// The columns of candidates, and those of contests.
    fn contests(&self) -> Option<(Columns, Vec<(Contest, Cells)>)> {
        // Rows that name their contest are marks, and no ballots.
        if self.header.iter().any(|name| is_one_of(name, "contest")) {
            return None;
        }
        let free: Vec<usize> = (0..self.header.len()).filter(|&column| !self.is_beside(column)).collect();
        let marked = self.marked(&free);
        let mut named: Vec<usize> =
            free.iter().copied().filter(|column| self.comes_again(*column) && !marked.contains(column)).collect();
        // Beside the choice of a ballot nothing else is one.
        if let Some(&choice) = named.iter().find(|&&column| names_the_choice(&self.header[column])) {
            named = vec![choice];
        }
        // A column without a name belongs to the contest before it.
        let named = named.into_iter().fold(Vec::new(), |mut named: Vec<usize>, column| {
            let follows = named.last().is_some_and(|last| last + 1 == column);
            named.extend((follows || !ess::is_unnamed(&self.header[column])).then_some(column));
            named
        });
        if (named.is_empty() && marked.is_empty()) || !self.are_ballots(&free, &named) {
            return None;
        }
        let (mut contests, mut cells) = ess::contests(self.header, &named);
        for (contest, cells) in contests.iter_mut().zip(&mut cells) {
            self.look_at(contest, cells);
        }
        // A column that is called a choice does not say of what.
        if let ([only], true) = (contests.as_mut_slice(), marked.is_empty())
            && names_the_choice(&only.name)
        {
            (only.name, only.id) = (ONLY.to_owned(), ONLY.to_owned());
        }
        if self.is_plain(&marked, &named) && cells.iter().all(|cells| cells.separator.is_none()) {
            return None;
        }
        Some((self.columns(&marked), contests.into_iter().zip(cells).collect()))
    }

    /// Whether anything shows that the rows are ballots: somebody who votes, a question, the number of a ballot, or answers.
    fn are_ballots(&self, free: &[usize], named: &[usize]) -> bool {
        let any = |fits: &dyn Fn(&str) -> bool| self.header.iter().any(|name| fits(name));
        let is_figure = |cell: &str| is_number(cell) && !matches!(cell, "0" | "1");
        let counts = |column: &usize| self.cells(*column).all(is_number) && self.cells(*column).any(is_figure);
        let figures: Vec<usize> = free.iter().copied().filter(counts).collect();
        if !figures.is_empty() {
            // Only a form is known to ask for numbers that are no votes, and those who send in protocols fill in forms too.
            return any(&comes_of_a_form)
                && figures.len() <= named.len()
                && !figures.iter().any(|&column| speaks_of_votes(&self.header[column]));
        }
        let is_title = |&column: &usize| self.cells(column).all(|cell| cell != self.header[column]);
        // Where nothing stands but names that come again and again, nothing else can be a ballot.
        let titled = self.header.iter().filter(|name| name.contains(char::is_alphabetic)).count();
        let alone =
            named.len() > 1 && named.len() == titled && named.iter().all(is_title) && self.ballots.len() >= ENOUGH;
        // Stations and those who stand have answers beside them too.
        let of_others = |column: usize| {
            let name = &self.header[column];
            is_one_of(name, "station") || (names_the_choice(name) && !named.contains(&column))
        };
        let answered = || named.iter().any(|&column| self.cells(column).all(is_answer));
        any(&is_about_a_voter)
            || any(&|name| is_one_of(name, "ballot"))
            || named.iter().any(|&column| self.header[column].ends_with('?'))
            || alone
            || named.iter().any(|&column| names_the_choice(&self.header[column]) && self.separator(column) == Some(";"))
            || (answered() && !(0..self.header.len()).any(of_others))
    }

    /// The columns with a mark for a candidate.
    fn marked(&self, free: &[usize]) -> Vec<usize> {
        let holds_marks = |column: usize| {
            let name = self.candidate(column).map(|(_, name)| name);
            let odd = self.cells(column).filter(|cell| is_marked(cell).is_none() && Some(*cell) != name).count();
            is_slip(odd, self.cells(column).count())
        };
        let marks = |column: usize| {
            let is_marked = |cell: &String| !cell.is_empty() && is_marked(cell) != Some(false);
            let rows = self.ballots.iter().map(|row| row.get(column).is_some_and(is_marked)).collect();
            Marked { column, is_word: self.is_beside(column), rows }
        };
        let may_be = |column: &usize| holds_marks(*column) && !is_fate(&self.header[*column]);
        let all = boxes::of_candidates(&(0..self.header.len()).filter(may_be).map(marks).collect::<Vec<_>>());
        let contest = |column: usize| self.candidate(column).map(|(contest, _)| contest);
        let mut columns_of: BTreeMap<&str, usize> = BTreeMap::new();
        for contest in free.iter().filter_map(|&column| contest(column)) {
            *columns_of.entry(contest).or_default() += 1;
        }
        let (of_contests, others): (Vec<usize>, Vec<usize>) = all.into_iter().partition(|&column| {
            contest(column).is_some_and(|contest| {
                self.candidates.is_some() || self.header[column].contains("||") || columns_of[contest] > 1
            })
        });
        if others.len() < 2 {
            return of_contests;
        }
        // Where somebody says no, yes is an answer to the question above it; and so it is where nobody leaves a cell empty.
        let says = |column: usize, wanted: bool| {
            self.cells(column).any(|cell| is_answer(cell) && is_marked(cell) == Some(wanted))
        };
        let answers = free.iter().any(|&column| {
            !of_contests.contains(&column)
                && (says(column, false) || self.cells(column).any(|cell| is_answer(cell) && is_marked(cell).is_none()))
        }) || others
            .iter()
            .any(|&column| says(column, true) && self.cells(column).count() == self.ballots.len());
        let is_box = |column: &usize| !answers || !self.cells(*column).any(is_answer);
        let boxes: Vec<usize> = others.into_iter().filter(is_box).collect();
        if boxes.len() < 2 { of_contests } else { [of_contests, boxes].concat() }
    }

    /// Whether a few texts come again and again in a column, as names and answers do and voters do not.
    fn comes_again(&self, column: usize) -> bool {
        let cells: Vec<&str> = self.cells(column).collect();
        let texts: BTreeSet<String> =
            cells.iter().filter(|cell| is_text(cell)).map(|cell| cell.to_lowercase()).collect();
        let written = cells.iter().filter(|cell| is_text(cell)).count();
        // Of the contest of a small place few ballots may tell; the number of a record shows that they are ballots all the same.
        let of_system = || self.header.iter().any(|name| is_one_of(name, "cvr"));
        let few = if written < 20 { texts.len() < written } else { texts.len() * 2 <= written };
        written * 2 > cells.len()
            && (few || self.separator(column).is_some() || (written * 2 <= self.ballots.len() && of_system()))
    }

    /// Whether nothing but a ballot's number and place stands beside marks of the usual sort or one choice, in one spelling each.
    fn is_plain(&self, marked: &[usize], named: &[usize]) -> bool {
        let told = |column: usize| {
            let name = &self.header[column];
            (marked.contains(&column) && !self.is_beside(column)) || named.contains(&column) || tells_the_place(name)
        };
        let usual = |column: &usize| {
            self.candidate(*column).is_none() && self.cells(*column).all(|cell| matches!(cell, "0" | "1" | "x" | "X"))
        };
        let spelled = |column: &usize| {
            let written: BTreeSet<&str> = self.cells(*column).collect();
            let folded: BTreeSet<String> = written.iter().map(|cell| cell.to_lowercase()).collect();
            written.len() == folded.len() && !written.iter().any(|cell| is_number(cell))
        };
        (0..self.header.len()).all(told)
            && marked.iter().all(usual)
            && named.iter().all(spelled)
            && (named.is_empty() || (named.len() == 1 && marked.is_empty()))
    }

    /// The columns of candidates. They are entered as the rows of a header that has their contests above them.
    fn columns(&self, marked: &[usize]) -> Columns {
        let (mut titles, mut names) = (vec![String::new(); self.header.len()], vec![String::new(); self.header.len()]);
        for &column in marked {
            let (title, name) = self.candidate(column).unwrap_or((ONLY, &self.header[column]));
            (titles[column], names[column]) = (title.to_owned(), name.to_owned());
        }
        let mut columns = dominion_csv::columns(&titles, Some(&names), self.header);
        // The number of a ballot and its places are all that anybody may know of where it comes from.
        columns.members = (0..self.header.len()).filter(|&column| tells_the_place(&self.header[column])).collect();
        columns
    }

    /// Finds out how the names in the columns of a contest are usually spelled, and whether a cell has several.
    fn look_at(&self, contest: &mut Contest, cells: &mut Cells) {
        let separator = cells.positions().find_map(|column| self.separator(column));
        cells.separator = separator;
        cells.in_order = separator.is_some() && cells.positions().all(|column| self.is_in_order(column, separator));
        contest.ranked |= cells.in_order;
        let mut spellings: BTreeMap<String, BTreeMap<&str, usize>> = BTreeMap::new();
        for cell in cells.positions().flat_map(|column| self.cells(column)) {
            for name in separator.map_or_else(|| vec![cell], |separator| parts(cell, separator)) {
                if no_choice(name).is_none() && !is_number(name) {
                    *spellings.entry(folded(name).to_lowercase()).or_default().entry(name).or_default() += 1;
                }
            }
        }
        // Where people are voted for, an abstention is a ballot without a choice; where a question is answered it is an answer.
        let of_people = spellings.values().flat_map(BTreeMap::keys).any(|name| !is_answer(name));
        let alone: BTreeSet<String> = spellings.keys().cloned().collect();
        spellings.retain(|name, _| ess::together(name, |part| alone.contains(part)).is_none());
        for written in spellings.into_values() {
            if of_people && written.keys().all(|name| is_abstention(name)) {
                for name in written.keys() {
                    cells.take_for_blank(name);
                }
                continue;
            }
            let usual =
                written.iter().max_by_key(|(name, times)| (is_a_name(name), **times)).map(|(name, _)| folded(name));
            contest.choices.extend(usual.map(|name| Choice::named(&name)));
        }
    }

    /// What separates the names in the cells of a column: something does where most of them stand in other cells too, alone or at another place.
    fn separator(&self, column: usize) -> Option<&'static str> {
        let cells: BTreeSet<&str> = self.cells(column).collect();
        SEPARATORS.into_iter().find(|separator| {
            if !cells.iter().any(|cell| cell.contains(separator)) {
                return false;
            }
            let lists: Vec<(&str, Vec<&str>)> = cells.iter().map(|cell| (*cell, parts(cell, separator))).collect();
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
                && (several || all.iter().filter(|part| cells_with[**part] > 1).count() * 3 > all.len() * 2)
        })
    }

    /// Whether the names in the cells of a column stand in the order of preference: all of them stand in nearly every cell, and not in one order.
    fn is_in_order(&self, column: usize, separator: Option<&'static str>) -> bool {
        let Some(separator) = separator else { return false };
        let orders: BTreeSet<Vec<&str>> = self.cells(column).map(|cell| parts(cell, separator)).collect();
        let sets: BTreeSet<BTreeSet<&str>> = orders.iter().map(|order| order.iter().copied().collect()).collect();
        separator == SEPARATORS[0] || (sets.len() == 1 && orders.len() > 1)
    }
}

/// The names in a cell.
fn parts<'c>(cell: &'c str, separator: &str) -> Vec<&'c str> {
    cell.split(separator).map(str::trim).filter(|part| !part.is_empty()).collect()
}

/// Whether a text is written as names are: `Jane Doe`, and neither `jane doe` nor `JANE DOE`.
fn is_a_name(text: &str) -> bool {
    text.starts_with(char::is_uppercase) && text.chars().any(char::is_lowercase)
}

/// Reads every ballot.
pub(crate) fn read(list: List, mut sheet: Sheet, rest: Rows, take: &mut dyn Take) -> Result<(), Error> {
    let List { columns: Columns { members, mut contests, marks }, answers, checked, above, .. } = list;
    let of_names = contests.len();
    let (named, mut cells): (Vec<Contest>, Vec<Cells>) = answers.into_iter().unzip();
    contests.extend(named);
    // What stands alone on a ballot is on every one.
    let only = contests.len() == 1;
    take.begin(&sheet, &members)?;
    let mut most = vec![0; marks.len()];
    let of_marks = marks.iter().flatten().map(|mark| mark.column);
    let mut papers = Papers::new(of_marks.chain(cells.iter().flat_map(Cells::positions)));
    rest.read(&mut sheet, (papers.columns(), &[]), take, |row: &Row, take: &mut dyn Take| {
        let is_one = is_ballot_row(row) && !above.iter().any(|header| is_header(row, header));
        if !is_one || is_sum(row, &contests[of_names..], &cells) {
            return Ok(false);
        }
        let answers = papers.answers(row, |all| {
            for (at, marks) in marks.iter().enumerate() {
                all.extend(answer(at, &contests[at], marks, row));
            }
            for (at, cells) in (of_names..).zip(&mut cells) {
                all.extend(cells.marks(&mut contests[at], row).map(|marks| Answer { contest: at, marks: Ok(marks) }));
            }
            for answer in &*all {
                if let (Some(most), Ok(marks)) = (most.get_mut(answer.contest), &answer.marks) {
                    *most = marks.votes.len().max(*most);
                }
            }
            if only && all.is_empty() {
                all.push(Answer { contest: 0, marks: Ok(Marks::default()) });
            }
        });
        take.ballot(&contests, &Ballot { file: 0, row, column: None, times: 1, answers: Ok(answers) })?;
        // Beside another first cell, a figure may be a sum.
        Ok(!cells.iter().any(|cells| has_figure(row, cells)))
    })?;
    for (contest, cells) in contests[of_names..].iter_mut().zip(&cells) {
        cells.count_votes(contest);
    }
    for (contest, most) in contests.iter_mut().zip(most).filter(|(contest, _)| checked.contains(&contest.id)) {
        contest.votes_found = u64::try_from(most).ok().filter(|most| *most > 1);
    }
    take.end(&sheet, &contests)
}

/// Whether a row is what somebody counted by hand for one of those who stand: `Jane Doe,5`.
fn is_sum(row: &Row, named: &[Contest], cells: &[Cells]) -> bool {
    let is_first = |choice: &Choice| choice.name.to_lowercase() == folded(text(row.cell(0))).to_lowercase();
    named.iter().zip(cells).any(|(contest, cells)| has_figure(row, cells) && contest.choices.iter().any(is_first))
}

fn has_figure(row: &Row, cells: &Cells) -> bool {
    let is_figure = |cell: &[u8]| cell.iter().take(4).any(u8::is_ascii_digit) && is_number(text(cell).trim());
    cells.positions().any(|column| is_figure(row.cell(column)))
}
