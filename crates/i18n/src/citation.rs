//! Formats legal citations: `Constitution, Art. 51(5)`, `Конституция, ст. 51, п. 5`, `Конституция, 51-бап 5-тармақ`.

use saylau_tally::law::{Act, Citation};
use saylau_tally::outcome::Step;
use saylau_tally::text::Language;

use crate::wording::sentence;
use crate::{Words, tr};

/// Formats a citation.
pub fn format(citation: &Citation, words: &Words) -> String {
    let act = match citation.act {
        Act::Constitution => tr!(words, "act-constitution"),
        Act::Constitution2026 => tr!(words, "act-constitution-2026"),
        Act::Elections => tr!(words, "act-elections"),
        Act::Referendum => tr!(words, "act-referendum"),
        Act::Parliament => tr!(words, "act-parliament"),
        Act::ConstitutionalCouncil => tr!(words, "act-constitutional-council"),
        Act::Custom => return tr!(words, "act-custom"),
    };
    let text = &citation.article;
    let language = words.language();
    if citation.act == Act::Constitution && has_no_paragraphs(text) {
        return format!("{act}, {}", subparagraph_of_article(text, language));
    }
    format!("{act}, {}", article(text, language))
}

/// Formats several citations, omitting an act that is the same as the previous one: `Constitution, Art. 55(2); Art.
/// 62(5)`.
pub fn format_all(citations: &[Citation], words: &Words) -> String {
    let mut previous_act = None;
    let parts = citations.iter().map(|citation| {
        let full = format(citation, words);
        let article = if previous_act == Some(citation.act) {
            full.split_once(", ").map(|(_, article)| article.to_owned())
        } else {
            None
        };
        previous_act = Some(citation.act);
        article.unwrap_or(full)
    });
    parts.collect::<Vec<_>>().join("; ")
}

/// Formats a step, preceded by its citation: `Constitution, Art. 51(1): ...`.
pub fn cited(step: &Step, words: &Words) -> String {
    format!("{}: {}", format(&step.citation, words), sentence(step, words))
}

/// Returns `true` if this article of the Constitution has subparagraphs but no paragraphs.
fn has_no_paragraphs(text: &str) -> bool {
    let number = text.split('(').next().unwrap_or_default();
    matches!(number, "44" | "53" | "54" | "55" | "56" | "57" | "67")
}

/// Formats a subparagraph of an article without paragraphs, such as `53(3)`.
fn subparagraph_of_article(text: &str, language: Language) -> String {
    let mut parts = text.split(['(', ')']).filter(|part| !part.is_empty());
    let (Some(number), Some(subparagraph), None) = (parts.next(), parts.next(), parts.next()) else {
        return article(text, language);
    };
    match language {
        Language::English => format!("Art. {text}"),
        Language::Russian => format!("ст. {number}, подп. {subparagraph}"),
        Language::Kazakh => format!("{number}-бап {subparagraph}-тармақша"),
    }
}

/// Formats an article with its paragraph and subparagraph, such as `51(5)` or `77(3)(1)`.
fn article(text: &str, language: Language) -> String {
    let mut parts = text.split(['(', ')']).filter(|part| !part.is_empty());
    let well_formed = text.chars().all(|character| character.is_ascii_digit() || "()-".contains(character));
    let (Some(article), true) = (parts.next(), well_formed) else {
        return format!("{} {text}", article_abbreviation(language));
    };
    let (paragraph, subparagraph) = (parts.next(), parts.next());
    match language {
        Language::English => format!("Art. {text}"),
        Language::Russian => {
            let paragraph = paragraph.map_or_default(|number| format!(", п. {number}"));
            let subparagraph = subparagraph.map_or_default(|number| format!(", подп. {number}"));
            format!("ст. {article}{paragraph}{subparagraph}")
        }
        Language::Kazakh => {
            let paragraph = paragraph.map_or_default(|number| format!(" {number}-тармақ"));
            let subparagraph = subparagraph.map_or_default(|number| format!(" {number}-тармақша"));
            format!("{article}-бап{paragraph}{subparagraph}")
        }
    }
}

/// Returns the abbreviation of "article", for citations with irregular numbering.
fn article_abbreviation(language: Language) -> &'static str {
    match language {
        Language::English => "Art.",
        Language::Russian => "ст.",
        Language::Kazakh => "бап",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cites_paragraph_in_each_language() {
        let citation = Citation::constitution("51(5)");
        let cite = |language| format(&citation, &Words::new(language));
        assert_eq!(cite(Language::Kazakh), "Конституция, 51-бап 5-тармақ");
        assert_eq!(cite(Language::Russian), "Конституция, ст. 51, п. 5");
        assert_eq!(cite(Language::English), "Constitution, Art. 51(5)");
    }

    #[test]
    fn cites_subparagraph_without_paragraph() {
        let citation = Citation::constitution("53(3)");
        let cite = |language| format(&citation, &Words::new(language));
        assert_eq!(cite(Language::Kazakh), "Конституция, 53-бап 3-тармақша");
        assert_eq!(cite(Language::Russian), "Конституция, ст. 53, подп. 3");
        assert_eq!(cite(Language::English), "Constitution, Art. 53(3)");
    }

    #[test]
    fn keeps_irregular_article_numbers() {
        assert_eq!(article("97-1", Language::Russian), "ст. 97-1");
        assert_eq!(article("43(3-1)", Language::Kazakh), "43-бап 3-1-тармақ");
        assert_eq!(article("77(3)(1)", Language::Russian), "ст. 77, п. 3, подп. 1");
        assert_eq!(article("63, 79", Language::Russian), "ст. 63, 79");
    }
}
