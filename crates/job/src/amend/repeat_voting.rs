//! Adds the files of `--repeat-voting`, whose figures replace those of annulled stations.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::import::{ImportError, files};
use saylau_tally::annulment::Annulment;
use saylau_tally::count::StationCount;
use saylau_tally::election::Contest;
use saylau_tally::text::Id;
use toml_edit::value;

use super::Editor;
use super::text::{day, tables, text_of};
use crate::names::quoted_names;
use crate::pipes::rereadable;
use crate::request::refused;

const OPTION: &str = "--repeat-voting";

/// The subfolder of the election folder that holds the files.
const FOLDER: &str = "repeat-voting";

impl Editor<'_> {
    pub(super) fn enter_repeat_voting(&mut self) -> Result<(), ImportError> {
        let decisions = self.request.decisions;
        let Some(date) = decisions.repeat_date else { return Ok(()) };
        let mut contests = self.contests()?;
        let paths = decisions.repeat_voting.iter().map(|path| rereadable(path, &mut self.plan.piped));
        let mut paths = files::expand(&paths.collect::<Result<Vec<_>, _>>()?)?;
        // A repeated command names files that the election has already.
        if contests.iter().flat_map(|contest| &contest.annulments).any(|entry| entry.repeat_date == Some(date)) {
            paths.retain(|path| !self.counts_file(path));
            if paths.is_empty() {
                return Ok(());
            }
        }
        contests.retain(|contest| contest.awaited_stations().next().is_some());
        if contests.is_empty() {
            return Err(refused(OPTION, msg!("no-repeat-voting-due")));
        }
        let mut addition = self.import_addition(&paths, &contests, date)?;
        let pairs = self.match_contests(&mut addition, &contests)?;
        if pairs.len() < addition.loaded.counts.len() {
            return Err(refused(OPTION, msg!("repeat-extra-contest")));
        }
        self.name_stations_alike(&mut addition, &pairs)?;
        for (own, target) in &pairs {
            self.adopt_papers(&mut addition, own, target)?;
            let counts = addition.loaded.counts.iter().filter(|count| count.contest == *own);
            let stations: Vec<&StationCount> = counts.flat_map(|count| &count.stations).collect();
            for contest in contests.iter().filter(|contest| contest.id == *target) {
                self.set_repeat_date(contest, &stations, date)?;
            }
        }
        for source in tables(addition.text.root(), "source").iter_mut() {
            // A file that only confirms the others would be compared with the first vote.
            if text_of(source, "use") == Some("check") {
                return Err(refused(OPTION, msg!("ballots-and-totals")));
            }
            source.insert("use", value("repeat"));
        }
        self.attach_sources(addition, &pairs, FOLDER)?;
        Ok(self.count_corrected()?)
    }

    /// Gives its `repeat_date` to each annulment that awaits one of `stations`. Fails if another station is among them.
    fn set_repeat_date(
        &mut self,
        contest: &Contest,
        stations: &[&StationCount],
        date: Date,
    ) -> Result<(), ImportError> {
        let arrived: BTreeSet<&Id> = stations.iter().map(|entry| &entry.station).collect();
        let awaited: BTreeSet<&Id> = contest.awaited_stations().map(|entry| &entry.station).collect();
        if !arrived.is_subset(&awaited) {
            let others = quoted_names(arrived.difference(&awaited).map(|id| id.as_str()));
            let awaited = quoted_names(awaited.iter().map(|id| id.as_str()));
            let why = msg!("repeat-extra-stations", others, awaited);
            return Err(refused(OPTION, why));
        }
        let has_arrived =
            |annulment: &Annulment| annulment.awaited_stations().any(|entry| arrived.contains(&entry.station));
        let own = contest.annulments.iter().filter(|annulment| annulment.part.is_none());
        let written = tables(self.text_mut()?.root(), "annulment").iter_mut();
        let written = written.filter(|table| text_of(table, "contest") == Some(contest.id.as_str()));
        for (annulment, table) in own.zip(written).filter(|(annulment, _)| has_arrived(annulment)) {
            if let Some(earlier) = annulment.repeat_date.filter(|earlier| *earlier != date) {
                return Err(refused("--repeat-date", msg!("repeat-date-differs", place = annulment.place, earlier)));
            }
            table.insert("repeat_date", day(date));
        }
        Ok(())
    }
}
