//! The election, its stations and the lines of their protocols.

use std::collections::BTreeMap;

use saylau_tally::count::{Account, Count};
use saylau_tally::election::{BallotOption, Contest, Election};
use saylau_tally::finding::Finding;
use saylau_tally::relations::contradictions;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};

/// Everything that is known before the first protocol arrives.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Definition {
    /// The election.
    #[serde(deserialize_with = "saylau_record::reading::election")]
    pub election: Election,
    /// The account lines on each contest's protocols, in order.
    pub accounts: BTreeMap<Id, Vec<Account>>,
    /// The stations, in register order.
    pub stations: Vec<Station>,
}

/// A polling station.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Station {
    /// The station number.
    pub id: Id,
    /// The address, or an empty string if the register has none.
    pub name: String,
    /// The number of registered voters, if known.
    pub on_list: Option<u64>,
    /// The station's constituency in each of its contests.
    pub constituencies: BTreeMap<Id, Id>,
}

/// Identifies a sheet, which is the protocol of one station in one contest.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SheetId {
    /// The station.
    pub station: Id,
    /// The contest.
    pub contest: Id,
}

/// The figures of a protocol, by line ID. A missing account was not reported, which is different from 0.
pub type Figures = BTreeMap<String, u64>;

/// The lines of a sheet: the accounts first, then the ballot options.
#[derive(Clone, Copy, Debug)]
pub struct Form<'a> {
    /// The account lines.
    pub accounts: &'a [Account],
    /// The ballot options.
    pub options: &'a [BallotOption],
    votes_each: u64,
}

impl Station {
    /// Returns the station's constituency, unless all its contests are nationwide.
    pub fn local_constituency(&self) -> Option<&Id> {
        self.constituencies.values().find(|id| **id != Id::nation())
    }
}

impl SheetId {
    /// Creates the ID of a station's protocol in a contest.
    pub fn new(station: &Id, contest: &Id) -> Self {
        Self { station: station.clone(), contest: contest.clone() }
    }

    /// Returns the sheet that a finding is about, if it names both a station and a contest.
    pub fn from_finding(finding: &Finding) -> Option<Self> {
        Some(Self::new(finding.station.as_ref()?, finding.contest.as_ref()?))
    }
}

impl Definition {
    /// Returns the station with this number.
    pub fn station(&self, id: &Id) -> Option<&Station> {
        self.stations.iter().find(|station| station.id == *id)
    }

    /// Returns all expected sheets, in register order.
    pub fn sheets(&self) -> impl Iterator<Item = SheetId> {
        self.stations
            .iter()
            .flat_map(|station| self.contests_at(station).map(|contest| SheetId::new(&station.id, &contest.id)))
    }

    /// Returns the contests held at a station, in election order.
    pub fn contests_at<'a>(&'a self, station: &'a Station) -> impl Iterator<Item = &'a Contest> {
        self.election.contests.iter().filter(|contest| station.constituencies.contains_key(&contest.id))
    }

    /// Returns the lines of a sheet, or `None` if there is no such sheet.
    pub fn form(&self, sheet: &SheetId) -> Option<Form<'_>> {
        self.form_at(self.station(&sheet.station)?, self.election.contest(&sheet.contest)?)
    }

    /// Returns all sheets with their stations and lines, in the order of [`Definition::sheets`].
    pub fn forms(&self) -> impl Iterator<Item = (SheetId, &Station, Form<'_>)> {
        self.stations.iter().flat_map(move |station| {
            self.contests_at(station).filter_map(move |contest| {
                Some((SheetId::new(&station.id, &contest.id), station, self.form_at(station, contest)?))
            })
        })
    }

    fn form_at<'a>(&'a self, station: &Station, contest: &'a Contest) -> Option<Form<'a>> {
        Some(Form {
            accounts: self.accounts.get(&contest.id).map_or(&[], Vec::as_slice),
            options: &contest.constituency(station.constituencies.get(&contest.id)?)?.options,
            votes_each: contest.votes_each,
        })
    }
}

impl<'a> Form<'a> {
    /// Returns the IDs of all lines, in the order on the paper.
    pub fn lines(&self) -> impl Iterator<Item = &'a str> {
        let options = self.options.iter().map(|option| option.id.as_str());
        self.accounts.iter().map(|account| account.name()).chain(options)
    }

    /// Returns `true` if the line holds votes. Such a line cannot be left empty.
    pub fn has_votes(&self, line: &str) -> bool {
        self.options.iter().any(|option| option.id.as_str() == line)
    }

    /// Checks that the figures add up. If some votes are missing, checks only the lines that do not depend on them.
    pub fn contradictions(&self, figures: &Figures) -> Vec<Finding> {
        let votes: Vec<u64> =
            self.options.iter().map_while(|option| figures.get(option.id.as_str()).copied()).collect();
        let is_complete = votes.len() == self.options.len();
        let is_checkable = |account: &&Account| is_complete || !matches!(account, Account::Invalid | Account::Valid);
        let accounts = self.accounts.iter().filter(is_checkable);
        let accounts = accounts.filter_map(|account| Some((*account, *figures.get(account.name())?)));
        let count = Count::of_station(if is_complete { votes } else { vec![0; self.options.len()] }, accounts);
        // Figures have at most nine digits, so no sum overflows.
        contradictions(&count, self.votes_each).unwrap_or_default()
    }
}
