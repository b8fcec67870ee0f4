//! Records the annulments of `--annul`.

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, msg};
use saylau_i18n::shell::shell_word;
use saylau_ingest::import::{Answer, Argument, ImportError};
use saylau_ingest::{Check, Loaded};
use saylau_manifest::manifest::{AnnulmentFormat, date, unspanned};
use saylau_sources::nearest::did_you_mean;
use saylau_tally::annulment::{Annulment, Area};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::law::annulment_rule;
use saylau_tally::text::{Id, Language};

use super::Editor;
use super::format::{key, plain};
use crate::contests::{counted_stations, first_round_id, is_second_round};
use crate::names::{matches_name, names_match};
use crate::options::request::{ask, missing_date_error, option_error};

/// The value of `--annul-in` that selects every contest.
const ALL: &str = "all";

/// A place that `--annul` names, in one contest.
#[derive(Clone)]
struct Target<'l> {
    contest: &'l Contest,
    area: Area,
    place: &'l Id,
    /// The constituency of a station whose name occurs in several.
    within: Option<&'l Id>,
}

impl Target<'_> {
    /// Returns the name that identifies the place within its contest.
    fn name(&self) -> String {
        self.within.map_or_else(|| self.place.to_string(), |within| format!("{within}/{}", self.place))
    }

    fn is_place_of(&self, annulment: &Annulment) -> bool {
        let is_within = |within: &Id| annulment.stations.iter().any(|station| station.constituency == *within);
        (annulment.area, &annulment.place) == (self.area, self.place) && self.within.is_none_or(is_within)
    }
}

impl Editor<'_> {
    pub(super) fn apply_annulments(&mut self) -> Result<(), ImportError> {
        let decisions = self.request.decisions;
        if decisions.annulled.is_empty() {
            return Ok(());
        }
        self.loaded()?;
        let (mut new, mut seen) = (Vec::new(), BTreeSet::new());
        for (area, name) in &decisions.annulled {
            let option = format!("--annul {}", shell_word(&format!("{}={name}", area.name())));
            let targets = find_targets(&self.loaded, *area, name, &decisions.annulled_in, &option)?;
            for target in targets.iter().filter(|target| seen.insert((&target.contest.id, target.area, target.name())))
            {
                if !self.is_recorded(target, &option)? {
                    new.push(self.annulment_table(target, &option)?);
                }
            }
        }
        if !new.is_empty() {
            self.format().annulment.extend(new.into_iter().map(unspanned));
            self.count_corrected()?;
        }
        Ok(())
    }

    /// Returns `true` if the election has this annulment already, as it does when a command is repeated.
    fn is_recorded(&self, target: &Target, option: &str) -> Result<bool, ImportError> {
        let Some(known) = target.contest.annulments.iter().find(|known| target.is_place_of(known)) else {
            return Ok(false);
        };
        let given = self.request.decisions;
        if (Some(known.date), Some(known.reason.get(Language::English))) == (given.day, given.reason.as_deref())
            && given.votes_again.is_none_or(|votes_again| votes_again == known.votes_again)
        {
            return Ok(true);
        }
        Err(option_error(option, msg!("already-annulled", date = known.date)))
    }

    fn annulment_table(&self, target: &Target, option: &str) -> Result<AnnulmentFormat, ImportError> {
        let decisions = self.request.decisions;
        let (_, rule) = annulment_rule(&target.contest.kind, target.area, self.edition());
        let is_repeated = (!decisions.repeat_voting.is_empty()).then_some(true);
        let Some(votes_again) = decisions.votes_again.or(is_repeated).or(rule.implied()) else {
            let otherwise = match target.area {
                Area::Constituency => msg!("choice-seat-stays-open"),
                Area::Station | Area::Region => msg!("choice-decide-without"),
            };
            let answers = [
                Answer::new([Argument::new("votes-again", "yes")], msg!("choice-provisional-until-repeat")),
                Answer::new([Argument::new("votes-again", "no")], otherwise),
            ];
            return Err(ask(Check::Annulment, format!("`{option}`"), msg!("ask-votes-again"), answers));
        };
        let place = |area| (target.area == area).then_some(target.place);
        Ok(AnnulmentFormat {
            contest: key(&target.contest.id),
            station: place(Area::Station).map(key),
            region: place(Area::Region).map(key),
            constituency: place(Area::Constituency).or(target.within).map(key),
            author: plain(decisions.author.as_deref().unwrap_or_default()),
            date: date(decisions.day.ok_or_else(missing_date_error)?),
            reason: plain(decisions.reason.as_deref().unwrap_or_default()),
            votes_again: Some(votes_again),
            repeat_date: None,
        })
    }
}

/// Returns the places that `--annul` refers to, one per contest. `contests` are the values of `--annul-in`.
fn find_targets<'l>(
    loaded: &'l Loaded,
    area: Area,
    name: &str,
    contests: &[String],
    option: &str,
) -> Result<Vec<Target<'l>>, ImportError> {
    let is_named = |contest: &Contest, name: &String| name == ALL || matches_name(&contest.id, &contest.title, name);
    let all = &loaded.election.contests;
    if let Some(unknown) = contests.iter().find(|name| !all.iter().any(|contest| is_named(contest, name))) {
        let known = all.iter().map(|contest| contest.id.as_str()).collect::<Vec<_>>().join(", ");
        return Err(option_error(&format!("--annul-in {}", shell_word(unknown)), msg!("hint-known-contests", known)));
    }
    let is_selected = |contest: &&Contest| contests.is_empty() || contests.iter().any(|name| is_named(contest, name));
    let places: Vec<Target> =
        all.iter().filter(is_selected).flat_map(|contest| places(loaded, contest, area)).collect();
    let mut targets: Vec<Target> = places.iter().filter(|target| target.name() == name).cloned().collect();
    if targets.is_empty() {
        targets.extend(places.iter().filter(|target| is_alias(loaded, target, name)).cloned());
    }
    let Some(first) = targets.first() else {
        let names: Vec<String> = places.iter().map(Target::name).collect();
        let meant = did_you_mean(name, names.iter().map(String::as_str));
        return Err(option_error(option, msg!("place-not-found", meant)));
    };
    if targets.windows(2).any(|pair| pair[0].contest.id == pair[1].contest.id) {
        let names: BTreeSet<String> = targets.iter().map(Target::name).collect();
        let names = Vec::from_iter(names).join(", ");
        return Err(option_error(option, msg!("place-ambiguous", names)));
    }
    // Statutory contests held on the same day share their stations, and a constituency is annulled in all its rounds.
    let is_one_vote = |target: &Target| {
        let is_by_law = !matches!(target.contest.kind, ContestKind::Custom(_));
        match target.area {
            Area::Constituency => first_round_id(target.contest) == first_round_id(first.contest),
            Area::Station | Area::Region => {
                is_by_law && is_second_round(target.contest) == is_second_round(first.contest)
            }
        }
    };
    if contests.is_empty() && targets.len() > 1 && !targets.iter().all(is_one_vote) {
        let answer = |Target { contest, .. }: &Target| {
            let title = Message::in_each_language(|language| contest.title.get(language).to_owned());
            Answer::new([Argument::new("annul-in", &contest.id)], title)
        };
        let everywhere = Answer::new([Argument::new("annul-in", ALL)], msg!("choice-all"));
        let text = msg!("ask-annulled-contest");
        return Err(ask(Check::Annulment, format!("`{option}`"), text, targets.iter().map(answer).chain([everywhere])));
    }
    Ok(targets)
}

/// Returns the places of one kind in a contest, whether they are counted, missing or annulled.
fn places<'l>(loaded: &'l Loaded, contest: &'l Contest, area: Area) -> Vec<Target<'l>> {
    let target = |area, place| Target { contest, area, place, within: None };
    // A college of electors is the constituency of its region.
    if area == Area::Constituency || (area == Area::Region && contest.kind == ContestKind::Senate) {
        return contest.constituencies.iter().map(|paper| target(Area::Constituency, &paper.id)).collect();
    }
    let counted = counted_stations(loaded, &contest.id).iter();
    let missing = loaded.expected.iter().filter(|entry| entry.contest == contest.id).flat_map(|entry| &entry.missing);
    let stations = counted
        .map(|row| (&row.station, row.region.as_ref(), Some(&row.constituency)))
        .chain(missing.map(|row| (&row.station, row.region.as_ref(), row.constituency.as_ref())))
        .chain(contest.annulled_stations().map(|row| (&row.station, row.region.as_ref(), Some(&row.constituency))));
    if area == Area::Region {
        let regions: BTreeSet<&Id> = stations.filter_map(|(_, region, _)| region).collect();
        return regions.into_iter().map(|region| target(area, region)).collect();
    }
    let stations: BTreeSet<_> = stations.map(|(station, _, constituency)| (station, constituency)).collect();
    let stations = Vec::from_iter(stations);
    let namesakes = stations.chunk_by(|a, b| a.0 == b.0).flat_map(|namesakes| {
        namesakes.iter().map(|(station, within)| Target {
            within: if namesakes.len() > 1 { *within } else { None },
            ..target(area, station)
        })
    });
    namesakes.collect()
}

/// Returns `true` if `name` is another way to name the place: its title, or the end of a station's full name.
fn is_alias(loaded: &Loaded, Target { contest, area, place, .. }: &Target, name: &str) -> bool {
    match area {
        Area::Station => place.as_str().rsplit('/').next() == Some(name),
        Area::Region => {
            loaded.election.regions.iter().any(|region| region.id == **place && matches_name(place, &region.name, name))
        }
        // Under a custom rule, each constituency of a table is a contest.
        Area::Constituency if **place == Id::nation() => names_match(first_round_id(contest).as_str(), name),
        Area::Constituency => contest.constituency(place).is_some_and(|paper| matches_name(place, &paper.name, name)),
    }
}
