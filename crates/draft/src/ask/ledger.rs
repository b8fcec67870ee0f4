//! Collects *loose ends*: input that the election does not use. None is dropped silently.
//!
//! There are three severities. A *question* stops the command, because there is evidence that the input matters. A
//! *warning* is shown with the outcome, which depends on it. Anything else is a *note*, a line in the description of
//! the reading. Under `--strict` all three stop the command, and so does a role that was only guessed.

use std::collections::{BTreeMap, BTreeSet};

use saylau_statement::compile::{Caveats, visible};
use saylau_statement::{Role, documented};
use saylau_tally::message::{Message, say};

use super::doubt::{self, Doubt, Evidence};
use super::error::DraftError;
use super::{Answer, Argument, Check, Question, Remark, common};
use crate::words::range;

/// The most questions asked at once.
const MAX_QUESTIONS: usize = 3;

/// The questions, warnings, notes and guesses collected from all files and options.
#[derive(Clone, Default)]
pub struct Ledger {
    questions: Vec<Question>,
    /// The questions about names that are not on the ballot paper, by name. All are asked at once.
    unlisted: Vec<(String, Question)>,
    /// For each of these names, the only one on the ballot paper that it is short for.
    full_names: BTreeMap<String, Option<String>>,
    /// The columns that got one role by a guess, with the header of the first.
    guessed_roles: Vec<(Vec<usize>, String)>,
    warnings: Vec<(Check, Remark)>,
    lines: Vec<Remark>,
    /// The headers of the unused columns that have a line of their own.
    pub noted_columns: Vec<String>,
    /// The guesses, warnings and notes, which only `--strict` rejects, each with the option that settles it.
    guesses: Vec<Answer>,
    /// The same as a set, for a wide table has a guess for each column.
    guessed: BTreeSet<(Vec<Argument>, String)>,
}

impl Ledger {
    /// Records a question about `file`, with the possible answers.
    pub fn ask(&mut self, check: Check, file: &str, question: Message, ways: impl IntoIterator<Item = Answer>) {
        let question = Question::new(check, file.to_owned(), question, ways);
        if !self.questions.contains(&question) {
            self.questions.push(question);
        }
    }

    /// Records a question about a name that is not on the ballot paper. One answer holds wherever it stands.
    pub fn ask_about_name(
        &mut self,
        check: Check,
        name: &str,
        file: String,
        question: Message,
        ways: impl IntoIterator<Item = Answer>,
    ) {
        if self.unlisted.iter().all(|(known, _)| known != name) {
            self.unlisted.push((name.to_owned(), Question::new(check, file, question, ways)));
        }
    }

    /// Records the `full` name that one is short for. It has to be the same in every constituency.
    pub fn propose_full_name(&mut self, name: &str, full: Option<&str>) {
        let known = self.full_names.entry(name.to_owned()).or_insert_with(|| full.map(str::to_owned));
        known.take_if(|known| Some(known.as_str()) != full);
    }

    /// The questions about unknown names. The first about a short one also has an answer for all of those.
    fn about_names(&self) -> impl Iterator<Item = Question> {
        let same = |name: &String| Some(Argument::same(name, self.full_names.get(name)?.as_ref()?));
        let all: Vec<Argument> = self.unlisted.iter().filter_map(|(name, _)| same(name)).collect();
        let mut whole = (all.len() > 1).then(|| Answer::new(all, say!("all of these are names on the ballot paper")));
        self.unlisted
            .iter()
            .map(move |(name, question)| question.clone().led_by(whole.take_if(|_| same(name).is_some())))
    }

    pub fn has_unknown_names(&self) -> bool {
        !self.unlisted.is_empty()
    }

    /// Fails if a name is not on the ballot paper.
    pub fn ensure_all_listed(&self) -> Result<(), DraftError> {
        all_at_once(self.about_names())
    }

    /// Records a warning. It appears in the result, so it must not name a voter or a local folder.
    pub fn warn(&mut self, check: Check, warning: impl Into<Remark>) {
        let warning = warning.into();
        self.guess(Answer::advice(warning.text.clone()));
        self.remark(check, warning);
    }

    /// Records a warning about a coincidence in what is stated. It is no loose end, so `--strict` lets it pass.
    pub fn remark(&mut self, check: Check, remark: impl Into<Remark>) {
        let remark = remark.into();
        // Two warnings that the same options settle are about one problem.
        let is_complete = !remark.options.is_empty() && remark.options.iter().all(|option| !option.has_placeholder);
        if !self.warnings.iter().any(|(_, known)| *known == remark || (is_complete && known.options == remark.options))
        {
            self.warnings.push((check, remark));
        }
    }

    /// Records such a warning, with the option that its text names.
    pub fn suggest(&mut self, check: Check, text: &Message, option: Argument) {
        self.remark(check, Remark::new(text, [option]));
    }

    /// Records a doubt as a question or a warning, by its evidence. Returns whether it is a question.
    pub fn report(&mut self, file: &str, doubt: Doubt) -> bool {
        let is_question = doubt.is_question();
        if is_question {
            self.ask(doubt.check, file, doubt.question, doubt.answers);
        } else if doubt.evidence != Evidence::Coincidence {
            self.remark(doubt.check, doubt.warning);
        }
        is_question
    }

    /// Records a doubt about the number of ballots. It is a question if it `decides` an outcome, and else a warning.
    pub fn doubt(
        &mut self,
        check: Check,
        file: &str,
        text: Message,
        decides: bool,
        ways: impl IntoIterator<Item = Answer>,
    ) {
        let question = say!("{doubt}. The outcome depends on it. Which is right?", doubt = text);
        let ways = ways.into_iter().chain([common::as_counted()]);
        self.report(file, Doubt { decides, ..Doubt::new(check, Evidence::Strong, text, question, ways) });
    }

    /// Warns that the parts with these `names` are added up. The `options` keep them apart.
    pub fn added_up(&mut self, names: &Message, options: &[Argument]) {
        self.remark(Check::VotesAddedUp, doubt::added_up(names, options));
    }

    /// Warns that the parts with these `names` each get a result. The `options` add them up.
    pub fn kept_apart(&mut self, names: &Message, options: &[Argument]) {
        self.remark(Check::VoteSplit, doubt::kept_apart(names, options));
    }

    /// Records a note, which is shown with the reading.
    pub fn note(&mut self, line: Message) {
        self.guess(Answer::advice(line.clone()));
        self.tell(line);
    }

    /// Records that a column is not used, with its `values` if they are few. `option` says that it does not matter.
    pub fn unused(&mut self, header: &str, option: Argument, values: Option<&Message>) {
        if let Some(values) = values {
            let text = say!("“{header}” is not used ({}); it has {values}.", option);
            self.tell(Remark::new(&text, [option.clone()]));
            self.noted_columns.push(header.to_owned());
        }
        self.guess(Answer::new([option], say!("“{header}” is not used")));
    }

    /// Records a line of the reading that is no loose end.
    pub fn tell(&mut self, line: impl Into<Remark>) {
        self.lines.extend(Some(line.into()).filter(|line| !self.lines.contains(line)));
    }

    /// Records a guess, with the option that would confirm it.
    pub fn guess(&mut self, guess: Answer) {
        if self.guessed.insert((guess.arguments.clone(), guess.meaning.sealed())) {
            self.guesses.push(guess);
        }
    }

    /// Records as a guess the role that the zero-based `columns` got without `--column`, unless their `header` is
    /// documented for that role.
    pub fn role(&mut self, columns: &[usize], header: &str, role: Role) {
        if documented(header) != Some(role) {
            self.guessed_roles.push((columns.to_vec(), header.to_owned()));
            let (position, role) = (range(columns), role.option());
            self.guess(Answer::new(
                [Argument::column(role, position)],
                say!("“{}” is no documented header of this role", visible(header)),
            ));
        }
    }

    /// Fails with the first few questions, if any.
    pub fn ensure_settled(&self) -> Result<(), DraftError> {
        all_at_once(self.about_names().chain(self.questions.iter().take(MAX_QUESTIONS).cloned()))
    }

    pub fn has_warning(&self, check: Check) -> bool {
        self.warnings.iter().any(|(own, _)| *own == check)
    }

    /// Whether it has no question and no warning.
    pub fn is_silent(&self) -> bool {
        self.ensure_settled().is_ok() && self.warnings.is_empty()
    }

    /// All that `--strict` does not allow, each with the options that state it, if there are any.
    pub fn unsettled(&self) -> &[Answer] {
        &self.guesses
    }

    /// Whether the role of the zero-based column `at` with this header was guessed.
    pub(crate) fn has_guessed(&self, at: usize, header: &str) -> bool {
        self.guessed_roles.iter().any(|(columns, first)| columns.contains(&at) && (columns[0] != at || first == header))
    }

    /// What the result says of the reading, with the warnings so far.
    pub fn caveats(&self, is_paper_given: Option<bool>) -> Caveats {
        let warnings = self.warnings.iter().map(|(check, warning)| (check.code(), warning.text.clone())).collect();
        Caveats {
            has_guessed_roles: Some(!self.guessed_roles.is_empty()),
            is_paper_given,
            warnings,
            assumed: Vec::new(),
        }
    }

    /// The notes to show with the reading. Warnings are not included: they appear among the count's findings.
    pub fn lines(&self) -> impl Iterator<Item = Message> {
        self.lines.iter().map(|line| line.text.clone())
    }

    pub fn into_warnings(self) -> Vec<(Check, Remark)> {
        self.warnings
    }

    /// The warnings and notes that name options.
    pub fn offers(&self) -> impl Iterator<Item = Remark> {
        let all = self.warnings.iter().map(|(_, warning)| warning.as_finding()).chain(self.lines.iter().cloned());
        all.filter(|remark| !remark.options.is_empty())
    }
}

/// Fails with these questions, one below the other, if there are any.
fn all_at_once(questions: impl Iterator<Item = Question>) -> Result<(), DraftError> {
    let questions: Vec<Question> = questions.collect();
    if questions.is_empty() { Ok(()) } else { Err(DraftError::Asked(questions)) }
}
