//! Says which sheets of a workbook are places of one vote, and which is their summary.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::words::{self, Account, Word, begins_total, ends_in_total, key, norm};
use saylau_draft::ask::common::{correct_file, count_only, leave_out};
use saylau_draft::ask::{Check, DraftError};
use saylau_draft::request::{DraftChoices, DraftKind, is_one_contest};
use saylau_draft::words::choices::{is_personal_name, role};
use saylau_draft::words::figures::{first_number, station_number};
use saylau_draft::words::near::may_be_same_name;
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::{bare_constituency, may_name_vote, number_of};
use saylau_draft::words::{
    choice_key, count_distinct, has, has_any, has_digit, header_role, is_named, is_named_any, sanitized,
};
use saylau_reading::Reading;
use saylau_reading::column::{Column, Kind};
use saylau_reading::disjoint::DisjointSets;
use saylau_statement::{Role, Vote, says_total};
use saylau_tally::message::{Message, say};

use super::reading::{TableReading, label};
use crate::propose::totals::stations::{station_in_title, titles_above};
use crate::state::OpenTable;

/// In any of the votes at one meeting, at least this share of the largest number of votes is cast.
const SAME_VOTERS_PERCENT: u128 = 90;

/// The vote totals of a table, by normalised option name.
fn votes(taken: &TableReading) -> BTreeMap<String, u64> {
    let mut votes = BTreeMap::new();
    for (_, name, more) in taken.reading.options().filter(|(.., votes)| *votes > 0) {
        let sum: &mut u64 = votes.entry(key(name)).or_default();
        *sum = sum.saturating_add(*more);
    }
    votes
}

/// Whether a table may be a copy, a translation or a summary of an `other` that has the same numbers of votes.
pub fn may_repeat(taken: &TableReading, other: &TableReading, choices: &DraftChoices) -> bool {
    let (own, others) = (votes(taken), votes(other));
    let [one, two] = [taken, other].map(label);
    let are_named =
        ["station", "constituency", "region", "motion"].iter().any(|what| is_named(&one, what) && is_named(&two, what));

    let are_two = station_in_title(taken, 0).zip(station_in_title(other, 0)).is_some_and(|(one, two)| one != two)
        || are_named && first_number(&one).zip(first_number(&two)).is_some_and(|(one, two)| one != two);
    // A translation has another script, or spells a person much the same.
    let may_be_one = |one: &String, other: &String| one.is_ascii() != other.is_ascii() || may_be_same_name(one, other);
    let have_own_people = || {
        let others = candidates(other, 0);
        choices.in_constituencies()
            && (taken.open.headers == other.open.headers || are_alike(taken.open, other.open))
            && !candidates(taken, 0).iter().any(|one| others.iter().any(|other| one == other || may_be_one(one, other)))
    };
    !are_two
        && !have_own_people()
        && !taken.is_apart_from(other)
        && own.iter().all(|(name, votes)| others.get(name).is_none_or(|others| others == votes))
}

/// Whether two sheets have the same headers, and the same names among those or in a column. The sheets of two
/// constituencies have the same stations and accounts around different people.
pub fn are_alike(one: &OpenTable, other: &OpenTable) -> bool {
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

/// The choices and the lines of a `reading`, if it has lines or stations. Sheets with the same ones are alike,
/// whatever their headers. Without either, the figures of the candidates may be their expenses.
pub fn form_of(
    open: &OpenTable,
    Reading { contests, facts, .. }: &Reading,
) -> Option<(BTreeSet<String>, BTreeSet<Account>)> {
    let names: BTreeSet<_> = contests.iter().flat_map(|own| &own.options).map(|(_, name, _)| key(name)).collect();
    let rows = contests.iter().flat_map(|own| &own.accounts).map(|(line, _)| *line);
    let columns = open.table.columns.iter().filter_map(|column| column.account);
    let lines: BTreeSet<_> = rows.chain(columns).filter(|line| *line < Account::Total).collect();
    (names.len() > 1 && !facts.ballots && (!lines.is_empty() || open.table.has_stations())).then_some((names, lines))
}

pub fn are_sheets(results: &[TableReading]) -> bool {
    results.len() > 1 && TableReading::share_file(results)
}

/// Whether the candidates of these sheets are people, and each has voters of its own, unlike the votes for several
/// offices: the sheets are numbered as groups are, or their votes differ too much in number.
pub fn have_own_voters(results: &[TableReading]) -> bool {
    let sums = || results.iter().map(|taken| votes(taken).into_values().map(u128::from).sum::<u128>());
    results.iter().all(has_people)
        && !results.iter().any(|taken| may_be_occasion(&label(taken)))
        && (results.iter().all(|taken| has_digit(&label(taken)))
            || sums().min().zip(sums().max()).is_some_and(|(least, most)| 100 * least < SAME_VOTERS_PERCENT * most))
}

/// Whether all candidates have the names of people.
pub fn has_people(taken: &TableReading) -> bool {
    let mut names = taken.reading.names();
    names.all(|name| role(name).is_some() || (is_personal_name(name) && !has(name, "party")))
}

/// The station in a line such as `Polling station: Library` above a table.
pub fn named_station(taken: &TableReading) -> Option<String> {
    titles_above(taken, 0).iter().find_map(|title| {
        let (label, name) = title.split_once([':', ','])?;
        (header_role(label) == Some(Role::Station)).then(|| key(name))
    })
}

/// Whether the number of a sheet may be that of a year, a day, a seat or a repeated vote. `Grade 7` is a group of voters.
pub fn may_be_occasion(sheet: &str) -> bool {
    has_digit(sheet)
        && (sheet.split(|sign: char| !sign.is_ascii_digit()).any(|digits| digits.len() == "1999".len())
            || !sheet.contains(char::is_alphabetic)
            || is_named_any(sheet, &["month", "elects", "papers", "occasion", "senate-seat", "role"]))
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
    // A society's `Poll 2` may be its second question.
    if choices.kind == DraftKind::Custom
        && choices.answers()
        && results.iter().all(|taken| is_named(&label(taken), "occasion") && is_named_as_station(&label(taken)))
    {
        return choices.has_sheet_for_each_station();
    }
    // A corrected protocol has the title of the first.
    let firsts = || results.iter().filter(|taken| !has(&label(taken), "amended"));
    let titles: BTreeSet<_> = firsts().filter_map(|taken| station_in_title(taken, 0)).collect();
    choices.has_sheet_for_each_station()
        || results.iter().all(|taken| is_named_as_station(&label(taken)))
        || results.iter().map(voters).collect::<Option<BTreeSet<_>>>().is_some_and(|voters| voters.len() > 1)
        || (titles.len() == firsts().count() && titles.len() >= results.len().min(2))
}

/// The names that have at least so many `votes` on a sheet, without lines such as "against all".
pub fn candidates(taken: &TableReading, votes: u64) -> BTreeSet<String> {
    let options = taken.reading.options();
    options.filter(|(_, name, own)| *own >= votes && role(name).is_none()).map(|(_, name, _)| key(name)).collect()
}

/// The indices of the sheets, in sets that have no candidate in common. All questions have the same answers.
pub fn by_candidates(results: &[TableReading]) -> Vec<Vec<usize>> {
    let (mut sheets, mut homes) = (DisjointSets::new(results.len()), BTreeMap::new());
    for (at, names) in results.iter().map(|taken| candidates(taken, 0)).enumerate() {
        for name in names.is_empty().then(String::new).into_iter().chain(names) {
            sheets.meet(at, *homes.entry(name).or_insert(at));
        }
    }
    sheets.sets()
}

/// The constituency of each sheet, if the sheets are stations of several. Nobody stands in two constituencies.
pub(crate) fn constituencies(results: &[TableReading], choices: &DraftChoices) -> Option<Vec<String>> {
    let is_place = |taken: &TableReading| {
        taken.contests().count() == 1 && taken.district().is_none() && taken.reading.roles.contests.is_empty()
    };
    if choices.vote() != Vote::Constituencies || choices.has_sheet_for_each_vote() || !are_sheets(results) {
        return None;
    }
    let stated = named_constituencies(results, choices);
    if stated.is_some() || !results.iter().all(is_place) {
        return stated;
    }
    let sets = Some(by_candidates(results)).filter(|sets| (2..results.len()).contains(&sets.len()))?;
    if sets
        .iter()
        .enumerate()
        .any(|(at, set)| sets[..at].iter().any(|other| are_spelt_alike(&results[set[0]], &results[other[0]])))
    {
        return None;
    }
    let mut names: Vec<String> = results.iter().map(label).collect();
    let is_told = choices.has_sheet_for_each_station();
    let rounds: BTreeSet<bool> = names.iter().map(|name| round_named(name) == Some(true)).collect();
    for set in &sets {
        let number = |at: &usize| constituency(&results[*at]);
        // Namesakes may stand in two constituencies.
        let all: BTreeSet<String> = set.iter().flat_map(|at| candidates(&results[*at], 0)).collect();
        let has_most = |at: &usize| 2 * candidates(&results[*at], 0).len() > all.len();
        let are_stations = set.len() == 1 || set.iter().all(|at| is_station(&results[*at]) && has_most(at));
        let name = match &Vec::from_iter(set.iter().filter_map(number).collect::<BTreeSet<_>>())[..] {
            _ if !(is_told || (are_stations && rounds.len() == 1)) => return None,
            [number] => number.clone(),
            [] if !is_told && !have_own_numbers(results) => return None,
            [] if set.len() == 1 && is_told => continue,
            [] if set.len() > 1 => format!("{} … {}", names[set[0]], names[set[set.len() - 1]]),
            districts @ [_, _, ..] if is_told && !districts.iter().any(|name| has_digit(name)) => districts.join(", "),
            _ => return None,
        };
        for at in set {
            names[*at].clone_from(&name);
        }
    }
    Some(names)
}

/// The constituency that a column, the name or a title gives to a whole sheet.
pub fn constituency(taken: &TableReading) -> Option<String> {
    let is_headed =
        |column: &&Column| header_role(&column.name) == Some(Role::Constituency) && !has_digit(&column.name);
    match taken.table.columns.iter().find(is_headed) {
        _ if taken.contests().count() > 1 => None,
        Some(column) => match column.texts[1..].iter().filter(|cell| !says_total(cell)).collect::<Vec<_>>()[..] {
            [only] => Some(bare_constituency(only).to_owned()),
            _ => None,
        },
        None => {
            let mut labels = [label(taken)].into_iter().chain(titles_above(taken, 0));
            labels.find_map(|label| number_of(&label, "constituency")).map(|number| number.to_string())
        }
    }
}

/// The constituencies of stations that each name theirs. Two maslikhats use the same numbers, for other candidates.
fn named_constituencies(results: &[TableReading], choices: &DraftChoices) -> Option<Vec<String>> {
    let names: Vec<String> = results.iter().map(constituency).collect::<Option<_>>()?;
    let mut papers = BTreeMap::new();
    let have_one_paper = results.iter().zip(&names).all(|(taken, name)| {
        let own = candidates(taken, 0);
        !papers.entry(name).or_insert_with(|| own.clone()).is_disjoint(&own)
    });
    // Rural districts are called by the same word, and have the same candidates.
    let alike = |own: &BTreeSet<String>| {
        papers.values().filter(|other| own == *other || own.intersection(other).count() > 1).count()
    };
    let are_unnumbered = !names.iter().any(|name| has_digit(name));
    if (papers.len() > 1 && papers.values().all(|own| alike(own) == papers.len()))
        || (are_unnumbered && papers.values().any(|own| own.len() > 1 && alike(own) > 1))
    {
        return None;
    }
    let rounds: BTreeSet<_> = results.iter().map(|taken| round_named(&label(taken)) == Some(true)).collect();
    let are_stations =
        have_one_paper && papers.len() < names.len() && rounds.len() == 1 && results.iter().all(is_station);
    let has_column =
        || results.iter().all(|taken| !taken.reading.roles.contests.is_empty() || taken.district().is_some());
    let are_several = names.iter().any(|name| *name != names[0]);
    ((are_stations && (are_several || has_column()))
        || (choices.has_sheet_for_each_station() && are_several && has_column()))
    .then_some(names)
}

/// Whether two sheets may only spell their candidates differently: each name has a word of one on the other, and no other
/// word that is written out.
fn are_spelt_alike(one: &TableReading, other: &TableReading) -> bool {
    let words = |name: &str| -> BTreeSet<String> {
        norm(name).split(' ').filter(|word| word.chars().count() > 1).map(str::to_owned).collect()
    };
    let [own, others] = [one, other].map(|taken| {
        let options = taken.reading.options();
        options.filter(|(_, name, _)| role(name).is_none()).map(|(_, name, _)| words(name)).collect::<Vec<_>>()
    });
    own.len() > 1 && own.iter().all(|name| others.iter().any(|other| name.is_subset(other) || other.is_subset(name)))
}

/// Whether each sheet is a station with a number that no other has.
pub fn have_own_numbers<'t>(results: impl IntoIterator<Item = &'t TableReading<'t>>) -> bool {
    let number = |taken: &TableReading| station_number(&label(taken)).or_else(|| station_in_title(taken, 0));
    let mut seen = BTreeSet::new();
    results.into_iter().all(|taken| is_station(taken) && number(taken).is_some_and(|number| seen.insert(number)))
}

/// For each table, whether it has numbered stations that are headed and worded like those of another, and shares none.
pub(crate) fn list_own_stations(results: &[TableReading]) -> Vec<bool> {
    let stations = |taken: &TableReading| {
        let column = &taken.table.columns[*taken.station.last()?];
        let labels = || taken.reading.facts.list.iter().map(|fact| column.text(fact.row as usize));
        // A summary may have numbered districts under the header of the stations.
        let wording = labels().find(|label| has_digit(label))?.split(char::is_numeric).next().map(key);
        Some(((key(&column.name), wording), labels().filter_map(first_number).collect::<BTreeSet<_>>()))
    };
    let all: Vec<_> = results.iter().map(stations).collect();
    let are_own = |at: usize| {
        let Some((header, own)) = &all[at] else { return false };
        let others = all[..at].iter().chain(&all[at + 1..]).flatten();
        let alike: Vec<_> = others.filter(|(other, _)| other == header).collect();
        !alike.is_empty() && alike.iter().all(|(_, numbers)| numbers.is_disjoint(own))
    };
    (0..all.len()).map(are_own).collect()
}

/// Gives the contest on each sheet the name of its constituency, if the sheets are stations of several.
pub fn name_constituencies(results: &mut [TableReading], choices: &DraftChoices) {
    for (name, taken) in constituencies(results, choices).into_iter().flatten().zip(results) {
        taken.reading.contests.iter_mut().for_each(|contest| contest.title.clone_from(&name));
    }
}

pub fn is_station(taken: &TableReading) -> bool {
    (is_named_as_station(&label(taken)) || station_in_title(taken, 0).is_some()) && !is_summary(&label(taken))
}

fn is_named_as_station(sheet: &str) -> bool {
    Word::Poll.begins(sheet.trim_start_matches(|sign: char| !sign.is_alphabetic())) || is_named(sheet, "station")
}

pub fn is_summary(sheet: &str) -> bool {
    begins_total(&format!("{sheet} of")) || ends_in_total(sheet) || has(sheet, "summary")
}

/// Whether the tables are sheets that each hold one place of the election's single contest, or of a constituency.
/// Sheets named as rounds or referendum questions are not places.
pub fn are_places(results: &[TableReading], choices: &DraftChoices) -> bool {
    if !are_sheets(results) || choices.has_sheet_for_each_vote() {
        return false;
    }
    if constituencies(results, choices).is_some() {
        return true;
    }
    if choices.has_sheet_for_each_station() && name_contests(results, choices) {
        return true;
    }
    if have_several_motions(results) || (name_contests(results, choices) && have_several_votes(results)) {
        return are_stations(results, choices) && (may_be_parts(results) || choices.has_sheet_for_each_station());
    }
    let is_referendum = choices.kind == DraftKind::Referendum;
    let title = |taken: &TableReading| taken.contests().map(|contest| contest.title.clone()).next();
    // Nobody stands in two constituencies, so sheets with the same candidates are the stations of one.
    let are_named = are_stations(results, choices);
    let constituency = |taken: &TableReading| number_of(&label(taken), "constituency");
    let is_in_one =
        |taken| are_named && constituency(taken).is_some() && constituency(taken) == constituency(&results[0]);
    let are_stations = choices.decides()
        && results.iter().all(|taken| {
            let label = label(taken);
            let is_local = matches!(choices.kind, DraftKind::Maslikhat | DraftKind::MajilisConstituency);
            (are_named || is_local)
                && (!is_named(&label, "constituency") || is_in_one(taken))
                && title(taken) == title(&results[0])
                && taken.district().is_none()
        });
    let round = round_named(&label(&results[0])).filter(|_| are_named);
    let is_place = |taken: &TableReading| {
        let label = label(taken);
        taken.contests().count() == 1
            && round_named(&label) == round
            && !(is_referendum && !are_stations && (is_named(&label, "motion") || label.contains(char::is_numeric)))
    };
    let papers: Vec<BTreeSet<String>> = results.iter().map(|taken| votes(taken).into_keys().collect()).collect();
    let all: BTreeSet<&String> = papers.iter().flatten().collect();
    // A district may lack a candidate who has no votes there, but only two names out of many suggest a runoff.
    let is_alike =
        |paper: &BTreeSet<String>| paper.len() == all.len() || (paper.len() > 2 && 2 * paper.len() > all.len());
    // At a station, a candidate may have no votes, or a figure that the count has to object to.
    let listed = || results.iter().filter(|taken| taken.set_aside().is_empty()).map(|taken| candidates(taken, 0));
    let have_one_paper = || are_named && count_distinct(listed()) < 2 && papers.iter().any(is_alike);
    if choices.has_sheet_for_each_station() {
        results.iter().all(|taken| taken.contests().count() == 1)
    } else {
        (is_one_contest(choices) || is_referendum || are_stations)
            && results.iter().all(is_place)
            && (papers.iter().all(is_alike) || have_one_paper() || are_ballot_boxes(results))
    }
}

/// Whether the sheets have the ballots of numbered boxes or stations. A small one may have no vote for some candidates.
fn are_ballot_boxes(results: &[TableReading]) -> bool {
    results.iter().all(|taken| taken.reading.facts.ballots) && are_numbered_boxes(results) && fit_one_paper(results)
}

/// Whether tables are named as boxes or stations, and only their numbers tell their names and titles apart.
pub fn are_numbered_boxes(results: &[TableReading]) -> bool {
    let words = |taken: &TableReading| (label(taken) + &titles_above(taken, 0).concat()).replace(char::is_numeric, "");
    let first = label(&results[0]);
    (has_any(&first, &["batch", "station"]))
        && !(may_name_vote(&first) || may_be_occasion(&first))
        && results.iter().all(|taken| words(taken) == words(&results[0]))
        && have_own_numbers(results)
}

/// Whether a column of each sheet says which of several offices or questions its votes are for.
pub fn name_contests(results: &[TableReading], choices: &DraftChoices) -> bool {
    let titles: BTreeSet<_> = results.iter().flat_map(TableReading::contests).map(|contest| &contest.title).collect();
    let is_headed = |taken: &TableReading| matches!(taken.table.at(&taken.reading.roles.contests)[..], [only] if !words::is_constituency(&only.name));
    matches!(choices.kind, DraftKind::Custom | DraftKind::Referendum)
        && titles.len() > 1
        && (choices.answers() || papers(results).len() >= titles.len())
        && results.iter().all(is_headed)
}

/// Whether the sheets each list motions.
pub fn have_several_motions(results: &[TableReading]) -> bool {
    results.iter().all(TableReading::lists_motions) && have_several_votes(results)
}

pub fn have_several_votes(results: &[TableReading]) -> bool {
    results.iter().any(|taken| taken.contests().count() > 1)
}

/// Keeps either the sheet that sums all others or those others, and returns a note about it. Asks if a sheet
/// is named as a total but differs from the sum.
pub fn remove_summary(results: &mut Vec<TableReading>, choices: &DraftChoices) -> Result<Option<Message>, DraftError> {
    let is_custom = choices.kind == DraftKind::Custom;
    if !are_sheets(results)
        || !choices.decides()
        || choices.has_sheet_for_each_vote()
        || (is_custom
            && (choices.answers() || have_several_votes(results))
            && results.iter().filter(|taken| is_station(taken)).count() + 1 != results.len()
            && !choices.has_sheet_for_each_station())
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
    // A station with its number counts, whatever its figures.
    let are_stations = have_own_numbers(&*results) && results.iter().all(|taken| is_named_as_station(&label(taken)));
    if let Some(at) = (0..all.len()).find(|at| !are_stations && of_others(*at) == all[*at] && !has_own_stations(*at)) {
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
    // The first page of a table may be named after the results.
    let are_pages = LazyCell::new(|| list_own_stations(results));
    let is_named_so = |(at, label): &(usize, String)| is_summary(label) && !are_pages[*at];
    let Some((at, label)) = results.iter().map(label).enumerate().find(is_named_so) else {
        return Ok(None);
    };
    let others = of_others(at);
    let names = results.iter().flat_map(|taken| taken.reading.options()).map(|(_, name, _)| name);
    let of = |votes: &BTreeMap<String, u64>, name: &str| votes.get(&key(name)).copied().unwrap_or(0);
    let name = names.into_iter().find(|name| of(&all[at], name) != of(&others, name)).map_or("", String::as_str);
    Err(DraftError::ask(
        Check::TotalDiffers,
        results[at].open.called(),
        say!(
            "The sheet “{label}” gives “{name}” {} {0|vote|votes}, and the other sheets together {}. Which is right?",
            of(&all[at], name),
            of(&others, name)
        ),
        [correct_file(), count_only("sheet", &label), leave_out("sheet", &label)],
    ))
}

/// The distinct ballot papers of all contests, each as its set of normalised option names.
pub fn papers(results: &[TableReading]) -> BTreeSet<BTreeSet<String>> {
    let paper = |contest: &saylau_reading::Contest| contest.options.iter().map(|(_, name, _)| key(name)).collect();
    results.iter().flat_map(TableReading::contests).map(paper).collect()
}

/// Whether one of the tables has the choices of all others.
pub fn fit_one_paper(results: &[TableReading]) -> bool {
    let papers = papers(results);
    papers.iter().any(|whole| papers.iter().all(|paper| paper.is_subset(whole)))
}

/// Whether two tables may be parts of one contest: they have the same title, or none, and share two choices, or
/// the only one that either has.
pub fn may_be_parts(results: &[TableReading]) -> bool {
    let share = |one: &TableReading, other: &TableReading| {
        let choices: BTreeSet<(&str, String)> = one.contests().flat_map(titled_choices).collect();
        other.contests().any(|contest| {
            let shared = titled_choices(contest).filter(|choice| choices.contains(choice)).count();
            shared >= choices.len().min(contest.options.len()).clamp(1, 2)
        })
    };
    results.iter().enumerate().any(|(at, one)| results[..at].iter().any(|other| share(one, other)))
}

fn titled_choices(contest: &saylau_reading::Contest) -> impl Iterator<Item = (&str, String)> {
    contest.options.iter().map(|(_, name, _)| (contest.title.as_str(), choice_key(name)))
}
