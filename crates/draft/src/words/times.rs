//! Parses dates, and timestamps well enough to put them in order.

use jiff::civil::Date;

use super::{has_digit, is_all, phrase_index, words_of_name};

/// The highest day of a month; a greater number in a date is the year.
const LAST_DAY: u32 = 31;

/// A sortable timestamp: year, month, day and second of the day.
type Moment = [u32; 4];

/// Parses each cell as a timestamp. If day-first and month-first both fit, picks the one with the shorter time span.
pub fn moments(cells: &[&str]) -> Vec<Option<Moment>> {
    let reading = |is_month_first: bool| cells.iter().map(|cell| moment(cell, is_month_first)).collect::<Vec<_>>();
    let badness = |moments: &Vec<Option<Moment>>| {
        let days = || moments.iter().flatten().map(|[year, month, day, _]| (12 * year + month) * 31 + day);
        (cells.len() - days().count(), days().max().unwrap_or(0) - days().min().unwrap_or(0))
    };
    [reading(false), reading(true)].into_iter().min_by_key(badness).unwrap_or_default()
}

fn numbers(text: &str) -> Vec<u32> {
    text.split(|sign: char| !sign.is_ascii_digit()).filter_map(|part| part.parse::<u16>().ok()).map(u32::from).collect()
}

/// Parses one timestamp. `is_month_first` decides an ambiguous date such as `5/6/24`.
fn moment(cell: &str, is_month_first: bool) -> Option<Moment> {
    let before_hour = |colon: usize| cell[..colon].trim_end_matches(|sign: char| sign.is_ascii_digit()).len();
    let (day, time) = cell.split_at(cell.find(':').map_or(cell.len(), before_hour));
    let time = time.split(['+', '-']).next().unwrap_or_default();
    let clock = numbers(time.split_whitespace().next().unwrap_or_default());
    let [mut hour, minute, second] = [0, 1, 2].map(|at| clock.get(at).copied().unwrap_or(0));
    let letters = cell.to_lowercase().replace(['.', ' ', '\u{a0}', '\u{202f}'], "");
    let says = |words: &[&str]| words.iter().any(|word| letters.contains(word));
    if says(&["pm", "오후", "午後", "下午"]) {
        hour = hour % 12 + 12;
    } else if says(&["am", "오전", "午前", "上午"]) && hour == 12 {
        hour = 0;
    }
    let named =
        day.split(|sign: char| !sign.is_alphabetic()).filter_map(|word| phrase_index(word, "month")).next_back();
    let [year, month, day] = match (&numbers(day)[..], named.and_then(|place| u32::try_from(place + 1).ok())) {
        ([], None) if !time.is_empty() => [0, 1, 1],
        (&[year, day], Some(month)) if year > LAST_DAY => [year, month, day],
        (&[year, month, day], _) if year > LAST_DAY => [year, month, day],
        // In dates with points, the day always comes first.
        (&[month, one, year], _) if is_month_first && !day.contains('.') => [year, month, one],
        (&[day, year], Some(month)) | (&[day, month, year], _) => [year, month, day],
        _ => return None,
    };
    ((1..=12).contains(&month) && day <= LAST_DAY).then_some([
        year % 100,
        month,
        day,
        (60 * hour + minute) * 60 + second,
    ])
}
/// Only a number above this is taken for the year of a date.
const YEAR_FLOOR: i16 = 1900;

/// The dates that a cell may mean: `1/2/1999` gives both 1 February and 2 January.
pub fn days_in(cell: &str) -> impl Iterator<Item = Date> {
    let day = cell.split([' ', 'T']).next().unwrap_or_default();
    let parts: Option<Vec<i16>> = day.split(['-', '.', '/']).map(|part| part.parse().ok()).collect();
    let orders = match parts.as_deref() {
        Some(&[year, month, day]) if year > YEAR_FLOOR => vec![(year, month, day)],
        Some(&[one, other, year]) if year > YEAR_FLOOR => vec![(year, other, one), (year, one, other)],
        _ => Vec::new(),
    };
    orders
        .into_iter()
        .filter_map(|(year, month, day)| Date::new(year, month.try_into().ok()?, day.try_into().ok()?).ok())
}

/// Whether a cell is a date, or has a day beside the name of a month.
pub fn names_day(cell: &str) -> bool {
    let is_day = |word: &str| word.trim_end_matches(',').parse().is_ok_and(|day: u8| (1..=31).contains(&day));
    let words: Vec<&str> = cell.split(' ').collect();
    let is_written =
        |pair: &[&str]| pair.iter().any(|word| is_day(word)) && pair.iter().any(|word| is_all(word, "month"));
    // Besides the month, only a weekday or the word for a year.
    let is_short = words.iter().filter(|word| !has_digit(word)).count() <= 2;
    days_in(cell).next().is_some() || (is_short && words.windows(2).any(is_written))
}

/// Whether a text has a day among its words, as `Held on 2 March` does.
pub fn has_day(text: &str) -> bool {
    let words: Vec<&str> = text.split(' ').collect();
    names_day(text) || words.windows(1).chain(words.windows(2)).any(|words| names_day(&words.join(" ")))
}

/// Whether a text has the day and the month of a `date` side by side, in either order: `Votes 24 Oct`, `24.10.1999`.
pub(crate) fn has_date(text: &str, date: Date) -> bool {
    let text = words_of_name(text);
    let words: Vec<&str> = text.split(' ').collect();
    let is_day = |word: &str| word.parse() == Ok(date.day());
    let is_month = |word: &str| {
        word.parse() == Ok(date.month()) || phrase_index(word, "month").map(|at| at + 1) == date.month().try_into().ok()
    };
    words.windows(2).any(|pair| (is_day(pair[0]) && is_month(pair[1])) || (is_month(pair[0]) && is_day(pair[1])))
}

/// Whether a cell is like `Date: 2 March`. It may stand both above and below the ballots, and is no name that recurs.
pub fn is_date_field(cell: &str) -> bool {
    cell.split_once(": ").is_some_and(|(label, _)| super::header_role(label) == Some(saylau_statement::Role::Time))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_later_of_two_times_is_known_in_any_locale() {
        for cells in [
            ["05/13/2024 09:15:00 AM", "05/18/2024 09:14:00 AM"],
            ["31/05/2024 9:00", "01/06/2024 8:00"],
            ["5/31/24 9:00", "6/1/24 8:00"],
            ["31.05.24 9:00", "01.06.24 8:00"],
            ["12/31/2023 11:00 pm", "1/1/2024 12:05 am"],
            ["2024/05/13 11:00:00 a.m. GMT+5", "2024/05/13 1:00:00 p.m. GMT+5"],
            ["2024-05-13T09:00:00+05:00", "2024-05-13T09:00:01+05:00"],
            ["Apr 30, 2024 9:00 AM", "May 1, 2024 8:00 AM"],
            ["31 мая 2024 г., 9:00", "1 июня 2024 г., 8:00"],
            ["2024. 5. 13. 오전 11:00:00", "2024. 5. 13. 오후 1:00:00"],
            ["9:59", "10:00"],
        ] {
            let moments = moments(&cells);
            assert!(moments[0].is_some() && moments[0] < moments[1], "{cells:?}");
        }
    }
}
