//! The SQLite database: the append-only log, drafts, codes and sessions.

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

use crate::night::{Action, Event, SheetId};

/// The file name of the database.
const FILE: &str = "evening.db";

/// The file name of the log as JSON lines, from which a missing database is restored.
pub(super) const LOG: &str = "evening.log";

/// The schema version, stored in `user_version`. The first release left it at 0.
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

/// A database error.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
pub(super) enum StoreError {
    /// Another program has it open.
    Locked,
    /// A newer release wrote data that this one does not understand.
    NewerRelease(Option<String>),
    /// This entry of the log was altered.
    Altered(u64),
    /// This log file is not a prefix of the database's log.
    ForeignLog(String),
    /// The log file cannot be written.
    Write(String, io::Error),
    /// SQLite failed, for example because the disk is full.
    Sqlite(rusqlite::Error),
}

impl ToMessage for StoreError {
    fn to_message(&self) -> Message {
        match self {
            Self::Locked => msg!("desk-already-open"),
            Self::NewerRelease(other) => msg!(
                "desk-version-too-old",
                other = other
                    .as_ref()
                    .map_or_else(|| msg!("noun-newer-desk"), |version| Message::same(format!("saylau-desk {version}"))),
                version = env!("CARGO_PKG_VERSION")
            ),
            Self::Altered(event) => msg!("desk-log-altered", event),
            Self::ForeignLog(path) => msg!("desk-foreign-log", path),
            Self::Write(path, error) => msg!("desk-cannot-write", path, error),
            Self::Sqlite(error) => msg!("desk-log-failed", error = format_args!("{error}")),
        }
    }
}

impl From<rusqlite::Error> for StoreError {
    fn from(error: rusqlite::Error) -> Self {
        match error.sqlite_error_code() {
            Some(rusqlite::ErrorCode::DatabaseBusy) => Self::Locked,
            _ => Self::Sqlite(error),
        }
    }
}

/// A log entry. Every release can parse the entries of newer ones, though not necessarily their events.
#[derive(Serialize, Deserialize)]
struct Entry<E> {
    seq: u64,
    /// The digest of the previous entry, or an empty string for the first.
    before: String,
    request: String,
    /// The version of the program that wrote it. The first release did not record this.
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
    /// Opens or creates the database of a folder, and locks it exclusively.
    pub(super) fn open(folder: &Path) -> Result<Self, StoreError> {
        let db = Connection::open(folder.join(FILE))?;
        db.busy_timeout(std::time::Duration::ZERO)?;
        db.execute_batch("PRAGMA locking_mode = EXCLUSIVE")?;
        if db.query_row("PRAGMA user_version", [], |row| row.get::<_, i64>(0))? > SCHEMA {
            return Err(StoreError::NewerRelease(last_version(&db)));
        }
        // Sync each commit before responding. Without recursive triggers, REPLACE would bypass the delete trigger.
        db.execute_batch("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA recursive_triggers = ON;")?;
        db.execute_batch(TABLES)?;
        db.pragma_update(None, "user_version", SCHEMA)?;
        let mut store = Self { db, last: (0, String::new()), text: String::new() };
        store.load()?;
        if let (0, Ok(text)) = (store.last.0, fs::read_to_string(folder.join(LOG))) {
            store.restore(&text)?;
            store.load()?;
        }
        Ok(store)
    }

    /// Returns the numbered events, in order.
    pub(super) fn events(&self) -> Result<Vec<(u64, Event)>, StoreError> {
        let mut events = Vec::new();
        read(&self.db, |number, _, event| events.push((number, event)))?;
        Ok(events)
    }

    /// Verifies the log's digests and caches its text.
    fn load(&mut self) -> Result<(), StoreError> {
        self.text.clear();
        self.last = read(&self.db, |_, body, _| self.text.extend([body, "\n"]))?;
        Ok(())
    }

    /// Restores an empty database from a log file. An incomplete last line was never acknowledged, and is ignored.
    fn restore(&mut self, text: &str) -> Result<(), StoreError> {
        let transaction = self.db.transaction()?;
        let mut last = (0, String::new());
        for body in text.split_inclusive('\n').filter_map(|line| line.strip_suffix('\n')) {
            let (entry, digest) = parse_next(&last, body)?;
            add(&transaction, &entry, body, &digest)?;
            last = (entry.seq, digest);
        }
        read(&transaction, |_, _, _| ())?;
        Ok(transaction.commit()?)
    }

    /// Appends the missing entries to the log file in `folder`.
    pub(super) fn write_log(&self, folder: &Path) -> Result<(), StoreError> {
        let path = folder.join(LOG);
        let name = || path.display().to_string();
        let existing = match fs::read(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            read => read.map_err(|error| StoreError::Write(name(), error))?,
        };
        // An incomplete last line is left if the stick was unplugged during a write.
        let whole = existing.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
        let Some(more) = self.text.as_bytes().strip_prefix(&existing[..whole]) else {
            return Err(StoreError::ForeignLog(name()));
        };
        if more.is_empty() {
            return Ok(());
        }
        // Windows cannot truncate a file that is opened for appending.
        let written =
            fs::OpenOptions::new().create(true).write(true).truncate(false).open(&path).and_then(|mut file| {
                file.set_len(whole as u64)?;
                file.seek(io::SeekFrom::End(0))?;
                file.write_all(more)?;
                file.sync_data()
            });
        written.map_err(|error| StoreError::Write(name(), error))
    }

    /// Returns the number and digest of the last entry.
    pub(super) fn last(&self) -> &(u64, String) {
        &self.last
    }

    /// Returns `true` if the log already has an event with this request ID.
    pub(super) fn has_request(&self, request: &str) -> Result<bool, StoreError> {
        Ok(self.db.prepare("SELECT 1 FROM event WHERE request = ?1")?.exists([request])?)
    }

    /// Appends an event. It is durable once this returns.
    pub(super) fn add(&mut self, request: &str, event: &Event) -> Result<(), StoreError> {
        let (last, before) = self.last.clone();
        let version = Some(env!("CARGO_PKG_VERSION").to_owned());
        let entry = Entry { seq: last + 1, before, request: request.to_owned(), version, event };
        let body = serde_json::to_string(&entry)
            .map_err(|error| StoreError::Sqlite(rusqlite::Error::ToSqlConversionFailure(Box::new(error))))?;
        let digest = sha256(body.as_bytes());
        let transaction = self.db.transaction()?;
        add(&transaction, &entry, &body, &digest)?;
        // Delete the draft, so that a repeated entry starts from an empty form.
        if let Action::Enter { sheet, .. } = &event.action {
            let place = [event.by.as_str(), sheet.station.as_str(), sheet.contest.as_str()];
            transaction.execute("DELETE FROM draft WHERE person = ?1 AND station = ?2 AND contest = ?3", place)?;
        }
        transaction.commit()?;
        self.text.extend([body.as_str(), "\n"]);
        self.last = (entry.seq, digest);
        Ok(())
    }

    /// Returns the local time. SQLite knows the time zone.
    pub(super) fn now(&self) -> Result<DateTime, StoreError> {
        let now: String =
            self.db.query_row("SELECT strftime('%Y-%m-%dT%H:%M:%S', 'now', 'localtime')", [], |row| row.get(0))?;
        now.parse().map_err(|error| {
            StoreError::Sqlite(rusqlite::Error::FromSqlConversionFailure(
                0,
                rusqlite::types::Type::Text,
                Box::new(error),
            ))
        })
    }

    /// Returns the Unix time in seconds.
    fn seconds(&self) -> Result<i64, StoreError> {
        Ok(self.db.query_row("SELECT unixepoch()", [], |row| row.get(0))?)
    }

    /// Saves a person's unfinished entry.
    pub(super) fn save_draft(&self, person: &Id, sheet: &SheetId, paper: usize, typed: &str) -> Result<(), StoreError> {
        let paper = i64::try_from(paper).unwrap_or(i64::MAX);
        self.db.execute(
            "INSERT OR REPLACE INTO draft VALUES (?1, ?2, ?3, ?4, ?5)",
            params![person.as_str(), sheet.station.as_str(), sheet.contest.as_str(), paper, typed],
        )?;
        Ok(())
    }

    /// Returns a person's unfinished entry.
    pub(super) fn draft(&self, person: &Id, sheet: &SheetId, paper: usize) -> Result<Option<String>, StoreError> {
        let paper = i64::try_from(paper).unwrap_or(i64::MAX);
        let sql = "SELECT typed FROM draft WHERE person = ?1 AND station = ?2 AND contest = ?3 AND paper = ?4";
        let key = (person.as_str(), sheet.station.as_str(), sheet.contest.as_str(), paper);
        Ok(self.db.query_row(sql, key, |row| row.get(0)).optional()?)
    }

    /// Saves the setup form, so that the chair can edit it later.
    pub(super) fn save_setup(&self, typed: &str) -> Result<(), StoreError> {
        self.db.execute("INSERT OR REPLACE INTO draft VALUES ('', '', '', 0, ?1)", [typed])?;
        Ok(())
    }

    /// Returns the saved setup form, or `None` if the folder was made by hand.
    pub(super) fn saved_setup(&self) -> Result<Option<String>, StoreError> {
        Ok(self.db.query_row("SELECT typed FROM draft WHERE person = ''", [], |row| row.get(0)).optional()?)
    }

    /// Revokes the codes and sessions of everybody else, because a new setup reassigns their IDs.
    pub(super) fn revoke_all_except(&self, person: &Id) -> Result<(), StoreError> {
        self.db.execute("DELETE FROM account WHERE person != ?1", [person.as_str()])?;
        self.db.execute("DELETE FROM session WHERE person != ?1", [person.as_str()])?;
        Ok(())
    }

    /// Sets the digest of a person's code. Locks all their sessions except `keep_session`. A locked
    /// session keeps its owner, so that their input can be restored once they sign in with the new code.
    pub(super) fn set_code(&self, person: &Id, digest: &str, keep_session: Option<&str>) -> Result<(), StoreError> {
        let sessions = "UPDATE session SET used = 0 WHERE person = ?1 AND cookie IS NOT ?2";
        self.db.execute(sessions, params![person.as_str(), keep_session])?;
        self.db.execute("DELETE FROM account WHERE person = ?1", [person.as_str()])?;
        self.db.execute("INSERT INTO account VALUES (?1, ?2)", [digest, person.as_str()])?;
        Ok(())
    }

    /// Returns the person whose code has this digest.
    pub(super) fn owner(&self, digest: &str) -> Result<Option<String>, StoreError> {
        let found = self.db.query_row("SELECT person FROM account WHERE code = ?1", [digest], |row| row.get(0));
        Ok(found.optional()?)
    }

    /// Starts a session for the cookie with this digest.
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

    /// Returns the owner of a session and the time of its last use.
    pub(super) fn session(&self, digest: &str) -> Result<Option<(String, i64)>, StoreError> {
        let row = |row: &rusqlite::Row| Ok((row.get(0)?, row.get(1)?));
        Ok(self.db.query_row("SELECT person, used FROM session WHERE cookie = ?1", [digest], row).optional()?)
    }

    /// Returns the owner of a session that was used within `idle` seconds. Extends it unless `is_background` is `true`.
    pub(super) fn signed_in(&self, digest: &str, idle: i64, is_background: bool) -> Result<Option<String>, StoreError> {
        let now = self.seconds()?;
        let found = self.session(digest)?;
        let Some((person, used)) = found.filter(|(_, used)| now.saturating_sub(*used) <= idle) else { return Ok(None) };
        // Update at most once a minute, so that most page views write nothing.
        if !is_background && now.saturating_sub(used) > 60 {
            self.db.execute("UPDATE session SET used = ?1 WHERE cookie = ?2", params![now, digest])?;
        }
        Ok(Some(person))
    }
}

/// Reads the log and verifies its hash chain. Returns the number and digest of the last entry.
fn read(db: &Connection, mut each: impl FnMut(u64, &str, Event)) -> Result<(u64, String), StoreError> {
    let mut rows = db.prepare("SELECT body, sha256 FROM event ORDER BY seq")?;
    let rows = rows.query_map([], |row| Ok((row.get::<_, String>(0)?, row.get::<_, String>(1)?)))?;
    let (mut last, mut unknown) = ((0, String::new()), None);
    for row in rows {
        let (body, stored) = row?;
        let (entry, digest) = parse_next(&last, &body)?;
        if stored != digest {
            return Err(StoreError::Altered(entry.seq));
        }
        match serde_json::from_str::<Entry<Event>>(&body) {
            Ok(entry) => each(entry.seq, &body, entry.event),
            Err(_) => unknown = Some(entry.version),
        }
        last = (entry.seq, digest);
    }
    unknown.map_or(Ok(last), |version| Err(StoreError::NewerRelease(version)))
}

/// Parses an entry without its event, checks that it follows `last`, and returns it with its digest.
fn parse_next(last: &(u64, String), body: &str) -> Result<(Entry<IgnoredAny>, String), StoreError> {
    let number = last.0 + 1;
    let entry: Entry<IgnoredAny> = serde_json::from_str(body).map_err(|_| StoreError::Altered(number))?;
    let is_next = entry.seq == number && entry.before == last.1;
    if is_next { Ok((entry, sha256(body.as_bytes()))) } else { Err(StoreError::Altered(number)) }
}

/// Returns the version that wrote the last entry, if this release can parse it.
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

    use saylau_testing::Like;

    use super::*;

    fn event(reason: &str) -> Event {
        let at = jiff::civil::date(2026, 12, 20).at(21, 0, 0, 0);
        Event { at, by: Id::new("1").unwrap(), action: Action::Reopen { reason: reason.to_owned() } }
    }

    fn assert_restores_from_log(folder: &Path, last: &(u64, String)) {
        let elsewhere = tempfile::tempdir().unwrap();
        let (log, copy) = (fs::read_to_string(folder.join(LOG)).unwrap(), elsewhere.path().join(LOG));
        // The stick was unplugged while the third line was being written.
        fs::write(&copy, format!("{log}{{\"seq\":3")).unwrap();
        let mut store = Store::open(elsewhere.path()).unwrap();
        assert_eq!(store.last(), last);
        store.add("c", &event("three")).unwrap();
        store.write_log(elsewhere.path()).unwrap();
        assert_eq!(fs::read_to_string(&copy).unwrap().lines().count(), 3);
        // The original database is still locked.
        let first = Store::open(folder);
        assert!(matches!(first, Err(StoreError::Locked)));
        let changed = tempfile::tempdir().unwrap();
        fs::write(changed.path().join(LOG), log.replacen("one", "two", 1)).unwrap();
        assert!(matches!(Store::open(changed.path()), Err(StoreError::Altered(2))));
    }

    #[test]
    fn log_is_append_only_and_detects_tampering() {
        let folder = tempfile::tempdir().unwrap();
        let mut store = Store::open(folder.path()).unwrap();
        store.add("a", &event("one")).unwrap();
        store.add("b", &event("two")).unwrap();
        assert!(store.add("b", &event("three")).is_err(), "request IDs are unique");
        assert!(store.has_request("a").unwrap() && !store.has_request("c").unwrap());
        for change in ["UPDATE event SET body = ''", "DELETE FROM event", "REPLACE INTO event VALUES (1, 'a', '', '')"]
        {
            let error = store.db.execute_batch(change).unwrap_err().to_string();
            assert!(error.contains("the log is only added to"), "{change}: {error}");
        }
        assert!(matches!(Store::open(folder.path()), Err(StoreError::Locked)));
        let last = store.last().clone();
        drop(store);
        let store = Store::open(folder.path()).unwrap();
        assert_eq!((store.last(), store.events().unwrap().len()), (&last, 2));
        store.write_log(folder.path()).unwrap();
        assert_restores_from_log(folder.path(), &last);
        store
            .db
            .execute_batch("DROP TRIGGER event_is_not_changed; UPDATE event SET body = replace(body, 'one', 'two')")
            .unwrap();
        drop(store);
        assert!(matches!(Store::open(folder.path()), Err(StoreError::Altered(1))));
    }

    #[test]
    fn newer_log_is_not_reported_as_altered() {
        let folder = tempfile::tempdir().unwrap();
        let mut store = Store::open(folder.path()).unwrap();
        store.add("a", &event("one")).unwrap();
        let before = &store.last().1;
        let unknown = format!(
            r#"{{"seq":2,"before":"{before}","request":"b","version":"7.1.0","event":{{"deed":{{"recount":{{}}}}}}}}"#
        );
        let (entry, digest) = parse_next(store.last(), &unknown).unwrap();
        add(&store.db, &entry, &unknown, &digest).unwrap();
        let log = format!("{}{unknown}\n", store.text);
        drop(store);
        let open_error = |folder: &Path| Store::open(folder).err().map_or_default(|error| error.to_string());
        assert!(
            open_error(folder.path()).starts_like("@desk-version-too-old(other=saylau-desk 7.1.0)"),
            "{}",
            open_error(folder.path())
        );

        let elsewhere = tempfile::tempdir().unwrap();
        fs::write(elsewhere.path().join(LOG), &log).unwrap();
        assert!(open_error(elsewhere.path()).starts_like("@desk-version-too-old(other=saylau-desk 7.1.0)"));
        fs::write(elsewhere.path().join(LOG), log.replacen("one", "two", 1)).unwrap();
        assert!(open_error(elsewhere.path()).starts_like("@desk-log-altered(event=2)"));

        // A newer schema is left untouched.
        for (change, expected) in [
            ("PRAGMA user_version = 2", "@desk-version-too-old(other=saylau-desk 7.1.0)"),
            ("ALTER TABLE event RENAME TO entry", "@desk-version-too-old(other=@noun-newer-desk())"),
        ] {
            let db = Connection::open(folder.path().join(FILE)).unwrap();
            db.execute_batch(change).unwrap();
            drop(db);
            assert!(open_error(folder.path()).starts_like(expected), "{}", open_error(folder.path()));
        }
    }
}
