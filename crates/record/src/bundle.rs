//! The files of a result, together with the list of their digests.
//!
//! Elections and votes have different files and records, but are sealed, written and replaced in the same way.

use crate::digest;
use saylau_i18n::message::Message;

/// The name of the file that lists the digests of the other files.
pub const OUTPUTS: &str = "outputs.sha256";

/// The folder layout of one kind of result.
#[derive(Debug)]
pub struct Form {
    /// The name of this kind of result in error messages.
    pub name: Message,
    /// The JSON file whose `format` member identifies the kind of result.
    pub key_file: &'static str,
    /// The expected value of that `format` member.
    pub format: &'static str,
    /// The required files, sorted by name.
    pub files: &'static [&'static str],
    /// An optional file. A `#` in the name is a placeholder for a number, so several files may match.
    pub optional_file: Option<&'static str>,
    /// Whether a commission may sign results of this kind.
    pub signed: bool,
}

impl Form {
    /// Returns the file name or pattern that matches `name`, or `None` if this kind of result has no such file.
    pub fn file(&self, name: &str) -> Option<&'static str> {
        let is_numbered = |file: &str| {
            let number =
                file.split_once('#').and_then(|(prefix, suffix)| name.strip_prefix(prefix)?.strip_suffix(suffix));
            number.is_some_and(|number| number.parse::<u64>().is_ok())
        };
        self.files.iter().copied().chain(self.optional_file).find(|file| *file == name || is_numbered(file))
    }
}

/// All files of a result, including the list of their digests.
#[derive(Clone, Debug)]
pub struct Bundle {
    /// The kind of result.
    pub form: &'static Form,
    /// The names and contents of the files, sorted by name.
    pub files: Vec<(&'static str, Vec<u8>)>,
}

impl Bundle {
    /// Creates a bundle from `files` and adds the list of their digests.
    pub fn seal(form: &'static Form, mut files: Vec<(&'static str, Vec<u8>)>) -> Self {
        files.sort_by_key(|(name, _)| *name);
        files.push((OUTPUTS, outputs(&files)));
        files.sort_by_key(|(name, _)| *name);
        Self { form, files }
    }

    /// Like [`seal`](Self::seal), but also lists the name and digest of a file that is not held in memory.
    pub fn seal_with(
        form: &'static Form,
        mut files: Vec<(&'static str, Vec<u8>)>,
        extra: (&'static str, String),
    ) -> Self {
        let mut digests: Vec<_> =
            files.iter().map(|(name, bytes)| (*name, digest::sha256(bytes))).chain([extra]).collect();
        digests.sort();
        files.push((OUTPUTS, digest::list(digests.iter().map(|(name, sha256)| (*name, sha256.as_str())))));
        files.sort_by_key(|(name, _)| *name);
        Self { form, files }
    }

    /// Replaces the contents of the file `name` and recomputes the list of digests.
    #[must_use]
    pub fn with(mut self, name: &str, bytes: Vec<u8>) -> Self {
        if let Some((_, file)) = self.files.iter_mut().find(|(file, _)| *file == name) {
            *file = bytes;
        }
        self.files.retain(|(name, _)| *name != OUTPUTS);
        Self::seal(self.form, self.files)
    }

    /// Returns the contents of the file `name`.
    pub fn file(&self, name: &str) -> Option<&[u8]> {
        self.files.iter().find(|(file, _)| *file == name).map(|(_, bytes)| bytes.as_slice())
    }

    /// Returns the SHA-256 digest of `record.json`.
    pub fn record_sha256(&self) -> String {
        digest::sha256(self.file("record.json").unwrap_or_default())
    }
}

/// Returns the contents of [`OUTPUTS`]: the digests of all the other files.
pub fn outputs<'a>(files: impl IntoIterator<Item = &'a (&'static str, Vec<u8>)>) -> Vec<u8> {
    let digests: Vec<_> = files
        .into_iter()
        .filter(|(name, _)| *name != OUTPUTS)
        .map(|(name, bytes)| (*name, digest::sha256(bytes)))
        .collect();
    digest::list(digests.iter().map(|(name, sha256)| (*name, sha256.as_str())))
}
