//! Joins several files into one table: an election may have a file for each station, region or office.

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_tally::message::say;

use crate::column::{Column, Kind};
use crate::facts::{Facts, Places};
use crate::grid::Grid;
use crate::hints::ColumnHints;
use crate::index;
use crate::invariants::{Change, Doubt};
use crate::table::Table;
use crate::tolerance::{HALF, ratio};
use crate::words::Header;

/// The header of the added column that holds each row's file name.
const FILE_HEADER: &str = "file";

/// One of the source files of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// The file's name.
    pub name: String,
    /// The offset of the file's line numbers: the number of lines in the earlier files of its table.
    pub before: u64,
}

impl Table {
    /// Builds tables from files, joining those with the same columns and adding a column of file names. The user's
    /// hints (`told`) apply to the first table.
    pub fn of_files(files: Vec<(Grid, String)>, told: &ColumnHints) -> Vec<Self> {
        let mut told = told.clone();
        Self::joined(files).into_iter().map(|table| table.finished(std::mem::take(&mut told))).collect()
    }

    /// Joins files with matching columns into tables, keeping the columns as they are in the files so that the user can
    /// refer to them. Each table has yet to be [`finished`](Self::finished).
    #[doc(hidden)]
    pub fn joined(files: Vec<(Grid, String)>) -> Vec<Self> {
        Self::joined_with(files, |_| true, |_| None)
    }

    /// The same, where the caller may refuse a turned table, and makes its `own` table of some files.
    #[doc(hidden)]
    pub fn joined_with(
        files: Vec<(Grid, String)>,
        may_turn: impl Fn(&Self) -> bool,
        mut own: impl FnMut(&str) -> Option<Self>,
    ) -> Vec<Self> {
        // Each group of tables, with the number of lines in its files.
        let mut groups: Vec<(Vec<Self>, u64)> = Vec::new();
        for (grid, name) in files {
            let lines = grid.last_line();
            let mut table = match own(&name) {
                Some(table) => Self { files: vec![File { name, before: 0 }], blank: grid.blank(), ..table },
                None => Self::unfinished(grid, &name, &may_turn),
            };
            match groups.iter_mut().find(|(group, _)| belong_together(&group[0], &table)) {
                Some((group, before)) => {
                    table.offset_lines(*before);
                    *before += lines;
                    group.push(table);
                }
                None => groups.push((vec![table], lines)),
            }
        }
        groups.into_iter().map(|(group, _)| join(group)).collect()
    }

    /// Converts a table-wide line number to the index of its file and the line number within that file.
    pub fn place(&self, line: u64) -> (usize, u64) {
        let at = self.files.partition_point(|file| file.before < line).saturating_sub(1);
        (at, line - self.files.get(at).map_or(0, |file| file.before))
    }

    /// Formats a line number for a message, with the file name if there are several files.
    pub(crate) fn line_label(&self, line: u64) -> String {
        let (file, line) = self.place(line);
        if self.files.len() > 1 { format!("{line} ({})", self.files[file].name) } else { line.to_string() }
    }

    /// The added column of file names, if the table joins several files.
    pub fn file_column(&self) -> Option<&Column> {
        (self.files.len() > 1).then(|| self.columns.iter().rfind(|column| column.name == FILE_HEADER))?
    }

    /// The added column of the titles of stacked tables.
    #[doc(hidden)]
    pub fn title_column(&self) -> Option<&Column> {
        self.columns.get(self.head.last().map_or(0, Vec::len)..)?.iter().rfind(|column| column.name == "title")
    }

    fn offset_lines(&mut self, lines: u64) {
        self.lines.iter_mut().for_each(|line| *line += lines);
        self.others.iter_mut().for_each(|(line, _)| *line += lines);
        self.head_line.iter_mut().for_each(|line| *line += lines);
        self.files.iter_mut().for_each(|file| file.before += lines);
    }
}

fn name(column: &Column) -> (&str, &str) {
    (&column.above, &column.name)
}

/// Whether two tables can be joined: they have the same headers in any order, or the same choice and votes columns.
fn belong_together(one: &Table, other: &Table) -> bool {
    let names = |table: &Table| {
        let mut names: Vec<(String, String)> =
            table.columns.iter().map(|column| (column.above.clone(), column.name.clone())).collect();
        names.sort_unstable();
        names
    };
    let headed = |table: &Table, header: Header| {
        let found = table.columns.iter().filter(|column| column.header == Some(header));
        found.map(|column| column.name.clone()).collect::<Vec<_>>()
    };
    let long = |header| !headed(one, header).is_empty() && headed(one, header) == headed(other, header);
    names(one) == names(other) || (long(Header::Votes) && long(Header::Choice))
}

/// Concatenates tables, matching columns by header and adding a column of file names.
fn join(mut tables: Vec<Table>) -> Table {
    if tables.len() == 1 {
        return tables.remove(0);
    }
    let rows: usize = tables.iter().map(Table::rows).sum();
    let mut columns: Vec<JoinedColumn> = Vec::new();
    let mut first = 0;
    for table in &tables {
        let mut taken = FxHashSet::default();
        for column in &table.columns {
            let known = columns.iter().enumerate().position(|(at, known)| {
                !taken.contains(&at) && (known.above.as_str(), known.name.as_str()) == name(column)
            });
            let at = known.unwrap_or_else(|| {
                columns.push(JoinedColumn::new(column));
                columns.len() - 1
            });
            taken.insert(at);
            columns[at].add(first, column);
        }
        first += table.rows();
    }
    let mut columns: Vec<Column> =
        columns.into_iter().enumerate().map(|(at, joined)| joined.column(at, rows)).collect();
    let mut tables = tables.into_iter();
    let Some(mut all) = tables.next() else { return Table::default() };
    let mut of_files = vec![1; all.rows()];
    for table in tables {
        all.files.extend(table.files);
        of_files.resize(of_files.len() + table.lines.len(), index(all.files.len()));
        all.lines.extend(table.lines);
        all.others.extend(table.others);
        all.blank += table.blank;
        all.notes.extend(table.notes);
        all.primary = all.primary.or(table.primary);
        all.counts = all.counts.or(table.counts);
    }
    let names = std::iter::once("").chain(short_names(&all.files));
    columns.push(Column::new(
        columns.len(),
        FILE_HEADER.to_owned(),
        String::new(),
        of_files,
        names.map(Into::into).collect(),
    ));
    Table { columns, ..all }
}

/// The shortest names that tell files apart: `уч.1.csv` needs its number, and `north/votes.csv` its folder.
fn short_names(files: &[File]) -> Vec<&str> {
    let cut: [fn(&str) -> &str; 3] =
        [stem, |name| without_ending(name.rsplit(['/', '\\']).next().unwrap_or(name)), without_ending];
    let names = |cut: fn(&str) -> &str| files.iter().map(|file| cut(&file.name)).collect::<Vec<_>>();
    let differ = |names: &Vec<&str>| names.iter().collect::<FxHashSet<_>>().len() == files.len();
    // The same votes may have been saved in two formats.
    cut.into_iter().map(names).find(differ).unwrap_or_else(|| names(stem))
}

fn without_ending(name: &str) -> &str {
    name.rsplit_once('.').map_or(name, |(rest, _)| rest)
}

/// A file name without its directories and extensions.
fn stem(name: &str) -> &str {
    let name = name.rsplit(['/', '\\']).next().unwrap_or(name);
    name.split_once('.').map_or(name, |(stem, _)| if stem.is_empty() { name } else { stem })
}

/// A column under construction that concatenates the matching columns of several files.
struct JoinedColumn {
    above: String,
    name: String,
    header: Option<Header>,
    is_filled_down: bool,
    cells: Vec<u32>,
    texts: Vec<Box<str>>,
    codes: FxHashMap<Box<str>, u32>,
}

impl JoinedColumn {
    fn new(column: &Column) -> Self {
        Self {
            above: column.above.clone(),
            name: column.name.clone(),
            header: column.header,
            is_filled_down: column.is_filled_down(),
            cells: Vec::new(),
            texts: vec!["".into()],
            codes: FxHashMap::from_iter([("".into(), 0)]),
        }
    }

    /// Appends one file's column, whose rows begin at row `first` of the joined table.
    fn add(&mut self, first: usize, column: &Column) {
        let Self { texts, codes, cells, .. } = self;
        let mut code = |text: &str| {
            *codes.entry(text.into()).or_insert_with(|| {
                texts.push(text.into());
                index(texts.len() - 1)
            })
        };
        let codes: Vec<u32> = column.texts.iter().map(|text| code(text)).collect();
        cells.resize(first, 0);
        cells.extend(column.cells.iter().map(|cell| codes[*cell as usize]));
    }

    fn column(mut self, at: usize, rows: usize) -> Column {
        self.cells.resize(rows, 0);
        let mut column = Column::new(at, self.name, self.above, self.cells, self.texts);
        column.filled_down = self.is_filled_down;
        if column.kind == Kind::Text {
            // Keep an assigned role: the column of section titles names places, whatever its header.
            column.header = column.header.or(self.header);
        }
        column
    }
}

/// Asks whether place names that recur in several files are different places or updated figures for the same ones.
pub(crate) fn places_in_several_files(table: &Table, facts: &Facts) -> Option<Doubt> {
    let file = table.file_column()?;
    let Places { columns, rows } = &facts.places;
    let at = columns.iter().position(|column| column.at == file.at)?;
    let others: Vec<&Column> = columns.iter().copied().filter(|column| column.at != file.at).collect();
    if others.iter().all(|column| column.distinct < 2) {
        return None;
    }
    let mut counted = vec![false; rows.len()];
    for fact in &facts.list {
        counted[fact.place as usize] = true;
    }
    let names =
        |place: u32| others.iter().map(|column| column.name_code(rows[place as usize] as usize)).collect::<Vec<_>>();
    let mut last: FxHashMap<Vec<u32>, u32> = FxHashMap::default();
    let mut earlier: Vec<(u32, u32)> = Vec::new();
    let mut sizes: FxHashMap<u32, usize> = FxHashMap::default();
    for place in (0..index(rows.len())).filter(|place| counted[*place as usize]) {
        *sizes.entry(facts.places.code(place, at)).or_default() += 1;
        if let Some(before) = last.insert(names(place), place) {
            earlier.push((before, place));
        }
    }
    // Require a large overlap, since a few names, such as that of the postal votes, occur in every file.
    let smallest = sizes.values().copied().min()?;
    let (first, second) = *earlier.first().filter(|_| ratio(earlier.len(), smallest) > HALF)?;
    let (one, other) = (facts.places.cell(first, at), facts.places.cell(second, at));
    let called =
        others.iter().map(|column| column.text(rows[first as usize] as usize)).find(|cell| !cell.is_empty())?;
    Some(Doubt {
        question: say!(
            "“{called}” stands in the files “{one}” and “{other}”, and so do other places. Are these the same places?"
        ),
        answers: vec![
            (say!("no, each file has its own; all of them count"), Change::None),
            (
                say!("yes; where a place stands in several files, the last one counts"),
                Change::WithoutPlaces(earlier.into_iter().map(|(before, _)| before).collect()),
            ),
        ],
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Verdict, read};

    fn tables(files: &[(&str, &str)]) -> Vec<Table> {
        let grids: Vec<(Grid, String)> =
            files.iter().map(|(name, text)| (Grid::of_text(text.as_bytes()), (*name).to_owned())).collect();
        Table::of_files(grids, &ColumnHints::default())
    }

    fn leaders(table: &Table) -> String {
        match read(table) {
            Verdict::Read(reading) => reading.leaders().to_string(),
            Verdict::Ask(question) => format!("? {}", question.text),
        }
    }

    #[test]
    fn files_with_the_same_columns_in_any_order_are_one_table() {
        let one = "Polling place,SPD,CSU,Freie Wähler\nTown hall,201,310,402\nSchool,130,211,333\n";
        let other = "Polling place,CSU,SPD,Freie Wähler\nBarn,120,99,290\nMill,200,80,196\n";
        let tables = tables(&[("a.csv", one), ("b.csv", other)]);
        assert_eq!(tables.len(), 1);
        assert_eq!(leaders(&tables[0]), "Freie Wähler 1221, CSU 841");
        assert_eq!(tables[0].place(tables[0].lines[3]), (1, 3));
    }

    #[test]
    fn a_file_is_the_place_of_its_rows_where_nothing_else_names_one() {
        let files =
            [("north.csv", "Candidate,Votes\nAsh,12\nBirch,17\n"), ("south.csv", "Candidate,Votes\nAsh,12\nBirch,3\n")];
        assert_eq!(leaders(&tables(&files)[0]), "Ash 24, Birch 20");
    }

    #[test]
    fn places_that_stand_in_several_files_are_asked_about() {
        let file = |ash: u32| format!("Precinct,Ash,Birch\n1,{ash},17\n2,{ash},30\n3,15,40\n4,16,44\n");
        let said = leaders(&tables(&[("first.csv", &file(12)), ("again.csv", &file(90))])[0]);
        assert!(said.starts_with("? “1” stands in the files “first” and “again”"), "{said}");
    }
}
