//! Records the control figures of `--expect`, under the names that the count has for contests and places.

mod table;

use crate::names::{match_key, quoted_names};
use crate::request::refused;
use crate::side_tables::SideTable;
use saylau_ingest::import::{ImportError, Role};
use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::text::{Id, Language};
use toml_edit::{Array, Item, Table, value};

use super::text::{number, tables};
use super::{Editor, is_second};

const PLACES: [&str; 3] = ["region", "constituency", "station"];

/// The control figures of one place, or of all.
#[derive(Default)]
struct Row {
    contest: Option<String>,
    is_second: Option<bool>,
    places: BTreeMap<&'static str, String>,
    figures: BTreeMap<&'static str, u64>,
}

impl Editor<'_> {
    /// Applies `--expect`. A figure replaces the one that a stored election has for the same place.
    pub(super) fn enter_controls(&mut self) -> Result<(), ImportError> {
        let controls = self.request.controls;
        if controls.is_empty() {
            return Ok(());
        }
        let mut rows = vec![Row { figures: controls.of_election.clone(), ..Row::default() }];
        for path in &controls.tables {
            rows.extend(table::rows(&SideTable::read(path, self.request)?.without_signatures(), self.request)?);
        }
        let spellings = spellings(self.loaded()?);
        let unit = 10_u64.pow(self.plan.weight_decimals.unwrap_or(0).into());
        let mut entries = Vec::new();
        for mut row in rows.into_iter().filter(|row| !row.figures.is_empty()) {
            for contests in self.contests_of(&mut row)? {
                let ids: Array = contests.iter().map(|contest| contest.id.as_str()).collect();
                let mut entry = Table::from_iter([("contest", value(ids))]);
                entry.extend(Self::places_of(&row, &spellings));
                let scaled =
                    |key: &str, figure: u64| if key == "stations" { figure } else { figure.saturating_mul(unit) };
                entry.extend(row.figures.iter().map(|(key, figure)| (*key, number(scaled(key, *figure)))));
                entries.push(entry);
            }
        }
        let stored = tables(self.text_mut()?.root(), "expect");
        let mut known: BTreeMap<_, _> = stored.iter().map(subject).zip(0..).collect();
        for entry in entries {
            match known.remove(&subject(&entry)).and_then(|at| stored.get_mut(at)) {
                Some(old) => old.extend(entry),
                None => stored.push(entry),
            }
        }
        Ok(())
    }

    /// The groups of contests that must each have the figures of a row. Unless it names a round, it is of the first one
    /// that this command reads.
    fn contests_of(&self, row: &mut Row) -> Result<Vec<Vec<&Contest>>, ImportError> {
        let all = &self.loaded.election.contests;
        let adds_runoff = self.plan.is_stored && !self.request.hints.second_round.is_empty();
        let wanted = row.is_second.unwrap_or(adds_runoff || all.iter().all(is_second));
        let is_called = |contest: &Contest, name: &str| {
            let titles = Language::ALL.map(|language| contest.title.get(language));
            titles.into_iter().chain([contest.id.as_str()]).any(|own| match_key(own) == match_key(name))
        };
        // Under a custom rule, each constituency of a table is a contest.
        let has = |role| {
            self.plan.reading.tables.iter().flat_map(|table| &table.columns).any(|column| column.role == Some(role))
        };
        let is_whole =
            |contest: &Contest| matches!(contest.kind, ContestKind::Custom(_)) && contest.constituencies.len() == 1;
        let are_places = all.iter().all(is_whole) && !has(Role::Contest) && has(Role::Constituency);
        let names_contest = |name: &String| all.iter().any(|contest| is_called(contest, name));
        if row.contest.is_none() && row.places.get("constituency").is_some_and(names_contest) {
            row.contest = row.places.remove("constituency");
        }
        let is_meant = |contest: &&Contest| {
            let first = contest.first_round().and_then(|id| self.loaded.election.contest(id)).unwrap_or(contest);
            is_second(contest) == wanted && row.contest.as_ref().is_none_or(|name| is_called(first, name))
        };
        let mut meant: Vec<&Contest> = all.iter().filter(is_meant).collect();
        // The lists of a Majilis have no constituencies.
        if row.places.contains_key("constituency") && meant.iter().any(|contest| contest.constituencies.len() > 1) {
            meant.retain(|contest| contest.constituencies.len() > 1);
        }
        if meant.is_empty() {
            let known =
                quoted_names(all.iter().filter(|contest| !is_second(contest)).map(|contest| contest.id.as_str()));
            return Err(refused(
                "--expect",
                match row.contest.as_ref().filter(|name| !names_contest(name)) {
                    Some(name) => msg!("election-contest-unknown", name, known),
                    None => msg!("control-round-missing"),
                },
            ));
        }
        Ok(if are_places { vec![meant] } else { meant.into_iter().map(|contest| vec![contest]).collect() })
    }

    /// The places of a row, spelt as in the count. A station's region and constituency only serve to tell it from
    /// others, so they are left out where the count has none.
    fn places_of(row: &Row, spellings: &Spellings) -> Vec<(&'static str, Item)> {
        let is_used = |key: &str| key == "station" || spellings[key].len() > 1 || !row.places.contains_key("station");
        let spelt = |(key, name): (&&'static str, &String)| {
            // The regions of the Senate are its constituencies, and a table of regions has them for its stations.
            let mut keys = [*key]
                .into_iter()
                .chain(PLACES.into_iter().filter(|_| spellings[key].len() < 2 && row.places.len() == 1));
            let found = keys.find_map(|key| Some((key, spellings[key].get(&match_key(name))?)));
            let (key, name) = found.unwrap_or((key, name));
            (key, value(name))
        };
        row.places.iter().filter(|(key, _)| is_used(key)).map(spelt).collect()
    }
}

/// For each kind of place, the names that the count has, by the key under which spellings agree.
type Spellings = BTreeMap<&'static str, BTreeMap<String, String>>;

fn spellings(loaded: &Loaded) -> Spellings {
    let mut all = Spellings::from(PLACES.map(|key| (key, BTreeMap::new())));
    for one in loaded.counts.iter().flat_map(|count| &count.stations) {
        let names = [
            one.region.as_ref().map(Id::as_str),
            Some(one.constituency.as_str()),
            one.station.as_str().rsplit('/').next(),
        ];
        for (key, name) in PLACES.into_iter().zip(names) {
            all.entry(key).or_default().extend(name.map(|name| (match_key(name), name.to_owned())));
        }
    }
    all
}

/// The contests and the place that an `[[expect]]` is about.
fn subject(entry: &Table) -> Vec<Option<String>> {
    ["contest"].into_iter().chain(PLACES).map(|key| Some(entry.get(key)?.to_string().trim().to_owned())).collect()
}
