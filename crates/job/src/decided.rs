//! Applies the law to a loaded election. `certify` writes the outcome, and `verify` compares a result with it.

use std::ops::Deref;
use std::path::Path;

use saylau_i18n::message::{Message, msg};
use saylau_i18n::render_law_error;
use saylau_ingest::{Loaded, mark_refusals};
use saylau_record::certification::Certification;
use saylau_record::completion::Completed;
use saylau_record::previous::Previous;
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::law::{self, Edition};
use saylau_tally::text::Id;

use crate::Error;
use crate::paths::about_path;

/// A decided election, with user-facing errors.
pub struct Decided {
    inner: saylau_ingest::Decided,
    /// The result of an earlier election, if `election.toml` names one.
    previous: Option<Previous>,
    /// The result whose seats this election fills, if `election.toml` names one.
    completes: Option<Completed>,
}

impl Deref for Decided {
    type Target = saylau_ingest::Decided;

    fn deref(&self) -> &Self::Target {
        &self.inner
    }
}

impl AsRef<[ContestCount]> for Decided {
    fn as_ref(&self) -> &[ContestCount] {
        &self.loaded.counts
    }
}

impl Decided {
    /// Decides every contest under `edition`. If `edition` is `None`, uses the edition that the election specifies or the
    /// one in force on election day. `folder` is only used to report errors.
    ///
    /// # Errors
    ///
    /// Returns an error if no edition of the law applies, the previous result is invalid, a sum overflows, or the law
    /// cannot be applied to the count.
    pub fn from_loaded(folder: &Path, mut loaded: Loaded, edition: Option<&'static Edition>) -> Result<Self, Error> {
        mark_refusals(&mut loaded.election);
        Self::with_given_roles(folder, loaded, edition)
    }

    /// Like [`from_loaded`](Self::from_loaded), but does not look for "No" among the candidates.
    pub(crate) fn with_given_roles(
        folder: &Path,
        loaded: Loaded,
        edition: Option<&'static Edition>,
    ) -> Result<Self, Error> {
        let edition = edition.map(|edition| edition.for_day(loaded.election.date));
        let edition = edition.or(loaded.edition()).ok_or_else(|| no_edition_error(&loaded.election))?;
        let previous = loaded.previous.as_ref().map(|(path, bytes)| {
            Previous::parse(bytes, &loaded.election).map_err(|reason| about_path(&folder.join(path), &reason))
        });
        let completes = loaded.completes.as_ref().map(|linked| {
            Completed::parse(&linked.record, &loaded.election, linked.by_election)
                .and_then(|completed| completed.check_day(&loaded.election, edition).map(|()| completed))
                .map_err(|reason| about_path(&folder.join(&linked.path), &reason))
        });
        let (previous, completes) = (previous.transpose()?, completes.transpose()?);
        let (inner, error) = saylau_ingest::Decided::new(loaded, edition)?;
        let decided = Self { inner, previous, completes };
        match error {
            None => Ok(decided),
            Some(error) => Err(law_error(&error, folder).with_undecidable(decided, folder)),
        }
    }

    /// Returns the data from which a certified or provisional result is generated.
    ///
    /// # Errors
    ///
    /// Returns an error if the edition of the law cannot be serialised for the record.
    pub fn certification(&self, provisional: bool) -> Result<Certification<'_>, Error> {
        let certification = saylau_report::certification(self, self.previous.as_ref(), provisional)?;
        Ok(Certification { completes: self.completes.clone(), ..certification })
    }
}

/// Converts a [`law::Error`] into a user-facing error. If `folder` is empty, the user passed only files and options and
/// does not know the contest IDs.
fn law_error(error: &law::Error, folder: &Path) -> Error {
    let has_folder = !folder.as_os_str().is_empty();
    match error {
        law::Error::SecondRoundNotCalled { constituency, .. } if !has_folder && *constituency == Id::nation() => {
            msg!("no-runoff-due").into()
        }
        law::Error::SecondRoundNotCalled { constituency, .. } if !has_folder => {
            msg!("no-runoff-in-constituency", constituency).into()
        }
        _ => {
            let location = if has_folder { folder.join("election.toml").display().to_string() } else { String::new() };
            let message = Message::in_each_language(|language| render_law_error(error, &location, language));
            Error::from(message).with_needs_toml(error.is_in_definition())
        }
    }
}

fn no_edition_error(election: &Election) -> Error {
    let first = Edition::all().first().map_or("", Edition::name);
    msg!("no-edition-in-force", date = election.date, first).into()
}

/// Looks up an edition of the law by name.
///
/// # Errors
///
/// Returns an error listing the known editions if `name` matches none of them.
pub fn find_edition(name: &str) -> Result<&'static Edition, Message> {
    Edition::named(name).ok_or_else(|| {
        let known: Vec<&str> = Edition::all().iter().map(Edition::name).collect();
        msg!("unknown-law-edition", name, editions = known.join(", "))
    })
}
