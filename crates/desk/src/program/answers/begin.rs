//! An election out of what was typed and pasted into the first page.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_job::{Beginning, NewContest, NewMember, NewOption, NewStation, Signatories};
use saylau_tally::Kind;
use saylau_tally::election::Election;
use saylau_tally::text::Id;

use crate::evening::{Person, Refusal, Role, Station};
use crate::folder;
use crate::pages::Typed;
use crate::program::desk::{CHAIR, Failed};
use crate::words::Words;

/// What can be voted on whose papers are typed into one form.
const CONTESTS: std::ops::RangeInclusive<usize> = 1..=3;

/// The kinds of contest whose seats the chair states.
const LISTS: &str = "maslikhat-list";
const SEVERAL: &str = "several";

/// The seats of a contest, where they are a number that can be.
fn seats(form: &Typed, number: usize) -> Option<u64> {
    form.get(&format!("seats{number}")).trim().parse().ok().filter(|seats| (1..1000).contains(seats))
}

/// The name and the part of the commission, and who of its members are the secretary and the deputy chair.
pub(super) fn signatories(form: &Typed) -> Signatories {
    let field = |name| form.get(name).trim().to_owned();
    Signatories {
        commission: field("commission-name"),
        secretary: field("secretary"),
        deputy: field("deputy"),
        part: field("part"),
    }
}

/// The rows of a pasted text with the numbers of their lines: cells behind each other by `;` or, out of a table, by a tab.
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
    // Spaces between the thousands are for the eye.
    let (id, name, voters, constituency) = (next(), next(), next().replace([' ', '\u{a0}', '\u{202f}'], ""), next());
    NewStation { id, name, voters, constituency }
}

/// The election that a form describes.
pub(super) fn election(form: &Typed, words: &Words) -> Result<Beginning, Failed> {
    let date: Date = form.get("date").parse().map_err(|_| Refusal::Impossible(form.get("date").to_owned()))?;
    let title = form.get("title").trim().to_owned();
    let contest = |number: usize| {
        let kind = form.get(&format!("kind{number}"));
        let (known, seats) = match kind {
            // An akim is elected by the most votes, and by no law that is known here.
            "akim" => (Kind::Custom, Some(1)),
            SEVERAL => (Kind::Custom, seats(form, number)),
            LISTS => (Kind::Maslikhat, seats(form, number)),
            _ => (*Kind::OF_ELECTION.iter().find(|known| known.name() == kind)?, None),
        };
        let options: Vec<_> = rows(form.get(&format!("ballot{number}"))).map(|(_, cells)| option(cells)).collect();
        let name = match kind {
            "custom" | SEVERAL => title.clone(),
            "akim" => words.say("akim").to_owned(),
            kind => words.say(&format!("kind-{kind}")).to_owned(),
        };
        let contest = NewContest { kind: known, title: name, options, seats };
        (!contest.options.is_empty()).then_some(contest)
    };
    let member = |cells: Vec<String>| {
        let mut cells = cells.into_iter();
        NewMember { name: cells.next().unwrap_or_default(), key: cells.next().unwrap_or_default() }
    };
    Ok(Beginning {
        date,
        contests: CONTESTS.filter_map(contest).collect(),
        stations: rows(form.get("stations")).map(|(_, cells)| new_station(cells)).collect(),
        commission: rows(form.get("commission")).map(|(_, cells)| member(cells)).collect(),
        title,
    })
}

/// What cannot be so in the pasted lists, by the lines that the person sees.
pub(super) fn mistakes(form: &Typed, words: &Words) -> Vec<String> {
    let mut mistakes = Vec::new();
    let (mut constituencies, mut whole) = (BTreeSet::new(), false);
    for number in CONTESTS {
        let (mut known, kind) = (BTreeSet::new(), form.get(&format!("kind{number}")));
        for (line, cells) in rows(form.get(&format!("ballot{number}"))) {
            let option = option(cells);
            whole |= option.constituency.is_empty();
            constituencies.insert(option.constituency.clone());
            let what = if kind == Kind::Maslikhat.name() && option.constituency.is_empty() {
                words.say("begin-constituency-first").to_owned()
            } else if kind == LISTS && !option.constituency.is_empty() {
                words.say("begin-party-alone").to_owned()
            } else if !known.insert((option.constituency, option.name.clone())) {
                words.about("begin-twice", &option.name)
            } else {
                continue;
            };
            mistakes.push(words.with("begin-at-ballot", &[&number.to_string(), &line.to_string(), &what]));
        }
        let has_seats = !form.get(&format!("seats{number}")).trim().is_empty();
        match kind {
            _ if known.is_empty() => {}
            LISTS | SEVERAL if seats(form, number).is_some() => {}
            LISTS | SEVERAL => mistakes.push(words.about("begin-no-seats", &number.to_string())),
            _ => mistakes.extend(has_seats.then(|| words.about("begin-own-seats", &number.to_string()))),
        }
    }
    if !signatories(form).commission.is_empty() && rows(form.get("commission")).next().is_none() {
        mistakes.push(words.say("begin-no-members").to_owned());
    }
    mistakes.extend(of_deputy(form, words));
    if constituencies.is_empty() {
        mistakes.push(words.say("begin-no-ballot").to_owned());
    }
    constituencies.remove("");
    let place = |constituency: &str| {
        (constituency.is_empty() && whole) || constituencies.is_empty() || constituencies.contains(constituency)
    };
    mistakes.extend(of_stations(form.get("stations"), &BTreeSet::new(), place, words));
    mistakes
}

/// The mistake of a deputy chair who is no member, or has another office.
fn of_deputy(form: &Typed, words: &Words) -> Option<String> {
    let (Signatories { deputy, secretary, .. }, election) = (signatories(form), election(form, words).ok()?);
    let is_free = election.member_called(&deputy).is_some_and(|at| Some(at) != election.member_called(&secretary));
    (!deputy.is_empty() && !is_free).then(|| words.about("begin-no-deputy", &deputy))
}

/// What cannot be so in a list of stations, beside those that are known.
fn of_stations(text: &str, known: &BTreeSet<&str>, place: impl Fn(&str) -> bool, words: &Words) -> Vec<String> {
    let mut stations = BTreeSet::new();
    let mistake = |(line, cells): (usize, Vec<String>)| {
        let station = new_station(cells);
        let what = if station.id.is_empty() {
            words.say("begin-no-number").to_owned()
        } else if known.contains(station.id.as_str()) || !stations.insert(station.id.clone()) {
            words.about("begin-twice", &station.id)
        } else if !station.voters.bytes().all(|byte| byte.is_ascii_digit()) {
            words.about("begin-no-voters", &station.voters)
        } else if !place(&station.constituency) {
            words.about("begin-no-constituency", &station.constituency)
        } else {
            return None;
        };
        Some(words.with("begin-at-station", &[&line.to_string(), &what]))
    };
    let found: Vec<String> = rows(text).filter_map(mistake).collect();
    if rows(text).next().is_none() { vec![words.say("begin-no-stations").to_owned()] } else { found }
}

/// Stations that may be none: lines of totals, and headings.
pub(super) fn odd(stations: &[Station], words: &Words) -> Vec<String> {
    let voters = |station: &Station| station.on_list.unwrap_or(0);
    let all: u64 = stations.iter().map(voters).sum();
    let has_digits = |station: &&Station| station.id.as_str().bytes().any(|byte| byte.is_ascii_digit());
    let numbered = stations.iter().filter(has_digits).count() * 2 > stations.len();
    let odd = stations.iter().filter_map(|station| {
        let is_sum = stations.len() > 2 && voters(station) > 0 && voters(station) * 2 == all;
        let key = match () {
            () if is_sum => "begin-is-sum",
            () if numbered && !has_digits(&station) => "begin-is-text",
            () => return None,
        };
        Some(words.about(key, station.id.as_str()))
    });
    odd.collect()
}

/// Stations that come onto the register of an evening under way; what cannot be so in them.
pub(super) fn more_stations(
    text: &str,
    election: &Election,
    there: &[Station],
    words: &Words,
) -> Result<Vec<Station>, Vec<String>> {
    let known: BTreeSet<&str> = there.iter().map(|station| station.id.as_str()).collect();
    let make = |new: NewStation| {
        let id = Id::new(new.id).ok()?;
        let station = folder::station(election, id, &new.name, &new.voters, &new.constituency);
        (!station.constituencies.is_empty()).then_some(station)
    };
    // Whether a constituency is on a ballot paper, the election says itself.
    let place = |constituency: &str| {
        let new = NewStation {
            id: "1".into(),
            name: String::new(),
            voters: String::new(),
            constituency: constituency.into(),
        };
        make(new).is_some()
    };
    let mistakes = of_stations(text, &known, place, words);
    let stations: Vec<Station> = rows(text).filter_map(|(_, cells)| make(new_station(cells))).collect();
    if mistakes.is_empty() { Ok(stations) } else { Err(mistakes) }
}

/// The people that a form names, the chair first.
pub(super) fn people(form: &Typed) -> Vec<Person> {
    let typists = form.get("typists").lines().map(|name| (name, Role::Typist));
    let all = [(form.get("chair"), Role::Chair), (form.get("secretary"), Role::Secretary)].into_iter().chain(typists);
    let named = all.filter(|(name, _)| !name.trim().is_empty()).enumerate();
    named.filter_map(|(at, (name, role))| person(at, name, role)).collect()
}

/// The next person at the desk, after so many others.
pub(super) fn person(others: usize, name: &str, role: Role) -> Option<Person> {
    let id = if others == 0 { CHAIR.to_owned() } else { (others + 1).to_string() };
    Some(Person { id: Id::new(id).ok()?, name: name.trim().to_owned(), role })
}

#[cfg(test)]
mod tests {
    use saylau_tally::text::Language;

    use super::*;

    fn said(stations: &str) -> Vec<String> {
        let field = |name: &str, value: &str| (name.to_owned(), value.to_owned());
        let ballot = field("ballot1", "1; Ахметов\n1; Берик\n1; Ахметов\n2; Вали");
        mistakes(&Typed(vec![ballot, field("stations", stations)]), &Words::of(Language::Russian))
    }

    #[test]
    fn a_mistake_in_a_pasted_list_is_said_by_its_line_and_in_the_language_of_the_page() {
        let twice = "Бюллетень 1, строка 3: «Ахметов» стоит дважды";
        assert_eq!(said("1; Школа; 200; 1\n\n2; Клуб; 1 300; 2"), [twice]);
        let alone = [("kind1", "maslikhat"), ("ballot1", "Ахметов"), ("stations", "1; Школа; 200")];
        let alone = Typed(alone.map(|(name, value)| (name.to_owned(), value.to_owned())).to_vec());
        assert_eq!(
            mistakes(&alone, &Words::of(Language::Russian)),
            ["Бюллетень 1, строка 1: перед именем нужен номер округа: 1; А. Ахметов"]
        );
        let headed = said("Участок; Место; Избирателей; Округ\n1; Школа; 200; 3\n1; Клуб; 10; 1\n; Дом; 5; 1");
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
