//! Translates the errors that occur in applying the law to an election.

use saylau_tally::law::{ConstituencyRule, Edition, Error};
use saylau_tally::text::{Id, Language};

use crate::{Values, Words, citation, key, tr};

/// Formats an error as one line, without a newline. An error in the definition is prefixed with its path, `place`.
pub fn render_law_error(error: &Error, place: &str, language: Language) -> String {
    let message = message(error, &Words::new(language));
    // Other errors also reach users who never wrote an `election.toml`, so they do not mention it.
    if place.is_empty() || !error.is_in_definition() { message } else { format!("{place}: {message}") }
}

fn message(error: &Error, words: &Words) -> String {
    let contest_values = |contest: &Id| Values::default().text("contest", contest.as_str());
    let place_values =
        |contest: &Id, constituency: &Id| contest_values(contest).text("constituency", constituency.as_str());
    // A nationwide runoff needs no place name.
    let runoff = |contest: &Id, constituency: &Id| {
        let place = (*constituency != Id::nation())
            .then(|| words.say(key!("law-error-place"), &place_values(contest, constituency)));
        Values::default().text("place", place.map_or_default(|place| format!(" ({place})")))
    };
    let list = |ids: &[Id]| match ids {
        [] => tr!(words, "law-error-nobody"),
        ids => ids.iter().map(|id| format!("`{id}`")).collect::<Vec<_>>().join(", "),
    };
    let (key, values) = match error {
        Error::KindUnknown { kind, edition, at, missing, .. } => (
            "kind-unknown",
            Values::default()
                .text("other", latest_edition_with(kind))
                .text("kind", *kind)
                .text("edition", edition.as_str())
                .text("at", citation::format(at, words))
                .text("missing", missing.as_str()),
        ),
        Error::ReadingByLot { contest, constituency } => ("reading-by-lot", place_values(contest, constituency)),
        Error::NoRecall { contest } => ("no-recall", contest_values(contest)),
        Error::RoundUnknown { contest } => ("round-unknown", contest_values(contest)),
        Error::FirstRoundMissing { contest, follows } => {
            ("first-round-missing", contest_values(contest).text("follows", follows.as_str()))
        }
        Error::SecondRoundNotCalled { contest, constituency } => {
            ("second-round-not-called", place_values(contest, constituency))
        }
        Error::PairDiffers { contest, constituency, expected, found } => {
            let values = runoff(contest, constituency).text("expected", list(expected)).text("found", list(found));
            match &expected.iter().filter(|id| !found.contains(id)).collect::<Vec<_>>()[..] {
                [] => ("pair-differs", values),
                absent => (
                    "pair-lacks",
                    values
                        .text("option", withdrawn_options(absent))
                        .text("line", dropped_out_line(constituency, absent)),
                ),
            }
        }
        Error::NoPair { contest, constituency, found } => {
            ("no-pair", runoff(contest, constituency).text("found", list(found)))
        }
        Error::DropOutUnknown { contest, constituency, option } => {
            ("drop-out-unknown", place_values(contest, constituency).text("option", option.as_str()))
        }
        Error::NotTheNation { contest } => ("not-the-nation", contest_values(contest)),
        Error::Seats { contest, constituency, expected, found } => {
            let values = place_values(contest, constituency).text("expected", expected.to_string());
            ("seats", values.text("found", found.to_string()))
        }
        Error::Roles { contest, constituency, expected } => {
            ("roles", place_values(contest, constituency).text("expected", *expected))
        }
        Error::AkimNotElected { contest } => ("akim-not-elected", contest_values(contest)),
        Error::NoLists { contest } => ("no-lists", contest_values(contest)),
        Error::SumsMissing { contest } => ("sums-missing", contest_values(contest)),
        Error::BallotLength { contest, constituency, expected, found } => {
            let values = place_values(contest, constituency).text("expected", expected.to_string());
            ("ballot-length", values.text("found", found.to_string()))
        }
        Error::Overflow { contest, constituency } => ("overflow", place_values(contest, constituency)),
        Error::Paths { contest, constituency } => ("paths", place_values(contest, constituency)),
        Error::DecisionNotAsked { contest, constituency, question } => {
            ("decision-not-asked", place_values(contest, constituency).text("question", question.name()))
        }
        Error::DecisionAmong { contest, constituency, expected, found } => (
            "decision-among",
            place_values(contest, constituency).text("expected", list(expected)).text("found", list(found)),
        ),
        Error::DecisionChoice { contest, constituency, choose, among, found } => {
            let values = place_values(contest, constituency).text("choose", choose.to_string());
            ("decision-choice", values.text("among", list(among)).text("found", list(found)))
        }
        // Errors without a translation fall back to English.
        other => return other.to_string(),
    };
    words.say(&format!("law-error-{key}"), &values)
}

/// Returns the name of the latest edition that has a rule for this kind of contest.
fn latest_edition_with(kind: &str) -> &'static str {
    let has = |edition: &&Edition| match kind {
        "senate" => edition.has_senate(),
        _ => edition.constituency_rule().value != ConstituencyRule::None,
    };
    Edition::all().iter().rev().find(has).map_or("", Edition::name)
}

/// Formats the shell-quoted `--withdrawn` options for `names`.
fn withdrawn_options(names: &[&Id]) -> String {
    let option = |name: &&Id| format!("--withdrawn {}", crate::shell::portable_word(name.as_str()));
    names.iter().map(option).collect::<Vec<_>>().join(" ")
}

/// Formats the `dropped_out_line` line of `election.toml` for `names`.
fn dropped_out_line(constituency: &Id, names: &[&Id]) -> String {
    let quoted = |id: &Id| format!("\"{}\"", id.as_str().replace('\\', r"\\").replace('"', "\\\""));
    let table = |name: &&Id| format!("{{ constituency = {}, option = {} }}", quoted(constituency), quoted(name));
    format!("dropped_out = [{}]", names.iter().map(table).collect::<Vec<_>>().join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn translates_law_error() {
        let id = |text| Id::new(text).unwrap();
        let error = Error::ReadingByLot { contest: id("c"), constituency: id("nation") };
        let render = |language| render_law_error(&error, "e/election.toml", language);
        assert_eq!(render(Language::English), format!("e/election.toml: {error}"));
        assert!(
            render(Language::Russian).starts_with("e/election.toml: голосование `c`"),
            "{}",
            render(Language::Russian)
        );
        assert!(render(Language::Kazakh).starts_with("e/election.toml: сайлау `c`"), "{}", render(Language::Kazakh));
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
    fn advice_names_missing_runoff_candidate() {
        let id = |text: &str| Id::new(text).unwrap();
        let render = |found: &[&str], language| {
            let (expected, found) = (vec![id("Kim"), id("A. Bekova")], found.iter().map(|name| id(name)).collect());
            render_law_error(
                &Error::PairDiffers { contest: id("c"), constituency: id("7"), expected, found },
                "e/f",
                language,
            )
        };
        for language in Language::ALL {
            let absent = render(&["Kim", "Li"], language);
            assert!(absent.contains(r#"--withdrawn "A. Bekova""#) && !absent.contains("e/f"), "{absent}");
            assert!(absent.contains(r#"dropped_out = [{ constituency = "7", option = "A. Bekova" }]"#), "{absent}");
            assert!(!render(&["Kim", "A. Bekova", "Li"], language).contains("--withdrawn"));
        }
    }

    #[test]
    fn unsupported_kind_suggests_latest_edition() {
        // The Constitution of 1995 expired at the end of June 2026, and with it the Senate and the constituencies.
        let last = Edition::on("2026-06-30".parse().unwrap()).unwrap();
        for kind in ["senate", "majilis-constituency"] {
            let (contest, at) = (Id::nation(), last.referendum_rule().at.clone());
            let error = Error::KindUnknown { contest, kind, edition: "2026".to_owned(), at, missing: String::new() };
            for text in Language::ALL.map(|language| render_law_error(&error, "election.toml", language)) {
                assert!(text.contains(&format!("--law {}", last.name())) && !text.contains("toml"), "{text}");
            }
        }
    }
}
