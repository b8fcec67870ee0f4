//! The geopolitical units of a result: the country, its regions, constituencies and stations.
//!
//! Each unit is composed of smaller units whose counts add up to its own. Regions and constituencies consist of station
//! rows. The country consists of its regions and of the stations without a region.

use std::collections::BTreeMap;

use saylau_tally::count::StationCount;
use saylau_tally::election::{Constituency, Contest, Election};
use saylau_tally::text::{Id, Text};

use saylau_record::secrecy::MergedRow;

/// The index of the unit of the country, or of the part, which always exists.
pub(super) const COUNTRY: usize = 0;

/// The identity of a unit. A station is shared between contests, but stations of the same name in different regions are
/// distinct.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Key<'a> {
    Country,
    Region(&'a Id),
    /// A constituency of one contest. Another contest may use the same identifier for a different area.
    Constituency(&'a Id, &'a Id),
    Station(Option<&'a Id>, &'a Id),
    /// Stations that are published as one row.
    Merged(Option<&'a Id>, &'a [Id]),
}

/// The kind of a unit.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Country,
    /// The area of a lower commission, which takes the place of the country.
    Part,
    Region,
    Constituency,
    Station,
    Merged,
}

/// A geopolitical unit.
pub(super) struct Unit<'a> {
    /// The identifier in the output file. It has no meaning elsewhere.
    pub(super) id: String,
    pub(super) kind: Kind,
    /// The display name, or `None` for a station.
    pub(super) name: Option<&'a Text>,
    /// The identifier in the record.
    pub(super) record_id: &'a str,
    /// The indices of the units that this unit is composed of.
    pub(super) parts: Vec<usize>,
    /// Whether this unit has been added to a parent.
    has_parent: bool,
}

/// All units of a result.
pub(super) struct Units<'a> {
    pub(super) list: Vec<Unit<'a>>,
    indices: BTreeMap<Key<'a>, usize>,
}

impl<'a> Units<'a> {
    /// Creates the units for the country and for the election's regions.
    pub(super) fn new(election: &'a Election) -> Self {
        let mut units = Self { list: Vec::new(), indices: BTreeMap::new() };
        let kind = if election.part.is_some() { Kind::Part } else { Kind::Country };
        units.get_or_insert(Key::Country, kind, election.part.as_ref(), "nation");
        for region in &election.regions {
            units.region(&region.id, Some(&region.name));
        }
        units
    }

    /// Returns the index of a region, inserting it if necessary.
    pub(super) fn region(&mut self, id: &'a Id, name: Option<&'a Text>) -> usize {
        let region = self.get_or_insert(Key::Region(id), Kind::Region, name, id.as_str());
        self.add_to_parent(COUNTRY, region);
        region
    }

    /// Returns the index of the unit in which a ballot paper is used. For a national contest, that is the country.
    pub(super) fn district(&mut self, contest: &'a Contest, constituency: &'a Constituency) -> usize {
        if constituency.id == Id::nation() && contest.constituencies.len() == 1 {
            return COUNTRY;
        }
        let key = Key::Constituency(&contest.id, &constituency.id);
        self.get_or_insert(key, Kind::Constituency, Some(&constituency.name), constituency.id.as_str())
    }

    /// Returns the index of the unit for a station row in `district`. `merged` lists the stations of a merged row.
    pub(super) fn row(&mut self, row: &'a StationCount, merged: Option<&'a MergedRow>, district: usize) -> usize {
        let region = row.region.as_ref();
        let unit = match merged {
            None => self.get_or_insert(Key::Station(region, &row.station), Kind::Station, None, row.station.as_str()),
            Some(merged) => {
                let unit =
                    self.get_or_insert(Key::Merged(region, &merged.stations), Kind::Merged, None, row.station.as_str());
                if self.list[unit].parts.is_empty() {
                    let stations = merged.stations.iter();
                    let stations = stations
                        .map(|id| self.get_or_insert(Key::Station(region, id), Kind::Station, None, id.as_str()));
                    self.list[unit].parts = stations.collect();
                }
                unit
            }
        };
        let parent = region.map_or(COUNTRY, |region| self.region(region, None));
        self.add_to_parent(parent, unit);
        if district != COUNTRY {
            self.list[district].parts.push(unit);
        }
        unit
    }

    fn get_or_insert(&mut self, key: Key<'a>, kind: Kind, name: Option<&'a Text>, record_id: &'a str) -> usize {
        let next = self.list.len();
        let place = *self.indices.entry(key).or_insert(next);
        if place == next {
            let id = format!("{}-{next}", kind.name());
            self.list.push(Unit { id, kind, name, record_id, parts: Vec::new(), has_parent: false });
        }
        place
    }

    /// Adds `unit` to `parent`, unless it already has a parent.
    fn add_to_parent(&mut self, parent: usize, unit: usize) {
        if !std::mem::replace(&mut self.list[unit].has_parent, true) {
            self.list[parent].parts.push(unit);
        }
    }
}

impl Kind {
    fn name(self) -> &'static str {
        match self {
            Self::Country => "country",
            Self::Part => "part",
            Self::Region => "region",
            Self::Constituency => "constituency",
            Self::Station => "station",
            Self::Merged => "stations",
        }
    }

    /// Returns the standard's `Type` for this kind, and the `OtherType` if the standard does not list it.
    pub(super) fn nist_types(self) -> (&'static str, Option<&'static str>) {
        match self {
            Self::Country => ("country", None),
            Self::Part | Self::Region | Self::Constituency => ("other", Some(self.name())),
            Self::Station => ("precinct", None),
            Self::Merged => ("combined-precinct", None),
        }
    }
}
