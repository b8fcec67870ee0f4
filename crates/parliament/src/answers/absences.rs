//! Renders members' absences for a terminal.

use std::collections::BTreeSet;

use crate::votes::absences::Absences;
use jiff::civil::Date;
use saylau_tally::text::Language;

use crate::answers::put;
use saylau_i18n::Words;
use saylau_i18n::{key, numbers, tr};

/// Renders the absences in three groups: more than three, undetermined, and the rest. Lines end with `\n`.
pub fn render_absences(absences: &[Absences], language: Language) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    let days =
        |days: &BTreeSet<Date>| days.iter().map(|day| numbers::date(*day, language)).collect::<Vec<_>>().join(", ");
    for (key, answer) in
        [(key!("absences-more"), Some(true)), (key!("absences-perhaps"), None), (key!("absences-fewer"), Some(false))]
    {
        let of_these: Vec<_> = absences.iter().filter(|one| one.more_than_thrice() == answer).collect();
        if of_these.is_empty() {
            continue;
        }
        put(&mut text, &words.message(key));
        for one in of_these {
            let mut line = tr!(words, "absences-of", member = one.member.to_string(), absent = one.absent.len());
            if !one.absent.is_empty() {
                line = format!("{line} ({})", days(&one.absent));
            }
            if !one.unclear.is_empty() {
                line = format!("{line}; {}", tr!(words, "absences-unclear", days = days(&one.unclear)));
            }
            put(&mut text, &format!("  {line}"));
        }
    }
    put(&mut text, &words.message(if absences.is_empty() { key!("absences-none") } else { key!("absences-reasons") }));
    text
}
