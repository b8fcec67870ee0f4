//! Overwrite protection. A command only replaces an earlier file of the same kind, so that a mistyped name cannot
//! destroy ballots, and writes into no result, which would then fail to verify.

use std::fs::File;
use std::io::Read;
use std::path::{Component, Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_job::paths::io_error;
use saylau_record::bundle::OUTPUTS;
use saylau_record::signing::signatures;

use crate::commands::bench::sample::CHOICES;
use crate::exit::Failure;

/// A kind of file that this program writes.
#[derive(Clone, Copy)]
pub(crate) enum OutputKind {
    Calendar,
    GeneratedBallots,
    Page,
    Proof,
    Protocol,
}

/// The maximum number of bytes read to identify a file. It is large because a PDF names its producer at the end.
const MAX_SNIFF_BYTES: u64 = 32 << 20;

impl OutputKind {
    /// Returns an error if `path` is inside a result, or is a non-empty file of any other kind.
    pub(crate) fn check_overwrite(self, path: &Path) -> Result<(), Failure> {
        let target = resolve(path);
        if let Some(result) = enclosing_result(&target) {
            return Err(msg!("file-inside-result", path = path.display(), result = result.display()).into());
        }
        if !target.metadata().is_ok_and(|metadata| metadata.is_file() && metadata.len() > 0) {
            return Ok(());
        }
        let mut bytes = Vec::new();
        File::open(&target)
            .and_then(|file| file.take(MAX_SNIFF_BYTES).read_to_end(&mut bytes))
            .map_err(|error| io_error(&msg!("verb-read"), path, &error))?;
        if self.matches(&String::from_utf8_lossy(&bytes)) {
            return Ok(());
        }
        Err(msg!("foreign-file-exists", path = path.display()).into())
    }

    fn matches(self, text: &str) -> bool {
        let is_page_with = |marker: &str| text.starts_with("<!doctype html>\n<html lang=") && text.contains(marker);
        match self {
            Self::Calendar => text.contains("PRODID:-//Saylau//"),
            Self::GeneratedBallots => is_generated_ballots(text),
            Self::Page => is_page_with("content=\"default-src &#39;none&#39;; style-src &#39;sha256-"),
            Self::Proof => text.starts_with('{') && text.contains("\"saylau-proof-"),
            Self::Protocol => {
                is_page_with("<style>\n@page { size: A4; margin:")
                    || (text.starts_with("%PDF") && text.contains("saylau"))
            }
        }
    }
}

/// Returns the file that `path` names once its missing folders are created, without links and `..`.
fn resolve(path: &Path) -> PathBuf {
    let mut resolved = PathBuf::new();
    for component in Path::new(".").join(path).components() {
        if component == Component::ParentDir && !resolved.exists() {
            resolved.pop();
        } else {
            resolved.push(component);
        }
        resolved = resolved.canonicalize().unwrap_or(resolved);
    }
    resolved
}

/// Returns the result of an election or a vote that has `file` among its files or its signatures.
fn enclosing_result(file: &Path) -> Option<&Path> {
    let is_result = |folder: &&Path| {
        folder.join("record.json").is_file() && [OUTPUTS, "report.html"].iter().any(|name| folder.join(name).is_file())
    };
    let folder = file.parent()?;
    let signed = if folder.ends_with(signatures::FOLDER) { folder.parent() } else { None };
    [folder].into_iter().chain(signed).find(is_result)
}

/// Returns `true` if the first rows have the stations and choices that `bench` generates.
fn is_generated_ballots(text: &str) -> bool {
    let is_station = |cell: &str| cell.replace(|character: char| character.is_ascii_digit(), "0") == "00-0000";
    let is_row = |line: &str| {
        let mut cells = line.split(',').map(|cell| cell.trim_matches('"'));
        let choice = cells.next_back().and_then(|cell| cell.split(" candidate ").next());
        choice.is_some_and(|choice| CHOICES.iter().any(|(name, _)| *name == choice)) && cells.any(is_station)
    };
    let mut lines = text.lines();
    lines.next().is_some_and(|header| header.contains("station_id,") && header.ends_with(",choice"))
        && lines.take(1000).all(is_row)
}
