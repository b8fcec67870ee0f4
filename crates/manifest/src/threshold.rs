//! Parses and formats thresholds, for `election.toml` and the command line.

use rust_decimal::Decimal;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_sources::error::Error;
use saylau_sources::values::percentage;
use saylau_tally::share::{Ratio, RatioError, Threshold};
use toml::Spanned;

use crate::ElectionFile;
use crate::format::ThresholdFormat;
use crate::values::unspanned;

/// The help text for an invalid share.
pub const HELP: Message = msg!("hint-share-format");

/// Parses the value of an option, such as `7,5`, `5%`, `>1/2` or `>=2/3`.
///
/// # Errors
///
/// Returns an error unless `text` is a percentage or a fraction between 0 and 1.
pub fn parse(text: &str) -> Result<Threshold, Message> {
    let text = text.trim().trim_start_matches(">=").trim_end_matches('%');
    match text.strip_prefix('>') {
        Some(share) => parse_share(share).map(Threshold::MoreThan),
        None => parse_share(text).map(Threshold::NotLessThan),
    }
}

/// Formats a threshold in the syntax that [`parse`] accepts.
pub fn format(threshold: Threshold) -> String {
    let sign = if matches!(threshold, Threshold::MoreThan(_)) { ">" } else { "" };
    format!("{sign}{}", format_share(threshold.ratio()))
}

/// Formats a share as a percentage if that is exact, and otherwise as a fraction.
pub fn format_share(share: Ratio) -> String {
    let percent =
        (Decimal::ONE_HUNDRED * Decimal::from(share.numerator()) / Decimal::from(share.denominator())).round_dp(2);
    if Ratio::from_percent(percent) == Ok(share) { percent.normalize().to_string() } else { share.to_string() }
}

fn parse_share(text: &str) -> Result<Ratio, Message> {
    let text = text.trim();
    let ratio = if text.contains('/') {
        text.parse()
    } else {
        Ratio::from_percent(percentage(text).or_else(|| text.parse().ok()).ok_or_else(|| msg!("invalid-share", text))?)
    };
    let at_most_whole =
        |ratio: Ratio| (ratio.numerator() <= ratio.denominator()).ok_or(RatioError::MoreThanWhole).map(|()| ratio);
    ratio.and_then(at_most_whole).map_err(|error| error.to_message())
}

pub(crate) fn read(file: &ElectionFile, format: &Spanned<ThresholdFormat>) -> Result<Threshold, Error> {
    let share =
        |text: &Spanned<String>| parse_share(text.get_ref()).map_err(|message| file.invalid(text, message).help(HELP));
    match format.get_ref() {
        ThresholdFormat { more_than: Some(text), not_less_than: None } => share(text).map(Threshold::MoreThan),
        ThresholdFormat { more_than: None, not_less_than: Some(text) } => share(text).map(Threshold::NotLessThan),
        _ => Err(file.invalid(format, msg!("invalid-threshold"))),
    }
}

impl From<Threshold> for ThresholdFormat {
    fn from(threshold: Threshold) -> Self {
        let share = Some(unspanned(format_share(threshold.ratio())));
        match threshold {
            Threshold::MoreThan(_) => Self { more_than: share, not_less_than: None },
            Threshold::NotLessThan(_) => Self { more_than: None, not_less_than: share },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn format_round_trips() {
        for (text, formatted) in
            [("7,5", "7.5"), ("5%", "5"), (">1/2", ">50"), (">=2/3", "2/3"), ("0", "0"), ("0.125", "1/800")]
        {
            assert_eq!(format(parse(text).unwrap()), formatted);
            assert_eq!(parse(formatted), parse(text));
        }
        for text in ["", "seven", "101", "3/2", "1/0", "-1"] {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
