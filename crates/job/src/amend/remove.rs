//! Applies `--remove`, which takes files of votes out of a stored election. They stay in its folder.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use saylau_i18n::message::{Message, msg};
use saylau_i18n::shell::shell_word;
use saylau_ingest::import::ImportError;
use saylau_ingest::{Check, Error, Loaded, Question, ballots_cast};
use saylau_manifest::Purpose;
use saylau_manifest::manifest::unspanned;
use saylau_record::secrecy::OMITTED;
use saylau_tally::count::StationCount;
use saylau_tally::election::Contest;
use saylau_tally::secrecy::Merging;
use saylau_tally::text::Id;

use super::Editor;
use super::format::{ElectionEdits, is};
use crate::contests::{counted_stations, is_second_round};
use crate::names::quoted_names;
use crate::options::request::{Decisions, option_error};

impl Editor<'_> {
    pub(super) fn apply_removals(&mut self) -> Result<(), ImportError> {
        let mut removed = Vec::new();
        for given in &self.request.decisions.removed {
            let option = format!("--remove {}", shell_word(given));
            removed.extend(self.remove_file(given).map_err(|reason| option_error(&option, reason))?);
        }
        if removed.is_empty() {
            return Ok(());
        }
        // The result repeats the notice, so it must not name the file of a voter.
        for name in removed.iter_mut().filter(|name| self.loaded.secrecy.personal_files.contains(*name)) {
            OMITTED.clone_into(name);
        }
        let notice = self.act_notice(&msg!("files-removed", files = quoted_names(&removed)));
        self.format().add_notice(&notice);

        let before = self.loaded.clone();
        for contest in &before.election.contests {
            if self.format().counted_sources(&contest.id).is_empty() {
                self.format().remove_contest(&contest.id);
            }
        }
        if self.format().contest.is_empty() {
            return Err(option_error("--remove", msg!("removal-leaves-no-votes")));
        }
        self.count_corrected()?;
        self.check_secrecy(&before)?;
        for contest in self.contests()? {
            self.forget_unused(&contest, &before)?;
        }
        Ok(())
    }

    /// Asks about the stations that lose only a few of their ballots, because the difference between the results shows
    /// those. Whole stations are checked with the annulled ones.
    fn check_secrecy(&self, before: &Loaded) -> Result<(), ImportError> {
        let mut revealing = BTreeSet::new();
        let contests = before.election.contests.iter().zip(&before.secrecy.merging);
        for (contest, _) in contests.filter(|(_, merging)| **merging != Merging::Off) {
            let counts = |loaded| {
                counted_stations(loaded, &contest.id).iter().map(|own| ((&own.constituency, &own.station), &own.count))
            };
            let left: BTreeMap<_, _> = counts(&self.loaded).collect();
            for (station, old) in counts(before) {
                let Some(new) = left.get(&station).filter(|new| **new != old) else { continue };
                let lost = ballots_cast(old, contest.votes_each).saturating_sub(ballots_cast(new, contest.votes_each));
                let changed = old.votes.iter().zip(&new.votes).filter(|(old, new)| old != new).count();
                if lost < before.secrecy.min_change_ballots || changed < 2 {
                    revealing.insert(station.1.as_str());
                }
            }
        }
        if revealing.is_empty() {
            return Ok(());
        }
        let stations = Vec::from_iter(revealing).join(", ");
        let question = Question::new(Check::SmallStation, "`--remove`", msg!("ask-revealing-change", stations), []);
        self.request.ask_unless_confirmed(&format!("small-station=reveal-{stations}"), question)
    }

    /// Returns a notice about an act, with the reason, author and date that the options state.
    pub(super) fn act_notice(&self, act: &Message) -> Message {
        let Decisions { reason, author, day, .. } = self.request.decisions;
        let details: Vec<String> = author.iter().cloned().chain(day.map(|day| day.to_string())).collect();
        let notice = msg!("act-with-reason", act, reason = reason.as_deref().unwrap_or_default());
        if details.is_empty() { notice } else { msg!("with-parentheses", text = notice, detail = details.join(", ")) }
    }

    /// Takes the file that `given` names out of the sources. Returns its name in the folder, or `None` if it was removed
    /// before.
    fn remove_file(&mut self, given: &str) -> Result<Option<String>, Message> {
        let Loaded { sources, ignored, .. } = &self.loaded;
        let counted: Vec<&String> = sources
            .iter()
            .map(|source| &source.path)
            .filter(|name| self.plan.draft.format.source.iter_mut().any(|source| source.reads(name)))
            .collect();
        let (path, file) = (Path::new(given), Path::new(given).file_name());
        let mut named: Vec<&String> =
            counted.iter().copied().chain(ignored).filter(|name| Path::new(name).file_name() == file).collect();
        if let Some(exact) = named
            .iter()
            .filter(|name| path.ends_with(name))
            .max_by_key(|name| name.len())
            .filter(|name| named.len() == 1 || name.contains('/') || **name == given)
        {
            named = vec![exact];
        }
        let has_ignored = named.extract_if(.., |name| !counted.contains(name)).count() > 0;
        let name = match named[..] {
            _ if !self.plan.is_stored() => return Err(msg!("removal-needs-folder")),
            [] if has_ignored => return Ok(None),
            [] => return Err(msg!("file-not-counted", files = quoted_names(counted))),
            [name] => name.clone(),
            _ => return Err(msg!("place-ambiguous", names = quoted_names(named))),
        };
        let others: Vec<String> = counted.into_iter().filter(|other| **other != name).cloned().collect();
        for source in &mut self.plan.draft.format.source {
            if source.reads(&name) {
                if *source.keys().purpose == Purpose::Recount {
                    return Err(msg!("recount-not-removable"));
                }
                *source.keys().files =
                    others.iter().filter(|other| source.reads(other)).cloned().map(unspanned).collect();
            }
        }
        self.plan.draft.format.source.retain_mut(|source| !source.keys().files.is_empty());
        self.plan.draft.format.ignore.push(name.clone());
        Ok(Some(name))
    }

    /// Removes from a contest what only the removed files had brought: constituencies, names and a repeat voting.
    fn forget_unused(&mut self, contest: &Contest, before: &Loaded) -> Result<(), Error> {
        let with_votes = |loaded: &Loaded| -> BTreeSet<(Id, Option<Id>)> {
            let Some(contest) = loaded.election.contest(&contest.id) else { return BTreeSet::new() };
            let mut found: BTreeSet<_> =
                contest.annulled_stations().map(|own| (own.constituency.clone(), None)).collect();
            for StationCount { constituency, count, .. } in counted_stations(loaded, &contest.id) {
                let options =
                    contest.constituency(constituency).into_iter().flat_map(|paper| &paper.options).zip(&count.votes);
                let voted = options.filter(|(_, votes)| **votes > 0).map(|(option, _)| Some(option.id.clone()));
                found.extend(voted.chain([None]).map(|option| (constituency.clone(), option)));
            }
            found
        };
        let lost = &with_votes(before) - &with_votes(&self.loaded);
        let direct = contest.annulments.iter().filter(|annulment| annulment.part.is_none());
        let written =
            self.format().annulment.iter_mut().map(toml::Spanned::get_mut).filter(|own| is(&own.contest, &contest.id));
        for (annulment, own) in direct.zip(written) {
            if !annulment.stations.iter().any(|station| station.repeated) {
                own.repeat_date = None;
            }
        }

        let stated = self.stated(&contest.id)?.clone();
        let mut rest = contest.constituencies.to_vec();
        if stated.has_open_paper() || stated.has_open_constituencies() || is_second_round(contest) {
            rest.retain(|paper| !lost.contains(&(paper.id.clone(), None)));
        }
        if stated.has_open_paper() {
            for paper in &mut rest {
                paper.options.retain(|option| !lost.contains(&(paper.id.clone(), Some(option.id.clone()))));
            }
        }
        if rest[..] == contest.constituencies[..] || stated.options.is_some() {
            return Ok(());
        }
        let format = self.contest_mut(&contest.id)?;
        format.constituency.retain(|own| rest.iter().any(|paper| is(&own.id, &paper.id)));
        format.write_options(&Contest { constituencies: rest.into(), ..contest.clone() });
        // Another file may name them without votes.
        let known = self.loaded.set_aside.len();
        if self.loaded().map(|loaded| loaded.set_aside.len()).ok() != Some(known) {
            *self.contest_mut(&contest.id)? = stated;
        }
        Ok(())
    }
}
