//! The command that takes an election further: after its runoff, or once an open question is answered.

use std::ffi::OsString;
use std::path::Path;

use saylau_record::certification::Certification;
use saylau_record::record::Record;
use saylau_report::shell_word;
use saylau_tally::election::{Contest, Election, Round};
use saylau_tally::law::ContestResult;
use saylau_tally::message::{Message, say};
use saylau_tally::outcome::{Determination, Outcome, Question, QuestionKind};
use saylau_tally::text::{Id, Language, visible};
use saylau_words::Words;
use saylau_words::wording::{self, Names};

/// A command as it was typed.
pub(crate) fn typed(words: &[OsString]) -> String {
    words.iter().map(|word| shell_word(Path::new(word))).collect::<Vec<_>>().join(" ")
}

/// What to add to a `command` once the second round is held, where the result calls one.
pub(crate) fn after_the_runoff(record: &Record, command: &str) -> Option<Message> {
    let contests = &record.election.contests;
    let has_second = |first: &Contest| {
        contests.iter().any(|other| matches!(&other.round, Round::Second { follows, .. } if *follows == first.id))
    };
    let calls =
        |result: &ContestResult| result.determinations.iter().any(|one| matches!(one.outcome, Outcome::Runoff { .. }));
    let command = format!("saylau {command} --second-round FILE --second-date DAY");
    let mut all = contests.iter().zip(&record.results);
    all.any(|(contest, result)| calls(result) && !has_second(contest)).then(|| say!("After the runoff: {command}"))
}

/// How a `command` goes on whose election cannot be certified. Findings come first, for with other figures a question may go away.
pub(crate) fn after_a_refusal(certification: &Certification, command: &str) -> Option<Message> {
    let Some(first) = certification.open_findings().next() else {
        return answer(certification.election, certification.results, command);
    };
    let command = format!("saylau {command} --accept {} --reason TEXT", first.code);
    (!first.lacks_figures()).then(|| say!("If the commission accepts it: {command}"))
}

/// What a `command` lacks for the first question that is open.
pub(crate) fn answer(election: &Election, results: &[ContestResult], command: &str) -> Option<Message> {
    let mut all = results.iter().flat_map(|result| result.determinations.iter().map(move |one| (&result.contest, one)));
    all.find_map(|(contest, determination)| match &determination.outcome {
        Outcome::Unresolved { question } => Asked { election, contest, determination, question }.answer(command),
        _ => None,
    })
}

struct Asked<'a> {
    election: &'a Election,
    contest: &'a Id,
    determination: &'a Determination,
    question: &'a Question,
}

impl Asked<'_> {
    fn answer(&self, command: &str) -> Option<Message> {
        let Self { election, contest, determination, question } = *self;
        let with = |option: &str| format!("saylau {command} {option}");
        let words = Words::of(Language::English);
        let names = Names::of(election, contest, &determination.constituency, &words);
        let lacks_order =
            determination.steps.last().is_some_and(|step| !wording::unregistered(step, &names).is_empty());
        let among: Vec<&str> = question.among.iter().map(Id::as_str).collect();
        let chosen = |option: &str| with(&vec![option; usize::try_from(question.choose).unwrap_or(1)].join(" "));
        Some(match (question.kind, &among[..]) {
            (QuestionKind::MissingFigure, ["on_list"]) => say!(
                "Say how many may vote, as a number or as a table of places with their voters; a table of stations becomes the register: {}",
                with("--voters N")
            ),
            (QuestionKind::MissingFigure, ["present"]) => say!(
                "Say how many electors were present; for several regions, give --voters a table with the columns region, electors and present: {}",
                with("--present N")
            ),
            (QuestionKind::MissingFigure, _) => return None,
            (QuestionKind::Reading, ["constitutional-amendment", _]) => {
                say!(
                    "Say whether the question amends the Constitution, yes or no: {}",
                    with("--amends-constitution ANSWER")
                )
            }
            (QuestionKind::Seat, _) if lacks_order => say!(
                "Give a table of the lists with the columns name and registered, 1 for the earliest: {}",
                with("--candidates FILE")
            ),
            _ if !wording::by_lot(question, &determination.steps) => {
                say!(
                    "It takes a ruling among these: {}. Then name what was ruled: {}",
                    self.tied(),
                    chosen("--ruling NAME")
                )
            }
            (kind, _) => {
                let asked = match kind {
                    QuestionKind::Elimination => say!("Draw a lot for who is eliminated: {}.", self.tied()),
                    QuestionKind::Surplus => say!("Draw a lot for whose surplus moves first: {}.", self.tied()),
                    QuestionKind::RunoffPair => say!("Draw a lot for who goes to the runoff: {}.", self.tied()),
                    _ => say!("Draw a lot for who wins: {}.", self.tied()),
                };
                say!("{asked} Then name who was drawn: {}", chosen("--lot NAME"))
            }
        })
    }

    /// Those whom the question is about. In a runoff they may be on the ballot paper of the first round alone.
    fn tied(&self) -> String {
        let papers = || {
            self.election.contests.iter().filter_map(|contest| contest.constituency(&self.determination.constituency))
        };
        let name = |id: &Id| {
            let option = papers().find_map(|paper| paper.option(id));
            visible(option.map_or(id.as_str(), |option| option.name.get(Language::English))).into_owned()
        };
        self.question.among.iter().map(name).collect::<Vec<_>>().join("; ")
    }
}
