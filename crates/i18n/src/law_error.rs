//! Why the law cannot be applied to an election, in the reader's language.

use saylau_tally::law::{ConstituencyRule, Edition, Error, Known};
use saylau_tally::text::{Id, Language};

use crate::{Values, Words, citation};

/// The error about the file at `place`, on one line without its end.
pub fn render_law_error(error: &Error, place: &str, language: Language) -> String {
    let message = message(error, &Words::of(language));
    // The others are met by people who never wrote that file, and their advice does without it.
    if place.is_empty() || !error.is_in_definition() { message } else { format!("{place}: {message}") }
}

fn message(error: &Error, words: &Words) -> String {
    let of = |contest: &Id| Values::default().text("contest", contest.as_str());
    let at = |contest: &Id, constituency: &Id| of(contest).text("constituency", constituency.as_str());
    // The whole nation has one runoff, which needs no name.
    let runoff = |contest: &Id, constituency: &Id| {
        let place = (*constituency != Id::nation()).then(|| words.say("law-error-place", &at(contest, constituency)));
        Values::default().text("place", place.map_or_default(|place| format!(" ({place})")))
    };
    let list = |ids: &[Id]| match ids {
        [] => words.plain("law-error-nobody"),
        ids => ids.iter().map(|id| format!("`{id}`")).collect::<Vec<_>>().join(", "),
    };
    let (key, values) = match error {
        Error::KindUnknown { kind, edition, at, missing, .. } => (
            "kind-unknown",
            Values::default()
                .text("other", last_with(kind))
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
            let values = runoff(contest, constituency).text("expected", list(expected)).text("found", list(found));
            match &expected.iter().filter(|id| !found.contains(id)).collect::<Vec<_>>()[..] {
                [] => ("pair-differs", values),
                lacking => (
                    "pair-lacks",
                    values.text("option", withdrawn(lacking)).text("line", dropped_out(constituency, lacking)),
                ),
            }
        }
        Error::NoPair { contest, constituency, found } => {
            ("no-pair", runoff(contest, constituency).text("found", list(found)))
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
        Error::AkimNotElected { contest } => ("akim-not-elected", of(contest)),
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

/// The name of the last edition that has a rule for a kind of contest.
fn last_with(kind: &str) -> &'static str {
    let has = |edition: &&Edition| match kind {
        "senate" => edition.has_senate(),
        "referendum" => edition.referendum_rule().value != Known::No,
        _ => edition.constituency_rule().value != ConstituencyRule::None,
    };
    Edition::all().iter().rev().find(has).map_or("", Edition::name)
}

/// The options of the command line that name those who withdrew, as they are typed into a shell.
fn withdrawn(names: &[&Id]) -> String {
    let option = |name: &&Id| format!("--withdrawn {}", crate::shell::portable_word(name.as_str()));
    names.iter().map(option).collect::<Vec<_>>().join(" ")
}

/// The line of `election.toml` that says the same.
fn dropped_out(constituency: &Id, names: &[&Id]) -> String {
    let quoted = |id: &Id| format!("\"{}\"", id.as_str().replace('\\', r"\\").replace('"', "\\\""));
    let table = |name: &&Id| format!("{{ constituency = {}, option = {} }}", quoted(constituency), quoted(name));
    format!("dropped_out = [{}]", names.iter().map(table).collect::<Vec<_>>().join(", "))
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

    #[test]
    fn whoever_is_lacking_in_a_runoff_is_named_in_the_advice() {
        let id = |text: &str| Id::new(text).unwrap();
        let said = |found: &[&str], language| {
            let (expected, found) = (vec![id("Kim"), id("A. Bekova")], found.iter().map(|name| id(name)).collect());
            render_law_error(
                &Error::PairDiffers { contest: id("c"), constituency: id("7"), expected, found },
                "e/f",
                language,
            )
        };
        for language in Language::ALL {
            let lacking = said(&["Kim", "Li"], language);
            assert!(lacking.contains(r#"--withdrawn "A. Bekova""#) && !lacking.contains("e/f"), "{lacking}");
            assert!(lacking.contains(r#"dropped_out = [{ constituency = "7", option = "A. Bekova" }]"#), "{lacking}");
            assert!(!said(&["Kim", "A. Bekova", "Li"], language).contains("--withdrawn"));
        }
    }

    #[test]
    fn a_kind_without_law_is_sent_to_the_last_edition_that_has_it() {
        // The Constitution of 1995 ended with June 2026, and with it the Senate and the constituencies.
        let last = Edition::on("2026-06-30".parse().unwrap()).unwrap();
        for kind in ["senate", "referendum", "majilis-constituency"] {
            let (contest, at) = (Id::nation(), last.referendum_rule().at.clone());
            let error = Error::KindUnknown { contest, kind, edition: "2026".to_owned(), at, missing: String::new() };
            for said in Language::ALL.map(|language| render_law_error(&error, "election.toml", language)) {
                assert!(said.contains(&format!("--law {}", last.name())) && !said.contains("toml"), "{said}");
            }
        }
    }
}
