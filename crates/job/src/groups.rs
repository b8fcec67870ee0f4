//! Adds up a finished count by a place or column.

use saylau_i18n::message::msg;
use saylau_ingest::{Options, load_groups};
use saylau_report::{Grouping, Table};
use saylau_sources::input::InputPath;
use saylau_tally::text::Language;

use crate::{Error, load_options};

/// The text of an `election.toml`, and each of its files with its name there.
type ElectionFiles = (String, Vec<(InputPath, String)>);

/// Returns the sums of `totals` by `column`. Unless that is a place which the count has, the `files` are read again to
/// see which group each row belongs to.
pub(crate) fn table_by(
    totals: Grouping,
    column: &str,
    max_bytes: Option<u64>,
    files: impl FnOnce() -> Result<ElectionFiles, Error>,
) -> Result<Table, Error> {
    let grouping = Grouping { by: Some(column), ..totals };
    if grouping.is_known() {
        return Ok(grouping.add_up(Language::English)?.table());
    }
    let (toml, files) = files()?;
    let grouped = load_groups(&toml, &files, &Options { group_by: Some(column), max_bytes, ..load_options() })?;
    // Held stations are not those of the files.
    if grouped.counts != totals.loaded.counts && totals.loaded.secrecy.held.is_empty() {
        return Err(msg!("group-files-changed").into());
    }
    Ok(Grouping { groups: &grouped.groups, ..grouping }.add_up(Language::English)?.table())
}
