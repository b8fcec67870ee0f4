//! Turns the questions that `saylau certify` asks about files into questions that the chair can answer.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use saylau_i18n::message::msg;
use saylau_ingest::import::name;
use saylau_ingest::{Answer, ImportError, Question};
use saylau_job::{Counted, Election, Error, Input};
use saylau_sources::alike::fold;

use crate::night::{Action, Definition};
use crate::pages::doubt::Doubt;

/// Returns the election that is stored in `folder`.
pub(super) fn election(folder: &Path) -> Election {
    Election::stored(Input::path(folder)).holding_small_stations()
}

/// Counts `folder` provisionally as if all questions were dismissed, and returns them too. A question thus holds up the
/// result, but not the standings.
pub(super) fn count(folder: &Path) -> Result<(Counted, Vec<Doubt>), Error> {
    let mut election = election(folder).option("provisional", true);
    let (mut doubts, mut checks) = (Vec::new(), BTreeSet::new());
    loop {
        let error = match election.count() {
            Ok(counted) => return Ok((counted, doubts)),
            Err(error) => error,
        };
        let before = checks.len();
        for (question, doubt) in dismissible(&error) {
            doubts.push(doubt);
            if checks.insert(question.check) {
                election = election.option("confirm", question.check.code());
            }
        }
        if checks.len() == before {
            return Err(error);
        }
    }
}

/// Returns the questions of `error` that the chair can dismiss.
pub(super) fn dismissible(error: &Error) -> impl Iterator<Item = (&Question, Doubt)> {
    let questions = error.cause().downcast_ref().map_or_default(ImportError::questions);
    questions.iter().filter_map(|question| {
        let is_confirmation = |answer: &&Answer| matches!(&answer.arguments[..], [only] if only.name == "confirm");
        let Answer { arguments, meaning } = question.answers.iter().rfind(is_confirmation)?;
        // The chair never sees `election.toml`.
        let answer =
            if *meaning == msg!("choice-follow-manifest") { msg!("desk-doubt-as-entered") } else { meaning.clone() };
        Some((question, Doubt { entry: arguments.first()?.value.clone(), text: question.text.clone(), answer }))
    })
}

/// Returns the questions about a setup: those of the count, and one for any two look-alike names on a ballot paper.
pub(super) fn about_setup(folder: &Path, definition: &Definition) -> Result<Vec<Doubt>, Error> {
    let (_, mut doubts) = count(folder)?;
    for paper in definition.election.contests.iter().flat_map(|contest| &contest.constituencies) {
        let mut known = BTreeMap::new();
        for other in paper.options.iter().map(|option| option.id.as_str()) {
            if let Some(one) = known.insert(fold(other), other) {
                let (text, answer) = (msg!("desk-setup-alike", one, other), msg!("choice-different"));
                doubts.push(Doubt { entry: format!("name={other}"), text, answer });
            }
        }
    }
    Ok(doubts)
}

/// Returns the action that dismisses a question.
pub(super) fn dismissal(doubt: Doubt) -> Action {
    Action::Dismiss { entry: doubt.entry, question: name(&doubt.text).into_inner().0 }
}
