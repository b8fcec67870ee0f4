//! The layouts of protocols, each of which is converted into a [`Description`].

use std::collections::BTreeMap;
use std::mem::take;

use saylau_i18n::message::msg;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_tally::count::Account;
use saylau_tally::mapping;
use toml::Spanned;

use super::{Spellings, Within, lacks};
use crate::described::{Description, StationColumns};
use crate::format::{EmptyVotes, VersionsFormat};
use crate::sources::{ColumnOfOption, ContestOf, Layout, Reading, SourceSettings};
use crate::values::{OneOrMany, many};
use crate::versions;

pub type Accounts = BTreeMap<Account, OneOrMany<ColumnName>>;

layout! {
    /// A row for each station.
    struct Wide(Protocols, Wide) {
        pub accounts: Option<Accounts>,
        pub options: Option<ColumnOfOption>,
        pub empty_votes: Option<EmptyVotes>,
        pub not_votes: Option<OneOrMany<ColumnName>>,
        pub versions: Option<Spanned<VersionsFormat>>,
    }
    struct WideColumns {
        pub merged: Option<OneOrMany<ColumnName>>,
    }
}

pub(super) fn wide((reading, span): Within, mut format: Wide) -> Result<SourceSettings, Error> {
    let mut source = format.settings((reading, span), |format, contest| {
        let options = reading.options(format.options.take(), contest)?;
        Ok(Layout::Described(Box::new(protocol(format.accounts.take(), options, format.empty_votes))))
    })?;
    (source.rules.merged, source.rules.of_stations) = (many(format.columns.into_inner().merged), true);
    of_protocols(reading, source, format.not_votes, format.versions)
}

layout! {
    /// A column for each station.
    struct Turned(Protocols, Columns) {
        pub accounts: Option<Accounts>,
        pub options: Option<ColumnOfOption>,
        pub empty_votes: Option<EmptyVotes>,
        pub not_votes: Option<OneOrMany<ColumnName>>,
        pub versions: Option<Spanned<VersionsFormat>>,
    }
    struct TurnedColumns {
        pub line: Option<Spanned<usize>>,
        pub first_station: Option<Spanned<usize>>,
        pub last_station: Option<Spanned<usize>>,
        pub merged: Option<OneOrMany<ColumnName>>,
    }
}

pub(super) fn turned((reading, span): Within, mut format: Turned) -> Result<SourceSettings, Error> {
    let file = reading.file;
    if format.header_rows.replace(0).is_some() {
        let message = msg!("header-rows-unused");
        return Err(file.complain(format.layout.span(), message));
    }
    let position = |written: &Spanned<usize>| {
        let wrong = || file.complain(written.span(), msg!("column-zero"));
        written.get_ref().checked_sub(1).ok_or_else(wrong)
    };
    let source = format.settings((reading, span), |format, contest| {
        let (columns_at, columns) = (format.columns.span(), format.columns.get_mut());
        let missing = || file.complain(columns_at, msg!("line-column-missing"));
        let written = columns.line.as_ref().ok_or_else(missing)?;
        let line = position(written)?;
        let first = columns.first_station.as_ref().map(position).transpose()?.unwrap_or(line + 1);
        let last = columns.last_station.as_ref().map(position).transpose()?;
        if let Some(written) = columns.last_station.as_ref().filter(|_| last < Some(first)) {
            return Err(file.complain(written.span(), msg!("station-range-reversed")));
        }
        if (first..=last.unwrap_or(usize::MAX)).contains(&line) {
            return Err(file.complain(written.span(), msg!("line-column-among-stations")));
        }
        let options = reading.options(format.options.take(), contest)?;
        Ok(Layout::Described(Box::new(Description {
            layout: Some(mapping::Layout::Columns),
            stations: Some(StationColumns { line, first, last }),
            merged: many(columns.merged.take()),
            ..protocol(format.accounts.take(), options, format.empty_votes)
        })))
    })?;
    of_protocols(reading, source, format.not_votes, format.versions)
}

layout! {
    /// A row for each figure.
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

pub(super) fn long((reading, span): Within, mut format: Long) -> Result<SourceSettings, Error> {
    let mut source = format.settings((reading, span), |format, contest| {
        let (columns_at, columns) = (format.columns.span(), format.columns.get_mut());
        let missing = |key| lacks((reading, columns_at.clone()), key);
        Ok(Layout::Described(Box::new(Description {
            layout: Some(mapping::Layout::Long),
            choice: columns.option.take().ok_or_else(|| missing("option"))?.0,
            votes: columns.votes.take().ok_or_else(|| missing("votes"))?.0,
            choices: reading.choices(&format.choices, contest, true)?,
            parts: many(columns.parts.take()),
            empty_is_zero: format.empty_votes == Some(EmptyVotes::Zero),
            ..Description::default()
        })))
    })?;
    (source.rules.merged, source.rules.of_stations) = (many(format.columns.into_inner().merged), true);
    of_protocols(reading, source, format.not_votes, format.versions)
}

fn protocol(accounts: Option<Accounts>, options: Option<ColumnOfOption>, empty: Option<EmptyVotes>) -> Description {
    let accounts = accounts.map(|table| table.into_iter().map(|(account, columns)| (account, columns.0)).collect());
    let (layout, empty_is_zero) = (Some(mapping::Layout::Wide), empty == Some(EmptyVotes::Zero));
    Description { layout, options, accounts, empty_is_zero, ..Description::default() }
}

/// A source with what all layouts of protocols may say.
fn of_protocols(
    reading: &Reading,
    source: SourceSettings,
    not_votes: Option<OneOrMany<ColumnName>>,
    versions: Option<Spanned<VersionsFormat>>,
) -> Result<SourceSettings, Error> {
    let versions = versions.map(|versions| versions::read(reading.file, versions)).transpose()?;
    Ok(SourceSettings { not_votes: many(not_votes), versions, ..source })
}
