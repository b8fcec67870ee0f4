//! One evening in a folder: whoever does something does it through here, one after the other.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use saylau_i18n::message::{Message, ToMessage};
use saylau_tally::text::Id;

use super::access::{NoRandom, digest_of_code};
use super::copying::Copy;
use super::store::{Store, StoreError};
use crate::evening::{Deed, Evening, Person, Refusal, Role};
use crate::folder::{self, FolderError};
use crate::words::Words;

/// The chair, who begins the evening and is the first in the log.
pub(super) const CHAIR: &str = "1";

/// So many wrong codes within a minute make whoever typed them wait.
const WRONG_CODES: usize = 5;

/// Why something was not done.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Failed {
    /// It is against the rules of the evening.
    #[error(transparent)]
    Refused(#[from] Refusal),
    /// The log cannot be written.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The folder cannot be written.
    #[error(transparent)]
    Folder(#[from] FolderError),
    /// There are no random numbers.
    #[error(transparent)]
    Random(#[from] NoRandom),
    /// A page cannot be made, or a program not be started.
    #[error("{0}")]
    Other(Message),
}

impl Failed {
    /// What went wrong, in the language of these words.
    pub(super) fn said(&self, words: &Words) -> String {
        let message = match self {
            Self::Refused(refusal) => return words.refusal(refusal),
            Self::Store(error) => error.to_message(),
            Self::Folder(error) => error.to_message(),
            Self::Random(error) => error.to_message(),
            Self::Other(message) => message.clone(),
        };
        message.get(words.language()).to_owned()
    }

    /// An error of another crate, in all its languages.
    pub(super) fn of(error: impl ToMessage) -> Self {
        Self::Other(error.to_message())
    }
}

impl From<askama::Error> for Failed {
    fn from(error: askama::Error) -> Self {
        Self::Other(Message::same(error.to_string()))
    }
}

/// An evening in its folder.
pub(super) struct Desk {
    /// The election's folder.
    pub folder: PathBuf,
    /// Its database.
    pub store: Store,
    /// The evening, as the log has it.
    pub evening: Evening,
    /// Another folder that gets all of it too, on a stick, say.
    copy: Option<Copy>,
    /// Why that has not got all.
    pub no_copy: Option<Message>,
    /// Where a browser finds it.
    pub address: String,
    /// The cookie of its sessions. All ports of a machine share their cookies, so two desks on it need two names.
    pub cookie: String,
    /// The digest of the code that the program printed when it was started, unless the chair has replaced it.
    pub first_code: Option<String>,
    /// Who typed a wrong code, and when.
    wrong_codes: Vec<(String, Instant)>,
}

impl Desk {
    /// The evening of a folder, as far as it had come; what it had collected is in the files again.
    pub(super) fn open(folder: PathBuf, copy: Option<PathBuf>, port: u16, first_code: String) -> Result<Self, Failed> {
        let copy = copy.map(|to| Copy::of(&folder, to)).transpose().map_err(Failed::Other)?;
        let store = Store::open(&folder)?;
        let events = store.events()?;
        let evening = Evening::of(events.iter().map(|(_, event)| event));
        let (address, cookie) = (format!("http://127.0.0.1:{port}/"), format!("desk-{port}"));
        let (no_copy, first_code, wrong_codes) = (None, Some(first_code), Vec::new());
        let mut desk = Self { folder, store, evening, copy, no_copy, address, cookie, first_code, wrong_codes };
        desk.write()?;
        match desk.no_copy.take() {
            None => Ok(desk),
            Some(why) => Err(Failed::Other(why)),
        }
    }

    /// Writes the folder and its copy. An evening goes on without a copy, and every page says so.
    fn write(&mut self) -> Result<(), Failed> {
        self.store.write_log(&self.folder)?;
        folder::write(&self.folder, &self.evening)?;
        self.copy();
        Ok(())
    }

    /// Brings the copy up to date: members sign beside the desk, and a stick that was out comes back, without anybody doing a step here.
    pub(super) fn copy(&mut self) {
        let Some(copy) = &mut self.copy else { return };
        let copied = copy.is_there(&self.folder);
        let copied = copied.and_then(|()| self.store.write_log(&copy.to).map_err(|error| error.to_message()));
        let copied = copied.and_then(|()| copy.bring(&self.folder).map_err(|error| error.to_message()));
        self.no_copy = copied.err();
    }

    /// Whether there is a copy that would be lost together with the election.
    pub(super) fn copies_to_its_own_disk(&self) -> bool {
        self.copy.as_ref().is_some_and(|copy| !copy.is_elsewhere)
    }

    /// Does something for a person, once for each number of a request.
    pub(super) fn does(&mut self, person: &Id, request: &str, deed: Deed) -> Result<(), Failed> {
        if self.store.has_answered(request)? {
            return Ok(());
        }
        let event = self.evening.decide(person, self.store.now()?, deed)?;
        self.store.add(request, &event)?;
        self.evening.apply(&event);
        // The log has it. Where the folder cannot be written now, the next event or the next start writes it.
        self.write()
    }

    /// Whether a code is that of a person who is signed in: an unlocked screen decides nothing.
    pub(super) fn knows(&self, person: &Id, code: &str) -> Result<bool, Failed> {
        Ok(self.owner(code)?.as_deref() == Some(person.as_str()))
    }

    /// Returns the person whom a code belongs to.
    pub(super) fn owner(&self, code: &str) -> Result<Option<String>, Failed> {
        let digest = digest_of_code(code);
        Ok(if self.first_code.as_ref() == Some(&digest) {
            Some(CHAIR.to_owned())
        } else {
            self.store.owner(&digest)?
        })
    }

    /// Who somebody is in this evening; before it begins there is the chair alone.
    pub(super) fn person(&self, id: &str) -> Option<Person> {
        let known = self.evening.people().iter().find(|person| person.id.as_str() == id);
        let nobody_yet = self.evening.definition().is_none() && id == CHAIR;
        let chair = || Some(Person { id: Id::new(CHAIR).ok()?, name: String::new(), role: Role::Chair });
        known.cloned().or_else(|| if nobody_yet { chair() } else { None })
    }

    /// Whether somebody typed too many wrong codes a moment ago, and has to wait; others do not.
    pub(super) fn must_wait(&mut self, who: &str) -> bool {
        self.wrong_codes.retain(|(_, at)| at.elapsed() < Duration::from_secs(60));
        self.wrong_codes.iter().filter(|(typed, _)| typed == who).count() >= WRONG_CODES
    }

    /// Remembers that somebody typed a wrong code.
    pub(super) fn was_wrong(&mut self, who: &str) {
        self.wrong_codes.push((who.to_owned(), Instant::now()));
    }
}
