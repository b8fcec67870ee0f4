//! What stands between a count and its result, as questions: a finding to accept, a lot to draw, a figure that nobody has stated.

use std::collections::BTreeSet;

use saylau_record::certification::Certification;
use saylau_tally::election::Election;
use saylau_tally::finding::LaterCode;
use saylau_tally::law::ContestResult;
use saylau_tally::message::{Message, say};
use saylau_tally::outcome::{self, Determination, Outcome, QuestionKind};
use saylau_tally::text::{Id, Language, visible};
use saylau_words::Words;
use saylau_words::wording::{self, Names};

use crate::{Answer, Finding, Question};

fn answer(options: &[(&str, &str)], meaning: Message) -> Answer {
    Answer {
        options: options.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect(),
        meaning,
        placeholder: None,
    }
}

/// An answer whose last value a person has to fill in.
fn with_placeholder(options: &[(&str, &str)], meaning: Message) -> Answer {
    Answer { placeholder: options.len().checked_sub(1), ..answer(options, meaning) }
}

/// Returns the words that introduce an acceptance, with the votes that the result would leave out.
fn effect_of_accepting(certification: &Certification) -> Message {
    let open: Vec<_> = certification.open_findings().collect();
    let missing = open.iter().filter(|finding| finding.code == LaterCode::PartMissing.name());
    let parts: BTreeSet<&str> = missing.filter_map(|finding| finding.text("part")).collect();
    let parts = parts.into_iter().map(visible).collect::<Vec<_>>().join(", ");
    let lines: BTreeSet<_> =
        open.iter().filter_map(|finding| finding.place.as_ref()).map(|at| (&at.file, at.line)).collect();
    let rows = certification.set_aside.iter().filter(|row| lines.contains(&(&row.place.file, row.place.line))).count();
    match (parts.is_empty(), rows) {
        (true, 0) => say!("If the commission accepts it"),
        (true, rows) => say!("If the commission accepts it, with {} {0|row|rows} not counted", rows),
        (false, 0) => say!("If the commission accepts a result without the votes of {parts}"),
        (false, rows) => say!(
            "If the commission accepts a result without the votes of {parts}, and with {} {0|row|rows} not counted",
            rows
        ),
    }
}

impl Question {
    /// A question that is answered by the value of one option.
    pub(crate) fn stated(text: Message, option: &str, placeholder: &str) -> Self {
        Self {
            check: None,
            answers: vec![with_placeholder(&[(option, placeholder)], text.clone())],
            advice: Some((text.clone(), format!("--{option} {placeholder}"))),
            choose: 1,
            text,
        }
    }

    /// What stands against a certification. Findings come first, for with other figures a question of the law may go away.
    #[doc(hidden)]
    pub fn of_refusal(certification: &Certification) -> Vec<Self> {
        let mut codes = BTreeSet::new();
        let firsts: Vec<_> =
            certification.open_causes().filter(|finding| codes.insert(&finding.code)).cloned().collect();
        if firsts.is_empty() {
            return Self::of_results(certification.election, certification.results);
        }
        // The command takes one reason, so its advice accepts all findings at once.
        let acceptable = firsts.iter().filter(|finding| !finding.lacks_figures());
        let all: Vec<String> = acceptable.map(|finding| format!("--accept {}", finding.code)).collect();
        let accepts = effect_of_accepting(certification);
        let asked = |(finding, worded): (&saylau_tally::finding::Finding, Finding)| {
            let (accepts, may_be_accepted) = (accepts.clone(), !finding.lacks_figures());
            let accepted = with_placeholder(&[("accept", &finding.code), ("reason", "TEXT")], accepts.clone());
            Self {
                check: None,
                text: Message::in_each_language(|language| worded.text(language)),
                answers: may_be_accepted.then_some(accepted).into_iter().collect(),
                choose: 1,
                advice: may_be_accepted.then(|| (accepts, format!("{} --reason TEXT", all.join(" ")))),
            }
        };
        firsts.iter().zip(Finding::all(&firsts, &[], certification.election)).map(asked).collect()
    }

    /// The first question that the law leaves open and an option can settle. Lots are taken in the order of the ties, so the next is asked after it.
    #[doc(hidden)]
    pub fn of_results(election: &Election, results: &[ContestResult]) -> Vec<Self> {
        let mut all =
            results.iter().flat_map(|result| result.determinations.iter().map(move |one| (&result.contest, one)));
        let first = all.find_map(|(contest, determination)| match &determination.outcome {
            Outcome::Unresolved { question } => Unresolved { election, contest, determination, question }.asked(),
            _ => None,
        });
        first.into_iter().collect()
    }
}

struct Unresolved<'a> {
    election: &'a Election,
    contest: &'a Id,
    determination: &'a Determination,
    question: &'a outcome::Question,
}

impl Unresolved<'_> {
    fn asked(&self) -> Option<Question> {
        let Self { election, contest, determination, question } = *self;
        let words = Words::of(Language::English);
        let names = Names::of(election, contest, &determination.constituency, &words);
        let lacks_order =
            determination.steps.last().is_some_and(|step| !wording::unregistered(step, &names).is_empty());
        let among: Vec<&str> = question.among.iter().map(Id::as_str).collect();
        let is_one_sitting = election.contest(contest).is_some_and(|contest| contest.constituencies.len() == 1);
        let stated = Question::stated;
        Some(match (question.kind, &among[..]) {
            (QuestionKind::MissingFigure, ["on_list"]) => stated(
                say!(
                    "Say how many may vote, as a number or as a table of places with their voters; a table of stations becomes the register"
                ),
                "voters",
                "N",
            ),
            (QuestionKind::MissingFigure, ["present"]) => stated(
                say!(
                    "Say how many electors were present; for several regions, give --voters a table with the columns region, electors and present"
                ),
                if is_one_sitting { "present" } else { "voters" },
                if is_one_sitting { "N" } else { "FILE" },
            ),
            (QuestionKind::MissingFigure, _) => return None,
            (QuestionKind::Reading, ["constitutional-amendment", _]) => {
                let said = |(value, meaning)| answer(&[("amends-constitution", value)], meaning);
                let text = say!("Say whether the question amends the Constitution, yes or no");
                let answers = [("yes", say!("it does")), ("no", say!("it does not"))].map(said).into();
                Question { answers, ..stated(text, "amends-constitution", "ANSWER") }
            }
            (QuestionKind::Seat, _) if lacks_order => stated(
                say!("Give a table of the lists with the columns name and registered, 1 for the earliest"),
                "candidates",
                "FILE",
            ),
            _ if !wording::by_lot(question, &determination.steps) => self.chosen(
                say!("It takes a ruling among these: {}.", self.tied()),
                &say!("Then name what was ruled"),
                "ruling",
            ),
            (kind, _) => {
                let asked = match kind {
                    QuestionKind::Elimination => say!("Draw a lot for who is eliminated: {}.", self.tied()),
                    QuestionKind::Surplus => say!("Draw a lot for whose surplus moves first: {}.", self.tied()),
                    QuestionKind::RunoffPair => say!("Draw a lot for who goes to the runoff: {}.", self.tied()),
                    _ => say!("Draw a lot for who wins: {}.", self.tied()),
                };
                self.chosen(asked, &say!("Then name who was drawn"), "lot")
            }
        })
    }

    /// A question that is settled by naming some of those whom it is about.
    fn chosen(&self, text: Message, then: &Message, option: &str) -> Question {
        let choose = usize::try_from(self.question.choose).unwrap_or(1);
        let named =
            |id: &Id| answer(&[(option, id.as_str())], Message::in_each_language(|language| self.name(id, language)));
        let advice = Message::in_each_language(|language| format!("{} {}", text.get(language), then.get(language)));
        let options = vec![format!("--{option} NAME"); choose].join(" ");
        Question {
            check: None,
            text,
            answers: self.question.among.iter().map(named).collect(),
            choose,
            advice: Some((advice, options)),
        }
    }

    /// In a runoff a candidate may be on the ballot paper of the first round alone.
    fn name(&self, id: &Id, language: Language) -> String {
        let mut papers =
            self.election.contests.iter().filter_map(|contest| contest.constituency(&self.determination.constituency));
        let option = papers.find_map(|paper| paper.option(id));
        visible(option.map_or(id.as_str(), |option| option.name.get(language))).into_owned()
    }

    /// The names as `--lot` takes them.
    fn tied(&self) -> String {
        self.question.among.iter().map(|id| self.name(id, Language::English)).collect::<Vec<_>>().join("; ")
    }
}
