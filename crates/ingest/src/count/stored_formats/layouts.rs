//! The rules in which the layouts `wide`, `long` and `columns` differ from other descriptions. Stored results depend on
//! them, including on which of a row's faults is reported.
//!
//! Names are matched exactly, and a row is located before its figures are read. A row that names no choice is a whole
//! protocol, with the columns of its own ballot paper.

use saylau_i18n::message::msg;
use saylau_manifest::{Description, SourceSettings, VersionSource};
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, text};
use saylau_tally::count::Account;
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::{Column, Mapping, Meaning};

use super::transposed;
use crate::count::readers::figures::{EmptyCell, account_columns, parse_accounts, resolve_columns, sum};
use crate::count::readers::mapping::{add_options, add_pairs};
use crate::count::readers::option_columns::{OptionColumns, option_columns};
use crate::count::readers::selection::Selection;
use crate::count::readers::source_rows::{Protocol, SourceRows, is_placeholder, malformed};
use crate::count::readers::versions::parse_version;
use crate::count::scope::{Locator, Scope};
use crate::count::totals::columns::{ChoiceColumns, TotalsColumns};
use crate::count::totals::interner::Interner;
use crate::count::totals::packed::{Figure, PlaceKey};
use crate::count::totals::rows::{Context, Rejection, RowOutcome, TableReader};

/// Reads the sheet of a source with a layout.
pub(crate) fn read_strictly(
    scope: &Scope,
    source: &SourceSettings,
    description: &Description,
    source_file: usize,
    sheet: &mut Sheet,
) -> Result<SourceRows, Error> {
    let context = Context { file: scope.file, settings: scope.settings, source, description };
    let mut texts = Interner::exact();
    let (reading, extract) = if let Some(stations) = description.stations {
        transposed::read(
            transposed::TransposedFile { scope, context: &context, source_file },
            sheet,
            stations,
            &mut texts,
        )?
    } else {
        let rules = StrictRules::new(scope, &context, sheet)?;
        let mut table = TableReader::new(&context, source_file, sheet, Some(&rules), &mut texts)?;
        table.read(sheet, 0)?;
        let skipped = sheet.passed_over().map(|row| (row.place, row));
        rules.compare_total(&mut table, skipped, |row, column| sheet.place(row, Some(column)));
        table.finish(sheet)
    };
    let has_rows = extract.found.rows > 0 || !extract.rejected.is_empty();
    Ok(SourceRows { extract: has_rows.then(|| Box::new((extract, texts))), ..reading })
}

/// The columns that only a source with a layout has.
pub(crate) struct StrictRules<'a> {
    scope: &'a Scope<'a>,
    pub locator: Locator,
    selection: Selection<'a>,
    /// The option columns of each ballot paper, by contest; `None` if the file lacks them. Empty if rows name a choice.
    options: Vec<Option<Vec<OptionColumns>>>,
    accounts: Vec<(Account, Vec<usize>)>,
    has_pairs: bool,
}

impl<'a> StrictRules<'a> {
    /// Resolves the columns against a sheet's header. Patterns, and columns that would count twice, are errors.
    pub(super) fn new(scope: &'a Scope<'a>, context: &Context<'a>, sheet: &Sheet) -> Result<Self, Error> {
        let Context { source, description, .. } = *context;
        let locator = Locator::new(source, sheet, scope.file)?;
        let (mut options, mut accounts) = (Vec::new(), Vec::new());
        if description.choice.is_empty() {
            options = option_columns(scope, source, description.options.as_ref(), &locator, sheet)?;
            accounts = account_columns(scope, description.accounts.as_ref(), sheet)?;
        }
        let mut votes = options.iter().flatten().flatten().flat_map(|paper| &paper.on_paper);
        if let Some(&column) = votes.find(|column| accounts.iter().any(|(_, columns)| columns.contains(column))) {
            let message = msg!("column-option-and-account", column = sheet.column_name(column));
            return Err(scope.file.error_at(source.columns_span.clone(), message));
        }
        for names in [&description.choice, &description.votes, &description.parts, &source.not_votes] {
            resolve_columns(scope, sheet, names)?;
        }
        let selection = Selection::new(scope, source, sheet)?;
        Ok(Self { scope, locator, selection, options, accounts, has_pairs: source.has_pairs() })
    }

    /// Records these columns as read, in `columns` and in `mapping`.
    pub(crate) fn add_columns(
        &self,
        description: &Description,
        sheet: &Sheet,
        columns: &mut TotalsColumns,
        mapping: &mut Mapping,
    ) {
        mapping.only = self.selection.conditions(sheet);
        columns.layout_columns.extend(self.selection.columns());
        if self.has_pairs {
            add_pairs(mapping, sheet);
        } else {
            add_options(mapping, self.scope, sheet, &self.options);
        }
        for paper in self.options.iter().flatten().flatten() {
            columns
                .layout_columns
                .extend(paper.on_paper.iter().chain(paper.off_paper.iter().map(|(column, _)| column)));
        }
        for (account, summed) in &self.accounts {
            mapping.accounts.insert(*account, summed.iter().map(|column| sheet.mapped(*column)).collect());
            columns.layout_columns.extend(summed);
        }
        let Some(stations) = description.stations else { return };
        let bounds = [Some(stations.line), Some(stations.first), stations.last];
        for (meaning, column) in [Meaning::Line, Meaning::FirstStation, Meaning::LastStation].into_iter().zip(bounds) {
            let column = column.map(|column| Column { position: Some(column as u64 + 1), ..Column::default() });
            mapping.columns.extend(column.map(|column| (meaning, vec![column])));
        }
    }

    /// Adds a row to `table`. `place` is the row's place key, if already known.
    pub(crate) fn process_row(
        &self,
        table: &mut TableReader,
        row: &Row,
        place: Option<PlaceKey>,
    ) -> Result<RowOutcome, Rejection> {
        if !self.selection.select(row, &mut table.reading) {
            return Ok(RowOutcome::Done);
        }
        table.unused.observe(row);
        let contest = malformed(row).map_or_else(|| self.locator.contest(self.scope, row), Err);
        let contest = contest.map_err(|reason| Rejection { place: None, reason })?;
        match place.map_or_else(|| self.read_place(table, contest, row), |place| Ok(Some(place))) {
            Ok(Some(place)) => Ok(read_figure(table, row, place)),
            Ok(None) => Ok(RowOutcome::Done),
            Err(reason) => {
                let contest = table.texts.intern(self.scope.contest_id(contest).as_str());
                let place = PlaceKey { contest, station: table.texts.intern(&table.name), ..PlaceKey::default() };
                Err(Rejection { place: Some(place), reason })
            }
        }
    }

    /// Returns the place of a row with one figure. Adds any other row as a protocol and returns `None`. On
    /// failure, `table.name` has as much of the station's name as could be read.
    fn read_place(&self, table: &mut TableReader, contest: usize, row: &Row) -> Result<Option<PlaceKey>, Reason> {
        let TableReader { context, columns, texts, name, previous, reading, unused, .. } = table;
        self.locator.station_name(row, name)?;
        if self.options.get(contest).is_some_and(Option::is_none) {
            return Err(Reason::new(Code::ContestUnknown).text("contest", self.scope.contest_id(contest).as_str()));
        }
        let located = self.locator.locate(self.scope, contest, name, row)?;
        let version = match (&context.source.versions, columns.place.version) {
            (Some(settings), Some(column)) => Some(parse_version(settings, row, column)?),
            (Some(settings), None) if let VersionSource::Fixed(version) = &settings.source => Some(version.clone()),
            _ => None,
        };
        let Some(Some(papers)) = self.options.get(contest) else {
            let place = columns.place(row, *previous, texts, name);
            let station = texts.intern_after(previous.station, located.station.as_str());
            *previous = PlaceKey { station, ..place };
            return Ok(Some(*previous));
        };
        let (paper, accounts) = (&papers[located.ballot], parse_accounts(&self.accounts, row)?);
        if is_placeholder(paper.on_paper.iter().any(|column| !row.cell(*column).is_empty()), &accounts) {
            return Err(Reason::new(Code::ProtocolWithoutFigures).text("station", &*name));
        }
        paper.check(&located, |column| Ok(sum(row, &[column], EmptyCell::Zero)? > Some(0)))?;
        let (mut votes, empty) = (Vec::with_capacity(paper.on_paper.len()), empty_votes(context.description));
        for &column in &paper.on_paper {
            votes.extend(sum(row, &[column], empty)?);
        }
        let all_votes = votes.iter().fold(0, |all: u64, votes| all.saturating_add(*votes));
        unused.assess_figures(row, contest, &located.constituency, all_votes, &accounts);
        let origin = reading.origin(row.place);
        reading.protocols.push(Protocol { origin, extra_rows: Vec::new(), located, version, votes, accounts });
        Ok(None)
    }

    /// Reports a finding if the single total among the uncounted `rows` differs from the sum of the protocols. `place`
    /// locates a cell. Does nothing unless all rows were counted, on one ballot paper and without a version column.
    pub(super) fn compare_total<'r, Location>(
        &self,
        table: &mut TableReader,
        rows: impl Iterator<Item = (Location, Row<'r>)>,
        place: impl Fn(Location, usize) -> Place,
    ) {
        let SourceRows { protocols, findings, selected: None, .. } = &mut table.reading else { return };
        let is_complete =
            !protocols.is_empty() && table.extract.rejected.is_empty() && table.columns.place.version.is_none();
        if !is_complete {
            return;
        }
        let Some(contest) = self.locator.fixed_contest() else { return };
        let Some([OptionColumns { on_paper, .. }]) = self.options[contest].as_deref() else { return };
        let mut totals = rows.filter_map(|(location, row)| {
            let figures: Vec<u64> =
                on_paper.iter().map(|column| row.whole_number(row.cell(*column))).collect::<Option<_>>()?;
            figures.iter().any(|figure| *figure > 0).then_some((location, figures))
        });
        let (Some((location, stated)), None) = (totals.next(), totals.next()) else { return };
        let counted = |option: usize| protocols.iter().map(|protocol| u128::from(protocol.votes[option])).sum::<u128>();
        let Some(option) = (0..stated.len()).find(|option| counted(*option) != u128::from(stated[*option])) else {
            return;
        };
        let finding = Finding::new(Code::TotalNotOfRows, Severity::Blocking)
            .at(place(location, on_paper[option]))
            .about(self.scope.contest_id(contest))
            .with("option", self.scope.ballot_paper(contest, 0)[option].id.clone())
            .with("stated", stated[option])
            .with("counted", u64::try_from(counted(option)).unwrap_or(u64::MAX));
        findings.push(finding);
    }
}

/// Adds the figure of a row that names its choice.
fn read_figure(table: &mut TableReader, row: &Row, place: PlaceKey) -> RowOutcome {
    let TableReader { context, columns, texts, name, figures, extract, .. } = table;
    let ChoiceColumns { choice, votes } = &columns.groups[0];
    let last = figures.pop().unwrap_or_default();
    let choice = intern_all_cells(row, choice, last.choice, texts, name);
    let part = intern_all_cells(row, &columns.parts, last.part, texts, name);
    let is_empty_account = votes.iter().any(|column| row.cell(*column).is_empty())
        && Account::from_name(context.description.meaning(texts.text(choice))).is_some();
    let empty = if is_empty_account { EmptyCell::Unreported } else { empty_votes(context.description) };
    let number = sum(row, votes, empty).unwrap_or_else(|reason| {
        extract.unreadable.insert(row.place, reason);
        None
    });
    figures.push(Figure { choice, part, number: number.unwrap_or(0), repeats: false, is_unreported: number.is_none() });
    extract.found.push(row.place, place, figures);
    RowOutcome::Counted(place)
}

fn empty_votes(description: &Description) -> EmptyCell {
    if description.empty_is_zero { EmptyCell::Zero } else { EmptyCell::Rejected }
}

/// Interns the cells of `columns`, joined by `/` even if empty. `previous` is a hint, and `name` a scratch buffer.
fn intern_all_cells(row: &Row, columns: &[usize], previous: u32, texts: &mut Interner, name: &mut String) -> u32 {
    name.clear();
    for column in columns {
        name.extend([text(row.cell(*column)), "/"]);
    }
    name.pop();
    texts.intern_after(previous, name)
}
