//! Renders calendar answers for a terminal: the lawful period, the verdict, and the reasons with their articles.

use crate::calendar::{Answer, Exception, Fact, Range, Verdict};
use saylau_tally::text::Language;

use crate::answers::{put, put_flags, put_steps};
use saylau_i18n::Words;
use saylau_i18n::citation::{self, cited};
use saylau_i18n::{key, numbers, tr};

/// Renders the answers, each with the verdict on the queried date, if any. Lines end with `\n`.
pub fn render_calendar(answers: &[(Answer, Option<Verdict>)], language: Language) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    for (number, (answer, verdict)) in answers.iter().enumerate() {
        if number > 0 {
            text.push('\n');
        }
        put(&mut text, &heading(answer, *verdict, &words));
        put(&mut text, &format!("  {}", time(answer, &words)));
        if !answer.missing.is_empty() {
            let said = |fact: &Fact| format!("{} ({fact})", words.message(&format!("word-fact-{fact}")));
            let facts: Vec<_> = answer.missing.iter().map(said).collect();
            put(&mut text, &format!("  {}", tr!(words, "calendar-missing", facts = facts.join(", "))));
        }
        reasons(&mut text, answer, &words);
    }
    if answers.is_empty() {
        put(&mut text, &tr!(words, "calendar-nothing"));
    }
    text
}

fn heading(answer: &Answer, verdict: Option<Verdict>, words: &Words) -> String {
    let matter = words.message(&format!("word-matter-{}", answer.matter));
    let verdict = verdict.map(|verdict| words.message(&format!("verdict-{}", verdict.name())));
    let verdict = verdict.map_or_default(|verdict| format!(": {verdict}"));
    format!("{matter}{verdict} [{}]", citation::format(&answer.citation, words))
}

/// Formats the lawful period.
pub(super) fn time(answer: &Answer, words: &Words) -> String {
    let (Some(range), None) = (answer.allowed, &answer.not_applicable) else {
        let key =
            if answer.not_applicable.is_some() { key!("calendar-not-applicable") } else { key!("calendar-unknown") };
        return words.message(key);
    };
    match edges(range, words) {
        (Some(first), Some(last)) if first == last => tr!(words, "calendar-on", first),
        (Some(first), Some(last)) => tr!(words, "calendar-between", first, last),
        (Some(first), None) => tr!(words, "calendar-from", first),
        (None, Some(last)) => tr!(words, "calendar-until", last),
        (None, None) => tr!(words, "calendar-always"),
    }
}

/// Formats the ends of a range. Times are included unless it spans whole days.
fn edges(range: Range, words: &Words) -> (Option<String>, Option<String>) {
    let whole_days = range.spans_whole_days();
    let edge = |moment: jiff::civil::DateTime| {
        let day = numbers::date(moment.date(), words.language());
        if whole_days { day } else { format!("{day}, {}", moment.strftime("%H:%M")) }
    };
    (range.first.map(edge), range.last.map(edge))
}

fn reasons(text: &mut String, answer: &Answer, words: &Words) {
    put_steps(text, answer.not_applicable.as_slice(), words);
    put_steps(text, &answer.steps, words);
    exceptions(text, key!("calendar-barred"), &answer.barred, words);
    exceptions(text, key!("calendar-disputed"), &answer.disputed, words);
    put_flags(text, &answer.flags, words);
}

fn exceptions(text: &mut String, key: &str, exceptions: &[Exception], words: &Words) {
    for exception in exceptions {
        put(text, &format!("  - {}: {}", words.message(key), cited(&exception.reason, words)));
    }
}

#[cfg(test)]
mod tests {
    use crate::calendar::{Facts, Matter, answer};
    use jiff::civil::date;
    use saylau_testing::assert_like;

    use super::*;

    fn asked(matter: Matter, facts: &Facts, day: jiff::civil::Date, language: Language) -> String {
        let answer = answer(matter, facts).unwrap();
        let verdict = answer.check_day(day);
        render_calendar(&[(answer, Some(verdict))], language)
    }

    #[test]
    fn answer_shows_verdict_period_and_articles() {
        let facts = Facts::from_days([(Fact::MajilisTermBegan, date(1999, 12, 1))]);
        let text = asked(Matter::MajilisElection, &facts, date(2004, 9, 19), Language::English);
        assert_like(
            &text,
            "@word-matter-majilis-election(): lawful [Constitution, Art. 51(1)]\n  @calendar-until(last=1 October 2004)\n  - Constitution, Art. 50(5): @step-term-end(years=5, since=7 October 1998, event=@word-fact-majilis-term-began(), from=1 December 1999, last=1 December 2004)\n  - Constitution, Art. 51(1): @step-months-before-the-end(term_end=1 December 2004, number=2, last=1 October 2004)\n  - Disputed: Constitution, Art. 51(1): @step-long-before-the-end(last=1 December 2003, term_end=1 December 2004)\n",
        );
    }

    #[test]
    fn missing_facts_are_named_in_every_language() {
        for language in Language::ALL {
            let text = asked(Matter::FirstSession, &Facts::default(), date(2004, 11, 3), language);
            assert!(text.contains("results-published"), "{text}");
        }
    }

    #[test]
    fn time_of_day_is_shown_if_relevant() {
        let facts = Facts::from_days([(Fact::VotingDay, date(2004, 9, 19))]);
        let text = asked(Matter::StationCount, &facts, date(2004, 9, 20), Language::Russian);
        assert!(text.contains("19 сентября 2004 года, 20:00"), "{text}");
        assert!(text.contains("20 сентября 2004 года, 08:00"), "{text}");
    }
}
