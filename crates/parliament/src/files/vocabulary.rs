//! The vocabulary of vote lists in Kazakh and Russian, the languages of state bodies (Art. 7), and in English.
//!
//! Ambiguous words are omitted: `нет` can mean either against or absent.

use std::collections::BTreeMap;

use crate::votes::roll::{Body, Choice};

use crate::files::names::words;

pub(crate) const BODIES: &[(Body, &[&str])] = &[
    (Body::Senate, &["senate", "senat", "сенат", "сенат парламента", "парламент сенаты"]),
    (
        Body::Majilis,
        &["majilis", "mazhilis", "mäjilis", "majlis", "мажилис", "мәжіліс", "мажилис парламента", "парламент мәжілісі"],
    ),
    (Body::ConstitutionalCouncil, &["constitutional council", "конституционный совет", "конституциялық кеңес"]),
    (Body::Maslikhat, &["maslikhat", "маслихат", "мәслихат"]),
];

pub(crate) const CHOICES: &[(Choice, &[&str])] = &[
    (Choice::For, &["for", "yes", "yea", "aye", "за", "жақтап", "жақтады", "қолдаймын", "қолдады"]),
    (Choice::Against, &["against", "no", "nay", "против", "қарсы", "қарсымын"]),
    (
        Choice::Abstained,
        &[
            "abstained",
            "abstain",
            "abstention",
            "воздержался",
            "воздержалась",
            "воздержались",
            "воздержалось",
            "возд",
            "воздерж",
            "қалыс",
            "қалыс қалды",
            "қалыс қалған",
        ],
    ),
    (
        Choice::DidNotVote,
        &[
            "did not vote",
            "not voting",
            "не голосовал",
            "не голосовала",
            "не голосовали",
            "не принял участия в голосовании",
            "не приняла участия в голосовании",
            "дауыс бермеді",
            "дауыс берген жоқ",
            "дауыс беруге қатыспады",
            "дауыс беруге қатысқан жоқ",
        ],
    ),
    (
        Choice::Absent,
        &[
            "absent",
            "отсутствует",
            "отсутствовал",
            "отсутствовала",
            "отсутствуют",
            "отсутств",
            "отс",
            "не присутствовал",
            "не присутствовала",
            "қатыспады",
            "болмады",
            "болған жоқ",
            "келмеді",
            "келген жоқ",
        ],
    ),
];

/// The headers of a column, with the canonical one first.
pub(crate) const DEPUTY: &[&str] = &[
    "deputy",
    "депутат",
    "депутаты",
    "депутаттар",
    "фио",
    "ф и о",
    "фио депутата",
    "ф и о депутата",
    "фамилия",
    "фамилия имя отчество",
    "фамилия и инициалы",
    "сенатор",
    "surname",
    "last name",
    "тегі",
    "аты жөні",
    "аты жөні тегі",
    "тегі аты жөні",
    "тегі аты әкесінің аты",
    "т а ә",
    "таә",
    "депутаттың аты жөні",
    "name",
    "member",
    "senator",
];
pub(crate) const CHAMBER: &[&str] = &["chamber", "body", "палата", "орган"];
pub(crate) const VOTE: &[&str] = &[
    "vote",
    "голос",
    "голосование",
    "результат голосования",
    "результат",
    "решение",
    "дауыс",
    "дауысы",
    "дауыс беру",
    "дауыс беру нәтижесі",
    "нәтиже",
    "нәтижесі",
];
pub(crate) const CAST_BY: &[&str] = &["cast_by", "cast by", "кто голосовал", "кім дауыс берді"];

/// The headers of a separate surname column and of the other name parts.
pub(crate) const SURNAME: &[&str] = &["фамилия", "тегі", "surname", "last name"];
pub(crate) const FIRST_NAME: &[&str] = &["имя", "аты", "есімі", "first name", "given name"];
pub(crate) const PATRONYMIC: &[&str] = &["отчество", "әкесінің аты", "patronymic", "middle name"];

/// The values that mean marked and unmarked.
pub(crate) const MARK: &[&str] = &["+", "1", "v", "x", "х", "✓", "✔", "да", "иә", "yes"];
pub(crate) const NO_MARK: &[&str] = &["", "-", "–", "—", "0", "нет", "жоқ", "no"];

/// The first word of a totals row.
pub(crate) const SUMS: &[&str] = &["итого", "всего", "барлығы", "жиыны", "total", "totals"];

/// Looks up a word in the file's own spellings, and then in the built-in vocabulary.
pub(crate) fn meaning<T: Copy>(own: &BTreeMap<String, T>, known: &[(T, &[&str])], written: &str) -> Option<T> {
    let said = phrase(written);
    let alike =
        || own.iter().find(|(spelling, _)| !said.is_empty() && phrase(spelling) == said).map(|(_, meant)| *meant);
    let known = || known.iter().find(|(_, spellings)| spellings.contains(&said.as_str())).map(|(meant, _)| *meant);
    own.get(written).copied().or_else(alike).or_else(known)
}

/// Joins the words of a text with single spaces.
pub(crate) fn phrase(text: &str) -> String {
    words(text).join(" ")
}
