//! The layouts of protocols, each of which is converted into a [`Description`].

use std::collections::BTreeMap;
use std::mem::take;

use saylau_i18n::message::msg;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_tally::count::Account;
use saylau_tally::mapping;
use toml::Spanned;

use super::{Spellings, TableContext, missing_column};
use crate::format::{EmptyVotes, VersionsFormat};
use crate::sources::{ColumnsByOption, ContestSelector, Layout, SourceContext, SourceSettings};
use crate::totals::{Description, StationColumns};
use crate::values::{OneOrMany, many};
use crate::versions;

pub type Accounts = BTreeMap<Account, OneOrMany<ColumnName>>;

layout! {
    /// One row per station.
    struct Wide(Protocols, Wide) {
        pub accounts: Option<Accounts>,
        pub options: Option<ColumnsByOption>,
        pub empty_votes: Option<EmptyVotes>,
        pub not_votes: Option<OneOrMany<ColumnName>>,
        pub versions: Option<Spanned<VersionsFormat>>,
    }
    struct WideColumns {
        pub merged: Option<OneOrMany<ColumnName>>,
    }
}

pub(super) fn wide((context, span): TableContext, mut format: Wide) -> Result<SourceSettings, Error> {
    let mut source = format.settings((context, span), |format, contest| {
        let options = context.options(format.options.take(), contest)?;
        Ok(Layout::Totals(Box::new(wide_description(format.accounts.take(), options, format.empty_votes))))
    })?;
    (source.rules.merged, source.rules.of_stations) = (many(format.columns.into_inner().merged), true);
    with_protocol_keys(context, source, format.not_votes, format.versions)
}

layout! {
    /// One column per station.
    struct Transposed(Protocols, Columns) {
        pub accounts: Option<Accounts>,
        pub options: Option<ColumnsByOption>,
        pub empty_votes: Option<EmptyVotes>,
        pub not_votes: Option<OneOrMany<ColumnName>>,
        pub versions: Option<Spanned<VersionsFormat>>,
    }
    struct TransposedColumns {
        pub line: Option<Spanned<usize>>,
        pub first_station: Option<Spanned<usize>>,
        pub last_station: Option<Spanned<usize>>,
        pub merged: Option<OneOrMany<ColumnName>>,
    }
}

pub(super) fn transposed((context, span): TableContext, mut format: Transposed) -> Result<SourceSettings, Error> {
    let file = context.file;
    if format.header_rows.replace(0).is_some() {
        return Err(file.invalid(&format.layout, msg!("header-rows-unused")));
    }
    let position = |raw: &Spanned<usize>| {
        let error = || file.invalid(raw, msg!("column-zero"));
        raw.get_ref().checked_sub(1).ok_or_else(error)
    };
    let source = format.settings((context, span), |format, contest| {
        let (columns_span, columns) = (format.columns.span(), format.columns.get_mut());
        let missing = || file.error_at(columns_span, msg!("line-column-missing"));
        let raw = columns.line.as_ref().ok_or_else(missing)?;
        let line = position(raw)?;
        let first = columns.first_station.as_ref().map(position).transpose()?.unwrap_or(line + 1);
        let last = columns.last_station.as_ref().map(position).transpose()?;
        if let Some(raw) = columns.last_station.as_ref()
            && last < Some(first)
        {
            return Err(file.invalid(raw, msg!("station-range-reversed")));
        }
        if (first..=last.unwrap_or(usize::MAX)).contains(&line) {
            return Err(file.invalid(raw, msg!("line-column-among-stations")));
        }
        let options = context.options(format.options.take(), contest)?;
        Ok(Layout::Totals(Box::new(Description {
            layout: Some(mapping::Layout::Columns),
            stations: Some(StationColumns { line, first, last }),
            merged: many(columns.merged.take()),
            ..wide_description(format.accounts.take(), options, format.empty_votes)
        })))
    })?;
    with_protocol_keys(context, source, format.not_votes, format.versions)
}

layout! {
    /// One row per figure.
    struct Long(Protocols, Long) {
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub choices: Spellings,
        pub empty_votes: Option<EmptyVotes>,
        pub not_votes: Option<OneOrMany<ColumnName>>,
        pub versions: Option<Spanned<VersionsFormat>>,
    }
    struct LongColumns {
        pub option: Option<OneOrMany<ColumnName>>,
        pub votes: Option<OneOrMany<ColumnName>>,
        pub parts: Option<OneOrMany<ColumnName>>,
        pub merged: Option<OneOrMany<ColumnName>>,
    }
}

pub(super) fn long((context, span): TableContext, mut format: Long) -> Result<SourceSettings, Error> {
    let mut source = format.settings((context, span), |format, contest| {
        let (columns_span, columns) = (format.columns.span(), format.columns.get_mut());
        let missing = |key| missing_column((context, columns_span.clone()), key);
        Ok(Layout::Totals(Box::new(Description {
            layout: Some(mapping::Layout::Long),
            choice: columns.option.take().ok_or_else(|| missing("option"))?.0,
            votes: columns.votes.take().ok_or_else(|| missing("votes"))?.0,
            choices: context.choices(&format.choices, contest, true)?,
            parts: many(columns.parts.take()),
            empty_is_zero: format.empty_votes == Some(EmptyVotes::Zero),
            ..Description::default()
        })))
    })?;
    (source.rules.merged, source.rules.of_stations) = (many(format.columns.into_inner().merged), true);
    with_protocol_keys(context, source, format.not_votes, format.versions)
}

fn wide_description(
    accounts: Option<Accounts>,
    options: Option<ColumnsByOption>,
    empty: Option<EmptyVotes>,
) -> Description {
    let accounts = accounts.map(|table| table.into_iter().map(|(account, columns)| (account, columns.0)).collect());
    let (layout, empty_is_zero) = (Some(mapping::Layout::Wide), empty == Some(EmptyVotes::Zero));
    Description { layout, options, accounts, empty_is_zero, ..Description::default() }
}

/// Applies the keys that all protocol layouts share.
fn with_protocol_keys(
    context: &SourceContext,
    source: SourceSettings,
    not_votes: Option<OneOrMany<ColumnName>>,
    versions: Option<Spanned<VersionsFormat>>,
) -> Result<SourceSettings, Error> {
    let versions = versions.map(|versions| versions::read(context.file, versions)).transpose()?;
    Ok(SourceSettings { not_votes: many(not_votes), versions, ..source })
}
