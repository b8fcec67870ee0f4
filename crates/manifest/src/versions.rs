//! The `[source.versions]` table, which selects one of several protocols of a station.

use jiff::civil::DateTime;
use saylau_i18n::message::msg;
use toml::Spanned;

use super::ElectionFile;
use super::format::{Purpose, VersionsFormat};
use super::sources::{ContestSelector, SourceSettings};
use super::values::unspanned;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;

/// How to choose among several protocols of one station.
#[derive(Clone, Debug)]
pub struct VersionSettings {
    /// Where the version comes from.
    pub source: VersionSource,
    /// How versions are ordered.
    pub order: VersionOrder,
    /// Which version is counted.
    pub choose: VersionChoice,
}

/// Where a protocol's version comes from.
#[derive(Clone, Debug)]
pub enum VersionSource {
    /// A column.
    Column(Spanned<ColumnName>),
    /// One version for all protocols of the source.
    Fixed(Version),
}

/// How versions are ordered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VersionOrder {
    /// In the listed order, earliest first.
    Listed(Vec<String>),
    /// Numerically.
    Number,
    /// By date and time.
    Date,
}

/// Which version is counted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VersionChoice {
    /// The latest one.
    Latest,
    /// Only this version.
    Only(Rank),
}

/// The version of a protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// The sort key.
    pub rank: Rank,
    /// The text from the file.
    pub text: String,
}

/// The sort key of a version. Different variants are never compared, because all sources of a contest have the same
/// order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// An index into the listed versions.
    Listed(usize),
    /// A number.
    Number(u64),
    /// A date and time.
    Moment(DateTime),
}

impl VersionOrder {
    /// Parses a version.
    pub fn version(&self, cell: &str) -> Option<Version> {
        let rank = match self {
            Self::Listed(values) => Rank::Listed(values.iter().position(|value| value == cell)?),
            Self::Number => Rank::Number(saylau_sources::sheet::whole_number(cell.as_bytes())?),
            Self::Date => Rank::Moment(parse_datetime(cell)?),
        };
        Some(Version { rank, text: cell.to_owned() })
    }
}

/// Parses a date with an optional time, such as `2004-09-19T21:30` or `19.09.2004 21:30`. The time defaults to
/// midnight.
fn parse_datetime(cell: &str) -> Option<DateTime> {
    let (day, time) = cell.split_once([' ', 'T']).unwrap_or((cell, "00:00"));
    let time = format!("{:0>5}", time.trim_start()).parse().ok()?;
    // Stored elections were counted without short years and the names of months.
    if day.contains(char::is_alphabetic)
        || (day.contains(['.', '/']) && !day.split(['.', '/']).any(|part| part.len() == 4))
    {
        return None;
    }
    Some(saylau_sources::values::day(day)?.to_datetime(time))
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

/// Validates the `[source.versions]` table.
pub(super) fn read(file: &ElectionFile, format: Spanned<VersionsFormat>) -> Result<VersionSettings, Error> {
    let span = format.span();
    let format = format.into_inner();
    let order = match format.order.0.as_slice() {
        [one] if one.get_ref() == "number" => VersionOrder::Number,
        [one] if one.get_ref() == "date" => VersionOrder::Date,
        values => VersionOrder::Listed(listed(file, values)?),
    };
    let choose = match (format.choose.get_ref().as_str(), &order) {
        (LATEST, _) => VersionChoice::Latest,
        (value, VersionOrder::Listed(_)) => {
            let version = order.version(value).ok_or_else(|| {
                file.invalid(&format.choose, msg!("version-not-listed", value)).help(msg!("hint-choose-version"))
            })?;
            VersionChoice::Only(version.rank)
        }
        (value, _) => {
            let message = msg!("only-latest-version", value);
            return Err(file.invalid(&format.choose, message).help(msg!("hint-choose-latest")));
        }
    };
    let source = match (format.column, format.value) {
        (Some(column), None) => VersionSource::Column(column),
        (None, Some(value)) => {
            let unknown = || file.invalid(&value, msg!("version-invalid", value = value.get_ref()));
            VersionSource::Fixed(order.version(value.get_ref()).ok_or_else(unknown)?)
        }
        _ => {
            return Err(file.error_at(span, msg!("version-column-or-value")).help(msg!("hint-version-column")));
        }
    };
    Ok(VersionSettings { source, order, choose })
}

fn listed(file: &ElectionFile, values: &[Spanned<String>]) -> Result<Vec<String>, Error> {
    let mut listed: Vec<String> = Vec::new();
    for value in values {
        let text = value.get_ref();
        if listed.contains(text) || text == LATEST || text.is_empty() {
            return Err(file.invalid(value, msg!("version-order-invalid", text)).help(msg!("hint-version-order")));
        }
        listed.push(text.clone());
    }
    if listed.len() < 2 {
        let span = values.first().map_or(0..0, Spanned::span);
        return Err(file.error_at(span, msg!("version-order-missing")).help(msg!("hint-list-versions")));
    }
    Ok(listed)
}

/// Checks that all sources of a contest agree on `order` and `choose`, because their versions are compared with each
/// other.
pub(super) fn check_consistent_order(file: &ElectionFile, sources: &[SourceSettings]) -> Result<(), Error> {
    let counted: Vec<_> = sources.iter().filter(|source| source.purpose == Purpose::Count).collect();
    for (index, source) in counted.iter().enumerate() {
        let Some(versions) = &source.versions else { continue };
        let other = counted[..index].iter().filter(|other| match source.contest {
            ContestSelector::Fixed(contest) => other.contest.may_cover(contest),
            _ => true,
        });
        let differs = |other: &VersionSettings| (&other.order, &other.choose) != (&versions.order, &versions.choose);
        if other.filter_map(|other| other.versions.as_ref()).any(differs) {
            return Err(file
                .error_at(source.columns_span.clone(), msg!("version-orders-differ"))
                .help(msg!("hint-same-order")));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn date(cell: &str) -> Option<Rank> {
        VersionOrder::Date.version(cell).map(|version| version.rank)
    }

    #[test]
    fn parses_local_and_iso_dates() {
        assert_eq!(date("19.09.2004 21:30"), date("2004-09-19T21:30:00"));
        assert_eq!(date("9.9.2004 9:05"), date("2004-09-09 09:05"));
        assert!(date("19.09.2004") < date("19.09.2004 00:01") && date("30.09.2004") < date("01.10.2004"));
        for invalid in
            ["", "09/10/2004", "31.02.2004", "19.09.04", "2004-09-19T21:30Z", "yesterday", "2004-09-19T25:00"]
        {
            assert_eq!(date(invalid), None, "{invalid}");
        }
    }
}
