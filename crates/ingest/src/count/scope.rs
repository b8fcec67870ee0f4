//! Lookups that all readers share: the election's contests, constituencies and options, and where a station belongs.

use std::borrow::Cow;
use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_manifest::{Constituencies, ContestSelector, ContestSettings, ElectionFile, Settings, SourceSettings};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, one_line, text};
use saylau_tally::election::{BallotOption, Contest};
use saylau_tally::finding::Code;
use saylau_tally::mapping::Meaning;
use saylau_tally::text::{Id, is_control};
use toml::Spanned;

use super::groups::{self, Groups};
use super::lower_commissions::Part;
use super::register::Register;

/// The election's settings and register, with lookup tables for contests, constituencies and options.
pub(crate) struct Scope<'a> {
    /// The parsed settings from `election.toml`.
    pub settings: &'a Settings,
    /// The source text of `election.toml`, for error locations.
    pub file: &'a ElectionFile,
    /// The register of stations, if any.
    pub register: Option<&'a Register>,
    /// The accepted results of lower commissions.
    pub parts: BTreeMap<usize, Part<'a>>,
    /// Whether any source is a recount.
    pub has_recount: bool,
    contests: FxHashMap<&'a str, usize>,
    /// For each contest, the index of each listed constituency.
    constituencies: Vec<FxHashMap<&'a str, usize>>,
    /// For each contest, every option on any of its ballot papers.
    options: Vec<FxHashMap<&'a str, &'a Id>>,
    /// For each contest, the index of each option on the ballot paper that constituencies share.
    shared: Vec<FxHashMap<&'a str, usize>>,
    /// For each contest and constituency with its own ballot paper, the index of each option on it.
    own_papers: Vec<BTreeMap<usize, FxHashMap<&'a str, usize>>>,
    regions: Option<HashSet<&'a str>>,
}

impl<'a> Scope<'a> {
    /// Builds the lookup tables from the settings.
    pub(crate) fn new(settings: &'a Settings, file: &'a ElectionFile, register: Option<&'a Register>) -> Self {
        let contests = &settings.election.contests;
        let regions = &settings.election.regions;
        let with_settings = || contests.iter().zip(&settings.contests);
        Self {
            settings,
            file,
            register,
            parts: BTreeMap::new(),
            has_recount: settings.sources.iter().any(|source| source.purpose == saylau_manifest::Purpose::Recount),
            contests: contests.iter().enumerate().map(|(index, contest)| (contest.id.as_str(), index)).collect(),
            constituencies: contests
                .iter()
                .map(|contest| {
                    contest.constituencies.iter().enumerate().map(|(index, item)| (item.id.as_str(), index)).collect()
                })
                .collect(),
            options: with_settings()
                .map(|(contest, contest_settings)| {
                    let listed = contest.constituencies.iter().flat_map(|item| &item.options);
                    listed.chain(&contest_settings.shared).map(|option| (option.id.as_str(), &option.id)).collect()
                })
                .collect(),
            shared: settings.contests.iter().map(|contest_settings| index_options(&contest_settings.shared)).collect(),
            own_papers: with_settings()
                .map(|(contest, contest_settings)| index_own_papers(contest, contest_settings))
                .collect(),
            regions: (!regions.is_empty()).then(|| regions.iter().map(|region| region.id.as_str()).collect()),
        }
    }

    /// Returns the index of the contest with this identifier.
    pub(crate) fn contest(&self, name: &str) -> Option<usize> {
        self.contests.get(name).copied()
    }

    /// Returns the identifier of a contest.
    pub(crate) fn contest_id(&self, contest: usize) -> &'a Id {
        &self.settings.election.contests[contest].id
    }

    /// Returns the option with this identifier on any ballot paper of a contest.
    pub(crate) fn option(&self, contest: usize, name: &str) -> Option<&'a Id> {
        self.options[contest].get(name).copied()
    }

    /// Returns the index of the option with this identifier on a contest's ballot paper number `ballot`.
    pub(crate) fn option_index(&self, contest: usize, ballot: usize, name: &str) -> Option<usize> {
        self.own_papers[contest].get(&ballot).unwrap_or(&self.shared[contest]).get(name).copied()
    }

    /// Returns the number of ballot papers in a contest: one per listed constituency, or a single one if the
    /// constituencies are discovered in the files.
    pub(crate) fn ballot_paper_count(&self, contest: usize) -> usize {
        match self.settings.contests[contest].constituencies {
            Constituencies::AsFound => 1,
            _ => self.settings.election.contests[contest].constituencies.len(),
        }
    }

    /// Returns the options on the contest's ballot paper with index `ballot`.
    pub(crate) fn ballot_paper(&self, contest: usize, ballot: usize) -> &'a [BallotOption] {
        match self.settings.contests[contest].constituencies {
            Constituencies::AsFound => &self.settings.contests[contest].shared,
            _ => &self.settings.election.contests[contest].constituencies[ballot].options,
        }
    }

    /// Returns `true` if the election lists this region, or lists no regions at all.
    pub(crate) fn is_known_region(&self, region: &str) -> bool {
        self.regions.as_ref().is_none_or(|known| known.contains(region))
    }

    /// Resolves a constituency name to its identifier and ballot paper index.
    pub(crate) fn constituency(&self, contest: usize, name: &str) -> Option<(Id, usize)> {
        if self.settings.contests[contest].constituencies == Constituencies::AsFound {
            return Id::new(name).ok().map(|id| (id, 0));
        }
        let position = *self.constituencies[contest].get(name)?;
        Some((self.settings.election.contests[contest].constituencies[position].id.clone(), position))
    }
}

/// Maps each option's identifier to its index on the ballot paper.
fn index_options(options: &[BallotOption]) -> FxHashMap<&str, usize> {
    options.iter().enumerate().map(|(index, option)| (option.id.as_str(), index)).collect()
}

/// Maps option identifiers to indices for each constituency whose ballot paper differs from the shared one.
fn index_own_papers<'a>(
    contest: &'a Contest,
    settings: &ContestSettings,
) -> BTreeMap<usize, FxHashMap<&'a str, usize>> {
    if settings.constituencies == Constituencies::AsFound {
        return BTreeMap::new();
    }
    let constituencies = contest.constituencies.iter().enumerate();
    let own = constituencies.filter(|(_, constituency)| *constituency.options != settings.shared);
    own.map(|(index, constituency)| (index, index_options(&constituency.options))).collect()
}

/// A row's resolved contest, station, region, constituency and ballot paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Located {
    /// The contest's index.
    pub contest: usize,
    /// The station's identifier.
    pub station: Id,
    /// The station's region, if known.
    pub region: Option<Id>,
    /// The station's constituency.
    pub constituency: Id,
    /// The index of the constituency's ballot paper.
    pub ballot: usize,
    /// The groups of the row or protocol, if its file has the column of `--by`.
    pub groups: Option<Arc<Groups>>,
}

impl Located {
    /// Returns the cell of a ballot in the column of `--by`, if there is one.
    pub(crate) fn group(&self) -> Option<&str> {
        if let Groups::One(name) = self.groups.as_deref()? { Some(name) } else { None }
    }
}

/// Resolves a row's contest, station, region and constituency from the columns that name them.
pub(crate) struct Locator {
    contest: ContestSource,
    station: Vec<usize>,
    station_else: Vec<usize>,
    region: Option<usize>,
    constituency: Option<usize>,
    group: Option<usize>,
    /// Maps alternative spellings of places to their canonical names.
    spellings: BTreeMap<String, String>,
}

/// Where a row's contest comes from: the source's settings, columns, or the file's own structure.
enum ContestSource {
    Source(usize),
    Columns(Vec<usize>),
    /// Each row covers several contests, as in cast vote records.
    File,
}

impl Locator {
    /// Resolves a source's location columns against a sheet's header.
    pub(crate) fn new(source: &SourceSettings, sheet: &Sheet, file: &ElectionFile) -> Result<Self, Error> {
        let all = |names: &[Spanned<ColumnName>]| -> Result<Vec<usize>, Error> {
            names.iter().map(|name| sheet.column(name, file)).collect()
        };
        let optional =
            |column: &Option<Spanned<ColumnName>>| column.as_ref().map(|name| sheet.column(name, file)).transpose();
        let (region, constituency) = (optional(&source.region)?, optional(&source.constituency)?);
        Ok(Self {
            contest: match &source.contest {
                ContestSelector::Fixed(contest) => ContestSource::Source(*contest),
                ContestSelector::Columns(names) => ContestSource::Columns(all(names)?),
                ContestSelector::File => ContestSource::File,
            },
            station: all(&source.station)?,
            station_else: all(&source.station_else)?,
            region,
            constituency,
            group: groups::column(source, sheet, file, [region, constituency]),
            spellings: source.ballots.places.clone(),
        })
    }

    /// Returns the canonical name of the place in a cell.
    fn place<'r>(&'r self, row: &'r Row, column: usize) -> &'r str {
        let cell = text(row.cell(column));
        self.spellings.get(cell).map_or(cell, String::as_str)
    }

    /// Resolves a row's contest index. A name in several columns is their non-empty cells joined by `/`.
    pub(crate) fn contest(&self, scope: &Scope, row: &Row) -> Result<usize, Reason> {
        let columns = match &self.contest {
            ContestSource::Source(contest) => return Ok(*contest),
            ContestSource::File => return Err(Reason::new(Code::ContestUnknown)),
            ContestSource::Columns(columns) => columns,
        };
        let name = match columns.as_slice() {
            [only] => Cow::Borrowed(text(row.cell(*only))),
            several => {
                let cells = several.iter().map(|column| text(row.cell(*column))).filter(|cell| !cell.is_empty());
                Cow::Owned(cells.collect::<Vec<_>>().join("/"))
            }
        };
        let unknown = || Reason::at(Code::ContestUnknown, columns[0]).text("contest", name.as_ref());
        scope.contest(&name).ok_or_else(unknown)
    }

    /// Returns the contest of all rows, if the source has a fixed contest.
    pub(crate) fn fixed_contest(&self) -> Option<usize> {
        match self.contest {
            ContestSource::Source(contest) => Some(contest),
            ContestSource::Columns(_) | ContestSource::File => None,
        }
    }

    /// Returns the indices of all contest, station, region, constituency and group columns.
    pub(crate) fn columns(&self) -> Vec<usize> {
        self.meanings().into_iter().flat_map(|(_, columns)| columns).chain(self.group).collect()
    }

    /// Returns the location columns, grouped by meaning.
    pub(crate) fn meanings(&self) -> [(Meaning, Vec<usize>); 4] {
        let contest = match &self.contest {
            ContestSource::Source(_) | ContestSource::File => Vec::new(),
            ContestSource::Columns(columns) => columns.clone(),
        };

        [
            (Meaning::Contest, contest),
            (Meaning::Station, self.station.iter().chain(&self.station_else).copied().collect()),
            (Meaning::Region, Vec::from_iter(self.region)),
            (Meaning::Constituency, Vec::from_iter(self.constituency)),
        ]
    }

    /// Returns the first column of the station's name, for findings to point at.
    pub(crate) fn station_column(&self) -> Option<usize> {
        self.station.first().copied()
    }

    /// Writes a row's station name into the reusable buffer `name`, joining several cells with `/`.
    pub(crate) fn station_name(&self, row: &Row, name: &mut String) -> Result<(), Reason> {
        let is_empty = |column: &usize| text(row.cell(*column)).is_empty();
        let use_fallback = self.station.iter().any(is_empty) && !self.station_else.is_empty();
        name.clear();
        let columns = if use_fallback { &self.station_else } else { &self.station };
        for (index, &column) in columns.iter().enumerate() {
            if index > 0 {
                name.push('/');
            }
            let part = self.place(row, column);
            // Middle components may be empty. For example, a town may have no wards.
            if part.is_empty() && (index == 0 || index + 1 == columns.len()) {
                return Err(Reason::at(Code::CellEmpty, column));
            }
            // Collapse any line breaks in the cell.
            name.push_str(&one_line(part));
        }
        if self.station.is_empty() {
            name.push_str(DEFAULT_STATION);
        }
        Ok(())
    }

    /// Resolves the constituency, region and ballot paper of a row whose contest and station name are known.
    pub(crate) fn locate(&self, scope: &Scope, contest: usize, name: &str, row: &Row) -> Result<Located, Reason> {
        let cell = |column: Option<usize>| column.map(|column| (column, self.place(row, column)));
        let cells = PlaceCells {
            station: self.station_column(),
            constituency: cell(self.constituency),
            region: cell(self.region),
        };
        let groups = cell(self.group).map(|(_, name)| Arc::new(Groups::One(name.to_owned())));
        cells.locate(scope, contest, name).map(|located| Located { groups, ..located }).map_err(|reason| {
            match self.column_with_control_character(row) {
                Some(column) if reason.code == Code::StationUnknown => Reason::at(Code::NameUnusable, column),
                _ => reason,
            }
        })
    }

    /// Returns the first station name column whose cell contains a control character, such as a line break.
    fn column_with_control_character(&self, row: &Row) -> Option<usize> {
        self.station.iter().copied().find(|&column| text(row.cell(column)).chars().any(is_control))
    }
}

/// The constituency and region that a row states, each with its column index.
pub(crate) struct PlaceCells<'t> {
    /// The first column of the station's name, for findings to point at.
    pub station: Option<usize>,
    /// The constituency column and its value, if there is one.
    pub constituency: Option<(usize, &'t str)>,
    /// The region column and its value, if there is one.
    pub region: Option<(usize, &'t str)>,
}

impl PlaceCells<'_> {
    /// Resolves a station's constituency and region from these cells and the register. Returns an error if they are
    /// unknown or disagree.
    pub(crate) fn locate(&self, scope: &Scope, contest: usize, name: &str) -> Result<Located, Reason> {
        let unknown = || self.reason(Code::StationUnknown).text("station", name);
        let registered = scope.register.map(|register| register.station(name).ok_or_else(unknown)).transpose()?;
        let station = match registered {
            Some(registered) => registered.station.clone(),
            None => Id::new(name).map_err(|_| unknown())?,
        };
        let from_register = registered.and_then(|registered| registered.constituencies[contest].as_ref());
        let (constituency, ballot) = self.constituency(scope, contest, from_register)?;
        let from_register = registered.and_then(|registered| registered.region.as_ref());
        let region = self.region(scope, from_register)?;
        let region = region.or_else(|| {
            let constituencies = &scope.settings.election.contests[contest].constituencies;
            constituencies.get(ballot).and_then(|constituency| constituency.region.clone())
        });
        Ok(Located { contest, station, region, constituency, ballot, groups: None })
    }

    fn constituency(&self, scope: &Scope, contest: usize, registered: Option<&Id>) -> Result<(Id, usize), Reason> {
        let kind = scope.settings.contests[contest].constituencies;
        if kind == Constituencies::Nation {
            return Ok((Id::nation(), 0));
        }
        let known = |id: &str| scope.constituency(contest, id);
        let unknown = |id: &str| self.reason(Code::ConstituencyUnknown).text("constituency", id);
        match (self.constituency, registered) {
            (Some((column, name)), registered) => {
                if name.is_empty() {
                    return Err(Reason::at(Code::CellEmpty, column));
                }
                if let Some(registered) = registered.filter(|registered| registered.as_str() != name) {
                    let reason = Reason::at(Code::ConstituencyDiffers, column).text("constituency", name);
                    return Err(reason.text("register", registered.as_str()));
                }
                known(name).ok_or_else(|| unknown_name_reason(Code::ConstituencyUnknown, column, "constituency", name))
            }
            (None, Some(registered)) => known(registered.as_str()).ok_or_else(|| unknown(registered.as_str())),
            (None, None) => match scope.settings.election.contests[contest].constituencies.as_slice() {
                [only] => Ok((only.id.clone(), 0)),
                _ => Err(unknown("")),
            },
        }
    }

    /// Returns a reason that points at the station's column.
    fn reason(&self, code: Code) -> Reason {
        Reason { code, column: self.station, values: Vec::new() }
    }

    fn region(&self, scope: &Scope, registered: Option<&Id>) -> Result<Option<Id>, Reason> {
        let Some((column, name)) = self.region else { return Ok(registered.cloned()) };
        match registered {
            Some(registered) if name.is_empty() || registered.as_str() == name => Ok(Some(registered.clone())),
            Some(registered) => {
                Err(Reason::at(Code::RegionDiffers, column).text("region", name).text("register", registered.as_str()))
            }
            None if name.is_empty() => Ok(None),
            None => match Id::new(name) {
                Ok(region) if scope.is_known_region(name) => Ok(Some(region)),
                _ => Err(unknown_name_reason(Code::RegionUnknown, column, "region", name)),
            },
        }
    }
}

/// Returns the reason for rejecting a name: `NameUnusable` if it has control characters, otherwise `code`.
fn unknown_name_reason(code: Code, column: usize, what: &'static str, name: &str) -> Reason {
    if name.chars().any(is_control) {
        return Reason::at(Code::NameUnusable, column);
    }
    Reason::at(code, column).text(what, name)
}

/// The station identifier used for ballots that name no station.
pub(crate) const DEFAULT_STATION: &str = "all";
