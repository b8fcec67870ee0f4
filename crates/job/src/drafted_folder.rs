//! The election's folder that `certify` drafts beside a result.
//!
//! It is made out of sight while the result is made, and takes its place only when nothing can refuse any more. A hidden file in it
//! lists what was written. So a later run knows whether anybody has worked in it, and replaces it only where nobody has.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader};
use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::thread::{self, JoinHandle};
use std::time::SystemTime;

use saylau_ingest::Loaded;
use saylau_inspect::{Draft, Hints, Plan};
use saylau_record::digest;
use saylau_record::left_behind::is_left_behind;
use saylau_record::record::record_at;
use saylau_record::staging::{self, Staging};
use saylau_report::shell_word;
use saylau_tally::digest::{Hasher, hexadecimal};
use saylau_tally::message::say;
use saylau_tally::text::Language;

use crate::arguments::{nameless, result_beside};
use crate::election_folder::{NewParents, fill, texts};
use crate::exit::Failure;
use crate::init::cannot;

/// The hidden file: the name of the result in a comment, then the digests as `sha256sum` lists them.
const LIST: &str = ".saylau-draft";

/// The digests of the files in a folder, by their names in it.
type Digests = BTreeMap<String, String>;

/// The length of files and the time of their last change, by their paths.
#[derive(PartialEq, Eq)]
pub(crate) struct Stamps(BTreeMap<PathBuf, (u64, Option<SystemTime>)>);

impl Stamps {
    /// Of all files that an election may be drafted from.
    pub(crate) fn of_inputs(files: &[PathBuf], Hints { second_round, voters, candidates, .. }: Hints) -> Self {
        Self::of(files.iter().chain(&second_round).chain(&candidates).chain(&voters.map(PathBuf::from)))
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
    entries.flatten().filter(|entry| !is_left_behind(entry)).flat_map(below).collect()
}

fn digest_of_file(file: &Path) -> io::Result<String> {
    let (mut file, mut hasher) = (BufReader::with_capacity(1 << 18, File::open(file)?), Hasher::default());
    while let bytes @ [_, ..] = file.fill_buf()? {
        hasher.update(bytes);
        let length = bytes.len();
        file.consume(length);
    }
    Ok(hexadecimal(&hasher.finish()))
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
    copying: Option<JoinHandle<Result<(), Failure>>>,
    staging: Option<Staging>,
    /// Last, for they are empty only when the staging is gone.
    _parents: NewParents,
}

impl DraftedFolder {
    /// Begins to copy the files of a plan for the result in `out`, and gives its count. `before` is how they were before they were counted.
    pub(crate) fn begin(
        mut plan: Plan,
        before: Stamps,
        out: &Path,
        language: Language,
    ) -> Result<(Loaded, Self), Failure> {
        let loaded = plan.take_count().map_err(|error| Failure::from(error).of_a_draft(language))?;
        let place = place_beside(out)?;
        let digests = digests_of(&plan.draft, &loaded)?;
        let originals: Vec<PathBuf> = plan.draft.files.iter().map(|(from, _)| from.clone()).collect();
        let there = look(&place, &digests, &originals, out)?;
        let (copying, staging, parents) = (None, None, NewParents::of(&place)?);
        let mut folder =
            Self { place, out: out.to_owned(), there, digests, originals, copying, staging, _parents: parents };
        if !matches!(folder.there, There::TheSame) {
            folder.copy(plan, before)?;
        }
        Ok((loaded, folder))
    }

    fn copy(&mut self, plan: Plan, before: Stamps) -> Result<(), Failure> {
        let fresh = self.staging.insert(Staging::of(&self.place)?).join("folder");
        let result = self.out.file_name().unwrap_or_default().to_string_lossy().replace('\n', " ");
        let list = format!("# {result}\n{}", listed(&self.digests));
        self.copying = Some(thread::Builder::new().spawn(move || {
            // The whole plan lives as long as the copying, for some of its files may be temporary.
            let plan = plan;
            let draft = &plan.draft;
            fill(&fresh, &draft.files, &[texts(draft), vec![(LIST, &list)]].concat())?;
            let is_changed = |file: &&PathBuf| before.0.get(*file).is_some_and(|was| stamp(file) != Some(*was));
            draft.files.iter().map(|(from, _)| from).find(is_changed).map_or(Ok(()), |file| Err(changed(file)))
        })?);
        Ok(())
    }

    /// Gives the folder its place together with the result, which `write` writes: where that refuses, all stays as it was.
    pub(crate) fn keep_with<T>(mut self, write: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
        self.copying.take().map_or(Ok(()), |copying| copying.join().unwrap_or_else(|panic| resume_unwind(panic)))?;
        let (Some(staging), place) = (&self.staging, &self.place) else { return write() };
        let fresh = staging.join("folder");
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
                let written = write()?;
                staging::put(&fresh, place, true)?;
                Ok(written)
            }
        }
    }

    /// Keeps the folder of an election that has no result, and gives its place: another one where the folder there proves a result that stays.
    pub(crate) fn keep_undecided(mut self) -> Result<PathBuf, Failure> {
        if matches!(&self.there, There::Untouched(digests, _) if is_made_of(&self.out, digests)) {
            self.place.set_file_name(format!("{}-undecided", name_of(&self.out)?));
            self.there = look(&self.place, &self.digests, &self.originals, &self.out)?;
            if matches!(&self.there, There::Untouched(digests, _) if is_made_of(&result_beside(&self.place), digests)) {
                return Err(worked_in(&self.place, &self.out));
            }
        }
        let place = self.place.clone();
        self.keep_with(|| Ok(place))
    }

    /// Where it is to be.
    pub(crate) fn place(&self) -> &Path {
        &self.place
    }
}

impl Drop for DraftedFolder {
    /// A copy that went on would make its folders again behind the back of whoever removes them.
    fn drop(&mut self) {
        drop(self.copying.take().map(JoinHandle::join));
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
pub(crate) fn place_beside(out: &Path) -> Result<PathBuf, Failure> {
    Ok(out.with_file_name(format!("{}-election", name_of(out)?)))
}

/// What a result and its election are called after.
fn name_of(out: &Path) -> Result<String, Failure> {
    let name = out.file_name().ok_or_else(nameless)?.to_string_lossy();
    Ok(name.strip_suffix("-result").unwrap_or(&name).to_owned())
}

/// The digests of the folder of a draft. The count has taken those of the files that it read.
fn digests_of(draft: &Draft, loaded: &Loaded) -> Result<Digests, Failure> {
    let sources = loaded.sources.iter().filter(|source| !source.sha256.is_empty());
    let counted: BTreeMap<_, _> = sources.map(|source| (&source.path, &source.sha256)).collect();
    let files = draft.files.iter().map(|(from, name)| {
        let digest = counted.get(name).map_or_else(|| digest_of_file(from), |digest| Ok((*digest).clone()));
        Ok((name.clone(), digest.map_err(|error| cannot(&say!("read"), from, &error))?))
    });
    let texts = texts(draft).into_iter().map(|(name, text)| Ok((name.to_owned(), digest::sha256(text.as_bytes()))));
    files.chain(texts).collect()
}

/// The digests of what is in a folder; nothing where it holds anything but files that can be read.
fn digests_in(folder: &Path) -> Option<Digests> {
    let files = files_below(folder).into_iter().filter(|file| *file != folder.join(LIST));
    let entry = |file: PathBuf| {
        file.symlink_metadata().ok().filter(fs::Metadata::is_file)?;
        let name = file.strip_prefix(folder).ok()?.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
        Some((name, digest_of_file(&file).ok()?))
    };
    files.map(entry).collect()
}

fn listed(digests: &Digests) -> String {
    String::from_utf8_lossy(&digest::list(digests.iter().map(|(name, digest)| (&**name, &**digest)))).into_owned()
}

/// What stands at the place of a folder with these digests; an error where it differs and must stay.
fn look(place: &PathBuf, wanted: &Digests, originals: &[PathBuf], out: &Path) -> Result<There, Failure> {
    let Ok(metadata) = place.symlink_metadata() else { return Ok(There::Nothing) };
    if !place.join("election.toml").is_file() {
        return Err(crate::init::exists(place));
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

fn worked_in(folder: &Path, out: &Path) -> Failure {
    let command = format!("saylau certify {} --out {}", shell_word(folder), shell_word(out));
    let folder = folder.display();
    say!("{folder} may hold somebody's work and is not replaced; go on with it by `{command}`, or name another folder with --out")
        .into()
}

pub(crate) fn changed(file: &Path) -> Failure {
    say!("{} changed while it was counted; run the command again when nothing writes to it any more", file.display())
        .into()
}

#[cfg(test)]
mod tests {
    use clap::{Args, FromArgMatches};
    use saylau_ballots::Scanner;
    use saylau_inspect::Purpose;

    use super::*;
    use crate::drafting::{Drafting, Wish};

    #[test]
    fn an_original_that_changes_between_count_and_copy_is_refused_and_nothing_is_left() {
        let scratch = tempfile::tempdir().unwrap();
        let (files, ballots) = ([scratch.path().join("b.csv")], "ballot,station,choice\n1,A,Ash\n2,A,Elm\n3,A,Ash\n");
        fs::write(&files[0], ballots).unwrap();
        let line = ["certify", "--kind=president", "--date=2005-12-04"];
        let said = Drafting::augment_args(clap::Command::new("certify")).get_matches_from(line);
        let digests = saylau_ingest::grouped::Digests::Wanted;
        let wish = Wish { purpose: Purpose::Result, digests, scanner: Scanner::Fastest, commission: "", edition: None };
        let before = Stamps::of(&files);
        let plan = Drafting::from_arg_matches(&said).unwrap().plan(&files, wish).unwrap();
        fs::write(&files[0], format!("{ballots}4,A,Elm\n")).unwrap();

        let (_, folder) = DraftedFolder::begin(plan, before, &scratch.path().join("a/out"), Language::English).unwrap();
        let refused = folder.keep_undecided().unwrap_err().text(Language::English);
        assert!(refused.contains("changed while it was counted"), "{refused}");
        assert_eq!(fs::read_dir(scratch.path()).unwrap().count(), 1);
    }
}
