//! An election that is counted and decided, before anybody knows whether it has a result.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use saylau_ingest::Loaded;
use saylau_ingest::grouped::Digests;
use saylau_inspect::Purpose;
use saylau_record::certification::Certification;
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

use crate::default_out::{is_free_for_draft, is_free_for_folder, name_of_sum};
use crate::drafted_folder::{DraftedFolder, Stamps, place_beside, result_of};
use crate::election_folder::TOML;
use crate::history::{History, is_amended};
use crate::paths::{result_beside, without_endings};
use crate::planned::Given;
use crate::replaced::Succession;
use crate::{Decided, Election, Error, Planned, Reading, guards, replaced};

/// An election with its count, and what the law makes of it.
pub struct Counted {
    /// The count and the outcomes.
    pub decided: Arc<Decided>,
    /// How the files were read; nothing is said of those that a folder had already.
    pub reading: Reading,
    pub(crate) origin: Origin,
    pub(crate) is_provisional: bool,
    pub(crate) merges_small: bool,
}

/// What an election was made of.
pub(crate) enum Origin {
    /// Its folder, as it is.
    Stored(InputPath),
    /// Its folder on disk, and what is added to it. The stamps are from before the count.
    Continued(PathBuf, Planned, Stamps),
    /// Files, after the first of which its result is called. It has no folder on disk yet.
    Drafted(PathBuf, Planned, Stamps),
}

impl Election {
    /// Counts the votes and applies the law.
    #[doc(hidden)]
    pub fn count(&self) -> Result<Counted, Error> {
        self.count_given(&self.given()?)
    }

    /// The same for a result that will be written to `out`, or else beside the first file. Long files are copied for the
    /// election's folder while they are counted.
    #[doc(hidden)]
    pub fn count_to_write(&self, out: Option<&Path>) -> Result<Counted, Error> {
        let given = self.given()?;
        let beside = out.or(given.files.first().map(|first| &**first)).filter(|_| matches!(given.folder(), Ok(None)));
        let Some(beside) = beside else { return self.count_given(&given) };
        let folder = beside.ancestors().skip(1).find(|folder| folder.is_dir()).unwrap_or(Path::new("."));
        self.count_given(&self.given_in(given.store.clone().copying_to(folder.to_owned()))?)
    }

    fn count_given(&self, given: &Given) -> Result<Counted, Error> {
        let (decided, reading, origin) = match given.folder()? {
            Some(folder) if given.is_said() => given.of_continued(folder)?,
            Some(folder) => given.of_stored(folder)?,
            None => given.of_files()?,
        };
        let (is_provisional, merges_small) = (self.settings.is_provisional, self.settings.merges_small);
        let counted = Counted { decided: Arc::new(decided), reading, origin, is_provisional, merges_small };
        if merges_small && counted.decided.loaded.min_ballots.iter().all(|bound| *bound == 0) {
            let unbound = say!(
                "--merge-small needs the bound: write [secrecy] with min_ballots = 10, or another number, into election.toml"
            );
            return Err(counted.refused(Error::from(unbound).needing_toml(true)).with_reading(counted.reading));
        }
        Ok(counted)
    }

    pub(crate) fn reading(&self) -> Result<Reading, Error> {
        let given = self.given()?;
        if given.folder()?.is_some() {
            return self.count().map(|counted| counted.reading);
        }
        let decides = guards::has_rule_and_day(&self.settings.choices).is_ok();
        let mut plan = given.plan(if decides { Purpose::Outcome } else { Purpose::Sums }, Digests::Unseen)?.plan;
        let reading = Reading::of(&plan);
        plan.take_count().map_err(|error| Error::from(error).of_a_draft())?;
        Ok(reading)
    }
}

impl Given<'_> {
    /// The election's folder, where that is what is given. One path that is no file, and of which nothing is said, has to be one.
    fn folder(&self) -> Result<Option<&InputPath>, Error> {
        match (self.files.iter().find(|path| path.join(TOML).exists()), &self.files[..]) {
            (Some(folder), _) if !guards::adds_to_a_folder(self) => {
                let folder = folder.display();
                Err(say!("{folder} is an election's folder, and its election.toml says what is elected and how its files are read; certify it by itself, or name the files in it").into())
            }
            (None, [only]) if self.settings.is_stored || !(self.is_said() || only.is_file()) => Ok(Some(only)),
            (stored, _) => Ok(stored),
        }
    }

    fn of_stored(&self, folder: &InputPath) -> Result<(Decided, Reading, Origin), Error> {
        let decided = Decided::of_folder(folder, self.edition, &self.options())?;
        // Somebody may have added lines to the folder's own table of corrections.
        if !self.settings.is_provisional && replaced::in_folder(folder, &decided.loaded, false)?.is_some() {
            return self.of_continued(folder);
        }
        let reading = Reading::of_stored(&decided.loaded);
        Ok((decided, reading, Origin::Stored(folder.clone())))
    }

    /// Takes the count of a plan, in which the result is named that `replaced` finds for it.
    fn take_count(
        &self,
        planned: &mut Planned,
        replaced: impl FnOnce(&Loaded) -> Result<Option<Succession>, Error>,
    ) -> Result<Loaded, Error> {
        let loaded = planned.plan.take_count()?;
        replaced(&loaded)?.map_or(Ok(loaded), |succession| self.following(planned, &succession))
    }

    fn of_continued(&self, folder: &InputPath) -> Result<(Decided, Reading, Origin), Error> {
        let before = Stamps::of_inputs(self);
        let mut planned = self.continued(folder)?;
        guards::has_every_day(&planned.plan)?;
        let reading = Reading::of(&planned.plan);
        let loaded = self.take_count(&mut planned, |loaded| replaced::in_folder(folder, loaded, true));
        let origin = if folder.is_on_disk() { Origin::Continued } else { Origin::Drafted };
        match loaded.and_then(|loaded| Decided::of_loaded(folder, loaded, self.edition)) {
            Ok(decided) => Ok((decided, reading, origin(folder.to_path_buf(), planned, before))),
            Err(error) => Err(error.with_reading(reading)),
        }
    }

    fn of_files(&self) -> Result<(Decided, Reading, Origin), Error> {
        let has_results = self.has_results();
        if !self.settings.elects() && !has_results {
            return Err(say!(
                "say what is elected and when, as in --kind president --date 1999-01-10, or name a --rule; an election.toml is certified by naming its folder"
            )
            .into());
        }
        if !has_results {
            guards::has_rule_and_day(&self.settings.choices)?;
        }
        let before = Stamps::of_inputs(self);
        let mut planned = self.plan(Purpose::Result, Digests::Wanted)?;
        guards::has_every_day(&planned.plan)?;
        guards::has_voters_for_its_quorum(self, &planned.plan)?;
        guards::is_complete(&planned.plan.draft)?;
        let reading = Reading::of(&planned.plan);
        let loaded = self.take_count(&mut planned, |loaded| Ok(replaced::beside_files(&self.files[0], loaded)));
        // There is no folder yet that an error could point into.
        match loaded.and_then(|loaded| Decided::of_loaded(Path::new(""), loaded, self.edition)) {
            Ok(decided) => Ok((decided, reading, Origin::Drafted(self.files[0].to_path_buf(), planned, before))),
            Err(error) => Err(error.of_a_draft().with_reading(reading)),
        }
    }
}

impl Counted {
    /// What a result would be made of.
    pub fn certification(&self) -> Result<Certification<'_>, Error> {
        Ok(Certification { merge_small: self.merges_small, ..self.decided.certification(self.is_provisional)? })
    }

    /// Whether findings or open questions stand against its result.
    pub fn is_undecided(&self) -> Result<bool, Error> {
        Ok(!self.is_provisional && !self.certification()?.can_be_certified())
    }

    /// The plan of an election that has no folder yet.
    pub fn drafted(&self) -> Option<&Planned> {
        if let Origin::Drafted(_, planned, _) = &self.origin { Some(planned) } else { None }
    }

    /// Where its folder is, or will be beside the result in `out`.
    pub fn folder(&self, out: &Path) -> Result<PathBuf, Error> {
        match &self.origin {
            Origin::Stored(folder) => Ok(folder.to_path_buf()),
            Origin::Continued(folder, ..) => Ok(folder.clone()),
            Origin::Drafted(..) => place_beside(out),
        }
    }

    /// Where the result goes if nobody names a folder. It replaces only an earlier one of the same election.
    pub fn default_out(&self) -> Result<PathBuf, Error> {
        let election = self.decided.election();
        if let Origin::Drafted(first, planned, _) = &self.origin {
            if planned.plan.has_lower_commissions() {
                let out = first.with_file_name(name_of_sum(election));
                return is_free_for_folder(&out, election).map(|()| out);
            }
            let out = result_beside(&without_endings(first));
            return is_free_for_draft(&out, election, &planned.plan.draft, first).map(|()| out);
        }
        let out = result_of(&self.folder(Path::new(""))?);
        is_free_for_folder(&out, election).map(|()| out)
    }

    /// Writes the folder of a drafted election that gets no result in `out`, so that a person can go on in it. Gives the folder.
    pub fn keep_undecided(&self, out: &Path) -> Result<PathBuf, Error> {
        match &self.origin {
            Origin::Drafted(_, planned, before) => DraftedFolder::new(planned, self, before, out)?.keep_undecided(),
            _ => self.folder(out),
        }
    }

    /// The folder that it was read from, on disk or not.
    pub(crate) fn stored(&self) -> Option<InputPath> {
        match &self.origin {
            Origin::Stored(folder) => Some(folder.clone()),
            Origin::Continued(path, planned, _) | Origin::Drafted(path, planned, _) => {
                Some(planned.store.at(path)).filter(|path| path.join(TOML).is_file())
            }
        }
    }

    /// The names of the files that adding to an election may replace.
    pub(crate) fn amended(&self) -> impl Iterator<Item = &str> {
        self.decided.loaded.sources.iter().filter(|source| is_amended(source)).map(|source| source.path.as_str())
    }

    /// A history with the state in which the folder was found, and the one that was counted.
    pub(crate) fn history_after(&self, mut history: History) -> Result<History, Error> {
        let loaded = &self.decided.loaded;
        match &self.origin {
            Origin::Stored(folder) => history.add_counted(loaded, |name| Some(folder.join(name))),
            Origin::Continued(_, planned, _) | Origin::Drafted(_, planned, _) => {
                if let Some(folder) = self.stored() {
                    history.keep(&folder, self.amended())?;
                }
                let files = planned.files();
                history.add_counted(loaded, |name| Some(files.iter().find(|(_, own)| own == name)?.0.clone()));
            }
        }
        Ok(history)
    }

    /// An error that sends nobody to an `election.toml` that is not there.
    pub(crate) fn refused(&self, error: Error) -> Error {
        if self.drafted().is_some() { error.of_a_draft() } else { error }
    }
}
