//! Finds and reads the files of an election folder.
//!
//! A folder is untrusted, so no name may lead outside it, whether by `..`, an absolute path or a symbolic link. Each
//! file is read once, so the bytes that are parsed are the bytes that are hashed.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Read};
use std::path::{Component, Path, PathBuf};

use base16ct::lower::encode_string as hexadecimal;
use saylau_i18n::message::msg;
use saylau_tally::finding::ReadAs;
use saylau_tally::text::is_file_manager_name;
use sha2::{Digest, Sha256};

use crate::error::{Error, ErrorKind};
use crate::input::{Entry, InputPath, Store};
use crate::nearest::did_you_mean;
use crate::opening::{self, MAX_TEXT_BYTES, OpenSettings, Opened};

/// A file's text, path and digest.
#[derive(Clone, Default)]
pub struct Bytes {
    /// The path relative to the folder, with `/` separators.
    pub path: String,
    /// The whole text, or the raw bytes if the file was not opened as text.
    pub content: Vec<u8>,
    /// The SHA-256 digest of the raw file, in lower-case hex.
    pub sha256: String,
    /// The length of the file in bytes.
    pub length: u64,
    /// How the text was extracted, or `None` for plain UTF-8.
    pub read_as: Option<ReadAs>,
}

/// A file that has been read.
#[derive(Clone)]
pub struct ReadFile {
    /// The SHA-256 digest of its bytes.
    pub sha256: String,
    /// Its length in bytes.
    pub length: u64,
    /// How the text was extracted, or `None` for plain UTF-8.
    pub read_as: Option<ReadAs>,
    /// The text, if it is retained for showing rows.
    pub bytes: Option<Bytes>,
}

/// The maximum number of file names that an error lists.
const MAX_LISTED: usize = 10;

/// An election folder, real or virtual.
pub struct Folder {
    root: InputPath,
    /// Files given by the user, by their names in the folder. They may be anywhere.
    named: BTreeMap<String, InputPath>,
}

impl Folder {
    /// Opens the folder at `path`.
    pub fn open(path: &Path) -> Result<Self, Error> {
        Self::at(&InputPath::on_disk(path))
    }

    /// Opens the folder at `path`, on disk or in memory.
    pub fn at(path: &InputPath) -> Result<Self, Error> {
        let name = path.display().to_string();
        let help = || msg!("hint-election-folder");
        let root = path.canonicalize().map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => {
                Error::new(ErrorKind::Missing, name.as_str(), msg!("folder-not-found")).help(help())
            }
            _ => cannot_read(&name, &error),
        })?;
        if !root.is_dir() {
            return Err(Error::new(ErrorKind::NotAFile, name, msg!("not-a-folder")).help(help()));
        }
        Ok(Self { root, named: BTreeMap::new() })
    }

    /// Creates a virtual folder from files given on the command line, each paired with its name in the folder.
    pub fn from_files(files: impl IntoIterator<Item = (String, PathBuf)>) -> Self {
        let store = Store::default();
        Self::from_inputs(&files.into_iter().map(|(name, path)| (store.at(path), name)).collect::<Vec<_>>())
    }

    /// Creates a folder of inputs from anywhere, each under the name that it is paired with.
    pub fn from_inputs(files: &[(InputPath, String)]) -> Self {
        let root = files.first().map_or_default(|(path, _)| path.store().clone()).at("");
        Self { root, named: files.iter().map(|(path, name)| (name.clone(), path.clone())).collect() }
    }

    /// Reads the raw bytes of a file, by its name relative to the folder.
    pub fn read(&self, name: &str) -> Result<Bytes, Error> {
        read_up_to(&self.input(name)?, name, MAX_TEXT_BYTES)
    }

    /// Reads a file as text, decompressing and decoding it as needed.
    pub fn read_text(&self, name: &str, wanted: &OpenSettings) -> Result<Bytes, Error> {
        let path = self.input(name)?;
        if let Some(Opened { text, read_as, stamp }) = path.reopen_workbook(name, wanted).transpose()?
            && let Some(opening::Digest { sha256, length }) = stamp.take()
        {
            let content = opening::read_whole(name, text, wanted)?;
            return Ok(Bytes { path: name.to_owned(), content, sha256, length, read_as });
        }
        let bytes = read_up_to(&path, name, wanted.max_text_bytes())?;
        let text = opening::whole(name, bytes.content, wanted, path.workbooks())?;
        Ok(Bytes { content: text.content, read_as: text.read_as, ..bytes })
    }

    /// Opens a file as a stream of text if it is longer than `long`. Returns `None` if it must be read whole: an
    /// archive, a workbook, or a text of undetermined encoding.
    pub fn stream_text(&self, name: &str, wanted: &OpenSettings, long: u64) -> Option<Opened> {
        let (path, most) = (self.input(name).ok()?, wanted.max_text_bytes());
        let mut file = path.open().ok()?;
        let mut head = [0; 8];
        file.read_exact(&mut head).ok()?;
        if !(long..=most).contains(&path.length()?) || opening::has_parts(&head) {
            return None;
        }
        let opened = path.stream_to_count(name, &wanted.limited()).ok()?;
        let is_utf8 = opened.read_as.as_ref().is_none_or(|read_as| read_as.encoding.is_none());
        (is_utf8 || wanted.encoding.is_some()).then_some(opened)
    }

    /// Resolves a name, and checks that it is an existing file inside the folder.
    pub fn locate(&self, name: &str) -> Result<PathBuf, Error> {
        self.input(name).map(|path| path.to_path_buf())
    }

    /// Returns the input that has this name in the folder.
    pub fn input(&self, name: &str) -> Result<InputPath, Error> {
        if let Some(path) = self.named.get(name) {
            return Ok(path.clone());
        }
        is_contained(name)?;
        let path = self.root.join(name).canonicalize().map_err(|error| {
            let error = cannot_read(name, &error);
            let there = self.sibling_names(name);
            if error.kind() != ErrorKind::Missing || there.is_empty() {
                return error;
            }
            let meant = did_you_mean(name, there.iter().map(String::as_str));
            let more = if there.len() > MAX_LISTED { ", …" } else { "" };
            error.help(msg!(
                "hint-folder-contents",
                meant,
                files = there[..there.len().min(MAX_LISTED)].join(", "),
                more
            ))
        })?;
        if !path.starts_with(&*self.root) {
            return Err(Error::new(ErrorKind::Outside, name, msg!("link-outside-folder")).help(msg!("hint-copy-file")));
        }
        if !path.is_file() {
            return Err(Error::new(ErrorKind::NotAFile, name, msg!("not-a-file")));
        }
        Ok(path)
    }

    /// Returns the sorted names next to a missing file, excluding configuration such as `election.toml`.
    fn sibling_names(&self, name: &str) -> Vec<String> {
        let folder = name.rsplit_once('/').map_or("", |(folder, _)| folder);
        let entries = self.root.join(folder).read_dir().unwrap_or_default();
        let names = entries.into_iter().filter_map(|(name, _)| name.into_string().ok());
        let mut names: Vec<String> = names
            .filter(|name| !name.starts_with('.') && Path::new(name).extension() != Some("toml".as_ref()))
            .map(|name| joined(folder, &name))
            .collect();
        names.sort();
        names
    }

    /// Returns the sorted files that a name refers to: one file, all files under a folder, or the matches of a pattern.
    /// `*` matches any characters in a name and `**` any folders. Neither matches names that start with a dot.
    pub fn matching(&self, pattern: &str) -> Result<Vec<String>, Error> {
        if self.named.contains_key(pattern) {
            return Ok(vec![pattern.to_owned()]);
        }
        let named: Vec<String> = self.named.keys().filter(|name| matches_pattern(pattern, name)).cloned().collect();
        if !named.is_empty() {
            return Ok(named);
        }
        is_contained(pattern)?;
        let name = normalised(pattern);
        let mut parts: Vec<&str> = name.split('/').filter(|part| !part.is_empty()).collect();
        if !pattern.contains('*') {
            if !self.root.join(&name).is_dir() {
                self.input(&name)?;
                return Ok(vec![name]);
            }
            parts.extend(["**", "*"]);
        }
        let mut found = BTreeSet::new();
        self.walk("", &parts, pattern, &mut found)?;
        if found.is_empty() {
            let what = if pattern.contains('*') { msg!("no-file-matches") } else { msg!("no-files-in-folder") };
            return Err(Error::new(ErrorKind::Missing, pattern, what));
        }
        Ok(found.into_iter().collect())
    }

    /// Collects the files under a folder that match the components of a pattern.
    fn walk(&self, folder: &str, parts: &[&str], pattern: &str, found: &mut BTreeSet<String>) -> Result<(), Error> {
        let Some((part, rest)) = parts.split_first() else { return Ok(()) };
        if !part.contains('*') {
            let path = joined(folder, part);
            // A missing folder has no matches.
            return match rest {
                [] if self.root.join(&path).is_file() => self.take(path, found),
                [] => Ok(()),
                _ => self.walk(&path, rest, pattern, found),
            };
        }
        let any_folders = *part == "**";
        if any_folders {
            self.walk(folder, if rest.is_empty() { &["*"] } else { rest }, pattern, found)?;
        }
        let entries = match self.root.join(folder).read_dir() {
            Err(error) if matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::NotADirectory) => {
                return Ok(());
            }
            entries => entries.map_err(|error| cannot_read(pattern, &error))?,
        };
        for (name, kind) in entries {
            let text = name.to_string_lossy();
            let hidden = (text.starts_with('.') && !part.starts_with('.')) || is_file_manager_name(&text);
            if hidden || !(any_folders || matches(part, &text)) {
                continue;
            }
            // Do not follow links to folders, which could form a cycle.
            let deeper = any_folders || !rest.is_empty();
            if deeper != (kind == Entry::Folder) && (deeper || kind != Entry::Link) {
                continue;
            }
            let Some(name) = name.to_str() else {
                return Err(Error::new(ErrorKind::NotUtf8, joined(folder, &text), msg!("file-name-not-utf8"))
                    .help(msg!("hint-rename-file")));
            };
            let path = joined(folder, name);
            if !deeper && kind == Entry::File {
                // No link was followed, so the file is inside the folder.
                found.insert(path);
            } else if !deeper {
                self.take(path, found)?;
            } else {
                self.walk(&path, if any_folders { parts } else { rest }, pattern, found)?;
            }
        }
        Ok(())
    }

    fn take(&self, path: String, found: &mut BTreeSet<String>) -> Result<(), Error> {
        self.input(&path)?;
        found.insert(path);
        Ok(())
    }
}

fn read_up_to(path: &InputPath, name: &str, most: u64) -> Result<Bytes, Error> {
    let file = path.open().map_err(|error| cannot_read(name, &error))?;
    if path.length() > Some(most) {
        return Err(opening::too_large(name, most));
    }
    let mut content = Vec::new();
    // Read one extra byte to detect whether there is more.
    let length =
        file.take(most.saturating_add(1)).read_to_end(&mut content).map_err(|error| cannot_read(name, &error))? as u64;
    if length > most {
        return Err(opening::too_large(name, most));
    }
    Ok(Bytes { path: name.to_owned(), sha256: digest(&content), content, length, read_as: None })
}

/// Returns whether [`Folder::matching`] would find a file for a pattern.
pub fn matches_pattern(pattern: &str, file: &str) -> bool {
    fn fits(pattern: &[&str], file: &[&str]) -> bool {
        match (pattern, file) {
            ([], []) => true,
            (["**"], _) => fits(&["**", "*"], file),
            (["**", rest @ ..], [_, deeper @ ..]) => fits(rest, file) || fits(pattern, deeper),
            ([part, rest @ ..], [name, deeper @ ..]) => matches(part, name) && fits(rest, deeper),
            _ => false,
        }
    }
    let name = normalised(pattern);
    if !pattern.contains('*') {
        return file == name || file.strip_prefix(&name).is_some_and(|rest| name.is_empty() || rest.starts_with('/'));
    }
    fits(&name.split('/').collect::<Vec<_>>(), &file.split('/').collect::<Vec<_>>())
}

fn joined(folder: &str, name: &str) -> String {
    if folder.is_empty() { name.to_owned() } else { format!("{folder}/{name}") }
}

/// Returns the SHA-256 digest in lower-case hex, like `sha256sum`.
pub fn digest(content: &[u8]) -> String {
    hexadecimal(&Sha256::digest(content))
}

pub(crate) fn is_contained(name: &str) -> Result<(), Error> {
    let inside = !name.contains('\\')
        && Path::new(name).components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir));
    if inside && !name.is_empty() {
        return Ok(());
    }
    Err(Error::new(ErrorKind::Outside, name, msg!("path-outside-folder", name)).help(msg!("hint-relative-paths")))
}

fn normalised(name: &str) -> String {
    name.split('/').filter(|part| !part.is_empty() && *part != ".").collect::<Vec<_>>().join("/")
}

/// Returns whether a name matches a pattern in which `*` matches zero or more characters.
pub(crate) fn matches(pattern: &str, name: &str) -> bool {
    let Some((head, rest)) = pattern.split_once('*') else { return pattern == name };
    let (middle, tail) = rest.rsplit_once('*').unwrap_or(("", rest));
    let Some(mut name) = name.strip_prefix(head).and_then(|name| name.strip_suffix(tail)) else { return false };
    // Matching each part as early as possible leaves the most input for the rest.
    for part in middle.split('*') {
        let Some(at) = name.find(part) else { return false };
        name = &name[at + part.len()..];
    }
    true
}

/// Converts an I/O error into an [`Error`] about a file.
pub fn cannot_read(name: &str, error: &io::Error) -> Error {
    match error.kind() {
        io::ErrorKind::NotFound => Error::new(ErrorKind::Missing, name, msg!("file-not-found")),
        io::ErrorKind::IsADirectory | io::ErrorKind::NotADirectory => {
            Error::new(ErrorKind::NotAFile, name, msg!("not-a-file"))
        }
        _ => Error::new(ErrorKind::Unreadable, name, msg!("file-unreadable", error)),
    }
}

impl ReadFile {
    /// Describes a file that was read to its end and whose bytes are not kept.
    pub fn streamed(
        crate::opening::Digest { sha256, length }: crate::opening::Digest,
        read_as: Option<ReadAs>,
    ) -> Self {
        Self { sha256, length, read_as, bytes: None }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn star_matches_any_characters() {
        assert!(matches("p-*.csv", "p-.csv") && matches("p-*.csv", "p-Ақмола.csv") && matches("*", "x"));
        assert!(matches("a*b*c", "abbc") && !matches("a*b*c", "acb") && !matches("*.csv", "a.csv.bak"));
    }

    #[test]
    fn patterns_match_at_any_depth() {
        let dir = tempfile::tempdir().unwrap();
        for file in ["a.csv", "x/b.csv", "x/y/c.csv", "x/y/d.txt", "z/.hidden.csv", ".git/e.csv"] {
            let path = dir.path().join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, "1").unwrap();
        }
        let folder = Folder::open(dir.path()).unwrap();
        let found = |pattern: &str| folder.matching(pattern).map_err(|error| error.kind());
        assert_eq!(found("**/*.csv").unwrap(), ["a.csv", "x/b.csv", "x/y/c.csv"]);
        assert_eq!(found("x").unwrap(), ["x/b.csv", "x/y/c.csv", "x/y/d.txt"]);
        assert_eq!(found("./x//y/").unwrap(), ["x/y/c.csv", "x/y/d.txt"]);
        assert_eq!(found("x/**").unwrap(), ["x/b.csv", "x/y/c.csv", "x/y/d.txt"]);
        assert_eq!(found("x/*/c.csv").unwrap(), ["x/y/c.csv"]);
        assert_eq!(found("**/y/**/*.csv").unwrap(), ["x/y/c.csv"]);
        assert_eq!(found("*.csv").unwrap(), ["a.csv"]);
        for pattern in ["**/*.csv", "x", "./x//y/", "x/**", "x/*/c.csv", "**/y/**/*.csv", "*.csv", "a.csv"] {
            let meant = ["a.csv", "x/b.csv", "x/y/c.csv", "x/y/d.txt"]
                .into_iter()
                .filter(|file| matches_pattern(pattern, file));
            assert_eq!(meant.collect::<Vec<_>>(), found(pattern).unwrap(), "{pattern}");
        }
        for nothing in ["*/none.csv", "none/*.csv", "z", "a.csv/*", "none.csv"] {
            assert_eq!(found(nothing), Err(ErrorKind::Missing), "{nothing}");
        }
    }

    #[cfg(unix)]
    #[test]
    fn links_cannot_escape_or_loop() {
        let dir = tempfile::tempdir().unwrap();
        let root = dir.path().join("election");
        fs::create_dir_all(root.join("x")).unwrap();
        fs::write(root.join("x/a.csv"), "1").unwrap();
        fs::write(dir.path().join("secret.csv"), "1").unwrap();
        std::os::unix::fs::symlink(&root, root.join("x/again")).unwrap();
        let folder = Folder::open(&root).unwrap();
        assert_eq!(folder.matching("**/*.csv").unwrap(), ["x/a.csv"]);
        std::os::unix::fs::symlink(dir.path().join("secret.csv"), root.join("x/b.csv")).unwrap();
        assert_eq!(folder.matching("**/*.csv").unwrap_err().kind(), ErrorKind::Outside);
    }

    #[test]
    fn name_cannot_escape_folder() {
        for name in ["../a.csv", "a/../../b.csv", "/etc/hostname", "..", "", "a\\b"] {
            assert_eq!(is_contained(name).unwrap_err().kind(), ErrorKind::Outside, "{name}");
        }
        assert!(is_contained("./a/b..c.csv").is_ok());
    }

    #[test]
    fn digest_matches_sha256sum() {
        assert_eq!(digest(b""), "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
    }
}
