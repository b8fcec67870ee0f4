//! Checks that ballots are divided into constituencies as their names suggest.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use saylau_draft::ask::common::{add_constituencies, add_up, count_only, each_file_elects, each_sheet_alone};
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::request::DraftKind;
use saylau_guess::propose::ballots::contests::{Contest, Election, ONLY_CONSTITUENCY, Part, Vote};
use saylau_guess::propose::ballots::names::Meaning;
use saylau_guess::propose::ballots::table::{ALL, NEARLY_ALL};
use saylau_guess::propose::ballots::{BallotSet, roles};
use saylau_guess::propose::{BallotContext, Stop};
use saylau_statement::compile::visible;
use saylau_statement::{Role, documented};
use saylau_tally::message::{Message, say};

use crate::rivals;

/// With fewer ballots on average, two files of one vote may have no name in common by chance.
const BALLOTS_PER_FILE: u64 = 10;

pub fn check(election: &Election, all: &[BallotSet], asking: &BallotContext, ledger: &mut Ledger) -> Result<(), Stop> {
    for contest in &election.contests {
        if let Some(paper) = contest.papers.iter().find(|paper| paper.options.is_empty()) {
            return Err(asking.unclear(
                Check::MissingCandidate,
                say!(
                    "nobody is chosen on the ballots of “{}”; list who stands there with --candidates FILE",
                    visible(&paper.constituency)
                ),
                [],
            ));
        }
        if asking.choices.kind == DraftKind::Custom {
            check_society(contest, all, asking, ledger)?;
        } else {
            check_constituencies(contest, all, asking, ledger)?;
        }
    }
    check_constituency_option(election, all, asking)
}

/// Asks the user if the constituencies look wrong: the stations of one fall into sets with no candidate in common, or
/// the same candidates stand in all of them.
fn check_constituencies(
    contest: &Contest,
    all: &[BallotSet],
    asking: &BallotContext,
    ledger: &mut Ledger,
) -> Result<(), Stop> {
    let BallotSet { table, roles, .. } = &all[contest.parts[0].table];
    if contest.follows.is_some() {
        return Ok(());
    }
    let offered = || -> Vec<Answer> {
        if contest.in_constituencies {
            let are_sheets = all.iter().all(|read| read.files.are_sheets);
            let paths: BTreeSet<_> = all.iter().flat_map(|read| &read.files.paths).collect();
            let sheets = all.iter().flat_map(|read| &read.files.dialects).filter_map(|dialect| dialect.sheet.as_ref());
            let mut apart: Vec<_> = if paths.len() > 1 || are_sheets {
                vec![each_file_elects()]
            } else {
                sheets.map(|sheet| count_only("sheet", sheet)).collect()
            };
            apart.push(add_constituencies());
            roles::column_suggestions(table, "constituency", &roles.places).into_iter().chain(apart).collect()
        } else {
            rivals::other_kinds()
        }
    };
    if let Some((sets, same)) =
        disjoint_name_sets(contest, all, false).filter(|_| !contest.is_closed || contest.in_constituencies)
    {
        return Err(asking.ask(
            Check::DifferentBallotPapers,
            rivals::question(&sets, contest.in_constituencies),
            same.into_iter().chain(offered()),
        ));
    }
    let files = || contest.parts.iter().map(|part| &all[part.table].table).map(|table| &table.columns[table.file()]);
    let is_open = contest.in_constituencies
        && contest.parts.iter().all(|part| part.area.is_none())
        && !files().any(|files| files.is_told);
    if let Some((sets, _)) = is_open.then(|| disjoint_name_sets(contest, all, true)).flatten() {
        let is_sure =
            roles.stations.is_none() && !files().flat_map(|files| &files.values).any(|name| rivals::may_be_part(name));
        if ledger.report(&asking.file, rivals::doubt(&sets, is_sure, [each_file_elects(), add_up()])) {
            return Ok(ledger.ensure_settled()?);
        }
    }
    let is_lists = |part: &&Part| {
        let read = &all[part.table];
        part.area.is_some_and(|area| {
            let [place, choice] = [area, part.choice].map(|at| documented(&read.table.columns[at].header));
            let is_stated = choice == Some(Role::Choice)
                && (place == Some(Role::Constituency)
                    || (place == Some(Role::Region) && asking.choices.kind == DraftKind::Senate));
            !is_stated
                && !read.table.columns[area].is_told
                && read.confined_per_mille(part.choice, area) < ALL - NEARLY_ALL
        })
    };
    match contest.parts.iter().find(is_lists).filter(|_| contest.papers.len() > 1 && contest.vote != Vote::List) {
        Some(Part { table, area: Some(area), .. }) => {
            let column = &all[*table].table.columns[*area];
            Err(asking.ask(
                Check::VoteSplit,
                say!(
                    "“{}” is headed as the constituency, but the same names stand in all of them. Is it one?",
                    column.display_name()
                ),
                [
                    Answer::new([Argument::column("constituency", column.option())], say!("yes, each elects its own")),
                    Answer::new(
                        [Argument::column(
                            if *area < all[*table].table.file() { "none" } else { "station" },
                            column.option(),
                        )],
                        say!("no, the ballots are of one constituency"),
                    ),
                    Answer::new([Argument::new("kind", "majilis-list")], say!("these are party lists")),
                ],
            ))
        }
        _ => Ok(()),
    }
}

/// Asks about files or sheets of a society's vote that have no candidate in common, though each has enough ballots. Of
/// such stations it warns.
fn check_society(
    contest: &Contest,
    all: &[BallotSet],
    asking: &BallotContext,
    ledger: &mut Ledger,
) -> Result<(), Stop> {
    let sets = || contest.parts.iter().map(|part| &all[part.table]);
    let files: usize = sets().map(|read| read.files.paths.len()).sum();
    let has_stations = sets().any(|read| read.roles.stations.is_some());
    let is_open = asking.choices.decides()
        && contest.follows.is_none()
        && asking.hints.candidates.is_none()
        && (files > 1 || has_stations)
        && sets().all(|read| !read.is_export() && read.files.told[read.table.file()].is_none())
        && sets().flat_map(|read| &read.table.ballots).sum::<u64>() >= BALLOTS_PER_FILE * files as u64
        && !contest.meanings.values().any(|meaning| matches!(meaning, Meaning::Several(_)));
    let Some((names, same)) = &is_open.then(|| disjoint_name_sets(contest, all, false)).flatten() else {
        return Ok(());
    };

    let sheets = sets().flat_map(|read| &read.files.dialects).filter_map(|dialect| dialect.sheet.as_deref());
    // Marks under different names cannot be added up.
    let together = same.clone().or_else(|| (!contest.is_closed).then(add_up));
    let ways = together.into_iter().chain([each_sheet_alone()]).chain(sheets.map(|sheet| count_only("sheet", sheet)));
    let doubt = rivals::doubt(names, !has_stations, ways);
    // Places seem to have different candidates until it is settled which names are the same.
    if doubt.is_question() {
        ledger.ensure_settled()?;
    }
    if ledger.report(&asking.file, doubt) {
        ledger.ensure_settled()?;
    }
    Ok(())
}

/// Fails if the user named a constituency column although every contest is counted nationwide.
fn check_constituency_option(election: &Election, all: &[BallotSet], asking: &BallotContext) -> Result<(), Stop> {
    let mut columns = all.iter().flat_map(|read| &read.table.columns);
    match columns.find(|column| column.is_told && column.hint == Some(Role::Constituency)) {
        Some(column) if election.contests.iter().all(|contest| !contest.in_constituencies) => Err(asking.refuse(say!(
            "`--column constituency={}`: this vote is counted in the nation as a whole; remove this setting",
            column.option()
        ))),
        _ => Ok(()),
    }
}

/// Finds two sets of candidates in one constituency that share no polling station, and formats them for a question.
/// If the search `is_wide`, a set may be a sole candidate, and two may share a namesake.
fn disjoint_name_sets(contest: &Contest, all: &[BallotSet], is_wide: bool) -> Option<([Message; 2], Option<Answer>)> {
    let options = contest.papers.iter().flat_map(|paper| {
        paper
            .options
            .iter()
            .filter(|one| one.role.is_none())
            .map(move |one| (paper.constituency.as_str(), one.name.as_str()))
    });
    let options: Vec<(&str, &str)> = options.collect();
    let numbers: BTreeMap<(&str, &str), usize> = options.iter().copied().zip(0..).collect();
    let (mut places, mut votes) = (Vec::new(), vec![0_u64; options.len()]);
    for part in &contest.parts {
        let BallotSet { table, roles, .. } = &all[part.table];
        let choice = &table.columns[part.choice];
        let station = |group| roles.stations.map_or(table.inputs[group] as usize, |at| table.columns[at].code(group));
        let (mut own, mut known) = (BTreeMap::<_, Vec<usize>>::new(), FxHashMap::default());
        for group in part.groups() {
            let area = part.area.map(|area| table.columns[area].code(group));
            let number = *known.entry((choice.code(group), area)).or_insert_with(|| {
                let Some(Meaning::Name(name)) = contest.meanings.get(&choice.values[choice.code(group)]) else {
                    return None;
                };
                numbers
                    .get(&(
                        part.area.zip(area).map_or(ONLY_CONSTITUENCY, |(at, code)| &table.columns[at].values[code]),
                        name.as_str(),
                    ))
                    .copied()
            });
            if let Some(number) = number {
                own.entry((station(group), area)).or_default().push(number);
                votes[number] = votes[number].saturating_add(table.ballots[group]);
            }
        }
        places.extend(own.into_values());
    }
    let mut sets = rivals::sets(&places, &votes);
    // Files may be the piles of one box, sorted by their choice.
    if !is_wide || sets.iter().all(|set| set.len() == 1) {
        sets.retain(|set| set.len() > 1);
    } else if sets.len() == 1 {
        sets = rivals::sets_without_namesake(&places, &votes)?;
    }
    let pair = sets.windows(2).find(|pair| options[pair[0][0]].0 == options[pair[1][0]].0)?;
    let (pair, name) = ([&pair[0][..], &pair[1]], |name: usize| options[name].1);
    Some((rivals::quoted(pair, name), rivals::same_people(pair, name)))
}
