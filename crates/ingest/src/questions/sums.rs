//! Asks about rows of totals that may count the same votes again, and about figures that are not in votes.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_i18n::message::msg;

use super::Check;
use super::asker::{Asker, Confirm, listed, skip_rows};
use super::columns::vote_columns;
use super::question::Answer;
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::evidence::place_sums;
use crate::table::{Shape, Table};

pub(super) fn check(table: &Table, asker: &mut Asker) {
    let votes = vote_columns(table);
    for &column in votes.iter().filter(|column| words::has(&table.headers[**column], "unit")) {
        let (text, advice) =
            (msg!("ask-votes-unit", column = table.label(column)), Answer::advice(msg!("hint-exact-votes")));
        asker.doubt(
            Check::NotANumber,
            table.header_place(),
            text,
            [advice],
            Confirm { subject: "unit", meaning: msg!("choice-holds-votes") },
        );
    }
    if table.is_turned {
        return;
    }
    check_running_totals(table, &votes, asker);
    let places = table.columns_where(Role::is_place).into_iter().filter(|column| *column < table.width());
    if let Some(station) = places.max_by_key(|column| table.rows.columns[*column].values.len()) {
        check_extended_names(table, station, asker);
        check_neighbours(table, station, &votes, asker);
    }
    for column in table.open_where(|column| words::has(&table.headers[*column], "method")) {
        check_ways(table, column, &votes, asker);
    }
}

/// Asks about a station such as `102 (repeat)` beside `102`.
fn check_extended_names(table: &Table, column: usize, asker: &mut Asker) {
    for value in table.filled(column) {
        let name = value.text.as_ref();
        let extends = |(at, _): (usize, &str)| {
            let (other, rest) = (name[..at].trim_end_matches([' ', '-', ',']), &name[at..]);
            (words::has(rest, "again")
                && table.rows.columns[column]
                    .values
                    .iter()
                    .any(|cell| cell == other && !cell.is_empty() && !table.leaves_out(column, cell)))
            .then_some(other)
        };
        if let Some(other) = name.match_indices([' ', '(', '_', '-']).find_map(extends) {
            let answers = [skip_rows(table, column, other), skip_rows(table, column, name)];
            let (place, text) = (table.place_of(column, |cell| cell == name), msg!("ask-station-again", name, other));
            asker.doubt(
                Check::PartsOverlap,
                place,
                text,
                answers,
                Confirm { subject: name, meaning: msg!("choice-different-votes") },
            );
        }
    }
}

/// Asks about an unnumbered place that sums its neighbours, and about places that sum all those above them.
fn check_neighbours(table: &Table, column: usize, votes: &[usize], asker: &mut Asker) {
    let is_unnumbered = |name: &str| !name.contains(char::is_numeric);
    if table.counted.len() < 4 || !table.filled(column).iter().any(|name| is_unnumbered(&name.text)) {
        return;
    }
    let sums = place_sums(table, &table.rows.columns[column], votes);
    let mut before = vec![0_u64];
    for sum in &sums {
        before.push(before[before.len() - 1].wrapping_add(sum.digest));
    }
    let index_of: FxHashMap<u64, usize> = before.iter().enumerate().map(|(index, sum)| (*sum, index)).collect();
    let name = |index: usize| table.cell(sums[index].row, column);
    for (index, sum) in sums.iter().enumerate().filter(|(index, sum)| {
        !sum.is_round && sum.large > 1 && is_unnumbered(name(*index)) && !name(*index).is_empty()
    }) {
        let sums_below = index_of.get(&before[index + 1].wrapping_add(sum.digest)).is_some_and(|end| *end > index + 3);
        let sums_above = index_of.get(&before[index].wrapping_sub(sum.digest)).is_some_and(|start| start + 2 < index);
        let repeats_until = index_of.get(&before[index].wrapping_mul(2)).filter(|end| index > 2 && **end > index + 1);
        let (text, names) = if sums_below || sums_above {
            (msg!("ask-sum-station", station = name(index)), vec![name(index)])
        } else if let Some(&end) = repeats_until {
            (msg!("ask-sum-of-places", names = listed((index..end).map(name))), (index..end).map(name).collect())
        } else {
            continue;
        };
        let skipped = Answer::new(names.iter().map(|name| table.skip_option(column, name)), msg!("choice-is-sum"));
        asker.doubt(
            Check::StationIsTotal,
            table.place(sum.row),
            text,
            [skipped],
            Confirm { subject: names[0], meaning: msg!("choice-is-station") },
        );
    }
}

/// Asks about a way of voting that is the sum of the others.
fn check_ways(table: &Table, column: usize, votes: &[usize], asker: &mut Asker) {
    let mut ways: BTreeMap<&str, (u64, bool)> = BTreeMap::new();
    for sum in place_sums(table, &table.rows.columns[column], votes) {
        let (digest, is_round) = ways.entry(table.cell(sum.row, column)).or_insert((0, true));
        (*digest, *is_round) = (digest.wrapping_add(sum.digest), *is_round && sum.is_round);
    }
    let all = ways.values().fold(0_u64, |all, (digest, _)| all.wrapping_add(*digest));
    if let Some((&name, _)) =
        ways.iter().find(|(_, (digest, is_round))| ways.len() > 2 && !is_round && digest.wrapping_mul(2) == all)
    {
        let skipped = Answer::new([table.skip_option(column, name)], msg!("choice-is-sum"));
        let (place, text) =
            (table.place_of(column, |cell| cell == name), msg!("ask-sum-of-places", names = listed([name])));
        asker.doubt(
            Check::StationIsTotal,
            place,
            text,
            [skipped],
            Confirm { subject: name, meaning: msg!("choice-count-them") },
        );
    }
}

/// Asks if the votes of every candidate grow from each place to the next, which sorting by size does not achieve.
fn check_running_totals(table: &Table, votes: &[usize], asker: &mut Asker) {
    let grows = |column: &usize| {
        table.counted.iter().map(|row| table.figure(row, *column)).is_sorted_by(|above, below| above < below)
    };
    let is_even = |column: &usize| {
        let step = |row: usize| {
            table
                .figure(table.counted.nth(row + 1), *column)?
                .checked_sub(table.figure(table.counted.nth(row), *column)?)
        };
        step(0) == step(1)
    };
    if table.shape == Some(Shape::Wide)
        && votes.len() > 1
        && table.counted.len() * votes.len() > 15
        && table.counted.len() > 4
        && votes.iter().all(grows)
        && !votes.iter().all(is_even)
    {
        let advice = Answer::advice(msg!("hint-correct-file"));
        asker.doubt(
            Check::StationIsTotal,
            table.name(),
            msg!("ask-running-totals"),
            [advice],
            Confirm { subject: "running", meaning: msg!("choice-own-votes") },
        );
    }
}
