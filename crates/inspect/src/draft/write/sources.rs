//! Writes the register and the sources, with the row and number settings that they share.

use saylau_tally::message::say;

use super::super::place::FolderNames;
use super::{Writer, list, text};
use crate::DraftChoices;
use crate::draft::{NumberFormat, RowMarkers};
use crate::register::Register;
use crate::source::{Contents, Opening, Source, TableFormat};

impl Writer {
    /// Writes a `[[source]]` or `[register]` for each source, split by how its files are opened.
    pub(super) fn sources(&mut self, sources: &[Source], choices: &DraftChoices, placed: &FolderNames) {
        for (source, named) in sources.iter().zip(&placed.named) {
            for (Opening { encoding, delimiter, sheet }, names) in named {
                if let Contents::Register(..) = source.holds {
                    self.line("\n[register]");
                    self.key("file", &text(&names[0]));
                } else {
                    self.line("\n[[source]]");
                    self.key("files", &list(names));
                }
                self.file_format(
                    encoding.as_deref(),
                    *delimiter,
                    &DraftChoices { sheet: sheet.clone(), ..choices.clone() },
                );
                match &source.holds {
                    Contents::Results(described) => self.described(described, choices),
                    Contents::Ballots(keys) => self.ballot_keys(keys),
                    Contents::Register(register, written) => self.register(register, written, choices),
                }
            }
        }
    }

    fn register(&mut self, register: &Register, written: &TableFormat, choices: &DraftChoices) {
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

    /// Writes `key` with one column or a list of columns, or nothing if `names` is empty.
    #[expect(clippy::needless_pass_by_value, reason = "every caller makes the list for this alone")]
    pub(super) fn columns(&mut self, key: &str, names: Vec<String>) {
        match &names[..] {
            [] => {}
            [only] => self.key(key, only),
            several => self.key(key, &format!("[{}]", several.join(", "))),
        }
    }

    /// Writes a `skip` list for the rows with these `cells`, if there are any. `name` formats a column.
    pub(super) fn skip(&mut self, cells: &RowMarkers, name: &dyn Fn(usize) -> String) {
        if cells.is_empty() {
            return;
        }
        self.check_skipped("skip = [", cells);
        self.skip_rules(cells, name);
        self.line("]");
    }

    /// Writes the entries of a `skip` list for the rows with these `cells`.
    pub(super) fn skip_rules(&mut self, cells: &RowMarkers, name: &dyn Fn(usize) -> String) {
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
    }

    /// Writes `line` with a `# CHECK` comment saying that the rows with these `cells` are not counted.
    pub(super) fn check_skipped(&mut self, line: &str, cells: &RowMarkers) {
        let cells: Vec<String> =
            cells.values().flatten().filter(|cell| !cell.is_empty()).map(|cell| text(cell)).collect();
        self.check_about(line, say!("not counted, as they are totals, notes or headers"), cells.join(", "));
    }

    pub(super) fn numbers(&mut self, NumberFormat { thousands, decimal, formula_text }: NumberFormat) {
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
