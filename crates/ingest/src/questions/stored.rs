//! Asks the questions about a stored election, before a new result is made from it.

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, msg};
use saylau_manifest::ElectionFile;
use saylau_manifest::manifest::{Columns, ElectionFormat, day};
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_sources::input::InputPath;
use saylau_tally::election::{ContestKind, Election};
use toml::Spanned;

use super::asker::{Asker, with_option};
use super::joined::SEVERAL_NAMES;
use super::misread::{self, Misreading};
use super::question::{Answer, Argument, ImportError, Question};
use super::{Check, check_count, check_voters, columns, rows};
use crate::count::Input;
use crate::count::files::{Digests, Files};
use crate::count::loaded::Loaded;
use crate::count::options::Options;
use crate::table::Table;

/// The tables of a stored election. Open them before the count, which then reuses their rows.
pub struct StoredTables(Result<Vec<Table>, Error>);

impl StoredTables {
    /// Opens the files that an election folder counts. [`ask`](Self::ask) returns any error, since the count reports it
    /// better.
    pub fn open(dir: &InputPath, files: &Files, options: &Options) -> Self {
        let open = || {
            let folder = Folder::at(dir)?;
            open_tables(&folder.read(saylau_manifest::FILE)?.content, Input { folder: &folder, files, options })
        };
        Self(open())
    }

    /// Like [`open`](Self::open), for the election `toml` and its files, each with its name there.
    pub fn of_files(toml: &str, inputs: &[(InputPath, String)], files: &Files, options: &Options) -> Self {
        Self(open_tables(toml.as_bytes(), Input { folder: &Folder::from_inputs(inputs), files, options }))
    }

    /// Checks the tables that `loaded` counts, and the count itself. `toml` is the text that it was counted by. A
    /// strict check also needs a ballot paper for every contest, and no column whose role was inferred.
    ///
    /// # Errors
    ///
    /// Returns an error if a file could not be read, or if there are questions.
    pub fn ask(self, toml: &str, loaded: &Loaded, is_strict: bool) -> Result<(), ImportError> {
        let format = ElectionFormat::parse(toml)?;
        let questions = self.questions(&format, loaded, true, Asker::new(loaded.confirmed.clone()))?;
        let for_folder =
            |question| with_stored_answers(question, msg!("hint-change-files"), msg!("choice-follow-manifest"));
        let mut questions: Vec<Question> = questions.into_iter().filter_map(for_folder).collect();
        if is_strict {
            questions.extend(strict_questions(&format));
        }
        if questions.is_empty() { check_voters(loaded, &format) } else { Err(ImportError::Questions(questions)) }
    }

    /// Like [`ask`](Self::ask), for the election that a profile has drafted.
    pub(crate) fn ask_about_profile(
        self,
        format: &ElectionFormat,
        loaded: &Loaded,
        has_date: bool,
        mut asker: Asker,
    ) -> Result<(), ImportError> {
        format.confirmed.iter().for_each(|entry| asker.confirm(entry.clone()));
        let for_profile = |question: Question| match question.check {
            Check::VotesEach => Some(question),
            _ => with_stored_answers(question, msg!("hint-change-profile"), msg!("choice-follow-profile")),
        };
        let questions: Vec<Question> =
            self.questions(format, loaded, has_date, asker)?.into_iter().filter_map(for_profile).collect();
        if questions.is_empty() { Ok(()) } else { Err(ImportError::Questions(questions)) }
    }

    /// Returns what the release that drafted the election `toml` misread in the files, if they prove it.
    pub fn misreading(self, toml: &str, loaded: &Loaded) -> Option<Misreading> {
        misread::find(loaded, &ElectionFormat::parse(toml).ok()?, &self.counted(loaded).ok()?)
    }

    /// Returns the tables that `loaded` counts.
    fn counted(self, loaded: &Loaded) -> Result<Vec<Table>, Error> {
        let counted: BTreeSet<&String> = loaded.sources.iter().map(|source| &source.path).collect();
        Ok(self.0?.into_iter().filter(|table| counted.contains(&table.stored_name)).collect())
    }

    /// Runs all checks. Unless the election `has_date`, its date is a placeholder.
    fn questions(
        self,
        format: &ElectionFormat,
        loaded: &Loaded,
        has_date: bool,
        mut asker: Asker,
    ) -> Result<Vec<Question>, Error> {
        let tables = self.counted(loaded)?;
        let later = format.contest.iter().filter_map(|contest| day(contest.get_ref().date.as_ref()?));
        let repeated = format.annulment.iter().filter_map(|annulment| day(annulment.get_ref().repeat_date.as_ref()?));
        let Election { date, contests, .. } = &loaded.election;
        let context = rows::Context {
            days: has_date.then(|| (*date, later.chain(repeated).max().unwrap_or(*date))),
            is_one_day: contests.iter().all(|contest| !matches!(contest.kind, ContestKind::Custom(_))),
            ..rows::Context::default()
        };
        for table in &tables {
            // The count has its own finding for figures that a source does not use.
            columns::check_unused(table, false, &mut asker);
            rows::check(table, &context, &mut asker);
        }
        check_count(loaded, format, &tables, &mut asker);
        misread::check(loaded, format, &tables, &mut asker);
        Ok(asker.into_questions())
    }
}

fn open_tables(toml: &[u8], input: Input) -> Result<Vec<Table>, Error> {
    let file = ElectionFile::new(toml)?;
    crate::table::stored::open(&file, &file.settings()?, &file.format()?.reading, input)
}

/// Counts an election whose questions have been answered, for its groups by the column that `options` name.
///
/// # Errors
///
/// Returns an error if a file cannot be read, or the votes may not be added up by that column.
pub fn load_groups(toml: &str, inputs: &[(InputPath, String)], options: &Options) -> Result<Loaded, Error> {
    let files = Files::new(Digests::Skip);
    open_tables(toml.as_bytes(), Input { folder: &Folder::from_inputs(inputs), files: &files, options })?;
    files.load(toml, inputs, options)
}

/// Leaves a question the answers that do not change how files are read: the `advice`, and to `follow` the description.
/// Returns `None` if `confirmed` cannot dismiss it, because the count then reports it as a finding.
fn with_stored_answers(mut question: Question, advice: Message, follow: Message) -> Option<Question> {
    let confirmation = with_option("confirm", question.confirmation.as_ref()?, follow);
    let only_confirms = |argument: &Argument| argument.name == "confirm" && !argument.value.starts_with(SEVERAL_NAMES);
    question.answers.retain(|answer| answer.arguments.iter().all(only_confirms));
    if question.answers.iter().all(|answer| answer.arguments.is_empty()) {
        question.answers.push(confirmation);
    }
    question.answers.insert(0, Answer::advice(advice));
    Some(question)
}

/// Asks for the ballot papers that were taken from the files, and about inferred roles.
fn strict_questions(format: &ElectionFormat) -> impl Iterator<Item = Question> {
    let contests = format.contest.iter().map(Spanned::get_ref);
    let open = contests.filter(|contest| contest.has_open_paper());
    let papers =
        open.map(|contest| (Check::ChoiceUnknown, msg!("strict-folder-paper", contest = contest.id.get_ref())));
    let is_inferred = format.reading.iter().any(|reading| reading.columns == Columns::Guessed);
    let roles = is_inferred.then(|| (Check::ColumnUnexplained, msg!("strict-folder-roles")));
    papers.chain(roles).map(|(check, text)| Question::new(check, saylau_manifest::FILE, text, []))
}
