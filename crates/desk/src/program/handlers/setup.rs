//! Parses and validates the setup form.

use std::collections::BTreeSet;

use saylau_i18n::tr;
use saylau_job::{ElectionSetup, NewContest, NewMember, NewOption, NewStation, Signatories};
use saylau_tally::election::Election;
use saylau_tally::text::Id;
use saylau_tally::{Kind, law};

use crate::folder;
use crate::night::{Error, Person, Role, Station};
use crate::pages::Fields;
use crate::program::desk::CHAIR;
use crate::words::{KINDS, Words};

/// The numbers of the contests in the form.
const CONTESTS: std::ops::RangeInclusive<usize> = 1..=3;

/// The types of contest for which the chair enters the number of seats.
const LISTS: &str = "maslikhat-list";
const SEVERAL: &str = "several";

/// Parses a contest's number of seats.
fn seats(form: &Fields, number: usize) -> Option<u64> {
    form.get(&format!("seats{number}")).trim().parse().ok().filter(|seats| (1..1000).contains(seats))
}

/// Returns the commission's name, part, secretary and deputy chair.
pub(super) fn signatories(form: &Fields) -> Signatories {
    let field = |name| form.get(name).trim().to_owned();
    Signatories {
        commission: field("commission-name"),
        secretary: field("secretary"),
        deputy: field("deputy"),
        part: field("part"),
    }
}

/// Splits pasted text into numbered rows. Cells are separated by `;` or a tab.
fn rows(text: &str) -> impl Iterator<Item = (usize, Vec<String>)> {
    let lines = (1..).zip(text.lines().map(str::trim)).filter(|(_, line)| !line.is_empty());
    lines.map(|(number, line)| (number, line.split([';', '\t']).map(|cell| cell.trim().to_owned()).collect()))
}

fn option(mut cells: Vec<String>) -> NewOption {
    let name = cells.pop().unwrap_or_default();
    NewOption { constituency: cells.pop().unwrap_or_default(), name }
}

fn new_station(cells: Vec<String>) -> NewStation {
    let mut cells = cells.into_iter();
    let mut next = || cells.next().unwrap_or_default();
    // Remove thousands separators.
    let (id, name, voters, constituency) = (next(), next(), next().replace([' ', '\u{a0}', '\u{202f}'], ""), next());
    NewStation { id, name, voters, constituency }
}

/// Parses the contest with this number. Returns `None` if its ballot paper is empty or its type is unknown.
fn contest(form: &Fields, number: usize, words: &Words) -> Option<NewContest> {
    let kind = form.get(&format!("kind{number}"));
    let (known, seats) = match kind {
        SEVERAL => (Kind::Custom, seats(form, number)),
        LISTS => (Kind::Maslikhat, seats(form, number)),
        _ => (*Kind::OF_ELECTION.iter().find(|known| known.name() == kind)?, None),
    };
    let options: Vec<_> = rows(form.get(&format!("ballot{number}"))).map(|(_, cells)| option(cells)).collect();
    let title = match kind {
        "custom" | SEVERAL => form.get("title").trim().to_owned(),
        kind => words.message(KINDS.iter().find(|(name, _)| *name == kind)?.1),
    };
    (!options.is_empty()).then_some(NewContest { kind: known, title, options, seats })
}

/// Parses the election from the form.
pub(super) fn election(form: &Fields, words: &Words) -> Result<ElectionSetup, Error> {
    let member = |cells: Vec<String>| {
        let mut cells = cells.into_iter();
        NewMember { name: cells.next().unwrap_or_default(), key: cells.next().unwrap_or_default() }
    };
    Ok(ElectionSetup {
        title: form.get("title").trim().to_owned(),
        date: form.get("date").parse().map_err(|_| Error::InvalidDate)?,
        contests: CONTESTS.filter_map(|number| contest(form, number, words)).collect(),
        stations: rows(form.get("stations")).map(|(_, cells)| new_station(cells)).collect(),
        commission: rows(form.get("commission")).map(|(_, cells)| member(cells)).collect(),
    })
}

/// Validates the pasted lists. Errors refer to the lines that the user sees.
pub(super) fn errors(form: &Fields, words: &Words) -> Vec<String> {
    let mut errors = Vec::new();
    let (mut constituencies, mut whole) = (BTreeSet::new(), false);
    for number in CONTESTS {
        let (mut known, kind) = (BTreeSet::new(), form.get(&format!("kind{number}")));
        for (line, cells) in rows(form.get(&format!("ballot{number}"))) {
            let option = option(cells);
            whole |= option.constituency.is_empty();
            constituencies.insert(option.constituency.clone());
            let what = if kind == Kind::Maslikhat.name() && option.constituency.is_empty() {
                tr!(words, "desk-setup-constituency-first")
            } else if kind == LISTS && !option.constituency.is_empty() {
                tr!(words, "desk-setup-party-alone")
            } else if !known.insert((option.constituency, option.name.clone())) {
                tr!(words, "desk-setup-duplicate", name = option.name)
            } else {
                continue;
            };
            errors.push(tr!(words, "desk-setup-at-ballot", ballot = number, line, problem = what));
        }
        let has_seats = !form.get(&format!("seats{number}")).trim().is_empty();
        match kind {
            _ if known.is_empty() => {}
            LISTS | SEVERAL if seats(form, number).is_some() => {}
            LISTS | SEVERAL => errors.push(tr!(words, "desk-setup-no-seats", ballot = number)),
            _ => errors.extend(has_seats.then(|| tr!(words, "desk-setup-fixed-seats", ballot = number))),
        }
    }
    if !signatories(form).commission.is_empty() && rows(form.get("commission")).next().is_none() {
        errors.push(tr!(words, "desk-setup-no-members"));
    }
    errors.extend(check_deputy(form, words));
    if constituencies.is_empty() {
        errors.push(tr!(words, "desk-setup-no-ballot"));
    }
    constituencies.remove("");
    let place = |constituency: &str| {
        (constituency.is_empty() && whole) || constituencies.is_empty() || constituencies.contains(constituency)
    };
    errors.extend(check_stations(form.get("stations"), &BTreeSet::new(), place, words));
    errors
}

/// Returns an error for each contest that the law of election day cannot decide.
pub(super) fn unsupported_contests(election: &Election, form: &Fields, words: &Words) -> Vec<String> {
    let edition = law::Edition::on(election.date);
    let numbers = CONTESTS.filter(|number| contest(form, *number, words).is_some());
    let unsupported = numbers
        .zip(&election.contests)
        .filter(|(_, contest)| edition.is_some_and(|edition| law::validate_kind(contest, edition).is_err()));
    unsupported.map(|(ballot, _)| tr!(words, "desk-setup-no-rule", ballot)).collect()
}

/// Returns an error if the deputy chair is not a member or has another office.
fn check_deputy(form: &Fields, words: &Words) -> Option<String> {
    let (Signatories { deputy, secretary, .. }, election) = (signatories(form), election(form, words).ok()?);
    let is_free = election.find_member(&deputy).is_some_and(|at| Some(at) != election.find_member(&secretary));
    (!deputy.is_empty() && !is_free).then(|| tr!(words, "desk-setup-no-deputy", name = deputy))
}

/// Validates a list of stations, which must not repeat those in `known`.
fn check_stations(text: &str, known: &BTreeSet<&str>, place: impl Fn(&str) -> bool, words: &Words) -> Vec<String> {
    let mut stations = BTreeSet::new();
    let error = |(line, cells): (usize, Vec<String>)| {
        let station = new_station(cells);
        let what = if station.id.is_empty() {
            tr!(words, "desk-setup-no-number")
        } else if known.contains(station.id.as_str()) || !stations.insert(station.id.clone()) {
            tr!(words, "desk-setup-duplicate", name = station.id)
        } else if !station.voters.bytes().all(|byte| byte.is_ascii_digit()) {
            tr!(words, "desk-setup-no-voters", text = station.voters)
        } else if !place(&station.constituency) {
            tr!(words, "desk-setup-no-constituency", constituency = station.constituency)
        } else {
            return None;
        };
        Some(tr!(words, "desk-setup-at-station", line, problem = what))
    };
    let found: Vec<String> = rows(text).filter_map(error).collect();
    if rows(text).next().is_none() { vec![tr!(words, "desk-setup-no-stations")] } else { found }
}

/// Warns about rows that may be totals or headings rather than stations.
pub(super) fn suspicious_stations(stations: &[Station], words: &Words) -> Vec<String> {
    let voters = |station: &Station| station.on_list.unwrap_or(0);
    let all: u64 = stations.iter().map(voters).sum();
    let has_digits = |station: &&Station| station.id.as_str().bytes().any(|byte| byte.is_ascii_digit());
    let numbered = stations.iter().filter(has_digits).count() * 2 > stations.len();
    let warnings = stations.iter().filter_map(|station| {
        let is_sum = stations.len() > 2 && voters(station) > 0 && voters(station) * 2 == all;
        if is_sum {
            Some(tr!(words, "desk-setup-is-sum", station = station.id.as_str()))
        } else {
            (numbered && !has_digits(&station)).then(|| tr!(words, "desk-setup-is-text", station = station.id.as_str()))
        }
    });
    warnings.collect()
}

/// Parses the stations to add after setup, or returns the errors.
pub(super) fn additional_stations(
    text: &str,
    election: &Election,
    existing: &[Station],
    words: &Words,
) -> Result<Vec<Station>, Vec<String>> {
    let known: BTreeSet<&str> = existing.iter().map(|station| station.id.as_str()).collect();
    // Build a trial station to see whether the constituency is on a ballot paper.
    let place =
        |constituency: &str| !folder::station(election, Id::nation(), "", "", constituency).constituencies.is_empty();
    let errors = check_stations(text, &known, place, words);
    let station = |new: NewStation| {
        Some(folder::station(election, Id::new(new.id).ok()?, &new.name, &new.voters, &new.constituency))
    };
    let stations = rows(text).filter_map(|(_, cells)| station(new_station(cells))).collect();
    if errors.is_empty() { Ok(stations) } else { Err(errors) }
}

/// Parses the people from the form, the chair first.
pub(super) fn people(form: &Fields) -> Vec<Person> {
    let typists = form.get("typists").lines().map(|name| (name, Role::Typist));
    let all = [(form.get("chair"), Role::Chair), (form.get("secretary"), Role::Secretary)].into_iter().chain(typists);
    let named = all.filter(|(name, _)| !name.trim().is_empty()).enumerate();
    named.filter_map(|(at, (name, role))| person(at, name, role)).collect()
}

/// Creates the person with the next ID after `others` existing people.
pub(super) fn person(others: usize, name: &str, role: Role) -> Option<Person> {
    let id = if others == 0 { CHAIR.to_owned() } else { (others + 1).to_string() };
    Some(Person { id: Id::new(id).ok()?, name: name.trim().to_owned(), role })
}

#[cfg(test)]
mod tests {
    use saylau_tally::text::Language;

    use super::*;

    fn text(stations: &str) -> Vec<String> {
        let field = |name: &str, value: &str| (name.to_owned(), value.to_owned());
        let ballot = field("ballot1", "1; Ахметов\n1; Берик\n1; Ахметов\n2; Вали");
        errors(&Fields(vec![ballot, field("stations", stations)]), &Words::new(Language::Russian))
    }

    #[test]
    fn list_errors_are_translated_and_name_the_line() {
        let twice = "Бюллетень 1, строка 3: «Ахметов» стоит дважды";
        assert_eq!(text("1; Школа; 200; 1\n\n2; Клуб; 1 300; 2"), [twice]);
        let alone = [("kind1", "maslikhat"), ("ballot1", "Ахметов"), ("stations", "1; Школа; 200")];
        let alone = Fields(alone.map(|(name, value)| (name.to_owned(), value.to_owned())).to_vec());
        assert_eq!(
            errors(&alone, &Words::new(Language::Russian)),
            ["Бюллетень 1, строка 1: перед именем нужен номер округа: 1; А. Ахметов"]
        );
        let headed = text("Участок; Место; Избирателей; Округ\n1; Школа; 200; 3\n1; Клуб; 10; 1\n; Дом; 5; 1");
        assert_eq!(
            headed[1..],
            [
                "Участки, строка 1: «Избирателей» — не число избирателей",
                "Участки, строка 2: округа «3» нет ни на одном бюллетене",
                "Участки, строка 3: «1» стоит дважды",
                "Участки, строка 4: нет номера участка",
            ]
        );
    }
}
