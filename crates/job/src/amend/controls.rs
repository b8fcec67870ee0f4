//! Records the control figures of `--expect`, with contests and places spelt as in the count.

mod table;

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_ingest::import::{ImportError, Role};
use saylau_manifest::manifest::{ControlFigures, unspanned};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::text::{Id, Language};

use super::Editor;
use crate::contests::{is_divided, is_second_round};
use crate::names::{match_key, names_match, quoted_names};
use crate::options::request::{FIGURES, option_error};
use crate::side_tables::SideTable;

const PLACES: [&str; 3] = ["region", "constituency", "station"];

/// The control figures for one place or for the whole election.
#[derive(Default)]
struct ControlRow {
    contest: Option<String>,
    is_second_round: Option<bool>,
    places: BTreeMap<&'static str, String>,
    figures: BTreeMap<&'static str, u64>,
}

impl Editor<'_> {
    /// Applies `--expect`. A figure replaces the one that a stored election has for the same place.
    pub(super) fn apply_controls(&mut self) -> Result<(), ImportError> {
        let controls = self.request.controls;
        if controls.is_empty() {
            return Ok(());
        }
        let mut rows = vec![ControlRow { figures: controls.overall.clone(), ..ControlRow::default() }];
        for path in &controls.tables {
            rows.extend(table::rows(&SideTable::read(path, self.request)?.without_signatures(), self.request)?);
        }
        let spellings = spellings(self.loaded()?);
        let unit = self.plan.weight_unit();
        let mut entries = Vec::new();
        for mut row in rows.into_iter().filter(|row| !row.figures.is_empty()) {
            for contests in self.contests_of(&mut row)? {
                let mut places = Self::places_of(&row, &spellings);
                let [region, constituency, station] = PLACES.map(|key| places.remove(key));
                let [ballots, invalid, stations] = FIGURES.map(|key| row.figures.get(key).copied());
                let [ballots, invalid] =
                    [ballots, invalid].map(|figure| figure.map(|figure| figure.saturating_mul(unit)));
                let contest = contests.iter().map(|contest| contest.id.to_string()).collect();
                entries.push(ControlFigures {
                    contest,
                    contests: Vec::new(),
                    region,
                    constituency,
                    station,
                    ballots,
                    invalid,
                    stations,
                });
            }
        }
        let stored = &mut self.format().expect;
        let mut known: BTreeMap<_, usize> = stored.iter().map(|entry| subject(entry.get_ref())).zip(0..).collect();
        for entry in entries {
            match known.remove(&subject(&entry)).map(|index| stored[index].get_mut()) {
                Some(old) => {
                    (old.ballots, old.invalid, old.stations) =
                        (entry.ballots.or(old.ballots), entry.invalid.or(old.invalid), entry.stations.or(old.stations));
                }
                None => stored.push(unspanned(entry)),
            }
        }
        Ok(())
    }

    /// Returns the groups of contests that must each match the figures of `row`. A row without a round applies to the
    /// first round that this command reads.
    fn contests_of(&self, row: &mut ControlRow) -> Result<Vec<Vec<&Contest>>, ImportError> {
        let all = &self.loaded.election.contests;
        let adds_runoff = self.plan.is_stored() && !self.request.details.second_round.is_empty();
        let wanted = row.is_second_round.unwrap_or(adds_runoff || all.iter().all(is_second_round));
        let has_title = |contest: &Contest, name: &str| {
            let titles = Language::ALL.map(|language| contest.title.get(language));
            titles.into_iter().chain([contest.id.as_str()]).any(|title| names_match(title, name))
        };
        // Under a custom rule, each constituency of a table is a contest.
        let has_role = |role| {
            self.plan.reading.tables.iter().flat_map(|table| &table.columns).any(|column| column.role == Some(role))
        };
        let is_undivided =
            |contest: &Contest| matches!(contest.kind, ContestKind::Custom(_)) && contest.constituencies.len() == 1;
        let contests_are_places =
            all.iter().all(is_undivided) && !has_role(Role::Contest) && has_role(Role::Constituency);
        let names_contest = |name: &String| all.iter().any(|contest| has_title(contest, name));
        if row.contest.is_none() && row.places.get("constituency").is_some_and(names_contest) {
            row.contest = row.places.remove("constituency");
        }
        let is_selected = |contest: &&Contest| {
            let first = contest.first_round().and_then(|id| self.loaded.election.contest(id)).unwrap_or(contest);
            is_second_round(contest) == wanted && row.contest.as_ref().is_none_or(|name| has_title(first, name))
        };
        let mut selected: Vec<&Contest> = all.iter().filter(is_selected).collect();
        // The lists of a Majilis have no constituencies.
        if row.places.contains_key("constituency") && selected.iter().copied().any(is_divided) {
            selected.retain(|contest| is_divided(contest));
        }
        if selected.is_empty() {
            let known = quoted_names(all.iter().filter(|contest| !is_second_round(contest)).map(|contest| &contest.id));
            return Err(option_error(
                "--expect",
                match row.contest.as_ref().filter(|name| !names_contest(name)) {
                    Some(name) => msg!("election-contest-unknown", name, known),
                    None => msg!("control-round-missing"),
                },
            ));
        }
        Ok(if contests_are_places {
            vec![selected]
        } else {
            selected.into_iter().map(|contest| vec![contest]).collect()
        })
    }

    /// Returns the places of `row`, spelt as in the count. A station's region and constituency only disambiguate it, so
    /// they are omitted unless the count has several.
    fn places_of(row: &ControlRow, spellings: &Spellings) -> BTreeMap<&'static str, String> {
        let is_used = |key: &str| key == "station" || spellings[key].len() > 1 || !row.places.contains_key("station");
        let respell = |(key, name): (&&'static str, &String)| {
            // The Senate's regions are its constituencies, and in a table of regions each region is counted as a
            // station.
            let is_anywhere = spellings[key].len() < 2 && row.places.len() == 1;
            let mut keys = [*key].into_iter().chain(if is_anywhere { &PLACES[..] } else { &[] }.iter().copied());
            let found = keys.find_map(|key| Some((key, spellings[key].get(&match_key(name))?)));
            let (key, name) = found.unwrap_or((key, name));
            (key, name.clone())
        };
        row.places.iter().filter(|(key, _)| is_used(key)).map(respell).collect()
    }
}

/// The place names in the count, keyed by the kind of place and then by [`match_key`].
type Spellings = BTreeMap<&'static str, BTreeMap<String, String>>;

fn spellings(loaded: &Loaded) -> Spellings {
    let mut all = Spellings::from(PLACES.map(|key| (key, BTreeMap::new())));
    for station in loaded.counts.iter().flat_map(|count| &count.stations) {
        let names = [
            station.region.as_ref().map(Id::as_str),
            Some(station.constituency.as_str()),
            station.station.as_str().rsplit('/').next(),
        ];
        for (key, name) in PLACES.into_iter().zip(names) {
            all.entry(key).or_default().extend(name.map(|name| (match_key(name), name.to_owned())));
        }
    }
    all
}

/// Returns the contests and the place that an `[[expect]]` is about.
fn subject(entry: &ControlFigures) -> (Vec<toml::Spanned<String>>, [Option<String>; 3]) {
    (entry.contest.0.clone(), [&entry.region, &entry.constituency, &entry.station].map(Clone::clone))
}
