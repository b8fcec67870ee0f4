//! Adds files of votes to the contests of a stored election.
//!
//! The files are imported separately, so they may have any layout. `contests` and `papers` then match their contents
//! with the election, and `stations` ensures that no station is counted twice.

mod contests;
mod papers;
mod replace;
mod sources;
mod stations;

use std::collections::BTreeMap;
use std::path::Path;

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::import::{self, ImportError, joined, paths};
use saylau_ingest::{Error, Loaded};
use saylau_manifest::manifest::{ElectionFormat, ReadingFormat};
use saylau_sources::input::InputPath;
use saylau_tally::election::Contest;
use saylau_tally::finding::Code;
use saylau_tally::text::Id;

use super::Editor;
use super::format::is;
use crate::amend::format::ElectionEdits;
use crate::contests::is_second_round;
use crate::names::quoted_names;
use crate::options::request::{Request, option_error};
use crate::paths::is_election_folder;
use crate::pipes::buffer_pipes;
use crate::plan::Plan;

/// The subfolder of the election folder that holds late files.
const FOLDER: &str = "late";

/// The subfolder that holds the ranked ballots of a recount.
const RECOUNT_FOLDER: &str = "recount";

/// Files of votes that were imported separately from the election that they belong to.
pub(super) struct Addition {
    pub(super) plan: Plan,
    /// The count of these files alone.
    pub(super) loaded: Loaded,
    /// The path of the first file, for messages.
    pub(super) file: String,
}

impl Addition {
    pub(super) fn new(mut plan: Plan) -> Result<Self, Error> {
        Ok(Self { file: plan.first_file(), loaded: plan.take_count()?, plan })
    }

    /// Returns the election that was drafted for these files, from which the sources are taken.
    pub(super) fn format(&mut self) -> &mut ElectionFormat {
        &mut self.plan.draft.format
    }

    pub(super) fn recount(&mut self, request: &Request) -> Result<(), Error> {
        self.plan.write_text()?;
        self.loaded = self.plan.recount(request)?;
        Ok(())
    }
}

impl Editor<'_> {
    /// Adds the files that were passed along with the election folder.
    pub(super) fn apply_late_files(&mut self) -> Result<(), ImportError> {
        let request = self.request;
        let paths: Vec<_> = request.paths.iter().filter(|path| !is_election_folder(path)).cloned().collect();
        if !self.plan.is_stored() || paths.is_empty() || self.plan.has_lower_commissions() {
            let has_files = self.plan.is_stored() && !request.details.second_round.is_empty();
            if request.decisions.replace && (!has_files || self.plan.has_lower_commissions()) {
                return Err(option_error("--replace", msg!("new-protocols-missing")));
            }
            return Ok(());
        }
        let paths = buffer_pipes(&paths, &mut self.plan.piped)?;
        let names_only_files = paths.iter().all(InputPath::is_file);
        let mut paths = paths::expand(&request.without_side_tables(paths)?)?;
        // Skip files that are already counted. This happens if a command is repeated or an input folder has grown.
        // If `--replace` names only such files, it restores their figures.
        let new = self.uncounted(paths.clone());
        if !(request.decisions.replace && names_only_files && new.is_empty()) {
            paths = new;
        }
        if paths.is_empty() {
            self.plan.note(msg!("files-already-added"));
            return Ok(());
        }
        let contests = self.contests_where(|contest| !is_second_round(contest))?;
        let mut addition = self.import_addition(&paths, &contests, self.loaded.election.date)?;
        let pairs = self.match_contests(&mut addition, &contests)?;
        self.add_votes(addition, &pairs, FOLDER)
    }

    /// Returns the `paths` for which the election counts no file with the same name and contents.
    pub(super) fn uncounted(&self, mut paths: Vec<InputPath>) -> Vec<InputPath> {
        let mut digests: BTreeMap<_, Vec<&String>> = BTreeMap::new();
        for source in &self.loaded.sources {
            digests.entry(Path::new(&source.path).file_name()).or_default().push(&source.sha256);
        }
        paths.retain(|path| {
            digests
                .get(&path.file_name())
                .is_none_or(|known| !path.sha256().is_ok_and(|digest| known.contains(&&digest)))
        });
        paths
    }

    /// Returns how the files of a stored election were read. For a runoff, those of a runoff come first; otherwise they
    /// are left out.
    pub(super) fn earlier_readings(&self, is_runoff: bool) -> Vec<ReadingFormat> {
        let mut readings = if self.plan.is_stored() { self.plan.draft.format.reading.clone() } else { Vec::new() };
        readings.retain(|reading| is_runoff || !reading.runoff);
        readings.sort_by_key(|reading| !reading.runoff);
        readings
    }

    /// Imports `paths` as a vote held on `date`, under the law or rule of `contests`.
    pub(super) fn import_addition(
        &mut self,
        paths: &[InputPath],
        contests: &[Contest],
        date: Date,
    ) -> Result<Addition, ImportError> {
        let (choices, rule) = self.choices_for(contests, date)?;
        let known = contests::candidates(contests);
        let has_fixed_paper = match contests {
            [only] if only.constituencies.len() == 1 => {
                let stated = self.stated(&only.id)?;
                !stated.has_open_paper() && !stated.has_open_constituencies()
            }
            _ => false,
        };
        let paper = if has_fixed_paper && self.request.details.candidates.is_none() {
            known.iter().map(|candidate| import::Candidate { constituency: None, ..candidate.clone() }).collect()
        } else {
            self.request.paper()?
        };
        let earlier = self.earlier_readings(contests.iter().all(is_second_round));
        let request = import::Request {
            choices,
            has_local_seats: rule.is_some() && known.iter().any(|candidate| candidate.constituency.is_some()),
            rule,
            known: &known,
            earlier: &earlier,
            quorum: None,
            ..self.request.for_importer(paths, &paper)
        };
        Ok(Addition::new(Plan::imported(import::import(&request)?, self.request))?)
    }

    /// Adds the votes of `addition` to the count. `pairs` maps each contest of the files to a contest of the election.
    /// The files go into a subfolder named after `folder`.
    pub(super) fn add_votes(
        &mut self,
        mut addition: Addition,
        pairs: &[(Id, Id)],
        folder: &str,
    ) -> Result<(), ImportError> {
        self.align_sources(&mut addition, pairs)?;
        let (mut corrections, mut has_new_stations) = (Vec::new(), pairs.len() < addition.loaded.counts.len());
        let (mut recount, mut recounted) = (Vec::new(), Vec::new());
        for (incoming, target) in pairs {
            let mapped = self.map_papers(&mut addition, incoming, target)?;
            let sources: Vec<_> =
                addition.format().counted_sources(incoming).into_iter().map(|source| source.clone()).collect();
            let (new, replaced) = self.classify_stations(&mut addition, &mapped)?;
            // Corrections hold only first preferences, so the ballots are kept for their rankings.
            if !replaced.is_empty() && mapped.target.ranked_reading().is_some() {
                if !addition.loaded.rankings.contains_key(incoming) {
                    return Err(option_error(
                        "--replace",
                        joined([msg!("ranked-not-correctable"), msg!("hint-correct-ballots")], "; "),
                    ));
                }
                recount.extend(sources);
                recounted.extend(replaced.iter().map(|(old, _)| old.station.clone()));
            }
            has_new_stations |= new > 0;
            corrections.extend(self.corrections_for(&mapped, &replaced));
        }
        self.plan.adds_votes = true;
        let recount = (!recount.is_empty()).then(|| addition.as_recount(recount, self.request));
        let is_unchanged = !has_new_stations && corrections.is_empty();
        let before = (self.plan.draft.format.clone(), self.plan.files.clone(), self.loaded.rankings.clone());
        if has_new_stations {
            self.attach_sources(addition.plan, pairs, folder, true);
        }
        if let Some(recount) = recount {
            self.attach_sources(recount, pairs, RECOUNT_FOLDER, false);
            let notice = self.act_notice(&msg!("ballots-recounted", stations = quoted_names(&recounted)));
            self.format().add_notice(&notice);
        }
        let count_duplicates =
            |loaded: &Loaded| loaded.findings.iter().filter(|finding| finding.code == Code::BallotRepeated).count();
        let duplicates = count_duplicates(&self.loaded);
        self.add_corrections(corrections)?;
        self.count_corrected()?;
        if is_unchanged && self.loaded.rankings == before.2 {
            (*self.format(), self.plan.files) = (before.0, before.1);
            self.plan.note(msg!("files-change-nothing"));
        } else if count_duplicates(&self.loaded) > duplicates {
            self.ask_about_ballot_numbers()?;
        }
        Ok(())
    }

    /// Moves the sources and files of `plan` into the election, as sources of the contests in `pairs`. `folder` and `shares`
    /// are those of [`merge_plan`](Self::merge_plan).
    pub(super) fn attach_sources(&mut self, mut plan: Plan, pairs: &[(Id, Id)], folder: &str, shares: bool) {
        let format = &mut plan.draft.format;
        for (incoming, target) in pairs {
            format.rename_contest(incoming, target.as_str());
        }
        format.contest.retain(|contest| !pairs.iter().any(|(_, id)| is(&contest.get_ref().id, id)));
        format.forget_single_vote();
        self.merge_plan(plan, folder, shares);
    }
}
