//! The words of the desk in Kazakh, Russian and English. A row has all three, so none can be missing.
//!
//! Findings and the lines of a protocol have their words in `saylau-report`, as everywhere else.

mod table;

use saylau_i18n::Phrases;
use saylau_report::finding_messages;
use saylau_tally::count::Account;
use saylau_tally::election::Election;
use saylau_tally::finding::Finding;
use saylau_tally::text::Language;

use self::table::WORDS;
use crate::evening::{Doubt, Evening, Refusal, Role, State};

/// The words of one language.
pub struct Words {
    language: Language,
    phrases: Phrases,
}

/// What a begin page offers, by its name in `election.toml`. The last decides nothing: the votes are counted.
const KINDS: [&str; 8] =
    ["maslikhat", "maslikhat-list", "akim", "kurultai-list", "president", "referendum", "several", "custom"];

impl Words {
    /// The words of `language`.
    pub fn of(language: Language) -> Self {
        Self { language, phrases: Phrases::of(language) }
    }

    /// The language.
    pub fn language(&self) -> Language {
        self.language
    }

    /// Its code, `kk`, `ru` or `en`.
    pub fn code(&self) -> &'static str {
        self.language.code()
    }

    /// What stands under a key; the key itself where nothing does.
    pub fn say<'a>(&self, key: &'a str) -> &'a str {
        let row = WORDS.iter().find(|(name, _)| *name == key);
        row.map_or(key, |(_, [kazakh, russian, english])| match self.language {
            Language::Kazakh => kazakh,
            Language::Russian => russian,
            Language::English => english,
        })
    }

    /// A sentence about something, whose place is `{}`.
    pub fn about(&self, key: &str, what: &str) -> String {
        self.say(key).replacen("{}", what, 1)
    }

    /// A sentence about a number.
    pub fn number(&self, key: &str, number: u64) -> String {
        self.about(key, &self.phrases.number(number))
    }

    /// A sentence about some of all.
    pub fn some_of(&self, key: &str, some: usize, all: usize) -> String {
        self.about(key, &some.to_string()).replacen("{}", &all.to_string(), 1)
    }

    /// A sentence about several things.
    pub fn with(&self, key: &str, what: &[&str]) -> String {
        what.iter().fold(self.say(key).to_owned(), |said, what| said.replacen("{}", what, 1))
    }

    /// A number as people read it.
    pub fn figure(&self, number: u64) -> String {
        self.phrases.number(number)
    }

    /// Where a sheet stands.
    pub fn state(&self, state: State) -> &'static str {
        self.say(match state {
            State::Awaited => "state-awaited",
            State::Arrived => "state-arrived",
            State::TypedOnce => "state-typed-once",
            State::Differs => "state-differs",
            State::Counted => "state-counted",
            State::SentBack => "state-sent-back",
        })
    }

    /// The name of a role.
    pub fn role(&self, role: Role) -> &'static str {
        match role {
            Role::Typist => self.say("role-typist"),
            Role::Secretary => self.say("role-secretary"),
            Role::Chair => self.say("role-chair"),
        }
    }

    /// Every role with its name.
    pub fn roles(&self) -> [(&'static str, &'static str); 3] {
        Role::ALL.map(|role| (role.name(), self.role(role)))
    }

    /// What can be voted on, with its name in `election.toml`.
    pub fn kinds(&self) -> Vec<(&'static str, String)> {
        KINDS.into_iter().map(|kind| (kind, self.say(&format!("kind-{kind}")).to_owned())).collect()
    }

    /// The name of a line beside the votes.
    pub fn account(&self, account: Account) -> String {
        self.phrases.account(account)
    }

    /// A line of a protocol by its name in files.
    pub fn line(&self, name: &str) -> String {
        Account::from_name(name).map_or_else(|| name.to_owned(), |account| self.account(account))
    }

    /// Findings as every other document words them.
    pub fn findings(&self, findings: &[Finding], election: &Election) -> Vec<String> {
        let messages = finding_messages(findings, &[], Some(election), self.language);
        messages.into_iter().map(|message| message.message).collect()
    }

    /// What is doubtful about figures, a sentence each.
    pub fn doubts(&self, doubts: &[Doubt], evening: &Evening) -> Vec<String> {
        let Some(definition) = evening.definition() else { return Vec::new() };
        let two = |key: &str, one: u64, other: u64| self.with(key, &[&self.figure(one), &self.figure(other)]);
        let said = doubts.iter().map(|doubt| match doubt {
            Doubt::Contradiction(finding) => {
                self.findings(std::slice::from_ref(finding), &definition.election).join(" ")
            }
            Doubt::NoFigure(account) => self.about("no-missing", &self.account(*account)),
            Doubt::OtherVoters { listed, registered } => two("doubt-other-voters", *listed, *registered),
            Doubt::MoreBallots { ballots, registered } => two("doubt-more-ballots", *ballots, *registered),
            Doubt::ManyInvalid { invalid, ballots } => two("doubt-many-invalid", *invalid, *ballots),
            Doubt::NoBallots => self.say("doubt-no-ballots").to_owned(),
            Doubt::Alike(station) => self.about("doubt-alike", station.as_str()),
        });
        said.collect()
    }

    /// Why something cannot be done.
    pub fn refusal(&self, refusal: &Refusal) -> String {
        let key = match refusal {
            Refusal::NotBegun => "no-not-begun",
            Refusal::Begun => "no-begun",
            Refusal::People => "no-people",
            Refusal::Stranger => "no-stranger",
            Refusal::NotYours => "no-not-yours",
            Refusal::Code => "no-code",
            Refusal::Wait => "enter-often",
            Refusal::NotNew => "no-not-new",
            Refusal::Closed => "no-closed",
            Refusal::Open => "no-open",
            Refusal::NoSheet => "no-sheet",
            Refusal::NoPaper => "no-paper",
            Refusal::NothingTicked => "no-nothing-ticked",
            Refusal::HasPaper => "no-has-paper",
            Refusal::AnotherPaper => "no-another-paper",
            Refusal::Counted => "no-counted",
            Refusal::ReadAlready => "no-read-already",
            Refusal::Missing(line) => return self.about("no-missing", &self.line(line)),
            Refusal::Impossible(line) => return self.about("no-impossible", &self.line(line)),
            Refusal::Reason => "no-reason",
            Refusal::NothingToAccept => "no-nothing-to-accept",
            Refusal::InTheWay => "no-in-the-way",
            Refusal::AwaitsEntry => "no-awaits-entry",
            Refusal::CorrectionWaits => "no-correction-waits",
            Refusal::NotCertified => "no-not-certified",
            Refusal::NobodyChosen => "no-nobody-chosen",
            Refusal::Certified => "no-certified",
            Refusal::Decided => "no-decided",
            Refusal::NotCorrected => "no-not-corrected",
            Refusal::Changed => "no-changed",
            Refusal::Key => "no-key",
            Refusal::LockedKey => "no-locked-key",
            Refusal::OwnCorrection => "no-own-correction",
        };
        self.say(key).to_owned()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::fs;
    use std::path::Path;

    use super::*;

    /// The texts of the templates and of the code that speaks.
    fn texts() -> Vec<String> {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let mut texts = Vec::new();
        for folder in ["templates", "src", "src/pages", "src/program", "src/program/answers"] {
            for entry in fs::read_dir(root.join(folder)).unwrap() {
                let path = entry.unwrap().path();
                if path.is_file() {
                    texts.push(fs::read_to_string(path).unwrap());
                }
            }
        }
        texts
    }

    #[test]
    fn every_word_that_is_asked_for_is_there_and_none_stands_for_nothing() {
        let known: BTreeSet<&str> = WORDS.iter().map(|(key, _)| *key).collect();
        assert_eq!(known.len(), WORDS.len(), "a key stands twice");
        let texts = texts();
        for text in &texts {
            for call in ["words.say(\"", "words.about(\"", "words.some_of(\"", "words.number(\""] {
                for key in text.split(call).skip(1).filter_map(|rest| rest.split('"').next()) {
                    assert!(known.contains(key), "`{key}` has no words");
                }
            }
        }
        for kind in KINDS {
            assert!(known.contains(format!("kind-{kind}").as_str()), "{kind}");
        }
        for (key, languages) in WORDS {
            let used = key.starts_with("kind-") || texts.iter().any(|text| text.contains(&format!("\"{key}\"")));
            assert!(used, "nobody says `{key}`");
            assert!(languages.iter().all(|text| !text.is_empty()), "{key}");
            let places = |text: &str| text.matches("{}").count();
            assert!(languages.iter().all(|text| places(text) == places(languages[0])), "{key}");
        }
    }
}
