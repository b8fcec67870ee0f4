//! What `--strict` requires of every kind of file.

use std::path::Path;

use saylau_tally::message::say;

use crate::amend::plan::Plan;
use crate::ask::error::DraftError;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::open::lists::List;
use crate::request::Request;

impl Plan {
    /// Enforces what `--strict` requires of every kind of file: the user must name the candidates, and any encoding
    /// other than Unicode.
    pub(super) fn check_strict(&self, Request { paths, look, choices, hints, .. }: &Request) -> Result<(), DraftError> {
        let mut ledger = Ledger::default();
        if hints.candidates.is_none() && !choices.answers() && (self.is_closed != Some(true) || self.groups.is_some()) {
            ledger.guess(Answer::new(
                [Argument::new("candidates", "FILE")],
                say!("the ballot paper, which is taken from the files otherwise"),
            ));
        }
        // `--encoding` is for the ballots first, so it cannot settle a side table alone.
        let is_side_table = |name: &str| hints.tables().any(|table| table.file_name() == Path::new(name).file_name());
        let sources = self.count.iter().flat_map(|loaded| &loaded.sources);
        for encoding in sources
            .filter(|source| choices.encoding.is_none() && !is_side_table(&source.path))
            .filter_map(|source| source.read_as.as_ref()?.encoding.as_ref())
            .filter(|name| !name.starts_with("utf-"))
        {
            ledger.guess(Answer::new([Argument::new("encoding", encoding)], say!("the letters are not UTF-8")));
        }
        for table in hints.tables().filter(|_| choices.encoding.is_none()) {
            if List::read(&table, look).is_ok_and(|list| !list.dialect.is_unicode()) {
                ledger.guess(Answer::advice(say!("Save {} as UTF-8: its encoding was guessed.", table.display())));
            }
        }
        ledger.ensure_settled(&paths[0].display().to_string(), true)
    }
}
