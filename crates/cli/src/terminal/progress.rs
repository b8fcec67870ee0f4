//! A progress bar for long-running work, shown only on a terminal.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use super::output::quiet;

/// The delay before the bar appears, which avoids flicker on short runs.
const DRAW_DELAY: Duration = Duration::from_millis(700);

/// A progress bar that shows the bytes read, the throughput and the remaining time.
///
/// The bar is hidden if stderr is not a terminal or the work finishes quickly.
pub(crate) struct Progress {
    bar: ProgressBar,
    start: Instant,
}

impl Progress {
    /// Creates a bar for the total size of `paths`, including the contents of folders.
    pub(crate) fn from_paths(paths: &[PathBuf]) -> Self {
        let bytes = |path: &PathBuf| {
            if path.is_dir() { folder_size(path) } else { path.metadata().map_or(0, |file| file.len()) }
        };
        let bar = ProgressBar::with_draw_target(Some(paths.iter().map(bytes).sum()), ProgressDrawTarget::hidden());
        if let Ok(style) = ProgressStyle::with_template("{bar:30} {bytes}/{total_bytes} {bytes_per_sec} {eta} left") {
            bar.set_style(style);
        }
        Self { bar, start: Instant::now() }
    }

    /// Advances the bar by `bytes`.
    pub(crate) fn advance(&self, bytes: u64) {
        if self.bar.is_hidden() && !quiet() && self.start.elapsed() > DRAW_DELAY {
            self.bar.set_draw_target(ProgressDrawTarget::stderr_with_hz(8));
        }
        self.bar.inc(bytes);
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}

/// Returns the total size of the files under `folder`, recursively. Unreadable entries count as zero, because the error
/// is reported when they are read.
fn folder_size(folder: &Path) -> u64 {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries
        .map(|entry| match entry.file_type() {
            Ok(kind) if kind.is_dir() => folder_size(&entry.path()),
            Ok(kind) if kind.is_file() => entry.metadata().map_or(0, |metadata| metadata.len()),
            _ => 0,
        })
        .sum()
}
