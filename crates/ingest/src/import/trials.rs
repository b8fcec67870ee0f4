//! Tries the readings that a question offers, so that each says what it would count.

use saylau_i18n::message::{Message, msg};
use saylau_tally::finding::{Code, Severity};

use super::{Answer, ImportError, Imported, Question, Request, import_once, tables};
use crate::count::loaded::Loaded;
use crate::questions::{Check, listed};

/// Larger files are not read again for each answer.
const MAX_BYTES: u64 = 256 << 10;

/// What an answer leads to.
enum Trial {
    /// A count, as the user is told of it.
    Counts(Message),
    /// An error, or figures that contradict a sum in the file.
    Fails,
    /// Another question, or no reading option.
    Unknown,
}

/// Removes the answers to the first question about columns that do not work, and says what the others count.
pub(super) fn try_answers(questions: &mut [Question], request: &Request) {
    let Some(question) = questions.iter_mut().find(|question| question.check == Check::Reading) else { return };
    let lengths = tables::paths(request).into_iter().flatten().map(|(path, _)| path.length());
    if lengths.sum::<Option<u64>>().is_none_or(|bytes| bytes > MAX_BYTES) {
        return;
    }
    let trials: Vec<Trial> = question.answers.iter().map(|answer| try_answer(answer, request)).collect();
    // If no reading works, the file is at fault, and the error after an answer says where.
    let has_reading = trials.iter().any(|trial| matches!(trial, Trial::Counts(_)));
    let tried = |(mut answer, trial): (Answer, Trial)| {
        match trial {
            Trial::Counts(detail) => answer.meaning = msg!("answer-with-effect", meaning = answer.meaning, detail),
            Trial::Fails if has_reading => return None,
            Trial::Fails | Trial::Unknown => {}
        }
        Some(answer)
    };
    question.answers = std::mem::take(&mut question.answers).into_iter().zip(trials).filter_map(tried).collect();
}

fn try_answer(answer: &Answer, request: &Request) -> Trial {
    let mut reading = request.reading.clone();
    if !answer.is_complete() || answer.arguments.iter().any(|option| reading.set(option.name, &option.value).is_err()) {
        return Trial::Unknown;
    }
    match import_once(&Request { reading: &reading, ..request.clone() }, &|_| Ok(())) {
        Ok(Imported { count: Ok(loaded), .. }) => {
            let contradicts = |code: &Code| {
                loaded.findings.iter().any(|finding| finding.code == *code && finding.severity == Severity::Blocking)
            };
            if [Code::TotalNotOfRows, Code::ValidNotVotes].iter().any(contradicts) {
                Trial::Fails
            } else {
                Trial::Counts(describe(&loaded))
            }
        }
        Err(ImportError::Questions(_)) => Trial::Unknown,
        Ok(_) | Err(_) => Trial::Fails,
    }
}

fn describe(loaded: &Loaded) -> Message {
    let counted: u64 = loaded.sources.iter().map(|source| source.rows_counted).sum();
    let all: u64 = loaded.sources.iter().map(|source| source.rows_read + source.rows_skipped).sum();
    let papers = loaded.election.contests.iter().flat_map(|contest| &contest.constituencies);
    let names = listed(papers.flat_map(|paper| &paper.options).map(|option| option.id.as_str()));
    msg!("answer-counts", counted, all, names)
}
