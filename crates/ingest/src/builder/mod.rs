//! Reads CSV files as described by the caller. The description is converted to an `election.toml` and then loaded.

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

/// A builder that describes an election and its CSV files. No file is read until [`read`](Self::read) is called.
///
/// Each file must be UTF-8 text with one header row. A column's role is set with [`column`](Self::column), or follows
/// from a documented header such as `ballot`, `station`, `choice` or `votes`. Other columns are ignored.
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
    /// The ballot paper of each constituency. The key `None` applies to all constituencies.
    papers: BTreeMap<Option<String>, Vec<String>>,
    /// The number of eligible voters in each constituency. The key `None` is the whole nation.
    voters: BTreeMap<Option<String>, u64>,
    /// The number of seats in each constituency, if set individually.
    seats: BTreeMap<String, u64>,
    list_settings: ListSettings,
    invalid: Vec<String>,
    expected_ballots: Option<u64>,
    compute_digests: bool,
}

impl Import {
    /// Creates an import for an election of the given `kind`. The election `date` selects the edition of Kazakhstan's
    /// law. To use a custom rule, pass [`ContestKind::Custom`].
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
            compute_digests: true,
        }
    }

    /// Adds a file of ballots or totals, given as a path or a [`CsvFile`].
    pub fn file(mut self, file: impl Into<CsvFile>) -> Self {
        self.files.push(file.into());
        self
    }

    /// Adds a runoff file and sets the date of the runoff.
    pub fn runoff(mut self, date: Date, file: impl Into<CsvFile>) -> Self {
        let earlier = self.runoff.take().into_iter().flat_map(|(_, files)| files);
        self.runoff = Some((date, earlier.chain([file.into()]).collect()));
        self
    }

    /// Sets the role of the column with exactly this `header`, in every file that has it.
    pub fn column(mut self, header: &str, role: Column) -> Self {
        self.columns.retain(|(other, _)| other != header);
        self.columns.push((header.to_owned(), role));
        self
    }

    /// Sets the field delimiter: a comma (the default), a semicolon, a tab or `|`.
    pub fn delimiter(self, delimiter: u8) -> Self {
        Self { delimiter, ..self }
    }

    /// Sets the names on the ballot paper. Any other name in the files is then reported as a finding. By default, the
    /// ballot paper consists of the names found in the files, which the result notes.
    pub fn candidates(self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.set_paper(None, names)
    }

    /// Sets the names on the ballot paper of one constituency or, for the Senate, one region. If used, this must be
    /// called for every constituency.
    pub fn candidates_in(self, constituency: &str, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.set_paper(Some(constituency.to_owned()), names)
    }

    /// Sets the number of eligible voters in a nationwide contest. Files of totals may have a [`Column::Voters`]
    /// instead.
    pub fn voters(mut self, voters: u64) -> Self {
        self.voters.insert(None, voters);
        self
    }

    /// Sets the number of eligible voters in one constituency or, for the Senate, one region.
    pub fn voters_in(mut self, constituency: &str, voters: u64) -> Self {
        self.voters.insert(Some(constituency.to_owned()), voters);
        self
    }

    /// Sets the number of seats in one constituency. Under a party list rule, each constituency then allocates its
    /// seats separately. If used, this must be called for every constituency.
    pub fn seats_in(mut self, constituency: &str, seats: u64) -> Self {
        self.seats.insert(constituency.to_owned(), seats);
        self
    }

    /// Sets the party list options: which votes are for unnamed "other" lists, per-list thresholds, and whether
    /// thresholds apply nationally or per constituency.
    pub fn list_settings(self, list_settings: ListSettings) -> Self {
        Self { list_settings, ..self }
    }

    /// Adds a choice that marks a ballot as invalid, in addition to documented words such as `invalid` and `spoilt`.
    pub fn invalid(mut self, choice: &str) -> Self {
        self.invalid.push(choice.to_owned());
        self
    }

    /// Sets the expected number of ballots in the first round. A different count is reported as a blocking finding.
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

    /// Skips computing the SHA-256 digest when there is a single ballot file. Hashing takes about as long as counting.
    /// Outcomes are still available, but the count cannot be certified.
    pub fn without_digests(self) -> Self {
        Self { compute_digests: false, ..self }
    }

    fn set_paper(mut self, constituency: Option<String>, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.papers.insert(constituency, names.into_iter().map(Into::into).collect());
        self
    }

    /// Reads, counts and validates the files.
    ///
    /// Rows that cannot be counted and contradictory figures are reported as [findings](Count::findings).
    ///
    /// # Errors
    ///
    /// Returns an error if no file was added, a file cannot be read, the vote columns cannot be identified, the
    /// description is invalid, or no edition of the law is known for the date.
    pub fn read(&self) -> Result<Count, Error> {
        if self.files.is_empty() {
            return Err(Error::new(ErrorKind::Setting, "", say!("no file was given")));
        }
        let runoff = self.runoff.iter().flat_map(|(_, files)| files);
        let files = file::assign_names(self.files.iter().chain(runoff));
        let mut tables =
            files.iter().map(|(path, name)| Table::open(self, path, name)).collect::<Result<Vec<_>, _>>()?;
        table::validate_named_columns(self, &tables)?;
        let digests = if self.compute_digests { Digests::Wanted } else { Digests::Unseen };
        let grouped = table::scan(self, &mut tables, digests)?;
        let toml = definition::generate(self, tables.split_at(self.files.len()))?;
        let hints = DraftHints::new(grouped.as_ref(), &[], digests);
        let loaded = hints.load(&toml, &files, &Options::default()).map_err(definition::strip_location)?;
        let no_law = || {
            Error::new(ErrorKind::Setting, "", say!("no edition of the law is known for {}; specify one", self.date))
        };
        let edition = loaded.edition().ok_or_else(no_law)?;
        let (decided, law_error) =
            Decided::new(loaded, edition, None).map_err(|error| Error::internal(error.to_string()))?;
        Ok(Count::new(decided, law_error, toml, files))
    }
}
