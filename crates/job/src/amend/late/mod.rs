//! Adds files of votes to the contests of a stored election.
//!
//! The files are imported separately, so they may have any layout. `contests` and `papers` then match their contents
//! with the election, and `stations` ensures that no station is counted twice.

mod contests;
mod papers;
mod replace;
mod sources;
mod stations;

use std::path::Path;

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_ingest::import::{self, ImportError, files, joined};
use saylau_manifest::manifest::{ElectionFormat, ReadingFormat};
use saylau_sources::input::InputPath;
use saylau_tally::election::Contest;
use saylau_tally::finding::Code;
use saylau_tally::text::Id;
use toml_edit::Table;

use super::Editor;
use super::text::ElectionText;
use crate::contests::is_second_round;
use crate::paths::is_election_folder;
use crate::pipes::buffer_pipes;
use crate::plan::Plan;
use crate::request::option_error;

pub(super) use self::contests::is_single_vote_assumption;

/// The subfolder of the election folder that holds late files.
const FOLDER: &str = "late";

/// Files of votes that were imported separately from the election that they belong to.
pub(super) struct Addition {
    plan: Plan,
    /// The `election.toml` drafted for these files, from which the sources are taken.
    pub(super) text: ElectionText,
    /// The count of these files alone.
    pub(super) loaded: Loaded,
    /// The path of the first file, for messages.
    file: String,
}

impl Addition {
    /// Creates an addition from an imported `plan`, its edited `text` and the resulting count.
    pub(super) fn new(plan: Plan, text: ElectionText, loaded: Loaded) -> Self {
        let file = plan.first_file();
        Self { plan, text, loaded, file }
    }
}

impl Editor<'_> {
    /// Adds the files that were passed along with the election folder.
    pub(super) fn apply_late_files(&mut self) -> Result<(), ImportError> {
        let request = self.request;
        let paths: Vec<_> = request.paths.iter().filter(|path| !is_election_folder(path)).cloned().collect();
        if !self.plan.is_stored || paths.is_empty() || self.plan.has_lower_commissions() {
            let has_files = self.plan.is_stored && !request.details.second_round.is_empty();
            if request.decisions.replace && (!has_files || self.plan.has_lower_commissions()) {
                return Err(option_error("--replace", msg!("new-protocols-missing")));
            }
            return Ok(());
        }
        let paths = buffer_pipes(&paths, &mut self.plan.piped)?;
        let names_only_files = paths.iter().all(InputPath::is_file);
        let mut paths = files::expand(&request.without_side_tables(paths)?)?;
        // Skip files that are already counted. This happens if a command is repeated or an input folder has grown.
        // If `--replace` names only such files, it restores their figures.
        if !(request.decisions.replace && names_only_files && paths.iter().all(|path| self.counts_file(path))) {
            paths.retain(|path| !self.counts_file(path));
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

    /// Returns `true` if the election counts a file with the same name and contents.
    pub(super) fn counts_file(&self, path: &InputPath) -> bool {
        let mut namesakes =
            self.loaded.sources.iter().filter(|source| Path::new(&source.path).file_name() == path.file_name());
        namesakes.any(|source| path.sha256().is_ok_and(|digest| digest == source.sha256))
    }

    /// Returns how the files of a stored election were read. For a runoff, those of a runoff come first; otherwise they
    /// are left out.
    pub(super) fn earlier_readings(&self, is_runoff: bool) -> Result<Vec<ReadingFormat>, ImportError> {
        if !self.plan.is_stored {
            return Ok(Vec::new());
        }
        let mut readings = ElectionFormat::parse(&self.plan.toml)?.reading;
        readings.retain(|reading| is_runoff || !reading.runoff);
        readings.sort_by_key(|reading| !reading.runoff);
        Ok(readings)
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
                !self.has_open_paper(&only.id)? && !self.has_open_constituencies(&only.id)?
            }
            _ => false,
        };
        let paper = if has_fixed_paper && self.request.details.candidates.is_none() {
            known.iter().map(|candidate| import::Candidate { constituency: None, ..candidate.clone() }).collect()
        } else {
            self.request.paper()?
        };
        let earlier = self.earlier_readings(contests.iter().all(is_second_round))?;
        let request = import::Request {
            choices,
            has_local_seats: rule.is_some() && known.iter().any(|candidate| candidate.constituency.is_some()),
            rule,
            known: &known,
            earlier: &earlier,
            quorum: None,
            ..self.request.for_importer(paths, &paper)
        };
        let mut plan = Plan::from(import::import(&request)?);
        let (text, loaded) = (ElectionText::parse(&plan.toml)?, plan.take_count()?);
        Ok(Addition::new(plan, text, loaded))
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
        for (incoming, target) in pairs {
            let mapped = self.map_papers(&mut addition, incoming, target)?;
            let (new, replaced) = self.classify_stations(&mut addition, &mapped)?;
            // Corrections hold only first preferences.
            if !replaced.is_empty() && mapped.target.ranked_reading().is_some() {
                return Err(option_error(
                    "--replace",
                    joined([msg!("ranked-not-correctable"), msg!("hint-correct-ballots")], "; "),
                ));
            }
            has_new_stations |= new > 0;
            corrections.extend(self.corrections_for(&mapped, &replaced));
        }
        self.plan.adds_votes = true;
        if has_new_stations {
            self.attach_sources(addition, pairs, folder)?;
        } else if corrections.is_empty() {
            self.plan.note(msg!("files-change-nothing"));
        }
        let count_duplicates =
            |loaded: &Loaded| loaded.findings.iter().filter(|finding| finding.code == Code::BallotRepeated).count();
        let duplicates = count_duplicates(&self.loaded);
        self.add_corrections(corrections)?;
        self.count_corrected()?;
        if count_duplicates(&self.loaded) > duplicates {
            self.ask_about_ballot_numbers()?;
        }
        Ok(())
    }

    /// Moves the sources and files of `addition` into the election, as sources of the contests in `pairs`.
    pub(super) fn attach_sources(
        &mut self,
        Addition { plan, mut text, .. }: Addition,
        pairs: &[(Id, Id)],
        folder: &str,
    ) -> Result<(), ImportError> {
        for (incoming, target) in pairs {
            text.rename_contest(incoming, target.as_str());
        }
        let is_known = |table: &Table| pairs.iter().any(|(_, id)| table["id"].as_str() == Some(id.as_str()));
        text.tables("contest").retain(|table| !is_known(table));
        text.tables("assumption").retain(|table| !is_single_vote_assumption(table));
        // The election's contests already record whether their ballot papers were explicit.
        text.forget_ballot_paper_source();
        self.merge_plan(plan, text, folder)
    }
}
