//! Renders eligibility verdicts and their reasons as text or CSV.

use jiff::civil::Date;
use saylau_i18n::citation::cited;
use saylau_i18n::{Values, Words, tr, wording};
use saylau_parliament::answers::put;
use saylau_parliament::eligibility::{Check, Examination, Right, Verdict};
use saylau_record::tables::cell::escape;
use saylau_tally::text::Language;

/// A candidate's name and the result of their eligibility check.
pub type Examined = (String, Examination);

/// Renders each candidate's verdict with every unmet or unknown requirement, followed by a summary. Lines end with
/// `\n`.
pub fn render_eligibility(candidates: &[Examined], right: Right, on: Date, language: Language) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    let values = Values::default().text("date", words.date(on));
    put(&mut text, &words.say(&format!("eligibility-heading-{}", right.name()), &values));
    for (name, examination) in candidates {
        let verdict = words.message(&format!("{}-{}", verdict_key_prefix(right), examination.verdict.name()));
        put(&mut text, &format!("\n{name}: {verdict}"));
        for check in failed_checks(examination) {
            put(&mut text, &format!("  - {}", cited(&check.step, &words)));
        }
        for flag in &examination.flags {
            put(&mut text, &format!("  ! {}: {}", tr!(words, "calendar-note"), cited(flag, &words)));
        }
    }
    put(&mut text, &format!("\n{}", summary(candidates, right, &words)));
    text
}

/// Returns the message key prefix for verdicts, which are worded differently for voters and candidates.
fn verdict_key_prefix(right: Right) -> &'static str {
    match right {
        Right::Stand(_) | Right::Judge => "eligible",
        Right::Vote => "voter",
    }
}

/// Renders the verdicts as CSV with the columns `candidate,verdict,provision,reason`. Each reason gets a row, and a
/// candidate without any gets one row with an empty reason.
///
/// # Errors
///
/// Returns an error if a row cannot be written.
pub fn eligibility_csv(candidates: &[Examined], language: Language) -> Result<Vec<u8>, csv::Error> {
    let words = Words::new(language);
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record(["candidate", "verdict", "provision", "reason"])?;
    for (name, examination) in candidates {
        let name = escape(name);
        let verdict = examination.verdict.name();
        let steps = failed_checks(examination).map(|check| &check.step).chain(&examination.flags);
        let mut has_reason = false;
        for step in steps {
            has_reason = true;
            let provision = step.citation.to_string();
            let reason = wording::sentence(step, &words);
            writer.write_record([&name, verdict, &provision, &escape(&reason)])?;
        }
        if !has_reason {
            writer.write_record([&name, verdict, "", ""])?;
        }
    }
    writer.into_inner().map_err(|error| error.into_error().into())
}

/// Returns the unmet requirements, followed by the unknown ones.
fn failed_checks(examination: &Examination) -> impl Iterator<Item = &Check> {
    let with_status = |met| examination.checks.iter().filter(move |check| check.met == met);
    with_status(Some(false)).chain(with_status(None))
}

fn summary(candidates: &[Examined], right: Right, words: &Words) -> String {
    let count = |verdict| candidates.iter().filter(|(_, examination)| examination.verdict == verdict).count() as u64;
    let (eligible, not) = (count(Verdict::Eligible), count(Verdict::NotEligible));
    let all = candidates.len() as u64;
    let values = Values::default()
        .number("all", all, words)
        .number("eligible", eligible, words)
        .number("not", not, words)
        .number("unknown", all - eligible - not, words);
    words.say(&format!("{}-summary", verdict_key_prefix(right)), &values)
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;
    use saylau_parliament::calendar::Office;
    use saylau_parliament::eligibility::{Person, examine};
    use saylau_testing::assert_like;

    use super::*;

    fn candidates() -> Vec<Examined> {
        let day = date(2004, 9, 19);
        let eligible = Person {
            birth: Some(date(1960, 1, 1)),
            citizen: Some(true),
            incapable: Some(false),
            confined: Some(false),
            conviction: Some(false),
            offices: Some(Vec::new()),
            ..Person::default()
        };
        let young = Person { birth: Some(date(1979, 9, 20)), ..eligible.clone() };
        let unknown = Person { citizen: None, ..eligible.clone() };
        [("A", eligible), ("=B", young), ("C", unknown)]
            .map(|(name, person)| (name.to_owned(), examine(&person, Office::Majilis, day)))
            .to_vec()
    }

    #[test]
    fn text_lists_verdicts_and_unmet_requirements() {
        let text =
            render_eligibility(&candidates(), Right::Stand(Office::Majilis), date(2004, 9, 19), Language::English);
        assert_like(
            &text,
            "@eligibility-heading-majilis(date=19 September 2004)\n\nA: eligible\n\n=B: @eligible-not-eligible()\n  - Constitution, Art. 51(4): @step-age-not-reached(years=25, since=20 September 1979, complete=20 September 2004, on=19 September 2004)\n\nC: @eligible-cannot-be-established()\n  - Constitution, Art. 33(2): @step-requirement-unknown(requirement=@word-requirement-citizen(), fields=citizen)\n\n@eligible-summary(all=3, eligible=1, not=1, unknown=1, eligible-plural=one, not-plural=one)\n",
        );
    }

    #[test]
    fn csv_lists_reasons_and_escapes_formulas() {
        let table = String::from_utf8(eligibility_csv(&candidates(), Language::English).unwrap()).unwrap();
        let rows: Vec<&str> = table.lines().collect();
        assert_eq!(rows.len(), 4);
        assert_eq!(rows[1], "A,eligible,,");
        assert!(rows[2].starts_with("'=B,not-eligible,\"Constitution, Art. 51(4)\","), "{}", rows[2]);
    }
}
