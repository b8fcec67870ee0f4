//! A `[[source]]` of ballots: which columns are read, and what their cells mean.

use std::collections::{BTreeMap, BTreeSet};

use saylau_sheets::form::{Form, Keep};
use saylau_tally::message::say;

use super::{Opening, Toml, list, text, visible};

/// A column whose header is longer than this is referred to by its position.
const LONGEST_NAME: usize = 40;

/// One `[[source]]` entry for ballots in `election.toml`.
#[derive(Clone, Default)]
pub struct BallotSource {
    pub files: Vec<String>,
    pub dialect: CsvDialect,
    pub headers: Vec<String>,
    /// The id of the contest that all rows belong to; `None` if a column names the contest.
    pub contest: Option<String>,
    /// The keys of `[source.columns]`, each with its columns.
    pub columns: Vec<(&'static str, Vec<ColumnSource>)>,
    /// The cell values, by column, that select this source's rows; `skip` has those of rows that are not ballots.
    pub only: BTreeMap<usize, BTreeSet<String>>,
    pub skip: BTreeMap<usize, BTreeSet<String>>,
    /// Maps each spelling in the files to the id of its option.
    pub spellings: BTreeMap<String, String>,
    /// Each option's id and its column of marks; empty if one column names the choice.
    pub options: Vec<(String, usize)>,
    /// The keys of `[source.marks]`, each with its cells.
    pub marks: BTreeMap<&'static str, BTreeSet<String>>,
    pub separator: Option<char>,
    /// The number of ballots without a ballot number.
    pub unnumbered: u64,
    /// The cell values, by column, of the rows that `--only` and `--skip` leave out, and of remarks that may name a voter.
    pub left_out: BTreeMap<usize, BTreeSet<String>>,
    pub places: BTreeMap<String, String>,
    /// Settings for the form or export reader, if the scanner cannot read these ballots.
    pub reader: Option<Reader>,
}

/// Reader settings for ballots that the scanner cannot count: those with voters, weights or a format of their own.
#[derive(Clone, Default)]
pub struct Reader {
    /// The layout of the form; `None` for a voting system's export.
    pub form: Option<Form>,
    /// Each contest's name in the files, paired with its id.
    pub contests: Vec<(String, String)>,
    /// Whether some ballots may lack their number.
    pub lacks_numbers: bool,
    /// Whether a question that a voter left empty is a blank ballot.
    pub has_all_contests: bool,
    /// Whether a choice such as `Abstain` uses up a voter's only vote.
    pub has_abstentions: bool,
}

/// Where the values of a column come from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ColumnSource {
    /// The cell at this 0-based index.
    Cell(usize),
    /// The name of the file.
    File,
    /// The name of the sheet, where all ballots are in one workbook.
    Sheet,
    /// The name of the file's folder.
    Folder,
    /// The header of whichever of these columns is marked.
    Marks(Vec<usize>),
    /// The contest or choice, as supplied by the reader of an export or a form.
    Reader,
}

/// A file's delimiter, encoding, sheet and header position. Files with equal dialects can share one source.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct CsvDialect {
    pub delimiter: u8,
    /// The number of rows above the header, or above the data if there is no header.
    pub titles: u64,
    pub has_header: bool,
    /// The encoding; `None` for UTF-8.
    pub encoding: Option<String>,
    /// The name of the sheet, if the workbook has several.
    pub sheet: Option<String>,
    /// The cells that a row needs, if the rows are uneven.
    pub min_cells: Option<usize>,
}

impl CsvDialect {
    pub fn opening(&self) -> Opening {
        Opening {
            encoding: self.encoding.clone(),
            delimiter: self.delimiter,
            sheet: self.sheet.clone(),
            min_cells: self.min_cells,
        }
    }

    /// Whether the text is UTF-8 or UTF-16, which are recognised without a guess.
    pub fn is_unicode(&self) -> bool {
        self.encoding.as_ref().is_none_or(|name| name.starts_with("utf-"))
    }
}

impl BallotSource {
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

impl Toml {
    /// Writes all keys of a ballot source except its files and how to open them.
    pub(super) fn ballots(&mut self, source: &BallotSource) {
        let form = source.reader.as_ref().and_then(|reader| reader.form.as_ref());
        let is_numbered = source.columns.iter().any(|(key, _)| *key == "ballot");
        self.key("kind", &text("ballots"));
        self.key("layout", &text(source.layout()));
        source.contest.iter().for_each(|contest| self.key("contest", &text(contest)));
        if source.layout() == "choice" {
            self.line("trim = true");
        } else if source.reader.as_ref().is_some_and(|reader| reader.has_abstentions) {
            self.line("revision = 4");
        } else if source.layout() == "cvr" {
            self.line("revision = 3");
        } else if form.is_some_and(|form| form.keep.is_some()) {
            self.line("revision = 2");
        }
        if source.reader.as_ref().is_some_and(|reader| reader.has_all_contests) {
            self.key("without_contest", &text("blank"));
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
            ColumnSource::Sheet => "{ file = \"sheet\" }".to_owned(),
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
    fn skipped_rows(&mut self, source: &BallotSource) {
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

    fn marks(&mut self, source: &BallotSource) {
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
