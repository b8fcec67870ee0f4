//! A table that is parsed once for all its sources, with indices that let each source skip the rows of the others.

use std::collections::BTreeMap;
use std::sync::Arc;

use saylau_sources::coded::CodedFile;
use saylau_sources::row_rules::Cells;
use saylau_sources::sheet::{RowPlace, Sheet, text};

use super::code_cache::CodeMap;
use super::columns::TotalsColumns;
use super::rows::matches_any_pattern;
use crate::count::row_set::{RowSet, runs};

/// A column, and the patterns that its cell is compared with.
type Rule = (usize, Vec<String>);

/// How a source reads rows: their width, the form of their cells, and its rules for dropped rows and totals.
type Reading = (usize, Cells, Vec<Rule>);

/// The text of each code of a column; `None` if it alone makes no row.
type Texts = Vec<Option<String>>;

/// What decides the name of a row's station, and whether a row with those cells can count.
#[derive(PartialEq, Eq)]
pub(super) struct StationRules(Vec<usize>, Cells, [Vec<Rule>; 3]);

impl StationRules {
    pub(super) fn new(TotalsColumns { place, keep, drop, total, .. }: &TotalsColumns, form: Cells) -> Self {
        let own =
            |rules: &Vec<Rule>| rules.iter().filter(|(column, _)| place.station.contains(column)).cloned().collect();
        Self(place.station.clone(), form, [keep, drop, total].map(own))
    }
}

/// A dictionary-encoded table with its indices.
pub(super) struct SharedTable {
    pub file: Arc<CodedFile>,
    /// For each column that selects rows, the rows with each of its codes.
    rows_by_code: BTreeMap<usize, Vec<RowSet>>,
    /// The texts for each column and form of cells.
    texts: Vec<((usize, Cells), Texts)>,
    /// The rows that concern every source with this reading.
    common_rows: Vec<(Reading, RowSet)>,
    /// The stations that the last source has counted.
    pub stations: Option<(StationRules, CodeMap)>,
}

impl SharedTable {
    pub(super) fn new(file: Arc<CodedFile>) -> Self {
        Self { file, rows_by_code: BTreeMap::new(), texts: Vec::new(), common_rows: Vec::new(), stations: None }
    }

    /// Returns the stations of the last source, if it had these rules and its stations are all in the cells of the rows.
    pub(super) fn take_stations(&mut self, rules: &StationRules) -> Option<CodeMap> {
        let is_coded = rules.0.iter().all(|column| *column < self.file.rows.columns().len());
        self.stations.take().filter(|(own, _)| is_coded && own == rules).map(|(_, stations)| stations)
    }

    /// Returns the rows that a source must read, or `None` if it must read all. The others are well-formed rows that it
    /// does not keep.
    pub(super) fn rows_to_read(
        &mut self,
        sheet: &mut Sheet,
        columns: &TotalsColumns,
        (form, joins_lines): (Cells, bool),
    ) -> Option<RowSet> {
        let file = Arc::clone(&self.file);
        let (rows, width) = (&file.rows, sheet.width()?);
        let is_coded = |(column, _): &&Rule| *column < rows.columns().len();
        let keep = columns.keep.iter().find(is_coded)?;
        let reading = (width, form, [&columns.drop[..], &columns.total].concat());
        if !reading.2.iter().all(|rule| is_coded(&rule)) {
            return None;
        }
        let common = self.common_rows.iter().position(|(known, _)| *known == reading).unwrap_or_else(|| {
            let select = |codes, is_wanted: &dyn Fn(usize) -> bool| {
                runs(codes, 0..rows.len()).filter(|(_, code)| is_wanted(*code)).map(|(rows, _)| rows).collect()
            };
            let mut sets: Vec<RowSet> = vec![select(rows.widths(), &|cells| cells != width)];
            for rule in &reading.2 {
                let (matching, codes) =
                    (self.matching_codes(sheet, rule, (form, joins_lines)), &rows.columns()[rule.0].1);
                sets.push(select(codes, &|code| matching[code]));
            }
            self.common_rows.push((reading, RowSet::union(&sets)));
            self.common_rows.len() - 1
        });
        let kept = self.matching_codes(sheet, keep, (form, joins_lines));
        let by_code = self.rows_by_code.entry(keep.0).or_insert_with(|| {
            let (dictionary, codes) = &rows.columns()[keep.0];
            let mut by_code = vec![RowSet::default(); dictionary.count()];
            runs(codes, 0..rows.len()).for_each(|(rows, code)| by_code[code].push_range(rows));
            by_code
        });
        let own = by_code.iter().zip(kept).filter(|(_, is_kept)| *is_kept).map(|(rows, _)| rows);
        Some(RowSet::union(own.chain([&self.common_rows[common].1])))
    }

    /// Returns, for each code of the rule's column, whether its cell matches the rule or may be in an empty row.
    fn matching_codes(
        &mut self,
        sheet: &mut Sheet,
        (column, patterns): &Rule,
        (form, joins_lines): (Cells, bool),
    ) -> Vec<bool> {
        let known = self.texts.iter().position(|(key, _)| *key == (*column, form)).unwrap_or_else(|| {
            let read = |cell| {
                let cells = std::iter::repeat_n(&[][..], *column).chain([cell]);
                Some(text(sheet.next_row_of(cells, RowPlace::default())?.cell(*column)).to_owned())
            };
            self.texts.push(((*column, form), self.file.rows.columns()[*column].0.cells().map(read).collect()));
            self.texts.len() - 1
        });
        let matches =
            |cell: &Option<String>| cell.as_ref().is_none_or(|cell| matches_any_pattern(cell, patterns, joins_lines));
        self.texts[known].1.iter().map(matches).collect()
    }
}
