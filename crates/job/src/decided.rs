//! An election read and decided: what `certify` writes and `verify` compares with.

use std::ops::Deref;
use std::path::Path;

use saylau_ingest::{Loaded, Options, load_folder};
use saylau_record::certification::Certification;
use saylau_record::previous::Previous;
use saylau_sheets::input::InputPath;
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::law::{self, Edition};
use saylau_tally::message::{Message, say};
use saylau_tally::text::Id;
use saylau_words::render_law_error;

use crate::Error;

/// A decided election whose errors are worded for the user.
pub struct Decided(saylau_ingest::Decided);

impl Deref for Decided {
    type Target = saylau_ingest::Decided;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl AsRef<[ContestCount]> for Decided {
    fn as_ref(&self) -> &[ContestCount] {
        &self.loaded.counts
    }
}

impl Decided {
    /// Reads the folder and decides every contest by the edition named, else by the one in force on the day of the election.
    pub fn of_folder(folder: &InputPath, edition: Option<&'static Edition>, options: &Options) -> Result<Self, Error> {
        let loaded = load_folder(folder, options).map_err(|error| error.in_folder(folder))?;
        Self::of_loaded(folder, loaded, edition)
    }

    /// The same for an election that is read already; errors point into the folder.
    pub fn of_loaded(folder: &Path, loaded: Loaded, edition: Option<&'static Edition>) -> Result<Self, Error> {
        let edition = edition.or(loaded.edition()).ok_or_else(|| no_edition(&loaded.election))?;
        let previous = loaded.previous.as_ref().map(|(path, bytes)| {
            let wrong = |reason: Message| Error::from(say!("{}: {reason}", folder.join(path).display()));
            Previous::of(bytes, &loaded.election).map_err(wrong)
        });
        let previous = previous.transpose()?;
        match saylau_ingest::Decided::new(loaded, edition, previous)? {
            (decided, None) => Ok(Self(decided)),
            (decided, Some(error)) => Err(law_error(&error, folder).after(Self(decided), folder)),
        }
    }

    /// The certification, or the provisional result.
    pub fn certification(&self, provisional: bool) -> Result<Certification<'_>, Error> {
        Ok(self.0.certification(provisional)?)
    }
}

/// Words an error of the law. Without a `folder` there are only files and options, and the user does not know the names
/// of the contests.
fn law_error(error: &law::Error, folder: &Path) -> Error {
    let has_folder = !folder.as_os_str().is_empty();
    match error {
        law::Error::SecondRoundNotCalled { constituency, .. } if !has_folder && *constituency == Id::nation() => {
            say!("the first round leads to no runoff; leave out --second-round and --second-date").into()
        }
        law::Error::SecondRoundNotCalled { constituency, .. } if !has_folder => {
            say!("the first round leads to no runoff in “{constituency}”; take its rows out of the second round").into()
        }
        _ => {
            let place = if has_folder { folder.join("election.toml").display().to_string() } else { String::new() };
            let message = Message::in_each_language(|language| render_law_error(error, &place, language));
            Error::from(message).needing_toml(error.is_in_definition())
        }
    }
}

fn no_edition(election: &Election) -> Error {
    let first = Edition::all().first().map_or("", Edition::name);
    let date = election.date;
    say!("Saylau has no law that was in force on {date}; name one with --law, such as --law {first}").into()
}

/// The edition a person names, or an error that lists those there are.
pub fn edition_named(name: &str) -> Result<&'static Edition, Error> {
    Edition::named(name).ok_or_else(|| {
        let known: Vec<&str> = Edition::all().iter().map(Edition::name).collect();
        say!("Saylau has no law called `{name}`; name one of {}, or a date such as 2004-09-19", known.join(", ")).into()
    })
}
