//! Writes the layout of a form: where its answers are, and what their cells mean.

use saylau_sheets::form::{Form, Holds, Marker, Position, Question, Weight};

use super::{Toml, list, text};

fn positions(columns: &[Position]) -> String {
    format!("[{}]", columns.iter().map(|column| (column.0 + 1).to_string()).collect::<Vec<_>>().join(", "))
}

fn marker(Marker { column, equals }: &Marker) -> String {
    format!("{{ column = {}, equals = {} }}", column.0 + 1, text(equals))
}

impl Toml {
    /// Writes the keys that apply to the whole form: header rows, voter, weight and rows that are not ballots.
    pub(super) fn form(&mut self, form: &Form) {
        if form.skip_rows > 0 {
            self.key("skip_rows", &form.skip_rows.to_string());
        }
        if form.header_rows != 1 {
            self.key("header_rows", &form.header_rows.to_string());
        }
        if !form.voter.is_empty() {
            self.key("voter", &positions(&form.voter));
        }
        form.keep.iter().for_each(|keep| self.key("keep", &text(keep.name())));
        if let Some(Weight { column, decimals, decimal_comma }) = form.weight {
            let comma = if decimal_comma { ", decimal_comma = true" } else { "" };
            self.key("weight", &format!("{{ column = {}, decimals = {decimals}{comma} }}", column.0 + 1));
        }
        let markers = form.not_ballots.iter().map(marker);
        if !form.not_ballots.is_empty() {
            self.key("not_ballots", &format!("[{}]", markers.collect::<Vec<_>>().join(", ")));
        }
    }

    pub(super) fn question(&mut self, question: &Question) {
        self.line("\n[[source.question]]");
        self.key("title", &text(&question.title));
        self.key("columns", &positions(&question.columns));
        if question.holds != Holds::Names {
            self.key("holds", &text(question.holds.name()));
        }
        for (key, column) in [("contest", question.contest), ("rank", question.rank)] {
            if let Some(column) = column {
                self.key(key, &(column.0 + 1).to_string());
            }
        }
        if question.from_zero {
            self.line("from_zero = true");
        }
        question.written_in.iter().for_each(|other| self.key("written_in", &marker(other)));
        for (key, sign) in [("separator", &question.separator), ("order", &question.order)] {
            if let Some(sign) = sign {
                self.key(key, &text(sign));
            }
        }
        let Question { candidates, whole, blank, invalid, overvoted, absent, same, .. } = question;
        let lists = [
            ("candidates", candidates),
            ("whole", whole),
            ("blank", blank),
            ("invalid", invalid),
            ("overvoted", overvoted),
            ("absent", absent),
        ];
        for (key, cells) in lists.into_iter().filter(|(_, cells)| !cells.is_empty()) {
            self.key(key, &list(cells));
        }
        if !same.is_empty() {
            self.line("[source.question.same]");
        }
        for (cell, meant) in same {
            self.key(&text(cell), &text(meant));
        }
    }
}
