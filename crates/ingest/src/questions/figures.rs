//! Checks the figures of a count against each other, and against the totals that the files state.

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, msg};
use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::finding::{Code, Finding, Severity};

use super::asker::{Confirm, account_name, with_option};
use super::question::Answer;
use super::{Asker, Check};
use crate::count::findings::controls::last_component;
use crate::count::loaded::Loaded;
use crate::count::unstated::ballots_cast;
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::figures::stated_total;
use crate::table::paths::file_name;
use crate::table::{Shape, Table};

/// The values of `--confirm` that say how a date such as `6/9/2024` is read.
pub(crate) const DAY_FIRST: &str = "ballot-repeated=day-first";
pub(crate) const MONTH_FIRST: &str = "ballot-repeated=month-first";

pub(super) fn check(loaded: &Loaded, tables: &[Table], asker: &mut Asker) {
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        if contest.votes_each == 1 {
            check_unexplained(count, tables, asker);
        }
        check_unnumbered(count, tables, asker);
        check_accounts(loaded, count, contest.votes_each, tables, asker);
    }
    for finding in &loaded.findings {
        let station = finding.station.as_ref().map_or("", |station| station.as_str());
        if finding.code == Code::VoterRepeated
            && !loaded.acceptances.iter().any(|acceptance| acceptance.covers(finding))
        {
            let (text, answers) = if finding.text("keep").is_some() {
                let order = [(MONTH_FIRST, msg!("choice-month-first")), (DAY_FIRST, msg!("choice-day-first"))];
                let [month, day] = order.map(|(entry, meaning)| with_option("confirm", entry, meaning));
                (msg!("ask-times-of-voter"), [month, day, Answer::advice(msg!("hint-correct-times"))])
            } else {
                let answers = [
                    ("last", msg!("choice-keep-last")),
                    ("first", msg!("choice-keep-first")),
                    ("every", msg!("choice-keep-all")),
                ];
                (msg!("ask-repeated-voter"), answers.map(|(keep, meaning)| with_option("keep", keep, meaning)))
            };
            asker.ask(Check::BallotRepeated, place(finding, tables), text, answers);
        } else if let Some(names) = finding.text("names")
            && finding.code == Code::NamesAlike
        {
            let advice = Answer::advice(msg!("hint-spell-consistently"));
            let place = place_of_station(names.split(['“', '”']).nth(1).unwrap_or(names), tables);
            asker.doubt(
                Check::NamesAlike,
                place,
                msg!("ask-lookalike-names", names),
                [advice],
                Confirm { subject: "places", meaning: msg!("choice-different") },
            );
        } else if finding.code == Code::StationSumOfOthers
            && finding.severity != Severity::Blocking
            && (words::is(station, "country") || !is_round(loaded, finding))
        {
            ask_about_station(station, msg!("ask-sum-station", station), tables, asker);
        }
    }
    if let ([count], [table]) = (&loaded.counts[..], tables) {
        check_stated(table, count, loaded.election.contests[0].votes_each, asker);
    }
}

/// Returns the place of a finding, with the file named as the user gave it.
pub(super) fn place(finding: &Finding, tables: &[Table]) -> String {
    let Some(place) = &finding.place else { return String::new() };
    let table = tables.iter().find(|table| table.stored_name == place.file);
    table.map_or_else(|| format!("{}:{}", place.file, place.line), |table| table.head.at(place.line))
}

/// Returns `true` if all figures at the station of a finding are multiples of ten.
fn is_round(loaded: &Loaded, finding: &Finding) -> bool {
    let counts = loaded.counts.iter().filter(|count| Some(&count.contest) == finding.contest.as_ref());
    let mut stations =
        counts.flat_map(|count| &count.stations).filter(|station| Some(&station.station) == finding.station.as_ref());
    stations.all(|station| {
        station
            .count
            .votes
            .iter()
            .copied()
            .chain(station.count.accounts.values().map(|figure| figure.sum))
            .all(|figure| figure % 10 == 0)
    })
}

/// Returns the table, column and location at which a table of totals names a station.
fn find<'t>(station: &str, tables: &'t [Table]) -> Option<(&'t Table, usize, String)> {
    let name = last_component(station);
    let columns = tables
        .iter()
        .flat_map(|table| table.columns_where(Role::is_place).into_iter().map(move |column| (table, column)));
    let mut columns = columns.filter(|(table, _)| table.shape != Some(Shape::Ballots));
    let (table, column) =
        columns.find(|(table, column)| table.rows.columns[*column].values.iter().any(|cell| cell == name))?;
    Some((table, column, table.place_of(column, |cell| cell == name)))
}

fn place_of_station(station: &str, tables: &[Table]) -> String {
    find(station, tables)
        .map(|(.., place)| place)
        .or_else(|| Some(tables.first()?.head.name.clone()))
        .unwrap_or_default()
}

fn ask_about_station(station: &str, text: Message, tables: &[Table], asker: &mut Asker) {
    let name = last_component(station);
    let skipped = find(station, tables)
        .map(|(table, column, _)| Answer::new([table.skip_option(column, name)], msg!("choice-is-sum")));
    asker.doubt(
        Check::StationIsTotal,
        place_of_station(station, tables),
        text,
        skipped,
        Confirm { subject: station, meaning: msg!("choice-is-station") },
    );
}

/// Returns the sum of a station's votes.
pub(super) fn votes(station: &StationCount) -> u128 {
    station.count.votes.iter().copied().map(u128::from).sum()
}

/// Asks about a station without a number that sums those named after it, or is much larger than all numbered ones.
fn check_unnumbered(count: &ContestCount, tables: &[Table], asker: &mut Asker) {
    let is_numbered = |station: &&StationCount| last_component(station.station.as_str()).contains(char::is_numeric);
    let (mut numbered, others): (Vec<_>, Vec<_>) = count.stations.iter().partition(is_numbered);
    numbered.sort_by_key(|station| station.station.as_str());
    let largest = if numbered.len() > others.len() { numbered.iter().copied().map(votes).max() } else { None };
    if !numbered.is_empty() {
        for station in others {
            let name = station.station.as_str();
            // `Oakton` may sum `Oakton 1` and `Oakton 2`.
            let after = &numbered[numbered.partition_point(|other| other.station.as_str() < name)..];
            let parts: Vec<u128> = after
                .iter()
                .take_while(|other| other.station.as_str().starts_with(name))
                .map(|other| votes(other))
                .collect();
            let text = if parts.len() > 1 && votes(station) == parts.iter().sum() {
                msg!("ask-sum-station", station = name)
            } else if largest.is_some_and(|largest| 2 * votes(station) >= 3 * largest.max(1)) {
                msg!("ask-oversized-station", name)
            } else {
                continue;
            };
            if find(name, tables).is_some() {
                ask_about_station(name, text, tables, asker);
            }
        }
    }
}

/// Asks if over a tenth of the ballots are neither votes nor stated to be invalid.
fn check_unexplained(count: &ContestCount, tables: &[Table], asker: &mut Asker) {
    let lacking = || count.stations.iter().filter(|station| !station.count.accounts.contains_key(&Account::Invalid));
    let sums =
        lacking().filter_map(|station| Some((u128::from(station.count.account(Account::InBoxes)?), votes(station))));
    let (ballots, votes) = sums.fold((0, 0), |(ballots, votes), own| (ballots + own.0, votes + own.1));
    if let Some(first) = lacking().next()
        && 10 * votes < 9 * ballots
    {
        let text = msg!("ask-mostly-invalid", ballots = ballots.to_string(), votes = votes.to_string());
        let advice = Answer::advice(msg!("hint-add-candidate-votes"));
        asker.doubt(
            Check::TotalDiffers,
            place_of_station(first.station.as_str(), tables),
            text,
            [advice],
            Confirm { subject: "ballots", meaning: msg!("choice-are-invalid") },
        );
    }
}

/// Compares the count with the totals above or below its table.
fn check_stated(table: &Table, count: &ContestCount, votes_each: u64, asker: &mut Asker) {
    for row in table.head.titles.iter().chain(&table.notes) {
        let Some((account, stated)) = stated_total(row) else { continue };
        let figure = |station: &StationCount| match account {
            Account::InBoxes | Account::Issued => Some(ballots_cast(&station.count, votes_each)),
            Account::Valid if votes_each == 1 => station.count.votes_cast().ok(),
            Account::Invalid | Account::Blank => station.count.account(account).or(Some(0)),
            _ => station.count.account(account),
        };
        let counted: Option<u128> = count.stations.iter().map(|station| figure(station).map(u128::from)).sum();
        if let Some(counted) = counted.filter(|counted| *counted != u128::from(stated)) {
            let text =
                msg!("ask-stated-figure", stated, account = account_name(account), counted = counted.to_string());
            let advice = Answer::advice(msg!("hint-copy-figure"));
            asker.doubt(
                Check::TotalDiffers,
                table.head.at(row.line),
                text,
                [advice],
                Confirm { subject: &file_name(&table.head.path), meaning: msg!("choice-table-right") },
            );
        }
    }
}

/// Asks about a station with over 5% more votes than voters.
pub(super) fn check_voters(loaded: &Loaded, asker: &mut Asker) {
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        for station in unblocked(loaded, count) {
            let Some(voters) = station.count.account(Account::OnList).filter(|voters| *voters > 0) else { continue };
            let (name, cast) = (station.station.as_str(), votes(station));
            if 100 * cast > 105 * u128::from(voters) * u128::from(contest.votes_each) {
                let finding = loaded
                    .findings
                    .iter()
                    .find(|finding| finding.station.as_ref() == Some(&station.station) && finding.place.is_some());
                let text = msg!("ask-votes-exceed-voters", name, cast = cast.to_string(), voters);
                let advice = Answer::advice(msg!("hint-correct-figure"));
                asker.doubt(
                    Check::VotersDiffer,
                    finding.map_or_default(|finding| place(finding, &[])),
                    text,
                    [advice],
                    Confirm { subject: name, meaning: msg!("choice-is-right") },
                );
            }
        }
    }
}

/// Asks about a station with over 5% more ballots than it issued, and about one that has voters and only zeros.
fn check_accounts(loaded: &Loaded, count: &ContestCount, votes_each: u64, tables: &[Table], asker: &mut Asker) {
    let has_votes = count.stations.iter().any(|station| votes(station) > 0);
    for station in unblocked(loaded, count) {
        let (name, account) = (station.station.as_str(), |account| station.count.account(account));
        let cast = || ballots_cast(&station.count, votes_each);
        let (check, text) = match (account(Account::Issued), account(Account::OnList)) {
            (Some(issued @ 1..), _)
                if account(Account::InBoxes).is_none() && 100 * u128::from(cast()) > 105 * u128::from(issued) =>
            {
                (Check::VotersDiffer, msg!("ask-votes-exceed-issued", name, cast = cast(), issued))
            }
            // Nobody may come to a very small station.
            (None | Some(0), Some(voters @ 100..)) if has_votes && votes(station) == 0 && cast() == 0 => {
                (Check::FigureMissing, msg!("ask-station-of-zeros", name, voters))
            }
            _ => continue,
        };
        if let Some((.., place)) = find(name, tables) {
            asker.doubt(
                check,
                place,
                text,
                [Answer::advice(msg!("hint-correct-figure"))],
                Confirm { subject: name, meaning: msg!("choice-is-right") },
            );
        }
    }
}

/// Returns the stations without a blocking finding, which would stop the count or has been accepted.
fn unblocked<'a>(loaded: &'a Loaded, count: &'a ContestCount) -> impl Iterator<Item = &'a StationCount> {
    let blocking = loaded
        .findings
        .iter()
        .filter(|finding| finding.severity == Severity::Blocking && finding.contest.as_ref() == Some(&count.contest));
    let blocked: BTreeSet<_> = blocking.filter_map(|finding| finding.station.as_ref()).collect();
    count.stations.iter().filter(move |station| !blocked.contains(&station.station))
}
