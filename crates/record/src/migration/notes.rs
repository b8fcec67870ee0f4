//! Converts the notes in which format 1 stores deputies, lower commissions and earlier results to members of the record.

use serde::de::DeserializeOwned;

use saylau_tally::correction::{Corrected, Correction, WithheldCorrection};
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::law::ChangedOutcome;
use saylau_tally::law::deputies::{Deputy, ListDeputies, PartyList};
use saylau_tally::outcome::Value;
use saylau_tally::parts::{PartAcceptance, PartCorrection, PartRow, Parts};
use saylau_tally::replacement::{Comparison, EarlierResults, NewProtocol, Totals};
use saylau_tally::text::{Id, Language, Text};

use crate::reading::from_value;
use crate::record::{FindingsRecord, Record};
use crate::secrecy::WITHHELD;

const CODES: [&str; 10] = [
    "earlier-results",
    "list-candidates",
    "list-deputies",
    "new-protocol",
    "part-accepted",
    "part-correction",
    "part-figures",
    "part-not-stations",
    "replaced-outcome",
    "replaced-totals",
];

/// Returns `true` if format 1 stores data in findings with this code, and so lists all of them.
pub fn was_note(code: &str) -> bool {
    CODES.contains(&code)
}

/// Moves the data from the findings of `record` to its other members.
pub(super) fn migrate(record: &mut Record) {
    let stored = record.findings.clone();
    let edition = record.listed(Code::RestsOn).find_map(|note| text(note, "edition"));
    record.election.edition = edition;
    record.lists = all(&stored, "list-candidates", list);
    record.deputies = all(&stored, "list-deputies", deputies);
    record.parts = Parts {
        figures: all(&stored, "part-figures", part_row),
        corrections: all(&stored, "part-correction", correction),
        withheld: all(&stored, "part-correction", withheld_correction),
        acceptances: all(&stored, "part-accepted", acceptance),
        not_stations: all(&stored, "part-not-stations", |note| note.contest.clone()),
    };
    record.earlier = all::<Vec<_>, _>(&stored, "earlier-results", |note| earlier(note, &stored)).pop();
    record.findings.counts.retain(|count| count.severity != Severity::Note || !was_note(&count.code));
    record.findings.listed.retain(|entry| entry.finding.severity != Severity::Note || !was_note(&entry.finding.code));
    record.stored_findings = Some(stored);
}

fn all<C: FromIterator<T>, T>(findings: &FindingsRecord, code: &str, parse: impl Fn(&Finding) -> Option<T>) -> C {
    findings.listed.iter().map(|entry| &entry.finding).filter(|note| note.code == code).filter_map(parse).collect()
}

fn text(note: &Finding, key: &str) -> Option<String> {
    note.text(key).map(str::to_owned)
}

fn id(note: &Finding, key: &str) -> Option<Id> {
    Id::new(note.text(key)?).ok()
}

fn date(note: &Finding, key: &str) -> Option<jiff::civil::Date> {
    if let Value::Date(date) = note.values.get(key)? { Some(*date) } else { None }
}

fn json<T: DeserializeOwned>(note: &Finding, key: &str) -> Option<T> {
    serde_json::from_slice(note.text(key)?.as_bytes()).ok()
}

fn items<'f>(note: &'f Finding, key: &str) -> impl Iterator<Item = &'f str> + use<'f> {
    note.text(key).unwrap_or_default().split_terminator("; ")
}

fn list(note: &Finding) -> Option<PartyList> {
    Some(PartyList {
        contest: note.contest.clone()?,
        constituency: id(note, "paper")?,
        option: id(note, "list")?,
        names: items(note, "names").map(str::to_owned).collect(),
        chosen: items(note, "chosen").flat_map(str::parse).collect(),
    })
}

fn deputies(note: &Finding) -> Option<ListDeputies> {
    let named = items(note, "positions").flat_map(str::parse).zip(items(note, "names"));
    Some(ListDeputies {
        contest: note.contest.clone()?,
        constituency: id(note, "paper")?,
        option: id(note, "list")?,
        basis: from_value(&note.text("basis")?.into()).ok()?,
        named: named.map(|(position, name)| Deputy { position, name: name.to_owned() }).collect(),
        seats: note.number("seats")?,
        open: note.number("open")?,
        vacant: note.number("vacant")?,
    })
}

fn part_row(note: &Finding) -> Option<PartRow> {
    let votes = note.text("votes")?.split(' ').map(|votes| votes.parse().ok()).collect::<Option<_>>()?;
    let mut count = Count { stations: note.number("stations")?, votes, ..Count::empty(0) };
    for account in Account::ALL {
        if let Some(sum) = note.number(account.name()) {
            count.accounts.insert(account, Figure { sum, stations: count.stations });
        }
    }
    let (part, record) = (text(note, "part")?, text(note, "record")?);
    Some(PartRow { part, record, contest: note.contest.clone()?, constituency: id(note, "paper")?, count })
}

fn correction(note: &Finding) -> Option<PartCorrection> {
    let account = || Account::from_name(note.text("account")?).map(Corrected::Account);
    let correction = Correction {
        line: note.number("number")?,
        date: date(note, "date")?,
        author: text(note, "author")?,
        reason: text(note, "reason")?,
        contest: note.contest.clone()?,
        constituency: id(note, "paper")?,
        region: None,
        station: id(note, "station")?,
        figure: id(note, "option").map(Corrected::Option).or_else(account)?,
        old: note.number("old"),
        unreadable: None,
        new: note.number("new"),
    };
    Some(PartCorrection { part: text(note, "part")?, correction })
}

fn withheld_correction(note: &Finding) -> Option<PartCorrection<WithheldCorrection>> {
    let correction = WithheldCorrection {
        line: note.number("number")?,
        date: date(note, "date")?,
        author: text(note, "author")?,
        reason: text(note, "reason")?,
        contest: note.contest.clone()?,
        constituency: id(note, "paper")?,
        row: id(note, WITHHELD)?,
    };
    Some(PartCorrection { part: text(note, "part")?, correction })
}

fn acceptance(note: &Finding) -> Option<PartAcceptance> {
    let [author, reason] = ["author", "reason"].map(|key| {
        let [kk, ru, en] = Language::ALL.map(|language| text(note, &format!("accepted_{key}_{}", language.code())));
        Text { kk, ru, en }
    });
    let mut finding = Finding { code: text(note, "accepted_code")?, severity: Severity::Blocking, ..note.clone() };
    finding.values.retain(|key, _| !key.starts_with("accepted_"));
    Some(PartAcceptance {
        part: text(note, "accepted_by")?,
        author: author.en.is_some().then_some(author),
        date: date(note, "accepted_on"),
        reason,
        finding,
        unlisted: note.number("accepted_unlisted").unwrap_or(0),
    })
}

fn earlier(note: &Finding, findings: &FindingsRecord) -> Option<EarlierResults> {
    Some(EarlierResults {
        continues: None,
        results: note.text("records")?.split_whitespace().map(str::to_owned).collect(),
        outcomes: note.number("compared").map(|_| all(findings, "replaced-outcome", outcome)),
        comparison: note.number("corrections").map(|corrections| Comparison {
            corrections,
            totals: all(findings, "replaced-totals", totals),
            protocols: all(findings, "new-protocol", protocol),
        }),
    })
}

fn outcome(note: &Finding) -> Option<ChangedOutcome> {
    let outcome = json(note, "outcome")?;
    Some(ChangedOutcome { contest: note.contest.clone()?, constituency: id(note, "paper")?, outcome })
}

fn totals(note: &Finding) -> Option<Totals> {
    Some(Totals { contest: note.contest.clone()?, constituency: id(note, "paper")?, figures: json(note, "old") })
}

fn protocol(note: &Finding) -> Option<NewProtocol> {
    Some(NewProtocol {
        contest: note.contest.clone()?,
        constituency: id(note, "paper")?,
        station: id(note, "station")?,
        date: date(note, "date")?,
        author: text(note, "author")?,
        reason: text(note, "reason")?,
        old: json(note, "old"),
        new: json(note, "new"),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::record::Record;

    /// Reads a stored record with these further notes.
    fn with_notes(notes: &[Value]) -> Record {
        let stored = include_str!("../../../../fixtures/released/32fabe17/quorum/result/record.json");
        let mut record: Value = serde_json::from_str(stored).unwrap();
        let listed = notes.iter().map(|note| json!({"accepted": false, "finding": note}));
        record["findings"]["listed"].as_array_mut().unwrap().extend(listed);
        crate::reading::read(record.to_string().as_bytes()).unwrap()
    }

    /// Creates a note. Strings become text values and integers become numbers.
    fn note(code: &str, mut values: Value) -> Value {
        for value in values.as_object_mut().unwrap().values_mut().filter(|value| !value.is_object()) {
            *value = json!({if value.is_string() { "text" } else { "number" }: value});
        }
        json!({"code": code, "severity": "note", "contest": "c", "values": values})
    }

    #[test]
    fn migrates_acts_of_lower_commissions() {
        let day = json!({"date": "2024-06-11"});
        let record = with_notes(&[
            note(
                "part-accepted",
                json!({"accepted_by": "A / B", "accepted_code": "row-length", "accepted_on": day, "accepted_reason_en": "Checked", "found": 3}),
            ),
            note(
                "part-correction",
                json!({"part": "A", "paper": "nation", "number": 2, "date": day, "author": "Chair", "reason": "Misread", "merged_row": "1+2"}),
            ),
            note("part-not-stations", json!({"part": "A"})),
        ]);
        let finding =
            json!({"code": "row-length", "severity": "blocking", "contest": "c", "values": {"found": {"number": 3}}});
        let withheld = json!({"line": 2, "date": "2024-06-11", "author": "Chair", "reason": "Misread", "contest": "c", "constituency": "nation", "row": "1+2"});
        let expected = json!({
            "figures": [],
            "corrections": [],
            "withheld": [{"part": "A", "correction": withheld}],
            "acceptances": [{"part": "A / B", "date": "2024-06-11", "reason": {"en": "Checked"}, "finding": finding, "unlisted": 0}],
            "not_stations": ["c"],
        });
        assert_eq!(json!(record.parts), expected);
        assert!(record.findings.listed.iter().all(|entry| !super::was_note(&entry.finding.code)));
    }

    #[test]
    fn migrates_comparison_with_replaced_result() {
        let figures = |votes: u64| json!({"stations": 1, "accounts": {"invalid": 0}, "votes": {"Ash": votes}});
        let (old, new, outcome) = (figures(4).to_string(), figures(5).to_string(), json!({"kind": "not-valid"}));
        let record = with_notes(&[
            note("earlier-results", json!({"records": "a b", "compared": 1, "corrections": 2})),
            note("replaced-outcome", json!({"paper": "nation", "outcome": outcome.to_string()})),
            note("replaced-totals", json!({"paper": "nation", "old": old})),
            note(
                "new-protocol",
                json!({"paper": "nation", "station": "7", "date": {"date": "2024-06-11"}, "author": "Chair", "reason": "Late", "old": old, "new": new}),
            ),
        ]);
        let protocol = json!({"contest": "c", "constituency": "nation", "station": "7", "date": "2024-06-11", "author": "Chair", "reason": "Late", "old": figures(4), "new": figures(5)});
        let expected = json!({
            "results": ["a", "b"],
            "outcomes": [{"contest": "c", "constituency": "nation", "outcome": outcome}],
            "comparison": {"corrections": 2, "totals": [{"contest": "c", "constituency": "nation", "figures": figures(4)}], "protocols": [protocol]},
        });
        assert_eq!(json!(record.earlier), expected);
    }
}
