//! Parses figures, decimals and dates as people write them, in tables and in options.

use jiff::civil::Date;
use rust_decimal::Decimal;

use crate::row_rules::{Numbers, SPACES};

/// Returns the ways of writing whole numbers, the plainest first.
pub fn formats() -> impl Iterator<Item = Numbers> {
    let with_decimals =
        |thousands| [None, Some('.'), Some(',')].map(|decimal| Numbers { thousands, decimal, ..Numbers::default() });
    // `1.000` is a thousand, and not one with three decimals.
    let all = [None, Some(' '), Some(','), Some('.'), Some('\'')].map(with_decimals);
    let by_decimal = (0..3).flat_map(move |decimal| all.map(|formats| formats[decimal]));
    by_decimal.filter(|format| format.decimal.is_none() || format.decimal != format.thousands)
}

/// Parses a whole number, which may have thousands separators and decimals that are zero.
pub fn figure(text: &str) -> Option<u64> {
    let text = text.trim().as_bytes();
    text.first().filter(|first| first.is_ascii_digit())?;
    formats().find_map(|format| format.whole_number(text))
}

/// Parses a number that is not negative and may have decimals, thousands separators and a percent sign.
pub fn decimal(text: &str, has_decimal_comma: bool) -> Option<Decimal> {
    if let Some(whole) = Numbers::default().whole_number(text.as_bytes()) {
        return Some(whole.into());
    }
    let (point, thousands) = if has_decimal_comma { (',', '.') } else { ('.', ',') };
    let text = text.trim_end_matches('%').trim();
    let (whole, fraction) = text.split_once(point).unwrap_or((text, ""));
    let groups = || whole.split(|letter| letter == thousands || SPACES.contains(&letter));
    let is_number = groups().skip(1).all(|group| group.len() == 3)
        && groups().chain([fraction]).flat_map(str::bytes).all(|byte| byte.is_ascii_digit());
    is_number.then(|| Decimal::from_str_exact(&groups().chain([".", fraction]).collect::<String>()).ok())?
}

/// Parses a percentage such as `7`, `7.5` or `7,5 %`.
pub fn percentage(text: &str) -> Option<Decimal> {
    decimal(text, text.contains(','))
}

/// The names of the months in dates, in English, Russian and Kazakh.
const MONTHS: [&str; 12] = [
    "january января қаңтар",
    "february февраля ақпан",
    "march марта наурыз",
    "april апреля сәуір",
    "may мая мамыр",
    "june июня маусым",
    "july июля шілде",
    "august августа тамыз",
    "september сентября қыркүйек",
    "october октября қазан",
    "november ноября қараша",
    "december декабря желтоқсан",
];

/// Parses a leading date such as `10 January 1999`, `Jan 10, 1999` or `10-Jan-1999`, and returns it with its length.
fn named_day(text: &str) -> Option<(Date, usize)> {
    let mut parts = text.split([' ', '-', ',', '.']).filter(|part| !part.is_empty());
    let [first, second, year] = [parts.next()?, parts.next()?, parts.next()?];
    let (day, month) = if first.starts_with(char::is_numeric) { (first, second) } else { (second, first) };
    let (day, number) = (day.parse().ok()?, full_year(year)?);
    let month = month.to_lowercase();
    let (month, _) = (1..)
        .zip(MONTHS)
        .find(|(_, names)| names.split(' ').any(|name| name.starts_with(&month) && month.chars().count() > 2))?;
    Some((Date::new(number, month, day).ok()?, text.substr_range(year)?.end))
}

/// Parses a year of four digits, or of two as POSIX does: 69 is 1969, and 68 is 2068.
fn full_year(text: &str) -> Option<i16> {
    match (text.len(), text.parse().ok()?) {
        (4, year) => Some(year),
        (2, year @ 69..) => Some(1900 + year),
        (2, year @ 0..) => Some(2000 + year),
        _ => None,
    }
}

/// Parses the number by which a spreadsheet stores a day from 1982 to 2064, with or without a time.
pub fn spreadsheet_day(text: &str) -> Option<Date> {
    let number: i32 = text.split(['.', ',']).next()?.parse().ok().filter(|number| (30_000..60_000).contains(number))?;
    Date::constant(1899, 12, 30).checked_add(jiff::Span::new().days(number)).ok()
}

/// Returns the part of a timestamp before its time of day.
pub fn day_part(text: &str) -> &str {
    named_day(text).map_or_else(
        || text.split([' ', 'T']).next().unwrap_or(text).trim_end_matches(','),
        |(_, length)| &text[..length],
    )
}

/// Returns the days that a date or timestamp can mean: two if the month may come first.
pub fn days(text: &str) -> Vec<Date> {
    if let Some((day, _)) = named_day(text.trim()) {
        return vec![day];
    }
    let day = day_part(text.trim());
    let parts: Vec<&str> = day.split(['-', '.', '/']).collect();
    let orders = match parts[..] {
        [year, month, day] if year.len() == 4 => vec![(year, month, day)],
        [first, second, year] if day.contains('/') => {
            vec![(year, second, first), (year, first, second)]
        }
        [first, month, year] if day.len() == 8 && first.len() == 2 && year.len() == 2 && day.contains('.') => {
            vec![(year, month, first)]
        }
        [day, month, year] if year.len() == 4 => vec![(year, month, day)],
        _ => Vec::new(),
    };
    let date = |(year, month, day): (&str, &str, &str)| {
        Date::new(full_year(year)?, month.parse().ok()?, day.parse().ok()?).ok()
    };
    let mut days: Vec<Date> = orders.into_iter().filter_map(date).collect();
    days.dedup();
    days
}

/// Parses a date such as `2004-09-19` or `19.09.2004`, unless it can mean two days.
pub fn day(text: &str) -> Option<Date> {
    if let [day] = days(text)[..] { Some(day) } else { text.parse().ok() }
}

/// Returns the moment that a timestamp means if the day comes before the month, and if it comes after it. Each is in
/// seconds since the year 0.
pub fn moments(text: &str) -> Option<[i64; 2]> {
    const DAY: i64 = 86_400;
    let (text, midnight) = (text.trim(), |day: Date| day.duration_since(Date::ZERO).as_secs());
    if let Ok(moment) = text.parse::<jiff::Timestamp>() {
        return Some([midnight(Date::constant(1970, 1, 1)) + moment.as_second(); 2]);
    }
    if let Some(day) = spreadsheet_day(text) {
        let seconds = (decimal(text, text.contains(','))?.fract() * Decimal::from(DAY)).round();
        return Some([midnight(day) + i64::try_from(seconds).ok()?; 2]);
    }
    let (days, seconds) = (days(text), time_of_day(&text[day_part(text).len()..])?);
    Some([days.first()?, days.last()?].map(|day| midnight(*day) + seconds))
}

/// Parses a time such as `21:05` or `9:05:30 PM GMT+5` as seconds since midnight, ignoring its zone.
fn time_of_day(text: &str) -> Option<i64> {
    let words = || text.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty());
    let half = words().find_map(|word| ["am", "pm"].into_iter().position(|half| word.eq_ignore_ascii_case(half)));
    // Another word may be the afternoon in another language.
    let is_known =
        |word: &str| matches!(word, "am" | "pm" | "at" | "г") || word.bytes().all(|byte| byte.is_ascii_uppercase());
    words().all(is_known).then_some(())?;
    let clock = text.trim_start_matches(|letter: char| !letter.is_ascii_digit());
    let clock = clock.split(|letter: char| !(letter.is_ascii_digit() || matches!(letter, ':' | '.'))).next()?;
    let mut parts = clock.split([':', '.']).map(|part| if part.is_empty() { Ok(0) } else { part.parse::<u8>() });
    let [hour, minute, second] = [(); 3].map(|()| parts.next().unwrap_or(Ok(0)).ok().map(i64::from));
    let hour = half.map_or(hour?, |half| hour.unwrap_or(0) % 12 + if half == 0 { 0 } else { 12 });
    Some(hour * 3600 + minute? * 60 + second?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_may_have_separators_and_zero_decimals() {
        let figures = ["1 234", "1,234", "1.234", "1 885,00", "12.0", "12.5", "4O", "-3"].map(figure);
        assert_eq!(figures, [Some(1234), Some(1234), Some(1234), Some(1885), Some(12), None, None, None]);
    }

    #[test]
    fn decimals_are_exact() {
        let parse = |text, comma| decimal(text, comma).map(|number| number.to_string());
        assert_eq!(parse("1.200,35", true).unwrap(), "1200.35");
        assert_eq!(parse("1,200", false).unwrap(), "1200");
        assert_eq!(percentage("7,5 %"), percentage("7.5"));
        for wrong in ["", ".", "%", "-1", "1_0", "1e3", "1,20", "1.2.3"] {
            assert_eq!(parse(wrong, false), None, "{wrong}");
        }
    }

    #[test]
    fn days_are_read_in_their_usual_forms() {
        let right = Some(Date::constant(1999, 1, 24));
        for text in [
            "24.01.99",
            "1/24/99",
            "24 Jan 1999",
            "January 24, 1999 10:15",
            "24-Jan-99",
            "24 января 1999",
            "24 қаңтар 1999",
        ] {
            assert_eq!(day(text), right, "{text}");
        }
        assert_eq!(spreadsheet_day("36184.5"), right);
        assert_eq!(day_part("24 Jan 1999 10:15"), "24 Jan 1999");
        assert_eq!(["1-1-19", "1.2.10", "Marion 12-34"].map(day), [None; 3]);
    }

    #[test]
    fn timestamps_are_read_in_their_usual_forms() {
        let since = |text| Some(moments(text)?.map(|moment| moment - moments("2024-06-09").unwrap()[0]));
        for text in [
            "2024/06/09 6:00:00 PM GMT+5",
            "09.06.2024 18:00",
            "2024-06-09T18:00:00.250",
            "2024-06-09T23:00:00+05:00",
            "June 9, 2024 at 6:00 pm",
            "45452.75",
        ] {
            assert_eq!(since(text), Some([18 * 3600; 2]), "{text}");
        }
        assert_eq!(since("6/9/2024 12:00:05 AM"), Some([89 * 86_400 + 5, 5]));
        assert_eq!(["18:00", "9/6/2024 6:00 p. m.", ""].map(since), [None; 3]);
    }

    #[test]
    fn ambiguous_date_is_rejected() {
        let days = ["2004-09-19", "19.9.2004", "9/19/2004", "3/4/2004", "31.02.2004", "3/4/04"].map(day);
        let right = Some(Date::constant(2004, 9, 19));
        assert_eq!(days, [right, right, right, None, None, None]);
    }
}
