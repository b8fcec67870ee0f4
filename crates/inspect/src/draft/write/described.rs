//! Writes a source without a layout.

use saylau_columns::headers::{self, Says};
use saylau_tally::message::say;

use super::super::contests::CONTEST;
use super::super::described::{Cells, Described, EMPTY};
use super::{Writer, list, text};
use crate::{DraftChoices, DraftKind, Inspected, Role};

impl Writer {
    /// The source of a group of files, one of several `groups`.
    pub(super) fn described(
        &mut self,
        (group, described): (&Inspected, &Described),
        groups: &[Inspected],
        names: &[String],
        choices: &DraftChoices,
    ) {
        let described = &described.as_written(group);
        self.line("\n[[source]]");
        for says in &described.says {
            self.check("", says.clone());
        }
        self.files(group, names);
        if described.contest.is_empty() {
            self.key("contest", &text(CONTEST));
        }
        if described.left_out {
            self.key("other_contests", &text("left-out"));
        }
        self.how_it_is_written(group, choices);
        self.numbers(group);
        self.described_rows(described);
        if described.empty_is_zero && choices.kind == DraftKind::Custom {
            self.check("empty_votes = \"zero\"", EMPTY);
        } else if described.empty_is_zero {
            // A protocol has every figure.
            self.blank_votes(group, &described.votes);
        }
        if !described.no_votes.is_empty() {
            self.key("not_votes", &described.named(&described.no_votes));
        }
        self.line("[source.columns]");
        // Files of several kinds have to name their stations alike.
        let station =
            if groups.len() > 1 && !group.roles.station.is_empty() { &group.roles.station } else { &described.station };
        if station.is_empty() {
            self.check(
                "station = { file = \"name\" }",
                say!("no column names polling stations, so the file counts as one"),
            );
        }
        let is_named = |at: &usize| {
            described.tables.is_none()
                && (described.places.contains(at)
                    || described.contest.contains(at)
                    || described.constituency == Some(*at))
        };
        // Regions may be the stations, too.
        let is_region = |at: &usize| {
            group.roles.columns[at - 1].0 == Role::Region
                || headers::read(&group.columns[at - 1].header) == Some(Says::Region)
        };
        let columns = [
            ("station", station),
            ("region", &(1..=group.columns.len()).filter(is_region).filter(is_named).take(1).collect()),
            ("constituency", &described.held_in(choices).into_iter().collect()),
            ("contest", &described.contest),
            ("choice", &described.choice),
            ("votes", &described.votes),
            ("parts", &described.parts),
            ("merged", &group.merged.iter().copied().filter(is_named).collect()),
        ];
        for (key, columns) in columns.into_iter().filter(|(_, columns)| !columns.is_empty()) {
            self.key(key, &described.named(columns));
        }
        if !described.options.is_empty() || !described.accounts.is_empty() {
            self.line("[source.figures]");
        }
        for (account, columns) in &described.accounts {
            self.key(account.name(), &described.named(columns));
        }
        if !described.options.is_empty() {
            self.key("\"*\"", &described.named(&described.options));
        }
        let account = |name: &String| described.account_cells.get(name).map(|account| account.name());
        let accounts = described.account_cells.keys().filter_map(|cell| Some((cell, account(cell)?)));
        let alike = described.spellings.iter().map(|(cell, usual)| (cell, account(usual).unwrap_or(usual)));
        for (at, (cell, meaning)) in accounts.chain(alike).filter(|(cell, meaning)| cell != meaning).enumerate() {
            if at == 0 {
                self.line("[source.choices]");
            }
            self.key(&text(cell), &text(meaning));
        }
    }

    /// Which rows are the header, data and totals.
    fn described_rows(&mut self, described: &Described) {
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
        if !described.drop.is_empty() {
            self.passed_over(&format!("drop = {}", described.rules(&described.drop)), &described.drop);
        }
    }
}

impl Described {
    fn rules(&self, cells: &Cells) -> String {
        let rules = cells.iter().map(|(column, cells)| {
            let header = self.headers.get(column).cloned().unwrap_or_else(|| self.position(*column).to_string());
            format!("{} = {}", text(&header), list(cells))
        });
        format!("{{ {} }}", rules.collect::<Vec<_>>().join(", "))
    }

    /// Before the columns of tables below each other stands that of their titles.
    fn position(&self, column: usize) -> usize {
        column + usize::from(self.tables.is_some())
    }

    fn named(&self, columns: &[usize]) -> String {
        let name = |column: &usize| match self.headers.get(column) {
            _ if self.file == Some(*column) => "{ file = \"name\" }".to_owned(),
            Some(header) => text(header),
            None => self.position(*column).to_string(),
        };
        match columns {
            [one] => name(one),
            several => format!("[{}]", several.iter().map(name).collect::<Vec<_>>().join(", ")),
        }
    }
}

/// Lines of a file as the key has them.
fn lines((first, last): (u64, u64)) -> String {
    if first == last { first.to_string() } else { text(&format!("{first}-{last}")) }
}
