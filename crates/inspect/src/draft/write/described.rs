//! Writes the `[[source]]` for a table of totals.

use saylau_reading::facts::NAMELESS;
use saylau_tally::message::say;

use super::super::described::{EMPTY, RowMarkers, TotalsLayout};
use super::{Writer, list, text};
use crate::{DraftChoices, DraftKind};

impl Writer {
    /// Writes all keys of a totals source except its files and how to open them.
    pub(super) fn described(&mut self, described: &TotalsLayout, choices: &DraftChoices) {
        for says in &described.says {
            self.check("", says.clone());
        }
        self.line("revision = 2");
        if self.has_ballots {
            self.line("use = \"check\"  # the ballots are counted");
        }
        if let ([], [only, ..]) = (&described.contest[..], &described.contests[..]) {
            self.key("contest", &text(&only.id));
        }
        if described.left_out {
            self.key("other_contests", &text("left-out"));
        }
        self.numbers(described.written.numbers);
        self.described_rows(described);
        if described.empty_is_zero && choices.kind == DraftKind::Custom {
            self.check("empty_votes = \"zero\"", EMPTY);
        } else if (described.empty_is_zero || self.lacks_an_answer) && described.blank == 0 {
            self.line("empty_votes = \"zero\"  # where a row is lacking");
        } else if described.empty_is_zero {
            // An official protocol should have every figure.
            let why = say!(
                "{blank} {blank|cell|cells} of votes {blank|is|are} empty; if that means 0, write empty_votes = \"zero\", else such rows are not counted",
                blank = described.blank
            );
            self.check("# empty_votes = \"zero\"", why);
        }
        self.columns("not_votes", described.named(&described.no_votes));
        self.line("[source.columns]");
        if described.station.is_empty() {
            self.check(
                "station = { file = \"name\" }",
                say!("no column names polling stations, so the file counts as one"),
            );
        }
        let columns = [
            ("station", &described.station),
            ("region", &described.region.into_iter().filter(|_| described.tables.is_none()).collect()),
            ("constituency", &described.constituency_column(choices).into_iter().collect()),
            ("contest", &described.contest),
            ("choice", &described.choice),
            ("votes", &described.votes),
            ("parts", &described.parts),
            ("merged", &described.merged),
        ];
        for (key, columns) in columns {
            self.columns(key, described.named(columns));
        }
        if !described.options.is_empty() || !described.accounts.is_empty() {
            self.line("[source.figures]");
        }
        for (account, columns) in &described.accounts {
            self.columns(account.name(), described.named(columns));
        }
        // Options taken from the headers keep the order of their columns.
        let by_header = |(id, columns): &(String, Vec<usize>)| {
            Some(columns[0]).filter(|first| columns.len() == 1 && described.written.headers.get(first) == Some(id))
        };
        let headed = described.options.iter().map(by_header).collect::<Option<Vec<usize>>>();
        if let Some(columns) = headed.filter(|_| !described.listed) {
            self.columns("\"*\"", described.named(&columns));
        } else {
            let all = || described.contests.iter().flat_map(|contest| &contest.options);
            let may_stand = |id: &str| choices.answers() || all().all(|one| one.id != id || one.may_stand(choices));
            for (id, columns) in described.options.iter().filter(|(id, _)| may_stand(id)) {
                self.columns(&text(id), described.named(columns));
            }
        }
        let account = |name: &String| described.account_cells.get(name).map(|account| account.name());
        let accounts = described.account_cells.keys().filter_map(|cell| Some((cell, account(cell)?)));
        let alike = described.spellings.iter().map(|(cell, usual)| (cell, account(usual).unwrap_or(usual)));
        for (at, (cell, meaning)) in accounts.chain(alike).filter(|(cell, meaning)| cell != meaning).enumerate() {
            if at == 0 {
                self.line("[source.choices]");
            }
            self.key(&text(if cell == NAMELESS { "" } else { cell }), &text(meaning));
        }
    }

    /// Writes the keys that say which rows are the header, data, totals or dropped.
    fn described_rows(&mut self, described: &TotalsLayout) {
        if described.turned {
            self.key("turned", "true");
        }
        if let Some(begins) = &described.tables {
            self.key("tables", &text(begins));
        }
        if described.header != (1, 1) {
            self.key("header", &lines(described.header));
        }
        if let Some(data) = described.lines {
            self.key("lines", &lines(data));
        }
        if !described.empty.is_empty() {
            self.key("empty", &list(&described.empty));
        }
        if !described.total.is_empty() {
            self.key("total", &described.rules(&described.total));
        }
        let mut drop = described.drop.clone();
        for (column, cells) in &described.skipped {
            drop.entry(*column).or_default().extend(cells.iter().cloned());
        }
        if !described.drop.is_empty() {
            self.check_skipped(&format!("drop = {}", described.rules(&drop)), &described.drop);
        } else if !drop.is_empty() {
            self.key("drop", &described.rules(&drop));
        }
    }
}

impl TotalsLayout {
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
        column + usize::from(self.tables.is_some())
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
