//! [`Import`], a typed builder over the [importer](crate::import).

mod column;
mod count;
mod file;
mod lots;
mod settings;

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::input::InputPath;
use saylau_tally::ListSettings;
use saylau_tally::election::ContestKind;
use saylau_tally::law::Edition;

use crate::count::decided::Decided;
use crate::count::files::{Digests, Files};
use crate::count::loaded::Loaded;
use crate::dictionary::refusals::mark_refusals;
use crate::import::{
    Answer, Argument, DraftChoices, ImportError, Imported, Question, ReadOptions, Request, import_with, invalid_value,
    split_name,
};
use crate::questions::{Check, check_voters};

pub use self::column::Column;
pub use self::count::{Count, Outcome, Undecided};
pub use self::file::CsvFile;

/// A builder that describes an election and its files. No file is read until [`read`](Self::read) is called.
///
/// Files are read as `saylau certify` reads them. A column's role is set with [`column`](Self::column), or follows from
/// a header such as `ballot`, `station`, `choice` or `votes`. Whatever the files leave in doubt is a [`Question`].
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
    edition: Option<&'static Edition>,
    files: Vec<CsvFile>,
    runoff_files: Vec<CsvFile>,
    runoff_date: Option<Date>,
    reading: ReadOptions,
    /// The votes of each voter, and the options that are given for one question.
    choices: DraftChoices,
    /// The ballot paper of each constituency. The key `None` applies to all constituencies.
    papers: BTreeMap<Option<String>, Vec<String>>,
    /// The number of eligible voters in the whole nation.
    voters: Option<u64>,
    /// The number of eligible voters in each constituency.
    local_voters: BTreeMap<String, u64>,
    /// The number of seats in each constituency, if set individually.
    seats: BTreeMap<String, u64>,
    list_settings: ListSettings,
    expected_ballots: Option<u64>,
    /// The names drawn by lot, in the order of the ties.
    lots: Vec<String>,
    digests: Digests,
    /// The first invalid setting, which `read` reports.
    error: Option<Message>,
}

impl Import {
    /// Creates an import for an election of the given `kind`. The election `date` selects the edition of Kazakhstan's
    /// law. To use a custom rule, pass [`ContestKind::Custom`].
    pub fn new(kind: ContestKind, date: Date) -> Self {
        Self {
            kind,
            date,
            title: None,
            edition: None,
            files: Vec::new(),
            runoff_files: Vec::new(),
            runoff_date: None,
            reading: ReadOptions::default(),
            choices: DraftChoices::default(),
            papers: BTreeMap::new(),
            voters: None,
            local_voters: BTreeMap::new(),
            seats: BTreeMap::new(),
            list_settings: ListSettings::new(),
            expected_ballots: None,
            lots: Vec::new(),
            digests: Digests::Compute,
            error: None,
        }
    }

    /// Adds a file of ballots or totals, given as a path or a [`CsvFile`].
    pub fn file(mut self, file: impl Into<CsvFile>) -> Self {
        self.files.push(file.into());
        self
    }

    /// Adds a runoff file and sets the date of the runoff.
    pub fn runoff(mut self, date: Date, file: impl Into<CsvFile>) -> Self {
        self.runoff_files.push(file.into());
        Self { runoff_date: Some(date), ..self }
    }

    /// Sets the role of the column with this `header`, in every file that has it.
    pub fn column(mut self, header: &str, role: Column) -> Self {
        self.reading.columns.push(role.option(header));
        self
    }

    /// Sets the field delimiter: a comma, a semicolon, a tab or `|`. By default, it is detected.
    pub fn delimiter(mut self, delimiter: u8) -> Self {
        self.reading.delimiter = Some(delimiter);
        self
    }

    /// Sets the names on the ballot paper. Any other name in the files then raises the question `choice-unknown`. By
    /// default, the ballot paper consists of the names found in the files, which the result notes.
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
    pub fn voters(self, voters: u64) -> Self {
        Self { voters: Some(voters), ..self }
    }

    /// Sets the number of eligible voters in one constituency or, for the Senate, one region.
    pub fn voters_in(mut self, constituency: &str, voters: u64) -> Self {
        self.local_voters.insert(constituency.to_owned(), voters);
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
        self.reading.invalid.push(choice.to_owned());
        self
    }

    /// Sets the expected number of ballots in the first round. A different count is reported as a blocking finding.
    pub fn expect_ballots(self, ballots: u64) -> Self {
        Self { expected_ballots: Some(ballots), ..self }
    }

    /// Records that a drawn lot fell to `name`, which settles a [tie](saylau_tally::Verdict::Tie). Call this once for each
    /// of its places. A lot that answers no tie is reported by [`read`](Self::read).
    pub fn lot(mut self, name: &str) -> Self {
        self.lots.push(name.to_owned());
        self
    }

    /// Applies this edition of the law, such as `1998`, instead of the one in force on the day of voting.
    pub fn law(self, edition: &str) -> Self {
        match Edition::named(edition) {
            None => self.fail(msg!("edition-not-found", edition)),
            edition => Self { edition, ..self },
        }
    }

    /// Sets the title of the election in its report.
    pub fn title(self, title: &str) -> Self {
        Self { title: Some(title.to_owned()), ..self }
    }

    /// Skips computing the SHA-256 digest when there is a single ballot file. Hashing takes about as long as counting.
    /// Outcomes are still available, but the count cannot be certified.
    pub fn without_digests(self) -> Self {
        Self { digests: Digests::Skip, ..self }
    }

    /// Sets an option of `saylau certify` by its name, without the dashes: `column`, `header`, `encoding`, `member`,
    /// `sheet`, `contest`, `only`, `skip`, `same`, `invalid`, `keep`, `missing`, `confirm`, `strict`, `others`,
    /// `lot`, `votes-each` or `second-date`. `rule`, `seats`, `threshold` and `base` can be set for one question, as in
    /// `option("seats", "Board=2")`. An invalid name or value is reported by [`read`](Self::read).
    pub fn option(mut self, name: &str, value: &str) -> Self {
        let result = match name {
            "others" => return Self { list_settings: self.list_settings.others(value), ..self },
            "lot" => return self.lot(value),
            "votes-each" => self.choices.set(name, value),
            _ if DraftChoices::PER_QUESTION.contains(&name) && split_name(value).0.is_some() => {
                self.choices.set(name, value)
            }
            "second-date" => {
                value.parse().map(|date| self.runoff_date = Some(date)).map_err(|_| invalid_value(name, value))
            }
            _ => self.reading.set(name, value),
        };
        match result {
            Ok(()) => self,
            Err(error) => self.fail(error),
        }
    }

    /// Applies an answer to a [`Question`]. If it is not [complete](Answer::is_complete), set the
    /// [options](Self::option) or correct the file instead.
    pub fn answer(self, answer: &Answer) -> Self {
        answer.arguments.iter().fold(self, |import, argument| match argument {
            Argument { name, value, has_placeholder: true } => import.fail(msg!("answer-has-placeholder", name, value)),
            Argument { name, value, .. } => import.option(name, value),
        })
    }

    fn fail(self, error: Message) -> Self {
        Self { error: self.error.or(Some(error)), ..self }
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
    /// Returns an error if no file was added, a file cannot be read, a setting is invalid, no edition of the law is
    /// known for the date, or the files raise questions. To answer those, use [`read_or_ask`](Self::read_or_ask).
    pub fn read(&self) -> Result<Count, Error> {
        self.read_or_ask().map_err(|error| match error {
            ImportError::File(error) => *error,
            _ => Error::new(ErrorKind::Setting, "", error.to_message()),
        })
    }

    /// Like [`read`](Self::read), but the error holds the [questions](ImportError::questions) as values.
    ///
    /// # Errors
    ///
    /// Returns an error under the same conditions as [`read`](Self::read).
    pub fn read_or_ask(&self) -> Result<Count, ImportError> {
        if let Some(error) = self.error.clone().or_else(|| self.files.is_empty().then(|| msg!("no-file-given"))) {
            return Err(error.into());
        }
        let paths = |files: &[CsvFile]| files.iter().map(|file| file.0.clone()).collect::<Vec<InputPath>>();
        let (files, second_round, paper) = (paths(&self.files), paths(&self.runoff_files), self.paper());
        let others: Vec<String> = self.list_settings.other_names().map(str::to_owned).collect();
        let passes = Files::new(self.digests);
        let request = Request {
            second_round: &second_round,
            second_date: self.runoff_date,
            paper: &paper,
            others: &others,
            edition: self.edition,
            rule: self.rule()?,
            has_local_seats: !self.seats.is_empty(),
            asks_for_rules: true,
            ..Request::new(&files, self.choices()?, &self.reading, &passes)
        };
        let Imported { mut draft, files, count, lacks_second_date, .. } =
            import_with(&request, &|format| self.amend(format))?;
        let loaded = count.map_err(strip_location)?;
        check_voters(&loaded, &draft.format)?;
        if lacks_second_date {
            let answer = Answer::new([Argument::placeholder("second-date", "DAY")], msg!("noun-runoff-date"));
            return Err(Question::new(Check::Rounds, "", msg!("ask-runoff-date"), [answer]).into());
        }
        let edition = loaded.edition().ok_or_else(|| msg!("no-edition-for-date", date = self.date))?;
        let decide = |mut loaded: Loaded| {
            mark_refusals(&mut loaded.election);
            Decided::new(loaded, edition).map_err(|error| Error::internal(error.to_string()))
        };
        let mut decided = decide(loaded)?;
        if !self.lots.is_empty() {
            draft.format.decision = lots::decisions(&decided.0, &self.lots)?.iter().map(Into::into).collect();
            decided = decide(passes.load(&draft.to_toml(), &files, &request.options).map_err(strip_location)?)?;
        }
        let (decided, law_error) = decided;
        Ok(Count { decided: decided.into(), law_error, toml: draft.to_toml(), files })
    }
}

/// Removes the location from an error in the generated `election.toml`, because the caller has never seen that file.
fn strip_location(error: Error) -> Error {
    if error.file() != saylau_manifest::FILE {
        return error;
    }
    Error::new(error.kind(), "", Message::in_each_language(|language| error.message_in(language).to_owned()))
}
