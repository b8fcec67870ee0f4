//! Asks the questions about a stored election, before a new result is made from it.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_manifest::ElectionFile;
use saylau_manifest::manifest::{Columns, ElectionFormat, day};
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_sources::input::InputPath;
use saylau_tally::election::{ContestKind, Election};
use toml::Spanned;

use super::asker::{Asker, with_option};
use super::figures::check_voters;
use super::question::{Answer, ImportError, Question};
use super::{Check, check_count, columns, rows};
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

    /// Checks the tables that `loaded` counts, and the count itself. `toml` is the text that it was counted by. A
    /// strict check also needs a ballot paper for every contest, and no column whose role was inferred.
    ///
    /// # Errors
    ///
    /// Returns an error if a file could not be read, or if there are questions.
    pub fn ask(self, toml: &str, loaded: &Loaded, is_strict: bool) -> Result<(), ImportError> {
        let (format, mut tables) = (ElectionFormat::parse(toml)?, self.0?);
        let counted: BTreeSet<&String> = loaded.sources.iter().map(|source| &source.path).collect();
        tables.retain(|table| counted.contains(&table.stored_name));
        let later = format.contest.iter().filter_map(|contest| day(contest.get_ref().date.as_ref()?));
        let repeated = format.annulment.iter().filter_map(|annulment| day(annulment.get_ref().repeat_date.as_ref()?));
        let Election { date, contests, .. } = &loaded.election;
        let context = rows::Context {
            days: Some((*date, later.chain(repeated).max().unwrap_or(*date))),
            is_one_day: contests.iter().all(|contest| !matches!(contest.kind, ContestKind::Custom(_))),
            ..rows::Context::default()
        };
        let mut asker = Asker::new(loaded.confirmed.clone());
        for table in &tables {
            // The count has its own finding for figures that a source does not use.
            columns::check_unused(table, false, &mut asker);
            rows::check(table, &context, &mut asker);
        }
        check_count(loaded, &format, &tables, &mut asker);
        let mut questions: Vec<Question> = asker.into_questions().into_iter().filter_map(for_folder).collect();
        if is_strict {
            questions.extend(strict_questions(&format));
        }
        if questions.is_empty() { check_voters(loaded) } else { Err(ImportError::Questions(questions)) }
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

/// Leaves a question the answers that a folder takes. Returns `None` if `confirmed` cannot dismiss it, because the count
/// then reports it as a finding.
fn for_folder(mut question: Question) -> Option<Question> {
    let confirmation = with_option("confirm", question.confirmation.as_ref()?, msg!("choice-follow-manifest"));
    question.answers.retain(|answer| answer.arguments.iter().all(|argument| argument.name == "confirm"));
    if question.answers.iter().all(|answer| answer.arguments.is_empty()) {
        question.answers.push(confirmation);
    }
    question.answers.insert(0, Answer::advice(msg!("hint-change-files")));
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
