//! Formats numbers, shares and dates for display in each language.

use jiff::civil::Date;
use saylau_tally::share::{Share, Threshold};
use saylau_tally::text::Language;

/// The narrow no-break space that separates thousands in Kazakh and Russian.
const NARROW_SPACE: char = '\u{202f}';
/// The space between a number and its unit.
const NO_BREAK_SPACE: char = '\u{a0}';

/// Formats an integer with thousands separators: `4,757,773`.
pub fn whole(number: impl Into<u128>, language: Language) -> String {
    let number = number.into();
    if let Ok(small @ ..1000) = u16::try_from(number) {
        return small.to_string();
    }
    let digits = number.to_string();
    let separator = if language == Language::English { ',' } else { NARROW_SPACE };
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(separator);
        }
        text.push(digit);
    }
    text
}

/// Formats a number that is given in units of its last of `places` decimal places: `70.35`.
pub fn decimal(units: impl Into<u128>, places: u8, language: Language) -> String {
    let (units, one, width) = (units.into(), 10_u128.saturating_pow(places.into()), usize::from(places));
    let whole = whole(units / one, language);
    if places == 0 { whole } else { format!("{whole}{}{:0width$}", decimal_point(language), units % one) }
}

/// Formats a percentage with two decimals, or a dash if `whole` is zero.
pub fn percent(part: u64, whole: u64, language: Language) -> String {
    rounded_percent(part, whole, 2, language)
}

/// Formats a percentage with `places` decimals. A non-zero share that would round to zero is `<0.01%`.
fn rounded_percent(part: u64, whole: u64, places: u32, language: Language) -> String {
    match Share::new(part, whole).percent(places) {
        Some(percent) if percent.is_zero() && part > 0 => with_percent_sign("<0.01", language),
        Some(percent) => with_percent_sign(&percent.to_string(), language),
        None => "–".to_owned(),
    }
}

/// Formats a percentage with enough decimals to distinguish it from `threshold`: 36,467 of 72,932 is 50.001%, not
/// 50.00%.
pub fn percent_near_threshold(part: u64, whole: u64, threshold: Threshold, language: Language) -> String {
    let ratio = threshold.ratio();
    let is_exact =
        u128::from(part) * u128::from(ratio.denominator()) == u128::from(whole) * u128::from(ratio.numerator());
    let rounded = |places| Share::new(part, whole).percent(places);
    let rounded_threshold = |places| Share::new(ratio.numerator(), ratio.denominator()).percent(places);
    let places = (2..8).find(|places| is_exact || rounded(*places) != rounded_threshold(*places)).unwrap_or(8);
    rounded_percent(part, whole, places, language)
}

/// Formats a whole percentage: `70%`.
pub fn whole_percent(percent: u64, language: Language) -> String {
    with_percent_sign(&percent.to_string(), language)
}

/// Returns a share in thousandths, capped at 1,000, for the length of a chart bar.
pub fn permille(part: u64, whole: u64) -> u64 {
    let whole = u128::from(whole).max(1);
    u64::try_from(u128::from(part).min(whole) * 1000 / whole).unwrap_or(0)
}

/// Formats a fraction with its decimal value: `4,333,794 / 10 = 433,379.4`. Uses `≈` if four decimals are not exact.
pub fn fraction(numerator: u64, denominator: u64, language: Language) -> String {
    weighted_fraction(numerator, denominator, 0, language)
}

/// Like [`fraction`], for a numerator in units of its last of `places` decimal places.
pub(crate) fn weighted_fraction(numerator: u64, denominator: u64, places: u8, language: Language) -> String {
    let (top, bottom) = (decimal(numerator, places, language), whole(denominator, language));
    match denominator {
        0 => return format!("{top} / {bottom}"),
        1 => return top,
        _ => {}
    }
    let (n, d) = (u128::from(numerator), u128::from(denominator) * 10_u128.pow(places.min(18).into()));
    // Round half away from zero. The exact fraction is printed too.
    let (scaled, exact) = ((n * 20_000 + d) / (2 * d), (n * 10_000).is_multiple_of(d));
    let decimals = format!("{:04}", scaled % 10_000);
    let decimals = if exact { decimals.trim_end_matches('0') } else { &decimals };
    let point = if decimals.is_empty() { String::new() } else { format!("{}{decimals}", decimal_point(language)) };
    let sign = if exact { '=' } else { '≈' };
    format!("{top} / {bottom} {sign} {}{point}", whole(scaled / 10_000, language))
}

/// Returns `true` if a share with this denominator is written as a fraction. The Constitution says two thirds, three
/// quarters, four fifths and one fifth, but 50 and 7 per cent.
fn is_written_as_fraction(denominator: u64) -> bool {
    matches!(denominator, 3..=5)
}

/// Formats the share of a threshold as the law does: `7%`, `50%`, `2/3` or `3/4`.
pub fn threshold(threshold: Threshold, language: Language) -> String {
    let ratio = threshold.ratio();
    let (n, d) = (u128::from(ratio.numerator()), u128::from(ratio.denominator()));
    if (n * 10_000).is_multiple_of(d) && !is_written_as_fraction(ratio.denominator()) {
        let hundredths = n * 10_000 / d;
        let decimals = format!("{:02}", hundredths % 100);
        let decimals = decimals.trim_end_matches('0');
        let text = if decimals.is_empty() {
            format!("{}", hundredths / 100)
        } else {
            format!("{}.{decimals}", hundredths / 100)
        };
        with_percent_sign(&text, language)
    } else {
        format!("{n}/{d}")
    }
}

/// Formats the cross-multiplication that compares a share with a threshold: `336,177 × 100 = 33,617,700 > 7 × 4,757,773
/// = 33,304,411`.
pub fn comparison(part: u64, total: u64, threshold: Threshold, language: Language) -> String {
    weighted_comparison(part, total, threshold, 0, language)
}

/// Like [`comparison`], for figures in units of their last of `places` decimal places.
pub(crate) fn weighted_comparison(
    part: u64,
    total: u64,
    threshold: Threshold,
    places: u8,
    language: Language,
) -> String {
    let ratio = threshold.ratio();
    // Show percentages in hundredths (5 and 100, not 1 and 20), but keep a half as 1 and 2.
    let (top, bottom) = (ratio.numerator(), ratio.denominator());
    let in_hundredths =
        bottom > 2 && !is_written_as_fraction(bottom) && top <= bottom && 100_u64.is_multiple_of(bottom);
    let (top, bottom) = if in_hundredths { (top * (100 / bottom), 100) } else { (top, bottom) };
    let left = u128::from(part) * u128::from(bottom);
    let right = u128::from(top) * u128::from(total);
    let sign = match left.cmp(&right) {
        std::cmp::Ordering::Less => '<',
        std::cmp::Ordering::Equal => '=',
        std::cmp::Ordering::Greater => '>',
    };
    let number = |number: u128| decimal(number, places, language);
    // Omit a factor of one: write `100`, not `1 × 100 = 100`.
    let side = |votes: u64, factor: u64, product: u128, votes_first: bool| match (factor, votes_first) {
        (1, _) => number(product),
        (_, true) => format!("{} × {} = {}", number(votes.into()), whole(factor, language), number(product)),
        (_, false) => format!("{} × {} = {}", whole(factor, language), number(votes.into()), number(product)),
    };
    let left = side(part, bottom, left, true);
    let right = side(total, top, right, false);
    format!("{left} {sign} {right}")
}

/// Formats a date with the name of its month.
pub fn date(date: Date, language: Language) -> String {
    let month = usize::try_from(date.month() - 1).unwrap_or(0);
    let (day, year) = (date.day(), date.year());
    match language {
        Language::Kazakh => format!("{year} жылғы {day} {}", KAZAKH_MONTHS[month % 12]),
        Language::Russian => format!("{day} {} {year} года", RUSSIAN_MONTHS[month % 12]),
        Language::English => format!("{day} {} {year}", ENGLISH_MONTHS[month % 12]),
    }
}

/// Returns the CLDR plural category of `number` in `language`: `one`, `few`, `many` or `other`.
pub fn plural(number: u64, language: Language) -> &'static str {
    match (language, number % 10, number % 100) {
        (Language::Russian, 1, tens) if tens != 11 => "one",
        (Language::Russian, 2..=4, tens) if !(12..=14).contains(&tens) => "few",
        (Language::Russian, ..) => "many",
        _ if number == 1 => "one",
        _ => "other",
    }
}

fn with_percent_sign(number: &str, language: Language) -> String {
    match language {
        Language::English => [number, "%"].concat(),
        Language::Kazakh | Language::Russian => format!("{}{NO_BREAK_SPACE}%", number.replace('.', ",")),
    }
}

fn decimal_point(language: Language) -> char {
    if language == Language::English { '.' } else { ',' }
}

const KAZAKH_MONTHS: [&str; 12] = [
    "қаңтар",
    "ақпан",
    "наурыз",
    "сәуір",
    "мамыр",
    "маусым",
    "шілде",
    "тамыз",
    "қыркүйек",
    "қазан",
    "қараша",
    "желтоқсан",
];
const RUSSIAN_MONTHS: [&str; 12] = [
    "января",
    "февраля",
    "марта",
    "апреля",
    "мая",
    "июня",
    "июля",
    "августа",
    "сентября",
    "октября",
    "ноября",
    "декабря",
];
const ENGLISH_MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];

#[cfg(test)]
mod tests {
    use saylau_tally::share::Ratio;

    use super::*;

    const EN: Language = Language::English;
    const RU: Language = Language::Russian;

    #[test]
    fn groups_thousands() {
        assert_eq!(whole(4_757_773_u64, EN), "4,757,773");
        assert_eq!(whole(4_757_773_u64, RU), "4\u{202f}757\u{202f}773");
        assert_eq!([0_u64, 999, 1_000].map(|number| whole(number, EN)), ["0", "999", "1,000"]);
    }

    #[test]
    fn weights_keep_their_decimal_places() {
        assert_eq!(
            [decimal(7035_u64, 2, EN), decimal(5_u64, 2, RU), decimal(120_000_u64, 2, EN)],
            ["70.35", "0,05", "1,200.00"]
        );
        assert_eq!(weighted_comparison(7035, 14_065, Threshold::MAJORITY, 2, EN), "70.35 × 2 = 140.70 > 140.65");
        assert_eq!(weighted_fraction(7035, 2, 2, EN), "70.35 / 2 = 35.175");
    }

    #[test]
    fn comparison_shows_cross_multiplication() {
        let threshold = Threshold::NotLessThan(Ratio::new(7, 100).unwrap());
        assert_eq!(
            comparison(336_177, 4_757_773, threshold, EN),
            "336,177 × 100 = 33,617,700 > 7 × 4,757,773 = 33,304,411"
        );
        assert_eq!(comparison(50, 100, Threshold::MAJORITY, EN), "50 × 2 = 100 = 100");
        let five = Threshold::NotLessThan(Ratio::new(5, 100).unwrap());
        assert_eq!(comparison(6, 100, five, EN), "6 × 100 = 600 > 5 × 100 = 500");
        let two_thirds = Threshold::NotLessThan(Ratio::new(2, 3).unwrap());
        assert_eq!(comparison(14, 20, two_thirds, EN), "14 × 3 = 42 > 2 × 20 = 40");
    }

    #[test]
    fn tiny_share_is_not_zero() {
        assert_eq!([0, 6, 50].map(|votes| percent(votes, 1_000_000, EN)), ["0.00%", "<0.01%", "0.01%"]);
        assert_eq!(percent_near_threshold(6, 1_000_000, Threshold::MAJORITY, EN), "<0.01%");
        assert!(percent(6, 1_000_000, Language::Russian).starts_with("<0,01"));
    }

    #[test]
    fn rounded_share_differs_from_threshold() {
        let half = |part, whole| percent_near_threshold(part, whole, Threshold::MAJORITY, EN);
        assert_eq!(half(36_467, 72_932), "50.001%");
        assert_eq!(half(50, 100), "50.00%");
        assert_eq!(half(499_999_999, 1_000_000_000), "49.9999999%");
        let seven = Threshold::NotLessThan(Ratio::new(7, 100).unwrap());
        assert_eq!(percent_near_threshold(336_177, 4_757_773, seven, EN), "7.07%");
        assert_eq!(percent_near_threshold(0, 0, seven, EN), "–");
    }

    #[test]
    fn fraction_marks_inexact_decimals() {
        assert_eq!(fraction(4_333_794, 10, EN), "4,333,794 / 10 = 433,379.4");
        assert_eq!(fraction(10, 3, RU), "10 / 3 ≈ 3,3333");
        assert_eq!(fraction(7, 1, EN), "7");
        assert_eq!(fraction(14, 18, EN), "14 / 18 ≈ 0.7778");
        assert_eq!(fraction(199_999, 200_000, EN), "199,999 / 200,000 ≈ 1.0000");
        assert_eq!(fraction(20, 10, EN), "20 / 10 = 2");
    }

    #[test]
    fn threshold_is_a_percentage_if_exact() {
        let text = |n, d| threshold(Threshold::NotLessThan(Ratio::new(n, d).unwrap()), EN);
        assert_eq!([text(7, 100), text(1, 2), text(3, 40), text(2, 3)], ["7%", "50%", "7.5%", "2/3"]);
    }

    #[test]
    fn russian_has_three_plurals() {
        let forms = [1, 2, 5, 11, 12, 21, 22, 25, 111, 0].map(|number| plural(number, RU));
        assert_eq!(forms, ["one", "few", "many", "many", "many", "one", "few", "many", "many", "many"]);
    }

    #[test]
    fn formats_date() {
        let day = jiff::civil::date(2004, 9, 19);
        assert_eq!(date(day, Language::Kazakh), "2004 жылғы 19 қыркүйек");
        assert_eq!(date(day, RU), "19 сентября 2004 года");
        assert_eq!(date(day, EN), "19 September 2004");
    }
}
