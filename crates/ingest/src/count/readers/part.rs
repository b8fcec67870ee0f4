//! Reads the stations in a lower commission's `results.csv` and maps them to the ballot papers of the combined
//! election.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use saylau_manifest::SourceSettings;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, text};
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::mapping::Mapping;
use saylau_tally::text::Id;

use super::selection::Selection;
use super::source_rows::{Origin, Protocol, SourceRows, malformed, not_a_number};
use super::{figures, mapping};
use crate::count::lower_commissions::{Paper, Part};
use crate::count::scope::{DEFAULT_STATION, Locator, PlaceCells, Scope};

const CONTEST: usize = 0;
const REGION: usize = 2;
const CONSTITUENCY: usize = 3;
const STATION: usize = 4;

struct Reader<'a> {
    scope: &'a Scope<'a>,
    part: &'a Part<'a>,
    accounts: Vec<(Account, Vec<usize>)>,
    width: usize,
    /// The ballot papers, by the lower commission's contest and constituency.
    papers: BTreeMap<&'a str, BTreeMap<&'a str, &'a Paper>>,
}

pub(crate) fn read(
    scope: &Scope,
    source: &SourceSettings,
    part: &Part,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
) -> Result<(), Error> {
    let mut papers: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
    for paper @ Paper { source_ids: (contest, constituency), .. } in &part.papers {
        papers.entry(contest.as_str()).or_default().insert(constituency.as_str(), paper);
    }
    let (accounts, width) = (figures::account_columns(scope, None, sheet)?, sheet.headers().len());
    let reader = Reader { scope, part, accounts, width, papers };
    let selection = Selection::new(scope, source, sheet)?;
    selection.track(reading);
    reading.mapping = Some(Arc::new(Mapping { only: selection.conditions(sheet), ..reader.mapping(source, sheet)? }));
    while let Some(row) = sheet.next_row()? {
        if !selection.matches(&row) {
            continue;
        }
        reading.rows += 1;
        let (place, paper) = (row.place, reader.paper(&row));
        let contest = paper.as_ref().ok().map(|paper| paper.contest);
        match paper.and_then(|paper| reader.protocol(paper, &row, reading.origin(place))) {
            Ok(protocol) => reading.protocols.push(protocol),
            Err(reason) => reading.reject(scope, sheet, place, (contest, None), &reason),
        }
    }
    disambiguate_stations(&mut reading.protocols);
    Ok(())
}

impl<'a> Reader<'a> {
    fn column(&self, offset_from_end: usize) -> usize {
        self.width.saturating_sub(offset_from_end)
    }

    fn mapping(&self, source: &SourceSettings, sheet: &Sheet) -> Result<Mapping, Error> {
        let mut mapping = mapping::new(self.scope, source, sheet, &Locator::new(source, sheet, self.scope.file)?);
        mapping.accounts.extend(self.accounts.iter().map(|(account, index)| (*account, vec![sheet.mapped(index[0])])));
        if source.has_pairs() {
            mapping::add_pairs(&mut mapping, sheet);
            return Ok(mapping);
        }
        for paper in &self.part.papers {
            for (option, column) in
                self.scope.ballot_paper(paper.contest, paper.constituency).iter().zip(&paper.columns)
            {
                mapping.options.extend(column.map(|index| (option.id.clone(), sheet.mapped(self.column(index)))));
            }
        }
        Ok(mapping)
    }

    fn paper(&self, row: &Row) -> Result<&'a Paper, Reason> {
        if let Some(reason) = malformed(row) {
            return Err(reason);
        }
        let cells = (text(row.cell(CONTEST)), text(row.cell(CONSTITUENCY)));
        let paper = self.papers.get(cells.0).and_then(|papers| papers.get(cells.1)).copied();
        paper.ok_or_else(|| Reason::at(Code::ConstituencyUnknown, CONSTITUENCY).text("constituency", cells.1))
    }

    fn protocol(&self, paper: &Paper, row: &Row, origin: Origin) -> Result<Protocol, Reason> {
        let (scope, Part { commission, settings, .. }) = (self.scope, self.part);
        let constituency = &scope.settings.election.contests[paper.contest].constituencies[paper.constituency].id;
        let name = match text(row.cell(STATION)) {
            DEFAULT_STATION if *constituency == Id::nation() => commission.part.to_string(),
            DEFAULT_STATION => format!("{}/{constituency}", commission.part),
            station if commission.own_numbers => format!("{}/{station}", commission.part),
            station => station.to_owned(),
        };
        let place = PlaceCells {
            station: Some(STATION),
            constituency: Some((CONSTITUENCY, constituency.as_str())),
            region: Some((REGION, settings.local_name(text(row.cell(REGION))))),
        };
        let columns = paper.columns.iter().map(|column| column.map(|index| self.column(index)));
        let number = |index| row.whole_number(row.cell(index)).ok_or_else(|| not_a_number(index, row.cell(index)));
        let votes = columns.map(|column| column.map_or(Ok(0), number)).collect::<Result<_, _>>()?;
        let mut accounts = figures::parse_accounts(&self.accounts, row)?;
        // Drop the lower commission's assumed zero so that it is assumed again here. The combined result then reports
        // whether the outcome depends on it.
        let is_assumed = paper.assumes_no_invalid && scope.file.extra().unstated[paper.contest].invalid_is_zero;
        if is_assumed && accounts.iter().all(|(account, _)| *account != Account::InBoxes) {
            accounts.retain(|figure| *figure != (Account::Invalid, 0));
        }
        let located = place.locate(scope, paper.contest, &name)?;
        Ok(Protocol { origin, extra_rows: Vec::new(), located, version: None, votes, accounts })
    }
}

/// Prefixes the constituency to the name of each station that appears in several constituencies. A ballot count allows
/// such stations, but protocols need unique names.
fn disambiguate_stations(protocols: &mut [Protocol]) {
    let (mut seen, nation) = (BTreeSet::new(), Id::nation());
    let local = protocols.iter().map(|protocol| &protocol.located).filter(|entry| entry.constituency != nation);
    let shared: BTreeSet<Id> = local
        .filter(|entry| !seen.insert((entry.contest, &entry.station)))
        .map(|entry| entry.station.clone())
        .collect();
    for Protocol { located, .. } in protocols {
        if shared.contains(&located.station)
            && located.constituency != nation
            && let Ok(name) = Id::new(format!("{}/{}", located.constituency, located.station))
        {
            located.station = name;
        }
    }
}
