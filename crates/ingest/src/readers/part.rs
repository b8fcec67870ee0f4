//! Reads the stations in the `results.csv` of a lower commission onto the ballot papers of the whole election.

use std::collections::BTreeSet;
use std::sync::Arc;

use saylau_definition::SourceSettings;
use saylau_sheets::error::Error;
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::{Row, Sheet, text};
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::mapping::Mapping;
use saylau_tally::text::Id;

use crate::below::papers::Paper;
use crate::below::parts::Part;
use crate::readers::selection::Selection;
use crate::readers::source_rows::{Origin, Protocol, SourceRows, malformed};
use crate::readers::{mapping, wide};
use crate::scope::{Locator, ONE_STATION, PlaceCells, Scope};

const CONTEST: usize = 0;
const REGION: usize = 2;
const CONSTITUENCY: usize = 3;
const STATION: usize = 4;

struct Reader<'a> {
    scope: &'a Scope<'a>,
    part: &'a Part<'a>,
    accounts: Vec<(Account, Vec<usize>)>,
    width: usize,
}

pub(crate) fn read(
    scope: &Scope,
    source: &SourceSettings,
    part: &Part,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
) -> Result<(), Error> {
    let reader =
        Reader { scope, part, accounts: wide::account_columns(scope, None, sheet)?, width: sheet.headers().len() };
    let selection = Selection::new(scope, source, sheet, reading)?;
    reading.mapping = Some(Arc::new(Mapping { only: selection.conditions(sheet), ..reader.mapping(source, sheet)? }));
    while let Some(row) = sheet.next_row()? {
        if !selection.fits(&row) {
            continue;
        }
        reading.rows += 1;
        let (place, paper) = (row.place, reader.paper(&row));
        let contest = paper.as_ref().ok().map(|paper| paper.contest);
        match paper.and_then(|paper| reader.protocol(paper, &row, reading.origin(place))) {
            Ok(protocol) => reading.protocols.push(protocol),
            Err(reason) => reading.refuse(scope, sheet, place, (contest, None), &reason),
        }
    }
    tell_namesakes_apart(&mut reading.protocols);
    Ok(())
}

impl Reader<'_> {
    fn column(&self, from_the_end: usize) -> usize {
        self.width.saturating_sub(from_the_end)
    }

    fn mapping(&self, source: &SourceSettings, sheet: &Sheet) -> Result<Mapping, Error> {
        let mut mapping = mapping::begin(self.scope, source, sheet, &Locator::new(source, sheet, self.scope.file)?);
        mapping.accounts.extend(self.accounts.iter().map(|(account, at)| (*account, vec![sheet.mapped(at[0])])));
        for paper in &self.part.papers {
            for (option, column) in self.scope.ballot(paper.contest, paper.constituency).iter().zip(&paper.columns) {
                mapping.options.extend(column.map(|at| (option.id.clone(), sheet.mapped(self.column(at)))));
            }
        }
        Ok(mapping)
    }

    fn paper(&self, row: &Row) -> Result<&Paper, Reason> {
        if let Some(reason) = malformed(row) {
            return Err(reason);
        }
        let cells = (text(row.cell(CONTEST)), text(row.cell(CONSTITUENCY)));
        let paper =
            self.part.papers.iter().find(|Paper { theirs, .. }| (theirs.0.as_str(), theirs.1.as_str()) == cells);
        paper.ok_or_else(|| Reason::at(Code::ConstituencyUnknown, CONSTITUENCY).text("constituency", cells.1))
    }

    fn protocol(&self, paper: &Paper, row: &Row, origin: Origin) -> Result<Protocol, Reason> {
        let (scope, Part { commission, settings, .. }) = (self.scope, self.part);
        let constituency = &scope.settings.election.contests[paper.contest].constituencies[paper.constituency].id;
        let name = match text(row.cell(STATION)) {
            ONE_STATION if *constituency == Id::nation() => commission.part.to_string(),
            ONE_STATION => format!("{}/{constituency}", commission.part),
            station if commission.own_numbers => format!("{}/{station}", commission.part),
            station => station.to_owned(),
        };
        let place = PlaceCells {
            station: Some(STATION),
            constituency: Some((CONSTITUENCY, constituency.as_str())),
            region: Some((REGION, settings.spelt(text(row.cell(REGION))))),
        };
        let columns = paper.columns.iter().map(|column| column.map(|at| self.column(at)));
        let votes = columns.map(|column| column.map_or(Ok(0), |at| wide::number(row, at, row.cell(at))));
        let votes = votes.collect::<Result<_, _>>()?;
        let mut accounts = wide::accounts(&self.accounts, row)?;
        // What the part only assumed is assumed anew, so that the result says whether the outcome depends on it.
        let is_assumed = paper.assumes_no_invalid && scope.file.unstated()[paper.contest].invalid_is_zero;
        if is_assumed && accounts.iter().all(|(account, _)| *account != Account::InBoxes) {
            accounts.retain(|figure| *figure != (Account::Invalid, 0));
        }
        let located = place.locate(scope, paper.contest, &name)?;
        Ok(Protocol { origin, more: Vec::new(), located, version: None, votes, accounts })
    }
}

/// A count of ballots may have one station in two constituencies, while protocols need a name each.
fn tell_namesakes_apart(protocols: &mut [Protocol]) {
    let (mut seen, nation) = (BTreeSet::new(), Id::nation());
    let local = protocols.iter().map(|protocol| &protocol.located).filter(|one| one.constituency != nation);
    let shared: BTreeSet<Id> =
        local.filter(|one| !seen.insert((one.contest, &one.station))).map(|one| one.station.clone()).collect();
    for Protocol { located, .. } in protocols {
        if shared.contains(&located.station)
            && located.constituency != nation
            && let Ok(name) = Id::new(format!("{}/{}", located.constituency, located.station))
        {
            located.station = name;
        }
    }
}
