//! Writes the register and the sources of cast vote records, and what all sources say of their rows.

use saylau_cvr::System;
use saylau_tally::message::say;

use super::super::contests::Contests;
use super::super::place::Placed;
use super::{LONGEST_NAME, Writer, list, text, visible};
use crate::draft::{Cells, Numbers};
use crate::export::{Export, Members};
use crate::register::Register;
use crate::source::{Holds, Opening, Source, Written};
use crate::{DraftChoices, Role};

impl Writer {
    /// A table for each source, or for each way in which its files are opened.
    pub(super) fn sources(&mut self, sources: &[Source], choices: &DraftChoices, placed: &Placed, contests: &Contests) {
        for ((source, named), records) in sources.iter().zip(&placed.named).zip(&contests.records) {
            for (Opening { encoding, delimiter, sheet }, names) in named {
                if let Holds::Register(..) = source.holds {
                    self.line("\n[register]");
                    self.key("file", &text(&names[0]));
                } else {
                    self.line("\n[[source]]");
                    self.key("files", &list(names));
                }
                self.opened(encoding.as_deref(), *delimiter, &DraftChoices { sheet: sheet.clone(), ..choices.clone() });
                match &source.holds {
                    Holds::Results(described) => self.described(described, choices),
                    Holds::Ballots(export, members) => self.export(export, members, records, choices),
                    Holds::Register(register, written) => self.register(register, written, choices),
                }
            }
        }
    }

    fn register(&mut self, register: &Register, written: &Written, choices: &DraftChoices) {
        let name = |position: usize| {
            written.headers.get(&position).map_or_else(|| position.to_string(), |header| text(header))
        };
        if written.header_rows != 1 {
            self.key("header_rows", &written.header_rows.to_string());
        }
        self.skip(&register.totals, &name);
        self.numbers(written.numbers);
        self.line("[register.columns]");
        let constituency = register.constituency.filter(|_| choices.splits());
        let columns = [("region", register.region), ("constituency", constituency), ("on_list", register.on_list)];
        self.columns("station", register.station.iter().map(|at| name(at + 1)).collect());
        for (key, column) in columns {
            self.columns(key, column.map(|at| name(at + 1)).into_iter().collect());
        }
    }

    /// `records` has each contest by its name in the files, with its identifier.
    fn export(
        &mut self,
        export: &Export,
        Members { columns, roles }: &Members,
        records: &[(String, String)],
        choices: &DraftChoices,
    ) {
        if export.system == System::List {
            self.check("", say!("each row is taken for a ballot, and each column of choices or answers for a contest"));
        }
        self.key("kind", &text("ballots"));
        self.key("layout", &text(if export.form.is_some() { "form" } else { "cvr" }));
        export.form.iter().for_each(|form| self.form(form));
        self.line("[source.columns]");
        let name = |position: usize| {
            let Some(name) = columns.get(position - 1).map(|column| &column.name) else { return position.to_string() };
            // A number would look like a position.
            let is_plain = name.parse::<u64>().is_err()
                && (1..=LONGEST_NAME).contains(&name.chars().count())
                && *name == visible(name);
            let once = columns.iter().filter(|column| column.name == *name).count() == 1;
            if is_plain && once { text(name) } else { position.to_string() }
        };
        let constituency = if choices.splits() { roles.of(Role::Constituency) } else { Vec::new() };
        let named = [
            ("station", roles.station.clone()),
            ("region", roles.of(Role::Region)),
            ("constituency", constituency),
            ("ballot", roles.of(Role::Ballot)),
        ];
        for (key, positions) in named {
            self.columns(key, positions.into_iter().map(name).collect());
        }
        if !records.is_empty() {
            self.line("[source.contests]");
        }
        for (name, id) in records {
            self.key(&text(name), &text(id));
        }
        export.form.iter().flat_map(|form| &form.questions).for_each(|question| self.question(question));
    }

    /// A key with one column, or with several; nothing where it has none.
    #[expect(clippy::needless_pass_by_value, reason = "every caller makes the list for this alone")]
    pub(super) fn columns(&mut self, key: &str, names: Vec<String>) {
        match &names[..] {
            [] => {}
            [only] => self.key(key, only),
            several => self.key(key, &format!("[{}]", several.join(", "))),
        }
    }

    /// The rules that pass over the rows with these cells, if there are any.
    pub(super) fn skip(&mut self, cells: &Cells, name: &dyn Fn(usize) -> String) {
        if cells.is_empty() {
            return;
        }
        self.passed_over("skip = [", cells);
        for (column, cells) in cells {
            let column = name(*column);
            if cells.contains("") {
                self.line(&format!("    {{ column = {column}, empty = true }},"));
            }
            let cells: Vec<String> = cells.iter().filter(|cell| !cell.is_empty()).map(|cell| text(cell)).collect();
            match cells.as_slice() {
                [] => {}
                [only] => self.line(&format!("    {{ column = {column}, equals = {only} }},")),
                several => self.line(&format!("    {{ column = {column}, equals = [{}] }},", several.join(", "))),
            }
        }
        self.line("]");
    }

    /// A line by which the rows with these cells are not counted.
    pub(super) fn passed_over(&mut self, line: &str, cells: &Cells) {
        let cells: Vec<String> =
            cells.values().flatten().filter(|cell| !cell.is_empty()).map(|cell| text(cell)).collect();
        self.check_about(line, say!("not counted, as they are totals, notes or headers"), cells.join(", "));
    }

    pub(super) fn numbers(&mut self, Numbers { thousands, decimal, formula_text }: Numbers) {
        let marks = [("thousands", thousands), ("decimal", decimal)];
        let marks =
            marks.iter().filter_map(|(key, mark)| Some(format!("{key} = {}", text(&mark.as_ref()?.to_string()))));
        let marks: Vec<String> = marks.collect();
        if !marks.is_empty() {
            let fraction = decimal.map(|mark| format!("{mark}0")).unwrap_or_default();
            let example = format!("1{}234{fraction}", String::from_iter(thousands));
            self.check(&format!("numbers = {{ {} }}", marks.join(", ")), say!("{example} is read as 1234"));
        }
        if formula_text {
            self.check("cells = \"formula-text\"", say!("cells hold texts as formulas, such as =\"017\""));
        }
    }
}
