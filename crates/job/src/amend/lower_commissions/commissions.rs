//! Reads the lower commissions from their published tables or from `election.toml`.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_ingest::import::{ImportError, paths, words};
use saylau_manifest::LowerCommission;
use saylau_sources::error::{Error, ErrorKind};
use saylau_tally::text::Id;

use crate::names::match_key;
use crate::options::request::Request;
use crate::side_tables::SideTable;
use crate::side_tables::members::Members;

/// Reads the tables of `--lower-commissions`, skipping any public key files among them.
pub(super) fn published(request: &Request) -> Result<Vec<LowerCommission>, ImportError> {
    let (mut all, mut seen) = (Vec::new(), BTreeSet::new());
    for path in paths::expand(&request.hierarchy.lower_commissions)?
        .iter()
        .filter(|path| path.extension() != Some("pub".as_ref()))
    {
        let table = SideTable::read(path, request)?;
        for (part, rows) in by_part(&table)? {
            let members = Members::from_table(rows)?.all;
            let keys: Vec<String> =
                members.iter().map(|member| member.key.clone()).filter(|key| !key.is_empty()).collect();
            if keys.is_empty() {
                return Err(table.error(msg!("part-has-no-keys", part), msg!("hint-add-key-column")).into());
            }
            if !seen.insert(match_key(part.as_str())) {
                return Err(table.error(msg!("part-given-twice", part), msg!("hint-keep-one")).into());
            }
            all.push(LowerCommission { part, members: members.len(), keys, own_numbers: false });
        }
    }
    Ok(all)
}

/// Splits a table by commission. Without a `part` column, the table describes one commission, which is named after the
/// file.
fn by_part(table: &SideTable) -> Result<Vec<(Id, SideTable)>, Error> {
    let column = table.rows[0].iter().position(|header| words::is(header, "member-part-header"));
    let stem = table.path.file_stem().unwrap_or_default().to_string_lossy();
    let mut parts: Vec<(Id, Vec<usize>)> = Vec::new();
    for row in usize::from(column.is_some())..table.rows.len() {
        let part = Id::new(column.map_or(&*stem, |index| &table.rows[row][index]))
            .map_err(|_| table.row_error(row, ErrorKind::Setting, msg!("hint-fill-in-part")))?;
        match parts.iter_mut().find(|(other, _)| *other == part) {
            Some((_, rows)) => rows.push(row),
            None => parts.push((part, column.map(|_| 0).into_iter().chain([row]).collect())),
        }
    }
    let cells = |row: &usize| {
        table.columns().filter(|index| Some(*index) != column).map(|index| table.rows[*row][index].clone()).collect()
    };
    let subtable = |rows: &[usize]| SideTable {
        path: table.path.clone(),
        opening: table.opening.clone(),
        rows: rows.iter().map(cells).collect(),
        lines: rows.iter().map(|row| table.lines[*row]).collect(),
        title: None,
        skip_rows: 0,
        has_signatures: false,
    };
    Ok(parts.into_iter().map(|(part, rows)| (part, subtable(&rows))).collect())
}
