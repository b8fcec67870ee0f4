//! Reads CSV files as the caller describes them. The description becomes an `election.toml`, which the engine counts.

mod count;
mod definition;
mod file;
mod table;

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_tally::ListSettings;
use saylau_tally::election::ContestKind;
use saylau_tally::message::say;

pub use self::count::{Count, Outcome, Undecided};
pub use self::file::CsvFile;
pub use self::table::Column;
use self::table::Table;
use crate::grouped::{Digests, DraftHints};
use crate::{Decided, Options};

/// The description of an election and its CSV files. Nothing is read before [`read`](Self::read).
///
/// A file is UTF-8 text with one header row. A column gets its role from [`column`](Self::column), or else from a
/// documented header such as `ballot`, `station`, `choice` or `votes`. Other columns are not read.
///
/// | A row is | If the file has |
/// |---|---|
/// | a ballot | [`Column::Choice`] and no [`Column::Votes`] |
/// | the votes of one candidate | [`Column::Choice`] and [`Column::Votes`] |
/// | the votes of all candidates | columns headed by the [`candidates`](Self::candidates), or [`Column::Candidate`] |
#[derive(Clone, Debug)]
#[must_use]
pub struct Import {
    kind: ContestKind,
    date: Date,
    title: Option<String>,
    law: Option<String>,
    files: Vec<CsvFile>,
    runoff: Option<(Date, Vec<CsvFile>)>,
    delimiter: u8,
    columns: Vec<(String, Column)>,
    /// The ballot paper of each constituency; `None` is that of all.
    papers: BTreeMap<Option<String>, Vec<String>>,
    /// The voters of each constituency; `None` is the nation.
    voters: BTreeMap<Option<String>, u64>,
    /// The seats of each constituency that has its own number.
    seats: BTreeMap<String, u64>,
    list_settings: ListSettings,
    invalid: Vec<String>,
    expected_ballots: Option<u64>,
    takes_digests: bool,
}

impl Import {
    /// Describes an election of this `kind`. The day of voting selects the edition of Kazakhstan's law. For a rule of
    /// your own, pass [`ContestKind::Custom`].
    pub fn new(kind: ContestKind, date: Date) -> Self {
        Self {
            kind,
            date,
            title: None,
            law: None,
            files: Vec::new(),
            runoff: None,
            delimiter: b',',
            columns: Vec::new(),
            papers: BTreeMap::new(),
            voters: BTreeMap::new(),
            seats: BTreeMap::new(),
            list_settings: ListSettings::new(),
            invalid: Vec::new(),
            expected_ballots: None,
            takes_digests: true,
        }
    }

    /// Adds a file of ballots or totals: a path, or a [`CsvFile`].
    pub fn file(mut self, file: impl Into<CsvFile>) -> Self {
        self.files.push(file.into());
        self
    }

    /// Adds a file of the runoff, and sets the day on which that was held.
    pub fn runoff(mut self, date: Date, file: impl Into<CsvFile>) -> Self {
        let earlier = self.runoff.take().into_iter().flat_map(|(_, files)| files);
        self.runoff = Some((date, earlier.chain([file.into()]).collect()));
        self
    }

    /// Gives the column with this exact `header` a role, in every file that has it.
    pub fn column(mut self, header: &str, role: Column) -> Self {
        self.columns.retain(|(other, _)| other != header);
        self.columns.push((header.to_owned(), role));
        self
    }

    /// Sets the byte between cells: a comma (the default), a semicolon, a tab or `|`.
    pub fn delimiter(self, delimiter: u8) -> Self {
        Self { delimiter, ..self }
    }

    /// Gives the ballot paper. Any other name in the files is then a finding. Without it, the ballot paper consists of
    /// the names in the files, and the result says so.
    pub fn candidates(self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.paper(None, names)
    }

    /// Gives the ballot paper of one constituency or, for the Senate, one region. Give it for all or for none.
    pub fn candidates_in(self, constituency: &str, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.paper(Some(constituency.to_owned()), names)
    }

    /// Sets how many may vote in a contest without constituencies. Totals may have a [`Column::Voters`] instead.
    pub fn voters(mut self, voters: u64) -> Self {
        self.voters.insert(None, voters);
        self
    }

    /// Sets how many may vote in one constituency or, for the Senate, one region.
    pub fn voters_in(mut self, constituency: &str, voters: u64) -> Self {
        self.voters.insert(Some(constituency.to_owned()), voters);
        self
    }

    /// Sets the seats of one constituency. Under a rule for party lists, each constituency then allocates its own seats.
    /// Give them for all constituencies or for none.
    pub fn seats_in(mut self, constituency: &str, seats: u64) -> Self {
        self.seats.insert(constituency.to_owned(), seats);
        self
    }

    /// Sets which votes are for lists that are not named, the thresholds of single lists, and where they are measured.
    pub fn list_settings(self, list_settings: ListSettings) -> Self {
        Self { list_settings, ..self }
    }

    /// Adds a choice that marks an invalid ballot, beside the documented words such as `invalid` and `spoilt`.
    pub fn invalid(mut self, choice: &str) -> Self {
        self.invalid.push(choice.to_owned());
        self
    }

    /// Sets a control figure: the number of ballots in the first round. A different count is a blocking finding.
    pub fn expect_ballots(self, ballots: u64) -> Self {
        Self { expected_ballots: Some(ballots), ..self }
    }

    /// Applies this edition of the law, such as `1998`, instead of the one in force on the day of voting.
    pub fn law(self, edition: &str) -> Self {
        Self { law: Some(edition.to_owned()), ..self }
    }

    /// Sets the title of the election in its report.
    pub fn title(self, title: &str) -> Self {
        Self { title: Some(title.to_owned()), ..self }
    }

    /// Skips the SHA-256 digest of a single file of ballots, which takes as long as counting it. The count can then be
    /// decided, but not certified.
    pub fn without_digests(self) -> Self {
        Self { takes_digests: false, ..self }
    }

    fn paper(mut self, constituency: Option<String>, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.papers.insert(constituency, names.into_iter().map(Into::into).collect());
        self
    }

    /// Reads, counts and checks the files.
    ///
    /// A row that cannot be counted, or figures that contradict each other, give a [finding](Count::findings).
    ///
    /// # Errors
    /// Fails if a file cannot be read, its columns do not say where the votes are, or the description is invalid.
    pub fn read(&self) -> Result<Count, Error> {
        if self.files.is_empty() {
            return Err(Error::new(ErrorKind::Setting, "", say!("no file was given")));
        }
        let runoff = self.runoff.iter().flat_map(|(_, files)| files);
        let files = file::name_all(self.files.iter().chain(runoff));
        let mut tables =
            files.iter().map(|(path, name)| Table::open(self, path, name)).collect::<Result<Vec<_>, _>>()?;
        table::check_named_columns(self, &tables)?;
        let digests = if self.takes_digests { Digests::Wanted } else { Digests::Unseen };
        let grouped = table::survey(self, &mut tables, digests)?;
        let toml = definition::write(self, tables.split_at(self.files.len()))?;
        let hints = DraftHints::new(grouped.as_ref(), &[], digests);
        let loaded = hints.load(&toml, &files, &Options::default()).map_err(definition::without_place)?;
        let no_law = || Error::new(ErrorKind::Setting, "", say!("no law is known for {}; name an edition", self.date));
        let edition = loaded.edition().ok_or_else(no_law)?;
        let (decided, law_error) =
            Decided::new(loaded, edition, None).map_err(|error| Error::internal(error.to_string()))?;
        Ok(Count::new(decided, law_error, toml, files))
    }
}
