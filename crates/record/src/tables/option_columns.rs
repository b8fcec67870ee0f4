//! The columns in which `results.csv` and an audit's `counts.csv` have the votes.
//!
//! Normally each option has a column. If many ballot papers have their own candidates, the size of such a table grows
//! with the square of their number. The table then has a pair of columns for each line of the longest paper instead:
//! `option_N` with the identifier and `votes_N` with the votes.

use std::collections::BTreeMap;

use saylau_tally::election::{Constituency, Contest};
use saylau_tally::text::Id;

use super::cell;
use crate::record::Record;
use crate::release::is_later;

/// The number of options up to which each one has a column, however short the ballot papers are.
const MAX_SPARSE_COLUMNS: usize = 256;

/// The layout of the option columns. Columns are numbered from the first of them.
pub struct OptionColumns<'a> {
    /// The distinct options, in the order in which the ballot papers first name them.
    options: Vec<&'a Id>,
    /// The number of pairs, or `None` if each option has a column.
    pairs: Option<usize>,
    papers: BTreeMap<(&'a Id, &'a Id), Vec<Line<'a>>>,
}

/// One line of a ballot paper.
#[derive(Clone, Copy)]
pub struct Line<'a> {
    /// The option.
    pub option: &'a Id,
    /// The column of its votes. In a pair, the preceding column has the option.
    pub column: usize,
}

impl<'a> OptionColumns<'a> {
    /// Returns the layout of a record's `results.csv`.
    pub fn new(record: &'a Record) -> Self {
        Self::of_papers(record, |_, _| true)
    }

    /// Returns the layout for the ballot papers that `includes` selects.
    pub(crate) fn of_papers(record: &'a Record, includes: impl Fn(&Contest, &Constituency) -> bool) -> Self {
        let (mut options, mut indices, mut papers) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
        for contest in &record.election.contests {
            for paper in contest.constituencies.iter().filter(|paper| includes(contest, paper)) {
                let lines = paper.options.iter().map(|option| {
                    let column = *indices.entry(&option.id).or_insert_with(|| {
                        options.push(&option.id);
                        options.len() - 1
                    });
                    Line { option: &option.id, column }
                });
                papers.insert((&contest.id, &paper.id), lines.collect::<Vec<_>>());
            }
        }
        let longest = papers.values().map(Vec::len).max().unwrap_or(0);
        let is_paired =
            options.len() > MAX_SPARSE_COLUMNS.max(2 * longest) && !is_later("saylau 0.7.0", &record.program);
        if is_paired {
            for (index, line) in papers.values_mut().flat_map(|lines| lines.iter_mut().enumerate()) {
                line.column = 2 * index + 1;
            }
        }
        Self { options, pairs: is_paired.then_some(longest), papers }
    }

    /// Returns `true` if the columns are pairs.
    pub fn is_paired(&self) -> bool {
        self.pairs.is_some()
    }

    /// Returns the number of columns.
    pub fn width(&self) -> usize {
        self.pairs.map_or(self.options.len(), |pairs| 2 * pairs)
    }

    /// Returns the lines of a constituency's ballot paper.
    pub fn paper<'b>(&'b self, contest: &'b Id, constituency: &'b Id) -> Option<&'b [Line<'b>]> {
        self.papers.get(&(contest, constituency)).map(Vec::as_slice)
    }

    /// Returns the header cells. `heading` names the column of an option.
    pub(crate) fn headers(&self, heading: impl Fn(&Id) -> String) -> Vec<String> {
        match self.pairs {
            Some(pairs) => (1..=pairs).flat_map(|line| [format!("option_{line}"), format!("votes_{line}")]).collect(),
            None => self.options.iter().map(|option| cell::escape(&heading(option)).into_owned()).collect(),
        }
    }
}
