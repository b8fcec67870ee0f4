//! The files of a result as one thing: their names, their digests, and the list that seals them.
//!
//! An election and a vote have different files and records, but are sealed, written and replaced alike.

use crate::digest;
use saylau_tally::message::Message;

/// The file that lists the digests of the others.
pub const OUTPUTS: &str = "outputs.sha256";

/// What results of one kind look like in a folder.
#[derive(Debug)]
pub struct Form {
    /// What such a folder is called in errors.
    pub name: Message,
    /// The JSON file whose member `format` says what the folder is.
    pub key_file: &'static str,
    /// What that member says.
    pub format: &'static str,
    /// The files that are always there, in the order of their names.
    pub files: &'static [&'static str],
    /// A file that is there for some results. With `#` in its name there may be several, with a number in its place.
    pub sometimes: Option<&'static str>,
    /// Whether a commission may sign results of this kind.
    pub signed: bool,
}

impl Form {
    /// The file of this name, where results of this kind may have one.
    pub fn file(&self, name: &str) -> Option<&'static str> {
        let is_numbered = |file: &str| {
            let number = file.split_once('#').and_then(|(begin, end)| name.strip_prefix(begin)?.strip_suffix(end));
            number.is_some_and(|number| number.parse::<u64>().is_ok())
        };
        self.files.iter().copied().chain(self.sometimes).find(|file| *file == name || is_numbered(file))
    }
}

/// Every file of a result, sealed by the list of their digests.
#[derive(Clone, Debug)]
pub struct Bundle {
    /// What kind of result it is.
    pub form: &'static Form,
    /// In the order of their names.
    pub files: Vec<(&'static str, Vec<u8>)>,
}

impl Bundle {
    /// These files and the list of their digests.
    pub fn seal(form: &'static Form, mut files: Vec<(&'static str, Vec<u8>)>) -> Self {
        files.sort_by_key(|(name, _)| *name);
        files.push((OUTPUTS, outputs(&files)));
        files.sort_by_key(|(name, _)| *name);
        Self { form, files }
    }

    /// The same with the name and digest of one more file in the list.
    #[doc(hidden)]
    pub fn seal_with(
        form: &'static Form,
        mut files: Vec<(&'static str, Vec<u8>)>,
        other: (&'static str, String),
    ) -> Self {
        let mut digests: Vec<_> =
            files.iter().map(|(name, bytes)| (*name, digest::sha256(bytes))).chain([other]).collect();
        digests.sort();
        files.push((OUTPUTS, digest::list(digests.iter().map(|(name, sha256)| (*name, sha256.as_str())))));
        files.sort_by_key(|(name, _)| *name);
        Self { form, files }
    }

    /// The same files but for one, sealed anew.
    #[must_use]
    pub fn with(mut self, name: &str, bytes: Vec<u8>) -> Self {
        if let Some((_, file)) = self.files.iter_mut().find(|(file, _)| *file == name) {
            *file = bytes;
        }
        self.files.retain(|(name, _)| *name != OUTPUTS);
        Self::seal(self.form, self.files)
    }

    /// The bytes of a file.
    pub fn file(&self, name: &str) -> Option<&[u8]> {
        self.files.iter().find(|(file, _)| *file == name).map(|(_, bytes)| bytes.as_slice())
    }

    /// The SHA-256 digest of `record.json`.
    pub fn record_sha256(&self) -> String {
        digest::sha256(self.file("record.json").unwrap_or_default())
    }
}

/// The list of digests of all files of a result but itself.
pub fn outputs<'a>(files: impl IntoIterator<Item = &'a (&'static str, Vec<u8>)>) -> Vec<u8> {
    let digests: Vec<_> = files
        .into_iter()
        .filter(|(name, _)| *name != OUTPUTS)
        .map(|(name, bytes)| (*name, digest::sha256(bytes)))
        .collect();
    digest::list(digests.iter().map(|(name, sha256)| (*name, sha256.as_str())))
}
