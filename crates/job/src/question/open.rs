//! Builds the questions that must be answered before a count can be certified: accepting a finding, drawing a lot or
//! supplying a missing figure.

use std::collections::BTreeSet;

use saylau_i18n::Words;
use saylau_i18n::message::{Message, msg};
use saylau_i18n::wording::{self, Names};
use saylau_ingest::import::joined;
use saylau_record::certification::Certification;
use saylau_tally::election::Election;
use saylau_tally::finding::Code;
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{self, Determination, Outcome, QuestionKind};
use saylau_tally::text::{Id, Language, visible};

use crate::{Answer, Finding, Question};

fn new_answer(options: &[(&str, &str)], meaning: Message) -> Answer {
    Answer {
        options: options.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect(),
        meaning,
        placeholder: None,
    }
}

/// Creates an answer whose last value is a placeholder for the user to fill in.
fn placeholder_answer(options: &[(&str, &str)], meaning: Message) -> Answer {
    Answer { placeholder: options.len().checked_sub(1), ..new_answer(options, meaning) }
}

/// Returns the description of an answer that accepts the open findings, including which votes would be left out.
fn describe_acceptance(certification: &Certification) -> Message {
    let open: Vec<_> = certification.open_findings().collect();
    let missing = open.iter().filter(|finding| finding.code == Code::PartMissing);
    let parts: BTreeSet<&str> = missing.filter_map(|finding| finding.text("part")).collect();
    let parts = parts.into_iter().map(visible).collect::<Vec<_>>().join(", ");
    let lines: BTreeSet<_> =
        open.iter().filter_map(|finding| finding.place.as_ref()).map(|place| (&place.file, place.line)).collect();
    let rows = certification.set_aside.iter().filter(|row| lines.contains(&(&row.place.file, row.place.line))).count();
    match (parts.is_empty(), rows) {
        (true, 0) => msg!("if-accepted"),
        (true, rows) => msg!("if-accepted-without-rows", rows),
        (false, 0) => msg!("if-accepted-without-parts", parts),
        (false, rows) => msg!("if-accepted-without-both", parts, rows),
    }
}

impl Question {
    /// Creates a question that is answered by setting a single option.
    pub(crate) fn for_option(text: Message, option: &str, placeholder: &str) -> Self {
        Self {
            check: None,
            answers: vec![placeholder_answer(&[(option, placeholder)], text.clone())],
            advice: Some((text.clone(), format!("--{option} {placeholder}"))),
            choose: 1,
            place: None,
            columns: Vec::new(),
            text,
        }
    }
}

struct Unresolved<'a> {
    election: &'a Election,
    contest: &'a Id,
    determination: &'a Determination,
    question: &'a outcome::Question,
}

impl Unresolved<'_> {
    fn to_question(&self) -> Option<Question> {
        let Self { election, contest, determination, question } = *self;
        let words = Words::new(Language::English);
        let paper_names = Names::new(election, contest, &determination.constituency, &words);
        let lacks_order =
            determination.steps.last().is_some_and(|step| !wording::unregistered(step, &paper_names).is_empty());
        let among: Vec<&str> = question.among.iter().map(Id::as_str).collect();
        let is_single_sitting = election.contest(contest).is_some_and(|contest| contest.constituencies.len() == 1);
        // The names are spelt as `--lot` accepts them.
        let names = question.among.iter().map(|id| self.name(id, Language::English)).collect::<Vec<_>>().join("; ");
        let for_option = Question::for_option;
        Some(match (question.kind, &among[..]) {
            (QuestionKind::MissingFigure, ["on_list"]) => for_option(msg!("need-eligible-voters"), "voters", "N"),
            (QuestionKind::MissingFigure, ["present"]) if is_single_sitting => {
                for_option(msg!("need-electors-present"), "present", "N")
            }
            (QuestionKind::MissingFigure, ["present"]) => for_option(msg!("need-electors-present"), "voters", "FILE"),
            (QuestionKind::MissingFigure, _) => return None,
            (QuestionKind::Reading, ["constitutional-amendment", _]) => {
                let to_answer = |(value, meaning)| new_answer(&[("amends-constitution", value)], meaning);
                let text = msg!("need-amends-constitution");
                let answers = [("yes", msg!("choice-does")), ("no", msg!("choice-does-not"))].map(to_answer).into();
                Question { answers, ..for_option(text, "amends-constitution", "ANSWER") }
            }
            (QuestionKind::Seat, _) if lacks_order => for_option(msg!("need-registration-order"), "candidates", "FILE"),
            _ if !wording::allows_lot(question, &determination.steps) => {
                self.choice_question(msg!("need-ruling", names), msg!("then-enter-ruling"), "ruling")
            }
            (kind, _) => {
                let text = match kind {
                    QuestionKind::Elimination => msg!("draw-lot-elimination", names),
                    QuestionKind::Surplus => msg!("draw-lot-surplus", names),
                    QuestionKind::RunoffPair => msg!("draw-lot-runoff", names),
                    _ => msg!("draw-lot-winner", names),
                };
                self.choice_question(text, msg!("then-enter-lot"), "lot")
            }
        })
    }

    /// Creates a question that is answered by choosing among the tied options.
    fn choice_question(&self, text: Message, instruction: Message, option: &str) -> Question {
        let choose = usize::try_from(self.question.choose).unwrap_or(1);
        let to_answer = |id: &Id| {
            new_answer(&[(option, id.as_str())], Message::in_each_language(|language| self.name(id, language)))
        };
        let advice = joined([text.clone(), instruction], " ");
        let options = vec![format!("--{option} NAME"); choose].join(" ");
        Question {
            check: None,
            text,
            answers: self.question.among.iter().map(to_answer).collect(),
            choose,
            place: None,
            columns: Vec::new(),
            advice: Some((advice, options)),
        }
    }

    /// Returns the display name for `id`. Searches all contests, because a candidate in a runoff question may appear
    /// only on the first-round ballot paper.
    fn name(&self, id: &Id, language: Language) -> String {
        let mut papers =
            self.election.contests.iter().filter_map(|contest| contest.constituency(&self.determination.constituency));
        let option = papers.find_map(|paper| paper.option(id));
        visible(option.map_or(id.as_str(), |option| option.name.get(language))).into_owned()
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Question {
    /// Returns the questions that block `certification`. Findings come first, because correcting the figures may also
    /// resolve a legal question.
    pub fn from_certification(certification: &Certification) -> Vec<Self> {
        let mut codes = BTreeSet::new();
        let distinct: Vec<_> =
            certification.open_causes().filter(|finding| codes.insert(&finding.code)).cloned().collect();
        if distinct.is_empty() {
            return Self::from_results(certification.election, certification.results);
        }
        // The command accepts only one `--reason`, so suggest accepting all findings at once.
        let acceptable = distinct.iter().filter(|finding| !finding.lacks_figures());
        let accept_options: Vec<String> = acceptable.map(|finding| format!("--accept {}", finding.code)).collect();
        let meaning = describe_acceptance(certification);
        let to_question = |(finding, localised): (&saylau_tally::finding::Finding, Finding)| {
            let is_acceptable = !finding.lacks_figures();
            let accept_answer = placeholder_answer(&[("accept", &finding.code), ("reason", "TEXT")], meaning.clone());
            Self {
                check: None,
                text: Message::in_each_language(|language| localised.text(language)),
                answers: is_acceptable.then_some(accept_answer).into_iter().collect(),
                choose: 1,
                place: None,
                columns: Vec::new(),
                advice: is_acceptable.then(|| (meaning.clone(), format!("{} --reason TEXT", accept_options.join(" ")))),
            }
        };
        distinct.iter().zip(Finding::collect_sorted(&distinct, &[], certification.election)).map(to_question).collect()
    }

    /// Returns the first unresolved legal question that an option can answer, if any. Lots are applied to ties in
    /// order, so only one is asked at a time.
    pub fn from_results(election: &Election, results: &[ContestResult]) -> Vec<Self> {
        let mut determinations =
            results.iter().flat_map(|result| result.determinations.iter().map(move |item| (&result.contest, item)));
        let first = determinations.find_map(|(contest, determination)| match &determination.outcome {
            Outcome::Unresolved { question } => Unresolved { election, contest, determination, question }.to_question(),
            _ => None,
        });
        first.into_iter().collect()
    }
}
