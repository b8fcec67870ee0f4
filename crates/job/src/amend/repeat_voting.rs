//! Adds the files of `--repeat-voting`, whose figures replace those of annulled stations.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::import::{ImportError, paths};
use saylau_manifest::Purpose;
use saylau_tally::annulment::Annulment;
use saylau_tally::count::StationCount;
use saylau_tally::election::Contest;
use saylau_tally::text::Id;

use super::Editor;
use super::format::is;
use crate::contests::counted_stations;
use crate::names::quoted_names;
use crate::options::request::option_error;
use crate::pipes::buffer_pipes;

const OPTION: &str = "--repeat-voting";

/// The subfolder of the election folder that holds the files.
const FOLDER: &str = "repeat-voting";

impl Editor<'_> {
    pub(super) fn apply_repeat_voting(&mut self) -> Result<(), ImportError> {
        let decisions = self.request.decisions;
        let Some(date) = decisions.repeat_date else { return Ok(()) };
        let mut contests = self.contests()?;
        let mut paths = paths::expand(&buffer_pipes(&decisions.repeat_voting, &mut self.plan.piped)?)?;
        // If the command is repeated, the election already has these files.
        if contests.iter().flat_map(|contest| &contest.annulments).any(|entry| entry.repeat_date == Some(date)) {
            paths = self.uncounted(paths);
            if paths.is_empty() {
                return Ok(());
            }
        }
        contests.retain(|contest| contest.awaited_stations().next().is_some());
        if contests.is_empty() {
            return Err(option_error(OPTION, msg!("no-repeat-voting-due")));
        }
        let mut addition = self.import_addition(&paths, &contests, date)?;
        let pairs = self.match_contests(&mut addition, &contests)?;
        if pairs.len() < addition.loaded.counts.len() {
            return Err(option_error(OPTION, msg!("repeat-extra-contest")));
        }
        self.align_sources(&mut addition, &pairs)?;
        for (incoming, target) in &pairs {
            self.map_papers(&mut addition, incoming, target)?;
            let stations = counted_stations(&addition.loaded, incoming);
            for contest in contests.iter().filter(|contest| contest.id == *target) {
                self.set_repeat_date(contest, stations, date)?;
            }
        }
        for source in &mut addition.plan.draft.format.source {
            // A file that is used only for checking would be compared with the original vote.
            if std::mem::replace(source.keys().purpose, Purpose::Repeat) == Purpose::Check {
                return Err(option_error(OPTION, msg!("ballots-and-totals")));
            }
        }
        self.attach_sources(addition.plan, &pairs, FOLDER, true);
        Ok(self.count_corrected()?)
    }

    /// Sets `repeat_date` on each annulment that awaits one of `stations`. Returns an error if any of `stations` is not
    /// awaited.
    fn set_repeat_date(&mut self, contest: &Contest, stations: &[StationCount], date: Date) -> Result<(), ImportError> {
        let received: BTreeSet<&Id> = stations.iter().map(|entry| &entry.station).collect();
        let awaited: BTreeSet<&Id> = contest.awaited_stations().map(|entry| &entry.station).collect();
        if !received.is_subset(&awaited) {
            let others = quoted_names(received.difference(&awaited));
            return Err(option_error(OPTION, msg!("repeat-extra-stations", others, awaited = quoted_names(awaited))));
        }
        // A correction dated from the repeat voting on would be taken for one of its figures.
        let mut corrections = contest
            .awaited_stations()
            .filter(|entry| received.contains(&entry.station))
            .flat_map(|entry| &entry.corrections);
        if let Some(late) = corrections.find(|correction| correction.date >= date) {
            return Err(option_error(
                OPTION,
                msg!("annulled-vote-corrected-late", station = late.station, day = late.date),
            ));
        }
        let is_received =
            |annulment: &Annulment| annulment.awaited_stations().any(|entry| received.contains(&entry.station));
        let direct = contest.annulments.iter().filter(|annulment| annulment.part.is_none());
        let written =
            self.format().annulment.iter_mut().map(toml::Spanned::get_mut).filter(|own| is(&own.contest, &contest.id));
        for (annulment, table) in direct.zip(written).filter(|(annulment, _)| is_received(annulment)) {
            if let Some(earlier) = annulment.repeat_date.filter(|earlier| *earlier != date) {
                return Err(option_error(
                    "--repeat-date",
                    msg!("repeat-date-differs", place = annulment.place, earlier),
                ));
            }
            table.repeat_date = Some(saylau_manifest::manifest::date(date));
        }
        Ok(())
    }
}
