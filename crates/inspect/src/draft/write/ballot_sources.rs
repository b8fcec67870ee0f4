//! Writes a `[[source]]` for ballots: which columns are read, and what their cells mean.

use std::collections::BTreeSet;
use std::path::PathBuf;

use saylau_sheets::form::Keep;
use saylau_tally::message::say;

use super::super::DraftChoices;
use super::super::options::visible;
use super::{LONGEST_NAME, Writer, list, text};
use crate::ballots::sources::Source;
use crate::ballots::table::ColumnSource;

impl Source {
    /// Refers to column `at` in `election.toml`: by its header if that is plain and unique, else by its position. Forms
    /// always use positions, since their header may span several rows.
    fn cell(&self, at: usize) -> String {
        let name = &self.headers[at];
        // A number would look like a position.
        let is_plain = !name.is_empty()
            && name.parse::<u64>().is_err()
            && name.chars().count() <= LONGEST_NAME
            && *name == visible(name);
        let is_form = self.reader.as_ref().is_some_and(|reader| reader.form.is_some());
        if is_plain
            && !is_form
            && self.dialect.has_header
            && self.headers.iter().filter(|other| *other == name).count() == 1
        {
            text(name)
        } else {
            (at + 1).to_string()
        }
    }

    fn layout(&self) -> &'static str {
        match &self.reader {
            Some(reader) if reader.form.is_some() => "form",
            Some(_) => "cvr",
            None if self.options.is_empty() => "choice",
            None => "marks",
        }
    }
}

impl Writer {
    /// Writes the `[[source]]` for plain ballots. Uses a pattern if its files are `all` the files of one folder.
    pub(super) fn source_of_ballots(&mut self, source: &Source, all: &[(PathBuf, String)], choices: &DraftChoices) {
        let files = &source.files;
        self.line("\n[[source]]");
        let folder = files[0].split_once('/').map(|(folder, _)| format!("{folder}/"));
        match folder.filter(|folder| all.iter().filter(|(_, name)| name.starts_with(folder)).count() == files.len()) {
            Some(folder) => self.key("files", &list([&format!("{folder}**")])),
            None => self.key("files", &list(files)),
        }
        self.dialect_keys(&source.dialect, choices);
        self.ballot_keys(source);
    }

    /// Writes all keys of a ballot source except its files and how to open them.
    pub(super) fn ballot_keys(&mut self, source: &Source) {
        let form = source.reader.as_ref().and_then(|reader| reader.form.as_ref());
        let is_numbered = source.columns.iter().any(|(key, _)| *key == "ballot");
        self.key("kind", &text("ballots"));
        self.key("layout", &text(source.layout()));
        source.contest.iter().for_each(|contest| self.key("contest", &text(contest)));
        if source.layout() == "choice" {
            self.line("trim = true");
        } else if source.layout() == "cvr" {
            self.line("revision = 2");
        }
        if let Some(form) = form {
            self.form(form);
        }
        if is_numbered && form.is_some_and(|form| !form.voter.is_empty() && form.keep != Some(Keep::Together)) {
            self.line("distinct_numbers = true");
        }
        if source.unnumbered > 0 {
            let why = say!(
                "{} {0|ballot|ballots} without a number {0|is|are} counted, and cannot be checked for repeats",
                source.unnumbered
            );
            self.check("number_optional = true", why);
        } else if source.reader.as_ref().is_some_and(|reader| reader.lacks_numbers) {
            self.check("number_optional = true", say!("ballots without a number are counted"));
        }
        self.skipped_rows(source);
        self.line("[source.columns]");
        let column = |at: &ColumnSource| match at {
            ColumnSource::Cell(at) => source.cell(*at),
            ColumnSource::Folder => "{ file = \"folder\" }".to_owned(),
            ColumnSource::File | ColumnSource::Marks(_) | ColumnSource::Reader => "{ file = \"name\" }".to_owned(),
        };
        for (key, columns) in &source.columns {
            self.columns(key, columns.iter().map(column).collect());
        }
        let texts = |(one, other): (&String, &String)| (text(one), text(other));
        let contests = source.reader.iter().flat_map(|reader| &reader.contests).map(|(name, id)| (name, id));
        self.table("source.where", source.only.iter().map(|(at, values)| (source.cell(*at), list(values))));
        self.table("source.contests", contests.map(texts));
        self.table("source.places", source.places.iter().map(texts));
        self.table("source.choices", source.spellings.iter().map(texts));
        self.table("source.options", source.options.iter().map(|(id, at)| (text(id), source.cell(*at))));
        self.marks(source);
        form.iter().flat_map(|form| &form.questions).for_each(|question| self.question(question));
    }

    /// Writes the `skip` rules for totals and notes among the ballots, and for the rows that the user leaves out.
    fn skipped_rows(&mut self, source: &Source) {
        match (source.skip.is_empty(), source.left_out.is_empty()) {
            (true, true) => return,
            (true, false) => self.line("skip = ["),
            (false, _) => self.check_skipped("skip = [", &source.skip),
        }
        for cells in [&source.skip, &source.left_out] {
            self.skip_rules(cells, &|at| source.cell(at));
        }
        self.line("]");
    }

    fn marks(&mut self, source: &Source) {
        let mut marks = source.marks.clone();
        // An empty cell stays a blank ballot, unless the user declared it invalid.
        let is_invalid = marks.get("invalid").is_some_and(|cells| cells.contains(""));
        match marks.get_mut("blank") {
            _ if source.reader.is_some() => {
                let overvoted = marks.remove("overvoted").unwrap_or_default();
                marks.entry("invalid").or_default().extend(overvoted);
                marks.retain(|_, cells| !cells.is_empty());
            }
            Some(blank) if !is_invalid => drop(blank.insert(String::new())),
            None if is_invalid => drop(marks.insert("blank", BTreeSet::new())),
            _ => {}
        }
        let separator = source.separator.map(|sign| ("separator".to_owned(), text(&sign.to_string())));
        self.table("source.marks", marks.iter().map(|(key, cells)| ((*key).to_owned(), list(cells))).chain(separator));
    }

    /// Writes the TOML table `name` with its `keys`, or nothing if there are none.
    fn table(&mut self, name: &str, keys: impl Iterator<Item = (String, String)>) {
        for (at, (key, value)) in keys.enumerate() {
            if at == 0 {
                self.line(&format!("[{name}]"));
            }
            self.key(&key, &value);
        }
    }
}
