//! `[source.versions]`: which of several protocols of one station is counted.

use jiff::civil::DateTime;
use saylau_i18n::message::msg;
use toml::Spanned;

use super::ElectionFile;
use super::format::{Purpose, VersionsFormat};
use super::sources::{ContestOf, SourceSettings};
use super::values::unspanned;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;

/// Which of several protocols of one station is counted.
#[derive(Clone, Debug)]
pub struct VersionSettings {
    /// Where the version is said.
    pub of: VersionOf,
    /// What versions are compared by.
    pub order: VersionOrder,
    /// Which one is counted.
    pub choose: Choose,
}

/// Where the version of a protocol is said.
#[derive(Clone, Debug)]
pub enum VersionOf {
    /// In a column.
    Column(Spanned<ColumnName>),
    /// All protocols of the source have the same.
    Source(Version),
}

/// What versions are compared by.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VersionOrder {
    /// These values, the earliest first.
    Listed(Vec<String>),
    /// Their number.
    Number,
    /// Their day and time.
    Date,
}

/// Which version is counted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Choose {
    /// The latest one.
    Latest,
    /// This one and no other.
    Only(Rank),
}

/// The version of a protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// Its place among the versions.
    pub rank: Rank,
    /// As it stands in the file.
    pub text: String,
}

/// What versions are compared by. Only ranks of one order are ever compared: sources of one contest have one order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// The position in a list of versions.
    Listed(usize),
    /// A number.
    Number(u64),
    /// A day and time.
    Moment(DateTime),
}

impl VersionOrder {
    /// The version a text names.
    pub fn version(&self, cell: &str) -> Option<Version> {
        let rank = match self {
            Self::Listed(values) => Rank::Listed(values.iter().position(|value| value == cell)?),
            Self::Number => Rank::Number(saylau_sources::sheet::whole_number(cell.as_bytes())?),
            Self::Date => Rank::Moment(moment(cell)?),
        };
        Some(Version { rank, text: cell.to_owned() })
    }
}

/// A day, with or without a time, as `2004-09-19T21:30` or `19.09.2004 21:30`; a day alone is its first moment.
fn moment(cell: &str) -> Option<DateTime> {
    let (day, time) = cell.split_once([' ', 'T']).map_or((cell, None), |(day, time)| (day, Some(time.trim_start())));
    let day = saylau_sources::values::day(day)?;
    match time {
        None => Some(day.to_datetime(jiff::civil::Time::midnight())),
        Some(time) => Some(day.to_datetime(format!("{time:0>5}").parse().ok()?)),
    }
}

const LATEST: &str = "latest";

impl VersionsFormat {
    /// Creates the table that chooses the latest of the versions in `column`.
    pub fn latest(column: ColumnName, order: &VersionOrder) -> Self {
        let order = match order {
            VersionOrder::Listed(values) => values.clone(),
            VersionOrder::Number => vec!["number".to_owned()],
            VersionOrder::Date => vec!["date".to_owned()],
        };
        let (column, choose) = (Some(unspanned(column)), unspanned(LATEST.to_owned()));
        Self { column, value: None, order: order.into_iter().collect(), choose }
    }
}

/// Reads the table.
pub(super) fn read(file: &ElectionFile, format: Spanned<VersionsFormat>) -> Result<VersionSettings, Error> {
    let span = format.span();
    let format = format.into_inner();
    let order = match format.order.0.as_slice() {
        [one] if one.get_ref() == "number" => VersionOrder::Number,
        [one] if one.get_ref() == "date" => VersionOrder::Date,
        values => VersionOrder::Listed(listed(file, values)?),
    };
    let choose = match (format.choose.get_ref().as_str(), &order) {
        (LATEST, _) => Choose::Latest,
        (value, VersionOrder::Listed(_)) => {
            let version = order.version(value).ok_or_else(|| {
                file.complain(format.choose.span(), msg!("version-not-listed", value)).help(msg!("hint-choose-version"))
            })?;
            Choose::Only(version.rank)
        }
        (value, _) => {
            let message = msg!("only-latest-version", value);
            return Err(file.complain(format.choose.span(), message).help(msg!("hint-choose-latest")));
        }
    };
    let of = match (format.column, format.value) {
        (Some(column), None) => VersionOf::Column(column),
        (None, Some(value)) => {
            let unknown = || file.complain(value.span(), msg!("version-invalid", value = value.get_ref()));
            VersionOf::Source(order.version(value.get_ref()).ok_or_else(unknown)?)
        }
        _ => {
            return Err(file.complain(span, msg!("version-column-or-value")).help(msg!("hint-version-column")));
        }
    };
    Ok(VersionSettings { of, order, choose })
}

fn listed(file: &ElectionFile, values: &[Spanned<String>]) -> Result<Vec<String>, Error> {
    let mut listed: Vec<String> = Vec::new();
    for value in values {
        let text = value.get_ref();
        if listed.contains(text) || text == LATEST || text.is_empty() {
            return Err(file
                .complain(value.span(), msg!("version-order-invalid", text))
                .help(msg!("hint-version-order")));
        }
        listed.push(text.clone());
    }
    if listed.len() < 2 {
        let span = values.first().map_or(0..0, Spanned::span);
        return Err(file.complain(span, msg!("version-order-missing")).help(msg!("hint-list-versions")));
    }
    Ok(listed)
}

/// Versions of one contest's protocols are compared with each other, so the sources must agree about them.
pub(super) fn refuse_two_orders(file: &ElectionFile, sources: &[SourceSettings]) -> Result<(), Error> {
    let counted: Vec<_> = sources.iter().filter(|source| source.purpose == Purpose::Count).collect();
    for (at, source) in counted.iter().enumerate() {
        let Some(versions) = &source.versions else { continue };
        let other = counted[..at].iter().filter(|other| may_share(&other.contest, &source.contest));
        let differs = |other: &VersionSettings| (&other.order, &other.choose) != (&versions.order, &versions.choose);
        if other.filter_map(|other| other.versions.as_ref()).any(differs) {
            return Err(file
                .complain(source.columns_at.clone(), msg!("version-orders-differ"))
                .help(msg!("hint-same-order")));
        }
    }
    Ok(())
}

fn may_share(one: &ContestOf, other: &ContestOf) -> bool {
    match (one, other) {
        (ContestOf::Source(one), ContestOf::Source(other)) => one == other,
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn date(cell: &str) -> Option<Rank> {
        VersionOrder::Date.version(cell).map(|version| version.rank)
    }

    #[test]
    fn days_are_read_as_they_are_written_in_kazakhstan_and_as_the_standard_writes_them() {
        assert_eq!(date("19.09.2004 21:30"), date("2004-09-19T21:30:00"));
        assert_eq!(date("9.9.2004 9:05"), date("2004-09-09 09:05"));
        assert!(date("19.09.2004") < date("19.09.2004 00:01") && date("30.09.2004") < date("01.10.2004"));
        for wrong in ["", "09/10/2004", "31.02.2004", "19.09.04", "2004-09-19T21:30Z", "yesterday", "2004-09-19T25:00"]
        {
            assert_eq!(date(wrong), None, "{wrong}");
        }
    }
}
