//! A `[[source]]` of totals: where the places, choices and figures stand.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::{NumberFormat, RowMarkers, Toml, list, text};

/// Where the places, choices and figures are in a table of totals. Columns are given as 1-based positions.
#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a line of its own")]
pub struct TotalsSource {
    /// The id of the contest that all rows belong to; `None` if columns name it.
    pub only_contest: Option<String>,
    /// Whether the figures only check a count of ballots.
    pub is_check: bool,
    /// Whether the contest lists its options, instead of taking them from the headers.
    pub has_listed_options: bool,
    pub empty_votes: EmptyVotes,
    /// Whether the table also has contests that are not counted.
    pub left_out: bool,
    pub written: TableFormat,
    pub turned: bool,
    /// Where each column of a turned table stands among the file's rows. The engine numbers rows of empty cells too.
    pub filled_rows: Vec<usize>,
    /// The first and last line of the header; `lines` has those of the data, if other rows surround it.
    pub header: (u64, u64),
    pub lines: Option<(u64, u64)>,
    /// The first header cell that starts each table, if the file stacks several titled tables.
    pub tables: Option<String>,
    /// The position of the virtual column that holds each row's file name.
    pub file: Option<usize>,
    pub station: Vec<usize>,
    pub region: Option<usize>,
    /// The column of constituencies that are decided separately.
    pub constituency: Option<usize>,
    pub contest: Vec<usize>,
    pub choice: Vec<usize>,
    pub votes: Vec<usize>,
    /// The columns that split one figure over several rows, such as the voting method.
    pub parts: Vec<usize>,
    /// The columns in which an empty cell repeats the one above it.
    pub merged: Vec<usize>,
    /// In a table with a row per place, each option's id and columns; `no_votes` has the columns known not to be votes.
    pub options: Vec<(String, Vec<usize>)>,
    pub no_votes: Vec<usize>,
    /// The columns of ballot accounts such as valid or invalid; `account_cells` has the choice cells that name one.
    pub accounts: BTreeMap<Account, Vec<usize>>,
    pub account_cells: BTreeMap<String, Account>,
    /// The placeholder texts that mean that a cell has no figure.
    pub empty: BTreeSet<String>,
    /// Maps each variant spelling of a choice to the usual one.
    pub spellings: BTreeMap<String, String>,
    /// The cells that mark subtotal rows; `drop` has those that mark other rows without votes.
    pub total: RowMarkers,
    pub drop: RowMarkers,
    /// The cells that mark the rows that the user leaves out.
    pub skipped: RowMarkers,
}

/// The format of a table: its headers, number format and header rows.
#[derive(Clone, Default)]
pub struct TableFormat {
    /// The headers that identify their column better than its position does, keyed by 1-based position.
    pub headers: BTreeMap<usize, String>,
    pub numbers: NumberFormat,
    /// The number of rows above the data.
    pub header_rows: usize,
}

/// What it means if an option has no figure.
#[derive(Clone, Copy, Default)]
pub enum EmptyVotes {
    /// The protocol is incomplete.
    #[default]
    Missing,
    /// The same, and so many cells are empty that the draft offers to take for 0.
    Offered(usize),
    /// Options without votes have no row.
    WithoutRow,
    /// An empty cell is assumed to be 0.
    Zero,
}

impl EmptyVotes {
    /// The assumption that an empty cell is 0.
    pub const ASSUMED: Message = say!("empty cells count as no votes");
}

impl Toml {
    /// Writes all keys of a totals source except its files and how to open them.
    pub(super) fn totals(&mut self, source: &TotalsSource) {
        let may_be_summary = source.is_check && source.station.is_empty();
        self.line(if may_be_summary { "revision = 3" } else { "revision = 2" });
        if source.is_check {
            self.line("use = \"check\"  # the ballots are counted");
        }
        source.only_contest.iter().for_each(|id| self.key("contest", &text(id)));
        if source.left_out {
            self.key("other_contests", &text("left-out"));
        }
        self.numbers(source.written.numbers);
        self.rows(source);
        match source.empty_votes {
            EmptyVotes::Missing => {}
            EmptyVotes::Zero => self.check("empty_votes = \"zero\"", EmptyVotes::ASSUMED),
            EmptyVotes::WithoutRow => self.line("empty_votes = \"zero\"  # where a row is lacking"),
            EmptyVotes::Offered(blank) => {
                let why = say!(
                    "{blank} {blank|cell|cells} of votes {blank|is|are} empty; if that means 0, write empty_votes = \"zero\", else such rows are not counted"
                );
                self.check("# empty_votes = \"zero\"", why);
            }
        }
        self.columns("not_votes", source.named(&source.no_votes));
        self.line("[source.columns]");
        if source.station.is_empty() {
            let why = if may_be_summary {
                say!("the table of totals is only compared with the ballots, and is not added to them")
            } else {
                say!("no column names polling stations, so the file counts as one")
            };
            self.check("station = { file = \"name\" }", why);
        }
        let columns = [
            ("station", &source.station),
            ("region", &source.region.into_iter().filter(|_| source.tables.is_none()).collect()),
            ("constituency", &source.constituency.into_iter().collect()),
            ("contest", &source.contest),
            ("choice", &source.choice),
            ("votes", &source.votes),
            ("parts", &source.parts),
            ("merged", &source.merged),
        ];
        for (key, columns) in columns {
            self.columns(key, source.named(columns));
        }
        if !source.options.is_empty() || !source.accounts.is_empty() {
            self.line("[source.figures]");
        }
        for (account, columns) in &source.accounts {
            self.columns(account.name(), source.named(columns));
        }
        // Options taken from the headers keep the order of their columns.
        let by_header = |(id, columns): &(String, Vec<usize>)| {
            Some(columns[0]).filter(|first| columns.len() == 1 && source.written.headers.get(first) == Some(id))
        };
        let headed = source.options.iter().map(by_header).collect::<Option<Vec<usize>>>();
        if let Some(columns) = headed.filter(|_| !source.has_listed_options) {
            self.columns("\"*\"", source.named(&columns));
        } else {
            for (id, columns) in &source.options {
                self.columns(&text(id), source.named(columns));
            }
        }
        let account = |name: &String| source.account_cells.get(name).map(|account| account.name());
        let accounts = source.account_cells.keys().filter_map(|cell| Some((cell, account(cell)?)));
        let alike = source.spellings.iter().map(|(cell, usual)| (cell, account(usual).unwrap_or(usual)));
        for (at, (cell, meaning)) in accounts.chain(alike).filter(|(cell, meaning)| cell != meaning).enumerate() {
            if at == 0 {
                self.line("[source.choices]");
            }
            self.key(&text(cell), &text(meaning));
        }
    }

    /// Writes the keys that say which rows are the header, data, totals or dropped.
    fn rows(&mut self, source: &TotalsSource) {
        if source.turned {
            self.key("turned", "true");
        }
        if let Some(begins) = &source.tables {
            self.key("tables", &text(begins));
        }
        if source.header != (1, 1) {
            self.key("header", &lines(source.header));
        }
        if let Some(data) = source.lines {
            self.key("lines", &lines(data));
        }
        if !source.empty.is_empty() {
            self.key("empty", &list(&source.empty));
        }
        if !source.total.is_empty() {
            self.key("total", &source.rules(&source.total));
        }
        let mut drop = source.drop.clone();
        for (column, cells) in &source.skipped {
            drop.entry(*column).or_default().extend(cells.iter().cloned());
        }
        if !source.drop.is_empty() {
            self.check_skipped(&format!("drop = {}", source.rules(&drop)), &source.drop);
        } else if !drop.is_empty() {
            self.key("drop", &source.rules(&drop));
        }
    }
}

impl TotalsSource {
    /// Formats row markers as an inline TOML table from column to values.
    fn rules(&self, cells: &RowMarkers) -> String {
        let rules = cells.iter().map(|(column, cells)| {
            let header =
                self.written.headers.get(column).cloned().unwrap_or_else(|| self.position(*column).to_string());
            format!("{} = {}", text(&header), list(cells))
        });
        format!("{{ {} }}", rules.collect::<Vec<_>>().join(", "))
    }

    /// A column's position in `election.toml`. With stacked tables, their title column comes first and shifts the
    /// others.
    fn position(&self, column: usize) -> usize {
        self.filled_rows.get(column - 1).unwrap_or(&column) + usize::from(self.tables.is_some())
    }

    /// Refers to each of `columns` in `election.toml`, by header or else by position.
    fn named(&self, columns: &[usize]) -> Vec<String> {
        let name = |column: &usize| match self.written.headers.get(column) {
            _ if self.file == Some(*column) => "{ file = \"name\" }".to_owned(),
            Some(header) => text(header),
            None => self.position(*column).to_string(),
        };
        columns.iter().map(name).collect()
    }
}

/// Formats a range of lines as a TOML value: a number, or `"first-last"`.
fn lines((first, last): (u64, u64)) -> String {
    if first == last { first.to_string() } else { text(&format!("{first}-{last}")) }
}
