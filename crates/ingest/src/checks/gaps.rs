//! Finds the figures that a table of totals lacks, and the percentages that show it.

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_i18n::message::msg;
use saylau_sources::natural::natural;
use saylau_tally::count::Account;

use super::asker::with_option;
use super::{Asker, Check};
use crate::import::contests::{BallotPaper, Contest, Part};
use crate::import::files::file_name;
use crate::import::paper::Meaning;
use crate::import::papers::constituency_of;
use crate::import::table::RowKind;
use crate::import::{Answer, Request, Role, Shape, words};

/// The rows of one station in a table of totals.
#[derive(Default)]
struct Station {
    first_row: usize,
    /// The labels that have a figure, and those that have a row with an empty cell.
    present: Vec<usize>,
    empty: Option<(usize, usize)>,
    votes: u64,
    invalid: u64,
    /// The valid votes, if the table states them.
    stated: Option<u64>,
}

fn stations(part: &Part) -> Vec<Station> {
    let table = part.table;
    let (codes, mut stations) = (table.joined(&part.protocol()), Vec::<Station>::new());
    let mut index_of = vec![None; codes.values.len()];
    let figure = |row, account| table.column(Role::Account(account)).and_then(|column| table.figure(row, column));
    let meanings: FxHashMap<usize, &Meaning> =
        part.labels.iter().map(|(label, (meaning, _))| (*label, meaning)).collect();
    for row in &part.rows {
        let index = *index_of[codes.code(row)].get_or_insert_with(|| {
            let invalid = figure(row, Account::Invalid);
            let stated = figure(row, Account::Valid)
                .or_else(|| figure(row, Account::InBoxes)?.checked_sub(invalid.unwrap_or(0)));
            let present = Vec::with_capacity(stations.last().map_or(0, |last| last.present.len()));
            stations.push(Station {
                first_row: row,
                present,
                stated,
                invalid: invalid.unwrap_or(0),
                ..Station::default()
            });
            stations.len() - 1
        });
        let station = &mut stations[index];
        part.vote.entries(row).for_each(|(label, figure)| match (meanings[&label], figure) {
            (Meaning::Option(_), None) => station.empty = station.empty.or(Some((row, label))),
            (Meaning::Option(_), Some(votes)) => {
                station.present.push(label);
                station.votes = station.votes.saturating_add(votes);
            }
            (Meaning::Account(Account::Valid), _) => station.stated = figure,
            (Meaning::Account(Account::Invalid | Account::Blank | Account::Overvoted), Some(ballots)) => {
                station.invalid = station.invalid.saturating_add(ballots);
            }
            _ => {}
        });
    }
    stations
}

/// Calls `visit` with each station of a part that has figures, and each name on its ballot paper that has none there.
fn for_each_gap<'c>(
    contest: &'c Contest,
    part: &Part,
    mut visit: impl FnMut(&Station, &'c BallotPaper, &'c str) -> bool,
) {
    // A part may have one of thousands of constituencies. Those with votes are sorted.
    let find = |name: &str| {
        let likely =
            contest.papers.get(contest.papers.partition_point(|paper| natural(&paper.constituency, name).is_lt()));
        likely.into_iter().chain(&contest.papers).find(|paper| paper.constituency == name).or(contest.papers.first())
    };
    let mut papers = FxHashMap::default();
    for station in stations(part).iter().filter(|station| !station.present.is_empty()) {
        let paper =
            *papers.entry(constituency_of(contest, part, station.first_row)).or_insert_with_key(|name| find(name));
        let Some(paper) = paper.filter(|paper| {
            station.present.len() != paper.names.len()
                || station.empty.is_some()
                || part.labels.len() != paper.names.len()
        }) else {
            continue;
        };
        let present: FxHashSet<&str> = station.present.iter().filter_map(|label| part.name(*label)).collect();
        if paper.names.iter().filter(|name| !present.contains(name.as_str())).any(|name| !visit(station, paper, name)) {
            return;
        }
    }
}

/// Returns `true` if some station of a part has no figure for a name on its ballot paper.
pub(crate) fn exist(contest: &Contest, part: &Part) -> bool {
    *part.has_gaps.get_or_init(|| {
        let mut found = false;
        for_each_gap(contest, part, |_, _, _| !std::mem::replace(&mut found, true));
        found
    })
}

/// Asks about an empty cell of votes, a candidate without a column, and a missing row in which votes are expected.
pub(crate) fn check(contest: &Contest, part: &Part, request: &Request, asker: &mut Asker) {
    let table = part.table;
    check_percentages(part, asker);
    let nameless = part.labels.iter().find(|(label, (_, votes))| part.name(**label) == Some("") && *votes > 0);
    if let Some((label, _)) = nameless {
        let answers = [
            with_option("invalid", "", msg!("choice-spoilt-ballots")),
            Answer::new([table.skip_option(part.vote.column_of(*label), "")], msg!("choice-skip-value")),
        ];
        asker.ask(Check::OddName, part.place_of(*label), msg!("ask-unnamed-votes"), answers);
    }
    if request.reading.is_missing_zero || !exist(contest, part) {
        return;
    }
    let mut votes: FxHashMap<&str, u128> = FxHashMap::default();
    for (meaning, figure) in contest.parts.iter().flat_map(|part| part.labels.values()) {
        if let Meaning::Option(name) = meaning {
            *votes.entry(name).or_default() += u128::from(*figure);
        }
    }
    // The engine compares a row of totals with the votes, which shows whether the missing ones are 0.
    let has_total = table.kinds.contains(&RowKind::Total);
    let withdrawn: Vec<&str> =
        request.paper.iter().filter(|line| line.has_withdrawn).map(|line| line.name.as_str()).collect();
    let mut sums: FxHashMap<&str, u128> = FxHashMap::default();
    for_each_gap(contest, part, |station, paper, name| {
        let all = *sums
            .entry(&paper.constituency)
            .or_insert_with(|| paper.names.iter().filter_map(|name| votes.get(name.as_str())).sum());
        let is_expected = votes.get(name).is_some_and(|own| own * u128::from(station.votes) >= 3 * all.max(1));
        let has_column = part.labels.keys().any(|label| part.name(*label) == Some(name));
        let (row, text) = match station.empty.filter(|(_, label)| part.name(*label) == Some(name)) {
            _ if has_total || station.stated == Some(station.votes) || withdrawn.contains(&name) => return true,
            Some((row, _)) => (row, msg!("ask-empty-votes", name)),
            None if table.shape == Some(Shape::Wide) && has_column => {
                (station.first_row, msg!("ask-empty-votes", name))
            }
            None if table.shape == Some(Shape::Wide) => (station.first_row, msg!("ask-missing-column", name)),
            None if is_expected
                || (!has_column
                    && contest.is_paper_given
                    && contest.parts.len() == 1
                    && contest.follows.is_none()
                    && !request.choices.is_question()) =>
            {
                (station.first_row, msg!("ask-missing-row", name))
            }
            None => return true,
        };
        let answers =
            [Answer::advice(msg!("hint-add-figure")), with_option("missing", "zero", msg!("choice-missing-is-zero"))];
        asker.ask(Check::FigureMissing, table.place(row), text, answers);
        false
    });
}

/// Returns the most that a percentage can be before it was rounded, as a fraction of 1.
fn upper_share(cell: &str) -> Option<(u128, u128)> {
    let number =
        saylau_sources::values::percentage(cell).filter(|number| number.scale() < 18 && *number < 1000.into())?;
    Some((number.mantissa().unsigned_abs() + 1, 100 * 10_u128.pow(number.scale())))
}

/// Asks if the percentages next to the votes imply more votes than the table has.
fn check_percentages(part: &Part, asker: &mut Asker) {
    let table = part.table;
    let is_share = |column: &usize| {
        let header = &table.headers[*column];
        let is_of_voters = words::has_any(header, &["turnout", "on_list", "descriptive-figure"]);
        table.has_numbers(*column)
            && !is_of_voters
            && (words::is_share(header) || table.mostly(*column, |cell| cell.ends_with('%')))
    };
    let shares: Vec<usize> = table.open_columns().into_iter().filter(is_share).collect();
    let pairs: Vec<(usize, usize)> = match (table.shape, &table.columns(Role::Votes)[..]) {
        (Some(Shape::Long), [votes]) => shares.first().map(|share| (*votes, *share)).into_iter().collect(),
        _ => table
            .columns(Role::Option)
            .into_iter()
            .filter(|column| shares.contains(&(column + 1)))
            .map(|column| (column, column + 1))
            .collect(),
    };
    if pairs.is_empty() {
        return;
    }
    let codes = table.joined(&part.protocol());
    let ballots: FxHashMap<usize, u128> = stations(part)
        .iter()
        .map(|station| (codes.code(station.first_row), u128::from(station.votes) + u128::from(station.invalid)))
        .collect();
    for (row, (votes, share)) in part.rows.iter().flat_map(|row| pairs.iter().map(move |pair| (row, *pair))) {
        let (cell, all) = (table.rows.cell(row, share), ballots[&codes.code(row)]);
        let Some((figure, (most, scale))) = table.figure(row, votes).map(u128::from).zip(upper_share(cell)) else {
            continue;
        };
        // A share may be written as a fraction of 1.
        let is_fraction = || table.filled(share).iter().all(|value| value.text.starts_with('0') || value.text == "1");
        let is_option = part.vote.entries(row).any(|(label, _)| part.name(label).is_some());
        if is_option && figure * scale > most * all && (!is_fraction() || figure * scale > 100 * most * all) {
            let text = msg!("ask-percentage-mismatch", figure = figure.to_string(), cell, all = all.to_string());
            let advice = Answer::advice(msg!("hint-add-missing-votes"));
            return asker.doubt(
                Check::TotalDiffers,
                table.place(row),
                text,
                [advice],
                &file_name(&table.head.path),
                msg!("choice-other-percentages"),
            );
        }
    }
}
