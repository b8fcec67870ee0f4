//! Wide tables with several contests side by side, each under its own heading and with the same choices.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::message::say;

use super::choice_columns::{ContestColumns, Hypothesis, Numbers, grouped, hypotheses, vote_alike};
use super::doubts::only_losers_missing;
use super::wide::read;
use super::{Proof, Proposal};
use crate::column::{Code, Column, Columns, Kind};
use crate::table::Table;
use crate::tolerance::{ALL_BUT_SLIPS, BULK, FIFTH, NEGLIGIBLE, Ratio, TRACE, percent, ratio};
use crate::words::{self, Account, Header, Word};

/// The year in each column's header, if every possible choice has one and several years have several choices. Each year
/// is then a separate election with its own account lines.
pub(super) fn column_years(figures: &[&Column], kinds: &[Numbers]) -> Option<Vec<String>> {
    let years: Vec<String> = figures.iter().map(|column| words::year_of(&column.name).unwrap_or_default()).collect();
    let open = || {
        years
            .iter()
            .zip(kinds)
            .zip(figures)
            .filter(|((_, kind), column)| **kind == Numbers::Open && column.kind == Kind::Figure)
    };
    let mut times: BTreeMap<&str, usize> = BTreeMap::new();
    for ((year, _), _) in open() {
        *times.entry(year).or_default() += 1;
    }
    (times.len() > 1 && !times.contains_key("") && times.values().all(|times| *times > 1)).then_some(years)
}

/// A run of choices belongs to a total if it makes up at least this share of it.
const MIN_SHARE_OF_TOTAL: Ratio = percent(70);

/// For each column, the header of the total it belongs to, if several totals each adjoin a run of columns that makes up
/// most of them. Each total is then a separate election.
pub(super) fn column_totals(figures: &[&Column], kinds: &[Numbers]) -> Option<Vec<String>> {
    let is_total = |at: usize| matches!(kinds[at].account(), Some(Account::Total | Account::Valid | Account::Ballots));
    let is_open = |at: usize| kinds[at] == Numbers::Open && figures[at].kind == Kind::Figure;
    let used: Vec<usize> = (0..figures.len()).filter(|&at| is_total(at) || is_open(at)).collect();
    let first = is_total(*used.first()?);
    let mut of: Vec<String> = vec![String::new(); figures.len()];
    let (mut run, mut total, mut found) = (Vec::new(), None, 0);
    let mut close = |run: &mut Vec<usize>, total: Option<usize>| {
        let total = total?;
        let rows = figures[total].cells.len();
        let sum = |row: usize| run.iter().fold(0_u64, |sum, &at| sum.saturating_add(figures[at].number(row)));
        let most = |row: &usize| {
            let (sum, all) = (sum(*row), figures[total].number(*row));
            sum <= all && ratio(sum, all) >= MIN_SHARE_OF_TOTAL
        };
        let fits = run.len() > 1 && ratio((0..rows).filter(most).count(), rows) > ALL_BUT_SLIPS;
        for at in run.drain(..).chain([total]) {
            figures[total].name.clone_into(&mut of[at]);
        }
        fits.then_some(())
    };
    for at in used {
        if !is_total(at) {
            run.push(at);
            continue;
        }
        if first && total.is_none() && run.is_empty() {
            total = Some(at);
            continue;
        }
        close(&mut run, if first { total.replace(at) } else { Some(at) })?;
        found += 1;
    }
    if first {
        close(&mut run, total)?;
        found += 1;
    }
    (found > 1 && run.is_empty()).then_some(of)
}

/// Alternating columns must start within this many numeric columns.
const MAX_LEADING_COLUMNS: usize = 60;

/// For each column, the header of the total it belongs to, if the last columns alternate between two totals, as with a
/// first and a second vote for each party.
pub(super) fn alternating_totals(figures: &[&Column], kinds: &[Numbers]) -> Option<Vec<String>> {
    let rows = figures.first()?.cells.len();
    let sizes: Vec<u128> = figures.iter().map(|column| column.whole()).collect();
    let turn = |first: usize| (first..figures.len()).step_by(2);
    let total = |first: usize| {
        let size: u128 = turn(first).map(|at| sizes[at]).sum();
        let made = |row| turn(first).map(|at| u128::from(figures[at].number(row))).sum::<u128>();
        let is_total =
            |at: &usize| sizes[*at] == size && (0..rows).all(|row| made(row) == u128::from(figures[*at].number(row)));
        (0..first)
            .find(is_total)
            .filter(|_| rows > 2 && turn(first).filter(|at| sizes[*at] > 0 && kinds[*at] == Numbers::Open).count() > 2)
    };
    let both = (2..figures.len().min(MAX_LEADING_COLUMNS))
        .find_map(|first| Some([(first, total(first)?), (first + 1, total(first + 1)?)]))?;
    let mut of = vec![String::new(); figures.len()];
    for (first, total) in both {
        turn(first).chain([total]).for_each(|at| of[at].clone_from(&figures[total].name));
    }
    (figures[both[0].1].name != figures[both[1].1].name).then_some(of)
}

/// A group with up to this many votes may match a total by chance.
const FEW_VOTES: u128 = 1000;

/// Finds contests whose headers differ only in a tag, the first or last word: `SPD_1` and `SPD_2`, `list_ash` and
/// `district_ash`. One contest must add up to a total column; each other must too, or have a similar turnout. `found`
/// are the untagged hypotheses, which may confirm that the figures are votes.
pub(super) fn tagged_contests<'t>(
    figures: &[&'t Column],
    kinds: &[Numbers],
    found: &[Hypothesis],
) -> Option<Hypothesis<'t>> {
    let is_open = |(column, kind): &(&&Column, &Numbers)| {
        column.kind == Kind::Figure && matches!(kind, Numbers::Open | Numbers::Code(Code::Maybe))
    };
    let open: Vec<&Column> = figures.iter().zip(kinds).filter(is_open).map(|(column, _)| *column).collect();
    // Small lists may be numbered alike without being a contest, so compare with the largest column.
    let most = open.iter().map(|column| column.whole()).max()?;
    let total = |group: &ContestColumns| {
        let (size, rows) = (group.columns.whole(), group.columns[0].cells.len());
        let makes = |total: &&&Column| {
            ratio(total.whole().abs_diff(size), size) < NEGLIGIBLE
                && ratio(
                    (0..rows)
                        .filter(|row| total.number(*row) > 0 && total.number(*row) == group.columns.sum_in(*row))
                        .count(),
                    rows,
                ) > BULK
        };
        figures.iter().find(makes).copied().filter(|_| rows > 2 && size > FEW_VOTES && ratio(size, most) > FIFTH)
    };
    [true, false].into_iter().find_map(|last| {
        let all = by_tag(&open, last);
        let is_part = |group: &ContestColumns| {
            words::is_way(&group.title) || words::has_total(&group.title) || words::is_of_sex(&group.title)
        };
        let together: u128 = all.iter().map(|group| group.columns.whole()).sum();
        let is_sum = |size: u128| {
            ratio(size.abs_diff(together), together) < TRACE
                || (all.len() > 2 && ratio((2 * size).abs_diff(together), together) < TRACE)
        };
        let sizes = figures.iter().map(|column| column.whole()).chain(all.iter().map(|group| group.columns.whole()));
        if all.len() < 2 || all.iter().any(is_part) || sizes.into_iter().any(is_sum) {
            return None;
        }
        let totals: Vec<Option<&Column>> = all.iter().map(total).collect();
        let proven = all[totals.iter().position(Option::is_some)?].clone();
        let is_proven = |side: &Hypothesis| side.known && side.groups[0].columns.whole() == proven.columns.whole();
        let known = found.iter().any(is_proven)
            || totals
                .iter()
                .flatten()
                .any(|total| total.account == Some(Account::Valid) || total.header == Some(Header::Votes));
        let groups = all
            .into_iter()
            .zip(totals)
            .filter(|(group, total)| total.is_some() || vote_alike(&[proven.clone(), group.clone()]));
        let groups: Vec<ContestColumns> = groups.map(|(group, _)| group).collect();
        (groups.len() > 1).then_some(Hypothesis { proof: Proof::Sums, groups, known, spare: None })
    })
}

/// Groups columns by the last word of their headers (the first, unless `last`), keeping the groups that have at least
/// three choice names in common with another.
fn by_tag<'t>(columns: &[&'t Column], last: bool) -> Vec<ContestColumns<'t>> {
    let split = |column: &Column| {
        let said = words::norm(&column.name);
        let number = said.trim_end_matches(|letter: char| letter.is_ascii_digit()).len();
        let at = if last { Some(number).filter(|at| *at < said.len()).or(said.rfind(' ')) } else { said.find(' ') }?;
        let [one, other] = <[&str; 2]>::from(said.split_at(at)).map(|half| half.trim().to_owned());
        Some(if last { (other, one) } else { (one, other) })
    };
    let (mut tagged, mut names) = (Vec::new(), BTreeMap::<String, BTreeSet<String>>::new());
    for (column, (tag, name)) in columns.iter().filter_map(|column| Some((*column, split(column)?))) {
        tagged.push((tag.clone(), column));
        names.entry(tag).or_default().insert(name);
    }
    let mut groups = grouped(tagged);
    names.retain(|tag, names| names.len() > 2 && !words::is_before(tag));
    groups.retain(|ContestColumns { title, .. }| {
        names
            .get(title)
            .is_some_and(|own| names.iter().any(|(tag, others)| tag != title && own.intersection(others).count() > 2))
    });
    groups
}

/// Proposes the reading in which each heading is a contest. `above` gives the heading of each of `figures`.
pub(super) fn below_headings<'t>(
    table: &'t Table,
    figures: &[&'t Column],
    kinds: &[Numbers],
    above: &[String],
) -> Vec<Proposal<'t>> {
    let mut titles: Vec<&str> = Vec::new();
    for title in above {
        if !titles.contains(&title.as_str()) {
            titles.push(title);
        }
    }
    // If one heading is the sum of the others, as for voting methods, count only that one.
    let below = |title: &str| -> Vec<(&str, u128)> {
        let columns = figures.iter().zip(above).filter(|(_, above)| *above == title);
        columns.map(|(column, _)| (column.name.as_str(), column.whole())).collect()
    };
    let is_sum = |title: &&str| {
        let parts = titles.iter().filter(|other| other != &title && !other.is_empty() && below(other).len() > 1);
        let parts: Vec<(&str, u128)> = parts.flat_map(|other| below(other)).collect();
        let made =
            |name: &str| parts.iter().filter(|(other, _)| *other == name).map(|(_, figure)| figure).sum::<u128>();
        titles.len() > 2
            && below(title).len() > 1
            && below(title).iter().any(|(_, figure)| *figure > 0)
            && below(title).iter().all(|(name, figure)| made(name) == *figure)
    };
    if let Some(sum) = titles.iter().copied().find(is_sum) {
        titles = vec![sum];
    }
    // Drop headings for seats won.
    if !titles.iter().all(|title| Word::Elect.heads(title)) {
        titles.retain(|title| !Word::Elect.heads(title));
    }
    // Among several headings, columns without one apply to all contests and are not a contest themselves.
    if titles.len() > 2 {
        titles.retain(|title| !title.is_empty());
    }
    // Drop the previous election's results, shown for comparison.
    let (before, mut titles): (Vec<&str>, Vec<&str>) = titles.into_iter().partition(|title| words::is_before(title));
    if titles.is_empty() {
        titles.clone_from(&before);
    }
    let alone = titles.len() == 1;
    let mut all = Hypothesis { proof: Proof::Sums, groups: Vec::new(), known: true, spare: None };
    let mut named = titles.iter().filter(|title| !title.is_empty() && below(title).len() > 1).peekable();
    let called_votes = named.peek().is_some() && named.all(|title| words::header(title) == Some(Header::Votes));
    let mut spare = None;
    let mut unread = Vec::new();
    for title in titles {
        let part: Vec<usize> = (0..figures.len()).filter(|&at| above[at] == title).collect();
        if part.len() < 2 {
            continue;
        }
        let columns: Vec<&Column> = part.iter().map(|&at| figures[at]).collect();
        let of_part: Vec<Numbers> = part.iter().map(|&at| kinds[at]).collect();
        let Some(side) = hypotheses(table, &columns, &of_part).into_iter().next() else { continue };
        let accounts = of_part.iter().filter_map(|kind| kind.account());
        all.known &= side.known || accounts.into_iter().any(|account| account < Account::Total);
        let stated = columns.iter().find(|column| column.account == Some(Account::Valid));
        let lacks = |stated: &&&Column| {
            side.proof < Proof::Sums
                && !side.groups.first().is_some_and(|group| only_losers_missing(&group.columns, stated))
        };
        if let Some(stated) = stated.filter(lacks) {
            unread.push(say!("“{title}” isn't counted: its columns don't add up to “{}”", stated.name));
            spare.get_or_insert(side.groups);
            continue;
        }
        all.proof = all.proof.min(side.proof);
        all.groups.extend(side.groups.into_iter().map(|group| ContestColumns {
            title: if alone { group.title } else { format!("{title} {}", group.title).trim().to_owned() },
            columns: group.columns,
        }));
    }
    all.known |= called_votes;
    let partly = all.groups.is_empty();
    if partly {
        let Some(groups) = spare else { return Vec::new() };
        all = Hypothesis { proof: Proof::Shape, groups, known: all.known, spare: None };
    }
    let open = vec![Numbers::Open; figures.len()];
    let mut found: Vec<Proposal> = read(table, figures, &open, all).into_iter().collect();
    for proposal in &mut found {
        if partly {
            proposal.why = unread.first().cloned();
        }
        proposal.judged.notes.extend(unread.iter().cloned());
    }
    found
}
