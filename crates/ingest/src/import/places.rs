//! Finds the constituencies and the stations of a contest.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_i18n::message::msg;
use saylau_tally::Kind;

use super::contests::{Contest, Part};
use super::paper::Paper;
use super::{Answer, Request, Role};
use crate::dictionary::names::{is_mixed_case, key};
use crate::dictionary::words::are_alike;
use crate::questions::asker::Confirm;
use crate::questions::{Asker, Check, listed};
use crate::table::Table;
use crate::table::rows::Column;

/// How many adjacent rows are sampled at a time.
const SAMPLED_ROWS: usize = 64;

/// A function that finds the column with a given role, such as the region, in each table.
type Finder<'f> = &'f dyn Fn(&Table) -> Option<usize>;

type BoxedFinder = Box<dyn Fn(&Table) -> Option<usize>>;

/// Returns the columns that together name a place in a part.
type Unit<'f> = &'f dyn Fn(&Part) -> Vec<usize>;

/// Returns the code of each place with each label that has votes there, sorted.
fn labels_by_place(part: &Part, places: &Column) -> Vec<(usize, usize)> {
    let mut codes = places.runs(&part.rows).map(|(_, code)| code);
    if let Some(only) = codes.next().filter(|first| codes.all(|code| code == *first)) {
        return part.labels.iter().filter(|(_, (_, votes))| *votes > 0).map(|(label, _)| (only, *label)).collect();
    }
    // In most files the rows of a place are adjacent, so a small cache leaves few duplicates.
    let (mut pairs, mut recent) = (Vec::new(), [(usize::MAX, 0); 256]);
    part.vote.for_each_entry(&part.rows, |row, label, figure| {
        let (pair, slot) = ((places.code(row), label), label % recent.len());
        if figure.is_some_and(|figure| figure > 0) && std::mem::replace(&mut recent[slot], pair) != pair {
            pairs.push(pair);
        }
    });
    // Codes follow the order of the rows, so a stable sort finds long runs.
    pairs.sort_by_key(|(place, _)| *place);
    pairs.chunk_by_mut(|left, right| left.0 == right.0).for_each(<[_]>::sort_unstable);
    pairs.dedup();
    pairs
}

/// Returns the contenders with votes in each place that `place_of` names. Within one part, at most two places with the
/// same names are kept.
fn names_by_place<'p>(parts: &'p [Part], place_of: Unit) -> BTreeMap<String, BTreeSet<&'p str>> {
    let mut all: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for part in parts {
        let contenders: FxHashSet<&str> = part.contenders().collect();
        let places = part.table.joined(&place_of(part));
        let pairs = labels_by_place(part, &places);
        let (mut copies, mut labels) = (FxHashMap::<Vec<usize>, usize>::default(), Vec::new());
        for pairs in pairs.chunk_by(|left, right| left.0 == right.0) {
            labels.clear();
            labels.extend(pairs.iter().map(|(_, label)| *label));
            let copies = if let Some(copies) = copies.get_mut(&labels) {
                copies
            } else {
                copies.entry(labels.clone()).or_default()
            };
            *copies += 1;
            if *copies > 2 && parts.len() == 1 {
                continue;
            }
            let names =
                pairs.iter().filter_map(|(_, label)| part.name(*label)).filter(|name| contenders.contains(name));
            all.entry(places.values[pairs[0].0].clone()).or_default().extend(names);
        }
    }
    all.retain(|_, names| !names.is_empty());
    all
}

/// Like [`names_by_place`], for a few hundred rows from all over each part. Further rows can only add names to a place.
fn sampled_names<'p>(parts: &'p [Part], place_of: Unit) -> BTreeMap<String, BTreeSet<&'p str>> {
    let mut all: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for part in parts.iter().filter(|part| part.rows.len() > 16 * SAMPLED_ROWS) {
        let (columns, contenders) = (place_of(part), FxHashSet::from_iter(part.contenders()));
        let mut rows = part.rows.ranges().iter().flat_map(Range::clone);
        while let Some(first) = rows.nth(part.rows.len() / 8 - SAMPLED_ROWS) {
            for row in std::iter::once(first).chain(rows.by_ref().take(SAMPLED_ROWS - 1)) {
                let cells = columns.iter().map(|column| part.table.cell(row, *column)).filter(|cell| !cell.is_empty());
                let voted = part.vote.entries(row).filter(|(_, figure)| *figure > Some(0));
                let names = voted.filter_map(|(label, _)| part.name(label)).filter(|name| contenders.contains(name));
                all.entry(cells.collect::<Vec<_>>().join("/")).or_default().extend(names);
            }
        }
    }
    all.retain(|_, names| !names.is_empty());
    all
}

/// Returns `true` if a few rows already show that the places connect all names, and that most names are in several.
fn are_names_shared(parts: &[Part], place_of: Unit) -> bool {
    let places = sampled_names(parts, place_of);
    let all = || parts.iter().flat_map(Part::contenders).collect::<BTreeSet<_>>();
    are_names_local(&places) == Some(false) && separate_groups(&places) == [all()]
}

/// Returns whether most names occur in only one place, or `None` unless there are several places.
fn are_names_local(places: &BTreeMap<String, BTreeSet<&str>>) -> Option<bool> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    places.values().flatten().for_each(|name| *counts.entry(name).or_default() += 1);
    (places.len() > 1).then(|| 2 * counts.values().filter(|places| **places > 1).count() < counts.len())
}

/// Returns whether most names of a part occur in only one constituency or area, or `None` unless it has several.
pub(crate) fn has_own_names(part: &Part) -> Option<bool> {
    let column = part.table.column(Role::Constituency).or(part.table.column(Role::Place))?;
    are_names_local(&names_by_place(std::slice::from_ref(part), &|_| vec![column]))
}

/// Returns the groups of names that no place connects.
fn separate_groups<'p>(places: &BTreeMap<String, BTreeSet<&'p str>>) -> Vec<BTreeSet<&'p str>> {
    let (mut groups, mut group_of) = (Vec::<BTreeSet<&str>>::new(), FxHashMap::<&str, usize>::default());
    for names in places.values() {
        let mut known: Vec<usize> = names.iter().filter_map(|name| group_of.get(name).copied()).collect();
        known.sort_unstable();
        known.dedup();
        let group = known.first().copied().unwrap_or(groups.len());
        groups.resize_with(groups.len().max(group + 1), BTreeSet::new);
        let merged: Vec<&str> = known.iter().skip(1).flat_map(|other| std::mem::take(&mut groups[*other])).collect();
        for name in merged.into_iter().chain(names.iter().copied()) {
            if group_of.insert(name, group) != Some(group) {
                groups[group].insert(name);
            }
        }
    }
    groups.retain(|names| !names.is_empty());
    groups
}

fn set_constituency(contest: &mut Contest, find: Finder) {
    contest.parts.iter_mut().for_each(|part| part.constituency = find(part.table));
}

/// Finds the column that names the constituency in each part of a contest, if it has constituencies.
pub(crate) fn find_constituencies(
    contest: &mut Contest,
    first: Option<&Contest>,
    request: &Request,
    paper: &Paper,
    asker: &mut Asker,
) {
    let (kind, is_custom) = (contest.kind, contest.kind == Kind::Custom);
    let named = |table: &Table| {
        table.column(Role::Constituency).or(if kind == Kind::Senate { table.column(Role::Region) } else { None })
    };
    let all_have = |find: Finder| contest.parts.iter().all(|part| find(part.table).is_some());
    if let Some(first) = first {
        return follow(contest, first, &named);
    }
    let is_stated = request.reading.states(Role::Constituency);
    let has_seats = request.has_local_seats || contest.parts.iter().any(|part| part.table.has(Role::Seats));
    let has_local_papers = request.has_local_papers() && !contest.is_for_lists;
    let must_split = (kind.in_constituencies() && !contest.is_for_lists)
        || (is_custom
            && (is_stated || has_seats || has_local_papers || (contest.terms.choices.is_ranked() && all_have(&named))));
    let may_split = must_split || (is_custom && !contest.is_for_lists && !contest.terms.choices.is_question());
    let by = |find: Finder| names_by_place(&contest.parts, &|part| find(part.table).into_iter().collect());

    if may_split && all_have(&named) {
        let places = by(&named);
        let are_local = are_names_local(&places);
        let are_same = places.len() > 1 && places.values().all(|names| Some(names) == places.values().next());
        let is_documented = |part: &Part| named(part.table).is_some_and(|column| !part.table.is_inferred[column]);
        let would_be_added = !must_split
            && are_local == Some(false)
            && contest.terms.choices.decides()
            && contest.parts.iter().all(is_documented);
        if (are_same && (must_split || (contest.terms.choices.decides() && !paper.is_given())) || would_be_added)
            && !(is_stated || contest.is_for_lists || has_local_papers || contest.terms.choices.is_question())
        {
            ask_about_same_names(contest.parts[0].table, &named, &places, asker);
        }
        let is_filled = |part: &Part| named(part.table).is_some_and(|column| part.is_filled(column));
        if (must_split || are_local == Some(true)) && contest.parts.iter().any(is_filled) {
            return set_constituency(contest, &named);
        }
    }
    if (paper.is_given() && !must_split) || contest.terms.choices.is_question() {
        return;
    }

    let finders = finders(contest);
    if has_seats || has_local_papers {
        let is_listed = |place: &String| {
            request.paper.iter().any(|line| line.constituency.as_deref().is_some_and(|own| key(own) == key(place)))
        };
        let fits = |find: &&BoxedFinder| {
            let places = by(find);
            if has_seats { places.len() > 1 } else { places.keys().all(is_listed) }
        };
        if let Some(find) = finders.iter().find(fits) {
            return set_constituency(contest, find);
        }
    }
    let file = |part: &Part| if contest.parts.len() > 1 { vec![part.table.width()] } else { Vec::new() };
    let all_places = |part: &Part| [part.table.columns_where(Role::is_place), file(part)].concat();
    let is_shared = |find: &BoxedFinder| {
        are_names_shared(&contest.parts, &|part| find(part.table).into_iter().collect()) || by(find).len() < 2
    };
    if are_names_shared(&contest.parts, &all_places) && (!may_split || finders.iter().all(is_shared)) {
        return;
    }
    let places = names_by_place(&contest.parts, &all_places);
    let groups = separate_groups(&places);
    // A few ballots may all be for one candidate.
    let are_ballots = contest.parts.iter().all(Part::contains_ballots);
    let contested = groups.iter().filter(|names| names.len() > 1).count();
    let is_split = groups.len() > 1 && (contested > 1 || !are_ballots);
    let separates = |find: &&BoxedFinder| {
        let places = by(find);
        places.len() == groups.len() && separate_groups(&places).len() == groups.len()
    };
    let are_respelt = is_split && groups[1].iter().all(|name| groups[0].iter().any(|other| are_alike(name, other)));
    let is_place_stated = request.reading.states(Role::Place);
    let splits_itself = is_split && may_split && contested > 0 && !are_respelt && !is_place_stated;
    if splits_itself && let Some(find) = finders.iter().find(separates) {
        return set_constituency(contest, find);
    }
    // Namesakes may connect the constituencies.
    let nearly = if may_split { &finders[..] } else { &[] }.iter().find(|find| {
        let places = by(find);
        are_names_local(&places) == Some(true) && places.values().filter(|names| names.len() > 1).count() > 1
    });
    if is_split || nearly.is_some() {
        let column = nearly.or_else(|| finders.iter().find(separates)).and_then(|find| find(contest.parts[0].table));
        let role = if may_split { Role::Constituency } else { Role::Contest };
        let examples = if is_split { groups.iter().collect() } else { places.values().collect::<Vec<_>>() };
        let apart = (may_split || is_custom).then_some(role).zip(column);
        ask_about_disjoint_names(contest, apart, &examples, asker);
    }
}

/// Asks whether places with different names are separate. `apart` is the column that would separate them, and its role.
fn ask_about_disjoint_names(
    contest: &Contest,
    apart: Option<(Role, usize)>,
    names: &[&BTreeSet<&str>],
    asker: &mut Asker,
) {
    let table = contest.parts[0].table;
    let apart = apart.map(|(role, column)| table.answer(role, &[column], msg!("choice-separate-results")));
    let other = contest.parts.iter().find(|part| {
        !std::ptr::eq(part.table, table)
            && part.contenders().all(|name| contest.parts[0].contenders().all(|own| own != name))
    });
    let skip = other.map(|part| Answer::new([part.table.skip_table()], msg!("choice-skip-file")));
    let [one, another] = [names[0], names[names.len() - 1]].map(|names| listed(names.iter().copied()));
    let text = msg!("ask-disjoint-candidates", one, another);
    let confirm = Confirm { subject: "", meaning: msg!("choice-one-vote") };
    asker.doubt(Check::SeveralVotes, table.name(), text, apart.into_iter().chain(skip), confirm);
}

/// Asks whether constituencies that all have the same names are separate.
fn ask_about_same_names(table: &Table, named: Finder, places: &BTreeMap<String, BTreeSet<&str>>, asker: &mut Asker) {
    let column = [named(table).unwrap_or(0)];
    let text = msg!("ask-identical-constituencies", names = listed(places.values().flatten().copied()));
    let answers = [
        table.answer(Role::Constituency, &column, msg!("choice-yes")),
        table.answer(Role::Place, &column, msg!("choice-no-add-up")),
    ];
    asker.ask(Check::SeveralVotes, table.name(), text, answers);
}

/// Returns the columns that all parts have and that may name a constituency, the likeliest first.
fn finders(contest: &Contest) -> Vec<BoxedFinder> {
    let headers: BTreeSet<&String> = contest
        .parts
        .iter()
        .flat_map(|part| part.table.columns(Role::Place).into_iter().map(|column| &part.table.headers[column]))
        .collect();
    let by_header = |header: &String| {
        let header = header.clone();
        Box::new(move |table: &Table| table.headers.iter().position(|own| *own == header)) as BoxedFinder
    };
    let by_role = |role| Box::new(move |table: &Table| table.column(role)) as BoxedFinder;
    let mut finders = vec![by_role(Role::Constituency)];
    finders.extend(headers.into_iter().map(by_header));
    finders.extend([by_role(Role::Region), Box::new(|table: &Table| Some(table.width())), by_role(Role::Station)]);
    finders.retain(|find| contest.parts.iter().all(|part| find(part.table).is_some()));

    finders
}

/// Gives a runoff the constituencies of its first round.
fn follow(contest: &mut Contest, first: &Contest, named: Finder) {
    if first.parts.iter().all(|part| part.constituency.is_none()) {
        return;
    }
    let known: BTreeSet<String> = first.papers.iter().map(|paper| key(&paper.constituency)).collect();
    for part in &mut contest.parts {
        let table = part.table;
        let has_known = |column: &usize| part.rows.iter().all(|row| known.contains(&key(table.cell(row, *column))));
        let areas = table.columns_where(|role| role.is_place() && role != Role::Station);
        part.constituency = named(table).or_else(|| areas.into_iter().chain([table.width()]).find(has_known));
    }
}

/// Returns the cells of a column in the rows of a part, each with its first row.
pub(crate) fn distinct<'p>(part: &'p Part, column: &'p Column) -> Vec<(&'p str, usize)> {
    let mut is_seen = vec![false; column.values.len()];
    let mut first = Vec::new();
    column.for_each_code(&part.rows, |rows, code| {
        if !std::mem::replace(&mut is_seen[code], true) {
            first.push((column.values[code].as_str(), rows.start));
        }
    });
    first
}

/// Finds the columns that name a station: its own, and those of the areas that it repeats in.
pub(crate) fn find_stations(contest: &mut Contest, paper: &Paper, asker: &mut Asker) {
    let has_several_files = contest.parts.iter().any(|part| !std::ptr::eq(part.table, contest.parts[0].table));
    for part in &mut contest.parts {
        let table = part.table;
        let areas = table.columns_where(Role::is_place).into_iter().chain(part.constituency);
        let is_filled = |column: &usize| part.is_filled(*column);
        let mut station: Vec<usize> = table.columns(Role::Station).into_iter().filter(is_filled).collect();
        if station.is_empty() {
            let finest = areas.filter(is_filled).max_by_key(|column| part.cells(*column).len());
            station.extend(finest.or((has_several_files || !part.contains_ballots()).then_some(table.width())));
        }
        part.station = station;
    }
    let depth = contest.parts.iter().map(|part| part.table.columns(Role::Place).len()).max().unwrap_or(0);
    let area = |part: &Part, level: usize| match level {
        0 => part.constituency.or(part.table.column(Role::Constituency)),
        1 => part.table.column(Role::Region),
        _ => part.table.columns(Role::Place).get(level - 2).copied(),
    };
    let mut added = vec![0; contest.parts.len()];
    for level in 0..depth + 2 {
        let repeats = is_in_two_areas(&contest.parts, |part| area(part, level));
        if repeats {
            for (part, added) in contest.parts.iter_mut().zip(&mut added) {
                if let Some(column) = area(part, level).filter(|column| !part.station.contains(column)) {
                    part.station.insert(*added, column);
                    *added += 1;
                }
            }
        }
    }
    for part in &contest.parts {
        ask_about_empty(part, asker);
        ask_about_renamed(part, paper, asker);
    }
    find_restarts(&mut contest.parts);
    contest.spellings = spellings(&contest.parts, paper);
}

/// Returns `true` if a station occurs in two areas. `area` finds a part's area column.
fn is_in_two_areas(parts: &[Part], area: impl Fn(&Part) -> Option<usize>) -> bool {
    let located: Vec<_> =
        parts.iter().filter_map(|part| Some((part, area(part)?, part.table.joined(&part.station)))).collect();
    let (mut keys, mut areas) = (FxHashMap::<String, usize>::default(), FxHashMap::<&str, usize>::default());
    // For the columns of each table: the last code of an area that each station had, plus one.
    let mut known = FxHashMap::default();
    located.iter().any(|(part, column, stations)| {
        let (cells, mut key_of) = (&part.table.rows.columns[*column], FxHashMap::default());
        let last = known
            .entry((std::ptr::from_ref(part.table), *column, &part.station))
            .or_insert_with(|| vec![0; stations.values.len()]);
        cells.runs(&part.rows).any(|(rows, code)| {
            stations.runs_in(rows).any(|(rows, station)| {
                if std::mem::replace(&mut last[station], code + 1) == code + 1 {
                    return false;
                }
                let next = keys.len();
                let own =
                    *key_of.entry(code).or_insert_with(|| *keys.entry(key(cells.cell(rows.start))).or_insert(next));
                *areas.entry(&stations.values[station]).or_insert(own) != own
            })
        })
    })
}

/// Asks about rows that have votes and no station or constituency.
fn ask_about_empty(part: &Part, asker: &mut Asker) {
    let table = part.table;
    let is_uneven = |row: usize| table.rows.uneven.binary_search_by_key(&row, |(row, _)| *row).is_ok();
    let lacks = |row: usize, column: usize| {
        table.cell(row, column).is_empty()
            && (part.contains_ballots() || Some(column) == part.constituency || Some(&column) == part.station.last())
    };
    for &column in part.station.iter().rev().chain(&part.constituency).filter(|column| table.has_empty(**column)) {
        let Some(row) = part.rows.iter().find(|row| lacks(*row, column) && !is_uneven(*row)) else { continue };
        let counted = (part.contains_ballots() && Some(column) != part.constituency)
            .then(|| table.answer(Role::None, &[column], msg!("choice-ignore-column")));
        let skipped = Answer::new(
            [table.skip_option(column, "")],
            if table.contains_ballots() { msg!("choice-skip-rows") } else { msg!("choice-sum-rows") },
        );
        let advice = Answer::advice(msg!("hint-fill-in-place"));
        let text = msg!("ask-row-without-place", column = table.label(column));
        return asker.ask(Check::Reading, table.place(row), text, counted.into_iter().chain([skipped, advice]));
    }
}

/// Asks about a constituency of totals that `--same` names, since only those of ballots are renamed.
fn ask_about_renamed(part: &Part, paper: &Paper, asker: &mut Asker) {
    if part.contains_ballots() {
        return;
    }
    let Some(column) = part.constituency else { return };
    for (cell, row) in part.cells(column) {
        let name = paper.respelt_place(cell);
        if name != cell {
            let text = msg!("same-cannot-rename");
            asker.ask(
                Check::Reading,
                part.table.place(row),
                text,
                [Answer::advice(msg!("hint-rename-in-file", name, cell))],
            );
        }
    }
}

/// Finds the stations, areas or files in which ballot numbers restart: most of them begin with the same number.
fn find_restarts(parts: &mut [Part]) {
    let units: [Unit; 4] = [
        &|part| part.station.clone(),
        &|part| part.constituency.into_iter().collect(),
        &|part| part.table.column(Role::Region).into_iter().collect(),
        &|part| vec![part.table.width()],
    ];
    let restarts = |unit: &&Unit| {
        let mut lowest: BTreeMap<String, u64> = BTreeMap::new();
        for part in parts.iter().filter(|part| part.contains_ballots() && part.table.has(Role::Ballot)) {
            let places = part.table.joined(&unit(part));
            let mut own = vec![u64::MAX; places.values.len()];
            part.rows.iter().for_each(|row| own[places.code(row)] = own[places.code(row)].min(part.table.lowest[row]));
            for (place, own) in places.values.iter().zip(own).filter(|(_, own)| *own < u64::MAX) {
                lowest.entry(place.clone()).and_modify(|known| *known = own.min(*known)).or_insert(own);
            }
        }
        let least = lowest.values().min();
        lowest.len() > 1 && 2 * lowest.values().filter(|own| Some(*own) == least).count() > lowest.len()
    };
    // If files restart, a number must still be unique in its station, which two files may share.
    let unit = units.iter().position(|unit| restarts(&unit)).map(|unit| units[unit % 3]);
    for part in parts {
        part.within = if part.table.within.is_empty() {
            unit.map_or_default(|unit| unit(part))
        } else {
            part.table.within.clone()
        };
    }
}

/// Maps the other spellings of each place on ballots to the first in the alphabet, or to the name that `--same` gives.
fn spellings(parts: &[Part], paper: &Paper) -> BTreeMap<String, String> {
    let mut all: BTreeSet<(usize, &str)> = BTreeSet::new();
    for part in parts.iter().filter(|part| part.contains_ballots()) {
        let columns = [part.constituency, part.table.column(Role::Region), part.station.last().copied()];
        for (level, column) in columns.into_iter().enumerate().filter_map(|(level, column)| Some((level, column?))) {
            all.extend(part.cells(column).into_iter().map(|(cell, _)| (level, cell)));
        }
    }
    let mut usual: FxHashMap<(usize, String), &str> = FxHashMap::default();
    let mut found = BTreeMap::new();
    let mut all = Vec::from_iter(all);
    all.sort_by_key(|(_, cell)| !is_mixed_case(cell));
    for (level, cell) in all {
        let name = paper.respelt_place(cell);
        let name = *usual.entry((level, key(name))).or_insert(name);
        if name != cell && cell.contains(char::is_alphabetic) {
            found.insert(cell.to_owned(), name.to_owned());
        }
    }
    found
}
