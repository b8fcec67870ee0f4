//! Parses options by their command-line names.

use std::ops::RangeInclusive;

use saylau_i18n::message::{Message, msg};
use saylau_i18n::shell::shell_word;
use saylau_manifest::threshold;
use saylau_sources::form::Keep;
use saylau_tally::Threshold;

use super::{Argument, ReadOptions};
use crate::questions::Check;
use crate::questions::joined::SEVERAL_NAMES;
use crate::table::filter::RowFilter;

/// Returns the error for a value that an option does not take.
pub fn invalid_value(option: &str, text: &str) -> Message {
    msg!("invalid-option-value", option, text)
}

/// Parses the value of a flag: `yes`, `true`, `no` or `false`.
pub fn parse_flag(text: &str) -> Option<bool> {
    match text {
        "yes" | "true" => Some(true),
        "no" | "false" => Some(false),
        _ => None,
    }
}

/// Splits `NAME=VALUE`, or returns a value that has no name. The name may contain `=`, and a share may begin with `>=`.
pub fn split_name(text: &str) -> (Option<&str>, &str) {
    match text.rsplit_once("=>=").or_else(|| text.rsplit_once('=')) {
        Some((name, value)) if !matches!(name.trim(), "" | ">") => (Some(name.trim()), value.trim()),
        _ => (None, text),
    }
}

/// Parses `share`, which is the `text` of an option or a part of it.
///
/// # Errors
///
/// Returns an error if it is not a share.
pub fn parse_threshold(option: &str, text: &str, share: &str) -> Result<Threshold, Message> {
    let text = format!("--{option} {}", shell_word(text));
    threshold::parse(share).map_err(|detail| msg!("code-with-detail-and-help", text, detail, help = threshold::HELP))
}

/// Returns the `threshold` that an option gives as `share`.
///
/// # Errors
///
/// Returns an error for a decimal fraction such as `0.67`, which as a percentage is no majority or quorum.
pub fn require_percent(option: &str, share: &str, threshold: Threshold) -> Result<Threshold, Message> {
    let ratio = threshold.ratio();
    let is_small = ratio.numerator() > 0 && u128::from(ratio.numerator()) * 100 <= u128::from(ratio.denominator());
    if is_small && share.contains(['.', ',']) && !share.contains('%') {
        return Err(msg!("share-may-be-fraction", option, share));
    }
    Ok(threshold)
}

impl ReadOptions {
    /// Sets an option by its command-line name, without the dashes.
    ///
    /// # Errors
    ///
    /// Returns an error if `option` is not a reading option, or does not accept `text`.
    pub fn set(&mut self, option: &str, text: &str) -> Result<(), Message> {
        let (owned, invalid) = (text.to_owned(), || invalid_value(option, text));
        let pair = || text.split_once('=').filter(|(column, _)| !column.trim().is_empty()).ok_or_else(invalid);
        match option {
            "contest" => self.contest = Some(owned),
            "column" => self.columns.push(owned),
            "encoding" => self.encoding = Some(owned),
            "member" => self.member = Some(owned),
            "sheet" => self.sheet = Some(owned),
            "header" => self.header = Some(parse_lines(text)?),
            "missing" if text == "zero" => self.is_missing_zero = true,
            "missing" => return Err(invalid()),
            "confirm" => self.confirmed.push(parse_confirmation(text)?),
            "only" => self.filters.push(pair().map(|(column, value)| RowFilter::only(column, value))?),
            "skip" => self.filters.push(pair().map(|(column, value)| RowFilter::skip(column, value))?),
            "strict" => self.is_strict = parse_flag(text).ok_or_else(invalid)?,
            "invalid" => self.invalid.push(owned),
            "same" => self.same.push(Argument::parse_same(text).ok_or_else(invalid)?),
            "keep" => {
                let keep = [Keep::First, Keep::Last, Keep::Every].into_iter().find(|keep| keep.name() == text);
                self.keep = Some(keep.ok_or_else(invalid)?);
            }
            _ => return Err(msg!("unknown-option", option)),
        }
        Ok(())
    }
}

/// Parses `N`, `N-M`, or `0` for no lines.
fn parse_lines(text: &str) -> Result<RangeInclusive<u64>, Message> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    match (first.trim().parse(), last.trim().parse()) {
        (Ok(first), Ok(last)) if first <= last && (first > 0 || last == 0) => Ok(first..=last),
        _ => Err(msg!("invalid-header-option", value = text)),
    }
}

fn parse_confirmation(text: &str) -> Result<String, Message> {
    let (key, subject) = text.split_once('=').unzip();
    let key = key.unwrap_or(text);
    let is_known = Check::ALL.iter().any(|check| check.code() == key)
        || (subject.is_some() && ["name", "column", "value", SEVERAL_NAMES].contains(&key));
    is_known.then(|| text.to_owned()).ok_or_else(|| msg!("invalid-confirm-option", value = text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(option: &str, text: &str) -> Option<ReadOptions> {
        let mut options = ReadOptions::default();
        options.set(option, text).ok().map(|()| options)
    }

    #[test]
    fn parses_header_lines() {
        for (text, lines) in [("3", 3..=3), ("3-4", 3..=4), ("0", 0..=0)] {
            assert_eq!(set("header", text).unwrap().header, Some(lines));
        }
        for text in ["", "4-3", "0-2", "-1", "first"] {
            assert_eq!(set("header", text), None, "{text}");
        }
    }

    #[test]
    fn accepts_only_known_confirmations() {
        for text in ["other-day", "station-is-total=7", "name=A=B", "column=Notes", "value="] {
            assert_eq!(set("confirm", text).unwrap().confirmed, [text]);
        }
        for text in ["", "name", "everything", "row=3"] {
            assert_eq!(set("confirm", text), None, "{text}");
        }
    }
}
