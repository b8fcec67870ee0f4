//! Renders the index of the law and its parameters for a terminal.

use std::collections::BTreeMap;

use crate::index::Provision;
use jiff::civil::{Date, date};
use saylau_tally::law::{Act, Edition, Evidence, Parameter};
use saylau_tally::text::Language;

use crate::answers::put;
use saylau_i18n::Words;
use saylau_i18n::citation;
use saylau_i18n::{key, tr, wording};

/// Options for rendering the law.
#[derive(Clone, Copy, Debug)]
pub struct LawView<'a> {
    /// The edition whose numbers are shown.
    pub edition: &'a Edition,
    /// Whether to list the sources, the code and the tests.
    pub sources: bool,
    /// The language.
    pub language: Language,
}

/// Renders each rule with its provision, the parameters in force and its edge cases. Lines end with `\n`.
pub fn render_law(rows: &[&Provision], view: LawView) -> String {
    let words = Words::new(view.language);
    let mut text = String::new();
    for row in rows {
        rule(&mut text, row, view, &words);
        text.push('\n');
    }
    put(&mut text, &tr!(words, "law-edition", name = view.edition.name(), from = view.edition.in_force_from()));
    let of_1995 = rows.iter().any(|row| row.citation().act == Act::Constitution);
    if of_1995 && view.edition.in_force_from() >= END_OF_1995 {
        put(&mut text, &tr!(words, "law-of-1995"));
    }
    if !view.sources {
        put(&mut text, &tr!(words, "law-more"));
    }
    text
}

/// The Constitution of 2026, which renumbers the articles, is in force from this day.
const END_OF_1995: Date = date(2026, 7, 1);

fn rule(text: &mut String, row: &Provision, view: LawView, words: &Words) {
    let citations: Vec<_> = row.citations().iter().map(|citation| citation::format(citation, words)).collect();
    put(text, &format!("{} [{}]", row.rule.get(view.language), citations.join("; ")));
    if let Some(alias) = &row.alias {
        put(text, &format!("  {}", tr!(words, "law-alias", alias = alias.as_str())));
    }
    if let Some(motion) = row.motion() {
        put(text, &format!("  saylau vote LIST --motion {motion} --date DATE"));
    }
    let in_force = |key: &String| view.edition.parameters().iter().find(|one| one.key == *key);
    let said = |parameter: &Parameter| {
        let mut said = format!(
            "{}: {} ({})",
            words.message(&format!("parameter-{}", parameter.key)),
            wording::parameter(parameter, words),
            since(parameter, words)
        );
        if view.sources || parameter.sure != Evidence::Text {
            said.push_str("\n      ");
            said.push_str(&format_evidence(parameter, words));
        }
        said
    };
    list(
        text,
        &tr!(words, "law-parameters"),
        &row.parameters.iter().filter_map(in_force).map(said).collect::<Vec<_>>(),
    );
    let edges: Vec<_> = row.edge_case.iter().map(|edge| edge.get(view.language).to_owned()).collect();
    list(text, &tr!(words, "law-edge-cases"), &edges);
    if !view.sources {
        return;
    }
    put(text, &format!("  {}: {}", tr!(words, "law-code"), row.path()));
    let cases = &row.cases;
    // A rule without a threshold is "not met" rather than "below".
    let below = if row.bar { key!("law-below") } else { key!("law-not-met") };
    for (heading, lines) in [
        (key!("law-met"), &cases.met),
        (key!("law-exact"), &cases.exact),
        (below, &cases.below),
        (key!("law-not-applicable"), &cases.not_applicable),
        (key!("law-tests"), &row.tests),
    ] {
        list(text, &words.message(heading), lines);
    }
}

fn list(text: &mut String, heading: &str, lines: &[String]) {
    if !lines.is_empty() {
        put(text, &format!("  {heading}:\n    {}", lines.join("\n    ")));
    }
}

/// Renders an edition's parameters, each with its name, value, date, provision and source. Lines end with `\n`.
pub fn render_edition(edition: &Edition, language: Language) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    put(&mut text, &tr!(words, "law-edition", name = edition.name(), from = edition.in_force_from()));
    for parameter in edition.parameters() {
        put(&mut text, &format!("\n{} = {}", parameter.key, parameter.value));
        let named = words.message(&format!("parameter-{}", parameter.key));
        put(&mut text, &format!("  {named}: {}", wording::parameter(parameter, &words)));
        put(&mut text, &format!("  {}", since(parameter, &words)));
        put(&mut text, &format!("  {}", format_evidence(parameter, &words)));
    }
    text
}

/// Returns the parameters that differ between two editions, by key, with the value in each edition that has one.
pub fn edition_differences<'e>(
    from: &'e Edition,
    to: &'e Edition,
) -> BTreeMap<&'e str, (Option<&'e Parameter>, Option<&'e Parameter>)> {
    let mut both = BTreeMap::<&str, (Option<&Parameter>, Option<&Parameter>)>::new();
    for parameter in from.parameters() {
        both.entry(&parameter.key).or_default().0 = Some(parameter);
    }
    for parameter in to.parameters() {
        both.entry(&parameter.key).or_default().1 = Some(parameter);
    }
    both.retain(|_, (before, after)| before.map(|one| &one.value) != after.map(|one| &one.value));
    both
}

/// Renders the parameters that differ between two editions, with both values and the source of the second. Lines end
/// with `\n`.
pub fn render_editions_apart(from: &Edition, to: &Edition, language: Language) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    let value = |parameter: Option<&Parameter>| parameter.map_or_else(|| "-".to_owned(), |one| one.value.clone());
    for (key, (before, after)) in edition_differences(from, to) {
        put(&mut text, &format!("{key}: {} -> {}", value(before), value(after)));
        put(&mut text, &format!("  {}", words.message(&format!("parameter-{key}"))));
        if let Some(parameter) = after {
            put(&mut text, &format!("  {}", since(parameter, &words)));
            put(&mut text, &format!("  {}", format_evidence(parameter, &words)));
        }
    }
    if text.is_empty() {
        put(&mut text, &tr!(words, "law-nothing-differs"));
    }
    text
}

fn since(parameter: &Parameter, words: &Words) -> String {
    tr!(words, "law-since", from = parameter.from, provision = citation::format(&parameter.citation, words))
}

/// Formats the evidence for a parameter and the wording that it was taken from.
fn format_evidence(parameter: &Parameter, words: &Words) -> String {
    format!("{}: {}", words.message(&format!("sure-{}", parameter.sure.name())), parameter.source)
}

#[cfg(test)]
mod tests {

    use saylau_testing::Like;

    use crate::index::{find, rows};

    use super::*;

    fn shown(rows: &[&Provision], edition: &str, sources: bool, language: Language) -> String {
        render_law(rows, LawView { edition: Edition::named(edition).unwrap(), sources, language })
    }

    #[test]
    fn rule_text_comes_first_with_parameters() {
        let text = shown(&find("97-1"), "2026", false, Language::English);
        assert!(text.starts_with("Majilis, party lists: Hare quota"), "{text}");
        assert!(text.contains_like("[@act-elections(), Art. 97-1]\n"), "{text}");
        assert!(text.contains_like("@parameter-single-list-factor(): 7/10 (since "), "{text}");
        assert!(!text.contains("::"), "{text}");
    }

    #[test]
    fn parameters_follow_edition() {
        let bar = |edition| shown(&find("51(5)"), edition, false, Language::English);
        assert!(bar("1998").contains_like("@parameter-list-bar-percent(): 7 (since "), "{}", bar("1998"));
        assert!(bar("2026").contains_like("@parameter-list-bar-percent(): 5 (since "), "{}", bar("2026"));
        assert!(bar("2026").contains_like("@law-of-1995()") && !bar("1998").contains_like("@law-of-1995()"));
    }

    #[test]
    fn code_and_tests_are_listed_on_request() {
        let text = shown(&find("48(1)"), "1998", true, Language::English);
        assert!(text.contains("  code: parliament::succession::in_order\n") || text.contains("::in_order\n"), "{text}");
        assert!(text.contains_like("  @law-not-met():\n    law/successions.csv#nobody\n"), "{text}");
    }

    #[test]
    fn rules_and_parameters_are_fully_translated() {
        let all: Vec<&Provision> = rows().collect();
        for language in Language::ALL {
            let mut text = String::new();
            for edition in Edition::all() {
                text += &shown(&all, edition.name(), true, language);
                text += &render_edition(edition, language);
            }
            for pair in Edition::all().windows(2) {
                text += &render_editions_apart(&pair[0], &pair[1], language);
            }
            for bare in ["parameter-", "law-code:", "law-met:", "law-since", "law-edition", "value-", "sure-", "{$"] {
                assert!(!text.contains(bare), "{}: {bare}", language.code());
            }
        }
        assert!(shown(&all, "1998", false, Language::Kazakh).contains("41-бап 5-тармақ"));
        assert!(shown(&all, "1998", false, Language::Russian).contains("ст. 41, п. 5"));
    }

    #[test]
    fn number_of_a_translation_finds_the_rule_and_is_explained() {
        let text = shown(&find("41(4)"), "1998", false, Language::English);
        assert!(text.contains("Art. 41(5)") && text.contains("Some translations number this 41(4)"), "{text}");
    }
}
