//! Why the law cannot be applied to an election, in the reader's language.

use saylau_tally::law::Error;
use saylau_tally::text::{Id, Language};

use crate::{Values, Words, citation};

/// The error about the file at `place`, on one line without its end.
pub fn render_law_error(error: &Error, place: &str, language: Language) -> String {
    format!("{place}: {}", message(error, &Words::of(language)))
}

fn message(error: &Error, words: &Words) -> String {
    let of = |contest: &Id| Values::default().text("contest", contest.as_str());
    let at = |contest: &Id, constituency: &Id| of(contest).text("constituency", constituency.as_str());
    let list = |ids: &[Id]| match ids {
        [] => words.plain("law-error-nobody"),
        ids => ids.iter().map(|id| format!("`{id}`")).collect::<Vec<_>>().join(", "),
    };
    let (key, values) = match error {
        Error::KindUnknown { contest, kind, edition, at, missing } => (
            "kind-unknown",
            of(contest)
                .text("kind", *kind)
                .text("edition", edition.as_str())
                .text("at", citation::say(at, words))
                .text("missing", missing.as_str()),
        ),
        Error::ReadingByLot { contest, constituency } => ("reading-by-lot", at(contest, constituency)),
        Error::RoundUnknown { contest } => ("round-unknown", of(contest)),
        Error::FirstRoundMissing { contest, follows } => {
            ("first-round-missing", of(contest).text("follows", follows.as_str()))
        }
        Error::SecondRoundNotCalled { contest, constituency } => ("second-round-not-called", at(contest, constituency)),
        Error::PairDiffers { contest, constituency, expected, found } => {
            ("pair-differs", at(contest, constituency).text("expected", list(expected)).text("found", list(found)))
        }
        Error::DropOutUnknown { contest, constituency, option } => {
            ("drop-out-unknown", at(contest, constituency).text("option", option.as_str()))
        }
        Error::NotTheNation { contest } => ("not-the-nation", of(contest)),
        Error::Seats { contest, constituency, expected, found } => {
            let values = at(contest, constituency).text("expected", expected.to_string());
            ("seats", values.text("found", found.to_string()))
        }
        Error::Roles { contest, constituency, expected } => {
            ("roles", at(contest, constituency).text("expected", *expected))
        }
        Error::NoLists { contest } => ("no-lists", of(contest)),
        Error::SumsMissing { contest } => ("sums-missing", of(contest)),
        Error::BallotLength { contest, constituency, expected, found } => {
            let values = at(contest, constituency).text("expected", expected.to_string());
            ("ballot-length", values.text("found", found.to_string()))
        }
        Error::Overflow { contest, constituency } => ("overflow", at(contest, constituency)),
        Error::Paths { contest, constituency } => ("paths", at(contest, constituency)),
        Error::DecisionNotAsked { contest, constituency, question } => {
            ("decision-not-asked", at(contest, constituency).text("question", question.name()))
        }
        Error::DecisionAmong { contest, constituency, expected, found } => {
            ("decision-among", at(contest, constituency).text("expected", list(expected)).text("found", list(found)))
        }
        Error::DecisionChoice { contest, constituency, choose, among, found } => {
            let values = at(contest, constituency).text("choose", choose.to_string());
            ("decision-choice", values.text("among", list(among)).text("found", list(found)))
        }
        // An error that this page does not know yet speaks for itself.
        other => return other.to_string(),
    };
    words.say(&format!("law-error-{key}"), &values)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_of_the_law_is_said_in_the_readers_language() {
        let id = |text| Id::new(text).unwrap();
        let error = Error::ReadingByLot { contest: id("c"), constituency: id("nation") };
        let said = |language| render_law_error(&error, "e/election.toml", language);
        assert_eq!(said(Language::English), format!("e/election.toml: {error}"));
        assert!(said(Language::Russian).starts_with("e/election.toml: голосование `c`"), "{}", said(Language::Russian));
        assert!(said(Language::Kazakh).starts_with("e/election.toml: сайлау `c`"), "{}", said(Language::Kazakh));
        let error = Error::DecisionChoice {
            contest: id("c"),
            constituency: id("1"),
            choose: 1,
            among: vec![id("a"), id("b")],
            found: vec![],
        };
        assert_eq!(render_law_error(&error, "f", Language::English), format!("f: {error}"));
    }
}
