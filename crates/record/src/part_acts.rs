//! The corrections and acceptances of lower commissions. The higher commission's record stores each as a note.

use std::collections::BTreeMap;

use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::Account;
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, Language, Text};

use crate::corrections::WithheldCorrection;
use crate::record::Record;
use crate::secrecy::{MergedStations, WITHHELD, withheld_value};

/// The prefix of the keys that a note adds to the accepted finding's values.
const ACCEPTED_PREFIX: &str = "accepted_";

/// A figure that a lower commission corrected.
#[derive(Clone, Debug)]
pub struct PartCorrection {
    /// The lower commission, preceded by any intermediate ones, such as `Akmola / North`.
    pub part: String,
    /// The correction. Its line number refers to the lower commission's corrections file.
    pub correction: Correction,
}

impl PartCorrection {
    /// Returns the corrections that the record lists for its parts.
    pub fn all(record: &Record) -> impl Iterator<Item = Self> {
        record.listed(LaterCode::PartCorrection.name()).filter_map(Self::parse)
    }

    /// Returns the corrections in the record of `part`, starting with those of its lower commissions.
    pub fn of_part(part: &str, record: &Record) -> Vec<Self> {
        let lower = Self::all(record).map(|entry| Self { part: format!("{part} / {}", entry.part), ..entry });
        let own = record.corrections.iter().flat_map(|corrections| &corrections.made);
        lower.chain(own.map(|made| Self { part: part.to_owned(), correction: made.correction.clone() })).collect()
    }

    /// Converts the correction to a note.
    pub fn note(&self) -> Finding {
        let Correction { line, date, author, reason, contest, constituency, station, figure, old, new, .. } =
            &self.correction;
        let figure = match figure {
            Corrected::Option(id) => ("option", Value::Option(id.clone())),
            Corrected::Account(account) => ("account", Value::Text(account.name().to_owned())),
        };
        let texts = [
            ("part", self.part.as_str()),
            ("paper", constituency.as_str()),
            ("station", station.as_str()),
            ("author", author),
            ("reason", reason),
        ];
        let numbers = [("number", Some(*line)), ("old", *old), ("new", *new)];
        let values = (texts.map(|(key, text)| (key, Value::Text(text.to_owned()))).into_iter())
            .chain(numbers.into_iter().filter_map(|(key, number)| Some((key, Value::Number(number?)))))
            .chain([figure, ("date", Value::Date(*date))]);
        let note = LaterCode::PartCorrection.finding(Severity::Note).about(contest);
        values.fold(note, |note, (key, value)| note.with(key, value))
    }

    fn parse(note: &Finding) -> Option<Self> {
        let id = |key| Id::new(note.text(key)?).ok();
        let Value::Date(date) = *note.values.get("date")? else { return None };
        let account = || Account::from_name(note.text("account")?).map(Corrected::Account);
        let correction = Correction {
            line: note.number("number")?,
            date,
            author: note.text("author")?.to_owned(),
            reason: note.text("reason")?.to_owned(),
            contest: note.contest.clone()?,
            constituency: id("paper")?,
            region: None,
            station: id("station")?,
            figure: id("option").map(Corrected::Option).or_else(account)?,
            old: note.number("old"),
            new: note.number("new"),
        };
        Some(Self { part: note.text("part")?.to_owned(), correction })
    }
}

/// A blocking finding that a lower commission accepted.
#[derive(Clone, Debug)]
pub struct PartAcceptance {
    /// The lower commission, preceded by any intermediate ones, such as `Akmola / North`.
    pub part: String,
    /// The person who accepted the finding, if stated.
    pub author: Option<Text>,
    /// The date of the acceptance, if stated.
    pub date: Option<jiff::civil::Date>,
    /// The reason for the acceptance.
    pub reason: Text,
    /// The finding, without its file location.
    pub finding: Finding,
    /// If non-zero, the number of findings with this code that the part's record counts but does not list.
    pub unlisted: u64,
}

impl PartAcceptance {
    /// Returns the acceptances that the record lists for its parts.
    pub fn all(record: &Record) -> impl Iterator<Item = Self> {
        record.listed(LaterCode::PartAccepted.name()).filter_map(Self::parse)
    }

    /// Returns the acceptances in the record of `part`, starting with those of its lower commissions.
    pub fn of_part(part: &str, record: &Record) -> Vec<Self> {
        let accepted = |finding: Finding, unlisted| {
            let mut candidates = record.acceptances.iter().filter(|entry| entry.code == finding.code);
            let acceptance = candidates.find(|entry| unlisted > 0 || entry.covers(&finding))?;
            let (author, reason) = (acceptance.author.clone(), acceptance.reason.clone());
            Some(Self { part: part.to_owned(), author, date: acceptance.date, reason, finding, unlisted })
        };
        let listed = || record.findings.listed.iter().filter(|entry| entry.accepted).map(|entry| &entry.finding);
        let own = listed().filter_map(|finding| accepted(Finding { place: None, ..finding.clone() }, 0));
        let others = record.findings.counts.iter().filter_map(|count| {
            let listed_count = listed().filter(|finding| finding.code == count.code).count() as u64;
            let unlisted = count.accepted.checked_sub(listed_count).filter(|unlisted| *unlisted > 0)?;
            accepted(blocking_finding(&count.code), unlisted)
        });
        let lower = Self::all(record).map(|entry| Self { part: format!("{part} / {}", entry.part), ..entry });
        lower.chain(own).chain(others).collect()
    }

    /// Converts the acceptance to a note.
    pub fn note(&self) -> Finding {
        let Self { part, author, date, reason, finding, unlisted } = self;
        let texts = [("by", part), ("code", &finding.code)];
        let values = (texts.map(|(key, text)| (key, Value::Text(text.clone()))).into_iter())
            .chain(date.map(|date| ("on", Value::Date(date))))
            .chain((*unlisted > 0).then_some(("unlisted", Value::Number(*unlisted))));
        let mut note = LaterCode::PartAccepted.finding(Severity::Note);
        (note.contest, note.station, note.values) =
            (finding.contest.clone(), finding.station.clone(), finding.values.clone());
        note.values.extend(values.map(|(key, value)| (format!("{ACCEPTED_PREFIX}{key}"), value)));
        for (key, text) in author.iter().map(|author| ("author", author)).chain([("reason", reason)]) {
            let translated = |language: Language| {
                (format!("{ACCEPTED_PREFIX}{key}_{}", language.code()), Value::Text(text.get(language).to_owned()))
            };
            note.values.extend(Language::ALL.map(translated));
        }
        note
    }

    fn parse(note: &Finding) -> Option<Self> {
        let text = |key: &str| note.text(&format!("{ACCEPTED_PREFIX}{key}")).map(str::to_owned);
        let [author, reason] = ["author", "reason"].map(|key| {
            let [kk, ru, en] = Language::ALL.map(|language| text(&format!("{key}_{}", language.code())));
            Text { kk, ru, en }
        });
        let author = author.en.is_some().then_some(author);
        let date = match note.values.get(&format!("{ACCEPTED_PREFIX}on")) {
            Some(Value::Date(date)) => Some(*date),
            _ => None,
        };
        let mut finding = Finding { code: text("code")?, severity: Severity::Blocking, ..note.clone() };
        finding.values.retain(|key, _| !key.starts_with(ACCEPTED_PREFIX));
        let unlisted = note.number(&format!("{ACCEPTED_PREFIX}unlisted")).unwrap_or(0);
        Some(Self { part: text("by")?, author, date, reason, finding, unlisted })
    }
}

/// Returns the corrections that the record lists for its parts without their figures, each with the name of its part.
pub fn withheld_corrections(record: &Record) -> impl Iterator<Item = (&str, WithheldCorrection)> {
    record.listed(LaterCode::PartCorrection.name()).filter_map(|note| {
        let id = |key| Id::new(note.text(key)?).ok();
        let Value::Date(date) = *note.values.get("date")? else { return None };
        let correction = WithheldCorrection {
            line: note.number("number")?,
            date,
            author: note.text("author")?.to_owned(),
            reason: note.text("reason")?.to_owned(),
            contest: note.contest.clone()?,
            constituency: id("paper")?,
            row: id(WITHHELD)?,
        };
        Some((note.text("part")?, correction))
    })
}

/// If `note` is a lower commission's correction or acceptance for a merged station, returns it with only the details
/// of who acted, when and why.
pub(crate) fn without_merged_figures(note: &Finding, stations: &MergedStations) -> Option<Finding> {
    let contest = note.contest.as_ref();
    let (row, is_kept): (_, fn(&str) -> bool) = if note.code == LaterCode::PartCorrection.name() {
        let row = stations.row_of(contest, Id::new(note.text("paper")?).ok().as_ref(), note.text("station")?)?;
        (row, |key| ["part", "paper", "number", "date", "author", "reason"].contains(&key))
    } else if note.code == LaterCode::PartAccepted.name() {
        (stations.row_of(contest, None, note.station.as_ref()?.as_str())?, |key| key.starts_with(ACCEPTED_PREFIX))
    } else {
        return None;
    };
    let kept = note.values.clone().into_iter().filter(|(key, _)| is_kept(key));
    Some(Finding { values: kept.chain([withheld_value(row)]).collect(), ..note.clone() })
}

fn blocking_finding(code: &str) -> Finding {
    let (code, values) = (code.to_owned(), BTreeMap::new());
    Finding { code, severity: Severity::Blocking, place: None, contest: None, station: None, values }
}
