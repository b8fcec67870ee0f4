//! Unpivots rows that list several candidates side by side, each with columns for a name and votes.

use saylau_columns::headers::{self, Says};

use crate::column::{Column, Kind};
use crate::grid::ColumnBuilder;
use crate::table::Table;
use crate::tolerance::{HALF, ratio};
use crate::words::{self, Account, Header, Word};

/// Gives each candidate listed side by side a row of their own. Any other table is returned unchanged.
pub(crate) fn side_by_side(mut table: Table) -> Table {
    let Some(CandidateColumns { each, names, rest }) = layout(&mut table) else { return table };
    let mut rows = Vec::new();
    let mut groups = Vec::new();
    for row in 0..table.rows() {
        for group in &each {
            if group.iter().any(|at| table.columns[*at].cells[row] > 0) {
                rows.push(row);
                groups.push(group);
            }
        }
    }
    let mut columns = Vec::new();
    for &at in &rest {
        let column = &table.columns[at];
        let cells = rows.iter().map(|&row| column.cells[row]).collect();
        columns.push(Column::new(columns.len(), column.name.clone(), String::new(), cells, column.texts.clone()));
    }
    let texts = (0..names.len()).filter(|at| table.columns[each[0][*at]].kind == Kind::Text);
    let named =
        texts.min_by_key(|at| words::header(&names[*at]) != Some(Header::Choice) && !Word::Called.is(&names[*at]));
    for (at, name) in names.iter().enumerate() {
        let mut store = ColumnBuilder::default();
        for (new, (&row, group)) in rows.iter().zip(&groups).enumerate() {
            let cell = match group[..] {
                [line] if words::header(name) == Some(Header::Votes) => Some(table.columns[line].text(row)),
                [line] => (Some(at) == named).then_some(table.columns[line].name.as_str()),
                _ => group.get(at).map(|at| table.columns[*at].text(row)),
            };
            if let Some(cell) = cell {
                store.push(new, cell.as_bytes());
            }
        }
        let all: Vec<usize> = (0..rows.len()).collect();
        let (cells, texts) = store.of_rows(&all);
        let mut column = Column::new(columns.len(), name.clone(), String::new(), cells, texts);
        let only = each[0].iter().filter(|at| table.columns[**at].kind == Kind::Text).eq([&each[0][at]]);
        if column.header.is_none() && (only || (name.is_empty() && column.kind == Kind::Text)) {
            // The only text column of a repeated group, or an unnamed one, names the choice.
            column.header = Some(Header::Choice);
        }
        columns.push(column);
    }
    table.rebuilt(columns, &rows)
}

impl Table {
    /// If it lists candidates side by side, the columns of the whole row. They come first once it is unpivoted.
    #[doc(hidden)]
    pub fn shared_columns(&mut self) -> Option<Vec<usize>> {
        layout(self).map(|layout| layout.rest)
    }
}

fn layout(table: &mut Table) -> Option<CandidateColumns> {
    name_trailing_columns(&mut table.columns);
    let ways = [Heading::by_number, Heading::by_first_word, Heading::by_last_word]
        .map(|told| table.columns.iter().map(|column| told(&column.name)).collect::<Vec<Heading>>());
    let found = ways.iter().find_map(|names| repeated(names, &table.columns).map(|found| (found, names)));
    let alike = found.map(|(RepeatedGroup { start, size, times, last }, names)| {
        let end = start + (times - 1) * size + last;
        CandidateColumns {
            each: (start..end).step_by(size).map(|first| (first..end.min(first + size)).collect()).collect(),
            names: names[start..start + size].iter().map(|name| name.text.clone()).collect(),
            rest: (0..start).chain(end..names.len()).collect(),
        }
    });
    let blocks = ways.iter().find_map(|names| in_blocks(names, &table.columns));
    // On a tie the last layout wins, since it keeps more columns per candidate.
    let mut most =
        paired(&table.columns).into_iter().chain(blocks).chain(alike).max_by_key(|people| people.each.len())?;
    most.find_lines(&table.columns);
    Some(most)
}

/// The column layout of a table with candidates side by side.
struct CandidateColumns {
    /// For each candidate, the indices of their columns, in the same order for all.
    each: Vec<Vec<usize>>,
    /// The headers of those columns after unpivoting.
    names: Vec<String>,
    /// The indices of the columns that apply to the whole row.
    rest: Vec<usize>,
}

impl CandidateColumns {
    /// Adds the columns of votes against all, or for all others. Each is a group of one column, named by its header.
    fn find_lines(&mut self, columns: &[Column]) {
        let is_line = |column: &&Column| {
            column.kind == Kind::Figure
                && !column.name.contains('%')
                && (Word::Rest.is(&column.name) || headers::read(&column.name) == Some(Says::AgainstAll))
                && !self.each.iter().any(|group| group.contains(&column.at))
        };
        let has_votes = self.names.iter().any(|name| words::header(name) == Some(Header::Votes));
        let lines: Vec<usize> = columns.iter().filter(is_line).filter(|_| has_votes).map(|column| column.at).collect();
        self.rest.retain(|at| !lines.contains(at));
        self.each.extend(lines.into_iter().map(|at| vec![at]));
    }
}

/// Detects the layout with all names first and then all votes: `name_1`, `name_2`, `votes_1`, `votes_2`.
fn in_blocks(names: &[Heading], columns: &[Column]) -> Option<CandidateColumns> {
    let names: Vec<(usize, &Heading)> = names.iter().enumerate().collect();
    let kind = |run: &[(usize, &Heading)]| columns[run[0].0].kind;
    let mut runs = names.chunk_by(|(_, one), (_, next)| !one.text.is_empty() && next.follows(one, 1));
    let people = runs.find(|run| run.len() > 1 && kind(run) == Kind::Text && !columns[run[0].0].holds_links())?;
    let is_block = |run: &&[(usize, &Heading)]| {
        run.iter().zip(people).all(|((_, name), (_, other))| name.mark == other.mark && name.text == run[0].1.text)
    };
    let blocks: Vec<_> = names.windows(people.len()).filter(is_block).collect();
    if blocks.windows(2).any(|pair| pair[1][0].0 < pair[0][0].0 + people.len()) {
        return None;
    }
    // Require a votes block: towns and regions have names and numbers too.
    let holds_votes =
        |Heading { text, mark }: &Heading| *mark == Tag::Number(1) || words::header(text) == Some(Header::Votes);
    blocks.iter().find(|block| kind(block) == Kind::Figure && holds_votes(block[0].1))?;
    let each: Vec<Vec<usize>> =
        (0..people.len()).map(|one| blocks.iter().map(|block| block[one].0).collect()).collect();
    Some(CandidateColumns {
        names: blocks.iter().map(|block| block[0].1.text.clone()).collect(),
        rest: (0..columns.len()).filter(|at| !each.iter().any(|one| one.contains(at))).collect(),
        each,
    })
}

/// Detects candidates whose headers follow no pattern, by pairing each votes column with a name column since the
/// previous one.
fn paired(columns: &[Column]) -> Option<CandidateColumns> {
    let is_name = |column: &&Column| {
        column.kind == Kind::Text
            && (words::names_choice(&column.name)
                || column.header == Some(Header::Choice)
                || Word::Winner.heads(&column.name))
    };
    let (mut each, mut from) = (Vec::new(), 0);
    for votes in columns.iter().filter(|column| column.may_hold_votes()) {
        // Candidates vary from row to row more than their parties do.
        let named = columns[from..votes.at].iter().filter(is_name);
        let name =
            named.max_by_key(|column| (column.distinct, column.texts.iter().map(|text| text.len()).sum::<usize>()));
        match name.filter(|name| ratio(name.distinct, name.filled) > HALF) {
            Some(name) => each.push(vec![name.at, votes.at]),
            None if each.is_empty() || votes.whole() == 0 => {}
            // Give up: these votes have no name and would be lost.
            None => return None,
        }
        from = votes.at + 1;
    }
    let first = each
        .first()
        .filter(|first| each.len() > 2 || (each.len() == 2 && Word::Winner.heads(&columns[first[0]].name)))?[0];
    let of_row = |column: &&Column| {
        matches!(column.header, Some(Header::Place | Header::Contest))
            || column.account == Some(Account::Invalid)
            || (column.at < first && (column.kind == Kind::Figure || (column.header.is_none() && !is_name(column))))
    };
    let rest = columns.iter().filter(of_row).map(|column| column.at).collect();
    Some(CandidateColumns { each, names: vec!["candidate".to_owned(), "votes".to_owned()], rest })
}

/// Names the unnamed trailing columns by repeating the last group of headers, if their types repeat too: only the first
/// candidate's columns have headers.
fn name_trailing_columns(columns: &mut [Column]) {
    let Some(last) = columns.iter().rposition(|column| !column.name.is_empty()) else { return };
    let (named, all) = (last + 1, columns.len());
    let alike = |size: &usize| {
        let same = |at: usize| {
            let (one, before) = (columns[at].kind, columns[at - size].kind);
            // Only distinguish text from numbers: a sparse percentage column may hold whole numbers only.
            (one == Kind::Text) == (before == Kind::Text) || one == Kind::Empty || before == Kind::Empty
        };
        let group = &columns[named - size..named];
        all - named + 1 >= *size
            && (named..all).all(same)
            && group.iter().any(|column| column.kind == Kind::Text)
            && group.iter().any(|column| column.header == Some(Header::Votes))
    };
    if all - named < 2 || columns[named..].iter().all(|column| column.kind == Kind::Empty) {
        return;
    }
    if let Some(size) = (2..=named).find(alike) {
        for at in named..all {
            let (name, column) = (columns[at - size].name.clone(), &columns[at]);
            columns[at] = Column::new(at, name, column.above.clone(), column.cells.clone(), column.texts.clone());
        }
    }
}

/// The indices of the text columns among the `size` columns from `start`.
fn texts_of(start: usize, size: usize, columns: &[Column]) -> Vec<usize> {
    (start..start + size).filter(|at| columns[*at].kind == Kind::Text).collect()
}

/// A repeating group of headers: its first column, its size, the number of repeats, and the size of the last repeat.
struct RepeatedGroup {
    start: usize,
    size: usize,
    times: usize,
    last: usize,
}

/// The most columns per candidate. Trying every group size would be quadratic in the number of columns.
const MAX_CANDIDATE_COLUMNS: usize = 64;

/// Finds a repeating group of headers that has both a text column and a numeric one.
fn repeated(names: &[Heading], columns: &[Column]) -> Option<RepeatedGroup> {
    for size in 2..=MAX_CANDIDATE_COLUMNS.min(names.len() / 2) {
        for start in 0..=names.len() - 2 * size {
            let group = &names[start..start + size];
            let again = |times: usize| {
                let next = names.get(start + times * size..start + (times + 1) * size);
                next.is_some_and(|next| next.iter().zip(group).all(|(next, first)| next.follows(first, times)))
            };
            if group[0] == group[1]
                || !again(1)
                || !is_consistently_tagged(group)
                || !is_consistently_tagged(&names[start + size..start + 2 * size])
            {
                continue;
            }
            let figures = columns[start..start + size].iter().any(|column| column.kind == Kind::Figure);
            let once = group.iter().enumerate().all(|(at, name)| !group[..at].contains(name));
            if once && figures && !texts_of(start, size, columns).is_empty() {
                let times = (1..=names.len()).take_while(|times| again(*times)).count() + 1;
                // The last group may lack trailing columns, unless they hold names or votes.
                let rest = names[start + times * size..].iter().zip(group);
                let last = rest.take_while(|(next, first)| next.follows(first, times)).count();
                let whole = |at: usize| {
                    columns[start + at].kind == Kind::Text || columns[start + at].header == Some(Header::Votes)
                };
                return Some(if last > 1 && !(last..size).any(whole) {
                    RepeatedGroup { start, size, times: times + 1, last }
                } else {
                    RepeatedGroup { start, size, times, last: size }
                });
            }
        }
    }
    None
}

/// Whether a group of headers is consistent: if tagged by a word, all have the same tag and one is a votes column. That
/// excludes towns and regions, which have names and numbers too.
fn is_consistently_tagged(group: &[Heading]) -> bool {
    let Tag::Word(first) = &group[0].mark else { return true };
    let votes = |name: &Heading| words::header(&name.text) == Some(Header::Votes);
    group.iter().all(|name| name.mark == Tag::Word(first.clone())) && group.iter().any(votes)
}

/// A header split into its stem and the tag that distinguishes it from its repeats: `Name 1` and `Name 2`, `win_votes`
/// and `second_votes`.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Heading {
    text: String,
    mark: Tag,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Tag {
    None,
    Number(usize),
    Word(String),
}

impl Heading {
    fn by_number(name: &str) -> Self {
        let is_digit = |letter: char| letter.is_ascii_digit();
        let plain = || Self { text: name.to_owned(), mark: Tag::None };
        let Some(end) = name.rfind(is_digit) else { return plain() };
        let start = name[..end]
            .rfind(|letter| !is_digit(letter))
            .map_or(0, |before| before + name[before..].chars().next().map_or(0, char::len_utf8));
        let text = [name[..start].trim_end_matches(['_', ' ', '.', '-']), &name[end + 1..]].concat();
        match name[start..=end].parse() {
            Ok(number) if !text.is_empty() => Self { text, mark: Tag::Number(number) },
            _ => plain(),
        }
    }

    fn by_first_word(name: &str) -> Self {
        let said = words::norm(name).replace("runner up", "runnerup");
        // A bare `winner` is the name column that goes with `winner_votes`.
        let alone = matches!(said.as_str(), "winner" | "runnerup" | "second" | "third" | "fourth" | "fifth");
        Self::by_word(said.split_once(' ').or(alone.then_some((&said, ""))), name)
    }

    fn by_last_word(name: &str) -> Self {
        let said = words::norm(name);
        Self::by_word(said.rsplit_once(' ').map(|(text, word)| (word, text)), name)
    }

    fn by_word(parts: Option<(&str, &str)>, name: &str) -> Self {
        match parts.filter(|(word, _)| !word.bytes().any(|byte| byte.is_ascii_digit())) {
            Some((word, text)) => Self { text: text.to_owned(), mark: Tag::Word(word.to_owned()) },
            None => Self { text: name.to_owned(), mark: Tag::None },
        }
    }

    /// Whether this header is repeat number `times` of `first`: the same stem, with the number advanced or another tag
    /// word.
    fn follows(&self, first: &Self, times: usize) -> bool {
        self.text == first.text
            && match (&self.mark, &first.mark) {
                (Tag::Number(number), Tag::Number(first)) => *number == first + times,
                (Tag::Word(word), Tag::Word(first)) => word != first,
                (Tag::None, Tag::None) => true,
                _ => false,
            }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Grid;

    fn table(text: &str) -> Table {
        Table::of(Grid::of_text(text.as_bytes()), "results.csv")
    }

    #[test]
    fn people_side_by_side_become_rows() {
        for header in [
            "town,Nom,Voix,Nom,Voix",
            "town,nom_01,voix_01,nom_02,voix_02",
            "town,Wer/Liste1,Stimmen/Liste1,Wer/Liste2,Stimmen/Liste2",
            "town,win_name,win_votes,second_name,second_votes",
        ] {
            let table = table(&format!("{header}\nA,Ash,12,Birch,17\nB,Birch,9,Ash,11\n"));
            assert_eq!(table.rows(), 4, "{header}");
            assert_eq!((table.columns[1].text(1), table.columns[2].number(1)), ("Birch", 17));
            assert_eq!(table.columns[2].header, Some(Header::Votes));
        }
    }

    #[test]
    fn numbers_that_do_not_count_up_are_part_of_a_name() {
        let table = table("town,name_2016,votes_2016,name_2020,votes_2020\nA,Ash,12,Birch,17\nB,Birch,9,Ash,11\n");
        assert_eq!(table.rows(), 2);
    }
}
