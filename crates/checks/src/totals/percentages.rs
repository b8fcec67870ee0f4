//! Works out from a table's own percentages whether votes are missing from it.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use saylau_draft::words::choices::abstains;
use saylau_draft::words::{sanitized, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_reading::column::{Column, Kind};
use saylau_reading::facts::Fact;
use saylau_reading::words::Account as Line;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

/// Percentages of more than this many times the votes are of something else, such as a larger place.
const MAX_BASE_FACTOR: u128 = 2;

/// The warning for the first place whose percentages are of more ballots than it has.
pub fn missing_votes(taken: &TableReading) -> Option<Message> {
    let (table, facts) = (taken.table, &taken.reading.facts);
    let is_share = |column: &&Column| column.kind == Kind::Share || column.name.contains('%');
    let shares: Vec<&Column> = table.columns.iter().filter(is_share).collect();
    if shares.is_empty() || !taken.open.applied.skipped.is_empty() {
        return None;
    }
    let column_of = |fact: &Fact| {
        let name = &facts.choices[fact.choice as usize].text;
        let follows_name = |share: &&Column| share.at > 0 && table.columns[share.at - 1].name == *name;
        shares.iter().copied().find(|share| !taken.is_wide() || follows_name(share))
    };
    let mut places: BTreeMap<_, Vec<&Fact>> = BTreeMap::new();
    for fact in &facts.list {
        places.entry((fact.contest, fact.place)).or_default().push(fact);
    }
    let in_all = sum(facts.list.iter().filter(|fact| facts.is_choice(fact)).map(|fact| fact.figure));
    places.into_values().find_map(|figures| {
        let (votes, lines): (Vec<&Fact>, Vec<&Fact>) = figures.into_iter().filter(|fact| fact.figure > 0).partition(|fact| facts.is_choice(fact));
        let [first, _, ..] = votes[..] else { return None };
        let row = first.row as usize;
        let base = votes.iter().try_fold(0..=u128::MAX, |all, fact| {
            let own = bases(fact.figure, column_of(fact)?.text(fact.row as usize))?;
            Some(*all.start().max(own.start())..=*all.end().min(own.end()))
        })?;
        let is_cast = |fact: &&&Fact| matches!(facts.choices[fact.choice as usize].account, None | Some(Line::Invalid | Line::Other))
            || abstains(&facts.choices[fact.choice as usize].text);
        let invalid = taken.accounts.get(&Account::Invalid).into_iter().flatten().map(|at| table.columns[*at].number(row));
        let elsewhere = taken.elsewhere.of(first);
        let invalid = invalid.chain(elsewhere.and_then(|lines| lines.get(&Account::Invalid).copied()));
        let ballots = sum(votes.iter().chain(lines.iter().filter(is_cast)).map(|fact| fact.figure).chain(invalid));
        // The table may state the base itself, as its voters or ballots.
        let stated = lines.iter().map(|fact| fact.figure).chain(table.columns.iter().map(|column| column.number(row))).chain([in_all]);
        let mut stated = stated.chain(elsewhere.into_iter().flat_map(|lines| lines.values().copied()));
        let (ballots, least) = (u128::from(ballots), *base.start());
        if base.is_empty() || !(ballots + 1..MAX_BASE_FACTOR * ballots).contains(&least) || stated.any(|figure| base.contains(&figure.into())) {
            return None;
        }
        let (header, (_, line)) = (&column_of(first)?.name, table.place(table.lines[row]));
        Some(sanitized(&say!("this outcome holds if no votes are missing: the percentages under “{header}” in line {line} are of at least {least} ballots, and the table has {ballots} there")))
    })
}

/// The numbers of which `votes` are the printed percentage, rounded either way.
fn bases(votes: u64, printed: &str) -> Option<RangeInclusive<u128>> {
    let number = printed.trim_end_matches(['%', ' ']);
    let (whole, decimals) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let decimals = decimals.get(..4).unwrap_or(decimals);
    let share: u128 = format!("{whole}{decimals}").parse::<u32>().ok()?.into();
    let scaled = u128::from(votes) * 100 * 10_u128.pow(u32::try_from(decimals.len()).ok()?);
    Some(scaled.div_ceil(share + 1)..=scaled.checked_div(share.saturating_sub(1)).unwrap_or(u128::MAX))
}
