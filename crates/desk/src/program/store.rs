//! The database of an evening: its log, which is only added to, what is being typed, and who may come in.

use std::fs;
use std::io::{self, Seek as _, Write as _};
use std::path::Path;

use jiff::civil::DateTime;
use rusqlite::{Connection, OptionalExtension as _, params};
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_record::digest::sha256;
use saylau_tally::text::Id;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use crate::evening::{Deed, Event, SheetId};

/// The database in the election's folder.
const FILE: &str = "evening.db";

/// The same log as text, a line an entry: a folder without a database goes on from it.
pub(super) const LOG: &str = "evening.log";

/// The version of the tables below, in the database's `user_version`. The first release left it at 0.
const SCHEMA: i64 = 1;

const TABLES: &str = "
CREATE TABLE IF NOT EXISTS event (
    seq INTEGER PRIMARY KEY, request TEXT NOT NULL UNIQUE, body TEXT NOT NULL, sha256 TEXT NOT NULL
) STRICT;
CREATE TRIGGER IF NOT EXISTS event_is_not_changed BEFORE UPDATE ON event
    BEGIN SELECT RAISE(ABORT, 'the log is only added to'); END;
CREATE TRIGGER IF NOT EXISTS event_is_not_deleted BEFORE DELETE ON event
    BEGIN SELECT RAISE(ABORT, 'the log is only added to'); END;
CREATE TABLE IF NOT EXISTS draft (
    person TEXT, station TEXT, contest TEXT, paper INTEGER, typed TEXT NOT NULL, PRIMARY KEY (person, station, contest)
) STRICT;
CREATE TABLE IF NOT EXISTS account (code TEXT PRIMARY KEY, person TEXT NOT NULL) STRICT;
CREATE TABLE IF NOT EXISTS session (cookie TEXT PRIMARY KEY, person TEXT NOT NULL, used INTEGER NOT NULL) STRICT;
";

/// Why the database cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum StoreError {
    /// Another program has it open.
    Taken,
    /// A later release wrote what this one does not know.
    Later(Option<String>),
    /// The log is not as it was written.
    Changed(u64),
    /// A log in a folder is not the beginning of this one.
    Other(String),
    /// A log that is text cannot be written.
    Unwritten(String, io::Error),
    /// SQLite cannot go on, because the disk is full, for example.
    Broken(rusqlite::Error),
}

impl ToMessage for StoreError {
    fn to_message(&self) -> Message {
        match self {
            Self::Taken => msg!("desk-already-open"),
            Self::Later(other) => msg!(
                "desk-version-too-old",
                other = other
                    .as_ref()
                    .map_or_else(|| msg!("noun-newer-desk"), |version| Message::same(format!("saylau-desk {version}"))),
                version = env!("CARGO_PKG_VERSION")
            ),
            Self::Changed(event) => msg!("desk-log-altered", event),
            Self::Other(path) => msg!("desk-foreign-log", path),
            Self::Unwritten(path, error) => msg!("desk-cannot-write", path, error),
            Self::Broken(error) => msg!("desk-log-failed", error = format_args!("{error}")),
        }
    }
}

impl From<rusqlite::Error> for StoreError {
    fn from(error: rusqlite::Error) -> Self {
        match error.sqlite_error_code() {
            Some(rusqlite::ErrorCode::DatabaseBusy) => Self::Taken,
            _ => Self::Broken(error),
        }
    }
}

/// An event as the log holds it. Every release can read the entry of a later one, though perhaps not its event.
#[derive(Serialize, Deserialize)]
struct Entry<E> {
    seq: u64,
    /// The digest of the entry before; empty for the first.
    before: String,
    request: String,
    /// The version of the program that wrote it; the first release did not say it.
    #[serde(default)]
    version: Option<String>,
    event: E,
}

/// The database.
pub(super) struct Store {
    db: Connection,
    last: (u64, String),
    /// The whole log as text.
    text: String,
}

impl Store {
    /// Opens the database of a folder, and makes it where there is none. No other program can write it meanwhile.
    pub(super) fn open(folder: &Path) -> Result<Self, StoreError> {
        let db = Connection::open(folder.join(FILE))?;
        db.busy_timeout(std::time::Duration::ZERO)?;
        db.execute_batch("PRAGMA locking_mode = EXCLUSIVE")?;
        if db.query_row("PRAGMA user_version", [], |row| row.get::<_, i64>(0))? > SCHEMA {
            return Err(StoreError::Later(last_version(&db)));
        }
        // What is answered is on the disk. Without recursive triggers a REPLACE would delete without asking them.
        db.execute_batch("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA recursive_triggers = ON;")?;
        db.execute_batch(TABLES)?;
        db.pragma_update(None, "user_version", SCHEMA)?;
        let mut store = Self { db, last: (0, String::new()), text: String::new() };
        store.take_up()?;
        if let (0, Ok(text)) = (store.last.0, fs::read_to_string(folder.join(LOG))) {
            store.go_on(&text)?;
            store.take_up()?;
        }
        Ok(store)
    }

    /// The events with their numbers, in their order.
    pub(super) fn events(&self) -> Result<Vec<(u64, Event)>, StoreError> {
        let mut events = Vec::new();
        read(&self.db, |number, _, event| events.push((number, event)))?;
        Ok(events)
    }

    /// Holds what is written to its digests, and remembers it.
    fn take_up(&mut self) -> Result<(), StoreError> {
        let mut text = String::new();
        self.last = read(&self.db, |_, body, _| {
            text.push_str(body);
            text.push('\n');
        })?;
        self.text = text;
        Ok(())
    }

    /// Takes the entries of a log into a new database. Of a line that was cut off nothing had been answered.
    fn go_on(&mut self, text: &str) -> Result<(), StoreError> {
        let all = self.db.transaction()?;
        let mut last = (0, String::new());
        for body in text.split_inclusive('\n').filter_map(|line| line.strip_suffix('\n')) {
            let (entry, digest) = follows(&last, body)?;
            add(&all, &entry, body, &digest)?;
            last = (entry.seq, digest);
        }
        read(&all, |_, _, _| ())?;
        Ok(all.commit()?)
    }

    /// Adds to the log in a folder what it lacks.
    pub(super) fn write_log(&self, folder: &Path) -> Result<(), StoreError> {
        let path = folder.join(LOG);
        let name = || path.display().to_string();
        let there = match fs::read(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            read => read.map_err(|error| StoreError::Unwritten(name(), error))?,
        };
        // A line without its end was being written when the stick was pulled out.
        let whole = there.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
        let Some(more) = self.text.as_bytes().strip_prefix(&there[..whole]) else {
            return Err(StoreError::Other(name()));
        };
        if more.is_empty() {
            return Ok(());
        }
        // Not opened for appending: Windows does not shorten such a file.
        let written =
            fs::OpenOptions::new().create(true).write(true).truncate(false).open(&path).and_then(|mut file| {
                file.set_len(u64::try_from(whole).unwrap_or(u64::MAX))?;
                file.seek(io::SeekFrom::End(0))?;
                file.write_all(more)?;
                file.sync_data()
            });
        written.map_err(|error| StoreError::Unwritten(name(), error))
    }

    /// The last number of the log and its digest.
    pub(super) fn last(&self) -> &(u64, String) {
        &self.last
    }

    /// Whether a request has made its event already: then its answer was lost, and it is given again.
    pub(super) fn has_answered(&self, request: &str) -> Result<bool, StoreError> {
        let found = self.db.query_row("SELECT 1 FROM event WHERE request = ?1", [request], |_| Ok(())).optional()?;
        Ok(found.is_some())
    }

    /// Adds an event. Once this returns, the event survives whatever happens to the machine.
    pub(super) fn add(&mut self, request: &str, event: &Event) -> Result<(), StoreError> {
        let (last, before) = self.last.clone();
        let version = Some(env!("CARGO_PKG_VERSION").to_owned());
        let entry = Entry { seq: last + 1, before, request: request.to_owned(), version, event };
        let body = serde_json::to_string(&entry)
            .map_err(|error| StoreError::Broken(rusqlite::Error::ToSqlConversionFailure(Box::new(error))))?;
        let digest = sha256(body.as_bytes());
        let both = self.db.transaction()?;
        add(&both, &entry, &body, &digest)?;
        // Should the person read the sheet again, they read it anew.
        if let Deed::Read { sheet, .. } = &event.deed {
            let place = [event.by.as_str(), sheet.station.as_str(), sheet.contest.as_str()];
            both.execute("DELETE FROM draft WHERE person = ?1 AND station = ?2 AND contest = ?3", place)?;
        }
        both.commit()?;
        self.text.push_str(&body);
        self.text.push('\n');
        self.last = (entry.seq, digest);
        Ok(())
    }

    /// The time on the clock of the laptop; SQLite knows where it stands.
    pub(super) fn now(&self) -> Result<DateTime, StoreError> {
        let now: String =
            self.db.query_row("SELECT strftime('%Y-%m-%dT%H:%M:%S', 'now', 'localtime')", [], |row| row.get(0))?;
        now.parse().map_err(|error| {
            StoreError::Broken(rusqlite::Error::FromSqlConversionFailure(
                0,
                rusqlite::types::Type::Text,
                Box::new(error),
            ))
        })
    }

    /// Seconds since 1970, for what ends by itself.
    fn seconds(&self) -> Result<i64, StoreError> {
        Ok(self.db.query_row("SELECT unixepoch()", [], |row| row.get(0))?)
    }

    /// Keeps what a person has typed so far from a paper.
    pub(super) fn keep_draft(&self, person: &Id, sheet: &SheetId, paper: usize, typed: &str) -> Result<(), StoreError> {
        let paper = i64::try_from(paper).unwrap_or(i64::MAX);
        let place = [person.as_str(), sheet.station.as_str(), sheet.contest.as_str()];
        self.db.execute(
            "INSERT OR REPLACE INTO draft VALUES (?1, ?2, ?3, ?4, ?5)",
            params![place[0], place[1], place[2], paper, typed],
        )?;
        Ok(())
    }

    /// What a person has typed so far from a paper.
    pub(super) fn draft(&self, person: &Id, sheet: &SheetId, paper: usize) -> Result<Option<String>, StoreError> {
        let paper = i64::try_from(paper).unwrap_or(i64::MAX);
        let sql = "SELECT typed FROM draft WHERE person = ?1 AND station = ?2 AND contest = ?3 AND paper = ?4";
        let place = [person.as_str(), sheet.station.as_str(), sheet.contest.as_str()];
        Ok(self.db.query_row(sql, params![place[0], place[1], place[2], paper], |row| row.get(0)).optional()?)
    }

    /// Keeps the form that the evening is begun with, for a chair who takes the beginning back.
    pub(super) fn keep_beginning(&self, typed: &str) -> Result<(), StoreError> {
        self.db.execute("INSERT OR REPLACE INTO draft VALUES ('', '', '', 0, ?1)", [typed])?;
        Ok(())
    }

    /// The form that the evening was begun with; nothing where somebody made the folder by hand.
    pub(super) fn beginning(&self) -> Result<Option<String>, StoreError> {
        Ok(self.db.query_row("SELECT typed FROM draft WHERE person = ''", [], |row| row.get(0)).optional()?)
    }

    /// Lets nobody in any more but this person: the others are other people now.
    pub(super) fn keep_out_all_but(&self, person: &Id) -> Result<(), StoreError> {
        self.db.execute("DELETE FROM account WHERE person != ?1", [person.as_str()])?;
        self.db.execute("DELETE FROM session WHERE person != ?1", [person.as_str()])?;
        Ok(())
    }

    /// Gives a person a new code, by its digest. Ends the former code, and all their sessions except `keep_session`.
    pub(super) fn set_code(&self, person: &Id, digest: &str, keep_session: Option<&str>) -> Result<(), StoreError> {
        let sessions = "DELETE FROM session WHERE person = ?1 AND cookie IS NOT ?2";
        self.db.execute(sessions, params![person.as_str(), keep_session])?;
        self.db.execute("DELETE FROM account WHERE person = ?1", [person.as_str()])?;
        self.db.execute("INSERT INTO account VALUES (?1, ?2)", [digest, person.as_str()])?;
        Ok(())
    }

    /// Whose code has this digest.
    pub(super) fn owner(&self, digest: &str) -> Result<Option<String>, StoreError> {
        let found = self.db.query_row("SELECT person FROM account WHERE code = ?1", [digest], |row| row.get(0));
        Ok(found.optional()?)
    }

    /// Lets somebody in with a cookie of this digest.
    pub(super) fn sign_in(&self, digest: &str, who: &str) -> Result<(), StoreError> {
        let now = self.seconds()?;
        self.db.execute("INSERT INTO session VALUES (?1, ?2, ?3)", params![digest, who, now])?;
        Ok(())
    }

    /// Ends the session of a cookie.
    pub(super) fn sign_out(&self, digest: &str) -> Result<(), StoreError> {
        self.db.execute("DELETE FROM session WHERE cookie = ?1", [digest])?;
        Ok(())
    }

    /// Who came in with a cookie, and when it was last used.
    pub(super) fn session(&self, digest: &str) -> Result<Option<(String, i64)>, StoreError> {
        let row = |row: &rusqlite::Row| Ok((row.get(0)?, row.get(1)?));
        Ok(self.db.query_row("SELECT person, used FROM session WHERE cookie = ?1", [digest], row).optional()?)
    }

    /// Who came in with a cookie, if it was used within the last `idle` seconds; a page that only follows what others do does not use it.
    pub(super) fn signed_in(&self, digest: &str, idle: i64, follows: bool) -> Result<Option<String>, StoreError> {
        let now = self.seconds()?;
        let found = self.session(digest)?;
        let Some((person, used)) = found.filter(|(_, used)| now.saturating_sub(*used) <= idle) else { return Ok(None) };
        // To the minute is enough, and a page that is only looked at writes nothing most of the time.
        if !follows && now.saturating_sub(used) > 60 {
            self.db.execute("UPDATE session SET used = ?1 WHERE cookie = ?2", params![now, digest])?;
        }
        Ok(Some(person))
    }
}

/// Reads the log from its beginning, holds each entry to its digest and to the one before, and gives the last number and digest.
fn read(db: &Connection, mut each: impl FnMut(u64, &str, Event)) -> Result<(u64, String), StoreError> {
    let mut rows = db.prepare("SELECT body, sha256 FROM event ORDER BY seq")?;
    let rows = rows.query_map([], |row| Ok((row.get::<_, String>(0)?, row.get::<_, String>(1)?)))?;
    let (mut last, mut unknown) = ((0, String::new()), None);
    for row in rows {
        let (body, said) = row?;
        let (entry, digest) = follows(&last, &body)?;
        if said != digest {
            return Err(StoreError::Changed(entry.seq));
        }
        match serde_json::from_str::<Entry<Event>>(&body) {
            Ok(entry) => each(entry.seq, &body, entry.event),
            Err(_) => unknown = Some(entry.version),
        }
        last = (entry.seq, digest);
    }
    unknown.map_or(Ok(last), |version| Err(StoreError::Later(version)))
}

/// The entry that a text holds, whatever its event, with its digest, if it is the one behind the last.
fn follows(last: &(u64, String), body: &str) -> Result<(Entry<IgnoredAny>, String), StoreError> {
    let number = last.0 + 1;
    let entry: Entry<IgnoredAny> = serde_json::from_str(body).map_err(|_| StoreError::Changed(number))?;
    let is_next = entry.seq == number && entry.before == last.1;
    if is_next { Ok((entry, sha256(body.as_bytes()))) } else { Err(StoreError::Changed(number)) }
}

/// The version of the program that wrote the last entry, where a later release still says it as this one does.
fn last_version(db: &Connection) -> Option<String> {
    let body: String = db.query_row("SELECT body FROM event ORDER BY seq DESC LIMIT 1", [], |row| row.get(0)).ok()?;
    serde_json::from_str::<Entry<IgnoredAny>>(&body).ok()?.version
}

fn add<E>(db: &Connection, entry: &Entry<E>, body: &str, digest: &str) -> Result<(), StoreError> {
    let seq = i64::try_from(entry.seq).unwrap_or(i64::MAX);
    db.execute(
        "INSERT INTO event (seq, request, body, sha256) VALUES (?1, ?2, ?3, ?4)",
        params![seq, entry.request, body, digest],
    )?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(reason: &str) -> Event {
        let at = jiff::civil::date(2026, 12, 20).at(21, 0, 0, 0);
        Event { at, by: Id::new("1").unwrap(), deed: Deed::Reopen { reason: reason.to_owned() } }
    }

    fn goes_on_from_its_log(folder: &Path, last: &(u64, String)) {
        let elsewhere = tempfile::tempdir().unwrap();
        let (log, copy) = (fs::read_to_string(folder.join(LOG)).unwrap(), elsewhere.path().join(LOG));
        // The stick was pulled out while the third line was written.
        fs::write(&copy, format!("{log}{{\"seq\":3")).unwrap();
        let mut store = Store::open(elsewhere.path()).unwrap();
        assert_eq!(store.last(), last);
        store.add("c", &event("three")).unwrap();
        store.write_log(elsewhere.path()).unwrap();
        assert_eq!(fs::read_to_string(&copy).unwrap().lines().count(), 3);
        // Two laptops went on with one evening: neither writes over the other.
        let first = Store::open(folder);
        assert!(matches!(first, Err(StoreError::Taken)));
        let changed = tempfile::tempdir().unwrap();
        fs::write(changed.path().join(LOG), log.replacen("one", "two", 1)).unwrap();
        assert!(matches!(Store::open(changed.path()), Err(StoreError::Changed(2))));
    }

    #[test]
    fn the_log_is_only_added_to_and_a_change_behind_its_back_is_seen() {
        let folder = tempfile::tempdir().unwrap();
        let mut store = Store::open(folder.path()).unwrap();
        store.add("a", &event("one")).unwrap();
        store.add("b", &event("two")).unwrap();
        assert!(store.add("b", &event("three")).is_err(), "one event a request");
        assert!(store.has_answered("a").unwrap() && !store.has_answered("c").unwrap());
        for change in ["UPDATE event SET body = ''", "DELETE FROM event", "REPLACE INTO event VALUES (1, 'a', '', '')"]
        {
            let error = store.db.execute_batch(change).unwrap_err().to_string();
            assert!(error.contains("the log is only added to"), "{change}: {error}");
        }
        assert!(matches!(Store::open(folder.path()), Err(StoreError::Taken)));
        let last = store.last().clone();
        drop(store);
        let store = Store::open(folder.path()).unwrap();
        assert_eq!((store.last(), store.events().unwrap().len()), (&last, 2));
        store.write_log(folder.path()).unwrap();
        goes_on_from_its_log(folder.path(), &last);
        store
            .db
            .execute_batch("DROP TRIGGER event_is_not_changed; UPDATE event SET body = replace(body, 'one', 'two')")
            .unwrap();
        drop(store);
        assert!(matches!(Store::open(folder.path()), Err(StoreError::Changed(1))));
    }

    #[test]
    fn what_a_later_release_wrote_is_not_called_changed() {
        let folder = tempfile::tempdir().unwrap();
        let mut store = Store::open(folder.path()).unwrap();
        store.add("a", &event("one")).unwrap();
        let before = &store.last().1;
        let unknown = format!(
            r#"{{"seq":2,"before":"{before}","request":"b","version":"7.1.0","event":{{"deed":{{"recount":{{}}}}}}}}"#
        );
        let (entry, digest) = follows(store.last(), &unknown).unwrap();
        add(&store.db, &entry, &unknown, &digest).unwrap();
        let log = format!("{}{unknown}\n", store.text);
        drop(store);
        let said = |folder: &Path| Store::open(folder).err().map_or_default(|error| error.to_string());
        assert!(
            said(folder.path()).starts_with("this folder was used by saylau-desk 7.1.0"),
            "{}",
            said(folder.path())
        );

        let elsewhere = tempfile::tempdir().unwrap();
        fs::write(elsewhere.path().join(LOG), &log).unwrap();
        assert!(said(elsewhere.path()).starts_with("this folder was used by saylau-desk 7.1.0"));
        fs::write(elsewhere.path().join(LOG), log.replacen("one", "two", 1)).unwrap();
        assert!(said(elsewhere.path()).starts_with("event 2 in evening.db was modified after it was written"));

        // The tables of a later release may be others, and nothing is done to them.
        for (change, expected) in [
            ("PRAGMA user_version = 2", "this folder was used by saylau-desk 7.1.0"),
            ("ALTER TABLE event RENAME TO entry", "this folder was used by a newer saylau-desk"),
        ] {
            let db = Connection::open(folder.path().join(FILE)).unwrap();
            db.execute_batch(change).unwrap();
            drop(db);
            assert!(said(folder.path()).starts_with(expected), "{}", said(folder.path()));
        }
    }
}
