//! Keeps a result from revealing a vote by its difference from the earlier results of its election folder.
//!
//! The totals of two results differ by the stations that were added or annulled in between, however their rows are
//! merged. If those reveal a vote, the user may *hold* them: the figures stay as they were published, and the result says
//! so. That is possible only while the outcome is the same either way.

use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_ingest::import::{Answer, Argument, ImportError, Question};
use saylau_ingest::{Check, Loaded};
use saylau_record::digest::sha256;
use saylau_record::record::Record;
use saylau_record::secrecy::published::{Protection, Published};
use saylau_sources::input::InputPath;
use saylau_tally::count::StationCount;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::{Outcome, Value};
use saylau_tally::secrecy::{Merging, StationGroup};
use saylau_tally::text::{Id, Language};

use super::history::History;
use crate::{Counted, Decided, Election, Error};

/// The `--confirm` value that allows holding stations whenever that is needed.
const HOLD: &str = "small-station=hold";

impl Election {
    /// Holds the stations that would reveal a vote without asking. If that would change an outcome, they are counted.
    #[doc(hidden)]
    pub fn holding_small_stations(mut self) -> Self {
        self.settings.holds_small = true;
        self
    }
}

impl Counted {
    /// Adapts the result to what the folder's earlier results have published.
    ///
    /// # Errors
    ///
    /// Returns a question if added or annulled stations would reveal a vote, and the user has not said what to do.
    pub(crate) fn protect(mut self, holds_small: bool) -> Result<Self, Error> {
        let Some(folder) = self.stored_folder() else { return Ok(self) };
        let published = History::load(&folder)?.take_published();
        if published.is_empty() || self.is_undecided()? {
            return Ok(self);
        }
        let Protection { kept, revealing } = self.protection(&published)?;
        self.kept = kept;
        // The answer names the stations, so that it does not cover later ones.
        let reveal =
            format!("small-station=reveal-{}", &sha256(&serde_json::to_vec(&revealing).unwrap_or_default())[..8]);
        let is_confirmed = |answer: &str| self.decided.loaded.confirmed.iter().any(|given| given == answer);
        if revealing.is_empty() || is_confirmed(&reveal) {
            self.may_reveal = !revealing.is_empty();
            return Ok(self);
        }
        match self.decided.holding(&folder, &revealing) {
            Some(held) if holds_small || is_confirmed(HOLD) || is_confirmed(Check::SmallStation.code()) => {
                self.decided = Arc::new(held);
                self.kept = self.protection(&published)?.kept;
                Ok(self)
            }
            None if holds_small => Ok(Self { may_reveal: true, ..self }),
            held => Err(Error::from(question(&folder, &revealing, held.is_some(), &reveal)).with_reading(self.reading)),
        }
    }

    fn protection(&self, published: &Published) -> Result<Protection, Error> {
        let certification = self.certification()?;
        let mut policy = certification.secrecy;
        policy.kept.clear();
        Ok(published.protect(certification.election, certification.counts, &policy)?)
    }

    /// Adds the rows of `record`, which is this election's result, to `published`.
    pub(crate) fn add_published(&self, published: &mut Published, record: &Record) {
        let Loaded { counts, secrecy, .. } = &self.decided.loaded;
        for (count, merging) in counts.iter().zip(&secrecy.merging) {
            if *merging != Merging::Off || self.merges_small == Some(true) {
                published.add(count, &record.secrecy.merged);
            }
        }
    }
}

fn question(folder: &InputPath, revealing: &[StationGroup], can_hold: bool, reveal: &str) -> ImportError {
    let mut stations: Vec<&str> = revealing.iter().flat_map(|group| &group.stations).map(Id::as_str).collect();
    stations.sort_unstable();
    stations.dedup();
    let hold = if can_hold {
        Answer::new([Argument::new("confirm", HOLD)], msg!("choice-hold-stations"))
    } else {
        Answer::advice(msg!("hint-wait-for-stations"))
    };
    let answers = [hold, Answer::new([Argument::new("confirm", reveal)], msg!("choice-reveal-stations"))];
    let text = msg!("ask-revealing-change", stations = stations.join(", "));
    ImportError::Questions(vec![Question::new(Check::SmallStation, folder.display().to_string(), text, answers)])
}

impl Decided {
    /// Returns the election with the added stations of `held` left out and the annulled ones counted. Returns `None` if
    /// that is not possible or changes an outcome.
    pub(crate) fn holding(&self, folder: &InputPath, held: &[StationGroup]) -> Option<Self> {
        let mut loaded = self.loaded.clone();
        for group in held {
            group.stations.iter().try_for_each(|station| hold(&mut loaded, group, station))?;
        }
        loaded.secrecy.held = held.to_vec();
        let decided = Self::with_given_roles(folder, loaded, Some(self.edition())).ok()?;
        let mut contests = decided.loaded.election.contests.iter();
        // A region or constituency cannot be annulled in part.
        let is_whole = contests.all(|contest| {
            let before = self.election().contest(&contest.id).map_or_default(|before| &before.annulments[..]);
            contest.annulments.iter().all(|annulment| before.contains(annulment))
        });
        (is_whole && decided.outcomes().eq(self.outcomes())).then_some(decided)
    }

    fn outcomes(&self) -> impl Iterator<Item = &Outcome> {
        self.results().iter().flat_map(|result| &result.determinations).map(|determination| &determination.outcome)
    }
}

/// Undoes the addition or the annulment of a station of `group`, and adds a finding that says so.
fn hold(loaded: &mut Loaded, group: &StationGroup, station: &Id) -> Option<()> {
    let index = loaded.election.contests.iter().position(|contest| contest.id == group.contest)?;
    let (contest, rows) = (&mut loaded.election.contests[index], &mut loaded.counts[index].stations);
    // The rankings of a constituency are not kept by station.
    if contest.ranked_reading().is_some() {
        return None;
    }
    let key = (&group.constituency, station);
    let finding = match rows.binary_search_by(|row| (&row.constituency, &row.station).cmp(&key)) {
        Ok(position) => {
            // A station that voted again cannot be left out.
            if contest.annulled_stations().any(|own| (&own.constituency, &own.station) == key) {
                return None;
            }
            rows.remove(position);
            // It has reported, so it is not missing.
            for expected in loaded.expected.iter_mut().filter(|expected| expected.contest == group.contest) {
                expected.stations = expected.stations.map(|stations| stations.saturating_sub(1));
                expected.reported = expected.reported.map(|stations| stations.saturating_sub(1));
            }
            let is_about = |finding: &Finding| finding.station.as_ref() == Some(station);
            loaded.findings.retain(|finding| finding.severity == Severity::Blocking || !is_about(finding));
            if let Some(corrections) = &mut loaded.corrections {
                corrections.retain(|own| (&own.contest, &own.station) != (&group.contest, station));
            }
            Finding::new(Code::StationHeld, Severity::Warning)
        }
        Err(position) => {
            let options = contest.constituency(&group.constituency)?.options.clone();
            let (number, at) = contest.annulments.iter().enumerate().find_map(|(number, annulment)| {
                Some((number, annulment.stations.iter().position(|own| (&own.constituency, &own.station) == key)?))
            })?;
            let annulment = &mut contest.annulments[number];
            let annulled = annulment.stations.remove(at);
            let finding = Finding::new(Code::AnnulmentHeld, Severity::Warning)
                .with("author", Value::Text(annulment.author.get(Language::Kazakh).to_owned()))
                .with("day", annulment.date)
                .with("reason", Value::Text(annulment.reason.get(Language::Kazakh).to_owned()));
            if annulment.stations.is_empty() {
                contest.annulments.remove(number);
            }
            let count = annulled.figures?.to_station_count(&options);
            let (station, region, constituency) = (annulled.station, annulled.region, annulled.constituency);
            rows.insert(position, StationCount { station, region, constituency, count });
            finding
        }
    };
    // As the finding's own station, it would be withheld with the figures of its merged row.
    loaded.findings.push(finding.about(&group.contest).with("name", Value::Text(station.to_string())));
    Some(())
}
