//! The introduction of a contest: the office or question, the place and the date.

use saylau_i18n::{key, tr};
use saylau_tally::election::ContestKind;
use saylau_tally::law::Edition;
use saylau_tally::text::Id;

use super::blocks::Block;
use super::contest::ContestPart;
use crate::view::contest::is_question;
use crate::view::titles;

/// Generic column headers that do not describe the subject of a contest.
const GENERIC_HEADERS: [&str; 15] = [
    "answer",
    "choice",
    "vote",
    "votes",
    "candidate",
    "name",
    "rank",
    "ranking",
    "preference",
    "выбор",
    "кандидат",
    "голос",
    "ответ",
    "жауап",
    "таңдау",
];

impl ContestPart<'_> {
    /// Returns the lines above the contest's figures.
    pub(super) fn introduction(&self) -> Vec<Block> {
        let Self { record, contest, view, words, .. } = self;
        let line = |key: &str, text: &str| Block::text(format!("{}: {text}", words.message(key)));
        let (is_by_law, is_one_of_many) = (!matches!(contest.kind, ContestKind::Custom(_)), record.results.len() > 1);
        let names_office = !is_by_law && !is_question(contest) && self.distinct_title().is_some();
        let mut blocks = Vec::new();
        blocks.extend((is_one_of_many || names_office).then(|| Block::title(&view.title)));
        blocks.extend(self.office().map(|key| line(key!("protocol-office"), &words.message(key))));
        let is_referendum = matches!(contest.kind, ContestKind::Referendum { .. });
        if is_referendum && !mentions_referendum(&titles::election(&record.election, words)) {
            blocks.push(Block::text(tr!(words, "kind-referendum")));
        }
        match self.question() {
            Some(question) if !is_one_of_many => blocks.push(line(key!("protocol-question"), &question)),
            None if is_question(contest) => {
                blocks.push(Block::Blanks { labels: vec![tr!(words, "protocol-question")] });
            }
            _ => {}
        }
        if matches!(contest.kind, ContestKind::Referendum { amends_constitution: Some(true), .. }) {
            blocks.push(Block::text(tr!(words, "protocol-amends")));
        }
        blocks.extend(self.place().map(Block::text));
        blocks.extend(view.day.as_ref().map(|day| line(key!("protocol-day"), day)));
        if !is_by_law && is_one_of_many {
            blocks.extend(view.kind.as_ref().map(Block::text));
        }
        blocks
    }

    /// Returns the name of the only constituency, or the number of constituencies.
    fn place(&self) -> Option<String> {
        let Self { contest, words, .. } = self;
        let named = |name: &str| format!("{}: {name}", tr!(words, "protocol-constituency"));
        let is_national =
            matches!(contest.kind, ContestKind::President | ContestKind::MajilisList | ContestKind::Referendum { .. });
        match &self.view.constituencies[..] {
            [only] if only.id == Id::nation().as_str() => is_national.then(|| named(&tr!(words, "protocol-nation"))),
            [only] => Some(named(&only.name)),
            many => {
                let key = if contest.kind == ContestKind::Senate {
                    key!("protocol-regions")
                } else {
                    key!("protocol-constituencies")
                };
                Some(words.say_number(key, "constituencies", many.len() as u64))
            }
        }
    }

    /// Returns the question that was put to the voters, if it is known.
    pub(super) fn question(&self) -> Option<String> {
        let is_referendum = matches!(self.contest.kind, ContestKind::Referendum { .. });
        let election_title = Some(titles::election(&self.record.election, self.words));
        let election_title =
            election_title.filter(|title| self.record.results.len() == 1 && (is_referendum || title.contains('?')));
        let mut given = (is_question(self.contest))
            .then(|| self.distinct_title().into_iter().chain(election_title))
            .into_iter()
            .flatten();
        given.find(|title| title.contains('?') || !mentions_referendum(title))
    }

    /// Returns the contest's title if it adds information to the election's title.
    fn distinct_title(&self) -> Option<String> {
        let title = &self.view.title;
        let is_informative = (titles::has_title(self.contest) || title.contains('?'))
            && *title != titles::election(&self.record.election, self.words)
            && !GENERIC_HEADERS.contains(&title.to_lowercase().as_str());
        is_informative.then(|| title.clone())
    }

    fn office(&self) -> Option<&'static str> {
        Some(match self.contest.kind {
            ContestKind::President => key!("office-president"),
            ContestKind::MajilisList if Edition::has_kurultai(self.record.edition.in_force_from) => {
                key!("office-kurultai")
            }
            ContestKind::MajilisList | ContestKind::MajilisConstituency => key!("office-majilis"),
            ContestKind::Senate => key!("office-senate"),
            ContestKind::Akim => key!("office-akim"),
            ContestKind::Maslikhat { .. } => key!("office-maslikhat"),
            ContestKind::Referendum { .. } | ContestKind::Recall | ContestKind::Custom(_) => return None,
        })
    }
}

fn mentions_referendum(title: &str) -> bool {
    ["referendum", "референдум"].iter().any(|word| title.to_lowercase().contains(word))
}
