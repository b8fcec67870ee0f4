//! Checks a file's own total row, which is skipped in the count, against the sum of its station rows.

use saylau_sources::sheet::Row;
use saylau_tally::finding::{Code, Finding, Place, Severity};

use crate::readers::source_rows::SourceRows;
use crate::readers::wide::WideColumns;
use crate::scope::Scope;

/// Reports a finding if the single total among `rows` differs from the sum of the protocols read. `place` locates a
/// cell. Does nothing if there are several totals, since their scope is unknown. Must only be called if every protocol
/// was read.
pub(crate) fn compare<'r, Location>(
    scope: &Scope,
    columns: &WideColumns,
    rows: impl Iterator<Item = (Location, Row<'r>)>,
    place: impl Fn(Location, usize) -> Place,
    reading: &mut SourceRows,
) {
    let Some((contest, votes)) = columns.single_paper().filter(|_| !reading.protocols.is_empty()) else { return };
    let figures = |(location, row): (Location, Row<'r>)| {
        let figures: Option<Vec<u64>> = votes.iter().map(|column| row.whole_number(row.cell(*column))).collect();
        figures.filter(|figures| figures.iter().any(|figure| *figure > 0)).map(|figures| (location, figures))
    };
    let mut totals = rows.filter_map(figures);
    let (Some((location, stated)), None) = (totals.next(), totals.next()) else { return };
    let counted = |option: usize| {
        let votes = reading.protocols.iter().filter_map(|protocol| protocol.votes.get(option));
        votes.map(|votes| u128::from(*votes)).sum::<u128>()
    };
    let mismatch = (0..stated.len()).find(|option| counted(*option) != u128::from(stated[*option]));
    let Some(option) = mismatch else { return };
    let Some(name) = scope.ballot_paper(contest, 0).get(option).map(|option| option.id.clone()) else { return };
    let finding = Finding::new(Code::TotalNotOfRows, Severity::Blocking)
        .at(place(location, votes[option]))
        .about(scope.contest_id(contest))
        .with("option", name)
        .with("stated", stated[option])
        .with("counted", u64::try_from(counted(option)).unwrap_or(u64::MAX));
    reading.findings.push(finding);
}
