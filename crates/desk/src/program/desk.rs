//! The state of the running desk. All actions pass through it, one at a time.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use saylau_i18n::message::{Message, ToMessage};
use saylau_tally::text::Id;

use super::access::code_digest;
use super::backup::Backup;
use super::store::Store;
use crate::folder;
use crate::night::{Action, Definition, ElectionNight, Error, Event, Person, Role};
use crate::words::Words;

/// The ID of the chair who sets up the election.
pub(super) const CHAIR: &str = "1";

/// The number of wrong codes per minute after which further attempts are rejected.
const MAX_WRONG_CODES: usize = 5;

/// The reason why a request failed.
pub(super) enum Failure {
    /// The rules do not allow it.
    Refused(Error),
    /// An I/O error or another fault.
    Other(Message),
}

impl Failure {
    /// Returns the translated message.
    pub(super) fn message(&self, words: &Words) -> String {
        match self {
            Self::Refused(error) => words.error(error),
            Self::Other(message) => message.get(words.language()).to_owned(),
        }
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        Self::Refused(error)
    }
}

impl<E: ToMessage> From<E> for Failure {
    fn from(error: E) -> Self {
        Self::Other(error.to_message())
    }
}

/// An open election folder.
pub(super) struct Desk {
    /// The election's folder.
    pub folder: PathBuf,
    /// Its database.
    pub store: Store,
    /// The state replayed from the log.
    pub night: ElectionNight,
    /// The backup, if one was requested.
    backup: Option<Backup>,
    /// The reason why the backup is out of date.
    pub backup_error: Option<Message>,
    /// The URL of the desk.
    pub address: String,
    /// The name of the session cookie. It includes the port, because all ports of a host share their cookies.
    pub cookie: String,
    /// The digest of the code printed at startup, unless the chair has replaced it.
    pub startup_code: Option<String>,
    /// The digest of the session that last issued codes, and those codes. They are kept in memory only, until that
    /// session opens another page.
    pub slips: Option<(String, Vec<(Person, String)>)>,
    /// The user and time of each recent wrong code.
    wrong_codes: Vec<(String, Instant)>,
}

impl Desk {
    /// Opens a folder, replays its log and brings its files up to date.
    pub(super) fn open(
        folder: PathBuf,
        backup: Option<PathBuf>,
        port: u16,
        startup_code: String,
    ) -> Result<Self, Failure> {
        let backup = backup.map(|to| Backup::new(&folder, to)).transpose()?;
        let store = Store::open(&folder)?;
        let events = store.events()?;
        let night = ElectionNight::from_events(events.iter().map(|(_, event)| event));
        let mut desk = Self {
            folder,
            store,
            night,
            backup,
            backup_error: None,
            address: format!("http://127.0.0.1:{port}/"),
            cookie: format!("desk-{port}"),
            startup_code: Some(startup_code),
            slips: None,
            wrong_codes: Vec::new(),
        };
        desk.write()?;
        match desk.backup_error.take() {
            None => Ok(desk),
            Some(why) => Err(Failure::Other(why)),
        }
    }

    /// Writes the folder and its backup. A failed backup is not an error, but every page reports it.
    fn write(&mut self) -> Result<(), Failure> {
        self.store.write_log(&self.folder)?;
        folder::write(&self.folder, &self.night)?;
        self.update_backup();
        Ok(())
    }

    /// Updates the backup. Also called periodically, because signatures appear and sticks return without any event.
    pub(super) fn update_backup(&mut self) {
        let Some(backup) = &mut self.backup else { return };
        let copied = backup.check_present(&self.folder);
        let copied = copied.and_then(|()| self.store.write_log(&backup.to).map_err(|error| error.to_message()));
        let copied = copied.and_then(|()| backup.sync(&self.folder).map_err(|error| error.to_message()));
        self.backup_error = copied.err();
    }

    /// Returns `true` if the backup would be lost together with the election.
    pub(super) fn has_backup_on_same_disk(&self) -> bool {
        self.backup.as_ref().is_some_and(|backup| !backup.is_on_other_disk)
    }

    /// Returns the election, or an error if it is not set up.
    pub(super) fn definition(&self) -> Result<&Definition, Error> {
        self.night.definition().ok_or(Error::NotSetUp)
    }

    /// Validates an action as of now and returns its event, without performing it.
    pub(super) fn decide(&self, person: &Id, action: Action) -> Result<Event, Failure> {
        Ok(self.night.decide(person, self.store.now()?, action)?)
    }

    /// Performs an action, at most once for each request ID.
    pub(super) fn perform(&mut self, person: &Id, request_id: &str, action: Action) -> Result<(), Failure> {
        if self.store.has_request(request_id)? {
            return Ok(());
        }
        let event = self.decide(person, action)?;
        self.store.add(request_id, &event)?;
        self.night.apply(&event);
        // The event is now in the log. If this write fails, the next event or restart repeats it.
        self.write()
    }

    /// Returns the person whom a code belongs to.
    pub(super) fn owner(&self, code: &str) -> Result<Option<String>, Failure> {
        let digest = code_digest(code);
        Ok(if self.startup_code.as_ref() == Some(&digest) {
            Some(CHAIR.to_owned())
        } else {
            self.store.owner(&digest)?
        })
    }

    /// Looks up a person. Before setup, only the chair exists.
    pub(super) fn person(&self, id: &str) -> Option<Person> {
        if self.night.definition().is_none() && id == CHAIR {
            return Some(Person { id: Id::new(CHAIR).ok()?, name: String::new(), role: Role::Chair });
        }
        self.night.people().iter().find(|person| person.id.as_str() == id).cloned()
    }

    /// Returns `true` if this user entered too many wrong codes in the last minute.
    pub(super) fn is_rate_limited(&mut self, who: &str) -> bool {
        self.wrong_codes.retain(|(_, at)| at.elapsed() < Duration::from_secs(60));
        self.wrong_codes.iter().filter(|(typed, _)| typed == who).count() >= MAX_WRONG_CODES
    }

    /// Records a wrong code.
    pub(super) fn record_wrong_code(&mut self, who: &str) {
        self.wrong_codes.push((who.to_owned(), Instant::now()));
    }
}
