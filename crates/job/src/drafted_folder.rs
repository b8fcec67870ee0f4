//! The election's folder that `certify` drafts beside a result.
//!
//! It is made out of sight, and takes its place only when nothing can refuse any more. A hidden file in it
//! lists what was written. So a later run knows whether anybody has worked in it, and replaces it only where nobody has.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::planned::{Given, Planned};
use saylau_ingest::Loaded;
use saylau_record::digest;
use saylau_record::left_behind::is_left_behind;
use saylau_record::record::{Record, record_at};
use saylau_record::staging::{self, Staging};
use saylau_report::shell_word;
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

use crate::election_folder::{Copies, NewParents, TOML, fill, link_or_copy};
use crate::history::{Digests, HISTORY, History};
use crate::paths::{cannot, nameless, result_beside};
use crate::replaced::results_near;
use crate::{Counted, Error, continued_folder};

/// The hidden file: the name of the result in a comment, then the digests as `sha256sum` lists them.
const LIST: &str = ".saylau-draft";

/// The length of files and the time of their last change, by their paths.
#[derive(PartialEq, Eq)]
pub(crate) struct Stamps(BTreeMap<PathBuf, (u64, Option<SystemTime>)>);

impl Stamps {
    /// Of all files that an election may be drafted from.
    pub(crate) fn of_inputs(Given { files, hints, decisions, .. }: &Given) -> Self {
        let all = files.iter().chain(&hints.second_round).chain(&decisions.corrections).cloned().chain(hints.tables());
        Self::of(&all.filter(InputPath::is_on_disk).map(|path| path.to_path_buf()).collect::<Vec<_>>())
    }

    /// The first file that is not as it was.
    pub(crate) fn first_changed(&self) -> Option<&Path> {
        self.0.iter().find(|(file, was)| stamp(file) != Some(**was)).map(|(file, _)| file.as_path())
    }

    /// Of these files, and of those in these folders.
    fn of<'p>(paths: impl IntoIterator<Item = &'p PathBuf>) -> Self {
        let files =
            paths.into_iter().flat_map(|path| if path.is_dir() { files_below(path) } else { vec![path.clone()] });
        Self(files.filter_map(|file| Some((file.clone(), stamp(&file)?))).collect())
    }
}

fn stamp(file: &Path) -> Option<(u64, Option<SystemTime>)> {
    file.metadata().ok().map(|metadata| (metadata.len(), metadata.modified().ok()))
}

/// All that is no folder below a folder; a folder that cannot be read counts as that too.
fn files_below(folder: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(folder) else { return vec![folder.to_owned()] };
    let below = |entry: fs::DirEntry| {
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) { files_below(&entry.path()) } else { vec![entry.path()] }
    };
    // Runs change the history and clear away what a killed one left, and that is nobody's work.
    let is_own = |name: &str| name == HISTORY || name.starts_with(staging::PREFIX);
    entries
        .flatten()
        .filter(|entry| !is_left_behind(entry) && !is_own(&entry.file_name().to_string_lossy()))
        .flat_map(below)
        .collect()
}

/// What stands where the folder is to be.
enum There {
    Nothing,
    /// Just what would be written.
    TheSame,
    /// Another draft, as it was written.
    Untouched(Digests, Stamps),
}

/// The folder of a drafted election, before it has its place. Dropped, it leaves nothing.
pub(crate) struct DraftedFolder {
    place: PathBuf,
    out: PathBuf,
    there: There,
    digests: Digests,
    originals: Vec<PathBuf>,
    history: History,
    /// The digests of files of the former draft that are kept only while a result needs them.
    lent: Vec<String>,
    staging: Option<Staging>,
    /// Last, for they are empty only when the staging is gone.
    _parents: NewParents,
}

impl DraftedFolder {
    /// Copies the files of a plan for the result in `out`. `before` is how they were before they were counted.
    pub(crate) fn new(planned: &Planned, counted: &Counted, before: &Stamps, out: &Path) -> Result<Self, Error> {
        let (place, inputs, toml) = (place_beside(out)?, planned.inputs(), &planned.plan.draft.toml);
        let digests = digests_of(&inputs, toml, &counted.decided.loaded)?;
        let on_disk = inputs.iter().filter(|(from, _)| from.is_on_disk());
        let originals: Vec<PathBuf> = on_disk.map(|(from, _)| from.to_path_buf()).collect();
        let there = look(&place, &digests, &originals, out)?;
        let parents = NewParents::of(&place)?;
        let (history, lent) = Default::default();
        let mut folder = Self {
            place,
            out: out.to_owned(),
            there,
            digests,
            originals,
            history,
            lent,
            staging: None,
            _parents: parents,
        };
        if matches!(folder.there, There::TheSame) {
            // The result may need their room.
            drop(planned.store.take_copies());
            return Ok(folder);
        }
        let fresh = folder.staging.insert(Staging::of(&folder.place)?).join("folder");
        let result = out.file_name().unwrap_or_default().to_string_lossy().replace('\n', " ");
        folder.history = History::of(&counted.stored().unwrap_or_else(|| InputPath::on_disk(&folder.place)))?;
        if let There::Untouched(former, _) = &folder.there
            && !former.get(TOML).is_some_and(|toml| folder.history.knows(TOML, toml))
        {
            folder.history.add(former.clone());
        }
        folder.history = counted.history_after(folder.history)?;
        fill(
            &fresh,
            &Copies::of(planned, [inputs, folder.history.files()].concat()),
            &[(TOML, toml), (LIST, &format!("# {result}\n{}", listed(&folder.digests)))],
        )?;
        folder.lend_former(&fresh)?;
        let is_changed = |file: &&PathBuf| before.0.get(*file).is_some_and(|was| stamp(file) != Some(*was));
        if let Some(file) = folder.originals.iter().find(is_changed) {
            return Err(changed(file));
        }
        Ok(folder)
    }

    /// Puts what the former draft has otherwise into the history of the `fresh` one, which then proves both results.
    fn lend_former(&mut self, fresh: &Path) -> Result<(), Error> {
        let There::Untouched(former, _) = &self.there else { return Ok(()) };
        for (name, digest) in former.iter().filter(|(name, digest)| self.digests.get(*name) != Some(digest)) {
            let (from, to) = (self.place.join(name), fresh.join(HISTORY).join(digest));
            if !to.exists() {
                link_or_copy(&from, &to).map_err(|error| cannot(&say!("copy"), &from, &error))?;
                self.lent.push(digest.clone());
            }
        }
        staging::sync_folder(&fresh.join(HISTORY)).map_err(|error| cannot(&say!("write"), fresh, &error))
    }

    /// Deletes the lent files that no result beside the folder needs any more.
    fn drop_lent(&self) {
        if self.lent.is_empty() {
            return;
        }
        let results = results_near(&InputPath::on_disk(&self.place));
        let needed: BTreeSet<_> = results.iter().flat_map(|one| &one.record.sources).map(|one| &one.sha256).collect();
        for digest in self.lent.iter().filter(|digest| !needed.contains(digest)) {
            let _ = fs::remove_file(self.place.join(HISTORY).join(digest));
        }
    }

    /// Keeps the folder, and has `write` write the result with this `record`.
    pub(crate) fn keep_result<T>(
        mut self,
        counted: &Counted,
        record: &Record,
        write: impl FnOnce() -> Result<T, Error>,
    ) -> Result<T, Error> {
        if matches!(self.there, There::TheSame) {
            return continued_folder::keep_with(&self.place, counted, record, write);
        }
        let history = std::mem::take(&mut self.history);
        self.keep_with(|| write().inspect(|_| continued_folder::note_result(&self.place, history, record)))
    }

    /// Gives the folder its place together with the result, which `write` writes: where that refuses, all stays as it was.
    fn keep_with<T>(&self, write: impl FnOnce() -> Result<T, Error>) -> Result<T, Error> {
        let (Some(staging), place) = (&self.staging, &self.place) else { return write() };
        let fresh = staging.join("folder");
        // On Unix a lock moves with its folder, so the new one needs its own.
        let _held =
            cfg!(unix).then(|| staging::hold(&fresh)).transpose().map_err(|error| staging::failed(place, error))?;
        match &self.there {
            There::TheSame => write(),
            There::Nothing => {
                staging::put(&fresh, place, false)?;
                write().inspect_err(|_| drop(fs::rename(place, &fresh)))
            }
            There::Untouched(digests, stamps) => {
                // Results named `town` and `town-result` have the same folder beside them.
                let name = name_of(&self.out)?;
                let mut results = [format!("{name}-result"), name].map(|name| place.with_file_name(name)).into_iter();
                if let Some(other) = results.find(|other| *other != self.out && is_made_of(other, digests)) {
                    let (place, other) = (place.display(), other.display());
                    return Err(say!(
                        "{place} proves the result in {other} and is not replaced; name another folder with --out"
                    )
                    .into());
                }
                let _held = staging::hold(place).map_err(|error| staging::overtaken(place, error))?;
                if Stamps::of([place]) != *stamps {
                    return Err(worked_in(place, &self.out));
                }
                staging::put(&fresh, place, true)?;
                let written = write().inspect_err(|_| drop(staging::put(&fresh, place, true)))?;
                self.drop_lent();
                Ok(written)
            }
        }
    }

    /// Keeps the folder of an election that has no result, and gives its place: another one where the folder there proves a result that stays.
    pub(crate) fn keep_undecided(mut self) -> Result<PathBuf, Error> {
        if matches!(&self.there, There::Untouched(digests, _) if is_made_of(&self.out, digests)) {
            // The history stays with the result.
            if let Some(history) = self.staging.as_ref().map(|staging| staging.join("folder").join(HISTORY)) {
                fs::remove_dir_all(&history).map_err(|error| cannot(&say!("write"), &history, &error))?;
            }
            self.place.set_file_name(format!("{}-undecided", name_of(&self.out)?));
            self.there = look(&self.place, &self.digests, &self.originals, &self.out)?;
            if matches!(&self.there, There::Untouched(digests, _) if is_made_of(&result_beside(&self.place), digests)) {
                return Err(worked_in(&self.place, &self.out));
            }
        }
        let place = self.place.clone();
        self.keep_with(|| Ok(place))
    }
}

/// Where the result of the election in a folder goes: `NAME-result` for a `NAME-election` that was drafted for it, else beside it.
pub(crate) fn result_of(folder: &Path) -> PathBuf {
    let list = fs::read_to_string(folder.join(LIST)).unwrap_or_default();
    let drafted_for = list.lines().next().and_then(|line| line.strip_prefix("# ")?.strip_suffix("-result"));
    let name = folder.file_name().and_then(|name| name.to_str()?.strip_suffix("-election"));
    match name.filter(|_| name == drafted_for) {
        Some(name) => folder.with_file_name(format!("{name}-result")),
        None => result_beside(folder),
    }
}

/// Where the election of a result is drafted.
pub(crate) fn place_beside(out: &Path) -> Result<PathBuf, Error> {
    Ok(out.with_file_name(format!("{}-election", name_of(out)?)))
}

/// What a result and its election are called after.
fn name_of(out: &Path) -> Result<String, Error> {
    let name = out.file_name().ok_or_else(nameless)?.to_string_lossy();
    Ok(name.strip_suffix("-result").unwrap_or(&name).to_owned())
}

/// The digests of the folder of a draft. The count has taken those of the files that it read.
fn digests_of(inputs: &[(InputPath, String)], toml: &str, loaded: &Loaded) -> Result<Digests, Error> {
    let sources = loaded.sources.iter().filter(|source| !source.sha256.is_empty());
    let counted: BTreeMap<_, _> = sources.map(|source| (&source.path, &source.sha256)).collect();
    let files = inputs.iter().map(|(from, name)| {
        let digest = counted.get(name).map_or_else(|| from.sha256(), |digest| Ok((*digest).clone()));
        Ok((name.clone(), digest.map_err(|error| cannot(&say!("read"), from, &error))?))
    });
    files.chain([Ok((TOML.to_owned(), digest::sha256(toml.as_bytes())))]).collect()
}

/// The digests of what is in a folder; nothing where it holds anything but files that can be read.
fn digests_in(folder: &Path) -> Option<Digests> {
    let files = files_below(folder).into_iter().filter(|file| *file != folder.join(LIST));
    let entry = |file: PathBuf| {
        file.symlink_metadata().ok().filter(fs::Metadata::is_file)?;
        let name = file.strip_prefix(folder).ok()?.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
        Some((name, InputPath::on_disk(&file).sha256().ok()?))
    };
    files.map(entry).collect()
}

fn listed(digests: &Digests) -> String {
    String::from_utf8_lossy(&digest::list(digests.iter().map(|(name, digest)| (&**name, &**digest)))).into_owned()
}

/// What stands at the place of a folder with these digests; an error where it differs and must stay.
fn look(place: &PathBuf, wanted: &Digests, originals: &[PathBuf], out: &Path) -> Result<There, Error> {
    let Ok(metadata) = place.symlink_metadata() else { return Ok(There::Nothing) };
    if !place.join("election.toml").is_file() {
        return Err(crate::paths::exists(place));
    }
    let stamps = Stamps::of([place]);
    let Some(found) = digests_in(place) else { return Err(worked_in(place, out)) };
    if found == *wanted {
        return Ok(There::TheSame);
    }
    let list = fs::read_to_string(place.join(LIST)).unwrap_or_default();
    if !metadata.is_dir() || list.split_once('\n').is_none_or(|(_, written)| written != listed(&found)) {
        return Err(worked_in(place, out));
    }
    let root = fs::canonicalize(place).map_err(|error| cannot(&say!("read"), place, &error))?;
    if let Some(file) = originals.iter().find(|file| fs::canonicalize(file).is_ok_and(|file| file.starts_with(&root))) {
        let (file, place) = (file.display(), place.display());
        return Err(say!("{file} lies in {place}, which would be replaced; name another folder with --out").into());
    }
    Ok(There::Untouched(found, stamps))
}

/// Whether there is a result that was made of the files with these digests, as far as it tells them.
fn is_made_of(result: &Path, digests: &Digests) -> bool {
    record_at(result).is_ok_and(|record| {
        let mut told = record.sources.iter().filter(|source| !source.sha256.is_empty());
        told.all(|source| digests.get(&source.path) == Some(&source.sha256))
    })
}

fn worked_in(folder: &Path, out: &Path) -> Error {
    let command = format!("saylau certify {} --out {}", shell_word(folder), shell_word(out));
    let folder = folder.display();
    say!("{folder} may hold somebody's work and is not replaced; go on with it by `{command}`, or name another folder with --out")
        .into()
}

pub(crate) fn changed(file: &Path) -> Error {
    say!("{} changed while it was counted; run the command again when nothing writes to it any more", file.display())
        .into()
}

#[cfg(test)]
mod tests {
    use saylau_inspect::DraftKind;

    use super::*;
    use crate::{Election, Input};

    #[test]
    fn an_original_that_changes_between_count_and_copy_is_refused_and_nothing_is_left() {
        let scratch = tempfile::tempdir().unwrap();
        let (file, ballots) = (scratch.path().join("b.csv"), "ballot,station,choice\n1,A,Ash\n2,A,Elm\n3,A,Ash\n");
        fs::write(&file, ballots).unwrap();
        let election = Election::new(DraftKind::President, jiff::civil::date(2005, 12, 4));
        let result = election.ballots(Input::path(&file)).certify().unwrap();
        fs::write(&file, format!("{ballots}4,A,Elm\n")).unwrap();

        let refused = result.write_to(scratch.path().join("a/out")).unwrap_err().to_string();
        assert!(refused.contains("changed while it was counted"), "{refused}");
        assert_eq!(fs::read_dir(scratch.path()).unwrap().count(), 1);
    }
}
