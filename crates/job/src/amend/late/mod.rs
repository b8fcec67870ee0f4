//! Adds files of votes to the contests of a stored election.
//!
//! The files are imported on their own, so they may have any layout. `contests` and `papers` then match what they hold
//! with the election, and `stations` makes sure that no station is counted twice.

mod contests;
mod papers;
mod replace;
mod sources;
mod stations;

use std::path::Path;

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_ingest::import::{self, ImportError, files};
use saylau_sources::input::InputPath;
use saylau_tally::election::Contest;
use saylau_tally::finding::Code;
use saylau_tally::text::Id;
use toml_edit::Table;

pub(super) use self::contests::is_about_one_vote;
use super::text::{ElectionText, tables};
use super::{Editor, is_second};
use crate::election_folder::TOML;
use crate::pipes::rereadable;
use crate::plan::Plan;
use crate::request::refused;

/// The subfolder of the election folder that holds late files.
const FOLDER: &str = "late";

/// Files of votes that were imported separately from the election that they belong to.
pub(super) struct Addition {
    plan: Plan,
    /// Their own `election.toml`, from which the sources are taken.
    pub(super) text: ElectionText,
    /// Their own count.
    pub(super) loaded: Loaded,
    /// The path of the first file, for messages.
    file: String,
}

impl Addition {
    /// Creates an addition from an imported `plan`, its edited `text`, and the count by that text.
    pub(super) fn new(plan: Plan, text: ElectionText, loaded: Loaded) -> Self {
        let file = plan.files.first().map_or_default(|(path, _)| path.display().to_string());
        Self { plan, text, loaded, file }
    }
}

impl Editor<'_> {
    /// Adds the files that are named beside the election folder.
    pub(super) fn enter_late_files(&mut self) -> Result<(), ImportError> {
        let request = self.request;
        let paths: Vec<&InputPath> = request.paths.iter().filter(|path| !path.join(TOML).exists()).collect();
        if !self.plan.is_stored || paths.is_empty() || self.plan.has_lower_commissions() {
            let has_files = self.plan.is_stored && !request.hints.second_round.is_empty();
            if request.decisions.replace && (!has_files || self.plan.has_lower_commissions()) {
                return Err(refused("--replace", msg!("new-protocols-missing")));
            }
            return Ok(());
        }
        let paths = paths.into_iter().map(|path| rereadable(path, &mut self.plan.piped)).collect::<Result<_, _>>()?;
        let mut paths = files::expand(&request.without_side_tables(paths)?)?;
        // A repeated command, or a folder that has grown, names files that the election has already.
        paths.retain(|path| !self.counts_file(path));
        if paths.is_empty() {
            self.plan.note(msg!("files-already-added"));
            return Ok(());
        }
        let mut contests = self.contests()?;
        contests.retain(|contest| !is_second(contest));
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

    /// Imports `paths`, a vote of `date`, by the law or the rule of `contests`.
    pub(super) fn import_addition(
        &mut self,
        paths: &[InputPath],
        contests: &[Contest],
        date: Date,
    ) -> Result<Addition, ImportError> {
        let (choices, rule) = self.choices_for(contests, date)?;
        let known = contests::candidates(contests);
        let is_closed = match contests {
            [only] if only.constituencies.len() == 1 => !self.has_open_paper(&only.id)? && !self.may_grow(&only.id)?,
            _ => false,
        };
        let paper = if is_closed && self.request.hints.candidates.is_none() {
            known.iter().map(|line| import::Candidate { constituency: None, ..line.clone() }).collect()
        } else {
            self.request.paper()?
        };
        let request = import::Request {
            choices,
            has_local_seats: rule.is_some() && known.iter().any(|line| line.constituency.is_some()),
            rule,
            known: &known,
            quorum: None,
            ..self.request.for_importer(paths, &paper)
        };
        let mut plan = Plan::from(import::import(&request)?);
        let (text, loaded) = (ElectionText::parse(&plan.toml)?, plan.take_count()?);
        Ok(Addition::new(plan, text, loaded))
    }

    /// Counts the files of `addition` too. Each of `pairs` is a contest of the files and the contest of the election
    /// that it belongs to. The files go into a subfolder named after `folder`.
    pub(super) fn add_votes(
        &mut self,
        mut addition: Addition,
        pairs: &[(Id, Id)],
        folder: &str,
    ) -> Result<(), ImportError> {
        self.name_stations_alike(&mut addition, pairs)?;
        let (mut corrections, mut has_new_stations) = (Vec::new(), pairs.len() < addition.loaded.counts.len());
        for (own, target) in pairs {
            let adopted = self.adopt_papers(&mut addition, own, target)?;
            let (new, replaced) = self.sort_stations(&mut addition, &adopted)?;
            has_new_stations |= new > 0;
            corrections.extend(self.corrections_for(&adopted, &replaced));
        }
        self.plan.adds_votes = true;
        if has_new_stations {
            self.attach_sources(addition, pairs, folder)?;
        } else if corrections.is_empty() {
            self.plan.note(msg!("files-change-nothing"));
        }
        let count_repeats =
            |loaded: &Loaded| loaded.findings.iter().filter(|finding| finding.code == Code::BallotRepeated).count();
        let repeats = count_repeats(&self.loaded);
        self.add_corrections(corrections)?;
        self.count_corrected()?;
        if count_repeats(&self.loaded) > repeats {
            self.ask_about_ballot_numbers()?;
        }
        Ok(())
    }

    /// Moves the sources and files of `addition` into the election, as sources of the contests in `pairs`.
    pub(super) fn attach_sources(
        &mut self,
        addition: Addition,
        pairs: &[(Id, Id)],
        folder: &str,
    ) -> Result<(), ImportError> {
        let Addition { plan, mut text, .. } = addition;
        for (own, target) in pairs {
            text.rename_contest(own, target.as_str());
        }
        let is_known = |table: &Table| pairs.iter().any(|(_, id)| table["id"].as_str() == Some(id.as_str()));
        tables(text.root(), "contest").retain(|table| !is_known(table));
        tables(text.root(), "assumption").retain(|table| !is_about_one_vote(table));
        // The election's contests say whether their ballot papers were given.
        tables(text.root(), "reading").iter_mut().for_each(|reading| _ = reading.remove("ballot_paper"));
        let folder = self.make_room_for(&plan, folder);
        self.join(plan, text, &folder)
    }
}
