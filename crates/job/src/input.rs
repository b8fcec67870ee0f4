//! Input and output files, on disk or in memory.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Component, PathBuf};
use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_sources::input::{ReadAt, Store};

use crate::Error;

/// An input file or folder, on disk or in memory.
#[derive(Clone)]
pub struct Input {
    pub(crate) path: PathBuf,
    /// The files at or below `path`, or `None` if the input is on disk.
    contents: Option<Vec<(PathBuf, Arc<dyn ReadAt>)>>,
}

impl Input {
    /// Creates an input from a file or folder on disk.
    pub fn path(path: impl Into<PathBuf>) -> Self {
        Self { path: path.into(), contents: None }
    }

    /// Creates an input from a file in memory.
    ///
    /// `name` appears in the result, so use the name under which the file is published. Separate folders with `/`.
    pub fn bytes(name: &str, bytes: impl Into<Vec<u8>>) -> Self {
        Self::ranges(name, bytes.into())
    }

    /// Creates an input that is read in byte ranges, so it does not have to fit in memory.
    pub fn ranges(name: &str, source: impl ReadAt + 'static) -> Self {
        Self { path: name.into(), contents: Some(vec![(name.into(), Arc::new(source))]) }
    }

    /// Creates an input from a folder in memory, such as an election folder or a folder with one file per polling
    /// station.
    pub fn folder(name: &str, files: Files) -> Self {
        Self::folder_of_ranges(name, files.0)
    }
}

impl fmt::Debug for Input {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_tuple("Input").field(&self.path).finish()
    }
}

/// Builds a [`Store`] that resolves the paths of `inputs`. The store accesses the disk only if at least one input is on
/// disk.
pub(crate) fn build_store<'i>(inputs: impl Iterator<Item = &'i Input> + Clone) -> Result<Store, Error> {
    let mut in_memory: BTreeMap<PathBuf, Arc<dyn ReadAt>> = BTreeMap::new();
    let duplicate_error = |path: &PathBuf| msg!("duplicate-input-name", path = path.display());
    for (path, bytes) in inputs.clone().flat_map(|input| input.contents.iter().flatten()) {
        if path.file_name().is_none() || !path.components().all(|part| matches!(part, Component::Normal(_))) {
            return Err(msg!("invalid-input-name", path = path.display()).into());
        }
        if in_memory.insert(path.clone(), Arc::clone(bytes)).is_some_and(|other| !Arc::ptr_eq(&other, bytes)) {
            return Err(duplicate_error(path).into());
        }
    }
    let on_disk: Vec<&PathBuf> = inputs.filter(|input| input.contents.is_none()).map(|input| &input.path).collect();
    let store = Store::new(in_memory, !on_disk.is_empty());
    on_disk
        .into_iter()
        .find(|path| !store.at(path).is_on_disk())
        .map_or(Ok(store.clone()), |path| Err(duplicate_error(path).into()))
}

/// An in-memory result or election folder: file contents keyed by relative path, with `/` as the separator.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Files(pub(crate) BTreeMap<String, Vec<u8>>);

impl Files {
    /// Returns the contents of a file, such as `record.json` or `report.html`, or `None` if there is no such file.
    pub fn get(&self, name: &str) -> Option<&[u8]> {
        self.0.get(name).map(Vec::as_slice)
    }

    /// Returns an iterator over the names and contents of all files, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.0.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice()))
    }
}

impl<Name: Into<String>, Bytes: Into<Vec<u8>>> FromIterator<(Name, Bytes)> for Files {
    fn from_iter<I: IntoIterator<Item = (Name, Bytes)>>(files: I) -> Self {
        Self(files.into_iter().map(|(name, bytes)| (name.into(), bytes.into())).collect())
    }
}

impl fmt::Debug for Files {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_list().entries(self.0.keys()).finish()
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Input {
    /// Creates an input from a folder whose files are read in byte ranges.
    pub fn folder_of_ranges(name: &str, files: impl IntoIterator<Item = (String, impl ReadAt + 'static)>) -> Self {
        let path = PathBuf::from(name);
        let sources = files.into_iter().map(|(name, source)| (path.join(name), Arc::new(source) as Arc<dyn ReadAt>));
        Self { contents: Some(sources.collect()), path }
    }
}

/// The purpose of an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InputKind {
    Votes,
    SecondRound,
    RepeatVoting,
    Voters,
    Candidates,
    Controls,
    Corrections,
    Commission,
    LowerCommissions,
    Lists,
    Completed,
    Previous,
    /// A file that another input or an option refers to.
    Attachment,
}
