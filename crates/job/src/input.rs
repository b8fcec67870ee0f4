//! What a caller hands over, and what comes back: files by their names, wherever their bytes are.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Component, PathBuf};
use std::sync::Arc;

use saylau_sheets::input::{ReadAt, Store};
use saylau_tally::message::say;

use crate::Error;

/// A file or a folder of an election.
#[derive(Clone)]
pub struct Input {
    pub(crate) path: PathBuf,
    /// The files at or below the path; absent where they are on disk.
    held: Option<Vec<(PathBuf, Arc<dyn ReadAt>)>>,
}

impl Input {
    /// A file or a folder on disk.
    pub fn path(path: impl Into<PathBuf>) -> Self {
        Self { path: path.into(), held: None }
    }

    /// A file in memory. The result names it, so give it the name that it is published under; `/` separates folders.
    pub fn bytes(name: &str, bytes: impl Into<Vec<u8>>) -> Self {
        Self::ranges(name, bytes.into())
    }

    /// A file that is read piece by piece, and so need not fit into memory.
    pub fn ranges(name: &str, source: impl ReadAt + 'static) -> Self {
        Self { path: name.into(), held: Some(vec![(name.into(), Arc::new(source))]) }
    }

    /// A folder in memory: a file for each station, say, or the folder of an election.
    pub fn folder(name: &str, files: Files) -> Self {
        Self::folder_of_ranges(name, files.0)
    }

    /// A folder whose files are read piece by piece.
    #[doc(hidden)]
    pub fn folder_of_ranges(name: &str, files: impl IntoIterator<Item = (String, impl ReadAt + 'static)>) -> Self {
        let path = PathBuf::from(name);
        let held = files.into_iter().map(|(name, source)| (path.join(name), Arc::new(source) as Arc<dyn ReadAt>));
        Self { held: Some(held.collect()), path }
    }
}

impl fmt::Debug for Input {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_tuple("Input").field(&self.path).finish()
    }
}

/// The store in which the paths of these inputs lead to them. It uses the disk only if one of them is there.
pub(crate) fn store<'i>(inputs: impl Iterator<Item = &'i Input> + Clone) -> Result<Store, Error> {
    let mut held: BTreeMap<PathBuf, Arc<dyn ReadAt>> = BTreeMap::new();
    let twice = |path: &PathBuf| say!("two inputs are called {}; give each a name of its own", path.display());
    for (path, bytes) in inputs.clone().flat_map(|input| input.held.iter().flatten()) {
        if path.file_name().is_none() || !path.components().all(|part| matches!(part, Component::Normal(_))) {
            return Err(say!(
                "“{}” is no name for an input; write it as ballots.csv or north/ballots.csv",
                path.display()
            )
            .into());
        }
        if held.insert(path.clone(), Arc::clone(bytes)).is_some_and(|other| !Arc::ptr_eq(&other, bytes)) {
            return Err(twice(path).into());
        }
    }
    let on_disk: Vec<&PathBuf> = inputs.filter(|input| input.held.is_none()).map(|input| &input.path).collect();
    let store = Store::new(held, !on_disk.is_empty());
    on_disk
        .into_iter()
        .find(|path| !store.at(path).is_on_disk())
        .map_or(Ok(store.clone()), |path| Err(twice(path).into()))
}

/// The files of a result or of an election's folder, by their names in it; `/` separates folders.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Files(pub(crate) BTreeMap<String, Vec<u8>>);

impl Files {
    /// The bytes of a file, such as `record.json` or `report.html`.
    pub fn get(&self, name: &str) -> Option<&[u8]> {
        self.0.get(name).map(Vec::as_slice)
    }

    /// All files, in the order of their names.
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
