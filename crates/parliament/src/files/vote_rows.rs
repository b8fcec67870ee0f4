//! Reads the two CSV files of a roll-call vote: the roll and the members' votes.
//!
//! The roll is the base of every threshold, so a malformed row in it is fatal. A malformed vote row is set aside with a
//! finding, and the decision reports whether it depends on that row.

use std::collections::{BTreeMap, BTreeSet};

use crate::votes::roll::{Body, Choice, MemberVote, NOT_ON_ROLL, Roll, Stray, WITHOUT_VOTE};
use saylau_i18n::message::{Message, msg};
use saylau_tally::finding::{Code, Finding, SetAside, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, visible};
use serde::Deserialize;
use toml::Spanned;

use crate::files::facts::BODIES;
use crate::files::layout::{Name, RowVote, Vote, open, optional_column, text};
use crate::files::names::{People, like};
use crate::files::vocabulary::{self, CAST_BY, CHAMBER, DEPUTY, VOTE, meaning, phrase};
use saylau_manifest::DelimiterFormat;
use saylau_sources::error::{Error, ErrorKind, Location};
use saylau_sources::folder::Bytes;
use saylau_sources::sheet::{Malformed, Row, RowPlace, Sheet, row_text};
use saylau_sources::toml_text::TomlText;

/// The location and layout of the roll.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RollFormat {
    pub file: Spanned<String>,
    #[serde(default)]
    delimiter: DelimiterFormat,
    /// The body, if the file has no column for it.
    body: Option<Spanned<String>>,
    /// The number of members in office, if the file is incomplete.
    pub total: Option<Spanned<u64>>,
    chairperson: Option<Spanned<String>>,
    #[serde(default)]
    columns: RollColumns,
    #[serde(default)]
    chambers: BTreeMap<String, Spanned<String>>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct RollColumns {
    deputy: Option<Spanned<String>>,
    chamber: Option<Spanned<String>>,
}

/// The location and layout of the votes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct VotesFormat {
    pub file: Spanned<String>,
    #[serde(default)]
    delimiter: DelimiterFormat,
    #[serde(default)]
    columns: VotesColumns,
    #[serde(default)]
    chambers: BTreeMap<String, Spanned<String>>,
    #[serde(default)]
    choices: BTreeMap<String, Spanned<String>>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct VotesColumns {
    deputy: Option<Spanned<String>>,
    chamber: Option<Spanned<String>>,
    vote: Option<Spanned<String>>,
    cast_by: Option<Spanned<String>>,
}

/// The rolls of the voting bodies, and an index of members by name.
pub(crate) struct Rolls {
    /// One roll per body.
    pub bodies: Vec<Roll>,
    /// The number of data rows.
    pub read: u64,
    people: BTreeMap<Body, People>,
    everybody: People,
}

impl Rolls {
    /// Finds a member by name, in this body or else in another.
    fn find(&self, body: Option<Body>, written: &str) -> Option<&Id> {
        let of_body = body.and_then(|body| self.people.get(&body)?.find(written));
        of_body.or_else(|| self.everybody.find(written))
    }

    /// Returns the only body that has this member.
    fn body_of(&self, member: &Id) -> Option<Body> {
        let mut bodies = self.bodies.iter().filter(|roll| roll.members.contains(member)).map(|roll| roll.body);
        let first = bodies.next()?;
        bodies.next().is_none().then_some(first)
    }

    /// For a name that is not on the roll, finds the member whose second vote the row may be.
    fn find_misspelt(&self, votes: &mut [MemberVote]) {
        let heard: BTreeSet<(Body, Id)> = votes.iter().map(|vote| (vote.body, vote.member.clone())).collect();
        for roll in &self.bodies {
            let silent = |member: &&Id| !heard.contains(&(roll.body, (*member).clone()));
            for vote in votes.iter_mut().filter(|vote| vote.body == roll.body && !roll.members.contains(&vote.member)) {
                let name = vote.member.as_str();
                // Prefer members who have no row.
                let meant = match like(name, roll.members.iter().filter(silent).map(Id::as_str)) {
                    Some(_) => None,
                    None => like(name, roll.members.iter().map(Id::as_str)),
                };
                vote.resembles = meant.and_then(|name| Id::new(name).ok());
            }
        }
    }

    /// Suggests the closest name for one that is not on the roll.
    pub(crate) fn hint(&self, finding: Finding) -> Finding {
        if finding.code != NOT_ON_ROLL {
            return finding;
        }
        let Some(Value::Text(name)) = finding.values.get("deputy") else {
            return finding;
        };
        let nearest = like(name, self.everybody.names()).map(str::to_owned);
        let known = u64::from(nearest.is_some());
        finding.with("near", known).with("nearest", Value::Text(nearest.unwrap_or_default()))
    }
}

/// The contents of the votes file.
#[derive(Default)]
pub(crate) struct VoteRows {
    /// The number of data rows.
    pub read: u64,
    /// The rows that name a member and a body.
    pub votes: Vec<MemberVote>,
    /// The text of each row, in case it is set aside.
    pub texts: Vec<String>,
    /// The usable parts of the other rows.
    pub strays: Vec<Stray>,
    /// The rows that name neither.
    pub set_aside: Vec<SetAside>,
    /// The reasons for setting them aside.
    pub findings: Vec<Finding>,
}

/// Reads the roll. `only` is the voting body, if there is just one.
pub(crate) fn read_roll(
    toml: &TomlText,
    format: &RollFormat,
    bytes: &Bytes,
    only: Option<Body>,
) -> Result<Rolls, Error> {
    let mut sheet = open(bytes, format.delimiter, &[(format.columns.deputy.as_ref(), DEPUTY)])?;
    let deputy = Name::new(toml, &sheet, format.columns.deputy.as_ref())?;
    let chamber = optional_column(toml, &sheet, format.columns.chamber.as_ref(), CHAMBER)?;
    let named =
        format.body.as_ref().map(|name| toml.named(&msg!("noun-body"), name, BODIES, Body::name)).transpose()?;
    let spellings = spellings(toml, &msg!("noun-body"), &format.chambers, BODIES, Body::name)?;
    if chamber.is_none() && named.or(only).is_none() {
        let message = msg!("roll-body-ambiguous");
        return Err(toml.error_at(format.file.span(), message).help(msg!("hint-set-body")));
    }
    let (mut people, mut everybody): (BTreeMap<Body, People>, _) = (BTreeMap::new(), People::default());
    let mut rolls: BTreeMap<Body, Vec<Id>> = BTreeMap::new();
    let mut rows = 0;
    while let Some(row) = sheet.next_row()? {
        // The roll may be the list of votes itself.
        if is_blank(&row) || is_sum(&row) {
            continue;
        }
        rows += 1;
        let (place, broken) = (row.place, row.malformed.is_some());
        let member = if broken { None } else { Id::new(deputy.text(&row)).ok() };
        let spelt = chamber.map(|chamber| text(&row, chamber));
        let body = spelt.as_deref().map_or(named.or(only), |spelt| meaning(&spellings, vocabulary::BODIES, spelt));
        let (Some(member), Some(body)) = (&member, body) else {
            let (column, message) = match (broken, &member, spelt) {
                (true, ..) => (0, msg!("roll-row-unreadable")),
                (_, Some(_), Some(spelt)) => (chamber.unwrap_or(deputy.column()), msg!("body-unknown", spelt)),
                _ => (deputy.column(), msg!("roll-deputy-missing")),
            };
            return Err(roll_error(&sheet, bytes, place, column, message));
        };
        // Two spellings of a name on the roll are one member.
        let member = everybody.add(member.clone());
        people.entry(body).or_default().add(member.clone());
        rolls.entry(body).or_default().push(member);
    }
    let chairperson = format.chairperson.as_ref().map(|name| {
        let not_there = || toml.error_at(name.span(), msg!("not-on-roll", name = name.get_ref()));
        everybody.find(name.get_ref()).cloned().ok_or_else(not_there)
    });
    let chairperson = chairperson.transpose()?;
    let of = |(body, members): (Body, Vec<Id>)| {
        let chairperson = chairperson.clone().filter(|chair| members.contains(chair));
        Roll { body, members, seats: None, chairperson }
    };
    Ok(Rolls { bodies: rolls.into_iter().map(of).collect(), read: rows, people, everybody })
}

/// Returns an error about a cell of the roll.
fn roll_error(sheet: &Sheet, bytes: &Bytes, row: RowPlace, column: usize, message: Message) -> Error {
    let at = sheet.place(row, Some(column));
    let raw = row_text(bytes, row);
    let before = usize::try_from(at.column.unwrap_or(1)).unwrap_or(1) - 1;
    let start = raw.char_indices().nth(before).map_or(0, |(byte, _)| byte);
    let line = usize::try_from(at.line).unwrap_or(usize::MAX);
    let spot = Location { line, ..Location::in_text(&raw, start..raw.len()) };
    Error::new(ErrorKind::Setting, sheet.path(), message).spot(spot).help(msg!("hint-roll-rows"))
}

/// Reads the votes.
pub(crate) fn read_votes(
    toml: &TomlText,
    format: &VotesFormat,
    bytes: &Bytes,
    rolls: &Rolls,
) -> Result<VoteRows, Error> {
    let columns = &format.columns;
    let mut sheet = open(bytes, format.delimiter, &[(columns.deputy.as_ref(), DEPUTY), (columns.vote.as_ref(), VOTE)])?;
    let deputy = Name::new(toml, &sheet, columns.deputy.as_ref())?;
    let vote = Vote::new(toml, &sheet, columns.vote.as_ref())?;
    let chamber = optional_column(toml, &sheet, columns.chamber.as_ref(), CHAMBER)?;
    let cast_by = optional_column(toml, &sheet, columns.cast_by.as_ref(), CAST_BY)?;
    let bodies = spellings(toml, &msg!("noun-body"), &format.chambers, BODIES, Body::name)?;
    let choices = spellings(toml, &msg!("noun-vote-column"), &format.choices, &Choice::ALL, Choice::name)?;
    let only = match rolls.bodies.as_slice() {
        [roll] => Some(roll.body),
        _ => None,
    };
    if chamber.is_none() && only.is_none() {
        return Err(toml.error_at(format.file.span(), msg!("votes-chamber-missing")).help(msg!("hint-votes-columns")));
    }
    let mut rows = VoteRows::default();
    let mut fitted = BTreeMap::new();
    while let Some(row) = sheet.next_row()? {
        if is_blank(&row) {
            continue;
        }
        rows.read += 1;
        let place = row.place;
        let raw = row_text(bytes, place);
        // An empty cell, such as one under a merged cell, states no body.
        let spelt = chamber.map(|chamber| text(&row, chamber)).filter(|spelt| !spelt.is_empty());
        let (name, said) = (deputy.text(&row), vote.read(&row, &choices));
        let choice = if let RowVote::Choice(choice) = said { Some(choice) } else { None };
        let caster = cast_by.map(|column| text(&row, column)).filter(|caster| !caster.is_empty());
        let broken = row.malformed.map(Malformed::finding);
        // Make a name that is on no roll safe to display.
        let written = |name: &str| Id::new(visible(name).into_owned()).ok();
        let body = match &spelt {
            Some(spelt) => meaning(&bodies, vocabulary::BODIES, spelt),
            None => only.or_else(|| rolls.body_of(rolls.find(None, &name)?)),
        };
        let known = rolls.find(body, &name).cloned();
        let (code, values) = match (broken, known.clone().or_else(|| written(&name)), body) {
            (Some(broken), ..) => broken,
            (None, ..) if known.is_none() && is_sum(&row) => {
                let place = sheet.place(place, None);
                rows.findings.push(Finding::new(Code::VotesAddedUp, Severity::Note).at(place.clone()));
                rows.set_aside.push(SetAside { place, code: Code::VotesAddedUp.to_string(), row: raw });
                continue;
            }
            (None, Some(_), Some(body)) if said == RowVote::Nothing => {
                // Treat this like a member without a row, who may have been present.
                rows.strays.push(Stray { body: Some(body), choice: Some(Choice::DidNotVote) });
                rows.set_aside.push(SetAside {
                    place: sheet.place(place, None),
                    code: WITHOUT_VOTE.to_string(),
                    row: raw,
                });
                continue;
            }
            (None, Some(member), Some(body)) => {
                let cast_by = caster.and_then(|name| rolls.find(Some(body), &name).cloned().or_else(|| written(&name)));
                let place = Some(sheet.place(place, vote.column()));
                if !rolls.everybody.has(&name) {
                    fitted.extend(written(&name).map(|name| (rows.votes.len(), name)));
                }
                rows.votes.push(MemberVote { member, body, choice, cast_by, resembles: None, place });
                rows.texts.push(raw);
                continue;
            }
            (None, None, _) => (Code::DeputyMissing, Vec::new()),
            (None, Some(_), None) => (Code::ChamberUnknown, vec![("chamber", Value::Text(spelt.unwrap_or_default()))]),
        };
        // The cells of a malformed row may be shifted to other columns.
        let whole = row.malformed.is_none();
        let body = if whole { body.or_else(|| rolls.body_of(known.as_ref()?)) } else { None };
        // An unclosed quote swallows the following rows.
        let rows_in_it = if row.malformed == Some(Malformed::QuoteUnclosed) { raw.lines().count() } else { 1 };
        rows.strays.extend(vec![Stray { body, choice: if whole { choice } else { None } }; rows_in_it]);
        let place = sheet.place(place, None);
        let finding = Finding::new(code, Severity::Blocking).at(place.clone());
        rows.findings.push(values.into_iter().fold(finding, |finding, (name, value)| finding.with(name, value)));
        rows.set_aside.push(SetAside { place, code: code.to_string(), row: raw });
    }
    reject_inexact_duplicates(&mut rows.votes, &fitted);
    rolls.find_misspelt(&mut rows.votes);
    Ok(rows)
}

/// Rejects an inexact match to a member who has another row, because it may be a misspelling of another name.
fn reject_inexact_duplicates(votes: &mut [MemberVote], fitted: &BTreeMap<usize, Id>) {
    let mut rows: BTreeMap<(Body, Id), usize> = BTreeMap::new();
    for vote in &*votes {
        *rows.entry((vote.body, vote.member.clone())).or_default() += 1;
    }
    for (index, written) in fitted {
        if let Some(vote) = votes.get_mut(*index)
            && rows.get(&(vote.body, vote.member.clone())).is_some_and(|rows| *rows > 1)
        {
            vote.member.clone_from(written);
        }
    }
}

fn is_blank(row: &Row) -> bool {
    row.cells.iter().all(|cell| cell.trim_ascii().is_empty())
}

/// Returns whether this is a totals row.
fn is_sum(row: &Row) -> bool {
    let first = row.cells.iter().map(|cell| phrase(&String::from_utf8_lossy(cell))).find(|cell| !cell.is_empty());
    first.is_some_and(|first| first.split(' ').next().is_some_and(|word| vocabulary::SUMS.contains(&word)))
}

/// Returns the meanings of a file's custom spellings.
fn spellings<T: Copy>(
    toml: &TomlText,
    what: &Message,
    table: &BTreeMap<String, Spanned<String>>,
    known: &[T],
    name_of: fn(T) -> &'static str,
) -> Result<BTreeMap<String, T>, Error> {
    table
        .iter()
        .map(|(spelling, name)| Ok((spelling.trim().to_owned(), toml.named(what, name, known, name_of)?)))
        .collect()
}
