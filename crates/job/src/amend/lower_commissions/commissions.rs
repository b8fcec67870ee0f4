//! The lower commissions: from their published tables into `election.toml`, and back.

use crate::names::match_key;
use crate::request::Request;
use crate::side_tables::SideTable;
use crate::side_tables::members::Members;
use saylau_ingest::import::{ImportError, files, words};
use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_manifest::LowerCommission;
use saylau_sources::error::{Error, ErrorKind};
use saylau_tally::text::Id;
use serde::Deserialize;

/// Reads the tables of `--lower-commissions`. The files of keys may lie among them.
pub(super) fn published(request: &Request) -> Result<Vec<LowerCommission>, ImportError> {
    let (mut all, mut seen) = (Vec::new(), BTreeSet::new());
    for path in
        files::expand(&request.levels.lower_commissions)?.iter().filter(|path| path.extension() != Some("pub".as_ref()))
    {
        let list = SideTable::read(path, request)?;
        for (part, own) in by_part(&list)? {
            let members = Members::of(own)?.all;
            let keys: Vec<String> = members.iter().map(|one| one.key.clone()).filter(|key| !key.is_empty()).collect();
            if keys.is_empty() {
                return Err(list.wrong(msg!("part-has-no-keys", part), msg!("hint-add-key-column")).into());
            }
            if !seen.insert(match_key(part.as_str())) {
                return Err(list.wrong(msg!("part-given-twice", part), msg!("hint-keep-one")).into());
            }
            all.push(LowerCommission { part, members: members.len(), keys, own_numbers: false });
        }
    }
    Ok(all)
}

/// The rows of each commission. A table without the column `part` is called after its only one.
fn by_part(list: &SideTable) -> Result<Vec<(Id, SideTable)>, Error> {
    let column = list.rows[0].iter().position(|header| words::is(header, "member-part-header"));
    let stem = list.path.file_stem().unwrap_or_default().to_string_lossy();
    let mut parts: Vec<(Id, Vec<usize>)> = Vec::new();
    for row in usize::from(column.is_some())..list.rows.len() {
        let part = Id::new(column.map_or(&*stem, |at| &list.rows[row][at]))
            .map_err(|_| list.at_row(row, ErrorKind::Setting, msg!("hint-fill-in-part")))?;
        match parts.iter_mut().find(|(other, _)| *other == part) {
            Some((_, rows)) => rows.push(row),
            None => parts.push((part, column.map(|_| 0).into_iter().chain([row]).collect())),
        }
    }
    let cells =
        |row: &usize| list.columns().filter(|at| Some(*at) != column).map(|at| list.rows[*row][at].clone()).collect();
    let own = |rows: &[usize]| SideTable {
        path: list.path.clone(),
        opening: list.opening.clone(),
        rows: rows.iter().map(cells).collect(),
        lines: rows.iter().map(|row| list.lines[*row]).collect(),
        title: None,
        skip_rows: 0,
        is_signed: false,
    };
    Ok(parts.into_iter().map(|(part, rows)| (part, own(&rows))).collect())
}

/// Those that an `election.toml` has.
pub(super) fn stored(toml: &str) -> Vec<LowerCommission> {
    #[derive(Deserialize)]
    struct File {
        lower_commission: Vec<LowerCommission>,
    }
    toml::from_str(toml).map_or_default(|file: File| file.lower_commission)
}
