//! Parses numbers and dates in the formats that publishers use.

use saylau_columns::cell::has_only_digits;

/// The numeric format of a cell.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NumberFormat {
    /// An unambiguous whole number.
    Whole(u64),
    /// `1.234`, which is 1234 in some countries and a decimal in others.
    Dotted(u64),
    /// A number that cannot be a count: a fraction, a percentage, a negative or a rounded number.
    NotACount,
    Text,
}

/// Parses a cell as a number, allowing thousands separators, non-Latin digits and scientific notation.
pub(super) fn parse_number(text: &str) -> NumberFormat {
    let full_width: String;
    let text = if text.is_ascii() {
        text
    } else {
        full_width = text.chars().map(plain_digit).collect();
        &full_width
    };
    let Some(first) = text.bytes().next() else { return NumberFormat::Text };
    if !first.is_ascii_digit() && !matches!(first, b'-' | b'.' | b',') {
        return NumberFormat::Text;
    }
    if let Some(number) = digits(text).or_else(|| text.strip_suffix('.').and_then(digits)) {
        return NumberFormat::Whole(number);
    }
    let (body, percent) = match text.strip_suffix('%') {
        Some(rest) => (rest.strip_suffix(' ').unwrap_or(rest), true),
        None => (text, false),
    };
    let unsigned = body.strip_prefix('-').unwrap_or(body);
    if percent || unsigned.len() < body.len() {
        return if split_decimal(unsigned).is_some() || digits(unsigned).is_some() {
            NumberFormat::NotACount
        } else {
            NumberFormat::Text
        };
    }
    if let Some(number) = parse_grouped(text, &[' ', ',', '\'', '’']).or_else(|| parse_lakhs(text)) {
        return NumberFormat::Whole(number);
    }
    if let Some(number) = parse_grouped(text, &['.']) {
        return NumberFormat::Dotted(number);
    }
    // Statistics programs write `1e3` and `1e+05`.
    let short = text.split_once('e').map(|(digits, power)| (digits, power.strip_prefix('+').unwrap_or(power)));
    if let Some(number) = text.split_once('E').or(short).and_then(|(digits, power)| parse_scientific(digits, power)) {
        return NumberFormat::Whole(number);
    }
    if let Some((number, power)) = text.split_once("E+")
        && number.find('.') == Some(1)
        && power.parse() == Ok(number.len() - 2)
    {
        return parse_scientific(number, power).map_or(NumberFormat::Text, NumberFormat::Whole);
    }
    // Spreadsheets round to `1.34E+05`, which has lost digits. `1.34E+02` is exact and was handled above.
    let short = text.split_once("E+").or_else(|| text.split_once("E-"));
    if short.is_some_and(|(digit, power)| {
        digits(power).is_some() && (split_decimal(digit).is_some() || digits(digit).is_some())
    }) {
        return NumberFormat::NotACount;
    }
    match split_decimal(text) {
        Some((whole, behind)) => near_whole(whole, behind).map_or(NumberFormat::NotACount, NumberFormat::Whole),
        None => NumberFormat::Text,
    }
}

/// The digit zero in full-width, Arabic, Persian, Devanagari, Bengali, Thai, Burmese and Khmer script. The other nine
/// digits follow each in Unicode.
const ZEROS: [char; 8] = ['０', '\u{660}', '\u{6f0}', '०', '০', '๐', '၀', '០'];

/// Maps a digit, space, thousands separator or minus sign of any script or width to its ASCII form.
fn plain_digit(letter: char) -> char {
    let digit = |zero: char| char::from_digit(u32::from(letter).checked_sub(zero.into())?, 10);
    match letter {
        _ if letter.is_numeric() => ZEROS.into_iter().find_map(digit).unwrap_or(letter),
        '\u{66c}' => ',',
        '\u{a0}' | '\u{202f}' | '\u{2009}' => ' ',
        '−' => '-',
        _ => letter,
    }
}

/// The largest number that is accepted as a count.
const LARGEST: u64 = 1 << 54;

fn digits(text: &str) -> Option<u64> {
    let number = (!text.is_empty() && has_only_digits(text)).then(|| text.parse().ok());
    number.flatten().filter(|number| *number <= LARGEST)
}

/// Parses a number whose groups of three digits are separated by one of `marks`.
fn parse_grouped(text: &str, marks: &[char]) -> Option<u64> {
    let mut parts = text.split(marks);
    let first = parts.next().filter(|first| (1..=3).contains(&first.len()))?;
    let mut number = digits(first)?;
    let mut more = false;
    for part in parts {
        number = number.checked_mul(1000)?.checked_add(digits(part).filter(|_| part.len() == 3)?)?;
        more = true;
    }
    more.then_some(number)
}

/// Parses a number with Indian digit grouping: `1,41,99,375`.
fn parse_lakhs(text: &str) -> Option<u64> {
    let parts: Vec<&str> = text.split(',').collect();
    let [first, pairs @ .., last] = &parts[..] else { return None };
    let fits = (1..3).contains(&first.len()) && pairs.iter().all(|pair| pair.len() == 2) && last.len() == 3;
    digits(&parts.concat()).filter(|_| fits)
}

/// Parses scientific notation, given mantissa and exponent, if the value is a whole number: `1.1289335E7`.
fn parse_scientific(number: &str, power: &str) -> Option<u64> {
    let (whole, behind) = number.split_once('.').unwrap_or((number, ""));
    let power: usize = power.parse().ok().filter(|_| has_only_digits(power))?;
    let behind = behind.trim_end_matches('0');
    (behind.len() <= power && power < 16).then(|| digits(&format!("{whole}{behind:0<power$}"))).flatten()
}

/// Splits a decimal into the digits before and after its decimal point or comma.
fn split_decimal(text: &str) -> Option<(&str, &str)> {
    let (whole, behind) = text.split_once(['.', ','])?;
    (has_only_digits(whole) && !behind.is_empty() && has_only_digits(behind)).then_some((whole, behind))
}

/// Rounds a decimal that is a whole number but for floating-point noise: `12.0`, `640743.0000000001`,
/// `640742.9999999999`.
fn near_whole(whole: &str, behind: &str) -> Option<u64> {
    let number = digits(whole)?;
    let zeros = behind.bytes().all(|byte| byte == b'0');
    if (zeros && behind.len() != 3) || (behind.len() > 5 && behind.starts_with("00000")) {
        return Some(number);
    }
    (behind.len() > 5 && behind.starts_with("99999")).then(|| number.checked_add(1)).flatten()
}

/// Whether a text contains a year and no other kind of number: `Year_2016`.
pub(super) fn holds_year(text: &str) -> bool {
    let mut numbers =
        text.split(|letter: char| !letter.is_ascii_digit()).filter(|digits| !digits.is_empty()).peekable();
    numbers.peek().is_some() && numbers.all(|digits| digits.len() == 4 && digits.starts_with(['1', '2']))
}

/// Whether a text is a year or a date, with or without a time.
pub(super) fn is_time(text: &str) -> bool {
    let day = text.split(' ').next().unwrap_or_default().split('T').next().unwrap_or_default();
    let parts: Vec<&str> = day.split(['-', '/', '.']).collect();
    let year = |part: &str| part.len() == 4 && ["18", "19", "20"].contains(&&part[..2]) && digits(part).is_some();
    let short = |part: &str| matches!(part.len(), 1 | 2) && digits(part).is_some();
    if !text.is_ascii() {
        return false;
    }
    match parts[..] {
        [one] => year(one) && text.len() == 4,
        [first, second] => year(first) && short(second),
        [first, second, third] => short(second) && ((year(first) && short(third)) || (short(first) && year(third))),
        _ => false,
    }
}
