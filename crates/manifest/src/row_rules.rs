//! Validates the keys that skip rows and set the number format.

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_sources::row_rules::{CellMatcher, Cells, Numbers, RowRules, SkipRule};
use toml::Spanned;

use super::ElectionFile;
use super::format::{NumbersFormat, SkipFormat};
use super::values::OneOrMany;

/// Builds the row rules from their keys.
pub(super) fn rules(
    file: &ElectionFile,
    skip_rows: Option<u64>,
    skip: Vec<Spanned<SkipFormat>>,
    numbers: Option<&Spanned<NumbersFormat>>,
    cells: Cells,
) -> Result<RowRules, Error> {
    Ok(RowRules {
        skip_rows: skip_rows.unwrap_or(0),
        skip: skip.into_iter().map(|rule| skip_rule(file, rule)).collect::<Result<_, _>>()?,
        numbers: self::numbers(file, numbers)?,
        cells,
        ..RowRules::default()
    })
}

/// Validates the number format.
pub(super) fn numbers(file: &ElectionFile, format: Option<&Spanned<NumbersFormat>>) -> Result<Numbers, Error> {
    let Some(format) = format else { return Ok(Numbers::default()) };
    let numbers = Numbers {
        thousands: separator_char(file, format.get_ref().thousands.as_ref(), &[' ', ',', '.', '\''])?,
        decimal: separator_char(file, format.get_ref().decimal.as_ref(), &['.', ','])?,
        share: format.get_ref().share,
        rounded: format.get_ref().rounded,
    };
    if numbers.thousands.is_some() && numbers.thousands == numbers.decimal {
        return Err(file.invalid(format, msg!("same-separator")));
    }
    Ok(numbers)
}

/// Validates a separator, which must be one of the `allowed` characters.
fn separator_char(
    file: &ElectionFile,
    mark: Option<&Spanned<String>>,
    allowed: &[char],
) -> Result<Option<char>, Error> {
    let Some(mark) = mark else { return Ok(None) };
    match mark.get_ref().parse() {
        Ok(letter) if allowed.contains(&letter) => Ok(Some(letter)),
        _ => {
            let listed = allowed.iter().map(|letter| format!("\"{letter}\"")).collect::<Vec<_>>().join(", ");
            Err(file.invalid(mark, msg!("invalid-number-mark", listed)))
        }
    }
}

fn skip_rule(file: &ElectionFile, rule: Spanned<SkipFormat>) -> Result<SkipRule, Error> {
    let span = rule.span();
    let SkipFormat { column, equals, starts_with, empty } = rule.into_inner();
    let texts = |texts: OneOrMany<String>| texts.0.into_iter().map(|text| text.into_inner().trim().to_owned());
    let fits = match (equals, starts_with, empty) {
        (Some(equals), None, None) if file.extra().flags.joins_lines => {
            CellMatcher::EqualsInOneLine(texts(equals).collect())
        }
        (Some(equals), None, None) => CellMatcher::Equals(texts(equals).collect()),
        (None, Some(starts), None) => CellMatcher::StartsWith(texts(starts).collect()),
        (None, None, Some(true)) => CellMatcher::Empty,
        _ => {
            return Err(file.error_at(span, msg!("skip-rule-invalid")).help(msg!("hint-several-skip-rules")));
        }
    };
    if matches!(&fits, CellMatcher::Equals(texts) | CellMatcher::EqualsInOneLine(texts) | CellMatcher::StartsWith(texts) if texts.iter().any(String::is_empty))
    {
        return Err(file.error_at(span, msg!("skip-text-empty")).help(msg!("hint-use-empty")));
    }
    Ok(SkipRule { column, fits })
}

impl NumbersFormat {
    /// Returns the key `numbers` for a format without shares, or `None` if numbers have only digits.
    pub fn from_numbers(numbers: Numbers) -> Option<Spanned<Self>> {
        let [thousands, decimal] = [numbers.thousands, numbers.decimal]
            .map(|mark| mark.map(|mark| crate::values::unspanned(mark.to_string())));
        (numbers != Numbers::default())
            .then(|| crate::values::unspanned(Self { thousands, decimal, share: false, rounded: numbers.rounded }))
    }
}
