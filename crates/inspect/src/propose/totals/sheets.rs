//! Handles a workbook with one sheet per district of a single contest, and perhaps a summary sheet.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::words::{Account, Word, begins_total, ends_in_total, key};
use saylau_reading::column::{Column, Kind};
use saylau_tally::message::{Message, say};

use super::reading::{TableReading, label};
use crate::ask::Answer;
use crate::ask::common::{count_only, leave_out};
use crate::ask::error::DraftError;
use crate::propose::totals::stations::station_in_title;
use crate::request::choices::{DraftChoices, DraftKind, is_one_contest};
use crate::state::OpenTable;
use crate::words::choices::{is_personal_name, role};
use crate::words::figures::first_number;
use crate::words::has_digit;
use crate::words::rounds::round_named;
use crate::words::wording::sanitized;
use crate::words::{has, is_named};

/// In any of the votes at one meeting, at least this share of the largest number of votes is cast.
const SAME_VOTERS_PERCENT: u128 = 90;

/// The vote totals of a table, by normalised option name.
fn votes(taken: &TableReading) -> BTreeMap<String, u64> {
    let mut votes = BTreeMap::new();
    for (_, name, more) in taken.contests().flat_map(|contest| &contest.options).filter(|(.., votes)| *votes > 0) {
        let sum: &mut u64 = votes.entry(key(name)).or_default();
        *sum = sum.saturating_add(*more);
    }
    votes
}

/// Whether a table may be a copy, a translation or a summary of an `other` that has the same numbers of votes.
pub(crate) fn may_repeat(taken: &TableReading, other: &TableReading) -> bool {
    let (own, others) = (votes(taken), votes(other));
    let [one, two] = [taken, other].map(label);
    let are_named =
        ["station", "constituency", "region", "motion"].iter().any(|what| is_named(&one, what) && is_named(&two, what));

    let are_two = station_in_title(taken, 0).zip(station_in_title(other, 0)).is_some_and(|(one, two)| one != two)
        || are_named && first_number(&one).zip(first_number(&two)).is_some_and(|(one, two)| one != two);
    !are_two
        && !taken.is_apart_from(other)
        && own.iter().all(|(name, votes)| others.get(name).is_none_or(|others| others == votes))
}

/// Whether two sheets have the same headers, and the same names among those or in a column. The sheets of two
/// constituencies have the same stations and accounts around different people.
pub(crate) fn are_alike(one: &OpenTable, other: &OpenTable) -> bool {
    let is_name = |column: &&Column| {
        column.kind == Kind::Figure && !column.name.is_empty() && column.header.is_none() && column.account.is_none()
    };
    let share_labels = |(own, theirs): (&Column, &Column)| {
        let labels: BTreeSet<_> = own.texts[1..].iter().collect();
        own.kind == Kind::Text && 2 * theirs.texts.iter().filter(|text| labels.contains(text)).count() > labels.len()
    };
    let columns = &one.table.columns;
    // A name that has lost its figure looks like a title, and gives its sheet a column for those.
    let [own, theirs] = [one, other]
        .map(|open| open.headers.iter().take(open.table.title_column().map_or(usize::MAX, |titles| titles.at)));
    let frame = |open: &OpenTable| {
        let is_person = |column: &&Column| is_name(column) && is_personal_name(&column.name);
        let (people, frame): (Vec<_>, Vec<_>) = open.table.columns.iter().partition(is_person);
        (people.len() > 1).then(|| frame.into_iter().map(|column| column.name.clone()).collect::<Vec<_>>())
    };
    (own.eq(theirs)
        && (columns.iter().filter(is_name).count() > 1 || columns.iter().zip(&other.table.columns).any(share_labels)))
        || frame(one).is_some_and(|own| frame(other) == Some(own))
}

pub(crate) fn are_sheets(results: &[TableReading]) -> bool {
    results.len() > 1 && results.iter().all(|taken| taken.open.files[0].path == results[0].open.files[0].path)
}

/// Whether the candidates of these sheets are people, and each has voters of its own, unlike the votes for several
/// offices: the sheets are numbered as groups are, or their votes differ too much in number.
pub(crate) fn have_own_voters(results: &[TableReading]) -> bool {
    let sums = || results.iter().map(|taken| votes(taken).into_values().map(u128::from).sum::<u128>());
    let options = results.iter().flat_map(TableReading::contests).flat_map(|contest| &contest.options);
    let mut names = options.map(|(_, name, _)| name).filter(|name| role(name).is_none());
    names.all(|name| is_personal_name(name) && !has(name, "party"))
        && !results.iter().any(|taken| may_be_occasion(&label(taken)))
        && (results.iter().all(|taken| has_digit(&label(taken)))
            || sums().min().zip(sums().max()).is_some_and(|(least, most)| 100 * least < SAME_VOTERS_PERCENT * most))
}

/// Whether the number of a sheet may be that of a year, a day, a seat or a repeated vote. `Grade 7` is a group of voters.
fn may_be_occasion(sheet: &str) -> bool {
    has_digit(sheet)
        && (sheet.split(|sign: char| !sign.is_ascii_digit()).any(|digits| digits.len() == "1999".len())
            || !sheet.contains(char::is_alphabetic)
            || ["month", "elects", "papers", "occasion", "senate-seat", "role"]
                .iter()
                .any(|meaning| is_named(sheet, meaning)))
}

/// Whether each sheet is a station by its name, or another station by its title. In a referendum, so are numbered
/// sheets with different voters, since questions are put to the same voters.
pub(crate) fn are_stations(results: &[TableReading], choices: &DraftChoices) -> bool {
    let voters = |taken: &TableReading| {
        let is_numbered =
            choices.kind == DraftKind::Referendum && has_digit(&label(taken)) && !is_named(&label(taken), "motion");
        taken
            .contests()
            .flat_map(|contest| &contest.accounts)
            .find(|(account, _)| is_numbered && *account == Account::Electors)
            .map(|(_, voters)| *voters)
    };
    let is_station = |label: String| {
        Word::Poll.begins(label.trim_start_matches(|sign: char| !sign.is_alphabetic())) || is_named(&label, "station")
    };
    choices.has_sheet_for_each_station()
        || results.iter().map(label).all(is_station)
        || results.iter().map(voters).collect::<Option<BTreeSet<_>>>().is_some_and(|voters| voters.len() > 1)
        || results.iter().filter_map(|taken| station_in_title(taken, 0)).collect::<BTreeSet<_>>().len() == results.len()
}

/// Whether the tables are sheets that each hold one place of the election's single contest. Sheets named as rounds or
/// referendum questions are not places.
pub(crate) fn are_places(results: &[TableReading], choices: &DraftChoices) -> bool {
    let is_referendum = choices.kind == DraftKind::Referendum;
    let title = |taken: &TableReading| taken.contests().map(|contest| contest.title.clone()).next();
    // Nobody stands in two constituencies, so sheets with the same candidates are the stations of one.
    let are_named = are_stations(results, choices);
    let are_stations = choices.decides()
        && results.iter().all(|taken| {
            let label = label(taken);
            let is_local = matches!(choices.kind, DraftKind::Maslikhat | DraftKind::MajilisConstituency);
            (are_named || is_local)
                && !is_named(&label, "constituency")
                && title(taken) == title(&results[0])
                && taken.district().is_none()
        });
    let is_place = |taken: &TableReading| {
        let label = label(taken);
        taken.contests().count() == 1
            && round_named(&label).is_none()
            && !(is_referendum && !are_stations && (is_named(&label, "motion") || label.contains(char::is_numeric)))
    };
    let papers: Vec<BTreeSet<String>> = results.iter().map(|taken| votes(taken).into_keys().collect()).collect();
    let all: BTreeSet<&String> = papers.iter().flatten().collect();
    // A district may lack a candidate who has no votes there, but only two names out of many suggest a runoff.
    let is_alike =
        |paper: &BTreeSet<String>| paper.len() == all.len() || (paper.len() > 2 && 2 * paper.len() > all.len());
    are_sheets(results)
        && if choices.has_sheet_for_each_station() {
            results.iter().all(|taken| taken.contests().count() == 1)
        } else {
            (is_one_contest(choices) || is_referendum || are_stations)
                && results.iter().all(is_place)
                && papers.iter().all(is_alike)
        }
}

/// Keeps either the sheet that sums all others or those others, and returns a note about it. Asks if a sheet
/// is named as a total but differs from the sum.
pub(crate) fn remove_summary(
    results: &mut Vec<TableReading>,
    choices: &DraftChoices,
) -> Result<Option<Message>, DraftError> {
    let is_custom = choices.kind == DraftKind::Custom;
    if !are_sheets(results)
        || !choices.decides()
        || (is_custom && (choices.answers() || results.iter().any(|taken| taken.contests().count() > 1)))
    {
        return Ok(None);
    }
    let all: Vec<_> = results.iter().map(votes).collect();
    // A society's sheets with different names are different offices.
    if is_custom && (all.len() < 3 || !all[0].keys().any(|name| all.iter().all(|own| own.contains_key(name)))) {
        return Ok(None);
    }
    let of_others = |at: usize| {
        let mut sums: BTreeMap<String, u64> = BTreeMap::new();
        for (name, votes) in all.iter().enumerate().filter(|(other, _)| *other != at).flat_map(|(_, votes)| votes) {
            let sum = sums.entry(name.clone()).or_default();
            *sum = sum.saturating_add(*votes);
        }
        sums
    };
    let has_own_stations = |at: usize| {
        results[at].table.has_stations()
            && (0..all.len()).all(|other| other == at || results[at].is_apart_from(&results[other]))
    };
    if let Some(at) = (0..all.len()).find(|at| of_others(*at) == all[*at] && !has_own_stations(*at)) {
        let summary = results.remove(at);
        let label = label(&summary);
        // Without the summary, each sheet of a society would fill the seats by itself.
        if is_custom && !are_places(results, choices) {
            *results = vec![summary];
            return Ok(Some(sanitized(&say!(
                "the sheet “{label}” is the sum of the others, and is counted in their place"
            ))));
        }
        return Ok(Some(sanitized(&say!("the sheet “{label}” is the sum of the others, and is not counted again"))));
    }
    let is_total =
        |label: &String| begins_total(&format!("{label} of")) || ends_in_total(label) || has(label, "summary");
    let Some((at, label)) = results.iter().map(label).enumerate().find(|(_, label)| is_total(label)) else {
        return Ok(None);
    };
    let others = of_others(at);
    let names =
        results.iter().flat_map(TableReading::contests).flat_map(|contest| &contest.options).map(|(_, name, _)| name);
    let of = |votes: &BTreeMap<String, u64>, name: &str| votes.get(&key(name)).copied().unwrap_or(0);
    let name = names.into_iter().find(|name| of(&all[at], name) != of(&others, name)).map_or("", String::as_str);
    Err(DraftError::ask(
        results[at].open.called(),
        sanitized(&say!(
            "The sheet “{label}” gives “{name}” {} {0|vote|votes}, and the other sheets together {}. Which is right?",
            of(&all[at], name),
            of(&others, name)
        )),
        [Answer::advice(say!("Correct the file.")), count_only("sheet", &label), leave_out("sheet", &label)],
    ))
}
