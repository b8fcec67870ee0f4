//! Makes the ballot papers of a contest, from the one that the user gave or from the names in the files.

use std::collections::BTreeSet;

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_i18n::message::{Message, msg};
use saylau_sources::natural::natural;
use saylau_sources::nearest::nearest;
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::sort::CompactSort;

use super::contests::{BallotPaper, Contest, Part, is_contender};
use super::paper::{Paper, key};
use super::places::distinct;
use super::{Answer, Argument, Candidate, Request, Role, words};
use crate::checks::{Asker, Check, listed};

/// The constituency of a contest that needs one, if nothing names it.
const UNNAMED: &str = "1";

/// A name in the files, with its first location.
struct Found<'p> {
    name: &'p str,
    part: &'p Part<'p>,
    label: usize,
    has_votes: bool,
}

/// Fills in the ballot papers of a contest. `is_one_of_several` says that the user's paper may serve other contests too.
pub(crate) fn fill(
    contest: &mut Contest,
    first: Option<&Contest>,
    is_one_of_several: bool,
    request: &Request,
    paper: &Paper,
    asker: &mut Asker,
) {
    let found = names_by_constituency(contest);
    let is_listed = found.iter().flat_map(|(_, names)| names).any(|found| paper.line(found.name).is_some());
    let is_given = paper.is_given() && (is_listed || !is_one_of_several);
    let has_local_lines = (!contest.is_for_lists || request.has_local_seats)
        && request.paper.iter().any(|line| line.constituency.is_some());
    let lines = known_lines(first, if is_given { request.paper } else { &[] }, has_local_lines);
    let is_runoff = first.is_some() || request.is_paper_of_first_round;
    let by_place: FxHashMap<String, usize> =
        lines.iter().enumerate().map(|(index, (place, _))| (key(place), index)).collect();
    let is_whole =
        !is_runoff && (has_local_lines || (found.len() == 1 && (!is_one_of_several || contest.is_for_lists)));

    let mut papers = Vec::new();
    for (constituency, names) in &found {
        let has_a_name = |(_, own): &&(String, Vec<&str>)| {
            names.iter().any(|found| is_contender(found.name) && own.contains(&found.name))
        };
        let by_names =
            || {
                constituency.is_empty().then(|| lines.iter().find(has_a_name)).flatten().or(lines
                    .first()
                    .filter(|_| lines.len() == 1 && (constituency.is_empty() || lines[0].0.is_empty())))
            };
        let own = by_place.get(&key(constituency)).map(|index| &lines[*index]).or_else(by_names);
        if own.is_none() && !lines.is_empty() {
            let (known, part) = (
                listed(lines.iter().map(|(place, _)| place.as_str())),
                names.first().map_or(&contest.parts[0], |found| found.part),
            );
            let text = msg!("constituency-name-unknown", constituency, known);
            asker.ask(
                if is_runoff { Check::Rounds } else { Check::ChoiceUnknown },
                part.table.head.name.clone(),
                text,
                [],
            );
            continue;
        }
        let is_kept = |found: &&Found| found.has_votes || !is_runoff;
        let in_files: FxHashSet<&str> = names.iter().filter(is_kept).map(|found| found.name).collect();
        let on_paper: FxHashSet<&str> = own.into_iter().flat_map(|(_, own)| own).copied().collect();
        let mut options: Vec<String> = match own {
            Some((_, own)) => {
                own.iter().filter(|name| is_whole || in_files.contains(**name)).map(|name| (*name).to_owned()).collect()
            }
            None => Vec::new(),
        };
        for found in names.iter().filter(|found| !on_paper.contains(found.name)) {
            let role = words::option_role(found.name);
            let is_allowed = if request.choices.is_question() {
                matches!(role, OptionRole::Yes | OptionRole::No) && own.is_none()
            } else {
                own.is_none() || role == OptionRole::AgainstAll || paper.is_others(found.name)
            };
            // A table may keep a column of zeros for a candidate of the first round.
            if is_allowed || (!found.has_votes && !is_runoff && paper.line(found.name).is_some()) {
                options.push(found.name.to_owned());
            } else if found.has_votes || !is_runoff {
                ask_about_name(found, own.map_or(&["yes", "no"][..], |(_, own)| own), is_runoff, asker);
            }
        }
        if request.choices.is_question() {
            add_missing_answer(&mut options);
        } else if names.is_empty() && options.is_empty() {
            let answer = Answer::new([Argument::placeholder("candidates", "FILE")], msg!("choice-names-or-table"));
            asker.ask(
                Check::ChoiceUnknown,
                contest.parts[0].table.head.name.clone(),
                msg!("ask-candidates-missing"),
                [answer],
            );
        }
        let constituency =
            if constituency.is_empty() { own.map_or_default(|(place, _)| place.clone()) } else { constituency.clone() };
        papers.push(BallotPaper { constituency, names: options, ..BallotPaper::default() });
    }
    if !is_runoff && has_local_lines && contest.parts.iter().all(|part| part.constituency.is_some()) {
        let counted: FxHashSet<String> = papers.iter().map(|paper| key(&paper.constituency)).collect();
        let uncounted = lines.iter().filter(|(place, _)| !counted.contains(&key(place)));
        papers.extend(uncounted.map(|(place, names)| BallotPaper {
            constituency: place.clone(),
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            ..BallotPaper::default()
        }));
    }
    check_unplaced(contest, &found, asker);
    if let ([only], true) = (&mut papers[..], contest.kind.in_constituencies()) {
        only.constituency = Some(std::mem::take(&mut only.constituency))
            .filter(|place| !place.is_empty())
            .unwrap_or_else(|| UNNAMED.to_owned());
    }
    (contest.papers, contest.is_paper_given) = (papers, is_given || request.choices.is_question());
    add_figures(contest, asker);
}

/// Asks about votes without a constituency if other votes have one.
fn check_unplaced(contest: &Contest, found: &[(String, Vec<Found>)], asker: &mut Asker) {
    if found.len() > 1 && found.iter().any(|(place, _)| place.is_empty()) {
        let part = contest.parts.iter().find(|part| part.constituency.is_none()).unwrap_or(&contest.parts[0]);
        let answer = Answer::new([Argument::placeholder("column", "constituency=N")], msg!("choice-named-in-column"));
        asker.ask(Check::Reading, part.table.head.name.clone(), msg!("ask-which-constituency"), [answer]);
    }
}

/// Returns the names in each constituency that the first round has, or else the `given` ballot paper.
fn known_lines<'a>(
    first: Option<&'a Contest>,
    given: &'a [Candidate],
    has_local_lines: bool,
) -> Vec<(String, Vec<&'a str>)> {
    let mut lines: Vec<(String, Vec<&str>)> = Vec::new();
    if let Some(first) = first {
        lines.extend(
            first
                .papers
                .iter()
                .map(|paper| (paper.constituency.clone(), paper.names.iter().map(String::as_str).collect())),
        );
    } else {
        let mut known = FxHashMap::default();
        for line in given.iter().filter(|line| line.constituency.is_some() == has_local_lines) {
            let constituency = line.constituency.clone().unwrap_or_default();
            let index = *known.entry(key(&constituency)).or_insert(lines.len());
            lines.extend((index == lines.len()).then(|| (constituency, Vec::new())));
            lines[index].1.push(&line.name);
        }
    }
    lines
}

/// Returns the constituency of a row, in its usual spelling.
pub(crate) fn constituency_of<'c>(contest: &'c Contest, part: &'c Part, row: usize) -> &'c str {
    let cell = part.constituency.map_or("", |column| part.table.rows.cell(row, column));
    contest.spellings.get(cell).map_or(cell, String::as_str)
}

/// Returns the names in each constituency: in the order of the table for totals, and of the alphabet for ballots.
fn names_by_constituency<'c>(contest: &'c Contest) -> Vec<(String, Vec<Found<'c>>)> {
    let (mut all, mut places) = (Vec::<(String, Vec<Found>)>::new(), FxHashMap::default());
    for part in &contest.parts {
        let column = part.table.joined(part.constituency.as_slice());
        let (mut place_of, mut seen) = (vec![None; column.values.len()], FxHashMap::<(usize, usize), bool>::default());
        let mut order = Vec::new();
        for row in &part.rows {
            let place = *place_of[column.code(row)].get_or_insert_with(|| {
                let name = constituency_of(contest, part, row);
                let place = *places.entry(name).or_insert(all.len());
                all.extend((place == all.len()).then(|| (name.to_owned(), Vec::new())));
                place
            });
            // The header of a single constituency names its candidates, even above empty cells.
            let headed =
                if part.constituency.is_none() && order.is_empty() { part.vote.question.candidates.len() } else { 0 };
            (0..headed).map(|label| (label, None)).chain(part.vote.entries(row)).for_each(|(label, figure)| {
                *seen.entry((place, label)).or_insert_with(|| {
                    order.push((place, label));
                    false
                }) |= figure.is_some_and(|figure| figure > 0);
            });
        }
        for (place, label) in order {
            let Some(name) = part.name(label).filter(|name| !name.is_empty()) else { continue };
            all[place].1.push(Found { name, part, label, has_votes: seen[&(place, label)] });
        }
    }
    let is_by_cells =
        contest.parts.iter().all(|part| part.contains_ballots() && part.vote.question.candidates.is_empty());
    for (_, names) in &mut all {
        let with_votes: BTreeSet<&str> = names.iter().filter(|found| found.has_votes).map(|found| found.name).collect();
        let mut seen = BTreeSet::new();
        names.retain(|found| found.has_votes == with_votes.contains(found.name) && seen.insert(found.name));
        if is_by_cells {
            names.compact_sort_by(|left, right| natural(left.name, right.name));
        }
    }
    all.compact_sort_by(|(left, _), (right, _)| natural(left, right));
    all
}

fn ask_about_name(found: &Found, paper: &[&str], is_runoff: bool, asker: &mut Asker) {
    let (written, table) = (&found.part.vote.labels[found.label], found.part.table);
    let meant = paper
        .iter()
        .copied()
        .find(|name| words::are_alike(written, name))
        .or_else(|| nearest(written, paper.iter().copied()));
    let mut answers = vec![
        match meant {
            Some(meant) => Answer::new([Argument::same(written, meant)], msg!("choice-same-name")),
            None => Answer::new(
                [Argument { has_placeholder: true, ..Argument::same(written, "NAME") }],
                msg!("choice-spelling-of"),
            ),
        },
        Answer::new([Argument::new("invalid", written)], msg!("choice-spoilt-ballots")),
    ];
    let column = found.part.vote.column_of(found.label);
    let ignored = if found.label < found.part.vote.question.candidates.len() {
        table.column_option(Role::None, &[column])
    } else {
        table.skip_option(column, written)
    };
    answers.extend((!table.is_turned).then(|| Answer::new([ignored], msg!("choice-skip-value"))));
    let paper = listed(paper.iter().copied());
    let text: Message = if is_runoff {
        msg!("ask-not-in-first-round", written, paper)
    } else {
        msg!("ask-not-on-ballot", written, paper)
    };
    asker.ask(Check::ChoiceUnknown, found.part.place_of(found.label), text, answers);
}

/// Adds the answer that nobody gave, which has no row.
fn add_missing_answer(options: &mut Vec<String>) {
    let is_latin = options.iter().all(|name| name.is_ascii());
    for (role, names) in [(OptionRole::Yes, ["Да", "Yes"]), (OptionRole::No, ["Нет", "No"])] {
        if options.iter().all(|name| words::option_role(name) != role) {
            options.push(names[usize::from(is_latin)].to_owned());
        }
    }
    options.compact_sort_by_key(|name| words::option_role(name) != OptionRole::Yes);
}

/// Adds the seats of each constituency, and the voters that ballots repeat in all rows of a station.
fn add_figures(contest: &mut Contest, asker: &mut Asker) {
    let mut figures: Vec<(Role, String, String, u64)> = Vec::new();
    for part in &contest.parts {
        let table = part.table;
        let voters = table.column(Role::Account(Account::OnList)).filter(|_| part.contains_ballots());
        for (column, place) in [(table.column(Role::Seats), part.constituency.as_slice()), (voters, &part.station)] {
            let Some((column, role)) = column.and_then(|column| Some((column, table.roles[column]?))) else { continue };
            let places = table.joined(place);
            let pairs = table.joined(&[place, &[column]].concat());
            let mut known = FxHashMap::default();
            for (_, row) in
                distinct(part, &pairs).into_iter().filter(|(_, row)| !table.rows.cell(*row, column).is_empty())
            {
                match words::figure(table.rows.cell(row, column)) {
                    Some(figure) if *known.entry(places.code(row)).or_insert(figure) == figure => {
                        figures.push((
                            role,
                            constituency_of(contest, part, row).to_owned(),
                            places.cell(row).to_owned(),
                            figure,
                        ));
                    }
                    _ => {
                        let text = msg!(
                            "place-figure-inconsistent",
                            column = table.label(column),
                            cell = table.rows.cell(row, column)
                        );
                        let ignored =
                            Answer::new([table.column_option(Role::None, &[column])], msg!("choice-column-not-needed"));
                        asker.ask(
                            Check::Reading,
                            table.place(row),
                            text,
                            [Answer::advice(msg!("hint-correct-file")), ignored],
                        );
                    }
                }
            }
        }
    }
    figures.sort();
    figures.dedup();
    let is_single = contest.papers.len() == 1;
    let mut papers: FxHashMap<String, &mut BallotPaper> = contest
        .papers
        .iter_mut()
        .map(|paper| (if is_single { String::new() } else { paper.constituency.clone() }, paper))
        .collect();
    for (role, constituency, _, figure) in figures {
        if let Some(paper) = papers.get_mut(if is_single { "" } else { constituency.as_str() }) {
            let sum = if role == Role::Seats { &mut paper.seats } else { &mut paper.voters };
            *sum = Some(sum.unwrap_or(0).saturating_add(figure));
        }
    }
    let has_seats = contest.papers.iter().any(|paper| paper.seats.is_some());
    if let Some(paper) = contest.papers.iter().find(|paper| has_seats && paper.seats.is_none()) {
        let text = msg!("seats-row-missing", constituency = paper.constituency);
        let place = contest.parts[0].table.head.name.clone();
        asker.ask(Check::FigureMissing, place, text, [Answer::advice(msg!("hint-correct-file"))]);
    }
}
