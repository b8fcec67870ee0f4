//! Writes the register and the sources.

use saylau_statement::compile::{TableFormat, list, text};

use super::Writer;
use crate::compile::source::{Contents, FolderNames, Opening, Source};
use crate::open::register::Register;
use crate::request::choices::DraftChoices;

impl Writer {
    /// Writes a `[[source]]` or `[register]` for each source, split by how its files are opened.
    pub(super) fn sources(&mut self, sources: &[Source], choices: &DraftChoices, placed: &FolderNames) {
        for (source, named) in sources.iter().zip(&placed.named) {
            for (Opening { encoding, delimiter, sheet }, names) in named {
                if let Contents::Register(..) = source.holds {
                    self.toml.line("\n[register]");
                    self.toml.key("file", &text(&names[0]));
                } else {
                    self.toml.line("\n[[source]]");
                    self.toml.key("files", &list(names));
                }
                self.file_format(
                    encoding.as_deref(),
                    *delimiter,
                    &DraftChoices { sheet: sheet.clone(), ..choices.clone() },
                );
                match &source.holds {
                    Contents::Results(described) => self.described(described, choices),
                    Contents::Ballots(keys) => self.toml.ballots(keys),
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
            self.toml.key("header_rows", &written.header_rows.to_string());
        }
        self.toml.skip(&register.totals, &name);
        self.toml.numbers(written.numbers);
        self.toml.line("[register.columns]");
        let constituency = register.constituency.filter(|_| choices.splits());
        let columns = [("region", register.region), ("constituency", constituency), ("on_list", register.on_list)];
        self.toml.columns("station", register.station.iter().map(|at| name(at + 1)).collect());
        for (key, column) in columns {
            self.toml.columns(key, column.map(|at| name(at + 1)).into_iter().collect());
        }
    }
}
