//! Asks about the figures that a table of totals lacks, and about percentages that show missing votes.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use saylau_i18n::message::msg;
use saylau_manifest::manifest::{ElectionFormat, SourceFormat};
use saylau_tally::election::Contest;
use saylau_tally::finding::Code;
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use super::asker::{Confirm, with_option};
use super::columns::vote_columns;
use super::question::Answer;
use super::{Asker, Check, figures};
use crate::count::loaded::{Loaded, StationRows};
use crate::dictionary::cells::is_nothing;
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::paths::file_name;
use crate::table::{Shape, Table};

/// Returns the most that a percentage can be before it was rounded, as a fraction of 1.
fn upper_share(cell: &str) -> Option<(u128, u128)> {
    let number =
        saylau_sources::values::percentage(cell).filter(|number| number.scale() < 18 && *number < 1000.into())?;
    Some((number.mantissa().unsigned_abs() + 1, 100 * 10_u128.pow(number.scale())))
}

/// Asks about each figure that the count found missing in one of `tables`.
pub(super) fn check(loaded: &Loaded, format: &ElectionFormat, tables: &[Table], asker: &mut Asker) {
    let by_name: FxHashMap<&str, &Table> = tables.iter().map(|table| (table.stored_name.as_str(), table)).collect();
    let set_aside: BTreeSet<_> = loaded.set_aside.iter().map(|row| (&row.place.file, row.place.line)).collect();
    let is_undeclared = |file: &str| {
        format.source.iter().any(|source| {
            matches!(source, SourceFormat::Totals(own) if own.get_ref().empty_votes.is_none())
                && source.clone().reads(file)
        })
    };
    let mut with_gaps = BTreeSet::new();
    for finding in &loaded.findings {
        let Some(place) = &finding.place else { continue };
        let Some(table) = by_name.get(place.file.as_str()) else { continue };
        let name = match finding.values.get("option") {
            Some(Value::Option(name)) if finding.code == Code::EmptyTakenForZero && is_undeclared(&place.file) => {
                name.as_str()
            }
            _ if finding.code == Code::CellEmpty
                && !table.contains_ballots()
                && !set_aside.contains(&(&place.file, place.line)) =>
            {
                finding.text("column").unwrap_or_default()
            }
            _ => continue,
        };
        with_gaps.insert(&place.file);
        let is_empty =
            |column: &usize| table.rows.at_line(place.line).is_none_or(|row| is_nothing(table.cell(row, *column)));
        let text = match table.shape {
            _ if vote_columns(table).iter().any(is_empty) => msg!("ask-empty-votes", name),
            Some(Shape::Wide) => msg!("ask-missing-column", name),
            _ => msg!("ask-missing-row", name),
        };
        let answers =
            [Answer::advice(msg!("hint-add-figure")), with_option("missing", "zero", msg!("choice-missing-is-zero"))];
        asker.ask_unless(
            Check::FigureMissing.code().to_owned(),
            Check::FigureMissing,
            figures::place(finding, tables),
            text,
            answers,
        );
    }
    let corrected: BTreeSet<&Id> = loaded.corrections.iter().flatten().map(|correction| &correction.station).collect();
    let annulled: BTreeSet<&Id> =
        loaded.election.contests.iter().flat_map(Contest::annulled_stations).map(|own| &own.station).collect();
    let by_sheet: FxHashMap<_, _> =
        tables.iter().map(|table| ((&table.stored_name, &table.head.opening.sheet), table)).collect();
    for (file, sheet, stations) in &loaded.station_rows {
        if let Some(table) = by_sheet.get(&(file, sheet))
            && !table.is_turned
            && !with_gaps.contains(file)
        {
            let stations =
                stations.iter().filter(|own| !corrected.contains(&own.station) && !annulled.contains(&own.station));
            check_percentages(table, stations, asker);
        }
    }
}

/// Asks if the percentages next to the votes imply more votes than a station has.
fn check_percentages<'s>(table: &Table, stations: impl Iterator<Item = &'s StationRows>, asker: &mut Asker) {
    let is_share = |column: &usize| {
        let header = &table.headers[*column];
        let is_of_voters = words::has_any(header, &["turnout", "on_list", "descriptive-figure"]);
        table.has_numbers(*column)
            && !is_of_voters
            && (words::is_share(header) || table.mostly(*column, |cell| cell.ends_with('%')))
    };
    let shares = table.open_where(|column| is_share(column) && !asker.is_other_question(table, *column));
    let pairs: Vec<(usize, usize)> = match (table.shape, &table.columns(Role::Votes)[..]) {
        (Some(Shape::Long), [votes]) => shares.first().map(|share| (*votes, *share)).into_iter().collect(),
        _ => table
            .columns(Role::Option)
            .into_iter()
            .map(|column| (column, column + 1))
            .filter(|(_, next)| shares.contains(next))
            .collect(),
    };
    let rows =
        stations.flat_map(|own| own.lines.iter().filter_map(|line| Some((table.rows.at_line(*line)?, own.ballots))));
    if pairs.is_empty() {
        return;
    }
    let rows: Vec<(usize, u128)> = rows.collect();
    for (votes, share) in pairs {
        // A share may be written as a fraction of 1.
        let is_fraction = table.filled(share).iter().all(|value| value.text.starts_with('0') || value.text == "1");
        for &(row, all) in &rows {
            let cell = table.cell(row, share);
            let Some((figure, (most, scale))) = table.figure(row, votes).zip(upper_share(cell)) else { continue };
            if u128::from(figure) * scale > most.saturating_mul(all).saturating_mul(if is_fraction { 100 } else { 1 }) {
                let text = msg!("ask-percentage-mismatch", figure = figure.to_string(), cell, all = all.to_string());
                let (advice, file) = (Answer::advice(msg!("hint-add-missing-votes")), file_name(&table.head.path));
                return asker.doubt(
                    Check::TotalDiffers,
                    table.place(row),
                    text,
                    [advice],
                    Confirm { subject: &file, meaning: msg!("choice-other-percentages") },
                );
            }
        }
    }
}
